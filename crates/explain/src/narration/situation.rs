//! The headline for a cluster that has come to rest.

use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::{Probability, RequestState, Server, World};
use flotilla_text::i18n::{Lang, catalogue, say};

use super::{Narration, WhyQuestion};
use crate::facts::{
    Holdup, MissingResult, NoWinnerCause, PresentFault, can_go_on, current_leader, is_followed,
    is_stranded, running_servers, team,
};
use crate::observed::majority::log_end;
use crate::wording::{
    Capital, ElectionLoopCause, InWords, LinkDirection, RunningShare, Searcher, Several, Share,
    TheClient, WriteName,
};

catalogue! {
    /// A headline for a cluster in which only heartbeats or failing elections remain. Keep it short.
    pub enum Situation {
        Leads(leader: NodeId): "{leader} leads.";
        LeadsAlone(leader: NodeId): "{leader} leads alone.";
        /// `count` is at least 3.
        AllAgree(leader: NodeId, count: usize): "{leader} leads. All {count} logs agree.";
        SomeAgree(leader: NodeId, servers: Several): "{leader} leads. The logs of {servers} agree.";
        AwaitsWrite(leader: NodeId): "{leader} leads, and has no entry of its own term yet.";
        OldLeaders(leader: NodeId, others: Several):
            "{leader} leads. The old leader {others} cannot commit." | "{leader} leads. The old leaders {others} cannot commit." for others;
        /// `client` is "Client A" or "The client". `write` is a key and its value, such as "x=1".
        Unanswered(leader: NodeId, client: Capital, write: WriteName, _request: u64): "{leader} leads. {client} got no reply to {write}.";
        OutcomeUnknown(leader: NodeId, client: Capital, write: WriteName, _request: u64): "{leader} leads. {client} does not know the outcome of {write}.";
        /// `count` is at least 2.
        NoResults(leader: NodeId, count: usize, _oldest: u64): "{leader} leads. {count} writes have no result.";
        Unreached(leader: NodeId, searcher: Searcher, _request: u64): "{leader} leads, but {searcher} cannot reach it.";
        Down(leader: NodeId, servers: Several): "{leader} leads. {servers} is down." | "{leader} leads. {servers} are down." for servers;
        Paused(leader: NodeId, servers: Several): "{leader} leads. {servers} is paused." | "{leader} leads. {servers} are paused." for servers;
        CutOff(leader: NodeId, servers: Several):
            "{leader} leads. {servers} is cut off from it." | "{leader} leads. {servers} are cut off from it." for servers;
        Deaf(leader: NodeId, servers: Several):
            "{leader} leads. {servers} does not hear it." | "{leader} leads. {servers} do not hear it." for servers;
        Mute(leader: NodeId, servers: Several):
            "{leader} leads. {servers} hears it, but cannot answer." | "{leader} leads. {servers} hear it, but cannot answer." for servers;
        Hung(leader: NodeId, servers: Several):
            "{leader} leads. The disk of {servers} hangs." | "{leader} leads. The disks of {servers} hang." for servers;
        Lossy(leader: NodeId, servers: Several):
            "{leader} leads. Its link with {servers} loses many messages." | "{leader} leads. Its links with {servers} lose many messages." for servers;

        /// A whole sentence.
        Unsettled(sentence: InWords<ElectionLoopCause>): "{sentence}";
        /// `share` is "2 of 5 servers", here and below.
        Stranded(leader: NodeId, share: Share): "{leader} cannot commit: it can count on only {share}.";
        AllDown: "All servers are down, so nobody can win.";
        NoVoterRuns: "No voter is running, so nobody can win.";
        TooFewRun(share: RunningShare, count: usize):
            "Only {share} is running, so nobody can win." | "Only {share} are running, so nobody can win." for count;
        DisksHang: "Too few disks can store a vote, so nobody can win.";
        OutOfReach: "No candidate reaches enough voters, so nobody can win.";
        TooSlow: "The votes cannot arrive in time, so nobody can win.";
        Outdated: "Only servers with outdated logs reach a majority, so nobody can win.";
    }
}

/// Makes the situation in which one fault has struck these servers.
type OfStruck = fn(NodeId, Several) -> Situation;

/// The faults that keep a member from working with its leader. The gravest comes first.
const FAULTS: [(PresentFault, OfStruck); 6] = [
    (PresentFault::Down, Situation::Down),
    (PresentFault::Paused, Situation::Paused),
    (PresentFault::CutOff(LinkDirection::Both), Situation::CutOff),
    (
        PresentFault::CutOff(LinkDirection::Outgoing),
        Situation::Deaf,
    ),
    (
        PresentFault::CutOff(LinkDirection::Incoming),
        Situation::Mute,
    ),
    (PresentFault::DiskHangs, Situation::Hung),
];

