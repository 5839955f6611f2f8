//! Going to a moment of a timeline gives exactly the same world as running there from the start:
//! forward, backward and across branches.

mod link;
mod walk;

use std::sync::Arc;

use flotilla_explain::{Explained, Run};
use flotilla_raft::{NodeId, Time};
use flotilla_simulator::metrics::FigureLine;
use flotilla_simulator::scenario::{self, Scenario, Selector, Verb};
use flotilla_timeline::{
    Branch, Direction, EventFilter, Granularity, JourneyProgress, MarkKind, MarkKinds, Moment,
    PlayOutcome, SearchTarget, Timeline,
};
use proptest::prelude::*;
use test_support::{s, scenario};
use walk::{Target, parts_at, ticks_with, ticks_with_line};

/// Ticks per call, as in one frame of the page. It is small, so that journeys take several calls.
const FRAME: usize = 701;

fn arrive(timeline: &mut Timeline) -> JourneyProgress {
    loop {
        match timeline.work(FRAME, &mut |_| {}) {
            JourneyProgress::UnderWay(part) => {
                assert!(part.is_none_or(|part| (0.0..=1.0).contains(&part)));
            }
            there => return there,
        }
    }
}

/// The whole state of a run as text. `next_time` tidies the queue of events, so call it first:
/// two runs are then equal whether or not it was called before.
fn full_state(run: &Run) -> String {
    let mut run = run.clone();
    run.next_time();
    format!("{run:?}")
}

/// Runs the script to the moment without a timeline.
fn straight(script: &Arc<Scenario>, goes_on: bool, moment: Moment) -> Run {
    let mut run = Run::of(script.clone());
    if goes_on {
        run.extend();
    }
    while run.ticks() < moment.tick {
        run.advance(Time(u64::MAX));
    }
    if moment.at > run.world().now() {
        run.rest_until(moment.at);
    }
    run
}

fn assert_is_as_straight(timeline: &Timeline) {
    let run = timeline.run();
    let straight = straight(
        timeline.branch().script(),
        run.is_open_ended(),
        timeline.moment(),
    );
    assert_eq!(run.world().digest(), straight.world().digest());
    assert!(
        full_state(run) == full_state(&straight),
        "at {:?}",
        timeline.moment()
    );
}

/// Goes to just before the last act that the playhead has passed, if there is one.
fn seek_before_last_act(timeline: &mut Timeline) {
    let branch = timeline.branch();
    let passed = &branch.script().steps[..timeline.run().steps_taken()];
    let act = passed.iter().rposition(|step| step.is_by_user());
    if let Some(moment) = act.and_then(|act| branch.moment_before(act)) {
        timeline.seek_moment(moment);
    }
}

/// Rebuilds the timeline from its saved scripts and their ends.
fn reopened(timeline: &Timeline) -> Timeline {
    let scripts = timeline
        .branches()
        .iter()
        .map(|branch| Arc::new(branch.saved()));
    let again = Timeline::of_branches(scripts.collect(), 0).expect("they are of one run");
    let mut again = again.with_granularity(coarse(timeline.branch().script().seed));
    let ends: Vec<_> = timeline.branches().iter().map(Branch::known).collect();
    again.set_linked_ends(&ends);
    again
}

/// A timeline of a wild run. For most seeds it thins out most of its checkpoints.
fn wild_timeline(seed: u64) -> Timeline {
    Timeline::new(wild(seed)).with_granularity(coarse(seed))
}

/// Varies with the seed, from very few checkpoints to those of the page.
const fn coarse(seed: u64) -> Granularity {
    let (segment, per_doubling, weight) = match seed % 4 {
        0 => return Granularity::PAGE,
        1 => (16, 1, 20_000),
        2 => (64, 4, 6_000_000),
        _ => (1, 8, 50_000),
    };
    Granularity {
        segment,
        per_doubling,
        weight,
    }
}

fn wild(seed: u64) -> Run {
    Run::of(scenario(&format!(
        "title = \"wild\"\nseed = {seed}\nuntil = \"9s\"\n[raft]\nsnapshot_after = 20\n[disk]\nsync = \"0ms..5ms\"\n\
         [[step]]\nload = {{ clients = 3, rate = 60, keys = 4, writes = 0.6, until = \"7s\" }}\n\
         [[step]]\nat = \"1s\"\nchaos = {{ until = \"6s\" }}\n\
         [[step]]\nat = \"2s\"\nexpect = {{ leader = \"some\", within = \"4s\" }}\n\
         [[step]]\nat = \"7s\"\nsnapshot = \"all\"\n"
    )))
}

