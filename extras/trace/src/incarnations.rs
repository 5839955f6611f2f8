//! Derives the term and vote that were on a disk when its node crashed. A line shows them in
//! memory. A crash may lose them as long as no other node has learnt of them; they were then no
//! promise, and the messages that waited for the disk never left.

use std::collections::BTreeMap;

use flotilla_raft::{HardState, NodeId, NodeSet, ObservedRole, Term};
use flotilla_simulator::sim::{
    MessageSummary, NodeEvent, NodeState, Observation, Observed, ObservedMessage,
};

use super::messages::MessageMatcher;

/// The time from a node's start to its crash: the positions of its events, and the disk at its end.
#[derive(Debug)]
pub(super) struct Incarnation {
    pub(super) events: Vec<usize>,
    pub(super) left: HardState,
}

/// Marks the states that never reached a disk, and removes the messages that waited for them.
pub(super) fn settle(lives: &[Incarnation], events: &mut [Observation], messages: &MessageMatcher) {
    let elections = (messages.is_empty() && !lives.is_empty()).then(|| ElectionHistory::of(events));
    for life in lives {
        for &place in life.events.iter().rev() {
            let Observed::Node { node, seen, state } = &mut events[place].what else {
                continue;
            };
            let is_known = |elections: &ElectionHistory| elections.reveals(*node, state);
            if !is_beyond(state.hard_state, life.left) || elections.as_ref().is_some_and(is_known) {
                break;
            }
            match seen {
                NodeEvent::Sent(message) if is_beyond(promised(message), life.left) => {
                    if messages.has_arrived(message.number) {
                        break;
                    }
                    *seen = NodeEvent::State;
                }
                // Pre-vote messages do not give their sender's term.
                NodeEvent::Sent(message) => message.term = message.term.min(life.left.current_term),
                NodeEvent::Crashed | NodeEvent::Restarted | NodeEvent::Wiped => break,
                NodeEvent::State | NodeEvent::Received(_) => {}
            }
            state.durable = false;
        }
    }
}

/// In a trace without messages, the elections show which votes other nodes have learnt of.
struct ElectionHistory {
    /// For each term and candidate: its voters, and `true` if it won.
    candidacies: BTreeMap<(Term, NodeId), (NodeSet, bool)>,
}

impl ElectionHistory {
    fn of(events: &[Observation]) -> Self {
        let mut candidacies: BTreeMap<_, (NodeSet, bool)> = BTreeMap::new();
        for event in events {
            let Observed::Node { node, state, .. } = &event.what else {
                continue;
            };
            let leads = state.role == ObservedRole::Leader;
            if let Some(candidate) = leads.then_some(*node).or(state.hard_state.voted_for) {
                let candidacy = (state.hard_state.current_term, candidate);
                let (voters, has_won) = candidacies.entry(candidacy).or_default();
                voters.insert(*node);
                *has_won |= leads;
            }
        }
        Self { candidacies }
    }

    /// `true` if another node voted for this candidate, or if a leader needed this node's vote.
    fn reveals(&self, node: NodeId, state: &NodeState) -> bool {
        let leads = state.role == ObservedRole::Leader;
        let Some(candidate) = leads.then_some(node).or(state.hard_state.voted_for) else {
            return false;
        };
        let candidacy = self
            .candidacies
            .get(&(state.hard_state.current_term, candidate));
        let (mut others, has_won) = candidacy.copied().unwrap_or_default();
        others.remove(node);
        if candidate == node {
            !others.is_empty() || leads && state.configuration.electorate().len() > 1
        } else {
            has_won && !state.configuration.is_quorum(others)
        }
    }
}

/// The term and vote that a message reveals. The sender's memory may be ahead, because the message
/// waited for the disk.
const fn promised(message: &ObservedMessage) -> HardState {
    let voted_for = match message.says {
        MessageSummary::RequestVoteReply { granted: true } => Some(message.to),
        // A candidate or leader has voted for itself.
        MessageSummary::RequestVote { .. }
        | MessageSummary::AppendEntries { .. }
        | MessageSummary::InstallSnapshot { .. }
        | MessageSummary::TimeoutNow => Some(message.from),
        _ => None,
    };
    let current_term = match message.says {
        MessageSummary::PreVote { campaign_term, .. } => Term(campaign_term.0.saturating_sub(1)),
        // A pre-vote promises nothing.
        MessageSummary::PreVoteReply { .. } => Term(0),
        _ => message.term,
    };
    HardState {
        current_term,
        voted_for,
    }
}

/// `true` if `left` has lost the term or the vote of `was`.
fn is_beyond(was: HardState, left: HardState) -> bool {
    let voted_otherwise = was.voted_for.is_some() && was.voted_for != left.voted_for;
    was.current_term > left.current_term
        || (was.current_term == left.current_term && voted_otherwise)
}
