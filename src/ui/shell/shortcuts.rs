//! Turns shortcuts into messages.

use flotilla_app::Msg;
use flotilla_app::be_the_server::RoundMsg;
use flotilla_app::learn::{CardMsg, LearnMsg};
use flotilla_app::route::Route;
use flotilla_app::screen::{Screen, Sheet};
use flotilla_app::session::act::Act;
use flotilla_app::slides::SlideMsg;
use flotilla_raft::Time;
use flotilla_simulator::scenario::{NodeSelector, Verb};

use super::keys::Shortcut;
use crate::ui::places::learn::{SEARCH_FIELD, press_answer};
use crate::ui::views::operations::form::OperationKind;
use crate::ui::widgets::hooks::{CLUSTER, focus, focus_from};
use crate::ui::workbench::Workbench;
use crate::ui::workbench::actions::focus_cut_button;
use crate::ui::workbench::transport::{jump, run_until};

pub(super) fn press(bench: &Workbench, key: Shortcut) {
    let act = match (key, bench.screen) {
        (Shortcut::Help, _) => return bench.app.send(Msg::Sheet(Some(Sheet::Help))),
        (Shortcut::Search, Screen::Search) => return focus(&[SEARCH_FIELD]),
        // A stray key must not end a presentation.
        (Shortcut::Search, _) if bench.is_presented() => return,
        (Shortcut::Search, _) => return bench.app.send(Msg::Go(Route::Search(String::new()))),
        (Shortcut::Escape, _) if bench.arrangement.cut.is_some() => {
            focus_cut_button();
            return bench.arrangement.set_cut.set(None);
        }
        (Shortcut::Escape, _) => {
            // The explanation or a note may have the focus and is about to disappear.
            focus_from(".caption, .floating-answer, .run-notes", &[CLUSTER]);
            return bench.app.send(Msg::Escape);
        }

        (Shortcut::Answer(number), Screen::BeTheServer) => {
            return bench.app.send(Msg::Round(RoundMsg::Answer(number - 1)));
        }
        (
            Shortcut::Turn {
                back,
                is_held: false,
            },
            Screen::BeTheServer,
        ) => return bench.app.send(Msg::Round(RoundMsg::Turn { back })),
        (_, Screen::BeTheServer) => return,

        (Shortcut::Undo, _) => Act::Undo,
        (Shortcut::Redo, _) => Act::Redo,
        (Shortcut::Step { back }, _) if bench.has_step() => step(back),
        (Shortcut::Step { .. }, _) => return,

        // A challenge stands only at its stops.
        _ if bench.session.is_challenge() => match key {
            Shortcut::Toggle => Act::Step,
            Shortcut::Turn { back, is_held } if back || !is_held => step(back),
            _ => return,
        },

        (Shortcut::Answer(number), _) => return press_answer(number),
        (Shortcut::Diagram, _) if bench.is_experiment => {
            return bench.arrangement.toggle_messages().emit(());
        }
        // One press turns one card, or plays to one stop. Both speak of the servers.
        (
            Shortcut::Turn { is_held: true, .. } | Shortcut::Diagram,
            Screen::Card | Screen::Present | Screen::Slides,
        ) => return,
        (Shortcut::Diagram, _) => return bench.arrangement.toggle_messages().emit(()),
        (Shortcut::Turn { back, .. }, Screen::Slides) => {
            return bench.app.send(Msg::Slide(SlideMsg::Turn { back }));
        }
        (Shortcut::Turn { back, .. }, Screen::Card) => {
            return bench
                .app
                .send(Msg::Learn(LearnMsg::Card(CardMsg::Turn { back })));
        }
        (Shortcut::Turn { back, .. }, Screen::Present) if bench.has_stops() => Act::Turn { back },
        (Shortcut::Turn { back, .. }, Screen::Present) if bench.has_step() => step(back),
        (Shortcut::Turn { back, .. }, Screen::Present) | (Shortcut::Jump { back }, _) => jump(back),
        (Shortcut::Event { back: false } | Shortcut::Turn { back: false, .. }, _) => Act::NextEvent,
        (Shortcut::Event { back: true } | Shortcut::Turn { back: true, .. }, _) => {
            Act::PreviousEvent
        }

        (Shortcut::Write | Shortcut::CrashLeader | Shortcut::RestartAll, _)
            if !bench.has_hops() =>
        {
            return;
        }
        (Shortcut::Write, _) => return bench.menus().operation.submit(OperationKind::Write, None),
        (Shortcut::CrashLeader, _) => {
            let leader = bench
                .menus()
                .leader()
                .map_or(NodeSelector::Leader, NodeSelector::Node);
            Act::Do(Verb::Crash(leader.into()))
        }
        (Shortcut::RestartAll, _) => return bench.menus().restart_all().on_pick.emit(()),

        (Shortcut::Toggle, _) if bench.session.is_playing() && !bench.session.run().is_stepping => {
            Act::Halt
        }
        (Shortcut::Toggle, _) => Act::Play,
        (Shortcut::Start, _) => Act::Seek(Time::ZERO),
        (Shortcut::End, _) => Act::SeekEnd,
        (Shortcut::Until, _) => run_until(*bench.until.borrow()),
    };

    bench.on_act.emit(act);
}

const fn step(back: bool) -> Act {
    if back { Act::StepBack } else { Act::Step }
}