/// A user's next move or act.
#[derive(Clone, Debug)]
enum Act {
    Play(u64),
    Step,
    StepBack,
    Seek(u64),
    SeekEvent(u64),
    Crash(u8),
    Restart(u8),
    Write(u8),
    Heal,
    Isolate(u8),
    PauseTwo(u8),
    BeforeAction,
    Show(usize),
    Discard(usize),
    Find(bool, u8),
    End,
    Extend,
}

fn act() -> impl Strategy<Value = Act> {
    let micros = 0..12_000_000_u64;
    prop_oneof![
        3 => (1..1_500_000_u64).prop_map(Act::Play),
        3 => Just(Act::Step),
        3 => Just(Act::StepBack),
        4 => micros.prop_map(Act::Seek),
        2 => (0..9_000_u64).prop_map(Act::SeekEvent),
        2 => (1..=5_u8).prop_map(Act::Crash),
        1 => (1..=5_u8).prop_map(Act::Restart),
        2 => (0..9_u8).prop_map(Act::Write),
        1 => Just(Act::Heal),
        1 => (1..=5_u8).prop_map(Act::Isolate),
        2 => (1..=4_u8).prop_map(Act::PauseTwo),
        2 => Just(Act::BeforeAction),
        3 => (0..8_usize).prop_map(Act::Show),
        1 => (0..8_usize).prop_map(Act::Discard),
        3 => (any::<bool>(), 0..9_u8).prop_map(|(back, kind)| Act::Find(back, kind)),
        1 => Just(Act::End),
        1 => Just(Act::Extend),
    ]
}

fn node(number: u8) -> Selector {
    s(number).into()
}

fn write(value: u8) -> Verb {
    let text = format!("title = \"t\"\n[[step]]\nput = {{ key = \"x\", value = \"{value}\" }}\n");
    scenario(&text).steps[0].verb.clone()
}

/// Performs `act`, and asserts that it arrives where a walk from the start does.
fn perform(timeline: &mut Timeline, act: &Act) {
    let (target, before) = (Target::of(timeline, act), timeline.moment());
    go(timeline, act);
    target.assert_is(timeline, before);
}

