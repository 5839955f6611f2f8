//! The commands that the page sends to a session. Components change a run only through an [`Act`].

use std::rc::Rc;
use std::sync::Arc;

use flotilla_decision::QuizAnswer;
use flotilla_explain::Run;
use flotilla_explain::answer::WhyQuestion;
use flotilla_explain::narration::{Narration, StoryRow};
use flotilla_explain::observed::Occasion;
use flotilla_raft::{NodeId, Span, Time};
use flotilla_simulator::scenario::lesson::{
    AllowedVerbs, Card, CardPicture, Focus, PicturePart, Show, Task,
};
use flotilla_simulator::scenario::{Expectation, NodeSelector, Scenario, Verb};
use flotilla_simulator::sim::{Config, Host};
use flotilla_timeline::share::{Lecture, Presentation, SharedRun};
use flotilla_timeline::{BranchId, EventFilter, MarkKinds, Moment, SearchTarget};

use super::recorded::RecordedRun;
use super::selection::Selection;
use crate::settings::ClusterSettings;

/// The run that a lesson's card shows.
#[derive(Clone, PartialEq, Debug)]
pub struct CardRun {
    pub script: Arc<Scenario>,
    pub seed: u64,
    /// The moment at which the card opens.
    pub at: Moment,
    /// The number of steps before that moment.
    pub prepared_steps: usize,
    pub goal: Option<Expectation>,
    /// The goal and its alternatives.
    pub goals: Vec<Expectation>,
    /// The verbs that the reader may use.
    pub may: AllowedVerbs,
    /// The card's picture with its highlights. The parts that the card does not need are hidden.
    pub picture: CardPicture,
    /// `true` for a caption and for a step of a proof. Their highlights stay while the run plays.
    pub is_caption: bool,
    pub is_question: bool,
    /// `true` for the captions with which a lesson leads up to its first question.
    pub introduces_question: bool,
    /// `true` for a task whose solution does nothing but crash followers.
    pub spares_leader: bool,
    pub challenge: Option<ChallengeMode>,
    /// The factor by which the reader has slowed the playback down.
    pub slowdown: f64,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ChallengeMode {
    /// The script has the reader's actions so far.
    Solving,
    /// The script has all actions already, and the reader steps through them.
    Watching,
}

impl CardRun {
    pub(crate) fn new(opened: &Run, card: &Card) -> Self {
        let task = &card.task;
        Self {
            script: opened.script().clone(),
            seed: opened.world().seed(),
            at: Moment::of(opened),
            prepared_steps: opened.steps_taken(),
            goals: card.goals(),
            goal: match task {
                Task::Do { goal, .. } => Some(goal.clone()),
                _ => None,
            },
            may: task.allowed_verbs(),
            picture: picture_of(opened.script(), card),
            is_caption: card.is_caption || task.step().is_some(),
            is_question: matches!(task, Task::Predict { .. }),
            introduces_question: introduces_question(opened.script(), card),
            spares_leader: spares_leader(task),
            challenge: card.is_challenge.then_some(ChallengeMode::Solving),
            slowdown: 1.0,
        }
    }

