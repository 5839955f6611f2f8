//! The free lab shows the causes of its results, and comes to rest. The frames are made up, so no test depends on a clock.

use flotilla_app::diagram::history::outcome;
use flotilla_app::host::Clock;
use flotilla_app::in_effect::{InEffect, move_far_away};
use flotilla_app::session::act::Act;
use flotilla_app::session::view::Remark;
use flotilla_app::session::{FollowUp, Remedy, Session};
use flotilla_explain::Run;
use flotilla_explain::facts::{MissingResult, blocked_hint};
use flotilla_explain::narration::Situation;
use flotilla_raft::Span;
use flotilla_simulator::scenario::{Verb, parse};
use flotilla_simulator::sim::kv::{ClientId, Operation};
use flotilla_simulator::sim::{Config, World};
use flotilla_text::i18n::Lang;
use test_support::{Random, seeds};

use crate::browser::{node, project_file};

const FRAME: f64 = 0.05;

/// One headline, with its seconds on the screen and those in which time stood.
#[derive(Debug)]
pub struct TimedHeadline {
    pub words: String,
    pub seconds: f64,
    waited: f64,
}

/// S3 wins its first election.
pub fn first_visit() -> Session {
    Session::of_free_lab(Clock {
        millis: || 0.0,
        wake: || (),
    })
}

pub fn lab() -> Session {
    let session = first_visit();
    skip(&session, 500);
    session
}

pub fn opened(scenario: &str) -> Session {
    let session = first_visit();
    session
        .act(Act::Open(parse(scenario).unwrap().into()))
        .unwrap();
    session
}

/// Takes a step that is written as in a file.
pub fn step(session: &Session, verb: &str) {
    let scenario = parse(&format!("title = 'T'\n[[step]]\n{verb}")).unwrap();
    session
        .act(Act::Do(scenario.steps[0].verb.clone()))
        .unwrap();
}

pub fn write(session: &Session, key: &str) {
    let operation = Operation::Put {
        key: key.into(),
        value: "1".into(),
    };
    let verb = Verb::Operation {
        client: ClientId(0),
        operation,
        node: None,
    };
    session.act(Act::Do(verb)).unwrap();
}

pub fn skip(session: &Session, millis: u64) {
    session.run_until(session.moment().at + Span::from_millis(millis));
}

pub fn world(session: &Session) -> World {
    session.timeline(|timeline| timeline.run().world().clone())
}

fn highest_term(session: &Session) -> u64 {
    session
        .view()
        .nodes
        .iter()
        .map(|node| node.term.0)
        .max()
        .unwrap()
}

pub fn headline(session: &Session) -> String {
    session.view().narration.say(Lang::English)
}

pub fn remedy(session: &Session) -> Option<Remedy> {
    match session.view().follow_up? {
        FollowUp::Remedy(remedy) => Some(remedy),
        FollowUp::Question(_) | FollowUp::WhatIf => None,
    }
}

pub fn watch(session: &Session, seconds: u32) -> Vec<TimedHeadline> {
    let mut shots: Vec<TimedHeadline> = Vec::new();
    for _ in 0..20 * seconds {
        let words = headline(session);
        if shots.last().is_none_or(|shot| shot.words != words) {
            shots.push(TimedHeadline {
                words,
                seconds: 0.0,
                waited: 0.0,
            });
        }

        let shot = shots.last_mut().unwrap();
        shot.seconds += FRAME;
        shot.waited += session.run().wait.map_or(0.0, |_| FRAME);
        session.tick(FRAME);
    }

    for shot in &shots {
        println!("{:4.1} {:3.1} {}", shot.seconds, shot.waited, shot.words);
    }
    shots
}

fn shot<'a>(shots: &'a [TimedHeadline], words: &str) -> &'a TimedHeadline {
    let found = Vec::from_iter(shots.iter().filter(|shot| shot.words.ends_with(words)));
    assert_eq!(found.len(), 1, "{words}");
    found[0]
}

