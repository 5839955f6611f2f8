//! Paints the history's lanes, operations and axis.

use std::cell::Cell;
use std::rc::Rc;

use web_sys::CanvasRenderingContext2d;

use super::drawing::DrawInputs;
use super::state::{AXIS, LANE, NAMES, label};
use crate::sim::{OperationRecord, Outcome};
use crate::ui::widgets::axis::{TIME, Window};
use crate::ui::widgets::theme::Theme;

/// The height of an operation in pixels.
const HEIGHT: f64 = 20.0;
/// The least width at which an operation can be seen and pressed.
const WIDTH_MIN: f64 = 3.0;
/// The width of a letter in the mono font.
const LETTER: f64 = 7.2;
/// The length of the dashed tail of an operation without an end.
const OPEN: f64 = 16.0;

#[derive(Clone, Copy)]
pub(crate) struct Emphasis {
    pub(crate) is_stale: bool,
    pub(crate) is_misfit: bool,
    pub(crate) is_selected: bool,
    pub(crate) is_pointed: bool,
}

impl Emphasis {
    const fn is_plain(self) -> bool {
        !(self.is_stale || self.is_misfit || self.is_selected || self.is_pointed)
    }
}

pub(crate) struct HistoryPainter<'a> {
    ctx: &'a CanvasRenderingContext2d,
    theme: &'a Rc<Theme>,
    size: (f64, f64),
    window: Window,
    /// The playhead in µs.
    now: f64,
    /// The current fill colour, while thin operations are drawn. Setting a colour costs more than
    /// filling with it.
    thin: Cell<Option<&'a str>>,
    /// Setting a font is the slowest call, so the painter remembers it.
    is_mono: Cell<bool>,
}

impl<'a> HistoryPainter<'a> {
    /// Assumes nothing about the context's state. The height covers the lanes of `clients`.
    pub(crate) fn new(
        ctx: &'a CanvasRenderingContext2d,
        inputs: &'a DrawInputs,
        clients: usize,
    ) -> Self {
        let (width, height) = inputs.size;
        let lanes = AXIS + clients as f64 * LANE - inputs.scrolled;
        Self {
            ctx,
            theme: &inputs.theme,
            size: (width, lanes.min(height)),
            window: inputs.window,
            now: inputs.now,
            thin: Cell::new(None),
            is_mono: Cell::new(false),
        }
    }

    fn x(&self, at: f64) -> f64 {
        let part = (at - self.window.from) / self.window.span;
        NAMES + part * (self.size.0 - NAMES)
    }

    fn set_mono(&self) {
        if !self.is_mono.replace(true) {
            self.ctx.set_font(&format!("12px {}", self.theme.mono));
        }
    }

    /// Paints the background. `fits` ends the linearizable part of a broken history.
    pub(crate) fn begin(&self, fits: Option<f64>) {
        let (ctx, (width, height)) = (self.ctx, self.size);
        ctx.set_text_baseline("alphabetic");
        ctx.set_text_align("left");
        let Some(fits) = fits else {
            return;
        };
        let to = self.x(fits).min(width);
        if to > NAMES {
            ctx.set_global_alpha(0.12);
            ctx.set_fill_style_str(&self.theme.muted);
            ctx.fill_rect(NAMES, AXIS, to - NAMES, height - AXIS);
            ctx.set_global_alpha(1.0);
            ctx.set_fill_style_str(&self.theme.bad);
            ctx.fill_rect(to.round() - 1.0, AXIS, 2.0, height - AXIS);
        }
    }

    /// Keeps operations out of the names and the axis.
    pub(crate) fn clip(&self) {
        let (ctx, (width, height)) = (self.ctx, self.size);
        ctx.begin_path();
        ctx.rect(NAMES - 4.0, AXIS - 4.0, width, height);
        ctx.clip();
    }