fn go(timeline: &mut Timeline, act: &Act) {
    let id = |place: usize, timeline: &Timeline| {
        let branches = timeline.branches();
        branches[place % branches.len()].id()
    };
    let mut verb = |verb| {
        // An impossible act changes nothing.
        let before = full_state(timeline.run());
        if timeline.act(verb).is_err() {
            assert_eq!(full_state(timeline.run()), before);
        }
    };
    match *act {
        Act::Play(micros) => {
            let until = Time(timeline.moment().at.0 + micros);
            while timeline.play(until, FRAME, &mut |_| {}) == PlayOutcome::Part {}
        }
        Act::Step => timeline.step(&mut |_| {}),
        Act::StepBack => timeline.step_back(),
        Act::Seek(micros) => timeline.seek(Time(micros)),
        Act::SeekEvent(number) => timeline.seek_event(number),
        Act::Crash(number) => verb(Verb::Crash(node(number))),
        Act::Restart(number) => verb(Verb::Restart(node(number))),
        Act::Write(value) => verb(write(value)),
        Act::Heal => verb(Verb::Heal(None)),
        Act::Isolate(number) => verb(Verb::Isolate(node(number))),
        Act::PauseTwo(number) => {
            let both = [number, number + 1].map(s);
            verb(Verb::Pause(both.into_iter().collect()));
        }
        Act::BeforeAction => seek_before_last_act(timeline),
        Act::Show(place) => timeline.show(id(place, timeline)),
        Act::Discard(place) => drop(timeline.discard(id(place, timeline))),
        Act::Find(back, kind) => {
            let sought = SearchTarget::Kinds(MarkKind::STATES[usize::from(kind)].into());
            let until = Time(timeline.moment().at.0 + 500_000);
            let direction = if back {
                Direction::Back
            } else {
                Direction::Forward { until }
            };
            timeline.find(EventFilter { sought, node: None }, direction);
        }
        Act::End => timeline.seek_end(),
        Act::Extend => timeline.extend(),
    }
    arrive(timeline);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 24, ..ProptestConfig::default() })]

    #[test]
    fn navigation_matches_straight_run(
        seed in 0..1_000_u64,
        acts in prop::collection::vec(act(), 1..40),
    ) {
        let mut timeline = wild_timeline(seed);
        for act in &acts {
            perform(&mut timeline, act);
            assert_is_as_straight(&timeline);
        }
    }

    #[test]
    fn branches_fork_at_actions(
        seed in 0..1_000_u64,
        acts in prop::collection::vec(act(), 1..40),
    ) {
        let mut timeline = wild_timeline(seed);
        for act in &acts {
            perform(&mut timeline, act);
        }
        for branch in timeline.branches() {
            let parent = branch.parent();
            let Some(parent) = timeline.branches().iter().find(|other| Some(other.id()) == parent) else {
                continue;
            };
            match parts_at(branch, parent) {
                Some(at) => prop_assert!(at >= branch.begin().at),
                // Both branches have the same act, or one of them has not reached it yet.
                None => {
                    let step = branch.begin().step;
                    let is_same = branch.script().steps.get(step) == parent.script().steps.get(step);
                    let taken = branch.done().iter().find(|done| done.step == step);
                    let end = branch.end().tick.min(parent.end().tick);
                    prop_assert!(is_same || taken.is_none_or(|done| end < done.tick));
                }
            }
        }
    }

    #[test]
    fn saved_branch_replays_identically(
        seed in 0..1_000_u64,
        acts in prop::collection::vec(act(), 1..40),
    ) {
        let mut timeline = wild_timeline(seed);
        for act in &acts {
            perform(&mut timeline, act);
        }
        for id in timeline.branches().iter().map(|branch| branch.id()).collect::<Vec<_>>() {
            timeline.show(id);
            arrive(&mut timeline);
            timeline.seek_end();
            arrive(&mut timeline);
            let text = scenario::write(&timeline.branch().saved());
            let script = scenario::parse(&text).map_err(|why| TestCaseError::fail(format!("{text}\n{why:?}")))?;
            let again = straight(&Arc::new(script), timeline.run().is_open_ended(), timeline.moment());
            prop_assert_eq!(again.world().digest(), timeline.run().world().digest(), "{}", text);
        }
    }

    #[test]
    fn reopened_timeline_has_same_branches(
        seed in 0..1_000_u64,
        acts in prop::collection::vec(act(), 1..40),
        parts in prop::collection::vec((0..8_usize, 0..=100_u64), 1..12),
    ) {
        let mut timeline = wild_timeline(seed);
        for act in &acts {
            perform(&mut timeline, act);
        }
        let mut again = reopened(&timeline);
        prop_assert_eq!(again.branches().len(), timeline.branches().len());
        for (place, part) in parts {
            let branch = &timeline.branches()[place % timeline.branches().len()];
            let tick = branch.end().tick * part / 100;
            let there = straight(branch.script(), branch.is_open_ended(), Moment { tick, at: Time::ZERO });
            let at = there.world().now();
            again.show(again.branches()[place % timeline.branches().len()].id());
            arrive(&mut again);
            again.seek_moment(Moment { tick, at });
            arrive(&mut again);
            prop_assert_eq!(again.moment(), Moment::of(&there));
            prop_assert_eq!(again.run().world().digest(), there.world().digest());
        }
    }

    #[test]
    fn reopened_timeline_forks_like_original(
        seed in 0..1_000_u64,
        acts in prop::collection::vec(act(), 1..30),
        more in prop::collection::vec(act(), 1..20),
    ) {
        let mut timeline = wild_timeline(seed);
        for act in &acts {
            perform(&mut timeline, act);
        }
        let mut again = reopened(&timeline);
        let before: Vec<_> = again.branches().iter().map(|branch| branch.script().clone()).collect();
        for act in &more {
            perform(&mut again, act);
            let there = straight(again.branch().script(), again.run().is_open_ended(), again.moment());
            prop_assert_eq!(again.run().world().digest(), there.world().digest());
        }
        // Acting in the past never removes an earlier act from every branch.
        for script in before {
            let acts = |script: &Scenario| script.steps.iter().filter(|step| step.is_by_user()).cloned().collect::<Vec<_>>();
            let was = acts(&script);
            let stays = |branch: &Branch| acts(branch.script()).starts_with(&was);
            prop_assert!(more.iter().any(|act| matches!(act, Act::Discard(_)))
                || again.branches().iter().any(stays));
        }
    }
}

