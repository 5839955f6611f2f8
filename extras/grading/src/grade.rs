//! Grades homework: takes the steps that a student handed in again, in the cluster of the lesson, and marks their
//! replies to questions and exercises.

use std::fmt;
use std::sync::Arc;

use flotilla_course::{OpenCard, PATIENCE, refused, reply, reseed, settle};
use flotilla_exam::{Exercise, ExerciseId};
use flotilla_explain::wording::on_one_line;
use flotilla_raft::Time;
use flotilla_simulator::scenario::lesson::{Card, Task};
use flotilla_simulator::scenario::{Advance, BareRun, MAX_DURATION, Scenario, Step, Verb};
use flotilla_text::i18n::Lang;
use flotilla_text::util::at_once::at_once;
use flotilla_timeline::share::SharedRun;

use super::Problem;

/// The maximum number of ticks after a task has opened.
const MAX_TICKS: u64 = 1_000_000;
/// The number of ticks between two pauses.
const SLICE: u64 = 512;

/// The result of a question or an exercise.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Answered {
    Not,
    Right(AnswerTo),
    Wrong(AnswerTo),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum AnswerTo {
    /// Has the text of the chosen answer, in English.
    Question(String),
    Exercise(ExerciseId),
}

impl fmt::Display for AnswerTo {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Question(text) => write!(f, "answer “{text}”"),
            Self::Exercise(id) => write!(f, "exercise {id}"),
        }
    }
}

/// The result of one task, question or exercise.
#[derive(Clone, PartialEq, Debug)]
pub struct Graded {
    /// The `id` of the card.
    pub card: String,
    /// `None` for a task. Otherwise the fields below say nothing.
    pub answered: Option<Answered>,
    pub reached: Option<Time>,
    /// The last time when the goal stopped being true before it had lasted long enough.
    pub lost: Option<Time>,
    /// The time and verb of the first forbidden step before the goal was reached.
    pub forbidden: Option<(Time, &'static str)>,
    /// The time and reason of the first step that could not be done, or of a run that became too long.
    pub failed: Option<(Time, String)>,
    /// The number of the student's steps.
    pub steps: usize,
    /// The number of steps before the first task opened. They do not count.
    pub early: usize,
    /// The graded run from its start.
    pub run: Scenario,
    /// The time and tick at which the task opened.
    pub opened: (Time, u64),
}

impl Graded {
    /// `true` if the goal was reached without a forbidden step, or if the answer is right.
    pub const fn is_met(&self) -> bool {
        let is_reached = self.reached.is_some() && self.forbidden.is_none();
        is_reached || matches!(self.answered, Some(Answered::Right(_)))
    }

    /// Of two results, the greater counts. A wrong answer beats a right one, so that a link for each answer gains
    /// nothing.
    const fn rank(&self) -> (bool, bool, bool, usize) {
        let is_wrong = matches!(self.answered, Some(Answered::Wrong(_)));
        (is_wrong, self.is_met(), self.reached.is_some(), self.steps)
    }
}

/// Grades the runs of one student, and returns the best result of each graded card. The cluster, the seed, the goals
/// and the forbidden verbs come from `lesson`. Runs of other lessons do not count.
///
/// # Errors
/// If a task does not open, or if none of the runs belongs to the lesson.
pub fn grade(lesson: &Scenario, runs: &[Scenario]) -> Result<Vec<Graded>, String> {
    let works = Vec::from_iter(runs.iter().cloned().map(SharedRun::of));
    at_once(grade_with_pauses(lesson, &works, &async || ())).map_err(|problem| problem.to_string())
}

/// Like [`grade`], for the content of a link with its replies.
///
/// # Errors
/// If a card does not open, or if the link belongs to another lesson.
pub fn grade_link(lesson: &Scenario, link: &SharedRun) -> Result<Vec<Graded>, Problem> {
    at_once(grade_with_pauses(
        lesson,
        std::slice::from_ref(link),
        &async || (),
    ))
}

/// A run or a reply of the student, and the position of its card among the graded ones.
enum CardWork<'a> {
    Run(usize, Box<Scenario>),
    Choice(usize, usize),
    Marks(usize, Answered),
    /// It does not say for which task it is, so it is tried on the cards at these positions.
    Unnamed(Vec<usize>, &'a Scenario),
}

/// A graded card, and the scenario in which it opens.
type GradedCard<'a> = (&'a Card, Arc<Scenario>);

