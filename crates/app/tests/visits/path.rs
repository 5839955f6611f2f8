//! A student follows the path through the course.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::effect::SiteFile;
use flotilla_app::learn::{CardMsg, Choice, LearnMsg, NextAction, NextStop, PathPart};
use flotilla_app::route::Route;
use flotilla_course::draft::ReadyWorksheet;
use flotilla_course::{AnswerRun, CHAPTERS, CardMoment, LessonSeries, PATH, TOUR, all_lessons};
use flotilla_text::i18n::Lang;

use crate::browser::{Tab, project_file};
use crate::homework::press;
use crate::progress_files::{delete, import};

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
    assert!(stop == NextStop::Recap(LessonSeries::Path));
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
        import(&mut tab, progress);
        assert_eq!(
            tab.app.learn().progress.next_part(),
            Some(next),
            "{progress}"
        );
    }
}

#[test]
fn chapter_is_done_when_its_questions_are_answered() {
    for chapter in CHAPTERS {
        let mut tab = Tab::new();
        import(
            &mut tab,
            &format!("chapter/{}/check-yourself", chapter.name),
        );

        // A wrong answer counts too.
        for question in chapter.questions {
            let progress = &tab.app.learn().progress;
            assert!(!progress.has_finished(PathPart::Chapter(chapter)));
            let line = format!("question/{}/{}/0 done", chapter.name, question.id);
            import(&mut tab, &line);
        }
        let progress = &tab.app.learn().progress;
        assert!(progress.has_finished(PathPart::Chapter(chapter)));
    }
}

/// Opens *Learn* in a new tab of the same browser, and follows the tour's *Continue*. Returns the id of the card.
fn continue_tour(earlier: &Tab) -> Option<String> {
    let mut tab = Tab::open(earlier.browser(), "learn");
    let route = tab.app.learn().continuation(&TOUR)?;
    tab.follow(&Route::Card(route).to_string());
    Some(tab.app.learn().shown_card()?.card().id.clone())
}

#[test]
fn continue_opens_the_card_that_the_reader_saw_last() {
    let mut tab = Tab::open(&Rc::default(), "learn");
    assert_eq!(continue_tour(&tab), None);

    tab.follow("lesson/raft-in-five-minutes");
    while !tab.address().ends_with("/majority-of-votes") {
        tab.send(Msg::Learn(LearnMsg::Card(CardMsg::GoOn)));
    }
    assert_eq!(continue_tour(&tab).as_deref(), Some("majority-of-votes"));

    // The first open task follows the captions from card 5 on.
    tab.follow("lesson/raft-in-five-minutes/the-end");
    assert_eq!(continue_tour(&tab).as_deref(), Some("second-election"));

    delete(&mut tab, false);
    assert_eq!(continue_tour(&tab), None);
}

#[test]
fn finished_lesson_can_be_continued_until_its_last_card() {
    let mut tab = Tab::new();
    go_through_lessons(&mut tab, TOUR.id);
    assert_eq!(continue_tour(&tab), None);

    tab.follow("lesson/raft-in-five-minutes/timers");
    assert_eq!(continue_tour(&tab).as_deref(), Some("timers"));
}

#[test]
fn learn_lists_unfinished_lessons_after_a_restart() {
    let mut tab = Tab::new();
    tab.follow("lesson/split-vote/voted-for-another");
    tab.follow("lesson/first-election/when-done");

    let next = Tab::open(tab.browser(), "learn");
    let unfinished = next.app.learn().unfinished(Lang::English);
    let cards = Vec::from_iter(unfinished.iter().map(|(_, route)| &route.card));
    assert_eq!(cards, ["when-done", "voted-for-another"]);
}

#[test]
fn watching_a_run_answers_no_question() {
    let mut tab = Tab::open(&Rc::default(), "search/election");
    tab.send(Msg::Learn(LearnMsg::Watch(AnswerRun {
        lesson: "first-election".into(),
        card: "when-done".into(),
        moment: CardMoment::Outcome,
    })));
    press(&mut tab, CardMsg::PlayAgain);
    tab.follow("learn");
    assert!(tab.app.learn().stored.is_empty());

    tab.follow("lesson/first-election/when-done");
    press(&mut tab, CardMsg::Answer(Choice::NotSure));
    assert!(!tab.app.learn().progress.is_empty());
}

#[test]
fn worksheet_follows_the_language() {
    let mut tab = Tab::open(&Rc::default(), "lesson/worksheet-elections-3");
    tab.send(Msg::Language(Lang::Es));

    let title = &tab.app.learn().shown_card().unwrap().lesson.title;
    assert_eq!(
        title.get(Lang::Es),
        ReadyWorksheet::ALL[0].title.get(Lang::Es)
    );
}

#[test]
fn lesson_that_was_not_fetched_can_be_tried_again() {
    let mut tab = Tab::new();
    tab.app
        .update(Msg::Go(Route::parse("lesson/first-election")));
    let failure = Err("Failed to fetch".to_owned());
    tab.send(Msg::Fetched(SiteFile::Lesson("first-election"), failure));
    assert!(tab.app.learn().shown_card().is_none());

    tab.send(Msg::Learn(LearnMsg::Retry));
    assert!(tab.app.learn().shown_card().is_some());
}

/// Opens the search, and delivers all of its files but the lesson with this id.
fn search_without(hanging: &str) -> Tab {
    let mut tab = Tab::new();
    tab.is_quick = false;
    tab.follow("search/paxos");

    for file in [SiteFile::Answers, SiteFile::Keywords] {
        tab.send(Msg::Fetched(file, Ok(project_file(&file.path()))));
    }
    for lesson in all_lessons().filter(|lesson| lesson.id != hanging) {
        let text = project_file(&format!("course/lessons/{}.toml", lesson.id));
        tab.send(Msg::Fetched(SiteFile::Lesson(lesson.id), Ok(text)));
    }
    tab
}

#[test]
fn search_goes_on_without_a_file_that_hangs() {
    let finds = |tab: &Tab| {
        let hits = tab.app.learn().library.search("paxos", Lang::English);
        !hits.is_empty()
    };
    let mut tab = search_without("split-vote");
    tab.wait();
    assert!(!finds(&tab), "files were still arriving");

    tab.wait();
    assert!(finds(&tab));
    assert!(tab.app.learn().library.has_failures());

    // The button tries the file again, and the results stay.
    tab.send(Msg::Learn(LearnMsg::ShowSearch));
    assert!(finds(&tab));
    assert!(tab.app.learn().library.has_failures());

    tab.settle();
    assert!(finds(&tab));
    assert!(!tab.app.learn().library.has_failures());
}

#[test]
fn lesson_that_hangs_says_so_and_opens_if_it_arrives() {
    let mut tab = search_without("split-vote");
    tab.follow("lesson/split-vote");
    tab.wait();
    tab.wait();
    let pending = tab.app.learn().pending.as_ref().unwrap();
    assert_eq!(
        pending.failure.as_deref(),
        Some("lessons/split-vote.toml: timeout")
    );

    tab.settle();
    assert!(tab.app.learn().shown_card().is_some());
}

#[test]
fn worksheet_and_recap_do_not_wait_for_ever() {
    let mut tab = search_without(PATH[0].0);
    tab.follow("lesson/worksheet-elections-3");
    tab.wait();
    tab.wait();
    assert!(tab.app.learn().shown_card().is_some());

    tab.follow("lesson/recap");
    tab.wait();
    tab.wait();
    assert!(matches!(tab.app.learn().recap, Some(Err(_))));
    tab.settle();
    assert!(matches!(tab.app.learn().recap, Some(Ok(_))));
}
