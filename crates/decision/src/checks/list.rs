//! Collects the checks of one event, and knows which of them are not reached.

use flotilla_raft::{Configuration, Node, NodeId, NodeSet, Term};
use flotilla_simulator::check::Count;
use flotilla_simulator::clause::Clause;
use flotilla_simulator::sim::kv::SharedCommand;

use crate::check::{Office, Operands, Refinement, RuleCheck, Ruling};

pub(crate) struct Checklist {
    pub checks: Vec<RuleCheck>,
    pub refinements: Vec<Refinement>,
    // The server's state at the next check. A higher term changes all three.
    pub(super) term: Term,
    pub(super) vote: Option<NodeId>,
    pub(super) office: Office,
}

impl Checklist {
    pub(super) const fn new(server: &Node<SharedCommand>) -> Self {
        Self {
            checks: Vec::new(),
            refinements: Vec::new(),
            term: server.current_term(),
            vote: server.voted_for(),
            office: Office::of(server.role()),
        }
    }

    pub(super) fn has_stopped(&self) -> bool {
        self.checks.iter().any(|check| check.actual == Ruling::Stop)
    }

    pub(super) fn add(
        &mut self,
        clause: impl Into<Option<Clause>>,
        operands: Operands,
        mut actual: Ruling,
    ) {
        // Under a changed rule, a server may act although it has rejected the message.
        if self.has_stopped() && matches!(actual, Ruling::GoOn | Ruling::Stop | Ruling::Nothing) {
            actual = Ruling::NotReached;
        }
        let demanded = if self
            .checks
            .iter()
            .any(|check| check.demanded == Ruling::Stop)
        {
            Ruling::NotReached
        } else {
            operands.demand()
        };
        self.checks.push(RuleCheck {
            clause: clause.into(),
            operands,
            demanded,
            actual,
        });
    }

    pub(super) fn gate(
        &mut self,
        clause: impl Into<Option<Clause>>,
        operands: Operands,
        passes: bool,
    ) {
        self.add(clause, operands, Ruling::go_on_if(passes));
    }

    /// The core reports nothing when it ignores a reply. It has passed a gate that holds, and any gate if it `reacts`.
    pub(super) fn silent_gate(
        &mut self,
        clause: impl Into<Option<Clause>>,
        operands: Operands,
        reacts: bool,
    ) {
        self.gate(
            clause,
            operands,
            reacts || operands.demand() == Ruling::GoOn,
        );
    }

    /// Stops a server that has left the role in which it sent the request.
    pub(super) fn require(&mut self, needed: Office) {
        let own = self.office;
        if own != needed && !self.has_stopped() {
            self.gate(None, Operands::HasOffice { own, needed }, false);
        }
    }

    /// Counts by Raft's majorities, whatever the rules in force.
    pub(super) fn count(&mut self, servers: NodeSet, among: Configuration) -> Count {
        if among.is_joint() {
            self.note(Refinement::Joint);
        }
        Count::new(servers, among.by_majority())
    }

    pub(super) fn note(&mut self, refinement: Refinement) {
        if !self.refinements.contains(&refinement) {
            self.refinements.push(refinement);
        }
    }

    /// If the last check's rulings differ, this refinement is the reason, and no changed rule.
    pub(super) fn refine(&mut self, refinement: Refinement) {
        if let Some(check) = self.checks.last_mut()
            && check.demanded != check.actual
        {
            check.demanded = check.actual;
            self.note(refinement);
        }
    }
}
