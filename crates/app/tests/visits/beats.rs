//! At the automatic speed, the picture waits for its headline. The frames are made up, so no test depends on a clock.

use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_app::session::view::{Counted, Counter, FlightContent, FlightView, Scene};
use flotilla_raft::MessageKind;
use flotilla_simulator::scenario::parse;
use flotilla_simulator::sim::LegEnd;
use flotilla_text::i18n::Lang;
use test_support::{Random, seeds};

use crate::browser::node;
use crate::rest::{first_visit, headline, lab, opened, skip, step, watch, world};

const FRAME: f64 = 0.02;
const WRITE: &str = "request = { put = 'x', value = '1' }";
const READ: &str = "request = { get = 'x' }";

/// The headlines up to the one that contains `last`, with their seconds. Those of one beat differ only in their count.
fn beats_until(session: &Session, last: &str) -> Vec<(String, f64)> {
    let mut beats: Vec<(String, f64)> = Vec::new();
    while !headline(session).contains(last) {
        let words = headline(session);
        let words = words.split(" S3 counts").next().unwrap();
        if beats.last().is_none_or(|(told, _)| told != words) {
            beats.push((words.to_owned(), 0.0));
        }
        beats.last_mut().unwrap().1 += FRAME;
        assert!(total(&beats) < 60.0, "{beats:#?}");
        session.tick(FRAME);
    }
    beats
}

fn total(beats: &[(String, f64)]) -> f64 {
    beats.iter().map(|(_, seconds)| seconds).sum()
}

fn words(beats: &[(String, f64)]) -> Vec<&str> {
    beats.iter().map(|(words, _)| words.as_str()).collect()
}

/// Acts, and plays the first frame.
fn press(session: &Session, verb: &str) {
    step(session, verb);
    session.tick(FRAME);
}

#[test]
fn write_has_six_beats_and_later_writes_take_half_the_time() {
    let session = lab();
    press(&session, WRITE);
    let first = beats_until(&session, "learn from the leader");
    assert_eq!(
        words(&first),
        [
            "Client A writes x=1.",
            "S3 appends x=1 to its log and starts to replicate it.",
            "Followers confirm their copies of x=1.",
            "The leader learns that x=1 is on a majority, 3 of 5 servers: committed.",
            "S3 tells the client that x=1 is saved.",
            "The next heartbeat carries the commit of x=1.",
        ]
    );
    assert!(
        first.iter().all(|&(_, seconds)| seconds > 1.4),
        "{first:#?}"
    );
    assert!((10.0..12.0).contains(&total(&first)), "{first:#?}");

    watch(&session, 5);
    press(&session, "request = { put = 'x', value = '2' }");
    let second = beats_until(&session, "learn from the leader");
    assert_eq!(second.len(), 6, "{second:#?}");
    assert!(total(&second) < 0.6 * total(&first), "{second:#?}");
}

#[test]
fn write_that_gets_stuck_leaves_the_full_beats_to_the_next() {
    let session = lab();
    step(&session, "crash = ['S1', 'S2', 'S4']");
    press(&session, WRITE);
    watch(&session, 5);
    step(&session, "restart = 'all'");
    skip(&session, 1_000);

    press(&session, "request = { put = 'x', value = '2' }");
    let beats = beats_until(&session, "learn from the leader");
    assert!(total(&beats) > 9.0, "{beats:#?}");
}

#[test]
fn read_shows_its_round_of_heartbeats() {
    let session = lab();
    press(&session, READ);
    assert_eq!(
        words(&beats_until(&session, "there is no value"))[1..],
        [
            "S3 first checks that it still leads: it sends heartbeats.",
            "Followers confirm that S3 leads.",
            "S3 is confirmed as leader, so it answers the read.",
        ]
    );
}

#[test]
fn read_at_a_follower_asks_the_leader() {
    let session = lab();
    press(&session, "request = { get = 'x', node = 'S1' }");
    assert_eq!(
        words(&beats_until(&session, "there is no value"))[1..],
        [
            "S1 may be behind, so it asks the leader, S3.",
            "S3 first checks that it still leads: it sends heartbeats.",
            "Followers confirm that S3 leads.",
            "S3 is confirmed, and tells S1 which entries to apply.",
            "S1 answers the read from its own store.",
        ]
    );
}

