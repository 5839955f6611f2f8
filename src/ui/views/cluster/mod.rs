//! The stage: the cluster as a figure, and what can be done to it with a click.
//!
//! The picture itself is in `stage`. This module adds menus, notes and the choice of groups.

mod choosing;
mod conditions;
mod course;
pub(crate) mod course_texts;
mod figure;
mod grouping;
mod hint;
pub(crate) mod menu_text;
mod menus;
mod note;
mod popup;
mod text;
mod toolbar;

use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::session::view::{MovingRef, NODES_MAX, NodeView, RoleView, Still};
use crate::ui::widgets::hooks::{CLUSTER, focus_from};
use crate::ui::widgets::menu::focus;
use crate::ui::widgets::shared::Shared;
use crate::ui::widgets::text::{Lang, use_lang};
use choosing::{Choosing, ChoosingProps};
use figure::Figure;
use grouping::Grouping;
pub(crate) use hint::hint;
use popup::Popup;
pub use text::role;
pub(crate) use text::{StageText, cluster, terms};
use toolbar::{ToolbarProps, toolbar};

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::raft::{NodeId, NodeSet};
use crate::scenario::Verb;
use crate::sim::{Config, NetworkConfig};

/// Props of [`Stage`].
#[derive(Properties, PartialEq)]
pub struct StageProps {
    /// The nodes, in order of their numbers.
    pub nodes: Rc<[NodeView]>,
    /// What is cut, each in one direction.
    pub cuts: Rc<[(NodeId, NodeId)]>,
    /// The groups of the partition in force.
    pub groups: Rc<[NodeSet]>,
    /// The conditions of the network now.
    pub network: NetworkConfig,
    /// Whether a load is under way, and whether chaos reigns.
    pub under_way: [bool; 2],
    /// What the run was started with: another run has another.
    pub config: Shared<Config>,
    /// The run's seed.
    pub seed: u64,
    /// What moves.
    pub moving: MovingRef,
    /// The moment: at another one what moves is drawn anew though time stands.
    pub still: Still,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// Another node is selected, or none.
    pub on_select: Callback<Option<NodeId>>,
    /// The selected message.
    pub message: Option<u64>,
    /// A message or an operation on its way is selected.
    pub(crate) on_flight: Callback<Selection>,
    /// What the user does.
    pub on_act: Callback<Act>,
    /// What stands under the figure.
    #[prop_or_default]
    pub caption: Html,
}

/// The region `Cluster`.
#[function_component]
pub fn Stage(props: &StageProps) -> Html {
    let lang = use_lang();
    let partition = use_node_ref();
    let draft = use_state_eq(|| None::<Grouping>);
    let popup = use_state_eq(|| None::<Popup>);
    // A new run may have other nodes.
    let choosing = (*draft)
        .clone()
        .filter(|draft| draft.is_about(&props.nodes));
    use_focus_back(&partition, choosing.is_some());

    // In another run or branch, the same number is of another message.
    use_effect_with((props.config.clone(), props.still.0), {
        let popup = popup.clone();
        move |_| {
            if popup.as_ref().is_some_and(|popup| popup.noted().is_some()) {
                popup.set(None);
            }
        }
    });

    let on_key = {
        let (draft, popup, select) = (draft.clone(), popup.clone(), props.on_select.clone());
        Callback::from(move |event: KeyboardEvent| {
            if event.key() != "Escape" {
                return;
            }
            match (&*popup, &*draft) {
                (Some(_), _) => popup.set(None),
                (None, Some(_)) => draft.set(None),
                (None, None) => {
                    // What has the focus may go with the sentence on what is selected.
                    focus_from(".caption", &[CLUSTER]);
                    return select.emit(None);
                }
            }
            // What is selected stays so.
            event.prevent_default();
        })
    };
    let on_draft = use_callback(draft.setter(), |then: Grouping, draft| {
        draft.set(Some(then))
    });
    html! {
        <section class="stage" tabindex="-1" aria-label={StageText::Cluster.get(lang)} onkeydown={on_key}>
            <div class="stage-figure">
                <Figure nodes={props.nodes.clone()} cuts={props.cuts.clone()}
                    moving={props.moving.clone()}
                    selected={props.selected}
                    on_select={props.on_select.clone()} message={props.message}
                    on_flight={props.on_flight.clone()} on_act={props.on_act.clone()}
                    draft={choosing.clone()} on_draft={on_draft.clone()} popup={popup.clone()}
                    network={props.network} seed={props.seed} />
            </div>
            { props.caption.clone() }
            if let Some(now) = choosing {
                { choosing_groups(props, now, on_draft, draft) }
            } else {
                { bar(props, partition, draft, popup, lang) }
            }
        </section>
    }
}

/// Gives the focus back to the button `Partition` once the groups have been chosen or not.
#[hook]
fn use_focus_back(partition: &NodeRef, choosing: bool) {
    let was = use_mut_ref(|| false);
    let partition = partition.clone();
    use_effect_with(choosing, move |&choosing| {
        let ended = was.replace(choosing) && !choosing;
        if let Some(button) = partition.cast::<Element>().filter(|_| ended) {
            focus(&button);
        }
    });
}

fn choosing_groups(
    props: &StageProps,
    now: Grouping,
    on_change: Callback<Grouping>,
    draft: UseStateHandle<Option<Grouping>>,
) -> Html {
    let on_cancel = {
        let draft = draft.clone();
        Callback::from(move |()| draft.set(None))
    };
    let act = props.on_act.clone();
    let on_apply = Callback::from(move |sets: Vec<NodeSet>| {
        draft.set(None);
        let groups = sets.iter().map(|set| set.iter().collect());
        act.emit(Act::Do(Verb::Partition(groups.collect())));
    });
    let choosing = ChoosingProps {
        draft: now,
        on_change,
        on_apply,
        on_cancel,
    };
    html! { <Choosing ..choosing /> }
}

/// Why no server can be added now, if none can.
fn no_server(nodes: &[NodeView]) -> Option<StageText> {
    if nodes.len() >= NODES_MAX {
        return Some(StageText::NoMoreServers);
    }
    let leader = nodes.iter().any(|node| node.role == RoleView::Leader);
    (!leader).then_some(StageText::NobodyAdds)
}

fn bar(
    props: &StageProps,
    partition: NodeRef,
    draft: UseStateHandle<Option<Grouping>>,
    popup: UseStateHandle<Option<Popup>>,
    lang: Lang,
) -> Html {
    let on_partition = {
        let (nodes, groups) = (props.nodes.clone(), props.groups.clone());
        let popup = popup.clone();
        Callback::from(move |()| {
            popup.set(None);
            draft.set(Some(Grouping::new(&nodes, &groups)));
        })
    };
    let on_conditions = {
        let popup = popup.clone();
        Callback::from(move |()| popup.set(Some(Popup::Conditions)))
    };
    let on_course = Callback::from(move |course| popup.set(Some(Popup::Course(course))));
    let props = ToolbarProps {
        network: props.network,
        can_part: props.nodes.len() > 1,
        can_heal: !props.cuts.is_empty(),
        no_server: no_server(&props.nodes),
        partition,
        on_partition,
        on_conditions,
        under_way: props.under_way,
        on_course,
        on_act: props.on_act.clone(),
    };
    toolbar(&props, lang)
}
