//! The places on the stage. The servers sit on a ring with their labels outside it. The lab's client and its proxy sit at the
//! left, and the client of a lesson below the ring. Messages go straight from disc to disc, unless a third server is in the way.
//! A cluster with regions has [`region_boxes`] in place of the ring.

mod region_boxes;

use std::cell::OnceCell;
use std::f64::consts::{PI, TAU};
use std::iter::successors;

use flotilla_app::session::view::{Banks, Scene};
use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::sim::LegEnd;

pub(super) use self::region_boxes::{RegionBox, RegionMap};
use super::cast::{ClientCast, STANDS_MAX};
use super::river::{self, Mouth, Rivers};
use super::sizes::{ClientLook, Sizes};
use super::stands::{Stand, StandOwner};
use crate::ui::widgets::point::Point;

/// A larger stage without a given scale is drawn at this size and magnified, so that lines and text grow with it.
const LARGEST: (f64, f64) = (760.0, 560.0);
/// The ring stands about so far to the left, so that a river has room to bend towards the logs.
const CHANNEL: f64 = 26.0;
/// A strip of this height at the foot of the stage holds the lab's marks and two lines of a remark.
const FOOT: f64 = 32.0;
/// A lower stage cannot spare that strip.
const LOW: f64 = 300.0;
/// A narrower stage is that of a phone.
pub(super) const PHONE_WIDTH: f64 = 430.0;
/// With more servers, the ring has no labels, and ways may pass over discs.
pub(super) const FEW_SERVERS: usize = 9;
/// A curve's control point lies at such a part of the way to the centre. The first that avoids the servers wins.
const BENDS: [f64; 6] = [0.0, 0.3, 0.6, 0.9, 1.2, 1.5];
/// The control point of a client's way lies aside by such a part of the way's length.
const SWERVES: [f64; 7] = [0.0, 0.2, -0.2, 0.4, -0.4, 0.6, -0.6];

/// The middle of a box, and its width and height.
pub(super) type Area = (Point, (f64, f64));

/// The room that a stage has, in pixels of the page.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct StageRoom {
    pub size: (f64, f64),
    /// The scale that it shares with the logs, or with the rest of a presentation.
    pub scale: Option<f64>,
    /// `false` on a phone, which has the marks and remarks of a free run outside the stage.
    pub has_foot: bool,
}

impl StageRoom {
    /// The scale below which the stage does not go.
    fn least_scale(self) -> f64 {
        let (width, height) = self.size;
        (width / LARGEST.0).min(height / LARGEST.1).max(1.0)
    }

    /// The scales that the stage may have, the best first.
    fn scales(self) -> impl Iterator<Item = f64> {
        let least = self.least_scale();
        let smaller = successors(self.scale, |scale| Some(scale - 0.1));
        smaller
            .take_while(move |&scale| scale > least)
            .chain([least])
    }
}

impl From<(f64, f64)> for StageRoom {
    fn from(size: (f64, f64)) -> Self {
        Self {
            size,
            scale: None,
            has_foot: true,
        }
    }
}

/// The side of its disc on which a label stands.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum LabelPlace {
    Beside,
    Above,
    Beneath,
}

/// The curve between two seats.
#[derive(Clone, Copy, Debug)]
struct Route {
    curve: Curve,
    /// For a link and for a way, the parameters at which it leaves a follower and a leader.
    exits: [[f64; 2]; 2],
}

/// Servers are known by their position in the scene; the shared seat comes next, and then the stands.
#[derive(Clone, Debug)]
pub(super) struct Layout {
    /// Pixels of the page for each pixel of the layout.
    pub scale: f64,
    pub size: (f64, f64),
    pub sizes: Sizes,
    pub centre: Point,
    /// Half the ring's width and height.
    radii: (f64, f64),
    /// The position of each server by its [`NodeId::index`]. The numbers of the servers may have gaps.
    positions: [usize; NodeId::MAX as usize],
    /// The middles of the discs.
    pub seats: Vec<Point>,
    /// The middle of the shared seat.
    pub client: Point,
    pub stands: Vec<Stand>,
    pub rivers: Rivers,
    pub regions: RegionMap,
    /// The distance by which each waiting message, by its number, makes way for other controls.
    pub nudges: Vec<(u64, Point)>,
    /// For each ordered pair, computed on first use.
    routes: Vec<OnceCell<Route>>,
}

