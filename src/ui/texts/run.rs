//! The texts of the menu, links, files and exports.

use flotilla_simulator::scenario::MAX_FILE_BYTES;
use flotilla_text::i18n::catalogue;
use flotilla_timeline::share::{Limit, MAX_LINK_CHARS, ShareError};
use flotilla_trace::MAX_TRACE_BYTES;

catalogue! {
    pub(crate) RunTexts {
        menu: "Menu";
        drop_here: "Drop the file to open it";
        copy_link: "Copy link";
        open: "Open a file…";
        save: "Save as a scenario";
        edit: "Edit the scenario";
        export: "Export" as "noun";
        export_events: "Export the events…";
        export_hint: "Save the events of this branch up to the playhead, to read them or for other programs.";
        export_text: "Export the event log (text)";
        export_lines: "Export events (JSON lines)";
        export_shiviz: "Export for ShiViz";
        picture: "Save a picture…";
        checking(name: &str): "Checking {name}";
        exporting(name: &str): "Writing {name}";
        judging_rules: "Searching with the changed rules";
        stop: "Stop";
        answer_first: "Answer the questions of this homework first.";
        is_trace: "This run comes from a trace. Share the trace file instead.";
        is_exporting: "Another export is running. Wait for it, or stop it.";
        no_last: "There is no previous run.";
        link: "Link" as "web address";
        copied(characters: usize): "Link copied. It has {characters} characters and contains the whole run.";
        copied_address: "Link copied.";
        cut_elsewhere:
            "Discord allows at most 2,000 characters, and classic Outlook truncates long links. If you use one of them, send the file instead.";
        copied_homework:
            "Link copied, including your work on this homework. To copy only the assignment, copy the link while the lesson is shown.";
        copy_yourself: "The browser did not allow copying. Copy the link from here:";
        unfetched: "A file could not be loaded. Check your connection, and try again.";
        no_link: "This run cannot be shared as a link.";
        live: "A live run";
        bad_link: "The link could not be opened.";
        /// "It" is the link.
        damaged: "It is incomplete or damaged. Copy the whole link again.";
        /// "It" is the link.
        newer: "It was made with a newer version of Flotilla. Reload the page to update.";
        too_long(most: usize): "A link can have at most {most} characters. Save the run as a scenario, and send the file.";
        /// `limit` is a label such as "32 branches".
        too_much(limit: &str): "The run exceeds a limit for links: {limit}. Save the run as a scenario, and send the file.";
        /// `error` is in English.
        not_a_scenario(error: &str): "The link does not contain a valid run. Ask for a new link. The first error is: {error}";
        most_bytes: "256 KB of scenarios";
        most_branches: "32 branches";
        most_acts: "2,000 actions";
        most_load_clients: "2,000 clients in simulated workloads";
        most_entries: "1,000,000 entries from workloads and initial logs";
        most_under_way: "10,000 entries in flight to one follower";
        most_awaited: "100 expectations that use `within`, per branch";
        most_time: "one simulated day";
        opened(title: &str): "Opened: {title}";
        /// Only the first of several files was opened.
        only_first(count: usize): "Only the first of the {count} files was opened.";
        too_large_for(scenario: usize, trace: usize):
            "The file is too large. The limit is {scenario} bytes for a scenario, and {trace} bytes for a trace.";
        unknown_slide: "The lecture has no slide with this address. “Sections” leads to all its parts.";
        /// `ids` is a list such as "log and rule.1".
        unknown_parts(ids: &str): "The link names slides that this site lacks: {ids}. They are left out.";
        many_unknown_parts(count: usize, ids: &str):
            "The link names {count} slide that this site lacks, such as {ids}. It is left out."
            | "The link names {count} slides that this site lacks, such as {ids}. They are left out." for count;
        unknown_question: "No question has this address. Here is your next one.";
        unreadable: "The file could not be read.";
        problems(count: usize):
            "Found {count} error. The current run is unchanged." | "Found {count} errors. The current run is unchanged." for count;
        wrong_lesson: "This file has an error that its author must correct:";
        problems_list: "Errors";
        restored: "Your last run is restored where you left it. Press Play to continue.";
        shared: "Somebody shared this run with you, paused at a moment that they chose. Press Play to continue.";
        race: "This run shows a split vote. Press Play, or drag a timer to break the tie.";
        paused: "The run is paused. Press Play to start it.";
        run_too_long: "The browser cannot remember this run, because it is too long for a link. Save it as a scenario.";
        old_run_dropped(count: usize): "The browser keeps {count} earlier runs, so it now forgets your oldest. To keep a run, save it as a scenario.";
        old_talk_dropped(count: usize): "The browser keeps {count} earlier runs without stops, so it now forgets your oldest. Runs with stops always stay.";
        unsubmitted(number: usize): "Your ticks in item {number} are kept. They count only once you press “Submit the answer” there.";
        storage_refused:
            "The browser cannot remember your work, because its storage is full or turned off. Before you leave, save what you want to keep as a file or a link.";
        asks_for_log: "The browser never stores a log. Open yours again to see its report.";
        asks_for_submissions: "The browser never stores submissions. Open them again to see the grades.";
        asks_for_lesson: "This lesson came from a file or a link, and this browser does not have it. Open that file or link again.";
        asks_for_run: "This address names a change, but not its run, and the run in this browser has no such change. To share a comparison, use “Menu → Copy link”.";
        no_picture: "The browser could not draw the picture. Try the other format.";
        dismiss: "Dismiss";
    }
}

impl RunTexts {
    /// The reason why a link cannot be made or opened.
    pub(crate) fn link_error(self, error: &ShareError) -> String {
        match error {
            ShareError::Damaged => self.damaged().to_owned(),
            ShareError::Newer(_) => self.newer().to_owned(),
            ShareError::TooLong => self.too_long(MAX_LINK_CHARS),
            ShareError::TooMuch(limit) => self.too_much(self.most(*limit)),
            ShareError::NotAScenario(errors) => {
                let first = errors.first().map(ToString::to_string);
                self.not_a_scenario(&first.unwrap_or_default())
            }
        }
    }

    fn most(self, limit: Limit) -> &'static str {
        match limit {
            Limit::Bytes => self.most_bytes(),
            Limit::Branches => self.most_branches(),
            Limit::Acts => self.most_acts(),
            Limit::LoadClients => self.most_load_clients(),
            Limit::Entries => self.most_entries(),
            Limit::UnderWay => self.most_under_way(),
            Limit::Awaited => self.most_awaited(),
            Limit::Time => self.most_time(),
        }
    }

    pub(crate) fn too_large(self) -> String {
        self.too_large_for(MAX_FILE_BYTES, MAX_TRACE_BYTES)
    }
}
