//! Remembers how each server last came to campaign, to lead and to stop leading.

use std::sync::Arc;

use flotilla_raft::{LogIndex, NodeId, NodeSet, Rule, Span, Term, Time};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::{Happening, MessageHead, MessageSummary, World};

use super::majority::log_end;
use super::{Initiator, Occasion, Period, place_of};

/// Behind a slow disk, a candidate is several elections further when its requests arrive.
const BALLOTS_KEPT: usize = 4;

/// The moment at which a server began to ask for votes or PreVotes.
#[derive(Clone, Debug)]
pub(crate) struct Candidacy {
    pub server: NodeId,
    pub term: Term,
    pub occasion: Occasion,
    /// The leader that told it to take over.
    pub told_by: Option<NodeId>,
    /// The latest leader, as things were then.
    pub reign: Option<Reign>,
    /// Since then, it had got no heartbeat of that leader.
    pub silent_since: Time,
    /// `true` if it had refused the last one, because its own term was higher.
    pub has_refused_leader: bool,

    /// The time for which its election timer had run.
    pub timer: Period,
    pub reset: TimerReset,
    pub choice: Option<TimeoutChoice>,
    /// The leader whose message had reset the timer, as things were at the timeout.
    pub followed: Option<Reign>,
    /// The first in the row of failed elections that led to this one.
    pub origin: Option<Arc<Candidacy>>,
}

impl Candidacy {
    /// Each deposal would otherwise keep the one before it in memory.
    fn forget_deposals(&mut self) {
        for reign in self.reign.iter_mut().chain(&mut self.followed) {
            if let Some((_, ReignEnd::HigherTerm { raised_by, .. })) = &mut reign.end {
                *raised_by = None;
            }
        }
        if let Some(origin) = &mut self.origin {
            Arc::make_mut(origin).forget_deposals();
        }
    }
}

/// The step that has given a running election timeout its length.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TimeoutChoice {
    pub occasion: Occasion,
    pub lasts: Span,
    /// The true time from the step until the timeout.
    pub left: Span,
}

/// The event that last set a server's election timer.
#[derive(Clone, Copy, Default, Debug)]
pub(crate) enum TimerReset {
    #[default]
    Start,
    /// A message from the leader of this term.
    Heartbeat(NodeId, Term),
    Vote(Occasion, NodeId),
    Candidacy(Occasion, Term),
    Restart(Occasion),
    StepDown(Occasion),
    /// A changed rule, or an action that switched the timers on.
    Other,
}

#[derive(Clone, Debug)]
pub(crate) struct Reign {
    pub leader: NodeId,
    pub term: Term,
    pub won: Occasion,
    pub end: Option<(Occasion, ReignEnd)>,
    /// `None` in the copy that a candidacy keeps, or each reign would keep the one before it in memory.
    pub rise: Option<Rise>,
    /// The first leader of a later term that was elected while this one was in office.
    pub rival: Option<Rise>,
    /// By the index of the follower, the last entry that it confirmed while the leader still waited for copies.
    confirmed: Vec<LogIndex>,
}

impl Reign {
    fn without_elections(&self) -> Self {
        Self {
            rise: None,
            rival: None,
            ..self.clone()
        }
    }

    pub(crate) fn covers(&self, at: Time) -> bool {
        self.won.at <= at && self.end.as_ref().is_none_or(|(left, _)| at < left.at)
    }

    /// The followers that this leader counted for an entry that it could not commit. It forgets them with its office.
    pub(crate) fn confirmers(&self, index: LogIndex) -> NodeSet {
        let places = (0..self.confirmed.len()).filter(|&place| self.confirmed[place] >= index);
        places.map(NodeId::from_index).collect()
    }
}

/// An election that was won.
#[derive(Clone, Debug)]
pub(crate) struct Rise {
    pub won: Occasion,
    pub candidacy: Arc<Candidacy>,
    pub ballot: Ballot,
}

#[derive(Clone, Debug)]
pub(crate) enum ReignEnd {
    Crash,
    HigherTerm {
        from: NodeId,
        term: Term,
        /// The first in the row of elections that led to that term.
        raised_by: Option<Arc<Candidacy>>,
    },
    HeardTooFew(Count),
    Removed,
    /// Only under a changed rule.
    Other,
}

