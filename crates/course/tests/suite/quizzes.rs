//! Checks the right answers to the questions of the chapters, with a run or with the solver of typed logs.

use flotilla_chapter::{Block, Chapter, QuizBlock};
use flotilla_course::CHAPTERS;
use flotilla_exam::{Answers, Fate, Logs};
use flotilla_explain::Run;
use flotilla_raft::Term;
use test_support::{s, scenario, set};

use crate::chapter::course_file;

/// The solver of typed logs checks these. Each other question has a scenario in `tests/data/chapter-questions`, under its
/// id, whose title is the right answer. No run can show that a command reads a clock.
const WITHOUT_SCENARIO: [&str; 5] = [
    "clock-command",
    "impossible-logs",
    "who-can-win",
    "safe-entries",
    "forgotten-entry",
];

/// These sections only sum up, or look ahead.
const UNTAUGHT: [&str; 5] = [
    "what-real-systems-add",
    "the-rules-on-one-page",
    "what-etcd-and-hashicorp-do",
    "check-yourself",
    "where-to-go-next",
];

fn on_each_chapter(mut check: impl FnMut(&Chapter<'_>)) {
    for chapter in CHAPTERS {
        let text = course_file(&format!("{}.md", chapter.name));
        check(&Chapter::parse(chapter.name, &text).expect(chapter.name));
    }
}

/// Calls `check` with the question of the first chapter that has this id.
fn with_quiz(id: &str, check: impl FnOnce(&QuizBlock<'_>)) {
    let name = CHAPTERS[0].name;
    let text = course_file(&format!("{name}.md"));
    check(Chapter::parse(name, &text).expect(name).quiz(id).expect(id));
}

fn right_answer<'a>(quiz: &QuizBlock<'a>) -> &'a str {
    let right = quiz.choices.iter().find(|choice| choice.is_right);
    right.expect("one choice is right").answer
}

fn logs_of<'a>(all: impl IntoIterator<Item = &'a Vec<usize>>) -> Logs {
    let log = |terms: &Vec<usize>| terms.iter().map(|&term| Term(term as u64)).collect();
    Logs::new(all.into_iter().map(log).collect())
}

fn shown_logs(quiz: &QuizBlock<'_>) -> Logs {
    logs_of(quiz.logs.iter().map(|log| &log.terms))
}

#[test]
fn each_teaching_section_ends_with_a_question_and_asks() {
    on_each_chapter(|chapter| {
        let blocks = &chapter.blocks;
        for section in blocks.chunk_by(|_, next| !matches!(next, Block::Heading { .. })) {
            let Block::Heading { id, .. } = &section[0] else {
                continue;
            };
            if UNTAUGHT.contains(&id.as_str()) {
                continue;
            }

            let questions = section
                .iter()
                .rev()
                .skip_while(|block| matches!(block, Block::Practice(_)))
                .take_while(|block| matches!(block, Block::Quiz(_)));
            assert!((1..=2).contains(&questions.count()), "{id}");
            let asks = section.iter().any(|block| matches!(block, Block::Ask(_)));
            assert!(asks, "{id}");
        }
    });
}

#[test]
fn runs_end_as_the_right_answers_say() {
    on_each_chapter(|chapter| {
        for quiz in chapter.quizzes() {
            let id = quiz.id.expect(quiz.question);
            if WITHOUT_SCENARIO.contains(&id) {
                continue;
            }

            let file = course_file(&format!("../tests/data/chapter-questions/{id}.toml"));
            let scenario = scenario(&file);
            assert_eq!(right_answer(quiz), scenario.title);

            let mut run = Run::of(scenario);
            run.run_to_end();
            assert!(run.is_ok(), "{id}: {:?}", run.failures());
        }
    });
}

#[test]
fn solver_agrees_on_who_can_win() {
    with_quiz("who-can-win", |quiz| {
        let answers = Answers::of(&shown_logs(quiz));

        assert_eq!(answers.possibility.verdict(), Some(true));
        assert_eq!(answers.electable(), set(&[2, 3]));
        assert_eq!(right_answer(quiz), "S2 or S3");
    });
}

#[test]
fn solver_agrees_on_the_safe_entries() {
    with_quiz("safe-entries", |quiz| {
        let answers = Answers::of(&shown_logs(quiz));
        let safe = answers
            .entries
            .iter()
            .filter(|verdict| verdict.fate == Fate::Safe && verdict.holders.contains(s(1)));

        assert_eq!(answers.possibility.verdict(), Some(true));
        assert!(safe.map(|verdict| verdict.entry.index.0).eq([1, 2]));
        assert_eq!(right_answer(quiz), "Entries 1 and 2");
    });
}

#[test]
fn solver_agrees_on_the_forgotten_entry() {
    let electable = |log_of_s3: Vec<usize>| {
        let logs = logs_of(&[vec![1, 1], vec![1, 1], log_of_s3, vec![1], vec![1]]);
        Answers::of(&logs.with_down(set(&[1]))).electable()
    };

    assert_eq!(electable(vec![1, 1]), set(&[2, 3]));
    assert_eq!(electable(vec![1]), set(&[2, 3, 4, 5]));
    with_quiz("forgotten-entry", |quiz| {
        assert_eq!(right_answer(quiz), "4");
    });
}

/// The numbers in a text such as "S1 has 1, 1, 3".
fn terms_in(text: &str) -> Vec<usize> {
    let words = text.split([' ', ',', '.']);
    words.filter_map(|word| word.parse().ok()).collect()
}

/// Gives the three other servers each beginning of the two logs in turn.
fn can_occur_among_five(pair: &[Vec<usize>; 2]) -> bool {
    let beginnings = pair
        .iter()
        .flat_map(|log| (0..=log.len()).map(|length| log[..length].to_vec()));
    let beginnings = Vec::from_iter(beginnings);

    beginnings.iter().any(|log| {
        let logs = logs_of(pair.iter().chain([log; 3]));
        Answers::of(&logs).possibility.verdict() == Some(true)
    })
}

#[test]
fn solver_agrees_on_the_logs_that_cannot_occur() {
    with_quiz("impossible-logs", |quiz| {
        for choice in &quiz.choices {
            let (one, other) = choice.answer.split_once("and").expect("two logs");
            let can_occur = can_occur_among_five(&[terms_in(one), terms_in(other)]);
            assert_eq!(can_occur, !choice.is_right, "{}", choice.answer);
        }
    });
}
