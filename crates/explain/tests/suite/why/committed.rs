//! Tests the difference between an entry that is committed, one that a server knows to be, and one that is only declared so.

use std::collections::BTreeMap;

use flotilla_explain::facts::EntryStanding;
use flotilla_explain::facts::marks::is_stranded;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{LogIndex, NodeId, Term};
use flotilla_simulator::check::{Detail, Property};
use flotilla_simulator::scenario::Advance;
use test_support::{at_millis, s, scenario};

use super::{entry, steps, told};

/// Figure 8 at (c): entry 2 of term 2 has reached its third server in term 4.
fn figure_8(mutant: &str) -> Run {
    let text = include_str!("../../../../../course/lessons/on-a-majority-and-lost.toml");
    let text = text.replace("[raft]\n", &format!("[raft]\nmutant = {mutant}\n"));
    let mut run = Run::of(scenario(&text));
    run.run_to(at_millis(550));
    run
}

#[test]
fn lookalike_of_a_committed_entry_is_not_committed() {
    let text = include_str!("../../../../../tests/data/why/lookalike-entries.toml");
    let mut run = Run::of(scenario(text));
    run.run_to(at_millis(1_000));

    let lookalike = told(&run, entry(s(1), 2));
    assert!(
        lookalike.starts_with("Another entry from the same term 1"),
        "{lookalike}"
    );
    assert!(told(&run, entry(s(2), 2)).starts_with("This entry is committed"));
    let standing = |request| run.request_standing(request).unwrap().entry;
    assert!(matches!(standing(1), EntryStanding::Superseded(_)));
    assert!(matches!(standing(2), EntryStanding::Committed(_)));
}

#[test]
fn entry_of_an_earlier_term_on_a_majority_may_still_be_lost() {
    let text = include_str!("../../../../../tests/data/why/figure-8-in-a-partition.toml");
    let mut run = Run::of(scenario(text));
    run.run_to(at_millis(1_200));

    let outlook = run.answer(entry(s(1), 1)).outlook.unwrap().to_string();
    assert!(
        outlook.starts_with("This entry may still be lost: S3 lacks it"),
        "{outlook}"
    );
}

#[test]
fn entry_is_committed_before_any_server_knows() {
    let mut run = steps(
        "until = '2s'\nstep = [{ at = '10ms', timeout = 'S1' }, \
         { at = '1s', cut = { from = 'followers', to = 'S1' } }, { put = { key = 'x', value = '1', node = 'S1' } }]",
    );
    run.run_to(at_millis(1_005));
    assert_eq!(run.witness().committed_index(), LogIndex(1));
    assert!(told(&run, entry(s(1), 2)).starts_with("This entry is uncommitted."));

    run.run_to(at_millis(1_100));
    assert_eq!(run.witness().committed_index(), LogIndex(2));
    assert_eq!(
        told(&run, entry(s(1), 2)),
        "This entry is committed, but no server knows that yet (§5.4.2). S1, S2, S3, S4 and S5 stored entry 2, but no leader counted enough copies. The leader, S1, knows that the entry is stored on 1 of 5 servers, but needs 3 (§5.3). The replies from S2, S3, S4 and S5 met cut links. No message gets through on the links from S2, S3, S4 and S5 to S1."
    );
}

#[test]
fn commit_needs_the_copies_that_the_rules_require() {
    let explained = |rules: &str, down: &str| {
        let mut run = Run::of(scenario(&format!(
            "title = 'T'\nraft = {{ {rules} }}\n\
             step = [{{ at = '10ms', timeout = 'S1' }}, {{ at = '1s', crash = {down} }}, \
             {{ cut = {{ from = 'followers', to = 'S1' }} }}, {{ put = {{ key = 'x', value = '1', node = 'S1' }} }}]"
        )));
        run.run_to(at_millis(1_100));
        told(&run, entry(s(1), 2))
    };
    let on_four = explained("mutant = 'commit-needs-all'", "'S5'");
    assert!(
        on_four.starts_with("This entry is uncommitted."),
        "{on_four}"
    );
    let on_two = explained("vote_quorum = 4, commit_quorum = 2", "['S3', 'S4', 'S5']");
    assert!(
        on_two.starts_with("By the changed rules, this entry is committed"),
        "{on_two}"
    );
}

/// S1 has committed its no-op entry on all servers, and then S5 crashes.
fn needs_all_after(step: &str) -> Run {
    let mut run = Run::of(scenario(&format!(
        "title = 'T'\nraft = {{ mutant = 'commit-needs-all' }}\n\
         step = [{{ at = '10ms', timeout = 'S1' }}, {{ at = '1s', crash = 'S5' }}, {{ {step} }}]"
    )));
    run.run_to(at_millis(1_200));
    run
}

