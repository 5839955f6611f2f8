//! The client from which the form sends.

use flotilla_raft::NodeId;

#[derive(Clone, Copy)]
pub(crate) struct ClientChoice {
    pub(crate) beside: NodeId,
    /// The user has asked for a client where the run has none yet. Any other choice lapses if *Undo* removes its client.
    pub(crate) is_new: bool,
}
