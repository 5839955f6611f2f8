//! The frame that all panels share.

use yew::prelude::*;

use super::hooks::{Scroll, length};

/// Renders a named region with a heading, the `controls` beside it, and the `content`.
pub(crate) fn panel(
    class: &'static str,
    title: &'static str,
    controls: Html,
    content: Html,
) -> Html {
    html! {
        <section class={classes!("panel", "column-fills", class)} aria-label={title}>
            <header class="panel-head row-lines">
                <h2>{ title }</h2>
                { controls }
            </header>
            { content }
        </section>
    }
}

/// Renders a table row that stands in for `rows` unrendered rows of `height` pixels.
pub(crate) fn spacer(rows: usize, height: f64) -> Html {
    html! {
        if rows > 0 {
            <tr class="spacer" aria-hidden="true">
                <td style={format!("height: {}", length(rows as f64 * height))}></td>
            </tr>
        }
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
