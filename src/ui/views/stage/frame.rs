//! One function, [`Frame::draw`], draws the whole stage. The page, saved pictures and print all use it.

use std::f64::consts::PI;

use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::{FlightView, LostFlight, RoleView, Scene, SceneServer};
use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::scenario::lesson::PicturePart;
use flotilla_simulator::sim::{LegEnd, RegionName};
use flotilla_text::i18n::Lang;

use super::layout::{Curve, LabelPlace, Layout, PHONE_WIDTH, group_of};
use super::marks::Brush;
use super::motion::{MotionOrigin, Motions, Mover};
use super::regions::RegionPath;
use super::server::ServerBrush;
use super::spotlight::StageThing;
use crate::ui::widgets::pen::Pen;
use crate::ui::widgets::point::Point;

/// A star leans outwards by this angle from the top or the bottom of its disc.
const CROWN_LEAN: f64 = 0.45;

/// The things that the reader points at or has chosen. Saved pictures have none of them.
#[derive(Clone, PartialEq, Default)]
pub(super) struct Attention {
    pub selected: Option<Selection>,
    /// A server that is down says that a press restarts it.
    pub offers_restart: bool,
    /// A chevron says that each label opens a menu.
    pub has_menus: bool,
    pub hovered: Option<NodeId>,
    pub hovered_link: Option<(NodeId, NodeId)>,
    pub hovered_line: Option<[RegionName; 2]>,
    /// The groups of a partition while the reader chooses them; some may be empty.
    pub draft: Option<Vec<NodeSet>>,
    /// The chosen servers while the reader chooses one link to cut.
    pub link_ends: Option<NodeSet>,
}

impl Attention {
    fn is_chosen(&self, id: NodeId) -> bool {
        match self.link_ends {
            Some(ends) => ends.contains(id),
            None => self.selected == Some(Selection::Node(id)),
        }
    }

    pub fn chosen_link(&self) -> Option<(NodeId, NodeId)> {
        let mut ends = self.link_ends?.iter();
        ends.next().zip(ends.next())
    }
}

pub(super) struct Frame<'a> {
    pub scene: &'a Scene,
    pub layout: &'a Layout,
    pub motions: &'a Motions,
    pub attention: &'a Attention,
    pub lang: Lang,
}

/// Names a server's group while the reader chooses the groups.
pub(super) fn side_number(server: usize, groups: &[NodeSet]) -> usize {
    1 + group_of(server, groups)
}

/// Draws a scene at rest, without anything that the reader points at.
pub(super) fn draw_at_rest(pen: &Pen, scene: &Scene, layout: &Layout, lang: Lang) {
    let frame = Frame {
        scene,
        layout,
        motions: &Motions::default(),
        attention: &Attention::default(),
        lang,
    };
    let mut nudged = layout.clone();
    nudged.nudges = frame.nudges();
    Frame {
        layout: &nudged,
        ..frame
    }
    .draw(pen);
}

