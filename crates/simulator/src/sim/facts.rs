//! One table of facts about every [`Happening`]: where it takes place, its topic, its importance, and the state that
//! it may change. The event log, the exports, the metrics and the timeline all read this table.

use flotilla_raft::{NodeId, NodeSet, Rule};

use super::event::{Happening, LossCause, MessageHead, MessageSummary, OperationStep};
use super::lab_clients::{ClientEvent, ClientFinding};

#[derive(Clone, Copy, Debug)]
pub struct EventFacts {
    pub site: Site,
    pub kind: EventKind,
    pub importance: Importance,
    may_change: &'static [Aspect],
}

/// The place of a happening.
#[derive(Clone, Copy, Debug)]
pub enum Site {
    /// The node does it, or notices it.
    Node(NodeId),
    /// The network around a node. The node does not notice it.
    Near(NodeId),
    /// A message in flight, from the first node to the second.
    Flight(NodeId, NodeId),
    /// The link from the first node to the second.
    Link(NodeId, NodeId),
    /// The operation with this number.
    Operation(u64, OperationStep),
    Cluster,
}

/// The topic of an event, by which users filter the event log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EventKind {
    /// Timeouts, votes and leaders.
    Election,
    /// Entries, acknowledgements, commits and snapshots.
    Replication,
    Client,
    /// Crashes, restarts, pauses, cuts, losses and changed settings.
    Fault,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Importance {
    /// The event log has no line for it.
    Silent,
    /// It happens all the time, so the event log hides it by default.
    Routine,
    Notable,
}

/// A part of the cluster's state that observers recompute only after a happening that may change it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Aspect {
    /// The role or term of the node, and whether it runs.
    Role,
    /// The leader, and whether it can commit.
    Standing,
    /// The length of the node's log.
    Log,
}

impl Happening {
    #[inline]
    pub fn facts(&self) -> EventFacts {
        use Aspect::{Log, Role, Standing};
        use EventKind::{Client, Election, Fault, Replication};
        use Importance::{Notable, Routine, Silent};
        use Site::{Cluster, Flight, Link, Near, Node};

        let (site, kind, importance, may_change): (_, _, _, &[Aspect]) = match *self {
            Self::Sent(ref head) => (Node(head.from), message_kind(head), Routine, &[]),
            Self::Delivered(ref head) => (Node(head.to), message_kind(head), Routine, &[]),
            Self::Duplicated(head) => (Node(head.from), Fault, Notable, &[]),
            // The crash has its own line; the messages that the node then misses never end.
            Self::Lost(head, LossCause::Down) => (Near(head.to), Fault, Routine, &[]),
            Self::Lost(head, _) => (Near(head.to), Fault, Notable, &[]),
            Self::Copied(head, _) | Self::Delayed(head, _) => {
                (Flight(head.from, head.to), Fault, Notable, &[])
            }

            Self::ElectionTimeout(node) => (Node(node), Election, Notable, &[]),
            Self::TimeoutChosen(node, _) => (Node(node), Fault, Notable, &[]),
            Self::HeartbeatTimeout(node) => (Node(node), Replication, Routine, &[]),
            Self::Rule(node, Rule::MatchAdvanced { .. }) => {
                (Node(node), Replication, Routine, &[Role])
            }
            Self::Rule(node, ref rule) => {
                let (kind, may_change) = of_rule(rule);
                (Node(node), kind, Notable, may_change)
            }

            Self::Wrote {
                node,
                hard_state,
                log,
                ..
            } => {
                // If other entries replace the removed ones, a rule already has the line.
                let only_removes = matches!(log, Some((first, last, 1..)) if last < first);
                let importance = if only_removes { Notable } else { Silent };
                // In traces of real clusters, a write reveals the node's term and role.
                let may_change: &[Aspect] = match (hard_state, log) {
                    (Some(_), Some(_)) => &[Standing, Log],
                    (Some(_), None) => &[Standing],
                    (None, Some(_)) => &[Log],
                    (None, None) => &[],
                };
                (Node(node), Replication, importance, may_change)
            }
            Self::Durable { node, .. } => (Node(node), Replication, Silent, &[]),
            Self::WroteSnapshot { node, .. } => (Node(node), Replication, Silent, &[Standing, Log]),
            Self::Restored { node, .. } => (Node(node), Replication, Notable, &[Standing, Log]),
            Self::Applied { node, .. } => (Node(node), Replication, Notable, &[]),

            Self::SessionExpired { node, .. } => (Node(node), Client, Notable, &[]),
            Self::Operation { number, step } => {
                (Site::Operation(number, step), Client, Notable, &[])
            }
            Self::WillLoseReply(beside) => (Near(beside), Fault, Notable, &[]),
            Self::Client(ClientEvent::Lost(ref leg, _)) => {
                (leg.server().map_or(Cluster, Near), Fault, Notable, &[])
            }
            // A search repeats these for as long as the link is cut.
            Self::Client(
                ClientEvent::ConnectsInVain { server, .. }
                | ClientEvent::Finds {
                    finding: ClientFinding::Unreachable(server),
                    ..
                },
            ) => (Near(server), Client, Routine, &[]),
            // Every other finding comes with a step of its operation.
            Self::Client(ClientEvent::Finds { .. }) => (Cluster, Client, Silent, &[]),

            Self::Crashed(node) | Self::Restarted(node) | Self::Wiped(node) | Self::Added(node) => {
                (Node(node), Fault, Notable, &[Role, Standing, Log])
            }
            Self::Paused(node) | Self::Resumed(node) => {
                (Node(node), Fault, Notable, &[Role, Standing])
            }
            Self::Node { node, .. } | Self::DiskGoesOn(node) => {
                (Node(node), Fault, Notable, &[Standing])
            }
            Self::Clock { node, .. } => (Node(node), Fault, Notable, &[]),
            Self::Isolated(node) => (Near(node), Fault, Notable, &[Standing]),
            Self::LinkCut(from, to)
            | Self::LinkHealed(from, to)
            | Self::Intermittent(from, to, _)
            | Self::Link { from, to, .. } => (Link(from, to), Fault, Notable, &[Standing]),
            Self::Network(_)
            | Self::Partitioned(_)
            | Self::AllHealed
            | Self::ChaosBegan
            | Self::ChaosEnded => (Cluster, Fault, Notable, &[Standing]),
            Self::Reads(_) | Self::LoadStopped | Self::ManualTimeouts(_) | Self::AutoRetry(_) => {
                (Cluster, Fault, Notable, &[])
            }
        };

        EventFacts {
            site,
            kind,
            importance,
            may_change,
        }
    }
}

