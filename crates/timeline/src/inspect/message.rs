//! The fields of a message that is on its way or was lost recently.

use flotilla_explain::observed::{Loss, Witness};
use flotilla_raft::{AppendResult, Body, Entry, InstallResult, LogIndex, NodeId};
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Flight, LossCause, MessageHead, World};

use super::entry;
use super::value::{Field, FieldGroup, FieldValue, GroupName};

pub(super) fn groups(world: &World, witness: &Witness, id: u64) -> Option<Vec<FieldGroup>> {
    match world.message(id) {
        Some(flight) => Some(in_flight(flight)),
        None => witness.loss(id).map(lost),
    }
}

pub(super) fn contents(flight: &Flight) -> Vec<FieldGroup> {
    let message = flight.message();
    let mut groups = vec![head(flight.head())];
    let body = body(message.from, &message.body);
    if !body.is_empty() {
        groups.push(GroupName::Body.with(body));
    }
    groups
}

fn head(head: MessageHead) -> FieldGroup {
    GroupName::Message.with(vec![
        Field::new("kind", head.kind().name()),
        Field::new("from", head.from),
        Field::new("to", head.to),
        Field::new("term", head.term),
    ])
}

fn in_flight(flight: &Flight) -> Vec<FieldGroup> {
    let mut groups = contents(flight);
    groups.push(GroupName::Transit.with(vec![
        Field::new("id", FieldValue::Number(flight.id())),
        Field::new("sent", flight.sent()),
        Field::new("sentIn", FieldValue::Event(flight.cause().0)),
        Field::new("arrives", flight.arrives()),
        Field::new("dies", flight.lost_at()),
    ]));
    groups
}

pub(super) const fn loss_cause(cause: LossCause) -> &'static str {
    match cause {
        LossCause::Loss => "loss",
        LossCause::Cut => "cut",
        LossCause::Down => "receiver down",
        LossCause::Dropped => "dropped",
        LossCause::Unsent => "unsent",
    }
}

fn lost(loss: Loss) -> Vec<FieldGroup> {
    vec![
        head(loss.message),
        GroupName::Transit.with(vec![
            Field::new("id", FieldValue::Number(loss.message.id)),
            Field::new("lost", loss.at),
            Field::new("cause", loss_cause(loss.cause)),
        ]),
    ]
}

fn body(from: NodeId, body: &Body<SharedCommand>) -> Vec<Field> {
    match body {
        Body::RequestVote {
            last_log_index,
            last_log_term,
            transfer,
        } => vec![
            Field::new("candidateId", from),
            Field::new("lastLogIndex", *last_log_index),
            Field::new("lastLogTerm", *last_log_term),
            Field::new("transfer", *transfer),
        ],
        Body::RequestVoteReply { granted } => vec![Field::new("voteGranted", *granted)],
        Body::PreVote {
            campaign_term,
            last_log_index,
            last_log_term,
        } => vec![
            Field::new("campaignTerm", *campaign_term),
            Field::new("lastLogIndex", *last_log_index),
            Field::new("lastLogTerm", *last_log_term),
        ],
        Body::PreVoteReply {
            campaign_term,
            granted,
        } => vec![
            Field::new("campaignTerm", *campaign_term),
            Field::new("voteGranted", *granted),
        ],
        Body::AppendEntries {
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit,
            round,
        } => {
            vec![
                Field::new("leaderId", from),
                Field::new("prevLogIndex", *prev_log_index),
                Field::new("prevLogTerm", *prev_log_term),
                Field::new("leaderCommit", *leader_commit),
                Field::new("round", *round),
                Field::new("entries", sent_entries(from, *prev_log_index, entries)),
            ]
        }
        Body::AppendEntriesReply { result, round } => append_reply(*result, *round),
        Body::ReadIndex { read } => vec![Field::new("read", *read)],
        Body::ReadIndexReply { read, index } => {
            vec![Field::new("read", *read), Field::new("index", *index)]
        }
        Body::TimeoutNow => Vec::new(),
        Body::InstallSnapshot { chunk, round } => vec![
            Field::new("leaderId", from),
            Field::new("lastIncludedIndex", chunk.last_index),
            Field::new("lastIncludedTerm", chunk.last_term),
            Field::new("configuration", chunk.configuration),
            Field::new("offset", chunk.offset),
            Field::new("bytes", chunk.data.len()),
            Field::new("done", chunk.done),
            Field::new("round", *round),
        ],
        Body::InstallSnapshotReply {
            last_index,
            result,
            round,
        } => snapshot_reply(*last_index, *result, *round),
    }
}

fn sent_entries(
    from: NodeId,
    prev_log_index: LogIndex,
    entries: &[Entry<SharedCommand>],
) -> Vec<FieldValue> {
    let mut values = Vec::new();
    for (offset, entry) in entries.iter().enumerate() {
        let index = LogIndex(prev_log_index.0 + 1 + offset as u64);
        let mut fields = vec![Field::new("index", FieldValue::Entry(from, index))];
        fields.extend(entry::fields(entry));
        values.push(FieldValue::Fields(fields));
    }
    values
}

fn snapshot_reply(last_index: LogIndex, result: InstallResult, round: u64) -> Vec<Field> {
    let (word, bytes, matched) = match result {
        InstallResult::Received { bytes } => ("received", Some(bytes), None),
        InstallResult::Matched { match_index } => ("matched", None, Some(match_index)),
        InstallResult::Refused => ("refused", None, None),
    };
    vec![
        Field::new("lastIncludedIndex", last_index),
        Field::new("result", word),
        Field::new("bytes", bytes),
        Field::new("matchIndex", matched),
        Field::new("round", round),
    ]
}

fn append_reply(result: AppendResult, round: u64) -> Vec<Field> {
    let mut fields = match result {
        AppendResult::Matched { match_index } => vec![
            Field::new("success", true),
            Field::new("matchIndex", match_index),
        ],
        AppendResult::Conflict {
            prev_log_index,
            conflict_term,
            conflict_index,
        } => vec![
            Field::new("success", false),
            Field::new("prevLogIndex", prev_log_index),
            Field::new("conflictTerm", conflict_term),
            Field::new("conflictIndex", conflict_index),
        ],
        AppendResult::StaleTerm => vec![Field::new("success", false)],
    };
    fields.push(Field::new("round", round));
    fields
}
