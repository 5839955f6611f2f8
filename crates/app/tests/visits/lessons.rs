//! A reader's way through captions, and through a course that has changed.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::learn::{CardMsg, CardStatus, Choice, LearnMsg, library};
use flotilla_app::session::act::Act;
use flotilla_app::session::view::{FlightContent, Scene};
use flotilla_course::{COURSE, TOUR};
use flotilla_raft::Time;
use flotilla_simulator::scenario::all_hold;
use flotilla_simulator::scenario::lesson::{PicturePart, Show};
use flotilla_text::i18n::Lang;

use crate::browser::{Tab, node};

fn press(tab: &mut Tab, msg: CardMsg) {
    tab.send(Msg::Learn(LearnMsg::Card(msg)));
}

fn card(tab: &Tab) -> &str {
    tab.address().rsplit('/').next().expect("an address")
}

#[test]
fn tour_shows_no_no_op_before_it_explains_one() {
    for id in [
        "second-election",
        "majority-of-votes",
        "terms",
        "heartbeats",
    ] {
        let mut tab = Tab::open(&Rc::default(), &format!("lesson/raft-in-five-minutes/{id}"));
        while tab.app.session().is_playing() {
            tab.send(Msg::Tick(0.2));
            for flight in tab.app.session().scene(None).flights {
                assert!(
                    !matches!(flight.content, FlightContent::Entries { .. }),
                    "{id}"
                );
            }
        }
    }
}

#[test]
fn main_button_of_a_puzzle_shows_its_conclusion_first() {
    let address = "lesson/raft-in-five-minutes/it-survives";
    let card = |tab: &Tab| {
        let reading = tab.app.learn().shown_card().expect("a card is open");
        (reading.card().id.clone(), reading.is_concluded)
    };
    let send = |tab: &mut Tab, msg| tab.send(Msg::Learn(LearnMsg::Card(msg)));

    for first in [CardMsg::GoOn, CardMsg::Conclude] {
        let mut tab = Tab::open(&Rc::default(), address);
        send(&mut tab, first);
        assert_eq!(card(&tab), ("it-survives".to_owned(), true));
        send(&mut tab, CardMsg::GoOn);
        assert_eq!(card(&tab).0, "restart");
    }
}

#[test]
fn tour_shows_no_index_by_name() {
    let mut tab = Tab::open(&Rc::default(), "lesson/raft-in-five-minutes");
    let lesson = tab.app.learn().library.lesson(TOUR.id).expect("the tour");
    let mut marks = 0;
    for (place, card) in lesson.cards.iter().enumerate() {
        tab.send(Msg::Learn(LearnMsg::GoTo(place)));
        while card.is_caption && tab.app.session().is_playing() {
            tab.send(Msg::Tick(0.2));
        }

        // The table leaves out a mark that names an index while its card hides the indices.
        let hides_indices = card.picture.hidden.has(PicturePart::Indices);
        let mark = tab.app.session().decision_mark();
        marks += usize::from(mark.is_some());
        if let Some(mark) = mark.filter(|mark| !(hides_indices && mark.names_index())) {
            let words = mark.say(Lang::English);
            assert!(!words.contains("Index"), "{}: {words}", card.id);
        }
    }
    assert!(marks > 0);
}

fn tour_at_end_of(id: &str) -> Scene {
    let mut tab = Tab::open(&Rc::default(), &format!("lesson/raft-in-five-minutes/{id}"));
    while tab.app.session().is_playing() {
        tab.send(Msg::Tick(0.2));
    }
    tab.app.session().scene(None)
}

#[test]
fn tour_shows_the_votes_and_the_followers_that_it_speaks_of() {
    for id in ["candidate", "majority-of-votes"] {
        let scene = tour_at_end_of(id);
        let votes = scene.servers[0].counter.map(|votes| votes.quorums.needed);
        assert_eq!(votes, Some(3), "{id}");
        assert!(!scene.hidden.has(PicturePart::Counts), "{id}");
    }
    assert!(tour_at_end_of("the-leader").spotlight.includes(node(2)));
}

