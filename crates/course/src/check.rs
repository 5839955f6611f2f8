//! Checks a lesson with every seed that it is made for: each question must have exactly one right answer, and each
//! solution must reach its goal.

use std::ops::RangeInclusive;
use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_explain::wording::on_one_line;
use flotilla_raft::Time;
use flotilla_simulator::scenario::lesson::{Answer, Card, Lesson, Task};
use flotilla_simulator::scenario::{Expectation, Failure, Scenario, Step, all_hold};
use flotilla_text::i18n::Lang;

use super::attack::check_step;
use super::play::achieved_any;
use super::puzzle::check_puzzle;
use super::{open, play_what_if, reached, refused, reseed, settle, solve, students_copy};

/// The seeds with which students will get the lesson.
pub fn seeds_to_check(scenario: &Scenario, lesson: &Lesson) -> RangeInclusive<u64> {
    if is_assignment(scenario, lesson) {
        scenario.seed..=scenario.seed
    } else {
        lesson.seeds.clone()
    }
}

/// `true` for homework that still has its solutions: all students will get the seed of the file. Such a lesson has
/// tasks, asks for no other seeds, and has either a seed of its own or no questions.
fn is_assignment(scenario: &Scenario, lesson: &Lesson) -> bool {
    let cards = &lesson.cards;
    let has_tasks = cards
        .iter()
        .any(|card| matches!(card.task, Task::Do { .. }));
    let has_questions = cards
        .iter()
        .any(|card| matches!(card.task, Task::Predict { .. }));
    let names_seeds = lesson.text.lines().any(|line| line.starts_with("seeds ="));

    has_tasks && !(names_seeds || lesson.shuffle) && (scenario.seed != 1 || !has_questions)
}

/// For each card with a mistake, the failure with the first seed that shows it.
pub fn check(scenario: &Scenario, seeds: RangeInclusive<u64>) -> Vec<Failure> {
    check_cards(scenario, seeds, |card, seed| {
        format!("card `{}`, seed {seed}: ", card.id)
    })
}

/// Like [`check`], for the form that puts homework together. It shows each mistake at its item, and has no seeds.
pub(super) fn check_items(scenario: &Scenario) -> Vec<Failure> {
    check_cards(scenario, scenario.seed..=scenario.seed, |_, _| {
        String::new()
    })
}

/// `heading` begins the message about a card and a seed.
fn check_cards(
    scenario: &Scenario,
    seeds: RangeInclusive<u64>,
    heading: fn(&Card, u64) -> String,
) -> Vec<Failure> {
    let Some(lesson) = &scenario.lesson else {
        return Vec::new();
    };

    let mut failures: Vec<Option<Failure>> = vec![None; lesson.cards.len()];
    for seed in seeds {
        let dealt = Arc::new(reseed(scenario, seed));
        let cards = dealt.lesson.iter().flat_map(|lesson| &lesson.cards);
        // Failures name lines of the file, which the dealt scenario does not have.
        for ((card, card_in_file), failure) in cards.zip(&lesson.cards).zip(&mut failures) {
            let dealt = dealt.of_card(card);
            // With `shuffle`, the seed of the lesson decides the names in a card's own scenario too.
            let seed = if lesson.shuffle { seed } else { dealt.seed };
            if failure.is_none()
                && let Err((part, at, message)) = check_card(lesson, &dealt, card)
            {
                *failure = Some(Failure {
                    line: line_of(card_in_file, part),
                    at,
                    message: heading(card, seed) + &message,
                });
            }
        }
    }

    let of_copy = students_copy(scenario).err().map(|message| Failure {
        line: 1,
        at: Time::ZERO,
        message,
    });
    failures.into_iter().flatten().chain(of_copy).collect()
}

/// The line of the card's answer, step or attack at this position, or else that of the card.
fn line_of(card: &Card, part: Option<usize>) -> u32 {
    let Some(index) = part else {
        return card.line;
    };
    match &card.task {
        Task::Predict { answers, .. } => answers[index].line,
        Task::Do { solution, .. } => solution[index].line,
        Task::Step(step) => step.attacks[index].line,
        Task::Look(_) | Task::Exercise { .. } | Task::Puzzle(_) | Task::Experiment { .. } => {
            card.line
        }
    }
}

/// The `id` of each question's card, and the right answer with this seed.
pub fn right_answers(scenario: &Scenario, seed: u64) -> Vec<(String, String)> {
    let dealt = Arc::new(reseed(scenario, seed));
    let cards = dealt.lesson.iter().flat_map(|lesson| &lesson.cards);
    let right = cards.filter_map(|card| {
        let Task::Predict { answers, first, .. } = &card.task else {
            return None;
        };
        let dealt = dealt.of_card(card);
        let open = open(&dealt, dealt.seed, card).ok()?;
        let right = settle(&open.run, answers, *first).right()?;
        let answer = answers[right].text.say(Lang::default(), &open.names);
        Some((card.id.clone(), on_one_line(&answer)))
    });
    right.collect()
}

/// A mistake in a card: the position of the answer or step that has it, the time, and the message.
type CardMistake = (Option<usize>, Time, String);

