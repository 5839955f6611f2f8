//! Writes a run as a log for ShiViz, with vector clocks.
//!
//! Each event becomes one entry for every host that it affects. A message, an operation or an answer carries the clock
//! of its sender, which the receiver merges into its own.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::rc::Rc;

use flotilla_raft::NodeId;
use flotilla_simulator::scenario::quoted;
use flotilla_simulator::sim::{Happening, Host, World};
use flotilla_text::i18n::{Lang, paragraph};
use itertools::join;

use crate::wording::{HostEvent, by_host, on_one_line};

/// The regular expression with which ShiViz parses an entry.
const EVENT: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";
/// The regular expression that separates runs.
const RUN: &str = "^=== (?<trace>.*) ===$";

/// The number of known events of each host.
type VectorClock = BTreeMap<Host, u64>;

#[derive(Clone, Default, Debug)]
pub(super) struct VectorClocks {
    hosts: BTreeMap<Host, Rc<VectorClock>>,
    /// The clock that each message in flight carries.
    messages: BTreeMap<u64, Rc<VectorClock>>,
    /// The same for each operation or answer between clients, proxy and nodes.
    legs: BTreeMap<u64, Rc<VectorClock>>,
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
    let title = on_one_line(&title);
    // Writing to a string never fails.
    let _ = writeln!(out, "=== {title}, seed {seed} ===");
}

impl VectorClocks {
    pub(super) fn event(&mut self, world: &World, out: &mut String) {
        for part in by_host(world, Lang::English) {
            self.tick(&part, world);
            self.write_entry(&part, world, out);
        }
        for leg in world.ended_legs() {
            self.legs.remove(&leg.id);
        }
        for (leg, _) in world.lost_legs() {
            self.legs.remove(&leg.id);
        }
        self.depart(world);
    }

    /// Merges the received clocks, and counts the host's own event.
    fn tick(&mut self, part: &HostEvent<'_>, world: &World) {
        let legs = world.ended_legs().iter();
        let legs = legs.filter(|leg| Host::receiving(leg, world) == Some(part.host));
        let mut received: Vec<_> = legs.filter_map(|leg| self.legs.remove(&leg.id)).collect();
        for happening in &part.happenings {
            if let Happening::Delivered(head) = happening {
                received.extend(self.messages.remove(&head.id));
            }
        }
        let clock = Rc::make_mut(self.hosts.entry(part.host).or_default());
        for (&host, &events) in received.iter().flat_map(|received| received.iter()) {
            let known = clock.entry(host).or_default();
            *known = events.max(*known);
        }
        *clock.entry(part.host).or_default() += 1;
    }

    fn write_entry(&self, part: &HostEvent<'_>, world: &World, out: &mut String) {
        let host = name(part.host, world);
        let counts = self
            .hosts
            .get(&part.host)
            .into_iter()
            .flat_map(|clock| clock.iter())
            .map(|(&host, events)| format!("{}:{events}", quoted(&name(host, world))));
        let clock = join(counts, ",");

        let text = if part.texts.is_empty() {
            Self::disk_sentence(part).unwrap_or_default()
        } else {
            paragraph(&part.texts, Lang::English)
        };

        let event = world.events();
        let at = world.now();
        let _ = writeln!(out, "{host} {{{clock}}}\n{text} (#{event}, {at})");
    }

    /// Describes the last write that the host starts or completes in this event.
    fn disk_sentence(part: &HostEvent<'_>) -> Option<String> {
        let mut latest_first = part.happenings.iter().rev();
        latest_first.find_map(|happening| match happening {
            Happening::Durable { node, .. } => {
                Some(format!("The disk of {node} completes a write."))
            }
            Happening::Wrote { node, .. } => Some(format!("{node} starts a write to its disk.")),
            _ => None,
        })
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
