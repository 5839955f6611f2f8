//! Remembers events of a run that explanations need and that the state of the servers no longer shows, such as the votes
//! of an election or the removal of an entry.

mod lookalikes;
mod records;
mod succession;
mod timing;

use std::collections::VecDeque;

use flotilla_raft::{
    Entry, InstallResult, LogIndex, NodeId, NodeSet, Policy, Refusal, RequestWait, Rule,
    RuleChange, Span, Term, Time, VoteRefusal,
};
use flotilla_simulator::check::{CommittedEntries, Count, Monitor, Property, TermPrefix};
use flotilla_simulator::recent_vec::RecentVec;
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{
    EventId, Happening, LegEnd, LegLoad, LossCause, MessageHead, MessageSummary, OPERATIONS_KEPT,
    OperationAnswer, OperationStep, Server, World,
};
use lookalikes::CommittedContents;
pub use records::{
    AbortedChange, Campaign, Commit, FailedElections, Loss, OperationEntry, OperationHistory,
    Outdated, Removal, RemovedBy, RoleChange, WonElection,
};
pub(crate) use succession::lately;
use succession::{Deposals, Succession};
use timing::ElectionTiming;

use super::majority::counted_for_commit;
use super::wrong_rules::is_occasion;

/// Number of lost messages that are remembered.
const LOSSES: usize = 64;
/// The least number of commits and operations that are remembered; twice as many are the most.
const KEPT: usize = OPERATIONS_KEPT;
/// Number of removals of entries that are remembered for each server.
const REMOVALS: usize = 16;
/// Number of refused votes that are remembered for each server.
const REFUSALS: usize = 16;

/// The memory of a run. An event costs the same however long the run is, and a clone is cheap.
#[derive(Clone, Debug, Default)]
pub struct Witness {
    nodes: Vec<Remembered>,
    /// The latest commits, in order of their indices: each entry's first commit only.
    /// Each has the server whose copy came last.
    commits: RecentVec<(Commit, NodeId)>,
    /// The commit index before the first commit.
    begin: LogIndex,
    /// The entries that a leader's commitIndex has covered.
    declared: TermPrefix,
    committed: CommittedEntries,
    contents: CommittedContents,
    lost: VecDeque<Loss>,
    operations: RecentVec<OperationHistory>,
    /// The latest entries of operations, in the order in which leaders appended them.
    taken: RecentVec<OperationEntry>,
    late: Option<FailedElections>,
    succession: Succession,
    /// The wrong rules that have had an occasion to act.
    wrong: Policy,
}

/// The memory of one server.
#[derive(Clone, Debug, Default)]
struct Remembered {
    turn: Option<(Time, RoleChange)>,
    campaign: Option<Campaign>,
    election: Option<WonElection>,
    removals: VecDeque<Removal>,
    refusals: VecDeque<Refused>,
    /// The last term in which others voted for it, and those voters.
    voted_in: Term,
    voters: NodeSet,
    /// The voters that it has counted in its last election, and those that it has counted more than once.
    counted: NodeSet,
    repeated: NodeSet,
    timing: Option<ElectionTiming>,
    outdated: Option<Outdated>,
    aborted: Option<AbortedChange>,
    failed_transfer: Option<(NodeId, Time)>,
    /// `true` if it has received entries since the last snapshot that came too late.
    got_entries: bool,
    /// The last index that it has written; its disk may not have it yet.
    written: LogIndex,
    /// The last entry that it has appended as a leader, and the last that a leader knows it to have.
    appended: Option<EntryEvent>,
    confirmed: Option<EntryEvent>,
}

/// An index, the term of the leader that has appended it or heard of its copy, and the time of that.
type EntryEvent = ((LogIndex, Term), Time);

/// A refused vote or PreVote.
#[derive(Clone, Copy, Debug)]
struct Refused {
    to: NodeId,
    pre_vote: bool,
    why: VoteRefusal,
    /// The answer; `None` while it waits for the disk.
    message: Option<u64>,
}

impl Witness {
    pub(crate) fn new(world: &World) -> Self {
        Self {
            committed: CommittedEntries::at_start(world),
            ..Self::default()
        }
    }

    /// Remembers what explanations need of the world's last event.
    pub(crate) fn observe(&mut self, world: &World) {
        self.observe_checked(world, None);
    }

