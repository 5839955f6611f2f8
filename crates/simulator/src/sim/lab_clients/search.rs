//! A client's search for a server that takes its requests. It goes in rounds, with a pause after each.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_raft::{NodeId, NodeSet, Span, Time};

use super::finding::ClientFinding;
use crate::sim::Config;

/// So many pauses have the first length. They usually cover an election.
pub(super) const SHORT_PAUSES: u32 = 3;
const DOUBLINGS_MAX: u32 = 3;

/// 200 ms by default, after which an election has usually ended.
pub(super) fn first_pause(config: &Config) -> Span {
    Span(config.raft.election_timeout.high().0 * 2 / 3).max(Span::from_millis(1))
}

pub fn longest_pause(config: &Config) -> Span {
    first_pause(config) * (1 << DOUBLINGS_MAX)
}

/// All that a client knows without a reply: its clock, the servers' addresses, and its settings.
#[derive(Clone, Copy, Debug)]
pub(super) struct ClientContext {
    pub(super) now: Time,
    pub(super) servers: NodeSet,
    pub(super) first_pause: Span,
    /// A server that owes a reply for this long is silent.
    pub(super) timeout: Span,
    /// A read ends without a result after this time.
    pub(super) read_limit: Span,
    pub(super) auto_retry: bool,
    /// A search for a follower gives each of them a turn before it asks the leader.
    pub(super) leader_last: bool,
}

impl ClientContext {
    /// The length of the pause that follows so many `earlier` ones.
    pub(super) fn pause(&self, earlier: u32) -> Span {
        let doublings = earlier.saturating_sub(SHORT_PAUSES - 1).min(DOUBLINGS_MAX);
        self.first_pause * (1 << doublings)
    }
}

/// The kind of server that a request needs. The client has one search for each.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Sought {
    Leader,
    Follower,
}

impl Sought {
    pub(super) const ALL: [Self; 2] = [Self::Leader, Self::Follower];
}

/// The reason why requests have not left their client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SearchWait {
    /// The client collects the refusals that arrive together, so that their requests leave together.
    Gathering,
    /// It tries in vain to connect to this server.
    Connecting(NodeId),
    Pausing,
}

#[derive(Clone, Debug)]
pub(super) struct ServerSearch {
    sought: Sought,
    /// The server that gets the next requests.
    pub(super) server: NodeId,
    /// The last server whose turn it was. Hints do not move it, so they keep the client from no server.
    turn: NodeId,
    /// In a search for a follower, the server that the client takes for the leader.
    pub(super) last_resort: Option<NodeId>,
    /// The servers that the search has left since it began, or since it last left its last resort.
    left: NodeSet,
    /// The numbers of the requests that wait to leave.
    pub(super) unsent: BTreeSet<u64>,
    /// With its end. `None` while no request waits to leave.
    pub(super) wait: Option<(SearchWait, Time)>,
    /// The servers that have failed the client in this round.
    tried: NodeSet,
    /// The client has failed to reach each of these servers, and avoids it until that time.
    avoided: BTreeMap<NodeId, Time>,
    /// The number of pauses in this search.
    pub(super) pauses: u32,
}

impl ServerSearch {
    pub(super) const fn new(first: NodeId, sought: Sought) -> Self {
        Self {
            sought,
            server: first,
            turn: first,
            last_resort: None,
            left: NodeSet::EMPTY,
            unsent: BTreeSet::new(),
            wait: None,
            tried: NodeSet::EMPTY,
            avoided: BTreeMap::new(),
            pauses: 0,
        }
    }

    /// The request leaves with those that wait already, or else `at` this time.
    pub(super) fn add(&mut self, number: u64, at: Time) {
        self.unsent.insert(number);
        self.wait.get_or_insert((SearchWait::Gathering, at));
    }

    pub(super) fn remove(&mut self, number: u64) {
        self.unsent.remove(&number);
        if self.unsent.is_empty() {
            self.wait = None;
        }
    }

