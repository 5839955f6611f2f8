//! The runs that the narrator is checked on: prepared ones for rare situations, and random visits to the lab.

use std::fs;
use std::rc::Rc;

use flotilla_app::session::recorded::{CheckedLog, LogFile, RecordedRun};
use flotilla_explain::Run;
use flotilla_raft::{Policy, RuleChange, Span};
use flotilla_simulator::scenario::Scenario;
use flotilla_simulator::sim::Config;
use flotilla_trace::{CheckedRun, Split};
use test_support::random_verbs::{OTHER_VERBS, draw, pick, verb_of};
use test_support::{Random, scenario};

use super::visit::Visit;
use crate::why::transcripts::{files_in, scenario_files};

/// Every third run has the next changed rule, so these seeds try each.
pub const SEEDS: u64 = 300;
/// Later seeds whose visits reach rare states, such as two leaders of one term with different entries.
pub const RARE_SEEDS: &[u64] = &[
    40, 439, 498, 597, 777, 840, 951, 1398, 1407, 1608, 1674, 2628, 2688, 2773, 2873, 2880, 3035,
    3228, 3248, 3357, 3380, 3846, 5727, 6011,
];
const ACTS: u64 = 30;

/// The usual verbs in the free lab, whose clients stand in the network.
pub const FREE_LAB_VERBS: &[&str] = &[
    "request = { put = 'x', value = '#', beside = 'S1' }",
    "request = { put = 'x', value = '#', beside = 'S1' }",
    "request = { put = 'x', value = '#', beside = '$V' }",
    "request = { get = 'x', beside = '$V' }",
    "lose_reply = 'S1'",
    "unplug = '$V'",
    "restart = 'all'",
    "isolate = '$V'",
    "heal = true",
    "retry = $R",
    "retry = $R",
];

/// The same with a proxy, and with links that come and go.
pub const PROXY_VERBS: &[&str] = &[
    "request = { put = 'x', value = '#', beside = 'S1' }",
    "request = { put = 'x', value = '#', beside = 'S1' }",
    "request = { get = 'x', beside = 'S1' }",
    "unplug = '$V'",
    "restart = 'all'",
    "intermittent = { between = ['$V', 'all'], period = '800ms' }",
    "intermittent = { from = 'leader', to = 'follower', period = '200ms' }",
    "heal = true",
];

