//! An earlier moment, or a setting, that led to something.

use flotilla_raft::NodeSet;

use super::WhyQuestion;
use crate::observed::{Initiator, Occasion};
use crate::wording::{CauseNote, ClientDeed};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cause {
    /// `None` for a setting.
    pub occasion: Option<Occasion>,
    pub note: CauseNote,
    /// The servers that its action struck. A step can strike several, and the note names only one.
    pub servers: NodeSet,
    /// Present if its action was at one of the lab's clients.
    pub deed: Option<ClientDeed>,
}

impl Cause {
    pub fn new(occasion: Option<Occasion>, note: CauseNote) -> Self {
        Self {
            occasion,
            servers: note.server().into_iter().collect(),
            note,
            deed: None,
        }
    }

    /// A step or an event is one cause, however many links it cuts.
    pub(crate) fn is_same_as(&self, other: &Self) -> bool {
        match (self.occasion, other.occasion) {
            (Some(own), Some(other)) => own.action() == other.action(),
            (None, None) => self.note == other.note,
            (Some(_), None) | (None, Some(_)) => false,
        }
    }

    /// The index of its step in the script.
    pub fn step(&self) -> Option<usize> {
        match self.occasion?.initiator {
            Initiator::Step(index) => Some(index),
            Initiator::Program
            | Initiator::RandomFault
            | Initiator::IntermittentLink
            | Initiator::Start
            | Initiator::Servers => None,
        }
    }

    /// `true` for an action, a fault or a setting. The rest is what the servers made of these.
    pub fn is_root(&self) -> bool {
        self.occasion
            .is_none_or(|occasion| occasion.initiator != Initiator::Servers)
    }

    /// The question that the run at its occasion can answer.
    pub fn question(&self) -> Option<WhyQuestion> {
        Some(match self.note {
            _ if self.occasion?.initiator == Initiator::RandomFault => WhyQuestion::RandomFault,
            _ if self.is_root() => return None,
            CauseNote::TimedOut(server)
            | CauseNote::Campaigned(server, _)
            | CauseNote::LuckyTimer(server) => WhyQuestion::Election(server),
            CauseNote::Voted(voter, candidate) => WhyQuestion::Vote(voter, candidate),
            CauseNote::Won(server, term) => WhyQuestion::Win(server, term),
            CauseNote::SteppedDown(server) => WhyQuestion::StepDown(server),
            CauseNote::Committed(leader, index) | CauseNote::CommittedWithout(leader, index, _) => {
                WhyQuestion::Commit(leader, index)
            }
            CauseNote::Compacted(server, _) => WhyQuestion::Compaction(server),
            _ => return None,
        })
    }
}
