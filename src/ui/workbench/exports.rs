//! The tab that exports the run's events.

use flotilla_app::Msg;
use flotilla_app::effect::EventsFormat;
use flotilla_app::job::JobKind;
use flotilla_explain::export::Format;
use yew::prelude::*;

use super::context::RunContext;
use crate::ui::texts::RunTexts;

pub(super) fn tab(context: &RunContext) -> Html {
    let texts = RunTexts::new(context.lang);
    let is_busy = context.app.state().jobs().has(JobKind::Export);
    let button = |name, format| {
        let onclick = (!is_busy).then(|| context.app.on(move |_| Msg::Export(format)));
        html! { <button type="button" aria-disabled={is_busy.then_some("true")} {onclick}>{ name }</button> }
    };

    html! {
        <div class="exports column-fills">
            <p class="hint">{ if is_busy { texts.is_exporting() } else { texts.export_hint() } }</p>
            <div class="buttons">
                { button(texts.export_text(), EventsFormat::Text(context.lang)) }
                { button(texts.export_lines(), EventsFormat::ForPrograms(Format::JsonLines)) }
                { button(texts.export_shiviz(), EventsFormat::ForPrograms(Format::ShiViz)) }
            </div>
        </div>
    }
}
