//! The items of a menu. [`popover`](super::popover) puts a menu on the page.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::arrows::move_focus;
use super::popover::close_around;

#[derive(Clone, PartialEq)]
pub struct Item {
    pub label: AttrValue,
    /// The reason why it cannot be chosen now.
    pub barred: Option<AttrValue>,
    pub on_pick: Callback<()>,
    /// `false` if a lesson's task forbids it: its menu leaves it out.
    pub is_allowed: bool,
    begins_group: bool,
    form: ItemForm,
}

#[derive(Clone, PartialEq)]
enum ItemForm {
    Line,
    InRow {
        row: AttrValue,
        short: AttrValue,
        /// `None` unless the row's items are choices that exclude each other.
        is_checked: Option<bool>,
    },
}

impl Item {
    pub fn new(label: impl Into<AttrValue>, on_pick: Callback<()>) -> Self {
        Self {
            label: label.into(),
            barred: None,
            on_pick,
            is_allowed: true,
            begins_group: false,
            form: ItemForm::Line,
        }
    }

    /// Bars the item if there is a reason. An earlier reason stays.
    pub fn barred(mut self, reason: Option<impl Into<AttrValue>>) -> Self {
        self.barred = self.barred.or(reason.map(Into::into));
        self
    }

    /// Draws a rule above the item.
    pub fn beginning(mut self) -> Self {
        self.begins_group = true;
        self
    }

    /// Puts the item into the row of choices with that name, where it reads `short`.
    pub fn in_row(mut self, row: &'static str, short: &'static str, is_checked: bool) -> Self {
        self.form = ItemForm::InRow {
            row: row.into(),
            short: short.into(),
            is_checked: Some(is_checked),
        };
        self
    }

    /// Puts the item into a row that offers one action for several things. There it reads `short`.
    pub fn in_action_row(mut self, row: &'static str, short: String) -> Self {
        self.form = ItemForm::InRow {
            row: row.into(),
            short: short.into(),
            is_checked: None,
        };
        self
    }

    const fn row(&self) -> Option<&AttrValue> {
        match &self.form {
            ItemForm::InRow { row, .. } => Some(row),
            ItemForm::Line => None,
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct MenuProps {
    pub label: AttrValue,
    pub items: Vec<Item>,
}

#[component]
pub fn Menu(props: &MenuProps) -> Html {
    // A finger that lifts after the long press that opened the menu chooses nothing.
    let was_pressed = use_mut_ref(|| false);
    let onpointerdown = {
        let was_pressed = was_pressed.clone();
        move |_| *was_pressed.borrow_mut() = true
    };
    let pick = Callback::from(move |(event, on_pick): (MouseEvent, Callback<()>)| {
        event.stop_propagation();
        let by_keyboard = event.detail() == 0;
        if by_keyboard || *was_pressed.borrow() {
            close_around(&event);
            on_pick.emit(());
        }
    });

    let onkeydown = |event: KeyboardEvent| match event.key().as_str() {
        "Tab" => close_around(&event),
        "Escape" => {}
        _ => {
            event.stop_propagation();
            move_focus(&event, "[role=menu]", "[role^=menuitem]");
        }
    };

    let groups = props
        .items
        .chunk_by(|one, next| !next.begins_group && one.row() == next.row());
    html! {
        <div class="menu" role="menu" aria-label={&props.label} {onkeydown} {onpointerdown}>
            { for groups.map(|items| group(items, &pick)) }
        </div>
    }
}

fn group(items: &[Item], pick: &Callback<(MouseEvent, Callback<()>)>) -> Html {
    let row = items[0].row();
    html! {
        <div role="group" class={classes!(row.map(|_| "menu-row"))} aria-label={row.cloned()}>
            if let Some(row) = row { <span aria-hidden="true">{ row }</span> }
            { for items.iter().map(|item| button(item, pick)) }
        </div>
    }
}

fn button(item: &Item, pick: &Callback<(MouseEvent, Callback<()>)>) -> Html {
    let on_pick = item.on_pick.clone();
    let onclick = item
        .barred
        .is_none()
        .then(|| pick.reform(move |event| (event, on_pick.clone())));

    let (text, checked) = match &item.form {
        ItemForm::Line => (item.label.as_str(), None),
        ItemForm::InRow {
            short, is_checked, ..
        } => (
            &**short,
            is_checked.map(|is_checked| is_checked.to_string()),
        ),
    };
    let role = if checked.is_some() {
        "menuitemradio"
    } else {
        "menuitem"
    };
    let title = item.barred.clone();

    // Touch and keyboard users see no tooltip, so the focused item shows the reason.
    html! {
        <button type="button" {role} tabindex="-1"
            aria-disabled={item.barred.as_ref().map(|_| "true")} aria-checked={checked} aria-label={&item.label}
            {title} {onclick}>
            { text }
            if let Some(reason) = &item.barred { <small aria-hidden="true">{ reason }</small> }
        </button>
    }
}

/// Focuses an HTML or SVG element, if it can take the focus.
pub fn focus(element: &Element) {
    // SVG elements have the same `focus`, which the binding looks up by name.
    let _ = element.unchecked_ref::<HtmlElement>().focus();
}
