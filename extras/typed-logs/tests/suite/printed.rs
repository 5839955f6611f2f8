//! Logs as programs print them, and tables with a damaged heading.

use flotilla_text::i18n::Lang;
use flotilla_typed_logs::{LogsProblem, Reading, TypedLogs};

/// The logs as Flotilla writes them, on one line.
fn read(text: &str) -> String {
    match TypedLogs::read(text) {
        Ok(logs) => logs.to_string().replace('\n', " / "),
        Err(error) => format!("{:?}", error.problem),
    }
}

/// The same after the user has confirmed them.
fn confirm(text: &str) -> String {
    read(&crate::confirmed(text).expect(text).to_string())
}

/// Prints the logs 1 1 3, 1 1 1 and 1 after a placeholder. `T` is the term, `I` the index and `C` the command.
fn go_slices(entry: &str) -> String {
    let print = |(index, term): (u64, u64)| {
        let command = if index == 0 {
            "<nil>".to_owned()
        } else {
            (10 * term + index).to_string()
        };
        entry
            .replace("$T", &term.to_string())
            .replace("$I", &index.to_string())
            .replace("$C", &command)
    };

    let mut text = String::new();
    for (peer, log) in [&[0, 1, 1, 3][..], &[0, 1, 1, 1], &[0, 1]]
        .iter()
        .enumerate()
    {
        let entries = Vec::from_iter((0..).zip(log.iter().copied()).map(print));
        text += &format!(
            "2025/03/01 10:00:01 peer {peer} log: [{}]\n",
            entries.join(" ")
        );
    }
    text
}

#[test]
fn placeholder_of_a_go_slice_is_no_entry() {
    for entry in [
        "{$T $C}",
        "{$C $T}",
        "{$T $I $C}",
        "{$I $T $C}",
        "{$C $T $I}",
        "{Term:$T Command:$C}",
        "{Command:$C Term:$T}",
        "{Index:$I Term:$T Command:$C}",
    ] {
        let logs = read(&go_slices(entry));
        assert_eq!(logs, "peer 0: 1 1 3 / peer 1: 1 1 1 / peer 2: 1", "{entry}");
    }

    let notes = Reading::of(&go_slices("{$T $C}")).unwrap().notes;
    let note = notes[0].say(Lang::English);
    assert!(
        note.contains("2025/03/01 10:00:01, {0 <nil>}, 11, 12, 33"),
        "{note}"
    );
}

#[test]
fn slice_is_found_after_any_words() {
    for (before, after, name) in [
        ("Follower(1) grew from 2 to 3 entries: ", "", "Follower 1"),
        ("restored me:1 entries[", "]", "me 1"),
        (
            "term 3: server 1 is about to send its entries, log: ",
            "",
            "S1",
        ),
    ] {
        let text = format!("{before}[{{0 <nil>}} {{1 7}} {{3 8}}]{after}\nS2: [{{0 <nil>}}]");
        let logs = TypedLogs::read(&text).unwrap();
        assert!(
            logs.to_string().starts_with(&format!("{name}: 1 3\n")),
            "{logs}"
        );
    }
}

#[test]
fn slice_is_found_between_tags() {
    let text = "DBG (LEADER)[0][4]: log: [{0 <nil>} {1 70} {4 19}] <- index[2]
DBG (FOLLOWER)[1][5]: log: [{0 <nil>} {1 70} {5 33}] <- index[2], commitIndex[2]
DBG (LEADER)[2][5]: log: [{0 <nil>} {1 70} {5 33}] <- index[2], commitIndex[2]";
    assert_eq!(read(text), "S0: 1 4 / S1: 1 5 / S2: 1 5");

    let premise = Reading::of(text).unwrap().premise.unwrap();
    let warning = premise.say(Lang::English);
    assert!(
        warning.contains("(FOLLOWER)[1][5]") && warning.contains("commitIndex[2]"),
        "{warning}"
    );

    // Two lines of one server are no cluster, and the first answer leaves no placeholder behind.
    let question = TypedLogs::read(&text.replace("[1][5]", "[0][5]")).unwrap_err();
    assert!(!question.choices[0].text.contains("[0 "), "{question:?}");
}

#[test]
fn refusal_names_the_damaged_pair() {
    let error = TypedLogs::read("S1: 1:1 2:1 3:4\nS2: 1:1 2:l 3:4").unwrap_err();
    assert_eq!(*error.problem, LogsProblem::NotATerm("2:l".to_owned()));
    assert_eq!(error.line, Some(2));
}

#[test]
fn index_is_no_term() {
    for text in [
        r#"{"level":"info","msg":"c7d1 became follower at term 9"}
{"level":"info","msg":"c7d1 [logterm: 8, index: 512, vote: 0] cast MsgVote at term 9"}"#,
        "S1: (logterm: 3, index: 5)\nS2: (logterm: 4, index: 2)",
    ] {
        assert_eq!(read(text), "BadLastEntry", "{text}");
    }
}

#[test]
fn last_entry_is_found_among_other_fields() {
    let line =
        |id| format!("INFO node {id} [peers: [1,2], term: 9, lastindex: 4{id}, lastterm: 3]");
    assert_eq!(
        confirm(&format!("{}\n{}", line(1), line(2))),
        "S1: last term 3, last index 41 / S2: last term 3, last index 42"
    );
}

