//! A verdict, with the stops and the pictures of its run.

use std::rc::Rc;

use flotilla_explain::Run;
use flotilla_rules::{Demonstration, DemonstrationStop, Judgement, RuleVerdict};
use flotilla_simulator::check::Suspects;
use flotilla_simulator::scenario::Scenario;
use flotilla_text::i18n::{Lang, labelled, paragraph, say};
use flotilla_timeline::share::{Presentation, SharedRun, Stop};
use flotilla_timeline::{BranchId, Moment};

use crate::session::told_violation;
use crate::session::view::Scene;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PredictedVerdict {
    Unsafe,
    Stuck,
    Harmless,
}

impl PredictedVerdict {
    pub const ALL: [Self; 3] = [Self::Unsafe, Self::Stuck, Self::Harmless];

    /// `None` if a search has left the question open.
    pub fn is_right(self, judgement: &Judgement) -> Option<bool> {
        match judgement.verdict {
            RuleVerdict::Unsafe(_) => Some(self == Self::Unsafe),
            RuleVerdict::Stuck if judgement.is_certain() => Some(self == Self::Stuck),
            RuleVerdict::Stuck => (self == Self::Harmless).then_some(false),
            RuleVerdict::Harmless => Some(self == Self::Harmless),
            RuleVerdict::NothingFound => None,
        }
    }
}

pub struct JudgedRules {
    pub judgement: Judgement,
    /// Empty without a run.
    pub stops: Vec<DemonstrationStop>,
    /// The end of the run.
    pub harm: Option<Rc<Scene>>,
}

impl JudgedRules {
    pub(super) fn new(judgement: Judgement) -> Self {
        let demonstration = judgement.demonstration.as_ref();
        let stops = demonstration.map_or_else(Vec::new, Demonstration::stops);
        Self {
            harm: demonstration
                .zip(stops.last())
                .map(|(shown, last)| scene_at(shown, last)),
            stops,
            judgement,
        }
    }

    /// The changed run as a presentation, with a caption at each stop.
    pub(crate) fn presentation(&self, title: String, lang: Lang) -> Option<SharedRun> {
        let demonstration = self.judgement.demonstration.as_ref()?;
        let mut run = start(demonstration);
        let with_caption = |(number, stop): (usize, &DemonstrationStop)| {
            run.run_to(stop.at);
            let step = say!(lang, "Step {number}", number);
            let mut caption = labelled(&step, &demonstration.summary(stop, lang), lang);
            let fork = demonstration.fork.as_ref();
            if let Some(line) = fork.and_then(|fork| fork.twin.first())
                && demonstration.forks_at(stop)
            {
                let instead = labelled(&say!(lang, "With Raft's rules"), &line.say(lang), lang);
                caption = paragraph([caption, instead], lang);
            }
            Stop {
                branch: BranchId(0),
                at: Moment::of(&run),
                caption,
            }
        };

        Some(SharedRun {
            presentation: Some(Presentation {
                title,
                stops: (1..).zip(&self.stops).map(with_caption).collect(),
                ..Presentation::default()
            }),
            ..SharedRun::of(Scenario::clone(&demonstration.changed.scenario))
        })
    }
}

fn start(demonstration: &Demonstration) -> Run {
    let scenario = &demonstration.changed.scenario;
    Run::of(scenario.clone())
}

fn scene_at(demonstration: &Demonstration, stop: &DemonstrationStop) -> Rc<Scene> {
    let mut run = start(demonstration);
    run.run_to(stop.at);
    let suspects = told_violation(run.monitor().violations())
        .map_or_else(Suspects::default, |violation| violation.detail.suspects());

    let mut scene = Scene::still_with(&run, suspects);
    scene.client = None;
    scene.flights.clear();
    Rc::new(scene)
}
