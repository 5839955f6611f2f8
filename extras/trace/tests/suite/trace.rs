//! Traces: a recorded run replays with the same states and violations, and logs of real clusters
//! are read.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;
use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_explain::export::{Exporter, Format};
use flotilla_raft::{
    Configuration, HardState, LogIndex, NodeId, ObservedRole, RuleChange, Term, Time,
};
use flotilla_simulator::check::{Guarantee, Property};
use flotilla_simulator::scenario::{Advance, Scenario, Selector, Verb};
use flotilla_simulator::sim::{Action, Server, Stream, World};
use flotilla_text::util::encoding::decode;
use flotilla_timeline::{JourneyProgress, PlayOutcome, Timeline};
use flotilla_trace::{self as trace, Recorder, Trace};
use serde_json::{Map, Value};
use test_support::{broken_guarantee, wrong_rules};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/data");

/// Returns the trace of a whole run, the run, and the result of `look` after each event.
fn recorded<T>(
    scenario: &Arc<Scenario>,
    seed: u64,
    look: impl Fn(&Run) -> T,
) -> (String, Run, Vec<T>) {
    let mut run = Run::new(scenario.clone(), seed);
    let mut text = String::new();
    let mut seen = Vec::new();
    let mut recorder = Recorder::begin(run.world(), &mut text);
    loop {
        match run.advance(scenario.until) {
            Advance::Event => {
                recorder.record(run.world(), &mut text);
                seen.push(look(&run));
            }
            Advance::Script => {}
            Advance::Idle => break,
        }
    }
    run.rest_until(scenario.until);
    (text, run, seen)
}

fn read(text: &str) -> Trace {
    trace::parse(text).unwrap_or_else(|errors| panic!("{errors:?}"))
}

/// The part of a node's state that a trace records.
#[derive(PartialEq, Debug)]
struct RecordedState {
    id: NodeId,
    hard_state: HardState,
    role: Option<ObservedRole>,
    indices: [LogIndex; 3],
    last_term: Term,
    configuration: Configuration,
}

fn told(world: &World, server: &Server) -> RecordedState {
    let log = server.log();
    RecordedState {
        id: server.id(),
        hard_state: server.hard_state(),
        role: server.node().map(|node| node.observed_role()),
        indices: [
            server.commit_index(),
            server.last_applied(),
            log.last_index(),
        ],
        last_term: log.last_term(),
        configuration: world.configuration_of(server),
    }
}

fn looks(run: &Run) -> (Time, Vec<RecordedState>) {
    let world = run.world();
    let nodes = world.servers().iter().map(|server| told(world, server));
    (world.now(), nodes.collect())
}

fn played(text: &str) -> Run {
    let mut run = Run::of_trace(&read(text));
    run.run_to_end();
    run
}

fn violated(run: &Run) -> Vec<&'static str> {
    let violations = run.monitor().violations().iter();
    violations
        .map(|violation| violation.property.name())
        .collect()
}

#[test]
fn correct_recorded_run_replays_without_violation() {
    for name in [
        "chaos",
        "chaos_snapshots",
        "chaos_pre_vote",
        "lease",
        "figure_8",
        "snapshot_catch_up",
        "joint_consensus",
        "remove_and_add_back",
        "wipe",
    ] {
        let scenario = test_support::file(name);
        for seed in 1..=4 {
            let (text, run, seen) = recorded(&scenario, seed, looks);
            let trace = read(&text);
            let sight = trace.recording().sight;
            assert!(sight.logs && sight.quorums, "{name} {seed}: {sight:?}");
            let mut played = Run::of_trace(&trace);
            // The states must agree after the last event of each instant.
            let last_of_time = seen.chunk_by(|one, next| one.0 == next.0);
            for (at, nodes) in last_of_time.filter_map(<[_]>::last) {
                played.run_to(*at);
                let world = played.world();
                for then in nodes {
                    let server = world.server(then.id).expect("the trace tells of it");
                    assert_eq!(told(world, server), *then, "{name} {seed} at {at}");
                }
            }
            played.run_to_end();
            assert_eq!(
                violated(&played),
                violated(&run),
                "{name} {seed}: {:?}",
                played.monitor().violations()
            );
        }
    }
}

/// `true` if a trace cannot show the violation: it has no client operations, no `matchIndex` and no
/// future.
fn is_unseen(mutant: RuleChange) -> bool {
    let believed = [RuleChange::NoClientDedup, RuleChange::MatchCanRegress];
    let unseen = [
        Guarantee::Linearizability,
        Guarantee::Property(Property::Liveness),
    ];
    unseen.contains(&broken_guarantee(mutant)) || believed.contains(&mutant)
}

