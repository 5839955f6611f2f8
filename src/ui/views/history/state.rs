//! The history's state between frames: the visible range, the pointer and the last drawing.

use std::rc::Rc;

use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlElement};

use super::HistoryProps;
use super::drawing::{DrawInputs, HistoryDrawing, off_screen};
use super::texts::HistoryTexts;
use crate::catalogue::fill;
use crate::check::Linearizability;
use crate::kv::{ClientId, Operation, Response};
use crate::scenario::Run;
use crate::sim::{OperationFailure, OperationRecord, Outcome, World};
use crate::ui::widgets::axis::{Window, set_caption};
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::theme::Theme;

/// The heights in pixels of a lane and of the row of times.
pub(crate) const LANE: f64 = 32.0;
pub(crate) const AXIS: f64 = 22.0;
/// The width of the clients' names in pixels.
pub(crate) const NAMES: f64 = 64.0;
/// While playing, a history with more operations than `MANY` hardly changes between frames. It is
/// redrawn only every `SHOWN_MS`, `PER_FRAME` operations at a time.
const MANY: usize = 500;
const SHOWN_MS: f64 = 150.0;
const PER_FRAME: usize = 250;

pub(crate) struct HistoryFrame<'a> {
    pub(crate) props: &'a HistoryProps,
    /// In pixels of the drawing.
    pub(crate) size: (f64, f64),
    pub(crate) theme: &'a Rc<Theme>,
    pub(crate) texts: HistoryTexts,
    /// Only operations on this key are shown; empty shows all.
    pub(crate) key: &'a Rc<str>,
    /// The vertical scroll offset in pixels of the drawing.
    pub(crate) scrolled: f64,
}

/// The position of a drawn operation.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OperationPlace {
    pub(crate) number: u64,
    /// The left and right ends.
    pub(crate) x: (f64, f64),
    /// The middle of its lane.
    pub(crate) y: f64,
}

#[derive(Default)]
pub(crate) struct HistoryState {
    pub(crate) window: Window,
    /// `true` while the window follows the whole run.
    pub(crate) whole: bool,
    /// The length of the run in µs.
    pub(crate) end: f64,
    pub(crate) hovered: Option<u64>,
    /// The operation that the arrows or the last press chose.
    pub(crate) cursor: Option<u64>,
    pub(crate) places: Vec<OperationPlace>,
    /// `true` if the user has panned away while playing, so that the playhead is not followed.
    pub(crate) strayed: bool,
    /// The width of the last drawing.
    pub(crate) width: f64,
    /// The scroll offset in page pixels. Reading it from the element in each frame would force a
    /// layout.
    pub(crate) scrolled: f64,
    clients: usize,
    stretched: f64,
    now: f64,
    drawn: Option<DrawInputs>,
    /// The wall time of the last drawing in ms.
    drawn_at: f64,
    /// A drawing that takes several frames.
    under_way: Option<HistoryDrawing>,
    /// The off-screen canvas, while no drawing uses it.
    off_screen: Option<HtmlCanvasElement>,
    is_dense: bool,
}

impl HistoryState {
    /// Redraws the canvas and the caption if they have changed.
    pub(crate) fn frame(
        &mut self,
        frame: &HistoryFrame,
        canvas: &HtmlCanvasElement,
        caption: &HtmlElement,
    ) {
        let session = &frame.props.looker.session;
        let now = session.now();
        session.timeline(|timeline| {
            let run = timeline.run();
            self.end = now;
            let is_out = !self.window.contains(now);
            let playing = frame.props.looker.playing;
            self.strayed &= playing && !self.whole;
            if self.whole {
                self.window.show_all(now);
            } else if self.now != now && !self.strayed && (is_out || playing) {
                self.window.follow(now);
            }
            self.now = now;
            self.clients = clients(run.world());
            self.draw(frame, run, canvas);
            self.say(frame, run, caption);
        });
    }

    /// Makes the scrolling area as high as the clients' lanes.
    pub(crate) fn stretch(&mut self, lanes: &HtmlElement, scale: f64) {
        let height = (AXIS + self.clients as f64 * LANE) * scale;
        if self.stretched != height {
            self.stretched = height;
            let height = format!("{}px", Decimal(height));
            // This fails only for a read-only style.
            let _ = lanes.style().set_property("height", &height);
        }
    }

    /// Returns the time in µs at `x`.
    pub(crate) fn time(&self, x: f64) -> f64 {
        self.window.from + self.part(x - NAMES) * self.window.span
    }

    /// Converts a width to a fraction of the window.
    pub(crate) fn part(&self, pixels: f64) -> f64 {
        pixels / (self.width - NAMES).max(1.0)
    }

    fn draw(&mut self, frame: &HistoryFrame, run: &Run, canvas: &HtmlCanvasElement) {
        let inputs = DrawInputs {
            size: frame.size,
            theme: frame.theme.clone(),
            texts: frame.texts,
            key: frame.key.clone(),
            scrolled: frame.scrolled,
            window: self.window,
            still: frame.props.still,
            now: self.now,
            pointed: self.hovered.or(self.cursor),
            selected: frame.props.looker.selected,
        };
        if self.drawn.as_ref() == Some(&inputs) {
            return;
        }
        self.width = frame.size.0;
        let drawing = match self.can_wait(&inputs, frame) {
            true => self.go_on(inputs, run, canvas),
            false => {
                self.under_way = None;
                let ctx = inputs.context(canvas);
                ctx.map(|ctx| HistoryDrawing::of_all(inputs, run, ctx))
            }
        };
        if let Some(drawing) = drawing {
            let HistoryDrawing {
                inputs,
                places,
                is_dense,
                ..
            } = drawing;
            (self.drawn, self.drawn_at) = (Some(inputs), js_sys::Date::now());
            (self.places, self.is_dense) = (places, is_dense);
        }
    }

