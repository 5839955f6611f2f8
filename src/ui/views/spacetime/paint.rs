//! Draws the visible part of the diagram. As on the stage, the colour is the term.

use std::cell::RefCell;

use flotilla_app::session::names::ServerNames;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::FlightContent;
use flotilla_raft::{Term, Time};
use flotilla_simulator::sim::Host;
use flotilla_timeline::spacetime::{Cone, DiagramContent, DiagramLine, LineEnd, Sign, SpaceTime};
use flotilla_timeline::{Branch, LaneChange, LaneState, Mark, MarkKind};

use super::diagram::selection_of;
use super::lanes::{LaneGeometry, StretchItem};
use super::store::ReplayedStretch;
use super::texts::SpaceTimeTexts;
use super::texture;
use crate::ui::views::chart::{AXIS, NAMES, Viewport, cross, wedge};
use crate::ui::views::stage::ribbon::lane_names;
use crate::ui::views::stage::{Brush, LegendSign, Sizes, event_mark};
use crate::ui::widgets::pen::{Anchor, Font, Pen};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::theme::ON_TERM;

/// Beyond this number of lines, they fade.
const LINES_QUIET: f64 = 400.0;
/// Beyond this number of notable lines, they are thin and have no marks.
const MARKED_MAX: usize = 100;
/// The least distances in pixels between the marks of lines, the signs on a lane, and the wedges above the lanes.
const MARKS_APART: f64 = 36.0;
const SIGNS_APART: f64 = 14.0;
const WEDGES_APART: f64 = 4.0;

/// The letters of a name that fit beside its lane.
const NAME_LETTERS: usize = 7;

const LABEL_FONT: Font = Font::Plain(12.0);
const LABEL_HEIGHT: f64 = 14.0;

/// A sign with its time and the server's term.
type LaneSign = (Sign, Time, Term);

pub(super) struct DiagramPainter<'a> {
    pen: &'a Pen<'a>,
    view: &'a Viewport,
    lanes: LaneGeometry<'a>,
    branch: &'a Branch,
    /// For each lane, the server's state at the start of the window and its changes in the window.
    states: Vec<Vec<LaneChange>>,
    /// The kinds of marks drawn so far, the last one first.
    drawn: RefCell<Vec<LegendSign>>,
    /// The labels are drawn over the lines, and the marks of messages keep clear of them.
    labels: RefCell<Vec<LaneLabel>>,
}

impl<'a> DiagramPainter<'a> {
    pub fn new(pen: &'a Pen<'a>, lanes: LaneGeometry<'a>, branch: &'a Branch) -> Self {
        let view = lanes.view;
        let changes = branch.lanes();
        let visible = view.visible(changes, |change| change.at);

        let mut states = vec![Vec::new(); lanes.count];
        for (states, node) in states.iter_mut().zip(lanes.nodes.iter()) {
            states.extend(
                changes[..visible.start]
                    .iter()
                    .rfind(|change| change.node == node),
            );
        }
        for change in &changes[visible] {
            states[lanes.row(Host::Node(change.node))].push(*change);
        }

        Self {
            pen,
            view,
            lanes,
            branch,
            states,
            drawn: RefCell::default(),
            labels: RefCell::default(),
        }
    }

