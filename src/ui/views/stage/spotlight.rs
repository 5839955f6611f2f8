//! Points at the subject of a lesson's card, and lets the rest of the stage recede.

use flotilla_app::session::view::{FlightView, RoleView};
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::lesson::PicturePart;
use flotilla_simulator::sim::LegEnd;

use super::frame::Frame;
use super::marks::Brush;
use super::server::ServerBrush;
use crate::ui::widgets::point::Point;

/// The opacity of everything that a card does not point at.
const RECEDED: f64 = 0.3;
/// The arrow points to the left, with its tip at the origin.
const ARROW: [(f64, f64); 7] = [
    (0.0, 0.0),
    (14.0, -11.0),
    (14.0, -4.0),
    (32.0, -4.0),
    (32.0, 4.0),
    (14.0, 4.0),
    (14.0, 11.0),
];

/// A thing on the stage that recedes as a whole.
#[derive(Clone, Copy)]
pub(super) enum StageThing<'a> {
    Disc(NodeId),
    Flight(&'a FlightView),
    Client,
}

impl Frame<'_> {
    /// Draws a thing, faintly unless it belongs to the subject of the card or of the turning point.
    pub fn lit(&self, brush: Brush, thing: StageThing, draw: &dyn Fn()) {
        brush
            .pen
            .faint(if self.is_lit(thing) { 1.0 } else { RECEDED }, draw);
    }

    fn is_lit(&self, thing: StageThing) -> bool {
        let spotlight = &self.scene.spotlight;
        let has = |part| spotlight.parts.has(part);
        let is_on_disc =
            has(PicturePart::Timers) || has(PicturePart::Terms) || has(PicturePart::Counts);
        let is_whole = !is_on_disc && !has(PicturePart::Trays);
        let is_named = |end| match end {
            LegEnd::Node(id) => spotlight.servers.contains(id),
            LegEnd::Client | LegEnd::Proxy => has(PicturePart::Client),
        };

        match thing {
            StageThing::Flight(flight) if self.scene.is_waiting => {
                self.scene.arrived.as_ref() == Some(flight)
            }
            StageThing::Flight(flight) if self.scene.travelled.is_some() => flight.is_instant(),
            StageThing::Flight(flight) if self.scene.is_needless(flight) => false,
            _ if spotlight.servers.is_empty() && spotlight.parts.is_empty() => true,
            StageThing::Disc(id) => {
                is_named(LegEnd::Node(id))
                    || spotlight.servers.is_empty() && !has(PicturePart::Client)
            }
            StageThing::Flight(flight) => {
                has(PicturePart::Messages)
                    || is_whole && (is_named(flight.from) || is_named(flight.to))
            }
            StageThing::Client => has(PicturePart::Client),
        }
    }

    /// Draws one arrow: at the first part that the card names, or else at its only server.
    pub fn point(&self, brush: Brush, servers: &[ServerBrush]) {
        // In the small ring of a figure, the arrow would pass for a message.
        let Some((at, distance)) = self.subject(servers).filter(|_| !self.scene.is_figure) else {
            return;
        };

        // The arrow comes from the inside of the ring, where no label is.
        let side = if at.x > self.layout.centre.x - 1.0 {
            -1.0
        } else {
            1.0
        };
        let corners = ARROW.map(|(x, y)| (side * x, y));
        let tip = at.moved(side * (distance + 5.0), 0.0);
        let arrow = brush
            .pen
            .shape(tip, brush.sizes.unit.max(0.8), corners)
            .close();
        arrow
            .stroke(&brush.pen.theme.panel, 4.0)
            .fill(&brush.pen.theme.accent);
    }

    /// The middle of the subject, and the distance from there to its side.
    fn subject(&self, servers: &[ServerBrush]) -> Option<(Point, f64)> {
        let spotlight = &self.scene.spotlight;
        let sizes = self.layout.sizes;
        let has = |part| spotlight.parts.has(part);
        let named = servers
            .iter()
            .filter(|brush| spotlight.includes(brush.id()));
        let disc = |server: &ServerBrush| (server.centre, server.radius());

        if has(PicturePart::Partition) {
            let course = self.layout.rivers.courses.first()?;
            Some((
                *course.get(course.len() / 2)?,
                self.layout.rivers.width / 2.0,
            ))
        } else if has(PicturePart::Timers) {
            named
                .clone()
                .find(|brush| brush.server.timer.is_some())
                .map(disc)
        } else if has(PicturePart::Terms) {
            named
                .clone()
                .find(|brush| brush.server.node.role != RoleView::Down)
                .map(disc)
        } else if has(PicturePart::Counts) {
            // The counter stands beyond its disc, as the arrow sees it.
            let mut counting = named.clone();
            counting
                .find(|brush| brush.server.counter.is_some())
                .map(disc)
        } else if has(PicturePart::Client)
            && spotlight.servers.len() < 2
            && self.scene.client.is_some()
        {
            Some((self.layout.client, sizes.pill().0 / 2.0 + 12.0))
        } else if spotlight.servers.len() == 1 && spotlight.parts.is_empty() {
            named.clone().next().map(disc)
        } else {
            None
        }
    }
}
