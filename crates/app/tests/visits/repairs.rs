//! A student steps through the repair of the logs, and sees each follower's decision in its row.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::effect::WhyButton;
use flotilla_app::session::act::Act;
use flotilla_app::session::{AskedQuestion, DecisionAct, DecisionView, WhyAct};
use flotilla_decision::{Decision, Decisions, RepairStep, RowVerdict, VerdictKind};
use flotilla_explain::answer::WhyQuestion;
use flotilla_raft::{LogIndex, Rule, Term, Time};
use flotilla_text::i18n::Lang;

use crate::browser::{Tab, node, project_file};
use crate::controls::{remark, step, world};

fn figure_7(steps: usize) -> Tab {
    let mut tab = Tab::new();
    let text = project_file("examples/scenarios/figure_7.toml");
    tab.drop_file("figure_7.toml", &text);
    tab.act(Act::Halt);
    for _ in 0..steps {
        step(&mut tab);
    }
    tab
}

/// The coming decisions in which the core reports a failed consistency check or a deletion.
fn coming_mismatches(tab: &Tab) -> Vec<Decision> {
    let run = tab
        .app
        .session()
        .timeline(|timeline| timeline.run().clone());
    let is_mismatch = |rule: &Rule| {
        matches!(
            rule,
            Rule::LogMismatch { .. } | Rule::TruncateConflict { .. }
        )
    };
    let decisions = Decisions::after(run, u64::MAX, Time(1_000_000));
    decisions
        .filter(|decision| decision.rules.iter().any(is_mismatch))
        .collect()
}

fn headline(tab: &Tab) -> String {
    tab.app.session().view().narration.say(Lang::English)
}

fn verdicts(tab: &Tab) -> Vec<RowVerdict> {
    tab.app.session().verdicts().rows
}

fn in_words(verdict: &RowVerdict) -> String {
    let word = verdict.word(Lang::English);
    let reason = verdict.reason(Lang::English).unwrap_or_default();
    format!("{} {word}: {reason}", verdict.server)
}

fn rows(tab: &Tab) -> Vec<String> {
    verdicts(tab).iter().map(in_words).collect()
}

#[test]
fn step_shows_each_rejection_and_each_overwriting() {
    let mut tab = figure_7(0);
    let mismatches = coming_mismatches(&tab);
    assert!(mismatches.len() >= 10);

    let mut shown = Vec::new();
    for _ in 0..20 {
        step(&mut tab);
        let world = world(&tab);
        let earlier = tab.app.session().verdicts().earlier;
        shown.extend(
            earlier
                .iter()
                .map(|verdict| (verdict.event, verdict.server)),
        );

        for verdict in verdicts(&tab) {
            let Some(repair) = &verdict.repair else {
                continue;
            };
            let log = world.server(verdict.server).unwrap().log();
            let matches = log.covers(repair.prev_log_index, repair.prev_log_term);
            match repair.step {
                RepairStep::Rejection => assert!(!matches),
                RepairStep::Match | RepairStep::Deletion { .. } => assert!(matches),
                RepairStep::NextTry { rejected } => assert!(repair.prev_log_index < rejected),
            }

            let frames = verdict.spots.iter().map(|spot| (spot.server, spot.index));
            let index = Some(repair.prev_log_index);
            assert!(frames.eq([(verdict.server, index), (node(1), index)]));
            if verdict.kind == VerdictKind::Rejects || verdict.deletes() {
                shown.push((verdict.event, verdict.server));
            }
        }
    }

    shown.sort();
    let made = mismatches.iter().map(|made| (made.event, made.server));
    assert_eq!(shown, Vec::from_iter(made));
}

#[test]
fn stop_has_a_verdict_in_each_row_and_sums_them_up() {
    let mut tab = figure_7(2);
    assert_eq!(
        rows(&tab)[1..4],
        [
            "S3 votes: its log is not ahead",
            "S4 refuses: its log is longer: 11 > 10",
            "S5 refuses: its last term is later: 7 > 6"
        ]
    );

    step(&mut tab);
    step(&mut tab);
    assert_eq!(
        rows(&tab),
        [
            "S2 rejects: has no entry 10",
            "S3 rejects: has no entry 10",
            "S4 accepts: overwrites from entry 11",
            "S5 accepts: overwrites from entry 11",
            "S6 rejects: has no entry 10",
            "S7 rejects: entry 10 has term 3, not 6",
        ]
    );
    assert_eq!(
        headline(&tab),
        "Six followers check entry 10 against S1's: two accept and overwrite, four reject."
    );
}

