//! Follows the lines of one run, and keeps what is known of each server. It passes each step to the
//! rules, the history, and the picture.

use std::collections::HashMap;
use std::rc::Rc;

use flotilla_raft::{NodeId, NodeSet, ObservedRole, Term, Time};

use super::cross_check::{FieldMeanings, RecordedRpc, Rpcs};
use super::history::ServerHistories;
use super::line::{CallSite, Event, LineContent, LogShape, RecordingLine, ServerEvent, Update};
use super::picture::{Effort, RunPicture};
use super::rules::RuleChecker;
use super::state::{Fields, RecordedState};
use super::texts::FailureSign;
use crate::SourceLine;

#[derive(Default)]
pub(super) struct RecordedServer<'r> {
    pub(super) is_up: bool,
    ends: &'r [&'r str],
    pub(super) fields: Fields<'r>,
    pub(super) state: RecordedState,
    /// The RPC that each goroutine handles, and the one whose reply it has received.
    handling: HashMap<i64, i64>,
    replied: HashMap<i64, i64>,
}

/// A handler that has begun.
pub(super) struct Handler<'r> {
    pub(super) goroutine: i64,
    /// The state before each time that it held the lock, and the state after the last time.
    pub(super) states: Vec<RecordedState>,
    /// The line at which it first released the lock.
    pub(super) first: SourceLine,
    /// The place at which it released the lock after its last change, or else for the last time.
    pub(super) place: Option<CallSite<'r>>,
    has_changed_state: bool,
}

/// What the rules and the search for a cause may look at.
pub(super) struct Cluster<'r> {
    pub(super) reading: &'r FieldMeanings<'r>,
    pub(super) rpcs: &'r Rpcs<'r>,
    pub(super) servers: Vec<RecordedServer<'r>>,
    pub(super) handlers: HashMap<i64, Handler<'r>>,
    /// The last index of each snapshot that a server has taken, with the term of that entry.
    pub(super) snapshot_terms: HashMap<u64, Term>,
    connected: HashMap<&'r str, bool>,
    pub(super) line: SourceLine,
    pub(super) now: Time,
    /// Number of events in the picture.
    pub(super) event: u64,
}

/// A point of the run: its time, its line, and the number of events in the picture.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct RunPoint {
    pub(super) time: Time,
    pub(super) line: SourceLine,
    pub(super) event: u64,
}

/// A change of a server's state.
pub(super) struct StateChange<'s, 'r> {
    pub(super) id: NodeId,
    pub(super) old: &'s RecordedState,
    pub(super) new: &'s RecordedState,
    pub(super) old_matched: &'s [i64],
    pub(super) old_shape: LogShape,
    pub(super) place: Option<CallSite<'r>>,
    pub(super) goroutine: Option<i64>,
    /// The RPC that the goroutine handles, or whose reply it has received.
    pub(super) handles: Option<i64>,
    pub(super) replied: Option<i64>,
}

