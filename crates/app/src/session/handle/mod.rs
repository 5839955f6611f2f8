//! The [`Session`], through which the page reads and changes a run. Start with [`Session::act`], [`Session::tick`],
//! [`Session::view`] and [`Session::scene`].

mod decisions;
mod dispatch;
mod figures;
pub(crate) mod frame_request;
mod idle;
mod knowing;
pub(crate) mod lecturing;
mod pictured_logs;
mod renders;
pub(crate) mod run_history;
#[cfg(test)]
mod tests;
mod time;
mod twin;

use std::cell::{Ref, RefCell, RefMut};
use std::rc::Rc;

use dispatch::SessionState;
use flotilla_exam::Logs;
use flotilla_explain::answer::Reasoning;
use flotilla_explain::narration::{Narration, RunStory};
use flotilla_explain::state::{Subject, Why};
use flotilla_explain::{Explained, Run};
use flotilla_raft::Time;
use flotilla_rules::answer_with_rules;
use flotilla_simulator::check::Suspects;
use flotilla_simulator::scenario::lesson::PictureParts;
use flotilla_simulator::scenario::{LIVE_TITLE, Report, Scenario, Verb};
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_timeline::share::{AUTOMATIC, Lecture, Presentation, SharedRun};
use flotilla_timeline::{Moment, Timeline};
use frame_request::FrameRequest;
use lecturing::LectureView;
use run_history::{RunHistory, RunMove};
use twin::Twin;

use crate::by_address::ByAddress;
use crate::host::Clock;
use crate::session::act::{Act, AskedQuestion};
use crate::session::cluster::flights;
use crate::session::controls::{Controls, StopSource};
use crate::session::headline::{ButtonAttention, follow_up, opening};
use crate::session::logs::variables;
use crate::session::names::ServerNames;
use crate::session::open_run::OpenRun;
use crate::session::playback::Playback;
use crate::session::playback::player::PlayState;
use crate::session::playback::presentation::Presenting;
use crate::session::selection::Selection;
use crate::session::stage::{self, card_scene, suspects};
use crate::session::view::{
    CommitNote, Counted, EventLog, FlightView, Inspected, MetricsView, Remark, RunId, RunView,
    Scene, Spotlight, TimeView, TimersView, VariableColumn, View,
};
use crate::session::{actions, lesson_card, timers};
use crate::settings::StartingPoint;

/// A handle to a run. Clones share one session.
#[derive(Clone)]
pub struct Session {
    state: Rc<RefCell<SessionState>>,
}

impl PartialEq for Session {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.state, &other.state)
    }
}

impl Session {
    /// Begins with a fresh, running cluster.
    pub fn new(clock: Clock) -> Self {
        Self::with_controls(clock, Controls::lab())
    }

    pub fn of_free_lab(clock: Clock) -> Self {
        Self::with_controls(clock, Controls::free_lab())
    }

    /// A session whose runs the user can watch, but not change.
    pub(crate) fn for_watching(clock: Clock) -> Self {
        Self::with_controls(clock, Controls::watching(StopSource::Hops))
    }

    pub(crate) fn with_controls(clock: Clock, controls: Controls) -> Self {
        Self {
            state: Rc::new(RefCell::new(SessionState::new(clock, controls))),
        }
    }