#[test]
fn rejects_invalid_branch_lists() {
    let script = |seed| Arc::new(Scenario::live(Default::default(), seed));
    assert!(Timeline::of_branches(vec![], 0).is_none());
    assert!(Timeline::of_branches(vec![script(1)], 1).is_none());
    assert!(Timeline::of_branches(vec![script(1), script(2)], 0).is_none());
    assert!(Timeline::of_branches(vec![script(1); 33], 0).is_none());
    assert!(Timeline::of_branches(vec![script(1); 32], 31).is_some());
}

/// A run of two seconds. For each pair, the user goes back to the time, crashes the node, and plays
/// to the end.
fn crashed(acts: [(u64, u8); 3]) -> Timeline {
    let mut timeline = Timeline::new(Run::live(Default::default(), 1));
    timeline.play(Time(2_000_000), usize::MAX, &mut |_| {});
    for (at, number) in acts {
        timeline.seek(Time(at));
        arrive(&mut timeline);
        timeline.act(Verb::Crash(node(number))).expect("it is up");
        timeline.play(Time(2_000_000), usize::MAX, &mut |_| {});
    }
    timeline
}

#[test]
fn parent_is_branch_present_at_fork_time() {
    let timeline = crashed([(1_500_000, 1), (1_000_000, 4), (1_800_000, 5)]);
    let ids: Vec<_> = timeline.branches().iter().map(Branch::id).collect();
    let parents: Vec<_> = timeline.branches().iter().map(Branch::parent).collect();
    assert_eq!(parents, [None, Some(ids[0]), Some(ids[0]), Some(ids[2])]);
}

#[test]
fn reopened_branches_keep_fork_points() {
    let timeline = crashed([(500_000, 1), (1_000_000, 2), (700_000, 3)]);
    let scripts = timeline
        .branches()
        .iter()
        .map(|branch| branch.script().clone());
    let again = Timeline::of_branches(scripts.collect(), 3).expect("they are of one run");
    let begin = |branch: &Branch| (branch.id(), branch.parent(), branch.begin());
    for (branch, other) in again.branches().iter().zip(timeline.branches()) {
        assert_eq!(begin(branch), begin(other));
        assert_eq!(
            branch.end(),
            Moment::default(),
            "nothing is run before it is gone to"
        );
    }
    assert_eq!(again.branch().id(), timeline.branch().id());
}

#[test]
fn reopened_branch_extends_to_last_action() {
    let mut timeline = Timeline::new(Run::live(Default::default(), 1));
    timeline.play(Time(2_000_000), usize::MAX, &mut |_| {});
    timeline.act(Verb::Crash(node(1))).expect("it is up");
    timeline.seek(Time(1_000_000));
    arrive(&mut timeline);
    timeline.act(Verb::Crash(node(2))).expect("it is up");
    let scripts = timeline
        .branches()
        .iter()
        .map(|branch| branch.script().clone());
    let mut again = Timeline::of_branches(scripts.collect(), 1).expect("they are of one run");
    again.seek(Time(9_000_000));
    arrive(&mut again);
    again.show(again.branches()[0].id());
    arrive(&mut again);
    assert_eq!(again.moment().at, Time(2_000_000));
    assert_eq!(again.run().steps_taken(), 1);
}

/// Fifty-one nodes keep sending messages that never arrive.
const STORM: &str = r#"title = "storm"
nodes = 51
until = "60m"
[network]
latency = "1440m"
[raft]
heartbeat = "1us"
[[step]]
at = "1us"
timeout = "S1"
[[step]]
at = "2us"
deliver = {}
[[step]]
at = "3us"
deliver = {}
"#;

#[test]
fn can_act_on_oversized_branch() {
    let (calm, _) = STORM.split_once("[[step]]").expect("it has steps");
    let calm = format!("{calm}[[step]]\nat = \"50m\"\ncrash = \"S1\"\n");
    let scripts = [&calm, STORM].map(scenario);
    let mut timeline = Timeline::of_branches(scripts.into(), 0).expect("they are of one run");
    let at = Time(200_000);
    timeline.set_linked_ends(&[Moment::default(), Moment { tick: 1, at }]);
    timeline.seek(Time(100_000));
    assert_eq!(arrive(&mut timeline), JourneyProgress::Arrived);
    timeline.show(timeline.branches()[1].id());
    assert_eq!(arrive(&mut timeline), JourneyProgress::TooLarge);
    timeline.act(write(1)).expect("it is on its way no more");
}