#[test]
fn first_visit_ends_with_the_situation_and_keeps_it_in_a_pause() {
    let session = first_visit();
    let shots = watch(&session, 20);
    assert!(shot(&shots, "3 of 5 votes.").waited > 2.9);

    for act in [Act::Halt, Act::Play] {
        session.act(act).unwrap();
        session.tick(FRAME);
        assert_eq!(headline(&session), "S3 leads. All 5 logs agree.");
        assert_eq!(remedy(&session), None);
        assert_eq!(session.view().opening.unwrap().leader, Some(node(3)));
    }
    let (_, answer) = session.answer(&session.view().narration).unwrap();
    assert!(answer.say(Lang::English).contains("vote"));

    write(&session, "x");
    assert!(headline(&session).contains("x=1"));
    watch(&session, 20);
    assert_eq!(headline(&session), "x=1 is saved.");
    assert_eq!(session.view().opening, None);
}

#[test]
fn win_shows_no_count_of_copies() {
    let session = first_visit();
    let mut frames = 0;
    for _ in 0..400 {
        session.tick(FRAME);
        if headline(&session).contains("wins") {
            frames += 1;
            assert!(session.view().logs.iter().all(|log| log.copies.is_none()));
        }
    }
    assert!(frames >= 60);
}

#[test]
fn later_win_has_no_wait() {
    let session = lab();
    step(&session, "crash = 'leader'");
    assert_eq!(shot(&watch(&session, 20), "of 5 votes.").waited, 0.0);
}

#[test]
fn violation_stands_even_under_a_load() {
    let scenario = project_file("examples/wrong-rules/truncate-on-heartbeat.toml");
    let mut run = Run::of(test_support::scenario(&scenario));
    run.run_to_end();
    let first = run.monitor().violations()[0].at;

    let load = "load = { clients = 1, rate = 1, until = '60s' }";
    let session = opened(&format!(
        "{scenario}\n[[step]]\nat = '{}us'\n{load}",
        first.0 - 5_000
    ));
    while session.is_playing() && !session.view().narration.sentence.is_violation() {
        session.tick(FRAME);
    }
    assert!(session.run().under_load && session.run().wait.is_some());
}

#[test]
fn long_headline_stays_longer_than_a_short_one() {
    let session = opened(&project_file("tests/data/two-leaders-and-repair.toml"));
    let mut shots = watch(&session, 60);
    shots.pop();
    let words = |shot: &TimedHeadline| shot.words.split(' ').count();
    shots.retain(|shot| !shot.words.contains("reject"));

    assert!(shots.iter().any(|shot| shot.seconds < 1.8));
    assert!(
        shots
            .iter()
            .all(|shot| words(shot) < 15 || shot.seconds > 2.3)
    );
}

#[test]
fn follower_rejects_and_its_leader_goes_back_in_one_headline() {
    for (has_snapshot, end) in [(true, "sends its snapshot."), (false, "from entry 2 on.")] {
        let session = lab();
        step(&session, "crash = 'S1'");
        for key in ["a", "b", "c"] {
            write(&session, key);
            skip(&session, 100);
        }
        if has_snapshot {
            step(&session, "snapshot = 'leader'");
        }
        step(&session, "restart = 'S1'");

        let shots = watch(&session, 20);
        let rejection = shot(&shots, "entry 4.");
        let step_back = shot(&shots, end);
        assert!(step_back.words.starts_with(&rejection.words));
        assert!(rejection.waited > 2.9 && step_back.seconds >= 1.5);
        assert!((0.9..=1.5).contains(&(rejection.seconds - rejection.waited)));
        assert!(rejection.seconds + step_back.seconds <= 6.0);
    }
}

#[test]
fn repeated_steps_back_are_told_once() {
    let session = opened(
        "title = 'T'\nnodes = 3\nstep = [{ timeout = 'S1' }]\nnode = [\
         { id = 'S1', log = [1, 5, 5, 5] }, { id = 'S2', log = [1, 5, 5, 5] }, { id = 'S3', log = [1, 2, 3, 4] }]",
    );
    let shots = watch(&session, 30);
    assert!(shot(&shots, "step by step.").seconds < 3.0);
    assert!(shot(&shots, "from entry 2 on.").seconds >= 1.5);
}

