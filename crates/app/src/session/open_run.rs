//! The state of one run in the page. It owns a part for each feature, and has the methods that need several parts.

use std::rc::Rc;
use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_explain::narration::Narration;
use flotilla_raft::Time;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_timeline::share::SharedRun;
use flotilla_timeline::{Moment, Tempo, Timeline};

use super::act::{CardRun, DecisionAct, WhyAct};
use super::actions;
use super::actions::undo_history::UndoHistory;
use super::clients::ClientChoice;
use super::controls::{Controls, UnmetGoal};
use super::counters::ToldCounter;
use super::decision::Deciding;
use super::headline::{HeadlineStatus, Teller};
use super::inspector::Inspecting;
use super::metrics::MetricsCache;
use super::playback::Playback;
use super::playback::player::Cue;
use super::playback::playhead::JUMP_MILLIS;
use super::playback::presentation::Presenting;
use super::selection::Selection;
use super::timers::Timers;
use super::view::{ClientView, Remark};
use super::viewpoint::Viewpoint;
use super::why::Asking;
use super::why::shown_decision::DecisionChoice;
use crate::host::Clock;

pub(crate) struct OpenRun {
    pub(crate) client_choice: ClientChoice,
    /// The timeline, its playhead and the speed.
    pub(crate) playback: Playback,
    /// The replays that find the history of the selected thing.
    pub(crate) inspecting: Inspecting,
    pub(crate) metrics: MetricsCache,
    pub(crate) history: UndoHistory,
    /// The shown decision of a server, and the quiz of *Let me decide*.
    pub(crate) deciding: Deciding,
    /// Chooses the headline, and slows the playback down so that it can be read.
    pub(crate) teller: Teller,
    /// The election timer that the user drags, and the predicted winner.
    pub(crate) timers: Timers,
    /// The open question of *Why?*, and its answer.
    pub(crate) asking: Asking,
    /// Present while the page shows only what one server knows.
    pub(crate) viewpoint: Option<Viewpoint>,
}

impl OpenRun {
    /// The run begins paused.
    pub(crate) fn new(clock: Clock, timeline: Timeline, controls: Controls) -> Self {
        Self {
            client_choice: ClientChoice::default(),
            playback: Playback::new(clock, timeline, controls),
            inspecting: Inspecting::default(),
            metrics: MetricsCache::default(),
            history: UndoHistory::default(),
            deciding: Deciding::default(),
            teller: Teller::default(),
            timers: Timers::default(),
            asking: Asking::default(),
            viewpoint: None,
        }
    }

    /// Opens a link and starts the jump to its moment. Fails if its branches do not belong to one run.
    pub(crate) fn of_link(
        clock: Clock,
        shared: &SharedRun,
        controls: Controls,
    ) -> Result<Self, Obstacle> {
        let scripts = shared.branches.iter().cloned().map(Arc::new).collect();
        let mut timeline =
            Timeline::of_branches(scripts, shared.shown).ok_or(Obstacle::DamagedLink)?;
        let at = Moment {
            tick: shared.tick,
            at: shared.at,
        };
        timeline.set_linked_ends(&shared.ends);
        timeline.open_at(at);

        let mut open = Self::new(clock, timeline, controls);
        open.playback.set_guest(true);
        open.playback.select(shared.selected.map(Selection::Node));
        // The slider goes from 1/1000 to 10; a link may hold any number.
        open.playback
            .player
            .pace
            .set_speed(shared.speed.clamp(1e-3, 10.0));
        open.playback.presenting = Presenting::new(
            shared.presentation.clone().map(Rc::new),
            open.playback.playhead.branch(),
            at,
        );

        open.playback.travel(JUMP_MILLIS);
        open.history.protect_presented(
            &open.playback.playhead.timeline,
            shared.presentation.as_ref(),
        );
        Ok(open)
    }

    pub(crate) fn of_card(clock: Clock, card: &Rc<CardRun>) -> Self {
        let mut run = Run::new(card.script.clone(), card.seed);
        run.extend();
        run.watch_any_goal(card.at.at, &card.goals);

        let mut open = Self::new(clock, Timeline::new(run), Controls::of_card(card));
        open.playback.set_card(card);
        open.history
            .protect(open.playback.playhead.branch(), card.prepared_steps);
        open.playback.jump(|timeline| timeline.seek_moment(card.at));
        if open.playback.controls.unmet_goal == UnmetGoal::AsksForPlay {
            open.playback.say(Remark::TimeWaits);
        }
        open
    }

    /// A copy of the run at the same moment, without its card and its presentation. *Undo* cannot remove its steps.
    pub(crate) fn copy(&self, controls: Controls) -> Self {
        let mut timeline = self.playback.timeline().clone();
        timeline.continue_script();

        let mut copy = Self::new(self.playback.playhead.clock, timeline, controls);
        if let Some(recorded) = &self.playback.origin.recorded {
            copy.playback.set_recorded(recorded.clone());
        }
        copy.playback.set_guest(true);
        copy.history.protect_all(self.playback.timeline());
        copy.playback.player.take_over(&self.playback.player);
        copy.playback.travel(JUMP_MILLIS);
        copy
    }

    /// `None` where the page shows all clients as one, which reaches every server.
    pub(crate) fn client_views(&self) -> Option<Vec<ClientView>> {
        let playback = &self.playback;
        self.client_choice
            .views(playback.run(), playback.has_lab_clients())
    }

