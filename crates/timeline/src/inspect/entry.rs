//! The fields of a log entry, and its copies on all nodes.

use flotilla_explain::observed::Witness;
use flotilla_raft::{Entry, LogIndex, Payload, Term};
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Server, World};

use super::value::{Field, FieldGroup, FieldValue, GroupName};

pub(super) fn groups(
    world: &World,
    witness: &Witness,
    server: &Server,
    index: LogIndex,
) -> Option<Vec<FieldGroup>> {
    let entry = server.log().get(index)?;
    let mut fields = vec![Field::new("node", server.id()), Field::new("index", index)];
    fields.extend(self::fields(entry));
    let copies = Field::new("nodes", copies(world, witness, index, entry));
    Some(vec![
        GroupName::Entry.with(fields),
        GroupName::Copies.with(vec![copies]),
    ])
}

/// The fields that do not depend on the node.
pub(super) fn fields(entry: &Entry<SharedCommand>) -> Vec<Field> {
    let term = Field::new("term", entry.term);
    match &entry.payload {
        Payload::Noop => vec![term, Field::new("kind", "no-op")],
        Payload::Unknown => vec![term, Field::new("kind", "unknown")],
        Payload::Recorded(command) => vec![
            term,
            Field::new("kind", "command"),
            Field::new("command", command.to_string()),
        ],
        Payload::Configuration(members) => vec![
            term,
            Field::new("kind", "configuration"),
            Field::new("members", **members),
        ],
        Payload::Command(command) => vec![
            term,
            Field::new("kind", "command"),
            Field::new("command", command.operation.to_string()),
            Field::new("clientId", command.session.map(|(client, _)| client.0)),
            Field::new("sequence", command.session.map(|(_, sequence)| sequence)),
            Field::new("sessionOpened", command.opened),
            Field::new("stamp", command.stamp),
        ],
    }
}

/// Tells if the node has stored the entry, has it on disk, knows that it is committed, and has applied it. A snapshot
/// has the entry only if that entry was committed. Without its `contents`, every entry of that term counts.
pub(super) fn stages(
    server: &Server,
    witness: &Witness,
    (index, term): (LogIndex, Term),
    contents: Option<&Entry<SharedCommand>>,
) -> [bool; 4] {
    let log = server.log();
    let has_term = match log.term_at(index) {
        Some(found) => found == term,
        None => {
            log.covers(index, term)
                && witness
                    .committed_term(index)
                    .is_none_or(|committed| committed == term)
        }
    };
    let has_lookalike = contents.is_some_and(|entry| match log.get(index) {
        Some(_) => server.has_lookalike(index, entry),
        None => witness.is_lookalike_at(index, entry),
    });

    let has = has_term && !has_lookalike;
    [
        has,
        has && server.durable_index() >= index,
        has && server.commit_index() >= index,
        has && server.last_applied() >= index,
    ]
}

fn copies(
    world: &World,
    witness: &Witness,
    index: LogIndex,
    entry: &Entry<SharedCommand>,
) -> FieldValue {
    let term = entry.term;
    let leader = world.leader().and_then(|id| world.server(id)?.node());

    let mut rows = Vec::new();
    for server in world.servers() {
        let found = server.log().term_at(index);
        let [has, durable, committed, applied] =
            stages(server, witness, (index, term), Some(entry));
        let counted = leader.and_then(|leader| leader.counted_index(server.id()));
        let fields = vec![
            Field::new("stored", has),
            Field::new("durable", durable),
            Field::new("counted", counted.map(|up_to| has && up_to >= index)),
            Field::new("committed", committed),
            Field::new("applied", applied),
            Field::new("otherTerm", found.filter(|found| *found != term)),
        ];
        rows.push((server.id(), fields));
    }
    FieldValue::Table(rows)
}
