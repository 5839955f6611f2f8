//! The small drawings of the stage. Squares carry data, diamonds carry votes, a heart says "I still lead",
//! and circles say "I am here" or "I have it". The colour is always the term.

use std::f64::consts::TAU;

use flotilla_app::session::view::{Chip, FlightContent};
use flotilla_raft::{AppendResult, InstallResult, Term};

use super::sizes::{BUNDLE_GAP, ChipText, MONO_WIDTH, Sizes};
use crate::ui::widgets::pen::{Anchor, Font, Pen};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::theme::ON_TERM;

const STAR: [(f64, f64); 10] = [
    (0.0, -10.0),
    (2.9, -3.6),
    (10.0, -3.0),
    (4.7, 1.7),
    (6.2, 8.5),
    (0.0, 4.8),
    (-6.2, 8.5),
    (-4.7, 1.7),
    (-10.0, -3.0),
    (-2.9, -3.6),
];
const DIAMOND: [(f64, f64); 4] = [(0.0, -1.0), (1.0, 0.0), (0.0, 1.0), (-1.0, 0.0)];

#[derive(Clone, Copy)]
pub(crate) struct Brush<'a> {
    pub pen: &'a Pen<'a>,
    pub sizes: Sizes,
}

/// The outline of a mark that asks or answers a question.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Token {
    Vote,
    Copy,
}

