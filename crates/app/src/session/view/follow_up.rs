//! The question or the action beside the headline.

use flotilla_explain::wording::{Capital, TheClient, WriteName};
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::{ClientLetter, NodeChange};
use flotilla_text::i18n::catalogue;

use crate::session::act::Act;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FollowUp {
    Question(NextQuestion),
    Remedy(Remedy),
    /// The end of the path, which opens *What if…*.
    WhatIf,
}

catalogue! {
    /// A grey question beside the headline. It suggests an experiment, and promises nothing. Keep it short.
    pub enum NextQuestion {
        /// "It" is a write, and "they" are writes.
        Survive(leader: NodeId, count: usize): "Will it survive if {leader} crashes?" | "Will they survive if {leader} crashes?" for count;
        /// `write` is a key and its value, such as "x=1", here and below.
        SurviveOf(leader: NodeId, write: WriteName): "Will {write} survive if {leader} crashes?";
        /// A button beside it opens the tab Timers.
        WhoLeads: "Who will lead next?";
        Cut: "What if you cut the network?";
        CutOffLeader(leader: NodeId): "What if you cut off the leader, {leader}?";
        Heal(client: TheClient): "What will {client} hear if you heal?";
        HealOf(client: TheClient, write: WriteName): "What will {client} hear about {write} if you heal?";
        /// "That" is that its write is gone.
        RetryOfGone(client: Capital, _request: u64): "{client} cannot know that. What if it retries?";
        /// "It" is a client.
        Retry(_request: u64): "What if it retries?";
        HowManyCrashes(_first: NodeId): "How many servers can crash before writes stop?";
    }
}

impl NextQuestion {
    /// The button that stands for the question where its control is out of sight. The row of actions always has *Cut* or *Heal*.
    pub const fn stand_in(&self) -> Option<Remedy> {
        match *self {
            Self::Survive(server, _)
            | Self::SurviveOf(server, _)
            | Self::HowManyCrashes(server) => Some(Remedy::Crash(server)),
            Self::RetryOfGone(_, request) | Self::Retry(request) => Some(Remedy::Retry(request)),
            Self::WhoLeads
            | Self::Cut
            | Self::CutOffLeader(_)
            | Self::Heal(_)
            | Self::HealOf(..) => None,
        }
    }
}

/// An action that the headline offers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Remedy {
    Crash(NodeId),
    /// The same while other servers are down.
    CrashAnother(NodeId),
    Restart(NodeId),
    Resume(NodeId),
    MendDisk(NodeId),
    Heal,
    /// The write with this number has no result.
    Retry(u64),
    /// The same with the name of the write, which the headline lacks.
    RetryOf(u64, WriteName),
    /// The form's client cannot reach the leader, but the client beside this server can.
    WriteAs(NodeId, ClientLetter),
    /// The client beside this server reaches only a leader that has been replaced.
    WriteToOldLeader(NodeId),
    /// The leader cannot commit until it has an entry of its own term. The client beside the other server reaches it.
    WriteForCommit {
        leader: NodeId,
        beside: NodeId,
    },
    /// The form's client, which stands beside this server, writes and gets no reply.
    LoseReply(NodeId),
}

impl Remedy {
    /// `true` if the form then sends its key and value.
    pub const fn writes(&self) -> bool {
        matches!(
            self,
            Self::WriteAs(..)
                | Self::WriteToOldLeader(_)
                | Self::WriteForCommit { .. }
                | Self::LoseReply(_)
        )
    }

    pub fn act(&self) -> Act {
        Act::Do(match *self {
            Self::Crash(id) | Self::CrashAnother(id) => Verb::Crash(id.into()),
            Self::Restart(id) => Verb::Restart(id.into()),
            Self::Resume(id) => Verb::Resume(id.into()),
            Self::MendDisk(id) => Verb::Node {
                nodes: id.into(),
                change: Some(NodeChange {
                    disk_hangs: Some(false),
                    ..NodeChange::NONE
                }),
            },
            Self::Heal => Verb::Heal(None),
            Self::Retry(request) | Self::RetryOf(request, _) => Verb::Retry(request),
            Self::LoseReply(beside) => Verb::LoseReply(beside.into()),
            Self::WriteAs(beside, _)
            | Self::WriteToOldLeader(beside)
            | Self::WriteForCommit { beside, .. } => {
                return Act::ChooseClient(beside);
            }
        })
    }
}

impl From<NextQuestion> for FollowUp {
    fn from(question: NextQuestion) -> Self {
        Self::Question(question)
    }
}

impl From<Remedy> for FollowUp {
    fn from(remedy: Remedy) -> Self {
        Self::Remedy(remedy)
    }
}
