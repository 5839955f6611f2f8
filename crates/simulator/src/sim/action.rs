//! Actions that a user or a script takes on a world, with their preconditions and their effects.

use std::num::NonZeroU32;

use flotilla_raft::{Input, MembershipChange, MessageKind, NodeId, NodeSet, Span, Time};

use super::clock::ClockRate;
use super::config::{Probability, ReadFrom, SpanRange};
use super::event::{EventId, Happening};
use super::regions::RegionName;
use super::world::World;
use crate::sim::kv::{ClientId, Operation};
use crate::sim::obstacle::Obstacle;

/// The end of a load or of chaos that runs until it is stopped.
pub const ENDLESS: Time = Time(u64::MAX);

/// One change to the world. A [`Verb`](crate::scenario::Verb) may say "the leader", but an action names the node.
#[derive(Clone, PartialEq, Debug)]
pub enum Action {
    /// The node stops and loses its memory; the disk keeps its content.
    Crash(NodeId),
    Restart(NodeId),
    /// Empties the disk of a node that is down.
    Wipe(NodeId),
    /// The node freezes, but keeps its memory.
    Pause(NodeId),
    Resume(NodeId),
    /// Fires the node's election timer.
    Timeout(NodeId),
    /// The leader hands its leadership to this node.
    Transfer(NodeId),
    /// The leader changes the members of the cluster. Nodes that do not exist yet are created.
    ChangeMembers(MembershipChange),
    /// A given leader changes the members, although it may have been deposed without knowing it.
    ChangeMembersOf {
        leader: NodeId,
        change: MembershipChange,
    },
    /// The node takes a snapshot and compacts its log.
    Snapshot(NodeId),
    Client {
        client: ClientId,
        operation: Operation,
        /// Bypasses the proxy and asks this node.
        node: Option<NodeId>,
    },
    /// Cuts links; messages on them are lost.
    Cut(Vec<(NodeId, NodeId)>),
    /// Cuts all links between different groups; a node in no group is alone. Replaces an earlier
    /// partition, but keeps individual cuts.
    Partition(Vec<NodeSet>),
    /// Cuts all links from and to a node.
    Isolate(NodeId),
    Heal(Heal),
    /// Loses messages in flight.
    Drop(MessageFilter),
    /// Delivers messages in flight now, in the order of sending.
    Deliver(MessageFilter),
    /// Sends copies of messages in flight. Each takes as long as its original and is never lost by
    /// chance.
    Duplicate(MessageFilter),
    /// Delays messages in flight; others may overtake them.
    Delay(MessageFilter, Span),
    /// Changes the network's conditions for messages sent from now on.
    Network(NetworkChange),
    /// Gives links their own conditions for messages sent from now on.
    Link {
        /// Each from sender to receiver.
        links: Vec<(NodeId, NodeId)>,
        /// `None` removes the links' own conditions.
        change: Option<NetworkChange>,
    },
    /// Gives a node its own settings.
    Node {
        node: NodeId,
        /// `None` removes the node's own settings.
        change: Option<NodeChange>,
    },
    /// Changes where the proxy sends reads.
    Reads(ReadFrom),
    /// Changes the rate of a node's clock.
    Clock {
        node: NodeId,
        rate: ClockRate,
    },
    /// Starts clients that send operations at a rate.
    Load(LoadConfig),
    /// Crashes, pauses and partitions nodes and loses messages at random. Everything is healed at
    /// the end.
    Chaos {
        until: Time,
        /// `None` derives a seed from that of the run and the number of earlier chaos actions.
        seed: Option<u64>,
    },
    Stop(Activity),
    /// A crash that also loses the messages which the node has sent in this instant.
    Unplug(NodeId),
    /// An operation with a client of its own. Without a node, it goes to the leader, or waits for one.
    Request {
        operation: Operation,
        node: Option<NodeId>,
    },
    /// Sends the open write with this number to the leader, in the same session.
    Retry(u64),
    /// `true` lets clients retry an open write by themselves.
    AutoRetry(bool),
    /// `true` keeps all servers from starting an election by themselves.
    ManualTimeouts(bool),
    /// The client beside a server sends an operation.
    RequestBeside {
        beside: NodeId,
        operation: Operation,
    },
    /// The network loses the next result on its way to the client beside this server. Refusals pass.
    LoseReply(NodeId),
    /// Places a client beside this server, unless one stands there.
    PlaceClient(NodeId),
    /// Gives the running election timeout another length: on the server's clock, and from its last reset.
    Timer {
        node: NodeId,
        lasts: Span,
    },
    /// Links go down now, and are up for the second half of each period, until they are cut or healed.
    Intermittent {
        links: Vec<(NodeId, NodeId)>,
        period: Span,
    },
}

