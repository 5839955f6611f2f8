//! The sizes of everything on the stage, in pixels. They follow from one unit and the size of the text.

use flotilla_app::session::view::{Chip, FlightContent};
use flotilla_raft::LogIndex;

/// The smallest text that is meant to be read.
const TEXT_MIN: f64 = 12.0;
/// The width of a character of the mono font at size 1.
pub(super) const MONO_WIDTH: f64 = 0.6;
/// The average width of a letter at size 1. Measuring every word would slow the frame.
pub(super) const LETTER_WIDTH: f64 = 0.54;
/// The width of a chip without its letters, at text size 1.
const CHIP_PADDING: f64 = 1.9;
/// The same if the term stands above the command.
const STACKED_PADDING: f64 = 0.5;
/// The letters of a usual chip: its term and `x=1`.
pub(super) const USUAL_LETTERS: usize = 4;
/// A chip grows to so many letters, its term included.
const LETTERS_MAX: usize = 20;
/// The gap between the entries of one message, and around them.
pub(super) const BUNDLE_GAP: f64 = 2.0;

/// The way in which the stage shows the clients.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum ClientLook {
    Hidden,
    /// Each has a stand outside the ring.
    Stands,
    /// The same on a narrow stage. The two lowest labels make room for the stands.
    Cards,
    /// The client of a lesson or a figure has a seat below the ring.
    TwoLines,
}

/// The text that chips have room for.
#[derive(Clone, Copy, PartialEq, PartialOrd, Debug)]
pub(crate) enum ChipText {
    Nothing,
    Term,
    TermAndCommand,
    TermAboveCommand,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Sizes {
    pub unit: f64,
    /// The font size of everything but the servers' names.
    pub text: f64,
    /// Width and height of a usual entry.
    pub chip: (f64, f64),
    pub chip_text: ChipText,
    /// `true` if its role stands next to each disc.
    pub has_labels: bool,
    /// `true` if the labels at the sides of the ring stand above their discs, which leaves a narrow stage its width.
    pub has_labels_above: bool,
    pub client: ClientLook,
}

impl Sizes {
    /// Chips stay legible when the discs shrink, because readers follow the command.
    pub fn with_text(unit: f64) -> Self {
        let text = (13.0 * unit.sqrt()).max(TEXT_MIN);
        let sizes = Self {
            text,
            chip: (0.0, (28.0 * unit).clamp(22.0, 2.3 * text)),
            chip_text: ChipText::TermAndCommand,
            has_labels: true,
            ..Self::without_text(unit)
        };
        sizes.around(USUAL_LETTERS)
    }

    pub fn without_text(unit: f64) -> Self {
        Self {
            unit,
            text: TEXT_MIN,
            chip: (24.0 * unit, 18.0 * unit),
            chip_text: ChipText::Nothing,
            has_labels: false,
            has_labels_above: false,
            client: ClientLook::TwoLines,
        }
    }

    /// Returns all sizes that the stage may have, the best first.
    pub fn candidates(client: ClientLook) -> impl Iterator<Item = Self> {
        let units = |from: u32, to: u32| (to..=from).rev().map(|steps| f64::from(steps) * 0.05);
        let unlabelled = |unit| Self {
            has_labels: false,
            ..Self::with_text(unit)
        };
        let labelled = move |unit| {
            let beside = Self::with_text(unit);
            let above = (client == ClientLook::Cards).then_some(Self {
                has_labels_above: true,
                ..beside
            });
            above.into_iter().chain([beside])
        };

        units(28, 11)
            .flat_map(labelled)
            .chain(units(16, 8).map(unlabelled))
            .chain(units(7, 2).map(Self::without_text))
            .map(move |sizes| Self { client, ..sizes })
    }

    /// Returns these sizes with a chip that is as wide as so many letters, within the limit.
    pub fn around(self, letters: usize) -> Self {
        if !self.has_commands() {
            return self;
        }
        let width =
            (self.chip_padding() + MONO_WIDTH * letters.min(LETTERS_MAX) as f64) * self.text;
        Self {
            chip: (width, self.chip.1),
            ..self
        }
    }

    /// Returns these sizes with a chip that has room for its term only.
    pub fn narrow(self) -> Self {
        if !self.has_commands() {
            return self;
        }
        let side = 1.6 * self.text;
        Self {
            chip: (side, side),
            chip_text: ChipText::Term,
            ..self
        }
    }

    /// The width of a message with several entries: their terms in a row, after the number of those that are left out.
    pub fn bundle_width(&self, shown: usize, count: usize) -> f64 {
        let more = (count - shown).checked_ilog10();
        let letters = more.map_or(0.0, |exponent| f64::from(exponent) + 2.5);
        let terms = shown as f64 * (self.narrow().chip.0 + BUNDLE_GAP);
        letters * MONO_WIDTH * self.text + terms + 3.0 * BUNDLE_GAP
    }

