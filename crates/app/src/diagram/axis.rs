//! An axis that keeps the order of events, gives each label its room, and folds quiet stretches.
//!
//! One pass places the events from left to right, so an event never moves an earlier one. Lengths are in pixels.

use std::collections::BTreeMap;
use std::ops::Range;

use flotilla_explain::wording::Rounded;
use flotilla_raft::{Span, Time};
use flotilla_text::i18n::Lang;

use super::lettering::Lettering;

/// The least distance between two events, and between two labels of a track.
const STEP: f64 = 8.0;
const GAP: f64 = 4.0;
/// A longer time without an event is folded.
const QUIET: Span = Span::from_millis(30);
const FOLD_WIDTH: f64 = 22.0;
/// The least distance of a label from the ends of its row.
const ROW_MARGIN: f64 = 6.0;

/// The place of an event in the order of a diagram.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
pub struct AxisKey {
    pub at: Time,
    /// Orders the events of one time. In *Messages*, it is the tick.
    pub rank: u64,
}

impl AxisKey {
    pub const fn new(at: Time, rank: u64) -> Self {
        Self { at, rank }
    }
}

/// A row in which labels must not overlap.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Track {
    Banners,
    Broadcasts,
    Durations,
    Lane(usize),
}

/// The room that a label needs on each side of its event.
#[derive(Clone, Copy, Debug)]
pub(super) struct Room {
    pub track: Track,
    pub left: f64,
    pub right: f64,
}

impl Room {
    pub(crate) fn around(track: Track, width: f64) -> Self {
        Self {
            track,
            left: width / 2.0,
            right: width / 2.0,
        }
    }

    pub(crate) const fn after(track: Track, width: f64) -> Self {
        Self {
            track,
            left: 0.0,
            right: width,
        }
    }
}

/// A band that stands for a quiet stretch.
#[derive(Clone, PartialEq, Debug)]
pub struct QuietBand {
    pub x: Range<f64>,
    pub duration: Lettering,
}

#[derive(Clone, PartialEq, Debug)]
pub struct EventAxis {
    /// Ascending in both parts, and never empty.
    stops: Vec<(AxisKey, f64)>,
    bands: Vec<QuietBand>,
    /// The right end of the last label in each track.
    taken: BTreeMap<Track, f64>,
    /// A saved picture cuts the axis into rows of this width.
    pub(super) row_width: Option<f64>,
}

impl Default for EventAxis {
    fn default() -> Self {
        Self::starting_at(Time::ZERO)
    }
}

impl EventAxis {
    pub(super) fn starting_at(at: Time) -> Self {
        Self {
            stops: vec![(AxisKey::new(at, 0), 0.0)],
            bands: Vec::new(),
            taken: BTreeMap::new(),
            row_width: None,
        }
    }

    /// Places the next event at `least` or further right, and returns its x.
    pub(super) fn place(&mut self, key: AxisKey, least: f64, rooms: &[Room]) -> f64 {
        let (last_key, last_x) = self.last();
        let band_end = self.bands.last().map_or(0.0, |band| band.x.end);

        let mut x = least.max(last_x.max(band_end) + STEP);
        for room in rooms {
            let mut taken = self.taken_in(room.track);
            if let Track::Lane(_) = room.track {
                taken = taken.max(band_end);
            }
            x = x.max(taken + GAP + room.left);
        }
        let left = rooms.iter().map(|room| room.left).fold(0.0, f64::max);
        let right = rooms.iter().map(|room| room.right).fold(0.0, f64::max);
        x += self.shift_into_row(x - left..x + right);

        for room in rooms {
            let right = self.taken_in(room.track).max(x + room.right);
            self.taken.insert(room.track, right);
        }
        self.stops.push((key.max(last_key), x));
        x
    }

    /// Adds a band if the next event, at `until`, follows a quiet stretch.
    pub(super) fn fold(&mut self, until: Time, lang: Lang) {
        let (last_key, last_x) = self.last();
        if until <= last_key.at + QUIET {
            return;
        }

        // Without its sign, a duration under an axis reads as a time.
        let duration = Lettering::plain(format!("+{}", until.since(last_key.at).rounded_in(lang)));
        let overhang = (duration.width - FOLD_WIDTH) / 2.0;
        let lanes = self.taken.range(Track::Lane(0)..).map(|(_, &right)| right);
        let after_labels = lanes.fold(last_x, f64::max);
        let left = after_labels.max(self.taken_in(Track::Durations) + overhang) + GAP;
        let left = left + self.shift_into_row(left - overhang..left + FOLD_WIDTH + overhang);

        let x = left..left + FOLD_WIDTH;
        self.taken.insert(Track::Durations, x.end + overhang);
        self.bands.push(QuietBand { x, duration });
    }

    /// The distance by which a label must move to the right, so that the end of a row does not cut it.
    fn shift_into_row(&self, label: Range<f64>) -> f64 {
        self.row_width.map_or(0.0, |width| {
            let row_start = ((label.end + ROW_MARGIN) / width).floor() * width;
            (row_start + ROW_MARGIN - label.start).max(0.0)
        })
    }

    fn taken_in(&self, track: Track) -> f64 {
        self.taken.get(&track).copied().unwrap_or_default()
    }

    fn last(&self) -> (AxisKey, f64) {
        self.stops[self.stops.len() - 1]
    }

    pub(super) fn last_x(&self) -> f64 {
        self.last().1
    }

    pub fn stops(&self) -> &[(AxisKey, f64)] {
        &self.stops
    }

    pub fn bands(&self) -> &[QuietBand] {
        &self.bands
    }

    /// The right end of the last event or label.
    pub fn width(&self) -> f64 {
        self.taken.values().copied().fold(self.last().1, f64::max)
    }

    /// Between two events, time passes evenly. Beyond the ends, it takes no room.
    pub fn x(&self, key: AxisKey) -> f64 {
        let next = self.stops.partition_point(|stop| stop.0 <= key);
        let (before, left) = self.stops[next.saturating_sub(1)];
        match self.stops.get(next) {
            Some(&(after, right)) if after.at > before.at => {
                let part = key.at.since(before.at).0 as f64 / after.at.since(before.at).0 as f64;
                left + part * (right - left)
            }
            _ => left,
        }
    }

    pub fn time(&self, x: f64) -> Time {
        let next = self.stops.partition_point(|stop| stop.1 <= x);
        let (before, left) = self.stops[next.saturating_sub(1)];
        match self.stops.get(next) {
            Some(&(after, right)) if right > left => {
                let part = (x - left) / (right - left);
                before.at + Span((part * after.at.since(before.at).0 as f64) as u64)
            }
            _ => before.at,
        }
    }

    /// The last event at or before `x`, or else the start.
    pub(crate) fn key_before(&self, x: f64) -> AxisKey {
        let next = self.stops.partition_point(|stop| stop.1 <= x);
        self.stops[next.saturating_sub(1)].0
    }
}
