//! Each gesture means the same in every place that offers it.

use std::cell::Cell;
use std::rc::Rc;

use flotilla_app::composer::{ComposerMsg, HomeworkUse};
use flotilla_app::host::Clock;
use flotilla_app::learn::{CardMsg, LearnMsg};
use flotilla_app::screen::{Screen, Sheet};
use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::{Remark, TimerState, UndoTarget};
use flotilla_app::session::{Session, TimerAct};
use flotilla_app::{Msg, ReachMsg};
use flotilla_explain::state::Subject;
use flotilla_raft::{NodeId, Span, Time};
use flotilla_simulator::scenario::{InFlight, Step, Verb};
use flotilla_simulator::sim::{LegEnd, World};
use flotilla_text::i18n::Lang;
use flotilla_timeline::Moment;
use flotilla_timeline::share::Stop;
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64;

use crate::browser::{Tab, node, own_steps};

#[derive(Clone, Copy, PartialEq, Debug)]
enum Venue {
    Lab,
    Task,
    Challenge,
    Worksheet,
    Presentation,
    /// At the first of two stops.
    PresentedStop,
}

const VENUES: [Venue; 6] = [
    Venue::Lab,
    Venue::Task,
    Venue::Challenge,
    Venue::Worksheet,
    Venue::Presentation,
    Venue::PresentedStop,
];

/// Homework with a prepared step, whose goal no test reaches.
fn task(crash: &str, more: &str) -> Tab {
    let mut tab = Tab::new();
    let text = format!(
        r#"
        title = "Gestures"
        [lesson]
        id = "gestures"
        [[lesson.card]]
        id = "task"
        ask = "Reach term 900."
        at = "40ms"
        goal = {{ term = {{ S1 = 900 }} }}
        allow = ["{crash}", "restart", "timeout", "request", "drop"]
        {more}
        [lesson.card.scenario]
        nodes = 5
        step = [{{ manual_timeouts = true }}, {{ timeout = "S1" }}]
        "#
    );
    tab.drop_file("gestures.toml", &text);
    assert_eq!(tab.app.screen(), Screen::Card, "{:?}", tab.app.note());
    tab
}

/// A paused run in which the user has not acted.
fn open(venue: Venue) -> Tab {
    let mut tab = Tab::new();
    match venue {
        Venue::Lab => tab.run_for(500),
        Venue::Task => return task("unplug", ""),
        Venue::Challenge => return task("unplug", "challenge = true"),
        Venue::Worksheet => {
            tab.follow("teach/homework");
            tab.send(Msg::Composer(ComposerMsg::AddExperiment));
            tab.send(Msg::UseHomework(HomeworkUse::CopyLink));
            tab = Tab::open(&Rc::default(), &tab.clipboard);
        }
        Venue::Presentation => {
            tab.follow("teach/prepare");
            tab.act(Act::Halt);
            tab.run_for(400);
            tab.act(Act::WriteTo(node(3)));
            tab.run_for(100);
            tab.send(Msg::Present);
        }
        Venue::PresentedStop => {
            tab.follow("teach/prepare");
            for _ in 0..2 {
                tab.run_for(500);
                add_stop(&mut tab);
            }
            tab.send(Msg::Present);
        }
    }
    tab.act(Act::Halt);
    tab
}

pub fn world(tab: &Tab) -> World {
    tab.app
        .session()
        .timeline(|timeline| timeline.run().world().clone())
}

/// The shown moment, and the steps of every branch as a link has them.
#[derive(PartialEq, Debug)]
struct ShownRun {
    moment: Moment,
    report: String,
    branches: Vec<Vec<Step>>,
    shown: usize,
}

fn shown_run(tab: &Tab) -> ShownRun {
    let session = tab.app.session();
    let shared = session.shared();
    ShownRun {
        moment: session.moment(),
        report: session.report(),
        branches: shared
            .branches
            .into_iter()
            .map(|branch| branch.steps)
            .collect(),
        shown: shared.shown,
    }
}

pub fn step(tab: &mut Tab) {
    tab.act(Act::Step);
    while tab.app.session().is_playing() {
        tab.send(Msg::Tick(0.1));
    }
}

fn time_out(tab: &mut Tab, server: NodeId) {
    tab.act(Act::Do(Verb::Timeout(server.into())));
}

pub fn remark(tab: &Tab) -> Option<Remark> {
    tab.app.session().time().remark.as_deref().cloned()
}

/// The messages that the picture shows at this server: those that wait, or those that a crash took.
fn tags(tab: &Tab, server: NodeId, are_lost: bool) -> Vec<u64> {
    let scene = tab.app.session().scene(None);
    scene
        .unsent()
        .filter(|&(flight, is_lost)| flight.from == LegEnd::Node(server) && is_lost == are_lost)
        .map(|(flight, _)| flight.id)
        .collect()
}

