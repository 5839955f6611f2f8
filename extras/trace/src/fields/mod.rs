//! Reads the fields of one JSON object as an event. Names match in any case, with or without
//! underscores. A wrong or unknown field is noted in [`Problems`], and reading goes on.

mod log;
mod message;

use std::borrow::Cow;
use std::collections::HashMap;

use flotilla_raft::ObservedRole;
use flotilla_simulator::sim::RecordedCommand;
use serde_json::{Map, Value};

use super::event::{EventName, PrintedMembers, TraceEvent};
use super::names::NodeNames;
use super::numbering::MINUS_ONE;
use super::problems::{Problems, RemarkText, UnknownName};
use super::stamp::Stamp;
use super::{MAX_NUMBER, SourceLine, error};

pub(super) type Object = Map<String, Value>;

pub(super) const MAX_ROLE_LABELS: usize = 8;
const NUMBER: &str = "a whole number from 0 to 2⁵³";
const INDEX: &str = "a whole number from -1 to 2⁵³";
const NODE: &str = "the number or the name of a server, such as 1 or \"node-a\"";

/// One field of an object.
#[derive(Clone, Copy)]
struct JsonField<'v> {
    /// The name of the object, for messages.
    of: &'static str,
    key: &'v str,
    value: &'v Value,
}

/// Yields the fields of an object, each with the [`plain`] form of its name.
fn fields<'v>(
    of: &'static str,
    object: &'v Object,
) -> impl Iterator<Item = (Cow<'v, str>, JsonField<'v>)> {
    object
        .iter()
        .map(move |(key, value)| (plain(key), JsonField { of, key, value }))
}

/// A name in lower case and without underscores.
fn plain(name: &str) -> Cow<'_, str> {
    if name
        .bytes()
        .any(|byte| byte.is_ascii_uppercase() || byte == b'_')
    {
        name.replace('_', "").to_ascii_lowercase().into()
    } else {
        name.into()
    }
}

/// Reads a vote such as `{"Term": 2, "CandidateId": 1}`.
fn vote_with_term(value: &Value) -> Option<(&Value, u64)> {
    let object = value.as_object().filter(|object| object.len() == 2)?;
    let (_, term) = fields("vote", object).find(|(name, _)| name == "term")?;
    let (_, candidate) = fields("vote", object).find(|(name, _)| name != "term")?;
    Some((candidate.value, number(term.value)?))
}

/// Accepts `2`, `2.0` and `"2"`.
fn number(value: &Value) -> Option<u64> {
    let number = match value {
        Value::String(text) => text.parse().ok(),
        _ => value.as_u64().or_else(|| {
            let number = value.as_f64()?;
            (number >= 0.0 && number.fract() == 0.0).then_some(number as u64)
        }),
    };
    number.filter(|&number| number <= MAX_NUMBER)
}

/// A program that counts its entries from 0 has the index -1 for none.
fn index(value: &Value) -> Option<u64> {
    let is_minus_one = || value.as_f64() == Some(-1.0) || value == "-1";
    number(value).or_else(|| is_minus_one().then_some(MINUS_ONE))
}

fn list<T>(value: &Value, read: impl FnMut(&Value) -> Option<T>) -> Option<Vec<T>> {
    value.as_array()?.iter().map(read).collect()
}

/// Accepts `Leader`, `L`, `lead`, `StateLeader`, `Role.LEADER` and `Leader { next: [1, 1] }`.
fn role(value: &Value) -> Option<ObservedRole> {
    use ObservedRole::{Candidate, Follower, Leader, PreCandidate};
    let text = value.as_str()?.trim();
    let words = [
        ("follower", Follower),
        ("candidate", Candidate),
        ("leader", Leader),
        ("precandidate", PreCandidate),
        ("pre-candidate", PreCandidate),
        // These neither campaign nor lead.
        ("learner", Follower),
        ("dead", Follower),
        ("shutdown", Follower),
        ("stopped", Follower),
    ];

    // Nearly every line has a plain name or etcd's, and the search below is slow.
    let usual = text.strip_prefix("State").unwrap_or(text);
    if let Some(&(_, role)) = words
        .iter()
        .find(|(word, _)| word.eq_ignore_ascii_case(usual))
    {
        return Some(role);
    }

    let name = plain(text);
    let found = words.into_iter().filter_map(|(word, role)| {
        let is_abbreviated = !name.is_empty() && word.starts_with(&*name);
        let position = if is_abbreviated { 0 } else { name.find(word)? };
        Some((position, role))
    });
    found
        .min_by_key(|&(position, _)| position)
        .map(|(_, role)| role)
}

/// `true` if the object is an event: it has `nid`, and a name or a state.
pub(super) fn is_event(object: &Object) -> bool {
    let has_node = object.get("nid").is_some_and(|node| !node.is_null());
    has_node && (has_text(object, "name") || has_state(object))
}

