//! *Be the server*: the reader makes a server's decision, and a figure goes on with that answer.

use std::collections::VecDeque;
use std::sync::Arc;

use flotilla_course::{Figure, QUESTION_SETS, QuestionSet, ServerQuestion};
use flotilla_decision::{ComparedValue, Dilemma, QuizAnswer};
use flotilla_raft::{LogIndex, NodeId, NodeSet, Time};
use flotilla_simulator::scenario::FigureScript;
use flotilla_simulator::scenario::lesson::RuleSwitch;
use flotilla_simulator::sim::Server;
use flotilla_text::i18n::Lang;
use serde::{Deserialize, Serialize};

use crate::chapter::{CaptionPlace, FigurePlay, FigurePress};
use crate::context::Context;
use crate::effect::{PageEffect, SiteFile};
use crate::learn::{CardStatus, ReaderProgress};
use crate::route::{CardRoute, Route};
use crate::session::Session;
use crate::session::view::{RoleView, Scene, SceneServer};
use crate::stepper::CaptionPhase;
use crate::storage::{Storage, Stored};

/// Follows the id of a set in the address of its last screen.
const END: &str = "/end";

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoundMsg {
    /// Has the place of the choice.
    Answer(usize),
    /// Plays the way to the question.
    WatchWay,
    /// Plays one side from the question on.
    Watch(RuleSwitch),
}

/// One pass through a set.
pub struct QuestionRound {
    pub set: &'static QuestionSet,
    pub(crate) session: Session,
    /// By the place of the question. `None` until its file has arrived.
    pub files: Vec<Option<(Arc<FigureScript>, Dilemma)>>,
    /// By the place of the question, whether its first answer in this round was right.
    pub results: Vec<Option<bool>>,
    /// The places of the shown question and of the coming ones. Empty on the last screen.
    pub coming: VecDeque<usize>,
    pub shown: Option<ShownQuestion>,
    /// `true` if *Review missed questions* has opened one question alone.
    pub is_review: bool,
}

/// The part of a pass that outlasts a reload.
#[derive(Serialize, Deserialize)]
struct StoredRound {
    /// The end of its address.
    name: String,
    results: Vec<Option<bool>>,
    coming: VecDeque<usize>,
}

pub struct ShownQuestion {
    pub play: FigurePlay,
    pub dilemma: Dilemma,
    pub answer: Option<QuizAnswer>,
    /// `true` once the reader has asked how the run came here.
    pub tells_way: bool,
    /// The result of [`Dilemma::request`].
    pub request: Option<(LogIndex, usize)>,
    /// `true` if the run is back at the question, after the harm.
    has_returned: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum QuestionStage {
    Open,
    /// The run goes on with one of the answers.
    Sequel,
    /// The last caption of the wrong answer.
    Harm,
    /// The moment of the question again, with Raft's comparison.
    Reason,
    /// The last caption of Raft's answer.
    RaftsEnd,
}

impl QuestionStage {
    /// `true` if the verdict is shown, and the next press leaves the question.
    pub const fn is_last(self) -> bool {
        matches!(self, Self::Reason | Self::RaftsEnd)
    }
}

impl ShownQuestion {
    pub fn stage(&self) -> QuestionStage {
        if self.answer.is_none() {
            QuestionStage::Open
        } else if self.has_returned {
            QuestionStage::Reason
        } else if !self.play.is_at_end() || self.play.phase() != CaptionPhase::Waiting {
            QuestionStage::Sequel
        } else if self.play.place().side == RuleSwitch::Without {
            QuestionStage::Harm
        } else {
            QuestionStage::RaftsEnd
        }
    }

    /// Raft's answer and its reason: the first caption that only Raft's side has.
    pub fn reason(&self, lang: Lang) -> String {
        let figure = self.play.figure();
        let caption = figure.captions(RuleSwitch::With)[self.dilemma.caption + 1];
        caption
            .text
            .say(lang, &figure.names_in(caption, RuleSwitch::With))
    }

    /// The values that the logs mark. They would give the answer away before [`QuestionStage::Reason`].
    pub fn compared(&self) -> Vec<(NodeId, ComparedValue)> {
        if !self.has_returned {
            return Vec::new();
        }
        self.play.in_world(|world| self.dilemma.compared(world))
    }

