//! Changes rules, predicts their verdict, watches its run, and takes them to other places.

use flotilla_app::Msg;
use flotilla_app::composer::ComposerMsg;
use flotilla_app::job::JobKind;
use flotilla_app::note::Note;
use flotilla_app::rules::{Inquiry, PredictedVerdict, RulesMsg, RulesUse};
use flotilla_app::screen::{Place, Screen};
use flotilla_app::session::act::Act;
use flotilla_course::right_answers;
use flotilla_raft::{Policy, RuleChange};
use flotilla_rules::{Judgement, QuorumSizes, RuleSetError, RuleVerdict, SEARCH_RUNS, StoryEnding};
use flotilla_text::i18n::Lang;

use crate::browser::{Tab, project_file};

fn send(tab: &mut Tab, msg: RulesMsg) {
    tab.send(Msg::Rules(msg));
}

fn judgement(tab: &Tab) -> &Judgement {
    &tab.app
        .rules()
        .judged()
        .expect("there is a verdict")
        .judgement
}

#[test]
fn reader_predicts_and_watches_both_runs_to_the_harm() {
    let mut tab = Tab::new();
    tab.go_to(Place::Rules);
    send(&mut tab, RulesMsg::Change(RuleChange::NoHeartbeats));
    send(&mut tab, RulesMsg::Change(RuleChange::ForgetVote));
    assert_eq!(tab.address(), "rules/forget-vote");
    assert!(tab.app.rules().judged().is_none());

    send(&mut tab, RulesMsg::Predict(Some(PredictedVerdict::Stuck)));
    assert_eq!(
        PredictedVerdict::Stuck.is_right(judgement(&tab)),
        Some(false)
    );
    send(&mut tab, RulesMsg::Watch);
    assert_eq!(tab.address(), "rules/forget-vote/run");
    let stops = tab.app.rules().judged().unwrap().stops.clone();
    for stop in &stops[1..] {
        tab.act(Act::NextEvent);
        for _ in 0..100 {
            tab.send(Msg::Tick(0.1));
        }
        let playback = tab.app.rules().playback.as_ref().unwrap();
        assert!(!playback.is_playing());
        assert_eq!([playback.now(), playback.twin.time().now], [stop.at; 2]);
    }
    let playback = tab.app.rules().playback.as_ref().unwrap();
    assert!(playback.changed.report().contains("election-safety"));
    assert!(playback.twin.view().safety.violations.is_empty());

    tab.traverse(-1);
    assert_eq!(tab.app.screen(), Screen::Rules);
    assert_eq!(tab.app.rules().prediction, Some(PredictedVerdict::Stuck));
}

#[test]
fn address_of_every_change_opens_its_harm() {
    let mut tab = Tab::new();
    for change in RuleChange::every() {
        tab.visit(&format!("rule/{change}"));
        let verdict = RuleVerdict::of(change);
        assert_eq!(judgement(&tab).verdict, verdict);
        let shown = tab.app.shown_session();
        let ending = shown.and_then(|session| session.timeline(|line| StoryEnding::of(line.run())));
        assert_eq!(
            ending.map(|end| end.violated),
            verdict.violated(),
            "{change}"
        );

        // The stops tell every line of the story once.
        let judged = tab.app.rules().judged().unwrap();
        let told = judged.stops.iter().flat_map(|stop| &stop.changed);
        let story = judged.judgement.demonstration.iter();
        assert!(
            told.eq(story.flat_map(|run| run.changed.lines())),
            "{change}"
        );
    }
}

#[test]
fn homework_has_the_verdict_as_its_right_answer() {
    let mut tab = Tab::new();
    let others = [
        "elect-2-commit-2-of-4",
        "elect-3-commit-2-of-4",
        "forget-vote+no-leader-id",
    ];
    for names in RuleChange::every().map(RuleChange::name).chain(others) {
        tab.visit(&format!("rules/{names}/verdict"));
        let is_unsafe = matches!(judgement(&tab).verdict, RuleVerdict::Unsafe(_));
        tab.send(Msg::UseRules(RulesUse::SetAsHomework));
        assert_eq!(tab.app.screen(), Screen::Composer);
        let finished = tab.app.composer().draft.finish(Lang::English);
        let (lesson, _) = finished.unwrap_or_else(|mistakes| panic!("{names}: {mistakes:?}"));
        let answers = right_answers(&lesson, lesson.seed);
        assert_eq!(answers[0].1.starts_with("Unsafe"), is_unsafe, "{names}");
        tab.send(Msg::Composer(ComposerMsg::Remove(0)));
    }
}

#[test]
fn stopped_search_claims_nothing() {
    let mut tab = Tab::new();
    tab.go_to(Place::Rules);
    send(&mut tab, RulesMsg::Combine(true));
    send(&mut tab, RulesMsg::Change(RuleChange::TermRisesByTwo));
    send(&mut tab, RulesMsg::Change(RuleChange::NoLeaderId));
    tab.is_quick = false;
    send(
        &mut tab,
        RulesMsg::Predict(Some(PredictedVerdict::Harmless)),
    );
    assert!(matches!(tab.app.rules().inquiry, Inquiry::Searching(_)));
    tab.send(Msg::EndJob(JobKind::JudgeRules));
    tab.settle();
    assert_eq!(judgement(&tab).verdict, RuleVerdict::NothingFound);
    assert_eq!(PredictedVerdict::Harmless.is_right(judgement(&tab)), None);
    assert!(!tab.app.jobs().has(JobKind::JudgeRules));
    tab.send(Msg::UseRules(RulesUse::SetAsHomework));
    assert_eq!(tab.app.screen(), Screen::Rules);

    // The result of a search does not outlive its question.
    send(&mut tab, RulesMsg::SearchLonger);
    send(&mut tab, RulesMsg::Restore(Some(RuleChange::NoLeaderId)));
    tab.settle();
    assert!(matches!(tab.app.rules().inquiry, Inquiry::Open));
}

