//! The last steps of a schedule. They leave a cluster for which Raft promises that it works: all servers, or only a
//! majority of them.

use flotilla_raft::{NodeSet, Span};
use flotilla_simulator::scenario::{BareRun, Selector, Verb, VerbKey};
use flotilla_simulator::sim::{
    ClockRate, DiskConfig, NetworkConfig, NodeChange, Probability, Server, Stream, World,
};
use flotilla_text::util::invariant::invariant;

use super::aim::Aim;
use super::setting::{percent, pick};
use super::verbs::{difference, ids, membership_change};

/// The time for the first leader after a repair, and for the next one after it has gone, in longest election timeouts.
const ELECTION_TIMEOUTS: u64 = 2;
/// A verb that is listed twice is drawn twice as often.
const CHANGES: [VerbKey; 5] = [
    VerbKey::Add,
    VerbKey::AddLearner,
    VerbKey::Remove,
    VerbKey::Members,
    VerbKey::Members,
];
const CHANGES_MAX: u64 = 4;
/// Slower links and disks make elections too slow for liveness to be judged.
const LATENCY_MAX: Span = Span::from_millis(50);
const SYNC_MAX: Span = Span::from_millis(20);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum EndingKind {
    /// Every server works again.
    Whole,
    /// Some servers stay away for good.
    Majority,
    /// The members change while one server is away. Then some servers stay away for good.
    NewMembers,
}

pub(super) struct Ending {
    kind: EndingKind,
    aim: Aim,
    random: Stream,
}

impl Ending {
    pub(super) fn new(aim: Aim, seed: u64) -> Self {
        let mut random = Stream::new(seed, "hunt", 1);
        let kinds = [
            EndingKind::Whole,
            EndingKind::Majority,
            EndingKind::NewMembers,
        ];
        let kinds = if aim.changes_members() {
            &kinds
        } else {
            &kinds[..2]
        };
        let kind = pick(&mut random, kinds);
        Self { kind, aim, random }
    }

    /// The longest time that the steps take, in longest election timeouts.
    pub(super) fn election_timeouts(&self) -> u64 {
        match self.kind {
            EndingKind::Whole | EndingKind::Majority => 0,
            EndingKind::NewMembers => 2 * ELECTION_TIMEOUTS + CHANGES_MAX,
        }
    }

    /// Takes the steps, up to a violation.
    pub(super) fn play(mut self, run: &mut BareRun) {
        if self.kind == EndingKind::NewMembers && !self.change_members(run) {
            return;
        }
        let away = match self.kind {
            EndingKind::Whole => NodeSet::EMPTY,
            EndingKind::Majority | EndingKind::NewMembers => self.dispensable(run.world()),
        };
        mend(run, away);
        self.send_away(run, away);
    }

    /// Changes the members while one server, often the leader, hears nothing of it. Returns `false` at a violation.
    fn change_members(&mut self, run: &mut BareRun) -> bool {
        let timeout = run.world().config().raft.election_timeout.high();
        let aim = self.aim;
        let wait = |run: &mut BareRun, span: Span| aim.up_to(run, run.world().now() + span);
        mend(run, NodeSet::EMPTY);
        if !wait(run, timeout * ELECTION_TIMEOUTS) {
            return false;
        }
        let any = pick(&mut self.random, &ids(run.world()));
        let unaware = pick(
            &mut self.random,
            &[any, run.world().leader().unwrap_or(any)],
        );
        self.send_away(run, unaware.into());
        if !wait(run, timeout * ELECTION_TIMEOUTS) {
            return false;
        }
        (0..=self.random.below(CHANGES_MAX)).all(|_| {
            let kind = pick(&mut self.random, &CHANGES);
            if let Some(change) = membership_change(kind, run.world(), &mut self.random) {
                // A change that the leader refuses is left out.
                let _ = run.add_step(change);
            }
            wait(run, Span(1 + self.random.below(timeout.0)))
        })
    }

