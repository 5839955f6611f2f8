//! The first screen of *Your Raft*: where to drop a log, an example, and how to get a log.

use flotilla_app::Msg;
use flotilla_app::by_address::ByAddress;
use flotilla_app::host::UserFile;
use flotilla_app::learn::Cover;
use flotilla_app::route::Route;
use flotilla_text::i18n::{catalogue, labelled};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::ui::browser::AppHandle;
use crate::ui::browser::files::{choose_files, pasted_text};
use crate::ui::views::stage::{StillPicture, StillSubject, use_cover};
use crate::ui::widgets::button::{button, link};
use crate::ui::widgets::choice::choice;
use crate::ui::widgets::fetch;
use crate::ui::widgets::hooks::{CLUSTER, use_document_event};
use crate::ui::widgets::manual::{self, ManualTopic};
use crate::ui::widgets::text::use_lang;
use crate::ui::workbench::recorded::RecordedTexts;

/// The functions come from the manual, where tests run them.
const MANUAL: &str = "own-raft.md";
/// The mark of each code block in the manual, and the name of its language.
const LANGUAGES: [(&str, &str); 4] = [
    ("go", "Go"),
    ("python", "Python"),
    ("rust", "Rust"),
    ("java", "Java"),
];

const RECORD: &str = "go run record.go -- go test -run 3B
go run raft1/record.go -- make RUN=\"-run 3B\" raft1";

const EXAMPLE: Cover = Cover::Example(include_str!(
    "../../../examples/wrong-rules/vote-without-log-check.toml"
));

catalogue! {
    EntranceTexts {
        example: "Example: a Raft that votes without comparing logs";
        show_function: "Show the function";
    }
}

/// A violation as a report shows it.
#[component]
fn ExampleReport() -> Html {
    let lang = use_lang();
    let picture = use_cover(EXAMPLE, 0);
    let violation = picture
        .as_ref()
        .and_then(|picture| picture.violation.as_ref());
    let verdict = violation.map(|violation| {
        labelled(
            violation.property.title(lang),
            &violation.detail.say(lang),
            lang,
        )
    });
    html! {
        <figure class="tile example-report">
            <figcaption>
                <small>{ EntranceTexts::new(lang).example() }</small>
                <b class="bad">{ for verdict }</b>
            </figcaption>
            <div class="cover">
                if let Some(picture) = &picture { <StillPicture of={StillSubject::Fitted(ByAddress::new(&picture.scene))} /> }
            </div>
        </figure>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct LogEntranceProps {
    pub(super) app: AppHandle,
    /// The files whose report is still there.
    pub(super) report: Option<String>,
}

#[component]
pub(super) fn LogEntrance(props: &LogEntranceProps) -> Html {
    let texts = RecordedTexts::new(use_lang());
    let manual = use_state_eq(|| Ok(String::new()));
    let language = use_state_eq(|| 0_usize);
    use_effect_with(manual.setter(), |manual| {
        let manual = manual.clone();
        spawn_local(async move { manual.set(fetch::text(MANUAL).await) });
    });
    let paste = use_callback(props.app.clone(), |event: Event, app| {
        open_pasted(&event, app)
    });
    use_document_event("paste", paste);

    let code = match &*manual {
        Ok(text) => code_block(text, LANGUAGES[*language].0),
        Err(why) => Some(why.as_str()),
    };
    let options = LANGUAGES.map(|(_, name)| name.to_owned()).into();
    let languages = choice(
        Some(texts.language()),
        options,
        *language,
        Callback::from(move |place| language.set(place)),
    );

    html! {
        <main class="place own-raft" id={CLUSTER} tabindex="-1">
            <header>
                <h2>{ texts.entrance() }</h2>
                <p>{ texts.promise() }</p>
            </header>
            <section class="drop-zone waiting row-wraps" aria-label={texts.drop_log()}>
                <h3>{ texts.drop_log() }</h3>
                <div class="buttons">
                    { button("primary", texts.open(), Callback::from(|_| choose_files())) }
                    { link("button", texts.example(), &Route::ExampleLog) }
                </div>
                if let Some(files) = &props.report { { link("", &texts.back_to_report(files), &Route::Report) } }
            </section>
            <ExampleReport />
            <section class="stack-top" aria-label={texts.record_lab()}>
                <h3>{ texts.record_lab() }</h3>
                <p>{ texts.record_download() }</p>
                <a class="button" href="record.go" download="record.go">{ texts.download_recorder() }</a>
                <p>{ texts.record_run() }</p>
                <pre class="mono subcard" tabindex="0">{ RECORD }</pre>
                <p>{ texts.record_drop() }</p>
                <p>{ texts.record_delete() }</p>
            </section>
            <section class="stack-top" aria-label={texts.get_log()}>
                <h3>{ texts.get_log() }</h3>
                <p>{ texts.function() }</p>
                <details>
                    <summary>{ EntranceTexts::new(texts.lang()).show_function() }</summary>
                    <span class="field">{ languages }</span>
                    <pre class="mono subcard" tabindex="0">{ code }</pre>
                    <p>{ texts.calls() }</p>
                </details>
                { manual::link(ManualTopic::OwnRaft, texts.lang()) }
            </section>
        </main>
    }
}

/// A dialog above the screen keeps what is pasted into its fields.
fn open_pasted(event: &Event, app: &AppHandle) {
    if app.state().sheet().is_none()
        && let Some(text) = pasted_text(event)
        && !text.trim().is_empty()
    {
        let file = UserFile::of_bytes("pasted.log".to_owned(), text.into());
        app.send(Msg::OpenFiles(vec![file]));
    }
}

/// The first fenced block that carries this mark, such as `go`.
fn code_block<'a>(markdown: &'a str, mark: &str) -> Option<&'a str> {
    markdown
        .split("```")
        .find_map(|block| block.strip_prefix(mark))
        .map(str::trim)
}
