//! The order of the built-in lessons. The build script reads it from `course/order.toml`.

#[derive(Debug)]
pub struct CourseLesson {
    /// The `id` of the lesson, which is also the name of its file.
    pub id: &'static str,
    /// The names of wrong rules, safety properties and terms of the glossary that link to the lesson.
    pub about: &'static str,
    pub cards: usize,
    /// The ids of its questions, tasks and steps.
    pub asked: &'static [&'static str],
    /// A hash of the file. It changes with the lesson.
    pub hash: u32,
}

// Defines `TOUR`, `CHALLENGES`, `RULE_CHALLENGES`, `COURSE`, `PROOF_CHAPTER`, `PATH`,
// `CHOSEN_LESSONS`, `REPLACED` and `ADDED_CARDS`.
include!(concat!(env!("OUT_DIR"), "/order.rs"));

/// The tour, the lessons of the chapters, and the challenges.
pub fn all_lessons() -> impl Iterator<Item = &'static CourseLesson> {
    [&TOUR]
        .into_iter()
        .chain(COURSE.iter().copied().flatten())
        .chain([&CHALLENGES, &RULE_CHALLENGES])
}

pub(crate) fn find_lesson(id: &str) -> Option<&'static CourseLesson> {
    let mut lessons = COURSE.iter().copied().flatten();
    lessons.find(|lesson| lesson.id == id)
}

/// The `id` of the lesson that explains a wrong rule, a safety property or a term of the glossary.
pub fn lesson_about(topic: &str) -> Option<&'static str> {
    let mut lessons = COURSE.iter().copied().flatten();
    let lesson = lessons.find(|lesson| lesson.about.split(' ').any(|other| other == topic));
    lesson.map(|lesson| lesson.id)
}

/// What has replaced a `lesson` or a `lesson/card` that the course once had, in the same form.
pub fn replacement(removed: &str) -> Option<&'static str> {
    let row = REPLACED.iter().find(|(old, _)| *old == removed);
    row.map(|&(_, new)| new)
}
