//! The diagram as a chart: when it is drawn, and what its pointer and keys reach.

use std::rc::Rc;

use flotilla_app::diagram::axis::AxisKey;
use flotilla_app::diagram::banners::banners;
use flotilla_app::diagram::lanes::LaneOrder;
use flotilla_app::diagram::replay::WindowReplay;
use flotilla_app::diagram::sequence::Sequence;
use flotilla_app::session::act::Act;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::{Deadline, DecisionAct};
use flotilla_explain::Explained;
use flotilla_raft::{MessageKind, Time};
use flotilla_simulator::metrics::{Metric, Metrics};
use flotilla_simulator::sim::Host;
use flotilla_text::i18n::paragraph;
use flotilla_timeline::spacetime::{DiagramContent, DiagramLine, LineEnd, SpaceTime};
use flotilla_timeline::{MarkKind, Timeline};
use web_sys::HtmlCanvasElement;

use super::lanes::{LaneGeometry, StretchItem};
use super::paint::DiagramPainter;
use super::store::{MILLIS, StretchCache};
use super::texts::SpaceTimeTexts;
use crate::ui::views::chart::{
    Chart, ChartChoice, ChartItem, DiagramScore, LISTED_MAX, NAMES, ROW_WIDTH, Viewport,
};
use crate::ui::widgets::arrows::Arrow;
use crate::ui::widgets::hooks::CLOCK;
use crate::ui::widgets::pen::Pen;
use crate::ui::widgets::point::Point;

/// While the run plays, the duration of the last quiet stretch is updated after so many milliseconds.
const DURATION_MILLIS: f64 = 250.0;

#[derive(Default)]
pub(super) struct Diagram {
    pub names: ServerNames,
    order: LaneOrder,
    store: StretchCache,
    replay: WindowReplay,
    duration_due: Option<Deadline>,
    /// The viewport of the last drawing, with the versions of `store` and `replay` and the number of lanes.
    drawn: (Viewport, [u64; 3]),
    /// `true` until the first window of a branch is laid out.
    is_opening: bool,
}

impl Diagram {
    fn lanes<'a>(&'a self, view: &'a Viewport) -> LaneGeometry<'a> {
        LaneGeometry::new(view, &self.order)
    }

    fn sequence(&self, view: &Viewport) -> Option<&Sequence> {
        match view.spaced {
            Some(_) => self.replay.sequence(),
            None => self.store.drawn(view),
        }
    }

    fn paint(&self, sequence: Option<&Sequence>, view: &Viewport, timeline: &Timeline, pen: &Pen) {
        let painter = DiagramPainter {
            pen,
            lanes: &self.lanes(view),
            branch: timeline.branch(),
            names: &self.names,
            pointed: self.find(view, highlighted(view)).map(|(_, item)| item),
        };
        painter.draw(sequence);
    }

    /// `None` if the headline's event has no label near the window.
    fn key_of_headline(&self, timeline: &Timeline) -> Option<AxisKey> {
        let Sequence { events, notes } = self.replay.sequence()?;
        let event = timeline.run().narration().event;
        let deed = notes
            .deeds
            .iter()
            .rfind(|deed| events.points()[deed.point].event == event)?;
        Some(deed.key)
    }

    fn describe(&self, sequence: &Sequence, point: usize, view: &Viewport) -> String {
        let text = self
            .names
            .in_sentence(&sequence.point_text(point), view.lang);
        SpaceTimeTexts::new(view.lang).at(sequence.notes.keys[point].at, &text)
    }

    fn find(&self, view: &Viewport, item: Option<ChartItem>) -> Option<(&Sequence, StretchItem)> {
        let item = item?;
        let sequence = self.sequence(view)?;
        let stretch = &sequence.events;
        let is_wanted = |&place: &StretchItem| identify(stretch, place) == item;
        let found = match item {
            ChartItem::Event(..) => (0..stretch.points().len())
                .map(StretchItem::Point)
                .find(is_wanted),
            _ => (0..stretch.lines().len())
                .map(StretchItem::Line)
                .find(is_wanted),
        };
        Some((sequence, found?))
    }
}

