//! Finds a stand that covers nothing for each client and for the proxy: a seat at the left, or a place near a server, on its bank.

use std::f64::consts::TAU;

use flotilla_raft::NodeId;
use itertools::iproduct;

use super::layout::{Curve, Layout, PHONE_WIDTH, angle, box_distance, overlap};
use super::player::MENU_BUTTON;
use super::river::{self, Rivers};
use super::sizes::{ClientLook, Sizes};
use crate::ui::widgets::point::Point;

/// The search tries so many directions around the server, each at so many distances.
const DIRECTIONS: u32 = 36;
const DISTANCES: u32 = 12;
/// The search for the seat tries so many columns and rows in the left third of the stage. It spares the upper
/// quarter, where a note or a button may stand.
const SEAT_GRID: (u32, u32) = (13, 32);
/// The search in a region tries so many columns and rows, in its box and around it.
const REGION_GRID: (u32, u32) = (16, 20);
/// The cost of a stand whose middle lies outside its region, at text size 1. A card without its belief is better.
const OUTSIDE_REGION: f64 = StandForm::Letter.cost();
/// The gap between the proxy and a client beside it or below it, at text size 1.
const PROXY_GAPS: (f64, f64) = (5.0, 2.4);
/// The proxy's line to a server needs this length at text size 1. Each pixel that it lacks has that cost.
const ATTEMPT_GAP: f64 = 3.0;
const SHORT_LINE: f64 = 10.0;
/// The cost of a client that stands at a right angle to its best direction from the proxy is about 1.4 times this, at text size 1.
const ASIDE: f64 = 12.0;
/// The cost of a client between the proxy and a server, at text size 1. It is more than that of any direction.
const IN_THE_WAY: f64 = 3.0 * ASIDE;
/// The cards of a phone are so much narrower and lower, at text size 1.
const TIGHTER: f64 = 0.4;
/// The cost of a stand counts in pixels from its best distance. These are the costs of a pixel that covers something, of a
/// pixel in the water, and of the wrong bank.
const OVERLAP: f64 = 500.0;
const WATER: f64 = 25.0;
const WRONG_BANK: f64 = 100.0 * OVERLAP;
/// A stand beyond an empty bed is still better than one that covers something.
const BEYOND_BED: f64 = OVERLAP;
/// The cost of a stand within the ring, at text size 1. A card without its belief is better.
const AMONG_MESSAGES: f64 = 1.25 * StandForm::Name.cost();

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Stand {
    pub owner: StandOwner,
    /// The middle of the card.
    pub middle: Point,
    pub size: (f64, f64),
    pub form: StandForm,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum StandOwner {
    /// The lab's client beside this server. `None` before the first request, which gives the client its server.
    Client(Option<NodeId>),
    /// All clients without a place in the network: those of a load, a script or a task.
    Script,
    Proxy,
}

impl StandOwner {
    /// Only a client has a laptop, and only where it is not among the servers.
    fn forms(self, is_seated: bool) -> &'static [StandForm] {
        use StandForm::{Body, Letter, Name, NarrowBody, Tall, Wide};

        match self {
            Self::Proxy => &[Wide, Tall, Name],
            Self::Client(_) | Self::Script if is_seated => {
                &[Body, NarrowBody, Wide, Tall, Name, Letter]
            }
            Self::Client(_) | Self::Script => &[Wide, Tall, Name, Letter],
        }
    }
}

/// The room that a stand has for the client's name and its belief.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum StandForm {
    /// A laptop stands above the words, in place of a card.
    Body,
    /// The same with the belief in two lines.
    NarrowBody,
    Wide,
    /// The belief takes two lines.
    Tall,
    /// The card has no room for the belief.
    Name,
    /// It has room only for the client's letter.
    Letter,
}

impl StandForm {
    /// The width and the height, at text size 1.
    const fn size(self) -> (f64, f64) {
        match self {
            Self::Body => (8.8, 6.2),
            Self::NarrowBody => (5.4, 5.9),
            Self::Wide => (8.8, 3.3),
            Self::Tall => (5.4, 4.4),
            Self::Name => (5.4, 2.2),
            Self::Letter => (1.8, 1.8),
        }
    }

