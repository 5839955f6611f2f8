//! The key and the value with which the page's own client asks for an operation.

use std::sync::Arc;

use yew::prelude::*;

use crate::kv::{ClientId, Operation};
use crate::raft::NodeId;
use crate::scenario::{NodeSelector, Verb};
use crate::ui::session::act::Act;
use crate::ui::views::operations::texts::OperationsTexts;
use crate::ui::widgets::form::{refuse, typed};
use crate::ui::widgets::text::Lang;

const KEY_CHARS_MAX: usize = 256;
const VALUE_CHARS_MAX: usize = 4_096;

/// The form's operations come from the run's first client, `c1`.
const FORM_CLIENT: ClientId = ClientId(0);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum OperationProblem {
    KeyMissing,
    KeyLong(usize),
    ValueLong(usize),
}

impl OperationProblem {
    fn text(self, texts: OperationsTexts) -> String {
        match self {
            Self::KeyMissing => texts.key_missing().to_owned(),
            Self::KeyLong(has) => texts.key_long(has, KEY_CHARS_MAX),
            Self::ValueLong(has) => texts.value_long(has, VALUE_CHARS_MAX),
        }
    }

    const fn field(self) -> &'static str {
        match self {
            Self::KeyMissing | Self::KeyLong(_) => "key",
            Self::ValueLong(_) => "value",
        }
    }
}

fn checked_key(key: &str) -> Result<Arc<str>, OperationProblem> {
    match key.chars().count() {
        0 => Err(OperationProblem::KeyMissing),
        1..=KEY_CHARS_MAX => Ok(key.into()),
        has => Err(OperationProblem::KeyLong(has)),
    }
}

fn checked_value(value: &str) -> Result<Arc<str>, OperationProblem> {
    match value.chars().count() {
        0..=VALUE_CHARS_MAX => Ok(value.into()),
        has => Err(OperationProblem::ValueLong(has)),
    }
}

#[derive(Clone, Copy)]
pub(crate) enum OperationKind {
    Write,
    Read,
    Delete,
}

impl OperationKind {
    fn operation(self, key: &str, value: &str) -> Result<Operation, OperationProblem> {
        let key = checked_key(key)?;
        Ok(match self {
            Self::Write => Operation::Put {
                key,
                value: checked_value(value)?,
            },
            Self::Read => Operation::Get { key },
            Self::Delete => Operation::Delete { key },
        })
    }
}

/// The typed key and value. The row of actions and the card of a server both use them.
#[derive(Clone, PartialEq)]
pub(crate) struct OperationDraft {
    key: UseStateHandle<String>,
    value: UseStateHandle<String>,
    on_act: Callback<Act>,
    lang: Lang,
}

#[hook]
pub(crate) fn use_operation_draft(on_act: &Callback<Act>, lang: Lang) -> OperationDraft {
    OperationDraft {
        key: use_state_eq(|| "x".to_owned()),
        value: use_state_eq(|| "1".to_owned()),
        on_act: on_act.clone(),
        lang,
    }
}

impl OperationDraft {
    /// Sends the operation to one server, or without one through the proxy.
    pub(crate) fn send<E: 'static>(
        &self,
        kind: OperationKind,
        node: Option<NodeId>,
    ) -> Callback<E> {
        let draft = self.clone();
        Callback::from(move |_| match kind.operation(&draft.key, &draft.value) {
            Ok(operation) => draft.on_act.emit(Act::Do(Verb::Operation {
                client: FORM_CLIENT,
                operation,
                node: node.map(NodeSelector::Node),
            })),
            Err(problem) => {
                let text = problem.text(OperationsTexts::new(draft.lang));
                refuse(".operation-form", problem.field(), &text);
            }
        })
    }

    pub(crate) fn fields(&self) -> Html {
        let texts = OperationsTexts::new(self.lang);
        let field = |label: &'static str, name: &'static str, text: &UseStateHandle<String>| {
            let set = text.setter();
            html! {
                <label>
                    <span>{ label }</span>
                    <input type="text" class="mono" {name} value={(**text).clone()} placeholder={label}
                        spellcheck="false" autocapitalize="off" oninput={move |event| set.set(typed(&event))} />
                </label>
            }
        };
        html! { <>{ field(texts.key(), "key", &self.key) }{ field(texts.value(), "value", &self.value) }</> }
    }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn a_key_and_a_value_may_be_as_long_as_the_limit_and_no_longer() {
        let (key, value) = ("ж".repeat(KEY_CHARS_MAX), "ж".repeat(VALUE_CHARS_MAX));
        assert!(OperationKind::Write.operation(&key, &value).is_ok());
        assert_eq!(
            OperationKind::Read.operation(&format!("{key}x"), ""),
            Err(OperationProblem::KeyLong(KEY_CHARS_MAX + 1))
        );
        assert_eq!(
            OperationKind::Write.operation("x", &format!("{value}x")),
            Err(OperationProblem::ValueLong(VALUE_CHARS_MAX + 1))
        );
    }

    #[test]
    fn a_read_does_not_look_at_the_value() {
        let value = "x".repeat(VALUE_CHARS_MAX + 1);
        assert!(OperationKind::Read.operation("x", &value).is_ok());
    }

    #[test]
    fn an_empty_key_is_refused_and_an_empty_value_is_not() {
        assert_eq!(
            OperationKind::Write.operation("", "1"),
            Err(OperationProblem::KeyMissing)
        );
        assert!(OperationKind::Write.operation("x", "").is_ok());
    }
}