#[test]
fn trace_shows_violation_of_wrong_rule() {
    let mut fallen = BTreeSet::new();
    for mutant in wrong_rules() {
        let scenario = test_support::file(&format!("wrong-rules/{mutant}"));
        for seed in [scenario.seed, 2] {
            let (text, run, _) = recorded(&scenario, seed, |_| ());
            let played = played(&text);
            if is_unseen(mutant) {
                assert!(played.is_ok(), "{mutant} {seed}");
            } else {
                let mut expected = violated(&run);
                // A trace does not mark the entries that are configurations.
                let untold: &[Property] = match mutant {
                    RuleChange::LeaveJointBeforeCommit => &[
                        Property::Liveness,
                        Property::OneConfigurationChange,
                        Property::CommitStability,
                    ],
                    _ => &[Property::Liveness],
                };
                expected.retain(|name| untold.iter().all(|property| property.name() != *name));
                assert_eq!(violated(&played), expected, "{mutant} {seed}");
                let name = broken_guarantee(mutant).name();
                assert!(violated(&played).contains(&name), "{mutant} {seed}");
                fallen.insert(name);
            }
        }
    }
    for property in [
        "election-safety",
        "leader-append-only",
        "log-matching",
        "leader-completeness",
        "state-machine-safety",
        "commit-stability",
        "term-monotonic",
        "one-vote-per-term",
    ] {
        assert!(fallen.contains(property), "{property}");
    }
}

#[test]
fn trace_of_correct_rule_has_no_violation() {
    for mutant in wrong_rules() {
        let scenario = test_support::file(&format!("wrong-rules/{mutant}_twin"));
        let (text, ..) = recorded(&scenario, scenario.seed, |_| ());
        for text in [&text, &as_etcd_writes_it(&text)] {
            assert_eq!(violated(&played(text)), [""; 0], "{mutant}");
        }
    }
}

fn with_events(text: &str, change: impl Fn(&mut Map<String, Value>)) -> String {
    let lines = text.lines().map(|line| {
        let mut line: Value = serde_json::from_str(line).expect("a line is JSON");
        change(line["event"].as_object_mut().expect("an event is in it"));
        format!("{line}\n")
    });
    lines.collect()
}

/// Reduces logs to their last index and removes the applied index, as in etcd's traces.
fn as_etcd_writes_it(text: &str) -> String {
    with_events(text, |event| {
        event.remove("applied");
        if let Some(log) = event["log"].as_object() {
            let before = log["from"].as_u64().expect("it is a number") - 1;
            let terms = log["terms"].as_array().expect("it is a list").len() as u64;
            event["log"] = Value::from(before + terms);
        }
    })
}

/// A node is several terms ahead of its disk when it crashes.
const SLOW_DISKS: &str = r#"title = "Slow disks"
nodes = 3
[raft]
election_timeout = "60ms..120ms"
heartbeat = "20ms"
[disk]
sync = "50ms..200ms"
[[step]]
chaos = { until = "8s" }
"#;

#[test]
fn unsynced_unsent_state_is_not_judged() {
    for pre_vote in [false, true] {
        let text = SLOW_DISKS.replace("[raft]", &format!("[raft]\npre_vote = {pre_vote}"));
        let scenario = test_support::scenario(&text);
        for seed in 1..=test_support::seeds(40) {
            let (text, ..) = recorded(&scenario, seed, |_| ());
            assert_eq!(violated(&played(&text)), [""; 0], "{pre_vote} {seed}");
        }
    }
}

#[test]
fn log_ends_alone_raise_no_false_alarm() {
    let mut judged = 0;
    let files = [
        "chaos",
        "chaos_pre_vote",
        "chaos_snapshots",
        "leader_crash",
        "joint_consensus",
    ];
    for name in files {
        let scenario = test_support::file(name);
        for seed in 1..=4 {
            let (text, ..) = recorded(&scenario, seed, |_| ());
            let text = as_etcd_writes_it(&text);
            let unanswered = text.lines().filter(|line| !line.contains("\"MsgAppResp\""));
            let unanswered = unanswered.collect::<Vec<_>>().join("\n");
            assert_eq!(violated(&played(&unanswered)), [""; 0], "{name} {seed}");
            let played = played(&text);
            let sight = played.world().coverage().expect("it is a trace");
            judged += usize::from(sight.logs && sight.quorums);
            assert_eq!(violated(&played), [""; 0], "{name} {seed}");
        }
    }
    // The last indices determine the logs, unless a crash may have undone a replacement.
    assert!(judged >= files.len() * 4 - 1, "{judged}");
}

#[test]
fn trace_may_begin_mid_run() {
    for name in ["chaos_pre_vote", "lease", "stopped"] {
        let (text, ..) = recorded(&test_support::file(name), 1, |_| ());
        for text in [&text, &as_etcd_writes_it(&text)] {
            let lines: Vec<&str> = text.lines().collect();
            for eighth in 1..8 {
                let rest = lines[lines.len() * eighth / 8..].join("\n");
                assert_eq!(violated(&played(&rest)), [""; 0], "{name} {eighth}");
            }
        }
    }
    // Only a refused message shows that the logs differ at the start.
    let scenario = test_support::file("wrong-rules/commit-own-last-index");
    let (text, ..) = recorded(&scenario, scenario.seed, |_| ());
    let played = played(&as_etcd_writes_it(&text));
    assert_eq!(violated(&played), [""; 0]);
    assert!(not_judged(&played).contains(&"state-machine-safety"));
}

