//! The visible part of a chart, and the axis and the playhead that every chart has.

use std::ops::RangeInclusive;
use std::rc::Rc;

use flotilla_app::diagram::axis::AxisKey;
use flotilla_app::diagram::window::AxisWindow;
use flotilla_app::session::RunId;
use flotilla_app::session::selection::Selection;
use flotilla_raft::Time;
use flotilla_text::i18n::{Lang, with_decimal_sign};
use flotilla_timeline::BranchId;
use web_sys::HtmlCanvasElement;

use super::{ChartItem, LABEL_FONT};
use crate::ui::widgets::axis::{Window, ZOOM};
use crate::ui::widgets::pen::{Anchor, Font, Pen, canvas_context};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::theme::Theme;

/// The width of the lanes' names, and the height of the row of times.
pub(crate) const NAMES: f64 = 64.0;
pub(crate) const AXIS: f64 = 22.0;
/// The height of the row in which quiet bands have their durations.
pub(crate) const DURATIONS: f64 = 16.0;
/// The width that a time's label needs.
const LABEL: f64 = 52.0;

/// Everything that a drawing depends on, so an equal viewport needs no new drawing. Lengths are in pixels of the
/// drawing, which are larger on a projector. Times are in µs.
#[derive(Clone, PartialEq, Default)]
pub(crate) struct Viewport {
    pub size: (f64, f64),
    /// The distance by which the lanes are scrolled up.
    pub scrolled: f64,
    /// The natural logarithm of the factor by which a pinch has magnified the drawing.
    pub pinched: f64,
    pub hides_playhead: bool,
    pub theme: Rc<Theme>,
    pub lang: Lang,
    /// The window in true time.
    pub window: Window,
    /// The window on the axis of events; `None` in true time.
    pub spaced: Option<AxisWindow>,
    /// `true` if no lane has a name, so that the window begins at the left edge.
    pub is_unnamed: bool,
    /// `true` while the window grows with the run.
    pub shows_all: bool,
    pub branch: Option<(RunId, BranchId)>,
    /// The ticks of the playhead and of the branch's end. An act changes them while time stands.
    pub ticks: [u64; 2],
    pub now: f64,
    /// The last time that the chart shows.
    pub end: f64,
    pub hovered: Option<ChartItem>,
    /// The item that the arrows or the last press chose.
    pub cursor: Option<ChartItem>,
    pub selected: Option<Selection>,
    pub playing: bool,
}

impl Viewport {
    pub fn pointed(&self) -> Option<ChartItem> {
        self.hovered.or(self.cursor)
    }

    pub fn differs_only_in_time(&self, later: &Self) -> bool {
        let mut rewound = later.clone();
        rewound.now = self.now;
        rewound.end = self.end;
        rewound.ticks = self.ticks;
        if later.shows_all {
            rewound.window = self.window;
        }
        *self == rewound
    }

    /// Returns the x at which the window begins.
    pub const fn left(&self) -> f64 {
        if self.is_unnamed { 0.0 } else { NAMES }
    }

    /// Returns the width of the window.
    pub fn width(&self) -> f64 {
        (self.size.0 - self.left()).max(1.0)
    }

    /// Returns the x after all events of this time.
    pub fn x(&self, micros: f64) -> f64 {
        self.x_of(Time(micros as u64))
    }

    pub fn x_of(&self, at: Time) -> f64 {
        self.x_at(AxisKey::new(at, u64::MAX))
    }

    pub fn x_at(&self, key: AxisKey) -> f64 {
        let x = match &self.spaced {
            Some(spaced) => spaced.x(key),
            None => (key.at.0 as f64 - self.window.from) / self.window.span * self.width(),
        };
        self.left() + x
    }

    pub fn time(&self, x: f64) -> Time {
        let x = x - self.left();
        match &self.spaced {
            Some(spaced) => spaced.axis.time(spaced.left + x),
            None => Time((self.window.from + x / self.width() * self.window.span) as u64),
        }
    }

    pub fn times(&self) -> RangeInclusive<Time> {
        self.time(self.left())..=self.time(self.size.0)
    }

    pub const fn playhead_key(&self) -> AxisKey {
        AxisKey::new(Time(self.now as u64), self.ticks[0])
    }

    /// Moves by a fraction of the window.
    pub fn pan(&mut self, part: f64) {
        match &mut self.spaced {
            Some(spaced) => spaced.scroll(part * spaced.width),
            None => self.window.pan(part, self.end),
        }
    }

    pub fn reveal(&mut self, key: AxisKey) {
        match &mut self.spaced {
            Some(spaced) => spaced.wanted = Some(key),
            None => self.window.reveal(key.at.0 as f64, self.end),
        }
    }

