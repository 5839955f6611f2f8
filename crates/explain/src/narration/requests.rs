//! The lines about what a person does by hand: requests with their outcomes, and dropped messages.

use flotilla_raft::{
    Configuration, LogIndex, MessageKind, NodeId, NodeSet, Refusal, RequestWait, Rule, RuleChange,
};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::{
    Happening, LossCause, MessageHead, MessageSummary, OperationRecord, OperationStep, Outcome,
    ReadMode, RequestState, Server, World,
};
use flotilla_text::i18n::{Lang, Translated, list, say};

use super::entries::{is_just_removed, shortened};
use super::{Sentence, lab_clients, short_form};
use crate::facts::{
    EntryStanding, MissingResult, holders, holds_back, is_deaf, overlapping_write,
    recent_operations, team, with_lookalikes,
};
use crate::observed::dry_run::in_reach;
use crate::observed::{ObservedRun, OperationEntry, Witness};
use crate::wording::{InWords, Line, Several, Share, TheClient, on_one_line};

/// A sentence names so many writes at most.
pub(super) const NAMED_MAX: usize = 3;

/// The line for the last event, if that concerns a request.
pub(super) fn of_event(world: &World, witness: &Witness) -> Option<Sentence> {
    world
        .happenings()
        .iter()
        .find_map(|happening| match *happening {
            Happening::Operation { number, step } if world.trail(number).is_some() => {
                lab_clients::of_step(world.operation(number)?, step, world)
            }
            Happening::Operation { number, step }
                if world.requests().any(|request| request == number) =>
            {
                of_step(world.operation(number)?, step, world).map(Sentence::Line)
            }
            Happening::Rule(node, Rule::LeaderAppend { .. }) => {
                world.request_state(world.ended_legs().first()?.operation)?;
                stuck_at(world.server(node)?, world)
            }
            Happening::Rule(node, Rule::NotLeader { leader })
                if !world.has_delivered_for_lab_client() =>
            {
                let record = world.operation(world.ended_legs().first()?.operation)?;
                world.request_state(record.number).and(record.direct)?;
                Some(not_leader(node, record, leader, world))
            }
            Happening::Rule(node, Rule::TruncateConflict { first, .. }) => {
                overwritten(node, first, world, witness).map(Sentence::Line)
            }
            Happening::Lost(head, LossCause::Unsent) => {
                unsent(head.from, world, witness).map(Sentence::Line)
            }
            _ => None,
        })
}

fn of_step(record: &OperationRecord, step: OperationStep, world: &World) -> Option<Line> {
    let what = short_form(&record.operation);
    let state = world.request_state(record.number);
    let is_put = matches!(record.operation, Operation::Put { .. });

    Some(match step {
        OperationStep::Asked(_) | OperationStep::Retried
            if state == Some(RequestState::WaitsForLeader) && world.leader().is_none() =>
        {
            Line::WaitsForLeader(label(record))
        }
        OperationStep::Retried => Line::Retries(what, world.leader()?),
        OperationStep::Tried { node, .. } if world.server(node)?.is_paused() => {
            Line::WaitsAtPaused(label(record), node)
        }
        OperationStep::ConnectionRefused(node) | OperationStep::NodeDown(node)
            if record.direct.is_some() =>
        {
            // A crash has its own line.
            if world.happenings().contains(&Happening::Crashed(node)) {
                return None;
            }
            Line::IsDown(node, label(record))
        }
        OperationStep::Refused(node, Refusal::HandsOver { to }) => {
            Line::HandsOver(node, label(record), to)
        }
        OperationStep::SessionExpired(_) if state.is_none() => Line::SessionExpired(what),
        OperationStep::Ok
            if is_put && record.tries > 1 && world.config().raft.policy.is_correct() =>
        {
            Line::SavedOnce(what)
        }
        _ => return None,
    })
}

/// `None` unless the client knows that this server has left its write without a result.
pub(super) fn abandoned(record: &OperationRecord, server: NodeId, world: &World) -> Option<Line> {
    let line = match MissingResult::of(record, world)? {
        MissingResult::ServerCrashed => Line::Abandoned,
        MissingResult::ReplyWithoutResult => Line::RepliesWithoutResult,
        MissingResult::Awaited | MissingResult::NoReply | MissingResult::GivenUp => return None,
    };
    let client = TheClient::of(record.number, world);
    Some(line(
        client,
        short_form(&record.operation),
        server,
        record.number,
    ))
}