    /// Without a stretch, the window holds too many events. `cone` has the causes and effects of the pointed item.
    /// Returns the kinds of marks in the drawing.
    pub fn draw(
        &self,
        stretch: Option<&ReplayedStretch>,
        cone: Option<&(StretchItem, Cone)>,
        names: &ServerNames,
    ) -> Vec<LegendSign> {
        let pen = self.pen;
        let view = self.view;
        let bottom = self.lanes.bottom();

        view.axis(pen, bottom);
        view.clipped(pen, 0.0, &|| {
            if stretch.is_none() {
                texture::draw(pen, &self.lanes, self.branch.metrics());
            }
            for row in 0..self.lanes.count {
                self.lane(row);
            }
            if self.lanes.with_proxy {
                let start = Point::new(NAMES + 4.0, self.lanes.y(self.lanes.nodes.len()) - 10.0);
                self.add_label(SpaceTimeTexts::new(view.lang).proxy_is().to_owned(), start);
            }

            if let Some(stretch) = stretch {
                self.events(stretch, cone);
            } else {
                self.draw_labels();
                self.overview();
            }
            self.wedges();

            // The future of the playhead is faint.
            let now = Point::new(view.x(view.now).max(0.0), AXIS);
            if view.now < view.end && now.x < view.size.0 {
                pen.faint(0.5, &|| {
                    pen.block(now, (view.size.0 - now.x, bottom - AXIS), &pen.theme.paper);
                });
            }
        });

        self.names(names);
        view.playhead(pen, bottom);
        self.drawn.take()
    }

    fn note(&self, sign: LegendSign) {
        let mut drawn = self.drawn.borrow_mut();
        if !drawn.contains(&sign) {
            drawn.insert(0, sign);
        }
    }

    fn names(&self, names: &ServerNames) {
        let theme = self.pen.theme;
        let texts = SpaceTimeTexts::new(self.view.lang);
        let names = Vec::from_iter(self.lanes.nodes.iter().map(|node| names.of(node)));
        let names = self.lanes.nodes.iter().zip(lane_names(names, NAME_LETTERS));
        let servers = names.map(|(node, name)| {
            let is_selected = self.view.selected.and_then(Selection::node) == Some(node);
            (
                name,
                if is_selected {
                    &theme.accent
                } else {
                    &theme.ink
                },
            )
        });

        let proxy = self.lanes.with_proxy.then(|| texts.proxy());
        let others = proxy
            .into_iter()
            .chain([texts.clients()])
            .map(|name| (name.to_owned(), &theme.muted));

        for (row, (name, colour)) in servers.chain(others).take(self.lanes.count).enumerate() {
            let at = Point::new(NAMES - 10.0, self.lanes.y(row));
            self.pen
                .write_at(Anchor::End, &name, at, Font::Bold(13.0), colour);
        }
    }

    fn add_label(&self, text: String, start: Point) {
        let width = self.pen.measure(&text, LABEL_FONT);
        let middle = start.moved(width / 2.0, 0.0);
        self.labels.borrow_mut().push(LaneLabel {
            text,
            middle,
            width,
        });
    }

    fn draw_labels(&self) {
        let pen = self.pen;
        for label in self.labels.borrow().iter() {
            pen.rounded(label.middle, (label.width + 4.0, LABEL_HEIGHT), 3.0)
                .fill(&pen.theme.panel);
            pen.write(&label.text, label.middle, LABEL_FONT, &pen.theme.muted);
        }
    }

    /// As in the ribbon, a lane is solid while its server leads, and empty while it is down.
    fn lane(&self, row: usize) {
        let pen = self.pen;
        let theme = self.pen.theme;
        let view = self.view;
        let states = &self.states[row];
        let y = self.lanes.y(row);
        let end = view.x(view.end).min(view.size.0);
        if row >= self.lanes.nodes.len() {
            return pen.block(
                Point::new(NAMES, y),
                ((end - NAMES).max(0.0), 1.0),
                &theme.hairline,
            );
        }

        let left = |place: usize| {
            states
                .get(place)
                .map_or(end, |state| view.x_of(state.at).max(NAMES))
        };
        let mut term_begins = left(0);
        for (place, state) in states.iter().enumerate() {
            let from = left(place);
            let to = left(place + 1);
            if state.state == LaneState::Down && term_begins == from {
                // An empty lane needs no name.
                term_begins = to;
                continue;
            }

            self.state_bar(state, from, to, y);
            if states
                .get(place + 1)
                .is_none_or(|next| next.term != state.term)
            {
                let is_last = place + 1 == states.len();
                self.term_name(
                    state.term,
                    Point::new(term_begins, y),
                    if is_last { view.size.0 } else { to },
                );
                term_begins = to;
            }
        }
    }

