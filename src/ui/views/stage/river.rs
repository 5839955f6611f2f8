//! The rivers of a partition. Each group sits in an unbroken run of seats. Between two runs a river
//! comes from outside the stage and ends at the client, because clients reach every server.

use js_sys::Math::sin;

use super::layout::{Curve, Layout, group_of};
use crate::raft::NodeSet;
use crate::ui::widgets::point::Point;

/// The distance between two points of a course, in pixels.
const STEP: f64 = 9.0;

#[derive(Clone, Default, Debug)]
pub(super) struct Rivers {
    pub courses: Vec<Vec<Point>>,
    pub width: f64,
}

impl Rivers {
    /// Returns the parameter at which a way first crosses a river.
    pub fn crossing(&self, way: Curve) -> Option<f64> {
        const PIECES: u32 = 16;
        let side =
            |a: Point, b: Point, it: Point| (b.x - a.x) * (it.y - a.y) - (b.y - a.y) * (it.x - a.x);
        (0..PIECES).map(f64::from).find_map(|piece| {
            let [a, b] = [piece, piece + 1.0].map(|piece| way.at(piece / f64::from(PIECES)));
            let mut reaches = self.courses.iter().flat_map(|course| course.windows(2));
            reaches.find_map(|reach| {
                let (before, after) = (side(reach[0], reach[1], a), side(reach[0], reach[1], b));
                let crosses =
                    before * after <= 0.0 && side(a, b, reach[0]) * side(a, b, reach[1]) < 0.0;
                crosses.then(|| (piece + before / (before - after)) / f64::from(PIECES))
            })
        })
    }
}

/// `order` has the servers clockwise from the client.
pub(super) fn between(layout: &Layout, order: &[usize], groups: &[NodeSet]) -> Rivers {
    let group = |seat: usize| group_of(order[seat], groups);
    let borders = (1..order.len()).filter(|&seat| group(seat - 1) != group(seat));
    let courses = Vec::from_iter(borders.map(|seat| course(layout, order.split_at(seat))));
    let clearances = courses
        .iter()
        .flatten()
        .map(|&it| nearest(layout, order, it));
    let strait = 2.0 * clearances.fold(f64::MAX, f64::min);
    let width = (strait - 8.0).min(22.0 * layout.sizes.unit).max(3.0);
    Rivers { courses, width }
}

fn nearest(layout: &Layout, servers: &[usize], point: Point) -> f64 {
    let distances = servers.iter().map(|&it| layout.distance(it, point, 1.0));
    distances.fold(f64::MAX, f64::min)
}

/// Lays a smooth line through the gap between two seats, then lets the servers push it away like a
/// rubber band.
fn course(layout: &Layout, (before, after): (&[usize], &[usize])) -> Vec<Point> {
    let mut points = first_course(layout, before[before.len() - 1], after[0]);
    let wanted = 26.0 * layout.sizes.unit;
    let push = |servers, point| (wanted - nearest(layout, servers, point)).max(0.0);
    let inner = 1..points.len() - 1;
    for _ in 0..40 {
        for place in inner.clone() {
            let (last, next) = (points[place - 1], points[place + 1]);
            let point = points[place].towards(last.towards(next, 0.5), 0.5);
            // Looking downstream, the earlier seats are on the right.
            let aside = 0.4 * (push(after, point) - push(before, point));
            points[place] = point.along(last.direction(next), 0.0, aside);
        }
    }
    let waves = points.windows(3).zip(inner).map(|(three, place)| {
        let height = 1.6 * layout.sizes.unit * sin(place as f64 * 0.5);
        three[1].along(three[0].direction(three[2]), 0.0, height)
    });
    waves.chain([layout.client]).collect()
}

fn first_course(layout: &Layout, one: usize, other: usize) -> Vec<Point> {
    let [from, to] = [one, other].map(|it| layout.sizes.disc(layout.seats[it], 0.0));
    let chord = (0..=64).map(|step| from.towards(to, f64::from(step) / 64.0));
    let is_past = |&it: &Point| layout.distance(one, it, 1.0) > layout.distance(other, it, 1.0);
    let gap = { chord }.find(is_past).unwrap_or(to);
    let clockwise = from.direction(to);
    let outside = (1..).map(|step| gap.along(clockwise, 0.0, -STEP * f64::from(step)));
    let is_near = |it: &Point| {
        let is_within = |at: f64, length: f64| (-40.0..length + 40.0).contains(&at);
        is_within(it.x, layout.size.0) && is_within(it.y, layout.size.1)
    };
    let mut points: Vec<Point> = outside.take_while(is_near).collect();
    points.reverse();
    // A cubic curve leaves the gap inwards and meets the client from above.
    let length = gap.distance(layout.client);
    let inwards = gap.along(clockwise, 0.0, 0.45 * length);
    let above = layout.client.towards(gap.towards(layout.centre, 0.7), 0.5);
    let halves = [
        Curve([gap, inwards, above]),
        Curve([inwards, above, layout.client]),
    ];
    let steps = (1.2 * length / STEP) as u32 + 4;
    let parameters = (0..=steps).map(|step| f64::from(step) / f64::from(steps));
    points.extend(parameters.map(|t| halves[0].at(t).towards(halves[1].at(t), t)));
    points
}
