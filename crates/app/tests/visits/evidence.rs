//! *Clients* shows why a history is linearizable or not, and *Metrics* shows who was the leader.

use flotilla_app::diagram::history::HistoryLayout;
use flotilla_app::diagram::lettering::Emphasis;
use flotilla_app::diagram::order::HistoryEvidence;
use flotilla_app::diagram::rows::client_rows;
use flotilla_app::session::view::LeaderPeriod;
use flotilla_raft::Time;
use flotilla_text::i18n::Lang;
use flotilla_timeline::MarkKind;
use test_support::{at_millis, s};

use crate::diagrams::played;

const TWO_WITNESSES: &str = include_str!("../../../../tests/data/why/two-witnesses.toml");
const OPPOSITE_ORDERS: &str = include_str!("../../../../tests/data/why/opposite-orders.toml");
const REPEATED_VALUE: &str = include_str!("../../../../tests/data/why/repeated-value.toml");

fn laid_out(scenario: &str) -> (HistoryEvidence, HistoryLayout) {
    let timeline = played(scenario);
    let evidence = HistoryEvidence::of(timeline.run());
    let layout = HistoryLayout::new(&timeline, &evidence, Time::ZERO, "", Lang::English);
    (evidence, layout)
}

#[test]
fn two_arrows_order_two_values_both_ways() {
    let (evidence, layout) = laid_out(TWO_WITNESSES);
    let arrows = evidence.arrows(Lang::English);
    let told = Vec::from_iter(
        arrows
            .iter()
            .map(|arrow| (arrow.from, arrow.to, &*arrow.label.text)),
    );
    assert_eq!(
        told,
        [(Some(1), 4, "1 before 2"), (Some(4), 5, "2 before 1")]
    );

    for arrow in arrows {
        let before = layout.bar(arrow.to - 1).unwrap();
        assert!(before.x.end + arrow.room() <= layout.bar(arrow.to).unwrap().x.start);
    }
}

#[test]
fn one_of_two_witnesses_is_framed_and_no_framed_reply_is_green() {
    let (evidence, layout) = laid_out(REPEATED_VALUE);
    assert_eq!(evidence.framed(), [1, 2, 5, 6]);

    let green = layout
        .bars
        .iter()
        .filter(|bar| bar.outcome.emphasis == Emphasis::Success);
    assert_eq!(Vec::from_iter(green.map(|bar| bar.number)), [4]);
}

#[test]
fn write_behind_a_framed_read_is_named() {
    let timeline = played(
        r#"title = "T"
        until = "700ms"
        raft = { reads = "local" }
        network = { latency = "2ms" }
        client = [{ name = "slow", latency = { S1 = "100ms", S5 = "100ms" } }, { name = "b", latency = { S1 = "20ms" } }]
        step = [
          { at = "10ms", timeout = "S1" },
          { at = "11ms", manual_timeouts = true },
          { at = "60ms", put = { key = "x", value = "4", client = "b", node = "S1" } },
          { at = "150ms", cas = { key = "x", expect = "4", value = "2", client = "slow", node = "S1" } },
          { at = "305ms", isolate = "S5" },
          { at = "306ms", put = { key = "x", value = "0", client = "b", node = "S1" } },
          { at = "400ms", get = { key = "x", client = "slow", node = "S5" } },
        ]"#,
    );
    let run = timeline.run();
    assert_eq!(
        HistoryEvidence::of(run).explanations(run.world(), Lang::English),
        ["“read x → 2” has its value from “x=2 if it is 4”."]
    );
}

#[test]
fn long_value_is_cut() {
    let value = "v".repeat(300);
    let (_, layout) = laid_out(&format!(
        "title = 'T'\nstep = [{{ at = '1s', put = {{ key = 'x', value = '{value}' }} }}]"
    ));
    assert!(layout.axis.width() < 600.0, "{}", layout.axis.width());
}

#[test]
fn framed_operations_get_the_first_rows() {
    let (evidence, layout) = laid_out(OPPOSITE_ORDERS);
    assert_eq!(
        Vec::from_iter(layout.bars.iter().map(|bar| bar.row)),
        [2, 3, 0, 1, 0, 1]
    );

    let timeline = played(OPPOSITE_ORDERS);
    let world = timeline.run().world();
    let names = client_rows(&evidence, world)
        .into_iter()
        .map(|id| &**world.client(id).unwrap().name());
    assert_eq!(Vec::from_iter(names), ["c1", "c2", "w1", "w2"]);
}

#[test]
fn abandoned_writes_leave_the_first_row_to_numbered_operations() {
    let (_, layout) = laid_out(
        r#"title = "T"
        nodes = 3
        until = "1500ms"
        step = [
          { at = "10ms", timeout = "S1" },
          { at = "200ms", isolate = "S1" },
          { at = "210ms", request = { put = "x", value = "1" } },
          { at = "220ms", request = { put = "x", value = "2" } },
          { at = "230ms", request = { put = "x", value = "3" } },
          { at = "240ms", request = { put = "x", value = "4" } },
          { at = "800ms", heal = true },
          { at = "1000ms", request = { put = "x", value = "5" } },
          { at = "1200ms", request = { get = "x" } },
        ]"#,
    );
    let numbered = layout.bars.iter().filter(|bar| bar.point.is_some());
    assert_eq!(Vec::from_iter(numbered.map(|bar| bar.row)), [0, 0]);
}

#[test]
fn point_of_an_unknown_write_stands_at_its_commit() {
    let (evidence, layout) = laid_out(
        r#"title = "T"
        nodes = 3
        until = "1000ms"
        proxy = { retries = 0, timeout = "200ms" }
        step = [
          { at = "10ms", timeout = "S1" },
          { at = "200ms", crash = ["S2", "S3"] },
          { at = "250ms", put = { client = "c1", key = "x", value = "1" } },
          { at = "600ms", restart = "all" },
          { at = "850ms", get = { client = "c1", key = "y" } },
          { at = "900ms", get = { client = "c1", key = "x" } },
        ]"#,
    );
    assert_eq!(evidence.order(), [1, 2, 3]);

    let (_, x) = layout.bar(1).unwrap().point.unwrap();
    assert!((at_millis(600)..at_millis(850)).contains(&layout.axis.time(x)));
}

#[test]
fn leader_is_plotted_from_its_victory_to_its_crash() {
    let timeline = played(
        r#"title = "T"
        until = "250ms"
        step = [{ timeout = "S1" }, { at = "150ms", pause = "S1" }, { at = "184ms", crash = "S1" }]"#,
    );
    let branch = timeline.branch();
    let victory = branch
        .marks()
        .iter()
        .find(|mark| mark.kind == MarkKind::Leader)
        .unwrap();

    let periods = LeaderPeriod::all(branch).unwrap().into_iter();
    assert_eq!(
        Vec::from_iter(periods.map(|period| (period.leader, period.times))),
        [(s(1), victory.at..at_millis(184))]
    );
}
