//! What a server did in an event, and how much that matters. The lanes of *Messages*, the turning points, the line under
//! the logs and the question for a click only word this.
//!
//! The core reports Raft's rules, but a changed rule may act without a report. So the reply and the state have the last word.

use flotilla_explain::answer::WhyQuestion;
use flotilla_explain::wording::Say;
use flotilla_raft::{AppendResult, Body, HardState, LogIndex, NodeId, Rule, VoteRefusal};
use flotilla_simulator::sim::{Happening, MessageHead, MessageSummary, Server, World};
use flotilla_text::i18n::{Lang, catalogue, say};

// Of two verbs in one event, the later one in this list tells more.
catalogue! {
    /// A label on the lane of a server, which is its subject. Keep it short.
    pub enum DeedVerb {
        AdoptsTerm: "adopts the term";
        Applies: "applies";
        TakesSnapshot: "takes a snapshot";
        Learns: "learns of a commit";
        Follows: "follows";
        IsNotLeader: "is not the leader";
        ConfirmsRead: "confirms the read";
        UsesLease: "uses its lease";
        Appends: "appends";
        Stores: "stores";
        StepsDown: "steps down";
        InstallsSnapshot: "installs the snapshot";
        TimesOut: "times out";
        StartsElection: "starts an election";
        Votes: "votes" as "verb";
        WouldVote: "would vote";
        Refuses: "refuses";
        HasVoted: "refuses: has voted";
        HasNewerLog: "refuses: own log is ahead";
        HasLeader: "refuses: has a leader";
        Rejects: "rejects";
        RejectsTerm: "rejects: old term";
        RejectsGap: "rejects: log too short";
        RejectsConflict: "rejects: logs differ";
        MayNotCommit: "may not commit yet";
        Commits: "commits";
        Wins: "wins";
        ForgetsVote: "forgets its vote";
        LowersCommit: "lowers commitIndex";
        Deletes: "deletes entries";
        Overwrites: "overwrites";
        Pauses: "pauses";
        Resumes: "resumes";
        Starts: "starts";
        Restarts: "restarts";
        Crashes: "crashes";
        LosesDisk: "loses its disk";
    }
}

/// An event at which a playing run stands still for its reader. The weightiest comes last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum TurningPoint {
    RefusedVote,
    Mismatch,
    Win,
    StepDown,
    /// Also a deletion without new entries.
    Overwrite,
    /// The safety checks find this one. It is no deed.
    Violation,
}

/// The variables that a server can change without a trace in the event.
#[derive(Clone, Copy, Debug)]
pub struct PriorState(HardState, LogIndex);

impl PriorState {
    /// `None` while the server is down.
    pub fn of(server: &Server) -> Option<Self> {
        server
            .is_up()
            .then(|| Self(server.hard_state(), server.commit_index()))
    }
}

#[derive(Clone, Debug)]
pub struct Deed {
    pub server: NodeId,
    /// `None` for bookkeeping, such as counting a vote. Its message is worth an arrow, but the deed gets no label.
    pub verb: Option<DeedVerb>,
    pub turning_point: Option<TurningPoint>,
    /// `None` if only the state or the reply shows the deed.
    pub report: Option<Happening>,
}

impl Deed {
    /// The deeds of a server in the world's last event. A heartbeat that only resets the timer has none.
    pub fn all(server: &Server, prior: Option<PriorState>, world: &World) -> Vec<Self> {
        let deed = |verb: Option<DeedVerb>, report| Self {
            server: server.id(),
            verb,
            turning_point: verb.and_then(|verb| turning_point(verb, server, world)),
            report,
        };

        let mut deeds = Vec::new();
        for happening in world.happenings() {
            let (id, verb) = match *happening {
                // This report would speak of overwriting.
                Happening::Rule(_, Rule::TruncateConflict { .. }) if world.has_only_deleted() => {
                    continue;
                }
                Happening::Rule(id, ref rule) => (id, of_rule(rule, server, world)),
                _ if let Some((id, verb)) = of_happening(happening, world) => (id, Some(verb)),
                _ => continue,
            };
            if id == server.id() {
                deeds.push(deed(verb, Some(happening.clone())));
            }
        }

        // A recording may show the parts of one deed in several events.
        if let Some(prior) = prior
            && server.is_up()
            && !world.is_trace()
        {
            let verbs = unreported(&deeds, prior, server, world);
            deeds.extend(verbs.map(|verb| deed(Some(verb), None)));
        }
        deeds
    }

