//! Moves the playhead of a [`Timeline`]: seeking, searching, undo and redo. Each move only starts a
//! journey, which the caller continues with [`Timeline::work`] until it ends.

use flotilla_explain::Run;
use flotilla_raft::Time;

use super::branch::Branch;
use super::journey::{Destination, Direction, EventFilter, Journey, JourneyProgress};
use super::moment::Moment;
use super::timelines::Timeline;

impl Timeline {
    /// Goes to `at`, after all ticks that are due by then. The time may lie beyond the simulated
    /// part.
    pub fn seek(&mut self, at: Time) {
        self.start_journey(Destination::Time(at));
    }

    pub fn seek_moment(&mut self, moment: Moment) {
        self.start_journey(Destination::Moment(moment));
    }

    /// Goes to the moment at which a link opens. Acts are refused until the playhead arrives.
    pub fn open_at(&mut self, moment: Moment) {
        self.seek_moment(moment);
        self.switching = true;
    }

    /// Goes to just after the event with this number, or after the last event if there are fewer.
    pub fn seek_event(&mut self, number: u64) {
        self.start_journey(Destination::Event(number));
    }

    /// Goes to [`Branch::known_until`].
    pub fn seek_end(&mut self) {
        self.start_journey(known_end(self.branch()));
    }

    /// Goes back to just after the last event. If the playhead is already there, goes to the event
    /// before.
    pub fn step_back(&mut self) {
        let number = self.run.world().events();
        if self.is_resting() {
            self.start_journey(Destination::Event(number));
        } else if number > 0 {
            self.start_journey(Destination::Event(number - 1));
        }
    }

    /// `true` if time has passed since the last event. A later tick without an event changes nothing.
    pub fn is_resting(&self) -> bool {
        let world = self.run.world();
        world.now() > world.last_event()
    }

    /// Goes to the nearest event that matches the filter. If the index rules out every match behind
    /// the playhead, a backward search starts no journey, and [`Timeline::work`] returns `Idle`.
    pub fn find(&mut self, filter: EventFilter, direction: Direction) {
        // If time has passed since the last tick, that tick lies before the playhead too.
        let is_after_tick = self.run.world().now() > self.run.last_tick();
        self.start_journey(match direction {
            Direction::Back => {
                Destination::Last(filter, self.run.ticks() + u64::from(is_after_tick))
            }
            Direction::Forward { until } => Destination::Next(filter, until),
        });
    }

    pub(super) fn leave_journey(&mut self) {
        self.journey = None;
        self.switching = false;
    }

    fn start_journey(&mut self, destination: Destination) {
        let branch = &self.branches[self.shown];
        self.journey = Journey::new(branch, Some(&self.run), destination);
        self.switching &= self.journey.is_some();
    }

    /// Continues the journey by at most `max_ticks`, and calls `on_event` after each event. The
    /// playhead moves only when the journey ends.
    pub fn work(&mut self, max_ticks: usize, on_event: &mut dyn FnMut(&Run)) -> JourneyProgress {
        let Some(mut journey) = self.journey.take() else {
            return JourneyProgress::Idle;
        };
        self.keep_to_budget(journey.run.ticks());
        let mut branch_copy = journey.branch_copy.take();
        let branch = branch_copy
            .as_mut()
            .unwrap_or(&mut self.branches[self.shown]);
        let outcome = journey.work(branch, max_ticks, on_event);
        journey.branch_copy = branch_copy;
        match outcome {
            JourneyProgress::UnderWay(_) => self.journey = Some(journey),
            JourneyProgress::NotFound | JourneyProgress::Idle => self.switching = false,
            JourneyProgress::TooLarge | JourneyProgress::Arrived => self.end_at(journey),
        }
        outcome
    }

    /// Ends the journey, and moves the playhead to the moment that it has reached.
    fn end_at(&mut self, journey: Journey) {
        self.switching = false;
        self.run = journey.run;
        if let Some(branch_copy) = journey.branch_copy {
            let shown = &mut self.branches[self.shown];
            let before = std::mem::replace(shown, branch_copy);
            // A discard during the search may have given the branch another parent.
            shown.parent = before.parent;
            shown.begin = before.begin;
        }
    }

    /// Ends the journey early. The playhead moves to the moment reached so far, unless a backward
    /// search is still looking for its match.
    pub fn stop(&mut self) {
        self.switching = false;
        if let Some(journey) = self.journey.take()
            && !journey.is_search_back()
        {
            self.end_at(journey);
        }
    }
}

pub(super) fn known_end(branch: &Branch) -> Destination {
    match branch.known_until() {
        until if until > branch.known().at => Destination::Time(until),
        _ => Destination::Moment(branch.known()),
    }
}
