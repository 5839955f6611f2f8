//! The parts that only the workbench of a phone has. They need less height than the stage's foot and the banner of a larger window.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::context::RunContext;
use super::{playback, settings};
use crate::ui::widgets::dom;
use crate::ui::widgets::text::Decimal;

/// The marks of what is in effect. The style sheet moves the remark out of this row.
pub(super) fn marks_row(context: &RunContext) -> Html {
    html! { <div class="marks-row">{ playback::remark(context) }{ settings::marks_in_effect(context) }</div> }
}

/// A phone shows a remark between the table and the form. If it lacks the room there, it lies over the headline instead.
/// A long remark, many servers, a note above the ring, or an open sheet can take that room.
pub(super) fn place_remark() -> Option<()> {
    const OVER_HEADLINE: &str = "data-over-headline";
    let find = |selector| dom::document()?.query_selector(selector).ok()?;
    let box_of = |selector| Some(find(selector)?.get_bounding_client_rect());

    let remark: HtmlElement = find(".of-phone .said:not(:empty)")?.unchecked_into();
    remark.remove_attribute(OVER_HEADLINE).ok()?;
    let place = remark.get_bounding_client_rect();
    let covers_table =
        box_of(".of-phone .panel-logs").is_some_and(|table| table.bottom() > place.top() + 1.0);
    let meets_form =
        box_of(".of-phone > .act").is_some_and(|form| place.bottom() > form.top() + 1.0);
    if !covers_table && !meets_form && find(".has-tall-sheet").is_none() {
        return Some(());
    }

    let top = box_of(".of-phone > .words")?.top().max(0.0);
    remark
        .style()
        .set_property("--headline", &format!("{}px", Decimal(top)))
        .ok()?;
    remark.set_attribute(OVER_HEADLINE, "").ok()
}
