//! The gestures and keys of the history.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::HistoryProps;
use super::state::{AXIS, HistoryState, LANE, record};
use crate::raft::RecentVec;
use crate::raft::Time;
use crate::sim::OperationRecord;
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::widgets::axis::{FINGER, REACH, Surface};
use crate::ui::widgets::hooks::wake;
use crate::ui::widgets::text::within;

#[derive(Clone)]
pub(crate) struct HistorySurface {
    pub(crate) history: Rc<RefCell<HistoryState>>,
    /// Set to `true` while the whole run is in view.
    pub(crate) whole: UseStateSetter<bool>,
    pub(crate) area: NodeRef,
    /// Page pixels per pixel of the drawing.
    pub(crate) scale: f64,
    /// Only operations on this key are shown; empty shows all.
    pub(crate) key: UseStateHandle<Rc<str>>,
    pub(crate) props: HistoryProps,
}

/// A move of the cursor: within a client's lane, or to another lane.
#[derive(Clone, Copy)]
enum CursorStep {
    Back,
    On,
    Up,
    Down,
}

impl HistorySurface {
    pub(crate) fn scrolled(&self) {
        if let Some(area) = self.area.cast::<Element>() {
            self.history.borrow_mut().scrolled = f64::from(area.scroll_top());
            wake();
        }
    }

    /// Returns the number of the operation within `reach` of a point.
    fn hit(&self, (x, y): (f64, f64), reach: f64) -> Option<u64> {
        let history = self.history.borrow();
        let places = history.places.iter();
        let near = places.filter(|place| (place.y - y).abs() <= LANE / 2.0);
        let away = |from: f64, to: f64| (from - x).max(x - to).max(0.0);
        let near = near.map(|place| (away(place.x.0, place.x.1), place.number));
        let nearest = near.min_by(|one, other| one.0.total_cmp(&other.0));
        nearest
            .filter(|&(away, _)| away <= reach && y >= AXIS)
            .map(|(_, number)| number)
    }

    /// Selects an operation and goes to its answer, or to its start if it has none.
    fn go(&self, number: u64) {
        if let Some(at) = self.of_record(number, last_moment) {
            self.go_to(number, Act::Seek(at));
        }
    }

    /// Selects an operation and applies the move `act`.
    pub(crate) fn go_to(&self, number: u64, act: Act) {
        self.admit(number);
        self.history.borrow_mut().cursor = Some(number);
        let selection = Selection::Operation(number);
        self.props.looker.on_select.emit(Some(selection));
        self.props.looker.go(act);
    }

    /// Selects and reveals the stale read before or after the cursor, wrapping around.
    pub(crate) fn step_stale(&self, back: bool) {
        let from = self.history.borrow().cursor.unwrap_or(0);
        let found = self.props.looker.session.timeline(|timeline| {
            let all = timeline.run().monitor().stale_reads();
            let next = match back {
                true => all.range(..from).next_back().or_else(|| all.last()),
                false => all.range(from + 1..).next().or_else(|| all.first()),
            };
            next.copied()
        });
        if let Some(number) = found {
            self.admit(number);
            let selection = Selection::Operation(number);
            self.props.looker.on_select.emit(Some(selection));
            self.show(number);
        }
    }

    /// Clears the filter if it hides the operation.
    fn admit(&self, number: u64) {
        if self.of_record(number, |record| self.is_shown(record)) == Some(false) {
            self.key.set("".into());
        }
    }

    fn of_record<R>(&self, number: u64, read: impl FnOnce(&OperationRecord) -> R) -> Option<R> {
        let session = &self.props.looker.session;
        session.timeline(|timeline| record(timeline.run().world(), number).map(read))
    }

    fn is_shown(&self, record: &OperationRecord) -> bool {
        self.key.is_empty() || **record.operation.key() == **self.key
    }

    fn step(&self, step: CursorStep) {
        let found = self.props.looker.session.timeline(|timeline| {
            let operations = timeline.run().world().operations();
            self.after(operations, step).map(|record| record.number)
        });
        if let Some(number) = found {
            self.show(number);
        }
    }

    /// Puts the cursor on an operation and scrolls it into view.
    fn show(&self, number: u64) {
        let found = self.of_record(number, |record| {
            (record.client.0, last_moment(record).0 as f64)
        });
        let Some((row, at)) = found else {
            return;
        };
        let mut history = self.history.borrow_mut();
        history.cursor = Some(number);
        history.hovered = None;
        let end = history.end;
        history.window.reveal(at, end);
        history.strayed |= self.props.looker.playing;
        drop(history);
        self.scroll_to(f64::from(row));
        wake();
    }

