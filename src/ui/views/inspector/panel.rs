//! The inspector shows the selection's fields, their changes in the last event, and an explanation.

use web_sys::HtmlElement;
use yew::prelude::*;

use super::copy::Copy;
use super::subject::{gone, title};
use super::texts::InspectorTexts;
use super::value::ValueRenderer;
use crate::ui::session::Session;
use crate::ui::session::act::use_act;
use crate::ui::session::selection::Selection;
use crate::ui::session::view::MomentKey;
use crate::ui::widgets::hooks::{CLUSTER, focus, use_kept_focus};
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::text::{sentence, use_lang};

/// The id of the inspector's tab.
const TAB: &str = "tab-inspector";

#[derive(Properties, PartialEq)]
pub(crate) struct InspectorProps {
    pub(crate) session: Session,
    /// Renders the inspector again at another moment.
    pub(crate) still: MomentKey,
    /// Changes are shown only while paused.
    pub(crate) running: bool,
    /// Renders the inspector again when a replay has found more.
    pub(crate) frame: u32,
    pub(crate) selected: Option<Selection>,
    pub(crate) on_select: Callback<Option<Selection>>,
}

#[component]
pub(crate) fn Inspector(props: &InspectorProps) -> Html {
    let (on_act, lang) = (use_act(), use_lang());
    let texts = InspectorTexts::new(lang);
    let scroller = use_scroller(props.selected);
    let Some(selection) = props.selected else {
        let ask = (props.on_select).reform(|_: MouseEvent| {
            // The focused button is about to disappear.
            focus(&[TAB, CLUSTER]);
            Some(Selection::Leader)
        });
        let nothing = html! {
            <div class="empty">
                <p>{ texts.empty() }</p>
                <button type="button" onclick={ask}>{ texts.why_leads() }</button>
            </div>
        };
        return panel("panel-inspector", texts.title(), Html::default(), nothing);
    };
    let inspected = props.session.inspect(selection.into());
    let renderer = ValueRenderer {
        lang,
        on_select: props.on_select.clone(),
        on_act,
    };
    let name = title(selection, inspected.inspection.as_ref(), lang);
    let text = {
        let session = props.session.clone();
        Callback::from(move |()| {
            let inspection = session.inspect(selection.into()).inspection;
            inspection.map(|of| of.to_json()).unwrap_or_default()
        })
    };
    let content = html! {
        <div ref={scroller} class="scroller inspector" tabindex="0" role="group" aria-label={texts.title()}>
            <div key={selection.key()}>
            <div class="inspector-head">
                <h3>{ name.clone() }</h3>
                if inspected.inspection.is_some() {
                    <Copy {text} of={name} />
                }
            </div>
            if let Some(why) = &inspected.why {
                <p class="why">{ sentence(why.sentence(lang)) }</p>
            } else {
                <p class="sub">{ gone(selection, &inspected, texts) }</p>
            }
            if !inspected.votes.is_empty() {
                <section class="group">
                    <h4>{ texts.votes() }</h4>
                    <ul class="votes">
                        for (voter, why) in &inspected.votes { <li>{ renderer.node(*voter) }{ " " }{ sentence(why.sentence(lang)) }</li> }
                    </ul>
                </section>
            }
            if let Some(all) = &inspected.changes { { renderer.changes(all, inspected.event) } }
            <div class="groups">
                for group in inspected.inspection.iter().flat_map(|it| &it.groups) { { renderer.group(group, inspected.way.as_ref()) } }
            </div>
            </div>
        </div>
    };
    panel("panel-inspector", texts.title(), Html::default(), content)
}

/// Returns the scrolling element. It scrolls to the top for a new selection, and takes the focus
/// from children that disappear.
#[hook]
fn use_scroller(selected: Option<Selection>) -> NodeRef {
    let scroller = use_node_ref();
    use_effect_with(selected, {
        let scroller = scroller.clone();
        move |_| {
            if let Some(element) = scroller.cast::<HtmlElement>() {
                element.set_scroll_top(0);
            }
        }
    });
    use_kept_focus(&scroller, &[TAB, CLUSTER]);
    scroller
}
