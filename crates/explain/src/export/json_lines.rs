//! Writes each event as one line of JSON. docs/exports.md describes the fields, whose names must not change.

use flotilla_raft::{AppendResult, HardState, InstallResult, NodeId, NodeSet, Refusal, Rule};
use flotilla_simulator::scenario::probability;
use flotilla_simulator::sim::kv::{Operation, Response};
use flotilla_simulator::sim::{
    ClientEvent, Happening, Importance, IntermittentStep, Leg, LegEnd, MessageHead, MessageSummary,
    NetworkConditions, NodeChange, OperationFailure, OperationStep, Outcome, SpanRange, World,
};
use flotilla_text::i18n::Lang;
use itertools::join;
use serde::Serialize;

use super::json;
use crate::wording::event_line;

/// A JSON object that is written field by field, without its closing brace.
#[derive(Default)]
struct ObjectWriter(String);

impl ObjectWriter {
    fn put(&mut self, key: &str, value: &impl Serialize) {
        self.put_json(key, &json(value));
    }

    /// `key` needs no escape.
    fn put_json(&mut self, key: &str, json: &str) {
        let before = if self.0.is_empty() { "{\"" } else { ",\"" };
        self.0.extend([before, key, "\":", json]);
    }

    fn end(self) -> String {
        self.0 + "}"
    }
}

/// Writes fields of an object: a variable under its own name, anything else as `name: value`.
macro_rules! put {
    (@ $map:ident $name:ident) => { $map.put(stringify!($name), &$name) };
    (@ $map:ident $name:ident $value:expr) => { $map.put(stringify!($name), &$value) };
    ($map:ident, $($name:ident $(: $value:expr)?),+) => {{ $( put!(@ $map $name $($value)?); )+ }};
}

/// Writes the line that precedes one run among several.
pub(super) fn run(title: &str, seed: u64, out: &mut String) {
    let mut map = ObjectWriter::default();
    put!(map, title, seed);
    out.extend([&map.end(), "\n"]);
}

pub(super) fn event(world: &World, out: &mut String) {
    let mut nodes = NodeSet::EMPTY;
    let mut objects = Vec::new();
    for happening in world.happenings() {
        let facts = happening.facts();
        // The step of the operation tells such a finding.
        if matches!(happening, Happening::Client(_)) && facts.importance == Importance::Silent {
            continue;
        }
        nodes = nodes.union(facts.site.nodes());
        objects.push(object(happening, world));
    }

    let happenings = objects.join(",");
    let mut map = ObjectWriter::default();
    put!(map, event: world.events(), at_us: world.now(), cause: world.cause().0);
    put!(map, nodes);
    map.put_json("happenings", &format!("[{happenings}]"));
    if world.lost_legs().next().is_some() {
        let lost = join(world.lost_legs().map(|(leg, _)| lost_leg(leg)), ",");
        map.put_json("lost_for_clients", &format!("[{lost}]"));
    }
    out.extend([&map.end(), "\n"]);
}

fn lost_leg(leg: &Leg) -> String {
    let mut map = ObjectWriter::default();
    put!(map, operation: leg.operation, attempt: leg.attempt, node: leg.server(), is_reply: leg.to == LegEnd::Client);
    map.end()
}

#[derive(Serialize)]
struct RuleJson<'w> {
    what: &'static str,
    node: NodeId,
    #[serde(flatten)]
    rule: &'w Rule,
}

fn object(happening: &Happening, world: &World) -> String {
    let mut map = ObjectWriter::default();
    fields(happening, world, &mut map);
    if let Some(line) = event_line(happening, world) {
        put!(map, words: line.text(Lang::English));
    }
    map.end()
}

