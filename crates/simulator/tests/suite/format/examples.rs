//! Every example in the documentation of the format, with the scenario that it means.

use flotilla_raft::{
    ClockBound, Configuration, LogIndex, MessageKind, NodeId, NodeSet, Policy, RuleChange, Span,
    Term, Time,
};
use flotilla_simulator::scenario::{Expectation, ExpectedFact, ExpectedRole, Fact, Verb, write};
use flotilla_simulator::sim::kv::ClientId;
use flotilla_simulator::sim::{
    ClientsConfig, ClockRate, Config, DiskConfig, Distance, NetworkConfig, NodeChange, Probability,
    ProxyConfig, RaftConfig, RaisedTerms, ReadFrom, ReadMode, SpanRange, StartState,
};

use super::right;

fn node(number: u8) -> NodeId {
    NodeId::new(number).unwrap()
}

/// The step as the writer spells it, after it was read in a cluster of five.
fn rewritten(step: &str) -> String {
    let written = write(&right(&format!("title = \"t\"\n[[step]]\n{step}")));
    written.lines().last().unwrap_or_default().to_owned()
}

#[test]
fn title_alone_gives_defaults() {
    let scenario = right("title = \"t\"");
    assert_eq!(scenario.title, "t");
    assert_eq!(scenario.seed, 1);
    assert_eq!(scenario.config, Config::default());
    assert_eq!(scenario.config.nodes, NodeSet::first(5));
    assert_eq!(scenario.until, Time(2_000_000));
    assert_eq!(scenario.clients, ["c1"]);
    assert!(scenario.steps.is_empty());
}

#[test]
fn accepts_every_table_key() {
    let scenario = right(
        r#"
        title = "Everything"
        seed = 7
        nodes = 51
        until = "1.5s"
        [network]
        latency   = "20us..2ms"
        loss      = 0.25
        duplicate = 1
        reorder   = false
        [raft]
        election_timeout = "1s..2m"
        heartbeat        = "10ms"
        pre_vote         = true
        check_quorum     = true
        reads            = "local"
        clock_bound      = 1.1
        max_batch        = 1
        max_inflight     = 2
        snapshot_after   = 100
        snapshot_keeps   = 20
        write_before_send = true
        append_once      = true
        no_op            = false
        mutant           = ["forget-vote", "forget-term"]
        fast_backup      = false
        [disk]
        sync          = "1ms..2ms"
        lose_unsynced = false
        [clients]
        session_timeout = "3s"
        [proxy]
        reads   = "followers"
        timeout = "100ms"
        retries = 0
        latency = "1ms"
        follow_hints = true
        leader_last = true
        detect_down  = true
        "#,
    );
    let millis = Span::from_millis;
    let expected = Config {
        nodes: NodeSet::first(51),
        network: NetworkConfig {
            latency: SpanRange::new(Span(20), millis(2)).unwrap(),
            loss: Probability::from_percent(25),
            duplicate: Probability::from_percent(100),
            reorder: false,
        },
        raft: RaftConfig {
            election_timeout: SpanRange::from_millis(1_000, 120_000),
            heartbeat: millis(10),
            pre_vote: true,
            check_quorum: true,
            reads: ReadMode::Local,
            clock_bound: ClockBound::new(1.1).unwrap(),
            max_batch: 1,
            max_inflight: 2,
            snapshot_after: 100,
            snapshot_keeps: 20,
            write_before_send: true,
            append_once: true,
            no_op: false,
            fast_backup: false,
            policy: Policy::of([RuleChange::ForgetVote, RuleChange::ForgetTerm]),
        },
        disk: DiskConfig {
            sync: SpanRange::from_millis(1, 2),
            lose_unsynced: false,
        },
        clients: ClientsConfig {
            session_timeout: Span::from_secs(3),
        },
        proxy: ProxyConfig {
            reads: ReadFrom::Followers,
            timeout: millis(100),
            retries: 0,
            latency: SpanRange::from_millis(1, 1),
            follow_hints: true,
            leader_last: true,
            detect_down: true,
        },
        start: Vec::new(),
        distances: Vec::new(),
        raised_terms: RaisedTerms::default(),
        regions: Default::default(),
        client_regions: Vec::new(),
    };
    assert_eq!(scenario.config, expected);
    assert_eq!(scenario.seed, 7);
    assert_eq!(scenario.until, Time(1_500_000));
}

