//! The configuration of a world. Together with the seed and the user's actions, it determines every
//! event of a run.
//!
//! The defaults are those of the scenario format.

use std::fmt;
use std::hash::{Hash, Hasher};

use flotilla_raft::{ClockBound, Configuration, LogIndex, NodeId, NodeSet, Policy, Span, Term};
use flotilla_text::i18n::{Fractional, Lang, say};
use serde::Serialize;

use super::action::{NetworkChange, NodeChange};
use super::clock::ClockRate;
use super::regions::{ClientRegion, RegionName, Regions};
use crate::sim::kv::{ClientId, SESSION_TIMEOUT};

/// A range of durations with both ends included. Values are drawn uniformly.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct SpanRange {
    low: Span,
    high: Span,
}

impl SpanRange {
    /// Returns `None` if `high` is less than `low`.
    pub fn new(low: Span, high: Span) -> Option<Self> {
        (low <= high).then_some(Self { low, high })
    }

    pub const fn exactly(span: Span) -> Self {
        Self {
            low: span,
            high: span,
        }
    }

    /// # Panics
    /// If `high` is less than `low`.
    pub const fn from_millis(low: u64, high: u64) -> Self {
        assert!(low <= high, "a range goes up");
        Self {
            low: Span::from_millis(low),
            high: Span::from_millis(high),
        }
    }

    pub const fn low(self) -> Span {
        self.low
    }

    pub const fn high(self) -> Span {
        self.high
    }
}

impl Fractional for SpanRange {}

impl fmt::Display for SpanRange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.low == self.high {
            self.low.fmt(f)
        } else {
            write!(f, "{}–{}", self.low, self.high)
        }
    }
}

/// A probability in units of 2⁻³², so that no decision needs floating point.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Probability(u64);

impl Probability {
    pub const NEVER: Self = Self(0);
    /// The numerator of the probability 1.
    pub const ONE: u64 = 1 << 32;

    /// Rounds to the nearest unit. Returns `None` for a number outside 0 to 1.
    pub fn new(p: f64) -> Option<Self> {
        (0.0..=1.0)
            .contains(&p)
            .then(|| Self((p * Self::ONE as f64).round() as u64))
    }

    /// Limits the percentage to 100.
    pub const fn from_percent(percent: u64) -> Self {
        let percent = if percent > 100 { 100 } else { percent };
        Self(percent * Self::ONE / 100)
    }

    /// Returns the probability in units of 1/[`Probability::ONE`].
    pub const fn numerator(self) -> u64 {
        self.0
    }

    /// Returns a number from 0 to 1 for display.
    pub fn as_f64(self) -> f64 {
        self.0 as f64 / Self::ONE as f64
    }
}

/// The conditions of every link between two nodes. Between two regions, their latency replaces this one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NetworkConfig {
    /// Time from sender to receiver, drawn for each message.
    pub latency: SpanRange,
    /// Probability that a message is lost.
    pub loss: Probability,
    /// Probability that a message arrives twice.
    pub duplicate: Probability,
    /// `true` if messages may overtake each other.
    pub reorder: bool,
}

impl NetworkConfig {
    #[must_use]
    pub fn changed(self, change: NetworkChange) -> Self {
        Self {
            latency: change.latency.unwrap_or(self.latency),
            loss: change.loss.unwrap_or(self.loss),
            duplicate: change.duplicate.unwrap_or(self.duplicate),
            reorder: change.reorder.unwrap_or(self.reorder),
        }
    }
}

impl Default for NetworkConfig {
    fn default() -> Self {
        Self {
            latency: SpanRange::from_millis(10, 15),
            loss: Probability::NEVER,
            duplicate: Probability::NEVER,
            reorder: true,
        }
    }
}