    /// Paints an operation and returns its left and right ends.
    pub(crate) fn operation(
        &self,
        record: &OperationRecord,
        y: f64,
        emphasis: Emphasis,
    ) -> (f64, f64) {
        let (ctx, theme) = (self.ctx, self.theme);
        let now = self.x(self.now);
        let asked = self.x(record.asked.0 as f64);
        let Some(began) = record.began else {
            return self.queued(asked, y, emphasis);
        };
        let from = self.x(began.0 as f64);
        let to = record.ended.map_or(now, |at| self.x(at.0 as f64));
        let to = to.max(from + WIDTH_MIN);
        let left = asked.max(NAMES);
        if to <= from + WIDTH_MIN && from - left < 1.0 && emphasis.is_plain() {
            self.thin(record, from, y);
            return (from, to);
        }
        self.thin.set(None);
        if from > left {
            // The line shows the wait for the client's previous operation.
            ctx.set_fill_style_str(&theme.muted);
            ctx.fill_rect(left, y - 0.5, from - left, 1.0);
        }
        let bad = emphasis.is_stale || emphasis.is_misfit;
        let accent = emphasis.is_selected || emphasis.is_pointed;
        ctx.set_stroke_style_str(match (accent, bad) {
            (true, _) => &theme.accent,
            (false, true) => &theme.bad,
            (false, false) => &theme.ink,
        });
        ctx.set_line_width(match (emphasis.is_misfit, accent) {
            (true, _) => 2.5,
            (false, true) => 2.0,
            (false, false) => 1.0,
        });
        let is_open = matches!(record.outcome, Outcome::Pending | Outcome::Unknown);
        self.fill(record, (from, to), y);
        self.outline((from, to), y, is_open);
        if emphasis.is_misfit {
            self.cross((from + to) / 2.0, y - HEIGHT / 2.0 - 3.0);
        } else if emphasis.is_stale {
            self.wedge((from + to) / 2.0, y - HEIGHT / 2.0 - 1.0);
        }
        self.label(record, (from.max(NAMES), to), y);
        (left.min(from), to + if is_open { OPEN } else { 0.0 })
    }

