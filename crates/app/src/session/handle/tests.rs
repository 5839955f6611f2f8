//! Tests that a moment looks the same after any move in time as when it was first played.

use std::cell::Cell;
use std::sync::Arc;

use flotilla_raft::{NodeId, Span};
use flotilla_simulator::scenario::{self, InFlight, Verb};
use flotilla_simulator::sim::{Config, World};
use flotilla_timeline::{EventFilter, MarkKind, SearchTarget};

use super::*;
use crate::session::act::{Act, AskedQuestion, CardRun, WhyAct};
use crate::session::playback::event_log::LINES_MAX;
use crate::session::playback::watch;
use crate::session::view::{LoggedEvent, Remark};
use crate::settings::ClusterSettings;

/// Loses many messages and makes more lines than the log keeps in tests.
const BUSY: &str = r#"
title = "Many writes, many losses"
until = "30s"

[network]
loss = 0.2

[[step]]
at = "500ms"
load = { clients = 2, rate = 20, keys = 3, writes = 1.0, until = "30s" }
"#;

const SECOND: u64 = 1_000_000;

/// Each look at it takes half a millisecond, so long moves take several frames on any machine.
const CLOCK: Clock = Clock {
    millis: || {
        thread_local!(static NOW: Cell<f64> = const { Cell::new(0.0) });
        NOW.replace(NOW.get() + 0.5)
    },
    wake: || (),
};

fn open(session: &Session, text: &str) {
    let scenario = Rc::new(scenario::parse(text).unwrap());
    session.act(Act::Open(scenario)).unwrap();
}

/// Returns a session that has played to `seconds` and is paused.
fn at(seconds: u64) -> Session {
    let session = Session::new(CLOCK);
    open(&session, BUSY);
    session.act(Act::Halt).unwrap();
    session.run_until(Time(seconds * SECOND));
    session
}

fn do_all(session: &Session, act: Act) {
    session.act(act).unwrap();
    while session.shown().playback.timeline().is_under_way() {
        session.tick(0.016);
    }
}

/// Runs frames while paused, so that background work finishes.
fn rest(session: &Session) {
    for _ in 0..500 {
        session.tick(0.016);
    }
}

fn deaths(session: &Session) -> Vec<(u64, Time)> {
    let lost = session.scene(None).lost;
    lost.iter().map(|lost| (lost.flight.id, lost.at)).collect()
}

fn world(session: &Session) -> World {
    session.timeline(|timeline| timeline.run().world().clone())
}

fn events(session: &Session) -> u64 {
    world(session).events()
}

fn crash_s1() -> Act {
    Act::Do(Verb::Crash(NodeId::new(1).unwrap().into()))
}

fn find(kind: MarkKind, back: bool) -> Act {
    let sought = SearchTarget::Kinds(kind.into());
    let wanted = EventFilter { sought, node: None };
    Act::Find { wanted, back }
}

fn remark(session: &Session) -> Remark {
    (*session.time().remark.unwrap()).clone()
}

/// Returns a session on its way to 20 s.
fn under_way() -> Session {
    let session = at(0);
    session
        .touch()
        .shown
        .playback
        .playhead
        .timeline
        .seek(Time(20 * SECOND));
    session.touch().shown.playback.travel(0.0);
    session
}

/// Returns the lines before the playhead.
fn lines(session: &Session) -> Vec<LoggedEvent> {
    let log = session.events();
    let numbers = log.first()..log.end();
    numbers.map(|number| log.get(number).unwrap()).collect()
}

fn step_to_loss(session: &Session) -> Time {
    loop {
        session.act(Act::NextEvent).unwrap();
        let now = session.view().now;
        if deaths(session).iter().any(|(_, at)| *at == now) {
            return now;
        }
    }
}

