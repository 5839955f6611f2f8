//! The sentence above the stage. It shows the entries that it names as chips.

use flotilla_app::session::view::{LogView, SentenceEntry, SentencePiece, sentence_pieces};
use flotilla_explain::narration::Narration;
use flotilla_explain::wording::EntryFate;
use flotilla_text::i18n::Lang;
use yew::prelude::*;

use crate::ui::widgets::theme::term_style;

pub(crate) fn headline(narration: &Narration, logs: &[LogView], lang: Lang) -> Html {
    let pieces = sentence_pieces(&narration.say(lang), narration, logs, lang);
    let parts = pieces.into_iter().map(|piece| match piece {
        SentencePiece::Words(words) => Html::from(words),
        SentencePiece::Entry(entry) => entry_chip(entry),
    });
    html! { <span>{ for parts }</span> }
}

/// An entry within a sentence. It has no badge with its term, which readers take for an index.
pub(crate) fn entry_chip(entry: SentenceEntry) -> Html {
    let class = match entry.fate {
        EntryFate::Requested => "is-requested",
        EntryFate::Stored => "is-stored",
        EntryFate::Committed => "is-committed",
        EntryFate::Removed => "is-stored is-removed",
    };
    html! { <bdi class={classes!("chip", class)} style={term_style(entry.term)}>{ entry.command }</bdi> }
}