impl Brush<'_> {
    /// Term 0 has no colour of its own.
    pub fn colour(&self, term: Term) -> &str {
        match term {
            Term::ZERO => &self.pen.theme.idle,
            _ => self.pen.theme.term(term),
        }
    }

    /// Draws an entry as the table does: its term in a badge, and its command. It is filled if its server knows that it is committed,
    /// and hatched while it is only in memory.
    pub fn chip(&self, at: Point, chip: &Chip) {
        let Self { pen, sizes } = self;
        let theme = pen.theme;
        let (width, height) = sizes.chip;
        let plate =
            |grown: f64| pen.rounded(at, (width + grown, height + grown), (height + grown) / 4.0);
        let fill = if chip.is_committed {
            theme.term(chip.term)
        } else {
            &theme.panel
        };
        let edge = if chip.is_committed || height < 16.0 {
            0.75
        } else {
            1.5
        };

        let deep = theme.deep(chip.term);
        if chip.is_unwritten {
            plate(0.0).fill(fill).dashed(deep, 1.5, [3.0, 3.0]);
            let (opacity, stripes) = if chip.is_committed {
                (0.6, "white")
            } else {
                (0.26, deep)
            };
            pen.faint(opacity, &|| {
                pen.hatch(at, sizes.chip, height / 4.0, stripes)
            });
        } else {
            plate(0.0).fill(fill).stroke(deep, edge);
        }
        if chip.replaces_committed || chip.is_suspect {
            plate(3.0).stroke(&theme.bad, 2.5);
        } else if chip.differs {
            plate(3.0).dashed(&theme.bad, 1.5, [3.0, 3.0]);
        }

        if sizes.chip_text != ChipText::Nothing {
            self.chip_words(at, chip);
            if chip.is_retry {
                self.retry(at.moved(width / 2.0 - 2.0, 2.0 - height / 2.0));
            }
        }
    }

    fn chip_words(&self, at: Point, chip: &Chip) {
        let Self { pen, sizes } = self;
        let ink = if chip.is_committed {
            ON_TERM
        } else {
            &pen.theme.ink
        };
        let term_font = Font::Bold(sizes.text.min(13.0));
        if chip.digits() > 0 && (!sizes.has_commands() || chip.label.letters() == 0) {
            return pen.write(&chip.term.to_string(), at, term_font, ink);
        }
        if !sizes.has_commands() {
            return;
        }

        let mut command = at;
        if chip.digits() > 0 {
            let badge = (0.75 + MONO_WIDTH * chip.digits() as f64) * sizes.text;
            let (middle, height) = if sizes.is_stacked() {
                let line = (0.45 * sizes.chip.1).min(1.25 * sizes.text);
                command.y += line / 2.0;
                (at.moved(0.0, -line / 2.0), line)
            } else {
                command.x += 0.55 * badge;
                let left = (badge - sizes.chip.0) / 2.0 + 0.3 * sizes.text;
                (at.moved(left, 0.0), 1.35 * sizes.text)
            };
            pen.rounded(middle, (badge, height), height / 2.0)
                .fill(pen.theme.tint(chip.term));
            pen.write(&chip.term.to_string(), middle, term_font, &pen.theme.ink);
        }

        let text = chip.label.fitted(sizes.command_letters(chip));
        let font = if chip.opens_term {
            Font::Plain(sizes.text)
        } else {
            Font::Mono(sizes.text)
        };
        pen.write(&text, command, font, ink);
    }

    /// Draws ↻, which the fonts of the page lack.
    pub fn retry(&self, at: Point) {
        let pen = self.pen;
        let theme = self.pen.theme;
        let radius = 0.36 * self.sizes.text;
        pen.circle(at, 1.7 * radius).fill(&theme.ink);
        pen.arc(at, radius, 0.22, 1.0)
            .stroke(&theme.paper, 0.36 * radius);
        let head = [(-0.1, -1.6), (0.85, -0.95), (-0.1, -0.3)];
        pen.shape(at, radius, head).close().fill(&theme.paper);
    }

    /// Returns the brush for a chip in flight.
    fn around(&self, letters: usize) -> Self {
        let sizes = self.sizes.around(letters);
        Self { sizes, ..*self }
    }

    /// Draws a snapshot with as many whole `pairs` of its state as fit. It is filled, because its entries are committed.
    pub fn snapshot(&self, middle: Point, width: f64, term: Term, pairs: &[String]) {
        let Self { pen, sizes } = self;
        let height = sizes.chip.1;
        let snapshot = pen.rounded(middle, (width, height), height / 4.0);
        snapshot
            .fill(self.colour(term))
            .stroke(pen.theme.deep(term), 1.0);
        let inner = (width - height / 5.0, 0.8 * height);
        pen.rounded(middle, inner, height / 6.0)
            .stroke(pen.theme.deep(term), 0.75);
        if sizes.chip_text == ChipText::Nothing {
            return;
        }

        let size = sizes.text;
        for count in (0..=pairs.len()).rev() {
            let more = (count < pairs.len()).then_some("…");
            let text =
                Vec::from_iter(pairs[..count].iter().map(String::as_str).chain(more)).join(" ");
            if text.chars().count() as f64 * MONO_WIDTH * size < width - 4.0 {
                return pen.write(&text, middle, Font::Mono(size), ON_TERM);
            }
        }
    }

    pub fn star(&self, at: Point, scale: f64, is_hollow: bool) {
        let theme = self.pen.theme;
        let star = self.pen.shape(at, scale, STAR).close();
        if is_hollow {
            star.stroke(&theme.ink, 2.0 * scale).fill(&theme.panel)
        } else {
            star.stroke(&theme.panel, 3.0 * scale).fill(&theme.ink)
        };
    }

    /// Draws the outline of a server that is down.
    pub fn broken_ring(&self, centre: Point, radius: f64) -> &Pen<'_> {
        let dashes = [0.035, 0.0483].map(|part| part * TAU * radius);
        let ring = self.pen.circle(centre, radius);
        ring.dashed(&self.pen.theme.muted, 1.5, dashes)
    }

    pub fn pause(&self, at: Point, size: f64) {
        let pen = self.pen;
        let theme = self.pen.theme;
        let disc = pen.circle(at, 0.85 * size);
        disc.fill(&theme.panel).stroke(&theme.ink, 1.25);
        for x in [-0.25, 0.25] {
            let bar = pen.shape(at, size, [(x, -0.35), (x, 0.35)]);
            bar.stroke(&theme.ink, 0.22 * size);
        }
    }

    fn outline(&self, token: Token, at: Point, radius: f64) -> &Pen<'_> {
        match token {
            Token::Vote => self.pen.shape(at, 1.2 * radius, DIAMOND).close(),
            Token::Copy => self.pen.circle(at, radius),
        }
    }

    pub fn full_token(&self, token: Token, at: Point, radius: f64, term: Term) {
        let theme = self.pen.theme;
        self.outline(token, at, radius).fill(theme.deep(term));
        self.tick(at, radius, &theme.panel);
    }

    /// Draws a heart that is twice `radius` wide.
    fn heart(&self, at: Point, radius: f64, colour: &str) {
        const CORNERS: u32 = 24;
        // The usual parametric heart, whose half width is 16.
        let corners = (0..CORNERS).map(|corner| {
            let angle = TAU * f64::from(corner) / f64::from(CORNERS);
            let wave = |times: f64| (times * angle).cos();
            let up = 13.0 * wave(1.0) - 5.0 * wave(2.0) - 2.0 * wave(3.0) - wave(4.0);
            (16.0 * angle.sin().powi(3), -up - 2.0)
        });
        self.pen
            .shape(at, radius / 16.0, corners)
            .close()
            .fill(colour);
    }

    pub fn hollow_token(&self, token: Token, at: Point, radius: f64, term: Term) {
        let outline = self.outline(token, at, radius).fill(&self.pen.theme.panel);
        outline.stroke(self.pen.theme.deep(term), 1.5);
    }

    pub fn tick(&self, at: Point, radius: f64, colour: &str) {
        let corners = [(-0.42, 0.04), (-0.12, 0.35), (0.42, -0.3)];
        self.pen
            .shape(at, radius, corners)
            .stroke(colour, (0.22 * radius).max(1.25));
    }

    pub fn cross(&self, at: Point, radius: f64, colour: &str) {
        let corners = [
            (-1.0, -1.0),
            (1.0, 1.0),
            (0.0, 0.0),
            (1.0, -1.0),
            (-1.0, 1.0),
        ];
        let cross = self.pen.shape(at, 0.33 * radius, corners);
        cross.stroke(colour, (0.2 * radius).max(1.25));
    }

    fn question(&self, token: Token, at: Point, radius: f64, term: Term) {
        let Self { pen, sizes } = self;
        self.hollow_token(token, at, radius, term);
        if sizes.chip_text != ChipText::Nothing {
            let font = Font::Bold(sizes.text.max(1.4 * radius));
            pen.write("?", at, font, &pen.theme.ink);
        }
    }

    /// Draws a yes or no. The promise of a vote is hollow, because it binds nobody.
    fn answer(
        &self,
        token: Token,
        at: Point,
        radius: f64,
        term: Term,
        [is_yes, is_promise]: [bool; 2],
    ) {
        if is_yes && !is_promise {
            return self.full_token(token, at, radius, term);
        }
        self.hollow_token(token, at, radius, term);
        if is_yes {
            self.tick(at, radius, &self.pen.theme.ink);
        } else {
            self.cross(at, radius, &self.pen.theme.ink);
        }
    }

    /// Draws a message or an operation with its middle at `at`.
    pub fn content(&self, at: Point, content: &FlightContent, term: Term) {
        let Self { pen, sizes } = self;
        let theme = pen.theme;
        let unit = sizes.unit.max(if sizes.has_commands() { 0.7 } else { 0.4 });

        let stored = |is_yes| self.answer(Token::Copy, at, 8.0 * unit, term, [is_yes, false]);
        match *content {
            FlightContent::RequestVote { pre } => {
                self.question(Token::Vote, at, if pre { 8.0 } else { 10.0 } * unit, term);
            }
            FlightContent::Vote { pre, granted } => {
                self.answer(Token::Vote, at, 9.0 * unit, term, [granted, pre]);
            }
            FlightContent::Heartbeat { commits: false } => {
                self.heart(at, 8.0 * unit, theme.deep(term));
            }
            // It is filled like a committed entry.
            FlightContent::Heartbeat { commits: true } => {
                let side = 22.0 * unit;
                pen.rounded(at, (side, side), side / 4.0)
                    .fill(self.colour(term))
                    .stroke(theme.deep(term), 1.0);
                self.heart(at, 7.0 * unit, ON_TERM);
            }
            FlightContent::InTable => {
                _ = pen
                    .circle(at, 5.0 * unit)
                    .fill(self.colour(term))
                    .stroke(theme.deep(term), 1.0);
            }
            FlightContent::Entries {
                chips: [Some(ref chip), ..],
                count: 1,
            } => {
                let sizes = sizes.of_entry(chip);
                Self { sizes, ..*self }.chip(at, chip);
            }
            FlightContent::Entries { ref chips, count } => {
                let size = sizes.content_size(content);
                pen.rounded(at, size, size.1 / 3.0)
                    .fill(&theme.panel)
                    .stroke(theme.deep(term), 1.0);
                self.bundle(at.moved(size.0 / 2.0, 0.0), chips, count);
            }
            FlightContent::Appended { is_news: false, .. } => {
                _ = pen
                    .circle(at, 3.5 * unit)
                    .fill(&theme.panel)
                    .stroke(theme.deep(term), 1.25);
            }
            FlightContent::Appended { result, .. } => {
                stored(matches!(result, AppendResult::Matched { .. }));
            }
            FlightContent::ReadIndex { reply: false } => {
                self.question(Token::Copy, at, 8.0 * unit, term)
            }
            FlightContent::ReadIndex { reply: true } => {
                self.answer(Token::Copy, at, 8.0 * unit, term, [true, true]);
            }
            FlightContent::TimeoutNow => self.star(at, 1.1 * unit, true),
            FlightContent::Snapshot { last_index, .. } => {
                let (text, width) = sizes.snapshot(last_index);
                self.snapshot(at, width, term, &[text]);
            }
            FlightContent::SnapshotReply(result) => stored(result != InstallResult::Refused),
            FlightContent::Operation {
                answer: Some(true), ..
            } => {
                pen.circle(at, 10.0 * unit)
                    .fill(&theme.good)
                    .stroke(&theme.paper, 2.0);
                self.tick(at, 10.0 * unit, &theme.paper);
            }
            FlightContent::Operation {
                answer: Some(false),
                ..
            } => {
                self.answer(Token::Copy, at, 8.0 * unit, Term::ZERO, [false, false]);
            }
            FlightContent::Operation { label, .. } => {
                self.around(label.letters()).chip(
                    at,
                    &Chip {
                        label,
                        ..Chip::default()
                    },
                );
            }
        }
    }

    /// Draws the terms of a message's last entries up to the point `end`, after the number of the earlier ones.
    fn bundle(&self, end: Point, chips: &[Option<Chip>; 3], count: usize) {
        let sizes = self.sizes.narrow();
        let step = sizes.chip.0 + BUNDLE_GAP;
        let mut edge = end.moved(-1.5 * BUNDLE_GAP, 0.0);
        for chip in chips.iter().flatten().rev() {
            Self { sizes, ..*self }.chip(edge.moved(-step / 2.0, 0.0), chip);
            edge = edge.moved(-step, 0.0);
        }

        if count > chips.len() && sizes.chip_text != ChipText::Nothing {
            let more = format!("{}+", count - chips.len());
            self.pen.write_at(
                Anchor::End,
                &more,
                edge.moved(-1.0, 0.0),
                Font::Mono(sizes.text),
                &self.pen.theme.ink,
            );
        }
    }

    /// Draws a lost message in two halves that drift apart and sink. The halves have no text: readers
    /// take a broken `y=7` for `y=-7`.
    pub fn broken(&self, at: Point, content: &FlightContent, term: Term, progress: f64) {
        let sizes = Sizes {
            chip_text: ChipText::Nothing,
            chip: (1.5 * self.sizes.chip.1, self.sizes.chip.1),
            ..self.sizes
        };
        let crack = [
            (3.0, -60.0),
            (-3.0, -6.0),
            (3.0, -1.0),
            (-3.0, 5.0),
            (2.0, 60.0),
        ];

        for side in [-1.0, 1.0] {
            let at = at.moved(side * (2.0 + 6.0 * progress), 6.0 * progress);
            self.pen.transformed(at, side * 0.3 * progress, &|| {
                let half = crack
                    .into_iter()
                    .chain([(60.0 * side, 60.0), (60.0 * side, -60.0)]);
                self.pen.shape(Point::default(), 1.0, half).close().clip();
                let draw = || Self { sizes, ..*self }.content(Point::default(), content, term);
                self.pen.faint(1.0 - progress * progress, &draw);
            });
        }
    }

    /// The sign that words open a menu.
    pub fn chevron(&self, at: Point, colour: &str, width: f64) {
        let corners = [(-0.3, -0.1), (0.0, 0.2), (0.3, -0.1)];
        self.pen
            .shape(at, self.sizes.text, corners)
            .stroke(colour, width);
    }

    /// Draws a short text in a capsule.
    pub fn badge(&self, middle: Point, text: &str, colour: &str) {
        let size = self.sizes.text;
        let width = self.pen.measure(text, Font::Bold(size)) + 0.9 * size;
        let capsule = self
            .pen
            .rounded(middle, (width.max(1.6 * size), 1.6 * size), 0.8 * size);
        capsule.fill(&self.pen.theme.panel).stroke(colour, 1.25);
        self.pen.write(text, middle, Font::Bold(size), colour);
    }
}