impl Layout {
    /// The rivers end in the `mouths`, if there is one for each.
    pub fn of(scene: &Scene, room: StageRoom, groups: &[NodeSet], mouths: &[Mouth]) -> Self {
        let (width, height) = room.size;
        let foot = if scene.is_free && room.has_foot && height >= LOW {
            FOOT
        } else {
            0.0
        };
        let above_foot = StageRoom {
            size: (width, height - foot),
            ..room
        };

        let cast = ClientCast::of(scene, groups, room);
        let column = cast.column_beside_regions(room);
        let regions = scene.occupied_regions();
        if let Some(mut layout) = Self::of_regions(&regions, cast.look, column, above_foot) {
            layout.size.1 += foot / layout.scale;
            layout.regions.follow_links(scene, groups);
            return layout.with_cast(&cast, column);
        }

        let column = cast.column(room, scene.servers.len());
        let mut layout = Self::largest(scene.servers.len(), cast.look, column, above_foot);
        layout.size.1 += foot / layout.scale;
        layout.parted(groups, mouths).with_cast(&cast, column)
    }

    /// Takes the largest sizes at which nothing touches. It gives up some of the scale before it gives up the labels. The ring
    /// leaves a `column` at the left free, whose width is at text size 1.
    pub fn largest(count: usize, client: ClientLook, column: f64, room: StageRoom) -> Self {
        let (width, height) = room.size;
        let at_scale = |scale: f64| {
            let size = (width / scale, height / scale);
            let mut layouts = Sizes::candidates(client)
                .filter(|sizes| count <= FEW_SERVERS || !sizes.has_labels)
                .map(|sizes| Self::seated(count, size, sizes, column));

            let mut layout = layouts.next().expect("there are sizes");
            while layout.is_crowded()
                && let Some(smaller) = layouts.next()
            {
                layout = smaller;
            }
            Self { scale, ..layout }
        };

        let mut layouts = room.scales().map(at_scale);
        let labelled = layouts.find(|layout| layout.sizes.has_labels || count > FEW_SERVERS);
        labelled.unwrap_or_else(|| at_scale(room.least_scale()))
    }

    /// Gives each server its seat. The groups do not change the sizes.
    pub fn parted(&self, groups: &[NodeSet], mouths: &[Mouth]) -> Self {
        let banks = Banks::of(self.seats.len(), groups);
        let mut layout = self.reseated(self.seats.clone());
        for (&server, &seat) in banks.seats.iter().zip(&self.seats) {
            let position = banks.seats.iter().filter(|&&other| other < server).count();
            layout.positions[server.index()] = position;
            layout.seats[position] = seat;
        }
        layout.rivers = river::between(&layout, &banks, mouths);
        layout
    }

