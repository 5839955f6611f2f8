//! The checks catch every mutant, a deliberately wrong rule of the core. Each has a scenario that
//! violates its property with every seed, and a twin with the correct rule that violates none.

use flotilla_raft::{Policy, RuleChange};
use flotilla_simulator::check::{Guarantee, Property};
use flotilla_simulator::scenario::{BareRun, Fact, Scenario, Verb};
use test_support::{broken_guarantee, file, names, wrong_rules};

/// Every scenario must hold with these seeds as well as its own.
const SEEDS: std::ops::RangeInclusive<u64> = 1..=8;

fn wrong_file(mutant: RuleChange) -> String {
    format!("wrong-rules/{mutant}")
}

fn twin_file(mutant: RuleChange) -> String {
    format!("wrong-rules/{mutant}_twin")
}

/// Runs the scenario to its end with each seed, and asserts that its expectations hold.
fn runs(name: &str) -> impl Iterator<Item = BareRun> {
    let scenario = file(name);
    std::iter::once(scenario.seed)
        .chain(SEEDS)
        .map(move |seed| {
            let mut run = BareRun::new(scenario.clone(), seed);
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

fn linearizable(run: &BareRun) -> Option<bool> {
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
fn documentation_names_violated_properties() {
    let document = include_str!("../../../../docs/rules-reference.md");
    for mutant in wrong_rules() {
        let row = format!("| `{}` |", broken_guarantee(mutant));
        let row = document.lines().find(|line| line.starts_with(&row));
        let row = row.unwrap_or_else(|| panic!("no row of {mutant}"));
        assert!(row.contains(&format!("`{mutant}`")), "{row}");
    }
}
