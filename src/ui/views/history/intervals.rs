//! The history as a chart: when it is drawn, and what its pointer and keys reach.

use std::rc::Rc;

use flotilla_app::diagram::axis::AxisKey;
use flotilla_app::diagram::history::{HistoryLayout, command_with_result, outcome};
use flotilla_app::diagram::order::{HistoryEvidence, call_key, reply_key};
use flotilla_app::session::RunId;
use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_explain::{Explained, Run};
use flotilla_raft::Time;
use flotilla_simulator::sim::{OperationRecord, OutcomeCounts, World};
use flotilla_text::i18n::{Lang, list};
use flotilla_timeline::{BranchId, Timeline};
use web_sys::HtmlCanvasElement;

use super::paint::{HistoryContent, HistoryDrawing, OperationPlace};
use super::texts::HistoryTexts;
use crate::ui::views::chart::{AXIS, Chart, ChartChoice, ChartItem, LISTED_MAX, Viewport};
use crate::ui::widgets::arrows::Arrow;
use crate::ui::widgets::dom;
use crate::ui::widgets::pen::{Pen, canvas_context};
use crate::ui::widgets::point::Point;

/// While playing, a history with more operations than `MANY` hardly changes between frames. It is redrawn only every
/// `SHOWN_MS`, out of sight and `PER_FRAME` operations at a time.
const MANY: usize = 500;
const SHOWN_MS: f64 = 150.0;
const PER_FRAME: usize = 250;

/// The layout is made again when any of this changes.
#[derive(Clone, Copy, PartialEq)]
struct LayoutBasis {
    branch: Option<(RunId, BranchId)>,
    lang: Lang,
    outcomes: OutcomeCounts,
    steps: usize,
    /// While the run plays, only an event with a headline counts.
    event: u64,
}

impl LayoutBasis {
    fn of(view: &Viewport, run: &Run) -> Self {
        Self {
            branch: view.branch,
            lang: view.lang,
            outcomes: run.world().tally(),
            steps: run.steps_taken(),
            event: if view.playing {
                run.narration().event
            } else {
                run.world().events()
            },
        }
    }
}

#[derive(Default)]
pub(super) struct Intervals {
    content: HistoryContent,
    basis: Option<LayoutBasis>,
    shown: Option<HistoryDrawing>,
    /// The wall time of the last drawing in ms.
    shown_at: f64,
    /// A drawing that takes several frames, and its canvas.
    next: Option<HistoryDrawing>,
    off_screen: Option<HtmlCanvasElement>,
}

impl Intervals {
    pub fn show(&mut self, key: &Rc<str>, evidence: &Rc<HistoryEvidence>) {
        if self.content.key != *key || self.content.evidence != *evidence {
            self.content.key = key.clone();
            self.content.evidence = evidence.clone();
            self.basis = None;
            self.shown = None;
        }
    }

    fn places(&self) -> &[OperationPlace] {
        self.shown.as_ref().map_or(&[], |shown| &shown.places)
    }

    fn drawing(&self, view: &Viewport, run: &Run, pen: &Pen) -> HistoryDrawing {
        let mut drawing = HistoryDrawing::begin(view, run, &self.content, pen);
        drawing.go_on(run, usize::MAX, pen);
        drawing
    }

    /// Returns `true` for a long history in which only time has advanced since the last drawing.
    fn can_wait(&self, view: &Viewport) -> bool {
        let Some(shown) = &self.shown else {
            return false;
        };
        view.playing && shown.places.len() > MANY && shown.view.differs_only_in_time(view)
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
            let next =
                next.get_or_insert_with(|| HistoryDrawing::begin(view, run, &self.content, pen));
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

    /// The previous (`by` is -1) or next (1) operation that passes the filter. In true time, it is of the same client.
    fn next_in_lane<'w>(
        &self,
        world: &'w World,
        cursor: &OperationRecord,
        by: i64,
    ) -> Option<&'w OperationRecord> {
        let mut number = cursor.number;
        loop {
            let record = world.operation(number.checked_add_signed(by)?)?;
            let key = &self.content.key;
            let is_shown = key.is_empty() || **record.operation.key() == **key;
            if is_shown && (record.client == cursor.client || self.content.layout.is_some()) {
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
        let here = self
            .places()
            .iter()
            .find(|place| place.number == cursor.number)?;
        let beyond = self.places().iter().filter(|place| match arrow {
            Arrow::Up => place.y < here.y,
            _ => place.y > here.y,
        });
        let nearest = beyond.min_by_key(|place| {
            (
                (place.y - here.y).abs() as u64,
                place.distance(here.x.0) as u64,
            )
        })?;
        world.operation(nearest.number)
    }
}

impl Chart for Intervals {
    fn end(&self, _: &Timeline, now: f64) -> f64 {
        now
    }

