//! Remembers what each server has sent, handled and delivered. It judges nothing: `cause` asks it after a test fails.

use std::collections::{HashMap, HashSet};

use flotilla_raft::{NodeId, NodeSet, Span, Term, Time};

use super::cluster::{Cluster, RunPoint, StateChange};
use super::damage;
use super::evidence::Evidence;
use super::line::{CallSite, LineContent, ServerEvent, Wait};

/// `Start` may return this long after it has seen that its server leads.
const STEP_DOWN: Span = Span::from_millis(50);

/// A message on `applyCh`, with the tester's index.
#[derive(Clone, Copy)]
pub(super) struct ServiceMessage<'r> {
    pub(super) at: RunPoint,
    pub(super) index: i64,
    /// `None` for a snapshot.
    pub(super) command: Option<&'r str>,
    /// `true` for a snapshot without data. Where the size is not recorded, the index decides.
    pub(super) is_empty: bool,
}

/// What a handler knew about its request.
#[derive(Clone, Copy)]
pub(super) struct Handled<'r> {
    pub(super) at: RunPoint,
    pub(super) place: Option<CallSite<'r>>,
    /// The server's term before the request.
    pub(super) term: Term,
    /// `true` if the handler has taken the lock, and has left the server's term below that of the request.
    pub(super) ignores_term: bool,
    /// `true` for an `AppendEntries` that Figure 2 demands the server to accept.
    pub(super) must_accept: bool,
    /// `true` if the server is known to have no vote for another server after the request.
    pub(super) has_free_vote: bool,
    /// The term and the index of the server's last entry, if its state shows them.
    pub(super) log_end: Option<(Term, u64)>,
}

/// A server raises its term by itself, or first asks for votes in it.
#[derive(Clone, Copy)]
pub(super) struct ElectionStart<'r> {
    pub(super) at: RunPoint,
    pub(super) candidate: NodeId,
    pub(super) term: Term,
    pub(super) place: Option<CallSite<'r>>,
    /// Its first `RequestVote`, and the end of its log at that time.
    pub(super) rpc: Option<i64>,
    pub(super) log_end: Option<(Term, u64)>,
    /// The leader that the candidate could reach, with its term.
    pub(super) leader: Option<(NodeId, Term)>,
}

/// A command that `Start` has accepted.
#[derive(Clone, Copy)]
pub(super) struct AcceptedCommand<'r> {
    pub(super) at: RunPoint,
    pub(super) server: NodeId,
    pub(super) term: Term,
    /// The index that `Start` has returned.
    pub(super) index: i64,
    pub(super) command: &'r str,
    /// `true` if the server has not been the leader of its term.
    pub(super) is_of_follower: bool,
}

/// A leader steps down without a higher term.
#[derive(Clone, Copy)]
pub(super) struct Abdication<'r> {
    pub(super) at: RunPoint,
    pub(super) term: Term,
    pub(super) place: Option<CallSite<'r>>,
    /// The request or the reply that it was handling.
    pub(super) rpc: Option<i64>,
}

/// A lock that a goroutine has taken at `place`, and has held for long.
#[derive(Clone, Copy)]
pub(super) struct HeldLock<'r> {
    pub(super) at: RunPoint,
    pub(super) place: Option<CallSite<'r>>,
    pub(super) wait: Option<Wait<'r>>,
    /// The goroutine's calls, the innermost first.
    pub(super) stack: &'r [CallSite<'r>],
}

/// The term and the role that `GetState` or `Start` has returned.
#[derive(Clone, Copy)]
pub(super) struct ReportedState {
    pub(super) at: RunPoint,
    pub(super) term: i64,
    pub(super) leads: bool,
}