fn not_leader(
    node: NodeId,
    record: &OperationRecord,
    leader: Option<NodeId>,
    world: &World,
) -> Sentence {
    // A follower serves such a read, once a leader has told it how far to apply the log.
    let is_for_followers = record.operation.is_read() && world.config().raft.reads != ReadMode::Log;
    match leader {
        Some(leader) => Line::NamesLeader(node, label(record), leader).into(),
        None if is_for_followers => {
            Line::CannotAsk(node, shortened(&on_one_line(record.operation.key()))).into()
        }
        None => Line::KnowsNoLeader(node, label(record)).into(),
    }
}

/// Adds the reason to the result of a read that misses a saved write, and is right all the same.
pub(super) fn with_overlap(sentence: Sentence, run: ObservedRun<'_>) -> Sentence {
    if let Sentence::Line(
        line @ (Line::GetsValue(..)
        | Line::GetsNoValue(..)
        | Line::Reads(..)
        | Line::ReadsNothing(..)),
    ) = &sentence
        && let Some(read) =
            super::question::operation(run.world).and_then(|number| run.world.operation(number))
        && let Some(write) = overlapping_write(read, run)
        && write.outcome != Outcome::Pending
    {
        return Line::Overtaken(
            InWords(Box::new(line.clone())),
            short_form(&write.operation),
            read.number,
        )
        .into();
    }
    sentence
}

/// Names the newest write that is late, although enough servers could store it. They would reject a replaced leader.
pub(super) fn late_at(leader: &Server, run: ObservedRun<'_>) -> Option<Sentence> {
    if run
        .witness
        .successor(leader.hard_state().current_term)
        .is_some()
    {
        return None;
    }

    let world = run.world;
    let number = world.open_requests().rfind(|&number| {
        let wait = leader.request_wait(|request| World::operation_of(request) == number);
        world.is_stuck(number)
            && matches!(wait, Some(RequestWait::Commit { index }) if index > leader.commit_index())
    })?;

    // A changed rule can keep a leader waiting that has all replies. So can a log without an entry of its own term.
    if !world.config().raft.policy.is_correct() || leader.lacks_own_entry() {
        return None;
    }
    let record = world.operation(number)?;
    if let Some(RequestWait::Commit { index }) =
        leader.request_wait(|request| World::operation_of(request) == number)
        && holds_back(leader, index, world)
    {
        return Some(Line::HoldsBack(leader.id(), short_form(&record.operation)).into());
    }
    Some(Line::StillWaits(label(record), leader.id()).into())
}

/// Says why a leader cannot serve the newest request that waits there. `None` if it can.
pub(super) fn stuck_at(leader: &Server, world: &World) -> Option<Sentence> {
    let id = leader.id();
    let configuration = world.configuration_of(leader).for_commits();
    let policy = world.config().raft.policy;

    let mut stuck = Vec::new();
    for number in world.open_requests() {
        if let Some(record) = world.operation(number)
            && record.asked_of == Some(id)
            && let Some(wait) =
                leader.request_wait(|request| World::operation_of(request) == number)
            && waits_in_vain(leader, wait, configuration, world)
        {
            stuck.push(record);
        }
    }

    let newest = &stuck.last()?.operation;
    if is_deaf(leader, world) {
        return Some(Line::Deaf(id).into());
    }

    let reach = Count::new(in_reach(world, id), configuration);
    if newest.is_read() {
        if reach.is_quorum() {
            return None;
        }
        let key = shortened(&on_one_line(newest.key()));
        return Some(Line::CannotRead(id, key, Share(reach)).into());
    }

    stuck.retain(|record| !record.operation.is_read());
    let reach = Count::of_copies(reach.nodes(), configuration, policy);
    let hung = reach.nodes().difference(team(leader, world));
    let with_disks = reach.with_nodes(configuration.electorate().difference(hung));
    Some(
        if reach.is_quorum() && with_disks.is_quorum() && !hung.is_empty() {
            Line::LacksDisksAndReplies(id, writes(&stuck), Several(hung), Several(reach.others()))
                .into()
        } else if reach.is_quorum() {
            Line::CannotStore(id, writes(&stuck)).into()
        } else {
            Line::CannotCommit(id, writes(&stuck), Share(reach)).into()
        },
    )
}