impl<'r> Cluster<'r> {
    pub(super) fn server(&self, id: NodeId) -> &RecordedServer<'r> {
        &self.servers[id.index()]
    }

    pub(super) const fn point(&self) -> RunPoint {
        RunPoint {
            time: self.now,
            line: self.line,
            event: self.event,
        }
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = NodeId> + Clone + use<> {
        (0..self.servers.len()).map(NodeId::from_index)
    }

    pub(super) const fn is_majority(&self, count: usize) -> bool {
        2 * count > self.servers.len()
    }

    /// The end of a candidate's log, while it is in the term of its campaign.
    pub(super) fn log_end(&self, id: NodeId, term: Term) -> Option<(Term, u64)> {
        let state = &self.server(id).state;
        if !self.reading.trust.log || state.term != term {
            return None;
        }
        state.log.end()
    }

    /// A `RequestVote` describes another log than the candidate's `real` one, and so misleads a voter with this log.
    pub(super) fn misstatement(
        &self,
        number: i64,
        real: (Term, u64),
        voters: (Term, u64),
    ) -> Option<FailureSign> {
        let rpc = &self.rpcs[&number];
        let LineContent::Vote(Some((term, index))) = rpc.request.body else {
            return None;
        };
        let numbering = self.reading.numbering;
        let sign = FailureSign::MisstatedLog(rpc.from, index, term, numbering.own(real.1), real.0);

        // Many programs send -1 for an empty log. That is wrong only if the log has a placeholder which says 0.
        let is_negative = rpc.request.sent_entry_term < Some(0) || !numbering.is_index(index);
        if is_negative && self.reading.has_placeholder_of_term_zero && real >= voters {
            return Some(sign);
        }

        // Some programs send and compare the length of the log.
        let stated = (term, numbering.index(index));
        let is_right = stated == real || stated == (real.0, real.1 + 1);
        let misleads = (stated >= voters) != (real >= voters);
        (misleads && !is_right).then_some(sign)
    }

    /// The last index that an `AppendEntries` covers, and the term of its last entry.
    pub(super) fn append_end(&self, number: i64) -> Option<(u64, Option<Term>)> {
        let LineContent::Append {
            previous, entries, ..
        } = &self.rpcs[&number].request.body
        else {
            return None;
        };
        let last = self.reading.numbering.index(previous.0) + entries.len() as u64;
        Some((last, entries.last_term()))
    }

    fn carries(&self, from: NodeId, to: NodeId) -> bool {
        let end = self.server(from).ends.get(to.index());
        end.and_then(|end| self.connected.get(end)) == Some(&true)
    }

    /// The running servers with which this one can exchange messages, and itself.
    pub(super) fn reach(&self, id: NodeId) -> NodeSet {
        let is_linked = |to| self.server(to).is_up && self.carries(id, to) && self.carries(to, id);
        self.ids().filter(|&to| to == id || is_linked(to)).collect()
    }
}

pub(super) struct Follower<'r> {
    pub(super) cluster: Cluster<'r>,
    pub(super) rules: RuleChecker,
    pub(super) history: ServerHistories<'r>,
    pub(super) picture: RunPicture,
    /// `true` if links have changed since the picture last showed them.
    has_new_links: bool,
}

impl<'r> Follower<'r> {
    pub(super) fn new(
        servers: usize,
        reading: &'r FieldMeanings<'r>,
        rpcs: &'r Rpcs<'r>,
        effort: Effort,
    ) -> Self {
        let cluster = Cluster {
            reading,
            rpcs,
            servers: std::iter::repeat_with(RecordedServer::default)
                .take(servers)
                .collect(),
            handlers: HashMap::new(),
            snapshot_terms: HashMap::new(),
            connected: HashMap::new(),
            line: SourceLine::default(),
            now: Time::ZERO,
            event: 0,
        };
        Self {
            cluster,
            rules: RuleChecker::new(servers),
            history: ServerHistories::new(servers),
            picture: RunPicture::new(servers, reading.trust.log, effort),
            has_new_links: false,
        }
    }

    /// All servers of the line belong to the cluster.
    pub(super) fn take(&mut self, line: &'r RecordingLine<'r>) {
        let is_testers = matches!(
            line.event,
            Event::Link(..) | Event::Server(_, ServerEvent::Crash | ServerEvent::Start(_))
        );
        // The tester changes many links for one partition.
        if !is_testers {
            self.show_links();
        }
        self.cluster.now = self.cluster.now.max(line.time);
        self.cluster.line = line.at;
        self.rules.advance();
        match &line.event {
            Event::Link(end, is_up) => {
                self.cluster.connected.insert(end, *is_up);
            }
            Event::Server(id, event) => {
                self.take_of_server(*id, event);
                if self.cluster.server(*id).is_up {
                    self.history.take(&self.cluster, *id, event);
                }
            }
            _ => {}
        }
        self.has_new_links |= is_testers;
    }

    pub(super) fn show_links(&mut self) {
        if std::mem::take(&mut self.has_new_links) {
            self.picture.links(&self.cluster);
            self.history.links(&self.cluster);
        }
    }

