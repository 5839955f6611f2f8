//! Draws the links between the servers. A solid line is a link that works, an arrow works in one direction, and a cut link has a
//! stub at each end and a badge that names both.

use std::fmt::Display;

use flotilla_app::session::view::{
    DrawnLinks, LinkChoice, LinkWay, Passage, RoleView, SceneLink, SceneServer,
};
use flotilla_explain::wording::InWords;
use flotilla_raft::{NodeId, Span};
use flotilla_simulator::sim::{LegEnd, Probability};
use flotilla_text::i18n::{Lang, catalogue, width_in_letters, with_decimal_sign};

use super::frame::Frame;
use super::label::wrapped;
use super::layout::{Area, Curve, group_of, overlap};
use super::marks::Brush;
use super::motion::Mover;
use super::regions::RegionTexts;
use super::sizes::LETTER_WIDTH;
use crate::ui::widgets::pen::{Anchor, Font};
use crate::ui::widgets::point::Point;

/// The width of a line from a leader to a follower. It recedes behind the messages.
const LEADER_LINE: f64 = 0.75;
/// The length of a stub in units of the stage. It takes a third of its link at most.
const STUB: f64 = 20.0;
/// The parts of its link at which a badge tries to stand, the best first.
const PLACES: [f64; 9] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.27, 0.73, 0.2, 0.8];
/// The height of a line of a badge, at text size 1.
pub(super) const LINE: f64 = 1.25;
/// The width of the note on the kind of links that is drawn, in letters. It fits into the corner beside the ring.
const CHOICE_LETTERS: usize = 15;
/// More badges than seven servers can have would hide each other.
const BADGES_MAX: usize = 21;

catalogue! {
    /// The words on a link in the picture. Keep them short.
    pub(super) LinkTexts {
        /// These two lines stand on an intermittent link.
        down_and_up: "down and up";
        every(period: Span): "every {period}";
        /// `share` is a percentage, here and below.
        loss(share: InWords<Probability>): "{share} lost";
        duplication(share: InWords<Probability>): "{share} twice";
        in_order: "in order";
        reorders: "out of order";
        only_working: "Only the links that work are drawn.";
        only_cut: "Only the cut links are drawn.";
        only_unusual: "Only the links that differ are drawn.";
        /// For a screen reader, in the description of a server. `servers` is a list.
        cannot_send(servers: &str): "Its messages do not reach {servers}.";
    }
}

/// The words on a link.
pub(super) struct LinkBadge {
    pub ends: (NodeId, NodeId),
    pub area: Area,
    /// Empty for a cut whose badge has room only for a cross.
    lines: Vec<String>,
    is_cut: bool,
}

