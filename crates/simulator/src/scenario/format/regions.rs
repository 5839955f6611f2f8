//! Reads and writes the `[[region]]` tables.

use std::collections::HashMap;
use std::fmt::Write;

use flotilla_raft::{NodeId, NodeSet};
use toml::de::DeValue;

use super::MAX_VOTERS;
use super::lookalike::is_invisible;
use super::nodes::{NODE_WORDS, is_numbered};
use super::raw::key;
use super::reader::{FileReader, TomlTable, TomlValue, entries};
use super::values::{array, braces, node, pair, range, text};
use super::words::{clip, guess, list};
use crate::sim::{Config, Region, RegionName, Regions, SpanRange};

/// Steps and expectations use these words where a region's name could stand, beside [`NODE_WORDS`].
const RESERVED: [&str; 2] = ["some", "none"];

/// The latency of each pair of regions, with the earlier one first. `None` for a value that was reported as wrong.
type PairLatencies = HashMap<(RegionName, RegionName), Option<SpanRange>>;

/// Reads the regions, and lets the rest of the scenario name them. `None` if an error was reported.
pub(super) fn regions(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Regions> {
    let errors = reader.error_count();
    let values = reader.array(value, "[[region]] tables")?;
    if values.len() > NodeId::MAX.into() {
        let message = format!(
            "there are {} regions; the limit is {}",
            values.len(),
            NodeId::MAX
        );
        return reader.refuse(value, message);
    }

    let mut named = Vec::new();
    for value in values {
        if let Some(table) = reader.table(value, "in [[region]]", &["name", "nodes", "latency"])
            && let Some(name) = reader.required(&table, "name", "\"Oregon\"")
            && let Some(name) = new_name(reader, name)
        {
            reader.regions.push(name);
            named.push((name, table));
        }
    }
    // The latencies of a region without a name would only give further errors.
    if named.len() < values.len() {
        return None;
    }

    let mut latencies = PairLatencies::new();
    for (name, table) in &named {
        add_latencies(reader, *name, table, &mut latencies);
    }
    let has_all_names = reader.error_count() == errors;

    let mut all: Vec<Region> = Vec::new();
    for (name, table) in named {
        let mut region = Region {
            name,
            listed: servers(reader, &table, &all).unwrap_or_default(),
            latencies: Vec::new(),
        };
        for Region { name: earlier, .. } in &all {
            match latencies.get(&(*earlier, name)) {
                Some(latency) => region.latencies.extend(latency),
                None if has_all_names => {
                    let message = format!(
                        "there is no latency between {earlier} and {name}; add the one-way time, as in `latency.{} = \"35ms\"`",
                        key(earlier.as_str())
                    );
                    reader.error(table.byte(), message);
                }
                None => {}
            }
        }
        all.push(region);
    }
    (reader.error_count() == errors && !reader.is_full()).then(|| Regions::new(all))
}

fn new_name(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<RegionName> {
    let text = reader.string(value, "a region's name such as \"Oregon\"")?;
    let is_text = |other: &str| other.eq_ignore_ascii_case(text);
    let mut words = NODE_WORDS.into_iter().chain(RESERVED);

    let flaw = match RegionName::new(text) {
        None => &format!("is longer than {} bytes", RegionName::BYTES_MAX),
        Some(_) if text.trim().is_empty() => "is empty",
        Some(_) if text.trim() != text => "begins or ends with a space",
        Some(_) if text.contains(|c: char| c.is_control() || is_invisible(c)) => {
            "has an invisible character"
        }
        Some(_) if words.any(is_text) || is_numbered(&text.to_ascii_uppercase()) => {
            "already has a meaning in steps"
        }
        Some(_) if reader.regions.iter().any(|other| is_text(other.as_str())) => {
            "belongs to another region"
        }
        Some(name) => return Some(name),
    };
    let message = format!(
        "the name \"{}\" {flaw}; give this region another one",
        clip(text)
    );
    reader.refuse(value, message)
}

fn servers(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
    earlier: &[Region],
) -> Option<NodeSet> {
    let example = "[\"S1\", \"S2\"]";
    let value = reader.required(table, "nodes", example)?;
    let mut servers = NodeSet::EMPTY;
    for item in reader.array(value, &format!("an array of servers such as {example}"))? {
        let Some(id) = reader.node(item) else {
            continue;
        };
        if let Some(other) = earlier.iter().find(|other| other.listed.contains(id)) {
            let message = format!("{id} is already in {}; put it in one region", other.name);
            reader.error_at(item, message);
        } else if !servers.insert(id) {
            reader.error_at(item, format!("{id} is named twice; name it once"));
        }
    }
    Some(servers)
}

/// Either region of a pair may give its latency. If both do, they must agree.
fn add_latencies(
    reader: &mut FileReader<'_>,
    own: RegionName,
    table: &TomlTable<'_>,
    latencies: &mut PairLatencies,
) -> Option<()> {
    let value = table.get("latency")?;
    let DeValue::Table(map) = value.get_ref() else {
        let what = "the one-way latencies to other regions, such as { Oregon = \"35ms\" }";
        return reader.expected(value, what);
    };

    for (name, byte, value) in entries(map) {
        let Some(other) = reader.region_named(byte, name) else {
            continue;
        };
        if other == own {
            let message = "the latency inside a region is that of [network]; set it there";
            reader.error(byte, message);
            continue;
        }

        let mut ends = [own, other];
        ends.sort_by_key(|end| reader.regions.iter().position(|name| name == end));
        let latency = reader.span_range(value);
        if let Some(Some(earlier)) = latencies.insert(ends.into(), latency)
            && latency.is_some_and(|latency| latency != earlier)
        {
            let message = format!(
                "{other} gives the latency to {own} as {earlier}; write one value for both directions, and use a `link` step if they differ"
            );
            reader.error_at(value, message);
        }
    }
    Some(())
}

/// The servers up to the highest that a region lists. `None` if they list none.
pub(super) fn implied_servers(regions: &Regions) -> Option<NodeSet> {
    let last = listed(regions).iter().last()?;
    Some(NodeSet::first(last.index() + 1))
}

/// A server that somebody has forgotten would change every measurement, so each of the first servers must be listed.
pub(super) fn check_servers(reader: &mut FileReader<'_>, value: TomlValue<'_>, config: &Config) {
    let missing = config.nodes.difference(listed(&config.regions));
    if config.nodes.len() > MAX_VOTERS {
        let message = format!("a cluster starts with {MAX_VOTERS} servers at most; set `nodes`");
        reader.error_at(value, message);
    } else if let Some(id) = missing.iter().next() {
        let message = format!("{id} is in no region; add it to the `nodes` of one");
        reader.error_at(value, message);
    }
}

fn listed(regions: &Regions) -> NodeSet {
    let sets = regions.all().iter().map(|region| region.listed);
    sets.fold(NodeSet::EMPTY, NodeSet::union)
}

impl FileReader<'_> {
    pub(super) fn region(&mut self, value: TomlValue<'_>) -> Option<RegionName> {
        let text = self.string(value, "a region's name such as \"Oregon\"")?;
        self.region_named(value.span().start, text)
    }

    fn region_named(&mut self, byte: usize, text: &str) -> Option<RegionName> {
        let names = Vec::from_iter(self.regions.iter().map(RegionName::as_str));
        let hint = match guess(text, &names) {
            _ if names.contains(&text) => return RegionName::new(text),
            _ if names.is_empty() => "add a [[region]] table for each region".to_owned(),
            Some(meant) => format!("did you mean \"{meant}\"?"),
            None => format!("write {}", list(&names, '"', "or")),
        };
        self.error(
            byte,
            format!("there is no region \"{}\"; {hint}", clip(text)),
        );
        None
    }
}

/// Each region gives the latencies to the later ones.
pub(super) fn tables(config: &Config) -> String {
    let regions = &config.regions;
    let mut out = String::new();
    for (position, region) in regions.all().iter().enumerate() {
        let servers = regions.among(config.nodes, region.name);
        let servers = array(servers.union(region.listed).iter().map(node));
        let name = text(region.name.as_str());
        // Writing to a string never fails.
        let _ = writeln!(out, "\n[[region]]\nname = {name}\nnodes = {servers}");

        let later = &regions.all()[position + 1..];
        if !later.is_empty() {
            let latencies = later
                .iter()
                .map(|other| pair(&key(other.name.as_str()), &range(other.latencies[position])));
            let _ = writeln!(out, "latency = {}", braces(latencies));
        }
    }
    out
}
