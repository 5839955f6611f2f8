//! Says why liveness is violated. The check finds that in a copy of the run, so the answer describes that copy.

use flotilla_simulator::check::{Detail, failed_trial};
use flotilla_simulator::sim::{Outcome, World};

use super::Description;
use crate::observed::ObservedRun;
use crate::state::{Subject, why};
use crate::wording::{InWords, Reason};

/// `None` if the copy does all that the check demands.
pub(super) fn end_of_trial(run: ObservedRun<'_>) -> Option<Reason> {
    let mut witness = run.witness.clone();
    let (world, detail) = failed_trial(run.world, &mut |world| witness.observe(world))?;

    let copy = ObservedRun {
        world: &world,
        witness: &witness,
        ..run
    };
    let subject = culprit(&world, &detail).unwrap_or(Subject::Leader);
    let mut reasons = Description::of(&why(&world, &witness, subject)?.answer, copy);
    reasons.retain(|reason| {
        !matches!(
            reason,
            Reason::OutcomeUnknown(_) | Reason::AllTimedOut(_) | Reason::NoForecast(_)
        )
    });
    if let Subject::Entry { node, index } = subject {
        reasons.insert(0, Reason::StuckAt(node, index));
    }
    Some(Reason::InTrial(InWords(reasons)))
}

/// The entry or the operation at which the copy is stuck.
fn culprit(world: &World, detail: &Detail) -> Option<Subject> {
    let leader = world.server(world.leader()?)?;
    let stuck = match *detail {
        Detail::NotApplied(_, server) => world.server(server)?,
        _ => leader,
    };
    let index = stuck.last_applied().next();
    if index <= leader.log().last_index() {
        return Some(Subject::Entry {
            node: stuck.id(),
            index,
        });
    }

    let last = world
        .operations()
        .iter()
        .rev()
        .find(|record| record.outcome != Outcome::Pending)?;
    (!matches!(last.outcome, Outcome::Ok(_))).then_some(Subject::Operation(last.number))
}
