//! Finds the steps of a recorded run that break a rule of the paper's Figure 2. Such a step often
//! comes long before the violation that it causes, and in most runs it causes none.

use std::ops::RangeInclusive;

use crate::catalogue::catalogue;
use crate::raft::{LogIndex, NodeId, NodeSet, ObservedRole, Term};
use crate::sim::{NodeEvent, NodeState, Observation, Observed, Recording};
use crate::sorted::SortedMap;

use super::SourceLine;

catalogue! {
    pub enum ClueText {
        ForgotTerm(node: NodeId, old: Term, new: Term):
            "{node} was in term {old} and restarts in term {new}. Persist currentTerm before you send anything, and read it at the start (Figure 2)",
            "{node} estaba en el mandato {old} y se reinicia en el {new}. Guarda currentTerm antes de enviar nada, y léelo al arrancar (figura 2)",
            "{node} estava no mandato {old} e reinicia no {new}. Grave currentTerm antes de enviar qualquer coisa, e leia-o ao iniciar (figura 2)";
        ForgotVote(node: NodeId, candidate: NodeId, term: Term):
            "{node} restarts without its vote for {candidate} in term {term}. Persist votedFor before you answer, and read it at the start (Figure 2)",
            "{node} se reinicia sin su voto por {candidate} en el mandato {term}. Guarda votedFor antes de responder, y léelo al arrancar (figura 2)",
            "{node} reinicia sem o seu voto em {candidate} no mandato {term}. Grave votedFor antes de responder, e leia-o ao iniciar (figura 2)";
        ForgotEntries(node: NodeId, first: LogIndex):
            "{node} restarts without its entries from index {first} on. Persist the log before you answer, and read it at the start (Figure 2)",
            "{node} se reinicia sin sus entradas desde el índice {first}. Guarda el registro antes de responder, y léelo al arrancar (figura 2)",
            "{node} reinicia sem as suas entradas a partir do índice {first}. Grave o registro antes de responder, e leia-o ao iniciar (figura 2)";
        ClearedVote(node: NodeId, candidate: NodeId, term: Term):
            "{node} clears its vote for {candidate} and stays in term {term}. Clear votedFor only when the term rises (§5.2)",
            "{node} borra su voto por {candidate} y sigue en el mandato {term}. Borra votedFor solo cuando sube el mandato (§5.2)",
            "{node} apaga o seu voto em {candidate} e continua no mandato {term}. Apague votedFor só quando o mandato sobe (§5.2)";
        VotedForOlderLog(node: NodeId, candidate: NodeId):
            "{node} votes for {candidate}, whose log is less up to date than its own. Compare the last terms, and then the last indices (§5.4.1)",
            "{node} vota por {candidate}, cuyo registro está menos actualizado que el suyo. Compara los últimos mandatos, y luego los últimos índices (§5.4.1)",
            "{node} vota em {candidate}, cujo registro está menos atualizado que o seu. Compare os últimos mandatos, e depois os últimos índices (§5.4.1)";
        CommittedPriorTerm(node: NodeId, leads: Term, index: LogIndex, term: Term):
            "{node} leads term {leads} and commits entry {index} of the earlier term {term}. Count copies only for entries of the current term (§5.4.2, Figure 8)",
            "{node} lidera el mandato {leads} y confirma la entrada {index} del mandato anterior {term}. Cuenta copias solo de entradas del mandato actual (§5.4.2, figura 8)",
            "{node} lidera o mandato {leads} e confirma a entrada {index} do mandato anterior {term}. Conte cópias só de entradas do mandato atual (§5.4.2, figura 8)";
        CommittedWithoutMajority(node: NodeId, index: LogIndex):
            "{node} commits entry {index} before a majority has printed it. Check how it counts matchIndex, and that followers print their log before they answer (§5.3)",
            "{node} confirma la entrada {index} antes de que una mayoría la imprima. Revisa cómo cuenta matchIndex, y que los seguidores impriman su registro antes de responder (§5.3)",
            "{node} confirma a entrada {index} antes que uma maioria a imprima. Verifique como conta matchIndex, e que os seguidores imprimam o registro antes de responder (§5.3)";
        CommittedUnmatched(node: NodeId, index: LogIndex, leader: NodeId):
            "{node} commits up to its entry {index}, which its leader {leader} does not have. Commit only up to the last entry that an accepted AppendEntries covers (Figure 2)",
            "{node} confirma hasta su entrada {index}, que su líder {leader} no tiene. Confirma solo hasta la última entrada que cubre un AppendEntries aceptado (figura 2)",
            "{node} confirma até a sua entrada {index}, que o seu líder {leader} não tem. Confirme só até a última entrada coberta por um AppendEntries aceito (figura 2)";
        TruncatedWithoutConflict(node: NodeId, first: LogIndex, leader: NodeId):
            "{node} removes its entries from index {first} on, although its leader {leader} has the same entry there. Truncate only at a conflict: a heartbeat or an old AppendEntries may arrive late (§5.3)",
            "{node} elimina sus entradas desde el índice {first}, aunque su líder {leader} tiene ahí la misma entrada. Trunca solo en un conflicto: un latido o un AppendEntries antiguo puede llegar tarde (§5.3)",
            "{node} remove as suas entradas a partir do índice {first}, embora o seu líder {leader} tenha ali a mesma entrada. Trunque só num conflito: um heartbeat ou um AppendEntries antigo pode chegar tarde (§5.3)";
        LoweredCommit(node: NodeId):
            "{node} lowers its commit index. Take leaderCommit only if the result is higher. If the server restarted here, print a line named `InitState` first",
            "{node} baja su índice confirmado. Toma leaderCommit solo si el resultado es mayor. Si el servidor se reinició aquí, imprime antes una línea llamada `InitState`",
            "{node} baixa o seu índice confirmado. Use leaderCommit só se o resultado for maior. Se o servidor reiniciou aqui, imprima antes uma linha chamada `InitState`";
        Led(node: NodeId, term: Term):
            "{node} becomes leader of term {term}",
            "{node} pasa a ser líder del mandato {term}",
            "{node} passa a ser líder do mandato {term}";
        Voted(node: NodeId, candidate: NodeId, term: Term):
            "{node} votes for {candidate} in term {term}",
            "{node} vota por {candidate} en el mandato {term}",
            "{node} vota em {candidate} no mandato {term}";
        Committed(node: NodeId, index: LogIndex):
            "{node} commits the entries up to index {index}",
            "{node} confirma las entradas hasta el índice {index}",
            "{node} confirma as entradas até o índice {index}";
    }
}

