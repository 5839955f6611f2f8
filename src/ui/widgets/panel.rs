//! The frame that all panels share.

use yew::prelude::*;

use super::hooks::Scroll;

/// Renders a named region with a heading, the `controls` beside it, and the `content`.
pub(crate) fn panel(
    class: &'static str,
    title: &'static str,
    controls: Html,
    content: Html,
) -> Html {
    html! {
        <section class={classes!("panel", class)} aria-label={title}>
            <header class="panel-head">
                <h2>{ title }</h2>
                { controls }
            </header>
            { content }
        </section>
    }
}

/// Renders the scrolling part of a panel.
pub(crate) fn scroller(scroll: &Scroll, label: &'static str, content: Html) -> Html {
    html! {
        <div
            class="scroller"
            ref={scroll.node.clone()}
            onscroll={scroll.onscroll.clone()}
            tabindex="0"
            role="group"
            aria-label={label}
        >
            { content }
        </div>
    }
}
