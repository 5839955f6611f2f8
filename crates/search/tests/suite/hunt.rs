//! Tests the hunt, the random search for violations. It must find nothing in the correct core, and
//! must shrink each find for a wrong rule to a short scenario that reproduces it.

use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use flotilla_raft::{Policy, RuleChange};
use flotilla_search::hunt::{FoundViolation, Hunt};
use flotilla_simulator::scenario::{BareRun, parse};
use test_support::{seeds, wrong_rules};

/// Number of schedules for the correct core. Longer hunts are started by hand.
const SEEDS: u64 = 500;

/// Limits the steps of a shrunk find.
const STEPS_MAX: usize = 15;

/// Every wrong rule must be found within this many seeds. Most need a tenth of them.
const SOON_SEEDS: u64 = 2_000;

/// The same limit when the hunt starts at another seed, which shows that the first find was not
/// luck.
const LATE_SEEDS: u64 = 10_000;

/// The find with the smallest seed.
fn first(hunt: &Hunt, seeds: RangeInclusive<u64>) -> Option<FoundViolation> {
    let (next, best) = (AtomicU64::new(*seeds.start()), AtomicU64::new(*seeds.end()));
    let work = || {
        loop {
            let seed = next.fetch_add(1, Ordering::Relaxed);
            if seed > best.load(Ordering::Relaxed) {
                return None;
            }
            if let Some(find) = hunt.seed(seed) {
                best.fetch_min(seed, Ordering::Relaxed);
                return Some(find);
            }
        }
    };
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        let threads: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
        let finds = threads
            .into_iter()
            .map(|t| t.join().expect("nothing panics"));
        finds.flatten().min_by_key(|find| find.seed)
    })
}

#[test]
fn hunt_finds_nothing_in_correct_core() {
    let find = first(&Hunt::default(), 1..=seeds(SEEDS));
    assert!(
        find.is_none(),
        "{}",
        find.map(|find| find.to_toml()).unwrap_or_default()
    );
}

fn find(mutant: RuleChange, seeds: RangeInclusive<u64>) -> FoundViolation {
    let hunt = Hunt {
        nodes: None,
        policy: Policy::of([mutant]),
    };
    let find = first(&hunt, seeds.clone());
    find.unwrap_or_else(|| panic!("{mutant} is not found in seeds {seeds:?}"))
}

fn is_found_and_shrunk(mutant: RuleChange, seeds: RangeInclusive<u64>) {
    let find = find(mutant, seeds);
    let shrunk = find.shrunk(&mut |_| {});
    let text = shrunk.to_toml();
    assert!(shrunk.steps() <= STEPS_MAX, "{mutant}:\n{text}");
    assert_eq!(shrunk.falls, find.falls, "{mutant}:\n{text}");
    let scenario = parse(&text).unwrap_or_else(|errors| panic!("{mutant}: {errors:?}\n{text}"));
    let mut run = BareRun::new(Arc::new(scenario), shrunk.seed);
    run.run_to_end();
    assert!(run.is_ok(), "{mutant}: {:?}\n{text}", run.failures());
}

/// A hunt needs all its seeds, so the tests of every day try fewer rules.
fn hunted_rules() -> impl Iterator<Item = RuleChange> {
    let count = seeds(wrong_rules().count() as u64);
    wrong_rules().take(count as usize)
}

#[test]
fn finds_and_shrinks_every_wrong_rule() {
    for mutant in hunted_rules() {
        is_found_and_shrunk(mutant, 1..=SOON_SEEDS);
    }
}

#[test]
fn finds_every_wrong_rule_from_later_seeds() {
    for mutant in hunted_rules() {
        let find = find(mutant, SOON_SEEDS + 1..=SOON_SEEDS + LATE_SEEDS);
        println!("{mutant}: seed {}, {}", find.seed, find.falls);
    }
}
