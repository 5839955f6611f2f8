//! Makes the [`Scene`] of the moment that is shown.

use std::rc::Rc;

use super::state::{CardMode, SessionState};
use super::{flights, standing};
use crate::kv::{ClientId, Operation, SharedCommand};
use crate::raft::{Configuration, Entry, LogIndex, NodeId, NodeSet, Payload, Span};
use crate::scenario::Run;
use crate::sim::{ClockRate, Outcome, Server, World, is_starting_entry};
use crate::ui::session::view::{
    CHIPS_MAX, Chip, Label, Lid, NewestOperation, NodeView, Quorums, Scene, SceneClient,
    SceneServer,
};
use crate::ui::widgets::by_address::ByAddress;
use crate::why::waiting;

/// The client names the reason for waiting after this time. A usual write is done before.
const LATE: Span = Span::from_millis(100);
const LID_PAIRS_MAX: usize = 8;

impl SessionState {
    /// `before` is the scene of the last frame, if any: it saves decoding the same snapshots again.
    pub(super) fn scene(&self, before: Option<&Scene>) -> Scene {
        let take = ByAddress::new(&self.watch.take);
        let before = before.filter(|before| before.take == take);
        let mut scene = Scene::of(self.timeline.run(), self.drawn, take, before);
        scene.is_playing = self.playing;
        scene.is_lab = self.recorded.is_none() && !matches!(self.card, CardMode::Open(..));
        scene.lost.extend(self.watch.lost.iter().cloned());
        scene.client.take_if(|_| self.recorded.is_some());
        match self.card {
            CardMode::Open(..) => scene.without_rigging(),
            _ => scene,
        }
    }
}

impl Scene {
    /// The present moment of a run that the session does not show.
    pub(crate) fn still(run: &Run) -> Self {
        let (now, take) = (run.world().now().0 as f64, ByAddress::new(&Rc::new(())));
        Self::of(run, now, take, None).without_rigging()
    }

    /// Lessons arrange their runs with slow links and fast clocks. Their texts name those that matter.
    fn without_rigging(mut self) -> Self {
        self.latencies.clear();
        for server in &mut self.servers {
            server.node.clock = ClockRate::TRUE;
        }
        self
    }

    fn of(run: &Run, now: f64, take: ByAddress<()>, before: Option<&Self>) -> Self {
        let world = run.world();
        let last_indices = world.servers().iter().map(|it| it.log().last_index().0);
        let last_index = last_indices.max().unwrap_or_default();
        let nodes = standing::nodes(world).zip(world.servers());
        let servers = nodes.map(|(node, server)| {
            let before = before.and_then(|scene| scene.servers.get(node.id.index()));
            SceneServer {
                chips: chips(server, last_index, run),
                lid: lid(server, before.and_then(|before| before.lid.as_ref())),
                ..without_log(node, server, world, now)
            }
        });
        let groups = groups(world);
        let is_within = |&(from, to): &(NodeId, NodeId)| {
            { groups.iter() }.any(|group| group.contains(from) && group.contains(to))
        };
        let own_latency = |from, to| world.own_conditions(from, to)?.latency;
        let latencies = standing::links(world).filter_map(|(from, to)| {
            let is_first = from < to || own_latency(to, from).is_none();
            Some((from, to, own_latency(from, to).filter(|_| is_first)?))
        });
        Self {
            now,
            servers: servers.collect(),
            is_playing: false,
            is_lab: false,
            last_index,
            cuts: standing::cuts(world).filter(is_within).collect(),
            latencies: latencies.collect(),
            flights: flights::all(world),
            lost: Vec::new(),
            client: Some(client(run)),
            groups,
            take,
        }
    }
}

