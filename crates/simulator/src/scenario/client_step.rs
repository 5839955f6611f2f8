//! The steps at one of the lab's clients: `request` with `beside`, and `lose_reply`.
//!
//! [`Verb`] is released, so it gets no variant for them. But [`Verb::Ask`] pairs any verb with a server, and a file can
//! put only a membership change inside. Around a request or a drop, it therefore means "at the client beside this
//! server". Only this module knows that; all other code asks [`Verb::client_step`].

use super::script::{InFlight, NodeSelector, Verb};
use crate::sim::ClientAction;
use crate::sim::kv::Operation;

#[derive(Clone, PartialEq, Debug)]
pub struct ClientStep {
    pub beside: NodeSelector,
    pub action: ClientAction,
}

impl ClientStep {
    /// The keys that mark these steps in a file. No task can name them, so none allows them.
    pub const BESIDE: &str = "beside";
    pub const LOSE_REPLY: &str = "lose_reply";

    pub fn request(beside: impl Into<NodeSelector>, operation: Operation) -> Verb {
        Verb::Ask {
            leader: beside.into(),
            change: Box::new(Verb::Request {
                operation,
                node: None,
            }),
        }
    }

    pub fn lose_reply(beside: impl Into<NodeSelector>) -> Verb {
        Verb::Ask {
            leader: beside.into(),
            change: Box::new(Verb::Drop(InFlight::default())),
        }
    }

    pub(super) const fn name(&self) -> &'static str {
        match self.action {
            ClientAction::Request(_) => Self::BESIDE,
            ClientAction::LoseReply => Self::LOSE_REPLY,
        }
    }
}

#[doc(hidden)]
impl Verb {
    pub const fn is_client_step(&self) -> bool {
        matches!(self, Self::Ask { change, .. } if matches!(**change, Self::Request { node: None, .. } | Self::Drop(_)))
    }

    pub fn client_step(&self) -> Option<ClientStep> {
        let Self::Ask { leader, change } = self else {
            return None;
        };
        self.is_client_step().then(|| ClientStep {
            beside: *leader,
            action: change
                .operation()
                .cloned()
                .map_or(ClientAction::LoseReply, ClientAction::Request),
        })
    }

    /// The read or write that the step sends, by whichever client.
    pub fn operation(&self) -> Option<&Operation> {
        match self {
            Self::Operation { operation, .. } | Self::Request { operation, .. } => Some(operation),
            Self::Ask { change, .. } => change.operation(),
            _ => None,
        }
    }
}
