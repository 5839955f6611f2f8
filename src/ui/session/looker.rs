//! The properties shared by the views that show a stretch of the run.

use yew::prelude::*;

use super::Session;
use super::act::Act;
use super::selection::Selection;

#[derive(Clone, PartialEq)]
pub(crate) struct Looker {
    pub(crate) session: Session,
    pub(crate) playing: bool,
    pub(crate) selected: Option<Selection>,
    pub(crate) on_select: Callback<Option<Selection>>,
    pub(crate) on_act: Callback<Act>,
}

impl Looker {
    /// Pauses, then applies a move in time.
    pub(crate) fn go(&self, act: Act) {
        if self.playing {
            self.on_act.emit(Act::Halt);
        }
        self.on_act.emit(act);
    }
}
