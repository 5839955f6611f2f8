//! The state behind a [`Session`](super::Session). It passes each act and each frame to the shown run, and replaces that run
//! when the user opens another.

use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_raft::Time;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::Config;
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_timeline::Timeline;
use flotilla_timeline::share::{Presentation, SharedRun};

use super::idle::IdleWatch;
use super::lecturing::{LectureOpening, Lecturing};
use super::renders::RenderSchedule;
use super::run_history::{RunHistory, RunMove};
use super::twin::Twin;
use crate::host::Clock;
use crate::in_effect::InEffect;
use crate::session::act::{Act, ActKind, CardRun, DecisionAct, TimerAct, WhyAct};
use crate::session::actions::{self, undo, verbs};
use crate::session::controls::{Controls, StopSource};
use crate::session::open_run::OpenRun;
use crate::session::playback::deadline::Deadline;
use crate::session::playback::playhead::JUMP_MILLIS;
use crate::session::playback::presentation::Turn;
use crate::session::recorded::{RecordedRun, file_names};
use crate::session::timers;
use crate::session::view::{Remark, UndoTarget};
use crate::session::viewpoint::vitals;
use crate::settings::{ClusterSettings, StartingPoint, is_setting, prepared_settings};

/// The time that a frame may spend on predicting who wins for each length of a dragged timer.
const STRIP_MILLIS: f64 = 8.0;

pub(crate) struct SessionState {
    /// The place's controls for each run that it opens. A card brings its own.
    pub(crate) controls: Controls,
    pub(crate) shown: OpenRun,
    /// The earlier runs, to which *Undo* can return.
    pub(crate) runs: RunHistory,
    /// The last run of the user's own that another one has replaced, until the app has stored it.
    pub(crate) replaced: Option<SharedRun>,
    /// The second run of a comparison. It follows the playhead of the shown run.
    pub(crate) twin: Option<Twin>,
    pub(crate) lecturing: Lecturing,
    pub(crate) renders: RenderSchedule,
    /// Pauses a run that nobody has looked at for a long time.
    pub(crate) idle: IdleWatch,
    /// Acts that arrived during a long jump. They apply at its destination.
    deferred_acts: VecDeque<Act>,
}

impl SessionState {
    pub(crate) fn new(clock: Clock, controls: Controls) -> Self {
        let timeline = Timeline::new(Run::live(Config::fresh(), 1));
        let mut state = Self {
            shown: OpenRun::new(clock, timeline, controls.clone()),
            controls,
            runs: RunHistory::default(),
            replaced: None,
            twin: None,
            lecturing: Lecturing::default(),
            renders: RenderSchedule::default(),
            idle: IdleWatch::default(),
            deferred_acts: VecDeque::new(),
        };
        state.shown.play();
        state.renders.is_touched = true;
        state
    }

    pub(crate) const fn clock(&self) -> Clock {
        self.shown.playback.playhead.clock
    }

    /// Applies the act now, or defers it if it must start where an unfinished jump ends.
    pub(crate) fn act(&mut self, act: Act) -> Result<(), Obstacle> {
        self.shown.deliver_request();
        if !matches!(
            act,
            Act::Why(WhyAct::Ask(_)) | Act::WhyOfTwin(WhyAct::Ask(_))
        ) {
            self.shown.teller.release();
            if let Some(twin) = &self.twin {
                twin.open().teller.release();
            }
        }

        // A timeline refuses steps while it jumps to another branch, so a quick click after *Undo* would be lost. Finish
        // the jump first, unless the act names a message: on that branch, its number may belong to another one.
        let must_finish_jump =
            act.kind() == ActKind::Action && !matches!(act, Act::DoToMessage(..));
        if must_finish_jump && self.shown.playback.playhead.is_in_undo_or_redo() {
            self.finish_jump();
        }

        let starts_at_playhead = match act.kind() {
            _ if matches!(act, Act::Step | Act::StepBack) => !self.follows_presentation(),
            ActKind::Stride { .. } | ActKind::Search { .. } | ActKind::UndoOrRedo => true,
            ActKind::Action
            | ActKind::Play
            | ActKind::Jump
            | ActKind::Preference
            | ActKind::Other => false,
        };
        if starts_at_playhead && self.jump_progress().is_some() {
            self.shown.playback.player.halt();
            self.deferred_acts.push_back(act);
            return Ok(());
        }
        if !matches!(act, Act::Halt | Act::Speed(_) | Act::Present(_)) {
            self.deferred_acts.clear();
        }

        self.apply(act)?;
        self.catch_up(JUMP_MILLIS);
        Ok(())
    }

