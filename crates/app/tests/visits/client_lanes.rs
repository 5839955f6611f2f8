//! The lab's clients in *Messages* and *Clients*.

use flotilla_app::diagram::history::HistoryLayout;
use flotilla_app::diagram::lanes::{LaneOrder, LaneOwner};
use flotilla_app::diagram::order::HistoryEvidence;
use flotilla_app::diagram::sequence::Sequence;
use flotilla_raft::Time;
use flotilla_simulator::sim::{Host, LossCause};
use flotilla_text::i18n::Lang;
use flotilla_timeline::spacetime::{DiagramContent, DiagramLine, LineEnd};
use test_support::{at_millis, s};

use crate::browser::project_file;
use crate::deeds::messages;
use crate::diagrams::played;

fn example(name: &str) -> String {
    project_file(&format!("examples/scenarios/client_{name}.toml"))
}

fn labels(sequence: &Sequence) -> Vec<&str> {
    let deeds = sequence.notes.deeds.iter();
    deeds
        .filter(|deed| matches!(deed.host, Host::Client(_)))
        .map(|deed| &*deed.label.text)
        .collect()
}

fn arrows(sequence: &Sequence) -> impl Iterator<Item = &DiagramLine> {
    let lines = sequence
        .notes
        .news
        .iter()
        .map(|&line| &sequence.events.lines()[line]);
    lines.filter(|line| matches!(line.cargo, DiagramContent::Operation { .. }))
}

#[test]
fn each_client_has_a_lane_under_its_server_and_a_row() {
    let timeline = played(&example("writes_in_the_minority"));
    let lanes = LaneOrder::of(timeline.branch()).0;
    let places = Vec::from_iter(lanes.iter().map(|lane| lane.place()));
    assert_eq!(places, [1, 1, 2, 3, 3, 4, 5].map(|number| Some(s(number))));

    let evidence = HistoryEvidence::of(timeline.run());
    let layout = HistoryLayout::new(&timeline, &evidence, Time::ZERO, "", Lang::English);
    let senders = timeline
        .branch()
        .lab_senders()
        .map(|sender| Some(sender.id));
    assert_eq!(layout.rows, Vec::from_iter(senders));
}

#[test]
fn proxy_that_passes_a_read_on_has_a_lane() {
    let timeline = played("title = \"T\"\nstep = [{ request = { get = \"x\" } }]");
    assert!(
        LaneOrder::of(timeline.branch())
            .0
            .contains(&LaneOwner::Proxy)
    );
}

#[test]
fn lane_tells_the_search() {
    let sequence = messages(&example("finds_the_leader"));
    let labels = labels(&sequence);
    assert_eq!(
        labels[2..5],
        ["write x=1", "S1 is down", "ignores the hint to S1"]
    );
    assert_eq!(labels.last(), Some(&"✓ write x=1"));
}

#[test]
fn lost_reply_ends_in_a_cross() {
    let sequence = messages(&example("loses_a_reply"));
    let lost = arrows(&sequence)
        .filter(|line| matches!(line.end, LineEnd::Lost(_, Some(LossCause::Dropped))));
    assert_eq!(lost.count(), 1);
    assert_eq!(
        labels(&sequence).last(),
        Some(&"✓ write x=1: already saved")
    );
}

#[test]
fn repeated_rounds_are_folded_until_one_brings_news() {
    let sequence = messages(
        r#"title = "T"
        nodes = 3
        until = "12s"
        step = [
          { timeout = "S1" },
          { at = "100ms", isolate = "S3" },
          { request = { put = "x", value = "1", beside = "S3" } },
          { request = { put = "x", value = "2", beside = "S3" } },
          { at = "8s", heal = true },
        ]"#,
    );
    let labels = labels(&sequence);
    let count = |text| labels.iter().filter(|&&label| label == text).count();
    assert_eq!(
        [count("cannot reach S1"), count("✓ write x=2")],
        [1, 1],
        "{labels:?}"
    );
    assert!((1..=2).contains(&count("keeps trying")), "{labels:?}");
    assert!(
        arrows(&sequence).any(|line| matches!(line.end, LineEnd::Lost(_, Some(LossCause::Cut))))
    );

    let hopeless = at_millis(2_000)..at_millis(8_000);
    assert!(arrows(&sequence).all(|line| !hopeless.contains(&line.sent)));
    for deed in &sequence.notes.deeds {
        if ["appends", "is not the leader"].contains(&&*deed.label.text) {
            assert!(arrows(&sequence).any(|line| line.end == LineEnd::Received(deed.point)));
        }
    }
}
