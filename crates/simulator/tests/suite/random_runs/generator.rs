//! Draws a cluster and its faults. Each run uses a random subset of the settings and verbs, because some faults hide
//! others.

use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_raft::Span;
use flotilla_simulator::scenario::{Scenario, Verb, verb_name};
use flotilla_simulator::sim::{Config, ReadMode};
use test_support::random_verbs::{OTHER_VERBS, USUAL_VERBS, choose, draw, pick, verb_of};
use test_support::{Random, scenario};

/// The settings and verbs that no run draws.
pub const EXCUSED: &[&str] = &[
    // These change Raft's rules.
    "raft.mutant",
    "raft.vote_quorum",
    "raft.commit_quorum",
    // Raft assumes that disks keep their data.
    "wipe",
    // It does not act on the cluster.
    "expect",
];

const STEPS: u64 = 40;

const SETTINGS: &[&str] = &[
    "network.latency = '<0ms..2ms|10ms|5ms..50ms|1ms..90ms>'",
    "network.loss = <0.02|0.15>",
    "network.duplicate = <0.05|0.3>",
    "network.reorder = false",
    "disk.sync = '<1ms..2ms|5ms..20ms|0ms..60ms>'",
    "disk.lose_unsynced = false",
    "raft.election_timeout = '<60ms..120ms|100ms..300ms|200ms..300ms|400ms..800ms>'",
    "raft.heartbeat = '<25ms|100ms>'",
    "raft.pre_vote = true",
    "raft.check_quorum = true",
    "raft.reads = '<lease|lease|log|local>'",
    "raft.clock_bound = <1|4|30>",
    "raft.max_batch = <1|2>",
    "raft.max_inflight = <1|2|64>",
    "raft.snapshot_after = <1|3|20>",
    "raft.snapshot_keeps = <1|3|30>",
    "raft.write_before_send = true",
    "raft.append_once = true",
    "raft.no_op = false",
    "raft.fast_backup = false",
    "proxy.reads = 'followers'",
    "proxy.retries = <0|1|3>",
    "proxy.follow_hints = true",
    "proxy.detect_down = true",
    "proxy.leader_last = true",
];

const CLIENT_TIMES: &[&str] = &[
    "proxy.timeout = '<100ms|250ms|1s>'",
    "proxy.latency = '<0ms..1ms|1ms..40ms>'",
    "clients.session_timeout = '<100ms|300ms|1s>'",
];

/// An attempt outlives its session only if these times have one size, and many clients are idle. Independent draws
/// hardly ever get there.
const LATE_ATTEMPTS: &[&str] = &[
    "proxy.timeout = '<50ms|100ms|200ms>'",
    "proxy.latency = '0ms..<300|600>ms'",
    "clients.session_timeout = '<50ms|100ms|200ms>'",
];
const IDLE_CLIENTS: &str =
    "load = { clients = <30|100>, rate = <30|60>, keys = 100, writes = 1.0 }";

/// c3 is kept for the write at the end.
const CLIENTS: &str = "client = [
    { name = 'c1', latency.S1 = '<2ms..3ms|2ms..3ms|0ms..600ms|2s>' },
    { name = 'c2', latency.S1 = '<2ms..3ms|80ms>' },
    { name = 'c3', latency.S1 = '1ms' },
]";

/// A cluster with fewer servers leaves some regions empty. S6 and S7 join the smallest.
const REGIONS: &str = "region = [
    { name = 'A', nodes = ['S1', 'S4'], latency = { B = '<3ms|35ms|20ms..30ms>', C = '<10ms|42ms|0ms..60ms>' } },
    { name = 'B', nodes = ['S2', 'S5'], latency = { C = '<5ms|65ms>' } },
    { name = 'C', nodes = ['S3'] },
]";

const REGION_VERBS: &[&str] = &[
    "<crash|restart|pause|resume|isolate> = '<A|B|C>'",
    "partition = ['A', ['B'<|, 'C'>]]",
    "<cut|heal> = { between = ['A', '<B|C>'] }",
    "link = { from = '<A|B>', to = 'C', <latency = '0ms..200ms'|reset = true> }",
    "load = { clients = 2, rate = 20, keys = 2, region = '<B|C>' }",
];

const MEMBERSHIP_VERBS: &[&str] = &[
    "add = '<$A|$D|S6|S7>'",
    "add_learner = '<$V|S6|S7>'",
    "remove = '<$V|$D>'",
    "members = [<|'S1', ><|'S2', ><|'S3', >'<S4|S5|S6>']",
    "<add|add_learner|remove|members> = { node = '$A', ask = '<S1|S2|$V>' }",
    "transfer = '$A'",
];

