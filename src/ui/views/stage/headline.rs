//! The sentence above the stage. It shows the entry that it names as a chip.

use flotilla_raft::Term;
use flotilla_simulator::explain::narration::Narration;
use flotilla_simulator::explain::wording::EntryFate;
use flotilla_text::i18n::Lang;
use yew::prelude::*;

use crate::ui::widgets::theme::term_style;

pub(crate) fn headline(narration: &Narration, lang: Lang) -> Html {
    let sentence = narration.say(lang);
    let named = narration.sentence.entry();
    let Some(((before, after), (text, fate))) = named
        .and_then(|(text, _)| sentence.split_once(text))
        .zip(named)
    else {
        return html! { <span>{ sentence }</span> };
    };
    html! { <span>{ before }{ entry_chip(text, fate, narration.term) }{ after }</span> }
}

/// An entry within a sentence.
pub(crate) fn entry_chip(text: &str, fate: EntryFate, term: Term) -> Html {
    let class = match fate {
        EntryFate::Requested => "is-requested",
        EntryFate::Stored => "is-stored",
        EntryFate::Committed => "is-committed",
        EntryFate::Removed => "is-stored is-removed",
    };
    let badge = (fate != EntryFate::Requested && term != Term::ZERO).then(|| term.to_string());
    html! { <span class={classes!("chip", class)} style={term_style(term)} data-badge={badge}>{ text }</span> }
}
