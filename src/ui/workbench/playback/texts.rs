//! The texts of the transport bar and of the remarks under the headline.

use flotilla_app::session::view::{Remark, UndoTarget};
use flotilla_explain::wording::Rounded;
use flotilla_simulator::scenario::{Failure, Step, Verb};
use flotilla_simulator::sim::kv::Operation;
use flotilla_text::i18n::{Text, catalogue, list, paragraph, text};
use itertools::Itertools;

use crate::ui::views::cluster::menu_text::item;
use crate::ui::widgets::text::count_text;
use crate::ui::workbench::settings::{SettingsTexts, mark_names};

catalogue! {
    pub(crate) TransportTexts {
        title: "Time";
        play: "Play";
        pause: "Pause";
        step: "Step";
        step_back: "Step back";
        one_event: "One event forward";
        one_event_back: "One event back";
        at_rest: "The cluster is at rest, so Step plays the next heartbeat.";
        nothing_moves: "Nothing happens until you act.";
        challenge_is_over: "Press “Start again” to try another way.";
        start: "To the start";
        end: "To the end";
        previous_event: "Previous important event";
        next_event: "Next important event";
        playhead: "Playhead";
        at(now: &str, end: &str): "{now} of {end}";
        /// The heading of a menu. Each item names an event, such as "a leader is elected".
        until: "Run until…";
        until_leader: "a leader is elected";
        until_commit: "an entry is committed";
        until_election: "a server starts or wins an election, or steps down";
        until_node: "a server crashes, restarts or pauses";
        until_answer: "a client gets a reply";
        until_network: "the network changes";
        until_violation: "a property is violated";
        until_message: "a message is sent…";
        moments: "Go to a moment";
        undo_nothing: "Undo";
        undo_act(act: &str): "Undo “{act}”";
        undo_run: "Undo: go back to the previous run";
        undo_change: "Undo the new setting";
        redo_change: "Redo the new setting";
        change_undone: "The new setting is undone.";
        change_redone: "The new setting is back.";
        redo_nothing: "Redo";
        redo_act(act: &str): "Redo “{act}”";
        redo_run: "Redo: return to the newer run";
        undone(act: &str): "“{act}” is undone.";
        redone(act: &str): "“{act}” is back.";
        nothing_to_undo: "There is nothing to undo.";
        nothing_to_redo: "There is nothing to redo.";
        part_of_presentation: "The last action is part of the presentation, so it stays.";
        back_in_prepared_run: "This is the prepared run again.";
        discarded_actions(count: usize):
            "You acted in the past, so {count} later action is gone." | "You acted in the past, so {count} later actions are gone." for count;
        not_before: "There is no such event before this moment.";
        not_by(at: &str): "No such event happens before {at}.";
        branched(act: &str): "“{act}” started a new branch. The old one is kept.";
        stands: "The run is paused.";
        waits_for_play: "This task needs time to pass. Press Play when you are ready.";
        only_watched: "You can only watch this run. Copy it to the lab to change it.";
        copied: "This is a copy of the run.";
        go_on: "Continue";
        only_watch: "You cannot change the cluster in this part of the lesson. Copy the run to the lab to do that.";
        only_these(verbs: &str): "In this task you can only use: {verbs}.";
        before_task(at: &str): "The task begins at {at}. Go there first.";
        forbidden(verb: &str): "This task forbids: {verb}.";
        time_waits: "The run is paused. Act on the cluster, or press Play.";
        lesson_goes_on: "The lesson's script continues here, so a server may crash even if you do nothing.";
        left_alone: "Paused, because nothing new has happened for two minutes.";
        /// `reason` is a sentence in English, such as "S2 is already down."
        failed(at: &str, reason: &str):
            "At {at}, the run differs from its scenario: “{reason}” If an earlier version saved it, see “Old files” in the manual.";
        /// `reason` is a sentence in English.
        unmet(at: &str, reason: &str): "At {at}, the run differs from its scenario: “{reason}”";
        /// `lines` is "4", or "4, 9".
        failed_lines(lines: &str, count: usize): "The failure is in line {lines}." | "There are failures in lines {lines}." for count;
        too_large: "This run is too large to continue. Go back, or start a new run.";
        discarded(act: &str): "The branch “{act}” was discarded.";
        new_run: "A new run has started. The previous run is kept.";
        /// `marks` is a list such as "“S2: slow disk” and “random faults”", here and below.
        new_run_without(marks: &str): "A new run has started, without {marks}.";
        also_without(marks: &str): "The new run also lacks {marks}.";
        new_run_of_equals:
            "A new run has started, without the scenario's settings for individual clients and servers. The previous run is kept.";
        is_last_run: "The run is restored where you left it. Press Play to continue.";
        old_future: "Show the old branch";
        last_run: "Go back to the previous run";
        under_way: "Simulating";
        stop: "Stop";
        speed: "Speed";
        automatic: "Automatic";
        automatic_hint: "Slow while something happens, fast in between";
        /// Under the clock, for the automatic speed. Keep it short.
        auto: "auto" as "speed of playback";
        times_real(factor: &str): "{factor} × real time";
        /// The speed that is reached, when it is less than the one chosen.
        only(factor: &str): "only {factor} ×";
        too_fast(factor: &str): "This computer cannot keep up with {factor} × real time.";
        automatic_too_fast: "This computer cannot keep up with the automatic speed.";
        time: "Simulated time";
        many_events(count: u64, digits: &str): "{digits} event" | "{digits} events" for count;
    }
}