#[test]
fn each_gesture_means_the_same_in_each_place() {
    for venue in VENUES {
        println!("{venue:?}");
        undo_removes_the_last_action(open(venue));
        going_back_keeps_actions(open(venue), venue);
        step_plays_to_the_next_stop(open(venue));
        action_shows_while_time_stands(open(venue), venue);
        crash_loses_only_unsent_messages(open(venue));
        message_can_be_read_and_dropped(open(venue));
    }
}

fn undo_removes_the_last_action(mut tab: Tab) {
    let untouched = shown_run(&tab);
    time_out(&mut tab, node(2));
    step(&mut tab);
    let before = shown_run(&tab);
    tab.crash(4);
    let after = shown_run(&tab);

    for moves in [[Act::Step, Act::Step], [Act::StepBack, Act::StepBack]] {
        for act in moves {
            tab.act(act);
        }
        tab.act(Act::Undo);
        assert_eq!(shown_run(&tab), before);
        step(&mut tab);
        assert!(world(&tab).server(node(4)).unwrap().is_up());
        tab.act(Act::Redo);
        assert_eq!(shown_run(&tab), after);
    }

    // The third press finds only prepared steps.
    for _ in 0..3 {
        tab.act(Act::Undo);
    }
    assert_eq!(shown_run(&tab), untouched);
    tab.crash(5);
    assert_eq!(tab.app.session().time().redo, None);
}

fn going_back_keeps_actions(mut tab: Tab, venue: Venue) {
    time_out(&mut tab, node(2));
    step(&mut tab);
    tab.crash(4);
    let actions = own_steps(tab.app.session());

    tab.act(Act::StepBack);
    assert!(world(&tab).server(node(4)).unwrap().is_up());
    assert_eq!(own_steps(tab.app.session()), actions);

    tab.crash(5);
    assert_eq!(own_steps(tab.app.session()).len(), actions.len());
    let branches = match venue {
        Venue::Challenge => 1,
        Venue::Lab | Venue::Task | Venue::Worksheet | Venue::Presentation => 2,
        Venue::PresentedStop => 3,
    };
    assert_eq!(shown_run(&tab).branches.len(), branches);
}

fn step_plays_to_the_next_stop(mut tab: Tab) {
    time_out(&mut tab, node(2));
    let first = shown_run(&tab);
    step(&mut tab);
    assert!(shown_run(&tab).moment > first.moment);
    tab.act(Act::StepBack);
    assert_eq!(shown_run(&tab), first);
}

fn action_shows_while_time_stands(mut tab: Tab, venue: Venue) {
    time_out(&mut tab, node(2));
    assert!(!tab.app.session().is_playing());
    tab.run_for(40);
    let before = world(&tab);
    let leader = before.leader().unwrap();

    tab.act(Act::WriteTo(leader));
    tab.wait();
    let after = world(&tab);
    let [old, new] = [&before, &after].map(|world| world.server(leader).unwrap().log().len());
    assert_eq!(new, old + 1);
    assert_eq!(after.now(), before.now());
    assert_eq!(tab.app.session().run().needs_time, venue == Venue::Task);
}

fn crash_loses_only_unsent_messages(mut tab: Tab) {
    time_out(&mut tab, node(2));
    let sent = tags(&tab, node(2), false);
    tab.run_for(1);
    time_out(&mut tab, node(2));
    let unsent = tags(&tab, node(2), false);
    assert_eq!([sent.len(), unsent.len()], [4, 4]);

    tab.act(Act::Click(node(2)));
    let world = world(&tab);
    assert!(sent.iter().all(|&id| world.message(id).is_some()));
    assert!(unsent.iter().all(|&id| world.message(id).is_none()));
    assert_eq!(tags(&tab, node(2), true).len(), 4);
}

fn message_can_be_read_and_dropped(mut tab: Tab) {
    time_out(&mut tab, node(2));
    let id = tags(&tab, node(2), false)[0];
    tab.send(Msg::Select(Some(Selection::Message(id))));
    assert!(tab.app.session().why(Subject::Message(id)).is_some());

    tab.act(Act::DoToMessage(id, Verb::Drop(InFlight::default())));
    assert!(world(&tab).message(id).is_none());
    assert_eq!(tags(&tab, node(2), false).len(), 3);
}

