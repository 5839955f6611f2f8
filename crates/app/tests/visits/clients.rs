//! The free lab's form sends from clients that stand in the network.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::composer::ComposerMsg;
use flotilla_app::in_effect::move_far_away;
use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_app::session::view::{RequestSlot, UndoTarget, client_lines, listed_requests};
use flotilla_app::what_if::{RunChange, WhatIfMsg};
use flotilla_explain::Explained;
use flotilla_explain::state::Subject;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::kv::{ClientId, Operation};
use flotilla_simulator::sim::{Config, World};
use flotilla_text::i18n::Lang;

use crate::browser::{Tab, node, own_steps, project_file};
use crate::challenges::hand_out;
use crate::composer::{choose_goal, grade, students_link};
use crate::follow_ups::lab_at;
use crate::homework::hand_in;
use crate::rest::{headline, step};
use crate::worksheets::forecasts;

const FRAME: f64 = 1.0 / 30.0;

fn write(tab: &mut Tab, value: &str) {
    tab.act(Act::Do(Verb::Operation {
        client: ClientId(0),
        operation: Operation::Put {
            key: "x".into(),
            value: value.into(),
        },
        node: None,
    }));
}

fn world(tab: &Tab) -> World {
    tab.app
        .session()
        .timeline(|timeline| timeline.run().world().clone())
}

/// The form's client has a star.
fn clients(tab: &Tab) -> String {
    let view = tab.app.session().view();
    let names = view.clients.iter().map(|client| {
        format!(
            "{}{} {}",
            client.letter,
            if client.is_chosen { "*" } else { "" },
            client.beside
        )
    });
    Vec::from_iter(names).join(", ")
}

/// The leader S3 has saved x=0 for client A.
fn lab() -> Tab {
    let mut tab = Tab::new();
    tab.act(Act::Halt);
    tab.run_for(410);
    assert_eq!(clients(&tab), "");
    write(&mut tab, "0");
    tab.run_for(100);
    tab
}

/// Client A's x=1 waits at the isolated S3, and client B's x=2 is saved.
fn parted_lab() -> Tab {
    let mut tab = lab();
    tab.act(Act::Do(Verb::Isolate(node(3).into())));
    write(&mut tab, "1");
    tab.act(Act::ChooseClient(node(1)));
    write(&mut tab, "2");
    tab.run_for(1_000);
    tab
}

#[test]
fn cut_gives_each_side_a_client_and_undo_takes_it_away() {
    let mut tab = lab();
    tab.act(Act::Do(Verb::Isolate(node(3).into())));
    tab.run_for(1_000);
    assert_eq!(clients(&tab), "A* S3, B S1");

    tab.act(Act::ChooseClient(node(1)));
    tab.act(Act::Undo);
    assert_eq!(clients(&tab), "A* S3");
}

#[test]
fn form_takes_the_client_on_the_leaders_side() {
    let mut tab = lab();
    tab.act(Act::ChooseClient(node(5)));
    assert_eq!(clients(&tab), "A S3, B* S5");
    tab.act(Act::Do(Verb::Isolate(node(5).into())));
    assert_eq!(clients(&tab), "A* S3, B S5");
}

#[test]
fn remembered_run_chooses_the_client_of_its_last_request() {
    let mut tab = parted_lab();
    tab.act(Act::ChooseClient(node(3)));
    tab.wait();
    tab.reload();
    assert_eq!(clients(&tab), "A S3, B* S1");
}

#[test]
fn saved_run_keeps_its_letters_under_another_title() {
    let mut tab = Tab::new();
    tab.run_for(410);
    tab.act(Act::Do(Verb::Isolate(node(3).into())));
    tab.act(Act::ChooseClient(node(1)));
    write(&mut tab, "1");
    tab.run_for(100);
    assert_eq!(clients(&tab), "A S3, B* S1");

    tab.send(Msg::Save);
    let text = String::from_utf8(tab.downloads[0].1.clone()).unwrap();
    let mut other = Tab::new();
    other.drop_file("run.toml", &text.replace("A live run", "The minority"));
    other.run_for(510);
    assert_eq!(clients(&other), "A S3, B* S1");
}

#[test]
fn new_client_says_which_server_it_asks() {
    let mut tab = Tab::new();
    tab.run_for(410);
    write(&mut tab, "1");
    let client = tab.app.session().view().clients[0];
    assert_eq!((client.leader(), client.asks), (None, Some(node(3))));
}

#[test]
fn open_write_hides_no_later_result() {
    let mut tab = parted_lab();
    write(&mut tab, "3");
    assert_eq!(listed(&tab, 2), [2, 4]);
}

