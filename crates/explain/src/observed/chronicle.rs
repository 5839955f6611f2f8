//! Notes what later answers will rest on. Its size depends only on the number of servers.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use flotilla_raft::{LogIndex, MembershipChange, NodeId, NodeSet, Rule, Term, Time};
use flotilla_simulator::sim::{
    Action, ClockRate, Happening, IntermittentStep, LossCause, OperationStep, Probability,
    REQUESTS_MAX, Server, SpanRange, World,
};

use super::backlog::{Backlogs, ForgottenCommit};
use super::copies::MessageCopies;
use super::exchanges::Exchanges;
use super::fault_history::CutBy;
use super::majority::log_end;
use super::rejections::Rejections;
use super::{FaultHistory, FaultKind, Initiator, Leadership, Occasion, TimeoutChoice};
use crate::wording::{CauseNote, InWords, Several, timer_left};

/// A link or a disk is slow if this many trips or writes fill an election timeout. A vote needs two of each.
const SLOW_FACTOR: u64 = 4;

/// An operation that an action has begun.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Asked {
    pub operation: u64,
    pub occasion: Occasion,
    pub replier: Option<Replier>,
    /// The last action that has sent it again.
    retry: Option<Occasion>,
    /// The last attempt that arrived at a server that was down, until that server is tried again.
    found_down: Option<(NodeId, Time)>,
}

/// A server as it was when its reply reached the client.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Replier {
    pub end: (Term, LogIndex),
    pub commit_index: LogIndex,
    pub forgotten: Option<ForgottenCommit>,
    /// The term in which it took itself for the leader.
    pub led: Option<Term>,
    /// The term of the entry at its commitIndex.
    pub committed_term: Option<Term>,
    last_reads: LastReads,
}

/// The last times at which any leader allowed a read in each way.
#[derive(Clone, Copy, Default, Debug)]
struct LastReads {
    by_lease: Option<Time>,
    by_majority: Option<Time>,
}

/// The part of an action that may leave no trace in the world.
pub(crate) enum Intent {
    /// A change that has to wait names none of these servers.
    ChangeMembers(NodeSet),
    /// A partition may have cut these links already.
    Cut(Vec<(NodeId, NodeId)>),
}

#[derive(Clone, Default, Debug)]
pub(crate) struct Chronicle {
    pub(crate) faults: FaultHistory,
    pub(crate) backlogs: Backlogs,
    pub(crate) leadership: Leadership,
    pub(crate) exchanges: Exchanges,
    pub(crate) copies: MessageCopies,
    pub(crate) rejections: Rejections,
    /// The last time at which a load skipped an operation.
    pub(crate) last_skip: Option<Time>,
    /// Number of operations that loads had skipped by then.
    skipped: u64,
    /// The newest comes first.
    pub(crate) asked: Arc<VecDeque<Asked>>,
    /// `true` if the last event has delivered a message that a step had delayed.
    pub(crate) is_delayed_arrival: bool,
    /// The numbers of such messages that are still on their way.
    delayed: Arc<BTreeSet<u64>>,
    last_partition: Option<Occasion>,
    last_reads: LastReads,
    has_clocks_apart: bool,
}

impl Intent {
    pub(crate) fn of(action: &Action, world: &World) -> Option<Self> {
        let change = match *action {
            Action::Cut(ref links) => return Some(Self::Cut(links.clone())),
            Action::ChangeMembers(change) | Action::ChangeMembersOf { change, .. } => change,
            _ => return None,
        };

        Some(Self::ChangeMembers(match change {
            MembershipChange::Members(new) => {
                let old = world.configuration().voters();
                new.union(old).difference(new.intersection(old))
            }
            MembershipChange::AddVoter(id)
            | MembershipChange::AddLearner(id)
            | MembershipChange::Remove(id) => id.into(),
        }))
    }
}

impl Chronicle {
    pub(crate) fn new(world: &World) -> Self {
        let start = Occasion::now(world, Initiator::Start);
        let mut chronicle = Self::default();
        for server in world.servers().iter().filter(|server| !server.is_up()) {
            let id = server.id();
            let note = Some(CauseNote::StartedDown(id));
            chronicle.faults.set(FaultKind::Down(id), note, start);
            chronicle.backlogs.crashed(server, start);
        }
        chronicle.note_settings(world, start);
        chronicle
    }

