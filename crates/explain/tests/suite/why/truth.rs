//! Checks every kind of sentence, reason and cause against the world, for headlines and for clicks alike. The sentences
//! come from the page's session. An exhaustive `match` gives each kind its claims, so a new kind does not compile without
//! them. A kind that no run produces fails, too. The claims share no code with `explain`. A forecast is compared with a
//! copy of the run that goes on, and a "never" with the rest of the run.
//!
//! `TRUTH_SEEDS=2000 cargo test --workspace --test explain why::truth` checks more runs.

mod causes;
mod claims;
mod click;
mod election_loop;
mod exchanges;
mod facts;
mod fates;
mod future;
mod history;
mod lab_clients;
mod lines;
mod marks;
mod oracle;
mod pre_vote;
mod promises;
mod questions;
mod reader;
mod reading;
mod reasons;
mod results;
mod runs;
mod senders;
mod situations;
mod story;
mod violations;
mod visit;

use claims::Verdicts;
pub use questions::QUESTIONS;
use test_support::random_verbs::USUAL_VERBS;
use visit::Visit;

/// Only the free lab says these, which `visits/rest.rs`, `visits/results.rs`, `visits/beats.rs` and
/// `visits/proxy.rs` of the page check.
const ONLY_IN_FREE_LAB: [&str; 7] = [
    "Situation::Unsettled",
    "Damage::StoredLate",
    "Line::NewClient",
    "Line::ProxyTries",
    "Line::Beat",
    "Line::BeatOfStored",
    "Line::BeatOfCommitted",
];

/// The session quotes the changed rule instead.
const REPLACED: &str = "Reason::RulesChanged";

/// The check of liveness comes after the last event, so no visit reads these. The transcripts `stalled-*` pin them.
const AFTER_THE_END: [&str; 2] = ["Reason::InTrial", "Reason::StuckAt"];

#[test]
fn every_kind_of_sentence_occurs_and_is_true() {
    let mut verdicts = Verdicts::default();
    for scenario in runs::prepared() {
        runs::play_and_recover(Visit::of_scenario(scenario, &mut verdicts));
    }
    for run in runs::recorded() {
        let mut visit = Visit::of_recorded(run, &mut verdicts);
        visit.play_until(visit.run().scenario().until);
    }

    let seeds = std::env::var("TRUTH_SEEDS").map_or(test_support::seeds(runs::SEEDS), |seeds| {
        seeds.parse().expect("a number")
    });
    let labs = (0..seeds)
        .chain(runs::RARE_SEEDS.iter().copied())
        .map(runs::lab);
    for lab in labs.chain((0..seeds / 12).map(runs::lab_with_logs)) {
        runs::act_randomly(Visit::of_scenario(lab, &mut verdicts), USUAL_VERBS);
    }
    for lab in (0..seeds / 6).map(runs::lab) {
        runs::act_randomly(Visit::of_scenario(lab, &mut verdicts), runs::FREE_LAB_VERBS);
    }
    for lab in (0..seeds / 10).map(runs::lab_with_regions) {
        runs::act_randomly(Visit::of_scenario(lab, &mut verdicts), USUAL_VERBS);
    }
    for lab in (0..seeds / 12).map(runs::lab_with_proxy) {
        runs::act_randomly(Visit::of_scenario(lab, &mut verdicts), runs::PROXY_VERBS);
    }

    let kinds = [
        lines::LINES,
        violations::DAMAGES,
        violations::ASSUMPTIONS,
        election_loop::ELECTION_LOOPS,
        election_loop::CONDITIONS,
        fates::FATES,
        results::READ_RESULTS,
        results::SERVER_RESULTS,
        results::CLAIMS,
        senders::CLAIMS,
        situations::SITUATIONS,
        story::CLAIMS,
        marks::CLAIMS,
        promises::CLAIMS,
        QUESTIONS,
        reasons::REASONS,
        reasons::OUTLOOKS,
        causes::CAUSES,
    ];
    let mut kinds = kinds.concat();
    kinds.retain(|kind| {
        *kind != REPLACED && !AFTER_THE_END.contains(kind) && !ONLY_IN_FREE_LAB.contains(kind)
    });
    verdicts.assert_true(&kinds);
}