    fn state_bar(&self, state: &LaneChange, from: f64, to: f64, y: f64) {
        let pen = self.pen;
        let theme = pen.theme;
        let bar = |height: f64, colour| {
            pen.block(
                Point::new(from, y - height / 2.0),
                (to - from, height),
                colour,
            );
        };

        match state.state {
            _ if to - from < 0.25 => {}
            LaneState::Down => {}
            LaneState::Paused => bar(2.0, &theme.muted),
            _ if state.term == Term::ZERO => bar(8.0, &theme.hairline),
            LaneState::Follows => bar(8.0, theme.tint(state.term)),
            LaneState::Campaigns => bar(4.0, theme.term(state.term)),
            LaneState::Leads => {
                let height = (self.lanes.pitch / 2.0).min(16.0).floor();
                bar(height, ON_TERM);
                bar(height - 2.0, theme.term(state.term));
            }
        }
    }

    /// Writes a term's name above its lane, or only its number, as far as that fits before `right`.
    fn term_name(&self, term: Term, start: Point, right: f64) {
        const LETTER: f64 = 7.5;
        /// Keeps the name clear of the signs with which this term and the next begin.
        const CLEARANCE: f64 = 10.0;
        let right = right - CLEARANCE;
        let at = start.moved(CLEARANCE, -(0.4 * self.lanes.pitch).min(17.0));
        let texts = SpaceTimeTexts::new(self.view.lang);
        if term == Term::ZERO || right - at.x < LETTER {
            return;
        }

        let fits = |text: &String| at.x + LETTER * text.len() as f64 <= right;
        if let Some(text) = [texts.term(term), term.to_string()].into_iter().find(fits) {
            self.add_label(text, at);
        }
    }

    fn events(&self, stretch: &ReplayedStretch, cone: Option<&(StretchItem, Cone)>) {
        let events = &stretch.events;
        let view = self.view;
        let mut lines = Vec::new();
        for (line, content) in events.lines().iter().zip(&stretch.contents) {
            let ends = self.lanes.of_line(line, events);
            if ends[1].x >= NAMES && ends[0].x <= view.size.0 {
                lines.push(PlacedLine {
                    line,
                    content: content.as_ref().filter(|content| is_notable(content)),
                    ends,
                });
            }
        }

        let is_marked = lines
            .iter()
            .filter(|placed| placed.content.is_some())
            .count()
            <= MARKED_MAX;
        self.lines(&lines, is_marked);
        self.highlights(events, cone);
        self.draw_labels();
        self.event_signs(events);
        if is_marked {
            self.contents(&lines);
        }
    }

    fn event_signs(&self, events: &SpaceTime) {
        let view = self.view;
        let mut signs = vec![Vec::new(); self.lanes.count];
        let points = &events.points()[view.visible(events.points(), |point| point.at)];
        for point in points.iter().filter(|point| point.sign > Sign::Plain) {
            let row = self.lanes.row(point.host);
            let state = self.states[row].iter().rfind(|state| state.at <= point.at);
            signs[row].push((
                point.sign,
                point.at,
                state.map_or(Term::ZERO, |state| state.term),
            ));
        }

        for (row, signs) in signs.iter().enumerate() {
            self.signs(row, signs);
        }
    }

    /// Draws all lines of one style in one stroke.
    fn lines(&self, lines: &[PlacedLine], is_marked: bool) {
        let pen = self.pen;
        let theme = self.pen.theme;
        let mut strokes: Vec<(_, Vec<_>)> = Vec::new();
        let mut crosses = Vec::new();
        for placed in lines {
            let colour = match (placed.term(), placed.content) {
                (
                    _,
                    Some(FlightContent::Operation {
                        answer: Some(true), ..
                    }),
                ) => &theme.good,
                (Term::ZERO, _) => &theme.muted,
                (term, _) => theme.term(term),
            };
            let style: (&str, _) = (colour, is_marked && placed.content.is_some());
            match strokes.iter_mut().find(|stroke| stroke.0 == style) {
                Some((_, segments)) => segments.push(placed.ends),
                None => strokes.push((style, vec![placed.ends])),
            }
            if let LineEnd::Lost(..) = placed.line.end {
                crosses.extend(cross(placed.ends[1]));
            }
        }

        pen.faint((LINES_QUIET / lines.len() as f64).max(0.3), &|| {
            for ((colour, is_notable), segments) in &strokes {
                pen.segments(segments)
                    .stroke(colour, if *is_notable { 1.75 } else { 0.8 });
            }
            pen.segments(&crosses)
                .stroke(&theme.bad, if is_marked { 2.0 } else { 1.0 });
        });
    }

