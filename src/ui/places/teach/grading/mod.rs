//! The screen *Grade homework*: the assignment, the places to drop and paste, the progress, and the grades.

mod answers;
mod mark_fields;
mod markbook;
mod notes;
mod saving;
mod table;
mod texts;
mod verdict;

use answers::QuestionAnswers;
use flotilla_app::Msg;
use flotilla_app::by_address::ByAddress;
use flotilla_app::grading::{FileRole, Grades, Grading, GradingMsg};
use flotilla_app::job::JobKind;
use flotilla_course::draft::{HomeworkOrigin, MatchingHomework};
use flotilla_grading::{FileRemark, doubt_about_dates, has_work};
use flotilla_text::i18n::list;
pub(in crate::ui::places) use notes::notes_beside_run;
use table::GradeTable;
pub(crate) use table::row_id;
pub(crate) use texts::GradingTexts;
pub(crate) use verdict::{BACK, verdict_note};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use crate::ui::browser::AppHandle;
use crate::ui::browser::files::{choose_files, open_chosen, pasted_text};
use crate::ui::texts::RunTexts;
use crate::ui::widgets::button::{button, named_button};
use crate::ui::widgets::hooks::{CLUSTER, focus};
use crate::ui::widgets::manual::{self, ManualTopic};
use crate::ui::widgets::text::Decimal;

/// The id of the button that chooses files. It is always there, so it takes the focus from a button that disappears.
const CHOOSE: &str = "choose-work";
/// More files of one drop are only counted.
const MAX_NAMES: usize = 3;
/// A longer list of unmarked students begins folded.
const MAX_UNMARKED_NAMES: usize = 8;

/// One rendering of the screen.
struct GradingView<'a> {
    app: &'a AppHandle,
    grading: &'a Grading,
    texts: GradingTexts,
}

pub(in crate::ui::places) fn screen(app: &AppHandle) -> Html {
    let state = app.state();
    let grading = state.grading();
    if let (Some(grades), Some(question)) = (&grading.grades, grading.question) {
        return html! { <QuestionAnswers app={app.clone()} grades={ByAddress::new(grades)} {question}
        book={grading.marking.book.clone()} footer={markbook::footer(app)} /> };
    }

    let texts = GradingTexts::new(state.lang());
    let view = GradingView {
        app,
        grading,
        texts,
    };

    let paste = view.on(GradingMsg::Paste);
    let onpaste = move |event: Event| {
        if let Some(text) = pasted_text(&event)
            && has_work(&text)
        {
            event.prevent_default();
            paste.emit(text);
        }
    };

    html! {
        <main key="grading" class="place grading column" id={CLUSTER} tabindex="-1" aria-label={texts.title()} {onpaste}>
            <header><h2>{ texts.title() }</h2>{ view.assignment() }</header>
            <div role="status" class="homework-offers stack-dense">
                for (position, loose) in grading.undecided.iter().enumerate() { { view.question(position, &loose.file.path) } }
                for (position, homework) in grading.matching.iter().enumerate() { { view.offer(position, homework) } }
                { markbook::offers(app) }
            </div>
            { view.drop_zone() }
            <div role="status" class="grading-status row-lines apart">{ view.status() }</div>
            if let Some(grades) = &grading.grades && !grades.rows.is_empty() {
                <GradeTable app={app.clone()} grades={ByAddress::new(grades)} scheme={grading.scheme().unwrap_or_default()}
                    shows_only_problems={grading.shows_only_problems} />
                { view.saving(grades) }
            }
            if let Some(grades) = &grading.grades { { remarks(grades, texts) }{ markbook::footer(app) } }
        </main>
    }
}