impl Frame<'_> {
    fn server_link(&self, from: NodeId, to: NodeId) -> Curve {
        self.link(LegEnd::Node(from), LegEnd::Node(to))
    }

    /// `true` if the partition that the reader is choosing would separate the two.
    fn is_parted(&self, (one, other): (NodeId, NodeId)) -> bool {
        let draft = self.attention.draft.as_ref();
        draft.is_some_and(|groups| group_of(one.index(), groups) != group_of(other.index(), groups))
    }

    /// Between regions, a line stands for the usual links.
    fn drawn_links(&self) -> DrawnLinks {
        let regions = &self.layout.regions;
        if regions.is_empty() {
            return self.scene.drawn_links();
        }
        DrawnLinks {
            links: regions.own_links.clone(),
            choice: None,
        }
    }

    /// Marks the whole way from one server to another.
    pub fn stroke_link(&self, Brush { pen, .. }: Brush, (from, to): (NodeId, NodeId), width: f64) {
        let stroke = |curve: Curve| _ = pen.curve(curve.0).stroke(&pen.theme.accent, width);
        match self.region_path(from, to) {
            Some(path) => path.curves().for_each(stroke),
            None => stroke(self.server_link(from, to)),
        }
    }

    pub fn links(&self, brush: Brush) {
        let pen = brush.pen;
        let drawn = self.drawn_links();
        let is_ring = self.layout.regions.is_empty();
        if drawn.links.is_empty() && is_ring {
            self.leader_lines(brush);
        }

        if let Some(ends) = self.attention.hovered_link.or(self.attention.chosen_link()) {
            let width = if drawn.links.is_empty() && is_ring {
                2.0
            } else {
                7.0
            };
            self.stroke_link(brush, ends, width);
        }

        for link in drawn.links.iter().filter(|link| !self.is_parted(link.ends)) {
            match link.passage() {
                Passage::Both => _ = self.line(brush, link.ends, 1.0),
                Passage::OneWay(from, to) => self.arrow(brush, from, to),
                Passage::Neither => {
                    let (one, other) = link.ends;
                    self.stub(brush, one, other);
                    self.stub(brush, other, one);
                }
            }
        }

        let texts = LinkTexts::new(self.lang);
        let choice = drawn.choice.map(|choice| match choice {
            LinkChoice::Working => texts.only_working(),
            LinkChoice::Cut => texts.only_cut(),
            LinkChoice::Unusual => texts.only_unusual(),
        });
        let omits_regions = is_ring && self.scene.occupied_regions().len() > 1;
        let omission = omits_regions.then(|| RegionTexts::new(self.lang).no_room());

        let text = brush.sizes.text;
        let notes = omission.into_iter().chain(choice);
        let lines = notes.flat_map(|note| wrapped(note, CHOICE_LETTERS));
        for (number, line) in lines.enumerate() {
            let start = Point::new(0.6 * text, (1.0 + LINE * number as f64) * text);
            pen.write_at(
                Anchor::Start,
                &line,
                start,
                Font::Plain(text),
                &pen.theme.muted,
            );
        }
    }

    fn leader_lines(&self, Brush { pen, .. }: Brush) {
        for SceneServer {
            node, followers, ..
        } in &self.scene.servers
        {
            let grown = self.motions.eased(Mover::Lines(node.id));
            for follower in followers.iter() {
                if grown > 0.0 && !self.is_parted((node.id, follower)) {
                    pen.curve(self.server_link(node.id, follower).part(0.0, grown).0)
                        .stroke(&pen.theme.idle, LEADER_LINE);
                }
            }
        }
    }

    /// Draws a working link up to this part, and returns its colour. It is grey if a server at its end is down.
    fn line<'p>(&self, brush: Brush<'p>, (from, to): (NodeId, NodeId), part: f64) -> &'p str {
        let theme = brush.pen.theme;
        let is_down = |id| {
            let server = self.scene.server(id);
            server.is_some_and(|server| server.node.role == RoleView::Down)
        };
        let colour = if is_down(from) || is_down(to) {
            &theme.idle
        } else {
            &theme.ink
        };

        let curve = self.server_link(from, to).part(0.0, part);
        brush.pen.curve(curve.0).stroke(colour, brush.link_width());
        colour
    }

    fn arrow(&self, brush: Brush, from: NodeId, to: NodeId) {
        let link = self.server_link(from, to);
        let head = brush.sizes.arrow_head();
        let colour = self.line(brush, (from, to), 1.0 - head / link.chord());
        brush.arrow_head(link.at(1.0), link.direction(1.0), colour);
    }

    /// The part of a cut link at which its stub ends, and at which a message breaks.
    pub fn stub_end(&self, link: Curve) -> f64 {
        (STUB * self.layout.sizes.unit / link.chord()).min(1.0 / 3.0)
    }

    fn stub(&self, brush: Brush, from: NodeId, to: NodeId) {
        let link = self.server_link(from, to);
        let end = self.stub_end(link);
        brush.stub(link.at(0.0), link.at(end));
    }

    /// Cuts get their places first. If one has no room for the names of its ends, all have only a cross. Notes without room
    /// are left to the link's tip.
    pub fn link_badges(&self) -> Vec<LinkBadge> {
        if !(1..=BADGES_MAX).contains(&self.scene.links.len()) {
            return Vec::new();
        }

        let mut links = self.drawn_links().links;
        links.retain(|link| !self.is_parted(link.ends));
        let (cuts, working): (Vec<_>, Vec<_>) = links.into_iter().partition(SceneLink::is_cut);

        let mut badges = Vec::new();
        for link in &cuts {
            let name = |id| self.scene.server(id).map_or("", |server| &server.name);
            let ends = format!("{} × {}", name(link.ends.0), name(link.ends.1));
            let notes = link_notes(link, self.lang);
            let short = if notes.is_empty() {
                ends.clone()
            } else {
                format!("{ends} …")
            };
            let mut forms = [[ends].into_iter().chain(notes).collect(), vec![short]].into_iter();
            badges.extend(forms.find_map(|lines| self.badge(link, lines, &badges, &working)));
        }
        if badges.len() < cuts.len() {
            badges.clear();
            for link in &cuts {
                badges.extend(self.badge(link, Vec::new(), &badges, &working));
            }
        }

        for link in &working {
            let notes = link_notes(link, self.lang);
            let mut forms = (0..=notes.len()).rev().map(|count| {
                let mut lines = notes[..count].to_vec();
                lines.extend((count < notes.len()).then(|| "…".to_owned()));
                lines
            });
            if !notes.is_empty() {
                badges.extend(forms.find_map(|lines| self.badge(link, lines, &badges, &working)));
            }
        }
        badges
    }

    /// `None` if the badge would cover a server or one of the `others` wherever it stood. It keeps off other `working` links
    /// if it can, because it would seem to belong to them.
    fn badge(
        &self,
        link: &SceneLink,
        lines: Vec<String>,
        others: &[LinkBadge],
        working: &[SceneLink],
    ) -> Option<LinkBadge> {
        let text = self.layout.sizes.text;
        let size = match lines.iter().map(|line| width_in_letters(line)).max() {
            Some(letters) => (
                (LETTER_WIDTH * letters as f64 + 1.3) * text,
                (LINE * lines.len() as f64 + 0.3) * text,
            ),
            None => (1.2 * text, 1.2 * text),
        };

        let gap = match link.passage() {
            Passage::OneWay(..) => self.layout.sizes.arrow_head(),
            Passage::Both | Passage::Neither => 2.0,
        };
        let mut taken = Vec::from_iter(others.iter().map(|other| other.area));
        taken.extend(self.line_labels().iter().map(|label| label.area));
        let is_free = |&middle: &Point| {
            self.is_off_discs(middle, size, gap)
                && taken
                    .iter()
                    .all(|&area| overlap(area, (middle, size)) == 0.0)
        };
        let lines_under = |&middle: &Point| {
            let foreign = working.iter().filter(|other| other.ends != link.ends);
            let curves = foreign.map(|other| self.server_link(other.ends.0, other.ends.1));
            curves.filter(|curve| curve.touches((middle, size))).count()
        };

        let curve = self.server_link(link.ends.0, link.ends.1);
        let places = PLACES.into_iter().map(|part| curve.at(part));
        let on_link = places.filter(is_free).min_by_key(lines_under);

        // The link between two neighbours is short, but has room outside the ring.
        let outwards = self.layout.centre.direction(curve.at(0.5));
        let reach = (size.0 * outwards.x.abs() + size.1 * outwards.y.abs()) / 2.0;
        let outside =
            [0.5, 0.8, 1.1, 1.4, 1.8].map(|part| curve.at(0.5).along(outwards, part * reach, 0.0));
        let is_clear = |middle: &Point| is_free(middle) && self.is_clear(*middle, size, &[]);

        let middle = on_link.or_else(|| outside.into_iter().find(is_clear))?;
        Some(LinkBadge {
            ends: link.ends,
            area: (middle, size),
            lines,
            is_cut: link.is_cut(),
        })
    }

    pub fn draw_link_badges(&self, brush: Brush) {
        let Brush { pen, sizes } = brush;
        let theme = pen.theme;

        for badge in self.link_badges() {
            let (middle, size) = badge.area;
            let colour = if badge.is_cut { &theme.bad } else { &theme.ink };
            pen.rounded(middle, size, 0.6 * sizes.text)
                .fill(&theme.panel)
                .stroke(colour, 1.25);
            if badge.lines.is_empty() {
                brush.cross(middle, 0.7 * sizes.text, colour);
            }

            let first = -LINE * sizes.text * (badge.lines.len() as f64 - 1.0) / 2.0;
            for (number, line) in badge.lines.iter().enumerate() {
                let at = middle.moved(0.0, first + LINE * sizes.text * number as f64);
                pen.write(line, at, Font::Bold(sizes.text), colour);
            }
        }
    }
}

