//! Slows the automatic pace so that there is time to read each headline.

use std::sync::Arc;

use flotilla_raft::Time;
use flotilla_simulator::explain::narration::Sentence;
use flotilla_simulator::scenario::Run;

/// The wall time for which a sentence of a new kind stays.
const SECONDS: f64 = 2.0;

#[derive(Default)]
pub(super) struct ReadingTime {
    sentence: Option<Arc<Sentence>>,
    /// Wall seconds for which a sentence of this kind has been shown.
    shown: f64,
}

impl ReadingTime {
    /// Counts a frame of `wall` seconds, also while time stands.
    pub(super) fn pass(&mut self, run: &Run, wall: f64) {
        let sentence = &run.narration().sentence;
        let before = self.sentence.replace(sentence.clone());
        if before.is_none_or(|before| !before.is_like(sentence)) {
            self.shown = 0.0;
        }
        self.shown += wall;
    }

    /// The time in µs up to which a frame that begins at `from` may play, if the next line comes at `next`.
    pub(super) fn limit(&self, from: f64, next: Time, wall: f64) -> f64 {
        let left = SECONDS - self.shown;
        if left > wall {
            from + (next.0 as f64 - from).max(0.0) * wall / left
        } else {
            (next.0 as f64).max(from)
        }
    }
}
