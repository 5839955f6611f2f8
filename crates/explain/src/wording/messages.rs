//! Says what a message is for.

use flotilla_raft::{AppendResult, InstallResult, LogIndex};
use flotilla_simulator::sim::{MessageHead, MessageSummary};
use flotilla_text::i18n::{Lang, say};

use super::Say;

/// The purpose of a message.
impl Say for MessageHead {
    fn say(&self, lang: Lang) -> String {
        let MessageHead { from, to, term, .. } = self;
        match self.says {
            MessageSummary::RequestVote { last } if last.1 == LogIndex::ZERO => say!(
                lang,
                "{from} asks {to} for its vote in term {term}.",
                from,
                to,
                term
            ),
            MessageSummary::RequestVote { last } => say!(
                lang,
                "{from} asks {to} for its vote in term {term}. The log of {from} ends with entry {last_index} from term {last_term}.",
                from,
                to,
                term,
                last_index = last.1,
                last_term = last.0
            ),
            MessageSummary::RequestVoteReply { granted: true } => say!(
                lang,
                "{from} grants {to} its vote in term {term}.",
                from,
                to,
                term
            ),
            MessageSummary::RequestVoteReply { granted: false } => say!(
                lang,
                "{from}, in term {term}, refuses {to} its vote.",
                from,
                term,
                to
            ),
            MessageSummary::PreVote { campaign_term, .. } => say!(
                lang,
                "{from} asks {to} whether it would vote for {from} in term {term}.",
                from,
                to,
                term = campaign_term
            ),
            MessageSummary::PreVoteReply {
                campaign_term,
                granted: true,
            } => say!(
                lang,
                "{from} replies that it would vote for {to} in term {term}.",
                from,
                to,
                term = campaign_term
            ),
            MessageSummary::PreVoteReply { campaign_term, .. } => say!(
                lang,
                "{from} replies that it would not vote for {to} in term {term}.",
                from,
                to,
                term = campaign_term
            ),
            MessageSummary::AppendEntries {
                entries: 0,
                commit: LogIndex::ZERO,
                ..
            } => say!(
                lang,
                "{from}, the leader of term {term}, sends {to} a heartbeat.",
                from,
                term,
                to
            ),
            MessageSummary::AppendEntries {
                entries: 0, commit, ..
            } => say!(
                lang,
                "{from}, the leader of term {term}, sends {to} a heartbeat: everything up to entry {commit} is committed.",
                from,
                term,
                to,
                commit
            ),
            MessageSummary::AppendEntries {
                previous, entries, ..
            } => {
                let first = previous.0.next();
                let last = previous.0.0 + entries;
                match (entries, previous.0) {
                    (1, LogIndex::ZERO) => say!(
                        lang,
                        "{from}, the leader of term {term}, sends {to} entry {first}.",
                        from,
                        term,
                        to,
                        first
                    ),
                    (_, LogIndex::ZERO) => say!(
                        lang,
                        "{from}, the leader of term {term}, sends {to} entries {first} to {last}.",
                        from,
                        term,
                        to,
                        first,
                        last
                    ),
                    (1, _) => say!(
                        lang,
                        "{from}, the leader of term {term}, sends {to} entry {first}, which follows entry {previous} from term {previous_term}.",
                        from,
                        term,
                        to,
                        first,
                        previous = previous.0,
                        previous_term = previous.1
                    ),
                    _ => say!(
                        lang,
                        "{from}, the leader of term {term}, sends {to} entries {first} to {last}, which follow entry {previous} from term {previous_term}.",
                        from,
                        term,
                        to,
                        first,
                        last,
                        previous = previous.0,
                        previous_term = previous.1
                    ),
                }
            }
            MessageSummary::AppendEntriesReply(AppendResult::Matched { match_index }) => say!(
                lang,
                "{from} tells {to} that it has stored everything up to entry {index}.",
                from,
                to,
                index = match_index
            ),
            MessageSummary::AppendEntriesReply(AppendResult::Conflict {
                prev_log_index, ..
            }) => say!(
                lang,
                "{from}, in term {term}, rejects the AppendEntries from {to} with prevLogIndex {previous}.",
                from,
                term,
                to,
                previous = prev_log_index
            ),
            MessageSummary::AppendEntriesReply(AppendResult::StaleTerm) => say!(
                lang,
                "{from}, in term {term}, rejects the AppendEntries from {to}: it does not accept {to} as the leader of the term in that message.",
                from,
                term,
                to
            ),
            MessageSummary::ReadIndex => say!(
                lang,
                "{from} asks {to} which entries must be applied before it serves a read.",
                from,
                to
            ),
            MessageSummary::ReadIndexReply(Some(index)) => say!(
                lang,
                "{from} replies that {to} may serve the read once it has applied entry {index}.",
                from,
                to,
                index
            ),
            MessageSummary::ReadIndexReply(None) => say!(
                lang,
                "{from} is not the leader, so it rejects the ReadIndex request from {to}.",
                from,
                to
            ),
            MessageSummary::TimeoutNow => say!(
                lang,
                "{from}, the leader of term {term}, tells {to} to start an election at once and take over.",
                from,
                term,
                to
            ),
            MessageSummary::InstallSnapshot {
                last_index,
                offset,
                bytes,
                ..
            } => say!(
                lang,
                "{from}, the leader of term {term}, sends {to} bytes {first} to {last} of its snapshot up to entry {index}.",
                from,
                term,
                to,
                first = offset,
                last = offset + bytes,
                index = last_index
            ),
            MessageSummary::InstallSnapshotReply {
                result: InstallResult::Refused,
                ..
            } => say!(
                lang,
                "{from} rejects the snapshot from {to}, whose term is over.",
                from,
                to
            ),
            MessageSummary::InstallSnapshotReply { last_index, .. } => say!(
                lang,
                "{from} tells {to} how much it has received of the snapshot up to entry {index}.",
                from,
                to,
                index = last_index
            ),
        }
    }
}
