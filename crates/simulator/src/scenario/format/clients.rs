//! Reads and writes the `[[client]]` tables, which say where each client is: in a region, or at some distance from the nodes.

use std::collections::BTreeSet;
use std::fmt::Write;

use flotilla_raft::NodeSet;

use super::reader::{FileReader, TomlValue};
use super::values::{braces, client, pair, range, text};
use crate::scenario::script::{NodeSelector, NodeWord};
use crate::sim::kv::ClientId;
use crate::sim::{ClientRegion, Config, Distance};

/// Adds the clients' regions and distances to `config`, in order of the clients' numbers.
pub(super) fn place(reader: &mut FileReader<'_>, value: TomlValue<'_>, config: &mut Config) {
    let mut clients = BTreeSet::new();
    for table in reader.array(value, "[[client]] tables").unwrap_or_default() {
        if let Some(client) = place_one(reader, table, config)
            && !clients.insert(client)
        {
            let message = "another [[client]] has this name; give each client its own name";
            reader.error_at(table, message);
        }
    }
    config.distances.sort_by_key(|distance| distance.client);
    config.client_regions.sort_by_key(|place| place.client);
}

fn place_one(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    config: &mut Config,
) -> Option<ClientId> {
    let table = reader.table(value, "in [[client]]", &["name", "latency", "region"])?;
    let client = reader.required(&table, "name", "\"c1\"");
    let client = client.and_then(|name| reader.client(name));

    if let Some(region) = table.get("region") {
        let place = client.zip(reader.region(region));
        let place = place.map(|(client, region)| ClientRegion { client, region });
        config.client_regions.extend(place);
        if table.get("latency").is_none() {
            return client;
        }
    }

    let example = "{ S1 = \"2ms\", S2 = \"40ms..50ms\" }";
    let value = reader.required(&table, "latency", example)?;
    let latencies = reader.per_node(value, example, FileReader::span_range)?;
    let client = client?;

    let named = NodeSet::from_iter(latencies.iter().flat_map(|(nodes, _)| nodes.named()));
    for (nodes, latency) in latencies {
        let nodes = match nodes.0[..] {
            [NodeWord::One(NodeSelector::Node(node))] => node.into(),
            // A server's own latency replaces that of its region.
            [NodeWord::Region(region)] => {
                config.regions.among(reader.nodes, region).difference(named)
            }
            _ => {
                let message = format!(
                    "\"{nodes}\" can mean different servers during a run; name each server, such as \"S1\""
                );
                reader.error_at(value, message);
                continue;
            }
        };
        config.distances.extend(nodes.iter().map(|node| Distance {
            client,
            node,
            latency,
        }));
    }
    Some(client)
}

pub(super) fn tables(config: &Config, clients: &[String]) -> String {
    let mut out = String::new();
    for id in BTreeSet::from_iter(config.placed_clients()) {
        // Writing to a string never fails.
        let _ = writeln!(out, "\n[[client]]\nname = {}", client(id, clients));
        if let Some(region) = config.region_of_client(id) {
            let _ = writeln!(out, "region = {}", text(region.as_str()));
        }

        let distances = config.distances.iter();
        let own = distances.filter(|distance| distance.client == id);
        let pairs = Vec::from_iter(own.map(|own| pair(&own.node, &range(own.latency))));
        if !pairs.is_empty() {
            let _ = writeln!(out, "latency = {}", braces(pairs));
        }
    }
    out
}
