//! The series in which a reader takes the lessons.

use crate::order::{COURSE, CourseLesson, PATH, PROOF_CHAPTER, find_lesson};
use crate::sections::{CHAPTERS, ChapterSection};

/// Lessons that share a recap.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LessonSeries {
    /// The ten lessons.
    Path,
    /// An index into [`COURSE`]. Only the address of its recap leads to a topic other than the proof.
    Topic(usize),
    Section(&'static ChapterSection),
    /// The lessons that neither a section nor the proof has.
    Remaining,
}

impl LessonSeries {
    /// *Why Raft is safe*. The path leads to it, and its recap is the map of the argument.
    pub const PROOF: Self = Self::Topic(PROOF_CHAPTER);

    /// The series that *Learn* lists, in its order. Each lesson of [`COURSE`] is in exactly one.
    pub fn listed() -> impl Iterator<Item = Self> {
        let practised = sections().filter(|section| !section.lessons.is_empty());
        practised
            .map(Self::Section)
            .chain([Self::Remaining, Self::PROOF])
    }

    pub fn all() -> impl Iterator<Item = Self> {
        let topics = (0..COURSE.len())
            .map(Self::Topic)
            .filter(|&topic| topic != Self::PROOF);
        [Self::Path].into_iter().chain(Self::listed()).chain(topics)
    }

    /// The series that *Next lesson* follows from this lesson. The ten lessons come before a section.
    pub fn of(lesson: &str) -> Option<Self> {
        Self::all().find(|series| series.has(lesson))
    }

    pub fn has(self, lesson: &str) -> bool {
        self.lessons().iter().any(|other| other.id == lesson)
    }

    pub fn lessons(self) -> Vec<&'static CourseLesson> {
        match self {
            Self::Path => PATH.iter().filter_map(|(id, _)| find_lesson(id)).collect(),
            Self::Topic(index) => COURSE.get(index).copied().into_iter().flatten().collect(),
            Self::Section(section) => section
                .lessons
                .iter()
                .copied()
                .filter_map(find_lesson)
                .collect(),
            Self::Remaining => {
                let has_section = |id| sections().any(|section| section.lessons.contains(&id));
                let lessons = COURSE.iter().copied().flatten();
                lessons
                    .filter(|lesson| !has_section(lesson.id) && !Self::PROOF.has(lesson.id))
                    .collect()
            }
        }
    }

    /// The lesson to which the recap leads. It is none of the ten lessons, which would lead away from the sections.
    pub fn following_lesson(self) -> Option<&'static CourseLesson> {
        let last = self.lessons().pop()?;
        let listed = Self::listed().flat_map(Self::lessons);
        let mut later = listed.skip_while(|lesson| lesson.id != last.id).skip(1);
        later.find(|lesson| !Self::Path.has(lesson.id))
    }
}

fn sections() -> impl Iterator<Item = &'static ChapterSection> {
    CHAPTERS.iter().flat_map(|chapter| chapter.sections)
}