#[test]
fn commands_that_count_up_are_no_indices() {
    let commands = "S1: [{1 101} {1 102} {2 103}]\nS2: [{1 101} {1 102}]\nS3: [{1 101}]";
    assert_eq!(read(commands), "S1: 1 1 2 / S2: 1 1 / S3: 1");

    for indices in [
        "S1: (1,11) (3,12)\nS2: (1,11)",
        "S1: [{Term:1 Index:11} {Term:3 Index:12}]\nS2: [{Term:1 Index:11}]",
    ] {
        assert_eq!(read(indices), "index: 11 12 / S1: 1 3 / S2: 1");
    }
}

#[test]
fn last_entries_decide_who_can_win() {
    for (name, short, long) in [("logterm", 6, 7), ("term", 6, 7), ("logterm", 5_999, 6_000)] {
        let rows = [(0, short), (1, long), (2, long)];
        let rows = rows.map(|(id, index)| format!("m{id} [{name}: 2, index: {index}]"));
        let logs = TypedLogs::read(&rows.join("\n")).unwrap();

        assert_eq!(logs.partial(), logs.servers());
        assert_eq!(logs.electable(), test_support::set(&[2, 3]), "{rows:?}");
    }
    assert_eq!(
        read("S1: last term 1, last index 100001"),
        "LastIndexTooHigh"
    );
}

#[test]
fn two_dots_are_like_three() {
    for text in ["S1: ... 1 2\nS2: ...1", "index 5 6\nS1: ... 1 2\nS2: ...1"] {
        assert_eq!(read(&text.replace("...", "..")), read(text));
    }
}

#[test]
fn damaged_heading_shifts_no_index() {
    for (heading, rows) in [
        (
            "| Server | 1 | 2 | 3 | 4 |",
            "| S1 | 1 | 1 | 2 | 3 |\n| S2 | 1 | 1 | | |",
        ),
        ("index 1 2 3 4", "S1: 1 1 2 3\nS2: 1 1"),
        (",5,6,7,8", "S1,1,1,2,3\nS2,1,1,,"),
        ("index\t1\t2\t3\t4", "S1\t1\t1\t2\t3\nS2\t1\t1\t\t"),
    ] {
        let right = TypedLogs::read(&format!("{heading}\n{rows}")).unwrap();
        for (at, digit) in heading.match_indices(char::is_numeric) {
            for damage in ["", "l", "?", &format!("l{digit}")] {
                let text = format!("{}{damage}{}\n{rows}", &heading[..at], &heading[at + 1..]);
                assert!(
                    TypedLogs::read(&text).ok().is_none_or(|logs| logs == right),
                    "{text}"
                );
            }
        }
    }
}

#[test]
fn field_with_a_name_is_no_entry() {
    for field in [
        "vote: 0",
        "vote: 2",
        "vote 2",
        "vote=2",
        "lead: 1, vote: 2",
        "lead 1, vote 2",
    ] {
        let text = format!("a [logterm: 3, index: 40]\nb [logterm: 3, index: 42, {field}]");
        assert_eq!(
            read(&text),
            "a: last term 3, last index 40 / b: last term 3, last index 42",
            "{field}"
        );
    }
    assert_eq!(read("S1: 1 1 2, vote: 3\nS2: 1 1"), "S1: 1 1 2 / S2: 1 1");
}

#[test]
fn text_that_may_be_the_end_of_a_log_is_not_ignored() {
    for text in [
        "n1 last_log T3-N1-4\nn2 last_log T3-N1-9",
        "n1: T2-N1-4\nn2: T3-N2-9",
        "n1: T3-I4\nn2: T3-I9",
        "n1: 3 (last entry)\nn2: 4 (last entry)",
        "n1: 3 (index 4)\nn2: 3 (index 9)",
        "n1: 2 3 lastLogIndex=4\nn2: 2 3 lastLogIndex=9",
    ] {
        assert_eq!(read(text), "BadLastEntry", "{text}");
    }
    assert_eq!(read("S1: 1:x=4\nS2: 2:c2"), "S1: 1 / S2: 2");
    assert_eq!(confirm("S1: 1 3 lastLogIndex=2\nS2: 1"), "S1: 1 3 / S2: 1");
}

/// The label and the logs of each choice.
fn choices(text: &str) -> Vec<(String, String)> {
    let question = Reading::of(text).expect_err(text);
    let choices = question.offers(Lang::English);
    Vec::from_iter(choices.map(|choice| (choice.label, read(choice.text))))
}

#[test]
fn one_printed_log_is_not_the_whole_cluster() {
    let choices =
        choices("09:10:11 server 1 in term 4 sends entries, log: [{0 <nil>} {1 21} {4 23}]");
    assert_eq!(choices[0].1, "S1: 1 4");
    assert_eq!(choices[1].0, "There are 3, and the others are down");
    assert_eq!(choices[1].1, "S1: 1 4 / S2 (down): ? / S3 (down): ?");
    assert_eq!(read("S1: 1 4"), "S1: 1 4");
}

#[test]
fn last_logs_among_events_are_offered() {
    let text = "[Node 0] boots (term 0)
[Node 1] boots (term 0)
[Node 1] -> Leader (term 1)
[Node 1] applies idx=0 cmd=p=4

--- final state ---
Node 0: term=2 state=Follower log=[{'term': 1, 'cmd': 'p=4'}]
Node 1: term=2 state=Leader log=[{'term': 1, 'cmd': 'p=4'}, {'term': 2, 'cmd': 'q=6'}]";
    let choice = (
        "Read only these logs".into(),
        "Node 0: 1 / Node 1: 1 2".into(),
    );
    assert_eq!(choices(text), [choice]);
}