/// `true` if too few servers can give the replies that the leader waits for.
fn waits_in_vain(
    leader: &Server,
    wait: RequestWait,
    configuration: Configuration,
    world: &World,
) -> bool {
    // A server that has stored the entry may count, even if it is out of reach now.
    let counted = match wait {
        RequestWait::Commit { index } => holders(leader, index, world),
        RequestWait::Round { answered, .. } => answered,
        RequestWait::OwnTerm { .. } => NodeSet::EMPTY,
        RequestWait::Forwarded { .. } | RequestWait::Apply { .. } => return false,
    };

    // A server that replies before its write needs no working disk.
    let policy = world.config().raft.policy;
    let repliers = if policy.contains(RuleChange::AckBeforeFsync) {
        in_reach(world, leader.id())
    } else {
        team(leader, world)
    };
    !Count::for_wait(wait, counted.union(repliers), configuration, policy).is_quorum()
}

/// The newest of the user's reads, or else of their writes, that waits at a server.
pub(super) fn newest_at(server: &Server, is_read: bool, world: &World) -> Option<u64> {
    world.open_requests().rev().find(|&number| {
        let wait = server.request_wait(|request| World::operation_of(request) == number);
        wait.is_some()
            && world
                .operation(number)
                .is_some_and(|record| record.operation.is_read() == is_read)
    })
}

/// `true` if a leader at which a read waits has just committed something. Otherwise, its no-op gets no sentence.
pub(super) fn commits_for_read(world: &World) -> bool {
    if world.open_requests().next().is_none() {
        return false;
    }

    new_commit(world)
        .and_then(|(id, ..)| newest_at(world.server(id)?, true, world))
        .is_some()
}

/// The leader that has just committed something, with its old and its new commitIndex.
fn new_commit(world: &World) -> Option<(NodeId, LogIndex, LogIndex)> {
    let mut happenings = world.happenings().iter();
    happenings.find_map(|happening| match *happening {
        Happening::Rule(leader, Rule::LeaderCommit { old, new }) => Some((leader, old, new)),
        _ => None,
    })
}

/// Names the writes of earlier terms that a leader has just committed, except the one that the headline names. No reply
/// will tell the outcome of an open write. A saved one matters only if a read has waited for that commit.
pub(super) fn inherited(named: Option<&str>, run: ObservedRun<'_>) -> Option<Sentence> {
    let ObservedRun { world, witness, .. } = run;
    let (leader, old, new) = new_commit(world)?;
    if !world.config().raft.policy.is_correct() {
        return None;
    }

    let server = world.server(leader)?;
    let read = newest_at(server, true, world).and_then(|number| world.operation(number));
    let is_news = |write: &OperationRecord, index| {
        if write.outcome == Outcome::Pending {
            let commit = witness.commit(index);
            commit.is_some_and(|commit| {
                (commit.leader, commit.index, commit.at) == (leader, new, world.now())
            })
        } else {
            old < index
                && index <= new
                && read.is_some_and(|read| read.operation.key() == write.operation.key())
        }
    };

    let mut records = Vec::new();
    for record in world
        .requests()
        .filter_map(|number| world.operation(number))
    {
        if !record.operation.is_read()
            && (read.is_some() || record.outcome == Outcome::Pending)
            && let EntryStanding::Committed(entry) = EntryStanding::of(record.number, witness)
            && entry.term < server.hard_state().current_term
            && is_news(record, entry.index)
            && named != Some(&short_form(&record.operation))
        {
            records.push(record);
        }
    }
    records.sort_by_key(|record| record.number);

    (!records.is_empty()).then(|| Line::CommitsInherited(leader, writes(&records)).into())
}

/// Names the open writes that a former leader has just deleted, from the index `first` on.
fn overwritten(node: NodeId, first: LogIndex, world: &World, witness: &Witness) -> Option<Line> {
    let mut deleted = Vec::new();
    for number in world.open_requests() {
        if let Some(entry) = witness.entries_of(number).flatten().next()
            && entry.node == node
            && entry.index >= first
            && is_just_removed(entry, world, witness)
            // Its write is saved all the same, so the sentence has to say which entry it means.
            && !matches!(EntryStanding::of(number, witness), EntryStanding::Committed(_))
        {
            deleted.extend(world.operation(number));
        }
    }
    if deleted.is_empty() {
        return None;
    }

    let steps_down = world
        .happenings()
        .iter()
        .any(|happening| matches!(happening, Happening::Rule(_, Rule::StepDown { .. })));
    let term = world.server(node)?.hard_state().current_term;
    let names = lost_writes(&deleted, world, witness);
    Some(if steps_down {
        Line::StepsDownAndOverwrites(node, term, names)
    } else {
        Line::Overwrites(node, names)
    })
}

