//! The basic forms, the errors and the corrections.

use flotilla_exam::{Answers, Possibility, examples};
use flotilla_raft::{LogIndex, Term};
use flotilla_text::i18n::Lang;
use flotilla_typed_logs::{Correction, LogsProblem, Reading, TypedLogs, read_log};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use test_support::{s, set};

fn read(text: &str) -> TypedLogs {
    TypedLogs::read(text).unwrap_or_else(|error| panic!("{text:?}: {error:?}"))
}

fn one_line(text: &str) -> String {
    text.replace('\n', " / ")
}

#[test]
fn reads_each_form() {
    for text in [
        "S1: 1 1 2\nS2: 1 1\nS3:",
        "\u{feff}s1 = 1 1 2\r\n\r\ns2 = 1\u{a0}1\r\ns3 = (empty)\r\n",
        "S1: 1 1 2, S2: 1 1, S3: ∅",
        "S1:\n1 1 2\nS2:\n1 1\nS3:",
        "1,1,2\n1,1\n-",
        "1 1 2 / 1 1 /",
        "1 1 2; 1 1; empty;",
        "[1, 1, 2]\n[1, 1]\n[]",
        "[[1, 1, 2], [1, 1], []]",
        "[\n  [1, 1, 2],\n  [1, 1],\n  []\n]",
        "1) 1 1 2\n2) 1 1\n3) none",
        "1. 1 1 2\n2. 1 1\n3. -",
        "- **Server 1**: T1 T1 T2\n- **Server 2**: T1 T1\n- **Server 3**:",
        "Server 1 [1][1][2]\nServer 2 [1][1]\nServer 3",
        "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\t\nS3\t\t\t",
        "index,1,2,3\nS1,1,1,2\nS2,1,1,\nS3,,,",
        "index;1;2;3\nS1;1;1;2\n;;;\nS2;1;1;\nS3;;;",
        "sep=;\nServer;1;2;3\nS1;1;1;2\nS2;1;1;\nS3;;;",
        "1;1;2\n1;1\n-",
        "log index 1 2 3 4\n1 1 2\n1 1\n-",
        "| Server | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | - |\n| S3 | | | |",
        "Server | Log\nS1 | 1 1 2\nS2 | 1 1\nS3 |",
        "S1: (1,1) (2,1) (3,2)\nS2: (1,1) (2,1)\nS3:",
        "example:\n    1 2 3 <- index\nS1: 1 1 2 <- leader\nS2: 1 1\nS3:",
        "S1 -> 1 1 2\nS2 → 1 1\nS3 → -",
        "S1: 1.1 1.2 2.3\nS2: 1.1 1.2\nS3:",
        "(1,1) (2,1) (3,2) / (1,1) (2,1) / ",
        "```text\nS1 - 1 1 2\nS2 - 1 1\nS3 -\n```",
        "S1：1、1、2\nS2：1、1\nS3：空",
        "// S1: [1,1][2,1][3,2]<br>\n// S2: [1,1][2,1]<br>\n// S3: []",
        "- 1 1 2\n- 1 1\n-",
        "1 1 2\u{b}1 1\u{b}-",
        "S1: term=3 log=[1,1,2] commitIndex = 2\nS2: log: 1 1\nS3: []",
        "S1: [{term: 1, cmd: x}, {term: 1, cmd: y}, {term: 2, cmd: z}]\nS2: [{term: 1, cmd: x}, {term: 1, cmd: y}]\nS3: []",
        "S1\nindex 1 2 3\nterm 1 1 2\nS2\nindex 1 2\nterm 1 1\nS3",
        "The logs are S1: 1 1 2; S2: 1 1; and S3: empty. Who can win?",
        "S1: [x:T1, y:T1, z:T2]\nS2: [x:T1, y:T1] differs\nS3: []",
        "S1: x(term=1), y(term=1), z(term=2)\nS2: x(term=1), y(term=1)\nS3:",
        "commitIndex,Server,log\n2,S1,1 1 2\n\n2,S2,1 1\n0,S3,",
        "S1 ┌───┬───┬───┐\n   │ 1 │ 1 │ 2 │\n   └───┴───┴───┘\nS2 +---+---+\n   | 1 | 1 |\n   +---+---+\nS3",
        "S1 has 1 1 2\nS2 log 1 1 follower\nS3:",
        "S1:   1   1   2\nS2:   1   1\nS3:",
        "S1: 1 (x=100) 1 (y=2)   2 (z=3)\nS2: 1 (x=100) 1 (y=2)\nS3:",
        "Server,,1,2,3\nS1,leader,1,1,2\nS2,follower,1,1,\nS3,,,,",
        "Server,log,commitIndex\nS1,1 1 2,2\nS2,1 1,2\nS3,,0",
        "\\begin{tabular}{l|ccc}\n & 1 & 2 & 3 \\\\ \\hline\n$S_1$ & 1 & 1 & 2 \\\\\n$S_{2}$ & 1 & 1 & \\\\\n$S_3$ & & & \\\\\n\\end{tabular}",
    ] {
        assert_eq!(
            read(text).to_string(),
            "S1: 1 1 2\nS2: 1 1\nS3:",
            "{text:?}"
        );
    }
}

