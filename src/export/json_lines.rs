//! Writes each event as one line of JSON. docs/traces.md describes the fields, whose names must not change.

use std::fmt::Display;

use serde::ser::{Error, SerializeMap};
use serde::{Serialize, Serializer};
use serde_json::value::RawValue;

use crate::kv::{Operation, Response};
use crate::raft::{AppendResult, HardState, InstallResult, NodeId, NodeSet, Refusal, Rule};
use crate::scenario::probability;
use crate::sim::{
    Happening, MessageHead, NetworkConditions, NodeChange, OperationFailure, OperationStep,
    Outcome, Says, SpanRange, World,
};
use crate::words;

use super::json;

/// Writes the line that precedes one run among several.
pub(super) fn run(title: &str, seed: u64, out: &mut String) {
    #[derive(Serialize)]
    struct RunJson<'t> {
        title: &'t str,
        seed: u64,
    }
    out.push_str(&json(&RunJson { title, seed }));
    out.push('\n');
}

pub(super) fn event(world: &World, out: &mut String) {
    #[derive(Serialize)]
    struct ExportedEvent<'w> {
        event: u64,
        at_us: u64,
        cause: u64,
        nodes: NodeSet,
        happenings: Vec<HappeningJson<'w>>,
    }
    let happenings = world.happenings().iter();
    let about = happenings
        .clone()
        .map(|happening| happening.facts().site.nodes());
    out.push_str(&json(&ExportedEvent {
        event: world.events(),
        at_us: world.now().0,
        cause: world.cause().0,
        nodes: about.fold(NodeSet::EMPTY, NodeSet::union),
        happenings: happenings.map(|what| HappeningJson(what, world)).collect(),
    }));
    out.push('\n');
}

struct HappeningJson<'w>(&'w Happening, &'w World);

/// Writes fields of an object: a variable under its own name, anything else as `name: value`.
macro_rules! put {
    (@ $map:ident $name:ident) => {
        $map.serialize_entry(stringify!($name), &$name)?
    };
    (@ $map:ident $name:ident $value:expr) => {
        $map.serialize_entry(stringify!($name), &$value)?
    };
    ($map:ident, $($name:ident $(: $value:expr)?),+) => {{
        $( put!(@ $map $name $($value)?); )+
    }};
}

impl Serialize for HappeningJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let &Self(happening, world) = self;
        let words = words::describe(happening, world).map(|words| words.text);
        if let Happening::Rule(node, rule) = happening {
            return RuleJson {
                what: "rule",
                node: *node,
                rule,
                words,
            }
            .serialize(serializer);
        }
        let mut map = serializer.serialize_map(None)?;
        fields(happening, world, &mut map)?;
        if words.is_some() {
            put!(map, words);
        }
        map.end()
    }
}

#[derive(Serialize)]
struct RuleJson<'w> {
    what: &'static str,
    node: NodeId,
    #[serde(flatten)]
    rule: &'w Rule,
    words: Option<String>,
}

