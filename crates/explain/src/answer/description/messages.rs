//! Describes a message: its purpose, and its fate.

use flotilla_raft::{MessageKind, NodeId, Time, VoteRefusal};
use flotilla_simulator::sim::{LossCause, MessageHead, MessageSummary};

use super::{Describe, Description};
use crate::state::{MessageForecast, MessageWhy};
use crate::wording::{Addressee, InWords, Reason, Source};

impl Describe for MessageWhy {
    fn describe(&self, to: &mut Description<'_>) {
        match self {
            Self::UnderWay {
                message,
                refusal,
                fate,
                ..
            } => {
                purpose(message, *refusal, to);
                forecast(Addressee(Some(message.to)), fate, to);
                to.say(Reason::See(InWords(source(message))));
            }
            Self::Lost { loss, refusal } => {
                purpose(&loss.message, *refusal, to);
                to.say(Reason::loss(
                    loss.message.from,
                    loss.message.to,
                    loss.cause,
                    loss.at,
                ));
                to.say(after_loss(&loss.message));
            }
        }
    }
}

fn purpose(message: &MessageHead, refusal: Option<VoteRefusal>, to: &mut Description<'_>) {
    match refusal {
        Some(why) => {
            let is_pre_vote = message.kind() == MessageKind::PreVoteReply;
            to.say_each(Reason::refusal(
                Some(message.from),
                message.to,
                is_pre_vote,
                why,
            ));
        }
        None => to.say(Reason::Purpose(InWords(*message))),
    }
}

impl Reason {
    /// Says why a message was lost. The page also says this of a message that only a replay has found.
    pub const fn loss(from: NodeId, to: NodeId, cause: LossCause, at: Time) -> Self {
        let time = InWords(at);
        match cause {
            LossCause::Loss => Self::LostByChance(time),
            LossCause::Cut => Self::LostAtCut(time, from, to),
            LossCause::Down => Self::LostAtDown(time, to),
            LossCause::Unsent => Self::LostUnsent(time),
            LossCause::Dropped => Self::LostOnPurpose(time),
        }
    }
}

/// Calls the receiver "The server". [`MessageWhy`] names it.
impl Describe for MessageForecast {
    fn describe(&self, to: &mut Description<'_>) {
        forecast(Addressee(None), self, to);
    }
}

fn forecast(server: Addressee, fate: &MessageForecast, to: &mut Description<'_>) {
    match *fate {
        MessageForecast::Dies { at } => to.say(Reason::WillBeLost(InWords(at))),
        MessageForecast::ReceiverDown { at } => to.say(Reason::ReceiverDown(server, InWords(at))),
        MessageForecast::ReceiverPaused => to.say(Reason::ReceiverPaused(server)),
        MessageForecast::Unseen => to.say(Reason::ArrivalUnseen),
        MessageForecast::Arrives {
            at,
            term,
            ref rules,
            resets_timer,
            answers,
        } => {
            to.say(Reason::Receives(server, term, InWords(at)));
            to.say_each(
                rules
                    .iter()
                    .map(|&rule| Reason::Reacts(InWords((server, rule)))),
            );
            if resets_timer {
                to.say(Reason::ResetsTimer(server));
            }
            if answers > 0 {
                to.say(Reason::Sends(server, answers));
            } else if !resets_timer && rules.is_empty() {
                to.say(Reason::DoesNothing(server));
            }
        }
    }
}

/// The rule by which the cluster gets over the loss of such a message.
const fn after_loss(message: &MessageHead) -> Reason {
    match message.says {
        MessageSummary::AppendEntries { .. }
        | MessageSummary::AppendEntriesReply(_)
        | MessageSummary::InstallSnapshot { .. }
        | MessageSummary::InstallSnapshotReply { .. } => Reason::LeaderRetries,
        // A candidate asks each server only once in an election.
        MessageSummary::RequestVote { .. } | MessageSummary::RequestVoteReply { .. } => {
            Reason::NextElection(InWords(Source::Paper("§5.2")))
        }
        MessageSummary::PreVote { .. } | MessageSummary::PreVoteReply { .. } => {
            Reason::NextElection(InWords(source(message)))
        }
        MessageSummary::ReadIndex | MessageSummary::ReadIndexReply(_) => Reason::ReadTimesOut,
        MessageSummary::TimeoutNow => Reason::NoEarlyElection,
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
