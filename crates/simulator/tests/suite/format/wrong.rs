//! Wrong files, with the position and the words of every error.

use flotilla_simulator::scenario::{
    MAX_ERRORS, MAX_FILE_BYTES, MAX_STEPS, MAX_TITLE_CHARS, MAX_VALUE_CHARS, parse,
};

use super::{errors, right};

#[test]
fn errors_give_position_and_reason() {
    let cases = include_str!("../../../../../tests/data/scenarios/wrong.txt").split("\n====\n");
    assert!(cases.clone().count() >= 40);
    for case in cases {
        let (text, expected) = case.split_once("\n>>>>\n").expect("a file and its errors");
        assert_eq!(errors(text), expected.trim_end(), "{text}");
    }
}

/// The list of languages that follows depends on the files in `locales`.
#[test]
fn names_an_unknown_language() {
    let errors = errors(
        "title = \"t\"\n[lesson]\nid = \"a\"\n[[lesson.card]]\ntext = { en = \"A\", xx = \"B\" }",
    );
    assert!(
        errors.contains("unknown key `xx` in a table of translations"),
        "{errors}"
    );
}

#[test]
fn byte_order_mark_takes_no_column() {
    let errors = errors("\u{feff}titl = \"t\"");
    assert!(errors.contains("1:1: unknown key `titl`"), "{errors}");
}

#[test]
fn limits_file_size() {
    let padding = MAX_FILE_BYTES - "title = \"t\"\n#".len();
    let full = format!("title = \"t\"\n#{}", "x".repeat(padding));
    right(&full);
    assert_eq!(
        errors(&format!("{full}x")),
        "1:1: the file is too long; the limit for a scenario is 1048576 bytes"
    );
}

#[test]
fn limits_number_of_steps() {
    let full = format!(
        "title = \"t\"\n{}",
        "[[step]]\nheal = true\n".repeat(MAX_STEPS)
    );
    right(&full);
    assert_eq!(
        errors(&format!("{full}[[step]]\nheal = true")),
        "20002:1: there are 10001 steps; the limit is 10000"
    );
}

#[test]
fn limits_key_value_and_name_length() {
    let step = |key: usize, value: usize, client: usize| {
        format!(
            "title = \"t\"\n[[step]]\nput = {{ key = \"{}\", value = \"{}\", client = \"{}\" }}",
            "k".repeat(key),
            "汉".repeat(value),
            "c".repeat(client)
        )
    };
    let most = MAX_VALUE_CHARS;
    right(&step(most, most, most));
    for (key, value, client) in [(most + 1, 1, 1), (1, most + 1, 1), (1, 1, most + 1)] {
        let errors = errors(&step(key, value, client));
        assert!(errors.contains("this text has 4097 characters"), "{errors}");
    }
}

#[test]
fn fence_is_no_error_and_keeps_positions() {
    right("```toml\ntitle = \"t\"\n```");
    right("\u{feff}\r\n~~~\r\ntitle = \"t\"\r\n~~~\r\n\r\n");
    assert!(errors("```\ntitle = 3\n```").starts_with("2:9: "));
    assert!(errors("```seed = 2\ntitle = \"t\"\n```").starts_with("1:"));
}

#[test]
fn limits_title_length() {
    let titled = |chars| format!("title = \"{}\"", "é".repeat(chars));
    right(&titled(MAX_TITLE_CHARS));
    assert_eq!(
        errors(&titled(MAX_TITLE_CHARS + 1)),
        "1:9: the title is too long; the limit is 500 characters"
    );
}

#[test]
fn limits_number_of_errors() {
    let text = "title = \"t\"\n[[step]]\nat = 1\n".to_owned() + &"[[step]]\ncrsh = 1\n".repeat(500);
    assert_eq!(parse(&text).unwrap_err().len(), MAX_ERRORS);
}
