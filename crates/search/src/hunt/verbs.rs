//! Draws single steps that fit the current state of the cluster. A verb takes part in the hunt if [`WEIGHTS`] has its
//! weight and [`VerbSource::draw`] has its arguments.

use std::sync::Arc;

use flotilla_raft::{NodeId, Role};
use flotilla_simulator::scenario::{
    BareRun, InFlight, Links, NodeSelector, Selector, Verb, VerbKey,
};
use flotilla_simulator::sim::kv::{ClientId, Operation};
use flotilla_simulator::sim::{
    ClockRate, NetworkChange, NetworkConfig, Probability, Server, SpanRange, Stream, World,
};

use super::setting::{clock_rates, percent, pick};

const CLIENTS_MAX: u64 = 4;

/// The largest cluster that membership changes may produce.
const NODES_MAX: usize = 7;

/// Each schedule multiplies the weight of a verb by one factor from a list like this.
const AT_TIMES: &[u64] = &[0, 1, 2, 2, 6];
/// Writes and repairs are never left out, because the cluster would then do nothing.
const ALWAYS: &[u64] = &[1, 2, 4];
/// Most clusters keep their members.
const SELDOM: &[u64] = &[0, 0, 0, 1, 2];

/// Each verb with its unbiased weight and its possible factors.
pub(super) const WEIGHTS: [(VerbKey, u64, &[u64]); 23] = [
    (VerbKey::Put, 16, ALWAYS),
    (VerbKey::Get, 14, AT_TIMES),
    (VerbKey::Cas, 3, AT_TIMES),
    (VerbKey::Delete, 1, AT_TIMES),
    (VerbKey::Crash, 8, AT_TIMES),
    (VerbKey::Restart, 10, ALWAYS),
    (VerbKey::Pause, 5, AT_TIMES),
    (VerbKey::Resume, 7, ALWAYS),
    (VerbKey::Timeout, 10, AT_TIMES),
    (VerbKey::Transfer, 4, AT_TIMES),
    (VerbKey::Partition, 4, AT_TIMES),
    (VerbKey::Isolate, 4, AT_TIMES),
    (VerbKey::Cut, 4, AT_TIMES),
    (VerbKey::Heal, 6, ALWAYS),
    (VerbKey::Drop, 7, AT_TIMES),
    (VerbKey::Deliver, 7, AT_TIMES),
    (VerbKey::Network, 4, AT_TIMES),
    (VerbKey::Clock, 4, AT_TIMES),
    (VerbKey::Add, 4, SELDOM),
    (VerbKey::AddLearner, 2, SELDOM),
    (VerbKey::Remove, 4, SELDOM),
    (VerbKey::Members, 5, SELDOM),
    (VerbKey::Snapshot, 4, AT_TIMES),
];

#[derive(Clone, Debug)]
pub(super) struct VerbSource {
    /// The number of values written. Every value is unique, so a read shows which write it saw.
    values: u64,
    /// The conditions at the start of the run.
    network: NetworkConfig,
}

impl VerbSource {
    pub(super) const fn new(network: NetworkConfig) -> Self {
        Self { values: 0, network }
    }

    /// Returns `None` if the verb is impossible now.
    pub(super) fn draw(
        &mut self,
        kind: VerbKey,
        run: &mut BareRun,
        random: &mut Stream,
    ) -> Option<Verb> {
        if let Some(operation) = self.operation(kind, random) {
            let world = run.world();
            let directly = if is_contested(world) { 75 } else { 25 };
            let node =
                percent(random, directly).then(|| node_to_ask(world, operation.is_read(), random));
            return Some(Verb::Operation {
                client: client(run, random),
                operation,
                node: node.map(NodeSelector::Node),
            });
        }

        let world = run.world();
        let of_those = |random: &mut Stream, fits: fn(&Server) -> bool| {
            Some(a_node(world, random, fits)?.into())
        };
        Some(match kind {
            VerbKey::Crash if may_fail(world, random) => {
                Verb::Crash(of_those(random, Server::is_up)?)
            }
            VerbKey::Restart => Verb::Restart(of_those(random, |s| !s.is_up())?),
            VerbKey::Pause if may_fail(world, random) => {
                Verb::Pause(of_those(random, Server::is_running)?)
            }
            VerbKey::Resume => Verb::Resume(of_those(random, Server::is_paused)?),
            VerbKey::Timeout => {
                Verb::Timeout(of_those(random, |s| s.is_running() && !s.is_leader())?)
            }
            VerbKey::Transfer => {
                let to = a_node(world, random, |s| s.is_up() && !s.is_leader())?;
                Verb::Transfer(NodeSelector::Node(to))
            }
            VerbKey::Partition => Verb::Partition(groups(world, random)),
            VerbKey::Isolate => Verb::Isolate(of_those(random, |_| true)?),
            VerbKey::Cut => Verb::Cut(some_links(world, random)?),
            VerbKey::Heal if percent(random, 70) => Verb::Heal(None),
            VerbKey::Heal => Verb::Heal(Some(some_links(world, random)?)),
            VerbKey::Drop => Verb::Drop(in_flight(world, random)?),
            VerbKey::Deliver => Verb::Deliver(in_flight(world, random)?),
            VerbKey::Clock => clock(world, random)?,
            VerbKey::Snapshot => Verb::Snapshot(of_those(random, Server::can_snapshot)?),
            VerbKey::Network => Verb::Network(self.network_change(world, random)),
            _ => membership_change(kind, world, random)?,
        })
    }

