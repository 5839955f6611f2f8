//! What was on a disk when its node stopped. A node tells its term and vote when it has them in memory; a
//! crash may lose them as long as nobody can have learnt of them. Then they were never promised, and what
//! was to be sent in that state was never sent.

use crate::raft::{HardState, Term};
use crate::sim::{NodeEvent, Observation, Observed, ObservedMessage, Says};

use super::messages::Messages;

/// A life of a node that is over: its events, by their places, and what the disk had at its end.
#[derive(Debug)]
pub(super) struct Life {
    pub(super) events: Vec<usize>,
    pub(super) left: HardState,
}

/// Takes back what was not on the disks.
pub(super) fn settle(lives: &[Life], events: &mut [Observation], messages: &Messages) {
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
                // Of some it is not told in which term they were written.
                NodeEvent::Sent(message) => message.term = message.term.min(life.left.current_term),
                NodeEvent::Crashed | NodeEvent::Restarted | NodeEvent::Wiped => break,
                NodeEvent::State | NodeEvent::Received(_) => {}
            }
            state.durable = false;
        }
    }
}

/// What others learn from a message of its sender's term and vote. It may be older than what the sender has in
/// memory: a message waits for the disk, and the sender goes on.
const fn promised(message: &ObservedMessage) -> HardState {
    let voted_for = match message.says {
        Says::RequestVoteReply { granted: true } => Some(message.to),
        // Whoever campaigns or leads has voted for itself.
        Says::RequestVote { .. }
        | Says::AppendEntries { .. }
        | Says::InstallSnapshot { .. }
        | Says::TimeoutNow => Some(message.from),
        _ => None,
    };
    let current_term = match message.says {
        Says::PreVote { campaign_term, .. } => Term(campaign_term.0.saturating_sub(1)),
        // It only says what would be.
        Says::PreVoteReply { .. } => Term(0),
        _ => message.term,
    };
    HardState {
        current_term,
        voted_for,
    }
}

/// Whether a node that was in that state has lost it, if that is what is left.
fn is_beyond(was: HardState, left: HardState) -> bool {
    let voted_otherwise = was.voted_for.is_some() && was.voted_for != left.voted_for;
    was.current_term > left.current_term
        || (was.current_term == left.current_term && voted_otherwise)
}
