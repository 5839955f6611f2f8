//! *Why?* answers the headline, and leads to its causes and back.

use std::rc::Rc;

use flotilla_app::session::act::Act;
use flotilla_app::session::view::RequestFlaw;
use flotilla_app::session::{AskedQuestion, DecisionView, WhyAct};
use flotilla_course::AnswerTopic;
use flotilla_decision::Operands;
use flotilla_explain::answer::{Reasoning, WhyQuestion};
use flotilla_explain::state::Subject;
use flotilla_explain::wording::{Principle, Reason};
use flotilla_explain::{Explained, Run};
use flotilla_raft::{LogIndex, NodeId, Rule, Time};
use flotilla_simulator::scenario::parse;
use flotilla_simulator::sim::Happening;
use flotilla_text::i18n::Lang;
use flotilla_timeline::Timeline;

use crate::browser::{Tab, project_file};

fn shown(tab: &Tab) -> Option<(String, Rc<Reasoning>)> {
    let session = tab.app.session();
    let (asked, reasoning) = session.answer(&session.view().narration)?;
    Some((asked.question.to_string(), reasoning))
}

fn ask(tab: &mut Tab) {
    let asked = AskedQuestion::of(&tab.app.session().view().narration);
    tab.act(Act::Why(WhyAct::Ask(
        asked.expect("the headline has a reason"),
    )));
}

fn played(experiment: &str) -> Tab {
    let mut tab = Tab::new();
    tab.drop_file(
        "experiment.toml",
        &project_file(&format!("tests/data/why/{experiment}.toml")),
    );
    tab.run_for(5_000);
    tab
}

#[test]
fn a_cause_has_its_own_answer_and_one_press_returns() {
    let mut tab = played("snapshot");
    ask(&mut tab);
    let start = tab.app.session().timeline(Timeline::moment);
    let (question, reasoning) = shown(&tab).unwrap();
    assert_eq!(question, "Why did S1 get a snapshot?");

    let crash = reasoning.causes[0].occasion.unwrap();
    tab.act(Act::Why(WhyAct::Visit(crash, None)));
    assert_eq!(tab.app.session().view().events, crash.event);
    assert_eq!(shown(&tab).unwrap().0, question);

    let commit = &reasoning.causes[1];
    tab.act(Act::Why(WhyAct::Visit(
        commit.occasion.unwrap(),
        commit.question(),
    )));
    assert_eq!(shown(&tab).unwrap().0, "Why did S3 commit entry 2?");

    tab.act(Act::Why(WhyAct::Return));
    assert_eq!(tab.app.session().timeline(Timeline::moment), start);
    assert_eq!(shown(&tab), Some((question, reasoning)));
    assert_eq!(tab.app.session().visit_start(), None);
}

#[test]
fn an_answer_has_the_facts_of_its_moment_until_the_next_action() {
    let mut tab = Tab::new();
    tab.run_for(3_010);
    ask(&mut tab);
    let answer = shown(&tab).unwrap().1.say(Lang::English);
    assert!(answer.contains("the votes of 3 of 5 servers"), "{answer}");

    tab.pause_server(1);
    assert_eq!(shown(&tab), None);
}

#[test]
fn stale_reads_and_lost_writes_are_marked() {
    let flaws = |experiment| {
        Vec::from_iter(
            played(experiment)
                .app
                .session()
                .view()
                .requests
                .iter()
                .map(|request| request.flaw),
        )
    };

    assert_eq!(flaws("stale-read"), [None, None, Some(RequestFlaw::Stale)]);
    assert_eq!(flaws("wiped-disk"), [Some(RequestFlaw::Lost)]);
    assert_eq!(flaws("overwritten-write"), [None]);
}

#[test]
fn each_rule_links_to_a_short_answer() {
    let topics = AnswerTopic::parse_all(&project_file("course/answers.toml")).unwrap();
    for principle in Principle::EVERY {
        let mut answers = topics
            .iter()
            .filter(|topic| topic.id == principle.topic)
            .flat_map(|topic| &topic.answers);
        assert!(
            answers.any(|answer| answer.id == principle.answer
                && answer.question.get(Lang::English) == principle.question.get(Lang::English)),
            "{principle:?}"
        );
    }
}

