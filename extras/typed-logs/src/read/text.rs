//! Turns a pasted text into plain lines, without the markup of Markdown, LaTeX and word processors.
//!
//! In a plain line, `|` separates the cells of a table.

use flotilla_text::i18n::{Lang, list, say};

use super::label::{family, split_label};
use super::pieces::tokens;
use super::{prefix, shared_rows};

#[derive(Clone)]
pub(super) struct PlainLine {
    /// The number of the typed line, from 1. Several logs can share it.
    pub number: usize,
    pub text: String,
}

const LINE_BREAKS: [char; 7] = [
    '\n', '\r', '\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}',
];

/// The search for a label within a line looks this far.
pub(super) const MAX_LABEL_BYTES: usize = 80;

const MARKUP: [&str; 6] = ["->", "=>", "<br>", "&nbsp;", "&emsp;", "&ensp;"];

pub(super) fn typed_lines(text: &str) -> Vec<String> {
    let text = text.replace("\r\n", "\n");
    text.split(LINE_BREAKS).map(str::to_owned).collect()
}

/// Splits a line with several logs, or returns `None` to leave that to [`logs_in`].
type Splitter<'a> = &'a mut dyn FnMut(&str) -> Option<Vec<String>>;

pub(super) fn plain_lines(text: &str, split: Splitter<'_>) -> Vec<PlainLine> {
    let is_latex = text.contains(['\\', '$']);
    let is_one_line = !text.trim().contains(LINE_BREAKS);

    let mut lines = Vec::new();
    for (number, typed) in (1..).zip(typed_lines(text)) {
        let (_, line) = prefix::split(&typed);
        let line: String = line.chars().filter_map(plain).collect();
        let mut line = line.replace("**", "");
        for markup in MARKUP {
            line = line.replace(markup, " ");
        }
        let line = without_bullets(&line);

        let rows = if is_latex && !line.trim().is_empty() {
            let rows = line.split("\\\\").map(without_latex);
            rows.filter(|row| !row.trim().is_empty()).collect()
        } else {
            vec![line]
        };
        if !names_format(&typed) || is_one_line {
            let rows = rows.iter().filter(|row| !is_rule(row));
            let rows = rows.map(|row| with_bars(&without_lid(row)));
            let parts = rows.flat_map(|row| logs_in(&row, is_one_line, split));
            lines.extend(parts.map(|text| PlainLine { number, text }));
        }
    }

    let is_framed = |line: &PlainLine| line.text.starts_with('|') || !line.text.contains('|');
    if lines.iter().all(is_framed) {
        for line in &mut lines {
            line.text = line.text.strip_prefix('|').unwrap_or(&line.text).to_owned();
        }
    }
    lines
}

/// `true` for Markdown's fence, and for the line `sep=;` that tells Excel the separator.
fn names_format(line: &str) -> bool {
    let line = line.trim().trim_matches(['\u{feff}', '"']).to_lowercase();
    let is_separator = |rest: &str| rest.chars().all(|c| ",;|\t".contains(c));
    line.starts_with("```") || line.strip_prefix("sep=").is_some_and(is_separator)
}

/// `true` for an empty line, and for an empty row of a table.
pub(super) fn is_blank(line: &str) -> bool {
    line.chars().all(|c| ",;| ".contains(c))
}

/// Finds a piece of a plain line in the typed text, so that a message quotes what the user sees.
pub(super) fn as_typed(piece: &str, text: &str) -> String {
    quote(&whole_as_typed(piece, text))
}

/// Like [`as_typed`], for a message that needs every word of the piece.
pub(super) fn whole_as_typed(piece: &str, text: &str) -> String {
    let places = text.char_indices();
    let chars =
        Vec::from_iter(places.filter_map(|(at, c)| Some((at..at + c.len_utf8(), plain(c)?))));
    let mut windows = chars.windows(piece.chars().count().max(1));
    let found = windows.find(|window| window.iter().map(|letter| letter.1).eq(piece.chars()));
    let typed = found.map_or(piece, |window| {
        &text[window[0].0.start..window[window.len() - 1].0.end]
    });
    typed.trim().replace(char::is_control, " ")
}

