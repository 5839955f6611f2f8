//! Tells once that a write is gone, after its entries have been overwritten. Until then, it only can no longer be committed.

use flotilla_raft::Rule;
use flotilla_simulator::sim::{Happening, Outcome};

use super::requests::lost_writes;
use crate::facts::{FateChange, WriteFate, has_fates, reach, recent_operations, running_servers};
use crate::observed::ObservedRun;
use crate::observed::majority::newest_configuration;
use crate::wording::Line;

/// The numbers of the writes that were gone at the last look, by what the story has told of them.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct GoneWrites {
    doomed: Vec<u64>,
    gone: Vec<u64>,
}

impl GoneWrites {
    pub(super) fn of_event(&mut self, run: ObservedRun<'_>) -> Vec<Line> {
        let world = run.world;
        if world.under_load() || !world.happenings().iter().any(may_end_write) || !has_fates(run) {
            return Vec::new();
        }

        let recent = recent_operations(world);
        let mut gone = Vec::from_iter(recent.filter(|write| {
            matches!(write.outcome, Outcome::Pending | Outcome::Unknown)
                && FateChange::of(write, run).is_some_and(|change| change.fate == WriteFate::Gone)
        }));
        gone.reverse();

        for told in [&mut self.doomed, &mut self.gone] {
            told.retain(|&number| gone.iter().any(|write| write.number == number));
        }
        gone.retain(|write| !self.gone.contains(&write.number));
        let mut doomed =
            Vec::from_iter(gone.extract_if(.., |write| awaits_overwrite(write.number, run)));
        doomed.retain(|write| !self.doomed.contains(&write.number));

        self.doomed.extend(doomed.iter().map(|write| write.number));
        self.gone.extend(gone.iter().map(|write| write.number));

        let of_doomed = doomed
            .last()
            .map(|newest| Line::Doomed(lost_writes(&doomed, world, run.witness), newest.number));
        let of_gone = gone.last().map(|newest| {
            Line::Gone(
                lost_writes(&gone, world, run.witness),
                gone.len(),
                newest.number,
            )
        });
        of_doomed.into_iter().chain(of_gone).collect()
    }
}

/// `true` if a server that a leader can repair still stores an attempt.
fn awaits_overwrite(write: u64, run: ObservedRun<'_>) -> bool {
    let world = run.world;
    let members = newest_configuration(world).members();
    let mut repairable = running_servers(world)
        .filter(|server| members.contains(server.id()) && reach(server, world).is_quorum());

    repairable.any(|server| {
        let mut attempts = run.witness.entries_of(write).flatten();
        attempts.any(|entry| server.log().term_at(entry.index) == Some(entry.term))
    })
}

const fn may_end_write(happening: &Happening) -> bool {
    matches!(
        happening,
        Happening::Crashed(_)
            | Happening::Operation { .. }
            | Happening::Rule(
                _,
                Rule::StepDown { .. }
                    | Rule::LeaderCommit { .. }
                    | Rule::TruncateConflict { .. }
                    | Rule::InstallSnapshot { .. }
            )
    )
}