    fn operation(&mut self, kind: VerbKey, random: &mut Stream) -> Option<Operation> {
        let key: Arc<str> = pick(random, &["x", "x", "x", "y"]).into();
        Some(match kind {
            VerbKey::Put => Operation::Put {
                key,
                value: self.value(),
            },
            VerbKey::Get => Operation::Get { key },
            VerbKey::Delete => Operation::Delete { key },
            VerbKey::Cas => {
                let recent = self.values.saturating_sub(random.below(3));
                Operation::Cas {
                    key,
                    expect: match recent {
                        0 => "".into(),
                        recent => recent.to_string().into(),
                    },
                    value: self.value(),
                }
            }
            _ => return None,
        })
    }

    /// Returns a value that was never written before.
    pub(super) fn value(&mut self) -> Arc<str> {
        self.values += 1;
        self.values.to_string().into()
    }

    /// Makes one condition worse, or restores all.
    fn network_change(&self, world: &World, random: &mut Stream) -> NetworkChange {
        let usual = self.network;
        if world.network() != usual && percent(random, 60) {
            return difference(world.network(), usual);
        }
        let mut change = NetworkChange::default();
        let ms = SpanRange::from_millis;
        match random.below(6) {
            0 => change.loss = Some(Probability::from_percent(5 + random.below(30))),
            1 => change.duplicate = Some(Probability::from_percent(10 + random.below(60))),
            2 => change.reorder = Some(!world.network().reorder),
            _ => {
                let slow = [ms(1, 60), ms(50, 200), ms(200, 600), ms(1_000, 3_000)];
                change.latency = Some(pick(random, &slow));
            }
        }
        change
    }
}

pub(super) fn difference(from: NetworkConfig, to: NetworkConfig) -> NetworkChange {
    NetworkChange {
        latency: (from.latency != to.latency).then_some(to.latency),
        loss: (from.loss != to.loss).then_some(to.loss),
        duplicate: (from.duplicate != to.duplicate).then_some(to.duplicate),
        reorder: (from.reorder != to.reorder).then_some(to.reorder),
    }
}

/// Draws an existing client, or the next new one.
fn client(run: &mut BareRun, random: &mut Stream) -> ClientId {
    let existing = run.scenario().clients.len() as u64;
    let number = random.below((existing + 1).min(CLIENTS_MAX)) + 1;
    run.client_named(&format!("c{number}"))
}

/// `true` if several nodes believe that they lead.
pub(super) fn is_contested(world: &World) -> bool {
    let leaders = world.servers().iter().filter(|server| server.is_leader());
    leaders.count() > 1
}

/// Draws a node to ask without the proxy. It prefers the newest leader for a write and the oldest for a read, which
/// provokes stale reads.
fn node_to_ask(world: &World, is_read: bool, random: &mut Stream) -> NodeId {
    let leaders = world.servers().iter().filter(|server| server.is_leader());
    let term = |server: &&Server| server.hard_state().current_term;
    let leader = if is_read {
        leaders.min_by_key(term)
    } else {
        leaders.max_by_key(term)
    };
    match leader {
        Some(leader) if percent(random, 70) => leader.id(),
        _ => pick(random, &ids(world)),
    }
}

pub(super) fn ids(world: &World) -> Vec<NodeId> {
    world.servers().iter().map(Server::id).collect()
}

