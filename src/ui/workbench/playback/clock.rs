//! The simulated time, running smoothly between events.

use flotilla_explain::wording::Rounded;
use flotilla_raft::Time;
use flotilla_text::i18n::with_decimal_sign;
use yew::prelude::*;

use super::texts::TransportTexts;
use crate::ui::widgets::hooks::{FrameRequest, use_frames_while};
use crate::ui::workbench::context::RunContext;

/// The clock changes in every frame, so it edits its text node directly. Replacing the node would
/// make the browser recompute styles.
#[hook]
pub(crate) fn use_clock(context: &RunContext, is_shown: bool, has_micros: bool) -> Html {
    let node = use_node_ref();
    let inputs = (
        node.clone(),
        context.session.clone(),
        has_micros,
        context.lang,
    );
    let draw = use_callback(inputs, |_, (node, session, has_micros, lang)| {
        let now = Time(session.clock().max(0.0) as u64);
        let text = if *has_micros {
            with_decimal_sign(now, *lang)
        } else {
            now.rounded_in(*lang)
        };
        if let Some(written) = node.get().and_then(|node| node.first_child())
            && written.node_value().as_deref() != Some(text.as_str())
        {
            written.set_node_value(Some(&text));
        }
        FrameRequest::Rest
    });
    use_frames_while(is_shown, draw);
    html! {
        <span class="mono">
            <span class="visually-hidden">{ TransportTexts::new(context.lang).time() }{ " " }</span>
            <span ref={node}>{ " " }</span>
        </span>
    }
}
