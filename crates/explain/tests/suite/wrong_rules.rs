//! Answers name what a deliberately wrong rule has done.

use flotilla_explain::state::Subject;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{LogIndex, RuleChange};
use flotilla_simulator::check::Linearizability;
use flotilla_text::i18n::Lang;
use test_support::{at_millis, file, s};

#[test]
fn explains_waiting_caused_by_wrong_rule() {
    let entry = |index| Subject::Entry {
        node: s(1),
        index: LogIndex(index),
    };
    let vote = Subject::Vote {
        candidate: s(2),
        voter: s(3),
    };
    for (mutant, millis, subject, sentence) in [
        (
            RuleChange::VoteOnlyForNewerLog,
            550,
            vote,
            "S3 would refuse its vote if S2 asked now. S3 demands a log that is more up to date than its own, but both logs end with entry 3 from term 2 (§5.4.1).",
        ),
        (
            RuleChange::CommitNeedsAll,
            700,
            entry(2),
            "This entry is uncommitted. The leader, S1, knows that the entry is stored on 2 of 3 servers, but needs 3 (§5.3). The request of S1 to S3 found its receiver down. S3 is down.",
        ),
        (
            RuleChange::CommitStopsAtPriorTerm,
            400,
            entry(3),
            "This entry is committed, but no server knows that yet (§5.4.2). S1, S2 and S3 stored entry 3, but no leader counted enough copies. The leader, S1, knows that the entry is stored on 3 of 3 servers. But S1 stops at entry 1, which is from the earlier term 1, and checks no later entry (§5.4.2).",
        ),
        (
            RuleChange::LearnerRefusesVote,
            550,
            Subject::Vote {
                candidate: s(1),
                voter: s(2),
            },
            "S2 would refuse its vote if S1 asked now. S2 is not a voter according to its own log (dissertation §4.2.1).",
        ),
    ] {
        let mut run = Run::of(file(&format!("wrong-rules/{mutant}")));
        run.run_to(at_millis(millis));
        assert_eq!(
            run.answer(subject).say(Lang::English),
            format!("{sentence} A wrong rule may be the cause: {mutant}.")
        );
    }
}

#[test]
fn read_without_quorum_is_called_stale() {
    let mut run = Run::of(file("wrong-rules/read-without-quorum"));
    run.run_to_end();
    let Linearizability::Broken(broken) = run.monitor().linearizability() else {
        panic!("the reads are linearizable");
    };

    let said = run
        .answer(Subject::Operation(broken.operation))
        .say(Lang::English);
    assert!(said.contains("stale"), "{said}");
}
