//! The lectures, runs and homework that others have replaced: a row for each, and the dialog that asks before deleting.

use flotilla_app::session::view::shortened;
use flotilla_app::storage::ShelvedText;
use flotilla_app::{EarlierTalk, Msg};
use flotilla_simulator::scenario::LIVE_TITLE;
use flotilla_text::i18n::{Lang, catalogue};
use yew::prelude::*;

use crate::ui::browser::AppHandle;
use crate::ui::widgets::button::{button, named_button};
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::hooks::{CLUSTER, focus_first_new, focus_from};
use crate::ui::widgets::popover::Dropdown;

/// The id of the shown list, or of the button that opens it. It takes the focus from a row that disappears.
pub(super) const EARLIER_WORK: &str = "earlier-work";

catalogue! {
    EarlierTexts {
        title: "Earlier work";
        untitled: "Untitled" as "lecture";
        lecture(title: &str, runs: usize): "{title}: a lecture with one run" | "{title}: a lecture with {runs} runs" for runs;
        run(title: &str, stops: usize): "{title}: a run with one stop" | "{title}: a run with {stops} stops" for stops;
        delete: "Delete";
        delete_named(name: &str): "Delete “{name}”";
        really: "Delete this earlier work?";
        deletes: "You cannot undo this. It deletes from this browser:";
        cancel: "Cancel";
    }
}

/// A button that opens the list of earlier lectures and presentations.
pub(super) fn earlier_talks(app: &AppHandle, lang: Lang) -> Html {
    let texts = EarlierTexts::new(lang);
    let app = app.clone();
    let panel = move |()| {
        let talks = app.state().earlier_talks();
        html! {
            <div class="shelf stack-dense" role="group" aria-label={texts.title()}>
                { for talks.into_iter().map(|talk| talk_row(&app, talk, texts)) }
            </div>
        }
    };
    html! { <Dropdown id={EARLIER_WORK} {panel}>{ texts.title() }<span aria-hidden="true">{ "▾" }</span></Dropdown> }
}

fn talk_row(app: &AppHandle, talk: EarlierTalk, texts: EarlierTexts) -> Html {
    const TITLE_MAX: usize = 40;
    let named = |title: &str| match title {
        "" | LIVE_TITLE => texts.untitled().to_owned(),
        title => shortened(title, TITLE_MAX),
    };
    let (name, text) = match &talk {
        EarlierTalk::Lecture(lecture, text) => {
            let name = texts.lecture(&named(&lecture.title), lecture.runs.len());
            (name, text.clone())
        }
        EarlierTalk::Run(run, text) => {
            let name = texts.run(&named(&run.title()), run.stops().len());
            (name, text.clone())
        }
    };

    let open = app.on(move |_| Msg::OpenEarlierTalk(Box::new(talk.clone())));
    earlier_row(app, button("", &name, open), name, text, texts.lang())
}

/// The button that opens some work, and one that deletes it.
pub(super) fn earlier_row(
    app: &AppHandle,
    open: Html,
    name: String,
    text: ShelvedText,
    lang: Lang,
) -> Html {
    let texts = EarlierTexts::new(lang);
    let label = texts.delete_named(&name);
    let ask = app.on(move |_| {
        // The dialog closes a popover, and could not return the focus to this row.
        focus_from("[popover]", &[EARLIER_WORK]);
        Msg::AskToDeleteEarlier(name.clone(), text.clone())
    });
    html! { <div class="with-button">{ open }{ named_button(label, texts.delete(), ask) }</div> }
}

pub(crate) fn delete_earlier_dialog(app: &AppHandle, on_close: Callback<()>) -> Html {
    let state = app.state();
    let texts = EarlierTexts::new(state.lang());
    let cancel = on_close.reform(|_| ());
    let delete = app.on(|_| {
        focus_first_new(vec![EARLIER_WORK.to_owned(), CLUSTER.to_owned()]);
        Msg::DeleteEarlier
    });

    html! {
        <Dialog title={texts.really()} class="question-dialog" {on_close}>
            <p>{ texts.deletes() }</p>
            <ul class="work-list"><li>{ state.work_to_delete().unwrap_or_default() }</li></ul>
            <div class="buttons">
                { button("", texts.cancel(), cancel) }
                { button("primary", texts.delete(), delete) }
            </div>
        </Dialog>
    }
}
