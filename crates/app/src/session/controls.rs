//! The controls of a run: the allowed actions, the stops of *Step*, and the verb that a crash or an operation becomes.

use std::rc::Rc;

use flotilla_explain::Run;
use flotilla_raft::Time;
use flotilla_simulator::scenario::lesson::{AllowedVerbs, PicturePart};
use flotilla_simulator::scenario::{Scenario, Verb, verb_name};
use flotilla_timeline::Moment;

use super::act::{CardRun, ChallengeMode};
use super::view::Remark;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Controls {
    pub(crate) permission: Permission,
    pub(crate) stops: StopSource,
    /// No action comes before this moment.
    pub(crate) opens: Moment,
    /// Actions and *Step* end once the run has reached its goal.
    pub(crate) ends_at_goal: bool,
    /// An action in the past starts a branch. Otherwise it discards the later actions.
    pub(crate) has_branches: bool,
    pub(crate) unmet_goal: UnmetGoal,
    /// The form sends from clients in the network, also in a run that has none yet.
    pub(crate) places_clients: bool,
    /// The resting headline tells what came of the last action, and has a follow-up. That could give away the answer to a task.
    pub(crate) tells_results: bool,
    /// The picture tells the messages that have not left their server from those in flight.
    marks_unsent: bool,
}

/// The actions that the user may take.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Permission {
    All,
    Verbs(AllowedVerbs),
    /// The remark answers each attempt.
    Nothing(Remark),
}

/// The moments at which *Step* and ‹ stop. A presentation brings its own stops while an audience sees it.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum StopSource {
    /// After each decisive event, and after each wave of messages that changes something.
    Hops,
    /// The stops are so close that the user can decide the fate of every message.
    Messages,
    /// Each stop has the times of the events that its caption tells. The last one is its own.
    Captions(Rc<[Vec<Time>]>),
}

/// The player's response to an action on a paused run that has not reached its goal.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum UnmetGoal {
    Waits,
    AsksForPlay,
    /// For the tour, which has no *Play*.
    Plays,
}

impl Controls {
    /// Allows every action, with branches. The other constructors start from these controls.
    pub(crate) fn lab() -> Self {
        Self {
            permission: Permission::All,
            stops: StopSource::Hops,
            opens: Moment::default(),
            ends_at_goal: false,
            has_branches: true,
            unmet_goal: UnmetGoal::Waits,
            places_clients: false,
            tells_results: false,
            marks_unsent: true,
        }
    }

    /// For the place *Lab*: clients stand beside the servers, and the headline tells the result of each action. Worksheets
    /// and experiments use [`Self::lab`], because their texts describe one client that reaches every server.
    pub(crate) fn free_lab() -> Self {
        Self {
            places_clients: true,
            tells_results: true,
            ..Self::lab()
        }
    }

    pub(crate) fn watching(stops: StopSource) -> Self {
        Self {
            permission: Permission::Nothing(Remark::OnlyWatched),
            marks_unsent: stops == StopSource::Hops,
            stops,
            ..Self::lab()
        }
    }

    pub(super) fn of_card(card: &CardRun) -> Self {
        let task = Self {
            permission: Permission::Verbs(card.may.clone()),
            opens: card.at,
            marks_unsent: card.may.allows("unplug"),
            ..Self::lab()
        };
        let challenge = Self {
            stops: StopSource::Messages,
            ends_at_goal: true,
            has_branches: false,
            marks_unsent: task.marks_unsent || !card.may.allows("crash"),
            ..task.clone()
        };

        match card.challenge {
            Some(ChallengeMode::Solving) => challenge,
            Some(ChallengeMode::Watching) => Self {
                permission: Permission::Nothing(Remark::ChallengeIsOver),
                ..challenge
            },
            None if card.goal.is_none() => task,
            None if card.picture.hidden.has(PicturePart::Ribbon) => Self {
                unmet_goal: UnmetGoal::Plays,
                ..task
            },
            None => Self {
                unmet_goal: UnmetGoal::AsksForPlay,
                ..task
            },
        }
    }

    pub(super) const fn allows_changes(&self) -> bool {
        !matches!(self.permission, Permission::Nothing(_))
    }

    pub(super) fn is_over(&self, run: &Run) -> bool {
        self.ends_at_goal && run.reached_goal().is_some()
    }

    /// `false` where a crash lets all messages arrive, as in older homework.
    pub(super) fn shows_unsent(&self, run: &Run) -> bool {
        self.marks_unsent
            && (matches!(self.permission, Permission::Verbs(_))
                || homework_allows(run.scenario(), "unplug", "crash"))
    }

    /// Returns the verb to add to the script, or the reason why the user may not do it.
    pub(super) fn resolve_verb(&self, requested: Verb, run: &Run) -> Result<Verb, Remark> {
        let verb = self.verb_for(requested, run);
        let name = verb_name(&verb, &run.scenario().clients);
        match &self.permission {
            Permission::Nothing(remark) => Err(remark.clone()),
            _ if self.is_over(run) => Err(Remark::ChallengeIsOver),
            Permission::All => Ok(verb),
            Permission::Verbs(may) if may.allows(name) => Ok(verb),
            Permission::Verbs(AllowedVerbs::Only(allowed)) => {
                Err(Remark::NotInCard(allowed.clone()))
            }
            Permission::Verbs(AllowedVerbs::Not(_)) => Err(Remark::Forbidden(name)),
        }
    }

    /// Replaces `Crash` by `Unplug`, which also loses the messages that have not left the server, and `Operation` by
    /// `Request`. Keeps the requested verb if the task forbids the replacement, or if homework allows only the original.
    fn verb_for(&self, requested: Verb, run: &Run) -> Verb {
        let replacement = match requested.clone() {
            Verb::Crash(nodes) => Verb::Unplug(nodes),
            Verb::Operation {
                operation, node, ..
            } => Verb::Request { operation, node },
            _ => return requested,
        };
        let script = run.scenario();
        let requested_name = verb_name(&requested, &script.clients);
        let replacement_name = verb_name(&replacement, &script.clients);

        let is_allowed = if let Permission::Verbs(may) = &self.permission {
            may.allows(replacement_name)
        } else {
            homework_allows(script, replacement_name, requested_name)
        };
        if is_allowed { replacement } else { requested }
    }
}

/// `true` unless the script has a task for homework that allows only the `older` verb.
fn homework_allows(script: &Scenario, verb: &str, older: &str) -> bool {
    let cards = script.lesson.iter().flat_map(|lesson| &lesson.cards);
    cards
        .filter(|card| card.task.is_homework())
        .map(|card| card.task.allowed_verbs())
        .all(|may| may.allows(verb) || !may.allows(older))
}