const FURTHER_VERBS: &[&str] = &[
    "put = { key = '<x|k1>', value = '#', client = '<c1|c2>'<|, node = '$V'> }",
    "get = { key = '<x|k1>', client = 'c2'<|, node = '$A'> }",
    "cas = { key = 'x', expect = '', value = '#', client = 'c2' }",
    "load = { clients = <2|6>, rate = 30, keys = 2 }",
    "auto_retry = <true|false>",
    "proxy = { reads = 'leader' }",
    "<crash|unplug> = 'all'",
    "partition = [['S1', 'S2'], ['S3', 'S4', 'S5']]",
    "cut = { <from = '$V', to|to = '$V', from> = '<follower|followers|all>' }",
    "intermittent = { between = ['$V', '<followers|all>'], period = '<90ms|800ms>' }",
    "<drop|deliver|duplicate|hold> = { <from|to> = '$V' }",
    "delay = { <from|to> = '$V', by = '<20ms|1s>' }",
    "network = { <latency = '1ms..60ms'|duplicate = 0.2|reorder = true|reorder = false> }",
    "link = { from = '$V', to = '<follower|followers|all>', <latency = '0ms..1s'|loss = 0.5|duplicate = 0.3|reorder = false|reset = true> }",
    "node = { id = '$V', <lose_unsynced|disk_hangs|pre_vote|check_quorum> = <true|false> }",
    "node = { id = '$V', <election_timeout = '80ms..200ms'|heartbeat = '30ms'|sync = '0ms..40ms'> }",
    "clock = { node = '$V', rate = <0.5|0.9|1.1|2.0> }",
    "timer = { node = '$V', lasts = '<20|60|160|600>ms' }",
];

const LAB_CLIENT_VERBS: &[&str] = &[
    "request = { put = 'x', value = '#', beside = 'S1' }",
    "request = { put = 'x', value = '#', beside = '$V' }",
    "request = { get = 'x', beside = '<S1|$V>' }",
    "request = { <delete = 'x'|cas = 'x', expect = '', value = '#'>, beside = '<S1|$V>' }",
    "lose_reply = '<S1|$V>'",
    "client_beside = '$A'",
    "retry = $R",
    "auto_retry = <true|true|false>",
];

const END_OF_FAULTS: &[&str] = &[
    "stop = 'load'",
    "stop = 'chaos'",
    "manual_timeouts = false",
    "network = { loss = 0.0, latency = '10ms..15ms' }",
    "link = { from = 'all', to = 'all', reset = true }",
    "node = { id = 'all', reset = true }",
];

/// A majority must also work without these.
const REPAIRS: &[&str] = &[
    "heal = true",
    "restart = 'all'",
    "resume = 'all'",
    "deliver = {}",
    "clock = { node = 'all', rate = 1.0 }",
];

/// Returns the run shortly after its faults have ended.
pub fn random_run(random: &mut Random, seed: u64) -> Run {
    let has_late_attempts = random.below(6) == 0;
    let has_regions = seed % 5 == 2;
    let config = config(random, has_late_attempts, has_regions);
    let mut run = Run::new(Arc::new(Scenario::live(config, seed)), seed);
    wait(&mut run, pick(random, &[0, 400, 400]));
    if has_late_attempts {
        try_step(&mut run, &choose(random, IDLE_CLIENTS));
    }

    let mut groups = vec![vec![
        "heal = true",
        "restart = 'all'",
        "resume = 'all'",
        "put = { key = 'x', value = '#' }",
    ]];
    for verbs in [USUAL_VERBS, OTHER_VERBS, MEMBERSHIP_VERBS, FURTHER_VERBS] {
        let percent = pick(random, &[0, 20, 50, 80]);
        groups.push(subset(random, verbs, percent));
    }
    if seed % 3 == 1 {
        groups.push(subset(random, LAB_CLIENT_VERBS, 80));
    }
    if has_regions {
        groups.push(subset(random, REGION_VERBS, 80));
    }
    groups.retain(|group| !group.is_empty());
    let groups = Vec::from_iter(groups.iter().map(Vec::as_slice));

    for number in 0..STEPS {
        wait(&mut run, pick(random, &[0, 0, 8, 25, 70, 200, 400]));
        let step = draw(random, &groups, run.world(), number);
        try_step(&mut run, &step);
    }

    for step in END_OF_FAULTS.iter().chain(&subset(random, REPAIRS, 70)) {
        try_step(&mut run, step);
    }
    wait(&mut run, pick(random, &[1, 1_000]));
    run
}

fn config(random: &mut Random, has_late_attempts: bool, has_regions: bool) -> Config {
    let mut lines = vec!["title = 'T'", "nodes = <1|2|3|3|3|4|5|5>", CLIENTS];
    lines.extend(has_regions.then_some(REGIONS));
    let percent = pick(random, &[15, 35, 60]);
    lines.extend(subset(random, SETTINGS, percent));
    if has_late_attempts {
        lines.extend(LATE_ATTEMPTS);
    } else {
        lines.extend(subset(random, CLIENT_TIMES, percent));
    }
    scenario(&choose(random, &lines.join("\n"))).config.clone()
}

pub fn subset<'a>(random: &mut Random, all: &[&'a str], percent: u64) -> Vec<&'a str> {
    Vec::from_iter(all.iter().copied().filter(|_| random.below(100) < percent))
}

pub fn wait(run: &mut Run, millis: u64) {
    run.run_to(run.world().now() + Span::from_millis(millis));
}

/// Skips a step that is impossible now, or beyond Raft's assumptions.
pub fn try_step(run: &mut Run, text: &str) {
    let verb = verb_of(text);
    if keeps_assumptions(&verb, run.scenario()) {
        let _ = run.add_step(verb);
    }
}

fn keeps_assumptions(verb: &Verb, scenario: &Scenario) -> bool {
    let raft = scenario.config.raft;
    if let Verb::Clock { rate, .. } = verb
        && raft.reads == ReadMode::Lease
    {
        // Another clock may be off by the same factor in the other direction.
        let factor = rate.as_f64().max(rate.as_f64().recip());
        return factor * factor <= raft.clock_bound.as_f64();
    }
    !EXCUSED.contains(&verb_name(verb, &scenario.clients))
}