fn fields(happening: &Happening, world: &World, map: &mut ObjectWriter) {
    match happening {
        Happening::Sent(head) => message("sent", head, map),
        Happening::Duplicated(head) => message("duplicated", head, map),
        Happening::Delivered(head) => message("delivered", head, map),
        Happening::Lost(head, by) => {
            message("lost", head, map);
            put!(map, by);
        }
        Happening::Copied(head, first) => {
            message("copied", head, map);
            put!(map, of: first);
        }
        Happening::Delayed(head, by) => {
            message("delayed", head, map);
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
        &Happening::Rule(node, ref rule) => {
            map.0 = json(&RuleJson {
                what: "rule",
                node,
                rule,
            });
            // Remove the closing brace, because the words follow.
            map.0.pop();
        }

        Happening::Wrote {
            node,
            seq,
            hard_state: state,
            log,
        } => {
            put!(map, what: "wrote", node, write: seq.0);
            hard_state(*state, map);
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
            hard_state(*state, map);
        }
        Happening::Applied {
            node,
            index,
            term,
            duplicate,
        } => put!(map, what: "applied", node, index, term, duplicate),
        Happening::SessionExpired { node, index } => {
            put!(map, what: "session-expired", node, index);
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
        Happening::Intermittent(from, to, step) => match step {
            IntermittentStep::Begins(period) => {
                put!(map, what: "intermittent-began", from, to, period_us: period.0);
            }
            IntermittentStep::GoesDown => put!(map, what: "intermittent-down", from, to),
            IntermittentStep::ComesUp => put!(map, what: "intermittent-up", from, to),
            IntermittentStep::Ends => put!(map, what: "intermittent-ended", from, to),
        },
        Happening::Link {
            from,
            to,
            conditions: link,
        } => {
            put!(map, what: "link", from, to);
            if let Some(link) = link {
                conditions(link, map);
            }
        }
        Happening::Network(network) => {
            put!(map, what: "network");
            conditions(network, map);
        }

        Happening::Reads(from) => put!(map, what: "reads", from),
        Happening::Operation { number, step } => operation(*number, *step, world, map),
        Happening::Partitioned(groups) => put!(map, what: "partitioned", groups),
        Happening::Clock { node, rate } => {
            put!(map, what: "clock", node);
            map.put_json("rate", &rate.to_string());
        }
        Happening::Node { node, change } => {
            put!(map, what: "node", node);
            if let Some(change) = change {
                own_settings(change, map);
            }
        }
        Happening::ChaosBegan => put!(map, what: "chaos-began"),
        Happening::ChaosEnded => put!(map, what: "chaos-ended"),
        Happening::AllHealed => put!(map, what: "all-healed"),
        Happening::LoadStopped => put!(map, what: "load-stopped"),
        Happening::ManualTimeouts(on) => put!(map, what: "manual-timeouts", on),
        Happening::AutoRetry(on) => put!(map, what: "auto-retry", on),
        Happening::TimeoutChosen(node, lasts) => put!(map, what: "timer", lasts_us: lasts, node),
        Happening::WillLoseReply(node) => put!(map, what: "lose-reply", node),
        Happening::Client(ClientEvent::Lost(leg, _)) => {
            put!(map, what: "lost-for-client", operation: leg.operation, node: leg.server());
        }
        Happening::Client(ClientEvent::ConnectsInVain { request, server }) => {
            put!(map, what: "connects-in-vain", operation: request, node: server);
        }
        Happening::Client(ClientEvent::Finds {
            request, finding, ..
        }) => {
            put!(map, what: "unreachable", operation: request, node: finding.server());
        }
    }
}

fn hard_state(state: Option<HardState>, map: &mut ObjectWriter) {
    if let Some(state) = state {
        put!(map, term: state.current_term, voted_for: state.voted_for);
    }
}

fn conditions(network: &NetworkConditions, map: &mut ObjectWriter) {
    put!(map, latency_us: network.latency);
    map.put_json("loss", &probability(network.loss));
    map.put_json("duplicate", &probability(network.duplicate));
    put!(map, reorder: network.reorder);
}

/// Writes only the settings that change.
fn own_settings(change: &NodeChange, map: &mut ObjectWriter) {
    let range = |range: SpanRange| (range.low(), range.high());

    if let Some(sync) = change.sync.map(range) {
        put!(map, sync_us: sync);
    }
    if let Some(timeout) = change.election_timeout.map(range) {
        put!(map, election_timeout_us: timeout);
    }
    if let Some(heartbeat) = change.heartbeat {
        put!(map, heartbeat_us: heartbeat);
    }
    let switches = [
        ("lose_unsynced", change.lose_unsynced),
        ("disk_hangs", change.disk_hangs),
        ("pre_vote", change.pre_vote),
        ("check_quorum", change.check_quorum),
    ];
    for (key, switch) in switches {
        if let Some(switch) = switch {
            map.put(key, &switch);
        }
    }
}

fn message(what: &str, head: &MessageHead, map: &mut ObjectWriter) {
    put!(map, what, message: head.id, kind: head.kind().name());
    put!(map, from: head.from, to: head.to, term: head.term);

    match &head.says {
        MessageSummary::RequestVote { last } => {
            put!(map, last_log_index: last.1, last_log_term: last.0);
        }
        MessageSummary::RequestVoteReply { granted } => put!(map, granted),
        MessageSummary::PreVote {
            campaign_term,
            last,
        } => put!(map, campaign_term, last_log_index: last.1, last_log_term: last.0),
        MessageSummary::PreVoteReply {
            campaign_term,
            granted,
        } => put!(map, campaign_term, granted),

        MessageSummary::AppendEntries {
            previous,
            entries,
            commit,
        } => {
            put!(map, prev_log_index: previous.0, prev_log_term: previous.1);
            put!(map, entries, leader_commit: commit);
        }
        MessageSummary::AppendEntriesReply(AppendResult::Matched { match_index }) => {
            put!(map, success: true, match_index);
        }
        MessageSummary::AppendEntriesReply(AppendResult::Conflict {
            prev_log_index,
            conflict_term,
            conflict_index,
        }) => put!(map, success: false, prev_log_index, conflict_term, conflict_index),
        MessageSummary::AppendEntriesReply(AppendResult::StaleTerm) => put!(map, success: false),
        MessageSummary::ReadIndexReply(index) => put!(map, index),

        MessageSummary::InstallSnapshot {
            last_index,
            offset,
            bytes,
            done,
        } => put!(map, last_index, offset, bytes, done),
        MessageSummary::InstallSnapshotReply { last_index, result } => match result {
            InstallResult::Received { bytes } => put!(map, last_index, success: true, bytes),
            InstallResult::Matched { match_index } => {
                put!(map, last_index, success: true, match_index);
            }
            InstallResult::Refused => put!(map, last_index, success: false),
        },
        MessageSummary::ReadIndex | MessageSummary::TimeoutNow => {}
    }
}

fn operation(number: u64, step: OperationStep, world: &World, map: &mut ObjectWriter) {
    put!(map, what: "operation", operation: number, step: step_name(step));
    if let Some(node) = step.node() {
        put!(map, node);
    }
    match step {
        OperationStep::Tried { attempt, .. } => put!(map, attempt),
        OperationStep::Refused(_, Refusal::NotLeader { leader }) => {
            put!(map, why: "not-leader", leader);
        }
        OperationStep::Refused(_, Refusal::HandsOver { to }) => put!(map, why: "hands-over", to),
        OperationStep::Refused(_, Refusal::Deposed) => put!(map, why: "deposed"),
        _ => {}
    }

    let Some(record) = world.operation(number) else {
        return;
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
        put!(map, latency_us: record.waited(), answered_by: record.answered_by);
        match &record.outcome {
            Outcome::Ok(Response::Value(read)) => put!(map, read),
            Outcome::Failed(OperationFailure::Mismatch(found)) => put!(map, why: "mismatch", found),
            Outcome::Failed(OperationFailure::Down(_)) => put!(map, why: "down"),
            Outcome::Failed(OperationFailure::NotLeader(_)) => put!(map, why: "not-leader"),
            Outcome::Ok(_) | Outcome::Pending | Outcome::Unknown => {}
        }
    }
}

const fn step_name(step: OperationStep) -> &'static str {
    match step {
        OperationStep::Asked(_) => "asked",
        OperationStep::Tried { .. } => "tried",
        OperationStep::NodeDown(_) => "node-down",
        OperationStep::Refused(..) => "refused",
        OperationStep::TimedOut(_) => "timed-out",
        OperationStep::Answered(_) => "answered",
        OperationStep::Retried => "retried",
        OperationStep::Ok => "ok",
        OperationStep::Failed => "failed",
        OperationStep::Unknown => "unknown",
        OperationStep::SessionExpired(_) => "session-expired",
        OperationStep::ConnectionRefused(_) => "connection-refused",
        OperationStep::ConnectionReset(_) => "connection-reset",
    }
}