impl Situation {
    /// `None` while an election is under way, or an entry outside a load. Its words assume Log Matching.
    pub fn of(world: &World, narration: &Narration) -> Option<Self> {
        match narration.election_loop() {
            Some(election_loop) => Some(Self::Unsettled(InWords(election_loop.clone()))),
            None => Self::of_world(world).or_else(|| Self::after_violation(world, narration)),
        }
    }

    /// Logs that a violation has split may never agree again, so the cluster rests once no client expects a reply.
    fn after_violation(world: &World, narration: &Narration) -> Option<Self> {
        narration.lasting_news().violation.as_ref()?;
        let leader = current_leader(world).filter(|_| !world.expects_reply())?;
        Some(Self::Leads(leader.id()))
    }

    /// The situation of the world alone, which never sums up endless elections.
    pub fn of_world(world: &World) -> Option<Self> {
        let Some(leader) = current_leader(world).filter(|leader| !leader.is_paused()) else {
            return NoWinnerCause::of(world).map(|cause| Self::of_no_winner(cause, world));
        };

        let team = team(leader, world);
        let policy = world.config().raft.policy;
        let copies = Count::of_copies(team, world.configuration_of(leader), policy);
        if copies.is_quorum() {
            return Self::of_working(leader, team, world);
        }

        // If a commit needs more servers than an election, a leader can keep its office although it serves nothing.
        let keeps_office = can_go_on(leader, world) && !is_followed(leader, world);
        let lasts = keeps_office || NoWinnerCause::of(world).is_some();
        lasts.then_some(Self::Stranded(leader.id(), Share(copies)))
    }

    /// The leader that can commit. Without one, the cluster needs somebody to act on it, or much luck.
    pub const fn leader(&self) -> Option<NodeId> {
        match *self {
            Self::Leads(leader)
            | Self::LeadsAlone(leader)
            | Self::AllAgree(leader, _)
            | Self::SomeAgree(leader, _)
            | Self::AwaitsWrite(leader)
            | Self::OldLeaders(leader, _)
            | Self::Unanswered(leader, ..)
            | Self::OutcomeUnknown(leader, ..)
            | Self::NoResults(leader, ..)
            | Self::Lossy(leader, _)
            | Self::Unreached(leader, ..)
            | Self::Down(leader, _)
            | Self::Paused(leader, _)
            | Self::CutOff(leader, _)
            | Self::Deaf(leader, _)
            | Self::Mute(leader, _)
            | Self::Hung(leader, _) => Some(leader),
            Self::Unsettled(_)
            | Self::Stranded(..)
            | Self::AllDown
            | Self::NoVoterRuns
            | Self::TooFewRun(..)
            | Self::DisksHang
            | Self::OutOfReach
            | Self::TooSlow
            | Self::Outdated => None,
        }
    }

    /// The oldest write without a result. Retries in this order keep the order of the writes.
    pub(crate) const fn write_to_retry(&self) -> Option<u64> {
        match *self {
            Self::Unanswered(.., request)
            | Self::OutcomeUnknown(.., request)
            | Self::NoResults(.., request) => Some(request),
            _ => None,
        }
    }

    pub(super) const fn named_write(&self) -> Option<u64> {
        if matches!(self, Self::NoResults(..)) {
            None
        } else {
            self.write_to_retry()
        }
    }

    pub(super) const fn is_about_clients(&self) -> bool {
        self.write_to_retry().is_some() || matches!(self, Self::Unreached(..))
    }

    /// `true` if it has nothing to add to the name of the leader.
    pub(super) const fn is_healthy(&self) -> bool {
        matches!(
            self,
            Self::Leads(_) | Self::LeadsAlone(_) | Self::AllAgree(..) | Self::SomeAgree(..)
        )
    }

    pub const fn is_hopeless(&self) -> bool {
        self.leader().is_none()
    }

    /// The question about an election loop belongs to its row of the story. The others belong to the present.
    pub(super) fn question(&self, world: &World) -> Option<WhyQuestion> {
        Some(match (self, self.leader()) {
            (Self::Unsettled(_), _) => WhyQuestion::ElectionLoop,
            _ if let Some(request) = self.write_to_retry() => match world.lost_leg_of(request) {
                Some(_) => WhyQuestion::NoReply(TheClient::of(request, world), request),
                None => WhyQuestion::Unserved(world.operation(request)?.asked_of?, request),
            },
            (&Self::Unreached(leader, _, request), _) => {
                WhyQuestion::OutOfReach(TheClient::of(request, world), leader, request)
            }
            (&Self::OldLeaders(leader, servers), _) => WhyQuestion::Leads(leader, servers.0),
            (&Self::AwaitsWrite(leader), _) => WhyQuestion::AwaitsWrite(leader),
            (_, Some(leader)) => WhyQuestion::Leads(leader, self.struck().unwrap_or_default()),
            (&Self::Stranded(leader, _), _) => WhyQuestion::CannotCommit(leader),
            (Self::TooSlow | Self::Outdated, _) if world.leader().is_some() => return None,
            _ => WhyQuestion::NobodyCanWin,
        })
    }

