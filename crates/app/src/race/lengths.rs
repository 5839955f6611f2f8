//! The lengths that the user can give one running timeout. They are on its server's clock.

use flotilla_raft::{NodeId, Span, Time};
use flotilla_simulator::sim::{ClockRate, World};

/// Longer timeouts get coarser steps than a millisecond, so that a strip needs at most so many copies of the run.
const STEPS_MAX: u64 = 1_000;

/// The multiples of `step` that end between now and the end of the longest bar.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimerLengths {
    pub min: Span,
    pub max: Span,
    pub step: Span,
    has_run: Span,
    now: Time,
    rate: ClockRate,
}

impl TimerLengths {
    /// `None` if the server has no running election timeout.
    pub(crate) fn of(node: NodeId, world: &World) -> Option<Self> {
        let timer = world.running_timeout(node).ok()?;
        let server = world.server(node)?;
        let has_run = timer.has_run(server, world.now());

        let rate = server.clock_rate();
        let most_left = (longest_bar(world).0 as f64 * rate.as_f64()) as u64;
        let mut step = Span::from_millis(1);
        while most_left > step.0 * STEPS_MAX {
            step = step * 10;
        }

        let min = Span(has_run.max(step).0.next_multiple_of(step.0));
        let max = step * ((has_run.0 + most_left) / step.0);
        Some(Self {
            min,
            max: max.max(min),
            step,
            has_run,
            now: world.now(),
            rate,
        })
    }

    /// The true time at which a timeout of this length would end.
    pub fn end_of(&self, length: Span) -> Time {
        let rest = Span(length.0.saturating_sub(self.has_run.0));
        self.now + self.rate.true_span(rest)
    }

    /// The true time that would be left of a timeout of this length.
    pub fn left_of(&self, length: Span) -> Span {
        self.end_of(length).since(self.now)
    }

    /// The length that leaves about this true time.
    pub fn leaving(&self, left: Span) -> Span {
        self.ending_at(self.now + left)
    }

    /// The length whose end is nearest to the true time `end`.
    pub(crate) fn ending_at(&self, end: Time) -> Span {
        let rest = end.since(self.now).0 as f64 * self.rate.as_f64();
        let steps = ((self.has_run.0 as f64 + rest) / self.step.0 as f64).round();
        (self.step * steps as u64).clamp(self.min, self.max)
    }
}

/// The time left that a bar of full width stands for. It leaves room to make a timer longer than all others.
pub(crate) fn longest_bar(world: &World) -> Span {
    let longest = longest_timeout(world);
    let ids = world.servers().iter().map(|server| server.id());
    let timers = ids.filter_map(|id| world.running_timeout(id).ok());
    let lefts = timers.map(|timer| timer.fires.since(world.now()));
    lefts.fold(longest + Span(longest.0 / 5), Span::max)
}

/// The longest election timeout that a running server can draw, in true time.
pub(crate) fn longest_timeout(world: &World) -> Span {
    let running = world.servers().iter().filter(|server| server.is_up());
    let timeouts = running.map(|server| {
        let timeout = server.raft().election_timeout.high();
        server.clock_rate().true_span(timeout)
    });
    let usual = world.config().raft.election_timeout.high();
    timeouts.max().unwrap_or(usual)
}
