//! What the runner tells of a run: the JSON object of the scenario contract.

use std::sync::Arc;

use serde::{Serialize, Serializer};

use crate::check::Property;
use crate::raft::{NodeId, Term};
use crate::sim::{Server, Tally};

use super::expect::{log_terms, role};
use super::runner::{Failure, Run};

/// A run, as told in JSON.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Report {
    /// The file it came from, which is not told where there is none: in the page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    /// The scenario's title.
    pub title: String,
    /// The seed it ran with.
    pub seed: u64,
    /// Whether everything was as it should be.
    pub ok: bool,
    /// How many events there were.
    pub events: u64,
    /// The simulated time at its end, in microseconds.
    pub simulated_us: u64,
    /// A hash of every event in order, in 16 hexadecimal digits.
    pub digest: String,
    /// The up leader with the highest term.
    pub leader: Option<NodeId>,
    /// The nodes, in order of their numbers.
    pub nodes: Vec<NodeReport>,
    /// How many client operations came out how.
    pub ops: OpsReport,
    /// The safety properties that were violated.
    pub violations: Vec<ViolationReport>,
    /// The properties that cannot be judged in a trace, because what they rest on is not in it; or
    /// liveness, when the run ended as `unhealthy` says. Not told where there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub not_judged: Vec<&'static str>,
    /// Why liveness could not be judged at the end of the run; not told where it was.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unhealthy: Option<String>,
    /// The load and the chaos that were to go on for longer than the run; not told where there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub cut_short: Vec<&'static str>,
    /// Whether the client history is linearizable; `None` when so much was done to one key at once
    /// that it cannot be decided, and of a trace, which has none.
    pub linearizable: Option<bool>,
    /// What the scenario expected and was not so.
    pub failures: Vec<FailureReport>,
}

/// A node at the end of a run.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct NodeReport {
    /// Which.
    pub id: NodeId,
    /// What a trace calls it; not told of other runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// What it is.
    pub role: &'static str,
    /// Its current term.
    pub term: Term,
    /// Whom it voted for in that term.
    pub voted_for: Option<NodeId>,
    /// Its commit index.
    pub commit: u64,
    /// The last index it has applied.
    pub applied: u64,
    /// The index of the last entry in its snapshot; 0: none.
    pub snapshot: u64,
    /// The terms of its entries, from the first kept.
    pub log: Vec<Term>,
    /// Its state machine, in order of the keys.
    #[serde(serialize_with = "as_object")]
    pub state: Vec<(Arc<str>, Arc<str>)>,
}

/// How many client operations came out how.
pub type OpsReport = Tally;

/// A violated property.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct ViolationReport {
    property: &'static str,
    at_us: u64,
    detail: String,
}

/// A failed expectation or step.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct FailureReport {
    line: u32,
    at_us: u64,
    message: String,
}

impl From<&Failure> for FailureReport {
    fn from(failure: &Failure) -> Self {
        Self {
            line: failure.line,
            at_us: failure.at.0,
            message: failure.message.clone(),
        }
    }
}

impl Report {
    /// The run as it stands.
    pub fn of(run: &Run, file: Option<String>) -> Self {
        let world = run.world();
        let violations = run.monitor().violations().iter();
        let failures = run.failures().iter();
        Self {
            file,
            title: run.scenario().title.clone(),
            seed: world.seed(),
            ok: run.is_ok(),
            events: world.events(),
            simulated_us: world.now().0,
            digest: world.digest().to_string(),
            leader: world.leader(),
            nodes: world.servers().iter().map(NodeReport::of).collect(),
            ops: world.tally(),
            violations: violations
                .map(|violation| ViolationReport {
                    property: violation.property.name(),
                    at_us: violation.at.0,
                    detail: violation.detail.to_string(),
                })
                .collect(),
            not_judged: run.monitor().not_judged().map(Property::name).collect(),
            unhealthy: run.monitor().unhealthy().map(ToString::to_string),
            cut_short: run.cut_short().map(|(course, _)| course.name()).collect(),
            linearizable: match world.sight() {
                Some(_) => None,
                None => run.monitor().linearizability().verdict(),
            },
            failures: failures.map(FailureReport::from).collect(),
        }
    }

    /// As one line of JSON.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("all keys are strings")
    }
}

impl NodeReport {
    fn of(server: &Server) -> Self {
        let hard_state = server.hard_state();
        let state = server.store().iter();
        Self {
            id: server.id(),
            name: None,
            role: role(server).name(),
            term: hard_state.current_term,
            voted_for: hard_state.voted_for,
            commit: server.commit_index().0,
            applied: server.last_applied().0,
            snapshot: server.snapshot_index().0,
            log: log_terms(server),
            state: state
                .map(|(key, value)| (key.clone(), value.clone()))
                .collect(),
        }
    }
}

fn as_object<S: Serializer>(
    state: &[(Arc<str>, Arc<str>)],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_map(state.iter().map(|(key, value)| (key, value)))
}
