//! Draws the regions: a grey box for each, a spoke from each server to the port of its box, and one line between each two ports.
//! Messages travel along these, unless their link is drawn by itself.

use flotilla_app::session::view::{Counted, RegionLine, RoleView, shortened};
use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::sim::RegionName;
use flotilla_text::i18n::{Lang, catalogue, labelled, list, width_in_letters};
use itertools::iproduct;

use super::frame::Frame;
use super::layout::{Area, Curve, RegionBox, overlap};
use super::links::{LINE, notes_of_ways};
use super::marks::Brush;
use super::sizes::LETTER_WIDTH;
use crate::ui::widgets::pen::{Anchor, Font};
use crate::ui::widgets::point::Point;

/// With more regions, only the leader's lines and the cut ones have labels.
const ALL_LABELLED_MAX: usize = 4;
/// The parts of its line at which a label tries to stand, the best first.
const PLACES: [f64; 7] = [0.5, 0.38, 0.62, 0.28, 0.72, 0.2, 0.8];
/// The distance of a title from the edge of its box, the width of its letters, and the room for its chevron, at text size 1.
const TITLE_INSET: f64 = 0.7;
const TITLE_LETTER: f64 = 0.62;
const CHEVRON: f64 = 1.2;

catalogue! {
    pub(crate) RegionTexts {
        /// Under a latency such as "35 ms". A ping would show twice as much. At most 10 letters.
        one_way: "one way";
        /// The name of a line between two regions. It is followed by its latency.
        line(one: RegionName, other: RegionName): "Links between {one} and {other}";
        is_cut: "cut" as "links";
        no_room: "No room to draw the regions.";
    }
}

/// The words at a line.
pub(super) struct LineLabel {
    pub line: RegionLine,
    pub area: Area,
    /// Empty for a cut whose label has room only for a cross.
    words: Vec<String>,
    /// `true` if it reaches into a box, and the number of other lines that it covers.
    clutter: (bool, usize),
}

/// The curves along which a message travels: a spoke, a line unless it stays in its region, and another spoke.
#[derive(Clone, Copy)]
pub(super) struct RegionPath([Option<Curve>; 3]);

impl RegionPath {
    pub fn curves(self) -> impl Iterator<Item = Curve> {
        self.0.into_iter().flatten()
    }

    /// The curve at this part of the whole path, and the part of that curve.
    pub fn hop(self, progress: f64) -> Option<(Curve, f64)> {
        let mut rest = progress * self.length();
        let mut hop = None;
        for curve in self.curves() {
            hop = Some((curve, (rest / curve.chord()).min(1.0)));
            rest -= curve.chord();
            if rest <= 0.0 {
                break;
            }
        }
        hop
    }

    /// The part of the whole path that lies before the first port.
    pub fn first_port(self) -> f64 {
        self.curves().next().map_or(0.0, Curve::chord) / self.length()
    }

    fn length(self) -> f64 {
        self.curves().map(Curve::chord).sum()
    }
}

