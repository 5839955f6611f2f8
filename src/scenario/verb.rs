//! The verbs of scenario steps: their arguments, the nodes they name, their actions and their words. `format/verbs.rs`
//! reads and writes them.

use std::fmt;

use crate::catalogue::{Lang, say};
use crate::kv::{ClientId, Operation};
use crate::obstacle::Obstacle;
use crate::raft::{MembershipChange, NodeId, Span, Time};
use crate::sim::{
    Action, Activity, ClockRate, Heal, LoadConfig, NetworkChange, NodeChange, ReadFrom, Server,
    World,
};
use crate::words::EventLine;

use super::resolve::{filter, fitting, links, one, runs, several};
use super::script::{Expectation, InFlight, Links, NodeSelector, Selector};

/// An act of a script or a user. It names nodes by words such as "leader", which become nodes when the step is taken.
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
}

/// The part of a verb that names nodes.
pub(crate) enum Target<'v> {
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
    pub(crate) const fn target(&mut self) -> Target<'_> {
        match self {
            Self::Crash(nodes)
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
            | Self::Add(node)
            | Self::AddLearner(node)
            | Self::Remove(node)
            | Self::Operation {
                node: Some(node), ..
            } => Target::Node(node),
            Self::Partition(groups) => Target::Groups(groups),
            Self::Cut(links) | Self::Heal(Some(links)) | Self::Link { links, .. } => {
                Target::Links(links)
            }
            Self::Drop(filter)
            | Self::Deliver(filter)
            | Self::Duplicate(filter)
            | Self::Delay(filter, _) => Target::Messages(filter),
            Self::Operation { node: None, .. }
            | Self::Heal(None)
            | Self::Network(_)
            | Self::Reads(_)
            | Self::Load(_)
            | Self::Chaos { .. }
            | Self::Stop(_)
            | Self::Expect(_) => Target::Nobody,
        }
    }

    /// Returns the actions for the world as it is now.
    ///
    /// # Errors
    /// A word such as "leader" selects no node.
    pub(crate) fn actions(&self, world: &World) -> Result<Vec<Action>, Obstacle> {
        let each = |nodes: &Selector, fits: fn(&Server) -> bool, act: fn(NodeId) -> Action| {
            Ok(fitting(nodes, world, fits)?.iter().map(act).collect())
        };
        let one = |node: &NodeSelector| one(*node, world);
        let action = match self {
            Self::Crash(nodes) => return each(nodes, Server::is_up, Action::Crash),
            Self::Restart(nodes) => return each(nodes, |s| !s.is_up(), Action::Restart),
            Self::Pause(nodes) => return each(nodes, runs, Action::Pause),
            Self::Resume(nodes) => return each(nodes, Server::is_paused, Action::Resume),
            Self::Wipe(nodes) => return each(nodes, |s| !s.is_up(), Action::Wipe),
            Self::Timeout(nodes) => {
                return each(nodes, |s| runs(s) && !s.is_leader(), Action::Timeout);
            }
            Self::Snapshot(nodes) => return each(nodes, Server::can_snapshot, Action::Snapshot),
            Self::Isolate(nodes) => return each(nodes, |_| true, Action::Isolate),
            Self::Clock { nodes, rate } => {
                let clock = |node| Action::Clock { node, rate: *rate };
                return Ok(several(nodes, world)?.iter().map(clock).collect());
            }
            Self::Node { nodes, change } => {
                let change = |node| Action::Node {
                    node,
                    change: *change,
                };
                return Ok(several(nodes, world)?.iter().map(change).collect());
            }
            Self::Ask { leader, change } => {
                let leader = one(leader)?;
                let ask = |action| match action {
                    Action::ChangeMembers(change) => Action::ChangeMembersOf { leader, change },
                    other => other,
                };
                return Ok(change.actions(world)?.into_iter().map(ask).collect());
            }
            Self::Expect(_) => return Ok(Vec::new()),
            Self::Operation {
                client,
                operation,
                node,
            } => Action::Client {
                client: *client,
                operation: operation.clone(),
                node: node.as_ref().map(one).transpose()?,
            },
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
            Self::Heal(None) => Action::Heal(Heal::All),
            Self::Heal(Some(healed)) => Action::Heal(Heal::Links(links(healed, world)?)),
            Self::Drop(in_flight) => Action::Drop(filter(in_flight, world)?),
            Self::Deliver(in_flight) => Action::Deliver(filter(in_flight, world)?),
            Self::Duplicate(in_flight) => Action::Duplicate(filter(in_flight, world)?),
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
            Self::Stop(course) => Action::Stop(*course),
        };
        Ok(vec![action])
    }
}

