//! The list of items, with their texts, their points, and the buttons that move and remove them.

use flotilla_app::composer::{Composer, ComposerMsg};
use flotilla_course::draft::{DraftItem, HomeworkDraft, ItemField, ItemKind};
use flotilla_simulator::scenario::lesson::Points;
use yew::prelude::*;

use super::{ComposerView, UNDO};
use crate::ui::places::learn::ExperimentTexts;
use crate::ui::places::teach::earlier::{EARLIER_WORK, earlier_row};
use crate::ui::widgets::button::{button, named_button};
use crate::ui::widgets::hooks::{draft_item, focus, focus_new};

/// The fields of an item, sorted by where they appear.
#[derive(Default)]
struct ItemInputs {
    points: Html,
    wording: Vec<Html>,
    /// Each row has the index of its answer.
    answers: Vec<(usize, Html)>,
    has_placeholder: bool,
}

impl ComposerView<'_> {
    pub(super) fn items(&self) -> Html {
        let texts = self.texts;
        let items = &self.composer.draft.items;
        if items.is_empty() {
            return html! { <p class="no-items">{ texts.empty() }</p> };
        }
        let fields = items.iter().flat_map(|item| item.fields(texts.lang()));
        let points = fields.filter(|(field, _)| *field == ItemField::Points);
        let points: Points = points.filter_map(|(_, text)| Points::of_typed(&text)).sum();
        html! {
            <>
                <ol class="stack-top" aria-label={texts.items()}>{ for items.iter().enumerate().map(|(place, item)| self.item(place, item)) }</ol>
                <p class="hint" role="status">{ texts.total(items.len(), &points.to_string()) }</p>
            </>
        }
    }

    fn reopen_button(&self, name: &str, position: usize) -> Html {
        let reopen = self.press(move || {
            focus(&[UNDO]);
            ComposerMsg::Reopen(position)
        });
        button("", name, reopen)
    }

    /// Says that an original worksheet has taken the place of the lecturer's version.
    pub(super) fn own_version(&self) -> Option<Html> {
        let reopen = self.reopen_button(self.texts.open_own(), self.composer.own_version()?);
        Some(
            html! { <p class="homework-offer row-wraps apart" role="status">{ self.texts.is_original() }{ reopen }</p> },
        )
    }

    /// The homework that another one has replaced.
    pub(super) fn shelf(&self) -> Html {
        let texts = self.texts;
        let shelf = &self.composer.shelf;
        html! {
            if !shelf.is_empty() {
                <section id={EARLIER_WORK} tabindex="-1" class="shelf stack" aria-label={texts.shelf()}>
                    <h3>{ texts.shelf() }</h3>
                    { for shelf.iter().enumerate().map(|(place, draft)| self.shelf_row(place, draft)) }
                </section>
            }
        }
    }

    fn shelf_row(&self, place: usize, draft: &HomeworkDraft) -> Html {
        let texts = self.texts;
        let name = texts.earlier_homework(&draft.title, draft.items.len());
        let name = match self.composer.is_original(draft) {
            Some(true) => texts.original(&name),
            Some(false) => texts.own_version(&name),
            None => name,
        };
        let open = self.reopen_button(&name, place);
        let text = Composer::shelved_text(draft);
        earlier_row(self.app, open, name, text, texts.lang())
    }

    fn item(&self, place: usize, item: &DraftItem) -> Html {
        let texts = self.texts;
        let kind = item.kind();
        let inputs = self.item_inputs(place, item);

        let mut rows = inputs.wording;
        rows.extend(self.answers_with_keys(item, inputs.answers));
        if kind == ItemKind::Question {
            rows.push(self.reason_field(place, item));
        }
        if kind == ItemKind::Task
            && let Some(rubric) = item.rubric()
        {
            rows.push(self.task_rubric(place, item, rubric));
        }

        let errors = self.errors(Some(place));
        html! {
            <li id={draft_item(place)} tabindex="-1" class={classes!("stack-top", "subcard", (!errors.is_empty()).then_some("mistaken"))}>
                <div class="item-head row-dense">
                    <h3>{ place + 1 }{ ". " }{ self.kind_name(kind) }</h3>
                    { inputs.points }
                    { self.item_tools(place) }
                </div>
                { for rows }
                if kind == ItemKind::Experiment { <p class="hint">{ texts.experiment_is() }</p> }
                if inputs.has_placeholder { <p class="hint">{ texts.placeholders() }</p> }
                for error in errors { <p class="problem">{ error.message }</p> }
            </li>
        }
    }

    fn kind_name(&self, kind: ItemKind) -> String {
        let texts = self.texts;
        match kind {
            ItemKind::Task => texts.task().to_owned(),
            ItemKind::Question => texts.question().to_owned(),
            ItemKind::Exercise(kind, level) => texts.exercise(kind.title(texts.lang()), level),
            ItemKind::Experiment => ExperimentTexts::new(texts.lang()).title().to_owned(),
            ItemKind::Other => texts.other_card().to_owned(),
        }
    }

    fn item_inputs(&self, place: usize, item: &DraftItem) -> ItemInputs {
        let texts = self.texts;
        let experiment = ExperimentTexts::new(texts.lang());
        let kind = item.kind();

        let mut inputs = ItemInputs::default();
        for (field, text) in item.fields(texts.lang()) {
            inputs.has_placeholder |= text.contains('{');
            let oninput = self.on_type(move |text| ComposerMsg::Change(place, field, text));
            let label = match field {
                ItemField::Points => {
                    inputs.points = html! {
                        <label class="field"><span>{ texts.points() }</span><input inputmode="decimal" size="3" value={text} {oninput} /></label>
                    };
                    continue;
                }
                ItemField::Caption => texts.caption().to_owned(),
                ItemField::Text => texts.context().to_owned(),
                ItemField::Steps => experiment.steps().to_owned(),
                ItemField::ModelAnswer => experiment.model_answer().to_owned(),
                ItemField::Ask if kind == ItemKind::Experiment => texts.question().to_owned(),
                ItemField::Ask => self.kind_name(kind),
                ItemField::Answer(place) => texts.answer(place + 1),
            };

            let row = html! { <label class="wording"><span>{ label }</span><textarea rows="1" value={text} {oninput} /></label> };
            if let ItemField::Answer(place) = field {
                inputs.answers.push((place, row));
            } else {
                inputs.wording.push(row);
            }
        }
        inputs
    }

    /// Puts the key under each answer. An answer without a text field shows its server.
    fn answers_with_keys(&self, item: &DraftItem, mut fields: Vec<(usize, Html)>) -> Vec<Html> {
        let texts = self.texts;
        let answers = item.rubric().map(|rubric| rubric.answers(texts.lang()));

        let mut rows = Vec::new();
        for (index, answer) in answers.iter().flatten().enumerate() {
            let position = fields.iter().position(|(other, _)| *other == index);
            rows.push(match position {
                Some(position) => fields.remove(position).1,
                None => html! { <p class="wording"><span>{ texts.answer(index + 1) }</span>{ for answer.server.map(|id| id.to_string()) }</p> },
            });
            rows.push(self.answer_key(answer));
        }

        // An item with a mistake has no key.
        rows.extend(fields.into_iter().map(|(_, row)| row));
        rows
    }

    fn reason_field(&self, place: usize, item: &DraftItem) -> Html {
        let texts = self.texts;
        let oninput = self.on_type(move |text| ComposerMsg::SetReason(place, text));
        html! {
            <>
                <label class="wording"><span>{ texts.reason() }</span><textarea rows="1" value={item.reason(texts.lang()).to_owned()} {oninput} /></label>
                <p class="answer-key">{ texts.reason_is() }</p>
            </>
        }
    }

    /// The buttons that edit, move and remove an item.
    fn item_tools(&self, place: usize) -> Html {
        let texts = self.texts;
        let number = place + 1;
        let remove = self.press(move || {
            focus(&[UNDO]);
            ComposerMsg::Remove(place)
        });

        html! {
            <div class="item-tools row-dense">
                { named_button(texts.edit(number), texts.edit_short(), self.press(move || ComposerMsg::Edit(Some(place)))) }
                { self.swap_button(texts.up(number), "↑", place, place.saturating_sub(1)) }
                { self.swap_button(texts.down(number), "↓", place + 1, place + 1) }
                { named_button(texts.remove(number), "✕", remove) }
            </div>
        }
    }

    /// Swaps the item at `lower` with the one above it. The focus follows the moved item to `target`.
    fn swap_button(&self, name: String, sign: &str, lower: usize, target: usize) -> Html {
        if !(1..self.composer.draft.items.len()).contains(&lower) {
            return html! { <button type="button" class="quiet" disabled=true aria-label={name}>{ sign }</button> };
        }

        let swap = self.press(move || {
            focus_new(draft_item(target));
            ComposerMsg::MoveUp(lower)
        });
        named_button(name, sign, swap)
    }
}
