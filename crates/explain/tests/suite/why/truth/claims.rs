//! Gives each kind of sentence a list of claims, so that a failure can name the false one.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_explain::Run;

/// The kind of a sentence, and the source of its first false claim.
pub type Finding = (&'static str, Option<&'static str>);

/// Defines a function that judges a value of an enum, and the list of that enum's variants.
macro_rules! claims_of {
    ($enum:ident, $kinds:ident, fn $judge:ident($at:ident) { $($($kind:ident $(($($field:pat),+))?)|+ => [$($claim:expr),+ $(,)?],)+ }) => {
        pub const $kinds: &[&str] = &[$($(concat!(stringify!($enum), "::", stringify!($kind))),+),+];

        pub fn $judge(value: &$enum, $at: &Truth<'_>) -> super::claims::Finding {
            let kind = match value {
                $($($enum::$kind { .. } => concat!(stringify!($enum), "::", stringify!($kind)),)+)+
            };
            let false_claim = match value.clone() {
                $($($enum::$kind $(($($field),+))?)|+ => None$(.or_else(|| (!$claim).then_some(stringify!($claim))))+,)+
            };
            (kind, false_claim)
        }
    };
}
pub(super) use claims_of;

#[derive(Default)]
pub struct Verdicts {
    checked: BTreeSet<&'static str>,
    /// A report on the first sentence that made each claim falsely.
    false_ones: BTreeMap<Finding, String>,
}

impl Verdicts {
    pub fn add(&mut self, run: &Run, finding: Finding, said: impl FnOnce() -> String) {
        let (kind, false_claim) = finding;
        self.checked.insert(kind);
        let Some(claim) = false_claim else {
            return;
        };

        self.false_ones.entry(finding).or_insert_with(|| {
            let world = run.world();
            let title = &run.scenario().title;
            let rules = world.config().raft.policy;
            let place = format!(
                "{title} ({rules}), seed {}, event {}",
                world.seed(),
                world.events()
            );
            format!(
                "false: {kind}\n    {place}: {}\n    This claim is false: {claim}",
                said()
            )
        });
    }

    /// Adds a claim that is a kind of its own.
    pub fn demand(
        &mut self,
        run: &Run,
        claim: &'static str,
        is_met: bool,
        said: impl FnOnce() -> String,
    ) {
        self.add(run, (claim, (!is_met).then_some(claim)), said);
    }

    /// Also asserts that each of these kinds was checked.
    pub fn assert_true(self, kinds: &[&str]) {
        let kinds = if test_support::has_all_seeds() {
            kinds
        } else {
            &[]
        };
        let unchecked = kinds.iter().filter(|kind| !self.checked.contains(**kind));
        let unchecked = unchecked.map(|kind| format!("no run says {kind}"));
        let failures = Vec::from_iter(self.false_ones.into_values().chain(unchecked));
        assert!(failures.is_empty(), "{}", failures.join("\n"));
    }
}
