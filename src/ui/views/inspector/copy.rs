//! A button that copies a text and reports the result.

use yew::prelude::*;

use super::texts::InspectorTexts;
use crate::ui::widgets::clipboard::copy;
use crate::ui::widgets::text::use_lang;

#[derive(Properties, PartialEq)]
pub(crate) struct CopyProps {
    /// Makes the text on demand.
    pub(crate) text: Callback<(), String>,
    /// Identifies the subject. A new subject clears the report.
    pub(crate) of: String,
}

#[derive(Clone, PartialEq)]
enum Copied {
    NotYet,
    Done,
    /// The browser refused, so the page shows the text for copying by hand.
    ByHand(String),
}

#[component]
pub(crate) fn Copy(props: &CopyProps) -> Html {
    let texts = InspectorTexts::new(use_lang());
    let copied = use_state_eq(|| Copied::NotYet);
    use_effect_with(props.of.clone(), {
        let copied = copied.setter();
        move |_| copied.set(Copied::NotYet)
    });
    let onclick = {
        let (make, copied) = (props.text.clone(), copied.setter());
        move |_: MouseEvent| {
            let (text, copied) = (make.emit(()), copied.clone());
            copy(&text.clone(), move |is_done| {
                copied.set(if is_done {
                    Copied::Done
                } else {
                    Copied::ByHand(text)
                });
            });
        }
    };
    html! {
        <div class="copy row-lines">
            <button type="button" class="quiet" {onclick}>{ texts.copy() }</button>
            <span class="sub" role="status">
                if *copied == Copied::Done { { texts.copied() } }
            </span>
            if let Copied::ByHand(text) = &*copied {
                <p>{ texts.copy_yourself() }</p>
                <textarea class="mono" readonly=true rows="8" aria-label={texts.copy()} value={text.clone()} />
            }
        </div>
    }
}
