//! *Details*: the tabs between the stage and the logs. The browser remembers whether they are open, the tab and the
//! width.

use web_sys::Element;
use yew::prelude::*;

use super::texts::ShellTexts;
use crate::ui::views::branches::COMPARISON;
use crate::ui::widgets::arrows::Arrow;
use crate::ui::widgets::hooks::{RUN, StorageArea, focus, focus_new};
use crate::ui::widgets::tabs::{Tab, Tabs};
use crate::ui::widgets::text::use_lang;

// The browser's storage and saved presentations name views by their ids.
pub(super) const INSPECTOR: &str = "inspector";
pub(super) const OPERATIONS: &str = "operations";
pub(super) const NETWORK: &str = "network";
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
    /// The id of the chosen view.
    tab: AttrValue,
    pub(super) on_open: Callback<bool>,
    on_choose: Callback<&'static str>,
    /// Opens Details at that tab, and moves the focus there.
    pub(super) on_tab: Callback<&'static str>,
}

#[hook]
pub(super) fn use_details() -> DetailsState {
    let is_open = use_state_eq(|| StorageArea::Browser.recall(OPEN_KEY).as_deref() == Some("open"));
    let tab = use_state_eq(|| match StorageArea::Browser.recall(TAB_KEY) {
        // The tree of branches leads to the comparison.
        Some(tab) if tab == COMPARISON => BRANCH_TREE.into(),
        tab => AttrValue::from(tab.unwrap_or_default()),
    });
    let on_open = use_callback(is_open.setter(), |is_open, set| {
        StorageArea::Browser.remember(OPEN_KEY, if is_open { "open" } else { "closed" });
        set.set(is_open);
    });
    let on_choose = use_callback(tab.setter(), |tab: &'static str, set| {
        StorageArea::Browser.remember(TAB_KEY, tab);
        set.set(tab.into());
    });
    let on_tab = use_callback((), {
        let (on_open, on_choose) = (on_open.clone(), on_choose.clone());
        move |tab, ()| {
            on_open.emit(true);
            on_choose.emit(tab);
            focus_new(format!("tab-{tab}"));
        }
    });
    DetailsState {
        is_open: *is_open,
        tab: (*tab).clone(),
        on_open,
        on_choose,
        on_tab,
    }
}

impl DetailsState {
    /// Closes Details, and moves the focus to the button that opens them.
    pub(super) fn on_close<E: 'static>(&self) -> Callback<E> {
        self.on_open.reform(|_| {
            focus(&[DETAILS, RUN]);
            false
        })
    }
}

/// A tab of Details. Several views of one question share a tab, and a second row chooses between them.
#[derive(Clone, PartialEq)]
pub(super) struct DetailsTab {
    pub(super) id: &'static str,
    pub(super) title: &'static str,
    pub(super) views: Vec<Tab>,
}

impl From<Tab> for DetailsTab {
    fn from(view: Tab) -> Self {
        Self {
            id: view.id,
            title: view.title,
            views: vec![view],
        }
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct DetailsProps {
    pub(super) state: DetailsState,
    pub(super) tabs: Vec<DetailsTab>,
}

/// Renders both rows of tabs. A tab opens with the view that it showed last.
#[hook]
fn use_tabs(props: &DetailsProps, label: &'static str) -> Html {
    let DetailsProps { state, tabs } = props;
    let recent = use_mut_ref(Vec::<AttrValue>::new);
    recent.borrow_mut().retain(|view| *view != state.tab);
    recent.borrow_mut().push(state.tab.clone());
    let has_view = |tab: &&DetailsTab| tab.views.iter().any(|view| state.tab == view.id);
    let chosen = tabs.iter().find(has_view).map_or("", |tab| tab.id);
    let all = tabs.clone();
    let on_choose = state.on_choose.reform(move |id| {
        let views = all.iter().filter(|tab| tab.id == id);
        let views = views.flat_map(|tab| &tab.views).map(|view| view.id);
        let age = |view: &&str| recent.borrow().iter().position(|seen| seen == view);
        views.rev().max_by_key(age).unwrap_or(id)
    });
    let outer = |tab: &DetailsTab| {
        if let [only] = &tab.views[..] {
            return only.clone();
        }
        let (DetailsTab { id, title, views }, state) = (tab.clone(), state.clone());
        Tab::new(id, title, move || {
            html! { <Tabs label={title} tabs={views.clone()} chosen={&state.tab} on_choose={&state.on_choose} /> }
        })
    };
    html! { <Tabs {label} tabs={Vec::from_iter(tabs.iter().map(outer))} {chosen} {on_choose} /> }
}

#[component]
pub(super) fn Details(props: &DetailsProps) -> Html {
    let texts = ShellTexts::new(use_lang());
    let (node, tabs) = (use_node_ref(), use_tabs(props, texts.details()));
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
    let onclick = props.state.on_close();
    html! {
        <div ref={node} class="details" style={width.map(|width| format!("--details: {width}px"))}>
            { tabs }
            <button type="button" class="quiet icon-button details-close" aria-label={texts.close_details()}
                title={texts.close_details()} {onclick}>{ "✕" }</button>
            <div class="details-edge" role="separator" tabindex="0" aria-orientation="vertical"
                aria-label={texts.details_width()} aria-valuemin={WIDTH_MIN.to_string()}
                aria-valuemax={WIDTH_MAX.to_string()} aria-valuenow={width.unwrap_or(WIDTH_MIN).to_string()}
                {onpointerdown} {onpointermove} {onkeydown}></div>
        </div>
    }
}
