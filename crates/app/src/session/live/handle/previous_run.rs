//! The previous run: the user can go back to it, and then forward to the current one again.

use flotilla_raft::Time;
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_timeline::share::SharedRun;

use crate::host::Clock;
use crate::session::controls::Controls;
use crate::session::is_bare;
use crate::session::live::open_run::OpenRun;
use crate::settings::{StartingPoint, is_setting};

/// The largest weight of checkpoints with which the previous run is kept as it is, in units of about a hundred
/// bytes. A heavier run is kept like a link, and simulated again when the user goes back to it.
pub(crate) const WEIGHT_MAX: usize = if cfg!(test) { 2_000 } else { 200_000 };

/// The previous run, or the next one after the user went back.
pub(crate) struct OtherRun {
    run: KeptRun,
    pub(crate) starting_point: Option<StartingPoint>,
    /// `true` if this is the next run.
    pub(crate) is_later: bool,
    is_guest: bool,
    /// `true` if the user has acted on it or prepared it.
    is_made: bool,
    /// `true` if the user has left it by a change of the settings.
    precedes_settings: bool,
}

enum KeptRun {
    Whole(Box<OpenRun>),
    Shared(Box<SharedRun>),
}

impl OtherRun {
    /// Chooses the previous run after `replaced` has left the page. A run that the user only looked at does not displace
    /// one that they made. One in which they did nothing is dropped, unless `keeps_bare` and there is no other.
    pub(crate) fn after(replaced: OpenRun, older: Option<Self>, keeps_bare: bool) -> Option<Self> {
        let Some(mut older) = older else {
            return Self::of(replaced, keeps_bare);
        };
        older.is_later = false;
        older.precedes_settings = false;
        if older.is_made && !replaced.is_made() {
            return Some(older);
        }
        Self::of(replaced, false).or(Some(older))
    }

    /// Like [`Self::after`], for a new run with other settings. A series of such runs keeps the run before the first.
    pub(super) fn after_settings(replaced: OpenRun, older: Option<Self>) -> Option<Self> {
        let is_series = older.as_ref().is_some_and(|older| older.precedes_settings);
        if is_series && has_only_settings(&replaced) {
            return older;
        }

        // An address may replace the page's first run before the user has seen it.
        let has_begun = replaced.run().world().now() > Time::ZERO;
        let kept = Self::after(replaced, older.filter(|older| older.is_made), has_begun)?;
        Some(Self {
            precedes_settings: true,
            ..kept
        })
    }

    fn of(open: OpenRun, keeps_bare: bool) -> Option<Self> {
        let is_guest = open.origin.is_guest;
        let starting_point = StartingPoint::in_address(open.run().script());
        let is_made = open.is_made();
        let shared = open.shared();

        // A link can hold neither a trace nor the actions that wait for *Redo*.
        let run = if open.origin.recorded.is_some() || open.history.redoable().is_some() {
            KeptRun::Whole(Box::new(open))
        } else if !keeps_bare && is_bare(&shared.branches) && shared.stops().is_empty() {
            return None;
        } else if open.timeline().weight() > WEIGHT_MAX {
            KeptRun::Shared(Box::new(shared))
        } else {
            KeptRun::Whole(Box::new(open))
        };
        Some(Self {
            run,
            starting_point,
            is_later: false,
            is_guest,
            is_made,
            precedes_settings: false,
        })
    }

    /// The run, paused where the user left it.
    pub(crate) fn reopen(self, clock: Clock, controls: Controls) -> Result<OpenRun, Obstacle> {
        let mut open = match self.run {
            KeptRun::Whole(open) => *open,
            KeptRun::Shared(shared) => OpenRun::of_link(clock, &shared, controls)?,
        };
        open.origin.is_guest = self.is_guest;
        open.player.halt();
        Ok(open)
    }
}

fn has_only_settings(open: &OpenRun) -> bool {
    let branches = open.timeline().branches().iter();
    let mut steps = branches.flat_map(|branch| &branch.script().steps);
    steps.all(|step| is_setting(&step.verb)) && open.presenting.stops().is_empty()
}