#[test]
fn request_travels_before_the_leader_has_it() {
    let session = lab();
    let length = |session: &Session| session.view().logs[2].log.last_index().0;
    press(&session, WRITE);

    let mut covered = 0.0;
    while headline(&session).contains("writes") {
        let scene = session.scene(None);
        let request = scene.flights.iter().find(|flight| flight.is_instant());
        let progress = scene.progress(request.unwrap());
        assert!(progress > covered && length(&session) == 1);
        covered = progress;
        session.tick(FRAME);
    }
    assert!(covered > 0.9 && length(&session) == 2);
}

#[test]
fn travelling_request_arrives_before_the_next_gesture() {
    for act in [Act::Click(node(3)), Act::Halt, Act::Undo, Act::Step] {
        let [waiting, at_once] = [lab(), lab()];
        press(&waiting, WRITE);
        step(&at_once, WRITE);

        for session in [&waiting, &at_once] {
            session.act(act.clone()).unwrap();
        }
        assert_eq!(waiting.moment(), at_once.moment());
        assert_eq!(waiting.shared(), at_once.shared());
        assert!(waiting.scene(None).travelled.is_none());
    }
}

#[test]
fn deciding_messages_fly_equally_long_at_any_latency() {
    for (latency, timeout) in [("1ms", "150ms"), ("12ms", "150ms"), ("120ms", "1500ms")] {
        let session = opened(&format!(
            "title = 'T'\nnodes = 3\nuntil = '60s'\nnetwork.latency = '{latency}'\n\
             raft.election_timeout = '{timeout}'\nstep = [{{ timeout = 'S3' }}]"
        ));
        skip(&session, 2_000);
        press(&session, WRITE);

        let mut seconds = [0.0; 2];
        while !headline(&session).contains("committed") {
            let now = session.now();
            session.tick(FRAME);
            let beat = ["appends", "confirm"].map(|word| headline(&session).contains(word));
            if let Some(beat) = beat.iter().position(|&is_told| is_told) {
                seconds[beat] += FRAME * f64::from(session.now() > now);
            }
        }
        let is_watchable = |seconds: &f64| (1.0..=1.5).contains(seconds);
        assert!(seconds.iter().all(is_watchable), "{latency}: {seconds:?}");
    }
}

#[test]
fn load_has_no_beats() {
    let session = lab();
    step(&session, "load = { clients = 1, rate = 20, until = '9s' }");
    press(&session, WRITE);
    for _ in 0..300 {
        let now = session.now();
        session.tick(FRAME);
        assert!(session.now() > now);
    }
}

#[test]
fn first_three_rounds_of_heartbeats_are_named() {
    let session = first_visit();
    let mut rounds = Vec::new();
    for _ in 0..(40.0 / FRAME) as u32 {
        session.tick(FRAME);
        let scene = session.scene(None);
        let is_heartbeat =
            |flight: &&FlightView| matches!(flight.content, FlightContent::Heartbeat { .. });
        let named = scene.flights.iter().filter(|_| scene.names_heartbeats);
        rounds.extend(named.filter(is_heartbeat).map(|flight| flight.sent));
    }

    let rounds = rounds.chunk_by(|one, other| one == other);
    assert_eq!(rounds.filter(|frames| frames.len() > 30).count(), 3);
}

#[test]
fn screen_reader_has_time_for_each_announcement() {
    let session = lab();
    press(&session, WRITE);

    let mut spoken: Vec<(String, f64)> = Vec::new();
    for _ in 0..(25.0 / FRAME) as u32 {
        let words = session.view().announcement.unwrap().say(Lang::English);
        if spoken.last().is_none_or(|(last, _)| *last != words) {
            spoken.push((words, 0.0));
        }
        spoken.last_mut().unwrap().1 += FRAME;
        session.tick(FRAME);
    }

    assert_eq!(spoken.pop().unwrap().0, "x=1 is saved.");
    assert!(spoken.len() >= 3, "{spoken:#?}");
    for (words, seconds) in &spoken {
        let count = words.split(' ').count() as f64;
        assert!(count / seconds < 3.2, "{spoken:#?}");
    }
}

/// The 2 and the 5 of the "2 of 5" that follows `before`.
fn count_after(before: &str, words: &str) -> Option<(usize, usize)> {
    let (_, rest) = words.split_once(before)?;
    let (counted, rest) = rest.split_once(" of ")?;
    let voters = rest.split([' ', '.']).next()?;
    Some((counted.parse().ok()?, voters.parse().ok()?))
}

