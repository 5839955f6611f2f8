//! Builds the run that the page plays and the safety checks observe.
//!
//! It leaves out what is harmless in a real program, and a violation in the simulator: a commit index
//! that falls or passes the log, and a vote that only notes the leader.

use std::collections::{BTreeMap, HashMap, VecDeque};
use std::rc::Rc;
use std::sync::Arc;

use flotilla_raft::{
    AppendResult, Configuration, HardState, InstallResult, LogIndex, NodeId, NodeSet, ObservedRole,
    Span, Term, Time,
};
use flotilla_simulator::check::Property;
use flotilla_simulator::sim::{
    Coverage, LogChange, MessageSummary, NodeEvent, NodeState, Observation, Observed,
    ObservedMessage, RecordedCommand, Recording,
};

use super::cluster::Cluster;
use super::cross_check::RecordedRpc;
use super::line::{LineContent, Saved, term};
use super::state::RecordedLog;
use crate::SourceLine;

/// The time for which the picture shows a message that never arrives.
const LOST_AFTER: Span = Span::from_millis(5);
/// Once the messages of a file have carried this many entries, the long ones are left out.
const MAX_CARRIED: usize = 2_000_000;
const LONG_MESSAGE: usize = 8;

/// The numbers of entries that all runs of a file have needed so far.
#[derive(Clone, Copy, Default)]
pub(super) struct Effort {
    pub(super) carried: usize,
    pub(super) stored: usize,
    pub(super) compared: usize,
}

impl Effort {
    pub(super) const fn omits_messages(self) -> bool {
        self.carried > MAX_CARRIED
    }
}

struct Shown {
    state: NodeState,
    /// The whole log, with the entries that a snapshot has replaced.
    terms: Vec<Term>,
    source: Rc<RecordedLog>,
    /// `None` before the first start.
    is_up: Option<bool>,
    saved: HardState,
    applied: u64,
}

pub(super) struct RunPicture {
    servers: Vec<Shown>,
    events: Vec<Observation>,
    lines: Vec<SourceLine>,
    committed: Vec<Term>,
    commands: BTreeMap<(LogIndex, Term), RecordedCommand>,
    highest_applied: u64,
    groups: Vec<NodeSet>,
    /// The requests (`false`) and replies (`true`) that will arrive.
    in_flight: HashMap<(i64, bool), ObservedMessage>,
    losses: VecDeque<(Time, u64, SourceLine)>,
    messages: u64,
    coverage: Coverage,
    pub(super) effort: Effort,
}

fn blank(servers: usize) -> NodeState {
    NodeState {
        hard_state: HardState::default(),
        durable: true,
        role: ObservedRole::Follower,
        commit: LogIndex::ZERO,
        applied: LogIndex::ZERO,
        configuration: Configuration::new(NodeSet::first(servers)),
        snapshot: LogIndex::ZERO,
        log: None,
    }
}

impl RunPicture {
    pub(super) fn new(servers: usize, has_logs: bool, effort: Effort) -> Self {
        let shown = |_| Shown {
            state: blank(servers),
            terms: Vec::new(),
            source: Rc::default(),
            is_up: None,
            saved: HardState::default(),
            applied: 0,
        };
        Self {
            servers: (0..servers).map(shown).collect(),
            events: Vec::new(),
            lines: Vec::new(),
            committed: Vec::new(),
            commands: BTreeMap::new(),
            highest_applied: 0,
            groups: Vec::new(),
            in_flight: HashMap::new(),
            losses: VecDeque::new(),
            messages: 0,
            // The rules count the votes, with more knowledge than the safety check has.
            coverage: Coverage {
                votes: false,
                ends: has_logs,
                logs: has_logs,
                quorums: has_logs,
            },
            effort,
        }
    }

    fn count(&self) -> u64 {
        self.events.len() as u64
    }

    fn push(&mut self, at: Time, line: SourceLine, what: Observed) {
        let certain = self.coverage;
        self.events.push(Observation { at, what, certain });
        self.lines.push(line);
    }

    /// Returns the number of the event.
    fn add(&mut self, cluster: &Cluster<'_>, what: Observed) -> u64 {
        while let Some((at, number, line)) = self.losses.pop_front_if(|loss| loss.0 <= cluster.now)
        {
            self.push(at, line, Observed::Lost(number));
        }
        self.push(cluster.now, cluster.line, what);
        self.count()
    }

