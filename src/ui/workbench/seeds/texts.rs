//! The texts of the tab *200 seeds*.

use flotilla_text::i18n::catalogue;

catalogue! {
    pub(crate) SeedsTexts {
        title: "200 seeds";
        again: "Repeat the current run";
        repeat: "Repeat with 200 seeds";
        hint:
            "Runs the same scenario with the seeds 1 to 200. Each action meets a server in the same role as in your run, such as the leader. If there is none at that moment, the action comes a little earlier or later. Click or tap a maximum value in the results to watch the run that produced it.";
        runs: "Runs";
        failed: "The runs could not start. Reload the page, and try again.";
        maximum: "maximum";
        /// `name` is that of a row of the table.
        unfinished(name: &str, count: u64):
            "In {count} run, a wait in the row “{name}” had no end, so ≥ marks a lower bound."
            | "In {count} runs, a wait in the row “{name}” had no end, so ≥ marks a lower bound." for count;
        caption(title: &str, time: &str): "{title}, up to {time}";
        of_your_run(time: &str): "Your run, up to {time}";
        /// `names` is a list of the rows that the table leaves out.
        zeros(names: &str): "0 in every run: {names}.";
        is_earlier: "This table is about an earlier run, with other settings or actions.";
        failed_runs(count: u64):
            "{count} run failed: a safety property was violated, or an expectation was not met."
            | "{count} runs failed: a safety property was violated, or an expectation was not met." for count;
        not_linearizable(count: u64):
            "In {count} run, the history is not linearizable."
            | "In {count} runs, the history is not linearizable." for count;
        undecided(count: u64):
            "In {count} run, too many operations were concurrent to check linearizability."
            | "In {count} runs, too many operations were concurrent to check linearizability." for count;
        failed_operations(count: u64, all: u64):
            "{count} of {all} operations failed. A refusal does not count as a wait."
            | "{count} of {all} operations failed. A refusal does not count as a wait." for count;
        left_out(count: u64):
            "The table leaves out {count} run, because an action found no server in its role, or could not happen."
            | "The table leaves out {count} runs, because an action found no server in its role, or could not happen." for count;
        watch(seed: u64): "Watch seed {seed}";
    }
}