fn without_log(node: NodeView, server: &Server, world: &World, now: f64) -> SceneServer {
    let id = node.id;
    // A leader's election timer only measures the time in which it must hear from a majority.
    let timer = server.election_timer().filter(|_| !server.is_leader());
    let timer = timer.map(|timer| {
        let timeout = timer.fires.since(timer.since).0.max(1) as f64;
        let rest = (timer.fires.0 as f64 - now) / timeout;
        (rest.clamp(0.0, 1.0), timer.since.0)
    });
    let (mut followers, mut answering) = (NodeSet::EMPTY, NodeSet::from(id));
    for other in world.servers().iter().filter(|_| server.is_leader()) {
        let hears = other.id() != id && other.is_up() && world.carries(id, other.id());
        if hears && other.hard_state().current_term == node.term {
            followers.insert(other.id());
        }
        if hears && !other.is_paused() && world.carries(other.id(), id) {
            answering.insert(other.id());
        }
    }
    let configuration = world.configuration_of(server);
    let bare = SceneServer::bare(node);
    SceneServer {
        name: world
            .recorded_name(id)
            .map_or(bare.name.clone(), Into::into),
        timer,
        leader: server.node().and_then(|node| node.leader()),
        followers,
        is_stranded: server.is_leader() && !configuration.is_quorum(answering),
        count: counted(server).map(|counted| Quorums {
            counted: counted.intersection(configuration.electorate()),
            voters: configuration.voters(),
            outgoing: configuration.outgoing(),
        }),
        last_index: server.log().last_index().0,
        commit_index: server.commit_index().0,
        ..bare
    }
}

/// Returns the voters of a candidate, or the servers that a leader knows to have its newest entry.
fn counted(server: &Server) -> Option<NodeSet> {
    let node = server.node()?;
    if !node.is_leader() {
        return node.votes();
    }
    let last = node.log().last_index();
    // A leader never counts copies of an entry from an earlier term (§5.4.2).
    if last <= node.commit_index() || node.log().last_term() != node.current_term() {
        return None;
    }
    let has_it = |&id: &NodeId| match id == node.id() {
        true => node.durable_index() >= last,
        false => node.progress(id).is_some_and(|it| it.match_index() >= last),
    };
    let voters = node.configuration().electorate();
    Some(voters.iter().filter(has_it).collect())
}

/// Returns the last entry that is drawn as committed. A crash erases the commit index, but it makes no
/// entry less safe, so a server that is down shows what the cluster has committed.
pub(super) fn filled_index(server: &Server, run: &Run) -> LogIndex {
    if server.is_up() {
        return server.commit_index();
    }
    let log = server.log();
    let (mut low, mut high) = (log.base().0.0, log.last_index().0);
    while low < high {
        let middle = LogIndex(low.midpoint(high) + 1);
        match run.witness().committed_term(middle) == log.term_at(middle) {
            true => low = middle.0,
            false => high = middle.0 - 1,
        }
    }
    LogIndex(low)
}

fn chips(server: &Server, last_index: u64, run: &Run) -> Vec<Chip> {
    let world = run.world();
    let leader = world.leader().and_then(|id| world.server(id));
    let filled = filled_index(server, run);
    let first = LogIndex(last_index.saturating_sub(CHIPS_MAX) + 1);
    let entries = server
        .log()
        .iter_from(first.max(server.log().first_index()));
    let chips = entries.map(|(index, entry)| {
        let is_committed = index <= filled;
        let leaders_term = leader.and_then(|leader| leader.log().term_at(index));
        Chip {
            is_pending: index > server.durable_index(),
            replaces_committed: (run.narration().erased)
                .is_some_and(|(at, term)| at == index && term != entry.term),
            differs: leaders_term.is_some_and(|term| term != entry.term),
            ..chip(index.0, entry, is_committed, server, world)
        }
    });
    chips.collect()
}