    /// A form that says less counts as so much distance, at text size 1.
    const fn cost(self) -> f64 {
        match self {
            Self::Body => 0.0,
            Self::NarrowBody => 6.0,
            Self::Wide => 16.0,
            Self::Tall => 20.0,
            Self::Name => 136.0,
            Self::Letter => 216.0,
        }
    }
}

impl Stand {
    fn new(owner: StandOwner, middle: Point, form: StandForm, sizes: Sizes) -> Self {
        let (width, height) = form.size();
        let tightening = if sizes.client == ClientLook::Cards {
            TIGHTER
        } else {
            0.0
        };
        Self {
            owner,
            middle,
            size: (
                (width - tightening) * sizes.text,
                (height - tightening) * sizes.text,
            ),
            form,
        }
    }

    pub fn distance(&self, point: Point) -> f64 {
        box_distance(point, self.middle, self.size)
    }

    /// The distance by which it would have to move to leave a box.
    pub fn overlap(&self, middle: Point, size: (f64, f64)) -> f64 {
        overlap((self.middle, self.size), (middle, size))
    }
}

impl Layout {
    /// The seat lies at the left, level with a gap of the ring, so that requests pass between two servers. It depends on no
    /// server, so its owner stays there when the leader changes. `inset` and `down` are at text size 1.
    pub fn seat(&mut self, owner: StandOwner, inset: f64, down: f64) {
        let text = self.sizes.text;
        let count = self.seats.len();
        let gap = self.on_ring(angle((count as f64 / 4.0).round(), count));
        let best = Point::new(inset * text, gap.y + down * text);

        let mut stands = Vec::new();
        for (column, row) in iproduct!(0..SEAT_GRID.0, SEAT_GRID.1 / 4..=SEAT_GRID.1) {
            let middle = Point::new(
                self.size.0 / 3.0 * f64::from(column) / f64::from(SEAT_GRID.0 - 1),
                self.size.1 * f64::from(row) / f64::from(SEAT_GRID.1),
            );
            for &form in owner.forms(true) {
                let stand = self.within_stage(Stand::new(owner, middle, form, self.sizes));
                let cost = stand.middle.distance(best) + self.cost_anywhere(&stand);
                stands.push((cost, stand));
            }
        }

        let stand = cheapest(stands, |stand| water_in(stand, &self.rivers));
        self.stands.push(stand);
    }

    /// Finds a stand in the box of the server's region, or without a server in the first box.
    pub fn stand_in_region(&mut self, owner: StandOwner, server: Option<NodeId>) {
        let its = server.and_then(|server| self.regions.box_of(server));
        let Some(&its) = its.or(self.regions.boxes.first()) else {
            return;
        };
        let text = self.sizes.text;
        let (middle, (width, height)) = its.area;

        let grid = iproduct!(0..=REGION_GRID.0, 0..=REGION_GRID.1).map(|(column, row)| {
            let across = f64::from(column) / f64::from(REGION_GRID.0) - 0.5;
            let down = f64::from(row) / f64::from(REGION_GRID.1) - 0.5;
            middle.moved(across * width, down * (height + 4.0 * text))
        });
        let mut stands = Vec::new();
        for (place, &form) in iproduct!(grid.chain([its.client]), owner.forms(true)) {
            let stand = self.within_stage(Stand::new(owner, place, form, self.sizes));
            let is_outside = box_distance(stand.middle, middle, (width, height)) > 0.0;
            let cost = stand.middle.distance(its.client)
                + text * OUTSIDE_REGION * f64::from(is_outside)
                + self.cost_anywhere(&stand);
            stands.push((cost, stand));
        }
        self.stands.push(cheapest(stands, |_| 0.0));
    }

