//! Reads the field `msg`, with the names of the Raft paper or of etcd.

use serde_json::Value;

use super::{FieldReader, JsonField, NODE, NUMBER, fields, index, list, number, plain};
use crate::event::{MessageType, PrintedMessage};
use crate::problems::UnknownName;

/// Accepts `MsgVoteResp`, `RequestVoteReply`, `request_vote_response`, and so on.
fn message_type(name: &str) -> Option<MessageType> {
    use MessageType as Type;
    let name = plain(name);
    let name = name.strip_prefix("msg").unwrap_or(&name);
    let without = |ends: &[&str]| ends.iter().find_map(|end| name.strip_suffix(end));
    let replied = without(&["reply", "response", "resp", "result"]);
    let request = replied.or_else(|| without(&["request", "req", "args", "rpc"]));
    let (request, reply) = match request.unwrap_or(name) {
        "app" | "append" | "appendentries" => (Type::App, Some(Type::AppResp)),
        "heartbeat" => (Type::Heartbeat, Some(Type::HeartbeatResp)),
        "vote" | "requestvote" => (Type::Vote, Some(Type::VoteResp)),
        "prevote" | "requestprevote" => (Type::PreVote, Some(Type::PreVoteResp)),
        "snap" | "snapshot" | "installsnapshot" => (Type::Snap, Some(Type::AppResp)),
        "readindex" => (Type::ReadIndex, Some(Type::ReadIndexResp)),
        "timeoutnow" => (Type::TimeoutNow, None),
        _ => return None,
    };
    replied.map_or(Some(request), |_| reply)
}

impl FieldReader {
    pub(super) fn message(&mut self, msg: JsonField<'_>) -> Option<PrintedMessage> {
        let Value::Object(object) = msg.value else {
            return self.read(msg, "an object, `{…}`", |_| None);
        };
        let name = fields("msg", object).find(|(key, _)| key == "type");
        let Some(name) = name.and_then(|(_, field)| field.value.as_str()) else {
            self.error("`type` of `msg` must be the name of a message, such as \"AppendEntries\"");
            return None;
        };
        let Some(kind) = message_type(name) else {
            self.problems.unknown(self.line, UnknownName::Message, name);
            return None;
        };

        let mut message = PrintedMessage {
            kind,
            ..PrintedMessage::default()
        };
        let mut count = None;
        let mut reject = None;
        for (key, field) in fields("msg", object) {
            // Many programs write -1 for "no entry". In `prevLogIndex`, it would shift all entries.
            let or_none = |value: &Value| match number(value) {
                None if key != "prevlogindex" && index(value).is_some() => Some(0),
                number => number,
            };
            let mut whole = || self.read(field, NUMBER, or_none).unwrap_or(0);
            match &*key {
                "term" => message.term = whole(),
                "index" | "prevlogindex" | "lastlogindex" | "lastincludedindex" | "matchindex" => {
                    message.index = whole();
                }
                "logterm" | "prevlogterm" | "lastlogterm" | "lastincludedterm" => {
                    message.log_term = whole();
                }
                "commit" | "leadercommit" => message.commit = whole(),
                "rejecthint" | "conflictindex" => message.reject_hint = whole(),
                "entries" if field.value.is_array() => {
                    message.terms = Some(self.entries(field)?.terms.terms_from(0).collect());
                }
                "entries" => count = self.read(field, NUMBER, number),
                "terms" => {
                    message.terms = self.read(field, "a list of whole numbers", |value| {
                        list(value, number)
                    });
                }
                "from" => message.from = self.node(field),
                "to" => message.to = self.node(field),
                "reject" | "success" | "votegranted" | "granted" => {
                    let flag = self.read(field, "true or false", Value::as_bool);
                    reject = flag.map(|flag| flag == (key == "reject")).or(reject);
                }
                // These repeat `from`, or are empty.
                "type" | "vote" | "leaderid" | "candidateid" => {}
                _ => self.unknown(field),
            }
        }

        for (key, node) in [("from", message.from), ("to", message.to)] {
            if node == 0 {
                self.error(&format!("`{key}` of `msg` must be {NODE}"));
            }
        }

        let listed = message.terms.as_ref().map(|terms| terms.len() as u64);
        message.entries = match kind {
            MessageType::Snap => count.filter(|&last| last > 0).unwrap_or(message.index),
            _ => count.or(listed).unwrap_or(0),
        };
        if kind == MessageType::App && listed.is_some_and(|listed| listed != message.entries) {
            self.error("`terms` of `msg` must have one term for each of its `entries`");
        }

        message.reject = reject.unwrap_or(false);
        // etcd may omit `reject` when it is false. Elsewhere, a guess could count a refusal as a vote.
        let is_answer = matches!(
            kind,
            MessageType::VoteResp | MessageType::PreVoteResp | MessageType::AppResp
        );
        if is_answer
            && reject.is_none()
            && !name.starts_with("Msg")
            && !plain(name).contains("snap")
        {
            self.problems.unknown(self.line, UnknownName::Reply, name);
            return None;
        }
        Some(message)
    }
}
