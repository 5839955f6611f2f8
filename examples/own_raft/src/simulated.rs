//! Logs a simulated run of Flotilla's own core as if it were somebody's program.

use std::collections::BTreeMap;
use std::io::Write;
use std::sync::Arc;
use std::time::{Duration, UNIX_EPOCH};

use flotilla_raft::{LogIndex, ObservedRole, Payload};
use flotilla_simulator::scenario::{self, Advance, BareRun, Scenario};
use flotilla_simulator::sim;
use flotilla_simulator::sim::kv::Operation;

use super::server::{Entry, Role, Server};

/// The scenario in which this wrong rule does harm.
pub fn with_wrong_rule(name: &str) -> Option<Arc<Scenario>> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples/wrong-rules");
    let text = std::fs::read_to_string(format!("{folder}/{name}.toml")).ok()?;
    scenario::parse(&text).ok().map(Arc::new)
}

/// Prints a line whenever a server starts or changes, and once a second. The scenario must not take snapshots.
pub fn run(scenario: &Arc<Scenario>, seed: u64, out: &mut impl Write) {
    let mut run = BareRun::new(scenario.clone(), seed);
    // The last line of each server, and `true` if the server was running then.
    let mut printed = BTreeMap::new();
    let mut last_second = 0;
    loop {
        let elapsed = Duration::from_micros(run.world().now().0);
        let now = UNIX_EPOCH + elapsed;
        let is_due = elapsed.as_secs() > last_second;
        last_second = elapsed.as_secs();

        for server in run.world().servers() {
            let (state, is_up) = (state(server), server.is_up());
            match printed.insert(server.id(), (state.clone(), is_up)) {
                None => state.trace("InitState", now, out),
                Some((_, false)) if is_up => state.trace("InitState", now, out),
                Some((old, _)) if is_up && (is_due || old != state) => {
                    state.trace("State", now, out)
                }
                Some(_) => {}
            }
        }
        if run.advance(scenario.until) == Advance::Idle {
            return;
        }
    }
}

fn state(server: &sim::Server) -> Server {
    let entries = server.log().iter_from(LogIndex(1)).map(|(_, entry)| Entry {
        term: entry.term.0,
        command: match &entry.payload {
            Payload::Command(command) => match &command.operation {
                Operation::Put { key, value } => format!("{key}={value}"),
                other => other.to_string(),
            },
            _ => "no-op".to_owned(),
        },
    });
    let role = server.node().map(|node| node.observed_role());
    Server {
        id: server.id().number().into(),
        role: match role.unwrap_or_default() {
            ObservedRole::Follower => Role::Follower,
            ObservedRole::PreCandidate => Role::PreCandidate,
            ObservedRole::Candidate => Role::Candidate,
            ObservedRole::Leader => Role::Leader,
        },
        current_term: server.hard_state().current_term.0,
        voted_for: server.hard_state().voted_for.map(|id| id.number().into()),
        commit_index: server.commit_index().0,
        log: entries.collect(),
    }
}
