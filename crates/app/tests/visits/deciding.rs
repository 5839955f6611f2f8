//! A student watches the servers decide, and decides for them.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::screen::Screen;
use flotilla_app::session::act::{Act, LectureAct};
use flotilla_app::session::{AskedQuestion, DecisionAct, DecisionView, WhyAct};
use flotilla_decision::{Decision, Decisions, QuizAnswer};
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::LegEnd;
use flotilla_text::i18n::Lang;
use test_support::{FOREVER, Random};

use crate::browser::{Tab, node, own_steps};
use crate::controls::{step, world};

/// S1 and S2 have two entries that conflict with the leader's, and the network has just healed.
fn conflict() -> Tab {
    let mut tab = Tab::open(&Rc::default(), "figure/conflict");
    tab.act(Act::Do(Verb::Heal(None)));
    tab
}

fn scenario(text: &str) -> Tab {
    let mut tab = Tab::new();
    tab.drop_file("run.toml", &format!("title = \"Run\"\n{text}"));
    tab.act(Act::Halt);
    tab
}

fn decide(tab: &mut Tab, act: DecisionAct) {
    tab.act(Act::Decide(act));
}

fn headline(tab: &Tab) -> String {
    tab.app.session().view().narration.say(Lang::English)
}

fn card(tab: &Tab) -> Option<Rc<Decision>> {
    match tab.app.session().decision_view() {
        DecisionView::Card { decision, .. } => decision,
        DecisionView::TooFast | DecisionView::Question(..) => None,
    }
}

fn mark(tab: &Tab) -> String {
    let mark = tab.app.session().decision_mark();
    mark.map(|mark| mark.say(Lang::English)).unwrap_or_default()
}

fn step_until(tab: &mut Tab, words: &str) {
    for _ in 0..30 {
        step(tab);
        if headline(tab).contains(words) {
            return;
        }
    }
    panic!("no headline says {words}");
}

#[test]
fn repair_goes_from_reply_to_reply() {
    let mut tab = conflict();
    step_until(&mut tab, "S2 rejects");

    let mut marks = Vec::new();
    for _ in 0..5 {
        marks.push(mark(&tab));
        decide(&mut tab, DecisionAct::Follow);
    }
    assert_eq!(
        marks,
        [
            "S2 compares the terms of entry 3: 1 ≠ 2. It rejects.",
            "S4 sets the nextIndex of S2: 4 → 3. It tries again.",
            "S2 compares the terms of entry 2: 1 ≠ 2. It rejects.",
            "S4 sets the nextIndex of S2: 3 → 2. It tries again.",
            "S2 finds equal terms at entry 1, but not at entry 2: 1 ≠ 2. It overwrites.",
        ]
    );
}

#[test]
fn other_server_of_the_step_takes_headline_mark_and_card() {
    let mut tab = scenario("");
    step_until(&mut tab, "vote for");
    let DecisionView::Card {
        decision, others, ..
    } = tab.app.session().decision_view()
    else {
        panic!("no card");
    };
    let question = tab.app.session().view().narration.question.unwrap();
    assert!(decision.unwrap().answer_to(Some(&question)).is_some());
    assert_eq!(others.len(), 3);

    let other = others[2].server;
    decide(&mut tab, DecisionAct::Show(others[2].event));
    assert_eq!(card(&tab).unwrap().server, other);
    assert!(headline(&tab).starts_with(&format!("{other} votes")));
    assert_eq!(
        mark(&tab),
        format!("{other} compares the lengths: 0 = 0. It grants its vote.")
    );
}

#[test]
fn reply_is_followed_past_a_slow_disk_but_not_a_cut() {
    let mut tab = scenario("[disk]\nsync = \"20ms\"");
    step_until(&mut tab, "vote for");
    let vote = card(&tab).unwrap();
    assert_eq!(vote.sends[0].id, None);
    decide(&mut tab, DecisionAct::Follow);
    assert_eq!(card(&tab).unwrap().message(), Some(&vote.sends[0].message));

    let mut tab =
        scenario("[[step]]\npartition = [[\"S1\"], [\"S2\"], [\"S3\"], [\"S4\"], [\"S5\"]]");
    step_until(&mut tab, "asks for votes");
    decide(&mut tab, DecisionAct::Follow);
    assert!(matches!(
        tab.app.session().decision_view(),
        DecisionView::Card {
            is_undelivered: true,
            ..
        }
    ));
}