#[test]
fn runaway_run_stops_and_can_rewind() {
    let mut timeline = Timeline::new(Run::of(scenario(STORM)));
    timeline.seek(Time(3_600_000_000));
    assert_eq!(arrive(&mut timeline), JourneyProgress::TooLarge);
    let weight = timeline.run().world().weight();
    assert!((1_000_000..2_000_000).contains(&weight), "{weight}");
    timeline.seek_event(100);
    assert_eq!(arrive(&mut timeline), JourneyProgress::Arrived);
    assert_eq!(timeline.run().world().events(), 100);
}

#[test]
fn impossible_moment_resolves_to_nearest_earlier_one() {
    let mut timeline = Timeline::new(wild(1));
    timeline.seek_moment(Moment {
        tick: 0,
        at: Time(5_000_000),
    });
    assert_eq!(arrive(&mut timeline), JourneyProgress::Arrived);
    assert_eq!(timeline.moment().tick, 0);
    assert_is_as_straight(&timeline);
}

#[test]
fn switching_branch_during_seek_mixes_nothing() {
    let mut timeline = Timeline::new(wild(1));
    for at in [6_000_000, 2_000_000] {
        timeline.seek(Time(at));
        arrive(&mut timeline);
    }
    timeline.act(write(1)).expect("it can be asked");
    let [first, second] = [0, 1].map(|place| timeline.branches()[place].id());
    timeline.seek(Time(5_900_000));
    arrive(&mut timeline);
    for turn in 0..8 {
        timeline.show(if turn % 2 == 0 { first } else { second });
        timeline.work(1, &mut |_| {});
        timeline.seek(Time(5_800_000));
        assert!(timeline.act(write(2)).is_err());
        match turn / 2 {
            0 => timeline.step(&mut |_| {}),
            1 => timeline.step_back(),
            2 => seek_before_last_act(&mut timeline),
            _ => timeline.stop(),
        }
        arrive(&mut timeline);
        assert_is_as_straight(&timeline);
        timeline.seek(Time(5_900_000));
        arrive(&mut timeline);
        assert_is_as_straight(&timeline);
    }
    assert_eq!(timeline.branches().len(), 2);
}

#[test]
fn end_is_judged_after_last_due_event() {
    let text = "title = \"t\"\nuntil = \"1s\"\n[[step]]\nat = \"1s\"\nheal = true\n";
    let mut timeline = Timeline::new(Run::of(scenario(text)));
    for act in [
        Act::Seek(2_000_000),
        Act::StepBack,
        Act::Step,
        Act::Heal,
        Act::BeforeAction,
    ] {
        perform(&mut timeline, &act);
        assert_is_as_straight(&timeline);
    }
}

#[test]
fn stepping_reaches_end_of_scenario() {
    let mut timeline = Timeline::new(Run::of(scenario("title = \"t\"\nuntil = \"1s\"\n")));
    timeline.seek(Time(990_000));
    arrive(&mut timeline);
    for _ in 0..100 {
        timeline.step(&mut |_| {});
    }
    assert!(timeline.run().has_ended());
    assert_eq!(timeline.moment().at, Time(1_000_000));
    assert_is_as_straight(&timeline);
}

/// Searches the next minute.
fn find_next(timeline: &mut Timeline, kind: MarkKind) -> JourneyProgress {
    let until = Time(timeline.moment().at.0 + 60_000_000);
    let sought = SearchTarget::Kinds(kind.into());
    timeline.find(
        EventFilter { sought, node: None },
        Direction::Forward { until },
    );
    arrive(timeline)
}

#[test]
fn search_finds_a_chosen_timeout_and_a_reply_to_lose() {
    let mut timeline = Timeline::new(Run::of(scenario(
        "title = 't'\nuntil = '2s'\nstep = [{ at = '1s', timer = { node = 'S2', lasts = '280ms' } }, { at = '1500ms', lose_reply = 'S1' }]",
    )));
    for (kind, at) in [(MarkKind::Node, 1_000_000), (MarkKind::Network, 1_500_000)] {
        assert_eq!(find_next(&mut timeline, kind), JourneyProgress::Arrived);
        assert_eq!(timeline.moment().at, Time(at));
    }
}

#[test]
fn failed_search_leaves_no_future() {
    let mut timeline = Timeline::new(Run::of(scenario("title = \"t\"\nuntil = \"2s\"\n")));
    for at in [1_000_000, 2_000_000] {
        timeline.seek(Time(at));
        arrive(&mut timeline);
        assert_eq!(
            find_next(&mut timeline, MarkKind::Violation),
            JourneyProgress::NotFound
        );
        assert_eq!(timeline.branch().end(), timeline.moment());
        assert!(!timeline.branch().is_open_ended());
        timeline.act(write(1)).expect("it can be asked");
        assert_eq!(timeline.branches().len(), 1);
    }
}

