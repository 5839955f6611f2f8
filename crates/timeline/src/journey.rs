//! Takes a run to another moment of its branch: restores the nearest earlier checkpoint, then
//! simulates forward in portions. A journey has its own run, so the playhead stays in place until
//! it arrives.
//!
//! A search for an event is a journey, too. A forward search stops at the first match. A run cannot
//! go backwards, so a backward search replays the last segment that may contain a match, notes the
//! last match in it, and then travels there. Without a match, it tries an earlier segment.

use flotilla_explain::Run;
use flotilla_raft::{NodeId, Time};
use flotilla_simulator::metrics::FigureLine;
use flotilla_simulator::scenario::Advance;

use super::branch::Branch;
use super::mark::{Before, MarkKind, MarkKinds, each_line, each_mark};
use super::moment::Moment;
use super::timelines::is_too_large;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SearchTarget {
    /// An event of any of these kinds.
    Kinds(MarkKinds),
    /// An event in which this line of the Raft paper's Figure 2 fired or blocked.
    Line(FigureLine),
}

impl SearchTarget {
    fn has(self, kind: MarkKind) -> bool {
        matches!(self, Self::Kinds(kinds) if kinds.contains(kind))
    }
}

/// Selects the events at which a search stops.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EventFilter {
    pub sought: SearchTarget,
    /// Only events that concern this node; `None` accepts all.
    pub node: Option<NodeId>,
}

/// The direction of a search, from the playhead.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Direction {
    Back,
    /// Searches up to `until`, even beyond the simulated part and the end of the scenario.
    Forward {
        until: Time,
    },
}

