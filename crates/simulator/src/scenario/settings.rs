//! The settings of a cluster. Each is one entry of [`ALL_SETTINGS`], which the parser, the writer, the hunt and the page's
//! settings panel all use.

use std::ops::RangeInclusive;

use flotilla_raft::{ClockBound, Policy, Span};
use flotilla_text::i18n::{Lang, Text, text};

use self::SettingsSubject::{Clients, Elections, Network, Replication, Storage};
use crate::sim::{Config, Probability, ReadFrom, ReadMode, SpanRange};

#[derive(Clone, Copy, Debug)]
pub struct Setting {
    /// The TOML table that has the key.
    pub table: &'static str,
    pub key: &'static str,
    pub kind: SettingKind,
    pub subject: SettingsSubject,
    /// `None` for a setting that a step changes, that belongs to *Rules*, or that only keeps older files as they were.
    pub label: Option<Text>,
}

/// The type of a setting's value, with access to its field in a [`Config`].
#[derive(Clone, Copy, Debug)]
pub enum SettingKind {
    Switch(fn(&mut Config) -> &mut bool),
    /// A switch between two variants of Raft. It changes the contents of the logs, not only the timing.
    Variant(fn(&mut Config) -> &mut bool),
    Whole {
        get: fn(&Config) -> u64,
        set: fn(&mut Config, u64),
        /// The minimum and the maximum, both inclusive.
        limits: (u64, u64),
    },
    /// A duration above zero.
    Span(fn(&mut Config) -> &mut Span),
    /// A range of durations that may begin at zero.
    Range(fn(&mut Config) -> &mut SpanRange),
    PositiveRange(fn(&mut Config) -> &mut SpanRange),
    Probability(fn(&mut Config) -> &mut Probability),
    ClockBound(fn(&mut Config) -> &mut ClockBound),
    ReadMode(fn(&mut Config) -> &mut ReadMode),
    ReadFrom(fn(&mut Config) -> &mut ReadFrom),
    Policy(fn(&mut Config) -> &mut Policy),
}

/// A section of the settings panel.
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

impl SettingsSubject {
    /// In the order of the panel.
    pub const ALL: [Self; 6] = [
        Self::Elections,
        Self::Clients,
        Self::Network,
        Self::Storage,
        Self::Replication,
        Self::Activities,
    ];
}

/// The TOML tables that have settings, in the order of a written file.
pub const TABLES: [&str; 5] = ["network", "raft", "disk", "proxy", "clients"];

/// The sizes of the clusters whose quorums can be set.
pub const QUORUM_CLUSTERS: RangeInclusive<usize> = 3..=7;

/// The upper limit of `max_batch`, `max_inflight` and `retries`.
const COUNT_MAX: u64 = 1_000_000;
/// The largest integer of a file.
const INTEGER_MAX: u64 = i64::MAX as u64;