    /// Takes the committed entries from the safety checks, if those have counted them.
    pub(crate) fn observe_checked(&mut self, world: &World, monitor: Option<&Monitor>) {
        let counted = monitor.and_then(Monitor::committed);
        if let Some(counted) = counted
            && counted.prefix.last > self.committed.prefix.last
        {
            self.committed.prefix = counted.prefix.clone();
        }
        self.note_occasions(world);
        self.note_direct_refusals(world);

        let mut delivered = None;
        // The first entry that a leader appends after a request is the request's.
        let mut is_taken = false;
        for happening in world.happenings() {
            if counted.is_none() {
                self.committed.look(world, happening);
            }
            match *happening {
                Happening::Delivered(head) => {
                    delivered = Some(head);
                    if let Some((timing, _)) = self.timing_of(head) {
                        timing.came(head);
                    }
                }
                Happening::Sent(head) => self.sent(head, world.now()),
                Happening::Rule(node, Rule::LeaderAppend { index }) => {
                    self.appended(world, node, index);
                    if !is_taken
                        && let Some((operation, receiver)) = arrived_request(world)
                        && receiver == node
                    {
                        is_taken = true;
                        self.taken(world, operation, node, index);
                    }
                }
                Happening::Rule(node, rule) => self.rule(world, node, rule, delivered),
                Happening::Lost(message, cause) => self.lost(message, cause, world.now()),
                Happening::Wrote {
                    node,
                    log: Some((first, last, removed)),
                    ..
                } => {
                    self.node_mut(node).written = last;
                    if removed > 0 {
                        self.removed(world, node, first, removed, delivered);
                    }
                }
                Happening::Crashed(node) => self.crashed(world, node),
                Happening::Wiped(_) => self.contents.is_needed = true,
                Happening::Restarted(node) => {
                    self.node_mut(node).turn = Some((world.now(), RoleChange::Restarted));
                }
                Happening::Operation { number, step } => self.operation(world, number, step),
                _ => {}
            }
        }

        if self.contents.is_needed || !world.config().raft.policy.is_correct() {
            let committed = &self.committed.prefix;
            let last = committed.last.max(self.declared.last);
            let term_at = |index| committed.term_at(index).or(self.declared.term_at(index));
            self.contents
                .extend(world, last, term_at, || monitor.is_none_or(do_logs_match));
        }
    }

    fn appended(&mut self, world: &World, leader: NodeId, index: LogIndex) {
        self.node_mut(leader).appended = entry_event(world, leader, index);

        // Only a second leader of a term, or a deposed one, appends at a committed index.
        if index <= self.committed_index().max(self.declared.last)
            && let Some(leader) = world.server(leader)
            && let Some(term) = self
                .committed
                .prefix
                .term_at(index)
                .or(self.committed_term(index))
        {
            self.contents.appended(leader, index, term, world);
        }
    }

    /// Notes the refusals that reach a client. Those that reach the proxy come as steps of its operations.
    fn note_direct_refusals(&mut self, world: &World) {
        for leg in world.ended_legs() {
            if let (LegEnd::Client, LegLoad::Answer { answer, by }) = (leg.to, &leg.load)
                && let (OperationAnswer::Refused(refusal), Some(node)) = (answer, by)
                && let Some(past) = self.operations.get_mut(leg.operation as usize - 1)
            {
                past.refused = Some((*node, *refusal));
            }
        }
    }

    fn note_occasions(&mut self, world: &World) {
        let policy = world.config().raft.policy.with_quorums(0, 0);
        if policy == self.wrong {
            return;
        }
        for change in policy.changes() {
            let mut happenings = world.happenings().iter();
            if happenings.any(|happening| is_occasion(change, happening, world)) {
                self.wrong = self.wrong.with(change);
            }
        }
    }

