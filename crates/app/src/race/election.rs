//! Notes the elections in a copy of the run, and chooses the one that a forecast is about.

use flotilla_explain::facts::ElectionStanding;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{Configuration, MessageKind, NodeId, NodeSet, Role, Rule, Term, Time};
use flotilla_simulator::sim::{Happening, Server, World};

use super::RaceVote;

#[derive(Clone, Copy)]
pub(super) struct Candidate {
    pub id: NodeId,
    /// The voters that it counts.
    pub voters: Configuration,
}

/// The candidates and the votes of one term.
#[derive(Clone, Default)]
pub(super) struct RaceBallot {
    pub candidates: Vec<Candidate>,
    pub votes: Vec<RaceVote>,
}

pub(super) struct RaceElection {
    pub term: Term,
    pub winner: Option<NodeId>,
    /// The time of the win, or else the time at which the last candidate gave up.
    pub end: Option<Time>,
    /// The simulator's last judgement, and the most promising candidate then.
    pub standing: Option<(NodeId, ElectionStanding)>,
    /// The ballot when the last candidate gave up. A straggler may join the term later.
    given_up: Option<RaceBallot>,
    /// `true` if it was in progress at the start of the copy.
    was_in_progress: bool,
    /// The servers that have been in its term.
    took_part: NodeSet,
}

#[derive(Default)]
pub(super) struct RaceElections {
    /// In the order in which they began.
    all: Vec<RaceElection>,
    ballots: Vec<(Term, RaceBallot)>,
    first_win: Option<(NodeId, Term)>,
}

impl RaceBallot {
    pub(super) fn voters_for(&self, candidate: NodeId) -> NodeSet {
        let granted = self.votes.iter().filter(|vote| vote.candidate == candidate);
        granted.map(|vote| vote.voter).collect()
    }

    pub(super) fn candidate_ids(&self) -> NodeSet {
        self.candidates.iter().map(|known| known.id).collect()
    }
}

impl RaceElection {
    /// A split stays one when its first candidate moves on.
    fn judge(&mut self, run: &Run) {
        if !matches!(self.standing, Some((_, ElectionStanding::Split(_)))) {
            let narration = run.narration();
            let now = narration.election_standing(self.term, run.world(), run.witness());
            self.standing = now.or(self.standing);
        }
    }
}

impl RaceElections {
    pub(super) fn at_start(run: &Run) -> Self {
        let world = run.world();
        let mut elections = Self::default();
        for server in world.servers() {
            if is_running_candidate(server) && is_in_progress(server, world) {
                elections.of_term(term_of(server)).was_in_progress = true;
            }
        }
        elections.note_state(run, None);
        elections
    }

    pub(super) fn observe(&mut self, run: &Run) {
        let world = run.world();
        for happening in world.happenings() {
            match *happening {
                Happening::Rule(id, Rule::StartElection { term })
                    if world.server(id).is_some_and(|own| !is_past(own, world)) =>
                {
                    self.of_term(term);
                }
                Happening::Rule(id, Rule::BecomeLeader { term }) => {
                    self.first_win.get_or_insert((id, term));
                    let election = self.of_term(term);
                    if election.winner.is_none() {
                        election.winner = Some(id);
                        election.end = Some(world.now());
                        election.given_up = None;
                    }
                }
                _ => {}
            }
        }
        self.note_state(run, Some(world.now()));
    }

    pub(super) const fn has_win(&self) -> bool {
        self.first_win.is_some()
    }

    pub(super) fn first_winner(&self) -> Option<NodeId> {
        self.first_win.map(|(winner, _)| winner)
    }

    /// Of the elections in progress, the one that is won, or else the one with the highest term. Without any, the first
    /// one in which the next leader takes part: a server that is cut off may have elections of its own meanwhile.
    pub(super) fn subject(&self) -> Option<&RaceElection> {
        let in_progress = || self.all.iter().filter(|one| one.was_in_progress);
        if let Some(won) = in_progress().find(|one| one.winner.is_some()) {
            return Some(won);
        }

        let highest = in_progress().max_by_key(|one| one.term);
        let Some((winner, won)) = self.first_win else {
            return highest.or(self.all.first());
        };
        let of_winner = self
            .all
            .iter()
            .filter(|one| one.term == won || one.term < won && one.took_part.contains(winner));
        highest
            .filter(|one| one.term < won)
            .or(of_winner.min_by_key(|one| one.term))
    }

