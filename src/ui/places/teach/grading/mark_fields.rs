//! The fields in which the lecturer marks the answers to one experiment, and the keys that lead from one to the next.

use std::collections::BTreeSet;
use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::grading::{Grades, GradingMsg, MarkField, MarkingMsg};
use flotilla_grading::{AnswerMark, EqualAnswers, Markbook, MarkedExperiment, Points};
use flotilla_text::i18n::width_in_letters;
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::table::name;
use super::texts::GradingTexts;
use crate::ui::browser::AppHandle;
use crate::ui::widgets::dom;
use crate::ui::widgets::form::{confirm_or_cancel, select_on_first_click, select_on_focus};
use crate::ui::widgets::hooks::{focus, focus_new};

/// The id of the button that takes the focus after the last mark.
pub(super) const DONE: &str = "answers-done";
/// The longest number is a million with two decimals.
const MAX_POINTS_CHARS: &str = "10";
/// A line of a comment has at least this many, where the browser cannot fit a field to its text.
const COMMENT_LINE_LETTERS: usize = 36;

/// The groups that the lecturer marks separately, each by its experiment and its first row.
type SeparatedGroups = UseStateHandle<BTreeSet<(usize, usize)>>;

/// A field for points, as the keys see it.
struct PointsField {
    id: String,
    is_left_to_mark: bool,
    is_wrong: bool,
}

pub(super) struct MarkFields<'a> {
    app: &'a AppHandle,
    grades: &'a Grades,
    experiment: usize,
    book: &'a Markbook,
    separated: &'a SeparatedGroups,
    /// `None` while the experiment has no value. Then its answers have no fields.
    marked: Option<MarkedExperiment>,
    /// From the top of the list to its end.
    order: Rc<[PointsField]>,
    texts: GradingTexts,
}

impl<'a> MarkFields<'a> {
    pub(super) fn new(
        app: &'a AppHandle,
        grades: &'a Grades,
        experiment: usize,
        book: &'a Markbook,
        separated: &'a SeparatedGroups,
        texts: GradingTexts,
    ) -> Self {
        let answers = &grades.answers[experiment];
        let mut fields = Self {
            app,
            grades,
            experiment,
            book,
            separated,
            marked: answers.marked(book),
            order: Rc::default(),
            texts,
        };

        let mut order = Vec::new();
        for group in &answers.groups {
            let is_separated = fields.is_separated(group);
            let mut for_all = fields.points_field(&group.rows);
            for_all.is_left_to_mark &= !is_separated;
            order.push(for_all);
            if is_separated {
                order.extend(group.rows.iter().map(|&row| fields.points_field(&[row])));
            }
        }
        fields.order = order.into();
        fields
    }

    fn points_field(&self, rows: &[usize]) -> PointsField {
        let typed = self.common(rows, MarkField::Points).unwrap_or_default();
        PointsField {
            id: field_id(rows),
            is_left_to_mark: rows.iter().any(|&row| self.is_left_to_mark(row)),
            is_wrong: !typed.trim().is_empty() && self.lacks_points(rows[0]),
        }
    }

    fn lacks_points(&self, row: usize) -> bool {
        let marked = self.marked.as_ref();
        marked.is_some_and(|marked| marked.answers[row].points.is_none())
    }

    /// Work in doubt gets no grade, so it needs no mark.
    fn is_left_to_mark(&self, row: usize) -> bool {
        self.grades.rows[row].has_grade() && self.lacks_points(row)
    }

    /// The text of a field, if all these rows have the same.
    fn common(&self, rows: &[usize], field: MarkField) -> Option<String> {
        let hashes = &self.grades.answers[self.experiment].hashes;
        let hashes = rows.iter().filter_map(|&row| hashes[row].as_ref());
        let mut texts = hashes.map(|hash| field.of(&mut self.book.mark(hash)).clone());
        let first = texts.next()?;
        texts.all(|text| text == first).then_some(first)
    }

