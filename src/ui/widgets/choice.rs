//! A list to choose from.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::hooks::{After, use_frames_while};
use crate::raft::NodeId;

#[derive(Properties, PartialEq)]
pub(crate) struct ChoiceProps {
    /// Its id, if something looks for it.
    #[prop_or_default]
    pub id: Option<AttrValue>,
    #[prop_or_default]
    pub class: Classes,
    /// Its name, if no label gives it one.
    #[prop_or_default]
    pub label: Option<AttrValue>,
    /// More about it.
    #[prop_or_default]
    pub title: Option<AttrValue>,
    /// The value of each option, and what it says.
    pub options: Vec<(AttrValue, AttrValue)>,
    /// The value that holds.
    pub chosen: AttrValue,
    /// Another value is to hold.
    pub on_choose: Callback<String>,
}

/// The browser's own list. It shows what holds, also where that changes by itself or a choice comes to nothing:
/// in a list from which somebody has chosen no attribute of an option chooses another.
#[function_component]
pub(crate) fn Choice(props: &ChoiceProps) -> Html {
    let list = use_node_ref();
    // From a choice to the next frame, in which it is known what has come of it.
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
    /// Its name, if no label gives it one.
    pub label: Option<AttrValue>,
    /// The nodes that there are.
    pub nodes: Vec<NodeId>,
    /// The text of the option for all nodes.
    pub all: AttrValue,
    /// The node that is chosen; one that is not there is none.
    pub chosen: Option<NodeId>,
    /// Another node is to be chosen, or none in particular.
    pub on_choose: Callback<Option<NodeId>>,
}

/// A choice of a node, or of all of them.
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
