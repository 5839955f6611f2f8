//! Puts a single line of a recording into words.

use flotilla_raft::NodeId;
use flotilla_text::i18n::{Lang, catalogue};
use itertools::join;

use super::line::{self, Event, ServerEvent, Update};
use super::{CodePlace, is_recording, printable};
use crate::{RemarkText, SourceLine, Trace};

catalogue! {
    /// `fields` is a list such as "term 2, votedFor 1". `link` is a direction such as "S1 → S2".
    enum LineText {
        Header: "Flotilla's recorder wrote this file";
        Exit(status: i64): "The command exited with status {status}";
        Fields(name: String, fields: String): "Flotilla reads these fields of {name}: {fields}";
        Test(name: String): "The test {name} begins";
        Network: "The tester makes a new cluster";
        Time: "Time passes";
        Fatal(reason: String): "The tester gives up: {reason}";
        Passed: "The test passes";
        Failed: "The test fails";
        Connect(link: String): "The tester connects the link {link}";
        Cut(link: String): "The tester cuts the link {link}";
        Start(node: NodeId): "The tester starts {node}";
        Crash(node: NodeId): "The tester shuts down {node}";
        Set(node: NodeId, fields: String): "{node} sets {fields}";
        Keep(node: NodeId): "{node} leaves its state unchanged";
        Save(node: NodeId, fields: String): "{node} persists its state: {fields}";
        Call(node: NodeId, method: String, fields: String, to: NodeId): "{node} sends {method} ({fields}) to {to}";
        Begin(node: NodeId): "{node} begins to handle a request";
        End(node: NodeId): "{node} replies to a request";
        Reply(node: NodeId): "{node} receives a reply";
        Apply(node: NodeId, index: i64, command: String): "{node} applies entry {index}: {command}";
        Restore(node: NodeId, index: i64): "{node} delivers a snapshot up to entry {index}";
        Snapshot(node: NodeId, index: i64): "The service hands {node} a snapshot up to entry {index}";
        Made(node: NodeId): "Make returns {node}";
        Submit(node: NodeId, index: i64, command: String): "{node} accepts a command for index {index}: {command}";
        Held(node: NodeId): "{node} has held its lock for over a second";
        Released(node: NodeId): "{node} releases its lock at last";
        Waits(node: NodeId, reason: String): "At the end, a goroutine of {node} is in the state “{reason}”";
        /// `source` is a file and a line.
        Approach(node: NodeId, source: String): "The recorder notes how near {node} has come to {source}";
        /// `leads` is "true" or "false".
        Report(node: NodeId, term: i64, leads: String): "GetState of {node} returns {term} and {leads}";
        Panic(node: NodeId): "A goroutine of {node} panics";
        Blocked(node: NodeId): "A handler of {node} has run for over a second";
    }
}

impl Trace {
    /// Says what a line of this recording means, and names the student's function if the line does.
    /// Returns `None` for a log with calls placed by hand.
    pub fn say_line(&self, line: &str, lang: Lang) -> Option<(String, Option<CodePlace>)> {
        let links = self.links.as_ref()?;
        if is_recording(line) {
            return Some((LineText::Header.say(lang), None));
        }

        let link = |end: &str| {
            links
                .get(end)
                .map_or(printable(end), |(from, to)| format!("{from} → {to}"))
        };
        let event = line::parse(SourceLine::default(), line, 0).ok()?.event;

        let place = match &event {
            Event::Server(_, ServerEvent::State(update)) => update.place,
            Event::Server(_, ServerEvent::Call(_, request)) => request.place,
            Event::Server(_, ServerEvent::Held(place, ..)) => *place,
            Event::Server(_, ServerEvent::Waits(_, wait, _)) => wait.map(|wait| wait.0),
            Event::Server(_, ServerEvent::Approach(approach)) => {
                approach.reached.map(|(place, _)| place)
            }
            _ => None,
        };

        let text = match event {
            Event::Note(text)
            | Event::Unmarked(text)
            | Event::Valueless(text)
            | Event::Output(text) => {
                return Some((printable(text), None));
            }
            Event::Nested => return Some((RemarkText::NestedTest.say(lang), None)),
            Event::Full => return Some((RemarkText::LongRun.say(lang), None)),
            Event::Exit(status, ..) => LineText::Exit(status),
            Event::Fields(name, fields) => LineText::Fields(printable(name), printable(fields)),
            Event::Test(name) => LineText::Test(printable(name)),
            Event::Network => LineText::Network,
            Event::Time => LineText::Time,
            Event::Fatal(reason) => LineText::Fatal(printable(reason)),
            Event::Result(true) => LineText::Passed,
            Event::Result(false) => LineText::Failed,
            Event::Link(end, true) => LineText::Connect(link(end)),
            Event::Link(end, false) => LineText::Cut(link(end)),
            Event::Server(node, event) => of_server(node, &event),
        };
        Some((text.say(lang), place.map(line::CallSite::to_code)))
    }
}

