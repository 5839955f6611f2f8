//! Draws the messages and operations that are on their way.

use flotilla_app::session::view::{FlightContent, FlightView};
use flotilla_simulator::sim::LegEnd;

use super::flight_marks::{FRAME_GAP, FlightMark};
use super::frame::Frame;
use super::marks::Brush;
use super::motion::{MotionOrigin, ease};
use super::spotlight::StageThing;
use crate::ui::widgets::pen::{Font, Pen};

/// With more flights, each is a plain dot: nobody could read them, and the frame stays cheap.
pub(super) const DETAILED_FLIGHTS_MAX: usize = 48;

impl<'a> Frame<'a> {
    pub fn flights(&self, brush: Brush, marks: &[FlightMark<'a>]) {
        let flights = self.drawn_flights();
        if flights.len() > DETAILED_FLIGHTS_MAX {
            self.dots(brush, &flights);
            self.detailed_flights(brush, marks);
        } else {
            self.tethers(brush);
            self.detailed_flights(brush, marks);
            // A tag takes the press, so it lies on top.
            self.unsent(brush);
        }

        let is_selected = |flight: &FlightView| Some(flight.selection()) == self.attention.selected;
        if let Some(mark) = marks.iter().find(|mark| is_selected(mark.flight)) {
            outline(brush, mark).stroke(&brush.pen.theme.accent, 2.5);
        } else if let Some(&(flight, progress)) =
            flights.iter().find(|(flight, _)| is_selected(flight))
        {
            let radius = brush.sizes.chip.1 + 3.0 * brush.sizes.unit;
            brush
                .pen
                .circle(self.spot(flight, progress), radius)
                .stroke(&brush.pen.theme.accent, 2.5);
        }

        for (_, origin, progress) in self.motions.iter() {
            if let MotionOrigin::Request(request) = origin {
                let middle = self
                    .client_mark(request, progress, &[])
                    .map_or_else(|| self.spot(request, progress), |mark| mark.middle);
                brush.content(middle, &request.content, request.term);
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

    /// Each flight with the part of its way that it has covered. A lost message flies until it breaks.
    pub fn drawn_flights(&self) -> Vec<(&'a FlightView, f64)> {
        let scene = self.scene;
        let doomed = scene
            .lost
            .iter()
            .filter(|lost| !self.motions.has_broken(lost.flight.id))
            .map(|lost| {
                (
                    &lost.flight,
                    lost.flight.progress(scene.now).min(self.end_of(lost)),
                )
            });
        let flights = scene
            .flights
            .iter()
            .map(|flight| (flight, scene.progress(flight)));
        flights.chain(doomed).collect()
    }

    fn detailed_flights(&self, brush: Brush, marks: &[FlightMark<'a>]) {
        let pen = brush.pen;
        pen.faint(0.5, &|| {
            for mark in marks {
                self.lit(brush, StageThing::Flight(mark.flight), &|| {
                    self.wake(brush, mark)
                });
            }
        });

        for mark in marks
            .iter()
            .filter(|mark| mark.flight.client_reply().is_none())
        {
            self.lit(brush, StageThing::Flight(mark.flight), &|| {
                self.draw_mark(brush, mark)
            });
        }
        for name in self.burst_names(marks) {
            self.lit(brush, StageThing::Flight(name.flight), &|| {
                name.draw(pen, brush.sizes.text)
            });
        }
    }

    /// The words of a reply can be wider than its way, so they lie over the server and the client.
    pub fn client_flights(&self, brush: Brush, marks: &[FlightMark<'a>]) {
        for mark in marks {
            if let Some(reply) = mark.flight.client_reply() {
                self.reply(brush, mark.middle, reply);
            }
        }
    }

    fn draw_mark(&self, brush: Brush, mark: &FlightMark) {
        let pen = brush.pen;
        let flight = mark.flight;
        if self.waits_at_client(flight) {
            return self.client_tag(brush, flight, mark.middle);
        }
        if mark.has_arrived {
            // The line leads back to the sender.
            if let (LegEnd::Node(from), LegEnd::Node(to)) = (flight.from, flight.to) {
                self.stroke_link(brush, (from, to), 2.0);
            } else {
                pen.curve(self.link(flight.from, flight.to).0)
                    .stroke(&pen.theme.accent, 2.0);
            }
            outline(brush, mark)
                .fill(&pen.theme.panel)
                .stroke(&pen.theme.accent, 2.5);
        }

        let sizes = mark.sizes;
        Brush { pen, sizes }.content(mark.middle, &flight.content, flight.term);
        if mark.count > 1 {
            let corner = mark
                .middle
                .moved(mark.size.0 / 2.0 + 0.6 * sizes.text, -mark.size.1 / 2.0);
            pen.write(
                &format!("×{}", mark.count),
                corner,
                Font::Bold(sizes.text),
                &pen.theme.ink,
            );
        }
    }

    /// Entries are large squares and everything else is small. Squares of one term share a path, and all
    /// ways end as at a leader, because both save time in every frame.
    fn dots(&self, brush: Brush, flights: &[(&FlightView, f64)]) {
        let layout = self.layout;
        let theme = brush.pen.theme;
        let dot = |&(flight, progress): &(&FlightView, f64)| {
            if flight.kind.is_none() {
                return (self.spot(flight, progress), 5.0);
            }
            let from = layout.position(flight.from);
            let to = layout.position(flight.to);
            let has_entries = matches!(flight.content, FlightContent::Entries { .. });
            let side = if has_entries { 10.0 } else { 5.0 };
            let hop = self.path_of(flight).and_then(|path| path.hop(progress));
            let (way, part) = hop.unwrap_or_else(|| (layout.way(from, to, (1.0, 1.0)), progress));
            (way.at(part), side)
        };

        for run in flights.chunk_by(|one, other| one.0.term == other.0.term) {
            let squares = brush.pen.squares(run.iter().map(dot));
            squares
                .stroke(theme.deep(run[0].0.term), 2.0)
                .fill(theme.term(run[0].0.term));
        }
    }

    /// Draws a wedge behind a flight, so that a still picture shows its direction.
    fn wake(&self, brush: Brush, mark: &FlightMark) {
        let FlightMark {
            flight,
            way,
            part,
            middle: head,
            ..
        } = *mark;
        let unit = brush.sizes.unit;
        let on_way = way.at(part);
        let tail = way
            .at((part - 56.0 * unit / way.chord()).max(0.0))
            .moved(head.x - on_way.x, head.y - on_way.y);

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

fn outline<'p>(brush: Brush<'p>, mark: &FlightMark) -> &'p Pen<'p> {
    let (width, height) = mark.size;
    let size = (width + 2.0 * FRAME_GAP, height + 2.0 * FRAME_GAP);
    brush.pen.rounded(mark.middle, size, size.1 / 3.0)
}