#[test]
fn action_and_undo_leave_the_same_run_as_no_action() {
    let mut undone = 0;
    for (seed, venue) in (0..test_support::seeds(18)).zip(VENUES.into_iter().cycle()) {
        let random = &mut Pcg64::seed_from_u64(seed);
        let mut tab = open(venue);
        for _ in 0..30 {
            wander(&mut tab, random, venue);
            let before = shown_run(&tab);
            tab.act(any_action(random));
            let after = shown_run(&tab);
            if after == before || matches!(remark(&tab), Some(Remark::DiscardedActions(_))) {
                continue;
            }

            wander(&mut tab, random, venue);
            tab.act(Act::Undo);
            assert_eq!(shown_run(&tab), before, "seed {seed}");
            undone += 1;
            if random.random_bool(0.5) {
                wander(&mut tab, random, venue);
                tab.act(Act::Redo);
                assert_eq!(shown_run(&tab), after, "seed {seed}");
            }
        }

        // The checkpoints hold nothing of a removed action.
        tab.run_for(300);
        let (mut replayed, end) = tab.app.session().replay();
        replayed.run_to(end.at);
        assert_eq!(
            replayed.world().digest(),
            world(&tab).digest(),
            "seed {seed}"
        );
    }
    assert!(undone > 200 || !test_support::has_all_seeds(), "{undone}");
}

fn any_action(random: &mut Pcg64) -> Act {
    let server = node(random.random_range(1..=5));
    match random.random_range(0..3) {
        0 => Act::Click(server),
        1 => Act::WriteTo(server),
        _ => Act::Do(Verb::Timeout(server.into())),
    }
}

fn wander(tab: &mut Tab, random: &mut Pcg64, venue: Venue) {
    match random.random_range(0..6) {
        0 => tab.act(Act::StepBack),
        1 | 2 => step(tab),
        3 if venue != Venue::Challenge => tab.run_for(random.random_range(0..15_000)),
        _ => {}
    }
}

#[test]
fn older_homework_keeps_its_crash_and_draws_messages_as_sent() {
    for in_lab in [false, true] {
        let mut tab = task("crash", "");
        if in_lab {
            tab.send(Msg::CopyToLab);
        }
        time_out(&mut tab, node(2));
        assert!(tags(&tab, node(2), false).is_empty());
        tab.crash(2);
        assert_eq!(
            own_steps(tab.app.session())[1].verb,
            Verb::Crash(node(2).into())
        );
    }
}

#[test]
fn undone_action_does_not_return_with_the_next_visit() {
    let mut tab = open(Venue::Lab);
    tab.crash(1);
    tab.wait();
    tab.act(Act::Undo);
    tab.reload();
    assert_eq!(tab.app.session().time().undo, None);
    assert_eq!(own_steps(Tab::open(tab.browser(), "").app.session()), []);
}

#[test]
fn undo_finds_an_action_after_the_moment_of_a_link() {
    let mut tab = open(Venue::Lab);
    tab.run_for(120_000);
    let before = shown_run(&tab);
    tab.crash(1);
    tab.act(Act::Seek(Time::ZERO));
    tab.reload();
    tab.act(Act::Undo);
    assert_eq!(shown_run(&tab), before);
}

#[test]
fn undo_and_redo_pass_through_the_previous_run() {
    let mut tab = Tab::new();
    tab.make_run(7);
    tab.make_run(8);
    tab.act(Act::Undo);
    assert_eq!(tab.app.session().time().undo, Some(UndoTarget::Run));
    tab.act(Act::Undo);
    assert_eq!(tab.seed(), 7);

    tab.act(Act::Redo);
    tab.act(Act::Redo);
    assert_eq!(tab.seed(), 8);
    assert_eq!(own_steps(tab.app.session()).len(), 1);
}

pub fn add_stop(tab: &mut Tab) -> Moment {
    let session = tab.app.session();
    let at = session.moment();
    let branch = session.timeline(|timeline| timeline.branch().id());
    let mut presentation = session.presentation();
    presentation.stops.push(Stop {
        branch,
        at,
        caption: "Here".to_owned(),
    });
    tab.act(Act::Present(Some(Rc::new(presentation))));
    at
}

#[test]
fn stops_protect_their_actions_and_outlast_an_undo() {
    let mut tab = Tab::open(&Rc::default(), "teach/prepare");
    tab.run_for(400);
    let first = add_stop(&mut tab);
    tab.crash(1);
    tab.run_for(50);
    let second = add_stop(&mut tab);
    tab.crash(2);
    tab.act(Act::Undo);
    tab.act(Act::Undo);
    assert_eq!(remark(&tab), Some(Remark::PartOfPresentation));

    tab.send(Msg::Present);
    tab.crash(3);
    tab.act(Act::Undo);
    assert_eq!(tab.app.session().caption().as_deref(), Some("Here"));
    step(&mut tab);
    assert_eq!(tab.app.session().moment(), second);
    tab.act(Act::StepBack);
    assert_eq!(tab.app.session().moment(), first);
}

