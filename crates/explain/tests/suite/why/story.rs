//! The story is short: it folds what repeats, and keeps only its latest rows.

use flotilla_explain::wording::{event_line, typeset};
use flotilla_explain::{Explained, Run};
use flotilla_simulator::scenario::{Advance, Scenario};
use flotilla_text::i18n::Lang;
use test_support::{at_millis, scenario};

/// Without their lines, the steps are a user's actions.
fn start(text: &str) -> Run {
    let script = Scenario::clone(&scenario(&format!("title = 'T'\n{text}")));
    Run::of(script.without_lines())
}

fn rows(run: &Run) -> Vec<String> {
    let rows = run.narration().story.rows();
    rows.map(|row| row.say(run.scenario(), Lang::English))
        .collect()
}

fn story(text: &str) -> Vec<String> {
    let mut run = start(text);
    run.run_to_end();
    rows(&run)
}

#[track_caller]
fn assert_rows(rows: &[String], beginnings: &[&str]) {
    let mut pairs = rows.iter().zip(beginnings);
    let fits =
        rows.len() == beginnings.len() && pairs.all(|(row, beginning)| row.starts_with(beginning));
    assert!(fits, "{rows:#?}");
}

const WAITING_REQUESTS: &str = "until = '1200ms'\nstep = [{ at = '400ms', crash = 'S3' }, \
    { request = { put = 'x', value = '1' } }, { request = { get = 'x' } }]";

#[test]
fn nobody_notices_the_leaders_crash_if_all_crash() {
    let rows =
        story("until = '500ms'\nstep = [{ timeout = 'S1' }, { at = '400ms', crash = 'all' }]");
    assert!(rows.iter().all(|row| !row.contains("notice")), "{rows:#?}");
}

#[test]
fn step_stops_at_the_arrival_of_a_delayed_message() {
    let text = include_str!("../../../../../tests/data/why/delayed-entries.toml");
    let mut run = Run::of(scenario(text));
    run.run_to(at_millis(600));
    while !run.narration().sentence.to_string().contains("delayed") {
        assert_ne!(run.advance(at_millis(700)), Advance::Idle);
    }
    assert!(run.hops().has_ended(run.world()));
}

#[test]
fn an_abandoned_write_follows_the_crash() {
    let rows = story(
        "until = '410ms'\nstep = [{ at = '400ms', request = { put = 'x', value = '1' } },
         { at = '405ms', crash = 'leader' }]",
    );
    assert_rows(
        &rows[rows.len() - 2..],
        &[
            "The leader S3 has crashed",
            "S3 crashed without confirming x=1",
        ],
    );
}

#[test]
fn a_wait_is_told_once_although_another_leader_wins() {
    let rows = story(
        "until = '2s'\nstep = [{ at = '400ms', isolate = 'leader' },
         { at = '410ms', request = { put = 'x', value = '1' } }]",
    );
    let waits = rows
        .iter()
        .filter(|row| row.starts_with("S3 cannot commit x=1"));
    assert_eq!(waits.count(), 1, "{rows:#?}");
}

#[test]
fn a_write_and_a_crash_take_few_rows() {
    let rows = story(
        "until = '1s'\nstep = [{ at = '400ms', request = { put = 'x', value = '1' } }, { at = '990ms', crash = 'S3' }]",
    );
    assert_rows(
        &rows,
        &[
            "S3 times out first.",
            "S3 wins term 1 with 3 of 5 votes.",
            "You wrote x=1.",
            "The leader learns that x=1 is on a majority, 3 of 5 servers: committed. The client hears that x=1 is saved.",
            "S1, S2, S4 and S5 learn from the leader that x=1 is committed",
            "You crashed S3",
        ],
    );
}

#[test]
fn waiting_requests_hide_neither_the_split_vote_nor_the_winner() {
    let rows = story(WAITING_REQUESTS);
    let position = |words| rows.iter().position(|row| row.starts_with(words));
    let order = [
        "The vote in term 2 is split between S2 and S5",
        "S1 wins term 3",
        "The client reads x",
    ]
    .map(position);
    assert!(order[0].is_some() && order.is_sorted(), "{rows:#?}");
}

