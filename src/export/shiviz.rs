//! Writes a run as a log for ShiViz, with vector clocks.
//!
//! Each event becomes one entry for every host that it affects. A message, an operation or an answer carries the clock
//! of its sender, which the receiver merges into its own.

use std::fmt::Write;
use std::rc::Rc;

use crate::raft::NodeId;
use crate::scenario::quoted;
use crate::sim::{Happening, Host, Leg, LegEnd, OperationStep, World};
use crate::sorted::SortedMap;
use crate::words;

/// The regular expression with which ShiViz parses an entry.
const EVENT: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";
/// The regular expression that separates runs.
const RUN: &str = "^=== (?<trace>.*) ===$";

/// The number of known events of each host.
type VectorClock = SortedMap<Host, u64>;

#[derive(Clone, Default, Debug)]
pub(super) struct VectorClocks {
    hosts: SortedMap<Host, Rc<VectorClock>>,
    /// The clock that each message in flight carries.
    messages: SortedMap<u64, Rc<VectorClock>>,
    /// The same for each operation or answer between clients, proxy and nodes.
    legs: SortedMap<u64, Rc<VectorClock>>,
}

/// The part of an event that affects one host.
struct HostEntry {
    host: Host,
    received: Vec<Rc<VectorClock>>,
    texts: Vec<String>,
    /// The text to use if `texts` is empty.
    fallback: Option<String>,
}

pub(super) fn header(of_several: bool, out: &mut String) {
    out.push_str(EVENT);
    out.push('\n');
    if of_several {
        out.push_str(RUN);
    }
    out.push('\n');
}

/// Writes the line that precedes one run among several.
pub(super) fn run(title: &str, seed: u64, out: &mut String) {
    // JavaScript's regular expressions treat these characters as line ends.
    let title = title.replace(['\u{2028}', '\u{2029}'], " ");
    // Writing to a string never fails.
    let _ = writeln!(out, "=== {title}, seed {seed} ===");
}

impl VectorClocks {
    pub(super) fn event(&mut self, world: &World, out: &mut String) {
        let mut parts = Vec::new();
        self.legs_end(world, &mut parts);
        self.happen(world, &mut parts);
        legs_depart(world, &mut parts);
        for part in &parts {
            self.tick(part);
            self.write_entry(part, world, out);
        }
        self.depart(world);
    }

    fn legs_end(&mut self, world: &World, parts: &mut Vec<HostEntry>) {
        for leg in world.ended_legs() {
            let sent = self.legs.remove(&leg.id);
            if arrived(leg, world)
                && let Some(host) = Host::at(leg.to, leg, world)
            {
                let part = part(parts, host);
                part.received.extend(sent);
                part.texts.extend(words::leg_arrives(leg, world));
            }
        }
    }

    fn happen(&mut self, world: &World, parts: &mut Vec<HostEntry>) {
        for happening in world.happenings() {
            let Some(host) = Host::of(happening, world) else {
                continue;
            };
            let part = part(parts, host);
            if let Happening::Delivered(head) = happening {
                part.received.extend(self.messages.remove(&head.id));
            }
            match happening {
                Happening::Durable { node, .. } => {
                    part.fallback = Some(format!("a write of {node} is durable"));
                }
                Happening::Wrote { node, .. } => {
                    part.fallback = Some(format!("{node} hands a write to its disk"));
                }
                // The legs have these texts.
                Happening::Operation {
                    step: OperationStep::Tried { .. } | OperationStep::Answered(_),
                    ..
                } => {}
                _ => {
                    let told = words::describe(happening, world);
                    part.texts.extend(told.map(|words| words.text));
                }
            }
        }
    }

    /// Merges the received clocks, and counts the host's own event.
    fn tick(&mut self, part: &HostEntry) {
        let clock = Rc::make_mut(self.hosts.or_default(part.host));
        for &(host, events) in part.received.iter().flat_map(|received| received.iter()) {
            let known = clock.or_default(host);
            *known = events.max(*known);
        }
        *clock.or_default(part.host) += 1;
    }

    fn write_entry(&self, part: &HostEntry, world: &World, out: &mut String) {
        out.push_str(&name(part.host, world));
        out.push_str(" {");
        let clock = self.hosts.get(&part.host);
        for (place, &(host, events)) in clock.into_iter().flat_map(|clock| clock.iter()).enumerate()
        {
            let comma = if place == 0 { "" } else { "," };
            let _ = write!(out, "{comma}{}:{events}", quoted(&name(host, world)));
        }
        out.push_str("}\n");
        match &part.fallback {
            Some(fallback) if part.texts.is_empty() => out.push_str(fallback),
            _ => out.push_str(&part.texts.join("; ")),
        }
        let _ = writeln!(out, " (#{}, {})", world.events(), world.now());
    }

    /// Attaches the sender's clock to everything that the event sent.
    fn depart(&mut self, world: &World) {
        for happening in world.happenings() {
            match happening {
                Happening::Sent(head) | Happening::Duplicated(head) => {
                    if let Some(clock) = self.hosts.get(&Host::Node(head.from)) {
                        self.messages.insert(head.id, clock.clone());
                    }
                }
                Happening::Copied(head, first) => {
                    if let Some(clock) = self.messages.get(first) {
                        self.messages.insert(head.id, clock.clone());
                    }
                }
                Happening::Lost(head, _) => {
                    self.messages.remove(&head.id);
                }
                _ => {}
            }
        }
        for leg in world.departed_legs() {
            let host = Host::at(leg.from, leg, world);
            if let Some(clock) = host.and_then(|host| self.hosts.get(&host)) {
                self.legs.insert(leg.id, clock.clone());
            }
        }
    }
}

fn legs_depart(world: &World, parts: &mut Vec<HostEntry>) {
    for leg in world.departed_legs() {
        if let Some(host) = Host::at(leg.from, leg, world) {
            let told = words::leg_departs(leg, world);
            part(parts, host).texts.extend(told);
        }
    }
}

fn arrived(leg: &Leg, world: &World) -> bool {
    match leg.to {
        LegEnd::Node(node) => world.server(node).is_some_and(|server| server.is_up()),
        LegEnd::Client | LegEnd::Proxy => true,
    }
}

/// Finds or adds the part of a host.
fn part(parts: &mut Vec<HostEntry>, host: Host) -> &mut HostEntry {
    let place = parts.iter().position(|part| part.host == host);
    let place = place.unwrap_or_else(|| {
        parts.push(HostEntry {
            host,
            received: Vec::new(),
            texts: Vec::new(),
            fallback: None,
        });
        parts.len() - 1
    });
    &mut parts[place]
}

/// A unique name without spaces. Ambiguous characters in a client's name become `%` and their code point.
fn name(host: Host, world: &World) -> String {
    let client = match host {
        Host::Node(node) => return node.to_string(),
        Host::Proxy => return "proxy".to_owned(),
        Host::Client(client) => world.client(client).map_or("", |client| client.name()),
    };
    let is_taken = client == "proxy" || client.parse::<NodeId>().is_ok();
    let mut name = String::new();
    for (place, c) in client.chars().enumerate() {
        let is_plain = c.is_alphanumeric() || matches!(c, '-' | '_' | '.');
        if is_plain && !(is_taken && place == 0) {
            name.push(c);
        } else {
            let _ = write!(name, "%{:06x}", u32::from(c));
        }
    }
    name
}
