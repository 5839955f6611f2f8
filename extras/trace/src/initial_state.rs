//! Finds the nodes of a trace, and their states before the first event.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_raft::{Configuration, HardState, NodeId, NodeSet, ObservedRole, Term};

use super::event::{EventName, PrintedLog, TraceEvent};
use super::names::{self, NodeNames};
use super::{FileError, error};

/// Maps the numbers of node names to [`NodeId`]s.
#[derive(Debug)]
pub(super) struct NodeIds {
    ids: BTreeMap<u64, NodeId>,
    /// Sorted by id.
    all: Vec<(NodeId, u64)>,
}

impl NodeIds {
    /// Collects every node that a line mentions. If all names are numbers from 1 to 64, they become
    /// the ids. Otherwise the ids follow the order of the names.
    pub(super) fn new(events: &[TraceEvent], names: &NodeNames) -> Result<Self, FileError> {
        let mut numbers = BTreeSet::new();
        for event in events {
            let ends = event
                .message
                .iter()
                .flat_map(|message| [message.from, message.to]);
            let members = event.members.iter().flatten().flatten().copied();
            let mentioned = ends.chain(members).chain(event.vote).chain([event.node]);
            numbers.extend(mentioned.filter(|&number| number > 0));

            if numbers.len() > usize::from(NodeId::MAX) {
                let most = NodeId::MAX;
                let message = format!("there are too many servers; a run can have at most {most}");
                return Err(error(event.line, message));
            }
        }

        let numbers = numbers.into_iter();
        let mut named: Vec<(String, u64)> = numbers.map(|n| (names.name(n), n)).collect();
        named.sort_by_key(|(name, _)| names::order(name));

        // The servers keep their numbers if each of them is a valid id.
        let own_ids: Option<Vec<NodeId>> = named
            .iter()
            .map(|(name, _)| NodeId::new(name.parse().ok()?))
            .collect();
        let mut nodes = Self {
            ids: BTreeMap::new(),
            all: Vec::new(),
        };
        for (position, (_, number)) in named.iter().enumerate() {
            let id = match &own_ids {
                Some(ids) => ids[position],
                None => NodeId::from_index(position),
            };
            nodes.ids.insert(*number, id);
            nodes.all.push((id, *number));
        }
        Ok(nodes)
    }

    /// Returns `None` for the number 0.
    pub(super) fn id(&self, number: u64) -> Option<NodeId> {
        self.ids.get(&number).copied()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (NodeId, u64)> {
        self.all.iter().copied()
    }

    /// The nodes that printed a line for which `counts` returns `true`.
    pub(super) fn of_lines(
        &self,
        lines: &[TraceEvent],
        counts: fn(&TraceEvent) -> bool,
    ) -> NodeSet {
        let lines = lines.iter().filter(|line| counts(line));
        lines.filter_map(|line| self.id(line.node)).collect()
    }

    /// The term and the vote in a line; absent fields count as 0.
    pub(super) fn hard_state(&self, event: &TraceEvent) -> HardState {
        HardState {
            current_term: Term(event.term.unwrap_or(0)),
            voted_for: event.vote.and_then(|vote| self.id(vote)),
        }
    }

    /// The configuration in a line, unless it has no voters.
    pub(super) fn configuration(&self, event: &TraceEvent) -> Option<Configuration> {
        let set = |numbers: &Vec<u64>| {
            NodeSet::from_iter(numbers.iter().filter_map(|&number| self.id(number)))
        };
        let [voters, outgoing, learners] = event.members.as_ref()?.each_ref().map(set);
        (!voters.is_empty()).then(|| Configuration::of(voters, outgoing, learners))
    }
}

/// Number of first events that only describe the start: no node has campaigned, led or sent
/// anything.
pub(super) fn length(events: &[TraceEvent]) -> usize {
    events
        .iter()
        .take_while(|event| {
            matches!(
                event.name,
                EventName::InitState | EventName::Configure | EventName::Prelude
            )
        })
        .count()
}

/// A node's state at the start: its lines in the prelude merged, or else its first line.
pub(super) fn start(events: &[TraceEvent], prelude: usize, node: u64) -> Option<TraceEvent> {
    let of_node = |event: &&TraceEvent| event.node == node;
    let in_prelude = events[..prelude].iter().filter(of_node);
    in_prelude
        .cloned()
        .reduce(later)
        .or_else(|| events[prelude..].iter().find(of_node).cloned())
}

/// Merges two lines; the later one wins.
fn later(before: TraceEvent, after: TraceEvent) -> TraceEvent {
    let log = match (before.log, after.log) {
        (Some(printed @ PrintedLog::From { .. }), Some(PrintedLog::Last(last)))
            if printed.last() == last =>
        {
            Some(printed)
        }
        (before, after) => after.or(before),
    };
    TraceEvent {
        term: after.term.or(before.term),
        vote: after.vote.or(before.vote),
        commit: after.commit.or(before.commit),
        applied: after.applied.or(before.applied),
        members: after.members.or(before.members),
        log,
        ..after
    }
}

/// The first configuration: that of the first candidate, or else the last one in the trace, or else
/// all nodes.
pub(super) fn configuration(events: &[TraceEvent], nodes: &NodeIds) -> Configuration {
    let campaigns = events
        .iter()
        .filter(|event| event.role.unwrap_or_default() != ObservedRole::Follower);
    let newest_first = events.iter().rev();
    campaigns
        .chain(newest_first)
        .find_map(|event| nodes.configuration(event))
        .unwrap_or_else(|| Configuration::new(nodes.iter().map(|(id, _)| id).collect()))
}
