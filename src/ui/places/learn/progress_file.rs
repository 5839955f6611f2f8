//! The buttons that export, import and delete the reader's progress, and the dialog that asks before deleting.

use flotilla_app::Msg;
use flotilla_app::learn::{FileRefusal, Learn, LearnMsg, ProgressNews, UncountedWork, WorkTally};
use flotilla_text::i18n::{Lang, catalogue};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::frame::FrameTexts;
use super::press;
use crate::ui::browser::{AppHandle, safari};
use crate::ui::widgets::button::button;
use crate::ui::widgets::checkbox::checkbox;
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::{CLUSTER, focus_new};

/// The id of the field that opens a file with progress.
const PROGRESS_INPUT: &str = "progress-file";

catalogue! {
    ProgressTexts {
        progress: "Your progress is stored only in this browser.";
        safari_deletes: "Safari can delete it after seven days without a visit. Export it to keep a copy.";
        save: "Export progress";
        read: "Import progress";
        forget: "Delete progress";
        exported: "The file has:";
        left_out: "It leaves out homework that somebody else has done here. If that is yours, open it first, and export again.";
        imported: "The import has added or updated:";
        nothing_new: "The file adds nothing to your work here.";
        second_answers(count: usize):
            "The file and this browser had different answers to one item. The earlier answer counts, or this browser’s if the order is unknown."
            | "The file and this browser had different answers to {count} items. The earlier answers count, or this browser’s if the order is unknown." for count;
        other_exercises(name: &str, count: usize):
            "You began the exercises under two names. Those made for “{name}” stay, so your work on one other exercise does not count."
            | "You began the exercises under two names. Those made for “{name}” stay, so your work on {count} other exercises does not count." for count;
        deleted: "Your progress is deleted.";
        cards(count: usize): "one question, task or challenge" | "{count} questions, tasks and challenges" for count;
        places(count: usize): "your place in one lesson or chapter" | "your place in {count} lessons and chapters" for count;
        levels: "your levels in the exercises";
        worksheet(title: &str): "your practice with the worksheet “{title}”";
        homework(title: &str): "your homework “{title}”";
        unreadable: "The browser could not read this file.";
        empty: "This file is empty. Choose one that “Export progress” saved.";
        not_read: "This is not a progress file. Choose one that “Export progress” saved.";
        unknown_lessons: "This file names no lesson that this browser knows. Choose one that “Export progress” saved, or open its lessons first.";
        damaged: "This progress file is damaged or incomplete. Export it again.";
        newer: "A newer version of Flotilla has saved this file. Reload the page, or open the site that saved it.";
        really: "Delete your progress?";
        deletes: "You cannot undo this. It deletes from this browser:";
        shared(host: &str): "All Flotilla sites at {host} share your progress, so this deletes it in each of them.";
        with_homework: "Also delete my homework:";
        delete: "Delete" as "progress";
    }
}

pub(super) fn progress_buttons(app: &AppHandle, learn: &Learn, lang: Lang) -> Html {
    let texts = ProgressTexts::new(lang);
    let pick = Callback::from(|_| {
        if let Some(input) = dom::document().and_then(|page| page.get_element_by_id(PROGRESS_INPUT))
        {
            input.unchecked_ref::<HtmlElement>().click();
        }
    });
    let importer = app.clone();
    let onchange = move |event: Event| import(&importer, &event.target_unchecked_into());
    let has_work = !learn.stored.is_empty();

    html! {
        <footer class="buttons">
            if learn.frame.is_some() {
                <p>{ FrameTexts::new(lang).not_stored() }</p>
            } else {
                <p>{ texts.progress() }</p>
                if safari::expires_storage() { <p>{ texts.safari_deletes() }</p> }
            }
            if has_work { { button("quiet", texts.save(), press(app, || LearnMsg::ExportProgress)) } }
            { button("quiet", texts.read(), pick) }
            if has_work { { button("quiet", texts.forget(), press(app, || LearnMsg::AskToDelete)) } }
            <input id={PROGRESS_INPUT} type="file" hidden=true {onchange} />
            <div role="status" class="progress-news">{ for learn.news.as_ref().map(|news| tell(news, &learn.stored, texts)) }</div>
        </footer>
    }
}

