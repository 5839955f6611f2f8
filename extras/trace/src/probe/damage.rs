//! Recognises a step that leaves a server with a log which no leader has had. The server may follow every rule from then
//! on, and a later request may mend its log, so such a step is reported only for a test that fails.

use std::rc::Rc;

use super::cluster::{Cluster, StateChange};
use super::evidence::Evidence;
use super::line::{LineContent, LogShape};
use super::texts::FailureSign;

pub(super) fn of_step(cluster: &Cluster<'_>, step: &StateChange<'_, '_>) -> Option<Evidence> {
    let sign = stray_append(cluster, step)
        .or_else(|| kept_tail(cluster, step))
        .or_else(|| other_log(cluster, step))
        .or_else(|| wrong_trim(cluster, step))?;
    Some(cluster.sign(sign, step.id, step.handles).at(step.place))
}

fn is_in(step: &StateChange<'_, '_>, function: &str) -> bool {
    step.place
        .is_some_and(|place| place.to_code().function == function)
}

/// `Start` appends an entry of a term that its server does not lead.
fn stray_append(cluster: &Cluster<'_>, step: &StateChange<'_, '_>) -> Option<FailureSign> {
    let StateChange { id, old, new, .. } = *step;
    if new.log.last() <= old.log.last() || !is_in(step, "Start") {
        return None;
    }
    let term = new.log.at(new.log.last()).unwrap_or(new.term);
    if new.leads() {
        return (term < new.term).then_some(FailureSign::AppendedOtherTerm(id, term, new.term));
    }
    (cluster.reading.leader.is_some() || term < new.term)
        .then_some(FailureSign::AppendedAsFollower(id))
}

/// A follower overwrites a conflicting entry, and keeps those after the request.
fn kept_tail(cluster: &Cluster<'_>, step: &StateChange<'_, '_>) -> Option<FailureSign> {
    let StateChange { id, old, new, .. } = *step;
    let (sent, term) = cluster.append_end(step.handles?)?;
    let numbering = cluster.reading.numbering;
    let is_overwritten = old.log.at(sent)? != term? && new.log.at(sent) == term;
    let sign = FailureSign::KeptTail(id, numbering.own(sent), numbering.own(new.log.last()));
    (is_overwritten && new.log.at(sent + 1)? == old.log.at(sent + 1)?).then_some(sign)
}

/// Flotilla cannot read the entries of this request, but the follower's log must equal the leader's up to the last of them.
fn other_log(cluster: &Cluster<'_>, step: &StateChange<'_, '_>) -> Option<FailureSign> {
    let StateChange { id, old, new, .. } = *step;
    let rpc = &cluster.rpcs[&step.handles?];
    let leader = &cluster.server(rpc.from).state;
    if !matches!(rpc.request.body, LineContent::Heartbeat)
        || leader.term != rpc.request.term
        || Rc::ptr_eq(&old.log, &new.log)
    {
        return None;
    }
    let indices = new.log.base + 1..=new.log.last();
    let stored = indices
        .clone()
        .rfind(|&index| new.log.at(index) != old.log.at(index))?;
    let own = |index| cluster.reading.numbering.own(index);
    indices
        .take_while(|&index| index <= stored)
        .find_map(|index| {
            let (term, leaders) = new.log.at(index).zip(leader.log.at(index))?;
            (term != leaders).then(|| {
                FailureSign::StoredOtherLog(id, own(stored), rpc.from, own(index), term, leaders)
            })
        })
}

/// Counts the elements of the slice, because a wrong trim spoils the indices that Flotilla gives them.
fn wrong_trim(cluster: &Cluster<'_>, step: &StateChange<'_, '_>) -> Option<FailureSign> {
    let old = step.old_shape;
    let new = cluster.server(step.id).fields.shape;
    if new.length == old.length || cluster.reading.lacks_snapshot_index {
        return None;
    }

    let end = |shape: LogShape| shape.snapshot.max(0) + shape.length;
    let (snapshot, is_wrong) = match step.handles.map(|number| &cluster.rpcs[&number]) {
        Some(rpc) => {
            let snapshot = rpc.request.snapshot.filter(|last| *last > old.snapshot)?;
            // Some leaders send their later entries with the snapshot.
            let shapes = [old, cluster.server(rpc.from).fields.shape];
            let longest = shapes
                .map(|shape| shape.last_index.max(end(shape)))
                .into_iter()
                .max()?;
            (snapshot, new.length > (longest - snapshot).max(0) + 1)
        }
        None if new.snapshot > old.snapshot && is_in(step, "Snapshot") => {
            // A placeholder may come or go with the first snapshot, and in a slice without other entries.
            let placeholder = u64::from(old.snapshot <= 1 || new.length <= 1);
            let is_other_entry = new.length > 1 && new.last_index != old.last_index;
            (
                new.snapshot,
                is_other_entry || end(new).abs_diff(end(old).max(new.snapshot)) > placeholder,
            )
        }
        None => return None,
    };

    is_wrong.then_some(FailureSign::WrongTrim(
        step.id, snapshot, old.length, new.length,
    ))
}
