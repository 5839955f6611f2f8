//! Turns the lines of one run into a [`Recording`], in which every event has the full state of its
//! node.

use std::sync::Arc;

use crate::raft::{Configuration, HardState, LogIndex, NodeId, NodeSet, ObservedRole, Term, Time};
use crate::scenario::Error;
use crate::sim::{Coverage, LogChange, NodeEvent, NodeState, Observation, Observed, Recording};

use super::entries::{AssumedTerms, ClusterLogs, NodeLog};
use super::event::{EventName, MessageType, PrintedMessage, TraceEvent};
use super::lives::{self, Life};
use super::messages::{MessageMatcher, Sender};
use super::names::NodeNames;
use super::prelude::{self, NodeIds};
use super::{Trace, error};

pub(super) fn resolve(
    events: Vec<TraceEvent>,
    times: &[Time],
    names: &NodeNames,
) -> Result<Trace, Error> {
    let mut timed: Vec<(Time, TraceEvent)> = times.iter().copied().zip(events).collect();
    // The sort is stable: lines with the same time keep their order.
    timed.sort_by_cached_key(|&(at, _)| at.0);
    let (times, events): (Vec<Time>, Vec<TraceEvent>) = timed.into_iter().unzip();
    let mut resolver = Resolver::new(&events, names)?;
    let prelude = prelude::length(&events);
    let start = resolver.start(&events, prelude)?;
    for (&at, event) in times.iter().zip(&events).skip(prelude) {
        resolver.take(at, event)?;
    }
    Ok(resolver.finish(start, &events, names))
}

/// The state of a node after its last line.
#[derive(Debug)]
struct NodeTrack {
    hard_state: HardState,
    role: ObservedRole,
    commit: u64,
    applied: u64,
    configuration: Configuration,
    entries: NodeLog,
    /// `true` after the node's first line.
    seen: bool,
    /// Positions of the node's events since it started.
    life: Vec<usize>,
    /// Positions of the events before the last crash, until a line shows the content of the disk.
    unsettled: Option<Vec<usize>>,
}

struct Resolver {
    nodes: NodeIds,
    /// By [`NodeId::index`].
    tracks: Vec<NodeTrack>,
    logs: ClusterLogs,
    messages: MessageMatcher,
    events: Vec<Observation>,
    lives: Vec<Life>,
    /// `true` if any line has an applied index.
    tells_applied: bool,
    /// `true` if a message grants a vote.
    grants: bool,
    /// `true` if a message answers an `AppendEntries`.
    answers: bool,
    /// `true` if the highest commit index rises during the trace.
    commits: bool,
    /// `true` if a node leads without a `BecomeLeader` line.
    leads_unelected: bool,
}

impl Resolver {
    fn new(events: &[TraceEvent], names: &NodeNames) -> Result<Self, Error> {
        let nodes = NodeIds::new(events, names)?;
        let places = nodes.iter().map(|(id, _)| id.index() + 1).max();
        let fresh = || NodeTrack {
            hard_state: HardState::default(),
            role: ObservedRole::Follower,
            commit: 0,
            applied: 0,
            configuration: Configuration::default(),
            entries: NodeLog::default(),
            seen: false,
            life: Vec::new(),
            unsettled: None,
        };
        Ok(Self {
            tracks: std::iter::repeat_with(fresh)
                .take(places.unwrap_or(0))
                .collect(),
            nodes,
            logs: ClusterLogs::new(AssumedTerms::new(events)),
            messages: MessageMatcher::new(),
            events: Vec::with_capacity(events.len()),
            lives: Vec::new(),
            tells_applied: events.iter().any(|event| event.applied.is_some()),
            grants: false,
            answers: false,
            commits: false,
            leads_unelected: false,
        })
    }

    fn start(
        &mut self,
        events: &[TraceEvent],
        prelude: usize,
    ) -> Result<Vec<(NodeId, NodeState)>, Error> {
        let first = prelude::configuration(events, &self.nodes);
        let mut start = Vec::new();
        for (id, number) in self.nodes.iter() {
            let track = &mut self.tracks[id.index()];
            if first.members().contains(id) {
                track.configuration = first;
            }
            if let Some(event) = prelude::start(events, prelude, number) {
                track.seen = events[..prelude].iter().any(|event| event.node == number);
                let told = self.nodes.configuration(&event);
                if track.configuration == Configuration::default() {
                    track.configuration = told.unwrap_or_default();
                }
                track.hard_state = HardState {
                    current_term: Term(event.term.unwrap_or(0)),
                    voted_for: event.vote.and_then(|vote| self.nodes.id(vote)),
                };
                self.logs.start(&mut track.entries, &event)?;
                let last = track.entries.last();
                track.commit = event.commit.unwrap_or(0).min(last);
                let applied = if self.tells_applied {
                    event.applied
                } else {
                    event.commit
                };
                track.applied = applied.unwrap_or(0).min(track.commit);
                self.logs
                    .committed(&mut track.entries, track.commit, |_| true);
            }
            let log = LogChange {
                first: LogIndex(1),
                terms: track.entries.terms().to_vec(),
            };
            start.push((id, track.state(Some(log))));
        }
        Ok(start)
    }