#[test]
fn why_of_a_row_compares_its_message_and_returns_to_the_stop() {
    let mut tab = figure_7(4);
    let summary = headline(&tab);
    let stop = tab.app.session().moment();

    for verdict in verdicts(&tab) {
        tab.send(Msg::AskAboutVerdict(verdict.event));
        let session = tab.app.session();
        let (asked, _) = session.answer(&session.view().narration).unwrap();
        assert!(
            asked
                .question
                .to_string()
                .contains(&verdict.server.to_string())
        );
        assert_eq!(session.compared_message(), verdict.repair);
        assert_eq!(session.verdicts().chosen, Some(verdict.event));
        assert_eq!(session.moment(), stop);

        let repair = verdict.repair.as_ref().unwrap();
        assert_eq!(repair.entry(LogIndex(10)), None);
        assert_eq!(repair.entry(LogIndex(11)).unwrap().term, Term(8));
        let expected: &[_] = if verdict.deletes() {
            &[(LogIndex(10), true), (LogIndex(11), false)]
        } else {
            &[(LogIndex(10), false)]
        };
        assert_eq!(repair.comparisons(), expected);
    }

    tab.act(Act::Why(WhyAct::Close));
    assert_eq!(headline(&tab), summary);
}

#[test]
fn why_of_an_earlier_rejection_goes_back_to_it() {
    let mut tab = figure_7(9);
    let earlier = tab.app.session().verdicts().earlier.remove(0);

    tab.send(Msg::AskAboutVerdict(earlier.event));
    assert_eq!(world(&tab).events(), earlier.event);
    assert_eq!(tab.app.session().compared_message(), earlier.repair);
}

#[test]
fn single_event_shows_only_its_own_decision() {
    let mut tab = figure_7(0);
    let mismatches = coming_mismatches(&tab);
    let assert_shown = |tab: &Tab, made: &Decision| {
        let session = tab.app.session();
        let told = session.view().narration;
        assert_eq!(told.event, made.event, "{}", headline(tab));
        assert!(headline(tab).contains(&made.server.to_string()));
        assert_eq!(session.decision_mark(), made.mark);
        assert_eq!(verdicts(tab), Vec::from_iter(made.verdict.clone()));
    };

    for made in &mismatches {
        while world(&tab).events() < made.event {
            tab.act(Act::NextEvent);
            assert_eq!(
                tab.app.session().view().narration.event,
                world(&tab).events()
            );
        }
        assert_shown(&tab, made);
        tab.act(Act::NextEvent);
        tab.act(Act::PreviousEvent);
        assert_shown(&tab, made);
    }
    for made in &mismatches {
        tab.act(Act::SeekEvent(made.event));
        assert_shown(&tab, made);
    }

    // The last event of a hop has the moment of its stop.
    let mut tab = figure_7(4);
    let last = &mismatches[5];
    assert_eq!(world(&tab).events(), last.event);
    let asked = AskedQuestion {
        question: WhyQuestion::Rejection(last.server),
        event: last.event,
        at: last.at,
    };
    tab.send(Msg::AskWhy(WhyButton::Row(0), WhyAct::Ask(asked)));
    assert_shown(&tab, last);
}

#[test]
fn let_me_decide_skips_no_server() {
    let mut tab = figure_7(0);
    let mismatches = coming_mismatches(&tab);
    tab.act(Act::Decide(DecisionAct::Ask(true)));

    let mut asked = Vec::new();
    while world(&tab).events() < mismatches.last().unwrap().event {
        step(&mut tab);
        if let DecisionView::Question(decision, _) = tab.app.session().decision_view() {
            assert_eq!(verdicts(&tab), []);
            asked.push(decision.event);
        }
    }
    assert!(mismatches.iter().all(|made| asked.contains(&made.event)));
}