impl Verb {
    /// A few words in that language: `crash S1`, `put x=1`.
    pub fn text(&self, lang: Lang) -> String {
        match self {
            Self::Operation { operation, .. } => operation.to_string(),
            Self::Crash(nodes) => say!(
                lang,
                "crash {nodes}",
                "hacer caer {nodes}",
                "derrubar {nodes}"
            ),
            Self::Restart(nodes) => say!(
                lang,
                "restart {nodes}",
                "reiniciar {nodes}",
                "reiniciar {nodes}"
            ),
            Self::Pause(nodes) => say!(lang, "pause {nodes}", "pausar {nodes}", "pausar {nodes}"),
            Self::Resume(nodes) => say!(
                lang,
                "resume {nodes}",
                "reanudar {nodes}",
                "retomar {nodes}"
            ),
            Self::Wipe(nodes) => say!(
                lang,
                "wipe {nodes}",
                "borrar el disco de {nodes}",
                "apagar o disco de {nodes}"
            ),
            Self::Timeout(nodes) => {
                say!(
                    lang,
                    "time out {nodes}",
                    "hacer vencer el plazo de {nodes}",
                    "esgotar o prazo de {nodes}"
                )
            }
            Self::Transfer(to) => {
                say!(
                    lang,
                    "transfer to {to}",
                    "ceder el liderazgo a {to}",
                    "ceder a liderança a {to}"
                )
            }
            Self::Add(node) => say!(lang, "add {node}", "añadir {node}", "adicionar {node}"),
            Self::AddLearner(node) => {
                say!(
                    lang,
                    "add {node} as a learner",
                    "añadir {node} como aprendiz",
                    "adicionar {node} como aprendiz"
                )
            }
            Self::Remove(node) => say!(lang, "remove {node}", "quitar {node}", "remover {node}"),
            Self::Members(voters) => say!(
                lang,
                "members {voters}",
                "miembros {voters}",
                "membros {voters}"
            ),
            Self::Ask { leader, change } => {
                let change = change.text(lang);
                say!(
                    lang,
                    "{change} by {leader}",
                    "{change} por {leader}",
                    "{change} por {leader}"
                )
            }
            Self::Snapshot(nodes) => {
                say!(
                    lang,
                    "snapshot on {nodes}",
                    "instantánea en {nodes}",
                    "instantâneo em {nodes}"
                )
            }
            Self::Partition(groups) => {
                let groups: Vec<_> = groups.iter().map(ToString::to_string).collect();
                let groups = groups.join(" | ");
                say!(
                    lang,
                    "partition {groups}",
                    "particionar {groups}",
                    "particionar {groups}"
                )
            }
            Self::Cut(links) => say!(lang, "cut {links}", "cortar {links}", "cortar {links}"),
            Self::Isolate(nodes) => {
                say!(lang, "isolate {nodes}", "aislar {nodes}", "isolar {nodes}")
            }
            Self::Heal(None) => say!(lang, "heal", "reparar", "reparar"),
            Self::Heal(Some(links)) => {
                say!(lang, "heal {links}", "reparar {links}", "reparar {links}")
            }
            Self::Drop(messages) => {
                let messages = messages.text(lang);
                say!(
                    lang,
                    "drop {messages}",
                    "descartar {messages}",
                    "descartar {messages}"
                )
            }
            Self::Deliver(messages) => {
                let messages = messages.text(lang);
                say!(
                    lang,
                    "deliver {messages}",
                    "entregar {messages}",
                    "entregar {messages}"
                )
            }
            Self::Duplicate(messages) => {
                let messages = messages.text(lang);
                say!(
                    lang,
                    "duplicate {messages}",
                    "duplicar {messages}",
                    "duplicar {messages}"
                )
            }
            Self::Delay(messages, by) => {
                let messages = messages.text(lang);
                say!(
                    lang,
                    "delay {messages} by {by}",
                    "retrasar {messages} {by}",
                    "atrasar {messages} em {by}"
                )
            }
            Self::Link {
                links,
                change: Some(_),
            } => say!(
                lang,
                "conditions of {links}",
                "condiciones de {links}",
                "condições de {links}"
            ),
            Self::Link { links, .. } => {
                say!(
                    lang,
                    "{links} as the network",
                    "{links} como la red",
                    "{links} como a rede"
                )
            }
            Self::Network(_) => say!(lang, "change the network", "cambiar la red", "mudar a rede"),
            Self::Node {
                nodes,
                change: Some(change),
            } => match change.disk_hangs {
                Some(true) => {
                    say!(
                        lang,
                        "disk of {nodes} hangs",
                        "el disco de {nodes} se cuelga",
                        "o disco de {nodes} trava"
                    )
                }
                Some(false) => {
                    say!(
                        lang,
                        "disk of {nodes} works again",
                        "el disco de {nodes} vuelve a funcionar",
                        "o disco de {nodes} volta a funcionar"
                    )
                }
                None => say!(
                    lang,
                    "settings of {nodes}",
                    "ajustes de {nodes}",
                    "ajustes de {nodes}"
                ),
            },
            Self::Node { nodes, .. } => {
                say!(
                    lang,
                    "{nodes} as the cluster",
                    "{nodes} como el clúster",
                    "{nodes} como o cluster"
                )
            }
            Self::Reads(_) => {
                say!(
                    lang,
                    "change where reads go",
                    "cambiar adónde van las lecturas",
                    "mudar para onde vão as leituras"
                )
            }
            Self::Clock { nodes, rate } => {
                say!(
                    lang,
                    "clock of {nodes} at {rate}",
                    "reloj de {nodes} a {rate}",
                    "relógio de {nodes} a {rate}"
                )
            }
            Self::Load(_) => say!(lang, "load", "carga", "carga"),
            Self::Chaos { .. } => say!(lang, "chaos", "caos", "caos"),
            Self::Stop(Activity::Load) => {
                say!(lang, "stop the load", "detener la carga", "parar a carga")
            }
            Self::Stop(Activity::Chaos) => {
                say!(lang, "stop the chaos", "detener el caos", "parar o caos")
            }
            Self::Expect(_) => say!(lang, "expect", "esperar", "esperar"),
        }
    }
}

impl EventLine {
    /// The line of the event log for a step.
    pub fn of_act(verb: &Verb) -> Self {
        Self::of_texts(|lang| verb.text(lang))
    }
}

impl fmt::Display for Verb {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text(Lang::English))
    }
}
