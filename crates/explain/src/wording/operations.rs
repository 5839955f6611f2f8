//! The sentences for the operations of clients.

use std::fmt::Display;

use flotilla_raft::{NodeId, Refusal, Span};
use flotilla_simulator::sim::kv::{Operation, Response};
use flotilla_simulator::sim::{
    Leg, LegEnd, LegLoad, OperationAnswer, OperationFailure, OperationRecord, OperationStep,
    Outcome, Sender, World,
};
use flotilla_text::i18n::{Lang, say, sets_direction};

use super::{Rounded, Say};

/// The name that follows the word "client". The client of a lesson has only the name of its session.
pub(crate) fn client_name(record: &OperationRecord, world: &World) -> Option<String> {
    let name = world.sender(record.number)?.name();
    let session = world.client(record.client)?.name();
    Some(on_one_line(&name.as_deref().unwrap_or(session)))
}

/// A step of an operation, with the data for its sentence.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct OperationLine {
    step: OperationStep,
    sender: Sender,
    operation: Operation,
    answered_by: Option<NodeId>,
    waited: Span,
    outcome: Outcome,
}

impl OperationLine {
    pub(super) fn of(number: u64, step: OperationStep, world: &World) -> Option<Self> {
        let record = world.operation(number)?;
        Some(Self {
            step,
            sender: world.sender(number)?,
            operation: record.operation.clone(),
            answered_by: record.answered_by,
            waited: record.waited().unwrap_or_default(),
            outcome: record.outcome.clone(),
        })
    }

    pub(super) const fn node(&self) -> Option<NodeId> {
        match self.step {
            OperationStep::Ok | OperationStep::Failed => self.answered_by,
            step => step.node(),
        }
    }
}

impl Say for OperationLine {
    fn say(&self, lang: Lang) -> String {
        let name = self.sender.name().map(|name| on_one_line(&name));
        let client = on_one_line(&self.sender.label(lang));
        let what = on_one_line(&self.operation.text(lang));
        match self.step {
            OperationStep::Asked(_) if let Some(client) = &name => {
                say!(lang, "Client {client} sends “{what}”.", client, what)
            }
            OperationStep::Retried if let Some(client) = &name => {
                say!(lang, "Client {client} retries “{what}”.", client, what)
            }
            OperationStep::Asked(_) => say!(lang, "Your client sends “{what}”.", what),
            OperationStep::Tried {
                node: server,
                attempt: 1,
            } => say!(
                lang,
                "“{what}” from {client} goes to {server}.",
                what,
                client,
                server
            ),
            OperationStep::Tried {
                node: server,
                attempt,
            } => say!(
                lang,
                "“{what}” from {client} goes to {server} (attempt {attempt}).",
                what,
                client,
                server,
                attempt
            ),
            OperationStep::Retried => say!(lang, "Your client retries “{what}”.", what),
            OperationStep::NodeDown(server) => say!(
                lang,
                "“{what}” from {client} is lost, because {server} is down.",
                what,
                client,
                server
            ),
            OperationStep::Refused(
                server,
                Refusal::NotLeader { .. } | Refusal::HandsOver { .. },
            ) => say!(
                lang,
                "{server} cannot serve “{what}” from {client}.",
                server,
                what,
                client
            ),
            OperationStep::Refused(server, Refusal::Deposed) => say!(
                lang,
                "{server} accepted “{what}” from {client} while it was the leader, and now abandons the request without a reply.",
                server,
                what,
                client
            ),
            OperationStep::TimedOut(server) => say!(
                lang,
                "{server} has not replied to “{what}” from {client} in time.",
                server,
                what,
                client
            ),
            OperationStep::Answered(server) => say!(
                lang,
                "{server} has replied to “{what}” from {client}.",
                server,
                what,
                client
            ),
            OperationStep::SessionExpired(server) => say!(
                lang,
                "{server} no longer knows the session of {client}, so the client opens a new one.",
                server,
                client
            ),
            OperationStep::ConnectionRefused(server) => say!(
                lang,
                "{server} is down and refuses the connection for “{what}” from {client}.",
                server,
                what,
                client
            ),
            OperationStep::ConnectionReset(server) => say!(
                lang,
                "{server} crashed before it replied to “{what}” from {client}, and the connection breaks.",
                server,
                what,
                client
            ),
            OperationStep::Ok | OperationStep::Failed | OperationStep::Unknown => {
                self.outcome(&client, &what, lang)
            }
        }
    }
}