/// The votes that one candidate was given in one term, whether or not they arrived.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Ballot {
    pub candidate: NodeId,
    pub term: Term,
    /// The timeout, which a round of PreVotes may have followed.
    pub began: Occasion,
    pub choice: Option<TimeoutChoice>,
    /// The candidate voted for itself then.
    pub opened: Time,
    pub votes: Count,
    /// The votes that the candidate has counted.
    pub arrived: NodeSet,

    /// The voters that granted their votes although their logs were more up to date.
    pub despite_log: NodeSet,
}

/// A server outside the configuration has asked for votes in a higher term, and so has ended a member's election.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Disruption {
    pub outsider: NodeId,
    pub term: Term,
    pub at: Time,
}

#[derive(Clone, Default, Debug)]
pub(crate) struct Career {
    /// The first candidacy since the server last led, heard a leader, or helped to elect one.
    pub first: Option<Arc<Candidacy>>,
    pub last: Option<Arc<Candidacy>>,
    pub reign: Option<Reign>,
    /// A leader that has lost its office often wins it back.
    previous_reign: Option<Arc<Reign>>,
    /// Its latest elections, the newest first.
    ballots: Vec<Ballot>,
}

impl Career {
    /// Its last two reigns, the older one first.
    pub(crate) fn reigns(&self) -> impl Iterator<Item = &Reign> {
        self.previous_reign
            .as_deref()
            .into_iter()
            .chain(&self.reign)
    }
}

/// The ways in which the cluster has lost leaders so far.
#[derive(Clone, Copy, Default, Debug)]
pub struct LeaderLosses {
    /// The number of times that the latest leader has crashed in office.
    pub crashes: u32,
    pub last_crash: Option<(NodeId, Occasion)>,
    /// `true` once a leader has been replaced behind its back, or has given up for lack of replies.
    pub has_stranded_leader: bool,
    /// `true` from a crash that leaves no majority running until one runs again.
    pub(crate) is_majority_down: bool,
    /// The restart or resumption that has last brought a majority back after such a crash.
    pub majority_back: Option<Occasion>,
}

#[derive(Clone, Default, Debug)]
pub(crate) struct Leadership {
    pub losses: LeaderLosses,
    /// The winner of the highest term.
    latest: Option<NodeId>,
    /// The lists are by the index of the server. Careers change seldom, so the copies of a run share them.
    careers: Arc<Vec<Career>>,
    heartbeats: Vec<LastHeartbeat>,
    timers: Vec<(Time, TimerReset, Option<TimeoutChoice>)>,
    disruption: Option<Disruption>,
}

/// The last messages that a server has got from the latest leader.
#[derive(Clone, Copy, Default, Debug)]
struct LastHeartbeat {
    arrived: Time,
    /// A server in a higher term refuses a heartbeat, and goes on asking for votes.
    accepted: Time,
}

impl Leadership {
    pub(crate) fn career(&self, server: NodeId) -> Option<&Career> {
        self.careers.get(server.index())
    }

    pub(crate) fn latest_reign(&self) -> Option<&Reign> {
        self.career(self.latest?)?.reign.as_ref()
    }

    /// The winner of the highest term at an earlier time. `None` also if that reign may be forgotten.
    pub(crate) fn latest_reign_at(&self, at: Time) -> Option<&Reign> {
        let mut previous = self
            .careers
            .iter()
            .flat_map(|career| &career.previous_reign);
        if previous.any(|reign| reign.won.at > at) {
            return None;
        }

        let reigns = self.careers.iter().flat_map(Career::reigns);
        reigns
            .filter(|reign| reign.won.at <= at)
            .max_by_key(|reign| (reign.term, reign.won.event))
    }

    /// The last reign of each server.
    pub(crate) fn reigns(&self) -> impl Iterator<Item = &Reign> {
        self.careers
            .iter()
            .filter_map(|career| career.reign.as_ref())
    }

    /// `None` if that leader has won twice since.
    pub(crate) fn reign_in(&self, term: Term) -> Option<&Reign> {
        self.careers
            .iter()
            .flat_map(Career::reigns)
            .find(|reign| reign.term == term)
    }

    pub(crate) fn ballots(&self, term: Term) -> Vec<Ballot> {
        let all = self
            .careers
            .iter()
            .flat_map(|career| &career.ballots)
            .copied();
        all.filter(|ballot| ballot.term == term).collect()
    }

