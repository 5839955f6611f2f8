//! The space-time diagram: one lane per server, with time running to the right.
//!
//! [`flotilla_app::diagram`] has the content and the axis of events; `store` replays a window in true time. `lanes`
//! places both, and `backdrop` and `paint` draw them.

mod backdrop;
mod diagram;
mod lanes;
mod paint;
mod still;
mod store;
pub(crate) mod texts;
mod texture;

use diagram::Diagram;
pub(crate) use still::messages_as_svg;
use texts::SpaceTimeTexts;
use yew::prelude::*;

use super::chart::{ChartInputs, Framing, use_chart};
use crate::ui::widgets::hooks::use_server_names;
use crate::ui::widgets::text::use_lang;

#[derive(Properties, PartialEq)]
pub(crate) struct SpaceTimeDiagramProps {
    pub(crate) inputs: ChartInputs,
}

#[component]
pub(crate) fn SpaceTimeDiagram(props: &SpaceTimeDiagramProps) -> Html {
    let name = SpaceTimeTexts::new(use_lang()).diagram();
    let diagram = use_mut_ref(Diagram::default);
    let names = use_server_names();

    diagram.borrow_mut().names = names;

    let chart = use_chart(diagram, &props.inputs, Framing::FollowsPlayhead);
    html! {
        <section class="spacetime chart column-fills" aria-label={name}>
            { chart.html("spacetime-caption", name, Html::default()) }
        </section>
    }
}
