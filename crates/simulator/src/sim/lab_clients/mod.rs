//! The lab's clients. Each stands beside a server, shares its links, and knows only what replies have told it (§8).
//!
//! A [`LabClient`] decides which server to ask. The world tells it of presses and replies (`driver`), and carries its
//! messages (`connections`). This file has what an observer can ask about them; no client sees that.

mod client;
mod connections;
mod driver;
mod finding;
mod letter;
mod search;

pub use client::{CONNECT_TIMEOUT, LabClient};
pub use finding::ClientFinding;
use flotilla_raft::{NodeId, NodeSet, Role, Time};
pub use letter::ClientLetter;
use rpds::RedBlackTreeMapSync;
use search::SHORT_PAUSES;
pub use search::{SearchWait, longest_pause};

use super::kv::ClientId;
use super::{
    EventId, Happening, Leg, LegLoad, LossCause, ReadFrom, RequestState, Server, Stream, World,
};

/// Something that happens to a client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ClientEvent {
    /// If several requests search together, this names the oldest.
    Finds {
        request: u64,
        finding: ClientFinding,
        /// `false` if that request has led to the same finding before.
        is_new: bool,
    },
    /// The client begins to wait for a connection over a cut link. It sends nothing.
    ConnectsInVain { request: u64, server: NodeId },
    /// The cause is `Cut`, or `Dropped` for `lose_reply`. The leg is not among the ended ones. A reply that meets a cut
    /// link is lost in the event that sends it, and is not among the departed ones either.
    Lost(Box<Leg>, LossCause),
}

/// The reason why a search cannot succeed at present.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SearchStatus {
    /// No server leads, or the leader is paused.
    NoLeader,
    /// The client cannot connect to this leader.
    OutOfReach(NodeId),
}

/// The way of one request, as an observer saw it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RequestTrail {
    pub beside: NodeId,
    /// Each once, with the time at which it first came.
    pub findings: Vec<(ClientFinding, Time)>,
    /// The last lost leg for which its client waited, with the time of the loss.
    pub lost: Option<(Leg, LossCause, Time)>,
    /// The action that has sent it, or the last one that has retried it.
    pub pressed: EventId,
    pub is_retried: bool,
    /// Its result came from a server that had recognised the retry.
    pub was_already_saved: bool,
}

impl RequestTrail {
    /// Returns `false` if it has the finding already.
    fn note(&mut self, finding: ClientFinding, now: Time) -> bool {
        let is_new = self.findings.iter().all(|&(earlier, _)| earlier != finding);
        if is_new {
            self.findings.push((finding, now));
        }
        is_new
    }
}

/// A client, and what the world keeps for it.
#[derive(Clone, Debug)]
struct PlacedClient {
    client: LabClient,
    first_session: Option<ClientId>,
    loses_reply: bool,
    /// The number of alarms so far. Only the last one rings.
    alarms: u64,
}

#[derive(Clone, Debug)]
pub(super) struct LabClients {
    /// In the order of their letters.
    placed: Vec<PlacedClient>,
    /// By the number of the request. A late reply needs its trail after the operation's record is forgotten.
    trails: RedBlackTreeMapSync<u64, RequestTrail>,
    latencies: Stream,
}

impl LabClients {
    pub(super) fn new(seed: u64) -> Self {
        Self {
            placed: Vec::new(),
            trails: RedBlackTreeMapSync::new_sync(),
            latencies: Stream::new(seed, "lab clients", 0),
        }
    }

    fn get(&self, beside: NodeId) -> Option<&PlacedClient> {
        self.placed
            .iter()
            .find(|placed| placed.client.beside == beside)
    }

    /// Places a client there if there is none.
    fn at(&mut self, beside: NodeId) -> &mut PlacedClient {
        let letter = self.letter(beside);
        if letter.0 == self.placed.len() {
            self.placed.push(PlacedClient {
                client: LabClient::new(beside, letter),
                first_session: None,
                loses_reply: false,
                alarms: 0,
            });
        }
        &mut self.placed[letter.0]
    }

    fn letter(&self, beside: NodeId) -> ClientLetter {
        self.get(beside)
            .map_or(ClientLetter(self.placed.len()), |placed| {
                placed.client.letter
            })
    }

    fn trail_mut(&mut self, number: u64) -> &mut RequestTrail {
        self.trails
            .get_mut(&number)
            .expect("each request has a trail")
    }

    pub(super) fn is_last_alarm(&self, beside: NodeId, alarm: u64) -> bool {
        self.get(beside)
            .is_some_and(|placed| placed.alarms == alarm)
    }
}

