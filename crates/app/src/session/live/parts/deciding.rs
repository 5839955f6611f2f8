//! The decision that the user has pinned or clicked, and the state of *Let me decide*.

use std::rc::Rc;

use flotilla_decision::{Decision, Quiz, QuizAnswer};
use flotilla_raft::NodeId;
use flotilla_simulator::sim::Host;
use flotilla_timeline::Moment;

use crate::session::live::playhead::decision_cache::{DecisionCache, ScriptKey};
use crate::session::selection::Selection;

#[derive(Clone, PartialEq, Debug)]
pub enum DecisionAct {
    /// Switches *Let me decide* on or off.
    Ask(bool),
    Answer(QuizAnswer),
    /// Shows the decision of this event, which belongs to the same hop.
    Show(u64),
    /// Goes to an event that the user has clicked on this lane. *Why?* then explains its deed, or else the selection.
    Visit(u64, Host),
    /// Goes to the arrival of the message that the shown decision sends.
    Follow,
}

/// The decision in the tab *Why*.
#[derive(Clone, Debug)]
pub enum DecisionView {
    TooFast,
    Question(Rc<Decision>, Quiz),
    Card {
        /// `None` if the headline tells no decision.
        decision: Option<Rc<Decision>>,
        /// The further decisions of the same hop.
        others: Vec<Rc<Decision>>,
        answer: Option<QuizAnswer>,
        /// `true` once [`DecisionAct::Follow`] has found that the message does not arrive.
        is_undelivered: bool,
    },
}

#[derive(Default)]
pub(crate) struct Deciding {
    /// The server of the last mark. The stage reads it in each frame.
    pub(crate) marked: Option<NodeId>,
    pub(crate) asks: bool,
    pub(crate) pinned: Option<PinnedDecision>,
    pub(crate) clicked: Option<ClickedEvent>,
    pub(crate) undelivered: Option<(ScriptKey, u64)>,
    pub(crate) cache: DecisionCache,
}

pub(crate) struct ClickedEvent {
    pub(crate) script: ScriptKey,
    pub(crate) event: u64,
    pub(crate) selected: Option<Selection>,
}

pub(crate) struct PinnedDecision {
    pub(crate) script: ScriptKey,
    pub(crate) moment: Moment,
    pub(crate) decision: Rc<Decision>,
    pub(crate) answer: Option<QuizAnswer>,
}
