//! Chooses among the actions that can help a stuck cluster.

use std::slice;

use flotilla_explain::Run;
use flotilla_explain::narration::Situation;
use flotilla_explain::wording::{ElectionLoopCause, InWords};
use flotilla_simulator::sim::Server;

use crate::session::act::Act;
use crate::session::cluster::cuts;
use crate::session::view::Remedy;

/// The action that ends an outage, or else the first of several that do.
pub(super) fn of_outage(situation: &Situation, run: &Run) -> Option<Remedy> {
    let world = run.world();
    let heal = cuts(world).next().map(|_| Remedy::Heal);
    match situation {
        Situation::Unsettled(InWords(ElectionLoopCause::HearsNobody(_))) => return heal,
        // The other causes are settings.
        Situation::Unsettled(_) => return None,
        _ if !situation.is_hopeless() => return None,
        _ => {}
    }

    let voters = world.configuration().electorate().iter();
    let of_voters = voters.filter_map(|id| of_server(world.server(id)?));
    let all = Vec::from_iter(of_voters.chain(heal));

    let alone = all
        .iter()
        .find(|remedy| ends_outage(slice::from_ref(remedy), run));
    alone
        .or_else(|| all.first().filter(|_| ends_outage(&all, run)))
        .cloned()
}

fn of_server(server: &Server) -> Option<Remedy> {
    if !server.is_up() {
        Some(Remedy::Restart(server.id()))
    } else if server.is_paused() {
        Some(Remedy::Resume(server.id()))
    } else {
        server.disk_hangs().then(|| Remedy::MendDisk(server.id()))
    }
}

/// Tries the remedies on a copy of the run.
fn ends_outage(remedies: &[Remedy], run: &Run) -> bool {
    let mut trial = run.clone();
    let are_possible = remedies.iter().all(|remedy| match remedy.act() {
        Act::Do(verb) => trial.add_step(verb).is_ok(),
        _ => false,
    });
    are_possible && !Situation::of_world(trial.world()).is_some_and(|after| after.is_hopeless())
}
