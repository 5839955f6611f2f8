//! The verbs of scenario steps: their arguments, the nodes they name, their actions and their words. `format/verbs.rs`
//! reads and writes them.

use std::fmt;

use flotilla_raft::{MembershipChange, NodeId, Span, Time};
use flotilla_text::i18n::{Lang, list, say};
use itertools::join;

use super::resolve::{filter, fitting, links, one, several};
use super::script::{Expectation, InFlight, Links, NodeSelector, NodeWord, Selector};
use crate::sim::kv::{ClientId, Operation};
use crate::sim::obstacle::Obstacle;
use crate::sim::{
    Action, Activity, ClockRate, HOLD, Heal, LoadConfig, NetworkChange, NodeChange, ReadFrom,
    Server, World,
};

/// The change that a [`Step`](super::Step) makes to the cluster. It names nodes by words such as "leader", which become
/// nodes when the step is taken.
#[derive(Clone, PartialEq, Debug)]
pub enum Verb {
    Operation {
        client: ClientId,
        operation: Operation,
        /// The client asks this node directly, without the proxy.
        node: Option<NodeSelector>,
    },
    /// Nodes stop and lose their volatile state.
    Crash(Selector),
    /// Nodes that are down start from their disks.
    Restart(Selector),
    /// Nodes stop and lose nothing.
    Pause(Selector),
    Resume(Selector),
    /// Empties the disks of nodes that are down.
    Wipe(Selector),
    /// The nodes' election timers fire now.
    Timeout(Selector),
    /// The leader hands its leadership over to a node.
    Transfer(NodeSelector),
    /// A node becomes a voter of the cluster, after it has caught up as a learner.
    Add(NodeSelector),
    AddLearner(NodeSelector),
    Remove(NodeSelector),
    /// Replaces all voters in one change.
    Members(Selector),
    /// Sends one of the four changes above to a particular node that believes it leads.
    Ask {
        leader: NodeSelector,
        change: Box<Self>,
    },
    /// Nodes take a snapshot, and compact their logs.
    Snapshot(Selector),
    /// Nodes in different groups do not hear each other; a node in no group is alone.
    Partition(Vec<Selector>),
    Cut(Links),
    /// Cuts all links of the nodes.
    Isolate(Selector),
    /// `None` heals all links.
    Heal(Option<Links>),
    Drop(InFlight),
    /// Messages in flight arrive now, in the order they were sent.
    Deliver(InFlight),
    /// Copies of messages in flight leave their senders now.
    Duplicate(InFlight),
    Delay(InFlight, Span),
    /// Affects only messages that are sent later.
    Network(NetworkChange),
    /// Gives links their own conditions.
    Link {
        links: Links,
        /// `None` restores the conditions of the network.
        change: Option<NetworkChange>,
    },
    /// Gives nodes their own settings.
    Node {
        nodes: Selector,
        /// `None` restores the settings of the cluster.
        change: Option<NodeChange>,
    },
    /// Changes where the proxy sends reads.
    Reads(ReadFrom),
    Clock {
        nodes: Selector,
        rate: ClockRate,
    },
    /// Clients send random operations at a rate.
    Load(LoadConfig),
    /// Random faults, which are all healed at `until`.
    Chaos {
        until: Time,
        /// `None` uses the seed of the run.
        seed: Option<u64>,
    },
    Stop(Activity),
    Expect(Expectation),
    /// A crash that also loses the messages which the nodes have sent in this instant.
    Unplug(Selector),
    /// An operation with a client of its own. Without a node, it goes to the leader, or waits for one.
    Request {
        operation: Operation,
        node: Option<NodeSelector>,
    },
    /// Sends the open write with this number to the leader, in the same session.
    Retry(u64),
    AutoRetry(bool),
    /// `true` keeps all servers from starting an election by themselves.
    ManualTimeouts(bool),
    /// Messages in flight wait until a step delivers them.
    Hold(InFlight),
    /// The client beside a server sends an operation.
    RequestBeside {
        beside: NodeSelector,
        operation: Operation,
    },
    /// The network loses the next result on its way to the client beside this server. Refusals pass.
    LoseReply(NodeSelector),
    /// Places a client beside this server, unless one stands there. That is no event.
    PlaceClient(NodeSelector),
    /// Gives the running election timeout another length: on the server's clock, and from its last reset.
    Timer {
        node: NodeSelector,
        lasts: Span,
    },
    /// Links go down now, and are up for the second half of each period, until they are cut or healed.
    Intermittent {
        links: Links,
        period: Span,
    },
}