#[test]
fn keeps_names_and_indices() {
    for (text, expected) in [
        ("a) 1 1\n(b) 1\nleader 1 2", "a: 1 1 / b: 1 / leader: 1 2"),
        ("a\0: 1 2\nb: 1", "a: 1 2 / b: 1"),
        ("a＊: 1 2\nb: 1", "a: 1 2 / b: 1"),
        ("S1 (leader): 1 2\nS2: 1", "S1: 1 2 / S2: 1"),
        (
            "e.g. leader: 1 2\nfollower: 1",
            "e.g. leader: 1 2 / follower: 1",
        ),
        ("S2: 1\nS1: 1 2", "S2: 1 / S1: 1 2"),
        ("S0: 1\nS1: 1 2", "S0: 1 / S1: 1 2"),
        (
            "S1: 1 2 crashed\nS2 (down)\nS3 (not down): 1",
            "S1 (down): 1 2 / S2 (down): ? / S3: 1",
        ),
        (
            "|Node|lastLogTerm|lastLogIndex|\n|A|3|5|\n|B|2|1|",
            "A: last term 3, last index 5 / B: 2",
        ),
        (
            "|Index|Leader|Follower|\n|1|1|1|\n|2|2||",
            "Leader: 1 2 / Follower: 1",
        ),
        (
            "    10 11 12 13\nS1:  3\nS2:  3  3  4",
            "index: 10 11 12 / S1: 3 / S2: 3 3 4",
        ),
        ("idx: 5 6\n... 2 2\n… 2", "index: 5 6 / S1: 2 2 / S2: 2"),
        (
            "idx: 5 6\nS1: ...2 2\nS2: …2",
            "index: 5 6 / S1: 2 2 / S2: 2",
        ),
        ("1 2 3\n1 2\n1", "S1: 1 2 3 / S2: 1 2 / S3: 1"),
        ("Alice: 1 2 3\nBob: 1 1", "Alice: 1 2 3 / Bob: 1 1"),
        ("Alice: 1 2\nBob: 1\nterm: 3", "Alice: 1 2 / Bob: 1"),
        (
            "Example:\nLeader: 1 1 2\nFollower: 1",
            "Leader: 1 1 2 / Follower: 1",
        ),
        (
            "Leader S1: 1 2 / Follower S2: 1",
            "Leader S1: 1 2 / Follower S2: 1",
        ),
    ] {
        assert_eq!(one_line(&read(text).to_string()), expected);
    }
    let entries = Answers::of(&read("index 10 11\nS1: 3\nS2: 3 4")).entries;
    assert_eq!(
        Vec::from_iter(entries.iter().map(|it| it.entry.index.0)),
        [10, 11]
    );
}

