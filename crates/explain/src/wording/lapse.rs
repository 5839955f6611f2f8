//! The words for a run in which Flotilla makes no forecast.

use flotilla_raft::NodeId;
use flotilla_text::i18n::catalogue;

catalogue! {
    /// The reason for which Raft's guarantees do not cover a run.
    pub enum Lapse {
        Violation: "Flotilla makes no forecast, because a safety property is already violated.";
        ChangedRule: "Flotilla makes no forecast, because a rule of Raft is changed in this run.";
        LostDisk(server: NodeId): "Flotilla makes no forecast, because {server} has lost the contents of its disk.";
        Recorded: "Flotilla makes no forecast, because this run comes from another program.";
        ImpossibleLogs: "Flotilla makes no forecast, because these logs cannot occur in Raft.";
    }
}
