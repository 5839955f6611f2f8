//! Finds the steps of a recorded run that break a rule of the paper's Figure 2. Such a step often
//! comes long before the violation that it causes, and in most runs it causes none.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use flotilla_raft::{LogIndex, NodeId, NodeSet, ObservedRole, Term};
use flotilla_simulator::sim::{Coverage, NodeEvent, NodeState, Observation, Observed, Recording};

use super::clues::ClueText;

/// The part of a run that a step affects.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Affected {
    Terms(RangeInclusive<Term>),
    Entries(RangeInclusive<LogIndex>),
}

/// Follows a recording event by event.
pub(super) struct MistakeFinder<'r> {
    nodes: BTreeMap<NodeId, (&'r NodeState, Vec<Term>)>,
    /// The terms of the committed entries, as the first node to commit each had them.
    pub(super) committed: Vec<Term>,
    /// The servers that have led each term.
    pub(super) leaders: BTreeMap<Term, NodeSet>,
    /// The servers that have voted in each term for each other server.
    voters: BTreeMap<(Term, NodeId), NodeSet>,
    /// `true` if any server of the run votes for another. Otherwise the trace lacks the votes.
    has_votes: bool,
    /// The clues in the last event.
    found: Vec<(ClueText, Affected)>,
}

/// One event of a node, whose log is still the old one.
struct NodeStep<'r> {
    node: NodeId,
    old: &'r NodeState,
    new: &'r NodeState,
}

fn votes_for_other(event: &Observation) -> bool {
    let Observed::Node { node, state, .. } = &event.what else {
        return false;
    };
    state.hard_state.voted_for.is_some_and(|vote| vote != *node)
}

fn term_at(log: &[Term], index: LogIndex) -> Option<Term> {
    log.get(usize::try_from(index.0.checked_sub(1)?).ok()?)
        .copied()
}

impl<'r> MistakeFinder<'r> {
    pub(super) fn new(recording: &'r Recording) -> Self {
        let mut finder = Self {
            nodes: BTreeMap::new(),
            committed: Vec::new(),
            leaders: BTreeMap::new(),
            voters: BTreeMap::new(),
            has_votes: recording.events.iter().any(votes_for_other),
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
                self.look_at_election(&step, event.certain);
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
        let term = new.hard_state.current_term;
        if new.role == ObservedRole::Leader {
            self.leaders.entry(term).or_default().insert(node);
        }
        if let Some(candidate) = new.hard_state.voted_for.filter(|&vote| vote != node) {
            self.voters
                .entry((term, candidate))
                .or_default()
                .insert(node);
        }
    }

    fn commit(&mut self, node: NodeId, commit: LogIndex) {
        let log = &self.nodes[&node].1;
        let new = log.get(self.committed.len()..commit.0.min(log.len() as u64) as usize);
        self.committed.extend(new.unwrap_or_default());
    }

    fn found_in(&mut self, text: ClueText, entries: RangeInclusive<LogIndex>) {
        self.found.push((text, Affected::Entries(entries)));
    }

    /// The other node that leads this node's term now, with its log, unless the term has had two.
    fn leader_of(&self, step: &NodeStep<'_>) -> Option<(NodeId, &[Term])> {
        let term = step.new.hard_state.current_term;
        let mut others = self.nodes.iter().filter(|&(&id, _)| id != step.node);
        let (id, (_, log)) = others.find(|(_, (state, _))| {
            state.role == ObservedRole::Leader && state.hard_state.current_term == term
        })?;
        (self.leaders[&term].len() == 1).then_some((*id, log))
    }

    /// The indices of the entries that the step removes or replaces.
    fn removed(&self, step: &NodeStep<'_>) -> Option<RangeInclusive<LogIndex>> {
        let removed = step.new.log.as_ref()?.first..=LogIndex(self.log(step.node).len() as u64);
        (!removed.is_empty()).then_some(removed)
    }

    fn look_at_restart(&mut self, step: &NodeStep<'_>, knows_logs: bool) {
        let node = step.node;
        let old = step.old.hard_state;
        let new = step.new.hard_state;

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

        if knows_logs && let Some(removed) = self.removed(step) {
            let text = ClueText::ForgotEntries(node, *removed.start());
            self.found_in(text, removed);
        }
    }

    fn look_at_election(&mut self, step: &NodeStep<'_>, certain: Coverage) {
        let node = step.node;
        let old = step.old.hard_state;
        let new = step.new.hard_state;
        let term = new.current_term;
        let mut add = |text| self.found.push((text, Affected::Terms(term..=term)));

        let leads = |state: &NodeState| state.role == ObservedRole::Leader;
        if leads(step.new) && (!leads(step.old) || term != old.current_term) {
            add(ClueText::Led(node, term));
            let mut voters = self.voters.get(&(term, node)).copied().unwrap_or_default();
            voters.insert(node);
            let has_won = step.new.configuration.is_quorum(voters) || !self.has_votes;
            if !has_won && leads(step.old) {
                add(ClueText::KeptLeading(node, term));
            } else if !has_won && certain.quorums {
                add(ClueText::LedWithoutMajority(node, term, voters.len()));
            }
        }

        if term < old.current_term {
            add(ClueText::LoweredTerm(node, old.current_term, term));
        }

        match (old.voted_for, new.voted_for) {
            _ if old == new => {}
            (first, Some(candidate)) => {
                if let Some(first) = first
                    && term == old.current_term
                {
                    add(ClueText::ChangedVote(node, first, candidate, term));
                }
                add(ClueText::Voted(node, candidate, term));

                // Some programs note their leader as their vote. Only a candidate asks for one.
                let (state, log) = &self.nodes[&candidate];
                let asks =
                    state.role == ObservedRole::Candidate && state.hard_state.current_term == term;
                let voter_log = &self.nodes[&node].1;
                if certain.logs
                    && asks
                    && (log.last(), log.len()) < (voter_log.last(), voter_log.len())
                {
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
        let Some(removed) = self.removed(step) else {
            return;
        };
        let first = *removed.start();
        let term = step.new.hard_state.current_term;
        let only_removes = step.new.log.iter().any(|change| change.terms.is_empty());
        let text = match self.leader_of(step) {
            _ if step.new.role == ObservedRole::Leader => ClueText::LeaderRemoved(step.node, first),
            Some((leader, log))
                if only_removes && term_at(log, first) == term_at(self.log(step.node), first) =>
            {
                ClueText::TruncatedWithoutConflict(step.node, first, leader)
            }
            _ if !only_removes => ClueText::ReplacedWithoutLeader(step.node, first, term),
            _ => return,
        };
        self.found_in(text, removed);
    }

    /// Expects the node's new log.
    fn look_at_commit(&mut self, step: &NodeStep<'_>, event: &Observation) {
        let node = step.node;
        let old = step.old.commit;
        let index = step.new.commit;

        if index < old {
            self.found_in(ClueText::LoweredCommit(node), index.next()..=old);
        }
        if index > old && index.0 > self.log(node).len() as u64 && event.certain.ends {
            self.found_in(
                ClueText::CommittedBeyondLog(node, index),
                old.next()..=index,
            );
        }

        if index <= old || !event.certain.logs {
            return;
        }
        let Some(term) = term_at(self.log(node), index) else {
            return;
        };

        let highest = LogIndex(self.committed.len() as u64);
        let current = step.new.hard_state.current_term;
        let has_it = |id: &NodeId| term_at(self.log(*id), index) == Some(term);
        let holders: NodeSet = self.nodes.keys().copied().filter(has_it).collect();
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
