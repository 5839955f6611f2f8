//! One line of a trace, as it is written.

use serde_json::Value;

use crate::raft::ObservedRole;
use crate::scenario::Error;

use super::json::Fields;
use super::names::NodeNames;
use super::stamp::Stamp;
use super::{MAX_LINE_BYTES, error};

/// What a line tells. NodeIds are the numbers of their [`NodeNames`]; 0 is none.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct TraceEvent {
    pub(super) line: u32,
    pub(super) at: Option<Stamp>,
    pub(super) name: EventName,
    pub(super) node: u64,
    pub(super) term: Option<u64>,
    pub(super) vote: Option<u64>,
    pub(super) commit: Option<u64>,
    pub(super) applied: Option<u64>,
    pub(super) role: Option<ObservedRole>,
    pub(super) log: Option<PrintedLog>,
    pub(super) members: Option<PrintedMembers>,
    pub(super) message: Option<PrintedMessage>,
}

/// What happened.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum EventName {
    /// A node begins, for the first time or again. What it says of term, vote and commit index is from
    /// before it has looked at its disk.
    InitState,
    BecomeLeader,
    /// A message is sent.
    Send,
    /// A message is received.
    Receive,
    /// A node stops.
    Crash,
    /// A node starts again.
    Restart,
    /// A node that is down loses its disk.
    Wipe,
    /// A node takes a configuration. If it has just started, it has not yet read its term and vote.
    Configure,
    /// A follower that was started with a configuration tells so.
    Prelude,
    /// Anything else: only the state matters.
    Other,
}

/// A log, as far as it is told.
#[derive(Clone, PartialEq, Debug)]
pub(super) enum PrintedLog {
    /// Its last index.
    Last(u64),
    /// The terms of its entries from an index on, and that of the entry before them if it is told.
    From {
        first: u64,
        before: Option<u64>,
        terms: Vec<u64>,
    },
}

/// The members of the cluster.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct PrintedMembers {
    pub(super) voters: Vec<u64>,
    pub(super) outgoing: Vec<u64>,
    pub(super) learners: Vec<u64>,
}

/// The kinds of message that are traced.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum MessageType {
    App,
    AppResp,
    Heartbeat,
    HeartbeatResp,
    Vote,
    VoteResp,
    PreVote,
    PreVoteResp,
    Snap,
    TimeoutNow,
    ReadIndex,
    ReadIndexResp,
}

impl MessageType {
    /// All, with their names.
    pub(super) const NAMES: [(Self, &'static str); 12] = [
        (Self::App, "MsgApp"),
        (Self::AppResp, "MsgAppResp"),
        (Self::Heartbeat, "MsgHeartbeat"),
        (Self::HeartbeatResp, "MsgHeartbeatResp"),
        (Self::Vote, "MsgVote"),
        (Self::VoteResp, "MsgVoteResp"),
        (Self::PreVote, "MsgPreVote"),
        (Self::PreVoteResp, "MsgPreVoteResp"),
        (Self::Snap, "MsgSnap"),
        (Self::TimeoutNow, "MsgTimeoutNow"),
        (Self::ReadIndex, "MsgReadIndex"),
        (Self::ReadIndexResp, "MsgReadIndexResp"),
    ];
}

/// A message, as it is written.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct PrintedMessage {
    pub(super) kind: MessageType,
    pub(super) from: u64,
    pub(super) to: u64,
    pub(super) term: u64,
    pub(super) log_term: u64,
    pub(super) index: u64,
    /// How many; of a snapshot the last index that it covers.
    pub(super) entries: u64,
    pub(super) commit: u64,
    pub(super) reject: bool,
    pub(super) reject_hint: u64,
    /// The terms of the entries, where they are told.
    pub(super) terms: Option<Vec<u64>>,
}

/// What other programs wrap a line in: a text in one of these fields of an object of theirs.
const WRAPPERS: [&str; 2] = ["log", "MESSAGE"];

