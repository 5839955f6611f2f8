//! Puts the operations of the clients on an axis: a bar for each, with room for its command, its outcome and its point.

use std::ops::Range;
use std::rc::Rc;

use flotilla_explain::Run;
use flotilla_explain::facts::MissingResult;
use flotilla_explain::wording::Rounded;
pub use flotilla_explain::wording::command_with_result;
use flotilla_raft::{NodeId, Time};
use flotilla_simulator::sim::kv::ClientId;
use flotilla_simulator::sim::{OperationRecord, Outcome, World};
use flotilla_text::i18n::{Lang, catalogue, list, width_in_letters};
use flotilla_timeline::Timeline;

use super::axis::{AxisKey, EventAxis, Room, Track};
use super::banners::{Banner, steps_within};
use super::lettering::{Emphasis, Lettering, shortened};
use super::order::{EvidenceArrow, HistoryEvidence, RANKS, call_key, reply_key, unseen_commit};
use super::rows::bar_rows;
use crate::session::view::RequestFlaw;

/// So many operations are laid out on each side of the anchor. A filter looks at `SEARCHED` to find them.
const AROUND: usize = 150;
const SEARCHED: usize = 20_000;
/// In pixels: a letter of a command, the space before it, and a numbered point.
const COMMAND_LETTER: f64 = 8.0;
pub const PADDING: f64 = 10.0;
pub const POINT_WIDTH: f64 = 20.0;
/// The least distance of a call or an action from the event before it.
const APART: f64 = 24.0;

