//! Checks the list of chapters against their files, and that *Learn* leads to every lesson.

use std::fs;

use flotilla_course::{CHAPTERS, FigureMoment, LessonSeries};
use flotilla_text::i18n::Lang;

use crate::course::ids;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../course");

#[test]
fn list_agrees_with_each_chapter() {
    for chapter in CHAPTERS {
        let name = chapter.name;
        let text = fs::read_to_string(format!("{FOLDER}/{name}.md")).expect(name);
        assert!(text.starts_with(&format!("# {}\n", chapter.title.get(Lang::English))));
        assert!(
            text.contains(&format!("about {} minutes", chapter.minutes)),
            "{name}"
        );
        assert_eq!(
            FigureMoment::find(chapter.cover)
                .expect(name)
                .figure
                .chapter,
            name
        );
    }
}

#[test]
fn learn_lists_each_lesson_once() {
    for id in ids() {
        let listed = LessonSeries::listed().flat_map(LessonSeries::lessons);
        assert_eq!(listed.filter(|lesson| lesson.id == id).count(), 1, "{id}");
    }
}

#[test]
fn sections_name_real_lessons_and_the_path_first() {
    for section in CHAPTERS.iter().flat_map(|chapter| chapter.sections) {
        let found = LessonSeries::Section(section).lessons();
        assert_eq!(found.len(), section.lessons.len(), "{section:?}");
        assert!(
            found.is_sorted_by_key(|lesson| !LessonSeries::Path.has(lesson.id)),
            "{section:?}"
        );
    }
}

#[test]
fn recaps_lead_through_all_lessons_beside_the_path() {
    let mut reached = LessonSeries::Path.lessons();
    let mut next = LessonSeries::listed().next();
    while let Some(series) = next {
        assert_ne!(series, LessonSeries::Path);
        reached.extend(series.lessons());
        next = series
            .following_lesson()
            .and_then(|lesson| LessonSeries::of(lesson.id));
    }

    for id in ids() {
        assert!(reached.iter().any(|lesson| lesson.id == id), "{id}");
    }
}
