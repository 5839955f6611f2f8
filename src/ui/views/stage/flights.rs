//! Draws the messages and operations that are on their way.

use flotilla_app::session::view::{FlightContent, FlightView};

use super::frame::Frame;
use super::marks::Brush;
use super::motion::{MotionOrigin, ease};
use super::spotlight::StageThing;
use crate::ui::widgets::point::Point;

/// With more flights, each is a plain dot: nobody could read them, and the frame stays cheap.
pub(super) const DETAILED_FLIGHTS_MAX: usize = 48;
/// Two marks that are closer side by side look like one.
const GAP: f64 = 4.0;

/// The room that the mark of a flight takes.
struct Extent {
    middle: Point,
    /// `None` for a mark without words. It may pass over an entry.
    width: Option<f64>,
}

impl Extent {
    /// All marks with words have the same `height`.
    fn touches(&self, other: &Self, height: f64) -> bool {
        let Some((width, other_width)) = self.width.zip(other.width) else {
            return false;
        };
        (self.middle.y - other.middle.y).abs() < height
            && (self.middle.x - other.middle.x).abs() < width.midpoint(other_width) + GAP
    }
}

fn touches_another(extents: &[Extent], index: usize, height: f64) -> bool {
    let mut others = extents[..index].iter().chain(&extents[index + 1..]);
    others.any(|other| extents[index].touches(other, height))
}

impl Frame<'_> {
    pub fn flights(&self, brush: Brush) {
        let pen = brush.pen;
        let scene = self.scene;
        let unit = brush.sizes.unit;

        let doomed = scene
            .lost
            .iter()
            .map(|lost| &lost.flight)
            .filter(|flight| !self.motions.has_broken(flight.id));
        let doomed = doomed.map(|flight| (flight, flight.progress(scene.now)));
        let flights = scene
            .flights
            .iter()
            .map(|flight| (flight, scene.progress(flight)));
        let flights = Vec::from_iter(flights.chain(doomed));

        if flights.len() > DETAILED_FLIGHTS_MAX {
            self.dots(brush, &flights);
        } else {
            self.detailed_flights(brush, &flights);
        }

        if let Some(&(flight, progress)) = flights
            .iter()
            .find(|(flight, _)| Some(flight.selection()) == self.attention.selected)
        {
            pen.circle(self.spot(flight, progress), brush.sizes.chip.1 + 3.0 * unit)
                .stroke(&pen.theme.accent, 2.5);
        }

        for (_, origin, progress) in self.motions.iter() {
            if let MotionOrigin::Request(request) = origin {
                brush.content(self.spot(request, progress), &request.content, request.term);
            } else if let MotionOrigin::Flight(flight, end) = origin {
                brush.broken(
                    self.spot(flight, *end),
                    &flight.content,
                    flight.term,
                    ease(progress),
                );
            }
        }
    }

    fn detailed_flights(&self, brush: Brush, flights: &[(&FlightView, f64)]) {
        let pen = brush.pen;
        let mut sent = flights.to_vec();
        sent.retain(|(flight, _)| !flight.is_unsent);
        pen.faint(0.5, &|| {
            for &(flight, progress) in &sent {
                self.lit(brush, StageThing::Flight(flight), &|| {
                    self.wake(brush, flight, progress)
                });
            }
        });

        self.marks(brush, &sent);
        self.unsent(brush);
        for name in self.burst_names() {
            self.lit(brush, StageThing::Flight(name.flight), &|| {
                name.draw(pen, brush.sizes.text)
            });
        }
    }

    /// An entry that would touch other words, such as a server's name, shrinks to its term.
    fn marks(&self, brush: Brush, flights: &[(&FlightView, f64)]) {
        let extent = |&(flight, progress): &(&FlightView, f64)| Extent {
            middle: self.spot(flight, progress),
            width: brush.sizes.content_width(&flight.content),
        };
        let names = self.layout.seats.iter().map(|&middle| Extent {
            middle,
            width: Some(brush.sizes.chip.1),
        });
        let extents = Vec::from_iter(flights.iter().map(extent).chain(names));

        // Marks with words come last, so that nothing covers their words.
        let mut order = Vec::from_iter(0..flights.len());
        order.sort_by_key(|&place| extents[place].width.is_some());

        for place in order {
            let flight = flights[place].0;
            let has_entries = matches!(flight.content, FlightContent::Entries { .. });
            // In the stream of a load, the commands would flicker.
            let is_narrow = has_entries
                && (self.scene.is_under_load
                    || flight.berth.is_some()
                    || touches_another(&extents, place, brush.sizes.chip.1));
            let sizes = if is_narrow {
                brush.sizes.narrow()
            } else {
                brush.sizes
            };
            self.lit(brush, StageThing::Flight(flight), &|| {
                Brush { sizes, ..brush }.content(
                    extents[place].middle,
                    &flight.content,
                    flight.term,
                )
            });
        }
    }

    /// Entries are large squares and everything else is small. Squares of one term share a path, and all
    /// ways end as at a leader, because both save time in every frame.
    fn dots(&self, brush: Brush, flights: &[(&FlightView, f64)]) {
        let layout = self.layout;
        let theme = brush.pen.theme;
        let dot = |&(flight, progress): &(&FlightView, f64)| {
            let from = layout.position(flight.from);
            let to = layout.position(flight.to);
            let has_entries = matches!(flight.content, FlightContent::Entries { .. });
            let side = if has_entries { 10.0 } else { 5.0 };
            (layout.way(from, to, (1.0, 1.0)).at(progress), side)
        };

        for run in flights.chunk_by(|one, other| one.0.term == other.0.term) {
            let squares = brush.pen.squares(run.iter().map(dot));
            squares
                .stroke(theme.deep(run[0].0.term), 2.0)
                .fill(theme.term(run[0].0.term));
        }
    }

    /// Draws a wedge behind a flight, so that a still picture shows its direction.
    fn wake(&self, brush: Brush, flight: &FlightView, progress: f64) {
        let unit = brush.sizes.unit;
        let way = self.way(flight.from, flight.to);
        let tail = progress - 56.0 * unit / way.at(0.0).distance(way.at(1.0)).max(1.0);
        let tail = self.spot(flight, tail.max(0.0));
        let head = self.spot(flight, progress);

        let side = |side: f64| head.along(tail.direction(head), 0.0, side * 4.0 * unit);
        let colour = match flight.content {
            FlightContent::Operation {
                answer: Some(true), ..
            } => &brush.pen.theme.good,
            _ => brush.colour(flight.term),
        };
        brush
            .pen
            .line(&[tail, side(1.0), side(-1.0)])
            .close()
            .fill(colour);
    }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn only_marks_with_words_crowd_an_entry() {
        let extent = |x, y, width| Extent {
            middle: Point::new(x, y),
            width,
        };
        let extents = [
            extent(0.0, 0.0, Some(60.0)),
            extent(50.0, 20.0, Some(60.0)),
            extent(0.0, 50.0, Some(60.0)),
            extent(0.0, 55.0, None),
            extent(65.0, 50.0, Some(60.0)),
        ];
        let crowded = (0..extents.len()).filter(|&place| touches_another(&extents, place, 28.0));
        assert_eq!(Vec::from_iter(crowded), [0, 1]);
    }
}
