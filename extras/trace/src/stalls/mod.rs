//! Explains a failed test by what had stopped moving at its end. Testers cut servers off on
//! purpose, so a stall is no violation, and its causes are only suspects. Without the result of a
//! test, only a stall of the whole cluster counts (`standstill`).

mod ending;
mod progress;
mod standstill;
mod texts;

pub(crate) use ending::LogEnding;
use flotilla_raft::{LogIndex, NodeId, NodeSet, ObservedRole, Span, Term, Time};
use flotilla_simulator::check::Suspects;
pub(crate) use progress::LastPrinted;
use progress::{ClusterProgress, NodeProgress, TermVotes, TracePosition};
use texts::StallText::{self, *};
pub use texts::UsualCauses;

use super::{SourceLine, Trace};

/// A shorter wait is normal work.
const PATIENCE: Span = Span::from_millis(500);
/// Candidates that begin within this time cannot hear each other first.
const TOGETHER: Span = Span::from_millis(50);
/// A cluster without an election for this long has stopped having them.
const QUIET: Span = Span::from_millis(3_000);
/// Testers wait about this long for an agreement.
const LAST_WAIT: Span = Span::from_millis(10_000);
/// A correct cluster rarely needs this many elections for one leader.
const MANY_ELECTIONS: usize = 4;

/// Something that had stopped moving at the end of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stall {
    /// The first one says what has stopped.
    texts: Vec<StallText>,
    /// The servers whose roles and terms the last sentences give.
    servers: Vec<(NodeId, ObservedRole, Term)>,
    pub causes: UsualCauses,
    /// The event and the line at which it last moved; the event 0 is the start.
    pub event: u64,
    pub line: SourceLine,
    /// The server that is stuck, if it is one.
    pub node: Option<NodeId>,
    pub suspects: Suspects,
    /// The time from when it could have moved to the end of the run.
    pub wait: Span,
    /// `true` if a lost line may show that it has moved.
    is_in_doubt: bool,
    /// `true` if no test has failed.
    pub(super) is_warning: bool,
}

impl Stall {
    /// `false` for the description of an end that no stall explains.
    pub const fn is_stall(&self) -> bool {
        !matches!(self.causes, UsualCauses::Crash | UsualCauses::OutsideTrace)
    }
}

/// Returns nothing if the test has passed.
pub(super) fn find(trace: &Trace, is_violated: bool) -> Vec<Stall> {
    let origin = &trace.origin;
    let is_excused = match &origin.failure {
        Some(failure) => failure.is_race(),
        None => origin.has_passed,
    };
    if trace.is_recording() || is_excused {
        return Vec::new();
    }

    // A simulated clock has nothing to do with the runner's.
    let fails_at = origin.fails_after.map(|after| Time::ZERO + after);
    let fails_at = fails_at.filter(|&at| at + PATIENCE >= trace.end());
    let finder = StallFinder {
        trace,
        progress: ClusterProgress::of(&trace.recording),
        end: fails_at.unwrap_or_default().max(trace.end()),
    };

    if origin.failure.is_none() {
        return Vec::from_iter(finder.standstill());
    }

    // After an abrupt end, nobody knows whether the cluster would have moved on.
    let mut stalls = if origin.has_crashed {
        Vec::new()
    } else {
        finder.all()
    };

    // A cluster that is stuck prints nothing, so the wait may be much longer than its lines show.
    let may_be_longer = fails_at.is_none() && !is_violated;
    if !may_be_longer || stalls.iter().any(|stall| stall.wait >= PATIENCE) {
        stalls.retain(|stall| stall.wait >= PATIENCE);
    }
    if stalls.is_empty() && !is_violated {
        stalls.push(finder.moving());
    }
    stalls
}

/// Rounds a short wait to tenths of a second, and a long one to seconds. The runner's clock starts before the first
/// line, so a wait is not exact.
fn rounded(wait: Span) -> Span {
    let step = Span::from_millis(if wait < QUIET { 100 } else { 1_000 }).0;
    Span(wait.0.saturating_add(step / 2) / step * step)
}

