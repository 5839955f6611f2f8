//! Says in a few words why an operation waits, for a label beside it.

use flotilla_raft::{Refusal, RequestWait};
use flotilla_simulator::sim::LegEnd;
use flotilla_text::i18n::{Lang, say};

use super::{NotTaken, OperationState, OperationWait};
use crate::wording::Say;

impl OperationWait {
    /// The reason in a few words: `S4 is down`.
    pub fn reason(&self, lang: Lang) -> String {
        match &self.state {
            OperationState::Queued { .. } => say!(lang, "behind an earlier operation"),
            OperationState::OnItsWay { answer: true, .. } => {
                say!(lang, "the reply is on its way")
            }
            OperationState::OnItsWay {
                to: LegEnd::Node(node),
                ..
            } => say!(lang, "on its way to {server}", server = node),
            OperationState::AtPausedNode(node) => say!(lang, "{server} is paused", server = node),
            OperationState::AtNode { node, .. } if self.disk_hangs => {
                say!(lang, "the disk of {server} hangs", server = node)
            }
            OperationState::AtNode { node, wait, .. } => match (wait, &self.copies) {
                (RequestWait::Commit { .. }, Some(copies)) => {
                    let count = copies.say(lang);
                    let needs = copies.needs().say(lang);
                    say!(
                        lang,
                        /// `stored` is a number of servers, such as "3 of 5".
                        "{server} knows it is on {stored}, needs {needed}",
                        server = node,
                        stored = count,
                        needed = needs
                    )
                }
                (RequestWait::Commit { .. }, None) => {
                    say!(lang, "waiting at {server}", server = node)
                }
                (RequestWait::OwnTerm { .. }, _) => say!(
                    lang,
                    "{server} has committed nothing in its term yet",
                    server = node
                ),
                (RequestWait::Round { .. }, _) => {
                    say!(lang, "{server} is confirming its leadership", server = node)
                }
                (RequestWait::Forwarded { to: Some(_) }, _) => {
                    say!(lang, "{server} is asking the leader", server = node)
                }
                (RequestWait::Forwarded { to: None }, _) => {
                    say!(lang, "{server} knows of no leader", server = node)
                }
                (RequestWait::Apply { .. }, _) => {
                    say!(lang, "{server} is catching up", server = node)
                }
            },
            OperationState::NotTaken {
                node,
                why: NotTaken::Down,
                ..
            }
            | OperationState::Disconnected { node, .. } => {
                say!(lang, "{server} is down", server = node)
            }
            OperationState::NotTaken { node, .. } => {
                say!(lang, "{server} does not reply", server = node)
            }
            OperationState::AtReplacedLeader { node, .. }
            | OperationState::Refused {
                node,
                refusal: Refusal::NotLeader { .. },
                ..
            } => say!(lang, "{server} is not the leader", server = node),
            OperationState::Refused { node, .. } => {
                say!(lang, "{server} rejects it", server = node)
            }
            OperationState::Abandoned(_) => say!(lang, "outcome unknown"),
            OperationState::WaitsForLeader | OperationState::NoLeaderKnown { .. } => {
                say!(lang, "no leader found yet")
            }
            // The other states do not wait.
            OperationState::OnItsWay { .. }
            | OperationState::Done { .. }
            | OperationState::NotDone(_)
            | OperationState::HandedOver { .. }
            | OperationState::Unknown(_) => say!(lang, "on its way"),
        }
    }

    /// The proxy's plan, which a reply can still change. The stage shows the proxy as a part of the client: `the client plans to try S5`.
    pub fn proxy_next(&self, lang: Lang) -> Option<String> {
        Some(say!(
            lang,
            "the client plans to try {server}",
            server = self.next?
        ))
    }
}

impl Say for LegEnd {
    fn say(&self, lang: Lang) -> String {
        match self {
            Self::Client => say!(lang, "its client"),
            Self::Proxy => say!(lang, "the proxy"),
            Self::Node(node) => node.to_string(),
        }
    }
}