    /// Places the seats clockwise from the bottom.
    fn seated(count: usize, size: (f64, f64), sizes: Sizes, column: f64) -> Self {
        let radius = sizes.radius(1.0);
        let margin = (8.0 * sizes.unit).min(8.0);
        let edge = if matches!(sizes.client, ClientLook::Stands | ClientLook::Cards) {
            2.0
        } else {
            margin
        };
        let client = Point::new(size.0 / 2.0, size.1 - edge - sizes.pill().1 / 2.0);
        // A star may stand above a disc.
        let top = radius + 16.0 * sizes.unit + margin / 2.0;
        let bottom = if has_labels_beneath(count, sizes) {
            size.1 - sizes.label().1 - radius
        } else {
            size.1 - sizes.pill().1 - radius - 1.5 * edge
        };

        let angles = (0..count).map(|seat| angle(seat as f64 + 0.5, count));
        let most = |of: fn(f64) -> f64| angles.clone().map(of).fold(0.0, f64::max);
        let above = most(f64::cos);
        let below = most(|angle| -angle.cos());
        let high = if count == 1 {
            0.0
        } else {
            (bottom - top) / (above + below).max(1.4)
        };

        let channel = if size.0 > 20.0 * CHANNEL {
            CHANNEL / 2.0
        } else {
            0.0
        };
        let column = column * sizes.text;
        let label = if sizes.has_labels_above {
            0.0
        } else {
            sizes.label().0
        };
        let room = (size.0 - column) / 2.0 - radius - label - margin - channel;
        let roundest = if count > FEW_SERVERS {
            1.15
        } else if sizes.has_labels_above {
            2.0
        } else {
            1.2 + 0.05 * count as f64
        };
        let wide = (room / most(f64::sin).max(0.1)).min(roundest * high);
        let high = high.min(1.3 * wide);

        let spare = (room - wide * most(f64::sin)).clamp(0.0, CHANNEL);
        let is_centred = !sizes.has_labels || sizes.has_labels_above || count == 1;
        let shift = if is_centred { 0.0 } else { spare + channel } - column / 2.0;
        let centre = Point::new(
            size.0 / 2.0 - shift,
            top.midpoint(bottom) + high * (above - below) / 2.0,
        );

        let mut layout = Self {
            scale: 1.0,
            size,
            sizes,
            centre,
            radii: (wide, high),
            positions: std::array::from_fn(|index| index.min(count)),
            seats: Vec::new(),
            client: client.moved(-shift, 0.0),
            stands: Vec::new(),
            rivers: Rivers::default(),
            regions: RegionMap::default(),
            nudges: Vec::new(),
            routes: vec![OnceCell::new(); position_count(count).pow(2)],
        };
        layout.seats = angles.map(|angle| layout.on_ring(angle)).collect();
        layout
    }

    pub fn on_ring(&self, angle: f64) -> Point {
        self.centre
            .moved(self.radii.0 * angle.sin(), -self.radii.1 * angle.cos())
    }

    /// The angle at which the ring lies in the direction of the point.
    pub fn angle_of(&self, point: Point) -> f64 {
        let across = (point.x - self.centre.x) / self.radii.0.max(1.0);
        across.atan2((self.centre.y - point.y) / self.radii.1.max(1.0))
    }

    /// 0 in the centre, and 1 on the ring.
    pub fn outwardness(&self, point: Point) -> f64 {
        let across = (point.x - self.centre.x) / self.radii.0.max(1.0);
        across.hypot((point.y - self.centre.y) / self.radii.1.max(1.0))
    }

    pub fn reseated(&self, seats: Vec<Point>) -> Self {
        Self {
            seats,
            stands: self.stands.clone(),
            rivers: self.rivers.clone(),
            regions: self.regions.clone(),
            nudges: Vec::new(),
            routes: vec![OnceCell::new(); self.routes.len()],
            ..*self
        }
    }

    /// Neighbours need room between them for their messages, and a label must touch no other disc.
    fn is_crowded(&self) -> bool {
        let count = self.seats.len();
        let radius = self.sizes.radius(0.0);
        let radii = match count {
            ..=6 if self.sizes.unit > 0.8 && !self.sizes.has_labels_above => 4.3,
            ..=FEW_SERVERS => 3.4,
            _ => 2.3,
        };

        let touches = |(one, other): (usize, usize)| {
            let seat = self.seats[other];
            self.seats[one].distance(seat) < radii * radius
                || self.sizes.has_labels && self.label_distance(one, seat) < self.sizes.radius(1.0)
        };
        let pairs = (0..count).flat_map(|one| (0..count).map(move |other| (one, other)));
        self.radii.0 < 0.0
            || self.size.1 < 4.0 * radius + self.sizes.pill().1
            || pairs.filter(|(one, other)| one != other).any(touches)
            || self.sizes.has_labels_above && !self.are_labels_apart()
    }

