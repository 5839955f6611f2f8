//! *Messages*, the line under the logs and *Why?* agree on what a server did.

use std::fs;

use flotilla_app::diagram::banners::banners;
use flotilla_app::diagram::lanes::{LaneOrder, LaneOwner};
use flotilla_app::diagram::sequence::Sequence;
use flotilla_app::session::act::Act;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::{DecisionAct, DecisionView};
use flotilla_decision::Decisions;
use flotilla_explain::state::Subject;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{LogIndex, Time};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::{Happening, Host, Server};
use flotilla_text::i18n::Lang;
use flotilla_timeline::spacetime::{LineEnd, SpaceTime};
use test_support::{FOREVER, s};

use crate::browser::{Tab, project_file};
use crate::diagrams::played;

/// S1 loses an entry to a later leader, and S3 misses some.
const EVENTFUL: &str = r#"title = "T"
    until = "900ms"
    step = [
      { at = "10ms", timeout = "S1" },
      { at = "100ms", request = { get = "x" } },
      { at = "150ms", isolate = "S3" },
      { request = { put = "x", value = "0" } },
      { at = "200ms", partition = [["S1"], ["S2", "S3", "S4", "S5"]] },
      { request = { put = "x", value = "1" } },
      { timeout = "S2" },
      { at = "400ms", request = { put = "y", value = "2" } },
      { at = "600ms", heal = true },
    ]"#;

/// As the page replays it.
pub fn messages(scenario: &str) -> Sequence {
    let timeline = played(scenario);
    let events = SpaceTime::from(timeline.branch(), Time::ZERO).skipping_routine();
    let mut sequence = Sequence::new(events, &ServerNames::Ids, Lang::English);
    sequence.work(timeline.branch(), FOREVER, usize::MAX);
    sequence
}

fn labels(sequence: &Sequence) -> Vec<&str> {
    sequence
        .notes
        .deeds
        .iter()
        .map(|deed| &*deed.label.text)
        .collect()
}

fn assert_changes_are_drawn(scenario: &str) {
    let Sequence { events, notes } = messages(scenario);
    let state = |server: &Server| {
        (
            server.hard_state(),
            server.log().last_index(),
            server.log().last_term(),
            server.commit_index(),
        )
    };

    let mut run = Run::of(test_support::scenario(scenario));
    loop {
        let before = Vec::from_iter(
            run.world()
                .servers()
                .iter()
                .map(|server| (server.id(), state(server))),
        );
        if run.advance(FOREVER) == Advance::Idle {
            return;
        }

        let world = run.world();
        for (id, old) in before {
            if old == state(world.server(id).unwrap()) {
                continue;
            }
            let place = format!("{}: {id} at {}", run.scenario().title, world.now());
            let deed = notes.deeds.iter().find(|deed| {
                deed.host == Host::Node(id) && events.points()[deed.point].event == world.events()
            });
            let end = LineEnd::Received(deed.expect(&place).point);
            let has_arrow = notes
                .news
                .iter()
                .any(|&line| events.lines()[line].end == end);
            assert!(
                has_arrow || !matches!(world.happenings()[0], Happening::Delivered(_)),
                "{place}"
            );
        }
    }
}

#[test]
fn each_change_of_a_server_has_its_label_and_its_arrow() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples/wrong-rules");
    for file in fs::read_dir(folder).unwrap() {
        assert_changes_are_drawn(&fs::read_to_string(file.unwrap().path()).unwrap());
    }
}

#[test]
fn log_that_is_too_short_does_not_differ() {
    let mut sequence = messages(EVENTFUL);
    sequence
        .notes
        .deeds
        .retain(|deed| deed.host == Host::Node(s(3)));
    assert!(labels(&sequence).contains(&"rejects: log too short"));
    assert!(!labels(&sequence).contains(&"rejects: logs differ"));
}

#[test]
fn heartbeat_that_deletes_does_not_overwrite() {
    let scenario = project_file("examples/wrong-rules/truncate-on-heartbeat.toml");
    assert!(labels(&messages(&scenario)).contains(&"deletes entries"));

    let decision = Decisions::after(Run::of(test_support::scenario(&scenario)), 200, FOREVER)
        .find(|decision| decision.deviation().is_some())
        .unwrap();
    assert_eq!(
        decision.summary().get(Lang::English),
        "S2 deletes entries, because a rule is changed."
    );
    assert_eq!(
        decision.mark.unwrap().say(Lang::English),
        "S2 compares the terms of entry 1: 1 = 1. It deletes entries."
    );
}

#[test]
fn mismatch_that_deletes_does_not_overwrite() {
    let scenario = r#"title = "T"
        nodes = 3
        until = "200ms"
        raft = { mutant = "mismatch-deletes-entries" }
        node = [{ id = "S1", term = 3, log = [1, 3] }, { id = "S2", term = 3, log = [1, 2] }, { id = "S3", term = 3, log = [1, 3] }]
        step = [{ timeout = "S1" }]"#;
    let sequence = messages(scenario);
    assert!(labels(&sequence).contains(&"rejects: logs differ, deletes entries"));

    let log = String::from_iter(sequence.events.points().iter().map(|point| &*point.text));
    assert_eq!(log.matches("S2 deletes").count(), 1, "{log}");

    let deleted = played(&scenario.replace("200ms", "45ms"));
    let story = deleted.run().story_text(Lang::English);
    let answer = deleted.run().answer(Subject::Entry {
        node: s(2),
        index: LogIndex(2),
    });
    let click = String::from_iter(
        answer
            .reasons
            .iter()
            .map(|reason| reason.say(Lang::English)),
    );
    for text in [log, story, click] {
        assert!(
            text.contains(" delete") && !text.contains("overwr"),
            "{text}"
        );
    }
}

