//! Makes the views that also depend on the place, the card and the player.

pub(crate) mod card_scene;
pub(crate) mod figure_scene;
pub(crate) mod resting_flights;
pub(crate) mod scene;
pub(crate) mod suspects;
pub(crate) mod timers;
pub(crate) mod variables;
