//! The names of messages on the stage. Each burst of messages that matters carries its name once. In a free run that stands
//! still, only the told message and the selected one have names.

use std::rc::Rc;

use flotilla_app::session::view::{FlightContent, FlightView};
use flotilla_raft::{AppendResult, MessageKind};
use flotilla_simulator::scenario::lesson::PicturePart;
use flotilla_simulator::sim::LegEnd;
use flotilla_text::i18n::{Lang, labelled, width_in_letters};

use super::flight_marks::{FRAME_GAP, FlightMark};
use super::flights::DETAILED_FLIGHTS_MAX;
use super::frame::Frame;
use super::layout::Area;
use super::signs::LegendSign;
use super::sizes::LETTER_WIDTH;
use super::texts::SceneTexts;
use crate::ui::widgets::pen::{Font, Pen};
use crate::ui::widgets::point::Point;

/// More names at once would not be read.
const NAMES_MAX: usize = 3;
/// The part of its way by which a name moves until it has a free place.
const STEP: f64 = 0.02;

pub(super) struct BurstName<'a> {
    /// The message that carries the name.
    pub flight: &'a FlightView,
    text: Rc<str>,
    /// `true` for the message that rests beside its receiver.
    is_stressed: bool,
    middle: Point,
    size: (f64, f64),
}

impl BurstName<'_> {
    pub fn contains(&self, point: Point) -> bool {
        self.meets(point, (0.0, 0.0))
    }

    fn meets(&self, middle: Point, (width, height): (f64, f64)) -> bool {
        2.0 * (middle.x - self.middle.x).abs() < width + self.size.0
            && 2.0 * (middle.y - self.middle.y).abs() < height + self.size.1
    }

    pub fn draw(&self, pen: &Pen, text_size: f64) {
        // The plate hides the lines under the name.
        pen.rounded(self.middle, self.size, self.size.1 / 2.0)
            .fill(&pen.theme.panel);
        if self.is_stressed {
            pen.write(
                &self.text,
                self.middle,
                Font::Bold(text_size),
                &pen.theme.accent,
            );
        } else {
            pen.write(
                &self.text,
                self.middle,
                Font::Plain(text_size),
                &pen.theme.ink,
            );
        }
    }
}

/// A burst is the requests of one kind from a server, or the replies of one kind to it.
fn burst(flight: &FlightView) -> (Option<MessageKind>, LegEnd, LegendSign) {
    let hub = if flight.content.is_reply() {
        flight.to
    } else {
        flight.from
    };
    (flight.kind, hub, LegendSign::of_content(&flight.content))
}

impl<'a> Frame<'a> {
    /// Returns the names that have a free place.
    pub fn burst_names(&self, marks: &[FlightMark<'a>]) -> Vec<BurstName<'a>> {
        let scene = self.scene;
        let mut carriers = Vec::from_iter(&scene.arrived);
        let is_hidden = scene.hidden.has(PicturePart::RpcNames) || !self.layout.sizes.has_labels;
        let is_waiting = scene.is_waiting || scene.travelled.is_some();
        if !is_hidden && !is_waiting && scene.flights.len() <= DETAILED_FLIGHTS_MAX {
            carriers.extend(self.selected_message());
            let named = Vec::from_iter(carriers.iter().copied().map(burst));
            let mut others = self.carriers();
            others.retain(|carrier| !named.contains(&burst(carrier)));
            carriers.extend(others);
        }

        carriers.retain(|carrier| carrier.content != FlightContent::InTable);
        if carriers.is_empty() {
            return Vec::new();
        }

        let mut taken = self.worded_areas(marks);
        let mut names = Vec::new();
        for carrier in carriers.into_iter().take(NAMES_MAX) {
            if let Some(name) = self.name(carrier, marks, &taken) {
                taken.push((name.middle, name.size));
                names.push(name);
            }
        }
        names
    }

    fn selected_message(&self) -> Option<&'a FlightView> {
        let selected = self.attention.selected.filter(|_| !self.scene.is_playing)?;
        let mut flights = self.scene.flights.iter();
        flights.find(|flight| flight.kind.is_some() && flight.selection() == selected)
    }

    fn may_carry_name(&self, flight: &FlightView) -> bool {
        let scene = self.scene;
        if let Some(told) = &scene.told {
            return told.contains(&flight.id);
        }

        let is_replication = matches!(
            flight.content,
            FlightContent::Entries { .. }
                | FlightContent::Appended { .. }
                | FlightContent::ReadIndex { .. }
        );

        // The entries of a load are a stream, in which a name would flicker.
        let is_stream = is_replication && scene.is_under_load && scene.is_playing;
        // So would the name of every heartbeat.
        let is_named_heartbeat = match flight.content {
            FlightContent::Heartbeat { .. } if !scene.is_playing => true,
            FlightContent::Heartbeat { commits } => {
                scene.names_heartbeats || commits && !scene.is_under_load
            }
            _ => false,
        };
        flight.kind.is_some()
            && (!flight.is_routine || is_named_heartbeat)
            && !is_stream
            && !scene.is_needless(flight)
    }

    /// Returns the message of each burst that comes from the deciding server, or else has the longest way, and so the
    /// most room around it.
    fn carriers(&self) -> Vec<&'a FlightView> {
        let named = self
            .scene
            .flights
            .iter()
            .filter(|flight| self.may_carry_name(flight));
        let rank = |flight: &FlightView| {
            let length = self.spot(flight, 0.0).distance(self.spot(flight, 1.0));
            (
                self.scene.decider.map(LegEnd::Node) == Some(flight.from),
                length,
            )
        };

        let mut carriers: Vec<&FlightView> = Vec::new();
        for flight in named {
            match carriers
                .iter_mut()
                .find(|carrier| burst(carrier) == burst(flight))
            {
                Some(carrier) if rank(flight) > rank(carrier) => *carrier = flight,
                Some(_) => {}
                None => carriers.push(flight),
            }
        }
        carriers
    }

