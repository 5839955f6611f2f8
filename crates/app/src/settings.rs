//! The settings of the whole cluster, as the panel *Settings* shows and changes them.
//!
//! A step can change some of them during a run. The others need a new run, which takes the first kind over as prepared
//! steps at time 0.

use std::ops::Range;

use flotilla_explain::Run;
use flotilla_raft::{NodeId, NodeSet, Span, Time};
use flotilla_simulator::scenario::{Scenario, Step, Verb};
use flotilla_simulator::sim::{
    Config, NetworkChange, NetworkConfig, ReadFrom, Region, RegionName, Regions, SpanRange,
};
use flotilla_timeline::share::PREPARED_LINE;

#[derive(Clone, PartialEq, Debug)]
pub struct ClusterSettings {
    /// Its network and its target of reads are the defaults, because `by_step` has them.
    pub config: Config,
    pub seed: u64,
    pub by_step: StepSettings,
}

/// The settings that a step can change during a run.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct StepSettings {
    /// Random faults depart from it for a while.
    pub network: NetworkConfig,
    pub read_from: ReadFrom,
    pub has_auto_retry: bool,
    pub has_manual_timeouts: bool,
}

impl ClusterSettings {
    pub(crate) fn new(mut config: Config, seed: u64) -> Self {
        let by_step = StepSettings::of(&config);
        config.network = NetworkConfig::default();
        config.proxy.reads = ReadFrom::Leader;
        Self {
            config,
            seed,
            by_step,
        }
    }

    /// The settings at the run's moment. Its prepared settings hold from the start.
    pub fn of(run: &Run) -> Self {
        let script = run.script();
        let steps = run.steps_taken().max(prepared_settings(script));
        Self {
            seed: run.world().seed(),
            ..Self::after(script, steps)
        }
    }

    fn after(script: &Scenario, steps: usize) -> Self {
        let mut settings = Self::new(script.config.clone(), script.seed);
        for step in &script.steps[..steps] {
            settings.by_step.take(&step.verb);
        }
        settings
    }

    #[must_use]
    pub fn with_servers(mut self, count: usize) -> Self {
        self.config.nodes = NodeSet::first(count);
        // The sizes of quorums belong to the size of their cluster.
        self.config.raft.policy = self.config.raft.policy.with_quorums(0, 0);
        self
    }

    /// `true` if an election timer can run out between two heartbeats of a healthy leader.
    pub fn has_late_heartbeats(&self) -> bool {
        let raft = &self.config.raft;
        raft.heartbeat >= raft.election_timeout.low() && !self.by_step.has_manual_timeouts
    }

    /// The script of a new run.
    pub(crate) fn script(self) -> Scenario {
        let verbs = StepSettings::of(&self.config).steps_to(self.by_step);
        let steps = verbs.into_iter().map(|verb| Step {
            at: Time::ZERO,
            after_events: 0,
            line: PREPARED_LINE,
            verb,
        });
        Scenario {
            steps: steps.collect(),
            ..Scenario::live(self.config, self.seed)
        }
    }
}

impl StepSettings {
    const fn of(config: &Config) -> Self {
        Self {
            network: config.network,
            read_from: config.proxy.reads,
            has_auto_retry: false,
            has_manual_timeouts: false,
        }
    }

    /// Returns `false` if the verb is about something else.
    fn take(&mut self, verb: &Verb) -> bool {
        match *verb {
            Verb::Network(change) => self.network = self.network.changed(change),
            Verb::Reads(from) => self.read_from = from,
            Verb::AutoRetry(is_on) => self.has_auto_retry = is_on,
            Verb::ManualTimeouts(is_on) => self.has_manual_timeouts = is_on,
            _ => return false,
        }
        true
    }

