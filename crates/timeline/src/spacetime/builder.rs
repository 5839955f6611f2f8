//! Builds a space-time diagram from the events of a world: a point for each host that an event affects, and a line for
//! each message or leg. A leg is one hop of an operation or its answer between client, proxy and node.

use std::collections::BTreeMap;

use flotilla_explain::wording::{HostEvent, Say, briefly_by_host, event_line, leg_words};
use flotilla_simulator::sim::{
    ClientEvent, Flight, Happening, Host, Leg, LegLoad, LossCause, MessageHead, MessageSummary,
    World,
};
use flotilla_text::i18n::{Lang, paragraph, say};

use super::routine::is_routine;
use super::{DiagramContent, DiagramLine, DiagramPoint, LineEnd, Sign};
use crate::mark::appearance;

#[derive(Clone, Default, Debug)]
pub(super) struct DiagramBuilder {
    pub(super) lang: Lang,
    pub(super) points: Vec<DiagramPoint>,
    pub(super) lines: Vec<DiagramLine>,
    /// The index in `lines` of each message in flight, by its id. `legs` has the same for legs.
    messages: BTreeMap<u64, usize>,
    legs: BTreeMap<u64, usize>,
    has_begun: bool,
    /// `true` if messages and routine events get no texts.
    pub(super) skips_routine: bool,
}

impl DiagramBuilder {
    /// Adds the messages and legs that are already in flight. Only the first call has an effect.
    pub(super) fn begin(&mut self, world: &World) {
        if !std::mem::replace(&mut self.has_begun, true) {
            self.add_flights(world);
        }
    }

    /// Adds the messages and legs in flight whose departure the replay has not seen.
    pub(super) fn add_flights(&mut self, world: &World) {
        let messages = world
            .messages()
            .filter(|flight| !self.messages.contains_key(&flight.id()))
            .map(|flight| of_message(flight, world, self.lang));
        let legs = world
            .legs()
            .filter(|leg| !self.legs.contains_key(&leg.id))
            .filter_map(|leg| of_leg(leg, world, self.lang));

        let first = self.lines.len();
        self.lines.extend(messages.chain(legs));
        self.lines[first..].sort_by_key(|line| line.sent);
        for (place, line) in self.lines.iter().enumerate().skip(first) {
            match line.cargo {
                DiagramContent::Message { .. } => self.messages.insert(line.id, place),
                DiagramContent::Operation { .. } => self.legs.insert(line.id, place),
            };
        }
    }

    /// Updates the arrival times of messages in flight, which a user may have delayed.
    pub(super) fn rest(&mut self, world: &World) {
        for flight in world.messages() {
            if let Some(&line) = self.messages.get(&flight.id()) {
                self.lines[line].due = flight.arrives();
            }
        }
    }

    /// Adds the points and lines of the world's last event.
    pub(super) fn event(&mut self, world: &World) {
        let first = self.points.len();
        let mut parts = if self.skips_routine && is_routine(world) {
            Vec::from_iter(wordless_part(world))
        } else {
            briefly_by_host(world, self.lang)
        };
        let failed = failed_connection(world, self.lang);
        if let Some(line) = &failed {
            // Such an event affects no host but the client.
            if parts.is_empty() {
                parts.push(HostEvent {
                    host: line.from,
                    happenings: Vec::new(),
                    has_leg: true,
                    texts: Vec::new(),
                });
            }
            parts[0].texts.push(line.text.to_string());
        }

        for part in parts {
            let signs = part
                .happenings
                .iter()
                .map(|happening| appearance(happening).0);
            let least = if part.has_leg {
                Sign::Plain
            } else {
                Sign::Silent
            };
            self.points.push(DiagramPoint {
                event: world.events(),
                at: world.now(),
                host: part.host,
                sign: signs.fold(least, Sign::max),
                text: paragraph(&part.texts, self.lang).into(),
            });
        }

        for leg in world.ended_legs() {
            self.leg_ends(leg, first, world);
        }
        for happening in world.happenings() {
            self.message(happening, first, world);
        }
        for leg in world.departed_legs() {
            self.leg_departs(leg, first, world);
        }
        for (leg, cause) in world.lost_legs() {
            self.leg_is_lost(leg, cause, first, world);
        }
        if let Some(line) = failed {
            let departure = self.point(first, line.from);
            self.lines.push(DiagramLine { departure, ..line });
        }
    }

    /// Finds the host's point among those of the current event, which begin at index `first`.
    fn point(&self, first: usize, host: Host) -> Option<usize> {
        let place = self.points[first..]
            .iter()
            .position(|point| point.host == host)?;
        Some(first + place)
    }

