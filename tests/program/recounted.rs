//! Recomputes the waits and the times without commits from exported events, and compares them with `flotilla measure`.
//! It uses nothing of the simulator but its random numbers.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_simulator::sim::Stream;
use serde_json::Value;

use crate::commands::Folder;

const END: u64 = 8_000_000;
/// The longest election timeout, in µs.
const TIMEOUT: u64 = 300_000;
const PROXY_TIMEOUT: u64 = 500_000;

/// A load that may be too much, and three faults with their repairs. Reads go through the log, because no event tells
/// when another read reaches the leader.
fn random_scenario(seed: u64, nodes: u64) -> String {
    let mut random = Stream::new(seed, "recounted", 0);
    let rate = [2, 30, 400][random.below(3) as usize];
    let mut steps = vec![format!("load = {{ clients = 3, rate = {rate} }}")];

    for second in [1, 3, 5] {
        let node = format!("\"S{}\"", 1 + random.below(nodes));
        let on_node = |change: &str| format!("node = {{ id = \"all\", {change} }}");
        let on_link =
            |loss: &str| format!("link = {{ from = \"all\", to = {node}, loss = {loss} }}");
        let (fault, repair) = match random.below(5) {
            0 => (format!("crash = {node}"), format!("restart = {node}")),
            1 => (format!("isolate = {node}"), "heal = true".to_owned()),
            2 => ("crash = \"all\"".to_owned(), "restart = \"all\"".to_owned()),
            3 => (on_node("sync = \"450ms\""), on_node("sync = \"1ms\"")),
            _ => (on_link("0.97"), on_link("0.0")),
        };
        let begin = 1_000 * second + random.below(300);
        let end = begin + 50 + random.below(1_500);
        steps.push(format!("at = \"{begin}ms\", {fault}"));
        // The last fault may outlast the run.
        if second < 5 || random.below(3) > 0 {
            steps.push(format!("at = \"{end}ms\", {repair}"));
        }
    }
    let steps = steps.join(" },\n{ ");
    format!(
        "title = \"Random\"\nseed = {seed}\nnodes = {nodes}\nuntil = \"8s\"\nraft.reads = \"log\"\nstep = [{{ {steps} }}]\n"
    )
}

fn number(value: &Value) -> u64 {
    value.as_u64().expect("a number")
}

fn happenings(event: &Value) -> &[Value] {
    event["happenings"].as_array().expect("a list")
}

/// Each wait in µs, and `true` if it has no end.
fn waits(events: &[Value], ends_in_outage: bool) -> Vec<(u64, bool)> {
    let mut asked = BTreeMap::new();
    let mut waits = Vec::new();
    for event in events {
        let now = number(&event["at_us"]);
        for happening in happenings(event) {
            match happening["step"].as_str() {
                Some("asked") => _ = asked.insert(number(&happening["operation"]), now),
                Some(end @ ("ok" | "failed" | "unknown")) => {
                    let since = asked.remove(&number(&happening["operation"]));
                    let wait = now - since.expect("it was asked for");
                    assert_eq!(happening["latency_us"], wait);
                    waits.push((wait, end == "unknown"));
                }
                _ => {}
            }
        }
    }

    let open = asked.values().map(|since| END - since);
    let overdue = open.filter(|&wait| ends_in_outage || wait >= PROXY_TIMEOUT);
    waits.extend(overdue.map(|wait| (wait, true)));
    waits
}

#[derive(Default)]
struct Server {
    is_down: bool,
    term: u64,
    durable_term: u64,
    leads: bool,
    /// The index of its last append as a leader.
    appended: u64,
}

#[derive(Default)]
struct Cluster {
    servers: BTreeMap<String, Server>,
    cut: BTreeSet<(String, String)>,
    committed: u64,
}

impl Cluster {
    fn apply(&mut self, happening: &Value) {
        let text = |key: &str| happening[key].as_str().unwrap_or_default().to_owned();
        match &*text("what") {
            "link-cut" => _ = self.cut.insert((text("from"), text("to"))),
            "link-healed" => _ = self.cut.remove(&(text("from"), text("to"))),
            _ => {}
        }

        let Some(server) = self.servers.get_mut(&text("node")) else {
            return;
        };
        let term = happening["term"].as_u64();
        match (&*text("what"), &*text("rule")) {
            ("crashed", _) => (server.is_down, server.leads) = (true, false),
            ("restarted", _) => (server.is_down, server.term) = (false, server.durable_term),
            ("wrote", _) => server.term = term.unwrap_or(server.term),
            ("durable", _) => server.durable_term = term.unwrap_or(server.durable_term),
            (_, "BecomeLeader") => (server.leads, server.appended) = (true, 0),
            (_, "StepDown") => server.leads = false,
            (_, "LeaderAppend") => server.appended = number(&happening["index"]),
            (_, "LeaderCommit") => self.committed = self.committed.max(number(&happening["new"])),
            _ => {}
        }
    }

    fn leaders(&self) -> impl Iterator<Item = (&String, &Server)> {
        self.servers.iter().filter(|(_, server)| server.leads)
    }

