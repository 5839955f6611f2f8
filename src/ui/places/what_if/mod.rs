//! *What if…*: the original run beside the changed one, under the sentences that say how they came out. On a phone, the runs
//! stand above each other, and each has its sentence as its title.

mod choice;
mod figures;
mod needed;
mod outcome;
mod texts;

use choice::{CHOSEN, ChangeChoice, ask};
use figures::figures;
use flotilla_app::Msg;
use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_app::what_if::{
    ChangedRun, ComparedSide, LASTING, RunComparison, Survey, WeighedOutcomes, WhatIfMsg,
};
use flotilla_explain::wording::Rounded;
use flotilla_raft::Time;
use flotilla_text::i18n::{labelled, paragraph};
use outcome::OutcomeWords;
pub(crate) use texts::WhatIfTexts;
use yew::prelude::*;

use crate::ui::texts::PresentationTexts;
use crate::ui::widgets::button::{button, link};
use crate::ui::widgets::dialog::DialogTexts;
use crate::ui::widgets::hooks::focus;
use crate::ui::widgets::icon;
use crate::ui::widgets::icon::icon;
use crate::ui::widgets::menu::Item;
use crate::ui::widgets::popover::{Dropdown, close_around, menu_panel};
use crate::ui::workbench::context::RunContext;
use crate::ui::workbench::twins::{TwinScreen, TwinSide};
use crate::ui::workbench::{Workbench, playback, safety};

pub(super) fn screen(bench: &Workbench) -> Option<Html> {
    let state = bench.app.state();
    let what_if = state.what_if()?;
    let texts = WhatIfTexts::new(bench.lang);
    let original = &what_if.original;
    let close = link(
        "button",
        DialogTexts::new(bench.lang).close(),
        &state.way_back()?,
    );

    // The live region exists before it has words, so that screen readers announce them.
    let header = |chosen: Html, verdict: Html, details: Html| {
        html! {
            <header class="row-lines">
                <div class="compared-change"><h2>{ texts.title() }</h2>{ chosen }</div>
                <div class="compared-outcome"><p role="status">{ verdict }</p>{ details }</div>
                { close }
            </header>
        }
    };

    let Some(changed) = &what_if.changed else {
        let choice = html! {
            <ChangeChoice app={bench.app.clone()} original={original.clone()} offers={what_if.offers.clone()}>
                { needed::rules(bench, what_if) }
            </ChangeChoice>
        };
        return Some(bench.twins.screen(TwinScreen {
            class: "compared",
            header: header(Html::default(), Html::default(), Html::default()),
            first: side(bench, what_if, ComparedSide::Original, None),
            second: None,
            rest: choice,
        }));
    };

    let change = texts.change(changed.change, original);
    let chosen = html! {
        <button type="button" id={CHOSEN} class="chosen-change" title={texts.choose_other()} onclick={ask(&bench.app, None)}>
            <bdi>{ &change }</bdi>{ icon(icon::DOWN) }
        </button>
    };
    let words = changed
        .outcomes
        .as_ref()
        .map(|outcomes| OutcomeWords::new(what_if, changed.change, outcomes, bench.lang));
    let (verdict, details) = match &words {
        Some(words) => {
            let first_difference = difference(bench, &changed.survey, texts);
            let figures = figures(what_if, changed, texts);
            (words.verdict(), words.details(first_difference, figures))
        }
        None => (Html::default(), progress(bench, changed, texts)),
    };
    let details = html! { <>{ details }if bench.arrangement.window.is_phone { { onward_menu(bench, texts) } }</> };

    Some(bench.twins.screen(TwinScreen {
        class: "compared",
        header: header(chosen, verdict, details),
        first: side(bench, what_if, ComparedSide::Original, words.as_ref()),
        second: Some(side(bench, what_if, ComparedSide::Changed, words.as_ref())),
        rest: Html::default(),
    }))
}

/// A phone has no room for two links in each run.
fn onward_menu(context: &RunContext, texts: WhatIfTexts) -> Html {
    let item = |name, msg: fn(ComparedSide) -> WhatIfMsg, side| {
        Item::new(name, context.app.on(move |()| Msg::WhatIf(msg(side))))
    };
    let items = [
        item(
            texts.go_on_with_original(),
            WhatIfMsg::Continue,
            ComparedSide::Original,
        ),
        item(
            texts.go_on_with_changed(),
            WhatIfMsg::Continue,
            ComparedSide::Changed,
        ),
        item(
            texts.present_original(),
            WhatIfMsg::Present,
            ComparedSide::Original,
        )
        .beginning(),
        item(
            texts.present_changed(),
            WhatIfMsg::Present,
            ComparedSide::Changed,
        ),
    ];

    let name = texts.go_on_with();
    html! { <Dropdown id="onward-runs" class="link" panel={menu_panel(name, move || items.to_vec())}>{ name }</Dropdown> }
}

