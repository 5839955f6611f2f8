//! Seats the servers in the boxes of their regions, which take the place of the ring. The boxes form two columns. Each has its
//! discs at the inner side, and a port there from which its lines leave.

use std::cell::OnceCell;

use flotilla_app::session::view::{RegionLine, Scene, SceneLink, SceneRegion};
use flotilla_raft::{NodeId, NodeSet};

use super::super::river::Rivers;
use super::super::sizes::{ClientLook, Sizes};
use super::{Area, Curve, FEW_SERVERS, Layout, StageRoom, position_count};
use crate::ui::widgets::point::Point;

/// More regions have too many lines, and the servers sit on the ring.
const REGIONS_MAX: usize = 6;
/// The largest unit with labels, and without. Larger discs would leave the lines and the clients too little room.
const UNITS_MAX: (f64, f64) = (0.91, 0.61);

// The following lengths are at text size 1.
const PADDING: f64 = 0.4;
const TITLE: (f64, f64) = (6.4, 1.7);
/// A row has room for a label with a counter, and at most this much more than its disc needs.
const LABELLED_ROW: f64 = 3.6;
const ROW_SPARE: f64 = 2.0;
/// The distance between the discs and the port: at least, and in a wide stage.
const SPOKE: (f64, f64) = (0.7, 1.8);
/// The room for a client: at the outer side of each box, or else below the servers of the first.
const CLIENT_WIDTH: f64 = 5.6;
const CLIENT_HEIGHT: f64 = 3.4;
/// The least distance between the columns is this much, and this much more for each region.
const GAP: (f64, f64) = (2.5, 1.6);

#[derive(Clone, Copy, Debug)]
pub struct RegionBox {
    pub region: SceneRegion,
    pub area: Area,
    pub title: Area,
    pub port: Point,
    /// The height of a server's row.
    pub row: f64,
    /// The best middle for a client.
    pub client: Point,
}

/// Empty while the servers sit on the ring.
#[derive(Clone, Default, Debug)]
pub struct RegionMap {
    pub boxes: Vec<RegionBox>,
    pub lines: Vec<RegionLine>,
    /// The unusual links for which no line stands.
    pub own_links: Vec<SceneLink>,
}

impl RegionMap {
    pub const fn is_empty(&self) -> bool {
        self.boxes.is_empty()
    }

    pub const fn has_crossings(&self) -> bool {
        self.boxes.len() > 3
    }

    pub fn box_of(&self, server: NodeId) -> Option<&RegionBox> {
        let mut boxes = self.boxes.iter();
        boxes.find(|its| its.region.servers.contains(server))
    }

    /// Links can change while the seats stay.
    pub fn follow_links(&mut self, scene: &Scene, groups: &[NodeSet]) {
        if self.is_empty() {
            return;
        }
        self.lines = scene.region_lines(groups);
        self.own_links.clone_from(&scene.links);
        self.own_links
            .retain(|link| !self.lines.iter().any(|line| line.stands_for(link)));
    }
}

/// The measures that all boxes share.
#[derive(Clone, Copy)]
struct BoxShape {
    sizes: Sizes,
    width: f64,
    spoke: f64,
    /// 0 if the boxes have no room for a client at their outer side.
    client_width: f64,
}

impl Layout {
    /// Takes the largest sizes at which the boxes fit. `None` if they fit at none. The arguments are those of [`Self::largest`].
    pub fn of_regions(
        regions: &[SceneRegion],
        client: ClientLook,
        column: f64,
        room: StageRoom,
    ) -> Option<Self> {
        let count: usize = regions.iter().map(|region| region.servers.len()).sum();
        if !(2..=REGIONS_MAX).contains(&regions.len()) || count > FEW_SERVERS {
            return None;
        }

        let largest = |has_labels: bool, scale: f64| {
            let size = (room.size.0 / scale, room.size.1 / scale);
            let unit_max = if has_labels { UNITS_MAX.0 } else { UNITS_MAX.1 };
            let layout = Sizes::candidates(client)
                .filter(|sizes| sizes.has_commands() && !sizes.has_labels_above)
                .filter(|sizes| sizes.has_labels == has_labels && sizes.unit <= unit_max)
                .find_map(|sizes| Self::boxed(regions, size, sizes, column * sizes.text))?;
            Some(Self { scale, ..layout })
        };
        let labelled = room.scales().find_map(|scale| largest(true, scale));
        labelled.or_else(|| room.scales().find_map(|scale| largest(false, scale)))
    }

