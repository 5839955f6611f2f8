//! The diagram's geometry: one lane per host, with time running to the right.

use crate::raft::{NodeId, NodeSet};
use crate::sim::Host;
use crate::timeline::spacetime::{End, Line, Point, SpaceTime};
use crate::ui::widgets::axis::Window;

/// The width of the names in pixels.
const NAMES: f64 = 52.0;
/// The height of the row of times.
const AXIS: f64 = 22.0;
const PITCH_MAX: f64 = 84.0;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Lane {
    /// All clients share one lane.
    Clients,
    Proxy,
    Node(NodeId),
}

impl Lane {
    pub(crate) const fn of(host: Host) -> Self {
        match host {
            Host::Client(_) => Self::Clients,
            Host::Proxy => Self::Proxy,
            Host::Node(node) => Self::Node(node),
        }
    }
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct LaneGeometry {
    /// From top to bottom.
    pub(crate) all: Vec<Lane>,
    /// The size of the canvas in pixels.
    pub(crate) size: (f64, f64),
    /// The distance between two lanes.
    pub(crate) pitch: f64,
    pub(crate) window: Window,
}

/// An index into the points or the lines of a stretch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum DiagramItem {
    Point(usize),
    Line(usize),
}

impl LaneGeometry {
    /// A trace has no clients, so it passes `with_clients: false`.
    pub(crate) fn new(
        nodes: NodeSet,
        with_clients: bool,
        size: (f64, f64),
        window: Window,
    ) -> Self {
        let clients = [Lane::Clients, Lane::Proxy].into_iter();
        let clients = clients.filter(|_| with_clients);
        let all: Vec<Lane> = clients.chain(nodes.iter().map(Lane::Node)).collect();
        let pitch = (size.1 - AXIS) / all.len().max(1) as f64;
        Self {
            pitch: pitch.min(PITCH_MAX),
            all,
            size,
            window,
        }
    }

    /// Returns the x at which the window begins.
    pub(crate) const fn left(&self) -> f64 {
        NAMES
    }

    /// Returns the y at which the lanes begin.
    pub(crate) const fn axis(&self) -> f64 {
        AXIS
    }

    pub(crate) fn x(&self, at: f64) -> f64 {
        let part = (at - self.window.from) / self.window.span;
        NAMES + part * (self.size.0 - NAMES)
    }

    pub(crate) fn time(&self, x: f64) -> f64 {
        self.window.from + self.part(x) * self.window.span
    }

    /// Converts `x` to a fraction of the window.
    pub(crate) fn part(&self, x: f64) -> f64 {
        (x - NAMES) / (self.size.0 - NAMES).max(1.0)
    }

    pub(crate) fn y(&self, lane: Lane) -> Option<f64> {
        let row = self.all.iter().position(|&other| other == lane)?;
        Some(AXIS + (row as f64 + 0.5) * self.pitch)
    }

    pub(crate) fn lane(&self, y: f64) -> Option<Lane> {
        let row = (y - AXIS) / self.pitch;
        (row >= 0.0)
            .then(|| self.all.get(row as usize).copied())
            .flatten()
    }

    pub(crate) fn of_point(&self, point: &Point) -> Option<(f64, f64)> {
        let y = self.y(Lane::of(point.host))?;
        Some((self.x(point.at.0 as f64), y))
    }

    /// Returns the ends of a line in a branch that is simulated up to `end`.
    pub(crate) fn of_line(
        &self,
        line: &Line,
        points: &[Point],
        end: f64,
    ) -> Option<((f64, f64), (f64, f64))> {
        let (from, to) = (self.y(Lane::of(line.from))?, self.y(Lane::of(line.to))?);
        let (sent, due) = (line.sent.0 as f64, line.due.0 as f64);
        let last = match line.end {
            End::Received(point) => points[point].at.0 as f64,
            End::Lost(at, _) => at.0 as f64,
            End::UnderWay => due.min(end),
        };
        // A message that waits at a paused server arrived when it was due.
        let due = match line.end {
            End::Received(_) => last,
            End::Lost(..) | End::UnderWay => due,
        };
        let part = match due > sent {
            true => ((last - sent) / (due - sent)).clamp(0.0, 1.0),
            false if matches!(line.end, End::Lost(..)) => 0.0,
            false => 1.0,
        };
        let x = sent + (due - sent) * part;
        let y = from + (to - from) * part;
        Some(((self.x(sent), from), (self.x(x), y)))
    }

    /// Returns the nearest item within `reach` of a position.
    pub(crate) fn hit(
        &self,
        stretch: &SpaceTime,
        (x, y): (f64, f64),
        reach: f64,
        end: f64,
    ) -> Option<DiagramItem> {
        let points = stretch.points();
        let (from, until) = (self.time(x - reach), self.time(x + reach));
        let first = points.partition_point(|point| (point.at.0 as f64) < from);
        let near = points[first..].iter().enumerate();
        let near = near.take_while(|(_, point)| point.at.0 as f64 <= until);
        let near = near.filter(|(_, point)| !point.text.is_empty());
        let near = near.filter_map(|(place, point)| {
            let (at, lane) = self.of_point(point)?;
            // More important signs win a tie.
            let away = (at - x).hypot(lane - y) - f64::from(point.sign as u8);
            Some((away, DiagramItem::Point(first + place)))
        });
        let lines = stretch.lines().iter().enumerate();
        let lines = lines.filter_map(|(place, line)| {
            let (one, other) = self.of_line(line, points, end)?;
            (one.0 <= x + reach && other.0 >= x - reach).then_some(())?;
            Some((distance((x, y), one, other) + 2.0, DiagramItem::Line(place)))
        });
        let nearest = near
            .chain(lines)
            .min_by(|one, other| one.0.total_cmp(&other.0));
        nearest
            .filter(|&(away, _)| away <= reach)
            .map(|(_, item)| item)
    }
}

/// Returns the distance from a point to a segment.
fn distance(at: (f64, f64), one: (f64, f64), other: (f64, f64)) -> f64 {
    let (dx, dy) = (other.0 - one.0, other.1 - one.1);
    let length = dx * dx + dy * dy;
    let part = match length > 0.0 {
        true => ((at.0 - one.0) * dx + (at.1 - one.1) * dy) / length,
        false => 0.0,
    };
    let part = part.clamp(0.0, 1.0);
    (at.0 - one.0 - part * dx).hypot(at.1 - one.1 - part * dy)
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn the_nearest_place_of_a_stroke_may_be_its_end() {
        let away = |at| distance(at, (0.0, 0.0), (10.0, 0.0));
        assert!((away((5.0, 3.0)) - 3.0).abs() < 1e-9);
        assert!((away((13.0, 4.0)) - 5.0).abs() < 1e-9);
    }

    #[test]
    fn a_time_is_where_it_is_found_again() {
        let nodes = NodeSet::first(5);
        let lanes = LaneGeometry::new(nodes, true, (800.0, 400.0), Window::default());
        assert_eq!(lanes.all.len(), 7);
        let at = 123_456.0;
        assert!((lanes.time(lanes.x(at)) - at).abs() < 1e-6);
        let lane = Lane::Node(NodeId::from_index(2));
        assert_eq!(lanes.lane(lanes.y(lane).expect("it has one")), Some(lane));
    }
}