#[test]
fn stopped_longer_search_keeps_the_runs_before_it() {
    let mut tab = Tab::new();
    tab.visit("rules/no-leader-id+term-rises-by-two");
    tab.is_quick = false;
    let stop = |tab: &mut Tab, search| {
        send(tab, search);
        assert!(matches!(tab.app.rules().inquiry, Inquiry::Searching(_)));
        tab.send(Msg::EndJob(JobKind::JudgeRules));
        tab.settle();
    };
    stop(&mut tab, RulesMsg::Predict(None));

    // The search before it was stopped early, or has ended.
    for runs in [50, SEARCH_RUNS] {
        let mut earlier = judgement(&tab).clone();
        earlier.searched = Some(runs);
        send(&mut tab, RulesMsg::Judged(Box::new(earlier)));

        stop(&mut tab, RulesMsg::SearchLonger);
        assert_eq!(judgement(&tab).searched, Some(runs));
    }
}

#[test]
fn changed_rules_go_to_a_link_the_lab_and_an_audience() {
    let mut tab = Tab::new();
    tab.make_run(7);
    tab.visit("rules/term-rises-by-two");
    send(&mut tab, RulesMsg::Combine(true));
    let sizes = QuorumSizes {
        votes: 2,
        ..QuorumSizes::majorities(4)
    };
    send(&mut tab, RulesMsg::SetQuorums(sizes));
    send(&mut tab, RulesMsg::Change(RuleChange::SwitchConfigDirectly));
    assert!(matches!(
        tab.app.rules().refusal,
        Some(RuleSetError::ChangesMembers(_))
    ));
    send(&mut tab, RulesMsg::Predict(None));
    tab.send(Msg::CopyLink);
    let other = Tab::open(&Default::default(), &tab.clipboard);
    assert_eq!(judgement(&other), judgement(&tab));

    tab.send(Msg::UseRules(RulesUse::Present));
    assert_eq!(tab.app.screen(), Screen::Present);
    let last = tab.app.session().presentation().stops.len() - 1;
    tab.act(Act::GoToStop(last));
    let caption = tab.app.session().caption().unwrap();
    assert!(caption.contains("had already been the leader"), "{caption}");
    assert!(tab.app.session().report().contains("election-safety"));
    tab.send(Msg::Escape);
    assert_eq!(tab.app.screen(), Screen::Rules);

    tab.send(Msg::UseRules(RulesUse::Try));
    let config = tab.app.lab_session().run().config;
    let policy = Policy::of([RuleChange::TermRisesByTwo]).with_quorums(2, 0);
    assert_eq!((config.nodes.len(), config.raft.policy), (4, policy));
    tab.act(Act::LastRun);
    assert_eq!(tab.seed(), 7);
}

#[test]
fn lab_opens_a_counterexample_that_needs_several_terms() {
    let mut tab = Tab::open(&Default::default(), "rules/commit-prior-term");
    tab.send(Msg::UseRules(RulesUse::Try));
    assert_eq!(tab.app.screen(), Screen::Lab);
    assert!(!tab.app.session().run().playing);
    assert!(tab.app.session().view().safety.violations.is_empty());

    tab.run_for(1_000);
    assert!(!tab.app.session().view().safety.violations.is_empty());
}

#[test]
fn wrong_address_says_what_is_wrong() {
    for address in [
        "rules/none",
        "rule/none",
        "rules/forget-vote/x",
        "rules/elect-x-commit-1-of-3",
    ] {
        let tab = Tab::open(&Default::default(), address);
        assert!(
            matches!(tab.app.note(), Some(Note::BadLink(_))),
            "{address}"
        );
    }
    for names in [
        "elect-9-commit-1-of-3",
        "elect-1-commit-1-of-99",
        "forget-vote+vote-cleared-same-term",
    ] {
        let tab = Tab::open(&Default::default(), &format!("rules/{names}/run"));
        assert!(tab.app.rules().refusal.is_some(), "{names}");
    }
}

#[test]
fn file_with_another_count_of_copies_opens_like_any_other() {
    let mut tab = Tab::new();
    let file = project_file("examples/wrong-rules/vote-without-log-check.toml");
    tab.drop_file(
        "all.toml",
        &file.replace(
            "\"vote-without-log-check\"",
            "['vote-without-log-check', 'commit-needs-all']",
        ),
    );
    assert!(matches!(tab.app.note(), Some(Note::Opened(_))));
}

#[test]
fn entry_on_a_hung_disk_is_no_copy() {
    let mut tab = Tab::new();
    tab.drop_file(
        "hung.toml",
        &project_file("examples/scenarios/hung_disk.toml"),
    );
    tab.run_for(1_400);
    let view = tab.app.shown_session().unwrap().view();
    assert_eq!(view.logs[0].copies.unwrap().confirmed.counted.len(), 0);
}