    /// Paints an operation that is too short for an outline.
    fn thin(&self, record: &OperationRecord, from: f64, y: f64) {
        let colour: &'a str = match record.operation.is_read() {
            true => &self.theme.muted,
            false => &self.theme.accent,
        };
        self.fill_thin(colour);
        self.ctx
            .fill_rect(from, y - HEIGHT / 2.0, WIDTH_MIN - 1.0, HEIGHT);
    }

    fn fill_thin(&self, colour: &'a str) {
        if self.thin.replace(Some(colour)) != Some(colour) {
            self.ctx.set_fill_style_str(colour);
        }
    }

    /// Paints a dot for an operation that still waits for the client's previous one.
    fn queued(&self, x: f64, y: f64, emphasis: Emphasis) -> (f64, f64) {
        let is_marked = emphasis.is_selected || emphasis.is_pointed;
        self.fill_thin(match is_marked {
            true => &self.theme.accent,
            false => &self.theme.muted,
        });
        let size = if is_marked { 4.0 } else { 3.0 };
        self.ctx
            .fill_rect(x - size / 2.0, y + HEIGHT / 2.0 + 1.0, size, size);
        (x - WIDTH_MIN, x + WIDTH_MIN)
    }

    /// A write is tinted, a read is plain, and a failed operation is hollow.
    fn fill(&self, record: &OperationRecord, (from, to): (f64, f64), y: f64) {
        let (ctx, theme) = (self.ctx, self.theme);
        if matches!(record.outcome, Outcome::Failed(_)) {
            return;
        }
        let fill = |colour: &str| {
            ctx.set_fill_style_str(colour);
            ctx.fill_rect(from, y - HEIGHT / 2.0, to - from, HEIGHT);
        };
        fill(&theme.paper);
        if !record.operation.is_read() {
            ctx.set_global_alpha(0.16);
            fill(&theme.accent);
            ctx.set_global_alpha(1.0);
        }
    }

    /// An operation without an end has dashes instead of a right side.
    fn outline(&self, (from, to): (f64, f64), y: f64, is_open: bool) {
        let ctx = self.ctx;
        let (top, bottom) = (y - HEIGHT / 2.0 + 0.5, y + HEIGHT / 2.0 - 0.5);
        let (from, to) = (from.max(-4.0), to.min(self.size.0 + 4.0));
        ctx.begin_path();
        if !is_open {
            ctx.rect(from, top, to - from, bottom - top);
            return ctx.stroke();
        }
        ctx.move_to(to, top);
        ctx.line_to(from, top);
        ctx.line_to(from, bottom);
        ctx.line_to(to, bottom);
        for dash in 0..3 {
            let x = to + 3.0 + 5.0 * f64::from(dash);
            for side in [top, bottom] {
                ctx.move_to(x, side);
                ctx.line_to(x + 2.5, side);
            }
        }
        ctx.stroke();
    }

    fn cross(&self, x: f64, y: f64) {
        let ctx = self.ctx;
        ctx.set_stroke_style_str(&self.theme.bad);
        ctx.set_line_width(2.0);
        ctx.begin_path();
        for (dx, dy) in [(4.0, 4.0), (4.0, -4.0)] {
            ctx.move_to(x - dx, y - dy);
            ctx.line_to(x + dx, y + dy);
        }
        ctx.stroke();
    }

    fn wedge(&self, x: f64, y: f64) {
        let ctx = self.ctx;
        ctx.set_fill_style_str(&self.theme.bad);
        ctx.begin_path();
        ctx.move_to(x - 4.0, y - 5.0);
        ctx.line_to(x + 4.0, y - 5.0);
        ctx.line_to(x, y + 1.0);
        ctx.fill();
    }

    /// Writes as much of the label as fits.
    fn label(&self, record: &OperationRecord, (from, to): (f64, f64), y: f64) {
        let room = ((to - from - 8.0) / LETTER).floor();
        if room < 3.0 {
            return;
        }
        let (room, label) = (room as usize, label(record));
        let (ctx, theme) = (self.ctx, self.theme);
        self.set_mono();
        ctx.set_fill_style_str(match record.outcome {
            Outcome::Failed(_) => &theme.muted,
            Outcome::Ok(_) | Outcome::Pending | Outcome::Unknown => &theme.ink,
        });
        let mut text: String = label.chars().take(room).collect();
        if text.len() < label.len() {
            text.pop();
            text.push('…');
        }
        // This cannot fail for numbers.
        let _ = ctx.fill_text(&text, from + 4.0, y + 4.0);
    }

    /// Paints the names, the axis and the playhead.
    pub(crate) fn end<'b>(&self, rows: impl Iterator<Item = (&'b str, f64)>) {
        let (ctx, theme, (width, height)) = (self.ctx, self.theme, self.size);
        // Restoring the clip has also reset the font.
        self.is_mono.set(false);
        self.set_mono();
        ctx.set_fill_style_str(&theme.ink);
        let most = ((NAMES - 8.0) / LETTER) as usize;
        for (name, y) in rows.filter(|&(_, y)| y > AXIS - LANE && y < height + LANE) {
            let mut name: String = name.chars().take(most + 1).collect();
            if name.chars().count() > most {
                name.truncate(name.char_indices().nth(most - 1).map_or(0, |(at, _)| at));
                name.push('…');
            }
            // This cannot fail for numbers.
            let _ = ctx.fill_text(&name, 0.0, y + 4.0);
            ctx.set_global_alpha(0.15);
            ctx.fill_rect(0.0, (y + LANE / 2.0).round() - 1.0, width, 1.0);
            ctx.set_global_alpha(1.0);
        }
        self.axis();
        let x = self.x(self.now).round() + 0.5;
        if x >= NAMES && x <= width {
            ctx.set_fill_style_str(&theme.ink);
            ctx.fill_rect(x - 0.75, AXIS - 4.0, 1.5, height - AXIS + 4.0);
        }
    }

    fn axis(&self) {
        let (ctx, theme, (width, height)) = (self.ctx, self.theme, self.size);

        ctx.set_font(&format!("12px {}", theme.sans));
        ctx.set_fill_style_str(&theme.muted);
        for (at, label) in self.window.ticks(width - NAMES) {
            let x = self.x(at).round();
            ctx.set_global_alpha(0.25);
            ctx.fill_rect(x, 4.0, 1.0, height - 4.0);
            ctx.set_global_alpha(1.0);
            if x + TIME < width {
                // This cannot fail for numbers.
                let _ = ctx.fill_text(&label, x + 4.0, 14.0);
            }
        }
    }
}
