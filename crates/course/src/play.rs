//! Runs a card: to its opening, to the right answer of its question, or through the solution of its task.

use std::sync::Arc;

use flotilla_explain::{Explainer, Run};
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::lesson::{
    AllowedVerbs, Answer, Card, Phrase, Placeholders, Task,
};
use flotilla_simulator::scenario::{
    ConditionOutcome, Expectation, Observer, Runner, Scenario, Step, TimedCondition, all_hold,
    verb_name,
};

/// The time that a goal gets after the last step of its task.
pub const PATIENCE: Span = Span::from_secs(60);

/// The time that an act gets to take effect, before a task replies to it.
const FEEDBACK_DELAY: Span = Span::from_millis(100);

/// The run at the opening of a card.
#[derive(Clone, Debug)]
pub struct OpenCard<O = Explainer> {
    pub run: Runner<O>,
    pub names: Placeholders,
}

impl<O: Observer> OpenCard<O> {
    /// Runs to the opening of the card. For a task, the script ends there. Pass the [scenario of the card](Scenario::of_card).
    ///
    /// # Errors
    /// If the card never opens.
    pub fn of(scenario: &Arc<Scenario>, seed: u64, card: &Card) -> Result<Self, String> {
        let mut run = Runner::new(Arc::new(scenario.for_cards().into_owned()), seed);
        run.extend();
        run.run_to(card.at);

        if !card
            .earlier
            .iter()
            .all(|earlier| reached(&mut run, earlier))
        {
            return Err(
                "a condition of an earlier card never becomes true, so this card never opens"
                    .into(),
            );
        }
        if let Some(when) = &card.when
            && !reached(&mut run, when)
        {
            return Err("the `when` condition never becomes true, so the card never opens".into());
        }

        if let Task::Do { .. } = card.task {
            let mut script = Scenario::clone(run.script());
            script.end_for_task(run.steps_taken());
            run.follow(Arc::new(script));
        }
        let names = Placeholders::of(run.world());
        Ok(Self { run, names })
    }
}

/// The outcome of a question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SettledQuestion {
    /// For each answer, whether it is right, and since when that is certain.
    pub answers: Vec<ConditionOutcome>,
}

impl SettledQuestion {
    /// The right answer, if there is exactly one.
    pub fn right(&self) -> Option<usize> {
        let answers = self.answers.iter().enumerate();
        let mut right = answers.filter(|(_, (is_right, _))| *is_right);
        let (index, _) = right.next()?;
        right.next().is_none().then_some(index)
    }

    /// The time at which the right answer has come true. The run plays until then, whatever the reader chose, because
    /// the texts report that outcome.
    pub fn outcome_at(&self) -> Time {
        self.right()
            .map_or(Time::ZERO, |right| self.answers[right].1)
    }
}

/// [`OpenCard::of`] for a run with explanations.
///
/// # Errors
/// If the card never opens.
pub fn open(scenario: &Arc<Scenario>, seed: u64, card: &Card) -> Result<OpenCard, String> {
    OpenCard::of(scenario, seed, card)
}

/// Runs until the outcome of the condition is certain, and returns it.
pub fn reached(run: &mut Runner<impl Observer>, condition: &Expectation) -> bool {
    follow(run, &[condition])[0].0
}

/// Runs until the outcome of every condition is certain.
fn follow(run: &mut Runner<impl Observer>, conditions: &[&Expectation]) -> Vec<ConditionOutcome> {
    let begin = run.world().now();
    let mut open: Vec<_> = conditions
        .iter()
        .map(|condition| TimedCondition::of(condition, begin))
        .collect();
    let mut settled: Vec<Option<ConditionOutcome>> = vec![None; open.len()];

    loop {
        let now = run.world().now();
        let next = run.next_time().unwrap_or(Time(u64::MAX));
        let all = conditions.iter().zip(&mut open).zip(&mut settled);
        for ((condition, open), settled) in all.filter(|(_, settled)| settled.is_none()) {
            let holds = all_hold(&condition.items, run.world(), run.monitor());
            *settled = open.see(holds, now).or_else(|| open.pass(next));
        }

        match settled.iter().copied().collect::<Option<Vec<_>>>() {
            None => drop(run.advance(next)),
            Some(verdicts) => {
                let last = verdicts.iter().map(|&(_, at)| at).max();
                run.rest_until(last.unwrap_or_default());
                return verdicts;
            }
        }
    }
}

