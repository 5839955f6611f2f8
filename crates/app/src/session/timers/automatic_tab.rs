//! Decides when the free lab shows *Timers* by itself: from the loss of a leader until the next election has been told.
//! *Store* stays while a restarted server has yet to rebuild its store.

use flotilla_explain::facts::marks;
use flotilla_explain::narration::Situation;
use flotilla_explain::{Explained, Run};
use flotilla_simulator::sim::{Server, World};

use super::Timers;
use crate::session::headline::HeadlineStatus;
use crate::session::playback::Playback;
use crate::session::view::is_write;

/// The state before a frame, which [`Timers::end_frame`] compares with the one after it.
pub(crate) struct FrameStart {
    lacks_leader: bool,
    is_election_told: bool,
    requests: usize,
}

impl Timers {
    /// Under a load or random faults, the answer would change too often to follow.
    pub(crate) fn is_race_on(&self, playback: &Playback, headline: HeadlineStatus) -> bool {
        let world = playback.run().world();
        if self.timer_grip(playback).is_some() {
            return true;
        }
        if world.is_hectic() || awaits_refill(playback.run()) {
            return false;
        }
        if !has_able_leader(world) {
            return !Situation::of_world(world).is_some_and(|situation| situation.is_hopeless());
        }

        let stands_at_win = !playback.player.is_moving()
            && !playback.timeline().is_resting()
            && headline.may_tell_win;
        stands_at_win || self.election_at == Some(playback.position())
    }

    /// The first repair of a log needs the room.
    pub(crate) const fn end_race(&mut self) {
        self.election_at = None;
    }

    pub(crate) fn begin_frame(&self, playback: &Playback) -> FrameStart {
        let world = playback.run().world();
        FrameStart {
            lacks_leader: !has_able_leader(world),
            is_election_told: self.election_at == Some(playback.position()),
            requests: world.operations().len(),
        }
    }

    /// An election is being told until the lab rests, or a client sends a request.
    pub(crate) fn end_frame(
        &mut self,
        start: FrameStart,
        playback: &Playback,
        headline: HeadlineStatus,
    ) {
        let run = playback.run();
        let has_new_request = run.world().operations().len() > start.requests;
        let goes_on = if start.lacks_leader {
            !headline.is_hopeless && !awaits_refill(run)
        } else {
            start.is_election_told && !has_new_request && !headline.has_come_to_rest
        };
        self.election_at = goes_on.then(|| playback.position());
    }
}

/// `true` if a restarted server will rebuild its store as soon as it hears from a leader.
fn awaits_refill(run: &Run) -> bool {
    let mut servers = run.world().servers().iter();
    servers.any(|server| has_store_to_rebuild(server, run) && hears_majority(server, run.world()))
}

/// `true` if the server has committed writes in its log, and has applied none of its entries since it restarted.
fn has_store_to_rebuild(server: &Server, run: &Run) -> bool {
    let log = server.log();
    if !server.is_up() || server.starts() < 2 || server.last_applied() >= log.first_index() {
        return false;
    }

    let entries = log.iter_from(log.first_index());
    let mut committed = entries.take_while(|&(index, entry)| {
        marks::committed_term(run.world(), run.witness(), index) == Some(entry.term)
    });
    committed.any(|(_, entry)| is_write(entry))
}

fn hears_majority(server: &Server, world: &World) -> bool {
    let id = server.id();
    let others = world.servers().iter();
    let heard =
        others.filter(|other| other.id() == id || other.is_up() && world.carries(other.id(), id));
    world
        .configuration_of(server)
        .is_quorum(heard.map(Server::id).collect())
}

/// `true` if a leader can commit.
pub(super) fn has_able_leader(world: &World) -> bool {
    let can_commit = |server: &Server| {
        server.is_leader() && !server.is_paused() && !marks::is_stranded(world, server)
    };
    world.servers().iter().any(can_commit)
}