    /// The first half of the regions stands at the left, after a free `column`.
    fn boxed(regions: &[SceneRegion], size: (f64, f64), sizes: Sizes, column: f64) -> Option<Self> {
        let margin = 8.0 * sizes.unit;
        let left = column + margin;
        let right = size.0 - margin;
        let shape = BoxShape::fitting(sizes, right - left, regions.len())?;

        let client = Point::new(size.0 / 2.0, size.1 - 2.0 - sizes.pill().1 / 2.0);
        let has_shared_seat = sizes.client == ClientLook::TwoLines;
        let bottom = size.1 - margin - sizes.pill().1 * f64::from(has_shared_seat);

        let (first, second) = regions.split_at(regions.len() / 2);
        let mut boxes = shape.column(first, left, 1.0, (margin, bottom))?;
        boxes.extend(shape.column(second, right, -1.0, (margin, bottom))?);

        let mut seated = Vec::from_iter(boxes.iter().flat_map(|its| shape.seats(its)));
        seated.sort_by_key(|&(server, _)| server);
        let centre = Point::new(left.midpoint(right), margin.midpoint(bottom));
        Some(Self {
            scale: 1.0,
            size,
            sizes,
            centre,
            radii: ((seated[0].1.x - centre.x).abs(), bottom - margin),
            positions: std::array::from_fn(|index| {
                let position = seated.iter().position(|(id, _)| id.index() == index);
                position.unwrap_or(seated.len())
            }),
            seats: seated.iter().map(|&(_, seat)| seat).collect(),
            client,
            stands: Vec::new(),
            rivers: Rivers::default(),
            regions: RegionMap {
                boxes,
                ..RegionMap::default()
            },
            nudges: Vec::new(),
            routes: vec![OnceCell::new(); position_count(seated.len()).pow(2)],
        })
    }

    /// The line from one port to another. Within a column, it bows towards the middle of the stage.
    pub fn line_between(&self, from: &RegionBox, to: &RegionBox) -> Curve {
        let start = from.port;
        let end = to.port;
        if self.side(start) != self.side(end) {
            return Curve::straight(start, end);
        }
        let inwards = self.centre.x - start.x;
        // A deep bow would run along the lines that cross the stage.
        let depth = if self.regions.has_crossings() {
            0.3
        } else {
            0.55
        };
        let bow = (depth * start.distance(end)).min(inwards.abs());
        let control = start.towards(end, 0.5).moved(bow.copysign(inwards), 0.0);
        Curve([start, control, end])
    }

    /// The way from a stand in one region to a server in another. It meets the middle of their line.
    pub(super) fn through_line(&self, stand: Point, seat: Point) -> Option<Curve> {
        let around = |point| {
            let mut boxes = self.regions.boxes.iter();
            boxes.find(|its| super::box_distance(point, its.area.0, its.area.1) == 0.0)
        };
        let (from, to) = around(stand).zip(around(seat))?;
        let middle = self.line_between(from, to).at(0.5);
        let control = stand.towards(seat, 0.5).towards(middle, 2.0);
        (from.region != to.region).then_some(Curve([stand, control, seat]))
    }
}

impl BoxShape {
    /// The widest shape that leaves the lines their room.
    fn fitting(sizes: Sizes, room: f64, regions: usize) -> Option<Self> {
        let text = sizes.text;
        let gap = (GAP.0 + GAP.1 * regions as f64) * text;
        let shape = |spoke: f64, client_width: f64| {
            let server = 2.0 * sizes.radius(1.0) + sizes.label().0;
            let width = server + (PADDING + spoke + client_width) * text;
            Self {
                sizes,
                width: width.max(TITLE.0 * text),
                spoke: spoke * text,
                client_width: client_width * text,
            }
        };

        let has_clients = matches!(sizes.client, ClientLook::Stands | ClientLook::Cards);
        let client_width = CLIENT_WIDTH * f64::from(has_clients);
        let shapes = [
            (shape(SPOKE.1, client_width), 1.5 * gap),
            (shape(SPOKE.0, client_width), gap),
            (shape(SPOKE.0, 0.0), gap),
        ];
        let mut fitting = shapes.into_iter();
        Some(
            fitting
                .find(|(shape, gap)| 2.0 * shape.width + gap <= room)?
                .0,
        )
    }