/// Adds the events that a line tells, or a text that begins with that line. What else is in it is passed over: other programs write there too.
/// An event that ends too soon is an error if the line `is_whole`.
pub(super) fn read(
    line: u32,
    text: &str,
    is_whole: bool,
    names: &NodeNames,
    events: &mut Vec<TraceEvent>,
) -> Result<(), Error> {
    // Every event names its node.
    if !text.contains("nid") {
        return Ok(());
    }
    if text.len() > MAX_LINE_BYTES {
        let most = MAX_LINE_BYTES >> 20;
        return Err(error(
            line,
            format!("this line is too long; a line has at most {most} MiB"),
        ));
    }
    let lines = |text: &str| text.matches('\n').count() as u32;
    let (mut line, mut at) = (line, 0);
    while let Some(begin) = object(&text[at..]) {
        line += lines(&text[at..at + begin]);
        at += begin;
        let rest = &text[at..];
        let mut values = serde_json::Deserializer::from_str(rest).into_iter();
        match values.next() {
            Some(Ok(value)) => {
                let known = events.len();
                read_value(line, &value, names, events)?;
                let logged = || Stamp::before(&text[..at]);
                set_time(&mut events[known..], logged);
            }
            Some(Err(wrong)) if rest.contains("\"nid\"") && (is_whole || !wrong.is_eof()) => {
                // It counts bytes; who reads it counts characters.
                let above = rest.split_inclusive('\n').take(wrong.line() - 1);
                let above: usize = above.map(str::len).sum();
                let before = at + above + wrong.column().saturating_sub(1);
                let before = &text[..text.floor_char_boundary(before)];
                let column = before.chars().rev().take_while(|&c| c != '\n').count() + 1;
                let why = wrong.to_string();
                let why = why.split(" at line").next().unwrap_or_default();
                return Err(Error {
                    line: line + lines(&rest[..above]),
                    column: u32::try_from(column).unwrap_or(u32::MAX),
                    message: format!("this event is not JSON: {why}"),
                });
            }
            _ => return Ok(()),
        }
        line += lines(&rest[..values.byte_offset()]);
        at += values.byte_offset();
    }
    Ok(())
}

/// Where the first JSON object may begin: other text has braces too.
fn object(text: &str) -> Option<usize> {
    let mut braces = text.match_indices('{').map(|(at, _)| at);
    braces.find(|at| text[at + 1..].trim_start().starts_with('"'))
}

fn read_value(
    line: u32,
    value: &Value,
    names: &NodeNames,
    events: &mut Vec<TraceEvent>,
) -> Result<(), Error> {
    let is_event = |value: &&Value| {
        let has_name = value.get("name").is_some_and(Value::is_string);
        has_name && value.get("nid").is_some_and(|node| !node.is_null())
    };
    // The logger may have wrapped it.
    let wrapped = value.get("event").filter(is_event);
    if let Some(event) = wrapped.or(Some(value).filter(is_event)) {
        let whole = Fields::new(line, value, "line", names)?;
        events.push(read_event(
            whole,
            Fields::new(line, event, "event", names)?,
        )?);
        return Ok(());
    }
    let known = events.len();
    let texts = WRAPPERS.iter().filter_map(|key| value.get(key)?.as_str());
    for text in texts {
        // However many lines it has, it stands in one.
        read(line, &text.replace('\n', " "), true, names, events)?;
    }
    let logged = || {
        let wrapper = Fields::new(line, value, "line", names).ok()?;
        Stamp::read(wrapper, wrapper).ok()?
    };
    set_time(&mut events[known..], logged);
    Ok(())
}

/// Events that tell no time are of that at which they were logged.
fn set_time(events: &mut [TraceEvent], logged: impl Fn() -> Option<Stamp>) {
    for event in events.iter_mut().filter(|event| event.at.is_none()) {
        event.at = logged();
    }
}

fn read_event(whole: Fields<'_>, event: Fields<'_>) -> Result<TraceEvent, Error> {
    let right = "the name of what happened, such as \"BecomeLeader\"";
    let name = event.text("name")?;
    let name = name.ok_or_else(|| event.wrong("name", right))?;
    let node = event.some_node("nid")?;
    let state = event.object("state")?;
    let of_state = |key| state.map_or(Ok(None), |state| state.number(key));
    let role = became(name).or(role(event)?);
    let term = of_state("term")?;
    if name == "BecomeLeader" && term.unwrap_or(0) == 0 {
        let what = "`BecomeLeader` needs the term in which the node leads";
        let message = format!("{what}: `\"state\": {{\"term\": 1}}`");
        return Err(error(event.line, message));
    }
    let message = match event.object("msg")? {
        Some(message) => read_message(message)?,
        None => None,
    };
    let applied = match event.number("applied")? {
        None => event.number("Applied")?,
        applied => applied,
    };
    Ok(TraceEvent {
        line: event.line,
        at: Stamp::read(whole, event)?,
        name: kind_of(name, role),
        node,
        term,
        vote: state.map_or(Ok(None), |state| state.node("vote"))?,
        commit: of_state("commit")?,
        applied,
        role,
        log: log(event)?,
        members: members(event)?,
        message,
    })
}