impl GradingView<'_> {
    fn on<E: 'static>(&self, msg: impl Fn(E) -> GradingMsg + 'static) -> Callback<E> {
        self.app.on(move |event| Msg::Grading(msg(event)))
    }

    /// The callback of a button that disappears.
    fn once(&self, msg: impl Fn() -> GradingMsg + 'static) -> Callback<MouseEvent> {
        self.on(move |_| {
            focus(&[CHOOSE]);
            msg()
        })
    }

    fn assignment(&self) -> Html {
        let texts = self.texts;
        html! {
            <p class="assignment" role="status">
                if let Some(assignment) = &self.grading.assignment {
                    { texts.assignment(assignment.lesson.title.get(texts.lang()), assignment.tasks.len() + assignment.experiments.len()) }{ " " }
                    { button("link", texts.change(), self.once(|| GradingMsg::RemoveAssignment)) }
                } else if let Some(file) = &self.grading.no_assignment {
                    <span class="bad">{ texts.no_assignment(file) }</span>
                } else {
                    { texts.needs_assignment() }
                }
            </p>
        }
    }

    /// Asks whose the undecided file at this position is.
    fn question(&self, position: usize, file: &str) -> Html {
        let texts = self.texts;
        let answer = |name, role| {
            button(
                "",
                name,
                self.once(move || GradingMsg::Decide(position, role)),
            )
        };
        html! {
            <div class="homework-offer row-wraps apart">
                <strong>{ texts.whose_file(file) }</strong>
                <div class="buttons">
                    { answer(texts.as_assignment(), Some(FileRole::Assignment)) }
                    { answer(texts.as_submission(), Some(FileRole::Submission)) }
                    { answer(texts.leave_out(), None) }
                </div>
            </div>
        }
    }

    fn offer(&self, position: usize, homework: &MatchingHomework) -> Html {
        let texts = self.texts;
        let count = homework.submissions;
        let title = &homework.scenario.title;
        let sentence = match homework.origin {
            HomeworkOrigin::Lecturer => texts.match_own(count, title),
            HomeworkOrigin::Worksheet => texts.match_worksheet(count, title),
            HomeworkOrigin::EarlierWorksheet => texts.match_earlier(count, title),
        };
        let grade = self.once(move || GradingMsg::UseMatching(position));
        html! { <p class="homework-offer row-wraps apart">{ sentence }{ button("primary", texts.use_matching(), grade) }</p> }
    }

    fn drop_zone(&self) -> Html {
        let Self { grading, texts, .. } = *self;
        let has_assignment = grading.assignment.is_some();
        let is_waiting = grading.inputs.is_empty() || !has_assignment;

        let on_paste = self.on(GradingMsg::Paste);
        // A phone's keyboard inserts the clipboard without the event `paste`.
        let oninput = move |event: InputEvent| {
            let field: HtmlTextAreaElement = event.target_unchecked_into();
            if has_work(&field.value()) {
                on_paste.emit(field.value());
                field.set_value("");
            }
        };

        let (heading, paste) = if has_assignment {
            (texts.drop_work(), texts.paste_links())
        } else {
            (texts.drop_assignment(), texts.paste_assignment())
        };
        html! {
            <div class={classes!("drop-zone", "row-wraps", is_waiting.then_some("waiting"))}>
                if is_waiting { <h3>{ heading }</h3> }
                if is_waiting && has_assignment { <p>{ texts.kinds_of_work() }</p> }
                <ul class="inputs row-wraps">{ for grading.inputs.iter().enumerate().map(|(place, input)| self.input_item(place, input.names())) }</ul>
                <div class="buttons">
                    <button type="button" id={CHOOSE} class={classes!(is_waiting.then_some("primary"))}
                        onclick={|_| choose_files()}>{ texts.choose_files() }</button>
                    if has_assignment { { self.folder_button() } }
                    <textarea rows="1" aria-label={paste} placeholder={paste} spellcheck="false" {oninput} />
                    <p class="problem no-link">{ texts.no_link() }</p>
                </div>
                if is_waiting { <p class="hint">{ texts.private() }{ " " }{ manual::link(ManualTopic::Homework, texts.lang()) }</p> }
            </div>
        }
    }

    /// The files of one drop, and the button that removes them.
    fn input_item(&self, place: usize, names: Vec<&str>) -> Html {
        let texts = self.texts;
        let name = match names.len() {
            ..=MAX_NAMES => list(names, texts.lang()),
            count => texts.files(count),
        };
        let remove = self.once(move || GradingMsg::RemoveInput(place));
        html! { <li class="row-flush"><span title={name.clone()}>{ &name }</span>{ named_button(texts.remove(&name), "✕", remove) }</li> }
    }

    fn folder_button(&self) -> Html {
        let app = self.app.clone();
        let onchange = move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            open_chosen(field.files(), &app);
            field.set_value("");
        };
        let choose = Callback::from(|event: MouseEvent| {
            let pressed: HtmlElement = event.target_unchecked_into();
            if let Some(field) = pressed.next_element_sibling() {
                field.unchecked_ref::<HtmlElement>().click();
            }
        });

        html! {
            <>
                { button("", self.texts.choose_folder(), choose) }
                <input type="file" webkitdirectory=true hidden=true {onchange} />
            </>
        }
    }

    /// The progress, or the counts of the finished table.
    fn status(&self) -> Html {
        let Self {
            app,
            grading,
            texts,
        } = *self;
        let Some(grades) = &grading.grades else {
            return self.progress();
        };
        if let Some(refusal) = &grades.refusal {
            return html! { <p class="trouble">{ refusal.say(texts.lang()) }</p> };
        }

        let task_count = grades.assignment.tasks.len();
        let complete = grades
            .rows
            .iter()
            .filter(|row| row.has_grade() && row.met() == task_count)
            .count();
        let troubled = (0..grades.rows.len())
            .filter(|&row| grades.has_problem(row))
            .count();
        let is_filtered = grading.shows_only_problems;

        html! {
            <>
                <p>
                    if !grades.assignment.tasks.is_empty() { <strong>{ texts.complete(complete, grades.rows.len()) }</strong> }
                    if !grades.rows.is_empty() { { " " }{ texts.click_a_row() } }
                </p>
                if troubled > 0 || is_filtered {
                    <label class="field">
                        <input type="checkbox" checked={is_filtered} onchange={self.on(move |_| GradingMsg::ShowOnlyProblems(!is_filtered))} />
                        { texts.only_problems(troubled) }
                    </label>
                }
                if grades.rows.iter().any(|row| !row.notes.is_empty()) {
                    <button type="button" id={answers::OPEN} onclick={answers::open(app, 0, None)}>{ texts.read_answers() }</button>
                }
                { self.unmarked(grades) }
                if let Some(doubt) = doubt_about_dates(&grades.rows, texts.lang()) { <p class="date-doubt">{ doubt }</p> }
            </>
        }
    }

    /// Names the students whose grade waits for a mark.
    fn unmarked(&self, grades: &Grades) -> Html {
        let Self { grading, texts, .. } = *self;
        if grading.lacks_task_points() && grading.value_of_experiments().0 > 0 {
            return html! { <p class="unmarked warning">{ texts.marks_need_points() }</p> };
        }

        let scheme = grading.scheme().unwrap_or_default();
        let export = scheme.export(grades, "");
        let rows = (0..grades.rows.len()).filter(|&row| export.awaits_mark(row));
        let names = Vec::from_iter(rows.map(|row| table::name(&grades.rows[row])));
        let count = names.len();
        html! {
            if count > 0 {
                <details class="unmarked" open={count <= MAX_UNMARKED_NAMES}>
                    <summary>{ texts.unmarked_students(count) }</summary>
                    <p tabindex="0">{ list(names, texts.lang()) }</p>
                </details>
            }
        }
    }

    /// The bar of the running job, or the button that continues a stopped one.
    fn progress(&self) -> Html {
        let Self { grading, texts, .. } = *self;
        let state = self.app.state();
        let job = state
            .jobs()
            .iter()
            .find(|job| job.kind == JobKind::GradeClass);
        let stop = self.app.on(|_| {
            focus(&[CHOOSE]);
            Msg::EndJob(JobKind::GradeClass)
        });

        html! {
            if let Some(done) = job.and_then(|job| job.done()) {
                <label class="job"><span>{ texts.grading() }</span><progress value={Decimal(done).to_string()} /></label>
                { button("", RunTexts::new(texts.lang()).stop(), stop) }
            } else if job.is_none() && grading.assignment.is_some() && !grading.inputs.is_empty() {
                <p>{ texts.stopped() }</p>{ button("", texts.go_on(), self.once(|| GradingMsg::Continue)) }
            }
        }
    }
}

/// Says how the files were read. A file that could not be read has its row already.
fn remarks(grades: &Grades, texts: GradingTexts) -> Html {
    let remarks = grades.inbox.remarks.iter();
    let remarks: Vec<_> = remarks
        .filter(|remark| !matches!(remark, FileRemark::Unread(_)))
        .collect();
    let is_routine = remarks
        .iter()
        .all(|remark| matches!(remark, FileRemark::Title { .. }));
    html! {
        if !remarks.is_empty() {
            <details class="remarks" open={!is_routine}>
                <summary>{ texts.remarks(remarks.len()) }</summary>
                <ul tabindex="0">{ for remarks.iter().map(|remark| html! { <li>{ remark.say(texts.lang()) }</li> }) }</ul>
            </details>
        }
    }
}