#[test]
fn table_examples_equal_defaults() {
    let scenario = right(
        r#"
        title = "t"
        [network]
        latency   = "10ms..15ms"   # one way, drawn per message
        loss      = 0.0            # a message is lost
        duplicate = 0.0            # a message arrives twice
        reorder   = true           # false: each link delivers in the order sent
        [raft]
        election_timeout = "150ms..300ms"
        heartbeat        = "50ms"
        pre_vote         = false
        check_quorum     = false
        reads            = "read-index"
        max_batch        = 64
        max_inflight     = 8
        snapshot_after   = 0
        snapshot_keeps   = 0
        write_before_send = false
        append_once      = false
        no_op            = true
        [disk]
        sync          = "0ms"
        lose_unsynced = true
        [proxy]
        reads   = "leader"
        timeout = "500ms"
        retries = 20
        latency = "2ms..3ms"
        follow_hints = false
        detect_down  = false
        "#,
    );
    assert_eq!(scenario.config, Config::default());
}

#[test]
fn seed_is_integer_or_decimal_string() {
    for (written, seed) in [
        ("0", 0),
        ("0xff", 255),
        ("9223372036854775807", i64::MAX as u64),
        ("\"18446744073709551615\"", u64::MAX),
    ] {
        let scenario = right(&format!("title = \"t\"\nseed = {written}"));
        assert_eq!(scenario.seed, seed);
    }
}

#[test]
fn parses_starting_state() {
    let scenario = right(
        r#"
        title = "t"
        [[node]]
        id = "S2"
        [[node]]
        id = "S1"
        term = 6
        voted_for = "S2"
        log = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]
        commit = 3
        clock = 1.2
        down = true
        [[node]]
        id = "S3"
        log = [1, 4]
        "#,
    );
    let terms = |terms: &[u64]| terms.iter().copied().map(Term).collect();
    let fresh = StartState::fresh(node(2));
    let first = StartState {
        id: node(1),
        term: Term(6),
        voted_for: Some(node(2)),
        log: terms(&[1, 1, 1, 4, 4, 5, 5, 6, 6, 6]),
        commit: LogIndex(3),
        clock: ClockRate::new(1.2).unwrap(),
        down: true,
        ..StartState::fresh(node(1))
    };
    let third = StartState {
        id: node(3),
        term: Term(4),
        log: terms(&[1, 4]),
        ..fresh.clone()
    };
    assert_eq!(scenario.config.nodes, NodeSet::first(3));
    assert_eq!(scenario.config.start, [first, fresh, third]);
}

#[test]
fn node_tables_override_fresh_servers() {
    let scenario = right(
        r#"
        title = "t"
        nodes = 4
        [[node]]
        id = "S2"
        log = [1, { term = 1, voters = ["S1", "S2"], outgoing = ["S3"], learners = ["S4"] }]
        sync = "80ms"
        pre_vote = true
        [[client]]
        name = "c1"
        latency = { S1 = "1ms", S4 = "40ms..50ms" }
        "#,
    );
    let set = |ids: &[u8]| ids.iter().copied().map(node).collect();
    let change = Configuration::of(set(&[1, 2]), set(&[3]), set(&[4]));
    let second = StartState {
        term: Term(1),
        log: vec![Term(1), Term(1)],
        configurations: vec![(LogIndex(2), change)],
        own: NodeChange {
            sync: Some(SpanRange::from_millis(80, 80)),
            pre_vote: Some(true),
            ..NodeChange::NONE
        },
        ..StartState::fresh(node(2))
    };
    let distance = |number, low, high| Distance {
        client: ClientId(0),
        node: node(number),
        latency: SpanRange::from_millis(low, high),
    };
    assert_eq!(scenario.config.nodes, NodeSet::first(4));
    assert_eq!(scenario.config.start, [second]);
    assert_eq!(
        scenario.config.distances,
        [distance(1, 1, 1), distance(4, 40, 50)]
    );
}

#[test]
fn numbers_clients_in_order_of_appearance() {
    let get = |client| format!("[[step]]\nget = {{ key = \"x\", client = \"{client}\" }}\n");
    let scenario = right(&format!(
        "title = \"t\"\n{}{}{}[[step]]\nexpect.read = {{ client = \"lee\", is = \"\" }}",
        get("ann"),
        get("c1"),
        get("ann"),
    ));
    assert_eq!(scenario.clients, ["c1", "ann", "lee"]);
    let clients: Vec<_> = scenario
        .steps
        .iter()
        .filter_map(|step| match &step.verb {
            Verb::Operation { client, .. } => Some(client.0),
            _ => None,
        })
        .collect();
    assert_eq!(clients, [1, 0, 1]);
}

