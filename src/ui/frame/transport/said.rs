//! The remark under the headline, which answers the last act or move in time.

use std::rc::Rc;

use gloo_timers::callback::Interval;
use yew::prelude::*;

use super::texts::TransportTexts;
use crate::ui::session::act::{Act, use_act};
use crate::ui::session::view::{BranchView, Said};
use crate::ui::widgets::hooks::{BRANCHES, CLUSTER, focus, is_attended};
use crate::ui::widgets::text::use_lang;

/// A remark goes after this time, unless the pointer or the focus is on it.
const SHOWN_MS: u32 = 8_000;

#[derive(Properties, PartialEq)]
pub(crate) struct RemarkProps {
    /// The number tells one remark from the next.
    pub(crate) said: Option<(u32, Said)>,
    pub(crate) playing: bool,
    pub(crate) branches: Rc<[BranchView]>,
}

#[component]
pub(crate) fn Remark(props: &RemarkProps) -> Html {
    let on_act = use_act();
    let texts = TransportTexts::new(use_lang());
    // The number of the last remark that has expired.
    let over = use_state_eq(|| 0);
    let number = props.said.as_ref().map_or(0, |(number, _)| *number);
    let said = props.said.as_ref().filter(|_| *over != number);
    use_effect_with((number, said.is_some()), {
        let over = over.setter();
        move |&(number, is_shown)| {
            let interval = is_shown.then(|| {
                Interval::new(SHOWN_MS, move || {
                    if !is_attended(".said") {
                        over.set(number);
                    }
                })
            });
            move || drop(interval)
        }
    });
    // The live region always exists, so that screen readers announce new content.
    html! {
            <p role="status" class="said">
                if let Some((_, said)) = said {
                    { texts.said(said) }
                    if stands(props, said) {
                        { " " }{ texts.stands() }
                    }
                    { for ways_on(props, said, texts).map(|(name, act)| html! {
                        <button type="button" class="link" onclick={on_act.reform(move |_: MouseEvent| {
                            // The focused button is about to disappear.
                            focus(&[BRANCHES, CLUSTER]);
                            act.clone()
                        })}>
                            { name }
                        </button>
                    }) }
                }
            </p>
    }
}

/// After an undo time stands, so the act that begins a branch waits for Play.
fn stands(props: &RemarkProps, said: &Said) -> bool {
    !props.playing && matches!(said, Said::Branched(_))
}

fn ways_on(
    props: &RemarkProps,
    said: &Said,
    texts: TransportTexts,
) -> impl Iterator<Item = (&'static str, Act)> {
    let play = stands(props, said).then(|| (texts.go_on(), Act::Play));
    play.into_iter().chain(way_back(props, said, texts))
}

/// Returns the button that leads back to the parent branch or the previous run.
fn way_back(
    props: &RemarkProps,
    said: &Said,
    texts: TransportTexts,
) -> Option<(&'static str, Act)> {
    match said {
        Said::Branched(_) => {
            let shown = props.branches.iter().find(|branch| branch.shown)?;
            Some((texts.old_future(), Act::Show(shown.parent?)))
        }
        Said::NewRun | Said::NewRunOfEquals => Some((texts.last_run(), Act::LastRun)),
        _ => None,
    }
}