    /// `true` if a chip of these sizes shows the whole command.
    pub fn shows_command(&self, chip: &Chip) -> bool {
        self.has_commands()
            && chip.label.letters() > 0
            && chip.label.fits(self.command_letters(chip))
    }

    pub fn is_stacked(&self) -> bool {
        self.chip_text == ChipText::TermAboveCommand
    }

    fn chip_padding(&self) -> f64 {
        if self.is_stacked() {
            STACKED_PADDING
        } else {
            CHIP_PADDING
        }
    }

    /// The letters in the longest line of a chip.
    pub fn letters_of(&self, chip: &Chip) -> usize {
        if self.is_stacked() {
            chip.label.letters().max(chip.digits())
        } else {
            chip.letters()
        }
    }

    /// The letters that a chip of these sizes leaves for its command.
    pub fn command_letters(&self, chip: &Chip) -> usize {
        let term = if self.is_stacked() { 0 } else { chip.digits() };
        self.letters().saturating_sub(term)
    }

    /// The sizes for an entry in flight: with its whole command, or else with only its term.
    pub fn of_entry(self, chip: &Chip) -> Self {
        let wide = self.around(chip.letters());
        if wide.shows_command(chip) {
            wide
        } else {
            self.narrow()
        }
    }

    /// The width and height of a flight's mark.
    pub fn content_size(&self, content: &FlightContent) -> (f64, f64) {
        let token = 20.0 * self.unit.max(0.7);
        let width = match content {
            FlightContent::Entries {
                chips: [Some(chip), ..],
                count: 1,
            } => return self.of_entry(chip).chip,
            FlightContent::Entries { chips, count } => {
                let width = self.bundle_width(chips.iter().flatten().count(), *count);
                return (width, self.narrow().chip.1 + 3.0 * BUNDLE_GAP);
            }
            FlightContent::Operation {
                label,
                answer: None,
                ..
            } => self.around(label.letters()).chip.0,
            FlightContent::Snapshot { last_index } => self.snapshot(*last_index).1,
            _ => return (token, token),
        };
        (width, self.chip.1)
    }

    /// The text and the width of a snapshot in flight.
    pub fn snapshot(&self, last_index: LogIndex) -> (String, f64) {
        let text = format!("1–{last_index}");
        let width = self.around(text.len()).chip.0.max(1.5 * self.chip.1);
        (text, width)
    }

    pub fn has_commands(&self) -> bool {
        self.chip_text >= ChipText::TermAndCommand
    }

    /// Number of letters that a chip has room for.
    pub fn letters(&self) -> usize {
        ((self.chip.0 / self.text - self.chip_padding()) / MONO_WIDTH + 1e-6) as usize
    }

    /// The radius of a disc with its timer or halo. `size` is 0 for a follower and 1 for a leader.
    pub fn radius(&self, size: f64) -> f64 {
        (35.0 + 5.0 * size) * self.unit
    }

    /// The width of the election timer's ring, and of a leader's halo.
    pub fn ring(&self) -> f64 {
        (4.0 * self.unit).max(2.0)
    }

    /// The font size of a server's name.
    pub fn name(&self) -> f64 {
        (19.0 * self.unit).max(13.0)
    }

    /// The font size of a line of so many letters under the name. `None` if a follower's disc has no room for it.
    pub fn in_disc(&self, letters: usize) -> Option<f64> {
        let inner = self.radius(0.0) - self.ring();
        let fits = |size: &f64| {
            let half = LETTER_WIDTH * size * letters as f64 / 2.0;
            half.hypot(0.55 * self.name() + 0.35 * size) <= inner
        };
        [self.text, TEXT_MIN].into_iter().find(fits)
    }

    /// The room for the words beside a disc, with the gap before them.
    pub fn label(&self) -> (f64, f64) {
        if self.has_labels {
            (6.4 * self.text, 2.8 * self.text)
        } else {
            (0.0, 0.0)
        }
    }

    /// The length of the head of a link that works in one direction.
    pub fn arrow_head(&self) -> f64 {
        (17.0 * self.unit).max(10.0)
    }

    /// The least width of the client's pill, and its height.
    pub fn pill(&self) -> (f64, f64) {
        match self.client {
            ClientLook::Hidden => (0.0, 0.0),
            ClientLook::Stands | ClientLook::Cards => (0.0, 1.5 * self.text),
            ClientLook::TwoLines => (9.0 * self.text, 3.4 * self.text),
        }
    }
}
