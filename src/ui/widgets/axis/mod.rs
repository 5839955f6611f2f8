//! The common parts of views in which time runs to the right: the visible range, the labels of the
//! axis, the canvas and the gestures.

mod gestures;
mod sheet;
mod surface;
mod texts;
mod times;
mod window;

pub(crate) use sheet::{context, set_caption, use_sheet};
pub(crate) use surface::{Surface, tools, use_surface};

pub(crate) use window::Window;

/// The pixels that a time label and its tick need.
pub(crate) const TIME: f64 = 52.0;
/// The hit radius in pixels, for a mouse and for a finger.
pub(crate) const REACH: f64 = 9.0;
pub(crate) const FINGER: f64 = 22.0;
