//! Plays a copy of a run until its next leader is certain, and notes what the timers do.

use flotilla_explain::facts::{ElectionStanding, marks};
use flotilla_explain::{Explained, Run};
use flotilla_raft::{MessageKind, NodeId, NodeSet, Rule, Span, Term, Time};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::{ArmedTimer, Happening, Server, World};

use super::election::{RaceElections, term_of};
use super::longest_timeout;

/// One copy must fit into a frame, also under a load.
const TICKS_MAX: usize = 2_000;
/// A chosen timeout lasts more than one of the longest. Its election may fail, and so may a round of PreVotes.
const TIMEOUTS_AHEAD: u64 = 5;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TrialEnd {
    /// An election has been won.
    Win,
    /// The leader has outlasted all timers, and a majority still follows it.
    Stays(NodeId),
    /// Nobody has won in this time.
    NoWin(Span),
    TooBusy,
}

#[derive(Default)]
pub(super) struct Trial {
    pub elections: RaceElections,
    /// The leader at the start, and the higher term that has made it step down.
    pub deposed: Option<(NodeId, Term)>,
    /// The servers that have asked for votes or PreVotes after a timeout, in the order of their first timeouts.
    pub timed_out: Vec<NodeId>,
    /// The servers whose timers of the start have run out.
    pub ran_out: NodeSet,
    /// The servers that have timed out, and have failed because their logs are behind.
    pub outdated: NodeSet,
    pub campaigned: NodeSet,
    /// The first server that has started an election in the leader's own term.
    pub straggler: Option<(NodeId, Term)>,
    /// The time at which the copy has stopped.
    pub stop: Time,

    /// The leader at the start, while it still leads.
    leader: Option<NodeId>,
    /// The timers of the start that still run.
    first_timers: Vec<(NodeId, ArmedTimer)>,
    /// The timers that began with a server's first timeout, and still run.
    second_timers: Vec<(NodeId, ArmedTimer)>,
}

impl Trial {
    /// Plays the run on. The later steps of its script count.
    pub(super) fn play(run: &mut Run) -> (Self, TrialEnd) {
        run.extend();
        let mut trial = Self::at_start(run);
        let end = trial.play_to_end(run);
        trial.stop = run.world().now();
        (trial, end)
    }

    fn at_start(run: &Run) -> Self {
        let world = run.world();
        let ids = world.servers().iter().map(Server::id);
        let timers = ids.filter_map(|id| Some((id, world.running_timeout(id).ok()?)));
        Self {
            elections: RaceElections::at_start(run),
            leader: world.leader().filter(|&id| leads(id, world)),
            first_timers: timers.collect(),
            ..Self::default()
        }
    }

    fn play_to_end(&mut self, run: &mut Run) -> TrialEnd {
        let ahead = longest_timeout(run.world()) * TIMEOUTS_AHEAD;
        let until = run.world().now() + ahead;

        let mut cut_short = TrialEnd::TooBusy;
        for _ in 0..TICKS_MAX {
            match run.advance(until) {
                Advance::Event => self.observe(run),
                Advance::Script => continue,
                Advance::Idle => {
                    let leader = self.followed_leader(run.world());
                    cut_short = leader.map_or(TrialEnd::NoWin(ahead), TrialEnd::Stays);
                    break;
                }
            }
            if let Some(end) = self.end(run.world()) {
                return end;
            }
        }

        if self.elections.has_win() {
            TrialEnd::Win
        } else {
            cut_short
        }
    }

    /// A term is not lost when its candidates give up, because another server may still enter it. So the copy plays on.
    fn end(&self, world: &World) -> Option<TrialEnd> {
        let subject = self.elections.subject();
        if subject.is_some_and(|election| election.end.is_none()) {
            return None;
        }

        if self.elections.has_win() {
            // The last voters decide after the win.
            let term = subject?.term;
            let mut heads = world.flights().map(|flight| flight.head());
            let is_asking =
                heads.any(|head| head.kind() == MessageKind::RequestVote && head.term == term);
            return (!is_asking).then_some(TrialEnd::Win);
        }

        if !self.first_timers.is_empty() || !self.second_timers.is_empty() {
            return None;
        }
        let leader = self.followed_leader(world)?;
        (!is_threatened(world.server(leader)?, world)).then_some(TrialEnd::Stays(leader))
    }