    pub(crate) fn headline(&mut self) -> Narration {
        self.teller.headline(&self.playback, &mut self.deciding)
    }

    pub(crate) fn headline_status(&self) -> HeadlineStatus {
        self.teller.status(&self.playback, &self.deciding)
    }

    pub(crate) fn told_counter(&mut self) -> ToldCounter {
        self.teller.counter(&self.playback, &mut self.deciding)
    }

    pub(crate) const fn decision_choice(&mut self) -> DecisionChoice<'_> {
        DecisionChoice {
            playback: &self.playback,
            deciding: &mut self.deciding,
            teller: &self.teller,
        }
    }
}

/// The acts that need several parts.
impl OpenRun {
    /// The playback may have stopped time to animate a request without latency. This delivers that request, so that the
    /// effect of the next act does not depend on the playback speed.
    pub(crate) fn deliver_request(&mut self) {
        if self.teller.holds_request(&self.playback) {
            self.playback.playhead.finish_instant();
        }
    }

    /// Starts playing, even beyond the end of a scenario.
    pub(crate) fn play(&mut self) {
        if !self.playback.player.is_moving() {
            self.teller.start_again();
        }
        self.playback.playhead.pass_the_end();
        self.playback.player.play();
    }

    /// Plays a prepared run. A short one plays more slowly, so that it takes this `share` of the time of a lesson's answer.
    pub(crate) fn play_until(&mut self, at: Time, share: Option<f64>) {
        let playback = &mut self.playback;
        let slowdown = share.map_or(1.0, |share| {
            (share * Tempo::slowdown(playback.run(), at)).max(1.0)
        });
        self.history.protect_all(playback.timeline());
        playback.player.play_until(Cue {
            at,
            slowdown,
            stop: None,
        });
    }

    /// Lets `wall` seconds pass. In a comparison, the run goes no further than the time of its `twin`, in µs.
    pub(crate) fn play_frame(&mut self, wall: f64, twin: Option<f64>) {
        self.teller
            .play_frame(wall, twin, &mut self.playback, &mut self.deciding);
    }

    pub(crate) fn step(&mut self, twin: Option<&Run>) {
        let playback = &mut self.playback;
        playback.player.halt();
        self.teller.start_again();
        if playback.is_at_last_stop() {
            return;
        }

        if self.deciding.open_question(playback).is_some() {
            return self.deciding.answer(None, playback);
        }

        let (stop, remark) = match self.deciding.prepare_question(playback) {
            Some(question) => (Some(question), None),
            None => playback.controls.stops.next(playback.run(), twin),
        };
        if let Some(stop) = stop {
            playback.step_to(stop);
        }
        if let Some(remark) = remark {
            playback.say(remark);
        }
    }

    /// Adds a step with this verb, or with the one that [`Controls`] puts in its place. If the controls forbid it, this returns
    /// `false`, and a remark says why.
    pub(crate) fn take_action(&mut self, verb: Verb) -> Result<bool, Obstacle> {
        let playback = &mut self.playback;
        let verb = match playback.resolve_verb(verb) {
            Ok(verb) => {
                self.client_choice
                    .with_client(verb, playback.run(), playback.has_lab_clients())
            }
            Err(refusal) => {
                playback.say(refusal);
                return Ok(false);
            }
        };

        let action = actions::add_step(verb.clone(), playback, &mut self.history)?;
        self.client_choice.follow_action(&verb, playback.run());
        self.teller
            .note_action(playback.playhead.instant_request.take());

        if actions::goal_counts_after_next_event(playback, &self.history) {
            playback.playhead.take_event();
        }
        if actions::needs_time(playback, &self.history) {
            playback.say(Remark::WaitsForPlay);
        } else if playback.controls.unmet_goal == UnmetGoal::Plays
            && playback.run().reached_goal().is_none()
        {
            self.play();
        } else if playback.player.is_interrupted() {
            playback.say(Remark::StillPaused);
        }

        action.leave_old_branch(&mut self.playback)?;
        Ok(true)
    }

    /// Handles an act of *Why?*. If it leads to another event than the headline's, the page shows that event's decision.
    pub(crate) fn ask(&mut self, act: WhyAct) {
        let from = self.playback.timeline().moment();
        let goes_back = matches!(act, WhyAct::Close | WhyAct::Return);
        let last_event = self.playback.run().world().events();
        let asks_about_last = matches!(&act, WhyAct::Ask(asked) if asked.event == last_event);
        let leaves_headline = asks_about_last && self.headline().event != last_event;

        if act == WhyAct::Close {
            self.deciding.leave_choice(&self.playback);
        }
        if self.playback.is_unguided() {
            self.asking
                .act_and_pause(act, &mut self.playback, |playback| {
                    self.teller.headline(playback, &mut self.deciding)
                });
        } else {
            self.asking.act(act, &mut self.playback);
        }

        let timeline = self.playback.timeline();
        if leaves_headline || timeline.moment() != from || timeline.is_under_way() {
            self.deciding.note_move(!goes_back, &self.playback);
        }
    }

    pub(crate) fn decide(&mut self, act: DecisionAct) {
        let explained = if act == DecisionAct::Follow {
            let asked = self.asking.asked(self.playback.timeline());
            self.decision_choice().explained_decision(asked)
        } else {
            None
        };
        self.deciding.act(act, explained, &mut self.playback);
        self.asking.follow_headline();
    }
}
