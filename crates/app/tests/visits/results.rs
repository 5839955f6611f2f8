//! At rest, the free lab says what became of the user's writes, and suggests the next experiment.

use flotilla_app::session::act::Act;
use flotilla_app::session::view::RequestView;
use flotilla_app::session::{AskedQuestion, FollowUp, NextQuestion, Remedy, Session, WhyAct};
use flotilla_explain::Explained;
use flotilla_explain::facts::{MissingResult, WriteFate};
use flotilla_explain::state::Subject;
use flotilla_explain::wording::Principle;
use flotilla_raft::{NodeId, NodeSet, Span};
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::kv::{ClientId, Operation};
use flotilla_simulator::sim::{Config, Outcome};
use flotilla_text::i18n::Lang;
use test_support::{at_millis, seeds};

use crate::browser::node;
use crate::rest::{first_visit, headline, lab, opened, remedy, skip, step, watch, world};

const CLIENTS: &str =
    "raft.append_once = true\nproxy = { follow_hints = true, detect_down = true }";
const PARTITION: &str = "partition = [['S3', 'S4'], ['S1', 'S2', 'S5']]";

fn write_x(session: &Session, value: u32) {
    let operation = Operation::Put {
        key: "x".into(),
        value: value.to_string().into(),
    };
    let verb = Verb::Operation {
        client: ClientId(0),
        operation,
        node: None,
    };
    session.act(Act::Do(verb)).unwrap();
}

/// S3 leads from the start, and the run is paused at this second.
fn after(settings: &str, steps: &str, second: u64) -> Session {
    let session = opened(&format!(
        "title = 'T'\n{CLIENTS}\n{settings}\nstep = [{{ at = '0s', timeout = 'S3' }}, {steps}]"
    ));
    session.run_until(at_millis(1_000 * second));
    session
}

fn follow_up(session: &Session) -> Option<FollowUp> {
    session.view().follow_up
}

fn question(session: &Session) -> String {
    match follow_up(session) {
        Some(FollowUp::Question(question)) => question.say(Lang::English),
        other => panic!("{other:?} beside {}", headline(session)),
    }
}

/// Plays until the headline rests, and checks that the rows and *Why?* agree with it.
fn come_to_rest(session: &Session) -> String {
    session.act(Act::Play).unwrap();
    skip(session, 1_500);
    for _ in 0..2_000 {
        session.tick(0.05);
        if session.view().narration.sentence.rest().is_some() {
            break;
        }
    }

    let view = session.view();
    let rest = view.narration.sentence.rest().expect("the lab rests");
    for result in rest.writes() {
        for write in &result.writes {
            let is_row = |row: &&RequestView| row.record.number == write.request;
            let row = view.requests.iter().find(is_row).unwrap();
            assert_eq!(
                matches!(row.record.outcome, Outcome::Ok(_)),
                result.fate.is_saved()
            );
            assert_eq!(
                row.missing == Some(MissingResult::Awaited),
                result.fate == WriteFate::Stuck
            );
            if result.fate == WriteFate::Stuck {
                let clients = view.clients.iter();
                let mut own = clients.filter(|client| Some(client.letter) == write.client.0);
                let client = own.next().unwrap();
                assert_eq!(client.leader().or(client.asks), row.record.asked_of);
            }
        }
    }

    let words = headline(session);
    let (title, answer) = ask_why(session);
    println!("{words}\n  {title} {answer}");
    if let Some(result) = rest.writes().first() {
        assert!(
            title.contains(&result.writes.last().unwrap().name.say(Lang::English)),
            "{title}"
        );
    }
    words
}

/// Returns the title and the answer. The question keeps the time and the headline.
fn ask_why(session: &Session) -> (String, String) {
    let before = (session.moment(), headline(session), follow_up(session));
    let asked = AskedQuestion::of(&session.view().narration).unwrap();
    session.act(Act::Why(WhyAct::Ask(asked))).unwrap();
    assert_eq!(
        (session.moment(), headline(session), follow_up(session)),
        before
    );

    let (asked, answer) = session.answer(&session.view().narration).unwrap();
    assert!(
        !answer.is_incomplete && !answer.reasons.is_empty(),
        "{answer:?}"
    );
    session.act(Act::Why(WhyAct::Close)).unwrap();
    (asked.question.say(Lang::English), answer.say(Lang::English))
}

