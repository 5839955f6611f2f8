//! Plays a copy of a run up to the end of its next election, and notes what the servers do.

use flotilla_raft::{Body, Configuration, NodeId, NodeSet, Role, Rule, Span, Term, Time};
use flotilla_simulator::scenario::{Advance, Run};
use flotilla_simulator::sim::{Happening, Server, World};

use super::{RaceResult, RaceVote, longest_timeout};

/// One copy must fit into a frame, also under a load.
const TICKS_MAX: usize = 2_000;
/// A chosen timeout lasts up to two of the longest, and its election one more. PreVotes may need a second round.
const TIMEOUTS_AHEAD: u64 = 5;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TrialEnd {
    Won(NodeId, Term),
    /// All candidates of this term have given it up.
    Failed(Term),
    /// The leader has outlasted all timers, and no election has begun.
    Quiet(NodeId),
    /// No election has ended in this time.
    TooLong(Span),
    TooBusy,
}

#[derive(Default)]
pub(super) struct Trial {
    /// The leader at the start, while it still leads.
    pub leader: Option<NodeId>,
    /// The leader at the start, after a higher term has made it step down.
    pub deposed: Option<NodeId>,
    /// In the order of their first timeouts.
    pub timed_out: Vec<NodeId>,
    pub ran_out: NodeSet,
    pub outdated: NodeSet,
    pub soon_reset: NodeSet,
    pub votes: Vec<(Term, RaceVote)>,
    /// Each with the voters that it counts.
    pub candidates: Vec<(Term, NodeId, Configuration)>,

    /// The messages that were in flight at the start.
    flights: Vec<u64>,
    /// The timers of the start that still run, each with the time of its reset.
    first_timers: Vec<(NodeId, Time)>,
    /// The same for the timers that began with a server's first round of PreVotes.
    pre_vote_timers: Vec<(NodeId, Time)>,
    /// The term of the first election that goes on in the copy, and the servers that have been in that term.
    election: Option<(Term, NodeSet)>,
    win: Option<(NodeId, Term)>,
}

impl RaceResult {
    /// The result if nobody acts on this run. The later steps of its script count.
    pub fn of(mut run: Run) -> Self {
        run.extend();
        let mut trial = Trial::at_start(run.world());
        let end = trial.play(&mut run);
        trial.result(end, run.world().config().raft.policy.is_correct())
    }
}

impl Trial {
    fn at_start(world: &World) -> Self {
        let timers = world.servers().iter().filter_map(|server| {
            let timer = world.running_timeout(server.id()).ok()?;
            Some((server.id(), timer.since))
        });
        let mut trial = Self {
            leader: world.leader().filter(|&id| leads(id, world)),
            flights: world.flights().map(|flight| flight.id()).collect(),
            first_timers: timers.collect(),
            ..Self::default()
        };
        trial.note_votes(world, None);
        trial
    }

    fn play(&mut self, run: &mut Run) -> TrialEnd {
        let ahead = longest_timeout(run.world()) * TIMEOUTS_AHEAD;
        let until = run.world().now() + ahead;

        let mut cut_short = TrialEnd::TooBusy;
        for _ in 0..TICKS_MAX {
            match run.advance(until) {
                Advance::Event => self.observe(run.world()),
                Advance::Script => continue,
                Advance::Idle => {
                    cut_short = TrialEnd::TooLong(ahead);
                    break;
                }
            }
            if let Some(end) = self.end(run.world()) {
                return end;
            }
        }
        self.win
            .map_or(cut_short, |(winner, term)| TrialEnd::Won(winner, term))
    }

    fn end(&self, world: &World) -> Option<TrialEnd> {
        if let Some((winner, term)) = self.win {
            // The last voters decide after the win.
            let is_asking = world.flights().any(|flight| {
                let message = flight.message();
                matches!(message.body, Body::RequestVote { .. }) && message.term == term
            });
            return (!is_asking).then_some(TrialEnd::Won(winner, term));
        }
        if let Some((term, _)) = self.election {
            return (!has_candidate(term, world)).then_some(TrialEnd::Failed(term));
        }

        let are_over = self.first_timers.is_empty() && self.pre_vote_timers.is_empty();
        self.leader.filter(|_| are_over).map(TrialEnd::Quiet)
    }