    fn add_of(&mut self, cluster: &Cluster<'_>, node: NodeId, seen: NodeEvent) -> u64 {
        if cluster.reading.leader.is_none() || !cluster.reading.candidacies.is_empty() {
            self.state(cluster, node, false);
        }
        let state = self.servers[node.index()].state.clone();
        self.add(cluster, Observed::Node { node, seen, state })
    }

    /// Shows a server that is down with the majority, because the tester also cuts its links.
    pub(super) fn links(&mut self, cluster: &Cluster<'_>) {
        let mut groups: Vec<NodeSet> = Vec::new();
        let is_up = |id: &NodeId| cluster.server(*id).is_up;
        for id in cluster.ids().filter(is_up) {
            let mut group = cluster.reach(id);
            for joined in groups.extract_if(.., |other| {
                !other.intersection(cluster.reach(id)).is_empty()
            }) {
                group = group.union(joined);
            }
            groups.push(group);
        }
        if let Some(largest) = groups.iter_mut().max_by_key(|group| group.len()) {
            largest.extend(cluster.ids().filter(|id| !is_up(id)));
        }
        // Before the first message, the tester is still connecting the servers.
        if groups.len() < 2 || self.messages == 0 {
            groups.clear();
        }
        if groups != self.groups {
            self.groups.clone_from(&groups);
            self.add(cluster, Observed::Partition(groups));
        }
    }

    pub(super) fn crash(&mut self, cluster: &Cluster<'_>, node: NodeId) {
        let shown = &mut self.servers[node.index()];
        if shown.is_up != Some(true) {
            return;
        }
        shown.is_up = Some(false);
        shown.applied = 0;
        let hard_state = if shown.state.durable {
            shown.state.hard_state
        } else {
            shown.saved
        };
        let state = NodeState {
            hard_state,
            snapshot: shown.state.snapshot,
            ..blank(cluster.servers.len())
        };
        shown.state = state.clone();
        let seen = NodeEvent::Crashed;
        self.add(cluster, Observed::Node { node, seen, state });
    }

    pub(super) fn save(&mut self, cluster: &Cluster<'_>, node: NodeId, saved: &Saved) {
        self.servers[node.index()].saved = HardState {
            current_term: saved.term,
            voted_for: cluster
                .reading
                .vote(saved.term, Some(saved.vote), cluster.servers.len()),
        };
    }

    fn change_log(&mut self, node: NodeId, log: &Rc<RecordedLog>) -> Option<LogChange> {
        let shown = &mut self.servers[node.index()];
        if Rc::ptr_eq(&std::mem::replace(&mut shown.source, log.clone()), log) {
            return None;
        }

        let base = log.base as usize;
        let mut terms = match self.committed.get(..base).or(shown.terms.get(..base)) {
            Some(compacted) => compacted.to_vec(),
            None => {
                // No server has shown the entries in this snapshot.
                self.coverage.logs = false;
                let mut compacted = self.committed.clone();
                compacted.resize(base, compacted.last().copied().unwrap_or(Term(1)));
                compacted
            }
        };
        self.committed
            .extend(terms.get(self.committed.len()..).unwrap_or_default());
        terms.extend(&log.terms);

        let old = std::mem::replace(&mut shown.terms, terms);
        let kept = old
            .iter()
            .zip(&shown.terms)
            .take_while(|(old, new)| old == new)
            .count();
        self.effort.compared += shown.terms.len();
        self.effort.stored += shown.terms.len() - kept;

        (kept < old.len().max(shown.terms.len())).then(|| LogChange {
            first: LogIndex(kept as u64 + 1),
            terms: shown.terms[kept..].to_vec(),
            commands: Vec::new(),
        })
    }

