//! Tells catching up as one sequence: a follower rejects, its leader goes back, and it sends the entries or its snapshot.

use flotilla_decision::{Decision, DeedVerb};
use flotilla_raft::{Body, LogIndex, NodeId, Rule};
use flotilla_simulator::sim::World;
use flotilla_text::i18n::catalogue;

/// The wall seconds for reading the leader's step back. The sentence before it has been read already.
pub(crate) const STEP_BACK_SECONDS: f64 = 1.7;

catalogue! {
    /// It follows the sentence about a rejected AppendEntries in the same headline. Keep it short.
    pub(crate) enum StepBack {
        Repeats(leader: NodeId): "{leader} goes back, step by step.";
        SendsEntries(leader: NodeId, index: LogIndex): "{leader} goes back, and sends its log from entry {index} on.";
        SendsSnapshot(leader: NodeId): "{leader} goes back, and sends its snapshot.";
    }
}

#[derive(Clone)]
pub(crate) enum CatchUpStage {
    Rejection,
    StepBack(StepBack),
    Arrival,
}

/// Follows the one follower whose rejection has had the headline.
pub(crate) struct CatchUp {
    follower: NodeId,
    told: CatchUpStage,
}

impl CatchUp {
    pub(crate) const fn new(follower: NodeId) -> Self {
        Self {
            follower,
            told: CatchUpStage::Rejection,
        }
    }

    /// Returns the stage that the world's last decision begins. Repeated steps back are one stage.
    pub(crate) fn follow(&mut self, decision: &Decision, world: &World) -> Option<CatchUpStage> {
        let next = match &self.told {
            CatchUpStage::Arrival => return None,
            _ if self.has_caught_up(decision) => CatchUpStage::Arrival,
            CatchUpStage::Rejection => CatchUpStage::StepBack(self.step_back(decision, world)?),
            CatchUpStage::StepBack(told @ StepBack::Repeats(_)) => {
                let step = self.step_back(decision, world);
                CatchUpStage::StepBack(step.filter(|step| step != told)?)
            }
            CatchUpStage::StepBack(_) => return None,
        };
        self.told = next.clone();
        Some(next)
    }

    fn has_caught_up(&self, decision: &Decision) -> bool {
        let mut verbs = decision.deeds.iter().filter_map(|deed| deed.verb);
        decision.server == self.follower
            && verbs.any(|verb| matches!(verb, DeedVerb::Stores | DeedVerb::InstallsSnapshot))
    }

    fn step_back(&self, decision: &Decision, world: &World) -> Option<StepBack> {
        let goes_back =
            |rule: &Rule| matches!(*rule, Rule::BackUp { of, .. } if of == self.follower);
        if !decision.rules.iter().any(goes_back) {
            return None;
        }

        let leader = decision.server;
        let mut sent = decision.sends.iter().map(|sent| &sent.message);
        match &sent.find(|message| message.to == self.follower)?.body {
            Body::InstallSnapshot { .. } => Some(StepBack::SendsSnapshot(leader)),
            Body::AppendEntries {
                prev_log_index,
                prev_log_term,
                entries,
                ..
            } => {
                let log = world.server(self.follower)?.log();
                if log.covers(*prev_log_index, *prev_log_term) && !entries.is_empty() {
                    Some(StepBack::SendsEntries(leader, prev_log_index.next()))
                } else {
                    Some(StepBack::Repeats(leader))
                }
            }
            _ => None,
        }
    }
}
