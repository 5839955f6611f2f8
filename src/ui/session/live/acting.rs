//! Applies the user's acts to the session.

use std::rc::Rc;

use crate::obstacle::Obstacle;
use crate::scenario::lesson::May;
use crate::scenario::{Run, Scenario, Verb, verb_name};
use crate::sim::World;
use crate::timeline::BranchId;
use crate::words::Told;

use super::comparing::Comparing;
use super::pace::Pace;
use super::state::{CardMode, SessionState};
use super::{time, verbs};
use crate::ui::session::act::Act;
use crate::ui::session::recorded::RecordedRun;
use crate::ui::session::view::Said;

impl SessionState {
    pub(crate) fn act(&mut self, act: Act) -> Result<(), Obstacle> {
        self.touched = true;
        self.said = None;
        self.tempo.forget();
        match act {
            Act::Play if self.is_before_a_stop() => self.turn_to_stop(false),
            Act::Play => self.play_on(),
            Act::Halt => (self.playing, self.pace) = (false, Pace::default()),
            Act::Speed(speed) => (self.speed, self.pace) = (speed, Pace::default()),
            Act::NewRun { mut config, seed } => {
                let clients = std::mem::take(&mut config.distances);
                let nodes = std::mem::take(&mut config.start);
                self.replace(Self::live(*config, seed));
                self.playing = true;
                if !clients.is_empty() || !nodes.is_empty() {
                    self.say(Said::NewRunOfEquals);
                }
            }
            Act::Open(scenario) => self.open(Scenario::clone(&scenario)),
            Act::OpenTrace(recorded) => self.open_trace(recorded),
            Act::OpenLink(shared) => self.put(Self::of_link(&shared)?),
            Act::Card(stand) => self.show_card(&stand),
            Act::PlayUntil(at) => (self.playing, self.stop) = (true, Some(at)),
            Act::Present(of) => self.present(of),
            Act::Turn { back } => self.turn_to_stop(back),
            Act::GoToStop(place) => self.go_to_stop(place),
            Act::Lecture(act) => self.act_on_lecture(act)?,
            Act::Free => {
                (self.card, self.stop) = (CardMode::Left, None);
                self.timeline.continue_script();
                self.play_on();
                let run = self.timeline.run();
                if run.steps_taken() < run.script().steps.len() {
                    self.say(Said::LessonGoesOn);
                }
            }
            Act::LastRun => self.turn()?,
            Act::Step | Act::StepBack | Act::Find { .. } | Act::Undo | Act::Redo
                if self.timeline.is_under_way() =>
            {
                self.playing = false;
                self.journey.next.push(act);
            }
            Act::Undo | Act::Redo if self.turns(act == Act::Redo) => self.turn()?,
            Act::Step => self.step(),
            Act::StepBack
            | Act::Seek(_)
            | Act::SeekEvent(_)
            | Act::SeekEnd
            | Act::Find { .. }
            | Act::Stop
            | Act::Undo
            | Act::Redo
            | Act::Show(_) => self.go(&act),
            Act::Discard(id) => {
                let mut branches = self.timeline.branches().iter();
                let name = branches
                    .find(|branch| branch.id() == id)
                    .and_then(time::name);
                self.timeline
                    .discard(id)
                    .map_err(|_| Obstacle::BranchShown)?;
                self.watch.discard(id);
                let mut presentation = self.presenting.of.take();
                if let Some(of) = &mut presentation {
                    Rc::make_mut(of).stops.retain(|stop| stop.branch != id);
                }
                self.present(presentation);
                if let Some(name) = name {
                    self.say(Said::Discarded(name));
                }
            }
            Act::Compare(with) => self.compare_with(with),
            Act::Do(verb) => self.do_to_world(verb)?,
            Act::DoToMessage(id, verb) => {
                self.do_to_world(verbs::to_message(id, verb, self.world())?)?;
            }
            Act::Click(id) => self.do_to_world(verbs::click(id, self.world()))?,
            Act::AddServer => self.do_to_world(verbs::add_server(self.world())?)?,
        }
        Ok(())
    }

    /// Starts playing, even beyond the end of a scenario.
    pub(super) fn play_on(&mut self) {
        if self.timeline.run().has_ended() {
            self.timeline.extend();
        }
        self.playing = true;
        self.journey.next.clear();
    }

    fn open_trace(&mut self, recorded: RecordedRun) {
        // Going back leads out of the log, however many of its runs the user has chosen.
        let is_same_log =
            { self.recorded.as_ref() }.is_some_and(|old| old.log.files == recorded.log.files);
        let last = is_same_log.then(|| self.last.take());
        self.replace(Self::of(Run::of_trace(recorded.trace())));
        if let Some(last) = last {
            (self.last, self.said) = (last, None);
        }
        let finding = recorded.first_finding();
        self.recorded = Some(recorded);
        if let Some(event) = finding {
            self.go(&Act::SeekEvent(event));
        }
    }

    fn compare_with(&mut self, with: Option<BranchId>) {
        let timeline = &mut self.timeline;
        self.comparing = with.and_then(|other| Comparing::with(timeline, other));
        if self.comparing.is_none() {
            timeline.put_beside(None);
        }
        self.compare();
    }

    fn world(&self) -> &World {
        self.timeline.run().world()
    }

    fn do_to_world(&mut self, verb: Verb) -> Result<(), Obstacle> {
        let (branch, event) = (self.timeline.branch().id(), self.world().events());
        let told = Told::of_act(&verb);
        let clients = &self.timeline.run().scenario().clients;
        let name = verb_name(&verb, clients);
        let mut begins = false;
        if let CardMode::Open(may, opened) = &self.card {
            // A task is paused until the first act.
            begins = self.timeline.moment() == *opened;
            let refused = match may {
                May::Only(allowed) if !may.allows(name) => {
                    Some(Said::NotInCard(allowed.as_slice().into()))
                }
                May::Not(_) if !may.allows(name) => Some(Said::Forbidden(name)),
                _ if self.timeline.moment() < *opened => Some(Said::BeforeTask(opened.at)),
                _ => None,
            };
            if let Some(said) = refused {
                self.say(said);
                return Ok(());
            }
        }
        self.timeline.check(&verb)?;
        // An act may pass through several states: it has several parts, or falls between the parts
        // of a step. The log needs each state.
        let mut seen = Vec::new();
        let see = &mut |run: &Run| seen.push(run.clone());
        self.timeline
            .act_seen(verb, see)
            .expect("it has been checked");
        self.acted = true;
        if begins {
            self.play_on();
        }
        let new = self.timeline.branch().id();
        // A search may have filled the log with events that this act changes.
        self.watch.fork(new, event);
        if new != branch {
            self.leave_presented();
            self.say(Said::Branched(told));
        }
        self.leave();
        seen.iter().for_each(|run| self.watch.observe(run));
        self.watch.parts.renew();
        self.settled();
        Ok(())
    }
}
