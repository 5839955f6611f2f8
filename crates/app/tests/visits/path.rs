//! A student follows the path through the course.

use flotilla_app::Msg;
use flotilla_app::learn::{CardMsg, LearnMsg, NextAction, NextStop, PathPart};
use flotilla_course::{CHAPTERS, LessonSeries, PATH};

use crate::browser::Tab;

/// Presses the main button until it leads away from the lessons. Returns the lessons on the way, and the last button's goal.
fn go_through_lessons(tab: &mut Tab, first: &str) -> (Vec<String>, NextStop) {
    tab.visit(&format!("lesson/{first}"));
    let mut met = Vec::new();
    for _ in 0..500 {
        let learn = tab.app.learn();
        let card = learn.shown_card().expect("a card is open");
        met.push(card.lesson.id.clone());

        let stop = learn.next_stop(card);
        if matches!(learn.onward(card), NextAction::Next | NextAction::Leave)
            && !matches!(stop, NextStop::Card(_) | NextStop::Lesson(_))
        {
            met.dedup();
            return (met, stop);
        }
        tab.send(Msg::Learn(LearnMsg::Card(CardMsg::GoOn)));
    }
    panic!("the button leads nowhere at {}", tab.address());
}

#[test]
fn chosen_lesson_leads_to_the_second_chapter() {
    let mut tab = Tab::new();
    let (met, stop) = go_through_lessons(&mut tab, "one-place-equal");

    assert_eq!(met, ["one-place-equal"]);
    assert!(stop == NextStop::Chapter(&CHAPTERS[1]));
    let progress = &tab.app.learn().progress;
    assert!(progress.has_finished(PathPart::Lessons));
    assert_eq!(progress.next_part(), Some(PathPart::Tour));
}

#[test]
fn first_lesson_leads_through_all_ten_to_their_recap() {
    let (met, stop) = go_through_lessons(&mut Tab::new(), PATH[0].0);

    assert_eq!(met, PATH.map(|(id, _)| id));
    assert!(stop == NextStop::Recap(LessonSeries::PATH));
}

#[test]
fn open_question_hides_the_number_of_needed_copies() {
    for card in [
        "two-are-left/two-of-two",
        "two-are-left/the-largest-group",
        "first-election/when-done",
    ] {
        let mut tab = Tab::new();
        tab.visit(&format!("lesson/{card}"));
        let view = tab.app.session().view();
        assert!(view.logs.iter().any(|log| log.leads), "{card}");
        assert!(view.logs.iter().all(|log| log.copies.is_none()), "{card}");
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
            "chapter/how-raft-works/repairing-a-log\none-place-equal/how-many-rejections",
            PathPart::Chapter(first),
        ),
        ("chapter/how-raft-works", PathPart::BeTheServer),
        (
            "chapter/how-raft-works\none-place-equal/how-many-rejections",
            PathPart::Lessons,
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
