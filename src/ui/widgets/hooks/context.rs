//! The contexts that the page provides for the shown run.

use flotilla_app::session::act::Act;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::DivideCause;
use yew::prelude::*;

/// The callback by which components act on the run.
#[hook]
pub(crate) fn use_act() -> Callback<Act> {
    use_context().unwrap_or_default()
}

#[hook]
pub(crate) fn use_server_names() -> ServerNames {
    use_context().unwrap_or_default()
}

/// Surrounds the views of the second of two runs that stand beside each other.
#[derive(Clone, PartialEq)]
pub(crate) struct TwinRun;

/// The regions of a twin need their own names for screen readers.
#[hook]
pub(crate) fn use_is_twin() -> bool {
    use_context::<TwinRun>().is_some()
}

/// Surrounds a ring and a table of logs that share a width.
#[derive(Clone, PartialEq)]
pub(crate) struct DeckShare {
    /// Pixels of the page for each of their pixels.
    pub(crate) scale: f64,
    pub(crate) cause: DivideCause,
    /// Takes the width that the table asks for at scale 1, after that cause. `None` once there is no table.
    pub(crate) on_need: Callback<Option<(DivideCause, f64)>>,
}

#[hook]
pub(crate) fn use_deck_share() -> Option<DeckShare> {
    use_context::<Option<DeckShare>>().flatten()
}
