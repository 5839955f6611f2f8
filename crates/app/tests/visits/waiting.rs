//! A request that is still open at rest waits, and *Why?* begins with the fact of the resting headline.

use std::rc::Rc;

use flotilla_app::session::act::Act;
use flotilla_app::session::view::SentenceEntry;
use flotilla_app::session::{AskedQuestion, Session, WhyAct};
use flotilla_explain::answer::{Reasoning, WhyQuestion};
use flotilla_explain::narration::FateQuestion;
use flotilla_explain::wording::{EntryFate, Principle};
use flotilla_explain::{Explained, Run};
use flotilla_raft::Span;
use flotilla_simulator::scenario::{Verb, parse};
use flotilla_simulator::sim::REQUESTS_MAX;
use flotilla_simulator::sim::kv::Operation;
use flotilla_text::i18n::Lang;
use test_support::{Random, at_millis, seeds};

use crate::browser::{Tab, node, project_file};
use crate::last_action::{
    CUT, OUTAGE, PRESSES, READ, WRITE, answer, assert_names, at_rest, file_at, in_words, pressed,
    run,
};
use crate::rest::{first_visit, headline, opened, skip, step, watch, world};

/// Presses *Why?*, and closes the answer again.
fn ask(session: &Session) -> (AskedQuestion, Rc<Reasoning>) {
    let asked = AskedQuestion::of(&session.view().narration).expect("the headline has a reason");
    session.act(Act::Why(WhyAct::Ask(asked))).unwrap();
    let answered = session.answer(&session.view().narration).unwrap();
    session.act(Act::Why(WhyAct::Close)).unwrap();
    answered
}

#[track_caller]
fn assert_tells(session: &Session, words: &str, first_reason: &str, rule: Principle) -> String {
    let told = headline(session);
    let (_, answer) = ask(session);
    let why = in_words(&answer, session);

    assert_eq!(told, words);
    assert!(why.starts_with(first_reason), "{why}");
    assert_eq!(answer.principle, Some(rule), "{why}");
    assert!(!answer.is_incomplete, "{why}");
    why
}

pub fn lab_of_address(address: &str) -> Session {
    let mut tab = Tab::open(&Rc::default(), address);
    tab.run_for(1_000);
    tab.app.session().clone()
}

/// Sends a request from the form, and plays until the headline rests.
fn send(session: &Session, value: Option<&str>) {
    let key = "x".into();
    let operation = match value {
        Some(value) => Operation::Put {
            key,
            value: value.into(),
        },
        None => Operation::Get { key },
    };
    session
        .act(Act::Do(Verb::Request {
            operation,
            node: None,
        }))
        .unwrap();
    play(session);
}

fn play(session: &Session) {
    session.act(Act::Play).unwrap();
    watch(session, 40);
}

/// The README's cluster, in which S1 has saved x=1 and leads.
fn three_servers() -> Session {
    let session = lab_of_address("lab/three");
    if world(&session).leader() != Some(node(1)) {
        step(&session, "transfer = 'S1'");
        skip(&session, 500);
    }
    send(&session, Some("1"));
    session
}

#[test]
fn first_experiment_writes_and_reads() {
    let session = three_servers();
    assert_tells(
        &session,
        "x=1 is saved.",
        "S1 appended x=1",
        Principle::COMMIT,
    );

    send(&session, None);
    assert_tells(
        &session,
        "Client A has read x=1.",
        "A majority had confirmed the leader",
        Principle::READ,
    );
}

#[test]
fn second_experiment_crashes_the_leader() {
    let session = three_servers();
    step(&session, "crash = 'S1'");
    send(&session, Some("2"));
    let leader = world(&session).leader().unwrap();
    let words = format!("x=2 is saved. {leader} leads. S1 is down.");
    assert_tells(
        &session,
        &words,
        &format!("{leader} appended x=2"),
        Principle::COMMIT,
    );

    step(&session, "restart = 'S1'");
    play(&session);
    let words = format!("S1 has caught up. {leader} leads.");
    assert_tells(
        &session,
        &words,
        "S1 has restarted, and its log now matches",
        Principle::REPAIR,
    );
}