impl ClueText {
    /// `false` for the right steps that a later violation contradicts.
    pub const fn is_mistake(&self) -> bool {
        !matches!(self, Self::Led(..) | Self::Voted(..) | Self::Committed(..))
    }

    /// `true` for a loss that is harmless if the crash came before the write reached the disk.
    pub(super) const fn is_loss(&self) -> bool {
        matches!(
            self,
            Self::ForgotTerm(..) | Self::ForgotVote(..) | Self::ForgotEntries(..)
        )
    }
}

/// A step that may explain a violation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Clue {
    pub text: ClueText,
    /// The number of the event, from 1.
    pub event: u64,
    pub line: SourceLine,
    pub node: NodeId,
}

/// The part of a run that a step affects.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Affected {
    Terms(RangeInclusive<Term>),
    Entries(RangeInclusive<LogIndex>),
}

/// Follows a recording event by event.
pub(super) struct MistakeFinder<'r> {
    nodes: SortedMap<NodeId, (&'r NodeState, Vec<Term>)>,
    /// The terms of the committed entries, as the first node to commit each had them.
    pub(super) committed: Vec<Term>,
    /// The clues in the last event.
    found: Vec<(ClueText, Affected)>,
}

/// One event of a node, whose log is still the old one.
struct NodeStep<'r> {
    node: NodeId,
    old: &'r NodeState,
    new: &'r NodeState,
}

fn term_at(log: &[Term], index: LogIndex) -> Option<Term> {
    log.get(usize::try_from(index.0.checked_sub(1)?).ok()?)
        .copied()
}

impl<'r> MistakeFinder<'r> {
    pub(super) fn new(recording: &'r Recording) -> Self {
        let mut finder = Self {
            nodes: SortedMap::new(),
            committed: Vec::new(),
            found: Vec::new(),
        };
        for (id, state) in &recording.start {
            finder.set(*id, state);
            finder.commit(*id, state.commit);
        }
        finder
    }

    pub(super) fn log(&self, node: NodeId) -> &[Term] {
        &self.nodes[&node].1
    }

    /// Takes the next event, and returns its clues.
    pub(super) fn take(&mut self, event: &'r Observation) -> Vec<(ClueText, Affected)> {
        let Observed::Node { node, seen, state } = &event.what else {
            return Vec::new();
        };
        let step = NodeStep {
            node: *node,
            old: self.nodes[node].0,
            new: state,
        };
        match seen {
            NodeEvent::Wiped => self.set(*node, state),
            NodeEvent::Crashed | NodeEvent::Restarted => {
                self.look_at_restart(&step, event.certain.logs);
                self.set(*node, state);
            }
            _ => {
                self.look_at_election(&step, event.certain.logs);
                if event.certain.logs {
                    self.look_at_removal(&step);
                }
                self.set(*node, state);
                self.look_at_commit(&step, event);
            }
        }
        self.commit(*node, state.commit);
        std::mem::take(&mut self.found)
    }

    fn set(&mut self, node: NodeId, new: &'r NodeState) {
        let mut log = self
            .nodes
            .remove(&node)
            .map_or_else(Vec::new, |(_, log)| log);
        if let Some(change) = &new.log {
            log.truncate(change.first.0 as usize - 1);
            log.extend(&change.terms);
        }
        self.nodes.insert(node, (new, log));
    }

    fn commit(&mut self, node: NodeId, commit: LogIndex) {
        let log = &self.nodes[&node].1;
        let new = log.get(self.committed.len()..commit.0.min(log.len() as u64) as usize);
        self.committed.extend(new.unwrap_or_default());
    }

    fn found_in(&mut self, text: ClueText, entries: RangeInclusive<LogIndex>) {
        self.found.push((text, Affected::Entries(entries)));
    }