    fn rule(&mut self, world: &World, node: NodeId, rule: Rule, delivered: Option<MessageHead>) {
        let now = world.now();
        self.succession.observe(world, node, rule);
        if let Some(change) = role_change(rule) {
            self.node_mut(node).turn = Some((now, change));
        }

        match rule {
            Rule::HigherTerm { .. } | Rule::YieldToLeader { .. } => {
                self.node_mut(node).timing = None
            }
            Rule::BecomeLeader { .. } => {
                self.late = None;
                let leader = self.node_mut(node);
                leader.aborted = None;
                leader.failed_transfer = None;
                leader.timing = None;
            }
            Rule::TakeOver { from } => {
                self.node_mut(node).campaign = Some(Campaign::new(Term::ZERO, Some(from)));
            }
            Rule::StartPreVote { campaign_term } => {
                self.election_begins(world, node, ElectionTiming::new(campaign_term, true, now));
                let mut campaign = Campaign::new(campaign_term, None);
                campaign.pre_vote = true;
                self.node_mut(node).campaign = Some(campaign);
            }
            Rule::StartElection { term } => {
                self.election_begins(world, node, ElectionTiming::new(term, false, now));
                self.node_mut(node).start_campaign(term);
            }
            Rule::RefuseVote { to, why } | Rule::RefusePreVote { to, why } => {
                // A server sends itself no answer.
                if to != node {
                    self.node_mut(node).refuse(Refused {
                        to,
                        pre_vote: matches!(rule, Rule::RefusePreVote { .. }),
                        why,
                        message: None,
                    });
                }
                self.vote_refused(node, to, why, delivered);
            }
            Rule::GrantVote { to, term }
            | Rule::GrantPreVote {
                to,
                campaign_term: term,
            } => {
                if let Some(timing) = &mut self.node_mut(to).timing {
                    timing.decided(term, now);
                }
            }
            Rule::AbortTransfer { to } => self.node_mut(node).failed_transfer = Some((to, now)),
            Rule::AbortChange { change, learners } => {
                self.node_mut(node).aborted = Some(AbortedChange {
                    change,
                    learners,
                    at: now,
                });
            }
            Rule::AppendEntries { .. } => self.node_mut(node).got_entries = true,
            Rule::MatchAdvanced { of, match_index } => {
                self.node_mut(of).confirmed = entry_event(world, node, match_index);
            }
            Rule::SendSnapshot { to, .. } => self.sends_snapshot(node, to, delivered, now),
            Rule::CountVote { from, votes, .. } => self.counted(world, node, from, votes),
            Rule::LeaderCommit { old, new } => {
                if self.commits.last().is_none() {
                    self.begin = old;
                }
                self.committed(world, node, new, delivered.map_or(node, |reply| reply.from));
            }
            Rule::InstallSnapshot {
                last_index,
                removed,
                ..
            } if removed > last_index => {
                let node = self.node_mut(node);
                node.written = last_index;
                node.remember(Removal {
                    first: last_index.next(),
                    last: removed,
                    at: now,
                    by: RemovedBy::Snapshot,
                });
            }
            Rule::InstallSnapshot { last_index, .. } => self.node_mut(node).written = last_index,
            _ => {}
        }
    }

    /// Remembers a refusal if it answers the candidate's present campaign.
    fn vote_refused(
        &mut self,
        voter: NodeId,
        to: NodeId,
        why: VoteRefusal,
        delivered: Option<MessageHead>,
    ) {
        let asked = delivered.filter(|head| (head.from, head.to) == (to, voter));
        let asked = asked.and_then(|head| match head.says {
            MessageSummary::RequestVote { .. } => Some((head.term, false)),
            MessageSummary::PreVote { campaign_term, .. } => Some((campaign_term, true)),
            _ => None,
        });
        let candidate = self.node_mut(to);
        let Some(campaign) = &mut candidate.campaign else {
            return;
        };
        if voter == to || asked == Some((campaign.term, campaign.pre_vote)) {
            campaign.refused.retain(|&(other, _)| other != voter);
            campaign.refused.push((voter, why));
            if let Some(timing) = &mut candidate.timing {
                timing.refused(voter);
            }
        }
    }

    /// A server begins an election, and remembers the one before if that ended without enough votes.
    fn election_begins(&mut self, world: &World, node: NodeId, timing: ElectionTiming) {
        let before = self.node_mut(node).timing.replace(timing);
        let has_waited = has_timed_out(world, node);
        if let Some(before) = before.filter(|before| has_waited && before.began() < world.now()) {
            let late = self.late.get_or_insert(FailedElections {
                since: before.began(),
                in_time: 0,
                by_disks: 0,
                by_network: 0,
            });
            before.times_out(world, node, late);
        }
    }

