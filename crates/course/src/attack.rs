//! Plays the attacks on a step of an argument, and checks that the step is as its author says.

use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_raft::{Policy, Time};
use flotilla_rules::{Clause, Judgement, RuleSet, THEOREMS, definition};
use flotilla_simulator::check::{Property, Violation};
use flotilla_simulator::scenario::lesson::{Attack, Card, ProofStep};
use flotilla_simulator::scenario::{Expectation, ExpectedFact, Fact, Scenario, all_hold};
use flotilla_text::i18n::{Lang, paragraph};

use super::play::PATIENCE;
use super::{OpenCard, open, reached};

/// Something on which a step rests.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ProofPremise {
    Clause(Clause),
    Property(Property),
}

impl ProofPremise {
    pub fn named(name: &str) -> Option<Self> {
        Self::all().find(|premise| premise.name() == name)
    }

    pub const fn name(self) -> &'static str {
        match self {
            Self::Clause(clause) => clause.name(),
            Self::Property(property) => property.name(),
        }
    }

    fn all() -> impl Iterator<Item = Self> {
        let clauses = Clause::EVERY.iter().copied().map(Self::Clause);
        clauses.chain(THEOREMS.map(|theorem| Self::Property(theorem.property)))
    }
}

/// The run of a step with the rules of one attack.
#[derive(Clone, Debug)]
pub struct PlayedAttack {
    pub opening: OpenCard,
    pub outcome: AttackOutcome,
}

#[derive(Clone, Debug)]
pub enum AttackOutcome {
    /// The claim has become false at this time. The harm may come at the same time, or never.
    Fails(Time, Option<Violation>),
    /// The claim holds in this run. The judgement tells what the change does in others, if that is known.
    Holds(Option<Judgement>),
}

/// Pass the [scenario of the card](Scenario::of_card).
///
/// # Errors
/// If the card does not open with the settings of the attack.
pub fn play_attack(
    scenario: &Scenario,
    seed: u64,
    card: &Card,
    step: &ProofStep,
    attack: &Attack,
) -> Result<PlayedAttack, String> {
    let changed = Arc::new(Scenario {
        config: attack.config.clone(),
        ..scenario.clone()
    });
    let opening = open(&changed, seed, card)?;
    let mut run = opening.run.clone();
    let outcome = if reached(&mut run, &step.fails) {
        AttackOutcome::Fails(run.world().now(), harm(&mut run, step.harm))
    } else {
        AttackOutcome::Holds(judgement(attack))
    };
    Ok(PlayedAttack { opening, outcome })
}

/// Runs until the property is violated.
fn harm(run: &mut Run, property: Property) -> Option<Violation> {
    let violates = ExpectedFact {
        line: 0,
        fact: Fact::Violates(property.name()),
    };
    let condition = Expectation {
        items: vec![violates],
        within: Some(PATIENCE),
        lasts: None,
    };
    reached(run, &condition);
    let mut violations = run.monitor().violations().iter();
    violations
        .find(|violation| violation.property == property)
        .cloned()
}

fn judgement(attack: &Attack) -> Option<Judgement> {
    let policy = attack.config.raft.policy;
    if policy == Policy::CORRECT {
        return None;
    }

    let nodes = policy.has_quorums().then(|| attack.config.nodes.len());
    let mut rules = RuleSet::new(policy.changes(), nodes).ok()?;
    if policy.has_quorums() {
        let votes = quorum_size(policy.vote_quorum());
        let copies = quorum_size(policy.commit_quorum());
        rules = rules.with_quorums(votes, copies).ok()?;
    }
    rules.known()
}

/// A policy stores 0 for a quorum that is not set.
fn quorum_size(quorum: u8) -> Option<usize> {
    (quorum != 0).then_some(usize::from(quorum))
}

/// The author's words for the change, or else those of its wrong rules.
pub fn attack_wording(attack: &Attack, lang: Lang) -> String {
    if !attack.text.is_empty() {
        return attack.text.get(lang).to_owned();
    }
    let changes = attack.config.raft.policy.changes();
    paragraph(
        changes.map(|change| definition(change).wording.get(lang)),
        lang,
    )
}

/// The error has the position of the attack with the mistake, if it is in one.
pub(super) fn check_step(
    scenario: &Scenario,
    opening: &Run,
    card: &Card,
    step: &ProofStep,
) -> Result<(), (Option<usize>, String)> {
    check_without_attacks(opening, step).map_err(|why| (None, why))?;

    let seed = opening.world().seed();
    let mut is_refuted = false;
    for (index, attack) in step.attacks.iter().enumerate() {
        is_refuted |=
            check_attack(scenario, seed, card, step, attack).map_err(|why| (Some(index), why))?;
    }

    if !is_refuted {
        let message = "no attack makes `fails` true; change it, the attacks or the steps";
        return Err((None, message.into()));
    }
    Ok(())
}

fn check_without_attacks(opening: &Run, step: &ProofStep) -> Result<(), String> {
    for name in &step.rests_on {
        if ProofPremise::named(name).is_none() {
            let premises = Vec::from_iter(ProofPremise::all().map(ProofPremise::name)).join(", ");
            return Err(format!(
                "`{}` in `rests_on` is no clause or property; write one of {premises}",
                name.escape_debug()
            ));
        }
    }

    if let Some(until) = &step.until
        && !reached(&mut opening.clone(), until)
    {
        return Err("the `until` condition never becomes true".into());
    }
    if reached(&mut opening.clone(), &step.fails) {
        let message =
            "`fails` becomes true without an attack; describe a state in which the claim is false";
        return Err(message.into());
    }
    Ok(())
}

/// Returns `true` if the attack refutes the step's claim.
fn check_attack(
    scenario: &Scenario,
    seed: u64,
    card: &Card,
    step: &ProofStep,
    attack: &Attack,
) -> Result<bool, String> {
    let policy = attack.config.raft.policy;
    let has_wording = policy.changes().next().is_some() && !policy.has_quorums();
    if attack.text.is_empty() && !has_wording {
        return Err("no wrong rule describes this attack; add a `text`".into());
    }

    let played = play_attack(scenario, seed, card, step, attack)
        .map_err(|why| format!("with the settings of this attack, {why}"))?;
    let opening = &played.opening.run;
    if all_hold(&step.fails.items, opening.world(), opening.monitor()) {
        return Err(
            "in this attack, `fails` is already true when the card opens; open it earlier".into(),
        );
    }

    match played.outcome {
        AttackOutcome::Fails(at, Some(_)) => {
            let mut stopped = opening.clone();
            stopped.run_to(at);
            if !all_hold(&step.fails.items, stopped.world(), stopped.monitor()) {
                let message = "`fails` is true only between two events of the same moment, so readers cannot see it; change the steps";
                return Err(message.into());
            }
            Ok(true)
        }
        AttackOutcome::Fails(_, None) => {
            let message = "this attack makes the claim fail, but never violates the property in `harm`; change `harm` or the steps";
            Err(message.into())
        }
        AttackOutcome::Holds(_) => Ok(false),
    }
}