fn cut_off(session: &Session, minority: NodeSet) {
    let all = world(session).config().nodes;
    let groups = [minority, all.difference(minority)]
        .map(|group| Vec::from_iter(group.iter().map(|id| id.to_string())));
    step(session, &format!("partition = {groups:?}"));
}

/// Does only what the follow-ups say. The first cut strikes the servers that `choose` picks, given the leader.
fn follow_the_page(session: &Session, choose: impl Fn(NodeId) -> NodeSet) {
    come_to_rest(session);
    write_x(session, 1);
    assert_eq!(come_to_rest(session), "x=1 is saved.");

    let first = world(session).leader().unwrap();
    assert_eq!(
        question(session),
        format!("Will it survive if {first} crashes?")
    );
    session.act(Act::Click(first)).unwrap();
    assert_eq!(question(session), "Who will lead next?");

    assert!(come_to_rest(session).starts_with("x=1 has survived."));
    assert!(headline(session).ends_with(&format!("{first} is down.")));
    assert_eq!(remedy(session), Some(Remedy::Restart(first)));
    session.act(Remedy::Restart(first).act()).unwrap();
    assert!(come_to_rest(session).starts_with(&format!("{first} has caught up.")));
    assert_eq!(question(session), "What if you cut the network?");

    cut_off(session, choose(world(session).leader().unwrap()));
    come_to_rest(session);
    if remedy(session) == Some(Remedy::Heal) {
        session.act(Remedy::Heal.act()).unwrap();
        come_to_rest(session);
        let leader = world(session).leader().unwrap();
        assert_eq!(
            follow_up(session),
            Some(NextQuestion::CutOffLeader(leader).into())
        );
        cut_off(session, leader.into());
        come_to_rest(session);
    }

    let to_old_leader = remedy(session).unwrap();
    assert!(
        matches!(to_old_leader, Remedy::WriteToOldLeader(_)),
        "{to_old_leader:?}"
    );
    session.act(to_old_leader.act()).unwrap();
    write_x(session, 2);
    assert_eq!(come_to_rest(session), "x=2 is stuck at the old leader.");

    let to_majority = remedy(session).unwrap();
    assert!(
        matches!(to_majority, Remedy::WriteAs(..)),
        "{to_majority:?}"
    );
    session.act(to_majority.act()).unwrap();
    write_x(session, 3);
    assert_eq!(
        come_to_rest(session),
        "x=2 is stuck at the old leader. x=3 is saved."
    );
    assert!(question(session).ends_with("hear if you heal?"));

    step(session, "heal = true");
    assert_eq!(
        come_to_rest(session),
        "x=2 is gone: it was never committed."
    );
    assert!(question(session).ends_with("cannot know that. What if it retries?"));
}

#[test]
fn follow_ups_lead_to_a_write_that_is_gone() {
    for (seed, count) in (0..seeds(40)).flat_map(|seed| [(seed, 3), (seed, 5)]) {
        println!("seed {seed}, {count} servers");
        let session = first_visit();
        let config = Box::new(Config {
            nodes: (1..=count).map(node).collect(),
            ..Config::fresh()
        });
        session.act(Act::NewRun { config, seed }).unwrap();

        follow_the_page(&session, |leader| {
            let others = (1..=count).map(node).filter(|&id| id != leader);
            let with_leader = seed.is_multiple_of(2).then_some(leader);
            let minority = with_leader.into_iter().chain(others);
            minority.take(usize::from(count / 2)).collect()
        });
    }
}

#[test]
fn undo_brings_back_the_result_and_its_follow_up() {
    let session = lab();
    write_x(&session, 1);
    come_to_rest(&session);
    let before = (headline(&session), follow_up(&session));

    session.act(Act::Click(node(3))).unwrap();
    come_to_rest(&session);
    session.act(Act::Undo).unwrap();
    assert_eq!((headline(&session), follow_up(&session)), before);
}

#[test]
fn question_stops_once_its_experiment_is_done() {
    let session = lab();
    step(&session, "crash = 'leader'");
    come_to_rest(&session);
    write_x(&session, 1);
    come_to_rest(&session);
    assert_eq!(remedy(&session), Some(Remedy::Restart(node(3))));

    step(&session, "crash = 'leader'");
    assert_eq!(follow_up(&session), None);
}

