//! Checks what the lab asks of `applyCh`: each entry once and in order, under the index that `Start` has returned, and
//! after a snapshot or a restart from the next index on.

use flotilla_raft::NodeId;

use super::super::evidence::Evidence;
use super::super::history::AcceptedCommand;
use super::super::line::LineContent;
use super::super::printable;
use super::super::texts::{BrokenRule, FailureSign};
use super::FailedRun;

/// A long run has many requests, and a command that has moved is soon applied.
const MAX_REQUESTS: usize = 200;

impl<'i, 'r> FailedRun<'i, 'r> {
    /// The last index that the service of a server has, counted from 1. After a restart, the tester loads the snapshot itself.
    pub(super) fn delivered(self, id: NodeId) -> i64 {
        let life = self.history.life(id);
        life.deliveries
            .last()
            .map_or(life.first_base as i64, |delivery| delivery.index)
    }

    pub(super) fn applied_at(self, id: NodeId, command: &str) -> Option<i64> {
        let mut deliveries = self.history.life(id).deliveries.iter().rev();
        deliveries
            .find(|delivery| delivery.command == Some(command))
            .map(|delivery| delivery.index)
    }

    /// The last `InstallSnapshot` that has reached a server, with its index.
    pub(super) fn last_snapshot(self, id: NodeId) -> Option<(i64, i64)> {
        self.received_by(id)
            .find_map(|(number, rpc)| match rpc.request.body {
                LineContent::Snapshot(index, _) => Some((number, index)),
                _ => None,
            })
    }

    pub(super) fn undelivered_snapshot(self, id: NodeId) -> Option<Evidence> {
        let (number, index) = self.last_snapshot(id)?;
        let is_installed = self.own(self.cluster.server(id).state.log.base) >= index;
        let sign = FailureSign::SnapshotNotDelivered(id, index);
        (is_installed && self.delivered(id) < index).then(|| self.of_handler(sign, number))
    }

    /// The times that `Start` has accepted a command.
    pub(super) fn submissions(
        self,
        command: &str,
    ) -> impl DoubleEndedIterator<Item = &'i AcceptedCommand<'r>> + Clone {
        self.history
            .submitted
            .iter()
            .filter(move |submission| submission.command == command)
    }