#[test]
fn stuck_cluster_says_why_and_its_remedy_works() {
    let cases = [
        (
            "crash = ['S1', 'S2', 'S3']",
            "Only 2 of 5 servers are running",
            Remedy::Restart(node(1)),
        ),
        (
            "crash = ['S2', 'S4', 'S5']",
            "S3 cannot commit",
            Remedy::Restart(node(2)),
        ),
        (
            "pause = ['S3', 'S4', 'S5']",
            "Only 2 of 5 servers are running",
            Remedy::Resume(node(3)),
        ),
        (
            "partition = [['S1', 'S2'], ['S3'], ['S4', 'S5']]",
            "S3 cannot commit",
            Remedy::Heal,
        ),
    ];
    for (fault, words, offered) in cases {
        let session = lab();
        step(&session, fault);
        watch(&session, 10);
        assert!(headline(&session).starts_with(words), "{fault}");
        assert_eq!(remedy(&session), Some(offered.clone()));
        let (_, answer) = session.answer(&session.view().narration).unwrap();
        assert!(!answer.causes.is_empty(), "{fault}");

        session.act(offered.act()).unwrap();
        watch(&session, 40);
        assert!(headline(&session).contains(" leads. "), "{fault}");
    }
}

#[test]
fn client_of_an_old_leader_is_offered_the_other_client() {
    let session = lab();
    write(&session, "x");
    skip(&session, 100);
    step(&session, "isolate = 'leader'");
    write(&session, "y");
    let shots = watch(&session, 40);
    assert!(shot(&shots, "y=1 is stuck at the old leader.").seconds > 10.0);

    session.act(remedy(&session).unwrap().act()).unwrap();
    write(&session, "z");
    assert_eq!(remedy(&session), None);
    skip(&session, 200);
    assert_eq!(session.view().requests.last().unwrap().state, None);
}

#[test]
fn hopeless_cluster_slows_down_and_stops() {
    let faults = [
        "crash = ['S1', 'S2']",
        "partition = [['S1', 'S2'], ['S3', 'S4'], ['S5']]",
        "network = { latency = '400ms' }",
    ];
    for (fault, has_write) in faults
        .into_iter()
        .flat_map(|fault| [(fault, false), (fault, true)])
    {
        let session = lab();
        step(&session, "crash = 'S3'");
        step(&session, fault);
        if has_write {
            write(&session, "x");
        }

        watch(&session, 60);
        let terms = highest_term(&session) - 1;
        println!("{terms} terms");
        assert!((3..=15).contains(&terms), "{fault}");
        watch(&session, 55);
        assert!(session.is_playing());

        watch(&session, 10);
        assert_eq!(
            session.time().remark.as_deref(),
            Some(&Remark::LeftAlone),
            "{fault}"
        );
        assert!(headline(&session).ends_with("nobody can win."));
    }
}

#[test]
fn situations_come_true_after_random_faults() {
    let mut counts = [0; 2];
    for seed in 0..seeds(150) {
        let session = first_visit();
        let config = Box::new(Config::fresh());
        session.act(Act::NewRun { config, seed }).unwrap();
        let mut random = Random(seed);
        for _ in 0..5 {
            skip(&session, 50 + random.below(400));
            write(&session, "x");
            let server = node(1 + random.below(5) as u8).into();
            let verb = [Verb::Crash, Verb::Pause, Verb::Isolate][random.below(3) as usize];
            // A server that is down cannot crash again.
            _ = session.act(Act::Do(verb(server)));
            skip(&session, 600);

            let Some(situation) = Situation::of_world(&world(&session)) else {
                continue;
            };
            counts[usize::from(situation.is_hopeless())] += 1;
            let committed = session.view().committed;
            if let Some(leader) = world(&session).leader() {
                session.act(Act::WriteTo(leader)).unwrap();
            }
            skip(&session, 1_000);
            assert_eq!(
                session.view().committed == committed,
                situation.is_hopeless(),
                "seed {seed}: {situation:?}"
            );
        }
    }
    assert!(counts.iter().all(|&count| count > seeds(100)), "{counts:?}");
}

#[test]
fn ordinary_write_plays_without_extra_marks() {
    let session = lab();
    write(&session, "x");
    for _ in 0..200 {
        session.tick(FRAME);
        assert_eq!(session.decision_mark(), None);
        assert_eq!(session.view().commit_note, None);
    }
    assert_eq!(session.view().committed.0, 2);
}

#[test]
fn equal_stores_show_the_same_keys_after_a_snapshot() {
    let session = lab();
    for key in ["a", "b", "c", "d"] {
        write(&session, key);
        skip(&session, 150);
    }
    step(&session, "snapshot = 'leader'");

    let view = session.view();
    assert!(view.states.iter().all(|state| state.latest.len() == 4));
}