/// The order here is the order in written files and in the panel, so a new setting goes to the end.
#[rustfmt::skip]
pub const ALL_SETTINGS: &[Setting] = &[
    setting(Network, "network", "latency", SettingKind::Range(|c| &mut c.network.latency)),
    setting(Network, "network", "loss", SettingKind::Probability(|c| &mut c.network.loss)),
    setting(Network, "network", "duplicate", SettingKind::Probability(|c| &mut c.network.duplicate)),
    setting(Network, "network", "reorder", SettingKind::Switch(|c| &mut c.network.reorder)),
    setting(Storage, "disk", "sync", SettingKind::Range(|c| &mut c.disk.sync))
        .label(text!("Disk sync")),
    setting(Storage, "disk", "lose_unsynced", SettingKind::Switch(|c| &mut c.disk.lose_unsynced))
        .label(text!("A crash loses what is not yet on disk")),
    setting(Elections, "raft", "election_timeout", SettingKind::PositiveRange(|c| &mut c.raft.election_timeout))
        .label(text!("Election timeout")),
    setting(Elections, "raft", "heartbeat", SettingKind::Span(|c| &mut c.raft.heartbeat))
        .label(text!("Heartbeat")),
    setting(Elections, "raft", "pre_vote", SettingKind::Switch(|c| &mut c.raft.pre_vote))
        .label(text!("PreVote: ask before starting an election")),
    setting(Elections, "raft", "check_quorum", SettingKind::Switch(|c| &mut c.raft.check_quorum))
        .label(text!("CheckQuorum: step down if no majority replies")),
    setting(Clients, "raft", "reads", SettingKind::ReadMode(|c| &mut c.raft.reads))
        .label(text!(
            /// Stands before a choice such as "through the log".
            "A server answers reads"
        )),
    setting(Clients, "raft", "clock_bound", SettingKind::ClockBound(|c| &mut c.raft.clock_bound))
        .label(text!("Leases: maximum ratio of clock speeds")),
    setting(Replication, "raft", "max_batch", SettingKind::Whole {
        get: |c| c.raft.max_batch as u64,
        set: |c, number| c.raft.max_batch = number as usize,
        limits: (1, COUNT_MAX),
    }).label(text!("Maximum entries per message")),
    setting(Replication, "raft", "max_inflight", SettingKind::Whole {
        get: |c| c.raft.max_inflight as u64,
        set: |c, number| c.raft.max_inflight = number as usize,
        limits: (1, COUNT_MAX),
    }).label(text!("Maximum messages in flight to a follower")),
    setting(Storage, "raft", "snapshot_after", SettingKind::Whole {
        get: |c| c.raft.snapshot_after,
        set: |c, number| c.raft.snapshot_after = number,
        limits: (0, INTEGER_MAX),
    }).label(text!("Entries between snapshots (0: no snapshots)")),
    setting(Storage, "raft", "snapshot_keeps", SettingKind::Whole {
        get: |c| c.raft.snapshot_keeps,
        set: |c, number| c.raft.snapshot_keeps = number,
        limits: (0, INTEGER_MAX),
    }).label(text!("Entries kept in the log although a snapshot covers them")),
    setting(Replication, "raft", "write_before_send", SettingKind::Switch(|c| &mut c.raft.write_before_send))
        .label(text!("A leader writes entries to its disk before it sends them")),
    setting(Clients, "raft", "append_once", SettingKind::Switch(|c| &mut c.raft.append_once))
        .label(text!("A leader does not append a request that is already in its log")),
    setting(Replication, "raft", "no_op", SettingKind::Variant(|c| &mut c.raft.no_op))
        .label(text!("A new leader appends a no-op entry")),
    setting(Replication, "raft", "mutant", SettingKind::Policy(|c| &mut c.raft.policy)),
    setting(Clients, "proxy", "reads", SettingKind::ReadFrom(|c| &mut c.proxy.reads)),
    setting(Clients, "proxy", "timeout", SettingKind::Span(|c| &mut c.proxy.timeout))
        .label(text!("A client waits for a reply")),
    setting(Clients, "proxy", "retries", SettingKind::Whole {
        get: |c| c.proxy.retries.into(),
        set: |c, number| c.proxy.retries = number as u32,
        limits: (0, COUNT_MAX),
    }).label(text!("Retries before a read or an operation of the load gives up")),
    setting(Clients, "proxy", "latency", SettingKind::Range(|c| &mut c.proxy.latency))
        .label(text!("Latency between a client and its server")),
    setting(Clients, "proxy", "follow_hints", SettingKind::Switch(|c| &mut c.proxy.follow_hints)),
    setting(Clients, "proxy", "detect_down", SettingKind::Switch(|c| &mut c.proxy.detect_down)),
    setting(Clients, "proxy", "leader_last", SettingKind::Switch(|c| &mut c.proxy.leader_last)),
    setting(Clients, "clients", "session_timeout", SettingKind::Span(|c| &mut c.clients.session_timeout))
        .label(text!("Idle time before a client session expires")),
    setting(Replication, "raft", "fast_backup", SettingKind::Switch(|c| &mut c.raft.fast_backup))
        .label(text!("After a rejection, a leader skips a whole term")),
    setting(Elections, "raft", "vote_quorum", SettingKind::Whole {
        get: |c| c.raft.policy.vote_quorum().into(),
        set: |c, size| c.raft.policy = c.raft.policy.with_quorums(size as u8, c.raft.policy.commit_quorum()),
        limits: (0, *QUORUM_CLUSTERS.end() as u64),
    }),
    setting(Replication, "raft", "commit_quorum", SettingKind::Whole {
        get: |c| c.raft.policy.commit_quorum().into(),
        set: |c, size| c.raft.policy = c.raft.policy.with_quorums(c.raft.policy.vote_quorum(), size as u8),
        limits: (0, *QUORUM_CLUSTERS.end() as u64),
    }),
];

const fn setting(
    subject: SettingsSubject,
    table: &'static str,
    key: &'static str,
    kind: SettingKind,
) -> Setting {
    Setting {
        table,
        key,
        kind,
        subject,
        label: None,
    }
}

impl Setting {
    /// Gives the setting a row in the panel.
    const fn label(self, label: Text) -> Self {
        Self {
            label: Some(label),
            ..self
        }
    }

    /// Its label, or else its key.
    pub fn name(&self, lang: Lang) -> &'static str {
        self.label.map_or(self.key, |label| label.get(lang))
    }

    pub fn copy(&self, from: &Config, to: &mut Config) {
        let from = &mut from.clone();
        match self.kind {
            SettingKind::Switch(of) | SettingKind::Variant(of) => *of(to) = *of(from),
            SettingKind::Whole { get, set, .. } => set(to, get(from)),
            SettingKind::Span(of) => *of(to) = *of(from),
            SettingKind::Range(of) | SettingKind::PositiveRange(of) => *of(to) = *of(from),
            SettingKind::Probability(of) => *of(to) = *of(from),
            SettingKind::ClockBound(of) => *of(to) = *of(from),
            SettingKind::ReadMode(of) => *of(to) = *of(from),
            SettingKind::ReadFrom(of) => *of(to) = *of(from),
            SettingKind::Policy(of) => *of(to) = *of(from),
        }
    }
}

/// The settings of a table, in the order of the file.
pub fn of_table(table: &str) -> impl Iterator<Item = &'static Setting> {
    ALL_SETTINGS
        .iter()
        .filter(move |setting| setting.table == table)
}