#[test]
fn sentence_marks_servers_as_down() {
    for (text, down, unknown) in [
        (
            "S1: 1\nS2: 1\nS3:\nS2 and S3 are down.",
            &[2, 3][..],
            &[][..],
        ),
        (
            "S1: 1\nS2: 1\nS3: 1\nServers 4 and 5 are down",
            &[4, 5],
            &[4, 5],
        ),
        ("1 2\n1\n1\nDown: S1", &[1], &[]),
        (
            "a (leader): 1\nb: 1\nc: 1\nThe leader has crashed.",
            &[1],
            &[],
        ),
        ("Alice: 1\nBob: 1\nCarol: 1\nBob is down", &[2], &[]),
        (
            "节点A：1\n节点B：1\n节点C：1\n节点B和节点C已宕机",
            &[2, 3],
            &[],
        ),
    ] {
        let logs = read(text);
        assert_eq!(
            (logs.down(), logs.unknown()),
            (set(down), set(unknown)),
            "{text:?}"
        );
    }
}

#[test]
fn asks_about_two_readings() {
    for (text, expected) in [
        (
            "1 2 3\n1 1 2\n1",
            &["S1: 1 1 2 / S2: 1", "S1: 1 2 3 / S2: 1 1 2 / S3: 1"][..],
        ),
        ("1 1\n\n1", &["S1: 1 1 / S2: / S3: 1", "S1: 1 1 / S2: 1"]),
        ("11\n1", &["S1: 1 1 / S2: 1", "S1: [11] / S2: [1]"]),
        ("S1: 112\nS2: 1", &["S1: 1 1 2 / S2: 1"]),
        (
            "S1: 1 1\n2 2",
            &["S1: 1 1 / S2: 2 2", "S1: 1 1 2 2", "S1: 1 1"],
        ),
        ("1\t1\t1\n2\t1", &["S1: 1 1 / S2: 1", "S1: 1 1 1 / S2: 2 1"]),
        ("0 1 / 0", &["S1: 1 / S2:", "S1: 1 2 / S2: 1"]),
        ("index 0 1\n1 1\n1", &["S1: 1 1 / S2: 1"]),
        (
            "S1: 1\nS3: 1 2",
            &[
                "S1: 1 / S2: 1 2",
                "S1: 1 / S2: / S3: 1 2",
                "S1: 1 / S2 (down): ? / S3: 1 2",
            ],
        ),
        (
            "S1: (3,5)\nS2: (2,1)",
            &[
                "S1: last term 3, last index 5 / S2: 2",
                "S1: last term 5, last index 3 / S2: last term 1, last index 2",
                "S1: 3 5 / S2: 2 1",
            ],
        ),
        (
            "S1: 1\nS2: 1\nepoch: 2",
            &["S1: [1] / S2: [1] / epoch: [2]", "S1: 1 / S2: 1"],
        ),
        (
            "Alice: 1\nBob: 1\nepoch: 2",
            &["Alice: [1] / Bob: [1] / epoch: [2]", "Alice: 1 / Bob: 1"],
        ),
        (
            "S1: 1\nS2: 1\nS1 leads, and S2 crashes. Who can win?",
            &["S1: 1 / S2 (down): 1", "S1: 1 / S2: 1"],
        ),
        ("S1 (crashed in term 2): 1", &["S1 (down): 1", "S1: 1"]),
        (
            "A: [1][2][3] (term 2)\nB: [1][2] (term 2)",
            &["A: 1 2 3 / B: 1 2"],
        ),
        (
            "sep=,\nNimi,1,2,3\nAda,1,1,2\nBo,1,1,2",
            &[
                "Ada: 1 1 2 / Bo: 1 1 2",
                "Nimi: 1 2 3 / Ada: 1 1 2 / Bo: 1 1 2",
            ],
        ),
        (
            "Ada,1,1\nBo,1,3\nYhteensä,2,4",
            &[
                "Ada: [1 1] / Bo: [1 3] / Yhteensä: [2 4]",
                "Ada: 1 1 / Bo: 1 3",
            ],
        ),
        (
            "Ada: 1 1\nBo: 1\nTotal: 3",
            &["Ada: [1 1] / Bo: [1] / Total: [3]", "Ada: 1 1 / Bo: 1"],
        ),
        ("S1: [1:x] [2:y] [3:z]", &["S1: 1 2 3"]),
        ("S1: 1:x 2:y (terms: 1, 1)", &["S1: 1 1", "S1: 1 2 1 1"]),
        ("|Index|1|\n|S1|1|3|", &["S1: 1", "S1: 1 3"]),
        ("S1: 1 1 epoch 2", &["S1: 1 1", "S1: 1 1 2"]),
        (
            "S1|1 1|2\nS2|1|1",
            &["S1: 1 1 / S2: 1", "S1: 1 1 2 / S2: 1 1"],
        ),
        (
            "S1: 1\nS2: tot",
            &["S1: 1 / S2:", "S1: 1 / S2 (down): ?", "S1: 1"],
        ),
        (
            "Leader 1 2\nFollower 1 1\nFollower 2 1",
            &[
                "Leader: 1 2 / Follower 1: 1 / Follower 2: 1",
                "Leader: 1 2 / Follower: 1 1 / Follower: 2 1",
            ],
        ),
        ("1.1 1.2 2.1", &["S1: 1 1 2", "S1: 1 2 1"]),
    ] {
        assert_eq!(readings(text), expected, "{text:?}");
    }
}

