//! The words of a server: its term in the disc, and next to the disc its role and whatever else is special about it. The
//! words next to the disc open its menu.

use flotilla_app::session::view::{FlightContent, RoleView, Scene, SceneServer};
use flotilla_raft::{NodeId, NodeSet, Term};
use flotilla_simulator::scenario::lesson::PicturePart;
use flotilla_simulator::sim::{ClockRate, LegEnd};
use flotilla_text::i18n::{line_pieces, width_in_letters};
use itertools::join;

use super::counter::places_width;
use super::frame::{Frame, side_number};
use super::layout::{Area, FEW_SERVERS, LabelPlace, box_distance};
use super::marks::Brush;
use super::sizes::{LETTER_WIDTH, Sizes};
use super::texts::SceneTexts;
use crate::ui::widgets::pen::{Anchor, Font};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::theme::Theme;

/// The height of a line, at text size 1.
const LINE: f64 = 1.3;
/// The room for the chevron after the first line, at text size 1.
const CHEVRON: f64 = 1.6;
/// The gap above and below a counter's places, at text size 1.
const PLACES_MARGIN: f64 = 0.15;
/// The lines of a column beneath a disc.
const COLUMN_LINES: usize = 2;

/// The middle, the width and the height of a part of a label.
pub(super) type LabelBox = (Point, f64, f64);

#[derive(Clone, Copy, PartialEq)]
enum LineKind {
    Role,
    /// The usual role recedes, so that the others stand out.
    Follower,
    Term(Term),
    Note,
    Fault,
    /// The side of a cut that the user is choosing, or that splits a region.
    Side,
    /// A press on these words restarts the server.
    Restart,
    /// A counter's row with so many places. It has no text.
    Places(usize),
    /// A counter's numbers.
    Count,
}

impl LineKind {
    fn colour(self, theme: &Theme) -> &str {
        match self {
            Self::Role | Self::Note | Self::Places(_) | Self::Count => &theme.ink,
            Self::Term(term) => theme.deep(term),
            Self::Fault => &theme.bad,
            Self::Side => &theme.accent,
            Self::Follower | Self::Restart => &theme.muted,
        }
    }

    fn font(self, sizes: Sizes) -> Font {
        match self {
            Self::Role => Font::Bold(sizes.text + 1.0),
            Self::Follower => Font::Plain(sizes.text + 1.0),
            Self::Count => Font::Bold(sizes.text),
            Self::Term(_)
            | Self::Note
            | Self::Fault
            | Self::Side
            | Self::Restart
            | Self::Places(_) => Font::Plain(sizes.text),
        }
    }
}

type LabelLine = (String, LineKind);

pub(super) struct ServerLabel {
    lines: Vec<LabelLine>,
    /// The index of the counter's first line. The lines from there on open no menu.
    counter: usize,
    /// Level with the first line, and as far from the seat as the disc's edge.
    start: Point,
    /// Beneath the disc, further lines form a second column.
    place: LabelPlace,
    /// 1 if the words run from the start to the right, and -1 if to the left.
    side: f64,
    /// The width between the start and the stage's edge.
    room: f64,
    sizes: Sizes,
}