    /// `true` if the headline announces a safety violation. Outside a challenge, the card itself does that.
    pub(super) const fn tells_violations(&self) -> bool {
        self.challenge.is_some()
    }
}

fn introduces_question(script: &Scenario, card: &Card) -> bool {
    let cards = script
        .lesson
        .as_ref()
        .map_or(&[][..], |lesson| &lesson.cards);
    let Some(first) = cards.iter().position(|other| !other.is_caption) else {
        return false;
    };
    matches!(cards[first].task, Task::Predict { .. })
        && cards[..first].iter().any(|other| other.id == card.id)
}

fn spares_leader(task: &Task) -> bool {
    let Task::Do { solution, .. } = task else {
        return false;
    };
    let crash = Verb::Unplug(NodeSelector::Follower.into());
    !solution.is_empty() && solution.iter().all(|step| step.verb == crash)
}

/// The card's picture, without the parts that its task does not need.
fn picture_of(script: &Scenario, card: &Card) -> CardPicture {
    let mut picture = card.picture.clone();

    // A card that asks for the table gets all of it, whatever it inherits from the cards before it.
    if card.show.contains(&Show::Logs) || !picture.variables.is_empty() {
        picture.hidden.remove(PicturePart::Trays);
        picture.hidden.remove(PicturePart::Indices);
        picture.focus.parts.remove(PicturePart::Trays);
    }

    // A step of a proof highlights nothing but its violation.
    if card.task.step().is_some() {
        picture.focus = Focus::default();
    }

    if card.is_challenge || matches!(card.task, Task::Puzzle(_)) {
        picture.hidden.insert(PicturePart::Ribbon);
    }
    if card.is_challenge || !needs_client(script, card) {
        picture.hidden.insert(PicturePart::Client);
    }
    picture
}

/// `true` if the script, the card's *What if* or the reader may begin an operation.
pub(crate) fn needs_client(script: &Scenario, card: &Card) -> bool {
    const OPERATIONS: [&str; 6] = ["request", "put", "get", "delete", "cas", "load"];
    let what_if = card.what_if.iter().flat_map(|what_if| &what_if.steps);
    let mut steps = script.steps.iter().chain(&script.card_steps).chain(what_if);
    let may = card.task.allowed_verbs();
    OPERATIONS.iter().any(|verb| may.allows(verb))
        || steps.any(|step| step.verb.operation().is_some() || matches!(step.verb, Verb::Load(_)))
}

/// A request of the user to the shown run: change the cluster, move in time, ask *Why?*, or open another run.
#[derive(Clone, PartialEq, Debug)]
pub enum Act {
    /// Adds a step with this verb to the script, at the playhead.
    Do(Verb),
    /// Applies a verb such as "drop" to the one message with this number.
    DoToMessage(u64, Verb),
    /// Crashes a running server, restarts a crashed one, and resumes a paused one.
    Click(NodeId),
    /// Adds the server with the lowest free number.
    AddServer,
    /// Sends this server a write with a new value.
    WriteTo(NodeId),
    /// Lets the form send from the client beside this server.
    ChooseClient(NodeId),
    Why(WhyAct),
    /// Asks *Why?* about the second run of a comparison.
    WhyOfTwin(WhyAct),
    Decide(DecisionAct),
    Timer(TimerAct),
    Play,
    /// Pauses the playback. The name differs from the button's, because [`Verb::Pause`] pauses a server.
    Halt,
    /// *Step*: plays to the next stop and pauses.
    Step,
    /// ‹: goes back to the previous stop and pauses. All actions stay.
    StepBack,
    /// Advances by one event and pauses.
    NextEvent,
    /// Goes back to just after the last event, or else the one before, and pauses.
    PreviousEvent,
    /// Goes to this time, even beyond the simulated end of the branch.
    Seek(Time),
    /// Goes to just after this event and pauses.
    SeekEvent(u64),
    /// Goes to the simulated end of the branch.
    SeekEnd,
    /// Goes to the next or previous matching event and pauses.
    Find {
        wanted: EventFilter,
        back: bool,
    },
    /// Cancels a jump or a search that is still simulating its way to the target.
    CancelMove,
    /// Removes the user's last action on this branch, and goes to its moment. Without one, restores the previous run.
    Undo,
    /// Reverses the last `Undo`, unless the user has acted or started a run since.
    Redo,
    /// Goes back to the last stop of a challenge at which its goal was not known to be out of reach, and undoes the
    /// actions after it.
    LeaveDeadEnd,
    Show(BranchId),
    Discard(BranchId),
    /// Simulated seconds per second, or [`AUTOMATIC`](crate::session::AUTOMATIC).
    Speed(f64),
    /// Starts a fresh cluster, and takes over nothing from the shown run.
    NewRun {
        config: Box<Config>,
        seed: u64,
    },
    /// Starts a new run with these settings, in which all servers are alike, and all clients too.
    StartWith(Box<ClusterSettings>),
    /// Shows a scenario from its start.
    Open(Rc<Scenario>),
    /// Shows a trace at its first violation or warning, or else at its end.
    OpenTrace(RecordedRun),
    /// Shows a link's run, paused at its moment.
    OpenLink(Rc<SharedRun>),
    /// Shows a lesson's card, paused at its moment.
    Card(Rc<CardRun>),
    /// Plays a prepared run up to this time. `Undo` leaves its steps alone.
    PlayUntil(Time),
    /// Like `PlayUntil`, but slows a short run down as a lesson's card does.
    Demonstrate(Time),
    /// Sets or removes the run's presentation.
    Present(Option<Rc<Presentation>>),
    /// Plays to the next prepared stop, or goes `back` by one, even from a run that has left the prepared one.
    AdjacentStop {
        back: bool,
    },
    /// Jumps to the stop with this index and pauses.
    GoToStop(usize),
    Lecture(LectureAct),
    /// Goes back to the previous run, where the user left it, and undoes no action. `Redo` returns.
    LastRun,
}

/// A class of acts. The session, the slides and the demonstrations each handle all acts of a class in the same way.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ActKind {
    /// Changes the cluster at the playhead, by a step of the scenario.
    Action,
    UndoOrRedo,
    Play,
    /// Moves the playhead by one stop or one event.
    Stride {
        back: bool,
    },
    /// Moves the playhead to the nearest event of some kind.
    Search {
        back: bool,
    },
    /// Moves or plays to a given moment.
    Jump,
    /// Leaves the run and its playhead as they are.
    Preference,
    /// Any other act. It may or may not move the playhead or replace the run.
    Other,
}