#[test]
fn search_continues_past_end_of_scenario() {
    let mut timeline = Timeline::new(Run::of(scenario(
        "title = \"t\"\nuntil = \"2s\"\n[[step]]\nat = \"1900ms\"\ncrash = \"leader\"\n",
    )));
    timeline.seek(Time(1_950_000));
    arrive(&mut timeline);
    assert_eq!(
        find_next(&mut timeline, MarkKind::Leader),
        JourneyProgress::Arrived
    );
    assert!(timeline.moment().at > Time(2_000_000));
    assert_is_as_straight(&timeline);

    let wrong = test_support::file("wrong-rules/skip-no-op");
    let mut wrong = Scenario::clone(&wrong);
    wrong
        .steps
        .retain(|step| !matches!(step.verb, Verb::Expect(_)));
    let mut timeline = Timeline::new(Run::of(Arc::new(wrong)));
    assert_eq!(
        find_next(&mut timeline, MarkKind::Violation),
        JourneyProgress::Arrived
    );
    assert_eq!(timeline.moment().at, Time(2_000_000));
    assert_eq!(timeline.run().monitor().violations().len(), 1);
    assert_eq!(
        find_next(&mut timeline, MarkKind::Violation),
        JourneyProgress::NotFound
    );
    let mut marks = timeline.branch().marks().iter();
    assert!(marks.any(|mark| mark.kind == MarkKind::Violation));
    // The search still finds the violation after the run has continued.
    timeline.extend();
    timeline.play(Time(5_000_000), usize::MAX, &mut |_| {});
    let sought = SearchTarget::Kinds(MarkKind::Violation.into());
    timeline.find(EventFilter { sought, node: None }, Direction::Back);
    assert_eq!(arrive(&mut timeline), JourneyProgress::Arrived);
    let found = timeline.moment();
    assert!(found.at < Time(2_100_000));
    timeline.seek(Time(1_000_000));
    arrive(&mut timeline);
    assert_eq!(
        find_next(&mut timeline, MarkKind::Violation),
        JourneyProgress::Arrived
    );
    assert_eq!(timeline.moment(), found);
}

/// Repeats the search until it fails, and returns the tick of each match.
fn go_all(timeline: &mut Timeline, wanted: EventFilter, direction: Direction) -> Vec<u64> {
    let mut found = Vec::new();
    loop {
        timeline.find(wanted, direction);
        if arrive(timeline) != JourneyProgress::Arrived {
            return found;
        }
        let tick = timeline.moment().tick;
        assert_ne!(found.last(), Some(&tick), "it stays where it is");
        found.push(tick);
    }
}

/// Searches from the end back to the first match, and forward again. `all` has the expected ticks.
fn assert_finds(timeline: &mut Timeline, wanted: EventFilter, all: &[u64]) {
    let end = timeline.moment();
    let mut back = go_all(timeline, wanted, Direction::Back);
    back.reverse();
    assert_eq!(back, all, "{wanted:?}, back");
    let on = go_all(timeline, wanted, Direction::Forward { until: end.at });
    // The forward search starts at the first match, or at the end if there is none.
    assert_eq!(on, all.get(1..).unwrap_or_default(), "{wanted:?}");
    // A failed search leaves the playhead in place.
    let there = all.last().copied().unwrap_or(end.tick);
    assert_eq!(timeline.moment().tick, there, "{wanted:?}");
    timeline.seek_moment(end);
    arrive(timeline);
    assert_eq!(timeline.moment(), end);
}

/// A wild run just after an expectation: a tick without an event.
fn run_to_an_expectation(segment: u64) -> Timeline {
    let granularity = Granularity {
        segment,
        per_doubling: 2,
        ..Granularity::PAGE
    };
    let mut timeline = Timeline::new(wild(3)).with_granularity(granularity);
    timeline.seek(Time(2_000_001));
    arrive(&mut timeline);
    timeline
}

#[test]
fn finds_notable_events_in_both_directions() {
    for segment in [1, 4, 16] {
        let mut timeline = run_to_an_expectation(segment);
        let until = timeline.moment().at;
        for kind in MarkKind::STATES {
            for node in [None, NodeId::new(2)] {
                let sought = SearchTarget::Kinds(kind.into());
                let all = ticks_with(&wild(3), until, kind, node);
                assert_finds(&mut timeline, EventFilter { sought, node }, &all);
            }
        }
    }
}