/// A server since its last start.
#[derive(Clone, Default)]
pub(super) struct Life<'r> {
    pub(super) started: RunPoint,
    pub(super) is_restart: bool,
    /// The last index of the snapshot with which it started.
    pub(super) first_base: u64,
    /// The address of its Raft struct.
    pub(super) address: Option<&'r str>,
    /// The servers that it can reach, and the time since which that is so.
    pub(super) reach: NodeSet,
    pub(super) reach_since: Time,
    /// The RPCs that it has sent, and those that it has begun to handle.
    pub(super) sent: Vec<i64>,
    pub(super) received: Vec<i64>,
    pub(super) deliveries: Vec<ServiceMessage<'r>>,
    /// The last index of its log after each change.
    pub(super) log_ends: Vec<(Time, u64)>,
    /// The last steps that raised its commit index, and that moved the start of its log.
    pub(super) committed: RunPoint,
    pub(super) trimmed_in: Option<CallSite<'r>>,
    /// The size of the snapshot at its last save, and the place of that save.
    pub(super) saved: Option<(i64, Option<CallSite<'r>>)>,
    /// The highest term in the messages that have reached it.
    heard: Term,
    /// The server that each goroutine has called first with each method.
    callees: HashMap<(i64, &'r str), NodeId>,
    /// The time at which it last changed its term or its role.
    pub(super) took_role: Time,
    /// The first step that has damaged its log.
    pub(super) damage: Option<Evidence>,
    pub(super) abdication: Option<Abdication<'r>>,
    /// The goroutines that last changed its term and its role.
    pub(super) drivers: [Option<i64>; 2],
    pub(super) held: Option<HeldLock<'r>>,
    /// The long holds that have ended, each with its duration. `at` is the end.
    pub(super) long_holds: Vec<(HeldLock<'r>, Span)>,
    /// The last results of `GetState`, and of a `Start` that has accepted its command.
    pub(super) reports: [Option<ReportedState>; 2],
}

#[derive(Default)]
pub(super) struct ServerHistories<'r> {
    lives: Vec<Life<'r>>,
    pub(super) handled: HashMap<i64, Handled<'r>>,
    pub(super) campaigns: Vec<ElectionStart<'r>>,
    /// The servers that have led each term, and the time at which the first began.
    pub(super) leaders: HashMap<Term, (NodeSet, Time)>,
    pub(super) submitted: Vec<AcceptedCommand<'r>>,
    /// Each server whose requests as a leader another one has not refused, with their term.
    pub(super) followed: HashSet<(NodeId, Term)>,
    pub(super) blocked: Vec<(RunPoint, i64, Option<Wait<'r>>)>,
    /// The term and the first index of each step that has removed entries from the end of a log.
    pub(super) removals: Vec<(Term, u64)>,
    /// For each `InstallSnapshot`, the last index and term of the snapshot that its sender had.
    pub(super) sent_snapshots: HashMap<i64, (u64, Term)>,
    /// The methods that one goroutine has called on several servers. All servers run the same code.
    pub(super) called_in_turn: HashSet<&'r str>,
}

impl<'r> ServerHistories<'r> {
    pub(super) fn new(servers: usize) -> Self {
        Self {
            lives: vec![Life::default(); servers],
            ..Self::default()
        }
    }

    pub(super) fn life(&self, id: NodeId) -> &Life<'r> {
        &self.lives[id.index()]
    }

    pub(super) fn leaders_of(&self, term: Term) -> NodeSet {
        self.leaders
            .get(&term)
            .map_or(NodeSet::EMPTY, |(leaders, _)| *leaders)
    }

    pub(super) fn links(&mut self, cluster: &Cluster<'_>) {
        for (id, life) in cluster.ids().zip(&mut self.lives) {
            if std::mem::replace(&mut life.reach, cluster.reach(id)) != life.reach {
                life.reach_since = cluster.now;
            }
        }
    }

    /// Takes each event of a running server, after the cluster has taken it.
    pub(super) fn take(&mut self, cluster: &Cluster<'r>, id: NodeId, event: &'r ServerEvent<'r>) {
        let at = cluster.point();
        let life = &mut self.lives[id.index()];
        let mut deliver = |index, command, is_empty| {
            life.deliveries.push(ServiceMessage {
                at,
                index,
                command,
                is_empty,
            });
        };

        match *event {
            ServerEvent::Start(_) => {
                *life = Life {
                    started: at,
                    is_restart: life.started != RunPoint::default(),
                    ..Life::default()
                };
            }
            ServerEvent::Made(address) => life.address = Some(address),
            ServerEvent::Apply(index, command) => deliver(index, Some(command), false),
            ServerEvent::Restore(index, bytes) => {
                deliver(index, None, bytes.map_or(index <= 0, |bytes| bytes == 0))
            }
            ServerEvent::Submit(index, command, told) => {
                life.reports[1] = told.map(|term| ReportedState {
                    at,
                    term,
                    leads: true,
                });
                let term = cluster.server(id).state.term;
                let has_led = self.leaders_of(term).contains(id);
                self.submitted.push(AcceptedCommand {
                    at,
                    server: id,
                    term,
                    index,
                    command,
                    is_of_follower: cluster.reading.leader.is_some()
                        && !has_led
                        && cluster.now.since(self.life(id).took_role) > STEP_DOWN,
                });
            }
            ServerEvent::Report(term, leads) => {
                life.reports[0] = Some(ReportedState { at, term, leads })
            }

            ServerEvent::Held(place, wait, ref stack) => {
                life.held = Some(HeldLock {
                    at,
                    place,
                    wait,
                    stack,
                });
            }
            ServerEvent::Save(saved, place) => life.saved = saved.bytes.map(|bytes| (bytes, place)),
            ServerEvent::Released(place, hold) => {
                let wait = life.held.take().and_then(|held| held.wait);
                life.long_holds.push((
                    HeldLock {
                        at,
                        place,
                        wait,
                        stack: &[],
                    },
                    hold,
                ));
            }
            ServerEvent::Blocked(number, wait) => self.blocked.push((at, number, wait)),

            ServerEvent::Call(number, ref request) if !request.is_of_killed => {
                self.call(cluster, number)
            }
            ServerEvent::Begin { id: number, .. } if cluster.handlers.contains_key(&number) => {
                life.received.push(number);
                let request = cluster.rpcs[&number].request;
                life.heard = life.heard.max(request.term);
            }
            ServerEvent::Reply {
                id: number,
                goroutine,
            } => {
                if let Some(rpc) = cluster.rpcs.get(&number) {
                    let to = rpc.request.to;
                    life.heard = life
                        .heard
                        .max(rpc.reply.map_or(Term(0), |reply| reply.term));
                    let method = rpc.request.method;
                    if *life.callees.entry((goroutine, method)).or_insert(to) != to {
                        self.called_in_turn.insert(method);
                    }
                }
            }

            ServerEvent::Crash
            | ServerEvent::State(_)
            | ServerEvent::Call(..)
            | ServerEvent::Begin { .. }
            | ServerEvent::Waits(..)
            | ServerEvent::Snapshot(..)
            | ServerEvent::Approach(_)
            | ServerEvent::Panic(..)
            | ServerEvent::End(..) => {}
        }
    }

    fn leads(&mut self, id: NodeId, term: Term, now: Time) {
        let (leaders, _) = self.leaders.entry(term).or_insert((NodeSet::EMPTY, now));
        leaders.insert(id);
    }

    fn call(&mut self, cluster: &Cluster<'r>, number: i64) {
        let rpc = &cluster.rpcs[&number];
        let request = rpc.request;
        self.lives[rpc.from.index()].sent.push(number);

        let log = &cluster.server(rpc.from).state.log;
        if let (LineContent::Snapshot(..), Some(term)) = (&request.body, log.base_term)
            && request.has_snapshot_term
        {
            self.sent_snapshots.insert(number, (log.base, term));
        }

        if request.body.is_of_leader() {
            self.leads(rpc.from, request.term, cluster.now);
        } else if matches!(request.body, LineContent::Vote(_)) {
            let campaign = self.campaign(cluster, rpc.from, request.term, request.place);
            if campaign.term == request.term && campaign.rpc.is_none() {
                campaign.rpc = Some(number);
                campaign.log_end = cluster.log_end(rpc.from, request.term);
            }
        }
    }

    /// Returns the last campaign of the candidate. It begins one if the term is new.
    fn campaign(
        &mut self,
        cluster: &Cluster<'_>,
        candidate: NodeId,
        term: Term,
        place: Option<CallSite<'r>>,
    ) -> &mut ElectionStart<'r> {
        let last = self
            .campaigns
            .iter()
            .rposition(|campaign| campaign.candidate == candidate);
        let existing = last.filter(|last| self.campaigns[*last].term >= term);
        let position = existing.unwrap_or(self.campaigns.len());

        if existing.is_none() {
            let leader = cluster.reach(candidate).iter().find_map(|other| {
                let state = &cluster.server(other).state;
                let is_leader = other != candidate && state.leads() && state.term.next() == term;
                is_leader.then_some((other, state.term))
            });
            self.campaigns.push(ElectionStart {
                at: cluster.point(),
                candidate,
                term,
                place,
                rpc: None,
                log_end: None,
                leader,
            });
        }
        &mut self.campaigns[position]
    }

    pub(super) fn end(&mut self, cluster: &Cluster<'r>, number: i64) {
        let rpc = &cluster.rpcs[&number];
        let request = rpc.request;
        let handler = &cluster.handlers[&number];
        let before = &handler.states[0];
        let trust = cluster.reading.trust;
        let log = &before.log;

        let must_accept = match request.body {
            LineContent::Append {
                previous: (index, term),
                ..
            } if trust.log && request.term >= before.term => {
                let index = cluster.reading.numbering.index(index);
                index == log.base && log.base_term.is_none_or(|own| own == term)
                    || log.at(index) == Some(term)
            }
            // Every log matches before its first entry.
            LineContent::Append {
                previous: (index, Term(0)),
                ..
            } => {
                trust.term
                    && request.term >= before.term
                    && index == cluster.reading.numbering.own(0)
            }
            _ => false,
        };

        let log_end = if trust.log { log.end() } else { None };
        let handled = Handled {
            at: cluster.point(),
            place: handler.place,
            term: before.term,
            ignores_term: trust.term
                && handler.place.is_some()
                && (before.term..request.term).contains(&cluster.server(request.to).state.term),
            must_accept,
            has_free_vote: trust.vote
                && handler
                    .states
                    .last()
                    .is_some_and(|after| after.vote.is_none_or(|vote| vote == rpc.from)),
            log_end,
        };
        self.handled.insert(number, handled);

        if request.body.is_of_leader() && rpc.agrees() != Some(false) {
            self.followed.insert((rpc.from, request.term));
        }
    }

    pub(super) fn step(
        &mut self,
        cluster: &Cluster<'_>,
        step: &StateChange<'_, 'r>,
        is_first: bool,
    ) {
        let StateChange { id, old, new, .. } = *step;
        let life = &mut self.lives[id.index()];

        if is_first {
            life.first_base = new.log.base;
        } else if new.log.base != old.log.base {
            life.trimmed_in = step.place;
        }
        if is_first || new.log.last() != old.log.last() {
            life.log_ends.push((cluster.now, new.log.last()));
        }
        if !is_first && life.damage.is_none() {
            life.damage = damage::of_step(cluster, step);
        }

        if new.commit > old.commit {
            life.committed = cluster.point();
        }

        if old.leads() && !new.leads() && new.term.max(life.heard) == old.term {
            life.abdication = Some(Abdication {
                at: cluster.point(),
                term: old.term,
                place: step.place,
                rpc: step.handles.or(step.replied),
            });
        }

        let differs = |index: &u64| new.log.at(*index) != old.log.at(*index);
        if differs(&old.log.last()) {
            let first = (new.log.base + 1..=old.log.last()).find(differs);
            self.removals.extend(first.map(|first| (new.term, first)));
        }

        if (new.term, new.role) != (old.term, old.role) {
            life.took_role = cluster.now;
        }
        if step.handles.is_none() && !is_first {
            let [of_term, of_role] = &mut life.drivers;
            if new.term != old.term {
                *of_term = step.goroutine.or(*of_term);
            }
            if new.role != old.role {
                *of_role = step.goroutine.or(*of_role);
            }

            // A reply that Flotilla does not understand may have brought the term.
            if new.term > life.heard && new.term == old.term.next() && cluster.reading.trust.grants
            {
                self.campaign(cluster, id, new.term, step.place);
            }
        }

        if new.leads() {
            self.leads(id, new.term, cluster.now);
        }
    }
}
