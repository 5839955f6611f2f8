//! The lessons in the header: the place of the card, and the ways to the lessons, the lab and the card.

use yew::prelude::*;

use super::shelf;
use super::state::Lessons;
use super::texts::LessonTexts;
use crate::scenario::lesson::{PATH, Part};
use crate::ui::widgets::button::button;
use crate::ui::widgets::text::Lang;

impl Lessons {
    /// The lesson's title, and a dot for each of its cards.
    pub(crate) fn position(&self, lang: Lang) -> Html {
        let Some(card) = self.reading().filter(|_| self.state().pending.is_none()) else {
            return Html::default();
        };
        let count = card.lesson.cards.len();
        let dot =
            |place| html! { <i class={classes!((place <= card.place).then_some("reached"))}></i> };
        html! {
            <p class="lesson-position">
                <strong>{ card.lesson.title.get(lang) }</strong>
                <span class="dots" aria-hidden="true">{ for (0..count).map(dot) }</span>
                <span class="card-place">{ LessonTexts::new(lang).place(card.place + 1, count) }</span>
            </p>
        }
    }

    pub(crate) fn buttons(&self, lang: Lang) -> Html {
        let (texts, state, is_open) = (LessonTexts::new(lang), self.state(), self.is_open());
        let card = state.reading.as_ref();
        let open = card.map(|card| &*card.lesson.id);
        // Within the path, the card's own button leads on. Homework is no place for the path either.
        let is_guided =
            is_open && open.is_none_or(|id| Part::Path.has(id) || shelf::find(id).is_none());
        let (done, next) = state.progress.in_part(Part::Path);
        let to_path = next.filter(|&next| !is_guided && Some(next) != open).map(|next| {
            let count = format!("{done}/{}", PATH.len());
            let name = format!("{} {count}: {}", texts.path(), texts.next_lesson());
            html! {
                <button type="button" class="quiet to-path" title={name.clone()} aria-label={name}
                    onclick={self.press(move |lessons| lessons.follow(Part::Path, next))}>
                    <span class="path-name">{ texts.path() }{ " " }</span>{ count }{ " ›" }
                </button>
            }
        });
        // Before the very first answer, the lab has a fresh cluster. Later it continues the card's run.
        let (class, name, to_lab): (_, _, fn(&Self)) = match card {
            None => ("", texts.play(), Self::open_lab),
            Some(card) if (open, card.place, card.until) == (Some(shelf::first_id()), 0, None) => {
                ("", texts.play(), Self::play_freely)
            }
            Some(_) => ("quiet", texts.lab(), Self::open_lab),
        };
        let due = state.progress.due().count();
        html! {
            <>
                { for to_path }
                if card.is_some() && !is_open {
                    <button type="button" class="quiet to-card" aria-label={texts.back_to_card()} onclick={self.press(Self::return_to_card)}>
                        <span class="if-wide">{ texts.back_to_card() }</span>
                        <span class="if-narrow">{ "‹ " }{ texts.lesson() }</span>
                    </button>
                }
                <button type="button" class="quiet" title={(due > 0).then(|| texts.due(due))} onclick={self.press(Self::show_contents)}>
                    { texts.lessons() }
                    if due > 0 { <span class="due">{ due }</span> }
                </button>
                if is_open { { button(class, name, self.press(to_lab)) } }
            </>
        }
    }
}