    /// The servers whose logs the reader cannot see before the answer.
    pub fn unseen(&self) -> NodeSet {
        let is_unseen = |&id: &NodeId| self.answer.is_none() && id != self.dilemma.decision.server;
        self.play.in_world(|world| {
            world
                .servers()
                .iter()
                .map(Server::id)
                .filter(is_unseen)
                .collect()
        })
    }

    /// The scene for the logs. Until the answer, it has only what the reader's server knows.
    pub fn scene(&self) -> Scene {
        let mut scene = self.play.session().scene_with_decision();
        if self.answer.is_some() {
            return scene;
        }

        scene.decision = None;
        scene.groups = vec![scene.servers.iter().map(|server| server.node.id).collect()];
        for server in &mut scene.servers {
            server.is_stranded = false;
            if server.node.id == self.dilemma.decision.server {
                scene.last_index = server.last_index;
            } else {
                server.node.role = RoleView::Follower;
                *server = SceneServer::bare(server.node.clone());
            }
        }
        scene
    }

    fn show_reason(&mut self) {
        self.has_returned = true;
        self.play.show(CaptionPlace {
            side: RuleSwitch::With,
            index: self.dilemma.caption,
        });
    }

    fn show_harm(&mut self) {
        let side = RuleSwitch::Without;
        let index = self.play.figure().captions(side).len() - 1;
        self.has_returned = false;
        self.play.show(CaptionPlace { side, index });
    }

    fn go_on(&mut self, side: RuleSwitch) {
        self.has_returned = false;
        self.play.approach(CaptionPlace {
            side,
            index: self.dilemma.caption + 1,
        });
    }
}

impl QuestionRound {
    /// The set that an address names, and the place in it. The place after its last question is the last screen.
    pub(crate) fn find(name: &str) -> Option<(&'static QuestionSet, usize)> {
        QUESTION_SETS.iter().find_map(|set| {
            let place = match name.strip_prefix(set.id) {
                Some("") => 0,
                Some(END) => set.questions.len(),
                _ => set
                    .questions
                    .iter()
                    .position(|question| question.id == name)?,
            };
            Some((set, place))
        })
    }

    pub(crate) fn fetch(set: &'static QuestionSet, cx: &mut Context) -> Self {
        for question in set.questions {
            cx.effects
                .push(PageEffect::Fetch(SiteFile::Figure(question.id)));
        }
        let session = Session::new(cx.host.clock());
        session.stand_still();

        let count = set.questions.len();
        Self {
            set,
            session,
            files: vec![None; count],
            results: vec![None; count],
            coming: VecDeque::new(),
            shown: None,
            is_review: false,
        }
    }

    pub(crate) fn receive(&mut self, id: &str, text: Result<String, String>) -> Result<(), String> {
        let Some(place) = self
            .set
            .questions
            .iter()
            .position(|question| question.id == id)
        else {
            return Ok(());
        };
        let figure = Figure::read_file(id, &text?)?;
        let dilemma = Dilemma::of(&figure).map_err(|why| format!("{id}: {why}"))?;

        self.files[place] = Some((figure, dilemma));
        if self.shown.is_none() {
            self.show_question();
        }
        Ok(())
    }

    /// The missed questions before `place` return at the end, as they would have in one pass.
    pub(crate) fn begin_at(&mut self, place: usize, is_missed: impl Fn(&ServerQuestion) -> bool) {
        let questions = self.set.questions;
        self.is_review = false;
        self.coming = (place..questions.len()).collect();
        self.results[place..].fill(None);

        if !self.coming.is_empty() {
            for earlier in (0..place).filter(|&earlier| is_missed(&questions[earlier])) {
                if !*self.results[earlier].get_or_insert(false) {
                    self.coming.push_back(earlier);
                }
            }
        }
        self.show_question();
    }

    /// Goes on with the tab's pass, if it was left at the address with this name. Returns `false` otherwise.
    pub(crate) fn resume(&mut self, name: &str, storage: &Storage) -> bool {
        let count = self.results.len();
        let text = storage.recall(Stored::Round).unwrap_or_default();
        let stored = serde_json::from_str(&text)
            .ok()
            .filter(|stored: &StoredRound| {
                let fits_set = stored.results.len() == count
                    && stored.coming.iter().all(|&place| place < count);
                stored.name == name && fits_set
            });
        let Some(stored) = stored else {
            return false;
        };

        self.results = stored.results;
        self.coming = stored.coming;
        true
    }

