//! Compares the space-time diagram of a stretch with a walk through the whole run. It must have
//! every message with its fate.

use std::collections::BTreeMap;

use flotilla_explain::Run;
use flotilla_raft::Time;
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::{Happening, LegEnd, World};
use flotilla_timeline::spacetime::{DiagramContent, DiagramLine, LineEnd, Sign, SpaceTime};
use flotilla_timeline::{Granularity, Timeline};
use proptest::prelude::*;
use test_support::scenario;

/// Ticks per call, as in one frame of the page.
const FRAME: usize = 37;

/// A cluster with clients, losses and chaos, and steps that duplicate and delay messages.
fn script(seed: u64, chaos: bool) -> String {
    let chaos = if chaos {
        "[[step]]\nat = \"700ms\"\nchaos = { until = \"1500ms\" }\n\
             [[step]]\nat = \"1700ms\"\ncrash = \"leader\"\n"
    } else {
        ""
    };
    format!(
        "title = \"T\"\nseed = {seed}\nuntil = \"2500ms\"\n\
         [network]\nloss = 0.05\nduplicate = 0.05\n\
         [[step]]\nload = {{ clients = 3, rate = 60, keys = 3, writes = 0.7, until = \"2400ms\" }}\n\
         [[step]]\nat = \"600ms\"\nduplicate = {{ optional = true }}\n\
         [[step]]\nduplicate = {{ optional = true }}\n\
         [[step]]\ndelay = {{ to = \"S2\", by = \"30ms\", optional = true }}\n\
         {chaos}\
         [[step]]\nat = \"1800ms\"\ndelay = {{ by = \"5ms\", optional = true }}\n\
         [[step]]\nduplicate = {{ optional = true }}\n"
    )
}

/// A timeline that has played the whole run, with this many ticks per segment.
fn timeline(text: &str, segment: u64) -> Timeline {
    let mut timeline = Timeline::new(Run::of(scenario(text))).with_granularity(Granularity {
        segment,
        per_doubling: 4,
        weight: usize::MAX,
    });
    timeline.play(Time(u64::MAX), usize::MAX, &mut |_| {});
    timeline
}

fn stretch(timeline: &Timeline, from: Time, until: Time) -> SpaceTime {
    let mut stretch = SpaceTime::from(timeline.branch(), from);
    while !stretch.work(timeline.branch(), until, FRAME, &mut |_, _, _| {}) {}
    stretch
}

/// Replays the run from its start, and calls `each` after every event.
fn walk(timeline: &Timeline, mut each: impl FnMut(&World)) {
    let mut run = Run::of(timeline.branch().script().clone());
    while run.ticks() < timeline.branch().end().tick {
        if run.advance(Time(u64::MAX)) == Advance::Event {
            each(run.world());
        }
    }
}

/// For a message or a leg: the time of sending, that of the original if it is a copy, and the time
/// of its end with `true` for a receipt.
type Fate = (Time, Time, Option<(Time, bool)>);

/// All messages and legs of the run. The key is `true` for a message, and the number.
fn fates(timeline: &Timeline) -> BTreeMap<(bool, u64), Fate> {
    let mut fates: BTreeMap<(bool, u64), Fate> = BTreeMap::new();
    walk(timeline, |world| {
        let now = world.now();
        let mut end = |key, received| {
            if let Some((.., ended)) = fates.get_mut(&key) {
                assert_eq!(ended.replace((now, received)), None, "{key:?} ends once");
            }
        };
        for happening in world.happenings() {
            match happening {
                Happening::Delivered(head) => end((true, head.id), true),
                Happening::Lost(head, _) if !is_sent(world, head.id) => end((true, head.id), false),
                _ => {}
            }
        }
        for leg in world.ended_legs() {
            let is_up = match leg.to {
                LegEnd::Node(node) => world.server(node).is_some_and(|server| server.is_up()),
                LegEnd::Client | LegEnd::Proxy => true,
            };
            end((false, leg.id), is_up);
        }
        for happening in world.happenings() {
            if let Happening::Sent(head) | Happening::Duplicated(head) = happening {
                let lost = world.happenings().iter().any(
                    |happening| matches!(happening, Happening::Lost(lost, _) if lost.id == head.id),
                );
                fates.insert((true, head.id), (now, now, lost.then_some((now, false))));
            }
            if let Happening::Copied(head, first) = happening {
                let said = fates[&(true, *first)].1;
                fates.insert((true, head.id), (now, said, None));
            }
        }
        for leg in world.departed_legs() {
            fates.insert((false, leg.id), (now, now, None));
        }
    });
    fates
}

