//! The notes of the header: the running jobs, the reason why a run is paused, and one message at a time.

use flotilla_app::Msg;
use flotilla_app::job::{Job, JobKind};
use flotilla_app::note::{Arrival, CUT_LINK_CHARS, EARLIER_RUNS_MAX, Note, NoteKind};
use flotilla_app::screen::{Place, Screen};
use flotilla_app::session::view::shortened;
use flotilla_app::storage::RunPlace;
use flotilla_simulator::scenario::{Error, LIVE_TITLE};
use flotilla_text::i18n::{list_with_and, paragraph};
use gloo_timers::callback::Interval;
use yew::prelude::*;

use crate::ui::browser::AppHandle;
use crate::ui::places::teach::composer::ComposerTexts;
use crate::ui::places::teach::grading::{GradingTexts, verdict_note};
use crate::ui::texts::RunTexts;
use crate::ui::views::story::texts::StoryTexts;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::{RUN, focus_from, is_attended};
use crate::ui::widgets::link_field::link_field;
use crate::ui::widgets::manual::figure_note;
use crate::ui::widgets::text::{Decimal, use_lang};
use crate::ui::workbench::context::RunContext;
use crate::ui::workbench::playback;
use crate::ui::workbench::settings::SettingsTexts;

/// The selector of the notes.
const NOTES: &str = ".run-notes";
/// A passing note disappears after this time, or a multiple of it while the user is at the note.
const PASSING_MILLIS: u32 = 8_000;

pub(super) fn notes(context: &RunContext) -> Html {
    let app = &context.app;
    let state = app.state();
    let texts = RunTexts::new(context.lang);
    let jobs = state
        .jobs()
        .iter()
        .filter(|job| !shows_progress(context.screen, job.kind));

    let note = state
        .note()
        .map(|note| html! { <ShownNote app={app.clone()} note={note.clone()} /> });
    let is_problem = state.note().map(Note::kind) == Some(NoteKind::Problem);
    let (status, alert) = if is_problem {
        (None, note)
    } else {
        (note, None)
    };

    // The live regions always exist, so that screen readers announce new content.
    html! {
        <div class="run-notes stack">
            <div role="status">{ for jobs.filter_map(|job| job_note(app, job, texts)) }</div>
            <div role="status">if context.screen == Screen::Submission && !state.grading().watched.has_notes() { { verdict_note(app) } }</div>
            <div role="status">{ arrival(context).map(|arrival| arrival_note(context, arrival, texts)) }{ status }</div>
            <div role="alert">{ alert }</div>
        </div>
    }
}

/// A workbench has no corner that a note could cover, so its header makes room. Problems and the verdict on a submission still
/// float, because they can be long.
pub(super) fn are_in_header(context: &RunContext) -> bool {
    let state = context.app.state();
    let has_note = state
        .note()
        .is_some_and(|note| note.kind() != NoteKind::Problem);
    let has_job = state.jobs().iter().any(|job| job.done().is_some());
    let has_room = context.has_own_controls() && context.screen != Screen::Submission;
    has_room && (has_note || has_job || arrival(context).is_some())
}

/// `None` also if the workbench has its own line for it.
fn arrival(context: &RunContext) -> Option<Arrival> {
    let arrival = context.app.state().arrival();
    arrival.filter(|_| !playback::says_restored(context))
}

/// Grading and searching have screens that show their progress.
const fn shows_progress(screen: Screen, job: JobKind) -> bool {
    matches!(
        (job, screen),
        (JobKind::GradeClass, Screen::Grading) | (JobKind::JudgeRules, Screen::Rules)
    )
}

/// The callback of a button that ends its note.
fn leave<E: 'static>(app: &AppHandle, msg: impl Fn() -> Msg + 'static) -> Callback<E> {
    app.on(move |_| {
        focus_from(NOTES, &[RUN]);
        msg()
    })
}

/// A job shows only after its first pause.
fn job_note(app: &AppHandle, job: &Job, texts: RunTexts) -> Option<Html> {
    let value = Decimal(job.done()?).to_string();
    let kind = job.kind;
    let title = match kind {
        JobKind::CheckLog | JobKind::GradeLink => texts.checking(&job.file),
        JobKind::GradeClass => GradingTexts::new(texts.lang()).grading().to_owned(),
        JobKind::JudgeRules => texts.judging_rules().to_owned(),
        JobKind::Story => StoryTexts::new(texts.lang()).replaying().to_owned(),
        JobKind::Export => texts.exporting(&job.file),
    };
    Some(html! {
        <div class="run-note row-lines apart">
            <label class="job stack-dense"><span>{ title }</span><progress {value} /></label>
            { button("", texts.stop(), leave(app, move || Msg::EndJob(kind))) }
        </div>
    })
}