/// On the axis of events, time shows only in the place of the playhead.
fn looks_alike(drawn: &Viewport, view: &Viewport) -> bool {
    let playhead = |view: &Viewport| view.x_at(view.playhead_key()).round();
    match view.spaced {
        Some(_) => playhead(drawn) == playhead(view) && drawn.differs_only_in_time(view),
        None => drawn == view,
    }
}

/// Returns the pointed item, or else the selected message.
fn highlighted(view: &Viewport) -> Option<ChartItem> {
    let selected = view.selected.and_then(Selection::message);
    view.pointed().or(selected.map(ChartItem::Message))
}

fn identify(stretch: &SpaceTime, item: StretchItem) -> ChartItem {
    match item {
        StretchItem::Point(place) => {
            let point = &stretch.points()[place];
            ChartItem::Event(point.event, point.host)
        }
        StretchItem::Line(place) => match stretch.lines()[place] {
            DiagramLine {
                id,
                cargo: DiagramContent::Message { .. },
                ..
            } => ChartItem::Message(id),
            DiagramLine { id, .. } => ChartItem::Leg(id),
        },
    }
}

pub(super) fn selection_of(line: &DiagramLine) -> Selection {
    match line.cargo {
        DiagramContent::Message { .. } => Selection::Message(line.id),
        DiagramContent::Operation { number, .. } => Selection::Operation(number),
    }
}

/// An arrival selects its message, so that *Why* shows the receiver's decision. Clients and the proxy only pass
/// operations on, so their points select the operation.
fn selection_at(stretch: &SpaceTime, point: usize) -> Option<Selection> {
    let mut lines = stretch.lines().iter();
    if let Some(arrival) = lines
        .clone()
        .find(|line| line.end == LineEnd::Received(point))
    {
        return Some(selection_of(arrival));
    }

    match stretch.points()[point].host {
        Host::Node(node) => Some(Selection::Node(node)),
        Host::Proxy | Host::Client(_) => lines
            .find(|line| line.departure == Some(point))
            .map(selection_of),
    }
}

impl Chart for Diagram {
    fn end(&self, timeline: &Timeline, _: f64) -> f64 {
        timeline.branch().end().at.0 as f64
    }

    fn lay_out(&mut self, view: &mut Viewport, timeline: &Timeline) -> bool {
        let branch = timeline.branch();
        self.order = LaneOrder::of(branch);
        let content = |view: &Viewport| (view.branch, view.lang, view.spaced.is_some());
        if content(&self.drawn.0) != content(view) {
            self.store.clear();
            self.replay = WindowReplay::new(&self.names, view.lang);
            self.drawn.0 = view.clone();
            self.is_opening = true;
        }

        self.duration_due
            .take_if(|due| !view.playing || due.has_passed());
        self.replay.may_lag = self.duration_due.is_some();
        self.duration_due
            .get_or_insert_with(|| Deadline::after_ms(CLOCK, DURATION_MILLIS));

        let Some(window) = &mut view.spaced else {
            return self.store.work(branch, view, &self.names);
        };
        let deadline = Deadline::after_ms(CLOCK, MILLIS);
        if self.replay.work(branch, window, &|| deadline.has_passed()) {
            return true;
        }

        // A narrow window may not hold both the playhead and the event that the headline tells.
        if std::mem::take(&mut self.is_opening) && !view.playing {
            window.wanted = self.key_of_headline(timeline);
        }
        false
    }

    fn height(&self, view: &Viewport, _: &Timeline) -> f64 {
        self.lanes(view).least_height()
    }

    fn listed(&self, view: &Viewport, timeline: &Timeline) -> Vec<String> {
        let Some(sequence) = self.sequence(view) else {
            return Vec::new();
        };
        let texts = SpaceTimeTexts::new(view.lang);
        let banners = banners(
            timeline.branch(),
            view.times(),
            &sequence.notes.network_changes,
            view.lang,
        );
        let mut lines = Vec::from_iter(
            banners
                .iter()
                .map(|banner| (banner.key, texts.at(banner.key.at, &banner.label.text))),
        );

        for deed in self.lanes(view).deeds(sequence).rev().take(LISTED_MAX) {
            lines.push((deed.key, self.describe(sequence, deed.point, view)));
        }
        lines.sort_by_key(|line| line.0);
        lines.into_iter().map(|line| line.1).collect()
    }

