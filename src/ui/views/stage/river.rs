//! The rivers of a partition. Each group sits in an unbroken run of seats. The rivers enter the ring through one gap
//! between two runs, and each leaves it through another. From there it flows around the ring into the table of logs.

use std::f64::consts::TAU;

use flotilla_app::session::view::Banks;

use super::layout::{Area, Curve, FEW_SERVERS, Layout, angle, box_distance};
use super::sizes::ClientLook;
use super::stands::Stand;
use crate::ui::widgets::pen::Pen;
use crate::ui::widgets::point::Point;

/// The distance between two points of a rough course, in units.
const STEP: f64 = 20.0;
/// The last points of a course lead straight into its mouth.
const STRAIGHT: usize = 3;
/// A client leaves this width free for a river that may come, in units.
const BED: f64 = 10.0;
/// The water reaches its full width so many points after its spring.
const SPRING: f64 = 4.0;

/// The place where a river of the table meets the stage's right edge, in pixels of the page.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Mouth {
    pub y: f64,
    pub width: f64,
}

#[derive(Clone, Default, Debug)]
pub(super) struct Rivers {
    /// A course follows the middle of its river.
    pub courses: Vec<Vec<Point>>,
    pub outlines: Vec<Vec<Point>>,
    /// A river is narrower only where the servers leave it no room.
    pub width: f64,
    /// `true` while the user has not made the cut yet.
    pub is_preview: bool,
    land: Land,
    /// The room of the clients' shared seat, if the rivers come from there. These clients reach both banks, so the water
    /// springs up after their seat.
    shared_seat: Option<Area>,
}

impl Rivers {
    /// Lets the water make way for a stand that it touches. The stand's land grows from the `seat` of its server, and so
    /// pushes the water to the far side.
    pub fn avoid(&mut self, stand: &Stand, seat: Point, unit: f64) {
        let mut water = self.outlines.iter().flatten();
        if water.all(|&point| stand.distance(point) > 0.0) {
            return;
        }

        for part in [0.4, 0.6, 0.8, 1.0] {
            let size = (part * stand.size.0, part * stand.size.1);
            self.land
                .0
                .push(around_box(seat.towards(stand.middle, part), size));
            self.outlines.clear();
            for course in std::mem::take(&mut self.courses) {
                self.add(unrounded(&course), unit);
            }
        }
    }

    fn add(&mut self, rough: Vec<Point>, unit: f64) {
        let course = rounded(&self.land.tightened(rough, self.width / 2.0 + 7.0 * unit));
        self.outlines
            .push(self.land.outline(self.wet_part(&course), self.width));
        self.courses.push(course);
    }

    fn wet_part<'a>(&self, course: &'a [Point]) -> &'a [Point] {
        let Some((middle, size)) = self.shared_seat else {
            return course;
        };
        let is_dry = |&point: &Point| box_distance(point, middle, size) == 0.0;
        &course[course.iter().rposition(is_dry).unwrap_or(0)..]
    }

    pub fn draw(&self, pen: &Pen) {
        if self.is_preview {
            return self.draw_dry(pen);
        }

        // All banks lie under all water, so that two rivers join.
        for outline in &self.outlines {
            pen.line(outline).stroke(&pen.theme.bank, 2.0);
        }
        for outline in &self.outlines {
            pen.line(outline).fill(&pen.theme.water);
        }
        if self.width > 20.0 {
            self.ripples(pen);
        }
    }

    /// A preview shows only the banks, in dashes.
    fn draw_dry(&self, pen: &Pen) {
        for outline in &self.outlines {
            pen.line(outline).dashed(&pen.theme.accent, 1.5, [5.0, 5.0]);
        }
    }

    fn ripples(&self, pen: &Pen) {
        let ripples = self
            .courses
            .iter()
            .flat_map(|course| self.wet_part(course).iter().skip(9).step_by(15));
        for &at in ripples {
            let wave =
                (-4..=4).map(|step| (2.0 * f64::from(step), 1.6 * f64::sin(1.4 * f64::from(step))));
            pen.shape(at, 1.0, wave).stroke(&pen.theme.bank, 1.5);
        }
    }

    /// Returns the parameter at which a way first crosses a river.
    pub fn crossing(&self, way: Curve) -> Option<f64> {
        const PIECES: u32 = 16;

        (0..PIECES).map(f64::from).find_map(|piece| {
            let [a, b] = [piece, piece + 1.0].map(|piece| way.at(piece / f64::from(PIECES)));
            let mut reaches = self.courses.iter().flat_map(|course| course.windows(2));
            reaches.find_map(|reach| {
                let before = side(reach[0], reach[1], a);
                let after = side(reach[0], reach[1], b);
                let crosses =
                    before * after <= 0.0 && side(a, b, reach[0]) * side(a, b, reach[1]) < 0.0;
                crosses.then(|| (piece + before / (before - after)) / f64::from(PIECES))
            })
        })
    }
}

/// The sign tells on which side of the line from `a` to `b` the point lies.
fn side(a: Point, b: Point, point: Point) -> f64 {
    (b.x - a.x) * (point.y - a.y) - (b.y - a.y) * (point.x - a.x)
}

