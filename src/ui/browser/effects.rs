//! Carries out the app's effects.

use flotilla_app::effect::{FocusTarget, PageEffect, SiteFile};
use flotilla_app::job::JobKind;
use flotilla_app::{Msg, StoryMsg};
use gloo_timers::future::TimeoutFuture;
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;

use super::{AppHandle, address, export, files, language};
use crate::ui::widgets::hooks::{
    ANSWER, EDITOR_TEXT, EXERCISE_RESULT, RULE_VERDICT, draft_item, focus_new, why_button_id,
};
use crate::ui::widgets::link_field::LINK_FIELD;
use crate::ui::widgets::{clipboard, dom, download, fetch, manual};

pub(super) fn carry_out(effect: PageEffect, app: &AppHandle) {
    match effect {
        PageEffect::Draw => super::draw(),
        PageEffect::Focus(target) => move_focus(target),
        PageEffect::ShowAddress {
            address,
            is_new_page,
        } => address::show(&address, is_new_page),
        PageEffect::OpenChapter(name) => {
            // Leaving fires `beforeunload` at once, and its listener needs the state.
            let lang = app.state().lang();
            manual::open_chapter(name, lang);
        }

        PageEffect::Fetch(file) => {
            app.send_later(async move { Msg::Fetched(file, site_file(file).await) });
        }
        PageEffect::StartTimer(timer) => app.send_later(async move {
            TimeoutFuture::new(timer.millis()).await;
            Msg::Timer(timer)
        }),

        PageEffect::CopyLink { address, purpose } => {
            let app = app.clone();
            let link = address::url(&address);
            clipboard::copy(&link.clone(), move |is_on_clipboard| {
                app.send(Msg::Copied {
                    link,
                    purpose,
                    is_on_clipboard,
                })
            });
        }
        PageEffect::CopyStory(text) => {
            let app = app.clone();
            clipboard::copy(&text.clone(), move |is_on_clipboard| {
                app.send(Msg::Story(StoryMsg::Copied {
                    text,
                    is_on_clipboard,
                }))
            });
        }
        PageEffect::Download { name, bytes } => {
            if let Some(file) = files::blob(&bytes) {
                // This fails only if the browser forbids downloads, and then the browser tells the user.
                let _ = download::save(&name, &file);
            }
        }
        PageEffect::Export {
            job,
            run,
            until,
            format,
        } => app.send_later(async move {
            export::save(&job, *run, until, format).await;
            Msg::EndJob(JobKind::Export)
        }),
    }
}

fn move_focus(target: FocusTarget) {
    match target {
        FocusTarget::Tab(tab) => focus_new(format!("tab-{tab}")),
        FocusTarget::Answer => focus_new(ANSWER.to_owned()),
        FocusTarget::WhyButton(button) => focus_new(why_button_id(button)),
        FocusTarget::Editor => focus_new(EDITOR_TEXT.to_owned()),
        FocusTarget::EditorLine(line) => select_line(line),
        FocusTarget::DraftItem(place) => focus_new(draft_item(place)),
        FocusTarget::RuleVerdict => focus_new(RULE_VERDICT.to_owned()),
        FocusTarget::LinkField => focus_new(LINK_FIELD.to_owned()),
        FocusTarget::ExerciseResult => focus_new(EXERCISE_RESULT.to_owned()),
    }
}

/// A file of the course waits for the course's translations.
async fn site_file(file: SiteFile) -> Result<String, String> {
    if file != SiteFile::ExampleLog {
        language::load_course().await;
    }
    fetch::text(&file.path()).await
}

/// Selects a line of the editor and scrolls to it.
pub(crate) fn select_line(line: u32) {
    /// The height of a line in pixels, as in the style sheet.
    const LINE: u32 = 20;
    /// The selected line becomes this row of the visible ones, counted from 1.
    const SHOWN_ROW: u32 = 4;

    let Some(area) = dom::document().and_then(|page| page.get_element_by_id(EDITOR_TEXT)) else {
        return;
    };
    let area: HtmlTextAreaElement = area.unchecked_into();

    let text = area.value();
    let mut lengths = text
        .split('\n')
        .map(|line| line.encode_utf16().count() as u32);
    let start = lengths
        .by_ref()
        .take((line as usize).saturating_sub(1))
        .map(|length| length + 1)
        .sum();

    // Focusing a mounted field cannot fail.
    let _ = area.focus();
    let _ = area.set_selection_range(start, start + lengths.next().unwrap_or(0));
    area.set_scroll_top((line.saturating_sub(SHOWN_ROW) * LINE) as i32);
}