    /// The election that a vote request or its answer belongs to, and the voter.
    fn timing_of(&mut self, head: MessageHead) -> Option<(&mut ElectionTiming, NodeId)> {
        let (candidate, voter) = ElectionTiming::parties(head)?;
        Some((self.node_mut(candidate).timing.as_mut()?, voter))
    }

    /// A leader begins to send a snapshot. If it does so at the answer to an earlier one, that one came too late.
    fn sends_snapshot(
        &mut self,
        leader: NodeId,
        to: NodeId,
        delivered: Option<MessageHead>,
        now: Time,
    ) {
        let Some(head) = delivered else {
            return;
        };
        let MessageSummary::InstallSnapshotReply { result, .. } = head.says else {
            return;
        };
        if head.from != to || !matches!(result, InstallResult::Matched { .. }) {
            return;
        }

        // The count starts again if the follower has stored entries meanwhile.
        let remembered = self.node_mut(to);
        let got_entries = std::mem::take(&mut remembered.got_entries);
        let before = if got_entries {
            None
        } else {
            remembered.outdated
        };
        remembered.outdated = Some(Outdated {
            leader,
            snapshots: before.map_or(0, |before| before.snapshots) + 1,
            since: before.map_or(now, |before| before.since),
            last: now,
        });
    }

    /// A message leaves its sender. Refusals leave in the order in which the sender decided on them.
    fn sent(&mut self, head: MessageHead, now: Time) {
        if let Some((timing, _)) = self.timing_of(head) {
            timing.sent(head, now);
        }

        let pre_vote = match head.says {
            MessageSummary::RequestVoteReply { granted: true } => {
                let candidate = self.node_mut(head.to);
                if candidate.voted_in < head.term {
                    candidate.voted_in = head.term;
                    candidate.voters = NodeSet::EMPTY;
                }
                // A vote for an earlier term may have waited for a slow disk.
                if candidate.voted_in == head.term {
                    candidate.voters.insert(head.from);
                }
                return;
            }
            MessageSummary::RequestVoteReply { granted: false } => false,
            MessageSummary::PreVoteReply { granted: false, .. } => true,
            _ => return,
        };

        let mut refusals = self.node_mut(head.from).refusals.iter_mut();
        let unsent = refusals.find(|refused| {
            refused.message.is_none() && refused.to == head.to && refused.pre_vote == pre_vote
        });
        if let Some(refused) = unsent {
            refused.message = Some(head.id);
        }
    }

    fn counted(&mut self, world: &World, node: NodeId, from: NodeId, mut votes: NodeSet) {
        let Some(voter) = world.server(node).and_then(|server| server.node()) else {
            return;
        };
        let candidate = self.node_mut(node);
        // With this rule, `votes` has a stand-in for each repeated vote.
        if voter.policy().contains(RuleChange::CountDuplicateVotes) {
            if !candidate.counted.insert(from) {
                candidate.repeated.insert(from);
            }
            votes = candidate.counted;
        }
        candidate.election = Some(WonElection {
            repeated: candidate.repeated,
            term: voter.current_term(),
            votes: Count::new(votes, *voter.configuration()),
            voters: votes,
            at: world.now(),
        });
    }

    fn committed(&mut self, world: &World, leader: NodeId, index: LogIndex, last_copy: NodeId) {
        let is_first = self.last_committed() < Some(index);
        let Some(node) = world.server(leader).and_then(|server| server.node()) else {
            return;
        };
        if is_first {
            self.declared.extend(node.log(), index);
            // By Raft's rules, a leader declares only what is committed.
            if !world.is_trace() && world.config().raft.policy.is_correct() {
                self.committed.prefix.extend(node.log(), index);
            }
            let commit = Commit {
                index,
                leader,
                term: node.current_term(),
                on: world
                    .server(leader)
                    .filter(|server| server.is_leader())
                    .map(|server| counted_for_commit(world, server, index)),
                at: world.now(),
            };
            self.commits.push((commit, last_copy));
            if self.commits.is_due(KEPT) {
                self.commits.forget_before(usize::MAX);
            }
        }
    }

