//! Watches the free lab come to rest. The headline then states the situation, and hopeless elections become rare.

use flotilla_raft::{Span, Time};
use flotilla_simulator::explain::answer::WhyQuestion;
use flotilla_simulator::explain::narration::{Narration, Situation};
use flotilla_simulator::scenario::Run;
use flotilla_simulator::sim::World;

/// The least wall time between two election timeouts in a hopeless cluster: fewer than 15 terms a minute.
const TIMEOUT_SECONDS: f64 = 4.3;
/// A calm cluster plays this time in three seconds.
const SOON: Span = Span::from_millis(150);

#[derive(Default)]
pub(crate) struct RestWatch {
    /// The situation after the event `seen`. Most frames have no event.
    situation: Option<Situation>,
    seen: Option<u64>,
    /// The election timeout towards which the last frame has played.
    timeout: Option<Time>,
    /// The wall seconds until that timeout may come.
    seconds_left: f64,
}

impl RestWatch {
    pub(crate) fn observe(&mut self, run: &Run) {
        let event = run.world().events();
        if self.seen.replace(event) != Some(event) {
            self.situation = Situation::of(run.world());
        }
    }

    pub(crate) const fn situation(&self) -> Option<&Situation> {
        self.situation.as_ref()
    }

    /// `true` for the headline of an election that nobody can win.
    pub(crate) fn is_repetition(&self, headline: &Narration) -> bool {
        use WhyQuestion::*;
        self.is_hopeless()
            && matches!(
                headline.question,
                Some(NoLeader | Election(_) | LateElection(_) | CannotWin(_) | Refusal(..))
            )
    }

    /// The latest time for a frame of `wall` seconds that begins at `from`, both in µs. The timers run out evenly.
    pub(crate) fn limit(&mut self, run: &Run, from: f64, wall: f64) -> f64 {
        if self.timeout.take().is_some_and(|at| at.0 as f64 <= from) {
            self.seconds_left = TIMEOUT_SECONDS;
        }
        self.seconds_left -= wall;

        // A later step of the script may end the outage, and nobody wants to wait longer for it.
        if self.is_hopeless() && run.steps_taken() == run.script().steps.len() {
            self.timeout = next_timeout(run.world());
        }
        match self.timeout.map(|at| at.0 as f64) {
            None => f64::INFINITY,
            Some(at) if self.seconds_left <= 0.0 => at,
            Some(at) => from + (at - from) * wall / (wall + self.seconds_left),
        }
    }

    pub(crate) fn is_hopeless(&self) -> bool {
        self.situation().is_some_and(Situation::is_hopeless)
    }
}

/// `false` if news would replace the headline of a working cluster before anybody has taken it in.
pub(crate) fn lasts(situation: &Situation, run: &Run) -> bool {
    let mut scout = run.clone();
    scout.run_to(run.world().now() + SOON);
    situation.is_hopeless() || scout.narration().event == run.narration().event
}

/// A leader's timer starts no election.
fn next_timeout(world: &World) -> Option<Time> {
    let servers = world.servers().iter();
    let waiting = servers.filter(|server| !server.is_leader() && !server.is_paused());
    let times = waiting.filter_map(|server| Some(server.election_timer()?.fires));
    times.filter(|&at| at > world.now()).min()
}
