//! Tests that explanations claim only what they know, and name what keeps a cluster from settling.

use flotilla_explain::state::Subject;
use flotilla_explain::{Explained, Run};
use test_support::{at_millis, s};

use super::{entry, steps, told};

const SEEDS: u64 = 20;
const CUT_OFF_WRITE: &str = "{ at = '10ms', timeout = 'S1' }, { at = '1s', isolate = 'S1' }, \
                             { put = { key = 'x', value = '1', client = 'c2', node = 'S1' } }";

fn three_servers(text: &str, millis: u64) -> Run {
    let mut run = steps(&format!("nodes = 3\nuntil = '10s'\n{text}"));
    run.run_to(at_millis(millis));
    run
}

#[track_caller]
fn assert_says(said: &str, part: &str) {
    assert!(said.contains(part), "{part:?} is not in {said:?}");
}

#[test]
fn no_forecast_without_guarantees() {
    let wipe = "{ at = '2400ms', crash = 'S3' }, { wipe = 'S3' }";
    for (text, reason) in [
        (
            format!("raft.mutant = 'forget-vote'\nstep = [{CUT_OFF_WRITE}]"),
            "because a rule of Raft is changed",
        ),
        (
            format!("step = [{CUT_OFF_WRITE}, {wipe}]"),
            "Flotilla makes no forecast, because ",
        ),
    ] {
        let run = three_servers(&text, 2_500);
        let said = told(&run, entry(s(1), 2));
        assert_says(&said, " was declared committed at the same index (§5.3). ");
        assert_says(&said, reason);
        for said in [said, told(&run, Subject::Operation(1))] {
            assert!(!said.contains(" will "), "{said}");
        }
    }
}

#[test]
fn replaced_leader_serves_no_read() {
    let read = "{ at = '2s', get = { key = 'x', node = 'S1' } }";
    let run = three_servers(&format!("step = [{CUT_OFF_WRITE}, {read}]"), 2_300);
    let said = told(&run, Subject::Operation(2));
    assert_says(&said, "S1 has been replaced: ");
    assert_says(
        &said,
        "S1 will never serve the read as the leader of term 1",
    );
}

#[test]
fn replaced_leader_may_still_get_its_confirmation() {
    let mut run = three_servers(
        "network.latency = '10ms'\nstep = [{ at = '10ms', timeout = 'S1' }, \
         { at = '1s', link = { from = ['S2', 'S3'], to = 'S1', latency = '300ms' } }, \
         { get = { key = 'x', node = 'S1' } }, { at = '1100ms', timeout = 'S2' }]",
        1_200,
    );
    let said = told(&run, Subject::Operation(1));
    assert_says(&said, "S1 has been replaced: ");
    assert!(!said.contains(" will "), "{said}");
    run.run_to(at_millis(1_500));
    assert_says(&told(&run, Subject::Operation(1)), "the reply from S1");
}

#[test]
fn names_follower_behind_slow_links() {
    let slow = "step = [{ link = { between = ['S3', ['S1', 'S2']], latency = '320ms..340ms' } }]";
    let mut leaderless = 0;
    for seed in 1..=SEEDS {
        let run = three_servers(&format!("seed = {seed}\n{slow}"), 4_000);
        if run.world().leader().is_none() {
            leaderless += 1;
            let said = told(&run, Subject::Leader);
            assert_says(&said, "There is no leader. S3 keeps deposing the leaders");
            assert_says(&said, "PreVote prevents this");
            assert_says(&said, "The links of S3 to S1 and S2 are too slow");
        }
        let run = three_servers(
            &format!("seed = {seed}\nraft.pre_vote = true\n{slow}"),
            4_000,
        );
        assert!(run.world().leader().is_some(), "seed {seed}");
        assert!(!told(&run, Subject::Node(s(3))).contains("deposing"));
    }
    assert!(leaderless > 2);
}

#[test]
fn names_slow_link_or_disk_that_every_majority_needs() {
    for (text, cause) in [
        (
            "step = [{ crash = 'S2' }, { link = { between = ['S3', 'S1'], latency = '400ms' } }]",
            "A message takes 400 ms on the link of S1 with S3. So S1 could have to wait 800 ms or more for a reply",
        ),
        (
            "node = [{ id = 'S3', sync = '400ms' }]\nstep = [{ crash = 'S2' }]",
            "A write to the disk of S3 takes 400 ms. So S1 could have to wait 420 ms or more for a reply",
        ),
    ] {
        assert_says(&told(&three_servers(text, 4_000), Subject::Leader), cause);
    }
}

#[test]
fn blames_short_timeouts_in_every_seed() {
    for settings in [
        "raft.election_timeout = '20ms..25ms'",
        "raft = { election_timeout = '20ms..25ms', heartbeat = '5ms' }",
    ] {
        for seed in 1..=SEEDS {
            let run = three_servers(&format!("seed = {seed}\n{settings}"), 1_000);
            if run.world().leader().is_none() {
                let said = told(&run, Subject::Leader);
                assert_says(&said, "The election timeouts are too short");
            }
        }
    }
}

#[test]
fn names_timeout_shorter_than_heartbeats() {
    let text = "raft = { election_timeout = '150ms..300ms', heartbeat = '400ms' }";
    let mut run = three_servers(text, 3_000);
    while run.world().leader().is_some() {
        run.advance(at_millis(10_000));
    }
    let said = told(&run, Subject::Leader);
    assert_says(&said, "a leader sends a heartbeat only every 400 ms");
}

#[test]
fn names_link_on_which_leader_is_not_heard() {
    let run = three_servers(
        "raft.pre_vote = true\nstep = [{ at = '10ms', timeout = 'S1' }, { at = '1s', cut = { from = 'S1', to = 'S3' } }]",
        3_000,
    );
    assert_says(
        &told(&run, Subject::Node(s(3))),
        "The messages of the leader, S1, do not reach S3, because the link from S1 to S3 is cut.",
    );
    assert!(!told(&run, Subject::Node(s(2))).contains("do not reach"));
}

#[test]
fn unjudged_liveness_is_not_said_to_hold() {
    for within in ["50ms", "100ms"] {
        let mut run = super::steps(&format!(
            "nodes = 3\nuntil = '1s'\nstep = [{{ crash = ['S2', 'S3'] }},
             {{ at = '900ms', expect = {{ violates = 'liveness', within = '{within}' }} }}]"
        ));
        run.run_to_end();
        let failure = format!("{:?}", run.failures());
        assert!(failure.contains("but it was not judged"), "{failure}");
    }
}

#[test]
fn an_empty_restart_names_the_latest_wipe() {
    let text = include_str!("../../../../../tests/data/why/second-wipe.toml");
    let mut run = Run::of(test_support::scenario(text));
    run.run_to(test_support::at_millis(920));

    let question = run.narration().question.clone().unwrap();
    let causes = run.answer(question).causes;
    let steps = Vec::from_iter(causes.iter().filter_map(|cause| cause.step()));
    assert_eq!(steps, [5, 6, 7]);
}