    fn after<'a>(
        &self,
        operations: &'a RecentVec<OperationRecord>,
        step: CursorStep,
    ) -> Option<&'a OperationRecord> {
        let history = self.history.borrow();
        let place = |number: u64| usize::try_from(number).ok()?.checked_sub(1);
        let cursor = history
            .cursor
            .and_then(|number| operations.get(place(number)?));
        let Some(cursor) = cursor else {
            // Start at the latest visible operation.
            let places = history.places.iter().map(|place| place.number);
            return operations.get(place(places.max()?)?);
        };
        let is_shown = |record: &&OperationRecord| self.is_shown(record);
        let of_client = |record: &&OperationRecord| record.client == cursor.client;
        let here = place(cursor.number)?;
        let at = |number: usize| operations.get(number);
        match step {
            CursorStep::Back => (operations.begin()..here)
                .rev()
                .filter_map(at)
                .filter(of_client)
                .find(is_shown),
            CursorStep::On => {
                let later = here + 1..operations.len();
                later.filter_map(at).filter(of_client).find(is_shown)
            }
            CursorStep::Up | CursorStep::Down => {
                let seen = history.places.iter();
                let seen = seen.filter_map(|seen| operations.get(place(seen.number)?));
                let is_up = matches!(step, CursorStep::Up);
                let beyond = seen.filter(|record| match is_up {
                    true => record.client < cursor.client,
                    false => record.client > cursor.client,
                });
                // Prefer the nearest lane, then the nearest time.
                beyond.min_by_key(|record| {
                    let lanes = record.client.0.abs_diff(cursor.client.0);
                    (lanes, record.asked.0.abs_diff(cursor.asked.0))
                })
            }
        }
    }

    /// Scrolls just enough to show the lane.
    fn scroll_to(&self, row: f64) {
        let Some(area) = self.area.cast::<Element>() else {
            return;
        };
        let (top, high) = (
            self.history.borrow().scrolled / self.scale,
            f64::from(area.client_height()) / self.scale,
        );
        let lane = row * LANE;
        let room = high - AXIS - LANE;
        if lane < top || lane > top + room {
            let top = if lane < top { lane } else { lane - room };
            area.set_scroll_top((top * self.scale) as i32);
        }
    }
}

fn last_moment(record: &OperationRecord) -> Time {
    record.ended.or(record.began).unwrap_or(record.asked)
}

impl Surface for HistorySurface {
    fn drag(&self, right: f64, down: f64) {
        let part = self.history.borrow().part(right);
        self.pan(-part);
        if let Some(area) = self.area.cast::<Element>() {
            area.set_scroll_top(area.scroll_top() - (down * self.scale) as i32);
        }
    }

    fn pan(&self, part: f64) {
        self.whole.set(false);
        let mut history = self.history.borrow_mut();
        let end = history.end;
        history.window.pan(part, end);
        history.strayed |= self.props.looker.playing;
    }

    fn zoom(&self, times: f64, x: Option<f64>) {
        self.whole.set(false);
        let mut history = self.history.borrow_mut();
        let (end, window) = (history.end, history.window);
        let under = x.map(|x| history.time(x).max(window.from));
        let about = under.unwrap_or_else(|| within(end, window.from, window.until()));
        history.window.zoom(times, about, end);
        history.strayed |= self.props.looker.playing && x.is_some();
    }

    fn show_all(&self) {
        self.whole.set(true);
    }

    fn point(&self, at: Option<(f64, f64)>) {
        let hovered = at.and_then(|at| self.hit(at, REACH));
        self.history.borrow_mut().hovered = hovered;
    }

    fn press(&self, at: (f64, f64), is_mouse: bool) {
        let reach = if is_mouse { REACH } else { FINGER };
        match self.hit(at, reach) {
            Some(number) => self.go(number),
            None => self.history.borrow_mut().cursor = None,
        }
    }

    fn key(&self, key: &str, _: bool) -> bool {
        let cursor = self.history.borrow().cursor;
        match (key, cursor) {
            ("ArrowLeft", _) => self.step(CursorStep::Back),
            ("ArrowRight", _) => self.step(CursorStep::On),
            ("ArrowUp", _) => self.step(CursorStep::Up),
            ("ArrowDown", _) => self.step(CursorStep::Down),
            ("Enter", Some(cursor)) => self.go(cursor),
            ("Escape", Some(_)) => {
                self.history.borrow_mut().cursor = None;
                self.props.looker.on_select.emit(None);
            }
            _ => return false,
        }
        true
    }
}
