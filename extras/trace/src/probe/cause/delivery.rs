//! Checks what the lab asks of `applyCh`: each entry once and in order, under the index that `Start` has returned, and
//! after a snapshot or a restart from the next index on.

use flotilla_raft::NodeId;

use super::super::history::AcceptedCommand;
use super::super::line::LineContent;
use super::super::printable;
use super::super::statements::{BlamedStatement, CodeStep, updates};
use super::{Complaint, FailedRun, panic, snapshot_data};
use crate::{BrokenRule, Evidence, FailureSign};

/// A long run has many requests, and a command that has moved is soon applied.
const MAX_REQUESTS: usize = 200;

pub(super) fn undelivered_snapshot(run: FailedRun<'_, '_>, id: NodeId) -> Option<Evidence> {
    let (number, index) = run.last_snapshot(id)?;
    let is_installed = run.own(run.cluster.server(id).state.log.base) >= index;
    let sign = FailureSign::SnapshotNotDelivered(id, index);
    (is_installed && run.delivered(id) < index).then(|| run.of_handler(sign, number))
}

/// The command that the tester waits for. The recorder keeps only the start of a long one, and adds a hash.
pub(super) fn awaited<'i>(run: FailedRun<'i, '_>) -> Option<&'i str> {
    let Complaint::NoAgreement(Some(command)) = run.complaint else {
        return None;
    };
    let shortened = run.history.submitted.iter().rfind(|submission| {
        let parts = submission.command.rsplit_once('#');
        parts.is_some_and(|(start, _)| command.starts_with(start))
    });
    Some(shortened.map_or(command, |submission| submission.command))
}

/// A server has applied this entry, which it has not committed.
pub(super) fn uncommitted(run: FailedRun<'_, '_>, index: i64) -> Option<Evidence> {
    if !run.cluster.reading.trust.commit {
        return None;
    }

    run.running()
        .filter(|id| !may_be_committing(run, *id, index.max(0) as u64))
        .find_map(|id| {
            let entry = run.delivery(id, index)?;
            let earlier = run.field_at(id, entry.at.line, |update| update.commit);
            let commit = run
                .cluster
                .server(id)
                .state
                .commit
                .max(earlier.map_or(0, |own| run.index(own)));
            let sign = FailureSign::AppliedUncommitted(id, index, run.own(commit));
            ((commit as i64) < index).then(|| run.sign(sign, id).when(entry.at))
        })
}

/// A commit index is recorded only when the lock is released, and the tester may stop the program before that.
fn may_be_committing(run: FailedRun<'_, '_>, id: NodeId, index: u64) -> bool {
    let state = &run.cluster.server(id).state;
    let has_it =
        |other: &NodeId| run.cluster.server(*other).state.log.at(index) == state.log.at(index);
    let copies = run.cluster.ids().filter(has_it).count();
    run.being_handled(id).next().is_some() || state.leads() && run.cluster.is_majority(copies)
}

/// The index that `Start` has returned for a command, if it has never returned this one.
fn other_index<'i, 'r>(
    run: FailedRun<'i, 'r>,
    command: &str,
    index: i64,
) -> Option<&'i AcceptedCommand<'r>> {
    let mut submissions = run.submissions(command);
    let is_right = submissions
        .clone()
        .any(|submission| submission.index == index);
    if is_right {
        None
    } else {
        submissions.next_back()
    }
}

/// The tester looks for the command at the index that `Start` has returned, and cannot find it there.
pub(super) fn misplaced(run: FailedRun<'_, '_>) -> Option<Evidence> {
    // Without any RPC, the election is the first step that is missing.
    if run.cluster.rpcs.is_empty() {
        return None;
    }
    let command = awaited(run)?;

    let last = run.submissions(command).next_back();
    let too_low = run
        .submissions(command)
        .find(|submission| submission.index <= 0);
    if let Some(wrong) = too_low.or(last.filter(|last| last.is_of_follower)) {
        let sign = match wrong.index {
            ..0 => FailureSign::NegativeIndex(wrong.server, wrong.index, printable(command)),
            0 => FailureSign::CountsFromZero(wrong.server),
            _ => FailureSign::AcceptedAsFollower(wrong.server, printable(command)),
        };
        return Some(run.sign(sign, wrong.server).when(wrong.at));
    }

    for id in run.running() {
        let Some(applied) = run.applied_at(id, command) else {
            continue;
        };
        if applied == 0 && last.is_none() {
            return Some(run.sign(FailureSign::CountsFromZero(id), id));
        }
        if let Some(shift) = shifted(run, applied) {
            return Some(shift);
        }
    }

    replaced(run, last?)
}

/// The server that has accepted a command applies something at its index that nobody has submitted.
fn replaced(run: FailedRun<'_, '_>, submission: &AcceptedCommand<'_>) -> Option<Evidence> {
    let AcceptedCommand {
        server,
        index,
        command,
        ..
    } = *submission;
    let entry = run.delivery(server, index)?;
    let applied = entry.command.filter(|applied| *applied != command)?;
    let sign =
        FailureSign::AppliedUnsubmitted(server, printable(applied), index, printable(command));
    let is_unknown = run.submissions(applied).next().is_none();
    shifted(run, index).or_else(|| is_unknown.then(|| run.sign(sign, server).when(entry.at)))
}

