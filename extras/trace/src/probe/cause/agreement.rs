//! Follows a command along its one way, and names the first step that never happened. A leader exists, appends the
//! command, and sends it or a snapshot to each follower. The follower accepts it. The leader counts it, commits it and
//! tells the followers. Each server applies it.

use flotilla_raft::{NodeId, Span, Term};

use super::super::line::LineContent;
use super::super::printable;
use super::super::state::RecordedState;
use super::super::statements::CodeStep;
use super::{
    FailedRun, LAST_WAIT, Numbered, PATIENCE, approach, delivery, election, order, panic, rounded,
    safety,
};
use crate::{BrokenRule, Evidence, FailureSign};

/// A younger entry may still be on its way.
pub(super) const UNDER_WAY: Span = Span::from_millis(500);

/// The way of the leader's entries up to `target`.
#[derive(Clone, Copy)]
pub(super) struct Way<'i, 'r> {
    pub(super) run: FailedRun<'i, 'r>,
    pub(super) leader: NodeId,
    pub(super) state: &'i RecordedState,
    target: u64,
}

pub(super) fn missing_steps(run: FailedRun<'_, '_>) -> Vec<Evidence> {
    let Some(way) = way(run) else {
        return order::first(run, order::ELECTION);
    };
    let mut steps = Vec::from_iter(way.missing_step());
    let since = run.history.leaders.get(&way.state.term);
    // A leader that is replaced again and again has no time for any step.
    if since.is_some_and(|(_, since)| run.age(*since) < PATIENCE) {
        steps.extend(order::first(run, order::UNREST));
    }
    steps
}

pub(super) fn neglected_follower(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let way = way(run)?;
    way.followers().find_map(|id| way.silence(id))
}

/// `None` without a leader.
pub(super) fn way<'i, 'r>(run: FailedRun<'i, 'r>) -> Option<Way<'i, 'r>> {
    let leader = run.leader()?;
    Some(Way {
        run,
        leader,
        state: &run.cluster.server(leader).state,
        target: target(run, leader),
    })
}

/// The last entry of the leader that has had time to arrive.
fn target(run: FailedRun<'_, '_>, leader: NodeId) -> u64 {
    let state = &run.cluster.server(leader).state;
    if run.cluster.reading.trust.log {
        let mut ends = run.history.life(leader).log_ends.iter().rev();
        let old = ends.find(|(at, _)| run.age(*at) >= UNDER_WAY);
        return old
            .map_or(u64::MAX, |(_, last)| *last)
            .min(state.log.last());
    }
    let sent = run
        .sent_by(leader)
        .filter(|(_, rpc)| rpc.request.term == state.term && run.age(rpc.sent) >= UNDER_WAY);
    let submitted = run.history.submitted.last().filter(|submission| {
        submission.server == leader && run.age(submission.at.time) >= UNDER_WAY
    });
    let submitted = submitted.map(|submission| run.index(submission.index));
    sent.filter_map(|rpc| run.last_sent(rpc))
        .chain(submitted)
        .max()
        .unwrap_or(0)
}

/// No step is missing, so the command is not in the leader's log, or is an entry of an earlier term.
pub(super) fn lost(run: FailedRun<'_, '_>) -> Vec<Evidence> {
    let Some((leader, command)) = run.leader().zip(delivery::awaited(run)) else {
        return Vec::new();
    };

    let first = run.submissions(command).next();
    let deposition = || {
        election::deposition(run)
            .filter(|deposed| first.is_none_or(|first| deposed.line > first.at.line))
    };
    let has_applied = |id| run.applied_at(id, command).is_some();
    if run.cluster.ids().any(has_applied) {
        if has_applied(leader) {
            return Vec::new();
        }
        return Vec::from_iter(deposition());
    }

    let submission = run.submissions(command).next_back();
    let dropped = submission.map(|last| {
        let sign = FailureSign::NeverApplied(last.server, printable(command), last.index);
        run.sign(sign, last.server).when(last.at)
    });

    let mut log_ends = run.history.life(leader).log_ends.iter().skip(1);
    // The tester may not yet have offered the command to a new leader.
    let was_offered = match submission {
        Some(submission) => submission.server == leader,
        None => run.age(run.history.life(leader).took_role) >= UNDER_WAY,
    };
    let is_unappended = run.cluster.reading.trust.log
        && was_offered
        && !log_ends.any(|(at, _)| run.age(*at) <= LAST_WAIT);
    let cause = run
        .recent_break(|rule| match *rule {
            BrokenRule::LeaderRemoved(..) => true,
            BrokenRule::Unstored(_, index, _) | BrokenRule::Truncated(_, _, index) => {
                submission.is_some_and(|last| last.index == run.index(index) as i64)
            }
            _ => false,
        })
        .or_else(|| is_unappended.then(|| run.sign(FailureSign::NotAppended(leader), leader)))
        .or_else(deposition)
        .or_else(|| safety::rival_leaders(run).into_iter().next());
    cause.into_iter().chain(dropped).collect()
}