/// Draws a node that fits, and prefers leaders and candidates.
fn a_node(world: &World, random: &mut Stream, fits: fn(&Server) -> bool) -> Option<NodeId> {
    let fitting: Vec<&Server> = world.servers().iter().filter(|s| fits(s)).collect();
    let busy: Vec<_> = fitting
        .iter()
        .filter(|server| {
            server
                .node()
                .is_some_and(|node| *node.role() != Role::Follower)
        })
        .map(|server| server.id())
        .collect();
    if !busy.is_empty() && percent(random, 50) {
        return Some(pick(random, &busy));
    }

    if fitting.is_empty() {
        return None;
    }
    let place = random.below(fitting.len() as u64);
    Some(fitting[place as usize].id())
}

/// Rarely allows a failure that leaves no majority running.
fn may_fail(world: &World, random: &mut Stream) -> bool {
    let running = world
        .servers()
        .iter()
        .filter(|server| server.is_running())
        .count();
    world.configuration().majority() < running || percent(random, 15)
}

/// Draws two groups that are not empty.
fn groups(world: &World, random: &mut Stream) -> Vec<Selector> {
    let ids = ids(world);
    loop {
        let (one, other): (Vec<_>, Vec<_>) = ids.iter().partition(|_| percent(random, 50));
        if ids.len() == 1 || !one.is_empty() && !other.is_empty() {
            return [one, other]
                .into_iter()
                .filter(|group| !group.is_empty())
                .map(|group| group.into_iter().collect())
                .collect();
        }
    }
}

/// Draws the links between one node and one or all others, in one direction or both.
fn some_links(world: &World, random: &mut Stream) -> Option<Links> {
    let node = a_node(world, random, |_| true)?;
    let mut others = ids(world);
    others.retain(|&id| id != node);
    if others.is_empty() {
        return None;
    }
    let others = if percent(random, 30) {
        others.into_iter().collect()
    } else {
        pick(random, &others).into()
    };
    Some(match random.below(3) {
        0 => Links::Between(node.into(), others),
        1 => Links::Direction {
            from: node.into(),
            to: others,
        },
        _ => Links::Direction {
            from: others,
            to: node.into(),
        },
    })
}

/// Returns `None` for other verbs, and if the cluster cannot grow.
pub(super) fn membership_change(kind: VerbKey, world: &World, random: &mut Stream) -> Option<Verb> {
    Some(match kind {
        VerbKey::Add => Verb::Add(NodeSelector::Node(old_or_new(world, random)?)),
        VerbKey::AddLearner => Verb::AddLearner(NodeSelector::Node(old_or_new(world, random)?)),
        VerbKey::Remove => Verb::Remove(NodeSelector::Node(a_node(world, random, |_| true)?)),
        VerbKey::Members => Verb::Members(members(world, random)?),
        _ => return None,
    })
}

/// Draws an existing node, or the next new one.
fn old_or_new(world: &World, random: &mut Stream) -> Option<NodeId> {
    let place = random.below(world.servers().len() as u64 + 1) as usize;
    (place < NODES_MAX).then(|| NodeId::from_index(place))
}

/// Draws some of the existing nodes and the next new one.
fn members(world: &World, random: &mut Stream) -> Option<Selector> {
    let places = 0..(world.servers().len() + 1).min(NODES_MAX);
    let members = places.filter(|_| percent(random, 60));
    let members: Selector = members.map(NodeId::from_index).collect();
    (!members.0.is_empty()).then_some(members)
}

/// Draws a rate for the clock of one node, or for the clocks of all others.
fn clock(world: &World, random: &mut Stream) -> Option<Verb> {
    let node = a_node(world, random, |_| true)?;
    let mut others = ids(world);
    others.retain(|&id| id != node);
    let nodes = if !others.is_empty() && percent(random, 40) {
        others.into_iter().collect()
    } else {
        node.into()
    };
    let rate = ClockRate::new(pick(random, clock_rates(&world.config().raft)))?;
    Some(Verb::Clock { nodes, rate })
}

/// Draws a filter that matches at least one message in flight.
fn in_flight(world: &World, random: &mut Stream) -> Option<InFlight> {
    let flights: Vec<_> = world
        .flights()
        .map(flotilla_simulator::sim::Flight::message)
        .collect();
    let place = (!flights.is_empty()).then(|| random.below(flights.len() as u64))?;
    let message = flights[place as usize];
    let kind = percent(random, 80).then(|| message.kind());
    let from = percent(random, 60).then(|| message.from.into());
    let to = percent(random, 60).then(|| message.to.into());
    Some(InFlight {
        kind,
        from,
        to,
        nth: None,
        optional: false,
    })
}
