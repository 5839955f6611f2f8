//! The element around the ring and the logs. It measures their room, and sets the [`Divide`] between them.

use flotilla_app::session::view::{DeckRoom, Divide, DivideCause};
use web_sys::Element;
use yew::prelude::*;

use crate::ui::views::logs::BesideTab;
use crate::ui::widgets::hooks::{DeckShare, use_size};
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::theme::use_theme;
use crate::ui::workbench::context::{MainView, RunContext};

/// The ring, and the table without its tabs. After a tap, a browser lets the tapped element hover until the next one.
const POINTED_AT: &str = ".stage:hover, .logs:hover";

/// The style sheet places all that does not stand side by side with the ring.
pub(crate) fn deck(context: &RunContext, children: Html) -> Html {
    let arrangement = &context.arrangement;
    let window = arrangement.window;
    let has_ring = arrangement.main_view == MainView::Cluster || !context.has_tools();
    let cause = DivideCause {
        run: context.run.id,
        steps: context.step_count(),
        tab: arrangement.beside.flatten().map(BesideTab::id),
    };

    let has_regions = !context.run.config.regions.is_empty();

    html! {
        <Deck is_shared={has_ring && !window.is_upright && !window.is_phone} {has_regions} {cause} is_playing={context.run.playing}>{ children }</Deck>
    }
}

#[derive(Properties, PartialEq)]
struct DeckProps {
    is_shared: bool,
    has_regions: bool,
    cause: DivideCause,
    is_playing: bool,
    children: Html,
}

#[component]
fn Deck(props: &DeckProps) -> Html {
    let root = use_node_ref();
    let least_scale = use_theme().figure;
    let size = use_size(&root);
    let room = use_memo((size, least_scale), |&(size, least_scale)| {
        let window = root.cast::<Element>()?.parent_element()?;
        Some(DeckRoom::new(
            size?,
            window.client_width().into(),
            least_scale,
        ))
    });
    let has_regions = props.has_regions;
    let room = room.filter(|_| props.is_shared).map(|room| DeckRoom {
        has_regions,
        ..room
    });

    // The table reports its need together with the cause, so the divide never follows an action with the need from before it.
    let need = use_state_eq(|| None);
    let on_need = use_callback(need.setter(), |reported, need| need.set(reported));
    let share = room.map(|room| DeckShare {
        scale: room.scale,
        cause: props.cause.clone(),
        on_need,
    });

    let divide = use_mut_ref(Divide::default);
    let is_pointed_at = || {
        let deck = root.cast::<Element>();
        deck.is_some_and(|deck| matches!(deck.query_selector(POINTED_AT), Ok(Some(_))))
    };
    let style = room.map(|room| {
        let mut style = format!("--deck-scale: {}", Decimal(room.scale));
        if let Some((cause, need)) = &*need {
            let mut divide = divide.borrow_mut();
            let width = divide.logs_width(room, *need, cause, props.is_playing, is_pointed_at);
            style += &format!("; --side: {}px", Decimal(width));
        }
        style
    });

    let update = use_force_update();
    html! {
        <div ref={&root} class="deck" {style} onmouseleave={move |_| update.force_update()}>
            <ContextProvider<Option<DeckShare>> context={share}>{ props.children.clone() }</ContextProvider<Option<DeckShare>>>
        </div>
    }
}