impl Frame<'_> {
    /// The line under a server's name, and its font size. A small disc leaves the term to its label, or else shortens it.
    pub fn line_in_disc(&self, server: &SceneServer) -> Option<(String, f64)> {
        let sizes = self.layout.sizes;
        let texts = SceneTexts::new(self.lang);
        let term = server.shown_term(self.scene.hidden)?;

        if let Some(size) = self.size_of_terms() {
            // A newcomer first has to know what the discs are.
            let is_first_sight = self.scene.is_untouched && term == Term::ZERO;
            let line = if is_first_sight {
                texts.server().to_owned()
            } else {
                texts.term(term)
            };
            return Some((line, size));
        }
        let has_room = !sizes.has_labels && sizes.unit > 0.54;
        has_room.then(|| (texts.short_term(term), sizes.text))
    }

    /// The font size at which every disc holds its term. `None` if one cannot.
    fn size_of_terms(&self) -> Option<f64> {
        let terms = self.scene.servers.iter().map(|server| server.node.term);
        let longest = SceneTexts::new(self.lang).term(terms.max()?);
        self.layout.sizes.in_disc(width_in_letters(&longest))
    }

    /// Writes the label of the server at this position. A stage without room for labels has only a badge: with the count, or else
    /// with the first note.
    pub fn write_label(&self, brush: Brush, position: usize) {
        let sizes = brush.sizes;
        let server = &self.scene.servers[position];
        if sizes.has_labels {
            let label = self.label(position);
            label.draw(brush, self.attention.has_menus);
            if let Some((counter, left)) = server.counter.zip(label.left_of_places()) {
                self.draw_places(brush, server, counter, left);
            } else if label.counter_area().is_none() {
                self.draw_counter_badge(brush, position);
            }
        } else if server.counter.is_some() {
            self.draw_counter_badge(brush, position);
        } else if sizes.has_commands()
            && !self.is_tiny()
            && self.scene.servers.len() <= FEW_SERVERS
            && let Some((text, kind)) = self.notes(server).first()
            && let Some(middle) = self.place_of_note(position, text)
        {
            brush.badge(middle, text, kind.colour(brush.pen.theme));
        }
    }

    /// A note stands below its disc. In a region, the next disc stands there, so it takes the outer side if that is free.
    fn place_of_note(&self, position: usize, note: &str) -> Option<Point> {
        let layout = self.layout;
        let text = layout.sizes.text;
        let seat = layout.seats[position];
        let radius = layout.sizes.radius(self.size_at(position));
        if layout.regions.is_empty() {
            return Some(seat.moved(0.0, radius + 0.5 * text));
        }

        let width = (LETTER_WIDTH * width_in_letters(note) as f64 + 1.2) * text;
        let middle = seat.moved(layout.side(seat) * (radius + width / 2.0 + 1.0), 0.0);
        self.is_clear(middle, (width, 1.6 * text), &[])
            .then_some(middle)
    }

    /// A counter gives up its places, and then its lines, rather than leave the stage or its columns.
    pub fn label(&self, position: usize) -> ServerLabel {
        let server = &self.scene.servers[position];
        let fits = |label: &ServerLabel| {
            let is_too_high =
                label.place == LabelPlace::Beneath && label.lines.len() > 2 * COLUMN_LINES;
            label.counter_area().is_none_or(|(middle, (width, _))| {
                (width / 2.0..=self.layout.size.0 - width / 2.0).contains(&middle.x) && !is_too_high
            })
        };

        let mut lines = self.counter_lines(server, self.layout.seats[position]);
        let whole = self.label_with(position, lines.clone());
        if fits(&whole) {
            return whole;
        }
        lines.retain(|(_, kind)| *kind == LineKind::Count);
        let numbers = Some(self.label_with(position, lines)).filter(fits);
        numbers.unwrap_or_else(|| self.label_with(position, Vec::new()))
    }

    fn label_with(&self, position: usize, counter_lines: Vec<LabelLine>) -> ServerLabel {
        let layout = self.layout;
        let sizes = layout.sizes;
        let server = &self.scene.servers[position];
        let seat = layout.seats[position];
        let place = layout.label_place(seat);
        let mut lines = self.lines(server, seat);
        let counter = lines.len();
        lines.extend(counter_lines);

        let middle = layout.label(seat);
        let line = LINE * sizes.text;
        let count = lines.len().max(1) as f64;
        let half = sizes.label().0 / 2.0;
        let outwards = layout.side(seat);
        let (start, side) = match place {
            LabelPlace::Beneath => (middle.moved(-outwards * half, -line / 2.0), outwards),
            // Further lines grow upwards, and the words run away from the stage's edge.
            LabelPlace::Above => (
                middle.moved(outwards * half, line * (1.5 - count)),
                -outwards,
            ),
            // Lines after the third go downwards. The stage's lower edge pushes them up.
            LabelPlace::Beside => {
                // A lone role keeps its place while its counter comes and goes.
                let centred = if counter == 1 { 1.0 } else { count };
                let top = middle.y - line / 2.0 * (centred - 1.0).min(2.0);
                let top = top.min(layout.floor_of_label(server.node.id) - line * (count - 0.5));
                let radius = sizes.radius(self.motions.size(server));
                (Point::new(seat.x + outwards * radius, top), outwards)
            }
        };
        let room = if side < 0.0 {
            start.x
        } else {
            layout.size.0 - start.x
        };
        let mut label = ServerLabel {
            lines,
            counter,
            start,
            place,
            side,
            room,
            sizes,
        };

        // Near the top of a crowded ring, the next disc stands where the counter would. The label then moves up.
        let is_high =
            place == LabelPlace::Beside && seat.y < layout.centre.y && layout.regions.is_empty();
        let covers_disc = |(middle, size): Area| {
            let mut others = layout.seats.iter().filter(|&&other| other != seat);
            others.any(|&other| box_distance(other, middle, size) < sizes.radius(0.0) + 2.0)
        };
        while is_high && label.start.y > 0.7 * line && label.counter_area().is_some_and(covers_disc)
        {
            label.start.y -= 2.0;
        }
        label
    }

    fn lines(&self, server: &SceneServer, seat: Point) -> Vec<LabelLine> {
        let is_beneath = self.layout.label_place(seat) == LabelPlace::Beneath;
        let texts = SceneTexts::new(self.lang);
        let hidden = self.scene.hidden;
        let role = self.motions.role(server);

        let mut lines = Vec::new();
        let has_role = role != RoleView::Unseen && !hidden.has(PicturePart::Roles);
        if role == RoleView::Down || has_role {
            let kind = if role == RoleView::Follower {
                LineKind::Follower
            } else {
                LineKind::Role
            };
            lines.push((texts.role(role).to_owned(), kind));
        }
        if let Some(term) = server.shown_term(hidden)
            && !(self.scene.is_untouched && term == Term::ZERO)
            && self.size_of_terms().is_none()
        {
            lines.push((texts.term(term), LineKind::Term(term)));
        }

        let mut notes = Vec::new();
        if server.is_stranded && !hidden.has(PicturePart::Roles) {
            let lack = if server.commits_by_majority {
                texts.no_majority()
            } else {
                texts.cannot_commit()
            };
            notes.push((lack.to_owned(), LineKind::Fault));
        }
        notes.extend(self.notes(server));
        if role == RoleView::Down && self.attention.offers_restart && self.attention.draft.is_none()
        {
            notes.push((texts.how_to_restart().to_owned(), LineKind::Restart));
        }
        if is_beneath && lines.len() < COLUMN_LINES {
            // The line under the role has the width of both columns. The hint would be read across the role in the second.
            let hint = notes.pop_if(|(_, kind)| *kind == LineKind::Restart);
            lines.extend(hint.or_else(|| (!notes.is_empty()).then(|| notes.remove(0))));
        }

        let sizes = self.layout.sizes;
        // Without a role, the first note shares its line with the chevron.
        let chevron = if role == RoleView::Unseen {
            CHEVRON / 2.0
        } else {
            0.0
        };
        let mut width = sizes.label().0;
        if is_beneath {
            // The second column ends at the stage's edge.
            let middle = self.layout.label(seat).x;
            let room = middle.min(self.layout.size.0 - middle) + width / 2.0;
            width = width.min(room - first_column_width(&lines, sizes));
        }
        let letters = ((width / sizes.text - chevron) / LETTER_WIDTH).round() as usize;
        for (note, kind) in notes {
            lines.extend(wrapped(&note, letters).into_iter().map(|line| (line, kind)));
        }
        lines
    }

    /// The places need a single majority, and room for all of them.
    fn counter_lines(&self, server: &SceneServer, seat: Point) -> Vec<LabelLine> {
        let Some(counter) = server.counter else {
            return Vec::new();
        };
        let layout = self.layout;
        let sizes = layout.sizes;
        let width = match layout.label_place(seat) {
            LabelPlace::Beside if layout.regions.is_empty() => {
                let edge = if layout.side(seat) < 0.0 {
                    seat.x
                } else {
                    layout.size.0 - seat.x
                };
                edge - sizes.radius(1.0) - 2.0
            }
            LabelPlace::Beside | LabelPlace::Above | LabelPlace::Beneath => sizes.label().0,
        };

        let needed = counter.quorums.needed;
        let has_places = !counter.quorums.is_joint() && places_width(needed, sizes) <= width;
        let places = has_places.then(|| (String::new(), LineKind::Places(needed)));
        let letters = (width / sizes.text / LETTER_WIDTH).round() as usize;
        let counts = self.count_lines(counter, server.node.role, letters);
        let counts = counts.into_iter().map(|line| (line, LineKind::Count));
        places.into_iter().chain(counts).collect()
    }

    /// The most important comes first.
    fn notes(&self, server: &SceneServer) -> Vec<LabelLine> {
        if let Some(acquaintance) = server.acquaintance {
            let notes = acquaintance.notes(self.lang).into_iter();
            return notes.map(|note| (note, LineKind::Note)).collect();
        }

        let texts = SceneTexts::new(self.lang);
        let node = &server.node;
        let sides = self.attention.draft.as_deref().or(self.splitting_groups());
        let side = sides.map(|groups| texts.side(side_number(node.id.index(), groups)));
        let fault = node.disk.hangs.then(|| texts.disk().to_owned());
        let lease = server.lease.map(|lease| {
            if lease.share > 0.0 {
                texts.lease()
            } else {
                texts.no_lease()
            }
        });

        let plain = [
            configurations(node.id, self.scene, texts).map(str::to_owned),
            vote(server, self.scene, texts),
            lease.map(str::to_owned),
            (node.clock != ClockRate::TRUE).then(|| texts.clock(Decimal(node.clock.as_f64()))),
        ];

        let mut notes = Vec::from_iter(side.map(|side| (side, LineKind::Side)));
        notes.extend(fault.map(|fault| (fault, LineKind::Fault)));
        notes.extend(
            plain
                .into_iter()
                .flatten()
                .map(|note| (note, LineKind::Note)),
        );
        notes
    }
}

