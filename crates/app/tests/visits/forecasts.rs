//! Checks each verdict and each reason of a forecast against the continued run, up to the end of that election.

use std::collections::BTreeSet;

use flotilla_app::race::{RaceLine, RaceOutcome, RaceResult};
use flotilla_app::session::TimerAct;
use flotilla_app::session::act::Act;
use flotilla_explain::Run;
use flotilla_raft::{MessageKind, NodeId, NodeSet, Role, Rule, Term, Time};
use flotilla_simulator::scenario::{Advance, Verb};
use flotilla_simulator::sim::{Happening, Server, World};
use flotilla_text::i18n::Lang;
use test_support::{Random, has_all_seeds, seeds};

use crate::browser::node;
use crate::timers::{
    bars, copy, forecast, lab, let_arrive, ms, paused_at, result, skip, step, strip, timer,
};

/// A run from the moment of a forecast on.
struct ContinuedRun {
    start: Run,
    /// The world at the start, and after each event.
    worlds: Vec<World>,
    /// The time up to which the forecast reaches.
    until: Time,
}

fn server(world: &World, id: NodeId) -> &Server {
    world.server(id).unwrap()
}

fn term_of(server: &Server) -> Term {
    server.hard_state().current_term
}

fn those(world: &World, is_such: impl Fn(&Server) -> bool) -> NodeSet {
    let servers = world.servers().iter().filter(|server| is_such(server));
    servers.map(Server::id).collect()
}

fn is_majority(world: &World, id: NodeId, servers: NodeSet) -> bool {
    world.configuration_of(server(world, id)).is_quorum(servers)
}

/// The running servers that can exchange messages with `id`, and `id` itself.
fn reach(world: &World, id: NodeId) -> NodeSet {
    those(world, |other| {
        let is_linked = world.carries(id, other.id()) && world.carries(other.id(), id);
        other.id() == id || other.is_up() && !other.is_paused() && is_linked
    })
}

impl ContinuedRun {
    fn new(start: Run, until: Time) -> Self {
        let mut run = start.clone();
        let mut worlds = vec![run.world().clone()];
        loop {
            match run.advance(until + ms(700)) {
                Advance::Event => worlds.push(run.world().clone()),
                Advance::Script => {}
                Advance::Idle => break,
            }
        }
        Self {
            start,
            worlds,
            until,
        }
    }

    fn first(&self) -> &World {
        &self.worlds[0]
    }

    fn foreseen(&self) -> impl Iterator<Item = &World> {
        let worlds = self.worlds.iter();
        worlds.take_while(|world| world.now() <= self.until)
    }

    fn rules(&self) -> impl Iterator<Item = (NodeId, Rule, &World)> {
        self.worlds[1..].iter().flat_map(|world| {
            let happenings = world.happenings().iter();
            happenings.filter_map(move |happening| match *happening {
                Happening::Rule(id, rule) => Some((id, rule, world)),
                _ => None,
            })
        })
    }

    fn wins(&self) -> impl Iterator<Item = (NodeId, Term, Time)> {
        self.rules().filter_map(|(id, rule, world)| match rule {
            Rule::BecomeLeader { term } => Some((id, term, world.now())),
            _ => None,
        })
    }

    /// Each time that a server asks for votes or PreVotes within the forecast.
    fn attempts(&self) -> impl Iterator<Item = (NodeId, Rule, &World)> {
        self.rules().filter(|(_, rule, world)| {
            let asks = matches!(rule, Rule::StartElection { .. } | Rule::StartPreVote { .. });
            asks && world.now() <= self.until
        })
    }

    /// The time of the first attempt, if this server makes it.
    fn asks_first(&self, id: NodeId) -> Option<Time> {
        let (first, _, world) = self.attempts().next()?;
        (first == id).then_some(world.now())
    }

