//! Divides a demonstration into the pieces that a reader watches one at a time.

use flotilla_explain::narration::Sentence;
use flotilla_explain::wording::Line;
use flotilla_raft::Time;
use flotilla_simulator::check::{Guarantee, Property};
use flotilla_text::i18n::{Lang, list, paragraph, say};

use crate::demonstration::Demonstration;
use crate::story::StepCaption;

/// A moment at which both runs wait for the reader, with all that has happened since the previous one.
#[derive(Clone, PartialEq, Debug)]
pub struct DemonstrationStop {
    pub at: Time,
    /// They have no lines.
    steps: Vec<StepCaption>,
    pub changed: Vec<(Time, Sentence)>,
    pub twin: Vec<(Time, Sentence)>,
}

impl DemonstrationStop {
    /// The steps as a label. `None` if the runs only go on.
    pub fn label(&self, lang: Lang) -> Option<String> {
        let labels = self.steps.iter().map(|step| step.label(lang));
        (!self.steps.is_empty()).then(|| list(labels, lang))
    }

    /// The times at which something happens, in order. The last one is that of the stop.
    pub fn times(&self) -> Vec<Time> {
        let lines = self.changed.iter().chain(&self.twin).map(|&(at, _)| at);
        let steps = self.steps.iter().map(|step| step.at);
        in_order(lines.chain(steps).chain([self.at]))
    }
}

impl Demonstration {
    /// There is a stop at the start, after the effects of each step, at the fork, and at the ending.
    pub fn stops(&self) -> Vec<DemonstrationStop> {
        let mut stops = Vec::new();
        let mut previous = None;
        for at in self.stop_times() {
            stops.push(self.stop_at(at, previous));
            previous = Some(at);
        }
        stops
    }

    fn stop_times(&self) -> Vec<Time> {
        let ending = self.changed.ending.as_ref();
        let end = ending.map_or(self.changed.scenario.until, |ending| ending.at);
        let fork = self.fork.as_ref().map(|fork| fork.at);

        let pairs = self.changed.captions.windows(2);
        let effects = pairs.map(|pair| self.last_effect(&pair[0], &pair[1]));
        in_order(effects.chain(fork).chain([Time::ZERO, end]))
    }

    /// The time of the last line that either run has between the two steps, or else that of `step`.
    fn last_effect(&self, step: &StepCaption, next: &StepCaption) -> Time {
        let lines = self.changed.lines().chain(self.twin.lines());
        let before_next = lines.map(|&(at, _)| at).filter(|&at| at < next.at);
        before_next.fold(step.at, Time::max)
    }

    fn stop_at(&self, at: Time, previous: Option<Time>) -> DemonstrationStop {
        let is_within = |time: Time| previous.is_none_or(|previous| previous < time) && time <= at;

        let mut steps = Vec::new();
        for caption in &self.changed.captions {
            if is_within(caption.at) {
                steps.push(StepCaption::without_lines(caption.at, caption.step.clone()));
            }
        }
        // A first stop without steps says that the run starts.
        if previous.is_none() && steps.is_empty() {
            steps.push(StepCaption::without_lines(at, None));
        }

        let changed = self.changed.lines().filter(|(time, _)| is_within(*time));
        let twin = self.twin.lines().filter(|(time, _)| is_within(*time));
        DemonstrationStop {
            at,
            steps,
            changed: changed.cloned().collect(),
            twin: twin.cloned().collect(),
        }
    }

    pub fn forks_at(&self, stop: &DemonstrationStop) -> bool {
        self.fork.as_ref().is_some_and(|fork| fork.at == stop.at)
    }

    /// Tells a stop of the changed run in one or two sentences.
    pub fn summary(&self, stop: &DemonstrationStop, lang: Lang) -> String {
        let ending = self.changed.ending.as_ref();
        if let Some(ending) = ending.filter(|ending| ending.at == stop.at) {
            return ending.detail.get(lang);
        }

        let line = match &self.fork {
            Some(fork) if self.forks_at(stop) => fork.changed.first(),
            _ => None,
        };
        let line = line.or_else(|| most_telling(stop.changed.iter().map(|(_, line)| line)));
        match (stop.label(lang), line) {
            (Some(steps), line) => {
                let event = line.map(|line| line.say(lang));
                paragraph(
                    [say!(lang, "{steps}.", steps)].into_iter().chain(event),
                    lang,
                )
            }
            (None, Some(line)) => line.say(lang),
            (None, None) => say!(lang, "Nothing changes."),
        }
    }