impl ActKind {
    /// For slides and captions: `Some(false)` goes to the next one, `Some(true)` to the previous one, and `None` stays.
    pub(crate) const fn turn(self) -> Option<bool> {
        match self {
            Self::Play => Some(false),
            Self::Stride { back } | Self::Search { back } => Some(back),
            Self::Action | Self::UndoOrRedo | Self::Jump | Self::Preference | Self::Other => None,
        }
    }
}

impl Act {
    pub(crate) const fn kind(&self) -> ActKind {
        match *self {
            Self::Do(_)
            | Self::DoToMessage(..)
            | Self::Click(_)
            | Self::AddServer
            | Self::WriteTo(_) => ActKind::Action,
            Self::Undo | Self::Redo => ActKind::UndoOrRedo,
            Self::Play => ActKind::Play,
            Self::Step | Self::NextEvent => ActKind::Stride { back: false },
            Self::StepBack | Self::PreviousEvent => ActKind::Stride { back: true },
            Self::Find { back, .. } => ActKind::Search { back },
            Self::Seek(_)
            | Self::SeekEvent(_)
            | Self::SeekEnd
            | Self::PlayUntil(_)
            | Self::Demonstrate(_)
            | Self::AdjacentStop { .. }
            | Self::GoToStop(_) => ActKind::Jump,
            Self::ChooseClient(_) | Self::Speed(_) => ActKind::Preference,
            Self::Why(_)
            | Self::WhyOfTwin(_)
            | Self::Decide(_)
            | Self::Timer(_)
            | Self::Halt
            | Self::CancelMove
            | Self::LeaveDeadEnd
            | Self::Show(_)
            | Self::Discard(_)
            | Self::NewRun { .. }
            | Self::StartWith(_)
            | Self::Open(_)
            | Self::OpenTrace(_)
            | Self::OpenLink(_)
            | Self::Card(_)
            | Self::Present(_)
            | Self::Lecture(_)
            | Self::LastRun => ActKind::Other,
        }
    }
}

/// The acts that give the cluster other settings: steps if they suffice, and otherwise a new run.
pub fn change_settings(now: &ClusterSettings, wanted: ClusterSettings) -> Vec<Act> {
    if wanted.config != now.config || wanted.seed != now.seed {
        return vec![Act::StartWith(Box::new(wanted))];
    }
    let verbs = now.by_step.steps_to(wanted.by_step);
    verbs.into_iter().map(Act::Do).collect()
}