impl World {
    /// In the order of their letters.
    pub fn lab_clients(&self) -> impl Iterator<Item = &LabClient> {
        self.lab_clients.placed.iter().map(|placed| &placed.client)
    }

    pub fn client_beside(&self, server: NodeId) -> Option<&LabClient> {
        Some(&self.lab_clients.get(server)?.client)
    }

    /// `true` if the client beside this server reaches the cluster through the proxy, which then does the searching. That is the
    /// first client, if it retries by itself and reads from followers.
    ///
    /// A load uses the proxy too, but passes every cut. Beside a load, the client therefore has no proxy while a link is cut.
    pub fn has_proxy(&self, beside: NodeId) -> bool {
        let first = self.lab_clients().next();
        let reaches_all = || {
            self.servers
                .ids()
                .all(|server| self.connects(beside, server))
        };
        first.is_none_or(|client| client.beside == beside)
            && self.gives_client_a_proxy()
            && (!self.has_scripted_sender() || reaches_all() && self.intermittent_link().is_none())
    }

    /// The settings that [`Self::has_proxy`] needs.
    pub fn gives_client_a_proxy(&self) -> bool {
        self.has_auto_retry() && self.proxy.config.reads == ReadFrom::Followers
    }

    /// The letter that the client beside this server has, or would get now.
    pub fn letter_beside(&self, server: NodeId) -> ClientLetter {
        self.lab_clients.letter(server)
    }

    /// `None` unless one of the lab's clients has sent the operation.
    pub fn trail(&self, operation: u64) -> Option<&RequestTrail> {
        self.lab_clients.trails.get(&operation)
    }

    pub fn lab_client_of(&self, operation: u64) -> Option<&LabClient> {
        self.client_beside(self.trail(operation)?.beside)
    }

    /// The sender of an operation. A lab's client has several sessions, and its first stands for all.
    pub fn sender_of(&self, operation: u64) -> Option<ClientId> {
        match self.trail(operation) {
            Some(trail) => self.lab_clients.get(trail.beside)?.first_session,
            None => Some(self.operation(operation)?.client),
        }
    }

    /// The client whose first session this is.
    pub(super) fn letter_of_session(&self, session: ClientId) -> Option<ClientLetter> {
        let mut placed = self.lab_clients.placed.iter();
        let owner = placed.find(|placed| placed.first_session == Some(session))?;
        Some(owner.client.letter)
    }

    /// The effects of the last event on the lab's clients.
    pub fn client_events(&self) -> impl Iterator<Item = &ClientEvent> {
        self.happenings()
            .iter()
            .filter_map(|happening| match happening {
                Happening::Client(event) => Some(event),
                _ => None,
            })
    }

    /// The legs that the network lost in the last event.
    pub fn lost_legs(&self) -> impl Iterator<Item = (&Leg, LossCause)> {
        self.client_events().filter_map(|event| match event {
            ClientEvent::Lost(leg, cause) => Some((&**leg, *cause)),
            _ => None,
        })
    }

    /// The lost leg of the attempt for which a client still waits, with the time of its loss.
    pub fn lost_leg_of(&self, operation: u64) -> Option<&(Leg, LossCause, Time)> {
        self.trail(operation)?
            .lost
            .as_ref()
            .filter(|(leg, ..)| self.is_of_last_attempt(leg))
    }

    /// `true` while the last attempt of such a request has not reached its server, or a refusal is on its way back.
    pub fn is_travelling(&self, operation: u64) -> bool {
        let mut legs = self
            .legs()
            .filter(|leg| leg.operation == operation && leg.arrives > self.now);
        self.trail(operation).is_some()
            && legs.any(|leg| {
                (leg.load == LegLoad::Request || leg.is_refusal()) && self.is_of_last_attempt(leg)
            })
    }

    /// `true` while the reply for which one of the lab's clients waits is on its way.
    pub(super) fn has_reply_under_way(&self, operation: u64) -> bool {
        let mut legs = self.legs().filter(|leg| leg.operation == operation);
        self.trail(operation).is_some()
            && legs.any(|leg| leg.load != LegLoad::Request && self.is_awaited(leg))
    }

    /// `true` for an open write that can get no reply, and that its client does not retry by itself.
    pub fn is_unanswered(&self, operation: u64) -> bool {
        let is_over = self.request_state(operation) == Some(RequestState::Unknown)
            || self.lost_leg_of(operation).is_some();
        is_over
            && self.trail(operation).is_some()
            && self.is_open_write(operation)
            && !self.has_auto_retry()
            && !self.has_reply_under_way(operation)
    }

