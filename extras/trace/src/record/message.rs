//! Writes simulated messages with etcd's names and fields.

use flotilla_raft::{AppendResult, InstallResult};
use flotilla_simulator::sim::{MessageHead, MessageSummary};
use serde::Serialize;

pub(super) const fn is_answer(head: &MessageHead) -> bool {
    matches!(
        head.says,
        MessageSummary::RequestVoteReply { .. }
            | MessageSummary::PreVoteReply { .. }
            | MessageSummary::AppendEntriesReply(_)
            | MessageSummary::InstallSnapshotReply { .. }
            | MessageSummary::ReadIndexReply(_)
    )
}

/// The name of the event that sends the message.
pub(super) const fn send(head: &MessageHead) -> &'static str {
    match head.says {
        MessageSummary::RequestVote { .. } => "SendRequestVoteRequest",
        MessageSummary::RequestVoteReply { .. } => "SendRequestVoteResponse",
        MessageSummary::AppendEntries { .. } => "SendAppendEntriesRequest",
        MessageSummary::AppendEntriesReply(_) => "SendAppendEntriesResponse",
        MessageSummary::InstallSnapshot { .. } => "SendSnapshot",
        _ => "SendMessage",
    }
}

#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct MessageJson {
    #[serde(rename = "type")]
    kind: &'static str,
    term: u64,
    from: String,
    to: String,
    entries: u64,
    log_term: u64,
    index: u64,
    commit: u64,
    vote: &'static str,
    reject: bool,
    reject_hint: u64,
}

impl From<&MessageHead> for MessageJson {
    fn from(head: &MessageHead) -> Self {
        let mut message = Self {
            term: head.term.0,
            from: head.from.number().to_string(),
            to: head.to.number().to_string(),
            vote: "0",
            ..Self::default()
        };

        message.kind = match head.says {
            MessageSummary::RequestVote {
                last: (term, index),
            } => {
                message.log_term = term.0;
                message.index = index.0;
                "MsgVote"
            }
            MessageSummary::RequestVoteReply { granted } => {
                message.reject = !granted;
                "MsgVoteResp"
            }
            MessageSummary::PreVote {
                campaign_term,
                last: (term, index),
            } => {
                message.term = campaign_term.0;
                message.log_term = term.0;
                message.index = index.0;
                "MsgPreVote"
            }
            MessageSummary::PreVoteReply {
                campaign_term,
                granted,
            } => {
                message.term = campaign_term.0;
                message.reject = !granted;
                "MsgPreVoteResp"
            }

            MessageSummary::AppendEntries {
                previous: (index, term),
                entries,
                commit,
            } => {
                message.log_term = term.0;
                message.index = index.0;
                message.entries = entries;
                message.commit = commit.0;
                "MsgApp"
            }
            MessageSummary::AppendEntriesReply(AppendResult::Matched { match_index }) => {
                message.index = match_index.0;
                "MsgAppResp"
            }
            MessageSummary::AppendEntriesReply(AppendResult::Conflict {
                prev_log_index,
                conflict_term,
                conflict_index,
            }) => {
                message.index = prev_log_index.0;
                message.log_term = conflict_term.unwrap_or_default().0;
                message.reject = true;
                message.reject_hint = conflict_index.0;
                "MsgAppResp"
            }
            MessageSummary::AppendEntriesReply(AppendResult::StaleTerm) => {
                message.reject = true;
                "MsgAppResp"
            }

            MessageSummary::InstallSnapshot { last_index, .. } => {
                message.entries = last_index.0;
                "MsgSnap"
            }
            MessageSummary::InstallSnapshotReply { result, .. } => {
                if let InstallResult::Matched { match_index } = result {
                    message.index = match_index.0;
                }
                message.reject = result == InstallResult::Refused;
                "MsgAppResp"
            }

            MessageSummary::TimeoutNow => "MsgTimeoutNow",
            MessageSummary::ReadIndex => "MsgReadIndex",
            MessageSummary::ReadIndexReply(index) => {
                message.index = index.unwrap_or_default().0;
                message.reject = index.is_none();
                "MsgReadIndexResp"
            }
        };
        message
    }
}
