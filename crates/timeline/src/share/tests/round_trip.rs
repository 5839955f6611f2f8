//! Any run opens as it was shared, and a changed link does not open.

use flotilla_explain::Run;
use flotilla_raft::{Policy, RuleChange};
use flotilla_search::hunt::Hunt;
use flotilla_simulator::scenario::{Step, Verb};
use flotilla_simulator::sim::kv::{ClientId, Operation};
use proptest::prelude::*;

use super::*;
use crate::BranchId;

fn digest(scenario: &Scenario) -> u64 {
    let mut run = Run::of(scenario.clone());
    run.run_to_end();
    run.world().digest().value()
}

fn is_opened_as_it_was(shared: &SharedRun) {
    let fragment = encode(shared).expect("a link can hold it");
    let opened = decode(&fragment).map(shared_without_lines);
    assert_eq!(opened, Ok(shared_without_lines(shared.clone())));
}

/// A random scenario of the hunt with random texts.
fn any_scenario() -> impl Strategy<Value = Scenario> {
    let texts = proptest::collection::vec((any::<String>(), any::<String>()), 0..6);
    (0..1_000_000_u64, any::<bool>(), "[^\\p{C}]{0,20}", texts).prop_map(
        |(seed, wrong, title, texts)| {
            let policy = if wrong {
                Policy::of([RuleChange::ForgetVote])
            } else {
                Policy::CORRECT
            };
            let hunt = Hunt {
                nodes: None,
                policy,
            };
            let mut scenario = hunt.run(seed).scenario().clone();
            scenario.title = format!("{title}.");
            let step = |(key, value): (String, String)| Step {
                at: scenario.until,
                line: Step::NO_LINE,
                after_events: key.len() as u32 % 7,
                verb: Verb::Operation {
                    client: ClientId(0),
                    operation: Operation::Put {
                        key: key.into(),
                        value: value.into(),
                    },
                    node: None,
                },
            };
            scenario.steps.extend(texts.into_iter().map(step));
            scenario
        },
    )
}

prop_compose! {
    fn any_presentation()(
        is_shown in any::<bool>(),
        title in "[=A-Z#,'\"&<€ñ漢]{0,200}",
        panel in "[a-z]{0,9}",
        stops in proptest::collection::vec((any::<u32>(), any::<u64>(), 0..=LATEST.0, "[=A-Z#,'\"&<€ñ漢]{0,200}"), 0..4),
    ) -> Presentation {
        let stop = |(branch, tick, at, caption)| {
            Stop { branch: BranchId(branch), at: Moment { tick, at: Time(at) }, caption }
        };
        Presentation { is_shown, title, panel, stops: stops.into_iter().map(stop).collect() }
    }
}

prop_compose! {
    fn any_shared()(branches in proptest::collection::vec(any_scenario(), 1..4))(
        shown in 0..branches.len(),
        branches in Just(branches),
        tick in any::<u64>(),
        at in 0..=LATEST.0,
        speed in proptest::num::f64::POSITIVE | proptest::num::f64::SUBNORMAL,
        selected in proptest::option::of(1..=NodeId::MAX),
        student in proptest::option::of("[=A-Z#,'\"&<€ñ漢]{1,100}"),
        ends in proptest::collection::vec((any::<u64>(), 0..=LATEST.0), 0..4),
        presentation in proptest::option::of(any_presentation()),
    ) -> SharedRun {
        let selected = selected.and_then(NodeId::new);
        let ends = ends.into_iter().take(branches.len());
        let ends = ends.map(|(tick, at)| Moment { tick, at: Time(at) }).collect();
        SharedRun { branches, ends, shown, tick, at: Time(at), speed: speed.abs(), selected, student, presentation, first_name: None, replies: Vec::new() }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn shared_runs_round_trip(shared in any_shared()) {
        is_opened_as_it_was(&shared);
    }
}

proptest! {
    #[test]
    fn rejects_arbitrary_fragment(fragment in any::<String>()) {
        prop_assert!(decode(&fragment).is_err());
        prop_assert!(decode(&("1.".to_owned() + &fragment)).is_err());
    }

    #[test]
    fn rejects_arbitrary_letters(letters in "[A-Za-z0-9_-]{0,300}") {
        prop_assert!(decode(&("1.".to_owned() + &letters)).is_err());
    }

    #[test]
    fn arbitrary_bytes_unpack_to_requested_length(bytes in proptest::collection::vec(any::<u8>(), 0..60), length in 0_usize..2_000) {
        prop_assert_eq!(pack::unpack(&bytes, length).len(), length);
    }

    #[test]
    fn packed_bytes_round_trip(bytes in proptest::collection::vec(any::<u8>(), 0..600)) {
        prop_assert_eq!(pack::unpack(&pack::pack(&bytes), bytes.len()), bytes);
    }
}

#[test]
fn scenario_with_every_key_round_trips() {
    let everything = scenario(include_str!(
        "../../../../../tests/data/scenarios/everything.toml"
    ));
    is_opened_as_it_was(&sharing(vec![everything]));
}

#[test]
fn hunted_run_keeps_digest_in_link() {
    for seed in 1..=20 {
        let hunted = Hunt::default().run(seed).scenario().clone();
        let shared = sharing(vec![hunted]);
        let opened = decode(&encode(&shared).expect("it is small")).expect("it is whole");
        assert_eq!(
            digest(&opened.branches[0]),
            digest(&shared.branches[0]),
            "seed {seed}"
        );
    }
}

#[test]
fn rejects_link_with_flipped_bit() {
    let fragment = encode(&small()).expect("it is small");
    for place in 0..fragment.len() {
        for bit in 0..8 {
            let mut bytes = fragment.clone().into_bytes();
            bytes[place] ^= 1 << bit;
            refusal(&String::from_utf8_lossy(&bytes));
        }
    }
}

#[test]
fn rejects_truncated_link() {
    let fragment = encode(&small()).expect("it is small");
    for end in 0..fragment.len() {
        assert_eq!(refusal(&fragment[..end]), ShareError::Damaged, "{end}");
        assert_eq!(
            refusal(&fragment[fragment.len() - end..]),
            ShareError::Damaged,
            "{end}"
        );
    }
    for more in ["A", ".", ")", " ", "%20", "\n"] {
        assert_eq!(refusal(&format!("{fragment}{more}")), ShareError::Damaged);
    }
}
