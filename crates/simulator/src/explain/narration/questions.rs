//! Finds the question of a sentence. A deed that rewords a line has the question of that line.

use super::{Deed, Sentence};
use crate::explain::Observers;
use crate::explain::answer::WhyQuestion;
use crate::explain::wording::{Line, ServerGroup};
use crate::sim::Happening;

/// The sentence must be about the world's last event.
pub(super) fn question(sentence: &Sentence, run: Observers<'_>) -> Option<WhyQuestion> {
    let Sentence::Deed(deed) = sentence else {
        return WhyQuestion::about(sentence, run);
    };
    if run.world.coverage().is_some() {
        return None;
    }

    let line = match *deed {
        // A leader of an earlier term may be left in a minority.
        Deed::SplitVote(_, candidates) if run.world.leader().is_some() => {
            return candidates.0.iter().find_map(|candidate| {
                let &(voter, _) = run.witness.campaign(candidate)?.refused.last()?;
                Some(WhyQuestion::Refusal(voter, candidate))
            });
        }
        Deed::SplitVote(..) => return Some(WhyQuestion::NoLeader),
        Deed::StepsDown(server) => return Some(WhyQuestion::StepDown(server)),

        Deed::CommitsAlone(ref entry) => Line::Committed(entry.clone(), 1, 1),
        Deed::CrashLeavesVoters(server, left, voters) => {
            Line::Crashed(server, left, voters.0.len())
        }
        Deed::RejectsConflict(servers, index, ..) => {
            Line::Reject(ServerGroup(servers.0), servers.0.len(), index)
        }
        Deed::SnapshotTogether(servers) => {
            run.world
                .happenings()
                .iter()
                .find_map(|happening| match *happening {
                    Happening::Rule(node, _) if servers.0.contains(node) => {
                        Some(Line::Snapshot(node))
                    }
                    _ => None,
                })?
        }
        _ => return WhyQuestion::about(sentence, run),
    };
    WhyQuestion::about(&line.into(), run)
}
