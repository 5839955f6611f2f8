//! How long time stands at a turning point, and how often it may do so.

use flotilla_decision::TurningPoint;
use flotilla_simulator::explain::answer::WhyQuestion;
use flotilla_simulator::explain::narration::Narration;
use flotilla_simulator::scenario::Run;

/// The length of a wait, in wall seconds.
const USUAL_SECONDS: f64 = 3.0;
/// An overwrite has the most to see: a message, a comparison and a lost write.
const OVERWRITE_SECONDS: f64 = 3.8;
/// The limit for all waits between two actions.
const TOTAL_SECONDS: f64 = 12.0;

/// The kind that a headline speaks of.
pub(super) fn told_in(headline: &Narration) -> Option<TurningPoint> {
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
pub(super) struct PastWaits(Vec<PastWait>);

struct PastWait {
    kind: TurningPoint,
    event: u64,
    /// The number of the script's steps before it.
    steps: usize,
    seconds: f64,
}

impl PastWaits {
    /// Forgets the waits after this moment, so that they come again.
    pub(super) fn rewind(&mut self, run: &Run) {
        self.0.retain(|wait| wait.event <= run.world().events());
    }

    /// `true` if time may stand at the run's last event. The other kinds leave time for the first overwrite.
    pub(super) fn allows(&self, kind: TurningPoint, run: &Run) -> bool {
        let has_stood = |kind| self.since_action(run).any(|wait| wait.kind == kind);
        let reserved = if has_stood(TurningPoint::Overwrite) {
            0.0
        } else {
            USUAL_SECONDS
        };

        !has_stood(kind)
            && (kind == TurningPoint::Overwrite
                || self.seconds_left(run) >= USUAL_SECONDS + reserved)
    }

    /// Notes a wait at the run's last event, and returns its wall seconds.
    pub(super) fn begin(&mut self, kind: TurningPoint, run: &Run) -> f64 {
        let seconds = if kind == TurningPoint::Overwrite {
            OVERWRITE_SECONDS.min(self.seconds_left(run))
        } else {
            USUAL_SECONDS
        };

        let steps = run.steps_taken();
        self.0.retain(|wait| wait.steps == steps);
        self.0.push(PastWait {
            kind,
            event: run.world().events(),
            steps,
            seconds,
        });
        seconds
    }

    fn since_action(&self, run: &Run) -> impl Iterator<Item = &PastWait> {
        self.0.iter().filter(|wait| wait.steps == run.steps_taken())
    }

    fn seconds_left(&self, run: &Run) -> f64 {
        TOTAL_SECONDS - self.since_action(run).map(|wait| wait.seconds).sum::<f64>()
    }
}
