//! Makes variants of a scenario file with other settings, for `--vary`.

use std::str::FromStr;

use flotilla_simulator::scenario::settings::TABLES;
use flotilla_simulator::scenario::{self, Scenario};
use itertools::join;
use toml::{Table, Value};

/// Each combination is kept in memory and runs with every seed.
const COMBINATIONS_MAX: usize = 10_000;

/// An argument of `--vary`.
#[derive(Clone, Debug)]
pub struct Variation {
    key: String,
    values: Vec<String>,
}

impl FromStr for Variation {
    type Err = String;

    /// Reads `raft.pre_vote=true,false`. A comma within quotes or brackets belongs to a value.
    fn from_str(text: &str) -> Result<Self, String> {
        let (key, values) = text
            .split_once('=')
            .ok_or("write a setting and its values, such as `raft.pre_vote=true,false`")?;

        let key = key.trim();
        if key == "seed" {
            return Err("--vary cannot change the seed; use `--seeds 1..50` instead".into());
        }
        Ok(Self {
            key: key.to_owned(),
            values: split_values(values),
        })
    }
}

fn split_values(values: &str) -> Vec<String> {
    let mut depth = 0;
    let mut quote = None;
    let mut previous = ',';
    let values = values.split(|c: char| {
        let is_escaped = quote == Some('"') && previous == '\\';
        match (quote, c) {
            (Some(open), _) if c == open && !is_escaped => quote = None,
            (Some(_), _) => {}
            // An apostrophe within a word opens nothing.
            (None, '"' | '\'') if !previous.is_alphanumeric() => quote = Some(c),
            (None, '[' | '{') => depth += 1,
            (None, ']' | '}') => depth -= 1,
            (None, _) => {}
        }
        previous = if is_escaped { ' ' } else { c };
        c == ',' && depth == 0 && quote.is_none()
    });
    values.map(|value| value.trim().to_owned()).collect()
}

/// Keys and values, such as `raft.pre_vote` and `true`.
pub type SettingValues = Vec<(String, String)>;

/// `nodes=3 raft.pre_vote=true`.
pub fn settings_text(settings: &[(String, String)]) -> String {
    let pairs = settings.iter().map(|(key, value)| format!("{key}={value}"));
    join(pairs, " ")
}

/// # Errors
/// The values have too many combinations.
pub fn check_count(variations: &[Variation]) -> Result<(), String> {
    let counts = variations.iter().map(|variation| variation.values.len());
    if counts.clone().fold(1, usize::saturating_mul) <= COMBINATIONS_MAX {
        return Ok(());
    }

    let product = join(counts, " × ");
    Err(format!(
        "--vary asks for {product} combinations, and the limit is {COMBINATIONS_MAX}; vary fewer settings or values at once"
    ))
}

/// Returns a scenario for every combination of the values.
///
/// # Errors
/// The first combination that is no valid scenario, or a setting that is varied twice.
pub fn variants(
    text: &str,
    variations: &[Variation],
) -> Result<Vec<(SettingValues, Scenario)>, String> {
    let (_, original) = parse_variant((SettingValues::new(), text.to_owned()))?;
    let nodes = original.config.nodes.len();

    let mut all = vec![(SettingValues::new(), text.to_owned())];
    for (place, Variation { key, values }) in variations.iter().enumerate() {
        if variations[..place].iter().any(|other| other.key == *key) {
            return Err(format!(
                "{key} is varied twice; give all its values at once: `--vary {key}=…,…`"
            ));
        }

        let mut next = Vec::new();
        for (settings, text) in &all {
            for value in values {
                let text = with_setting(text, nodes, key, value)
                    .map_err(|why| format!("{key}={value}: {why}"))?;
                let settings = settings
                    .iter()
                    .cloned()
                    .chain([(key.clone(), value.clone())]);
                next.push((settings.collect(), text));
            }
        }
        all = next;
    }

    // One setting can depend on another, so only a whole combination must be valid.
    all.into_iter().map(parse_variant).collect()
}

fn parse_variant(
    (settings, text): (SettingValues, String),
) -> Result<(SettingValues, Scenario), String> {
    let scenario = scenario::parse(&text).map_err(|errors| {
        let messages = errors.iter().map(|error| &error.message);
        format!("{}: {}", settings_text(&settings), join(messages, "; "))
    })?;
    Ok((settings, scenario))
}