/// Shortens a text for a message, and keeps control characters from the terminal.
pub(super) fn quote(text: &str) -> String {
    const MAX_CHARS: usize = 60;
    let text = text.replace(char::is_control, " ");
    let text = text.trim();
    match text.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

pub(super) fn quoted_list(pieces: &[String], lang: Lang) -> String {
    list(pieces.iter().map(|text| say!(lang, "“{text}”", text)), lang)
}

fn plain(c: char) -> Option<char> {
    match c {
        '\u{feff}' | '\u{200b}' | '`' | '"' | '“' | '”' => None,
        '│' | '┃' | '║' => Some('|'),
        '⟨' | '〈' | '《' => Some('<'),
        '⟩' | '〉' | '》' => Some('>'),
        '【' => Some('['),
        '】' => Some(']'),
        '、' => Some(','),
        '。' => Some('.'),
        '–' | '—' | '−' => Some('-'),
        '→' => Some(' '),
        '\t' => Some(c),
        '₀'..='₉' => char::from_digit(c as u32 - '₀' as u32, 10),
        // The full-width forms of ASCII.
        '！'..='～' => char::from_u32(c as u32 - 0xfee0).and_then(plain),
        _ if c.is_whitespace() || c.is_control() => Some(' '),
        _ => Some(c),
    }
}

/// Blanks what begins the lines of a list, a quotation or a comment. A dash alone is an empty log.
fn without_bullets(line: &str) -> String {
    let text = line.trim_start();
    let bullets = ["//", "# ", "> ", "* ", "•", "- "];
    let rest = bullets.iter().find_map(|bullet| text.strip_prefix(bullet));
    match rest.filter(|rest| !rest.trim_start().starts_with(['/', ';', '|', '-'])) {
        Some(rest) if !(rest.trim().is_empty() && text.starts_with('-')) => {
            " ".repeat(line.len() - rest.len()) + rest
        }
        _ => line.to_owned(),
    }
}

fn without_latex(row: &str) -> String {
    let mut parts = row.split('\\');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let rest = part.trim_start_matches(|c: char| c.is_ascii_alphabetic());
        let (sign, layout_arguments) = match &part[..part.len() - rest.len()] {
            "emptyset" | "varnothing" => ("∅", 0),
            "dots" | "ldots" | "cdots" => ("...", 0),
            "gets" | "leftarrow" => ("←", 0),
            "langle" => ("<", 0),
            "rangle" => (">", 0),
            "begin" | "end" => ("", 3),
            "multicolumn" | "multirow" => ("", 2),
            "cline" | "cellcolor" | "rowcolor" | "color" | "textcolor" | "label" => ("", 1),
            _ => (" ", 0),
        };
        let arguments = tokens(rest).into_iter().take(layout_arguments);
        let arguments = arguments.take_while(|token| token.text.starts_with(['{', '[']));
        text += sign;
        text += &rest[arguments.last().map_or(0, |token| token.end)..];
    }
    let text = text.replace("_{", "").replace(['$', '_'], "");
    text.replace(['{', '}'], " ").replace('&', "|")
}

/// `true` for a line that only draws a table or encloses a list.
fn is_rule(line: &str) -> bool {
    let line = line.trim();
    let strokes = ["---", "===", "──", "══", ":-", "-:", "|-", "-|"];
    let has_stroke = strokes.iter().any(|stroke| line.contains(stroke));
    (has_stroke && !line.contains(char::is_alphanumeric)) || matches!(line, "[" | "]" | "{" | "}")
}

/// Blanks the top or the bottom of a drawn box, so that a name beside it stands alone.
fn without_lid(line: &str) -> String {
    let is_corner = |c: char| c == '+' || ('┌'..='╬').contains(&c);
    let is_lid =
        |word: &&str| word.starts_with(is_corner) && word.ends_with(is_corner) && is_rule(word);
    let lids = line.split(' ').filter(is_lid);
    lids.fold(line.to_owned(), |line, lid| line.replacen(lid, " ", 1))
}

