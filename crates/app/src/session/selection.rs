//! The thing that the user has selected.

use flotilla_explain::state::Subject;
use flotilla_raft::{LogIndex, NodeId};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Selection {
    /// The presence or absence of a leader.
    Leader,
    Node(NodeId),
    Entry {
        node: NodeId,
        index: LogIndex,
    },
    /// By its number within the run.
    Message(u64),
    /// By its number within the run.
    Operation(u64),
}

impl Selection {
    /// Returns a text that differs for each selection.
    pub fn key(self) -> String {
        let (kind, node, number) = match self {
            Self::Leader => ('l', 0, 0),
            Self::Node(node) => ('n', node.number(), 0),
            Self::Entry { node, index } => ('e', node.number(), index.0),
            Self::Message(id) => ('m', 0, id),
            Self::Operation(number) => ('o', 0, number),
        };
        format!("{kind}{node} {number}")
    }

    pub const fn node(self) -> Option<NodeId> {
        match self {
            Self::Node(node) => Some(node),
            _ => None,
        }
    }

    pub const fn message(self) -> Option<u64> {
        match self {
            Self::Message(id) => Some(id),
            _ => None,
        }
    }

    pub const fn operation(self) -> Option<u64> {
        match self {
            Self::Operation(number) => Some(number),
            _ => None,
        }
    }

    pub const fn entry(self) -> Option<(NodeId, LogIndex)> {
        match self {
            Self::Entry { node, index } => Some((node, index)),
            _ => None,
        }
    }
}

impl From<Selection> for Subject {
    fn from(selection: Selection) -> Self {
        match selection {
            Selection::Leader => Self::Leader,
            Selection::Node(node) => Self::Node(node),
            Selection::Entry { node, index } => Self::Entry { node, index },
            Selection::Message(id) => Self::Message(id),
            Selection::Operation(number) => Self::Operation(number),
        }
    }
}
