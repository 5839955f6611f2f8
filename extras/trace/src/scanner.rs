//! Finds the events in the lines of one file, among the output of other programs and threads.

use flotilla_simulator::scenario::MAX_ERRORS;
use serde_json::Value;

use super::event::TraceEvent;
use super::fields::{FieldReader, Object, is_event};
use super::losses::LostLines;
use super::output::{Unwrapped, Unwrapper};
use super::problems::RemarkText;
use super::stamp::Stamp;
use super::tester::Tester;
use super::{FileError, MAX_LINE_BYTES, SourceLine, error};

/// A pipe passes on this much in one piece, so nothing tears a shorter line from within.
const ATOMIC_BYTES: usize = 4096;

pub(super) struct Scanner<'f> {
    fields: &'f mut FieldReader,
    events: Vec<TraceEvent>,
    tester: Tester,
    unwrapper: Unwrapper,
    /// The start of the first event, up to its first value. A torn event may lack its `nid`.
    opening: Option<String>,
    /// Number of torn lines whose end has not come yet.
    open_tears: u32,
    /// The lines that were lost before the first event.
    lost_at_start: Option<LostLines>,
    /// The reason why the first torn line is not JSON.
    first_tear: Option<FileError>,
    /// `true` for a last line without a line break, which may still be written.
    is_unfinished: bool,
    /// `true` if an event was refused for its length.
    has_long_line: bool,
}

impl<'f> Scanner<'f> {
    pub(super) fn new(fields: &'f mut FieldReader) -> Self {
        Self {
            fields,
            events: Vec::new(),
            tester: Tester::new(),
            unwrapper: Unwrapper::default(),
            opening: None,
            open_tears: 0,
            lost_at_start: None,
            first_tear: None,
            is_unfinished: false,
            has_long_line: false,
        }
    }

    pub(super) const fn has_given_up(&self) -> bool {
        self.fields.problems.error_count() >= MAX_ERRORS
    }

    pub(super) fn take(&mut self, at: SourceLine, line: &str, is_unfinished: bool) {
        self.is_unfinished = is_unfinished;
        self.line(at, line);
    }

    /// `text` is the whole file, whose first line is `first`.
    pub(super) fn finish(mut self, first: SourceLine, text: &str) -> (Vec<TraceEvent>, Tester) {
        self.is_unfinished = true;
        for (at, line) in self.unwrapper.unfinished() {
            self.line(at, &line);
        }
        if self.events.is_empty() && !self.has_long_line {
            self.spread_objects(first, text);
        }
        if let Some((lost, event)) = self.lost_at_start.zip(self.events.first_mut()) {
            event.lost = lost.and(event.lost);
        }
        (self.events, self.tester)
    }

    fn line(&mut self, at: SourceLine, line: &str) {
        let start = object_start(line);
        if line.len() > MAX_LINE_BYTES {
            if line.contains("nid") {
                let most = MAX_LINE_BYTES >> 20;
                let message = format!("this line is too long; keep each line below {most} MiB");
                self.fields.problems.error(error(at, message));
                self.has_long_line = true;
            }
            return;
        }

        // A runner may print the name of a test, and the first event follows in the same line.
        let is_data = |start: &usize| *start == 0 || line.contains("nid");
        let prose = &line[..start.filter(is_data).unwrap_or(line.len())];
        self.tester.look_at(at, prose);

        let mut offset = 0;
        let mut is_torn = false;
        while let Some(begin) = object_start(&line[offset..]) {
            offset += begin;
            match parse(&line[offset..]) {
                Ok((object, length)) => {
                    self.whole_object(at, &object, &line[..offset], &line[offset..offset + length]);
                    offset += length;
                }
                Err(wrong) => {
                    is_torn |= self.broken_object(at, line, offset, &wrong);
                    // Another event may stand inside it.
                    offset += 1;
                }
            }
        }

        let rest = line[offset..].trim_end();
        let is_end_of_event = !is_torn && rest.ends_with('}') && rest.contains("\"nid\":");
        if is_end_of_event && self.open_tears == 0 {
            self.lose(LostLines::torn(at));
        } else if is_end_of_event {
            self.open_tears -= 1;
        }
    }

    /// `before` is the text of the line before the object, and `text` is the object's own.
    fn whole_object(&mut self, at: SourceLine, object: &Object, before: &str, text: &str) {
        let first_new = self.events.len();
        if event_in(object).is_none() {
            self.other_object(at, object);
        } else if self.open_tears > 0 && text.len() > ATOMIC_BYTES {
            // The start of one long line and the end of another may fit together.
            self.open_tears -= 1;
            self.lose(LostLines::torn(at));
        } else {
            let opening = || text.split_inclusive(':').next().map(str::to_owned);
            self.opening = self.opening.take().or_else(opening);
            self.event(at, object);
        }
        set_stamps(&mut self.events[first_new..], || Stamp::before(before));
    }

    fn event(&mut self, at: SourceLine, outer: &Object) {
        let Some(object) = event_in(outer) else {
            return;
        };
        self.fields.line = at;
        let mut event = self.fields.event(outer, object);
        event.section = self.tester.count_event();
        self.events.push(event);
    }

    fn other_object(&mut self, at: SourceLine, object: &Object) {
        let inner = object.get("event").and_then(Value::as_object);
        if inner.unwrap_or(object).contains_key("nid") {
            self.fields.problems.remark(at, RemarkText::NoEvent);
        }
        match self.unwrapper.take(at, object) {
            Unwrapped::Nothing | Unwrapped::Piece => {}
            Unwrapped::Dropped => self.lose(LostLines::dropped(at)),
            Unwrapped::Line(first, text) => {
                let first_new = self.events.len();
                // The wrapped text stands in one line of the file.
                self.line(first, text.replace('\n', " ").trim_end());
                let logged = || Stamp::of(Stamp::field(object)?.1);
                set_stamps(&mut self.events[first_new..], logged);
            }
        }
    }

