//! Reads and writes the tables of settings: `[network]`, `[raft]`, `[disk]`, `[proxy]` and `[clients]`. [`settings`]
//! lists their keys; this module knows each kind of value.

use flotilla_raft::{ClockBound, Policy, RuleChange};
use toml::de::DeValue;

use super::reader::{FileReader, TomlTable, TomlValue};
use super::values::{TomlKeys, array, duration, probability, range, text};
use super::words::{clip, guess};
use crate::scenario::settings::{self, QUORUM_CLUSTERS, SettingKind, TABLES};
use crate::sim::{Config, ReadFrom, ReadMode};

/// Applies the settings in the tables to `config`.
pub(super) fn tables(reader: &mut FileReader<'_>, document: &TomlTable<'_>, config: &mut Config) {
    for name in TABLES {
        let keys: Vec<_> = settings::of_table(name)
            .map(|setting| setting.key)
            .collect();
        let place = format!("in [{name}]");
        let table = document.get(name);
        let table = table.and_then(|value| reader.table(value, &place, &keys));
        for setting in settings::of_table(name) {
            let value = table.as_ref().and_then(|table| table.get(setting.key));
            read(reader, value, setting.kind, config);
            if let Some(value) = value
                && let Some(flaw) = quorum_flaw(setting.key, config)
            {
                reader.error_at(value, flaw);
            }
        }
    }
}

/// Says why the cluster cannot have the quorum that `key` has set. Returns `None` for other keys.
fn quorum_flaw(key: &str, config: &Config) -> Option<String> {
    let size = match key {
        "vote_quorum" => config.raft.policy.vote_quorum(),
        "commit_quorum" => config.raft.policy.commit_quorum(),
        _ => return None,
    };
    if size == 0 {
        return None;
    }

    let nodes = config.nodes.len();
    if !QUORUM_CLUSTERS.contains(&nodes) {
        let (least, most) = QUORUM_CLUSTERS.into_inner();
        Some(format!(
            "`{key}` needs a cluster of {least} to {most} servers; change `nodes`, or remove `{key}`"
        ))
    } else if usize::from(size) > nodes {
        Some(format!(
            "`{key}` is {size}, but there are only {nodes} servers; write at most {nodes}"
        ))
    } else if config
        .start
        .iter()
        .any(|start| !start.configurations.is_empty())
    {
        Some(format!(
            "`{key}` needs fixed members; remove the configurations from the logs, or remove `{key}`"
        ))
    } else {
        None
    }
}

fn read(
    reader: &mut FileReader<'_>,
    value: Option<TomlValue<'_>>,
    kind: SettingKind,
    config: &mut Config,
) {
    match kind {
        SettingKind::Switch(of) | SettingKind::Variant(of) => {
            reader.set(of(config), value, FileReader::boolean)
        }
        SettingKind::Whole { get, set, limits } => {
            let mut number = get(config);
            reader.set(&mut number, value, |reader, value| {
                reader.integer(value, limits.0..=limits.1)
            });
            set(config, number);
        }
        SettingKind::Span(of) => reader.set(of(config), value, FileReader::positive_span),
        SettingKind::Range(of) => reader.set(of(config), value, FileReader::span_range),
        SettingKind::PositiveRange(of) => reader.set(of(config), value, FileReader::positive_range),
        SettingKind::Probability(of) => reader.set(of(config), value, FileReader::probability),
        SettingKind::ClockBound(of) => reader.set(of(config), value, clock_bound),
        SettingKind::ReadMode(of) => reader.set(of(config), value, |reader, value| {
            reader.choice(value, "read mode", &ReadMode::ALL, ReadMode::name)
        }),
        SettingKind::ReadFrom(of) => reader.set(of(config), value, reads_from),
        SettingKind::Policy(of) => reader.set(of(config), value, policy),
    }
}

/// The settings of the table `name` that differ from the defaults.
pub(super) fn keys(name: &str, config: &Config) -> TomlKeys {
    let mut config = config.clone();
    let mut defaults = Config::default();
    let mut keys = TomlKeys::default();
    for setting in settings::of_table(name) {
        let value = written(setting.kind, &mut config);
        let usual = written(setting.kind, &mut defaults);
        keys.put_unless(setting.key, value, usual, |value| value);
    }
    keys
}

fn written(kind: SettingKind, config: &mut Config) -> String {
    match kind {
        SettingKind::Switch(of) | SettingKind::Variant(of) => of(config).to_string(),
        SettingKind::Whole { get, .. } => get(config).to_string(),
        SettingKind::Span(of) => duration(*of(config)),
        SettingKind::Range(of) | SettingKind::PositiveRange(of) => range(*of(config)),
        SettingKind::Probability(of) => probability(*of(config)),
        SettingKind::ClockBound(of) => of(config).to_string(),
        SettingKind::ReadMode(of) => text(of(config).name()),
        SettingKind::ReadFrom(of) => text(of(config).name()),
        SettingKind::Policy(of) => {
            let policy = *of(config);
            let names = policy.changes().map(|change| text(change.name()));
            match policy.changes().count() {
                1 => names.collect(),
                _ => array(names),
            }
        }
    }
}

/// The rules that are wrong on purpose: one name, or an array of names.
fn policy(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Policy> {
    let DeValue::Array(names) = value.get_ref() else {
        return change(reader, value).map(|change| Policy::of([change]));
    };
    // Reports every wrong name, not only the first.
    let changes: Vec<_> = names.iter().map(|name| change(reader, name)).collect();
    changes
        .into_iter()
        .collect::<Option<Vec<_>>>()
        .map(Policy::of)
}

fn change(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<RuleChange> {
    let DeValue::String(name) = value.get_ref() else {
        return reader.expected(value, "the name of a wrong rule, such as \"forget-vote\"");
    };
    match change_named(name) {
        Ok(change) => Some(change),
        Err(message) => reader.refuse(value, message),
    }
}

/// # Errors
/// If no change has this name. The message suggests the nearest one.
pub fn change_named(name: &str) -> Result<RuleChange, String> {
    if let Some(change) = RuleChange::every().find(|change| change.name() == name) {
        return Ok(change);
    }

    let names = Vec::from_iter(RuleChange::every().map(RuleChange::name));
    let nearest = guess(name, &names).or_else(|| {
        names
            .iter()
            .copied()
            .find(|longer| longer.starts_with(name))
    });
    let hint = match nearest {
        Some(meant) => format!("did you mean \"{meant}\"?"),
        None => "the manual's page \"Change a rule\" and `flotilla rules` list them".to_owned(),
    };
    Err(format!("there is no wrong rule \"{}\"; {hint}", clip(name)))
}

fn clock_bound(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<ClockBound> {
    let what = "a number from 1 to 1000, such as 1.25 (the maximum ratio between two clock rates)";
    reader.number(value, what, ClockBound::new)
}

pub(super) fn reads_from(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<ReadFrom> {
    reader.choice(value, "read target", &ReadFrom::ALL, ReadFrom::name)
}