fn of_server(node: NodeId, event: &ServerEvent<'_>) -> LineText {
    match event {
        ServerEvent::Start(_) => LineText::Start(node),
        ServerEvent::Crash => LineText::Crash(node),
        ServerEvent::State(update) => match changes(update) {
            fields if fields.is_empty() => LineText::Keep(node),
            fields => LineText::Set(node, fields),
        },
        ServerEvent::Save(saved, _) => {
            let fields = format!(
                "term {}, votedFor {}, len(log) {}",
                saved.term, saved.vote, saved.shape.length
            );
            LineText::Save(node, fields)
        }
        ServerEvent::Call(_, request) => LineText::Call(
            node,
            printable(request.method),
            request.fields(),
            request.to,
        ),
        ServerEvent::Begin { .. } => LineText::Begin(node),
        ServerEvent::End(..) => LineText::End(node),
        ServerEvent::Reply { .. } => LineText::Reply(node),
        ServerEvent::Apply(index, command) => LineText::Apply(node, *index, printable(command)),
        ServerEvent::Made(_) => LineText::Made(node),
        ServerEvent::Submit(index, command, _) => {
            LineText::Submit(node, *index, printable(command))
        }
        ServerEvent::Report(term, leads) => LineText::Report(node, *term, leads.to_string()),
        ServerEvent::Panic(..) => LineText::Panic(node),
        ServerEvent::Restore(index, _) => LineText::Restore(node, *index),
        ServerEvent::Held(..) => LineText::Held(node),
        ServerEvent::Approach(approach) => LineText::Approach(node, approach.goal.to_code().source),
        ServerEvent::Snapshot(index, _) => LineText::Snapshot(node, *index),
        ServerEvent::Released(..) => LineText::Released(node),
        ServerEvent::Blocked(..) => LineText::Blocked(node),
        ServerEvent::Waits(_, wait, _) => {
            LineText::Waits(node, printable(wait.map_or("", |wait| wait.1)))
        }
    }
}

fn changes(update: &Update<'_>) -> String {
    let length = update
        .log
        .as_ref()
        .map(|(kept, added)| (kept + added.len()) as i64);
    let numbers = [
        ("term", update.term),
        ("votedFor", update.vote),
        ("commitIndex", update.commit),
        ("lastApplied", update.applied),
        ("lastIncludedIndex", update.snapshot),
        ("len(log)", length),
    ];
    let numbers = numbers
        .into_iter()
        .filter_map(|(name, value)| Some(format!("{name} {}", value?)));
    let role = update.role.map(|role| format!("role {}", printable(role)));
    let lists = [("matchIndex", &update.matched), ("nextIndex", &update.next)];
    let lists = lists.into_iter().filter_map(|(name, list)| {
        let values = join(list.as_ref()?.values().take(64), " ");
        Some(format!("{name} [{values}]"))
    });
    join(numbers.chain(role).chain(lists), ", ")
}