catalogue! {
    pub OutcomeTexts {
        saved_by(server: NodeId): "saved by {server}";
        /// The server that has replied to a read.
        read_from(server: NodeId): "from {server}";
        stale: "stale";
        lost: "lost" as "a write";
        waiting: "waiting for a reply";
        queued: "waiting for the client's previous operation";
        no_reply: "no reply";
        /// A server's reply to a write that it can no longer commit.
        cannot_confirm: "cannot confirm";
        unknown: "outcome unknown";
        failed: "failed";
        done: "done";
        /// On an arrow from a write to a later read.
        ended_before: "ended before";
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct OperationBar {
    pub number: u64,
    pub row: usize,
    pub x: Range<f64>,
    pub command: String,
    pub outcome: Lettering,
    /// The operation's position in the order, from 1, and the x at which it takes effect.
    pub point: Option<(usize, f64)>,
}

impl OperationBar {
    pub fn text_width(&self) -> f64 {
        let command = COMMAND_LETTER * width_in_letters(&self.command) as f64;
        command.max(self.outcome.width) + 1.5 * PADDING
    }
}

#[derive(Clone, PartialEq, Default, Debug)]
pub struct HistoryLayout {
    pub axis: Rc<EventAxis>,
    pub bars: Vec<OperationBar>,
    /// The client of each row. Requests without `beside` share rows that have none.
    pub rows: Vec<Option<ClientId>>,
    pub banners: Vec<(f64, Lettering)>,
    /// The number of operations before the anchor.
    middle: usize,
}

/// The events of the diagram, with the index of their bar or banner. Of those with one key, points come first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum BarEvent {
    Point { position: usize, bar: usize },
    Call(usize),
    Reply(usize),
    Action(usize),
}

impl HistoryLayout {
    /// Lays out the operations around `anchor`, up to the playhead. An empty `key` stands for all keys.
    pub fn new(
        timeline: &Timeline,
        evidence: &HistoryEvidence,
        anchor: Time,
        key: &str,
        lang: Lang,
    ) -> Self {
        let run = timeline.run();
        let records = records_around(run.world(), anchor, key);
        let Some(first) = records.first() else {
            return Self::default();
        };
        let first_call = call_key(first).at;
        let since = if first.number == 1 {
            Time::ZERO
        } else {
            first_call
        };
        let banners = actions(timeline, since, lang);
        let begin = banners
            .first()
            .map_or(first_call, |banner| banner.key.at.min(first_call));

        let mut events = points(&records, evidence.order(), run);
        for (bar, record) in records.iter().enumerate() {
            events.push((call_key(record), BarEvent::Call(bar)));
            events.extend(reply_key(record).map(|key| (key, BarEvent::Reply(bar))));
        }
        for (index, banner) in banners.iter().enumerate() {
            events.push((banner.key, BarEvent::Action(index)));
        }
        events.sort();

        let mut layout = Self {
            middle: asked_by(anchor, run.world()),
            ..Self::default()
        };
        layout.add_bars(&records, &events, evidence, run, lang);
        let mut axis = EventAxis::starting_at(begin);
        layout.place(&mut axis, &events, &banners, &evidence.arrows(lang), lang);

        let end = axis.place(AxisKey::new(run.world().now(), u64::MAX), axis.width(), &[]);
        for bar in &mut layout.bars {
            bar.x.end = bar.x.end.min(end);
        }
        layout.axis = Rc::new(axis);
        layout
    }

    fn add_bars(
        &mut self,
        records: &[&OperationRecord],
        events: &[(AxisKey, BarEvent)],
        evidence: &HistoryEvidence,
        run: &Run,
        lang: Lang,
    ) {
        for record in records {
            let mut outcome = outcome(record, run, lang);
            if outcome.emphasis == Emphasis::Success && evidence.blames(record.number) {
                outcome.emphasis = Emphasis::Plain;
            }
            self.bars.push(OperationBar {
                number: record.number,
                row: 0,
                x: 0.0..f64::MAX,
                command: shortened(&command_with_result(record, lang)),
                outcome,
                point: None,
            });
        }

        let never = AxisKey::new(Time(u64::MAX), 0);
        let mut extents = Vec::from_iter(
            records
                .iter()
                .map(|record| call_key(record)..reply_key(record).unwrap_or(never)),
        );
        for &(key, event) in events {
            if let BarEvent::Point { bar, .. } = event {
                extents[bar].end = extents[bar].end.max(key);
            }
        }

        for row in bar_rows(records, &extents, evidence, run) {
            for bar in row.bars {
                self.bars[bar].row = self.rows.len();
            }
            self.rows.push(row.client);
        }
    }

    fn place(
        &mut self,
        axis: &mut EventAxis,
        events: &[(AxisKey, BarEvent)],
        banners: &[Banner],
        arrows: &[EvidenceArrow],
        lang: Lang,
    ) {
        let mut open_bars = 0;
        for &(key, event) in events {
            if open_bars == 0 {
                axis.fold(key.at, lang);
            }

            match event {
                BarEvent::Call(bar) => {
                    let least = self.after_arrow(&self.bars[bar], arrows);
                    let bar = &mut self.bars[bar];
                    let room = Room {
                        track: Track::Lane(bar.row),
                        left: 4.0,
                        right: bar.text_width(),
                    };
                    bar.x.start = axis.place(key, least.max(axis.last_x() + APART), &[room]);
                    open_bars += 1;
                }
                BarEvent::Point { position, bar } => {
                    let bar = &mut self.bars[bar];
                    let room = Room::around(Track::Lane(bar.row), POINT_WIDTH + 6.0);
                    bar.point = Some((position, axis.place(key, 0.0, &[room])));
                }
                BarEvent::Reply(bar) => {
                    let bar = &mut self.bars[bar];
                    bar.x.end = axis.place(key, 0.0, &[Room::after(Track::Lane(bar.row), 4.0)]);
                    open_bars -= 1;
                }
                BarEvent::Action(index) => {
                    let x = axis.place(key, axis.last_x() + APART, &[banners[index].room()]);
                    self.banners.push((x, banners[index].label.clone()));
                }
            }
        }
    }

    /// The least x at which a bar leaves room for the arrow that points at it.
    fn after_arrow(&self, target: &OperationBar, arrows: &[EvidenceArrow]) -> f64 {
        let Some(arrow) = arrows.iter().find(|arrow| arrow.to == target.number) else {
            return 0.0;
        };
        let before = self
            .bars
            .iter()
            .filter(|bar| bar.row == target.row || Some(bar.number) == arrow.from);
        let ends = before.map(|bar| bar.x.end).filter(|&end| end < f64::MAX);
        ends.fold(0.0, f64::max) + arrow.room()
    }

    /// `true` if enough operations are laid out around this anchor, too.
    pub fn serves(&self, anchor: Time, world: &World) -> bool {
        self.middle.abs_diff(asked_by(anchor, world)) <= AROUND / 8
    }

    pub fn bar(&self, number: u64) -> Option<&OperationBar> {
        self.bars.iter().find(|bar| bar.number == number)
    }
}

fn asked_by(at: Time, world: &World) -> usize {
    world
        .operations()
        .partition_point(|record| record.asked <= at)
}

/// The operations that were sent, in the order of their calls.
fn records_around<'w>(world: &'w World, anchor: Time, key: &str) -> Vec<&'w OperationRecord> {
    let all = world.operations();
    let middle = asked_by(anchor, world);
    let is_shown = |record: &&OperationRecord| {
        record.began.is_some() && (key.is_empty() || **record.operation.key() == *key)
    };
    let shown = |index| all.get(index).filter(is_shown);

    let earlier = (0..middle)
        .rev()
        .take(SEARCHED)
        .filter_map(shown)
        .take(AROUND);
    let later = (middle..all.len())
        .take(SEARCHED)
        .filter_map(shown)
        .take(AROUND);
    let open = world.operations_between(anchor, anchor, None, AROUND).found;

    let mut records = Vec::from_iter(
        earlier
            .chain(later)
            .chain(open.into_iter().filter(is_shown)),
    );
    records.sort_by_key(|record| call_key(record));
    records.dedup_by_key(|record| record.number);
    records
}

