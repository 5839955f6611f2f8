//! Turns the state of a clicked thing into the first sentences of its answer.

mod awaited;
mod elections;
mod entries;
mod messages;
mod operations;
mod servers;

pub(super) use awaited::whereabouts;
pub(super) use elections::{fast_clock_reasons, unrest_reasons};
use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::World;
pub(super) use operations::{awaited_no_op, first_own_entry};

use crate::facts::{PresentFault, without_faults};
use crate::observed::ObservedRun;
use crate::observed::dry_run::in_reach;
use crate::state::{Explanation, Why};
use crate::wording::{InWords, LinkDirection, OnLinks, Reason, Several, TheClient};

pub(crate) trait Describe {
    fn describe(&self, to: &mut Description<'_>);
}

pub(crate) struct Description<'a> {
    run: ObservedRun<'a>,
    /// The sender, if the subject is an operation.
    client: TheClient,
    reasons: Vec<Reason>,
}

impl<'a> Description<'a> {
    pub(crate) fn of(state: &(impl Describe + ?Sized), run: ObservedRun<'a>) -> Vec<Reason> {
        let mut description = Self::new(run);
        state.describe(&mut description);
        description.reasons
    }

    /// Says what keeps the replies of these servers from `asker` now.
    pub(crate) fn of_present_faults(
        asker: NodeId,
        servers: NodeSet,
        run: ObservedRun<'a>,
    ) -> Vec<Reason> {
        let mut description = Self::new(run);
        description.say_present_faults(asker, servers);
        description.reasons
    }

    fn new(run: ObservedRun<'a>) -> Self {
        Self {
            run,
            client: TheClient::default(),
            reasons: Vec::new(),
        }
    }

    fn say(&mut self, reason: Reason) {
        self.reasons.push(reason);
    }

    fn say_each(&mut self, reasons: impl IntoIterator<Item = Reason>) {
        self.reasons.extend(reasons);
    }

    /// `None` for a recorded run, which shows neither its network nor its disks.
    fn simulated(&self) -> Option<&'a World> {
        Some(self.run.world).filter(|world| !world.is_trace())
    }

    /// `true` if the `awaited` voters without any fault can complete this count. The faults of the others then explain nothing.
    fn has_enough_without_faults(&self, asker: NodeId, count: Count, awaited: NodeSet) -> bool {
        self.simulated().is_some_and(|world| {
            let expected = without_faults(asker, world).intersection(awaited.union(asker.into()));
            count.with_nodes(count.nodes().union(expected)).is_quorum()
        })
    }

    /// Says what keeps the replies of these servers from `asker`, unless the answer has said it.
    fn say_present_faults(&mut self, asker: NodeId, servers: NodeSet) {
        let Some(world) = self.simulated() else {
            return;
        };

        for fault in servers
            .iter()
            .filter_map(|id| PresentFault::of(id, asker, world))
        {
            let alike = Several(
                servers
                    .iter()
                    .filter(|&id| PresentFault::of(id, asker, world) == Some(fault))
                    .collect(),
            );
            let links = |direction| OnLinks {
                server: asker,
                others: alike,
                direction,
            };
            let reason = match fault {
                PresentFault::Down => Reason::AreDown(alike),
                PresentFault::Paused => Reason::ArePaused(alike),
                PresentFault::CutOff(LinkDirection::Both) => Reason::AreCutOff(asker, alike),
                PresentFault::CutOff(direction) => Reason::LinksAreCut(links(direction)),
                PresentFault::DiskHangs => Reason::DisksHang(alike),
                PresentFault::SlowDisk(sync) => Reason::DisksAreSlow(alike, sync),
                PresentFault::SlowLink(latency, direction) => {
                    Reason::LinksAreSlow(links(direction), latency)
                }
                PresentFault::LossyLink(loss, direction) => {
                    Reason::LinksAreLossy(links(direction), InWords(loss))
                }
            };
            if !self.reasons.contains(&reason) {
                self.say(reason);
            }
        }
    }

    /// Says what keeps these servers from any reply, however long `asker` waits.
    fn say_barriers(&mut self, asker: NodeId, servers: NodeSet) {
        if let Some(world) = self.simulated() {
            self.say_present_faults(asker, servers.difference(in_reach(world, asker)));
        }
    }

    /// Says nothing if there are no such servers.
    fn say_of(&mut self, servers: NodeSet, reason: impl FnOnce(Several) -> Reason) {
        if !servers.is_empty() {
            self.say(reason(Several(servers)));
        }
    }
}

impl<T: Describe> Describe for Option<T> {
    fn describe(&self, to: &mut Description<'_>) {
        if let Some(state) = self {
            state.describe(to);
        }
    }
}

impl Describe for Why {
    fn describe(&self, to: &mut Description<'_>) {
        self.answer.describe(to);
        if !self.wrong.is_correct() {
            to.say(Reason::WrongRule(InWords(self.wrong)));
        }
    }
}

impl Describe for Explanation {
    fn describe(&self, to: &mut Description<'_>) {
        match self {
            Self::Leader(why) => why.describe(to),
            Self::Node(why) => why.describe(to),
            Self::Entry(why) => why.describe(to),
            Self::Message(why) => why.describe(to),
            Self::Operation(why) => why.describe(to),
            Self::Vote(why) => why.describe(to),
        }
    }
}
