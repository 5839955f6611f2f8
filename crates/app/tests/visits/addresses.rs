//! Addresses, the history, and links.

use std::rc::Rc;

use flotilla_app::exam::ExamMsg;
use flotilla_app::files::RunFile;
use flotilla_app::learn::{CardMsg, LearnMsg};
use flotilla_app::note::{Arrival, Note};
use flotilla_app::route::{ExamRoute, Route};
use flotilla_app::screen::{Place, Screen};
use flotilla_app::session::act::Act;
use flotilla_app::{Msg, ScriptCall};
use flotilla_course::{CHAPTERS, LessonSeries};

use crate::browser::{Browser, Tab, project_file};
use crate::controls::world;

#[test]
fn each_address_opens_its_screen_and_stays() {
    for (address, screen) in [
        ("", Screen::Lab),
        ("learn", Screen::Contents),
        ("search", Screen::Search),
        ("search/n%2F2%2B1+%E8%84%91", Screen::Search),
        ("lesson/recap", Screen::Recap(LessonSeries::Path)),
        ("lesson/recap/2", Screen::Recap(LessonSeries::Topic(1))),
        (
            "lesson/recap/electing-a-leader",
            Screen::Recap(LessonSeries::Section(&CHAPTERS[0].sections[3])),
        ),
        (
            "lesson/recap/putting-it-together",
            Screen::Recap(LessonSeries::Remaining),
        ),
        ("lesson/first-election/votes-needed", Screen::Card),
        ("logs/S1:+1+2/S2:+1", Screen::Question),
        ("practice/win-2-4711", Screen::Exercise),
        ("proof/wins-1/logs/1+2/1/1", Screen::Proof),
        ("your-raft", Screen::YourRaft),
        ("example-log", Screen::Report),
        ("teach", Screen::Teach),
        ("teach/prepare", Screen::Prepare),
        ("teach/present", Screen::Present),
        ("teach/homework", Screen::Composer),
        ("teach/grade", Screen::Grading),
    ] {
        let tab = Tab::open(&Rc::default(), address);
        assert_eq!(
            (tab.app.screen(), &tab.history[..]),
            (screen, &[address.to_owned()][..])
        );
    }
}

#[test]
fn typed_logs_survive_their_address() {
    for text in ["a) 1+2 / 3\n(b) 100%", "服务器：1、2", ""] {
        let route = Route::Exam(ExamRoute::Question(Some(text.to_owned())));
        assert_eq!(Route::parse(&route.to_string()), route);
    }
    assert_eq!(Route::parse("logs/1%E6%9"), Route::Exam(ExamRoute::Damaged));
}

#[test]
fn back_leads_from_the_example_to_your_raft() {
    let mut tab = Tab::new();
    tab.go_to(Place::YourRaft);
    tab.follow("example-log");
    assert_eq!(tab.app.screen(), Screen::Report);

    tab.traverse(-1);
    assert_eq!(tab.app.screen(), Screen::YourRaft);
    tab.traverse(1);
    assert_eq!(tab.app.screen(), Screen::Report);
}

#[test]
fn back_and_forward_walk_through_screens_and_cards() {
    let mut tab = Tab::new();
    tab.go_to(Place::Learn);
    tab.follow("lesson/first-election/first-timer");
    for _ in 0..3 {
        tab.send(Msg::Learn(LearnMsg::Card(CardMsg::GoOn)));
    }
    tab.go_to(Place::Exam);
    tab.send(Msg::Exam(ExamMsg::Ask("1".into())));
    tab.send(Msg::Exam(ExamMsg::Ask("1 2".into())));
    let history = [
        "",
        "learn",
        "lesson/first-election/first-timer",
        "lesson/first-election/candidate",
        "logs/1+2",
    ];
    assert_eq!(tab.history, history);
    tab.traverse(-2);
    assert!(
        tab.app
            .learn()
            .shown_card()
            .is_some_and(|card| card.place == 2 && card.choice.is_some())
    );
    tab.traverse(-2);
    assert_eq!(tab.app.screen(), Screen::Lab);
    tab.traverse(4);
    assert_eq!(tab.app.exam().question.text, "1 2");
    assert_eq!(tab.history, history);
}

#[test]
fn embedded_page_adds_nothing_to_history() {
    let mut tab = Tab::open(
        &Rc::new(Browser {
            is_embedded: true,
            ..Browser::default()
        }),
        "",
    );
    tab.make_run(7);
    for place in Place::ALL {
        tab.go_to(place);
    }
    assert_eq!(tab.history, ["teach"]);
    assert!(!tab.was_warned);
}

#[test]
fn link_shares_the_moment_and_back_returns_to_own_run() {
    let mut author = Tab::new();
    author.make_run(7);
    author.send(Msg::CopyLink);
    assert_eq!(author.address(), author.clipboard);

    let mut tab = Tab::new();
    tab.make_run(8);
    tab.visit(&author.clipboard);
    assert_eq!(tab.app.session().report(), author.app.session().report());
    assert_eq!(tab.app.arrival(), Some(Arrival::Shared));
    tab.traverse(-1);
    assert_eq!(tab.seed(), 8);
}

#[test]
fn note_about_a_link_lasts_until_the_visitor_takes_over() {
    let mut author = Tab::new();
    author.make_run(7);
    author.run_for(1_000);
    author.send(Msg::CopyLink);

    let leader = world(&author).leader().unwrap();
    for act in [
        Act::WriteTo(leader),
        Act::Click(leader),
        Act::Step,
        Act::SeekEvent(1),
    ] {
        let mut tab = Tab::new();
        tab.visit(&author.clipboard);
        tab.act(Act::ChooseClient(leader));
        assert_eq!(tab.app.arrival(), Some(Arrival::Shared));

        tab.act(act);
        assert_eq!(tab.app.arrival(), None);
    }
}

#[test]
fn link_opens_with_the_end_of_its_sentence() {
    let mut author = Tab::new();
    author.make_run(7);
    author.send(Msg::CopyLink);

    for address in [&*author.clipboard, "lesson/first-election/votes-needed"] {
        let tab = Tab::open(&Rc::default(), &format!("{address})."));
        assert_eq!(tab.address(), address);
    }

    let typed = Route::Exam(ExamRoute::Question(Some("S1: (1 2).".to_owned())));
    assert_eq!(Route::parse(&typed.to_string()), typed);
}

#[test]
fn bad_links_leave_the_screen_and_its_address() {
    let mut tab = Tab::open(&Rc::default(), "lesson/first-election/votes-needed");
    tab.visit("1.damaged");
    assert!(matches!(tab.app.note(), Some(Note::BadLink(_))));
    assert_eq!(tab.address(), "lesson/first-election/votes-needed");
}

#[test]
fn script_loads_into_the_lab_without_starting_time() {
    let mut tab = Tab::open(&Rc::default(), "lesson/first-election");
    let text = project_file("examples/scenarios/leader_crash.toml");
    let file = RunFile::parse(&text).unwrap();
    tab.send(Msg::Script(ScriptCall::Pause));
    tab.send(Msg::Script(ScriptCall::Load(text, file)));
    assert_eq!((tab.app.screen(), tab.address()), (Screen::Lab, ""));
    assert!(!tab.app.session().is_playing());
}
