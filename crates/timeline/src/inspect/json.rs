//! Writes an inspection as JSON for the clipboard. Equal inspections give equal texts.

use flotilla_explain::state::Subject;
use flotilla_raft::{LogIndex, NodeId};
use serde::ser::{Error, SerializeMap};
use serde::{Serialize, Serializer};
use serde_json::value::RawValue;

use super::value::{Field, GroupName, Inspection};

impl Inspection {
    /// Writes one field on each line. Times and spans are in microseconds.
    pub fn to_json(&self) -> String {
        serde_json::to_string_pretty(self).expect("the names of all fields are texts") + "\n"
    }
}

impl Serialize for Inspection {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut object = serializer.serialize_map(None)?;
        match &self.subject {
            Subject::Node(node) => object.serialize_entry("node", node)?,
            Subject::Entry { node, index } => {
                object.serialize_entry("node", node)?;
                object.serialize_entry("index", index)?;
            }
            Subject::Message(id) => object.serialize_entry("message", id)?,
            Subject::Operation(number) => object.serialize_entry("operation", number)?,
            Subject::Leader | Subject::Vote { .. } => {}
        }
        for group in &self.groups {
            object.serialize_entry(group.name.key(), &FieldsObject(&group.fields))?;
        }
        object.end()
    }
}

/// Writes fields as an object.
struct FieldsObject<'f>(&'f [Field]);

impl Serialize for FieldsObject<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        fields(self.0, serializer)
    }
}

pub(super) fn fields<S: Serializer>(fields: &[Field], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(fields.iter().map(|field| (field.name, &field.value)))
}

pub(super) fn table<S: Serializer>(
    rows: &[(NodeId, Vec<Field>)],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_map(
        rows.iter()
            .map(|(node, fields)| (node, FieldsObject(fields))),
    )
}

pub(super) fn entry<S: Serializer>(
    node: &NodeId,
    index: &LogIndex,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let mut object = serializer.serialize_map(Some(2))?;
    object.serialize_entry("node", node)?;
    object.serialize_entry("index", index)?;
    object.end()
}

pub(super) fn decimal<S: Serializer>(written: &str, serializer: S) -> Result<S::Ok, S::Error> {
    let number = RawValue::from_string(written.to_owned()).map_err(S::Error::custom)?;
    number.serialize(serializer)
}

impl GroupName {
    /// The name in JSON.
    pub const fn key(self) -> &'static str {
        match self {
            Self::Persistent => "persistentState",
            Self::Volatile => "volatileState",
            Self::Leader => "leaderState",
            Self::Role => "role",
            Self::Disk => "disk",
            Self::Timers => "timers",
            Self::Snapshot => "snapshot",
            Self::Configuration => "configuration",
            Self::Lease => "lease",
            Self::Requests => "requests",
            Self::Machine => "stateMachine",
            Self::Message => "head",
            Self::Body => "body",
            Self::Transit => "transit",
            Self::Entry => "entry",
            Self::Copies => "copies",
            Self::Operation => "request",
            Self::Outcome => "outcome",
        }
    }
}