    /// The command as the recording has it. The recorder keeps only the start of a long one, and adds a hash.
    pub(super) fn recorded<'c>(self, command: &'c str) -> &'c str
    where
        'r: 'c,
    {
        let mut commands = self
            .history
            .submitted
            .iter()
            .map(|submission| submission.command);
        let shortened = commands.rfind(|own| {
            own.rsplit_once('#')
                .is_some_and(|(start, _)| command.starts_with(start))
        });
        shortened.unwrap_or(command)
    }

    /// A server has applied this entry, which it has not committed.
    pub(super) fn uncommitted(self, index: i64) -> Option<Evidence> {
        self.running()
            .filter(|_| self.cluster.reading.trust.commit)
            .filter(|id| !self.may_be_committing(*id, index.max(0) as u64))
            .find_map(|id| {
                let commit = self.cluster.server(id).state.commit;
                let entry = self
                    .history
                    .life(id)
                    .deliveries
                    .iter()
                    .rfind(|delivery| delivery.index == index && delivery.command.is_some())?;
                let sign = FailureSign::AppliedUncommitted(id, index, self.own(commit));
                ((commit as i64) < index).then(|| self.sign(sign, id).when(entry.at))
            })
    }

    /// A commit index is recorded only when the lock is released, and the tester may stop the program before that.
    fn may_be_committing(self, id: NodeId, index: u64) -> bool {
        let state = &self.cluster.server(id).state;
        let has_it =
            |other: &NodeId| self.cluster.server(*other).state.log.at(index) == state.log.at(index);
        let copies = self.cluster.ids().filter(has_it).count();
        self.being_handled(id).next().is_some() || state.leads() && self.cluster.is_majority(copies)
    }

    /// The index that `Start` has returned for a command, if it has never returned this one.
    fn other_index(self, command: &str, index: i64) -> Option<&'i AcceptedCommand<'r>> {
        let mut submissions = self.submissions(command);
        let is_right = submissions
            .clone()
            .any(|submission| submission.index == index);
        submissions.next_back().filter(|_| !is_right)
    }

    /// The tester looks for the command at the index that `Start` has returned, and cannot find it there.
    pub(super) fn misplaced(self, command: &str) -> Option<Evidence> {
        let last = self.submissions(command).next_back();
        let too_low = self
            .submissions(command)
            .find(|submission| submission.index <= 0);
        if let Some(wrong) = too_low.or(last.filter(|last| last.is_of_follower)) {
            let sign = match wrong.index {
                ..0 => FailureSign::NegativeIndex(wrong.server, wrong.index, printable(command)),
                0 => FailureSign::CountsFromZero(wrong.server),
                _ => FailureSign::AcceptedAsFollower(wrong.server, printable(command)),
            };
            return Some(self.sign(sign, wrong.server).when(wrong.at));
        }
        self.running()
            .find_map(|id| {
                let applied = self.applied_at(id, command)?;
                let is_zero = applied == 0 && last.is_none();
                is_zero
                    .then(|| self.sign(FailureSign::CountsFromZero(id), id))
                    .or_else(|| self.shifted(applied))
            })
            .or_else(|| self.replaced(last?))
    }

    /// The server that has accepted a command applies something at its index that nobody has submitted.
    fn replaced(self, submission: &AcceptedCommand<'_>) -> Option<Evidence> {
        let AcceptedCommand {
            server,
            index,
            command,
            ..
        } = *submission;
        let mut deliveries = self.history.life(server).deliveries.iter();
        let entry = deliveries.rfind(|delivery| delivery.index == index)?;
        let applied = entry.command.filter(|applied| *applied != command)?;
        let sign =
            FailureSign::AppliedUnsubmitted(server, printable(applied), index, printable(command));
        let is_unknown = self.submissions(applied).next().is_none();
        self.shifted(index)
            .or_else(|| is_unknown.then(|| self.sign(sign, server).when(entry.at)))
    }

    /// A server has applied a command at this index, for which `Start` has returned another one. Finds the step at
    /// which the command has moved: the leader's request, the follower's handler, or a snapshot.
    pub(super) fn shifted(self, index: i64) -> Option<Evidence> {
        self.running().find_map(|id| {
            let life = self.history.life(id);
            let entry = life
                .deliveries
                .iter()
                .rfind(|delivery| delivery.index == index)?;
            let command = entry.command?;
            let submission = self.other_index(command, index)?;
            let returned = submission.index;
            let base = self.own(self.cluster.server(id).state.log.base);
            let sign =
                FailureSign::OtherIndex(submission.server, printable(command), returned, id, index);
            let moved = || {
                self.missent(id).or_else(|| {
                    self.breaks.iter().find_map(|broken| match broken.rule {
                        BrokenRule::StoredSurplus(server, ..) if server == id => {
                            Some(broken.evidence.clone())
                        }
                        _ => None,
                    })
                })
            };
            // The leader's own log needs no request.
            let evidence = if id != submission.server
                && let Some(cause) = moved()
            {
                cause
            } else if life.trimmed_in.is_some() && base < index {
                let sign = FailureSign::ShiftedBySnapshot(id, base, returned, index);
                self.sign(sign, id).at(life.trimmed_in).when(entry.at)
            } else {
                self.sign(sign, id).when(entry.at)
            };
            Some(evidence)
        })
    }

    /// A leader has sent a command to the follower under another index than the one at which it has applied it.
    fn missent(self, follower: NodeId) -> Option<Evidence> {
        let wrong = self
            .received_by(follower)
            .take(MAX_REQUESTS)
            .filter_map(|(number, rpc)| {
                let LineContent::Append { previous, .. } = rpc.request.body else {
                    return None;
                };
                let sent = self.index(previous.0) as i64 + 1;
                let command = rpc.request.command;
                let index = self.other_index(command, sent)?.index;
                let is_confirmed = rpc.agrees() == Some(true)
                    && self
                        .applied_at(rpc.from, command)
                        .is_none_or(|applied| applied == index);
                is_confirmed.then_some((number, FailureSign::SentShifted(rpc.from, index, sent)))
            });
        wrong
            .last()
            .map(|(number, sign)| self.of_sender(sign, number))
    }

    /// `Start` has returned an index at which its own server had already applied another command.
    pub(super) fn reused_index(self, index: i64) -> Option<Evidence> {
        let submission = self
            .history
            .submitted
            .iter()
            .rfind(|submission| submission.index == index)?;
        let id = submission.server;
        let last = self
            .history
            .life(id)
            .deliveries
            .iter()
            .rfind(|delivery| delivery.at.line < submission.at.line)?;
        let sign = FailureSign::ReusedIndex(id, index);
        (last.index >= index && last.command != Some(submission.command))
            .then(|| self.sign(sign, id).when(submission.at))
    }

    pub(super) fn wrong_index(self, got: i64, expected: i64) -> Option<Evidence> {
        let submitter = self
            .history
            .submitted
            .last()
            .map(|submission| submission.server);
        let leader = submitter.or(self.leader())?;
        let sign = if got == 0 {
            FailureSign::CountsFromZero(leader)
        } else {
            FailureSign::UnexpectedIndex(leader, got, expected)
        };
        Some(self.sign(sign, leader))
    }

    /// Explains the entry at which the tester has stopped. `expected` is the index that it wanted.
    pub(super) fn disorder(self, id: NodeId, expected: Option<i64>) -> Vec<Evidence> {
        let life = self.history.life(id);
        let Some(place) = life
            .deliveries
            .iter()
            .rposition(|delivery| delivery.command.is_some())
        else {
            return Vec::new();
        };
        let entry = life.deliveries[place];
        let index = entry.index;
        let before = life.deliveries[..place].last();
        let base = self.own(life.first_base);
        let last = expected
            .map(|next| next - 1)
            .or(before.map(|delivery| delivery.index));
        let is_delivered = |snapshot| {
            before.is_some_and(|before| before.command.is_none() && before.index == snapshot)
        };
        let overtaken = self.last_snapshot(id).filter(|&(_, snapshot)| {
            !is_delivered(snapshot) && (last.unwrap_or(base) + 1..index).contains(&snapshot)
        });
        let sign = match before {
            _ if index <= 0 => FailureSign::CountsFromZero(id),
            _ if let Some((number, snapshot)) = overtaken => {
                let sign = FailureSign::OvertookSnapshot(id, index, snapshot);
                return vec![self.of_handler(sign, number).when(entry.at)];
            }
            None if life.is_restart && base > last.unwrap_or(0) && index == base + 1 => {
                let sign = self.sign(FailureSign::SnapshotNotRestored(id, base), id);
                return self
                    .unsaved_snapshot(id)
                    .into_iter()
                    .chain([sign.when(entry.at)])
                    .collect();
            }
            None if life.is_restart
                && expected > Some(index)
                && let Some(submission) = entry
                    .command
                    .and_then(|command| self.other_index(command, index)) =>
            {
                FailureSign::ShiftedByRestart(id, submission.index, index)
            }
            None if life.is_restart => {
                let expected = last.unwrap_or(0) + 1;
                match life
                    .first_applied
                    .filter(|applied| (self.index(*applied) as i64) < expected && expected < index)
                {
                    Some(applied) => FailureSign::SkippedEntry(id, applied, expected, index),
                    None => FailureSign::WrongFirstEntry(id, index, expected),
                }
            }
            Some(snapshot) if snapshot.command.is_none() => {
                let earlier = life.deliveries[..place - 1]
                    .last()
                    .map(|delivery| delivery.index);
                if let Some(applied) =
                    earlier.filter(|applied| *applied > snapshot.index && index == applied + 1)
                {
                    let rule = BrokenRule::RestoredOlder(id, snapshot.index, applied);
                    return vec![self.cluster.broken(rule, None).when(snapshot.at)];
                }
                if index == snapshot.index + 1 {
                    FailureSign::SnapshotRefused(id, snapshot.index)
                } else {
                    FailureSign::WrongEntryAfterSnapshot(id, index, snapshot.index)
                }
            }
            None | Some(_) => {
                let rule = BrokenRule::AppliedOutOfOrder(id, index, last.unwrap_or(0));
                let applied = self.cluster.broken(rule, None).when(entry.at);
                let has_snapshot = self.cluster.server(id).state.log.base > 0;
                let bounds = has_snapshot.then(|| self.bounds(id));
                return self
                    .shifted(index)
                    .into_iter()
                    .chain([applied])
                    .chain(bounds)
                    .collect();
            }
        };
        vec![self.sign(sign, id).when(entry.at)]
    }

    fn unsaved_snapshot(self, id: NodeId) -> Option<Evidence> {
        let mut breaks = self.breaks.iter().rev();
        let broken = breaks.find(|broken| broken.rule == BrokenRule::SavedWithoutSnapshot(id));
        broken.map(|broken| broken.evidence.clone())
    }

    /// The tester cannot use the snapshot that it has received last.
    pub(super) fn bad_snapshot(self) -> Vec<Evidence> {
        let snapshots = self.running().filter_map(|id| {
            let last = self.history.life(id).deliveries.last()?;
            last.command.is_none().then_some((id, last))
        });
        let Some((id, snapshot)) = snapshots.max_by_key(|(_, snapshot)| snapshot.at.line) else {
            // The tester also reads the persisted snapshot of a server that it restarts.
            let mut crashed = self
                .cluster
                .ids()
                .filter(|id| !self.cluster.server(*id).is_up);
            return Vec::from_iter(crashed.find_map(|id| self.unkept_data(id, self.cluster.line)));
        };
        let index = snapshot.index;
        let Some((number, sent)) = self.last_snapshot(id) else {
            let sign = if snapshot.is_empty {
                FailureSign::EmptySnapshot(id, index)
            } else {
                FailureSign::MismatchedSnapshot(id, index)
            };
            let restart = self.restart(id);
            return [self.sign(sign, id).when(snapshot.at)]
                .into_iter()
                .chain(restart)
                .collect();
        };
        let leader = self.cluster.rpcs[&number].from;
        let is_same = index == sent || index == self.index(sent) as i64;
        let evidence = if !is_same {
            self.of_handler(FailureSign::OtherSnapshotIndex(id, index, sent), number)
        } else if let Some(altered) = self.altered_data(number) {
            altered
        } else if snapshot.is_empty {
            self.of_sender(FailureSign::SnapshotWithoutData(id, index, leader), number)
        } else {
            self.of_sender(FailureSign::MismatchedSnapshot(id, index), number)
        };
        let was_empty = self.cluster.rpcs[&number]
            .request
            .bytes
            .map_or(snapshot.is_empty, |bytes| bytes == 0);
        let unsaved = self.unsaved_snapshot(leader).filter(|_| was_empty);
        unsaved
            .into_iter()
            .chain([evidence.when(snapshot.at)])
            .collect()
    }
}