/// Returns `true` if the headline has a count.
fn assert_counts_agree(session: &Session, scene: &Scene, place: &str) -> bool {
    let words = headline(session);
    let view = session.view();
    for (server, log) in scene.servers.iter().zip(&*view.logs) {
        let copies = server
            .counter
            .filter(|counter| matches!(counter.of, Counted::Copies(_)));
        assert_eq!(
            copies.map(|counter| (counter.quorums, counter.is_complete)),
            log.copies
                .map(|copies| (copies.confirmed, copies.is_committed)),
            "{place}: {words}"
        );
    }

    let forms = [
        (" counts ", false),
        ("on a majority, ", true),
        (" with ", true),
        (" it wins ", true),
    ];
    let told = forms
        .into_iter()
        .find_map(|(before, is_complete)| Some((count_after(before, &words)?, is_complete)));
    let Some((count, is_complete)) = told else {
        return false;
    };

    let shows = |counter: Counter| {
        counter.quorums.shares().eq([count]) && counter.is_complete == is_complete
    };
    let mut counters = scene.servers.iter().filter_map(|server| server.counter);
    assert!(counters.any(shows), "{place}: {words}");
    true
}

/// Returns `true` if the headline is that of a beat whose picture can be checked.
fn assert_beat_is_drawn(session: &Session, scene: &Scene, place: &str) -> bool {
    let words = headline(session);
    let flies = |is_it: &dyn Fn(&FlightView) -> bool| scene.flights.iter().any(is_it);
    let is_reply = |flight: &FlightView| flight.kind == Some(MessageKind::AppendEntriesReply);

    let is_drawn = if words.contains("Followers confirm") {
        flies(&is_reply)
    } else if words.contains("it sends heartbeats") || words.contains("carries the commit") {
        flies(&|flight| matches!(flight.content, FlightContent::Heartbeat { .. }))
    } else if words.contains("so it asks the leader") {
        flies(&|flight| flight.kind == Some(MessageKind::ReadIndex))
    } else if words.contains("tells the client") && scene.travelled.is_some() {
        flies(&|flight| flight.is_instant() && flight.to == LegEnd::Client)
    } else if words.contains("on a majority, ") && session.run().wait.is_some() {
        session.view().narration.event == world(session).events()
    } else {
        return false;
    };
    assert!(is_drawn, "{place}: {words}");
    true
}

#[test]
fn every_frame_of_a_random_visit_shows_what_its_headline_tells() {
    const PRESSES: [&str; 12] = [
        "request = { put = 'x', value = '#' }",
        "request = { put = 'y', value = '#' }",
        "request = { put = 'z', value = '#', beside = '$' }",
        "request = { delete = 'x' }",
        "request = { get = 'x' }",
        "request = { get = 'y', node = '$' }",
        "crash = '$'",
        "restart = 'all'",
        "isolate = '$'",
        "heal = true",
        "timeout = '$'",
        "transfer = '$'",
    ];

    let mut counts = 0;
    let mut beats = 0;
    for seed in 0..seeds(24) {
        let mut random = Random(seed);
        let nodes = [3, 5, 7][random.below(3) as usize];
        let sync = ["0ms", "0ms", "4ms"][random.below(3) as usize];
        let session = opened(&format!(
            "title = 'T'\nseed = {seed}\nnodes = {nodes}\nuntil = '600s'\ndisk.sync = '{sync}'"
        ));
        skip(&session, 500);

        for count in 0..10 {
            let verb = PRESSES[random.below(PRESSES.len() as u64) as usize]
                .replace('$', &format!("S{}", 1 + random.below(nodes)))
                .replace('#', &count.to_string());
            let script = parse(&format!("title = 'T'\nnodes = {nodes}\n[[step]]\n{verb}")).unwrap();
            if session.act(Act::Do(script.steps[0].verb.clone())).is_err() {
                continue;
            }

            let place = format!("seed {seed}, press {count}: {verb}");
            for _ in 0..random.below(200) {
                session.tick(0.01 * (1 + random.below(10)) as f64);
                let scene = session.scene(None);
                counts += u64::from(assert_counts_agree(&session, &scene, &place));
                beats += u64::from(assert_beat_is_drawn(&session, &scene, &place));
            }
        }
    }
    assert!(counts.min(beats) > 30 * seeds(24), "{counts}, {beats}");
}
