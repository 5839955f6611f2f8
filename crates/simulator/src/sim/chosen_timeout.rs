//! The step `timer`: it gives one running election timeout another length. The next reset draws a random one again.

use flotilla_raft::{NodeId, Span};

use super::obstacle::Obstacle;
use super::queue::Trigger;
use super::{ArmedTimer, Happening, World};

impl World {
    /// The timer at whose end the server starts an election.
    ///
    /// # Errors
    /// If no such timer runs.
    pub fn running_timeout(&self, node: NodeId) -> Result<ArmedTimer, Obstacle> {
        if self.is_trace() {
            return Err(Obstacle::Recorded);
        }
        self.must_campaign(node)?;
        let timer = self.servers[node].election_timer();
        timer.ok_or(Obstacle::TimerByHand(node))
    }

    /// Both durations are on the server's clock.
    pub(super) fn must_not_have_run(&self, node: NodeId, lasts: Span) -> Result<(), Obstacle> {
        let timer = self.running_timeout(node)?;
        let has_run = timer.has_run(&self.servers[node], self.now);
        if lasts < has_run {
            return Err(Obstacle::TimerHasRun(node, has_run, lasts));
        }
        Ok(())
    }

    pub(super) fn choose_timeout(&mut self, node: NodeId, lasts: Span) {
        let server = &mut self.servers[node];
        let running = server
            .election_timer()
            .expect("`allows` has checked that the timer runs");
        let deadline = running.started + lasts;
        let chosen = ArmedTimer {
            fires: server.clock.true_time(deadline, self.now),
            deadline,
            ..running
        };
        if let Some(at) = server.election_timer.arm(chosen) {
            self.schedule(at, Trigger::Election(node));
        }
        self.emit(Happening::TimeoutChosen(node, lasts));
    }
}