/// The way in which the cluster answers reads (§8; dissertation §6.4).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum ReadMode {
    /// As a command in the log.
    Log,
    /// From the leader's state, after a majority has confirmed that it still leads.
    #[default]
    ReadIndex,
    /// From the state of the node that is asked, which may be stale.
    Local,
    /// From the leader's state while it holds a lease, otherwise as `ReadIndex` (dissertation
    /// §6.4.1).
    Lease,
}

impl ReadMode {
    pub const ALL: [Self; 4] = [Self::Log, Self::ReadIndex, Self::Lease, Self::Local];

    /// Returns the name in scenario files.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Log => "log",
            Self::ReadIndex => "read-index",
            Self::Lease => "lease",
            Self::Local => "local",
        }
    }
}

/// The settings of Raft itself.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RaftConfig {
    /// Drawn each time the election timer is set (§5.2).
    pub election_timeout: SpanRange,
    /// Interval between a leader's heartbeats.
    pub heartbeat: Span,
    /// `true` if a node asks for support before it starts an election (dissertation §9.6).
    pub pre_vote: bool,
    /// `true` if a leader without a majority steps down (dissertation §6.2), and followers of a
    /// live leader refuse votes (§4.2.3).
    pub check_quorum: bool,
    pub reads: ReadMode,
    /// The accuracy of clocks that leases rely on.
    pub clock_bound: ClockBound,
    /// Maximum number of entries in one AppendEntries; at least 1.
    pub max_batch: usize,
    /// Maximum number of unanswered AppendEntries per follower; at least 1.
    pub max_inflight: usize,
    /// Number of applied entries after which a node compacts its log (§7); 0 for never.
    pub snapshot_after: u64,
    /// Number of entries that stay in the log after a snapshot.
    pub snapshot_keeps: u64,
    /// `true` if a leader stores an entry before it sends it.
    pub write_before_send: bool,
    /// `true` if a leader does not append a request that its log already has. The retry waits for
    /// that entry instead.
    pub append_once: bool,
    /// `true` if a new leader appends a no-op (§8). The basic Raft of §5 has none.
    pub no_op: bool,
    /// `true` if a leader skips a whole term after a rejection (§5.3), instead of one entry.
    pub fast_backup: bool,
    /// The rules of Raft that the nodes break on purpose.
    pub policy: Policy,
}

impl RaftConfig {
    /// Applies a node's own settings.
    #[must_use]
    pub(crate) fn changed(self, change: NodeChange) -> Self {
        Self {
            election_timeout: change.election_timeout.unwrap_or(self.election_timeout),
            heartbeat: change.heartbeat.unwrap_or(self.heartbeat),
            pre_vote: change.pre_vote.unwrap_or(self.pre_vote),
            check_quorum: change.check_quorum.unwrap_or(self.check_quorum),
            ..self
        }
    }
}

