//! The settings of the whole cluster, as the panel *Settings* shows and changes them.

/// A section of the panel.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SettingsSubject {
    Elections,
    Clients,
    Network,
    Storage,
    Replication,
    /// The load and the random faults.
    Activities,
}