    fn update(&mut self, view: &Viewport, timeline: &Timeline, canvas: &HtmlCanvasElement) {
        let (drawn, drawn_version) = &self.drawn;
        let version = [
            self.store.version,
            self.replay.version(),
            self.lanes(view).count as u64,
        ];
        if *drawn_version == version && looks_alike(drawn, view) {
            return;
        }

        self.drawn = (view.clone(), version);
        view.draw_on(canvas, true, &mut |pen| self.draw(view, timeline, pen));
    }

    fn draw(&self, view: &Viewport, timeline: &Timeline, pen: &Pen) {
        let sequence = self.sequence(view);
        if view.spaced.is_some() && sequence.is_none() {
            // The replay has not made an axis yet.
            return;
        }
        self.paint(sequence, view, timeline, pen);
    }

    fn height_in_score(&self, view: &Viewport, _: &Timeline) -> f64 {
        self.lanes(view).height_in_score()
    }

    /// The window's replay is too short for this. A new one can also keep its labels away from the ends of the rows.
    fn draw_score(&self, score: &DiagramScore, timeline: &Timeline) -> Time {
        let (sequence, axis) = self.replay.in_rows(
            timeline.branch(),
            score.until(),
            ROW_WIDTH,
            score.rows_max(),
        );
        let starts = (0..)
            .map(|row| f64::from(row) * ROW_WIDTH)
            .take_while(|&start| start < axis.width());
        let rows = Vec::from_iter(starts.map(|start| start..start + ROW_WIDTH));
        let from = score.on_axis(&Rc::new(axis), &rows, &|row| {
            self.paint(Some(&sequence), row, timeline, score.pen)
        });
        from.max(sequence.events.begin())
    }