/// The writer takes each key from the variant and field that the reader has filled.
#[test]
fn parses_every_verb_and_expectation() {
    let steps = r#"put = { key = "x", value = "1" }
        put = { key = "x", value = "1", client = "ann", node = "follower" }
        get = { key = "x", node = "S1" }
        delete = { key = "x" }
        cas = { key = "x", expect = "1", value = "2" }
        crash = ["S2", "S1", "leader", "follower"]
        restart = ["S1", "followers", "all"]
        pause = "followers"
        resume = "all"
        wipe = "S1"
        timeout = "S1"
        isolate = "leader"
        clock = { node = "S1", rate = 1.2 }
        partition = [["S1", "S2"], ["S3", "S4", "S5"]]
        partition = []
        cut = { from = "leader", to = "followers" }
        cut = { between = ["S1", "S2"] }
        heal = true
        heal = { between = ["S1", "S2"] }
        heal = { from = "S1", to = "S2" }
        drop = {}
        drop = { kind = "AppendEntries", from = "S1", to = "S2", nth = 2 }
        duplicate = { kind = "AppendEntries", from = "S1", to = "S2" }
        delay = { kind = "AppendEntries", from = "S1", to = "S2", by = "20ms" }
        deliver = { from = "leader", to = ["S1", "followers"], optional = true }
        network = { loss = 0.1 }
        link = { from = "S1", to = "S2", latency = "5ms..10ms", reorder = false }
        link = { between = ["S1", "S2"], duplicate = 0.5 }
        link = { from = "all", to = "all", reset = true }
        load = { clients = 2, rate = 100, keys = 7, writes = 0.25, until = "20s" }
        chaos = {}
        chaos = { seed = 7 }
        chaos = { until = "20s", seed = "18446744073709551615" }
        stop = "load"
        stop = "chaos"
        expect = { leader = "S3", term = { S1 = 3 }, commit = { S2 = 4, S1 = 5 } }
        expect = { leader = "leader", voted_for = { S1 = "S2", S3 = "none", S4 = "leader" } }
        expect = { leader = "some", log = { S1 = [1, 1, 2], S2 = [] }, snapshot = { S1 = 10 } }
        expect = { leader = "none", value = { S1 = { "x" = "1", "y" = "" }, all = { "x" = "1" } } }
        expect = { read = { client = "c1", is = "1" }, ops = { ok = 2, failed = 0, unknown = 1, pending = 3 } }
        expect = { ops = { ok = 2 }, agree = true, safe = true, violates = "election-safety" }"#;
    let kinds = MessageKind::ALL.map(|kind| format!("deliver = {{ kind = \"{kind}\" }}"));
    let roles = ExpectedRole::ALL
        .map(|role| format!("expect = {{ roles = {{ S1 = {:?} }} }}", role.name()));
    let others = kinds.iter().chain(&roles).map(String::as_str);
    for step in steps.lines().map(str::trim).chain(others) {
        assert_eq!(rewritten(step), step);
    }
}

#[test]
fn accepts_bare_groups_and_load_defaults() {
    let groups = rewritten(r#"partition = [["leader"], "followers"]"#);
    assert_eq!(groups, r#"partition = [["leader"], ["followers"]]"#);
    let load = "load = { clients = 3, rate = 50, keys = 5, writes = 0.5 }";
    assert_eq!(rewritten(load), "load = {}");
}

#[test]
fn expectation_keeps_item_order_and_lines() {
    let scenario = right(
        "title = \"t\"\n[[step]]\nat = \"1s\"\n[step.expect]\nsafe = true\n\nagree = true\nwithin = \"2s\"",
    );
    let expected = Expectation {
        items: vec![
            ExpectedFact {
                line: 5,
                fact: Fact::Safe,
            },
            ExpectedFact {
                line: 7,
                fact: Fact::Agree,
            },
        ],
        within: Some(Span::from_secs(2)),
        lasts: None,
    };
    assert_eq!(scenario.steps[0].verb, Verb::Expect(expected));
    assert_eq!(scenario.steps[0].line, 2);
}