#[test]
fn a_click_has_the_sentence_of_the_headline() {
    let mut tab = Tab::new();
    tab.run_for(3_010);
    let (_, win) = shown(&tab).unwrap();
    // All five votes have arrived by now.
    tab.run_for(3_000);
    let leader = tab.app.session().answer_click(Subject::Leader);
    assert!(matches!(win.reasons[0], Reason::Votes(..)), "{win:?}");
    assert!(leader.reasons.contains(&win.reasons[0]), "{leader:?}");

    let mut tab = played("deaf-leader");
    ask(&mut tab);
    let (_, commit) = shown(&tab).unwrap();
    assert!(
        matches!(commit.reasons[0], Reason::Uncounted(..)),
        "{commit:?}"
    );

    let entry = Subject::Entry {
        node: NodeId::from_index(0),
        index: LogIndex(2),
    };
    for subject in [Subject::Operation(1), entry] {
        let clicked = tab.app.session().answer_click(subject);
        assert!(clicked.reasons.contains(&commit.reasons[0]), "{clicked:?}");
        assert_eq!(clicked.causes, commit.causes);
    }
}

/// Asks about the first row of the story with these words, and returns the check that follows the reasons.
fn check_of_row(experiment: &str, words: &str) -> Option<Operands> {
    let mut tab = played(experiment);
    let story = tab.app.session().view().narration.story;
    let mut questions = story.rows().filter_map(|row| AskedQuestion::of_row(row));
    let asked = questions
        .find(|asked| asked.question.to_string().contains(words))
        .expect(words);
    tab.act(Act::Why(WhyAct::Ask(asked.clone())));

    assert!(!shown(&tab).unwrap().1.reasons.is_empty());
    let DecisionView::Card { decision, .. } = tab.app.session().decision_view() else {
        panic!("no card");
    };
    let decision = decision.expect("a decision");
    decision
        .answer_to(Some(&asked.question))
        .map(|check| check.operands)
}

#[test]
fn a_check_follows_only_if_it_decided_what_was_asked() {
    assert_eq!(check_of_row("first-pre-vote", "ask for votes"), None);
    assert_eq!(check_of_row("late-news-of-a-commit", "only now"), None);
    assert_eq!(check_of_row("applied-too-early", "write lost"), None);

    let refusal = check_of_row("two-refused-requests", "refuse");
    assert!(
        matches!(refusal, Some(Operands::UpToDate { .. })),
        "{refusal:?}"
    );
    let commit = check_of_row("late-news-of-a-commit", "commit entry 2");
    assert!(
        matches!(commit, Some(Operands::Copies { .. })),
        "{commit:?}"
    );
}

#[test]
fn no_rule_links_to_a_question_about_a_crashed_leader() {
    for principle in Principle::EVERY {
        assert!(
            !principle.question.get(Lang::English).contains("crashes"),
            "{principle:?}"
        );
    }
}

#[test]
fn pause_and_reload_keep_the_moment_before_an_open_answer() {
    let mut tab = Tab::new();
    tab.make_run(3);
    tab.pause_server(2);
    tab.run_for(3_000);
    let own = tab.app.session().moment();
    let story = tab.app.session().story();
    let asked = story
        .rows()
        .find_map(|row| AskedQuestion::of_row(row))
        .unwrap();
    assert!(tab.app.session().is_playing());
    tab.act(Act::Why(WhyAct::Ask(asked)));
    assert_ne!(tab.app.session().moment(), own);

    let mut reloaded = tab.reloaded_copy();
    reloaded.settle();
    tab.act(Act::Halt);
    tab.act(Act::Why(WhyAct::Close));
    let states =
        [reloaded, tab].map(|tab| (tab.app.session().moment(), tab.app.session().is_playing()));
    assert_eq!(states, [(own, false); 2]);
}

/// Nothing is broken in these runs. A write leaves just before a heartbeat, which overtakes it on some links.
#[test]
fn leader_that_goes_back_knows_of_the_overtaking() {
    let mut answers = 0;
    for micros in (1_000_000..1_050_000).step_by(500) {
        let text = format!(
            "title = 'T'\nuntil = '2s'\nstep = [{{ at = '0s', timeout = 'S2' }},
            {{ at = '{micros}us', request = {{ put = 'y', value = '7', node = 'S2' }} }}]"
        );
        let mut run = Run::of(parse(&text).unwrap());
        run.run_to(Time(micros));

        while run.world().now() < Time(micros + 100_000) {
            run = run.clone().at_event(run.world().events() + 1);
            for happening in run.world().happenings() {
                let Happening::Rule(leader, Rule::BackUp { of, .. }) = *happening else {
                    continue;
                };
                let answer = run.answer(WhyQuestion::BackUp(leader, of));
                let words = answer.say(Lang::English);
                assert!(
                    words.contains("had overtaken it") && !answer.is_incomplete,
                    "{words}"
                );

                let mut causes = answer.causes.iter();
                assert!(causes.any(|cause| cause.say(run.script(), Lang::English).contains("y=7")));
                answers += 1;
            }
        }
    }
    assert!(answers > 0);
}