    /// Ends what the act interrupts, such as a playing *Step*, and then dispatches it.
    fn apply(&mut self, act: Act) -> Result<(), Obstacle> {
        let was_left_alone =
            self.shown.playback.take_remark().as_deref() == Some(&Remark::LeftAlone);
        if was_left_alone && act.kind() == ActKind::Action {
            // The page paused the idle run by itself, so the user expects the action to play.
            self.shown.play();
        }

        if matches!(act.kind(), ActKind::Stride { .. }) {
            self.shown.asking.follow_headline();
        }

        if self.shown.playback.player.is_stepping() {
            match (&act, &self.shown.playback.controls.stops) {
                _ if act.kind() == ActKind::Preference => {}
                (Act::Play | Act::Halt, _) => {}
                (Act::Why(WhyAct::Select(_)) | Act::WhyOfTwin(WhyAct::Select(_)), _) => {}
                // At the stop, the message would be gone.
                (Act::DoToMessage(..), StopSource::Hops) => self.shown.playback.player.halt(),
                // The user has pressed a button of the card that they see, or grabbed a timer that they see.
                (Act::Decide(_) | Act::Timer(_), _) => self.shown.playback.player.halt(),
                // A second press must not skip the question.
                (Act::Step, _) if self.shown.deciding.asks() => {
                    self.shown.playback.finish_step();
                    return Ok(());
                }
                _ => self.shown.playback.finish_step(),
            }
        }

        self.shown.timers.prepare_for(&act);
        self.shown.playback.presenting.follow_act(&act);
        self.end_excursion(&act);
        self.note_move(&act);

        let kind = act.kind();
        let before = vitals(self.shown.playback.run().world());
        self.dispatch(act)?;
        if let Some(viewpoint) = &mut self.shown.viewpoint {
            viewpoint.follow_act(kind, &before, self.shown.playback.run().world());
        }
        Ok(())
    }

    fn note_move(&mut self, act: &Act) {
        let shown = &mut self.shown;
        if !matches!(act.kind(), ActKind::Preference | ActKind::Other) {
            let goes_to_event = matches!(
                act,
                Act::NextEvent | Act::PreviousEvent | Act::SeekEvent(_) | Act::Find { .. }
            );
            shown.deciding.note_move(goes_to_event, &shown.playback);
        }
    }

    /// *Why?* may show a past moment. A move in time goes on from there, but an action must not start a branch by accident.
    fn end_excursion(&mut self, act: &Act) {
        let asking = &mut self.shown.asking;
        match (act.kind(), act) {
            (ActKind::Preference, _) => {}
            (_, Act::Why(_) | Act::Halt | Act::Decide(DecisionAct::Show(_))) => {}
            // `dispatch` returns from the past moment after it has chosen the verb there.
            (_, Act::Click(_)) => {}
            // The message is in flight only at the shown moment.
            (_, Act::DoToMessage(..)) => asking.stay(),
            (ActKind::Action | ActKind::UndoOrRedo | ActKind::Play, _) => {
                asking.come_back(&mut self.shown.playback)
            }
            (
                ActKind::Stride { .. } | ActKind::Search { .. } | ActKind::Jump | ActKind::Other,
                _,
            ) => asking.stay(),
        }
    }

