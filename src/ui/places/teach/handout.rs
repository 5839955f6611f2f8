//! A lecture on a few pages: its texts with their pictures, its diagrams, and its answered questions.

use flotilla_app::route::Route;
use flotilla_app::slides::SlideShow;
use flotilla_course::OutlineContent;
use flotilla_text::i18n::{Lang, catalogue};
use yew::prelude::*;

use super::slide_parts::{PictureUse, illustration, paragraphs};
use crate::ui::browser::AppHandle;
use crate::ui::widgets::button::link;
use crate::ui::widgets::hooks::CLUSTER;
use crate::ui::workbench::pictures::printing;

catalogue! {
    pub(super) HandoutTexts {
        loading: "The chapter is loading…";
        offer: "Handout to print";
        print: "Print or save as PDF";
        only_runs: "You have chosen only runs, and a handout leaves them out.";
        to_slides: "Slides";
    }
}

pub(in crate::ui::places) fn handout(app: &AppHandle) -> Html {
    let state = app.state();
    let Some(show) = state.slides() else {
        return Html::default();
    };
    let lang = state.lang();
    let texts = HandoutTexts::new(lang);

    html! {
        <main key="handout" class="place handout" id={CLUSTER} tabindex="-1">
            if let Some(choice) = &show.choice && show.has_arrived() {
                <div class="buttons">
                    <button type="button" class="primary" onclick={|_| printing::open_dialog()}>{ texts.print() }</button>
                    { link("button", texts.to_slides(), &Route::Slides(choice.clone(), String::new())) }
                </div>
                if show.handout().is_empty() { <p>{ texts.only_runs() }</p> }
                { sections(show, PictureUse::Handout, lang) }
            } else {
                <p role="status">{ texts.loading() }</p>
            }
        </main>
    }
}

/// The hidden handout that a lecture prints in place of its slide.
pub(in crate::ui::places) fn handout_behind_slides(app: &AppHandle) -> Html {
    let state = app.state();
    let Some(show) = state.slides().filter(|show| show.choice.is_some()) else {
        return Html::default();
    };
    let lang = state.lang();
    html! { <div class="handout is-behind">{ sections(show, PictureUse::HiddenHandout, lang) }</div> }
}

fn sections(show: &SlideShow, used_on: PictureUse, lang: Lang) -> Html {
    let slides = show.handout();
    let sections = slides.chunk_by(|one, next| one.item.heading == next.item.heading);
    html! {
        for section in sections {
            <section>
                for (index, slide) in section.iter().enumerate() {
                    <div class="handout-item">
                        if index == 0 { <h2>{ show.heading(slide, lang) }</h2> }
                        <div class="handout-row">
                            <div>{ words(&slide.item.content, show, lang) }</div>
                            { slide.item.content.picture().map(|picture| illustration(picture, used_on, show, lang)) }
                        </div>
                    </div>
                }
            </section>
        }
    }
}

/// A reader has no lecturer to explain a moment, and so gets its caption.
fn words(content: &OutlineContent, show: &SlideShow, lang: Lang) -> Html {
    let moment = content
        .picture()
        .and_then(|picture| show.moment_of(picture));
    match content {
        OutlineContent::Text { title, lines, .. } => html! {
            <>
                <h3>{ title.get(lang) }</h3>
                { paragraphs(lines, lang) }
                if let Some(moment) = moment { <p class="handout-caption" aria-hidden="true">{ moment.caption(lang) }</p> }
            </>
        },
        OutlineContent::Diagram { caption, .. } => html! { <p>{ caption.get(lang) }</p> },
        OutlineContent::Figure(_) => Html::default(),
    }
}
