//! A student follows the path through the course.

use flotilla_app::Msg;
use flotilla_app::learn::{CardMsg, LearnMsg, PathPart};
use flotilla_app::screen::Screen;
use flotilla_course::{CHAPTERS, Part};

use crate::browser::Tab;

/// Presses the main button until the cards end, and returns the lessons on the way.
fn go_through_lessons(tab: &mut Tab, part: PathPart) -> Vec<String> {
    tab.visit(&format!("lesson/{}", part.lessons()[0].id));
    let mut met = Vec::new();
    while tab.app.screen() == Screen::Card {
        assert!(
            met.len() < 500,
            "the button leads nowhere at {}",
            tab.address()
        );
        met.extend(
            tab.app
                .learn()
                .shown_card()
                .map(|card| card.lesson.id.clone()),
        );
        tab.send(Msg::Learn(LearnMsg::Card(CardMsg::GoOn)));
    }
    met.dedup();
    met
}

#[test]
fn lessons_follow_their_chapter_and_lead_to_the_next_part() {
    for (chapter, end) in CHAPTERS
        .iter()
        .zip(["be-the-server/votes-1", "lesson/recap"])
    {
        let mut tab = Tab::new();
        let part = PathPart::Lessons(chapter);
        let in_chapter = chapter
            .sections
            .iter()
            .flat_map(|section| section.lessons)
            .copied();

        assert_eq!(
            go_through_lessons(&mut tab, part),
            Vec::from_iter(in_chapter.filter(|id| Part::Path.has(id)))
        );
        assert_eq!(tab.address(), end);
        assert!(tab.app.learn().progress.has_finished(part));
    }
}

#[test]
fn main_button_continues_where_the_student_is() {
    let first = &CHAPTERS[0];
    for (progress, next) in [
        ("", PathPart::Tour),
        (
            "chapter/how-raft-works/repairing-a-log",
            PathPart::Chapter(first),
        ),
        (
            "chapter/how-raft-works/repairing-a-log\nlongest-log/best-log",
            PathPart::Chapter(first),
        ),
        ("chapter/how-raft-works", PathPart::Lessons(first)),
        (
            "chapter/how-raft-works\nbe-the-server/votes-1",
            PathPart::BeTheServer,
        ),
    ] {
        let mut tab = Tab::new();
        tab.send(Msg::Learn(LearnMsg::ImportProgress(Some(
            progress.to_owned(),
        ))));
        assert_eq!(
            tab.app.learn().progress.next_part(),
            Some(next),
            "{progress}"
        );
    }
}