/// The logs for each answer to the reader's question.
fn readings(text: &str) -> Vec<String> {
    let choices = TypedLogs::read(text).expect_err(text).choices.into_iter();
    Vec::from_iter(choices.map(|choice| one_line(&read(&choice.text).to_string())))
}

#[test]
fn asks_about_a_word_beside_a_number() {
    for (text, other, own) in [
        (
            "Leader Node 1 log: 1 1 2\nNode 2 log: 1 1",
            "Leader: 1 1 2 / S2: 1 1",
            "Leader: 1 1 1 2 / S2: 1 1",
        ),
        (
            "Log 1 1 1 2\nLog 2 1 1\nLog 3 1",
            "S1: 1 1 2 / S2: 1 1 / S3: 1",
            "S1: 1 1 1 2 / S2: 2 1 1 / S3: 3 1",
        ),
        (
            "log index  1 2 3\nleader for term 5  1 1 4\n(a)  1 1",
            "leader: 1 1 4 / a: 1 1",
            "leader: 5 1 1 4 / a: 1 1",
        ),
        (
            "S1: 1 1 2 committed\nS2: 1",
            "S1: 1 1 / S2: 1",
            "S1: 1 1 2 / S2: 1",
        ),
    ] {
        assert_eq!(readings(text), [other, own], "{text:?}");
    }
}

#[test]
fn asks_about_a_wide_gap() {
    for text in [
        "A: 2 2      2 2 3\nB: 2        2 2\nC:          2",
        "A: [2][2]      [2][2][3]\nB: [2]         [2][2]\nC:             [2]",
    ] {
        let expected = [
            "A: 2 2 / B: 2 / C: empty",
            "A: 2 2 3 / B: 2 2 / C: 2",
            "A: 2 2 2 2 3 / B: 2 2 2 / C: 2",
        ];
        assert_eq!(readings(text), expected, "{text:?}");
    }
    assert_eq!(readings("S1: 2 2 -> 2 2 3")[..2], ["S1: 2 2", "S1: 2 2 3"]);
    assert_eq!(readings("S1: 1 log: 1 2")[1], "S1: 1 2");
}

#[test]
fn asks_about_indices_that_look_unlike_the_logs() {
    for (text, expected) in [
        ("[1][1][2]\n[1][1]\n 1  2  3", "S1: 1 1 2 / S2: 1 1"),
        ("i 1 2 3\na 1 2\nb 1", "a: 1 2 / b: 1"),
    ] {
        assert_eq!(readings(text)[0], expected, "{text:?}");
    }
}

#[test]
fn weak_clue_counts_only_if_the_logs_cannot_occur() {
    for (impossible, rival, possible) in [
        (
            "2 2 3\n2 2\n2 2\n1 2 3",
            "S1: 2 2 3 / S2: 2 2 / S3: 2 2",
            "1 2 3\n1 2\n1 2\n1 2 3",
        ),
        (
            "S1: 3  1 1\nS2: 1 1",
            "S1: 1 1 / S2: 1 1",
            "S1: 1  1 1\nS2: 1 1",
        ),
        (
            "Leader 3 1 1\nS2 1 1",
            "Leader: 1 1 / S2: 1 1",
            "Leader 1 1 1\nS2 1 1",
        ),
    ] {
        assert!(
            readings(impossible).contains(&rival.to_owned()),
            "{impossible:?}"
        );
        read(possible);
    }
}

