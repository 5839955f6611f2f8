//! Checks an assignment before anybody is graded by it.

use flotilla_course::reseed;
use flotilla_simulator::scenario::Scenario;
use flotilla_timeline::share::SharedRun;

use super::Problem;
use super::grade::grade_with_pauses;

/// Grades a student who does nothing. It awaits `pause` every few milliseconds.
///
/// # Errors
/// If a card does not open, if a question has no single right answer, or if that student meets a goal.
pub async fn check_assignment(
    assignment: &Scenario,
    pause: &impl AsyncFn(),
) -> Result<(), Problem> {
    let mut idle = reseed(assignment, assignment.lesson_seed());
    idle.steps.clear();
    let graded = grade_with_pauses(assignment, &[SharedRun::of(idle)], pause).await?;
    match graded.into_iter().find(|task| task.is_met()) {
        Some(task) => Err(Problem::GoalNeedsNothing(task.card)),
        None => Ok(()),
    }
}