/// Like [`grade_link`] for several links, but awaits `pause` every few milliseconds.
pub(super) async fn grade_with_pauses(
    lesson: &Scenario,
    works: &[SharedRun],
    pause: &impl AsyncFn(),
) -> Result<Vec<Graded>, Problem> {
    let dealt = Arc::new(reseed(lesson, lesson.lesson_seed()));
    let Some(homework) = &dealt.lesson else {
        return Err(Problem::Other("The assignment has no lesson.".into()));
    };
    let items = Vec::from_iter(
        homework
            .graded_cards()
            .map(|card| (card, dealt.of_card(card))),
    );

    // Work that does not fit the assignment is an error only if no other work fits.
    let mut card_works = Vec::new();
    let mut has_work = false;
    let mut left_out = None;
    for result in works
        .iter()
        .flat_map(|work| read_link(work, &homework.id, &items))
    {
        has_work |= result.is_ok();
        match result {
            Ok(fitting) => card_works.extend(fitting),
            Err(why) => left_out = Some(why),
        }
    }
    if !has_work {
        return match left_out {
            Some(problem) => Err(problem),
            None => Ok(Vec::new()),
        };
    }

    let mut results: Vec<(usize, Graded)> = Vec::new();
    let mut early = 0;
    for card_work in card_works {
        match card_work {
            CardWork::Run(index, run) => {
                results.push((index, grade_task(&items[index], &run, pause).await?))
            }
            CardWork::Choice(index, chosen) => {
                pause().await;
                results.push((index, grade_question(&items[index], Some(chosen))?));
            }
            CardWork::Marks(index, marked) => {
                results.push((index, answered(&items[index], marked)))
            }
            CardWork::Unnamed(indices, run) => {
                let mut tried = Vec::new();
                for index in indices {
                    tried.push((index, grade_task(&items[index], run, pause).await?));
                }

                // A step that is too early for a later task may belong to the first one.
                early = tried.first().map_or(0, |(_, graded)| graded.early);

                // A run that solves one task was not an attempt at the others.
                let meets_one = tried.iter().any(|(_, graded)| graded.is_met());
                for (index, graded) in tried {
                    if graded.is_met() || !meets_one {
                        results.push((index, Graded { early, ..graded }));
                    }
                }
            }
        }
    }

    let mut best = Vec::new();
    for (index, item) in items.iter().enumerate() {
        // Of equal results, the first counts.
        let attempts = results.iter().rev().filter(|(of, _)| *of == index);
        match attempts.max_by_key(|(_, graded)| graded.rank()) {
            Some((_, graded)) => best.push(graded.clone()),
            None => best.push(grade_untried(item, early, pause).await?),
        }
    }
    Ok(best)
}

/// The result of a card for which the student handed in nothing.
async fn grade_untried(
    item: &GradedCard<'_>,
    early: usize,
    pause: &impl AsyncFn(),
) -> Result<Graded, Problem> {
    let (card, scenario) = item;
    match card.task {
        Task::Do { .. } => {
            let graded = grade_task(item, scenario, pause).await?;
            Ok(Graded { early, ..graded })
        }
        Task::Predict { .. } => grade_question(item, None),
        Task::Look(_)
        | Task::Exercise { .. }
        | Task::Step(_)
        | Task::Puzzle(_)
        | Task::Experiment { .. } => Ok(answered(item, Answered::Not)),
    }
}

/// A link with replies fits the assignment as a whole, or not at all. In any other, each run stands for itself.
fn read_link<'a>(
    work: &'a SharedRun,
    lesson: &str,
    items: &[GradedCard],
) -> Vec<Result<Vec<CardWork<'a>>, Problem>> {
    if work.replies.is_empty() {
        work.branches
            .iter()
            .map(|run| read_unnamed_run(run, lesson, items))
            .collect()
    } else {
        vec![read_replies(work, lesson, items)]
    }
}

/// Finds the tasks whose cluster the run has.
fn read_unnamed_run<'a>(
    run: &'a Scenario,
    lesson: &str,
    items: &[GradedCard],
) -> Result<Vec<CardWork<'a>>, Problem> {
    check_same_lesson(run, lesson)?;

    let mut indices = Vec::new();
    let mut misfit = None;
    for (index, (card, scenario)) in items.iter().enumerate() {
        // The assignment itself has no steps if its cards have their own scenarios.
        let is_blank = card.scenario.is_some() && run.steps.is_empty();
        if matches!(card.task, Task::Do { .. }) && !is_blank {
            match check_same_cluster(run, scenario) {
                Ok(()) => indices.push(index),
                Err(why) => misfit = Some(why),
            }
        }
    }

    if indices.is_empty()
        && let Some(problem) = misfit
    {
        return Err(problem);
    }
    Ok(vec![CardWork::Unnamed(indices, run)])
}

