//! The panel *Settings*: steps and new runs, *Undo*, *Start again*, and the starting points.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::details::{EXPORT, SETTINGS, STORY};
use flotilla_app::in_effect::InEffect;
use flotilla_app::screen::Sheet;
use flotilla_app::session::act::{Act, change_settings};
use flotilla_app::session::view::{Remark, UndoTarget};
use flotilla_app::settings::{ClusterSettings, StartingPoint};
use flotilla_raft::{NodeId, Span, Time};
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::scenario::settings::SettingsSubject;
use flotilla_simulator::sim::{Activity, ENDLESS, LoadConfig, NodeChange, Probability, ReadFrom};

use crate::browser::{Tab, own_steps};
use crate::controls::world;
use crate::keys::{key, press};

/// Changes the settings as a row of the panel does.
fn set(tab: &mut Tab, change: impl FnOnce(&mut ClusterSettings)) {
    let now = tab.app.settings();
    let mut wanted = now.clone();
    change(&mut wanted);
    for act in change_settings(&now, wanted) {
        tab.act(act);
    }
}

fn set_all_steps(tab: &mut Tab) {
    set(tab, |it| {
        it.by_step.network.loss = Probability::from_percent(10)
    });
    set(tab, |it| it.by_step.has_auto_retry = true);
    set(tab, |it| it.by_step.read_from = ReadFrom::Followers);
    set(tab, |it| it.by_step.has_manual_timeouts = true);
}

/// Asks the cluster itself, and not the panel.
fn has_all_steps(tab: &Tab) -> bool {
    let run = tab.app.session().run();
    run.network.loss == Probability::from_percent(10)
        && run.has_auto_retry
        && run.read_from == ReadFrom::Followers
        && run.has_manual_timeouts
}

fn remark(tab: &Tab) -> Option<Remark> {
    tab.app.session().time().remark.as_deref().cloned()
}

#[test]
fn setting_that_is_a_step_keeps_the_run() {
    let mut tab = Tab::new();
    tab.run_for(500);
    let run = tab.app.session().run_id();
    let before = tab.app.settings();

    set_all_steps(&mut tab);
    assert!(has_all_steps(&tab));
    assert_eq!(own_steps(tab.app.session()).len(), 4);

    for _ in 0..4 {
        tab.act(Act::Undo);
    }
    assert_eq!(tab.app.settings(), before);
    assert_eq!(tab.app.session().run_id(), run);
}

#[test]
fn new_run_takes_the_steps_over_as_prepared_ones() {
    let mut tab = Tab::new();
    tab.run_for(500);
    set_all_steps(&mut tab);
    set(&mut tab, |it| it.config.raft.pre_vote = true);
    tab.run_for(100);

    assert_eq!(tab.app.session().time().undo, Some(UndoTarget::Run));
    for _ in 0..2 {
        assert!(has_all_steps(&tab));
        assert!(tab.app.session().run().config.raft.pre_vote);
        assert_eq!(own_steps(tab.app.session()), []);
        tab.reload();
    }
}

#[test]
fn undo_and_redo_take_one_setting_at_a_time() {
    let changes: [fn(&mut ClusterSettings); 4] = [
        |it| *it = it.clone().with_servers(7),
        |it| it.by_step.has_auto_retry = true,
        |it| it.config.raft.heartbeat = Span::from_millis(20),
        |it| it.seed = 9,
    ];
    for has_acted in [false, true] {
        let mut tab = Tab::new();
        tab.run_for(500);
        if has_acted {
            tab.crash(1);
        }
        let own = world(&tab).digest();

        let mut settings = vec![tab.app.settings()];
        for change in changes {
            set(&mut tab, change);
            tab.run_for(100);
            settings.push(tab.app.settings());
        }

        for before in settings.iter().rev().skip(1) {
            tab.act(Act::Undo);
            assert_eq!(tab.app.settings(), *before);
        }
        assert_eq!(world(&tab).digest(), own, "{has_acted}");
        for after in &settings[1..] {
            tab.act(Act::Redo);
            assert_eq!(tab.app.settings(), *after);
        }
    }
}

#[test]
fn run_that_was_taken_back_stays_away_after_an_action() {
    for way_back in [Act::Undo, Act::LastRun] {
        let mut tab = Tab::new();
        tab.run_for(500);
        set(&mut tab, |it| *it = it.clone().with_servers(3));
        tab.act(way_back);
        tab.crash(1);
        assert_eq!(tab.app.session().time().redo, None);

        tab.act(Act::Undo);
        assert_eq!(tab.app.session().time().undo, None);
        assert!(!tab.app.session().run().has_last);
    }
}

