//! The types of an inspection: groups of fields with values.

use flotilla_explain::state::Subject;
use flotilla_raft::{Configuration, LogIndex, NodeId, NodeSet, Span, Term, Time};
use serde::Serialize;

use super::json;

#[derive(Clone, PartialEq, Debug)]
pub struct Inspection {
    pub subject: Subject,
    pub groups: Vec<FieldGroup>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct FieldGroup {
    pub name: GroupName,
    /// Has at least one field.
    pub fields: Vec<Field>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GroupName {
    /// A node's persistent state (Figure 2).
    Persistent,
    /// A node's volatile state (Figure 2).
    Volatile,
    /// A leader's volatile state (Figure 2).
    Leader,
    /// A node's role, and the votes for it.
    Role,
    /// The part of a node's persistent state that is on disk.
    Disk,
    /// A node's clock and timers.
    Timers,
    /// A node's last snapshot (§7).
    Snapshot,
    /// The configuration that a node uses (§6).
    Configuration,
    /// A leader's lease, or a follower's promise to respect one (dissertation §6.4.1).
    Lease,
    /// The client requests that wait at a node.
    Requests,
    /// A node's state machine.
    Machine,
    /// A message's kind, sender, receiver and term.
    Message,
    /// The other fields of a message.
    Body,
    /// A message's way over the network.
    Transit,
    Entry,
    /// The copies of an entry on all nodes.
    Copies,
    Operation,
    /// The outcome of an operation.
    Outcome,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Field {
    /// The name in the paper or the code.
    pub name: &'static str,
    pub value: FieldValue,
}

#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(untagged)]
pub enum FieldValue {
    None,
    Flag(bool),
    Number(u64),
    /// The digits of a number with decimals.
    #[serde(serialize_with = "json::decimal")]
    Decimal(String),
    Term(Term),
    Index(LogIndex),
    Time(Time),
    Span(Span),
    /// A term of the code, such as a role or a kind of message. The page translates it.
    Word(&'static str),
    /// A text with a user's words.
    Text(String),
    Node(NodeId),
    Nodes(NodeSet),
    Members(Configuration),
    #[serde(serialize_with = "json::entry")]
    Entry(NodeId, LogIndex),
    /// The number of a message.
    Message(u64),
    /// The number of an operation.
    Operation(u64),
    /// The number of an event; 0 stands for the start of the run.
    Event(u64),
    #[serde(serialize_with = "json::fields")]
    Fields(Vec<Field>),
    /// A row for each node. All rows have the same field names.
    #[serde(serialize_with = "json::table")]
    Table(Vec<(NodeId, Vec<Field>)>),
    List(Vec<Self>),
}

impl Field {
    pub(super) fn new(name: &'static str, value: impl Into<FieldValue>) -> Self {
        let value = value.into();
        Self { name, value }
    }
}

impl GroupName {
    pub(super) const fn with(self, fields: Vec<Field>) -> FieldGroup {
        FieldGroup { name: self, fields }
    }
}

macro_rules! values {
    ($($of:ty => $kind:ident),+ $(,)?) => {
        $(impl From<$of> for FieldValue {
            fn from(value: $of) -> Self {
                Self::$kind(value)
            }
        })+
    };
}

values!(
    bool => Flag,
    u64 => Number,
    Term => Term,
    LogIndex => Index,
    Time => Time,
    Span => Span,
    &'static str => Word,
    String => Text,
    NodeId => Node,
    NodeSet => Nodes,
    Configuration => Members,
    Vec<Field> => Fields,
    Vec<Self> => List,
);

impl From<usize> for FieldValue {
    fn from(value: usize) -> Self {
        Self::Number(value as u64)
    }
}

impl From<u32> for FieldValue {
    fn from(value: u32) -> Self {
        Self::Number(value.into())
    }
}

impl<T: Into<Self>> From<Option<T>> for FieldValue {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::None, Into::into)
    }
}