impl Frame<'_> {
    pub fn draw(&self, pen: &Pen) {
        let scene = self.scene;

        let brush = Brush {
            pen,
            sizes: self.layout.sizes,
        };
        let server = |(server, &centre)| ServerBrush {
            brush,
            server,
            centre,
            now: scene.now,
            motions: self.motions,
            hidden: scene.hidden,
            crown: self.crown(server, centre),
        };
        let servers = Vec::from_iter(scene.servers.iter().zip(&self.layout.seats).map(server));

        if !scene.hidden.has(PicturePart::Partition) {
            self.rivers(pen);
        }
        self.draw_regions(brush);
        self.links(brush);
        self.request_lines(brush);
        self.proxy_lines(brush);
        self.draw_link_badges(brush);
        let marks = self.flight_marks();
        self.flights(brush, &marks);
        self.draw_servers(brush, &servers);
        // Requests slide out from behind the clients.
        self.shared_seat(brush);
        self.stands(brush);
        self.client_flights(brush, &marks);
        self.point(brush, &servers);
    }

    /// Draws all servers layer by layer, so that no disc covers a neighbour's label.
    fn draw_servers(&self, brush: Brush, servers: &[ServerBrush]) {
        let attention = self.attention;
        let theme = brush.pen.theme;

        for server in servers {
            if self.scene.viewer == Some(server.id()) {
                server.clearing();
            }
            if server.server.is_suspect {
                server.outline(&theme.bad, 2.5);
            } else if attention.is_chosen(server.server.node.id) {
                server.outline(&theme.accent, 2.5);
            } else if attention.hovered == Some(server.server.node.id) {
                server.outline(&theme.muted, 1.0);
            }
        }

        let each = |draw: &dyn Fn(&ServerBrush)| {
            for server in servers {
                self.lit(brush, StageThing::Disc(server.id()), &|| draw(server));
            }
        };
        each(&|server| server.disc());
        each(&|server| server.name(self.line_in_disc(server.server)));
        each(&|server| self.write_label(brush, self.layout.position_of(server.id())));
        each(&|server| server.insignia());
        for server in servers {
            if server.server.acquaintance.is_some() {
                server.question_mark(self.layout.centre);
            }
        }
    }

    /// The angle from the top at which a server's star sits: on the outer rim, away from its messages and its label.
    fn crown(&self, server: &SceneServer, seat: Point) -> f64 {
        let layout = self.layout;
        // A badge or a button may stand below the disc.
        if !layout.sizes.has_labels || server.offers_write {
            return 0.0;
        }

        if !layout.regions.is_empty() {
            // Another disc or the region's name may stand above.
            return layout.side(seat) * 2.0 * CROWN_LEAN;
        }

        let is_low = seat.y > layout.centre.y + 1.0;
        let is_upright = (seat.x - layout.centre.x).abs() < 1.0;
        let angle = match layout.label_place(seat) {
            LabelPlace::Above => 0.0,
            // The outer side of these discs is at the edge of the stage.
            LabelPlace::Beneath => PI / 3.0,
            LabelPlace::Beside if is_upright => 0.0,
            LabelPlace::Beside if is_low => PI - CROWN_LEAN,
            LabelPlace::Beside => CROWN_LEAN,
        };
        layout.side(seat) * angle
    }

    /// The middle of each leader's star.
    pub fn stars(&self) -> impl Iterator<Item = (&SceneServer, Point)> {
        let sizes = self.layout.sizes;
        let servers = self.scene.servers.iter().zip(&self.layout.seats);
        let leaders = servers.filter(|(server, _)| server.node.role == RoleView::Leader);
        leaders.map(move |(server, &seat)| {
            let rim = sizes.radius(1.0) - sizes.ring();
            (server, seat.polar(self.crown(server, seat), rim))
        })
    }

    /// `true` on half a phone, where tags and notes would cover the ring. The caption of a figure may need them.
    pub fn is_tiny(&self) -> bool {
        self.layout.size.0 < PHONE_WIDTH / 2.0 && !self.scene.is_figure
    }

    fn size(&self, place: LegEnd) -> f64 {
        self.size_at(self.layout.position(place))
    }

    pub fn size_at(&self, position: usize) -> f64 {
        let server = self.scene.servers.get(position);
        server.map_or(0.0, |server| self.motions.size(server))
    }

    pub fn way(&self, from: LegEnd, to: LegEnd) -> Curve {
        let layout = self.layout;
        let start = layout.position(from);
        let end = layout.position(to);
        match (from, to) {
            (LegEnd::Client, LegEnd::Proxy) if start == end => layout.within_seat(start),
            (LegEnd::Proxy, LegEnd::Client) if start == end => {
                layout.within_seat(start).part(1.0, 0.0)
            }
            _ => layout.way(start, end, (self.size(from), self.size(to))),
        }
    }

    /// For a flight that passes the proxy, only its way between the proxy and the server.
    pub fn way_of(&self, flight: &FlightView) -> Curve {
        match self
            .client_ends(flight)
            .and_then(|(sender, server)| self.way_from(sender, server))
        {
            Some(way) if flight.to == LegEnd::Client => way.part(1.0, 0.0),
            Some(way) => way,
            None => self.way(flight.from, flight.to),
        }
    }

    /// `None` unless it is a message that travels along the spokes and lines of regions.
    pub fn path_of(&self, flight: &FlightView) -> Option<RegionPath> {
        match (flight.from, flight.to) {
            (LegEnd::Node(from), LegEnd::Node(to)) => self.region_path(from, to),
            _ => None,
        }
    }

    pub fn link(&self, from: LegEnd, to: LegEnd) -> Curve {
        let layout = self.layout;
        layout.link(
            layout.position(from),
            layout.position(to),
            (self.size(from), self.size(to)),
        )
    }

    /// Returns the place of a flight at a part of its way. Answers keep to the right of requests.
    pub fn spot(&self, flight: &FlightView, progress: f64) -> Point {
        let (way, part) = self.hop(flight, progress);
        let aside = if flight.content.is_reply() {
            7.0 * self.layout.sizes.unit
        } else {
            0.0
        };
        let spot = way.at(part).along(way.direction(part), 0.0, aside);
        let Some(resting_place) = flight.resting_place else {
            return spot;
        };

        let nudge = self.layout.nudges.iter().find(|(id, _)| *id == flight.id);
        // The message is back on its link at both ends.
        let share = if progress < resting_place {
            progress / resting_place
        } else {
            (1.0 - progress) / (1.0 - resting_place)
        };
        nudge.map_or(spot, |(_, by)| spot.moved(share * by.x, share * by.y))
    }

    /// Returns the part of its way at which a lost message breaks: in the river, at the start of a cut
    /// link, or where the network lost it.
    pub fn end_of(&self, LostFlight { flight, at }: &LostFlight) -> f64 {
        let is_cut = match (flight.from, flight.to) {
            (LegEnd::Node(from), LegEnd::Node(to)) => self.scene.blocked_from(from).contains(to),
            _ => false,
        };
        let group = |end| match end {
            LegEnd::Node(id) => group_of(id.index(), &self.scene.groups),
            LegEnd::Client | LegEnd::Proxy => 0,
        };

        let is_on_one_bank = match self.client_ends(flight) {
            Some((sender, server)) => !self.is_across(sender, server),
            None => group(flight.from) == group(flight.to),
        };
        let barrier = if let Some(path) = self.path_of(flight) {
            (is_cut || !is_on_one_bank).then(|| path.first_port())
        } else if is_on_one_bank {
            is_cut.then(|| self.stub_end(self.way_of(flight)) / 2.0)
        } else {
            let crossing = self.layout.rivers.crossing(self.way_of(flight));
            crossing.map(|part| self.progress_at(flight, part))
        };
        flight
            .progress(at.0 as f64)
            .max(barrier.or(flight.resting_place).unwrap_or(0.0))
    }

    fn rivers(&self, pen: &Pen) {
        let part = self.motions.eased(Mover::Seats);
        if let Some((MotionOrigin::Layout(before), _)) = self.motions.get(Mover::Seats) {
            pen.faint((1.0 - part).powi(2), &|| before.rivers.draw(pen));
        }
        // A river fills when the servers have nearly left its bed.
        pen.faint(part.powi(4), &|| self.layout.rivers.draw(pen));
    }
}
