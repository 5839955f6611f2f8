//! The chapter *Why Raft is safe*: its attacks, its puzzles and its map. Also the mistakes that authors make in such cards.

use std::cmp::Ordering;
use std::collections::BTreeSet;

use flotilla_course::{
    AttackOutcome, LessonSeries, ProofPremise, RivalLog, TwoGroups, check, open, play_attack,
};
use flotilla_raft::{NodeId, NodeSet, RuleChange};
use flotilla_rules::{ProofDamage, RuleSet, RuleVerdict, THEOREMS, definition};
use flotilla_simulator::check::{Guarantee, Property};
use flotilla_simulator::scenario::{Scenario, parse};
use flotilla_text::i18n::Lang;

use crate::claims::first_failure;
use crate::course::lesson;

#[test]
fn attacks_stop_where_the_claim_fails() {
    let mut wrong = Vec::new();
    let mut steps = 0;
    for listed in LessonSeries::PROOF.lessons() {
        let written = lesson(listed.id);
        for card in &written.lesson.as_ref().expect("a lesson").cards {
            let Some(step) = card.task.step() else {
                continue;
            };
            steps += 1;
            let address = format!("{}/{}", listed.id, card.id);
            let twin = written.of_card(card);
            assert!(twin.config.raft.policy.is_correct(), "{address}");
            if let Some(at) = first_failure(&address, Scenario::clone(&twin)) {
                wrong.push(format!("{address} fails with Raft's rules at {at}"));
            }
            for attack in &step.attacks {
                let played = play_attack(&twin, twin.seed, card, step, attack).expect(&address);
                let stop = match played.outcome {
                    AttackOutcome::Fails(at, _) => Some(at),
                    AttackOutcome::Holds(judgement) => {
                        let verdict = judgement.expect(&address).verdict;
                        assert!(
                            matches!(verdict, RuleVerdict::Unsafe(_)) && !attack.why.is_empty(),
                            "{address}"
                        );
                        None
                    }
                };
                let changed = Scenario {
                    config: attack.config.clone(),
                    ..Scenario::clone(&twin)
                };
                let failure = first_failure(&address, changed);
                if failure != stop {
                    wrong.push(format!(
                        "{address}, line {}: fails at {failure:?}, but stops at {stop:?}",
                        attack.line
                    ));
                }
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
    assert_eq!(steps, 26);
}

#[test]
fn map_has_exactly_the_premises_of_the_steps() {
    for (place, (theorem, listed)) in THEOREMS
        .iter()
        .zip(LessonSeries::PROOF.lessons())
        .enumerate()
    {
        assert_eq!(theorem.property.name(), listed.id);
        let written = lesson(listed.id);
        let cards = &written.lesson.as_ref().expect("a lesson").cards;
        let steps = cards.iter().filter_map(|card| card.task.step());
        let used = BTreeSet::from_iter(steps.flat_map(|step| &step.rests_on).map(String::as_str));
        let clauses = theorem.clauses.iter().copied().map(ProofPremise::Clause);
        let drawn = clauses.chain(
            theorem
                .properties
                .iter()
                .copied()
                .map(ProofPremise::Property),
        );
        assert_eq!(BTreeSet::from_iter(drawn.map(ProofPremise::name)), used);
        let is_earlier = |used: &Property| {
            THEOREMS[..place]
                .iter()
                .any(|other| other.property == *used)
        };
        assert!(theorem.properties.iter().all(is_earlier));
    }
}

#[test]
fn map_leads_from_each_unsafe_change_to_its_violation() {
    for change in RuleChange::every() {
        let clause = definition(change).clause;
        if let RuleVerdict::Unsafe(Guarantee::Property(property)) = RuleVerdict::of(change)
            && clause.is_in_figure_2()
        {
            assert!(
                ProofDamage::of(&change.into(), None).is_unproved(property),
                "{change}"
            );
        }
    }
    let unproved = |change: RuleChange| {
        let rules = RuleSet::from(change);
        let damage = ProofDamage::of(&rules, rules.known().as_ref());
        THEOREMS.map(|theorem| damage.is_unproved(theorem.property))
    };
    assert_eq!(
        unproved(RuleChange::CommitPriorTerm),
        [false, false, false, true, true]
    );
    assert_eq!(unproved(RuleChange::ForgetVote), [true; 5]);
    assert_eq!(unproved(RuleChange::CommitNeedsAll), [false; 5]);
}

#[test]
fn two_majorities_always_name_a_shared_server() {
    for servers in 2..=5 {
        let group = |bits: usize| {
            NodeSet::from_iter(
                (0..servers)
                    .filter(|place| bits >> place & 1 == 1)
                    .map(NodeId::from_index),
            )
        };
        for bits in 0..1 << (2 * servers) {
            let groups = [group(bits), group(bits >> servers)];
            let attempt = TwoGroups { servers, groups };
            let are_majorities = groups.iter().all(|group| 2 * group.len() > servers);
            let said = attempt.say(Lang::English);
            assert_eq!(
                said.starts_with('S') && said.contains("in both"),
                are_majorities,
                "{said}"
            );
        }
    }
}

#[test]
fn every_rival_log_is_defeated() {
    let written = lesson("leader-completeness");
    let cards = &written.lesson.as_ref().expect("a lesson").cards;
    let card = cards
        .iter()
        .find(|card| card.id == "a-rival-log")
        .expect("the puzzle");
    let opening = open(&written.of_card(card), 1, card).expect("it opens");
    let mut empty = RivalLog::of(opening.run.world()).expect("a puzzle");
    empty.remove_last();
    assert!(empty.own_log().is_empty());
    let mut attempts = vec![empty];
    let mut seen = BTreeSet::new();
    while let Some(rival) = attempts.pop() {
        let (verdict, reason) = rival.say(Lang::English);
        let wins = rival.election().wins;
        if let Some(case) = rival.case() {
            seen.insert((case, wins));
            // The leader of term 2 began at index 2.
            let first_of_term = rival.own_log().iter().position(|term| term.0 == 2);
            let is_impossible = wins || first_of_term.is_some_and(|position| position != 1);
            assert_eq!(verdict.contains("cannot exist"), is_impossible, "{rival:?}");
            assert_eq!(reason.contains(" refuses"), !is_impossible, "{reason}");
        }
        for term in rival.terms().filter(|&term| rival.can_append(term)) {
            let mut longer = rival.clone();
            longer.append(term);
            attempts.push(longer);
        }
    }
    let expected = [
        (Ordering::Less, false),
        (Ordering::Equal, false),
        (Ordering::Equal, true),
        (Ordering::Greater, true),
    ];
    assert_eq!(Vec::from_iter(seen), expected);
}

const STEP: &str = "title = 't'
nodes = 3
step = [{ at = '1ms', timeout = 'S1' }, { at = '50ms', timeout = 'S2' }]
network = { latency = '10ms' }
[lesson]
id = 't'
[[lesson.card]]
id = 'c'
claim = 'Only winners lead.'
rests_on = ['all-2']
fails = { roles = { S1 = 'leader' }, term = { S1 = 2 } }
harm = 'election-safety'
attack = [{ raft = { mutant = 'lead-on-in-higher-term' } }]
[[lesson.card]]
id = 'p'
ask = 'Keep them apart.'
puzzle = 'majorities'
";

#[test]
fn mistakes_in_steps_and_puzzles_are_named() {
    let told = |text: &str| match parse(text) {
        Ok(scenario) => String::from_iter(
            check(&scenario, 1..=1)
                .into_iter()
                .map(|failure| failure.message),
        ),
        Err(errors) => String::from_iter(errors.iter().map(ToString::to_string)),
    };
    assert_eq!(told(STEP), "");
    for (right, wrong, message) in [
        ("'all-2'", "'all-9'", "`all-9` in `rests_on` is no clause"),
        ("S1 = 2", "S1 = 1", "`fails` becomes true without an attack"),
        ("S1 = 2", "S1 = 77", "no attack makes `fails` true"),
        (
            "'election-safety'",
            "'log-matching'",
            "never violates the property in `harm`",
        ),
        ("'election-safety'", "'liveness'", "property of Figure 3"),
        ("harm = 'election-safety'", "", "`harm`"),
        (
            "mutant = 'lead-on-in-higher-term'",
            "vote_quorum = 1",
            "add a `text`",
        ),
        ("attack = [{", "attack = []\n#", "1 to 4 attacks"),
        ("id = 'c'", "id = 'c'\npoints = 1", "a step has no `points`"),
        (
            "'majorities'",
            "'majorities'\nlasts = '1s'",
            "a puzzle has no `lasts`",
        ),
        (
            "'majorities'",
            "'rival-log'",
            "needs an entry that a server knows",
        ),
        (
            "'majorities'",
            "'rival-log'\ndefeated_by = ['c']",
            "name three steps",
        ),
        (
            "'majorities'",
            "'rival-log'\ndefeated_by = ['c', 'c', 'p']",
            "`p` in `defeated_by`",
        ),
        ("nodes = 3", "nodes = 9", "2 to 7 servers"),
    ] {
        let told = told(&STEP.replace(right, wrong));
        assert!(told.contains(message), "{wrong}: {told}");
    }
}
