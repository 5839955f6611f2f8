//! Completes an answer to *Why?* that blames changed rules. The simulator knows only their titles.

use flotilla_explain::answer::{Cause, Reasoning, WhyQuestion, WhyTarget};
use flotilla_explain::narration::{DeedReporter, Sentence};
use flotilla_explain::observed::{Initiator, Occasion};
use flotilla_explain::wording::{CauseNote, Reason};
use flotilla_explain::{Explained, Run};
use flotilla_raft::{Policy, Time};
use flotilla_simulator::scenario::{Advance, BareRun};
use flotilla_text::i18n::Translated;

use crate::demonstration::{Fork, with_rafts_rules};
use crate::{ChangedRule, QuorumSizes, RuleVerdict, definition};

/// An answer looks for the fork among so many events from the start of the run.
const FORK_EVENTS_MAX: u64 = 20_000;

/// Like [`Explained::answer`], but quotes the changed rules. For a harm, it adds what they can do, and where the run left Raft.
pub fn answer_with_rules(run: &Run, target: impl Into<WhyTarget>) -> Reasoning {
    use WhyQuestion::{LostWrite, Violation, WrongResult};
    let target = target.into();
    let is_harm = matches!(
        target,
        WhyTarget::Headline(Violation | WrongResult(..) | LostWrite(_))
    );
    let mut answer = run.answer(target);
    let Some(policy) = blamed(&answer).filter(|_| is_harm) else {
        return quote_rules(answer, run);
    };

    answer
        .reasons
        .retain(|reason| *reason != Reason::RulesChanged);
    let is_stuck = matches!(answer.reasons.first(), Some(Reason::InTrial(_)));
    for (wording, verdict, harm) in described(policy, run) {
        answer.reasons.push(wording);
        if verdict.violated().is_some() && is_stuck == (verdict == RuleVerdict::Stuck) {
            answer.reasons.push(Reason::RuleCanHarm(harm));
        }
    }

    answer.causes.extend(first_difference(run));
    answer
        .causes
        .sort_by_key(|cause| cause.occasion.map(|occasion| occasion.event));
    answer
}

/// Replaces [`Reason::RulesChanged`] with the wording of each changed rule.
pub fn quote_rules(mut answer: Reasoning, run: &Run) -> Reasoning {
    let mut reasons = answer.reasons.iter();
    if let Some(index) = reasons.position(|reason| *reason == Reason::RulesChanged) {
        let policy = blamed(&answer).unwrap_or(run.world().config().raft.policy);
        let wordings = described(policy, run).map(|(wording, ..)| wording);
        answer.reasons.splice(index..=index, wordings);
    }
    answer
}

fn blamed(answer: &Reasoning) -> Option<Policy> {
    answer.causes.iter().find_map(|cause| match cause.note {
        CauseNote::ChangedRules(titles) => Some(titles.0),
        _ => None,
    })
}

/// The wording of each changed rule, its verdict, and the reason for that verdict.
fn described(policy: Policy, run: &Run) -> impl Iterator<Item = (Reason, RuleVerdict, Translated)> {
    let changes = policy.changes().map(|change| {
        let wording = Translated::new(move |lang| ChangedRule::of(change, lang).new);
        let reason = Translated::new(move |lang| definition(change).reason.get(lang).to_owned());
        (
            Reason::RuleInForce(wording),
            RuleVerdict::of(change),
            reason,
        )
    });
    let quorums = QuorumSizes::of(policy, run.world().config().nodes.len()).map(|sizes| {
        let wording = Translated::new(move |lang| ChangedRule::of_quorums(sizes, lang).new);
        let reason = Translated::new(move |lang| sizes.reason(lang));
        (Reason::RuleInForce(wording), sizes.verdict(), reason)
    });
    changes.chain(quorums)
}

/// The first deed that Raft would not have done then. `None` if the runs first differ by an omission, or only now.
fn first_difference(run: &Run) -> Option<Cause> {
    let world = run.world();
    let mut changed = BareRun::new(run.script().clone(), world.seed());
    let mut twin = BareRun::new(with_rafts_rules(run.script()).into(), world.seed());
    let last_event = world.events().saturating_sub(1).min(FORK_EVENTS_MAX);
    let (lines, events) = deeds(&mut changed, last_event, world.now());
    let (twin_lines, _) = deeds(&mut twin, u64::MAX, changed.world().now());

    let Fork { at, changed, .. } = Fork::between(&lines, &twin_lines)?;
    let deed = changed.into_iter().next()?;
    let index = lines
        .iter()
        .rposition(|(time, line)| *time == at && *line == deed)?;
    let occasion = Occasion {
        event: events[index],
        at,
        initiator: Initiator::Servers,
    };
    let note = CauseNote::LeftRaft(Translated::new(move |lang| deed.say(lang)));
    Some(Cause::new(Some(occasion), note))
}

/// Plays a run, and returns its deeds and the number of each one's event.
fn deeds(run: &mut BareRun, last_event: u64, until: Time) -> (Vec<(Time, Sentence)>, Vec<u64>) {
    let mut reporter = DeedReporter::default();
    let mut deeds = Vec::new();
    run.extend();
    while run.world().events() < last_event {
        match run.advance(until) {
            Advance::Idle => break,
            Advance::Script => continue,
            Advance::Event => {}
        }
        let world = run.world();
        for line in reporter.report(world) {
            deeds.push(((world.now(), line), world.events()));
        }
    }
    deeds.into_iter().unzip()
}