    /// `None` unless an open request has met a setback, and its client still tries one server after the other in vain.
    pub fn search_status(&self, operation: u64) -> Option<SearchStatus> {
        let trail = self.trail(operation)?;
        let is_searching = match self.request_state(operation)? {
            RequestState::WaitsForLeader => true,
            RequestState::Sent(_) => {
                !self.is_open_write(operation) || self.is_travelling(operation)
            }
            RequestState::Unknown => false,
        };
        if !is_searching || trail.findings.is_empty() {
            return None;
        }

        match self.leader().filter(|&id| !self.servers[id].is_paused()) {
            None => Some(SearchStatus::NoLeader),
            Some(leader) if self.connects(trail.beside, leader) => None,
            Some(leader) => Some(SearchStatus::OutOfReach(leader)),
        }
    }

    /// `true` if the last event was the arrival of a leg of such a request.
    pub fn has_delivered_for_lab_client(&self) -> bool {
        self.ended_legs
            .first()
            .is_some_and(|leg| self.trail(leg.operation).is_some())
    }

    pub fn loses_next_reply(&self, beside: NodeId) -> bool {
        self.lab_clients
            .get(beside)
            .is_some_and(|placed| placed.loses_reply)
    }

    /// `true` if a client beside the one server can connect to the machine of the other.
    pub fn connects(&self, beside: NodeId, server: NodeId) -> bool {
        beside == server || self.delivers(beside, server) && self.delivers(server, beside)
    }

    /// `true` if a client beside this server can connect to some running leader.
    pub fn reaches_leader(&self, beside: NodeId) -> bool {
        let mut servers = self.servers().iter();
        servers.any(|server| {
            server.is_leader() && !server.is_paused() && self.connects(beside, server.id())
        })
    }

    /// `true` if a request has searched for longer than an election takes, and still has no leader to find.
    pub fn searches_in_vain(&self, operation: u64) -> bool {
        self.lab_client_of(operation).is_some_and(|client| {
            client.pauses(operation) >= SHORT_PAUSES && !self.reaches_leader(client.beside)
        })
    }

    /// `true` during the first pause of such a search.
    pub fn begins_to_search_in_vain(&self, operation: u64) -> bool {
        self.searches_in_vain(operation)
            && self.lab_client_of(operation).is_some_and(|client| {
                client.pauses(operation) == SHORT_PAUSES
                    && matches!(client.wait(operation), Some((SearchWait::Pausing, _)))
            })
    }

    /// The groups of servers that no message can leave. A link connects if either direction works.
    pub fn sides(&self) -> Vec<NodeSet> {
        let mut sides: Vec<NodeSet> = Vec::new();
        for id in self.servers.ids() {
            let is_linked = |other| self.carries(id, other) || self.carries(other, id);
            let linked = sides.extract_if(.., |side| side.iter().any(is_linked));
            let side = linked.fold(NodeSet::from(id), NodeSet::union);
            sides.push(side);
        }
        sides
    }

    /// The place of the first client: beside the leader, or else beside a candidate or the lowest running server. With
    /// regions, it is in the first that has a server, wherever the leader is.
    pub fn first_client_place(&self) -> Option<NodeId> {
        let mut regions = self.config.regions.all().iter();
        if let Some(place) =
            regions.find_map(|region| self.client_place_in(self.servers_in(region.name)))
        {
            return Some(place);
        }

        let is_candidate = |server: &&Server| {
            server
                .node()
                .is_some_and(|node| matches!(node.role(), Role::Candidate { .. }))
        };
        let candidate = self.servers().iter().find(is_candidate).map(Server::id);
        self.leader()
            .or(candidate)
            .or_else(|| self.client_place_in(self.servers.ids().collect()))
    }

    /// The best place for a new client among these servers: the leader, or else the lowest that is up.
    pub fn client_place_in(&self, side: NodeSet) -> Option<NodeId> {
        side.iter()
            .min_by_key(|&id| (!self.servers[id].is_leader(), !self.servers[id].is_up()))
    }

    /// Gives each side of the network a client. That is no event, and changes no run.
    pub(crate) fn place_clients(&mut self) {
        if self.lab_clients.placed.is_empty()
            && let Some(first) = self.first_client_place()
        {
            self.lab_clients.at(first);
        }

        for side in self.sides() {
            let has_client = self
                .lab_clients()
                .any(|client| side.contains(client.beside));
            if !has_client && let Some(place) = self.client_place_in(side) {
                self.lab_clients.at(place);
            }
        }
    }
}