    fn take(&mut self, at: Time, event: &TraceEvent) -> Result<(), Error> {
        let Some(id) = self.nodes.id(event.node) else {
            return Ok(());
        };
        let place = self.events.len();
        let track = &self.tracks[id.index()];
        let begins_again = event.name == EventName::InitState && track.seen;
        // A node that restarts writes its first lines before it has read its disk.
        let is_blind = (begins_again || track.unsettled.is_some())
            && matches!(event.name, EventName::InitState | EventName::Configure)
            && event.term.unwrap_or(0) == 0;
        self.end_life(id, event, is_blind);
        let log = self.follow(id, event, is_blind)?;
        let seen = self.seen(at, id, event, begins_again)?;
        let track = &mut self.tracks[id.index()];
        let state = track.state(log);
        track.seen = true;
        track.life.push(place);
        let what = Observed::Node {
            node: id,
            seen,
            state,
        };
        self.events.push(Observation { at, what });
        Ok(())
    }

    /// Ends the node's life at a crash, and notes the content of its disk as soon as a line shows
    /// it.
    fn end_life(&mut self, id: NodeId, event: &TraceEvent, is_blind: bool) {
        let ends = matches!(
            event.name,
            EventName::Crash | EventName::Restart | EventName::Wipe
        ) || (event.name == EventName::InitState && self.tracks[id.index()].seen);
        let left = HardState {
            current_term: Term(event.term.unwrap_or(0)),
            voted_for: event.vote.and_then(|vote| self.nodes.id(vote)),
        };
        let track = &mut self.tracks[id.index()];
        if ends {
            self.logs.end_life(&mut track.entries);
            // A life that never showed its disk ends together with the one before.
            let mut events = track.unsettled.take().unwrap_or_default();
            events.append(&mut track.life);
            if is_blind {
                track.unsettled = Some(events);
            } else if event.term.is_some() {
                self.lives.push(Life { events, left });
            }
        } else if !is_blind
            && event.term.is_some()
            && let Some(events) = track.unsettled.take()
        {
            // The node started with the term and vote on its disk.
            for &place in &track.life {
                if let Observed::Node { state, .. } = &mut self.events[place].what {
                    state.hard_state = left;
                }
            }
            self.lives.push(Life { events, left });
        }
    }

    /// Updates the node's state from a line, and returns the change of its log.
    fn follow(
        &mut self,
        id: NodeId,
        event: &TraceEvent,
        is_blind: bool,
    ) -> Result<Option<LogChange>, Error> {
        let configuration = self.nodes.configuration(event);
        let vote = event.vote.map(|vote| self.nodes.id(vote));
        let track = &mut self.tracks[id.index()];
        let before = (track.role, track.hard_state.current_term);
        let committed = track.commit;
        if is_blind {
            (track.role, track.commit, track.applied) = (ObservedRole::Follower, 0, 0);
            return self.logs.follow(&mut track.entries, event, None, (0, 0));
        }
        if let Some(term) = event.term.map(Term)
            && term != track.hard_state.current_term
        {
            track.hard_state = HardState {
                current_term: term,
                voted_for: None,
            };
        }
        if let Some(vote) = vote {
            track.hard_state.voted_for = vote;
        }
        track.role = event.role.unwrap_or(track.role);
        track.configuration = configuration.unwrap_or(track.configuration);
        track.commit = event.commit.unwrap_or(track.commit);
        track.applied = match self.tells_applied {
            true => event.applied.unwrap_or(track.applied),
            false => track.commit,
        };
        let term = track.hard_state.current_term;
        let leads = track.role == ObservedRole::Leader;
        if leads && before != (track.role, term) && event.name != EventName::BecomeLeader {
            self.leads_unelected = true;
        }
        if leads && term == Term(0) {
            let message = "a node leads, and no line tells its term: `\"state\": {\"term\": 1}`";
            return Err(error(event.line, message.to_owned()));
        }
        if event.name == EventName::Wipe {
            return Ok(Some(track.entries.wipe()));
        }
        let leads = leads.then_some(term);
        let commits = (committed, track.commit);
        let change = self
            .logs
            .follow(&mut track.entries, event, leads, commits)?;
        self.commits |= track.commit > self.logs.agreed_to();
        let is_sure = track.entries.is_sure();
        let is_sure = |term| is_sure || leads == Some(term);
        self.logs
            .committed(&mut track.entries, track.commit, is_sure);
        Ok(change)
    }

    fn seen(
        &mut self,
        at: Time,
        id: NodeId,
        event: &TraceEvent,
        begins_again: bool,
    ) -> Result<NodeEvent, Error> {
        match event.name {
            EventName::Crash => return Ok(NodeEvent::Crashed),
            EventName::Restart => return Ok(NodeEvent::Restarted),
            EventName::Wipe => return Ok(NodeEvent::Wiped),
            _ if begins_again => return Ok(NodeEvent::Restarted),
            _ => {}
        }
        let Some(message) = &event.message else {
            return Ok(NodeEvent::State);
        };
        let (Some(from), Some(to)) = (self.nodes.id(message.from), self.nodes.id(message.to))
        else {
            return Ok(NodeEvent::State);
        };
        // A message to the sender itself does not cross the network.
        match event.name {
            _ if from == to => Ok(NodeEvent::State),
            EventName::Send if from == id => self.send(at, event.line, (from, to), message),
            EventName::Receive if to == id => self.receive(at, event.line, (from, to), message),
            _ => Ok(NodeEvent::State),
        }
    }

