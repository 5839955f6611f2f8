//! One question with its model answer, and below it the answers of the class with their marks. Equal answers share a
//! row. The kept moments of one student stand beside the list.

use std::collections::BTreeSet;

use flotilla_app::Msg;
use flotilla_app::by_address::ByAddress;
use flotilla_app::grading::{Grades, GradingMsg, HomeworkTask};
use flotilla_course::LabNotes;
use flotilla_explain::wording::Rounded;
use flotilla_grading::{EqualAnswers, Markbook};
use flotilla_text::i18n::labelled;
use yew::prelude::*;

use super::mark_fields::{DONE, MarkFields};
use super::table::{name, problems, row_id};
use super::texts::GradingTexts;
use crate::ui::browser::AppHandle;
use crate::ui::places::learn::{ExperimentTexts, FigureSize, MomentFigure, written_answer};
use crate::ui::widgets::hooks::{CLUSTER, focus_new};
use crate::ui::widgets::text::use_lang;

/// The id of the button that leads here from the table.
pub(super) const OPEN: &str = "read-answers";

/// Opens the answers to an experiment, at the row of a student or else at the top.
pub(super) fn open(app: &AppHandle, question: usize, row: Option<usize>) -> Callback<MouseEvent> {
    app.on(move |event: MouseEvent| {
        event.stop_propagation();
        focus_new(answers_id(question, row));
        Msg::Grading(GradingMsg::ReadQuestion(Some(question)))
    })
}

/// The id of the list, or of one name in it. It differs from all ids of the screen before, which is still there when
/// [`open`] begins to look for it.
fn answers_id(question: usize, row: Option<usize>) -> String {
    match row {
        Some(row) => format!("answers-{question}-{row}"),
        None => format!("answers-{question}"),
    }
}