    /// `true` if every label lies on the stage, and on no other label.
    fn are_labels_apart(&self) -> bool {
        let area = |&seat: &Point| (self.label(seat), self.sizes.label());
        let labels = Vec::from_iter(self.seats.iter().map(area));
        // The room of a label is a little wider than its words.
        let slack = 0.7 * self.sizes.text;
        labels.iter().enumerate().all(|(position, &label)| {
            let mut earlier = labels[..position].iter();
            let (middle, (width, height)) = label;
            self.contains((middle, (width - slack, height - slack)))
                && earlier.all(|&other| overlap(label, other) < slack)
        })
    }

    pub fn contains(&self, (middle, size): Area) -> bool {
        (size.0 / 2.0..self.size.0 - size.0 / 2.0).contains(&middle.x)
            && (size.1 / 2.0..self.size.1 - size.1 / 2.0).contains(&middle.y)
    }

    /// Returns `true` if a message on the curve between two seats would touch a third.
    fn passes_over(&self, curve: Curve, from: usize, to: usize) -> bool {
        let near = self.sizes.chip.1 / 2.0 + 6.0 * self.sizes.unit;
        let mut others = (0..self.seats.len()).filter(|&other| other != from && other != to);
        others.any(|other| {
            let mut points = (1..32).map(|step| curve.at(f64::from(step) / 32.0));
            points.any(|point| self.distance(other, point, 0.0) < near)
        })
    }

    /// Returns the distance to the client's pill, or to a server's disc; 0 inside.
    pub fn distance(&self, of: usize, point: Point, size: f64) -> f64 {
        match self.seats.get(of) {
            Some(&seat) => (point.distance(seat) - self.sizes.radius(size)).max(0.0),
            None if let Some(stand) = self.stand(of) => stand.distance(point),
            None => box_distance(point, self.client, self.sizes.pill()),
        }
    }

    /// The side of a seat on which its label stands: -1 for the left, and 1 for the right.
    pub fn side(&self, seat: Point) -> f64 {
        if seat.x < self.centre.x - 1.0 {
            -1.0
        } else {
            1.0
        }
    }

    /// On a narrow stage, the two lowest labels stand beneath their discs. The highest stay beside theirs.
    pub fn label_place(&self, seat: Point) -> LabelPlace {
        let count = self.seats.len();
        let level = |seats: usize| self.on_ring(angle(seats as f64 + 0.5, count)).y;
        if !self.regions.is_empty() {
            LabelPlace::Beside
        } else if has_labels_beneath(count, self.sizes) && seat.y > level(0) - 1.0 {
            LabelPlace::Beneath
        } else if self.sizes.has_labels_above && seat.y > level(count / 2) + 1.0 {
            LabelPlace::Above
        } else {
            LabelPlace::Beside
        }
    }

    /// The middle of the room for a label.
    pub fn label(&self, seat: Point) -> Point {
        let (width, height) = self.sizes.label();
        let radius = self.sizes.radius(1.0);
        match self.label_place(seat) {
            LabelPlace::Beside => self.beside(seat),
            // It begins under the inner edge of the disc.
            LabelPlace::Beneath => seat.moved(
                self.side(seat) * (width / 2.0 - radius - 0.5 * self.sizes.text),
                radius + height / 2.0,
            ),
            // It leaves room for a star.
            LabelPlace::Above => {
                let edge = width / 2.0 + 4.0;
                let above = radius + 8.0 * self.sizes.unit + height / 2.0;
                Point::new(seat.x.min(self.size.0 - edge).max(edge), seat.y - above)
            }
        }
    }