#[test]
fn losses_are_drawn_once_after_any_navigation() {
    let session = at(2);
    step_to_loss(&session);
    let (event, lost) = (events(&session), deaths(&session).last().copied().unwrap());
    do_all(&session, Act::NextEvent);
    do_all(&session, Act::PreviousEvent);
    assert_eq!(events(&session), event);
    assert_eq!(deaths(&session), [lost]);
    do_all(&session, Act::PreviousEvent);
    do_all(&session, Act::NextEvent);
    let deaths = deaths(&session);
    assert_eq!(deaths.iter().filter(|death| **death == lost).count(), 1);
}

#[test]
fn jump_before_loss_draws_no_loss() {
    let session = at(2);
    while !world(&session).lost().is_empty() {
        do_all(&session, Act::NextEvent);
    }
    let before = session.view().now;
    let id = world(&session).flights().next().unwrap().id();
    let drop = Verb::Drop(InFlight::default());
    do_all(&session, Act::DoToMessage(id, drop));
    assert!(
        deaths(&session).iter().any(|(lost, _)| *lost == id),
        "it is seen to break"
    );
    do_all(&session, Act::Undo);
    assert_eq!(session.view().now, before);
    assert_eq!(deaths(&session), []);
    do_all(&session, Act::Redo);
    assert_eq!(deaths(&session), [(id, before)]);
}

#[test]
fn switching_branch_clears_losses() {
    let session = at(2);
    step_to_loss(&session);
    do_all(&session, Act::Seek(Time(SECOND)));
    let first = session.shown().playback.timeline().branch().id();
    let leader = world(&session).leader().unwrap();
    do_all(&session, Act::Do(Verb::Crash(leader.into())));
    step_to_loss(&session);
    do_all(&session, Act::Show(first));
    assert!(deaths(&session).len() <= world(&session).lost().len());
}

#[test]
fn event_log_is_independent_of_navigation() {
    let session = at(0);
    play_to(&session, 3);
    let early = lines(&session);
    play_to(&session, 30);
    let late = lines(&session);
    assert!(late.len() > LINES_MAX / 2);
    assert!(
        late[0].event > early.last().unwrap().event,
        "the log has not come far enough"
    );

    do_all(&session, Act::Seek(Time(3 * SECOND)));
    rest(&session);
    assert_ends_alike(&lines(&session), &early);
    do_all(&session, Act::SeekEnd);
    rest(&session);
    assert_ends_alike(&lines(&session), &late);
    do_all(&session, Act::PreviousEvent);
    do_all(&session, Act::NextEvent);
    rest(&session);
    assert_ends_alike(&lines(&session), &late);
    do_all(&session, find(MarkKind::Leader, true));
    do_all(&session, Act::Seek(Time(3 * SECOND)));
    rest(&session);
    assert_ends_alike(&lines(&session), &early);

    let leap = at(30);
    assert_eq!(lines(&leap), [], "it writes what nobody sees");
    rest(&leap);
    assert_ends_alike(&lines(&leap), &late);
}

/// Plays in steps so small that every event is written to the log at once.
fn play_to(session: &Session, seconds: u64) {
    let end = Time(seconds * SECOND);
    while session.view().now < end {
        let before = events(session);
        session.run_until(end.min(session.view().now + Span::from_millis(50)));
        assert!(events(session) - before <= watch::WRITTEN_MAX);
    }
}

/// Compares as many of the last lines as a refill guarantees.
fn assert_ends_alike(one: &[LoggedEvent], other: &[LoggedEvent]) {
    let wanted = watch::REFILL_LINES.min(other.len());
    assert!(one.len() >= wanted, "only {} lines", one.len());
    assert!(one[one.len() - wanted..] == other[other.len() - wanted..]);
}

