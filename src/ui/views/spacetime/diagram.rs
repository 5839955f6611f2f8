//! The diagram's state between frames: the visible range, the pointer and the last drawing.

use std::rc::Rc;

use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlElement};

use super::SpaceTimeProps;
use super::lanes::{DiagramItem, Lane, LaneGeometry};
use super::paint::DiagramPainter;
use super::store::StretchCache;
use super::texts::SpaceTimeTexts;
use crate::catalogue::fill;
use crate::raft::Time;
use crate::sim::Host;
use crate::timeline::spacetime::{Cargo, Cone, End, SpaceTime as Stretch};
use crate::timeline::{Moment, Timeline};
use crate::ui::session::selection::Selection;
use crate::ui::widgets::axis::{Window, context, set_caption};
use crate::ui::widgets::hooks::After;
use crate::ui::widgets::theme::Theme;

pub(crate) struct DiagramFrame<'a> {
    pub(crate) props: &'a SpaceTimeProps,
    /// In pixels of the drawing.
    pub(crate) size: (f64, f64),
    pub(crate) theme: &'a Rc<Theme>,
    pub(crate) texts: SpaceTimeTexts,
}

/// Identifies a point or a line across rebuilds of the stretch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ItemKey {
    /// The effect of an event on a host.
    Point(u64, Host),
    Message(u64),
    /// An operation or its answer on one hop.
    Leg(u64),
}

impl ItemKey {
    pub(crate) fn of(stretch: &Stretch, item: DiagramItem) -> Option<Self> {
        Some(match item {
            DiagramItem::Point(place) => {
                let point = stretch.points().get(place)?;
                Self::Point(point.event, point.host)
            }
            DiagramItem::Line(place) => {
                let line = stretch.lines().get(place)?;
                match line.cargo {
                    Cargo::Message { .. } => Self::Message(line.id),
                    Cargo::Operation { .. } => Self::Leg(line.id),
                }
            }
        })
    }

    fn find(self, stretch: &Stretch) -> Option<DiagramItem> {
        let (lines, points) = (stretch.lines(), stretch.points());
        match self {
            Self::Point(event, host) => {
                let first = points.partition_point(|point| point.event < event);
                let of_event = points[first..]
                    .iter()
                    .take_while(|point| point.event == event);
                let place = of_event.into_iter().position(|point| point.host == host)?;
                Some(DiagramItem::Point(first + place))
            }
            Self::Message(_) | Self::Leg(_) => (0..lines.len())
                .map(DiagramItem::Line)
                .find(|&line| Self::of(stretch, line) == Some(self)),
        }
    }
}

/// Everything that a drawing depends on. Equal inputs need no new drawing.
#[derive(Clone, PartialEq)]
struct DiagramInputs {
    size: (f64, f64),
    theme: Rc<Theme>,
    texts: SpaceTimeTexts,
    window: Window,
    version: u64,
    now: f64,
    end: Moment,
    pointed: Option<ItemKey>,
    selected: Option<Selection>,
}

pub(crate) struct Diagram {
    pub(crate) window: Window,
    /// `true` if the window follows the playhead while playing.
    pub(crate) follows: bool,
    pub(crate) store: StretchCache,
    pub(crate) hovered: Option<ItemKey>,
    /// The point or line that the arrows or the last press chose.
    pub(crate) cursor: Option<ItemKey>,
    /// The geometry of the last drawing.
    pub(crate) lanes: Option<LaneGeometry>,
    /// The simulated end of the branch and the playhead, in µs.
    pub(crate) end: f64,
    pub(crate) now: f64,
    cone: Option<(ItemKey, u64, Cone)>,
    drawn: Option<DiagramInputs>,
}

impl Default for Diagram {
    fn default() -> Self {
        Self {
            window: Window::default(),
            follows: true,
            store: StretchCache::default(),
            hovered: None,
            cursor: None,
            lanes: None,
            end: 0.0,
            now: f64::NAN,
            cone: None,
            drawn: None,
        }
    }
}