    fn lost(&mut self, message: MessageHead, cause: LossCause, at: Time) {
        if let Some((timing, voter)) = self.timing_of(message) {
            timing.lost(voter, message);
        }
        if self.lost.len() == LOSSES {
            self.lost.pop_front();
        }
        self.lost.push_back(Loss { message, cause, at });
    }

    fn removed(
        &mut self,
        world: &World,
        node: NodeId,
        first: LogIndex,
        removed: u64,
        delivered: Option<MessageHead>,
    ) {
        let conflicts = world.happenings().iter().any(|happening| match happening {
            Happening::Rule(id, Rule::TruncateConflict { .. }) => *id == node,
            _ => false,
        });
        let by = if conflicts
            && !world.has_only_deleted()
            && let Some(head) = delivered
        {
            RemovedBy::Conflict(head.from, head.term)
        } else if world.server(node).is_some_and(Server::is_leader) {
            RemovedBy::ItsLeader
        } else {
            RemovedBy::NoRule
        };

        self.node_mut(node).remember(Removal {
            first,
            last: LogIndex(first.0 + removed - 1),
            at: world.now(),
            by,
        });
    }

    /// A server crashes. Entries that its disk did not have yet count as removed.
    fn crashed(&mut self, world: &World, node: NodeId) {
        let policy = world.config().raft.policy;
        let left = world.server(node).map(|server| server.log().last_index());
        let before = std::mem::take(self.node_mut(node));
        let remembered = self.node_mut(node);
        remembered.removals = before.removals;
        // Its refusals may still be on their way.
        remembered.refusals = before.refusals;
        remembered.outdated = before.outdated;
        remembered.got_entries = before.got_entries;
        remembered
            .refusals
            .retain(|refused| refused.message.is_some());
        if let Some(left) = left.filter(|left| *left < before.written) {
            remembered.remember(Removal {
                first: left.next(),
                last: before.written,
                at: world.now(),
                by: if policy.contains(RuleChange::AckBeforeFsync) {
                    RemovedBy::CrashAfterAnswer
                } else {
                    RemovedBy::Crash
                },
            });
        }
    }

    /// A leader has appended an operation to its log.
    fn taken(&mut self, world: &World, operation: u64, node: NodeId, index: LogIndex) {
        let Some(leader) = world.server(node).and_then(Server::node) else {
            return;
        };
        let Some(past) = self.operations.get_mut(operation as usize - 1) else {
            return;
        };

        let before = past.taken.replace(self.taken.len());
        self.taken.push(OperationEntry {
            node,
            index,
            term: leader.current_term(),
            at: world.now(),
            session: world
                .operation(operation)
                .map(|record| (record.client, record.sequence)),
            before,
        });
        if self.taken.is_due(KEPT) {
            self.taken.forget_before(usize::MAX);
        }
    }

    fn operation(&mut self, world: &World, number: u64, step: OperationStep) {
        let now = world.now();
        let place = number as usize - 1;
        if place == self.operations.len() {
            self.operations.push(OperationHistory::default());
            if self.operations.is_due(KEPT) {
                let open = world.open_requests().map(|number| number as usize - 1);
                self.operations.forget_older_half(open);
            }
        }
        let Some(past) = self.operations.get_mut(place) else {
            return;
        };

        match step {
            OperationStep::Tried { node, .. } => {
                past.disconnected.remove(node);
                past.tried = Some(now);
                past.node_down = false;
            }
            OperationStep::NodeDown(_) => past.node_down = true,
            OperationStep::Refused(node, refusal) => {
                past.refusals += 1;
                past.refused = Some((node, refusal));
                // A server's last word about the leader counts.
                let declined = world.proxy_declined();
                let declined = declined.filter(|new| (new.operation, new.by) == (number, node));
                let is_named = matches!(refusal, Refusal::NotLeader { leader: Some(_) });
                past.declined = if is_named {
                    declined
                } else {
                    past.declined.filter(|old| old.by != node)
                };
            }
            OperationStep::ConnectionRefused(node) | OperationStep::ConnectionReset(node) => {
                past.disconnections += 1;
                past.disconnected.insert(node);
            }
            OperationStep::TimedOut(node) => {
                past.timeouts += 1;
                let record = world.operations().get(place);
                let reads = record.is_some_and(|record| record.operation.is_read());
                past.waited = if reads {
                    where_it_waits(world, number, Some(node))
                } else {
                    None
                };
            }
            OperationStep::SessionExpired(node) => past.session_expired = Some(node),
            OperationStep::Asked(_)
            | OperationStep::Retried
            | OperationStep::Answered(_)
            | OperationStep::Ok
            | OperationStep::Failed
            | OperationStep::Unknown => {}
        }
    }