    fn shown(&self) -> Ref<'_, OpenRun> {
        Ref::map(self.state.borrow(), |state| &state.shown)
    }

    fn shown_mut(&self) -> RefMut<'_, OpenRun> {
        RefMut::map(self.state.borrow_mut(), |state| &mut state.shown)
    }

    /// Borrows the state to change it, and requests a frame that shows the change.
    fn touch(&self) -> RefMut<'_, SessionState> {
        let mut state = self.state.borrow_mut();
        (state.clock().wake)();
        state.renders.is_touched = true;
        state
    }

    /// Lets another session follow this one's playhead. The twin needs neither acts nor ticks of its own.
    pub fn set_twin(&self, twin: Option<Self>) {
        self.touch().twin = twin.map(Twin::new);
    }

    pub fn twin(&self) -> Option<Self> {
        Some(self.state.borrow().twin.as_ref()?.session.clone())
    }

    /// Keeps *Undo* from removing the first `count` steps, which somebody else has prepared.
    pub fn protect_steps(&self, count: usize) {
        let shown = &mut *self.shown_mut();
        shown
            .history
            .protect(shown.playback.playhead.branch(), count);
    }

    /// Returns the JSON report that the command line would print for this moment.
    pub fn report(&self) -> String {
        Report::of(self.shown().playback.run(), None).to_json()
    }

    /// Shows a copy of another session's run. The user can go back to the run that it replaces.
    pub(crate) fn copy_from(&self, other: &Self) {
        let copy = other.shown().copy(self.state.borrow().controls.clone());
        let run = copy.playback.run();
        let has_script = other.is_card() && run.has_later_steps();
        let mut state = self.touch();
        state.show_run(copy, true);
        state.shown.playback.say(if has_script {
            Remark::LessonGoesOn
        } else {
            Remark::Copied
        });
    }

    /// Shows a copy of this run's variant from *What if…*. *Undo* can remove the same actions as before.
    pub(crate) fn continue_with(&self, variant: &Self) {
        let is_guest = self.is_guest();
        let prepared = variant.timeline(|variant| {
            let shown = self.shown();
            shown
                .history
                .prepared_steps_in(variant.branch(), shown.playback.timeline().branch())
        });

        self.copy_from(variant);
        self.mark_restored(is_guest);
        self.protect_steps(prepared);
    }

    /// `true` for a run from a link or another place, until the user changes it.
    pub(crate) fn is_guest(&self) -> bool {
        self.shown().playback.origin.is_guest
    }

    /// Marks a restored run as the user's own or as somebody else's, and drops the remark about its opening.
    pub(crate) fn mark_restored(&self, is_guest: bool) {
        let mut shown = self.shown_mut();
        shown.playback.set_guest(is_guest);
        shown.playback.take_remark();
    }

    /// Replaces the earlier runs, to which *Undo* returns, by these stored ones. The latest comes first.
    pub(crate) fn recall_earlier(&self, runs: Vec<SharedRun>) {
        self.state.borrow_mut().runs = RunHistory::of_stored(runs);
    }

    /// Returns the user's run that was replaced since the last call, so that the app can store it.
    pub(crate) fn take_replaced(&self) -> Option<SharedRun> {
        self.state.borrow_mut().replaced.take()
    }

    pub(crate) fn withdraw_remark(&self) {
        self.shown_mut().playback.take_remark();
    }

    /// Shows the nearest run in the history that began at this starting point, such as `#lab/three`. `None` stands for a
    /// run without one. Returns `false` if there is no such run.
    pub(crate) fn return_to_start(&self, point: Option<StartingPoint>) -> Result<bool, Obstacle> {
        let mut state = self.touch();
        let Some(by) = state.runs.move_to_start(point) else {
            return Ok(false);
        };
        state.move_to_run(by)?;
        Ok(true)
    }

    /// Goes back past the runs that the user has only looked at.
    pub(crate) fn return_to_own_run(&self) -> Result<(), Obstacle> {
        let mut state = self.touch();
        let by = state.runs.move_to_own_run();
        state.move_to_run(by)
    }

    /// Shows the previous run, and makes the shown one its previous run.
    pub(crate) fn swap_with_previous_run(&self) -> Result<(), Obstacle> {
        let mut state = self.touch();
        state.move_to_run(RunMove::Back(1))?;
        state.runs.keep_left_run();
        Ok(())
    }

    pub(crate) fn say(&self, remark: Remark) {
        self.touch().shown.playback.say(remark);
    }

    pub fn selected(&self) -> Option<Selection> {
        self.shown().playback.selected()
    }

    pub(crate) fn select(&self, selection: Option<Selection>) {
        self.touch().shown.playback.select(selection);
    }

    /// Runs to `until` or the end of the scenario, whichever comes first, within this call.
    pub fn run_until(&self, until: Time) {
        let mut state = self.touch();
        state.finish_jump();
        state.shown.teller.release();
        state.shown.asking.stay();
        state.shown.playback.run_until(until);
        state.finish_jump();
    }

    /// Shows the moment of a link within this call. Undo does not lead to the run that it replaces.
    pub(crate) fn start_at(&self, shared: &SharedRun) -> Result<(), Obstacle> {
        let mut state = self.touch();
        let new = state.open_link(shared)?;
        state.replace(new);
        state.runs = RunHistory::default();
        state.finish_jump();
        Ok(())
    }

    /// Pauses. A playing *Step* first runs to its stop, so the moment does not depend on when the user pressed.
    pub(crate) fn stand_still(&self) {
        let mut state = self.touch();
        state.finish_jump();
        state.shown.deliver_request();
        state.shown.playback.finish_step();
        state.shown.playback.player.halt();
    }

    /// Plays on. Unlike [`Act::Play`], it keeps a remark about the last action.
    pub(crate) fn resume(&self) {
        let shown = &mut self.touch().shown;
        if shown
            .playback
            .remark()
            .is_some_and(|remark| **remark == Remark::WaitsForPlay)
        {
            shown.playback.take_remark();
        }
        shown.play();
    }

    /// Moves the playhead forward or back within this call.
    pub fn seek(&self, at: Time) {
        let mut state = self.touch();
        // A move in time cannot fail.
        let _ = state.act(Act::Seek(at));
        state.finish_jump();
    }

    /// The scene with the mark of the server's decision. The table of logs usually shows that mark, but a saved picture may lack the table.
    pub fn scene_with_decision(&self) -> Scene {
        let mut scene = self.scene(None);
        scene.decision = self.decision_mark();
        scene
    }

    /// Describes the moment at the playhead for the headline, the logs and the panels.
    pub fn view(&self) -> View {
        let is_question_open = !self.marks_conflicts();
        let shown = &mut *self.shown_mut();
        let one_table_per_frame = shown.playback.player.is_moving()
            && shown.headline_status().wait.is_none()
            && !shown.playback.is_calm();
        let narration = shown.headline();
        let clients = shown.client_views();
        let counter = shown.told_counter();
        // A load changes the logs too fast for anybody to read a sentence about them.
        let rests =
            narration.sentence.rest().is_some() && !shown.playback.run().world().under_load();
        let is_still = rests || !shown.playback.player.is_moving();

        let run = shown.playback.playhead.timeline.run();
        let watch = &mut shown.playback.playhead.watch;
        let mut view =
            watch
                .views
                .view(run, clients, counter, watch.log.end(), one_table_per_frame);
        view.narration = narration;
        view.featured = watch.views.featured.entries(&view, run);
        if is_still && !is_question_open {
            view.commit_note = CommitNote::of(run);
        }
        view.follow_up = follow_up::follow_up(&view, &shown.playback);
        view.is_untouched = shown.playback.is_untouched();
        view.opening = opening::opening(&view, &shown.playback);
        view.announcement = shown.teller.announcement(&shown.playback);
        card_scene::keep_answer_out_of_logs(&mut view, &shown.playback, &shown.deciding);
        view
    }

    /// The story up to the playhead.
    pub fn story(&self) -> RunStory {
        self.shown().playback.run().narration().story.clone()
    }

    /// Keeps the `shown` headline until [`Self::let_go_of_headline`], an action or a turning point. The run goes on meanwhile.
    pub fn hold_headline(&self, attention: ButtonAttention, shown: &Narration) {
        self.shown_mut().teller.hold(attention, shown);
    }

    pub fn let_go_of_headline(&self, attention: ButtonAttention) {
        self.touch().shown.teller.let_go(attention);
    }

    /// `true` from a press of *Why?* until the next action.
    pub fn has_question(&self) -> bool {
        let shown = &mut *self.shown_mut();
        let asking = &mut shown.asking;
        asking.follow(&shown.playback.playhead.timeline);
        asking.has_question()
    }

    /// The answer to the question that the user has asked, or else to that of the headline.
    pub fn answer(&self, headline: &Narration) -> Option<(AskedQuestion, Rc<Reasoning>)> {
        let shown = &mut *self.shown_mut();
        shown
            .asking
            .answer(&shown.playback.playhead.timeline, headline)
    }

    /// `true` if the user has asked a question or selected something.
    pub fn is_explaining(&self) -> bool {
        let shown = self.shown();
        shown.playback.selected().is_some() || shown.asking.has_question()
    }

    pub(crate) fn explains_either_run(&self) -> bool {
        self.is_explaining() || self.twin().is_some_and(|twin| twin.is_explaining())
    }

    /// `true` while *Why?* shows a past moment. Closing the answer returns to the moment at which the user asked.
    pub(crate) fn is_on_excursion(&self) -> bool {
        self.shown().asking.excursion().is_some()
    }

    /// The time at which the user began to follow the causes of an answer. `WhyAct::Return` goes back there.
    pub fn visit_start(&self) -> Option<Time> {
        let shown = &mut *self.shown_mut();
        shown.asking.home(&shown.playback.playhead.timeline)
    }

    pub fn run(&self) -> RunView {
        let state = self.state.borrow();
        let playback = &state.shown.playback;
        let Playback { origin, player, .. } = playback;
        let world = state.shown.playback.run().world();
        RunView {
            id: origin.id,
            playing: player.is_moving(),
            is_stepping: player.is_stepping(),
            is_at_single_event: !player.is_moving()
                && !state.shown.playback.timeline().is_resting(),
            is_at_last_stop: state.shown.playback.is_at_last_stop(),
            needs_time: actions::needs_time(playback, &state.shown.history),
            has_manual_timeouts: world.has_manual_timeouts(),
            has_auto_retry: world.has_auto_retry(),
            speed: Some(player.pace.speed()).filter(|&speed| speed != AUTOMATIC),
            wait: state.shown.headline_status().wait,
            reached: player.pace.shortfall(),
            network: world.network(),
            under_load: world.under_load(),
            in_chaos: world.in_chaos(),
            read_from: world.proxy().reads,
            config: origin.config.clone(),
            seed: world.seed(),
            is_trace: origin.recorded.is_some(),
            recorded: origin.recorded.clone(),
            has_last: state.runs.has_earlier(),
            is_watched: !state.controls.allows_changes() || origin.recorded.is_some(),
        }
    }

    pub fn names(&self) -> ServerNames {
        self.shown().playback.origin.names()
    }

    /// Names the servers as this exam question does, until another run opens.
    pub(crate) fn take_names(&self, logs: &Logs) {
        self.shown_mut().playback.set_question(logs);
    }

    /// The servers and entries that the picture marks as part of a safety violation.
    pub fn suspects(&self) -> Suspects {
        suspects::suspects(&self.shown().playback)
    }

    pub fn spotlight(&self) -> Spotlight {
        lesson_card::spotlight(&self.shown().playback)
    }

    /// A token that changes with every jump in time. Views reset their animations when it does.
    pub fn jump_id(&self) -> ByAddress<()> {
        ByAddress::new(&self.shown().playback.playhead.watch.jump_id)
    }

    /// The parts of the picture that the open card leaves out.
    pub fn hidden(&self) -> PictureParts {
        self.shown()
            .playback
            .card()
            .map_or(PictureParts::NONE, |card| card.picture.hidden)
    }

    /// `false` while red marks on conflicting entries would give away the answer to a question.
    pub fn marks_conflicts(&self) -> bool {
        let shown = self.shown();
        lesson_card::marks_conflicts(&shown.playback, &shown.deciding)
            && !shown
                .playback
                .card()
                .is_some_and(|card| card.introduces_question)
    }

    /// `true` in a task in which *Crash the leader* would lead the reader astray.
    pub fn spares_leader(&self) -> bool {
        self.shown()
            .playback
            .card()
            .is_some_and(|card| card.spares_leader)
    }

    /// The variables that a card names, or that the selected server adds.
    pub fn variables(&self) -> Vec<VariableColumn> {
        let playback = &self.shown().playback;
        variables::variables(playback.run().world(), playback.card(), playback.selected())
    }

    /// The columns of the tab *Variables*.
    pub fn all_variables(&self) -> Vec<VariableColumn> {
        let playback = &self.shown().playback;
        variables::all(playback.run().world(), playback.card(), playback.selected())
    }

    /// The election timers of all servers. `is_offered` is `false` on a screen that offers neither dragging nor a forecast.
    pub fn timers(&self, is_offered: bool) -> TimersView {
        let shown = &mut *self.shown_mut();
        let can_grab = is_offered && timers::can_grab(&shown.playback, &shown.deciding);
        shown.timers.view(can_grab, &shown.playback)
    }

    /// Returns `true` while the run belongs to a lesson's card.
    pub fn is_card(&self) -> bool {
        self.shown().playback.card().is_some()
    }

    /// `true` if the form sends from clients in the network.
    pub fn has_lab_clients(&self) -> bool {
        self.shown().playback.has_lab_clients()
    }

    pub fn is_challenge(&self) -> bool {
        self.shown()
            .playback
            .card()
            .is_some_and(|card| card.challenge.is_some())
    }

    /// `true` while the reader can act on a challenge.
    pub fn is_solving(&self) -> bool {
        let shown = self.shown();
        let controls = &shown.playback.controls;
        controls.ends_at_goal
            && controls.allows_changes()
            && !controls.is_over(shown.playback.run())
    }

    pub fn has_reached_goal(&self) -> bool {
        self.timeline(|timeline| timeline.run().reached_goal().is_some())
    }

    pub fn time(&self) -> TimeView {
        time::time(&self.state.borrow())
    }

    pub fn caption(&self) -> Option<String> {
        let shown = self.shown();
        shown
            .playback
            .presenting
            .caption(shown.playback.position())
            .map(str::to_owned)
    }

    /// `true` while a presentation waits at a stop whose caption asks the audience.
    pub fn stop_asks(&self) -> bool {
        let playback = &self.shown().playback;
        playback.presenting.asks(playback.position())
    }

    /// `true` if an audience sees something else than the lecturer has prepared.
    pub fn has_left_prepared_run(&self) -> bool {
        self.state.borrow().has_left_prepared_run()
    }

    pub fn presenting(&self) -> Presenting {
        self.shown().playback.presenting.clone()
    }

    /// The lecture with all changes to its shown run. It may have no runs.
    pub fn lecture(&self) -> Lecture {
        let state = &mut *self.state.borrow_mut();
        state.lecturing.lecture(&state.shown.playback)
    }

    pub fn lecture_view(&self) -> LectureView {
        self.state.borrow().lecturing.view(&self.shown().playback)
    }

    pub fn place_in_lecture(&self) -> Option<usize> {
        self.state.borrow().lecturing.place()
    }

    pub fn moment(&self) -> Moment {
        self.shown().playback.timeline().moment()
    }

    /// Returns a scenario that reproduces the shown branch up to its end.
    pub fn script(&self) -> Scenario {
        self.shown().playback.timeline().branch().saved()
    }

    /// The run's presentation, or else an empty one with the run's title.
    pub fn presentation(&self) -> Presentation {
        match self.presenting().of {
            Some(of) => Rc::unwrap_or_clone(of),
            None => {
                let title = self.timeline(|timeline| timeline.run().script().title.clone());
                let title = if title == LIVE_TITLE {
                    String::new()
                } else {
                    title
                };
                Presentation {
                    title,
                    ..Presentation::default()
                }
            }
        }
    }

    /// Returns `true` if the user has acted on the run or made it a presentation.
    pub fn has_acted(&self) -> bool {
        self.shown().playback.has_acted()
    }

    /// Returns `true` if the user has acted on a lesson with homework.
    pub fn has_homework(&self) -> bool {
        self.has_acted() && self.shown().playback.run().script().has_homework()
    }

    /// Returns the whole run and the playhead in the form that a link holds.
    pub fn shared(&self) -> SharedRun {
        self.shown().playback.shared()
    }

    /// Like [`Self::shared`], but at the user's own moment while *Why?* shows another one.
    pub(crate) fn remembered(&self) -> SharedRun {
        let asked_at = self.shown().asking.excursion();
        let Moment { tick, at } = asked_at.unwrap_or_else(|| self.moment());
        SharedRun {
            tick,
            at,
            ..self.shared()
        }
    }

    /// Returns the shown branch at its start, and the playhead.
    pub fn replay(&self) -> (Run, Moment) {
        self.timeline(|timeline| (timeline.start(), timeline.moment()))
    }

    /// The answer to a click on something, as it is at the playhead.
    pub fn answer_click(&self, subject: Subject) -> Reasoning {
        answer_with_rules(self.shown().playback.run(), subject)
    }

    /// Returns `None` if the subject does not exist at the playhead.
    pub fn why(&self, subject: Subject) -> Option<Why> {
        self.shown().playback.run().why(subject)
    }

    /// Facts that need a replay arrive in later frames; see [`Self::inspection_revision`].
    pub fn inspect(&self, subject: Subject) -> Inspected {
        let shown = &mut *self.shown_mut();
        let Playback {
            playhead, player, ..
        } = &shown.playback;
        let stands = !player.is_moving() && !playhead.timeline.is_under_way();
        let inspected =
            shown
                .inspecting
                .inspect(&playhead.timeline, subject, stands, playhead.clock);
        if shown.inspecting.has_work() {
            (playhead.clock.wake)();
        }
        inspected
    }

    /// Increases whenever a replay finds another fact about the inspected subject, so that its panel renders again.
    pub fn inspection_revision(&self) -> u32 {
        self.shown().inspecting.found()
    }

    pub fn run_id(&self) -> RunId {
        self.shown().playback.origin.id
    }

    /// The event log of the shown branch.
    pub fn events(&self) -> Rc<dyn EventLog> {
        self.shown().playback.playhead.watch.log.clone()
    }

    /// Lends the timeline to views that replay a stretch of it.
    pub fn timeline<R>(&self, look: impl FnOnce(&Timeline) -> R) -> R {
        look(self.shown().playback.timeline())
    }

    /// Returns the simulated time in µs. It advances smoothly between events.
    pub fn now(&self) -> f64 {
        self.shown().playback.playhead.drawn()
    }

    /// Like [`Self::now`], but in a calm cluster it advances only a few times a second.
    pub fn clock(&self) -> f64 {
        if self.is_playing() {
            self.state.borrow().renders.clock_time
        } else {
            self.now()
        }
    }

    /// The stop to which *Step* is playing, or else the playhead.
    pub(crate) fn destination(&self) -> Moment {
        match self.shown().playback.player.state() {
            PlayState::Stepping { stop, .. } => stop,
            PlayState::Standing | PlayState::Playing => self.moment(),
        }
    }

    /// Describes the moment at the playhead for the stage. `before` is the last scene, whose snapshots are reused.
    pub fn scene(&self, before: Option<&Scene>) -> Scene {
        let shown = &mut *self.shown_mut();
        let counter = shown.told_counter();
        let mut scene = stage::scene(shown, counter, before);
        // In a playing run, the reply that completes a commit has dropped into the counter.
        let is_counted =
            scene.is_playing && counter.is_some_and(|(_, counter)| counter.of != Counted::Votes);
        if scene.is_free
            && !is_counted
            && let Some(decision) = shown.decision_choice().decision_at_rest()
        {
            scene.arrived = flights::arrived(&decision, shown.playback.run().world());
        }
        stage::choose_told_flights(&mut scene, shown);
        scene
    }

    pub fn is_playing(&self) -> bool {
        self.shown().playback.player.is_moving()
    }

    pub fn flights(&self) -> Vec<FlightView> {
        flights::all(self.shown().playback.run().world())
    }

    /// `false` if the run is only for watching, or the open card of a lesson forbids the verb.
    pub fn allows(&self, verb: &Verb) -> bool {
        let shown = self.shown();
        shown
            .playback
            .controls
            .resolve_verb(verb.clone(), shown.playback.run())
            .is_ok()
    }

    /// Returns the reason why the verb is impossible now, if there is one.
    pub fn obstacle(&self, verb: &Verb) -> Option<Obstacle> {
        self.shown().playback.run().check(verb).err()
    }

    pub fn metrics(&self) -> Rc<MetricsView> {
        let axis = self.time().axis();
        let state = &mut *self.state.borrow_mut();
        let shown = &mut state.shown;
        let Playback {
            playhead, player, ..
        } = &shown.playback;

        let (view, more) = shown.metrics.view(
            &playhead.timeline,
            axis,
            player.is_moving(),
            (playhead.clock.millis)(),
        );
        if more {
            // The next frame counts the rest.
            state.renders.is_touched = true;
            (playhead.clock.wake)();
        }
        view
    }

    /// Returns the zoomed range of the metrics, or `None` for the whole branch.
    pub fn metrics_in_view(&self) -> Option<(Time, Time)> {
        self.shown().metrics.within()
    }

    /// Zooms the metrics to a range, or to the whole branch with `None`.
    pub fn look_at_metrics(&self, within: Option<(Time, Time)>) {
        self.touch().shown.metrics.zoom(within);
    }

    /// Carries out what the user has asked for. If that is impossible, it returns the reason and leaves the run unchanged.
    pub fn act(&self, act: Act) -> Result<(), Obstacle> {
        let mut state = self.touch();
        let run = state.shown.playback.origin.id;
        let branch = state.shown.playback.playhead.branch();
        state.act(act)?;

        // Another branch may lack the selected entry, message or operation.
        let shown = &mut state.shown;
        if shown.playback.origin.id == run
            && shown.playback.playhead.branch() != branch
            && let Some(selection) = shown.playback.selected()
            && selection.node().is_none()
            && shown.playback.run().why(selection.into()).is_none()
        {
            shown.playback.select(None);
        }
        Ok(())
    }

    /// Resets the idle timer after any input, such as a move of the pointer. A run pauses when that timer expires.
    pub(crate) fn attend(&self) {
        self.state.borrow_mut().idle.seconds = 0.0;
    }

    /// Notes that a script plays the run, which then does not stop when it is idle.
    pub(crate) fn leave_to_script(&self) {
        self.state.borrow_mut().idle.is_scripted = true;
    }

    /// Lets `wall` seconds pass, at most 0.1. The page calls this in every frame, also while
    /// paused. Returns `true` if a view has changed.
    pub fn tick(&self, wall: f64) -> bool {
        self.state.borrow_mut().tick(wall)
    }

    /// Says how soon the page needs the next frame. A cluster with only heartbeats gets fewer, to spare the processor.
    pub fn next_frame(&self, has_changed: bool) -> FrameRequest {
        let state = self.state.borrow();
        let shown = &state.shown;
        let twin = state.twin.as_ref();
        let moves = shown.playback.player.is_stepping()
            || shown.playback.timeline().is_under_way()
            || twin.is_some_and(|twin| twin.lags);
        let replays = shown.playback.playhead.watch.lacks.is_some()
            || shown.inspecting.has_work()
            || shown.timers.has_work()
            || twin.is_some_and(|twin| twin.open().inspecting.has_work());

        if state.renders.is_touched || moves || replays {
            FrameRequest::Frame
        } else if !shown.playback.player.is_moving() {
            // Some views show a change only in the next frame.
            FrameRequest::frame_if(has_changed)
        } else if shown.headline_status().wait.is_some() {
            FrameRequest::HEARTBEATS
        } else if !shown.playback.is_calm() || twin.is_some() {
            FrameRequest::Frame
        } else if shown.playback.run().world().flights().next().is_some() {
            FrameRequest::HEARTBEATS
        } else {
            FrameRequest::TIMERS
        }
    }
}
