//! Replays as much of a branch as a window on the axis of events needs, a part of a frame at a time. A saved
//! picture gets its rows at once.

use std::rc::Rc;

use flotilla_raft::Time;
use flotilla_text::i18n::Lang;
use flotilla_timeline::spacetime::{LineEnd, SpaceTime};
use flotilla_timeline::{Branch, Moment};

use super::axis::{AxisKey, EventAxis};
use super::sequence::Sequence;
use super::spacing::{lay_out, lay_out_in_rows};
use super::window::AxisWindow;
use crate::session::names::ServerNames;

/// Ticks between two looks at the clock.
const SLICE: usize = 64;
/// The pixels that are laid out beyond each edge of the window, at least.
const SPARE: f64 = 300.0;
/// With so many pixels before the window, the replay begins again nearer to it.
const BEHIND_MAX: f64 = 3_000.0;
/// After a jump, a replay goes back until it has so many marks, because that usually fills a window at the first attempt.
const MARKS_WANTED: usize = 6;
/// A saved picture blocks the page, so its replay has only about so many ticks.
const PICTURE_TICKS_MAX: usize = 20_000;

struct SpacedSequence {
    sequence: Sequence,
    axis: Rc<EventAxis>,
    /// The end of the branch, when the replay last reached it.
    reached: Option<Moment>,
    /// The amount of content on the axis; `None` if that has an arrow which is still growing.
    placed: Option<usize>,
}

impl SpacedSequence {
    fn content(&self, branch: &Branch) -> Option<usize> {
        let Sequence { events, notes } = &self.sequence;
        let marks = branch
            .marks()
            .partition_point(|mark| Some(mark.at) <= events.until());
        let have_ended = notes
            .news
            .iter()
            .rev()
            .all(|&line| events.lines()[line].end != LineEnd::UnderWay);
        have_ended.then_some(notes.news.len() + notes.deeds.len() + marks)
    }

    fn lay_out(&mut self, branch: &Branch) {
        self.axis = Rc::new(lay_out(&self.sequence, branch));
        self.placed = self.content(branch);
    }

    fn is_near(&self, at: Time, branch: &Branch) -> bool {
        let events = &self.sequence.events;
        let until = events.until().unwrap_or(events.begin());
        events.begin() <= at && (at <= until || SpaceTime::before_news(branch, at) <= until)
    }

    /// Replays until the axis reaches `width` beyond the anchor. Returns `false` if the time is up before that.
    fn grow(
        &mut self,
        branch: &Branch,
        anchor: AxisKey,
        width: f64,
        is_late: &dyn Fn() -> bool,
    ) -> bool {
        let end = branch.end();
        while self.reached != Some(end) {
            let has_anchor = self.axis.time(f64::MAX) > anchor.at;
            if has_anchor && self.axis.width() >= self.axis.x(anchor) + width {
                break;
            }

            if self.sequence.work(branch, end.at, SLICE) {
                self.reached = Some(end);
            }
            if self.sequence.events.until() >= Some(anchor.at.min(end.at))
                && (self.placed.is_none() || self.placed != self.content(branch))
            {
                self.lay_out(branch);
            }
            if self.reached != Some(end) && is_late() {
                return false;
            }
        }
        true
    }
}

/// Serves one branch in one language.
#[derive(Default)]
pub struct WindowReplay {
    names: ServerNames,
    lang: Lang,
    shown: Option<SpacedSequence>,
    /// Replaces `shown` once it fills the window. It was begun for the anchor at this time.
    next: Option<(SpacedSequence, Time)>,
    version: u64,
    /// `true` if the duration of the last quiet stretch may be out of date, which saves a layout.
    pub may_lag: bool,
}

impl WindowReplay {
    pub fn new(names: &ServerNames, lang: Lang) -> Self {
        Self {
            names: names.clone(),
            lang,
            ..Self::default()
        }
    }

    pub fn sequence(&self) -> Option<&Sequence> {
        Some(&self.shown.as_ref()?.sequence)
    }

    /// Increases whenever the sequence is replaced, or the window gets another axis.
    pub const fn version(&self) -> u64 {
        self.version
    }