    /// `is_asked` is `true` while the server handles a `RequestVote` of the candidate that its vote names.
    pub(super) fn state(&mut self, cluster: &Cluster<'_>, node: NodeId, is_asked: bool) -> u64 {
        let server = cluster.server(node);
        // A restarted server may apply entries before its first state is read.
        if cluster.reading.trust.term && server.fields.term.is_none() {
            return self.count();
        }

        let new = &server.state;
        let log = self.change_log(node, &new.log);
        let shown = &mut self.servers[node.index()];
        let was_up = shown.is_up.replace(true);

        let old = shown.state.hard_state;
        // A follower's vote for itself may be the 0 that stands for no vote.
        let campaigns = new.vote == Some(node) && new.role != ObservedRole::Follower;
        let kept = if old.current_term == new.term {
            old.voted_for
        } else {
            None
        };
        // A persisted vote, too, may only note the leader.
        let is_loaded = was_up != Some(true) && kept.and(new.vote).is_none();
        let is_cast = is_asked || campaigns || is_loaded;
        let hard_state = HardState {
            current_term: new.term,
            voted_for: if is_cast { new.vote } else { kept },
        };

        let commit = new.commit.max(new.log.base).max(shown.state.commit.0);
        let commit = commit.min(shown.terms.len() as u64);
        let news = shown.terms.get(self.committed.len()..commit as usize);
        self.committed.extend(news.unwrap_or_default());

        let shows_disk = cluster.reading.persists && cluster.reading.trust.term;
        let is_saved = shown.saved.current_term == new.term && shown.saved.voted_for == new.vote;
        let state = NodeState {
            hard_state,
            durable: is_saved || !shows_disk || was_up != Some(true),
            role: new.role,
            commit: LogIndex(commit),
            applied: LogIndex(
                shown
                    .applied
                    .max(new.log.base)
                    .max(shown.state.applied.0)
                    .min(commit),
            ),
            configuration: shown.state.configuration,
            snapshot: LogIndex(new.log.base),
            log: None,
        };
        if state == shown.state && log.is_none() && was_up != Some(false) {
            return self.count();
        }

        shown.state = state.clone();
        let seen = if was_up == Some(false) {
            NodeEvent::Restarted
        } else {
            NodeEvent::State
        };
        let state = NodeState { log, ..state };
        self.add(cluster, Observed::Node { node, seen, state })
    }

    pub(super) fn apply(
        &mut self,
        cluster: &Cluster<'_>,
        node: NodeId,
        index: i64,
        command: &str,
    ) -> u64 {
        let index = index.max(0) as u64;
        let shown = &mut self.servers[node.index()];
        shown.applied = index;
        self.highest_applied = self.highest_applied.max(index);
        if let Some(term) = cluster.server(node).state.log.at(index) {
            let command = || Arc::new(super::printable(command));
            self.commands
                .entry((LogIndex(index), term))
                .or_insert_with(command);
        }
        self.state(cluster, node, false)
    }

    fn send(
        &mut self,
        cluster: &Cluster<'_>,
        key: (i64, bool),
        says: MessageSummary,
        terms: Vec<Term>,
    ) -> u64 {
        let (number, is_reply) = key;
        let rpc = &cluster.rpcs[&number];
        let request = rpc.request;
        let (from, to, arrives) = if is_reply {
            (request.to, rpc.from, rpc.returns)
        } else {
            (rpc.from, request.to, rpc.arrives)
        };
        if from == to {
            return self.count();
        }

        self.messages += 1;
        // A vote belongs to the term of its request, even if the reply still has the voter's earlier term.
        let is_vote = says == MessageSummary::RequestVoteReply { granted: true };
        let term = match rpc.reply {
            // A PreVote names a term that nobody has to keep.
            _ if matches!(request.body, LineContent::PreVote(_)) => cluster.server(from).state.term,
            Some(reply) if is_reply && !is_vote => reply.term,
            _ => request.term,
        };
        let message = ObservedMessage {
            number: self.messages,
            from,
            to,
            term,
            says,
            terms,
            arrives: arrives.unwrap_or(cluster.now + LOST_AFTER),
            lost: arrives.is_none(),
        };

        let event = self.add_of(cluster, from, NodeEvent::Sent(message.clone()));
        if message.lost {
            self.losses
                .push_back((message.arrives, message.number, cluster.line));
        } else {
            self.in_flight.insert(key, message);
        }
        event
    }

    /// `key` is the RPC, and `true` for its reply.
    pub(super) fn receive(&mut self, cluster: &Cluster<'_>, key: (i64, bool)) -> u64 {
        match self.in_flight.remove(&key) {
            Some(message) => self.add_of(cluster, message.to, NodeEvent::Received(message)),
            None => self.count(),
        }
    }

