//! Runs the commands of `commands.json` on the stored files.

use std::process::Command;

use serde_json::Value;
use test_support::assert_facts;

/// The exit code, and an object for each printed line.
fn flotilla(arguments: &[&str]) -> (Option<i32>, Vec<Value>) {
    let output = Command::new(env!("CARGO_BIN_EXE_flotilla"))
        .args(arguments)
        .current_dir("tests/stored/files")
        .output()
        .expect("the program starts");
    let text = String::from_utf8(output.stdout).expect("it prints text");
    let objects = if arguments.contains(&"--json") || arguments.contains(&"--events") {
        let object = |line| serde_json::from_str(line).expect("each line is JSON");
        text.lines().map(object).collect()
    } else {
        csv_rows(&text)
    };
    (output.status.code(), objects)
}

fn csv_rows(text: &str) -> Vec<Value> {
    let mut rows = text.trim_start_matches('\u{feff}').lines().map(cells);
    let headings = rows.next().expect("the table has headings");
    rows.map(|row| headings.iter().copied().zip(row).collect())
        .collect()
}

fn cells(line: &str) -> Vec<&str> {
    let mut is_quoted = false;
    let cells = line.split(|letter| {
        is_quoted ^= letter == '"';
        letter == ',' && !is_quoted
    });
    cells.map(|cell| cell.trim_matches('"')).collect()
}

#[test]
fn commands_print_the_same_facts() {
    let commands: Vec<Value> = serde_json::from_str(include_str!("commands.json")).unwrap();
    for command in commands {
        let arguments = command["args"].as_array().unwrap();
        let arguments = Vec::from_iter(arguments.iter().filter_map(Value::as_str));
        let name = format!("`flotilla {}`", arguments.join(" "));
        let (exit, printed) = flotilla(&arguments);
        assert_eq!(Value::from(exit), command["exit"], "{name}");

        let Some(events) = command["among"].as_array() else {
            assert_facts(&printed.into(), &command["prints"], &name);
            continue;
        };
        for facts in events {
            let event = printed
                .iter()
                .find(|event| event["at_us"] == facts["at_us"]);
            assert_facts(event.unwrap_or(&Value::Null), facts, &name);
        }
    }
}

#[test]
fn only_an_impossible_step_names_the_list_of_corrections() {
    for (file, is_named) in [("impossible-retry", true), ("unmet-expectation", false)] {
        let output = Command::new(env!("CARGO_BIN_EXE_flotilla"))
            .args(["run", &format!("tests/stored/files/{file}.toml")])
            .output()
            .expect("the program starts");
        let text = String::from_utf8(output.stdout).expect("it prints text");

        assert_eq!(output.status.code(), Some(1));
        assert_eq!(text.contains("“Old files”"), is_named, "{text}");
    }
}

#[test]
fn changes_keep_their_clause_and_verdict() {
    let stored: Vec<Value> = serde_json::from_str(include_str!("rules.json")).unwrap();
    let (_, changes) = flotilla(&["rules", "--json"]);
    for facts in stored {
        let name = &facts["name"];
        let change = changes.iter().find(|change| change["name"] == *name);
        assert_facts(change.unwrap_or(&Value::Null), &facts, &name.to_string());
    }
}

#[test]
fn stall_of_the_whole_cluster_is_a_warning() {
    let (exit, reports) = flotilla(&["trace", "--json", "stuck-candidates.log"]);
    assert_eq!(exit, Some(0));
    assert_eq!(reports[0]["ok"], true);
    assert_eq!(reports[0]["findings"][0]["kind"], "warning");
}

#[test]
fn story_tells_of_the_lost_write_after_the_heal() {
    let output = Command::new(env!("CARGO_BIN_EXE_flotilla"))
        .args(["run", "--story", "tests/stored/files/lost-write.toml"])
        .output()
        .expect("the program starts");
    let text = String::from_utf8(output.stdout).expect("it prints text");

    assert_facts(&text.into(), &"…4.500 s…4.538 s  x=1…".into(), "the story");
}
