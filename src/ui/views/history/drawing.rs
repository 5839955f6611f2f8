//! Draws the history, either at once or a few operations per frame.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use super::paint::{Emphasis, HistoryPainter};
use super::state::{AXIS, LANE, OperationPlace, clients, record};
use super::texts::HistoryTexts;
use crate::check::{Linearizability, NotLinearizable};
use crate::kv::ClientId;
use crate::raft::Time;
use crate::scenario::Run;
use crate::ui::session::selection::Selection;
use crate::ui::session::view::Still;
use crate::ui::widgets::axis::{Window, context};
use crate::ui::widgets::theme::Theme;

const DRAWN_MAX: usize = 4_000;

/// Everything that a drawing depends on. Equal inputs need no new drawing.
#[derive(Clone, PartialEq)]
pub(crate) struct DrawInputs {
    pub(crate) size: (f64, f64),
    pub(crate) theme: Rc<Theme>,
    pub(crate) texts: HistoryTexts,
    pub(crate) key: Rc<str>,
    pub(crate) scrolled: f64,
    pub(crate) window: Window,
    pub(crate) still: Still,
    pub(crate) now: f64,
    pub(crate) pointed: Option<u64>,
    pub(crate) selected: Option<Selection>,
}

impl DrawInputs {
    /// Returns `true` if `later` differs only in the time and the window.
    pub(crate) fn differs_only_in_time(&self, later: &Self) -> bool {
        let now = Self {
            window: self.window,
            still: self.still,
            now: self.now,
            ..later.clone()
        };
        *self == now
    }

    /// Returns the y of the middle of a client's lane.
    fn lane(&self, client: ClientId) -> f64 {
        AXIS + (f64::from(client.0) + 0.5) * LANE - self.scrolled
    }

    /// Returns the canvas's context, resizing the canvas if needed.
    pub(crate) fn context(&self, canvas: &HtmlCanvasElement) -> Option<CanvasRenderingContext2d> {
        context(canvas, self.size, self.theme.figure)
    }
}

/// A drawing in progress.
pub(crate) struct HistoryDrawing {
    pub(crate) inputs: DrawInputs,
    pub(crate) places: Vec<OperationPlace>,
    /// `true` if the window holds more than [`DRAWN_MAX`] operations.
    pub(crate) is_dense: bool,
    pub(crate) ctx: CanvasRenderingContext2d,
    /// The numbers of the remaining operations, the next one last.
    left: Vec<u64>,
}

impl HistoryDrawing {
    pub(crate) fn of_all(inputs: DrawInputs, run: &Run, ctx: CanvasRenderingContext2d) -> Self {
        let mut drawing = Self::begin(inputs, run, ctx);
        drawing.go_on(run, usize::MAX);
        drawing
    }

    pub(crate) fn begin(inputs: DrawInputs, run: &Run, ctx: CanvasRenderingContext2d) -> Self {
        let broken = broken(run).map(|broken| broken.at.0 as f64);
        ctx.clear_rect(0.0, 0.0, inputs.size.0, inputs.size.1);
        HistoryPainter::new(&ctx, &inputs, clients(run.world())).begin(broken);
        let DrawInputs { window, now, .. } = inputs;
        let from = Time(window.from.max(0.0) as u64);
        let until = Time(window.until().min(now).max(0.0) as u64);
        let key = Some(&*inputs.key).filter(|key| !key.is_empty());
        let all = run.world().operations_between(from, until, key, DRAWN_MAX);
        let left = all.found.iter().rev().map(|record| record.number).collect();
        Self {
            inputs,
            places: Vec::new(),
            is_dense: all.more,
            ctx,
            left,
        }
    }

    /// Draws at most `most` more operations. Returns `true` when none remain.
    pub(crate) fn go_on(&mut self, run: &Run, most: usize) -> bool {
        let painter = HistoryPainter::new(&self.ctx, &self.inputs, clients(run.world()));
        let now = self.left.split_off(self.left.len().saturating_sub(most));
        self.ctx.save();
        painter.clip();
        for number in now.into_iter().rev() {
            self.places
                .extend(operation(&painter, &self.inputs, run, number));
        }
        self.ctx.restore();
        if self.left.is_empty() {
            let world = run.world();
            let rows = (0..clients(world)).map(|row| {
                let client = ClientId(row as u32);
                let name = world.client(client).map_or("?", |client| client.name());
                (name, self.inputs.lane(client))
            });
            painter.end(rows);
        }
        self.left.is_empty()
    }

    /// Copies an off-screen drawing to the visible canvas.
    pub(crate) fn show_on(&self, canvas: &HtmlCanvasElement) {
        if let Some((ctx, drawn)) = self.inputs.context(canvas).zip(self.ctx.canvas()) {
            let (width, height) = self.inputs.size;
            ctx.clear_rect(0.0, 0.0, width, height);
            // This fails only for a canvas without a size.
            let _ = ctx
                .draw_image_with_html_canvas_element_and_dw_and_dh(&drawn, 0.0, 0.0, width, height);
        }
    }
}

/// Draws an operation and returns its place, unless its lane is out of view.
fn operation(
    painter: &HistoryPainter,
    inputs: &DrawInputs,
    run: &Run,
    number: u64,
) -> Option<OperationPlace> {
    let record = record(run.world(), number)?;
    let y = inputs.lane(record.client);
    if y < AXIS - LANE || y > inputs.size.1 + LANE {
        return None;
    }
    let emphasis = Emphasis {
        is_stale: run.monitor().stale_reads().contains(&number),
        is_misfit: broken(run).is_some_and(|broken| broken.operation == number),
        is_selected: inputs.selected == Some(Selection::Operation(number)),
        is_pointed: inputs.pointed == Some(number),
    };
    let x = painter.operation(record, y, emphasis);
    Some(OperationPlace { number, x, y })
}

fn broken(run: &Run) -> Option<&NotLinearizable> {
    match run.monitor().linearizability() {
        Linearizability::Broken(broken) => Some(broken),
        Linearizability::Holds | Linearizability::Undecided { .. } => None,
    }
}

pub(crate) fn off_screen(canvas: &HtmlCanvasElement) -> Option<HtmlCanvasElement> {
    let canvas = canvas.owner_document()?.create_element("canvas");
    canvas.ok()?.dyn_into().ok()
}