/// The last applied entry is the program's own, such as a no-op. The statement is the one with which the leader appended it.
pub(super) fn own_entry(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let index = run.running().map(|id| run.delivered(id)).max()?;
    let entries = run
        .running()
        .filter_map(|id| Some((id, run.delivery(id, index)?)));
    let (id, entry) = entries.min_by_key(|(id, _)| Some(*id) != run.leader())?;
    let command = entry.command?;
    // The tester has submitted nothing for this index, so only the program can have got it from `Start`.
    if other_index(run, command, index).is_some() {
        return None;
    }

    let position = usize::try_from(index - 1 + run.cluster.reading.numbering.empty.length).ok()?;
    let stored = updates(run.lines, id, entry.at.line).find(|(_, update)| {
        update
            .log
            .as_ref()
            .is_some_and(|(kept, _)| *kept == position)
    });
    let sign = FailureSign::AppliedUnsubmitted(id, printable(command), index, String::new());
    let mut evidence = run.sign(sign, id).when(entry.at);
    if run.cluster.server(id).state.leads() {
        evidence.statement =
            stored.and_then(|(_, update)| BlamedStatement::of_update(id, CodeStep::LOG, update));
    }
    Some(evidence)
}

/// A server has applied a command at this index, for which `Start` has returned another one. Finds the step at
/// which the command has moved: the leader's request, or the follower's handler.
pub(super) fn shifted(run: FailedRun<'_, '_>, index: i64) -> Option<Evidence> {
    run.running().find_map(|id| {
        let entry = run.delivery(id, index)?;
        let command = entry.command?;
        let submission = other_index(run, command, index)?;
        let returned = submission.index;
        let sign =
            FailureSign::OtherIndex(submission.server, printable(command), returned, id, index);

        // The leader's own log needs no request.
        if id != submission.server
            && let Some(cause) = missent(run, id).or_else(|| stored_surplus(run, id))
        {
            return Some(cause);
        }
        Some(run.sign(sign, id).when(entry.at))
    })
}

fn stored_surplus(run: FailedRun<'_, '_>, id: NodeId) -> Option<Evidence> {
    run.breaks.iter().find_map(|broken| match broken.rule {
        BrokenRule::StoredSurplus(server, ..) if server == id => Some(broken.evidence.clone()),
        _ => None,
    })
}

/// A leader has sent a command to the follower under another index than the one at which it has applied it.
fn missent(run: FailedRun<'_, '_>, follower: NodeId) -> Option<Evidence> {
    let wrong = run
        .received_by(follower)
        .take(MAX_REQUESTS)
        .filter_map(|(number, rpc)| {
            let LineContent::Append { previous, .. } = rpc.request.body else {
                return None;
            };
            let sent = run.index(previous.0) as i64 + 1;
            let command = rpc.request.command;
            let index = other_index(run, command, sent)?.index;
            let is_confirmed = rpc.agrees() == Some(true)
                && run
                    .applied_at(rpc.from, command)
                    .is_none_or(|applied| applied == index);
            is_confirmed.then_some((number, FailureSign::SentShifted(rpc.from, index, sent)))
        });
    wrong
        .last()
        .map(|(number, sign)| run.of_sender(sign, number))
}

/// `Start` has returned an index at which its own server had already applied another command.
pub(super) fn reused_index(run: FailedRun<'_, '_>, index: i64) -> Option<Evidence> {
    let submission = run
        .history
        .submitted
        .iter()
        .rfind(|submission| submission.index == index)?;
    let id = submission.server;
    let last = run
        .history
        .life(id)
        .deliveries
        .iter()
        .rfind(|delivery| delivery.at.line < submission.at.line)?;
    let sign = FailureSign::ReusedIndex(id, index);
    (last.index >= index && last.command != Some(submission.command))
        .then(|| run.sign(sign, id).when(submission.at))
}

pub(super) fn wrong_index(run: FailedRun<'_, '_>, got: i64, expected: i64) -> Option<Evidence> {
    let submitter = run
        .history
        .submitted
        .last()
        .map(|submission| submission.server);
    let leader = submitter.or(run.leader())?;
    let sign = if got == 0 {
        FailureSign::CountsFromZero(leader)
    } else {
        FailureSign::UnexpectedIndex(leader, got, expected)
    };
    Some(run.sign(sign, leader))
}

