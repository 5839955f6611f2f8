//! Lists every field of a node, an entry, a message or an operation, with the names of the paper and of the code.
//!
//! [`inspect`] makes an [`Inspection`] of a [`World`] at one moment. Two inspections can be compared with [`changes`],
//! and each has a JSON form ([`Inspection::to_json`]). [`EntryHistory`] and [`MessageHistory`] replay a part of the run
//! to find what happened to an entry or a message, and the [`Rpc`] that a message belongs to.

mod changes;
mod entry;
mod entry_history;
mod json;
mod message;
mod message_history;
mod node;
mod operation;
mod rpc;
mod value;

pub use changes::{FieldChange, changes};
pub use entry_history::{EntryHistory, EventTime, Milestones};
use flotilla_explain::observed::Witness;
use flotilla_explain::state::Subject;
use flotilla_simulator::sim::World;
pub use message_history::{MessageFate, MessageHistory};
pub use rpc::{MissingMessage, Rpc, RpcMessage};
pub use value::{Field, FieldGroup, FieldValue, GroupName, Inspection};

/// `witness` must have seen every event of the world. Returns `None` if the subject does not exist now, such as an
/// entry that the log lacks or a delivered message, and for subjects without fields: the leader and votes.
pub fn inspect(world: &World, witness: &Witness, subject: Subject) -> Option<Inspection> {
    let groups = match subject {
        Subject::Node(id) => node::groups(world, world.server(id)?),
        Subject::Entry { node, index } => {
            entry::groups(world, witness, world.server(node)?, index)?
        }
        Subject::Message(id) => message::groups(world, witness, id)?,
        Subject::Operation(number) => operation::groups(world, witness, number)?,
        Subject::Leader | Subject::Vote { .. } => return None,
    };
    Some(Inspection { subject, groups })
}
