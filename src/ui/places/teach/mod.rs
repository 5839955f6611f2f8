//! *Teach*: present a run, prepare a lecture, set and grade homework, and get a site of one's own.

pub(crate) mod composer;
mod earlier;
mod forecast;
pub(crate) mod grading;
mod handout;
mod lecture;
mod offer;
mod offline;
mod pictures;
mod prepare;
mod present;
mod quiz;
mod slide_chooser;
mod slide_parts;
mod slides;

pub(crate) use earlier::delete_earlier_dialog;
use earlier::earlier_talks;
use flotilla_app::Msg;
use flotilla_app::learn::{Cover, LearnMsg};
use flotilla_app::route::Route;
use flotilla_app::slides::{HOUR_TITLE, LeftSlide, SlideChoice, lecture_minutes};
use flotilla_course::draft::{ItemField, ReadyWorksheet};
use flotilla_course::{CHAPTERS, FigureMoment};
use flotilla_text::i18n::catalogue;
pub(crate) use forecast::{ForecastDialog, ForecastTexts};
use handout::HandoutTexts;
pub(super) use handout::{handout, handout_behind_slides};
pub(crate) use offer::offer_to_add;
use offline::OfflineStatus;
pub(super) use prepare::prepare_tab;
pub(crate) use present::{fill_screen, use_audience};
pub(super) use present::{leave_button, presentation};
pub(super) use slide_chooser::{ChooserTexts, slide_chooser};
pub(super) use slides::{slide_bar, slides};
use yew::prelude::*;

use crate::ui::browser::AppHandle;
use crate::ui::browser::files::choose_files;
use crate::ui::texts::PresentationTexts;
use crate::ui::views::stage::CoverImage;
use crate::ui::widgets::button::{button, link};
use crate::ui::widgets::hooks::CLUSTER;
use crate::ui::widgets::manual::{self, ManualTopic};

/// A moment of Figure 8.
const HOUR_COVER: &str = "old-entry";

catalogue! {
    TeachTexts {
        title: "Teach with Flotilla";
        promise: "Everything here works in the browser. You and your students need no accounts.";
        present: "Present a run";
        present_is: "Show the run of the lab on a projector, in type that the last row can read. You can crash a server whenever somebody asks.";
        present_tour: "Present “Raft in five minutes”";
        present_chapter(title: &str): "Present “{title}”";
        hour_is: "The core of both lectures: elections, replication, repair, Figure 8 and clients, with six questions for the class.";
        lecture_is(number: usize, minutes: usize): "Lecture {number}, about {minutes} minutes. It has slides, live runs and questions for the class.";
        continue_at(number: usize): "Continue at slide {number}";
        prepare: "Prepare a lecture";
        prepare_is: "Choose the moments at which a run pauses, and write a caption for each. A lecture joins several runs, and you step through it with a remote.";
        go_on: "Continue preparing";
        take_lab: "Start with the lab's run";
        open_lecture: "Open a lecture…";
        worksheets: "Hand out a worksheet";
        worksheets_are: "Students experiment, predict and explain for about 30 minutes. You can edit every item. The model answers are public: students can open them here, too.";
        homework: "Set homework";
        homework_is: "Put homework together from tasks and questions of the course, exercises on logs, and tasks of your own. Students work in the page, and hand in a link.";
        compose: "Put homework together";
        grade: "Grade homework";
        grade_is: "Drop the links or files that your students handed in, and get a table of grades. Nothing leaves your browser.";
        start_grading: "Start grading";
        host: "Get a site of your own";
        host_is: "Flotilla is a folder of files. Put it on any web space, and you decide when its version changes.";
    }
}