#[test]
fn each_variant_of_the_experiment_has_its_result() {
    let write = "request = { put = 'x', value = '2', beside = 'S3' }";
    let stuck = format!("{{ at = '1s', {PARTITION} }}, {{ at = '2s', {write} }}");
    let cases = [
        (
            "",
            format!("{{ at = '1s', partition = [['S1', 'S2', 'S3'], ['S4', 'S5']] }}, {{ at = '2s', {write} }}"),
            "x=2 is saved. S3 leads. S4 and S5 are cut off from it.",
        ),
        (
            "",
            format!("{{ at = '1s', {write} }}, {{ at = '1018ms', {PARTITION} }}"),
            "x=2 is committed, but client A does not know.",
        ),
        (
            "",
            format!("{stuck}, {{ at = '2500ms', crash = 'S4' }}, {{ at = '3s', heal = true }}"),
            "x=2 is gone: it was never committed.",
        ),
        (
            "raft.no_op = false",
            format!("{stuck}, {{ at = '3s', heal = true }}"),
            "x=2 is not committed yet.",
        ),
        ("raft.check_quorum = true", stuck.clone(), "x=2 waits: client A reaches no leader."),
        (
            "raft.snapshot_after = 1",
            format!("{{ auto_retry = true }}, {stuck}, {{ at = '3s', heal = true }}"),
            "x=2 is saved.",
        ),
        (
            "",
            format!(
                "{{ at = '1s', crash = ['S1', 'S2', 'S4'] }}, {{ at = '2s', {write} }},
                 {{ at = '2100ms', request = {{ put = 'y', value = '1', beside = 'S3' }} }}, {{ at = '4s', restart = 'all' }}"
            ),
            "x=2 and y=1 are saved.",
        ),
        (
            "",
            format!("{{ at = '1s', {write} }}, {{ at = '2s', crash = 'all' }}, {{ at = '3s', restart = 'all' }}"),
            "x=2 has survived.",
        ),
        (
            "",
            format!("{{ at = '1s', {write} }}, {{ at = '2s', crash = 'S1' }}, {{ wipe = 'S1' }}"),
            "S3 leads. S1 is down.",
        ),
    ];
    for (settings, steps, words) in cases {
        let session = after(settings, &steps, 9);
        session.act(Act::Play).unwrap();
        watch(&session, 20);
        let told = headline(&session);
        assert!(told.starts_with(words), "{told} instead of {words}");
        println!("{:?} {:?}", ask_why(&session), follow_up(&session));
    }
}

#[test]
fn answer_about_a_waiting_request_begins_with_its_obstacle() {
    let cases = [
        (
            "crash = ['S1', 'S2', 'S3']",
            "S5",
            "The cluster has no majority: 2 of 5 servers are running.",
        ),
        (
            PARTITION,
            "S3",
            "S3 has the request, but is cut off from a majority.",
        ),
        (
            "isolate = 'S5'",
            "S5",
            "A cut in the network keeps client A from the leader, S3.",
        ),
    ];
    for (fault, beside, words) in cases {
        let write = format!("request = {{ put = 'x', value = '1', beside = '{beside}' }}");
        let session = after("", &format!("{{ at = '1s', {fault} }}, {{ {write} }}"), 3);
        let answer = session.answer_click(Subject::Operation(1));
        assert_eq!(answer.reasons[0].to_string(), words);
        if fault.starts_with("crash") {
            assert_eq!(answer.principle, Some(Principle::MAJORITY));
        }
    }
}

#[test]
fn row_and_label_name_one_server_for_a_read_in_a_minority() {
    let steps = format!(
        "{{ at = '350ms', {PARTITION} }}, {{ request = {{ put = 'x', value = '1', beside = 'S3' }} }},
         {{ at = '1050ms', request = {{ get = 'x', beside = 'S3' }} }}, {{ at = '2s', heal = true }}"
    );
    let session = after("", &steps, 1);
    session.run_until(at_millis(1_100));

    let view = session.view();
    let read = &view.requests[1];
    let client = view.clients[0];
    assert!(!read.is_searching);
    assert_eq!(read.held_at, Some(node(3)));
    assert_eq!(client.leader().or(client.asks), read.held_at);

    session.run_until(at_millis(4_000));
    let answer = session.answer_click(Subject::Operation(2));
    assert!(answer.say(Lang::English).contains("cut off"), "{answer:?}");
}