/// `owner` has the entry in its log, or has sent it.
pub(super) fn chip(
    index: u64,
    entry: &Entry<SharedCommand>,
    is_committed: bool,
    owner: &Server,
    world: &World,
) -> Chip {
    let label = match &entry.payload {
        _ if is_starting_entry(LogIndex(index), entry) => Label::new(&[&entry.term.to_string()]),
        Payload::Command(command) => label(&command.operation),
        Payload::Recorded(command) => Label::new(&[command]),
        Payload::Noop | Payload::Unknown => Label::new(&[&entry.term.to_string()]),
        Payload::Configuration(after) => {
            let in_log = owner.log().configuration_at(LogIndex(index - 1));
            let before = { in_log.map(|(_, before)| before) }
                .or(owner.snapshot().map(|snapshot| snapshot.configuration))
                .unwrap_or(Configuration::new(world.config().nodes));
            change_label(&before, after)
        }
    };
    Chip {
        index,
        term: entry.term,
        label,
        opens_term: entry.payload == Payload::Noop,
        is_committed,
        is_pending: false,
        differs: false,
        replaces_committed: false,
    }
}

pub(super) fn label(operation: &Operation) -> Label {
    match operation {
        Operation::Put { key, value } => Label::new(&[key, "=", value]),
        Operation::Get { key } => Label::new(&[key, "?"]),
        Operation::Delete { key } => Label::new(&["−", key]),
        Operation::Cas { key, value, .. } => Label::new(&[key, "→", value]),
    }
}

/// Returns `+S6` or `−S6` if one server joins, gets a vote or leaves; otherwise the paper's `C`.
fn change_label(before: &Configuration, after: &Configuration) -> Label {
    let gained = |before: &Configuration, after: &Configuration| {
        let members = after.members().difference(before.members());
        members.union(after.voters().difference(before.voters()))
    };
    let (added, removed) = (gained(before, after), gained(after, before));
    match (added.len(), removed.len()) {
        (1, 0) => Label::new(&["+", &added.to_string()]),
        (0, 1) => Label::new(&["−", &removed.to_string()]),
        _ if after.is_joint() => Label::new(&["C+C"]),
        _ => Label::new(&["C"]),
    }
}

fn lid(server: &Server, before: Option<&Lid>) -> Option<Lid> {
    let snapshot = server.snapshot();
    let (index, term) = snapshot.map_or(server.log().base(), |it| (it.last_index, it.last_term));
    if index == LogIndex::ZERO || before.is_some_and(|lid| lid.last_index == index.0) {
        return before.filter(|_| index != LogIndex::ZERO).cloned();
    }
    // A recorded run has snapshots without a state.
    let state = snapshot.and_then(|snapshot| server.store().restored(&snapshot.data).ok());
    let pairs = state.iter().flat_map(|state| state.iter());
    let pairs = pairs.map(|(key, value)| format!("{key}={value}"));
    Some(Lid {
        last_index: index.0,
        term,
        pairs: pairs.take(LID_PAIRS_MAX).collect(),
    })
}

/// Returns the connected components of the network. A link connects if either direction works.
fn groups(world: &World) -> Vec<NodeSet> {
    let mut groups: Vec<NodeSet> = Vec::new();
    for id in world.servers().iter().map(Server::id) {
        let is_linked = |other| world.carries(id, other) || world.carries(other, id);
        let linked = groups.extract_if(.., |group| group.iter().any(is_linked));
        let group = linked.fold(NodeSet::from(id), NodeSet::union);
        groups.push(group);
    }
    groups
}

fn client(run: &Run) -> SceneClient {
    let world = run.world();
    let newest = world.operations().last().filter(|_| !world.under_load());
    let newest = newest.and_then(|record| {
        let is_late = record.tries > 1 || record.asked + LATE < world.now();
        let explains = is_late && record.outcome == Outcome::Pending;
        let wait = || waiting(world, run.witness(), record.number);
        Some(NewestOperation {
            client: Rc::from(&**world.client(record.client)?.name()),
            record: record.clone(),
            wait: explains.then(wait).flatten(),
        })
    });
    let clients = (0..).map_while(|id| world.client(ClientId(id)));
    SceneClient {
        clients: clients.filter(|client| client.has_asked()).count(),
        pending: world.tally().pending,
        newest,
    }
}
