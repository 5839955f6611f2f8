//! The remark under the headline, which answers the last act or move in time.

use flotilla_app::Msg;
use flotilla_app::by_address::ByAddress;
use flotilla_app::note::Arrival;
use flotilla_app::session::act::Act;
use flotilla_app::session::view::Remark;
use flotilla_text::i18n::paragraph;
use gloo_timers::callback::Interval;
use yew::prelude::*;

use super::texts::TransportTexts;
use crate::ui::texts::RunTexts;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::{CLUSTER, focus, is_attended, use_act};
use crate::ui::widgets::text::use_lang;
use crate::ui::workbench::context::RunContext;
use crate::ui::workbench::settings::SettingsTexts;

/// A remark goes after this time, unless the pointer or the focus is on it.
const SHOWN_MS: u32 = 8_000;

pub(crate) fn remark(context: &RunContext) -> Html {
    html! {
        <RemarkLine remark={context.time.remark.clone()} playing={context.run.playing} has_last={context.run.has_last}
            can_redo={context.time.redo.is_some()} otherwise={restored_remark(context)} />
    }
}

/// `true` while the lab's run waits after a reload. The header has no room to say so in every language.
pub(crate) fn says_restored(context: &RunContext) -> bool {
    context.is_lab() && context.app.state().arrival() == Some(Arrival::Restored)
}

fn restored_remark(context: &RunContext) -> Html {
    let offer = |name, msg: fn() -> Msg| {
        let onclick = context.app.on(move |_| {
            // The focused button is about to disappear.
            focus(&[CLUSTER]);
            msg()
        });
        button("link", name, onclick)
    };
    html! {
        if says_restored(context) {
            { RunTexts::new(context.lang).restored() }
            { offer(SettingsTexts::new(context.lang).start_again(), || Msg::StartAgain) }
            { offer(context.texts().dismiss(), || Msg::DismissArrival) }
        }
    }
}

#[derive(Properties, PartialEq)]
struct RemarkLineProps {
    remark: Option<ByAddress<Remark>>,
    playing: bool,
    /// `true` if the user can go back to another run.
    has_last: bool,
    can_redo: bool,
    /// Stands in the line while there is no remark.
    otherwise: Html,
}

#[component]
fn RemarkLine(props: &RemarkLineProps) -> Html {
    let texts = TransportTexts::new(use_lang());
    let on_act = use_act();
    let remark = use_until_expired(props.remark.clone());

    // The live region always exists, so that screen readers announce new content.
    html! {
        <p role="status" class="said">
            if let Some(remark) = &remark {
                { remark_text(remark, props.playing, texts) }{ offers(remark, props, &on_act, texts) }
            } else {
                { props.otherwise.clone() }
            }
        </p>
    }
}

/// Returns the remark until its time is over.
#[hook]
fn use_until_expired(remark: Option<ByAddress<Remark>>) -> Option<ByAddress<Remark>> {
    let expired = use_state_eq(|| None);
    let remark = if *expired == remark { None } else { remark };

    use_effect_with(remark.clone(), move |remark| {
        // These remarks stay until the next act.
        let passing = remark.clone().filter(|remark| {
            !matches!(
                **remark,
                Remark::LeftAlone
                    | Remark::WaitsForPlay
                    | Remark::StillPaused
                    | Remark::StartedAt(_)
            )
        });
        let interval = passing.map(|remark| {
            Interval::new(SHOWN_MS, move || {
                if !is_attended(".said") {
                    expired.set(Some(remark.clone()));
                }
            })
        });
        move || drop(interval)
    });
    remark
}

fn remark_text(remark: &Remark, is_playing: bool, texts: TransportTexts) -> String {
    // These remarks can appear beside a paused run, and would not say so.
    let is_waiting = !is_playing
        && matches!(
            remark,
            Remark::Branched(..) | Remark::Copied | Remark::LessonGoesOn
        );
    let pause = if is_waiting { texts.stands() } else { "" };
    paragraph([&texts.remark(remark), pause], texts.lang())
}

/// The buttons after a remark.
fn offers(
    remark: &Remark,
    props: &RemarkLineProps,
    on_act: &Callback<Act>,
    texts: TransportTexts,
) -> Html {
    match remark {
        &Remark::Branched(_, parent) => html! {
            <>
                if !props.playing { { offer(texts.go_on(), Act::Play, on_act) } }
                { offer(texts.old_future(), Act::Show(parent), on_act) }
            </>
        },
        Remark::Copied | Remark::LessonGoesOn => html! {
            <>
                if !props.playing { { offer(texts.go_on(), Act::Play, on_act) } }
                if props.has_last { { offer(texts.last_run(), Act::LastRun, on_act) } }
            </>
        },
        Remark::LeftAlone | Remark::StillPaused => offer(texts.go_on(), Act::Play, on_act),
        Remark::Undone(_)
        | Remark::Redone(_)
        | Remark::ChangeUndone
        | Remark::ChangeRedone
        | Remark::LastRun
            if props.can_redo =>
        {
            offer(texts.redo_nothing(), Act::Redo, on_act)
        }
        Remark::NewRun | Remark::NewRunOfEquals(_) => offer(texts.last_run(), Act::LastRun, on_act),
        Remark::NewRunWithout(_) | Remark::StartedAt(_) if props.has_last => {
            offer(texts.last_run(), Act::LastRun, on_act)
        }
        _ => Html::default(),
    }
}

fn offer(name: &str, act: Act, on_act: &Callback<Act>) -> Html {
    let onclick = on_act.reform(move |_| {
        // The focused button is about to disappear.
        focus(&[CLUSTER]);
        act.clone()
    });
    button("link", name, onclick)
}