#[test]
fn assumes_no_voters_without_configuration() {
    for name in ["add_a_server", "learner_has_no_vote"] {
        let (text, ..) = recorded(&test_support::file(name), 1, |_| ());
        let text = with_events(&text, |event| {
            event.remove("conf");
            event.remove("learners");
        });
        let played = played(&text);
        assert_eq!(violated(&played), [""; 0], "{name}");
        for property in ["commit-stability", "election-certificate"] {
            assert!(not_judged(&played).contains(&property), "{name}");
        }
    }
}

#[test]
fn skips_commit_stability_without_messages() {
    let (text, ..) = recorded(&test_support::file("changes_wait_their_turn"), 1, |_| ());
    let lines = text.lines().filter(|line| !line.contains("\"msg\""));
    let played = played(&lines.collect::<Vec<_>>().join("\n"));
    assert_eq!(violated(&played), [""; 0]);
    assert!(not_judged(&played).contains(&"commit-stability"));
}

#[test]
fn log_ends_alone_reveal_two_leaders() {
    for mutant in [RuleChange::CountDuplicateVotes, RuleChange::ForgetVote] {
        let scenario = test_support::file(&format!("wrong-rules/{mutant}"));
        let (text, ..) = recorded(&scenario, scenario.seed, |_| ());
        let played = played(&as_etcd_writes_it(&text));
        let violated = violated(&played);
        assert!(violated.contains(&"election-safety"), "{mutant}");
    }
}

fn file(name: &str) -> String {
    let path = PathBuf::from(FOLDER).join("traces").join(name);
    fs::read_to_string(path).expect("the file can be read")
}

const NOT_SEEN_BY_ETCD: [&str; 4] = [
    "exactly-once",
    "liveness",
    "one-configuration-change",
    "snapshot-equality",
];

fn not_judged(run: &Run) -> Vec<&'static str> {
    run.monitor().not_judged().map(Property::name).collect()
}

#[test]
fn infers_entries_from_etcd_trace() {
    let played = played(&file("etcd.ndjson"));
    assert_eq!(violated(&played), [""; 0]);
    assert_eq!(not_judged(&played), NOT_SEEN_BY_ETCD);
    let world = played.world();
    assert_eq!(world.leader(), NodeId::new(1));
    for server in world.servers() {
        let entries = server.log().iter_from(LogIndex(1));
        let terms: Vec<u64> = entries.map(|(_, entry)| entry.term.0).collect();
        assert_eq!(terms, [1, 1, 1, 2, 2, 3], "{}", server.id());
    }
    let commits = world.servers().iter().map(|server| server.commit_index().0);
    assert_eq!(commits.collect::<Vec<_>>(), [6, 5, 6]);
}

#[test]
fn joining_member_gets_entries_of_others() {
    // S3 is removed, S4 joins without knowing any member, and S1 stops and starts again.
    let played = played(&file("etcd_members.ndjson"));
    assert_eq!(violated(&played), [""; 0]);
    assert_eq!(not_judged(&played), NOT_SEEN_BY_ETCD);
    let world = played.world();
    assert_eq!(world.leader(), NodeId::new(2));
    let members = |server: &Server| -> Vec<u8> {
        let voters = world.configuration_of(server).voters();
        voters.iter().map(NodeId::number).collect()
    };
    for server in world.servers() {
        let entries = server.log().iter_from(LogIndex(1));
        let terms: Vec<u64> = entries.map(|(_, entry)| entry.term.0).collect();
        let (of_log, voters): (&[u64], &[u8]) = match server.id().number() {
            3 => (&[1, 1, 1, 2, 2], &[1, 2]),
            _ => (&[1, 1, 1, 2, 2, 2, 2, 2], &[1, 2, 4]),
        };
        assert_eq!(terms, of_log, "{}", server.id());
        assert_eq!(members(server), voters, "{}", server.id());
        assert_eq!(server.last_applied().0, terms.len() as u64);
    }
}

#[test]
fn finds_two_leaders_in_etcd_trace() {
    let played = played(&file("two_leaders.ndjson"));
    assert_eq!(violated(&played), ["one-vote-per-term", "election-safety"]);
}

#[test]
fn skips_certificate_without_other_votes() {
    let text = file("etcd.ndjson");
    let lines = text.lines().filter(|line| !line.contains("RequestVote"));
    let played = played(&lines.collect::<Vec<_>>().join("\n"));
    assert_eq!(violated(&played), [""; 0]);
    let mut silent = played.monitor().not_judged();
    assert!(silent.any(|property| property == Property::ElectionCertificate));
}