    fn dispatch(&mut self, act: Act) -> Result<(), Obstacle> {
        let world = self.shown.playback.run().world();
        match act {
            Act::Do(verb) => self.take_action(verb)?,
            Act::DoToMessage(id, verb) => self.take_action(verbs::to_message(id, verb, world)?)?,
            Act::Click(id) => {
                // A click means what the user sees, also while *Why?* shows a past moment.
                let verb = verbs::click(id, world);
                self.shown.asking.come_back(&mut self.shown.playback);
                self.take_action(verb)?
            }
            Act::WriteTo(id) => self.take_action(verbs::write_to(id, world))?,
            Act::ChooseClient(beside) => self
                .shown
                .client_choice
                .choose(beside, self.shown.playback.run()),
            Act::AddServer => self.take_action(verbs::add_server(world)?)?,
            Act::Undo if self.undo_target() == Some(UndoTarget::Run) => {
                self.move_to_run(RunMove::Undo)?
            }
            Act::Redo if self.redo_target() == Some(UndoTarget::Run) => {
                self.move_to_run(RunMove::Forward)?
            }
            Act::Undo => self.undo(),
            Act::Redo => self.redo(),
            Act::LeaveDeadEnd => {
                undo::leave_dead_end(&mut self.shown.playback, &mut self.shown.history)
            }

            Act::Why(act) => self.ask(act),
            Act::WhyOfTwin(act) => {
                if let Some(twin) = &self.twin {
                    twin.ask(act, &mut self.shown);
                }
            }
            Act::Decide(act) => self.shown.decide(act),
            Act::Timer(act) => self.act_on_timer(act)?,
            Act::Play => self.play()?,
            Act::Halt => self.shown.playback.player.halt(),
            Act::Speed(speed) => self.shown.playback.player.pace.set_speed(speed),
            Act::PlayUntil(at) => {
                // A caption shows one thing, and needs half the time of an answer.
                let share = self
                    .shown
                    .playback
                    .card()
                    .map(|card| if card.is_caption { 0.5 } else { 1.0 });
                self.finish_jump();
                self.shown.play_until(at, share);
            }
            Act::Demonstrate(at) => self.shown.play_until(at, Some(1.0)),
            Act::Step | Act::StepBack if self.follows_presentation() => {
                self.turn(act == Act::StepBack)?
            }
            Act::AdjacentStop { back } => self.return_to_stops(|state| state.turn(back))?,
            Act::Step => self.step(),
            Act::StepBack => self.shown.playback.step_back(),
            Act::GoToStop(index) => self.return_to_stops(|state| {
                state.shown.playback.turn(Turn::Jump(index));
                Ok(())
            })?,

            Act::NextEvent => {
                self.shown.playback.player.halt();
                self.shown.playback.playhead.take_event();
            }
            Act::PreviousEvent => self.shown.playback.pause_and_jump(Timeline::step_back),
            Act::Seek(at) => self.shown.playback.jump(|timeline| timeline.seek(at)),
            Act::SeekEvent(number) => self
                .shown
                .playback
                .pause_and_jump(|timeline| timeline.seek_event(number)),
            Act::SeekEnd => self.shown.playback.jump(Timeline::seek_end),
            Act::Find { wanted, back } => self.shown.playback.find(wanted, back),
            Act::CancelMove => match self.twin.as_ref().map(Twin::stop) {
                Some(reached) => self
                    .shown
                    .playback
                    .pause_and_jump(|timeline| timeline.seek(reached)),
                None => self.shown.playback.pause_and_jump(Timeline::stop),
            },

            Act::Show(id) => self.shown.playback.show_branch(id),
            Act::Discard(id) => {
                actions::discard(id, &mut self.shown.playback, &mut self.shown.history)?
            }
            Act::Present(of) => self.present(of)?,
            Act::Lecture(act) => {
                if let Some(opening) = self.lecturing.act(act, &mut self.shown.playback) {
                    self.open_in_lecture(&opening)?;
                }
            }

            Act::NewRun { config, seed } => {
                self.show_run(self.open_run(Run::live(*config, seed)), false);
                self.shown.play();
            }
            Act::StartWith(settings) => self.start_with(*settings),
            Act::Open(script) => self.show_run(
                self.open_run(Run::new(Arc::new((*script).clone()), script.seed)),
                false,
            ),
            Act::OpenTrace(recorded) => self.open_trace(recorded),
            Act::OpenLink(shared) => self.show_run(self.open_link(&shared)?, false),
            Act::Card(card) => self.show_card(&card),
            Act::LastRun => self.move_to_run(RunMove::Back(1))?,
        }
        Ok(())
    }

