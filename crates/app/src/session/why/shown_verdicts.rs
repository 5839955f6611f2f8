//! Chooses the decisions whose verdicts stand in the rows of the logs.
//!
//! A stop of *Step* has all of its hop, and a single event only its own. While the run plays, only a repair has verdicts,
//! and each stays until the message that it sent has arrived.

use flotilla_decision::{Decision, HopVerdicts};
use flotilla_explain::Explained;

use crate::session::decision::Deciding;
use crate::session::lesson_card::{has_room_for, marks_conflicts};
use crate::session::playback::Playback;
use crate::session::playback::player::PlayState;

pub(crate) fn shown_verdicts(playback: &Playback, deciding: &mut Deciding) -> HopVerdicts {
    let run = playback.run();
    let world = run.world();
    let is_watched = match playback.player.state() {
        PlayState::Playing => true,
        PlayState::Stepping { .. } => false,
        PlayState::Standing => playback.timeline().is_resting(),
    };
    // Heartbeats have no verdicts, and need no replay.
    let is_idle = playback.is_calm() && run.hops().is_between_hops(world);
    if is_idle
        || playback.is_too_fast()
        || world.under_load()
        || !marks_conflicts(playback, deciding)
    {
        return HopVerdicts::default();
    }

    let is_single = deciding.shows_single_event(playback);
    let pinned = deciding
        .pinned_decision(playback)
        .map(|pinned| pinned.event);
    let recent = deciding.decisions_around(world.events(), playback);
    let is_shown = |decision: &Decision| {
        let is_of_hop = decision.hop == run.hops().began();
        let is_due = if is_single {
            decision.event == pinned.unwrap_or(world.events())
        } else if is_watched {
            let sent = decision.sequel().and_then(|sent| world.message(sent.id?));
            (is_of_hop || sent.is_some()) && decision.is_in_repair(&recent)
        } else {
            is_of_hop
        };
        is_due && has_room_for(decision, playback)
    };

    let mut verdicts = HopVerdicts::of(&recent, is_shown, world);
    verdicts.chosen = pinned;
    // A playing run has already shown the earlier verdicts in their rows.
    if is_watched {
        verdicts.earlier.clear();
    }
    verdicts
}