#[test]
fn a_card_hides_only_logs_that_have_nothing_to_tell() {
    let shows_logs = |steps: &str, keys: &str| {
        let mut tab = Tab::new();
        let lesson = format!(
            "title = 't'\nstep = [{{ at = '10ms', timeout = 'S1' }}, {steps}]\n\
             [lesson]\nid = 't'\ncard = [{{ id = 'a', at = '200ms', {keys} }}]"
        );
        tab.drop_file("t.toml", &lesson);
        assert!(tab.app.learn().shown_card().is_some(), "{lesson}");
        tab.app.learn().shows(Show::Logs)
    };
    let task = "ask = '.', goal = { leader = 'S2' }, allow = ['timeout']";
    let write = "{ at = '300ms', put = { key = 'x', value = '1' } }";

    assert!(!shows_logs("", task));

    assert!(
        shows_logs("{ at = '11ms', crash = 'S5' }", task),
        "S5 lacks the no-op"
    );
    assert!(shows_logs(&write.replace("300ms", "100ms"), task));
    assert!(shows_logs(
        "",
        &task.replace("'timeout'", "'timeout', 'request'")
    ));
    assert!(shows_logs(
        "",
        &task.replace("leader = 'S2'", "log = { S1 = [1, 2] }")
    ));
    assert!(shows_logs("", &format!("{task}, show = ['logs']")));
    assert!(shows_logs("", &format!("{task}, variables = ['votedFor']")));
    assert!(shows_logs("", "caption = '.'"));

    let question =
        "ask = '.', answer = [{ text = 'a', holds = { leader = 'S2' } }, { text = 'b' }]";
    assert!(!shows_logs("", question));
    assert!(shows_logs(write, question), "the run will write");
    assert!(!shows_logs(write, &format!("{question}, hide = ['trays']")));
}

#[test]
fn a_story_goes_on_where_it_stopped_and_only_its_tasks_count() {
    let mut tab = Tab::open(&Rc::default(), "lesson/raft-in-five-minutes/timers");
    assert!(tab.app.session().is_playing());
    press(&mut tab, CardMsg::GoOn);
    assert_eq!(tab.app.session().moment().at, Time(240_000));
    tab.follow("lesson/raft-in-five-minutes/one-server");
    while card(&tab) != "you-write" {
        press(&mut tab, CardMsg::GoOn);
    }
    assert!(tab.app.learn().progress.is_empty());

    tab.follow("lesson/raft-in-five-minutes/you-crash");
    assert_eq!(tab.app.session().spotlight().servers.len(), 1);
    tab.act(Act::Click(node(1)));
    // The run judges its goal at its next event.
    tab.run_for(1_000);
    assert!(
        !tab.app.session().is_playing(),
        "the next caption goes on from the goal"
    );
    assert_eq!(tab.app.learn().progress.tally(&TOUR), (1, 1));
}

#[test]
fn a_lesson_resumes_at_the_captions_before_its_first_open_question() {
    let mut tab = Tab::new();
    let progress = "raft-in-five-minutes/you-write\nraft-in-five-minutes/you-crash\n";
    tab.send(Msg::Learn(LearnMsg::ImportProgress(Some(progress.into()))));
    tab.follow("lesson/raft-in-five-minutes");
    assert_eq!(card(&tab), "second-election");
}

#[test]
fn progress_and_addresses_outlast_a_change_of_the_course() {
    let mut tab = Tab::new();
    let progress = "two-are-left/two-of-two\na-fourth-server/two-of-four\nthree-groups/the-largest-group\nhighest-term/back-with-a-high-term 0 1\n";
    tab.send(Msg::Learn(LearnMsg::ImportProgress(Some(progress.into()))));
    let progress = &tab.app.learn().progress;
    assert!(
        progress.is_done(library::find("two-are-left").unwrap()),
        "its other questions were lessons of their own"
    );
    let missed = CardStatus::Due { day: 0, right: 1 };
    assert_eq!(progress.of("a-loud-return/back".into()), Some(missed));
    tab.follow("lesson/highest-term/back-with-a-high-term");
    assert_eq!(tab.address(), "lesson/a-loud-return/back");
}

#[test]
fn added_questions_are_owed_only_by_new_readers() {
    let is_done_after_reload = |mut tab: Tab| {
        tab.reload();
        let lesson = library::find("two-are-left").expect("a lesson");
        tab.app.learn().progress.is_done(lesson)
    };
    let mut old = Tab::new();
    let progress = "two-are-left/two-of-two\n";
    old.send(Msg::Learn(LearnMsg::ImportProgress(Some(progress.into()))));
    assert!(is_done_after_reload(old));

    let mut new = Tab::open(&Rc::default(), "lesson/two-are-left/two-of-two");
    press(&mut new, CardMsg::Answer(Choice::Answer(0)));
    assert!(!is_done_after_reload(new));
}

#[test]
fn the_lab_knows_the_lesson_of_a_card_with_its_own_scenario() {
    let mut tab = Tab::open(&Rc::default(), "lesson/two-are-left/two-of-four");
    let leads_back = |tab: &Tab| {
        tab.app
            .learn()
            .is_source_of(&tab.app.lab_session().script())
    };
    assert!(!leads_back(&tab));
    tab.send(Msg::CopyToLab);
    assert!(leads_back(&tab));
}