    /// Begins a new search at this server, without any further wait.
    pub(super) fn begin_at(&mut self, server: NodeId, now: Time) {
        self.server = server;
        self.tried = NodeSet::EMPTY;
        self.left = NodeSet::EMPTY;
        self.pauses = 0;
        self.wait = self.wait.map(|_| (SearchWait::Gathering, now));
    }

    /// `false` if the client has already drawn its conclusion about this server.
    pub(super) fn is_at(&self, server: NodeId) -> bool {
        self.server == server && matches!(self.wait, None | Some((SearchWait::Gathering, _)))
    }

    /// Follows the hint of a server that has refused a request, or pauses.
    pub(super) fn follow(
        &mut self,
        hint: Option<NodeId>,
        context: &ClientContext,
    ) -> ClientFinding {
        let by = self.server;
        self.tried.insert(by);
        self.avoided.remove(&by);

        let Some(leader) = hint else {
            self.pause(context);
            return ClientFinding::NoHint(by);
        };
        if !self.is_promising(leader, context.now) {
            self.pause(context);
            return ClientFinding::UselessHint { by, leader };
        }
        if self.spares_leader(context) {
            self.last_resort = Some(leader);
            self.take_turn(context);
        } else {
            self.server = leader;
        }
        ClientFinding::Hint { by, leader }
    }

    /// Goes on from a server that it cannot reach. Pauses if no other is left in this round.
    pub(super) fn pass_over(&mut self, context: &ClientContext) {
        self.tried.insert(self.server);
        self.avoid(self.server, context);

        if self.take_turn(context) {
            self.wait = Some((SearchWait::Gathering, context.now));
        } else {
            self.pause(context);
        }
    }

    /// Followers name a lost leader until the next election, which two pauses usually cover.
    pub(super) fn avoid(&mut self, server: NodeId, context: &ClientContext) {
        self.avoided
            .insert(server, context.now + context.first_pause * 2);
    }

    /// Begins a round at another server, if one is worth asking. A hint may lead back.
    pub(super) fn begin_round(&mut self, context: &ClientContext) {
        self.tried = NodeSet::EMPTY;
        self.take_turn(context);
    }

    pub(super) fn end_pause(&mut self, context: &ClientContext) {
        if let Some((SearchWait::Pausing, _)) = self.wait {
            self.begin_round(context);
            self.wait = Some((SearchWait::Gathering, context.now));
        }
    }

    pub(super) fn pause(&mut self, context: &ClientContext) {
        self.wait = Some((
            SearchWait::Pausing,
            context.now + context.pause(self.pauses),
        ));
        self.pauses += 1;
    }

    fn spares_leader(&self, context: &ClientContext) -> bool {
        self.sought == Sought::Follower && context.leader_last
    }

    /// Returns `false` if no other server is worth asking.
    fn take_turn(&mut self, context: &ClientContext) -> bool {
        // The leader comes after the followers, but before any of them gets a second turn.
        let last_resort = self.last_resort.filter(|_| self.spares_leader(context));
        let has_had_turn = |server| last_resort.is_some() && self.left.contains(server);
        let next = context
            .servers
            .iter()
            .filter(|&server| server != self.server && self.is_promising(server, context.now))
            .min_by_key(|&server| {
                let is_last_resort = Some(server) == last_resort;
                (
                    has_had_turn(server),
                    is_last_resort,
                    server <= self.turn,
                    server,
                )
            });
        let Some(next) = next else {
            return false;
        };

        if Some(self.server) == last_resort {
            self.left = NodeSet::EMPTY;
        } else {
            self.left.insert(self.server);
        }
        self.server = next;
        self.turn = next;
        true
    }

    fn is_promising(&self, server: NodeId, now: Time) -> bool {
        !self.tried.contains(server) && self.avoided.get(&server).is_none_or(|&until| until <= now)
    }
}
