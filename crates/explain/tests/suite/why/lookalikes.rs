//! Two leaders of one term can append different entries at one index. These lookalikes are no copies of each other.

use flotilla_explain::facts::EntryStanding;
use flotilla_explain::facts::marks::differing;
use flotilla_explain::{Explained, Run};
use flotilla_raft::Span;
use flotilla_simulator::check::Property;
use test_support::s;

use super::{at_millis, entry, steps, told};

/// From 200 ms on, S1 and S5 both lead term 1, and S1 is isolated.
fn with_two_leaders(settings: &str, later_steps: &[&str]) -> Run {
    steps(&format!(
        "until = '10s'\nraft = {{ mutant = 'vote-many-times', no_op = false{settings} }}\n\
         step = [{{ manual_timeouts = true }}, {{ isolate = 'S5' }}, {{ at = '10ms', timeout = 'S1' }}, \
         {{ at = '100ms', heal = true }}, {{ isolate = 'S1' }}, {{ timeout = 'S5' }}, {}]",
        later_steps.join(", ")
    ))
}

const P_TO_S1: &str = "{ after = '100ms', request = { put = 'p', value = '7', node = 'S1' } }";
const Q_TO_S5: &str = "{ after = '100ms', request = { put = 'q', value = '8', node = 'S5' } }";

fn many_writes_to_s5() -> String {
    let write = "{ after = '30ms', put = { key = 'r', value = '9', node = 'S5' } }";
    [write; 200].join(", ")
}

#[track_caller]
fn assert_p_is_superseded(run: &Run, request: u64) {
    assert!(run.witness().committed_index().0 > 200);
    let said = told(run, entry(s(1), 1));
    assert!(
        said.starts_with("Another entry from the same term 1"),
        "{said}"
    );
    let isolated = run.world().server(s(1)).unwrap();
    assert_eq!(differing(run.world(), run.witness(), isolated), 1..2);
    let standing = run.request_standing(request).unwrap().entry;
    assert!(
        matches!(standing, EntryStanding::Superseded(_)),
        "{standing:?}"
    );
}

#[test]
fn lookalike_stays_uncommitted_after_many_commits() {
    let mut run = with_two_leaders("", &[P_TO_S1, Q_TO_S5, &many_writes_to_s5()]);
    run.run_to(at_millis(7_000));
    assert_p_is_superseded(&run, 1);
}

#[test]
fn lookalike_of_an_entry_in_a_snapshot_is_uncommitted() {
    let later_steps = [Q_TO_S5, &many_writes_to_s5(), P_TO_S1];
    let mut run = with_two_leaders(", snapshot_after = 5", &later_steps);
    run.run_to(at_millis(7_000));
    assert_p_is_superseded(&run, 202);
}

#[test]
fn violation_names_no_lookalike_as_a_keeper() {
    let wipes = "{ at = '1s', crash = ['S2', 'S3', 'S4'] }, { wipe = 'S2' }, { wipe = 'S3' }, { wipe = 'S4' }";
    let mut run = with_two_leaders("", &[P_TO_S1, Q_TO_S5, wipes]);
    run.run_to(at_millis(1_100));

    let mut violations = run.monitor().violations().iter();
    let lost = violations.find(|violation| violation.property == Property::CommitStability);
    let said = lost.unwrap().detail.to_string();
    assert!(said.contains("only one server (S5)"), "{said}");
}

#[test]
fn declaring_a_lookalike_is_not_knowing_of_the_commit() {
    // S2 and S3 store p=7, but S1 gets no reply. They keep it when S5 sends q=8.
    let only_out = "{ at = '200ms', partition = [['S1', 'S2', 'S3'], ['S4', 'S5']] }, \
                    { heal = { between = ['S1', 'S2'] } }, { heal = { between = ['S1', 'S3'] } }, \
                    { cut = { from = ['S2', 'S3'], to = 'S1' } }";
    let to_s5 = "{ at = '500ms', heal = true }, { isolate = 'S1' }";
    let mut run = with_two_leaders("", &[only_out, P_TO_S1, to_s5, Q_TO_S5]);
    while run.witness().last_committed().is_none() {
        run.run_to(run.world().now() + Span::from_millis(1));
    }

    let said = told(&run, entry(s(1), 1));
    assert!(
        said.starts_with("This entry is committed, but no server knows that yet"),
        "{said}"
    );
}
