//! Leads homework out of another page's frame, where the app stores nothing.
//!
//! Storing there would not help. Browsers keep a frame's storage apart from the site's own, so a student would have two
//! sets of answers, and some browsers discard it.

use flotilla_timeline::share::ShareError;

use super::{Learn, LessonState, library};
use crate::route::Route;

/// The state of a page that is embedded.
#[derive(Default)]
pub struct Embedding {
    /// The address that opens the homework in any browser. `None` for another lesson, or if no link holds it.
    pub link: Option<String>,
    /// The student has chosen to work in the frame. The page then warns them for the rest of the visit.
    pub is_accepted: bool,
}

impl Embedding {
    /// Call this when a card opens.
    pub(super) fn follow(&mut self, card: &LessonState) {
        self.link = if card.lesson.has_homework() {
            link_to(card).ok()
        } else {
            None
        };
    }
}

/// The address of a custom lesson's card needs the stored lesson, so its link contains the whole lesson.
fn link_to(card: &LessonState) -> Result<String, ShareError> {
    if card.is_custom && !card.is_practice() {
        library::link_to_lesson(&card.written)
    } else {
        Ok(Route::Card(card.route()).to_string())
    }
}

impl Learn {
    /// `true` while the offer to open the homework in a new tab stands in the place of its card.
    pub fn leads_out_of_frame(&self) -> bool {
        self.framed_homework()
            .is_some_and(|frame| !frame.is_accepted)
    }

    /// The frame, while homework is open in it.
    pub(crate) fn framed_homework(&self) -> Option<&Embedding> {
        let frame = self.frame.as_ref()?;
        let is_homework = self.reading.as_ref()?.lesson.has_homework();
        (is_homework && self.pending.is_none()).then_some(frame)
    }
}
