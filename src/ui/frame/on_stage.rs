//! What is on the stage: the cluster, or the space-time diagram in its place.

use std::rc::Rc;

use yew::prelude::*;

use super::panels::Panels;
use crate::ui::frame::texts::ShellTexts;
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::views::cluster::{Stage, cluster, hint};
use crate::ui::views::stage::headline;
use crate::ui::widgets::hooks::{CLUSTER, focus};
use crate::ui::widgets::shared::Shared;
use crate::ui::widgets::text::Lang;

/// Which of them is shown.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum Shown {
    /// The cluster.
    #[default]
    Cluster,
    /// The diagram.
    SpaceTime,
}

impl Shown {
    /// The other one.
    pub(crate) const fn other(self) -> Self {
        match self {
            Self::Cluster => Self::SpaceTime,
            Self::SpaceTime => Self::Cluster,
        }
    }
}

/// The stage, and what it is given.
pub(crate) struct OnStage<'a> {
    pub(crate) shown: Shown,
    pub(crate) on_show: UseStateSetter<Shown>,
    pub(crate) panels: &'a Panels<'a>,
}

impl OnStage<'_> {
    /// What is shown, the cluster with a caption in its figure, and the switch to the other.
    pub(crate) fn html(&self, caption: Html, lang: Lang) -> Html {
        let shown = match self.shown {
            Shown::Cluster => self.cluster(caption),
            Shown::SpaceTime => self.panels.diagram(),
        };
        html! {
            <>
                { self.switch(lang) }
                { self.narration(lang) }
                { shown }
            </>
        }
    }

    /// What happened last that matters, and the way to that moment.
    fn narration(&self, lang: Lang) -> Html {
        let told = &self.panels.view.narration;
        let act = match told.event {
            0 => Act::Seek(told.at),
            event => Act::SeekEvent(event),
        };
        let onclick = (self.panels.on_act).reform(move |_: MouseEvent| act.clone());
        html! {
            <p class="narration" role="status">
                <button type="button" title={ShellTexts::new(lang).narration()} {onclick}>
                    { headline(told, lang) }
                </button>
            </p>
        }
    }

    /// What there is to say while nothing is selected: how to begin.
    pub(crate) fn hint(&self, lang: Lang) -> Html {
        if self.shown == Shown::SpaceTime {
            return Html::default();
        }
        let on_why = self.panels.selecting.on_select.reform(|_: MouseEvent| {
            // The answer takes the place of the button that has the focus.
            focus(&[CLUSTER]);
            Some(Selection::Leader)
        });
        hint(on_why, lang)
    }

    /// The cluster alone.
    pub(crate) fn cluster(&self, caption: Html) -> Html {
        let &Panels {
            view,
            run,
            selecting,
            ..
        } = self.panels;
        html! {
            <Stage
                nodes={Rc::clone(&view.nodes)}
                cuts={Rc::clone(&view.cuts)}
                groups={Rc::clone(&view.groups)}
                network={run.network}
                under_way={[run.under_load, run.in_chaos]}
                config={Shared::new(&run.config)}
                seed={run.seed}
                moving={self.panels.moving.clone()}
                still={self.panels.still}
                selected={selecting.selected.and_then(Selection::node)}
                on_select={selecting.on_node.clone()}
                message={selecting.selected.and_then(Selection::message)}
                on_flight={selecting.on_flight.clone()}
                on_act={self.panels.on_act.clone()}
                {caption}
            />
        }
    }

    fn switch(&self, lang: Lang) -> Html {
        let texts = ShellTexts::new(lang);
        let one = |of: Shown, name: &'static str| {
            let on_show = self.on_show.clone();
            html! {
                <button type="button" class="switch" aria-pressed={(self.shown == of).to_string()}
                    onclick={move |_: MouseEvent| on_show.set(of)}>
                    { name }
                </button>
            }
        };
        html! {
            <div class="stage-switch" role="group" aria-label={texts.on_stage()}>
                { one(Shown::Cluster, cluster(lang)) }
                { one(Shown::SpaceTime, texts.spacetime()) }
            </div>
        }
    }
}
