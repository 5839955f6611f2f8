//! The history as a chart: when it is drawn, and what its pointer and keys reach.

use std::rc::Rc;

use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::RequestFlaw;
use flotilla_raft::Time;
use flotilla_simulator::explain::wording::client_label;
use flotilla_simulator::scenario::Run;
use flotilla_simulator::sim::{OperationRecord, Outcome, World};
use flotilla_text::i18n::list;
use flotilla_timeline::Timeline;
use web_sys::HtmlCanvasElement;

use super::paint::{HistoryDrawing, LANE, OperationPlace, lane};
use super::texts::HistoryTexts;
use super::{label, misfit};
use crate::ui::views::chart::{AXIS, Chart, ChartChoice, ChartItem, Viewport};
use crate::ui::widgets::arrows::Arrow;
use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::FrameRequest;
use crate::ui::widgets::pen::{Pen, canvas_context};
use crate::ui::widgets::point::Point;

/// While playing, a history with more operations than `MANY` hardly changes between frames. It is redrawn only every
/// `SHOWN_MS`, out of sight and `PER_FRAME` operations at a time.
const MANY: usize = 500;
const SHOWN_MS: f64 = 150.0;
const PER_FRAME: usize = 250;

#[derive(Default)]
pub(super) struct Intervals {
    /// Only operations on this key are shown; empty shows all.
    key: Rc<str>,
    shown: Option<HistoryDrawing>,
    /// The wall time of the last drawing in ms.
    shown_at: f64,
    /// A drawing that takes several frames, and its canvas.
    next: Option<HistoryDrawing>,
    off_screen: Option<HtmlCanvasElement>,
}

impl Intervals {
    pub fn filter(&mut self, key: &Rc<str>) {
        if self.key != *key {
            self.key = key.clone();
            self.shown = None;
        }
    }

    fn places(&self) -> &[OperationPlace] {
        self.shown.as_ref().map_or(&[], |shown| &shown.places)
    }

    fn drawing(&self, view: &Viewport, run: &Run, pen: &Pen) -> HistoryDrawing {
        let mut drawing = HistoryDrawing::begin(view, run, &self.key, pen);
        drawing.go_on(run, usize::MAX, pen);
        drawing
    }

    /// Returns `true` for a long history in which only time has advanced since the last drawing.
    fn can_wait(&self, view: &Viewport) -> bool {
        let Some(shown) = &self.shown else {
            return false;
        };
        view.playing && shown.places.len() > MANY && differs_only_in_time(&shown.view, view)
    }

    /// Starts or continues a drawing out of sight. Copies it to `canvas` once it is complete.
    fn draw_gradually(
        &mut self,
        view: &Viewport,
        run: &Run,
        canvas: &HtmlCanvasElement,
    ) -> Option<()> {
        if self.next.is_none() && js_sys::Date::now() - self.shown_at < SHOWN_MS {
            return None;
        }

        self.off_screen = self.off_screen.take().or_else(dom::new_canvas);
        let off_screen = self.off_screen.as_ref()?;
        let next = &mut self.next;
        view.draw_on(off_screen, next.is_none(), &mut |pen| {
            let next = next.get_or_insert_with(|| HistoryDrawing::begin(view, run, &self.key, pen));
            next.go_on(run, PER_FRAME, pen);
        });

        self.shown = Some(self.next.take_if(|next| next.is_complete())?);
        self.shown_at = js_sys::Date::now();
        let (width, height) = view.canvas_size();
        let ctx = canvas_context(canvas, width, height)?;
        ctx.clear_rect(0.0, 0.0, width, height);
        ctx.draw_image_with_html_canvas_element_and_dw_and_dh(off_screen, 0.0, 0.0, width, height)
            .ok()
    }

    /// The same client's previous (`by` is -1) or next (1) operation that passes the filter.
    fn next_in_lane<'w>(
        &self,
        world: &'w World,
        cursor: &OperationRecord,
        by: i64,
    ) -> Option<&'w OperationRecord> {
        let mut number = cursor.number;
        loop {
            let record = world.operation(number.checked_add_signed(by)?)?;
            let is_shown = self.key.is_empty() || **record.operation.key() == *self.key;
            if record.client == cursor.client && is_shown {
                return Some(record);
            }
            number = record.number;
        }
    }

    /// A drawn operation above or below the cursor. Prefers the nearest lane, then the nearest time.
    fn nearest_in_other_lane<'w>(
        &self,
        world: &'w World,
        cursor: &OperationRecord,
        arrow: Arrow,
    ) -> Option<&'w OperationRecord> {
        self.places()
            .iter()
            .filter_map(|place| world.operation(place.number))
            .filter(|record| match arrow {
                Arrow::Up => record.client < cursor.client,
                _ => record.client > cursor.client,
            })
            .min_by_key(|record| {
                let lanes = record.client.0.abs_diff(cursor.client.0);
                (lanes, record.asked.0.abs_diff(cursor.asked.0))
            })
    }
}

