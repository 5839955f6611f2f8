//! Checks the questions of *Be the server* with the core, and answers a set.

use std::collections::BTreeMap;
use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::be_the_server::{QuestionStage, RoundMsg, ShownQuestion};
use flotilla_app::chapter::FigureHarm;
use flotilla_app::learn::{CardMsg, Choice, LearnMsg, PathPart};
use flotilla_app::screen::Place;
use flotilla_course::{CHAPTERS, QUESTION_SETS, ServerQuestion};
use flotilla_decision::{ComparedValue, Decision, Dilemma, QuizAnswer};
use flotilla_raft::{AppendResult, Body, LogIndex, Term};
use flotilla_simulator::scenario::lesson::RuleSwitch;
use flotilla_simulator::scenario::{FigureScript, StartFlaw};
use flotilla_text::i18n::Lang;

use crate::browser::{Tab, node, project_file};

fn read(question: &ServerQuestion) -> (FigureScript, Dilemma) {
    let text = project_file(&format!("course/figures/{}.toml", question.id));
    let figure = FigureScript::parse(&text).expect(question.id);
    let dilemma = Dilemma::of(&figure).expect(question.id);
    (figure, dilemma)
}

fn shown(tab: &Tab) -> &ShownQuestion {
    tab.app.round().unwrap().shown.as_ref().unwrap()
}

/// Answers, and presses *Next* until the last caption.
fn answer(tab: &mut Tab, is_right: bool) {
    let quiz = &shown(tab).dilemma.quiz;
    let choice = quiz
        .choices
        .iter()
        .position(|choice| (*choice == quiz.right) == is_right);
    tab.send(Msg::Round(RoundMsg::Answer(choice.unwrap())));
    for _ in 0..6 {
        if shown(tab).stage() == QuestionStage::Sequel {
            tab.send(Msg::Turn { back: false });
        }
    }
}

fn answer_and_leave(tab: &mut Tab, is_right: bool) {
    answer(tab, is_right);
    if !is_right {
        tab.send(Msg::Turn { back: false });
    }
    tab.send(Msg::Turn { back: false });
}

#[test]
fn each_question_is_new_and_its_wrong_answer_does_harm() {
    let mut asked = Vec::new();
    for question in ServerQuestion::all() {
        let id = question.id;
        let (figure, dilemma) = read(question);
        assert_eq!(figure.check(), [], "{id}");
        assert!(
            StartFlaw::of(&figure.runs.scenario(RuleSwitch::With).config).is_none(),
            "{id}"
        );
        for side in RuleSwitch::ALL {
            assert!(
                (1..=3).contains(&(figure.captions(side).len() - dilemma.caption - 1)),
                "{id}"
            );
        }
        let anchor = figure.question.unwrap().section;
        assert!(
            CHAPTERS[0]
                .sections
                .iter()
                .any(|section| section.anchor == anchor),
            "{id}"
        );

        let situation = (
            dilemma.decision.before.log().last_index(),
            dilemma.decision.checks,
        );
        assert!(!asked.contains(&situation), "{id}");
        asked.push(situation);
    }
}

/// Each rule of thumb for this message, with `true` if it tells the server to grant, accept or delete.
fn yes_or_no_shortcuts(decision: &Decision) -> Vec<(&'static str, bool)> {
    let server = &decision.before;
    let log = server.log();
    let message = decision.message().unwrap();
    let mut shortcuts = vec![
        ("always yes", true),
        ("a higher term wins", message.term > server.current_term()),
        ("an equal term wins", message.term == server.current_term()),
        (
            "only an old term loses",
            message.term >= server.current_term(),
        ),
        (
            "refuse if votedFor names somebody else",
            server
                .voted_for()
                .is_none_or(|vote| vote == message.from || vote == server.id()),
        ),
        ("refuse after any vote", server.voted_for().is_none()),
    ];

    match &message.body {
        &Body::RequestVote {
            last_log_index,
            last_log_term,
            ..
        } => shortcuts.extend([
            ("the longer log wins", last_log_index > log.last_index()),
            ("the shorter log loses", last_log_index >= log.last_index()),
            (
                "only the last terms count",
                last_log_term >= log.last_term(),
            ),
            (
                "only the logs count",
                (last_log_term, last_log_index) >= (log.last_term(), log.last_index()),
            ),
        ]),
        Body::AppendEntries {
            prev_log_index,
            prev_log_term,
            entries,
            ..
        } => shortcuts.extend([
            ("a heartbeat loses", !entries.is_empty()),
            (
                "the shorter log loses",
                prev_log_index.0 + entries.len() as u64 >= log.last_index().0,
            ),
            (
                "only the previous entry counts",
                log.term_at(*prev_log_index) == Some(*prev_log_term),
            ),
        ]),
        other => panic!("{other:?}"),
    }
    shortcuts
}

