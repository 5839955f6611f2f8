//! Explains a message: its purpose, its effect when it arrives, or the reason for its loss.

use flotilla_raft::{Input, NodeId, Rule, Term, Time, VoteRefusal};
use flotilla_simulator::sim::{EventId, MessageHead, World};

use crate::observed::{Loss, Witness, dry_run};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MessageWhy {
    UnderWay {
        message: MessageHead,
        /// The reason, if it refuses a vote.
        refusal: Option<VoteRefusal>,
        /// The event in which it was sent.
        cause: EventId,
        fate: MessageForecast,
    },
    Lost {
        loss: Loss,
        /// The reason, if it refused a vote.
        refusal: Option<VoteRefusal>,
    },
}

/// The end of a message's way, if nothing else happens before.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MessageForecast {
    /// The network loses it.
    Dies { at: Time },
    /// It is lost, because its receiver is down.
    ReceiverDown { at: Time },
    /// It waits, because its receiver is paused.
    ReceiverPaused,
    Arrives {
        at: Time,
        /// The receiver's term now.
        term: Term,
        /// The rules that would fire, in order.
        rules: Vec<Rule>,
        /// `true` if the receiver would start its election timer again.
        resets_timer: bool,
        /// Number of messages that the receiver would send.
        answers: usize,
    },
    /// The trace has not told yet.
    Unseen,
}

/// Explains a message; `None` if it is neither on its way nor among the last that were lost.
pub(super) fn message_why(world: &World, witness: &Witness, id: u64) -> Option<MessageWhy> {
    let Some(flight) = world.message(id) else {
        let loss = witness.loss(id)?;
        let refusal = witness.refusal(loss.message);
        return Some(MessageWhy::Lost { loss, refusal });
    };
    let message = flight.head();
    Some(MessageWhy::UnderWay {
        message,
        refusal: witness.refusal(message),
        cause: flight.cause(),
        fate: fate(world, id, message.to)?,
    })
}

fn fate(world: &World, id: u64, to: NodeId) -> Option<MessageForecast> {
    let flight = world.message(id)?;
    if world.is_trace() {
        return Some(MessageForecast::Unseen);
    }
    if let Some(at) = flight.lost_at() {
        return Some(MessageForecast::Dies { at });
    }

    let server = world.server(to)?;
    let at = flight.arrives();
    let Some(node) = server.node() else {
        return Some(MessageForecast::ReceiverDown { at });
    };
    if server.is_paused() {
        return Some(MessageForecast::ReceiverPaused);
    }

    let input = Input::Message(flight.message().clone());
    let reaction = dry_run::step(world, to, at.max(world.now()), input)?;
    Some(MessageForecast::Arrives {
        at,
        term: node.current_term(),
        rules: reaction.rules,
        resets_timer: reaction.resets_timer,
        answers: reaction.messages.len(),
    })
}
