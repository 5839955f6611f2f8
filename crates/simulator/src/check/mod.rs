//! Checks every run: the safety properties and the linearizability of the client history after each event, and liveness
//! when the run ends.
//!
//! A [`Monitor`] watches a world from outside. It sees everything, and the nodes never see it. It remembers the leader
//! of each term and the entries stored and committed at each index, and spends O(1) amortised time per event.

mod certificate;
mod committed;
mod count;
mod detail;
mod effects;
mod exemption;
mod guarantee;
mod history;
mod indices;
mod linearizability;
mod liveness;
mod logs;
mod monitor;
mod node_map;
mod property;
mod snapshots;
mod suspects;
mod terms;

pub use committed::{CommittedEntries, TermPrefix};
pub use count::{Count, QuorumSize};
pub use detail::Detail;
pub use exemption::LivenessExemption;
pub use guarantee::Guarantee;
pub use linearizability::{
    ClientHistory, Contradiction, Disproof, Linearizability, NotLinearizable, Precedence,
};
pub use liveness::failed_trial;
pub use logs::keepers;
pub use monitor::Monitor;
pub use property::{Property, Violation};
pub use suspects::Suspects;
