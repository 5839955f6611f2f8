//! An action at one of the lab's clients. Its step names only a place or a number, and the run knows who and what that is.

use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::{ClientLetter, Happening, OperationStep, World};
use flotilla_text::i18n::{Lang, say};

use super::{EventLine, TheClient, WriteName, on_one_line};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClientDeed {
    Sends(ClientLetter, Operation),
    Retries(ClientLetter, Operation),
    LosesReply(ClientLetter),
}

impl ClientDeed {
    /// The world's last event must be an action.
    pub fn of_event(world: &World) -> Option<Self> {
        match *world.happenings().first()? {
            Happening::WillLoseReply(beside) => Some(Self::LosesReply(world.letter_beside(beside))),
            Happening::Operation {
                number,
                step: OperationStep::Asked(_),
            } => Self::of_request(number, world),
            Happening::Operation {
                number,
                step: OperationStep::Retried,
            } => Self::of_retry(number, world),
            _ => None,
        }
    }

    pub(crate) fn of_retry(number: u64, world: &World) -> Option<Self> {
        let client = TheClient::of(number, world).0?;
        Some(Self::Retries(
            client,
            world.operation(number)?.operation.clone(),
        ))
    }

    pub(crate) fn of_request(number: u64, world: &World) -> Option<Self> {
        let client = TheClient::of(number, world).0?;
        Some(Self::Sends(
            client,
            world.operation(number)?.operation.clone(),
        ))
    }

    pub fn into_line(self) -> EventLine {
        EventLine::of_texts(move |lang| self.text(lang))
    }

    /// The words for a list of actions, like those of a verb.
    pub fn text(&self, lang: Lang) -> String {
        match self {
            Self::Sends(client, operation) => {
                let what = on_one_line(&operation.text(lang));
                say!(lang, "{what} as client {client}", what, client)
            }
            Self::Retries(client, write) => {
                let write = WriteName::of(write);
                say!(lang, "retry {write} as client {client}", write, client)
            }
            Self::LosesReply(client) => {
                say!(lang, "lose the next reply to client {client}", client)
            }
        }
    }

    pub(crate) fn say(&self, is_by_user: bool, lang: Lang) -> String {
        let what = |operation: &Operation| on_one_line(&operation.text(lang));
        match (self, is_by_user) {
            (Self::Sends(client, write @ Operation::Put { .. }), true) => {
                say!(
                    lang,
                    "You wrote {write} as client {client}.",
                    write = WriteName::of(write),
                    client
                )
            }
            (Self::Sends(client, Operation::Get { key }), true) => {
                say!(
                    lang,
                    "You read {key} as client {client}.",
                    key = on_one_line(key),
                    client
                )
            }
            (Self::Sends(client, operation), true) => {
                say!(
                    lang,
                    "You sent “{what}” as client {client}.",
                    what = what(operation),
                    client
                )
            }
            (Self::Sends(client, operation), false) => {
                say!(
                    lang,
                    "Client {client} sends “{what}”.",
                    client,
                    what = what(operation)
                )
            }
            (Self::Retries(client, write), true) => {
                say!(
                    lang,
                    "You retried {write} as client {client}.",
                    write = WriteName::of(write),
                    client
                )
            }
            (Self::Retries(client, write), false) => {
                say!(
                    lang,
                    "Client {client} retries {write}.",
                    client,
                    write = WriteName::of(write)
                )
            }
            (Self::LosesReply(client), true) => {
                say!(
                    lang,
                    "You made the network lose the next reply to client {client}.",
                    client
                )
            }
            (Self::LosesReply(client), false) => {
                say!(
                    lang,
                    "The network will lose the next result on its way to client {client}.",
                    client
                )
            }
        }
    }
}
