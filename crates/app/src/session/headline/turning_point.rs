//! Decides at which turning points time stands: at the first of each kind after an action.

use flotilla_decision::TurningPoint;
use flotilla_explain::answer::WhyQuestion;
use flotilla_explain::narration::Narration;
use flotilla_explain::{Explained, Run};

/// The kind that a headline speaks of.
pub(crate) fn told_in(headline: &Narration) -> Option<TurningPoint> {
    match headline.question {
        _ if headline.sentence.is_violation() => Some(TurningPoint::Violation),
        _ if headline.sentence.is_win() => Some(TurningPoint::Win),
        Some(WhyQuestion::Refusal(..)) => Some(TurningPoint::RefusedVote),
        Some(WhyQuestion::Rejection(_)) => Some(TurningPoint::Mismatch),
        Some(WhyQuestion::StepDown(_)) => Some(TurningPoint::StepDown),
        Some(WhyQuestion::Overwrite(_)) => Some(TurningPoint::Overwrite),
        _ => None,
    }
}

/// The waits since the last action.
#[derive(Default)]
pub(crate) struct PastWaits(Vec<PastWait>);

struct PastWait {
    kind: TurningPoint,
    event: u64,
    /// The number of the script's steps before it.
    steps: usize,
}

impl PastWaits {
    /// Forgets the waits after this moment, so that they come again.
    pub(crate) fn rewind(&mut self, run: &Run) {
        self.0.retain(|wait| wait.event <= run.world().events());
    }

    /// `true` if time may stand at the run's last event.
    pub(crate) fn allows(&self, kind: TurningPoint, run: &Run) -> bool {
        !self.has_stood(kind, run) && (kind != TurningPoint::Win || is_notable_win(run))
    }

    pub(crate) fn has_stood(&self, kind: TurningPoint, run: &Run) -> bool {
        let mut waits = self.0.iter();
        waits.any(|wait| wait.kind == kind && wait.steps == run.steps_taken())
    }

    /// Notes a wait at the run's last event.
    pub(crate) fn note(&mut self, kind: TurningPoint, run: &Run) {
        let steps = run.steps_taken();
        self.0.retain(|wait| wait.steps == steps);
        self.0.push(PastWait {
            kind,
            event: run.world().events(),
            steps,
        });
    }
}

/// `true` for a run's first win and for a second leader, unless the user waits for a request that seeks the leader.
fn is_notable_win(run: &Run) -> bool {
    let world = run.world();
    let is_sought = world
        .open_requests()
        .any(|number| world.trail(number).is_some() && !world.is_stuck(number));
    let leaders = world.servers().iter().filter(|server| server.is_leader());
    let mut earlier = run
        .narration()
        .story
        .rows()
        .filter(|row| row.event < world.events());
    let is_first = !earlier.any(|row| row.sentence().is_some_and(|sentence| sentence.is_win()));

    !is_sought && (is_first || leaders.count() > 1)
}
