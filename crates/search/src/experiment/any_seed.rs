//! Rewrites the steps that a user took in one run so that they make sense with any seed.

use flotilla_raft::{NodeId, NodeSet, Time};
use flotilla_simulator::scenario::{
    Advance, BareRun, Links, NodeSelector, NodeWord, Scenario, Selector, Step, Target, Verb,
};
use flotilla_simulator::sim::World;

/// Replaces node names in the user's own steps: a crash of S4 while it led becomes a crash of the leader, and a restart
/// of the only stopped node becomes a restart of all.
///
/// A node loses its name in all of these steps or in none, so that it stays one node. If a name remains, the node that
/// led at the first step times out at the start. It then leads with any seed, and the names keep their roles.
pub fn for_any_seed(scenario: &Scenario) -> Scenario {
    let mut run = BareRun::of(scenario.clone());
    run.extend();

    // Steps at the very start only prepare the run, unless they choose its first leader.
    let mut steps = scenario.steps.iter();
    let first =
        steps.position(|step| step.at > Time::ZERO || matches!(step.verb, Verb::Timeout(_)));

    let mut first_leader = None;
    let mut renamings = Vec::new();
    let mut keep_names = NodeSet::EMPTY;
    for (place, step) in scenario.steps.iter().enumerate() {
        run.run_to(Time(step.at.0.saturating_sub(1)));
        while run.steps_taken() < place && run.advance(step.at) != Advance::Idle {}
        if Some(place) == first {
            first_leader = run.world().leader();
        }
        if step.is_by_user() {
            let named = named_nodes(&step.verb);
            match without_name(&step.verb, named, run.world()) {
                Some(verb) => renamings.push((place, named, verb)),
                None => keep_names = keep_names.union(named),
            }
        }
    }

    let mut general = scenario.clone();
    for (place, named, verb) in renamings {
        if !named.iter().any(|id| keep_names.contains(id)) {
            general.steps[place].verb = verb;
        }
    }
    if let Some(leader) = first_leader
        && !keep_names.is_empty()
    {
        general.steps.insert(0, first_timeout(leader));
    }
    general
}

fn first_timeout(node: NodeId) -> Step {
    Step {
        at: Time::ZERO,
        after_events: 0,
        line: Step::NO_LINE,
        verb: Verb::Timeout(node.into()),
    }
}

fn named_nodes(verb: &Verb) -> NodeSet {
    let mut verb = verb.clone();
    let selectors = match verb.target() {
        Target::Node(NodeSelector::Node(id)) => return NodeSet::from(*id),
        Target::Node(_) | Target::Nobody => Vec::new(),
        Target::Nodes(nodes) => vec![nodes],
        Target::Groups(groups) => groups.iter_mut().collect(),
        Target::Links(Links::Direction { from, to } | Links::Between(from, to)) => vec![from, to],
        Target::Messages(filter) => filter.from.iter_mut().chain(&mut filter.to).collect(),
    };
    selectors.iter().flat_map(|nodes| nodes.named()).collect()
}

/// The verb with a word in the place of its only node. `None` if no word means just that node now.
fn without_name(verb: &Verb, named: NodeSet, world: &World) -> Option<Verb> {
    let needs_stopped = matches!(verb, Verb::Restart(_) | Verb::Resume(_) | Verb::Wipe(_));
    let is_leader = world.leader().map(NodeSet::from) == Some(named);
    let mut others = world
        .servers()
        .iter()
        .filter(|server| !named.contains(server.id()));
    let others_run = others.all(|server| server.is_running());

    let mut general = verb.clone();
    match general.target() {
        Target::Nodes(nodes) if named.len() != 1 || nodes.0.len() != 1 => return None,
        Target::Nodes(nodes) if needs_stopped && others_run => {
            *nodes = Selector(vec![NodeWord::All])
        }
        Target::Nodes(nodes) if !needs_stopped && is_leader => *nodes = NodeSelector::Leader.into(),
        Target::Node(node) if is_leader => *node = NodeSelector::Leader,
        Target::Nodes(_)
        | Target::Node(_)
        | Target::Groups(_)
        | Target::Links(_)
        | Target::Messages(_)
        | Target::Nobody => return None,
    }
    Some(general)
}