/// Explains the entry at which the tester has stopped. `expected` is the index that it wanted.
pub(super) fn disorder(run: FailedRun<'_, '_>, id: NodeId, expected: Option<i64>) -> Vec<Evidence> {
    let life = run.history.life(id);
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
    let base = run.own(life.first_base);
    let last = expected
        .map(|next| next - 1)
        .or(before.map(|delivery| delivery.index));

    let is_delivered = |snapshot| {
        before.is_some_and(|before| before.command.is_none() && before.index == snapshot)
    };
    let overtaken = run.last_snapshot(id).filter(|&(_, snapshot)| {
        !is_delivered(snapshot) && (last.unwrap_or(base) + 1..index).contains(&snapshot)
    });

    let sign = match before {
        _ if index <= 0 => FailureSign::CountsFromZero(id),
        _ if let Some((number, snapshot)) = overtaken => {
            let sign = FailureSign::OvertookSnapshot(id, index, snapshot);
            return vec![run.of_handler(sign, number).when(entry.at)];
        }
        None if life.is_restart && base > last.unwrap_or(0) && index == base + 1 => {
            let sign = run.sign(FailureSign::SnapshotNotRestored(id, base), id);
            return unsaved_snapshot(run, id)
                .into_iter()
                .chain([sign.when(entry.at)])
                .collect();
        }
        None if life.is_restart
            && expected > Some(index)
            && let Some(submission) = entry
                .command
                .and_then(|command| other_index(run, command, index)) =>
        {
            FailureSign::ShiftedByRestart(id, submission.index, index)
        }
        None if life.is_restart => FailureSign::WrongFirstEntry(id, index, last.unwrap_or(0) + 1),
        Some(snapshot) if snapshot.command.is_none() => {
            let earlier = life.deliveries[..place - 1]
                .last()
                .map(|delivery| delivery.index);
            if let Some(applied) =
                earlier.filter(|applied| *applied > snapshot.index && index == applied + 1)
            {
                let rule = BrokenRule::RestoredOlder(id, snapshot.index, applied);
                return vec![run.cluster.broken(rule, None).when(snapshot.at)];
            }
            if index == snapshot.index + 1 {
                FailureSign::SnapshotRefused(id, snapshot.index)
            } else {
                FailureSign::WrongEntryAfterSnapshot(id, index, snapshot.index)
            }
        }
        None | Some(_) => {
            let rule = BrokenRule::AppliedOutOfOrder(id, index, last.unwrap_or(0));
            let applied = run.cluster.broken(rule, None).when(entry.at);
            let has_snapshot = run.cluster.server(id).state.log.base > 0;
            let bounds = has_snapshot.then(|| panic::bounds(run, id));
            return shifted(run, index)
                .into_iter()
                .chain([applied])
                .chain(bounds)
                .collect();
        }
    };
    vec![run.sign(sign, id).when(entry.at)]
}

fn unsaved_snapshot(run: FailedRun<'_, '_>, id: NodeId) -> Option<Evidence> {
    let mut breaks = run.breaks.iter().rev();
    let broken = breaks.find(|broken| broken.rule == BrokenRule::SavedWithoutSnapshot(id));
    broken.map(|broken| broken.evidence.clone())
}

/// The tester cannot use the snapshot that it has received last.
pub(super) fn bad_snapshot(run: FailedRun<'_, '_>) -> Vec<Evidence> {
    let snapshots = run.running().filter_map(|id| {
        let last = run.history.life(id).deliveries.last()?;
        last.command.is_none().then_some((id, last))
    });
    let Some((id, snapshot)) = snapshots.max_by_key(|(_, snapshot)| snapshot.at.line) else {
        // The tester also reads the persisted snapshot of a server that it restarts.
        let mut crashed = run
            .cluster
            .ids()
            .filter(|id| !run.cluster.server(*id).is_up);
        return Vec::from_iter(
            crashed.find_map(|id| snapshot_data::unkept_data(run, id, run.cluster.line)),
        );
    };

    let index = snapshot.index;
    let Some((number, sent)) = run.last_snapshot(id) else {
        let sign = if snapshot.is_empty {
            FailureSign::EmptySnapshot(id, index)
        } else {
            FailureSign::MismatchedSnapshot(id, index)
        };
        let restart = panic::restart(run, id);
        return [run.sign(sign, id).when(snapshot.at)]
            .into_iter()
            .chain(restart)
            .collect();
    };

    let leader = run.cluster.rpcs[&number].from;
    let is_same = index == sent || index == run.index(sent) as i64;
    let evidence = if !is_same {
        run.of_handler(FailureSign::OtherSnapshotIndex(id, index, sent), number)
    } else if let Some(altered) = snapshot_data::altered_data(run, number) {
        altered
    } else if snapshot.is_empty {
        run.of_sender(FailureSign::SnapshotWithoutData(id, index, leader), number)
    } else {
        run.of_sender(FailureSign::MismatchedSnapshot(id, index), number)
    };

    let was_empty = run.cluster.rpcs[&number]
        .request
        .bytes
        .map_or(snapshot.is_empty, |bytes| bytes == 0);
    let mut causes = Vec::new();
    if was_empty {
        causes.extend(unsaved_snapshot(run, leader));
    }
    causes.push(evidence.when(snapshot.at));
    causes
}
