//! *What if…* repeats the lab's actions with one change.

use flotilla_app::Msg;
use flotilla_app::screen::Screen;
use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::{AskedQuestion, Session, WhyAct};
use flotilla_app::what_if::{
    ChangedRun, ComparedSide, Differing, MetRole, RunChange, Surprise, WhatIfMsg,
};
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::ReadMode;
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_timeline::share::{decode, encode};

use crate::browser::{Tab, node, own_steps};

/// S3 leads. Each action has a second to take effect.
fn lab_after(actions: impl IntoIterator<Item = Verb>) -> Tab {
    let mut tab = Tab::new();
    tab.act(Act::Halt);
    tab.run_for(400);
    for verb in actions {
        tab.act(Act::Do(verb));
        tab.run_for(1_000);
    }
    tab
}

fn disturbed_lab() -> Tab {
    lab_after([Verb::Isolate(node(1).into()), Verb::Heal(None)])
}

fn ask(tab: &mut Tab, change: RunChange) {
    tab.send(Msg::WhatIf(WhatIfMsg::Ask(Some(change))));
    finish(tab);
}

fn finish(tab: &mut Tab) {
    for _ in 0..50 {
        tab.send(Msg::Tick(0.016));
    }
}

fn changed(tab: &Tab) -> &ChangedRun {
    tab.app.what_if().unwrap().changed.as_ref().unwrap()
}

fn highest_term(session: &Session) -> u64 {
    session
        .view()
        .nodes
        .iter()
        .map(|node| node.term.0)
        .max()
        .unwrap()
}

fn has_pre_vote(tab: &Tab) -> bool {
    tab.app.session().run().config.raft.pre_vote
}

#[test]
fn pre_vote_keeps_the_leader() {
    let mut tab = disturbed_lab();
    let before = tab.app.session().report();
    ask(&mut tab, RunChange::PreVote(true));

    assert!(highest_term(tab.app.session()) > 2);
    assert_eq!(highest_term(&changed(&tab).session), 1);
    let standstill =
        |session: &Session| session.timeline(|timeline| timeline.time_without_commits().0);
    assert!(standstill(tab.app.session()) > 0);
    assert_eq!(standstill(&changed(&tab).session), 0);

    let (what, at) = changed(&tab).survey.first_difference().unwrap();
    assert_eq!(what, Differing::Term(node(1)));

    tab.act(Act::Seek(Time(at.0 - 1)));
    assert_eq!(highest_term(tab.app.session()), 1);
    tab.act(Act::Seek(at));
    assert_eq!(highest_term(tab.app.session()), 2);
    assert_eq!(changed(&tab).session.time().now, at);

    tab.send(Msg::Escape);
    assert_eq!(tab.app.screen(), Screen::Lab);
    assert_eq!(tab.app.session().report(), before);
}

#[test]
fn no_action_fares_differently_in_silence() {
    let leader = node(3);
    let mut tab = lab_after([
        Verb::Crash(leader.into()),
        Verb::Restart(leader.into()),
        Verb::Pause(leader.into()),
        Verb::Resume(leader.into()),
    ]);
    ask(&mut tab, RunChange::Without(0));

    let surprises = changed(&tab).survey.surprises();
    assert_eq!(
        Vec::from_iter(surprises.into_iter().flat_map(|(_, surprises)| surprises)),
        [
            Surprise::Impossible(Obstacle::IsUp(leader)),
            Surprise::OtherRole(leader, MetRole::Leader)
        ]
    );
}

#[test]
fn impossible_timer_step_gives_its_exact_reason() {
    let server = node(1);
    let timer = Verb::Timer {
        node: server.into(),
        lasts: Span::from_millis(250),
    };
    let mut tab = lab_after([
        Verb::ManualTimeouts(true),
        Verb::ManualTimeouts(false),
        timer,
    ]);
    ask(&mut tab, RunChange::Without(1));

    let surprises = changed(&tab).survey.surprises();
    let by_hand = Surprise::Impossible(Obstacle::TimerByHand(server));
    assert_eq!(surprises[0].1, [by_hand]);
}