#[test]
fn leader_that_needs_all_is_stranded_by_one_crash() {
    let run = needs_all_after("request = { put = 'x', value = '1' }");
    assert!(is_stranded(run.world(), &run.world().servers()[0]));
    assert!(!run.tallies().can_commit());
    assert!(run.monitor().is_safe());
    assert_eq!(
        run.narration().sentence.to_string(),
        "S1 cannot commit x=1: it reaches only 4 of 5 servers."
    );
}

#[test]
fn entry_that_needs_all_must_stay_on_all() {
    let run = needs_all_after("wipe = 'S5'");
    let violation = &run.monitor().violations()[0];
    assert_eq!(violation.property, Property::CommitStability);
    assert!(matches!(violation.detail, Detail::NotAllKeep(..)));
}

#[test]
fn copy_from_a_later_term_commits_nothing() {
    let run = figure_8("[]");
    assert!(!run.witness().is_committed(LogIndex(2), Term(2)));
    assert!(told(&run, entry(s(1), 2)).starts_with("This entry is uncommitted."));
}

#[test]
fn changed_rule_only_declares_a_commit() {
    let run = figure_8("'commit-prior-term'");
    assert_eq!(run.witness().last_committed(), Some(LogIndex(2)));
    assert_eq!(run.witness().committed_index(), LogIndex(1));
    let said = told(&run, entry(s(1), 2));
    assert!(
        said.starts_with("A server has declared this entry committed."),
        "{said}"
    );
    assert!(said.contains("But the run shows too few servers"), "{said}");
}

#[test]
fn leader_completeness_covers_undeclared_entries() {
    let violations = |fault: &str| {
        let mut run = Run::of(scenario(&format!(
            "title = 'T'\nnodes = 3\nnetwork = {{ latency = '10ms' }}\nproxy = {{ latency = '2ms' }}\n\
             raft = {{ no_op = false, mutant = 'vote-without-log-check' }}\n\
             step = [{{ at = '1ms', timeout = 'S1' }}, {{ at = '35ms', isolate = 'S3' }}, \
             {{ at = '40ms', put = {{ key = 'x', value = '1', node = 'S1' }} }}, {fault}, \
             {{ at = '72ms', heal = true }}, {{ at = '75ms', timeout = 'S3' }}, {{ at = '100ms', timeout = 'S3' }}]"
        )));
        run.run_to(at_millis(130));
        assert_eq!(run.witness().last_committed(), None);
        let violations = run.monitor().violations().iter();
        Vec::from_iter(violations.map(|violation| violation.property))
    };
    let on_two = violations("{ at = '56ms', crash = 'S1' }");
    assert_eq!(on_two, [Property::LeaderCompleteness]);
    let on_one = violations("{ at = '45ms', drop = { kind = 'AppendEntries' } }, { crash = 'S1' }");
    assert_eq!(on_one, []);
}

/// A follower appends commands itself, so it can have entries of a term at other indices than the leader's log.
fn shifted_logs(seed: u64) -> Run {
    Run::of(scenario(&format!(
        "title = 'T'\nseed = {seed}\nuntil = '5s'\nraft = {{ mutant = 'follower-appends-command', election_timeout = '100ms..140ms' }}
         step = [{{ at = '1ms', chaos = {{ until = '4s' }} }}, {{ load = {{ until = '4s', rate = 10 }} }}]"
    )))
}

#[test]
fn only_copies_at_the_same_index_commit_an_entry() {
    for seed in 1..=test_support::seeds(100) {
        let mut run = shifted_logs(seed);
        // The indices of each server's entries from a term, as they last were during that term.
        let mut stored = BTreeMap::<(Term, NodeId), Vec<LogIndex>>::new();
        let mut committed = LogIndex::ZERO;

        while run.advance(at_millis(5_000)) != Advance::Idle {
            for server in run.world().servers() {
                let term = server.hard_state().current_term;
                let entries = server.log().iter_from(committed.next());
                let own = entries.filter(|(_, entry)| entry.term == term);
                stored.insert((term, server.id()), own.map(|(index, _)| index).collect());
            }
            let mut copies = BTreeMap::new();
            for (&(term, _), indices) in &stored {
                for &index in indices {
                    *copies.entry((index, term)).or_insert(0) += 1;
                }
            }
            let on_majority = copies.iter().filter(|&(_, &count)| count >= 3);
            committed = on_majority
                .map(|(&(index, _), _)| index)
                .fold(committed, LogIndex::max);

            assert_eq!(
                run.witness().committed_index(),
                committed,
                "seed {seed}, event {}",
                run.world().events()
            );
        }
    }
}