fn fields<M: SerializeMap>(
    happening: &Happening,
    world: &World,
    map: &mut M,
) -> Result<(), M::Error> {
    match happening {
        Happening::Sent(head) => message("sent", head, map)?,
        Happening::Duplicated(head) => message("duplicated", head, map)?,
        Happening::Delivered(head) => message("delivered", head, map)?,
        Happening::Lost(head, by) => {
            message("lost", head, map)?;
            put!(map, by);
        }
        Happening::Copied(head, first) => {
            message("copied", head, map)?;
            put!(map, of: first);
        }
        Happening::Delayed(head, by) => {
            message("delayed", head, map)?;
            put!(map, by_us: by);
        }
        Happening::ElectionTimeout(node) => put!(map, what: "election-timeout", node),
        Happening::HeartbeatTimeout(node) => put!(map, what: "heartbeat-timeout", node),
        Happening::Crashed(node) => put!(map, what: "crashed", node),
        Happening::Restarted(node) => put!(map, what: "restarted", node),
        Happening::Paused(node) => put!(map, what: "paused", node),
        Happening::Resumed(node) => put!(map, what: "resumed", node),
        Happening::Isolated(node) => put!(map, what: "isolated", node),
        Happening::DiskGoesOn(node) => put!(map, what: "disk-goes-on", node),
        Happening::Wiped(node) => put!(map, what: "wiped", node),
        Happening::Added(node) => put!(map, what: "added", node),
        // `HappeningJson::serialize` writes rules.
        Happening::Rule(..) => {}
        Happening::Wrote {
            node,
            seq,
            hard_state: state,
            log,
        } => {
            put!(map, what: "wrote", node, write: seq.0);
            hard_state(*state, map)?;
            if let Some((first, last, removed)) = log {
                put!(map, first, last, removed);
            }
        }
        Happening::Durable {
            node,
            seq,
            hard_state: state,
        } => {
            put!(map, what: "durable", node, write: seq.0);
            hard_state(*state, map)?;
        }
        Happening::Applied {
            node,
            index,
            term,
            duplicate,
        } => put!(map, what: "applied", node, index, term, duplicate),
        Happening::SessionExpired { node, index } => {
            put!(map, what: "session-expired", node, index)
        }
        Happening::WroteSnapshot { node, snapshot } | Happening::Restored { node, snapshot } => {
            let what = match happening {
                Happening::Restored { .. } => "restored",
                _ => "wrote-snapshot",
            };
            let content = format!("{:016x}", snapshot.content);
            put!(map, what, node, index: snapshot.index, term: snapshot.term, content);
        }
        Happening::LinkCut(from, to) => put!(map, what: "link-cut", from, to),
        Happening::LinkHealed(from, to) => put!(map, what: "link-healed", from, to),
        Happening::Link {
            from,
            to,
            conditions: own,
        } => {
            put!(map, what: "link", from, to);
            if let Some(own) = own {
                conditions(own, map)?;
            }
        }
        Happening::Network(network) => {
            put!(map, what: "network");
            conditions(network, map)?;
        }
        Happening::Reads(from) => put!(map, what: "reads", from),
        Happening::Operation { number, step } => operation(*number, *step, world, map)?,
        Happening::Partitioned(groups) => put!(map, what: "partitioned", groups),
        Happening::Clock { node, rate } => put!(map, what: "clock", node, rate: shown(rate)?),
        Happening::Node { node, change } => {
            put!(map, what: "node", node);
            if let Some(change) = change {
                own_settings(change, map)?;
            }
        }
        Happening::ChaosBegan => put!(map, what: "chaos-began"),
        Happening::ChaosEnded => put!(map, what: "chaos-ended"),
        Happening::AllHealed => put!(map, what: "all-healed"),
        Happening::LoadStopped => put!(map, what: "load-stopped"),
    }
    Ok(())
}

/// Writes a fraction with the digits of its `Display`.
fn shown<E: Error>(number: impl Display) -> Result<Box<RawValue>, E> {
    RawValue::from_string(number.to_string()).map_err(E::custom)
}

fn hard_state<M: SerializeMap>(state: Option<HardState>, map: &mut M) -> Result<(), M::Error> {
    if let Some(state) = state {
        put!(map, term: state.current_term, voted_for: state.voted_for);
    }
    Ok(())
}

fn conditions<M: SerializeMap>(network: &NetworkConditions, map: &mut M) -> Result<(), M::Error> {
    put!(map, latency_us: network.latency, loss: shown(probability(network.loss))?);
    put!(map, duplicate: shown(probability(network.duplicate))?, reorder: network.reorder);
    Ok(())
}

/// Writes only the settings that change.
fn own_settings<M: SerializeMap>(change: &NodeChange, map: &mut M) -> Result<(), M::Error> {
    let range = |range: SpanRange| (range.low(), range.high());
    let NodeChange {
        sync,
        lose_unsynced,
        disk_hangs,
        election_timeout,
        heartbeat,
        pre_vote,
        check_quorum,
    } = *change;
    if let Some(sync) = sync.map(range) {
        put!(map, sync_us: sync);
    }
    if let Some(timeout) = election_timeout.map(range) {
        put!(map, election_timeout_us: timeout);
    }
    if let Some(heartbeat) = heartbeat {
        put!(map, heartbeat_us: heartbeat);
    }
    let switches = [
        ("lose_unsynced", lose_unsynced),
        ("disk_hangs", disk_hangs),
        ("pre_vote", pre_vote),
        ("check_quorum", check_quorum),
    ];
    for (key, switch) in switches {
        if let Some(switch) = switch {
            map.serialize_entry(key, &switch)?;
        }
    }
    Ok(())
}