#[test]
fn third_experiment_crashes_a_follower() {
    let session = three_servers();
    step(&session, "crash = 'S2'");
    send(&session, Some("2"));

    let why = assert_tells(
        &session,
        "x=2 is saved. S1 leads. S2 is down.",
        "S1 appended x=2",
        Principle::COMMIT,
    );
    assert_names(
        &why,
        &["S1 and S3 had it on disk, and they were a majority."],
    );
}

#[test]
fn fourth_experiment_reads_without_a_majority() {
    let session = three_servers();
    step(&session, "crash = ['S2', 'S3']");
    send(&session, None);

    for _ in 0..3 {
        let why = assert_tells(
            &session,
            "The read waits: no majority confirms S1 as leader. S1 cannot commit: it can count on only 1 of 3 servers.",
            "S1 has the read, but no majority confirms that it is still the leader.",
            Principle::READ,
        );
        assert_names(
            &why,
            &[
                "must confirm its leadership",
                "S2 and S3 were down.",
                "You crashed",
            ],
        );
        session.act(Act::Play).unwrap();
        watch(&session, 3);
    }

    step(&session, "restart = 'S2'");
    play(&session);
    assert_tells(
        &session,
        "Client A has read x=1. S1 leads. S3 is down.",
        "A majority had confirmed the leader",
        Principle::READ,
    );
}

#[test]
fn question_of_a_resting_headline_is_dated_at_its_press() {
    let session = at_rest(pressed(&[OUTAGE, READ]));
    watch(&session, 20);
    let (asked, _) = ask(&session);
    assert_eq!(asked.event, world(&session).events());
}

#[test]
fn request_of_the_last_action_waits_and_says_why() {
    let beside_s1 = "request = { put = 'x', value = '1', beside = 'S1' }";
    let no_leader = "crash = ['S1', 'S2', 'S3']";
    let cases: [(&[&str], &str, &str, Principle); 10] = [
        (
            &[CUT, READ],
            "The read waits: no majority confirms S3 as leader. S1 leads. The old leader S3 cannot commit.",
            "S3 has the read, but no majority confirms",
            Principle::READ,
        ),
        (
            &[no_leader, READ],
            "The read waits. Only 2 of 5 servers are running, so nobody can win.",
            "The cluster has no majority",
            Principle::MAJORITY,
        ),
        (
            &[no_leader, WRITE, WRITE],
            "x=1 and x=1 wait. Only 2 of 5 servers are running, so nobody can win.",
            "The cluster has no majority",
            Principle::MAJORITY,
        ),
        (
            &[OUTAGE, WRITE, "retry = 1"],
            "The retry of x=1 waits. S3 cannot commit: it can count on only 2 of 5 servers.",
            "S3 could count on only 2 of 5 servers",
            Principle::MAJORITY,
        ),
        (
            &["isolate = 'S1'", beside_s1],
            "x=1 waits: client B reaches no leader. S3 leads. S1 is cut off from it.",
            "A cut in the network keeps client B from the leader, S3.",
            Principle::FIND_LEADER,
        ),
        (
            &["isolate = 'S1'", beside_s1, "snapshot = 'S2'"],
            "S3 leads, but client B cannot reach it.",
            "A cut in the network keeps client B from the leader, S3.",
            Principle::FIND_LEADER,
        ),
        (
            &["pause = 'S1'", beside_s1],
            "x=1 waits: S1 is paused.",
            "The operation is waiting at S1, which is paused",
            Principle::FIND_LEADER,
        ),
        (
            &["pause = ['S1', 'S2']", beside_s1, "retry = 1"],
            "The retry of x=1 waits: S2 is paused. S3 leads. S1 and S2 are paused.",
            "The operation is waiting at S2, which is paused",
            Principle::FIND_LEADER,
        ),
        (
            &["isolate = 'S2'", "pause = 'S1'", beside_s1],
            "x=1 waits: S1 is paused. S3 leads. S1 is paused. S2 is cut off from S3.",
            "The operation is waiting at S1, which is paused",
            Principle::FIND_LEADER,
        ),
        // After a wipe, no write has a fate.
        (
            &["crash = 'S5'", "wipe = 'S5'", "restart = 'S5'", CUT, WRITE],
            "x=1 waits: too few servers reply to S3. S1 leads. The old leader S3 cannot commit.",
            "S3 has the request, but too few servers can reply to it.",
            Principle::MAJORITY,
        ),
    ];
    for (steps, words, first_reason, rule) in cases {
        let session = pressed(steps);
        session.act(Act::Play).unwrap();
        watch(&session, 12);
        assert_tells(&session, words, first_reason, rule);
    }
}

