//! A line of a trace.

use serde::Serialize;

use crate::export::json;
use crate::raft::{HardState, LogIndex, NodeId, NodeSet, ObservedRole, Term};
use crate::sim::{MessageHead, Server, World};

use super::Written;
use super::message::Told;

#[derive(Serialize)]
struct Line<'l> {
    ts: u64,
    event: Event<'l>,
}

#[derive(Serialize)]
struct Event<'l> {
    name: &'l str,
    nid: String,
    state: State,
    role: &'static str,
    log: Log,
    applied: LogIndex,
    conf: [Vec<String>; 2],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    learners: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    msg: Option<Told>,
}

#[derive(Serialize)]
struct State {
    term: Term,
    vote: String,
    commit: LogIndex,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Log {
    Last(LogIndex),
    From {
        from: LogIndex,
        /// The term of the entry before, where that is no longer there.
        #[serde(skip_serializing_if = "Option::is_none")]
        before: Option<Term>,
        terms: Vec<Term>,
    },
}

/// Writes the line that says how a node was, with its log from an index on and a message, where there are.
pub(super) fn line(
    world: &World,
    id: NodeId,
    name: &str,
    written: &Written,
    log: Option<(&Server, LogIndex)>,
    message: Option<&MessageHead>,
    out: &mut String,
) {
    let HardState {
        current_term,
        voted_for,
    } = written.hard_state;
    let event = Event {
        name,
        nid: id.number().to_string(),
        state: State {
            term: current_term,
            vote: voted_for.map_or(0, NodeId::number).to_string(),
            commit: written.commit,
        },
        role: match written.role {
            ObservedRole::Follower => "StateFollower",
            ObservedRole::PreCandidate => "StatePreCandidate",
            ObservedRole::Candidate => "StateCandidate",
            ObservedRole::Leader => "StateLeader",
        },
        log: log.map_or(Log::Last(written.last), |(server, first)| {
            told_log(server, first)
        }),
        applied: written.applied,
        conf: [
            nodes(written.configuration.voters()),
            nodes(written.configuration.outgoing()),
        ],
        learners: nodes(written.configuration.learners()),
        msg: message.map(Told::from),
    };
    let ts = world.now().0;
    out.push_str(&json(&Line { ts, event }));
    out.push('\n');
}

/// The log from `first` on, or from where it begins.
fn told_log(server: &Server, first: LogIndex) -> Log {
    let log = server.log();
    let (base, before) = log.base();
    let from = first.max(base.next());
    Log::From {
        from,
        before: (from == base.next() && base > LogIndex::ZERO).then_some(before),
        terms: log.iter_from(from).map(|(_, entry)| entry.term).collect(),
    }
}

fn nodes(nodes: NodeSet) -> Vec<String> {
    nodes.iter().map(|id| id.number().to_string()).collect()
}
