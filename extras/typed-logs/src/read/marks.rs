//! Tells a command from the marks beside it: a status, a time or a pointer. Two copies of an entry may differ in those.

use super::{prefix, words};

/// A shorter hexadecimal number is a value.
const MIN_ADDRESS_DIGITS: usize = 6;
/// So many words show whether a mark begins.
const LOOKAHEAD: usize = 5;

/// `true` for `commitIndex`, `leader` or `*`.
pub(super) fn is_about_server(text: &str) -> bool {
    !text.contains(char::is_alphanumeric)
        || words::is_variable(text)
        || words::has_role(text)
        || words::is_down(text)
}

/// Leaves the command in the text beside a term. That may be nothing.
pub(super) fn remove(text: &str) -> String {
    let parts = text.split(", ").filter(|part| !is_about_server(part));
    let commands = parts.map(command_in).filter(|command| !command.is_empty());
    Vec::from_iter(commands).join(", ")
}

/// A mark reaches to the end of the text, or to the next assignment.
fn command_in(text: &str) -> String {
    let all = Vec::from_iter(text.split_whitespace());
    let mut command = Vec::new();
    let mut is_in_mark = false;
    for (index, &word) in all.iter().enumerate() {
        let ahead = &all[index..all.len().min(index + LOOKAHEAD)];
        if !awaits_operand(&command) && begins_with_mark(&ahead.join(" ")) {
            is_in_mark = true;
        } else if word.contains(['=', '←']) && word.starts_with(char::is_alphabetic) {
            is_in_mark = false;
        }
        if !is_in_mark {
            command.push(word);
        }
    }
    command.join(" ")
}

/// `true` after `x =`, `set` and `set x`.
fn awaits_operand(command: &[&str]) -> bool {
    match *command {
        [.., "=" | "←" | "<-"] => true,
        [verb] => words::says_write(verb),
        [verb, key] => words::says_write(verb) && key.chars().all(char::is_alphanumeric),
        _ => false,
    }
}

fn begins_with_mark(text: &str) -> bool {
    let mut rest = text;
    while let Some((word, after)) = rest.split_once([' ', '=', ':'])
        && words::leads_to_mark(word)
    {
        rest = after.trim_start_matches([' ', '=', ':']);
    }

    let rest = rest.trim_start_matches(|c: char| !c.is_alphanumeric());
    let word = rest.split([' ', '=', ':']).next().unwrap_or(rest);
    let is_status = words::is_status(word) && !assigns_value(&rest[word.len()..]);
    is_status || words::names_time(word) || is_address(word) || begins_with_time(rest)
}

/// `true` for the `=full` of `disk=full`, which makes any word a key. `stored=true` and `sent=10:00` remain marks.
fn assigns_value(text: &str) -> bool {
    let signs = [":=", "=", ":", "←", "<-"];
    let value = signs
        .iter()
        .find_map(|sign| text.trim_start().strip_prefix(sign));
    value.map(str::trim_start).is_some_and(|value| {
        let word = value.split(' ').next().unwrap_or(value);
        !(words::is_yes_or_no(word)
            || words::is_nothing(word)
            || is_address(word)
            || begins_with_time(value))
    })
}

/// `true` for Go's `0xc000012345`, and for Java's `Entry@1b6d3586`.
fn is_address(word: &str) -> bool {
    let address = word.split_once("0x").or_else(|| word.split_once('@'));
    address.is_some_and(|(_, digits)| {
        digits.chars().take_while(char::is_ascii_hexdigit).count() >= MIN_ADDRESS_DIGITS
    })
}

/// `true` for a time of day, a date, a duration such as `1.5 s`, and Go's monotonic clock.
pub(super) fn begins_with_time(text: &str) -> bool {
    let pattern = prefix::pattern(text);
    let clocks = [
        "0:00",
        "00:00",
        "0000-00-00",
        "0000/00/00",
        "00/00/0000",
        "m=+0.",
    ];
    let after_number = pattern.trim_start_matches(['0', '.', ' ']);
    let unit = after_number.split(|c: char| !c.is_alphabetic()).next();

    clocks.iter().any(|clock| pattern.starts_with(clock))
        || (pattern.starts_with('0') && unit.is_some_and(words::is_time_unit))
}