impl EventFacts {
    pub fn may_change(self, aspect: Aspect) -> bool {
        self.may_change.contains(&aspect)
    }
}

impl Site {
    /// The node under which the event log lists the happening.
    pub const fn node(self) -> Option<NodeId> {
        match self {
            Self::Node(node) | Self::Near(node) | Self::Flight(node, _) | Self::Link(node, _) => {
                Some(node)
            }
            Self::Operation(_, step) => step.node(),
            Self::Cluster => None,
        }
    }

    /// The nodes that the happening affects; none if it affects the whole cluster.
    pub fn nodes(self) -> NodeSet {
        match self {
            Self::Link(from, to) => NodeSet::from_iter([from, to]),
            Self::Flight(_, to) => to.into(),
            _ => self.node().into_iter().collect(),
        }
    }
}

const fn message_kind(head: &MessageHead) -> EventKind {
    match head.says {
        MessageSummary::RequestVote { .. }
        | MessageSummary::RequestVoteReply { .. }
        | MessageSummary::PreVote { .. }
        | MessageSummary::PreVoteReply { .. }
        | MessageSummary::TimeoutNow => EventKind::Election,
        MessageSummary::AppendEntries { .. }
        | MessageSummary::AppendEntriesReply(_)
        | MessageSummary::InstallSnapshot { .. }
        | MessageSummary::InstallSnapshotReply { .. } => EventKind::Replication,
        MessageSummary::ReadIndex | MessageSummary::ReadIndexReply(_) => EventKind::Client,
    }
}

const fn of_rule(rule: &Rule) -> (EventKind, &'static [Aspect]) {
    use Aspect::{Log, Role, Standing};
    use EventKind::{Client, Election, Replication};

    match rule {
        Rule::HigherTerm { .. }
        | Rule::StartElection { .. }
        | Rule::BecomeLeader { .. }
        | Rule::YieldToLeader { .. }
        | Rule::StepDown { .. }
        | Rule::QuorumLost { .. }
        | Rule::LeaderRemoved { .. } => (Election, &[Role, Standing]),
        Rule::StartPreVote { .. }
        | Rule::GrantPreVote { .. }
        | Rule::RefusePreVote { .. }
        | Rule::CountPreVote { .. }
        | Rule::StartTransfer { .. }
        | Rule::SendTimeoutNow { .. }
        | Rule::TakeOver { .. }
        | Rule::AbortTransfer { .. }
        | Rule::GrantVote { .. }
        | Rule::RefuseVote { .. }
        | Rule::CountVote { .. }
        | Rule::VoteDenied { .. } => (Election, &[Role]),
        Rule::TransferUnderWay { .. }
        | Rule::ReadConfirmed { .. }
        | Rule::LeaseRead { .. }
        | Rule::LeaseMissing { .. }
        | Rule::ReadWaitsForOwnTerm { .. }
        | Rule::ForwardRead { .. }
        | Rule::NotLeader { .. } => (Client, &[Role]),
        Rule::UseConfiguration { .. } | Rule::RevertConfiguration { .. } => {
            (Replication, &[Role, Standing])
        }
        Rule::InstallSnapshot { .. } => (Replication, &[Role, Standing, Log]),
        Rule::CompactLog { .. } | Rule::KeepLog { .. } => (Replication, &[Role, Log]),
        _ => (Replication, &[Role]),
    }
}