    /// The worlds of an election. After a win, it lasts until the last request has arrived.
    fn of_term(&self, term: Term) -> impl Iterator<Item = &World> {
        let is_won = self.wins().any(|(_, won, _)| won == term);
        let is_asking = move |world: &World| {
            let mut heads = world.flights().map(|flight| flight.head());
            is_won && heads.any(|head| (head.kind(), head.term) == (MessageKind::RequestVote, term))
        };
        let foreseen = self.foreseen().count();
        let later = self.worlds[foreseen - 1..].iter();
        let later = later.take_while(|world| is_asking(world)).count();
        self.worlds.iter().take(foreseen + later)
    }

    fn voters(&self, candidate: NodeId, term: Term) -> NodeSet {
        let votes = self.of_term(term).map(|world| {
            those(world, |voter| {
                term_of(voter) == term && voter.hard_state().voted_for == Some(candidate)
            })
        });
        votes.fold(NodeSet::EMPTY, NodeSet::union)
    }

    fn candidates(&self, term: Term) -> NodeSet {
        let candidates = self.of_term(term).map(|world| {
            those(world, |server| {
                let role = server.node().map(|node| node.role());
                term_of(server) == term && matches!(role, Some(Role::Candidate { .. }))
            })
        });
        candidates.fold(NodeSet::EMPTY, NodeSet::union)
    }

    /// `true` if at some time of the forecast, this server asks for votes or PreVotes and is such.
    fn asks_while(&self, id: NodeId, is_such: impl Fn(&World) -> bool) -> bool {
        self.foreseen().any(|world| {
            let node = world.server(id).and_then(Server::node);
            node.is_some_and(|node| node.votes().is_some()) && is_such(world)
        })
    }

    /// It reaches a majority, but too few of these servers would vote for its log.
    fn is_behind(&self, id: NodeId) -> bool {
        let end = |server: &Server| (server.log().last_term(), server.log().last_index());
        self.asks_while(id, |world| {
            let willing = those(world, |voter| end(voter) <= end(server(world, id)));
            let reach = reach(world, id);
            is_majority(world, id, reach) && !is_majority(world, id, reach.intersection(willing))
        })
    }

    /// A majority votes for it in vain, or the links to a majority are too slow for any of its timeouts.
    fn has_late_votes(&self, id: NodeId, term: Term) -> bool {
        self.asks_while(id, |world| {
            let candidate = server(world, id);
            let longest = candidate.raft().election_timeout.high();
            let timeout = candidate.clock_rate().true_span(longest);
            let fastest = |from, to| world.link(from, to).latency.low();
            let timely = those(world, |voter| {
                voter.id() == id || fastest(id, voter.id()) + fastest(voter.id(), id) <= timeout
            });

            let reach = reach(world, id);
            let is_too_far = is_majority(world, id, reach)
                && !is_majority(world, id, reach.intersection(timely));
            is_too_far || is_majority(world, id, self.voters(id, term))
        })
    }

    fn is_lost(&self, term: Term) -> bool {
        let had_leader = those(self.first(), |server| server.log().last_term() == term);
        had_leader.is_empty()
            && !self.candidates(term).is_empty()
            && self.wins().all(|(_, won, _)| won != term)
    }

    fn is_deposed(&self, leader: NodeId, term: Term) -> bool {
        let steps_down = |(id, rule, world): (NodeId, Rule, &World)| {
            id == leader
                && matches!(rule, Rule::StepDown { .. })
                && term_of(server(world, id)) == term
        };
        server(self.first(), leader).is_leader() && self.rules().any(steps_down)
    }

    /// It leads until every timer of the start is over, and a majority follows it then. It does not retire soon after.
    fn stays(&self, leader: NodeId) -> bool {
        let last = self.foreseen().last().unwrap();
        let own_term = term_of(server(last, leader));
        let followers = those(last, |other| {
            let is_linked = last.carries(leader, other.id()) && last.carries(other.id(), leader);
            other.is_up() && term_of(other) == own_term && (is_linked || other.id() == leader)
        });
        let unchanged = those(last, |other| {
            let timer = last.running_timeout(other.id()).ok();
            timer.is_some() && timer == self.first().running_timeout(other.id()).ok()
        });

        let mut worlds = self.foreseen();
        worlds.all(|world| server(world, leader).is_leader())
            && is_majority(last, leader, followers)
            && !self.rules().any(|(_, rule, _)| {
                matches!(rule, Rule::LeaderRemoved { .. } | Rule::TakeOver { .. })
            })
            && unchanged.is_empty()
            && self.wins().all(|(.., at)| at > self.until)
    }

