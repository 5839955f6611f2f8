//! The recap of the path or a chapter: six sentences with pictures, on one screen and on one sheet of paper.

use std::rc::Rc;
use std::sync::Arc;

use yew::platform::spawn_local;
use yew::prelude::*;

use super::command::Command;
use super::contents::press;
use super::progress::Progress;
use super::shelf;
use super::texts::LessonTexts;
use crate::scenario::lesson::{Lesson, Part, Phrase, Placeholders, Point, deal, open};
use crate::ui::session::view::Scene;
use crate::ui::views::stage::{StillPicture, StillSubject};
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::shared::Shared;
use crate::ui::widgets::text::{Lang, use_lang};

/// A point of the recap with its picture.
struct Tile {
    lesson: Arc<Lesson>,
    card: String,
    sentence: Phrase,
    names: Placeholders,
    scene: Rc<Scene>,
    is_missed: bool,
}

impl Tile {
    /// Runs the point's lesson with the seed that the reader had. `None` if the lesson has no such card any more.
    async fn load(point: Point, is_missed: bool) -> Result<Option<Self>, String> {
        let written = shelf::lesson(&point.lesson).await?;
        let tile = || {
            let seed = shelf::last_seed(written.lesson.as_ref()?);
            let scenario = Arc::new(deal(&written, seed));
            let lesson = scenario.lesson.clone()?;
            let card = lesson.cards.iter().find(|card| card.id == point.card)?;
            let sentence = if point.sentence.is_empty() {
                &card.why
            } else {
                &point.sentence
            };
            Some(Self {
                sentence: sentence.clone(),
                names: open(&scenario, seed, card).ok()?.names,
                scene: Rc::new(Scene::still(&point.moment.run(&scenario, seed, card)?)),
                card: card.id.clone(),
                is_missed,
                lesson,
            })
        };
        Ok(tile())
    }

    fn view(&self, on_command: &Callback<Command>, lang: Lang) -> Html {
        let texts = LessonTexts::new(lang);
        let open = Command::Open(self.lesson.id.clone(), Some(self.card.clone()));
        html! {
            <li class={classes!(self.is_missed.then_some("missed"))}>
                <StillPicture of={StillSubject::Scene(Shared::new(&self.scene))} />
                <p>
                    if self.is_missed { <strong>{ texts.you_missed() }{ " " }</strong> }
                    { self.sentence.say(lang, &self.names) }
                </p>
                <button type="button" class="link" onclick={press(on_command, open)}>{ self.lesson.title.get(lang) }</button>
            </li>
        }
    }
}

async fn tiles(part: Part, progress: Progress) -> Result<Vec<Tile>, String> {
    let missed: Vec<_> = progress
        .missed()
        .filter_map(|key| key.split_once('/'))
        .collect();
    let mut tiles = Vec::new();
    for (point, is_missed) in shelf::recaps().await?.points(part, &missed) {
        tiles.extend(Tile::load(point, is_missed).await?);
    }
    Ok(tiles)
}

#[derive(Properties, PartialEq)]
pub(super) struct RecapProps {
    pub(super) part: Part,
    pub(super) progress: Progress,
    pub(super) on_command: Callback<Command>,
}

#[component]
pub(super) fn Recap(props: &RecapProps) -> Html {
    let (lang, on_command) = (use_lang(), &props.on_command);
    let texts = LessonTexts::new(lang);
    let loaded = use_state(|| None);
    let (set, progress) = (loaded.setter(), props.progress.clone());
    use_effect_with(props.part, move |&part| {
        spawn_local(async move { set.set(Some(tiles(part, progress).await)) });
    });
    let first = loaded.iter().flatten().flatten().next();
    let (name, next) = match props.part {
        Part::Path => (texts.path(), None),
        Part::Chapter(index) => (
            first.map_or("", |tile| tile.lesson.chapter.get(lang)),
            Some(Part::Chapter(index + 1)),
        ),
    };
    let next = next.and_then(|part| Some(Command::Follow(part, part.lessons().first()?.id)));
    let print = |_| _ = web_sys::window().map(|window| window.print());
    html! {
        <Dialog title={texts.recap()} class="recap" on_close={on_command.reform(|()| Command::Recap(None))}>
            <h3>{ name }</h3>
            <p class="hint">{ texts.recap_is() }</p>
            { match &*loaded {
                None => html! { <p role="status">{ texts.loading() }</p> },
                Some(Err(why)) => html! { <p role="alert">{ texts.not_all() }{ " " }{ why }</p> },
                Some(Ok(tiles)) => html! { <ol>{ for tiles.iter().map(|tile| tile.view(on_command, lang)) }</ol> },
            } }
            <footer class="buttons">
                if let Some(next) = next {
                    <button type="button" class="primary" onclick={press(on_command, next)}>{ texts.next_chapter() }</button>
                }
                <button type="button" disabled={first.is_none()} onclick={print}>{ texts.print() }</button>
                <button type="button" onclick={press(on_command, Command::Contents(true))}>{ texts.finish() }</button>
            </footer>
        </Dialog>
    }
}
