//! Finds the thing under the pointer, and the sentence that explains it.

use flotilla_app::session::view::{FlightContent, FlightView, RegionLine, RoleView};
use flotilla_raft::NodeId;
use flotilla_simulator::sim::{LegEnd, RegionName};
use flotilla_text::i18n::{labelled, say};

use super::flights::DETAILED_FLIGHTS_MAX;
use super::frame::Frame;
use super::layout::box_distance;
use super::links::link_notes;
use super::proxy::ProxyTexts;
use super::regions::describe;
use super::signs::LegendSign;
use super::texts::SceneTexts;
use crate::ui::widgets::point::Point;

/// The points of its way at which the distance to a moving message is measured, less one.
const SAMPLES: u32 = 48;
/// A moving heartbeat is still hit this part of its way behind it.
const TRAIL: f64 = 0.25;

#[derive(Clone, PartialEq, Debug)]
pub(super) enum HitTarget {
    Server(NodeId),
    /// The words beside a server.
    Label(NodeId),
    /// A flight and its place.
    Flight(Box<FlightView>, Point),
    /// The server with the lower number comes first.
    Link(NodeId, NodeId),
    /// The line between two regions.
    Line([RegionName; 2]),
    /// A mark that only explains itself.
    Sign(LegendSign),
}

impl Frame<'_> {
    /// `reach` is the greatest distance at which a pointer still hits a message or a link.
    pub fn target(&self, point: Point, reach: f64) -> Option<HitTarget> {
        // A client has a button of its own.
        if self
            .layout
            .stands
            .iter()
            .any(|stand| stand.distance(point) == 0.0)
        {
            return None;
        }

        let marks = self.flight_marks();
        let names = self.burst_names(&marks);
        let named = names
            .iter()
            .find(|name| name.contains(point))
            .map(|name| name.flight);
        // A lost message is drawn until it breaks, but it is gone from the run.
        let topmost = marks.iter().rfind(|mark| {
            mark.distance(point) == 0.0
                && (mark.has_arrived || self.scene.flights.contains(mark.flight))
        });

        let flight = named
            .or(topmost.map(|mark| mark.flight))
            .or_else(|| self.on_flight(point, reach));
        let flight = flight.map(|flight| {
            let middle = match marks.iter().find(|mark| mark.flight == flight) {
                Some(mark) => mark.middle,
                None => self.spot(flight, self.scene.progress(flight)),
            };
            HitTarget::Flight(Box::new(flight.clone()), middle)
        });
        // The room of a star or of a counter is larger than they are, so a message goes first there.
        let server = self
            .on_server(point)
            .filter(|target| matches!(target, HitTarget::Server(_)) || topmost.is_none());
        let target = server.or(flight).or_else(|| self.on_label(point));
        if target.is_some() {
            return target;
        }

        let mut water = self.layout.rivers.courses.iter().flatten();
        let is_river =
            water.any(|middle| middle.distance(point) < self.layout.rivers.width / 2.0 + 4.0);
        let on_client = self.layout.distance(self.layout.seats.len(), point, 0.0) == 0.0;
        if on_client {
            None
        } else if is_river {
            Some(HitTarget::Sign(LegendSign::River))
        } else {
            self.on_link(point, 0.6 * reach)
        }
    }

    /// A hand is slower than a message. So while time runs, a message that matters is hit anywhere on its way.
    fn on_flight(&self, point: Point, reach: f64) -> Option<&FlightView> {
        let scene = self.scene;
        let reach = reach.max(self.layout.sizes.chip.1);
        let distance = |flight, progress| self.spot(flight, progress).distance(point);
        let flights = scene
            .flights
            .iter()
            .map(|flight| (flight, scene.progress(flight)));
        let here = flights
            .clone()
            .map(|(flight, progress)| (distance(flight, progress), flight));

        let on_way = flights.map(|(flight, progress)| {
            let (from, to) = if flight.is_routine {
                ((progress - TRAIL).max(0.0), progress)
            } else {
                (0.0, 1.0)
            };
            let parts = (0..=SAMPLES).map(|step| f64::from(step) / f64::from(SAMPLES));
            let distances = parts.map(|part| distance(flight, from + (to - from) * part));
            (distances.fold(f64::MAX, f64::min), flight)
        });

        let moves = scene.is_playing && scene.flights.len() <= DETAILED_FLIGHTS_MAX;
        nearest(here, reach).or_else(|| moves.then(|| nearest(on_way, reach))?)
    }

    fn on_server(&self, point: Point) -> Option<HitTarget> {
        let mut servers = self.scene.servers.iter().enumerate();
        let on_disc = servers.find(|&(position, _)| {
            self.layout
                .distance(position, point, self.size_at(position))
                == 0.0
        });
        if let Some((_, server)) = on_disc {
            return Some(HitTarget::Server(server.node.id));
        }

        let reach = 16.0 * self.layout.sizes.unit;
        if let Some((leader, _)) = self.stars().find(|(_, star)| star.distance(point) <= reach) {
            return Some(HitTarget::Sign(if leader.is_stranded {
                LegendSign::Stranded
            } else {
                LegendSign::Leader
            }));
        }

        let mut counters = self.counter_areas().into_iter();
        counters
            .any(|(middle, size)| box_distance(point, middle, size) == 0.0)
            .then_some(HitTarget::Sign(LegendSign::Counter))
    }

    fn on_label(&self, point: Point) -> Option<HitTarget> {
        let mut seats = 0..self.layout.seats.len();
        let seat = seats.find(|&seat| self.layout.label_distance(seat, point) == 0.0)?;
        Some(HitTarget::Label(self.scene.servers[seat].node.id))
    }

    fn on_link(&self, point: Point, reach: f64) -> Option<HitTarget> {
        let mut badges = self.link_badges().into_iter();
        if let Some(badge) =
            badges.find(|badge| box_distance(point, badge.area.0, badge.area.1) == 0.0)
        {
            return Some(HitTarget::Link(badge.ends.0, badge.ends.1));
        }

        let ids = self.scene.servers.iter().map(|server| server.node.id);
        let pairs = ids
            .clone()
            .flat_map(|one| ids.clone().map(move |other| (one, other)));
        let links = pairs
            .filter(|&(one, other)| one < other && self.region_path(one, other).is_none())
            .map(|(one, other)| {
                let link = self.link(LegEnd::Node(one), LegEnd::Node(other));
                (
                    link.nearest(point).distance(point),
                    HitTarget::Link(one, other),
                )
            });
        nearest(links.chain(self.distances_to_lines(point)), reach)
    }

    fn distances_to_lines(&self, point: Point) -> Vec<(f64, HitTarget)> {
        let target = |line: &RegionLine| HitTarget::Line(line.ends.map(|end| end.name));
        let mut distances = Vec::new();
        for label in self.line_labels() {
            distances.push((
                box_distance(point, label.area.0, label.area.1),
                target(&label.line),
            ));
        }
        for line in &self.layout.regions.lines {
            let nearest = self.line_curve(line).map(|curve| curve.nearest(point));
            distances.extend(nearest.map(|nearest| (nearest.distance(point), target(line))));
        }
        distances
    }

    pub fn explain(&self, target: &HitTarget) -> Option<String> {
        let lang = self.lang;
        let texts = SceneTexts::new(self.lang);
        let server = |id: NodeId| self.scene.server(id);
        let name = |place| match place {
            LegEnd::Node(id) => server(id).map(|server| &*server.name),
            LegEnd::Proxy if self.scene.proxy().is_some() => Some(ProxyTexts::new(lang).proxy()),
            LegEnd::Client | LegEnd::Proxy => Some(texts.client()),
        };

        Some(match target {
            &HitTarget::Server(id) => match (server(id)?.node.role, &*server(id)?.name) {
                (_, name) if self.attention.draft.is_some() => texts.regroup(name),
                (_, name) if self.attention.link_ends.is_some() => {
                    say!(lang, "Click to choose {name} as one end of the link", name)
                }
                _ if !self.scene.offers_crash => return None,
                (RoleView::Unseen, name) => {
                    say!(lang, "Click to crash {name}, or to bring it back", name)
                }
                (RoleView::Down, name) => texts.restart(name),
                (RoleView::Paused, name) => texts.resume(name),
                (_, name) => match server(id)?.crash_loss(lang) {
                    Some(loss) => say!(
                        lang,
                        "Click to crash {name}. It would lose {loss}.",
                        name,
                        loss
                    ),
                    None => texts.crash(name),
                },
            },
            HitTarget::Label(_) => return None,
            HitTarget::Flight(flight, _) if flight.is_unsent => texts.unsent(name(flight.from)?),
            HitTarget::Flight(flight, _) => match flight.content {
                FlightContent::Entries {
                    chips: [Some(chip), None, _],
                    ..
                } if chip.label.letters() > 0 && self.scene.arrived.as_ref() != Some(flight) => {
                    texts.copy(&chip.label.text(), name(flight.to)?)
                }
                _ => {
                    let meaning = LegendSign::of_content(&flight.content).get(lang);
                    let way = format!("{} → {}", name(flight.from)?, name(flight.to)?);
                    labelled(&way, meaning, lang)
                }
            },
            HitTarget::Link(..) if self.attention.link_ends.is_some() => return None,
            &HitTarget::Line(names) => {
                let mut lines = self.layout.regions.lines.iter();
                describe(
                    lines.find(|line| line.ends.map(|end| end.name) == names)?,
                    lang,
                )
            }
            &HitTarget::Link(one, other) => {
                let name = texts.link(one, other);
                let mut links = self.scene.links.iter();
                let link = links.find(|link| link.ends == (one, other));
                match link.map(|link| link_notes(link, lang)) {
                    Some(notes) if !notes.is_empty() => labelled(&name, &notes.join(" · "), lang),
                    _ => name,
                }
            }
            HitTarget::Sign(sign) => sign.get(lang).to_owned(),
        })
    }
}

fn nearest<T>(distances: impl Iterator<Item = (f64, T)>, reach: f64) -> Option<T> {
    let near = distances.filter(|(distance, _)| *distance <= reach);
    near.min_by(|one, other| one.0.total_cmp(&other.0))
        .map(|(_, thing)| thing)
}
