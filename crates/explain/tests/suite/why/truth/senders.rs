//! Checks who acts: words about an operation name its sender, by one name, and no other sender.

use flotilla_explain::answer::WhyQuestion;
use flotilla_simulator::sim::{LegEnd, World};

use super::claims::Verdicts;
use super::history::Truth;

/// Each of these occurs in some run.
pub const CLAIMS: &[&str] = &[BY_LETTER, WITHOUT_LETTER, PROXY];

const BY_LETTER: &str = "one of the lab's clients is called only by its own letter";
const WITHOUT_LETTER: &str = "no other sender has a letter";
const PROXY: &str = "only an operation that goes through the proxy names it";

pub fn check(said: &str, operation: u64, at: &Truth<'_>, verdicts: &mut Verdicts) {
    let words = Vec::from_iter(said.split([' ', ',', '.', '?', '\'']));
    let is_letter =
        |word: &str| word.len() == 1 && word.chars().all(|letter| letter.is_ascii_uppercase());
    let mentions = words
        .windows(3)
        .filter(|words| words[1].eq_ignore_ascii_case("client"));
    let mut demand = |claim, is_met| verdicts.demand(at.run, claim, is_met, || said.to_owned());

    let own = at
        .world
        .lab_client_of(operation)
        .map(|client| client.letter.to_string());
    // A mention at the very beginning has no word before it.
    let first = words
        .get(1)
        .filter(|_| words[0] == "Client")
        .map(|name| ("", *name));
    for (before, name) in mentions.map(|words| (words[0], words[2])).chain(first) {
        match &own {
            // "A client" speaks of any client.
            Some(_) if before.eq_ignore_ascii_case("a") && !is_letter(name) => {}
            Some(letter) => demand(BY_LETTER, name == letter),
            None => demand(WITHOUT_LETTER, !is_letter(name)),
        }
    }

    if words.contains(&"proxy") {
        demand(
            PROXY,
            at.past().any(|world| {
                has_leg_at_proxy(world, operation) || is_behind_proxy(world, operation)
            }),
        );
    }
}

fn is_behind_proxy(world: &World, operation: u64) -> bool {
    let trail = world.trail(operation);
    trail.is_some_and(|trail| world.has_proxy(trail.beside))
}

fn has_leg_at_proxy(world: &World, operation: u64) -> bool {
    let mut legs = world
        .departed_legs()
        .filter(|leg| leg.operation == operation);
    legs.any(|leg| leg.from == LegEnd::Proxy || leg.to == LegEnd::Proxy)
}

/// The operation that a question is about. A wrong result is left out, because its disproof names several clients.
pub const fn operation_of(question: &WhyQuestion) -> Option<u64> {
    match *question {
        WhyQuestion::Read(_, operation)
        | WhyQuestion::Unserved(_, operation)
        | WhyQuestion::Retry(operation)
        | WhyQuestion::LateWrite(.., operation)
        | WhyQuestion::NeedlessRetry(_, operation)
        | WhyQuestion::WaitingRead(operation, _)
        | WhyQuestion::WaitingWrite(_, operation, _)
        | WhyQuestion::OutOfReach(.., operation)
        | WhyQuestion::FailedRead(operation)
        | WhyQuestion::Search(_, operation)
        | WhyQuestion::NoReply(_, operation) => Some(operation),
        WhyQuestion::Fate(ref asked) => Some(asked.write.request),
        _ => None,
    }
}