    fn send(
        &mut self,
        at: Time,
        line: u32,
        ends: (NodeId, NodeId),
        message: &PrintedMessage,
    ) -> Result<NodeEvent, Error> {
        let track = &mut self.tracks[ends.0.index()];
        let grants = message.kind == MessageType::VoteResp && !message.reject;
        self.grants |= grants;
        // etcd sends the grant before it notes its vote.
        let hard_state = &mut track.hard_state;
        if grants && hard_state.current_term.0 == message.term {
            hard_state.voted_for = hard_state.voted_for.or(Some(ends.1));
        }
        let sender = Sender {
            term: track.hard_state.current_term,
            entries: &track.entries,
        };
        let sent = self.messages.send((line, at), message, ends, sender)?;
        self.answers |= message.kind == MessageType::AppResp;
        if message.kind == MessageType::AppResp && !message.reject {
            track.entries.answer(message.to, message.index, sent.number);
        }
        Ok(NodeEvent::Sent(sent))
    }

    fn receive(
        &mut self,
        at: Time,
        line: u32,
        ends: (NodeId, NodeId),
        message: &PrintedMessage,
    ) -> Result<NodeEvent, Error> {
        let track = &self.tracks[ends.0.index()];
        let sender = Sender {
            term: track.hard_state.current_term,
            entries: &track.entries,
        };
        let received = self.messages.receive((line, at), message, ends, sender)?;
        let delivery = self
            .messages
            .brings(line, message, &received, sender.entries)?;
        if let Some(delivery) = delivery {
            let receiver = &mut self.tracks[ends.1.index()];
            // What the leader of an earlier term sends is refused.
            let is_old = (1..receiver.hard_state.current_term.0).contains(&message.term);
            receiver.entries.bring(delivery, is_old);
        }
        Ok(NodeEvent::Received(received))
    }

    fn sight(&self, events: &[TraceEvent], told: NodeSet) -> Coverage {
        let of_logs = events.iter().filter(|event| event.log.is_some());
        let of_logs: NodeSet = of_logs
            .filter_map(|event| self.nodes.id(event.node))
            .collect();
        let tells_logs = told.difference(of_logs).is_empty();
        let configurations = events
            .iter()
            .filter_map(|event| self.nodes.configuration(event));
        let mut configurations = configurations.peekable();
        // Without a configuration, a voter may be missing from the trace.
        let all_told = configurations.peek().is_some()
            && configurations.all(|configuration| {
                let silent = configuration.electorate().difference(told);
                silent.is_empty()
            });
        let has_arrived = |&number: &u64| self.messages.has_arrived(number);
        let mut doubts = self.logs.doubts.iter();
        let is_certain = doubts.all(|answers| answers.iter().any(has_arrived));
        let is_whole = all_told && self.messages.causal;
        Coverage {
            votes: is_whole && self.grants && !self.leads_unelected,
            ends: self.logs.ends && tells_logs,
            logs: self.logs.are_known() && is_certain && tells_logs,
            quorums: is_whole && (self.answers || !self.commits),
        }
    }

    fn finish(
        mut self,
        start: Vec<(NodeId, NodeState)>,
        lines: &[TraceEvent],
        names: &NodeNames,
    ) -> Trace {
        lives::settle(&self.lives, &mut self.events, &self.messages);
        let told = lines.iter().filter_map(|event| self.nodes.id(event.node));
        let told: NodeSet = told.collect();
        let sight = self.sight(lines, told);
        let arrivals = self.messages.arrivals();
        let end = self.events.last().map_or(Time::ZERO, |last| last.at);
        let mut losses = Vec::new();
        for event in &mut self.events {
            if let Observed::Node {
                seen: NodeEvent::Sent(message),
                ..
            } = &mut event.what
            {
                (message.arrives, message.lost) = arrivals[message.number as usize - 1];
                // A message in flight at the end of the trace is not lost.
                message.lost &= message.arrives <= end;
                if message.lost {
                    losses.push(Observation {
                        at: message.arrives,
                        what: Observed::Lost(message.number),
                    });
                }
            }
        }
        self.events.append(&mut losses);
        self.events.sort_by_cached_key(|event| event.at.0);
        let names = self.nodes.iter().map(|(_, number)| names.name(number));
        let names = names.collect();
        Trace {
            recording: Arc::new(Recording {
                start,
                events: self.events,
                sight,
            }),
            names,
            told,
        }
    }
}

impl NodeTrack {
    const fn state(&self, log: Option<LogChange>) -> NodeState {
        NodeState {
            hard_state: self.hard_state,
            durable: true,
            role: self.role,
            commit: LogIndex(self.commit),
            applied: LogIndex(self.applied),
            configuration: self.configuration,
            log,
        }
    }
}