    /// Forgets all that only explanations need, except the operations from that place on.
    pub(crate) fn forget(&mut self, operations: usize) {
        self.commits.keep_from(usize::MAX);
        self.taken.keep_from(usize::MAX);
        self.operations.keep_from(operations);
    }

    /// Forgets all that only explanations need, except the operations that the world still has.
    pub(crate) fn forget_like(&mut self, world: &World) {
        self.operations.keep_only(world.operations().indices());
        self.forget(0);
    }

    /// Takes back what was forgotten from a later memory of the same run.
    pub(crate) fn recall(&mut self, later: &Self) {
        self.commits.recall(&later.commits);
        self.taken.recall(&later.taken);
        self.operations.recall(&later.operations);
    }

    fn node_mut(&mut self, node: NodeId) -> &mut Remembered {
        if self.nodes.len() <= node.index() {
            self.nodes.resize(node.index() + 1, Remembered::default());
        }
        &mut self.nodes[node.index()]
    }
}

fn do_logs_match(monitor: &Monitor) -> bool {
    let mut violations = monitor.violations().iter();
    violations.all(|violation| violation.property != Property::LogMatching)
}

/// The operation whose request has reached a server in the world's last event, and that server.
fn arrived_request(world: &World) -> Option<(u64, NodeId)> {
    let mut ended = world.ended_legs().iter();
    ended.find_map(|leg| match (leg.to, &leg.load) {
        (LegEnd::Node(node), LegLoad::Request) => Some((leg.operation, node)),
        _ => None,
    })
}

/// The server at which an operation waits, and the reason. Of several servers, the one that was asked last counts. A
/// follower's read that waits at its leader counts as waiting there.
pub(crate) fn where_it_waits(
    world: &World,
    number: u64,
    asked: Option<NodeId>,
) -> Option<(NodeId, RequestWait)> {
    let waiting = world.servers().iter().filter_map(|server| {
        let wait = server.request_wait(|request| World::operation_of(request) == number)?;
        Some((server.id(), wait))
    });

    waiting.max_by_key(|&(node, wait)| {
        let is_asked = asked == Some(node);
        match wait {
            // Behind a cut, the leader may have only an earlier attempt.
            RequestWait::Forwarded { to: Some(leader) }
                if is_asked && !world.carries(node, leader) =>
            {
                (2, true)
            }
            RequestWait::Forwarded { .. } => (0, is_asked),
            _ if is_asked => (2, true),
            _ => (1, false),
        }
    })
}

/// The reason for which a server is a follower after this rule, if the rule gives one.
fn role_change(rule: Rule) -> Option<RoleChange> {
    Some(match rule {
        Rule::HigherTerm { from, new, .. } => RoleChange::HigherTerm { from, term: new },
        Rule::YieldToLeader { leader } => RoleChange::Yielded { leader },
        Rule::QuorumLost { heard, needed, of } => RoleChange::QuorumLost {
            heard: heard.len() as u8,
            needed,
            voters: Count::new(heard, of.0),
        },
        Rule::LeaderRemoved { index } => RoleChange::Removed { index },
        _ => return None,
    })
}

/// `true` if the server's election timer has just run out. A timeout that the scenario ordered does not count.
fn has_timed_out(world: &World, node: NodeId) -> bool {
    world.cause() != EventId::default()
        && world
            .happenings()
            .contains(&Happening::ElectionTimeout(node))
}

impl Witness {
    /// The winner of the highest term, if that is later than `term`.
    pub(crate) fn successor(&self, term: Term) -> Option<(NodeId, Term)> {
        self.succession.latest.filter(|latest| latest.1 > term)
    }

    pub(crate) const fn deposals(&self) -> Option<Deposals> {
        self.succession.deposals
    }

    /// The times at which election timeouts began the latest elections.
    pub(crate) fn election_starts(&self) -> impl Iterator<Item = Time> {
        self.succession.starts.iter().map(|start| start.at)
    }