    fn gap(&self, view: &Viewport, timeline: &Timeline) -> Option<&'static str> {
        timeline.run().world().coverage()?;
        let branch = timeline.branch();
        let cells = Metrics::cell(branch.end().at) + 1;
        let sent = branch
            .metrics()
            .increase(Metric::Sent(MessageKind::AppendEntries), 0, cells);
        let lacks_them = sent == 0
            && branch
                .marks()
                .iter()
                .any(|mark| mark.kind == MarkKind::Leader);
        lacks_them.then(|| SpaceTimeTexts::new(view.lang).no_append_entries())
    }

    fn caption(&self, view: &Viewport, timeline: &Timeline) -> String {
        let texts = SpaceTimeTexts::new(view.lang);
        match self.find(view, view.pointed()) {
            Some((sequence, StretchItem::Point(place))) => self.describe(sequence, place, view),
            Some((sequence, StretchItem::Line(place))) => {
                let line = &sequence.events.lines()[place];
                let ended = line.ended(sequence.events.points()).unwrap_or_default();
                let text = self
                    .names
                    .in_sentence(&sequence.line_text(place), view.lang);
                let times = match line.end {
                    LineEnd::Received(_) => texts.received(line.sent, ended),
                    LineEnd::Lost(..) => texts.lost(line.sent, ended),
                    LineEnd::UnderWay => texts.under_way(line.sent),
                };
                paragraph([text, times], view.lang)
            }
            None if view.spaced.is_some() && self.replay.sequence().is_none() => {
                texts.preparing().to_owned()
            }
            None if self.store.is_dense(view) => texts.dense().to_owned(),
            None if let Some(gap) = self.gap(view, timeline) => gap.to_owned(),
            None if view.end > 0.0 => texts.hint().to_owned(),
            None => texts.nothing().to_owned(),
        }
    }

    fn item_at(&self, view: &Viewport, at: Point, reach: f64) -> Option<ChartItem> {
        let sequence = self.sequence(view)?;
        let item = self.lanes(view).item_at(sequence, at, reach)?;
        Some(identify(&sequence.events, item))
    }

    /// Left and right lead along a lane, or with Shift along a message. Up and down lead to the nearest visible point
    /// of another lane. The cursor starts at the last visible point before the playhead.
    fn step(
        &self,
        view: &Viewport,
        _: &Timeline,
        arrow: Arrow,
        with_shift: bool,
    ) -> Option<ChartItem> {
        let sequence = self.sequence(view)?;
        let stretch = &sequence.events;
        let lanes = self.lanes(view);
        let points = stretch.points();
        let lines = stretch.lines().iter().zip(&sequence.notes.lines);
        let mut lines = lines
            .filter(|(_, note)| note.is_news || view.spaced.is_none())
            .map(|(line, _)| line);

        let reachable = lanes.points(sequence);
        let is_reachable = |place: &usize| reachable.binary_search(place).is_ok();
        let visible = view.visible(points, |point| point.at).filter(is_reachable);
        let Some((_, StretchItem::Point(here))) = self.find(view, view.cursor) else {
            let past = visible
                .clone()
                .rfind(|&place| points[place].at.0 as f64 <= view.now);
            return Some(identify(
                stretch,
                StretchItem::Point(past.or(visible.min())?),
            ));
        };

        let rows_down = |place: usize| {
            lanes.row(points[place].host) as isize - lanes.row(points[here].host) as isize
        };
        let is_in_lane = |&place: &usize| rows_down(place) == 0 && is_reachable(&place);
        let next = match (arrow, with_shift) {
            (Arrow::Left, false) => (0..here).rfind(is_in_lane),
            (Arrow::Right, false) => (here + 1..points.len()).find(is_in_lane),
            (Arrow::Left, true) => {
                lines
                    .find(|line| line.end == LineEnd::Received(here))?
                    .departure
            }
            (Arrow::Right, true) => lines.find_map(|line| match line.end {
                LineEnd::Received(receipt) if line.departure == Some(here) => Some(receipt),
                _ => None,
            }),
            _ => {
                let direction = if arrow == Arrow::Up { -1 } else { 1 };
                let beyond = visible.filter(|&place| rows_down(place).signum() == direction);
                beyond.min_by_key(|&place| {
                    (
                        rows_down(place).abs(),
                        points[place].at.0.abs_diff(points[here].at.0),
                    )
                })
            }
        };
        Some(identify(stretch, StretchItem::Point(next?)))
    }

    fn place(&self, view: &Viewport, _: &Timeline, item: ChartItem) -> Option<(AxisKey, f64)> {
        let (Sequence { events, notes }, item) = self.find(view, Some(item))?;
        let (key, host) = match item {
            StretchItem::Point(place) => (notes.keys[place], events.points()[place].host),
            StretchItem::Line(place) => (notes.lines[place].sent, events.lines()[place].from),
        };
        Some((key, self.lanes(view).y_of(host)))
    }

    fn choose(&self, view: &Viewport, _: &Timeline, at: Option<Point>) -> ChartChoice {
        match (self.find(view, view.cursor), at) {
            (Some((Sequence { events, .. }, StretchItem::Point(place))), _) => {
                let point = &events.points()[place];
                let visit = DecisionAct::Visit(point.event, point.host);
                (selection_at(events, place), Some(Act::Decide(visit)))
            }
            (Some((Sequence { events, .. }, StretchItem::Line(place))), _) => {
                // A message can be inspected only during its flight.
                let line = &events.lines()[place];
                let last = line.ended(events.points()).unwrap_or(line.due);
                let time = at.map_or(line.sent, |at| view.time(at.x));
                let time = time.min(Time(last.0.saturating_sub(1))).max(line.sent);
                (Some(selection_of(line)), Some(Act::Seek(time)))
            }
            (None, Some(at)) if at.x < NAMES => {
                (self.lanes(view).node_at(at.y).map(Selection::Node), None)
            }
            (None, Some(at)) => (
                None,
                (at.x <= view.x(view.end)).then(|| Act::Seek(view.time(at.x))),
            ),
            (None, None) => (None, None),
        }
    }
}
