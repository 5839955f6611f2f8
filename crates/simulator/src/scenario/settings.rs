//! The settings of a cluster. Each is one entry of [`ALL_SETTINGS`], which the parser, the writer, the hunt and the page's
//! settings panel all use.

use std::ops::RangeInclusive;

use flotilla_raft::{ClockBound, Policy, Span};
use flotilla_text::i18n::{Text, text};

use crate::sim::{Config, Probability, ReadFrom, ReadMode, SpanRange};

#[derive(Clone, Copy, Debug)]
pub struct Setting {
    /// The TOML table that has the key.
    pub table: &'static str,
    pub key: &'static str,
    pub kind: SettingKind,
    /// The section of the page's settings and the label. The page has its own labels for some others.
    pub form: Option<(SettingGroup, Text)>,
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
pub enum SettingGroup {
    Elections,
    Clients,
    Storage,
    Replication,
}

/// The TOML tables that have settings, in the order of a written file.
pub const TABLES: [&str; 5] = ["network", "raft", "disk", "proxy", "clients"];

/// The sizes of the clusters whose quorums can be set.
pub const QUORUM_CLUSTERS: RangeInclusive<usize> = 3..=7;

/// The upper limit of `max_batch`, `max_inflight` and `retries`.
const COUNT_MAX: u64 = 1_000_000;
/// The largest integer of a file.
const INTEGER_MAX: u64 = i64::MAX as u64;

/// The order here is the order in written files and in the form.
#[rustfmt::skip]
pub const ALL_SETTINGS: &[Setting] = &[
    file("network", "latency", SettingKind::Range(|c| &mut c.network.latency)),
    file("network", "loss", SettingKind::Probability(|c| &mut c.network.loss)),
    file("network", "duplicate", SettingKind::Probability(|c| &mut c.network.duplicate)),
    file("network", "reorder", SettingKind::Switch(|c| &mut c.network.reorder)),
    file("disk", "sync", SettingKind::Range(|c| &mut c.disk.sync)).form(SettingGroup::Storage, text!("Disk sync")),
    file("disk", "lose_unsynced", SettingKind::Switch(|c| &mut c.disk.lose_unsynced)).form(SettingGroup::Storage,
        text!("A crash loses what is not yet on disk")),
    file("raft", "election_timeout", SettingKind::PositiveRange(|c| &mut c.raft.election_timeout)).form(SettingGroup::Elections,
        text!("Election timeout")),
    file("raft", "heartbeat", SettingKind::Span(|c| &mut c.raft.heartbeat)).form(SettingGroup::Elections,
        text!("Heartbeat")),
    file("raft", "pre_vote", SettingKind::Switch(|c| &mut c.raft.pre_vote)).form(SettingGroup::Elections,
        text!("PreVote: ask before starting an election")),
    file("raft", "check_quorum", SettingKind::Switch(|c| &mut c.raft.check_quorum)).form(SettingGroup::Elections,
        text!("CheckQuorum: step down if no majority replies")),
    file("raft", "reads", SettingKind::ReadMode(|c| &mut c.raft.reads)).form(SettingGroup::Clients, text!("Reads")),
    file("raft", "clock_bound", SettingKind::ClockBound(|c| &mut c.raft.clock_bound)).form(SettingGroup::Clients,
        text!("Leases: maximum ratio of clock speeds")),
    file("raft", "max_batch", SettingKind::Whole {
        get: |c| c.raft.max_batch as u64,
        set: |c, number| c.raft.max_batch = number as usize,
        limits: (1, COUNT_MAX),
    }).form(SettingGroup::Replication, text!("Maximum entries per message")),
    file("raft", "max_inflight", SettingKind::Whole {
        get: |c| c.raft.max_inflight as u64,
        set: |c, number| c.raft.max_inflight = number as usize,
        limits: (1, COUNT_MAX),
    }).form(SettingGroup::Replication, text!("Maximum messages in flight to a follower")),
    file("raft", "snapshot_after", SettingKind::Whole {
        get: |c| c.raft.snapshot_after,
        set: |c, number| c.raft.snapshot_after = number,
        limits: (0, INTEGER_MAX),
    }).form(SettingGroup::Storage, text!("Entries between snapshots (0: no snapshots)")),
    file("raft", "snapshot_keeps", SettingKind::Whole {
        get: |c| c.raft.snapshot_keeps,
        set: |c, number| c.raft.snapshot_keeps = number,
        limits: (0, INTEGER_MAX),
    }).form(SettingGroup::Storage, text!("Entries kept in the log although a snapshot covers them")),
    file("raft", "write_before_send", SettingKind::Switch(|c| &mut c.raft.write_before_send)).form(SettingGroup::Replication,
        text!("A leader writes entries to its disk before it sends them")),
    file("raft", "append_once", SettingKind::Switch(|c| &mut c.raft.append_once)).form(SettingGroup::Clients,
        text!("A leader does not append a request that is already in its log")),
    file("raft", "no_op", SettingKind::Variant(|c| &mut c.raft.no_op)).form(SettingGroup::Replication,
        text!("A new leader appends a no-op entry")),
    file("raft", "mutant", SettingKind::Policy(|c| &mut c.raft.policy)),
    file("proxy", "reads", SettingKind::ReadFrom(|c| &mut c.proxy.reads)),
    file("proxy", "timeout", SettingKind::Span(|c| &mut c.proxy.timeout)),
    file("proxy", "retries", SettingKind::Whole {
        get: |c| c.proxy.retries.into(),
        set: |c, number| c.proxy.retries = number as u32,
        limits: (0, COUNT_MAX),
    }),
    file("proxy", "latency", SettingKind::Range(|c| &mut c.proxy.latency)),
    file("proxy", "follow_hints", SettingKind::Switch(|c| &mut c.proxy.follow_hints)),
    file("proxy", "detect_down", SettingKind::Switch(|c| &mut c.proxy.detect_down)),
    file("clients", "session_timeout", SettingKind::Span(|c| &mut c.clients.session_timeout)).form(SettingGroup::Clients,
        text!("Idle time before a client session expires")),
    file("raft", "fast_backup", SettingKind::Switch(|c| &mut c.raft.fast_backup)),
    file("raft", "vote_quorum", SettingKind::Whole {
        get: |c| c.raft.policy.vote_quorum().into(),
        set: |c, size| c.raft.policy = c.raft.policy.with_quorums(size as u8, c.raft.policy.commit_quorum()),
        limits: (0, *QUORUM_CLUSTERS.end() as u64),
    }),
    file("raft", "commit_quorum", SettingKind::Whole {
        get: |c| c.raft.policy.commit_quorum().into(),
        set: |c, size| c.raft.policy = c.raft.policy.with_quorums(c.raft.policy.vote_quorum(), size as u8),
        limits: (0, *QUORUM_CLUSTERS.end() as u64),
    }),
];

const fn file(table: &'static str, key: &'static str, kind: SettingKind) -> Setting {
    Setting {
        table,
        key,
        kind,
        form: None,
    }
}

impl Setting {
    /// Adds the setting to the settings panel.
    const fn form(self, group: SettingGroup, name: Text) -> Self {
        Self {
            form: Some((group, name)),
            ..self
        }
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