/// The result of [`Timeline::work`](super::Timeline::work).
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum JourneyProgress {
    /// There is no journey.
    Idle,
    /// Progress from 0 to 1, or `None` if the distance is unknown.
    UnderWay(Option<f32>),
    Arrived,
    /// The search found no match. The playhead has not moved.
    NotFound,
    /// The run has reached its memory limit. The playhead is at that moment.
    TooLarge,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Destination {
    /// Stops early if the run reaches the time with fewer ticks.
    Moment(Moment),
    /// Just after this tick, which has been simulated before.
    Tick(u64),
    /// After all ticks that are due by this time.
    Time(Time),
    /// Just after the event with this number.
    Event(u64),
    /// Just after the last action of the step with this index and time.
    Step(usize, Time),
    /// The next matching event, up to this time.
    Next(EventFilter, Time),
    /// The last matching event before this tick.
    Last(EventFilter, u64),
}

#[derive(Clone, Debug)]
pub(super) struct Journey {
    pub(super) run: Run,
    destination: Destination,
    /// The starting point, for measuring progress.
    from: Moment,
    /// In a backward search, the last tick to examine in the current segment.
    search_end: u64,
    /// The tick of the latest match so far.
    last_match: Option<u64>,
    /// A forward search records new ticks in this copy of the branch, so that a failed search
    /// leaves the branch unchanged. The copy replaces the branch when the playhead moves.
    pub(super) branch_copy: Option<Branch>,
}

impl Journey {
    /// Starts at `here`, the run at the playhead, unless a checkpoint is nearer or the destination
    /// lies before it. Returns `None` for a backward search if no segment can contain a match.
    pub(super) fn new(
        branch: &Branch,
        here: Option<&Run>,
        destination: Destination,
    ) -> Option<Self> {
        if let Destination::Last(filter, before) = destination {
            return Self::search_back(branch, filter, before);
        }

        if let Destination::Next(..) = destination
            && let Some(here) = here
        {
            let mut journey = Self::starting(here.clone(), destination);
            journey.branch_copy = Some(branch.clone());
            journey.skip_segments(branch);
            return Some(journey);
        }

        let checkpoint = match destination {
            Destination::Moment(Moment { tick, .. }) | Destination::Tick(tick) => {
                branch.checkpoints.at_or_before(tick)
            }
            Destination::Time(at) => branch.checkpoints.before_time(at),
            // An event's number never exceeds its tick, so this checkpoint is not past the event.
            Destination::Event(number) => branch.checkpoints.at_or_before(number),
            Destination::Step(index, _) => branch.checkpoints.before_step(index),
            Destination::Next(..) | Destination::Last(..) => {
                branch.checkpoints.at_or_before(u64::MAX)
            }
        };

        let run = match here {
            Some(run) if can_reach(run, destination) && run.ticks() >= checkpoint.ticks() => {
                run.clone()
            }
            _ => branch.restore(checkpoint),
        };
        Some(Self::starting(run, destination))
    }

    fn starting(run: Run, destination: Destination) -> Self {
        Self {
            from: Moment::of(&run),
            run,
            destination,
            search_end: 0,
            last_match: None,
            branch_copy: None,
        }
    }

    /// In a forward search, jumps to a checkpoint beyond the segments that contain no match.
    fn skip_segments(&mut self, branch: &Branch) {
        let Destination::Next(filter, until) = self.destination else {
            return;
        };
        let begin = match branch.segments.first_after(self.run.ticks(), filter) {
            Some(index) => branch.segments.tick_before(index),
            None => branch.end().tick,
        };
        let checkpoint = branch.checkpoints.at_or_before(begin);
        let too_late = checkpoint.world().now() > until;
        let checkpoint = if too_late {
            branch.checkpoints.before_time(until)
        } else {
            checkpoint
        };
        if checkpoint.ticks() > self.run.ticks() {
            self.run = branch.restore(checkpoint);
        }
    }

    /// Starts a replay of the last segment that may contain a match before the tick `before`.
    fn search_back(branch: &Branch, filter: EventFilter, before: u64) -> Option<Self> {
        let index = branch.segments.last_before(before, filter)?;
        let begin = branch.segments.tick_before(index);
        let run = branch.restore(branch.checkpoints.at_or_before(begin));
        Some(Self {
            search_end: (begin + branch.segments.length).min(before - 1),
            ..Self::starting(run, Destination::Last(filter, before))
        })
    }

    /// Simulates at most `max_ticks`, and calls `on_event` after each event.
    pub(super) fn work(
        &mut self,
        branch: &mut Branch,
        max_ticks: usize,
        on_event: &mut dyn FnMut(&Run),
    ) -> JourneyProgress {
        for _ in 0..max_ticks {
            if self.needs_no_tick() {
                return self.arrive(branch);
            }
            if is_too_large(&self.run) {
                return JourneyProgress::TooLarge;
            }
            let before = Before::of(&self.run);
            match self.run.advance(self.time_limit()) {
                Advance::Idle => return self.on_idle(branch),
                Advance::Event => on_event(&self.run),
                Advance::Script => {}
            }
            branch.observe_tick(&self.run, before);
            if self.note_match(before) {
                return self.arrive(branch);
            }
            if self.run.ticks().is_multiple_of(branch.segments.length) {
                self.skip_segments(branch);
            }
        }
        JourneyProgress::UnderWay(self.progress())
    }

    fn time_limit(&self) -> Time {
        match self.destination {
            Destination::Time(at) | Destination::Step(_, at) | Destination::Next(_, at) => at,
            // The time is a limit too, because a link can claim more ticks than fit before it.
            Destination::Moment(Moment { at, .. }) => at,
            Destination::Tick(_) | Destination::Event(_) | Destination::Last(..) => Time(u64::MAX),
        }
    }

    /// `true` if the destination needs no further tick. The clock may still have to advance.
    fn needs_no_tick(&self) -> bool {
        match self.destination {
            Destination::Moment(Moment { tick, .. }) | Destination::Tick(tick) => {
                self.run.ticks() >= tick
            }
            Destination::Event(number) => self.run.world().events() >= number,
            Destination::Step(index, _) => {
                self.run.steps_taken() > index && !self.run.is_within_step()
            }
            Destination::Last(..) => self.run.ticks() >= self.search_end,
            Destination::Time(_) | Destination::Next(..) => false,
        }
    }

    /// Notes the last tick if it matches the search. Returns `true` if that ends the search.
    fn note_match(&mut self, before: Before) -> bool {
        let (Destination::Next(filter, _) | Destination::Last(filter, _)) = self.destination else {
            return false;
        };
        if !matches_filter(&self.run, before, filter) {
            return false;
        }
        self.last_match = Some(self.run.ticks());
        matches!(self.destination, Destination::Next(..))
    }

    /// Continues after the run has found nothing more to do by its time limit.
    fn on_idle(&mut self, branch: &mut Branch) -> JourneyProgress {
        match self.destination {
            Destination::Next(filter, at) => {
                let before = Before::of(&self.run);
                self.rest(branch, at);
                if before.had_violation(&self.run) && filter.sought.has(MarkKind::Violation) {
                    return JourneyProgress::Arrived;
                }
                // The time limit ends the search, but the end of the scenario does not.
                if !self.run.has_ended() {
                    return JourneyProgress::NotFound;
                }
                self.run.extend();
                branch.goes_on = true;
                JourneyProgress::UnderWay(self.progress())
            }
            Destination::Time(at) => {
                self.rest(branch, at);
                JourneyProgress::Arrived
            }
            _ => self.arrive(branch),
        }
    }

    fn arrive(&mut self, branch: &mut Branch) -> JourneyProgress {
        match self.destination {
            Destination::Moment(moment) => self.rest(branch, moment.at),
            Destination::Last(filter, _) => return self.go_to_last(branch, filter),
            _ => {}
        }
        JourneyProgress::Arrived
    }

    /// Advances the clock to `at`, but not past the next tick: a link can name a moment that does
    /// not exist.
    fn rest(&mut self, branch: &mut Branch, at: Time) {
        let at = self.run.next_time().map_or(at, |next| at.min(next));
        if at > self.run.world().now() {
            let before = Before::of(&self.run);
            self.run.rest_until(at);
            branch.observe_rest(&self.run, before);
        }
    }

    /// Ends the replay of a segment: travels to its last match, or searches an earlier segment.
    fn go_to_last(&mut self, branch: &Branch, filter: EventFilter) -> JourneyProgress {
        let next = match self.last_match {
            Some(tick) => Self::new(branch, None, Destination::Tick(tick)),
            None => {
                // Search before the first tick of this segment, which is `begin + 1`.
                let length = branch.segments.length;
                let begin = self.search_end.saturating_sub(1) / length * length;
                Self::search_back(branch, filter, begin + 1)
            }
        };
        match next {
            Some(next) => {
                *self = next;
                JourneyProgress::UnderWay(self.progress())
            }
            None => JourneyProgress::NotFound,
        }
    }

    fn progress(&self) -> Option<f32> {
        let now = Moment::of(&self.run);
        match self.destination {
            Destination::Moment(Moment { tick, .. }) | Destination::Tick(tick) => {
                Some(fraction_done(self.from.tick, now.tick, tick))
            }
            Destination::Time(at) | Destination::Step(_, at) => {
                Some(fraction_done(self.from.at.0, now.at.0, at.0))
            }
            Destination::Event(_) | Destination::Next(..) | Destination::Last(..) => None,
        }
    }

    pub(super) const fn is_search_back(&self) -> bool {
        matches!(self.destination, Destination::Last(..))
    }
}

/// The position of `now` between `from` and `to`, from 0 to 1.
fn fraction_done(from: u64, now: u64, to: u64) -> f32 {
    let distance = to.saturating_sub(from).max(1) as f32;
    (now.saturating_sub(from) as f32 / distance).min(1.0)
}

/// `true` if the last tick of `run` matches the filter.
fn matches_filter(run: &Run, before: Before, filter: EventFilter) -> bool {
    let mut found = false;
    match filter.sought {
        SearchTarget::Kinds(kinds) => each_mark(run, before, |kind, nodes| {
            let is_about = filter.node.is_none_or(|node| nodes.contains(node));
            found |= kinds.contains(kind) && is_about;
        }),
        SearchTarget::Line(sought) => each_line(run, before, |line, node| {
            found |= line == sought && filter.node.is_none_or(|only| only == node);
        }),
    }
    found
}

/// `true` if `run` can reach the destination by going forward.
fn can_reach(run: &Run, destination: Destination) -> bool {
    let here = Moment::of(run);
    match destination {
        Destination::Moment(there) => {
            here.tick < there.tick || here.tick == there.tick && here.at <= there.at
        }
        Destination::Tick(tick) => here.tick <= tick && here.at == run.last_tick(),
        Destination::Time(at) => here.at <= at,
        Destination::Event(number) => run.world().events() < number,
        Destination::Step(index, _) => run.steps_taken() <= index,
        Destination::Next(..) => true,
        Destination::Last(..) => false,
    }
}