impl Action {
    /// Placing a client is no event, and changes no run.
    pub(crate) const fn is_event(&self) -> bool {
        !matches!(self, Self::PlaceClient(_))
    }
}

impl World {
    /// Carries out an action now. Each action but [`Action::PlaceClient`] is an event of its own.
    ///
    /// # Errors
    /// If the action is impossible now; the world then stays as it was.
    pub fn act(&mut self, action: Action) -> Result<(), Obstacle> {
        self.allows(&action)?;
        if !action.is_event() {
            self.run_action(action);
            return Ok(());
        }

        // `next_time` also skips these events, and a run must not depend on whether somebody has called it.
        self.skip_to_next_event();
        self.begin_event(self.now, EventId::default());
        self.run_action(action);
        self.end_event();
        Ok(())
    }

    fn run_action(&mut self, action: Action) {
        match action {
            Action::Crash(id) => _ = self.crash_server(id),
            Action::Unplug(id) => self.unplug(id),
            Action::Request { operation, node } => self.request(operation, node),
            Action::RequestBeside { beside, operation } => self.request_beside(beside, operation),
            Action::LoseReply(beside) => self.lose_next_reply(beside),
            Action::PlaceClient(beside) => self.place_client(beside),
            Action::Timer { node, lasts } => self.choose_timeout(node, lasts),
            Action::Retry(number) => self.retry(number),
            Action::AutoRetry(is_on) => {
                self.emit(Happening::AutoRetry(is_on));
                self.requests.auto_retry = is_on;
                self.set_client_alarms();
            }
            Action::ManualTimeouts(is_on) => self.set_manual_timeouts(is_on),
            Action::Restart(id) => self.restart_server(id),
            Action::Wipe(id) => {
                self.servers[id].wipe();
                self.emit(Happening::Wiped(id));
            }
            Action::Pause(id) | Action::Resume(id) => self.toggle_pause(id),
            Action::Timeout(id) => self.fire_election_timer(id),
            Action::Transfer(to) => {
                if let Some(leader) = self.leader() {
                    self.input(leader, Input::TransferLeadership { to });
                }
            }
            Action::ChangeMembers(change) => self.change_members(self.leader(), change),
            Action::ChangeMembersOf { leader, change } => self.change_members(Some(leader), change),
            Action::Snapshot(id) => self.input(id, Input::TakeSnapshot),
            Action::Client {
                client,
                operation,
                node,
            } => self.client_asks(client, operation, node),
            Action::Cut(links) => {
                for (from, to) in links {
                    self.cut(from, to);
                }
            }
            Action::Intermittent { links, period } => self.begin_intermittence(links, period),
            Action::Partition(groups) => self.partition(groups),
            Action::Isolate(id) => self.isolate(id),
            Action::Heal(Heal::All) => self.heal_all(),
            Action::Heal(Heal::Links(links)) => {
                for (from, to) in links {
                    self.heal(from, to);
                }
            }
            Action::Drop(filter) => self.drop_messages(filter),
            Action::Deliver(filter) => self.deliver_messages(filter),
            Action::Duplicate(filter) => self.duplicate_messages(filter),
            Action::Delay(filter, by) => self.delay_messages(filter, by),
            Action::Network(change) => {
                // Chaos restores these conditions at its end.
                if let Some(chaos) = &mut self.chaos {
                    chaos.calm_network = chaos.calm_network.changed(change);
                }
                self.change_network(self.network.config.changed(change));
            }
            Action::Link { links, change } => {
                for (from, to) in links {
                    self.change_link(from, to, change);
                }
            }
            Action::Node { node, change } => self.change_node(node, change),
            Action::Reads(reads) => {
                self.emit(Happening::Reads(reads));
                self.proxy.config.reads = reads;
            }
            Action::Clock { node, rate } => {
                self.emit(Happening::Clock { node, rate });
                self.set_clock_rate(node, rate);
            }
            Action::Load(config) => self.begin_load(config),
            Action::Chaos { until, seed } => self.begin_chaos(until, seed),
            Action::Stop(Activity::Load) => self.stop_loads(),
            Action::Stop(Activity::Chaos) => self.stop_chaos(),
        }
    }

