//! A drop-down list.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::hooks::{After, use_frames_while};
use crate::raft::NodeId;

#[derive(Properties, PartialEq)]
pub(crate) struct ChoiceProps {
    #[prop_or_default]
    pub id: Option<AttrValue>,
    #[prop_or_default]
    pub class: Classes,
    /// The accessible name, if no visible label gives one.
    #[prop_or_default]
    pub label: Option<AttrValue>,
    #[prop_or_default]
    pub title: Option<AttrValue>,
    /// The value and the text of each option.
    pub options: Vec<(AttrValue, AttrValue)>,
    pub chosen: AttrValue,
    pub on_choose: Callback<String>,
}

/// A native `<select>` that always shows `chosen`, even if that changes by itself or a choice is
/// refused. An effect sets the value, because the browser ignores `selected` attributes after the
/// user has chosen.
#[function_component]
pub(crate) fn Choice(props: &ChoiceProps) -> Html {
    let list = use_node_ref();
    // `true` from a choice until the next frame, when its result is known.
    let is_new = use_state_eq(|| false);
    let settle = use_callback(is_new.setter(), |_, is_new| {
        is_new.set(false);
        After::Rest
    });
    use_frames_while(*is_new, settle);
    use_effect_with((*is_new, props.chosen.clone(), props.options.clone()), {
        let list = list.clone();
        move |(is_new, chosen, _)| {
            if let Some(list) = list.cast::<HtmlSelectElement>().filter(|_| !is_new) {
                list.set_value(chosen);
            }
        }
    });
    let onchange = {
        let on_choose = props.on_choose.clone();
        move |event: Event| {
            is_new.set(true);
            on_choose.emit(event.target_unchecked_into::<HtmlSelectElement>().value());
        }
    };
    let option =
        |(value, says): &(AttrValue, AttrValue)| html! { <option {value}>{ says }</option> };
    html! {
        <select ref={list} id={props.id.clone()} class={props.class.clone()} aria-label={props.label.clone()}
            title={props.title.clone()} {onchange}>
            { for props.options.iter().map(option) }
        </select>
    }
}

pub(crate) struct NodeChoiceProps {
    /// The accessible name, if no visible label gives one.
    pub label: Option<AttrValue>,
    pub nodes: Vec<NodeId>,
    /// The text of the option for all servers.
    pub all: AttrValue,
    /// A server that is not in `nodes` counts as `None`.
    pub chosen: Option<NodeId>,
    pub on_choose: Callback<Option<NodeId>>,
}

/// Renders a choice of one server or all.
pub(crate) fn node_choice(props: &NodeChoiceProps) -> Html {
    let name = |node: NodeId| AttrValue::from(node.to_string());
    let all = (AttrValue::default(), props.all.clone());
    let nodes = props.nodes.iter().map(|&node| (name(node), name(node)));
    let options: Vec<_> = std::iter::once(all).chain(nodes).collect();
    let chosen = props.chosen.filter(|node| props.nodes.contains(node));
    let chosen = chosen.map(name).unwrap_or_default();
    let on_choose = props.on_choose.reform(|name: String| name.parse().ok());
    html! { <Choice label={props.label.clone()} {options} {chosen} {on_choose} /> }
}
