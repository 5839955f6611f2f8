//! The lines about entries: appended, lost on the way, committed or removed.

use flotilla_raft::{Entry, LogIndex, NodeId, NodeSet, Payload, Rule, Term};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::kv::{Operation, SharedCommand};
use flotilla_simulator::sim::{
    Happening, LossCause, MessageHead, MessageSummary, OperationRecord, Server, Unwritten, World,
    is_starting_entry,
};

use super::requests::writes;
use super::{Sentence, translated};
use crate::facts::marks::committed_term;
use crate::facts::{
    EntryStanding, holders, is_overwritten_copy, namesakes, recent_indices, recent_operations,
    running_servers,
};
use crate::observed::majority::configuration_of_commit;
use crate::observed::{ObservedRun, OperationEntry, Witness};
pub(super) use crate::wording::shortened;
use crate::wording::{
    EntryName, InWords, Line, ServerGroup, Share, TheClient, WriteName, short_form,
};

/// The search for a client's command reads at most this many log entries.
const ENTRIES_MAX: u64 = 64;

/// Returns a line about an entry, with the entry's term.
pub(super) fn of_entry(happening: &Happening, run: ObservedRun<'_>) -> Option<(Line, Term)> {
    let ObservedRun { world, witness, .. } = run;
    match *happening {
        Happening::Rule(node, Rule::TruncateConflict { first, .. }) if world.has_only_deleted() => {
            Some((Line::RecordedRemoval(node, first), Term::ZERO))
        }
        Happening::Rule(node, Rule::TruncateConflict { first, last }) => {
            let named = removed_own(node, (first, last), run)
                .or_else(|| removed_copies(world.server(node)?, (first, last), run));
            Some(named.unwrap_or((Line::Removed(node, last.0 - first.0 + 1), Term::ZERO)))
        }
        _ if world.under_load() => None,
        Happening::Rule(node, Rule::LeaderAppend { index }) => {
            let server = world.server(node)?;
            let entry = server.log().get(index)?;
            let line = Line::Appends(node, short_form(&command(entry)?.operation));
            (world.configuration_of(server).members() != node.into()).then_some((line, entry.term))
        }
        Happening::Rule(node, Rule::LeaderCommit { old, new }) => {
            committed(world.server(node)?, (old, new), world, witness)
        }
        Happening::Lost(ref head, LossCause::Cut) => lost(head, world, witness),
        _ => None,
    }
}

/// The server that has just put another entry in the place of a committed one, with that one's index and term.
pub(super) fn erased_commit(world: &World, witness: &Witness) -> Option<(NodeId, LogIndex, Term)> {
    world.happenings().iter().find_map(|happening| {
        let Happening::Rule(node, Rule::TruncateConflict { first, .. }) = *happening else {
            return None;
        };
        let committed = committed_term(world, witness, first)?;
        let server = world.server(node)?;
        let is_erased =
            server.deleted_term == Some(committed) && server.log().term_at(first)? != committed;
        is_erased.then_some((node, first, committed))
    })
}

/// The line for a client's uncommitted write that is lost on a link that was already cut.
fn lost(head: &MessageHead, world: &World, witness: &Witness) -> Option<(Line, Term)> {
    let MessageSummary::AppendEntries {
        previous, entries, ..
    } = head.says
    else {
        return None;
    };
    let is_just_cut = world
        .happenings()
        .iter()
        .any(|happening| matches!(happening, Happening::LinkCut(..)));
    let sender = world.server(head.from)?;
    // A sender that has moved on may have other entries than those in the message.
    if is_just_cut || sender.hard_state().current_term != head.term {
        return None;
    }

    let (prev_log_index, _) = previous;
    let carried = newest_first(prev_log_index, LogIndex(prev_log_index.0 + entries));
    let (index, entry, operation) = find_command(sender, carried)?;
    let has_entry = |server: &Server| {
        server.log().term_at(index) == Some(entry.term) && !server.has_lookalike(index, entry)
    };
    if committed_term(world, witness, index) == Some(entry.term)
        || has_entry(world.server(head.to)?)
    {
        return None;
    }

    let holders = world.servers().iter().filter(|server| has_entry(server));
    let reach = Count::new(
        spread(holders.map(Server::id).collect(), world),
        world.configuration_of(sender).for_commits(),
    );

    let name = entry_name(index, entry, operation, world);
    // The other lines speak of a majority.
    let line = if reach.is_quorum() || world.config().raft.policy.has_quorums() {
        Line::Lost(name, head.from, head.to)
    } else if reach.of().is_joint() {
        Line::StaysOpenJoint(name, translated(reach.needs()), ServerGroup(reach.nodes()))
    } else {
        Line::StaysOpen(name, Share(reach))
    };
    Some((line, entry.term))
}

