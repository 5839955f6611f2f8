//! The key and the value with which the page's own client asks for an operation.

use std::cell::RefCell;
use std::rc::Rc;

use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::{MAX_VALUE_CHARS, NodeSelector, Scenario, Verb};
use flotilla_simulator::sim::kv::{ClientId, Operation};
use yew::prelude::*;

use super::texts::OperationsTexts;
use crate::ui::widgets::form::{FilledForm, FormField, FormValue, field, form, rows};
use crate::ui::widgets::menu::focus;
use crate::ui::widgets::text::Lang;

/// In a task, the form's operations come from the run's first client, `c1`. The lab makes a request of each.
const FORM_CLIENT: ClientId = ClientId(0);
/// The key and the value with which a form begins.
const FIRST: [&str; 2] = ["x", "1"];

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum OperationKind {
    Write,
    Read,
    Delete,
}

/// The row of actions and the card of a server both send with it.
#[derive(Clone, PartialEq)]
pub(crate) struct OperationForm {
    /// The key and the value. They outlive the fields, which the choice of a cut replaces.
    typed: Rc<RefCell<[String; 2]>>,
    /// The value of the last write.
    written: Rc<RefCell<Option<String>>>,
    on_act: Callback<Act>,
    lang: Lang,
}

/// The lab keeps what the user has typed. If it gets a run that has writes, as after a reload or from a link, the form goes on
/// from them. Any other run begins with a fresh form, because its texts may name the first write.
#[hook]
pub(crate) fn use_operation_form(
    on_act: &Callback<Act>,
    session: &Session,
    is_lab: bool,
    lang: Lang,
) -> OperationForm {
    let typed = use_mut_ref(|| FIRST.map(str::to_owned));
    let written = use_mut_ref(Default::default);
    let form = OperationForm {
        typed,
        written,
        on_act: on_act.clone(),
        lang,
    };

    let of_lab = use_mut_ref(|| FIRST.map(str::to_owned));
    let run_of_lab = use_mut_ref(|| None);
    use_effect_with((session.clone(), session.run_id(), is_lab), {
        let form = form.clone();
        move |(session, run, _)| {
            let mut typed = FIRST.map(str::to_owned);
            if is_lab {
                typed.clone_from(&of_lab.borrow());
                let is_new_run = run_of_lab.replace(Some(*run)) != Some(*run);
                if is_new_run
                    && let Some(key) =
                        session.timeline(|timeline| last_key(timeline.branch().script()))
                {
                    typed[0] = key;
                }
                typed[1] =
                    session.timeline(|timeline| unwritten(&typed[1], timeline.branch().script()));
            }
            form.fill(typed);

            move || {
                if is_lab {
                    of_lab.replace(form.typed.borrow().clone());
                }
            }
        }
    });
    form
}

/// Moves the focus to the first field, so that typing replaces the key.
pub(crate) fn focus_key(lang: Lang) {
    if let Some(input) =
        FilledForm::find(".operation-form", lang).and_then(|form| form.input("key"))
    {
        focus(&input);
        input.select();
    }
}

/// The key of the script's last write, with which the next write is to compete.
fn last_key(script: &Scenario) -> Option<String> {
    let mut operations = script.steps.iter().filter_map(|step| step.verb.operation());
    let write = operations.rfind(|operation| !operation.is_read())?;
    Some(write.key().to_string())
}

/// Counts a number on past those that the script writes, so that a link or a restored run gets no second "x=1".
fn unwritten(value: &str, script: &Scenario) -> String {
    let operations = script.steps.iter().filter_map(|step| step.verb.operation());
    let written = operations.filter_map(|operation| match operation {
        Operation::Put { value, .. } => Some((value.parse::<u64>().ok()?, value)),
        Operation::Get { .. } | Operation::Delete { .. } | Operation::Cas { .. } => None,
    });

    match (value.parse::<u64>(), written.max()) {
        (Ok(number), Some((highest, last))) if number <= highest => next_value(last),
        _ => value.to_owned(),
    }
}

fn fields([key, value]: &mut [String; 2], lang: Lang) -> Vec<FormField<'_>> {
    let texts = OperationsTexts::new(lang);
    vec![
        field("key", texts.key(), FormValue::Text(key, (1, 256))),
        field(
            "value",
            texts.value(),
            FormValue::Text(value, (0, MAX_VALUE_CHARS)),
        ),
    ]
}