fn read_replies<'a>(
    work: &SharedRun,
    lesson: &str,
    items: &[GradedCard],
) -> Result<Vec<CardWork<'a>>, Problem> {
    let copy = &work.branches[0];
    check_same_lesson(copy, lesson)?;

    let first_name = work.first_name.as_deref().unwrap_or_default();
    let mut card_works = Vec::new();
    for (index, (card, scenario)) in items.iter().enumerate() {
        let reply = work
            .replies
            .iter()
            .find(|(id, reply)| *id == card.id && !reply.is_empty());
        let Some((_, reply)) = reply else {
            continue;
        };

        let changed = || Problem::ChangedCard(card.id.clone());
        let card_work = if let Some(id) = reply::exercise(lesson, card, first_name) {
            let marks = reply::marks(id, reply).ok_or_else(changed)?;
            let is_right = Exercise::new(id).check(&marks, Lang::English).is_empty();
            CardWork::Marks(index, verdict(is_right, AnswerTo::Exercise(id)))
        } else if let Task::Predict { answers, .. } = &card.task {
            let mut copies = copy.lesson.iter().flat_map(|lesson| &lesson.cards);
            let theirs = copies.find(|theirs| theirs.id == card.id);
            let their_scenario = theirs.and_then(|theirs| theirs.scenario.as_deref());
            check_same_cluster(their_scenario.unwrap_or(copy), scenario)?;

            let seen = match theirs.map(|theirs| &theirs.task) {
                Some(Task::Predict { answers: seen, .. }) => seen,
                _ => answers,
            };
            let chosen = reply::choice_among_seen(answers, seen, reply);
            CardWork::Choice(index, chosen.ok_or_else(changed)?)
        } else {
            // The reply to a task is the number of its branch.
            let branch: usize = reply.parse().map_err(|_| changed())?;
            let mut run = work.branches.get(branch).ok_or_else(changed)?.clone();
            check_same_cluster(&run, scenario)?;
            run.steps.retain(Step::is_by_user);
            CardWork::Run(index, Box::new(run))
        };
        card_works.push(card_work);
    }
    Ok(card_works)
}

fn check_same_lesson(run: &Scenario, lesson: &str) -> Result<(), Problem> {
    match &run.lesson {
        None => Err(Problem::NoLesson),
        Some(other) if other.id != lesson => Err(Problem::OtherLesson(other.id.clone())),
        Some(_) => Ok(()),
    }
}

fn check_same_cluster(run: &Scenario, assigned: &Scenario) -> Result<(), Problem> {
    if run.config.nodes != assigned.config.nodes {
        Err(Problem::OtherServers)
    } else if run.seed != assigned.seed {
        Err(Problem::OtherSeed(run.seed))
    } else {
        Ok(())
    }
}

fn verdict(is_right: bool, about: AnswerTo) -> Answered {
    if is_right {
        Answered::Right(about)
    } else {
        Answered::Wrong(about)
    }
}

/// A grade shows no sentence of the run, so the run needs no observer.
fn open_bare(scenario: &Arc<Scenario>, card: &Card) -> Result<OpenCard<()>, Problem> {
    OpenCard::of(scenario, scenario.seed, card).map_err(Problem::Other)
}

fn grade_question(item: &GradedCard, chosen: Option<usize>) -> Result<Graded, Problem> {
    let (card, scenario) = item;
    let open = open_bare(scenario, card)?;
    let Task::Predict { answers, first, .. } = &card.task else {
        return Err(Problem::NoRightAnswer(card.id.clone()));
    };
    let Some(right) = settle(&open.run, answers, *first).right() else {
        return Err(Problem::NoRightAnswer(card.id.clone()));
    };
    let Some(chosen) = chosen else {
        return Ok(answered(item, Answered::Not));
    };

    // Each student sees the answers in another order, so only its text names one.
    let text = on_one_line(&answers[chosen].text.say(Lang::English, &open.names));
    let result = verdict(chosen == right, AnswerTo::Question(text));
    Ok(answered(item, result))
}

