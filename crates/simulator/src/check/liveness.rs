//! Checks at the end of a run that the cluster works, whenever Raft promises it.
//!
//! A clone of the world continues the run. It must serve a new read and a new write. The world itself does not change.

mod promise;
#[cfg(test)]
mod tests;

use flotilla_raft::{LogIndex, Node, NodeId, NodeSet, Rule, Span, Time};
use promise::servers;

use super::detail::Detail;
use super::exemption::LivenessExemption;
use crate::sim::kv::{Operation, SharedCommand};
use crate::sim::obstacle::Obstacle;
use crate::sim::{Action, Happening, Outcome, Server, World};

/// The time that the cluster has to serve each operation, in units of the longest election timeout. It is enough for
/// many split votes, even if the last fault came just before the end.
const PATIENCE_ELECTION_TIMEOUTS: u64 = 100;
/// The name of the client of the new operations, and also their key and value.
const FRESH: &str = "fresh write at the end of the run";

/// Returns the violation, if there is one. `is_safe` is `false` if the run has violated a safety property.
///
/// # Errors
/// The reason why Raft promises nothing for this cluster.
pub(super) fn judge(world: &World, is_safe: bool) -> Result<Option<Detail>, LivenessExemption> {
    let patience = promise::longest_timeout(world) * PATIENCE_ELECTION_TIMEOUTS;
    let mut trial = LivenessProbe::new(world, patience)?;
    // A majority is enough only because it has every committed entry.
    if !is_safe && !promise::is_whole(world) {
        return Err(LivenessExemption::Unsafe);
    }
    let Err(wrong) = trial.run() else {
        return Ok(None);
    };
    // A membership change that was under way may have made the cluster depend on a server that is away.
    promise::working_side(&trial.world)?;
    match trial.disruptive_server() {
        Some(server) => Err(LivenessExemption::Disrupted(server)),
        None => Ok(Some(wrong)),
    }
}

/// Repeats the trial for an explanation. If it fails, returns the clone at its end, and the violation.
pub fn failed_trial(world: &World, observer: &mut dyn FnMut(&World)) -> Option<(World, Detail)> {
    let patience = promise::longest_timeout(world) * PATIENCE_ELECTION_TIMEOUTS;
    let mut trial = LivenessProbe::new(world, patience).ok()?;
    trial.observer = Some(observer);
    let detail = trial.run().err()?;
    Some((trial.world, detail))
}

/// A clone of the world that has to show that it works.
struct LivenessProbe<'a> {
    /// Sees the world after each event.
    observer: Option<&'a mut dyn FnMut(&World)>,
    world: World,
    /// The servers that must work without the others.
    side: NodeSet,
    patience: Span,
    /// The servers from which another one has adopted a term.
    spread_terms: NodeSet,
}

