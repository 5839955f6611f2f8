//! What the page's own keys do.

use std::rc::Rc;

use yew::prelude::*;

use super::keys::Shortcut;
use super::on_stage::Shown;
use super::transport::{jump, run_until};
use crate::raft::Time;
use crate::timeline::Kinds;
use crate::timeline::share::Presentation;
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::widgets::hooks::{CLUSTER, focus_from};

/// What the keys act on.
#[derive(PartialEq)]
pub(crate) struct Keys {
    pub(crate) playing: bool,
    pub(crate) on_select: Callback<Option<Selection>>,
    pub(crate) is_selected: bool,
    pub(crate) under_way: bool,
    pub(crate) until: Kinds,
    pub(crate) on_act: Callback<Act>,
    pub(crate) help: UseStateSetter<bool>,
    pub(crate) on_stage: UseStateHandle<Shown>,
    /// While a card is open: to the next one, or back.
    pub(crate) on_leaf: Option<Callback<bool>>,
    /// The presentation that is shown, and what shows one, or the lab again.
    pub(crate) presented: Option<(Rc<Presentation>, Callback<bool>)>,
}

impl Keys {
    pub(crate) fn press(&self, key: Shortcut) {
        if let Shortcut::Turn { is_held: true, .. } = key
            && (self.on_leaf.is_some() || self.presented.is_some())
        {
            // One press turns one card, or plays to one stop.
            return;
        }
        if let (Shortcut::Turn { back, .. }, Some(on_leaf)) = (key, &self.on_leaf) {
            return on_leaf.emit(back);
        }
        if let Some((of, on_presented)) = &self.presented {
            match key {
                Shortcut::Stop => return on_presented.emit(false),
                Shortcut::Diagram => return,
                Shortcut::Turn { back, .. } => {
                    return self.on_act.emit(match of.stops.is_empty() {
                        true => jump(back),
                        false => Act::Turn { back },
                    });
                }
                _ => {}
            }
        }
        self.on_act.emit(match key {
            Shortcut::Help => return self.help.set(true),
            // A card speaks of the servers.
            Shortcut::Diagram if self.on_leaf.is_some() => return,
            Shortcut::Diagram => return self.on_stage.set(self.on_stage.other()),
            Shortcut::Stop if !self.under_way => {
                if self.is_selected {
                    // What has the focus may go with the sentence on what is selected.
                    focus_from(".caption", &[CLUSTER]);
                    self.on_select.emit(None);
                }
                return;
            }
            Shortcut::Stop => Act::Stop,
            Shortcut::Toggle if self.playing => Act::Halt,
            Shortcut::Toggle => Act::Play,
            Shortcut::Step { back: false } | Shortcut::Turn { back: false, .. } => Act::Step,
            Shortcut::Step { back: true } | Shortcut::Turn { back: true, .. } => Act::StepBack,
            Shortcut::Jump { back } => jump(back),
            Shortcut::Start => Act::Seek(Time::ZERO),
            Shortcut::End => Act::SeekEnd,
            Shortcut::Until => run_until(self.until),
            Shortcut::Undo => Act::Undo,
            Shortcut::Redo => Act::Redo,
        });
    }
}
