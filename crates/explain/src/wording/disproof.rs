//! Says why a history is not linearizable. The headline, its answer and the diagram of the clients share these words.

use std::fmt::Display;
use std::sync::Arc;

use flotilla_simulator::check::{Contradiction, Disproof, Precedence};
use flotilla_simulator::sim::kv::{Operation, Response};
use flotilla_simulator::sim::{OperationFailure, OperationRecord, Outcome};
use flotilla_text::i18n::{Lang, Placeholder, list_with_and, paragraph, say};

use super::{InWords, Say, on_one_line, shortened};

const ABSENT: &str = "∅";

/// Formats an operation with the value that it found, such as `read x → 1`.
pub fn command_with_result(record: &OperationRecord, lang: Lang) -> String {
    let operation = record.operation.text(lang);
    match &record.outcome {
        Outcome::Ok(Response::Value(found)) => {
            format!("{operation} → {}", found.as_deref().unwrap_or(ABSENT))
        }
        Outcome::Failed(OperationFailure::Mismatch(found)) => say!(
            lang,
            /// `operation` is "x=3 if it is 0", and `found` the value that x had.
            "{operation}, but it is {found}",
            operation,
            found = found.as_deref().unwrap_or(ABSENT)
        ),
        _ => operation,
    }
}

fn brief(text: &str) -> String {
    shortened(&on_one_line(&text))
}

/// Cuts each part by itself, so that a long key does not hide the value.
fn brief_command(record: &OperationRecord, lang: Lang) -> String {
    let mut record = record.clone();
    let mut parts = match &mut record.operation {
        Operation::Get { key } | Operation::Delete { key } => vec![key],
        Operation::Put { key, value } => vec![key, value],
        Operation::Cas { key, expect, value } => vec![key, expect, value],
    };
    if let Outcome::Ok(Response::Value(found))
    | Outcome::Failed(OperationFailure::Mismatch(found)) = &mut record.outcome
    {
        parts.extend(found);
    }

    for part in parts {
        *part = brief(part).into();
    }
    command_with_result(&record, lang)
}

/// One sentence. Without a disproof, it is the checker's own report.
pub fn why_impossible(contradiction: &Contradiction, lang: Lang) -> String {
    match contradiction.disproof() {
        Some(disproof) => conclusion(disproof, lang),
        None => contradiction.say(lang),
    }
}

fn conclusion(disproof: &Disproof, lang: Lang) -> String {
    let [first, second] = match disproof {
        Disproof::BothOrders(steps) => &**steps,
        Disproof::Conflict(records) => return conflict(records, lang),
    };

    match (&first.write, &second.write) {
        (Some(one), Some(other)) => say!(
            lang,
            /// Each placeholder is a command, such as "write x=1".
            "To explain the replies, “{one}” would have to take effect both before and after “{other}”.",
            one = brief_command(one, lang),
            other = brief_command(other, lang)
        ),
        _ => say!(
            lang,
            "To explain the replies, {key} would have to go back from {value} to its initial state, but no operation does that.",
            key = brief(first.began.operation.key()),
            value = value_texts(first)[1]
        ),
    }
}

fn conflict(records: &[OperationRecord], lang: Lang) -> String {
    let quoted = records.iter().map(|record| {
        say!(
            lang,
            "“{operation}”",
            operation = brief_command(record, lang)
        )
    });
    say!(
        lang,
        /// The placeholder lists quoted operations with their results, such as “read x → 1”.
        "No order of the operations explains {replies}." | "No order of the operations explains {replies} together." for count,
        replies = list_with_and(quoted, lang),
        count = records.len()
    )
}

fn value_texts(step: &Precedence) -> [String; 2] {
    step.values
        .each_ref()
        .map(|value| brief(value.as_deref().unwrap_or(ABSENT)))
}

pub fn precedence_label(step: &Precedence, lang: Lang) -> String {
    let [first, second] = value_texts(step);
    say!(
        lang,
        /// On an arrow. The placeholders are two values of one key.
        "{first} before {second}",
        first,
        second
    )
}

impl Say for Precedence {
    fn say(&self, lang: Lang) -> String {
        let [first, second] = value_texts(self);
        let key = brief(self.began.operation.key());
        match &self.ended {
            Some(ended) => say!(
                lang,
                /// `earlier` and `later` are operations with their results, such as "read x → 1".
                "“{earlier}” ended before “{later}” began, so {key} was {first} before it was {second}.",
                earlier = brief_command(ended, lang),
                later = brief_command(&self.began, lang),
                key,
                first,
                second
            ),
            None if self.values[0].is_none() => {
                say!(lang, "At the start, {key} had no value (∅).", key)
            }
            None => say!(lang, "At the start, {key} was {first}.", key, first),
        }
    }
}

/// The steps of the argument, or its conclusion if it has none.
impl Placeholder for InWords<Arc<Disproof>> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        match &*self.0 {
            Disproof::BothOrders(steps) => paragraph(steps.iter().map(|step| step.say(lang)), lang),
            Disproof::Conflict(records) => conflict(records, lang),
        }
    }
}
