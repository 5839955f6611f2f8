//! How long time stands at a turning point, and how often it may do so.

use flotilla_decision::TurningPoint;
use flotilla_explain::answer::WhyQuestion;
use flotilla_explain::narration::Narration;
use flotilla_explain::{Explained, Run};

/// The length of a wait, in wall seconds.
const USUAL_SECONDS: f64 = 3.0;
/// An overwrite has the most to see: a message, a comparison and a lost write.
const OVERWRITE_SECONDS: f64 = 3.8;
/// A rejection shares its seconds with the leader's answer to it.
const MISMATCH_SECONDS: f64 = 1.0;
/// The limit for all waits between two actions. A violation stands even beyond it.
const TOTAL_SECONDS: f64 = 12.0;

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
    seconds: f64,
}

impl PastWaits {
    /// Forgets the waits after this moment, so that they come again.
    pub(crate) fn rewind(&mut self, run: &Run) {
        self.0.retain(|wait| wait.event <= run.world().events());
    }

    /// `true` if time may stand at the run's last event. The other kinds leave time for the first overwrite.
    pub(crate) fn allows(&self, kind: TurningPoint, run: &Run) -> bool {
        let reserved = if self.has_stood(TurningPoint::Overwrite, run) {
            0.0
        } else {
            USUAL_SECONDS
        };

        !self.has_stood(kind, run)
            && (kind != TurningPoint::Win || is_notable_win(run))
            && (kind == TurningPoint::Overwrite
                || self.seconds_left(run) >= USUAL_SECONDS + reserved)
    }

    pub(crate) fn has_stood(&self, kind: TurningPoint, run: &Run) -> bool {
        self.since_action(run).any(|wait| wait.kind == kind)
    }

    /// Notes a wait at the run's last event, and returns its wall seconds.
    pub(crate) fn begin(&mut self, kind: TurningPoint, run: &Run) -> f64 {
        let seconds = match kind {
            TurningPoint::Overwrite => self
                .seconds_left(run)
                .clamp(USUAL_SECONDS, OVERWRITE_SECONDS),
            TurningPoint::Mismatch => MISMATCH_SECONDS,
            _ => USUAL_SECONDS,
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
