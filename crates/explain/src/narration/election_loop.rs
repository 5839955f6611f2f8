//! Notices that elections keep failing or leaders keep falling, so that one sentence can say why.

use flotilla_raft::{NodeId, NodeSet, Rule, Span, Term, Time};
use flotilla_simulator::sim::{Happening, Server, World};

use crate::facts::{NoWinnerCause, current_leader, running_servers};
use crate::observed::ObservedRun;
use crate::state::election_loop;
use crate::wording::ElectionLoopCause;

/// After so many terms without a lasting leader, the next timeout tells the cause.
const TROUBLED_TERMS: u32 = 3;
/// A leader lasts if it stays in office for so many of the longest election timeouts.
const LASTING_TIMEOUTS: u64 = 3;

#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct ElectionLoopWatch {
    /// The number of terms that timeouts have begun since the last action or lasting leader. Rounds of PreVotes count too.
    terms: u32,
    /// The first of them began then.
    pub(super) since: Time,
    /// The last of them, and its beginning.
    last: (Term, Time),
    pub(super) told: Option<ElectionLoopCause>,
}

impl ElectionLoopWatch {
    /// Returns the cause if the world's last event is the one at which to tell it.
    #[inline]
    pub(super) fn observe(
        &mut self,
        run: ObservedRun<'_>,
        is_action: bool,
    ) -> Option<ElectionLoopCause> {
        // Nearly all events come in calm times, and must cost nothing here.
        let first = run.world.happenings().first();
        if self.terms == 0 && !is_action && !matches!(first, Some(Happening::ElectionTimeout(_))) {
            return None;
        }
        self.follow(run, is_action)
    }

    fn follow(&mut self, run: ObservedRun<'_>, is_action: bool) -> Option<ElectionLoopCause> {
        let world = run.world;
        match world.happenings().first() {
            // A request changes nothing for the elections. Any other action may.
            Some(Happening::Operation { .. } | Happening::WillLoseReply(_)) if is_action => {}
            _ if is_action => *self = Self::default(),
            Some(Happening::HeartbeatTimeout(_)) if self.terms > 0 && has_lasting_leader(run) => {
                *self = Self::default()
            }
            Some(&Happening::ElectionTimeout(id)) if self.told.is_none() => {
                self.count(world.server(id)?, run)?;
                if self.terms > TROUBLED_TERMS && NoWinnerCause::of(world).is_none() {
                    let cause = election_loop(run, has_supported_leader(world));
                    self.told = cause.filter(|cause| fits_timeout(cause, id));
                }
                return self.told.clone();
            }
            _ => {}
        }
        None
    }

    /// `None` unless the server's timeout begins another troubled term.
    fn count(&mut self, server: &Server, run: ObservedRun<'_>) -> Option<()> {
        let world = run.world;
        // A lesson may ask for the cause, random faults and intermittent links change it, and a recorded run does not show it.
        if run.is_lesson
            || world.has_changing_faults()
            || world.is_trace()
            || !is_heard(server, world)
        {
            return None;
        }

        let (last_term, last_time) = self.last;
        let is_new_round = world.now() >= last_time + server.raft().election_timeout.low();
        let term = world
            .happenings()
            .iter()
            .find_map(|happening| match *happening {
                Happening::Rule(_, Rule::StartElection { term }) if term > last_term => Some(term),
                Happening::Rule(_, Rule::StartPreVote { campaign_term })
                    if is_new_round && !has_supported_leader(world) =>
                {
                    Some(campaign_term)
                }
                _ => None,
            })?;

        if self.terms == 0 {
            self.since = world.now();
        }
        self.terms += 1;
        self.last = (term, world.now());
        Some(())
    }
}

/// The sentence that a server keeps timing out waits for its next timeout. That of another server may end the trouble, with a
/// leader that this one hears.
fn fits_timeout(cause: &ElectionLoopCause, timed_out: NodeId) -> bool {
    match *cause {
        ElectionLoopCause::Deposer(server) => server == timed_out,
        ElectionLoopCause::HearsNobody(_)
        | ElectionLoopCause::Starved(..)
        | ElectionLoopCause::Conditions(_) => true,
    }
}

/// The time in office after which a leader ends an election loop.
pub fn lasting_reign(leader: &Server) -> Span {
    leader.raft().election_timeout.high() * LASTING_TIMEOUTS
}

/// A server whose requests reach no majority raises its term, and disturbs at most the others on its side.
fn is_heard(server: &Server, world: &World) -> bool {
    let id = server.id();
    let others = running_servers(world).map(Server::id);
    let hearers = others.filter(|&other| other == id || world.carries(id, other));
    world.configuration_of(server).is_quorum(hearers.collect())
}

/// `true` if a majority takes the same running server for its leader.
fn has_supported_leader(world: &World) -> bool {
    current_leader(world).is_some_and(|leader| {
        let nodes = running_servers(world).filter_map(Server::node);
        let followers = nodes.filter(|node| node.leader() == Some(leader.id()));
        let mut supporters = NodeSet::from_iter(followers.map(|node| node.id()));
        supporters.insert(leader.id());
        !leader.is_paused() && world.configuration_of(leader).is_quorum(supporters)
    })
}

fn has_lasting_leader(run: ObservedRun<'_>) -> bool {
    let world = run.world;
    let is_old = current_leader(world).is_some_and(|leader| {
        let election = run.witness.election(leader.id());
        election.is_none_or(|won| won.at + lasting_reign(leader) <= world.now())
    });
    is_old && has_supported_leader(world)
}