#[test]
fn plainly_impossible_logs_get_no_question() {
    for text in [
        "1\n2\n3",
        "1 1 3 3 2",
        "1 3 5\n2 3",
        "S1: 1 1 2\nS2: 1 1\nS3: 1 2 3",
        "a) 1 1 2\nb) 1 2 2\nc) 1 2 3",
        "Alice 1 3 5\nBob 2 3",
        "S1:  9  9 10\nS2:  9 10 10",
        "S1: 1 (x←3) 3 (y←10) 2 (z←1)",
    ] {
        assert_eq!(
            Possibility::of(&read(text)).verdict(),
            Some(false),
            "{text:?}"
        );
    }
}

#[test]
fn refuses_what_it_cannot_read() {
    let word = |word: &str| LogsProblem::NotATerm(word.into());
    for (text, problem, line) in [
        (" \n", LogsProblem::Empty, None),
        (&"1\n".repeat(10), LogsProblem::TooManyServers(10), None),
        (&"1 ".repeat(31), LogsProblem::TooManyEntries(31), Some(1)),
        (&"1".repeat(20_000), LogsProblem::TooLong, None),
        ("1\n1 100", LogsProblem::TermTooHigh(100), Some(2)),
        ("index 500 501\n1 1", LogsProblem::FirstIndexTooHigh, None),
        ("S1: 1 2×３", word("2×３"), Some(1)),
        (
            "Server log commitIndex\nS1 1 1 2\nS2 1 1",
            LogsProblem::UnclearColumns,
            Some(2),
        ),
        ("1/1 1/2\n1", word("1/2"), Some(1)),
        ("1 -1", word("-1"), Some(1)),
        ("hello", word("hello"), Some(1)),
        ("S1\t1\t\t2", LogsProblem::Hole, Some(1)),
        ("S1\t1\t2\nS2\t\t2", LogsProblem::Hole, Some(2)),
        ("index 1 2 3 4\nterm  1 1   2", LogsProblem::Hole, Some(2)),
        ("S1: - 2", LogsProblem::Hole, Some(1)),
        ("index 1 3\n1 1", LogsProblem::BadHeading, Some(1)),
        ("Server,,2,3\nS1,1,1,2", LogsProblem::HeadingHole, Some(1)),
        (
            "S1: [index 1, command 5]",
            LogsProblem::MissingTerms,
            Some(1),
        ),
        (
            "[index 0, command 0] [index 1, command 1]",
            LogsProblem::MissingTerms,
            Some(1),
        ),
        ("S1: x=1 y=2\nS2: x=1", LogsProblem::MissingTerms, Some(1)),
        (
            "S1: ...1 2\nS2: ...1\nS3: ...1",
            LogsProblem::MissingHeading,
            Some(1),
        ),
        ("... 3 3", LogsProblem::MissingHeading, Some(1)),
        ("S1: 1\nS1: 2", LogsProblem::NameTwice("S1".into()), Some(2)),
    ] {
        let error = TypedLogs::read(text).expect_err(text);
        assert_eq!((*error.problem, error.line), (problem, line), "{text:?}");
    }
    read(&format!("{}\n", "1 ".repeat(30)).repeat(9));
}

#[test]
fn accounts_for_the_rest() {
    let text = "The logs of all servers:\n|Server|Log|commitIndex|\n|S1 (leader, term 3)|1 1|2|\n|S2|(1,x)|1|\ncurrentTerm：3";
    let notes = Reading::of(text).expect("it has one reading").notes;
    assert_eq!(
        Vec::from_iter(notes.iter().map(ToString::to_string)),
        [
            "Line 2 gives the headings of the columns.",
            "The column “commitIndex” is left out.",
            "Line 1 is left out: “The logs of all servers:”.",
            "Line 5 is left out: “currentTerm：3”.",
            "The answers ignore “leader, term 3” in the log of S1.",
            "The answers ignore “x” in the log of S2.",
        ]
    );
}