impl ServerLabel {
    fn draw(&self, Brush { pen, sizes }: Brush, has_menu: bool) {
        let anchor = if self.side < 0.0 {
            Anchor::End
        } else {
            Anchor::Start
        };
        let worded = self.lines.iter().enumerate();
        for (number, line @ (text, kind)) in worded.filter(|(_, (text, _))| !text.is_empty()) {
            let gap = self.gap(width_of(line, sizes), number == 0 && has_menu);
            let at = self.line_start(number).moved(self.side * gap, 0.0);
            pen.write_at(anchor, text, at, kind.font(sizes), kind.colour(pen.theme));
        }

        if has_menu {
            let end = self
                .lines
                .first()
                .map_or(self.gap(0.0, true), |line @ (text, kind)| {
                    self.gap(width_of(line, sizes), true) + pen.measure(text, kind.font(sizes))
                });
            let chevron = self.start.moved(self.side * (end + 0.7 * sizes.text), 0.0);
            let (colour, width) = match self.lines.first() {
                Some((_, LineKind::Follower)) => (&pen.theme.muted, 1.4),
                _ => (&pen.theme.accent, 1.8),
            };
            Brush { pen, sizes }.chevron(chevron, colour, width);
        }
    }

    fn line_area(&self, number: usize) -> Area {
        let width = width_of(&self.lines[number], self.sizes);
        let across = self.side * (self.gap(width, false) + width / 2.0);
        let middle = self.line_start(number).moved(across, 0.0);
        (middle, (width, LINE * self.sizes.text))
    }

