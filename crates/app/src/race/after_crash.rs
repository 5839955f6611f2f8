//! Forecasts the race that the crash of a healthy leader would start.

use flotilla_explain::Run;
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::Verb;

use super::{RaceLine, RaceOutcome, RaceResult};

/// It has no votes, because the table would show them without their premise.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CrashForecast {
    pub verdict: RaceLine,
    pub reason: Option<RaceLine>,
}

impl CrashForecast {
    /// `run` is the run as an action would find it. `None` if the copy cannot tell.
    pub(crate) fn of(mut run: Run, leader: NodeId) -> Option<Self> {
        // A click on the leader takes the same step.
        run.add_step(Verb::Unplug(leader.into())).ok()?;
        let result = RaceResult::of(&run);

        let verdict = match result.outcome {
            RaceOutcome::Wins(winner) => RaceLine::WinsAfterCrash(leader, winner),
            RaceOutcome::SplitVote => RaceLine::SplitAfterCrash(leader),
            RaceOutcome::NoWinner => RaceLine::NobodyWinsAfterCrash(leader, result.term?),
            RaceOutcome::Unknown if let RaceLine::NoEnd(span) = result.verdict => {
                RaceLine::NoEndAfterCrash(leader, span)
            }
            RaceOutcome::Unknown | RaceOutcome::Stays(_) => return None,
        };
        Some(Self {
            verdict,
            reason: result.reason,
        })
    }
}

impl RaceResult {
    /// The leader, if it stays and no timer runs out. Otherwise the present race matters more than a crash.
    pub(crate) fn healthy_leader(&self) -> Option<NodeId> {
        let RaceOutcome::Stays(leader) = self.outcome else {
            return None;
        };
        self.ran_out.is_empty().then_some(leader)
    }
}