#[test]
fn names_each_row_that_it_may_have_misjudged() {
    let reading = Reading::of("Alice: 1 2 3\nBob: 1 1\nCarol: 1\nEpoch: 2\nBob is down");
    let notes = reading.expect("it has one reading").notes;
    assert_eq!(
        Vec::from_iter(notes.iter().map(ToString::to_string)),
        [
            "Line 1 is read as the log of a server called “Alice”.",
            "Line 4 is read as the log of a server called “Epoch”.",
            "Line 5 marks Bob as down.",
        ]
    );
}

#[test]
fn unknown_log_leaves_only_the_election() {
    let logs = read("a (down)\nb: 1 2\nc: 1");
    let answers = Answers::of(&logs);
    assert_eq!(answers.electable(), set(&[2]));
    assert_eq!(answers.possibility, Possibility::Incomplete);
    assert_eq!(answers.entries, []);
    assert_eq!(
        logs.with_names(&answers.say_electable(Lang::English)),
        "Only (b) can win."
    );
}

#[test]
fn corrections_give_new_texts() {
    let logs = read("S1: 1 2 3\nS2: 1 1\nS3: 2");
    for (correction, expected) in [
        (
            Correction::ToggleDown(s(2)),
            Some("S1: 1 2 3 / S2 (down): 1 1 / S3: 2"),
        ),
        (Correction::LeaveOutRow(s(2)), Some("S1: 1 2 3 / S2: 2")),
        (
            Correction::LeaveOutColumn(LogIndex(1)),
            Some("S1: 2 3 / S2: 1 / S3:"),
        ),
        (Correction::TakeAsHeading(s(1)), Some("S1: 1 1 / S2: 2")),
        (Correction::TakeAsHeading(s(2)), None),
        (Correction::Swap, Some("S1: 1 1 2 / S2: 2 1 / S3: 3")),
    ] {
        assert_eq!(
            correction.apply(&logs).map(|it| one_line(&it)).as_deref(),
            expected
        );
    }
}

/// The page offers a menu for the table and for each row if one of its corrections fits.
fn no_menu_is_empty(logs: &TypedLogs) -> bool {
    let longest = logs.all().iter().map(Vec::len).max().unwrap_or_default();
    let columns = (logs.first_index().0..=longest as u64).map(LogIndex);
    let mut menus = vec![Vec::from_iter(
        columns
            .map(Correction::LeaveOutColumn)
            .chain([Correction::Swap]),
    )];
    for id in logs.servers().iter() {
        menus.push(vec![
            Correction::ToggleDown(id),
            Correction::LeaveOutRow(id),
            Correction::TakeAsHeading(id),
        ]);
    }

    menus.iter().all(|menu| {
        let is_offered = menu.iter().any(|correction| correction.fits(logs));
        is_offered
            == menu
                .iter()
                .any(|correction| correction.apply(logs).is_some())
    })
}

#[test]
fn reads_one_log() {
    assert_eq!(read_log("[1, 2]"), Ok(vec![Term(1), Term(2)]));
    assert_eq!(read_log(" "), Ok(Vec::new()));
    assert_eq!(read_log("x 1"), Err(LogsProblem::NotATerm("x".into())));
}

#[test]
fn examples_are_canonical() {
    for (_, text) in examples(Lang::English) {
        assert_eq!(read(text).to_string(), text);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::with_cases(2_000) })]

    #[test]
    fn any_text_reads_back(text in "(S[0-3]|index|down|term|log|[aé空=?]|[0-3]|1 | 2|12|[ \n]|[\n\t:;/,.|()<\\[\\]-]){0,14}") {
        match TypedLogs::read(&text) {
            Ok(logs) => {
                Answers::of(&logs);
                prop_assert!(no_menu_is_empty(&logs));
                prop_assert_eq!(TypedLogs::read(&logs.to_string()), Ok(logs));
            }
            Err(error) => {
                for choice in error.choices {
                    let again = TypedLogs::read(&choice.text).err();
                    prop_assert!(again.is_none_or(|again| again.choices.iter().all(|it| it.text != choice.text)));
                }
            }
        }
    }
}
