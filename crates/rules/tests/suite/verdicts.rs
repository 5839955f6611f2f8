//! Replays the verdict on every single change.

use flotilla_explain::narration::Sentence;
use flotilla_explain::wording::Line;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{Policy, RuleChange};
use flotilla_rules::{Clause, Demonstration, RuleSet, RuleVerdict, changes_of, sentences};
use flotilla_search::hunt::harm;
use flotilla_simulator::check::{Guarantee, Property};
use flotilla_simulator::scenario::{Advance, Scenario, StartFlaw, Verb, parse, write};
use flotilla_simulator::sim::Probability;
use flotilla_text::i18n::{Lang, paragraph};

/// The number of random runs for each change that is not unsafe. `FLOTILLA_HUNT` overrides it.
const RUNS: u64 = 30;

/// Asserts that the run, as a file, violates what the verdict says, and that its twin violates nothing.
pub fn assert_shows(demonstration: &Demonstration, verdict: RuleVerdict, policy: Policy) {
    let text = write(&demonstration.changed.scenario);
    let scenario = parse(&text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}"));
    assert_eq!(scenario.config.raft.policy, policy, "{text}");
    assert!(StartFlaw::of(&scenario.config).is_none(), "{text}");
    let network = scenario.config.network;
    assert_eq!(
        network.loss.max(network.duplicate),
        Probability::NEVER,
        "{text}"
    );
    let actions = scenario
        .steps
        .iter()
        .filter(|step| !matches!(step.verb, Verb::Expect(_)))
        .count();
    let captions = demonstration
        .changed
        .captions
        .iter()
        .filter(|caption| caption.step.is_some());
    assert!(actions <= 12, "{text}");
    assert_eq!(captions.count(), actions, "{text}");

    let seed = scenario.seed;
    let mut run = Run::new(scenario.into(), seed);
    run.run_to_end();
    assert!(run.is_ok(), "{:?}\n{text}", run.failures());
    if verdict == RuleVerdict::Stuck {
        let violated = run
            .monitor()
            .violations()
            .iter()
            .map(|violation| violation.property);
        assert_eq!(Vec::from_iter(violated), [Property::Liveness], "{text}");
        let mut twin = Run::new(demonstration.twin.scenario.clone(), seed);
        twin.run_to_end();
        assert_eq!(
            twin.monitor().liveness_exemption(),
            None,
            "the twin's liveness is judged\n{text}"
        );
    } else {
        assert_eq!(harm(&run), verdict.violated(), "{text}");
        assert!(demonstration.fork.is_some(), "{text}");
    }
    let ending = demonstration.changed.ending.as_ref();
    assert_eq!(
        ending.map(|ending| ending.violated),
        verdict.violated(),
        "{text}"
    );
    assert_eq!(demonstration.twin.ending, None, "{text}");
}

#[test]
fn every_clause_has_a_change() {
    for &clause in Clause::EVERY {
        assert!(changes_of(clause).next().is_some(), "{clause:?}");
    }
}

#[test]
fn run_shows_verdict_of_every_change() {
    for change in RuleChange::every() {
        let rules = RuleSet::from(change);
        let judgement = rules
            .known()
            .unwrap_or_else(|| panic!("the run of {change} does not show its verdict"));
        match &judgement.demonstration {
            Some(demonstration) => assert_shows(demonstration, judgement.verdict, rules.policy()),
            None => assert_eq!(judgement.verdict, RuleVerdict::Harmless, "{change}"),
        }
    }
}

fn sizes_without_run(change: RuleChange) -> &'static [usize] {
    use RuleChange::*;
    match change {
        // The first vote of another server already makes a majority.
        CountDuplicateVotes => &[3],
        // Two majorities share two servers, and the run lets only one make the mistake.
        AckOwnLastIndex | InstallOldSnapshot | ElectionInSameTerm => &[4, 6],
        // After the removal, an even number remains, whose majorities overlap by one more.
        ConfigBeforeOwnTermCommit | RemovedLeaderCountsItself => &[3, 5, 7],
        // These runs need more different roles, or a bare majority on both sides.
        LeaveJointBeforeCommit => &[3, 4],
        CountStaleReplies => &[3, 4, 6],
        ReadBeforeOwnTermCommit => &[4],
        _ => &[],
    }
}

