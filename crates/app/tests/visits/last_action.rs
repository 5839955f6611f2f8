//! At rest, the headline tells what came of the last action, and *Why?* explains that.

use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_explain::answer::{Reasoning, WhyQuestion};
use flotilla_explain::facts::WriteFate;
use flotilla_explain::narration::FateQuestion;
use flotilla_explain::state::Subject;
use flotilla_explain::wording::Principle;
use flotilla_explain::{Explained, Run};
use flotilla_simulator::scenario::parse;
use flotilla_simulator::sim::Config;
use flotilla_text::i18n::Lang;
use test_support::{Random, at_millis, seeds};

use crate::browser::project_file;
use crate::follow_ups::lab_at;
use crate::rest::{first_visit, headline, lab, opened, skip, step, watch};

pub const CUT: &str = "partition = [['S3', 'S4'], ['S1', 'S2', 'S5']]";
pub const WRITE: &str = "request = { put = 'x', value = '1', beside = 'S3' }";
pub const READ: &str = "request = { get = 'x', beside = 'S3' }";
pub const OUTAGE: &str = "crash = ['S1', 'S2', 'S4']";

/// S3 leads, and the steps come a second apart. The run is paused at the last one.
pub fn pressed(steps: &[&str]) -> Session {
    let session = lab();
    for verb in steps {
        skip(&session, 1_000);
        step(&session, verb);
    }
    session
}

/// A file of `tests/data/rest`, at this millisecond.
pub fn file_at(name: &str, millis: u64) -> Session {
    let session = opened(&project_file(&format!("tests/data/rest/{name}.toml")));
    session.run_until(at_millis(millis));
    session
}

/// Plays until the headline rests.
pub fn at_rest(session: Session) -> Session {
    session.act(Act::Play).unwrap();
    watch(&session, 25);
    assert!(session.view().narration.sentence.rest().is_some());
    session
}

pub fn run(session: &Session) -> Run {
    session.timeline(|timeline| timeline.run().clone())
}

pub fn answer(session: &Session) -> Reasoning {
    let (_, answer) = session.answer(&session.view().narration).unwrap();
    assert!(!answer.is_incomplete, "{answer:?}");
    Reasoning::clone(&answer)
}

/// The reasons, and then the causes.
pub fn in_words(answer: &Reasoning, session: &Session) -> String {
    let script = session.script();
    let causes = answer.causes.iter();
    let causes = causes.map(|cause| cause.say(&script, Lang::English));
    Vec::from_iter([answer.say(Lang::English)].into_iter().chain(causes)).join(" ")
}

pub fn assert_names(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "“{part}” is missing in: {text}");
    }
}

#[test]
fn each_kind_of_action_has_its_result_and_its_answer() {
    let cases: [(&[&str], &str, &str); 14] = [
        (
            &[WRITE, READ],
            "Client A has read x=1.",
            "A majority had confirmed the leader",
        ),
        (
            &[READ],
            "Client A has read x: there is no value.",
            "You read x",
        ),
        (
            &[WRITE, "crash = 'S1'"],
            "S3 leads. S1 is down.",
            "S1 is down.",
        ),
        (
            &["crash = ['S1', 'S2']", WRITE, "restart = 'S1'"],
            "S1 has caught up. S3 leads. S2 is down.",
            "S1 did not have entry 2",
        ),
        (
            &["isolate = 'S1'", "heal = true"],
            "S1 came back with a higher term, so S3 stepped down. S1 leads.",
            "You healed the network.",
        ),
        (
            &[WRITE, "add = 'S6'"],
            "S6 has joined. S3 leads.",
            "as a learner",
        ),
        (
            &["remove = 'S3'"],
            "S3 has left. S1 leads.",
            "Its voters are S1, S2, S4 and S5.",
        ),
        (
            &[WRITE, "load = { clients = 2, rate = 20, until = '600s' }"],
            "S3 leads, and clients keep writing.",
            "had the votes",
        ),
        (
            &[OUTAGE, READ],
            "The read waits: no majority confirms S3 as leader. S3 cannot commit: it can count on only 2 of 5 servers.",
            "must confirm its leadership",
        ),
        (
            &[OUTAGE, WRITE],
            "x=1 waits. S3 cannot commit: it can count on only 2 of 5 servers.",
            "x=1 may still be committed, if S3 reaches a majority in term 1.",
        ),
        (
            &["crash = 'all'"],
            "All servers are down, so nobody can win.",
            "You crashed",
        ),
        (
            &[CUT, WRITE, WRITE, WRITE, WRITE, WRITE],
            "5 writes are stuck at the old leader.",
            "will never be committed",
        ),
        (
            &[CUT, WRITE, "heal = true"],
            "x=1 is gone: it was never committed.",
            "No server has applied this write of x=1.",
        ),
        (
            &[CUT, WRITE, "heal = true", "pause = 'S4'"],
            "S4 is paused.",
            "S4 is paused.",
        ),
    ];
    for (steps, words, reason) in cases {
        let session = at_rest(pressed(steps));
        let told = headline(&session);
        assert!(told.ends_with(words), "{told} instead of {words}");
        assert_eq!(told.contains("x=1"), words.contains("x=1"), "{told}");

        let why = in_words(&answer(&session), &session);
        assert_names(&why, &[reason]);
        assert!(!why.contains("will never") || !why.contains("may still"));
    }
}

