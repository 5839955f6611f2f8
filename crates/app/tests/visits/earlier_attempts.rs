//! An update gives a challenge another start while a tab keeps an attempt at it.

use flotilla_app::Msg;
use flotilla_app::learn::{CardMsg, LearnMsg, LessonState};
use flotilla_app::route::{CardRoute, Route};
use flotilla_app::screen::Screen;
use flotilla_app::session::act::Act;
use flotilla_course::{CHALLENGES, RULE_CHALLENGES};
use flotilla_simulator::scenario::Verb;
use flotilla_timeline::share::encode;

use crate::browser::{Tab, node, own_steps};

/// Levels of an earlier version, with the servers of their starts.
const EARLIER_LEVELS: [(&str, &str); 3] = [
    ("vote-without-log-check", "nodes = 3"),
    (
        "vote-log-length-only",
        r#"nodes = 3
        node = [
            { id = "S1", term = 1, log = [] },
            { id = "S2", term = 1, log = [] },
            { id = "S3", term = 1, log = [1, 1] },
        ]"#,
    ),
    ("vote-compares-committed", "nodes = 3"),
];

fn go(tab: &mut Tab, lesson: &str, card: &str) -> LessonState {
    tab.send(Msg::Go(Route::Card(CardRoute::of_course(lesson, card))));
    tab.app.learn().shown_card().unwrap().clone()
}

fn time_out(tab: &mut Tab, server: u8) {
    tab.act(Act::Do(Verb::Timeout(node(server).into())));
}

/// A tab that keeps an attempt in this scenario for the level, and the state that the attempt has reached.
fn tab_with_attempt(level: &str, scenario: &str) -> (Tab, String) {
    let mut tab = Tab::new();
    tab.drop_file("start.toml", scenario);
    time_out(&mut tab, 1);
    tab.run_for(25);
    let link = encode(&tab.app.session().shared()).unwrap();
    let state = tab.app.session().report();

    let tab = Tab::new();
    let key = format!("flotilla-attempt/{}/{level}", RULE_CHALLENGES.id);
    tab.storage().borrow_mut().insert(key, link);
    (tab, state)
}

#[test]
fn attempt_at_a_changed_level_opens_in_the_lab() {
    for (level, servers) in EARLIER_LEVELS {
        let scenario = format!(
            r#"title = "Earlier"
            {servers}
            step = [{{ manual_timeouts = true }}]
            network = {{ latency = "10ms" }}
            proxy = {{ latency = "0ms" }}
            raft = {{ mutant = "{level}", no_op = false, fast_backup = false }}"#
        );
        let (mut tab, state) = tab_with_attempt(level, &scenario);

        // Neither a new attempt, a reload nor a new start takes its place.
        go(&mut tab, RULE_CHALLENGES.id, level);
        time_out(&mut tab, 2);
        tab.reload();
        tab.send(Msg::Learn(LearnMsg::Card(CardMsg::StartAgain)));
        time_out(&mut tab, 1);

        tab.send(Msg::OpenEarlierAttempt);
        assert!(tab.app.screen() == Screen::Lab, "{level}");
        assert_eq!(tab.app.session().report(), state, "{level}");

        go(&mut tab, RULE_CHALLENGES.id, level);
        assert_eq!(own_steps(tab.app.session()).len(), 1, "{level}");
    }
}

#[test]
fn attempt_goes_on_unless_a_setting_has_changed() {
    for lesson in [&CHALLENGES, &RULE_CHALLENGES] {
        for level in lesson.asked {
            let mut tab = Tab::new();
            go(&mut tab, lesson.id, level);
            tab.crash(1);
            tab.reload();
            let card = go(&mut tab, lesson.id, level);
            assert!(card.earlier_attempt.is_none(), "{level}");
        }
    }

    let mut tab = Tab::new();
    go(&mut tab, RULE_CHALLENGES.id, "forget-vote");
    time_out(&mut tab, 1);
    let mut attempt = tab.app.session().shared();
    attempt.branches[0].config.raft.no_op ^= true;

    let mut tab = Tab::new();
    let key = format!("flotilla-attempt/{}/forget-vote", RULE_CHALLENGES.id);
    let link = encode(&attempt).unwrap();
    tab.storage().borrow_mut().insert(key, link);
    let card = go(&mut tab, RULE_CHALLENGES.id, "forget-vote");
    assert!(card.earlier_attempt.is_some());
}
