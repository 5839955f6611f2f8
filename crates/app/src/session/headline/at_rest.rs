//! Watches the free lab come to rest. The headline then tells what came of the last action, and hopeless elections become rare.

use flotilla_explain::answer::WhyQuestion;
use flotilla_explain::narration::{Narration, RestingHeadline, Situation, lasting_reign};
use flotilla_explain::wording::Topic;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{Span, Term, Time};
use flotilla_simulator::sim::World;

/// The least wall time between two election timeouts in a hopeless cluster: fewer than 15 terms a minute.
const TIMEOUT_SECONDS: f64 = 4.3;
/// A calm cluster plays this time in three seconds.
pub(crate) const SOON: Span = Span::from_millis(150);

#[derive(Default)]
pub(crate) struct RestWatch {
    /// The headline after the event `seen`. Most frames have no event.
    headline: Option<RestingHeadline>,
    seen: Option<u64>,
    /// The term of the last leader during an election loop, and `true` if that leader will last.
    reign: Option<(Term, bool)>,
    /// The election timeout towards which the last frame has played.
    timeout: Option<Time>,
    /// The wall seconds until that timeout may come.
    seconds_left: f64,
}

impl RestWatch {
    pub(crate) fn observe(&mut self, run: &Run) {
        let event = run.world().events();
        if self.seen.replace(event) == Some(event) {
            return;
        }

        let situation = if run.narration().election_loop().is_some() && self.has_lasting_leader(run)
        {
            Situation::of_world(run.world())
        } else {
            Situation::of(run.world(), run.narration())
        };
        self.headline = situation.map(|situation| run.resting_headline(situation));
    }

    /// Plays a copy of the run, so that the one win that ends an election loop gets its headline at once.
    fn has_lasting_leader(&mut self, run: &Run) -> bool {
        let world = run.world();
        let Some(leader) = world.leader().and_then(|id| world.server(id)) else {
            return false;
        };

        let term = leader.hard_state().current_term;
        self.reign.take_if(|(known, _)| *known != term);
        let (_, lasts) = self.reign.get_or_insert_with(|| {
            let mut scout = run.clone();
            scout.run_to(world.now() + lasting_reign(leader) + leader.raft().heartbeat * 2);
            (term, scout.narration().election_loop().is_none())
        });
        *lasts
    }

    pub(crate) fn is_unsettled(&self) -> bool {
        matches!(self.situation(), Some(Situation::Unsettled(_)))
    }

    pub(crate) const fn headline(&self) -> Option<&RestingHeadline> {
        self.headline.as_ref()
    }

    fn situation(&self) -> Option<&Situation> {
        self.headline().map(|headline| &headline.situation)
    }

    /// `true` for the headline of an election that nobody can win, and for a further attempt at a request that is held up. In
    /// an election loop, only its cause, a violation and the course of a request are news.
    pub(crate) fn is_repetition(&self, headline: &Narration) -> bool {
        use WhyQuestion::*;
        if self.is_unsettled() {
            let sentence = &headline.sentence;
            let is_news = sentence.is_violation()
                || sentence.entry().is_some()
                || sentence.request().is_some()
                || matches!(sentence.topic(), Some(Topic::Write | Topic::Read))
                || matches!(headline.question, Some(ElectionLoop | Read(..) | Retry(_)));
            return !is_news;
        }

        match headline.question {
            Some(
                NoLeader | SplitVote(..) | Election(_) | LateElection(_) | CannotWin(_)
                | Refusal(..),
            ) => self.is_hopeless(),
            Some(NoCommit(_) | Unserved(..) | Search(..)) => {
                self.headline().is_some_and(RestingHeadline::tells_holdup)
            }
            _ => false,
        }
    }

    /// `false` if news would replace the headline of a working cluster before anybody has taken it in.
    pub(crate) fn lasts(&self, run: &Run) -> bool {
        let mut scout = run.clone();
        scout.run_to(run.world().now() + SOON);

        let next = scout.narration();
        self.is_hopeless() || next.event == run.narration().event || self.is_repetition(next)
    }

    /// The latest time for a frame of `wall` seconds that begins at `from`, both in µs. The timers run out evenly.
    pub(crate) fn limit(&mut self, run: &Run, from: f64, wall: f64) -> f64 {
        if self.timeout.take().is_some_and(|at| at.0 as f64 <= from) {
            self.seconds_left = TIMEOUT_SECONDS;
        }
        self.seconds_left -= wall;

        // A later step of the script may end the outage, and nobody wants to wait longer for it.
        // Nor does anybody want to wait for a reply that an election loop still allows.
        let may_be_served = self.is_unsettled() && run.world().expects_reply();
        if self.is_hopeless() && !may_be_served && !run.has_later_steps() {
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

/// After a violation, a resting headline tells that violation, or the run keeps its headline.
pub(crate) fn may_be_told(rest: &RestingHeadline, run: &Run) -> bool {
    run.monitor().is_safe() || rest.is_violation()
}

/// A leader's timer starts no election.
fn next_timeout(world: &World) -> Option<Time> {
    let servers = world.servers().iter();
    let waiting = servers.filter(|server| !server.is_leader() && !server.is_paused());
    let times = waiting.filter_map(|server| Some(server.election_timer()?.fires));
    times.filter(|&at| at > world.now()).min()
}