    /// `term` and `winner` are those of the verdict.
    fn bears_out(&self, line: &RaceLine, term: Term, winner: Option<NodeId>) -> bool {
        let count = |id| self.voters(id, term).len();
        let is_won_by = |id, term| self.wins().next() == Some((id, term, self.until));
        let is_down = |id| !server(self.first(), id).is_up();
        let first_end = |id| self.first().running_timeout(id).ok().map(|own| own.fires);
        let is_split = |candidates: NodeSet, needed| {
            let has_majority = |id| {
                self.asks_while(id, |world| {
                    let voters = world.configuration_of(server(world, id)).voters();
                    needed == voters.len() / 2 + 1
                        && is_majority(world, id, reach(world, id))
                        && !server(world, id).disk_hangs()
                })
            };
            // The rivals have taken the votes that one of them lacks.
            let votes = candidates.iter().map(count).sum::<usize>();
            candidates.iter().any(has_majority)
                && votes >= needed
                && candidates == self.candidates(term)
                && candidates.iter().all(|id| count(id) < needed)
                && candidates.len() > 1
        };

        match *line {
            RaceLine::Wins(id, term) => is_won_by(id, term),
            RaceLine::Deposes(id, leader, term) => {
                is_won_by(id, term) && self.is_deposed(leader, term)
            }
            RaceLine::Stays(leader) => self.stays(leader),
            RaceLine::NobodyWins(term) => self.is_lost(term),
            RaceLine::DeposedInVain(leader, term) => {
                self.is_lost(term) && self.is_deposed(leader, term)
            }
            RaceLine::NoEnd(span) => {
                let end = self.first().now() + span;
                self.wins().all(|(.., at)| at > end)
            }
            RaceLine::TooBusy => self.worlds.len() > 1_000,
            // The run begins right after the crash.
            RaceLine::WinsAfterCrash(leader, id) => is_down(leader) && is_won_by(id, term),
            RaceLine::SplitAfterCrash(leader) => {
                let voters = self.first().configuration().voters();
                let needed = voters.len() / 2 + 1;
                is_down(leader) && self.is_lost(term) && is_split(self.candidates(term), needed)
            }
            RaceLine::NobodyWinsAfterCrash(leader, term) => is_down(leader) && self.is_lost(term),
            RaceLine::NoEndAfterCrash(leader, span) => {
                is_down(leader) && self.bears_out(&RaceLine::NoEnd(span), term, winner)
            }

            RaceLine::IsFirst => winner.is_some_and(|id| {
                self.asks_first(id)
                    .is_some_and(|at| Some(at) == first_end(id))
            }),
            RaceLine::AsksAlready => winner.is_some_and(|id| {
                let state = server(self.first(), id).hard_state();
                (state.current_term, state.voted_for) == (term, Some(id))
            }),
            RaceLine::Beats(votes, rivals) => winner.is_some_and(|id| {
                count(id) == votes && self.candidates(term).difference(id.into()) == rivals.0
            }),
            RaceLine::EarlierIsOutdated(id) => self.asks_first(id).is_some() && self.is_behind(id),
            RaceLine::EarlierFails(id) => self.asks_first(id).is_some() && winner != Some(id),
            RaceLine::HeartbeatsInTime => self.attempts().next().is_none(),
            RaceLine::PreVoteFails(id) => {
                let mut own = self.attempts().filter(|attempt| attempt.0 == id);
                self.asks_first(id).is_some()
                    && own.all(|(_, rule, _)| matches!(rule, Rule::StartPreVote { .. }))
            }
            RaceLine::AsksInVain(id) => self.foreseen().any(|world| {
                let term = term_of(server(world, id));
                self.candidates(term).contains(id) && self.is_lost(term)
            }),
            RaceLine::TermHasLeader(id, term) => self.attempts().any(|(of, rule, world)| {
                let leaders = those(world, |one| one.is_leader() && term_of(one) == term);
                (of, rule) == (id, Rule::StartElection { term }) && !leaders.is_empty()
            }),
            RaceLine::Tie(candidates, votes, needed) => {
                is_split(candidates.0, needed) && candidates.0.iter().all(|id| count(id) == votes)
            }
            RaceLine::Split(candidates, needed) => is_split(candidates.0, needed),
            RaceLine::Outdated(id) => self.is_behind(id),
            RaceLine::VotesLate(id) => self.has_late_votes(id, term),
            RaceLine::DisksLate(id) => self.asks_while(id, |world| {
                let writing = those(world, |one| one.disk_hangs() || one.writes_under_way() > 0);
                !writing.is_empty() && is_majority(world, id, reach(world, id))
            }),
            RaceLine::TooFewInReach(id, share) => self.asks_while(id, |world| {
                let reach = reach(world, id);
                let voters = share.0.of().electorate();
                !is_majority(world, id, reach)
                    && share.0.nodes().intersection(voters) == reach.intersection(voters)
            }),
            RaceLine::Refused(id, voters) => voters.0.iter().all(|voter| {
                let mut rules = self.rules();
                rules.any(|(by, rule, _)| {
                    by == voter && matches!(rule, Rule::RefuseVote { to, .. } if to == id)
                })
            }),
            RaceLine::NeverWins(id) => self.wins().next().is_none_or(|(first, _, at)| {
                // After the forecast, a leader may repair its log, and a later step may make it time out.
                let mut later = self.start.script().steps[self.start.steps_taken()..].iter();
                first != id || later.any(|step| self.until < step.at && step.at <= at)
            }),
            RaceLine::StepDecides(ref name, at) => {
                let mut later = self.start.script().steps[self.start.steps_taken()..].iter();
                later.any(|step| {
                    step.at == at.0 && step.verb.text(Lang::English) == name.get(Lang::English)
                })
            }
        }
    }