fn check_card(lesson: &Lesson, scenario: &Arc<Scenario>, card: &Card) -> Result<(), CardMistake> {
    let seed = scenario.seed;
    if let Some(key) = card.not_shown.first() {
        return Err((None, card.at, not_shown(key).to_owned()));
    }

    let open = open(scenario, seed, card).map_err(|why| (None, card.at, why))?;
    let begin = open.run.world().now();
    let wrong = |message: &str| Err((None, begin, message.to_owned()));
    if let Some(word) = card
        .phrases()
        .find_map(|phrase| phrase.unnamed(&open.names))
    {
        return wrong(&format!(
            "the card uses `{word}`, but no server has that role when the card opens"
        ));
    }

    let run = &open.run;
    match &card.task {
        Task::Look(None) | Task::Exercise { .. } | Task::Experiment { .. } => {}
        Task::Look(Some(until)) => {
            if !reached(&mut run.clone(), until) {
                return wrong("the `until` condition never becomes true");
            }
        }
        Task::Step(step) => {
            check_step(scenario, run, card, step).map_err(|(place, why)| (place, begin, why))?;
        }
        Task::Puzzle(puzzle) => {
            check_puzzle(lesson, puzzle, run.world()).map_err(|why| (None, begin, why))?;
        }
        Task::Predict { answers, first, .. } => check_question(run, answers, *first)?,
        Task::Do { goal, solution, .. } => {
            if card.is_challenge && !run.world().has_manual_timeouts() {
                return wrong(
                    "a challenge needs timeouts by hand; add a step with `manual_timeouts = true`",
                );
            }
            if goal.lasts.is_none() && card.goals().iter().any(|goal| holds_now(run, goal)) {
                return wrong("the goal is already reached when the card opens");
            }
            if achieved_any(&mut run.clone(), card) {
                return wrong("the goal is reached even if the reader does nothing");
            }

            check_solution(run, card, solution)?;
            check_solution(run, card, &card.shortest)
                .map_err(|(_, at, why)| (None, at, format!("in `shortest`, {why}")))?;
        }
    }

    match play_what_if(scenario, seed, card) {
        None | Some(Ok((_, _, true))) => Ok(()),
        Some(Ok(_)) => wrong(
            "the `holds` condition of `what_if` never becomes true; change it, or the settings or steps of `what_if`",
        ),
        Some(Err(why)) => wrong(&format!("with the settings of `what_if`, {why}")),
    }
}

fn check_solution(opening: &Run, card: &Card, solution: &[Step]) -> Result<(), CardMistake> {
    let begin = opening.world().now();
    let allowed = card.task.allowed_verbs();
    for (place, step) in solution.iter().enumerate() {
        if let Some((_, verb)) = refused(&allowed, step, &opening.script().clients) {
            let message = format!("the solution uses `{verb}`, which the task does not allow");
            return Err((Some(place), begin, message));
        }
    }

    let mut run = opening.clone();
    if let Err((place, why)) = solve(&mut run, solution) {
        let message = format!("step {} of the solution fails: {why}", place + 1);
        return Err((None, run.world().now(), message));
    }
    if !solution.is_empty() && !achieved_any(&mut run, card) {
        return Err((
            None,
            begin,
            "the solution does not reach the goal".to_owned(),
        ));
    }
    Ok(())
}

/// Explains why readers do not see the text under this key, and what to do about it.
fn not_shown(key: &str) -> &'static str {
    match key {
        "ask" => {
            "the question is never shown, because it has no answers; add [[lesson.card.answer]] tables, or a `goal` \
             if it is a task"
        }
        "hint" => {
            "the `hint` is never shown, because the card has no `goal`; add one, or remove the `hint`"
        }
        "feedback" => {
            "the `feedback` is never shown, because the card has no `goal`; add one, or remove the `feedback`"
        }
        _ => {
            "the `what_if` is never shown, because the card has no answers; add some, or remove the `what_if`"
        }
    }
}

fn check_question(run: &Run, answers: &[Answer], first: bool) -> Result<(), CardMistake> {
    let now = run.world().now();
    for (place, answer) in answers.iter().enumerate() {
        if let Some(condition) = &answer.holds
            && condition.lasts.is_none()
            && holds_now(run, condition)
        {
            let message = "this answer is already true when the question is asked, so there is nothing to predict";
            return Err((Some(place), now, message.to_owned()));
        }
    }

    let settled = settle(run, answers, first);
    let mut right = settled
        .answers
        .iter()
        .enumerate()
        .filter(|(_, (is_right, _))| *is_right);
    match (right.next(), right.next()) {
        (Some(_), None) => Ok(()),
        (None, _) => Err((
            None,
            now,
            "no answer is right; check the `holds` of each answer".to_owned(),
        )),
        (Some((one, _)), Some((other, &(_, at)))) => {
            let message = format!(
                "both this answer and answer {} are right; make their `holds` exclude each other",
                one + 1
            );
            Err((Some(other), at, message))
        }
    }
}

fn holds_now(run: &Run, condition: &Expectation) -> bool {
    all_hold(&condition.items, run.world(), run.monitor())
}