    /// The middle of a label's room beside a disc. At the top and the bottom of the ring, it leans away from the neighbours.
    pub fn beside(&self, seat: Point) -> Point {
        let steepness = (seat.y - self.centre.y) / self.radii.1.max(1.0);
        let aside = self.sizes.radius(0.5) + self.sizes.label().0 / 2.0;
        seat.moved(self.side(seat) * aside, 10.0 * steepness.powi(5))
    }

    /// The height below which the label of this server does not reach.
    pub fn floor_of_label(&self, server: NodeId) -> f64 {
        match self.regions.box_of(server) {
            Some(its) => {
                self.seats[self.position_of(server)].y + its.row / 2.0 + 0.4 * self.sizes.text
            }
            None => self.size.1,
        }
    }

    /// The room for the four lines of a server that is down or has lost its majority.
    pub fn longest_label(&self, seat: Point) -> Area {
        let text = self.sizes.text;
        let (width, height) = self.sizes.label();
        let label = self.label(seat);
        match self.label_place(seat) {
            LabelPlace::Beside => (label.moved(0.0, 0.6 * text), (width, 5.0 * text)),
            LabelPlace::Above => (label.moved(0.0, -0.6 * text), (width, 4.0 * text)),
            LabelPlace::Beneath => {
                let middle = label.moved(self.side(seat) * width / 2.0, 0.0);
                (middle, (2.0 * width, height))
            }
        }
    }

    pub fn label_distance(&self, of: usize, point: Point) -> f64 {
        box_distance(point, self.label(self.seats[of]), self.sizes.label())
    }

    /// The middle of a disc or a stand. The ways of the shared seat begin at a point above its two lines.
    fn start_of_ways(&self, position: usize) -> Point {
        match (self.seats.get(position), self.stand(position)) {
            (Some(&seat), _) => seat,
            (None, Some(stand)) => stand.middle,
            (None, None) => {
                let above = self.sizes.pill().1 / 2.0 + self.sizes.chip.1 / 2.0 + 3.0;
                self.client.moved(0.0, -above)
            }
        }
    }

    /// The way from a client to a proxy that has no box of its own.
    pub fn within_seat(&self, position: usize) -> Curve {
        let middle = self
            .stand(position)
            .map_or(self.client, |stand| stand.middle);
        Curve::straight(middle, self.start_of_ways(position))
    }

    pub fn position_of(&self, id: NodeId) -> usize {
        self.positions[id.index()]
    }

    /// The position of the client beside this server, if it has a stand.
    pub fn position_beside(&self, server: NodeId) -> Option<usize> {
        self.position_of_stand(StandOwner::Client(Some(server)))
    }

    pub fn position_of_stand(&self, owner: StandOwner) -> Option<usize> {
        let index = self.stands.iter().position(|stand| stand.owner == owner)?;
        Some(self.seats.len() + 1 + index)
    }

    /// The position of the first of the lab's clients, also before it has a place in the network.
    pub fn first_client(&self) -> Option<usize> {
        let mut owners = self.stands.iter().map(|stand| stand.owner);
        self.position_of_stand(owners.find(|owner| matches!(owner, StandOwner::Client(_)))?)
    }

    fn stand(&self, position: usize) -> Option<&Stand> {
        self.stands.get(position.checked_sub(self.seats.len() + 1)?)
    }

    /// A client here is one without a place in the network.
    pub fn position(&self, place: LegEnd) -> usize {
        let client = || {
            self.position_of_stand(StandOwner::Script)
                .unwrap_or(self.seats.len())
        };
        match place {
            LegEnd::Node(id) => self.position_of(id),
            LegEnd::Client => client(),
            LegEnd::Proxy => self
                .position_of_stand(StandOwner::Proxy)
                .unwrap_or_else(client),
        }
    }

    /// Returns the way of a message, which keeps its mark off the discs at both ends.
    pub fn way(&self, from: usize, to: usize, sizes: (f64, f64)) -> Curve {
        self.trimmed(from, to, sizes, 1)
    }