    /// Returns the names of the lines that it has checked.
    fn check(&self, foreseen: &RaceResult, conclusion: Option<RaceLine>, seed: u64) -> Vec<String> {
        let term = foreseen.term.unwrap_or_default();
        let winner = match foreseen.outcome {
            RaceOutcome::Wins(winner) => Some(winner),
            _ => None,
        };

        let lines = [&foreseen.verdict].into_iter();
        let lines = Vec::from_iter(lines.chain(&foreseen.reason).chain(&conclusion));
        for line in &lines {
            assert!(
                self.bears_out(line, term, winner),
                "seed {seed}: {line} {foreseen:?}"
            );
        }
        if let Some(term) = foreseen.term
            && self.first().config().raft.policy.is_correct()
        {
            self.check_votes(foreseen, term, seed);
        }

        let names = lines.iter().map(|line| format!("{line:?}"));
        Vec::from_iter(names.map(|name| name.split('(').next().unwrap().to_owned()))
    }

    fn check_votes(&self, foreseen: &RaceResult, term: Term, seed: u64) {
        for voter in self.first().servers().iter().map(Server::id) {
            let mut worlds = self.of_term(term).enumerate();
            let cast = worlds.find_map(|(place, world)| {
                let state = server(world, voter).hard_state();
                let candidate = state.voted_for.filter(|_| state.current_term == term)?;
                Some((candidate, (place > 0).then_some(world.now())))
            });
            let shown = foreseen.vote_of(voter);
            let shown = shown.map(|vote| (vote.candidate, vote.at));
            assert_eq!(shown, cast, "seed {seed}: {voter} in {foreseen:?}");
        }
    }
}