    fn take_action(&mut self, verb: Verb) -> Result<(), Obstacle> {
        // At the very start, a prepared setting would come after the user's, and overrule it.
        if is_setting(&verb) {
            let run = self.shown.playback.run();
            for _ in run.steps_taken()..prepared_settings(run.script()) {
                self.shown.playback.playhead.take_event();
            }
        }

        if self.shown.take_action(verb)? {
            self.runs.end_redo();
        }
        Ok(())
    }

    fn ask(&mut self, act: WhyAct) {
        let shown = &mut self.shown;
        if let Some(twin) = &self.twin {
            let open = &mut *twin.open();
            open.asking.act(WhyAct::Close, &mut open.playback);
            shown.asking.act(act, &mut shown.playback);
        } else {
            shown.ask(act);
        }
    }

    fn act_on_timer(&mut self, act: TimerAct) -> Result<(), Obstacle> {
        let shown = &mut self.shown;
        let can_grab = timers::can_grab(&shown.playback, &shown.deciding);
        let step = shown
            .timers
            .begin_act(act, can_grab, &mut shown.playback, &mut shown.teller);
        let taken = step.map_or(Ok(()), |step| self.take_action(step));

        if self.shown.timers.end_act(act, &self.shown.playback) {
            self.shown.play();
        }
        taken
    }

    /// A change of the settings can have several steps. Each is undone after the jump for the one before has ended.
    fn undo(&mut self) {
        let is_change = self.undo_target() == Some(UndoTarget::Change);
        let is_done = undo::undo(&mut self.shown.playback, &mut self.shown.history);
        if !is_done || is_change && self.shown.history.is_within_change() {
            self.deferred_acts.push_front(Act::Undo);
        }
    }

    fn redo(&mut self) {
        undo::redo(&mut self.shown.playback, &mut self.shown.history);
        if self.shown.history.is_within_change() {
            self.deferred_acts.push_front(Act::Redo);
        }
    }

    pub(crate) fn undo_target(&self) -> Option<UndoTarget> {
        match undo::undoable(&self.shown.playback, &self.shown.history) {
            Ok(_)
                if self
                    .shown
                    .history
                    .undoes_change(self.shown.playback.timeline().branch()) =>
            {
                Some(UndoTarget::Change)
            }
            Ok(index) => {
                let branch = self.shown.playback.timeline().branch();
                let verb = branch.script().steps[index].verb.clone();
                Some(UndoTarget::Act(verb, branch.name_of(index).into()))
            }
            Err(Remark::NothingToUndo) => self.run_target(self.runs.has_earlier()),
            // The user has only opened this presentation.
            Err(_) if self.shown.playback.origin.is_guest => {
                self.run_target(self.runs.has_earlier())
            }
            Err(_) => None,
        }
    }

    pub(crate) fn redo_target(&self) -> Option<UndoTarget> {
        match self.shown.history.redoable() {
            Some(_) if self.shown.history.redoes_change() => Some(UndoTarget::Change),
            Some(removed) => Some(UndoTarget::Act(
                removed.step().verb.clone(),
                removed.name.clone().into(),
            )),
            None => self.run_target(self.runs.has_later()),
        }
    }

    /// A stray key must not take the run away from an audience.
    fn run_target(&self, has_run: bool) -> Option<UndoTarget> {
        (has_run && !self.shown.playback.presenting.is_shown()).then_some(UndoTarget::Run)
    }

    fn play(&mut self) -> Result<(), Obstacle> {
        let shown = &mut self.shown;
        if shown.playback.player.cue().is_none()
            && shown
                .playback
                .presenting
                .is_before_a_stop(shown.playback.position())
        {
            return self.turn(false);
        }
        shown.play();
        Ok(())
    }

