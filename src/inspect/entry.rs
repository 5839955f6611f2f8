//! The fields of a log entry, and its copies on all nodes.

use crate::kv::SharedCommand;
use crate::raft::{Entry, LogIndex, Node, NodeId, Payload, Term};
use crate::sim::{Server, World};
use crate::why::Witness;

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
    Some(vec![
        FieldGroup::new(GroupName::Entry, fields),
        FieldGroup::new(
            GroupName::Copies,
            vec![Field::new(
                "nodes",
                copies(world, witness, index, entry.term),
            )],
        ),
    ])
}

/// The fields that do not depend on the node.
pub(super) fn fields(entry: &Entry<SharedCommand>) -> Vec<Field> {
    let mut fields = vec![Field::new("term", entry.term)];
    match &entry.payload {
        Payload::Noop => fields.push(Field::new("kind", "no-op")),
        Payload::Unknown => fields.push(Field::new("kind", "unknown")),
        Payload::Recorded(command) => {
            fields.push(Field::new("kind", "command"));
            fields.push(Field::new("command", command.to_string()));
        }
        Payload::Configuration(members) => {
            fields.push(Field::new("kind", "configuration"));
            fields.push(Field::new("members", **members));
        }
        Payload::Command(command) => {
            fields.push(Field::new("kind", "command"));
            fields.push(Field::new("command", command.operation.to_string()));
            fields.push(Field::new(
                "clientId",
                command.session.map(|(client, _)| client.0),
            ));
            fields.push(Field::new(
                "sequence",
                command.session.map(|(_, sequence)| sequence),
            ));
            fields.push(Field::new("sessionOpened", command.opened));
            fields.push(Field::new("stamp", command.stamp));
        }
    }
    fields
}

/// Tells if a node has the entry in its log or in a snapshot. A snapshot has the entry only if that entry was
/// committed.
pub(super) fn has(server: &Server, witness: &Witness, index: LogIndex, term: Term) -> bool {
    let is_meant = |committed: Term| committed == term;
    match server.log().term_at(index) {
        Some(found) => found == term,
        None => {
            server.log().covers(index, term) && witness.committed_term(index).is_none_or(is_meant)
        }
    }
}

fn copies(world: &World, witness: &Witness, index: LogIndex, term: Term) -> FieldValue {
    let servers = world.servers().iter();
    let rows: Vec<(NodeId, Vec<Field>)> = servers
        .map(|server| {
            let found = server.log().term_at(index);
            let has = has(server, witness, index, term);
            let counted = world
                .leader()
                .and_then(|leader| world.server(leader)?.node())
                .and_then(|leader| Node::counted_index(leader, server.id()));
            let fields = vec![
                Field::new("stored", has),
                Field::new("durable", has && server.durable_index() >= index),
                Field::new("counted", counted.map(|up_to| has && up_to >= index)),
                Field::new("committed", has && server.commit_index() >= index),
                Field::new("applied", has && server.last_applied() >= index),
                Field::new("otherTerm", found.filter(|found| *found != term)),
            ];
            (server.id(), fields)
        })
        .collect();
    FieldValue::Table(rows)
}