#[test]
fn queued_moves_start_from_seek_target() {
    let there = at(20);
    let event = events(&there);
    let find = find(MarkKind::Leader, true);
    do_all(&there, find.clone());
    for (steps, expected) in [
        (vec![find], events(&there)),
        (vec![Act::NextEvent], event + 1),
        (vec![Act::NextEvent, Act::NextEvent], event + 2),
        // Time has passed since the last event, so the first step back leads to that event.
        (vec![Act::PreviousEvent], event),
        (
            vec![Act::PreviousEvent, Act::PreviousEvent, Act::PreviousEvent],
            event - 2,
        ),
    ] {
        let session = under_way();
        assert!(session.time().under_way.is_some());
        for step in steps {
            session.act(step).unwrap();
            assert!(session.time().under_way.is_some(), "the way is given up");
        }
        rest(&session);
        assert!(session.time().under_way.is_none());
        assert_eq!(events(&session), expected);
    }
}

#[test]
fn cancelled_seek_drops_queued_steps() {
    let session = under_way();
    session.act(Act::NextEvent).unwrap();
    session.act(Act::CancelMove).unwrap();
    let event = events(&session);
    rest(&session);
    assert_eq!(events(&session), event);
}

fn moment_of(session: &Session) -> (String, Moment) {
    (session.report(), session.moment())
}

#[test]
fn undo_restores_previous_run_at_its_moment() {
    for (seconds, is_whole) in [(1, true), (20, false)] {
        let session = at(seconds);
        let weight = session.timeline(Timeline::weight);
        assert_eq!(weight <= run_history::WEIGHT_MAX, is_whole);
        do_all(&session, crash_s1());
        let left = moment_of(&session);
        open(&session, BUSY);
        // The new run has no act to undo.
        do_all(&session, Act::Undo);
        assert_eq!(moment_of(&session), left);
        assert!(!session.run().playing);
        let branches = session.shown().playback.timeline().branches().len();
        assert_eq!(branches, 1, "what was done is no branch");
        do_all(&session, Act::Undo);
        do_all(&session, Act::Redo);
        assert_eq!(moment_of(&session), left);
        // The user has not acted since going back, so redo leads to the later run.
        do_all(&session, Act::Redo);
        assert_eq!(events(&session), 0);
    }
}

#[test]
fn failed_search_leaves_no_future() {
    let session = Session::new(CLOCK);
    session.act(Act::Halt).unwrap();
    session.run_until(Time(SECOND));
    let axis = session.time().axis();
    do_all(&session, find(MarkKind::Violation, false));
    assert!(matches!(remark(&session), Remark::NotBy(_)));
    assert_eq!(session.time().axis(), axis);
    // The search has seen a future without this crash. The event log must not list it.
    session.act(crash_s1()).unwrap();
    let newest = lines(&session).pop().map(|line| line.event);
    assert_eq!(newest, Some(events(&session)));
    do_all(&session, Act::Seek(Time(5 * SECOND)));
    assert!(session.time().axis() >= Time(5 * SECOND));
}

#[test]
fn seeking_past_stop_time_clears_it() {
    let session = at(1);
    session.act(Act::PlayUntil(Time(2 * SECOND))).unwrap();
    do_all(&session, Act::Seek(Time(3 * SECOND)));
    session.act(Act::Play).unwrap();
    for _ in 0..10 {
        session.tick(0.1);
    }
    assert!(session.run().playing);
    assert!(session.view().now > Time(3 * SECOND));
}

#[test]
fn loading_link_refuses_actions_and_queues_scripts() {
    let shared = Rc::new(at(25).shared());
    let session = Session::new(CLOCK);
    session.act(Act::OpenLink(shared)).unwrap();
    assert!(session.time().under_way.is_some());
    assert!(session.act(crash_s1()).is_err());
    session.run_until(Time(26 * SECOND));
    rest(&session);
    assert_eq!(session.view().now, Time(26 * SECOND));
    assert_eq!(session.time().branches.len(), 1);
}

/// Has settings for a single client and server, and a scripted step after a task.
const OWN: &str = r#"
title = "A task, and a step after it"
[[client]]
name = "Ana"
latency = { S1 = "50ms" }
[[node]]
id = "S1"
clock = 0.9
[[node]]
id = "S2"
[[node]]
id = "S3"
[[step]]
at = "5s"
pause = "S3"
[lesson]
id = "later-step"
[[lesson.card]]
id = "crash"
at = "2s"
ask = "Crash S2."
goal = { roles = { S2 = "down" } }
"#;

