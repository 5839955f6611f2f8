//! *Learn*: the path, all lessons, the search, a recap, and the open card.

mod argument;
mod bar;
mod be_the_server;
mod card;
mod challenge;
mod chips;
mod contents;
mod experiment;
mod frame;
mod header;
mod homework;
mod layout;
mod lesson_list;
mod picture;
mod progress_file;
mod recap;
mod report;
mod search;
mod texts;

pub(super) use bar::foot_bar;
pub(crate) use be_the_server::RoundTexts;
pub(super) use be_the_server::be_the_server;
pub(crate) use card::{WORDS, press_answer};
pub(crate) use challenge::{ChallengeTexts, challenge_map, reach_dialog};
pub(super) use contents::contents;
pub(super) use experiment::{
    ExperimentTexts, FigureSize, MomentFigure, beside_lab, experiment, step_list, written_answer,
};
use flotilla_app::Msg;
use flotilla_app::learn::LearnMsg;
use flotilla_app::route::CardRoute;
use flotilla_simulator::scenario::lesson::Task;
pub(crate) use frame::frame_warning;
pub(super) use frame::way_out;
pub(crate) use header::{FORWARD, due_count, from_lab, position, to_composer};
pub(crate) use homework::hand_in_dialog;
pub(super) use homework::{name_form, outcome, worth};
pub(super) use lesson_list::all_lessons;
pub(crate) use progress_file::DeleteDialog;
pub(super) use recap::recap;
pub(super) use report::report;
pub(super) use search::search;
pub(crate) use search::{SEARCH_FIELD, SearchTexts};
pub(super) use texts::LessonTexts;
use yew::prelude::*;

use crate::ui::browser::AppHandle;
use crate::ui::workbench::Workbench;

/// A callback that sends this message to *Learn*.
fn press(app: &AppHandle, msg: impl Fn() -> LearnMsg + 'static) -> Callback<MouseEvent> {
    app.on(move |_| Msg::Learn(msg()))
}

/// A callback that opens a lesson at its first unseen card.
fn open_lesson(app: &AppHandle, id: &'static str) -> Callback<MouseEvent> {
    press(app, move || LearnMsg::Open(CardRoute::of_course(id, "")))
}

/// The open card with its run.
pub(super) fn card(bench: &Workbench) -> Html {
    let state = bench.app.state();
    let rows = match state.learn().shown_card() {
        Some(reading) if let Task::Puzzle(puzzle) = &reading.card().task => {
            return argument::puzzle_card(bench, reading, puzzle);
        }
        Some(reading) if reading.card().is_challenge => challenge::rows(bench, reading),
        Some(reading) => card::rows(bench, reading),
        None => card::stand_in(bench),
    };
    layout::screen(bench, rows)
}
