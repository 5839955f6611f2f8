//! An answer says what it rests on, a choice what it drops, and a refusal what to type.

use flotilla_text::i18n::Lang::English;
use flotilla_typed_logs::{Reading, ReadingNote, TypedLogs};

fn warning(text: &str) -> Option<String> {
    Some(Reading::of(text).expect(text).premise?.say(English))
}

#[test]
fn warning_names_what_the_answers_pass_over() {
    for (text, words) in [
        ("Here are the logs:\nS1: 1 2\nS2: 1", "“Here are the logs:”"),
        (
            "S1: 1 2 commitIndex=2\nS2: 1 commitIndex=2",
            ": “commitIndex=2”.",
        ),
        ("S1 (leader, cut off): 1 2\nS2: 1", ": “cut off”."),
        (
            "|Server|Log|votedFor|\n|S1|1 2|S1|\n|S2|1|S1|",
            "“votedFor”",
        ),
        (
            "S1: 1 (confirmada) 1 (confirmada)\nS2: 1 (pendiente)",
            "“confirmada”, “pendiente”",
        ),
        (
            "index 1 2 3 4\nS1        3 3\nS2    1 1 3",
            "S1 begins under index 3, but is read from index 1",
        ),
        (
            "    5 6 7\nS1: 1 1 3\nS2:   1 3",
            "S2 begins under index 6, but is read from index 5",
        ),
        ("NO-OP 2\nPUT k 7 2", "one server: “NO-OP”, “PUT k”"),
    ] {
        let warning = warning(text).expect(text);
        assert!(
            warning.contains(words) && warning.contains("whole cluster"),
            "{warning}"
        );
    }
}

#[test]
fn question_names_a_value_that_may_be_a_server() {
    for (text, quote) in [
        ("A: 1 1 2, X=1\nB: 1 1\nC: 1", ": “X=1”."),
        ("S1: 1 2\nS2: 1\nP1 [5], P2 [3]", ": “P1 [5], P2 [3]”."),
        ("P 1 1 3\nR 2, T 2", ": “T 2”."),
        (
            "Leader: [1:add k] [1:add m]\nQ1: [1:add k]",
            "“Q1: [1:add k]”",
        ),
    ] {
        let question = Reading::of(text).expect_err(text).say(English);
        assert!(question.contains(quote), "{question}");
    }
}

#[test]
fn note_names_a_server_that_may_be_a_remark() {
    for (text, names) in [
        ("Alice: 1 2, Leader: 1\nBob: 1", &["Leader"][..]),
        ("Leader = 1 3 3, X = 1\nA = 1 3\nB = 1 2", &["X"]),
        ("A: 3 3\nB: 3\nC: 2\nP4 [2], P5 [3]", &["P4", "P5"]),
        ("{:A [1 1 2]\n :B [1 1], X=1\n :C [1 1]}", &["X"]),
        ("S1: 1 2, S2: 1\nS3: 1", &[]),
        ("A: 1 2\nB (1), C (1)", &[]),
        ("Alice: 1 2, Bob: 1 1, Carol: 1", &[]),
    ] {
        let reading = Reading::of(text).expect(text);
        let mut named = Vec::new();
        for note in reading.other_notes() {
            if let ReadingNote::Server(_, name) = note {
                named.push(name.as_str());
            }
        }
        assert_eq!(named, names, "{text}");
    }
}

#[test]
fn logs_and_roles_need_no_warning() {
    for text in [
        "1 2\n1",
        "S1 (leader): 1 2\nS2 (seguidor): 1\nS3 (down)",
        "|Server|Role|Log|\n|S1|leader|1 2|\n|S2|follower|1|",
        "Alice: (1,x) (2,y)\nBob: (1,x)",
        "index 1 2 3\nS1 1 1 1\nServer 2: 1 1",
        "index 1 2 3\nS1    1 1 1\nS2    1",
    ] {
        assert_eq!(warning(text), None, "{text}");
    }
}

#[test]
fn choice_says_what_it_drops() {
    for (text, drops) in [
        (
            "a: add 1, mul 1\nb: add 1, div 1",
            Some("This drops “add”, “mul”, “div”."),
        ),
        (
            "S1: 11\nS2: 1\nTwo more servers exist",
            Some("This drops “Two more servers exist”."),
        ),
        (
            "S1: 1\nS2: 1\nS2 crashes, and two more servers have empty logs.",
            Some("This drops “S2 crashes, and two more servers have empty logs.”."),
        ),
        ("S1 (leader): 11\nS2: 1", None),
        // The commands stay for the next question.
        ("S1: (0,p) (0,q)\nS2: (0,z)", None),
    ] {
        let question = Reading::of(text).expect_err(text);
        let choice = question.offers(English).last().expect(text);
        assert_eq!(choice.drops.as_deref(), drops, "{text}");
    }
}

#[test]
fn question_quotes_all_different_commands() {
    let question = Reading::of("S1: (1,p) (1,q)\nS2: (1,y) (1,z)\nS3: (1,y) (1,z)")
        .unwrap_err()
        .say(English);
    assert!(
        question.ends_with("also holds for “q” beside “z”."),
        "{question}"
    );
}

#[test]
fn refusal_ends_with_an_example_that_can_be_read() {
    for (text, advice) in [
        ("1 2x3", "Keep any commands"),
        ("S1: 1\nS1: 2", "two logs"),
        ("S1: - 2", "gap"),
        ("S1: 3 3\nS2: 3 (from index 23)", "same index"),
        (
            "a: last term 7, last index 2000001",
            "Subtract the same number",
        ),
        ("a: last term 0, last index 1", "end of a log"),
        (
            "{\nterm: 1,\nindex: 1\n},\n{\nterm: 2,\nindex: 2\n}",
            "whole log on one line",
        ),
    ] {
        let refusal = Reading::of(text).expect_err(text).say(English);
        let example = refusal.rsplit(['“', '”']).nth(1).expect(&refusal);
        assert!(
            refusal.contains(advice) && TypedLogs::read(example).is_ok(),
            "{refusal}"
        );
    }
}

#[test]
fn unread_range_is_refused_with_a_request_for_a_list() {
    let logs = "S1: 1\nS2: 1\nS3: 1\nS4: 1\nS5: 1\n";
    for line in [
        "S3-5: down",
        "S3 - 5 are down",
        "Down: S3..S5",
        "S1~S3 宕机",
        "S1到S3都宕机了",
        "S1 to S3 are down",
        "Servers 3 through 5 are down",
        "De S1 a S3 están caídos",
        "S6~S8: 1 1",
        "S6-8 [1, 1]",
        "log0-log12 2",
    ] {
        let refusal = Reading::of(&format!("{logs}{line}")).expect_err(line);
        assert!(
            refusal.say(English).contains("List them"),
            "{line}: {refusal:?}"
        );
    }

    for text in [
        "S1 - 2 down\nS2 - 1",
        "S1 (down): 1-1 1-2\nS2: 1-1",
        "r1-1: 1\nr1-2: down",
        "S1: 1\nS2: 1\nS3: 1\nThe link from S1 to S3 is down",
    ] {
        let refusal = Reading::of(text).err().map(|error| error.say(English));
        assert!(
            !refusal.is_some_and(|words| words.contains("List them")),
            "{text}"
        );
    }
}