fn kind_of(name: &str, role: Option<ObservedRole>) -> EventName {
    let follows = role.is_none_or(|role| role == ObservedRole::Follower);
    match name {
        "InitState" => EventName::InitState,
        "BecomeLeader" => EventName::BecomeLeader,
        "Crash" => EventName::Crash,
        "Restart" => EventName::Restart,
        "Wipe" => EventName::Wipe,
        "ApplyConfChange" if follows => EventName::Configure,
        "BecomeFollower" | "ChangeConf" | "Bootstrap" | "Ready" if follows => EventName::Prelude,
        _ if name.starts_with("Send") => EventName::Send,
        _ if name.starts_with("Receive") => EventName::Receive,
        _ => EventName::Other,
    }
}

/// What a node is after it became that, whatever the line says of its role.
fn became(name: &str) -> Option<ObservedRole> {
    match name {
        "BecomeFollower" => Some(ObservedRole::Follower),
        "BecomePreCandidate" => Some(ObservedRole::PreCandidate),
        "BecomeCandidate" => Some(ObservedRole::Candidate),
        "BecomeLeader" => Some(ObservedRole::Leader),
        _ => None,
    }
}

fn role(event: Fields<'_>) -> Result<Option<ObservedRole>, Error> {
    let Some(text) = event.text("role")? else {
        return Ok(None);
    };
    match text.strip_prefix("State").unwrap_or(text) {
        "Follower" => Ok(Some(ObservedRole::Follower)),
        "PreCandidate" => Ok(Some(ObservedRole::PreCandidate)),
        "Candidate" => Ok(Some(ObservedRole::Candidate)),
        "Leader" => Ok(Some(ObservedRole::Leader)),
        _ => {
            let right =
                "\"StateFollower\", \"StatePreCandidate\", \"StateCandidate\" or \"StateLeader\"";
            Err(event.wrong("role", right))
        }
    }
}

fn log(event: Fields<'_>) -> Result<Option<PrintedLog>, Error> {
    if !matches!(event.get("log"), Some(Value::Object(_))) {
        return Ok(event.number("log")?.map(PrintedLog::Last));
    }
    let Some(log) = event.object("log")? else {
        return Ok(None);
    };
    let first = log.number("from")?.filter(|&from| from > 0);
    let first = first.ok_or_else(|| log.wrong("from", "an index, from 1"))?;
    let terms = log.numbers("terms")?;
    let terms = terms.ok_or_else(|| log.wrong("terms", "a list of whole numbers"))?;
    Ok(Some(PrintedLog::From {
        first,
        before: log.number("before")?,
        terms,
    }))
}

fn members(event: Fields<'_>) -> Result<Option<PrintedMembers>, Error> {
    let right = "two lists of nodes, such as [[\"1\", \"2\", \"3\"], []]";
    let wrong = || event.wrong("conf", right);
    let nodes = |value: &Value| event.nodes(value);
    let (voters, outgoing) = match event.get("conf") {
        None => return Ok(None),
        Some(Value::Array(lists)) => match lists.as_slice() {
            [voters] => (nodes(voters), Some(Vec::new())),
            // A list that is not there is `null` in Go.
            [voters, Value::Null] => (nodes(voters), Some(Vec::new())),
            [voters, outgoing] => (nodes(voters), nodes(outgoing)),
            _ => return Err(wrong()),
        },
        Some(_) => return Err(wrong()),
    };
    let learners = event.get("learners").map(nodes);
    let learners = learners.unwrap_or_else(|| Some(Vec::new()));
    Ok(Some(PrintedMembers {
        voters: voters.ok_or_else(wrong)?,
        outgoing: outgoing.ok_or_else(wrong)?,
        learners: learners.ok_or_else(|| event.wrong("learners", "a list of nodes"))?,
    }))
}

/// A message; nothing when it is of a kind that means nothing here.
fn read_message(message: Fields<'_>) -> Result<Option<PrintedMessage>, Error> {
    let right = "the kind of a message, such as \"MsgApp\"";
    let kind = message.text("type")?;
    let kind = kind.ok_or_else(|| message.wrong("type", right))?;
    let Some(&(kind, _)) = MessageType::NAMES.iter().find(|(_, name)| *name == kind) else {
        return Ok(None);
    };
    let number = |key| Ok(message.number(key)?.unwrap_or(0));
    let terms = message.numbers("terms")?;
    let told = terms.as_ref().map(|terms| terms.len() as u64);
    let entries = message.number("entries")?.or(told).unwrap_or(0);
    if kind == MessageType::App && told.is_some_and(|told| told != entries) {
        return Err(error(
            message.line,
            "`terms` of `msg` must be as many as `entries` says".to_owned(),
        ));
    }
    Ok(Some(PrintedMessage {
        kind,
        from: message.some_node("from")?,
        to: message.some_node("to")?,
        term: number("term")?,
        log_term: number("logTerm")?,
        index: number("index")?,
        entries,
        commit: number("commit")?,
        reject: message.flag("reject")?.unwrap_or(false),
        reject_hint: number("rejectHint")?,
        terms,
    }))
}
