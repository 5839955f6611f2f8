//! The texts of the tab *200 seeds*.

use flotilla_text::i18n::catalogue;

catalogue! {
    pub(crate) SeedsTexts {
        title: "200 seeds";
        again: "Repeat the current run";
        repeat: "Repeat with 200 seeds";
        hint:
            "Runs the same scenario with the seeds 1 to 200. An action on the leader applies to whichever server is the leader at that time. Click or tap a maximum value in the results to watch the run that produced it.";
        runs: "Runs";
        failed: "The runs could not start. Reload the page, and try again.";
        maximum: "maximum";
        /// `name` is that of a row of the table.
        unfinished(name: &str, count: u64):
            "{count} run ended during the wait in the row “{name}”, so ≥ marks a lower bound."
            | "{count} runs ended during the wait in the row “{name}”, so ≥ marks a lower bound." for count;
        watch(seed: u64): "Watch seed {seed}";
    }
}