/// The labels that undo and redo a common act.
fn undo_and_redo(act: &Verb) -> Option<[Text; 2]> {
    Some(match act {
        _ if act.operation().is_some_and(Operation::is_read) => {
            [text!("Undo the read"), text!("Redo the read")]
        }
        _ if act.operation().is_some() => [text!("Undo the write"), text!("Redo the write")],
        Verb::Crash(_) | Verb::Unplug(_) => [text!("Undo the crash"), text!("Redo the crash")],
        Verb::Restart(_) => [text!("Undo the restart"), text!("Redo the restart")],
        Verb::Partition(_) | Verb::Cut(_) | Verb::Isolate(_) | Verb::Intermittent { .. } => {
            [text!("Undo the cut"), text!("Redo the cut")]
        }
        Verb::Heal(_) => [text!("Undo the healing"), text!("Redo the healing")],
        _ => return None,
    })
}

impl TransportTexts {
    pub(crate) fn undo(self, what: Option<&UndoTarget>) -> String {
        match what {
            Some(UndoTarget::Act(act, name)) => match undo_and_redo(act) {
                Some([undo, _]) => undo.get(self.lang()).to_owned(),
                None => self.undo_act(&name.text(self.lang())),
            },
            Some(UndoTarget::Change) => self.undo_change().to_owned(),
            Some(UndoTarget::Run) => self.undo_run().to_owned(),
            None => self.undo_nothing().to_owned(),
        }
    }

    pub(crate) fn redo(self, what: Option<&UndoTarget>) -> String {
        match what {
            Some(UndoTarget::Act(act, name)) => match undo_and_redo(act) {
                Some([_, redo]) => redo.get(self.lang()).to_owned(),
                None => self.redo_act(&name.text(self.lang())),
            },
            Some(UndoTarget::Change) => self.redo_change().to_owned(),
            Some(UndoTarget::Run) => self.redo_run().to_owned(),
            None => self.redo_nothing().to_owned(),
        }
    }

    pub(crate) fn remark(self, remark: &Remark) -> String {
        match remark {
            Remark::Undone(act) => self.undone(&act.text(self.lang())),
            Remark::Redone(act) => self.redone(&act.text(self.lang())),
            Remark::ChangeUndone => self.change_undone().to_owned(),
            Remark::ChangeRedone => self.change_redone().to_owned(),
            Remark::NothingToUndo => self.nothing_to_undo().to_owned(),
            Remark::NothingToRedo => self.nothing_to_redo().to_owned(),
            Remark::PartOfPresentation => self.part_of_presentation().to_owned(),
            Remark::BackInPreparedRun => self.back_in_prepared_run().to_owned(),
            Remark::DiscardedActions(count) => self.discarded_actions(*count),

            Remark::NotBefore => self.not_before().to_owned(),
            Remark::NotBy(at) => self.not_by(&at.rounded_in(self.lang())),
            Remark::Branched(act, _) => self.branched(&act.text(self.lang())),

            Remark::NotInCard(allowed) if allowed.is_empty() => self.only_watch().to_owned(),
            Remark::NotInCard(allowed) => {
                let names = allowed.iter().map(|verb| item(verb, self.lang()));
                self.only_these(&list(names, self.lang()))
            }
            Remark::BeforeTask(at) => self.before_task(&at.rounded_in(self.lang())),
            Remark::Forbidden(verb) => self.forbidden(item(verb, self.lang())),
            Remark::ChallengeIsOver => self.challenge_is_over().to_owned(),

            Remark::AtRest => self.at_rest().to_owned(),
            Remark::NothingMoves => self.nothing_moves().to_owned(),
            Remark::WaitsForPlay => self.waits_for_play().to_owned(),
            Remark::StillPaused => self.stands().to_owned(),
            Remark::OnlyWatched => self.only_watched().to_owned(),
            Remark::Copied => self.copied().to_owned(),
            Remark::TimeWaits => self.time_waits().to_owned(),
            Remark::LessonGoesOn => self.lesson_goes_on().to_owned(),
            Remark::LeftAlone => self.left_alone().to_owned(),
            Remark::TooLarge => self.too_large().to_owned(),

            Remark::Discarded(act) => self.discarded(&act.text(self.lang())),
            Remark::NewRun => self.new_run().to_owned(),
            Remark::NewRunWithout(dropped) => {
                self.new_run_without(&mark_names(dropped, self.lang()))
            }
            Remark::NewRunOfEquals(dropped) if dropped.is_empty() => {
                self.new_run_of_equals().to_owned()
            }
            Remark::NewRunOfEquals(dropped) => {
                let also = self.also_without(&mark_names(dropped, self.lang()));
                paragraph([self.new_run_of_equals(), &also], self.lang())
            }
            Remark::StartedAt(point) => SettingsTexts::new(self.lang()).about(*point).to_owned(),
            Remark::Impossible(obstacle) => obstacle.say(self.lang()),
            Remark::Failed(failures) => self.failures(failures, Self::failed),
            Remark::Unmet(failures) => self.failures(failures, Self::unmet),
            Remark::LastRun => self.is_last_run().to_owned(),
        }
    }

    /// The first failure in words, and the lines of all.
    fn failures(self, failures: &[Failure], say: fn(Self, &str, &str) -> String) -> String {
        const LINES_MAX: usize = 8;
        let lang = self.lang();
        let first = failures.first();
        let first = first.map(|first| say(self, &first.at.rounded_in(lang), &first.message));

        let lines = failures.iter().map(|failure| failure.line);
        let lines = Vec::from_iter(lines.filter(|&line| line != Step::NO_LINE).unique());
        let named = lines.iter().take(LINES_MAX).map(u32::to_string);
        let named = named.chain((lines.len() > LINES_MAX).then(|| "…".to_owned()));
        let lines = (!lines.is_empty()).then(|| self.failed_lines(&list(named, lang), lines.len()));
        paragraph(first.into_iter().chain(lines), lang)
    }

    pub(crate) fn events(self, count: u64) -> String {
        self.many_events(count, &count_text(count))
    }
}