    /// `action` is `None` for an event that the simulator has scheduled.
    pub(crate) fn observe(&mut self, world: &World, action: Option<Initiator>) {
        if world.is_trace() {
            return;
        }

        if self.skipped < world.skipped_operations() {
            self.skipped = world.skipped_operations();
            self.last_skip = Some(world.now());
        }

        self.is_delayed_arrival = false;
        let unprompted = if world.has_turned_links() {
            Initiator::IntermittentLink
        } else {
            Initiator::RandomFault
        };
        let fault = Occasion::now(world, action.unwrap_or(unprompted));
        for happening in world.happenings() {
            match *happening {
                Happening::WillLoseReply(beside) => {
                    let note = CauseNote::LosesReply(world.letter_beside(beside));
                    self.faults.mark(FaultKind::LosesReply(beside), note, fault);
                }
                Happening::TimeoutChosen(server, lasts) => self.leadership.note_choice(
                    server,
                    TimeoutChoice {
                        occasion: fault,
                        lasts,
                        left: timer_left(server, world).unwrap_or_default(),
                    },
                ),
                Happening::Sent(_) => {}
                Happening::Copied(ref copy, _) => self.copies.made(copy, fault),
                Happening::Delivered(ref head) => {
                    self.exchanges.note(head, None, world);
                    self.leadership.delivered(head, world);
                    self.copies.delivered(head, world.now());
                    self.is_delayed_arrival |= self.take_delayed(head.id);
                }
                Happening::Lost(ref head, cause) => {
                    self.exchanges.note(head, Some(cause), world);
                    self.take_delayed(head.id);
                    self.copies.take(head);
                    self.note_fault(happening, world, fault);
                }
                Happening::Rule(node, ref rule) => self.note_rule(node, rule, world, action),
                Happening::Wrote {
                    node, log: Some(_), ..
                }
                | Happening::Restored { node, .. } => {
                    if let Some(server) = world.server(node) {
                        self.backlogs.wrote(server, world.now());
                    }
                }
                Happening::Operation { number, step } => match step {
                    OperationStep::Asked(_) if action.is_some() => {
                        self.note_asked(number, world, fault)
                    }
                    OperationStep::Retried
                        if action.is_some()
                            && let Some(place) = self.place_of(number) =>
                    {
                        Arc::make_mut(&mut self.asked)[place].retry = Some(fault);
                    }
                    OperationStep::Ok => self.note_reply(number, world),
                    OperationStep::Tried { node, .. }
                        if let Some(place) = self.place_of(number)
                            && self.asked[place]
                                .found_down
                                .is_some_and(|(id, _)| id == node) =>
                    {
                        Arc::make_mut(&mut self.asked)[place].found_down = None;
                    }
                    // A crash also ends a request that has waited at a paused server.
                    OperationStep::NodeDown(id) | OperationStep::ConnectionRefused(id)
                        if let Some(place) = self.place_of(number)
                            && !world.happenings().contains(&Happening::Crashed(id)) =>
                    {
                        Arc::make_mut(&mut self.asked)[place].found_down = Some((id, world.now()));
                    }
                    _ => {}
                },
                Happening::Wrote { .. }
                | Happening::Durable { .. }
                | Happening::Applied { .. }
                | Happening::HeartbeatTimeout(_) => {}
                _ => self.note_fault(happening, world, fault),
            }
        }

        // Most events are messages, and those can set only the timer of their receiver.
        if let Some(Happening::Delivered(head)) = world.happenings().first() {
            return self.leadership.note_timer(head.to, world, fault);
        }
        for server in world.servers() {
            self.leadership.note_timer(server.id(), world, fault);
        }
    }

    /// Call this after the action, and before `observe`.
    pub(crate) fn note_intent(&mut self, intent: Intent, world: &World, initiator: Initiator) {
        let occasion = Occasion::now(world, initiator);
        match intent {
            Intent::ChangeMembers(servers) => {
                for id in servers.iter() {
                    let note = CauseNote::Membership(id);
                    self.faults.mark(FaultKind::Membership(id), note, occasion);
                }
            }
            Intent::Cut(links) => {
                for (from, to) in links {
                    let cut = FaultKind::Cut(from, to, CutBy::Link);
                    self.faults
                        .set(cut, Some(CauseNote::Cut(from, to)), occasion);
                }
            }
        }
    }

