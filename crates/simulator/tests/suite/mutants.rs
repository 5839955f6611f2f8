//! The checks catch every mutant, a deliberately wrong rule of the core. Each has a scenario that
//! violates its property with every seed, and a twin with the correct rule that violates none.

use flotilla_raft::{LogIndex, Policy, RuleChange};
use flotilla_simulator::check::{Guarantee, Property};
use flotilla_simulator::explain::state::Subject;
use flotilla_simulator::scenario::{Fact, Run, Scenario, Verb};
use flotilla_text::i18n::Lang;
use test_support::{at_millis, broken_guarantee, file, names, run_of, s, wrong_rules};

/// Every scenario must hold with these seeds as well as its own.
const SEEDS: std::ops::RangeInclusive<u64> = 1..=8;

fn wrong_file(mutant: RuleChange) -> String {
    format!("wrong-rules/{mutant}")
}

fn twin_file(mutant: RuleChange) -> String {
    format!("wrong-rules/{mutant}_twin")
}

/// Runs the scenario to its end with each seed, and asserts that its expectations hold.
fn runs(name: &str) -> impl Iterator<Item = Run> {
    let scenario = file(name);
    std::iter::once(scenario.seed)
        .chain(SEEDS)
        .map(move |seed| {
            let mut run = Run::new(scenario.clone(), seed);
            run.run_to_end();
            let (failures, violations) = (run.failures(), run.monitor().violations());
            assert!(
                run.is_ok(),
                "{} seed {seed}: {failures:?} {violations:?}",
                scenario.title
            );
            run
        })
}

#[test]
fn every_wrong_rule_has_scenario_and_twin() {
    let expected = wrong_rules().flat_map(|mutant| [wrong_file(mutant), twin_file(mutant)]);
    assert_eq!(names("wrong-rules"), expected.collect());
}

fn linearizable(run: &Run) -> Option<bool> {
    run.monitor().linearizability().verdict()
}

#[test]
fn wrong_rule_violates_property_with_every_seed() {
    for mutant in wrong_rules() {
        for run in runs(&wrong_file(mutant)) {
            let fell = match broken_guarantee(mutant) {
                Guarantee::Property(property) => run
                    .monitor()
                    .violations()
                    .iter()
                    .any(|violation| violation.property == property),
                Guarantee::Linearizability => linearizable(&run) == Some(false),
            };
            let title = &run.scenario().title;
            assert!(fell, "{title}: {} holds", broken_guarantee(mutant));
        }
    }
}

#[test]
fn correct_rule_is_safe_with_every_seed() {
    for mutant in wrong_rules() {
        for run in runs(&twin_file(mutant)) {
            let title = &run.scenario().title;
            assert!(run.monitor().is_safe(), "{title}");
            assert_eq!(linearizable(&run), Some(true), "{title}");
            // Liveness is only judged in a healthy cluster, so make sure that it was judged.
            if broken_guarantee(mutant) == Guarantee::Property(Property::Liveness) {
                assert_eq!(run.monitor().liveness_exemption(), None, "{title}");
            }
        }
    }
}

#[test]
fn last_expectation_names_the_violation() {
    for mutant in wrong_rules() {
        let last_facts = |name: &str| {
            let scenario = file(name);
            let last = scenario.steps.last().map(|step| step.verb.clone());
            let Some(Verb::Expect(expectation)) = last else {
                panic!("{name} ends with an expectation");
            };
            let facts = expectation.items.into_iter().map(|item| item.fact);
            facts.collect::<Vec<Fact>>()
        };
        let fallen = match broken_guarantee(mutant) {
            Guarantee::Property(property) => Fact::Violates(property.name()),
            Guarantee::Linearizability => Fact::Linearizable(false),
        };
        assert!(last_facts(&wrong_file(mutant)).contains(&fallen));
        let twin = last_facts(&twin_file(mutant));
        assert!(twin.contains(&Fact::Safe), "{mutant}");
        assert!(twin.contains(&Fact::Linearizable(true)), "{mutant}");
    }
}

#[test]
fn twin_differs_only_in_rule() {
    for mutant in wrong_rules() {
        let (wrong, twin) = (file(&wrong_file(mutant)), file(&twin_file(mutant)));
        assert_eq!(wrong.config.raft.policy, Policy::of([mutant]));
        assert!(twin.config.raft.policy.is_correct(), "{mutant}");
        let mut mended = wrong.config.clone();
        mended.raft.policy = Policy::CORRECT;
        assert_eq!(mended, twin.config, "{mutant}");
        assert_eq!((wrong.seed, wrong.until), (twin.seed, twin.until));
        let acts = |scenario: &Scenario| {
            let steps = scenario.steps.iter();
            let acts = steps.filter(|step| !matches!(step.verb, Verb::Expect(_)));
            let acts = acts.map(|step| (step.at, step.verb.clone()));
            acts.collect::<Vec<_>>()
        };
        assert_eq!(acts(&wrong), acts(&twin), "{mutant}");
    }
}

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
        let mut run = run_of(file(&wrong_file(mutant)));
        run.run_to(at_millis(millis));
        assert_eq!(
            run.answer(subject).say(Lang::English),
            format!("{sentence} A wrong rule may be the cause: {mutant}.")
        );
    }
}

#[test]
fn documentation_names_violated_properties() {
    let document = include_str!("../../../../docs/rules-reference.md");
    for mutant in wrong_rules() {
        let row = format!("| `{}` |", broken_guarantee(mutant));
        let row = document.lines().find(|line| line.starts_with(&row));
        let row = row.unwrap_or_else(|| panic!("no row of {mutant}"));
        assert!(row.contains(&format!("`{mutant}`")), "{row}");
    }
}