/// The answer, with a warning if it repeats the model.
pub(super) fn checked_answer(item: &HomeworkTask, notes: &LabNotes, texts: GradingTexts) -> Html {
    html! {
        <>
            if item.is_model_repeated_by(&notes.text) { <span class="warning repeats-model">{ "⚠ " }{ texts.repeats_model() }</span> }
            { written_answer(notes, texts.lang()) }
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct QuestionAnswersProps {
    pub app: AppHandle,
    pub grades: ByAddress<Grades>,
    /// The position among the experiments.
    pub question: usize,
    /// A change of the marks renders the answers again.
    pub book: Markbook,
    pub footer: Html,
}

#[component]
pub(super) fn QuestionAnswers(props: &QuestionAnswersProps) -> Html {
    let QuestionAnswersProps {
        app,
        grades,
        question,
        ..
    } = props;
    // The lecturer may have typed on since the parent was rendered, and older marks would overwrite those keys.
    let book = &app.state().grading().marking.book.clone();
    let lang = use_lang();
    let texts = GradingTexts::new(lang);
    let experiments = &grades.assignment.experiments;
    let item = &experiments[*question];
    let model_answer = item.model_answer(lang);
    let groups = &grades.answers[*question].groups;

    let chosen = use_state_eq(|| None::<usize>);
    let separated = use_state_eq(BTreeSet::new);
    let repeats_model = use_memo((grades.clone(), *question), |(grades, question)| {
        let text = |group: &EqualAnswers| &grades.rows[group.rows[0]].notes[*question].text;
        Vec::from_iter(
            groups
                .iter()
                .map(|group| item.is_model_repeated_by(text(group))),
        )
    });

    let written = groups.iter().filter(|group| !group.is_empty);
    let answered = written.map(|group| group.rows.len()).sum();
    let repeating = groups
        .iter()
        .zip(&*repeats_model)
        .filter(|(_, repeats)| **repeats);
    let repeated = repeating.map(|(group, _)| group.rows.len()).sum();

    let list = AnswerList {
        props,
        fields: MarkFields::new(app, grades, *question, book, &separated, texts),
        choose: chosen.setter(),
        shown: chosen.or(groups.first().map(|group| group.rows[0])),
        texts,
    };
    let close = app.on(|_| {
        focus_new(OPEN.to_owned());
        Msg::Grading(GradingMsg::ReadQuestion(None))
    });

    html! {
        <main class="place class-answers column" id={CLUSTER} tabindex="-1" aria-label={texts.answers()}>
            <div class="row-wraps">
                <button type="button" id={DONE} onclick={close}>{ texts.back() }</button>
                for (other, experiment) in experiments.iter().enumerate() {
                    <button type="button" aria-pressed={(other == *question).to_string()} title={experiment.ask(lang)}
                        onclick={open(app, other, None)}>{ texts.item(experiment.place + 1) }</button>
                }
                <p class="hint">{ texts.answered(answered, grades.rows.len()) }if repeated > 0 { { " " }{ texts.repeated(repeated) } }</p>
            </div>
            <h2>{ item.ask(lang) }</h2>
            if !model_answer.is_empty() {
                <p class="model-answer"><b>{ labelled(ExperimentTexts::new(lang).model_answer(), "", lang) }</b>{ model_answer }</p>
            }
            { list.fields.value_line() }
            <div class="answers-and-moments">
                <ol id={answers_id(*question, None)} class="subcard" tabindex="0" aria-label={texts.answers()}>
                    for (group, repeats) in groups.iter().zip(&*repeats_model) { { list.group(group, *repeats) } }
                    for work in grades.rows.iter().filter(|work| work.notes.is_empty()) {
                        <li><h3>{ name(work) }</h3><div>{ problems(work, lang) }</div></li>
                    }
                </ol>
                { for list.moments() }
            </div>
            { props.footer.clone() }
        </main>
    }
}

/// One rendering of the answers.
struct AnswerList<'a> {
    props: &'a QuestionAnswersProps,
    fields: MarkFields<'a>,
    /// The row whose moments stand beside the list.
    shown: Option<usize>,
    choose: UseStateSetter<Option<usize>>,
    texts: GradingTexts,
}

impl AnswerList<'_> {
    fn group(&self, group: &EqualAnswers, repeats_model: bool) -> Html {
        let texts = self.texts;
        let first = group.rows[0];
        let rows = &self.props.grades.rows;
        let is_separated = self.fields.is_separated(group);
        let is_shown = self.shown.is_some_and(|row| group.rows.contains(&row));
        let is_alone = group.rows.len() == 1;

        html! {
            <li aria-current={is_shown.then_some("true")} onfocusin={self.on_choose(first)} onclick={self.on_choose(first)}>
                if is_alone { { self.author(first) } } else { <b>{ texts.equal_answers(group.rows.len()) }</b> }
                <div>
                    if group.is_suspicious { <p class="warning repeats-model">{ "⚠ " }{ texts.suspicious() }</p> }
                    if repeats_model { <p class="warning repeats-model">{ "⚠ " }{ texts.repeats_model() }</p> }
                    { written_answer(&rows[first].notes[self.props.question], texts.lang()) }
                    if is_alone {
                        { self.doubts(first) }
                    } else if !is_separated {
                        <div class="authors">for &row in &group.rows { { self.author(row) } }</div>
                    }
                </div>
                { self.fields.of_group(group) }
                if is_separated {
                    for &row in &group.rows {
                        <div class="separate" onfocusin={self.on_choose(row)} onclick={self.on_choose(row)}>
                            { self.author(row) }<div>{ self.doubts(row) }</div>{ self.fields.of_student(group, row) }
                        </div>
                    }
                }
            </li>
        }
    }

    /// The innermost element decides whose moments are shown.
    fn on_choose<E: AsRef<Event> + 'static>(&self, row: usize) -> Callback<E> {
        let choose = self.choose.clone();
        Callback::from(move |event: E| {
            event.as_ref().stop_propagation();
            choose.set(Some(row));
        })
    }

    fn author(&self, row: usize) -> Html {
        let work = &self.props.grades.rows[row];
        html! {
            <h3 id={answers_id(self.props.question, Some(row))} tabindex="-1" onfocusin={self.on_choose(row)} onclick={self.on_choose(row)}>
                <button type="button" class="link" id={row_id(row)} onclick={self.watch(row, 0)}>{ name(work) }</button>
                if work.is_in_doubt() { <span class="outcome missed">{ self.texts.no_grade() }</span> }
            </h3>
        }
    }

    fn doubts(&self, row: usize) -> Html {
        let work = &self.props.grades.rows[row];
        html! { if work.is_in_doubt() { { problems(work, self.texts.lang()) } } }
    }

    fn moments(&self) -> Option<Html> {
        let texts = ExperimentTexts::new(self.texts.lang());
        let row = self.shown?;
        let work = self.props.grades.rows.get(row)?;
        let notes = work.notes.get(self.props.question)?;
        let title = self.texts.moments_of(name(work));

        Some(html! {
            <aside class="answer-moments" aria-label={title.clone()}>
                <b>{ title }</b>
                for (position, moment) in notes.moments.iter().enumerate() {
                    <div>
                        <MomentFigure app={self.props.app.clone()} number={position + 1} moment={moment.clone()} size={FigureSize::Small} />
                        <button type="button" aria-label={texts.moment(position + 1, &moment.at().rounded_in(texts.lang()))} onclick={self.watch(row, position)} />
                    </div>
                }
                if notes.moments.is_empty() { <p class="hint">{ texts.kept(0) }</p> }
            </aside>
        })
    }

    fn watch(&self, row: usize, moment: usize) -> Callback<MouseEvent> {
        let app = self.props.app.clone();
        let experiment = self.props.question;
        Callback::from(move |_| {
            app.send(Msg::Grading(GradingMsg::WatchRow(row, None)));
            app.send(Msg::Grading(GradingMsg::ReadNotes { experiment, moment }));
        })
    }
}
