//! The operations of clients, and the store's responses.

use std::fmt;
use std::sync::Arc;

use flotilla_raft::{LogIndex, Time};
use flotilla_text::i18n::{Lang, say};
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct ClientId(pub u32);

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Operation {
    Put {
        key: Arc<str>,
        value: Arc<str>,
    },
    /// Goes through the log only with the setting `reads = "log"`.
    Get {
        key: Arc<str>,
    },
    Delete {
        key: Arc<str>,
    },
    /// Compare-and-set: sets the key only if it has the expected value.
    Cas {
        key: Arc<str>,
        /// Empty if the key must be absent.
        expect: Arc<str>,
        value: Arc<str>,
    },
}

impl Operation {
    /// The operation for readers: `write x=1`, `read x`. `to_string()` has the words of the file formats.
    pub fn text(&self, lang: Lang) -> String {
        match self {
            Self::Put { key, value } => say!(lang, "write {key}={value}", key, value),
            Self::Get { key } => say!(lang, "read {key}", key),
            Self::Delete { key } => say!(lang, "delete {key}", key),
            Self::Cas { key, expect, value } if expect.is_empty() => say!(
                lang,
                /// A compare-and-set, which writes only if the key has no value.
                "{key}={value} if empty",
                key,
                value
            ),
            Self::Cas { key, expect, value } => say!(
                lang,
                /// A compare-and-set, which writes only if the key has the expected value.
                "{key}={value} if it is {expect}",
                key,
                value,
                expect
            ),
        }
    }

    pub fn key(&self) -> &Arc<str> {
        match self {
            Self::Put { key, .. }
            | Self::Get { key }
            | Self::Delete { key }
            | Self::Cas { key, .. } => key,
        }
    }

    pub const fn is_read(&self) -> bool {
        matches!(self, Self::Get { .. })
    }
}

impl fmt::Display for Operation {
    /// Writes `put x=1`, `get x`, `delete x` or `cas x 1→2`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Put { key, value } => write!(f, "put {key}={value}"),
            Self::Get { key } => write!(f, "get {key}"),
            Self::Delete { key } => write!(f, "delete {key}"),
            Self::Cas { key, expect, value } => write!(f, "cas {key} {expect}→{value}"),
        }
    }
}

/// An operation as the log carries it, with the session that recognises retries.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Command {
    /// The client, and the number of the operation in its session. `None` for entries of a given
    /// starting state, which no client requested.
    pub session: Option<(ClientId, u64)>,
    /// The time at which the client opened its session. Client and time identify the session.
    pub opened: Time,
    /// The clock of the leader that appended the command.
    pub stamp: Time,
    /// The index at which that leader already had the same request.
    pub retry_of: Option<LogIndex>,
    pub operation: Operation,
}

impl Command {
    /// `true` if both are the same operation of the same session.
    pub fn is_same_request(&self, other: &Self) -> bool {
        self.session.is_some() && (self.session, self.opened) == (other.session, other.opened)
    }
}

/// Logs, messages and disks share one copy of each command.
pub type SharedCommand = Arc<Command>;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Response {
    Done,
    /// The result of a read; `None` if the key is absent.
    Value(Option<Arc<str>>),
    /// Compare-and-set found this value instead; `None` if the key is absent.
    Mismatch(Option<Arc<str>>),
}
