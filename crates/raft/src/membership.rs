//! Membership changes (§6; dissertation chapter 4): one server at a time, or all voters at once by joint
//! consensus.
//!
//! A configuration is a log entry. A node uses it while it is in its log, committed or not. A leader
//! makes one change after another. Before each, it must have committed an entry of its own term and the
//! previous configuration. New voters start as learners, until they have caught up. If they cannot
//! catch up while another change waits, the leader gives their change up.

use std::collections::VecDeque;
use std::ops::ControlFlow::{Break, Continue};

use super::configuration::{ChangeRefusal, Configuration, MembershipChange};
use super::durability::SendAfter;
use super::effect::Output;
use super::leader::{Leader, LeaderFlow, StepDown};
use super::log::Payload;
use super::message::Body;
use super::node::Node;
use super::progress::Progress;
use super::rule::Rule;
use super::state::State;
use super::types::{LogIndex, NodeId, NodeSet, Time};
use super::wrong;

/// Number of slow rounds after which a leader may give up a change (dissertation §4.2.1).
const MAX_ROUNDS: u32 = 10;
/// Number of longest election timeouts after which a silent learner counts as unavailable. The
/// dissertation's one timeout would give up a change whenever a learner restarts.
const MAX_SILENT_TIMEOUTS: u64 = 10;

/// The membership changes that a leader has yet to finish.
#[derive(Clone, PartialEq, Eq, Hash, Default, Debug)]
pub(super) struct PendingChanges {
    /// In the order of the requests.
    waiting: VecDeque<MembershipChange>,
    /// The round in which the learners of the first waiting change catch up.
    catch_up: Option<CatchUpRound>,
    /// The nodes that an uncommitted configuration removes. They still get the log, so that they
    /// learn of their removal.
    leaving: NodeSet,
}

/// "Each round replicates all the log entries present in the leader's log at the start of the round
/// to the new server's log" (dissertation §4.2.1).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct CatchUpRound {
    /// From 1.
    number: u32,
    learners: NodeSet,
    target: LogIndex,
    began: Time,
}

impl PendingChanges {
    pub(super) const fn leaving(&self) -> NodeSet {
        self.leaving
    }

    pub(super) fn waits_for(&self, learner: NodeId) -> bool {
        self.catch_up
            .is_some_and(|round| round.learners.contains(learner))
    }

    pub(super) fn into_waiting(self) -> impl Iterator<Item = MembershipChange> {
        self.waiting.into_iter()
    }

    /// The first waiting change is made, refused or given up.
    fn finish_first(&mut self) {
        self.waiting.pop_front();
        self.catch_up = None;
    }

    /// A node that will be removed need not be added first.
    fn forget_additions_of(&mut self, id: NodeId) {
        self.waiting.retain(|change| match *change {
            MembershipChange::AddVoter(added) | MembershipChange::AddLearner(added) => added != id,
            MembershipChange::Remove(_) | MembershipChange::Members(_) => true,
        });
        self.catch_up = None;
    }
}

/// The configurations in the log.
impl<C: Clone> State<C> {
    pub(super) fn configuration_at(&self, index: LogIndex) -> Configuration {
        let in_log = self.log.configuration_at(index);
        in_log.map_or(self.base_configuration, |(_, configuration)| configuration)
    }

    /// The index of the configuration in force; 0 if the log has none.
    pub(super) fn configuration_index(&self) -> LogIndex {
        let in_log = self.log.configuration_at(self.log.last_index());
        in_log.map_or(LogIndex::ZERO, |(index, _)| index)
    }

    /// "A server always uses the latest configuration in its log, regardless of whether the entry is
    /// committed" (§6).
    pub(super) fn use_configuration(
        &mut self,
        index: LogIndex,
        configuration: Configuration,
        out: &mut Output<C>,
    ) {
        self.configuration = configuration;
        out.rules.push(Rule::UseConfiguration {
            index,
            configuration,
        });
    }

    /// If the removed entries included the configuration in force, the one before it is in force
    /// again.
    pub(super) fn revert_configuration(&mut self, out: &mut Output<C>) {
        let configuration = self.configuration_at(self.log.last_index());
        if configuration != self.configuration {
            self.configuration = configuration;
            out.rules.push(Rule::RevertConfiguration { configuration });
        }
    }
}

/// The leader's side of membership changes.
impl<C: Clone> State<C> {
    /// A leader makes the change when all earlier ones are done.
    pub(super) fn change_membership(
        &mut self,
        leader: &mut Leader,
        change: MembershipChange,
        out: &mut Output<C>,
    ) {
        if let Err(why) = self.planned_configuration(leader).after(change) {
            return out.rules.push(Rule::RefuseChange { change, why });
        }
        out.rules.extend(self.new_change_blocked_by(leader));
        if let MembershipChange::Remove(id) = change {
            leader.changes.forget_additions_of(id);
        }
        leader.changes.waiting.push_back(change);
        self.advance_membership(leader, out);
    }