#[test]
fn story_tells_how_a_store_comes_back() {
    let writes = "{ at = '1s', request = { put = 'p', value = '7', beside = 'S3' } },
                  { at = '2s', request = { put = 'q', value = '8', beside = 'S3' } }";
    let cases = [
        (
            "",
            "all",
            "rebuild their stores from their logs. p=7 and q=8 are back.",
        ),
        (
            "raft.snapshot_after = 1",
            "S1",
            "S1 rebuilds its store from its snapshot. p=7 and q=8 are back.",
        ),
    ];
    for (settings, servers, words) in cases {
        let steps = format!(
            "{writes}, {{ at = '3s', crash = '{servers}' }}, {{ at = '4s', restart = '{servers}' }}"
        );
        let story = after(settings, &steps, 6)
            .timeline(|timeline| timeline.run().story_text(Lang::English));
        assert!(story.contains(words), "{story}");
    }
}

#[test]
fn story_names_the_write_that_is_gone_beside_a_retried_one() {
    let steps = format!(
        "{{ at = '1s', {PARTITION} }}, {{ put = {{ key = 'x', value = '1', node = 'S3' }} }},
         {{ at = '2s', put = {{ key = 'x', value = '2' }} }}, {{ at = '3s', heal = true }}"
    );
    let story = after("", &steps, 6).timeline(|timeline| timeline.run().story_text(Lang::English));
    assert_eq!(story.matches(" gone").count(), 1, "{story}");
    assert!(
        story.contains("x=1 is gone: it was never committed."),
        "{story}"
    );
}

#[test]
fn wipe_names_the_write_that_it_endangers() {
    let steps =
        "{ at = '500ms', crash = 'S1' }, { request = { put = 'x', value = '2', beside = 'S3' } },
                 { at = '1s', crash = ['S2', 'S3'] }, { wipe = 'S2' }";
    let session = after("nodes = 3", steps, 1);
    assert_eq!(
        headline(&session),
        "The disk of S2 was wiped. S1 and S2 could now elect a leader without the committed write x=2."
    );
    assert_eq!(session.suspects().servers, node(2).into());
}

#[test]
fn step_over_heartbeats_shows_the_resting_headline() {
    let session = lab();
    step(&session, "crash = ['S1', 'S4', 'S5']");
    write_x(&session, 1);
    session.act(Act::Halt).unwrap();
    for _ in 0..6 {
        session.act(Act::Step).unwrap();
        watch(&session, 3);
    }
    assert!(
        headline(&session).starts_with("x=1 waits. S3 cannot commit"),
        "{}",
        headline(&session)
    );
    assert_eq!(session.decision_mark(), None);
}

#[test]
fn headline_keeps_no_number_of_a_timer_that_has_run_on() {
    let steps =
        "{ at = '1s', crash = 'S3' }, { at = '1020ms', timer = { node = 'S2', lasts = '290ms' } }";
    let session = after("", steps, 1);
    session.run_until(at_millis(1_030));
    session.act(Act::Halt).unwrap();
    let fires = world(&session)
        .server(node(2))
        .unwrap()
        .election_timer()
        .unwrap()
        .fires;
    let left = Span::from_millis((fires.since(at_millis(1_030)).as_micros() + 500) / 1_000);
    assert!(
        headline(&session).ends_with(&format!("has {left} left.")),
        "{}",
        headline(&session)
    );

    let session = lab();
    step(&session, "timer = { node = 'S2', lasts = '120ms' }");
    skip(&session, 100);
    assert!(
        headline(&session).ends_with("has been reset since."),
        "{}",
        headline(&session)
    );
}

#[test]
fn early_reply_goes_into_the_past_when_the_disks_have_the_entry() {
    let write = "{ at = '1s', request = { put = 'x', value = '1', beside = 'S3' } }";
    let settings = "raft.no_op = false\nraft.mutant = 'ack-before-fsync'\ndisk.sync = '50ms'";
    let session = after(settings, write, 2);
    assert!(session.view().narration.sentence.is_violation());
    assert!(
        headline(&session).ends_with("Now a majority has it."),
        "{}",
        headline(&session)
    );
}