#[test]
fn back_closes_a_dialog_or_the_report() {
    let report = Msg::Learn(LearnMsg::Card(CardMsg::ShowReport(true)));
    for (venue, opens) in [
        (Venue::Lab, Msg::Reach(ReachMsg::Make)),
        (Venue::Lab, Msg::Sheet(Some(Sheet::Forecast))),
        (Venue::Worksheet, report),
    ] {
        let is_open = |tab: &Tab| tab.app.sheet().is_some() || tab.app.learn().shows_report();
        let mut tab = open(venue);
        let screen = tab.app.screen();
        tab.send(opens);

        tab.traverse(-1);
        assert!(!is_open(&tab));
        assert_eq!(tab.app.screen(), screen);
        tab.traverse(1);
        tab.reload();
        assert!(is_open(&tab), "{}", tab.address());
    }
}

#[test]
fn back_leaves_figure_2_and_forward_finds_its_run() {
    let mut tab = Tab::new();
    tab.make_run(7);
    tab.visit("lab/figure-2");
    tab.crash(2);
    let figure_2 = shown_run(&tab);

    tab.traverse(-1);
    assert_eq!((tab.address(), tab.seed()), ("", 7));
    tab.traverse(1);
    assert_eq!(shown_run(&tab), figure_2);
}

#[test]
fn click_acts_where_an_unfinished_undo_leads() {
    // On this machine, each slice of a jump takes a whole frame.
    thread_local!(static NOW: Cell<f64> = const { Cell::new(0.0) });
    let clock = Clock {
        millis: || NOW.replace(NOW.get() + 20.0),
        wake: || (),
    };

    let mut unfinished = 0;
    for seconds in 1..12 {
        let session = Session::new(clock);
        session.run_until(Time(seconds * 1_000_000));
        session.act(Act::Click(node(1))).unwrap();
        let crashed = session.report();
        session.run_until(Time(20_000_000));

        session.act(Act::Undo).unwrap();
        unfinished += usize::from(session.time().under_way.is_some());
        session.act(Act::Click(node(1))).unwrap();
        assert_eq!(session.report(), crashed);
    }
    assert!(unfinished > 0);
}

/// S1 is the leader, and S2 follows it. The steps happen at 1 s.
fn lab_with_steps(steps: &[&str]) -> Tab {
    let mut file = "title = 't'\n[[step]]\nat = '1ms'\ntimeout = 'S1'\n".to_owned();
    for step in steps {
        file += &format!("[[step]]\nat = '1s'\n{step}\n");
    }
    let mut tab = Tab::new();
    tab.drop_file("steps.toml", &file);
    tab.run_for(1_100);
    tab
}

#[test]
fn hint_names_what_a_crash_then_takes() {
    let mut tab = lab_with_steps(&[
        "node = { id = 'S2', sync = '2s' }",
        "put = { key = 'x', value = '2' }",
    ]);
    let loss = |tab: &Tab, number| {
        let scene = tab.app.session().scene(None);
        scene.server(node(number))?.crash_loss(Lang::English)
    };
    assert_eq!(loss(&tab, 2).as_deref(), Some("x=2"));
    assert_eq!(loss(&tab, 3), None);

    let last_index = |tab: &Tab| world(tab).server(node(2)).unwrap().log().last_index();
    let in_memory = last_index(&tab);
    tab.crash(2);
    assert_eq!(last_index(&tab).next(), in_memory);
    assert_eq!(loss(&tab, 2), None);
}

#[test]
fn typed_timer_of_a_fast_clock_is_told_in_true_time() {
    let mut tab = lab_with_steps(&["clock = { node = 'S2', rate = 2 }"]);
    tab.act(Act::Halt);
    let timers = tab.app.session().timers(true);
    let TimerState::Runs(timer) = timers.rows[1].state else {
        panic!("S2 has no timer");
    };
    let length = timer.lengths.leaving(Span::from_millis(90));
    for act in [
        TimerAct::Grab(node(2)),
        TimerAct::Choose(length),
        TimerAct::Release,
    ] {
        tab.act(Act::Timer(act));
    }

    let Some(UndoTarget::Act(_, name)) = tab.app.session().time().undo else {
        panic!("the timer is unchanged");
    };
    assert_eq!(name.text(Lang::English), "set the timer of S2 to 90 ms");
    let whole = Span::from_millis(length.0.div_ceil(2_000));
    assert_eq!(
        tab.app.session().view().narration.say(Lang::English),
        format!("The timer of S2 now has 90 ms left, of {whole} in all.")
    );
}