/// The numbers of the requests in a list with so many lines.
fn listed(tab: &Tab, room: usize) -> Vec<u64> {
    let view = tab.app.session().view();
    let listed = listed_requests(&view.requests, room).into_iter();
    listed.map(|request| request.record.number).collect()
}

/// The numbers of the requests, and the letter of a client that keeps an empty line.
fn slot_names(slots: &[RequestSlot<'_>]) -> String {
    let names = slots.iter().map(|slot| match slot {
        RequestSlot::Taken(request) => request.record.number.to_string(),
        RequestSlot::Reserved(letter) => letter.to_string(),
    });
    Vec::from_iter(names).join(" ")
}

#[test]
fn finished_requests_fold_first_and_only_without_room() {
    let mut tab = parted_lab();
    for value in ["3", "4"] {
        write(&mut tab, value);
        tab.run_for(200);
    }

    // Only request 2 is open.
    assert_eq!(listed(&tab, 5), [1, 2, 3, 4, 5]);
    assert_eq!(listed(&tab, 4), [2, 3, 4, 5]);
    assert_eq!(listed(&tab, 3), [2, 4, 5]);
    assert_eq!(listed(&tab, 1), [2]);
}

#[test]
fn phone_shows_the_chosen_client_and_the_latest_other_sender() {
    let lines = |tab: &Tab| {
        let view = tab.app.session().view();
        slot_names(&client_lines(&view.requests, &view.clients))
    };
    let mut tab = Tab::new();
    tab.run_for(410);
    tab.act(Act::Do(Verb::Isolate(node(3).into())));
    assert_eq!(lines(&tab), "A B");

    let clients = tab.app.session().view().clients;
    write(&mut tab, "1");
    assert_eq!(lines(&tab), "1 B");

    tab.act(Act::ChooseClient(clients[1].beside));
    write(&mut tab, "2");
    assert_eq!(lines(&tab), "1 2");

    tab.act(Act::Do(Verb::Isolate(node(5).into())));
    let third = tab.app.session().view().clients[2];
    tab.act(Act::ChooseClient(third.beside));
    assert_eq!(lines(&tab), "2 C");

    tab.act(Act::ChooseClient(clients[0].beside));
    assert_eq!(lines(&tab), "1 2");
}

#[test]
fn retried_write_takes_the_place_of_a_later_one() {
    let mut tab = lab();
    tab.act(Act::Do(Verb::LoseReply(node(3).into())));
    write(&mut tab, "1");
    write(&mut tab, "2");
    tab.run_for(200);
    tab.act(Act::Do(Verb::Retry(2)));
    tab.run_for(100);
    assert_eq!(listed(&tab, 1), [2]);
    assert_eq!(listed(&tab, 3), [1, 3, 2]);
    assert!(tab.app.session().view().requests[2].was_already_saved);
}

fn list_order(session: &Session) -> Vec<u64> {
    let requests = session.view().requests;
    requests
        .iter()
        .map(|request| request.record.number)
        .collect()
}

#[test]
fn retried_request_passes_an_open_one() {
    let steps = "{ at = '0s', timeout = 'S1' }, { at = '500ms', isolate = 'S1' },
        { at = '600ms', request = { put = 'x', value = '1', beside = 'S1' } },
        { at = '700ms', request = { put = 'x', value = '2', beside = 'S1' } },
        { at = '2s', retry = 1 }";
    assert_eq!(list_order(&lab_at(1_900, "", steps)), [1, 2]);
    assert_eq!(list_order(&lab_at(2_100, "", steps)), [2, 1]);
}

#[test]
fn automatic_retries_are_listed_after_the_write_they_replace() {
    let steps =
        "{ at = '0s', timeout = 'S1' }, { auto_retry = true }, { at = '500ms', isolate = 'S1' },
        { at = '1500ms', request = { put = 'x', value = '1', beside = 'S1' } },
        { at = '1600ms', request = { put = 'x', value = '2', beside = 'S1' } },
        { at = '2s', request = { put = 'x', value = '3', beside = 'S2' } },
        { at = '3s', heal = true }";
    let session = lab_at(6_000, "", steps);
    assert_eq!(list_order(&session), [3, 1, 2]);
}

#[test]
fn requests_keep_their_places_while_their_client_searches() {
    let mut tab = lab();
    tab.crash(3);
    write(&mut tab, "1");
    write(&mut tab, "2");
    for _ in 0..500 {
        tab.run_for(2);
        assert_eq!(list_order(tab.app.session()), [1, 2, 3]);
    }
    assert_eq!(world(&tab).tally().pending, 0);
}

#[test]
fn open_requests_of_two_searching_clients_keep_their_places() {
    let mut tab = lab();
    for server in [3, 4, 5] {
        tab.crash(server);
    }
    write(&mut tab, "1");
    tab.run_for(7);
    tab.act(Act::ChooseClient(node(2)));
    write(&mut tab, "2");

    for _ in 0..500 {
        tab.run_for(2);
        assert_eq!(list_order(tab.app.session()), [1, 2, 3]);
    }
    assert_eq!(world(&tab).tally().pending, 2);
}

#[test]
fn only_the_last_read_shows_while_an_open_request_is_folded() {
    let mut tab = parted_lab();
    tab.act(Act::ChooseClient(node(3)));
    write(&mut tab, "3");
    tab.act(Act::ChooseClient(node(1)));
    write(&mut tab, "4");
    tab.run_for(200);
    assert_eq!(listed(&tab, 2), [2, 4]);

    step(tab.app.session(), "request = { get = 'x' }");
    tab.run_for(200);
    assert_eq!(listed(&tab, 1), [6]);
}

#[test]
fn phone_prefers_a_clients_open_request_to_its_finished_one() {
    let mut tab = parted_lab();
    tab.act(Act::Do(Verb::Heal(None)));
    tab.run_for(1_000);
    tab.act(Act::ChooseClient(node(3)));
    write(&mut tab, "3");
    tab.run_for(200);

    let view = tab.app.session().view();
    assert_eq!(
        slot_names(&client_lines(&view.requests, &view.clients)),
        "2 3"
    );
}

#[test]
fn step_passes_over_the_reply_to_a_near_client() {
    let steps = "{ at = '0s', timeout = 'S1' },
        { at = '500ms', request = { put = 'x', value = '1', beside = 'S2' } },
        { at = '1s', request = { put = 'x', value = '2', beside = 'S2' } }";
    let session = lab_at(1_000, "", steps);

    // The second write finds the leader at once.
    for _ in 0..8 {
        session.act(Act::Step).unwrap();
        while session.is_playing() {
            session.tick(FRAME);
        }
        let reply = crate::rest::world(&session).operation(2).unwrap().ended;
        assert_ne!(Some(session.moment().at), reply);
    }
    assert_eq!(crate::rest::world(&session).tally().pending, 0);
}

#[test]
fn step_to_the_reply_of_a_far_client_tells_that_reply() {
    let mut tab = lab();
    tab.act(Act::Do(move_far_away(node(5))));
    tab.act(Act::ChooseClient(node(5)));

    // The second write finds the leader at once.
    for value in ["1", "2"] {
        write(&mut tab, value);
        for _ in 0..30 {
            tab.act(Act::Step);
            while tab.app.session().is_playing() {
                tab.app.session().tick(FRAME);
            }
            if world(&tab).tally().pending == 0 {
                break;
            }
        }

        let told = headline(tab.app.session());
        assert!(
            told.contains("lient B") && told.contains(&format!("x={value} is saved")),
            "{told}"
        );
        tab.run_for(1_000);
    }
}

#[test]
fn only_client_a_has_the_proxy_and_a_cut_can_strand_it() {
    let mut tab = Tab::new();
    tab.visit("lab/three");
    tab.run_for(1_000);
    let old = world(&tab).leader().unwrap();
    tab.act(Act::Do(Verb::Isolate(old.into())));
    write(&mut tab, "1");
    tab.run_for(1_000);

    let clients = tab.app.session().view().clients;
    let proxies = Vec::from_iter(clients.iter().map(|client| client.has_proxy));
    assert_eq!(proxies, [true, false]);

    let new = world(&tab).leader().unwrap();
    let cut = format!("A cut in the network keeps client A from the leader, {new}.");
    for _ in 0..20 {
        tab.run_for(130);
        let session = tab.app.session();
        let answer = session.timeline(|timeline| timeline.run().answer(Subject::Operation(1)));
        let answer = answer.say(Lang::English);
        assert_eq!(answer.matches(&cut).count(), 1, "{answer}");
    }
}

#[test]
fn undo_and_redo_name_the_client_and_its_write() {
    let name = |target| match target {
        Some(UndoTarget::Act(_, name)) => name.text(Lang::English),
        other => panic!("{other:?}"),
    };
    let mut tab = parted_lab();
    tab.act(Act::Do(Verb::Retry(2)));
    assert_eq!(name(tab.app.session().time().undo), "retry x=1 as client A");
    tab.act(Act::Undo);
    assert_eq!(name(tab.app.session().time().redo), "retry x=1 as client A");
}

#[test]
fn opened_file_gets_a_client_beside_its_proxy() {
    let mut tab = Tab::new();
    tab.drop_file(
        "run.toml",
        &project_file("examples/scenarios/leader_crash.toml"),
    );
    tab.run_for(2_000);
    write(&mut tab, "1");
    let client = tab.app.session().scene(None).client.unwrap();
    assert!(client.has_placeless);
    assert_eq!(client.placed.unwrap().len(), 1);
}

#[test]
fn run_with_clients_becomes_a_question_a_challenge_and_homework() {
    let mut lecturer = parted_lab();
    lecturer.act(Act::Do(Verb::LoseReply(node(1).into())));
    assert!(!forecasts(&mut lecturer).is_empty());
    assert!(
        hand_out(&mut lecturer)
            .unwrap()
            .app
            .session()
            .is_challenge()
    );

    let prepared = world(&lecturer);
    let wanted = [1, 2]
        .map(node)
        .into_iter()
        .find(|&id| Some(id) != prepared.leader())
        .unwrap();
    lecturer.follow("teach/homework");
    lecturer.send(Msg::Composer(ComposerMsg::AddOwnTask));
    choose_goal(&mut lecturer, &format!("Make {wanted} the leader."));

    let mut student = Tab::open(&Rc::default(), &students_link(&mut lecturer));
    assert_eq!(world(&student).digest(), prepared.digest());
    student.act(Act::Do(Verb::LoseReply(node(3).into())));
    assert_eq!(own_steps(student.app.session()), []);

    student.act(Act::Do(Verb::Timeout(wanted.into())));
    student.run_for(500);
    hand_in(&mut student, "Ana");
    assert_eq!(grade(&mut lecturer, &[&student.clipboard]), [(1, vec![])]);
}

#[test]
fn comparison_outlasts_a_clients_pause() {
    for wait in [5_000, 5_500, 6_000] {
        let mut tab = lab();
        for server in 1..=3 {
            tab.crash(server);
        }
        write(&mut tab, "1");
        tab.run_for(wait);
        tab.act(Act::Click(node(1)));

        tab.send(Msg::WhatIf(WhatIfMsg::Ask(Some(RunChange::PreVote(true)))));
        for _ in 0..50 {
            tab.send(Msg::Tick(FRAME));
        }
        tab.act(Act::SeekEnd);
        assert_eq!(world(&tab).tally().ok, 2, "after {wait} ms");
    }
}

/// Plays until no request is open. Returns the seconds on the screen, and prints the headlines.
fn seconds_until_saved(tab: &mut Tab) -> f64 {
    tab.act(Act::Play);
    let mut seconds = 0.0;
    let mut headline = String::new();
    while world(tab).tally().pending > 0 && seconds < 60.0 {
        let shown = tab.app.session().view().narration.say(Lang::English);
        if shown != headline {
            println!("{seconds:4.1} {shown}");
            headline = shown;
        }
        tab.app.session().tick(FRAME);
        seconds += FRAME;
    }
    tab.run_for(200);
    seconds
}

#[test]
fn writes_are_saved_within_seconds_on_the_screen() {
    let mut seconds = [const { Vec::new() }; 3];
    for seed in 1..=21 {
        let mut tab = Tab::new();
        tab.act(Act::NewRun {
            config: Box::new(Config::fresh()),
            seed,
        });
        tab.run_for(1_000);

        for (position, seconds) in seconds.iter_mut().enumerate() {
            if position == 1 {
                tab.act(Act::Click(world(&tab).leader().unwrap()));
            }
            write(&mut tab, &position.to_string());
            seconds.push(seconds_until_saved(&mut tab));
        }
    }

    let [first, after_crash, later] = seconds.map(|mut seconds| {
        seconds.sort_by(f64::total_cmp);
        seconds[seconds.len() / 2]
    });
    println!("medians: first {first:.1}, after a crash {after_crash:.1}, later {later:.1}");
    // The first write tells each of its beats in full.
    assert!(first <= 9.5 && after_crash <= 15.0 && later <= 5.5);
}

#[test]
fn long_pause_passes_quickly_once_a_leader_is_in_reach() {
    let mut tab = lab();
    tab.act(Act::Do(Verb::ManualTimeouts(true)));
    tab.act(Act::Do(Verb::Isolate(node(5).into())));
    tab.act(Act::ChooseClient(node(5)));
    write(&mut tab, "1");
    tab.run_for(10_000);

    let rest = |tab: &Tab| {
        let world = world(tab);
        world
            .lab_client_of(2)?
            .wait(2)
            .map(|(_, end)| end.since(world.now()).0)
    };
    while rest(&tab) < Some(1_500_000) {
        assert!(world(&tab).now().0 < 60_000_000, "no long pause begins");
        tab.run_for(50);
    }
    tab.act(Act::Do(Verb::Heal(None)));
    tab.act(Act::Play);
    for _ in 0..60 {
        tab.app.session().tick(1.0 / 60.0);
    }
    assert!(rest(&tab) < Some(100_000), "{:?}", rest(&tab));
}
