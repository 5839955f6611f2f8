//! Text beside the terms: it gives no entry, and no verdict that it contradicts.

use flotilla_text::i18n::Lang;
use flotilla_typed_logs::{Reading, TypedLogs};

/// Takes the last choice of each question. Returns the questions, and then the logs or the refusal.
fn dialogue(text: &str) -> Vec<String> {
    match Reading::of(&text.replace(" / ", "\n")) {
        Ok(reading) => vec![reading.logs.to_string().replace('\n', " / ")],
        Err(error) => {
            let mut said = vec![error.say(Lang::English)];
            if let Some(answer) = error.offers(Lang::English).last() {
                said.extend(dialogue(answer.text));
            }
            said
        }
    }
}

#[test]
fn word_that_leads_a_log_also_leads_one_entry() {
    for (text, logs) in [
        ("S1 stores: 1 2 / S2 stores: 1", "S1: 1 2 / S2: 1"),
        ("S1 speichert: 1 / S2 speichert: 2", "S1: 1 / S2: 2"),
        ("S1: Daten: [1, 2] / S2: daten: 1", "S1: 1 2 / S2: 1"),
        (
            "S1 disk: 1 2, vote: 2 / S2 disk: 1, vote: 2",
            "S1: 1 2 / S2: 1",
        ),
    ] {
        assert_eq!(dialogue(text), [logs], "{text}");
    }
}

#[test]
fn value_of_a_key_is_no_term() {
    for text in [
        "S1: x: 1 y: 1 z: 3\nS2: x: 1 y: 2",
        "S1: y: 1\nS2: y: 2",
        "S1 stock: 1 price: 2\nS2 stock: 1 price: 2",
        "S1: 1 1, vote: 2\nS2 vote: 2",
    ] {
        assert!(TypedLogs::read(text).is_err(), "{text}");
    }
}

#[test]
fn different_commands_get_one_question() {
    for (text, count, logs) in [
        ("S1: (1,p) (1,q) / S2: (1,p) (1,z)", 1, "S1: 1 1 / S2: 1 1"),
        ("S1: (1,p) (1,q) / S2: (1,y) (1,z)", 1, "S1: 1 1 / S2: 1 1"),
        ("S1: 1 (x←1) 1 (y←2) / S2: 1 (x←-1)", 1, "S1: 1 1 / S2: 1"),
        (
            "S1 | 1 add | 1 cmp / S2 | 1 add | 1 ret",
            1,
            "S1: 1 1 / S2: 1 1",
        ),
        (
            "S1: [{0 <nil>} {1 7} {1 9}] / S2: [{0 <nil>} {1 8} {1 3}]",
            1,
            "S1: 1 1 / S2: 1 1",
        ),
        // A mark hides no command, and a value is no mark.
        (
            "S1: (1,x=1 pendiente) / S2: (1,x=2 confirmada)",
            1,
            "S1: 1 / S2: 1",
        ),
        (
            "S1: (1,pending x=1) / S2: (1,pending x=2)",
            1,
            "S1: 1 / S2: 1",
        ),
        (
            "S1: (1,p,5ms) (1,q,6ms) / S2: (1,z,7ms)",
            1,
            "S1: 1 1 / S2: 1",
        ),
        ("S1: (1,set x old) / S2: (1,set x new)", 1, "S1: 1 / S2: 1"),
        ("S1: (1,ttl=5s) / S2: (1,ttl=9s)", 1, "S1: 1 / S2: 1"),
        ("S1: (1,0x01) (1,0x03) / S2: (1,0x02)", 1, "S1: 1 1 / S2: 1"),
        // These get another question first.
        (
            "S1: (1,p) (2,q) (3,r) / S2: (1,p) (2,z)",
            1,
            "S1: 1 2 3 / S2: 1 2",
        ),
        ("S1: (0,p) (0,q) / S2: (0,z)", 1, "S1: 1 1 / S2: 1"),
        (
            "S1: [1: p, 1: q] / S2: [1: p, 1: z]",
            1,
            "S1: 1 1 / S2: 1 1",
        ),
        // These agree.
        (
            "S1: [1:add k] [1:add m] / S2: [1:add k] <- lags",
            0,
            "S1: 1 1 / S2: 1",
        ),
        ("S1: (1,p) (1,q) / S2: (1,p) (2,z)", 0, "S1: 1 1 / S2: 1 2"),
        (
            "S1: (1,p,committed) (1,q) / S2: (1,p)",
            0,
            "S1: 1 1 / S2: 1",
        ),
        ("S1: 1 1 vote=1 / S2: 1 1 vote=2", 0, "S1: 1 1 / S2: 1 1"),
    ] {
        let said = dialogue(text);
        let questions = said.iter().filter(|text| text.contains("Log Matching"));
        assert_eq!(questions.count(), count, "{text}: {said:?}");
        assert_eq!(said.last().unwrap(), logs, "{text}");
    }
}

#[test]
fn commands_that_agree_need_no_note() {
    let reading = Reading::of("S1: (1,x=1) (1,y=2)\nS2: (1,x←1)\nS3: (1,SET x 1)");
    assert_eq!(reading.unwrap().notes, []);
}

#[test]
fn numbers_that_count_from_different_starts_may_be_commands() {
    let said = dialogue("A: 1:40, 1:41 / B: 2:42, 2:43 / C: 2:42");
    assert!(
        said[0].starts_with("Is 42 in “2:42” a command?"),
        "{said:?}"
    );
    assert_eq!(said[1..], ["A: 1 1 / B: 2 2 / C: 2"]);
}

#[test]
fn logs_from_different_indices_are_refused() {
    for text in [
        "S1: lastIncludedIndex=20, log=[3, 3] / S2: lastIncludedIndex=22, log=[3]",
        "S1: [e21(T3), e22(T3)] / S2: [e23(T4)]",
        "S1: (21,3) (22,3) / S2: (23,3)",
        "S1: 3 3 (indices 21-22) / S2: 3 (from index 23)",
        "S1: 3 3 / S2: 3 (log starts at index 23)",
        "S1: 3 3 / S2: 3 offset=22",
        "S1: snapshot 20 | 3 | 3 / S2: snapshot 22 | 3",
        "S1: 3 3 / S2: [] (snapshot up to index 22)",
        "S1: 3 3 / S2: 3 / S2 has a snapshot up to index 22.",
        "|Server|lastIncludedIndex|Log| / |S1|20|3 3| / |S2|22|3|",
    ] {
        let said = dialogue(text);
        assert!(
            said[0].contains("those of S2 at index 23"),
            "{text}: {said:?}"
        );
        assert_eq!(said.len(), 1);
    }
}

#[test]
fn logs_from_one_index_are_read() {
    for text in [
        "index: 10 11 / S1: 3 3 (lastIncludedIndex=9) / S2: 3",
        "S1: (10,3) (11,3) snapshot=10 / S2: (10,3) snapshot=9",
    ] {
        assert_eq!(dialogue(text), ["index: 10 11 / S1: 3 3 / S2: 3"], "{text}");
    }
}

#[test]
fn word_for_a_status_may_be_a_key() {
    let mut texts = Vec::new();
    for key in ["y", "disk", "head", "last", "next", "memory", "disco"] {
        for (one, other) in [("=full", "=free"), ("=5", "=7"), (" ← a", " ← b")] {
            texts.push(format!("S1: (1,{key}{one})\nS2: (1,{key}{other})"));
        }
    }
    texts.retain(|text| Reading::of(text).is_ok());
    assert!(texts.is_empty(), "{texts:#?}");
}