    /// Checks an action without taking it.
    ///
    /// # Errors
    /// The reason why the action is impossible now, which can be told in each language.
    pub fn allows(&self, action: &Action) -> Result<(), Obstacle> {
        if self.is_trace() {
            return Err(Obstacle::Recorded);
        }

        match action {
            Action::Crash(id) | Action::Unplug(id) => self.must_be_up(*id),
            Action::Request { node, .. } => self.must_take_request(*node),
            Action::RequestBeside { beside, .. } => {
                self.must_exist(*beside)?;
                self.must_take_request(None)
            }
            Action::LoseReply(beside) | Action::PlaceClient(beside) => self.must_exist(*beside),
            Action::Timer { node, lasts } => self.must_not_have_run(*node, *lasts),
            Action::Retry(number) if !self.is_open_write(*number) => {
                Err(Obstacle::NoOpenWrite(*number))
            }
            Action::Restart(id) => self.must_be_down(*id),
            Action::Wipe(id) => self.must_be_wipeable(*id),
            Action::Clock { node, .. } | Action::Node { node, .. } => self.must_exist(*node),
            Action::Pause(id) => self.must_run(*id),
            Action::Resume(id) => self.must_be_paused(*id),
            Action::Timeout(id) => self.must_campaign(*id),
            Action::Transfer(to) => self.must_take_over(*to),
            Action::ChangeMembers(change) => self.must_change(self.leader(), *change),
            Action::ChangeMembersOf { leader, change } => {
                self.must_lead(*leader)?;
                self.must_change(Some(*leader), *change)
            }
            Action::Snapshot(id) => self.must_have_applied(*id),
            Action::Client { client, node, .. } => {
                if self.clients.get(*client).is_none() {
                    return Err(Obstacle::NoSuchClient(client.0));
                }
                node.map_or(Ok(()), |id| self.must_exist(id))
            }
            Action::Cut(links)
            | Action::Intermittent { links, .. }
            | Action::Heal(Heal::Links(links))
            | Action::Link { links, .. } => {
                for &(from, to) in links {
                    self.must_exist(from)?;
                    self.must_exist(to)?;
                    if from == to {
                        return Err(Obstacle::NoLinkToItself);
                    }
                }
                Ok(())
            }
            Action::Partition(groups) => self.must_be_groups(groups),
            Action::Isolate(id) => self.must_exist(*id),
            Action::Drop(filter)
            | Action::Deliver(filter)
            | Action::Duplicate(filter)
            | Action::Delay(filter, _) => self.must_match(*filter),
            Action::Load(load) if load.clients == 0 || load.keys == 0 || load.interval.0 == 0 => {
                Err(Obstacle::EmptyLoad)
            }
            Action::Chaos { .. } if self.in_chaos() => Err(Obstacle::InChaos),
            Action::Chaos { until, .. } | Action::Load(LoadConfig { until, .. })
                if *until <= self.now =>
            {
                Err(Obstacle::IsOver(*until))
            }
            Action::Stop(Activity::Load) if !self.under_load() => Err(Obstacle::NoLoad),
            Action::Stop(Activity::Chaos) if !self.in_chaos() => Err(Obstacle::NoChaos),
            Action::Stop(_)
            | Action::Retry(_)
            | Action::AutoRetry(_)
            | Action::ManualTimeouts(_)
            | Action::Heal(Heal::All)
            | Action::Network(_)
            | Action::Reads(_)
            | Action::Load(_)
            | Action::Chaos { .. } => Ok(()),
        }
    }
}