    /// `true` if each student of the group has their own fields: on request, or because their marks differ.
    pub(super) fn is_separated(&self, group: &EqualAnswers) -> bool {
        let differs = |field| self.common(&group.rows, field).is_none();
        self.marked.is_some()
            && (self.separated.contains(&(self.experiment, group.rows[0]))
                || differs(MarkField::Points)
                || differs(MarkField::Comment))
    }

    /// The experiment's value, and the number of answers that are left.
    pub(super) fn value_line(&self) -> Html {
        let texts = self.texts;
        let experiment = self.experiment;
        let card = &self.grades.answers[experiment].card;
        let typed = self.book.typed_value(card);
        let is_wrong = self.book.value(card).is_none();
        let rows = 0..self.grades.rows.len();

        let status = match rows.filter(|&row| self.is_left_to_mark(row)).count() {
            _ if is_wrong && let Err(problem) = Points::read_typed(typed, texts.lang()) => problem,
            _ if self.marked.is_none() => texts.value_hint().to_owned(),
            0 => texts.all_marked().to_owned(),
            count => texts.left_to_mark(count),
        };
        let oninput = self.on_type(move |typed| MarkingMsg::Value { experiment, typed });
        let onkeydown = match self.marked {
            Some(_) => self.on_key(None),
            None => Callback::from(confirm_or_cancel),
        };

        html! {
            <div class="answer-value row-lines">
                <label class="field">
                    <span>{ texts.value() }</span>
                    <input inputmode="decimal" enterkeyhint="next" size="3" maxlength={MAX_POINTS_CHARS} aria-invalid={is_wrong.then_some("true")}
                        value={typed.to_owned()} {oninput} {onkeydown} onfocusin={select_on_focus} onmousedown={select_on_first_click} />
                </label>
                <p role="status" class={classes!(is_wrong.then_some("trouble"))}>{ status }</p>
                if self.marked.is_some() { <p class="hint">{ texts.marking_keys() }</p> }
            </div>
        }
    }

    pub(super) fn of_group(&self, group: &EqualAnswers) -> Html {
        let Some(marked) = &self.marked else {
            return Html::default();
        };
        let first = group.rows[0];
        let students = match group.rows.len() {
            1 => name(&self.grades.rows[first]).to_owned(),
            count => self.texts.equal_answers(count),
        };
        let separate = self
            .on_separate(group)
            .reform(move |_| focus_new(field_id(&[first])));

        html! {
            <div class="mark-fields">
                { self.fields(group, &group.rows, &students, marked.value) }
                if group.rows.len() > 1 && !self.is_separated(group) {
                    <button type="button" class="link" onclick={separate}>{ self.texts.mark_separately() }</button>
                }
            </div>
        }
    }

    pub(super) fn of_student(&self, group: &EqualAnswers, row: usize) -> Html {
        let Some(marked) = &self.marked else {
            return Html::default();
        };
        // The field must not disappear when the typed mark equals those of the others.
        let oninput = self.on_separate(group).reform(|_| ());
        html! { <div class="mark-fields" {oninput}>{ self.fields(group, &[row], name(&self.grades.rows[row]), marked.value) }</div> }
    }

    fn on_separate(&self, group: &EqualAnswers) -> Callback<()> {
        let separated = self.separated.clone();
        let group = (self.experiment, group.rows[0]);
        Callback::from(move |()| {
            let mut groups = (*separated).clone();
            groups.insert(group);
            separated.set(groups);
        })
    }

