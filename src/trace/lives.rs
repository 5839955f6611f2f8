//! Derives the term and vote that were on a disk when its node crashed. A line shows them in
//! memory. A crash may lose them as long as no other node has learnt of them; they were then no
//! promise, and the messages that waited for the disk never left.

use crate::raft::{HardState, Term};
use crate::sim::{NodeEvent, Observation, Observed, ObservedMessage, Says};

use super::messages::MessageMatcher;

/// The time from a node's start to its crash: the positions of its events, and the disk at its end.
#[derive(Debug)]
pub(super) struct Life {
    pub(super) events: Vec<usize>,
    pub(super) left: HardState,
}

/// Marks the states that never reached a disk, and removes the messages that waited for them.
pub(super) fn settle(lives: &[Life], events: &mut [Observation], messages: &MessageMatcher) {
    for life in lives {
        for &place in life.events.iter().rev() {
            let Observed::Node { seen, state, .. } = &mut events[place].what else {
                continue;
            };
            if !is_beyond(state.hard_state, life.left) {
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

/// The term and vote that a message reveals. The sender's memory may be ahead, because the message
/// waited for the disk.
const fn promised(message: &ObservedMessage) -> HardState {
    let voted_for = match message.says {
        Says::RequestVoteReply { granted: true } => Some(message.to),
        // A candidate or leader has voted for itself.
        Says::RequestVote { .. }
        | Says::AppendEntries { .. }
        | Says::InstallSnapshot { .. }
        | Says::TimeoutNow => Some(message.from),
        _ => None,
    };
    let current_term = match message.says {
        Says::PreVote { campaign_term, .. } => Term(campaign_term.0.saturating_sub(1)),
        // A pre-vote promises nothing.
        Says::PreVoteReply { .. } => Term(0),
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