#[test]
fn going_back_reaches_each_run_and_loses_no_action() {
    let mut tab = Tab::new();
    for seed in 1..=12 {
        tab.make_run(seed);
    }
    for seed in (1..12).rev() {
        tab.act(Act::LastRun);
        assert_eq!((tab.seed(), own_steps(tab.app.session()).len()), (seed, 1));
    }

    tab.crash(2);
    tab.act(Act::LastRun);
    assert_eq!((tab.seed(), own_steps(tab.app.session()).len()), (2, 1));
}

#[test]
fn many_settings_do_not_displace_a_run_with_actions() {
    let mut tab = Tab::new();
    tab.make_run(7);
    for seed in 100..150 {
        set(&mut tab, |it| it.seed = seed);
    }

    let mut presses = 0;
    while tab.app.session().run().has_last {
        tab.act(Act::LastRun);
        presses += 1;
    }
    assert_eq!((tab.seed(), presses), (7, 21));
}

#[test]
fn back_and_forward_find_the_runs_of_the_starting_points() {
    let mut tab = Tab::new();
    tab.make_run(7);
    tab.visit("lab/three");
    tab.run_for(500);
    tab.crash(2);
    let three = world(&tab).digest();

    tab.traverse(-1);
    assert_eq!(tab.seed(), 7);
    tab.traverse(1);
    assert_eq!(world(&tab).digest(), three);
}

#[test]
fn back_from_a_chosen_starting_point_finds_the_run_before() {
    let mut tab = Tab::new();
    tab.make_run(7);
    tab.act(Act::StartWith(Box::new(StartingPoint::Three.settings())));
    tab.run_for(500);
    tab.crash(2);
    let three = world(&tab).digest();

    tab.traverse(-1);
    assert_eq!((tab.address(), tab.seed()), ("", 7));
    tab.traverse(1);
    assert_eq!((tab.address(), world(&tab).digest()), ("lab/three", three));

    tab.act(Act::Undo);
    tab.act(Act::Undo);
    assert_eq!(tab.seed(), 7);
}

#[test]
fn escape_closes_the_panel_in_front() {
    for name in [SETTINGS, EXPORT, STORY] {
        let mut tab = Tab::new();
        tab.send(Msg::OpenTab(name));
        tab.send(Msg::Sheet(Some(Sheet::Help)));

        press(&mut tab, &key("Escape"));
        assert_eq!(tab.app.details().shown_tab(None), Some(name));
        press(&mut tab, &key("Escape"));
        assert_eq!(tab.app.details().shown_tab(None), None);
    }
}

#[test]
fn undo_of_a_setting_keeps_an_earlier_action() {
    let mut tab = Tab::new();
    tab.make_run(7);
    set(&mut tab, |it| it.seed = 8);
    tab.crash(2);
    set(&mut tab, |it| it.seed = 9);

    tab.act(Act::Undo);
    assert_eq!(tab.seed(), 8);
}

#[test]
fn start_again_keeps_the_settings_and_drops_the_rest() {
    let mut tab = Tab::new();
    tab.make_run(7);
    set_all_steps(&mut tab);
    let before = tab.app.settings();

    // Random faults change the network for a while. That is no setting.
    tab.act(Act::Do(Verb::Load(LoadConfig::until(ENDLESS))));
    tab.act(Act::Do(Verb::Chaos {
        until: ENDLESS,
        seed: None,
    }));
    let is_disturbed = (0..600).any(|_| {
        tab.run_for(100);
        world(&tab).network() != before.by_step.network
    });
    assert!(is_disturbed);

    tab.send(Msg::StartAgain);
    tab.run_for(100);
    let run = tab.app.session().run();
    assert_eq!(tab.app.settings(), before);
    assert!(has_all_steps(&tab) && !run.under_load && !run.in_chaos);
    assert_eq!((tab.seed(), own_steps(tab.app.session())), (7, Vec::new()));
}

#[test]
fn start_again_names_the_marks_that_it_drops() {
    let mut tab = Tab::new();
    tab.run_for(500);
    set_all_steps(&mut tab);
    let hanging = InEffect::HangingDisk(NodeId::from_index(1));
    tab.act(Act::Do(Verb::Node {
        nodes: NodeId::from_index(1).into(),
        change: Some(NodeChange {
            disk_hangs: Some(true),
            ..NodeChange::NONE
        }),
    }));

    tab.send(Msg::StartAgain);
    assert_eq!(remark(&tab), Some(Remark::NewRunWithout(vec![hanging])));
}