const SETTINGS: &[&str] = &[
    "",
    "",
    "nodes = 3",
    "nodes = 3",
    "nodes = 9",
    "raft.pre_vote = true",
    "raft.check_quorum = true",
    "network.loss = 0.3",
    "network.latency = '5ms..90ms'",
    "disk.sync = '1ms..30ms'",
    "raft.mutant = 'vote-many-times'",
    "raft.mutant = 'vote-without-log-check'",
    "raft.mutant = 'vote-keeps-timer'",
    "step = [{ at = '1150ms', timeout = 'S2' }, { at = '1300ms', timeout = 'S1' }]",
];

/// The steps of a group follow each other after 60 ms.
const FAULTS: &[&[&str]] = &[
    &["crash = 'leader'"],
    &["crash = 'leader'"],
    &["isolate = 'leader'"],
    &["pause = 'leader'"],
    &["crash = 'follower'"],
    &["isolate = 'follower'"],
    &["restart = 'all'"],
    &["partition = [['S1', 'S2'], ['S3', 'S4', 'S5']]"],
    &["clock = { node = 'follower', rate = 2.0 }"],
    &["clock = { node = 'S2', rate = 0.7 }"],
    &["timeout = 'follower'"],
    &["remove = 'leader'"],
    &["remove = 'follower'", "crash = 'leader'"],
    &["transfer = 'follower'"],
    &[
        "node = { id = ['S1', 'S2'], disk_hangs = true }",
        "crash = 'leader'",
    ],
    &["timeout = ['S1', 'S2']"],
    &["crash = 'S1'", "timeout = 'S2'", "restart = 'S1'"],
    &[
        "crash = 'S1'",
        "put = { key = 'x', value = '1' }",
        "isolate = 'leader'",
        "restart = 'S1'",
    ],
];

fn pick<T: Copy>(random: &mut Random, all: &[T]) -> T {
    all[random.below(all.len() as u64) as usize]
}

#[test]
fn forecast_comes_true() {
    let mut checked = BTreeSet::new();
    for seed in 0..seeds(250) {
        let random = &mut Random(seed);
        let session = lab(&format!("seed = {seed}\n{}", pick(random, SETTINGS)));
        for _ in 0..=random.below(3) {
            for (place, verb) in pick(random, FAULTS).iter().enumerate() {
                skip(&session, if place == 0 { 0 } else { 60 });
                step(&session, verb);
            }
            skip(&session, pick(random, &[0, 5, 12, 30, 90, 170]));
        }
        let_arrive(&session);
        let bars = bars(&session);
        if bars.is_empty() {
            continue;
        }

        let foreseen = result(&session);
        let run = ContinuedRun::new(copy(&session), foreseen.until);
        checked.extend(run.check(&foreseen, None, seed));

        // A strip takes hundreds of copies.
        if seed % 2 == 1 {
            continue;
        }
        let grabbed = pick(random, &bars).0;
        timer(&session, TimerAct::Grab(grabbed));
        let segment = pick(random, &strip(&session));
        let lasts = pick(random, &[segment.first, segment.last]);
        timer(&session, TimerAct::Choose(lasts));
        let foreseen = result(&session);
        assert_eq!(foreseen.outcome, segment.outcome, "{seed}");

        let mut changed = copy(&session);
        let node = grabbed.into();
        let choice = Verb::Timer { node, lasts };
        changed.add_step(choice).unwrap();
        let conclusion = session.timers(true).grip.unwrap().conclusion;
        let run = ContinuedRun::new(changed, foreseen.until);
        checked.extend(run.check(&foreseen, conclusion, seed));
    }

    let all = "Wins Deposes Stays NobodyWins DeposedInVain NoEnd IsFirst AsksAlready Beats \
        EarlierFails HeartbeatsInTime PreVoteFails AsksInVain TermHasLeader Tie Split Outdated VotesLate DisksLate TooFewInReach NeverWins StepDecides";
    let mut unchecked = all.split_whitespace().collect::<Vec<_>>();
    unchecked.retain(|name| !checked.contains(*name));
    if has_all_seeds() {
        assert!(unchecked.is_empty(), "no run says {unchecked:?}");
    }
}