/// An activity that runs by itself until its end.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Activity {
    /// Every load that is running.
    Load,
    Chaos,
}

impl Activity {
    /// Returns the name in scenario files.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Load => "load",
            Self::Chaos => "chaos",
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Heal {
    All,
    /// Each from sender to receiver.
    Links(Vec<(NodeId, NodeId)>),
}

/// Selects messages in flight; `None` matches every message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct MessageFilter {
    pub kind: Option<MessageKind>,
    pub from: Option<NodeSet>,
    pub to: Option<NodeSet>,
    /// Selects only the n-th match in the order of sending, from 1.
    pub nth: Option<NonZeroU32>,
    /// `true` if the action may match no message.
    pub optional: bool,
}

/// Changes to a [`NetworkConfig`](super::NetworkConfig), for the network or for a link. `None`
/// keeps the current value.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct NetworkChange {
    pub latency: Option<SpanRange>,
    pub loss: Option<Probability>,
    pub duplicate: Option<Probability>,
    pub reorder: Option<bool>,
}

impl NetworkChange {
    /// Combines two changes; this one wins.
    #[must_use]
    pub fn over(self, earlier: Self) -> Self {
        Self {
            latency: self.latency.or(earlier.latency),
            loss: self.loss.or(earlier.loss),
            duplicate: self.duplicate.or(earlier.duplicate),
            reorder: self.reorder.or(earlier.reorder),
        }
    }
}

/// Settings of one node that replace those of the cluster, in its [`RaftConfig`](super::RaftConfig)
/// and [`DiskConfig`](super::DiskConfig). Disk settings apply at once, the others at the next
/// start.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct NodeChange {
    pub sync: Option<SpanRange>,
    pub lose_unsynced: Option<bool>,
    /// `true` if the disk completes no write until this changes.
    pub disk_hangs: Option<bool>,
    pub election_timeout: Option<SpanRange>,
    pub heartbeat: Option<Span>,
    pub pre_vote: Option<bool>,
    pub check_quorum: Option<bool>,
}

impl NodeChange {
    pub const NONE: Self = Self {
        sync: None,
        lose_unsynced: None,
        disk_hangs: None,
        election_timeout: None,
        heartbeat: None,
        pre_vote: None,
        check_quorum: None,
    };

    /// Combines two changes; this one wins.
    #[must_use]
    pub(crate) fn over(self, earlier: Self) -> Self {
        Self {
            sync: self.sync.or(earlier.sync),
            lose_unsynced: self.lose_unsynced.or(earlier.lose_unsynced),
            disk_hangs: self.disk_hangs.or(earlier.disk_hangs),
            election_timeout: self.election_timeout.or(earlier.election_timeout),
            heartbeat: self.heartbeat.or(earlier.heartbeat),
            pre_vote: self.pre_vote.or(earlier.pre_vote),
            check_quorum: self.check_quorum.or(earlier.check_quorum),
        }
    }
}

/// Clients that send operations at a rate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LoadConfig {
    /// Number of concurrent clients.
    pub clients: u32,
    /// Mean interval between operations of all clients together.
    pub interval: Span,
    /// Number of keys: `k1`, `k2`, …
    pub keys: u32,
    /// Share of writes among the operations.
    pub writes: Probability,
    /// [`ENDLESS`] if the load runs until it is stopped.
    pub until: Time,
    /// `None` puts its clients in the first region, if the cluster has regions.
    pub region: Option<RegionName>,
}

impl LoadConfig {
    /// Returns the default load with this end.
    pub const fn until(until: Time) -> Self {
        Self {
            clients: 3,
            interval: Span::from_millis(20),
            keys: 5,
            writes: Probability::from_percent(50),
            until,
            region: None,
        }
    }
}
