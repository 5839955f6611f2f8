//! Tests the exports of a run: JSON lines, and logs with vector clocks for ShiViz.

use std::collections::BTreeMap;

use flotilla_explain::Run;
use flotilla_explain::export::{Exporter, Format, log_line};
use flotilla_simulator::sim::{Happening, Leg, LegEnd, World};
use flotilla_text::i18n::Lang;
use proptest::prelude::*;
use serde_json::Value;
use test_support::{FOREVER, file, scenario, watch};

type Clock = BTreeMap<String, u64>;

/// The runs have every kind of happening, slow disks, losses, snapshots and changes of the members.
const RUNS: [&str; 5] = [
    "chaos",
    "chaos_pre_vote",
    "chaos_snapshots",
    "joint_consensus",
    "session_expires",
];

fn export(text: &str, seed: u64, format: Format) -> String {
    let (mut exporter, mut out) = (Exporter::new(format), String::new());
    exporter.begin(false, &mut out);
    watch(&mut Run::new(scenario(text), seed), FOREVER, |world| {
        exporter.event(world, &mut out);
    });
    out
}

#[test]
fn crashed_server_is_not_said_to_reject_a_write() {
    let text = r#"
        title = "A write to a crashed server"
        step = [{ at = "1s", crash = "S2" }, { request = { put = "y", value = "1", node = "S2" } }]
    "#;
    assert!(export(text, 1, Format::JsonLines).contains("fails, because S2 was down."));
}

#[test]
fn entry_of_an_expired_session_has_only_its_own_line() {
    let mut log = String::new();
    watch(&mut Run::of(file("session_expires")), FOREVER, |world| {
        log += &log_line(world, Lang::English);
    });

    assert!(log.contains("S1 applies entry 5"), "{log}");
    assert!(log.contains("S1 skips entry 6, because its client's session has expired."));
    assert!(!log.contains("S1 applies entry 6") && !log.contains("entry 6, a retry"));
}

#[test]
fn chosen_timeout_names_its_server_and_its_length() {
    let text = "title = 'T'\nnodes = 3\nuntil = '101ms'\nstep = [{ at = '100ms', timer = { node = 'S2', lasts = '120ms' } }]";
    let event: Value =
        serde_json::from_str(&export(text, 1, Format::JsonLines)).expect("one event");
    let happening = &event["happenings"][0];

    assert_eq!(event["nodes"][0], "S2");
    assert_eq!(happening["what"], "timer");
    assert_eq!(happening["lasts_us"], 120_000);
    assert!(export(text, 1, Format::ShiViz).contains("S2 now has 20 ms left, of 120 ms in all"));
}