impl Frame<'_> {
    /// `None` on the ring, and for a link that is drawn by itself.
    pub fn region_path(&self, from: NodeId, to: NodeId) -> Option<RegionPath> {
        let map = &self.layout.regions;
        let (start, end) = map.box_of(from).zip(map.box_of(to))?;
        let ends = (from.min(to), from.max(to));
        if map.own_links.iter().any(|link| link.ends == ends) {
            return None;
        }

        let line = (start.region != end.region).then(|| self.layout.line_between(start, end));
        let last = self.spoke(to, end).part(1.0, 0.0);
        Some(RegionPath([
            Some(self.spoke(from, start)),
            line,
            Some(last),
        ]))
    }

    /// From the rim of a disc to the port.
    fn spoke(&self, server: NodeId, its: &RegionBox) -> Curve {
        let position = self.layout.position_of(server);
        let seat = self.layout.seats[position];
        let radius = self.layout.sizes.radius(self.size_at(position));
        Curve::straight(seat.along(seat.direction(its.port), radius, 0.0), its.port)
    }

    pub fn line_curve(&self, line: &RegionLine) -> Option<Curve> {
        let boxes = &self.layout.regions.boxes;
        let [from, to] = line
            .ends
            .map(|end| boxes.iter().find(|its| its.region == end));
        Some(self.layout.line_between(from?, to?))
    }

    /// The servers that have just committed an entry with their leader, including that leader.
    fn deciders(&self) -> Option<(NodeId, NodeSet)> {
        self.scene.servers.iter().find_map(|server| {
            let counter = server.counter.filter(|counter| counter.is_complete)?;
            let is_commit = matches!(counter.of, Counted::Copies(_));
            is_commit.then_some((server.node.id, counter.quorums.counted))
        })
    }

    /// The groups of the scene, if they split a region. No line can show that, so each label names its side.
    pub fn splitting_groups(&self) -> Option<&[NodeSet]> {
        let groups = &self.scene.groups;
        let is_whole = |its: &RegionBox| {
            let mut groups = groups.iter();
            groups.any(|&group| its.region.servers.difference(group).is_empty())
        };
        (!self.layout.regions.boxes.iter().all(is_whole)).then_some(groups)
    }

    pub fn draw_regions(&self, brush: Brush) {
        let Brush { pen, sizes } = brush;
        let map = &self.layout.regions;
        if map.is_empty() {
            return;
        }

        for its in &map.boxes {
            let (middle, size) = its.area;
            pen.rounded(middle, size, sizes.text)
                .fill(&pen.theme.region);
            self.draw_title(brush, its);
            for server in its.region.servers.iter() {
                self.draw_spoke(brush, server, its);
            }
        }

        for line in &map.lines {
            if let Some(curve) = self.line_curve(line) {
                self.draw_line(brush, line, curve);
            }
        }
        if let Some((leader, counted)) = self.deciders() {
            for follower in counted.iter().filter(|&id| id != leader) {
                self.stroke_link(brush, (leader, follower), 2.2 * brush.link_width());
            }
        }
        for label in self.line_labels() {
            label.draw(brush);
        }
    }

    fn draw_title(&self, brush: Brush, its: &RegionBox) {
        let Brush { pen, sizes } = brush;
        let (middle, (width, _)) = self.title_area(its);
        let start = middle.moved(-width / 2.0, 0.0);
        let font = Font::Bold(sizes.text + 1.0);
        let name = self.title_of(its);
        pen.write_at(Anchor::Start, &name, start, font, &pen.theme.ink);

        if self.attention.has_menus {
            let chevron = start.moved(pen.measure(&name, font) + 0.7 * sizes.text, 0.0);
            brush.chevron(chevron, &pen.theme.accent, 1.8);
        }
    }

    fn title_of(&self, its: &RegionBox) -> String {
        let room = its.title.1.0 / self.layout.sizes.text - TITLE_INSET - CHEVRON;
        let letters = (room / TITLE_LETTER) as usize;
        shortened(its.region.name.as_str(), letters)
    }

    /// The room for the name and its chevron, in the outer corner of the box.
    pub fn title_area(&self, its: &RegionBox) -> Area {
        let text = self.layout.sizes.text;
        let (middle, (room, height)) = its.title;
        let letters = width_in_letters(&self.title_of(its)) as f64;
        let width = (TITLE_LETTER * letters + CHEVRON) * text;
        let outwards = ((room - width) / 2.0 - TITLE_INSET * text).max(0.0);
        let middle = middle.moved(self.layout.side(middle) * outwards, 0.1 * text);
        (middle, (width, height))
    }

    /// The spoke of a server that is isolated ends in a stub.
    fn draw_spoke(&self, brush: Brush, server: NodeId, its: &RegionBox) {
        let theme = brush.pen.theme;
        let spoke = self.spoke(server, its);
        let is_down = self
            .scene
            .server(server)
            .is_some_and(|server| server.node.role == RoleView::Down);

        if its.region.servers.len() > 1 && self.scene.groups.contains(&server.into()) {
            brush.stub(spoke.at(0.0), spoke.at(0.5));
        } else {
            let colour = if is_down { &theme.idle } else { &theme.muted };
            brush
                .pen
                .curve(spoke.0)
                .stroke(colour, 0.6 * brush.link_width());
        }
    }

    fn draw_line(&self, brush: Brush, line: &RegionLine, curve: Curve) {
        let pen = brush.pen;
        let back = curve.part(1.0, 0.0);
        if self.attention.hovered_line == Some(line.ends.map(|end| end.name)) {
            pen.curve(curve.0).stroke(&pen.theme.accent, 7.0);
        }

        let arrow = match line.ways.map(|way| way.is_blocked) {
            [true, true] => {
                for half in [curve, back] {
                    brush.stub(half.at(0.0), half.at(self.stub_end(half)));
                }
                return;
            }
            [false, true] => Some(curve),
            [true, false] => Some(back),
            [false, false] => None,
        };
        let (colour, width) = if self.stands_out(line) {
            (&pen.theme.ink, brush.link_width())
        } else {
            (&pen.theme.idle, 1.0)
        };
        pen.curve(curve.0).stroke(colour, width);
        // Other lines meet at the port, so the head stands before it.
        if let Some(way) = arrow {
            brush.arrow_head(way.at(0.85), way.direction(0.85), colour);
        }
    }

    /// Among many lines, those of a leader stand out, and so do the cut ones.
    fn stands_out(&self, line: &RegionLine) -> bool {
        let mut servers = line.ends.iter().flat_map(|end| end.servers.iter());
        let leads = |id| {
            let server = self.scene.server(id);
            server.is_some_and(|server| server.node.role == RoleView::Leader)
        };
        self.layout.regions.boxes.len() <= ALL_LABELLED_MAX || line.is_cut() || servers.any(leads)
    }

    /// Every line first gets a short label. Each then takes its full one if that has room, and covers no more.
    pub fn line_labels(&self) -> Vec<LineLabel> {
        let lines = self.layout.regions.lines.iter();
        let mut labels = Vec::new();
        for line in lines.filter(|line| self.stands_out(line)) {
            labels.extend(self.line_label(line, short_words(line, self.lang), &labels));
        }

        for _ in 0..labels.len() {
            let short = labels.remove(0);
            let full = self.line_label(&short.line, full_words(&short.line, self.lang), &labels);
            let full = full.filter(|full| full.clutter <= short.clutter);
            labels.push(full.unwrap_or(short));
        }
        labels
    }

    /// `None` if the words would cover a server, other words or one of the `others` wherever they stood.
    fn line_label(
        &self,
        line: &RegionLine,
        words: Vec<String>,
        others: &[LineLabel],
    ) -> Option<LineLabel> {
        let layout = self.layout;
        let map = &layout.regions;
        let text = layout.sizes.text;
        let letters = words.iter().map(|words| width_in_letters(words)).max();
        let size = (
            (LETTER_WIDTH * letters.unwrap_or(1) as f64 + 0.8) * text,
            (LINE * words.len().max(1) as f64 + 0.2) * text,
        );

        // Beside its line, a label leaves room for the messages. Among crossing lines, it would seem to belong to another.
        let curve = self.line_curve(line)?;
        let sides: &[f64] = if map.has_crossings() || line.is_cut() {
            &[0.0]
        } else {
            &[1.0, 0.0]
        };
        let places = iproduct!(sides, PLACES).map(|(side, part)| {
            let on_line = curve.at(part);
            let normal = Point::default().along(curve.direction(part), 0.0, 1.0);
            let outwards = layout.centre.direction(on_line);
            let sign = (normal.x * outwards.x + normal.y * outwards.y).signum();
            let reach = (size.0 * normal.x.abs() + size.1 * normal.y.abs()) / 2.0;
            on_line.along(normal, sign * side * (reach + 0.9 * text), 0.0)
        });

        let mut taken = Vec::from_iter(map.boxes.iter().map(|its| self.title_area(its)));
        taken.extend(layout.stands.iter().map(|stand| (stand.middle, stand.size)));
        taken.extend(others.iter().map(|other| other.area));
        let is_free = |&middle: &Point| {
            layout.contains((middle, size))
                && self.is_off_discs(middle, size, 1.0)
                && taken
                    .iter()
                    .all(|&area| overlap(area, (middle, size)) == 0.0)
        };
        let clutter = |middle: Point| {
            let foreign = map
                .lines
                .iter()
                .filter(|other| *other != line && !other.is_cut() && self.stands_out(other));
            let curves = foreign.filter_map(|other| self.line_curve(other));
            let mut boxes = map.boxes.iter();
            let is_on_box = boxes.any(|its| overlap(its.area, (middle, size)) > 0.0);
            let lines = curves.filter(|curve| curve.touches((middle, size)));
            (is_on_box, lines.count())
        };
        let middle = places
            .filter(is_free)
            .min_by_key(|&middle| clutter(middle))?;
        Some(LineLabel {
            line: *line,
            area: (middle, size),
            clutter: clutter(middle),
            words,
        })
    }
}