    pub(crate) fn remember(&self, storage: &Storage) {
        if self.is_review {
            return;
        }
        let stored = StoredRound {
            name: self.name(),
            results: self.results.clone(),
            coming: self.coming.clone(),
        };
        // Serialising texts and numbers cannot fail.
        storage.remember(
            Stored::Round,
            &serde_json::to_string(&stored).unwrap_or_default(),
        );
    }

    pub(crate) fn review(&mut self, place: usize) {
        self.is_review = true;
        self.coming = VecDeque::from([place]);
        self.show_question();
    }

    pub fn question(&self) -> Option<&'static ServerQuestion> {
        self.set.questions.get(*self.coming.front()?)
    }

    /// Whether the first answer was right. After a reload, only the stored progress knows that.
    pub fn result(&self, place: usize, progress: &ReaderProgress) -> Option<bool> {
        let stored = progress.of(self.set.questions[place].key());
        self.results[place].or(stored.map(|status| status == CardStatus::Known))
    }

    /// The numbers of right answers and of questions. A question from which the reader is excused does not count.
    pub fn score(&self, progress: &ReaderProgress) -> (usize, usize) {
        let mut right = 0;
        let mut counted = 0;
        for (place, question) in self.set.questions.iter().enumerate() {
            let result = self.result(place, progress);
            right += usize::from(result == Some(true));
            counted += usize::from(result.is_some() || !progress.has_settled(question));
        }
        (right, counted)
    }

    pub(crate) fn route(&self) -> Route {
        match self.question() {
            Some(question) if self.is_review => Route::Review(CardRoute::parse(&question.key())),
            Some(_) | None => Route::BeTheServer(self.name()),
        }
    }

    fn name(&self) -> String {
        match self.question() {
            Some(question) => question.id.to_owned(),
            None => format!("{}{END}", self.set.id),
        }
    }

    /// For an answer, returns whether it is right.
    pub(crate) fn update(&mut self, msg: RoundMsg) -> Option<bool> {
        let shown = self.shown.as_mut()?;
        shown.play.session().attend();
        match (msg, shown.answer.is_some()) {
            (RoundMsg::Answer(choice), false) => return self.answer(choice),
            (RoundMsg::WatchWay, false) => {
                shown.tells_way = true;
                shown.play.play_from(Time::ZERO);
            }
            (RoundMsg::Watch(side), true) => shown.go_on(side),
            (RoundMsg::Answer(_) | RoundMsg::WatchWay, true) | (RoundMsg::Watch(_), false) => {}
        }
        None
    }

    /// An open question waits for its answer.
    pub(crate) fn turn(&mut self, back: bool) {
        let Some(shown) = &mut self.shown else {
            return;
        };

        // Neither press can fail.
        match (shown.stage(), back) {
            (QuestionStage::Open, _) => {}
            (QuestionStage::Reason, true) => shown.show_harm(),
            (_, true) => _ = shown.play.press(FigurePress::Back),
            (QuestionStage::Sequel, false) => _ = shown.play.press(FigurePress::Next),
            (QuestionStage::Harm, false) => shown.show_reason(),
            (QuestionStage::Reason | QuestionStage::RaftsEnd, false) => {
                self.coming.pop_front();
                self.show_question();
            }
        }
    }

    fn answer(&mut self, choice: usize) -> Option<bool> {
        let place = *self.coming.front()?;
        let shown = self.shown.as_mut()?;
        let answer = shown.dilemma.quiz.choices.get(choice)?.clone();
        let is_right = answer == shown.dilemma.quiz.right;
        shown.go_on(shown.dilemma.side_of(&answer));
        shown.answer = Some(answer);

        // A missed question returns once.
        if self.results[place].is_none() && !self.is_review {
            self.results[place] = Some(is_right);
            self.coming.extend((!is_right).then_some(place));
        }
        Some(is_right)
    }

    fn show_question(&mut self) {
        self.session.stand_still();
        let file = self
            .coming
            .front()
            .and_then(|&place| self.files[place].clone());
        self.shown = file.map(|(figure, dilemma)| {
            let mut play = FigurePlay::new(figure, self.session.clone());
            play.show(CaptionPlace {
                side: RuleSwitch::With,
                index: dilemma.caption,
            });
            ShownQuestion {
                request: play.in_world(|world| dilemma.request(play.figure(), world)),
                play,
                dilemma,
                answer: None,
                tells_way: false,
                has_returned: false,
            }
        });
    }
}