fn holds_for_most(elections: &[&TermVotes], test: impl Fn(&TermVotes) -> bool) -> bool {
    2 * elections.iter().filter(|election| test(election)).count() > elections.len()
}

struct StallFinder<'t> {
    trace: &'t Trace,
    progress: ClusterProgress<'t>,
    end: Time,
}

impl StallFinder<'_> {
    fn all(&self) -> Vec<Stall> {
        let mut stalls = Vec::from_iter(self.changing_leaders());
        let Some(leader) = self.progress.leader.map(|id| &self.progress.nodes[&id]) else {
            if self.trace.last_printed.role.is_some() {
                stalls.insert(0, self.no_leader(self.progress.leader_changed));
            }
            return stalls;
        };
        let followers = self.printing().filter(|node| node.id != leader.id);
        let mut stuck = Vec::from_iter(followers.filter_map(|node| self.follower(node, leader)));
        stuck.extend(self.uncommitted(leader));
        stuck.sort_by_key(|stall| stall.causes as u8);
        stalls.extend(stuck);
        stalls.extend(self.printing().filter_map(|node| self.unapplied(node)));
        stalls
    }

    /// `moved` is its last change, and `due` is the time from which it could have moved again. `stuck` has the server,
    /// the one that it is compared with, and the entry it waits for. `say` gets a long wait, and the line of `moved`.
    fn stall(
        &self,
        causes: UsualCauses,
        (moved, due): (TracePosition, Time),
        stuck: Option<(NodeId, NodeId, Option<LogIndex>)>,
        say: &dyn Fn(Option<Span>, u32) -> Vec<StallText>,
    ) -> Stall {
        let node = stuck.map(|(node, ..)| node);
        let mut firsts = self.trace.first_lines.iter();
        let line = match firsts.find(|(id, _)| Some(*id) == node) {
            Some(&(_, first)) if moved.event == 0 => first,
            _ => self.trace.line_of(moved.event),
        };

        let wait = self.end.since(due.max(moved.at));
        Stall {
            texts: say((wait >= PATIENCE).then_some(rounded(wait)), line.line),
            servers: Vec::new(),
            causes,
            event: moved.event,
            line,
            node,
            suspects: Suspects {
                servers: stuck
                    .iter()
                    .flat_map(|&(node, other, _)| [node, other])
                    .collect(),
                index: stuck.and_then(|(.., index)| index),
            },
            wait,
            is_warning: self.trace.origin.failure.is_none(),
            is_in_doubt: self
                .trace
                .unheard
                .last()
                .is_some_and(|unheard| !unheard.is_empty()),
        }
    }

    /// The program's own number for an index.
    const fn own(&self, index: LogIndex) -> i64 {
        index.0 as i64 - self.trace.counts_from_zero as i64
    }

    /// The running servers. One without lines of its own may be anywhere.
    fn printing(&self) -> impl Iterator<Item = &NodeProgress<'_>> {
        let printing = self.trace.printing;
        self.progress
            .running()
            .filter(move |node| printing.contains(node.id))
    }

    /// Marks the followers that should have campaigned, or else the candidates.
    fn no_leader(&self, since: TracePosition) -> Stall {
        let elections = self.progress.elections.values();
        let elections: Vec<_> = elections
            .filter(|election| election.starts.values().any(|&start| start >= since.at))
            .collect();
        let causes = self.why_no_leader(&elections);

        let say = |wait: Option<Span>, line| {
            let mut texts = vec![wait.map_or(NoLeaderAtEnd, NoLeader), Began(line)];
            if elections.len() > 1 {
                texts.push(FailedTerms(elections.len()));
            }
            texts
        };
        let mut stall = self.stall(causes, (since, Time::ZERO), None, &say);
        if self.trace.last_printed.term.is_some() {
            stall.servers = self.printing().map(NodeProgress::standing).collect();
        }
        let in_pre_vote = self.in_pre_vote();
        if !in_pre_vote.is_empty() {
            stall.texts.push(InPreVote(in_pre_vote));
        }

        let mut candidates = NodeSet::EMPTY;
        let mut idle = NodeSet::EMPTY;
        for (id, role, _) in self.printing().map(NodeProgress::standing) {
            if role == ObservedRole::Candidate || in_pre_vote.contains(id) {
                candidates.insert(id);
            } else if role == ObservedRole::Follower
                && !self
                    .progress
                    .elections
                    .values()
                    .any(|election| election.starts.contains_key(&id))
            {
                idle.insert(id);
            }
        }

        stall.suspects.servers = candidates;
        if !idle.is_empty()
            && matches!(causes, UsualCauses::NoElections | UsualCauses::VotesRefused)
        {
            stall.suspects.servers = idle;
            stall.texts.push(Idle(idle));
        }
        stall
    }

    /// The servers that are in a PreVote round, or have begun several without a new term.
    fn in_pre_vote(&self) -> NodeSet {
        let is_stuck = |node: &&NodeProgress<'_>| {
            let campaigns = node.campaigns_since(self.progress.leader_changed).iter();
            let rounds = campaigns.filter(|(_, term)| *term == node.term()).count();
            node.state.role == ObservedRole::PreCandidate || rounds >= MANY_ELECTIONS
        };
        self.printing()
            .filter(is_stuck)
            .map(|node| node.id)
            .collect()
    }

    fn why_no_leader(&self, elections: &[&TermVotes]) -> UsualCauses {
        let starts = elections
            .iter()
            .flat_map(|election| election.starts.values());
        let last_start = starts.copied().max();

        if holds_for_most(elections, |election| self.is_won(election)) {
            UsualCauses::VotesUncounted
        } else if last_start.is_none_or(|at| self.end.since(at) > QUIET)
            && self.in_pre_vote().is_empty()
        {
            UsualCauses::NoElections
        } else if holds_for_most(elections, |election| self.is_split(election)) {
            UsualCauses::SplitVotes
        } else if self.progress.nodes.len() == 1
            || self
                .progress
                .running()
                .any(|node| self.has_quorum_near(node.term()))
        {
            UsualCauses::VotesRefused
        } else {
            UsualCauses::TermsApart
        }
    }

    /// `true` if the nodes are a quorum in the configuration of any running server. The log of a single server may not
    /// mention the others, so one node is none.
    fn is_quorum(&self, nodes: NodeSet) -> bool {
        nodes.len() > 1
            && self
                .progress
                .running()
                .any(|node| node.state.configuration.is_quorum(nodes))
    }

    fn is_won(&self, election: &TermVotes) -> bool {
        election
            .voters
            .values()
            .any(|&voters| self.is_quorum(voters))
    }

    /// `true` if a quorum of servers became candidates at nearly the same time.
    fn is_split(&self, election: &TermVotes) -> bool {
        let times = election.starts.values();
        let (Some(first), Some(last)) = (times.clone().min(), times.max()) else {
            return false;
        };
        let candidates = election.starts.keys().copied().collect();
        self.is_quorum(candidates) && last.since(*first) <= TOGETHER
    }

    /// `true` if a quorum of running servers is at most one term away from `term`.
    fn has_quorum_near(&self, term: Term) -> bool {
        let near = self
            .progress
            .running()
            .filter(|node| node.term().0.abs_diff(term.0) <= 1);
        self.is_quorum(near.map(|node| node.id).collect())
    }

    fn changing_leaders(&self) -> Option<Stall> {
        self.trace.last_printed.commit?;
        let committed = self.progress.last_commit();
        let is_late = |position: &&TracePosition| {
            **position > committed && self.end.since(position.at) <= LAST_WAIT
        };
        let victories: Vec<_> = self.progress.victories.iter().filter(is_late).collect();
        let [first, _, _, .., last] = victories[..] else {
            return None;
        };

        let say = |wait: Option<Span>, line| {
            vec![
                wait.map_or(NoCommitAtEnd, NoCommit),
                Began(line),
                Elected(victories.len()),
            ]
        };
        let stall = self.stall(
            UsualCauses::LeadersDeposed,
            (*first, Time::ZERO),
            None,
            &say,
        );

        let has_uncommitted = self
            .progress
            .running()
            .any(|node| node.log.len() > self.progress.commits.len());
        (has_uncommitted && self.end.since(last.at) <= QUIET).then_some(stall)
    }

    /// The follower's longest stall.
    fn follower(&self, node: &NodeProgress<'_>, leader: &NodeProgress<'_>) -> Option<Stall> {
        let stalls = [self.uninformed(node, leader), self.behind(node, leader)];
        let stalls = stalls.into_iter().flatten();
        let longest = stalls.max_by_key(|stall| stall.wait);
        if self.trace.recording.sight.ends && longest.is_some() {
            return longest;
        }
        self.apart(node, leader)
    }

    /// The server lacks nothing, and is not in the leader's term.
    fn apart(&self, node: &NodeProgress<'_>, leader: &NodeProgress<'_>) -> Option<Stall> {
        let say = |wait: Option<Span>, line| {
            let headline = wait.map_or(ApartAtEnd(node.id), |wait| Apart(node.id, wait));
            vec![headline, Began(line), Leads(leader.id, leader.term())]
        };
        let times = (node.role_changed, self.progress.leader_changed.at);
        let stuck = Some((node.id, leader.id, None));
        let mut stall = self.stall(UsualCauses::LeaderUnheard, times, stuck, &say);
        stall.servers.push(node.standing());
        (node.term() != leader.term()).then_some(stall)
    }

    fn behind(&self, node: &NodeProgress<'_>, leader: &NodeProgress<'_>) -> Option<Stall> {
        let shared = node.shared_with(leader);
        let &(term, stored) = leader.log.get(shared.0 as usize)?;
        let is_moving = self.end.since(node.log_changed.at) < PATIENCE;
        let is_slow = is_moving && self.end.since(stored.at) >= QUIET;
        let conflict = node.log.get(shared.0 as usize).map(|entry| entry.0);
        let (causes, moved) = match conflict {
            _ if is_slow => (UsualCauses::SlowRepair, stored),
            _ if node.term() != leader.term() => (UsualCauses::LeaderUnheard, node.log_changed),
            Some(_) => (UsualCauses::ConflictStays, node.log_changed),
            None => (UsualCauses::EntriesUnsent, node.log_changed),
        };

        let next = self.own(shared.next());
        let say = |wait: Option<Span>, line| {
            let headline =
                wait.map_or(LacksAtEnd(node.id, next), |wait| Lacks(node.id, next, wait));
            let log = match conflict {
                _ if is_slow => Slow(next - 1, line),
                Some(follower_term) => Conflict(follower_term, term, line),
                None => LogStays(next - 1, line),
            };
            let mut texts = vec![headline, log, LeaderHas(leader.id, self.own(leader.last()))];
            let terms = OtherTerm(node.id, node.term(), leader.term());
            texts.extend((causes == UsualCauses::LeaderUnheard).then_some(terms));
            texts
        };
        let stuck = Some((node.id, leader.id, Some(shared.next())));
        Some(self.stall(causes, (moved, stored.at), stuck, &say))
    }

    /// `reason` says why the node could commit more.
    fn commit_stall(
        &self,
        causes: UsualCauses,
        [node, leader]: [&NodeProgress<'_>; 2],
        due: Time,
        reason: StallText,
    ) -> Stall {
        let next = node.state.commit.next();
        let index = self.own(next);
        let say = |wait: Option<Span>, line| {
            let at_end = UncommittedAtEnd(node.id, index);
            let headline = wait.map_or(at_end, |wait| Uncommitted(node.id, index, wait));
            vec![headline, CommitStays(index - 1, line), reason.clone()]
        };
        let stuck = Some((node.id, leader.id, Some(next)));
        self.stall(causes, (node.commit_changed, due), stuck, &say)
    }

    fn uncommitted(&self, leader: &NodeProgress<'_>) -> Option<Stall> {
        self.trace.last_printed.commit?;
        let nodes = &self.progress.nodes;
        let commit = leader.state.commit;
        let configuration = leader.state.configuration;
        let shared = |id| {
            nodes
                .get(&id)
                .map_or(LogIndex::ZERO, |node| node.shared_with(leader))
        };
        let stored = configuration.quorum_index(shared).min(leader.last());
        if stored <= commit || !self.trace.recording.sight.logs {
            return None;
        }

        // A leader commits entries of earlier terms only with one of its own (§5.4.2).
        let unsettled = &leader.log[commit.0 as usize..stored.0 as usize];
        let first_of_term = unsettled
            .iter()
            .position(|(term, _)| *term == leader.term());
        let causes = match first_of_term {
            Some(_) => UsualCauses::CopiesUncounted,
            None => UsualCauses::OnlyOldEntries,
        };

        let place = commit.0 as usize + first_of_term.unwrap_or(0);
        let inverted_copy_time = |id| match nodes.get(&id) {
            // The quorum's value is its least, and the time wanted is its latest.
            Some(node) if shared(id).0 as usize > place => u64::MAX - node.log[place].1.at.0,
            _ => 0,
        };
        let due = Time(u64::MAX - configuration.quorum_value(inverted_copy_time));
        let due = due.max(self.progress.leader_changed.at);

        Some(self.commit_stall(causes, [leader; 2], due, MajorityHas(self.own(stored))))
    }

    fn uninformed(&self, node: &NodeProgress<'_>, leader: &NodeProgress<'_>) -> Option<Stall> {
        let committed = leader.state.commit;
        if node.state.commit >= committed.min(node.shared_with(leader)) {
            return None;
        }
        let place = node.state.commit.0 as usize;
        let due = self.progress.commits.get(place)?.at;
        let causes = if node.term() == leader.term() {
            UsualCauses::CommitUntold
        } else {
            UsualCauses::LeaderUnheard
        };
        let reason = LeaderCommitted(leader.id, self.own(committed));
        Some(self.commit_stall(
            causes,
            [node, leader],
            due.max(node.log[place].1.at),
            reason,
        ))
    }

    fn unapplied(&self, node: &NodeProgress<'_>) -> Option<Stall> {
        let next = node.state.applied.next();
        let index = self.own(next);
        let commit = self.own(node.state.commit);
        let say = |wait: Option<Span>, line| {
            let at_end = UnappliedAtEnd(node.id, index);
            let headline = wait.map_or(at_end, |wait| Unapplied(node.id, index, wait));
            vec![headline, AppliesNothing(line), CommitIndex(commit)]
        };
        let times = (node.applied_changed, node.commit_changed.at);
        let stuck = Some((node.id, node.id, Some(next)));
        (index <= commit).then(|| self.stall(UsualCauses::NotApplied, times, stuck, &say))
    }

    /// Describes an end that no stall explains.
    fn moving(&self) -> Stall {
        let last = TracePosition {
            event: self.trace.recording.events.len() as u64,
            at: self.trace.end(),
        };
        let (causes, calm) = if self.trace.origin.has_crashed {
            (UsualCauses::Crash, None)
        } else {
            (UsualCauses::OutsideTrace, Some(NothingWaits))
        };
        let say = |wait: Option<Span>, line| {
            let printed = self.trace.last_printed;
            let mut texts = Vec::new();
            if let Some(leader) = self.progress.leader.map(|id| &self.progress.nodes[&id]) {
                texts.push(Leads(leader.id, leader.term()));
                texts.extend(
                    printed
                        .commit
                        .map(|_| CommitIndex(self.own(leader.state.commit))),
                );
            } else {
                texts.push(printed.role.map_or(NoRoles, |_| NoLeaderAtEnd));
            }
            texts.extend(wait.map(|wait| Silence(wait, line)).or(calm.clone()));
            texts
        };
        self.stall(causes, (last, Time::ZERO), None, &say)
    }
}
