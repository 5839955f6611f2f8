//! The assignment to grade by, and its graded cards.

use std::rc::Rc;
use std::sync::Arc;

use flotilla_course as course;
use flotilla_grading::ModelAnswer;
use flotilla_simulator::scenario::Scenario;
use flotilla_simulator::scenario::lesson::{Card, Lesson, Placeholders, Task};
use flotilla_text::i18n::Lang;

pub struct Assignment {
    pub scenario: Arc<Scenario>,
    pub lesson: Arc<Lesson>,
    /// One for each graded card, also for a question or an exercise.
    pub tasks: Vec<HomeworkTask>,
    pub experiments: Vec<HomeworkTask>,
}

/// An item, by its position among the items of its kind.
#[derive(Clone, Copy)]
pub enum ItemPosition {
    Task(usize),
    Experiment(usize),
}

pub struct HomeworkTask {
    pub id: String,
    /// The position of its card in the lesson.
    pub place: usize,
    card: Card,
    names: Placeholders,
    clients: Vec<String>,
    models: Vec<ModelAnswer>,
}

impl HomeworkTask {
    fn of_card(scenario: &Arc<Scenario>, place: usize, card: &Card) -> Self {
        let card_scenario = scenario.of_card(card);
        let open = course::open(&card_scenario, card_scenario.seed, card);
        let task = Self {
            id: card.id.clone(),
            place,
            card: card.clone(),
            names: open.map(|open| open.names).unwrap_or_default(),
            clients: card_scenario.clients.clone(),
            models: Vec::new(),
        };
        task.with_models()
    }

    pub fn ask(&self, lang: Lang) -> String {
        match &self.card.task {
            Task::Do { ask, .. } | Task::Predict { ask, .. } | Task::Experiment { ask, .. } => {
                ask.say(lang, &self.names)
            }
            Task::Exercise { kind, .. } => kind.title(lang).to_owned(),
            Task::Look(_) | Task::Step(_) | Task::Puzzle(_) => String::new(),
        }
    }

    pub fn introduction(&self, lang: Lang) -> String {
        self.card.text.say(lang, &self.names)
    }

    /// The steps of an experiment, one on each line.
    pub fn steps(&self, lang: Lang) -> Option<String> {
        let Task::Experiment { steps, .. } = &self.card.task else {
            return None;
        };
        Some(steps.say(lang, &self.names))
    }

    /// Empty in the students' copy.
    pub fn model_answer(&self, lang: Lang) -> String {
        self.card.why.say(lang, &self.names)
    }

    /// `true` if the answer repeats the model answer, in one of the languages that the lecturer wrote.
    pub fn is_model_repeated_by(&self, answer: &str) -> bool {
        self.models.iter().any(|model| model.is_repeated_by(answer))
    }

    fn with_models(mut self) -> Self {
        for lang in Lang::ALL {
            if let Some(steps) = self.steps(lang)
                && self.card.why.0[lang as usize].is_some()
            {
                let given = [self.introduction(lang), steps, self.ask(lang)].join(" ");
                self.models
                    .push(ModelAnswer::new(&self.model_answer(lang), &given));
            }
        }
        self
    }

    /// The text of the answer that this reply to a question chooses.
    pub fn chosen(&self, reply: &str, lang: Lang) -> Option<String> {
        let Task::Predict { answers, .. } = &self.card.task else {
            return None;
        };
        let place = course::reply::choice(answers, reply)?;
        Some(answers[place].text.say(lang, &self.names))
    }

    /// The goal in its own words. `None` for a question or an exercise.
    pub fn goal(&self, lang: Lang) -> Option<String> {
        course::challenge::goal_text(&self.card, &self.clients, lang)
    }
}

impl Assignment {
    /// The assignment of a run, without the student's steps. `None` if it has no homework.
    pub(crate) fn of(run: &Scenario) -> Option<Rc<Self>> {
        let lesson = run.lesson.clone().filter(|lesson| lesson.has_homework())?;
        let mut scenario = run.clone();
        scenario.steps.retain(|step| !step.is_by_user());
        let scenario = Arc::new(scenario);

        let (experiments, tasks) = lesson
            .cards
            .iter()
            .enumerate()
            .filter(|(_, card)| card.is_handed_in())
            .map(|(place, card)| HomeworkTask::of_card(&scenario, place, card))
            .partition(|item| item.card.task.is_experiment());

        Some(Rc::new(Self {
            scenario,
            lesson,
            tasks,
            experiments,
        }))
    }

    /// The tasks and the experiments, in the order of the homework.
    pub fn items(&self) -> Vec<(&HomeworkTask, ItemPosition)> {
        let tasks = self.tasks.iter().zip((0..).map(ItemPosition::Task));
        let experiments = self
            .experiments
            .iter()
            .zip((0..).map(ItemPosition::Experiment));

        let mut items = Vec::from_iter(tasks.chain(experiments));
        items.sort_by_key(|(item, _)| item.place);
        items
    }
}
