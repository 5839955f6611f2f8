//! The parts of a challenge's goal, and how near a run is to it.

use flotilla_explain::Run;
use flotilla_raft::{NodeId, NodeSet, Term};
use flotilla_simulator::scenario::{ByNode, Expectation, ExpectedFact, Fact, NodeWord, all_hold};
use flotilla_simulator::sim::{Server, World};

use super::DeadEnd;

pub type GoalLogs = Vec<(NodeId, Vec<Term>)>;

/// The logs that the goal gives to certain servers, whatever their roles.
pub fn goal_logs(goal: &Expectation, world: &World) -> GoalLogs {
    let mut all = Vec::new();
    for item in &goal.items {
        if let Fact::Log(logs) = &item.fact {
            all.extend(named(logs, world));
        }
    }
    all
}

/// The value for each server that a fact names: one by one, by its region, or as `all`.
pub(super) fn named<T: Clone>(values: &ByNode<T>, world: &World) -> Vec<(NodeId, T)> {
    let mut all = Vec::new();
    for (servers, value) in values {
        let mut ids = NodeSet::from_iter(servers.named());
        for &word in &servers.0 {
            match word {
                NodeWord::All => ids.extend(world.servers().iter().map(|server| server.id())),
                NodeWord::Region(name) => ids = ids.union(world.servers_in(name)),
                NodeWord::One(_) | NodeWord::Followers => {}
            }
        }
        all.extend(ids.iter().map(|id| (id, value.clone())));
    }
    all
}

pub fn log_terms(server: &Server) -> Vec<Term> {
    let log = server.log();
    log.iter_from(log.first_index())
        .map(|(_, entry)| entry.term)
        .collect()
}

/// Each part of the goal, and whether it is true now.
pub fn checklist(run: &Run, goal: &Expectation) -> Vec<(Fact, bool)> {
    let mut parts = Vec::new();
    for fact in goal.parts() {
        let part = ExpectedFact { line: 0, fact };
        let holds = all_hold(std::slice::from_ref(&part), run.world(), run.monitor());
        parts.push((part.fact, holds));
    }
    parts
}

/// The goal of the run that has the fewest open parts. One that is out of reach comes last.
pub fn nearest_goal(run: &Run) -> Option<&Expectation> {
    run.goals().iter().min_by_key(|goal| {
        let open = checklist(run, goal).into_iter().filter(|(_, holds)| !holds);
        (DeadEnd::of(run, goal).is_some(), open.count())
    })
}