/// Lays the rivers between the groups. Unless every river has a mouth, they leave the stage by the shortest way.
pub(super) fn between(layout: &Layout, banks: &Banks, mouths: &[Mouth]) -> Rivers {
    let gaps = banks
        .groups
        .iter()
        .map(|&(_, seat)| angle(seat as f64, layout.seats.len()));
    let gaps = Vec::from_iter(gaps);
    let [source, exits @ ..] = &gaps[..] else {
        return Rivers::default();
    };

    let mouths = if mouths.len() == exits.len() {
        mouths
    } else {
        &[]
    };
    let usual = 28.0 * layout.sizes.unit.min(1.2);
    let width = mouths
        .first()
        .map_or(usual, |mouth| mouth.width / layout.scale);

    let is_from_below = banks.groups[0].1.is_multiple_of(layout.seats.len());
    let has_seat = layout.sizes.client == ClientLook::TwoLines;

    let mut rivers = Rivers {
        width,
        shared_seat: (is_from_below && has_seat).then_some((layout.client, layout.sizes.pill())),
        land: Land::of(layout, banks),
        ..Rivers::default()
    };
    for (river, &exit) in exits.iter().enumerate() {
        let mouth = mouths.get(river).map(|mouth| mouth.y / layout.scale);
        let rough = rough_course(layout, *source, exit, mouth);
        rivers.add(rough, layout.sizes.unit);
    }
    rivers
}

/// Returns the rough course that a river would take from each gap of the ring to the opposite one.
pub(super) fn beds(layout: &Layout) -> Rivers {
    let count = layout.seats.len();
    let gap = |seat: usize| angle(seat as f64, count);
    let across = |seat| rough_course(layout, gap(seat), gap(seat + count / 2), None);
    Rivers {
        courses: (0..count).map(across).collect(),
        width: BED * layout.sizes.unit,
        ..Rivers::default()
    }
}

/// The course passes the gaps at two angles, and follows the stage's edge to the height `mouth` of its right side.
fn rough_course(layout: &Layout, source: f64, exit: f64, mouth: Option<f64>) -> Vec<Point> {
    let width = layout.size.0;
    let step = STEP * layout.sizes.unit.max(0.4);

    let [entry, outlet] = [source, exit].map(|gap| beyond_labels(layout, gap));
    let mut corners = vec![entry, layout.on_ring(source), layout.on_ring(exit), outlet];
    let [source, exit] = [entry, outlet].map(|point| layout.angle_of(point));
    corners.insert(0, at_edge(layout, source, 4.0 * step));
    match mouth {
        None => corners.push(at_edge(layout, exit, 4.0 * step)),
        Some(y) => {
            // The river turns to the side on which it does not meet its own source.
            let goal = f64::atan2(width - layout.centre.x, layout.centre.y - y);
            let turn = (goal - source).rem_euclid(TAU) - (exit - source).rem_euclid(TAU);
            corners.extend(
                (0..8)
                    .map(|part| at_edge(layout, exit + turn * f64::from(part) / 8.0, -0.2 * step)),
            );
            corners.push(Point::new(width - 0.5 * step, y));
        }
    }

    let reaches = corners.windows(2).flat_map(|ends| {
        let count = (ends[0].distance(ends[1]) / step).ceil();
        (0..count as u32).map(move |point| ends[0].towards(ends[1], f64::from(point) / count))
    });
    let last = corners[corners.len() - 1];
    let onward = mouth.map_or(layout.centre.direction(last), |_| Point::new(1.0, 0.0));
    let straight = (0..STRAIGHT).map(|point| last.along(onward, point as f64 * step, 0.0));
    reaches.chain(straight).collect()
}

/// Returns the point where a river leaves the labels of the two servers beside a gap. If their labels form no passage, it
/// returns the gap.
fn beyond_labels(layout: &Layout, gap: f64) -> Point {
    let half = TAU / 2.0 / layout.seats.len() as f64;
    let [one, other] = [gap - half, gap + half].map(|angle| layout.on_ring(angle));
    let side = layout.side(one);
    if !layout.sizes.has_labels || layout.sizes.has_labels_above || side != layout.side(other) {
        return layout.on_ring(gap);
    }

    let middle = layout.beside(one).towards(layout.beside(other), 0.5);
    middle.moved(side * layout.sizes.label().0 / 2.0, 0.0)
}

/// Returns the point in the direction of `angle` that lies `beyond` pixels outside the stage's edge.
fn at_edge(layout: &Layout, angle: f64, beyond: f64) -> Point {
    let (width, height) = layout.size;
    let way = layout.centre.direction(layout.on_ring(angle));
    let length = |at: f64, way: f64, size: f64| {
        (if way > 0.0 { size - at } else { at } + beyond) / way.abs().max(1e-6)
    };
    let across = length(layout.centre.x, way.x, width);
    layout
        .centre
        .along(way, across.min(length(layout.centre.y, way.y, height)), 0.0)
}

