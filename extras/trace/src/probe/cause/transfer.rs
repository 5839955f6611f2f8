//! The middle of a command's way: says why the leader's entries or its snapshot do not reach the log of a follower.

use flotilla_raft::NodeId;

use super::super::line::LineContent;

use super::super::statements::updates;
use super::FailedRun;
use super::agreement::{UNDER_WAY, Way};
use super::election::LONGEST_TIMEOUT;
use crate::{BrokenRule, Evidence, FailureSign};

/// Fewer repetitions are the normal work of an unreliable network.
const REPEATED: usize = 3;

/// The leader does lower `nextIndex`, but that changes nothing in its last rejected requests.
pub(super) fn futile_back_off(
    run: FailedRun<'_, '_>,
    leader: NodeId,
    follower: NodeId,
) -> Option<Evidence> {
    let rejected = run
        .sent_by(leader)
        .filter_map(|(number, rpc)| match rpc.request.body {
            LineContent::Append { previous, .. }
                if rpc.request.to == follower && rpc.agrees() == Some(false) =>
            {
                Some((number, rpc, previous.0))
            }
            _ => None,
        });
    let [(number, last, previous), _, (_, first, earlier)] =
        Vec::from_iter(rejected.take(REPEATED))[..]
    else {
        return None;
    };

    // Requests that are under way together may all have been built before the first rejection.
    if earlier != previous || first.request.term != last.request.term || first.returns? > last.sent
    {
        return None;
    }

    let mut values = updates(run.lines, leader, last.line)
        .filter_map(|(line, update)| Some((line, update.next_of(follower)?)));
    let (mut raised, next) = values.next()?;
    if next < previous {
        return Some(run.of_sender(
            FailureSign::IgnoredNext(leader, follower, next, previous),
            number,
        ));
    }

    // After a snapshot, the leader is right to raise it.
    if run
        .last_snapshot(follower)
        .is_some_and(|(number, _)| run.cluster.rpcs[&number].line > first.line)
    {
        return None;
    }

    for (line, value) in values.take_while(|(line, _)| *line > first.line) {
        if value < next && next > previous {
            let sign = FailureSign::UndoneBackOff(leader, follower, value, next);
            return Some(run.at_line(run.sign(sign, leader), raised));
        }
        raised = line;
    }
    None
}

/// The follower has long been behind the leader's snapshot, and no leader has sent it one in that time.
pub(super) fn unsent_snapshot(
    run: FailedRun<'_, '_>,
    leader: NodeId,
    follower: NodeId,
) -> Option<Evidence> {
    let base = run.cluster.server(leader).state.log.base;
    let last = run.cluster.server(follower).state.log.last();
    let life = run.history.life(follower);
    let since = life.log_ends.last()?.0.max(life.reach_since);
    let mut recent = run
        .received_by(follower)
        .take_while(|(_, rpc)| rpc.sent >= since);
    let has_come = recent.any(|(_, rpc)| rpc.request.snapshot.is_some());
    let sign = FailureSign::SnapshotNotSent(leader, follower, run.own(last + 1), run.own(base));
    let is_due = last < base && run.age(since) > LONGEST_TIMEOUT && !run.has_unknown_rpcs();
    (is_due && !has_come).then(|| run.sign(sign, leader))
}

/// The follower has answered a snapshot, perhaps of an earlier leader, and is still behind it.
pub(super) fn uninstalled(run: FailedRun<'_, '_>, follower: NodeId) -> Option<Evidence> {
    if !run.cluster.reading.trust.log {
        return None;
    }

    let end = run.cluster.server(follower).state.log.last();
    run.received_by(follower).find_map(|(number, rpc)| {
        let LineContent::Snapshot(last, _) = rpc.request.body else {
            return None;
        };
        let handled = run.handled(number)?;
        // Until 2022, the service has a say before the server installs it.
        let is_due = handled.term <= rpc.request.term && run.age(handled.at.time) >= UNDER_WAY;
        let sign = FailureSign::SnapshotNotInstalled(follower, last, run.own(end));
        (is_due && end < run.index(last)).then(|| run.of_handler(sign, number))
    })
}

