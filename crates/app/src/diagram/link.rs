//! Remembers what one link has carried. A message that is lost or still in flight leads to no deed, and a recording
//! reports none for sending. So only this memory tells such a message from its repetitions.

use flotilla_raft::{LogIndex, MessageKind, Term};
use flotilla_simulator::sim::{MessageHead, MessageSummary};

#[derive(Default)]
pub(super) struct LinkMemory {
    last_request: Option<(Term, MessageSummary)>,
    /// The kind and the term of the messages that were lost in a row, and their number.
    losses: Option<((MessageKind, Term), u32)>,
    /// The number of drawn requests whose replies will take this link.
    pub owed_replies: u32,
}

impl LinkMemory {
    /// Notes a request. Returns `true` if it differs from the last one by more than its commit index.
    pub(crate) fn note_request(&mut self, head: &MessageHead) -> bool {
        let mut says = head.says;
        if let MessageSummary::AppendEntries { commit, .. } = &mut says {
            *commit = LogIndex::ZERO;
        }
        self.last_request.replace((head.term, says)) != Some((head.term, says))
    }

    pub(crate) fn losses_like(&self, head: &MessageHead) -> u32 {
        match self.losses {
            Some((likeness, count)) if likeness == (head.kind(), head.term) => count,
            _ => 0,
        }
    }

    pub(crate) fn note_loss(&mut self, head: &MessageHead) {
        self.losses = Some(((head.kind(), head.term), self.losses_like(head) + 1));
    }

    /// Returns the number of losses in a row that the arrival ends.
    pub(crate) fn note_arrival(&mut self) -> u32 {
        self.losses.take().map_or(0, |(_, count)| count)
    }
}

pub(super) const fn is_heartbeat(head: &MessageHead) -> bool {
    matches!(head.says, MessageSummary::AppendEntries { entries: 0, .. })
}

pub(super) const fn is_reply(kind: MessageKind) -> bool {
    matches!(
        kind,
        MessageKind::RequestVoteReply
            | MessageKind::PreVoteReply
            | MessageKind::AppendEntriesReply
            | MessageKind::ReadIndexReply
            | MessageKind::InstallSnapshotReply
    )
}
