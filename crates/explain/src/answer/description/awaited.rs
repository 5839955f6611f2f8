//! Tells, for each server that a candidate or a leader waits for, what became of the request or the reply.

use flotilla_raft::{LogIndex, NodeId, NodeSet};
use flotilla_simulator::sim::{LossCause, Probability, World};

use super::Description;
use crate::facts::{AwaitedReply, Whereabouts};
use crate::observed::{ObservedRun, is_slow, is_slow_link};
use crate::wording::{Awaited, InWords, LinkDirection, OnLinks, Reason, Several};

impl Description<'_> {
    /// Says nothing about a recorded run, which does not show where its messages are.
    pub(super) fn say_awaited(&mut self, asker: NodeId, servers: NodeSet, index: LogIndex) {
        let run = self.run;
        if self.simulated().is_none() {
            return;
        }
        for (messages, place) in awaited(asker, servers, index, run) {
            self.say(sentence(messages, place));
            self.say_each(faults_behind(messages, place, run.world));
        }
    }
}

/// Tells only where the messages are, for an answer that has already named the faults.
pub(crate) fn whereabouts(
    asker: NodeId,
    servers: NodeSet,
    index: LogIndex,
    run: ObservedRun<'_>,
) -> impl Iterator<Item = Reason> {
    awaited(asker, servers, index, run).map(|(messages, place)| sentence(messages, place))
}

/// Joins the messages that are in the same place. `index` is 0 for a candidate, and for a read.
fn awaited(
    asker: NodeId,
    servers: NodeSet,
    index: LogIndex,
    run: ObservedRun<'_>,
) -> impl Iterator<Item = (Awaited, Whereabouts)> {
    let groups = grouped(servers, |other| AwaitedReply::of(asker, other, index, run));
    groups.map(move |(reply, others)| {
        let messages = Awaited {
            asker,
            others: Several(others),
            is_reply: reply.is_reply,
        };
        (messages, reply.whereabouts)
    })
}

const fn sentence(messages: Awaited, place: Whereabouts) -> Reason {
    match place {
        Whereabouts::NeverSent => Reason::NotAskedYet(messages.asker, messages.others),
        Whereabouts::WaitsForDisk => Reason::WaitForDisk(messages),
        Whereabouts::InFlight => Reason::AreInFlight(messages),
        Whereabouts::WaitsAtPaused => Reason::WaitAtPaused(messages),
        Whereabouts::Lost(LossCause::Loss | LossCause::Unsent) => Reason::WereLost(messages),
        Whereabouts::Lost(LossCause::Cut) => Reason::MetCut(messages),
        Whereabouts::Lost(LossCause::Down) => Reason::MetCrash(messages),
        Whereabouts::Lost(LossCause::Dropped) => Reason::WereDropped(messages),
        Whereabouts::Arrived => Reason::GotNoUsefulReply(messages),
    }
}

/// The present faults of the disk or the link at which these messages are.
fn faults_behind(messages: Awaited, whereabouts: Whereabouts, world: &World) -> Vec<Reason> {
    let Awaited {
        asker,
        others: Several(others),
        is_reply,
    } = messages;
    let (senders, receivers) = if is_reply {
        (others, asker.into())
    } else {
        (asker.into(), others)
    };
    let link = |other| {
        if is_reply {
            world.link(other, asker)
        } else {
            world.link(asker, other)
        }
    };
    let links = |others| OnLinks {
        server: asker,
        others: Several(others),
        direction: if is_reply {
            LinkDirection::Incoming
        } else {
            LinkDirection::Outgoing
        },
    };

    match whereabouts {
        Whereabouts::WaitsForDisk => slow_disks(senders, world),
        Whereabouts::WaitsAtPaused => vec![Reason::ArePaused(Several(receivers))],
        Whereabouts::InFlight => {
            let slow = grouped(others, |other| {
                Some(link(other).latency).filter(|&latency| is_slow_link(latency, world))
            });
            slow.map(|(latency, others)| Reason::LinksAreSlow(links(others), latency))
                .collect()
        }
        Whereabouts::Lost(LossCause::Loss) => {
            let lossy = grouped(others, |other| {
                Some(link(other).loss).filter(|&loss| loss != Probability::NEVER)
            });
            lossy
                .map(|(loss, others)| Reason::LinksAreLossy(links(others), InWords(loss)))
                .collect()
        }
        Whereabouts::NeverSent | Whereabouts::Lost(_) | Whereabouts::Arrived => Vec::new(),
    }
}

fn slow_disks(servers: NodeSet, world: &World) -> Vec<Reason> {
    let disks = grouped(servers, |id| {
        let server = world.server(id)?;
        let sync = world.disk_of(server).sync;
        if server.disk_hangs() {
            return Some(None);
        }
        is_slow(sync, world).then_some(Some(sync))
    });
    let reasons = disks.map(|(sync, servers)| match sync {
        Some(sync) => Reason::DisksAreSlow(Several(servers), sync),
        None => Reason::DisksHang(Several(servers)),
    });
    reasons.collect()
}

/// Each value once, with all servers that have it.
pub(super) fn grouped<T: PartialEq>(
    servers: NodeSet,
    value_of: impl Fn(NodeId) -> Option<T>,
) -> std::vec::IntoIter<(T, NodeSet)> {
    let mut groups: Vec<(T, NodeSet)> = Vec::new();
    for (value, id) in servers.iter().filter_map(|id| Some((value_of(id)?, id))) {
        match groups.iter_mut().find(|(known, _)| *known == value) {
            Some((_, group)) => _ = group.insert(id),
            None => groups.push((value, id.into())),
        }
    }
    groups.into_iter()
}
