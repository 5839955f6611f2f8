//! Keeps the headline from repeating itself.

use flotilla_raft::NodeSet;
use flotilla_simulator::sim::{Happening, Server, World};

use super::{Sentence, names};
use crate::facts::reach;
use crate::wording::Line;

/// Lines that would repeat. Each is shown once, until a server or a link fails or recovers.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) struct AlreadyShown {
    /// A write was lost on a cut link.
    loss: bool,
    /// Candidates that reach no majority.
    in_vain: NodeSet,
    /// Candidates that were removed.
    outside: NodeSet,
    /// A client's write was removed. Later lines about logs that catch up would hide that.
    pub(super) removed_write: bool,
    /// The leaders whose stuck requests are explained.
    pub(super) stuck: NodeSet,
    /// The leaders whose lack of replies, or whose stuck membership change, is explained.
    pub(super) stranded: NodeSet,
}

impl AlreadyShown {
    /// Returns the sentence to show, or `None` for a repetition.
    pub(super) fn filter(&mut self, sentence: Sentence, world: &World) -> Option<Sentence> {
        match sentence {
            Sentence::Line(line) => self.filter_line(line, world).map(Sentence::Line),
            Sentence::Violation(..) | Sentence::Erasure(..) | Sentence::Rest(_) => Some(sentence),
        }
    }

    fn filter_line(&mut self, line: Line, world: &World) -> Option<Line> {
        let is_new = match line {
            Line::Lost(..) | Line::StaysOpen(..) | Line::StaysOpenJoint(..) => {
                !std::mem::replace(&mut self.loss, true)
            }
            Line::CannotCommit(node, ..)
            | Line::CannotStore(node, _)
            | Line::CannotRead(node, ..)
            | Line::LacksDisksAndReplies(node, ..) => {
                self.loss = true;
                self.stuck.insert(node);
                true
            }
            Line::StillWaits(_, leader) | Line::HoldsBack(leader, _) => {
                self.stuck.insert(leader);
                true
            }
            Line::Deaf(leader) => {
                self.stuck.insert(leader);
                self.stranded.insert(leader);
                true
            }
            Line::ChangeStuck(leader, ..)
            | Line::ChangeAwaits(_, leader)
            | Line::ChangeAwaitsReply(_, leader) => {
                self.stranded.insert(leader);
                true
            }
            // The outcome of a request is still to be told after these.
            Line::Leads(..) | Line::LeadsToo(..) | Line::LeadsJoint(..) => {
                self.stuck = NodeSet::EMPTY;
                true
            }
            Line::AsksInVain(node, _) => self.in_vain.insert(node),
            Line::CampaignsOutside(node) => self.outside.insert(node),
            Line::CampaignsInVain(node, ..) | Line::CampaignsInVainJoint(node, _) => {
                // A new configuration may have given one of the others a majority.
                let others = self.in_vain.iter().filter_map(|id| world.server(id));
                let others = others.filter(|other| !reach(other, world).is_quorum());
                self.in_vain = others.map(Server::id).collect();
                let is_new = self.in_vain.insert(node);
                if is_new {
                    self.stuck = NodeSet::EMPTY;
                }
                if is_new && self.in_vain.len() > 1 {
                    return Some(Line::CampaignInTurn(names(self.in_vain)));
                }
                is_new
            }
            Line::RemovedWrite(..)
            | Line::RemovedAndSentAgain(..)
            | Line::Overwrites(..)
            | Line::StepsDownAndOverwrites(..)
            | Line::DeletesSpare(..) => {
                self.removed_write = true;
                true
            }
            Line::Removed(..) | Line::CaughtUp(..) => !self.removed_write,
            _ => true,
        };
        is_new.then_some(line)
    }
}

pub(super) const fn changes_connectivity(happening: &Happening) -> bool {
    matches!(
        happening,
        Happening::Crashed(_)
            | Happening::Restarted(_)
            | Happening::Paused(_)
            | Happening::Resumed(_)
            | Happening::LinkCut(..)
            | Happening::LinkHealed(..)
    )
}