    pub(super) fn call(&mut self, cluster: &Cluster<'_>, id: i64) -> u64 {
        let request = cluster.rpcs[&id].request;
        let index = |printed| LogIndex(cluster.reading.numbering.index(printed));
        let end = |last: &Option<(Term, i64)>| {
            last.map(|(term, printed)| (term, index(printed)))
                .unwrap_or_default()
        };

        let mut terms = Vec::new();
        let says = match &request.body {
            LineContent::Vote(last) => MessageSummary::RequestVote { last: end(last) },
            LineContent::PreVote(last) => MessageSummary::PreVote {
                campaign_term: request.term,
                last: end(last),
            },
            LineContent::Append { entries, .. }
                if entries.len() > LONG_MESSAGE && self.effort.omits_messages() =>
            {
                return self.count();
            }
            LineContent::Append {
                previous,
                entries,
                commit,
            } => {
                terms.extend(entries.values().map(term));
                self.effort.carried += terms.len();
                MessageSummary::AppendEntries {
                    previous: (index(previous.0), previous.1),
                    entries: terms.len() as u64,
                    commit: commit.map_or(LogIndex::ZERO, index),
                }
            }
            LineContent::Snapshot(last, term) => {
                terms.push(*term);
                MessageSummary::InstallSnapshot {
                    last_index: index(*last),
                    offset: 0,
                    bytes: 0,
                    done: true,
                }
            }
            LineContent::Heartbeat | LineContent::Other => return self.count(),
        };

        self.send(cluster, (id, false), says, terms)
    }

    pub(super) fn end(&mut self, cluster: &Cluster<'_>, id: i64) -> u64 {
        match summarize_reply(cluster, &cluster.rpcs[&id]) {
            Some(says) => self.send(cluster, (id, true), says, Vec::new()),
            None => self.count(),
        }
    }

    /// Returns the line of each event, too.
    pub(super) fn finish(mut self) -> (Recording, Vec<SourceLine>) {
        // If the program hides no-op entries from the tester, the commands belong to other indices.
        if self.highest_applied != self.committed.len() as u64 {
            self.commands.clear();
        }
        let count = self.servers.len();
        let recording = Recording {
            start: NodeSet::first(count)
                .iter()
                .map(|id| (id, blank(count)))
                .collect(),
            events: self.events,
            sight: self.coverage,
            vouched: 0..u64::MAX,
            // The picture's indices fall only where it keeps them inside a log that has shrunk.
            disputed: vec![Property::Monotonic.name()],
            commands: self.commands,
        };
        (recording, self.lines)
    }
}

/// A rejection gets the follower's entry at `prevLogIndex`, or the end of its log.
fn summarize_reply(cluster: &Cluster<'_>, rpc: &RecordedRpc<'_>) -> Option<MessageSummary> {
    let request = rpc.request;
    let index = |printed| LogIndex(cluster.reading.numbering.index(printed));
    let is_stale = rpc.reply?.term > request.term;

    Some(match &request.body {
        LineContent::Vote(_) => MessageSummary::RequestVoteReply {
            granted: rpc.agrees()?,
        },
        LineContent::PreVote(_) => MessageSummary::PreVoteReply {
            campaign_term: request.term,
            granted: rpc.agrees()?,
        },
        LineContent::Append {
            previous, entries, ..
        } => {
            let prev_log_index = index(previous.0);
            let log = &cluster.server(request.to).state.log;
            MessageSummary::AppendEntriesReply(if rpc.agrees()? {
                AppendResult::Matched {
                    match_index: LogIndex(prev_log_index.0 + entries.len() as u64),
                }
            } else if is_stale {
                AppendResult::StaleTerm
            } else {
                let conflict_term = log.at(prev_log_index.0);
                let before = log
                    .terms
                    .partition_point(|&stored| conflict_term.is_none_or(|term| stored < term));
                let conflict_index = LogIndex(log.base + before as u64 + 1);
                AppendResult::Conflict {
                    prev_log_index,
                    conflict_term,
                    conflict_index,
                }
            })
        }
        LineContent::Snapshot(last, _) => {
            let last_index = index(*last);
            let result = if is_stale {
                InstallResult::Refused
            } else {
                InstallResult::Matched {
                    match_index: last_index,
                }
            };
            MessageSummary::InstallSnapshotReply { last_index, result }
        }
        LineContent::Heartbeat | LineContent::Other => return None,
    })
}