/// S1 leads three servers from the start, and these steps follow. Random visits do not lead to such states.
const RARE_STATES: &[&str] = &[
    "{ at = '1s', intermittent = { between = ['S1', 'all'], period = '800ms' } }, { at = '1900ms', put = { key = 'x', value = '1' } }]",
    "{ auto_retry = true }, { at = '1s', request = { put = 'x', value = '1', beside = 'S1' } }, { at = '1100ms', crash = 'S1' },
     { request = { put = 'x', value = '2', beside = 'S1' } }, { timeout = 'S3', at = '1200ms' }]
     proxy = { reads = 'followers', leader_last = true }",
    "{ auto_retry = true }, { at = '1s', cut = { between = ['S1', 'S2'] } }, { request = { get = 'x', beside = 'S1' } }]
     proxy = { reads = 'followers', leader_last = true }",
    "{ at = '1s', node = { id = ['S2', 'S3'], disk_hangs = true } }, { request = { put = 'x', value = '1' } }]",
    "{ at = '1s', isolate = 'S1' }, { put = { key = 'x', value = '1', node = 'S1' } }, { at = '2s', heal = true }]",
    "{ at = '1s', cut = { from = ['S2', 'S3'], to = 'S1' } }, { put = { key = 'x', value = '1', node = 'S1' } }]
     raft = { mutant = 'leader-drops-stuck-entry' }",
    "{ at = '1s', manual_timeouts = true }, { isolate = 'S1' }, { put = { key = 'x', value = '1' } }]\nproxy = { retries = 2 }",
    "{ at = '1s', manual_timeouts = true }, { crash = 'S1' }, { put = { key = 'x', value = '1' } }]
     proxy = { detect_down = true, retries = 1 }",
    "{ at = '1s', link = { from = 'S1', to = 'S3', loss = 1.0 } }]\nraft = { pre_vote = true }",
    "{ at = '1s', cut = { from = 'S3', to = 'S1' } }]",
    "]\nraft = { heartbeat = '400ms' }",
    "{ at = '1s', load = { clients = 1, rate = 5, writes = 0, until = '2s' } }]",
    "{ at = '1s', add = 'S4' }, { at = '2s', remove = 'S2' }, { at = '3s', add_learner = 'S5' }, { at = '4s', add = 'S5' }]",
    "{ at = '1s', isolate = 'S3' }, { at = '2s', heal = true }]",
    "{ at = '1s', request = { get = 'x', beside = 'S1' } }]\nraft = { no_op = false }",
    "{ at = '1s', crash = ['S1', 'S2'] }, { at = '1500ms', request = { get = 'x', beside = 'S3' } }]",
    "{ at = '1s', crash = ['S2', 'S3'] }, { request = { put = 'x', value = '1', beside = 'S1' } }, { at = '1100ms', crash = 'S1' },
     { restart = 'all' }, { timeout = 'S1' }, { at = '2s', request = { put = 'y', value = '1', beside = 'S1' } },
     { at = '3s', retry = 1 }]",
    "{ at = '100ms', link = { from = ['S1', 'S2'], to = 'S3', loss = 0.98 } }]",
    "{ at = '1s', crash = 'S1' }, { at = '1020ms', timer = { node = 'S2', lasts = '100ms' } }, { timer = { node = 'S3', lasts = '100ms' } }]",
    "{ at = '1s', cut = { from = ['S2', 'S3'], to = 'S1' } }, { remove = 'S1' }, { get = { key = 'x', node = 'S1' } },
     { at = '1500ms', crash = 'S2' }, { timeout = 'S3' }, { at = '2s', crash = 'S1' }, { restart = 'S1' }]",
    "{ at = '1s', node = { id = 'S3', disk_hangs = true } }, { put = { key = 'x', value = '1' } },
     { at = '1100ms', get = { key = 'x', node = 'S3' } }]",
    "{ at = '500ms', crash = 'S3' }, { load = { clients = 3, rate = 30, writes = 1, until = '4s' } },
     { at = '1s', link = { between = ['S3', 'S1'], latency = '100ms' } }, { restart = 'S3' }]
     raft = { snapshot_after = 2, snapshot_keeps = 0, pre_vote = true }",
    "{ at = '1s', manual_timeouts = true }, { cut = { from = ['S2', 'S3'], to = 'S1' } }, { get = { key = 'x', node = 'S1' } }]
     raft = { reads = 'lease', clock_bound = 100 }\nnetwork = { latency = '30ms' }",
    "{ at = '1s', transfer = 'S2' }, { drop = { kind = 'TimeoutNow' } }, { get = { key = 'x', node = 'S1' } },
     { at = '1005ms', manual_timeouts = true }]
     raft = { reads = 'lease' }",
    "{ at = '500ms', crash = 'S3' }, { every = '10ms', times = 12, put = { key = 'x', value = '1', client = 'c2' } },
     { at = '1s', restart = 'S3' }, { manual_timeouts = true }, { at = '1080ms', get = { key = 'x', node = 'S3' } },
     { at = '1130ms', isolate = 'S3' }]
     raft = { max_batch = 1, max_inflight = 1 }\nnetwork = { latency = '10ms' }",
    "{ at = '1s', link = { between = ['S1', ['S2', 'S3']], latency = '2s' } }, { put = { key = 'x', value = '1' } },
     { at = '1100ms', timeout = 'S2' }, { at = '1300ms', manual_timeouts = true }]",
    "{ at = '1s', cut = { from = ['S2', 'S3'], to = 'S1' } }, { remove = 'S1' }, { at = '1050ms', crash = 'S1' },
     { heal = true }, { isolate = 'S3' }, { restart = 'S1' }]",
];