    /// Handles the button *Step*. The next stop depends on both runs of a comparison, so the twin catches up first.
    fn step(&mut self) {
        match &mut self.twin {
            Some(twin) => {
                twin.follow(&self.shown.playback, f64::INFINITY);
                self.shown.step(Some(twin.open().playback.run()));
            }
            None => self.shown.step(None),
        }
    }

    /// `true` if an audience sees a run with stops, or a run of a lecture.
    fn presents_stops(&self) -> bool {
        let presenting = &self.shown.playback.presenting;
        presenting.is_shown()
            && (!presenting.stops().is_empty() || self.lecturing.place().is_some())
    }

    /// `true` if an audience sees something else than the lecturer has prepared. A recorded run cannot change.
    pub(crate) fn has_left_prepared_run(&self) -> bool {
        let shown = &self.shown;
        if !self.presents_stops() || shown.playback.origin.recorded.is_some() {
            return false;
        }
        if shown.playback.presenting.stops().is_empty() {
            return undo::undoable(&shown.playback, &shown.history).is_ok();
        }
        !shown
            .playback
            .presenting
            .is_prepared(shown.playback.position())
    }

    /// `true` if *Step* and ‹ lead to the stops of the presentation and its lecture.
    fn follows_presentation(&self) -> bool {
        self.presents_stops() && !self.has_left_prepared_run() && !self.shown.deciding.asks()
    }

    /// Calls `go`, which moves to a stop of the presentation. If that leaves the lecturer's unprepared actions behind, a
    /// remark says so.
    fn return_to_stops(
        &mut self,
        go: impl FnOnce(&mut Self) -> Result<(), Obstacle>,
    ) -> Result<(), Obstacle> {
        let had_left = self.has_left_prepared_run();
        go(self)?;

        let is_back = self.jump_progress().is_some() || !self.has_left_prepared_run();
        if had_left && is_back {
            self.shown.playback.say(Remark::BackInPreparedRun);
        }
        Ok(())
    }

    /// Goes to the next or the previous stop of the presentation, or to the adjacent run of its lecture.
    fn turn(&mut self, back: bool) -> Result<(), Obstacle> {
        let presenting = &self.shown.playback.presenting;
        let turn = match self.shown.playback.player.cue().and_then(|cue| cue.stop) {
            _ if back => presenting.back(self.shown.playback.position()),
            // A second press must not skip the caption.
            Some(next) => Some(Turn::Jump(next)),
            None => presenting.forward(self.shown.playback.position()),
        };

        if let Some(turn) = turn {
            self.shown.playback.turn(turn);
        } else if let Some(opening) = self.lecturing.turn(back, &self.shown.playback) {
            self.open_in_lecture(&opening)?;
        } else if let Some(last) = presenting.reached {
            // The user may have acted since.
            self.shown.playback.turn(Turn::Jump(last));
        }
        Ok(())
    }
}

/// The work of each frame.
impl SessionState {
    /// `None` unless the run or its twin is in a jump. The inner value is its progress from 0 to 1, if that is known.
    pub(crate) fn jump_progress(&self) -> Option<Option<f32>> {
        self.shown
            .playback
            .playhead
            .jump_progress()
            .or_else(|| self.twin.as_ref()?.open().playback.playhead.jump_progress())
    }

    /// Lets `wall` seconds pass. Returns `true` if a view has changed.
    pub(crate) fn tick(&mut self, wall: f64) -> bool {
        let mut has_changed = std::mem::take(&mut self.renders.is_touched);
        has_changed |= self.advance_time(wall);
        self.catch_up(JUMP_MILLIS);
        has_changed |= self.shown.playback.tell_failure();

        if let Some(twin) = &self.twin {
            has_changed |= twin.session.state.borrow_mut().update_views(has_changed);
        }
        self.update_views(has_changed)
    }

    fn advance_time(&mut self, wall: f64) -> bool {
        let shown = &mut self.shown;
        if shown.playback.timeline().is_under_way() {
            shown.playback.travel(JUMP_MILLIS);
            return true;
        }
        if self.twin.as_ref().is_some_and(|twin| twin.lags) {
            return true;
        }

        if !shown.playback.player.is_moving() {
            self.idle = IdleWatch::default();
            return false;
        }

        let limit = self
            .twin
            .as_ref()
            .map(|twin| twin.limit(&shown.playback, wall));
        shown.play_frame(wall, limit);
        let status = shown.headline_status();
        self.idle.count(&mut shown.playback, status, wall);
        self.renders
            .count(&shown.playback, shown.headline_status(), wall)
    }