/// At most [`ENTRIES_MAX`] indices, from `last` down to the one that follows `after`.
fn newest_first(after: LogIndex, last: LogIndex) -> impl Iterator<Item = LogIndex> {
    (after.0 + 1..=last.0)
        .rev()
        .take(ENTRIES_MAX as usize)
        .map(LogIndex)
}

/// The first of these entries that holds a client's command.
fn find_command(
    server: &Server,
    mut indices: impl Iterator<Item = LogIndex>,
) -> Option<(LogIndex, &Entry<SharedCommand>, &Operation)> {
    indices.find_map(|index| {
        let entry = server.log().get(index)?;
        Some((index, entry, &command(entry)?.operation))
    })
}

/// The servers that have an entry or can get it, also from a later leader among them.
fn spread(mut holders: NodeSet, world: &World) -> NodeSet {
    let running: NodeSet = running_servers(world).map(Server::id).collect();
    loop {
        let senders = holders.intersection(running);
        let next: NodeSet = running
            .difference(holders)
            .iter()
            .filter(|&to| senders.iter().any(|from| world.carries(from, to)))
            .collect();
        if next.is_empty() {
            return holders;
        }
        holders = holders.union(next);
    }
}

/// Names the newest of these removed entries that the server has appended for a client when it led.
fn removed_own(
    node: NodeId,
    (first, last): (LogIndex, LogIndex),
    run: ObservedRun<'_>,
) -> Option<(Line, Term)> {
    let ObservedRun { world, witness, .. } = run;
    for record in uncommitted_operations(run) {
        let taken: Vec<OperationEntry> = witness.entries_of(record.number).flatten().collect();
        // The node may have lost the entry earlier, and had another one in its place.
        let removed = taken.iter().find(|entry| {
            entry.node == node
                && (first..=last).contains(&entry.index)
                && is_just_removed(**entry, world, witness)
        });
        let Some(&OperationEntry { index, term, .. }) = removed else {
            continue;
        };

        let command = short_form(&record.operation);
        let last_asked = match taken.first() {
            Some(newest) if newest.node != node => Some(newest.node),
            _ => record.asked_of,
        };
        let line = match last_asked {
            // That line cannot call one of the lab's clients by its letter.
            Some(other) if other != node && TheClient::of(record.number, world).0.is_none() => {
                Line::RemovedAndSentAgain(node, command, other)
            }
            _ => {
                let place = place(&record.operation, index, term, world);
                Line::RemovedWrite(node, EntryName::new(&record.operation, place))
            }
        };
        return Some((line, term));
    }
    None
}

/// Names the clients' writes among the entries that a follower has removed. It takes Raft's guarantees to know them.
fn removed_copies(
    follower: &Server,
    (first, last): (LogIndex, LogIndex),
    run: ObservedRun<'_>,
) -> Option<(Line, Term)> {
    let world = run.world;
    if world.under_load() || !run.is_correct_and_safe() {
        return None;
    }

    let mut lost = Vec::new();
    for record in uncommitted_operations(run) {
        let mut entries = run.witness.entries_of(record.number).flatten();
        let Some(entry) =
            entries.find(|&entry| is_overwritten_copy(entry, follower, first..=last, run))
        else {
            continue;
        };

        // A retry may still be saved, so the line has to say which entry it means.
        let place = place(&record.operation, entry.index, entry.term, world);
        if place.is_some() {
            return Some((
                Line::RemovedWrite(follower.id(), EntryName::new(&record.operation, place)),
                entry.term,
            ));
        }
        lost.insert(0, record);
    }
    (!lost.is_empty()).then(|| (Line::Overwrites(follower.id(), writes(&lost)), Term::ZERO))
}

/// The latest operations, without those that have a committed entry.
fn uncommitted_operations(run: ObservedRun<'_>) -> impl Iterator<Item = &OperationRecord> {
    let latest = recent_operations(run.world);
    latest.filter(move |record| lasting_entry(record, run).is_none())
}

/// The committed entry of an operation. It lasts only as long as Raft's guarantees hold.
fn lasting_entry(record: &OperationRecord, run: ObservedRun<'_>) -> Option<OperationEntry> {
    match EntryStanding::of(record.number, run.witness) {
        EntryStanding::Committed(entry) if run.is_correct_and_safe() => Some(entry),
        _ => None,
    }
}