#[test]
fn unsafe_change_has_a_run_with_three_to_seven_servers() {
    for change in RuleChange::every()
        .filter(|&change| matches!(RuleVerdict::of(change), RuleVerdict::Unsafe(_)))
    {
        let mut gaps = Vec::new();
        for size in 3..=7 {
            let rules = RuleSet::new([change], Some(size)).expect("it is one change");
            let Some(shown) = rules.known().and_then(|known| known.demonstration) else {
                gaps.push(size);
                continue;
            };
            assert_eq!(shown.changed.scenario.config.nodes.len(), size);
            assert_shows(&shown, RuleVerdict::of(change), rules.policy());
        }
        assert_eq!(gaps, sizes_without_run(change), "{change}");
    }
}

#[test]
fn change_is_suspected_once_it_alters_a_run() {
    let mut missed = Vec::new();
    for change in RuleChange::every() {
        let rules = RuleSet::from(change);
        let shown = rules.known().and_then(|known| known.demonstration);
        let stored = shown.map(|shown| Scenario::clone(&shown.changed.scenario));
        let random = (1..=6).map(|seed| rules.hunt().hunt.run(seed).scenario().clone());
        for mut scenario in stored.into_iter().chain(random) {
            let mut changed = Run::of(scenario.clone());
            scenario.config.raft.policy = Policy::CORRECT;
            let mut twin = Run::of(scenario.clone());
            while changed.advance(scenario.until) != Advance::Idle
                && !changed.witness().wrong_rules().contains(change)
            {
                twin.advance(scenario.until);
                if changed.world().digest() != twin.world().digest() {
                    missed.push((change, scenario.seed));
                    break;
                }
            }
        }
    }
    assert_eq!(missed, []);
}

#[test]
fn hunt_contradicts_no_safe_verdict() {
    let runs =
        std::env::var("FLOTILLA_HUNT").map_or(RUNS, |runs| runs.parse().expect("a number of runs"));
    let mut contradicted = Vec::new();
    for change in RuleChange::every() {
        let verdict = RuleVerdict::of(change);
        if matches!(verdict, RuleVerdict::Unsafe(_)) {
            continue;
        }
        let hunt = RuleSet::from(change).hunt();
        let mut finds = (1..=runs).filter_map(|seed| hunt.seed(seed));
        let find = finds.find(|find| Some(find.falls) != verdict.violated());
        contradicted
            .extend(find.map(|find| format!("{change}, seed {}: {}", find.seed, find.detail)));
    }
    assert!(contradicted.is_empty(), "{contradicted:#?}");
}

#[test]
fn hunt_goes_on_from_a_failed_check_to_the_harm() {
    let hunt = RuleSet::from(RuleChange::VoteManyTimes).hunt();
    let find = (1..=2_000).find_map(|seed| hunt.seed(seed));
    assert_eq!(
        find.map(|find| find.falls),
        Some(Guarantee::Property(Property::ElectionSafety))
    );
}

#[test]
fn story_tells_the_same_act_of_several_servers_once() {
    let judgement = RuleSet::from(RuleChange::CountStaleReplies).known();
    let demonstration = judgement.and_then(|judgement| judgement.demonstration);
    let story = demonstration.expect("it has a run").changed;
    let told = |is_marked: fn(&Sentence) -> bool| {
        let sentences = sentences(story.lines(), is_marked, Lang::English);
        paragraph(
            sentences.iter().map(|sentence| &sentence.text),
            Lang::English,
        )
    };
    let plain = told(|_| false);
    assert!(
        plain.contains("S3 steps down. S2, S3, S4 and S5 vote for S1 in term 4."),
        "{plain}"
    );
    assert!(
        plain.contains(
            "S1 now gets the delayed AppendEntriesReply that S2 sent in term 2. S1 counts"
        ),
        "{plain}"
    );
    let marked = told(
        |line| matches!(line, Sentence::Line(Line::Votes(voters, ..)) if voters.0.iter().any(|voter| voter.index() == 4)),
    );
    assert!(
        marked.contains("S2, S3 and S4 vote for S1 in term 2. S5 votes"),
        "{marked}"
    );
}

#[test]
fn late_entry_goes_on_to_a_leader_without_it() {
    let judgement = RuleSet::from(RuleChange::AppendFromLowerTerm).known();
    let ending = judgement.and_then(|judgement| judgement.demonstration?.changed.ending);
    let said = ending.expect("it does harm").say(Lang::English);
    assert!(
        said.contains("S3, the leader of term 3, did not have entry 1"),
        "{said}"
    );
}