#[test]
fn copies_in_memory_wait_for_their_slow_disks() {
    let session = opened("title = 'T'\nnodes = 3\ndisk.sync = '50ms'\nstep = [{ timeout = 'S1' }]");
    skip(&session, 500);
    session.act(Act::WriteTo(node(1))).unwrap();

    let mut counts = Vec::new();
    for _ in 0..120 {
        skip(&session, 1);
        let copies = session.view().logs[0].copies;
        counts.extend(
            copies.map(|copies| (copies.confirmed.counted.len(), copies.awaiting_disk.len())),
        );
    }
    assert!(counts.contains(&(1, 2)), "{counts:?}");
}

#[test]
fn headline_tells_all_links_of_a_server_that_moves() {
    let session = lab();
    session.act(Act::Do(move_far_away(node(2)))).unwrap();
    assert!(headline(&session).starts_with("S2 is far away"));

    let far = InEffect::far(node(2), &world(&session)).unwrap();
    session.act(Act::Do(far.ending())).unwrap();
    assert!(headline(&session).starts_with("The links between S2 and S1, S3, S4 and S5"));
}

#[test]
fn endless_elections_get_their_cause_once_and_slow_down() {
    let cases = [
        ("network = { loss = 0.7 }", "too many messages are lost."),
        ("network = { loss = 1.0 }", "too many messages are lost."),
        (
            "network = { latency = '130ms..180ms' }",
            "votes often take longer than a timeout.",
        ),
    ];
    for (fault, cause) in cases {
        let session = lab();
        step(&session, fault);
        step(&session, "crash = 'leader'");
        assert_rests_on(&session, cause);
        assert_eq!(remedy(&session), None);
    }
}

#[test]
fn follower_that_hears_nobody_is_named_and_healing_helps() {
    let session = lab();
    step(
        &session,
        "cut = { from = ['S2', 'S3', 'S4', 'S5'], to = 'S1' }",
    );
    assert_rests_on(&session, "S1 hears nobody, and keeps deposing the leaders.");

    session.act(remedy(&session).unwrap().act()).unwrap();
    watch(&session, 40);
    let view = session.view();
    let last_index = view.logs[0].log.last_index();
    assert!(view.narration.sentence.rest().is_some() && remedy(&session).is_none());
    assert!(view.logs.iter().all(|log| log.commit == last_index));
}

/// The headline comes within a minute, and stays while the terms rise slowly.
fn assert_rests_on(session: &Session, cause: &str) {
    let shots = watch(session, 60);
    assert!(shots.last().unwrap().words.ends_with(cause), "{cause}");
    shot(&shots, cause);

    let term = highest_term(session);
    assert_eq!(watch(session, 30).len(), 1, "{cause}");
    assert!(highest_term(session) <= term + 8, "{cause}");

    let (_, answer) = session.answer(&session.view().narration).unwrap();
    assert!(
        !answer.causes.is_empty() && !answer.is_incomplete,
        "{answer:?}"
    );
}

#[test]
fn saved_write_is_news_among_endless_elections() {
    let session = lab();
    step(
        &session,
        "cut = { from = ['S2', 'S3', 'S4', 'S5'], to = 'S1' }",
    );
    watch(&session, 60);

    let is_saved = |shot: &TimedHeadline| shot.words.contains("is on a majority");
    let mut shots = Vec::new();
    for _ in 0..400 {
        match world(&session).leader() {
            Some(leader) if !shots.iter().any(is_saved) => {
                session.act(Act::WriteTo(leader)).unwrap();
                shots = watch(&session, 15);
            }
            _ => skip(&session, 10),
        }
    }
    assert!(shots.iter().any(is_saved));
    assert!(shots.iter().all(|shot| !shot.words.contains("times out")));
}

#[test]
fn lasting_leader_ends_endless_elections_with_its_win() {
    let session = first_visit();
    let config = Box::new(Config::fresh());
    // Few leaders last in this network. With this seed, the winner of term 9 does.
    session.act(Act::NewRun { config, seed: 33 }).unwrap();
    step(&session, "network = { latency = '100ms..130ms' }");

    let shots = watch(&session, 400);
    let mut from_cause = shots
        .iter()
        .skip_while(|shot| !shot.words.starts_with("Election follows election"));
    assert!(from_cause.nth(1).unwrap().words.contains("wins term 9"));
}

