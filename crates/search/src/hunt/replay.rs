//! Runs a simplified scenario to see if it still has the same violation.

use std::sync::Arc;

use flotilla_simulator::scenario::{BareRun, Scenario, Verb};
use flotilla_simulator::sim::kv::ClientId;

use super::aim::Aim;

/// Runs the scenario and skips impossible steps, such as the restart of a running node. Stops at the first violation.
/// Clients are renumbered in order of appearance, as the parser numbers them.
pub(super) fn replay(scenario: &Scenario, aim: Aim) -> BareRun {
    let config = scenario.config.clone();
    let bare = Scenario::empty(&scenario.title, config, scenario.seed, scenario.until);
    let mut run = BareRun::new(Arc::new(bare), scenario.seed);
    let mut clients = Vec::new();
    for step in &scenario.steps {
        if !aim.up_to(&mut run, step.at) {
            break;
        }
        let mut verb = step.verb.clone();
        if let Verb::Operation { client, .. } = &mut verb {
            *client = renumbered(*client, &mut clients, &mut run);
        }
        // Skips an impossible step.
        let _ = run.add_step(verb);
    }
    aim.finish(&mut run);
    run
}

/// Numbers clients in the order of their first appearance.
fn renumbered(client: ClientId, known: &mut Vec<ClientId>, run: &mut BareRun) -> ClientId {
    let place = known.iter().position(|known| *known == client);
    let place = place.unwrap_or_else(|| {
        known.push(client);
        known.len() - 1
    });
    run.client_named(&format!("c{}", place + 1))
}