/// Counts up a number, so that two writes in a row differ. Any other value stays.
fn next_value(value: &str) -> String {
    let number = value
        .parse::<u64>()
        .ok()
        .filter(|_| !value.starts_with('+'));
    match number.and_then(|number| number.checked_add(1)) {
        Some(next) => format!("{next:0width$}", width = value.len()),
        None => value.to_owned(),
    }
}

impl OperationForm {
    pub(crate) fn key(&self) -> String {
        self.typed.borrow()[0].clone()
    }

    /// Sends the operation to one server, or without one to the leader.
    pub(crate) fn send<E: 'static>(
        &self,
        kind: OperationKind,
        node: Option<NodeId>,
    ) -> Callback<E> {
        let form = self.clone();
        Callback::from(move |_| form.submit(kind, node))
    }

    /// Writes as the page has suggested. The sentences could not tell that write from an equal one before it.
    pub(crate) fn submit_new_write(&self) {
        let form = FilledForm::find(".operation-form", self.lang);
        let value = form.as_ref().and_then(|form| form.input("value"));
        let value = value.map_or_else(|| self.typed.borrow()[1].clone(), |input| input.value());
        if self.written.borrow().as_ref() == Some(&value) && value.chars().count() < MAX_VALUE_CHARS
        {
            self.offer(format!("{value}2"), form);
        }
        self.submit(OperationKind::Write, None);
    }

    pub(crate) fn submit(&self, kind: OperationKind, node: Option<NodeId>) {
        let mut typed = self.typed.borrow().clone();
        let mut needed = fields(&mut typed, self.lang);
        // Only a write needs the second field, the value.
        needed.truncate(if kind == OperationKind::Write { 2 } else { 1 });
        let form = FilledForm::find(".operation-form", self.lang).map(FilledForm::submitted);
        if form.as_ref().is_some_and(|form| !form.read(needed)) {
            return;
        }

        if kind == OperationKind::Write {
            self.written.replace(Some(typed[1].clone()));
            self.offer(next_value(&typed[1]), form);
        }

        let [key, value] = typed.map(Into::into);
        let operation = match kind {
            OperationKind::Write => Operation::Put { key, value },
            OperationKind::Read => Operation::Get { key },
            OperationKind::Delete => Operation::Delete { key },
        };
        let node = node.map(NodeSelector::Node);
        self.on_act.emit(Act::Do(Verb::Operation {
            client: FORM_CLIENT,
            operation,
            node,
        }));
    }

    fn fill(&self, [key, value]: [String; 2]) {
        let form = FilledForm::find(".operation-form", self.lang);
        if let Some(input) = form.as_ref().and_then(|form| form.input("key")) {
            input.set_value(&key);
        }
        self.typed.borrow_mut()[0] = key;
        self.offer(value, form);
    }

    fn offer(&self, value: String, form: Option<FilledForm>) {
        if let Some(input) = form.and_then(|form| form.input("value")) {
            input.set_value(&value);
            // After Enter in the field, typing replaces the offer.
            if input.matches(":focus") == Ok(true) {
                input.select();
            }
        }
        self.typed.borrow_mut()[1] = value;
    }

    /// Renders the fields and the buttons. Submitting writes.
    pub(crate) fn render(&self, buttons: [Html; 3]) -> Html {
        let this = self.clone();
        let lang = self.lang;
        let on_event = Callback::from(move |form: FilledForm| {
            if form.is_submitted {
                this.submit(OperationKind::Write, None);
            } else {
                form.read(fields(&mut this.typed.borrow_mut(), lang));
            }
        });

        let rows = rows(&fields(&mut self.typed.borrow_mut(), lang), lang);
        form(
            "operation-form row",
            on_event,
            [rows].into_iter().chain(buttons).collect(),
            lang,
        )
    }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn next_value_counts_up() {
        let values = ["1", "99", "007", "Ada", "2025-01-31", ""];
        assert_eq!(
            values.map(next_value),
            ["2", "100", "008", "Ada", "2025-01-31", ""]
        );
    }
}