impl LineLabel {
    fn draw(&self, brush: Brush) {
        let Brush { pen, sizes } = brush;
        let theme = pen.theme;
        let (middle, size) = self.area;
        let is_cut = self.line.is_cut();
        let plate = pen
            .rounded(middle, size, 0.6 * sizes.text)
            .fill(&theme.panel);
        if is_cut {
            plate.stroke(&theme.bad, 1.25);
        }
        if self.words.is_empty() {
            brush.cross(middle, 0.7 * sizes.text, &theme.bad);
        }

        let first = -LINE * sizes.text * (self.words.len() as f64 - 1.0) / 2.0;
        for (number, words) in self.words.iter().enumerate() {
            let (font, colour) = match number {
                _ if is_cut => (Font::Bold(sizes.text), &theme.bad),
                0 => (Font::Bold(sizes.text + 1.0), &theme.ink),
                _ => (Font::Plain(sizes.text), &theme.muted),
            };
            let at = middle.moved(0.0, first + LINE * sizes.text * number as f64);
            pen.write(words, at, font, colour);
        }
    }
}

fn full_words(line: &RegionLine, lang: Lang) -> Vec<String> {
    if line.is_cut() {
        let [one, other] = line.ends.map(|end| end.name);
        return vec![format!("{one} × {other}")];
    }
    line_notes(line, lang)
}