#[test]
fn row_of_a_read_keeps_naming_the_old_leader() {
    let session = pressed(&[CUT, READ]);
    let mut has_searched = false;
    for _ in 0..100 {
        skip(&session, 30);
        let view = session.view();
        has_searched |= view.requests[0].is_searching;
        assert_eq!(view.requests[0].held_at, Some(node(3)));
        assert_eq!(view.clients[0].asks, Some(node(3)));
    }
    assert!(has_searched);
}

#[test]
fn read_that_is_given_up_says_what_it_waited_for() {
    let session = pressed(&[CUT, READ]);
    skip(&session, 12_000);
    assert!(headline(&session).starts_with("Client A could not read x."));

    let (asked, answer) = ask(&session);
    assert_eq!(asked.question, WhyQuestion::FailedRead(1));
    let why = in_words(&answer, &session);
    assert!(why.starts_with("Client A got no result in time"), "{why}");
    assert_names(
        &why,
        &[
            "no majority had confirmed its leadership",
            "You partitioned",
        ],
    );
}

#[test]
fn hopeless_cluster_comes_before_a_read_that_has_ended() {
    let session = pressed(&[OUTAGE, READ]);
    skip(&session, 12_000);
    assert_tells(
        &session,
        "S3 cannot commit: it can count on only 2 of 5 servers. Client A could not read x.",
        "S3 could count on only 2 of 5 servers",
        Principle::MAJORITY,
    );
}

#[test]
fn prepared_runs_explain_their_headlines() {
    let cases = [
        (
            "read-without-followers",
            4_000,
            "The read waits: no majority confirms S3 as leader. S3 cannot commit: it can count on only 1 of 3 servers.",
            "S3 has the read, but no majority confirms",
            Principle::READ,
            &[][..],
        ),
        (
            "crash-and-partition",
            1_900,
            "S3 leads. S1 is down. S2 is cut off from S3.",
            "S3 had the votes",
            Principle::MAJORITY,
            &["S1 is down.", "S3 cannot exchange messages with S2."],
        ),
        (
            "crash-and-partition",
            4_000,
            "x=1 waits: client A reaches no leader. S3 leads. S1 is down. S2 is cut off from S3.",
            "A cut in the network keeps client A from the leader, S3.",
            Principle::FIND_LEADER,
            &["partition"],
        ),
        (
            "retry-without-a-no-op",
            3_000,
            "The retry of x=1 waits: S2 must first commit an entry of its own term. S2 leads. S1 is down.",
            "S2 has no entry of its own term 2 yet.",
            Principle::OWN_TERM,
            &["A majority stored it in its own term 1, so it was committed"],
        ),
        (
            "earlier-entry-on-every-server",
            1_500,
            "S2 leads. The old leader S1 cannot commit.",
            "S2 had the votes",
            Principle::TWO_LEADERS,
            &[],
        ),
        (
            "earlier-entry-on-every-server",
            3_000,
            "S2 leads, and has no entry of its own term yet.",
            "S2 has no entry of its own term 2 yet.",
            Principle::OWN_TERM,
            &[
                "Its copies alone do not prove",
                "x=1 is from term 1.",
                "commits an entry of its own term",
            ],
        ),
        (
            "two-late-retries",
            5_000,
            "x=1 and x=2 are saved. x=2 took effect after x=3. So x is now 2.",
            "The log decides the order",
            Principle::APPEND,
            &[],
        ),
        (
            "lost-promotion",
            6_000,
            "The unfinished membership change “add S2” is lost with its leader, S1. Ask for the change again.",
            "S1 kept a waiting change only in its memory.",
            Principle::CONFIGURATION,
            &["only after a new request"],
        ),
        (
            "learner-in-a-partition",
            3_000,
            "S6 was added as a learner, but the leader gets no reply from it. S3 leads. The old leader S1 cannot commit.",
            "S3 cannot exchange messages with S6.",
            Principle::LEARNER,
            &["must catch up before voting"],
        ),
    ];
    for (name, millis, words, first_reason, rule, parts) in cases {
        let session = file_at(name, millis);
        assert_names(&assert_tells(&session, words, first_reason, rule), parts);
    }
}

