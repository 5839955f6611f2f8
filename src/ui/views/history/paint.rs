//! Draws the clients' lanes and their operations, all at once or a few in each frame.

use std::cell::RefCell;
use std::rc::Rc;

use flotilla_app::diagram::axis::AxisKey;
use flotilla_app::diagram::history::HistoryLayout;
use flotilla_app::diagram::order::{EvidenceArrow, HistoryEvidence};
use flotilla_app::diagram::rows::client_rows;
use flotilla_explain::Run;
use flotilla_raft::Time;
use flotilla_simulator::sim::kv::ClientId;
use flotilla_simulator::sim::{OperationRecord, World};

use super::arrow::draw_arrow;
use super::bar::{BarPainter, FONT, LETTER};
use super::misfit;
use crate::ui::views::chart::{AXIS, DURATIONS, LABEL_FONT, LabelRow, NAMES, Viewport, banner};
use crate::ui::widgets::pen::{Anchor, Pen};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::text::cut;

/// The height of a lane in true time, and on the axis of events.
const LANE: f64 = 32.0;
const TALL_LANE: f64 = 54.0;
const DRAWN_MAX: usize = 4_000;
const FIGURE_LANES_MAX: usize = 3;

/// The place of a drawn operation.
pub(super) struct OperationPlace {
    pub number: u64,
    /// The left and right ends.
    pub x: (f64, f64),
    /// The middle of its lane.
    pub y: f64,
}

impl OperationPlace {
    /// The horizontal distance from `x`, which is 0 between the ends.
    pub fn distance(&self, x: f64) -> f64 {
        let (left, right) = self.x;
        (left - x).max(x - right).max(0.0)
    }
}

#[derive(Clone, Default)]
pub(super) struct HistoryContent {
    /// Only operations on this key are shown; empty shows all.
    pub key: Rc<str>,
    pub evidence: Rc<HistoryEvidence>,
    /// `None` in true time, where each client has one lane.
    pub layout: Option<Rc<HistoryLayout>>,
}

impl HistoryContent {
    pub const fn pitch(&self) -> f64 {
        if self.layout.is_some() {
            TALL_LANE
        } else {
            LANE
        }
    }

    pub fn rows(&self, world: &World) -> Vec<Option<ClientId>> {
        match &self.layout {
            Some(layout) => layout.rows.clone(),
            None => client_rows(&self.evidence, world)
                .into_iter()
                .map(Some)
                .collect(),
        }
    }

    pub fn row(&self, record: &OperationRecord, rows: &[Option<ClientId>]) -> Option<usize> {
        match &self.layout {
            Some(layout) => Some(layout.bar(record.number)?.row),
            None => rows
                .iter()
                .position(|&client| client == Some(record.client)),
        }
    }

    /// Returns the middle of a lane.
    pub fn y(&self, view: &Viewport, row: usize) -> f64 {
        AXIS + (row as f64 + 0.5) * self.pitch() - view.scrolled
    }

    pub fn height(&self, world: &World) -> f64 {
        AXIS + self.rows(world).len() as f64 * self.pitch() + self.foot()
    }

    const fn foot(&self) -> f64 {
        if self.layout.is_some() {
            DURATIONS
        } else {
            0.0
        }
    }

    fn bottom(&self, view: &Viewport, world: &World) -> f64 {
        (self.height(world) - view.scrolled).min(view.size.1) - self.foot()
    }
}

pub(super) struct HistoryDrawing {
    content: HistoryContent,
    pub view: Viewport,
    pub places: Vec<OperationPlace>,
    /// `true` if the window holds more than [`DRAWN_MAX`] operations.
    pub is_dense: bool,
    /// The numbers of the operations that remain to be drawn, the next one last.
    remaining: Vec<u64>,
    /// `true` if a label that is longer than its bar stands beside it. Otherwise it is left out.
    has_whole_labels: bool,
}

/// Draws the few operations of a figure of a chapter, and returns the height that they take.
pub(crate) fn draw_in_figure(pen: &Pen, view: &Viewport, run: &Run) -> f64 {
    let content = HistoryContent {
        evidence: Rc::new(HistoryEvidence::of_violation(run)),
        ..HistoryContent::default()
    };
    // The second lane has its room before its client asks, so that nothing moves.
    let lanes = content.rows(run.world()).len().clamp(2, FIGURE_LANES_MAX);
    let mut view = view.clone();
    view.size.1 = AXIS + lanes as f64 * LANE;

    pen.transformed(Point::default(), 0.0, &|| {
        pen.clip_to(view.size);
        let mut drawing = HistoryDrawing::begin(&view, run, &content, pen);
        drawing.has_whole_labels = true;
        drawing.go_on(run, usize::MAX, pen);
    });
    view.size.1
}

