//! The simulated time, running smoothly between events.

use yew::prelude::*;

use crate::raft::Time;
use crate::ui::frame::transport::texts::TransportTexts;
use crate::ui::session::Session;
use crate::ui::widgets::hooks::{After, use_frames};
use crate::ui::widgets::text::use_lang;

#[derive(Properties, PartialEq)]
pub(crate) struct ClockProps {
    pub(crate) session: Session,
    pub(crate) has_micros: bool,
}

/// The clock changes in every frame, so it edits its text node directly. Replacing the node would
/// make the browser recompute styles.
#[component]
pub(crate) fn Clock(props: &ClockProps) -> Html {
    let texts = TransportTexts::new(use_lang());
    let node = use_node_ref();
    let draw = use_callback(
        (node.clone(), props.session.clone(), props.has_micros),
        |_: f64, (node, session, has_micros)| {
            let now = session.now().max(0.0) as u64;
            let text = match has_micros {
                true => Time(now).to_string(),
                false => format!("{}.{:03} s", now / 1_000_000, now / 1_000 % 1_000),
            };
            if let Some(written) = node.get().and_then(|node| node.first_child())
                && written.node_value().as_deref() != Some(text.as_str())
            {
                written.set_node_value(Some(&text));
            }
            After::Rest
        },
    );
    use_frames(draw);
    html! {
        <span class="mono">
            <span class="visually-hidden">{ texts.time() }{ " " }</span>
            <span ref={node}>{ " " }</span>
        </span>
    }
}