#[test]
fn answer_about_an_open_write_begins_with_its_fate() {
    let stuck = at_rest(pressed(&["auto_retry = true", CUT, WRITE]));
    assert_tells(
        &stuck,
        "x=1 is stuck at the old leader.",
        "S3 stores x=1, but cannot commit it",
        Principle::TWO_LEADERS,
    );

    let unanswered = at_rest(pressed(&["lose_reply = 'S3'", WRITE]));
    assert_tells(
        &unanswered,
        "x=1 is committed, but client A does not know.",
        "x=1 is committed as entry 2, but no result has reached client A.",
        Principle::SESSION,
    );

    // Without a no-op, the next leader spreads the entry, and may not count its copies.
    let inherited = lab_of_address("lab/figure-2");
    assert_eq!(world(&inherited).leader(), Some(node(3)));
    for verb in [CUT, WRITE] {
        step(&inherited, verb);
    }
    skip(&inherited, 20);
    for verb in ["crash = 'S3'", "heal = true", "timeout = 'S4'"] {
        step(&inherited, verb);
    }
    skip(&inherited, 1_000);
    let (fate, write) = run(&inherited).write_fates().remove(0);
    let answer = run(&inherited).answer(WhyQuestion::Fate(FateQuestion { fate, write }));
    let why = answer.say(Lang::English);
    assert!(
        why.starts_with(
            "A leader has appended x=1, but no leader has committed it. S4 has no entry of its own"
        ),
        "{why}"
    );
    assert_eq!(answer.principle, Some(Principle::OWN_TERM));
}

#[test]
fn news_of_a_holdup_does_not_delay_the_resting_headline() {
    let session = pressed(&[OUTAGE, READ]);
    session.act(Act::Play).unwrap();
    let shots = watch(&session, 20);

    let [.., news, rest] = &shots[..] else {
        panic!("the headline never changed");
    };
    assert!(rest.words.starts_with("The read waits"), "{}", rest.words);
    assert!(news.seconds < 4.0, "{}", news.seconds);
}

#[test]
fn answer_about_a_stuck_write_leaves_out_its_next_attempt() {
    let session = at_rest(pressed(&["auto_retry = true", CUT, WRITE]));
    for _ in 0..20 {
        skip(&session, 50);
        let why = ask(&session).1.say(Lang::English);
        assert!(why.starts_with("S3 stores x=1, but cannot"), "{why}");
        assert!(!why.contains("will next send"), "{why}");
    }
}

#[test]
fn further_attempts_hide_no_later_result() {
    let session = file_at("read-beside-a-later-write", 3_000);
    session.act(Act::Play).unwrap();
    let shots = watch(&session, 60);

    assert!(shots.iter().all(|shot| !shot.words.contains("read")));
    assert!(headline(&session).starts_with("x=2 is saved."));
}

#[test]
fn attempts_at_a_read_and_a_write_are_no_news() {
    let session = three_servers();
    step(&session, "crash = ['S2', 'S3']");
    send(&session, None);
    step(
        &session,
        "request = { put = 'x', value = '2', beside = 'S1' }",
    );
    skip(&session, 1_000);

    for _ in 0..60 {
        skip(&session, 100);
        let words = headline(&session);
        assert!(words.starts_with("x=2 waits."), "{words}");
    }
}

#[test]
fn violation_stays_at_rest_after_further_actions() {
    let session = at_rest(file_at("commit-by-two-of-five", 2_000));
    let words = headline(&session);
    let (asked, answer) = ask(&session);
    assert!(session.view().narration.sentence.is_violation(), "{words}");
    assert_eq!(asked.question, WhyQuestion::Violation);
    assert!(!answer.reasons.is_empty());

    step(&session, "crash = 'S5'");
    let session = at_rest(session);
    let words = "Your write x=2 is lost, although it was saved.";
    assert_eq!(headline(&session), words);

    step(&session, "restart = 'S5'");
    let session = at_rest(session);
    assert_eq!(
        headline(&session),
        format!("This run went wrong earlier. {words}")
    );

    step(&session, "request = { get = 'x', beside = 'S3' }");
    let session = at_rest(session);
    assert!(matches!(
        ask(&session).0.question,
        WhyQuestion::WrongResult(..)
    ));
}

