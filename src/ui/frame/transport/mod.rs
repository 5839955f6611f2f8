//! The transport bar shows the playhead and has the controls that move it.

mod bar;
mod clock;
mod ribbon;
mod said;
mod speed;
pub(crate) mod texts;
mod until;

pub(crate) use bar::{TransportBar, TransportMode};
pub(crate) use said::Remark;
pub(crate) use until::{jump, run_until, use_until};
