//! The items of a menu. [`popover`](super::popover) puts a menu on the page.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::arrows::move_focus;
use super::icon::{self, icon};
use super::popover::close_around;

#[derive(Clone, PartialEq)]
pub struct Item {
    pub label: AttrValue,
    /// The reason why it cannot be chosen now.
    pub barred: Option<AttrValue>,
    pub on_pick: Callback<()>,
    /// `false` if a lesson's task forbids it: its menu leaves it out.
    pub is_allowed: bool,
    /// `true` if it stays in sight in a menu with a fold.
    is_common: bool,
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
            is_common: false,
            begins_group: false,
            form: ItemForm::Line,
        }
    }

    /// Bars the item if there is a reason. An earlier reason stays.
    pub fn barred(mut self, reason: Option<impl Into<AttrValue>>) -> Self {
        self.barred = self.barred.or(reason.map(Into::into));
        self
    }

    pub fn common_if(mut self, is_common: bool) -> Self {
        self.is_common = is_common;
        self
    }

    /// Draws a rule above the item.
    pub fn beginning(mut self) -> Self {
        self.begins_group = true;
        self
    }

    /// Puts the item into the row of choices with that name, where it reads `short`.
    pub fn in_row(
        mut self,
        row: &'static str,
        short: impl Into<AttrValue>,
        is_checked: bool,
    ) -> Self {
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

/// The item that unfolds all items but the common ones.
#[derive(Clone, PartialEq)]
pub struct MenuFold {
    pub label: AttrValue,
    /// Names the subjects of these items.
    pub subjects: AttrValue,
}

#[derive(Properties, PartialEq)]
pub struct MenuProps {
    pub label: AttrValue,
    pub items: Vec<Item>,
    #[prop_or_default]
    pub fold: Option<MenuFold>,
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

    html! {
        <div class="menu" role="menu" aria-label={&props.label} {onkeydown} {onpointerdown}>
            if let Some(fold) = props.fold.clone() {
                <FoldedItems items={props.items.clone()} {fold} {pick} />
            } else {
                { groups(&props.items, &pick) }
            }
        </div>
    }
}

/// Gets the press and the callback of its item.
type PickItem = Callback<(MouseEvent, Callback<()>)>;

#[derive(Properties, PartialEq)]
struct FoldedItemsProps {
    items: Vec<Item>,
    fold: MenuFold,
    pick: PickItem,
}

/// The other items take the place of the common ones, so the menu needs no more height. Their rows come first.
#[component]
fn FoldedItems(FoldedItemsProps { items, fold, pick }: &FoldedItemsProps) -> Html {
    let is_unfolded = use_state_eq(|| false);
    let (common, mut others): (Vec<_>, Vec<_>) =
        items.iter().cloned().partition(|item| item.is_common);
    others.sort_by_key(|item| item.row().is_none());

    let onclick = {
        let is_unfolded = is_unfolded.clone();
        move |_| is_unfolded.set(!*is_unfolded)
    };
    html! {
        <>
            if !*is_unfolded { { group(&common, pick) } }
            <button type="button" class="menu-fold" role="menuitem" tabindex="-1" aria-expanded={is_unfolded.to_string()} {onclick}>
                { fold.label.clone() }{ icon(icon::DOWN) }
                if !*is_unfolded { { " " }<small>{ fold.subjects.clone() }</small> }
            </button>
            if *is_unfolded { { for others.chunk_by(|one, next| one.row() == next.row()).map(|items| group(items, pick)) } }
        </>
    }
}

fn groups(items: &[Item], pick: &PickItem) -> Html {
    let groups = items.chunk_by(|one, next| !next.begins_group && one.row() == next.row());
    groups.map(|items| group(items, pick)).collect()
}

fn group(items: &[Item], pick: &PickItem) -> Html {
    let row = items[0].row();
    html! {
        <div role="group" class={classes!(row.map(|_| "menu-row"))} aria-label={row.cloned()}>
            if let Some(row) = row { <span aria-hidden="true">{ row }</span> }
            { for items.iter().map(|item| button(item, pick)) }
        </div>
    }
}

fn button(item: &Item, pick: &PickItem) -> Html {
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