#[test]
fn next_notable_event_is_result_of_action() {
    let mut timeline = Timeline::new(Run::of(scenario(
        r#"
title = "What comes of it"
nodes = 3
[network]
latency = "10ms"
[[step]]
at = "10ms"
timeout = "S1"
[[step]]
at = "300ms"
put = { key = "x", value = "1" }
[[step]]
at = "600ms"
isolate = "S1"
[[step]]
put = { key = "x", value = "2" }
[[step]]
at = "3s"
heal = true
[[step]]
at = "4s"
crash = "leader"
"#,
    )));
    let wanted = EventFilter {
        sought: SearchTarget::Kinds(MarkKinds::of_cluster()),
        node: None,
    };
    let until = Time(6_000_000);
    let mut told = Vec::new();
    loop {
        timeline.find(wanted, Direction::Forward { until });
        if arrive(&mut timeline) != JourneyProgress::Arrived {
            break;
        }
        // An answer and a leader's first entry do not change the narration.
        let line = timeline.run().narration().sentence.to_string();
        if told.last() != Some(&line) {
            told.push(line);
        }
    }
    assert_eq!(
        told,
        [
            "S1 times out first. It starts an election for term 1 and asks for votes.",
            "S1 wins term 1 with 2 of 3 votes.",
            "Client c1 writes x=1.",
            "The leader learns that x=1 is on a majority, 2 of 3 servers: committed.",
            "S1 is isolated: no message gets in or out.",
            "Client c1 writes x=2.",
            "Only 1 of 3 servers can receive x=2. That is not a majority, so it stays uncommitted for now.",
            "The vote in term 2 is split between S2 and S3: none of them has enough votes.",
            "The vote in term 3 is split between S2 and S3: none of them has enough votes.",
            "Two leaders, but only S3 has a majority: it wins 2 of 3 votes in term 4.",
            "The leader learns that x=2 (index 4, term 4) is on a majority, 2 of 3 servers: committed.",
            "The network is healed: every link works again.",
            "S1 deletes only an extra copy of x=2, which was retried. That write stays committed, as entry 4.",
            "The leader S3 has crashed. The others notice when its heartbeats stop.",
            "The vote in term 5 is split between S1 and S2: none of them has enough votes.",
            "S2 wins term 6 with 2 of 3 votes.",
        ]
    );
    // A user who crashes a node has selected it. The search must still stop at the split vote and the next leader.
    timeline.seek(Time(4_000_000));
    arrive(&mut timeline);
    let of_the_crashed = EventFilter {
        sought: SearchTarget::Kinds(MarkKinds::of_node()),
        node: Some(s(3)),
    };
    for expected in &told[told.len() - 2..] {
        timeline.find(of_the_crashed, Direction::Forward { until });
        assert_eq!(arrive(&mut timeline), JourneyProgress::Arrived);
        assert_eq!(&timeline.run().narration().sentence.to_string(), expected);
    }
}

#[test]
fn finds_rule_firings_in_both_directions() {
    let mut timeline = run_to_an_expectation(16);
    let until = timeline.moment().at;
    for &line in FigureLine::ALL {
        for node in [None, NodeId::new(2)] {
            let all = ticks_with_line(&wild(3), until, line, node);
            // Skip lines that fire all the time.
            if all.len() <= 60 {
                let sought = SearchTarget::Line(line);
                assert_finds(&mut timeline, EventFilter { sought, node }, &all);
            }
        }
    }
}

#[test]
fn distant_search_skips_events_between() {
    let mut timeline = Timeline::new(wild(3)).with_granularity(Granularity {
        segment: 16,
        ..Granularity::PAGE
    });
    timeline.seek(Time(9_000_000));
    arrive(&mut timeline);
    let line = FigureLine::BecomeLeader;
    let last = ticks_with_line(&wild(3), Time(9_000_000), line, None).pop();
    let last = last.expect("there are elections");
    timeline.seek_moment(Moment::default());
    arrive(&mut timeline);
    let until = Time(9_000_000);
    let sought = SearchTarget::Line(line);
    let mut ticks = 0;
    while timeline.moment().tick < last {
        let wanted = EventFilter { sought, node: None };
        timeline.find(wanted, Direction::Forward { until });
        while let JourneyProgress::UnderWay(_) = timeline.work(1, &mut |_| ticks += 1) {}
    }
    assert_eq!(timeline.moment().tick, last);
    let elections = ticks_with_line(&wild(3), until, line, None).len();
    // Each search replays the segment with its match, and at most one more.
    assert!(ticks <= 32 * elections, "{ticks} for {elections}, {last}");
}

