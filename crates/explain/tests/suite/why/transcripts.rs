//! Pins all that a student reads during the experiments in `tests/data/why`: each headline with its *Why?*.
//!
//! `UPDATE_TRANSCRIPTS=1` writes the transcripts again. Read the difference before you commit it.
//!
//! That command leaves the scenario file alone, so its comments state what has to stay true:
//!
//! ```text
//! # question: Why did S3 have to catch up?
//! # names: You isolated S3
//! # never names: S3 was down
//! ```
//!
//! Each answer to that question must have the words after `names`, and none may have those after `never names`.
//! A written answer appears as its id, such as `[two-leaders]`.
//! `told once`, `never told` and `in order: A … B` are about the whole story, followed by the last answer about the leader.

use std::fs;
use std::path::{Path, PathBuf};

use flotilla_explain::answer::Reasoning;
use flotilla_explain::state::Subject;
use flotilla_explain::wording::Rounded;
use flotilla_explain::{Explained, Run};
use flotilla_simulator::scenario::{Advance, Scenario};
use flotilla_text::i18n::Lang;
use test_support::{FOREVER, scenario};

/// The files in a folder of the project.
pub fn files_in(folder: &str) -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../..")
        .join(folder);
    let paths = fs::read_dir(folder)
        .unwrap()
        .map(|file| file.unwrap().path());
    let mut files = Vec::from_iter(paths.filter(|path| path.is_file()));
    files.sort();
    files
}

pub fn scenario_files(folder: &str) -> Vec<PathBuf> {
    let mut files = files_in(folder);
    files.retain(|file| {
        file.extension()
            .is_some_and(|extension| extension == "toml")
    });
    assert!(!files.is_empty());
    files
}

#[test]
fn experiments_read_as_their_transcripts() {
    let mut failures = Vec::new();
    for file in scenario_files("tests/data/why") {
        let text = fs::read_to_string(&file).unwrap();
        // Without their lines, the steps are a user's actions.
        let script = Scenario::clone(&scenario(&text)).without_lines();
        let mut run = Run::of(script);
        let told = transcript(&mut run);
        let end = run.story_text(Lang::English) + &run.answer(Subject::Leader).say(Lang::English);
        let answers = told.clone() + &answers_beside_headlines(&run, &told);
        for broken in broken_demands(&text, &answers, &end) {
            failures.push(format!("{}: {broken}", file.display()));
        }

        let pinned = file.with_extension("txt");
        if std::env::var_os("UPDATE_TRANSCRIPTS").is_some() {
            fs::write(&pinned, &told).unwrap();
        }
        assert_eq!(
            told,
            fs::read_to_string(&pinned).unwrap(),
            "{}",
            pinned.display()
        );
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// The answers to those questions of the story that no headline has asked.
fn answers_beside_headlines(run: &Run, transcript: &str) -> String {
    let mut text = String::new();
    let mut replay = Run::of(run.script().clone());
    for row in run.narration().story.rows() {
        if let Some(question) = &row.question
            && !transcript.contains(&question.to_string())
        {
            replay = replay.at_event(row.event);
            text += &format!(
                "{question}{}",
                answer(&replay.answer(question.clone()), &replay)
            );
        }
    }
    text
}

/// The demands in the comments of a scenario file that its transcript does not meet.
fn broken_demands(scenario: &str, transcript: &str, end: &str) -> Vec<String> {
    let mut broken = Vec::new();
    let mut answers = Vec::new();
    for line in scenario.lines() {
        let is_met = if let Some(question) = line.strip_prefix("# question: ") {
            answers = answers_to(question, transcript);
            !answers.is_empty()
        } else if let Some(words) = line.strip_prefix("# names: ") {
            answers.iter().all(|answer| answer.contains(words))
        } else if let Some(words) = line.strip_prefix("# never names: ") {
            answers.iter().all(|answer| !answer.contains(words))
        } else if let Some(words) = line.strip_prefix("# told once: ") {
            end.matches(words).count() == 1
        } else if let Some(words) = line.strip_prefix("# never told: ") {
            !end.contains(words)
        } else if let Some(words) = line.strip_prefix("# in order: ") {
            let places = Vec::from_iter(words.split(" … ").map(|part| end.find(part)));
            places[0].is_some() && places.is_sorted()
        } else {
            true
        };
        if !is_met {
            broken.push(line.to_owned());
        }
    }

    if !scenario.contains("# names: ") {
        broken.push("no comment says what an answer must name".to_owned());
    }
    broken
}

/// Each answer with its causes.
fn answers_to(question: &str, transcript: &str) -> Vec<String> {
    let answers = transcript.match_indices(question).map(|(start, _)| {
        let mut lines = transcript[start..].lines();
        let answer = lines.next().unwrap_or_default();
        let causes = lines.take_while(|line| line.starts_with("    - "));
        [answer].into_iter().chain(causes).collect()
    });
    answers.collect()
}

fn transcript(run: &mut Run) -> String {
    let mut text = String::new();
    // The last sentence, and its place in the text.
    let mut last = (run.narration().sentence.clone(), 0);
    loop {
        let violations = run.monitor().violations().len();
        let advance = run.advance(FOREVER);
        if advance == Advance::Idle {
            run.run_to_end();
        }
        // The check of liveness makes no event.
        let is_news = advance == Advance::Event || run.monitor().violations().len() > violations;
        if advance == Advance::Idle && !is_news {
            break;
        }

        let narration = run.narration();
        if is_news && run.steps_taken() > 0 && narration.event == run.world().events() {
            // A sentence that gains a server replaces itself.
            if narration.sentence.servers().is_some() && narration.sentence.is_like(&last.0) {
                text.truncate(last.1);
            }
            last = (narration.sentence.clone(), text.len());

            text += &format!("{} {}\n", narration.at.rounded(), narration.sentence);
            if let Some(question) = &narration.question {
                text += &format!("  {question}{}", answer(&run.answer(question.clone()), run));
            }
        }
    }

    for number in run.world().requests() {
        let reasoning = run.answer(Subject::Operation(number));
        text += &format!("A click on request {number}:{}", answer(&reasoning, run));
    }
    text
}

fn answer(reasoning: &Reasoning, run: &Run) -> String {
    let mut text: String = reasoning
        .reasons
        .iter()
        .map(|reason| format!(" {reason}"))
        .collect();
    if let Some(rule) = reasoning.written_answer() {
        text += &format!(" [{}]", rule.answer);
    }
    let causes = reasoning.causes.iter().map(|cause| {
        let words = cause.say(run.scenario(), Lang::English);
        match cause.occasion {
            Some(occasion) => format!("{} {words}", occasion.at.rounded()),
            None => words,
        }
    });
    for line in causes.chain(reasoning.caveat(Lang::English)) {
        text += &format!("\n    - {line}");
    }
    text + "\n"
}
