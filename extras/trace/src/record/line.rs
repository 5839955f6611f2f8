//! Writes one line of a trace.

use flotilla_raft::{LogIndex, NodeId, NodeSet, Term};
use flotilla_simulator::sim::{MessageHead, Server, World};
use serde::Serialize;

use super::WrittenState;
use super::message::MessageJson;

#[derive(Serialize)]
struct LineJson<'l> {
    ts: u64,
    event: EventJson<'l>,
}

#[derive(Serialize)]
struct EventJson<'l> {
    name: &'l str,
    nid: String,
    state: StateJson,
    role: String,
    log: LogJson,
    applied: LogIndex,
    conf: [Vec<String>; 2],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    learners: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    msg: Option<MessageJson>,
}

#[derive(Serialize)]
struct StateJson {
    term: Term,
    vote: String,
    commit: LogIndex,
}

#[derive(Serialize)]
#[serde(untagged)]
enum LogJson {
    Last(LogIndex),
    From {
        from: LogIndex,
        /// The last term in the snapshot, if the entries follow one.
        #[serde(skip_serializing_if = "Option::is_none")]
        before: Option<Term>,
        terms: Vec<Term>,
    },
}

/// Writes a node's state, and optionally a message and its log from an index on.
pub(super) fn line(
    world: &World,
    id: NodeId,
    name: &str,
    written: &WrittenState,
    log: Option<(&Server, LogIndex)>,
    message: Option<&MessageHead>,
    out: &mut String,
) {
    let state = written.hard_state;
    let event = EventJson {
        name,
        nid: id.number().to_string(),
        state: StateJson {
            term: state.current_term,
            vote: state.voted_for.map_or(0, NodeId::number).to_string(),
            commit: written.commit,
        },
        role: format!("State{:?}", written.role),
        log: log.map_or(LogJson::Last(written.last), |(server, first)| {
            told_log(server, first)
        }),
        applied: written.applied,
        conf: [
            nodes(written.configuration.voters()),
            nodes(written.configuration.outgoing()),
        ],
        learners: nodes(written.configuration.learners()),
        msg: message.map(MessageJson::from),
    };

    let ts = world.now().0;
    let json = serde_json::to_string(&LineJson { ts, event });
    out.push_str(&json.expect("the names of all fields are texts"));
    out.push('\n');
}

/// The log from `first` on, or from its first entry after a snapshot.
fn told_log(server: &Server, first: LogIndex) -> LogJson {
    let log = server.log();
    let (base, before) = log.base();
    let from = first.max(base.next());
    LogJson::From {
        from,
        before: (from == base.next() && base > LogIndex::ZERO).then_some(before),
        terms: log.iter_from(from).map(|(_, entry)| entry.term).collect(),
    }
}

fn nodes(nodes: NodeSet) -> Vec<String> {
    nodes.iter().map(|id| id.number().to_string()).collect()
}