    /// A client stands on the proxy's bank, with room for a request between them: at its left if the stage `is_wide`, and else
    /// below it.
    pub fn stand_at_proxy(&mut self, owner: StandOwner, is_wide: bool) {
        let Some(&proxy) = self
            .stands
            .iter()
            .find(|stand| stand.owner == StandOwner::Proxy)
        else {
            return;
        };
        let text = self.sizes.text;
        let (wished, gap) = if is_wide {
            (Point::new(-1.0, 0.0), PROXY_GAPS.0 * text)
        } else {
            (Point::new(0.0, 1.0), PROXY_GAPS.1 * text)
        };
        // A client behind the proxy has little to say, and a script's client has its operation.
        let forms = match owner.forms(true) {
            [StandForm::Body, narrower @ ..] if owner != StandOwner::Script => narrower,
            forms => forms,
        };

        let mut stands = Vec::new();
        for (direction, distance, &form) in iproduct!(0..DIRECTIONS, 0..DISTANCES, forms) {
            let turn = TAU * f64::from(direction) / f64::from(DIRECTIONS);
            let middle = proxy.middle.polar(turn, (3.0 + f64::from(distance)) * text);
            let stand = self.within_stage(Stand::new(owner, middle, form, self.sizes));

            let both = (stand.size.0 + proxy.size.0, stand.size.1 + proxy.size.1);
            let between = box_distance(stand.middle, proxy.middle, both);
            let aside = proxy.middle.direction(stand.middle).distance(wished);
            let is_in_the_way = self.seats.iter().any(|&seat| {
                Curve::straight(proxy.middle, seat).touches((stand.middle, stand.size))
            });
            let cost = 3.0 * (between - gap).abs()
                + text * (ASIDE * aside + IN_THE_WAY * f64::from(is_in_the_way))
                + self.cost_anywhere(&stand);
            stands.push((cost, stand));
        }

        let stand = cheapest(stands, |stand| {
            wetness(stand, proxy.middle, &self.rivers, WRONG_BANK)
        });
        self.stands.push(stand);
    }

    /// A client stands clear of the beds that any river may take, so that a cut need not move it. It moves only if the
    /// river of this cut would still leave it in the water, or on the wrong bank. An earlier client keeps its stand.
    pub fn stand_beside(&mut self, owner: StandOwner, server: NodeId) {
        let Some(&seat) = self.seats.get(self.position_of(server)) else {
            return;
        };
        let beds = river::beds(self);
        let usual = self.best_stand(owner, seat, |stand| wetness(stand, seat, &beds, BEYOND_BED));

        let mut rivers = self.rivers.clone();
        rivers.avoid(&usual, seat, self.sizes.unit);
        if !is_across(&usual, seat, &self.rivers) && is_dry(&usual, seat, &rivers) {
            self.rivers = rivers;
            self.stands.push(usual);
            return;
        }

        let stand = self.best_stand(owner, seat, |stand| {
            wetness(stand, seat, &self.rivers, WRONG_BANK)
        });
        self.rivers.avoid(&stand, seat, self.sizes.unit);
        self.stands.push(stand);
    }

    fn best_stand(&self, owner: StandOwner, seat: Point, wetness: impl Fn(&Stand) -> f64) -> Stand {
        let text = self.sizes.text;
        let mut stands = Vec::new();
        for direction in 0..DIRECTIONS {
            for distance in 0..DISTANCES {
                let turn = TAU * f64::from(direction) / f64::from(DIRECTIONS);
                let length = self.sizes.radius(1.0) + (2.0 + 0.8 * f64::from(distance)) * text;
                for &form in owner.forms(false) {
                    let stand = self.within_stage(Stand::new(
                        owner,
                        seat.polar(turn, length),
                        form,
                        self.sizes,
                    ));
                    let cost = self.awkwardness(&stand, seat) + self.cost_anywhere(&stand);
                    stands.push((cost, stand));
                }
            }
        }
        cheapest(stands, wetness)
    }

    /// The cost of its form, and of what it covers or crowds.
    fn cost_anywhere(&self, stand: &Stand) -> f64 {
        let is_inside = self.outwardness(stand.middle) < 0.9;
        let gaps = self
            .seats
            .iter()
            .map(|&seat| stand.distance(seat) - self.sizes.radius(1.0));
        let lack = match stand.owner {
            StandOwner::Proxy => {
                (ATTEMPT_GAP * self.sizes.text - gaps.fold(f64::MAX, f64::min)).max(0.0)
            }
            StandOwner::Client(_) | StandOwner::Script => 0.0,
        };

        self.sizes.text * (stand.form.cost() + AMONG_MESSAGES * f64::from(is_inside))
            + SHORT_LINE * lack
            + OVERLAP * self.covered(stand)
    }

