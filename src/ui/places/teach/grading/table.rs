//! The table of grades: a row for each submission. Its points come first, because the columns of the items may not all
//! fit. Its problems stand below them, in the whole width.

use flotilla_app::Msg;
use flotilla_app::by_address::ByAddress;
use flotilla_app::grading::{Grades, GradingMsg, HomeworkTask, ItemPosition, PointScheme};
use flotilla_grading::{GradedSubmission, MarkedExperiment, Points, Problem};
use flotilla_text::i18n::paragraph;
use yew::prelude::*;

use super::answers;
use super::texts::GradingTexts;
use crate::ui::browser::AppHandle;
use crate::ui::places::learn::outcome;
use crate::ui::texts::RunTexts;
use crate::ui::widgets::text::{Lang, use_lang};

#[derive(Properties, PartialEq)]
pub(super) struct GradeTableProps {
    pub app: AppHandle,
    pub grades: ByAddress<Grades>,
    pub scheme: PointScheme,
    pub shows_only_problems: bool,
}

/// The id of the button in a row.
pub(crate) fn row_id(place: usize) -> String {
    format!("graded-{place}")
}

#[component]
pub(super) fn GradeTable(props: &GradeTableProps) -> Html {
    let texts = GradingTexts::new(use_lang());
    let columns = props.grades.assignment.items();
    let has_points = props.scheme.export(&props.grades, "").has_points();
    let rows = props.grades.rows.iter().enumerate();
    let rows =
        rows.filter(|&(place, _)| !props.shows_only_problems || props.grades.has_problem(place));
    html! {
        <div class="grades subcard" tabindex="0" role="region" aria-label={texts.grades()}>
            <table style={format!("--columns: {}", columns.len() + usize::from(has_points))}>
                <thead>
                    <tr>
                        <th scope="col">{ texts.student() }</th>
                        if has_points { <th scope="col">{ texts.points() }</th> }
                        <th scope="col" class="visually-hidden">{ texts.problems() }</th>
                        for (item, column) in &columns { { props.heading(item, *column, texts) } }
                    </tr>
                </thead>
                <tbody>{ for rows.map(|(place, row)| props.row(place, row, &columns, texts)) }</tbody>
            </table>
        </div>
    }
}

impl GradeTableProps {
    fn marked(&self, item: &HomeworkTask) -> Option<&MarkedExperiment> {
        self.scheme
            .marked
            .iter()
            .find(|marked| marked.card == item.id)
    }

    fn heading(&self, item: &HomeworkTask, column: ItemPosition, texts: GradingTexts) -> Html {
        let ask = item.ask(texts.lang());
        let result = match column {
            ItemPosition::Task(task) => self.share_right(task, texts),
            ItemPosition::Experiment(_) => self.mean_mark(item, texts),
        };
        html! {
            <th scope="col" class="item" title={ask.clone()}>
                { item.place + 1 }
                if let Some(result) = result { <span class="class-result">{ " · " }{ result }</span> }
                <small>{ ask }</small>
            </th>
        }
    }

    /// Counts the submissions that get a grade.
    fn share_right(&self, task: usize, texts: GradingTexts) -> Option<String> {
        let rows = self.grades.rows.iter().filter(|row| row.has_grade());
        let all = rows.clone().count();
        let right = rows.filter(|row| row.graded[task].is_met()).count();
        let percent = (100 * right + all / 2).checked_div(all)?;
        Some(texts.share_right(percent, right, all))
    }

    /// `None` until each submission that gets a grade has its mark.
    fn mean_mark(&self, item: &HomeworkTask, texts: GradingTexts) -> Option<String> {
        let marked = self.marked(item)?;
        let answers = self.grades.rows.iter().zip(&marked.answers);
        let answers = answers.filter(|(row, _)| row.has_grade());
        let count = answers.clone().count() as u64;
        let sum: Option<Points> = answers.map(|(_, answer)| answer.points).sum();
        let mean = (sum?.0 + count / 2).checked_div(count)?;
        Some(texts.mean_mark(Points(mean), marked.value))
    }