#[test]
fn forecast_of_a_crash_comes_true_after_a_click() {
    let settings = [
        "",
        "nodes = 3",
        "nodes = 3\nraft.election_timeout = '150ms..160ms'",
        "nodes = 2",
        "nodes = 2\nraft.pre_vote = true",
        "disk.sync = '1ms..30ms'",
    ];
    let mut checked = BTreeSet::new();
    for seed in 0..seeds(60) {
        let random = &mut Random(seed);
        let session = lab(&format!("seed = {seed}\n{}", pick(random, &settings)));
        skip(&session, 2_000 + random.below(100));
        timer(&session, TimerAct::ShowForecast);
        let crash = session.timers(true).after_crash.unwrap();

        let leader = copy(&session).world().leader().unwrap();
        session.act(Act::Click(leader)).unwrap();
        let start = copy(&session);
        let foreseen = RaceResult::of(&start);
        assert_eq!(crash.reason, foreseen.reason, "seed {seed}");
        let run = ContinuedRun::new(start, foreseen.until);
        checked.extend(run.check(&foreseen, Some(crash.verdict), seed));
    }

    if has_all_seeds() {
        for kind in ["Wins", "Split", "NobodyWins", "NoEnd"] {
            assert!(checked.contains(&format!("{kind}AfterCrash")), "{kind}");
        }
    }
}

#[test]
fn pre_vote_keeps_an_outdated_server_out_of_the_election() {
    let scenario = "nodes = 3\nraft.pre_vote = true\nstep = [{ timeout = 'S2' }, { at = '500ms', crash = 'S1' }, \
        { put = { key = 'x', value = '1', node = 'S2' } }, { at = '1s', crash = 'S2' }, { at = '1020ms', restart = 'S1' }, \
        { timer = { node = 'S1', lasts = '170ms' } }, { timer = { node = 'S3', lasts = '290ms' } }]";
    let session = paused_at(scenario, 1_021);
    let foreseen = result(&session);
    assert_eq!(foreseen.reason, Some(RaceLine::EarlierIsOutdated(node(1))));
    ContinuedRun::new(copy(&session), foreseen.until).check(&foreseen, None, 1);
}

#[test]
fn votes_stay_those_of_the_term_whose_requests_travel() {
    let scenario = "nodes = 3\nnetwork.latency = '10ms'\nstep = [{ at = '10ms', timeout = 'S3' }, \
        { at = '305ms', crash = 'S3' }, { at = '400ms', timeout = 'S2' }, { at = '406ms', timeout = 'S1' }]";
    let session = paused_at(scenario, 410);
    let foreseen = result(&session);
    assert_eq!(foreseen.term, Some(Term(2)));
    for id in [node(1), node(2)] {
        let vote = foreseen.vote_of(id).unwrap();
        assert!(vote.candidate == id && vote.is_cast(session.moment().at));
    }

    skip(&session, 30);
    assert_eq!(result(&session).term, Some(Term(3)));
}

#[test]
fn forecast_is_not_about_a_past_term() {
    let scenario = "nodes = 3\nnetwork.latency = '10ms'\n\
        node = [{ id = 'S1', term = 2 }, { id = 'S2', term = 2 }, { id = 'S3', term = 0, election_timeout = '150ms' }]\n\
        step = [{ link = { between = ['S3', ['S1', 'S2']], latency = '400ms' } }, { at = '140ms', timeout = ['S1', 'S2'] }]";
    let foreseen = result(&paused_at(scenario, 145));
    assert_eq!(foreseen.verdict, RaceLine::NobodyWins(Term(3)));
}