/// The part of a verb that names nodes.
pub enum Target<'v> {
    Nodes(&'v mut Selector),
    Node(&'v mut NodeSelector),
    Groups(&'v mut Vec<Selector>),
    Links(&'v mut Links),
    Messages(&'v mut InFlight),
    /// The verb names no nodes, or only in an expectation.
    Nobody,
}

impl Verb {
    /// The part that names nodes, for code that treats all verbs alike.
    pub const fn target(&mut self) -> Target<'_> {
        match self {
            Self::Crash(nodes)
            | Self::Unplug(nodes)
            | Self::Restart(nodes)
            | Self::Pause(nodes)
            | Self::Resume(nodes)
            | Self::Wipe(nodes)
            | Self::Timeout(nodes)
            | Self::Members(nodes)
            | Self::Snapshot(nodes)
            | Self::Isolate(nodes)
            | Self::Clock { nodes, .. }
            | Self::Node { nodes, .. } => Target::Nodes(nodes),
            Self::Ask { change, .. } => change.target(),
            Self::Transfer(node)
            | Self::RequestBeside { beside: node, .. }
            | Self::LoseReply(node)
            | Self::PlaceClient(node)
            | Self::Timer { node, .. }
            | Self::Add(node)
            | Self::AddLearner(node)
            | Self::Remove(node)
            | Self::Request {
                node: Some(node), ..
            }
            | Self::Operation {
                node: Some(node), ..
            } => Target::Node(node),
            Self::Partition(groups) => Target::Groups(groups),
            Self::Cut(links)
            | Self::Intermittent { links, .. }
            | Self::Heal(Some(links))
            | Self::Link { links, .. } => Target::Links(links),
            Self::Drop(filter)
            | Self::Deliver(filter)
            | Self::Duplicate(filter)
            | Self::Hold(filter)
            | Self::Delay(filter, _) => Target::Messages(filter),
            Self::Operation { node: None, .. }
            | Self::Request { node: None, .. }
            | Self::Retry(_)
            | Self::AutoRetry(_)
            | Self::ManualTimeouts(_)
            | Self::Heal(None)
            | Self::Network(_)
            | Self::Reads(_)
            | Self::Load(_)
            | Self::Chaos { .. }
            | Self::Stop(_)
            | Self::Expect(_) => Target::Nobody,
        }
    }

    /// Each word for a single server, such as `S1` or `leader`. Those of an expectation are not among them.
    pub fn servers_mut(&mut self) -> Vec<&mut NodeSelector> {
        if let Self::Ask { leader, change } = self {
            let mut servers = change.servers_mut();
            servers.push(leader);
            return servers;
        }

        let selectors = match self.target() {
            Target::Node(node) => return vec![node],
            Target::Nodes(nodes) => vec![nodes],
            Target::Groups(groups) => groups.iter_mut().collect(),
            Target::Links(Links::Direction { from, to } | Links::Between(from, to)) => {
                vec![from, to]
            }
            Target::Messages(filter) => filter.from.iter_mut().chain(&mut filter.to).collect(),
            Target::Nobody => Vec::new(),
        };
        let selectors = selectors.into_iter();
        selectors.flat_map(Selector::servers_mut).collect()
    }

    /// The membership change that the step makes, whichever server it asks for that.
    pub fn membership_change(&self) -> Option<&Self> {
        match self {
            Self::Ask { change, .. } => Some(change),
            Self::Add(_) | Self::AddLearner(_) | Self::Remove(_) | Self::Members(_) => Some(self),
            _ => None,
        }
    }

    /// `true` for a step at one of the lab's clients.
    pub const fn is_client_step(&self) -> bool {
        matches!(
            self,
            Self::RequestBeside { .. } | Self::LoseReply(_) | Self::PlaceClient(_)
        )
    }

    pub const fn cuts_network(&self) -> bool {
        matches!(
            self,
            Self::Partition(_) | Self::Cut(_) | Self::Isolate(_) | Self::Intermittent { .. }
        )
    }

    /// `false` for a step that makes no event, and so belongs in no list of actions.
    pub const fn is_action(&self) -> bool {
        !matches!(self, Self::Expect(_) | Self::PlaceClient(_))
    }

    /// The read or write that the step sends, by whichever client.
    pub const fn operation(&self) -> Option<&Operation> {
        match self {
            Self::Operation { operation, .. }
            | Self::Request { operation, .. }
            | Self::RequestBeside { operation, .. } => Some(operation),
            _ => None,
        }
    }

    /// Returns the actions for the world as it is now.
    ///
    /// # Errors
    /// A word such as "leader" selects no node.
    pub fn actions(&self, world: &World) -> Result<Vec<Action>, Obstacle> {
        let each = |nodes: &Selector, fits: fn(&Server) -> bool, act: fn(NodeId) -> Action| {
            Ok(fitting(nodes, world, fits)?.iter().map(act).collect())
        };
        let one = |node: &NodeSelector| one(*node, world);

        let action = match self {
            // These verbs can become any number of actions.
            Self::Crash(nodes) => return each(nodes, Server::is_up, Action::Crash),
            Self::Unplug(nodes) => return each(nodes, Server::is_up, Action::Unplug),
            Self::Restart(nodes) => return each(nodes, |s| !s.is_up(), Action::Restart),
            Self::Pause(nodes) => return each(nodes, Server::is_running, Action::Pause),
            Self::Resume(nodes) => return each(nodes, Server::is_paused, Action::Resume),
            Self::Wipe(nodes) => return each(nodes, |s| !s.is_up(), Action::Wipe),
            Self::Timeout(nodes) => {
                return each(nodes, |s| s.is_running() && !s.is_leader(), Action::Timeout);
            }
            Self::Snapshot(nodes) => return each(nodes, Server::can_snapshot, Action::Snapshot),
            Self::Isolate(nodes) => return each(nodes, |_| true, Action::Isolate),
            Self::Clock { nodes, rate } => {
                let nodes = several(nodes, world)?;
                let actions = nodes.iter().map(|node| Action::Clock { node, rate: *rate });
                return Ok(actions.collect());
            }
            Self::Node { nodes, change } => {
                let nodes = several(nodes, world)?;
                let actions = nodes.iter().map(|node| Action::Node {
                    node,
                    change: *change,
                });
                return Ok(actions.collect());
            }
            Self::Ask { leader, change } => {
                let leader = one(leader)?;
                let mut actions = change.actions(world)?;
                for action in &mut actions {
                    if let Action::ChangeMembers(change) = *action {
                        *action = Action::ChangeMembersOf { leader, change };
                    }
                }
                return Ok(actions);
            }
            Self::Expect(_) => return Ok(Vec::new()),

            // Each other verb becomes one action.
            Self::Operation {
                client,
                operation,
                node,
            } => Action::Client {
                client: *client,
                operation: operation.clone(),
                node: node.as_ref().map(one).transpose()?,
            },
            Self::Request { operation, node } => Action::Request {
                operation: operation.clone(),
                node: node.as_ref().map(one).transpose()?,
            },
            Self::RequestBeside { beside, operation } => Action::RequestBeside {
                beside: one(beside)?,
                operation: operation.clone(),
            },
            Self::LoseReply(beside) => Action::LoseReply(one(beside)?),
            Self::PlaceClient(beside) => Action::PlaceClient(one(beside)?),
            Self::Timer { node, lasts } => Action::Timer {
                node: one(node)?,
                lasts: *lasts,
            },
            Self::Retry(number) => Action::Retry(*number),
            Self::AutoRetry(is_on) => Action::AutoRetry(*is_on),
            Self::ManualTimeouts(is_on) => Action::ManualTimeouts(*is_on),
            Self::Transfer(to) => Action::Transfer(one(to)?),
            Self::Add(node) => Action::ChangeMembers(MembershipChange::AddVoter(one(node)?)),
            Self::AddLearner(node) => {
                Action::ChangeMembers(MembershipChange::AddLearner(one(node)?))
            }
            Self::Remove(node) => Action::ChangeMembers(MembershipChange::Remove(one(node)?)),
            Self::Members(voters) => {
                Action::ChangeMembers(MembershipChange::Members(several(voters, world)?))
            }
            Self::Partition(groups) => {
                let groups = groups.iter().map(|group| several(group, world));
                Action::Partition(groups.collect::<Result<_, _>>()?)
            }
            Self::Cut(cut) => Action::Cut(links(cut, world)?),
            Self::Intermittent {
                links: those,
                period,
            } => Action::Intermittent {
                links: links(those, world)?,
                period: *period,
            },
            Self::Heal(None) => Action::Heal(Heal::All),
            Self::Heal(Some(healed)) => Action::Heal(Heal::Links(links(healed, world)?)),
            Self::Drop(in_flight) => Action::Drop(filter(in_flight, world)?),
            Self::Deliver(in_flight) => Action::Deliver(filter(in_flight, world)?),
            Self::Duplicate(in_flight) => Action::Duplicate(filter(in_flight, world)?),
            Self::Hold(in_flight) => Action::Delay(filter(in_flight, world)?, HOLD),
            Self::Delay(in_flight, by) => Action::Delay(filter(in_flight, world)?, *by),
            Self::Link {
                links: those,
                change,
            } => Action::Link {
                links: links(those, world)?,
                change: *change,
            },
            Self::Network(change) => Action::Network(*change),
            Self::Reads(from) => Action::Reads(*from),
            Self::Load(load) => Action::Load(*load),
            Self::Chaos { until, seed } => Action::Chaos {
                until: *until,
                seed: *seed,
            },
            Self::Stop(activity) => Action::Stop(*activity),
        };
        Ok(vec![action])
    }
}

impl Verb {
    /// A label in that language: `crash S1`, `write x=1`.
    pub fn text(&self, lang: Lang) -> String {
        let names = |nodes: &Selector| list(&nodes.0, lang);
        match self {
            Self::Operation { operation, .. }
            | Self::Request { operation, .. }
            | Self::RequestBeside { operation, .. } => operation.text(lang),
            Self::LoseReply(_) => say!(lang, "lose the next reply"),
            Self::PlaceClient(server) => say!(lang, "place a client beside {server}", server),
            Self::Retry(_) => say!(lang, "retry a write"),
            Self::AutoRetry(true) => say!(lang, "retry automatically"),
            Self::AutoRetry(false) => say!(lang, "retry by hand"),
            Self::ManualTimeouts(true) => say!(lang, "timeouts by hand"),
            Self::ManualTimeouts(false) => say!(lang, "automatic timeouts"),
            Self::Timer { node, lasts } => say!(
                lang,
                "set the timeout of {server} to {duration}",
                server = node,
                duration = lasts
            ),

            Self::Crash(nodes) | Self::Unplug(nodes) => {
                say!(lang, "crash {servers}", servers = names(nodes))
            }
            Self::Restart(nodes) => say!(lang, "restart {servers}", servers = names(nodes)),
            Self::Pause(nodes) => say!(lang, "pause {servers}", servers = names(nodes)),
            Self::Resume(nodes) => say!(lang, "resume {servers}", servers = names(nodes)),
            Self::Wipe(nodes) => say!(lang, "wipe {servers}", servers = names(nodes)),
            Self::Timeout(nodes) => say!(lang, "time out {servers}", servers = names(nodes)),
            Self::Transfer(to) => say!(lang, "transfer leadership to {server}", server = to),
            Self::Add(node) => say!(lang, "add {server}", server = node),
            Self::AddLearner(node) => say!(lang, "add {server} as a learner", server = node),
            Self::Remove(node) => say!(lang, "remove {server}", server = node),
            Self::Members(voters) => say!(
                lang,
                "change the voters to {servers}",
                servers = names(voters)
            ),
            Self::Ask { leader, change } => say!(
                lang,
                /// `change` is an action, such as "add S4". `leader` is the server that is asked to make it.
                "{change} (sent to {leader})",
                change = change.text(lang),
                leader
            ),
            Self::Snapshot(nodes) => {
                say!(lang, "take a snapshot on {servers}", servers = names(nodes))
            }

            Self::Partition(groups) => {
                say!(lang, "partition {groups}", groups = join(groups, " | "))
            }
            Self::Cut(links) => say!(lang, "cut {links}", links),
            Self::Isolate(nodes) => say!(lang, "isolate {servers}", servers = names(nodes)),
            Self::Intermittent { links, .. } => say!(lang, "make {links} intermittent", links),
            Self::Heal(None) => say!(lang, "heal"),
            Self::Heal(Some(links)) => say!(lang, "heal {links}", links),

            Self::Drop(messages) => say!(
                lang,
                /// Here and after "deliver", "duplicate" and "delay", `messages` is a label such as "AppendEntries to
                /// S2".
                "drop {messages}",
                messages = messages.text(lang)
            ),
            Self::Deliver(messages) => {
                say!(lang, "deliver {messages}", messages = messages.text(lang))
            }
            Self::Duplicate(messages) => {
                say!(lang, "duplicate {messages}", messages = messages.text(lang))
            }
            Self::Hold(messages) => say!(lang, "hold {messages}", messages = messages.text(lang)),
            Self::Delay(messages, by) => say!(
                lang,
                "delay {messages} by {duration}",
                messages = messages.text(lang),
                duration = by
            ),

            Self::Link {
                links: Links::Between(nodes, Selector(others)),
                change,
            } if others[..] == [NodeWord::All] => match change {
                Some(_) => say!(
                    lang,
                    "change the links of {servers}",
                    servers = names(nodes)
                ),
                None => say!(lang, "reset the links of {servers}", servers = names(nodes)),
            },
            Self::Link { links, change } => match change {
                Some(_) => say!(lang, "change the conditions of {links}", links),
                None => say!(lang, "reset the conditions of {links}", links),
            },
            Self::Network(_) => say!(lang, "change the network"),
            Self::Node { nodes, change } => match change.map(|change| change.disk_hangs) {
                Some(Some(true)) => say!(lang, "disk of {servers} hangs", servers = names(nodes)),
                Some(Some(false)) => say!(
                    lang,
                    "disk of {servers} works again",
                    servers = names(nodes)
                ),
                Some(None) => say!(
                    lang,
                    "change the settings of {servers}",
                    servers = names(nodes)
                ),
                None => say!(
                    lang,
                    "reset the settings of {servers}",
                    servers = names(nodes)
                ),
            },
            Self::Reads(_) => say!(lang, "change where reads go"),
            Self::Clock { nodes, rate } => {
                say!(
                    lang,
                    "set the clock rate of {servers} to {rate}",
                    servers = names(nodes),
                    rate
                )
            }

            Self::Load(_) => say!(lang, "load"),
            Self::Chaos { .. } => say!(lang, "random faults"),
            Self::Stop(Activity::Load) => say!(lang, "stop the load"),
            Self::Stop(Activity::Chaos) => say!(lang, "stop the random faults"),
            Self::Expect(_) => say!(lang, "expect"),
        }
    }
}

impl fmt::Display for Verb {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text(Lang::English))
    }
}