#[test]
fn new_run_reports_dropped_individual_settings() {
    let session = Session::new(CLOCK);
    open(&session, OWN);
    let config = (*session.run().config).clone();
    let settings = Box::new(ClusterSettings::new(config, 2));
    session.act(Act::StartWith(settings)).unwrap();
    assert!(matches!(remark(&session), Remark::NewRunOfEquals(_)));
    let text = scenario::write(&session.script());
    let written = scenario::parse(&text).unwrap().config;
    let alike = Config {
        nodes: written.nodes,
        ..Config::default()
    };
    assert_eq!(written, alike, "{text}");
}

/// Returns a session that shows the card of [`OWN`].
fn at_card(slowdown: f64) -> Session {
    let scenario = Arc::new(scenario::parse(OWN).unwrap());
    let card = &scenario.lesson.as_ref().unwrap().cards[0];
    let open = flotilla_course::open(&scenario, 1, card).unwrap().run;
    let mut run = CardRun::new(&open, card);
    run.slowdown = slowdown;
    let session = Session::new(CLOCK);
    do_all(&session, Act::Card(Rc::new(run)));
    session
}

#[test]
fn slower_works_at_automatic_and_chosen_speed() {
    for speed in [AUTOMATIC, 0.01] {
        let [usual, slower] = [1.0, 2.0].map(|slowdown| {
            let session = at_card(slowdown);
            let from = session.now();
            do_all(&session, Act::Speed(speed));
            do_all(&session, Act::PlayUntil(Time(3 * SECOND)));
            session.tick(0.01);
            session.now() - from
        });
        assert!((usual / slower - 2.0).abs() < 0.01, "{usual} {slower}");
    }
}

#[test]
fn saved_run_tells_of_its_impossible_step() {
    let session = Session::new(CLOCK);
    let text = "title = 'T'
        step = [
            { at = '1s', crash = 'S2' },
            { at = '2s', crash = 'S2' },
            { at = '4s', restart = 'S1' },
        ]";
    open(&session, text);

    for (second, lines) in [(3, &[4][..]), (5, &[4, 5])] {
        session.run_until(Time(second * SECOND));
        session.tick(0.016);
        let Remark::Failed(failures) = remark(&session) else {
            panic!("the step was skipped in silence");
        };
        assert_eq!(failures[0].at, Time(2 * SECOND));
        assert_eq!(Vec::from_iter(failures.iter().map(|one| one.line)), lines);
    }
}

#[test]
fn lab_continues_authors_steps_after_task() {
    let scenario = scenario::parse(OWN).unwrap();
    let session = Session::new(CLOCK);
    session.copy_from(&at_card(1.0));
    assert_eq!(remark(&session), Remark::LessonGoesOn);
    do_all(&session, Act::Click(NodeId::new(2).unwrap()));
    let steps = session.script().steps;
    assert_eq!((steps.len(), &steps[1]), (2, &scenario.steps[0]));
}

fn pass(session: &Session, seconds: u32) {
    for _ in 0..seconds * 10 {
        session.tick(0.1);
    }
}

#[test]
fn idle_run_stops_until_next_action() {
    let session = Session::new(CLOCK);
    session.run_until(Time(SECOND));
    pass(&session, 100);
    session.attend();
    pass(&session, 119);
    assert!(session.is_playing());
    pass(&session, 2);
    assert!(!session.is_playing());
    assert_eq!(session.time().remark.as_deref(), Some(&Remark::LeftAlone));
    session.act(Act::Click(NodeId::from_index(0))).unwrap();
    assert!(session.is_playing());
}

/// The oldest message in flight.
fn drop_a_message(session: &Session) -> Act {
    let id = session.timeline(|timeline| timeline.run().world().flights().next().unwrap().id());
    Act::DoToMessage(id, Verb::Drop(InFlight::default()))
}