    /// The other node that leads this node's term now, with its log.
    fn leader_of(&self, step: &NodeStep<'_>) -> Option<(NodeId, &[Term])> {
        let term = step.new.hard_state.current_term;
        let mut others = self.nodes.iter().filter(|(id, _)| *id != step.node);
        let (id, (_, log)) = others.find(|(_, (state, _))| {
            state.role == ObservedRole::Leader && state.hard_state.current_term == term
        })?;
        Some((*id, log))
    }

    /// The indices of the entries that the step removes or replaces.
    fn removed(&self, step: &NodeStep<'_>) -> Option<RangeInclusive<LogIndex>> {
        let removed = step.new.log.as_ref()?.first..=LogIndex(self.log(step.node).len() as u64);
        (!removed.is_empty()).then_some(removed)
    }

    fn look_at_restart(&mut self, step: &NodeStep<'_>, knows_logs: bool) {
        let (node, old, new) = (step.node, step.old.hard_state, step.new.hard_state);
        let terms = Affected::Terms(new.current_term..=old.current_term);
        if new.current_term < old.current_term {
            let text = ClueText::ForgotTerm(node, old.current_term, new.current_term);
            self.found.push((text, terms));
        } else if let (Some(candidate), None) = (old.voted_for, new.voted_for)
            && new.current_term == old.current_term
        {
            let text = ClueText::ForgotVote(node, candidate, old.current_term);
            self.found.push((text, terms));
        }
        if let Some(removed) = self.removed(step).filter(|_| knows_logs) {
            let text = ClueText::ForgotEntries(node, *removed.start());
            self.found_in(text, removed);
        }
    }

    fn look_at_election(&mut self, step: &NodeStep<'_>, knows_logs: bool) {
        let (node, old, new) = (step.node, step.old.hard_state, step.new.hard_state);
        let term = new.current_term;
        let mut add = |text| self.found.push((text, Affected::Terms(term..=term)));
        let leads = |state: &NodeState| state.role == ObservedRole::Leader;
        if leads(step.new) && (!leads(step.old) || term != old.current_term) {
            add(ClueText::Led(node, term));
        }
        match (old.voted_for, new.voted_for) {
            _ if old == new => {}
            (_, Some(candidate)) => {
                add(ClueText::Voted(node, candidate, term));
                // Some programs note their leader as their vote. Only a candidate asks for one.
                let (state, log) = &self.nodes[&candidate];
                let asks =
                    state.role == ObservedRole::Candidate && state.hard_state.current_term == term;
                let own = &self.nodes[&node].1;
                if knows_logs && asks && (log.last(), log.len()) < (own.last(), own.len()) {
                    add(ClueText::VotedForOlderLog(node, candidate));
                }
            }
            (Some(candidate), None) if term == old.current_term => {
                add(ClueText::ClearedVote(node, candidate, term));
            }
            (_, None) => {}
        }
    }

    fn look_at_removal(&mut self, step: &NodeStep<'_>) {
        let Some((removed, (leader, of_leader))) = self.removed(step).zip(self.leader_of(step))
        else {
            return;
        };
        let first = *removed.start();
        let only_removes = step.new.log.iter().any(|change| change.terms.is_empty());
        if only_removes && term_at(of_leader, first) == term_at(self.log(step.node), first) {
            let text = ClueText::TruncatedWithoutConflict(step.node, first, leader);
            self.found_in(text, removed);
        }
    }

    /// Expects the node's new log.
    fn look_at_commit(&mut self, step: &NodeStep<'_>, event: &Observation) {
        let (node, old, index) = (step.node, step.old.commit, step.new.commit);
        if index < old {
            self.found_in(ClueText::LoweredCommit(node), index.next()..=old);
        }
        let Some(term) =
            term_at(self.log(node), index).filter(|_| index > old && event.certain.logs)
        else {
            return;
        };
        let highest = LogIndex(self.committed.len() as u64);
        let current = step.new.hard_state.current_term;
        let has_it = |id: &NodeId| term_at(self.log(*id), index) == Some(term);
        let holders: NodeSet = self
            .nodes
            .iter()
            .map(|&(id, _)| id)
            .filter(has_it)
            .collect();
        let configuration = step.new.configuration;
        let is_everywhere = configuration.electorate().difference(holders).is_empty();
        let text = match (step.new.role, self.leader_of(step)) {
            (ObservedRole::Follower, Some((leader, _))) if !holders.contains(leader) => {
                let text = ClueText::CommittedUnmatched(node, index, leader);
                return self.found_in(text, old.next()..=index);
            }
            _ if index <= highest => return,
            // A leader may commit an older entry that every voter has (§5.4.2).
            (ObservedRole::Leader, _) if term < current && !is_everywhere => {
                ClueText::CommittedPriorTerm(node, current, index, term)
            }
            (ObservedRole::Leader, _)
                if event.certain.quorums && !configuration.is_quorum(holders) =>
            {
                ClueText::CommittedWithoutMajority(node, index)
            }
            _ => ClueText::Committed(node, index),
        };
        self.found_in(text, highest.next()..=index);
    }
}
