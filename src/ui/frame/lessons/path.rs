//! Draws *Exam on Monday*, the path of ten lessons: in the list of lessons, and as a button in the header.

use yew::prelude::*;

use super::command::Command;
use super::contents::{Listing, press};
use super::progress::Progress;
use super::texts::LessonTexts;
use crate::scenario::lesson::{PATH, Part};
use crate::ui::widgets::text::Lang;

/// Opens the path's next lesson. It is gone when the path is done, and while `open`, the id of a lesson, is that one.
pub(super) fn button(
    progress: &Progress,
    open: Option<&str>,
    on_command: &Callback<Command>,
    lang: Lang,
) -> Html {
    let texts = LessonTexts::new(lang);
    let Some(next) = progress
        .next_in(Part::Path)
        .filter(|&next| Some(next) != open)
    else {
        return Html::default();
    };
    let done = progress.done_in(Part::Path);
    let count = format!("{done}/{}", PATH.len());
    let name = format!("{} {count}: {}", texts.path(), texts.next_lesson());
    html! {
        <button type="button" class="quiet to-path" title={name.clone()} aria-label={name}
            onclick={press(on_command, Command::Follow(Part::Path, next))}>
            <span class="path-name">{ texts.path() }{ " " }</span>
            { count }{ " ›" }
        </button>
    }
}

pub(super) fn section(listing: &Listing<'_>) -> Html {
    let (texts, progress) = (LessonTexts::new(listing.lang), listing.progress);
    let (next, done) = (progress.next_in(Part::Path), progress.done_in(Part::Path));
    let row = |(lesson, &(id, minutes)): (_, &(&str, u32))| {
        html! {
            <li aria-current={(next == Some(id)).then_some("step")}>
                { listing.row(Part::Path, lesson, Some(texts.minutes(minutes))) }
            </li>
        }
    };
    let go_on = next.map(|next| {
        let title = listing.title(next);
        let name = if progress.is_empty() {
            texts.begin(title)
        } else {
            texts.go_on(title)
        };
        let onclick = press(listing.on_command, Command::Follow(Part::Path, next));
        html! { <button type="button" class="primary" {onclick}>{ name }</button> }
    });
    html! {
        <section class="path" aria-label={texts.path()}>
            <h3>{ texts.path() }</h3>
            <p>{ texts.path_is(PATH.iter().map(|(_, minutes)| minutes).sum()) }</p>
            <label>
                <progress value={done.to_string()} max={PATH.len().to_string()} />
                { texts.lessons_done(done, PATH.len()) }
            </label>
            <div class="buttons">
                { for go_on }
                <button type="button" class={if next.is_some() { "quiet" } else { "primary" }}
                    onclick={press(listing.on_command, Command::Recap(Some(Part::Path)))}>{ texts.recap() }</button>
            </div>
            <ol>{ for Part::Path.lessons().into_iter().zip(&PATH).map(row) }</ol>
        </section>
    }
}