    /// One step for each setting that differs.
    pub(crate) fn steps_to(self, wanted: Self) -> Vec<Verb> {
        let mut verbs = Vec::new();
        if self.network != wanted.network {
            verbs.push(Verb::Network(network_change(self.network, wanted.network)));
        }
        if self.has_auto_retry != wanted.has_auto_retry {
            verbs.push(Verb::AutoRetry(wanted.has_auto_retry));
        }
        if self.read_from != wanted.read_from {
            verbs.push(Verb::Reads(wanted.read_from));
        }
        if self.has_manual_timeouts != wanted.has_manual_timeouts {
            verbs.push(Verb::ManualTimeouts(wanted.has_manual_timeouts));
        }
        verbs
    }
}

/// The change that names only the conditions that differ.
pub fn network_change(from: NetworkConfig, to: NetworkConfig) -> NetworkChange {
    NetworkChange {
        latency: (from.latency != to.latency).then_some(to.latency),
        loss: (from.loss != to.loss).then_some(to.loss),
        duplicate: (from.duplicate != to.duplicate).then_some(to.duplicate),
        reorder: (from.reorder != to.reorder).then_some(to.reorder),
    }
}

/// `true` if the verb changes one of the [`StepSettings`].
pub(crate) fn is_setting(verb: &Verb) -> bool {
    StepSettings::of(&Config::default()).take(verb)
}

/// The number of steps at the start of the script that only give the run its settings.
pub fn prepared_settings(script: &Scenario) -> usize {
    let steps = script.steps.iter();
    steps
        .take_while(|step| step.at == Time::ZERO && !step.is_by_user() && is_setting(&step.verb))
        .count()
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StartingPoint {
    Defaults,
    /// Three servers and a proxy, which retries by itself and reads from followers.
    Three,
    /// The basic Raft of the paper.
    FigureTwo,
    /// Five servers in three regions, with the timers of etcd.
    Regions,
}

impl StartingPoint {
    pub const ALL: [Self; 4] = [Self::Defaults, Self::Three, Self::FigureTwo, Self::Regions];

    pub fn settings(self) -> ClusterSettings {
        let mut settings = ClusterSettings::new(Config::fresh(), 1);
        match self {
            Self::Defaults => {}
            Self::Three => {
                settings = settings.with_servers(3);
                settings.by_step.has_auto_retry = true;
                settings.by_step.read_from = ReadFrom::Followers;
            }
            Self::FigureTwo => settings.config = Config::figure_2(),
            Self::Regions => settings = three_regions(),
        }
        settings
    }

    /// The starting point that has these settings, with any seed.
    pub fn of(settings: &ClusterSettings) -> Option<Self> {
        Self::ALL.into_iter().find(|point| {
            let mut own = point.settings();
            // Remembered runs without this setting keep their starting point, and so their address.
            own.config.proxy.leader_last = settings.config.proxy.leader_last;
            own.config == settings.config && own.by_step == settings.by_step
        })
    }

    /// The starting point of the script, if it has an address of its own.
    pub(crate) fn in_address(script: &Scenario) -> Option<Self> {
        let at_start = ClusterSettings::after(script, prepared_settings(script));
        Self::of(&at_start).filter(|&point| point != Self::Defaults)
    }
}

/// The latencies are examples, of about the size that these distances give.
fn three_regions() -> ClusterSettings {
    /// With this seed, S1 wins the first election. So the first write has its leader in the client's region.
    const SEED: u64 = 43;

    let exactly = |millis| SpanRange::from_millis(millis, millis);
    let region = |name, servers: Range<usize>, latencies: &[u64]| Region {
        name: RegionName::new(name).expect("the name is short"),
        listed: servers.map(NodeId::from_index).collect(),
        latencies: latencies.iter().copied().map(exactly).collect(),
    };

    let mut config = Config::fresh();
    config.regions = Regions::new(vec![
        region("Virginia", 0..2, &[]),
        region("Oregon", 2..4, &[35]),
        region("Ireland", 4..5, &[42, 65]),
    ]);
    config.network.latency = exactly(1);
    config.proxy.latency = exactly(1);
    config.raft.heartbeat = Span::from_millis(100);
    config.raft.election_timeout = SpanRange::from_millis(1_000, 2_000);
    config.raft.pre_vote = true;
    config.raft.check_quorum = true;
    ClusterSettings::new(config, SEED)
}
