//! Tests the narration: the sentence that explains the current state of a run to a newcomer.

use flotilla_explain::{Explained, Run};
use flotilla_simulator::scenario::Advance;
use flotilla_timeline::{
    Direction, EventFilter, JourneyProgress, MarkKinds, SearchTarget, Timeline,
};
use test_support::{FOREVER, at_millis, scenario};

/// The narration's lines for a scenario, in order and without immediate repetitions.
fn lines(text: &str) -> Vec<String> {
    let mut run = Run::new(scenario(text), 1);
    let mut lines = vec![run.narration().sentence.to_string()];
    while run.advance(FOREVER) != Advance::Idle {
        let line = run.narration().sentence.to_string();
        if lines.last() != Some(&line) {
            assert_eq!(run.narration().at, run.world().now());
            lines.push(line);
        }
    }
    lines
}

#[test]
fn narrates_write_lost_by_isolated_leader() {
    let told = lines(
        r#"
title = "Cut off"
nodes = 3
until = "2s"
[proxy]
follow_hints = true
detect_down = true
[[step]]
at = "10ms"
timeout = "S1"
[[step]]
at = "100ms"
isolate = "S1"
[[step]]
put = { key = "x", value = "1", node = "S1" }
[[step]]
at = "200ms"
timeout = "S2"
[[step]]
at = "400ms"
heal = true
[[step]]
at = "700ms"
put = { key = "y", value = "2" }
[[step]]
at = "900ms"
crash = "S2"
[[step]]
at = "1900ms"
crash = ["S1", "S3"]
"#,
    );
    assert_eq!(
        told,
        [
            "There is no leader yet. The first server to time out starts an election.",
            "S1 times out first. It starts an election for term 1 and asks for votes.",
            "S1 wins term 1 with 2 of 3 votes.",
            "S1 is isolated: no message gets in or out.",
            "Client c1 writes x=1.",
            "Only 1 of 3 servers can receive x=1. That is not a majority, so it stays uncommitted for now.",
            "S2 times out first. It starts an election for term 2 and asks for votes.",
            "Two leaders, but only S2 has a majority: it wins 2 of 3 votes in term 2.",
            "The network is healed: every link works again.",
            "S1 deletes x=1: the new leader does not have it.",
            "Client c1 got no result: “write x=1” may or may not have happened.",
            "Client c1 writes y=2.",
            "S2 appends y=2 to its log and starts to replicate it.",
            "The leader learns that y=2 is on a majority, 2 of 3 servers: committed.",
            "S3 learns from the leader that y=2 is committed, and applies it.",
            "S1 and S3 learn from the leader that y=2 is committed, and apply it.",
            "The leader S2 has crashed. The others notice when its heartbeats stop.",
            "S3 times out first. It starts an election for term 3 and asks for votes.",
            "S3 wins term 3 with 2 of 3 votes.",
            "S1 has crashed. That leaves only 1 of 3 servers: without a majority, nothing can be decided.",
            "S3 has crashed. No server is up: nothing happens until one restarts.",
        ]
    );
}

#[test]
fn narrates_outcome_of_write_once() {
    let mut told = lines(
        r#"
title = "A leader in the minority, then two crashes"
nodes = 5
until = "3s"
[proxy]
follow_hints = true
detect_down = true
[[step]]
at = "10ms"
timeout = "S3"
[[step]]
at = "100ms"
partition = [["S3", "S4"], ["S1", "S2", "S5"]]
[[step]]
put = { key = "x", value = "5" }
[[step]]
at = "200ms"
timeout = "S1"
[[step]]
at = "1040ms"
heal = true
[[step]]
at = "1300ms"
put = { key = "k", value = "7" }
[[step]]
at = "1345ms"
crash = "S1"
[[step]]
at = "2s"
put = { key = "m", value = "8" }
[[step]]
at = "2020ms"
crash = "S5"
"#,
    );
    let words = ["removes", "committed", "also commits", "refuses"];
    told.retain(|line| {
        words.iter().any(|word| line.contains(word)) && !line.contains("from the leader")
    });
    assert_eq!(
        told,
        [
            "Only 2 of 5 servers can receive x=5. That is not a majority, so it stays uncommitted for now.",
            // All five have an x=5.
            "The leader learns that x=5 (index 3, term 2) is on a majority, 3 of 5 servers: committed.",
            "S3 deletes only an extra copy of x=5, which was retried. That write stays committed, as entry 3.",
            "S3 and S4 delete only an extra copy of x=5, which was retried. That write stays committed, as entry 3.",
            // The next leader commits it again.
            "The leader learns that k=7 is on a majority, 3 of 5 servers: committed.",
            // The proxy asks S1 again while nobody leads.
            "S1 is down and refuses the connection, so “write m=8” goes to another server.",
            // The log has it twice.
            "m=8 has already reached a majority in its own term, so it is committed. No server knows that yet.",
            "A majority stores an entry from S3's own term 6. So S3 now knows that m=8 (index 6, term 3) is committed.",
        ]
    );
}