    /// The leader of the start, if a majority still follows it.
    fn followed_leader(&self, world: &World) -> Option<NodeId> {
        let leader = world.server(self.leader?)?;
        let team = marks::followers(world, leader).union(leader.id().into());
        let is_followed =
            world.configuration_of(leader).is_quorum(team) && !marks::is_stranded(world, leader);
        is_followed.then_some(leader.id())
    }

    fn observe(&mut self, run: &Run) {
        let world = run.world();
        let has_timeout = |id| world.happenings().contains(&Happening::ElectionTimeout(id));
        for happening in world.happenings() {
            match *happening {
                Happening::ElectionTimeout(id) => self.note_timeout(id, world.now()),
                Happening::Rule(id, Rule::StartPreVote { .. }) => self.note_attempt(id, world),
                Happening::Rule(id, Rule::StartElection { term }) => {
                    if has_timeout(id) {
                        self.note_attempt(id, world);
                    }
                    self.note_campaign(id, term, world);
                }
                Happening::Rule(id, Rule::HigherTerm { new, .. })
                    if self.leader == Some(id) && !leads(id, world) =>
                {
                    self.deposed = Some((id, new));
                }
                _ => {}
            }
        }

        let still_runs = |&(id, known): &(NodeId, ArmedTimer)| {
            let timer = world.server(id).and_then(Server::election_timer);
            timer.is_some_and(|timer| timer.since == known.since)
        };
        self.first_timers.retain(still_runs);
        self.second_timers.retain(still_runs);
        self.leader.take_if(|&mut id| !leads(id, world));
        self.elections.observe(run);

        for server in self.timed_out.iter().filter_map(|&id| world.server(id)) {
            let standing = ElectionStanding::of(server, world, run.witness());
            if standing.is_some_and(|standing| standing.is_outdated()) {
                self.outdated.insert(server.id());
            }
        }
    }

    /// A step can make a server time out before its timer ends.
    fn note_timeout(&mut self, id: NodeId, now: Time) {
        let mut timers = self.first_timers.iter();
        if timers.any(|&(owner, timer)| owner == id && timer.fires <= now) {
            self.ran_out.insert(id);
        }
    }

    fn note_attempt(&mut self, id: NodeId, world: &World) {
        let Some(server) = world.server(id).filter(|_| !self.timed_out.contains(&id)) else {
            return;
        };
        self.timed_out.push(id);
        if let Some(timer) = server.election_timer() {
            self.second_timers.push((id, timer));
        }
    }

    fn note_campaign(&mut self, id: NodeId, term: Term, world: &World) {
        self.campaigned.insert(id);
        let leader = self.leader.and_then(|leader| world.server(leader));
        if leader.is_some_and(|leader| term_of(leader) == term) {
            self.straggler.get_or_insert((id, term));
        }
    }
}

fn leads(id: NodeId, world: &World) -> bool {
    let server = world.server(id);
    server.is_some_and(|server| server.is_leader() && !server.is_paused())
}

/// `true` if something under way can end the leadership.
///
/// This assumes that only these do: a timeout, a higher term, a transfer, the leader's own removal, and the lack of a
/// majority. The caller has ruled out the first and the last.
fn is_threatened(leader: &Server, world: &World) -> bool {
    let term = term_of(leader);
    let travels = world.flights().any(|flight| {
        let message = flight.message();
        message.term > term || message.kind() == MessageKind::TimeoutNow
    });
    let can_come = world.servers().iter().any(|other| {
        other.is_up() && term_of(other) > term && world.carries(other.id(), leader.id())
    });
    let may_retire = leader.node().is_some_and(|node| {
        let members = node.configuration();
        let is_changing = node.waiting_change().is_some() || members.is_joint();
        node.transfer().is_some() || is_changing || !members.is_voter(leader.id())
    });
    travels || can_come || may_retire
}