/// Replaces the tabs between cells. Tabs that only align a log separate no empty cells.
fn with_bars(line: &str) -> String {
    let cells = Vec::from_iter(
        line.split('\t')
            .map(str::trim)
            .filter(|cell| !cell.is_empty()),
    );
    let is_log = |cell: &str| cell.contains(' ') && !cell.contains(char::is_alphabetic);
    let only_aligns = line.contains(":\t")
        || matches!(cells[..], [name, log] if name.starts_with(char::is_alphabetic) && is_log(log));
    let mut line = line.trim_matches(' ').to_owned();
    if line.contains('|') {
        return line.replace('\t', " ").trim().to_owned();
    }
    while only_aligns && line.contains("\t\t") {
        line = line.replace("\t\t", "\t");
    }
    line.replace('\t', "|")
}

/// Splits a line with several logs: `1 2 / 1`, `S1: 1 2, S2: 1` or `[[1, 2], [1]]`.
fn logs_in(line: &str, is_whole_text: bool, split: Splitter<'_>) -> Vec<String> {
    let line = line.trim_end_matches([';', ' ']);
    if let Some(parts) = split(line) {
        return parts;
    }
    if !is_whole_text {
        return split_at_labels(line, false);
    }
    let may_be_prose = line.matches(':').count() > 1;
    if line.contains(['/', ';']) {
        let parts = line.split(['/', ';']).map(str::trim);
        let parts = parts.map(|part| part.strip_prefix("and ").unwrap_or(part));
        let parts = parts.map(|part| if part.is_empty() { "-" } else { part });
        return parts
            .flat_map(|part| split(part).unwrap_or_else(|| split_at_labels(part, may_be_prose)))
            .collect();
    }
    let line = match tokens(line)[..] {
        [only] => only
            .inside()
            .filter(|inside| inside.contains('['))
            .unwrap_or(line),
        _ => line,
    };
    let mut lists = tokens(line);
    lists.retain(|token| token.text != ",");
    if lists.len() > 1 && lists.iter().all(|list| list.text.starts_with('[')) {
        return lists.iter().map(|token| token.text.to_owned()).collect();
    }
    split_at_labels(line, may_be_prose)
}

/// Splits before each label of the same family as the first. In prose, the logs may stand between sentences.
fn split_at_labels(line: &str, may_be_prose: bool) -> Vec<String> {
    let all = tokens(line);
    let labels = Vec::from_iter(all.iter().filter_map(|token| {
        let start = token.start();
        let end = line.floor_char_boundary(start + MAX_LABEL_BYTES);
        let is_command = token.text.contains('=') && !token.text.ends_with('=');
        let found = split_label(&line[start..end])?;
        let family = family(&found.label).filter(|family| !family.is_number())?;
        let is_label =
            token.text.starts_with(char::is_alphabetic) && matches!(found.mark, Some(':' | '='));
        (is_label && !is_command).then_some((start, (family, found.mark)))
    }));

    // One or two words before `S1` are part of its label.
    let is_shared = shared_rows::split_names(line).is_some();
    let is_prose =
        |text: &str| may_be_prose && (text.contains(':') || (tokens(text).len() > 2 && !is_shared));
    let server = labels.iter().find(|(_, kind)| kind.0.names_servers());
    let in_prose = server.filter(|(start, _)| is_prose(&line[..*start]));
    let first = labels.first().filter(|(start, _)| *start == all[0].start());
    let Some((_, kind)) = in_prose.or(first) else {
        return vec![line.to_owned()];
    };

    let alike = labels.iter().filter(|(_, other)| other == kind);
    split_before(alike.map(|(start, _)| *start).collect(), line, may_be_prose)
}

/// Splits the line at the places of its labels. In prose, the last log ends with its sentence.
pub(super) fn split_before(mut ends: Vec<usize>, line: &str, may_be_prose: bool) -> Vec<String> {
    let last = ends[ends.len() - 1];
    if may_be_prose {
        let mut stops = line[last..]
            .match_indices(". ")
            .map(|(at, _)| last + at + 2);
        ends.extend(stops.find(|&end| !line[end..].starts_with(|c: char| c.is_ascii_digit())));
    }
    ends.retain(|&end| !line[..end].trim().is_empty());

    let starts = [0].iter().chain(&ends);
    let parts = starts.zip(ends.iter().copied().chain([line.len()]));
    parts
        .map(|(&start, end)| line[start..end].to_owned())
        .collect()
}