#[test]
fn every_answer_plays_until_the_right_one_has_come_true() {
    let mut tab = Tab::new();
    let mut cut_short = Vec::new();
    for lesson in COURSE.iter().copied().flatten() {
        for card in lesson.asked {
            let address = format!("lesson/{}/{card}", lesson.id);
            for chosen in 0.. {
                // Another lesson in between makes the page forget the last answer.
                tab.follow("lesson/raft-in-five-minutes/one-server");
                tab.follow(&address);
                let reading = tab.app.learn().shown_card().expect("a card");
                if chosen >= reading.answers().len() {
                    break;
                }
                press(&mut tab, CardMsg::Answer(Choice::Answer(chosen)));
                press(&mut tab, CardMsg::GoOn);
                tab.settle();
                let reading = tab.app.learn().shown_card().expect("a card");
                assert_eq!(reading.chosen(), Some(chosen), "{address}");
                let right = &reading.answers()[reading.right.expect("a right answer")];
                let has_come_true = tab.app.session().timeline(|timeline| {
                    let run = timeline.run();
                    let mut conditions = right.holds.iter();
                    conditions.all(|holds| all_hold(&holds.items, run.world(), run.monitor()))
                });
                if !has_come_true {
                    cut_short.push(format!("{address}, answer {chosen}"));
                }
            }
        }
    }
    assert_eq!(cut_short, [""; 0]);
}

#[test]
fn an_attack_stops_at_the_false_claim_and_goes_on_to_the_harm() {
    let mut tab = Tab::open(&Rc::default(), "lesson/election-safety/one-vote");
    let status = |tab: &Tab| {
        tab.app
            .learn()
            .progress
            .of("election-safety/one-vote".into())
    };
    let is_safe = |tab: &Tab| {
        tab.app.session().timeline(|timeline| {
            timeline
                .run()
                .monitor()
                .violations()
                .iter()
                .all(|violation| !violation.property.is_in_figure_3())
        })
    };
    let go_on = |tab: &mut Tab| {
        press(tab, CardMsg::GoOn);
        tab.wait();
    };
    assert_eq!(status(&tab), None, "the step's own run is no answer");
    press(&mut tab, CardMsg::Attack(Some(0)));
    assert!(matches!(status(&tab), Some(CardStatus::Due { .. })));
    press(&mut tab, CardMsg::Attack(None));
    press(&mut tab, CardMsg::Attack(Some(1)));
    go_on(&mut tab);
    assert_eq!(tab.app.session().moment().at, Time(55_000));
    assert!(is_safe(&tab));
    go_on(&mut tab);
    go_on(&mut tab);
    assert_eq!(card(&tab), "one-vote");
    assert!(!is_safe(&tab));
    go_on(&mut tab);
    assert_eq!(card(&tab), "no-way-back");
    assert!(matches!(status(&tab), Some(CardStatus::Due { .. })));
}

#[test]
fn card_with_its_own_scenario_leaves_the_others_their_run() {
    let mut tab = Tab::open(&Rc::default(), "lesson/split-vote/all-at-once");
    assert!(
        tab.app.session().script().lesson.is_none(),
        "a saved copy would run all cards in this scenario"
    );
    tab.send(Msg::Learn(LearnMsg::GoTo(0)));
    assert_eq!(tab.app.session().script().seed, 2099);
}

#[test]
fn open_question_does_not_mark_a_leader_without_a_majority() {
    let marks = |tab: &Tab| {
        let session = tab.app.session();
        [
            session
                .scene(None)
                .servers
                .iter()
                .any(|server| server.is_stranded),
            session.view().logs.iter().any(|log| log.is_stranded),
        ]
    };
    let mut tab = Tab::open(
        &Rc::default(),
        "lesson/both-lists-count/replace-two-of-three",
    );
    assert_eq!(marks(&tab), [false; 2]);
    tab.send(Msg::CopyToLab);
    assert_eq!(marks(&tab), [true; 2]);
}

#[test]
fn task_is_done_once_its_goals_are_met_even_if_time_stands() {
    let mut tab = Tab::open(&Rc::default(), "lesson/first-election/stop-the-cluster");
    assert!(tab.app.session().spares_leader());
    tab.crash(4);
    assert!(!tab.app.session().has_reached_goal());
    tab.crash(5);
    assert!(tab.app.session().has_reached_goal());
}

#[test]
fn captions_before_the_first_question_mark_no_conflicts() {
    let tab = Tab::open(&Rc::default(), "lesson/longest-log/five-logs");
    assert!(!tab.app.session().marks_conflicts());
}
