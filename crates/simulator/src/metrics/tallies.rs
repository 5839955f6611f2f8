//! Counts the events of a run up to one moment.

use std::ops::Range;

use flotilla_raft::{MessageKind, Node, NodeId, NodeSet, Role, Rule, Span, Time};

use super::availability::can_commit;
use super::commits::Commits;
use super::firings::Firings;
use super::latency::ends_wait;
use super::line::{FigureLine, LineResult};
use super::standstill::{CommitState, StandstillMeter, Standstills};
use crate::sim::{Aspect, Happening, MessageHead, MessageSummary, OperationStep, Server, World};

/// Counts messages of one kind, or of all kinds.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Traffic {
    pub sent: u64,
    /// A message that the network duplicates counts twice.
    pub delivered: u64,
    pub lost: u64,
}

/// The time to count an event does not depend on the length of the run, and a clone is cheap.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tallies {
    firings: Firings,
    /// The nodes that campaigned before and after the last event.
    campaign: (NodeSet, NodeSet),
    traffic: [Traffic; MessageKind::ALL.len()],
    doubled: u64,
    entries_sent: u64,
    snapshot_bytes: u64,
    saved_writes: u64,
    /// Number of operations that have ended, other than by a refusal.
    pub(super) ended_waits: usize,
    pub(super) commits: Commits,
    can_commit: bool,
    pub(super) standstill: StandstillMeter,
    ended_standstill: Option<Range<Time>>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Total {
    Elections,
    /// Elections that a candidate won.
    Leaders,
    Committed,
    /// Entries in all AppendEntries messages, including repetitions.
    EntriesSent,
    SnapshotsTaken,
    /// Snapshots that replaced a log.
    SnapshotsInstalled,
    /// Snapshot bytes in all InstallSnapshot messages, including repetitions.
    SnapshotBytes,
    /// Messages that the network duplicated.
    Doubled,
    Ok,
    /// Operations that were refused or found another value.
    Failed,
    /// Operations with an unknown outcome.
    Unknown,
    /// Operations that wait for an answer.
    Waiting,
    /// Operations of a load that were never asked for, because their client had too many waiting.
    Skipped,
}

impl Total {
    pub const ALL: [Self; 13] = [
        Self::Elections,
        Self::Leaders,
        Self::Committed,
        Self::EntriesSent,
        Self::SnapshotsTaken,
        Self::SnapshotsInstalled,
        Self::SnapshotBytes,
        Self::Doubled,
        Self::Ok,
        Self::Failed,
        Self::Unknown,
        Self::Waiting,
        Self::Skipped,
    ];
}

impl Tallies {
    /// `world` is at the start of its run.
    pub(crate) fn of(world: &World) -> Self {
        Self {
            firings: Firings::default(),
            campaign: (NodeSet::EMPTY, NodeSet::EMPTY),
            traffic: Default::default(),
            doubled: 0,
            entries_sent: 0,
            snapshot_bytes: 0,
            saved_writes: 0,
            ended_waits: 0,
            commits: Commits::of(world),
            can_commit: false,
            standstill: StandstillMeter::new(world.now()),
            ended_standstill: None,
        }
    }

    /// Counts the world's last event.
    pub(crate) fn observe(&mut self, world: &World) {
        self.commits.last_latencies.clear();
        let happenings = world.happenings();
        let mut campaign = self.campaign.1;
        self.campaign.0 = campaign;
        self.firings.observe(happenings, campaign);

        let committed = self.commits.committed;
        let mut standing_may_change = false;
        let mut has_confirmed_read = false;
        for happening in happenings {
            match happening {
                Happening::Sent(head) => self.sent(head),
                Happening::Duplicated(_) | Happening::Copied(..) => self.doubled += 1,
                Happening::Delivered(head) => self.traffic_mut(head).delivered += 1,
                Happening::Lost(head, _) => self.traffic_mut(head).lost += 1,
                Happening::Rule(node, rule) => {
                    if let Rule::StartElection { .. } | Rule::StartPreVote { .. } = rule {
                        campaign.insert(*node);
                    }
                    has_confirmed_read |= matches!(rule, Rule::ReadConfirmed { .. });
                    self.commits.rule(world, *node, rule);
                }
                Happening::Operation { number, step } => self.count_step(world, *number, *step),
                _ => {}
            }
            standing_may_change |= happening.facts().may_change(Aspect::Standing);
        }

        self.campaign.1 = campaign.iter().filter(|&id| campaigns(world, id)).collect();
        if standing_may_change {
            self.can_commit = can_commit(world);
        }

        let state = CommitState {
            committed: self.commits.committed,
            has_committed: self.commits.committed > committed,
            has_confirmed_read,
            can_commit: self.can_commit,
        };
        self.ended_standstill = self.standstill.observe(world, state);
    }