/// Numbers the visible operations of a figure in an order that explains their replies, on the upper edges of their bars.
pub(crate) fn draw_instants(pen: &Pen, view: &Viewport, run: &Run) {
    let content = HistoryContent::default();
    let mut instants = HistoryEvidence::of(run).instants(run.world());
    instants.retain(|&(_, at)| (NAMES..view.size.0).contains(&view.x_of(at)));

    for (position, (record, at)) in (1_u32..).zip(instants) {
        let row = content
            .row(record, &content.rows(run.world()))
            .filter(|&row| row < FIGURE_LANES_MAX);
        if let Some(row) = row {
            let point = Point::new(view.x_of(at), content.y(view, row) - 12.0);
            pen.circle(point, 7.0).fill(&pen.theme.ink);
            pen.write(&position.to_string(), point, LABEL_FONT, &pen.theme.panel);
        }
    }
}

/// The x at which the axis of events begins.
fn origin(view: &Viewport) -> f64 {
    view.left() - view.spaced.as_ref().map_or(0.0, |spaced| spaced.left)
}

fn is_in_view(view: &Viewport, y: f64) -> bool {
    y > AXIS - LANE && y < view.size.1 + LANE
}

impl HistoryDrawing {
    /// Draws everything below the operations.
    pub fn begin(view: &Viewport, run: &Run, content: &HistoryContent, pen: &Pen) -> Self {
        let mut drawing = Self {
            content: content.clone(),
            view: view.clone(),
            places: Vec::new(),
            is_dense: false,
            has_whole_labels: false,
            remaining: Vec::new(),
        };

        let bottom = content.bottom(view, run.world());
        draw_lanes(pen, view, content, run.world());
        match &content.layout {
            Some(layout) => drawing.begin_on_event_axis(layout, bottom, pen),
            None => drawing.begin_in_true_time(run, bottom, pen),
        }
        drawing
    }

    fn begin_on_event_axis(&mut self, layout: &HistoryLayout, bottom: f64, pen: &Pen) {
        let view = &self.view;
        let origin = origin(view);
        view.clipped(pen, 0.0, &|| {
            view.quiet_bands(pen, AXIS, bottom);
            let mut row = LabelRow::between(view.left() - 4.0, view.size.0);
            for (x, label) in &layout.banners {
                if (0.0..view.size.0).contains(&(origin + x)) {
                    banner(pen, label, Point::new(origin + x, 9.0), bottom, &mut row);
                }
            }
        });

        for bar in &layout.bars {
            let right = bar.point.map_or(bar.x.end, |(_, x)| x.max(bar.x.end));
            if origin + right > view.left() && origin + bar.x.start < view.size.0 {
                self.remaining.push(bar.number);
            }
        }
    }

    fn begin_in_true_time(&mut self, run: &Run, bottom: f64, pen: &Pen) {
        let view = &self.view;
        view.axis(pen, bottom);
        if let Some(misfit) = misfit(run) {
            shade_linearizable_part(pen, view, misfit.at, bottom);
        }

        let from = Time(view.window.from as u64);
        let until = Time(view.window.until().min(view.now) as u64);
        let key = Some(&*self.content.key).filter(|key| !key.is_empty());
        let all = run.world().operations_between(from, until, key, DRAWN_MAX);
        self.is_dense = all.more;
        self.remaining = all.found.iter().rev().map(|record| record.number).collect();
    }

    /// Also for an operation outside the window. `None` if the filter or the layout leaves it out.
    fn place_of(&self, number: u64, world: &World) -> Option<OperationPlace> {
        let Self { view, content, .. } = self;
        let record = world.operation(number)?;
        if !content.key.is_empty() && **record.operation.key() != *content.key {
            return None;
        }

        let x = match &content.layout {
            Some(layout) => {
                let x = &layout.bar(number)?.x;
                (origin(view) + x.start, origin(view) + x.end)
            }
            None => (
                view.x_of(record.began?),
                view.x_of(record.ended.unwrap_or(world.now())),
            ),
        };
        let y = content.y(view, content.row(record, &content.rows(world))?);
        Some(OperationPlace { number, x, y })
    }

