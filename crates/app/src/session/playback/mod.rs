//! The run at its playhead: where it comes from, what its place allows, and how it moves in time.

pub(crate) mod deadline;
pub(crate) mod event_log;
mod moves;
pub(crate) mod origin;
mod pace;
pub(crate) mod player;
pub(crate) mod playhead;
pub(crate) mod presentation;
pub(crate) mod race_pace;
mod search_pace;
mod speed_meter;
pub(crate) mod stops;
mod view_cache;
pub(crate) mod watch;

use std::rc::Rc;

use flotilla_explain::Run;
use flotilla_simulator::scenario::lesson::Card;
use flotilla_simulator::scenario::{Step, Verb};
use flotilla_timeline::share::{AUTOMATIC, Presentation, SharedRun};
use flotilla_timeline::{Branch, BranchId, Moment, Timeline};
use origin::RunOrigin;
use player::{PlayState, Player};
use playhead::Playhead;
use presentation::Presenting;

use crate::by_address::ByAddress;
use crate::host::Clock;
use crate::session::act::CardRun;
use crate::session::clients::uses_lab_clients;
use crate::session::cluster::flights;
use crate::session::controls::{Controls, Permission};
use crate::session::selection::Selection;
use crate::session::view::{Remark, RunId};
use crate::settings::prepared_settings;

/// Above so many simulated seconds per second, nobody could read a decision.
const SPEED_MAX: f64 = 0.1;

/// The other parts of a run borrow this one, so most of its fields are open to them. Only its methods change the `origin`.
pub(crate) struct Playback {
    pub(crate) origin: RunOrigin,
    pub(crate) controls: Controls,
    pub(crate) playhead: Playhead,
    pub(crate) player: Player,
    pub(crate) presenting: Presenting,
    selected: Option<Selection>,
    remark: Option<ByAddress<Remark>>,
    told_failures: usize,
}

impl Playback {
    /// The run begins paused.
    pub(crate) fn new(clock: Clock, timeline: Timeline, controls: Controls) -> Self {
        Self {
            origin: RunOrigin {
                id: RunId::new(),
                config: Rc::new(timeline.run().world().config().clone()),
                is_guest: false,
                recorded: None,
                question: None,
                card: None,
                figure: None,
                caption: None,
            },
            controls,
            playhead: Playhead::new(clock, timeline),
            player: Player::new(),
            presenting: Presenting::default(),
            selected: None,
            remark: None,
            told_failures: 0,
        }
    }

    pub(crate) const fn timeline(&self) -> &Timeline {
        &self.playhead.timeline
    }

    pub(crate) const fn run(&self) -> &Run {
        self.playhead.run()
    }

    pub(crate) fn position(&self) -> (BranchId, Moment) {
        (self.playhead.branch(), self.timeline().moment())
    }

    pub(crate) const fn selected(&self) -> Option<Selection> {
        self.selected
    }

    pub(crate) const fn select(&mut self, selection: Option<Selection>) {
        self.selected = selection;
    }

    pub(crate) fn card(&self) -> Option<&CardRun> {
        self.origin.card.as_deref()
    }

    pub(crate) fn reached_caption(&self) -> Option<&Card> {
        let caption = self.origin.caption.as_deref()?;
        (caption.at == self.timeline().moment().at).then_some(caption)
    }

    /// `true` if every action is possible.
    pub(crate) fn is_free(&self) -> bool {
        self.controls.permission == Permission::All && self.origin.recorded.is_none()
    }

    /// `true` for a free run that neither a figure nor a presentation leads through.
    pub(crate) fn is_unguided(&self) -> bool {
        self.is_free() && self.origin.figure.is_none() && !self.presenting.is_shown()
    }

    /// `true` in the place *Lab*, unless random faults or an intermittent link keep it busy, or it shows homework.
    pub(crate) fn tells_results(&self) -> bool {
        self.controls.tells_results
            && self.is_unguided()
            && !self.run().world().has_changing_faults()
            && !self.run().script().has_homework()
    }

    /// The same without a load.
    pub(crate) fn is_free_lab(&self) -> bool {
        self.tells_results() && !self.run().world().under_load()
    }

    /// `true` in the free lab while its run has no steps but its settings.
    pub(crate) fn is_untouched(&self) -> bool {
        let script = self.run().script();
        self.is_free_lab() && script.steps.len() == prepared_settings(script)
    }

