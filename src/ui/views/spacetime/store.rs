//! Replays the events in and around the window, a part of a frame at a time, and caches them while
//! they stay in view.

use crate::catalogue::Lang;
use crate::raft::Time;
use crate::sim::Config;
use crate::timeline::spacetime::SpaceTime;
use crate::timeline::{Branch, BranchId, Moment};
use crate::ui::session::live::Deadline;
use crate::ui::widgets::axis::Window;
use crate::ui::widgets::shared::Shared;

/// The time that a frame may spend on the replay.
const MILLIS: f64 = 4.0;
/// Ticks between two looks at the clock.
const SLICE: usize = 64;
/// A window with more ticks is not replayed, and shows only the timeline's marks.
const GLANCE_MAX: u64 = 2_048;
/// The most points that are kept.
const KEPT_MAX: usize = 6_000;
/// The most points that are drawn.
const DRAWN_MAX: usize = 2_000;
/// The margin that is replayed on each side, as a fraction of the window.
const AROUND: f64 = 0.5;

#[derive(Default)]
pub(crate) struct StretchCache {
    of: Option<(Shared<Config>, BranchId)>,
    lang: Lang,
    shown: Option<SpaceTime>,
    /// The stretch that will replace `shown`.
    next: Option<SpaceTime>,
    /// The end of the branch in the previous frame.
    end: Option<Moment>,
    /// `true` if the user has since acted at the time of that end, so `shown` lacks events.
    is_outdated: bool,
    /// A window that proved to hold too many points.
    full: Option<Window>,
    is_dense: bool,
    /// Increases whenever `shown` changes.
    version: u64,
}

impl StretchCache {
    /// Resets the cache and returns `true` if the run, the branch or the language has changed.
    pub(crate) fn look_at(&mut self, run: &Shared<Config>, branch: &Branch, lang: Lang) -> bool {
        let of = Some((run.clone(), branch.id()));
        if self.of == of && self.lang == lang {
            return false;
        }
        *self = Self {
            of,
            lang,
            version: self.version + 1,
            ..Self::default()
        };
        true
    }

    /// Replays towards the window for part of a frame. Returns `true` if work remains.
    pub(crate) fn work(&mut self, branch: &Branch, window: Window) -> bool {
        let last = self.end.replace(branch.end());
        if last.is_some_and(|last| last.at == branch.end().at && last.tick != branch.end().tick) {
            (self.is_outdated, self.next) = (true, None);
        }
        let end = branch.end().at.0 as f64;
        let (from, until) = (time(window.from), time(window.until().min(end)));
        let is_full = |full: Window| window.from <= full.from && full.until() <= window.until();
        if self.full.is_some_and(is_full) || SpaceTime::at_least(branch, from, until) > GLANCE_MAX {
            self.give_up(None);
            return false;
        }
        self.full = None;
        let around = window.span * AROUND;
        let deadline = Deadline::after_ms(MILLIS);
        let has = |stretch: &SpaceTime, from| {
            stretch.begin() <= from && stretch.until().is_some_and(|until| until >= from)
        };
        let late = time((window.until() + around).min(end));
        let is_outdated = self.is_outdated;
        let shown = (self.shown.as_mut()).filter(|shown| !is_outdated && has(shown, from));
        let is_there = shown
            .as_ref()
            .is_some_and(|shown| shown.until() >= Some(until));
        let is_large = shown
            .as_ref()
            .is_some_and(|shown| shown.points().len() > KEPT_MAX);
        if let Some(shown) = shown
            && !is_large
        {
            (self.next, self.is_dense) = (None, false);
            if is_there && shown.until() >= Some(late) {
                return false;
            }
            let grown = grow(shown, branch, late, &deadline);
            self.version += u64::from(grown.has_changed);
            return grown.goes_on;
        }
        let begin = time(window.from - around);
        let next = self.next.take().filter(|next| {
            // Keep a replay that began shortly before the window.
            next.begin() <= from && next.begin().0 as f64 >= window.from - 4.0 * window.span
        });
        let mut next =
            next.unwrap_or_else(|| SpaceTime::from(branch, begin).in_language(self.lang));
        let Grown { goes_on, .. } = grow(&mut next, branch, late, &deadline);
        if next.points().len() > KEPT_MAX {
            self.give_up(Some(window));
            return false;
        }
        match next.until() >= Some(until) {
            true => {
                (self.shown, self.is_dense, self.is_outdated) = (Some(next), false, false);
                self.version += 1;
            }
            false => self.next = Some(next),
        }
        goes_on
    }

    fn give_up(&mut self, full: Option<Window>) {
        self.full = full.or(self.full);
        (self.shown, self.next) = (None, None);
        self.version += u64::from(!self.is_dense);
        self.is_dense = true;
    }

    /// Returns the stretch, or `None` if the window holds too many points to be readable.
    pub(crate) fn drawn(&self, window: Window) -> Option<&SpaceTime> {
        let shown = self.shown.as_ref()?;
        let points = shown.points();
        let before = points.partition_point(|point| (point.at.0 as f64) < window.from);
        let until = points.partition_point(|point| point.at.0 as f64 <= window.until());
        (until - before <= DRAWN_MAX).then_some(shown)
    }

    /// Returns `true` if the window holds too much to replay or to draw.
    pub(crate) fn is_dense(&self, window: Window) -> bool {
        self.is_dense || self.shown.is_some() && self.drawn(window).is_none()
    }

    pub(crate) const fn version(&self) -> u64 {
        self.version
    }
}

struct Grown {
    has_changed: bool,
    /// `true` if work remains for the next frame.
    goes_on: bool,
}

/// Extends the stretch towards `until`, up to the deadline.
fn grow(stretch: &mut SpaceTime, branch: &Branch, until: Time, deadline: &Deadline) -> Grown {
    let before = (stretch.points().len(), stretch.until());
    let goes_on = loop {
        if stretch.work(branch, until, SLICE) {
            break false;
        }
        if stretch.points().len() > KEPT_MAX || deadline.has_passed() {
            break true;
        }
    };
    Grown {
        has_changed: before != (stretch.points().len(), stretch.until()),
        goes_on,
    }
}

fn time(micros: f64) -> Time {
    Time(micros.max(0.0) as u64)
}
