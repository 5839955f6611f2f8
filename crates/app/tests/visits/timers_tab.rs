//! When the tab *Timers* shows its forecast.

use flotilla_app::race::RaceLine;
use flotilla_app::session::act::Act;
use flotilla_app::session::{Session, TimerAct};
use flotilla_raft::Term;

use crate::browser::Tab;
use crate::timers::{bars, let_arrive, skip, step, timer};

const FRAME: f64 = 0.05;

fn verdict(session: &Session) -> Option<RaceLine> {
    Some(session.timers(true).shown_result()?.verdict.clone())
}

/// The user has crashed the leader of the free lab, and its last heartbeats are still on their way.
fn own_crash() -> Session {
    let session = Tab::open(&Default::default(), "lab").app.session().clone();
    session.act(Act::Halt).unwrap();
    skip(&session, 1_000);
    while !session.scene(None).flights.is_empty() {
        skip(&session, 1);
    }
    while session.scene(None).flights.is_empty() {
        skip(&session, 1);
    }
    assert!(step(&session, "crash = 'leader'"));
    session
}

#[test]
fn forecast_waits_until_a_bar_is_touched() {
    let session = own_crash();
    let_arrive(&session);
    assert_eq!(verdict(&session), None);

    timer(&session, TimerAct::Grab(bars(&session)[0].0));
    timer(&session, TimerAct::Cancel);
    assert!(verdict(&session).is_some());

    assert!(step(&session, "crash = 'follower'"));
    assert!(verdict(&session).is_some(), "it stays in this run");
}

#[test]
fn one_press_pauses_at_the_forecast() {
    let session = own_crash();
    session.act(Act::Play).unwrap();
    timer(&session, TimerAct::ShowForecast);
    for _ in 0..100 {
        session.tick(FRAME);
    }
    assert!(matches!(
        verdict(&session),
        Some(RaceLine::Wins(_, Term(2)))
    ));
}

#[test]
fn prepared_race_shows_its_forecast_at_once_and_after_an_action() {
    let mut tab = Tab::new();
    tab.follow("lab/race");
    let session = tab.app.session().clone();
    assert!(verdict(&session).is_some());
    assert!(step(&session, "crash = 'S1'"));
    assert!(verdict(&session).is_some());
}

#[test]
fn forecast_goes_when_the_next_term_starts() {
    let mut tab = Tab::new();
    tab.follow("lab/race");
    let session = tab.app.session().clone();
    assert_eq!(verdict(&session), Some(RaceLine::NobodyWins(Term(2))));

    session.act(Act::Play).unwrap();
    while session.view().nodes.iter().all(|node| node.term <= Term(2)) {
        assert!(verdict(&session).is_some());
        session.tick(FRAME);
    }
    assert_eq!(verdict(&session), None);
}
