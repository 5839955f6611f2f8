//! Finds the later step of the script that decides a forecast. The bars alone would contradict it.

use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_explain::wording::InWords;
use flotilla_text::i18n::Translated;

use super::{RaceLine, RaceResult};

impl RaceResult {
    /// The result if nobody acts on this run. If a later step of its script changes the verdict, that is the reason.
    pub fn of(run: &Run) -> Self {
        let mut copy = run.clone();
        let mut result = Self::of_copy(&mut copy);
        let mut too_few = run.steps_taken();
        let mut enough = copy.steps_taken();
        if too_few == enough {
            return result;
        }

        let without = with_steps(run, too_few);
        if without.verdict == result.verdict {
            result
                .reason
                .take_if(|own| without.reason.as_ref() != Some(own));
            return result;
        }

        while enough - too_few > 1 {
            let middle = too_few.midpoint(enough);
            if with_steps(run, middle).verdict == result.verdict {
                enough = middle;
            } else {
                too_few = middle;
            }
        }

        let step = run.script().steps[too_few].clone();
        let at = InWords(step.at);
        let name = Translated::new(move |lang| step.verb.text(lang));
        result.reason = Some(RaceLine::StepDecides(name, at));
        result
    }
}

/// The result if the script ended after so many steps.
fn with_steps(run: &Run, count: usize) -> RaceResult {
    let mut script = run.scenario().clone();
    script.steps.truncate(count);

    let mut copy = run.clone();
    copy.follow(Arc::new(script));
    RaceResult::of_copy(&mut copy)
}