    /// The wrong rules that may have acted so far. Without the others, the run would be the same.
    pub const fn wrong_rules(&self) -> Policy {
        self.wrong
    }

    /// The last entry that a leader was seen to declare committed.
    pub fn last_committed(&self) -> Option<LogIndex> {
        self.commits.last().map(|(commit, _)| commit.index)
    }

    /// The last event that made a server a follower.
    pub(crate) fn last_role_change(&self, node: NodeId) -> Option<(Time, RoleChange)> {
        self.nodes.get(node.index())?.turn
    }

    pub(crate) fn campaign(&self, node: NodeId) -> Option<&Campaign> {
        self.nodes.get(node.index())?.campaign.as_ref()
    }

    /// The last election in which a server counted votes. A leader has won it.
    pub fn election(&self, node: NodeId) -> Option<WonElection> {
        let remembered = self.nodes.get(node.index())?;
        let mut election = remembered.election?;
        if remembered.voted_in == election.term {
            election.voters = election.voters.union(remembered.voters);
        }
        Some(election)
    }

    /// The last change of the members that a server gave up since it was last elected.
    pub(crate) fn aborted_change(&self, node: NodeId) -> Option<AbortedChange> {
        self.nodes.get(node.index())?.aborted
    }

    /// The last transfer that a server gave up since it was last elected: to whom, and when.
    pub(crate) fn failed_transfer(&self, node: NodeId) -> Option<(NodeId, Time)> {
        self.nodes.get(node.index())?.failed_transfer
    }

    /// The elections without a winner since somebody last led.
    pub(crate) const fn late_elections(&self) -> Option<FailedElections> {
        self.late
    }

    /// The last snapshots that came too late, one after another.
    pub(crate) fn outdated(&self, node: NodeId) -> Option<Outdated> {
        self.nodes.get(node.index())?.outdated
    }

    /// The last removal of an entry at `index` from a server's log.
    pub(crate) fn removal(&self, node: NodeId, index: LogIndex) -> Option<Removal> {
        let removals = self.nodes.get(node.index())?.removals.iter();
        removals
            .rev()
            .find(|removal| (removal.first..=removal.last).contains(&index))
            .copied()
    }

    /// The removal of an entry from the log of the leader that had appended it.
    pub(crate) fn removal_after(&self, entry: OperationEntry) -> Option<Removal> {
        let removals = &self.nodes.get(entry.node.index())?.removals;
        removals.iter().copied().find(|removal| {
            removal.at >= entry.at && (removal.first..=removal.last).contains(&entry.index)
        })
    }

    /// The first commit that covers `index`, if it is remembered.
    pub fn commit(&self, index: LogIndex) -> Option<Commit> {
        Some(self.commit_record(index)?.0)
    }

    /// The server whose copy that commit had to wait for longest.
    pub(crate) fn last_copy(&self, index: LogIndex) -> Option<NodeId> {
        Some(self.commit_record(index)?.1)
    }

    /// The time from the leader's append of its newest `entry` until it had the follower's confirmation.
    pub(crate) fn confirmed_after(
        &self,
        leader: NodeId,
        follower: NodeId,
        entry: (LogIndex, Term),
    ) -> Option<Span> {
        let time = |event: Option<EntryEvent>| Some(event.filter(|&(its, _)| its == entry)?.1);
        let appended = time(self.nodes.get(leader.index())?.appended)?;
        let confirmed = time(self.nodes.get(follower.index())?.confirmed)?;
        Some(confirmed.since(appended))
    }

    fn commit_record(&self, index: LogIndex) -> Option<(Commit, NodeId)> {
        let place = self
            .commits
            .partition_point(|(commit, _)| commit.index < index);
        // The first remembered commit may cover entries that a forgotten one covered before.
        let is_known = place == 0 || place > self.commits.begin();
        if !is_known || index <= self.begin {
            return None;
        }
        self.commits.get(place).copied()
    }

    /// The term of the first entry at `index` that a leader was seen to declare committed.
    pub fn committed_term(&self, index: LogIndex) -> Option<Term> {
        self.declared.term_at(index)
    }

    /// The last index at which an entry is committed in fact, whether or not a server knows it. Under changed rules, a
    /// leader's commitIndex can pass it. It stays 0 in a recorded run, which does not show the fact.
    pub const fn committed_index(&self) -> LogIndex {
        self.committed.prefix.last
    }

