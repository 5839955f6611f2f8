//! The transport bar shows the playhead and has the controls that move it.

mod bar;
mod clock;
mod remark;
mod ribbon;
mod speed;
pub(crate) mod texts;
mod until;

pub(super) use remark::RemarkLine;
pub(super) use until::{jump, run_until};
