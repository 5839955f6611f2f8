//! Renders the values of fields. A value that can be selected becomes a button.

use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::selection::Selection;
use flotilla_raft::NodeId;
use flotilla_text::i18n::{Lang, with_decimal_sign};
use flotilla_timeline::inspect::{Field, FieldValue};
use yew::prelude::*;

use super::texts::InspectorTexts;
use crate::ui::texts::cluster::StageText;
use crate::ui::views::logs::entry::members_text;

/// Renders the facts about a selection, with the callbacks for their buttons.
pub(crate) struct ValueRenderer {
    pub(super) session: Session,
    pub(super) names: ServerNames,
    pub(super) lang: Lang,
    pub(super) on_select: Callback<Option<Selection>>,
    on_act: Callback<Act>,
}

impl ValueRenderer {
    pub(crate) fn new(
        session: &Session,
        lang: Lang,
        on_select: &Callback<Option<Selection>>,
        on_act: &Callback<Act>,
    ) -> Self {
        Self {
            session: session.clone(),
            names: session.names(),
            lang,
            on_select: on_select.clone(),
            on_act: on_act.clone(),
        }
    }

    pub(crate) const fn texts(&self) -> InspectorTexts {
        InspectorTexts::new(self.lang)
    }

    /// Renders a button that selects `to`. `name` is its accessible name, if the text is not
    /// enough.
    pub(super) fn select(&self, to: Selection, text: String, name: Option<String>) -> Html {
        let onclick = self.on_select.reform(move |_: MouseEvent| Some(to));
        html! {
            <button type="button" class="link" aria-label={name} {onclick}>{ text }</button>
        }
    }

    pub(super) fn node(&self, node: NodeId) -> Html {
        self.select(Selection::Node(node), self.names.of(node), None)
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

    pub(crate) fn value(&self, value: &FieldValue) -> Html {
        let texts = self.texts();
        match *value {
            FieldValue::None => self.nothing(),
            FieldValue::Flag(true) => texts.yes().into(),
            FieldValue::Flag(false) => texts.no().into(),
            FieldValue::Number(number) => number.into(),
            FieldValue::Message(id) => self.select(Selection::Message(id), texts.message(id), None),
            FieldValue::Decimal(ref text) => with_decimal_sign(text, self.lang).into(),
            FieldValue::Term(term) => term.into(),
            FieldValue::Index(index) => index.into(),
            FieldValue::Time(at) => with_decimal_sign(at, self.lang).into(),
            FieldValue::Span(span) => with_decimal_sign(span, self.lang).into(),
            FieldValue::Word(word) => self.word(word).into(),
            FieldValue::Text(ref text) => html! { <bdi>{ text.clone() }</bdi> },
            FieldValue::Node(node) => self.node(node),
            FieldValue::Nodes(nodes) if nodes.is_empty() => self.nothing(),
            FieldValue::Nodes(nodes) => {
                html! { <span class="several">for node in nodes.iter() { { self.node(node) } }</span> }
            }
            FieldValue::Members(ref members) => {
                let text = members_text(members);
                self.names.in_sentence(&text, self.lang).into()
            }
            FieldValue::Entry(node, index) => {
                let name = Some(texts.entry(&self.names.of(node), index));
                self.select(Selection::Entry { node, index }, index.to_string(), name)
            }
            FieldValue::Operation(number) => self.select(
                Selection::Operation(number),
                self.operation_title(number),
                None,
            ),
            FieldValue::Event(0) => texts.at_start().into(),
            FieldValue::Event(event) => {
                let onclick = self.on_act.reform(move |_| Act::SeekEvent(event));
                html! { <>{ event }{ " " }<button type="button" class="link" {onclick}>{ texts.go() }</button></> }
            }
            FieldValue::List(ref values) if values.is_empty() => self.nothing(),
            FieldValue::List(ref values) => self.list(values),
            // `group` renders these field by field.
            FieldValue::Fields(_) | FieldValue::Table(_) => Html::default(),
        }
    }

    /// Renders one value per line.
    fn list(&self, values: &[FieldValue]) -> Html {
        html! { <ol class="values">{ for values.iter().map(|value| self.list_item(value)) }</ol> }
    }

    fn list_item(&self, value: &FieldValue) -> Html {
        match value {
            FieldValue::Fields(fields) => {
                let shown = fields.iter().filter(|field| is_shown_in_message(field));
                html! { <li>{ for shown.map(|field| self.short(field)) }</li> }
            }
            value => html! { <li>{ self.value(value) }</li> },
        }
    }

    fn short(&self, field: &Field) -> Html {
        html! {
            <span class="short"><span class="sub">{ field.name }</span>{ " " }{ self.value(&field.value) }</span>
        }
    }
}

/// Selects the fields of an entry that a message shows. The entry's own inspection has the rest.
fn is_shown_in_message(field: &Field) -> bool {
    matches!(field.name, "index" | "term" | "command" | "members")
        || field.name == "kind" && field.value != FieldValue::Word("command")
}