/// Goes to the previous or next event that matters to the cluster, whatever is selected.
pub fn jump(back: bool) -> Act {
    find(MarkKinds::of_cluster(), back)
}

/// Goes to the next event of these kinds.
pub const fn run_until(kinds: MarkKinds) -> Act {
    find(kinds, false)
}

const fn find(kinds: MarkKinds, back: bool) -> Act {
    let sought = SearchTarget::Kinds(kinds);
    let wanted = EventFilter { sought, node: None };
    Act::Find { wanted, back }
}

/// A change to the lecture, or a move in it. Numbers are positions of its runs.
#[derive(Clone, PartialEq, Debug)]
pub enum LectureAct {
    /// Appends the shown run, which must have a presentation.
    Add,
    Remove(usize),
    MoveUp(usize),
    Rename(usize, String),
    Title(String),
    Undo,
    /// Shows a run in the lab.
    Show(usize),
    /// Shows the first run to an audience.
    Present,
    /// Replaces the lecture, and shows one of the new runs.
    Open(Rc<Lecture>, usize),
    /// Takes the lecture that the browser remembers. The shown run stays.
    Recall(Rc<Lecture>),
}

#[derive(Clone, PartialEq, Debug)]
pub enum WhyAct {
    /// Asks about the sentence of this event. The lab pauses and shows that event. The answer follows *Step*.
    Ask(AskedQuestion),
    /// Shows whatever the headline tells, even a decision that has no question.
    Open,
    /// Goes to the moment of a cause, and asks its own question if one is given.
    Visit(Occasion, Option<WhyQuestion>),
    /// Returns to the moment and the answer before the first visit.
    Return,
    /// Asks about a server, an entry, a message or a request.
    Select(Selection),
    /// Ends the question and the selection.
    Close,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AskedQuestion {
    pub question: WhyQuestion,
    pub event: u64,
    pub at: Time,
}

impl AskedQuestion {
    pub fn of(narration: &Narration) -> Option<Self> {
        Some(Self {
            question: narration.question.clone()?,
            event: narration.event,
            at: narration.at,
        })
    }

    pub fn of_row(row: &StoryRow) -> Option<Self> {
        Some(Self {
            question: row.question.clone()?,
            event: row.event,
            at: row.at,
        })
    }

    /// The question of the headline, or else the last one of the story.
    pub fn latest(narration: &Narration) -> Option<Self> {
        Self::of(narration).or_else(|| {
            narration
                .story
                .rows()
                .rev()
                .find_map(|row| Self::of_row(row))
        })
    }
}

#[derive(Clone, PartialEq, Debug)]
pub enum DecisionAct {
    /// Switches *Let me decide* on or off.
    Ask(bool),
    Answer(QuizAnswer),
    /// Shows the decision of this event, which belongs to the same hop.
    Show(u64),
    /// Goes to an event that the user has clicked on this lane. *Why?* then explains what that server did, or else the selection.
    Visit(u64, Host),
    /// Goes to the arrival of the message that the shown decision sends.
    Follow,
}

/// A drag of a server's election timer. Only its end adds a step, because each step in the past would start a branch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TimerAct {
    /// Pauses, and shows the strip of this server's timer.
    Grab(NodeId),
    /// The pointer that holds this server's timer is at the true time `end`. A narrow band draws the handle in from
    /// `reach` away.
    Drag {
        node: NodeId,
        end: Time,
        reach: Span,
    },
    /// A key or a typed number has chosen this length.
    Choose(Span),
    /// Takes the step, and plays on if the run was playing.
    Release,
    /// Takes the step, but stays paused, because the focus has gone to another control.
    Keep,
    Cancel,
    /// Plays until the last messages of a lost leader have arrived, and pauses there.
    LetArrive,
    /// Pauses as soon as the winner of the next election can be predicted, and shows the prediction.
    ShowForecast,
}