/// Each point stands as late as the order allows, and inside its bar if it can. That of a write without a reply stands as
/// near to its commit as the order allows.
fn points(records: &[&OperationRecord], order: &[u64], run: &Run) -> Vec<(AxisKey, BarEvent)> {
    let bar_of = |number: &u64| records.iter().position(|record| record.number == *number);
    let mut points = Vec::new();
    let mut latest = None;
    for (index, number) in order.iter().enumerate().rev() {
        let Some(bar) = bar_of(number) else {
            continue;
        };

        let calls = order[..=index]
            .iter()
            .filter_map(bar_of)
            .map(|bar| call_key(records[bar]));
        let last_call = calls.max().unwrap_or_default();
        let earliest = AxisKey::new(last_call.at, last_call.rank + 1);
        let wanted = match unseen_commit(records[bar], run) {
            Some(commit) => Some(commit.max(earliest)),
            None => reply_key(records[bar]).filter(|&reply| reply >= earliest),
        };
        latest = latest.into_iter().chain(wanted).min();
        points.extend(latest.map(|key| {
            (
                key,
                BarEvent::Point {
                    position: index + 1,
                    bar,
                },
            )
        }));
    }
    points
}

/// The actions up to the playhead. Each ranks after the operations that were asked before it.
fn actions(timeline: &Timeline, begin: Time, lang: Lang) -> Vec<Banner> {
    let branch = timeline.branch();
    let run = timeline.run();
    let steps = steps_within(branch, &(begin..=run.world().now()));

    let mut banners = Vec::new();
    for together in steps.chunk_by(|one, next| one.at == next.at) {
        let records = run.world().operations();
        let mut asked = records.partition_point(|record| record.asked < together[0].at) as u64;
        for step in together.iter().filter(|step| step.tick <= run.ticks()) {
            if let Some(mut banner) = Banner::of_step(branch, step, lang) {
                banner.key.rank = RANKS * asked + 2;
                banners.push(banner);
            } else if branch.script().steps[step.step].verb.operation().is_some() {
                asked += 1;
            }
        }
    }
    banners
}

impl OutcomeTexts {
    pub(super) fn missing(self, result: MissingResult) -> &'static str {
        match result {
            MissingResult::Awaited => self.waiting(),
            MissingResult::NoReply => self.no_reply(),
            MissingResult::ReplyWithoutResult
            | MissingResult::ServerCrashed
            | MissingResult::GivenUp => self.unknown(),
        }
    }
}

/// For example `saved by S1, 22 ms`.
pub fn outcome(record: &OperationRecord, run: &Run, lang: Lang) -> Lettering {
    let texts = OutcomeTexts::new(lang);
    Lettering::plain(match MissingResult::of(record, run.world()) {
        Some(MissingResult::Awaited) if record.began.is_none() => texts.queued(),
        Some(missing) => texts.missing(missing),
        None if matches!(record.outcome, Outcome::Failed(_)) => texts.failed(),
        None => return reply(record, run, texts),
    })
}

fn reply(record: &OperationRecord, run: &Run, texts: OutcomeTexts) -> Lettering {
    let source = match record.answered_by {
        Some(server) if record.operation.is_read() => texts.read_from(server),
        Some(server) => texts.saved_by(server),
        None => texts.done().to_owned(),
    };
    let latency = record.waited().unwrap_or_default().rounded_in(texts.lang());
    let (remark, emphasis) = match RequestFlaw::of(run, record.number) {
        Some(RequestFlaw::Stale) => (texts.stale(), Emphasis::Harm),
        Some(RequestFlaw::Lost) => (texts.lost(), Emphasis::Harm),
        None => (&*latency, Emphasis::Success),
    };
    Lettering::new(list([&*source, remark], texts.lang()), emphasis)
}