    fn message(&mut self, happening: &Happening, first: usize, world: &World) {
        match happening {
            Happening::Sent(head) | Happening::Duplicated(head) => {
                self.messages.insert(head.id, self.lines.len());
                self.lines.push(DiagramLine {
                    departure: self.point(first, Host::Node(head.from)),
                    text: if self.skips_routine {
                        Box::default()
                    } else {
                        head.say(self.lang).into()
                    },
                    ..sent(head, world)
                });
            }
            Happening::Copied(head, original) => {
                // A copy leaves from the same point as its original.
                let original = self.messages.get(original);
                let departure = original.and_then(|&line| self.lines[line].departure);
                let event_line = event_line(happening, world);

                self.messages.insert(head.id, self.lines.len());
                self.lines.push(DiagramLine {
                    departure,
                    text: event_line.map_or_else(Box::default, |line| line.text(self.lang).into()),
                    ..sent(head, world)
                });
            }
            Happening::Delivered(head) => {
                let line = self.messages.remove(&head.id);
                let point = self.point(first, Host::Node(head.to));
                if let Some((line, point)) = line.zip(point) {
                    let line = &mut self.lines[line];
                    line.end = LineEnd::Received(point);
                    line.due = world.now();
                }
            }
            Happening::Lost(head, cause) => {
                if let Some(line) = self.messages.remove(&head.id) {
                    let line = &mut self.lines[line];
                    let lost = world.lost().iter().find(|flight| flight.id() == head.id);
                    line.due = lost.map_or(world.now(), Flight::arrives);
                    line.end = LineEnd::Lost(world.now(), Some(*cause));
                }
            }
            _ => {}
        }
    }

    fn leg_departs(&mut self, leg: &Leg, first: usize, world: &World) {
        if let Some(line) = of_leg(leg, world, self.lang) {
            self.legs.insert(leg.id, self.lines.len());
            let departure = self.point(first, line.from);
            self.lines.push(DiagramLine { departure, ..line });
        }
    }

    fn leg_is_lost(&mut self, leg: &Leg, cause: LossCause, first: usize, world: &World) {
        // A cut link loses a reply in the event that sends it.
        if !self.legs.contains_key(&leg.id) {
            self.leg_departs(leg, first, world);
        }
        if let Some(line) = self.legs.remove(&leg.id) {
            self.lines[line].end = LineEnd::Lost(world.now(), Some(cause));
        }
    }

    fn leg_ends(&mut self, leg: &Leg, first: usize, world: &World) {
        let Some(line) = self.legs.remove(&leg.id) else {
            return;
        };
        let point = Host::receiving(leg, world).and_then(|host| self.point(first, host));
        let line = &mut self.lines[line];
        line.due = line.due.max(world.now());
        line.end = match point {
            Some(point) => LineEnd::Received(point),
            None => LineEnd::Lost(world.now(), None),
        };
    }
}

/// A routine event affects at most one host.
fn wordless_part(world: &World) -> Option<HostEvent<'_>> {
    let mut happenings = world.happenings().iter();
    Some(HostEvent {
        host: happenings.find_map(|happening| Host::of(happening, world))?,
        happenings: Vec::new(),
        has_leg: false,
        texts: Vec::new(),
    })
}

fn of_message(flight: &Flight, world: &World, lang: Lang) -> DiagramLine {
    let head = flight.head();
    DiagramLine {
        sent: flight.sent(),
        due: flight.arrives(),
        text: head.say(lang).into(),
        ..sent(&head, world)
    }
}

/// The line of a message that leaves now, without its text.
fn sent(head: &MessageHead, world: &World) -> DiagramLine {
    let is_heartbeat = matches!(head.says, MessageSummary::AppendEntries { entries: 0, .. });
    DiagramLine {
        id: head.id,
        cargo: DiagramContent::Message {
            kind: head.kind(),
            term: head.term,
            is_heartbeat,
        },
        from: Host::Node(head.from),
        to: Host::Node(head.to),
        sent: world.now(),
        due: world.now(),
        departure: None,
        end: LineEnd::UnderWay,
        text: Box::default(),
    }
}

/// The line of a client that has just begun to connect over a cut link.
fn failed_connection(world: &World, lang: Lang) -> Option<DiagramLine> {
    let (number, server) = world.client_events().find_map(|event| match *event {
        ClientEvent::ConnectsInVain { request, server } => Some((request, server)),
        _ => None,
    })?;
    let letter = world.lab_client_of(number)?.letter.to_string();

    Some(DiagramLine {
        // It has no leg, so it takes a number that no leg reaches.
        id: u64::MAX - world.events(),
        cargo: DiagramContent::Operation {
            number,
            answer: false,
        },
        from: Host::Client(world.sender_of(number)?),
        to: Host::Node(server),
        sent: world.now(),
        due: world.now(),
        departure: None,
        end: LineEnd::Lost(world.now(), Some(LossCause::Cut)),
        text: say!(
            lang,
            "Client {letter} tries to connect to {server}, but the link is cut.",
            letter,
            server
        )
        .into(),
    })
}

fn of_leg(leg: &Leg, world: &World, lang: Lang) -> Option<DiagramLine> {
    Some(DiagramLine {
        id: leg.id,
        cargo: DiagramContent::Operation {
            number: leg.operation,
            answer: matches!(leg.load, LegLoad::Answer { .. }),
        },
        from: Host::at(leg.from, leg, world)?,
        to: Host::at(leg.to, leg, world)?,
        sent: leg.sent,
        due: leg.arrives,
        departure: None,
        end: LineEnd::UnderWay,
        text: leg_words(leg, world, false, lang)?.into(),
    })
}