impl Diagram {
    /// Continues the replay for part of a frame, and redraws if anything has changed.
    pub(crate) fn frame(
        &mut self,
        frame: &DiagramFrame,
        canvas: &HtmlCanvasElement,
        caption: &HtmlElement,
    ) -> After {
        let session = &frame.props.looker.session;
        let run = session.run_identity();
        let now = session.now();
        let more = session.timeline(|timeline| {
            let branch = timeline.branch();
            self.end = branch.end().at.0 as f64;
            if self.store.look_at(&run, branch, frame.texts.lang()) {
                (self.hovered, self.cursor, self.cone) = (None, None, None);
                self.window.follow(now);
            }
            let moved = self.now != now;
            self.now = now;
            // While paused, the window moves only if the playhead has left it.
            let is_out = !frame.props.looker.playing && !self.window.contains(now);
            if moved && (is_out || frame.props.looker.playing && self.follows) {
                self.window.follow(now);
            }
            let more = self.store.work(branch, self.window);
            self.draw(frame, timeline, canvas);
            more
        });
        self.say(frame.texts, caption);
        After::frame_if(more)
    }

    fn draw(&mut self, frame: &DiagramFrame, timeline: &Timeline, canvas: &HtmlCanvasElement) {
        let branch = timeline.branch();
        let drawn = DiagramInputs {
            size: frame.size,
            theme: frame.theme.clone(),
            texts: frame.texts,
            window: self.window,
            version: self.store.version(),
            now: self.now,
            end: branch.end(),
            pointed: self.pointed(frame.props.looker.selected),
            selected: frame.props.looker.selected,
        };
        if self.drawn.as_ref() == Some(&drawn) {
            return;
        }
        self.drawn = Some(drawn);
        let Some(ctx) = context(canvas, frame.size, frame.theme.figure) else {
            return;
        };
        let with_clients = frame.props.with_clients;
        let lanes = LaneGeometry::new(branch.nodes(), with_clients, frame.size, self.window);
        self.lanes = Some(lanes);
        self.update_cone(frame.props.looker.selected);
        self.paint(&ctx, timeline, frame.theme);
    }

    /// Paints the last drawing's state on `ctx`.
    pub(crate) fn paint(
        &self,
        ctx: &CanvasRenderingContext2d,
        timeline: &Timeline,
        theme: &Rc<Theme>,
    ) {
        let (Some(drawn), Some(lanes)) = (&self.drawn, &self.lanes) else {
            return;
        };
        let stretch = self.store.drawn(self.window);
        let item = self.cone.as_ref().zip(stretch);
        let item = item.and_then(|((key, _, cone), stretch)| Some((key.find(stretch)?, cone)));
        DiagramPainter {
            ctx,
            theme,
            lanes,
            names: [drawn.texts.clients(), drawn.texts.proxy()],
            branch: timeline.branch(),
            now: self.now,
            stretch,
            item,
            selected: drawn.selected,
        }
        .draw();
    }

    /// Returns the hovered item, else the cursor's, else the selected message.
    fn pointed(&self, selected: Option<Selection>) -> Option<ItemKey> {
        let selected = match selected {
            Some(Selection::Message(id)) => Some(ItemKey::Message(id)),
            _ => None,
        };
        self.hovered.or(self.cursor).or(selected)
    }

    /// Computes the causes and effects of the pointed item, unless they are cached.
    fn update_cone(&mut self, selected: Option<Selection>) {
        let Some(key) = self.pointed(selected) else {
            self.cone = None;
            return;
        };
        let version = self.store.version();
        if matches!(self.cone, Some((known, of, _)) if (known, of) == (key, version)) {
            return;
        }
        let stretch = self.store.drawn(self.window);
        let item = stretch.and_then(|stretch| Some((stretch, key.find(stretch)?)));
        self.cone = item.map(|(stretch, item)| {
            let cone = match item {
                DiagramItem::Point(point) => stretch.cone(point),
                DiagramItem::Line(line) => stretch.cone_of_line(line),
            };
            (key, version, cone)
        });
    }

    /// Writes the caption: the pointed item, or a hint.
    fn say(&self, texts: SpaceTimeTexts, caption: &HtmlElement) {
        let stretch = self.store.drawn(self.window);
        let told = self.hovered.or(self.cursor).and_then(|key| {
            let stretch = stretch?;
            Some(tell(stretch, key.find(stretch)?, texts))
        });
        let told = told.unwrap_or_else(|| {
            match (self.store.is_dense(self.window), self.end > 0.0) {
                (true, _) => texts.dense(),
                (false, true) => texts.hint(),
                (false, false) => texts.nothing(),
            }
            .to_owned()
        });
        set_caption(caption, &told);
    }

