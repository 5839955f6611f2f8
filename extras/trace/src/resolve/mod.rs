//! Turns the lines of one run into a [`Recording`], in which every event has the full state of its
//! node.

mod coverage;
mod network;

use std::sync::Arc;

use flotilla_raft::{Configuration, HardState, LogIndex, NodeId, ObservedRole, Term, Time};
use flotilla_simulator::check::{Detail, Property};
use flotilla_simulator::scenario::MAX_DURATION;
use flotilla_simulator::sim::{Coverage, LogChange, NodeState, Observation, Observed, Recording};

use super::clues::{Clue, ClueText};
use super::commands::ClusterCommands;
use super::entries::{AssumedTerms, ClusterLogs, NodeLog};
use super::event::{EventName, TraceEvent};
use super::gaps::{self, MissingData};
use super::incarnations::{self, Incarnation};
use super::initial_state::{self, NodeIds};
use super::losses::{self, LostLines};
use super::messages::{MessageMatcher, SendingHost};
use super::names::NodeNames;
use super::repair::Doubt;
use super::sources::{self, UnvouchedLine};
use super::split::Origin;
use super::stalls::LastPrinted;
use super::summary::TraceSummary;
use super::{Assumption, FileError, Trace, error};

/// The state of a node after its last line.
#[derive(Default, Debug)]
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

pub(super) struct Resolver {
    nodes: NodeIds,
    /// By [`NodeId::index`].
    tracks: Vec<NodeTrack>,
    logs: ClusterLogs,
    messages: MessageMatcher,
    commands: ClusterCommands,
    start: Vec<(NodeId, NodeState)>,
    /// Number of first lines that went into `start`. Every later line becomes one event.
    prelude: usize,
    /// The time of the first line in µs.
    epoch: u64,
    events: Vec<Observation>,
    lives: Vec<Incarnation>,
    /// The doubts about single lines, each with the position of its event.
    doubts: Vec<(usize, NodeId, ClueText)>,
    /// The first entry whose words came in another order, with the position and the node of that event.
    reordered: Option<(usize, NodeId, (LogIndex, Term))>,
    /// `true` if any line has an applied index.
    tells_applied: bool,
    /// `true` if a message grants a vote.
    grants: bool,
    /// `true` if a message answers an `AppendEntries`.
    answers: bool,
    /// `true` if the highest commit index rises during the trace.
    commits: bool,
    /// `true` if a node starts for the first time after a commit, so it may have joined the cluster.
    has_latecomer: bool,
}

impl Resolver {
    /// `events` are in order of time.
    pub(super) fn new(events: &[TraceEvent], names: &NodeNames) -> Result<Self, FileError> {
        let epoch = events.first().map_or(0, |first| first.micros);
        let is_late = |event: &&TraceEvent| event.micros - epoch > MAX_DURATION.as_micros();
        if let Some(late) = events.iter().find(is_late) {
            let message = format!(
                "this event is more than {MAX_DURATION} after the first event; split the file"
            );
            return Err(error(late.line, message));
        }

        let nodes = NodeIds::new(events, names)?;
        let places = nodes.iter().map(|(id, _)| id.index() + 1).max();
        let mut resolver = Self {
            tracks: std::iter::repeat_with(NodeTrack::default)
                .take(places.unwrap_or(0))
                .collect(),
            nodes,
            logs: ClusterLogs::new(AssumedTerms::new(events)),
            messages: MessageMatcher::new(),
            commands: ClusterCommands::default(),
            start: Vec::new(),
            prelude: initial_state::length(events),
            epoch,
            events: Vec::with_capacity(events.len()),
            lives: Vec::new(),
            doubts: Vec::new(),
            reordered: None,
            tells_applied: events.iter().any(|event| event.applied.is_some()),
            grants: false,
            answers: false,
            commits: false,
            has_latecomer: false,
        };
        resolver.start(events)?;
        Ok(resolver)
    }

    pub(super) const fn prelude(&self) -> usize {
        self.prelude
    }

    /// Number of entries in the recording that take no room in the text.
    pub(super) const fn derived_entries(&self) -> u64 {
        self.logs.derived() + self.messages.carried
    }

