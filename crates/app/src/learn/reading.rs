//! The open card, the reader's answer to it, and the run that shows the answer.

use std::rc::Rc;
use std::sync::Arc;

use flotilla_course::challenge::{Prevention, achieved_any, fewest_actions};
use flotilla_course::draft::ReadyWorksheet;
use flotilla_course::{
    AnswerRun, OpenCard, open, play_what_if, reached, reseed, settle, solve, students_copy,
};
use flotilla_explain::Run;
use flotilla_raft::{LogIndex, NodeId, Payload, Time};
use flotilla_simulator::scenario::lesson::{Answer, Card, Lesson, Phrase, PicturePart, Show, Task};
use flotilla_simulator::scenario::{Fact, NodeSelector, Scenario, Verb, verb_name};
use flotilla_simulator::sim::World;
use flotilla_simulator::sim::kv::ClientId;
use flotilla_text::i18n::Lang;
use flotilla_timeline::Moment;
use flotilla_timeline::share::SharedRun;

use super::attack::StepState;
use super::progress::key;
use crate::route::CardRoute;
use crate::session::act::{CardRun, ChallengeMode, needs_client};
use crate::session::selection::Selection;

#[derive(Clone)]
pub struct LessonState {
    /// The scenario as its author wrote it.
    pub written: Arc<Scenario>,
    /// The card's scenario with the servers shuffled for the seed, and the students' copy of the lesson.
    pub dealt: Arc<Scenario>,
    pub lesson: Arc<Lesson>,
    /// The seed of the lesson. A card with its own scenario runs with another.
    pub(super) seed: u64,
    /// The index of the card in the lesson.
    pub place: usize,
    /// The lesson came from a file or a link, not from the course.
    pub is_custom: bool,
    pub(super) open: Rc<OpenCard>,
    /// The run to show: the card's own, its solution, or its *What if*.
    pub run: Rc<CardRun>,
    /// The time at which `run` shows the outcome. `None` until the reader answers or lets the page show it.
    pub until: Option<Time>,
    pub choice: Option<Choice>,
    /// The index of the right answer, once the reader has chosen.
    pub right: Option<usize>,
    pub is_what_if: bool,
    /// The reader has tried a puzzle to its end, or has asked for its conclusion.
    pub is_concluded: bool,
    /// The reader has come from the search or a recap to watch the run. That changes no progress.
    pub(super) is_watched: bool,
    pub step: StepState,
    /// Number of hints given.
    pub hints: usize,
    /// The fewest actions that are known to solve a challenge.
    pub fewest: Option<usize>,
    /// The reader's attempt from before the task got another start. It can go on only in the lab.
    pub earlier_attempt: Option<Rc<SharedRun>>,
    /// Present while a challenge shows the reader's actions under Raft's rules.
    pub prevention: Option<Rc<Prevention>>,
    /// Turns the order of the answers.
    pub(super) rotation: u64,
}

/// The reader's response to a question.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Choice {
    /// The index of the chosen answer.
    Answer(usize),
    NotSure,
    /// The reader only reads, so the question does not return.
    ShowMe,
}

/// The effect of the card's main button. Nobody passes a question or a task without seeing its answer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum NextAction {
    /// Plays the answer.
    Show,
    /// Jumps to the end of the playing run.
    Skip,
    /// Plays on from the failure of a claim to its harm.
    Harm,
    /// Plays the actions that solved a challenge under Raft's rules.
    Prevent,
    /// Opens the next card.
    Next,
    /// Opens the next card after homework that is not done. The page must not show its answer.
    Leave,
}

/// The time up to which the card plays without the reader.
pub(super) fn own_end(open: &OpenCard, card: &Card) -> Option<Time> {
    let condition = match &card.task {
        Task::Look(until) => until.as_ref()?,
        Task::Step(step) => step.until.as_ref()?,
        Task::Predict { .. }
        | Task::Do { .. }
        | Task::Exercise { .. }
        | Task::Puzzle(_)
        | Task::Experiment { .. } => {
            return None;
        }
    };
    let mut run = open.run.clone();
    reached(&mut run, condition);
    Some(run.world().now())
}

