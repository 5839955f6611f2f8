//! *Why?* says what a changed rule has done.

use flotilla_explain::answer::WhyQuestion::{LostWrite, Violation, WrongResult};
use flotilla_explain::wording::{CauseNote, Reason};
use flotilla_explain::{Explained, Run};
use flotilla_raft::RuleChange;
use flotilla_rules::{RuleSet, RuleVerdict, answer_with_rules, definition};
use flotilla_text::i18n::Lang;

#[test]
fn each_unsafe_demonstration_gets_its_reason_and_its_fork() {
    for change in RuleChange::every() {
        if !matches!(RuleVerdict::of(change), RuleVerdict::Unsafe(_)) {
            continue;
        }
        let shown = RuleSet::from(change)
            .known()
            .unwrap()
            .demonstration
            .unwrap();
        let start = Run::new(shown.changed.scenario.clone(), shown.changed.scenario.seed);
        let mut run = start.clone();
        run.run_to_end();

        let mut rows = run.narration().story.rows();
        let harm = rows
            .rfind(|row| {
                matches!(
                    row.question,
                    Some(Violation | WrongResult(..) | LostWrite(_))
                )
            })
            .unwrap();
        let answer = answer_with_rules(&start.at_event(harm.event), harm.question.clone().unwrap());

        let said = answer.say(Lang::English);
        assert!(
            said.contains(definition(change).reason.get(Lang::English)),
            "{change}: {said}"
        );
        assert!(!answer.reasons.contains(&Reason::RulesChanged), "{change}");

        let mut causes = answer.causes.iter();
        let step = causes.find(|cause| matches!(cause.note, CauseNote::LeftRaft(_)));
        if let Some(fork) = shown.fork.filter(|fork| fork.at < harm.at) {
            let expected = (!fork.changed.is_empty()).then_some(fork.at);
            assert_eq!(
                step.map(|step| step.occasion.unwrap().at),
                expected,
                "{change}"
            );
        }
    }
}