impl Brush<'_> {
    pub fn link_width(&self) -> f64 {
        (2.4 * self.sizes.unit).max(1.5)
    }

    pub fn arrow_head(&self, tip: Point, direction: Point, colour: &str) {
        let length = self.sizes.arrow_head();
        let corner = |side: f64| tip.along(direction, -length, 0.45 * side * length);
        let head = self.pen.line(&[tip, corner(1.0), corner(-1.0)]);
        head.close().fill(colour);
    }

    /// Draws the dead end of a cut link.
    pub fn stub(&self, start: Point, end: Point) {
        let half = (6.0 * self.sizes.unit).max(3.5);
        let bar = [-half, half].map(|aside| end.along(start.direction(end), 0.0, aside));
        self.pen
            .segments(&[[start, end], bar])
            .stroke(&self.pen.theme.bad, self.link_width());
    }
}

/// The lines that tell how a link differs from the others, apart from being cut.
pub(super) fn link_notes(link: &SceneLink, lang: Lang) -> Vec<String> {
    notes_of_ways(link.ways, [link.ends.0, link.ends.1], lang)
}

/// The same for the ways from the first end to the second, and back.
pub(super) fn notes_of_ways(
    ways: [LinkWay; 2],
    [one, other]: [impl Display; 2],
    lang: Lang,
) -> Vec<String> {
    let texts = LinkTexts::new(lang);
    let [there, back] = ways.map(|way| way_notes(way, texts));
    if there == back {
        return there;
    }

    let mut lines = Vec::new();
    for (from, to, notes) in [(&one, &other, there), (&other, &one, back)] {
        if !notes.is_empty() {
            lines.push(format!("{from} → {to}"));
            lines.extend(notes);
        }
    }
    lines
}

/// The conditions of a blocked direction matter only if they are what blocks it.
fn way_notes(way: LinkWay, texts: LinkTexts) -> Vec<String> {
    let conditions = way.conditions;
    let loss = conditions.loss.map(|share| texts.loss(InWords(share)));
    let mut notes = match way.period {
        Some(period) => vec![texts.down_and_up().to_owned(), texts.every(period)],
        None => Vec::new(),
    };
    if way.is_blocked {
        notes.extend(loss.filter(|_| conditions.loss == Some(Probability::from_percent(100))));
        return notes;
    }

    notes.extend(
        conditions
            .latency
            .map(|latency| with_decimal_sign(latency, texts.lang())),
    );
    notes.extend(loss);
    notes.extend(
        conditions
            .duplicate
            .map(|share| texts.duplication(InWords(share))),
    );
    notes.extend(conditions.reorder.map(|reorders| {
        let order = if reorders {
            texts.reorders()
        } else {
            texts.in_order()
        };
        order.to_owned()
    }));
    notes
}