fn is_sent(world: &World, id: u64) -> bool {
    world.happenings().iter().any(|happening| {
        matches!(happening, Happening::Sent(head) | Happening::Duplicated(head) if head.id == id)
    })
}

fn key(line: &DiagramLine) -> (bool, u64) {
    (
        matches!(line.cargo, DiagramContent::Message { .. }),
        line.id,
    )
}

fn any_stretch() -> impl Strategy<Value = (u64, bool, u64, Time, Time)> {
    let times = (0u64..2_500_000, 1u64..400_000);
    (0u64..50, any::<bool>(), 1u64..200, times).prop_map(|(seed, chaos, segment, (from, long))| {
        (seed, chaos, segment, Time(from), Time(from + long))
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 60, failure_persistence: None, ..Default::default() })]

    #[test]
    fn lists_all_sent_messages_with_their_fate(
        (seed, chaos, segment, from, until) in any_stretch()
    ) {
        let timeline = timeline(&script(seed, chaos), segment);
        let stretch = stretch(&timeline, from, until);
        let mut lines: BTreeMap<_, _> = stretch.lines().iter().map(|line| (key(line), line)).collect();
        prop_assert_eq!(lines.len(), stretch.lines().len(), "each once");
        for (way, (sent, said, ended)) in fates(&timeline) {
            let over = ended.filter(|&(at, _)| at <= until);
            let is_in = sent <= until && over.is_none_or(|(at, _)| at >= from);
            let line = lines.remove(&way);
            prop_assert_eq!(line.is_some(), is_in, "{:?} from {} to {:?}", way, sent, ended);
            let Some(line) = line else {
                continue;
            };
            prop_assert_eq!(line.sent, sent);
            prop_assert_eq!(line.departure.is_some(), said >= from);
            let end = match line.end {
                LineEnd::UnderWay => None,
                LineEnd::Received(point) => Some((stretch.points()[point].at, true)),
                LineEnd::Lost(at, _) => Some((at, false)),
            };
            prop_assert_eq!(end, over, "{:?}", line);
            prop_assert!(line.due >= line.sent);
        }
        prop_assert!(lines.is_empty(), "{:?} were never sent", lines);
    }
}

#[test]
fn incremental_interval_matches_complete_one() {
    let timeline = timeline(&script(3, true), 64);
    let (from, until) = (Time(600_000), Time(1_900_000));
    let at_once = stretch(&timeline, from, until);
    let mut grown = SpaceTime::from(timeline.branch(), from);
    for until in (600_000..=1_900_000).step_by(1_300) {
        while !grown.work(timeline.branch(), Time(until), FRAME, &mut |_, _, _| {}) {}
        assert_eq!(grown.until(), Some(Time(until)));
    }
    while !grown.work(timeline.branch(), until, FRAME, &mut |_, _, _| {}) {}
    assert_eq!(grown.points(), at_once.points());
    assert_eq!(grown.lines(), at_once.lines());
}

#[test]
fn notable_events_have_sign_and_text() {
    let timeline = timeline(&script(3, true), 64);
    let stretch = stretch(&timeline, Time::ZERO, Time(2_500_000));
    for sign in [
        Sign::Timer,
        Sign::Learned,
        Sign::Asked,
        Sign::Answer,
        Sign::Vote,
        Sign::Commit,
        Sign::Election,
        Sign::Leader,
        Sign::Restart,
        Sign::Crash,
    ] {
        let found = stretch.points().iter().find(|point| point.sign == sign);
        let point = found.unwrap_or_else(|| panic!("no {sign:?}"));
        assert!(!point.text.is_empty(), "{point:?}");
    }
    assert!(stretch.lines().iter().all(|line| !line.text.is_empty()));
}

#[test]
fn counts_lower_bound_of_events_in_interval() {
    let timeline = timeline(&script(3, false), 16);
    let branch = timeline.branch();
    let all = branch.end().tick;
    let glance = |from, until| SpaceTime::at_least(branch, Time(from), Time(until));
    assert!(glance(0, 2_500_000) <= all && glance(0, 2_500_000) > all / 2);
    assert_eq!(glance(1_000_000, 1_000_100), 0);
    assert_eq!(glance(9_000_000, 9_100_000), 0);
}
