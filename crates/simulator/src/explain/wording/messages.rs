//! Puts explanations of messages in words.

use flotilla_raft::{AppendResult, InstallResult, LogIndex, NodeId, VoteRefusal};
use flotilla_text::i18n::{Lang, paragraph, say};

use super::old_votes::why_refused;
use super::rules::{say_rule, subject};
use super::{Rounded, Say, Source};
use crate::explain::observed::Loss;
use crate::explain::state::{MessageForecast, MessageWhy};
use crate::sim::{LossCause, MessageHead, MessageSummary};

impl Say for MessageWhy {
    fn say(&self, lang: Lang) -> String {
        let sentences = match self {
            Self::UnderWay {
                message,
                refusal,
                fate,
                ..
            } => [
                purpose(message, *refusal, lang),
                forecast(Some(message.to), fate, lang),
                say!(
                lang,
                /// {source} is a citation, such as "Figure 2, RequestVote RPC".
                "See {source}.", source = source(message).say(lang)
                ),
            ],
            Self::Lost { loss, refusal } => [
                purpose(&loss.message, *refusal, lang),
                why_lost(loss, lang),
                after_loss(&loss.message, lang),
            ],
        };
        paragraph(sentences, lang)
    }
}

/// Says what a message is for, and why it refuses a vote if it does.
fn purpose(message: &MessageHead, refusal: Option<VoteRefusal>, lang: Lang) -> String {
    let reason = refusal.map(|why| why_refused(message.from.into(), why, lang));
    paragraph([message.say(lang), reason.unwrap_or_default()], lang)
}

fn why_lost(loss: &Loss, lang: Lang) -> String {
    let MessageHead { from, to, .. } = loss.message;
    let time = loss.at.rounded();
    match loss.cause {
        LossCause::Loss => say!(
            lang,
            "The message was lost at {time}, because the network loses some messages.",
            time
        ),
        LossCause::Cut => say!(
            lang,
            "The message was lost at {time}, because the link from {from} to {to} was cut.",
            time,
            from,
            to
        ),
        LossCause::Down => say!(
            lang,
            "The message was lost at {time}, because {to} was down when it arrived.",
            time,
            to
        ),
        LossCause::Unsent => say!(
            lang,
            "The sender crashed at {time}, before the message left.",
            time
        ),
        LossCause::Dropped => say!(lang, "The message was dropped on purpose at {time}.", time),
    }
}

/// Calls the receiver "The server". [`MessageWhy`] names it.
impl Say for MessageForecast {
    fn say(&self, lang: Lang) -> String {
        forecast(None, self, lang)
    }
}

fn forecast(receiver: Option<NodeId>, fate: &MessageForecast, lang: Lang) -> String {
    let server = subject(receiver, lang);
    match fate {
        MessageForecast::Dies { at } => say!(
            lang,
            "The network will lose the message at {time}.",
            time = at.rounded()
        ),
        MessageForecast::ReceiverDown { at } => say!(
            lang,
            "{server} is down, so the message will be lost at {time}.",
            server,
            time = at.rounded()
        ),
        MessageForecast::ReceiverPaused => say!(
            lang,
            "{server} is paused, so the message waits there.",
            server
        ),
        MessageForecast::Unseen => say!(lang, "It is not known yet whether the message arrives."),
        MessageForecast::Arrives {
            at,
            term,
            rules,
            resets_timer,
            answers,
        } => {
            let mut sentences = vec![say!(
                lang,
                "{server} is in term {term}, and receives the message at {time}.",
                server,
                term,
                time = at.rounded()
            )];
            sentences.extend(rules.iter().map(|rule| say_rule(receiver, rule, lang)));
            sentences.push(match (resets_timer, *answers) {
   (false, 0) if rules.is_empty() => say!(
lang,
/// "It" is a message.
"{server} does nothing with it.", server
),
   (false, 0) => String::new(),
   (true, 0) => say!(lang, "{server} resets its election timer.", server),
   (false, count) => say!(lang, "{server} sends one message." | "{server} sends {count} messages." for count, server, count),
   (true, count) => say!(lang, "{server} resets its election timer and sends one message."
       | "{server} resets its election timer and sends {count} messages." for count, server, count),
 });
            paragraph(sentences, lang)
        }
    }
}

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
                "{from}, in term {term}, rejects the AppendEntries from {to}. Either {from} has no matching entry at prevLogIndex {previous}, or it does not accept {to} as its leader.",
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

/// A candidate asks each server only once in an election, so only another election makes up for a lost message.
fn next_election(source: &str, lang: Lang) -> String {
    say!(
        lang,
        "A candidate that does not win starts another election ({source}).",
        source
    )
}

/// The rule by which the cluster gets over the loss of such a message.
fn after_loss(message: &MessageHead, lang: Lang) -> String {
    match message.says {
        MessageSummary::AppendEntries { .. }
        | MessageSummary::AppendEntriesReply(_)
        | MessageSummary::InstallSnapshot { .. }
        | MessageSummary::InstallSnapshotReply { .. } => {
            say!(lang, "The leader retries until it gets a reply (§5.3).")
        }
        MessageSummary::RequestVote { .. } | MessageSummary::RequestVoteReply { .. } => {
            next_election("§5.2", lang)
        }
        MessageSummary::PreVote { .. } | MessageSummary::PreVoteReply { .. } => {
            next_election(&source(message).say(lang), lang)
        }
        MessageSummary::ReadIndex | MessageSummary::ReadIndexReply(_) => say!(
            lang,
            "The message is not sent again, so the read waits until it times out (dissertation §6.4)."
        ),
        MessageSummary::TimeoutNow => say!(
            lang,
            "Without this message, no server starts an election before an election timeout has passed (dissertation §3.10)."
        ),
    }
}

/// The source for the purpose of such a message.
const fn source(message: &MessageHead) -> Source {
    match message.says {
        MessageSummary::RequestVote { .. } | MessageSummary::RequestVoteReply { .. } => {
            Source::Figure(2, "RequestVote RPC")
        }
        MessageSummary::PreVote { .. } | MessageSummary::PreVoteReply { .. } => {
            Source::Dissertation("§9.6")
        }
        MessageSummary::AppendEntries { .. } | MessageSummary::AppendEntriesReply(_) => {
            Source::Figure(2, "AppendEntries RPC")
        }
        MessageSummary::ReadIndex | MessageSummary::ReadIndexReply(_) => {
            Source::Dissertation("§6.4")
        }
        MessageSummary::TimeoutNow => Source::Dissertation("§3.10"),
        MessageSummary::InstallSnapshot { .. } | MessageSummary::InstallSnapshotReply { .. } => {
            Source::Figure(13, "InstallSnapshot RPC")
        }
    }
}