    /// Stacks boxes between two heights. They reach from the `outer` edge to the right if `inwards` is 1, and to the left if it is -1.
    fn column(
        self,
        regions: &[SceneRegion],
        outer: f64,
        inwards: f64,
        (top, bottom): (f64, f64),
    ) -> Option<Vec<RegionBox>> {
        let Sizes { text, client, .. } = self.sizes;
        let has_clients = matches!(client, ClientLook::Stands | ClientLook::Cards);
        let has_client_below = has_clients && self.client_width == 0.0 && inwards > 0.0;
        let mut below = CLIENT_HEIGHT * text * f64::from(has_client_below);

        let count = regions.len() as f64;
        let rows: usize = regions.iter().map(|region| region.servers.len()).sum();
        let frames = (count * (TITLE.1 + PADDING) + (count - 1.0) * PADDING) * text + below;
        let disc = 2.0 * self.sizes.radius(1.0);
        let least = disc.max(LABELLED_ROW * text * f64::from(self.sizes.has_labels));
        let row = ((bottom - top - frames) / rows as f64).min(least + ROW_SPARE * text);
        if row < least {
            return None;
        }

        let spare = bottom - top - frames - row * rows as f64;
        let mut y = if count > 1.0 { top } else { top + spare / 2.0 };
        let at = |across: f64, y: f64| Point::new(outer + inwards * across, y);
        let mut boxes = Vec::new();
        for &region in regions {
            let servers = row * region.servers.len() as f64;
            let height = (TITLE.1 + PADDING) * text + servers + below;
            let port = at(self.width, y + TITLE.1 * text + servers / 2.0);
            boxes.push(RegionBox {
                region,
                area: (at(self.width / 2.0, y + height / 2.0), (self.width, height)),
                title: (
                    at(self.width / 2.0, y + TITLE.1 * text / 2.0),
                    (self.width, TITLE.1 * text),
                ),
                port,
                row,
                client: if self.client_width > 0.0 {
                    at(self.client_width / 2.0, port.y)
                } else {
                    at(self.width / 2.0, y + height - below / 2.0)
                },
            });
            y += height + PADDING * text + spare / (count - 1.0).max(1.0);
            below = 0.0;
        }
        Some(boxes)
    }

    fn seats(self, its: &RegionBox) -> impl Iterator<Item = (NodeId, Point)> {
        let servers = its.region.servers;
        let inset = self.spoke + self.sizes.radius(1.0);
        let x = its.port.x + inset.copysign(its.area.0.x - its.port.x);
        let top = its.port.y - its.row * (servers.len() as f64 - 1.0) / 2.0;
        let rows = servers.iter().enumerate();
        rows.map(move |(row, server)| (server, Point::new(x, top + its.row * row as f64)))
    }
}

#[cfg(test)]
mod tests {
    use flotilla_simulator::sim::RegionName;
    use itertools::Itertools;
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::super::{box_distance, overlap};
    use super::*;

    const LAPTOP: (f64, f64) = (790.0, 372.0);
    const PHONE: (f64, f64) = (374.0, 200.0);

    fn layout(counts: &[usize], stage: (f64, f64)) -> Option<Layout> {
        let mut servers = (0..).map(NodeId::from_index);
        let regions = counts
            .iter()
            .enumerate()
            .map(|(number, &count)| SceneRegion {
                name: RegionName::new(&number.to_string()).unwrap(),
                servers: servers.by_ref().take(count).collect(),
            });
        Layout::of_regions(
            &Vec::from_iter(regions),
            ClientLook::Stands,
            0.0,
            stage.into(),
        )
    }

    #[test]
    fn each_server_sits_in_its_box_and_no_boxes_touch() {
        let clusters: [&[usize]; 5] = [&[3, 2], &[2, 2, 1], &[1, 1, 1], &[2, 1, 1, 1], &[1; 6]];
        for (counts, stage) in clusters.into_iter().cartesian_product([LAPTOP, PHONE]) {
            let Some(layout) = layout(counts, stage) else {
                assert_eq!((counts.len(), stage), (6, PHONE));
                continue;
            };
            assert!(layout.sizes.has_labels || stage == PHONE, "{counts:?}");

            let disc = 2.0 * layout.sizes.radius(1.0) - 0.01;
            for its in &layout.regions.boxes {
                let (middle, (width, height)) = its.area;
                assert!(layout.contains(its.area), "{counts:?} on {stage:?}");
                for server in its.region.servers.iter() {
                    let seat = layout.seats[layout.position_of(server)];
                    let outside = box_distance(seat, middle, (width - disc, height - disc));
                    assert_eq!(outside, 0.0, "{server} of {counts:?} on {stage:?}");
                }
            }
            for [one, other] in layout.regions.boxes.iter().array_combinations() {
                assert_eq!(
                    overlap(one.area, other.area),
                    0.0,
                    "{counts:?} on {stage:?}"
                );
            }
        }
    }

    #[test]
    fn too_many_regions_or_servers_leave_the_ring() {
        assert!(layout(&[3, 3, 3], LAPTOP).is_some());
        for counts in [&[1; 7][..], &[4, 3, 3], &[5]] {
            assert!(layout(counts, LAPTOP).is_none(), "{counts:?}");
        }
    }
}
