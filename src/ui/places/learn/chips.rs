//! Draws the entries that a text of a card names, such as `x=3`, as the stage draws them at that moment.

use flotilla_app::session::view::SentenceEntry;
use flotilla_simulator::sim::World;
use flotilla_text::i18n::is_in_word;
use yew::prelude::*;

use crate::ui::views::stage::entry_chip;

pub(super) fn with_chips(text: &str, world: &World) -> Html {
    let mut parts = Vec::new();
    let mut plain = String::new();
    for piece in text.split_inclusive(ends_word) {
        let (word, end) = piece.split_at(piece.trim_end_matches(ends_word).len());
        match word.split_once('=') {
            Some((key, value)) if !key.is_empty() && !value.is_empty() => {
                parts.push(Html::from(std::mem::replace(&mut plain, end.to_owned())));
                parts.push(entry_chip(SentenceEntry::of_command(word, world)));
            }
            _ => plain.push_str(piece),
        }
    }
    parts.into_iter().chain([plain.into()]).collect()
}

fn ends_word(letter: char) -> bool {
    !is_in_word(letter) && !"=_".contains(letter)
}