fn message<M: SerializeMap>(what: &str, head: &MessageHead, map: &mut M) -> Result<(), M::Error> {
    let MessageHead {
        id, from, to, term, ..
    } = head;
    put!(map, what, message: id, kind: head.kind().name(), from, to, term);
    match &head.says {
        Says::RequestVote { last } => put!(map, last_log_index: last.1, last_log_term: last.0),
        Says::RequestVoteReply { granted } => put!(map, granted),
        Says::PreVote {
            campaign_term,
            last,
        } => put!(map, campaign_term, last_log_index: last.1, last_log_term: last.0),
        Says::PreVoteReply {
            campaign_term,
            granted,
        } => put!(map, campaign_term, granted),
        Says::AppendEntries {
            previous,
            entries,
            commit,
        } => {
            put!(map, prev_log_index: previous.0, prev_log_term: previous.1);
            put!(map, entries, leader_commit: commit);
        }
        Says::AppendEntriesReply(AppendResult::Matched { match_index }) => {
            put!(map, success: true, match_index)
        }
        Says::AppendEntriesReply(AppendResult::Conflict {
            prev_log_index,
            conflict_term,
            conflict_index,
        }) => put!(map, success: false, prev_log_index, conflict_term, conflict_index),
        Says::ReadIndexReply(index) => put!(map, index),
        Says::InstallSnapshot {
            last_index,
            offset,
            bytes,
            done,
        } => put!(map, last_index, offset, bytes, done),
        Says::InstallSnapshotReply { last_index, result } => match result {
            InstallResult::Received { bytes } => put!(map, last_index, success: true, bytes),
            InstallResult::Matched { match_index } => {
                put!(map, last_index, success: true, match_index)
            }
            InstallResult::Refused => put!(map, last_index, success: false),
        },
        Says::ReadIndex | Says::TimeoutNow => {}
    }
    Ok(())
}

fn operation<M: SerializeMap>(
    number: u64,
    step: OperationStep,
    world: &World,
    map: &mut M,
) -> Result<(), M::Error> {
    put!(map, what: "operation", operation: number, step: step_name(step));
    if let Some(node) = step.node() {
        put!(map, node);
    }
    match step {
        OperationStep::Tried { attempt, .. } => put!(map, attempt),
        OperationStep::Refused(_, Refusal::NotLeader { leader }) => {
            put!(map, why: "not-leader", leader)
        }
        OperationStep::Refused(_, Refusal::HandsOver { to }) => put!(map, why: "hands-over", to),
        OperationStep::Refused(_, Refusal::Deposed) => put!(map, why: "deposed"),
        _ => {}
    }
    let Some(record) = world.operation(number) else {
        return Ok(());
    };
    put!(map, client: world.client(record.client).map(|client| client.name()));
    // The keys are those of the verb in a scenario file.
    let key = record.operation.key();
    match &record.operation {
        Operation::Put { value, .. } => put!(map, verb: "put", key, value),
        Operation::Get { .. } => put!(map, verb: "get", key),
        Operation::Delete { .. } => put!(map, verb: "delete", key),
        Operation::Cas { expect, value, .. } => put!(map, verb: "cas", key, expect, value),
    }
    let is_over = matches!(
        step,
        OperationStep::Ok | OperationStep::Failed | OperationStep::Unknown
    );
    if is_over {
        put!(map, latency_us: record.latency(), answered_by: record.answered_by);
        match &record.outcome {
            Outcome::Ok(Response::Value(read)) => put!(map, read),
            Outcome::Failed(OperationFailure::Mismatch(found)) => put!(map, why: "mismatch", found),
            Outcome::Failed(OperationFailure::NotLeader(_)) => put!(map, why: "not-leader"),
            Outcome::Ok(_) | Outcome::Pending | Outcome::Unknown => {}
        }
    }
    Ok(())
}

const fn step_name(step: OperationStep) -> &'static str {
    match step {
        OperationStep::Asked(_) => "asked",
        OperationStep::Tried { .. } => "tried",
        OperationStep::NodeDown(_) => "node-down",
        OperationStep::Refused(..) => "refused",
        OperationStep::TimedOut(_) => "timed-out",
        OperationStep::Answered(_) => "answered",
        OperationStep::Ok => "ok",
        OperationStep::Failed => "failed",
        OperationStep::Unknown => "unknown",
        OperationStep::SessionExpired(_) => "session-expired",
        OperationStep::ConnectionRefused(_) => "connection-refused",
        OperationStep::ConnectionReset(_) => "connection-reset",
    }
}