    fn of_working(leader: &Server, team: NodeSet, world: &World) -> Option<Self> {
        if !is_at_rest(leader, team, world) {
            return None;
        }

        let id = leader.id();
        let others = running_servers(world).filter(|server| is_stranded(world, server));
        let others = NodeSet::from_iter(others.map(Server::id));
        if !others.is_empty() {
            return Some(Self::OldLeaders(id, Several(others)));
        }
        Self::of_clients(id, world).or_else(|| Some(Self::of_servers(leader, world)))
    }

    /// The situation of a working cluster with one leader, whatever its clients wait for.
    pub(super) fn of_servers(leader: &Server, world: &World) -> Self {
        let id = leader.id();
        let trouble = Self::faults_of_members(leader, world).next();
        let working = || working_members(leader, team(leader, world), world);
        let is_settled = |server: &Server| server.commit_index() == server.log().last_index();
        let members = NodeSet::from_iter(working().map(Server::id));

        trouble.unwrap_or(match members.len() {
            _ if world.under_load() => Self::Leads(id),
            _ if !working().all(is_settled) => Self::AwaitsWrite(id),
            1 => Self::LeadsAlone(id),
            count @ 3.. if count == world.servers().len() => Self::AllAgree(id, count),
            _ => Self::SomeAgree(id, Several(members)),
        })
    }

    /// The oldest request that gets nowhere decides whether the headline tells a search, or the writes without a result.
    fn of_clients(leader: NodeId, world: &World) -> Option<Self> {
        world.open_requests().find_map(|request| {
            if needs_retry(request, world) {
                return Self::of_missing_results(leader, world);
            }
            let searcher = Searcher::of(request, world)?;
            let finds_no_leader = Holdup::of(request, world) == Some(Holdup::NoLeader);
            finds_no_leader.then_some(Self::Unreached(leader, searcher, request))
        })
    }

    fn of_missing_results(leader: NodeId, world: &World) -> Option<Self> {
        let numbers = world
            .open_requests()
            .filter(|&request| needs_retry(request, world));
        let records = Vec::from_iter(numbers.filter_map(|request| world.operation(request)));
        let oldest = *records.first()?;
        if records.len() > 1 {
            return Some(Self::NoResults(leader, records.len(), oldest.number));
        }

        let situation = match MissingResult::of(oldest, world)? {
            MissingResult::NoReply => Self::Unanswered,
            MissingResult::ReplyWithoutResult | MissingResult::ServerCrashed => {
                Self::OutcomeUnknown
            }
            MissingResult::Awaited | MissingResult::GivenUp => return None,
        };
        let client = Capital(TheClient::of(oldest.number, world));
        Some(situation(
            leader,
            client,
            WriteName::of(&oldest.operation),
            oldest.number,
        ))
    }

    /// The members whose links with the leader lose at least every other message, in one direction or in both, and
    /// that have no graver fault.
    fn of_lossy_links(leader: &Server, world: &World) -> Option<Self> {
        let id = leader.id();
        let is_lossy = |from, to| 2 * world.link(from, to).loss.numerator() >= Probability::ONE;
        let others = world
            .configuration_of(leader)
            .members()
            .difference(id.into());
        let struck = others
            .iter()
            .filter(|&other| is_lossy(id, other) || is_lossy(other, id));
        let has_other_fault = |&other: &NodeId| {
            FAULTS
                .iter()
                .any(|&(kind, _)| struck_members(kind, leader, world).contains(other))
        };
        let struck = NodeSet::from_iter(struck.filter(|other| !has_other_fault(other)));
        (!struck.is_empty()).then_some(Self::Lossy(id, Several(struck)))
    }

    /// Each fault of members, with all members that it strikes. The gravest comes first.
    fn faults_of_members(leader: &Server, world: &World) -> impl Iterator<Item = Self> {
        let faults = FAULTS.into_iter().filter_map(|(kind, situation)| {
            let struck = struck_members(kind, leader, world);
            (!struck.is_empty()).then(|| situation(leader.id(), Several(struck)))
        });
        faults.chain(std::iter::once_with(|| Self::of_lossy_links(leader, world)).flatten())
    }

    /// The members whose fault it names, if it names one.
    pub(super) const fn struck(&self) -> Option<NodeSet> {
        match *self {
            Self::Down(_, servers)
            | Self::Paused(_, servers)
            | Self::CutOff(_, servers)
            | Self::Deaf(_, servers)
            | Self::Mute(_, servers)
            | Self::Hung(_, servers)
            | Self::Lossy(_, servers) => Some(servers.0),
            _ => None,
        }
    }