impl Way<'_, '_> {
    pub(super) fn snapshot(self, follower: NodeId) -> Option<Evidence> {
        let run = self.run;
        let shared = self.shared(follower);
        let base = self.state.log.base;
        let answered = self
            .requests(follower)
            .filter(|(_, rpc)| rpc.reply.is_some());
        let mut snapshots = answered
            .clone()
            .filter_map(|(number, rpc)| Some((number, rpc.request.snapshot?)));

        let Some((number, last)) = snapshots.next() else {
            if shared >= base || answered.clone().count() < REPEATED {
                return None;
            }
            let (latest, _) = answered.clone().next()?;
            let sign = FailureSign::SnapshotNotSent(
                self.leader,
                follower,
                run.own(shared + 1),
                run.own(base),
            );
            return Some(run.of_sender(sign, latest));
        };

        let count = 1 + snapshots.take_while(|(_, other)| *other == last).count();
        // A leader that goes on from the snapshot, and is rejected, has moved `nextIndex`.
        let has_moved = answered.take(2 * REPEATED).any(|(_, rpc)| {
            let is_beyond = matches!(rpc.request.body, LineContent::Append { previous, .. } if previous.0 > last);
            rpc.agrees() == Some(false) && rpc.request.snapshot.is_none() && !is_beyond
        });
        let has_it = shared >= run.index(last) || !run.cluster.reading.trust.log;
        let is_stuck = has_it && count >= REPEATED && !has_moved;
        let sign = FailureSign::SnapshotResent(self.leader, follower, last, count);
        is_stuck.then(|| run.of_sender(sign, number))
    }

    /// A broken rule that has kept the entries from the follower, or has taken them away.
    pub(super) fn misstored(self, follower: NodeId) -> Option<Evidence> {
        let lacking = self.run.own(self.shared(follower) + 1);
        self.run.recent_break(|rule| match *rule {
            BrokenRule::AcceptedAfterOther(id, index, ..)
            | BrokenRule::AcceptedAfterGap(id, index, _)
            | BrokenRule::Unstored(id, index, _)
            | BrokenRule::StoredSurplus(id, _, index)
            | BrokenRule::Truncated(id, _, index)
            | BrokenRule::ForgotEntries(id, _, index)
            | BrokenRule::DiscardedAfterSnapshot(id, .., index) => {
                id == follower && index >= lacking
            }
            BrokenRule::Unacknowledged(id, other, index) => {
                (id, other) == (self.leader, follower) && index >= lacking
            }
            BrokenRule::SentUnlogged(id, index, _) => id == self.leader && index >= lacking,
            _ => false,
        })
    }

    /// A leader has counted the follower for an entry that it lacks, and so has no reason to send that entry.
    pub(super) fn miscounted(self, follower: NodeId) -> Option<Evidence> {
        let shared = self.run.own(self.shared(follower));
        self.run.recent_break(
            |rule| matches!(*rule, BrokenRule::CommittedWithoutMajority(_, index, ..) if index > shared),
        )
    }

    /// The follower's last rejections in a row, each with its `prevLogIndex`. Empty if they are few.
    fn rejections(self, follower: NodeId) -> Vec<(i64, i64)> {
        let appends = self
            .requests(follower)
            .filter_map(|(number, rpc)| match &rpc.request.body {
                LineContent::Append {
                    previous, entries, ..
                } => Some((number, previous.0, entries.len(), rpc.agrees()?)),
                _ => None,
            });
        let appends = Vec::from_iter(appends);
        // A heartbeat, or a request with entries that the follower has, may succeed between two rejections.
        let accepted = appends
            .iter()
            .enumerate()
            .filter(|(_, (_, _, entries, agrees))| *agrees && *entries > 0);
        let progress =
            accepted.max_by_key(|(_, (_, previous, entries, _))| previous + *entries as i64);
        let row = appends[..progress.map_or(appends.len(), |(place, _)| place)].iter();
        let row = Vec::from_iter(
            row.filter(|(.., agrees)| !agrees)
                .map(|&(number, previous, ..)| (number, previous)),
        );
        if row.len() < REPEATED {
            Vec::new()
        } else {
            row
        }
    }

