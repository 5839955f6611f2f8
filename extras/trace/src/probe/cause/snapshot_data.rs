//! Follows the bytes of a snapshot along their way. The service hands them to a server, which persists them and sends them.
//! The follower persists them, too, and delivers them. Their number shows the first step that has other bytes.

use flotilla_raft::NodeId;

use super::super::line::{CallSite, Event, LineContent, ServerEvent};
use super::super::statements::CodeStep;
use super::FailedRun;
use crate::{Evidence, FailureSign, SourceLine};

/// The tester cannot use the snapshot that this request has brought.
pub(super) fn altered_data(run: FailedRun<'_, '_>, number: i64) -> Option<Evidence> {
    let rpc = &run.cluster.rpcs[&number];
    let LineContent::Snapshot(index, _) = rpc.request.body else {
        return None;
    };
    let sent = rpc.request.bytes?;
    let follower = rpc.request.to;
    if let Some(taken) = other_size(run, index, sent) {
        let sign = FailureSign::SentOtherData(rpc.from, index, sent, taken);
        return unkept_data(run, rpc.from, rpc.line).or(Some(run.of_sender(sign, number)));
    }
    let (line, delivered) =
        run.events_of(follower, run.cluster.line)
            .find_map(|(line, event)| match *event {
                ServerEvent::Restore(_, bytes) => Some((line, bytes?)),
                _ => None,
            })?;
    let sign = FailureSign::DeliveredOtherData(follower, index, delivered, sent);
    (delivered != sent).then(|| run.at_line(run.of_handler(sign, number), line))
}

/// The server's last save before this line has other bytes than its snapshot. Finds the step since which that is so.
pub(super) fn unkept_data(run: FailedRun<'_, '_>, id: NodeId, end: SourceLine) -> Option<Evidence> {
    let saves = run
        .events_of(id, end)
        .filter_map(|(line, event)| match *event {
            ServerEvent::Save(saved, place) if !place.is_some_and(CallSite::is_testers) => {
                let (base, _) = run.cluster.reading.numbering.start(saved.shape);
                Some((line, run.own(base), saved.bytes?))
            }
            _ => None,
        });
    let (_, index, bytes) = saves.clone().next()?;
    let taken = other_size(run, index, bytes)?;

    let of_snapshot = saves.take_while(|save| save.1 == index);
    let (first_wrong, ..) = of_snapshot
        .clone()
        .take_while(|save| save.2 == bytes)
        .last()?;

    // If the server has once saved the right data, only a restart explains their loss.
    if let Some((right, ..)) = of_snapshot.clone().find(|save| save.2 == taken) {
        let mut between = run
            .events_of(id, first_wrong)
            .take_while(|(line, _)| *line > right);
        let (restart, _) = between.find(|(_, event)| matches!(event, ServerEvent::Start(_)))?;
        return Some(run.at_line(run.sign(FailureSign::DataNotLoaded(id, index), id), restart));
    }

    // A state follows the save that its function makes.
    let trimmed_in = run
        .events_of(id, end)
        .take_while(|(line, _)| *line > first_wrong)
        .filter_map(|(_, event)| match event {
            ServerEvent::State(update) => Some(update.assignment(CodeStep::LOG).or(update.place)),
            _ => None,
        });
    let sign = run.sign(FailureSign::SavedOtherData(id, index, bytes, taken), id);
    Some(
        run.at_line(sign, first_wrong)
            .at(trimmed_in.last().flatten()),
    )
}

/// The size of the snapshot that a service has taken at this index, if none has the given size.
fn other_size(run: FailedRun<'_, '_>, index: i64, bytes: i64) -> Option<i64> {
    let sizes = run.lines.iter().filter_map(|line| match line.event {
        Event::Server(_, ServerEvent::Snapshot(last, size)) if last == run.index(index) as i64 => {
            Some(size)
        }
        _ => None,
    });
    let sizes = Vec::from_iter(sizes);
    if sizes.contains(&bytes) {
        return None;
    }
    sizes.into_iter().max()
}
