//! The lengths that the user can give one running timeout. They are on its server's clock.

use flotilla_raft::{NodeId, Span, Time};
use flotilla_simulator::sim::{ClockRate, World};

/// Longer timeouts get coarser steps than a millisecond, so that a strip needs at most so many copies of the run.
const STEPS_MAX: u64 = 1_000;

/// The multiples of `step` from now to twice the longest timeout.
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
    pub fn of(node: NodeId, world: &World) -> Option<Self> {
        let timer = world.running_timeout(node).ok()?;
        let server = world.server(node)?;
        let has_run = timer.has_run(server, world.now());

        let timeouts = world.servers().iter();
        let longest = timeouts.map(|server| server.raft().election_timeout.high());
        let max = (longest.max()? * 2).max(timer.length());
        let mut step = Span::from_millis(1);
        while max.0 > step.0 * STEPS_MAX {
            step = step * 10;
        }

        let round_up = |span: Span| Span(span.0.next_multiple_of(step.0));
        Some(Self {
            min: round_up(has_run.max(step)),
            max: round_up(max.max(has_run)),
            step,
            has_run,
            now: world.now(),
            rate: server.clock_rate(),
        })
    }

    /// The true time at which a timeout of this length would end.
    pub fn end_of(&self, length: Span) -> Time {
        let rest = Span(length.0.saturating_sub(self.has_run.0));
        self.now + self.rate.true_span(rest)
    }

    /// The length whose end is nearest to the true time `end`.
    pub fn ending_at(&self, end: Time) -> Span {
        let rest = end.since(self.now).0 as f64 * self.rate.as_f64();
        let steps = ((self.has_run.0 as f64 + rest) / self.step.0 as f64).round();
        (self.step * steps as u64).clamp(self.min, self.max)
    }
}

/// The longest election timeout that a running server can draw, in true time.
pub fn longest_timeout(world: &World) -> Span {
    let running = world.servers().iter().filter(|server| server.is_up());
    let timeouts = running.map(|server| {
        let timeout = server.raft().election_timeout.high();
        server.clock_rate().true_span(timeout)
    });
    let usual = world.config().raft.election_timeout.high();
    timeouts.max().unwrap_or(usual)
}
