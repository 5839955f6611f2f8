//! Shared parts of the views with a time axis: the window in view, its labels, the canvas, and the gestures.

mod gestures;
mod hand;
mod sheet;
mod texts;
mod times;
mod window;

pub(crate) use hand::{Surface, tools, use_hand};
pub(crate) use sheet::{context, use_sheet};
pub(crate) use times::{round, seconds};
pub(crate) use window::Window;

/// The width of a time label with its line. With less room, the label is left out.
pub(crate) const TIME: f64 = 52.0;
/// The distance in pixels within which a mouse, and a finger, hits something.
pub(crate) const REACH: f64 = 9.0;
pub(crate) const FINGER: f64 = 22.0;
