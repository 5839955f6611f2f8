//! The notices that an act has failed, that a language did not load, or that a frame stores no homework.

use flotilla_app::Msg;
use yew::prelude::*;

use crate::ui::browser::language::LanguageChoice;
use crate::ui::places::learn::frame_warning;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::{CLUSTER, focus};
use crate::ui::workbench::context::RunContext;
use crate::ui::workbench::settings::SettingsTexts;

pub(super) fn notice(context: &RunContext, language: &LanguageChoice) -> Html {
    let texts = context.texts();
    let failure = context
        .app
        .state()
        .failure()
        .map(|obstacle| obstacle.say(context.lang));
    let failed = language.failed.setter();

    // The live region always exists, so that screen readers announce new content.
    html! {
        <div role="alert">
            { frame_warning(&context.app, context.lang) }
            if let Some(failure) = failure {
                <div class="notice row-wraps apart">
                    <p><strong>{ texts.failed() }</strong>{ " " }{ failure }</p>
                    <div class="buttons">
                        if context.tools.has_own_run() { { closing("", SettingsTexts::new(context.lang).start_again(), &context.app.on(|()| Msg::StartAgain)) } }
                        { closing("quiet", texts.dismiss(), &context.app.on(|()| Msg::DismissFailure)) }
                    </div>
                </div>
            }
            if let Some(lang) = *language.failed {
                <div class="notice row-wraps apart">
                    <p>{ texts.language_failed(lang.name()) }</p>
                    <div class="buttons">
                        { button("", texts.try_again(), language.on_choose.reform(move |_| lang)) }
                        { closing("quiet", texts.dismiss(), &Callback::from(move |()| failed.set(None))) }
                    </div>
                </div>
            }
        </div>
    }
}

/// A button that disappears with its notice, and so passes the focus on.
fn closing(class: &'static str, text: &str, on_press: &Callback<()>) -> Html {
    button(class, text, on_press.reform(|_| focus(&[CLUSTER])))
}
