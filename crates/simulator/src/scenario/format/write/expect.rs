//! Writes expectations as inline tables.

use std::sync::Arc;

use flotilla_raft::{LogIndex, Term};

use crate::scenario::format::raw::key;
use crate::scenario::format::values::{
    TomlKeys, array, braces, client, duration, group, one, pair, text,
};
use crate::scenario::script::{ByNode, Expectation, ExpectedLeader, Fact, OpCounts};

pub(in crate::scenario::format) fn expectation(
    expectation: &Expectation,
    clients: &[String],
) -> String {
    let mut keys = TomlKeys::default();
    for item in &expectation.items {
        let (name, value) = fact(&item.fact, clients);
        keys.put(name, value);
    }
    keys.put_some("within", expectation.within.map(duration));
    keys.put_some("for", expectation.lasts.map(duration));
    keys.inline()
}

fn fact(fact: &Fact, clients: &[String]) -> (&'static str, String) {
    match fact {
        Fact::Leader(leader) => ("leader", self::leader(*leader)),
        Fact::Roles(roles) => ("roles", each(roles, |role| text(role.name()))),
        Fact::Term(terms) => ("term", each(terms, ToString::to_string)),
        Fact::Commit(commits) => ("commit", each(commits, ToString::to_string)),
        Fact::VotedFor(votes) => {
            let votes = each(votes, |vote| vote.map_or_else(|| text("none"), one));
            ("voted_for", votes)
        }
        Fact::Log(logs) => ("log", each(logs, |log| array(log))),
        Fact::Entry(entries) => ("entry", each(entries, |pairs| entry_terms(pairs))),
        Fact::Snapshot(indices) => ("snapshot", each(indices, ToString::to_string)),
        Fact::Value(values) => ("value", each(values, |pairs| self::values(pairs))),
        Fact::Read { client, is } => {
            let mut keys = TomlKeys::default();
            keys.put("client", self::client(*client, clients));
            keys.put("is", text(is));
            ("read", keys.inline())
        }
        Fact::Ops(counts) => ("ops", ops(*counts)),
        Fact::Members(voters) => ("members", group(voters)),
        Fact::CanCommit(truth) => ("can_commit", truth.to_string()),
        Fact::Agree => ("agree", "true".to_owned()),
        Fact::Safe => ("safe", "true".to_owned()),
        Fact::Linearizable(truth) => ("linearizable", truth.to_string()),
        Fact::Violates(property) => ("violates", text(property)),
    }
}

fn leader(leader: ExpectedLeader) -> String {
    match leader {
        ExpectedLeader::Node(node) => one(node),
        ExpectedLeader::Some => text("some"),
        ExpectedLeader::None => text("none"),
    }
}

/// An inline table with nodes as keys.
fn each<T>(nodes: &ByNode<T>, shown: impl Fn(&T) -> String) -> String {
    braces(
        nodes
            .iter()
            .map(|(who, what)| pair(&key(&who.to_string()), &shown(what))),
    )
}

fn values(pairs: &[(Arc<str>, Arc<str>)]) -> String {
    braces(
        pairs
            .iter()
            .map(|(key, value)| pair(&text(key), &text(value))),
    )
}

fn entry_terms(pairs: &[(LogIndex, Term)]) -> String {
    braces(pairs.iter().map(|(index, term)| pair(index, term)))
}

fn ops(counts: OpCounts) -> String {
    let mut keys = TomlKeys::default();
    keys.put_some("ok", counts.ok);
    keys.put_some("failed", counts.failed);
    keys.put_some("unknown", counts.unknown);
    keys.put_some("pending", counts.pending);
    keys.inline()
}