/// Finds the right answers on a copy of the run. With `first`, only the answer that comes true first is right.
pub fn settle(run: &Runner<impl Observer>, answers: &[Answer], first: bool) -> SettledQuestion {
    let conditions: Vec<_> = answers
        .iter()
        .filter_map(|answer| answer.holds.as_ref())
        .collect();
    let mut verdicts = follow(&mut run.clone(), &conditions);

    let right = verdicts.iter().filter(|(is_right, _)| *is_right);
    let earliest = right.map(|&(_, at)| at).min();
    if first {
        for (is_right, at) in &mut verdicts {
            *is_right &= Some(*at) == earliest;
        }
    }

    // "None of them" is certain once the last other answer has failed.
    let wrong = verdicts.iter().filter(|(is_right, _)| !is_right);
    let last = wrong.map(|&(_, at)| at).max();
    let none_of_them = (earliest.is_none(), earliest.or(last).unwrap_or_default());

    let mut verdicts = verdicts.into_iter();
    let outcomes = answers.iter().map(|answer| match answer.holds {
        Some(_) => verdicts.next().unwrap_or(none_of_them),
        None => none_of_them,
    });
    SettledQuestion {
        answers: outcomes.collect(),
    }
}

/// The reply of a task to the reader's attempt so far. There is none before the first act, or while the goal is true.
pub fn feedback<'a>(run: &Run, card: &'a Card) -> Option<&'a Phrase> {
    let taken = run.script().steps.iter().take(run.steps_taken());
    let last_act = taken.rev().find(|step| step.is_by_user())?;
    let is_early = !card.is_challenge && run.world().now() < last_act.at + FEEDBACK_DELAY;
    if run.goal_is_true() || is_early {
        return None;
    }

    card.feedback
        .iter()
        .find(|feedback| all_hold(&feedback.when.items, run.world(), run.monitor()))
        .map(|feedback| &feedback.text)
}

/// Takes the steps of a solution and adds them to the script. Their times count from now.
///
/// # Errors
/// The position of the first step that cannot be done, and the reason.
pub fn solve(run: &mut Run, solution: &[Step]) -> Result<(), (usize, String)> {
    let begin = run.world().now();
    for (place, step) in solution.iter().enumerate() {
        run.run_to(begin + step.at.since(Time::ZERO));
        let done = run.add_step(step.verb.clone());
        done.map_err(|why| (place, why))?;
    }
    Ok(())
}

/// Plays the card in the other cluster of its `what_if`, if it has one. Returns the opening, the run at its end, and
/// `true` if the condition came true; or the reason why the card does not open or a step cannot be done.
pub fn play_what_if(
    scenario: &Scenario,
    seed: u64,
    card: &Card,
) -> Option<Result<(OpenCard, Run, bool), String>> {
    let what_if = card.what_if.as_ref()?;
    let other = Arc::new(Scenario {
        config: what_if.config.clone(),
        ..scenario.clone()
    });
    Some(open(&other, seed, card).and_then(|open| {
        let mut run = open.run.clone();
        solve(&mut run, &what_if.steps)
            .map_err(|(place, why)| format!("step {} fails: {why}", place + 1))?;
        let came_true = reached(&mut run, &what_if.holds);
        Ok((open, run, came_true))
    }))
}

/// Runs until the goal is reached or its time is up. Returns `true` if it was reached.
pub fn achieved(run: &mut Run, goal: &Expectation) -> bool {
    let patient = Expectation {
        within: Some(PATIENCE),
        ..goal.clone()
    };
    reached(run, &patient)
}

/// Like [`achieved`], for the first of the card's goals that comes true.
pub fn achieved_any(run: &mut Run, card: &Card) -> bool {
    let ends = card.goals().into_iter().map(|goal| {
        let mut end = run.clone();
        (achieved(&mut end, &goal), end)
    });
    let Some((is_achieved, end)) =
        ends.min_by_key(|(is_achieved, end)| (!is_achieved, end.ticks()))
    else {
        return false;
    };
    *run = end;
    is_achieved
}

/// The time and verb of the step if it is forbidden.
pub fn refused(
    allowed: &AllowedVerbs,
    step: &Step,
    clients: &[String],
) -> Option<(Time, &'static str)> {
    let verb = verb_name(&step.verb, clients);
    (!allowed.allows(verb)).then_some((step.at, verb))
}