    fn arrow_ends(&self, arrow: &EvidenceArrow, world: &World) -> Option<[Point; 2]> {
        let later = self.place_of(arrow.to, world)?;
        let from = match arrow.from {
            Some(number) => {
                let earlier = self.place_of(number, world)?;
                Point::new(earlier.x.1, earlier.y)
            }
            None => Point::new(self.view.x_at(AxisKey::default()), later.y),
        };
        Some([from, Point::new(later.x.0, later.y)])
    }

    fn draw_arrows(&self, world: &World, pen: &Pen) {
        for arrow in self.content.evidence.arrows(self.view.lang) {
            let Some([from, to]) = self.arrow_ends(&arrow, world) else {
                continue;
            };

            // The arrow passes other bars of its target's lane on the edge of that lane.
            let is_blocked = self.places.iter().any(|place| {
                place.y == to.y
                    && place.x.1 > from.x
                    && place.x.1 <= to.x
                    && Some(place.number) != arrow.from
            });
            let aside = if is_blocked {
                self.content.pitch() / 2.0
            } else {
                0.0
            };
            draw_arrow(
                pen,
                &arrow,
                [from, to],
                to.y + aside.copysign(from.y - to.y),
            );
        }
    }

    /// Draws at most `most` more operations, and after the last one the arrows and the playhead.
    pub fn go_on(&mut self, run: &Run, most: usize, pen: &Pen) {
        let postponed = self.remaining.len().saturating_sub(most);
        let numbers = self.remaining.split_off(postponed);

        let view = &self.view;
        let rows = self.content.rows(run.world());
        let framed = self.content.evidence.framed();
        let places = RefCell::new(&mut self.places);
        view.clipped(pen, AXIS - 4.0, &|| {
            for &number in numbers.iter().rev() {
                let Some(record) = run.world().operation(number) else {
                    continue;
                };
                let content = &self.content;
                let y = content.y(view, content.row(record, &rows).unwrap_or_default());
                if !is_in_view(view, y) {
                    continue;
                }

                let is_blamed = framed.contains(&number);
                let painter = BarPainter {
                    pen,
                    view,
                    run,
                    record,
                    y,
                    is_blamed,
                };
                let x = match content
                    .layout
                    .as_ref()
                    .and_then(|layout| layout.bar(number))
                {
                    Some(bar) => painter.on_event_axis(bar, origin(view)),
                    None => painter.in_true_time(self.has_whole_labels),
                };
                places.borrow_mut().push(OperationPlace { number, x, y });
            }
        });

        if self.is_complete() {
            // Whole labels take the room between the bars.
            if !self.has_whole_labels {
                view.clipped(pen, AXIS - 4.0, &|| self.draw_arrows(run.world(), pen));
            }
            self.view
                .playhead(pen, self.content.bottom(&self.view, run.world()));
        }
    }

    pub fn is_complete(&self) -> bool {
        self.remaining.is_empty()
    }
}

/// Shades a broken history up to the moment at which it broke, and draws a line there.
fn shade_linearizable_part(pen: &Pen, view: &Viewport, until: Time, bottom: f64) {
    let x = view.x_of(until).min(view.size.0);
    if x > NAMES {
        let theme = pen.theme;
        let height = bottom - AXIS;
        pen.faint(0.12, &|| {
            pen.block(Point::new(NAMES, AXIS), (x - NAMES, height), &theme.muted);
        });
        pen.block(Point::new(x.round() - 1.0, AXIS), (2.0, height), &theme.bad);
    }
}

/// Draws each client's name, and a line under its lane. Requests without `beside` need neither.
fn draw_lanes(pen: &Pen, view: &Viewport, content: &HistoryContent, world: &World) {
    let theme = pen.theme;
    for (row, client) in content.rows(world).into_iter().enumerate() {
        let y = content.y(view, row);
        if let Some(name) = client.and_then(|client| world.sender_name(client))
            && is_in_view(view, y)
        {
            let name = cut(&name, ((NAMES - 8.0) / LETTER) as usize);
            pen.write_at(Anchor::Start, &name, Point::new(0.0, y), FONT, &theme.ink);
            let below = Point::new(0.0, (y + content.pitch() / 2.0).round() - 1.0);
            pen.block(below, (view.size.0, 1.0), &theme.hairline);
        }
    }
}