#[test]
fn prepared_runs_rest_on_their_results() {
    let cases: [(&str, u64, &str, &[&str]); 7] = [
        (
            "gone-among-survivors",
            7_000,
            "No saved write was lost. S2 leads. S5 is down.",
            &["only a server with x=5 could win"],
        ),
        (
            "deleted-value",
            2_000,
            "No saved write was lost. S2 leads. S3 is down.",
            &[],
        ),
        (
            "retry-of-a-replaced-write",
            2_500,
            "The retry of x=1 changed nothing. x is still 2.",
            &["The session of client A"],
        ),
        (
            "retry-after-a-later-write",
            7_427,
            "x=2 is saved, after x=3. So x is now 2.",
            &["x=3 is entry 5, and x=2 is entry 6", "retries x=2"],
        ),
        (
            "unnoticed-commit",
            3_000,
            "The retry of x=1 changed nothing. x is still 1. S4 leads. S3 is down.",
            &[
                "in its own term 1",
                "entry 3 from its own term 2",
                "S3 crashes",
                "retries x=1",
            ],
        ),
        (
            "stale-read",
            1_131,
            "Local reads are on. A stale read: S2 replies 1, although x=2 was already saved. S2 leads. S1 is down.",
            &["S2 replies from its own state"],
        ),
        (
            "leader-after-a-pause",
            1_200,
            "S1 leads. All 5 logs agree.",
            &["pause S3"],
        ),
    ];
    for (name, millis, words, parts) in cases {
        let session = at_rest(file_at(name, millis));
        assert_eq!(headline(&session), words);
        assert_names(&in_words(&answer(&session), &session), parts);
    }
}

#[test]
fn counting_copies_saves_no_write_from_an_earlier_term() {
    let session = pressed(&[OUTAGE, WRITE, "crash = 'S3'"]);
    for verb in ["restart = 'all'", "timeout = 'S3'"] {
        step(&session, verb);
    }
    skip(&session, 1_000);
    for verb in [
        "retry = 1",
        "request = { put = 'y', value = '1', beside = 'S3' }",
    ] {
        step(&session, verb);
    }
    skip(&session, 1_000);

    let (fate, write) = run(&session).write_fates().remove(0);
    assert_eq!(fate, WriteFate::Saved);
    let answer = run(&session).answer(WhyQuestion::Fate(FateQuestion { fate, write }));
    assert_eq!(answer.principle, Some(Principle::OWN_TERM));
    assert_names(
        &in_words(&answer, &session),
        &[
            "only together with a later entry",
            "may not count",
            "You retried x=1",
        ],
    );
}

#[test]
fn retry_without_a_client_is_recognised_too() {
    let session = pressed(&["request = { put = 'x', value = '1', node = 'S3' }"]);
    skip(&session, 14);
    step(&session, "crash = 'S3'");
    skip(&session, 1_000);
    step(&session, "retry = 1");

    let session = at_rest(session);
    assert!(headline(&session).starts_with("The retry of x=1 changed nothing."));
    assert_eq!(answer(&session).principle, Some(Principle::SESSION));
}

#[test]
fn later_cut_is_no_cause_of_an_election() {
    let session = at_rest(file_at("cut-after-the-election", 2_000));
    let why = in_words(&answer(&session), &session);
    assert_names(&why, &["S3 cannot exchange messages with S2."]);
    assert!(!why.contains("partitioned"), "{why}");
}

