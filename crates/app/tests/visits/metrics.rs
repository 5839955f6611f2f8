//! Compares each point of *Metrics* with the exported events of its run.

use std::ops::Range;
use std::rc::Rc;

use flotilla_app::session::act::Act;
use flotilla_app::session::view::MetricsView;
use flotilla_explain::export::{Exporter, Format};
use flotilla_raft::{MessageKind, Span, Time};
use flotilla_simulator::metrics::{CELL, Metric};
use flotilla_simulator::scenario::BareRun;
use flotilla_simulator::sim::Stream;
use serde_json::Value;
use test_support::{at_millis, scenario, seeds, watch};

use crate::browser::Tab;

const PAUSED_FOLLOWERS: &str = r#"title = "Followers pause for a second"
until = "8s"
step = [
    { at = "1s", load = { clients = 4, rate = 60, writes = 0.6, until = "7s" } },
    { at = "5s", pause = "followers" },
    { at = "6s", resume = "all" },
]"#;

/// The exported happenings of a run, with their times.
struct Happenings(Vec<(Time, Value)>);

impl Happenings {
    fn of(text: &str, end: Time) -> Self {
        let mut exported = String::new();
        let mut exporter = Exporter::new(Format::JsonLines);
        watch(&mut BareRun::of(scenario(text)), end, |world| {
            exporter.event(world, &mut exported)
        });

        let mut all = Vec::new();
        for line in exported.lines() {
            let event: Value = serde_json::from_str(line).unwrap();
            let at = Time(event["at_us"].as_u64().unwrap());
            let happenings = event["happenings"].as_array().unwrap().iter();
            all.extend(happenings.map(|happening| (at, happening.clone())));
        }
        Self(all)
    }

    fn within(&self, times: &Range<Time>) -> impl Iterator<Item = &Value> {
        let [first, after] =
            [times.start, times.end].map(|at| self.0.partition_point(|(other, _)| *other < at));
        self.0[first..after].iter().map(|(_, happening)| happening)
    }

    fn count(&self, times: &Range<Time>, fits: impl Fn(&Value) -> bool) -> u32 {
        self.within(times)
            .filter(|happening| fits(happening))
            .count() as u32
    }

    fn committed_before(&self, at: Time) -> u32 {
        let earlier = Time::ZERO..at;
        let commits = self
            .within(&earlier)
            .filter(|it| it["rule"] == "LeaderCommit");
        commits
            .map(|it| it["new"].as_u64().unwrap() as u32)
            .max()
            .unwrap_or(0)
    }
}

fn is_saved_write(happening: &Value) -> bool {
    happening["step"] == "ok" && happening["verb"] != "get"
}

fn view_of(text: &str, end: Time, zoom: Option<(Time, Time)>) -> Rc<MetricsView> {
    let mut tab = Tab::new();
    tab.drop_file("run.toml", text);
    tab.act(Act::Halt);
    let session = tab.app.session();
    session.run_until(end);
    session.look_at_metrics(zoom);

    let mut views = std::iter::repeat_with(|| session.metrics());
    views.find(|view| view.complete).unwrap()
}