/// Dots stand for whatever is left out, apart from the words "one way".
fn short_words(line: &RegionLine, lang: Lang) -> Vec<String> {
    match line.latencies() {
        _ if line.is_cut() => Vec::new(),
        [there, back] if there != back => vec!["…".to_owned()],
        [both, _] if line_notes(line, lang).len() > 2 => vec![format!("{both} …")],
        [both, _] => vec![both.to_string()],
    }
}

/// The latency of a line that is not cut, and whatever else sets it apart.
fn line_notes(line: &RegionLine, lang: Lang) -> Vec<String> {
    let mut ways = line.ways;
    for (way, latency) in ways.iter_mut().zip(line.latencies()) {
        way.conditions.latency = Some(latency);
    }

    let mut notes = notes_of_ways(ways, line.ends.map(|end| end.name), lang);
    let latency = line.latencies()[0].to_string();
    if ways[0] == ways[1]
        && let Some(position) = notes.iter().position(|note| *note == latency)
    {
        notes.insert(position + 1, RegionTexts::new(lang).one_way().to_owned());
    }
    notes
}

/// For a tip, and for a screen reader.
pub(super) fn describe(line: &RegionLine, lang: Lang) -> String {
    let texts = RegionTexts::new(lang);
    let state = if line.is_cut() {
        texts.is_cut().to_owned()
    } else {
        list(line_notes(line, lang), lang)
    };
    let [one, other] = line.ends.map(|end| end.name);
    labelled(&texts.line(one, other), &state, lang)
}