fn arrival_note(context: &RunContext, arrival: Arrival, texts: RunTexts) -> Html {
    html! {
        <div class="run-note row-lines apart">
            if arrival == Arrival::Restored {
                <p>{ texts.restored() }</p>
                { button("", SettingsTexts::new(context.lang).start_again(), leave(&context.app, || Msg::StartAgain)) }
            } else if arrival == Arrival::Race {
                <p>{ texts.race() }</p>
            } else {
                <p>{ if arrival == Arrival::Shared { texts.shared() } else { texts.paused() } }</p>
            }
            { button("quiet", texts.dismiss(), leave(&context.app, || Msg::DismissArrival)) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct ShownNoteProps {
    app: AppHandle,
    note: Note,
}

#[component]
fn ShownNote(ShownNoteProps { app, note }: &ShownNoteProps) -> Html {
    let texts = RunTexts::new(use_lang());
    let dismiss = leave(app, || Msg::Note(None));

    use_effect_with(note.clone(), {
        let dismiss = dismiss.clone();
        move |note| {
            let expire = move || {
                if !is_attended(NOTES) {
                    dismiss.emit(());
                }
            };
            let timer =
                (note.kind() == NoteKind::Passing).then(|| Interval::new(PASSING_MILLIS, expire));
            move || drop(timer)
        }
    });

    html! {
        <div class={classes!("run-note", "row-lines", "apart", (note.kind() == NoteKind::Problem).then_some("bad"))}>
            { content(note, app, texts) }
            { button("quiet", texts.dismiss(), dismiss.reform(|_| ())) }
        </div>
    }
}

fn content(note: &Note, app: &AppHandle, texts: RunTexts) -> Html {
    let lang = texts.lang();
    match note {
        Note::Opened(title) if title == LIVE_TITLE => say(&texts.opened(texts.live())),
        Note::Opened(title) => say(&texts.opened(title)),
        Note::OnlyFirst(count, note) => {
            html! { <>{ content(note, app, texts) }{ say(&texts.only_first(*count)) }</> }
        }
        Note::Errors(errors) => with_errors(&texts.problems(errors.len()), errors, texts),
        Note::WrongLesson(errors) => with_errors(texts.wrong_lesson(), errors, texts),
        Note::Figure(figure) => figure_note(figure, lang),
        Note::FileTooLarge => say(&texts.too_large()),
        Note::UnknownSlide => say(texts.unknown_slide()),
        Note::UnknownParts(ids) => say(&unknown_parts(ids, texts)),
        Note::UnknownQuestion => say(texts.unknown_question()),
        Note::Unreadable => say(texts.unreadable()),
        Note::Unfetched(why) => say(&paragraph([texts.unfetched(), why], lang)),

        Note::BadLink(why) => say(&paragraph([texts.bad_link(), &texts.link_error(why)], lang)),
        Note::NoLink(why) => say(&paragraph([texts.no_link(), &texts.link_error(why)], lang)),
        Note::Copied {
            link,
            has_homework,
            is_on_clipboard,
        } => html! {
            <>
                if !is_on_clipboard {
                    { say(texts.copy_yourself()) }{ link_field(link, lang) }
                } else if *has_homework {
                    { say(texts.copied_homework()) }
                } else if matches!(app.state().screen().place(), Place::Exam | Place::Learn | Place::Rules) {
                    { say(texts.copied_address()) }
                } else {
                    { say(&texts.copied(link.len())) }
                }
                if link.len() > CUT_LINK_CHARS && app.state().shown_session().is_some() {
                    { say(texts.cut_elsewhere()) }{ button("", texts.save(), app.on(|_| Msg::Save)) }
                }
            </>
        },
        Note::Assigned {
            link,
            is_on_clipboard,
        } => html! {
            <>
                if *is_on_clipboard {
                    { say(ComposerTexts::new(lang).copied()) }
                } else {
                    { say(texts.copy_yourself()) }{ link_field(link, lang) }
                }
                if link.len() > CUT_LINK_CHARS { { say(&ComposerTexts::new(lang).is_long(link.len())) } }
            </>
        },

        Note::StoryCopied => say(StoryTexts::new(lang).copied()),
        Note::StorySaved(file) => say(&StoryTexts::new(lang).saved(file)),
        Note::NoPicture => say(texts.no_picture()),
        Note::RunTooLong => say(texts.run_too_long()),
        Note::OldRunDropped(RunPlace::Lab) => say(&texts.old_run_dropped(EARLIER_RUNS_MAX)),
        Note::OldRunDropped(RunPlace::Teach) => say(&texts.old_talk_dropped(EARLIER_RUNS_MAX)),
        &Note::Unsubmitted(number) => say(&texts.unsubmitted(number)),
        Note::StorageRefused => say(texts.storage_refused()),
        Note::AsksForLog => say(texts.asks_for_log()),
        Note::AsksForSubmissions => say(texts.asks_for_submissions()),
        Note::AsksForRun => say(texts.asks_for_run()),
        Note::AsksForLesson => say(texts.asks_for_lesson()),
    }
}

/// A link can come from anybody, so the note quotes only a few short pieces of it.
fn unknown_parts(ids: &[String], texts: RunTexts) -> String {
    const NAMED_MAX: usize = 3;
    const LETTERS_MAX: usize = 30;

    let named = ids.iter().take(NAMED_MAX);
    let named = list_with_and(named.map(|id| shortened(id, LETTERS_MAX)), texts.lang());
    if ids.len() > NAMED_MAX {
        texts.many_unknown_parts(ids.len(), &named)
    } else {
        texts.unknown_parts(&named)
    }
}

fn say(text: &str) -> Html {
    html! { <p>{ text }</p> }
}

fn with_errors(text: &str, errors: &[Error], texts: RunTexts) -> Html {
    html! {
        <>
            { say(text) }
            <ul class="problems mono" tabindex="0" aria-label={texts.problems_list()}>
                { for errors.iter().map(|error| html! { <li>{ error.to_string() }</li> }) }
            </ul>
        </>
    }
}

#[cfg(test)]
mod tests {
    use flotilla_text::i18n::Lang;
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn note_counts_many_unknown_slides_and_names_three() {
        let ids = Vec::from_iter((0..3_000).map(|number| format!("q{number}")));
        assert_eq!(
            unknown_parts(&ids, RunTexts::new(Lang::English)),
            "The link names 3000 slides that this site lacks, such as q0, q1 and q2. They are left out."
        );
    }
}
