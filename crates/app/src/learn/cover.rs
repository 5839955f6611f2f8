//! The still pictures with which the places open. Each is one moment of a real run.

use std::rc::Rc;
use std::sync::Arc;

use flotilla_course::{AnswerRun, CardMoment, FigureMoment, reseed};
use flotilla_explain::Run;
use flotilla_simulator::check::Violation;
use flotilla_simulator::scenario::lesson::{PicturePart, Show};
use flotilla_simulator::scenario::{Scenario, parse};

use super::reading::LessonState;
use crate::session::view::Scene;

#[derive(Clone)]
pub enum Cover {
    /// A lesson as the reader sees it before the first question or task, so the picture gives no answer away.
    Lesson(Arc<Scenario>),
    /// The moment of this lesson that shows an answer.
    Answer(Arc<Scenario>, AnswerRun),
    /// The text of a scenario, at its first violation or else at its end.
    Example(&'static str),
    Figure(FigureMoment),
}

impl PartialEq for Cover {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Lesson(one), Self::Lesson(other)) => Arc::ptr_eq(one, other),
            (Self::Example(one), Self::Example(other)) => one == other,
            (Self::Answer(_, one), Self::Answer(_, other)) => one == other,
            (Self::Figure(one), Self::Figure(other)) => one == other,
            (Self::Lesson(_) | Self::Answer(..) | Self::Example(_) | Self::Figure(_), _) => false,
        }
    }
}

pub struct CoverPicture {
    pub scene: Rc<Scene>,
    pub violation: Option<Violation>,
}

impl Cover {
    /// Simulates the run, so a page calls it after it has drawn everything else.
    pub fn picture(&self) -> Option<CoverPicture> {
        match self {
            Self::Lesson(written) => of_lesson(written),
            Self::Answer(written, run) => of_answer(written, run),
            Self::Example(text) => of_example(text),
            Self::Figure(moment) => of_figure(*moment),
        }
    }
}

fn of_lesson(written: &Scenario) -> Option<CoverPicture> {
    let dealt = Arc::new(reseed(written, *written.lesson.as_ref()?.seeds.start()));
    let lesson = dealt.lesson.clone()?;
    let card = lesson.cards.iter().find(|card| !card.is_caption)?;
    let dealt = dealt.of_card(card);
    let mut scene = Scene::still(&CardMoment::Opening.run(&dealt, dealt.seed, card)?);
    if !card.show.contains(&Show::Logs) {
        scene.hidden.insert(PicturePart::Trays);
    }
    scene.client = None;
    scene.flights.clear();
    for chip in scene
        .servers
        .iter_mut()
        .flat_map(|server| &mut server.chips)
    {
        chip.differs = false;
    }
    Some(CoverPicture {
        scene: Rc::new(scene),
        violation: None,
    })
}

fn of_answer(written: &Arc<Scenario>, shown: &AnswerRun) -> Option<CoverPicture> {
    let card = LessonState::of_answer(written.clone(), shown)?;
    let run = shown.moment.run(&card.dealt, card.run.seed, card.card())?;
    Some(CoverPicture {
        scene: Rc::new(Scene::still(&run)),
        violation: None,
    })
}

fn of_example(text: &str) -> Option<CoverPicture> {
    let scenario = Arc::new(parse(text).ok()?);
    let mut run = Run::of(scenario.clone());
    run.run_to_end();

    // The picture shows the first violation, or else the end.
    let violation = run.monitor().violations().first().cloned();
    if let Some(violation) = &violation {
        run = Run::of(scenario.clone());
        run.run_to(violation.at);
    }

    let suspects = violation
        .as_ref()
        .map(|violation| violation.detail.suspects());
    let mut scene = Scene::still_with(&run, suspects.unwrap_or_default());
    scene.client = None;
    scene.flights.clear();
    Some(CoverPicture {
        scene: Rc::new(scene),
        violation,
    })
}

fn of_figure(moment: FigureMoment) -> Option<CoverPicture> {
    let (run, look) = moment.open()?;
    let mut scene = Scene::still(&run);
    scene.simplify(&look);
    Some(CoverPicture {
        scene: Rc::new(scene),
        violation: None,
    })
}
