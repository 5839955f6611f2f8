//! Finds what sets a run apart from a fresh lab: conditions that a step can end, and settings that hold for the whole run.

use flotilla_raft::{NodeId, NodeSet, Policy, Span};
use flotilla_simulator::scenario::settings::{ALL_SETTINGS, Setting};
use flotilla_simulator::scenario::{Links, NodeSelector, NodeWord, Selector, Verb};
use flotilla_simulator::sim::{
    Activity, ClockRate, Config, NetworkChange, NetworkConfig, NodeChange, Probability, ReadFrom,
    Server, SpanRange, World,
};

/// A round trip to a server at this distance is still shorter than the usual election timeout.
pub const FAR: Span = Span::from_millis(60);

/// Crashes and cuts are not among these, because the picture shows them.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum InEffect {
    /// Has the mean interval between two requests of the newest load, and its share of writes.
    Load(Span, Probability),
    RandomFaults,
    Loss(Probability),
    Duplication(Probability),
    Latency(SpanRange),
    /// The same in a cluster with regions.
    LatencyInRegions(SpanRange),
    NoReordering,
    FollowerReads,
    AutoRetry,
    ManualTimeouts,
    /// All links of the server have this latency of their own.
    Far {
        server: NodeId,
        latency: SpanRange,
        /// The other servers that are not far away themselves.
        near: NodeSet,
    },
    /// A link with its own conditions, in one direction or in both. Has the latency if that says all.
    Link(NodeId, NodeId, Option<SpanRange>),
    HangingDisk(NodeId),
    DiskSpeed {
        server: NodeId,
        sync: SpanRange,
        usual: SpanRange,
    },
    Clock(NodeId, ClockRate),
}

/// The leader whose entries or clients wait, because without a no-op it has no entry from its own term (§5.4.2, §8).
pub fn leader_without_own_entry(world: &World) -> Option<NodeId> {
    let leader = world.server(world.leader()?)?;
    let is_awaited = leader.commit_index() < leader.log().last_index() || world.tally().pending > 0;
    let follows_raft = world.config().raft.policy == Policy::default();
    (leader.lacks_own_entry() && is_awaited && follows_raft).then_some(leader.id())
}

/// The step that puts the server [`FAR`] from all others.
pub fn move_far_away(server: NodeId) -> Verb {
    Verb::Link {
        links: Links::Between(server.into(), Selector(vec![NodeWord::All])),
        change: Some(only_latency(SpanRange::exactly(FAR))),
    }
}

fn only_latency(latency: SpanRange) -> NetworkChange {
    NetworkChange {
        latency: Some(latency),
        ..NetworkChange::default()
    }
}

fn others(server: NodeId, world: &World) -> impl Iterator<Item = NodeId> {
    let all = world.servers().iter().map(Server::id);
    all.filter(move |&other| other != server)
}

/// The latency of its own that a link has in both directions.
fn own_latency(one: NodeId, other: NodeId, world: &World) -> Option<SpanRange> {
    let there = world.own_conditions(one, other)?.latency?;
    let back = world.own_conditions(other, one)?.latency?;
    (there == back).then_some(there)
}

/// The latency of their own that all links of the server share.
fn distance(server: NodeId, world: &World) -> Option<SpanRange> {
    let mut latencies = others(server, world).map(|other| own_latency(server, other, world));
    let first = latencies.next()??;
    latencies
        .all(|latency| latency == Some(first))
        .then_some(first)
}

impl InEffect {
    /// `None` unless the server is far away.
    pub fn far(server: NodeId, world: &World) -> Option<Self> {
        Some(Self::Far {
            server,
            latency: distance(server, world)?,
            near: others(server, world)
                .filter(|&other| distance(other, world).is_none())
                .collect(),
        })
    }

    /// The faults come first.
    pub fn all(world: &World) -> Vec<Self> {
        let network = world.network();
        let usual = NetworkConfig::default();
        let latency = if world.config().regions.is_empty() {
            Self::Latency(network.latency)
        } else {
            Self::LatencyInRegions(network.latency)
        };
        let of_cluster = [
            world
                .load()
                .map(|load| Self::Load(load.interval, load.writes)),
            world.in_chaos().then_some(Self::RandomFaults),
            (network.loss != usual.loss).then_some(Self::Loss(network.loss)),
            (network.duplicate != usual.duplicate).then_some(Self::Duplication(network.duplicate)),
            (network.latency != usual.latency).then_some(latency),
            (!network.reorder).then_some(Self::NoReordering),
            (world.proxy().reads == ReadFrom::Followers).then_some(Self::FollowerReads),
            world.has_auto_retry().then_some(Self::AutoRetry),
            world.has_manual_timeouts().then_some(Self::ManualTimeouts),
        ];

        let of_servers = world
            .servers()
            .iter()
            .flat_map(|server| Self::of_server(server, world));
        let mut all = Vec::from_iter(of_cluster.into_iter().flatten().chain(of_servers));
        all.sort_by_key(|condition| {
            matches!(
                condition,
                Self::Load(..) | Self::NoReordering | Self::FollowerReads | Self::AutoRetry
            )
        });
        all
    }

