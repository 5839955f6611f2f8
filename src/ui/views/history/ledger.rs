//! The history's state from frame to frame: what is in view, what is pointed at, what has been drawn.

use std::rc::Rc;

use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlElement};

use super::HistoryProps;
use super::drawing::{Drawing, Wanted, beside};
use super::texts::HistoryTexts;
use crate::catalogue::fill;
use crate::check::Linearizability;
use crate::kv::{ClientId, Operation, Response};
use crate::scenario::Run;
use crate::sim::{OperationFailure, OperationRecord, Outcome, World};
use crate::ui::widgets::axis::Window;
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::theme::Theme;

/// How high a lane is, in pixels, and the row of times.
pub(crate) const LANE: f64 = 32.0;
pub(crate) const AXIS: f64 = 22.0;
/// How wide the names of the clients are.
pub(crate) const NAMES: f64 = 64.0;
/// With more operations, all of a run that goes on is drawn again only after a while, in milliseconds, since it
/// looks the same, and then so many in a frame.
const MANY: usize = 500;
const SHOWN_MS: f64 = 150.0;
const A_FRAME: usize = 250;

/// What a frame is drawn from.
pub(crate) struct Frame<'a> {
    pub(crate) props: &'a HistoryProps,
    /// How large the canvas is, in pixels.
    pub(crate) size: (f64, f64),
    pub(crate) theme: &'a Rc<Theme>,
    pub(crate) texts: HistoryTexts,
    /// The only key whose operations are shown; empty: all are.
    pub(crate) key: &'a Rc<str>,
    /// How far the lanes are scrolled.
    pub(crate) scrolled: f64,
}

/// An operation where it was drawn.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Place {
    /// Its number.
    pub(crate) number: u64,
    /// From where to where.
    pub(crate) x: (f64, f64),
    /// The middle of its lane.
    pub(crate) y: f64,
}

/// The state.
#[derive(Default)]
pub(crate) struct Ledger {
    pub(crate) window: Window,
    /// Whether that is all of the run, as far as it comes.
    pub(crate) whole: bool,
    /// How long the run is, in microseconds.
    pub(crate) end: f64,
    /// What the pointer is on.
    pub(crate) hovered: Option<u64>,
    /// What the arrows have come to, or what was pressed last.
    pub(crate) cursor: Option<u64>,
    /// What was drawn, and where.
    pub(crate) places: Vec<Place>,
    /// Whether somebody has looked elsewhere since time began to run, or since all of it was in view.
    pub(crate) strayed: bool,
    /// How wide the canvas was.
    pub(crate) width: f64,
    /// How far the lanes are scrolled, in pixels of the page: to ask for it in each frame would have the
    /// browser lay out the page.
    pub(crate) scrolled: f64,
    clients: usize,
    stretched: f64,
    now: f64,
    drawn: Option<Wanted>,
    /// When, in milliseconds.
    drawn_at: f64,
    /// What is being drawn, some in each frame.
    under_way: Option<Drawing>,
    /// On what, when nothing is.
    beside: Option<HtmlCanvasElement>,
    is_dense: bool,
    said: Option<String>,
}

impl Ledger {
    /// Draws what has changed.
    pub(crate) fn frame(
        &mut self,
        frame: &Frame,
        canvas: &HtmlCanvasElement,
        caption: &HtmlElement,
    ) {
        let session = &frame.props.looker.session;
        let now = session.now();
        session.timeline(&mut |timeline| {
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

    /// There is room to scroll for a lane a client.
    pub(crate) fn stretch(&mut self, lanes: &HtmlElement, scale: f64) {
        let height = (AXIS + self.clients as f64 * LANE) * scale;
        if self.stretched != height {
            self.stretched = height;
            let height = format!("{}px", Decimal(height));
            // It fails only for a style that is read-only.
            let _ = lanes.style().set_property("height", &height);
        }
    }

    /// The time there.
    pub(crate) fn time(&self, x: f64) -> f64 {
        self.window.from + self.part(x - NAMES) * self.window.span
    }

    /// How much of the window so many pixels are.
    pub(crate) fn part(&self, pixels: f64) -> f64 {
        pixels / (self.width - NAMES).max(1.0)
    }

    fn draw(&mut self, frame: &Frame, run: &Run, canvas: &HtmlCanvasElement) {
        let wanted = Wanted {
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
        if self.drawn.as_ref() == Some(&wanted) {
            return;
        }
        self.width = frame.size.0;
        let drawing = match self.can_wait(&wanted, frame) {
            true => self.go_on(wanted, run, canvas),
            false => {
                self.under_way = None;
                let ctx = wanted.context(canvas);
                ctx.map(|ctx| Drawing::of_all(wanted, run, ctx))
            }
        };
        if let Some(drawing) = drawing {
            let Drawing {
                wanted,
                places,
                is_dense,
                ..
            } = drawing;
            (self.drawn, self.drawn_at) = (Some(wanted), js_sys::Date::now());
            (self.places, self.is_dense) = (places, is_dense);
        }
    }

    /// Draws all of what was drawn last in these colours.
    pub(crate) fn paint(&self, ctx: &CanvasRenderingContext2d, run: &Run, theme: &Rc<Theme>) {
        if let Some(wanted) = self.drawn.clone() {
            let theme = theme.clone();
            Drawing::of_all(Wanted { theme, ..wanted }, run, ctx.clone());
        }
    }

    /// Goes on with drawing a long history, beside what is seen, or begins with it; gives what has come to its
    /// end and is seen now.
    fn go_on(&mut self, wanted: Wanted, run: &Run, canvas: &HtmlCanvasElement) -> Option<Drawing> {
        let mut drawing = match self.under_way.take() {
            Some(drawing) => drawing,
            None if js_sys::Date::now() - self.drawn_at < SHOWN_MS => return None,
            None => {
                let beside = self.beside.take().or_else(|| beside(canvas))?;
                let ctx = wanted.context(&beside)?;
                Drawing::begin(wanted, run, ctx)
            }
        };
        if !drawing.go_on(run, A_FRAME) {
            self.under_way = Some(drawing);
            return None;
        }
        drawing.show_on(canvas);
        self.beside = drawing.ctx.canvas();
        Some(drawing)
    }

    /// Whether it is all of a long run, in which only time has gone on since it was drawn.
    fn can_wait(&self, wanted: &Wanted, frame: &Frame) -> bool {
        let is_long = self.places.len() > MANY && frame.props.looker.playing;
        let is_but_later = |before: &Wanted| {
            let has_window = self.whole || before.window == wanted.window;
            has_window && before.is_but_earlier(wanted)
        };
        // What is under way is of a moment after what was drawn.
        let under_way = self.under_way.as_ref().map(|drawing| &drawing.wanted);
        is_long && under_way.or(self.drawn.as_ref()).is_some_and(is_but_later)
    }

    fn say(&mut self, frame: &Frame, run: &Run, caption: &HtmlElement) {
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
        if self.said.as_ref() != Some(&told) {
            caption.set_text_content(Some(&told));
            self.said = Some(told);
        }
    }
}

/// How many clients there are.
pub(crate) fn clients(world: &World) -> usize {
    (0..)
        .take_while(|&id| world.client(ClientId(id)).is_some())
        .count()
}

/// The operation of that number.
pub(crate) fn record(world: &World, number: u64) -> Option<&OperationRecord> {
    world
        .operations()
        .get(usize::try_from(number).ok()?.checked_sub(1)?)
}

/// What was asked, and what was answered: `get x → 1`.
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

/// An operation in words.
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
    // Of a compare-and-set, what it found is why it was not done.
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