    fn has_leader_with_majority(&self) -> bool {
        let is_cut = |from: &String, to: &String| self.cut.contains(&(from.clone(), to.clone()));
        self.leaders().any(|(name, leader)| {
            let reached = self.servers.iter().filter(|(other, server)| {
                let is_linked = !is_cut(name, other) && !is_cut(other, name);
                !server.is_down && server.term <= leader.term && is_linked
            });
            2 * reached.count() > self.servers.len()
        })
    }
}

/// The cluster after one event.
struct Moment {
    at: u64,
    has_committed: bool,
    has_majority: bool,
    /// The leader of the highest term has an uncommitted entry of that term.
    has_work: bool,
}

/// The moments from the first leader on.
fn moments(events: &[Value], nodes: u64) -> Vec<Moment> {
    let mut cluster = Cluster::default();
    let servers = (1..=nodes).map(|node| (format!("S{node}"), Server::default()));
    cluster.servers.extend(servers);

    let mut moments = Vec::new();
    for event in events {
        let committed = cluster.committed;
        happenings(event).iter().for_each(|it| cluster.apply(it));
        let leader = cluster.leaders().max_by_key(|(_, leader)| leader.term);
        if leader.is_some() || !moments.is_empty() {
            moments.push(Moment {
                at: number(&event["at_us"]),
                has_committed: cluster.committed > committed,
                has_majority: cluster.has_leader_with_majority(),
                has_work: leader.is_some_and(|(_, leader)| leader.appended > cluster.committed),
            });
        }
    }
    moments
}

/// Each time without commits in µs, and `true` if it has no end.
fn outages(moments: &[Moment]) -> Vec<(u64, bool)> {
    let is_fine = |moment: &Moment| moment.has_majority && !moment.has_work;
    let stretches =
        Vec::from_iter(moments.chunk_by(|_, next| !next.has_committed && !is_fine(next)));

    let mut outages = Vec::new();
    for (place, stretch) in stretches.iter().enumerate() {
        let next = stretches.get(place + 1).map(|next| &next[0]);
        let end = next.map_or(END, |next| next.at);

        let loss = stretch.iter().find(|it| !it.has_majority).map(|it| it.at);
        let work = stretch.iter().find(|it| it.has_work).map(|it| it.at);
        let overdue = work.filter(|&work| work + TIMEOUT <= loss.unwrap_or(end));
        let Some(begin) = overdue.or(loss).filter(|&begin| begin < end) else {
            continue;
        };

        let ends_at_straggler =
            next.is_some_and(|next| !next.has_majority) && end - begin < TIMEOUT;
        if !ends_at_straggler {
            outages.push((end - begin, next.is_none()));
        }
    }
    outages
}

/// A distribution keeps three digits of each value.
#[track_caller]
fn assert_measured(distribution: &Value, values: &[(u64, bool)], scenario: &str) {
    let mut all = BTreeMap::new();
    let mut unfinished = BTreeMap::new();
    for &(value, has_no_end) in values {
        let step = 10_u64.pow(value.to_string().len().saturating_sub(3) as u32);
        let rounded = (value / step * step).to_string();
        *all.entry(rounded.clone()).or_insert(0) += 1;
        if has_no_end {
            *unfinished.entry(rounded).or_insert(0) += 1;
        }
    }

    let counts = |key: &str, count: fn(&Value) -> u64| {
        let counts = distribution[key].as_object().expect("an object").iter();
        BTreeMap::from_iter(counts.map(|(value, it)| (value.clone(), count(it))))
    };
    assert_eq!(counts("values", |it| number(&it[0])), all, "{scenario}");
    assert_eq!(counts("unfinished", number), unfinished, "{scenario}");
    let largest = values.iter().map(|&(value, _)| value).max();
    assert_eq!(distribution["largest"][0].as_u64(), largest, "{scenario}");
}

#[test]
fn waits_and_outages_agree_with_exported_events() {
    let mut all_outages = Vec::new();
    let mut all_waits = Vec::new();
    for seed in 1..=40 {
        let nodes = 3 + 2 * (seed % 2);
        let scenario = random_scenario(seed, nodes);
        let folder = Folder::new().with("random.toml", &scenario);
        let exported = folder.command("run", ["random.toml", "--events", "-"]).out;
        let events = exported.lines().map(serde_json::from_str);
        let events: Vec<Value> = events.collect::<Result<_, _>>().expect("objects");

        let seeds = format!("{seed}..{seed}");
        let measured = folder.command("measure", ["random.toml", "--json", "--seeds", &seeds]);
        let measured: Value = serde_json::from_str(&measured.out).expect(&measured.err);
        let distributions = &measured["experiment"]["measured"];

        let outages = outages(&moments(&events, nodes));
        assert_measured(&distributions[1], &outages, &scenario);
        let waits = waits(
            &events,
            outages.last().is_some_and(|&(_, has_no_end)| has_no_end),
        );
        all_outages.extend(outages);
        assert_measured(&distributions[2], &waits, &scenario);
        all_waits.extend(waits);
    }

    for values in [all_outages, all_waits] {
        let unfinished = values.iter().filter(|(_, has_no_end)| *has_no_end).count();
        assert!(unfinished > 0 && values.len() > 40 + unfinished);
    }
}