impl<'r> Way<'_, 'r> {
    pub(super) fn followers(self) -> impl Iterator<Item = NodeId> {
        self.run
            .cluster
            .reach(self.leader)
            .iter()
            .filter(move |id| *id != self.leader)
    }

    fn copies(self) -> usize {
        1 + self.followers().filter(|id| self.has_target(*id)).count()
    }

    fn missing_step(self) -> Option<Evidence> {
        if !self.run.cluster.is_majority(self.copies()) {
            return self.lagging_follower();
        }
        order::ON_MAJORITY.iter().find_map(|check| check(self))
    }

    pub(super) fn first(
        self,
        checks: &[order::FollowerCheck],
        follower: NodeId,
    ) -> Option<Evidence> {
        checks.iter().find_map(|check| check(self, follower))
    }

    pub(super) fn lagging_follower(self) -> Option<Evidence> {
        let mut behind = self.followers().filter(|id| !self.has_target(*id));
        behind.find_map(|id| {
            let is_ahead = self.run.cluster.server(id).state.term > self.state.term;
            self.first(
                if is_ahead {
                    order::LATER_TERM
                } else {
                    order::TRANSFER
                },
                id,
            )
        })
    }

    pub(super) fn idle_follower(self) -> Option<Evidence> {
        let mut holders = self.followers().filter(|id| self.has_target(*id));
        holders.find_map(|id| self.announcement(id).or_else(|| self.application(id)))
    }

    /// The leader's requests to a follower in this term and in the tester's last wait, the latest first.
    pub(super) fn requests(self, follower: NodeId) -> impl Iterator<Item = Numbered<'r>> + Clone {
        let run = self.run;
        let term = self.state.term;
        let recent = run
            .sent_by(self.leader)
            .take_while(move |(_, rpc)| run.age(rpc.sent) <= LAST_WAIT);
        recent.filter(move |(_, rpc)| {
            rpc.request.to == follower && rpc.request.term == term && !rpc.request.body.is_vote()
        })
    }

    /// The last index up to which the follower's log is that of the leader.
    pub(super) fn shared(self, follower: NodeId) -> u64 {
        let run = self.run;
        if !run.cluster.reading.trust.log {
            let sent = run
                .sent_by(self.leader)
                .filter(|(_, rpc)| rpc.request.to == follower);
            let accepted = sent.filter(|(_, rpc)| rpc.agrees() == Some(true));
            return accepted
                .filter_map(|rpc| run.last_sent(rpc))
                .max()
                .unwrap_or(0);
        }
        let leader_log = &self.state.log;
        let other = &run.cluster.server(follower).state;
        let mut indices = (leader_log.base + 1..=leader_log.last().min(other.log.last())).rev();
        let same = indices.find(|&index| leader_log.at(index) == other.log.at(index));
        // The term of the last entry in a snapshot is unknown.
        same.unwrap_or(other.log.last().min(leader_log.base))
            .max(other.log.base)
    }

    fn has_target(self, follower: NodeId) -> bool {
        self.shared(follower) >= self.target
    }

    pub(super) fn silence(self, follower: NodeId) -> Option<Evidence> {
        let run = self.run;
        let last = self.requests(follower).next();
        let elected = run.history.leaders.get(&self.state.term).map(|(_, at)| *at);
        let since = last.map(|(_, rpc)| rpc.sent).or(elected)?;
        let wait = run.age(since.max(run.history.life(follower).reach_since));
        if wait <= PATIENCE {
            return None;
        }
        let sends = run
            .sent_by(self.leader)
            .next()
            .is_some_and(|(_, rpc)| run.age(rpc.sent) <= PATIENCE);
        let sign = if sends {
            FailureSign::NothingSent(self.leader, follower, rounded(wait))
        } else {
            FailureSign::SilentLeader(self.leader, rounded(wait))
        };
        Some(match last {
            Some((number, _)) => run.of_sender(sign, number),
            None => run.sign(sign, self.leader),
        })
    }

    /// The leader's commit index, from its state, its requests, or what it has applied.
    fn commit_index(self) -> Option<u64> {
        let run = self.run;
        if run.cluster.reading.trust.commit {
            return Some(self.state.commit);
        }

        if run.cluster.reading.trust.leader_commit {
            for (_, rpc) in run.sent_by(self.leader) {
                if let LineContent::Append { commit, .. } = rpc.request.body
                    && let Some(own) = commit
                {
                    return Some(run.index(own));
                }
            }
        }

        (run.delivered(self.leader) >= self.target as i64).then_some(self.target)
    }

    /// `true` if the leader still sends the `leaderCommit` with which it first sent the target. That entry cannot be
    /// committed then, however the program counts.
    fn is_commit_unmoved(self) -> bool {
        let run = self.run;
        let covering = run.sent_by(self.leader).filter(|rpc| {
            rpc.1.request.term == self.state.term && run.last_sent(*rpc) >= Some(self.target)
        });
        let mut commits = covering.filter_map(|(_, rpc)| match rpc.request.body {
            LineContent::Append { commit, .. } => commit,
            _ => None,
        });
        let leader_commit = run.cluster.server(self.leader).fields.commit;
        let latest = commits.next();
        latest.is_some()
            && commits.last() == latest
            && leader_commit.is_none_or(|leader_commit| Some(leader_commit) == latest)
    }

    /// The term of the target, from the leader's state or else from its requests.
    fn target_term(self) -> Option<Term> {
        let run = self.run;
        self.state.log.at(self.target).or_else(|| {
            let mut sent = run.sent_by(self.leader);
            let (_, rpc) = sent.find(|rpc| run.last_sent(*rpc) == Some(self.target))?;
            let LineContent::Append {
                previous, entries, ..
            } = &rpc.request.body
            else {
                return None;
            };
            entries.last_term().or(Some(previous.1))
        })
    }

    pub(super) fn commit(self) -> Option<Evidence> {
        let run = self.run;
        let is_earlier = self.target_term().is_none_or(|term| term < self.state.term);
        let is_open = match self.commit_index() {
            Some(commit) => commit < self.target,
            None => self.is_commit_unmoved(),
        };
        if !is_open || is_earlier {
            return None;
        }

        let target = run.own(self.target);
        let acknowledged = Vec::from_iter(
            run.cluster
                .ids()
                .filter_map(|id| Some((id, self.acknowledged_request(id)?))),
        );
        if !run.cluster.is_majority(1 + acknowledged.len()) {
            // The followers have the entry, and do not say so.
            return self
                .followers()
                .find_map(|id| self.first(order::ACKNOWLEDGEMENT, id));
        }

        let matched = &run.cluster.server(self.leader).fields.matched;
        // A leader that has committed without `matchIndex`, or has no code for it, counts in another way.
        let is_used = self.state.log.at(self.state.commit) != Some(self.state.term)
            && !approach::is_only_initialised(run, self.leader, CodeStep::MATCH)
            || matched.iter().any(|value| *value > 0);
        let mut uncounted = Vec::new();
        for &(id, number) in &acknowledged {
            if is_used
                && let Some(&value) = matched.get(id.index())
                && value < target
            {
                let sign = FailureSign::NotCounted(self.leader, id, target, value);
                uncounted.push(run.of_sender(sign, number));
            }
        }
        if !run
            .cluster
            .is_majority(1 + acknowledged.len() - uncounted.len())
        {
            return uncounted.into_iter().next();
        }

        let sign = FailureSign::Uncommitted(
            self.leader,
            target,
            self.copies().min(1 + acknowledged.len()),
        );
        Some(match acknowledged.first() {
            Some(&(_, number)) => run.of_sender(sign, number),
            None => run.sign(sign, self.leader),
        })
    }

    /// The number of a request with which the follower has acknowledged the target.
    fn acknowledged_request(self, follower: NodeId) -> Option<i64> {
        for (number, rpc) in self.requests(follower) {
            let covers = match self.run.last_sent((number, rpc)) {
                Some(last) => last >= self.target,
                // If Flotilla cannot read the entries of a request, the follower's log shows what has arrived.
                None => self.has_target(follower),
            };
            if rpc.returns.is_some() && rpc.agrees() != Some(false) && covers {
                return Some(number);
            }
        }
        None
    }

    /// Says why a follower that has the target has not committed it.
    fn announcement(self, follower: NodeId) -> Option<Evidence> {
        let run = self.run;
        let commit = self.commit_index()?.min(self.target);
        let follower_commit = run.cluster.server(follower).state.commit;
        let is_known = run.cluster.reading.trust.commit;
        if is_known && follower_commit >= commit || run.delivered(follower) >= commit as i64 {
            return None;
        }
        self.first(order::ANNOUNCEMENT, follower)
    }

    /// The last request that the follower has accepted has not raised its commit index.
    pub(super) fn leader_commit(self, follower: NodeId) -> Option<Evidence> {
        let run = self.run;
        let commit = self.commit_index()?.min(self.target);
        let mut requests = self.requests(follower);
        let (number, told) = requests.find_map(|(number, rpc)| match rpc.request.body {
            LineContent::Append { commit, .. } if rpc.agrees()? => Some((number, commit?)),
            _ => None,
        })?;
        if run.index(told) < commit {
            let is_old = run.age(run.history.life(self.leader).committed.time) >= UNDER_WAY;
            let sign = FailureSign::CommitNotSent(self.leader, run.own(commit), told);
            return is_old.then(|| run.of_sender(sign, number));
        }
        let follower_commit = run.own(run.cluster.server(follower).state.commit);
        let sign = FailureSign::CommitNotAdopted(follower, told, follower_commit);
        run.cluster
            .reading
            .trust
            .commit
            .then(|| run.of_handler(sign, number))
    }

    pub(super) fn application(self, id: NodeId) -> Option<Evidence> {
        let run = self.run;
        let life = run.history.life(id);
        let state = &run.cluster.server(id).state;
        let commit = if run.cluster.reading.trust.commit {
            state.commit
        } else {
            self.commit_index()?
        };
        let commit = commit.min(self.target);
        let delivered = run.delivered(id).max(0) as u64;

        let last = life
            .deliveries
            .last()
            .map_or(life.started.time, |delivery| delivery.at.time);
        let wait = run.age(last.max(life.committed.time));
        if delivered >= commit {
            return None;
        }

        let disorder = || {
            run.recent_break(
                |rule| matches!(*rule, BrokenRule::AppliedOutOfOrder(server, ..) if server == id),
            )
        };
        if run.age(last) < UNDER_WAY {
            return disorder().or_else(|| self.slow_application(id, commit - delivered));
        }

        if let Some(cause) = delivery::undelivered_snapshot(run, id).or_else(disorder) {
            return Some(cause);
        }
        if run.cluster.server(id).fields.applied.is_some()
            && run.cluster.reading.trust.log
            && let Some(stray) = panic::stray_applied(run, id)
        {
            return Some(stray);
        }

        let sign =
            FailureSign::NotApplied(id, run.own(commit), run.own(delivered + 1), rounded(wait));
        Some(run.sign(sign, id))
    }

    /// The server still applies entries, but has `backlog` committed ones left.
    fn slow_application(self, id: NodeId, backlog: u64) -> Option<Evidence> {
        let run = self.run;
        let life = run.history.life(id);
        let ages = life
            .deliveries
            .iter()
            .rev()
            .map(|delivery| run.age(delivery.at.time));
        let count = ages.clone().take_while(|age| *age <= PATIENCE).count();

        // An applier that has only just begun is not slow.
        let is_slow = backlog > 1 && ages.take(count).any(|age| age > UNDER_WAY);
        is_slow.then(|| run.sign(FailureSign::SlowApply(id, count, backlog), id))
    }
}
