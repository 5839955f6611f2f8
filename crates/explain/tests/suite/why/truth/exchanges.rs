//! Finds the requests of a candidate or a leader, and their replies, in the whole past of a run.

use flotilla_explain::wording::Awaited;
use flotilla_raft::{NodeId, Role};
use flotilla_simulator::sim::{Happening, LossCause, MessageHead, MessageSummary};

use super::history::{Truth, each};

/// `true` if the sender and the receiver of each named message are such.
pub fn each_way(messages: Awaited, is_such: impl Fn(NodeId, NodeId) -> bool) -> bool {
    each(messages.others.0, |other| {
        if messages.is_reply {
            is_such(other, messages.asker)
        } else {
            is_such(messages.asker, other)
        }
    })
}

/// `true` if the message asks for what its sender needs now.
pub fn is_present_request(at: &Truth<'_>, head: MessageHead) -> bool {
    let term = at.term(head.from);
    match (
        at.server(head.from).node().map(|node| node.role()),
        head.says,
    ) {
        (Some(Role::PreCandidate { .. }), MessageSummary::PreVote { campaign_term, .. }) => {
            campaign_term == term.next()
        }
        (Some(Role::Candidate { .. }), MessageSummary::RequestVote { .. })
        | (
            Some(Role::Leader(_)),
            MessageSummary::AppendEntries { .. } | MessageSummary::InstallSnapshot { .. },
        ) => head.term == term,
        _ => false,
    }
}

fn is_present_reply(at: &Truth<'_>, head: MessageHead) -> bool {
    let term = at.term(head.to);
    match (at.server(head.to).node().map(|node| node.role()), head.says) {
        (Some(Role::PreCandidate { .. }), MessageSummary::PreVoteReply { campaign_term, .. }) => {
            campaign_term == term.next()
        }
        (Some(Role::Candidate { .. }), MessageSummary::RequestVoteReply { .. })
        | (
            Some(Role::Leader(_)),
            MessageSummary::AppendEntriesReply(_) | MessageSummary::InstallSnapshotReply { .. },
        ) => head.term == term,
        _ => false,
    }
}

/// `true` if, with each named server, such a message is the last one that has ended. Without a `loss`, it has arrived.
pub fn ended_last(at: &Truth<'_>, messages: Awaited, loss: Option<LossCause>) -> bool {
    let asker = messages.asker;
    each(messages.others.0, |other| {
        let mut newest_first = at.past().flat_map(|world| world.happenings().iter().rev());
        let last = newest_first.find_map(|happening| {
            let (head, loss) = match *happening {
                Happening::Delivered(head) => (head, None),
                Happening::Lost(head, cause) => (head, Some(cause)),
                _ => return None,
            };
            let is_request = (head.from, head.to) == (asker, other) && is_present_request(at, head);
            let is_reply = (head.from, head.to) == (other, asker) && is_present_reply(at, head);
            (is_request || is_reply).then_some((is_reply, loss))
        });
        last == Some((messages.is_reply, loss))
    })
}
