//! The line *now*, and the veil over the time before it. It moves in each frame, without a rendering.

use flotilla_app::session::Session;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::TrackScale;
use crate::ui::widgets::hooks::{FrameRequest, use_frames};
use crate::ui::widgets::text::Decimal;

#[derive(Properties, PartialEq, Clone)]
pub(super) struct NowLineProps {
    pub session: Session,
    pub scale: TrackScale,
    #[prop_or_default]
    pub label: &'static str,
}

impl NowLineProps {
    /// A transform needs no layout. It moves by whole pixels, so most frames of a slow run leave it alone.
    fn transform(&self) -> String {
        let width = self.scale.width.max(1.0);
        let share = (self.scale.share(self.session.clock()) * width).round() / width;
        format!("translateX({}%)", Decimal(100.0 * share))
    }
}

#[component]
pub(super) fn NowLine(props: &NowLineProps) -> Html {
    let veil = use_node_ref();
    let latest = use_mut_ref(|| props.clone());
    latest.replace(props.clone());

    let follow = use_callback(veil.clone(), move |_, veil| {
        if let Some(veil) = veil.cast::<HtmlElement>() {
            // A valid property cannot fail.
            let _ = veil
                .style()
                .set_property("transform", &latest.borrow().transform());
        }
        FrameRequest::Rest
    });
    use_frames(follow);

    html! {
        <span class="timer-past" aria-hidden="true">
            <i ref={veil} style={format!("transform: {}", props.transform())}>
                if !props.label.is_empty() { <span>{ props.label }</span> }
            </i>
        </span>
    }
}
