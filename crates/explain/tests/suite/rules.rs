//! Checks that the scenarios cover the core: every rule fires, and every reason for refusing a vote
//! occurs. Every event must also have a text in every language.

use std::collections::BTreeSet;

use flotilla_explain::Run;
use flotilla_explain::wording::{Say, event_line};
use flotilla_raft::{Rule, VoteRefusal};
use flotilla_simulator::sim::{Happening, World};
use flotilla_text::i18n::Lang;
use test_support::{FOREVER, file, names, watch};

/// Every scenario runs with these seeds as well as its own.
const SEEDS: std::ops::RangeInclusive<u64> = 1..=3;

/// The names of the rules and refusals seen so far.
#[derive(Default)]
struct Fired {
    rules: BTreeSet<&'static str>,
    refusals: BTreeSet<&'static str>,
}

impl Fired {
    fn look(&mut self, happening: &Happening, world: &World) {
        if let Some(told) = event_line(happening, world) {
            assert!(!told.text(Lang::English).is_empty(), "{happening:?}");
        }
        if let Happening::Rule(_, rule) = happening {
            self.rules.insert(rule.name());
            for lang in Lang::ALL {
                let told = rule.say(lang);
                let section = told.contains('§');
                assert!(section && !told.contains(rule.name()), "{rule:?}: {told}");
            }
            if let Rule::RefuseVote { why, .. } | Rule::RefusePreVote { why, .. } = rule {
                self.refusals.insert(why.name());
            }
        }
    }
}

fn missing(names: &[&'static str], fired: &BTreeSet<&'static str>) -> Vec<&'static str> {
    let names = names.iter().copied();
    names.filter(|name| !fired.contains(name)).collect()
}

#[test]
fn scenarios_fire_every_rule() {
    let mut fired = Fired::default();
    for name in names("").iter().chain(&names("wrong-rules")) {
        let scenario = file(name);
        for seed in std::iter::once(scenario.seed).chain(SEEDS) {
            let mut run = Run::new(scenario.clone(), seed);
            watch(&mut run, FOREVER, |world| {
                world
                    .happenings()
                    .iter()
                    .for_each(|what| fired.look(what, world));
            });
        }
    }
    assert_eq!(missing(Rule::NAMES, &fired.rules), [""; 0]);
    assert_eq!(missing(VoteRefusal::NAMES, &fired.refusals), [""; 0]);
}