    /// The left end of the counter's places.
    fn left_of_places(&self) -> Option<Point> {
        let (_, LineKind::Places(_)) = self.lines.get(self.counter)? else {
            return None;
        };
        let (middle, (width, _)) = self.line_area(self.counter);
        Some(middle.moved(-width / 2.0, 0.0))
    }

    pub fn counter_area(&self) -> Option<Area> {
        let areas = (self.counter..self.lines.len()).map(|number| self.line_area(number));
        areas.reduce(around)
    }

    /// A second column with more than two lines grows upwards.
    fn line_start(&self, number: usize) -> Point {
        let line = LINE * self.sizes.text;
        if self.place != LabelPlace::Beneath || number < COLUMN_LINES {
            // The places are higher than letters, and need a margin.
            let before = self.lines.iter().take(number + 1);
            let mut places = before.enumerate();
            let margins = match places.find(|(_, (_, kind))| matches!(kind, LineKind::Places(_))) {
                Some((row, _)) if row < number => 2.0,
                Some(_) => 1.0,
                None => 0.0,
            };
            let margin = margins * PLACES_MARGIN * self.sizes.text;
            return self.start.moved(0.0, line * number as f64 + margin);
        }

        let above = COLUMN_LINES.max(self.lines.len().saturating_sub(COLUMN_LINES));
        self.start.moved(
            self.side * first_column_width(&self.lines, self.sizes),
            line * (number as f64 - above as f64),
        )
    }

    /// The gap before a line has room for an outline around the disc. It shrinks if the line would leave the stage.
    fn gap(&self, width: f64, has_chevron: bool) -> f64 {
        if self.place != LabelPlace::Beside {
            return 0.0;
        }
        let chevron = if has_chevron { CHEVRON } else { 0.0 };
        let width = width + chevron * self.sizes.text;
        (self.room - width - 2.0).clamp(0.0, 8.0 * self.sizes.unit.max(1.0))
    }