#[test]
fn the_other_side_becomes_the_previous_run() {
    for side in [ComparedSide::Original, ComparedSide::Changed] {
        let mut tab = disturbed_lab();
        ask(&mut tab, RunChange::PreVote(true));
        tab.send(Msg::WhatIf(WhatIfMsg::Continue(side)));
        assert_eq!(tab.app.screen(), Screen::Lab);
        assert_eq!(has_pre_vote(&tab), side == ComparedSide::Changed);

        tab.crash(2);
        assert_eq!(own_steps(tab.app.session()).len(), 3);
        tab.act(Act::LastRun);
        assert_eq!(has_pre_vote(&tab), side == ComparedSide::Original);
    }
}

#[test]
fn the_actions_of_a_continued_run_can_be_undone() {
    let mut tab = disturbed_lab();
    tab.app.session().protect_steps(1);
    ask(&mut tab, RunChange::PreVote(true));
    tab.send(Msg::WhatIf(WhatIfMsg::Continue(ComparedSide::Changed)));

    tab.act(Act::Undo);
    assert!(has_pre_vote(&tab));
    assert_eq!(own_steps(tab.app.session()).len(), 1);

    // The prepared step stays, so the next press restores the previous run.
    tab.act(Act::Undo);
    assert!(!has_pre_vote(&tab));
}

#[test]
fn escape_closes_the_explanation_first() {
    let mut tab = disturbed_lab();
    ask(&mut tab, RunChange::PreVote(true));
    tab.act(Act::WhyOfTwin(WhyAct::Select(Selection::Node(node(1)))));
    tab.send(Msg::Escape);
    assert!(!changed(&tab).session.is_explaining());
}

#[test]
fn a_link_and_a_reload_show_the_same_comparison() {
    let mut tab = disturbed_lab();
    ask(&mut tab, RunChange::PreVote(true));
    let wanted = changed(&tab).session.report();
    tab.send(Msg::CopyLink);

    let mut reader = Tab::new();
    reader.make_run(7);
    reader.visit(&tab.clipboard);
    tab.reload();
    for tab in [&mut reader, &mut tab] {
        finish(tab);
        assert_eq!(changed(tab).session.report(), wanted);
    }

    reader.send(Msg::Escape);
    assert_eq!(reader.seed(), 7);
}

#[test]
fn every_offer_gives_a_run_that_can_be_shared() {
    let mut tab = disturbed_lab();
    tab.send(Msg::WhatIf(WhatIfMsg::Ask(None)));
    let offers = tab.app.what_if().unwrap().offers.clone();
    for &change in offers.iter() {
        ask(&mut tab, change);
        assert_eq!(changed(&tab).change, change);

        let shared = changed(&tab).session.shared();
        assert_ne!(shared.branches, tab.app.session().shared().branches);
        let reopened = decode(&encode(&shared).unwrap()).unwrap();
        assert_eq!(reopened.branches[0].config, shared.branches[0].config);
    }
}

#[test]
fn a_wrong_address_is_reported() {
    for address in [
        "what-if/without-9",
        "what-if/without-0",
        "what-if/branch-2",
        "what-if/é",
        "what-if/pre-vote-on/xyz",
    ] {
        let mut tab = disturbed_lab();
        tab.visit(address);
        assert!(tab.app.note().is_some(), "{address}");
    }
}

#[test]
fn continuing_with_a_branch_keeps_both() {
    let mut tab = disturbed_lab();
    tab.act(Act::Seek(Time(300_000)));
    tab.crash(2);
    ask(&mut tab, RunChange::Branch(0));
    tab.send(Msg::WhatIf(WhatIfMsg::Continue(ComparedSide::Changed)));

    let branches = tab.app.session().time().branches;
    assert_eq!(
        Vec::from_iter(branches.iter().map(|branch| branch.shown)),
        [true, false]
    );
}