    fn row(
        &self,
        place: usize,
        row: &GradedSubmission,
        columns: &[(&HomeworkTask, ItemPosition)],
        texts: GradingTexts,
    ) -> Html {
        let export = self.scheme.export(&self.grades, "");
        let cells = columns.iter().map(|&(_, column)| match column {
            ItemPosition::Task(task) => self.task_cell(place, task, texts),
            ItemPosition::Experiment(experiment) => self.answer_cell(place, experiment, texts),
        });
        let is_graded = row.has_results();
        let submission = &row.submission;
        let name = name(row);

        html! {
            <tr class={classes!(is_graded.then_some("graded"), self.grades.has_problem(place).then_some("troubled"), row.is_in_doubt().then_some("in-doubt"))} onclick={self.on_watch(place, None)}>
                <th scope="row" title={submission.listed.clone()}>
                    if is_graded {
                        <button type="button" class="link" id={row_id(place)}>{ name }</button>
                    } else {
                        { name }
                    }
                    <small title={submission.source.clone()}>{ &submission.source }</small>
                </th>
                if export.has_points() {
                    <td class="earned">
                        if let Some(points) = export.earned(place) {
                            <strong>{ points.to_string() }</strong>
                        } else if export.awaits_mark(place) {
                            <span class="outcome untried">{ texts.not_marked() }</span>
                        } else {
                            <span class="outcome missed">{ texts.no_grade() }</span>
                        }
                    </td>
                }
                <td class="row-problems">
                    { problems(row, texts.lang()) }
                    for item in self.grades.suspicious_answers(place) { <p class="trouble">{ texts.same_answer(item.place + 1) }</p> }
                </td>
                { for cells }
            </tr>
        }
    }

    /// Opens the run of the row at `place`. `None` if that row has no results.
    fn on_watch(&self, place: usize, task: Option<usize>) -> Option<Callback<MouseEvent>> {
        if !self.grades.rows[place].has_results() {
            return None;
        }
        Some(self.app.on(move |event: MouseEvent| {
            event.stop_propagation();
            Msg::Grading(GradingMsg::WatchRow(place, task))
        }))
    }

    fn task_cell(&self, place: usize, task: usize, texts: GradingTexts) -> Html {
        let outcome = match self.grades.rows[place].graded.get(task) {
            Some(graded) => outcome(graded, texts.lang()),
            None => "–".into(),
        };
        html! { <td onclick={self.on_watch(place, Some(task))}>{ outcome }</td> }
    }

    fn answer_cell(&self, place: usize, experiment: usize, texts: GradingTexts) -> Html {
        let Some(notes) = self.grades.rows[place].notes.get(experiment) else {
            return html! { <td>{ "–" }</td> };
        };
        let item = &self.grades.assignment.experiments[experiment];
        let onclick = answers::open(&self.app, experiment, Some(place));
        let mark = self
            .marked(item)
            .map(|marked| match marked.answers[place].points {
                Some(points) => html! { <b>{ texts.mark_of(points, marked.value) }</b> },
                None => html! { <span class="outcome untried">{ texts.not_marked() }</span> },
            });
        html! { <td {onclick}>{ for mark }{ answers::checked_answer(item, notes, texts) }</td> }
    }
}

/// The lecturer knows the student by the list, and the student may have typed anything.
pub(super) fn name(row: &GradedSubmission) -> &str {
    let names = [&row.submission.person.name, &row.student];
    let name = names.into_iter().find(|name| !name.is_empty());
    name.unwrap_or(&row.submission.source)
}

pub(super) fn problems(row: &GradedSubmission, lang: Lang) -> Html {
    row.problems()
        .map(|problem| html! { <p class="trouble">{ problem_text(problem, lang) }</p> })
        .collect()
}

fn problem_text(problem: &Problem, lang: Lang) -> String {
    match problem {
        Problem::BadLink(why) => {
            let texts = RunTexts::new(lang);
            paragraph([texts.bad_link(), &texts.link_error(why)], lang)
        }
        other => other.say(lang),
    }
}
