//! The runs that the narrator is checked on: prepared ones for rare situations, and random visits to the lab.

use std::fs;
use std::sync::Arc;

use flotilla_raft::{
    Configuration, HardState, LogIndex, NodeId, NodeSet, ObservedRole, Policy, RuleChange, Span,
    Term, Time,
};
use flotilla_simulator::scenario::{Advance, RecordedCluster, Run};
use flotilla_simulator::sim::{
    Coverage, LogChange, NodeEvent, NodeState, Observation, Observed, Recording,
};
use test_support::{Random, run_of, s, scenario};

use crate::why::transcripts::scenario_files;

/// Every third run has the next changed rule, so these seeds try each.
pub const SEEDS: u64 = 300;
const ACTS: u64 = 30;
/// The history keeps a world for each event.
const EVENTS_MAX: u64 = 2_500;

/// `$V` is often the leader, `$A` is any server, `$D` one that is down or paused, `$R` an open request, and `#` a fresh number.
const USUAL_VERBS: &[&str] = &[
    "request = { put = 'x', value = '#' }",
    "request = { put = 'x', value = '#' }",
    "request = { put = 'x', value = '#', node = '$V' }",
    "request = { get = 'x', node = '$V' }",
    "put = { key = 'x', value = '#' }",
    "unplug = '$V'",
    "restart = '$D'",
    "restart = 'all'",
    "resume = '$D'",
    "isolate = '$V'",
    "heal = true",
    "heal = true",
    "timeout = '$A'",
    "retry = $R",
];

const OTHER_VERBS: &[&str] = &[
    "request = { get = 'x' }",
    "request = { delete = 'x' }",
    "request = { cas = 'x', expect = '1', value = '#' }",
    "get = { key = 'x' }",
    "delete = { key = 'x', node = '$V' }",
    "cas = { key = 'x', expect = '1', value = '#' }",
    "auto_retry = true",
    "manual_timeouts = true",
    "manual_timeouts = false",
    "crash = '$V'",
    "crash = 'followers'",
    "wipe = '$D'",
    "pause = '$V'",
    "transfer = '$A'",
    "snapshot = '$V'",
    "add = 'S6'",
    "add_learner = 'S7'",
    "remove = '$V'",
    "members = ['S1', 'S4', 'S6']",
    "partition = [['S1', 'S2'], ['S3']]",
    "cut = { from = 'followers', to = 'leader' }",
    "cut = { from = 'leader', to = 'follower' }",
    "heal = { between = ['S1', 'S2'] }",
    "drop = { nth = 1 }",
    "drop = { nth = 2 }",
    "deliver = { nth = 1 }",
    "duplicate = {}",
    "delay = { by = '200ms' }",
    "hold = {}",
    "link = { from = 'leader', to = 'followers', latency = '120ms' }",
    "network = { loss = 0.4 }",
    "network = { loss = 0.0 }",
    "node = { id = '$V', disk_hangs = true }",
    "node = { id = 'followers', sync = '200ms' }",
    "node = { id = 'all', reset = true }",
    "clock = { node = '$V', rate = 0.2 }",
    "clock = { node = '$A', rate = 5.0 }",
    "proxy = { reads = 'followers' }",
    "load = { rate = 20 }",
    "stop = 'load'",
    "chaos = {}",
    "stop = 'chaos'",
];

/// S1 leads three servers from the start, and these steps follow. Random visits do not lead to such states.
const RARE_STATES: &[&str] = &[
    "{ at = '1s', isolate = 'S1' }, { put = { key = 'x', value = '1', node = 'S1' } }, { at = '2s', heal = true }]",
    "{ at = '1s', cut = { from = ['S2', 'S3'], to = 'S1' } }, { put = { key = 'x', value = '1', node = 'S1' } }]
     raft = { mutant = 'leader-drops-stuck-entry' }",
    "{ at = '1s', manual_timeouts = true }, { isolate = 'S1' }, { put = { key = 'x', value = '1' } }]\nproxy = { retries = 2 }",
    "{ at = '1s', manual_timeouts = true }, { crash = 'S1' }, { put = { key = 'x', value = '1' } }]
     proxy = { detect_down = true, retries = 1 }",
    "{ at = '1s', link = { from = 'S1', to = 'S3', loss = 1.0 } }]\nraft = { pre_vote = true }",
    "]\nraft = { heartbeat = '400ms' }",
    "{ at = '1s', cut = { from = ['S2', 'S3'], to = 'S1' } }, { remove = 'S1' }, { get = { key = 'x', node = 'S1' } },
     { at = '1500ms', crash = 'S2' }, { timeout = 'S3' }, { at = '2s', crash = 'S1' }, { restart = 'S1' }]",
    "{ at = '1s', node = { id = 'S3', disk_hangs = true } }, { put = { key = 'x', value = '1' } },
     { at = '1100ms', get = { key = 'x', node = 'S3' } }]",
    "{ at = '500ms', crash = 'S3' }, { load = { clients = 3, rate = 30, writes = 1, until = '4s' } },
     { at = '1s', link = { between = ['S3', 'S1'], latency = '100ms' } }, { restart = 'S3' }]
     raft = { snapshot_after = 2, snapshot_keeps = 0, pre_vote = true }",
];