#[test]
fn isolated_leader_does_not_stay() {
    let scenario = "nodes = 3\nstep = [{ timeout = 'S1' }, { at = '500ms', crash = 'S3' }, \
        { at = '600ms', put = { key = 'x', value = '1', node = 'S1' } }, { at = '1s', isolate = 'S1' }, { restart = 'S3' }]";
    assert_eq!(
        forecast(&paused_at(scenario, 1_001)),
        "Nobody would win term 2. The log of S3 is behind, so too few would vote for it."
    );
}

#[test]
fn failed_election_has_the_reason_of_the_story() {
    let cases = [
        (
            "step = [{ timeout = 'S1' }, { at = '300ms', crash = ['S4', 'S5'] }, \
             { at = '500ms', put = { key = 'x', value = '1' } }, { at = '1s', crash = ['S1', 'S2'] }, { restart = 'S5' }]",
            "would reach only 2 of 5 servers.",
        ),
        (
            "nodes = 3\nstep = [{ timeout = 'S1' }, { at = '900ms', node = { id = ['S2', 'S3'], disk_hangs = true } }, \
             { at = '1s', crash = 'S1' }]",
            "would wait too long for a disk.",
        ),
    ];
    for (scenario, reason) in cases {
        let session = paused_at(scenario, 1_040);
        assert!(
            forecast(&session).ends_with(reason),
            "{}",
            forecast(&session)
        );
        assert_eq!(result(&session).outcome, RaceOutcome::NoWinner);
    }
}

#[test]
fn leader_that_removes_itself_does_not_stay() {
    let scenario = "nodes = 3\nstep = [{ timeout = 'S1' }, { at = '1030ms', remove = 'S1' }]";
    let foreseen = result(&paused_at(scenario, 1_040));
    assert_eq!(foreseen.verdict, RaceLine::Wins(node(2), Term(2)));
}

#[test]
fn straggler_without_pre_vote_meets_the_leader_of_its_term() {
    let scenario = "step = [{ timeout = 'S1' }, { at = '500ms', crash = 'S5' }, { at = '600ms', timeout = 'S2' }, \
        { at = '1500ms', restart = 'S5' }, { timer = { node = 'S5', lasts = '2ms' } }]";
    assert_eq!(
        forecast(&paused_at(scenario, 1_501)),
        "S2 would stay the leader. S5 would start an election for term 2, which already has a leader."
    );
}

#[test]
fn forecast_names_the_step_that_decides() {
    let scenario = "nodes = 3\nnode = [{ id = 'S2', election_timeout = '290ms' }]\nraft.election_timeout = '150ms..200ms'\n\
        step = [{ at = '10ms', clock = { node = 'S2', rate = 0.9 } }, { at = '20ms', timeout = 'S2' }, { at = '25ms', heal = true }]";
    let words = forecast(&paused_at(scenario, 0));
    assert!(
        words.starts_with("S2 would win term 1. The step"),
        "{words}"
    );
    assert!(
        words.ends_with("comes at 0.020 s, and decides this."),
        "{words}"
    );
}

#[test]
fn far_votes_are_late_but_split_votes_are_not() {
    let crash = "{ timeout = 'S1' }, { at = '1s', crash = 'S1' }";
    let slow = "{ at = '1020ms', network = { latency = '200ms' } }";
    let session = paused_at(&format!("nodes = 3\nstep = [{crash}, {slow}]"), 1_030);
    let foreseen = result(&session);
    let Some(late @ RaceLine::VotesLate(_)) = &foreseen.reason else {
        panic!("{foreseen:?}");
    };
    ContinuedRun::new(copy(&session), foreseen.until).check(&foreseen, None, 1);

    // Two servers time out together, and split the vote.
    let tie = "{ at = '1020ms', timeout = ['S2', 'S3'] }";
    let session = paused_at(&format!("nodes = 3\nstep = [{crash}, {tie}]"), 1_021);
    let split = ContinuedRun::new(copy(&session), result(&session).until);
    assert!(!split.bears_out(late, Term(2), None));
}
