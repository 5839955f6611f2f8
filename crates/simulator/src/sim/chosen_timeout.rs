//! The step `timer`: it gives one running election timeout another length. The next reset draws a random one again.

use std::hash::Hash;

use flotilla_raft::{NodeId, Span, Time};
use flotilla_text::i18n::{Lang, say};

use super::obstacle::Obstacle;
use super::queue::Trigger;
use super::{ActionError, AddedEvent, ArmedTimer, World};

/// The reason why a timeout cannot get a length. The released [`Obstacle`] lacks the exact words for some.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TimerObstacle {
    OfServer(Obstacle),
    ByHand(NodeId),
    Passed {
        node: NodeId,
        lasts: Span,
        /// The time for which the timer has run, on its server's clock.
        has_run: Span,
        /// The true time at which it would have fired.
        end: Time,
    },
}

impl From<TimerObstacle> for Obstacle {
    fn from(obstacle: TimerObstacle) -> Self {
        match obstacle {
            TimerObstacle::OfServer(obstacle) => obstacle,
            TimerObstacle::ByHand(_) => Self::NobodyFits,
            TimerObstacle::Passed { end, .. } => Self::IsOver(end),
        }
    }
}

impl From<TimerObstacle> for ActionError {
    fn from(obstacle: TimerObstacle) -> Self {
        Self(obstacle.say(Lang::English).into())
    }
}

impl TimerObstacle {
    pub fn say(&self, lang: Lang) -> String {
        match *self {
            Self::OfServer(ref obstacle) => obstacle.say(lang),
            Self::ByHand(server) => say!(
                lang,
                "The election timer of {server} does not run, because timeouts are by hand.",
                server
            ),
            Self::Passed {
                node,
                lasts,
                has_run,
                ..
            } => say!(
                lang,
                "The election timer of {server} has already run for {duration}, so its timeout cannot last {length}.",
                server = node,
                duration = has_run,
                length = lasts
            ),
        }
    }
}

impl World {
    /// The timer at whose end the server starts an election.
    ///
    /// # Errors
    /// If no such timer runs.
    pub fn running_timeout(&self, node: NodeId) -> Result<ArmedTimer, TimerObstacle> {
        if self.replay.is_some() {
            return Err(TimerObstacle::OfServer(Obstacle::Recorded));
        }
        self.must_campaign(node).map_err(TimerObstacle::OfServer)?;
        let timer = self.servers[node].election_timer();
        timer.ok_or(TimerObstacle::ByHand(node))
    }

    /// # Errors
    /// If the timer does not run, or has already run for longer.
    pub fn allows_timeout(&self, node: NodeId, lasts: Span) -> Result<(), TimerObstacle> {
        let timer = self.running_timeout(node)?;
        let has_run = timer.has_run(&self.servers[node], self.now);
        if lasts >= has_run {
            return Ok(());
        }

        let rate = self.servers[node].clock.rate();
        let ago = rate.true_span(Span(has_run.0 - lasts.0));
        Err(TimerObstacle::Passed {
            node,
            lasts,
            has_run,
            end: Time(self.now.0.saturating_sub(ago.0)),
        })
    }

    /// Takes the step as an event of its own.
    ///
    /// # Errors
    /// If the timer does not run, or has already run for longer. The world is then unchanged.
    pub fn choose_timeout(&mut self, node: NodeId, lasts: Span) -> Result<(), TimerObstacle> {
        self.allows_timeout(node, lasts)?;
        let running = self.running_timeout(node)?;
        self.begin_action();
        (node, lasts).hash(&mut self.digest);

        let server = &mut self.servers[node];
        let deadline = running.started + lasts;
        let chosen = ArmedTimer {
            fires: server.clock.true_time(deadline, self.now),
            deadline,
            ..running
        };
        if let Some(at) = server.election_timer.arm(chosen) {
            self.schedule(at, Trigger::Election(node));
        }

        self.added.push(AddedEvent::TimeoutChosen(node, lasts));
        self.end_event();
        Ok(())
    }
}
