//! Tests the judgement on several changes.

use std::ops::ControlFlow::{Break, Continue};

use flotilla_explain::Run;
use flotilla_raft::RuleChange;
use flotilla_rules::{Judgement, JudgingProgress, RuleSet, RuleVerdict};
use flotilla_search::hunt::harm;
use flotilla_simulator::check::{Guarantee, Property};
use flotilla_simulator::scenario::Scenario;
use flotilla_text::i18n::Lang;
use flotilla_text::util::at_once::at_once;

use crate::verdicts::assert_shows;

fn together(one: RuleChange, other: RuleChange) -> RuleSet {
    RuleSet::new([one, other], None).expect("they change different clauses")
}

fn judged(rules: RuleSet, runs: u64) -> Judgement {
    at_once(rules.judge(runs, async |_| Continue(())))
}

#[test]
fn unsafe_change_stays_unsafe_without_a_search() {
    let rules = together(RuleChange::ForgetVote, RuleChange::BackUpToStart);
    let judgement = judged(rules, 0);
    assert_eq!(judgement.verdict, RuleVerdict::of(RuleChange::ForgetVote));
    assert_shows(
        &judgement.demonstration.expect("it has a run"),
        judgement.verdict,
        rules.policy(),
    );
}

#[test]
fn harm_that_needs_five_servers_is_found() {
    let rules = together(RuleChange::ForgetVote, RuleChange::OwnVoteNotCounted);
    let judgement = judged(rules, 0);
    assert_eq!(judgement.verdict, RuleVerdict::of(RuleChange::ForgetVote));
    let shown = judgement.demonstration.expect("it has a run");
    assert_eq!(shown.changed.scenario.config.nodes.len(), 5);
}

#[test]
fn election_in_the_same_term_starts_with_empty_logs() {
    let rules = RuleSet::new([RuleChange::ElectionInSameTerm], Some(4)).expect("one change");
    let shown = judged(rules, 30).demonstration.expect("it has a run");
    assert!(shown.changed.scenario.config.start.is_empty());
}

#[test]
fn headline_names_the_need_for_fixed_members() {
    for (change, headline) in [
        (
            RuleChange::CommitPriorTermOnAll,
            "Harmless while the members stay the same.",
        ),
        (RuleChange::TermRisesByTwo, "Harmless."),
    ] {
        let rules = RuleSet::from(change);
        assert_eq!(rules.headline(&judged(rules, 0), Lang::English), headline);
    }
}

#[test]
fn two_safe_changes_can_be_unsafe() {
    use Property::{ElectionSafety, LeaderCompleteness};
    use RuleChange::*;
    for (one, other, property) in [
        (VoteInLowerTerm, IgnoreTermOfReplies, ElectionSafety),
        (VoteClearedSameTerm, NoOwnVote, ElectionSafety),
        (
            MatchIndexStartsAtLast,
            CommitPriorTermOnAll,
            LeaderCompleteness,
        ),
        (
            MatchIndexStartsAtLast,
            CommitPreviousTerm,
            LeaderCompleteness,
        ),
    ] {
        let rules = together(one, other);
        let judgement = judged(rules, 0);
        let verdict = RuleVerdict::Unsafe(Guarantee::Property(property));
        assert_eq!(judgement.verdict, verdict, "{rules:?}");
        assert!(
            judgement
                .reason
                .get(Lang::English)
                .contains("no longer holds")
        );
        assert_shows(
            &judgement.demonstration.expect("it has a run"),
            verdict,
            rules.policy(),
        );
    }
}

#[test]
fn change_that_needs_fixed_members_is_blamed_alone() {
    let culprit = RuleChange::CommitPriorTermOnAll;
    let judgement = judged(together(culprit, RuleChange::NextLeaderStaysJoint), 0);
    let reason = judgement.reason.get(Lang::English);
    assert!(
        reason.starts_with("“Commit earlier entries that all servers store” is unsafe alone"),
        "{reason}"
    );

    let shown = judgement.demonstration.expect("it has a run").changed;
    let mut alone = Scenario::clone(&shown.scenario);
    alone.config.raft.policy = RuleSet::from(culprit).policy();
    let mut run = Run::new(alone.into(), shown.scenario.seed);
    run.run_to_end();
    assert_eq!(harm(&run), judgement.verdict.violated());
}

#[test]
fn commit_on_all_servers_needs_no_log_check() {
    let by_change = together(RuleChange::VoteWithoutLogCheck, RuleChange::CommitNeedsAll);
    let by_quorum = RuleSet::from(RuleChange::VoteWithoutLogCheck).with_quorums(None, Some(5));
    for rules in [by_change, by_quorum.expect("the quorum fits")] {
        let judgement = judged(rules, 60);
        assert_eq!(judgement.verdict, RuleVerdict::Stuck, "{rules:?}");
        assert!(
            judgement
                .reason
                .get(Lang::English)
                .contains("is unsafe alone")
        );
    }
}

#[test]
fn rules_that_elect_nobody_start_with_empty_logs() {
    let rules = together(
        RuleChange::NeverStartElection,
        RuleChange::RestartCommitsWholeLog,
    );
    assert_eq!(judged(rules, 30).verdict, RuleVerdict::Stuck);
}

/// In the run of the first change, the second keeps the leader from declaring the lost entry committed.
#[test]
fn unsafe_verdict_needs_a_declared_entry() {
    let rules = together(
        RuleChange::VoteWithoutLogCheck,
        RuleChange::CommitNeedsMatchAbove,
    );
    let story = judged(rules, 500)
        .demonstration
        .expect("it has a run")
        .changed;
    let ending = story.ending.expect("it does harm").say(Lang::English);
    assert!(ending.contains("declared committed"), "{ending}");
}

#[test]
fn stopped_search_counts_its_runs_and_proves_nothing() {
    let rules = together(RuleChange::TermRisesByTwo, RuleChange::BackUpToStart);
    let stop = async |progress| {
        if progress == (JudgingProgress::Searching { tried: 7 }) {
            Break(())
        } else {
            Continue(())
        }
    };
    let judgement = at_once(rules.judge(1_000, stop));
    assert_eq!(
        (judgement.verdict, judgement.searched),
        (RuleVerdict::NothingFound, Some(7))
    );
    assert!(judgement.reason.get(Lang::English).contains("no proof"));
}

/// Violations are allowed; the runs only have to end. `FLOTILLA_HUNT` sets the number of sets.
#[test]
fn no_combination_panics() {
    let sets =
        std::env::var("FLOTILLA_HUNT").map_or(300, |sets| sets.parse().expect("a number of sets"));
    let all = RuleChange::EVERY;
    for number in 0..sets {
        let changes = [number, number * 7 + number / all.len()].map(|index| all[index % all.len()]);
        if let Ok(rules) = RuleSet::new(changes, None) {
            // The plain hunt also uses every addition to Figure 2.
            let mut run = rules.hunt().hunt.run(number as u64);
            run.run_to_end();
        }
    }
}