#[test]
fn stuck_write_rests_while_its_client_retries() {
    let session = at_rest(pressed(&["auto_retry = true", CUT, WRITE]));
    let shots = watch(&session, 60);
    assert_eq!(shots.len(), 1);
    assert_eq!(shots[0].words, "x=1 is stuck at the old leader.");
}

#[test]
fn step_over_heartbeats_keeps_a_stuck_write_at_rest() {
    let session = at_rest(file_at("retry-of-a-stuck-write", 4_000));
    let before = (headline(&session), session.view().follow_up);
    assert_eq!(before.0, "x=1 is stuck at the old leader. x=2 is saved.");

    for act in [Act::Halt, Act::Step] {
        session.act(act).unwrap();
        watch(&session, 3);
    }
    assert_eq!((headline(&session), session.view().follow_up), before);
    let reloaded = file_at("retry-of-a-stuck-write", 5_000);
    assert_eq!(headline(&reloaded), before.0);
}

#[test]
fn load_does_not_bring_back_an_old_event() {
    let session = pressed(&["load = { clients = 2, rate = 20, until = '600s' }"]);
    assert_eq!(headline(&session), "S3 leads, and clients keep writing.");
}

#[test]
fn clients_that_wait_at_an_old_leader_do_not_keep_writing() {
    let steps = "{ at = '10ms', timeout = 'S1' },
        { at = '300ms', load = { clients = 3, rate = 20, until = '600s' } },
        { at = '1s', partition = [['S1', 'S2'], ['S3', 'S4', 'S5']] }";
    let situation = "S3 leads. The old leader S1 cannot commit.";

    assert_eq!(headline(&lab_at(2_000, "", steps)), situation);
    assert_eq!(
        headline(&lab_at(3_000, "", steps)),
        format!("Clients keep writing. {situation}")
    );
}

#[test]
fn old_leader_hides_no_other_fault() {
    let session = opened(
        "title = 'T'
        step = [{ at = '1ms', timeout = 'S1' }, { at = '200ms', crash = 'S5' }, { at = '300ms', isolate = 'S1' }]",
    );
    session.run_until(at_millis(2_000));
    assert_eq!(
        headline(&session),
        "S2 leads. The old leader S1 cannot commit. S5 is down."
    );
}

#[test]
fn stuck_write_hides_no_other_fault() {
    let session = opened(
        "title = 'T'
        step = [
            { at = '1ms', timeout = 'S1' },
            { at = '200ms', crash = 'S5' },
            { at = '300ms', isolate = 'S1' },
            { at = '2s', request = { put = 'x', value = '1', beside = 'S1' } },
        ]",
    );
    session.run_until(at_millis(4_000));
    assert_eq!(
        headline(&session),
        "x=1 is stuck at the old leader. S2 leads. The old leader S1 cannot commit. S5 is down."
    );
}

#[test]
fn resumed_leader_appends_steps_down_and_overwrites_in_turn() {
    let session = file_at("paused-leader", 1_990);
    session.act(Act::Play).unwrap();
    let shots = watch(&session, 25);

    let place = |words| shots.iter().position(|shot| shot.words.contains(words));
    let places = ["S3 appends x=2", "steps down", "S3 overwrites x=2"].map(place);
    assert!(places[0].is_some() && places.is_sorted(), "{shots:?}");
}

#[test]
fn write_is_gone_only_after_its_overwrites() {
    let session = at_rest(file_at("healed-partition", 6_664));
    let story = run(&session).story_text(Lang::English);
    assert!(
        story.rfind("overwrites x=2") < story.find("x=2 is gone"),
        "{story}"
    );

    let rows = session.story();
    let mut rows = rows.rows();
    let row = rows.rfind(|row| matches!(row.question, Some(WhyQuestion::Fate(_))));
    let row = row.unwrap();
    let then = Run::of(session.script()).at_event(row.event);
    assert_eq!(then.answer(row.question.clone().unwrap()), answer(&session));
    assert_names(
        &in_words(&answer(&session), &session),
        &["cut off from a majority", "heal"],
    );
}

#[test]
fn server_that_never_had_a_store_rebuilds_none() {
    let session = at_rest(file_at("restart-without-a-store", 1_500));
    assert_eq!(headline(&session), "S3 has caught up. S1 leads.");
    assert!(!run(&session).story_text(Lang::English).contains("rebuilds"));
}