/// These need other servers, or logs at the start.
const RARE_CLUSTERS: &[&str] = &[
    "title = 'S1 can win only after another leader has made some followers delete entries'\nuntil = '1ms'\nnode = [
         { id = 'S1', term = 7, log = [3] }, { id = 'S2', term = 7, log = [1, 2, 4, 6, 7] }, { id = 'S3', term = 7, log = [1, 5] },
         { id = 'S4', term = 7, log = [1, 2, 4, 6, 7] }, { id = 'S5', term = 7, log = [1] },
     ]",
    "title = 'S2 and S3 do not know that they are voters'\nuntil = '1ms'\nnode = [
         { id = 'S1', down = true, log = [{ term = 1, voters = ['S1'], learners = ['S2', 'S3'] }, { term = 1, voters = ['S1', 'S2', 'S3'] }] },
         { id = 'S2', commit = 1, log = [{ term = 1, voters = ['S1'], learners = ['S2', 'S3'] }] },
         { id = 'S3', commit = 1, log = [{ term = 1, voters = ['S1'], learners = ['S2', 'S3'] }] },
     ]",
    "title = 'A removal turns two copies into a majority'\nnodes = 4\nstep = [
         { at = '10ms', timeout = 'S1' }, { at = '1s', crash = ['S3', 'S4'] }, { put = { key = 'x', value = '1', node = 'S1' } },
         { at = '1100ms', node = { id = 'all', sync = '200ms' } }, { remove = 'S4' },
     ]",
];

/// A real server votes, stores two entries, deletes one, and commits the other. Then the second server asks for PreVotes.
const RARE_LOG: &str = r#"
{"name": "InitState", "nid": 1, "role": "Follower", "term": 0, "vote": -1, "commit": 0, "log": []}
{"name": "InitState", "nid": 2, "role": "Follower", "term": 0, "vote": -1, "commit": 0, "log": []}
{"name": "State", "nid": 1, "role": "Follower", "term": 1, "vote": 2, "commit": 0, "log": []}
{"name": "State", "nid": 1, "role": "Follower", "term": 1, "vote": 2, "commit": 0, "log": [1, 1]}
{"name": "State", "nid": 1, "role": "Follower", "term": 1, "vote": 2, "commit": 0, "log": [1]}
{"name": "State", "nid": 1, "role": "Follower", "term": 1, "vote": 2, "commit": 1, "log": [1]}
{"name": "State", "nid": 2, "role": "PreCandidate", "term": 0, "vote": -1, "commit": 0, "log": []}
"#;

/// The lab turns a `put` into a `request` and a `crash` into an `unplug`, except in homework. So homework has all four.
const HOMEWORK: &str = "
[lesson]
id = 'any'

[[lesson.card]]
id = 'any'
at = '1ms'
text = 'Act as you like.'
ask = 'Remove the leader.'
goal = { leader = 'none' }";

pub fn prepared() -> Vec<Scenario> {
    let folders = [
        "tests/data/why",
        "tests/data/rest",
        "examples/wrong-rules",
        "crates/rules/runs",
    ];
    let files = folders.into_iter().flat_map(scenario_files);
    let mut texts = Vec::from_iter(files.map(|file| fs::read_to_string(file).unwrap()));
    texts.extend(RARE_STATES.iter().map(|rest| {
        format!("title = 'Rare'\nnodes = 3\nuntil = '5s'\nstep = [{{ at = '10ms', timeout = 'S1' }}, {rest}")
    }));
    texts.extend(RARE_CLUSTERS.iter().map(|&text| text.to_owned()));

    Vec::from_iter(texts.iter().map(|text| Scenario::clone(&scenario(text))))
}