    /// Does a frame's share of the views' background work. Returns `true` if a view has changed.
    fn update_views(&mut self, mut has_changed: bool) -> bool {
        let shown = &mut self.shown;
        let has_arrived = !shown.playback.timeline().is_under_way();
        has_changed |= has_arrived && shown.playback.playhead.refill_log();
        if has_changed {
            shown.playback.playhead.watch.views.pass_turn();
        }
        if has_changed || !shown.playback.is_calm() {
            self.renders.clock_time = shown.playback.playhead.drawn();
        }

        let deadline = Deadline::after_ms(shown.playback.playhead.clock, STRIP_MILLIS);
        has_changed |= shown.timers.work(&deadline);

        has_changed
            | shown.inspecting.work(
                &shown.playback.playhead.timeline,
                shown.playback.playhead.clock,
            )
    }

    /// Brings the twin to the playhead, and applies the acts that have waited for a jump.
    fn catch_up(&mut self, millis: f64) {
        loop {
            if let Some(twin) = &mut self.twin {
                twin.follow(&self.shown.playback, millis);
            }
            if self.jump_progress().is_some() {
                return;
            }
            let Some(act) = self.deferred_acts.pop_front() else {
                return;
            };
            // Only moves in time wait, and they cannot fail.
            let _ = self.apply(act);
        }
    }

    /// Finishes the current jump, however long it takes.
    pub(crate) fn finish_jump(&mut self) {
        self.catch_up(f64::INFINITY);
        while self.shown.playback.timeline().is_under_way() {
            self.shown.playback.travel(f64::INFINITY);
            self.catch_up(f64::INFINITY);
        }
    }
}

/// The ways to replace the shown run.
impl SessionState {
    /// Wraps a new run. It gets the speed of the shown run, and plays if that one does.
    fn open_run(&self, run: Run) -> OpenRun {
        let mut open = OpenRun::new(self.clock(), Timeline::new(run), self.controls.clone());
        open.playback.player.take_over(&self.shown.playback.player);
        open
    }

    pub(crate) fn open_link(&self, shared: &SharedRun) -> Result<OpenRun, Obstacle> {
        OpenRun::of_link(self.clock(), shared, self.controls.clone())
    }

    /// Shows another run, and returns the replaced one.
    pub(crate) fn replace(&mut self, new: OpenRun) -> OpenRun {
        let old = &self.shown.playback;
        // A lecture stores its own runs, and a recorded run cannot be stored as a link.
        let must_be_stored = self.lecturing.place().is_none() && old.origin.recorded.is_none();
        if must_be_stored && !old.origin.is_guest && old.has_acted() {
            self.replaced = Some(old.shared());
        }

        self.lecturing.keep(old);
        self.lecturing.shown = None;
        self.deferred_acts.clear();
        self.idle = IdleWatch::default();
        self.renders.clock_time = new.playback.playhead.drawn();
        std::mem::replace(&mut self.shown, new)
    }

    /// Shows another run. The user can go back to the replaced one: see [`RunHistory::add`].
    pub(crate) fn show_run(&mut self, new: OpenRun, keeps_untouched: bool) {
        let old = self.replace(new);
        if !self.controls.allows_changes() {
            return;
        }

        self.runs.add(old, keeps_untouched);
        if self.runs.has_earlier() && self.shown.playback.remark().is_none() {
            self.shown.playback.say(Remark::NewRun);
        }
    }

    pub(crate) fn move_to_run(&mut self, by: RunMove) -> Result<(), Obstacle> {
        let Some(kept) = self.runs.take(by) else {
            return Ok(());
        };
        let new = kept.reopen(self.clock(), self.controls.clone())?;

        // Further presses of *Undo* may have waited for a jump.
        let mut deferred = std::mem::take(&mut self.deferred_acts);
        deferred.retain(|act| act.kind() == ActKind::UndoOrRedo);
        let left = self.replace(new);
        self.deferred_acts = deferred;

        self.runs.leave(left, by);
        self.lecturing.find(&self.shown.playback);
        self.shown.playback.say(Remark::LastRun);
        Ok(())
    }

