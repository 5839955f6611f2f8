//! Read access to a world.

use flotilla_raft::{Node, NodeId, NodeSet, Time};

use super::World;
use crate::recent_vec::RecentVec;
use crate::sim::action::{Activity, NetworkChange};
use crate::sim::chaos::Chaos;
use crate::sim::client::{Client, OperationRecord, OutcomeCounts};
use crate::sim::config::{Config, DiskConfig, NetworkConfig, Probability, ProxyConfig, SpanRange};
use crate::sim::digest::Digest;
use crate::sim::event::{EventId, Happening};
use crate::sim::kv::ClientId;
use crate::sim::legs::Leg;
use crate::sim::load::Load;
use crate::sim::network::Flight;
use crate::sim::proxy::DeclinedHint;
use crate::sim::regions::RegionName;
use crate::sim::server::Server;

impl World {
    pub const fn now(&self) -> Time {
        self.now
    }

    /// Returns the time of the last event, or of the start of the run.
    pub const fn last_event(&self) -> Time {
        self.last_event
    }

    /// Returns the number of events so far.
    pub const fn events(&self) -> u64 {
        self.event.0
    }

    /// Returns the event that caused the last one; 0 for the start of the run or a user's action.
    pub const fn cause(&self) -> EventId {
        self.cause
    }

    /// Returns the happenings of the last event, in order.
    pub fn happenings(&self) -> &[Happening] {
        &self.happenings
    }

    /// Returns the messages that were lost in the last event.
    pub fn lost(&self) -> &[Flight] {
        &self.lost
    }

    /// Returns a hash of all happenings so far.
    pub const fn digest(&self) -> Digest {
        self.digest
    }

    pub fn config(&self) -> &Config {
        &self.config
    }

    pub const fn seed(&self) -> u64 {
        self.seed
    }

    /// Returns the servers in order of their ids.
    pub fn servers(&self) -> &[Server] {
        self.servers.all()
    }

    pub fn server(&self, id: NodeId) -> Option<&Server> {
        self.servers.get(id)
    }

    /// Returns the leader with the highest term among the servers that are up.
    pub fn leader(&self) -> Option<NodeId> {
        self.servers
            .all()
            .iter()
            .filter(|server| server.is_leader())
            .max_by_key(|server| server.node().map(Node::current_term))
            .map(Server::id)
    }

    /// Returns the current conditions, apart from those of single links.
    pub const fn network(&self) -> NetworkConfig {
        self.network.config
    }

    /// Returns the current conditions of a link in one direction.
    pub fn link(&self, from: NodeId, to: NodeId) -> NetworkConfig {
        self.network.conditions(from, to)
    }

    /// Returns the conditions that a link has without those of its own.
    pub fn usual_link(&self, from: NodeId, to: NodeId) -> NetworkConfig {
        self.network.usual_conditions(from, to)
    }

    /// Returns the slowest latency of any link, apart from those that links have of their own.
    pub fn slowest_latency(&self) -> SpanRange {
        self.config.regions.slowest(self.network.config.latency)
    }

    /// Returns the servers that the run has in a region.
    pub fn servers_in(&self, region: RegionName) -> NodeSet {
        self.config
            .regions
            .among(self.servers.ids().collect(), region)
    }

    /// Returns the conditions that replace the usual ones, if any.
    pub fn own_conditions(&self, from: NodeId, to: NodeId) -> Option<NetworkChange> {
        self.network.own_conditions(from, to)
    }

    /// Returns the disk settings of a server, including its own ones.
    pub fn disk_of(&self, server: &Server) -> DiskConfig {
        self.config.disk.changed(server.own())
    }

    pub const fn proxy(&self) -> ProxyConfig {
        self.proxy.config
    }

    /// Returns the last leader that a node named and the proxy did not ask.
    pub const fn proxy_declined(&self) -> Option<DeclinedHint> {
        self.proxy.last_declined()
    }

    /// `false` if the link from one node to the other is cut.
    pub fn carries(&self, from: NodeId, to: NodeId) -> bool {
        self.network.carries(from, to)
    }