impl Chart for Intervals {
    fn end(&self, _: &Timeline, now: f64) -> f64 {
        now
    }

    fn update(
        &mut self,
        view: &Viewport,
        timeline: &Timeline,
        canvas: &HtmlCanvasElement,
    ) -> FrameRequest {
        if self.can_wait(view) {
            self.draw_gradually(view, timeline.run(), canvas);
        } else if self.shown.as_ref().is_none_or(|shown| shown.view != *view) {
            view.draw_on(canvas, true, &mut |pen| {
                self.shown = Some(self.drawing(view, timeline.run(), pen));
            });
            self.next = None;
            self.shown_at = js_sys::Date::now();
        }
        FrameRequest::Rest
    }

    fn draw(&self, view: &Viewport, timeline: &Timeline, pen: &Pen) {
        self.drawing(view, timeline.run(), pen);
    }

    fn caption(&self, view: &Viewport, timeline: &Timeline) -> String {
        let texts = HistoryTexts::new(view.lang);
        match record(timeline, view.pointed()) {
            Some(record) => describe_operation(record, timeline.run(), texts),
            None if self.shown.as_ref().is_some_and(|shown| shown.is_dense) => {
                texts.dense().to_owned()
            }
            None => texts.hint().to_owned(),
        }
    }

    fn item_at(&self, _: &Viewport, Point { x, y }: Point, reach: f64) -> Option<ChartItem> {
        let nearest = self
            .places()
            .iter()
            .filter(|place| y >= AXIS && (place.y - y).abs() <= LANE / 2.0)
            .filter(|place| place.distance(x) <= reach)
            .min_by(|one, other| one.distance(x).total_cmp(&other.distance(x)))?;
        Some(ChartItem::Operation(nearest.number))
    }

    /// The cursor starts at the latest visible operation.
    fn step(
        &self,
        view: &Viewport,
        timeline: &Timeline,
        arrow: Arrow,
        _: bool,
    ) -> Option<ChartItem> {
        let Some(cursor) = record(timeline, view.cursor) else {
            let drawn = self.places().iter().map(|place| place.number);
            return drawn.max().map(ChartItem::Operation);
        };

        let world = timeline.run().world();
        let next = match arrow {
            Arrow::Left => self.next_in_lane(world, cursor, -1),
            Arrow::Right => self.next_in_lane(world, cursor, 1),
            _ => self.nearest_in_other_lane(world, cursor, arrow),
        };
        Some(ChartItem::Operation(next?.number))
    }

    fn place(&self, view: &Viewport, timeline: &Timeline, item: ChartItem) -> Option<Point> {
        let record = record(timeline, Some(item))?;
        Some(Point::new(
            view.x_of(last_moment(record)),
            lane(view, timeline.run().world(), record.client),
        ))
    }

    fn choose(&self, view: &Viewport, timeline: &Timeline, _: Option<Point>) -> ChartChoice {
        let Some(record) = record(timeline, view.cursor) else {
            return (None, None);
        };
        let selection = Selection::Operation(record.number);
        (Some(selection), Some(Act::Seek(last_moment(record))))
    }
}

fn differs_only_in_time(before: &Viewport, after: &Viewport) -> bool {
    let mut rewound = after.clone();
    rewound.now = before.now;
    rewound.end = before.end;
    rewound.ticks = before.ticks;
    if after.shows_all {
        rewound.window = before.window;
    }
    *before == rewound
}

fn record(timeline: &Timeline, item: Option<ChartItem>) -> Option<&OperationRecord> {
    match item? {
        ChartItem::Operation(number) => timeline.run().world().operation(number),
        _ => None,
    }
}

fn last_moment(record: &OperationRecord) -> Time {
    record.ended.or(record.began).unwrap_or(record.asked)
}

fn describe_operation(record: &OperationRecord, run: &Run, texts: HistoryTexts) -> String {
    let client = run.world().client(record.client);
    let client = &client_label(client.map_or("?", |client| client.name()), texts.lang());

    let mut outcome = vec![match &record.outcome {
        Outcome::Pending if record.began.is_none() => texts.queued(),
        Outcome::Pending => texts.waiting(),
        Outcome::Ok(_) => texts.done(),
        Outcome::Failed(_) => texts.failed(),
        Outcome::Unknown => texts.unknown(),
    }];
    match RequestFlaw::of(run, record.number) {
        Some(RequestFlaw::Stale) => outcome.push(texts.stale()),
        Some(RequestFlaw::Lost) => outcome.push(texts.lost()),
        None => {}
    }
    if misfit(run).is_some_and(|misfit| misfit.operation == record.number) {
        outcome.push(texts.does_not_fit());
    }

    let operation = label(record, texts.lang());
    let outcome = list(outcome, texts.lang());
    let began = record.began.unwrap_or(record.asked);
    match record.ended {
        Some(ended) => texts.ended(&operation, client, &outcome, began, ended),
        None => texts.pending(&operation, client, &outcome, began),
    }
}