    pub(crate) fn step(&mut self, step: DiagramStep) {
        let Some(stretch) = self.store.drawn(self.window) else {
            return;
        };
        let Some(lanes) = &self.lanes else {
            return;
        };
        let at = match self.cursor.and_then(|key| key.find(stretch)) {
            Some(DiagramItem::Point(place)) => Some(place),
            Some(DiagramItem::Line(_)) | None => None,
        };
        let next = match at {
            None => first(stretch, lanes, self.now),
            Some(at) => after(stretch, lanes, at, step),
        };
        if let Some(next) = next {
            self.cursor = ItemKey::of(stretch, DiagramItem::Point(next));
            self.hovered = None;
            let shown = stretch.points()[next].at.0 as f64;
            self.window.reveal(shown, self.end);
        }
    }

    pub(crate) fn find(&self, key: ItemKey) -> Option<(&Stretch, DiagramItem)> {
        let stretch = self.store.drawn(self.window)?;
        Some((stretch, key.find(stretch)?))
    }
}

/// A move of the cursor.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum DiagramStep {
    /// To the next or previous point of the lane.
    Along { back: bool },
    /// To the nearest point of another lane.
    Across { up: bool },
    /// To the receipt of a message sent here, or back to the sending of one received here.
    Message { back: bool },
}

/// Returns the cursor's first point: the last visible one before the playhead, or else the next.
fn first(stretch: &Stretch, lanes: &LaneGeometry, now: f64) -> Option<usize> {
    let points = stretch.points();
    let before = points.partition_point(|point| point.at.0 as f64 <= now);
    let is_seen = |place: &usize| {
        let point = &points[*place];
        !point.text.is_empty() && lanes.window.contains(point.at.0 as f64)
    };
    let mut all = (0..before).rev().chain(before..points.len());
    all.find(is_seen)
}

fn after(stretch: &Stretch, lanes: &LaneGeometry, at: usize, step: DiagramStep) -> Option<usize> {
    let points = stretch.points();
    let lane = |place: usize| Lane::of(points[place].host);
    let is_told = |place: &usize| !points[*place].text.is_empty();
    match step {
        DiagramStep::Along { back } => {
            let is_next = |place: &usize| lane(*place) == lane(at) && is_told(place);
            match back {
                true => (0..at).rev().find(is_next),
                false => (at + 1..points.len()).find(is_next),
            }
        }
        DiagramStep::Across { up } => {
            let row = lanes.all.iter().position(|&other| other == lane(at))?;
            let rows: Vec<Lane> = match up {
                true => lanes.all[..row].iter().rev().copied().collect(),
                false => lanes.all[row + 1..].to_vec(),
            };
            let away = |place: &usize| points[*place].at.0.abs_diff(points[at].at.0);
            rows.into_iter().find_map(|row| {
                let of_row = (0..points.len()).filter(|&place| lane(place) == row);
                let in_view = |place: &usize| lanes.window.contains(points[*place].at.0 as f64);
                of_row.filter(is_told).filter(in_view).min_by_key(away)
            })
        }
        DiagramStep::Message { back } => {
            let mut lines = stretch.lines().iter();
            lines.find_map(|line| {
                let End::Received(receipt) = line.end else {
                    return None;
                };
                match back {
                    true => line.departure.filter(|_| receipt == at),
                    false => (line.departure == Some(at)).then_some(receipt),
                }
            })
        }
    }
}

/// Describes an item for the caption.
fn tell(stretch: &Stretch, item: DiagramItem, texts: SpaceTimeTexts) -> String {
    match item {
        DiagramItem::Point(place) => {
            let point = &stretch.points()[place];
            format!("{}: {}", point.at, point.text)
        }
        DiagramItem::Line(place) => {
            let line = &stretch.lines()[place];
            let sent: Time = line.sent;
            let template = match line.end {
                End::Received(_) => texts.received(),
                End::Lost(..) => texts.lost(),
                End::UnderWay => texts.under_way(),
            };
            let ended = line.ended(stretch.points()).unwrap_or_default();
            fill(template, &[&line.text, &sent, &ended])
        }
    }
}
