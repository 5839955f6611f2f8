//! The texts of *Rules*. The clauses, their changes and the verdicts come from the crate `flotilla-rules`.

use flotilla_app::rules::PredictedVerdict;
use flotilla_text::i18n::catalogue;

catalogue! {
    pub(super) RulesTexts {
        title: "Change a rule. See what happens.";
        subtitle: "The paper's Figure 2, in our own words";
        ask_first: "Let me predict";
        combine: "Combine changes";
        restore_all: "Restore Raft's rules";
        restore(rule: &str): "Restore Raft's rule: {rule}";

        beyond: "Beyond Figure 2";
        /// `fields` are names from the paper, such as "term, leaderId".
        request(fields: &str): "Request: {fields}";
        reply(fields: &str): "Reply: {fields}";
        changes(count: usize): "one change" | "{count} changes" for count;
        keep: "Keep Raft's rule";
        /// The label of a rule's original wording.
        old: "Raft";
        /// The label of a rule's new wording.
        new_wording: "Changed";
        quorums: "Quorums";
        about_quorums: "Raft asks a majority both to elect and to commit. Try other sizes.";
        votes: "Votes to win an election";
        copies: "Copies to commit an entry";
        use_sizes: "Use these sizes";

        verdict: "Verdict";
        invitation: "What if one line were different?";
        how: "Choose a rule, and one of its changes. Predict the verdict, and then watch a run that shows it.";
        classics: "Or begin with a classic:";
        harmless_pair: "Each is harmless, and together they elect two leaders";
        question: "What does this do to Raft?";
        skip: "Show the verdict";
        is_right: "Your prediction was right.";
        is_wrong(verdict: &str): "You predicted “{verdict}”.";
        is_open(verdict: &str): "You predicted “{verdict}”. This search cannot decide that.";
        searching: "Searching for a run that does harm…";
        replaying: "Trying the known runs with these rules";
        tried(count: u64, all: u64): "Random runs tried: {count} of {all}";
        shrinking(count: usize): "Found a run. Steps left after shortening: {count}";
        search_longer: "Search longer";
        premises: "The argument rests on other clauses";
        no_run: "No run can show that a change is harmless. This verdict rests on the argument above.";

        watch: "Watch the run";
        with_raft: "With Raft's rules";
        with_change: "With the changed rules";
        try_it: "Try in the lab";
        for_teachers: "For teachers";
        present: "Present";
        homework: "Add to the homework";
        effect_on_proof: "What this does to the proof";
        read_proof: "Read the proof";

        to_verdict: "Back to the verdict";
        steps: "Steps";
        step(number: usize): "Step {number}";
        goes_on: "the run continues";
        nothing_happens: "The events marked in the other run do not happen here.";
        fork: "The two runs part here.";
    }
}

catalogue! {
    pub(super) fn RulesTexts::predicted(PredictedVerdict) {
        Unsafe: "Unsafe";
        Stuck: "Safe, but can get stuck";
        Harmless: "Harmless";
    }
}

catalogue! {
    pub(super) fn RulesTexts::meaning(PredictedVerdict) {
        Unsafe: "Some run violates a property of Figure 3, or gives a client a wrong result.";
        Stuck: "A connected majority can make no progress, or a follower never catches up.";
        Harmless: "At worst, the cluster becomes slower.";
    }
}
