//! Forms that get their answers at once, or after one press if they have a remark that may matter. People have saved such texts
//! in links, so add rows, and change none.

use flotilla_typed_logs::{ReadingError, TypedLogs};

use crate::confirmed;

#[track_caller]
fn assert_read(texts: impl IntoIterator<Item = impl AsRef<str>>, logs: &str) {
    assert_gives(TypedLogs::read, texts, logs);
}

#[track_caller]
fn assert_confirmed(texts: impl IntoIterator<Item = impl AsRef<str>>, logs: &str) {
    assert_gives(confirmed, texts, logs);
}

/// In the texts and in `logs`, ` / ` stands for a line break.
#[track_caller]
fn assert_gives(
    read: fn(&str) -> Result<TypedLogs, ReadingError>,
    texts: impl IntoIterator<Item = impl AsRef<str>>,
    logs: &str,
) {
    let mut wrong = Vec::new();
    for text in texts {
        let text = text.as_ref();
        let read =
            read(&text.replace(" / ", "\n")).map(|read| read.to_string().replace('\n', " / "));
        if read.as_deref() != Ok(logs) {
            wrong.push(format!("{text}: {read:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Texts from the samples of the releases, with their logs.
const ONCE_READ: [(&str, &str); 15] = [
    ("1 1 2 / 1 1 / 1 3", "S1: 1 1 2 / S2: 1 1 / S3: 1 3"),
    ("1 3 3 / 1 3 / 1 2", "S1: 1 3 3 / S2: 1 3 / S3: 1 2"),
    (
        "S1: 1 1 2 / S2: 1 1 / S3: 1 3",
        "S1: 1 1 2 / S2: 1 1 / S3: 1 3",
    ),
    ("S1: 1 2 / S2: 1 / S3: 1 2 2", "S1: 1 2 / S2: 1 / S3: 1 2 2"),
    (
        "S1: 1 3 3 / S2 (down): 1 3 / S3: 1 2",
        "S1: 1 3 3 / S2 (down): 1 3 / S3: 1 2",
    ),
    (
        "a [logterm: 2, index: 9, vote: 0] / b [logterm: 5, index: 6, vote: 0] / c [logterm: 5, index: 7, vote: 0]",
        "a: last term 2, last index 9 / b: last term 5, last index 6 / c: last term 5, last index 7",
    ),
    ("S1, S2: 1 1 2 / S3: 1 1", "S1: 1 1 2 / S2: 1 1 2 / S3: 1 1"),
    (
        "S1: log [5, 6] term [1, 2] / S2: log [5] term [1] / S2 has a slow disk.",
        "S1: 1 2 / S2: 1",
    ),
    (
        "S1: 1 1 / S2: 1 / S3, S4: down",
        "S1: 1 1 / S2: 1 / S3 (down): ? / S4 (down): ?",
    ),
    (
        "web1-6001: 1 1 / web2-6002: 1 2 / web3-6003: 1",
        "web1-6001: 1 1 / web2-6002: 1 2 / web3-6003: 1",
    ),
    ("K [1, 3], L [1, 2, 2], M [1]", "K: 1 3 / L: 1 2 2 / M: 1"),
    (
        "Server 1 [1, 2], Server 2 [1], Server 3 [1] / Server 2 crashed.",
        "S1: 1 2 / S2 (down): 1 / S3: 1",
    ),
    (
        "L [1, 1, 2] / F1 [1, 1], F2 [1]",
        "L: 1 1 2 / F1: 1 1 / F2: 1",
    ),
    (
        "S1: [1: T1, x=5] [2: T4, y=3] / S2: [1: T1, x=5] / S3: [1: T1, x=5] [2: T2, z=8]",
        "S1: 1 4 / S2: 1 / S3: 1 2",
    ),
    (
        "{'S1': [3], 'S2': [3, 3], 'S3': []}",
        "S1: 3 / S2: 3 3 / S3:",
    ),
];

/// Each sentence has a part that one of the reader's forms would take for logs.
const SENTENCES: [&str; 7] = [
    "Part A [2] Who can win? Part B [3] Which entries are committed?",
    "The leader compares S1 [index 3] with S2 [index 2].",
    "We also saw Alice [1, 2], Bob [1, 2, 2] and Carol [1, 3] in the lecture of last week.",
    "We also saw x [1, 2], y [1, 2, 2] and z [1, 3] in the lecture of last week.",
    "The test [7] has printed the slice [{0 <nil>} {1 70}] and then it ended without an error.",
    "Last week we had Yara (1, 2, 2), Zoe (1, 2) and Omar (1, 3).",
    "The leader has already sent 1 (term 1) and 2 (term 2) to all of them.",
];

#[test]
fn released_text_keeps_its_logs_beside_any_sentence() {
    for (text, logs) in ONCE_READ {
        assert_confirmed([text], logs);
        assert_confirmed(
            SENTENCES.map(|sentence| format!("{text} / {sentence}")),
            logs,
        );
    }
}

#[test]
fn commands_before_brackets_are_no_servers() {
    let table = "| Server | 1 | 2 | 3 | / |---|---|---|---| / | S1 | A[T1] | B[T1] | C[T2] | / | S2 | A[T1] | B[T1] | | / | S3 | A[T1] | | |";
    let texts = [
        table,
        "S1\tA[T1]\tB[T1]\tC[T2] / S2\tA[T1]\tB[T1] / S3\tA[T1]",
        "S1 A[T1] B[T1] C[T2] / S2 A[T1] B[T1] / S3 A[T1]",
        "S1 X[term=1] Y[term=1] Z[term=2] / S2 X[term=1] Y[term=1] / S3 X[term=1]",
    ];
    assert_read(texts, "S1: 1 1 2 / S2: 1 1 / S3: 1");
    assert_read(
        ["S1 X[term=1] Y[term=2] / S2 X[term=1] / S3 X[term=1]"],
        "S1: 1 2 / S2: 1 / S3: 1",
    );
    assert!(TypedLogs::read("add[1] mov[1] jmp[2]").is_err());
}

#[test]
fn named_lists_may_have_any_names() {
    assert_read(
        [
            "Alice [1, 2], Bob [1, 2, 2], Carol [1, 3]",
            "Alice [1, 2], Bob [1, 2, 2] / Carol [1, 3]",
            "The logs are Alice [1, 2], Bob [1, 2, 2] and Carol [1, 3]. Who can win?",
        ],
        "Alice: 1 2 / Bob: 1 2 2 / Carol: 1 3",
    );
    assert_read(
        ["a [1, 2], b [1, 2, 2], c []"],
        "a: 1 2 / b: 1 2 2 / c: empty",
    );
    assert_read(["Leader S1 [1, 2], S2 [1]"], "Leader S1: 1 2 / S2: 1");
    assert_read(["A [1, 2, 2], B []"], "A: 1 2 2 / B: empty");
}

#[test]
fn remark_with_a_number_gives_no_start() {
    for remark in [
        "conflict from index 3",
        "differs starting at index 2",
        "conflict at indices 2-3",
        "from index 2 it differs",
        "timer starts at 150 ms",
        "starts at 150 ms",
        "restarts at 5 s",
        "election begins at 300",
        "clock offset 20",
        "needs a snapshot from S1",
        "takes a snapshot at 5 s",
    ] {
        let texts = [
            format!("S1: 1 1 2 / S2: 1 1 ({remark})"),
            format!("S1: 1 1 2 / S2: 1 1 <- {remark}"),
        ];
        assert_confirmed(texts, "S1: 1 1 2 / S2: 1 1");
    }
    assert_confirmed(
        ["S1: 1 1 2 / S2: 1 1 / S2 restarts at 5 s"],
        "S1: 1 1 2 / S2: 1 1",
    );
}

#[test]
fn status_is_no_command() {
    for (one, other) in [
        ("committed", "pending"),
        ("replicated", "not yet replicated"),
        ("on disk", "in memory"),
        ("stable", "unstable"),
        ("status=acked", "status=sent"),
        ("confirmada", "pendiente"),
        ("aplicada", "sin confirmar"),
        ("Confirmado", "não confirmado"),
        ("armazenada", "pendente"),
        ("已应用", "待定"),
        ("已复制", "未复制"),
        ("head", "tail"),
        ("stored=true", "stored=false"),
        ("at 5 s", "at 7 s"),
        ("t=5ms", "t=7ms"),
    ] {
        let texts = ["1 (#)", "(1, #)", "(1, x=1, #)", "1 (x=1 #)"].map(|entry| {
            let [one, other] = [one, other].map(|mark| entry.replace('#', mark));
            format!("S1: {one} {one} / S2: {one} {other}")
        });
        assert_confirmed(texts, "S1: 1 1 / S2: 1 1");
    }
}

#[test]
fn time_or_pointer_is_no_command() {
    let texts = [
        "(1, 10:00:0#)",
        "(1, x, 15#ms)",
        "(1, x, 0.# s)",
        "(1, 2025-03-01T10:00:0#Z)",
        "{term: 1, cmd: x, ts: 170000000#}",
        "{1 0xc00001234#}",
        "{Term:1 Command:0xc00001234#}",
        "(1, Command@1b6d358#)",
        "(1, <Put object at 0x7f3a2c1#>)",
        "{1 x 2025-03-01 10:00:0# +0000 UTC m=+0.00#}",
    ]
    .map(|entry| {
        let [first, second, third] = ["1", "2", "3"].map(|digit| entry.replace('#', digit));
        format!("S1: [{first} {second}] / S2: [{third}]")
    });
    assert_read(texts, "S1: 1 1 / S2: 1");
}

#[test]
fn list_of_terms_beside_each_log_gives_its_terms() {
    let texts = [
        "A / log [1, 2, 3] / term [1, 1, 2] / B / log [1] / term [1]",
        "A: / terms: 1 1 2 / log: 7 8 9 / B: / terms: 1 / log: 7",
        "A / term 5 / log [set x, y, z] / terms [1, 1, 2] / B / term 5 / log [set x] / terms [1]",
        "A: log=[7,8,9] term=[1,1,2] / B: log=[7] term=[1]",
        "A log: 7 8 9 / A term: 1 1 2 / B log: 7 / B term: 1",
        "|Server|log|term| / |A|7 8 9|1 1 2| / |B|7|1|",
        "A / log [1, 1, 2] / term 3 / B / log [1] / term 3",
    ];
    assert_read(texts, "A: 1 1 2 / B: 1");
    assert_read(
        ["A / log [1] / term 3 / B / log [2] / term 3"],
        "A: 1 / B: 2",
    );
    // These lists are not as long as the logs.
    assert_confirmed(
        ["A / log [1, 1, 2] / term [3, 3, 3] / B / log [1] / term [3, 3]"],
        "A: 1 1 2 / B: 1",
    );
}

#[test]
fn name_with_a_dash_is_no_range() {
    for text in [
        "node1-7001: 1 1 / node2-7002: 1 / node3-7003: 1",
        "n0-1: 1 1 / n1-1: 1 / n2-1: 1",
        "dc1-2: 1 1 / dc2-1: 1 / dc3-1: 1",
    ] {
        assert_read([text], text);
    }
    assert!(TypedLogs::read("S1-3: 1 1\nS4-5: 1").is_err());
}

#[test]
fn named_lists_may_share_a_line() {
    for text in [
        "A [1, 2], B [1, 2, 2], C [1, 3]",
        "A[1,2] B[1,2,2] C[1,3]",
        "Server A [1, 2], Server B [1, 2, 2] and Server C [1, 3].",
        "Three servers have the logs A [1, 2], B [1, 2, 2], and C [1, 3]. Who can win?",
        "The logs are A [1, 2], B [1, 2, 2], C [1, 3].\nWho can win?",
    ] {
        let logs = confirmed(text).expect(text);
        let terms = logs
            .all()
            .iter()
            .map(|log| Vec::from_iter(log.iter().map(|term| term.0)));
        assert_eq!(
            Vec::from_iter(terms),
            [&[1, 2][..], &[1, 2, 2], &[1, 3]],
            "{text}"
        );
    }
}

#[test]
fn servers_may_share_a_row() {
    let texts = [
        "S1, S2, S3: 1 2 / S4, S5: 1",
        "S1, S2, S3: 1 2; S4, S5: 1",
        "S1, S2 and S3: 1 2 / S4 & S5 = 1",
        "S1–S3: 1 2 / S4/S5: [1]",
        "S1、S2和S3：1 2 / S4 y S5 1",
        "Servers 1, 2 and 3: 1 2 / Server 4, Server 5 (follower): 1",
        "|Server|Log| / |S1, S2, S3|1 2| / |S4 e S5|1|",
    ];
    assert_read(texts, "S1: 1 2 / S2: 1 2 / S3: 1 2 / S4: 1 / S5: 1");
    assert_read(
        ["Server 1, 1 (x) 1 (y) / Server 2, 1 (x)"],
        "S1: 1 1 / S2: 1",
    );
    assert_read(
        ["a, b (down): 1 / c, d:"],
        "a (down): 1 / b (down): 1 / c: empty / d: empty",
    );
    assert_read(
        ["S1: 1 / S2: 1 / S1, S2: down"],
        "S1 (down): 1 / S2 (down): 1",
    );
}

#[test]
fn each_language_marks_a_server_as_down() {
    for (word, sentence) in [
        ("down", "is down"),
        ("caído", "está caído"),
        ("fora do ar", "está fora do ar"),
        ("宕机", "已宕机"),
    ] {
        let texts = [
            format!("S1 ({word}): 1 2 / S2: 1"),
            format!("S1 {word}: 1 2 / S2: 1"),
            format!("S1: 1 2 {word} / S2: 1"),
            format!("S1: 1 2 ({sentence}) / S2: 1"),
            format!("S1: 1 2 / S2: 1 / S1 {sentence}."),
            format!("|Server|Log|State| / |S1|1 2|{word}| / |S2|1||"),
        ];
        assert_read(texts, "S1 (down): 1 2 / S2: 1");
    }
    assert_read(["S1 (não está fora do ar): 1 2 / S2: 1"], "S1: 1 2 / S2: 1");
    let question = TypedLogs::read("S1: 1 2\nS2: 1\nOntem S1 esteve fora do ar.").unwrap_err();
    assert_eq!(question.choices[1].text, "S1: 1 2\nS2: 1");
}

#[test]
fn list_of_servers_is_read_alike_wherever_it_stands() {
    let mut wrong = Vec::new();
    for rows in [2, 3, 5] {
        let logs = String::from_iter((1..=rows).map(|number| format!("S{number}: 1\n")));
        let expected = TypedLogs::read(&format!("{logs}S3, S4 and S5 are down")).unwrap();
        for list in [
            "S3, S4, S5",
            "S3-S5",
            "S3 – S5",
            "S3 and S4-S5",
            "Servers 3-5",
        ] {
            for form in ["# are down", "#: down", "# (down)", "# down", "Down: #"] {
                let text = logs.clone() + &form.replace('#', list);
                let read = TypedLogs::read(&text).map(|logs| logs.to_string()).ok();
                if read != Some(expected.to_string()) {
                    wrong.push(format!("{text} gives {read:?}"));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(TypedLogs::read("A: 1\nB: 1\nC: 1\nA-C are down").is_err());
}

#[test]
fn named_lists_may_stand_beside_other_names() {
    assert_confirmed(
        ["S1: 1 1 2 / S2: 1 1 / S3: 1 / N4 [1, 3], N5 [1, 3]"],
        "S1: [1 1 2] / S2: [1 1] / S3: [1] / N4: [1 3] / N5: [1 3]",
    );
    assert_confirmed(["S1: 1 2 / S2: 1 / A [2], B [3]"], "S1: 1 2 / S2: 1");
}

#[test]
fn sentence_may_list_the_servers() {
    let texts = [
        "A [1,1,2], B and C [1,1]",
        "A: 1 1 2, B and C: 1 1",
        "A [1,1,2] / B, C [1,1]",
        "A has log [1,1,2], B has log [1,1] and C has log [1,1].",
        "Suppose A stores [1,1,2]. B and C both have [1,1].",
        "{'A': [1, 1, 2], 'B': [1, 1], 'C': [1, 1]}",
        "{:A [1 1 2] /  :B [1 1] /  :C [1 1]}",
        "{'A': [1, 1, 2], /  'B': [1, 1], /  'C': [1, 1]}",
    ];
    assert_read(texts, "A: 1 1 2 / B: 1 1 / C: 1 1");

    let texts = [
        "S1 [1,1,2], S2 [1,1], S3 empty, S4 down",
        "S1: 1 1 2; S2: 1 1; S3 has an empty log, and S4 is down.",
    ];
    assert_read(texts, "S1: 1 1 2 / S2: 1 1 / S3: / S4 (down): ?");
    assert_confirmed(
        ["Three servers: A [1,1,2], B and C [1,1]. Who can win?"],
        "A: 1 1 2 / B: 1 1 / C: 1 1",
    );
}

#[test]
fn stated_term_belongs_to_an_entry_only_if_each_has_one() {
    for (text, logs) in [
        (
            "S1: 1 (term 3) 2 (term 3) / S2: 1 (term 3)",
            "S1: 3 3 / S2: 3",
        ),
        ("S1: [1: x=5 (term 3)] / S2: []", "S1: 3 / S2:"),
        (
            "S1: 5(T1) 6(T2) / S2: 5(T1)",
            "index: 5 6 / S1: 1 2 / S2: 1",
        ),
        ("S1: 1 2 (term 3) / S2: 1 (term 3)", "S1: 1 2 / S2: 1"),
        ("S1: 1 (term 3) / S2: 1 (term 3)", "S1: 1 / S2: 1"),
        (
            "S1: (1, T1) (1, T2) (2, T3) / S2: (1, T1)",
            "S1: 1 1 2 / S2: 1",
        ),
    ] {
        assert_read([text], logs);
    }
}

#[test]
fn name_with_a_value_after_a_log_is_a_remark() {
    for remark in ["X=1", "X = 1", "D=4", "R=2, W=2", "X none", "K1=5"] {
        let texts = [
            format!("A: 1 1 2, {remark} / B: 1 1 / C: 1"),
            format!("A: 1 1 2 / B: 1 1 / C: 1, {remark}"),
            format!("A [1, 1, 2], {remark}; B [1, 1]; C [1]"),
        ];
        assert_confirmed(texts, "A: 1 1 2 / B: 1 1 / C: 1");
    }
    assert_confirmed(["Oak: 1 2, Port: 80 / Elm: 1"], "Oak: 1 2 / Elm: 1");
}

#[test]
fn line_of_names_with_values_adds_no_server() {
    for line in [
        "P1 [5], P2 [3]",
        "P1 [1], P2 [1]",
        "P1 (5 points), P2 (3 points)",
        "X=1, Y=2",
        "{X: 1, Y: 2}",
        "C1 has 5, C2 has 7",
        "Client A has 1 and Client B has 2.",
    ] {
        for logs in ["S1: 1 1 2 / S2: 1 1 / S3: 1", "A: 1 1 2 / B: 1 1 / C: 1"] {
            assert_confirmed(
                [format!("{logs} / {line}"), format!("{line} / {logs}")],
                logs,
            );
        }
    }
    assert_confirmed(["X=1, Y=2 / Q1 [1, 3], Q2 [1]"], "Q1: 1 3 / Q2: 1");
}

#[test]
fn remark_stays_out_beside_any_form_of_logs() {
    for (text, logs) in [
        ("a [1, 2]. b [1, 1]. c [1], T=3", "a: 1 2 / b: 1 1 / c: 1"),
        ("a [1, 2], b [1, 1], c [1], X: 1", "a: 1 2 / b: 1 1 / c: 1"),
        (
            "Leader has [3, 3], N=3 / R1 has [3]",
            "Leader has: 3 3 / R1: 3",
        ),
        (
            "X has [1, 1, 2] / Y has [1] / Z has [1] / X=1, Y=2",
            "X: 1 1 2 / Y: 1 / Z: 1",
        ),
    ] {
        assert_confirmed([text], logs);
    }
}

#[test]
fn second_value_for_a_name_is_a_remark() {
    let texts = [
        "Leader: 1 2 / Follower: 1, Leader: 1",
        "Leader = [1, 2] / Follower = [1] / Leader (150 ms), Follower (200 ms)",
        "Leader=150, Follower=200 / Leader [1, 2] / Follower [1]",
    ];
    assert_confirmed(texts, "Leader: 1 2 / Follower: 1");
}

#[test]
fn short_logs_stay_beside_a_sentence_with_lists() {
    assert_confirmed(
        [
            "Leader [1]; Follower [2] / We also saw Yara [1, 2], Zoe [1, 2, 2] and Omar [1, 3] last week.",
        ],
        "Leader: 1 / Follower: 2",
    );
}

#[test]
fn server_called_q_may_have_words_beside_its_log() {
    for (text, logs) in [
        (
            "Leader = 1 1 2, T=3 / Q1 = 1, T=3 / Q2 = 1, T=3",
            "Leader: 1 1 2 / Q1: 1 / Q2: 1",
        ),
        (
            "Leader [1, 2]. Follower [1]. Q1 [1]",
            "Leader: 1 2 / Follower: 1 / Q1: 1",
        ),
        (
            "Leader stores: 1 2 and X=1 / Q1 stores: 1",
            "Leader stores: 1 2 / Q1: 1",
        ),
    ] {
        assert_confirmed([text], logs);
    }
}

#[test]
fn server_in_a_sentence_may_have_one_entry() {
    for (text, logs) in [
        ("A: 1 2 / B (1), C (2)", "A: 1 2 / B: 1 / C: 2"),
        ("A=1 2, B=1, C=2", "A: 1 2 / B: 1 / C: 2"),
        ("A (1), B (1), C (2)", "A: 1 / B: 1 / C: 2"),
        ("R (1), P (1) and T (2)", "R: 1 / P: 1 / T: 2"),
        (
            "L has [2], F has [1, 1] / G has [1]",
            "L: 2 / F: 1 1 / G: 1",
        ),
        ("K (1, 2), X (2)", "K: 1 2 / X: 2"),
        (
            "Leader: 1 2, Ann: 1, Ben: 3 / Ann crashed.",
            "Leader: 1 2 / Ann (down): 1 / Ben: 3",
        ),
        ("S1: 1 2 / S2 has 1 and S3 has 2", "S1: 1 2 / S2: 1 / S3: 2"),
        ("Leader: 1 2 / A (1), B (2)", "Leader: 1 2 / A: 1 / B: 2"),
        ("Oak: 1 2 / Elm (1), Fir (2)", "Oak: 1 2 / Elm: 1 / Fir: 2"),
        (
            "S1: 1 2 / S2: 1 / N3 [1], N4 [1]",
            "S1: 1 2 / S2: 1 / N3: 1 / N4: 1",
        ),
    ] {
        assert_read([text], logs);
    }
    assert_confirmed(
        ["P 1, R empty, T 1 / nextIndex: R [3], T [2]"],
        "P: 1 / R: empty / T: 1",
    );
}

#[test]
fn q_names_a_server_only_if_its_row_looks_like_a_log() {
    for (text, logs) in [
        (
            "Leader: 1 1 2 / Q1: 1 / Q2: 1",
            "Leader: 1 1 2 / Q1: 1 / Q2: 1",
        ),
        ("Leader [3, 3] / Q1 [2]", "Leader: 3 3 / Q1: 2"),
        ("Oak: 1 2 / Elm: 1 / Q1: 1", "Oak: 1 2 / Elm: 1 / Q1: 1"),
        ("Leader: 1 2 / Q1:", "Leader: 1 2 / Q1: empty"),
    ] {
        assert_read([text], logs);
    }

    assert_confirmed(
        ["Q1 (1, 1, 2) / Q2 (1) / Week 3, Sheet 2"],
        "Q1: 1 1 2 / Q2: 1",
    );

    assert_confirmed(["Q2 [4] / S1: 1 2 / S2: 1"], "S1: 1 2 / S2: 1");

    for caption in ["Q1", "Q1:", "Q1 (5 points)", "Q2: 5 points"] {
        for logs in ["Leader: 1 2 / Follower: 1", "S1: 1 2 / S2: 1"] {
            assert_read([format!("{caption} / {logs}")], logs);
        }
    }
}

#[test]
fn word_for_down_may_follow_a_log_after_a_comma() {
    let texts = [
        "S1 [1,2] crashed, S2 [1]",
        "S1 [1,2], crashed, S2 [1]",
        "S1 [1,2] (crashed) S2 [1]",
        "S1: 1 2, down; S2: 1",
    ];
    assert_read(texts, "S1 (down): 1 2 / S2: 1");
}

#[test]
fn command_may_look_like_a_count() {
    for (text, logs) in [
        ("S1: 1 (x1) 1 (x7) / S2: 1 (x1)", "S1: 1 1 / S2: 1"),
        ("S1: 1 (x1) 3 (x2) / S2: 1 (x1)", "S1: 1 3 / S2: 1"),
        ("S1: [x1(T1), x7(T3)] / S2: [x1(T1)]", "S1: 1 3 / S2: 1"),
        ("S1: (1,add) (3,*2) / S2: (1,add)", "S1: 1 3 / S2: 1"),
    ] {
        assert_confirmed([text], logs);
    }
}

#[test]
fn shared_log_may_have_as_many_entries_as_servers() {
    let texts = [
        "S1, S2: [1][2] / S3: [1]",
        "S1, S2: (1,1), (2,2) / S3: (1,1)",
        "S1, S2: (1,x), (2,y) / S3: (1,x)",
    ];
    assert_read(texts, "S1: 1 2 / S2: 1 2 / S3: 1");
    assert_read(
        ["S1, S2: [1], [2] / S3: [1], [2], [2]"],
        "S1: 1 2 / S2: 1 2 / S3: 1 2 2",
    );
}
