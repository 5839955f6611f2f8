//! The questions and buttons beside the headline lead from the first write to *What if…*.

use flotilla_app::session::act::Act;
use flotilla_app::session::view::RequestFlaw;
use flotilla_app::session::{FollowUp, NextQuestion, Remedy, Session};
use flotilla_app::what_if::{Contrast, RunChange};
use flotilla_explain::wording::WriteName;
use flotilla_raft::NodeSet;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::Config;
use flotilla_simulator::sim::kv::{ClientId, Operation};
use flotilla_text::i18n::Lang;
use test_support::{at_millis, seeds};

use crate::browser::{Tab, node};
use crate::outcomes::{try_all_rules, weigh};
use crate::rest::{first_visit, headline, opened, skip, step, world};

/// The first words of the follow-ups for a user with clients that retry only by hand.
const PATH: &str =
    "Survive Restart Cut WriteToOldLeader WriteAs Heal RetryOfGone LoseReply Retry HowManyCrashes";

fn request(session: &Session, operation: Operation) {
    let verb = Verb::Operation {
        client: ClientId(0),
        operation,
        node: None,
    };
    session.act(Act::Do(verb)).unwrap();
}

/// Writes the next value, as the form does.
fn write(session: &Session) {
    let value = world(session).operations().len() + 1;
    let key = "x".into();
    let value = value.to_string().into();
    request(session, Operation::Put { key, value });
}

fn follow_up_at_rest(session: &Session) -> Option<FollowUp> {
    session.act(Act::Play).unwrap();
    skip(session, 1_500);
    for _ in 0..2_000 {
        session.tick(0.05);
        let view = session.view();
        if view.narration.sentence.rest().is_some() {
            println!("{} {:?}", headline(session), view.follow_up);
            return view.follow_up;
        }
    }
    panic!("the lab does not rest: {}", headline(session));
}

/// Takes the cut that the page proposes: the leader, and as many followers as stay a minority.
fn cut_off_leader(session: &Session) {
    let world = world(session);
    let all = world.config().nodes;
    let leader = world.leader().unwrap();
    let followers = all.iter().filter(|&id| id != leader);
    let minority = [leader].into_iter().chain(followers);
    let minority = NodeSet::from_iter(minority.take((all.len() - 1) / 2));

    let groups = [minority, all.difference(minority)]
        .map(|group| Vec::from_iter(group.iter().map(|id| id.to_string())));
    step(session, &format!("partition = {groups:?}"));
}

fn press(session: &Session, remedy: &Remedy) {
    session.act(remedy.act()).unwrap();
    if remedy.writes() {
        write(session);
    }
}

/// Writes, and then does only what the follow-ups say. Returns their names, up to the one that leads to *What if…*.
fn follow_the_page(session: &Session) -> String {
    follow_up_at_rest(session);
    write(session);

    let mut names = Vec::new();
    while names.len() < 20 {
        let follow_up = follow_up_at_rest(session).expect("the path goes on");
        let name = match &follow_up {
            FollowUp::WhatIf => return names.join(" "),
            FollowUp::Remedy(remedy) => {
                press(session, remedy);
                format!("{remedy:?}")
            }
            FollowUp::Question(question) => {
                match question {
                    NextQuestion::Cut | NextQuestion::CutOffLeader(_) => cut_off_leader(session),
                    NextQuestion::Heal(_) | NextQuestion::HealOf(..) => {
                        step(session, "heal = true")
                    }
                    _ => press(session, &question.stand_in().unwrap()),
                }
                format!("{question:?}")
            }
        };
        names.push(name.split('(').next().unwrap().to_owned());
    }
    panic!("the path has no end: {names:?}");
}

#[test]
fn path_leads_to_what_if_with_three_and_five_servers() {
    for seed in 0..seeds(12) {
        for (count, end) in [
            (3, "CrashAnother Restart"),
            (5, "CrashAnother CrashAnother Restart"),
        ] {
            let session = first_visit();
            let config = Box::new(Config {
                nodes: (1..=count).map(node).collect(),
                ..Config::fresh()
            });
            session.act(Act::NewRun { config, seed }).unwrap();
            assert_eq!(
                follow_the_page(&session),
                format!("{PATH} {end}"),
                "seed {seed}"
            );
        }
    }
}

#[test]
fn path_leads_to_what_if_from_each_starting_point() {
    let automatic = PATH.replace(" RetryOfGone", "").replace(" Retry", "");
    for (address, path) in [
        ("lab/three", format!("{automatic} CrashAnother Restart")),
        (
            "lab/figure-2",
            format!("{PATH} CrashAnother CrashAnother Restart"),
        ),
    ] {
        let mut tab = Tab::new();
        tab.visit(address);
        assert_eq!(follow_the_page(tab.app.session()), path, "{address}");

        tab.reload();
        let follow_up = follow_up_at_rest(tab.app.session());
        assert_eq!(follow_up, Some(FollowUp::WhatIf), "{address}");
    }
}