/// Each rule of thumb, with the commitIndex that it gives.
fn index_shortcuts(decision: &Decision) -> [(&'static str, LogIndex); 4] {
    let (index, previous) = match decision.message().unwrap().body {
        Body::AppendEntries {
            leader_commit,
            prev_log_index,
            ..
        } => (leader_commit, prev_log_index),
        Body::AppendEntriesReply {
            result: AppendResult::Matched { match_index },
            ..
        } => (match_index, match_index),
        ref other => panic!("{other:?}"),
    };
    [
        ("copy the message's index", index),
        ("copy prevLogIndex or the accepted index", previous),
        ("keep commitIndex", decision.before.commit_index()),
        ("commit the whole log", decision.before.log().last_index()),
    ]
}

/// Each shortcut, with `true` if it gives the right answer.
fn shortcuts((figure, dilemma): &(FigureScript, Dilemma)) -> Vec<(&'static str, bool)> {
    let Dilemma { quiz, decision, .. } = dilemma;
    let mut results = vec![
        ("always the first key", quiz.choices[0] == quiz.right),
        ("always the second key", quiz.choices[1] == quiz.right),
    ];
    if let QuizAnswer::CommitIndex(right) = quiz.right {
        results.extend(index_shortcuts(decision).map(|(name, index)| (name, index == right)));
    } else {
        let is_no = matches!(
            quiz.right,
            QuizAnswer::Refuse | QuizAnswer::Reject | QuizAnswer::DeleteNone
        );
        // The entries of a starting state show only their terms.
        let shows_commands = figure
            .runs
            .scenario(RuleSwitch::With)
            .config
            .start
            .is_empty();
        if matches!(quiz.right, QuizAnswer::Grant | QuizAnswer::Refuse) {
            results.push((
                "refuse if the entries show commands",
                shows_commands == is_no,
            ));
        }

        let answers = yes_or_no_shortcuts(decision).into_iter();
        results.extend(answers.map(|(name, is_yes)| (name, is_yes != is_no)));
    }
    results
}

#[test]
fn no_shortcut_gets_more_than_two_thirds_of_a_set() {
    for set in &QUESTION_SETS {
        let mut scores = BTreeMap::new();
        for question in set.questions {
            for (name, is_right) in shortcuts(&read(question)) {
                *scores.entry(name).or_insert(0) += usize::from(is_right);
            }
        }

        println!("{}: {scores:?}", set.id);
        scores.retain(|_, right| 3 * *right > 2 * set.questions.len());
        assert!(scores.is_empty(), "{}: {scores:?}", set.id);
    }
}

/// Addresses and progress hold the ids.
#[test]
fn an_id_keeps_its_rule_and_its_answer() {
    let lines = ServerQuestion::all().map(|question| {
        let right = read(question).1.quiz.right.say(Lang::English);
        format!("{} {}: {right}\n", question.id, question.rule)
    });
    assert_eq!(
        String::from_iter(lines),
        project_file("tests/stored/questions.txt")
    );
}

#[test]
fn each_wrong_answer_shows_its_harm_and_then_the_comparison() {
    let mut tab = Tab::new();
    for ServerQuestion { id, .. } in ServerQuestion::all() {
        tab.visit(&format!("be-the-server/{id}"));
        let asked_at = tab.app.session().moment().at;
        let is_reply = matches!(
            shown(&tab).dilemma.decision.message().unwrap().body,
            Body::AppendEntriesReply { .. }
        );
        assert_eq!(shown(&tab).request.is_some(), is_reply, "{id}");
        assert_eq!(shown(&tab).compared(), [], "{id}");

        answer(&mut tab, false);
        let caption = shown(&tab).play.caption_text(Lang::English);
        let fits = match shown(&tab).play.harm().expect(id) {
            FigureHarm::TwoLeaders(_) => caption.contains("two leaders"),
            FigureHarm::LostWrite(lost) => {
                caption.contains(&lost.entry.label.text())
                    && caption.contains("is lost")
                    && lost.read.is_some()
            }
            FigureHarm::DifferentStores(_) => caption.contains("stores disagree"),
            FigureHarm::Stall(terms, waits) => {
                !waits.is_empty() && (terms.len() > 2) == id.starts_with("votes")
            }
            FigureHarm::MissedWrite(_) | FigureHarm::RivalEntries(_) => false,
            FigureHarm::LaggingStores(..) => caption.contains("its store"),
        };
        assert!(fits, "{id}: {:?}", shown(&tab).play.harm());

        tab.send(Msg::Turn { back: false });
        assert_eq!(tab.app.session().moment().at, asked_at, "{id}");
        assert_eq!(shown(&tab).play.harm(), None, "{id}");
        assert_ne!(shown(&tab).compared(), [], "{id}");

        tab.send(Msg::Turn { back: true });
        assert_eq!(shown(&tab).stage(), QuestionStage::Harm, "{id}");
    }
}

#[test]
fn harm_says_nothing_of_terms_from_before_the_run() {
    let mut tab = Tab::new();
    tab.visit("be-the-server/votes-1");
    answer(&mut tab, false);

    let leaders = [node(1), node(3)].into_iter().collect();
    let harm = FigureHarm::TwoLeaders(vec![(Term(2), leaders)]);
    assert_eq!(shown(&tab).play.harm(), Some(&harm));
}

#[test]
fn a_question_about_an_old_vote_marks_the_terms() {
    let mut tab = Tab::new();
    tab.visit("be-the-server/votes-3");
    answer(&mut tab, false);
    tab.send(Msg::Turn { back: false });

    let own = (node(2), ComparedValue::CurrentTerm(Term(2)));
    let sent = (node(1), ComparedValue::MessageTerm(Term(3)));
    assert_eq!(shown(&tab).compared(), [own, sent]);
}

#[test]
fn the_run_goes_on_with_the_answer() {
    for is_right in [true, false] {
        let mut tab = Tab::new();
        tab.visit("be-the-server/votes-5");
        assert_eq!(tab.app.session().decision_mark(), None);

        answer(&mut tab, is_right);

        assert_eq!(
            tab.app.session().view().safety.violations.is_empty(),
            is_right
        );
    }
}

#[test]
fn a_missed_question_returns_once_and_progress_is_kept() {
    let mut tab = Tab::new();
    tab.visit("be-the-server");

    for number in [1, 2, 3, 4, 5, 6, 7, 8, 9, 2] {
        assert_eq!(tab.address(), format!("be-the-server/votes-{number}"));
        answer_and_leave(&mut tab, number != 2);
        if number == 4 {
            tab.reload();
        }
    }
    assert_eq!(tab.address(), "be-the-server/votes/end");

    tab.reload();
    tab.visit("be-the-server");
    assert_eq!(tab.address(), "be-the-server/entries-1");
}

/// Misses the questions at these addresses, and begins their review on the next day.
fn review(missed: &[&str]) -> Tab {
    let mut tab = Tab::new();
    for address in missed {
        tab.visit(address);
        if address.starts_with("lesson/") {
            tab.send(Msg::Learn(LearnMsg::Card(CardMsg::Answer(Choice::NotSure))));
        } else {
            answer(&mut tab, false);
        }
    }

    tab.visit("learn");
    tab.browser().date.set(86_400_000);
    tab.reload();
    assert_eq!(tab.app.learn().due().count(), missed.len());

    tab.send(Msg::Learn(LearnMsg::Review));
    tab
}

#[test]
fn a_review_asks_the_missed_questions_of_sets_and_lessons() {
    let missed = ["be-the-server/commits-2", "be-the-server/votes-4"];
    let mut tab = review(&["lesson/first-election/first-timer", missed[0], missed[1]]);

    for (key, is_right) in missed.into_iter().zip([false, true]) {
        assert_eq!(tab.address(), format!("review/{key}"));
        answer_and_leave(&mut tab, is_right);
    }
    assert_eq!(tab.address(), "review/first-election/first-timer");
    assert_eq!(tab.app.learn().due().count(), 1);
}

#[test]
fn review_goes_on_after_a_reload() {
    let mut tab = review(&[
        "be-the-server/votes-4",
        "lesson/first-election/first-timer",
        "lesson/split-vote/voted-for-another",
    ]);
    tab.reload();
    answer_and_leave(&mut tab, true);

    for card in ["first-timer", "voted-for-another"] {
        assert!(tab.address().ends_with(card), "{}", tab.address());
        tab.reload();
        tab.send(Msg::Learn(LearnMsg::Card(CardMsg::Answer(Choice::NotSure))));
        // The first press skips the run.
        for _ in 0..2 {
            tab.send(Msg::Learn(LearnMsg::Card(CardMsg::GoOn)));
        }
    }
    assert_eq!(tab.address(), "learn");
}

#[test]
fn review_keeps_its_answer_during_a_look_at_the_lab() {
    let mut tab = review(&["be-the-server/votes-4", "lesson/first-election/first-timer"]);
    let look_at_lab = |tab: &mut Tab| {
        tab.go_to(Place::Lab);
        tab.go_to(Place::Learn);
    };

    answer(&mut tab, true);
    look_at_lab(&mut tab);
    assert!(shown(&tab).answer.is_some());
    tab.send(Msg::Turn { back: false });

    tab.send(Msg::Learn(LearnMsg::Card(CardMsg::Answer(Choice::NotSure))));
    look_at_lab(&mut tab);
    assert!(tab.app.learn().shown_card().unwrap().choice.is_some());
    assert_eq!(tab.address(), "review/first-election/first-timer");
}

#[test]
fn ordinary_address_of_a_question_ends_its_review() {
    for address in ["be-the-server/votes-4", "lesson/first-election/first-timer"] {
        let mut tab = review(&[address]);
        tab.follow(address);
        assert_eq!(tab.address(), address);
    }
}

#[test]
fn new_questions_count_only_in_unfinished_sets() {
    let mut earlier = Tab::new();
    let lines = QUESTION_SETS
        .iter()
        .flat_map(|set| &set.questions[..6])
        .map(|question| question.key() + "\n");
    earlier.send(Msg::Learn(LearnMsg::ImportProgress(Some(lines.collect()))));
    earlier.reload();
    assert!(
        earlier
            .app
            .learn()
            .progress
            .has_finished(PathPart::BeTheServer)
    );

    let mut newcomer = Tab::new();
    newcomer.visit("be-the-server");
    for _ in 0..6 {
        answer_and_leave(&mut newcomer, true);
    }
    newcomer.reload();
    newcomer.visit("be-the-server");
    assert_eq!(newcomer.address(), "be-the-server/votes-7");
}

#[test]
fn reader_sees_only_their_own_log_until_they_answer() {
    let drawn = |tab: &Tab| {
        let shown = tab.app.round().unwrap().shown.as_ref().unwrap();
        let servers = shown.scene().servers.into_iter();
        Vec::from_iter(servers.map(|server| !server.chips.is_empty()))
    };
    let mut tab = Tab::new();
    tab.visit("be-the-server/commits-2");
    assert_eq!(drawn(&tab), [false, true, false]);

    tab.send(Msg::Round(RoundMsg::Answer(0)));
    assert_eq!(drawn(&tab), [true; 3]);
}

#[test]
fn reload_at_a_repeated_question_repeats_nothing_else() {
    let set = &QUESTION_SETS[0];
    let count = set.questions.len();
    let mut tab = Tab::open(&Rc::default(), &format!("be-the-server/{}", set.id));
    for place in 0..count {
        answer_and_leave(&mut tab, place != 1);
    }

    tab.reload();
    answer_and_leave(&mut tab, true);
    let round = tab.app.round().unwrap();
    assert!(round.question().is_none());
    assert_eq!(round.score(&tab.app.learn().progress), (count - 1, count));
}