    fn lay_out(&mut self, view: &mut Viewport, timeline: &Timeline) -> bool {
        let Some(mut window) = view.spaced.take() else {
            self.content.layout = None;
            view.is_unnamed = false;
            return false;
        };
        // The evidence can come a frame after the last reply, and its arrows lengthen the axis.
        let shows_end =
            window.wanted.is_none() && window.axis.width() <= window.left + window.width;
        let keeps_end = self.basis.is_none() && shows_end;
        // The history ends at the playhead.
        if keeps_end || window.wanted == Some(view.playhead_key()) {
            window.wanted = Some(AxisKey::new(Time(view.now as u64), u64::MAX));
        }

        let basis = LayoutBasis::of(view, timeline.run());
        let is_current = self.basis.replace(basis) == Some(basis) && self.shown.is_some();
        let anchor = window.anchor().at;
        let HistoryContent {
            key,
            evidence,
            layout,
        } = &mut self.content;
        layout.take_if(|layout| !is_current || !layout.serves(anchor, timeline.run().world()));
        if layout.is_none() {
            self.shown = None;
        }
        let layout = layout.get_or_insert_with(|| {
            Rc::new(HistoryLayout::new(
                timeline, evidence, anchor, key, view.lang,
            ))
        });

        view.is_unnamed = layout.rows.iter().all(Option::is_none);
        window.width = view.width();
        window.show(&layout.axis);
        window.overshoot = 0.0;
        view.spaced = Some(window);
        false
    }

    fn height(&self, _: &Viewport, timeline: &Timeline) -> f64 {
        self.content.height(timeline.run().world())
    }

    fn listed(&self, view: &Viewport, timeline: &Timeline) -> Vec<String> {
        let mut numbers = Vec::from_iter(self.places().iter().map(|place| place.number));
        numbers.sort();
        let latest = &numbers[numbers.len().saturating_sub(LISTED_MAX)..];

        let run = timeline.run();
        let records = latest
            .iter()
            .filter_map(|&number| run.world().operation(number));
        records
            .map(|record| {
                describe_operation(
                    record,
                    run,
                    &self.content.evidence,
                    HistoryTexts::new(view.lang),
                )
            })
            .collect()
    }

    fn update(&mut self, view: &Viewport, timeline: &Timeline, canvas: &HtmlCanvasElement) {
        // On the axis of events, time alone changes nothing.
        if view.spaced.is_some()
            && self
                .shown
                .as_ref()
                .is_some_and(|shown| shown.view.differs_only_in_time(view))
        {
            return;
        }

        if self.can_wait(view) {
            self.draw_gradually(view, timeline.run(), canvas);
        } else if self.shown.as_ref().is_none_or(|shown| shown.view != *view) {
            view.draw_on(canvas, true, &mut |pen| {
                self.shown = Some(self.drawing(view, timeline.run(), pen));
            });
            self.next = None;
            self.shown_at = js_sys::Date::now();
        }
    }

    fn draw(&self, view: &Viewport, timeline: &Timeline, pen: &Pen) {
        self.drawing(view, timeline.run(), pen);
    }

    fn caption(&self, view: &Viewport, timeline: &Timeline) -> String {
        let texts = HistoryTexts::new(view.lang);
        match record(timeline, view.pointed()) {
            Some(record) => {
                describe_operation(record, timeline.run(), &self.content.evidence, texts)
            }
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
            .filter(|place| y >= AXIS && (place.y - y).abs() <= self.content.pitch() / 2.0)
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

    fn place(
        &self,
        view: &Viewport,
        timeline: &Timeline,
        item: ChartItem,
    ) -> Option<(AxisKey, f64)> {
        let record = record(timeline, Some(item))?;
        let row = self
            .content
            .row(record, &self.content.rows(timeline.run().world()));
        let key = reply_key(record).unwrap_or_else(|| call_key(record));
        Some((key, self.content.y(view, row.unwrap_or_default())))
    }

    fn choose(&self, view: &Viewport, timeline: &Timeline, _: Option<Point>) -> ChartChoice {
        let Some(record) = record(timeline, view.cursor) else {
            return (None, None);
        };
        let selection = Selection::Operation(record.number);
        (Some(selection), Some(Act::Seek(last_moment(record))))
    }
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

fn describe_operation(
    record: &OperationRecord,
    run: &Run,
    evidence: &HistoryEvidence,
    texts: HistoryTexts,
) -> String {
    let sender = run.world().sender(record.number);
    let client = &sender.map_or("?".to_owned(), |sender| sender.label(texts.lang()));

    let mut outcome = vec![outcome(record, run, texts.lang()).text];
    if let Some(index) = evidence
        .order()
        .iter()
        .position(|&number| number == record.number)
    {
        outcome.push(texts.position(index + 1));
    }
    if evidence.blames(record.number) {
        outcome.push(texts.framed().to_owned());
    }

    let operation = command_with_result(record, texts.lang());
    let outcome = list(outcome, texts.lang());
    let began = record.began.unwrap_or(record.asked);
    match record.ended {
        Some(ended) => texts.ended(&operation, client, &outcome, began, ended),
        None => texts.pending(&operation, client, &outcome, began),
    }
}