    /// The follower rejects what it should accept.
    pub(super) fn wrong_rejection(self, follower: NodeId) -> Option<Evidence> {
        let run = self.run;
        let row = self.rejections(follower);
        let &(number, previous) = row.first()?;
        let is_wrong = |(number, _): &&(i64, i64)| {
            run.handled(*number)
                .is_some_and(|handled| handled.must_accept)
        };
        let base = run.cluster.server(follower).state.log.base;
        if let Some(&(number, previous)) = row.iter().find(is_wrong) {
            let sign = if base > 0 && run.index(previous) == base {
                FailureSign::RejectedSnapshotEnd(follower, previous)
            } else {
                FailureSign::RejectedMatch(follower, previous)
            };
            return Some(run.of_handler(sign, number));
        }
        let sign = FailureSign::RejectedInSnapshot(follower, previous, run.own(base));
        (run.index(previous) < base).then(|| run.of_handler(sign, number))
    }

    /// The request gives the previous entry another term than the leader's log does.
    pub(super) fn wrong_previous_term(self, number: i64) -> Option<Evidence> {
        let run = self.run;
        let LineContent::Append {
            previous: (previous, sent),
            ..
        } = run.cluster.rpcs[&number].request.body
        else {
            return None;
        };

        let index = run.index(previous);
        let log = &self.state.log;
        let stored = if index == log.base {
            log.base_term?
        } else {
            log.at(index)?
        };
        let sign = FailureSign::WrongPreviousTerm(self.leader, previous, sent, stored);
        (stored != sent).then(|| run.of_sender(sign, number))
    }

    /// Says why the follower keeps rejecting requests.
    pub(super) fn rejection(self, follower: NodeId) -> Option<Evidence> {
        if let Some(wrong) = self.wrong_rejection(follower) {
            return Some(wrong);
        }
        let run = self.run;
        let row = self.rejections(follower);
        let &(number, previous) = row.first()?;
        if let Some(wrong) = self.wrong_previous_term(number) {
            return Some(wrong);
        }
        let indices = row.iter().map(|(_, previous)| *previous);
        let same = indices
            .clone()
            .take_while(|other| *other == previous)
            .count();
        let sign = if 2 * same > row.len() {
            FailureSign::SameRejection(follower, self.leader, previous, same as u32)
        } else {
            FailureSign::SlowBackOff(
                follower,
                self.leader,
                row.len() as u32,
                indices.clone().max()?,
                indices.min()?,
            )
        };
        Some(run.of_sender(sign, number))
    }

    /// The follower gets requests, and none has the entry that it lacks.
    pub(super) fn omission(self, follower: NodeId) -> Option<Evidence> {
        let run = self.run;
        let lacking = self.shared(follower) + 1;
        let mut ends = run.history.life(self.leader).log_ends.iter();
        let appended = ends.find(|(_, last)| *last >= lacking).map(|(at, _)| *at);
        let arrived = self
            .requests(follower)
            .filter(|(_, rpc)| rpc.reply.is_some() && Some(rpc.sent) >= appended);
        // Flotilla cannot read the entries of these requests, so either side may drop them.
        let mut unread = arrived.clone().take_while(|(_, rpc)| {
            matches!(rpc.request.body, LineContent::Heartbeat) && rpc.agrees() == Some(true)
        });
        if unread.clone().count() >= REPEATED && run.cluster.reading.trust.log {
            let sign = FailureSign::StaysBehind(
                self.leader,
                follower,
                run.own(self.state.log.last()),
                run.own(lacking - 1),
            );
            return Some(run.of_sender(sign, unread.next()?.0));
        }
        let without =
            arrived.take_while(|rpc| run.last_sent(*rpc).is_some_and(|last| last < lacking));
        let (number, _) = without.clone().next()?;
        let count = without.count();
        let sign = FailureSign::EntryNotSent(self.leader, follower, run.own(lacking), count);
        (count >= REPEATED).then(|| run.of_sender(sign, number))
    }
}
