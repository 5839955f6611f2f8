//! A button over each message that waits at its server or at a stop of a challenge, for fingers, keys and screen readers.

use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::{FlightView, RoleView, SceneServer};
use flotilla_simulator::sim::LegEnd;
use flotilla_text::i18n::{labelled, list, say};
use yew::prelude::*;

use super::Press;
use super::flights::DETAILED_FLIGHTS_MAX;
use super::frame::Frame;
use super::layout::box_distance;
use super::names::message_name;
use super::player::MENU_BUTTON;
use super::sizes::ClientLook;
use crate::ui::widgets::point::Point;
use crate::ui::widgets::text::{Decimal, Lang};

/// The width and height of a message's button, and of *Time out*, in pixels; see the style sheets.
const BUTTON: f64 = 30.0;
const QUICK_BUTTON: (f64, f64) = (76.0, 24.0);
/// A message looks for a free place on a grid of this width, up to so many places from its resting place.
const GRID: f64 = 8.0;
const REACH: i32 = 16;
/// If none of so many places is free, a message rather covers a label than leaves its server or its link.
const NEAR_PLACES: usize = 600;
/// The cost of a place for a message that has not left counts in pixels from its resting place. These are the costs of a
/// radian between it and the way to the receiver, and of a place nearer to another server, on which it would seem to hang.
const ASTRAY: f64 = 90.0;
const NEAR_OTHER: f64 = 30.0;

#[derive(Clone, PartialEq)]
pub(super) struct MessageButton {
    id: u64,
    /// In pixels from the stage's corner.
    middle: Point,
    name: String,
    is_held: bool,
    is_unsent: bool,
    is_tag: bool,
}