fn has_text(object: &Object, key: &str) -> bool {
    object.get(key).is_some_and(Value::is_string)
}

/// A logger's sentence in `msg` needs a role beside it, because its `term` may be that of a message.
fn has_state(object: &Object) -> bool {
    let is_sentence = has_text(object, "msg") || has_text(object, "message");
    fields("event", object).any(|(name, field)| match &*name {
        "role" | "state" => role(field.value).is_some() || !is_sentence,
        "term" | "currentterm" | "vote" | "votedfor" | "commit" | "commitindex" => !is_sentence,
        "log" => !field.value.is_string(),
        _ => false,
    })
}

#[derive(Default, Debug)]
pub(super) struct FieldReader {
    /// The line that is being read.
    pub(super) line: SourceLine,
    pub(super) names: NodeNames,
    pub(super) problems: Problems,
    /// The numbers and unknown words that stand for roles.
    pub(super) role_labels: Vec<String>,
    /// The term that the vote in this line gives for itself.
    vote_term: Option<u64>,
    /// Every line repeats the commands of its log, so they share one copy.
    commands: HashMap<String, RecordedCommand>,
}

impl FieldReader {
    /// `outer` is the logger's object around the event, or the event itself.
    pub(super) fn event(&mut self, outer: &Object, object: &Object) -> TraceEvent {
        let mut event = TraceEvent {
            line: self.line,
            stamp: self.stamp(outer, object),
            ..TraceEvent::default()
        };
        let state = object.get("state").and_then(Value::as_object);
        let mut name = "State";
        let mut conf = None;
        let mut learners = None;

        for (key, field) in fields("event", object) {
            match (&*key, field.value) {
                ("name", Value::String(text)) => name = text,
                ("event", Value::String(text)) if !object.contains_key("name") => name = text,
                ("nid", _) => event.node = self.node(field),
                ("state", Value::Object(state)) => {
                    for (key, field) in fields("state", state) {
                        self.state(&key, field, &mut event);
                    }
                }
                // Beside `state`, these may describe a message.
                ("term" | "vote" | "commit", _) if state.is_some() => self.unknown(field),
                ("conf", _) => conf = Some(field),
                ("learners", _) => learners = Some(field),
                // The fields of loggers, and etcd's details of a configuration change.
                ("msg" | "message", Value::String(_))
                | ("level" | "caller" | "logger" | "tag" | "prop", _) => {}
                ("msg", _) => event.message = self.message(field),
                _ if Stamp::KEYS.contains(&field.key) => {}
                _ => self.state(&key, field, &mut event),
            }
        }

        // A vote with its own term is never cleared, and may be set before the current term.
        match self.vote_term.take().zip(event.term) {
            Some((of_vote, term)) if of_vote < term => event.vote = Some(0),
            Some((of_vote, term)) if of_vote > term => event.vote = None,
            _ => {}
        }

        event.members = conf.and_then(|conf| self.members(conf, learners));
        self.name(name, &mut event);
        self.check_direction(&event);
        event
    }

    /// Reads a field that may stand in the event or in its `state`.
    fn state(&mut self, key: &str, field: JsonField<'_>, event: &mut TraceEvent) {
        match key {
            "term" | "currentterm" => event.term = self.read(field, NUMBER, number),
            "commit" | "commitindex" => event.commit = self.read(field, INDEX, index),
            "applied" | "lastapplied" => event.applied = self.read(field, INDEX, index),
            "vote" | "votedfor" => {
                let (candidate, term) = vote_with_term(field.value).unzip();
                self.vote_term = term;
                event.vote = self.names.vote(candidate.unwrap_or(field.value));
                if event.vote.is_none() {
                    self.wrong(field, &format!("{NODE}, or -1 or null for no vote"));
                }
            }
            "role" | "state" => {
                let named = role(field.value);
                event.role = named.or(event.role);
                if named.is_none() && !field.value.is_null() {
                    event.role_label = self.role_label(field);
                }
            }
            "log" => event.log = self.log(field),
            _ => self.unknown(field),
        }
    }

    fn role_label(&mut self, field: JsonField<'_>) -> Option<u8> {
        let text = field.value.as_str().map(|text| text.trim().to_owned());
        let label = text.or_else(|| Some(field.value.as_i64()?.to_string()));
        let labels = &mut self.role_labels;
        let place = label.and_then(|label| {
            if let Some(place) = labels.iter().position(|other| *other == label) {
                return Some(place as u8);
            }
            let place = labels.len();
            if place >= MAX_ROLE_LABELS {
                return None;
            }
            labels.push(label);
            Some(place as u8)
        });
        if place.is_none() {
            self.wrong(
                field,
                "\"Follower\", \"PreCandidate\", \"Candidate\" or \"Leader\"",
            );
        }
        place
    }