    /// The members as they will be after all waiting changes.
    fn planned_configuration(&self, leader: &Leader) -> Configuration {
        let mut planned = self.configuration.settled();
        for &change in &leader.changes.waiting {
            planned = planned.after(change).unwrap_or(planned);
        }
        planned
    }

    /// Takes the next step of a membership change, if one is possible now.
    pub(super) fn advance_membership(&mut self, leader: &mut Leader, out: &mut Output<C>) {
        // "Once C_old,new has been committed …, it is now safe for the leader to create a log entry
        // describing C_new" (§6).
        if self.configuration.is_joint() {
            if wrong::stays_joint(self) {
                return;
            }
            if self.change_blocked_by(leader).is_none() {
                self.append_configuration(leader, self.configuration.settled(), out);
            }
            return;
        }

        while let Some(&change) = leader.changes.waiting.front()
            && self.change_blocked_by(leader).is_none()
        {
            match self.configuration.after(change) {
                Ok(target) => return self.make_change(leader, change, target, out),
                Err(why) => {
                    leader.changes.finish_first();
                    out.rules.push(Rule::RefuseChange { change, why });
                }
            }
        }
    }

    /// Takes one step towards `target`: new servers become learners, and get their vote when they
    /// have caught up.
    fn make_change(
        &mut self,
        leader: &mut Leader,
        change: MembershipChange,
        target: Configuration,
        out: &mut Output<C>,
    ) {
        let unknown = target.voters().difference(self.configuration.members());
        if !unknown.is_empty() {
            let configuration = self.configuration.with_learners(unknown);
            return self.append_configuration(leader, configuration, out);
        }

        let promoted = target.voters().difference(self.configuration.voters());
        if !promoted.is_empty() && !self.has_caught_up(leader, promoted, out) {
            return;
        }

        leader.changes.finish_first();
        let next = if let MembershipChange::Members(_) = change {
            let joint = self.configuration.joint_with(target);
            wrong::joint_configuration(self, joint)
        } else {
            target
        };
        self.append_configuration(leader, next, out);
    }

    /// Returns `true` if the learners got all entries of a round within an election timeout. Then
    /// they hardly delay commits when they get their vote (dissertation §4.2.1). A silent learner may
    /// be down, so it has to reply first, even if it lacks nothing.
    fn has_caught_up(&self, leader: &mut Leader, learners: NodeSet, out: &mut Output<C>) -> bool {
        let now = self.now;
        let target = self.log.last_index();

        let mut number = 1;
        loop {
            let round = *leader.changes.catch_up.get_or_insert_with(|| {
                out.rules.push(Rule::CatchUp { learners, target });
                CatchUpRound {
                    number,
                    learners,
                    target,
                    began: now,
                }
            });
            if learners
                .iter()
                .any(|id| leader.match_index(id) < Some(round.target) || !self.hears(leader, id))
            {
                return false;
            }

            // After a slow round, the learners may be far behind again.
            leader.changes.catch_up = None;
            if now.since(round.began) <= self.settings.election_timeout_min {
                let index = round.target;
                out.rules.push(Rule::CaughtUp { learners, index });
                return true;
            }
            number = round.number.saturating_add(1);
        }
    }

    /// A leader aborts a change if a new server is unavailable, or too slow ever to catch up
    /// (dissertation §4.2.1). With no other change behind it, the change blocks nothing and goes on
    /// waiting.
    pub(super) fn abort_stuck_change(&mut self, leader: &mut Leader, out: &mut Output<C>) {
        let changes = &leader.changes;
        let Some(round) = changes.catch_up else {
            return;
        };
        if changes.waiting.len() <= 1 {
            return;
        }

        let patience = self.settings.election_timeout_max * MAX_SILENT_TIMEOUTS;
        let mut learners = NodeSet::EMPTY;
        for id in round.learners.iter() {
            let progress = &leader.progress[id.index()];
            let is_silent = self.now.since(progress.heard_at()) >= patience;
            let is_slow = progress.match_index() < round.target && round.number > MAX_ROUNDS;
            if is_silent || is_slow {
                learners.insert(id);
            }
        }

        if !learners.is_empty() {
            let change = changes.waiting[0];
            out.rules.push(Rule::AbortChange { change, learners });
            leader.changes.finish_first();
            self.advance_membership(leader, out);
        }
    }

    /// The configuration is in force at once. The servers that it removes get it, too.
    fn append_configuration(
        &mut self,
        leader: &mut Leader,
        configuration: Configuration,
        out: &mut Output<C>,
    ) {
        let before = self.configuration.members();
        let index = self.leader_append(leader, Payload::Configuration(configuration.into()), out);
        let members = configuration.members();
        let fresh = Progress::new(index, self.now);
        leader.make_room(members, &fresh);
        for id in members.difference(before).iter() {
            leader.progress[id.index()] = fresh.clone();
        }
        leader.changes.leaving = leader.changes.leaving.union(before).difference(members);
        self.replicate_to_all(leader, out);
        // The new configuration may need fewer answers to confirm a read.
        self.confirm_reads(leader, out);
    }

