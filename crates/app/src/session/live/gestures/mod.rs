//! Carries out the gestures that move in a run, or change it.

pub(crate) mod acting;
pub(crate) mod clients;
pub(crate) mod moving;
pub(crate) mod quiz;
pub(crate) mod timers;
pub(crate) mod verbs;
