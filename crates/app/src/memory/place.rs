//! The keys under which a place stores its runs, and its shelf of earlier ones.

use flotilla_timeline::share::{SharedRun, decode, encode};

use super::is_prepared;
use crate::note::EARLIER_RUNS_MAX;
use crate::sources::continues;
use crate::storage::{RunPlace, Shelf, ShelvedText, Storage, Stored};

pub(super) struct ShelvedRun {
    pub(super) link: String,
    /// An older run has left the shelf to make room.
    pub(super) has_dropped: bool,
}

impl RunPlace {
    pub(super) const fn of_browser(self) -> Stored {
        match self {
            Self::Lab => Stored::LabRun,
            Self::Teach => Stored::TeachRun,
        }
    }

    pub(super) const fn of_tab(self) -> Stored {
        match self {
            Self::Lab => Stored::LabRunOfTab,
            Self::Teach => Stored::TeachRunOfTab,
        }
    }

    /// The run that the user made in this tab before the shown one.
    pub(super) const fn previous(self) -> Stored {
        match self {
            Self::Lab => Stored::PreviousLabRun,
            Self::Teach => Stored::PreviousTeachRun,
        }
    }

    const fn shelf(self) -> Shelf {
        Shelf(match self {
            Self::Lab => Stored::EarlierLabRuns,
            Self::Teach => Stored::EarlierTeachRuns,
        })
    }

    /// The latest comes first. A damaged link counts as forgotten.
    pub(crate) fn shelved_runs(self, storage: &Storage) -> Vec<(SharedRun, ShelvedText)> {
        let links = self.shelf().texts(storage).into_iter();
        let runs = links.filter_map(|link| Some((decode(&link).ok()?, self.shelf().with(link))));
        runs.collect()
    }

    /// Puts a run on the shelf, in the place of its earlier states. Returns `None` if no link holds it or the browser
    /// refuses it.
    pub(super) fn shelve(self, run: &SharedRun, storage: &Storage) -> Option<ShelvedRun> {
        let mut run = run.clone();
        if let Some(presentation) = &mut run.presentation {
            presentation.is_shown = false;
        }
        let link = encode(&run).ok()?;

        let mut links = vec![link.clone()];
        let mut unprepared = usize::from(!is_prepared(&run));
        for other in self.shelf().texts(storage) {
            let Some(earlier) = decode(&other)
                .ok()
                .filter(|earlier| !contains(&run, earlier))
            else {
                continue;
            };

            // A few actions are soon repeated, but a lecturer needs prepared stops again next year.
            if is_prepared(&earlier) {
                links.push(other);
            } else {
                unprepared += 1;
                if unprepared <= EARLIER_RUNS_MAX {
                    links.push(other);
                }
            }
        }

        let has_dropped = unprepared > EARLIER_RUNS_MAX;
        let is_stored = self.shelf().store(&links, storage);
        is_stored.then_some(ShelvedRun { link, has_dropped })
    }
}

/// `true` if `run` has all the work of `other`: its actions, its title and its stops.
pub(super) fn contains(run: &SharedRun, other: &SharedRun) -> bool {
    let has_branches = other.branches.iter().all(|branch| {
        let mut branches = run.branches.iter();
        branches.any(|longer| continues(branch, longer))
    });
    let has_stops = other.stops().iter().all(|stop| run.stops().contains(stop));
    has_branches && has_stops && (!is_prepared(other) || run.title() == other.title())
}