#[test]
fn undo_leads_back_along_the_path() {
    let session = first_visit();
    follow_the_page(&session);

    // The restart, and the crash that has taken the majority.
    for _ in 0..2 {
        session.act(Act::Undo).unwrap();
    }
    let follow_up = follow_up_at_rest(&session);
    assert!(matches!(
        follow_up,
        Some(FollowUp::Remedy(Remedy::CrashAnother(_)))
    ));
}

#[test]
fn path_ends_with_a_lost_write_in_the_students_own_run() {
    for address in ["lab", "lab/three", "lab/figure-2"] {
        let mut tab = Tab::new();
        tab.visit(address);
        follow_the_page(tab.app.session());

        let first = try_all_rules(&mut tab).shown.remove(0);
        assert!(first.harm.loses_saved_write(), "{address}: {first:?}");
        let outcomes = weigh(&mut tab, RunChange::Rule(first.change));
        assert!(outcomes.heading().is_some_and(Contrast::loses_saved_write));

        let changed = tab.app.session().twin().unwrap().view();
        let mut flaws = changed.requests.iter().map(|request| request.flaw);
        assert!(flaws.any(|flaw| flaw == Some(RequestFlaw::Lost)));
    }
}

#[test]
fn last_button_goes_at_the_next_action_and_returns_with_undo() {
    for action in ["restart = 'all'", "request = { get = 'x' }"] {
        let mut tab = Tab::new();
        tab.visit("lab/figure-2");
        follow_the_page(tab.app.session());

        step(tab.app.session(), action);
        assert_eq!(follow_up_at_rest(tab.app.session()), None, "{action}");
        tab.reload();
        assert_eq!(follow_up_at_rest(tab.app.session()), None, "{action}");

        tab.act(Act::Undo);
        let follow_up = follow_up_at_rest(tab.app.session());
        assert_eq!(follow_up, Some(FollowUp::WhatIf), "{action}");
    }
}

#[test]
fn path_crashes_followers_although_the_last_server_leads() {
    let session = lab_at(
        2_000,
        "",
        "{ at = '0s', timeout = 'S5' },
        { at = '400ms', crash = 'S5' }, { at = '450ms', timeout = 'S1' }, { at = '500ms', restart = 'S5' },
        { at = '600ms', isolate = 'S1' }, { at = '650ms', timeout = 'S5' }, { at = '800ms', heal = true },
        { at = '1s', lose_reply = 'S5' },
        { request = { put = 'x', value = '1', beside = 'S5' } },
        { at = '1500ms', retry = 1 }",
    );
    assert_eq!(world(&session).leader(), Some(node(5)));

    let first = NextQuestion::HowManyCrashes(node(4));
    assert_eq!(follow_up_at_rest(&session), Some(first.into()));
    step(&session, "crash = 'S4'");
    let second = Remedy::CrashAnother(node(3));
    assert_eq!(follow_up_at_rest(&session), Some(second.into()));
}

/// The lab's usual settings with these of `[raft]`, at this time.
pub fn lab_at(millis: u64, raft: &str, steps: &str) -> Session {
    let session = opened(&format!(
        "title = 'T'\nuntil = '600s'\nproxy = {{ follow_hints = true, detect_down = true }}\nstep = [{steps}]\n\
         [raft]\nappend_once = true\n{raft}"
    ));
    session.run_until(at_millis(millis));
    session
}

/// S1 leads from the start, and the run has taken these steps within two seconds.
fn after(steps: &str) -> Session {
    lab_at(2_000, "", &format!("{S1_LEADS}, {steps}"))
}

fn question_at_rest(session: &Session) -> String {
    match follow_up_at_rest(session) {
        Some(FollowUp::Question(question)) => question.say(Lang::English),
        other => panic!("{other:?}"),
    }
}

const S1_LEADS: &str = "{ at = '0s', timeout = 'S1' }";
const WRITE: &str = "{ at = '1s', request = { put = 'x', value = '1', beside = 'S1' } }";
const CUT: &str =
    "{ at = '1001ms', partition = [['S1', 'S2'], ['S3', 'S4', 'S5']] }, { client_beside = 'S3' }";

#[test]
fn write_just_before_the_cut_counts_as_one_to_the_old_leader() {
    let session = after(&format!("{WRITE}, {CUT}"));
    let follow_up = follow_up_at_rest(&session);
    assert!(matches!(
        follow_up,
        Some(FollowUp::Remedy(Remedy::WriteAs(..)))
    ));
}