impl OperationLine {
    fn outcome(&self, client: &str, what: &str, lang: Lang) -> String {
        let waited = self.waited.rounded_in(lang);
        match &self.outcome {
            Outcome::Ok(Response::Value(Some(value))) => say!(
                lang,
                "“{what}” from {client} returns {value} after {waited}.",
                what,
                client,
                value = format!("{value:?}"),
                waited
            ),
            Outcome::Ok(Response::Value(None)) => say!(
                lang,
                "“{what}” from {client} returns after {waited}: there is no such key.",
                what,
                client,
                waited
            ),
            Outcome::Ok(_) => say!(
                lang,
                "“{what}” from {client} succeeds after {waited}.",
                what,
                client,
                waited
            ),
            Outcome::Failed(OperationFailure::Mismatch(Some(found))) => say!(
                lang,
                "“{what}” from {client} fails, because it found {found}.",
                what,
                client,
                found = format!("{found:?}")
            ),
            Outcome::Failed(OperationFailure::Mismatch(None)) => say!(
                lang,
                "“{what}” from {client} fails, because it found no such key.",
                what,
                client
            ),
            Outcome::Failed(OperationFailure::Down(server)) => say!(
                lang,
                "“{what}” from {client} fails, because {server} was down.",
                what,
                client,
                server
            ),
            Outcome::Failed(OperationFailure::NotLeader(server)) => say!(
                lang,
                "“{what}” from {client} fails, because {server} rejected it.",
                what,
                client,
                server
            ),
            Outcome::Pending | Outcome::Unknown => say!(
                lang,
                "The outcome of “{what}” from {client} is unknown.",
                what,
                client
            ),
        }
    }
}

/// Says that an operation or its answer leaves, or `arrives` at, a client, the proxy or a node.
pub fn leg_words(leg: &Leg, world: &World, arrives: bool, lang: Lang) -> Option<String> {
    let record = world.operation(leg.operation)?;
    let sender = world.sender(leg.operation)?;
    let client = client_name(record, world)?;
    let operation = on_one_line(&record.operation.text(lang));
    let what = if leg.from == LegEnd::Client || leg.to == LegEnd::Client {
        say!(lang, "“{operation}”", operation)
    } else {
        say!(lang, "“{operation}” (client {client})", operation, client)
    };

    let name_of = |end: LegEnd| match end {
        LegEnd::Client if matches!(sender, Sender::Lesson { .. }) => say!(lang, "Your client"),
        LegEnd::Client => say!(lang, "Client {client}", client),
        LegEnd::Proxy => say!(
            lang,
            /// The name of the proxy, as "S1" is the name of a server.
            "Proxy"
        ),
        LegEnd::Node(node) => node.to_string(),
    };
    let from = name_of(leg.from);
    let to = name_of(leg.to);

    let is_error = matches!(
        leg.load,
        LegLoad::Answer {
            answer: OperationAnswer::ConnectionRefused | OperationAnswer::ConnectionReset,
            ..
        }
    );
    Some(match leg.load {
        LegLoad::Request if arrives => {
            say!(lang, "{to} receives {what} from {from}.", to, what, from)
        }
        LegLoad::Request => say!(lang, "{from} sends {what} to {to}.", from, what, to),
        _ if is_error && arrives => say!(
            lang,
            "{to} receives a connection error for {what} from {from}.",
            to,
            what,
            from
        ),
        _ if is_error => say!(
            lang,
            "{from} sends {to} a connection error for {what}.",
            from,
            to,
            what
        ),
        _ if arrives => say!(
            lang,
            "{to} receives the reply to {what} from {from}.",
            to,
            what,
            from
        ),
        _ => say!(
            lang,
            "{from} sends {to} the reply to {what}.",
            from,
            to,
            what
        ),
    })
}

/// Escapes the characters in a client's text that would break the line, reverse it or control the terminal.
pub fn on_one_line(text: &impl Display) -> String {
    let mut line = String::new();
    for c in text.to_string().chars() {
        // U+2028 and U+2029 separate lines and paragraphs.
        if c.is_control() || sets_direction(c) || matches!(c, '\u{2028}' | '\u{2029}') {
            line.extend(c.escape_default());
        } else {
            line.push(c);
        }
    }
    line
}

/// The name that the table of logs shows in every language, such as `x=1`.
pub fn short_form(operation: &Operation) -> String {
    on_one_line(&match operation {
        Operation::Put { key, value } => format!("{}={}", shortened(key), shortened(value)),
        Operation::Cas { key, value, .. } => format!("{}→{}", shortened(key), shortened(value)),
        Operation::Delete { key } => format!("−{}", shortened(key)),
        Operation::Get { key } => format!("{}?", shortened(key)),
    })
}

/// A key or a value as a headline has it.
pub(crate) fn quoted(text: &str) -> String {
    shortened(&on_one_line(&text))
}

/// Keeps a long key or value from filling the headline. Quotation marks show an empty one, and a space at either end.
pub(crate) fn shortened(text: &str) -> String {
    const LETTERS_MAX: usize = 24;
    match text.char_indices().nth(LETTERS_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None if text.is_empty() || text.trim() != text => format!("\"{text}\""),
        None => text.to_owned(),
    }
}
