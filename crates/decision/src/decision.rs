//! All that one server did with one input.

use flotilla_explain::answer::WhyQuestion;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{Message, Node, NodeId, Rule, Time};
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{LegEnd, World};

use crate::changes::{self, VariableChange};
use crate::check::{Operands, Refinement, RuleCheck, Ruling};
use crate::checks;
use crate::deed::{Deed, DeedVerb, PriorState, TurningPoint};
use crate::mark::DecisionMark;
use crate::transition::{DecisionInput, Outgoing, Transition};
use crate::verdict::RowVerdict;

#[derive(Clone, Debug)]
pub struct Decision {
    pub server: NodeId,
    pub event: u64,
    /// The run's [`ticks`](flotilla_simulator::scenario::RunState::ticks) after the event.
    pub tick: u64,
    pub at: Time,
    /// Equal for the decisions between two stops of *Step*.
    pub hop: u64,

    pub input: DecisionInput,
    /// The server as the input found it.
    pub before: Node<SharedCommand>,
    pub checks: Vec<RuleCheck>,
    pub refinements: Vec<Refinement>,
    /// All that the core has reported.
    pub rules: Vec<Rule>,

    pub deeds: Vec<Deed>,
    pub changes: Vec<VariableChange>,
    pub restarts_timer: bool,
    pub sends: Vec<Outgoing>,
    pub replies_to_client: bool,
    /// `None` if the server has compared nothing that the logs show.
    pub mark: Option<DecisionMark>,
    /// `None` for a routine decision, and for one that no row of the logs tells.
    pub verdict: Option<RowVerdict>,
}

impl Decision {
    /// The decision in the run's last event, before which the world was `earlier`. A recorded run has none.
    pub fn of(earlier: &World, run: &Run) -> Option<Self> {
        let world = run.world();
        if world.is_trace() {
            return None;
        }

        let event = Transition::between(earlier, world)?;
        let list = checks::of(&event);
        let server = event.before.id();
        let timer = world.server(server)?.election_timer();
        let replies = |world: &World| {
            world
                .legs()
                .filter(|leg| leg.from == LegEnd::Node(server))
                .count()
        };

        let mut decision = Self {
            server,
            event: world.events(),
            tick: run.ticks(),
            at: world.now(),
            hop: run.hops().began(),
            before: event.before.clone(),
            checks: list.checks,
            refinements: list.refinements,
            deeds: Deed::all(
                world.server(server)?,
                PriorState::of(earlier.server(server)?),
                world,
            ),
            changes: changes::of(&event),
            restarts_timer: timer.is_some() && timer != earlier.server(server)?.election_timer(),
            replies_to_client: replies(world) > replies(earlier),
            input: event.input,
            rules: event.rules,
            sends: event.sends,
            mark: None,
            verdict: None,
        };
        decision.mark = DecisionMark::of(&decision, earlier);
        decision.verdict = RowVerdict::of(&decision, earlier);
        Some(decision)
    }

    pub const fn message(&self) -> Option<&Message<SharedCommand>> {
        if let DecisionInput::Message(_, message) = &self.input {
            Some(message)
        } else {
            None
        }
    }

    /// The message that goes back to the sender of the input, or else the first that can arrive.
    pub fn sequel(&self) -> Option<&Outgoing> {
        let sender = self.message().map(|message| message.from);
        let back = self
            .sends
            .iter()
            .rfind(|sent| Some(sent.message.to) == sender);
        back.or(self.sends.iter().min_by_key(|sent| !sent.has_way))
    }

    /// `true` if nothing changes but a timer, as with a heartbeat that is accepted.
    pub fn is_routine(&self) -> bool {
        self.deeds.is_empty() && self.changes.is_empty() && self.deviation().is_none()
    }

    pub fn turning_points(&self) -> impl Iterator<Item = TurningPoint> {
        self.deeds.iter().filter_map(|deed| deed.turning_point)
    }

    /// The question about the main deed, if *Why?* has one.
    pub fn why_question(&self) -> Option<WhyQuestion> {
        Some(match Deed::main(&self.deeds)?.question()? {
            WhyQuestion::Commit(leader, index) if !self.before.policy().is_correct() => {
                WhyQuestion::Declaration(leader, index)
            }
            question => question,
        })
    }

