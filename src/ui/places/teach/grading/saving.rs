//! The points for the tasks, and the buttons that save the table and the completed lists. Each list first says which of
//! its columns will change.

use flotilla_app::grading::{Grades, GradingMsg, MarkingMsg};
use flotilla_grading::{GradeReplacement, List, ListChoices, Points, scaled_points};
use flotilla_text::i18n;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::GradingView;
use crate::ui::browser::address;
use crate::ui::widgets::choice::choice;
use crate::ui::widgets::form::{confirm_or_cancel, select_on_first_click, select_on_focus};

/// Without a maximum, each task begins with one point.
const ONE_POINT: Points = Points(100);

impl GradingView<'_> {
    pub(super) fn saving(&self, grades: &Grades) -> Html {
        let Self { grading, texts, .. } = *self;
        let lists = grades
            .current_lists
            .iter()
            .map(|&place| (place, &grades.inbox.lists[place]));
        let lists: Vec<_> = lists.filter(|(_, list)| is_class_list(list)).collect();
        let maximum = grading.maxima().first().copied();
        let has_numbers = grading.scheme().is_some();
        let list_rows = lists.iter().map(|&(place, list)| match lists.len() {
            1 => self.list(grades, place, texts.save_list().to_owned()),
            _ => self.list(grades, place, texts.save_named_list(&list.path)),
        });

        html! {
            <div class="saving stack-dense stack-top">
                <div class="line row-lines apart">
                    <div class="points row-lines">
                        { self.point_fields(grades, maximum) }
                        if maximum.is_none() { { self.scale_field(grading.scaled_total(), None) } }
                        <p class="problem trouble" role="alert">if !has_numbers { { self.points_problem(grades) } }</p>
                    </div>
                    { self.save_button(None, texts.save_table().to_owned(), has_numbers) }
                </div>
                { for list_rows }
            </div>
        }
    }

    fn save_button(&self, list: Option<usize>, text: String, is_ready: bool) -> Html {
        let onclick = self.on(move |_| GradingMsg::Save {
            list,
            site: address::url(""),
        });
        let description = list.map(description_id);
        html! { <button type="button" disabled={!is_ready} aria-describedby={description} {onclick}><span>{ text }</span></button> }
    }

    /// The choices for the list at this position, what saving will change in it, and its button.
    fn list(&self, grades: &Grades, position: usize, button: String) -> Html {
        let lang = self.texts.lang();
        let list = &grades.inbox.lists[position];
        let choices = self.grading.choices(position);
        let typed = self.grading.scheme();
        let scheme = typed.clone().unwrap_or_default();
        let points = &scheme.values();

        let objection = list.objection(choices, points, lang);
        let is_ready = typed.is_some() && objection.is_none();
        let export = scheme.export(grades, "");
        let mut warnings = Vec::new();
        let mut replacements = Vec::new();
        if is_ready {
            warnings = list.warnings(choices, points, lang);
            warnings.extend(export.skipped_zeros(position, choices, lang));
            replacements = export.replacements(position, choices);
        }
        let description =
            objection.unwrap_or_else(|| export.describe_list(position, choices, lang));

        html! {
            <div class="line row-lines apart">
                <div class="destination">
                    <div class="points row-lines">{ self.choice_fields(list, position, choices) }{ self.scale_field(list.maximum(choices), Some(position)) }</div>
                    // A tick changes the texts below, which would otherwise move it.
                    if !replacements.is_empty() { { self.replacements(&replacements) } }
                    <div role="status">for warning in warnings { <p class="warning">{ warning }</p> }</div>
                    <p id={description_id(position)} class={classes!((!is_ready).then_some("trouble"))} role="status">
                        if typed.is_some() { { description } }
                    </p>
                </div>
                { self.save_button(Some(position), button, is_ready) }
            </div>
        }
    }

    /// The old grades that differ from the new ones, each with its tick.
    fn replacements(&self, replacements: &[GradeReplacement]) -> Html {
        let texts = self.texts;
        let count = replacements.len();
        let items = replacements.iter().map(|replacement| {
            let id = format!("grade-{}", replacement.key);
            let tick = self.replace_tick(std::slice::from_ref(replacement), texts.replace_grade(), Some(id.clone()));
            html! {
                <li class="row-lines">
                    { tick }
                    <span {id} class={classes!((!replacement.is_allowed).then_some("warning"))}>{ replacement.say(texts.lang()) }</span>
                </li>
            }
        });

        html! {
            <ul class="replacements subcard">
                if count > 1 { <li>{ self.replace_tick(replacements, &texts.replace_grades(count), None) }</li> }
                { for items }
            </ul>
        }
    }

    fn replace_tick(
        &self,
        replacements: &[GradeReplacement],
        name: &str,
        description: Option<String>,
    ) -> Html {
        let is_ticked = replacements
            .iter()
            .all(|replacement| replacement.is_allowed);
        let keys = Vec::from_iter(
            replacements
                .iter()
                .map(|replacement| replacement.key.clone()),
        );
        let onchange = self.on_choice(move |_| MarkingMsg::ReplaceGrades {
            keys: keys.clone(),
            is_allowed: !is_ticked,
        });
        html! { <label class="field"><input type="checkbox" checked={is_ticked} aria-describedby={description} {onchange} />{ name }</label> }
    }

    fn on_choice<E: 'static>(&self, msg: impl Fn(E) -> MarkingMsg + 'static) -> Callback<E> {
        self.on(move |event| GradingMsg::Mark(msg(event)))
    }

    /// Empty if the points add up to the maximum. `list` is `None` if the maximum is that of an earlier visit.
    fn scale_field(&self, maximum: Option<Points>, list: Option<usize>) -> Html {
        let points = self.grading.unscaled_scheme().unwrap_or_default().values();
        let Some(maximum) = maximum.filter(|&maximum| scaled_points(&points, maximum).is_some())
        else {
            return Html::default();
        };
        let is_scaled = self.grading.scaled_total() == Some(maximum);
        let onchange =
            self.on_choice(move |_| MarkingMsg::Scale(if is_scaled { None } else { list }));
        let text = self.texts.scale(points.into_iter().sum(), maximum);
        html! { <label class="field"><input type="checkbox" checked={is_scaled} {onchange} />{ text }</label> }
    }

    fn choice_fields(&self, list: &List, position: usize, choices: ListChoices) -> Html {
        let texts = self.texts;
        if let Some(gradebook) = &list.gradebook {
            let titles = gradebook
                .assignments
                .iter()
                .map(|column| column.title.clone());
            let options = [texts.no_column().to_owned()].into_iter().chain(titles);
            let on_choose = self.on_choice(move |option: usize| {
                let assignment = option.checked_sub(1);
                MarkingMsg::Choose(
                    position,
                    ListChoices {
                        assignment,
                        ..choices
                    },
                )
            });
            let chosen = choices.assignment.map_or(0, |place| place + 1);
            return html! {
                <label class="field"><span>{ texts.canvas_column() }</span>{ choice(None, options.collect(), chosen, on_choose) }</label>
            };
        }

        let gives_feedback = !choices.gives_feedback;
        let onchange = self.on_choice(move |_| {
            MarkingMsg::Choose(
                position,
                ListChoices {
                    gives_feedback,
                    ..choices
                },
            )
        });
        html! {
            if list.worksheet.is_some_and(|sheet| sheet.has_feedback()) {
                <label class="field"><input type="checkbox" checked={choices.gives_feedback} {onchange} />{ texts.give_feedback() }</label>
            }
        }
    }

    /// At first the tasks have the points of the file, or else share what the experiments leave of a list's `maximum`.
    fn point_fields(&self, grades: &Grades, maximum: Option<Points>) -> Html {
        let texts = self.texts;
        let tasks = &grades.assignment.tasks;
        if tasks.is_empty() {
            return self.total();
        }

        let shares = match maximum {
            Some(maximum) => {
                let written = self.grading.value_of_experiments();
                Points(maximum.0.saturating_sub(written.0)).shares(tasks.len())
            }
            None => vec![ONE_POINT; tasks.len()],
        };
        let onchange = self.on_choice(move |event: Event| {
            let is_on = event.target_unchecked_into::<HtmlInputElement>().checked();
            MarkingMsg::GivePoints(is_on.then(|| shares.clone()))
        });

        let points = self.grading.typed_points();
        let presets = grades.assignment.lesson.points().unwrap_or_default();
        let mut fields = points.iter().flatten().zip(&presets);
        let is_changed = fields.any(|(typed, &preset)| Points::of_typed(typed) != Some(preset));
        html! {
            <>
                <label class="field"><input type="checkbox" checked={points.is_some()} {onchange} />{ texts.give_points() }</label>
                { for points.iter().flatten().enumerate().map(|(task, typed)| self.point_field(task, tasks[task].place + 1, typed)) }
                { self.total() }
                if is_changed { <span class="hint">{ texts.preset_points(&i18n::list(&presets, texts.lang())) }</span> }
            </>
        }
    }

    /// Explains the first wrong field of a task. Without one, the value of a written answer is wrong.
    fn points_problem(&self, grades: &Grades) -> String {
        let fields = self.grading.typed_points().into_iter().flatten();
        for (typed, task) in fields.zip(&grades.assignment.tasks) {
            if typed.trim().is_empty() {
                return self.texts.lacks_points(task.place + 1);
            }
            if let Err(problem) = Points::read_typed(&typed, self.texts.lang()) {
                return problem;
            }
        }
        self.texts.no_number().to_owned()
    }

    fn total(&self) -> Html {
        let values = self.grading.unscaled_scheme().unwrap_or_default().values();
        if values.is_empty() {
            return Html::default();
        }

        let total = values.into_iter().sum();
        let text = match self.grading.value_of_experiments() {
            Points(0) => self.texts.total(total),
            written => self.texts.total_with_written(total, written),
        };
        html! { <span>{ text }</span> }
    }

    /// `task` is an index among the tasks. The shown `number` counts all items of the homework.
    fn point_field(&self, task: usize, number: usize, typed: &str) -> Html {
        let oninput = self.on_choice(move |event: InputEvent| {
            let typed = event.target_unchecked_into::<HtmlInputElement>().value();
            MarkingMsg::TaskPoints { task, typed }
        });

        html! {
            <label class="field">
                <span aria-hidden="true">{ number }{ "." }</span>
                <input inputmode="decimal" size="3" aria-label={self.texts.item_points(number)} value={typed.to_owned()} {oninput}
                    onfocusin={select_on_focus} onmousedown={select_on_first_click} onkeydown={confirm_or_cancel} />
            </label>
        }
    }
}

/// A text file with one student's link is a list, too, but nobody wants it back.
fn is_class_list(list: &List) -> bool {
    list.students() > 1 || list.worksheet.is_some() || list.gradebook.is_some()
}

fn description_id(list: usize) -> String {
    format!("list-changes-{list}")
}