#[test]
fn every_action_resumes_a_page_that_was_left_alone() {
    let actions: [fn(&Session) -> Act; 4] = [
        |_| crash_s1(),
        |_| Act::AddServer,
        |_| Act::WriteTo(NodeId::from_index(2)),
        drop_a_message,
    ];
    for action in actions {
        let session = Session::new(CLOCK);
        session.run_until(Time(SECOND));
        while session.timeline(|timeline| timeline.run().world().flights().next().is_none()) {
            do_all(&session, Act::NextEvent);
        }
        session.act(Act::Halt).unwrap();
        session.say(Remark::LeftAlone);

        let act = action(&session);
        session.act(act.clone()).unwrap();
        assert!(session.is_playing(), "{act:?}");
    }
}

#[test]
fn only_an_action_on_a_message_stays_at_a_visited_cause() {
    let time_of = |action: fn(&Session) -> Act| {
        let session = at(0);
        session.run_until(Time(400_000));
        let mut question = AskedQuestion::latest(&session.view().narration).unwrap();
        while session.timeline(|timeline| timeline.run().world().flights().next().is_none()) {
            do_all(&session, Act::NextEvent);
        }
        question.event = events(&session);
        session.run_until(Time(SECOND));
        do_all(&session, Act::Why(WhyAct::Ask(question)));

        do_all(&session, action(&session));
        session.moment().at
    };

    assert_eq!(time_of(|_| crash_s1()), Time(SECOND));
    assert_eq!(
        time_of(|_| Act::WriteTo(NodeId::from_index(2))),
        Time(SECOND)
    );
    assert!(time_of(drop_a_message) < Time(SECOND / 2));
}

#[test]
fn scripted_presented_and_busy_runs_continue() {
    let [scripted, presented] = [(); 2].map(|()| Session::new(CLOCK));
    scripted.leave_to_script();
    let shown = flotilla_timeline::share::Presentation {
        is_shown: true,
        ..Default::default()
    };
    presented.act(Act::Present(Some(Rc::new(shown)))).unwrap();
    let busy = at(1);
    for session in [scripted, presented, busy] {
        session.run_until(Time(SECOND));
        session.act(Act::Play).unwrap();
        pass(&session, 125);
        assert!(session.is_playing());
    }
}

#[test]
fn one_rendering_of_a_busy_run_rebuilds_one_table() {
    let session = at(1);
    session.act(Act::Play).unwrap();
    let mut before = session.view();
    let mut rebuilt = [0; 3];
    for _ in 0..40 {
        session.run_until(before.now + Span::from_millis(200));
        session.act(Act::Play).unwrap();
        session.tick(0.1);
        // The page and the inspector both ask.
        session.view();
        let after = session.view();
        let changes = [
            !Rc::ptr_eq(&before.logs, &after.logs) || !Rc::ptr_eq(&before.states, &after.states),
            !Rc::ptr_eq(&before.operations, &after.operations),
            before.lines != after.lines,
        ];
        if !session.shown().playback.is_calm() {
            assert!(changes.iter().filter(|&&changed| changed).count() <= 1);
            for (count, changed) in rebuilt.iter_mut().zip(changes) {
                *count += u32::from(changed);
            }
        }
        before = after;
    }
    assert!(rebuilt.iter().all(|&count| count > 0), "{rebuilt:?}");
}

#[test]
fn twin_follows_every_move() {
    let lead = Session::for_watching(CLOCK);
    let twin = at(0);
    lead.set_twin(Some(twin.clone()));

    // The twin's scenario ends at 30 s.
    for act in [
        Act::Play,
        Act::Step,
        Act::Seek(Time(31 * SECOND)),
        Act::StepBack,
        Act::NextEvent,
    ] {
        let before = lead.now();
        lead.act(act).unwrap();
        rest(&lead);
        lead.act(Act::Halt).unwrap();
        rest(&lead);
        assert_ne!(lead.now(), before);
        assert_eq!(twin.moment().at, lead.moment().at);
    }
}