    fn note_fault(&mut self, happening: &Happening, world: &World, occasion: Occasion) {
        let faults = &mut self.faults;
        match *happening {
            Happening::Crashed(id) => self.note_crash(id, world, occasion),
            Happening::Restarted(id) => self.note_return(FaultKind::Down(id), world, occasion),
            Happening::Paused(id) => {
                let note = Some(CauseNote::Paused(id));
                faults.set(FaultKind::Paused(id), note, occasion);
            }
            Happening::Resumed(id) => self.note_return(FaultKind::Paused(id), world, occasion),
            Happening::Wiped(id) => {
                faults.mark(FaultKind::Wiped(id), CauseNote::Wiped(id), occasion);
                self.backlogs.wiped(id, occasion);
            }
            Happening::Added(id) => {
                self.backlogs.added(id, occasion);
                self.note_settings(world, occasion);
                self.note_partition(world);
            }

            Happening::Isolated(id) => {
                for (from, to) in links(world).filter(|&(from, to)| from == id || to == id) {
                    let cut = FaultKind::Cut(from, to, CutBy::Isolation(id));
                    faults.set(cut, Some(CauseNote::Isolated(id)), occasion);
                }
            }
            Happening::Partitioned(_) => {
                self.last_partition = Some(occasion);
                self.note_partition(world);
            }
            Happening::Intermittent(from, to, step) => {
                let note = match step {
                    IntermittentStep::Begins(_) | IntermittentStep::GoesDown => {
                        Some(CauseNote::WentDown(from, to))
                    }
                    IntermittentStep::ComesUp => None,
                    IntermittentStep::Ends => return,
                };
                faults.set(FaultKind::Cut(from, to, CutBy::Link), note, occasion);
            }
            Happening::LinkHealed(from, to) => {
                for cut in FaultKind::cuts(from, to) {
                    faults.set(cut, None, occasion);
                }
            }

            Happening::Lost(head, LossCause::Loss) => {
                let note = CauseNote::Message(head.from, head.to);
                faults.mark(FaultKind::Lost(head.from, head.to), note, occasion);
            }
            Happening::Lost(head, LossCause::Dropped) => {
                let note = CauseNote::Message(head.from, head.to);
                faults.mark(FaultKind::Dropped(head.from, head.to), note, occasion);
            }
            Happening::Delayed(head, _) => {
                let note = CauseNote::Message(head.from, head.to);
                faults.mark(FaultKind::Delayed(head.from, head.to), note, occasion);
                Arc::make_mut(&mut self.delayed).insert(head.id);
            }

            Happening::Link { from, to, .. } => self.note_link(from, to, world, occasion),
            Happening::Network(_) | Happening::Node { .. } | Happening::Clock { .. } => {
                self.note_settings(world, occasion)
            }
            Happening::ChaosBegan | Happening::ChaosEnded => {
                let note = world.in_chaos().then_some(CauseNote::RandomFaults);
                faults.set(FaultKind::RandomFaults, note, occasion);
            }
            Happening::ManualTimeouts(is_on) => {
                let note = is_on.then_some(CauseNote::ManualTimeouts);
                faults.set(FaultKind::ManualTimeouts, note, occasion);
            }
            _ => {}
        }
    }

    /// Returns `false` unless a step had delayed this message.
    fn take_delayed(&mut self, message: u64) -> bool {
        self.delayed.contains(&message) && Arc::make_mut(&mut self.delayed).remove(&message)
    }

    fn note_crash(&mut self, id: NodeId, world: &World, occasion: Occasion) {
        let latest = self.leadership.latest_reign();
        let note = if latest.is_some_and(|reign| reign.leader == id && reign.end.is_none()) {
            CauseNote::LeaderCrashed(id)
        } else {
            CauseNote::Crashed(id)
        };
        self.faults.set(FaultKind::Down(id), Some(note), occasion);
        self.faults.set(FaultKind::Paused(id), None, occasion);

        self.leadership.losses.is_majority_down |= !has_running_majority(world);

        self.leadership.crashed(id, occasion);
        if let Some(server) = world.server(id) {
            self.backlogs.crashed(server, occasion);
        }
    }

    /// A server runs again, because this fault has ended.
    fn note_return(&mut self, fault: FaultKind, world: &World, occasion: Occasion) {
        self.faults.set(fault, None, occasion);

        let losses = &mut self.leadership.losses;
        if losses.is_majority_down && has_running_majority(world) {
            losses.is_majority_down = false;
            losses.majority_back = Some(occasion);
        }
    }

    /// A server that joins during a partition is a group of its own.
    fn note_partition(&mut self, world: &World) {
        let Some(occasion) = self.last_partition else {
            return;
        };

        let group_of = |id| world.groups().iter().find(|group| group.contains(id));
        for (from, to) in links(world) {
            let note = match (group_of(from), group_of(to)) {
                (Some(&one), Some(&other)) if one != other && !world.carries(from, to) => {
                    Some(CauseNote::Partitioned(Several(one), Several(other)))
                }
                _ => None,
            };
            self.faults
                .set(FaultKind::Cut(from, to, CutBy::Partition), note, occasion);
        }
    }

