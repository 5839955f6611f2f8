//! The sentence above the cluster, and what stands beside it. The session chooses the sentence.

mod follow_up;
mod tour_invitation;

use flotilla_app::session::act::Act;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::{SentencePiece, sentence_pieces};
use flotilla_text::i18n::{between_sentences, width_in_letters};
use follow_up::follow_up_letters;
pub(super) use follow_up::{follow_up_of_headline, follow_up_under_logs};
use tour_invitation::invitation_letters;
pub(crate) use tour_invitation::{invites, tour_button};
use yew::prelude::*;

use super::actions::ActionTexts;
use super::context::RunContext;
use super::recorded;
use crate::ui::views::stage::headline;

/// The frame of a chip takes the room of so many letters.
const CHIP_LETTERS: usize = 2;

/// The headline's first sentence, for the title of the browser's tab.
pub(crate) fn title(context: &RunContext) -> String {
    let words = context.session.known_headline(context.lang);
    let words = words.unwrap_or_else(|| context.view.narration.sentence.say(context.lang));
    let words = context.session.names().in_sentence(&words, context.lang);
    first_sentence(&words).to_owned()
}

/// The last event that matters. A press goes to its moment.
pub(crate) fn line(context: &RunContext) -> Html {
    if context.arrangement.cut.is_some() {
        return html! { <p class="narration" role="status">{ ActionTexts::new(context.lang).where_to_cut() }</p> };
    }
    if let Some(belief) = context.session.known_headline(context.lang) {
        let style = format!("--letters: {}", width_in_letters(&belief));
        return html! { <p class="narration" role="status" {style}>{ belief }</p> };
    }
    if let Some(finding) = recorded::verdict(context).and_then(|verdict| verdict.headline()) {
        return finding;
    }

    let narration = &context.view.narration;
    let class = classes!(
        "narration",
        narration.sentence.is_violation().then_some("bad")
    );
    let act = match narration.event {
        0 => Act::Seek(narration.at),
        event => Act::SeekEvent(event),
    };

    let sentence = plain_headline(context).map_or_else(
        || headline(narration, &context.view.logs, context.lang),
        Html::from,
    );
    let waits = headline_ending(context);
    let letters =
        headline_letters(context) + invitation_letters(context) + follow_up_letters(context);

    if context.session.is_challenge() {
        // Its moment may lie between two stops.
        return html! { <p {class} role="status">{ sentence }</p> };
    }

    let words = html! {
        <>
            { sentence }
            if let Some(waits) = waits { { between_sentences(context.lang) }<span class="waits">{ waits }</span> }
        </>
    };
    // While the run plays, a screen reader gets fewer headlines than the eye.
    let announcement = announcement(context);
    let live = announcement.is_some().then_some("off");
    html! {
        <>
            <p {class} role="status" aria-live={live} style={format!("--letters: {letters}")}>
                if context.is_phone_at_start() {
                    { words }
                } else {
                    <button type="button" title={context.texts().narration()} onclick={context.on_act.reform(move |_| act.clone())}>{ words }</button>
                }
            </p>
            <p class="announcement visually-hidden" aria-live="polite">{ announcement }</p>
        </>
    }
}

fn announcement(context: &RunContext) -> Option<String> {
    let narration = context.view.announcement.as_ref()?;
    let lang = context.lang;
    Some(match context.view.opening {
        Some(opening) => opening.promise(lang).to_owned(),
        None => context
            .session
            .names()
            .in_sentence(&narration.say(lang), lang),
    })
}

/// The words that stand in place of the narration, and have no chips.
fn plain_headline(context: &RunContext) -> Option<String> {
    let names = context.session.names();
    let renamed = || names.in_sentence(&context.view.narration.say(context.lang), context.lang);
    let opening = context.view.opening;
    let promise = opening.map(|opening| opening.promise(context.lang).to_owned());
    promise.or_else(|| (names != ServerNames::Ids).then(renamed))
}

/// The grey words after the headline. A phone has no room for those of the opening.
fn headline_ending(context: &RunContext) -> Option<String> {
    if context.view.narration.needs_timeout {
        return Some(context.texts().needs_timeout().to_owned());
    }
    let opening = context.view.opening.filter(|_| !context.has_phone_frame());
    opening.map(|opening| opening.ending(context.lang))
}

/// The length of the headline, from which the style sheet takes the size of its type.
fn headline_letters(context: &RunContext) -> usize {
    let ending = headline_ending(context).map_or(0, |ending| width_in_letters(&ending) * 2 / 3);
    if let Some(plain) = plain_headline(context) {
        return width_in_letters(&plain) + ending;
    }

    // The type of a chip gets no smaller with that of a phone's headline.
    let frame = CHIP_LETTERS * usize::from(context.has_phone_frame());
    let view = &context.view;
    let words = view.narration.say(context.lang);
    let pieces = sentence_pieces(&words, &view.narration, &view.logs, context.lang);
    let letters = pieces.iter().map(|piece| match piece {
        SentencePiece::Words(words) => width_in_letters(words),
        SentencePiece::Entry(entry) => width_in_letters(entry.command) + frame,
    });
    letters.sum::<usize>() + ending
}

/// Without its full stop.
fn first_sentence(words: &str) -> &str {
    let end = [". ", "。"]
        .iter()
        .filter_map(|stop| words.find(stop))
        .min();
    words[..end.unwrap_or(words.len())].trim_end_matches('.')
}
