//! The screens of the six places.

mod exam;
pub(crate) mod learn;
mod rules;
pub(crate) mod teach;
mod what_if;
mod your_raft;

use std::rc::Rc;

pub(crate) use exam::proof_button_id;
use flotilla_app::screen::{Screen, Turning};
pub(crate) use rules::NEXT_STEP;
pub(crate) use what_if::WhatIfTexts;
use yew::prelude::*;

use crate::ui::workbench::{Workbench, headline};

/// Everything below the header.
pub(crate) fn screen(bench: &Rc<Workbench>) -> Html {
    let app = &bench.app;
    let main = match bench.screen {
        Screen::Card if app.state().learn().leads_out_of_frame() => learn::way_out(app),
        Screen::Card if bench.is_experiment => return learn::experiment(bench),
        Screen::Card if app.state().learn().shows_report() => return learn::report(app),
        Screen::Submission if app.state().grading().watched.has_notes() => {
            return teach::grading::notes_beside_run(bench);
        }
        Screen::Lab | Screen::Report | Screen::Submission => bench.main(None),
        Screen::WhatIf => what_if::screen(bench).unwrap_or_default(),
        Screen::Contents => learn::contents(app),
        Screen::AllLessons => learn::all_lessons(app),
        Screen::Challenges => learn::challenge_map(app),
        Screen::BeTheServer => return learn::be_the_server(bench),
        Screen::Search => learn::search(app),
        Screen::Recap(series) => learn::recap(app, series),
        Screen::Card if app.state().learn().shows_exercise() => exam::homework_exercise(bench),
        Screen::Card => learn::card(bench),
        Screen::Rules => rules::screen(app),
        Screen::Demonstration => rules::demonstration(bench).unwrap_or_default(),
        Screen::Question | Screen::Exercise => exam::screen(bench),
        Screen::Proof => html! { <>{ exam::proof_bar(bench) }{ bench.main(None) }</> },
        Screen::YourRaft => {
            html! { <your_raft::LogEntrance app={app.clone()} report={app.state().log_name()} /> }
        }
        Screen::Teach => teach::overview(app),
        Screen::Prepare => bench.main(Some(teach::prepare_tab(&bench.context))),
        Screen::Present => teach::presentation(bench),
        Screen::Slides => teach::slides(bench),
        Screen::Handout => teach::handout(app),
        Screen::SlideChooser => teach::slide_chooser(app),
        Screen::Composer => teach::composer::screen(app),
        Screen::Grading => teach::grading::screen(app),
    };

    html! {
        <>
            { main }
            if bench.is_presented() { { teach::leave_button(bench) } }
            { foot_bar(bench) }
            if bench.screen == Screen::Slides { { teach::handout_behind_slides(app) } }
        </>
    }
}

fn foot_bar(bench: &Rc<Workbench>) -> Html {
    let turning = bench.app.state().offer().turning;
    match turning {
        Turning::Events | Turning::Stops => bench.playback.bar(),
        Turning::Cards => learn::foot_bar(bench),
        Turning::Slides => teach::slide_bar(bench).unwrap_or_default(),
        Turning::None | Turning::Demonstration | Turning::Questions => Html::default(),
    }
}

/// The title of the browser's tab, without the product's name.
pub(crate) fn title(bench: &Workbench) -> String {
    let state = bench.app.state();
    let lang = bench.lang;
    match (bench.screen, &state.learn().reading) {
        (Screen::Card, Some(reading)) => reading.lesson.title.get(lang).to_owned(),
        (Screen::Question | Screen::Exercise, _) => exam::title(bench.screen, lang).to_owned(),
        (Screen::Demonstration, _) => state.rules().title(lang),
        (Screen::AllLessons, _) => learn::LessonTexts::new(lang).finish().to_owned(),
        (Screen::Challenges, _) => learn::ChallengeTexts::new(lang).title().to_owned(),
        (Screen::BeTheServer, _) => learn::RoundTexts::new(lang).title().to_owned(),
        (Screen::WhatIf, _) => WhatIfTexts::new(lang).title().to_owned(),
        (Screen::Search, _) => learn::SearchTexts::new(lang).title().to_owned(),
        (Screen::Recap(_), _) => learn::LessonTexts::new(lang).recap().to_owned(),
        (Screen::Composer, _) => teach::composer::ComposerTexts::new(lang).title().to_owned(),
        (Screen::SlideChooser, _) => teach::ChooserTexts::new(lang).title().to_owned(),
        (Screen::Grading, _) => teach::grading::GradingTexts::new(lang).title().to_owned(),
        (Screen::Slides | Screen::Handout, _)
            if let Some(show) = state.slides()
                && let Some(slide) = show.shown() =>
        {
            show.heading(slide, lang).to_owned()
        }
        _ if state.shown_session().is_some() => headline::title(bench),
        (screen, _) => bench.texts().place(screen.place()).to_owned(),
    }
}