#[test]
fn early_reply_needs_both_majorities_during_a_joint_change() {
    // The no-op leaves before the links slow down, and the change after that. Only the new voters will store the no-op.
    let steps = "{ at = '87ms', node = { id = ['S1', 'S2', 'S5'], disk_hangs = true } },
                 { link = { from = 'S3', to = ['S1', 'S2', 'S4', 'S5'], latency = '5s' } }, { members = ['S3', 'S4'] }";
    let session = after(
        "raft.mutant = 'ack-before-fsync'\ndisk.sync = '30ms'",
        steps,
        0,
    );
    session.run_until(at_millis(150));
    assert!(world(&session).configuration().is_joint());
    assert!(
        session.view().narration.sentence.is_violation(),
        "{}",
        headline(&session)
    );
    assert!(
        !headline(&session).ends_with("Now a majority has it."),
        "{}",
        headline(&session)
    );
}

#[test]
fn new_loss_is_named_in_the_headline() {
    let session = lab();
    step(&session, "network = { loss = 0.3 }");
    assert!(
        headline(&session).ends_with("a loss of 30 %."),
        "{}",
        headline(&session)
    );
}

fn request(at: &str, write: &str, beside: &str) -> String {
    format!("{{ at = '{at}', request = {{ {write}, beside = '{beside}' }} }}")
}

#[test]
fn story_tells_equal_commands_apart() {
    let ada = "put = 'name', value = 'Ada'";
    let steps = [
        format!("{{ at = '1s', {PARTITION} }}"),
        request("1100ms", ada, "S3"),
        request("2s", ada, "S1"),
        "{ at = '3s', heal = true }".to_owned(),
    ];
    let session = after("", &steps.join(", "), 4);

    let script = session.timeline(|timeline| timeline.run().scenario().clone());
    let story = session.story();
    let mut rows = story.rows().map(|row| row.say(&script, Lang::English));
    assert!(rows.any(|row| row.contains("overwrites name=Ada (term 1)")));
    let gone = rows.rfind(|row| row.contains("is gone")).unwrap();
    assert_eq!(gone, "name=Ada (term 1) is gone: it was never committed.");
}

#[test]
fn headline_names_a_deletion_and_an_odd_key() {
    for (write, words) in [
        ("delete = 'x'", "“delete x” is saved."),
        ("put = 'x ', value = ''", "\"x \"=\"\" is saved."),
    ] {
        let session = after("", &request("1s", write, "S3"), 2);
        assert!(
            headline(&session).starts_with(words),
            "{}",
            headline(&session)
        );
    }
}

#[test]
fn replies_that_arrive_together_are_one_step() {
    let writes = ["1", "2", "3"].map(|value| {
        request(
            &format!("1{value}00ms"),
            &format!("put = 'x', value = '{value}'"),
            "S3",
        )
    });
    let steps = format!("{{ at = '1s', {PARTITION} }}, {}", writes.join(", "));
    let session = after("", &steps, 3);
    session.act(Act::Do(Verb::Heal(None))).unwrap();

    let mut stops = Vec::new();
    while !headline(&session).contains("overwrite") && stops.len() < 10 {
        session.act(Act::Step).unwrap();
        while session.is_playing() {
            session.tick(0.05);
        }
        stops.push((world(&session).now(), headline(&session)));
    }
    assert!(stops.len() < 10);
    assert!(
        stops.windows(2).all(|pair| pair[0].1 != pair[1].1),
        "{stops:#?}"
    );
}

#[test]
fn lab_suggests_a_next_step_after_a_first_crash() {
    let session = lab();
    let leader = world(&session).leader().unwrap();
    session.act(Act::Click(leader)).unwrap();
    come_to_rest(&session);
    assert!(follow_up(&session).is_some(), "{}", headline(&session));
}

#[test]
fn late_heartbeat_has_a_reason() {
    let session = opened(
        "title = 'T'
        nodes = 3
        network = { latency = '10ms' }
        step = [
            { at = '0ms', timeout = 'S1' },
            { at = '325ms', delay = { kind = 'AppendEntries', to = 'S2', by = '30ms' } },
            { at = '326ms', request = { put = 'k', value = '7', beside = 'S1' } },
        ]",
    );
    session.run_until(at_millis(361));

    let narration = session.view().narration;
    let (asked, answer) = session.answer(&narration).unwrap();
    assert_eq!(
        asked.question.say(Lang::English),
        "Why did S2 keep its later entries?"
    );
    assert_eq!(answer.principle, Some(Principle::OVERWRITE));
}