    /// Returns the same curve as [`Self::way`], continued to the discs.
    pub fn link(&self, from: usize, to: usize, sizes: (f64, f64)) -> Curve {
        self.trimmed(from, to, sizes, 0)
    }

    fn trimmed(&self, from: usize, to: usize, sizes: (f64, f64), margin: usize) -> Curve {
        let exit = |from, to, size: f64| {
            let [follower, leader] = self.route(from, to).exits[margin];
            follower + (leader - follower) * size
        };
        let whole = self.curve(from, to);
        let start = exit(from, to, sizes.0);
        whole.part(start, (1.0 - exit(to, from, sizes.1)).max(start))
    }

    pub fn curve(&self, from: usize, to: usize) -> Curve {
        self.route(from, to).curve
    }

    fn route(&self, from: usize, to: usize) -> &Route {
        let count = self.seats.len();
        self.routes[from * position_count(count) + to].get_or_init(|| {
            let curve = self.bent(from, to);
            let exit = |margin: f64, size: f64| {
                let is_out =
                    |t: &f64| from == count || self.distance(from, curve.at(*t), size) > margin;
                let mut steps = (0..90).map(|step| f64::from(step) / 200.0);
                steps.find(is_out).unwrap_or(0.45)
            };
            let margins = [0.0, 0.5 * self.sizes.chip.1];
            let exits = margins.map(|margin| [exit(margin, 0.0), exit(margin, 1.0)]);
            Route { curve, exits }
        })
    }

    /// Bends towards the centre of the ring as little as keeps clear of the servers in between.
    fn bent(&self, from: usize, to: usize) -> Curve {
        if let Some((stand, &seat)) = self.stand(from).zip(self.seats.get(to)) {
            let across = self.through_line(stand.middle, seat);
            return across.unwrap_or_else(|| self.swerving(stand.middle, seat, to));
        }
        if self.stand(to).is_some() && from < self.seats.len() {
            return self.curve(to, from).part(1.0, 0.0);
        }

        let [start, end] = [from, to].map(|position| self.start_of_ways(position));
        if from.min(to) >= self.seats.len() {
            return Curve::straight(start, end);
        }

        let control = |bend| start.towards(end, 0.5).towards(self.centre, bend);
        let curves = BENDS.map(|bend| Curve([start, control(bend), end]));
        // The servers in a column of boxes stand too close for a straight link.
        let is_in_column = !self.regions.is_empty() && start.x == end.x;
        if self.seats.len() > FEW_SERVERS || is_in_column {
            return curves[2];
        }

        curves
            .into_iter()
            .find(|&curve| !self.passes_over(curve, from, to))
            .unwrap_or(curves[0])
    }

    /// Counts among a few points of a curve.
    fn points_on_labels(&self, curve: Curve) -> usize {
        let points = (1..16).map(|step| curve.at(f64::from(step) / 16.0));
        let is_on_label = |&point: &Point| {
            (0..self.seats.len())
                .any(|seat| self.label_distance(seat, point) < self.sizes.text / 2.0)
        };
        points.filter(is_on_label).count()
    }

    /// A client stands outside the ring, so its way swerves to either side: around rivers, servers and labels.
    fn swerving(&self, start: Point, end: Point, to: usize) -> Curve {
        let control = |aside: f64| {
            start
                .towards(end, 0.5)
                .along(start.direction(end), 0.0, aside * start.distance(end))
        };
        let curves = SWERVES.map(|aside| Curve([start, control(aside), end]));
        let stage = Point::new(self.size.0 / 2.0, self.size.1 / 2.0);

        let best = curves.into_iter().min_by_key(|&curve| {
            let leaves_stage = box_distance(curve.at(0.5), stage, self.size) > 0.0;
            (
                leaves_stage,
                self.rivers.crossing(curve).is_some(),
                self.passes_over(curve, to, to),
                self.points_on_labels(curve),
            )
        });
        best.unwrap_or(curves[0])
    }
}