    fn take_of_server(&mut self, id: NodeId, event: &'r ServerEvent<'r>) {
        let Self {
            cluster,
            rules,
            history,
            picture,
            ..
        } = self;
        let rpcs = cluster.rpcs;
        let server = &mut cluster.servers[id.index()];

        match event {
            ServerEvent::Start(ends) => {
                picture.crash(cluster, id);
                let state = std::mem::take(&mut cluster.servers[id.index()].state);
                cluster.servers[id.index()] = RecordedServer {
                    is_up: true,
                    ends,
                    ..RecordedServer::default()
                };
                cluster.handlers.retain(|rpc, _| rpcs[rpc].request.to != id);
                rules.start(id, &state);
                if !cluster.reading.trust.term {
                    cluster.servers[id.index()].state.term = state.term;
                    picture.state(cluster, id, false);
                }
            }

            // A killed server runs on for a while, but nobody hears it.
            _ if !server.is_up => {}
            ServerEvent::Crash => {
                server.is_up = false;
                picture.crash(cluster, id);
            }
            // The first state has all fields. Before it, an older recording may have a last line of the killed server.
            ServerEvent::State(update) if server.fields.term.is_none() && update.term.is_none() => {
            }
            ServerEvent::State(update) if cluster.reading.trust.term => self.update(id, update),
            ServerEvent::Save(saved, place) if !place.is_some_and(CallSite::is_testers) => {
                rules.save(cluster, id, saved, *place);
                picture.save(cluster, id, saved);
            }

            ServerEvent::Call(number, request) if !request.is_of_killed => {
                infer(cluster, id, &rpcs[number]);
                cluster.event = picture.call(cluster, *number);
                rules.call(cluster, *number);
            }
            ServerEvent::Begin {
                id: number,
                goroutine,
            } if rpcs.get(number).is_some_and(|rpc| rpc.request.to == id) => {
                server.handling.insert(*goroutine, *number);
                let handler = Handler {
                    goroutine: *goroutine,
                    states: Vec::new(),
                    first: cluster.line,
                    place: None,
                    has_changed_state: false,
                };
                cluster.handlers.insert(*number, handler);
                cluster.event = picture.receive(cluster, (*number, false));
                rules.begin(cluster, *number);
            }
            ServerEvent::End(number, ..)
                if let Some(handler) = cluster.handlers.get_mut(number) =>
            {
                server.handling.remove(&handler.goroutine);
                if handler.states.is_empty() {
                    handler.states.push(server.state.clone());
                }
                infer(cluster, id, &rpcs[number]);
                cluster.event = picture.end(cluster, *number);
                rules.end(cluster, *number);
                history.end(cluster, *number);
                cluster.handlers.remove(number);
            }
            ServerEvent::Reply {
                id: number,
                goroutine,
            } if rpcs.get(number).is_some_and(|rpc| rpc.from == id) => {
                server.replied.insert(*goroutine, *number);
                cluster.event = picture.receive(cluster, (*number, true));
                rules.reply(cluster, *number);
            }

            ServerEvent::Apply(index, command) => {
                cluster.event = picture.apply(cluster, id, *index, command);
                rules.apply(cluster, id, *index, command);
            }
            ServerEvent::Restore(index, _) => rules.restore(id, *index),
            _ => {}
        }
    }