    /// The gap around a card. A phone has no room for one.
    fn gap(&self) -> f64 {
        if self.size.0 < PHONE_WIDTH { 0.0 } else { 7.0 }
    }

    fn within_stage(&self, stand: Stand) -> Stand {
        let edge = 3.0 + self.gap();
        let within =
            |at: f64, own: f64, whole: f64| at.min(whole - own / 2.0 - edge).max(own / 2.0 + edge);
        // The shared seat is the lowest thing above the stage's foot.
        let floor = self.client.y + self.sizes.pill().1 / 2.0 + 2.0;
        let middle = Point::new(
            within(stand.middle.x, stand.size.0, self.size.0),
            within(stand.middle.y, stand.size.1, floor),
        );
        Stand { middle, ..stand }
    }

    /// A good stand leaves room for a message to its server, is nearer to it than to any other, and keeps off the ring's links.
    fn awkwardness(&self, stand: &Stand, seat: Point) -> f64 {
        let text = self.sizes.text;
        let length = stand.middle.distance(seat);
        let gap = stand.distance(seat) - self.sizes.radius(1.0);
        let others = self.seats.iter().filter(|&&other| other != seat);
        let to_other = others
            .map(|&other| stand.middle.distance(other))
            .fold(f64::MAX, f64::min);
        let half_way = seat.towards(stand.middle, 0.6);
        let is_behind_label = box_distance(half_way, self.label(seat), self.sizes.label()) == 0.0;

        (gap - 3.0 * text).abs()
            + 2.0 * (1.3 * length - to_other).max(0.0)
            + 30.0 * text * (1.1 - self.outwardness(stand.middle)).max(0.0)
            + 2.0 * text * f64::from(is_behind_label)
    }

    /// The sum of its overlaps with the servers, their labels and buttons, and the other clients, in pixels.
    fn covered(&self, stand: &Stand) -> f64 {
        let sizes = self.sizes;
        let radius = sizes.radius(1.0);
        let gap = self.gap();
        let mut covered = if sizes.client == ClientLook::TwoLines {
            stand.overlap(self.client, (3.0 * sizes.pill().0, sizes.pill().1)) / 10.0
        } else {
            0.0
        };
        for &seat in &self.seats {
            covered += 3.0 * (radius + 2.0 - stand.distance(seat)).max(0.0);
            if gap > 0.0 {
                // The server's button is a square.
                covered += stand.overlap(seat, (2.0 * radius, 2.0 * radius));
            }
            // A star may stand above the disc.
            covered += stand.overlap(seat.moved(0.0, -radius), (1.4 * radius, 30.0 * sizes.unit));
            if sizes.has_labels {
                // The count of a leader is wider than its label.
                let (middle, size) = self.longest_label(seat);
                let room = if self.regions.is_empty() {
                    (middle, (size.0 + 5.0 * gap, size.1 + gap))
                } else {
                    (self.label(seat), sizes.label())
                };
                covered += stand.overlap(room.0, room.1);
            }
            // A phone has no such buttons.
            if !sizes.has_labels && gap > 0.0 {
                let menu = self
                    .menu_button(seat, radius, false)
                    .times(1.0 / self.scale);
                covered += stand.overlap(menu, (MENU_BUTTON, MENU_BUTTON));
            }
        }

        for its in &self.regions.boxes {
            covered += stand.overlap(its.title.0, its.title.1);
        }

        let others = self
            .stands
            .iter()
            .map(|other| 3.0 * stand.overlap(other.middle, other.size));
        covered + others.sum::<f64>()
    }
}

/// `stands` has each with its cost on dry land, and is not empty.
fn cheapest(mut stands: Vec<(f64, Stand)>, wetness: impl Fn(&Stand) -> f64) -> Stand {
    stands.sort_by(|one, other| one.0.total_cmp(&other.0));

    // Measuring the rivers is slow, so only a stand that may still be the best is measured.
    let mut best = (f64::MAX, stands[0].1);
    for (on_land, stand) in stands {
        if on_land >= best.0 {
            break;
        }
        let cost = on_land + wetness(&stand);
        if cost < best.0 {
            best = (cost, stand);
        }
    }
    best.1
}