    /// Returns `true` if the object at `offset` is the start of an event.
    fn broken_object(
        &mut self,
        at: SourceLine,
        line: &str,
        offset: usize,
        wrong: &serde_json::Error,
    ) -> bool {
        let text = &line[offset..];
        let read = &text[..text.floor_char_boundary(wrong.column())];
        let begins_alike = |opening: &String| text.starts_with(opening);
        if !self.opening.as_ref().is_some_and(begins_alike) && !read.contains("\"nid\"") {
            return false;
        }
        if self.is_unfinished && wrong.is_eof() {
            self.fields.problems.remark(at, RemarkText::Unfinished);
            return true;
        }
        (self.first_tear).get_or_insert_with(|| syntax_error(at, line, offset, wrong));
        // An event whose `nid` has come needs no other end to be counted once.
        self.open_tears += u32::from(!read.contains("\"nid\""));
        self.lose(LostLines::torn(at));
        true
    }

    fn lose(&mut self, lost: LostLines) {
        let last = self.events.last_mut().map(|event| &mut event.lost);
        let losses = last.unwrap_or(&mut self.lost_at_start);
        *losses = losses.map_or(Some(lost), |losses| losses.and(Some(lost)));
    }

    /// Reads a file in which no single line has an event. Its objects may span several lines.
    fn spread_objects(&mut self, first: SourceLine, text: &str) {
        let mut at = first;
        let mut offset = 0;
        let mut wrong = self.first_tear.take();
        let lost = self.lost_at_start.take();

        while text.len() <= MAX_LINE_BYTES
            && let Some(begin) = object_start(&text[offset..])
        {
            at.line += line_breaks(&text[offset..offset + begin]);
            offset += begin;
            match parse(&text[offset..]) {
                Ok((object, length)) => {
                    self.event(at, &object);
                    at.line += line_breaks(&text[offset..offset + length]);
                    offset += length;
                    wrong = None;
                }
                Err(why) => {
                    let is_event = text[offset..].contains("\"nid\"");
                    let is_written = why.is_eof() && !self.events.is_empty();
                    wrong = (is_event && !is_written).then(|| syntax_error(at, text, offset, &why));
                    if is_event && is_written {
                        self.fields.problems.remark(at, RemarkText::Unfinished);
                    }
                    break;
                }
            }
        }

        let right =
            r#"{"nid": 1, "role": "Leader", "term": 2, "vote": 1, "commit": 0, "log": [1, 2]}"#;
        let message = match lost.filter(|lost| lost.is_dropped) {
            Some(_) => "the file contains no events, and the systemd journal has dropped long lines; export the journal with `journalctl --all`".to_owned(),
            None => format!("the file contains no events; an event is a JSON line such as `{right}`. A program's ordinary log is not enough: add the function from “Check your own Raft” in the manual, or build etcd's raft library with `-tags=with_tla` and give it a `TraceLogger`"),
        };
        let nothing = self.events.is_empty().then(|| error(first, message));
        if let Some(error) = wrong.or(nothing) {
            self.fields.problems.error(error);
        }
    }
}

/// The event is the object itself, or stands in a logger's field `event`.
fn event_in(outer: &Object) -> Option<&Object> {
    let inner = outer.get("event").and_then(Value::as_object);
    let mut objects = inner.into_iter().chain([outer]);
    objects.find(|object| is_event(object))
}

/// Reads the object at the start of the text, and returns it with its length.
fn parse(text: &str) -> serde_json::Result<(Object, usize)> {
    let mut objects = serde_json::Deserializer::from_str(text).into_iter();
    let object = objects.next().transpose()?.unwrap_or_default();
    Ok((object, objects.byte_offset()))
}

/// Finds `{"`. Other text has braces, too.
fn object_start(text: &str) -> Option<usize> {
    let mut braces = text.match_indices('{').map(|(at, _)| at);
    braces.find(|at| text[at + 1..].trim_start().starts_with('"'))
}

fn line_breaks(text: &str) -> u32 {
    text.matches('\n').count() as u32
}

/// Gives events without a time the time at which they were logged.
fn set_stamps(events: &mut [TraceEvent], logged: impl Fn() -> Option<Stamp>) {
    for event in events.iter_mut().filter(|event| event.stamp.is_none()) {
        event.stamp = logged();
    }
}

/// Locates an error in the object that begins at `offset`, in the line `at`.
fn syntax_error(at: SourceLine, text: &str, offset: usize, wrong: &serde_json::Error) -> FileError {
    let above = text[offset..].split_inclusive('\n').take(wrong.line() - 1);
    let above: usize = above.map(str::len).sum();
    // The parser counts bytes, and editors count characters.
    let before = offset + above + wrong.column().saturating_sub(1);
    let before = &text[..text.floor_char_boundary(before)];
    let column = before.chars().rev().take_while(|&c| c != '\n').count() + 1;
    let why = wrong.to_string();
    let why = why.split(" at line").next().unwrap_or_default();
    let (file, mut error) = error(at, format!("this event is not valid JSON: {why}"));
    error.line += line_breaks(&text[offset..offset + above]);
    error.column = u32::try_from(column).unwrap_or(u32::MAX);
    (file, error)
}