#[test]
fn resting_headline_names_the_two_gravest_faults() {
    let cases: [(&[&str], _); 8] = [
        (
            &["link = { from = 'S1', to = 'S3', loss = 0.9 }"],
            "Its link with S1 loses many messages.",
        ),
        (
            &["cut = { from = 'S1', to = 'S3' }"],
            "S1 hears it, but cannot answer.",
        ),
        (
            &["link = { from = 'S1', to = 'S3', loss = 1.0 }"],
            "S1 hears it, but cannot answer.",
        ),
        (&["isolate = 'S1'"], "S1 is cut off from it."),
        (
            &["node = { id = 'S1', disk_hangs = true }"],
            "The disk of S1 hangs.",
        ),
        (&["pause = ['S1', 'S2']"], "S1 and S2 are paused."),
        (
            &["cut = { from = 'S1', to = 'S3' }", "pause = 'S2'"],
            "S2 is paused. S1 cannot answer S3.",
        ),
        (
            &["pause = 'S1'", "crash = 'S2'"],
            "S2 is down. S1 is paused.",
        ),
    ];
    for (faults, words) in cases {
        let session = lab();
        for fault in faults {
            step(&session, fault);
        }
        watch(&session, 20);
        assert_eq!(headline(&session), format!("S3 leads. {words}"));

        let (_, answer) = session.answer(&session.view().narration).unwrap();
        // Each fault stands between the votes and the majority. It came after the election, and is none of its causes.
        assert_eq!(answer.reasons.len(), 2 + faults.len(), "{words} {answer:?}");
        assert!(
            answer.causes.iter().all(|cause| !cause.is_root()),
            "{words} {answer:?}"
        );
    }
}

#[test]
fn writes_without_a_reply_end_with_a_retry_each() {
    let session = lab();
    write(&session, "w");
    skip(&session, 100);
    step(&session, "partition = [['S3', 'S4'], ['S1', 'S2', 'S5']]");
    assert!(headline(&session).ends_with("A new client, B, stands beside S1."));
    watch(&session, 3);
    write(&session, "x");
    write(&session, "y");
    watch(&session, 25);
    step(&session, "heal = true");

    let shots = watch(&session, 30);
    assert!(shots.iter().all(|shot| !shot.words.ends_with("agree.")));
    assert_eq!(
        headline(&session),
        "x=1 and y=1 are gone: they were never committed."
    );
    let (_, answer) = session.answer(&session.view().narration).unwrap();
    assert!(!answer.is_incomplete, "{answer:?}");

    for key in ["x", "y"] {
        let requests = session.view().requests;
        let request = requests
            .iter()
            .find(|request| request.state.is_some())
            .unwrap();
        assert_eq!(request.missing, Some(MissingResult::ReplyWithoutResult));
        let bar =
            session.timeline(|timeline| outcome(&request.record, timeline.run(), Lang::English));
        assert_eq!(bar.text, "outcome unknown");

        session
            .act(Act::Do(Verb::Retry(request.record.number)))
            .unwrap();
        watch(&session, 30);
        assert_eq!(headline(&session), format!("{key}=1 is saved."));
    }
}

#[test]
fn election_is_told_before_the_clients_redirect() {
    let session = lab();
    write(&session, "w");
    skip(&session, 100);
    step(&session, "crash = 'leader'");
    write(&session, "x");

    let shots = watch(&session, 25);
    let win = shots
        .iter()
        .position(|shot| shot.words.contains(" wins term"))
        .unwrap();
    let (during, after) = shots[1..].split_at(win);
    assert!(during.iter().all(|shot| !shot.words.contains("lient")));
    assert!(shots[win].seconds > 2.3);
    assert!(
        after
            .iter()
            .filter(|shot| shot.words.contains("client A"))
            .count()
            <= 1
    );
}

#[test]
fn client_behind_a_cut_keeps_the_hint_that_lasts() {
    let session = opened(&project_file("tests/data/why/blocked-hint.toml"));
    skip(&session, 2_500);
    for _ in 0..60 {
        skip(&session, 50);
        assert_eq!(
            blocked_hint(&world(&session), node(1)),
            Some((node(2), node(3)))
        );
    }
}
