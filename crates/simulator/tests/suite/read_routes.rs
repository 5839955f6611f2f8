//! Reads go to the server that `reads` names, whether the proxy sends them or one of the lab's clients.

use test_support::{at_millis, run};

/// The servers that have answered the reads. S3 leads from the start.
fn repliers(settings: &str, steps: &str) -> String {
    let mut run = run(&format!(
        "title = 'T'\nuntil = '9s'\n{settings}\nstep = [{{ timeout = 'S3' }}, {steps}]"
    ));
    run.run_to(at_millis(9_000));

    let records = run.world().operations().iter();
    let reads = records.filter(|record| record.operation.is_read());
    let names = reads.map(|read| read.answered_by.unwrap().to_string());
    Vec::from_iter(names).join(" ")
}

const SENDERS: [&str; 2] = [
    "get = { key = 'x' }",
    "request = { get = 'x', beside = 'S1' }",
];

#[test]
fn reads_find_the_leader_after_one_timeout() {
    for read in SENDERS {
        let reads = format!("{{ at = '1s', every = '333ms', times = 5, {read} }}");
        for mode in ["read-index", "lease", "local"] {
            let settings = format!("raft.reads = '{mode}'");
            assert_eq!(
                repliers(&settings, &reads),
                "S1 S1 S3 S3 S3",
                "{read}, {mode}"
            );
        }
    }
}

#[test]
fn reads_for_followers_stay_at_their_follower() {
    for read in SENDERS {
        let reads = format!("{{ at = '1s', every = '333ms', times = 5, {read} }}");
        let repliers = repliers("proxy.reads = 'followers'", &reads);
        assert_eq!(repliers, [&repliers[..2]; 5].join(" "), "{read}");
        assert!(!repliers.contains("S3"), "{read}");
    }
}

fn three_with_proxy(leader_last: bool) -> String {
    format!(
        "nodes = 3\nproxy = {{ reads = 'followers', follow_hints = true, detect_down = true, leader_last = {leader_last} }}"
    )
}

const WRITE: &str = "request = { put = 'x', value = '1', beside = 'S3' }";
const READ: &str = "request = { get = 'x', beside = 'S3' }";

#[test]
fn read_tries_the_other_follower_before_the_leader() {
    let steps = format!(
        "{{ at = '1s', {WRITE} }}, {{ at = '2s', {READ} }}, {{ at = '3s', crash = 'S3' }}, {{ timeout = 'S2' }},
         {{ at = '4s', {WRITE} }}, {{ at = '5s', restart = 'S3' }}, {{ at = '6s', crash = 'S1' }}, {{ at = '7s', {READ} }}"
    );
    assert_eq!(repliers(&three_with_proxy(true), &steps), "S1 S3");
    // Saved runs have no such setting.
    assert_eq!(repliers(&three_with_proxy(false), &steps), "S1 S2");
}

#[test]
fn read_reaches_the_leader_if_all_followers_are_silent() {
    let settings = three_with_proxy(true) + "\nraft.reads = 'local'";
    let steps =
        format!("{{ at = '1s', {WRITE} }}, {{ at = '2s', pause = 'followers' }}, {{ {READ} }}");
    assert_eq!(repliers(&settings, &steps), "S3");
}
