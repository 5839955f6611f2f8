//! Events in words: what the event log says, in every language.

mod happenings;
pub mod narration;
mod operations;

use crate::catalogue::Lang;
use crate::raft::{Configuration, NodeId, Rule};
use crate::sim::{Happening, LossCause, MessageHead, Says, Server, World};
use crate::why::Say;

pub use operations::{leg_arrives, leg_departs, leg_words};

pub(crate) use operations::on_one_line;

use operations::OperationTold;

/// The sorts of event by which an event log is filtered.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EventKind {
    /// Timeouts, votes, leaders.
    Election,
    /// Entries, their answers, commits.
    Replication,
    /// Operations.
    Client,
    /// Crashes, restarts, pauses, cuts, losses.
    Fault,
}

/// Something that happened, in words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Words {
    /// Which node it is about, if one.
    pub node: Option<NodeId>,
    /// What sort of event it is.
    pub kind: EventKind,
    /// Whether it happens all the time: heartbeats, messages coming and going.
    pub routine: bool,
    /// A sentence without its full stop, on one line whatever clients write.
    pub text: String,
}

/// Something that happened, with all that is needed to say it later, in any language.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Told {
    /// Which node it is about, if one.
    pub node: Option<NodeId>,
    /// What sort of event it is.
    pub kind: EventKind,
    /// Whether it happens all the time: heartbeats, messages coming and going.
    pub routine: bool,
    what: What,
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum What {
    Happening(Happening),
    Operation(OperationTold),
    /// What a person or a script did, in each language.
    Act(Box<[String; Lang::ALL.len()]>),
}

impl Told {
    /// A sentence of that language without its full stop, on one line whatever clients write.
    pub fn text(&self, lang: Lang) -> String {
        match &self.what {
            What::Happening(happening) => happening.say(lang),
            What::Operation(told) => told.say(lang),
            What::Act(texts) => texts[lang as usize].clone(),
        }
    }

    /// An act of a user or a script, given its text in each language.
    pub(crate) fn of_texts(text: impl Fn(Lang) -> String) -> Self {
        Self {
            node: None,
            kind: EventKind::Fault,
            routine: false,
            what: What::Act(Box::new(Lang::ALL.map(text))),
        }
    }
}

/// What happened, in English words; `None` for what is said by another happening of the same event.
pub fn describe(happening: &Happening, world: &World) -> Option<Words> {
    let told = tell(happening, world)?;
    Some(Words {
        text: told.text(Lang::English),
        node: told.node,
        kind: told.kind,
        routine: told.routine,
    })
}

/// What happened in the world's last event, to be said later; `None` for what is said by another
/// happening of the same event.
pub fn tell(happening: &Happening, world: &World) -> Option<Told> {
    use EventKind::{Client, Election, Fault, Replication};
    let (node, kind) = match happening {
        Happening::Sent(head) => (Some(head.from), message_kind(head)),
        Happening::Delivered(head) => (Some(head.to), message_kind(head)),
        Happening::Lost(head, _) => (Some(head.to), Fault),
        Happening::Duplicated(head) | Happening::Copied(head, _) | Happening::Delayed(head, _) => {
            (Some(head.from), Fault)
        }
        Happening::ElectionTimeout(node) => (Some(*node), Election),
        Happening::HeartbeatTimeout(node) | Happening::Restored { node, .. } => {
            (Some(*node), Replication)
        }
        Happening::Rule(node, rule) => (Some(*node), rule_kind(rule)),
        Happening::Applied { node, index, .. } => {
            // The expired session has a line of its own.
            let (node, index) = (*node, *index);
            let refused = Happening::SessionExpired { node, index };
            if world.happenings().contains(&refused) {
                return None;
            }
            (Some(node), Replication)
        }
        Happening::SessionExpired { node, .. } => (Some(*node), Client),
        Happening::Crashed(node)
        | Happening::Restarted(node)
        | Happening::Paused(node)
        | Happening::Resumed(node)
        | Happening::LinkCut(node, _)
        | Happening::LinkHealed(node, _)
        | Happening::Link { from: node, .. }
        | Happening::Isolated(node)
        | Happening::Clock { node, .. }
        | Happening::Node { node, .. }
        | Happening::DiskGoesOn(node)
        | Happening::Wiped(node)
        | Happening::Added(node) => (Some(*node), Fault),
        Happening::Network(_)
        | Happening::Reads(_)
        | Happening::Partitioned(_)
        | Happening::AllHealed
        | Happening::ChaosBegan
        | Happening::ChaosEnded
        | Happening::LoadStopped => (None, Fault),
        Happening::Operation { number, step } => {
            let told = OperationTold::of(*number, *step, world)?;
            return Some(Told {
                node: told.node(),
                kind: Client,
                routine: false,
                what: What::Operation(told),
            });
        }
        // Where others take their place, a rule has told of it.
        Happening::Wrote {
            node,
            log: Some((first, last, 1..)),
            ..
        } if last < first => (Some(*node), Replication),
        Happening::Wrote { .. } | Happening::Durable { .. } | Happening::WroteSnapshot { .. } => {
            return None;
        }
    };
    Some(Told {
        node,
        kind,
        routine: is_routine(happening, world),
        what: What::Happening(happening.clone()),
    })
}

