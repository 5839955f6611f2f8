//! Makes the view of the election timers.

use std::rc::Rc;

use flotilla_explain::facts::marks;
use flotilla_raft::Node;
use flotilla_simulator::sim::{Flight, Server, World};

use super::Timers;
use super::grip::highest_term;
use crate::race::{
    CrashForecast, RaceResult, TimerLengths, fallen_sender, first_reset, longest_bar,
};
use crate::session::playback::Playback;
use crate::session::view::{GripView, RunningTimer, TimerRow, TimerState, TimersView};

impl Timers {
    pub(crate) fn view(&mut self, can_grab: bool, playback: &Playback) -> TimersView {
        let world = playback.run().world();
        let rows = world.servers().iter().map(|server| TimerRow {
            id: server.id(),
            term: server.hard_state().current_term,
            state: state(server, world),
        });
        let is_moving = playback.player.is_moving();

        let mut view = TimersView {
            now: world.now(),
            longest_bar: longest_bar(world),
            is_moving,
            is_racing: is_moving && !world.is_hectic() && !has_able_leader(world),
            rows: rows.collect(),
            timeouts: world.config().raft.election_timeout,
            has_pre_vote: world.servers().iter().any(|server| server.raft().pre_vote),
            can_grab,
            fallen_sender: fallen_sender(world),
            grip: self.timer_grip(playback).map(|grip| GripView {
                node: grip.strip.node(),
                draft: grip.draft,
                strip: grip.strip.segments().map(<[_]>::to_vec),
                conclusion: grip.strip.conclusion(),
            }),
            result: None,
            after_crash: None,
            awaits_guess: self.awaits_guess(playback),
        };
        if view.can_grab && view.has_bars() && view.fallen_sender.is_none() {
            view.result = self.forecast(playback);
        }
        if view.shown_result().is_some() && !is_moving && view.grip.is_none() {
            view.after_crash = self.after_crash(playback);
        }
        view
    }

    /// Assumes that the known result is that of the shown moment.
    fn after_crash(&self, playback: &Playback) -> Option<CrashForecast> {
        let known = self.result.as_ref()?;
        let leader = known.result.healthy_leader()?;
        let forecast = || CrashForecast::of(playback.timeline().run_for_action(), leader);
        known.after_crash.get_or_init(forecast).clone()
    }

    /// While time moves, the last forecast stays until its election has ended, or a later one has begun.
    fn forecast(&mut self, playback: &Playback) -> Option<Rc<RaceResult>> {
        if playback.timeline().is_under_way() {
            return None;
        }
        if !playback.player.is_moving() {
            return Some(self.race_result(playback));
        }

        let known = self.result.as_ref()?;
        let now = playback.timeline().moment();
        let holds = known.draft.is_none()
            && known.moment <= now
            && now.at < known.result.until
            && highest_term(playback) <= known.last_term;
        holds.then(|| known.result.clone())
    }
}

/// `true` if a leader can commit.
fn has_able_leader(world: &World) -> bool {
    let can_commit = |server: &Server| {
        server.is_leader() && !server.is_paused() && !marks::is_stranded(world, server)
    };
    world.servers().iter().any(can_commit)
}

fn state(server: &Server, world: &World) -> TimerState {
    let timer = server.election_timer();
    match timer.zip(TimerLengths::of(server.id(), world)) {
        Some((timer, lengths)) => TimerState::Runs(RunningTimer {
            fires: timer.fires,
            reset_at: first_reset(server, world).map(Flight::arrives),
            length: timer.length(),
            lengths,
        }),
        None if !server.is_up() => TimerState::Down,
        None if server.is_paused() => TimerState::Paused,
        None if server.is_leader() => TimerState::Leads,
        None if server.node().is_some_and(Node::may_campaign) => TimerState::ByHand,
        None => TimerState::NoVoter,
    }
}
