//! Lets a replay pass over long stretches in which the servers only exchange heartbeats. This only saves time:
//! an event that is replayed gets its point in any case, and the diagram decides whether to draw it.

use flotilla_explain::Run;
use flotilla_raft::Time;
use flotilla_simulator::sim::{Happening, World};

use super::SpaceTime;
use crate::{Branch, EventFilter, MarkKinds, Moment, SearchTarget};

/// The search index does not know the last replies of a burst, so the replay waits for so many ticks of routine.
const CALM_TICKS: u64 = 128;
/// So many marks usually fill a window.
const MARKS_BACK: usize = 10;

/// `true` if the last event only moved messages between servers, and no server applied a rule.
pub(super) fn is_routine(world: &World) -> bool {
    let moves_message = |happening: &Happening| {
        matches!(
            happening,
            Happening::Sent(_)
                | Happening::Duplicated(_)
                | Happening::Delivered(_)
                | Happening::Lost(..)
                | Happening::HeartbeatTimeout(_)
        )
    };
    world.happenings().iter().all(moves_message)
        && world.ended_legs().is_empty()
        && world.departed_legs().next().is_none()
}

fn news() -> EventFilter {
    EventFilter {
        sought: SearchTarget::Kinds(MarkKinds::of_node()),
        node: None,
    }
}

/// `true` if all that was under way at the last news has ended.
pub(super) fn is_calm(run: &Run, last_news: Moment) -> bool {
    let world = run.world();
    let mut flights = world.flights();
    run.ticks() >= last_news.tick + CALM_TICKS
        && flights.all(|flight| flight.sent() > last_news.at || flight.is_held())
}

/// The checkpoint before the next segment with news; `None` if the rest of the branch is routine.
pub(super) fn before_next_news(branch: &Branch, tick: u64) -> Option<&Run> {
    let segment = branch.segments.first_change_after(tick, news())?;
    Some(
        branch
            .checkpoints
            .at_or_before(branch.segments.tick_before(segment)),
    )
}

impl SpaceTime {
    /// Makes no texts for routine events, and leaves out long stretches of them.
    pub fn skipping_routine(mut self) -> Self {
        self.builder.skips_routine = true;
        self
    }

    /// A time from which a short replay finds the last news before `at`. It is earlier than `at`, or zero.
    pub fn before_news(branch: &Branch, at: Time) -> Time {
        // A stretch that begins exactly at a checkpoint is replayed from the one before, so it begins just after it.
        let before = Time(at.0.saturating_sub(2));
        let tick = branch.checkpoints.before_time(before).ticks();
        // The segment that begins at the checkpoint counts, too.
        let segment = branch.segments.last_before(tick + 2, news());
        let first_tick = branch.segments.tick_before(segment.unwrap_or(0));
        let checkpoint = branch.checkpoints.at_or_before(first_tick).world().now();

        let marks = branch.marks();
        let earlier = marks.partition_point(|mark| mark.at < at);
        let mark = earlier.checked_sub(MARKS_BACK).map(|index| marks[index].at);

        let start = Time(checkpoint.0 + u64::from(checkpoint > Time::ZERO));
        start.max(mark.unwrap_or_default())
    }
}