    /// Starts a new run with these settings, but without those of single servers and clients. A remark names what it drops.
    fn start_with(&mut self, mut settings: ClusterSettings) {
        let has_placed_clients = settings.config.placed_clients().next().is_some();
        settings.config.distances.clear();
        settings.config.client_regions.clear();
        let servers = std::mem::take(&mut settings.config.start);
        let point = StartingPoint::of(&settings);
        let mut dropped = InEffect::all(self.shown.playback.run().world());
        dropped.retain(|condition| !is_setting(&condition.ending()));

        let seed = settings.seed;
        let mut run = Run::new(Arc::new(settings.script()), seed);
        run.extend();
        // An address may replace the page's first run before the user has seen it.
        let has_begun = self.shown.playback.run().world().now() > Time::ZERO;
        self.show_run(self.open_run(run), has_begun);
        self.shown.play();

        if has_placed_clients || !servers.is_empty() {
            self.shown.playback.say(Remark::NewRunOfEquals(dropped));
        } else if !dropped.is_empty() {
            self.shown.playback.say(Remark::NewRunWithout(dropped));
        } else if let Some(point @ (StartingPoint::Three | StartingPoint::Regions)) = point {
            self.shown.playback.say(Remark::StartedAt(point));
        }
    }

    /// *Undo* does not lead to the previous card. The selection stays, because a card may play its run again.
    fn show_card(&mut self, card: &Rc<CardRun>) {
        let old = self.replace(OpenRun::of_card(self.clock(), card));
        self.shown
            .playback
            .player
            .pace
            .set_speed(old.playback.player.pace.speed());
        self.shown.playback.select(old.playback.selected());
        self.runs = RunHistory::default();
    }

    /// When the audience leaves, a run of the lecture returns to its prepared state.
    fn present(&mut self, of: Option<Rc<Presentation>>) -> Result<(), Obstacle> {
        let ends =
            self.shown.playback.presenting.is_shown() && of.as_ref().is_some_and(|of| !of.is_shown);
        if ends && let Some(opening) = self.lecturing.without_experiments(&self.shown.playback) {
            return self.open_in_lecture(&opening);
        }

        self.lecturing.keep(&self.shown.playback);
        actions::present(of, &mut self.shown.playback, &mut self.shown.history);
        Ok(())
    }

    fn open_in_lecture(&mut self, opening: &LectureOpening) -> Result<(), Obstacle> {
        let new = self.open_link(&opening.run)?;
        if self.lecturing.place().is_some() {
            // The lecture itself leads back to its runs.
            self.replace(new);
        } else {
            self.show_run(new, false);
        }
        self.lecturing.shown = Some(opening.index);
        Ok(())
    }

    /// Goes to the chosen finding. A new run is first played to its end, so that the time bar shows all of it.
    fn open_trace(&mut self, recorded: RecordedRun) {
        let old = self.shown.playback.origin.recorded.as_ref();
        if !old.is_some_and(|old| old.is_same_run(&recorded)) {
            let new = self.open_run(Run::of_trace(recorded.trace()));
            if old.is_some_and(|old| file_names(&old.log.files) == file_names(&recorded.log.files))
            {
                // Going back leads out of the log, however many of its runs the user has chosen.
                self.replace(new);
            } else {
                self.show_run(new, false);
            }
            self.shown
                .playback
                .pause_and_jump(|timeline| timeline.seek(recorded.trace().end()));
        }

        let event = recorded.chosen_event();
        self.shown.playback.set_recorded(recorded);
        if self.shown.playback.timeline().is_under_way() {
            self.deferred_acts.push_back(Act::SeekEvent(event));
        } else {
            self.shown
                .playback
                .pause_and_jump(|timeline| timeline.seek_event(event));
        }
    }
}
