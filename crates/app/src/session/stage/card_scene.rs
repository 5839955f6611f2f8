//! Changes a [`Scene`] as the card of a lesson asks.

use flotilla_raft::{Configuration, NodeId, NodeSet, Term};
use flotilla_simulator::scenario::lesson::SketchedServer;
use flotilla_simulator::sim::{ClockRate, NetworkChange, Regions};

use crate::session::decision::Deciding;
use crate::session::lesson_card::marks_conflicts;
use crate::session::playback::Playback;
use crate::session::view::{
    Chip, Counted, DiskView, Label, LogView, NodeView, RoleView, Scene, SceneLink, SceneServer,
    View,
};

/// An open question counts no copies, and marks no leader that reaches no majority. *Let me decide* also hides the
/// entries on their way, which only a server that will accept them has.
pub(crate) fn keep_answer_out_of_logs(view: &mut View, playback: &Playback, deciding: &Deciding) {
    let asks = deciding.open_question(playback).is_some();
    let tells_answer = |log: &LogView| log.is_stranded || log.copies.is_some();
    if asks || !marks_conflicts(playback, deciding) && view.logs.iter().any(tells_answer) {
        let unmarked = view.logs.iter().map(|log| LogView {
            is_stranded: false,
            copies: None,
            awaited: log.awaited.clone().filter(|_| !asks),
            ..log.clone()
        });
        view.logs = unmarked.collect();
    }
}

impl Scene {
    /// Lessons arrange their runs with slow links and fast clocks. Their texts name those that matter. The clock of a
    /// lease always matters, and so do the links of regions, whose lines state their latency.
    pub(crate) fn remove_rigging(&mut self) {
        if self.regions.is_empty() {
            for way in self.links.iter_mut().flat_map(|link| &mut link.ways) {
                way.conditions = NetworkChange::default();
            }
            self.links.retain(SceneLink::is_unusual);
        }

        for server in &mut self.servers {
            if server.lease.is_none() {
                server.node.clock = ClockRate::TRUE;
            }
        }
    }

    /// Like [`keep_answer_out_of_logs`], for the stage.
    pub(crate) fn keep_answer_out(&mut self) {
        for server in &mut self.servers {
            server.is_stranded = false;
            server
                .counter
                .take_if(|counter| counter.of != Counted::Votes);
        }
    }

    /// Replaces the run's servers and network.
    pub(crate) fn sketch(&mut self, servers: &[SketchedServer]) {
        let all = NodeSet::first(servers.len());
        self.servers = all.iter().zip(servers).map(sketched).collect();
        let lengths = self.servers.iter().map(|server| server.last_index);
        self.last_index = lengths.max().unwrap_or_default();
        self.members = Configuration::new(all);
        self.groups = vec![all];
        self.links.clear();
        self.regions = Regions::default();
        self.flights.clear();
        self.lost.clear();
    }
}

fn sketched((id, server): (NodeId, &SketchedServer)) -> SceneServer {
    let (role, writes) = match server {
        SketchedServer::Down => (RoleView::Down, &[][..]),
        SketchedServer::Stores(writes) => (RoleView::Follower, &writes[..]),
    };
    let chips = (1..).zip(writes).map(|(index, write)| Chip {
        index,
        label: Label::new(&[write]),
        ..Chip::default()
    });

    SceneServer {
        last_index: writes.len() as u64,
        chips: chips.collect(),
        ..SceneServer::bare(NodeView {
            id,
            role,
            is_voter: true,
            term: Term::ZERO,
            clock: ClockRate::TRUE,
            disk: DiskView::FAST,
        })
    }
}
