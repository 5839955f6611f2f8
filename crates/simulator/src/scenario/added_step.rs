//! The steps that the released [`Verb`] has no variant for.
//!
//! [`Verb::Ask`] pairs any verb with a server, and a file can put only a membership change inside. Around any other
//! verb, it therefore stands for an [`AddedStep`] at that server. Only this module knows that. All other code matches on
//! [`Verb::kind`].

use flotilla_raft::Span;
use flotilla_text::i18n::{Lang, say};

use super::Target;
use super::script::{InFlight, NodeSelector, Verb};
use crate::sim::kv::Operation;

/// What a step does.
#[derive(Clone, PartialEq, Debug)]
pub enum StepKind<'v> {
    /// An `Ask` here is a membership change.
    Released(&'v Verb),
    Added(AddedStep<'v>),
}

/// A task cannot name these steps, so it never allows them.
#[derive(Clone, PartialEq, Debug)]
pub enum AddedStep<'v> {
    /// The client beside a server sends an operation.
    Request {
        beside: NodeSelector,
        operation: &'v Operation,
    },
    /// The network loses the next result on its way to the client beside a server. Refusals pass.
    LoseReply { beside: NodeSelector },
    /// Places a client beside a server, unless one stands there. That is no event.
    PlaceClient { beside: NodeSelector },
    /// Gives the running election timeout another length: on the server's clock, and from its last reset.
    Timer { node: NodeSelector, lasts: Span },
}

impl AddedStep<'_> {
    pub const BESIDE: &'static str = "beside";
    pub const LOSE_REPLY: &'static str = "lose_reply";
    pub const CLIENT_BESIDE: &'static str = "client_beside";
    pub const TIMER: &'static str = "timer";

    /// The key that marks the step in a file.
    pub(super) const fn name(&self) -> &'static str {
        match self {
            Self::Request { .. } => Self::BESIDE,
            Self::LoseReply { .. } => Self::LOSE_REPLY,
            Self::PlaceClient { .. } => Self::CLIENT_BESIDE,
            Self::Timer { .. } => Self::TIMER,
        }
    }

    pub(super) fn text(&self, lang: Lang) -> String {
        match self {
            Self::Request { operation, .. } => operation.text(lang),
            Self::LoseReply { .. } => say!(lang, "lose the next reply"),
            Self::PlaceClient { beside } => {
                say!(lang, "place a client beside {server}", server = beside)
            }
            Self::Timer { node, lasts } => say!(
                lang,
                "set the timeout of {server} to {duration}",
                server = node,
                duration = lasts
            ),
        }
    }
}

impl From<AddedStep<'_>> for Verb {
    fn from(step: AddedStep<'_>) -> Self {
        let (server, inner) = match step {
            AddedStep::Request { beside, operation } => (
                beside,
                Self::Request {
                    operation: operation.clone(),
                    node: None,
                },
            ),
            AddedStep::LoseReply { beside } => (beside, Self::Drop(InFlight::default())),
            AddedStep::PlaceClient { beside } => (beside, Self::Heal(None)),
            AddedStep::Timer { node, lasts } => (node, Self::Delay(InFlight::default(), lasts)),
        };
        Self::Ask {
            leader: server,
            change: Box::new(inner),
        }
    }
}

/// Reads the two parts of an `Ask`. Returns `None` for a membership change.
const fn added_step(server: NodeSelector, inner: &Verb) -> Option<AddedStep<'_>> {
    Some(match *inner {
        Verb::Request {
            ref operation,
            node: None,
        } => AddedStep::Request {
            beside: server,
            operation,
        },
        Verb::Drop(_) => AddedStep::LoseReply { beside: server },
        Verb::Heal(None) => AddedStep::PlaceClient { beside: server },
        Verb::Delay(_, lasts) => AddedStep::Timer {
            node: server,
            lasts,
        },
        _ => return None,
    })
}

/// The part of an `Ask` that names nodes: the server of an added step, or else those of the membership change.
pub(super) const fn target_of_ask<'v>(
    server: &'v mut NodeSelector,
    inner: &'v mut Verb,
) -> Target<'v> {
    if added_step(*server, inner).is_some() {
        Target::Node(server)
    } else {
        inner.target()
    }
}

impl Verb {
    pub const fn kind(&self) -> StepKind<'_> {
        if let Self::Ask { leader, change } = self
            && let Some(step) = added_step(*leader, change)
        {
            return StepKind::Added(step);
        }
        StepKind::Released(self)
    }

    /// The membership change that the step makes, whichever server it asks for that.
    pub fn membership_change(&self) -> Option<&Self> {
        let StepKind::Released(verb) = self.kind() else {
            return None;
        };
        match verb {
            Self::Ask { change, .. } => Some(change),
            Self::Add(_) | Self::AddLearner(_) | Self::Remove(_) | Self::Members(_) => Some(verb),
            _ => None,
        }
    }

    /// `true` for a step at one of the lab's clients.
    pub const fn is_client_step(&self) -> bool {
        let StepKind::Added(step) = self.kind() else {
            return false;
        };
        match step {
            AddedStep::Request { .. }
            | AddedStep::LoseReply { .. }
            | AddedStep::PlaceClient { .. } => true,
            AddedStep::Timer { .. } => false,
        }
    }

    pub const fn cuts_network(&self) -> bool {
        let StepKind::Added(step) = self.kind() else {
            return matches!(self, Self::Partition(_) | Self::Cut(_) | Self::Isolate(_));
        };
        match step {
            AddedStep::Request { .. }
            | AddedStep::LoseReply { .. }
            | AddedStep::PlaceClient { .. }
            | AddedStep::Timer { .. } => false,
        }
    }

    /// `false` for a step that makes no event, and so belongs in no list of actions.
    pub fn is_action(&self) -> bool {
        let StepKind::Added(step) = self.kind() else {
            return !matches!(self, Self::Expect(_));
        };
        match step {
            AddedStep::Request { .. } | AddedStep::LoseReply { .. } | AddedStep::Timer { .. } => {
                true
            }
            AddedStep::PlaceClient { .. } => false,
        }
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