    /// The gravest fault of other members than those that it names.
    pub(super) fn next_fault(&self, world: &World) -> Option<Self> {
        let named = match *self {
            Self::OldLeaders(_, servers) => servers.0,
            _ => self.struck()?,
        };
        let spares_named = |struck: NodeSet| struck.intersection(named).is_empty();

        let mut faults = Self::faults_of_members(world.server(self.leader()?)?, world);
        faults.find(|fault| fault.struck().is_some_and(spares_named))
    }

    /// The words for a fault of members after a graver one, whose sentences have named the leader.
    pub(super) fn say_as_second(&self, lang: Lang) -> Option<String> {
        Some(match *self {
            Self::Down(_, servers) => {
                say!(lang, "{servers} is down." | "{servers} are down." for servers, servers)
            }
            Self::Paused(_, servers) => {
                say!(lang, "{servers} is paused." | "{servers} are paused." for servers, servers)
            }
            Self::CutOff(leader, servers) => {
                say!(lang, "{servers} is cut off from {leader}." | "{servers} are cut off from {leader}." for servers, servers, leader)
            }
            Self::Deaf(leader, servers) => {
                say!(lang, "{servers} does not hear {leader}." | "{servers} do not hear {leader}." for servers, servers, leader)
            }
            Self::Mute(leader, servers) => {
                say!(lang, "{servers} cannot answer {leader}." | "{servers} cannot answer {leader}." for servers, servers, leader)
            }
            Self::Hung(_, servers) => {
                say!(lang, "The disk of {servers} hangs." | "The disks of {servers} hang." for servers, servers)
            }
            Self::Lossy(_, servers) => {
                say!(lang, "The link with {servers} loses many messages." | "The links with {servers} lose many messages." for servers, servers)
            }
            _ => return None,
        })
    }

    fn of_no_winner(no_winner: NoWinnerCause, world: &World) -> Self {
        if !world.servers().iter().any(Server::is_up) {
            return Self::AllDown;
        }

        match no_winner {
            NoWinnerCause::TooFewUp { up, .. } if up.nodes().is_empty() => Self::NoVoterRuns,
            NoWinnerCause::TooFewUp { up, removed } => {
                Self::TooFewRun(RunningShare(up, removed), up.nodes().len())
            }
            NoWinnerCause::DisksHang(_) => Self::DisksHang,
            NoWinnerCause::OutOfReach(..) => Self::OutOfReach,
            NoWinnerCause::TooSlow(_) => Self::TooSlow,
            NoWinnerCause::Outdated { .. } => Self::Outdated,
        }
    }
}

/// The members that this fault keeps from their leader. A link that loses every message counts as cut.
fn struck_members(kind: PresentFault, leader: &Server, world: &World) -> NodeSet {
    let fault = |member| match PresentFault::of(member, leader.id(), world)? {
        PresentFault::LossyLink(loss, direction) if loss.numerator() == Probability::ONE => {
            Some(PresentFault::CutOff(direction))
        }
        other => Some(other),
    };

    let members = world.configuration_of(leader).members().iter();
    members
        .filter(|&member| fault(member) == Some(kind))
        .collect()
}

/// `true` if only heartbeats remain, or the operations of a load.
fn is_at_rest(leader: &Server, team: NodeSet, world: &World) -> bool {
    let term = leader.hard_state().current_term;
    let mut members = working_members(leader, team, world);
    if world.under_load() {
        return members.all(|server| server.hard_state().current_term == term);
    }

    let (last_term, last_index) = log_end(leader);
    let has_nothing_to_learn = |server: &Server| {
        server.hard_state().current_term == term
            && server.commit_index() == leader.commit_index()
            && server.log().covers(last_index, last_term)
    };
    // A leader commits an entry of an earlier term only together with one of its own.
    let may_commit = leader.commit_index() < last_index && last_term == term;

    members.all(has_nothing_to_learn)
        && !may_commit
        && !world.expects_reply_except(|request| Holdup::of(request, world).is_some())
}

fn working_members<'w>(
    leader: &Server,
    team: NodeSet,
    world: &'w World,
) -> impl Iterator<Item = &'w Server> + use<'w> {
    let members = team.intersection(world.configuration_of(leader).members());
    members.iter().filter_map(|id| world.server(id))
}

/// `true` for a write that gets no result until somebody presses *Retry*.
pub(crate) fn needs_retry(request: u64, world: &World) -> bool {
    let is_placeless = TheClient::of(request, world).0.is_none();
    world.is_unanswered(request)
        || is_placeless && world.request_state(request) == Some(RequestState::Unknown)
}