fn tell(news: &ProgressNews, stored: &WorkTally, texts: ProgressTexts) -> Html {
    match news {
        ProgressNews::Exported { has_left_out } => html! {
            <><p>{ texts.exported() }</p>{ work_list(stored, texts) }if *has_left_out { <p>{ texts.left_out() }</p> }</>
        },
        ProgressNews::Imported(added, uncounted) => html! {
            <>
                if added.is_empty() {
                    <p>{ texts.nothing_new() }</p>
                } else {
                    <p>{ texts.imported() }</p>{ work_list(added, texts) }
                }
                { uncounted_work(uncounted, texts) }
            </>
        },
        ProgressNews::Deleted => html! { <p>{ texts.deleted() }</p> },
        ProgressNews::Refused(why) => {
            let why = match why {
                FileRefusal::Unreadable => texts.unreadable(),
                FileRefusal::Empty => texts.empty(),
                FileRefusal::NoProgress => texts.not_read(),
                FileRefusal::UnknownLessons => texts.unknown_lessons(),
                FileRefusal::Damaged => texts.damaged(),
                FileRefusal::Newer => texts.newer(),
            };
            html! { <p class="problem">{ why }</p> }
        }
    }
}

fn uncounted_work(work: &UncountedWork, texts: ProgressTexts) -> Html {
    html! {
        <>
            if work.second_answers > 0 { <p>{ texts.second_answers(work.second_answers) }</p> }
            for (name, count) in &work.other_exercises { <p>{ texts.other_exercises(name, *count) }</p> }
        </>
    }
}

fn work_list(work: &WorkTally, texts: ProgressTexts) -> Html {
    html! {
        <ul class="work-list">
            if work.cards > 0 { <li>{ texts.cards(work.cards) }</li> }
            if work.places > 0 { <li>{ texts.places(work.places) }</li> }
            if work.has_levels { <li>{ texts.levels() }</li> }
            for title in &work.worksheets { <li>{ texts.worksheet(title) }</li> }
            for title in &work.homework { <li>{ texts.homework(title) }</li> }
        </ul>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct DeleteDialogProps {
    pub(crate) app: AppHandle,
    pub(crate) on_close: Callback<()>,
}

#[component]
pub(crate) fn DeleteDialog(DeleteDialogProps { app, on_close }: &DeleteDialogProps) -> Html {
    let chosen = use_state(|| false);
    let state = app.state();
    let texts = ProgressTexts::new(state.lang());
    let mut progress = state.learn().stored.clone();
    let homework = std::mem::take(&mut progress.homework);

    let host = web_sys::window().and_then(|window| window.location().host().ok());

    let with_homework = *chosen;
    let on_switch = Callback::from(move |is_on| chosen.set(is_on));
    let delete = press(app, move || {
        // The button that has opened the dialog disappears.
        focus_new(CLUSTER.to_owned());
        LearnMsg::DeleteProgress { with_homework }
    });

    html! {
        <Dialog title={texts.really()} class="question-dialog" {on_close}>
            <p>{ texts.deletes() }</p>
            { work_list(&progress, texts) }
            if !homework.is_empty() {
                { checkbox(texts.with_homework(), with_homework, &on_switch) }
                <ul class="work-list">for title in &homework { <li>{ title }</li> }</ul>
            }
            if let Some(host) = host { <p class="hint">{ texts.shared(&host) }</p> }
            <div class="buttons">
                { button("", texts.save(), press(app, || LearnMsg::ExportProgress)) }
                { button("primary", texts.delete(), delete) }
            </div>
        </Dialog>
    }
}

fn import(app: &AppHandle, input: &HtmlInputElement) {
    let Some(file) = input.files().and_then(|files| files.get(0)) else {
        return;
    };
    // So that the same file can be opened again.
    input.set_value("");
    app.send_later(async move {
        let text = JsFuture::from(file.text()).await.ok();
        Msg::Learn(LearnMsg::ImportProgress(
            text.and_then(|text| text.as_string()),
        ))
    });
}
