//! Tells the effect of a change from chance: repeats a comparison with all actions a little later.

use flotilla_raft::Span;
use flotilla_simulator::scenario::Scenario;

use super::contrast::{ComparedOutcomes, Contrast, Gravity};
use super::{ComparedSide, RunChange, Survey};
use crate::session::Deadline;

const SHIFTS: [Span; 4] = [
    Span::from_millis(30),
    Span::from_millis(70),
    Span::from_millis(120),
    Span::from_millis(200),
];
/// The check gives up if the two runs of a shift have more events together.
const EVENTS_MAX: u64 = 50_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum UncheckedTiming {
    NoActions,
    /// In each shift, an action of the user fails or meets a server in another role.
    NoShiftFits,
    LongRun,
}

/// The outcomes of the shown runs, and what other timing makes of them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WeighedOutcomes {
    pub shown: ComparedOutcomes,
    shifted: Result<Vec<(Span, ComparedOutcomes)>, UncheckedTiming>,
}

impl WeighedOutcomes {
    /// The shifts that were not discarded.
    ///
    /// # Errors
    /// The reason why there are none.
    pub fn shifts(&self) -> Result<Vec<Span>, UncheckedTiming> {
        let shifted = self.shifted.as_ref().map_err(|&reason| reason)?;
        Ok(shifted.iter().map(|&(shift, _)| shift).collect())
    }

    /// `true` if some shift lacks the difference. A violation of safety counts, however rare it is.
    pub fn depends_on_timing(&self, contrast: &Contrast) -> bool {
        let mut shifted = self.shifted.iter().flatten();
        let always_recurs = shifted.all(|(shift, outcomes)| {
            let mut others = outcomes.contrasts.iter();
            others.any(|other| contrast.recurs_as(other, *shift))
        });
        !always_recurs && !contrast.gravity.is_about_safety()
    }

    /// `true` if the runs differ in their leaders or terms, and other timing makes each of these differences vanish.
    pub fn leadership_differs_by_chance(&self) -> bool {
        let contrasts = self.shown.contrasts.iter();
        let mut of_leadership = contrasts
            .filter(|contrast| contrast.gravity == Gravity::Leadership)
            .peekable();
        of_leadership.peek().is_some()
            && of_leadership.all(|contrast| self.depends_on_timing(contrast))
    }

    /// The run that is worse, unless that is chance. Two durations prove nothing until their timing is checked.
    pub fn blamed(&self, contrast: &Contrast) -> Option<ComparedSide> {
        let is_unproven = contrast.gravity == Gravity::Standstill
            && self.shifted.iter().flatten().next().is_none();
        contrast
            .worse
            .filter(|_| !is_unproven && !self.depends_on_timing(contrast))
    }

    /// The run whose result is red. A request that merely fails is not, because Raft has promised its client nothing.
    pub fn harmed(&self, contrast: &Contrast) -> Option<ComparedSide> {
        self.blamed(contrast)
            .filter(|_| contrast.gravity != Gravity::Request)
    }

    /// The gravest difference for clients. If that is chance, a harm that holds takes its place.
    pub fn heading(&self) -> Option<&Contrast> {
        let mut contrasts = self.shown.for_clients();
        let gravest = contrasts.next()?;
        if !self.depends_on_timing(gravest) {
            return Some(gravest);
        }

        let effect = contrasts.find(|contrast| self.blamed(contrast).is_some());
        Some(effect.unwrap_or(gravest))
    }

    /// Without a difference for clients, `true` if some shift has one.
    pub fn heading_depends_on_timing(&self) -> bool {
        let mut shifted = self.shifted.iter().flatten();
        match self.heading() {
            Some(contrast) => self.depends_on_timing(contrast),
            None => shifted.any(|(_, outcomes)| outcomes.for_clients().next().is_some()),
        }
    }
}

pub(super) struct TimingCheck {
    scripts: [Scenario; 2],
    change: RunChange,
    /// The number of finished shifts.
    tried: usize,
    current: Option<Survey>,
    kept: Vec<(Span, ComparedOutcomes)>,
}

impl TimingCheck {
    pub(super) const fn new(scripts: [Scenario; 2], change: RunChange) -> Self {
        Self {
            scripts,
            change,
            tried: 0,
            current: None,
            kept: Vec::new(),
        }
    }

    /// Returns `None` until the survey of the `shown` runs has its outcomes, and the check has ended.
    pub(super) fn work(&mut self, shown: &Survey, deadline: &Deadline) -> Option<WeighedOutcomes> {
        let outcomes = shown.outcomes()?;
        loop {
            if let Some(shifted) = self.result() {
                return Some(WeighedOutcomes {
                    shown: outcomes.clone(),
                    shifted,
                });
            }

            self.work_one_slice(shown);
            if deadline.has_passed() {
                return None;
            }
        }
    }

    fn result(&self) -> Option<Result<Vec<(Span, ComparedOutcomes)>, UncheckedTiming>> {
        let mut steps = self.scripts.iter().flat_map(|script| &script.steps);
        let events = self.current.as_ref().map_or(0, Survey::events);

        if !steps.any(|step| step.verb.is_action()) {
            Some(Err(UncheckedTiming::NoActions))
        } else if events > EVENTS_MAX {
            Some(Err(UncheckedTiming::LongRun))
        } else if self.tried < SHIFTS.len() {
            None
        } else if self.kept.is_empty() {
            Some(Err(UncheckedTiming::NoShiftFits))
        } else {
            Some(Ok(self.kept.clone()))
        }
    }

    fn work_one_slice(&mut self, shown: &Survey) {
        let shift = SHIFTS[self.tried];
        let end = shown.end() + shift;
        let survey = self.current.get_or_insert_with(|| {
            let [first, second] = self.scripts.each_ref().map(|script| shifted(script, shift));
            Survey::new(&first, &second, self.change, end)
        });

        survey.work_one_slice(end);
        let Some(outcomes) = survey.outcomes() else {
            return;
        };

        if survey.repeats_experiment_of(shown) {
            self.kept.push((shift, outcomes.clone()));
        }
        self.current = None;
        self.tried += 1;
    }
}

/// Moves every time of the script: those of its steps, the ends of its loads and random faults, and its own end.
fn shifted(script: &Scenario, shift: Span) -> Scenario {
    let mut script = script.clone();
    script.until = script.until + shift;
    for step in &mut script.steps {
        step.move_to(step.at + shift);
    }
    script
}
