//! Lines that are wrapped, cut, torn or dropped on their way into the file.

use super::*;

/// Lines whose events are longer than Docker's pieces.
fn long_lines() -> String {
    log(&format!("{START}{COMMIT}")).replace("x=3", &"a".repeat(20_000))
}

fn pieces(text: &str, size: usize, wrap: impl Fn(&str, bool) -> Value) -> String {
    let mut out = String::new();
    for line in text.split_inclusive('\n') {
        for piece in line.as_bytes().chunks(size) {
            let piece = str::from_utf8(piece).expect("it is ASCII");
            out += &format!("{}\n", wrap(piece, !piece.ends_with('\n')));
        }
    }
    out
}

#[test]
fn joins_split_lines() {
    let text = long_lines();
    let docker = pieces(
        &text,
        16_384,
        |piece, _| json!({"log": piece, "stream": "stdout"}),
    );
    let go = pieces(
        &text,
        1_024,
        |piece, _| json!({"Action": "output", "Output": piece}),
    );
    let journal = pieces(
        &text,
        16_384,
        |piece, is_cut| json!({"MESSAGE": piece.as_bytes(), "CONTAINER_PARTIAL_MESSAGE": is_cut.to_string()}),
    );
    for wrapped in [docker, go, journal] {
        assert!(read(&wrapped) == read(&text), "{}", &wrapped[..40]);
    }
}

#[test]
fn ignores_byte_order_mark_and_line_endings() {
    let text = log(&format!("{START}{COMMIT}\nState 2 leader 2 2 0 []"));
    let dated = (10..).zip(text.lines());
    let dated: String = dated
        .map(|(second, line)| format!("2024-06-13T09:41:{second}Z {line}\n"))
        .collect();
    for other in [format!("\u{feff}{dated}"), dated.replace('\n', "\r")] {
        assert_eq!(read(&other), read(&dated));
        assert_eq!(breaches(&verdict(&other)), [("leader-completeness", 9)]);
    }
}

#[test]
fn no_violation_rests_on_a_torn_line() {
    let text = printed(|out| raft_crate::run(1, out));
    let lines: Vec<&str> = text.lines().take(120).collect();
    for first in 0..12 {
        let tear = |(place, line): (usize, &&str)| {
            if place % 12 != first {
                return format!("{line}\n");
            }
            let (start, end) = line.split_at(line.len() * (1 + place % 7) / 8);
            format!("{start}debug \"text\"\n{end}\n")
        };
        let verdict = verdict(&lines.iter().enumerate().map(tear).collect::<String>());
        assert_eq!(breaches(&verdict), [], "{first}");
        assert_eq!(verdict.lost.map(|lost| lost.count), Some(10), "{first}");
    }
}

#[test]
fn reads_event_inside_torn_line() {
    let torn = log("State 1 follower 1 0 1 [1]");
    let (start, end) = torn.split_at(40);
    let text = log(&format!("{START}{COMMIT}")) + start + &log("State 2 leader 1 2 0 []") + end;
    let verdict = verdict(&text);
    assert_eq!(breaches(&verdict), [("election-safety", 9)]);
    assert_eq!(
        verdict.lost.map(|lost| (lost.line.line, lost.count)),
        Some((9, 1))
    );
}

#[test]
fn doubt_ends_when_all_servers_have_printed() {
    let torn = "{\"name\":\"State\",\"nid\":2,\"ro";
    let others = "State 1 follower 1 0 0 [1]\nState 2 follower 1 0 0 []";
    let alone = "State 0 leader 1 0 2 [1,1]";
    assert_eq!(breaches(&after_commit(&format!("{torn}\n{alone}"))), []);
    let verdict = after_commit(&format!("{torn}\n{others}\n{alone}"));
    assert_eq!(breaches(&verdict), [("commit-stability", 12)]);
}
