//! The title of the selection, and the paragraph that explains it.

use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::Inspected;
use flotilla_explain::answer::Reasoning;
use flotilla_explain::wording::{Reason, Rounded, Say};
use flotilla_raft::Payload;
use flotilla_simulator::sim::Sender;
use flotilla_text::i18n::say;
use flotilla_timeline::inspect::{MessageFate, RpcMessage};
use yew::prelude::*;

use super::value::ValueRenderer;

impl ValueRenderer {
    /// A message is called after its RPC, once `inspected` has found that.
    pub(crate) fn title(&self, selection: Selection, inspected: Option<&Inspected>) -> String {
        let texts = self.texts();
        let rpc = inspected.and_then(|inspected| inspected.rpc.as_ref());
        match selection {
            Selection::Leader => texts.who_leads().to_owned(),
            Selection::Node(node) => texts.node(&self.names.of(node)),
            Selection::Entry { node, index } => texts.entry(&self.names.of(node), index),
            Selection::Message(_) => match rpc {
                Some(rpc) => texts.rpc(rpc.kind.name()),
                None => texts.some_message().to_owned(),
            },
            Selection::Operation(number) => self.operation_title(number),
        }
    }

    /// The whole command of a selected entry, which the table of logs may have cut.
    pub(crate) fn command(&self, selection: Selection) -> Html {
        let Selection::Entry { node, index } = selection else {
            return Html::default();
        };
        let command = self.session.timeline(|timeline| {
            let entry = timeline.run().world().server(node)?.log().get(index)?;
            match &entry.payload {
                Payload::Noop => Some("no-op".to_owned()),
                Payload::Command(command) => Some(command.operation.text(self.lang)),
                Payload::Recorded(command) => Some(command.to_string()),
                Payload::Configuration(members) => {
                    Some(self.names.in_sentence(&members.say(self.lang), self.lang))
                }
                Payload::Unknown => None,
            }
        });
        html! { if let Some(command) = command { <p class="whole-command mono"><bdi>{ command }</bdi></p> } }
    }

    /// For example `c1: write x=1`.
    pub(super) fn operation_title(&self, number: u64) -> String {
        let title = self.session.timeline(|timeline| {
            let world = timeline.run().world();
            let record = world.operation(number)?;
            let what = record.operation.text(self.lang);
            Some(match world.sender(number)? {
                Sender::Lesson { .. } => say!(self.lang, "Your request: {what}", what),
                Sender::Beside(_, letter) => {
                    say!(self.lang, "Client {letter}: {what}", letter, what)
                }
                Sender::Proxy(client) | Sender::Direct(client, _) => format!("{client}: {what}"),
            })
        });
        title.unwrap_or_else(|| self.texts().operation().to_owned())
    }

    pub(crate) fn reason(&self, answer: &Reasoning) -> String {
        self.names.in_sentence(&answer.say(self.lang), self.lang)
    }

    /// The reason, or else that the selection does not exist at this moment. For a message, says how it ended.
    pub(crate) fn explanation(&self, selection: Selection, inspected: &Inspected) -> String {
        if !inspected.answer.reasons.is_empty() {
            return self.reason(&inspected.answer);
        }

        let texts = self.texts();
        let Some((fate, end)) = inspected.ended else {
            let sentence = match selection {
                _ if inspected.searching => texts.looking(),
                Selection::Message(_) => texts.unsent(),
                _ => texts.gone(),
            };
            return sentence.to_owned();
        };

        let MessageFate::Lost(cause) = fate else {
            return texts.arrived(&end.at.rounded_in(texts.lang()));
        };
        let mut messages = inspected
            .rpc
            .iter()
            .flat_map(|rpc| [&rpc.request, &rpc.reply])
            .flatten();
        match messages.find(|known| Some(known.id) == selection.message()) {
            Some(RpcMessage { message, .. }) => {
                let loss = Reason::loss(message.from, message.to, cause, end.at);
                self.names.in_sentence(&loss.say(self.lang), self.lang)
            }
            None => texts.gone().to_owned(),
        }
    }
}