    /// Gives the window its axis. Returns `true` if work remains.
    pub fn work(
        &mut self,
        branch: &Branch,
        window: &mut AxisWindow,
        is_late: &dyn Fn() -> bool,
    ) -> bool {
        let anchor = window.anchor();
        let width = window.width + window.overshoot.max(0.0) + 2.0 * SPARE;
        self.aim_at(anchor.at, branch);

        if let Some((next, _)) = &mut self.next {
            if !next.grow(branch, anchor, width, is_late) {
                return true;
            }
            self.shown = self.next.take().map(|(next, _)| next);
            self.version += 1;
        }
        let Some(shown) = &mut self.shown else {
            return false;
        };
        if !shown.grow(branch, anchor, width, is_late) {
            return true;
        }

        if !self.may_lag && shown.sequence.events.until() > Some(shown.axis.time(f64::MAX)) {
            shown.lay_out(branch);
        }

        let wanted = window.wanted;
        self.version += u64::from(!Rc::ptr_eq(&window.axis, &shown.axis));
        window.show(&shown.axis);

        let begin = shown.sequence.events.begin();
        let better_begin = if window.left < SPARE {
            SpaceTime::before_news(branch, begin)
        } else if window.left > BEHIND_MAX {
            shown.axis.time(window.left - BEHIND_MAX / 3.0)
        } else {
            begin
        };
        if better_begin == begin {
            window.overshoot = 0.0;
        } else {
            window.wanted = wanted;
            self.begin_at(better_begin, anchor.at, branch);
        }
        self.next.is_some()
    }

    /// Replays the run up to `until` for a saved picture. The axis begins at the start of the run, unless it has more than
    /// `rows` rows, or an earlier beginning takes too much work.
    pub fn in_rows(
        &self,
        branch: &Branch,
        until: Time,
        row_width: f64,
        rows: usize,
    ) -> (Sequence, EventAxis) {
        let mut begin = until;
        let mut steps_back = 1;
        loop {
            let reached = begin;
            for _ in 0..steps_back {
                begin = SpaceTime::before_news(branch, begin);
            }
            let mut sequence = self.sequence_from(begin, branch);
            let is_too_long = !sequence.work(branch, until, PICTURE_TICKS_MAX);
            if is_too_long {
                begin = affordable_begin(branch, begin, until).min(reached);
                sequence = self.sequence_from(begin, branch);
                sequence.work(branch, until, usize::MAX);
            }

            let axis = lay_out_in_rows(&sequence, branch, Some(row_width));
            if is_too_long || begin == Time::ZERO || axis.width() > rows as f64 * row_width {
                return (sequence, axis);
            }
            steps_back *= 2;
        }
    }

    fn sequence_from(&self, begin: Time, branch: &Branch) -> Sequence {
        let events = SpaceTime::from(branch, begin).skipping_routine();
        Sequence::new(events, &self.names, self.lang)
    }

    /// Begins a new replay if the anchor has jumped away from the present one.
    fn aim_at(&mut self, at: Time, branch: &Branch) {
        let is_near = match (&self.next, &self.shown) {
            (Some((next, aim)), _) => {
                next.sequence.events.begin() <= at && SpaceTime::before_news(branch, at) <= *aim
            }
            (None, Some(shown)) => shown.is_near(at, branch),
            (None, None) => false,
        };
        if !is_near {
            self.begin_at(first_begin(branch, at), at, branch);
        }
    }

    fn begin_at(&mut self, from: Time, aim: Time, branch: &Branch) {
        let next = SpacedSequence {
            sequence: self.sequence_from(from, branch),
            axis: Rc::new(EventAxis::starting_at(from)),
            reached: None,
            placed: None,
        };
        self.next = Some((next, aim));
    }
}

/// Halves the stretch from `begin` to `until` while it has too many ticks for a picture.
fn affordable_begin(branch: &Branch, mut begin: Time, until: Time) -> Time {
    while begin < until && SpaceTime::at_least(branch, begin, until) > PICTURE_TICKS_MAX as u64 {
        begin = Time(until.0 - until.since(begin).0 / 2);
    }
    begin
}

fn first_begin(branch: &Branch, at: Time) -> Time {
    let marks_before = |at: Time| branch.marks().partition_point(|mark| mark.at < at);
    let mut begin = SpaceTime::before_news(branch, at);
    while marks_before(at) - marks_before(begin) < MARKS_WANTED {
        let earlier = SpaceTime::before_news(branch, begin);
        // A load has much news, but no marks.
        if marks_before(earlier) == marks_before(begin) {
            break;
        }
        begin = earlier;
    }
    begin
}
