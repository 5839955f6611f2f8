//! The notice of an act that failed.

use std::rc::Rc;

use yew::prelude::*;

use super::texts::ShellTexts;
use crate::obstacle::Obstacle;
use crate::ui::session::RunView;
use crate::ui::session::act::Act;
use crate::ui::widgets::hooks::{CLUSTER, focus};

/// The notice of the last act where it has failed, which is `failure`; nothing is shown where it has not.
pub(crate) fn notice(
    failure: &UseStateHandle<Option<Obstacle>>,
    run: &RunView,
    on_act: &Callback<Act>,
    texts: ShellTexts,
) -> Html {
    // The element stays, so that a screen reader is told when something comes into it.
    html! {
        <div role="alert">
            if let Some(obstacle) = &**failure {
                <div class="notice">
                    <p><strong>{ texts.failed() }</strong>{ format!(" {}.", obstacle.say(texts.lang())) }</p>
                    <div class="buttons">
                        <button type="button" onclick={again(run, on_act)}>
                            { texts.start_new_run() }
                        </button>
                        <button type="button" class="quiet" onclick={dismiss(failure.setter())}>
                            { texts.dismiss() }
                        </button>
                    </div>
                </div>
            }
        </div>
    }
}

fn dismiss(failure: UseStateSetter<Option<Obstacle>>) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        // The button that has the focus goes.
        focus(&[CLUSTER]);
        failure.set(None);
    })
}

/// Starts a new run as this one was started.
fn again(run: &RunView, on_act: &Callback<Act>) -> Callback<MouseEvent> {
    let (config, seed) = (Rc::clone(&run.config), run.seed);
    on_act.reform(move |_| {
        focus(&[CLUSTER]);
        Act::NewRun {
            config: Box::new((*config).clone()),
            seed,
        }
    })
}