pub(super) fn overview(app: &AppHandle) -> Html {
    let state = app.state();
    let lang = state.lang();
    let texts = TeachTexts::new(lang);
    let talk = state.talk_session();
    let has_talk = talk.has_acted() || !talk.lecture_view().runs.is_empty();

    let present = app.on(|_| {
        fill_screen();
        Msg::Present
    });
    let present_tour = app.on(|_| {
        fill_screen();
        Msg::Learn(LearnMsg::PresentTour)
    });
    let left = state.left_slide();
    let lecture = |choice: SlideChoice, cover, title: &'static str, about: &str| {
        let picture = html! { if let Some(moment) = FigureMoment::find(cover) { <CoverImage of={Cover::Figure(moment)} /> } };
        let class = if choice == SlideChoice::Hour && !has_talk {
            "primary"
        } else {
            ""
        };
        tile(
            picture,
            title,
            about,
            vec![
                html! {
                    <button type="button" {class} aria-label={texts.present_chapter(title)} onclick={present_slides(app, &choice)}>
                        { PresentationTexts::new(lang).present() }
                    </button>
                },
                continuation(app, left.as_ref(), &choice, texts).unwrap_or_default(),
                link(
                    "button",
                    HandoutTexts::new(lang).offer(),
                    &Route::Handout(choice.clone()),
                ),
                link(
                    "button",
                    ChooserTexts::new(lang).title(),
                    &Route::SlideChooser(choice),
                ),
            ],
        )
    };
    let hour = lecture(
        SlideChoice::Hour,
        HOUR_COVER,
        HOUR_TITLE.get(lang),
        texts.hour_is(),
    );
    let chapters = (1..).zip(CHAPTERS).map(|(number, chapter)| {
        let about = texts.lecture_is(number, lecture_minutes(chapter.slides));
        lecture(
            SlideChoice::Chapter(chapter.name),
            chapter.cover,
            chapter.title.get(lang),
            &about,
        )
    });
    let worksheets = ReadyWorksheet::ALL.map(|worksheet| {
        let open = app.on(move |_| Msg::OpenWorksheet(worksheet));
        button("", worksheet.title.get(lang), open)
    });

    html! {
        <main key="teach" class="place teach" id={CLUSTER} tabindex="-1">
            <header>
                <h2>{ texts.title() }</h2>
                <p>{ texts.promise() }</p>
            </header>
            { hour }
            { for chapters }
            { tile(pictures::worksheet(), texts.worksheets(), texts.worksheets_are(), worksheets.into()) }
            { tile(pictures::homework(), texts.homework(), texts.homework_is(), vec![
                link("button", texts.compose(), &Route::Composer),
                manual::link(ManualTopic::Homework, lang),
            ]) }
            { tile(pictures::grades(), texts.grade(), texts.grade_is(), vec![link("button", texts.start_grading(), &Route::Grading)]) }
            { tile(pictures::run(), texts.present(), texts.present_is(), vec![
                button("", PresentationTexts::new(lang).full_screen(), present),
                button("", texts.present_tour(), present_tour),
                manual::link(ManualTopic::Lecture, lang),
            ]) }
            { tile(pictures::lecture(), texts.prepare(), texts.prepare_is(), vec![
                html! { if has_talk { { link("button primary", texts.go_on(), &Route::Prepare) } } },
                button("", texts.take_lab(), app.on(|_| Msg::Prepare)),
                button("", texts.open_lecture(), Callback::from(|_| choose_files())),
                html! { if state.has_earlier_talks() { { earlier_talks(app, lang) } } },
            ]) }
            { tile(pictures::site(), texts.host(), texts.host_is(), vec![manual::link(ManualTopic::Hosting, lang)]) }
            <footer><OfflineStatus {lang} /></footer>
        </main>
    }
}

/// The button that returns to the slide at which this lecture was left. One's own choice of slides has it beside the hour.
fn continuation(
    app: &AppHandle,
    left: Option<&LeftSlide>,
    choice: &SlideChoice,
    texts: TeachTexts,
) -> Option<Html> {
    let left = left.filter(|left| match left.choice {
        SlideChoice::Ticked(_) => *choice == SlideChoice::Hour,
        SlideChoice::Hour | SlideChoice::Chapter(_) => left.choice == *choice,
    })?;
    let route = Route::Slides(left.choice.clone(), left.slide.clone());
    Some(button(
        "",
        &texts.continue_at(left.number),
        on_whole_screen(app, route),
    ))
}

fn present_slides(app: &AppHandle, choice: &SlideChoice) -> Callback<MouseEvent> {
    on_whole_screen(app, Route::Slides(choice.clone(), String::new()))
}

fn on_whole_screen(app: &AppHandle, route: Route) -> Callback<MouseEvent> {
    app.on(move |_| {
        fill_screen();
        Msg::Go(route.clone())
    })
}

fn tile(picture: Html, title: &'static str, about: &str, buttons: Vec<Html>) -> Html {
    html! {
        <section class="tile column" aria-label={title}>
            <div class="cover" aria-hidden="true">{ picture }</div>
            <h3>{ title }</h3>
            <p>{ about }</p>
            <div class="buttons">{ for buttons }</div>
        </section>
    }
}

fn field_text(fields: &[(ItemField, String)], wanted: ItemField) -> Option<String> {
    let (_, text) = fields.iter().find(|(field, _)| *field == wanted)?;
    Some(text.clone())
}
