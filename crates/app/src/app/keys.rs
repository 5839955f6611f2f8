//! Decides what a key does on the shown screen, and turns that screen.

use flotilla_raft::Time;
use flotilla_simulator::scenario::{NodeSelector, NodeWord, Verb};

use super::{App, Msg};
use crate::be_the_server::RoundMsg;
use crate::keys::{KeyPress, Shortcut};
use crate::route::Route;
use crate::screen::{Screen, Sheet, Turning};
use crate::session::act::{Act, jump};
use crate::slides::SlideMsg;
use crate::storage::Preference;

pub enum KeyMeaning {
    /// The browser or the focused element handles the key.
    Native,
    /// Nothing happens, and the page does not scroll either.
    Ignored,
    Send(Box<Msg>),
    Use(PageControl),
}

/// A control of the page. Its key does whatever the control does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PageControl {
    SearchField,
    /// The choice at this place of the open question, from 0.
    Answer(usize),
    Diagram,
    Write,
    Until,
}

impl App {
    pub fn interpret(&self, press: &KeyPress) -> KeyMeaning {
        let Some(shortcut) = press.shortcut(self.is_on(Preference::Shortcuts)) else {
            return KeyMeaning::Native;
        };
        if !self.takes(shortcut) {
            return KeyMeaning::Native;
        }
        if !self.allows(shortcut) || press.is_held && !self.repeats(shortcut) {
            return KeyMeaning::Ignored;
        }
        self.meaning_of(shortcut)
    }

    /// `false` leaves the key to the browser, which may scroll with it.
    fn takes(&self, shortcut: Shortcut) -> bool {
        let offer = self.offer();
        match shortcut {
            Shortcut::Help | Shortcut::Search | Shortcut::Escape => true,
            _ if offer.run.is_none() => false,
            // The workbench has panels to scroll, also in an experiment.
            Shortcut::Remote { .. } => offer.turning.has_pages() && !self.has_tools(),
            _ => true,
        }
    }

    fn allows(&self, shortcut: Shortcut) -> bool {
        let offer = self.offer();
        match shortcut {
            Shortcut::Help | Shortcut::Escape => true,
            Shortcut::Arrow { .. } | Shortcut::Remote { .. } => true,
            // A stray key must not end a presentation.
            Shortcut::Search => !offer.has_audience,
            _ if offer.turning == Turning::Questions => matches!(shortcut, Shortcut::Answer(_)),

            Shortcut::PlayOrPause | Shortcut::Undo | Shortcut::Redo => true,
            Shortcut::Step { .. } => self.has_step(),
            // A challenge stands only at its stops.
            _ if self.session().is_challenge() => false,

            Shortcut::Diagram => self.has_tools(),
            Shortcut::Write | Shortcut::CrashLeader | Shortcut::RestartAll => {
                self.has_tools() && !self.session().run().is_trace
            }
            Shortcut::Event { .. }
            | Shortcut::ImportantEvent { .. }
            | Shortcut::Start
            | Shortcut::End
            | Shortcut::Until
            | Shortcut::Answer(_) => true,
        }
    }

    /// `true` if the key acts again and again while it is held.
    fn repeats(&self, shortcut: Shortcut) -> bool {
        match shortcut {
            Shortcut::Arrow { back } if self.session().is_challenge() => back,
            Shortcut::Arrow { .. } => !self.offer().turning.has_pages(),
            // There the key turns to the next caption.
            Shortcut::Event { .. } => !matches!(
                self.offer().turning,
                Turning::Slides | Turning::Demonstration
            ),
            Shortcut::Undo | Shortcut::Redo | Shortcut::Escape => true,
            _ => false,
        }
    }

    fn meaning_of(&self, shortcut: Shortcut) -> KeyMeaning {
        let session = self.session();
        let send = |msg| KeyMeaning::Send(Box::new(msg));
        let act = |act| send(Msg::Act(act));

        match shortcut {
            Shortcut::Help => send(Msg::Sheet(Some(Sheet::Help))),
            Shortcut::Escape => send(Msg::Escape),
            Shortcut::Search if self.screen() == Screen::Search => {
                KeyMeaning::Use(PageControl::SearchField)
            }
            Shortcut::Search => send(Msg::Go(Route::Search(String::new()))),
            Shortcut::Answer(place) if self.offer().turning == Turning::Questions => {
                send(Msg::Round(RoundMsg::Answer(place)))
            }
            Shortcut::Answer(place) => KeyMeaning::Use(PageControl::Answer(place)),

            Shortcut::Arrow { back } | Shortcut::Remote { back } => send(Msg::Turn { back }),
            Shortcut::Start if self.slides.is_some() => send(Msg::Slide(SlideMsg::GoTo(0))),
            Shortcut::Start => act(Act::Seek(Time::ZERO)),
            Shortcut::End if let Some(show) = &self.slides => {
                let last = show.slides.len().saturating_sub(1);
                send(Msg::Slide(SlideMsg::GoTo(last)))
            }
            Shortcut::End => act(Act::SeekEnd),

            Shortcut::PlayOrPause if session.is_challenge() => act(Act::Step),
            Shortcut::PlayOrPause if session.is_playing() && !session.run().is_stepping => {
                act(Act::Halt)
            }
            Shortcut::PlayOrPause => act(Act::Play),
            Shortcut::Step { back } => act(step(back)),
            Shortcut::Event { back } => act(one_event(back)),
            Shortcut::ImportantEvent { back } => act(jump(back)),
            Shortcut::Until => KeyMeaning::Use(PageControl::Until),
            Shortcut::Diagram => KeyMeaning::Use(PageControl::Diagram),

            Shortcut::Write => KeyMeaning::Use(PageControl::Write),
            Shortcut::CrashLeader => {
                // The step names the server, as a click on it does.
                let leader = session.timeline(|timeline| timeline.run().world().leader());
                let leader = leader.map_or(NodeSelector::Leader, NodeSelector::Node);
                send(Msg::Try(Verb::Crash(leader.into())))
            }
            Shortcut::RestartAll => send(Msg::Try(Verb::Restart(NodeWord::All.into()))),
            Shortcut::Undo => act(Act::Undo),
            Shortcut::Redo => act(Act::Redo),
        }
    }

    pub(super) fn turn(&mut self, back: bool) {
        match self.offer().turning {
            Turning::None => {}
            _ if self.session().is_challenge() => self.act(step(back)),
            Turning::Events => self.act(one_event(back)),
            Turning::Cards => self.change_learn(|learn, cx| learn.turn(back, cx)),
            Turning::Slides => self.change_slides(|show| show.turn(back)),
            Turning::Demonstration => self.act(step(back)),
            Turning::Questions => self.turn_round(back),
            Turning::Stops if self.has_stops() => self.act(Act::AdjacentStop { back }),
            Turning::Stops if self.has_step() => self.act(step(back)),
            Turning::Stops => self.act(jump(back)),
        }
    }
}

const fn step(back: bool) -> Act {
    if back { Act::StepBack } else { Act::Step }
}

const fn one_event(back: bool) -> Act {
    if back {
        Act::PreviousEvent
    } else {
        Act::NextEvent
    }
}