    /// The last one since the latest leader won.
    pub(crate) const fn disruption(&self) -> Option<Disruption> {
        self.disruption
    }

    /// Since then, the server has got no heartbeat of the latest leader.
    pub(crate) fn silent_since(&self, server: NodeId) -> Time {
        let won = self.latest_reign().map_or(Time::ZERO, |reign| reign.won.at);
        self.last_heartbeat(server).arrived.max(won)
    }

    fn last_heartbeat(&self, server: NodeId) -> LastHeartbeat {
        self.heartbeats
            .get(server.index())
            .copied()
            .unwrap_or_default()
    }

    pub(crate) fn delivered(&mut self, head: &MessageHead, world: &World) {
        if is_from_leader(head) && self.latest == Some(head.from) {
            let last = place_of(&mut self.heartbeats, head.to);
            last.arrived = world.now();
            if !rules_of(head.to, world).any(|rule| matches!(rule, Rule::RefuseStaleTerm { .. })) {
                last.accepted = world.now();
            }
        }
    }

    /// Call this after the event's rules. `fault` is the occasion of a restart.
    pub(crate) fn note_timer(&mut self, server: NodeId, world: &World, fault: Occasion) {
        if !world.has_set_election_timer(server) {
            return;
        }

        let now = Occasion::now(world, Initiator::Servers);
        let mut reset = TimerReset::Other;
        for happening in world.happenings() {
            match *happening {
                Happening::Delivered(ref head) if is_from_leader(head) => {
                    reset = TimerReset::Heartbeat(head.from, head.term);
                    break;
                }
                Happening::Restarted(_) => reset = TimerReset::Restart(fault),
                Happening::Rule(_, Rule::StepDown { .. }) => reset = TimerReset::StepDown(now),
                Happening::Rule(_, Rule::GrantVote { to, .. }) if to != server => {
                    reset = TimerReset::Vote(now, to)
                }
                Happening::Rule(_, Rule::StartElection { .. } | Rule::StartPreVote { .. })
                    if let Some(last) = self.last_candidacy(server) =>
                {
                    reset = TimerReset::Candidacy(last.occasion, last.term)
                }
                _ => {}
            }
        }
        *place_of(&mut self.timers, server) = (world.now(), reset, None);
    }

    pub(crate) fn note_choice(&mut self, server: NodeId, choice: TimeoutChoice) {
        let (.., chosen) = place_of(&mut self.timers, server);
        *chosen = Some(choice);
    }

    fn last_candidacy(&self, server: NodeId) -> Option<&Arc<Candidacy>> {
        self.career(server)?.last.as_ref()
    }

    /// The first in the row of elections that led to a candidate's last one. `None` if it has won that one.
    fn origin(&self, candidate: NodeId) -> Option<Arc<Candidacy>> {
        let last = self.last_candidacy(candidate)?;
        let winner = self.reign_in(last.term).map(|reign| reign.leader);
        (winner != Some(candidate)).then(|| last.origin.as_ref().unwrap_or(last).clone())
    }

    pub(crate) fn confirmed(
        &mut self,
        leader: NodeId,
        follower: NodeId,
        index: LogIndex,
        world: &World,
    ) {
        if world
            .server(leader)
            .is_some_and(|leader| leader.commit_index() < index)
            && let Some(reign) = &mut self.career_mut(leader).reign
        {
            *place_of(&mut reign.confirmed, follower) = index;
        }
    }

    pub(crate) fn crashed(&mut self, server: NodeId, occasion: Occasion) {
        let reign = self.latest_reign();
        if reign.is_some_and(|reign| reign.leader == server && reign.end.is_none()) {
            self.losses.crashes += 1;
            self.losses.last_crash = Some((server, occasion));
        }
        self.end_reign(server, occasion, ReignEnd::Crash);
    }

