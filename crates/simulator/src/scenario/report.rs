//! The result of a run as JSON, which the command line prints and the page gives to scripts.

use std::sync::Arc;

use flotilla_raft::{NodeId, Term};
use flotilla_text::i18n::Lang;
use serde::{Serialize, Serializer};

use super::StartFlaw;
use super::expect::{log_terms, role};
use super::runner::{Failure, RunState};
use crate::check::Property;
use crate::sim::{OutcomeCounts, Server};

#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Report {
    /// Absent in the page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    pub title: String,
    pub seed: u64,
    /// `true` if no step or expectation failed, and the scenario expects every violation.
    pub ok: bool,
    pub events: u64,
    pub simulated_us: u64,
    /// A hash of every event in order, in 16 hexadecimal digits.
    pub digest: String,
    /// Of the leaders that are up, the one with the highest term.
    pub leader: Option<NodeId>,
    /// In the order of their numbers.
    pub nodes: Vec<NodeReport>,
    pub ops: OpsReport,
    pub violations: Vec<ViolationReport>,
    /// Properties for which a trace lacks the data, and liveness if the run ended `unhealthy`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub not_judged: Vec<&'static str>,
    /// The reason why liveness was not judged at the end of the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unhealthy: Option<String>,
    /// A load or a chaos that should have lasted longer than the run.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub cut_short: Vec<&'static str>,
    /// The reason why Raft cannot reach the starting state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub impossible_start: Option<String>,
    /// Says that the servers start in higher terms than the file suggests.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub raised_terms: Option<String>,
    /// `None` for a trace, and if one key had too many concurrent operations to decide.
    pub linearizable: Option<bool>,
    pub failures: Vec<FailureReport>,
}

/// A node at the end of a run.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct NodeReport {
    pub id: NodeId,
    /// The node's name in a trace.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    pub role: &'static str,
    pub term: Term,
    pub voted_for: Option<NodeId>,
    pub commit: u64,
    pub applied: u64,
    /// The last index in the snapshot, or 0 without a snapshot.
    pub snapshot: u64,
    /// The terms of the entries that are still in the log.
    pub log: Vec<Term>,
    /// The state machine, sorted by key.
    #[serde(serialize_with = "as_object")]
    pub state: Vec<(Arc<str>, Arc<str>)>,
}

pub type OpsReport = OutcomeCounts;

#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct ViolationReport {
    property: &'static str,
    at_us: u64,
    detail: String,
}

impl ViolationReport {
    pub fn new(violation: &crate::check::Violation, detail: String) -> Self {
        Self {
            property: violation.property.name(),
            at_us: violation.at.0,
            detail,
        }
    }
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
    /// Reports the run up to its current time.
    pub fn of(run: &RunState, file: Option<String>) -> Self {
        let world = run.world();
        let config = &run.scenario().config;

        let mut start_flaw = None;
        let mut linearizable = None;
        let is_simulated = !world.is_trace();
        if is_simulated {
            start_flaw = StartFlaw::of(config);
            linearizable = run.monitor().linearizability().verdict();
        }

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
            violations: run
                .monitor()
                .violations()
                .iter()
                .map(|violation| ViolationReport::new(violation, violation.detail.to_string()))
                .collect(),
            not_judged: run.monitor().not_judged().map(Property::name).collect(),
            unhealthy: run.monitor().liveness_exemption().map(ToString::to_string),
            cut_short: run
                .cut_short()
                .map(|(activity, _)| activity.name())
                .collect(),
            impossible_start: start_flaw.map(|flaw| flaw.say(Lang::English)),
            raised_terms: config.raised_terms.say(Lang::English),
            linearizable,
            failures: run.failures().iter().map(FailureReport::from).collect(),
        }
    }

    /// Returns one line of JSON.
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