#[test]
fn violation_under_a_changed_rule_stays_in_the_headline() {
    let file = project_file("examples/wrong-rules/forget-vote.toml");
    let session = opened(&file);
    session.run_until(session.script().until);
    assert!(!run(&session).monitor().is_safe());

    step(&session, "heal = true");
    let words = headline(&at_rest(session));
    assert!(words.starts_with("This run went wrong earlier."), "{words}");
}

#[test]
fn read_waits_at_a_leader_that_lacks_its_larger_commit_quorum() {
    let session = opened(
        "title = 'T'\nnodes = 3\nuntil = '60s'\nraft = { commit_quorum = 3 }\n\
         step = [{ timeout = 'S1' }, { at = '500ms', crash = 'S3' }, { at = '1s', request = { get = 'x', beside = 'S1' } }]",
    );
    session.run_until(at_millis(2_500));
    assert_tells(
        &session,
        "The read waits. S1 cannot commit: it can count on only 2 of 3 servers.",
        "S1 could count on only 2 of 3 servers, and needed 3.",
        Principle::READ,
    );
}

#[test]
fn retry_of_a_committed_write_has_a_filled_chip() {
    let narration = file_at("retry-without-a-no-op", 3_000).view().narration;
    let fates = Vec::from_iter(SentenceEntry::all(&narration).map(|entry| entry.fate));
    assert_eq!(fates, [EntryFate::Committed]);
}

#[test]
fn command_in_a_card_has_the_colour_of_its_only_entry() {
    let mut run = Run::of(test_support::scenario(
        "title = 'x=1 is written in two terms'
        nodes = 3
        step = [
            { timeout = 'S1' },
            { at = '1s', put = { key = 'x', value = '1' } },
            { at = '2s', transfer = 'S2' },
            { at = '3s', put = { key = 'x', value = '1' } },
        ]",
    ));
    let mut chips = Vec::new();
    for millis in [900, 1_008, 1_900, 4_000] {
        run.run_to(at_millis(millis));
        let entry = SentenceEntry::of_command("x=1", run.world());
        chips.push((entry.fate, entry.term.0));
    }

    let no_colour = (EntryFate::Requested, 0);
    let stored = (EntryFate::Stored, 1);
    let committed = (EntryFate::Committed, 1);
    assert_eq!(chips, [no_colour, stored, committed, no_colour]);
}

#[test]
fn retry_is_remembered_after_many_later_requests() {
    let session = pressed(&[CUT, WRITE]);
    for _ in 0..3 * REQUESTS_MAX {
        step(
            &session,
            "request = { put = 'y', value = '1', beside = 'S1' }",
        );
        skip(&session, 400);
    }

    step(&session, "retry = 1");
    assert!(run(&session).last_retry(1).is_some());
}

#[test]
fn outdated_leader_leaves_its_write_to_a_later_one() {
    let session = pressed(&["partition = [['S3'], ['S1', 'S2'], ['S4', 'S5']]", WRITE]);
    skip(&session, 1_000);

    let answer = run(&session).answer(WhyQuestion::CannotCommit(node(3)));
    assert_names(
        &answer.say(Lang::English),
        &["x=1 is from term 1. It may still be committed, if a later leader"],
    );
}

/// The answer to the first row of the story that has such a question.
fn answer_of_row(session: &Session, is_such: impl Fn(&WhyQuestion) -> bool) -> String {
    let story = session.story();
    let mut questions = story.rows().filter_map(|row| AskedQuestion::of_row(row));
    let asked = questions.find(|asked| is_such(&asked.question)).unwrap();

    session.act(Act::Why(WhyAct::Ask(asked))).unwrap();
    let why = in_words(&answer(session), session);
    session.act(Act::Why(WhyAct::Close)).unwrap();
    why
}