#[test]
fn history_is_bounded_and_favours_shown_branch() {
    let weight = 150_000;
    let granularity = Granularity {
        segment: 8,
        weight,
        ..Granularity::PAGE
    };
    let mut timeline = Timeline::new(wild(2)).with_granularity(granularity);
    for at in 1..=20 {
        perform(&mut timeline, &Act::Seek(at * 50_000));
        perform(&mut timeline, &Act::Write(at as u8));
        perform(&mut timeline, &Act::Play(300_000));
    }
    assert_eq!(timeline.branches().len(), 20);
    // A frame weighs the checkpoints before it plays.
    timeline.play(timeline.moment().at, 1, &mut |_| {});
    // Checkpoints are weighed every 32 segments, so that many more may exist in between.
    assert!(
        timeline.weight() <= weight + 33 * 600,
        "{}",
        timeline.weight()
    );
    let kept: Vec<_> = timeline
        .branches()
        .iter()
        .map(Branch::checkpoints)
        .collect();
    assert_eq!(kept.iter().max(), kept.last(), "{kept:?}");
    for place in 0..20 {
        perform(&mut timeline, &Act::Show(place));
        assert_is_as_straight(&timeline);
    }
}

#[test]
fn seeking_keeps_no_more_than_playing() {
    let granularity = Granularity {
        segment: 8,
        per_doubling: 8,
        weight: 100_000,
    };
    let end = Time(9_000_000);
    let mut played = Timeline::new(wild(2)).with_granularity(granularity);
    while played.play(end, FRAME, &mut |_| {}) == PlayOutcome::Part {}
    let mut gone = Timeline::new(wild(2)).with_granularity(granularity);
    gone.seek(end);
    arrive(&mut gone);
    let [played, gone] = [played, gone].map(|timeline| timeline.weight());
    assert!(gone <= played * 11 / 10, "{gone} and {played}");
}

#[test]
fn oldest_child_replaces_discarded_first_branch() {
    let mut timeline = live_with_forks();
    let ids: Vec<_> = timeline.branches().iter().map(Branch::id).collect();
    let acts = |timeline: &Timeline| {
        let branches = timeline.branches().iter();
        branches
            .map(|branch| branch.act().map(|step| step.verb.clone()))
            .collect::<Vec<_>>()
    };
    let crash = |number| Some(Verb::Crash(node(number)));
    assert_eq!(acts(&timeline), [None, crash(1), crash(2), crash(3)]);
    assert_eq!(timeline.branches()[3].parent(), Some(ids[2]));
    timeline.discard(ids[0]).expect("it is not shown");
    assert_eq!(acts(&timeline), [None, crash(2), crash(3)]);
    let parents: Vec<_> = timeline.branches().iter().map(Branch::parent).collect();
    assert_eq!(parents, [None, Some(ids[1]), Some(ids[2])]);
    let begin = |place: usize| timeline.branches()[place].begin().at;
    assert_eq!([0, 1, 2].map(begin), [0, 500_000, 1_700_000].map(Time));
    // After its own fork point, a branch is the parent of new forks.
    timeline.show(ids[2]);
    arrive(&mut timeline);
    timeline.seek(Time(800_000));
    arrive(&mut timeline);
    timeline.act(write(1)).expect("it can be asked");
    assert_eq!(timeline.branch().parent(), Some(ids[2]));
}

/// A live run with two forks, and a third fork from the second.
fn live_with_forks() -> Timeline {
    let mut timeline = Timeline::new(Run::live(Default::default(), 1));
    let first = timeline.branch().id();
    timeline.play(Time(2_000_000), usize::MAX, &mut |_| {});
    for (at, number) in [(500_000, 1), (1_000_000, 2), (1_700_000, 3)] {
        if number == 2 {
            timeline.show(first);
            arrive(&mut timeline);
        }
        timeline.seek(Time(at));
        arrive(&mut timeline);
        timeline.act(Verb::Crash(node(number))).expect("it is up");
        timeline.play(Time(2_000_000), usize::MAX, &mut |_| {});
    }
    timeline
}
