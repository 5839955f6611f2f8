//! Draws the results of a search: lessons by their keywords and titles, and single questions by their texts.

use yew::prelude::*;

use super::command::Command;
use super::contents::{Listing, press};
use super::progress::key;
use super::shelf;
use super::texts::LessonTexts;
use crate::scenario::lesson::{Card, Keywords, Lesson, Phrase, Placeholders, Query, Task};
use crate::ui::widgets::text::Lang;

/// `is_whole`: no lesson is still loading or missing.
pub(super) fn results(
    listing: &Listing<'_>,
    keywords: &Keywords,
    query: &Query,
    is_whole: bool,
) -> Html {
    let (lang, texts) = (listing.lang, LessonTexts::new(listing.lang));
    let found = listing.lessons.iter().filter_map(|lesson| {
        let rank = keywords.rank(lesson, query, lang);
        let (title, about) = (lesson.title.get(lang), shelf::about(&lesson.id));
        let questions = lesson.cards.iter().filter_map(|card| {
            let (Task::Predict { ask, .. } | Task::Do { ask, .. }) = &card.task else {
                return None;
            };
            let [ask, text, why] = [ask, &card.text, &card.why].map(|it| with_roles(it, lang));
            let fits =
                rank.is_some() || query.is_in(&format!("{title} {about} {text} {ask} {why}"));
            fits.then(|| question(listing, lesson, card, ask))
        });
        let questions: Vec<_> = questions.collect();
        (!questions.is_empty()).then_some((rank.unwrap_or(usize::MAX), lesson, questions))
    });
    let mut found: Vec<_> = found.collect();
    crate::sorted::sort_by_key(&mut found, |(rank, ..)| *rank);
    let count = match found.len() {
        0 if is_whole => texts.nothing_found().to_owned(),
        count => texts.lessons_found(count),
    };
    html! {
        <>
            <p role="status">{ count }{ " " }{ for keywords.word_for(query, lang).map(|word| texts.called(word)) }</p>
            <ul class="found">
                { for found.into_iter().map(|(_, lesson, questions)| html! {
                    <li>
                        <button type="button" class="quiet" onclick={press(listing.on_command, Command::Open(lesson.id.clone(), None))}>
                            <strong>{ lesson.title.get(lang) }</strong>
                            <span class="card-place">{ lesson.chapter.get(lang) }</span>
                        </button>
                        <ul>{ for questions }</ul>
                    </li>
                }) }
            </ul>
        </>
    }
}

fn question(listing: &Listing<'_>, lesson: &Lesson, card: &Card, ask: String) -> Html {
    let texts = LessonTexts::new(listing.lang);
    let status = listing.progress.of(&key(&lesson.id, &card.id));
    let status = status.map(|is_done| {
        if is_done {
            texts.is_done()
        } else {
            texts.missed()
        }
    });
    let open = Command::Open(lesson.id.clone(), Some(card.id.clone()));
    html! {
        <li>
            <button type="button" class="quiet" onclick={press(listing.on_command, open)}>
                <span>{ ask }</span><span class="card-place">{ for status }</span>
            </button>
        </li>
    }
}

/// Outside a run, `{leader}` and `{follower}` have no names.
fn with_roles(phrase: &Phrase, lang: Lang) -> String {
    let texts = LessonTexts::new(lang);
    let roles = Placeholders::WORDS
        .iter()
        .zip([texts.the_leader(), texts.a_follower()]);
    roles.fold(phrase.get(lang).to_owned(), |text, (word, role)| {
        text.replace(word, role)
    })
}