    fn count_step(&mut self, world: &World, number: u64, step: OperationStep) {
        if ends_wait(world, number, step) {
            self.ended_waits += 1;
        }
        if step == OperationStep::Ok
            && let Some(record) = world.operation(number)
            && !record.operation.is_read()
        {
            self.saved_writes += 1;
        }
    }

    fn sent(&mut self, head: &MessageHead) {
        self.traffic_mut(head).sent += 1;
        match head.says {
            MessageSummary::AppendEntries { entries, .. } => self.entries_sent += entries,
            MessageSummary::InstallSnapshot { bytes, .. } => self.snapshot_bytes += bytes,
            _ => {}
        }
    }

    const fn traffic_mut(&mut self, head: &MessageHead) -> &mut Traffic {
        &mut self.traffic[head.kind() as usize]
    }
}

impl Tallies {
    pub const fn firings(&self) -> &Firings {
        &self.firings
    }

    /// The nodes that campaigned or asked for PreVotes before the last event.
    pub const fn campaigned(&self) -> NodeSet {
        self.campaign.0
    }

    pub const fn traffic(&self, kind: MessageKind) -> Traffic {
        self.traffic[kind as usize]
    }

    pub fn all_traffic(&self) -> Traffic {
        let mut all = Traffic::default();
        for traffic in &self.traffic {
            all.sent += traffic.sent;
            all.delivered += traffic.delivered;
            all.lost += traffic.lost;
        }
        all
    }

    /// `world` must be the one that was counted.
    pub fn total(&self, world: &World, total: Total) -> u64 {
        let fired = |line| self.firings.count(None, line, LineResult::Fired);
        let operations = world.tally();
        match total {
            Total::Elections => fired(FigureLine::StartElection),
            Total::Leaders => fired(FigureLine::BecomeLeader),
            Total::Committed => self.commits.entries,
            Total::EntriesSent => self.entries_sent,
            Total::SnapshotsTaken => fired(FigureLine::TakeSnapshot),
            Total::SnapshotsInstalled => fired(FigureLine::InstallSnapshot),
            Total::SnapshotBytes => self.snapshot_bytes,
            Total::Doubled => self.doubled,
            Total::Ok => operations.ok,
            Total::Failed => operations.failed,
            Total::Unknown => operations.unknown,
            Total::Waiting => operations.pending,
            Total::Skipped => world.skipped_operations(),
        }
    }

    /// Number of writes whose clients know that they are saved.
    pub const fn saved_writes(&self) -> u64 {
        self.saved_writes
    }

    /// Remembers the result of [`can_commit`].
    pub const fn can_commit(&self) -> bool {
        self.can_commit
    }

    /// The standstills of a run that ends at `end`, with no further event.
    pub fn standstills(&self, end: Time) -> Standstills {
        self.standstill.until(end)
    }

    /// The standstill that the last event ended.
    pub fn ended_standstill(&self) -> Option<Range<Time>> {
        self.ended_standstill.clone()
    }

    /// For each entry that the last event committed, the time since the leader's append, if it is known.
    pub(crate) fn committed_after(&self) -> &[Span] {
        &self.commits.last_latencies
    }
}

fn campaigns(world: &World, id: NodeId) -> bool {
    let role = world.server(id).and_then(Server::node).map(Node::role);
    matches!(
        role,
        Some(Role::Candidate { .. } | Role::PreCandidate { .. })
    )
}
