//! *Details*: the tabs between the stage and the logs. The browser remembers whether they are open, the tab and the
//! width.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::texts::ShellTexts;
use crate::ui::widgets::arrows::Arrow;
use crate::ui::widgets::hooks::{RUN, StorageArea, focus, focus_new};
use crate::ui::widgets::tabs::{Tab, Tabs};
use crate::ui::widgets::text::use_lang;

pub(super) const INSPECTOR: &str = "inspector";
pub(super) const COMPARISON: &str = "comparison";
pub(super) const OPERATIONS: &str = "operations";
pub(super) const NETWORK: &str = "network";
// These tabs exist only after the user has asked for them.
pub(super) const BRANCH_TREE: &str = "branch-tree";
pub(super) const EDITOR: &str = "editor";
pub(super) const PRESENTATION: &str = "presentation";
pub(super) const SEEDS_TAB: &str = "seeds";
/// The id of the header's button.
pub(super) const DETAILS: &str = "details";

const OPEN_KEY: &str = "flotilla-details";
const TAB_KEY: &str = "flotilla-details-tab";
const WIDTH_KEY: &str = "flotilla-details-width";
/// In pixels.
const WIDTH_MIN: i32 = 420;
const WIDTH_MAX: i32 = 700;
const WIDTH_STEP: i32 = 20;

#[derive(Clone, PartialEq)]
pub(super) struct DetailsState {
    pub(super) is_open: bool,
    tab: AttrValue,
    /// The tabs that the user has asked for and not closed.
    asked: Rc<RefCell<Vec<&'static str>>>,
    pub(super) on_open: Callback<bool>,
    on_choose: Callback<&'static str>,
    /// Opens Details at that tab, and moves the focus there.
    pub(super) on_tab: Callback<&'static str>,
}

#[hook]
pub(super) fn use_details() -> DetailsState {
    let is_open = use_state_eq(|| StorageArea::Browser.recall(OPEN_KEY).as_deref() == Some("open"));
    // Setting the same tab again must render, because `asked` may have changed.
    let tab =
        use_state(|| AttrValue::from(StorageArea::Browser.recall(TAB_KEY).unwrap_or_default()));
    let asked = use_mut_ref(Vec::new);
    let on_open = use_callback(is_open.setter(), |is_open, set| {
        StorageArea::Browser.remember(OPEN_KEY, if is_open { "open" } else { "closed" });
        set.set(is_open);
    });
    let on_choose = use_callback(tab.setter(), |tab: &'static str, set| {
        StorageArea::Browser.remember(TAB_KEY, tab);
        set.set(tab.into());
    });
    let on_tab = use_callback((), {
        let (on_open, on_choose, asked) = (on_open.clone(), on_choose.clone(), asked.clone());
        move |tab, ()| {
            if !asked.borrow().contains(&tab) {
                asked.borrow_mut().push(tab);
            }
            on_open.emit(true);
            on_choose.emit(tab);
            focus_new(format!("tab-{tab}"));
        }
    });
    DetailsState {
        is_open: *is_open,
        tab: (*tab).clone(),
        asked,
        on_open,
        on_choose,
        on_tab,
    }
}

impl DetailsState {
    pub(super) fn is_asked(&self, tab: &'static str) -> bool {
        self.asked.borrow().contains(&tab)
    }

    /// Removes a tab that the user has asked for.
    pub(super) fn on_close(&self, tab: &'static str) -> Callback<()> {
        let asked = self.asked.clone();
        self.on_choose.reform(move |()| {
            asked.borrow_mut().retain(|other| *other != tab);
            focus(&[RUN]);
            INSPECTOR
        })
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct DetailsProps {
    pub(super) state: DetailsState,
    pub(super) tabs: Vec<Tab>,
}

#[component]
pub(super) fn Details(props: &DetailsProps) -> Html {
    let texts = ShellTexts::new(use_lang());
    let node = use_node_ref();
    let width = use_state_eq(|| StorageArea::Browser.recall(WIDTH_KEY)?.parse::<i32>().ok());
    let widen = {
        let (node, width) = (node.clone(), width.setter());
        move |pixels: i32| {
            let now = node.cast::<Element>().map_or(0, |node| node.client_width());
            let then = (now + pixels).clamp(WIDTH_MIN, WIDTH_MAX);
            StorageArea::Browser.remember(WIDTH_KEY, &then.to_string());
            width.set(Some(then));
        }
    };
    let onpointerdown = |event: PointerEvent| {
        // Fails only for a pointer that is gone.
        let _ = (event.target_unchecked_into::<Element>()).set_pointer_capture(event.pointer_id());
    };
    let onpointermove = {
        let widen = widen.clone();
        move |event: PointerEvent| {
            let edge: Element = event.target_unchecked_into();
            if edge.has_pointer_capture(event.pointer_id()) {
                widen(edge.client_width() / 2 - event.offset_x());
            }
        }
    };
    let onkeydown = move |event: KeyboardEvent| match Arrow::of(&event) {
        Some(Arrow::Left) => widen(WIDTH_STEP),
        Some(Arrow::Right) => widen(-WIDTH_STEP),
        _ => {}
    };
    let onclick = props.state.on_open.reform(|_| {
        focus(&[DETAILS, RUN]);
        false
    });
    html! {
        <div ref={node} class="details" style={width.map(|width| format!("--details: {width}px"))}>
            <Tabs label={texts.details()} tabs={props.tabs.clone()} chosen={&props.state.tab}
                on_choose={&props.state.on_choose} />
            <button type="button" class="quiet icon-button details-close" aria-label={texts.close_details()}
                title={texts.close_details()} {onclick}>{ "✕" }</button>
            <div class="details-edge" role="separator" tabindex="0" aria-orientation="vertical"
                aria-label={texts.details_width()} aria-valuemin={WIDTH_MIN.to_string()}
                aria-valuemax={WIDTH_MAX.to_string()} aria-valuenow={width.unwrap_or(WIDTH_MIN).to_string()}
                {onpointerdown} {onpointermove} {onkeydown}></div>
        </div>
    }
}
