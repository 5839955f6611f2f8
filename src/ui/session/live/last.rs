//! The previous run: the user can go back to it, and then forward to the current one again.

use crate::obstacle::Obstacle;
use crate::timeline::share::Shared;

use super::pace::Pace;
use super::state::{CardMode, SessionState};
use crate::ui::session::is_bare;
use crate::ui::session::view::Said;

/// The largest weight of checkpoints with which the previous run is kept as it is, in units of about a hundred
/// bytes. A heavier run is kept like a link, and simulated again when the user goes back to it.
pub(crate) const WEIGHT_MAX: usize = if cfg!(test) { 2_000 } else { 200_000 };

/// The previous run, or the next one after the user went back.
pub(crate) struct OtherRun {
    run: KeptRun,
    /// `true` if this is the next run.
    pub(crate) is_later: bool,
}

enum KeptRun {
    Whole(Box<SessionState>),
    Shared(Box<Shared>),
}

impl OtherRun {
    /// Keeps a replaced run. Returns `None` if the user did nothing in it, and for a lesson's card,
    /// unless it is homework that the user has begun.
    pub(crate) fn of(mut state: SessionState) -> Option<Self> {
        let has_acted = state.has_acted();
        if matches!(state.card, CardMode::Open(..)) && !state.has_homework() {
            // The lesson leads back to the card.
            return None;
        }
        if has_acted {
            // Its lesson is offered again, as after a reload.
            state.card = CardMode::None;
        }
        let shared = state.shared(None);
        // A trace has no scenario that a link could hold.
        let run = if state.recorded.is_some() {
            KeptRun::Whole(Box::new(state))
        } else if is_bare(&shared.branches) && shared.stops().is_empty() {
            return None;
        } else if state.timeline.weight() > WEIGHT_MAX {
            KeptRun::Shared(Box::new(shared))
        } else {
            KeptRun::Whole(Box::new(state))
        };
        let is_later = false;
        Some(Self { run, is_later })
    }

    /// Marks the run as earlier than the shown one.
    pub(crate) fn before(self) -> Self {
        let is_later = false;
        Self { is_later, ..self }
    }

    /// Returns the run at, or on its way to, the moment where the user left it. Fails if its
    /// branches do not belong to one run.
    pub(crate) fn state(self) -> Result<SessionState, Obstacle> {
        match self.run {
            KeptRun::Whole(state) => Ok(*state),
            KeptRun::Shared(shared) => SessionState::of_link(&shared),
        }
    }
}

impl SessionState {
    /// Shows another run. The user can go back to this one if they did anything in it. Notices keep
    /// their numbering for the life of the page.
    pub(crate) fn put(&mut self, mut new: Self) {
        let said = new
            .said
            .map(|(number, said)| (self.notice_count + number, said));
        (new.notice_count, new.said) = (self.notice_count + new.notice_count, said);
        self.keep_in_lecture();
        self.lecture_run = None;
        new.lecturing = std::mem::take(&mut self.lecturing);
        let mut old = std::mem::replace(self, new);
        let older = old.last.take();
        self.last = OtherRun::of(old).or(older.map(OtherRun::before));
        if self.last.is_some() && self.said.is_none() {
            self.say(Said::NewRun);
        }
    }

    /// Swaps this run with the other one, which resumes where the user left it.
    pub(crate) fn turn(&mut self) -> Result<(), Obstacle> {
        let Some(last) = self.last.take() else {
            return Ok(());
        };
        let is_later = last.is_later;
        let mut state = last.state()?;
        (state.playing, state.pace) = (false, Pace::default());
        (state.touched, state.acted) = (true, false);
        self.put(state);
        self.find_in_lecture();
        if let Some(last) = &mut self.last {
            last.is_later = !is_later;
        }
        self.say(Said::LastRun);
        Ok(())
    }

    /// Returns `true` if undo (or redo, with `again`) leads to the other run: the user has not
    /// acted since this run appeared, and it has no step to undo (or redo).
    pub(crate) fn turns(&self, again: bool) -> bool {
        let act = match again {
            true => self.timeline.redoable(),
            false => self.timeline.undoable(),
        };
        let is_there = |last: &OtherRun| last.is_later == again;
        act.is_none() && !self.acted && self.last.as_ref().is_some_and(is_there)
    }
}