    /// Draws the stage's mark on each notable line that has a free place for it.
    fn contents(&self, lines: &[PlacedLine]) {
        let notable = lines
            .iter()
            .filter_map(|placed| Some((placed, placed.content?)));
        let brush = Brush {
            pen: self.pen,
            sizes: Sizes {
                chip: (36.0, 20.0),
                ..Sizes::with_text(0.8)
            },
        };

        let labels = self.labels.borrow();
        let mut taken: Vec<Point> = Vec::new();
        for (placed, content) in notable {
            // The marks stand half-way between two lanes, where no sign is.
            let [from, to] = placed.ends;
            let lanes = (to.y - from.y).abs() / self.lanes.pitch;
            let mut places = (0..(lanes + 0.4) as u8)
                .rev()
                .map(|lane| from.towards(to, (f64::from(lane) + 0.5) / lanes))
                .filter(|&at| !labels.iter().any(|label| label.is_under(content, at)));
            if let Some(at) =
                places.find(|at| taken.iter().all(|other| other.distance(*at) >= MARKS_APART))
            {
                brush.content(at, content, placed.term());
                taken.push(at);
                self.note(LegendSign::of_content(content));
            }
        }
    }

    /// Highlights the selection, and the pointed item with its causes and effects.
    fn highlights(&self, events: &SpaceTime, cone: Option<&(StretchItem, Cone)>) {
        let pen = self.pen;
        let accent = &self.pen.theme.accent;
        let lanes = &self.lanes;
        let lines = events.lines().iter().enumerate().filter(|&(place, line)| {
            self.view.selected == Some(selection_of(line))
                || cone.is_some_and(|(_, cone)| cone.lines[place])
        });
        let lines = Vec::from_iter(lines.map(|(_, line)| lanes.of_line(line, events)));
        pen.segments(&lines).stroke(accent, 2.0);

        let Some((item, cone)) = cone else { return };
        let points = events.points().iter().zip(&cone.points);
        let points = points.filter(|&(point, &is_in)| is_in && !point.text.is_empty());
        pen.squares(points.map(|(point, _)| (lanes.of_point(point), 4.0)))
            .fill(accent);

        match *item {
            StretchItem::Point(place) => pen
                .circle(lanes.of_point(&events.points()[place]), 13.0)
                .stroke(accent, 2.5),
            StretchItem::Line(place) => pen
                .line(&lanes.of_line(&events.lines()[place], events))
                .stroke(accent, 4.0),
        };
    }

    /// Of overlapping signs, draws only the most important. The signs are in order of time.
    fn signs(&self, row: usize, signs: &[LaneSign]) {
        let x = |sign: &LaneSign| self.view.x_of(sign.1);
        let mut kept: Vec<&LaneSign> = Vec::new();
        for sign in signs {
            match kept
                .last_mut()
                .filter(|last| x(sign) < x(last) + SIGNS_APART)
            {
                Some(last) if sign.0 > last.0 => *last = sign,
                Some(_) => {}
                None => kept.push(sign),
            }
        }

        for sign in kept {
            event_mark(
                self.pen,
                sign.0,
                Point::new(x(sign), self.lanes.y(row)),
                sign.2,
            );
            match sign.0 {
                Sign::Leader => self.note(LegendSign::Leader),
                Sign::Commit => self.note(LegendSign::Committed),
                Sign::Crash => self.note(LegendSign::Down),
                _ => {}
            }
        }
    }