    fn fields(&self, group: &EqualAnswers, rows: &[usize], students: &str, value: Points) -> Html {
        let texts = self.texts;
        let field = self.points_field(rows);
        let position = self.order.iter().position(|other| other.id == field.id);
        let problem = format!("{}-problem", field.id);

        let points = self.common(rows, MarkField::Points);
        let comment = self.common(rows, MarkField::Comment);
        let no_points = match points {
            None => texts.mixed(),
            Some(_) if group.is_skipped => "0",
            Some(_) => "",
        };
        let no_comment = comment.as_ref().map_or(texts.mixed(), |_| texts.comment());
        let comment_lines =
            1 + comment.as_deref().map_or(0, width_in_letters) / COMMENT_LINE_LETTERS;

        html! {
            <>
                <input id={field.id} class={classes!(field.is_left_to_mark.then_some("left-to-mark"))} inputmode="decimal" enterkeyhint="next"
                    size="3" maxlength={MAX_POINTS_CHARS} autocomplete="off" aria-label={texts.points_for(students)}
                    aria-invalid={field.is_wrong.then_some("true")} aria-describedby={field.is_wrong.then(|| problem.clone())}
                    placeholder={no_points} value={points.unwrap_or_default()}
                    oninput={self.on_mark(rows, MarkField::Points)} onkeydown={self.on_key(position)}
                    onfocusin={select_on_focus} onmousedown={select_on_first_click} />
                <textarea rows={comment_lines.to_string()} enterkeyhint="next" maxlength={AnswerMark::MAX_COMMENT_CHARS.to_string()} autocomplete="off"
                    aria-label={texts.comment_for(students)} placeholder={no_comment} value={comment.unwrap_or_default()}
                    oninput={self.on_mark(rows, MarkField::Comment)} onkeydown={self.on_key(position)} />
                if field.is_wrong { <p id={problem} class="trouble" role="alert">{ texts.out_of_range(value) }</p> }
            </>
        }
    }

    fn on_type(&self, msg: impl Fn(String) -> MarkingMsg + 'static) -> Callback<InputEvent> {
        self.app.on(move |event: InputEvent| {
            let typed = match event.target_dyn_into::<HtmlTextAreaElement>() {
                Some(comment) => comment.value().replace('\n', " "),
                None => event.target_unchecked_into::<HtmlInputElement>().value(),
            };
            Msg::Grading(GradingMsg::Mark(msg(typed)))
        })
    }

    fn on_mark(&self, rows: &[usize], field: MarkField) -> Callback<InputEvent> {
        let experiment = self.experiment;
        let rows = rows.to_vec();
        self.on_type(move |typed| MarkingMsg::Mark {
            experiment,
            rows: rows.clone(),
            field,
            typed,
        })
    }

    /// `position` is that of the field in [`Self::order`], or `None` for the value above the list.
    fn on_key(&self, position: Option<usize>) -> Callback<KeyboardEvent> {
        let order = self.order.clone();
        Callback::from(move |event: KeyboardEvent| {
            confirm_or_cancel(event.clone());

            let below = position.map_or(0, |position| position + 1);
            let target = match (event.key().as_str(), position) {
                ("Enter", Some(position)) if order[position].is_wrong => Some(&*order[position].id),
                ("Enter", _) => {
                    let mut round = order[below..].iter().chain(&order[..below]);
                    let next = round.find(|field| field.is_left_to_mark);
                    Some(next.map_or(DONE, |field| &field.id))
                }
                ("ArrowDown", _) => order.get(below).map(|field| &*field.id),
                ("ArrowUp", Some(position @ 1..)) => Some(&*order[position - 1].id),
                _ => None,
            };

            if let Some(id) = target {
                event.prevent_default();
                focus_and_select(id);
            }
        })
    }
}

fn field_id(rows: &[usize]) -> String {
    match rows {
        [row] => format!("mark-{row}"),
        _ => format!("marks-{}", rows[0]),
    }
}

/// Shows the whole answer if it fits. The next key replaces what the field has.
fn focus_and_select(id: &str) {
    let Some(element) = dom::document().and_then(|document| document.get_element_by_id(id)) else {
        return;
    };
    if let Ok(Some(row)) = element.closest(".separate, li") {
        dom::scroll_into_sight(&row);
    }

    focus(&[id]);
    if let Some(field) = element.dyn_ref::<HtmlInputElement>() {
        field.select();
    }
}