    fn of_server(server: &Server, world: &World) -> Vec<Self> {
        let id = server.id();
        let mut found = Vec::new();

        let sync = world.disk_of(server).sync;
        let usual = world.config().disk.sync;
        if sync != usual {
            found.push(Self::DiskSpeed {
                server: id,
                sync,
                usual,
            });
        }
        if server.disk_hangs() {
            found.push(Self::HangingDisk(id));
        }
        if server.clock_rate() != ClockRate::TRUE {
            found.push(Self::Clock(id, server.clock_rate()));
        }

        found.extend(Self::far(id, world));
        let later = others(id, world).filter(|&other| other > id);
        found.extend(later.filter_map(|other| Self::of_link(id, other, world)));
        found
    }

    /// `None` also if the mark of a far server says all about the link.
    fn of_link(one: NodeId, other: NodeId, world: &World) -> Option<Self> {
        let both = [
            world.own_conditions(one, other),
            world.own_conditions(other, one),
        ];
        if both == [None; 2] {
            return None;
        }

        let latency = own_latency(one, other, world)
            .filter(|&latency| both == [Some(only_latency(latency)); 2]);
        let has_far_end = distance(one, world).or(distance(other, world)).is_some();
        (latency.is_none() || !has_far_end).then_some(Self::Link(one, other, latency))
    }

    /// The step that ends it.
    pub fn ending(self) -> Verb {
        let usual = NetworkConfig::default();
        let unchanged = NetworkChange::default();

        match self {
            Self::Load(..) => Verb::Stop(Activity::Load),
            Self::RandomFaults => Verb::Stop(Activity::Chaos),

            Self::Loss(_) => Verb::Network(NetworkChange {
                loss: Some(usual.loss),
                ..unchanged
            }),
            Self::Duplication(_) => Verb::Network(NetworkChange {
                duplicate: Some(usual.duplicate),
                ..unchanged
            }),
            Self::Latency(_) | Self::LatencyInRegions(_) => Verb::Network(NetworkChange {
                latency: Some(usual.latency),
                ..unchanged
            }),
            Self::NoReordering => Verb::Network(NetworkChange {
                reorder: Some(true),
                ..unchanged
            }),

            Self::FollowerReads => Verb::Reads(ReadFrom::Leader),
            Self::AutoRetry => Verb::AutoRetry(false),
            Self::ManualTimeouts => Verb::ManualTimeouts(false),
            Self::Far { server, near, .. } => {
                let others = if near.is_empty() {
                    vec![NodeWord::All]
                } else {
                    near.iter()
                        .map(|id| NodeWord::One(NodeSelector::Node(id)))
                        .collect()
                };
                Verb::Link {
                    links: Links::Between(server.into(), Selector(others)),
                    change: None,
                }
            }
            Self::Link(one, other, _) => Verb::Link {
                links: Links::Between(one.into(), other.into()),
                change: None,
            },

            Self::HangingDisk(server) => Verb::Node {
                nodes: server.into(),
                change: Some(NodeChange {
                    disk_hangs: Some(false),
                    ..NodeChange::NONE
                }),
            },
            Self::DiskSpeed { server, usual, .. } => Verb::Node {
                nodes: server.into(),
                change: Some(NodeChange {
                    sync: Some(usual),
                    ..NodeChange::NONE
                }),
            },
            Self::Clock(server, _) => Verb::Clock {
                nodes: server.into(),
                rate: ClockRate::TRUE,
            },
        }
    }
}

/// The settings whose value is neither that of a fresh lab nor the default of a file. It leaves out changed rules, and
/// what [`InEffect`] covers.
pub fn unusual_settings(config: &Config) -> Vec<&'static Setting> {
    let settings = Config {
        raft: config.raft,
        disk: config.disk,
        proxy: config.proxy,
        clients: config.clients,
        ..Config::default()
    };

    ALL_SETTINGS
        .iter()
        .filter(|setting| differs(setting, &settings, &Config::fresh()))
        .filter(|setting| differs(setting, &settings, &Config::default()))
        .collect()
}

/// `true` if the setting has different values in `config` and `usual`. Changed rules and follower reads do not count.
fn differs(setting: &Setting, config: &Config, usual: &Config) -> bool {
    let mut changed = usual.clone();
    setting.copy(config, &mut changed);
    changed.raft.policy = usual.raft.policy;
    changed.proxy.reads = usual.proxy.reads;
    changed != *usual
}
