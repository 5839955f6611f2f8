//! Judges the marks of the stage and the table.

use flotilla_explain::facts::marks;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{LogIndex, NodeSet};
use flotilla_simulator::sim::Server;

use super::claims::Verdicts;
use super::oracle::{Moment, is_majority, is_subset};

/// Some run shows each of these rare marks.
pub const CLAIMS: &[&str] = &["red outline", "mark of an unknown commit"];

pub fn check(run: &Run, at: &Moment, verdicts: &mut Verdicts) {
    let (world, witness) = (run.world(), run.witness());
    let leader = at
        .those(|it| it.is_leader() && !at.is_outdated(it.id()))
        .iter()
        .max_by_key(|&id| at.term(id));
    for server in world.servers() {
        let (id, log) = (server.id(), server.log());
        let mut claim = |kind, is_true| verdicts.demand(run, kind, is_true, || id.to_string());
        let differing = marks::differing(world, witness, server);
        for (index, entry) in log.iter_from(log.first_index()) {
            let committed = at.commit(index).map(|commit| commit.term);
            let right = committed.or_else(|| at.server(leader?).log().term_at(index));
            let differs = right.is_some_and(|term| term != entry.term);
            if differing.contains(&index.0) {
                claim("red outline", differs);
            } else {
                claim("no outline", !differs);
            }
            // The fact comes first, and no leader's commit may contradict it.
            let is_marked = witness.is_committed(index, entry.term);
            match committed {
                Some(term) => claim("mark of a known commit", is_marked == (term == entry.term)),
                None if is_marked => claim(
                    "mark of an unknown commit",
                    at.is_on_majority(index, entry.term),
                ),
                None => {}
            }
        }
        let is_stranded = server.is_leader() && !is_majority(at.reach(id), at.members(id));
        claim(
            "hollow star",
            marks::is_stranded(world, server) == is_stranded,
        );
        let follows = at.those(|it| at.leads(id, at.term(it.id())) && it.is_up());
        claim(
            "lines to followers",
            is_subset(marks::followers(world, server), follows),
        );
        if let Some(count) = marks::counted(world, server) {
            let is_true = *count.of() == at.members(id)
                && is_subset(count.nodes(), countable(server, log.last_index(), at));
            claim("count of votes or copies", is_true);
        }
    }
}

fn countable(server: &Server, last: LogIndex, at: &Moment) -> NodeSet {
    let (id, term) = (server.id(), server.hard_state().current_term);
    if server.is_leader() {
        // A later leader may have overwritten a copy since the acknowledgement.
        at.those(|it| it.keeps(last, term) || at.term(it.id()) > term)
    } else if matches!(
        server.node().unwrap().role(),
        flotilla_raft::Role::Candidate { .. }
    ) {
        at.votes(id, term)
    } else {
        // A PreVote leaves no trace in the voter.
        at.members(id).electorate()
    }
}