fn go_to(context: &RunContext, at: Time) -> Callback<MouseEvent> {
    let on_act = context.on_act.clone();
    Callback::from(move |_| {
        on_act.emit(Act::Halt);
        on_act.emit(Act::Seek(at));
    })
}

/// Takes the place of the outcome until both runs have reached their end, and their timing is checked.
fn progress(context: &RunContext, changed: &ChangedRun, texts: WhatIfTexts) -> Html {
    let survey = &changed.survey;
    html! {
        <p>
            if context.time.under_way.is_none() && let Some(end) = changed.unreached_end {
                { texts.stopped() }{ " " }{ button("link", texts.resume(), resume(context, end)) }
            } else if survey.outcomes().is_some() {
                <label>{ texts.checking_timing() }{ " " }<progress /></label>
            } else {
                <label>{ texts.comparing() }{ " " }<progress max={survey.end().0.to_string()} value={survey.reached().0.to_string()} /></label>
            }
        </p>
    }
}

fn difference(context: &RunContext, survey: &Survey, texts: WhatIfTexts) -> Html {
    html! {
        if let Some((differing, at)) = survey.first_difference() {
            { texts.difference(differing, &at.rounded_in(texts.lang())) }{ " " }{ button("link", context.texts().go_there(), leave_for(context, at)) }
        } else {
            { texts.no_difference(&survey.reached().rounded_in(texts.lang()), LASTING) }
        }
    }
}

/// Closes the list of differences, which would cover the runs.
fn leave_for(context: &RunContext, at: Time) -> Callback<MouseEvent> {
    go_to(context, at).reform(|event: MouseEvent| {
        close_around(&event);
        event
    })
}

fn resume(context: &RunContext, end: Time) -> Callback<MouseEvent> {
    go_to(context, end).reform(|event| {
        // The focused button is about to disappear.
        focus(&[CHOSEN]);
        event
    })
}

fn surprises(
    context: &RunContext,
    survey: &Survey,
    original: &Session,
    texts: WhatIfTexts,
) -> Html {
    let all = survey.surprises();
    html! {
        if !all.is_empty() {
            <ul class="surprises" aria-label={texts.surprises()}>
                for (step, surprises) in all {
                    <li>
                        <span class="warning" aria-hidden="true">{ "⚠ " }</span>
                        { button("link", &texts.step(step, original), go_to(context, step.at)) }
                        { labelled("", &paragraph(surprises.iter().map(|surprise| texts.surprise(surprise)), context.lang), context.lang) }
                    </li>
                }
            </ul>
        }
    }
}

/// One of the runs. The user can continue with it once there are two.
fn side(
    bench: &Workbench,
    what_if: &RunComparison,
    side: ComparedSide,
    words: Option<&OutcomeWords>,
) -> TwinSide {
    let texts = WhatIfTexts::new(bench.lang);
    let changed = what_if.changed.as_ref();
    let own_change = changed.filter(|_| side == ComparedSide::Changed);
    let session = own_change.map_or(&what_if.original, |changed| &changed.session);
    let context = bench.twins.of_side(session);
    let is_phone = context.arrangement.window.is_phone;

    // The header names the change in sight, and a screen reader needs it in the name of the region.
    let title = texts.title_of(what_if, side);
    let name = match own_change {
        Some(changed) => texts.change(changed.change, &what_if.original),
        None => title.to_owned(),
    };
    let result = words
        .filter(|_| is_phone)
        .and_then(|words| words.result(side));

    let (class, verdict) = safety::verdict(&context);
    let beside_name = html! {
        if changed.is_some() {
            <strong class={classes!("twin-safety", class)}>{ verdict }</strong>
            if !is_phone {
                { button("link", texts.go_on(), context.app.on(move |_| Msg::WhatIf(WhatIfMsg::Continue(side)))) }
                { button("link", PresentationTexts::new(context.lang).present(), context.app.on(move |_| Msg::WhatIf(WhatIfMsg::Present(side)))) }
            }
        }
    };

    let foot = html! {
        <div class="twin-foot">
            if let Some(changed) = own_change {
                { surprises(&context, &changed.survey, &what_if.original, texts) }
                if changed.outcomes.as_ref().is_some_and(WeighedOutcomes::leadership_differs_by_chance) {
                    <p class="sub">{ texts.leaders_by_chance() }</p>
                }
            }
            if !is_phone { { playback::ribbon(&context) } }
        </div>
    };
    TwinSide {
        session: session.clone(),
        name,
        title: result.unwrap_or_else(|| title.into()),
        beside_name,
        foot,
    }
}
