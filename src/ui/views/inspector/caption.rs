//! The card beside the stage, which explains the selected server, entry, message or operation.

use yew::prelude::*;

use super::subject::{gone, title};
use super::texts::InspectorTexts;
use crate::ui::session::Session;
use crate::ui::session::selection::Selection;
use crate::ui::session::view::Still;
use crate::ui::widgets::hooks::{CLUSTER, focus};
use crate::ui::widgets::text::{sentence, use_lang};

#[derive(Properties, PartialEq)]
pub(crate) struct CaptionProps {
    pub(crate) session: Session,
    /// Renders the card again at another moment.
    pub(crate) still: Still,
    /// While time runs, screen readers do not read every change.
    pub(crate) running: bool,
    /// Renders the card again when a search of the past has found more.
    pub(crate) frame: u32,
    pub(crate) selection: Selection,
    pub(crate) on_select: Callback<Option<Selection>>,
    pub(crate) on_inspect: Callback<()>,
    /// The actions of a server.
    pub(crate) children: Html,
}

#[component]
pub(crate) fn Caption(props: &CaptionProps) -> Html {
    let lang = use_lang();
    let texts = InspectorTexts::new(lang);
    let subject = props.selection.into();
    let why = props.session.why(subject);
    let mut name = title(props.selection, None, lang);
    let said = match why {
        Some(why) => sentence(why.sentence(lang)),
        None => {
            // Its fate may have to be found first.
            let inspected = props.session.inspect(subject);
            name = title(props.selection, inspected.inspection.as_ref(), lang);
            gone(props.selection, &inspected, texts)
        }
    };
    let live = if props.running { "off" } else { "polite" };
    let inspect = props.on_inspect.reform(|_: MouseEvent| ());
    let unselect = props.on_select.reform(|_: MouseEvent| {
        // The focused button is about to disappear.
        focus(&[CLUSTER]);
        None
    });
    html! {
        <section class="caption" aria-label={name.clone()}>
            <h2>{ name }</h2>
            <button type="button" class="quiet caption-inspect" onclick={inspect}>{ texts.inspect() }</button>
            <button type="button" class="quiet icon-button" aria-label={texts.unselect()} title={texts.unselect()}
                onclick={unselect}>{ "✕" }</button>
            <p class="caption-said" aria-live={live} aria-label={texts.caption()} role="group" tabindex="0">{ said }</p>
            { props.children.clone() }
        </section>
    }
}
