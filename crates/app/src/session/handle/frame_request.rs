//! Tells the page when the next frame is needed.

/// A callback's wish after a frame. The most urgent wish comes first, and is granted.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum FrameRequest {
    /// Work remains for the next frame.
    Frame,
    /// The next frame can wait so many milliseconds.
    Pause(u32),
    /// No work remains until something changes.
    Rest,
}

impl FrameRequest {
    /// About 20 frames a second, while only heartbeats travel.
    pub const HEARTBEATS: Self = Self::Pause(35);
    /// About 12 frames a second, while only timers run. A longer pause would exceed the 0.1 s that a frame may report.
    pub(crate) const TIMERS: Self = Self::Pause(70);

    pub const fn frame_if(more: bool) -> Self {
        if more { Self::Frame } else { Self::Rest }
    }
}