    /// Draws the signs that the timeline knows without a replay.
    fn overview(&self) {
        let marks = &self.branch.marks()[self.view.visible(self.branch.marks(), |mark| mark.at)];
        for (row, (states, node)) in self.states.iter().zip(self.lanes.nodes.iter()).enumerate() {
            let marks = marks.iter().filter(|mark| mark.nodes.contains(node));
            self.signs(
                row,
                &Vec::from_iter(marks.filter_map(|mark| sign_of(mark, states))),
            );
        }
    }

    /// Draws acts, changes of the network and violations above the lanes.
    fn wedges(&self) {
        let pen = self.pen;
        let marks = self.branch.marks();
        let mut free = f64::MIN;
        for mark in &marks[self.view.visible(marks, |mark| mark.at)] {
            let tip = Point::new(self.view.x_of(mark.at), AXIS);
            let colour = match mark.kind {
                MarkKind::Violation => &pen.theme.bad,
                MarkKind::Act if tip.x >= free => &pen.theme.accent,
                MarkKind::Network if tip.x >= free => &pen.theme.ink,
                _ => continue,
            };

            free = tip.x + WEDGES_APART;
            wedge(pen, tip, colour);
            if mark.kind != MarkKind::Act {
                pen.block(
                    tip.moved(-0.5, 0.0),
                    (1.0, self.lanes.bottom() - AXIS),
                    colour,
                );
            }
        }
    }
}

/// The sign of a timeline's mark on the lane that has these `states`.
fn sign_of(mark: &Mark, states: &[LaneChange]) -> Option<LaneSign> {
    let so_far = &states[..states.partition_point(|state| state.tick <= mark.tick)];
    let is_down = |state: &LaneChange| state.state == LaneState::Down;
    let (now, before) = so_far.split_last()?;

    let sign = match mark.kind {
        MarkKind::Leader => Sign::Leader,
        MarkKind::StepDown => Sign::StepDown,
        MarkKind::Node if now.tick < mark.tick => Sign::Changed,
        MarkKind::Node if is_down(now) => Sign::Crash,
        MarkKind::Node if before.last().is_none_or(is_down) => Sign::Restart,
        MarkKind::Node => Sign::Changed,
        _ => return None,
    };
    Some((sign, mark.at, now.term))
}

/// A text above a lane, such as the name of a term.
struct LaneLabel {
    text: String,
    middle: Point,
    width: f64,
}

impl LaneLabel {
    /// `true` if the mark of this message would cover the label.
    fn is_under(&self, content: &FlightContent, at: Point) -> bool {
        /// Half the width of a chip with a usual command, and of a round mark.
        const CHIP_REACH: f64 = 42.0;
        const TOKEN_REACH: f64 = 9.0;

        let is_chip = matches!(
            content,
            FlightContent::Entries { .. }
                | FlightContent::Snapshot { .. }
                | FlightContent::Operation { answer: None, .. }
        );
        let reach = if is_chip { CHIP_REACH } else { TOKEN_REACH };
        (at.x - self.middle.x).abs() < self.width / 2.0 + reach
            && (at.y - self.middle.y).abs() < LABEL_HEIGHT / 2.0 + TOKEN_REACH
    }
}

struct PlacedLine<'a> {
    line: &'a DiagramLine,
    /// `None` for routine, which gets a thin line without a mark.
    content: Option<&'a FlightContent>,
    ends: [Point; 2],
}

impl PlacedLine<'_> {
    const fn term(&self) -> Term {
        match self.line.cargo {
            DiagramContent::Message { term, .. } => term,
            DiagramContent::Operation { .. } => Term::ZERO,
        }
    }
}

/// Heartbeats and their echoes are routine.
const fn is_notable(content: &FlightContent) -> bool {
    !matches!(
        content,
        FlightContent::Heartbeat | FlightContent::Appended { is_news: false, .. }
    )
}
