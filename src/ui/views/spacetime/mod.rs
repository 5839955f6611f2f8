//! The space-time diagram: one lane per server, with time running to the right.
//!
//! The buttons and the caption are DOM. The diagram is one canvas, redrawn when its content
//! changes. `store` replays the events of the visible range on demand.

mod diagram;
mod lanes;
mod look;
mod paint;
mod store;
mod surface;
pub(crate) mod texts;

use std::rc::Rc;

use yew::prelude::*;

use crate::ui::session::looker::Looker;
use crate::ui::widgets::axis::{Surface, tools, use_sheet, use_surface};
use crate::ui::widgets::picture::use_drawn_again;
use crate::ui::widgets::text::use_lang;
use diagram::{Diagram, DiagramFrame};
pub(crate) use look::legend as signs;
use surface::DiagramSurface;
use texts::SpaceTimeTexts;

/// The id of the caption.
const CAPTION: &str = "spacetime-caption";

#[derive(Properties, Clone, PartialEq)]
pub(crate) struct SpaceTimeProps {
    pub(crate) looker: Looker,
    pub(crate) with_clients: bool,
}

#[component]
pub(crate) fn SpaceTime(props: &SpaceTimeProps) -> Html {
    let texts = SpaceTimeTexts::new(use_lang());
    let diagram = use_mut_ref(Diagram::default);
    let follows = use_state_eq(|| true);
    diagram.borrow_mut().follows = *follows;
    use_effect_with(props.looker.playing, {
        let follow = follows.setter();
        // Starting to play follows the playhead again.
        move |&playing| {
            if playing {
                follow.set(true);
            }
        }
    });
    let refs = use_sheet((props.clone(), texts), {
        let diagram = diagram.clone();
        move |sheet, (props, texts)| {
            let frame = DiagramFrame {
                props,
                size: sheet.size,
                theme: sheet.theme,
                texts: *texts,
            };
            let mut diagram = diagram.borrow_mut();
            diagram.frame(&frame, &sheet.canvas, &sheet.caption)
        }
    });
    use_drawn_again(&refs.canvas, refs.scale, {
        let (diagram, session) = (diagram.clone(), props.looker.session.clone());
        let theme = refs.theme.clone();
        move |ctx| session.timeline(|timeline| diagram.borrow().paint(ctx, timeline, &theme))
    });
    let surface: Rc<dyn Surface> = Rc::new(DiagramSurface {
        diagram,
        follow: follows.setter(),
        props: props.clone(),
    });
    let on = use_surface(&refs.area, surface.clone(), refs.scale);
    let onclick = {
        let (follow, then) = (follows.setter(), !*follows);
        move |_: MouseEvent| follow.set(then)
    };
    let follow = html! {
        <button type="button" aria-pressed={follows.to_string()} {onclick}>{ texts.follow() }</button>
    };
    html! {
        <section class="spacetime" aria-label={texts.diagram()}>
            { tools(&surface, None, follow, texts.lang()) }
            <div ref={refs.area} class="spacetime-area" role="application" tabindex="0"
                aria-label={texts.diagram()} aria-describedby={CAPTION}
                onpointerdown={on.down} onpointermove={on.moved} onpointerup={on.up}
                onpointercancel={on.cancel} onpointerleave={on.leave} onwheel={on.wheel}
                onkeydown={on.key}>
                <canvas ref={refs.canvas} aria-hidden="true"></canvas>
            </div>
            { signs(texts) }
            <p ref={refs.caption} id={CAPTION} class="spacetime-caption" aria-live="polite"></p>
        </section>
    }
}
