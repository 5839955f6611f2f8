//! Renders the values of fields. A value that can be selected becomes a button.

use yew::prelude::*;

use super::texts::InspectorTexts;
use crate::catalogue::{Lang, fill};
use crate::inspect::{Field, Value};
use crate::raft::NodeSet;
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::views::cluster::StageText;
use crate::ui::views::logs::entry::members_text;

/// Renders values, with the callbacks for their buttons.
#[derive(Clone)]
pub(crate) struct ValueRenderer {
    pub(crate) lang: Lang,
    pub(crate) on_select: Callback<Option<Selection>>,
    pub(crate) on_act: Callback<Act>,
}

impl ValueRenderer {
    pub(crate) const fn texts(&self) -> InspectorTexts {
        InspectorTexts::new(self.lang)
    }

    /// Renders a button that selects `to`. `name` is its accessible name, if the text is not
    /// enough.
    pub(crate) fn select(&self, to: Selection, text: String, name: Option<String>) -> Html {
        let onclick = self.on_select.reform(move |_: MouseEvent| Some(to));
        html! {
            <button type="button" class="link" aria-label={name} {onclick}>{ text }</button>
        }
    }

    fn nodes(&self, nodes: NodeSet) -> Html {
        let each = nodes.iter().map(|node| {
            let text = node.to_string();
            self.select(Selection::Node(node), text, None)
        });
        html! { <span class="several">{ for each }</span> }
    }

    /// Renders an event's number and a button that goes to just after it.
    fn event(&self, event: u64) -> Html {
        let texts = self.texts();
        let go = self
            .on_act
            .reform(move |_: MouseEvent| Act::SeekEvent(event));
        html! {
            <>
                if event == 0 {
                    { texts.at_start() }
                } else {
                    { event }
                    { " " }
                    <button type="button" class="link" onclick={go}>{ texts.go() }</button>
                }
            </>
        }
    }

    /// Translates the name of a role, and leaves other words of the code unchanged.
    fn word(&self, word: &'static str) -> &'static str {
        let role = match word {
            "follower" => StageText::Follower,
            "pre-candidate" => StageText::PreCandidate,
            "candidate" => StageText::Candidate,
            "leader" => StageText::Leader,
            "down" => StageText::Down,
            _ => return word,
        };
        role.get(self.lang)
    }

    fn nothing(&self) -> Html {
        html! {
            <>
                <span class="nothing" aria-hidden="true">{ "–" }</span>
                <span class="visually-hidden">{ self.texts().none() }</span>
            </>
        }
    }

    pub(crate) fn value(&self, value: &Value) -> Html {
        match value {
            Value::None => self.nothing(),
            Value::Flag(true) => html! { { self.texts().yes() } },
            Value::Flag(false) => html! { { self.texts().no() } },
            Value::Number(number) => html! { { number } },
            Value::Message(id) => {
                let name = fill(self.texts().message(), &[id]);
                self.select(Selection::Message(*id), name, None)
            }
            Value::Decimal(text) => html! { { text.clone() } },
            Value::Term(term) => html! { { term.0 } },
            Value::Index(index) => html! { { index.0 } },
            Value::Time(at) => html! { { at.to_string() } },
            Value::Span(span) => html! { { span.to_string() } },
            Value::Word(word) => html! { { self.word(word) } },
            Value::Text(text) => html! { <bdi>{ text.clone() }</bdi> },
            Value::Node(node) => self.select(Selection::Node(*node), node.to_string(), None),
            Value::Nodes(nodes) if nodes.is_empty() => self.nothing(),
            Value::Nodes(nodes) => self.nodes(*nodes),
            Value::Members(members) => html! { { members_text(members) } },
            Value::Entry(node, index) => {
                let entry = Selection::Entry {
                    node: *node,
                    index: *index,
                };
                let name = fill(self.texts().entry(), &[node, index]);
                self.select(entry, index.to_string(), Some(name))
            }
            Value::Operation(number) => {
                let name = fill(self.texts().operation(), &[number]);
                self.select(
                    Selection::Operation(*number),
                    number.to_string(),
                    Some(name),
                )
            }
            Value::Event(event) => self.event(*event),
            Value::List(values) if values.is_empty() => self.nothing(),
            Value::List(values) => self.list(values),
            // `group` renders these field by field.
            Value::Fields(_) | Value::Table(_) => Html::default(),
        }
    }

    /// Renders one value per line.
    fn list(&self, values: &[Value]) -> Html {
        let item = |value: &Value| match value {
            Value::Fields(fields) => {
                let told = fields.iter().filter(|field| is_told(field));
                html! { <li>{ for told.map(|field| self.short(field)) }</li> }
            }
            value => html! { <li>{ self.value(value) }</li> },
        };
        html! { <ol class="values">{ for values.iter().map(item) }</ol> }
    }

    fn short(&self, field: &Field) -> Html {
        html! {
            <span class="short"><span class="sub">{ field.name }</span>{ " " }{ self.value(&field.value) }</span>
        }
    }
}

/// Selects the fields of an entry that a message shows. The entry's own inspection has the rest.
fn is_told(field: &Field) -> bool {
    matches!(field.name, "index" | "term" | "command" | "members")
        || field.name == "kind" && field.value != Value::Word("command")
}