#[test]
fn every_stop_with_a_decision_shows_it() {
    let settings = [
        "",
        "[raft]\npre_vote = true",
        "[raft]\nno_op = false\nsnapshot_after = 3",
        "[disk]\nsync = \"1ms..9ms\"",
    ];
    let mut unshown = Vec::new();
    for (seed, settings) in (0..8).zip(settings.iter().cycle()) {
        let mut tab = scenario(&format!(
            "seed = {seed}\n{settings}\n[[step]]\nchaos = {{ until = \"20s\" }}"
        ));
        let mut random = Random(seed);
        for _ in 0..120 {
            match random.below(12) {
                0 | 1 => tab.act(Act::WriteTo(world(&tab).leader().unwrap_or(node(1)))),
                2 => tab.act(Act::Do(Verb::Timeout(node(2).into()))),
                _ => {}
            }
            let start = tab
                .app
                .session()
                .timeline(|timeline| timeline.run().clone());
            let began = start.world().events();
            step(&mut tab);

            let words = headline(&tab);
            let told = tab.app.session().view().narration;
            let mut made = Decisions::after(start, world(&tab).events(), FOREVER);
            let Some(shown) = card(&tab) else {
                // A fault or a client's news may take the headline from a decision.
                if made.any(|made| {
                    made.mark.is_some() && (told.event <= began || made.event == told.event)
                }) {
                    unshown.push(words);
                }
                continue;
            };
            assert!(
                told.event > began || made.all(|made| made.mark.is_none()),
                "outdated: {words}"
            );

            let first_named = words
                .match_indices('S')
                .find_map(|(start, _)| words.get(start..start + 2)?.parse().ok());
            // These sum up an election, and show its refusal or its latest candidate.
            let is_about_others = [
                "cannot win",
                "gets too few votes",
                "starts no election",
                "split",
                "in turn",
            ]
            .iter()
            .any(|part| words.contains(part));
            let sums_up = words.contains("followers check") || words.contains("servers get");
            let subjects = sums_up
                .then(|| tab.app.session().verdicts().summed_up())
                .or(told.sentence.servers())
                .or(first_named.map(|first: NodeId| first.into()));
            if subjects.is_some_and(|subjects| !subjects.contains(shown.server)) && !is_about_others
            {
                unshown.push(format!("{words} / {}", shown.title(Lang::English)));
            }
            assert!(
                tab.app
                    .session()
                    .decision_mark()
                    .is_none_or(|mark| Some(mark) == shown.mark_for(told.question.as_ref()))
            );
        }
    }
    assert!(unshown.is_empty(), "{unshown:#?}");
}

#[test]
fn question_gives_nothing_away_and_leaves_the_run_alone() {
    let mut tab = conflict();
    let steps = own_steps(tab.app.session());
    decide(&mut tab, DecisionAct::Ask(true));

    // S1 and S2 make the same three decisions.
    let mut answers = Vec::new();
    for _ in 0..6 {
        // A quick second press only ends the way to the question.
        tab.act(Act::Step);
        step(&mut tab);
        let DecisionView::Question(decision, quiz) = tab.app.session().decision_view() else {
            panic!("no question after {answers:?}");
        };
        assert_eq!(world(&tab).events() + 1, decision.event);
        assert_eq!(headline(&tab), quiz.question.to_string());
        assert_eq!(mark(&tab), "");
        assert!(!tab.app.session().marks_conflicts());

        decide(&mut tab, DecisionAct::Answer(QuizAnswer::Accept));
        assert_eq!(card(&tab).unwrap().event, decision.event);
        assert_eq!(tab.app.session().decision_mark(), decision.mark);
        answers.push(quiz.right.to_string());
    }
    assert_eq!(
        answers,
        [["Reject"; 2], ["Reject"; 2], ["Entries 2 to 3"; 2]].concat()
    );
    assert_eq!(own_steps(tab.app.session()), steps);
    assert!(tab.app.details().is_open);
}

