//! A student watches the lab play. The frames are made up, so no test depends on a clock.

use flotilla_app::Msg;
use flotilla_app::effect::WhyButton;
use flotilla_app::host::Clock;
use flotilla_app::session::act::Act;
use flotilla_app::session::{AskedQuestion, Session, WhyAct};
use flotilla_explain::Run;
use flotilla_raft::{MessageKind, Rule, Time};
use flotilla_simulator::scenario::{Advance, Verb, parse};
use flotilla_simulator::sim::{Happening, LegEnd};
use flotilla_text::i18n::Lang;
use test_support::Random;

use crate::browser::{Tab, node, project_file};
use crate::controls::step;

const FRAME: f64 = 0.05;

/// One headline, for as long as it is on the screen.
#[derive(Debug, Default)]
struct WatchedHeadline {
    words: String,
    event: u64,
    /// The number of actions before it.
    actions: usize,
    seconds: f64,
    waited: f64,
}

impl WatchedHeadline {
    fn tells_commit(&self) -> bool {
        self.words.contains("on a majority, ") || self.words.contains("A majority stores")
    }
}

fn open(scenario: &str) -> Session {
    let session = Session::new(Clock {
        millis: || 0.0,
        wake: || (),
    });
    session
        .act(Act::Open(parse(scenario).unwrap().into()))
        .unwrap();
    session
}

fn repair() -> String {
    project_file("tests/data/two-leaders-and-repair.toml")
}

fn headline(session: &Session) -> String {
    session.view().narration.say(Lang::English)
}

/// Plays to the end of the scenario. The last headline stays for ever, so it is left out.
fn watch(session: &Session, mut frame: impl FnMut() -> f64) -> Vec<WatchedHeadline> {
    let mut shots: Vec<WatchedHeadline> = Vec::new();
    while session.is_playing() {
        let view = session.view();
        let event = view.narration.event;
        if shots.last().is_none_or(|shot| shot.event != event) {
            shots.push(WatchedHeadline {
                words: headline(session),
                event,
                actions: session.timeline(|timeline| timeline.run().steps_taken()),
                ..WatchedHeadline::default()
            });
        }

        let seconds = frame();
        let shot = shots.last_mut().unwrap();
        shot.seconds += seconds;
        if session.run().wait.is_some() {
            assert_eq!(view.events, event, "the picture has left {shot:?}");
            shot.waited += seconds;
        }
        session.tick(seconds);
    }
    shots.pop_if(|last| last.waited == 0.0);
    shots
}

fn play_until(session: &Session, words: &str) {
    while !headline(session).contains(words) {
        assert!(session.is_playing(), "no headline says {words}");
        session.tick(FRAME);
    }
}

fn untidy_run(seed: u64) -> String {
    let mut random = Random(seed);
    let mut text = format!("title = 'T'\nseed = {seed}\nuntil = '2500ms'\n");
    for round in 0..2 {
        let server = 1 + random.below(5);
        let write = format!("request = {{ put = 'x', value = '{round}', node = 'S{server}' }}");
        let verbs = [
            (0, format!("timeout = 'S{server}'")),
            (150, format!("isolate = 'S{server}'")),
            (200, write),
            (600, "request = { put = 'y', value = '1' }".to_owned()),
            (700, format!("timeout = 'S{}'", 1 + random.below(5))),
            (800, "heal = true".to_owned()),
        ];
        for (millis, verb) in verbs {
            let at = 1100 * round + millis + random.below(50);
            text += &format!("[[step]]\nat = '{at}ms'\n{verb}\n");
        }
    }
    text
}

/// The event of the first overwrite after each action.
fn first_overwrites(scenario: &str) -> Vec<u64> {
    let mut run = Run::of(test_support::scenario(scenario));
    let mut overwrites = Vec::new();
    while run.advance(test_support::FOREVER) != Advance::Idle {
        let mut happenings = run.world().happenings().iter();
        if happenings
            .any(|happening| matches!(happening, Happening::Rule(_, Rule::TruncateConflict { .. })))
        {
            overwrites.push((run.steps_taken(), run.world().events()));
        }
    }
    overwrites.dedup_by_key(|(actions, _)| *actions);
    overwrites.into_iter().map(|(_, event)| event).collect()
}

#[test]
fn overwrite_stands_with_its_message_comparison_and_lost_write() {
    let session = open(&repair());
    play_until(&session, "overwrites city=Paris");
    let moment = session.moment();

    for _ in 0..60 {
        let mark = session.decision_mark().unwrap();
        assert!(
            mark.say(Lang::English)
                .ends_with("entry 3: 1 ≠ 2. It overwrites.")
        );
        assert_eq!(mark.lost.len(), 1);

        let message = session.scene(None).arrived.unwrap();
        assert_eq!(message.kind, Some(MessageKind::AppendEntries));
        assert_eq!(message.to, LegEnd::Node(mark.server));
        assert_eq!(session.moment(), moment);
        session.tick(FRAME);
    }

    let told = headline(&session);
    session.act(Act::Halt).unwrap();
    assert_eq!(headline(&session), told);
}

