//! The parts of an open run that remember what the user has done or asked. None of them knows the whole.

pub(crate) mod asking;
pub(crate) mod client_choice;
pub(crate) mod deciding;
pub(crate) mod inspecting;
pub(crate) mod metrics;
pub(crate) mod origin;
pub(crate) mod presenting;
pub(crate) mod timer_grip;
pub(crate) mod undo;