/// Two servers sit side by side, and have room below them for clients.
fn has_labels_beneath(count: usize, sizes: Sizes) -> bool {
    sizes.client == ClientLook::Cards && sizes.has_labels && count > 2
}

const fn position_count(servers: usize) -> usize {
    servers + 1 + STANDS_MAX
}

/// The angle at so many seats clockwise from the bottom of the ring. A whole number is a gap between two seats.
pub(super) fn angle(seats: f64, count: usize) -> f64 {
    PI + TAU * seats / count as f64
}

pub(super) fn box_distance(point: Point, middle: Point, (width, height): (f64, f64)) -> f64 {
    let right = ((point.x - middle.x).abs() - width / 2.0).max(0.0);
    let down = ((point.y - middle.y).abs() - height / 2.0).max(0.0);
    Point::default().distance(Point::new(right, down))
}

/// The distance by which one area would have to move to leave the other.
pub(super) fn overlap((one, one_size): Area, (other, other_size): Area) -> f64 {
    let across = one_size.0.midpoint(other_size.0) - (one.x - other.x).abs();
    let down = one_size.1.midpoint(other_size.1) - (one.y - other.y).abs();
    across.min(down).max(0.0)
}

pub(super) fn group_of(server: usize, groups: &[NodeSet]) -> usize {
    groups
        .iter()
        .position(|group| group.iter().any(|id| id.index() == server))
        .unwrap_or_default()
}

/// A quadratic Bézier curve.
#[derive(Clone, Copy, Debug)]
pub(super) struct Curve(pub [Point; 3]);

impl Curve {
    pub fn straight(from: Point, to: Point) -> Self {
        Self([from, from.towards(to, 0.5), to])
    }

    pub fn at(self, t: f64) -> Point {
        self.blossom(t, t)
    }

    pub fn part(self, from: f64, to: f64) -> Self {
        Self([self.at(from), self.blossom(from, to), self.at(to)])
    }

    pub fn direction(self, t: f64) -> Point {
        self.blossom(0.0, t).direction(self.blossom(1.0, t))
    }

    /// The distance between its ends, and 1 at least.
    pub fn chord(self) -> f64 {
        self.0[0].distance(self.0[2]).max(1.0)
    }

    /// A link bends little, so a few steps along its tangent find its nearest point.
    pub fn nearest(self, point: Point) -> Point {
        let t = (0..5).fold(0.5, |t: f64, _| {
            let at = self.at(t);
            let direction = self.direction(t);
            let ahead = (point.x - at.x) * direction.x + (point.y - at.y) * direction.y;
            (t + ahead / self.chord()).clamp(0.0, 1.0)
        });
        self.at(t)
    }

    /// `true` if it passes through the area. Near the area, it counts as straight.
    pub fn touches(self, (middle, (width, height)): Area) -> bool {
        let nearest = self.nearest(middle);
        let normal = middle.direction(nearest);
        2.0 * middle.distance(nearest) < width * normal.x.abs() + height * normal.y.abs()
    }

    /// Returns the control point of the part from `s` to `t`.
    fn blossom(self, s: f64, t: f64) -> Point {
        let [from, control, to] = self.0;
        from.towards(control, s).towards(control.towards(to, s), t)
    }
}

#[cfg(test)]
mod tests {
    use flotilla_raft::NodeId;
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    /// Stages of a small phone, a phone, a frame in slides, a desktop, a 4K screen, a laptop, and a report.
    const STAGES: [(f64, f64); 7] = [
        (320.0, 240.0),
        (374.0, 400.0),
        (460.0, 380.0),
        (700.0, 650.0),
        (1900.0, 1800.0),
        (660.0, 404.0),
        (400.0, 380.0),
    ];