    fn note_rule(&mut self, id: NodeId, rule: &Rule, world: &World, action: Option<Initiator>) {
        // An action that delivers a message does not decide what the receiver does.
        let action = match world.happenings().first() {
            Some(Happening::Rule(..) | Happening::ElectionTimeout(_)) => action,
            _ => None,
        };
        let occasion = Occasion::now(world, action.unwrap_or(Initiator::Servers));

        match *rule {
            Rule::TakeSnapshot { index } => {
                let note = CauseNote::Compacted(id, index);
                self.faults.mark(FaultKind::Compacted(id), note, occasion);
            }
            Rule::StartTransfer { to } => {
                self.faults
                    .mark(FaultKind::Transfer, CauseNote::Transfer(to), occasion)
            }
            Rule::LeaderCommit { old, new } => {
                if let Some(leader) = world.server(id) {
                    self.backlogs.committed(leader, old, new, world);
                }
            }
            Rule::LogMismatch { prev_log_index, .. } => {
                if let Some(follower) = world.server(id) {
                    self.rejections.note(follower, prev_log_index, world);
                }
            }
            Rule::MatchAdvanced { of, match_index } => {
                self.leadership.confirmed(id, of, match_index, world)
            }
            Rule::FollowerLostEntries { of, .. } => self.backlogs.noticed(of, id),
            Rule::LeaseRead { .. } => self.last_reads.by_lease = Some(world.now()),
            Rule::ReadConfirmed { .. } => self.last_reads.by_majority = Some(world.now()),
            Rule::FollowerCommit { new, .. } => self.backlogs.learned(id, new),
            Rule::InstallSnapshot { .. } => self.backlogs.installed_snapshot(id, world.now()),
            _ => self.leadership.observe(id, rule, world, occasion),
        }
    }

    fn note_asked(&mut self, operation: u64, world: &World, occasion: Occasion) {
        let asked = Arc::make_mut(&mut self.asked);
        // A request that the user still sees stays, however old it is.
        let is_unlisted = |old: &Asked| world.requests().all(|number| number != old.operation);
        if asked.len() > 2 * REQUESTS_MAX
            && let Some(oldest) = asked.iter().rposition(is_unlisted)
        {
            asked.remove(oldest);
        }

        asked.push_front(Asked {
            operation,
            occasion,
            replier: None,
            retry: None,
            found_down: None,
        });
    }

    fn note_reply(&mut self, operation: u64, world: &World) {
        if let Some(place) = self.place_of(operation) {
            Arc::make_mut(&mut self.asked)[place].replier = self.replier_now(operation, world);
        }
    }

    fn place_of(&self, operation: u64) -> Option<usize> {
        self.asked
            .binary_search_by(|asked| operation.cmp(&asked.operation))
            .ok()
    }

    fn replier_now(&self, operation: u64, world: &World) -> Option<Replier> {
        let server = world.server(world.operation(operation)?.answered_by?)?;
        let term = server.hard_state().current_term;
        server.is_up().then(|| Replier {
            end: log_end(server),
            commit_index: server.commit_index(),
            forgotten: self.backlogs.of(server.id()).forgotten,
            led: server.is_leader().then_some(term),
            committed_term: server.log().term_at(server.commit_index()),
            last_reads: self.last_reads,
        })
    }

    fn note_settings(&mut self, world: &World, occasion: Occasion) {
        for server in world.servers() {
            let id = server.id();
            let sync = world.disk_of(server).sync;
            let rate = server.clock_rate();
            let own = server.own();
            let has_timers = own.election_timeout.is_some() || own.heartbeat.is_some();

            let hangs = server.disk_hangs().then_some(CauseNote::DiskHangs(id));
            let slow = is_worth_noting(sync, world.config().disk.sync, world)
                .then_some(CauseNote::SlowDisk(id, sync));
            let clock = (rate != ClockRate::TRUE).then_some(CauseNote::Clock(id, rate));
            let timers = has_timers.then_some(CauseNote::OwnTimers(id));
            for (kind, note) in [
                (FaultKind::DiskHangs(id), hangs),
                (FaultKind::SlowDisk(id), slow),
                (FaultKind::WrongClock(id), clock),
                (FaultKind::OwnTimers(id), timers),
            ] {
                self.faults.set(kind, note, occasion);
            }
        }
        for (from, to) in links(world) {
            self.note_link(from, to, world, occasion);
        }

        let rates = world.servers().iter().map(Server::clock_rate);
        if let Some((slowest, fastest)) = rates.clone().min().zip(rates.max()) {
            self.has_clocks_apart |=
                fastest.as_f64() > slowest.as_f64() * world.config().raft.clock_bound.as_f64();
        }
    }

