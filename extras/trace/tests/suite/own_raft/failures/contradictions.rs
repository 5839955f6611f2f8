//! Runs in which a finding would contradict the line that it cites, or would judge an RPC of a doubtful kind.

use flotilla_raft::ObservedRole::{Candidate, Follower, Leader};

use super::*;

#[test]
fn rpc_of_an_own_design_breaks_no_rule() {
    for request in [
        "Stored term=1 last=1 lastTerm=1",
        "Stored term=1 commit=0",
        "Stored term=1 snapshot=0",
        "AppendEntriesAck term=1",
        "AppendEntriesReply term=1 prev=0 prevTerm=0 entries=1x1",
    ] {
        let mut script = Script::submitted();
        script
            .append(
                1,
                "prev=0 prevTerm=0 commit=0 entries=1x1",
                "lastIndex=1 keep=1 add=1x1",
                0,
            )
            .rpc([1, 0], request, "commit=1", "term=1 ok=1")
            .line("passed");

        assert_eq!(summaries(&script.text), [""; 0], "{request}");
        let remarks = format!("{:?}", read(&script.text).remarks);
        assert!(remarks.contains("UnknownRpc"), "{request}: {remarks}");
    }
}

#[test]
fn request_for_votes_with_more_fields_is_no_leaders_request() {
    for request in [
        "Elect commit=0",
        "RequestVote snapshot=0",
        "RequestVote prev=0 entries=",
    ] {
        let mut script = Script::new();
        script
            .campaign(0, 1)
            .rpc(
                [0, 1],
                &format!("{request} term=1"),
                "term=1 vote=0",
                "term=1 granted=1",
            )
            .line("passed");
        assert_eq!(summaries(&script.text), [""; 0], "{request}");
    }
}

#[test]
fn rpcs_of_the_paper_are_judged_under_any_name() {
    let mut script = Script::submitted();
    script.broadcast("prev=1 prevTerm=1 commit=0 entries=", 0);
    script.text = script
        .text
        .replace("RequestVote", "Ask")
        .replace("AppendEntries", "Push");
    script.explains(NO_AGREEMENT, "SameRejection(S2, S1, 1, 10)");
}

#[test]
fn server_that_lowers_its_term_has_not_ignored_it() {
    let findings = Script::elected()
        .append(1, "prev=0 prevTerm=0 commit=0 entries=", "", 1)
        .set(0, "send", "term=0")
        .line("call s=0 id=99 to=1 method=AppendEntries term=0 prev=0 prevTerm=0 entries=")
        .wait(600)
        .findings("expected no leader");
    assert!(findings[0].starts_with("LoweredTerm"), "{findings:#?}");
    assert!(!findings.concat().contains("IgnoredTerm"), "{findings:#?}");
}

#[test]
fn voter_that_lowers_its_term_has_not_kept_it() {
    let mut script = Script::submitted();
    script.replicate().line("crash s=0");
    script.set(1, "AppendEntries", "lastIndex=2 keep=2 add=1x1");
    for term in 2..6 {
        let request = format!("RequestVote term={term} last=1 lastTerm=1");
        script
            .campaign(2, term)
            .rpc([2, 1], &request, "term=0", "term=0 granted=0")
            .wait(100)
            .campaign(1, term)
            .wait(300);
    }

    let findings = script.findings(NO_LEADER).concat();
    assert!(findings.contains("LoweredTerm"), "{findings}");
    assert!(!findings.contains("IgnoredTerm(S2"), "{findings}");
}

#[test]
fn applied_entry_is_judged_by_the_commit_index_at_its_line() {
    let findings = Script::submitted()
        .set(0, "send", "commit=1")
        .line("apply s=0 index=1 | 7")
        .set(0, "send", "commit=0")
        .findings("1 committed but no majority")
        .concat();
    assert!(findings.contains("CommittedWithoutMajority"), "{findings}");
    assert!(!findings.contains("AppliedUncommitted"), "{findings}");
}

#[test]
fn single_entry_is_no_range() {
    let server = flotilla_raft::NodeId::from_index(0);
    let said = |last| flotilla_trace::BrokenRule::ForgotEntries(server, 3, last).to_string();
    assert_eq!(said(3), "S1 restarted without its entry 3.");
    assert_eq!(said(4), "S1 restarted without its entries 3 to 4.");
}

#[test]
fn candidate_is_drawn_without_a_field_for_the_role() {
    let mut script = Script::new();
    script
        .campaign(0, 1)
        .campaign(1, 1)
        .ask(0, 2, 1, "term=1 vote=0", 1)
        .ask(1, 2, 1, "", 0)
        .append(1, "prev=0 prevTerm=0 commit=0 entries=", "", 1);
    let file = read(&script.text.replace(" role=F", "").replace(" role=C", ""));

    let mut roles = vec![Vec::new(); 3];
    for event in &file.runs[0].recording().events {
        if let Observed::Node { node, state, .. } = &event.what {
            roles[node.index()].push(state.role);
            roles[node.index()].dedup();
        }
    }
    assert_eq!(
        roles,
        [
            &[Candidate, Leader][..],
            &[Candidate, Follower],
            &[Follower]
        ]
    );
}

#[test]
fn leader_that_forgets_everything_has_had_both_entries() {
    let text = include_str!("../../../../../../tests/data/lab/forgets-everything.log");
    let file = trace::read(&[text], Split::AtTests).expect("it is a log");
    let verdict = judge(&file.runs[0]);

    let mut breaches = verdict.breaches.iter();
    let differing = breaches.find(|breach| breach.violation.property == Property::LogMatching);
    let cause = differing.and_then(|breach| breach.cause.as_ref());
    assert!(matches!(
        cause.expect("it has a cause").text,
        ClueText::ForgotTerm(..)
    ));
    assert!(!format!("{verdict:?}").contains("ForeignEntry"));
}

#[test]
fn function_that_only_applies_is_not_blamed_for_its_handler() {
    let mut script = Script::elected();
    script
        .append(1, "prev=0 prevTerm=0 commit=0 entries=", "", 1)
        .campaign(1, 2)
        .line("call s=0 id=99 to=1 method=AppendEntries term=1 prev=0 prevTerm=0 commit=0 entries=")
        .line("begin s=1 id=99 g=1")
        .line("state s=1 g=1 at=AppendEntries@raft.go:3 role=F")
        .line("state s=1 g=1 at=apply@raft.go:7")
        .line("end s=1 id=99 term=2 ok=1")
        .line("passed");

    let findings = summaries(&script.text);
    assert!(findings[0].contains(" in AppendEntries"), "{findings:#?}");
}
