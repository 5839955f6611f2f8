//! The inspector shows the selection's fields, their changes in the last event, and an explanation.

use web_sys::HtmlElement;
use yew::prelude::*;

use super::changes::changes;
use super::copies::copies;
use super::copy::Copy;
use super::group::group;
use super::subject::{gone, title};
use super::texts::InspectorTexts;
use super::value::ValueRenderer;
use crate::inspect::Name;
use crate::raft::NodeId;
use crate::ui::session::Session;
use crate::ui::session::act::use_act;
use crate::ui::session::selection::Selection;
use crate::ui::session::view::{Inspected, Still};
use crate::ui::widgets::hooks::{CLUSTER, focus, use_kept_focus};
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::text::{sentence, use_lang};
use crate::why::Why;

/// The id of the inspector's tab.
const TAB: &str = "tab-inspector";

#[derive(Properties, PartialEq)]
pub(crate) struct InspectorProps {
    pub(crate) session: Session,
    /// Renders the inspector again at another moment.
    pub(crate) still: Still,
    /// Changes are shown only while paused.
    pub(crate) running: bool,
    /// Renders the inspector again when a replay has found more.
    pub(crate) frame: u32,
    pub(crate) selected: Option<Selection>,
    pub(crate) on_select: Callback<Option<Selection>>,
}

#[component]
pub(crate) fn Inspector(props: &InspectorProps) -> Html {
    let on_act = use_act();
    let lang = use_lang();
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
        on_act: on_act.clone(),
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
            { why(&inspected, selection, &renderer) }
            { votes(&inspected.votes, &renderer) }
            if let Some(all) = &inspected.changes {
                { changes(all, inspected.event, &renderer) }
            }
            { fields(&inspected, &renderer) }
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

/// Renders the explanation, or says that the subject does not exist.
fn why(inspected: &Inspected, selection: Selection, renderer: &ValueRenderer) -> Html {
    let texts = renderer.texts();
    let said = inspected
        .why
        .as_ref()
        .map(|why| sentence(why.sentence(renderer.lang)));
    let gone = said.is_none().then(|| gone(selection, inspected, texts));
    html! {
        <>
            { for gone.map(|gone| html! { <p class="sub">{ gone }</p> }) }
            { for said.map(|said| html! { <p class="why">{ said }</p> }) }
        </>
    }
}

/// Renders the reason for each voter's decision.
fn votes(all: &[(NodeId, Why)], renderer: &ValueRenderer) -> Html {
    let vote = |(voter, why): &(NodeId, Why)| {
        let voter = *voter;
        html! {
            <li>
                { renderer.select(Selection::Node(voter), voter.to_string(), None) }
                { " " }{ sentence(why.sentence(renderer.lang)) }
            </li>
        }
    };
    html! {
        if !all.is_empty() {
            <section class="group">
                <h4>{ renderer.texts().votes() }</h4>
                <ul class="votes">{ for all.iter().map(vote) }</ul>
            </section>
        }
    }
}

fn fields(inspected: &Inspected, renderer: &ValueRenderer) -> Html {
    let groups = inspected.inspection.iter().flat_map(|of| &of.groups);
    let shown = groups.map(|of| match of.name {
        Name::Copies => copies(of, inspected.way.as_ref(), renderer),
        _ => group(of, renderer),
    });
    html! { <div class="groups">{ for shown }</div> }
}
