//! Makes the view of the election timers, and decides when the lab shows it by itself.

use std::ops::Range;
use std::rc::Rc;

use flotilla_raft::{Node, Span, Time};
use flotilla_simulator::explain::facts::marks;
use flotilla_simulator::explain::narration::Situation;
use flotilla_simulator::sim::{Server, World};

use crate::race::{RaceResult, TimerLengths, longest_timeout};
use crate::session::live::open_run::OpenRun;
use crate::session::live::parts::timer_grip::KnownResult;
use crate::session::view::{GripView, RunningTimer, TimerRow, TimerState, TimersView};

/// `is_offered` is `false` on a screen that only shows the timers.
pub(crate) fn timers(open: &mut OpenRun, is_offered: bool) -> TimersView {
    let world = open.run().world();
    let rows = Vec::from_iter(world.servers().iter().map(|server| TimerRow {
        id: server.id(),
        term: server.hard_state().current_term,
        state: state(server, world),
    }));
    let can_grab = is_offered && open.can_grab_timers();
    let has_forecast = can_grab
        && running(&rows).next().is_some()
        && !open.player.is_moving()
        && !open.timeline().is_under_way();

    TimersView {
        axis: axis(&rows, world),
        timeouts: world.config().raft.election_timeout,
        grip: open.timer_grip().map(|grip| GripView {
            node: grip.strip.node(),
            draft: grip.draft,
            strip: grip.strip.segments().map(<[_]>::to_vec),
            conclusion: grip.strip.conclusion(),
        }),
        result: has_forecast.then(|| result(open)),
        rows,
        can_grab,
    }
}

fn state(server: &Server, world: &World) -> TimerState {
    let timer = server.election_timer();
    match timer.zip(TimerLengths::of(server.id(), world)) {
        Some((timer, lengths)) => TimerState::Runs(RunningTimer {
            since: timer.since,
            fires: timer.fires,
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

fn running(rows: &[TimerRow]) -> impl Iterator<Item = RunningTimer> {
    rows.iter().filter_map(|row| match row.state {
        TimerState::Runs(timer) => Some(timer),
        _ => None,
    })
}

/// From the oldest reset to twice the longest timeout, and a little further for the timers that were reset later.
fn axis(rows: &[TimerRow], world: &World) -> Range<Time> {
    let resets = running(rows).map(|timer| timer.since);
    let start = resets.min().unwrap_or_default();
    let longest = longest_timeout(world);
    let usual_end = start + longest * 2 + Span(longest.0 / 10);

    let ends = running(rows).map(|timer| timer.fires);
    start..ends.fold(usual_end, Time::max)
}

fn result(open: &mut OpenRun) -> Rc<RaceResult> {
    let grip = open.timer_grip();
    let moment = open.timeline().moment();
    let draft = grip.and_then(|grip| grip.draft);
    if let Some(known) = &open.analyses.racing.result
        && known.moment == moment
        && known.draft == draft
    {
        return known.result.clone();
    }

    let drafted = grip.and_then(|grip| grip.strip.result_with(draft?));
    let result = Rc::new(drafted.unwrap_or_else(|| RaceResult::of(open.run().clone())));
    open.analyses.racing.result = Some(KnownResult {
        moment,
        draft,
        result: result.clone(),
    });
    result
}

/// `true` while no leader can commit but a majority can elect one, and while time stands at the win.
/// Under a load or random faults, that would change too often to follow.
pub(crate) fn is_race_on(open: &OpenRun) -> bool {
    let world = open.run().world();
    if open.timer_grip().is_some() {
        return true;
    }
    if world.is_hectic() {
        return false;
    }

    let can_commit = |server: &Server| {
        server.is_leader() && !server.is_paused() && !marks::is_stranded(world, server)
    };
    if world.servers().iter().any(can_commit) {
        return open.wait().is_some() && open.may_tell_win();
    }
    !Situation::of_world(world).is_some_and(|situation| situation.is_hopeless())
}