    fn start(&mut self, events: &[TraceEvent]) -> Result<(), FileError> {
        let prelude = self.prelude;
        let first = initial_state::configuration(events, &self.nodes);

        for (id, number) in self.nodes.iter() {
            let track = &mut self.tracks[id.index()];
            if first.members().contains(id) {
                track.configuration = first;
            }
            let event = initial_state::start(events, prelude, number);
            if let Some(event) = &event {
                track.seen = events[..prelude].iter().any(|event| event.node == number);
                let configuration = self.nodes.configuration(event);
                if track.configuration == Configuration::default() {
                    track.configuration = configuration.unwrap_or_default();
                }
                track.hard_state = self.nodes.hard_state(event);
                self.logs.start(&mut track.entries, event)?;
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
            let terms = track.entries.terms();
            let whole = LogChange {
                first: LogIndex(1),
                terms: terms.to_vec(),
                commands: Vec::new(),
            };
            let printed = event.as_ref().and_then(|event| event.log.as_ref());
            let log = self.commands.follow(id, terms, printed, Some(whole));
            self.start.push((id, track.state(log)));
        }
        Ok(())
    }

    /// Adds the event for the next line after the prelude.
    pub(super) fn take(&mut self, event: &TraceEvent) -> Result<(), FileError> {
        let at = Time(event.micros - self.epoch);
        let Some(id) = self.nodes.id(event.node) else {
            return Ok(());
        };
        let place = self.events.len();
        self.logs.gaps.position = place;
        self.logs.gaps.line = Some(event.line);

        let track = &self.tracks[id.index()];
        let begins_again = event.name == EventName::InitState && track.seen;
        self.has_latecomer |= self.commits && !track.seen;
        // After a restart, etcd prints its first lines before it has read its disk.
        let is_blind = (begins_again || track.unsettled.is_some())
            && matches!(event.name, EventName::InitState | EventName::Configure)
            && event.term.unwrap_or(0) == 0
            && !event.has_terms();

        self.end_life(id, event, is_blind);
        let log = self.follow(id, event, is_blind)?;
        let seen = self.seen(at, id, event, begins_again)?;
        let track = &mut self.tracks[id.index()];
        let log = self
            .commands
            .follow(id, track.entries.terms(), event.log.as_ref(), log);

        let state = track.state(log);
        track.seen = true;
        track.life.push(place);
        let what = Observed::Node {
            node: id,
            seen,
            state,
        };
        // Later lines may still cast doubt on this one.
        let certain = Coverage::ALL;
        self.events.push(Observation { at, what, certain });

        let doubt = self.logs.doubt.take().or(event.doubt);
        let doubt = doubt.and_then(|doubt| self.say(id, doubt));
        let doubts = doubt.into_iter().chain(self.commands.doubt.take());
        self.doubts.extend(doubts.map(|text| (place, id, text)));
        if let Some(entry) = self.commands.reordered.take() {
            self.reordered.get_or_insert((place, id, entry));
        }
        Ok(())
    }

    fn say(&self, id: NodeId, doubt: Doubt) -> Option<ClueText> {
        let track = &self.tracks[id.index()];
        let term = track.hard_state.current_term;
        Some(match doubt {
            Doubt::NotedLeader(leader) => ClueText::NotedLeader(id, self.nodes.id(leader)?, term),
            Doubt::EarlyCommit(index) => ClueText::CommittedEarly(id, LogIndex(index)),
            Doubt::Unloaded(old) => ClueText::ForgotTerm(id, old, Term(0)),
            Doubt::ElectedInTermZero => ClueText::ElectedInTermZero(id),
            Doubt::Stopped => ClueText::PrintedAfterStop(id),
            Doubt::SlowSnapshot => ClueText::SlowSnapshot(id),
            Doubt::Rewritten(first) => ClueText::Rewrote(id, LogIndex(first)),
            Doubt::SnapshotTerm(last, told, term) => {
                ClueText::WrongSnapshotTerm(id, LogIndex(last), told, term)
            }
            Doubt::OldSnapshot(last, commit) => {
                ClueText::InstalledOld(id, LogIndex(last), LogIndex(commit))
            }
            Doubt::BelowSnapshot(last) => {
                ClueText::CommitBelowSnapshot(id, LogIndex(last), LogIndex(track.commit))
            }
        })
    }

    /// Ends the node's life at a crash, and notes the content of its disk as soon as a line shows
    /// it.
    fn end_life(&mut self, id: NodeId, event: &TraceEvent, is_blind: bool) {
        let is_first_start = event.name == EventName::InitState && !self.tracks[id.index()].seen;
        let left = self.nodes.hard_state(event);
        let track = &mut self.tracks[id.index()];
        if event.name.is_power() && !is_first_start {
            self.logs.end_life(&mut track.entries);
            // A life that never showed its disk ends together with the one before.
            let mut events = track.unsettled.take().unwrap_or_default();
            events.append(&mut track.life);
            if is_blind {
                track.unsettled = Some(events);
            } else if event.term.is_some() {
                self.lives.push(Incarnation { events, left });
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
            self.lives.push(Incarnation { events, left });
        }
    }

    /// Updates the node's state from a line, and returns the change of its log.
    fn follow(
        &mut self,
        id: NodeId,
        event: &TraceEvent,
        is_blind: bool,
    ) -> Result<Option<LogChange>, FileError> {
        let configuration = self.nodes.configuration(event);
        let vote = event.vote.map(|vote| self.nodes.id(vote));
        let track = &mut self.tracks[id.index()];
        let before = (track.role, track.hard_state.current_term);
        let committed = track.commit;

        if is_blind {
            track.role = ObservedRole::Follower;
            track.commit = 0;
            track.applied = 0;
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

        // A new term or a restart ends every role.
        let keeps_role = track.hard_state.current_term == before.1 && !event.name.is_power();
        let role = event.role.or(keeps_role.then_some(track.role));
        track.role = role.unwrap_or_default();
        track.configuration = configuration.unwrap_or(track.configuration);

        if event.name.is_power() && track.seen {
            // A restart may lose these; the next line that has them must not look like a fall.
            track.commit = 0;
            track.applied = 0;
        }
        track.commit = event.commit.unwrap_or(track.commit);
        track.applied = if self.tells_applied {
            event.applied.unwrap_or(track.applied)
        } else {
            track.commit
        };

        let term = track.hard_state.current_term;
        let leads = track.role == ObservedRole::Leader;
        let was_elected =
            event.name == EventName::BecomeLeader || before == (ObservedRole::Candidate, term);
        if leads && before != (track.role, term) && !was_elected {
            self.logs.gaps.add(MissingData::Election);
        }
        if leads && term == Term(0) {
            let message = "a server is the leader, but no line gives its term; add a field such as `\"term\": 1`";
            return Err(error(event.line, message));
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

    pub(super) fn finish(mut self, lines: &[TraceEvent], names: &NodeNames) -> Trace {
        incarnations::settle(&self.lives, &mut self.events, &self.messages);
        let printing = self.nodes.of_lines(lines, |_| true);
        self.find_gaps(lines, printing);

        let first_line =
            |(id, number)| Some((id, lines.iter().find(|line| line.node == number)?.line));
        let first_lines = self.nodes.iter().filter_map(first_line).collect();
        let lost = LostLines::among(lines);
        let unheard = losses::unheard(lines, &self.nodes, printing);
        self.doubt_after_losses(lines, &unheard);

        let unvouched = sources::first_unvouched(lines, printing.len() < self.start.len());
        // A test may have prepared the states in which the servers start.
        let first_vouched = u64::from(sources::shows_starts(lines));
        let all_lines = lines;
        let origin = Origin {
            line: lines[0].line,
            ..Origin::default()
        };

        let lines = &lines[self.prelude..];
        let unheard = &unheard[self.prelude..];
        for (position, (event, line)) in self.events.iter_mut().zip(lines).enumerate() {
            event.certain = gaps::both(event.certain, self.logs.gaps.coverage_at(position));
            // The order of a node's indices needs no other line.
            event.certain.ends |= line.log.is_some();
        }

        // Lost messages become events, too, so each line needs the new number of its event.
        let losses = self.losses();
        let mut events: Vec<_> = self.events.into_iter().zip(0..).chain(losses).collect();
        events.sort_by_key(|(event, _)| event.at);
        let mut numbers = vec![0; lines.len()];
        for (place, (_, at)) in events.iter().enumerate().rev() {
            numbers[*at] = place as u64 + 1;
        }

        let clue =
            |(at, node, text): (usize, _, _)| Clue::new(text, numbers[at], lines[at].line, node);
        let doubts = self.doubts.into_iter().map(clue).collect();
        let unvouched = unvouched.and_then(|(position, reason)| {
            let event = position.checked_sub(self.prelude);
            let line = &all_lines[position];
            Some(UnvouchedLine {
                event: event.map_or(0, |at| numbers[at]),
                line: line.line,
                node: self.nodes.id(line.node)?,
                reason,
            })
        });

        let positions = events.iter().map(|&(_, at)| at).chain([lines.len()]);
        let unheard = positions.map(|at| unheard[at]).collect();
        let lines = events.iter().map(|&(_, at)| lines[at].line).collect();
        let recording = Recording {
            start: self.start,
            events: events.into_iter().map(|(event, _)| event).collect(),
            sight: self.logs.gaps.coverage_at(usize::MAX),
            vouched: first_vouched..unvouched.map_or(u64::MAX, |line| line.event),
            disputed: Vec::new(),
            commands: self.commands.into_table(),
        };

        let named = |(id, number)| (id, names.name(number));
        let mut trace = Trace {
            summary: Arc::new(TraceSummary::of(&recording)),
            recording: Arc::new(recording),
            names: self.nodes.iter().map(named).collect(),
            printing,
            last_printed: LastPrinted::among(all_lines, self.epoch),
            lines,
            gaps: self.logs.gaps.into_vec(),
            first_lines,
            origin,
            doubts,
            unvouched,
            lost,
            unheard,
            counts_from_zero: false,
            disputes: Vec::new(),
            hidden: Vec::new(),
            links: None,
        };

        if let Some((at, node, (index, term))) = self.reordered {
            let detail = Detail::EntryDiffers(node, index, term);
            trace.add_possible(
                numbers[at],
                Property::LogMatching,
                detail,
                Assumption::WordOrder,
            );
        }
        trace
    }
}

impl NodeTrack {
    const fn sender(&self) -> SendingHost<'_> {
        SendingHost {
            term: self.hard_state.current_term,
            entries: &self.entries,
        }
    }

    const fn state(&self, log: Option<LogChange>) -> NodeState {
        NodeState {
            hard_state: self.hard_state,
            durable: true,
            role: self.role,
            commit: LogIndex(self.commit),
            applied: LogIndex(self.applied),
            configuration: self.configuration,
            snapshot: LogIndex::ZERO,
            log,
        }
    }
}