#[test]
fn action_ends_the_open_question() {
    let mut tab = conflict();
    decide(&mut tab, DecisionAct::Ask(true));
    step(&mut tab);
    assert!(tab.app.session().is_in_quiz());

    tab.crash(1);
    assert!(!tab.app.session().is_in_quiz());
    step(&mut tab);
    assert_eq!(headline(&tab), "Does S2 accept this AppendEntries?");
    let scene = tab.app.session().scene(None);
    let told = scene.told.unwrap();
    let named = scene
        .flights
        .iter()
        .filter(|flight| told.contains(&flight.id));
    assert_eq!(
        Vec::from_iter(named.map(|flight| flight.to)),
        [LegEnd::Node(node(2))]
    );
}

#[test]
fn class_decides_between_prepared_stops() {
    let mut tab = Tab::new();
    tab.drop_file("lecture.toml", "[[run]]\ntitle = \"Run\"\nstop = [{ at = \"1ms\", caption = \"A\" }, { at = \"2s\", caption = \"B\" }]");
    tab.act(Act::Lecture(LectureAct::Present));
    decide(&mut tab, DecisionAct::Ask(true));
    step(&mut tab);
    assert!(
        headline(&tab).contains("vote for S3?"),
        "{}",
        headline(&tab)
    );
}

#[test]
fn load_and_speed_get_no_mark_and_changed_rules_no_question() {
    let mut tab = scenario("[[step]]\nat = \"500ms\"\nload = { clients = 2, rate = 50 }");
    tab.run_for(1_000);
    step_until(&mut tab, "commits");
    assert!(card(&tab).unwrap().mark.is_some());
    assert_eq!(mark(&tab), "");

    let mut tab = scenario("[raft]\nmutant = \"forget-vote\"");
    assert_eq!(tab.app.session().lets_user_decide(), None);
    tab.act(Act::Speed(1.0));
    tab.act(Act::Play);
    tab.send(Msg::Tick(0.1));
    assert!(matches!(
        tab.app.session().decision_view(),
        DecisionView::TooFast
    ));
}

#[test]
fn clause_has_an_address_in_rules() {
    let mut tab = Tab::open(&Rc::default(), "rules/append-2");
    tab.reload();
    assert_eq!(
        (tab.app.screen(), tab.address()),
        (Screen::Rules, "rules/append-2")
    );
    tab.visit("rules");
    assert_eq!(tab.address(), "rules");
}

#[test]
fn one_press_of_why_follows_the_repair() {
    let mut tab = conflict();
    step_until(&mut tab, "S2 rejects");
    let asked = AskedQuestion::of(&tab.app.session().view().narration).unwrap();
    tab.act(Act::Why(WhyAct::Ask(asked)));

    step_until(&mut tab, "two accept and overwrite");

    let session = tab.app.session();
    let (asked, _) = session.answer(&session.view().narration).unwrap();
    assert!(asked.question.to_string().ends_with("overwrite entries?"));
    assert!(
        card(&tab)
            .unwrap()
            .answer_to(Some(&asked.question))
            .is_some()
    );
}

#[test]
fn lost_entries_stay_until_the_next_stop() {
    let mut tab = conflict();
    step_until(&mut tab, "two accept and overwrite");

    let lost = tab.app.session().decision_mark().unwrap().lost;
    let lost = lost.iter().map(|(index, entry)| (index.0, entry.term.0));
    assert_eq!(Vec::from_iter(lost), [(2, 1), (3, 1)]);

    tab.run_for(100);
    assert!(headline(&tab).contains("overwrite"));
    assert_eq!(mark(&tab), "");
}

#[test]
fn mark_of_a_deposed_leader_shows_the_higher_term() {
    let mut tab =
        scenario("nodes = 3\nstep = [{ timeout = 'S1' }, { at = '100ms', timeout = 'S2' }]");
    step_until(&mut tab, "steps down");

    assert_eq!(
        mark(&tab),
        "S1 compares the message's term with its own: 2 > 1. It adopts the term."
    );
}