/// The line for a server that has just deleted a further entry of a committed write.
pub(super) fn removed_spare(happening: &Happening, run: ObservedRun<'_>) -> Option<Line> {
    let Happening::Rule(node, Rule::TruncateConflict { first, last }) = *happening else {
        return None;
    };
    let server = run.world.server(node)?;
    let is_removed = |entry: OperationEntry| {
        entry.node == node && is_just_removed(entry, run.world, run.witness)
            || is_overwritten_copy(entry, server, first..=last, run)
    };

    let latest = recent_operations(run.world);
    let mut writes = latest.filter(|record| !record.operation.is_read());
    writes.find_map(|record| {
        let kept = lasting_entry(record, run)?;
        let mut entries = run.witness.entries_of(record.number).flatten();
        entries
            .any(|entry| entry != kept && is_removed(entry))
            .then(|| Line::DeletesSpare(node.into(), short_form(&record.operation), kept.index))
    })
}

pub(super) fn is_just_removed(entry: OperationEntry, world: &World, witness: &Witness) -> bool {
    witness
        .removal_after(entry)
        .is_some_and(|removal| removal.at == world.now())
}

/// The line for a command that is committed in fact, while the replies that show it are still to come.
pub(super) fn unnoticed_commit(world: &World, witness: &Witness) -> Option<(Line, Term)> {
    let index = witness.committed_index();
    let mut servers = world.servers().iter();
    if world.under_load() || servers.clone().any(|server| server.commit_index() >= index) {
        return None;
    }

    let (server, entry) = servers.find_map(|server| {
        let entry = server.log().get(index)?;
        witness
            .has_committed(server, index)
            .then_some((server, entry))
    })?;
    let is_declared = witness.commit(index).is_some();
    if is_declared || is_starting_entry(index, entry) || server.retry_of(index).is_some() {
        return None;
    }

    let name = entry_name(index, entry, &command(entry)?.operation, world);
    let line = if world.config().raft.policy.commits_by_majority() {
        Line::CommittedUnnoticed(name)
    } else {
        Line::OnQuorumUnnoticed(name)
    };
    Some((line, entry.term))
}

/// The line for a command of an earlier term that a leader finds on a majority, and that is not committed (Figure 8).
pub(super) fn on_majority_in_vain(
    leader: &Server,
    last: LogIndex,
    run: ObservedRun<'_>,
) -> Option<(Line, Term)> {
    let ObservedRun { world, witness, .. } = run;
    if world.under_load() || !world.config().raft.policy.is_correct() {
        return None;
    }

    let (index, entry, operation) =
        find_command(leader, newest_first(witness.committed_index(), last))?;
    let copies = Count::new(
        holders(leader, index, world),
        world.configuration_of(leader),
    );
    let name = entry_name(index, entry, operation, world);
    let line = Line::OnMajorityUncommitted(name, leader.id(), index);
    copies.is_quorum().then_some((line, entry.term))
}

/// The line for the last command that the leader has just declared committed. It skips commands that an earlier
/// leader committed, and retries that the log already has.
fn committed(
    leader: &Server,
    (old, new): (LogIndex, LogIndex),
    world: &World,
    witness: &Witness,
) -> Option<(Line, Term)> {
    let node = leader.id();
    let log = leader.log();

    let (index, entry, operation) = last_declared(leader, (old, new), world, witness)?;
    let name = entry_name(index, entry, operation, world);

    let policy = world.config().raft.policy;
    let count = Count::of_copies(
        holders(leader, index, world),
        configuration_of_commit(world, leader, new),
        policy,
    );

    let term = leader.hard_state().current_term;
    let is_only_declared = index > witness.committed_index()
        || !witness.has_committed(leader, index) && !count.is_quorum();
    let line = if is_only_declared {
        let members = count.of().electorate().len();
        Line::CommittedByFew(name, count.nodes().len(), members)
    } else if !policy.commits_by_majority() {
        Line::CommittedJoint(name, translated(count))
    } else if entry.term < term && log.term_at(new) == Some(term) {
        // A leader does not count the copies of an entry from an earlier term (§5.4.2).
        Line::CommittedWith(name, node, term)
    } else if count.of().is_joint() {
        Line::CommittedJoint(name, translated(count))
    } else {
        // Without a no-op, the leader's first write commits the entries of earlier terms.
        let before = index.previous();
        let commits_earlier_terms = has_just_committed(node, before, world, witness)
            && log.term_at(before) < Some(entry.term)
            && entry.term == term;
        let majority = count.of().majority();
        let voters = count.of().voters().len();
        if commits_earlier_terms {
            Line::CommittedWithEarlier(name, majority, voters)
        } else {
            Line::Committed(name, majority, voters)
        }
    };
    Some((line, entry.term))
}