#[test]
fn does_not_judge_unrecorded_servers() {
    let text = file("etcd.ndjson");
    for node in ["1", "2", "3"] {
        let of_node = format!(r#""nid":"{node}""#);
        let lines = text.lines().filter(|line| line.contains(&of_node));
        let played = played(&lines.collect::<Vec<_>>().join("\n"));
        assert_eq!(violated(&played), [""; 0], "{node}");
        let silent: Vec<Property> = played.monitor().not_judged().collect();
        assert!(silent.contains(&Property::CommitStability));
        assert!(silent.contains(&Property::ElectionCertificate));
    }
}

#[test]
fn counts_member_with_large_id() {
    let text = file("etcd.ndjson").replace("\"2\"", "\"10276657743932975437\"");
    let trace = read(&text);
    let numbers: Vec<(u8, u64)> =
        (trace.nodes().map(|(id, number)| (id.number(), number))).collect();
    assert_eq!(numbers, [(1, 1), (2, 3), (3, 10_276_657_743_932_975_437)]);
    assert_eq!(violated(&played(&text)), [""; 0]);
}

#[test]
fn recorded_run_refuses_actions() {
    let mut run = Run::of_trace(&read(&file("etcd.ndjson")));
    run.run_to(Time(500_000));
    let digest = run.world().digest();
    let refused = "A recorded run cannot be changed.";
    let node = NodeId::new(1).expect("it is a number of a node");
    let error = run.act(Action::Crash(node)).expect_err("it is refused");
    assert_eq!(error.to_string(), refused);
    let verb = Verb::Crash(Selector::from(node));
    assert_eq!(run.add_step(verb.clone()), Err(refused.into()));
    assert_eq!(Timeline::new(run.clone()).act(verb), Err(refused.into()));
    assert_eq!(run.world().digest(), digest);
    assert!(run.scenario().steps.is_empty());
}

#[test]
fn seeks_any_moment_of_trace() {
    let trace = read(&file("etcd.ndjson"));
    let mut timeline = Timeline::new(Run::of_trace(&trace));
    assert_eq!(
        timeline.play(trace.end(), 1_000, &mut |_| ()),
        PlayOutcome::All
    );
    for at in [900_000, 10, 310_000, 1_000_000, 583_424] {
        timeline.seek(Time(at));
        while timeline.work(100, &mut |_| ()) != JourneyProgress::Arrived {}
        let mut run = Run::of_trace(&trace);
        run.run_to(Time(at));
        assert_eq!(timeline.run().world().digest(), run.world().digest());
        assert_eq!(timeline.run().world().servers(), run.world().servers());
    }
}

#[test]
fn trace_errors_report_their_lines() {
    let nodes =
        |count: u32| (1..=count).map(|n| format!(r#"{{"event":{{"name":"Ready","nid":"{n}"}}}}"#));
    let many = nodes(65).collect::<Vec<_>>().join("\n");
    for (text, line, message) in [
        ("", 1, "the file contains no events"),
        (
            "{}\n[]\nname = 1\n{\"event\":1}",
            1,
            "the file contains no events",
        ),
        (
            "{\"event\":{\"name\":\"Ready\",\"nid\":[1]}}",
            1,
            "`nid` of `event` must be the number or the name of a server",
        ),
        (
            "{\"ts\":\"noon\",\"nid\":\"1\",\"name\":\"Ready\"}",
            1,
            "`ts` of `line` must be a time",
        ),
        (
            "{\"nid\":\"1\",\"name\":\"BecomeLeader\"}",
            1,
            "no line gives its term",
        ),
        (
            "{\"nid\":\"1\",\"name\":\"Ready\"}\n{\"nid\":\"1\",\"name\":\"Ready\",\"role\":\"Leader\"}",
            2,
            "no line gives its term",
        ),
        (
            "{\"nid\":\"1\",\"name\":\"Ready\",\"log\":-1}",
            1,
            "`log` of `event` must be a whole number",
        ),
        (
            "{\"nid\":\"1\",\"name\":\"Ready\",\"log\":{\"from\":0,\"terms\":[1]}}",
            1,
            "index 0 of `log` can hold only a placeholder",
        ),
        (
            "{\"nid\":\"1\",\"name\":\"Ready\",\"log\":99999999}",
            1,
            "the logs are too long",
        ),
        (
            "{\"nid\":\"1\",\"name\":\"Ready\",\"role\":\"King\"}",
            1,
            "cannot tell what this `role` means",
        ),
        (
            "{\"nid\":\"1\",\"name\":\"Ready\",\"conf\":3}",
            1,
            "`conf` of `event` must be the list of voters",
        ),
        (
            "{\"nid\":\"1\",\"name\":\"Send\",\"msg\":{\"type\":\"MsgApp\",\"from\":\"1\"}}",
            1,
            "`to` of `msg` must be",
        ),
        (
            "hello\n\n{\"nid\":1,\"role\":Leader}\n",
            3,
            "this event is not valid JSON",
        ),
        (
            "{\n  \"nid\": \"1\",\n  \"name\": zero\n}",
            3,
            "this event is not valid JSON",
        ),
        (&many, 65, "there are too many servers"),
        (
            "{\"ts\":0,\"nid\":\"1\",\"name\":\"Ready\"}\n{\"ts\":86400000001,\"nid\":\"1\",\"name\":\"Ready\"}",
            2,
            "split the file",
        ),
    ] {
        let errors = trace::parse(text).expect_err(text);
        assert_eq!(errors[0].line, line, "{text}: {errors:?}");
        assert!(errors[0].message.contains(message), "{text}: {errors:?}");
    }
}

#[test]
fn rejects_line_needing_too_much_memory() {
    let zeros = "0,".repeat(5 << 20);
    let text = format!("{{\"name\":\"x\",\"nid\":\"1\"}}\n{{\"nid\":[{zeros}0]}}");
    let errors = trace::parse(&text).expect_err("it is too long");
    assert_eq!(errors[0].line, 2);
    assert_eq!(
        errors[0].message,
        "this line is too long; keep each line below 8 MiB"
    );
}

#[test]
fn untimed_first_lines_take_first_time() {
    let line = |ts: &str| format!("{{{ts}\"event\":{{\"name\":\"Commit\",\"nid\":\"1\"}}}}\n");
    let dated = |second| line(&format!("\"ts\":\"2024-06-13T09:41:{second}Z\","));
    let text = [line(""), line(""), dated("10"), line(""), dated("12")].concat();
    let trace = read(&text);
    let times = trace.recording().events.iter().map(|event| event.at.0);
    assert_eq!(times.collect::<Vec<_>>(), [0, 0, 0, 0, 2_000_000]);
    assert_eq!(trace.end(), Time(2_000_000));
}

#[test]
fn reads_unix_seconds_to_the_microsecond() {
    let line =
        |ts: &str| format!("{{\"ts\":{ts},\"event\":{{\"name\":\"Commit\",\"nid\":\"1\"}}}}\n");
    for (fraction, micros) in [("815409283", 815_409), ("592172191", 592_172)] {
        let later = line(&format!("1718271672.{fraction}"));
        let text = line("1718271672.0") + &later;
        assert_eq!(read(&text).end(), Time(micros));
    }
}

#[test]
fn accepts_byte_order_mark() {
    let text = format!("\u{feff}{}", file("etcd.ndjson"));
    assert_eq!(read(&text), read(&file("etcd.ndjson")));
}

#[test]
fn unsent_message_has_json_safe_id() {
    let line = r#"{"event":{"name":"Receive","nid":"2","msg":{"type":"MsgHeartbeat","from":"1","to":"2"}}}"#;
    let mut run = Run::of_trace(&read(&format!("{line}\n{line}")));
    let mut exporter = Exporter::new(Format::JsonLines);
    let mut numbers = Vec::new();
    while run.advance(Time(1)) == Advance::Event {
        let mut text = String::new();
        exporter.event(run.world(), &mut text);
        let event: Value = serde_json::from_str(&text).expect("a line is JSON");
        numbers.push(event["happenings"][0]["message"].as_u64());
    }
    assert_eq!(numbers, [Some(1 << 53), Some((1 << 53) - 1)]);
}

/// A line with node, name, role, term and vote, commit index, and last index.
fn event(node: u8, name: &str, role: &str, term: (u64, u8), commit: u64, log: u64) -> String {
    let (term, vote) = term;
    format!(
        r#"{{"name":"{name}","nid":"{node}","role":"State{role}","log":{log},"conf":[["1","2","3"],[]],
        "state":{{"term":{term},"vote":"{vote}","commit":{commit}}}}}"#
    )
    .replace('\n', " ")
}

/// Adds a message: type, sender and receiver, term, previous index and term, and number of entries.
fn with_message(
    event: &str,
    kind: &str,
    (from, to): (u8, u8),
    term: u64,
    (index, log_term): (u64, u64),
    entries: u64,
) -> String {
    let event = event.strip_suffix('}').expect("it is an object");
    format!(
        r#"{event},"msg":{{"type":"{kind}","from":"{from}","to":"{to}","term":{term},"index":{index},"logTerm":{log_term},"entries":{entries}}}}}"#
    )
}

/// S1 leads term 1 and has an entry that nobody gets. S2 leads term 2 and commits another in its place.
fn with_two_second_entries() -> Vec<String> {
    let brings = |node, role, commit, log| {
        let (name, term) = match node {
            2 => ("SendAppendEntriesRequest", (2, 2)),
            _ => ("ReceiveAppendEntriesRequest", (2, 0)),
        };
        event(node, name, role, term, commit, log)
    };
    let (entry, to_s3, to_s1) = ((1, 1), (2, 3), (2, 1));
    let stored = event(3, "SendAppendEntriesResponse", "Follower", (2, 2), 1, 2);
    vec![
        event(1, "InitState", "Follower", (1, 1), 1, 1),
        event(2, "InitState", "Follower", (1, 1), 1, 1),
        event(3, "InitState", "Follower", (1, 1), 1, 1),
        event(1, "BecomeLeader", "Leader", (1, 1), 1, 1),
        event(1, "Replicate", "Leader", (1, 1), 1, 2),
        event(3, "BecomeFollower", "Follower", (2, 2), 1, 1),
        event(2, "BecomeLeader", "Leader", (2, 2), 1, 1),
        event(2, "Replicate", "Leader", (2, 2), 1, 2),
        with_message(&brings(2, "Leader", 1, 2), "MsgApp", to_s3, 2, entry, 1),
        with_message(&brings(3, "Follower", 1, 1), "MsgApp", to_s3, 2, entry, 1),
        with_message(&stored, "MsgAppResp", (3, 2), 2, (2, 0), 0),
        event(2, "Commit", "Leader", (2, 2), 2, 2),
        event(1, "BecomeFollower", "Follower", (2, 0), 1, 2),
        with_message(&brings(2, "Leader", 2, 2), "MsgApp", to_s1, 2, entry, 1),
        with_message(&brings(1, "Follower", 1, 2), "MsgApp", to_s1, 2, entry, 1),
    ]
}

#[test]
fn entry_may_be_replaced_at_same_length() {
    let begin = with_two_second_entries();
    let stored = |commit| {
        let stored = event(
            1,
            "SendAppendEntriesResponse",
            "Follower",
            (2, 0),
            commit,
            2,
        );
        with_message(&stored, "MsgAppResp", (1, 2), 2, (2, 0), 0)
    };
    let commits = event(1, "Commit", "Follower", (2, 0), 2, 2);
    // The reply shows the replacement, or else the commit does.
    for end in [[stored(1), commits.clone()], [commits.clone(), stored(2)]] {
        let played = played(&[&begin[..], &end].concat().join("\n"));
        assert_eq!(violated(&played), [""; 0]);
        assert!(!not_judged(&played).contains(&"commit-stability"));
        for server in played.world().servers() {
            assert_eq!(server.log().last_term(), Term(2), "{}", server.id());
        }
    }
    // Without the delivery, S1 commits its old entry.
    let before = begin.len() - 2;
    let with_old = [&begin[..before], std::slice::from_ref(&commits)]
        .concat()
        .join("\n");
    let without_messages = with_old.replace("MsgApp", "MsgUnknown");
    let heard = event(1, "ReceiveAppendEntriesRequest", "Follower", (2, 0), 1, 2);
    let heard = with_message(&heard, "MsgApp", (2, 1), 2, (2, 2), 0);
    let with_old = [&begin[..before], &[heard, commits]].concat().join("\n");
    let fallen = violated(&played(&with_old));
    assert!(fallen.contains(&"state-machine-safety"), "{fallen:?}");
    // Without any messages, S1 may have replaced the entry unseen.
    let played = played(&without_messages);
    assert_eq!(violated(&played), [""; 0]);
    assert!(not_judged(&played).contains(&"state-machine-safety"));
}

#[test]
fn follower_answers_old_append_with_commit_index() {
    let begin = with_two_second_entries();
    let old = event(3, "ReceiveAppendEntriesRequest", "Follower", (2, 2), 2, 2);
    let old = with_message(&old, "MsgApp", (2, 3), 2, (1, 1), 3);
    let answer = event(3, "SendAppendEntriesResponse", "Follower", (2, 2), 2, 2);
    let answer = with_message(&answer, "MsgAppResp", (3, 2), 2, (2, 0), 0);
    let grown = event(2, "Replicate", "Leader", (2, 2), 2, 4);
    let sent = event(2, "SendAppendEntriesRequest", "Leader", (2, 2), 2, 4);
    let sent = with_message(&sent, "MsgApp", (2, 3), 2, (1, 1), 3);
    let ready = event(3, "Ready", "Follower", (2, 2), 2, 2);
    let mut lines = begin;
    lines.extend([ready.clone(), grown, sent, old, answer]);
    lines.extend(std::iter::repeat_n(ready, 20));
    let played = played(&lines.join("\n"));
    assert_eq!(violated(&played), [""; 0]);
    assert_eq!(
        not_judged(&played),
        [&["election-certificate"], &NOT_SEEN_BY_ETCD[..]].concat()
    );
    let node = NodeId::new(3).expect("it is a number of a node");
    let server = played.world().server(node).expect("the trace tells of it");
    assert_eq!(server.log().last_index(), LogIndex(2));
}

#[test]
fn restored_term_and_vote_count_once_read() {
    let restarts = |term: u64| {
        let unread = |name| event(1, name, "Follower", (0, 0), 0, 2);
        [
            with_two_second_entries(),
            vec![
                unread("InitState"),
                unread("ApplyConfChange"),
                unread("InitState"),
                unread("ApplyConfChange"),
                event(1, "BecomeFollower", "Follower", (term, 0), 1, 2),
                event(1, "Ready", "Follower", (term, 0), 1, 2),
            ],
        ]
        .concat()
        .join("\n")
    };
    assert_eq!(violated(&played(&restarts(2))), [""; 0]);
    // A node that is still in term 0 after reading its disk has lost its term.
    assert_eq!(violated(&played(&restarts(0))), ["term-monotonic"]);
}

#[test]
fn skips_log_checks_without_logs() {
    let text = file("etcd.ndjson");
    let without = |nodes: &str| {
        with_events(&text, |event| {
            if nodes.contains(event["nid"].as_str().expect("it is a text")) {
                event.remove("log");
            }
        })
    };
    for nodes in ["3", "123"] {
        let played = played(&without(nodes));
        assert_eq!(violated(&played), [""; 0], "{nodes}");
        let silent = not_judged(&played);
        for name in ["order", "log-matching", "commit-stability"] {
            assert!(silent.contains(&name), "{nodes}: {name}");
        }
        assert!(!silent.contains(&"monotonic"), "{nodes}");
    }
}

#[test]
fn become_leader_event_overrides_role() {
    let leads = |node, role: &str| {
        let line = event(node, "BecomeLeader", "Leader", (5, node), 0, 0);
        line.replace("\"role\":\"StateLeader\",", role)
    };
    for role in ["", "\"role\":\"StateCandidate\","] {
        let text = format!("{}\n{}", leads(1, role), leads(2, role));
        assert!(violated(&played(&text)).contains(&"election-safety"));
    }
}

#[test]
fn storage_format_does_not_change_trace() {
    let text = file("etcd.ndjson");
    let trace = read(&text);
    let each = |change: &dyn Fn(&str) -> String| text.lines().map(change).collect::<String>();
    let quoted = |line: &str| Value::from(line).to_string();
    let kept = [
        text.replace('\n', "\r\n"),
        each(&|line| format!("Jun 13 09:41:12 host raft{{pod=1}}[7]: {line}\n")),
        each(&|line| format!("node1  | {line} \u{1b}[0m\n")),
        each(&|line| format!("{{\"log\":{},\"stream\":\"stderr\"}}\n", quoted(line))),
        each(&|line| format!("panic: {{\"x\n{{\"event\":\"put\",\"nid\":5}}\n{line}\n")),
        format!("[{}]", text.trim_end().replace('\n', ",")),
        text.replace(",\"event\":{", ",\n  \"event\": {\n    "),
        text.replace("\"term\":2,", "\"term\":2.0,"),
        text.replace("\"term\":2,", "\"term\":\"2\","),
        text.replace("\"ts\":", "\"time\":"),
        // The last line is still being written.
        format!(
            "{text}{}",
            &text.lines().last().expect("there is one")[..200]
        ),
    ];
    for text in kept {
        assert!(read(&text) == trace, "{}", &text[..300]);
    }
    let utf_16 = |unit: fn(u16) -> [u8; 2]| {
        let units = format!("\u{feff}{text}");
        units.encode_utf16().flat_map(unit).collect::<Vec<u8>>()
    };
    let latin = [b"caf\xe9\n".as_slice(), text.as_bytes()].concat();
    for bytes in [utf_16(u16::to_le_bytes), utf_16(u16::to_be_bytes), latin] {
        let text = decode(&bytes).expect("it is text").text;
        assert!(read(&text) == trace);
    }
    for (begin, wrong) in [
        (
            b"\x1f\x8b\x08\x00",
            "the file is compressed; unpack it first",
        ),
        (
            b"PK\x03\x04",
            "the file is an office document or a ZIP archive; save the document as plain text, or unpack the archive",
        ),
        (
            b"{\\rt",
            "the file is an office document; save it as plain text",
        ),
    ] {
        assert_eq!(decode(begin).err(), Some(wrong));
    }
}

#[test]
fn infers_unit_of_integer_timestamps() {
    for (first, second) in [
        ("1718271672", "1718271674"),
        ("1718271672100", "1718271674100"),
        ("1718271672100000", "1718271674100000"),
        ("1718271672100000000", "1718271674100000000"),
        ("1718271672100.5", "1718271674100.5"),
        ("\"1718271672.1\"", "\"1718271674.1\""),
        // Smaller numbers count from any start.
        ("0", "2000000"),
        ("1800000000", "1802000000"),
        ("0.5", "2.5"),
    ] {
        let line = |ts| format!("{{\"ts\":{ts},\"nid\":\"1\",\"name\":\"Commit\"}}\n");
        let trace = read(&(line(first) + &line(second)));
        assert_eq!(trace.end(), Time(2_000_000), "{first}");
    }
}

#[test]
fn untimed_event_takes_time_of_log_line() {
    let event = r#"{"nid":"1","name":"Commit"}"#;
    let docker = format!("{{\"time\":\"DATE\",\"log\":{}}}", Value::from(event));
    for (line, date) in [
        (format!("DATE stdout F {event}"), "2024-06-13T09:41:1_Z"),
        (
            format!("node1  | DATE\tDEBUG\ttrace\t{event}"),
            "2024-06-13T09:41:1_.000+0200",
        ),
        (format!("DATE {event}"), "2024/06/13 09:41:1_"),
        (format!("[DATE] {event}"), "2024-06-13 09:41:1_,000"),
        (docker, "2024-06-13T09:41:1_.000000000Z"),
    ] {
        let at = |second| line.replace("DATE", &date.replace('_', second));
        let trace = read(&format!("{}\n{}", at("2"), at("4")));
        assert_eq!(trace.end(), Time(2_000_000), "{line}");
    }
}

#[test]
fn merges_traces_of_several_machines() {
    let text = file("etcd.ndjson");
    let of_node = |node: &str| {
        let of_node = format!("\"nid\":\"{node}\"");
        let lines = text.lines().filter(|line| line.contains(&of_node));
        lines.collect::<Vec<_>>().join("\n")
    };
    let parts = ["3", "1", "2"].map(of_node);
    let texts = parts.each_ref().map(String::as_str);
    let whole = trace::parse_cluster(&texts).expect("it is a trace");
    assert!(whole == read(&text));
    let parts = texts.map(read);
    assert!(trace::are_one_cluster(parts.iter()));
    assert!(!trace::are_one_cluster(parts[..1].iter()));
    assert!(!trace::are_one_cluster([&whole, &whole].into_iter()));
    // An error names its file and the line in that file.
    let wrong = format!("{}\n{{\"nid\":\"1\",\"name\":\"x\",\"log\":-1}}", texts[1]);
    let place = |texts: &[&str]| {
        let errors = trace::parse_cluster(texts).expect_err("something is wrong");
        let places = errors.iter().map(|(place, error)| (*place, error.line));
        places.collect::<Vec<_>>()
    };
    let line = wrong.lines().count() as u32;
    assert_eq!(
        place(&[texts[0], &wrong, "", texts[2]]),
        [(1, line), (2, 1)]
    );
    let timeless = "\n{\"nid\":\"9\",\"name\":\"Ready\"}";
    assert_eq!(place(&[texts[0], timeless]), [(1, 2)]);
}

#[test]
fn servers_may_have_names() {
    let text = file("etcd.ndjson");
    let names = ["node-a", "10.0.0.2:2380", "10.0.0.10:2380"];
    let named = (1..=3)
        .zip(names)
        .fold(text.clone(), |text, (number, name)| {
            text.replace(&format!("\"{number}\""), &format!("\"{name}\""))
        });
    let trace = read(&named);
    assert!(trace.recording() == read(&text).recording());
    assert_eq!(
        trace.renamed().map(|(_, name)| name).collect::<Vec<_>>(),
        names
    );
    assert_eq!(read(&text).renamed().count(), 0);
}

#[test]
fn reads_quarter_million_lines() {
    let line = |ts: u32| {
        let event = event(1, "Commit", "Follower", (1, 0), 0, 0);
        event.replacen('{', &format!("{{\"ts\":{ts},"), 1) + "\n"
    };
    let text: String = (0..250_001).map(line).collect();
    assert_eq!(read(&text).end(), Time(250_000));
}

#[test]
fn trace_may_begin_with_long_logs() {
    let ready = |node| {
        event(
            node,
            "Ready",
            "Follower",
            (6 + u64::from(node), 0),
            400_000,
            400_000,
        )
    };
    let text = [1, 2, 3, 1, 2, 3].map(ready).join("\n");
    let log = r#""log":{"from":400001,"before":7,"terms":[]}"#;
    for text in [&text, &text.replace("\"log\":400000", log)] {
        assert_eq!(violated(&played(text)), [""; 0]);
    }
}

#[test]
fn ignores_unknown_fields_and_events() {
    let text = file("etcd.ndjson");
    let with_more: String = text
        .lines()
        .map(|line| {
            let line = line.replacen("\"event\":{", "\"event\":{\"weather\":[{}],", 1);
            format!("{{\"level\":\"info\",\"msg\":\"hello\"}}\n\n{line}\r\n")
        })
        .collect();
    let with_more = format!(
        "{with_more}{{\"event\":{{\"name\":\"Yawn\",\"nid\":\"1\",\"msg\":{{\"type\":\"MsgProp\"}}}}}}"
    );
    assert_eq!(violated(&played(&with_more)), [""; 0]);
}

#[test]
fn arbitrary_trace_plays_to_its_end() {
    let scenario = test_support::file("leader_crash");
    let (recorded, ..) = recorded(&scenario, 1, |_| ());
    let numbers = [
        "0",
        "1",
        "2",
        "7",
        "100",
        "1000",
        "9007199254740992",
        "-1",
        "1e300",
        "\"3\"",
    ];
    let mut played_to_end = 0;
    for text in [
        recorded,
        file("etcd.ndjson"),
        file("two_leaders.ndjson"),
        file("../../../examples/example.log"),
    ] {
        let lines: Vec<&str> = text.lines().take(150).collect();
        for round in 0..test_support::seeds(150) {
            let mut random = Stream::new(round, "trace", lines.len() as u64);
            let mut below = |bound: usize| random.below(bound as u64) as usize;
            let mut wrong: Vec<String> = lines.iter().map(|&line| line.to_owned()).collect();
            for _ in 0..=below(6) {
                let (one, other) = (below(wrong.len()), below(wrong.len()));
                match below(4) {
                    0 => wrong.swap(one, other),
                    1 => wrong[one] = wrong[other].clone(),
                    2 => drop(wrong.remove(one)),
                    _ => {
                        // Replaces a value by another number.
                        let line = wrong[one].clone();
                        let places: Vec<usize> =
                            line.match_indices(':').map(|(at, _)| at + 1).collect();
                        let at = places[below(places.len())];
                        let end = line[at..]
                            .find([',', '}'])
                            .map_or(line.len(), |end| at + end);
                        wrong[one] = format!(
                            "{}{}{}",
                            &line[..at],
                            numbers[below(numbers.len())],
                            &line[end..]
                        );
                    }
                }
            }
            if let Ok(trace) = trace::parse(&wrong.join("\n")) {
                let mut run = Run::of_trace(&trace);
                run.run_to_end();
                assert_eq!(run.world().events(), trace.recording().events.len() as u64);
                let verdict = trace::Verdict::of(&trace, &run);
                assert_eq!(verdict.breaches.len(), run.monitor().violations().len());
                played_to_end += 1;
            }
        }
    }
    assert!(
        played_to_end > 200 || !test_support::has_all_seeds(),
        "{played_to_end}"
    );
}