    pub(crate) fn observe(
        &mut self,
        server: NodeId,
        rule: &Rule,
        world: &World,
        occasion: Occasion,
    ) {
        match *rule {
            Rule::StartPreVote { campaign_term } => {
                self.begin_candidacy(server, campaign_term, world, occasion)
            }
            Rule::StartElection { term } => {
                // An election after a PreVote continues that candidacy.
                if !rules_of(server, world).any(|rule| matches!(rule, Rule::CountPreVote { .. })) {
                    self.begin_candidacy(server, term, world, occasion);
                }
                self.begin_ballot(server, term, world);
            }
            Rule::GrantVote { to, term } => {
                if let Some(ballot) = self.ballot_mut(to, term) {
                    ballot.votes = ballot
                        .votes
                        .with_nodes(ballot.votes.nodes().union(server.into()));
                    if is_ahead_of_request(server, world) {
                        ballot.despite_log.insert(server);
                    }
                }
            }
            Rule::CountVote { votes, .. } => {
                if let Some(ballot) = self.career_mut(server).ballots.first_mut() {
                    ballot.arrived = votes;
                }
            }
            Rule::HigherTerm { from, old, new }
                if is_asked_by_outsider(server, world)
                    && self.reign_in(old).is_none()
                    && self.ballot_mut(server, old).is_some() =>
            {
                self.disruption = Some(Disruption {
                    outsider: from,
                    term: new,
                    at: world.now(),
                });
            }
            Rule::BecomeLeader { term } => self.begin_reign(server, term, world),
            Rule::StepDown { .. } => {
                let by_servers = Occasion::now(world, Initiator::Servers);
                self.end_reign(server, by_servers, self.why_stepped_down(server, world))
            }
            _ => {}
        }
    }

    fn begin_reign(&mut self, leader: NodeId, term: Term, world: &World) {
        let won = Occasion::now(world, Initiator::Servers);
        if self.latest_reign().is_none_or(|reign| reign.term <= term) {
            self.latest = Some(leader);
            self.disruption = None;
        }
        *place_of(&mut self.heartbeats, leader) = LastHeartbeat {
            arrived: world.now(),
            accepted: world.now(),
        };

        let ballot = self.ballot_mut(leader, term).copied();
        let career = self.career_mut(leader);
        let rise = career.last.clone().zip(ballot);
        let rise = rise.map(|(candidacy, ballot)| Rise {
            won,
            candidacy,
            ballot,
        });
        career.previous_reign = career.reign.take().map(Arc::new);
        career.reign = Some(Reign {
            leader,
            term,
            won,
            end: None,
            rise: rise.clone(),
            rival: None,
            confirmed: Vec::new(),
        });

        for career in Arc::make_mut(&mut self.careers) {
            if let Some(older) = &mut career.reign
                && older.term < term
                && older.end.is_none()
                && older.rival.is_none()
            {
                older.rival = rise.clone();
                self.losses.has_stranded_leader = true;
            }
        }
    }

    fn begin_candidacy(&mut self, server: NodeId, term: Term, world: &World, occasion: Occasion) {
        let told_by = rules_of(server, world).find_map(|rule| match *rule {
            Rule::TakeOver { from } => Some(from),
            _ => None,
        });
        let heartbeat = self.last_heartbeat(server);
        let (since, reset, choice) = *place_of(&mut self.timers, server);
        let (followed, origin) = match reset {
            _ if told_by.is_some() || occasion.is_by_action() => (None, None),
            TimerReset::Heartbeat(leader, term) => {
                let mut reigns = self.career(leader).into_iter().flat_map(Career::reigns);
                (reigns.find(|reign| reign.term == term), None)
            }
            TimerReset::Vote(vote, candidate) => {
                let origin = self.origin(candidate);
                (
                    None,
                    origin.filter(|first| first.occasion.event < vote.event),
                )
            }
            TimerReset::Candidacy(..) => (None, self.origin(server)),
            TimerReset::Restart(_) => {
                let led = self.latest_reign().map(|reign| reign.term);
                (
                    None,
                    self.origin(server).filter(|first| Some(first.term) > led),
                )
            }
            TimerReset::Start | TimerReset::StepDown(_) | TimerReset::Other => (None, None),
        };
        let candidacy = Arc::new(Candidacy {
            server,
            term,
            occasion,
            told_by,
            reign: self.latest_reign().map(Reign::without_elections),
            silent_since: self.silent_since(server),
            has_refused_leader: heartbeat.accepted.max(since) < heartbeat.arrived,
            timer: Period::new(since, occasion.at),
            reset,
            choice,
            followed: followed.map(Reign::without_elections),
            origin,
        });

        let ballot = self
            .latest_reign()
            .and_then(|reign| Some(reign.rise.as_ref()?.ballot));
        let elected_in = ballot
            .filter(|ballot| ballot.votes.nodes().contains(server))
            .map(|ballot| ballot.term);
        let career = self.career_mut(server);
        if career.first.as_ref().is_none_or(|first| {
            first.occasion.at < heartbeat.accepted || Some(first.term) < elected_in
        }) {
            career.first = Some(candidacy.clone());
        }
        career.last = Some(candidacy);
    }