fn assert_bin_matches(view: &MetricsView, place: usize, events: &Happenings) {
    let bin = &view.bins[place];
    let is_at_end = view.until(place) == view.end;
    let times = view.begin(place)..view.until(place) + Span(is_at_end.into());
    let count = |key: &str, value: &str| events.count(&times, |it| it[key] == value);

    let saved = events.count(&times, is_saved_write);
    assert_eq!(bin.saved_writes, saved, "{times:?}");
    if let Some(rate) = view.per_second(place, bin.saved_writes) {
        let seconds = view.until(place).since(times.start).0 as f64 / 1e6;
        assert!(
            (rate * seconds - f64::from(saved)).abs() < 1e-6,
            "{times:?}"
        );
    }

    let committed = events.committed_before(times.end) - events.committed_before(times.start);
    assert_eq!(bin.increase(Metric::Committed), committed, "{times:?}");
    assert_eq!(
        bin.increase(Metric::Failed),
        count("step", "failed"),
        "{times:?}"
    );
    assert_eq!(
        bin.increase(Metric::Lost),
        count("what", "lost"),
        "{times:?}"
    );
    for kind in MessageKind::ALL {
        let sent = events.count(&times, |it| {
            it["what"] == "sent" && it["kind"] == kind.name()
        });
        assert_eq!(bin.increase(Metric::Sent(kind)), sent, "{kind} {times:?}");
    }

    let so_far = Time::ZERO..times.end;
    let asked = events.count(&so_far, |it| it["step"] == "asked");
    let ended = events.count(&so_far, |it| it["latency_us"].is_u64());
    assert_eq!(bin.value(Metric::Waiting), asked - ended, "{times:?}");

    let replies = events.within(&times).filter(|it| it["step"] != "failed");
    let slowest = replies.filter_map(|it| it["latency_us"].as_u64()).max();
    let shown = bin.operation.map(|waits| u64::from(waits.longest.micros));
    assert!(
        shown == slowest || is_at_end && shown > slowest,
        "{times:?}"
    );
}

/// Returns the number of standstills that are wide enough to see.
fn assert_standstills_are_empty(view: &MetricsView, events: &Happenings) -> usize {
    let mut visible = 0;
    for period in &view.standstill_periods {
        let last_reply = events
            .0
            .iter()
            .rfind(|(at, it)| *at < period.end && is_saved_write(it));
        let begin = last_reply.map_or(period.start, |&(at, _)| at.max(period.start));
        if period.end.since(begin) < Span(view.usual_bin.0 / 8) + CELL * 3 {
            continue;
        }

        // The metrics know a time only to the cell.
        visible += 1;
        let quiet = begin + CELL..Time(period.end.0 - CELL.0);
        for (place, bin) in view.bins.iter().enumerate() {
            if view.begin(place) < quiet.end && view.until(place) > quiet.start {
                assert_eq!(
                    (bin.saved_writes, bin.increase(Metric::Committed)),
                    (0, 0),
                    "{period:?}"
                );
            }
        }
    }
    visible
}

#[test]
fn no_write_is_confirmed_while_the_followers_pause() {
    let view = view_of(PAUSED_FOLLOWERS, at_millis(8_000), None);
    let rate_at = |millis| {
        let place = view.place(at_millis(millis));
        view.per_second(place, view.bins[place].saved_writes)
            .unwrap()
    };
    assert!((5_040..6_000).all(|millis| rate_at(millis) == 0.0));
    assert!(rate_at(4_900) > 0.0 && rate_at(6_100) > 0.0);
}

#[test]
fn each_point_matches_the_exported_events() {
    let mut standstills = 0;
    for seed in 1..=seeds(60) {
        let mut random = Stream::new(seed, "metrics", 0);
        let end = at_millis(1_500 + random.below(20_000));
        let from = Time(random.below(end.0));
        let zoom =
            (seed % 3 == 0).then_some((from, from + Span::from_millis(200 + random.below(3_000))));
        let text = format!(
            r#"title = "Faults"
seed = {seed}
until = "30s"
step = [
    {{ load = {{}} }},
    {{ chaos = {{ until = "30s" }} }},
    {{ every = "700ms", times = 30, request = {{ put = "x", value = "1", node = "S1" }} }},
]"#
        );

        let view = view_of(&text, end, zoom);
        let events = Happenings::of(&text, view.end);
        let last = view.bins.len() - 1;
        assert!(view.begin(0) <= view.from && view.until(last) >= view.axis.min(view.end));
        for place in 0..=last {
            assert!(place == last || view.until(place) == view.begin(place + 1));
            assert_bin_matches(&view, place, &events);
        }
        standstills += assert_standstills_are_empty(&view, &events);
    }
    assert!(standstills > 0);
}