impl Default for RaftConfig {
    fn default() -> Self {
        Self {
            election_timeout: SpanRange::from_millis(150, 300),
            heartbeat: Span::from_millis(50),
            pre_vote: false,
            check_quorum: false,
            reads: ReadMode::ReadIndex,
            clock_bound: ClockBound::default(),
            max_batch: 64,
            max_inflight: 8,
            snapshot_after: 0,
            snapshot_keeps: 0,
            write_before_send: false,
            append_once: false,
            fast_backup: true,
            no_op: true,
            policy: Policy::CORRECT,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DiskConfig {
    /// Latency of a write, drawn for each write.
    pub sync: SpanRange,
    /// `true` if a crash loses pending writes.
    pub lose_unsynced: bool,
}

impl DiskConfig {
    /// Applies a node's own settings.
    #[must_use]
    pub(crate) fn changed(self, change: NodeChange) -> Self {
        Self {
            sync: change.sync.unwrap_or(self.sync),
            lose_unsynced: change.lose_unsynced.unwrap_or(self.lose_unsynced),
        }
    }
}

impl Default for DiskConfig {
    fn default() -> Self {
        Self {
            sync: SpanRange::exactly(Span::ZERO),
            lose_unsynced: true,
        }
    }
}

/// The nodes that the proxy asks for reads.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum ReadFrom {
    #[default]
    Leader,
    /// A follower chosen by key; if it does not answer, another follower, and the leader last.
    Followers,
}

impl ReadFrom {
    pub(crate) const ALL: [Self; 2] = [Self::Leader, Self::Followers];

    /// Returns the name in scenario files.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Leader => "leader",
            Self::Followers => "followers",
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ProxyConfig {
    pub reads: ReadFrom,
    /// Time before the proxy stops waiting for an answer and tries another node.
    pub timeout: Span,
    /// Number of timeouts that the proxy tolerates; after one more, it reports an unknown outcome.
    pub retries: u32,
    /// Time between client and proxy, and between proxy and node; drawn for each leg. These legs
    /// lose nothing.
    pub latency: SpanRange,
    /// `true` if the proxy asks every leader that a node names. `false` if it asks only voters that
    /// it neither suspects nor has asked already.
    pub follow_hints: bool,
    /// `true` if a node's machine reports that the process is down. `false` if the proxy notices
    /// this only by its timeout.
    pub detect_down: bool,
    /// `true` if one of the lab's clients that reads from followers tries all of them before the leader. `false` if it tries
    /// the servers in turn.
    pub leader_last: bool,
}

impl ProxyConfig {
    /// Returns a proxy that uses all information from the nodes, as real ones do.
    #[must_use]
    pub(crate) const fn attentive(self) -> Self {
        Self {
            follow_hints: true,
            detect_down: true,
            leader_last: true,
            ..self
        }
    }
}

impl Default for ProxyConfig {
    fn default() -> Self {
        Self {
            reads: ReadFrom::Leader,
            timeout: Span::from_millis(500),
            retries: 20,
            latency: SpanRange::from_millis(2, 3),
            follow_hints: false,
            detect_down: false,
            leader_last: false,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientsConfig {
    /// Maximum idle time of a session, by the time stamps in the log (dissertation §6.3).
    pub session_timeout: Span,
}

impl Default for ClientsConfig {
    fn default() -> Self {
        Self {
            session_timeout: SESSION_TIMEOUT,
        }
    }
}

/// Latency between one client and one node, instead of the proxy's.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Distance {
    pub client: ClientId,
    pub node: NodeId,
    /// Drawn for each message between the node and the proxy, or the client itself.
    pub latency: SpanRange,
}

/// The initial state of a node that does not start empty.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StartState {
    pub id: NodeId,
    pub term: Term,
    pub voted_for: Option<NodeId>,
    /// The terms of the entries, from index 1. The entry at index `i` of term `t` sets key `k<i>`
    /// to the value `<t>`.
    pub log: Vec<Term>,
    /// The node has applied all entries up to this one.
    pub commit: LogIndex,
    pub clock: ClockRate,
    pub down: bool,
    /// Entries that change the members of the cluster, by index.
    pub configurations: Vec<(LogIndex, Configuration)>,
    /// Settings that differ from those of the cluster.
    pub own: NodeChange,
}

impl StartState {
    /// Returns the state of an empty node.
    pub const fn fresh(id: NodeId) -> Self {
        Self {
            id,
            term: Term::ZERO,
            voted_for: None,
            log: Vec::new(),
            commit: LogIndex::ZERO,
            clock: ClockRate::TRUE,
            down: false,
            configurations: Vec::new(),
            own: NodeChange::NONE,
        }
    }
}

/// Omits newer fields that have their default, so that older runs keep their digests.
impl Hash for StartState {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.id, self.term, self.voted_for).hash(state);
        (&self.log, self.commit, self.clock, self.down).hash(state);
        if !self.configurations.is_empty() {
            self.configurations.hash(state);
        }
        if self.own != NodeChange::NONE {
            self.own.hash(state);
        }
    }
}

/// Everything that determines a run, except seed and actions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Config {
    /// The voters at the start of the run.
    pub nodes: NodeSet,
    pub network: NetworkConfig,
    pub raft: RaftConfig,
    pub disk: DiskConfig,
    pub proxy: ProxyConfig,
    pub clients: ClientsConfig,
    /// The nodes that do not start empty.
    pub start: Vec<StartState>,
    /// Exceptions from `proxy.latency`.
    pub distances: Vec<Distance>,
    pub raised_terms: RaisedTerms,
    pub regions: Regions,
    pub client_regions: Vec<ClientRegion>,
}

/// The term to which the reader of a file raised the starting terms, if it did.
///
/// All values are equal, because a file that states these terms gives the same run.
#[derive(Clone, Copy, Default, Eq, Debug)]
pub struct RaisedTerms(pub Option<Term>);

impl PartialEq for RaisedTerms {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl RaisedTerms {
    pub fn say(self, lang: Lang) -> Option<String> {
        Some(say!(
            lang,
            "The servers with a [[node]] table start in term {term}, because the file sets no `term`, and these logs cannot occur with lower terms. To start each server in the term of its last entry instead, set `term` to that value in any one of the tables (0 for an empty log).",
            term = self.0?
        ))
    }
}

impl Config {
    /// The basic Raft of the paper's Figure 2. It reads through the log, because without a no-op ReadIndex waits for a write.
    pub fn figure_2() -> Self {
        let mut config = Self::fresh();
        config.raft.no_op = false;
        config.raft.fast_backup = false;
        config.raft.reads = ReadMode::Log;
        config
    }