/// `nodes` is the number of servers in the original file.
fn with_setting(text: &str, nodes: usize, key: &str, value: &str) -> Result<String, String> {
    let mut document: Table = text
        .parse()
        .map_err(|error: toml::de::Error| error.to_string())?;

    let none = "there is no such setting; to vary a step, make a separate file for each value";
    let (table, last) = match key.split('.').collect::<Vec<_>>()[..] {
        [key] => (Some(&mut document), key),
        [table, key] if TABLES.contains(&table) => {
            let entry = document.entry(table);
            let table = entry.or_insert_with(|| Value::Table(Table::new()));
            (table.as_table_mut(), key)
        }
        ["node", id, key] => {
            // Without `nodes`, the tables say how many nodes there are. Another table would add one.
            let count = Value::Integer(nodes as i64);
            document.entry("nodes").or_insert(count);
            (node_table(&mut document, id), key)
        }
        // The name of a region may have dots.
        _ if let Some(regions) = key.strip_prefix("region.") => {
            let (one, other) = regions
                .split_once(".latency.")
                .ok_or("name two regions, as in `region.Virginia.latency.Oregon`")?;
            // The other region may give the same latency.
            latencies_of(&mut document, other)?.remove(one);
            (Some(latencies_of(&mut document, one)?), other)
        }
        _ => return Err(none.to_owned()),
    };

    // A value that is no TOML, such as 150ms..300ms, is a string.
    let value = format!("value = {value}")
        .parse::<Table>()
        .ok()
        .and_then(|mut table| table.remove("value"))
        .unwrap_or_else(|| Value::String(value.to_owned()));
    table.ok_or(none)?.insert(last.to_owned(), value);
    Ok(document.to_string())
}

/// Finds or adds the `latency` table of a region.
fn latencies_of<'d>(document: &'d mut Table, name: &str) -> Result<&'d mut Table, String> {
    let regions = document.get_mut("region").and_then(Value::as_array_mut);
    let mut tables = regions
        .into_iter()
        .flatten()
        .filter_map(Value::as_table_mut);
    let region = tables.find(|region| region.get("name").and_then(Value::as_str) == Some(name));

    let latencies = region.and_then(|region| {
        let entry = region.entry("latency");
        entry
            .or_insert_with(|| Value::Table(Table::new()))
            .as_table_mut()
    });
    latencies.ok_or_else(|| format!("the file has no region \"{name}\""))
}

/// Finds or adds the `[[node]]` table of a node. Returns `None` if `node` is no array of tables.
fn node_table<'d>(document: &'d mut Table, id: &str) -> Option<&'d mut Table> {
    let entry = document.entry("node");
    let nodes = entry.or_insert_with(|| Value::Array(Vec::new()));
    let nodes = nodes.as_array_mut()?;
    let place = nodes
        .iter()
        .position(|node| node.get("id").and_then(Value::as_str) == Some(id));
    let place = place.unwrap_or_else(|| {
        let id = ("id".to_owned(), Value::String(id.to_owned()));
        nodes.push(Value::Table(Table::from_iter([id])));
        nodes.len() - 1
    });
    nodes[place].as_table_mut()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotes_hide_commas_and_brackets() {
        let values = [r#""a[""#, "'b,}'", r#""c\",\\""#, "[1, 2]", "it's", "3"];
        assert_eq!(split_values(&values.join(",")), values);
    }

    #[test]
    fn either_region_can_name_a_latency() {
        let text = "title = 'T'\nregion = [
            { name = 'Ohio', nodes = ['S1'], latency.'St. Kilda' = '40ms' },
            { name = 'St. Kilda', nodes = ['S2'] },
        ]";
        let latency = |key: &str| {
            let all = variants(text, &[format!("{key}=90ms").parse().unwrap()])?;
            Ok::<_, String>(all[0].1.config.slowest_latency().to_string())
        };

        assert_eq!(latency("region.Ohio.latency.St. Kilda").unwrap(), "90 ms");
        assert_eq!(latency("region.St. Kilda.latency.Ohio").unwrap(), "90 ms");
        let error = latency("region.Ohio.latency.Iowa").unwrap_err();
        assert!(
            error.ends_with("the file has no region \"Iowa\""),
            "{error}"
        );
    }

    #[test]
    fn setting_can_depend_on_a_later_one() {
        let variations = ["raft.vote_quorum=6", "node.S2.sync=1ms", "nodes=7"]
            .map(|text| text.parse::<Variation>().unwrap());
        let all = variants("title = 'T'", &variations).unwrap();
        assert_eq!(all[0].1.config.nodes.len(), 7);
    }
}