    /// Returns the indices of the `items` in the window. The items are in order of their times.
    pub fn visible<T>(&self, items: &[T], time: fn(&T) -> Time) -> std::ops::Range<usize> {
        let times = self.times();
        let first = items.partition_point(|item| time(item) < *times.start());
        first..items.partition_point(|item| time(item) <= *times.end())
    }

    /// CSS pixels per pixel of the drawing.
    pub fn scale(&self) -> f64 {
        self.theme.figure * self.pinched.exp()
    }

    /// Shows `times` as much of the axis of events. The event at `x` stays in place.
    pub fn pinch(&mut self, times: f64, x: f64) {
        let before = self.scale();
        self.pinched = (self.pinched - times.ln()).clamp(ZOOM.ln(), -ZOOM.ln());
        let growth = before / self.scale();
        self.size = (self.size.0 * growth, self.size.1 * growth);
        self.scrolled *= growth;

        let width = self.width();
        if let Some(spaced) = &mut self.spaced {
            spaced.width = width;
            spaced.scroll(x - x * growth);
        }
    }

    /// Returns the size in CSS pixels.
    pub fn canvas_size(&self) -> (f64, f64) {
        let (width, height) = self.size;
        (width * self.scale(), height * self.scale())
    }

    /// Draws in pixels of the drawing, on top of the canvas's content unless `clears`.
    pub fn draw_on(&self, canvas: &HtmlCanvasElement, clears: bool, draw: &mut dyn FnMut(&Pen)) {
        let (width, height) = self.canvas_size();
        if let Some(ctx) = canvas_context(canvas, width, height) {
            if clears {
                ctx.clear_rect(0.0, 0.0, width, height);
            }
            let pen = Pen::new(&ctx, &self.theme);
            pen.magnify(self.scale());
            draw(&pen);
        }
    }

    /// Keeps `draw` out of the names.
    pub fn clipped(&self, pen: &Pen, top: f64, draw: &dyn Fn()) {
        pen.transformed(Point::default(), 0.0, &|| {
            let size = (self.width() + 4.0, self.size.1 - top);
            pen.rectangle(Point::new(self.left() - 4.0, top), size)
                .clip();
            draw();
        });
    }

    /// In true time, draws the times, each with a hairline down to `bottom`.
    pub fn axis(&self, pen: &Pen, bottom: f64) {
        if self.spaced.is_some() {
            return;
        }

        let muted = &pen.theme.muted;
        for (at, label) in self.window.ticks(self.width()) {
            let label = with_decimal_sign(label, self.lang);
            let x = self.x(at).round();
            pen.faint(0.15, &|| {
                pen.block(Point::new(x, 4.0), (1.0, bottom - 4.0), muted);
            });
            if x + LABEL < self.size.0 {
                let at = Point::new(x + 4.0, 9.0);
                pen.write_at(Anchor::Start, &label, at, Font::Plain(12.0), muted);
            }
        }
    }

    /// On the axis of events, draws the folded stretches with their durations below.
    pub fn quiet_bands(&self, pen: &Pen, top: f64, bottom: f64) {
        let Some(spaced) = &self.spaced else { return };
        for band in spaced.axis.bands() {
            let x = self.left() + band.x.start.midpoint(band.x.end) - spaced.left;
            if !(self.left()..self.size.0).contains(&x) {
                continue;
            }

            let size = (band.x.end - band.x.start, bottom - top);
            pen.faint(0.8, &|| {
                _ = pen
                    .rounded(Point::new(x, top.midpoint(bottom)), size, 6.0)
                    .fill(&pen.theme.paper)
            });

            // A cut number would be a wrong one.
            let half = band.duration.width / 2.0;
            let x = x.max(self.left() + half - 4.0).min(self.size.0 - half);
            let below = Point::new(x, bottom + DURATIONS / 2.0);
            pen.write(&band.duration.text, below, LABEL_FONT, &pen.theme.muted);
        }
    }

    pub fn playhead(&self, pen: &Pen, bottom: f64) {
        if !self.hides_playhead && self.spaced.is_none() && self.window.contains(self.now) {
            let top = Point::new(self.x(self.now).round() - 1.0, AXIS - 4.0);
            pen.block(top, (2.0, bottom - top.y), &pen.theme.ink);
        }
    }
}

/// Draws a triangle that points down at `tip`.
pub(crate) fn wedge(pen: &Pen, tip: Point, colour: &str) {
    let corners = [(-4.0, -7.0), (4.0, -7.0), (0.0, 0.0)];
    pen.shape(tip, 1.0, corners).close().fill(colour);
}

/// Returns the two strokes of an ×.
pub(crate) fn cross(at: Point) -> [[Point; 2]; 2] {
    [4.0, -4.0].map(|down| [at.moved(-4.0, -down), at.moved(4.0, down)])
}
