//! The screen *Set homework*: the items, the controls that add more, and the ways to hand the homework out.

mod adding;
mod items;
mod rubric;
mod texts;

use flotilla_app::Msg;
use flotilla_app::composer::{Composer, ComposerMsg, HomeworkUse};
use flotilla_course::draft::ReadyWorksheet;
use flotilla_simulator::scenario::{Error, MAX_CAPTION_CHARS};
pub(crate) use texts::ComposerTexts;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::browser::files::choose_files;
use crate::ui::browser::{AppHandle, safari};
use crate::ui::places::learn::LessonTexts;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::CLUSTER;
use crate::ui::widgets::manual::{self, ManualTopic};
use crate::ui::workbench::editor::texts::EditorTexts;
use crate::ui::workbench::editor::{code_field, problem_list};

/// The id of the button that takes the focus from a removed item.
const UNDO: &str = "homework-undo";

/// One rendering of the screen.
struct ComposerView<'a> {
    app: &'a AppHandle,
    composer: &'a Composer,
    texts: ComposerTexts,
}

pub(in crate::ui::places) fn screen(app: &AppHandle) -> Html {
    let state = app.state();
    let view = ComposerView {
        app,
        composer: state.composer(),
        texts: ComposerTexts::new(state.lang()),
    };
    if view.composer.awaited.is_some() {
        let loading = LessonTexts::new(state.lang()).loading();
        return html! { <main key="composer" class="place" id={CLUSTER} tabindex="-1"><p role="status">{ loading }</p></main> };
    }
    match view.composer.edited {
        Some(place) => view.editor(place),
        None => view.overview(),
    }
}

impl ComposerView<'_> {
    fn press(&self, msg: impl Fn() -> ComposerMsg + 'static) -> Callback<MouseEvent> {
        self.app.on(move |_| Msg::Composer(msg()))
    }

    /// The callback of a field or a text area.
    fn on_type(&self, msg: impl Fn(String) -> ComposerMsg + 'static) -> Callback<InputEvent> {
        self.app.on(move |event: InputEvent| {
            let field: Element = event.target_unchecked_into();
            let value = js_sys::Reflect::get(&field, &"value".into()).unwrap_or_default();
            Msg::Composer(msg(value.as_string().unwrap_or_default()))
        })
    }

    fn use_button(&self, class: &'static str, name: &str, purpose: HomeworkUse) -> Html {
        button(class, name, self.app.on(move |_| Msg::UseHomework(purpose)))
    }

    fn errors(&self, item: Option<usize>) -> Vec<Error> {
        self.composer
            .mistakes
            .iter()
            .filter(|mistake| mistake.item == item)
            .map(|mistake| mistake.error.clone())
            .collect()
    }

    fn overview(&self) -> Html {
        let Self {
            composer, texts, ..
        } = *self;

        let mut problems = Vec::from_iter(composer.refusal.clone());
        problems.extend(self.errors(None).into_iter().map(|error| error.message));
        if composer
            .mistakes
            .iter()
            .any(|mistake| mistake.item.is_some())
        {
            problems.push(texts.has_mistakes().to_owned());
        }

        html! {
            <main key="composer" class="place composer" id={CLUSTER} tabindex="-1" aria-label={texts.title()}>
                <header class="row-lines apart">
                    <h2>{ texts.title() }</h2>
                    <div class="buttons">
                        <button type="button" class="quiet" id={UNDO} aria-disabled={(!composer.can_undo()).then_some("true")}
                            onclick={self.press(|| ComposerMsg::Undo)}>{ texts.undo() }</button>
                        { button("quiet", texts.open(), Callback::from(|_| choose_files())) }
                        { button("quiet", texts.start_anew(), self.press(|| ComposerMsg::StartAnew)) }
                    </div>
                </header>
                <div class="draft stack-top">
                    { self.own_version() }
                    <label class="field">
                        <span>{ texts.homework_title() }</span>
                        <input value={composer.draft.title.clone()} maxlength={MAX_CAPTION_CHARS.to_string()}
                            oninput={self.on_type(ComposerMsg::Title)} />
                    </label>
                    { self.items() }
                    { self.shelf() }
                </div>
                { self.adding() }
                <footer class="stack-dense">
                    <div class="problem" role="alert">for problem in problems { <p>{ problem }</p> }</div>
                    <div class="buttons">
                        { self.use_button("", texts.try_it(), HomeworkUse::Try) }
                        { self.use_button("", texts.save(), HomeworkUse::Save) }
                        { self.use_button("primary", texts.copy_link(), HomeworkUse::CopyLink) }
                        { self.use_button("", texts.grade(), HomeworkUse::Grade) }
                        { manual::link(ManualTopic::Homework, texts.lang()) }
                    </div>
                    if ReadyWorksheet::is_public(&composer.draft.id) { <p><span class="warning">{ "⚠ " }{ texts.is_public() }</span></p> }
                    <p><strong>{ texts.warning() }</strong></p>
                    <p class="hint">{ texts.keep_file() }</p>
                    if safari::expires_storage() { <p class="hint">{ texts.safari_deletes() }</p> }
                </footer>
            </main>
        }
    }

    /// The text of one item takes the whole screen.
    fn editor(&self, place: usize) -> Html {
        let texts = self.texts;
        let lang = texts.lang();
        let errors = self.errors(Some(place));
        let text = self.composer.draft.items[place].text();

        let close = self.press(|| ComposerMsg::Edit(None));
        let app = self.app.clone();
        let onkeydown = move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.prevent_default();
                app.send(Msg::Escape);
            }
        };

        html! {
            <main key="item" class="place editor item-editor column-fills" id={CLUSTER} tabindex="-1" {onkeydown}>
                <header><h2>{ texts.edit(place + 1) }</h2><p>{ texts.editor_is() }</p></header>
                { code_field(text, &errors, None, self.on_type(ComposerMsg::Type), lang) }
                <div role="status">
                    if errors.is_empty() {
                        <p class="verdict">{ EditorTexts::new(lang).is_right() }</p>
                    } else {
                        { problem_list(&errors, lang) }
                    }
                </div>
                <div class="buttons">
                    { button("primary", texts.done(), close) }
                    { self.use_button("", texts.try_it(), HomeworkUse::Try) }
                    { manual::link(ManualTopic::Tasks, lang) }
                </div>
            </main>
        }
    }
}