    /// The deed that tells most about an event.
    pub fn main(deeds: &[Self]) -> Option<&Self> {
        deeds
            .iter()
            .max_by_key(|deed| (deed.verb.map(|verb| verb as u8), deed.question().is_some()))
    }

    /// `None` if the deed's sentence is the whole answer.
    pub(crate) fn question(&self) -> Option<WhyQuestion> {
        let Some(Happening::Rule(server, rule)) = self.report else {
            return None;
        };
        Some(match rule {
            Rule::StartElection { .. } | Rule::StartPreVote { .. } => WhyQuestion::Election(server),
            Rule::GrantVote { to, .. } => WhyQuestion::Vote(server, to),
            Rule::RefuseVote { to, .. } | Rule::RefusePreVote { to, .. } => {
                WhyQuestion::Refusal(server, to)
            }
            Rule::BecomeLeader { term } => WhyQuestion::Win(server, term),
            Rule::StepDown { .. } => WhyQuestion::StepDown(server),
            Rule::LeaderAppend { .. } => WhyQuestion::Append(server),
            Rule::AppendEntries { .. } => WhyQuestion::Store(server),
            Rule::LogMismatch { .. } if self.verb.is_some() => WhyQuestion::Rejection(server),
            Rule::BackUp { of, .. } => WhyQuestion::BackUp(server, of),
            Rule::TruncateConflict { .. } => WhyQuestion::Overwrite(server),
            Rule::LeaderCommit { new, .. } => WhyQuestion::Commit(server, new),
            Rule::CommitOnlyOwnTerm { index, .. } => WhyQuestion::OwnTerm(server, index),
            Rule::FollowerCommit { .. } => WhyQuestion::Learn(server),
            Rule::InstallSnapshot { .. } => WhyQuestion::Snapshot(server),
            _ => return None,
        })
    }

    /// A whole sentence.
    pub fn say(&self, lang: Lang) -> String {
        match &self.report {
            Some(report) => report.say(lang),
            None => say!(
                lang,
                /// `verb` is a label of a lane, such as "forgets its vote".
                "{server} {verb}, because a rule is changed.",
                server = self.server,
                verb = self.verb.map_or("", |verb| verb.get(lang))
            ),
        }
    }
}

fn of_happening(happening: &Happening, world: &World) -> Option<(NodeId, DeedVerb)> {
    Some(match *happening {
        Happening::Applied { node, .. } => (node, DeedVerb::Applies),
        Happening::Crashed(id) => (id, DeedVerb::Crashes),
        Happening::Restarted(id) => (id, DeedVerb::Restarts),
        Happening::Added(id) => (id, DeedVerb::Starts),
        Happening::Paused(id) => (id, DeedVerb::Pauses),
        Happening::Resumed(id) => (id, DeedVerb::Resumes),
        Happening::Wiped(id) => (id, DeedVerb::LosesDisk),
        // A recording has the reply, but not its reason.
        Happening::Sent(head) if world.is_trace() => match head.says {
            MessageSummary::RequestVoteReply { granted: false } => (head.from, DeedVerb::Refuses),
            MessageSummary::AppendEntriesReply(result) if is_rejection(result) => {
                (head.from, DeedVerb::Rejects)
            }
            _ => return None,
        },
        _ => return None,
    })
}

fn of_rule(rule: &Rule, server: &Server, world: &World) -> Option<DeedVerb> {
    use DeedVerb::*;
    let event = world.happenings();
    let stores =
        |happening: &Happening| matches!(happening, Happening::Rule(_, Rule::AppendEntries { .. }));

    Some(match rule {
        Rule::StartElection { .. } | Rule::StartPreVote { .. }
            if event.contains(&Happening::ElectionTimeout(server.id())) =>
        {
            TimesOut
        }
        Rule::StartElection { .. } => StartsElection,
        Rule::GrantVote { .. } => Votes,
        Rule::GrantPreVote { .. } => WouldVote,
        Rule::RefuseVote { why, .. } | Rule::RefusePreVote { why, .. } => match why {
            VoteRefusal::AlreadyVoted { .. } => HasVoted,
            VoteRefusal::LogNotUpToDate { .. } => HasNewerLog,
            VoteRefusal::LiveLeader { .. } => HasLeader,
            VoteRefusal::StaleTerm { .. } | VoteRefusal::Promised { .. } | VoteRefusal::NoVote => {
                Refuses
            }
        },
        Rule::BecomeLeader { .. } => Wins,
        Rule::StepDown { .. } => StepsDown,
        Rule::HigherTerm { .. } => AdoptsTerm,
        Rule::YieldToLeader { .. } => Follows,

        Rule::LeaderAppend { .. } => Appends,
        Rule::AppendEntries { .. } => Stores,
        Rule::TruncateConflict { .. } if event.iter().any(stores) => Overwrites,
        Rule::TruncateConflict { .. } => Deletes,
        Rule::RefuseStaleTerm { .. } => RejectsTerm,
        Rule::LogMismatch { .. } if !reply(server, world).is_none_or(is_rejection) => return None,
        Rule::LogMismatch { found: None, .. } => RejectsGap,
        Rule::LogMismatch { .. } => RejectsConflict,
        Rule::LeaderCommit { .. } => Commits,
        Rule::CommitOnlyOwnTerm { .. } => MayNotCommit,
        Rule::FollowerCommit { .. } => Learns,

        Rule::ReadConfirmed { .. } => ConfirmsRead,
        Rule::LeaseRead { .. } => UsesLease,
        Rule::NotLeader { .. } => IsNotLeader,
        Rule::TakeSnapshot { .. } => TakesSnapshot,
        Rule::InstallSnapshot { .. } | Rule::KeepLog { .. } => InstallsSnapshot,
        _ => return None,
    })
}