#[test]
fn a_win_outweighs_the_append_of_the_same_instant() {
    let mut run = start(WAITING_REQUESTS);
    run.run_to(at_millis(811));
    assert_eq!(
        run.narration().sentence.to_string(),
        "S1 wins term 3 with 3 of 5 votes."
    );
    assert!(rows(&run).last().unwrap().starts_with("S1 appends x=1"));
}

#[test]
fn failed_elections_and_their_cause_take_two_rows() {
    let rows = story("until = '4950ms'\nraft = { election_timeout = '200ms' }");
    assert_rows(
        &rows,
        &[
            "The vote in term 1 is split between S1, S2, S3, S4 and S5",
            "Election follows election: the timeouts are not random enough. More attempts at an election follow until 4.8",
        ],
    );
    assert!(
        rows[0].contains("More attempts fail in the same way until 0.6"),
        "{rows:?}"
    );
}

#[test]
fn leaders_that_keep_falling_get_no_rows_after_the_cause() {
    let rows = story(
        "until = '8s'\nstep = [{ timeout = 'S2' }, { at = '500ms', cut = { from = 'all', to = 'S3' } }]",
    );
    let from_cause = rows
        .iter()
        .skip_while(|row| !row.contains("keeps deposing"));
    assert!((1..=2).contains(&from_cause.count()), "{rows:#?}");
}

#[test]
fn a_load_is_one_row_and_hides_no_request() {
    let rows = story(
        "until = '3s'\nstep = [{ at = '400ms', load = { rate = 100 } }, { at = '2s', request = { put = 'y', value = '7' } }]",
    );
    let count = |words| rows.iter().filter(|row| row.starts_with(words)).count();
    assert_eq!(count("Under load, the clients complete"), 2, "{rows:#?}");
    assert_eq!(count("The client hears that y=7 is saved."), 1, "{rows:#?}");
    assert_eq!(rows.len(), 7, "{rows:#?}");
}

#[test]
fn an_action_has_its_values_and_its_servers() {
    let rows = story(
        "until = '410ms'\nstep = [{ at = '400ms', network = { loss = 0.35 } }, { pause = 'leader' }]",
    );
    assert_eq!(
        rows[2],
        "Your action: change the network (35 % of messages lost)."
    );
    assert!(rows[3..].iter().any(|row| row.contains("S3")), "{rows:#?}");
}

#[test]
fn a_long_story_keeps_the_end_of_the_whole_one() {
    let mut short = start("nodes = 3\nuntil = '120s'\nstep = [{ chaos = { until = '120s' } }]");
    let mut whole = short.clone();
    whole.keep_whole_story();
    short.run_to_end();
    whole.run_to_end();

    assert!(short.narration().story.is_shortened());
    assert!(!whole.narration().story.is_shortened());
    assert!((280..=300).contains(&rows(&short).len()));
    assert!(rows(&whole).ends_with(&rows(&short)));
}

#[test]
fn chinese_gets_its_own_commas_and_no_stray_spaces() {
    let chinese = Lang::from_code("zh").unwrap();
    let text = "S1–S3, S5 | S4, S12 依靠 旧配置中 2 台, x=1, S2";
    assert_eq!(
        typeset(text, chinese),
        "S1–S3、S5 | S4、S12 依靠旧配置中 2 台, x=1, S2"
    );
    assert_eq!(typeset(text, Lang::English), text);
}

#[test]
fn a_crash_tells_the_event_log_of_its_lost_changes() {
    let mut run = start(
        "nodes = 3\nstep = [{ at = '400ms', add = 'S4' }, { at = '401ms', crash = 'leader' }]",
    );
    run.run_to(at_millis(401));

    let world = run.world();
    let line = event_line(&world.happenings()[0], world)
        .unwrap()
        .text(Lang::English);
    assert!(line.contains("drops the change “add S4”"), "{line}");
}