/// Each run in the logs of real clusters. The folders also have logs that the reader must refuse.
pub fn recorded() -> Vec<RecordedRun> {
    let folders = ["tests/data/traces", "tests/data/traces/cases"];
    let files = folders.into_iter().flat_map(files_in);
    let texts = files.map(|file| fs::read_to_string(file).unwrap());
    let logs = texts
        .chain([RARE_LOG.to_owned()])
        .filter_map(checked_log)
        .map(Rc::new);
    logs.flat_map(|log| (0..log.runs.len()).map(move |place| RecordedRun::new(log.clone(), place)))
        .collect()
}

fn checked_log(text: String) -> Option<CheckedLog> {
    let read = flotilla_trace::read(&[&text], Split::AtTestsAndNewStarts).ok()?;
    let runs = read.runs.into_iter().map(|trace| {
        let mut run = Run::of_trace(&trace);
        run.run_to(trace.end());
        CheckedRun::new(trace, &run)
    });

    Some(CheckedLog {
        files: Rc::new([LogFile::new("raft.log".to_owned(), text)]),
        runs: runs.collect(),
        remarks: read.remarks,
    })
}

/// Plays a scenario, and then ends its faults. An entry that is called lost or safe for ever must stay so.
pub fn play_and_recover(mut visit: Visit<'_>) {
    visit.play_until(visit.run().scenario().until);
    for verb in ["heal = true", "restart = 'all'", "manual_timeouts = false"] {
        visit.act(verb_of(verb));
    }
    visit.play_until(visit.run().world().now() + Span::from_secs(1));
}

/// A message takes 1 ms inside a region.
pub fn lab_with_regions(seed: u64) -> Scenario {
    let text = "title = 'T'\nnetwork.latency = '1ms'\nregion = [
        { name = 'A', nodes = ['S1', 'S4'], latency = { B = '20ms..25ms', C = '30ms' } },
        { name = 'B', nodes = ['S2', 'S5'], latency.C = '12ms' },
        { name = 'C', nodes = ['S3'] },
    ]";
    let with_regions = &scenario(text).config;

    let mut lab = lab(seed);
    lab.config.network = with_regions.network;
    lab.config.regions = with_regions.regions.clone();
    lab
}

pub fn lab(seed: u64) -> Scenario {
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

    open_lab(config, seed)
}

/// A lab whose first client has a proxy.
pub fn lab_with_proxy(seed: u64) -> Scenario {
    let mut lab = lab(seed);
    lab.config.proxy.leader_last = true;
    lab.steps = scenario(
        "title = 'T'\nstep = [{ auto_retry = true }, { proxy = { reads = 'followers' } }]",
    )
    .steps
    .clone();
    lab
}

/// A lab whose five servers start with short logs of term 1.
pub fn lab_with_logs(seed: u64) -> Scenario {
    let random = &mut Random(seed);
    let mut text = "title = 'T'".to_owned();
    for number in 1..=5 {
        let log = pick(random, &["[]", "[1]", "[1, 1]"]);
        text += &format!("\n[[node]]\nid = 'S{number}'\nterm = 1\nlog = {log}");
    }

    open_lab(scenario(&text).config.clone(), seed)
}

fn open_lab(config: Config, seed: u64) -> Scenario {
    let mut lab = Scenario::live(config, seed);
    lab.lesson = scenario(&format!("title = 'T'{HOMEWORK}")).lesson.clone();
    lab
}

pub fn act_randomly(mut visit: Visit<'_>, usual: &[&str]) {
    let random = &mut Random(!visit.run().world().seed());
    for number in 0..ACTS {
        let pause = Span::from_millis(pick(random, &[0, 0, 8, 25, 70, 200, 400]));
        visit.play_until(visit.run().world().now() + pause);
        if visit.is_too_long() {
            return;
        }

        let groups = [usual, usual, OTHER_VERBS];
        let verb = draw(random, &groups, visit.run().world(), number);
        visit.act(verb_of(&verb));
    }
}
