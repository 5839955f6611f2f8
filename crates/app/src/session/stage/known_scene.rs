//! The [`Scene`] of what one server knows.

use flotilla_raft::{NodeId, NodeSet, Term};
use flotilla_simulator::scenario::lesson::PictureParts;
use flotilla_simulator::sim::{ClockRate, Regions};

use crate::by_address::ByAddress;
use crate::session::playback::Playback;
use crate::session::view::{
    Counted, Counter, DiskView, Knowledge, NodeView, RoleView, Scene, SceneServer, Spotlight,
};

/// Takes only the time and the controls from `playback`.
pub(crate) fn known_scene(knowledge: &Knowledge, playback: &Playback) -> Scene {
    let others = knowledge.others.iter().map(|&other| SceneServer {
        acquaintance: Some(other),
        ..SceneServer::bare(node(other.id, RoleView::Unseen, Term::ZERO, knowledge))
    });
    let mut servers = Vec::from_iter(others.chain([own_server(knowledge)]));
    servers.sort_by_key(|server| server.node.id);

    Scene {
        now: playback.playhead.drawn(),
        is_playing: playback.player.is_moving(),
        is_waiting: false,
        travelled: None,
        names_heartbeats: false,
        is_under_load: playback.run().world().under_load(),
        jump_id: ByAddress::new(&playback.playhead.watch.jump_id),
        is_free: playback.is_free(),
        is_untouched: false,
        seats_client: playback.has_lab_clients(),
        offers_crash: playback.is_free(),
        is_figure: false,
        viewer: Some(knowledge.server),
        groups: vec![NodeSet::from_iter(
            servers.iter().map(|server| server.node.id),
        )],
        servers,
        last_index: knowledge.log.last_index().0,
        members: knowledge.members,
        links: Vec::new(),
        regions: Regions::default(),
        flights: Vec::new(),
        lost: Vec::new(),
        arrived: None,
        told: None,
        has_tags: false,
        client: None,
        hidden: PictureParts::default(),
        spotlight: Spotlight::default(),
        decision: None,
        decider: None,
    }
}

fn own_server(knowledge: &Knowledge) -> SceneServer {
    let Knowledge {
        server, role, term, ..
    } = *knowledge;
    let counted = if role == RoleView::Leader {
        Counted::Copies(knowledge.log.last_index())
    } else {
        Counted::Votes
    };
    let waits_for_leader = role == RoleView::Follower && knowledge.leader.is_none();

    SceneServer {
        timer: knowledge.timer,
        ring_time: knowledge.longest_timeout,
        lease: knowledge.lease,
        vote: knowledge
            .voted_for
            .filter(|&vote| waits_for_leader && vote != server),
        counter: knowledge.counted.map(|count| Counter::open(counted, count)),
        last_index: knowledge.log.last_index().0,
        commit_index: knowledge.commit.0,
        ..SceneServer::bare(node(server, role, term, knowledge))
    }
}

/// No server can tell how fast its own clock runs.
fn node(id: NodeId, role: RoleView, term: Term, knowledge: &Knowledge) -> NodeView {
    NodeView {
        id,
        role,
        is_voter: knowledge.members.is_voter(id),
        term,
        clock: ClockRate::TRUE,
        disk: DiskView::FAST,
    }
}