#[test]
fn narrates_commit_of_earlier_leaders_entries() {
    let told = lines(include_str!(
        "../../../../course/lessons/behind-an-old-entry.toml"
    ));
    let committed: Vec<_> = { told.iter() }
        .filter(|line| line.contains("committed") || line.contains("also commits"))
        .collect();
    assert_eq!(
        committed,
        [
            "A majority stores an entry from S1's own term 4. So S1 now knows that #3 is committed.",
            "x=1 has already reached a majority in its own term, so it is committed. No server knows that yet.",
            "The leader learns that x=1 is on a majority, 3 of 5 servers: committed.",
        ]
    );
}

#[test]
fn narrates_leader_crash() {
    let told = lines(
        r#"
title = "No message of a new leader has arrived yet; one cut off leads nobody"
nodes = 5
until = "1s"
[network]
latency = "5ms"
[[step]]
at = "10ms"
timeout = "S1"
[[step]]
at = "23ms"
crash = "S1"
[[step]]
at = "100ms"
timeout = "S2"
[[step]]
at = "300ms"
isolate = "S2"
[[step]]
restart = "S1"
[[step]]
at = "900ms"
crash = "leader"
[[step]]
at = "950ms"
crash = "S2"
"#,
    );
    let crashes: Vec<_> = told
        .iter()
        .filter(|line| line.contains("crashed"))
        .collect();
    assert_eq!(
        crashes,
        [
            "The leader S1 has crashed. The others notice when its heartbeats stop.",
            "The leader S3 has crashed. The others notice when its heartbeats stop.",
            "S2 has crashed. 3 of 5 servers are up: still a majority.",
        ],
        "{told:#?}"
    );
}

#[test]
fn narrates_failed_campaigns_once_per_network_change() {
    let told = lines(
        r#"
title = "A link, and a follower"
nodes = 3
until = "3s"
[[step]]
at = "10ms"
timeout = "S1"
[[step]]
at = "100ms"
cut = { between = ["S2", "S3"] }
[[step]]
at = "200ms"
heal = { between = ["S2", "S3"] }
[[step]]
at = "300ms"
isolate = "S3"
[[step]]
at = "2s"
put = { key = "x", value = "1" }
"#,
    );
    assert_eq!(
        told[3..],
        [
            "The network is cut at S2 ↔ S3: no message gets through there.",
            "The network is healed at S2 ↔ S3: messages get through again.",
            "S3 is isolated: no message gets in or out.",
            "S3 asks for votes, but it can count on only 1 of 3 servers.",
            "Client c1 writes x=1.",
            "x=1 from S1 cannot reach S3: that link is cut.",
            "The leader learns that x=1 is on a majority, 2 of 3 servers: committed.",
            "S2 learns from the leader that x=1 is committed, and applies it.",
        ]
    );

    let told = lines(
        r#"
title = "Two of five"
nodes = 5
until = "5s"
[[step]]
at = "10ms"
timeout = "S1"
[[step]]
at = "1s"
crash = ["S1", "S2", "S3"]
[[step]]
at = "4s"
restart = "S1"
"#,
    );
    assert_eq!(
        told[6..],
        [
            "S5 asks for votes, but it can count on only 2 of 5 servers.",
            "S4, S5 ask for votes in turn, but none can reach a majority.",
            "S1 restarts with the state on its disk.",
            // Other timers have run out since the last leader, so the line does not say "first".
            "S5 times out. It starts an election for term 16 and asks for votes.",
            "S5 wins term 16 with 3 of 5 votes.",
        ]
    );
}

#[test]
fn counts_only_voters() {
    let told = lines(
        r#"
title = "A learner"
nodes = 3
until = "2s"
[[step]]
at = "10ms"
timeout = "S1"
[[step]]
at = "200ms"
add_learner = "S4"
[[step]]
at = "500ms"
put = { key = "x", value = "1" }
[[step]]
at = "1s"
crash = ["S2", "S3"]
"#,
    );
    let is_counted = told
        .iter()
        .any(|line| line.ends_with("of 3 servers: committed."));
    assert!(is_counted, "{told:?}");
    let last = told.last().unwrap();
    assert!(last.contains("leaves only 1 of 3 servers"), "{last}");
}

