//! Compares the work of two students on one task. Honest students choose the same steps, because everybody has the same
//! cluster. They also hit the same times, because times follow the frames of the screen. So only a long series that
//! agrees in both counts.

use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher};

use flotilla_raft::Span;
use flotilla_simulator::scenario::Step;
use flotilla_text::i18n::{Lang, list, say};

use super::Graded;

/// The number of different steps in a series. If two people hit the same frame once in ten tries, they agree in all
/// its pauses once in a hundred million.
const SERIES: usize = 9;
/// People who write a file choose multiples of this.
const ROUND: Span = Span::from_millis(10);
/// Only the last steps before the goal are compared.
const MAX_COMPARED: usize = 200;

/// A hash of a task and of a series in it.
pub(super) type Fingerprint = u64;

/// The equal steps of two runs, as the first run has them.
#[derive(Clone, PartialEq, Debug)]
pub enum Similarity {
    /// The steps are the same number of microseconds apart in both runs.
    Timing(Vec<Step>),
    /// The steps follow each other in both runs. Honest students cause that, so [`similarity`] never returns it.
    Order(Vec<Step>),
}

impl Similarity {
    pub(crate) fn say(&self, lang: Lang) -> String {
        let (Self::Timing(all) | Self::Order(all)) = self;
        let named = all.iter().take(3);
        let named =
            named.map(|step| say!(lang, "{step} at {time}", step = step.verb, time = step.at));
        let more = (all.len() > 3).then(|| "…".to_owned());
        let count = all.len();
        let steps = list(named.chain(more), lang);
        match self {
            Self::Timing(_) => say!(
                lang,
                "One step has the same timing, to the microsecond: {steps}."
                    | "{count} steps have the same timing, to the microsecond: {steps}." for count,
                count,
                steps
            ),
            Self::Order(_) => say!(
                lang,
                "One step is in the same order: {steps}." | "{count} steps are in the same order: {steps}." for count,
                count,
                steps
            ),
        }
    }
}

impl fmt::Display for Similarity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.say(Lang::default()))
    }
}

/// The steps that two results of the same task share, if that is surprising. It is a hint of copied work, not a proof.
pub fn similarity(one: &Graded, other: &Graded) -> Option<Similarity> {
    let others = fingerprints(other);
    let steps = different_steps(one);
    let series = steps
        .windows(SERIES)
        .find(|series| fingerprint(one, series).is_some_and(|hash| others.contains(&hash)));
    let series = series?.iter().copied().cloned();
    Some(Similarity::Timing(series.collect()))
}

/// Two results are similar if they share one of these.
pub(super) fn fingerprints(graded: &Graded) -> Vec<Fingerprint> {
    let steps = different_steps(graded);
    let series = steps.windows(SERIES);
    series
        .filter_map(|series| fingerprint(graded, series))
        .collect()
}

/// The student's steps until the goal was reached. Reads, writes and repeated steps do not count: one button or a held
/// key makes the same series for everybody.
fn different_steps(graded: &Graded) -> Vec<&Step> {
    let steps: Vec<_> = graded
        .run
        .steps
        .iter()
        .filter(|step| step.is_by_user() && graded.reached.is_none_or(|at| step.at <= at))
        .collect();
    let mut kept: Vec<&Step> = Vec::new();
    for &step in &steps[steps.len().saturating_sub(MAX_COMPARED)..] {
        let is_repeated = kept.iter().any(|earlier| earlier.verb == step.verb);
        if !is_repeated && step.verb.operation().is_none() {
            kept.push(step);
        }
    }
    kept
}

/// `None` if a time in the series says nothing. Everybody who goes from event to event stops at the same times, and a
/// pause of zero is round, too. Only pauses count, because steps that somebody adds before a copy may delay all of it.
fn fingerprint(graded: &Graded, series: &[&Step]) -> Option<Fingerprint> {
    let mut hasher = DefaultHasher::new();
    (&graded.card, series[0].verb.to_string()).hash(&mut hasher);
    for (before, step) in series.iter().zip(&series[1..]) {
        let pause = step.at.since(before.at).0;
        if step.after_events > 0 || pause.is_multiple_of(ROUND.0) {
            return None;
        }
        (pause, step.verb.to_string()).hash(&mut hasher);
    }
    Some(hasher.finish())
}
