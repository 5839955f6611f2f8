//! Explains a test that counts bytes or RPCs.

use std::collections::HashMap;

use flotilla_raft::NodeId;

use super::super::line::LineContent;
use super::super::statements::updates;
use super::{FailedRun, PATIENCE, agreement};
use crate::{Evidence, FailureSign};

/// The leader sends entries that the follower has acknowledged.
pub(super) fn resent_entries(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let leader = run.leader()?;

    let mut acknowledged = HashMap::new();
    let mut resent = Vec::new();
    for number in &run.history.life(leader).sent {
        let rpc = &run.cluster.rpcs[number];
        let LineContent::Append {
            previous, entries, ..
        } = &rpc.request.body
        else {
            continue;
        };

        let first = run.index(previous.0) + 1;
        let last = first + entries.len() as u64 - 1;
        let (known, since) = acknowledged.entry(rpc.request.to).or_insert((0, rpc.sent));
        if first <= last.min(*known) && *since < rpc.sent {
            resent.push(*number);
        }
        if let Some(returns) = rpc.returns
            && rpc.agrees() == Some(true)
            && last > *known
        {
            *known = last;
            *since = returns;
        }
    }

    let sign = FailureSign::ResentEntries(leader, resent.len());
    let last = run.of_sender(sign, *resent.last()?);
    let follower = last.rpc.as_ref()?.to;
    let cause = needless_rejection(run, leader, resent.len())
        .or_else(|| lowered_next(run, leader, follower));
    Some(cause.unwrap_or(last))
}

fn lowered_next(run: FailedRun<'_, '_>, leader: NodeId, follower: NodeId) -> Option<Evidence> {
    let updates = updates(run.lines, leader, run.cluster.line);
    let in_office = updates.take_while(|(_, update)| update.role.is_none());
    let values = in_office.filter_map(|(line, update)| Some((line, update.next_of(follower)?)));
    let values = Vec::from_iter(values);
    let &[(line, new), (_, old)] = values.windows(2).find(|pair| pair[0].1 < pair[1].1)? else {
        return None;
    };
    let has_rejection = run.sent_by(leader).any(|(_, rpc)| {
        rpc.request.to == follower
            && rpc.request.body.is_of_leader()
            && rpc.agrees() != Some(true)
            && rpc.reply.is_some()
    });
    let sign = FailureSign::LoweredNext(leader, follower, old, new);
    (!has_rejection).then(|| run.at_line(run.sign(sign, leader), line))
}

/// These tests lose no message and change no leader, so a follower has no reason to reject a request.
fn needless_rejection(run: FailedRun<'_, '_>, leader: NodeId, resent: usize) -> Option<Evidence> {
    let term = run.cluster.server(leader).state.term;
    let rejected = run.sent_by(leader).filter(|(_, rpc)| {
        rpc.request.term == term && rpc.request.body.is_of_leader() && rpc.agrees() == Some(false)
    });
    let (number, rpc) = rejected.clone().next()?;
    let follower = rpc.request.to;
    if 2 * rejected.clone().count() < resent {
        return None;
    }
    let count = rejected
        .filter(|(_, rpc)| rpc.request.to == follower)
        .count();
    let sign = FailureSign::ResentAfterRejection(follower, leader, count);
    agreement::way(run)?
        .wrong_previous_term(number)
        .or_else(|| Some(run.of_handler(sign, number)))
}

pub(super) fn busiest_sender(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let recent = |id| {
        run.sent_by(id)
            .take_while(|(_, rpc)| run.age(rpc.sent) <= PATIENCE)
    };
    let id = run.running().max_by_key(|id| recent(*id).count())?;
    let count = recent(id).count();
    let (number, _) = recent(id).next()?;
    // The lab allows 10 heartbeats a second for each follower.
    let is_many = count > 10 * (run.cluster.servers.len() - 1);
    is_many.then(|| run.of_sender(FailureSign::ManyRequests(id, count), number))
}

pub(super) fn longest_log(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let log = |id| &run.cluster.server(id).state.log;
    let id = run.running().max_by_key(|id| log(*id).terms.len())?;
    let kept = run.delivered(id) - log(id).base as i64;
    // The tester asks for a snapshot after every 10 entries.
    if run.cluster.reading.trust.log && kept > 20 {
        return Some(run.sign(FailureSign::LogNotTrimmed(id, kept), id));
    }
    let (bytes, place) = run.history.life(id).saved?;
    let sign = if bytes == 0 {
        FailureSign::SnapshotNotSaved(id)
    } else {
        FailureSign::LargeState(id, log(id).terms.len())
    };
    (log(id).base > 0).then(|| run.sign(sign, id).at(place))
}
