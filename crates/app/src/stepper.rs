//! Decides where *Next* and *Back* lead among captions. Figures, slides, the tour and the runs of *Rules* all ask here.

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CaptionPhase {
    /// The run plays to the caption's moment.
    Approaching,
    Waiting,
    /// The reader has left the caption, so it may be untrue.
    Detour,
}

pub(crate) struct Stepper {
    /// The caption at which the run waits, to which it plays, or which it has left.
    pub index: usize,
    pub count: usize,
    pub phase: CaptionPhase,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum CaptionMove {
    JumpTo(usize),
    PlayTo(usize),
    PastEnd,
}

impl Stepper {
    pub(crate) const fn turn(&self, back: bool) -> CaptionMove {
        match (self.phase, back) {
            // Either key ends a detour, and a second press must not skip a caption.
            (CaptionPhase::Detour, _) | (CaptionPhase::Approaching, false) => {
                CaptionMove::JumpTo(self.index)
            }
            (_, true) => CaptionMove::JumpTo(self.index.saturating_sub(1)),
            (CaptionPhase::Waiting, false) if self.index + 1 < self.count => {
                CaptionMove::PlayTo(self.index + 1)
            }
            (CaptionPhase::Waiting, false) => CaptionMove::PastEnd,
        }
    }
}