    /// Repeats the last drawing on `ctx`, in another theme.
    pub(crate) fn paint(&self, ctx: &CanvasRenderingContext2d, run: &Run, theme: &Rc<Theme>) {
        if let Some(inputs) = self.drawn.clone() {
            let theme = theme.clone();
            HistoryDrawing::of_all(DrawInputs { theme, ..inputs }, run, ctx.clone());
        }
    }

    /// Starts or continues an off-screen drawing. Shows and returns it once it is complete.
    fn go_on(
        &mut self,
        inputs: DrawInputs,
        run: &Run,
        canvas: &HtmlCanvasElement,
    ) -> Option<HistoryDrawing> {
        let mut drawing = match self.under_way.take() {
            Some(drawing) => drawing,
            None if js_sys::Date::now() - self.drawn_at < SHOWN_MS => return None,
            None => {
                let off_screen = self.off_screen.take().or_else(|| off_screen(canvas))?;
                let ctx = inputs.context(&off_screen)?;
                HistoryDrawing::begin(inputs, run, ctx)
            }
        };
        if !drawing.go_on(run, PER_FRAME) {
            self.under_way = Some(drawing);
            return None;
        }
        drawing.show_on(canvas);
        self.off_screen = drawing.ctx.canvas();
        Some(drawing)
    }

    /// Returns `true` for a long history in which only time has advanced since the last drawing.
    fn can_wait(&self, inputs: &DrawInputs, frame: &HistoryFrame) -> bool {
        let is_long = self.places.len() > MANY && frame.props.looker.playing;
        let is_but_later = |before: &DrawInputs| {
            let has_window = self.whole || before.window == inputs.window;
            has_window && before.differs_only_in_time(inputs)
        };
        // A drawing under way is newer than the shown one.
        let under_way = self.under_way.as_ref().map(|drawing| &drawing.inputs);
        is_long && under_way.or(self.drawn.as_ref()).is_some_and(is_but_later)
    }

    fn say(&self, frame: &HistoryFrame, run: &Run, caption: &HtmlElement) {
        let told = self.hovered.or(self.cursor).and_then(|number| {
            let record = record(run.world(), number)?;
            Some(tell(record, run, frame.texts))
        });
        let texts = frame.texts;
        let told = told.unwrap_or_else(|| {
            let general = if self.is_dense {
                texts.dense()
            } else {
                texts.hint()
            };
            general.to_owned()
        });
        set_caption(caption, &told);
    }
}

pub(crate) fn clients(world: &World) -> usize {
    (0..)
        .take_while(|&id| world.client(ClientId(id)).is_some())
        .count()
}

pub(crate) fn record(world: &World, number: u64) -> Option<&OperationRecord> {
    world
        .operations()
        .get(usize::try_from(number).ok()?.checked_sub(1)?)
}

/// Formats an operation with its answer, such as `get x → 1`.
pub(crate) fn label(record: &OperationRecord) -> String {
    let mut label = record.operation.to_string();
    let found = match &record.outcome {
        Outcome::Ok(Response::Value(found)) => Some(found.as_deref()),
        Outcome::Failed(OperationFailure::Mismatch(found)) => Some(found.as_deref()),
        _ => None,
    };
    if let Some(found) = found {
        label.push_str(" → ");
        label.push_str(found.unwrap_or("∅"));
    }
    label
}

/// Describes an operation for the caption.
fn tell(record: &OperationRecord, run: &Run, texts: HistoryTexts) -> String {
    let client = run.world().client(record.client);
    let client: &str = client.map_or("?", |client| client.name());
    let mut outcome = match &record.outcome {
        Outcome::Pending if record.began.is_none() => texts.queued(),
        Outcome::Pending => texts.waiting(),
        Outcome::Ok(_) => texts.done(),
        Outcome::Failed(_) => texts.failed(),
        Outcome::Unknown => texts.unknown(),
    }
    .to_owned();
    let mut add = |word: &str| {
        outcome.push_str(", ");
        outcome.push_str(word);
    };
    if run.monitor().stale_reads().contains(&record.number) {
        add(texts.stale());
    }
    if let Linearizability::Broken(broken) = run.monitor().linearizability()
        && broken.operation == record.number
    {
        add(texts.does_not_fit());
    }
    // The value that a compare-and-set found explains its failure.
    let what = match &record.operation {
        Operation::Get { .. } | Operation::Cas { .. } => label(record),
        Operation::Put { .. } | Operation::Delete { .. } => record.operation.to_string(),
    };
    let began = record.began.unwrap_or(record.asked);
    match record.ended {
        Some(ended) => fill(texts.told(), &[&what, &client, &outcome, &began, &ended]),
        None => fill(texts.told_open(), &[&what, &client, &outcome, &began]),
    }
}
