//! The part of *New run…* for somebody who comes with a Raft of their own.

use yew::platform::spawn_local;
use yew::prelude::*;

use super::texts::RecordedTexts;
use crate::ui::frame::files::{EXAMPLE_LOG, address};
use crate::ui::widgets::choice::Choice;
use crate::ui::widgets::fetch;
use crate::ui::widgets::text::use_lang;

/// The functions come from the manual, where tests run them.
const MANUAL: &str = "own-raft.md";
/// The mark of each code block in the manual, and the name of its language.
const LANGUAGES: [(&str, &str); 4] = [
    ("go", "Go"),
    ("python", "Python"),
    ("rust", "Rust"),
    ("java", "Java"),
];

#[derive(Properties, PartialEq)]
pub(crate) struct OwnRaftProps {
    /// The button that opens a file.
    pub(crate) children: Html,
}

#[component]
pub(crate) fn OwnRaft(props: &OwnRaftProps) -> Html {
    let texts = RecordedTexts::new(use_lang());
    let manual = use_state_eq(|| Ok(String::new()));
    let language = use_state_eq(|| LANGUAGES[0].0.to_owned());
    let ontoggle = use_callback(manual.setter(), |_: Event, manual| {
        let manual = manual.clone();
        spawn_local(async move { manual.set(fetch::text(MANUAL).await) });
    });
    let code = match &*manual {
        Ok(text) => text
            .split("```")
            .find_map(|block| block.strip_prefix(&*language))
            .map(str::trim),
        Err(why) => Some(why.as_str()),
    };
    let options = LANGUAGES
        .map(|(mark, name)| (mark.into(), name.into()))
        .to_vec();
    html! {
        <section class="own-raft" aria-label={texts.entrance()}>
            <h3>{ texts.entrance() }</h3>
            <p>{ texts.promise() }</p>
            <div class="buttons">{ props.children.clone() }<a href={address(EXAMPLE_LOG)}>{ texts.example() }</a></div>
            <details {ontoggle}>
                <summary>{ texts.function() }</summary>
                <span class="field">
                    <Choice label={texts.language()} {options} chosen={(*language).clone()}
                        on_choose={let language = language.setter(); move |mark| language.set(mark)} />
                </span>
                <pre class="mono" tabindex="0">{ code }</pre>
                <p>{ texts.calls() }</p>
            </details>
        </section>
    }
}