fn answered((card, scenario): &GradedCard, answered: Answered) -> Graded {
    Graded {
        card: card.id.clone(),
        answered: Some(answered),
        reached: None,
        lost: None,
        forbidden: None,
        failed: None,
        steps: 0,
        early: 0,
        run: Scenario::clone(scenario),
        opened: (Time::ZERO, 0),
    }
}

async fn grade_task(
    (card, scenario): &GradedCard<'_>,
    handed_in: &Scenario,
    pause: &impl AsyncFn(),
) -> Result<Graded, Problem> {
    let mut lesson = Scenario::clone(scenario);
    // Add the clients that only the student named. The clients of a load get their numbers after them.
    for name in &handed_in.clients {
        if !lesson.clients.contains(name) {
            lesson.clients.push(name.clone());
        }
    }
    let lesson = Arc::new(lesson);

    pause().await;
    let mut run = open_bare(&lesson, card)?.run;
    let opened = run.world().now();
    let ticks = run.ticks();

    let (early, steps): (Vec<_>, Vec<_>) = students_steps(handed_in, &lesson, &mut run)
        .into_iter()
        .partition(|step| step.at < opened);
    let mut script = Scenario::clone(run.script());
    script.steps.extend(steps.iter().cloned());
    let last = steps.last().map_or(opened, |step| step.at);
    let goals = card.goals();
    let lasts = goals
        .first()
        .and_then(|goal| goal.lasts)
        .unwrap_or_default();
    let end = last + PATIENCE + lasts;
    script.until = end.min(Time::ZERO + MAX_DURATION);
    run.follow(Arc::new(script));
    run.watch_any_goal(opened, &goals);

    let earlier_failures = run.failures().len();
    let tick_limit = ticks + MAX_TICKS;
    let lost = run_to_goal(&mut run, end, tick_limit, pause).await;
    let reached = run.reached_goal();

    let allowed = card.task.allowed_verbs();
    let clients = &run.script().clients;
    let forbidden = steps
        .iter()
        .find_map(|step| refused(&allowed, step, clients));

    // Steps of the lesson have a line; those of the student have none.
    let mut failures = run.failures()[earlier_failures..].iter();
    let failed = if let Some(failure) = failures.find(|failure| failure.line == Step::NO_LINE) {
        Some((failure.at, failure.message.clone()))
    } else if run.ticks() >= tick_limit && reached.is_none() {
        let why = format!("The run was too long, and was stopped after {MAX_TICKS} events.");
        Some((run.world().now(), why))
    } else {
        None
    };

    Ok(Graded {
        card: card.id.clone(),
        answered: None,
        reached,
        lost: if reached.is_none() { lost } else { None },
        forbidden: forbidden.filter(|&(at, _)| reached.is_none_or(|reached| at <= reached)),
        failed,
        steps: steps.len(),
        early: early.len(),
        run: Scenario::clone(run.script()),
        opened: (opened, ticks),
    })
}

/// The steps that the student has added to the lesson, with the clients numbered as in `run`.
fn students_steps(handed_in: &Scenario, lesson: &Scenario, run: &mut BareRun) -> Vec<Step> {
    let authors_script = lesson.for_cards();
    let mut steps = Vec::new();
    for step in &handed_in.steps {
        if matches!(step.verb, Verb::Expect(_)) {
            continue;
        }

        let mut step = Step {
            line: Step::NO_LINE,
            ..step.clone()
        };
        if let Verb::Operation { client, .. } = &mut step.verb {
            *client = run.client_named(&handed_in.clients[client.0 as usize]);
        }

        // Runs also contain the author's steps, even those after the opening of the task.
        let is_by_author = authors_script
            .steps
            .iter()
            .any(|other| other.at == step.at && other.verb == step.verb);
        if !is_by_author {
            steps.push(step);
        }
    }
    steps
}

/// Runs until the goal, `end` or `tick_limit` is reached. Returns the last time at which the goal stopped being true.
async fn run_to_goal(
    run: &mut BareRun,
    end: Time,
    tick_limit: u64,
    pause: &impl AsyncFn(),
) -> Option<Time> {
    let mut lost = None;
    let mut was_true = false;
    while run.reached_goal().is_none() && run.ticks() < tick_limit {
        if run.ticks().is_multiple_of(SLICE) {
            pause().await;
        }

        let is_true = run.goal_is_true();
        if was_true && !is_true {
            lost = Some(run.world().now());
        }
        was_true = is_true;

        if run.advance(end) == Advance::Idle {
            run.rest_until(end);
            break;
        }
    }
    lost
}