impl LivenessProbe<'_> {
    fn new(world: &World, patience: Span) -> Result<Self, LivenessExemption> {
        Ok(Self {
            observer: None,
            side: promise::working_side(world)?,
            world: world.clone(),
            patience,
            spread_terms: NodeSet::EMPTY,
        })
    }

    /// Continues the run until the side has served a new read and a new write and its members are equal; then crashes
    /// a follower, if the others are a majority, and waits for another write. Each part may take `patience`.
    fn run(&mut self) -> Result<(), Detail> {
        let patience = self.patience;
        let until = self.world.now() + promise::overtime(&self.world) + patience;
        // The read comes first, because it must not depend on a new write. Without a no-op, it does (§8).
        let read = Operation::Get { key: FRESH.into() };
        let mut tasks = [
            (read, Detail::NotRead(patience)),
            (fresh_write(), Detail::NotServed(patience)),
        ];
        if !self.world.config().raft.no_op {
            tasks.reverse();
        }
        for (operation, unserved) in tasks {
            self.serve(operation, until, unserved)?;
        }
        self.settle(until)?;
        let Some(follower) = self.dispensable() else {
            return Ok(());
        };
        let unserved = Detail::NotServedWithout(patience, follower);
        let crash = self.act(Action::Crash(follower));
        crash.map_err(|_| unserved.clone())?;
        self.serve(fresh_write(), self.world.now() + patience, unserved)
    }

    /// The removed server that made the trial fail (dissertation §4.2.3): it has raised the terms of others, and a
    /// second trial succeeds without the servers that do not know of their removal.
    fn disruptive_server(mut self) -> Option<NodeId> {
        let removed = self.side.difference(self.world.configuration().members());
        let unaware: NodeSet = servers(&self.world, removed)
            .filter_map(Server::node)
            .filter(|node| node.configuration().is_voter(node.id()))
            .map(Node::id)
            .collect();
        let disruptive = unaware.intersection(self.spread_terms).iter().next()?;

        for id in unaware.iter() {
            self.act(Action::Crash(id)).ok()?;
        }
        Self::new(&self.world, self.patience).ok()?.run().ok()?;
        Some(disruptive)
    }

    /// Without a no-op, each new leader needs a write before it can commit, read or change the members (§8).
    fn step(&mut self) {
        if self.world.step() {
            self.report();
        }
        if self.world.config().raft.no_op {
            return;
        }

        let has_elected =
            self.world.happenings().iter().any(|happening| {
                matches!(happening, Happening::Rule(_, Rule::BecomeLeader { .. }))
            });
        if has_elected && let Some(node) = self.leader() {
            let leader = node.id();
            let term = node.current_term();
            let write = Action::Client {
                client: self.world.client_named(&format!("{FRESH}, term {term}")),
                operation: fresh_write(),
                node: Some(leader),
            };
            // Without this write, the caller runs out of patience and reports that.
            let _ = self.act(write);
        }
    }

    fn act(&mut self, action: Action) -> Result<(), Obstacle> {
        self.world.act(action)?;
        self.report();
        Ok(())
    }

    fn report(&mut self) {
        for happening in self.world.happenings() {
            if let Happening::Rule(_, Rule::HigherTerm { from, .. }) = *happening {
                self.spread_terms.insert(from);
            }
        }
        if let Some(observer) = &mut self.observer {
            observer(&self.world);
        }
    }

    fn is_over(&mut self, until: Time) -> bool {
        self.world.next_time().is_none_or(|next| next > until)
    }

    /// The side's leader with the highest term.
    fn leader(&self) -> Option<&Node<SharedCommand>> {
        let nodes = servers(&self.world, self.side).filter_map(Server::node);
        let leaders = nodes.filter(|node| node.is_leader());
        leaders.max_by_key(|node| node.current_term())
    }

    /// Continues the run until a leader has served the operation. A new leader gets it again.
    fn serve(&mut self, operation: Operation, until: Time, unserved: Detail) -> Result<(), Detail> {
        let client = self.world.client_named(FRESH);
        let began = self.world.now();
        let mut asked = None;
        loop {
            let is_over = self.is_over(until);
            let record = asked.and_then(|place| self.world.operations().get(place));
            match record.map(|record| &record.outcome) {
                Some(Outcome::Ok(_)) => return Ok(()),
                Some(_) if is_over => return Err(unserved),
                None if is_over => return Err(Detail::NobodyLed(until.since(began))),
                Some(Outcome::Pending) => {}
                // The client has not asked yet, or its server has lost the leadership.
                _ => {
                    if let Some(leader) = self.leader().map(Node::id) {
                        asked = Some(self.world.operations().len());
                        let ask = Action::Client {
                            client,
                            operation: operation.clone(),
                            node: Some(leader),
                        };
                        self.act(ask).map_err(|_| unserved.clone())?;
                    }
                }
            }
            self.step();
        }
    }

    /// Continues the run until the members are equal. Each waiting change that ends renews the patience, because a
    /// leader may take long to give up one after another.
    fn settle(&mut self, mut until: Time) -> Result<(), Detail> {
        let mut fewest = None;
        while let Some(unsettled) = self.unsettled() {
            let waiting = self.leader().and_then(Node::waiting_change);
            if let Some((_, behind)) = waiting
                && fewest.is_none_or(|fewest| behind < fewest)
            {
                fewest = Some(behind);
                until = self.world.now() + self.patience;
            }
            if self.is_over(until) {
                return Err(unsettled);
            }
            self.step();
        }
        Ok(())
    }

    /// A follower without which the side is still a majority; `None` while a membership change waits.
    fn dispensable(&self) -> Option<NodeId> {
        let leader = self.leader()?;
        if leader.waiting_change().is_some() {
            return None;
        }

        let configuration = leader.configuration().by_majority();
        let voters = configuration.voters().intersection(self.side);
        let followers = voters.difference(leader.id().into());
        followers
            .iter()
            .find(|&id| configuration.is_quorum(voters.difference(id.into())))
    }

    /// `true` if the leader has a change that needs no server of another side, or one that blocks later changes
    /// (dissertation §4.2.1).
    fn owes_a_change(&self, leader: &Node<SharedCommand>) -> bool {
        match leader.waiting_change() {
            None => false,
            Some((Rule::CatchUp { learners, .. }, 0)) => learners.difference(self.side).is_empty(),
            Some(_) => true,
        }
    }

    /// Returns `None` if the members on the side have one leader, no unfinished change, equal logs, and the new write
    /// in all states.
    fn unsettled(&self) -> Option<Detail> {
        let world = &self.world;
        let patience = self.patience;
        let Some(leader) = self.leader() else {
            return Some(Detail::NobodyLed(patience));
        };

        // A leader that removes itself is no member.
        let members = leader.configuration().members().union(leader.id().into());
        let members: Vec<_> = servers(world, members.intersection(self.side)).collect();
        let leaders = members.iter().filter(|server| server.is_leader());
        let leaders: NodeSet = leaders.map(|server| server.id()).collect();
        if leaders.len() > 1 {
            return Some(Detail::SeveralLead(patience, leaders));
        }

        for server in &members {
            if world.configuration_of(server).is_joint() {
                return Some(Detail::StillJoint(patience, server.id()));
            }
        }
        if self.owes_a_change(leader) {
            return Some(Detail::ChangeWaits(patience, leader.id()));
        }

        for server in &members {
            if server.store().get(FRESH).is_none() {
                return Some(Detail::NotApplied(patience, server.id()));
            }
        }

        // By log matching, logs are equal up to the end of the shortest one if they have the same term there. Snapshots
        // may have removed that index from some logs.
        let end = members.iter().map(|server| server.log().last_index()).min();
        let kept = members.iter().map(|server| server.log().base().0).max();
        let end = end.max(kept).unwrap_or(LogIndex::ZERO);
        let pair = members
            .windows(2)
            .find(|pair| pair[0].log().term_at(end) != pair[1].log().term_at(end))?;
        Some(Detail::LogsDiffer(
            patience,
            pair[0].id(),
            pair[1].id(),
            end,
        ))
    }
}

fn fresh_write() -> Operation {
    Operation::Put {
        key: FRESH.into(),
        value: FRESH.into(),
    }
}
