//! The sizes of everything on the stage, in pixels. They all follow from one unit.

use crate::ui::widgets::point::Point;

/// At a smaller unit the text of a chip would be below 10.5 px.
const LEGIBLE: f64 = 0.875;

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Sizes {
    pub unit: f64,
    /// Number of entries in a tray.
    pub slots: u64,
    /// Width and height of an entry.
    pub chip: (f64, f64),
    /// The font size in a chip; `None` if chips have no room for text.
    pub chip_text: Option<f64>,
}

impl Sizes {
    /// Chips stay legible when the discs shrink, because readers follow the command.
    pub fn with_text(unit: f64, slots: u64) -> Self {
        let scale = unit.max(LEGIBLE);
        let (chip, chip_text) = ((32.0 * scale, 24.0 * scale), Some(12.0 * scale));
        Self {
            unit,
            slots,
            chip,
            chip_text,
        }
    }

    pub fn without_text(unit: f64, slots: u64) -> Self {
        let chip = (20.0 * unit, 18.0 * unit);
        Self {
            unit,
            slots,
            chip,
            chip_text: None,
        }
    }

    /// Returns all sizes that the stage may have, the best first.
    pub fn candidates() -> impl Iterator<Item = Self> {
        let units = |from: u32, to: u32| (to..=from).rev().map(|steps| f64::from(steps) * 0.05);
        let large = units(32, 19).map(|unit| Self::with_text(unit, 5));
        let small =
            units(18, 13).flat_map(|unit| [5, 4, 3].map(|slots| Self::with_text(unit, slots)));
        let mute = units(17, 10).map(|unit| Self::without_text(unit, 4));
        let tiny =
            units(9, 2).map(|unit| Self::without_text(unit, if unit > 0.33 { 3 } else { 2 }));
        large.chain(small).chain(mute).chain(tiny)
    }

    /// `size` is 0 for a follower and 1 for a leader, here and below.
    pub fn radius(&self, size: f64) -> f64 {
        (31.0 + 12.0 * size) * self.unit
    }

    /// The width of the election timer's ring.
    pub fn ring(&self) -> f64 {
        5.0 * self.unit
    }

    /// The radius of a disc with its ring.
    pub fn outer_radius(&self, size: f64) -> f64 {
        self.radius(size) + (1.0 - size) * self.ring()
    }

    /// A seat is the middle of a tray's upper edge. The disc stands on it, and so grows upwards.
    pub fn disc(&self, seat: Point, size: f64) -> Point {
        seat.moved(0.0, -2.0 - self.outer_radius(size))
    }

    pub fn crown(&self, seat: Point, size: f64) -> Point {
        self.disc(seat, size).moved(0.0, -self.radius(size))
    }

    /// The distance from one chip to the next.
    pub fn pitch(&self) -> f64 {
        self.chip.0 + 3.0 * self.unit
    }

    pub fn tray(&self) -> (f64, f64) {
        let width = self.slots as f64 * self.pitch() + 5.0 * self.unit;
        (width, self.chip.1 + 8.0 * self.unit)
    }

    /// Returns the middle of a slot; slot 0 is the leftmost.
    pub fn slot(&self, seat: Point, slot: f64) -> Point {
        let from_middle = slot - (self.slots - 1) as f64 / 2.0;
        seat.moved(from_middle * self.pitch(), self.tray().1 / 2.0)
    }

    pub fn pill(&self) -> (f64, f64) {
        ((160.0 * self.unit).max(108.0), (50.0 * self.unit).max(40.0))
    }

    /// The font size of roles, terms and the client's line.
    pub fn small_text(&self) -> f64 {
        (11.2 * self.unit).max(10.0)
    }
}