    /// The words that open the menu, and those that restart the server.
    pub fn boxes(&self) -> (LabelBox, Option<LabelBox>) {
        let count = self.counter;
        let lines = self.lines[..count].iter();
        let before_restart = lines
            .take_while(|(_, kind)| *kind != LineKind::Restart)
            .count();

        // A single line is too low a target, so the box grows.
        if self.place == LabelPlace::Beneath {
            let bottom = COLUMN_LINES as f64;
            if before_restart == count {
                return (self.box_of(0.0, bottom), None);
            }
            return (self.box_of(-0.6, 1.0), Some(self.box_of(1.0, bottom)));
        }

        let end = before_restart.max(1) as f64;
        let menu = if count <= 1 && self.place == LabelPlace::Beside {
            self.box_of(-0.5, 1.5)
        } else {
            self.box_of((end - 2.0).min(0.0), end)
        };
        let restart = (before_restart < count).then(|| self.box_of(end, count as f64));
        (menu, restart)
    }

    /// Lines count from the top of the first.
    fn box_of(&self, from: f64, to: f64) -> LabelBox {
        let line = LINE * self.sizes.text;
        let width = self.sizes.label().0;
        let down = line * (from.midpoint(to) - 0.5);
        let middle = self.start.moved(self.side * width / 2.0, down);
        (middle, width, line * (to - from))
    }
}

/// The width of the first column beneath a disc. It includes the chevron, and the gap before the second column.
fn first_column_width(lines: &[LabelLine], sizes: Sizes) -> f64 {
    let widths = lines.iter().take(COLUMN_LINES).map(|line @ (_, kind)| {
        let is_role = matches!(kind, LineKind::Role | LineKind::Follower);
        let chevron = if is_role { CHEVRON } else { 0.0 };
        width_of(line, sizes) + chevron * sizes.text
    });
    widths.fold(0.0, f64::max) + 0.6 * sizes.text
}

fn width_of((text, kind): &LabelLine, sizes: Sizes) -> f64 {
    if let LineKind::Places(needed) = *kind {
        places_width(needed, sizes)
    } else {
        LETTER_WIDTH * width_in_letters(text) as f64 * sizes.text
    }
}

/// The smallest area that contains both.
fn around((one, one_size): Area, (other, other_size): Area) -> Area {
    let left = (one.x - one_size.0 / 2.0).min(other.x - other_size.0 / 2.0);
    let right = (one.x + one_size.0 / 2.0).max(other.x + other_size.0 / 2.0);
    let top = (one.y - one_size.1 / 2.0).min(other.y - other_size.1 / 2.0);
    let bottom = (one.y + one_size.1 / 2.0).max(other.y + other_size.1 / 2.0);
    let middle = Point::new(left.midpoint(right), top.midpoint(bottom));
    (middle, (right - left, bottom - top))
}

/// The groups of a joint configuration in which the server votes.
fn configurations(id: NodeId, scene: &Scene, texts: SceneTexts) -> Option<&'static str> {
    let members = scene.members;
    let votes_in = |voters: NodeSet| members.is_joint() && voters.contains(id);
    match (votes_in(members.outgoing()), votes_in(members.voters())) {
        (true, true) => Some(texts.both_groups()),
        (true, false) => Some(texts.old_group()),
        (false, true) => Some(texts.new_group()),
        (false, false) => None,
    }
}

fn vote(server: &SceneServer, scene: &Scene, texts: SceneTexts) -> Option<String> {
    if scene.hidden.has(PicturePart::Counts) {
        return None;
    }

    // Under a changed rule, votedFor has only the last of several votes. The replies on their way show the others.
    let node = &server.node;
    let replies = scene.flights.iter().filter(|flight| {
        let is_granted = matches!(
            flight.content,
            FlightContent::Vote {
                pre: false,
                granted: true
            }
        );
        is_granted && flight.from == LegEnd::Node(node.id) && flight.term == node.term
    });
    let mut chosen = NodeSet::from(server.vote?);
    chosen.extend(replies.filter_map(|reply| match reply.to {
        LegEnd::Node(candidate) => Some(candidate),
        LegEnd::Client | LegEnd::Proxy => None,
    }));

    let names = chosen.iter().filter_map(|id| Some(&scene.server(id)?.name));
    Some(texts.vote(&join(names, "+")))
}

/// Breaks a text into lines of about so many letters.
pub(super) fn wrapped(text: &str, letters: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in line_pieces(text) {
        match lines.last_mut() {
            Some(line) if width_in_letters(line) + width_in_letters(word.trim_end()) <= letters => {
                line.push_str(word)
            }
            _ => lines.push(word.to_owned()),
        }
    }
    for line in &mut lines {
        line.truncate(line.trim_end().len());
    }
    lines
}