    /// Tells what Raft's rules do instead, and how their run ends.
    pub fn contrast(&self, lang: Lang) -> String {
        let instead = self.twin_instead(lang);
        paragraph(instead.into_iter().chain([self.twin_ending(lang)]), lang)
    }

    /// Tells the progress that a stuck run misses, or else what the twin does at the fork.
    fn twin_instead(&self, lang: Lang) -> Option<String> {
        let fork = self.fork.as_ref()?;

        let liveness = Guarantee::Property(Property::Liveness);
        let ending = self.changed.ending.as_ref();
        let is_stuck = ending.is_some_and(|ending| ending.violated == liveness);
        if is_stuck {
            let lines = self.twin.lines().map(|(_, line)| line);
            let only_in_twin =
                lines.filter(|&line| self.changed.lines().all(|(_, other)| other != line));
            if let Some(progress) = most_telling(only_in_twin) {
                return Some(progress.say(lang));
            }
        }

        match fork.twin.first() {
            Some(line) => Some(line.say(lang)),
            None => Some(omission(fork.changed.first()?, lang)),
        }
    }

    pub fn twin_ending(&self, lang: Lang) -> String {
        match &self.twin.ending {
            Some(ending) => ending.say(lang),
            None => say!(lang, "The run ends without a violation."),
        }
    }
}

/// Says that the twin does not do what the changed run does at the fork. A quoted deed would read as if it happened.
pub fn omission(deed: &Sentence, lang: Lang) -> String {
    match *deed {
        Sentence::Line(Line::Deletes(server, first)) => say!(
            lang,
            "{server} keeps its entry {first} at that moment.",
            server,
            first
        ),
        Sentence::Line(Line::Declares(server, index)) => say!(
            lang,
            "{server} does not declare entry {index} committed at that moment.",
            server,
            index
        ),
        Sentence::Line(Line::Applies(server, index, _)) => say!(
            lang,
            "{server} does not apply entry {index} at that moment.",
            server,
            index
        ),
        Sentence::Line(Line::HasNoVote(server, _)) => {
            say!(lang, "{server} does not clear its vote.", server)
        }
        Sentence::Line(
            Line::CountsAgain(server, voter)
            | Line::CountsOtherTerm(server, voter, _)
            | Line::CountsMissingCopy(server, voter, _),
        ) => {
            say!(
                lang,
                "{server} does not count {voter} at that moment.",
                server,
                voter
            )
        }
        Sentence::Line(Line::RecordedLeader(server, _)) => say!(
            lang,
            "{server} does not become leader at that moment.",
            server
        ),
        _ => say!(
            lang,
            "The servers leave out the step that the changed rule makes them take."
        ),
    }
}

fn in_order(times: impl Iterator<Item = Time>) -> Vec<Time> {
    let mut times = Vec::from_iter(times);
    times.sort();
    times.dedup();
    times
}

/// The last of the lines that matter most.
fn most_telling<'a>(lines: impl Iterator<Item = &'a Sentence>) -> Option<&'a Sentence> {
    lines.max_by_key(|line| {
        (
            milestone(line),
            !matches!(line, Sentence::Line(Line::Applies(..))),
        )
    })
}

/// Ranks the progress of the cluster: an election, a commit, and a client's result. `None` for other lines.
fn milestone(line: &Sentence) -> Option<usize> {
    match line {
        Sentence::Line(Line::RecordedLeader(..)) => Some(0),
        Sentence::Line(Line::Declares(..)) => Some(1),
        Sentence::Line(Line::Confirmed(..))
        | Sentence::Line(Line::Reads(..) | Line::ReadsNothing(..)) => Some(2),
        _ => None,
    }
}