#[test]
fn clients_and_timers_have_words_and_exports() {
    let text = r#"
        title = "Clients and a timer"
        until = "6s"
        step = [
            { at = "1ms", timeout = "S1" },
            { at = "100ms", timer = { node = "S2", lasts = "900ms" } },
            { lose_reply = "S2" },
            { request = { put = "x", value = "1", beside = "S2" } },
            { at = "1s", request = { put = "x", value = "2", beside = "S2" } },
            { isolate = "S2" },
            { request = { put = "x", value = "3", beside = "S2" } },
            { at = "2s", request = { get = "x", beside = "S3" } },
            { crash = "S1" },
        ]
    "#;
    let mut exporter = Exporter::new(Format::JsonLines);
    let mut lines = String::new();
    watch(&mut Run::new(scenario(text), 1), FOREVER, |world| {
        if matches!(
            world.happenings().last(),
            Some(Happening::Client(_) | Happening::WillLoseReply(_) | Happening::TimeoutChosen(..))
        ) {
            let line = log_line(world, Lang::English);
            assert!(line.contains(": "), "{line}{:?}", world.happenings());
            exporter.event(world, &mut lines);
        }
    });

    for what in [
        "timer",
        "lose-reply",
        "lost-for-client",
        "connects-in-vain",
        "unreachable",
    ] {
        assert!(lines.contains(&format!(r#""what":"{what}""#)), "{what}");
    }
}

#[test]
fn export_matches_recorded_file() {
    let small = include_str!("../../../../tests/data/exports/small.toml");
    for (format, name, kept) in [
        (
            Format::JsonLines,
            "jsonl",
            include_str!("../../../../tests/data/exports/small.jsonl"),
        ),
        (
            Format::ShiViz,
            "shiviz",
            include_str!("../../../../tests/data/exports/small.shiviz"),
        ),
    ] {
        let now = export(small, 1, format);
        assert_eq!(now, export(small, 1, format), "two runs, the same bytes");
        if std::env::var_os("UPDATE_EXPORTS").is_some() {
            std::fs::write(format!("../../tests/data/exports/small.{name}"), &now)
                .expect("it can be written");
        } else {
            assert_eq!(now, kept, "UPDATE_EXPORTS=1 writes it anew");
        }
    }
}

/// The name of a leg's end in the log.
fn host(end: LegEnd, leg: &Leg, world: &World) -> String {
    match end {
        LegEnd::Node(node) => node.to_string(),
        LegEnd::Proxy => "proxy".into(),
        LegEnd::Client => {
            let record = &world.operations()[leg.operation as usize - 1];
            let client = world.client(record.client).expect("it has asked");
            client.name().to_string()
        }
    }
}

/// The strict order of vector clocks.
fn is_before(one: &Clock, other: &Clock) -> bool {
    one != other
        && one
            .iter()
            .all(|(host, events)| other.get(host) >= Some(events))
}

/// The latest clock of each host, and the clock that each message in flight was sent with.
#[derive(Default)]
struct LogReader {
    clocks: BTreeMap<String, Clock>,
    messages: BTreeMap<u64, Clock>,
    legs: BTreeMap<u64, Clock>,
    receipts: u64,
}

impl LogReader {
    /// Reads and checks the lines of one event, and returns the clocks by host.
    fn read(&mut self, lines: &str) -> BTreeMap<String, Clock> {
        let mut told = BTreeMap::new();
        let lines: Vec<&str> = lines.lines().collect();
        for pair in lines.chunks(2) {
            assert!(
                !pair[1].is_empty() && !pair[1].starts_with(" ("),
                "{pair:?}"
            );
            let (host, clock) = pair[0].split_once(' ').expect("a host and its clock");
            let clock: Clock = serde_json::from_str(clock).expect("a clock is an object");
            let before = self
                .clocks
                .insert(host.into(), clock.clone())
                .unwrap_or_default();
            assert_eq!(clock[host], before.get(host).unwrap_or(&0) + 1, "{pair:?}");
            assert!(is_before(&before, &clock), "{before:?} {pair:?}");
            for (other, events) in &clock {
                assert!(*events <= self.clocks[other][other], "{other} in {pair:?}");
            }
            assert!(
                told.insert(host.into(), clock).is_none(),
                "once an event: {pair:?}"
            );
        }
        told
    }

    /// Checks that the clock of each receipt comes after that of the sending.
    fn check(&mut self, world: &World, told: &BTreeMap<String, Clock>) {
        for happening in world.happenings() {
            match happening {
                Happening::Sent(head) | Happening::Duplicated(head) => {
                    self.messages
                        .insert(head.id, told[&head.from.to_string()].clone());
                }
                Happening::Delivered(head) => {
                    let sent = self.messages.remove(&head.id).expect("it was sent");
                    assert!(is_before(&sent, &told[&head.to.to_string()]), "{head:?}");
                    self.receipts += 1;
                }
                _ => {}
            }
        }
        for leg in world.ended_legs() {
            let sent = self.legs.remove(&leg.id).expect("it began");
            let is_lost = match leg.to {
                LegEnd::Node(node) => world.server(node).is_some_and(|server| !server.is_up()),
                LegEnd::Client | LegEnd::Proxy => false,
            };
            if !is_lost {
                let received = &told[&host(leg.to, leg, world)];
                assert!(is_before(&sent, received), "{leg:?}");
                self.receipts += 1;
            }
        }
        for leg in world.departed_legs() {
            let sent = told[&host(leg.from, leg, world)].clone();
            self.legs.insert(leg.id, sent);
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(8) })]
    #[test]
    fn vector_clocks_order_send_before_receive(
        run in 0..RUNS.len(),
        seed: u64,
    ) {
        let mut exporter = Exporter::new(Format::ShiViz);
        let mut heard = LogReader::default();
        watch(&mut Run::new(file(RUNS[run]), seed), FOREVER, |world| {
            let mut lines = String::new();
            exporter.event(world, &mut lines);
            let told = heard.read(&lines);
            heard.check(world, &told);
        });
        prop_assert!(heard.receipts > 100);
    }

    #[test]
    fn each_event_is_one_json_line(run in 0..RUNS.len(), seed: u64) {
        let mut exporter = Exporter::new(Format::JsonLines);
        watch(&mut Run::new(file(RUNS[run]), seed), FOREVER, |world| {
            let mut line = String::new();
            exporter.event(world, &mut line);
            assert_eq!(line.find('\n'), Some(line.len() - 1));
            let event: Value = serde_json::from_str(&line).expect("JSON");
            assert_eq!(event["event"], world.events());
            assert_eq!(event["at_us"], world.now().0);
            assert_eq!(event["cause"], world.cause().0);
            let happenings = event["happenings"].as_array().expect("an array");
            assert_eq!(happenings.len(), world.happenings().len());
        });
    }
}

/// Names and values that would break a line, a string or a host's name.
const HOSTILE: &str = r#"
title = "Hostile"
until = "1s"
[[step]]
at = "300ms"
put = { key = "a\nb", value = "\"}\u2028\\{\u001b", client = "c 1" }
[[step]]
put = { key = "x", value = "1", client = "S1" }
[[step]]
put = { key = "x", value = "1", client = "proxy" }
[[step]]
put = { key = "x", value = "1", client = "c%00201" }
[[step]]
put = { key = "x", value = "1", client = "\" {\"S1\":9}\n" }
"#;

#[test]
fn exports_escape_client_text() {
    let log = export(HOSTILE, 1, Format::ShiViz);
    let (header, events) = log.split_once("\n\n").expect("a header of two lines");
    assert_eq!(header, r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)");
    let mut heard = LogReader::default();
    let lines: Vec<&str> = events.lines().collect();
    for pair in lines.chunks(2) {
        heard.read(&pair.join("\n"));
    }
    let hosts: Vec<&str> = heard.clocks.keys().map(String::as_str).collect();
    let expected = [
        "%000022%000020%00007b%000022S1%000022%00003a9%00007d%00000a",
        "%0000531",
        "%000070roxy",
        "S1",
        "S2",
        "S3",
        "S4",
        "S5",
        "c%0000201",
        "c%00002500201",
        "proxy",
    ];
    assert_eq!(hosts, expected);
    for line in export(HOSTILE, 1, Format::JsonLines).lines() {
        serde_json::from_str::<Value>(line).expect("JSON");
    }
}

#[test]
fn consecutive_runs_are_separated() {
    let small = scenario(include_str!("../../../../tests/data/exports/small.toml"));
    let mut exporter = Exporter::new(Format::ShiViz);
    let mut log = String::new();
    exporter.begin(true, &mut log);
    for seed in [1, 2] {
        exporter.begin_run(&small.title, seed, &mut log);
        let mut run = Run::new(small.clone(), seed);
        watch(&mut run, FOREVER, |world| exporter.event(world, &mut log));
    }
    let mut lines = log.lines().skip(1);
    assert_eq!(lines.next(), Some("^=== (?<trace>.*) ===$"));
    let heads = lines.clone().filter(|line| line.starts_with("==="));
    assert_eq!(
        heads.collect::<Vec<_>>(),
        [1, 2].map(|seed| format!("=== {}, seed {seed} ===", small.title))
    );
    let begin = lines.filter(|&line| line == "S1 {\"S1\":1}");
    assert_eq!(begin.count(), 2, "clocks begin anew");
}

#[test]
fn title_cannot_hide_start_of_run() {
    let mut log = String::new();
    Exporter::new(Format::ShiViz).begin_run("one\u{2028}two\u{2029}three", 7, &mut log);
    assert_eq!(log, "=== one\\u{2028}two\\u{2029}three, seed 7 ===\n");
}