fn load(interval_millis: u64) -> Act {
    Act::Do(Verb::Load(LoadConfig {
        interval: Span::from_millis(interval_millis),
        ..LoadConfig::until(ENDLESS)
    }))
}

fn load_interval(tab: &Tab) -> Option<Span> {
    world(tab).load().map(|load| load.interval)
}

#[test]
fn new_rate_of_a_load_is_one_undo_and_one_redo() {
    for is_reloaded in [false, true] {
        let mut tab = Tab::new();
        tab.run_for(500);
        tab.act(load(20));
        for interval in [50, 100] {
            tab.run_for(100);
            tab.act(Act::Do(Verb::Stop(Activity::Load)));
            tab.act(load(interval));
        }
        if is_reloaded {
            tab.reload();
        }

        for interval in [50, 20] {
            assert_eq!(tab.app.session().time().undo, Some(UndoTarget::Change));
            tab.act(Act::Undo);
            assert_eq!(load_interval(&tab), Some(Span::from_millis(interval)));
            assert_eq!(remark(&tab), Some(Remark::ChangeUndone));
        }
        for interval in [50, 100] {
            assert_eq!(tab.app.session().time().redo, Some(UndoTarget::Change));
            tab.act(Act::Redo);
            assert_eq!(load_interval(&tab), Some(Span::from_millis(interval)));
            assert_eq!(remark(&tab), Some(Remark::ChangeRedone));
        }
    }
}

#[test]
fn load_that_is_switched_off_and_on_takes_two_undos() {
    let mut tab = Tab::new();
    tab.run_for(500);
    tab.act(load(20));
    tab.run_for(100);
    tab.act(Act::Do(Verb::Stop(Activity::Load)));
    tab.act(load(20));

    tab.act(Act::Undo);
    assert_eq!(load_interval(&tab), None);
}

#[test]
fn setting_at_the_very_start_overrules_the_prepared_one() {
    let mut tab = Tab::open(&Rc::default(), "lab/three");
    assert_eq!(tab.app.session().time().now, Time::ZERO);
    assert!(tab.app.settings().by_step.has_auto_retry);

    set(&mut tab, |it| it.by_step.has_auto_retry = false);
    tab.run_for(100);
    let run = tab.app.session().run();
    assert_eq!(
        (run.has_auto_retry, run.read_from),
        (false, ReadFrom::Followers)
    );
}

#[test]
fn each_starting_point_has_its_address() {
    let mut tab = Tab::new();
    for (point, address) in [
        (StartingPoint::Three, "lab/three"),
        (StartingPoint::FigureTwo, "lab/figure-2"),
        (StartingPoint::Defaults, ""),
    ] {
        tab.act(Act::StartWith(Box::new(point.settings())));
        assert_eq!(tab.address(), address);

        let visitor = Tab::open(&Rc::default(), address);
        assert_eq!(StartingPoint::of(&visitor.app.settings()), Some(point));
        assert_eq!(visitor.app.session().time().undo, None);
    }
}

#[test]
fn three_servers_introduce_their_client_and_survive_a_reload() {
    let mut tab = Tab::open(&Rc::default(), "lab/three");
    assert_eq!(remark(&tab), Some(Remark::StartedAt(StartingPoint::Three)));
    tab.run_for(500);
    tab.crash(1);
    let own = world(&tab).digest();

    tab.reload();
    assert_eq!((tab.address(), world(&tab).digest()), ("lab/three", own));
    assert_eq!(own_steps(tab.app.session()).len(), 1);
}

#[test]
fn task_opens_its_settings_in_a_dialog() {
    let mut tab = Tab::new();
    tab.send(Msg::OpenSettings(Some(SettingsSubject::Network)));
    assert_eq!(tab.app.details().shown_tab(None), Some(SETTINGS));
    assert_eq!(tab.app.sheet(), None);

    tab.visit("lesson/set-it-again/apply-it-twice");
    tab.send(Msg::OpenSettings(Some(SettingsSubject::Network)));
    assert_eq!(tab.app.sheet(), Some(Sheet::Settings));
}

#[test]
fn key_for_an_impossible_action_gets_only_a_remark() {
    for name in ["c", "r"] {
        let mut tab = Tab::new();
        press(&mut tab, &key(name));
        assert!(
            matches!(remark(&tab), Some(Remark::Impossible(_))),
            "{name}"
        );
        assert_eq!(tab.app.failure(), None);
    }
}