#[test]
fn a_cause_in_the_changed_run_moves_both_runs() {
    let mut tab = lab_after([Verb::Crash(node(3).into())]);
    ask(&mut tab, RunChange::PreVote(true));
    let original = tab.app.session().clone();
    let twin = changed(&tab).session.clone();
    let end = original.time().now;

    let headline = twin.view().narration;
    tab.act(Act::Why(WhyAct::Select(Selection::Node(node(1)))));
    tab.act(Act::WhyOfTwin(WhyAct::Ask(
        AskedQuestion::of(&headline).unwrap(),
    )));
    assert!(twin.is_explaining() && !original.is_explaining());

    let (_, reasoning) = twin.answer(&headline).unwrap();
    let cause = reasoning
        .causes
        .iter()
        .find_map(|cause| cause.occasion)
        .unwrap();
    tab.act(Act::WhyOfTwin(WhyAct::Visit(cause, None)));
    finish(&mut tab);
    assert_eq!([original.time().now, twin.time().now], [cause.at; 2]);

    tab.act(Act::WhyOfTwin(WhyAct::Return));
    finish(&mut tab);
    assert_eq!([original.time().now, twin.time().now], [end; 2]);
}

#[test]
fn a_cancelled_comparison_is_unfinished_until_it_is_resumed() {
    let mut tab = disturbed_lab();
    tab.run_for(600_000);
    tab.is_quick = false;
    tab.send(Msg::WhatIf(WhatIfMsg::Ask(Some(RunChange::PreVote(true)))));
    assert!(tab.app.session().time().under_way.is_some());
    tab.act(Act::CancelMove);
    finish(&mut tab);

    assert_eq!(changed(&tab).survey.outcomes(), None);

    let end = changed(&tab).unreached_end.unwrap();
    tab.app.session().seek(end);
    finish(&mut tab);
    assert_eq!(changed(&tab).unreached_end, None);
    assert_eq!(changed(&tab).survey.outcomes().unwrap().at, end);
}

#[test]
fn a_link_keeps_its_moment() {
    let mut tab = disturbed_lab();
    ask(&mut tab, RunChange::PreVote(true));
    tab.act(Act::Seek(Time(700_000)));
    tab.send(Msg::CopyLink);

    let without_time = tab.clipboard.replace("-at-700000", "");
    for (link, at) in [(&tab.clipboard, 700_000), (&without_time, 2_400_000)] {
        let mut reader = Tab::new();
        reader.visit(link);
        reader.reload();
        finish(&mut reader);
        assert_eq!(reader.app.session().moment().at, Time(at));
    }
}

#[test]
fn the_outcome_does_not_move_a_playhead_that_the_user_has_moved() {
    let mut tab = disturbed_lab();
    tab.is_quick = false;
    tab.send(Msg::WhatIf(WhatIfMsg::Ask(Some(RunChange::PreVote(true)))));
    tab.act(Act::Seek(Time(700_000)));
    finish(&mut tab);
    assert!(changed(&tab).outcomes.is_some());
    assert_eq!(tab.app.session().moment().at, Time(700_000));
}

#[test]
fn a_continued_run_goes_on_from_its_end() {
    let mut tab = disturbed_lab();
    ask(&mut tab, RunChange::PreVote(true));
    tab.send(Msg::WhatIf(WhatIfMsg::Continue(ComparedSide::Changed)));
    assert_eq!(tab.app.session().moment().at, Time(2_400_000));
}

#[test]
fn comparison_tells_chance_from_cause() {
    let by_chance = |tab: &Tab| {
        changed(tab)
            .outcomes
            .as_ref()
            .unwrap()
            .leadership_differs_by_chance()
    };

    let mut tab = disturbed_lab();
    ask(&mut tab, RunChange::PreVote(true));
    assert!(!by_chance(&tab));

    // A local read sends no messages, so all later messages draw other latencies.
    let mut waits = (0..40).map(|count| 100 + 10 * count);
    assert!(waits.any(|wait| {
        let mut tab = lab_after([Verb::Request {
            operation: Operation::Get { key: "x".into() },
            node: None,
        }]);
        for verb in [
            Verb::Isolate(node(3).into()),
            Verb::Heal(None),
            Verb::Crash(node(1).into()),
        ] {
            tab.run_for(wait);
            tab.act(Act::Do(verb));
        }
        tab.run_for(1_000);
        ask(&mut tab, RunChange::Reads(ReadMode::Local));
        by_chance(&tab)
    }));
}
