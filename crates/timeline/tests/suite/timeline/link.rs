//! A timeline from a link reaches the ends that the link reports, and a false end does no harm.

use super::*;

fn live() -> Timeline {
    Timeline::new(Run::live(Default::default(), 1))
}

fn play(timeline: &mut Timeline, until: u64) {
    timeline.play(Time(until), usize::MAX, &mut |_| {});
}

fn go_to(timeline: &mut Timeline, at: u64) {
    timeline.seek(Time(at));
    assert_eq!(arrive(timeline), JourneyProgress::Arrived);
}

/// Rebuilds the timeline as a link of it would.
fn opened(timeline: &Timeline) -> Timeline {
    let (branches, shown) = (timeline.branches(), timeline.branch().id());
    let scripts = branches.iter().map(|branch| Arc::new(branch.shared()));
    let shown = branches.iter().position(|branch| branch.id() == shown);
    let again = Timeline::of_branches(scripts.collect(), shown.expect("it is there"));
    let mut again = again.expect("they are of one run");
    let ends: Vec<_> = branches.iter().map(Branch::known).collect();
    again.set_linked_ends(&ends);
    again.seek_moment(timeline.moment());
    assert_eq!(arrive(&mut again), JourneyProgress::Arrived);
    assert_eq!(again.moment(), timeline.moment());
    again
}

/// One branch has a crash at 1 s and lasts 4 s. The other forks at 2 s and lasts 3 s.
fn forked() -> Timeline {
    let mut timeline = live();
    play(&mut timeline, 1_000_000);
    timeline.act(Verb::Crash(node(1))).expect("it is up");
    play(&mut timeline, 4_000_000);
    go_to(&mut timeline, 2_000_000);
    timeline.act(Verb::Restart(node(1))).expect("it is down");
    play(&mut timeline, 3_000_000);
    timeline
}

#[test]
fn linked_branch_keeps_its_end() {
    let timeline = forked();
    let mut again = opened(&timeline);
    let known = |timeline: &Timeline| {
        let branches = timeline.branches().iter();
        branches
            .map(|branch| (branch.known(), branch.known_until()))
            .collect::<Vec<_>>()
    };
    assert_eq!(known(&again), known(&timeline));
    again.show(again.branches()[0].id());
    arrive(&mut again);
    assert_eq!(again.moment().at, Time(3_000_000), "not its last act");
    again.seek_end();
    arrive(&mut again);
    assert_eq!(again.moment(), timeline.branches()[0].end());
    assert_eq!(again.branch().end(), again.branch().known());
}

#[test]
fn acting_before_linked_end_starts_branch() {
    let mut timeline = forked();
    go_to(&mut timeline, 2_500_000);
    let mut again = opened(&timeline);
    again.act(write(1)).expect("it can be asked");
    assert_eq!(again.branches().len(), 3);
    assert_eq!(
        again.branches()[1].known_until(),
        Time(3_000_000),
        "the old future stays"
    );
    // An act at the end does not fork.
    let mut again = opened(&forked());
    again.act(write(1)).expect("it can be asked");
    assert_eq!(again.branches().len(), 2);
}

#[test]
fn false_end_is_sought_incrementally_then_dropped() {
    let until = Time(24 * 60 * 60 * 1_000_000);
    let mut timeline = live();
    timeline.set_linked_ends(&[Moment {
        tick: u64::MAX,
        at: until,
    }]);
    timeline.seek_end();
    for _ in 0..10 {
        let before = timeline.moment();
        assert!(matches!(
            timeline.work(FRAME, &mut |_| {}),
            JourneyProgress::UnderWay(_)
        ));
        assert_eq!(timeline.moment(), before);
    }
    timeline.stop();
    assert_eq!(timeline.moment().tick, 10 * FRAME as u64);

    let mut timeline = live();
    let at = Time(2_000_000);
    timeline.set_linked_ends(&[Moment { tick: u64::MAX, at }]);
    timeline.seek_end();
    assert_eq!(arrive(&mut timeline), JourneyProgress::Arrived);
    assert_eq!(timeline.moment().at, at);
    play(&mut timeline, 2_500_000);
    assert_eq!(timeline.branch().known(), timeline.moment());
    timeline.act(write(1)).expect("it can be asked");
    assert_eq!(timeline.branches().len(), 1);

    // A reported end cannot lie after the end of the scenario file.
    let mut timeline = wild_timeline(1);
    timeline.set_linked_ends(&[Moment { tick: 0, at: until }]);
    assert_eq!(timeline.branch().known_until(), Time(9_000_000));
}

#[test]
fn excessive_tick_is_bounded_by_time() {
    for at in [0, 500_000] {
        let mut timeline = live();
        timeline.seek_moment(Moment {
            tick: u64::MAX,
            at: Time(at),
        });
        assert_ne!(timeline.work(100_000, &mut |_| {}), JourneyProgress::Idle);
        assert!(!timeline.is_under_way(), "it ends");
        assert_eq!(timeline.moment().at, Time(at));
    }
}
