//! The reasons why a run can no longer reach the goal of a challenge.

use flotilla_explain::{Explained, Run};
use flotilla_raft::{Body, LogIndex, NodeId, Role, Term};
use flotilla_simulator::scenario::{Expectation, ExpectedRole, Fact, NodeSelector};
use flotilla_simulator::sim::{Flight, Server, World};
use flotilla_text::i18n::{Lang, say};

use super::goal::{goal_logs, log_terms, named, nearest_goal};

/// A proof that the goal is out of reach. A run without one may be lost all the same.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DeadEnd {
    /// The server stores a committed entry that its log in the goal lacks.
    Committed(NodeId, LogIndex, Term),
    /// The goal has an entry that exists nowhere, and nobody can lead its term any more.
    TermIsOver(LogIndex, Term),
    /// The server has left the term that the goal gives it.
    LeftTerm(NodeId, Term),
    /// In the term that the goal gives it, the voter has voted for another candidate than the goal's.
    Voted {
        voter: NodeId,
        candidate: NodeId,
        term: Term,
    },
    /// The goal makes the server the leader of this term, and too few votes are left.
    CannotWin(NodeId, Term),
}

impl DeadEnd {
    /// `None` while one of the run's goals may still be reached.
    pub fn find(run: &Run) -> Option<Self> {
        Self::of(run, nearest_goal(run)?)
    }

    pub(super) fn of(run: &Run, goal: &Expectation) -> Option<Self> {
        let world = run.world();
        // The proofs need Raft's guarantees, and logs that begin at index 1.
        let is_provable = world.config().raft.policy.is_correct()
            && run.monitor().is_safe()
            && world
                .servers()
                .iter()
                .all(|server| server.snapshot().is_none());
        if !is_provable || run.reached_goal().is_some() {
            return None;
        }

        Self::of_logs(run, goal).or_else(|| Self::of_election(world, goal))
    }

    /// A term never falls, and a vote lasts for its term.
    fn of_election(world: &World, goal: &Expectation) -> Option<Self> {
        let mut terms = Vec::new();
        let mut votes = Vec::new();
        let mut roles = Vec::new();
        for item in &goal.items {
            match &item.fact {
                Fact::Term(wanted) => terms = named(wanted, world),
                Fact::VotedFor(wanted) => votes = named(wanted, world),
                Fact::Roles(wanted) => roles = named(wanted, world),
                _ => {}
            }
        }

        // A crash could undo a write that is not yet on disk.
        if world
            .servers()
            .iter()
            .any(|server| server.writes_under_way() > 0)
        {
            return None;
        }

        for (id, term) in terms {
            let server = world.server(id)?;
            let state = server.hard_state();
            if state.current_term > term {
                return Some(Self::LeftTerm(id, term));
            }
            if state.current_term == term
                && let Some(candidate) = state.voted_for
                && let Some((_, Some(NodeSelector::Node(wanted)))) =
                    votes.iter().find(|(voter, _)| *voter == id)
                && *wanted != candidate
            {
                return Some(Self::Voted {
                    voter: id,
                    candidate,
                    term,
                });
            }
            if roles.contains(&(id, ExpectedRole::Leader)) && has_lost(server, term, world) {
                return Some(Self::CannotWin(id, term));
            }
        }
        None
    }

    fn of_logs(run: &Run, goal: &Expectation) -> Option<Self> {
        let world = run.world();
        let logs = goal_logs(goal, world);
        for (id, log) in &logs {
            if let Some(server) = world.server(*id)
                && let Some(dead_end) = Self::committed(run, server, log)
            {
                return Some(dead_end);
            }
        }

        for (index, term) in logs.iter().flat_map(|(_, log)| indexed(log)) {
            if is_over(term, world) && !exists(index, term, world) {
                return Some(Self::TermIsOver(index, term));
            }
        }
        None
    }

    /// A deposed leader can still overwrite an old copy of a committed entry. It cannot on a server that has the last
    /// committed entry, because that server rejects its term.
    fn committed(run: &Run, server: &Server, wanted: &[Term]) -> Option<Self> {
        let last = run.witness().committed_index();
        let last_term = server.log().term_at(last)?;
        if !run.witness().is_committed(last, last_term) || server.durable_index() < last {
            return None;
        }

        let log = log_terms(server);
        let (index, term) = indexed(&log[..last.0 as usize])
            .find(|(index, term)| wanted.get(index.0 as usize - 1) != Some(term))?;
        Some(Self::Committed(server.id(), index, term))
    }

    pub fn say(self, lang: Lang) -> String {
        match self {
            Self::Committed(server, index, term) => say!(
                lang,
                "The goal is out of reach: entry {index} of term {term} is committed, so {server} will never lose it.",
                index,
                term,
                server
            ),
            Self::LeftTerm(server, term) => say!(
                lang,
                "The goal is out of reach: {server} has left term {term}, and a server's term never falls.",
                server,
                term
            ),
            Self::Voted {
                voter,
                candidate,
                term,
            } => say!(
                lang,
                "The goal is out of reach: {voter} has voted for {candidate}, and cannot vote again in term {term}.",
                voter,
                candidate,
                term
            ),
            Self::CannotWin(server, term) => say!(
                lang,
                "The goal is out of reach: {server} can no longer get a majority of the votes of term {term}.",
                server,
                term
            ),
            Self::TermIsOver(index, term) => say!(
                lang,
                "The goal is out of reach: it needs entry {index} of term {term}, and nobody can lead that term any more.",
                index,
                term
            ),
        }
    }
}

/// `true` if the server is a candidate of this term, and more than half of the voters have moved on without a vote for
/// it that has arrived or still can.
fn has_lost(candidate: &Server, term: Term, world: &World) -> bool {
    let Some(node) = candidate.node() else {
        return false;
    };
    let Role::Candidate { votes } = node.role() else {
        return false;
    };
    // A joint configuration counts its majorities in another way.
    let voters = node.configuration().electorate();
    if candidate.hard_state().current_term != term || voters != world.config().nodes {
        return false;
    }

    let mut given = *votes;
    for message in world.messages().map(Flight::message) {
        if message.to == candidate.id()
            && message.term == term
            && matches!(message.body, Body::RequestVoteReply { granted: true })
        {
            given.insert(message.from);
        }
    }
    let lost = voters
        .iter()
        .filter_map(|id| world.server(id))
        .filter(|voter| voter.hard_state().current_term > term && !given.contains(voter.id()));
    2 * lost.count() > voters.len()
}

fn indexed(log: &[Term]) -> impl Iterator<Item = (LogIndex, Term)> {
    (1..).map(LogIndex).zip(log.iter().copied())
}

/// `true` if nobody can lead the term any more. No write may be under way, because a crash could undo it.
fn is_over(term: Term, world: &World) -> bool {
    world.servers().iter().all(|server| {
        let current_term = server.hard_state().current_term;
        let follows = server
            .node()
            .is_none_or(|node| *node.role() == Role::Follower);
        server.writes_under_way() == 0 && (current_term > term || current_term == term && follows)
    })
}

/// `true` if a log has the entry, or a message may carry it.
fn exists(index: LogIndex, term: Term, world: &World) -> bool {
    let mut logs = world.servers().iter().map(Server::log);
    logs.any(|log| log.term_at(index) == Some(term))
        || world
            .messages()
            .any(|flight| carries_entry_of(term, flight))
}

fn carries_entry_of(term: Term, flight: &Flight) -> bool {
    match &flight.message().body {
        Body::AppendEntries { entries, .. } => entries.iter().any(|entry| entry.term == term),
        _ => false,
    }
}