    fn update(&mut self, id: NodeId, update: &'r Update<'r>) {
        let Self {
            cluster,
            rules,
            history,
            picture,
            ..
        } = self;
        let reading = cluster.reading;
        let count = cluster.servers.len();
        let server = &mut cluster.servers[id.index()];

        let is_first = server.fields.term.is_none();
        let old = server.state.clone();
        let old_matched = server.fields.matched.clone();
        let old_shape = server.fields.shape;

        let has_new_log = server.fields.update(update) && reading.trust.log;
        let fields = &server.fields;
        let mut new = RecordedState {
            term: fields.term.unwrap_or_default(),
            vote: reading.vote(fields.term.unwrap_or_default(), fields.vote, count),
            role: role_after(reading, &old, fields, update),
            commit: match fields.commit {
                Some(commit) if reading.trust.commit => reading.numbering.index(commit),
                _ => 0,
            },
            log: if has_new_log {
                let mut log = reading.numbering.log(fields);
                // An entry that is not committed may be a conflicting one, which the snapshot replaces.
                if log.base <= old.commit
                    && let Some(term) = old.log.at(log.base)
                {
                    cluster.snapshot_terms.entry(log.base).or_insert(term);
                }
                log.base_term = cluster.snapshot_terms.get(&log.base).copied();
                Rc::new(log)
            } else {
                old.log.clone()
            },
        };
        if !is_first && is_unnamed_candidate(reading, id, &old, &new) {
            new.role = ObservedRole::Candidate;
        }
        server.state = new.clone();

        let of_goroutine = |rpcs: &HashMap<i64, i64>| rpcs.get(&update.goroutine?).copied();
        let step = StateChange {
            id,
            old: &old,
            new: &new,
            old_matched: &old_matched,
            old_shape,
            place: update.place,
            goroutine: update.goroutine,
            handles: of_goroutine(&server.handling),
            replied: of_goroutine(&server.replied),
        };
        if let Some(handler) = step.handles.and_then(|rpc| cluster.handlers.get_mut(&rpc)) {
            if handler.states.pop().is_none() {
                handler.first = cluster.line;
            }
            handler.states.extend([old.clone(), new.clone()]);
            let is_change = !new.is_same(&old);
            if is_change || !handler.has_changed_state {
                handler.place = update.place;
            }
            handler.has_changed_state |= is_change;
        }

        let handled = step.handles.map(|rpc| &cluster.rpcs[&rpc]);
        let is_asked = handled.is_some_and(|rpc| {
            matches!(rpc.request.body, LineContent::Vote(_)) && new.vote == Some(rpc.from)
        });
        cluster.event = picture.state(cluster, id, is_asked);
        history.step(cluster, &step, is_first);
        if is_first {
            rules.first_state(cluster, id);
        } else {
            rules.step(cluster, &step);
        }
    }
}

/// `fields` already contain the update.
fn role_after(
    reading: &FieldMeanings<'_>,
    old: &RecordedState,
    fields: &Fields<'_>,
    update: &Update<'_>,
) -> ObservedRole {
    let is_same_term = fields.term == Some(old.term);
    if reading.leader.is_none() && old.leads() && is_same_term {
        return old.role;
    }

    let named = reading.role(fields.role);
    if named != ObservedRole::Leader || update.role.is_some() {
        return named;
    }

    // A leader may adopt a later term first, and step down under the next lock.
    if is_same_term {
        old.role
    } else {
        ObservedRole::Follower
    }
}

/// Without a role for it, a server is a candidate from the step in which it begins a term for which it asks for votes.
fn is_unnamed_candidate(
    reading: &FieldMeanings<'_>,
    id: NodeId,
    old: &RecordedState,
    new: &RecordedState,
) -> bool {
    reading.candidacies.contains(&(id, new.term))
        && (new.term > old.term || old.role == ObservedRole::Candidate)
        && new.vote.is_none_or(|vote| vote == id)
        && !new.leads()
}

/// Without the field for the term or the role, the messages show as much as they can.
fn infer(cluster: &mut Cluster<'_>, id: NodeId, rpc: &RecordedRpc<'_>) {
    let reading = cluster.reading;
    let RecordedServer { state, fields, .. } = &mut cluster.servers[id.index()];
    let may_lead = reading.leader.is_none() || reading.leader == fields.role;
    let request = rpc.request;
    let role = match request.body {
        LineContent::PreVote(_) | LineContent::Other => return,
        _ if id != rpc.from => ObservedRole::Follower,
        LineContent::Vote(_) => ObservedRole::Candidate,
        LineContent::Append { .. } | LineContent::Snapshot(..) | LineContent::Heartbeat => {
            ObservedRole::Leader
        }
    };
    let replied = rpc.reply.map_or(Term(0), |reply| reply.term);
    let is_news = id == rpc.from || rpc.agrees() == Some(true) || replied > state.term;
    let wins = may_lead && role == ObservedRole::Leader;
    let loses = state.role == ObservedRole::Candidate
        && reading.candidacies.contains(&(id, state.term))
        && id != rpc.from
        && request.body.is_of_leader();

    if !reading.trust.term && is_news && request.term > state.term {
        state.term = request.term;
        state.role = role;
    } else if (wins || loses) && request.term == state.term {
        state.role = role;
    }
}