    pub(super) fn ballot(&self, election: &RaceElection) -> RaceBallot {
        let latest = self.ballots.iter().find(|(term, _)| *term == election.term);
        let ballot = election.given_up.as_ref().or(latest.map(|(_, all)| all));
        ballot.cloned().unwrap_or_default()
    }

    fn of_term(&mut self, term: Term) -> &mut RaceElection {
        let place = self.all.iter().position(|one| one.term == term);
        let place = place.unwrap_or_else(|| {
            self.all.push(RaceElection {
                term,
                winner: None,
                end: None,
                standing: None,
                given_up: None,
                was_in_progress: false,
                took_part: NodeSet::EMPTY,
            });
            self.all.len() - 1
        });
        &mut self.all[place]
    }

    fn ballot_of(&mut self, term: Term) -> &mut RaceBallot {
        let place = self.ballots.iter().position(|(of, _)| *of == term);
        let place = place.unwrap_or_else(|| {
            self.ballots.push((term, RaceBallot::default()));
            self.ballots.len() - 1
        });
        &mut self.ballots[place].1
    }

    /// `at` is `None` at the start of the copy.
    fn note_state(&mut self, run: &Run, at: Option<Time>) {
        let world = run.world();
        for server in world.servers() {
            self.note_server(server, world, at);
        }

        for place in 0..self.all.len() {
            let term = self.all[place].term;
            let servers = world.servers().iter();
            let mut in_term = servers.filter(|server| term_of(server) == term);
            let took_part = in_term.clone().map(Server::id);
            self.all[place].took_part.extend(took_part);

            if self.all[place].end.is_some() {
                continue;
            }
            if in_term.any(is_running_candidate) {
                self.all[place].judge(run);
            } else {
                self.all[place].given_up = Some(self.ballot_of(term).clone());
                self.all[place].end = Some(world.now());
            }
        }
    }

    fn note_server(&mut self, server: &Server, world: &World, at: Option<Time>) {
        let id = server.id();
        let ballot = self.ballot_of(term_of(server));

        if let Some(candidate) = server.hard_state().voted_for
            && ballot.votes.iter().all(|vote| vote.voter != id)
        {
            // An earlier request of this term would have raised the voter's term already.
            let raises_term = |happening: &Happening| matches!(*happening, Happening::Rule(of, Rule::HigherTerm { .. }) if of == id);
            ballot.votes.push(RaceVote {
                voter: id,
                candidate,
                at,
                is_first_request: at.is_some() && world.happenings().iter().any(raises_term),
            });
        }

        if is_candidate(server) && !ballot.candidate_ids().contains(id) {
            ballot.candidates.push(Candidate {
                id,
                voters: world.configuration_of(server),
            });
        }
    }
}

pub(super) fn term_of(server: &Server) -> Term {
    server.hard_state().current_term
}

fn is_candidate(server: &Server) -> bool {
    let role = server.node().map(|node| node.role());
    matches!(role, Some(Role::Candidate { .. }))
}

fn is_running_candidate(server: &Server) -> bool {
    is_candidate(server) && !server.is_paused()
}

/// `true` while a request or a reply of the candidate's term travels, or waits for a disk.
fn is_in_progress(candidate: &Server, world: &World) -> bool {
    let term = term_of(candidate);
    let travels = world.flights().any(|flight| {
        let head = flight.head();
        let is_of_vote = matches!(
            head.kind(),
            MessageKind::RequestVote | MessageKind::RequestVoteReply
        );
        is_of_vote && head.term == term && !flight.is_held()
    });
    let waits = world.servers().iter().any(|server| {
        term_of(server) == term && server.writes_under_way() > 0 && !server.disk_hangs()
    });
    (travels || waits) && !is_past(candidate, world)
}

/// `true` if the candidate's term has had a leader, or if too many voters have left it behind.
fn is_past(candidate: &Server, world: &World) -> bool {
    let term = term_of(candidate);
    let has_had_leader = world.servers().iter().any(|server| {
        let knows_leader = server.node().is_some_and(|node| node.leader().is_some());
        server.log().last_term() == term || term_of(server) == term && knows_leader
    });

    let servers = world.servers().iter();
    let not_beyond = servers.filter(|server| term_of(server) <= term);
    let not_beyond = not_beyond.map(Server::id).collect();
    has_had_leader || !world.configuration_of(candidate).is_quorum(not_beyond)
}