#[test]
fn split_vote_says_who_voted_for_whom() {
    let session = file_at("split-by-a-timer", 12_700);
    let answer = answer(&session);
    assert_eq!(answer.principle, Some(Principle::ELECTION));
    assert_names(
        &answer.say(Lang::English),
        &["had voted for itself", "had voted for S"],
    );
}

#[test]
fn read_at_a_new_leader_waits_for_the_no_op() {
    let session = opened(
        "title = 'T'\nnodes = 3\nnetwork.latency = '20ms'\n\
         step = [{ timeout = 'S1' }, { at = '50ms', request = { get = 'x', node = 'S1' } }]",
    );
    session.run_until(at_millis(60));
    let why = session
        .answer_click(Subject::Operation(1))
        .say(Lang::English);
    assert_names(&why, &["a no-op entry at index 1"]);
}

pub const PRESSES: &[&str] = &[
    "request = { put = 'x', value = '1', beside = '$' }",
    "request = { put = 'y', value = '2', beside = '$' }",
    "request = { get = 'x', beside = '$' }",
    "lose_reply = '$'",
    "crash = '$'",
    "restart = 'all'",
    "isolate = '$'",
    "isolate = 'leader'",
    "heal = true",
    "timeout = '$'",
    "retry = 1",
    "retry = 3",
];

#[test]
fn random_presses_rest_on_no_write_with_an_old_fate() {
    let mut counts = [0; 2];
    for seed in 0..seeds(200) {
        let session = first_visit();
        let config = Box::new(Config::fresh());
        session.act(Act::NewRun { config, seed }).unwrap();
        skip(&session, 1_000);

        let mut random = Random(seed);
        for _ in 0..20 {
            let press = PRESSES[random.below(PRESSES.len() as u64) as usize];
            let press = press.replace('$', &format!("S{}", 1 + random.below(5)));
            let script = parse(&format!("title = 'T'\n[[step]]\n{press}")).unwrap();
            let before = run(&session);
            if session.act(Act::Do(script.steps[0].verb.clone())).is_err() {
                continue;
            }
            skip(&session, 2_000);

            let narration = session.view().narration;
            let Some(rest) = narration.sentence.rest() else {
                continue;
            };
            let results = rest.writes();
            counts[usize::from(results.is_empty())] += 1;
            if results.iter().any(|result| result.fate == WriteFate::Stuck) {
                continue;
            }

            let crashes = |run: &Run| run.leader_losses().crashes;
            let has_new_crash = crashes(&run(&session)) > crashes(&before);
            for (fate, write) in before.write_fates() {
                let is_told = results.iter().any(|result| {
                    let mut told = result.writes.iter();
                    result.fate == fate && told.any(|told| told.request == write.request)
                });
                let has_survived_again = fate == WriteFate::Survived && has_new_crash;
                assert!(
                    !is_told || has_survived_again,
                    "seed {seed}, {press}: {}",
                    narration.sentence
                );
            }
        }
    }
    assert!(counts.iter().all(|&count| count > seeds(200)), "{counts:?}");
}

#[test]
fn headline_tells_two_faults_and_why_covers_both() {
    let session = at_rest(file_at("crash-and-pause", 1_000));
    assert_eq!(headline(&session), "S1 leads. S5 is down. S4 is paused.");
    assert_names(
        &answer(&session).say(Lang::English),
        &["S5", "S4", "paused"],
    );
}

#[test]
fn follower_that_caught_up_by_a_snapshot_is_explained_by_it() {
    let session = at_rest(file_at("caught-up-by-snapshot", 810));
    assert_names(&headline(&session), &["S2 has caught up."]);
    let answer = answer(&session);
    assert_names(&answer.say(Lang::English), &["It got a snapshot"]);
    assert_eq!(answer.principle, Some(Principle::INSTALL_SNAPSHOT));
}

#[test]
fn stale_read_before_the_last_action_is_told_as_earlier() {
    let session = at_rest(file_at("stale-read", 1_131));
    step(&session, "restart = 'S1'");
    let words = headline(&at_rest(session));
    assert!(words.starts_with("This run went wrong earlier."), "{words}");
}

/// The headline at rest, its question, and the answer with its causes.
fn rest_and_why(session: Session) -> (String, String, String) {
    let session = at_rest(session);
    let question = session.view().narration.question.clone().unwrap();
    let why = in_words(&answer(&session), &session);
    (headline(&session), question.say(Lang::English), why)
}