    /// Returns `None` if the node starts empty.
    pub fn start_of(&self, id: NodeId) -> Option<&StartState> {
        self.start.iter().find(|start| start.id == id)
    }

    /// The latency with which a link starts.
    pub fn latency(&self, from: NodeId, to: NodeId) -> SpanRange {
        let between_regions = self.regions.latency_of_link(from, to);
        between_regions.unwrap_or(self.network.latency)
    }

    /// The slowest latency with which any link starts.
    pub fn slowest_latency(&self) -> SpanRange {
        self.regions.slowest(self.network.latency)
    }

    /// The latency that a client has of its own between the proxy and a node.
    pub(super) fn distance(&self, client: ClientId, node: NodeId) -> Option<SpanRange> {
        let mut distances = self.distances.iter();
        let own = distances.find(|distance| (distance.client, distance.node) == (client, node));
        own.map(|distance| distance.latency)
    }

    /// `None` unless the client names its region.
    pub(crate) fn region_of_client(&self, client: ClientId) -> Option<RegionName> {
        let mut places = self.client_regions.iter();
        Some(places.find(|place| place.client == client)?.region)
    }

    /// The clients that have a region or distances of their own. A client may come several times.
    pub fn placed_clients(&self) -> impl Iterator<Item = ClientId> {
        let in_regions = self.client_regions.iter().map(|place| place.client);
        in_regions.chain(self.distances.iter().map(|distance| distance.client))
    }

    /// The default for new runs in the page. Its proxy is attentive, and its leaders append each
    /// request once; [`Config::default`] keeps the behaviour of older scenarios.
    pub fn fresh() -> Self {
        Self {
            raft: RaftConfig {
                append_once: true,
                ..RaftConfig::default()
            },
            proxy: ProxyConfig::default().attentive(),
            ..Self::default()
        }
    }
}

impl Default for Config {
    fn default() -> Self {
        Self {
            nodes: NodeSet::first(5),
            network: NetworkConfig::default(),
            raft: RaftConfig::default(),
            disk: DiskConfig::default(),
            proxy: ProxyConfig::default(),
            clients: ClientsConfig::default(),
            start: Vec::new(),
            distances: Vec::new(),
            raised_terms: RaisedTerms::default(),
            regions: Regions::default(),
            client_regions: Vec::new(),
        }
    }
}