    fn observe(&mut self, world: &World) {
        for happening in world.happenings() {
            match *happening {
                Happening::ElectionTimeout(id) => self.note_timeout(id, world),
                Happening::Rule(id, rule) => self.note_rule(id, rule, world),
                _ => {}
            }
        }

        self.note_resets(world);
        self.note_votes(world, Some(world.now()));
        self.leader.take_if(|&mut id| !leads(id, world));
        if let Some((term, took_part)) = &mut self.election {
            let servers = world.servers().iter();
            let in_term = servers.filter(|server| term_of(server) == *term);
            took_part.extend(in_term.map(Server::id));
        }
    }

    fn note_timeout(&mut self, id: NodeId, world: &World) {
        // The timer of a leader only checks its quorum.
        if self.leader == Some(id) || self.timed_out.contains(&id) {
            return;
        }
        self.timed_out.push(id);
        if self.first_timers.iter().any(|&(owner, _)| owner == id) {
            self.ran_out.insert(id);
        }

        let Some(server) = world.server(id) else {
            return;
        };
        let voters = world.servers().iter();
        let willing = voters.filter(|voter| log_end(voter) <= log_end(server));
        let willing = willing.map(Server::id).collect();
        if world.config().raft.policy.is_correct()
            && !world.configuration_of(server).is_quorum(willing)
        {
            self.outdated.insert(id);
        }
        if let Some(timer) = server.election_timer() {
            self.pre_vote_timers.push((id, timer.since));
        }
    }

    fn note_rule(&mut self, id: NodeId, rule: Rule, world: &World) {
        match rule {
            Rule::StartElection { .. } | Rule::GrantVote { .. } | Rule::CountVote { .. } => {
                let term = world.server(id).map(term_of).unwrap_or_default();
                let mut servers = world.servers().iter();
                let is_won = servers.any(|server| server.is_leader() && term_of(server) == term);
                if !is_won && has_candidate(term, world) {
                    self.election.get_or_insert((term, NodeSet::EMPTY));
                }
            }
            Rule::BecomeLeader { term } => {
                // Such a win belongs to the election after the one that is asked about.
                let is_later = self
                    .election
                    .is_some_and(|(first, took_part)| term > first && took_part.contains(id));
                if !is_later {
                    self.win.get_or_insert((id, term));
                }
            }
            Rule::HigherTerm { .. } if self.leader == Some(id) && !leads(id, world) => {
                self.deposed = Some(id)
            }
            _ => {}
        }
    }

    fn note_resets(&mut self, world: &World) {
        let still_runs = |&(id, since): &(NodeId, Time)| {
            let timer = world.server(id).and_then(Server::election_timer);
            timer.is_some_and(|timer| timer.since == since)
        };

        if let Some(Happening::Delivered(head)) = world.happenings().first()
            && self.flights.contains(&head.id)
            && self
                .first_timers
                .iter()
                .any(|timer| timer.0 == head.to && !still_runs(timer))
        {
            self.soon_reset.insert(head.to);
        }
        self.first_timers.retain(still_runs);
        self.pre_vote_timers.retain(still_runs);
    }

    fn note_votes(&mut self, world: &World, at: Option<Time>) {
        for server in world.servers() {
            let voter = server.id();
            let term = term_of(server);
            if let Some(candidate) = server.hard_state().voted_for
                && !self
                    .votes
                    .iter()
                    .any(|(of, vote)| *of == term && vote.voter == voter)
            {
                let vote = RaceVote {
                    voter,
                    candidate,
                    at,
                };
                self.votes.push((term, vote));
            }

            let mut known = self.candidates.iter();
            if is_candidate(server) && !known.any(|&(of, id, _)| (of, id) == (term, voter)) {
                let voters = world.configuration_of(server);
                self.candidates.push((term, voter, voters));
            }
        }
    }
}

fn term_of(server: &Server) -> Term {
    server.hard_state().current_term
}

fn log_end(server: &Server) -> impl Ord {
    (server.log().last_term(), server.log().last_index())
}

fn leads(id: NodeId, world: &World) -> bool {
    let server = world.server(id);
    server.is_some_and(|server| server.is_leader() && !server.is_paused())
}

fn is_candidate(server: &Server) -> bool {
    let role = server.node().map(|node| node.role());
    matches!(role, Some(Role::Candidate { .. }))
}

/// `true` while a running server can still win this term.
fn has_candidate(term: Term, world: &World) -> bool {
    let mut servers = world.servers().iter();
    servers.any(|server| is_candidate(server) && !server.is_paused() && term_of(server) == term)
}
