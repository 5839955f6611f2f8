//! The sender of an operation. Its kind decides its way to the servers, its name, and its place in a picture.

use std::sync::Arc;

use flotilla_raft::NodeId;
use flotilla_text::i18n::{Lang, say};

use super::kv::ClientId;
use super::{ClientLetter, World};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Sender {
    /// The proxy looks for a server on behalf of the client with this name.
    Proxy(Arc<str>),
    /// The client with this name asks one server, and accepts its refusal.
    Direct(Arc<str>, NodeId),
    /// The client of a lesson has no place in the network, and reaches every server.
    Lesson {
        /// Its reads go through the proxy, unless they name a server.
        uses_proxy: bool,
    },
    /// One of the lab's clients, which shares the links of this server.
    Beside(NodeId, ClientLetter),
}

impl Sender {
    /// The name that follows the word "client": `A` or `c1`. The client of a lesson has none.
    pub fn name(&self) -> Option<String> {
        match self {
            Self::Proxy(name) | Self::Direct(name, _) => Some(name.to_string()),
            Self::Lesson { .. } => None,
            Self::Beside(_, letter) => Some(letter.to_string()),
        }
    }

    /// The client within a sentence: "client A", "your client" or "c1".
    pub fn label(&self, lang: Lang) -> String {
        match self {
            Self::Proxy(name) | Self::Direct(name, _) => name.to_string(),
            Self::Lesson { .. } => say!(
                lang,
                /// The client of a request that the user has sent. It stands alone, or after "from", "of" or "by".
                "your client"
            ),
            Self::Beside(_, letter) => say!(lang, "client {letter}", letter),
        }
    }

    /// The server whose links it shares. All other senders stand outside the network.
    pub const fn place(&self) -> Option<NodeId> {
        match self {
            Self::Beside(server, _) => Some(*server),
            Self::Proxy(_) | Self::Direct(..) | Self::Lesson { .. } => None,
        }
    }

    /// `true` if the proxy chooses the servers and hears their replies.
    pub const fn uses_proxy(&self) -> bool {
        match self {
            Self::Proxy(_) => true,
            Self::Lesson { uses_proxy } => *uses_proxy,
            Self::Direct(..) | Self::Beside(..) => false,
        }
    }

    /// `true` if a person has sent the operation, as a `request`.
    pub const fn is_by_hand(&self) -> bool {
        match self {
            Self::Lesson { .. } | Self::Beside(..) => true,
            Self::Proxy(_) | Self::Direct(..) => false,
        }
    }
}

impl World {
    /// `None` if the run has no such operation, or has forgotten it.
    pub fn sender(&self, operation: u64) -> Option<Sender> {
        if let Some(client) = self.lab_client_of(operation) {
            return Some(Sender::Beside(client.beside, client.letter));
        }

        let record = self.operation(operation)?;
        let client = self.client(record.client)?;
        let name = client.name();
        Some(match record.direct {
            _ if client.is_for_requests => Sender::Lesson {
                uses_proxy: record.direct.is_none() && record.operation.is_read(),
            },
            Some(server) => Sender::Direct(name.clone(), server),
            None => Sender::Proxy(name.clone()),
        })
    }

    /// [`Sender::name`] for a client that [`Self::sender_of`] has returned.
    pub fn sender_name(&self, id: ClientId) -> Option<String> {
        match self.client(id)? {
            client if client.is_for_requests => Some(self.letter_of_session(id)?.to_string()),
            client => Some(client.name().to_string()),
        }
    }

    /// `true` once the run has an operation that is not [by hand](Sender::is_by_hand).
    pub fn has_scripted_sender(&self) -> bool {
        let mut clients = (0..).map_while(|id| self.client(ClientId(id)));
        clients.any(|client| client.has_asked() && !client.is_for_requests)
    }
}