#[test]
fn narration_fits_server_abilities() {
    let told = lines(
        r#"
title = "One hands over, one is removed, one is paused"
nodes = 4
until = "5s"
[[step]]
at = "10ms"
timeout = "S1"
[[step]]
at = "200ms"
transfer = "S2"
[[step]]
at = "400ms"
isolate = "S4"
[[step]]
at = "500ms"
remove = "S4"
[[step]]
at = "700ms"
heal = true
[[step]]
at = "4s"
pause = "S3"
[[step]]
at = "4100ms"
crash = "S1"
"#,
    );
    let count = |line: &str| told.iter().filter(|told| *told == line).count();
    assert_eq!(
        count("S1 hands over to S2, which starts an election."),
        1,
        "{told:#?}"
    );
    // The line appears once after each change of the network or of a server.
    assert_eq!(
        count("S4 asks for votes, because it does not know that its removal is committed."),
        3,
        "{told:#?}"
    );
    let last = "S1 has crashed. Only 1 of 3 can work together, and a decision needs 2.";
    assert_eq!(count(last), 1, "{told:#?}");
}

#[test]
fn line_names_entry_and_begins_episode() {
    let text = r#"
title = "A write that stays, one that is removed, and a snapshot"
nodes = 3
until = "1s"
step = [
    { at = "10ms", timeout = "S1" },
    { at = "100ms", put = { key = "x", value = "1", node = "S1" } },
    { at = "200ms", isolate = "S1" },
    { put = { key = "y", value = "2", node = "S1" } },
    { at = "300ms", timeout = "S2" },
    { at = "500ms", heal = true },
    { at = "900ms", snapshot = "S2" },
]
"#;
    let mut timeline = Timeline::new(Run::new(scenario(text), 1));
    let mut named = Vec::new();
    timeline.play(FOREVER, usize::MAX, &mut |run| {
        let narration = run.narration();
        let entry = narration.sentence.entry();
        named.extend(entry.map(|(text, fate)| format!("{text} {fate:?} {}", narration.term)));
    });
    named.dedup();
    let wanted = [
        "x=1 Requested 0",
        "x=1 Stored 1",
        "x=1 Committed 1",
        "y=2 Requested 0",
        "y=2 Stored 1",
        "y=2 Removed 1",
    ];
    assert_eq!(named, wanted);
    let episodes = timeline.branch().episodes().iter();
    let topics = Vec::from_iter(episodes.map(|episode| format!("{:?}", episode.topic)));
    assert_eq!(
        topics.join(" "),
        "Election Write Partition Write Election Healing Snapshot"
    );
}

#[test]
fn joint_configuration_needs_both_majorities() {
    let told = lines(
        r#"
title = "The new voters are cut off"
nodes = 3
until = "600ms"
network = { latency = "10ms" }
step = [
    { at = "1ms", timeout = "S3" },
    { at = "100ms", members = ["S3", "S4", "S5"] },
    { at = "155ms", partition = [["S1", "S2", "S3"], ["S4", "S5"]] },
    { put = { key = "x", value = "red", node = "S3" } },
]
"#,
    );
    for line in [
        "Joint consensus: for now, a decision needs 2 of S1–S3 and 2 of S3–S5.",
        "x=red stays uncommitted for now: it must be stored on 2 of S1–S3 and 2 of S3–S5, but can reach only S1–S3.",
    ] {
        assert!(told.iter().any(|told| told == line), "{told:#?}");
    }
}

#[test]
fn catching_up_is_a_notable_event() {
    for (snapshot_after, line) in [
        (
            0,
            "S3 has caught up: it has got the committed entries that it lacked.",
        ),
        (
            3,
            "S3 gets a snapshot, which covers the entries up to index 3.",
        ),
    ] {
        let text = format!(
            r#"
title = "A follower misses two writes"
nodes = 3
raft = {{ snapshot_after = {snapshot_after} }}
step = [
    {{ at = "1ms", timeout = "S1" }},
    {{ at = "100ms", crash = "S3" }},
    {{ put = {{ key = "x", value = "1" }} }},
    {{ put = {{ key = "x", value = "2" }} }},
    {{ at = "1s", restart = "S3" }},
]"#
        );
        let mut timeline = Timeline::new(Run::new(scenario(&text), 1));
        timeline.play(at_millis(1_000), usize::MAX, &mut |_| {});
        let filter = EventFilter {
            sought: SearchTarget::Kinds(MarkKinds::of_cluster()),
            node: None,
        };
        timeline.find(
            filter,
            Direction::Forward {
                until: at_millis(3_000),
            },
        );
        assert_eq!(
            timeline.work(usize::MAX, &mut |_| {}),
            JourneyProgress::Arrived
        );
        assert_eq!(timeline.run().narration().sentence.to_string(), line);
    }
}

#[test]
fn requests_name_no_client() {
    let told = lines(
        "title = 'T'\nuntil = '1s'\nstep = [{ at = '10ms', timeout = 'S1' }, \
         { at = '200ms', request = { put = 'x', value = '1' } }, { at = '400ms', request = { get = 'x' } }]",
    );
    assert!(told.iter().all(|line| !line.contains("lab-")), "{told:#?}");
    assert_eq!(told.last().unwrap(), "The client reads x from S1: 1.");
}
