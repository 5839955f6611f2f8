//! The list of lessons: the path, the chapters with the reader's progress, and the search.

use std::sync::Arc;

use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::command::Command;
use super::progress::Progress;
use super::texts::LessonTexts;
use super::{path, search, shelf};
use crate::scenario::Scenario;
use crate::scenario::lesson::{COURSE, CourseLesson, Keywords, Lesson, Part, Query};
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::download;
use crate::ui::widgets::text::{Lang, use_lang};

/// The name of the file with the reader's progress.
const FILE: &str = "flotilla-progress.txt";

pub(super) fn press(on_command: &Callback<Command>, command: Command) -> Callback<MouseEvent> {
    on_command.reform(move |_| command.clone())
}

/// The buttons of the header.
pub(super) fn buttons(
    due: usize,
    has_card: bool,
    on_command: &Callback<Command>,
    lang: Lang,
) -> Html {
    let texts = LessonTexts::new(lang);
    html! {
        <>
            if has_card {
                <button type="button" class="quiet to-card" aria-label={texts.back_to_card()} onclick={press(on_command, Command::Lab(false))}>
                    <span class="if-wide">{ texts.back_to_card() }</span>
                    <span class="if-narrow">{ "‹ " }{ texts.lesson() }</span>
                </button>
            }
            <button type="button" class="quiet" onclick={press(on_command, Command::Contents(true))}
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
    let scenarios = fetched.iter().flatten().flatten();
    let lessons: Vec<_> = scenarios.filter_map(|it| it.lesson.as_deref()).collect();
    let keywords = use_state(Keywords::default);
    let set_keywords = keywords.setter();
    // Without them, the search still finds titles and texts.
    use_effect_with((), |()| {
        spawn_local(async move { set_keywords.set(shelf::keywords().await.unwrap_or_default()) })
    });
    let lacks = match fetched.iter().any(Option::is_none) {
        true => Some(texts.loading()),
        false => (lessons.len() < fetched.len()).then(|| texts.not_all()),
    };
    let wanted = use_state_eq(String::new);
    let oninput = {
        let wanted = wanted.setter();
        move |event: InputEvent| {
            let input: HtmlInputElement = event.target_unchecked_into();
            wanted.set(input.value());
        }
    };
    let (repeat, query) = (
        press(&props.on_command, Command::Repeat),
        Query::new(&wanted),
    );
    let listing = Listing {
        lessons,
        progress: &props.progress,
        on_command: &props.on_command,
        lang,
    };
    html! {
        <Dialog title={texts.lessons()} class="contents" on_close={props.on_command.reform(|()| Command::Contents(false))}>
            <div class="contents-top">
                <input type="search" placeholder={texts.find_examples()} aria-label={texts.find()} {oninput} />
                if props.due > 0 {
                    <button type="button" class="primary" onclick={repeat}>{ texts.repeat() }{ " " }
                        <span class="due">{ props.due }</span></button>
                }
            </div>
            <div class={classes!("help-page", query.is_some().then_some("is-searching"))} tabindex="0" role="group"
                aria-label={texts.lessons()}>
                { path::section(&listing) }
                <div>
                    { for lacks.map(|lacks| html! { <p role="status">{ lacks }</p> }) }
                    if let Some(query) = &query {
                        { search::results(&listing, &keywords, query, lacks.is_none()) }
                    } else {
                        <p class="marks-key">{ format!("✓ {} · ★ {}", texts.is_done(), texts.first_try()) }</p>
                        <ol class="chapters">{ for (0..COURSE.len()).map(|index| listing.chapter(index)) }</ol>
                    }
                </div>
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

/// The inputs of each part of the list.
pub(super) struct Listing<'a> {
    /// The lessons that have arrived.
    pub(super) lessons: Vec<&'a Lesson>,
    pub(super) progress: &'a Progress,
    pub(super) on_command: &'a Callback<Command>,
    pub(super) lang: Lang,
}

impl Listing<'_> {
    fn lesson(&self, id: &str) -> Option<&Lesson> {
        self.lessons.iter().copied().find(|lesson| lesson.id == id)
    }

    pub(super) fn title(&self, id: &str) -> &str {
        self.lesson(id)
            .map_or("…", |lesson| lesson.title.get(self.lang))
    }

    /// The button of a lesson. It shows `note` until the reader has begun.
    pub(super) fn row(
        &self,
        part: Part,
        lesson: &'static CourseLesson,
        note: Option<String>,
    ) -> Html {
        let (texts, all) = (LessonTexts::new(self.lang), lesson.cards);
        let (mark, note) = match self.progress.tally(lesson) {
            (0, _) => (None, note),
            (_, known) if known == all => (Some(("★", texts.first_try())), None),
            (done, known) if done == all => (
                Some(("✓", texts.is_done())),
                Some(format!("★ {}", texts.place(known, all))),
            ),
            (done, _) => (None, Some(texts.lessons_done(done, all))),
        };
        html! {
            <button type="button" class="quiet" onclick={press(self.on_command, Command::Follow(part, lesson.id))}>
                <span class="lesson-mark" aria-hidden="true">{ for mark.map(|(sign, _)| sign) }</span>
                <span>{ self.title(lesson.id) }</span>
                <span class="visually-hidden">{ for mark.map(|(_, meaning)| meaning) }</span>
                <span class="card-place">{ for note }</span>
            </button>
        }
    }

    /// Empty until one of its lessons has arrived.
    fn chapter(&self, index: usize) -> Html {
        let (texts, part, lessons) = (
            LessonTexts::new(self.lang),
            Part::Chapter(index),
            COURSE[index],
        );
        let Some(first) = lessons.iter().find_map(|lesson| self.lesson(lesson.id)) else {
            return Html::default();
        };
        let name = first.chapter.get(self.lang);
        html! {
            <li>
                <h3>{ name }<span class="card-place">{ texts.lessons_done(self.progress.done_in(part), lessons.len()) }</span></h3>
                <ul>
                    { for lessons.iter().map(|lesson| html! { <li>{ self.row(part, lesson, None) }</li> }) }
                    <li>
                        <button type="button" class="quiet to-recap" aria-label={format!("{}: {name}", texts.recap())}
                            onclick={press(self.on_command, Command::Recap(Some(part)))}>
                            <span class="lesson-mark" />{ texts.recap() }
                        </button>
                    </li>
                </ul>
            </li>
        }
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