/// `true` if a river runs between the stand and the seat of its server.
fn is_across(stand: &Stand, seat: Point, rivers: &Rivers) -> bool {
    rivers
        .crossing(Curve::straight(seat, stand.middle))
        .is_some()
}

/// `true` if no river runs through the stand, or parts it from its server.
fn is_dry(stand: &Stand, seat: Point, rivers: &Rivers) -> bool {
    let mut middles = rivers.courses.iter().flatten();
    middles.all(|&point| stand.distance(point) > 0.0) && !is_across(stand, seat, rivers)
}

/// Returns the cost of the water in a stand, or `across` if a river parts the stand from its server.
fn wetness(stand: &Stand, seat: Point, rivers: &Rivers, across: f64) -> f64 {
    if is_across(stand, seat, rivers) {
        across
    } else {
        water_in(stand, rivers)
    }
}

fn water_in(stand: &Stand, rivers: &Rivers) -> f64 {
    let water = rivers.courses.iter().flatten();
    let depths = water.map(|&middle| rivers.width / 2.0 - stand.distance(middle));
    WATER * depths.fold(0.0, f64::max)
}

#[cfg(test)]
mod tests {
    use flotilla_raft::NodeSet;
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    impl Layout {
        fn with_stands(mut self, places: impl Iterator<Item = NodeId>) -> Self {
            for server in places {
                self.stand_beside(StandOwner::Client(Some(server)), server);
            }
            self
        }
    }

    #[test]
    fn river_makes_way_for_the_client_of_an_isolated_server() {
        for stage in [(460.0, 404.0), (660.0, 404.0), (374.0, 215.0)] {
            let top = NodeId::from_index(0);
            let alone = NodeSet::from_iter([top]);
            let layout = Layout::largest(5, ClientLook::Stands, 0.0, stage.into())
                .parted(&[alone, NodeSet::first(5).difference(alone)], &[])
                .with_stands([top].into_iter());

            let mut water = layout.rivers.courses.iter().flatten();
            assert!(
                water.all(|&point| layout.stands[0].distance(point) > 0.0),
                "{stage:?}"
            );
        }
    }

    #[test]
    fn client_cards_on_a_phone_have_room_for_the_belief() {
        for stage in [(374.0, 197.0), (374.0, 190.0), (344.0, 190.0)] {
            for server in (0..5).map(NodeId::from_index) {
                let layout = Layout::largest(5, ClientLook::Cards, 0.0, stage.into())
                    .parted(&[NodeSet::first(5)], &[])
                    .with_stands([server].into_iter());

                let stand = layout.stands[0];
                assert!(layout.sizes.has_labels, "{stage:?}");
                let has_belief = matches!(stand.form, StandForm::Wide | StandForm::Tall);
                assert!(has_belief, "{server} on {stage:?}");
            }
        }
    }

    #[test]
    fn clients_stand_on_their_banks_and_cover_no_server_or_label() {
        for (count, stage) in [
            (3, (660.0, 404.0)),
            (5, (660.0, 404.0)),
            (9, (660.0, 404.0)),
            (5, (374.0, 230.0)),
        ] {
            for first in 0..count {
                let server = |offset| NodeId::from_index((first + offset) % count);
                let minority = NodeSet::from_iter((0..count / 2).map(server));
                let groups = [minority, NodeSet::first(count).difference(minority)];
                let layout = Layout::largest(count, ClientLook::Stands, 0.0, stage.into())
                    .parted(&groups, &[])
                    .with_stands([server(0), server(count - 1)].into_iter());

                assert_eq!(layout.stands.len(), 2);
                for stand in &layout.stands {
                    let case = format!("{stand:?} of {count} on {stage:?}");
                    let StandOwner::Client(Some(beside)) = stand.owner else {
                        panic!("{case} is no client");
                    };
                    let own = layout.seats[layout.position_of(beside)];
                    assert!(!is_across(stand, own, &layout.rivers), "{case}");
                    for &seat in &layout.seats {
                        assert!(stand.distance(seat) >= layout.sizes.radius(1.0), "{case}");
                        assert!(
                            stand.overlap(layout.label(seat), layout.sizes.label()) < 1.0,
                            "{case}"
                        );
                    }
                }
            }
        }
    }
}