impl LessonState {
    /// Fails if the card does not open with this seed.
    pub(super) fn new(
        written: Arc<Scenario>,
        seed: u64,
        place: usize,
        is_custom: bool,
    ) -> Result<Self, String> {
        let dealt = Arc::new(students_copy(&reseed(&written, seed))?);
        let lesson = dealt.lesson.clone().ok_or("this is no lesson")?;
        let card = &lesson.cards[place];

        let dealt = dealt.of_card(card);
        let open = Rc::new(open(&dealt, dealt.seed, card)?);
        let until = own_end(&open, card);
        let fewest = if card.is_challenge {
            fewest_actions(&open.run, card)
        } else {
            None
        };

        Ok(Self {
            run: Rc::new(CardRun::new(&open.run, card)),
            fewest,
            earlier_attempt: None,
            prevention: None,
            is_concluded: false,
            rotation: seed,
            seed,
            written,
            dealt,
            lesson,
            place,
            is_custom,
            open,
            until,
            choice: None,
            right: None,
            is_what_if: false,
            is_watched: false,
            step: StepState::default(),
            hints: 0,
        })
    }

    /// Takes the lesson's first seed, so that the picture of an answer and its run agree.
    pub(super) fn of_answer(written: Arc<Scenario>, run: &AnswerRun) -> Option<Self> {
        let lesson = written.lesson.clone()?;
        let place = lesson.cards.iter().position(|card| card.id == run.card)?;
        Self::new(written, *lesson.seeds.start(), place, false).ok()
    }

    pub fn card(&self) -> &Card {
        &self.lesson.cards[self.place]
    }

    /// The run at the opening of the card.
    pub fn opening(&self) -> &Run {
        &self.open.run
    }

    /// `true` for a caption, and for a task that has no `text` and hides the ribbon.
    pub fn is_in_story(&self) -> bool {
        let card = self.card();
        let is_bare = card.text.is_empty() && card.picture.hidden.has(PicturePart::Ribbon);
        card.is_caption || is_bare && self.run.goal.is_some() && !card.task.is_homework()
    }

    /// `true` if the next card goes on from the moment at which this task reaches its goal.
    pub(super) fn precedes_caption(&self) -> bool {
        let next = self.lesson.cards.get(self.place + 1);
        next.is_some_and(|next| next.is_caption)
    }

    /// The hints that the reader has asked for.
    pub fn given_hints(&self) -> &[Phrase] {
        let Task::Do { hints, .. } = &self.card().task else {
            return &[];
        };
        &hints[..self.hints.min(hints.len())]
    }

    /// `true` if the author points at the logs with `show`, `entry` or `variables`.
    pub fn asks_for_logs(&self) -> bool {
        let card = self.card();
        let has_entry = matches!(card.select, Some((_, Some(_))));
        card.show.contains(&Show::Logs) || has_entry || !card.picture.variables.is_empty()
    }

    /// `true` for a question or a task whose logs have nothing to tell. They open equal and with nothing but no-ops, nobody
    /// writes, and the card is not about them.
    pub(super) fn has_idle_logs(&self) -> bool {
        let card = self.card();
        let has_asked = matches!(card.task, Task::Predict { .. } | Task::Do { .. });
        let mut facts = self.run.goals.iter().flat_map(|goal| &goal.items);
        let is_goal =
            facts.any(|item| matches!(item.fact, Fact::Log(_) | Fact::Entry(_) | Fact::Commit(_)));

        has_asked
            && !is_goal
            && !self.asks_for_logs()
            && !needs_client(self.opening().script(), card)
            && have_equal_no_ops(self.opening().world())
    }

    /// The key of the card in the progress.
    pub fn key(&self) -> String {
        key(&self.lesson.id, &self.card().id)
    }

    pub fn route(&self) -> CardRoute {
        CardRoute {
            lesson: self.lesson.id.clone(),
            card: self.card().id.clone(),
            is_custom: self.is_custom,
        }
    }

    /// A text of the card, with placeholders such as `{leader}` filled in.
    pub fn say(&self, phrase: &Phrase, lang: Lang) -> String {
        phrase.say(lang, &self.open.names)
    }

    /// Empty unless the card is a question.
    pub fn answers(&self) -> &[Answer] {
        match &self.card().task {
            Task::Predict { answers, .. } => answers,
            _ => &[],
        }
    }

