//! Decides when the headline says what the page is: before the first election, and at rest until the first action.

use flotilla_explain::narration::Situation;

use crate::session::playback::Playback;
use crate::session::view::{NODES_MAX, Opening, View};

/// `view` has its headline. The sentence promises what Raft does, so a cluster with a changed rule keeps its narration. So
/// does one in which not all servers vote.
pub(crate) fn opening(view: &View, playback: &Playback) -> Option<Opening> {
    let world = playback.run().world();
    let servers = view.nodes.len();
    let is_plain_raft = world.config().raft.policy.is_correct()
        && world.configuration().voters().len() == servers
        && servers <= NODES_MAX;
    if !playback.is_untouched() || !is_plain_raft {
        return None;
    }

    let leader = match view.narration.sentence.rest().map(|rest| &rest.situation) {
        Some(&Situation::AllAgree(leader, _)) => Some(leader),
        Some(situation) if servers < 3 => Some(situation.leader()?),
        None if view.narration.event == 0 => None,
        _ => return None,
    };
    Some(Opening { servers, leader })
}