#[test]
fn cut_without_the_leader_is_healed_before_the_next_cut() {
    let session = after("{ at = '1s', isolate = 'S5' }");
    write(&session);
    assert_eq!(follow_up_at_rest(&session), Some(Remedy::Heal.into()));

    // That healing was not the experiment, so its question is still to come.
    press(&session, &Remedy::Heal);
    assert!(
        follow_the_page(&session)
            .contains("CutOffLeader WriteToOldLeader WriteAs Heal RetryOfGone")
    );
}

#[test]
fn follow_up_names_the_write_that_the_headline_does_not() {
    let read = |session: &Session| request(session, Operation::Get { key: "y".into() });

    let session = after(WRITE);
    read(&session);
    assert_eq!(
        question_at_rest(&session),
        "Will x=1 survive if S1 crashes?"
    );

    let session = after(&format!("{WRITE}, {CUT}"));
    session.act(Act::ChooseClient(node(3))).unwrap();
    write(&session);
    follow_up_at_rest(&session);
    read(&session);
    assert_eq!(
        question_at_rest(&session),
        "What will client A hear about x=1 if you heal?"
    );

    step(&session, "heal = true");
    follow_up_at_rest(&session);
    read(&session);
    let write = Operation::Put {
        key: "x".into(),
        value: "1".into(),
    };
    let retry = Remedy::RetryOf(1, WriteName::of(&write));
    assert_eq!(follow_up_at_rest(&session), Some(retry.into()));
}

#[test]
fn question_is_about_the_value_that_the_stores_hold() {
    let session = after(&format!("{WRITE}, {CUT}"));
    session.act(Act::ChooseClient(node(3))).unwrap();
    write(&session);
    follow_up_at_rest(&session);
    step(&session, "heal = true");
    follow_up_at_rest(&session);

    step(&session, "retry = 1");
    assert_eq!(
        question_at_rest(&session),
        format!(
            "Will x=1 survive if {} crashes?",
            world(&session).leader().unwrap()
        )
    );
}

#[test]
fn question_leaves_out_a_write_that_the_next_has_replaced() {
    let second = "{ at = '1s', request = { put = 'x', value = '2', beside = 'S1' } }";
    let session = after(&format!("{WRITE}, {second}"));
    assert_eq!(
        question_at_rest(&session),
        "Will x=2 survive if S1 crashes?"
    );
}

/// Presses the button that offers S2 an entry of its own term. S2 then commits its whole log.
fn write_for_commit(session: &Session) {
    let follow_up = follow_up_at_rest(session);
    let Some(FollowUp::Remedy(remedy @ Remedy::WriteForCommit { leader, .. })) = &follow_up else {
        panic!("{follow_up:?}");
    };
    assert_eq!(*leader, node(2));

    press(session, remedy);
    follow_up_at_rest(session);
    let world = world(session);
    let leader = world.server(node(2)).unwrap();
    assert_eq!(leader.commit_index(), leader.log().last_index());
}

const FIGURE_2: &str = "no_op = false\nreads = 'log'";

#[test]
fn retry_at_a_leader_without_an_own_entry_leads_to_a_write() {
    let steps = format!(
        "{S1_LEADS}, {{ at = '500ms', request = {{ put = 'x', value = '1', beside = 'S1' }} }},
        {{ at = '516ms', crash = 'S1' }}, {{ at = '600ms', timeout = 'S2' }}"
    );
    let session = lab_at(1_000, FIGURE_2, &steps);
    assert!(matches!(
        follow_up_at_rest(&session),
        Some(FollowUp::Question(NextQuestion::Retry(1)) | FollowUp::Remedy(Remedy::RetryOf(1, _)))
    ));

    step(&session, "retry = 1");
    write_for_commit(&session);
    assert_eq!(world(&session).tally().pending, 0);
}

#[test]
fn uncommitted_entry_of_an_earlier_term_leads_to_a_write() {
    let steps = format!(
        "{S1_LEADS}, {{ at = '500ms', partition = [['S1', 'S2'], ['S3', 'S4', 'S5']] }},
        {{ request = {{ put = 'x', value = '1', beside = 'S1' }} }},
        {{ at = '520ms', partition = [['S1'], ['S2', 'S3', 'S4', 'S5']] }}, {{ timeout = 'S2' }},
        {{ at = '2s', heal = true }}"
    );
    write_for_commit(&lab_at(3_000, FIGURE_2, &steps));
}

#[test]
fn read_at_a_leader_without_an_own_entry_leads_to_a_write() {
    let steps =
        "{ at = '0s', timeout = 'S2' }, { at = '1s', request = { get = 'x', beside = 'S2' } }";
    let session = lab_at(2_000, "no_op = false", steps);
    write_for_commit(&session);
    skip(&session, 3_000);
    assert_eq!(world(&session).tally().pending, 0);
}