#[test]
fn read_at_a_lagging_follower_is_blamed_on_its_lag() {
    let session = file_at("read-at-a-lagging-follower", 5_000);
    let why = answer_of_row(&session, |question| {
        matches!(question, WhyQuestion::Unserved(..))
    });
    assert!(
        why.starts_with("S2 could not serve the read, because it had not applied"),
        "{why}"
    );
    assert!(!why.contains("no leader"), "{why}");

    let story = run(&session).story_text(Lang::English);
    let mut repairs = story.lines().filter(|row| row.contains("missing entries"));
    assert!(repairs.all(|row| row.contains("index 31")), "{story}");

    session.run_until(at_millis(5_000));
    let read = world(&session).operation(31).unwrap().clone();
    session.act(Act::Seek(read.ended.unwrap())).unwrap();
    assert!(
        headline(&session).ends_with("and gives up."),
        "{}",
        headline(&session)
    );
}

#[test]
fn read_at_a_new_leader_names_the_commit_that_came_first() {
    let session = file_at("read-at-a-new-leader", 2_000);
    assert_names(
        &run(&session).story_text(Lang::English),
        &["S3 commits an entry of its own term, and that commit covers k=a too."],
    );
    let why = answer_of_row(&session, |question| {
        matches!(question, WhyQuestion::Read(..))
    });
    assert_names(
        &why,
        &[
            "every write that was saved before",
            "It first had to commit entry 3",
        ],
    );
}

#[test]
fn write_that_a_rival_lacks_may_still_be_committed() {
    let session = file_at("two-leaders-without-a-majority", 3_000);
    let answer = run(&session).answer(WhyQuestion::NoCommit(node(1)));
    assert_names(
        &answer.say(Lang::English),
        &["x=1 is from term 1. It may still be committed"],
    );
}

/// Checks one resting headline while its clients go through a round of retries. Returns `false` if it does not last.
fn assert_steady(session: &Session, place: &str) -> bool {
    let words = headline(session);
    let gist = |answer: &Reasoning| {
        (
            answer.reasons.first().map(ToString::to_string),
            answer.principle,
        )
    };
    let first = gist(&ask(session).1);

    for _ in 0..8 {
        session.act(Act::Play).unwrap();
        let until = session.moment().at + Span::from_millis(90);
        while session.moment().at < until {
            assert!(session.is_playing(), "{place}");
            session.tick(0.25);
        }
        if headline(session) != words {
            return false;
        }

        let (asked, played) = ask(session);
        assert_eq!(gist(&played), first, "{place}: {words}");
        assert!(
            !played.say(Lang::English).contains("will arrive"),
            "{place}: {words}"
        );

        let jumped = first_visit();
        jumped.act(Act::Open(session.script().into())).unwrap();
        jumped.run_until(session.moment().at);

        // A jump shows a recent election instead, but no further attempt.
        let shown = headline(&jumped);
        if jumped.view().narration.sentence.rest().is_some() {
            assert_eq!(shown, words, "{place}");
            assert_eq!(ask(&jumped), (asked, played), "{place}: {words}");
        } else {
            assert!(
                !shown.contains("lient") && !shown.contains("cannot read"),
                "{place}: {shown}"
            );
        }
    }
    true
}

#[test]
fn random_visits_keep_the_first_reason_through_retries() {
    let addresses = ["", "lab/three", "lab/figure-2"];
    let mut steady_waits = 0;
    for seed in 0..seeds(60) {
        let session = lab_of_address(addresses[seed as usize % addresses.len()]);
        let mut random = Random(seed);
        for count in 0..8 {
            let press = PRESSES[random.below(PRESSES.len() as u64) as usize];
            let press = press.replace('$', &format!("S{}", 1 + random.below(3)));
            let script = parse(&format!("title = 'T'\n[[step]]\n{press}")).unwrap();
            if session.act(Act::Do(script.steps[0].verb.clone())).is_err() {
                continue;
            }
            skip(&session, 1_500);

            let narration = session.view().narration;
            if let Some(rest) = narration.sentence.rest()
                && narration.question.is_some()
            {
                let is_steady = assert_steady(&session, &format!("seed {seed}, press {count}"));
                steady_waits += u64::from(is_steady && rest.waiting().is_some());
            }
        }
    }
    assert!(steady_waits > seeds(60) / 6, "{steady_waits}");
}