    /// The index and the term of the entry at [`Self::committed_index`].
    pub(crate) fn last_committed_entry(&self) -> Option<(LogIndex, Term)> {
        self.committed.last()
    }

    /// `true` for the first entry that was committed at its index in fact; see [`Self::committed_index`].
    pub fn is_committed(&self, index: LogIndex, term: Term) -> bool {
        self.committed.prefix.term_at(index) == Some(term)
    }

    /// `true` if the committed entry at `index` reached no majority in its own term, and a later entry has committed it (§5.4.2).
    pub(crate) fn is_committed_indirectly(&self, index: LogIndex) -> bool {
        self.committed.prefix.came_with_later_term(index)
    }

    /// Like [`Self::is_committed`] for a server's entry, which may be a lookalike of the committed one.
    pub(crate) fn has_committed(&self, server: &Server, index: LogIndex) -> bool {
        let term = server.log().term_at(index);
        term.is_some_and(|term| self.is_committed(index, term))
            && !self.has_lookalike(server, index)
    }

    /// `true` if a server's entry has the index and term of a committed one, but other contents.
    pub(crate) fn has_lookalike(&self, server: &Server, index: LogIndex) -> bool {
        let entry = server.log().get(index);
        entry.is_some_and(|entry| self.is_lookalike_at(index, entry))
    }

    /// The same for any entry.
    pub fn is_lookalike_at(&self, index: LogIndex, entry: &Entry<SharedCommand>) -> bool {
        self.contents.is_lookalike(index, entry)
    }

    /// The same for the entry of an operation.
    pub(crate) fn is_lookalike(&self, entry: OperationEntry) -> bool {
        self.contents.has_lookalike_of(entry)
    }

    /// The loss of a message, if it was one of the last.
    pub fn loss(&self, message: u64) -> Option<Loss> {
        let mut lost = self.lost.iter();
        lost.find(|loss| loss.message.id == message).copied()
    }

    /// The reason of a message that refuses a vote, if it is remembered.
    pub(crate) fn refusal(&self, message: MessageHead) -> Option<VoteRefusal> {
        let mut refusals = self.nodes.get(message.from.index())?.refusals.iter();
        let refused = refusals.find(|refused| refused.message == Some(message.id));
        refused.map(|refused| refused.why)
    }

    /// The entries of an operation, the last one first; `None` stands for forgotten ones.
    pub fn entries_of(&self, number: u64) -> impl Iterator<Item = Option<OperationEntry>> {
        let mut next = self.operation_history(number).taken;
        std::iter::from_fn(move || {
            let taken = self.taken.get(next?).copied();
            next = taken.and_then(|taken| taken.before);
            Some(taken)
        })
    }

    pub fn operation_history(&self, number: u64) -> OperationHistory {
        let past = (number as usize).checked_sub(1);
        let past = past.and_then(|place| self.operations.get(place));
        past.copied().unwrap_or_default()
    }
}

impl Campaign {
    const fn new(term: Term, told_by: Option<NodeId>) -> Self {
        Self {
            term,
            pre_vote: false,
            told_by,
            refused: Vec::new(),
        }
    }
}

impl Remembered {
    fn start_campaign(&mut self, term: Term) {
        self.counted = NodeSet::EMPTY;
        self.repeated = NodeSet::EMPTY;

        // `Rule::TakeOver` leaves a campaign of term 0, which names the leader that asked for this election.
        let told_by = match &self.campaign {
            Some(campaign) if campaign.term == Term::ZERO => campaign.told_by,
            _ => None,
        };
        self.campaign = Some(Campaign::new(term, told_by));
    }

    fn refuse(&mut self, refused: Refused) {
        if self.refusals.len() == REFUSALS {
            self.refusals.pop_front();
        }
        self.refusals.push_back(refused);
    }

    fn remember(&mut self, removal: Removal) {
        if self.removals.len() == REMOVALS {
            self.removals.pop_front();
        }
        self.removals.push_back(removal);
    }
}

fn entry_event(world: &World, leader: NodeId, index: LogIndex) -> Option<EntryEvent> {
    let term = world.server(leader)?.hard_state().current_term;
    Some(((index, term), world.now()))
}