#[test]
fn skipping_quiet_stretches_loses_no_label() {
    let scenario = EVENTFUL.replace("900ms", "60s").replace("600ms", "30s");
    let timeline = played(&scenario);
    let events = SpaceTime::from(timeline.branch(), Time::ZERO);
    let mut complete = Sequence::new(events, &ServerNames::Ids, Lang::English);
    complete.work(timeline.branch(), FOREVER, usize::MAX);

    let skipping = messages(&scenario);
    assert!(skipping.events.points().len() < complete.events.points().len());
    assert_eq!(labels(&skipping), labels(&complete));
}

#[test]
fn caption_leaves_the_sending_to_the_arrows() {
    let sequence = messages(EVENTFUL);
    for deed in &sequence.notes.deeds {
        let text = sequence.point_text(deed.point);
        assert!(
            !text.is_empty() && text.matches(" sends ").count() <= 1,
            "{text}"
        );
    }
}

#[test]
fn every_arrow_joins_two_lanes() {
    for step in [
        r#"request = { put = "x", value = "1" }"#,
        r#"request = { get = "x" }"#,
        r#"request = { get = "x", node = "S1" }"#,
    ] {
        let scenario = format!("title = 'T'\nuntil = '2s'\nstep = [{{ at = '1s', {step} }}]");
        let lanes = LaneOrder::of(played(&scenario).branch());
        for line in messages(&scenario).events.lines() {
            assert!(
                lanes.row(line.from).max(lanes.row(line.to)) < lanes.0.len(),
                "{line:?}"
            );
            assert!(
                !line.text.contains("Proxy") || lanes.0.contains(&LaneOwner::Proxy),
                "{line:?}"
            );
        }
    }
}

#[test]
fn banners_name_servers_instead_of_roles() {
    let timeline = played(
        r#"title = "T"
        nodes = 3
        until = "600ms"
        step = [
          { timeout = "S2" },
          { at = "100ms", partition = [["leader"], ["followers"]] },
          { at = "101ms", heal = true },
          { at = "150ms", cut = { from = "leader", to = "follower" } },
          { at = "151ms", heal = true },
          { at = "200ms", transfer = "follower" },
          { at = "500ms", remove = "leader" },
        ]"#,
    );
    let banners = banners(timeline.branch(), Time::ZERO..=FOREVER, &[], Lang::English);
    for (index, names) in [(1, "S2 | S1, S3"), (3, "S2 → S1"), (5, "S1"), (6, "S1")] {
        assert!(banners[index].label.text.contains(names), "{banners:?}");
    }
}

#[test]
fn banners_name_the_client_and_its_write() {
    let timeline = played(
        r#"title = "T"
        until = "600ms"
        step = [
          { timeout = "S1" },
          { at = "100ms", lose_reply = "S1" },
          { request = { put = "x", value = "1", beside = "S1" } },
          { at = "400ms", retry = 1 },
        ]"#,
    );
    let banners = banners(timeline.branch(), Time::ZERO..=FOREVER, &[], Lang::English);
    let labels = Vec::from_iter(banners.iter().map(|banner| &banner.label.text[..]));
    assert_eq!(
        labels[1..],
        ["lose the next reply to client A", "retry x=1 as client A"]
    );
}

#[test]
fn why_explains_the_clicked_label() {
    let Sequence { events, notes } = messages(EVENTFUL);
    let mut tab = Tab::new();
    tab.drop_file("run.toml", EVENTFUL);
    tab.run_for(900);

    for deed in &notes.deeds {
        let Host::Node(server) = deed.host else {
            continue;
        };
        let event = events.points()[deed.point].event;
        tab.act(Act::Decide(DecisionAct::Visit(event, deed.host)));
        let why = tab.app.session().why_of_click().unwrap();
        tab.act(Act::Why(why));

        let session = tab.app.session();
        let DecisionView::Card {
            decision: Some(decision),
            ..
        } = session.decision_view()
        else {
            panic!("no decision for {}", deed.label.text);
        };
        assert_eq!((decision.server, decision.event), (server, event));

        let words = match session.answer(&session.view().narration) {
            Some((asked, answer)) => {
                assert_eq!(asked.event, event);
                assert!(!answer.reasons.is_empty(), "{asked:?}");
                asked.question.to_string()
            }
            None => decision.summary().get(Lang::English),
        };
        let expected = match deed.label.text.rsplit(", ").next().unwrap() {
            "times out" => "ask for votes",
            "votes" => "vote for",
            "wins" => "win",
            "appends" => "append",
            "stores" => "accept the entries",
            "applies" => "learn of the commit",
            "overwrites" => "overwrite",
            "steps down" => "step down",
            "rejects: old term" => "does not accept",
            label if label.starts_with("rejects") => "reject",
            label if label.starts_with("refuses") => "refuse",
            "adopts the term" => "term",
            "follows" => "leader",
            "confirms the read" => {
                assert_eq!(decision.answer_to(None), None);
                "read"
            }
            label if label.starts_with("commits") => "commit entry",
            label => panic!("{label}: {words}"),
        };
        assert!(words.contains(expected), "{}: {words}", deed.label.text);
    }
}

#[test]
fn entry_is_not_caused_by_another_write_at_its_index() {
    let timeline = played(
        &EVENTFUL
            .replace("900ms", "599ms")
            .replace("{ at = \"600ms\", heal = true },", ""),
    );
    let run = timeline.run();
    let causes = |node| {
        let answer = run.answer(Subject::Entry {
            node,
            index: LogIndex(3),
        });
        String::from_iter(
            answer
                .causes
                .iter()
                .map(|cause| cause.say(run.scenario(), Lang::English)),
        )
    };
    assert!(causes(s(1)).contains("x=1"));
    assert!(!causes(s(2)).contains("x=1"));
}