/// S1 can win only after another leader has made some followers delete entries.
const FIVE_LOGS: &str = "title = 'Five logs'\nuntil = '1ms'\nnode = [
    { id = 'S1', term = 7, log = [3] }, { id = 'S2', term = 7, log = [1, 2, 4, 6, 7] }, { id = 'S3', term = 7, log = [1, 5] },
    { id = 'S4', term = 7, log = [1, 2, 4, 6, 7] }, { id = 'S5', term = 7, log = [1] },
]";

pub fn prepared() -> Vec<Run> {
    let folders = [
        "tests/data/why",
        "examples/wrong-rules",
        "crates/rules/runs",
    ];
    let files = folders.into_iter().flat_map(scenario_files);
    let mut texts = Vec::from_iter(files.map(|file| fs::read_to_string(file).unwrap()));
    texts.extend(RARE_STATES.iter().map(|rest| {
        format!("title = 'Rare'\nnodes = 3\nuntil = '5s'\nstep = [{{ at = '10ms', timeout = 'S1' }}, {rest}")
    }));
    texts.push(FIVE_LOGS.to_owned());

    let runs = texts.iter().map(|text| run_of(scenario(text)));
    runs.chain([Run::of_trace(&RecordedFollower::new())])
        .collect()
}

/// A real server that votes, stores two entries, deletes one, and commits the other.
struct RecordedFollower(Arc<Recording>, Arc<[(NodeId, String)]>);

impl RecordedFollower {
    fn new() -> Self {
        let state = |voted_for, commit, log: Option<(u64, &[Term])>| NodeState {
            hard_state: HardState {
                current_term: Term(1),
                voted_for,
            },
            durable: true,
            role: ObservedRole::Follower,
            commit: LogIndex(commit),
            applied: LogIndex::ZERO,
            configuration: Configuration::new(NodeSet::first(2)),
            snapshot: LogIndex::ZERO,
            log: log.map(|(first, terms)| LogChange {
                first: LogIndex(first),
                terms: terms.to_vec(),
                commands: Vec::new(),
            }),
        };

        let vote = Some(s(2));
        let states = [
            state(vote, 0, None),
            state(vote, 0, Some((1, &[Term(1); 2]))),
            state(vote, 0, Some((2, &[]))),
            state(vote, 1, None),
        ];
        let events = (1..).zip(states).map(|(at, state)| Observation {
            at: Time(at),
            what: Observed::Node {
                node: s(1),
                seen: NodeEvent::State,
                state,
            },
            certain: Coverage::ALL,
        });

        let recording = Recording {
            start: vec![(s(1), state(None, 0, None)), (s(2), state(None, 0, None))],
            events: events.collect(),
            sight: Coverage::ALL,
            vouched: 0..0,
            disputed: Vec::new(),
            commands: Default::default(),
        };
        Self(recording.into(), Arc::new([]))
    }
}

impl RecordedCluster for RecordedFollower {
    fn recording(&self) -> &Arc<Recording> {
        &self.0
    }

    fn server_names(&self) -> &Arc<[(NodeId, String)]> {
        &self.1
    }

    fn end(&self) -> Time {
        Time(10)
    }
}

pub fn play(mut run: Run, check: &mut dyn FnMut(&Run)) {
    let until = run.scenario().until;
    play_until(&mut run, until, check);
}

