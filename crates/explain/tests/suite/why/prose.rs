//! Tests that explanations are paragraphs of whole sentences.

use flotilla_explain::{Explained, Run};
use flotilla_simulator::scenario::Advance;
use flotilla_text::i18n::Lang;
use test_support::file;

use super::every_subject;

#[test]
fn explanations_are_whole_sentences() {
    for name in [
        "chaos_snapshots",
        "joint_consensus",
        "lease",
        "wrong-rules/commit-prior-term",
    ] {
        let mut run = Run::of(file(name));
        let end = run.scenario().until;
        while run.advance(end) != Advance::Idle {
            if run.world().events().is_multiple_of(101) {
                every_subject(&run, |subject| {
                    assert_is_prose(&run.answer(subject).say(Lang::English));
                });
            }
        }
    }
}

fn assert_is_prose(said: &str) {
    assert!(said.ends_with('.'), "{said}");
    assert!(!said.contains("; ") && !said.contains(".."), "{said}");
    for sentence in said.split(". ") {
        assert!(sentence.starts_with(char::is_uppercase), "{said}");
    }
}