    /// Draws servers without which the newest configuration still has a majority. Removed servers are mostly among
    /// them, as their operator would switch them off.
    fn dispensable(&mut self, world: &World) -> NodeSet {
        let configuration = world.configuration().by_majority();
        let mut ids = ids(world);
        self.random.shuffle(&mut ids);

        // Without its leader, the majority must elect another.
        let leader = match world.leader() {
            Some(leader) if percent(&mut self.random, 50) => Some(leader),
            _ => None,
        };

        let mut away = NodeSet::EMPTY;
        for id in leader.into_iter().chain(ids) {
            let rest = configuration.members().difference(away.union(id.into()));
            if configuration.is_quorum(rest) && percent(&mut self.random, 85) {
                away.insert(id);
            }
        }
        away
    }

    /// Crashes or pauses the servers that still run, or cuts them off: each alone or all together.
    fn send_away(&mut self, run: &mut BareRun, away: NodeSet) {
        let world = run.world();
        let Some(nodes) = those(world, |server| {
            away.contains(server.id()) && server.is_running()
        }) else {
            return;
        };
        let others = those(world, |server| !away.contains(server.id()));
        let verb = match self.random.below(6) {
            0 | 1 => Verb::Crash(nodes),
            2 => Verb::Pause(nodes),
            3 | 4 => Verb::Isolate(nodes),
            _ => Verb::Partition(others.into_iter().chain([nodes]).collect()),
        };
        take(run, verb);
    }
}

/// Repairs all links, clocks, disks and network conditions, and all servers but those that stay `away`.
fn mend(run: &mut BareRun, away: NodeSet) {
    let world = run.world();
    let returns = |server: &Server| !away.contains(server.id());
    let mut network = world.config().network;
    network.loss = Probability::NEVER;
    if network.latency.high() > LATENCY_MAX {
        network.latency = NetworkConfig::default().latency;
    }
    let rate = ClockRate::TRUE;
    let is_slow = |server: &Server| world.disk_of(server).sync.high() > SYNC_MAX;
    let change = Some(NodeChange {
        sync: Some(DiskConfig::default().sync),
        ..NodeChange::NONE
    });
    let mending = [
        Some(Verb::Heal(None)),
        those(world, |server| returns(server) && !server.is_up()).map(Verb::Restart),
        those(world, |server| returns(server) && server.is_paused()).map(Verb::Resume),
        those(world, |server| server.clock_rate() != rate).map(|nodes| Verb::Clock { nodes, rate }),
        those(world, is_slow).map(|nodes| Verb::Node { nodes, change }),
        (world.network() != network).then(|| Verb::Network(difference(world.network(), network))),
    ];
    for verb in mending.into_iter().flatten() {
        take(run, verb);
    }
}

fn take(run: &mut BareRun, verb: Verb) {
    let taken = run.add_step(verb);
    invariant("the step fits the state of its servers", || taken.is_ok());
}

/// Returns `None` if no server fits.
fn those(world: &World, fits: impl Fn(&Server) -> bool) -> Option<Selector> {
    let fitting = world.servers().iter().filter(|server| fits(server));
    let nodes: Selector = fitting.map(Server::id).collect();
    (!nodes.0.is_empty()).then_some(nodes)
}

#[cfg(test)]
mod tests {
    use super::super::Hunt;
    use super::*;

    #[test]
    fn many_schedules_end_with_servers_down() {
        let (mut judged, mut with_members_off, mut with_removed_off) = (0, 0, 0);
        for seed in 1..=100 {
            let run = Hunt::default().run(seed);
            assert!(run.has_ended(), "seed {seed}");
            if run.monitor().liveness_exemption().is_none() {
                let members = run.world().configuration().members();
                let off = run
                    .world()
                    .servers()
                    .iter()
                    .filter(|server| !server.is_running());
                let off: NodeSet = off.map(Server::id).collect();
                judged += 1;
                with_members_off += usize::from(!off.intersection(members).is_empty());
                with_removed_off += usize::from(!off.difference(members).is_empty());
            }
        }
        let counts = (judged, with_members_off, with_removed_off);
        assert!(
            judged >= 30 && with_members_off >= 8 && with_removed_off >= 2,
            "{counts:?}"
        );
    }
}