fn is_routine(happening: &Happening, world: &World) -> bool {
    match happening {
        Happening::Sent(_)
        | Happening::Delivered(_)
        | Happening::HeartbeatTimeout(_)
        // A node that is down is told once; what it then misses goes on and on.
        | Happening::Lost(_, LossCause::Down)
        | Happening::Rule(_, Rule::MatchAdvanced { .. }) => true,
        Happening::LinkCut(..) | Happening::LinkHealed(..) => {
            world.happenings().iter().any(tells_of_many_links)
        }
        // A leader leads on.
        Happening::ElectionTimeout(node) => world.server(*node).is_some_and(Server::is_leader),
        _ => false,
    }
}

/// Whether it says in one sentence what becomes of many links.
const fn tells_of_many_links(happening: &Happening) -> bool {
    matches!(
        happening,
        Happening::Partitioned(_) | Happening::Isolated(_) | Happening::AllHealed
    )
}

const fn message_kind(head: &MessageHead) -> EventKind {
    match head.says {
        Says::RequestVote { .. }
        | Says::RequestVoteReply { .. }
        | Says::PreVote { .. }
        | Says::PreVoteReply { .. }
        | Says::TimeoutNow => EventKind::Election,
        Says::AppendEntries { .. }
        | Says::AppendEntriesReply(_)
        | Says::InstallSnapshot { .. }
        | Says::InstallSnapshotReply { .. } => EventKind::Replication,
        Says::ReadIndex | Says::ReadIndexReply(_) => EventKind::Client,
    }
}

const fn rule_kind(rule: &Rule) -> EventKind {
    match rule {
        Rule::HigherTerm { .. }
        | Rule::StartElection { .. }
        | Rule::StartPreVote { .. }
        | Rule::GrantPreVote { .. }
        | Rule::RefusePreVote { .. }
        | Rule::CountPreVote { .. }
        | Rule::QuorumLost { .. }
        | Rule::StartTransfer { .. }
        | Rule::SendTimeoutNow { .. }
        | Rule::TakeOver { .. }
        | Rule::AbortTransfer { .. }
        | Rule::GrantVote { .. }
        | Rule::RefuseVote { .. }
        | Rule::CountVote { .. }
        | Rule::VoteDenied { .. }
        | Rule::BecomeLeader { .. }
        | Rule::YieldToLeader { .. }
        | Rule::StepDown { .. }
        | Rule::LeaderRemoved { .. } => EventKind::Election,
        Rule::TransferUnderWay { .. }
        | Rule::ReadConfirmed { .. }
        | Rule::LeaseRead { .. }
        | Rule::LeaseMissing { .. }
        | Rule::ReadWaitsForOwnTerm { .. }
        | Rule::ForwardRead { .. }
        | Rule::NotLeader { .. } => EventKind::Client,
        _ => EventKind::Replication,
    }
}

/// What a message is for, in English.
pub fn says(head: &MessageHead) -> String {
    head.say(Lang::English)
}

/// The members of a cluster, in English.
pub fn configuration(members: &Configuration) -> String {
    members.say(Lang::English)
}