#[test]
fn every_headline_can_be_read_and_waits_keep_their_limits() {
    let mut overwrites = 0;
    for seed in 0..test_support::seeds(12) {
        let scenario = untidy_run(seed);
        let mut random = Random(seed);
        let shots = watch(&open(&scenario), || 0.01 * (1 + random.below(10)) as f64);

        for shot in &shots {
            let usual = if shot.tells_commit() {
                0.9..=3.6
            } else {
                3.0..=4.0
            };
            // The sentences of a further write are known already.
            let is_of_write = shot.words.contains('=');
            let least = if is_of_write { 0.6 } else { 1.5 };
            assert!(shot.seconds >= least, "seed {seed}: {shot:?}");
            assert!(
                shot.waited == 0.0 || usual.contains(&shot.waited),
                "seed {seed}: {shot:?}"
            );
        }
        for stretch in shots.chunk_by(|one, other| one.actions == other.actions) {
            let waits = stretch.iter().filter(|shot| shot.waited > 0.0);
            for kind in ["wins", "other entries there", "reject", "refuse"] {
                let alike = waits.clone().filter(|shot| shot.words.contains(kind));
                assert!(alike.count() <= 1, "seed {seed}: {stretch:#?}");
            }
        }
        for event in first_overwrites(&scenario) {
            overwrites += 1;
            let has_stood = shots
                .iter()
                .any(|shot| shot.event == event && shot.waited > 0.0);
            assert!(has_stood, "seed {seed}: event {event} in {shots:#?}");
        }
    }
    assert!(
        overwrites >= 10 || !test_support::has_all_seeds(),
        "{overwrites}"
    );
}

#[test]
fn time_stands_at_both_wins_the_overwrite_and_the_step_down() {
    let mut shots = watch(&open(&repair()), || FRAME);
    shots.retain(|shot| shot.waited > 0.0 && !shot.tells_commit());

    let expected = ["S1 wins", "Two leaders", "S2 overwrites", "steps down"];
    assert_eq!(shots.len(), expected.len(), "{shots:#?}");
    for (shot, words) in shots.iter().zip(expected) {
        assert!(shot.words.contains(words), "{shot:?}");
    }
}

#[test]
fn followers_that_do_the_same_share_a_headline() {
    let shots = watch(&open(&repair()), || FRAME);
    let learners = shots
        .iter()
        .filter(|shot| shot.words.contains("that city=Rome is committed"));
    let subjects = learners.map(|shot| shot.words.split(" learn").next().unwrap());
    assert_eq!(
        Vec::from_iter(subjects),
        ["S2, S3, S4 and S5"],
        "{shots:#?}"
    );
}

#[test]
fn ordinary_writes_wait_only_at_their_commit() {
    for seed in 0..10 {
        let session = open(&format!(
            "title = 'T'\nseed = {seed}\nuntil = '400ms'\nstep = [{{ timeout = 'S1' }}]"
        ));
        session.run_until(Time(200_000));
        for _ in 0..=seed % 3 {
            session.act(Act::WriteTo(node(1))).unwrap();
        }

        let shots = watch(&session, || FRAME);
        let mut waits = shots.iter().filter(|shot| shot.waited > 0.0);
        assert!(
            waits.next().is_some_and(WatchedHeadline::tells_commit),
            "{shots:#?}"
        );
        assert!(waits.all(WatchedHeadline::tells_commit), "{shots:#?}");
    }
}

#[test]
fn action_step_and_speed_end_the_wait() {
    for act in [Act::Click(node(4)), Act::Step, Act::Speed(0.01)] {
        let session = open(&repair());
        play_until(&session, "wins term 1");
        let now = session.now();
        session.tick(FRAME);
        assert_eq!(session.now(), now);

        session.act(act).unwrap();
        session.tick(FRAME);
        assert!(session.now() > now && session.run().wait.is_none());
    }
}

#[test]
fn load_random_faults_and_comparisons_have_no_wait() {
    let with = |verb| open(&format!("title = 'T'\nuntil = '700ms'\n[[step]]\n{verb}"));
    let compared = with("timeout = 'S1'");
    compared.set_twin(Some(with("timeout = 'S2'")));

    for session in [
        with("load = { clients = 1, rate = 20, until = '1s' }"),
        with("chaos = { until = '1s' }"),
        compared,
    ] {
        let shots = watch(&session, || FRAME);
        assert!(shots.iter().all(|shot| shot.waited == 0.0), "{shots:#?}");
        assert!(
            session
                .story()
                .rows()
                .any(|row| row.sentence().is_some_and(|sentence| sentence.is_win()))
        );
    }
}

/// The run has played on after the event of its headline.
fn asked_while_playing() -> (Tab, Time) {
    let mut tab = Tab::new();
    // The first leader has won, and the lab does not rest yet.
    tab.run_for(300);
    let view = tab.app.session().view();
    let asked = AskedQuestion::of(&view.narration).unwrap();
    tab.send(Msg::AskWhy(WhyButton::Headline, WhyAct::Ask(asked)));

    let session = tab.app.session();
    assert!(!session.is_playing());
    assert_eq!(session.view().events, view.narration.event);
    assert_eq!(headline(session), view.narration.say(Lang::English));
    (tab, view.now)
}

#[test]
fn closing_play_and_actions_return_from_the_explained_moment() {
    for msg in [
        Msg::Escape,
        Msg::ShowDetails(false),
        Msg::Act(Act::Play),
        Msg::Act(Act::Click(node(1))),
        Msg::Act(Act::Do(Verb::Timeout(node(1).into()))),
    ] {
        let (mut tab, asked_at) = asked_while_playing();
        tab.send(msg);

        let session = tab.app.session();
        assert_eq!(session.moment().at, asked_at);
        assert!(session.is_playing());
        assert_eq!(session.time().branches.len(), 1);
    }
}

#[test]
fn step_goes_on_from_the_explained_moment() {
    let (mut tab, asked_at) = asked_while_playing();
    step(&mut tab);
    let stop = tab.app.session().moment();
    assert!(stop.at < asked_at);

    tab.send(Msg::Escape);
    assert_eq!(tab.app.session().moment(), stop);
    assert!(!tab.app.session().is_playing());
}