    /// `true` if the form sends from clients in the network. Homework is graded by its own verbs, so it keeps them.
    pub(crate) fn has_lab_clients(&self) -> bool {
        let run = self.run();
        self.is_free()
            && self.origin.figure.is_none()
            && !run.script().has_homework()
            && (self.controls.places_clients || uses_lab_clients(run))
    }

    pub(crate) fn is_too_fast(&self) -> bool {
        let speed = self.player.pace.speed();
        let is_rushed = speed != AUTOMATIC && speed > SPEED_MAX || self.run().world().under_load();
        self.timeline().is_under_way() || self.player.state() == PlayState::Playing && is_rushed
    }

    /// `true` while nothing but heartbeats happens.
    pub(crate) fn is_calm(&self) -> bool {
        self.origin.recorded.is_none() && flights::are_routine(self.run().world())
    }

    /// `true` if the user has acted on the run or made it a presentation.
    pub(crate) fn has_acted(&self) -> bool {
        self.has_steps_of_user() || self.presenting.of.is_some()
    }

    /// `true` if the run holds work of this user.
    pub(crate) fn is_made(&self) -> bool {
        !self.origin.is_guest && (self.has_steps_of_user() || !self.presenting.stops().is_empty())
    }

    fn has_steps_of_user(&self) -> bool {
        self.timeline().branches().len() > 1 || self.timeline().branch().last_act().is_some()
    }

    pub(crate) fn shared(&self) -> SharedRun {
        let branches = self.timeline().branches();
        let place = |id| branches.iter().position(|branch| branch.id() == id);
        let Moment { tick, at } = self.timeline().moment();
        let presentation = self.presenting.of.as_ref().map(|of| {
            let mut of = Presentation::clone(of);
            for stop in &mut of.stops {
                // Discarding a branch removes its stops, so the branch exists.
                stop.branch = BranchId(place(stop.branch).unwrap_or_default() as u32);
            }
            of
        });
        SharedRun {
            branches: branches.iter().map(Branch::shared).collect(),
            ends: branches.iter().map(Branch::known).collect(),
            shown: place(self.timeline().branch().id()).unwrap_or_default(),
            tick,
            at,
            speed: self.player.pace.speed(),
            selected: self.selected.and_then(Selection::node),
            student: None,
            first_name: None,
            replies: Vec::new(),
            presentation,
        }
    }

    /// Like [`Controls::resolve_verb`], and also refuses an action before the moment at which a task opens.
    pub(crate) fn resolve_verb(&self, requested: Verb) -> Result<Verb, Remark> {
        let verb = self.controls.resolve_verb(requested, self.run())?;
        if self.timeline().moment() < self.controls.opens {
            return Err(Remark::BeforeTask(self.controls.opens.at));
        }
        Ok(verb)
    }

    /// In a presentation, marks each branch as known up to its last stop, so that an earlier action starts a new branch. A
    /// run from a file has been simulated only as far as it was shown.
    pub(crate) fn extend_branches_to_last_stops(&mut self) {
        if self.presenting.stops().is_empty() {
            return;
        }
        let ends = self.timeline().branches().iter().map(|branch| {
            let last_stop = self.presenting.prepared_until(branch.id());
            branch.known().max(last_stop.unwrap_or_default())
        });
        let ends = Vec::from_iter(ends);
        self.playhead.timeline.set_linked_ends(&ends);
    }

    /// Tells each time that a saved run has met a further impossible step or false expectation. Returns `true` if it does so now.
    pub(crate) fn tell_failure(&mut self) -> bool {
        if self.run().failures().len() <= self.told_failures || !self.is_unguided() {
            return false;
        }
        let failures = self.run().failures().to_vec();
        self.told_failures = failures.len();

        // A user who acts on a file's run cannot expect its later steps to fit.
        let steps = &self.run().script().steps;
        let is_altered = steps.iter().any(Step::is_by_user) && !steps.iter().all(Step::is_by_user);
        if !is_altered {
            let remark = if self.run().has_impossible_step() {
                Remark::Failed(failures)
            } else {
                Remark::Unmet(failures)
            };
            self.say(remark);
        }
        !is_altered
    }

    pub(crate) fn say(&mut self, remark: Remark) {
        self.remark = Some(ByAddress::new(&Rc::new(remark)));
    }

    pub(crate) const fn remark(&self) -> Option<&ByAddress<Remark>> {
        self.remark.as_ref()
    }

    /// Withdraws the remark, and returns it.
    pub(crate) const fn take_remark(&mut self) -> Option<ByAddress<Remark>> {
        self.remark.take()
    }
}