/// Cuts every corner in two.
fn rounded(course: &[Point]) -> Vec<Point> {
    let cuts = course.windows(2);
    cuts.flat_map(|ends| [0.25, 0.75].map(|part| ends[0].towards(ends[1], part)))
        .collect()
}

/// Restores the corners that [`rounded`] has cut.
fn unrounded(course: &[Point]) -> Vec<Point> {
    let starts = course.chunks(2).map(|cuts| cuts[0].towards(cuts[1], -0.5));
    let end = course
        .rchunks(2)
        .take(1)
        .map(|cuts| cuts[0].towards(cuts[1], 1.5));
    starts.chain(end).collect()
}

/// Returns a line and a radius that cover a box, except for the tips of its corners.
fn around_box(middle: Point, (width, height): (f64, f64)) -> ([Point; 2], f64) {
    let aside = (width / 2.0 - height / 3.0).max(0.0);
    (
        [-aside, aside].map(|right| middle.moved(right, 0.0)),
        height / 2.0,
    )
}

/// A river avoids servers, labels, clients and the links within a group. A line and a radius describe each obstacle.
#[derive(Clone, Default, Debug)]
struct Land(Vec<([Point; 2], f64)>);

impl Land {
    fn of(layout: &Layout, banks: &Banks) -> Self {
        let sizes = layout.sizes;
        let mut land = Vec::new();
        for &seat in &layout.seats {
            land.push(([seat; 2], sizes.radius(0.5)));
            if sizes.has_labels {
                land.push(around_box(layout.label(seat), sizes.label()));
            }
        }

        // Messages within a group must not seem to cross. The way between the ends of its run is the outermost.
        let count = banks.seats.len();
        if count > FEW_SERVERS {
            return Self(land);
        }
        for &(group, first) in &banks.groups {
            let [from, to] = [first, first + group.len() - 1]
                .map(|seat| layout.position_of(banks.seats[seat % count]));
            let way = layout.curve(from, to);
            land.extend((0..4).map(|part| {
                (
                    [part, part + 1].map(|end| way.at(f64::from(end) / 4.0)),
                    0.0,
                )
            }));
        }
        Self(land)
    }

    /// Returns the nearest point of each line, and the distance from `point` to the land around it.
    fn shores(&self, point: Point) -> impl Iterator<Item = (Point, f64)> {
        self.0.iter().map(move |&([from, to], radius)| {
            let way = from.direction(to);
            let along = (point.x - from.x) * way.x + (point.y - from.y) * way.y;
            let nearest = from.along(way, along.clamp(0.0, from.distance(to)), 0.0);
            (nearest, nearest.distance(point) - radius)
        })
    }

    fn nearest(&self, point: Point) -> (Point, f64) {
        let nearest = self
            .shores(point)
            .min_by(|one, other| one.1.total_cmp(&other.1));
        nearest.unwrap_or((point, f64::MAX))
    }

    /// Smooths a course like a rubber band, which the land pushes away.
    fn tightened(&self, mut points: Vec<Point>, wanted: f64) -> Vec<Point> {
        const ROUNDS: u32 = 60;
        for round in 0..ROUNDS {
            // The pushes fade, so that a point between two shores comes to rest in the middle.
            let pace = 1.0 - 0.8 * f64::from(round) / f64::from(ROUNDS);
            for place in 1..points.len() - STRAIGHT {
                let mut middle = points[place - 1].towards(points[place + 1], 0.5);
                // The last free point keeps nearly in line with the mouth, so that the river has no kink there.
                if place + STRAIGHT + 1 == points.len() {
                    middle =
                        middle.towards(points[place + 2].towards(points[place + 1], 1.7), 0.55);
                }

                let point = points[place].towards(middle, 0.7 * pace);
                let (shore, distance) = self.nearest(point);
                let push = (wanted - distance).clamp(0.0, wanted / 2.0);
                points[place] = point.along(shore.direction(point), 0.5 * pace * push, 0.0);
            }
        }
        points
    }

    /// Returns one bank downstream, and the other one upstream.
    fn outline(&self, course: &[Point], width: f64) -> Vec<Point> {
        let room = Vec::from_iter(course.iter().map(|&point| self.nearest(point).1 - 2.0));
        let mut banks = [Vec::new(), Vec::new()];
        for (place, three) in course.windows(3).enumerate() {
            let to_mouth = (course.len() - 3 - place).saturating_sub(STRAIGHT) as f64;
            let widening =
                |(other, room): (usize, &f64)| room + 1.2 * other.abs_diff(place + 1) as f64;
            let half = room
                .iter()
                .enumerate()
                .map(widening)
                .fold(width / 2.0, f64::min)
                .max(2.0);
            let half = half * (place as f64 / SPRING).min(1.0).sqrt();

            for (bank, side) in banks.iter_mut().zip([-1.0, 1.0]) {
                let wave =
                    0.14 * (to_mouth / 6.0).min(1.0) * (1.0 + f64::sin(0.35 * to_mouth + side));
                bank.push(three[1].along(
                    three[0].direction(three[2]),
                    0.0,
                    side * half * (1.0 - wave),
                ));
            }
        }

        let [left, right] = banks;
        left.into_iter().chain(right.into_iter().rev()).collect()
    }
}
