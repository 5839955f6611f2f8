//! Forms that the reader does not know. Each gets a question, or a refusal with an example that works.

use flotilla_text::i18n::Lang::English;
use flotilla_typed_logs::{Reading, TypedLogs};

/// Checks the message, and the logs after each answer.
#[track_caller]
fn assert_stops(text: &str, message: &str, readings: &[&str]) {
    let error = Reading::of(text).expect_err(text);
    let said = error.say(English);
    assert!(said.contains(message), "{text}: {said}");

    let logs = error.offers(English).map(|choice| {
        let logs = TypedLogs::read(choice.text).expect(choice.text);
        logs.to_string().replace('\n', " / ")
    });
    assert_eq!(Vec::from_iter(logs), readings, "{text}");

    if said.contains("such as") {
        let example = said.rsplit(['“', '”']).nth(1).expect(&said);
        assert!(TypedLogs::read(example).is_ok(), "{said}");
    }
}

#[test]
fn word_for_down_before_a_name_gets_a_question() {
    for (text, name) in [
        ("S1 [1,1], S2 [1,1], crashed leader S3 [1,1,2]", "leader S3"),
        ("S1 [1,1], S2 [1,1], (crashed) S3 [1,1,2]", "S3"),
        ("S1 [1,1], S2 [1,1] and the crashed S3 [1,1,2]", "S3"),
        ("S1: 1 1, S2: 1 1, failed S3: 1 1 2", "S3"),
        ("S1: 1 1\nS2: 1 1\ncrashed leader S3: 1 1 2", "leader S3"),
    ] {
        let down = format!("S1: 1 1 / S2: 1 1 / {name} (down): 1 1 2");
        let up = format!("S1: 1 1 / S2: 1 1 / {name}: 1 1 2");
        assert_stops(text, &format!("mark {name} as down?"), &[&down, &up]);
    }

    let readings = ["S1 (down): 1 2 / S2: 1", "S1: 1 2 / S2: 1"];
    assert_stops("crashed S1 [1,2], S2 [1]", "mark S1 as down?", &readings);
}

#[test]
fn word_for_down_in_a_name_without_a_log_gets_a_question() {
    for text in [
        "After crash:\nAlice: 1 1\nBob: 1",
        "Alice: 1 1\nBob: 1\ncrashed Carol:",
    ] {
        let question = Reading::of(text).expect_err(text);
        let [as_log, left_out] = &question.choices[..] else {
            panic!("{question:?}");
        };
        let next = Reading::of(&as_log.text).expect_err(text).say(English);
        assert!(next.contains("as down?"), "{next}");
        assert_eq!(left_out.text, "Alice: 1 1\nBob: 1");
    }
    assert!(Reading::of("down 2=").is_err());
}

#[test]
fn count_beside_an_entry_gets_a_question() {
    for count in [
        "×4",
        "x4",
        "*4",
        "× 4",
        "twice",
        "four times",
        "dos veces",
        "duas vezes",
    ] {
        for form in ["1 (#), 2 (#)", "(1, #) (2, #)", "T1 (#) T2"] {
            let text = format!("S1: {form}\nS2: empty").replace('#', count);
            let question = format!("may change the answers: “{count}”");
            assert_stops(&text, &question, &["S1: 1 2 / S2:"]);
        }
    }
}

#[test]
fn as_many_lists_as_names_get_a_question() {
    for text in [
        "S1 has [1,1,2]. S2 and S3 have [1], [2].",
        "S1: 1 1 2\nS2, S3: (1), (2)",
    ] {
        let readings = ["S1: 1 1 2 / S2: 1 / S3: 2", "S1: 1 1 2 / S2: 1 2 / S3: 1 2"];
        assert_stops(text, "a list of its own?", &readings);
    }
}

#[test]
fn numbered_line_above_free_names_gets_a_question() {
    let readings = [
        "Case 1: empty / old: 2 / leader: 2 3",
        "old: 2 / leader: 2 3",
    ];
    assert_stops(
        "Case 1:\nold: 2\nleader: 2 3",
        "“Case 1” is unlike",
        &readings,
    );
}

#[test]
fn question_names_the_server_whose_log_is_not_understood() {
    let logs = "The other logs are S2: 1 3 3; and S3: 1 2 2.";
    let sentences = "Server S1 now leads term 6. Its log contains entries from terms 1 3 3 6, and it knows that index 2 is committed.";
    let readings = [
        "S1: 1 3 3 / S2: 1 2 2",
        "S1: / S2: 1 3 3 / S3: 1 2 2",
        "S1 (down): ? / S2: 1 3 3 / S3: 1 2 2",
    ];
    assert_stops(&format!("{sentences} {logs}"), "no log for S1.", &readings);
    assert_stops(logs, "numbers the servers consecutively", &readings);
}

#[test]
fn status_reports_are_refused_with_the_form_of_a_last_entry() {
    let short = "server #\nterm: 4\nonDisk: [index=8#, term=3]\n";
    let long = "server #
role: follower
term: 4
config: [index=79, term=3]
  stored: [1, 8#]
  onDisk: [index=8#, term=3]
  applied: [index=8#, term=3]
  snapshot: [index=60, term=2]
";
    for report in [short, long] {
        let text = report.replace('#', "1") + &report.replace('#', "2");
        assert_stops(&text, "“S1: last term 3, last index 80”", &[]);
    }
}
