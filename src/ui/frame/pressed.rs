//! Turns shortcuts into acts.

use yew::prelude::*;

use super::actions::focus_cut_button;
use super::arrangement::{Arrangement, Sheet};
use super::keys::Shortcut;
use super::lessons::press_answer;
use super::page::Page;
use super::transport::{jump, run_until};
use crate::raft::Time;
use crate::timeline::Kinds;
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::widgets::hooks::{CLUSTER, focus_from};

#[derive(PartialEq)]
pub(crate) struct Keys {
    playing: bool,
    on_select: Callback<Option<Selection>>,
    is_selected: bool,
    under_way: bool,
    until: Kinds,
    on_act: Callback<Act>,
    arrangement: Arrangement,
    /// While a card is open, turns to the next one, or back with `true`.
    on_leaf: Option<Callback<bool>>,
    /// During a presentation: `true` if the remote pages through stops, and the callback that leaves it.
    presented: Option<(bool, Callback<bool>)>,
}

impl Keys {
    /// `until` is the last choice of *Run until…*.
    pub(super) fn of(page: &Page, until: Kinds) -> Self {
        Self {
            playing: page.run.playing,
            on_select: page.selecting.on_select.clone(),
            is_selected: page.selecting.selected.is_some(),
            under_way: page.time.under_way.is_some(),
            until,
            on_act: page.on_act.clone(),
            arrangement: page.arrangement.clone(),
            on_leaf: page.is_lesson.then(|| page.lessons.on_leaf.clone()),
            presented: (page.presented.as_ref())
                .map(|_| (page.has_stops(), page.on_presented.clone())),
        }
    }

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
        if let Some((has_stops, on_presented)) = &self.presented {
            match key {
                Shortcut::Stop => return on_presented.emit(false),
                Shortcut::Diagram => return,
                Shortcut::Turn { back, .. } => {
                    return self.on_act.emit(match has_stops {
                        true => Act::Turn { back },
                        false => jump(back),
                    });
                }
                _ => {}
            }
        }
        self.on_act.emit(match key {
            Shortcut::Help => return self.arrangement.sheet.set(Some(Sheet::Help)),
            Shortcut::Answer(number) => return press_answer(number),
            // A card speaks of the servers.
            Shortcut::Diagram if self.on_leaf.is_some() => return,
            Shortcut::Diagram => return self.arrangement.toggle_messages().emit(()),
            Shortcut::Stop if self.arrangement.cut.is_some() => {
                focus_cut_button();
                return self.arrangement.set_cut.set(None);
            }
            Shortcut::Stop if !self.under_way => {
                if self.is_selected {
                    // The card may have the focus and is about to disappear.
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