/// The index of the command that [`committed`] names.
pub(super) fn index_of_commit(happening: &Happening, run: ObservedRun<'_>) -> Option<LogIndex> {
    let Happening::Rule(node, Rule::LeaderCommit { old, new }) = *happening else {
        return None;
    };
    let leader = run.world.server(node)?;
    let (index, ..) = last_declared(leader, (old, new), run.world, run.witness)?;
    Some(index)
}

fn last_declared<'a>(
    leader: &'a Server,
    (old, new): (LogIndex, LogIndex),
    world: &World,
    witness: &Witness,
) -> Option<(LogIndex, &'a Entry<SharedCommand>, &'a Operation)> {
    let newly_committed = newest_first(old, new)
        .take_while(|&index| has_just_committed(leader.id(), index, world, witness))
        .filter(|&index| leader.retry_of(index).is_none());
    find_command(leader, newly_committed)
}

/// `true` if this leader is the first to declare the index committed, and does so now.
fn has_just_committed(leader: NodeId, index: LogIndex, world: &World, witness: &Witness) -> bool {
    witness
        .commit(index)
        .is_some_and(|commit| commit.leader == leader && commit.at == world.now())
}

/// Names all that a crash has just taken from a server's memory. Under load, that is no news.
pub(super) fn unwritten(node: NodeId, world: &World) -> Option<Line> {
    let lost = world.server(node)?.lost_in_crash;
    let is_news = lost != Unwritten::default() && !world.under_load() && !world.is_trace();
    is_news.then_some(Line::CrashedUnwritten(node, InWords(lost)))
}

/// The third sentence of a write: a follower learns of the commit that the headline `last` has told.
pub(super) fn learned(
    follower: &Server,
    old: LogIndex,
    new: LogIndex,
    last: &Sentence,
    run: ObservedRun<'_>,
) -> Option<(Sentence, Term)> {
    let Sentence::Line(
        Line::Committed(told, ..) | Line::CommitsAlone(told) | Line::FollowersLearn(_, told, _),
    ) = last
    else {
        return None;
    };

    let entry = follower.log().get(new)?;
    if new <= old || run.world.under_load() || !run.witness.has_committed(follower, new) {
        return None;
    }

    let name = entry_name(new, entry, &command(entry)?.operation, run.world);
    (name == *told).then(|| {
        (
            Line::FollowersLearn(follower.id().into(), name, new).into(),
            entry.term,
        )
    })
}

pub(crate) const fn command(entry: &Entry<SharedCommand>) -> Option<&SharedCommand> {
    match &entry.payload {
        Payload::Command(command) => Some(command),
        _ => None,
    }
}

/// The index and term of an entry if another one near it has the same name.
fn place(
    operation: &Operation,
    index: LogIndex,
    term: Term,
    world: &World,
) -> Option<(LogIndex, Term)> {
    let logs = world.servers().iter().map(Server::log);
    logs.flat_map(|log| namesakes(log, index, |other| other == operation))
        .any(|namesake| namesake != (index, term))
        .then_some((index, term))
}

/// Names an entry of the starting state by its index, as in `#3`, and any other by its operation.
fn entry_name(
    index: LogIndex,
    entry: &Entry<SharedCommand>,
    operation: &Operation,
    world: &World,
) -> EntryName {
    let mut name = EntryName::new(operation, place(operation, index, entry.term, world));
    if is_starting_entry(index, entry) {
        name.command = format!("#{index}");
    }
    name
}

/// The newest command in the voter's log that the candidate lacks. Its request for the vote named this last entry.
pub(crate) fn lacked_write(
    candidate: &Server,
    (last_term, last_index): (Term, LogIndex),
    voter: &Server,
) -> Option<String> {
    let log = voter.log();
    // If each log has entries that the other lacks, a missing entry proves nothing.
    if !log.covers(last_index, last_term) {
        return None;
    }

    for index in recent_indices(log.last_index()) {
        let entry = log.get(index)?;
        if candidate.log().covers(index, entry.term) || is_starting_entry(index, entry) {
            break;
        }
        if let Some(command) = command(entry) {
            return Some(short_form(&command.operation));
        }
    }
    None
}

/// The client's command in a server's entry, as in `x=1`.
pub(crate) fn write_at(server: &Server, index: LogIndex) -> Option<WriteName> {
    let entry = server
        .log()
        .get(index)
        .filter(|entry| !is_starting_entry(index, entry))?;
    Some(WriteName::of(&command(entry)?.operation))
}
