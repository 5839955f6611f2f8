//! The sentence above the stage. It shows the entries that it names as chips.

use flotilla_raft::Term;
use flotilla_simulator::explain::narration::{Narration, RestingHeadline};
use flotilla_simulator::explain::wording::EntryFate;
use flotilla_text::i18n::Lang;
use yew::prelude::*;

use crate::ui::widgets::theme::term_style;

pub(crate) fn headline(narration: &Narration, lang: Lang) -> Html {
    let sentence = narration.say(lang);
    let mut parts = Vec::new();
    let mut remainder = sentence.as_str();
    for (text, fate, term) in named_entries(narration) {
        if let Some((before, after)) = remainder.split_once(text) {
            parts.extend([Html::from(before), entry_chip(text, fate, term)]);
            remainder = after;
        }
    }
    html! { <span><>{ for parts }</>{ remainder }</span> }
}

/// The text, the fate and the term of each entry that becomes a chip.
pub(crate) fn named_entries(
    narration: &Narration,
) -> impl Iterator<Item = (&str, EntryFate, Term)> {
    let of_event = narration.sentence.entry();
    let of_event = of_event.map(|(text, fate)| (text, fate, narration.term));
    let rest = narration.sentence.rest();
    of_event
        .into_iter()
        .chain(rest.into_iter().flat_map(RestingHeadline::entries))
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
