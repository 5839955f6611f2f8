//! The list of all lessons, with the reader's progress, and the way to a single question.

use std::sync::Arc;

use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::command::Command;
use super::progress::{Progress, key};
use super::shelf;
use super::texts::LessonTexts;
use crate::scenario::Scenario;
use crate::scenario::lesson::{Card, Lesson, Names, Phrase, Task};
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::download;
use crate::ui::widgets::text::{Lang, use_lang};

/// The name of the file with the reader's progress.
const FILE: &str = "flotilla-progress.txt";

/// The buttons of the header.
pub(super) fn buttons(
    due: usize,
    has_card: bool,
    on_command: &Callback<Command>,
    lang: Lang,
) -> Html {
    let texts = LessonTexts::new(lang);
    let press = |command: Command| on_command.reform(move |_: MouseEvent| command.clone());
    html! {
        <>
            if has_card {
                <button type="button" class="quiet to-card" aria-label={texts.back_to_card()} onclick={press(Command::Lab(false))}>
                    <span class="if-wide">{ texts.back_to_card() }</span>
                    <span class="if-narrow">{ "‹ " }{ texts.lesson() }</span>
                </button>
            }
            <button type="button" class="quiet" onclick={press(Command::Contents(true))}
                title={(due > 0).then(|| texts.due(due))}>
                { texts.lessons() }
                if due > 0 { <span class="due">{ due }</span> }
            </button>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct ContentsProps {
    pub(super) progress: Progress,
    /// Number of questions that return today.
    pub(super) due: usize,
    pub(super) on_command: Callback<Command>,
}

/// The list, over the page.
#[component]
pub(super) fn Contents(props: &ContentsProps) -> Html {
    let lang = use_lang();
    let texts = LessonTexts::new(lang);
    let fetched = use_lessons_of_shelf();
    let lessons: Vec<_> = fetched.iter().flatten().flatten().cloned().collect();
    let lacks = match fetched.iter().any(Option::is_none) {
        true => Some(texts.loading()),
        false => (lessons.len() < fetched.len()).then(|| texts.not_all()),
    };
    let wanted = use_state_eq(String::new);
    let oninput = {
        let wanted = wanted.setter();
        move |event: InputEvent| {
            let input: HtmlInputElement = event.target_unchecked_into();
            wanted.set(input.value().to_lowercase());
        }
    };
    let repeat = props.on_command.reform(|_: MouseEvent| Command::Repeat);
    html! {
        <Dialog title={texts.lessons()} class="help contents" on_close={props.on_command.reform(|()| Command::Contents(false))}>
            <div class="contents-top">
                <input type="search" placeholder={texts.find()} aria-label={texts.find()} {oninput} />
                if props.due > 0 {
                    <button type="button" class="primary" onclick={repeat}>{ texts.repeat() }{ " " }
                        <span class="due">{ props.due }</span></button>
                }
            </div>
            <div class="help-page" tabindex="0" role="group" aria-label={texts.lessons()}>
                if wanted.is_empty() {
                    { chapters(props, &lessons, lang) }
                } else {
                    { found(props, &lessons, &wanted, lacks.is_none(), lang) }
                }
                { for lacks.map(|lacks| html! { <p role="status">{ lacks }</p> }) }
            </div>
            <Keeping progress={props.progress.clone()} on_command={props.on_command.clone()} />
        </Dialog>
    }
}

/// The lessons of the shelf, each once it has been fetched.
#[hook]
fn use_lessons_of_shelf() -> Vec<Option<Result<Arc<Scenario>, String>>> {
    let lessons = use_mut_ref(|| vec![None; shelf::ids().count()]);
    let update = use_force_update();
    use_effect_with((), {
        let lessons = lessons.clone();
        move |()| {
            for (place, id) in shelf::ids().enumerate() {
                let (lessons, update) = (lessons.clone(), update.clone());
                spawn_local(async move {
                    let lesson = shelf::lesson(id).await;
                    lessons.borrow_mut()[place] = Some(lesson);
                    update.force_update();
                });
            }
        }
    });
    lessons.borrow().clone()
}

/// Chapter by chapter.
fn chapters(props: &ContentsProps, lessons: &[Arc<Scenario>], lang: Lang) -> Html {
    let texts = LessonTexts::new(lang);
    let lessons: Vec<_> = lessons
        .iter()
        .flat_map(|scenario| &scenario.lesson)
        .collect();
    let chapters = lessons.chunk_by(|one, other| one.chapter == other.chapter);
    let lesson = |lesson: &Arc<Lesson>| {
        let known = |card: &&Card| props.progress.of(&key(&lesson.id, &card.id)) == Some(true);
        let (known, count) = (
            lesson.cards.iter().filter(known).count(),
            lesson.cards.len(),
        );
        let id = lesson.id.clone();
        let onclick =
            (props.on_command).reform(move |_: MouseEvent| Command::Open(id.clone(), None));
        html! {
            <li>
                <button type="button" class="quiet" {onclick}>
                    <span>{ lesson.title.get(lang) }</span>
                    <span class="card-place">
                        if known == count { { "✓ " } }
                        { texts.place(known, count) }
                    </span>
                </button>
            </li>
        }
    };
    html! {
        <ol class="chapters">
            { for chapters.map(|lessons| html! {
                <li>
                    <h3>{ lessons[0].chapter.get(lang) }</h3>
                    <ul>{ for lessons.iter().map(|of| lesson(of)) }</ul>
                </li>
            }) }
        </ol>
    }
}

/// The questions with all of the words. `is_whole`: there are no more lessons than these.
fn found(
    props: &ContentsProps,
    lessons: &[Arc<Scenario>],
    wanted: &str,
    is_whole: bool,
    lang: Lang,
) -> Html {
    let texts = LessonTexts::new(lang);
    let lessons = lessons.iter().flat_map(|scenario| &scenario.lesson);
    let cards = lessons.flat_map(|lesson| lesson.cards.iter().map(move |card| (lesson, card)));
    let said = |phrase: &Phrase| {
        let text = phrase.get(lang).to_owned();
        let roles = [texts.the_leader(), texts.a_follower()];
        Names::WORDS
            .iter()
            .zip(roles)
            .fold(text, |text, (word, role)| text.replace(word, role))
    };
    let questions = cards.filter_map(|(lesson, card)| {
        let ask = match &card.task {
            Task::Look(_) => return None,
            Task::Predict { ask, .. } | Task::Do { ask, .. } => said(ask),
        };
        let (title, about) = (lesson.title.get(lang), shelf::about(&lesson.id));
        let all = format!(
            "{title} {about} {} {ask} {}",
            said(&card.text),
            said(&card.why)
        );
        let all = all.to_lowercase();
        let fits = wanted.split_whitespace().all(|word| all.contains(word));
        fits.then_some((lesson, card, ask))
    });
    let rows: Vec<_> = questions
        .map(|(lesson, card, ask)| {
            let known = match props.progress.of(&key(&lesson.id, &card.id)) {
                Some(true) => texts.known(),
                Some(false) => texts.missed(),
                None => "",
            };
            let (id, name) = (lesson.id.clone(), card.id.clone());
            let onclick = (props.on_command)
                .reform(move |_: MouseEvent| Command::Open(id.clone(), Some(name.clone())));
            html! {
                <li>
                    <button type="button" class="quiet" {onclick}>
                        <span>{ ask }</span>
                        <span class="card-place">{ lesson.title.get(lang) }{ " " }{ known }</span>
                    </button>
                </li>
            }
        })
        .collect();
    match rows.is_empty() && is_whole {
        true => html! { <p role="status">{ texts.nothing_found() }</p> },
        false => html! { <ul class="chapters">{ for rows }</ul> },
    }
}

#[derive(Properties, PartialEq)]
struct KeepingProps {
    progress: Progress,
    on_command: Callback<Command>,
}

/// Buttons that save, import and delete the progress.
#[component]
fn Keeping(props: &KeepingProps) -> Html {
    let texts = LessonTexts::new(use_lang());
    let (is_sure, is_wrong) = (use_state_eq(|| false), use_state_eq(|| false));
    let input = use_node_ref();
    let save = {
        let progress = props.progress.clone();
        move |_: MouseEvent| download::text(FILE, &progress.write())
    };
    let pick = {
        let input = input.clone();
        move |_: MouseEvent| {
            if let Some(input) = input.cast::<HtmlInputElement>() {
                input.click();
            }
        }
    };
    let onchange = {
        let (on_command, is_wrong) = (props.on_command.clone(), is_wrong.setter());
        move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let file = input.files().and_then(|files| files.get(0));
            // So that the same file can be opened again.
            input.set_value("");
            let (on_command, is_wrong) = (on_command.clone(), is_wrong.clone());
            spawn_local(async move {
                let Some(file) = file else { return };
                let text = wasm_bindgen_futures::JsFuture::from(file.text()).await;
                let text = text.ok().and_then(|text| text.as_string());
                let progress = text.and_then(|text| Progress::read(&text));
                is_wrong.set(progress.is_none());
                if let Some(progress) = progress {
                    on_command.emit(Command::AddProgress(progress));
                }
            });
        }
    };
    let forget = {
        let (on_command, sure) = (props.on_command.clone(), is_sure.clone());
        move |_: MouseEvent| {
            if *sure {
                on_command.emit(Command::ForgetProgress);
            }
            sure.set(!*sure);
        }
    };
    html! {
        <footer class="buttons">
            <p>{ texts.progress() }</p>
            if !props.progress.is_empty() {
                <button type="button" class="quiet" onclick={save}>{ texts.save() }</button>
            }
            <button type="button" class="quiet" onclick={pick}>{ texts.read() }</button>
            if !props.progress.is_empty() {
                <button type="button" class="quiet" onclick={forget}>
                    { if *is_sure { texts.really() } else { texts.forget() } }
                </button>
            }
            <input ref={input} type="file" hidden=true {onchange} />
            <p role="status" class="problem">if *is_wrong { { texts.not_read() } }</p>
        </footer>
    }
}
