//! Tests Raft without a no-op: the setting `no_op = false`.

use flotilla_raft::Policy;
use flotilla_simulator::scenario::{BareRun, Scenario};
use test_support::{file, run};

fn ended(mut run: BareRun) -> BareRun {
    run.run_to_end();
    run
}

#[test]
fn setting_acts_like_the_wrong_rule_but_is_live() {
    let wrong = file("wrong-rules/skip-no-op");
    let mut basic = Scenario::clone(&wrong);
    basic.config.raft.policy = Policy::CORRECT;
    basic.config.raft.no_op = false;
    let wrong = ended(BareRun::of(wrong));
    let basic = ended(BareRun::of(basic));
    assert_eq!(basic.world().digest(), wrong.world().digest());
    assert!(!wrong.monitor().is_safe());
    assert_eq!(basic.monitor().violations(), []);
    assert_eq!(basic.monitor().liveness_exemption(), None);
}

#[test]
fn leader_after_the_end_gets_a_write() {
    let run = ended(run(r#"
        title = "The removal waits for a write, and the next leader needs one, too"
        until = "1s"
        raft = { no_op = false }
        step = [{ timeout = "S1" }, { at = "1s", members = ["S2", "S3", "S4"] }]
    "#));
    assert_eq!(run.failures(), []);
    assert_eq!(run.monitor().violations(), []);
    assert_eq!(run.monitor().liveness_exemption(), None);
}