    /// If the configuration in force is committed now, the leader tells the removed servers. It steps
    /// down if it is one of them; otherwise it can begin the next change.
    pub(super) fn membership_after_commit(
        &mut self,
        leader: &mut Leader,
        out: &mut Output<C>,
    ) -> LeaderFlow {
        if self.configuration_index() > self.commit_index {
            return Continue(());
        }
        for id in std::mem::take(&mut leader.changes.leaving).iter() {
            if id != self.id {
                self.heartbeat(leader, id, out);
            }
        }
        if !self.is_voter() {
            return self.retire(leader, out);
        }
        self.advance_membership(leader, out);
        Continue(())
    }

    /// "The leader steps down (returns to follower state) once it has committed the C_new log
    /// entry" (§6). It orders a follower with the whole log to campaign at once (dissertation
    /// §3.10). During a transfer, that can only be its target: two successors would split the vote.
    fn retire(&mut self, leader: &mut Leader, out: &mut Output<C>) -> LeaderFlow {
        let index = self.configuration_index();
        out.rules.push(Rule::LeaderRemoved { index });
        let has_all = |&id: &NodeId| leader.match_index(id) == Some(self.log.last_index());
        let eligible = match leader.transfer {
            Some(transfer) => transfer.to.into(),
            None => self.configuration.voters(),
        };
        let successor = eligible.iter().find(has_all);
        self.heartbeat_all(leader, out);
        if let Some(to) = successor {
            out.rules.push(Rule::SendTimeoutNow { to });
            self.send(SendAfter::HardState, to, Body::TimeoutNow);
        }
        Break(StepDown)
    }
}

/// The rules that block membership changes.
impl<C: Clone> State<C> {
    fn change_blocked_by(&self, leader: &Leader) -> Option<Rule> {
        if let Some(transfer) = leader.transfer {
            return Some(Rule::ChangeWaitsForTransfer { to: transfer.to });
        }
        let index = self.configuration_index();
        let waits = index > self.commit_index;
        let waits = wrong::change_waits_for_commit(self, waits);
        if waits {
            return Some(Rule::ChangeWaitsForCommit { index });
        }
        // Another leader may still commit a configuration of an earlier term. A committed entry of
        // this leader's own term rules that out (correction of 2015 to dissertation §4.1).
        let waits = !self.has_committed_in_own_term();
        let waits = wrong::change_waits_for_own_term(self, waits);
        if waits {
            let term = self.current_term();
            return Some(Rule::ChangeWaitsForOwnTerm { term });
        }
        None
    }

    fn new_change_blocked_by(&self, leader: &Leader) -> Option<Rule> {
        let changes = leader.changes.waiting.len();
        self.change_blocked_by(leader).or_else(|| {
            (changes > 0).then_some(Rule::ChangeWaitsForOthers {
                changes: u8::try_from(changes).unwrap_or(u8::MAX),
            })
        })
    }
}

impl<C: Clone> Node<C> {
    /// Returns `true` if this node has a vote, or loses it only by an uncommitted configuration: "A
    /// server that is not part of its own latest configuration should still start new elections, as
    /// it might still be needed until the C_new entry is committed" (dissertation §4.2.2). Such a
    /// server does not count its own vote.
    pub fn may_campaign(&self) -> bool {
        let state = &self.state;
        let index = state.configuration_index();
        state.is_voter()
            || index > state.commit_index
                && state.configuration_at(index.previous()).is_voter(state.id)
    }

    /// Checks a change against the members as they will be after all waiting changes.
    ///
    /// # Errors
    /// If the change would leave the members as they are, or leave no voter.
    pub fn check_change(&self, change: MembershipChange) -> Result<(), ChangeRefusal> {
        let planned = match self.as_leader() {
            Some(leader) => self.state.planned_configuration(leader),
            None => self.state.configuration,
        };
        planned.after(change).map(|_| ())
    }

    /// The changes that a leader has accepted, and holds only in its memory.
    pub fn waiting_changes(&self) -> impl Iterator<Item = MembershipChange> {
        self.as_leader()
            .into_iter()
            .flat_map(|leader| leader.changes.waiting.iter().copied())
    }

    /// The rule that blocks the first waiting change, and the number of changes behind it.
    pub fn waiting_change(&self) -> Option<(Rule, usize)> {
        let leader = self.as_leader()?;
        let behind = leader.changes.waiting.len().checked_sub(1)?;
        let catches_up = leader.changes.catch_up.map(|round| Rule::CatchUp {
            learners: round.learners,
            target: round.target,
        });
        let rule = self.state.change_blocked_by(leader).or(catches_up)?;
        Some((rule, behind))
    }
}
