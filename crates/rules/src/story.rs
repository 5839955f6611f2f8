//! Tells a run step by step, up to its violation.

use std::sync::Arc;

use flotilla_explain::narration::{DeedReporter, Sentence};
use flotilla_explain::wording::Line;
use flotilla_raft::Time;
use flotilla_search::hunt::{declared_harm, harm};
use flotilla_simulator::check::{Guarantee, Linearizability, Property, Violation};
use flotilla_simulator::scenario::{Advance, BareRun, NodeSelector, RunState, Scenario, Verb};
use flotilla_text::i18n::{Lang, Translated, paragraph, say};

/// A caption omits a line that is among this many lines before it, such as the rejection of each heartbeat.
const REPETITION_WINDOW: usize = 32;

/// A run in words.
#[derive(Clone, PartialEq, Debug)]
pub struct Story {
    /// The run itself, with its seed.
    pub scenario: Arc<Scenario>,
    /// One for each step before the ending, and one before them if something happens before the first step.
    pub captions: Vec<StepCaption>,
    /// `None` if the run violates nothing.
    pub ending: Option<StoryEnding>,
}

/// A step, and what happens until the next one.
#[derive(Clone, PartialEq, Debug)]
pub struct StepCaption {
    pub at: Time,
    /// `None` for the start of the run.
    pub step: Option<Verb>,
    pub lines: Vec<(Time, Sentence)>,
}

/// The run's harm if it has one, and else its first violation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryEnding {
    pub at: Time,
    pub violated: Guarantee,
    pub detail: Translated,
    /// The number of the last event before the violation was noticed.
    event: u64,
}

impl Story {
    /// Runs the scenario of a finished run again, and tells it.
    pub fn of(run: &RunState) -> Self {
        let seed = run.world().seed();
        let scenario = Arc::new(Scenario {
            seed,
            ..run.scenario().clone()
        });
        let ending = StoryEnding::of(run);
        let last_event = ending
            .as_ref()
            .map_or(run.world().events(), |ending| ending.event);

        let mut again = BareRun::new(scenario.clone(), seed);
        let mut reporter = DeedReporter::default();
        let mut captions = Vec::new();
        let mut caption = StepCaption::without_lines(Time::ZERO, None);
        while again.world().events() < last_event {
            let taken = again.steps_taken();
            match again.advance(scenario.until) {
                Advance::Idle => break,
                // An expectation, or a step that was impossible.
                Advance::Script => continue,
                Advance::Event => {}
            }

            let at = again.world().now();
            if again.steps_taken() > taken {
                let step = Some(scenario.steps[taken].verb.clone());
                captions.push(caption);
                caption = StepCaption::without_lines(at, step);
            }
            for line in reporter.report(again.world()) {
                caption.add(at, line);
            }
        }

        captions.push(caption);
        captions.retain(|caption| caption.step.is_some() || !caption.lines.is_empty());
        Self {
            scenario,
            captions,
            ending,
        }
    }

    /// The lines of all captions, in order.
    pub fn lines(&self) -> impl Iterator<Item = &(Time, Sentence)> {
        self.captions.iter().flat_map(|caption| &caption.lines)
    }
}

impl StepCaption {
    pub(crate) const fn without_lines(at: Time, step: Option<Verb>) -> Self {
        Self {
            at,
            step,
            lines: Vec::new(),
        }
    }

    /// The step as a label: `crash S1`, `write x=1 (sent to S2)`.
    pub fn label(&self, lang: Lang) -> String {
        match &self.step {
            None => say!(lang, "the run starts"),
            Some(
                verb @ Verb::Operation {
                    node: Some(NodeSelector::Node(leader)),
                    ..
                },
            ) => {
                say!(
                    lang,
                    "{change} (sent to {leader})",
                    change = verb.text(lang),
                    leader
                )
            }
            Some(verb) => verb.text(lang),
        }
    }

    fn add(&mut self, at: Time, line: Sentence) {
        // A log can return to an earlier content, and that is news.
        let may_repeat = matches!(
            line,
            Sentence::Line(Line::HasLog(..) | Line::HasEmptyLog(_) | Line::Deletes(..))
        );
        let mut recent = self.lines.iter().rev().take(REPETITION_WINDOW);
        if may_repeat || recent.all(|(_, earlier)| *earlier != line) {
            self.lines.push((at, line));
        }
    }
}

impl StoryEnding {
    /// Returns `None` if the run has violated nothing so far.
    pub fn of(run: &RunState) -> Option<Self> {
        let monitor = run.monitor();
        let violation = match declared_harm(run).or_else(|| harm(run)) {
            Some(Guarantee::Property(property)) => monitor
                .declared_violations()
                .chain(monitor.violations())
                .find(|violation| violation.property == property)?,
            Some(Guarantee::Linearizability) => return Self::wrong_result(run),
            None => monitor.violations().first()?,
        };

        let sequel = sequel(violation.property, run);
        let details = Vec::from_iter(
            [violation]
                .into_iter()
                .chain(sequel)
                .map(|told| told.detail.clone()),
        );
        let last = sequel.unwrap_or(violation);
        Some(Self {
            at: last.at,
            violated: Guarantee::Property(violation.property),
            detail: Translated::new(move |lang| {
                paragraph(details.iter().map(|detail| detail.say(lang)), lang)
            }),
            event: last.event,
        })
    }

    fn wrong_result(run: &RunState) -> Option<Self> {
        let Linearizability::Broken(broken) = run.monitor().linearizability() else {
            return None;
        };
        let detail = broken.detail.clone();
        Some(Self {
            at: broken.at,
            violated: Guarantee::Linearizability,
            detail: Translated::new(move |lang| detail.say(lang)),
            event: broken.event,
        })
    }

    /// Names the violation, and tells a property of Raft from a check of the simulator.
    pub fn say(&self, lang: Lang) -> String {
        let detail = self.detail.get(lang);
        let sentences = match self.violated {
            Guarantee::Linearizability => vec![say!(lang, "A client gets a wrong result."), detail],
            Guarantee::Property(Property::Liveness) => {
                vec![say!(lang, "The cluster is stuck."), detail]
            }
            Guarantee::Property(property) if property.is_in_figure_3() => {
                vec![
                    say!(
                        lang,
                        "{property} is violated.",
                        property = property.title(lang)
                    ),
                    detail,
                ]
            }
            Guarantee::Property(property) => vec![
                say!(
                    lang,
                    "The simulator's check “{property}” fails.",
                    property = property.title(lang)
                ),
                detail,
                say!(lang, "This run violates no property of Figure 3."),
            ],
        };
        paragraph(sentences, lang)
    }
}

/// The later violation that a story also tells. A leader's deletion does its damage when the index is used again, or
/// when the next leader lacks the entry.
pub(crate) fn sequel(first: Property, run: &RunState) -> Option<&Violation> {
    if first != Property::LeaderAppendOnly {
        return None;
    }
    let mut violations = run.monitor().violations().iter();
    violations.find(|violation| {
        matches!(
            violation.property,
            Property::LogMatching | Property::LeaderCompleteness
        )
    })
}