/// Names the open writes that only the log of a crashed leader has, and that no message carries.
fn unsent(node: NodeId, world: &World, witness: &Witness) -> Option<Line> {
    let server = world.server(node)?;
    let mut unsent = Vec::new();
    for number in world.open_requests() {
        let mut entries = witness.entries_of(number).flatten();
        if entries.any(|entry| {
            has_only_copy(server, entry, world) && !is_in_flight(node, entry.index, world)
        }) {
            unsent.extend(world.operation(number));
        }
    }

    (!unsent.is_empty()).then(|| Line::CrashedBeforeSending(node, writes(&unsent)))
}

fn has_only_copy(server: &Server, entry: OperationEntry, world: &World) -> bool {
    let holders = world
        .servers()
        .iter()
        .filter(|other| other.log().covers(entry.index, entry.term));
    let lookalikes = with_lookalikes(server, entry.index, world);
    server.log().covers(entry.index, entry.term) && holders.count() == 1 + lookalikes.len()
}

/// `true` if a message from `sender` carries the entry at `index`, or a later one.
fn is_in_flight(sender: NodeId, index: LogIndex, world: &World) -> bool {
    world
        .messages()
        .map(|flight| flight.head())
        .any(|head| match head.says {
            MessageSummary::AppendEntries {
                previous: (prev_log_index, _),
                entries,
                ..
            } => head.from == sender && entries > 0 && index.0 <= prev_log_index.0 + entries,
            _ => false,
        })
}

/// The line for an action that has no other: the loss of a message, or else the words of the event log.
pub(super) fn of_action(world: &World) -> Option<Line> {
    match world.happenings() {
        [Happening::Lost(head, LossCause::Dropped)] if let Some(line) = dropped(head, world) => {
            Some(line)
        }
        [Happening::Lost(..), _, ..] | [] => None,
        [Happening::WillLoseReply(_) | Happening::TimeoutChosen(..)] => None,
        [first, ..] => super::deeds::logged(first, world),
    }
}

fn dropped(message: &MessageHead, world: &World) -> Option<Line> {
    let leads = |node| world.server(node).is_some_and(Server::is_leader);
    let is_heartbeat = matches!(
        message.says,
        MessageSummary::AppendEntries { entries: 0, .. }
    );

    let line = match message.kind() {
        MessageKind::AppendEntries if is_heartbeat => Line::DroppedHeartbeat,
        // The other sentences say how Raft's own rules recover.
        _ if !world.config().raft.policy.is_correct() => return None,
        MessageKind::AppendEntries if leads(message.from) => Line::DroppedAppend,
        MessageKind::AppendEntriesReply if leads(message.to) => Line::DroppedReply,
        MessageKind::RequestVote | MessageKind::RequestVoteReply => Line::DroppedVote,
        _ => return None,
    };
    Some(line(message.from, message.to))
}

/// `write x=1`
fn label(record: &OperationRecord) -> Translated {
    let operation = record.operation.clone();
    Translated::new(move |lang| shortened(&on_one_line(&operation.text(lang))))
}

/// `x=1, x=2`, or `9 writes`
pub(super) fn writes(records: &[&OperationRecord]) -> Translated {
    let names = Vec::from_iter(records.iter().map(|record| short_form(&record.operation)));
    Translated::new(move |lang| {
        if names.len() > NAMED_MAX {
            count_of_writes(names.len(), lang)
        } else {
            list(&names, lang)
        }
    })
}

/// Like [`writes`]. A single write gets the term of its entry if another write has the same command, which may be saved.
pub(super) fn lost_writes(
    records: &[&OperationRecord],
    world: &World,
    witness: &Witness,
) -> Translated {
    if let [write] = *records
        && recent_operations(world)
            .any(|other| other.number != write.number && other.operation == write.operation)
        && let Some(OperationEntry { term, .. }) = witness.entries_of(write.number).flatten().next()
    {
        let command = short_form(&write.operation);
        return Translated::new(move |lang| say!(lang, "{command} (term {term})", command, term));
    }
    writes(records)
}

/// A range such as `x=1 … x=9` would also seem to include the writes with another fate.
pub(super) fn count_of_writes(count: usize, lang: Lang) -> String {
    say!(lang, "{count} write" | "{count} writes" for count, count)
}