    /// The indices of the answers in their shown order. It varies with the seed, and in homework with the student, so
    /// nobody learns a position by heart.
    pub fn order(&self) -> Vec<usize> {
        let answers = self.answers();
        let mut order = Vec::from_iter(0..answers.len());
        order.sort_by_key(|&place| match answers[place].node {
            Some(node) => usize::from(node.number()),
            None => ((place as u64).wrapping_add(self.rotation) % answers.len() as u64) as usize,
        });
        order
    }

    /// The answer that a click on this node gives, while the question is open.
    pub(super) fn answer_of(&self, node: NodeId) -> Option<usize> {
        let mut answers = self.answers().iter();
        answers.position(|answer| self.choice.is_none() && answer.node == Some(node))
    }

    /// `true` for a worksheet under *Learn*, which nobody hands in.
    pub fn is_practice(&self) -> bool {
        ReadyWorksheet::with_practice_id(&self.lesson.id).is_some()
    }

    /// `true` for a question that counts, until it is answered. Its run stands still, because it would tell the answer.
    pub fn awaits_graded_answer(&self) -> bool {
        self.card().is_graded() && !self.answers().is_empty() && self.choice.is_none()
    }

    /// `true` if *Why?* cannot give anything away: in a challenge without points, and once such a card has shown its answer.
    pub(crate) fn offers_why(&self, onward: NextAction) -> bool {
        let card = self.card();
        let has_asked = matches!(card.task, Task::Predict { .. } | Task::Do { .. });
        let is_answered = has_asked && onward == NextAction::Next && !self.is_in_story();
        !card.is_graded() && (card.is_challenge || is_answered)
    }

    pub fn chosen(&self) -> Option<usize> {
        match self.choice? {
            Choice::Answer(place) => Some(place),
            Choice::NotSure | Choice::ShowMe => None,
        }
    }

    pub fn is_right(&self) -> bool {
        self.right.is_some() && self.chosen() == self.right
    }

    /// The server or entry that the card selects when it opens.
    pub(super) fn selection(&self) -> Option<Selection> {
        let (who, index) = self.card().select?;
        let node = match who {
            NodeSelector::Node(id) => id,
            NodeSelector::Leader => self.open.run.world().leader()?,
            NodeSelector::Follower => return None,
        };
        Some(
            index.map_or(Selection::Node(node), |index| Selection::Entry {
                node,
                index,
            }),
        )
    }

    /// `is_done`: the run has reached the goal of the task, or the exercise is answered.
    pub(super) fn onward(&self, now: Time, is_done: bool) -> NextAction {
        match (self.until, &self.card().task) {
            _ if self.card().is_caption => NextAction::Next,
            (_, Task::Step(_)) => self.onward_in_step(now),
            (Some(until), _) if now < until => NextAction::Skip,
            // The last actions of a solution may take no time.
            (Some(_), _) if self.card().is_challenge && self.prevention.is_none() && !is_done => {
                NextAction::Skip
            }
            (_, _) if is_done && self.breaks_rule() && self.prevention.is_none() => {
                NextAction::Prevent
            }
            (None, _) if !is_done && self.card().is_graded() => NextAction::Leave,
            (None, Task::Predict { .. }) => NextAction::Show,
            (None, Task::Puzzle(_)) if !self.is_concluded => NextAction::Show,
            (None, Task::Do { .. }) if !is_done => NextAction::Show,
            _ => NextAction::Next,
        }
    }

    /// Continues a task with the reader's steps in `attempt`, up to the first forbidden one. The lecturer may have
    /// corrected the lesson since. Returns the run and its time, or `None` if that is no attempt at this card.
    pub(super) fn resume(&self, attempt: &Scenario, mut now: Time) -> Option<(CardRun, Time)> {
        let mut script = Scenario::clone(self.open.run.script());
        let acts = attempt.steps.iter().filter(|step| step.is_by_user());

        let is_same_cluster =
            attempt.seed == script.seed && attempt.config.nodes == script.config.nodes;
        let is_kept = self.card().task.is_homework() || self.card().is_challenge;
        if !is_kept || !is_same_cluster || acts.clone().any(|step| step.at < self.run.at.at) {
            return None;
        }
        if !self.is_custom && !have_same_start(attempt, &script) {
            return None;
        }

        for step in acts {
            // The course grades nobody, so an attempt keeps the verbs of the page that it began in.
            if self.is_custom && !self.run.may.allows(verb_name(&step.verb, &attempt.clients)) {
                now = now.min(step.at);
                break;
            }
            let mut step = step.clone();
            // The attempt may number its clients differently from the lesson.
            if let Verb::Operation { client, .. } = &mut step.verb {
                let name = &attempt.clients[client.0 as usize];
                if !script.clients.contains(name) {
                    script.clients.push(name.clone());
                }
                let place = script.clients.iter().position(|other| other == name)?;
                *client = ClientId(place as u32);
            }
            script.steps.push(step);
        }
        script.until = script.until.max(attempt.until);
        let mut run = CardRun::clone(&self.run);
        run.script = Arc::new(script);
        Some((run, now))
    }