#[test]
fn playing_repair_shows_each_verdict_when_it_is_made() {
    let mut tab = figure_7(0);
    let mismatches = coming_mismatches(&tab);
    tab.act(Act::Play);

    let mut seen = Vec::new();
    while world(&tab).events() < mismatches.last().unwrap().event {
        tab.send(Msg::Tick(0.02));
        let now = world(&tab).events();
        let shown = Vec::from_iter(verdicts(&tab).iter().map(|verdict| verdict.event));
        assert!(shown.iter().all(|&event| event <= now));

        let new = mismatches.iter().map(|made| made.event);
        let new = Vec::from_iter(new.filter(|event| *event <= now && !seen.contains(event)));
        assert!(new.iter().all(|event| shown.contains(event)), "{new:?}");
        seen.extend(new);
    }
}

#[test]
fn ordinary_write_has_verdicts_only_at_its_stop() {
    let mut tab = Tab::new();
    tab.act(Act::Halt);
    tab.run_for(500);
    let leader = world(&tab).leader().unwrap();

    tab.act(Act::WriteTo(leader));
    tab.act(Act::Play);
    while world(&tab).now() < Time(700_000) {
        tab.send(Msg::Tick(0.05));
        assert_eq!(verdicts(&tab), []);
    }

    tab.act(Act::Halt);
    tab.act(Act::WriteTo(leader));
    while verdicts(&tab).is_empty() {
        step(&mut tab);
        assert_eq!(remark(&tab), None);
    }
    assert_eq!(rows(&tab).len(), 4);
    assert!(rows(&tab)[0].ends_with("accepts: entry 2 has term 1, too"));
    assert_eq!(tab.app.session().compared_message(), None);
}

#[test]
fn no_stop_keeps_the_sentence_of_an_earlier_hop() {
    let names = [
        "reply-without-result",
        "client-in-minority",
        "overwritten-write",
        "two-refused-requests",
        "retry-after-later-write",
    ];
    let mut kept = Vec::new();
    for name in names {
        let mut tab = Tab::new();
        tab.drop_file(
            "run.toml",
            &project_file(&format!("tests/data/why/{name}.toml")),
        );
        tab.act(Act::Halt);

        for _ in 0..80 {
            let began = world(&tab).events();
            step(&mut tab);
            let told = tab.app.session().view().narration;
            if told.event <= began && told.sentence.rest().is_none() && remark(&tab).is_none() {
                kept.push(format!("{name}: {}", headline(&tab)));
            }
        }
    }
    assert!(kept.is_empty(), "{kept:#?}");
}

#[test]
fn rejection_of_an_old_term_compares_no_entry() {
    let mut tab = Tab::new();
    tab.drop_file(
        "run.toml",
        &project_file("tests/data/why/reply-without-result.toml"),
    );
    tab.act(Act::Halt);
    tab.run_for(1_200);

    let is_for_term = |verdict: &RowVerdict| in_words(verdict).ends_with("too old: 1 < 2");
    while !verdicts(&tab).iter().any(is_for_term) {
        step(&mut tab);
        assert_eq!(remark(&tab), None);
    }
    assert!(
        verdicts(&tab)
            .iter()
            .all(|verdict| verdict.spots.is_empty())
    );
    assert_eq!(
        headline(&tab),
        "Four servers get an AppendEntries: four reject."
    );
}

#[test]
fn proof_of_a_reply_ends_on_that_reply() {
    for (level, seed) in (1..=3).flat_map(|level| (1..=12).map(move |seed| (level, seed))) {
        let address = format!("proof/reply/practice/append-{level}-{seed}");
        let mut tab = Tab::open(&Rc::default(), &address);
        while tab.app.session().is_playing() {
            tab.send(Msg::Tick(0.5));
        }

        let claim = tab.app.exam().proof.as_ref().unwrap().claim.clone();
        let (follower, _) = claim.split_once(' ').unwrap();
        let headline = tab.app.session().view().narration.say(Lang::English);
        assert!(headline.starts_with(follower), "{address}: {headline}");
    }
}