#[test]
fn last_request_comes_before_a_write_that_has_ended_since() {
    let cases = [
        (
            "request = { get = 'y', node = 'S3' }",
            "The client has read y: there is no value.",
            "Why could S3 serve the read?",
        ),
        (
            "request = { get = 'y', node = 'S1' }",
            "The client could not read y.",
            "Why did the read get no value?",
        ),
        (
            "remove = 'S5'",
            "S5 has left.",
            "Why are these the members now?",
        ),
    ];
    for (verb, words, asked) in cases {
        let session = pressed(&["isolate = 'S1'", WRITE]);
        skip(&session, 2);
        step(&session, verb);

        let (told, question, _) = rest_and_why(session);
        assert!(told.starts_with(words), "{told} instead of {words}");
        assert_eq!(question, asked);
    }
}

#[test]
fn last_write_comes_before_other_fates() {
    let session = pressed(&[
        CUT,
        WRITE,
        "request = { put = 'y', value = '2', beside = 'S1' }",
    ]);
    skip(&session, 1);
    step(
        &session,
        "request = { put = 'z', value = '3', node = 'S4' }",
    );

    let (told, question, _) = rest_and_why(session);
    assert!(told.starts_with("No leader has accepted z=3."), "{told}");
    assert_eq!(question, "Why has no leader accepted z=3?");
}

#[test]
fn write_that_the_leader_refuses_has_reached_it() {
    let session = at_rest(file_at("refused-during-a-transfer", 2_000));
    assert_eq!(answer(&session).principle, Some(Principle::TRANSFER));

    let (told, question, why) = rest_and_why(session);
    assert_eq!(told, "No leader has accepted y=7. S2 leads. S5 is paused.");
    assert_eq!(question, "Why has no leader accepted y=7?");
    assert_names(
        &why,
        &["S2 rejected the request, because it was transferring leadership to S5"],
    );
}

#[test]
fn deletion_has_its_name_in_words() {
    let delete = "request = { delete = 'score', beside = 'S3' }";
    let cases: [(&[&str], &str); 4] = [
        (&[delete], "Why is “delete score” saved?"),
        (&[CUT, delete], "Why is “delete score” stuck?"),
        (&[CUT, delete, "heal = true"], "Why is “delete score” gone?"),
        (
            &[delete, "crash = 'S3'"],
            "Why has “delete score” survived?",
        ),
    ];
    for (steps, asked) in cases {
        let (told, question, why) = rest_and_why(pressed(steps));
        assert_eq!(question, asked);
        assert!(told.starts_with("“delete score”"), "{told}");
        assert!(!why.contains('−'), "{why}");
    }
}

#[test]
fn servers_without_a_vote_are_named_and_not_counted() {
    let (_, _, why) = rest_and_why(file_at("only-a-learner-runs", 3_000));
    assert_names(
        &why,
        &["Every voter is down", "S3 is running, but it is a learner"],
    );
    assert!(!why.contains("could count on"), "{why}");

    let cases: [(&[&str], &str, &str); 3] = [
        (
            &["add_learner = 'S6'", "crash = ['S1', 'S2', 'S3']"],
            "Only 2 of 5 voters are running, so nobody can win.",
            "S6 is running, but it is a learner",
        ),
        (
            &["add_learner = 'S6'", OUTAGE],
            "S3 cannot commit: it can count on only 2 of 5 voters.",
            "S6 is running, but it is a learner",
        ),
        (
            &["remove = 'S5'", "crash = ['S2', 'S3']"],
            "Only 2 of 4 voters are running, so nobody can win.",
            "S5 is up, but was removed",
        ),
    ];
    for (steps, words, reason) in cases {
        let (told, _, why) = rest_and_why(pressed(steps));
        assert_eq!(told, words);
        assert_names(&why, &[reason]);
    }
}

#[test]
fn clients_that_skip_operations_do_not_keep_writing() {
    let session = file_at("overloaded-clients", 3_000);
    assert_eq!(
        headline(&session),
        "Clients wait so long that they skip operations. S1 leads."
    );
    let why = in_words(&answer(&session), &session);
    assert_names(
        &why,
        &["one operation at a time", "waited there for", "30 ms"],
    );

    step(&session, "network = { latency = '1ms' }");
    skip(&session, 2_000);
    assert_eq!(headline(&session), "S1 leads, and clients keep writing.");
}