    #[test]
    fn nothing_overlaps_at_any_size() {
        for stage in STAGES {
            let looks = [ClientLook::Hidden, ClientLook::Stands, ClientLook::TwoLines];
            for (count, client) in
                (1..=FEW_SERVERS).flat_map(|count| looks.map(|look| (count, look)))
            {
                let layout = Layout::largest(count, client, 0.0, stage.into());
                assert!(!layout.is_crowded(), "{count} on {stage:?}");
                assert!(layout.sizes.has_commands(), "{count} on {stage:?}");
            }
        }
        assert!(!Layout::largest(64, ClientLook::TwoLines, 0.0, STAGES[3].into()).is_crowded());
    }

    #[test]
    fn servers_have_labels_on_a_laptop_and_a_phone() {
        for (count, stage) in [(5, STAGES[5]), (9, STAGES[5]), (5, STAGES[1])] {
            assert!(
                Layout::largest(count, ClientLook::TwoLines, 0.0, stage.into())
                    .sizes
                    .has_labels,
                "{count} on {stage:?}"
            );
        }
        assert!(
            Layout::largest(5, ClientLook::TwoLines, 0.0, STAGES[5].into())
                .sizes
                .unit
                > 0.89
        );
        // The ring of a phone of 390 × 664 is lowest while there are two leaders.
        assert!(
            Layout::largest(5, ClientLook::Stands, 0.0, (374.0, 191.0).into())
                .sizes
                .has_labels
        );
    }

    #[test]
    fn river_keeps_off_the_labels() {
        for (count, stage) in [(5, (374.0, 215.0)), (7, STAGES[5]), (9, STAGES[5])] {
            for (first, size) in (0..count).flat_map(|first| [(first, 1), (first, count / 2)]) {
                let side = NodeSet::from_iter(
                    (first..first + size).map(|seat| NodeId::from_index(seat % count)),
                );
                let groups = [side, NodeSet::first(count).difference(side)];
                let layout = Layout::largest(count, ClientLook::Stands, 0.0, stage.into())
                    .parted(&groups, &[]);

                let mut water = layout.rivers.courses.iter().flatten();
                let is_clear =
                    |&point| (0..count).all(|seat| layout.label_distance(seat, point) > 0.0);
                assert!(water.all(is_clear), "{side:?} of {count}");
            }
        }
    }

    #[test]
    fn rivers_separate_groups_avoid_servers_and_reach_the_table() {
        for (seed, stage) in (0..112_usize).zip(STAGES.into_iter().cycle()) {
            let count = 2 + seed % 8;
            let parts = 2 + seed / 8 % 3;
            let group = |server: usize| (server * (seed + 3) / 2 + server / 3) % parts;
            let members = |part| (0..count).filter(move |&server| group(server) == part);
            let sets = (0..parts).map(|part| members(part).map(NodeId::from_index).collect());
            let groups: Vec<NodeSet> = sets.filter(|set: &NodeSet| !set.is_empty()).collect();
            let mouth = |river| Mouth {
                y: stage.1 * river as f64 / groups.len() as f64,
                width: 24.0,
            };
            let mouths = Vec::from_iter((1..groups.len()).map(mouth));
            let layout = Layout::largest(count, ClientLook::TwoLines, 0.0, stage.into())
                .parted(&groups, &mouths);
            let case = format!("{groups:?} on {stage:?}");
            assert_eq!(layout.rivers.courses.len(), mouths.len(), "{case}");
            for (course, mouth) in layout.rivers.courses.iter().zip(&mouths) {
                let end = course[course.len() - 1].times(layout.scale);
                assert!(end.x > stage.0 && (end.y - mouth.y).abs() < 0.1, "{case}");
            }
            for one in 0..count {
                let mut water = layout.rivers.outlines.iter().flatten();
                assert!(
                    water.all(|&point| layout.distance(one, point, 0.0) > 0.0),
                    "{one}: {case}"
                );
                for other in 0..one {
                    let crossing = layout.rivers.crossing(layout.curve(one, other));
                    assert_eq!(
                        crossing.is_some(),
                        group(one) != group(other),
                        "{one}, {other}: {case}"
                    );
                }
            }
        }
    }
}