    /// `true` unless a check has stopped the server.
    pub fn passes(&self) -> bool {
        self.checks.iter().all(|check| check.actual != Ruling::Stop)
    }

    /// The first check at which a changed rule has made the server leave Raft.
    pub fn deviation(&self) -> Option<&RuleCheck> {
        self.checks
            .iter()
            .find(|check| check.actual != check.demanded)
    }

    /// The check that tells most about the outcome. The card stresses it, and the logs mark it.
    pub fn deciding(&self) -> Option<&RuleCheck> {
        let find = |is_wanted: &dyn Fn(&RuleCheck) -> bool| {
            self.checks.iter().find(|check| is_wanted(check))
        };
        let only_steps_down = matches!(self.rules.last(), Some(Rule::StepDown { .. }));
        let only_commits = matches!(self.rules.first(), Some(Rule::FollowerCommit { .. }));

        self.deviation()
            .or_else(|| find(&|check| matches!(check.actual, Ruling::DeleteFrom(_))))
            .or_else(|| {
                find(&|check| match check.operands {
                    Operands::HigherTerm { .. } => only_steps_down || !self.input.is_call(),
                    Operands::Campaign { .. } => true,
                    _ => check.actual == Ruling::Stop,
                })
            })
            .or_else(|| {
                find(&|check| match check.operands {
                    Operands::PreviousEntry { .. } => !only_commits,
                    Operands::Votes(_) | Operands::Copies { .. } => true,
                    _ => false,
                })
            })
            .or(self.checks.last())
    }

    /// The check that has decided the very thing that is asked. Without a question, that is the main deed.
    pub fn answer_to(&self, question: Option<&WhyQuestion>) -> Option<&RuleCheck> {
        use WhyQuestion::*;
        let check = self.check_for(question)?;
        let Some(question) = question else {
            return match Deed::main(&self.deeds).and_then(|deed| deed.verb) {
                // Figure 2 has no check for these.
                Some(
                    DeedVerb::ConfirmsRead
                    | DeedVerb::UsesLease
                    | DeedVerb::TakesSnapshot
                    | DeedVerb::Applies,
                ) => None,
                Some(DeedVerb::ForgetsVote) => self.deviation(),
                Some(DeedVerb::AdoptsTerm | DeedVerb::Follows) => self
                    .checks
                    .iter()
                    .rfind(|check| matches!(check.actual, Ruling::Become(..))),
                _ => Some(check),
            };
        };

        let decider = match (question, check.operands) {
            (
                &Vote(server, _) | &Refusal(server, _) | &Rejection(server) | &StepDown(server),
                _,
            )
            | (&Win(server, _), Operands::Votes(_))
            | (&Store(server), Operands::PreviousEntry { .. })
            | (&BackUp(server, _), Operands::Rejected { .. })
            | (&Overwrite(server), Operands::Conflict(_))
            | (&OwnTerm(server, _), Operands::OwnTerm { .. }) => server,
            (
                &Commit(server, asked) | &Declaration(server, asked),
                Operands::Copies { index, .. } | Operands::OwnTerm { index, .. },
            ) if index == asked => server,
            (Violation | Append(_) | Store(_) | Learn(_), _) => return self.deviation(),
            _ => return None,
        };
        (decider == self.server).then_some(check)
    }

    /// The check that the logs mark beside a question. A deposed leader also answers the message that deposes it.
    pub(crate) fn check_for(&self, question: Option<&WhyQuestion>) -> Option<&RuleCheck> {
        let higher_term = self
            .checks
            .iter()
            .find(|check| matches!(check.operands, Operands::HigherTerm { .. }));
        match question {
            Some(WhyQuestion::StepDown(_)) => higher_term,
            _ => self.deciding(),
        }
    }

    /// The core's reports that no check covers.
    pub fn further_rules(&self) -> impl Iterator<Item = &Rule> {
        self.rules
            .iter()
            .filter(|rule| self.checks.is_empty() || !checks::has_check(rule))
    }
}