    fn name(&mut self, name: &str, event: &mut TraceEvent) {
        let key = plain(name);
        event.role = match &*key {
            "becomefollower" => Some(ObservedRole::Follower),
            "becomeprecandidate" => Some(ObservedRole::PreCandidate),
            "becomecandidate" => Some(ObservedRole::Candidate),
            "becomeleader" => Some(ObservedRole::Leader),
            _ => event.role,
        };

        let follows = event.role.is_none_or(|role| role == ObservedRole::Follower);
        let if_follows = |name| if follows { name } else { EventName::Other };
        event.name = match &*key {
            "initstate" => EventName::InitState,
            "becomeleader" => EventName::BecomeLeader,
            "crash" => EventName::Crash,
            "restart" => EventName::Restart,
            "wipe" => EventName::Wipe,
            "applyconfchange" => if_follows(EventName::Configure),
            "becomefollower" | "changeconf" | "bootstrap" | "ready" => {
                if_follows(EventName::Prelude)
            }
            "state" | "persist" | "commit" | "replicate" | "becomecandidate"
            | "becomeprecandidate" => EventName::Other,
            _ if key.starts_with("send") => EventName::Send,
            _ if key.starts_with("receive") || key.starts_with("recv") => EventName::Receive,
            _ => {
                self.problems.unknown(self.line, UnknownName::Event, name);
                EventName::Other
            }
        };
    }

    fn check_direction(&mut self, event: &TraceEvent) {
        let Some(message) = &event.message else {
            return;
        };
        let is_directed = match event.name {
            EventName::Send => message.from == event.node,
            EventName::Receive => message.to == event.node,
            _ => false,
        };
        if !is_directed && message.from != message.to {
            self.problems.remark(self.line, RemarkText::Undirected);
        }
    }

    fn stamp(&mut self, outer: &Object, object: &Object) -> Option<Stamp> {
        let mut objects = [("line", outer), ("event", object)].into_iter();
        let (of, (key, value)) =
            objects.find_map(|(of, object)| Some((of, Stamp::field(object)?)))?;
        let right = "a time: a number or a date such as \"2024-06-13T09:41:12.969Z\"";
        self.read(JsonField { of, key, value }, right, Stamp::of)
    }

    fn members(
        &mut self,
        conf: JsonField<'_>,
        learners: Option<JsonField<'_>>,
    ) -> Option<PrintedMembers> {
        let lists = match conf.value.as_array().map(Vec::as_slice) {
            None if conf.value.is_null() => return None,
            Some([voters @ Value::Array(_)]) => self.node_list(voters).zip(Some(Vec::new())),
            Some([voters @ (Value::Array(_) | Value::Null), outgoing]) => {
                self.node_list(voters).zip(self.node_list(outgoing))
            }
            _ => self.node_list(conf.value).zip(Some(Vec::new())),
        };
        let learning = learners.map_or(Some(Vec::new()), |field| self.node_list(field.value));

        if lists.is_none() {
            self.wrong(
                conf,
                "the list of voters, such as [1, 2, 3], or two such lists",
            );
        }
        if let (Some(field), None) = (learners, &learning) {
            self.wrong(field, "a list of servers");
        }

        let (voters, outgoing) = lists?;
        Some([voters, outgoing, learning?])
    }

    fn node_list(&mut self, value: &Value) -> Option<Vec<u64>> {
        match value {
            // Go prints an empty list as `null`.
            Value::Null => Some(Vec::new()),
            _ => list(value, |value| self.names.node(value)),
        }
    }

    /// Returns 0 after an error.
    fn node(&mut self, field: JsonField<'_>) -> u64 {
        self.names.node(field.value).unwrap_or_else(|| {
            self.wrong(field, NODE);
            0
        })
    }

    /// Returns `None` for `null`, and after an error that names the `right` form.
    fn read<T>(
        &mut self,
        field: JsonField<'_>,
        right: &str,
        read: impl Fn(&Value) -> Option<T>,
    ) -> Option<T> {
        let value = read(field.value);
        if value.is_none() && !field.value.is_null() {
            self.wrong(field, right);
        }
        value
    }

    fn wrong(&mut self, JsonField { of, key, .. }: JsonField<'_>, right: &str) {
        self.error(&format!("`{key}` of `{of}` must be {right}"));
    }

    fn error(&mut self, message: &str) {
        self.problems.error(error(self.line, message));
    }

    fn unknown(&mut self, JsonField { of, key, .. }: JsonField<'_>) {
        let name = match of {
            "event" => Cow::from(key),
            _ => format!("{of}.{key}").into(),
        };
        self.problems.unknown(self.line, UnknownName::Field, &name);
    }
}