    /// The room of everything with words that [`Self::is_clear`] does not know: tags, entries, counters and badges.
    fn worded_areas(&self, marks: &[FlightMark]) -> Vec<Area> {
        let layout = self.layout;
        let worded = marks.iter().filter(|mark| mark.has_words());

        let mut areas = Vec::from_iter(worded.map(|mark| (mark.middle, mark.size)));
        areas.extend(self.unsent_areas());
        areas.extend(self.counter_areas());
        areas.extend(self.link_badges().iter().map(|badge| badge.area));
        areas.extend(self.setback_area());
        areas.extend(self.line_labels().iter().map(|label| label.area));
        areas.extend(layout.regions.boxes.iter().map(|its| self.title_area(its)));
        areas.push((layout.client, layout.sizes.pill()));
        areas
    }

    fn heartbeat_name(&self, commits: bool) -> &'static str {
        let texts = SceneTexts::new(self.lang);
        if commits {
            texts.heartbeat_commits()
        } else if self.scene.names_heartbeats {
            texts.heartbeat_leads()
        } else {
            texts.heartbeat()
        }
    }

    /// The name travels beside its message. It covers no server, no other words and, if possible, no message.
    fn name(
        &self,
        flight: &'a FlightView,
        marks: &[FlightMark],
        taken: &[Area],
    ) -> Option<BurstName<'a>> {
        let layout = self.layout;
        let sizes = layout.sizes;
        let own = marks.iter().find(|mark| mark.flight == flight);
        let is_stressed = own.is_some_and(|mark| mark.has_arrived);
        let text = Rc::<str>::from(if is_stressed {
            name_with_indices(flight, self.lang)?
        } else if let FlightContent::Heartbeat { commits } = flight.content {
            self.heartbeat_name(commits).to_owned()
        } else {
            message_name(flight, self.lang)?.to_owned()
        });
        let size = (
            (LETTER_WIDTH * width_in_letters(&text) as f64 + 0.6) * sizes.text,
            1.3 * sizes.text,
        );

        let progress = own.map_or(self.scene.progress(flight), |mark| mark.progress);
        let direction = self.way(flight.from, flight.to).direction(0.5);
        let (width, height) = own.map_or(self.unsent_size(), |mark| mark.size);
        let gap = if is_stressed { FRAME_GAP + 3.0 } else { 2.0 };
        let down = (height.max(sizes.chip.1) + size.1) / 2.0 + gap;
        let right = (width + size.0) / 2.0 + gap + 4.0;
        let mut sides = [(0.0, -down), (0.0, down), (right, 0.0), (-right, 0.0)];
        if direction.x.abs() < 0.5 {
            // Across its way, the name leaves the message's wake free.
            sides.reverse();
        }

        let is_clear = |name: &BurstName| self.is_clear(name.middle, size, taken);
        let matters = |mark: &&FlightMark| {
            mark.has_arrived
                || !self.scene.is_waiting
                    && (!mark.flight.is_routine || mark.flight.resting_place.is_some())
        };
        let covers_none = |name: &BurstName| {
            marks
                .iter()
                .filter(matters)
                .all(|mark| !name.meets(mark.middle, mark.size))
        };

        // The name makes way towards the middle of the way, and from there towards the centre of the ring.
        let steps = (0..=((progress - 0.5).abs() / STEP) as u32).map(f64::from);
        let spots =
            steps.map(|step| self.spot(flight, progress + (STEP * step).copysign(0.5 - progress)));
        let half_way = self.spot(flight, 0.5);
        let further = (1..=5).map(|step| half_way.towards(layout.centre, f64::from(step) / 5.0));
        let places = spots
            .chain(further)
            .flat_map(|spot| sides.map(|(right, down)| spot.moved(right, down)));
        let names = places.map(|middle| BurstName {
            flight,
            text: text.clone(),
            is_stressed,
            middle,
            size,
        });

        let mut clear = names.filter(is_clear);
        let uncovering = clear.clone().find(covers_none);
        if flight.resting_place.is_some() {
            // In a challenge, each message is a button.
            return uncovering;
        }
        uncovering.or_else(|| clear.next())
    }
}

/// "AppendEntries: 3–4". A single index would be taken for a term or a count. Headlines call a heartbeat an AppendEntries, too.
fn name_with_indices(flight: &FlightView, lang: Lang) -> Option<String> {
    let kind = flight.kind?.name();
    match &flight.content {
        FlightContent::Heartbeat { .. } | FlightContent::Entries { count: 1, .. } => {
            Some(kind.to_owned())
        }
        FlightContent::Entries { chips, count } => {
            let last = chips.iter().flatten().next_back()?.index;
            let indices = format!("{}–{last}", last + 1 - *count as u64);
            Some(labelled(kind, &indices, lang))
        }
        _ => message_name(flight, lang).map(str::to_owned),
    }
}

/// `None` for an operation.
pub(super) fn message_name(flight: &FlightView, lang: Lang) -> Option<&'static str> {
    let texts = SceneTexts::new(lang);
    Some(match flight.content {
        FlightContent::Heartbeat { .. } => texts.heartbeat(),
        FlightContent::Vote {
            pre: false,
            granted: true,
        } => texts.granted(),
        FlightContent::Vote {
            pre: false,
            granted: false,
        } => texts.refused(),
        FlightContent::Appended {
            result: AppendResult::Matched { .. },
            ..
        } => texts.accepted(),
        FlightContent::Appended { .. } => texts.rejected(),
        _ => flight.kind?.name(),
    })
}