impl Frame<'_> {
    /// Moves each waiting message to the nearest place at which its button covers no other, and no counter.
    pub fn nudges(&self) -> Vec<(u64, Point)> {
        let mut waiting = Vec::from_iter(self.scene.unsent().map(|(flight, _)| flight));
        waiting.sort_by_key(|flight| flight.id);
        waiting.extend(
            self.scene
                .flights
                .iter()
                .filter(|flight| flight.resting_place.is_some() && !flight.is_unsent),
        );
        waiting.truncate(DETAILED_FLIGHTS_MAX);
        if waiting.is_empty() {
            return Vec::new();
        }

        let mut taken = Vec::from_iter(self.arrived_mark().map(|mark| (mark.middle, mark.size)));
        taken.extend(self.counter_areas());
        let mut nudges = Vec::new();
        for flight in waiting {
            let resting_place = self.spot(flight, flight.resting_place.unwrap_or_default());
            let size = if flight.is_unsent {
                self.unsent_size()
            } else {
                (BUTTON, BUTTON)
            };
            let places = self.places_near(flight, resting_place);
            let is_free = |place: Point| {
                self.is_free(place, size)
                    && taken.iter().all(|&other| are_apart((place, size), other))
            };
            let free = places[..NEAR_PLACES]
                .iter()
                .copied()
                .find(|&place| is_free(place) && !self.covers_words(place, size))
                .or_else(|| places.iter().copied().find(|&place| is_free(place)));

            if let Some(place) = free {
                taken.push((place, size));
                nudges.push((flight.id, place.moved(-resting_place.x, -resting_place.y)));
            }
        }
        nudges
    }

    /// The best place comes first. A message rather moves along its way than aside.
    fn places_near(&self, flight: &FlightView, resting_place: Point) -> Vec<Point> {
        let way = self.way(flight.from, flight.to).direction(0.5);
        let place = |(ahead, aside): (i32, i32)| {
            resting_place.along(way, GRID * f64::from(ahead), GRID * f64::from(aside))
        };

        let mut grid = Vec::from_iter(
            (-REACH..=REACH).flat_map(|ahead| (-REACH..=REACH).map(move |aside| (ahead, aside))),
        );
        if flight.is_unsent {
            grid.sort_by_cached_key(|&point| {
                let place = place(point);
                (place.distance(resting_place) + self.confusion(flight, place, way)) as u32
            });
        } else {
            grid.sort_by_key(|(ahead, aside)| ahead * ahead + 2 * aside * aside);
        }
        grid.into_iter().map(place).collect()
    }

    /// The cost of a place that misleads about the sender of a waiting message, or about the `way` to its receiver.
    fn confusion(&self, flight: &FlightView, place: Point, way: Point) -> f64 {
        let seats = &self.layout.seats;
        let sender = seats[self.layout.position(flight.from)];
        let own = sender.direction(place);
        let angle = (own.x * way.x + own.y * way.y).clamp(-1.0, 1.0).acos();

        let distance = sender.distance(place);
        let is_near_other = seats.iter().any(|seat| seat.distance(place) < distance);
        ASTRAY * angle + NEAR_OTHER * f64::from(is_near_other)
    }

    /// `true` if a button here lies on the stage, and covers neither the client nor a server with its buttons.
    fn is_free(&self, place: Point, size: (f64, f64)) -> bool {
        let layout = self.layout;
        let sizes = layout.sizes;
        let is_off = |(server, &seat): (&SceneServer, &Point)| {
            let radius = sizes.radius(self.motions.size(server));
            let has_quick = server.offers_timeout || server.offers_write;
            let quick = (seat.moved(0.0, radius + QUICK_BUTTON.1 / 4.0), QUICK_BUTTON);
            let menu = (
                layout
                    .menu_button(seat, radius, has_quick)
                    .times(1.0 / layout.scale),
                (MENU_BUTTON, MENU_BUTTON),
            );
            // A label opens the same menu, so its middle stays free.
            let label = (layout.label(seat), menu.1);

            box_distance(seat, place, size) > radius + 3.0
                && are_apart((place, size), menu)
                && (!sizes.has_labels || are_apart((place, size), label))
                && (!has_quick || are_apart((place, size), quick))
        };

        layout.contains((place, size))
            && (sizes.client == ClientLook::Hidden
                || are_apart((place, size), (layout.client, sizes.pill())))
            && self.scene.servers.iter().zip(&layout.seats).all(is_off)
    }

    /// `true` if a button here covers a server's label or a star.
    pub fn covers_words(&self, place: Point, size: (f64, f64)) -> bool {
        let sizes = self.layout.sizes;
        let covers_label = |(server, &seat): (&SceneServer, &Point)| {
            let is_long = server.node.role == RoleView::Down
                || server.is_stranded
                || server.vote.is_some()
                || server.counter.is_some();
            let label = if is_long {
                self.layout.longest_label(seat)
            } else {
                (self.layout.label(seat), sizes.label())
            };
            !are_apart((place, size), label)
        };

        let star = (28.0 * sizes.unit, 28.0 * sizes.unit);
        let mut stars = self.stars();
        let mut servers = self.scene.servers.iter().zip(&self.layout.seats);
        stars.any(|(_, middle)| !are_apart((place, size), (middle, star)))
            || sizes.has_labels && servers.any(covers_label)
    }

    pub fn message_buttons(&self) -> Vec<MessageButton> {
        if self.scene.is_playing || self.attention.draft.is_some() {
            return Vec::new();
        }
        self.scene
            .flights
            .iter()
            .filter_map(|flight| self.message_button(flight))
            .collect()
    }

    fn message_button(&self, flight: &FlightView) -> Option<MessageButton> {
        let middle = self
            .spot(flight, flight.resting_place?)
            .times(self.layout.scale);
        let (LegEnd::Node(from), LegEnd::Node(to)) = (flight.from, flight.to) else {
            return None;
        };
        let lang = self.lang;
        let mut facts = vec![
            message_name(flight, lang)?.to_owned(),
            say!(lang, "term {term}", term = flight.term),
        ];
        facts.extend(flight.is_held.then(|| held(lang)));
        facts.extend(flight.is_unsent.then(|| say!(lang, "has not left yet")));
        Some(MessageButton {
            is_unsent: flight.is_unsent,
            is_tag: flight.is_unsent && self.has_tags(),
            id: flight.id,
            middle,
            name: labelled(&format!("{from} → {to}"), &list(facts, lang), lang),
            is_held: flight.is_held,
        })
    }
}

impl MessageButton {
    pub fn view(&self, on_press: &Callback<Press>, lang: Lang) -> Html {
        let Self { id, middle, .. } = *self;
        let onclick = on_press.reform(move |event: MouseEvent| {
            event.stop_propagation();
            Press::Flight(Selection::Message(id), middle)
        });
        let style = format!(
            "left: {}px; top: {}px",
            Decimal(middle.x),
            Decimal(middle.y)
        );

        html! {
            <button key={id} type="button" class={classes!("stage-message", self.is_unsent.then_some("is-unsent"), self.is_tag.then_some("is-tag"))} aria-haspopup="menu" aria-label={self.name.clone()} {style} {onclick}>
                if self.is_held { <span>{ held(lang) }</span> }
            </button>
        }
    }
}

/// Each box is its middle and its size.
fn are_apart(
    (one, one_size): (Point, (f64, f64)),
    (other, other_size): (Point, (f64, f64)),
) -> bool {
    box_distance(
        one,
        other,
        (one_size.0 + other_size.0, one_size.1 + other_size.1),
    ) > 1.0
}

fn held(lang: Lang) -> String {
    say!(
        lang,
        /// Said of a message that waits until the reader releases it.
        "held"
    )
}