/// The changes that none of the `reported` deeds accounts for.
fn unreported(
    reported: &[Deed],
    PriorState(old, commit): PriorState,
    server: &Server,
    world: &World,
) -> impl Iterator<Item = DeedVerb> + use<> {
    use DeedVerb::*;
    let lacks = |verbs: &[DeedVerb]| {
        reported
            .iter()
            .filter_map(|deed| deed.verb)
            .all(|verb| !verbs.contains(&verb))
    };
    let new = server.hard_state();
    let keeps_term = new.current_term == old.current_term;
    let rejects = reply(server, world).is_some_and(is_rejection);

    let changes = [
        (
            ForgetsVote,
            keeps_term && old.voted_for.is_some() && new.voted_for.is_none(),
        ),
        (
            Rejects,
            rejects && lacks(&[RejectsTerm, RejectsGap, RejectsConflict]),
        ),
        (
            Deletes,
            world.has_only_deleted() && lacks(&[InstallsSnapshot]),
        ),
        (LowersCommit, server.commit_index() < commit),
    ];
    changes
        .into_iter()
        .filter_map(|(verb, is_done)| is_done.then_some(verb))
}

fn turning_point(verb: DeedVerb, server: &Server, world: &World) -> Option<TurningPoint> {
    let says = received(world).map(|head| (head.term, head.says));
    let log = server.log();
    Some(match (verb, says) {
        (DeedVerb::HasNewerLog, Some((_, MessageSummary::RequestVote { .. }))) => {
            TurningPoint::RefusedVote
        }
        // The leader is still replicating all that the follower lacks. That happens whenever one message overtakes another.
        (DeedVerb::RejectsGap, Some((term, MessageSummary::AppendEntries { commit, .. })))
            if log.last_term() == term && commit <= log.last_index() =>
        {
            return None;
        }
        (DeedVerb::RejectsGap | DeedVerb::RejectsConflict, _) => TurningPoint::Mismatch,
        (DeedVerb::Wins, _) => TurningPoint::Win,
        (DeedVerb::StepsDown, _) => TurningPoint::StepDown,
        (DeedVerb::Overwrites | DeedVerb::Deletes, _) => TurningPoint::Overwrite,
        _ => return None,
    })
}

fn received(world: &World) -> Option<&MessageHead> {
    match world.happenings().first()? {
        Happening::Delivered(head) => Some(head),
        _ => None,
    }
}

/// The reply to the AppendEntries that has just arrived. It may still wait for the disk, behind earlier ones.
fn reply(server: &Server, world: &World) -> Option<AppendResult> {
    received(world).filter(|head| matches!(head.says, MessageSummary::AppendEntries { .. }))?;

    let sent = world
        .happenings()
        .iter()
        .filter_map(|happening| match *happening {
            Happening::Sent(MessageHead {
                says: MessageSummary::AppendEntriesReply(result),
                ..
            }) => Some(result),
            _ => None,
        });
    let held = server
        .node()?
        .held()
        .filter_map(|message| match message.body {
            Body::AppendEntriesReply { result, .. } => Some(result),
            _ => None,
        });
    sent.chain(held).last()
}

const fn is_rejection(result: AppendResult) -> bool {
    !matches!(result, AppendResult::Matched { .. })
}
