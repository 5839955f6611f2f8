//! ‹, *Step*, *Undo* and *Redo*. Every place that offers one of them takes it from here.

use flotilla_app::session::act::Act;
use yew::prelude::*;

use super::texts::TransportTexts;
use crate::ui::widgets::icon::{self, icon};
use crate::ui::workbench::Workbench;

/// The id of *Step*.
pub(crate) const STEP: &str = "step";

impl Workbench {
    pub(crate) fn step_buttons(&self, is_primary: bool) -> Html {
        html! { <>{ self.step_back_button() }{ self.step_button(is_primary) }</> }
    }

    pub(super) fn step_back_button(&self) -> Html {
        let name = TransportTexts::new(self.lang).step_back();
        html! {
            <button type="button" class="quiet icon-button mirrored" aria-label={name} title={format!("{name} (b)")}
                onclick={self.acts(Act::StepBack)}>
                { icon(icon::NEXT) }
            </button>
        }
    }

    pub(super) fn step_button(&self, is_primary: bool) -> Html {
        let name = TransportTexts::new(self.lang).step();
        html! {
            <button type="button" id={STEP} class={classes!("hop", is_primary.then_some("primary"))} title={format!("{name} (s)")}
                aria-busy={self.run.is_stepping.then_some("true")} aria-disabled={self.run.is_at_last_stop.then_some("true")}
                onclick={self.acts(Act::Step)}>
                { name }{ icon(icon::NEXT) }
            </button>
        }
    }

    /// For a place without the row of actions.
    pub(crate) fn undo_buttons(&self) -> Html {
        let texts = TransportTexts::new(self.lang);
        let undo = texts.undo(self.time.undo.as_ref());
        let redo = texts.redo(self.time.redo.as_ref());
        html! {
            <>
                <button type="button" class="quiet" aria-label={undo.clone()} title={format!("{undo} (Ctrl+Z)")}
                    aria-disabled={self.time.undo.is_none().then_some("true")} onclick={self.acts(Act::Undo)}>
                    { icon(icon::UNDO) }<span class="if-wide">{ texts.undo(None) }</span>
                </button>
                <button type="button" class="quiet icon-button mirrored" aria-label={redo.clone()} title={format!("{redo} (Ctrl+Y)")}
                    aria-disabled={self.time.redo.is_none().then_some("true")} onclick={self.acts(Act::Redo)}>
                    { icon(icon::UNDO) }
                </button>
            </>
        }
    }

    pub(super) fn acts(&self, act: Act) -> Callback<MouseEvent> {
        self.on_act.reform(move |_| act.clone())
    }
}
