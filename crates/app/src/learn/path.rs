//! The one path through the course, and the reader's place on it.

use flotilla_course::{
    CHAPTERS, ChapterSection, CourseChapter, CourseLesson, Part, ServerQuestion, TOUR,
};

use super::ReaderProgress;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PathPart {
    Tour,
    Chapter(&'static CourseChapter),
    /// The lessons of the path that practise this chapter.
    Lessons(&'static CourseChapter),
    BeTheServer,
}

impl PathPart {
    pub fn all() -> Vec<Self> {
        let mut parts = vec![Self::Tour];
        for (index, chapter) in CHAPTERS.iter().enumerate() {
            parts.push(Self::Chapter(chapter));
            parts.extend(Some(Self::Lessons(chapter)).filter(|part| !part.lessons().is_empty()));
            parts.extend((index == 0).then_some(Self::BeTheServer));
        }
        parts
    }

    pub fn lessons(self) -> Vec<&'static CourseLesson> {
        match self {
            Self::Tour => vec![&TOUR],
            Self::Lessons(chapter) => {
                let mut lessons = Part::Path.lessons();
                lessons.retain(|lesson| {
                    chapter
                        .sections
                        .iter()
                        .any(|section| section.lessons.contains(&lesson.id))
                });
                lessons
            }
            Self::Chapter(_) | Self::BeTheServer => Vec::new(),
        }
    }

    pub fn of_lesson(id: &str) -> Option<Self> {
        Self::all()
            .into_iter()
            .find(|part| part.lessons().iter().any(|lesson| lesson.id == id))
    }

    pub fn following(self) -> Option<Self> {
        Self::all()
            .into_iter()
            .skip_while(|&part| part != self)
            .nth(1)
    }
}

impl ReaderProgress {
    /// For each lesson or question of the part, whether it is done. A chapter is one item.
    pub fn items_done(&self, part: PathPart) -> Vec<bool> {
        match part {
            PathPart::Tour | PathPart::Lessons(_) => part
                .lessons()
                .iter()
                .map(|lesson| self.is_done(lesson))
                .collect(),
            PathPart::Chapter(chapter) => {
                vec![self.of(format!("chapter/{}", chapter.name)).is_some()]
            }
            PathPart::BeTheServer => ServerQuestion::all()
                .map(|question| self.of(question.key()).is_some())
                .collect(),
        }
    }

    pub fn has_finished(&self, part: PathPart) -> bool {
        !self.items_done(part).contains(&false)
    }

    pub fn has_begun(&self, part: PathPart) -> bool {
        match part {
            PathPart::Tour | PathPart::Lessons(_) => {
                part.lessons().iter().any(|lesson| self.tally(lesson).0 > 0)
            }
            PathPart::Chapter(chapter) => self.bookmark(chapter).is_some(),
            PathPart::BeTheServer => self.items_done(part).contains(&true),
        }
    }

    /// The section at which the reader left the chapter. Its page stores that, in `src/js/bookmark.js`.
    pub fn bookmark(&self, chapter: &CourseChapter) -> Option<&'static ChapterSection> {
        let anchor = self.last_under(&format!("chapter/{}/", chapter.name))?;
        // The closing sections are not listed.
        chapter
            .sections
            .iter()
            .find(|section| section.anchor == anchor)
            .or(chapter.sections.last())
    }

    /// The part that the main button continues. Parts that the reader has skipped come last.
    pub fn next_part(&self) -> Option<PathPart> {
        let parts = PathPart::all();
        let ahead = parts.rsplit(|&part| self.has_finished(part)).next()?;
        let begun = ahead.iter().filter(|&&part| self.has_begun(part));
        begun
            .chain(ahead)
            .chain(&parts)
            .copied()
            .find(|&part| !self.has_finished(part))
    }
}