    /// `false` if the link is cut, or loses every message.
    pub fn delivers(&self, from: NodeId, to: NodeId) -> bool {
        self.carries(from, to) && self.link(from, to).loss.numerator() < Probability::ONE
    }

    /// Returns the groups of the current partition, if there is one.
    pub fn groups(&self) -> &[NodeSet] {
        &self.groups
    }

    /// Returns the messages in flight, in no particular order.
    pub fn flights(&self) -> impl Iterator<Item = &Flight> {
        self.network.flights(self.now)
    }

    /// Returns the messages in flight and those that wait at paused servers, in no particular
    /// order.
    pub fn messages(&self) -> impl Iterator<Item = &Flight> {
        self.network.messages()
    }

    /// Returns the number of messages so far, which is also the number of the last one.
    pub const fn messages_sent(&self) -> u64 {
        self.network.next_id() - 1
    }

    /// Finds a message in flight or at a paused server.
    pub fn message(&self, id: u64) -> Option<&Flight> {
        self.network.message(id)
    }

    /// Returns the operations and answers under way between clients, proxy and nodes.
    pub fn legs(&self) -> impl Iterator<Item = &Leg> {
        self.legs.iter()
    }

    /// Returns the legs that began in the last event, the newest first.
    pub fn departed_legs(&self) -> impl Iterator<Item = &Leg> {
        let event = self.event;
        let legs = self.legs.iter().rev();
        legs.take_while(move |leg| leg.cause == event)
    }

    /// Returns the legs that ended in the last event. A node that is down loses the operation.
    pub fn ended_legs(&self) -> &[Leg] {
        &self.ended_legs
    }

    /// Returns the client with this name; creates it if it is new.
    pub(crate) fn client_named(&mut self, name: &str) -> ClientId {
        self.clients.named(name)
    }

    pub fn client(&self, id: ClientId) -> Option<&Client> {
        self.clients.get(id)
    }

    /// Returns the records of all open operations and at least the latest
    /// [`OPERATIONS_KEPT`](crate::sim::OPERATIONS_KEPT), in the order of the requests. A clone is
    /// cheap.
    pub const fn operations(&self) -> &RecentVec<OperationRecord> {
        self.clients.records()
    }

    /// Returns the record of an operation, if it is still kept. Numbers begin at 1.
    pub fn operation(&self, number: u64) -> Option<&OperationRecord> {
        let place = usize::try_from(number.checked_sub(1)?).ok()?;
        self.operations().get(place)
    }

    /// Returns the records of the operations whose clients still wait. It looks at all records.
    pub fn open_operations(&self) -> impl Iterator<Item = &OperationRecord> {
        let records = self.operations().iter();
        records.filter(|record| record.ended.is_none())
    }

    /// Like [`Self::open_operations`], without those that wait behind another of their client. It looks at all clients.
    pub(crate) fn sent_operations(&self) -> impl Iterator<Item = &OperationRecord> {
        let numbers = self.clients.iter().filter_map(Client::current);
        numbers.filter_map(|number| self.operation(number))
    }

    /// The number of operations that loads never asked for, because their client had too many waiting.
    pub const fn skipped_operations(&self) -> u64 {
        self.clients.skipped
    }

    /// Returns the numbers of operations by outcome.
    pub const fn tally(&self) -> OutcomeCounts {
        self.clients.tally()
    }

    /// `true` while no server starts an election by itself.
    pub const fn has_manual_timeouts(&self) -> bool {
        self.manual_timeouts
    }

    pub const fn in_chaos(&self) -> bool {
        self.chaos.is_some()
    }

    /// `true` if events come too often for a person to follow each.
    pub fn is_hectic(&self) -> bool {
        self.under_load() || self.in_chaos()
    }

    /// Returns the end of an activity that is under way, or [`ENDLESS`](crate::sim::ENDLESS) if it
    /// runs until it is stopped.
    pub(crate) fn end_of(&self, activity: Activity) -> Option<Time> {
        match activity {
            Activity::Load => {
                let ends = self.loads.iter().map(Load::until);
                ends.max().filter(|&end| end > self.now)
            }
            Activity::Chaos => self.chaos.as_ref().map(Chaos::until),
        }
    }
}