    pub(super) fn answer(&mut self, choice: Choice) {
        if let Task::Predict { answers, first, .. } = &self.card().task {
            let settled = settle(&self.open.run, answers, *first);
            self.choice = Some(choice);
            self.right = settled.right();
            self.until = Some(settled.outcome_at());
        }
    }

    /// Shows the answer, or the solution of the task.
    pub(super) fn show(&mut self) {
        if self.card().task.step().is_some() {
            return self.show_refutation();
        }
        if matches!(self.card().task, Task::Puzzle(_)) {
            self.is_concluded = true;
            return;
        }
        let Task::Do { solution, .. } = &self.card().task else {
            return self.answer(Choice::ShowMe);
        };
        let mut run = self.open.run.clone();
        // An impossible step ends the solution. `flotilla run` reports it to the author.
        let _ = solve(&mut run, solution);
        achieved_any(&mut run, self.card());
        self.replay(self.run.at, &run);
    }

    /// Shows the card with the settings of its *What if*.
    pub(super) fn what_if(&mut self) {
        if let Some(Ok((open, run, _))) = play_what_if(&self.dealt, self.run.seed, self.card()) {
            self.replay(Moment::of(&open.run), &run);
            self.is_what_if = true;
        }
    }

    /// `true` for a challenge whose goal is the harm of a changed rule.
    pub fn breaks_rule(&self) -> bool {
        let mut facts = self.run.goal.iter().flat_map(|goal| &goal.items);
        self.card().is_challenge
            && !self.dealt.config.raft.policy.is_correct()
            && facts.any(|item| matches!(item.fact, Fact::Violates(_)))
    }

    /// Shows the actions of the `solved` run under Raft's rules.
    pub(super) fn prevent(&mut self, solved: &Run) {
        let prevention = Prevention::of(solved);
        let run = Rc::make_mut(&mut self.run);
        run.script = prevention.demonstration.twin.scenario.clone();
        run.challenge = Some(ChallengeMode::Watching);
        self.until = Some(prevention.at);
        self.prevention = Some(Rc::new(prevention));
    }

    fn replay(&mut self, from: Moment, finished: &Run) {
        let run = Rc::make_mut(&mut self.run);
        run.script = finished.script().clone();
        run.at = from;
        run.challenge = run.challenge.and(Some(ChallengeMode::Watching));
        self.until = Some(finished.world().now());
    }
}

/// `true` if all logs are equal, and hold nothing but no-ops.
fn have_equal_no_ops(world: &World) -> bool {
    let ends = world.servers().iter().map(|server| {
        let log = server.log();
        let mut entries = log.iter_from(log.first_index());
        let has_snapshot = log.first_index() > LogIndex(1);
        let is_idle = !has_snapshot && entries.all(|(_, entry)| entry.payload == Payload::Noop);
        // By Log Matching, logs that end in the same entry are equal.
        is_idle.then(|| (log.last_index(), log.last_term()))
    });
    let ends = Vec::from_iter(ends);
    ends.iter().all(|end| end.is_some() && *end == ends[0])
}

/// `true` if the scenarios differ only in what the reader has done.
fn have_same_start(one: &Scenario, other: &Scenario) -> bool {
    fn prepared(scenario: &Scenario) -> impl Iterator<Item = (Time, &Verb)> {
        let steps = scenario.steps.iter().filter(|step| !step.is_by_user());
        steps.map(|step| (step.at, &step.verb))
    }
    one.config == other.config && prepared(one).eq(prepared(other))
}