    fn begin_ballot(&mut self, candidate: NodeId, term: Term, world: &World) {
        let career = self.career_mut(candidate);
        let (Some(server), Some(candidacy)) = (world.server(candidate), &career.last) else {
            return;
        };

        let ballot = Ballot {
            candidate,
            term,
            began: candidacy.occasion,
            choice: candidacy.choice,
            opened: world.now(),
            votes: Count::new(candidate.into(), world.configuration_of(server)),
            arrived: NodeSet::EMPTY,
            despite_log: NodeSet::EMPTY,
        };
        career.ballots.truncate(BALLOTS_KEPT - 1);
        career.ballots.insert(0, ballot);
    }

    fn why_stepped_down(&self, server: NodeId, world: &World) -> ReignEnd {
        for rule in rules_of(server, world) {
            return match *rule {
                Rule::HigherTerm { from, new, .. } => ReignEnd::HigherTerm {
                    from,
                    term: new,
                    raised_by: self.raiser(new, from),
                },
                Rule::QuorumLost { heard, of, .. } => {
                    ReignEnd::HeardTooFew(Count::new(heard, of.0))
                }
                Rule::LeaderRemoved { .. } => ReignEnd::Removed,
                _ => continue,
            };
        }
        ReignEnd::Other
    }

    fn raiser(&self, term: Term, messenger: NodeId) -> Option<Arc<Candidacy>> {
        let ballot = self
            .ballots(term)
            .into_iter()
            .max_by_key(|ballot| ballot.candidate == messenger)?;
        let mut first = Candidacy::clone(self.career(ballot.candidate)?.first.as_ref()?);
        first.forget_deposals();
        (first.term <= term).then(|| Arc::new(first))
    }

    fn end_reign(&mut self, server: NodeId, occasion: Occasion, end: ReignEnd) {
        self.losses.has_stranded_leader |= matches!(end, ReignEnd::HeardTooFew(_));
        if let Some(reign) = &mut self.career_mut(server).reign {
            reign.end.get_or_insert((occasion, end));
        }
    }

    fn ballot_mut(&mut self, candidate: NodeId, term: Term) -> Option<&mut Ballot> {
        let mut ballots = self.career_mut(candidate).ballots.iter_mut();
        ballots.find(|ballot| ballot.term == term)
    }

    fn career_mut(&mut self, server: NodeId) -> &mut Career {
        place_of(Arc::make_mut(&mut self.careers), server)
    }
}

const fn is_from_leader(head: &MessageHead) -> bool {
    matches!(
        head.says,
        MessageSummary::AppendEntries { .. } | MessageSummary::InstallSnapshot { .. }
    )
}

/// `true` if the world's last event brings a voter the RequestVote of a server that its configuration lacks.
fn is_asked_by_outsider(voter: NodeId, world: &World) -> bool {
    let (Some(voter), Some(Happening::Delivered(head))) =
        (world.server(voter), world.happenings().first())
    else {
        return false;
    };
    matches!(head.says, MessageSummary::RequestVote { .. })
        && !world.configuration_of(voter).members().contains(head.from)
}

/// `true` if a voter's log is more up to date than the RequestVote of the world's last event says.
fn is_ahead_of_request(voter: NodeId, world: &World) -> bool {
    let own = world.server(voter).map(log_end);
    world.happenings().iter().any(|happening| match happening {
        Happening::Delivered(MessageHead {
            says: MessageSummary::RequestVote { last },
            ..
        }) => Some(*last) < own,
        _ => false,
    })
}

/// The rules that a server has applied in the world's last event.
pub(crate) fn rules_of(server: NodeId, world: &World) -> impl DoubleEndedIterator<Item = &Rule> {
    world
        .happenings()
        .iter()
        .filter_map(move |happening| match happening {
            Happening::Rule(id, rule) if *id == server => Some(rule),
            _ => None,
        })
}