/// Returns `false` if the run has become too long.
fn play_until(run: &mut Run, until: Time, check: &mut dyn FnMut(&Run)) -> bool {
    while run.world().events() < EVENTS_MAX {
        match run.advance(until) {
            Advance::Event => check(run),
            Advance::Script => {}
            Advance::Idle => {
                run.rest_until(until);
                return true;
            }
        }
    }
    false
}

fn pick<T: Copy>(random: &mut Random, choices: &[T]) -> T {
    choices[random.below(choices.len() as u64) as usize]
}

pub fn lab(seed: u64) -> Run {
    let random = &mut Random(seed);
    let nodes = pick(random, &[1, 3, 3, 3, 4, 5, 5, 5]);
    let reads = pick(
        random,
        &["read-index", "read-index", "log", "lease", "local"],
    );
    let timeout = pick(
        random,
        &[
            "150ms..300ms",
            "150ms..300ms",
            "150ms..300ms",
            "55ms..120ms",
            "200ms",
        ],
    );
    let snapshot_after = pick(random, &[0, 0, 3]);
    let session = pick(random, &["60s", "60s", "300ms"]);
    let text = format!(
        "title = 'T'\nnodes = {nodes}\nclients = {{ session_timeout = '{session}' }}\n\
         raft = {{ reads = '{reads}', election_timeout = '{timeout}', snapshot_after = {snapshot_after} }}"
    );

    let mut config = scenario(&text).config.clone();
    let raft = &mut config.raft;
    let proxy = &mut config.proxy;
    for switch in [
        &mut raft.pre_vote,
        &mut raft.check_quorum,
        &mut raft.append_once,
        &mut raft.no_op,
        &mut raft.fast_backup,
        &mut raft.write_before_send,
        &mut proxy.follow_hints,
        &mut proxy.detect_down,
    ] {
        *switch ^= random.below(4) == 0;
    }

    let changes = Vec::from_iter(RuleChange::every());
    assert!(
        changes.len() as u64 * 3 <= SEEDS,
        "raise SEEDS to {}",
        changes.len() * 3
    );
    if seed.is_multiple_of(3) {
        raft.policy = Policy::of([changes[seed as usize / 3 % changes.len()]]);
    } else if seed % 10 == 1 && nodes == 5 {
        raft.policy = Policy::CORRECT.with_quorums(pick(random, &[2, 4]), 2);
    }

    let mut run = Run::live(config, seed);
    run.client_named("c1");
    run
}

/// A lab whose five servers start with short logs of term 1.
pub fn lab_with_logs(seed: u64) -> Run {
    let random = &mut Random(seed);
    let mut text = "title = 'T'".to_owned();
    for number in 1..=5 {
        let log = pick(random, &["[]", "[1]", "[1, 1]"]);
        text += &format!("\n[[node]]\nid = 'S{number}'\nterm = 1\nlog = {log}");
    }

    let mut run = Run::live(scenario(&text).config.clone(), seed);
    run.client_named("c1");
    run
}

pub fn act_randomly(mut run: Run, check: &mut dyn FnMut(&Run)) {
    let random = &mut Random(!run.world().seed());
    for number in 0..ACTS {
        let pause = Span::from_millis(pick(random, &[0, 0, 8, 25, 70, 200, 400]));
        let until = run.world().now() + pause;
        if !play_until(&mut run, until, check) {
            return;
        }

        let world = run.world();
        let any = world.servers()[random.below(world.servers().len() as u64) as usize].id();
        let victim = pick(random, &[any, world.leader().unwrap_or(any)]);
        let stopped = world
            .servers()
            .iter()
            .find(|server| !server.is_up() || server.is_paused());
        let verbs = pick(random, &[USUAL_VERBS, USUAL_VERBS, OTHER_VERBS]);
        let verb = pick(random, verbs)
            .replace("$A", &any.to_string())
            .replace("$V", &victim.to_string())
            .replace("$D", &stopped.map_or(any, |server| server.id()).to_string())
            .replace("$R", &world.open_requests().next().unwrap_or(1).to_string())
            .replace('#', &number.to_string());

        // The page offers only what is possible.
        let script = scenario(&format!(
            "title = 'T'\nnodes = 7\nstep = [{{ at = '1ms', {verb} }}]"
        ));
        let _ = run.improvise_observed(script.steps[0].verb.clone(), check);
    }
}
