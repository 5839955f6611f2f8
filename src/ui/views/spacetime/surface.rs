//! The gestures and keys of the diagram.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

use super::SpaceTimeProps;
use super::diagram::{Diagram, DiagramStep, ItemKey};
use super::lanes::{DiagramItem, Lane};
use crate::raft::Time;
use crate::sim::Host;
use crate::timeline::spacetime::{Cargo, End, Line, SpaceTime as Stretch};
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::widgets::axis::{FINGER, REACH, Surface};
use crate::ui::widgets::text::within;

#[derive(Clone)]
pub(crate) struct DiagramSurface {
    pub(crate) diagram: Rc<RefCell<Diagram>>,
    pub(crate) follow: UseStateSetter<bool>,
    pub(crate) props: SpaceTimeProps,
}

impl DiagramSurface {
    fn hit(&self, at: (f64, f64), reach: f64) -> Option<ItemKey> {
        let diagram = self.diagram.borrow();
        let (lanes, stretch) = (
            diagram.lanes.as_ref()?,
            diagram.store.drawn(diagram.window)?,
        );
        let item = lanes.hit(stretch, at, reach, diagram.end)?;
        ItemKey::of(stretch, item)
    }

    /// Stops following the playhead, because the user looks elsewhere while playing.
    fn stray(&self) {
        if self.props.looker.playing {
            self.follow.set(false);
        }
    }

    /// Selects an item and goes to it. For a message, goes to the moment of its flight nearest to
    /// `time`.
    fn go(&self, key: ItemKey, time: Option<f64>) {
        let diagram = self.diagram.borrow();
        let Some((stretch, item)) = diagram.find(key) else {
            return;
        };
        let (selection, act) = match item {
            DiagramItem::Point(place) => of_point(stretch, place),
            DiagramItem::Line(place) => of_line(stretch, place, time),
        };
        drop(diagram);
        if let Some(selection) = selection {
            self.props.looker.on_select.emit(Some(selection));
        }
        self.props.looker.go(act);
    }
}

impl Surface for DiagramSurface {
    fn drag(&self, right: f64, _: f64) {
        let part = {
            let diagram = self.diagram.borrow();
            let lanes = diagram.lanes.as_ref();
            lanes.map(|lanes| lanes.part(lanes.left() + right))
        };
        self.pan(-part.unwrap_or_default());
    }

    fn pan(&self, part: f64) {
        let mut diagram = self.diagram.borrow_mut();
        let end = diagram.end;
        diagram.window.pan(part, end);
        drop(diagram);
        self.stray();
    }

    /// Without `x`, the playhead stays in place.
    fn zoom(&self, times: f64, x: Option<f64>) {
        let mut diagram = self.diagram.borrow_mut();
        let Diagram {
            now, end, window, ..
        } = *diagram;
        let under = x.zip(diagram.lanes.as_ref());
        let under = under.map(|(x, lanes)| lanes.time(x.max(lanes.left())));
        let playhead = within(now, window.from, window.until());
        // A followed playhead stays in place, too.
        let about = under.filter(|_| !(self.props.looker.playing && diagram.follows));
        diagram.window.zoom(times, about.unwrap_or(playhead), end);
    }

    fn point(&self, at: Option<(f64, f64)>) {
        let hovered = at.and_then(|at| self.hit(at, REACH));
        self.diagram.borrow_mut().hovered = hovered;
    }

    /// Selects the item or lane under the pointer, and moves the playhead there.
    fn press(&self, at: (f64, f64), is_mouse: bool) {
        let key = self.hit(at, if is_mouse { REACH } else { FINGER });
        let mut diagram = self.diagram.borrow_mut();
        let Some(lanes) = &diagram.lanes else {
            return;
        };
        let time = lanes.time(at.0);
        let is_time = at.0 >= lanes.left() && time <= diagram.end;
        let lane = lanes.lane(at.1);
        diagram.cursor = key;
        drop(diagram);
        if let Some(key) = key {
            return self.go(key, Some(time));
        }
        if let Some(Lane::Node(node)) = lane {
            let selection = Selection::Node(node);
            self.props.looker.on_select.emit(Some(selection));
        }
        if is_time {
            let at = Time(time.max(0.0) as u64);
            self.props.looker.go(Act::Seek(at));
        }
    }

    fn key(&self, key: &str, with_shift: bool) -> bool {
        let step = |step: DiagramStep| {
            self.diagram.borrow_mut().step(step);
            self.stray();
        };
        let cursor = self.diagram.borrow().cursor;
        match (key, with_shift, cursor) {
            ("ArrowLeft", false, _) => step(DiagramStep::Along { back: true }),
            ("ArrowRight", false, _) => step(DiagramStep::Along { back: false }),
            ("ArrowLeft", true, _) => step(DiagramStep::Message { back: true }),
            ("ArrowRight", true, _) => step(DiagramStep::Message { back: false }),
            ("ArrowUp", ..) => step(DiagramStep::Across { up: true }),
            ("ArrowDown", ..) => step(DiagramStep::Across { up: false }),
            ("Enter", _, Some(cursor)) => self.go(cursor, None),
            ("Escape", _, Some(_)) => {
                self.diagram.borrow_mut().cursor = None;
                self.props.looker.on_select.emit(None);
            }
            _ => return false,
        }
        true
    }
}

fn of_point(stretch: &Stretch, place: usize) -> (Option<Selection>, Act) {
    let point = &stretch.points()[place];
    // Clients and the proxy only pass operations on, so select the operation.
    let mut lines = stretch.lines().iter();
    let passed = |line: &Line| line.departure == Some(place) || line.end == End::Received(place);
    let selection = match point.host {
        Host::Node(node) => Some(Selection::Node(node)),
        Host::Proxy | Host::Client(_) => lines.find_map(|line| match line.cargo {
            Cargo::Operation { number, .. } if passed(line) => Some(Selection::Operation(number)),
            _ => None,
        }),
    };
    (selection, Act::SeekEvent(point.event))
}

fn of_line(stretch: &Stretch, place: usize, time: Option<f64>) -> (Option<Selection>, Act) {
    let line = &stretch.lines()[place];
    let selection = match line.cargo {
        Cargo::Message { .. } => Selection::Message(line.id),
        Cargo::Operation { number, .. } => Selection::Operation(number),
    };
    // A message can be inspected only during its flight.
    let last = line.ended(stretch.points()).unwrap_or(line.due);
    let last = Time(last.0.saturating_sub(1)).max(line.sent);
    let time = time.map_or(line.sent, |time| Time(time.max(0.0) as u64));
    (Some(selection), Act::Seek(time.clamp(line.sent, last)))
}