    fn note_link(&mut self, from: NodeId, to: NodeId, world: &World, occasion: Occasion) {
        let link = world.link(from, to);
        let own = world.own_conditions(from, to).unwrap_or_default();

        let config = world.config();
        let slow = match own.latency.or(config.regions.latency_of_link(from, to)) {
            _ if !is_worth_noting(link.latency, config.latency(from, to), world) => None,
            Some(latency) => Some(CauseNote::SlowLink(from, to, latency)),
            None => Some(CauseNote::SlowNetwork(link.latency)),
        };
        self.faults
            .set(FaultKind::SlowLink(from, to), slow, occasion);

        let lossy = match own.loss {
            _ if link.loss == Probability::NEVER => None,
            Some(loss) => Some(CauseNote::LossyLink(from, to, InWords(loss))),
            None => Some(CauseNote::LossyNetwork(InWords(link.loss))),
        };
        self.faults
            .set(FaultKind::LossyLink(from, to), lossy, occasion);
    }

    pub(crate) fn request(&self, operation: u64) -> Option<Occasion> {
        Some(self.asked[self.place_of(operation)?].occasion)
    }

    pub(crate) fn last_retry(&self, operation: u64) -> Option<Occasion> {
        self.asked[self.place_of(operation)?].retry
    }

    pub(crate) fn found_down(&self, operation: u64) -> Option<(NodeId, Time)> {
        self.asked[self.place_of(operation)?].found_down
    }

    /// Tells whether a lease has served a read. `None` if leaders have served reads in both ways meanwhile.
    pub(crate) fn has_used_lease(&self, operation: u64, world: &World) -> Option<bool> {
        let began = world.operation(operation)?.began;
        let replier = self.replier(operation, world);
        let last = replier.map_or(self.last_reads, |replier| replier.last_reads);
        let by_lease = last.by_lease >= began;
        (by_lease != (last.by_majority >= began)).then_some(by_lease)
    }

    /// Of the load's operations, only one that has just ended has its replier.
    pub(crate) fn replier(&self, operation: u64, world: &World) -> Option<Replier> {
        match self.place_of(operation) {
            Some(place) => self.asked[place].replier,
            None if world.operation(operation)?.ended == Some(world.now()) => {
                self.replier_now(operation, world)
            }
            None => None,
        }
    }

    /// The servers that have not got back the committed entries that a wipe took from them.
    pub(crate) fn unrepaired(&self, world: &World) -> NodeSet {
        let servers = world.servers().iter().map(Server::id);
        servers
            .filter(|&id| self.backlogs.of(id).unrepaired_wipe().is_some())
            .collect()
    }

    /// `true` if two clocks have ever differed by more than the bound on which leases rely.
    pub(crate) const fn has_clocks_apart(&self) -> bool {
        self.has_clocks_apart
    }
}

fn links(world: &World) -> impl Iterator<Item = (NodeId, NodeId)> {
    let servers = || world.servers().iter().map(Server::id);
    let pairs = servers().flat_map(move |from| servers().map(move |to| (from, to)));
    pairs.filter(|(from, to)| from != to)
}

pub(crate) fn is_slow(duration: SpanRange, world: &World) -> bool {
    duration.high() * SLOW_FACTOR >= world.config().raft.election_timeout.low()
}

/// The latency with which a run starts is no fault, as long as a vote fits into every server's timeout with it.
pub(crate) fn is_slow_link(latency: SpanRange, world: &World) -> bool {
    let config = world.config();
    let vote = (latency.high() + config.disk.sync.high()) * 2;
    let fits = |server: &Server| {
        vote < server
            .clock_rate()
            .true_span(server.raft().election_timeout.low())
    };
    let is_initial = latency == config.network.latency
        || config.regions.latencies().any(|other| other == latency);
    let is_harmless = is_initial && world.servers().iter().all(fits);
    is_slow(latency, world) && !is_harmless
}

/// A link or a disk that is only slower than at the start can still explain how long a commit took.
fn is_worth_noting(duration: SpanRange, usual: SpanRange, world: &World) -> bool {
    duration.high() > usual.high() || is_slow(duration, world)
}

fn has_running_majority(world: &World) -> bool {
    let running = world.servers().iter().filter(|server| server.is_running());
    let running = running.map(Server::id);
    world.configuration().is_quorum(running.collect())
}
