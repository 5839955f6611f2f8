//! The things that happen in an event, and that the released [`Happening`](super::Happening) has no variant for.

use flotilla_raft::{NodeId, Span};

use super::{ClientEvent, World};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum AddedEvent {
    Client(ClientEvent),
    /// The client beside this server will not get its next result.
    WillLoseReply(NodeId),
    /// A step has given the server's running election timeout this length.
    TimeoutChosen(NodeId, Span),
}

impl World {
    /// The effects of the last event that are no happenings.
    pub fn added_events(&self) -> &[AddedEvent] {
        &self.added
    }

    /// The effects of the last event on the lab's clients.
    pub fn client_events(&self) -> impl Iterator<Item = &ClientEvent> {
        self.added.iter().filter_map(|event| match event {
            AddedEvent::Client(event) => Some(event),
            AddedEvent::WillLoseReply(_) | AddedEvent::TimeoutChosen(..) => None,
        })
    }

    pub(super) fn emit_at_client(&mut self, event: ClientEvent) {
        self.added.push(AddedEvent::Client(event));
    }
}
