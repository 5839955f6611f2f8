//! Compares the recorded states with the messages, which tell the same facts. A field that was
//! matched wrongly would give confident false alarms, so it is switched off.

use std::collections::{HashMap, HashSet};

use flotilla_raft::{NodeId, ObservedRole, Term, Time};

use super::line::{
    CallSite, Event, LineContent, LogShape, RecordedRequest, RecordingLine, Reply, ServerEvent,
    Update,
};
use super::log_ends;
use super::state::{Fields, Numbering, SliceLayout};
use crate::SourceLine;

/// All that a run has on one RPC.
pub(super) struct RecordedRpc<'r> {
    pub(super) from: NodeId,
    pub(super) request: &'r RecordedRequest<'r>,
    pub(super) line: SourceLine,
    pub(super) sent: Time,
    pub(super) arrives: Option<Time>,
    pub(super) reply: Option<Reply>,
    /// The other numbers and flags of the reply, such as `XTerm 2, XIndex 5`.
    pub(super) hints: &'r str,
    pub(super) returns: Option<Time>,
}

impl RecordedRpc<'_> {
    pub(super) fn agrees(&self) -> Option<bool> {
        self.reply?.agrees
    }
}

pub(super) type Rpcs<'r> = HashMap<i64, RecordedRpc<'r>>;

pub(super) fn rpcs<'r>(lines: &'r [RecordingLine<'r>]) -> Rpcs<'r> {
    let mut rpcs = Rpcs::new();
    for line in lines {
        let Event::Server(from, event) = &line.event else {
            continue;
        };
        match event {
            ServerEvent::Call(id, request) => {
                let rpc = RecordedRpc {
                    from: *from,
                    request,
                    line: line.at,
                    sent: line.time,
                    arrives: None,
                    reply: None,
                    hints: "",
                    returns: None,
                };
                rpcs.insert(*id, rpc);
            }
            ServerEvent::Begin { id, .. } if let Some(rpc) = rpcs.get_mut(id) => {
                rpc.arrives = Some(line.time);
            }
            ServerEvent::End(id, reply, hints) if let Some(rpc) = rpcs.get_mut(id) => {
                let agrees = if rpc.request.body.is_vote() {
                    reply.granted.or(reply.agrees)
                } else {
                    reply.agrees
                };
                rpc.reply = Some(Reply { agrees, ..*reply });
                rpc.hints = hints;
            }
            ServerEvent::Reply { id, .. } if let Some(rpc) = rpcs.get_mut(id) => {
                rpc.returns = Some(line.time);
            }
            _ => {}
        }
    }
    rpcs
}

/// The fields that the rules may rely on.
#[derive(Clone, Copy, Default)]
pub(super) struct Trust {
    pub(super) term: bool,
    pub(super) vote: bool,
    pub(super) log: bool,
    pub(super) commit: bool,
    pub(super) matched: bool,
    /// `lastLogIndex` in `RequestVote`.
    pub(super) last_index: bool,
    /// `leaderCommit` in `AppendEntries`.
    pub(super) leader_commit: bool,
    /// `true` if every reply that grants a vote, or that acknowledges entries, can be recognised.
    pub(super) grants: bool,
    pub(super) successes: bool,
}

/// What the fields of one run mean.
pub(super) struct FieldMeanings<'r> {
    pub(super) numbering: Numbering,
    pub(super) trust: Trust,
    /// The meanings of the fields that exist, and disagree with the messages.
    pub(super) refuted: Vec<&'static str>,
    /// The meanings of the fields that often change without the lock.
    pub(super) unlocked: Vec<&'static str>,
    /// `true` if a snapshot may have emptied a log, and no field says at which index that log ends.
    pub(super) lacks_snapshot_index: bool,
    /// `true` if the log of a new server has an element, whose term is 0 and not -1.
    pub(super) has_placeholder_of_term_zero: bool,
    pub(super) leader: Option<&'r str>,
    candidate: Option<&'r str>,
    /// If no role is known to mean a candidate: each server with the terms in which it asks for votes.
    pub(super) candidacies: HashSet<(NodeId, Term)>,
    /// `true` if any server persists anything. The first parts of the lab do not.
    pub(super) persists: bool,
}

impl FieldMeanings<'_> {
    pub(super) fn role(&self, role: Option<&str>) -> ObservedRole {
        match role {
            Some(_) if role == self.leader => ObservedRole::Leader,
            Some(_) if role == self.candidate => ObservedRole::Candidate,
            _ => ObservedRole::Follower,
        }
    }

    pub(super) fn vote(&self, term: Term, vote: Option<i64>, servers: usize) -> Option<NodeId> {
        // Many programs leave the vote of a new server at Go's 0.
        let is_unset = (term, vote) == (Term(0), Some(0));
        if !self.trust.vote || is_unset {
            return None;
        }

        let vote = usize::try_from(vote?).ok()?;
        (vote < servers).then(|| NodeId::from_index(vote))
    }
}

#[derive(Clone, Copy, Default)]
struct Tally {
    all: usize,
    against: usize,
}

impl Tally {
    fn add(&mut self, agrees: bool) {
        self.all += 1;
        self.against += usize::from(!agrees);
    }

    /// `true` if at most one in `one_in` disagrees. A bug in the program makes a few messages disagree.
    const fn holds(self, one_in: usize) -> bool {
        self.against * one_in <= self.all
    }
}

/// The counts of the values that the role has in some situation.
#[derive(Default)]
struct RoleCounts<'r>(HashMap<&'r str, usize>);

impl<'r> RoleCounts<'r> {
    fn add(&mut self, role: Option<&'r str>) {
        if let Some(role) = role {
            *self.0.entry(role).or_default() += 1;
        }
    }

    fn usual(&self, except: [Option<&str>; 2]) -> Option<&'r str> {
        let roles = self
            .0
            .iter()
            .filter(|(role, _)| !except.contains(&Some(**role)));
        let usual = roles.max_by_key(|&(role, count)| (count, role));
        usual.map(|(role, _)| *role)
    }
}

/// The fit of a numbering to the log, before and after a snapshot.
struct NumberingTallies {
    numbering: Numbering,
    /// The last entries of the `AppendEntries`.
    requests: [Tally; 2],
    /// The indices that `Start` has returned.
    commands: [Tally; 2],
}

impl NumberingTallies {
    /// If `Start` confirms the slice and its indices, a request that disagrees is a bug, and no sign of a wrong field.
    fn holds(&self) -> bool {
        let mut phases = self.requests.iter().zip(&self.commands);
        phases.all(|(requests, commands)| {
            requests.holds(10) || commands.all > 0 && commands.holds(10)
        })
    }
}

#[derive(Default)]
struct CrossCheck<'r> {
    servers: HashMap<NodeId, Fields<'r>>,
    numberings: Vec<NumberingTallies>,
    terms_seen: HashSet<(NodeId, Term)>,
    votes_seen: HashSet<(NodeId, Term, i64)>,
    commit: Tally,
    matched: Tally,
    /// `true` if a server had no entries left although it had committed some.
    has_emptied_log: bool,
    /// `true` if a server has shortened its log only by a field, so that the slice keeps dead entries.
    has_dead_entries: bool,
    /// A change without the lock may be seen half done. That is too doubtful to blame a test that passes.
    has_failed: bool,
    /// The changes of logs and votes that can be relied on.
    locked_changes: Tally,
    locked_votes: Tally,
    /// The shapes of the logs of candidates, with the last index that they sent.
    candidates_logs: Vec<(LogShape, i64)>,
    leaders: RoleCounts<'r>,
    /// The roles in which `GetState` or `Start` has said that the server leads.
    reported_leaders: RoleCounts<'r>,
    candidates: RoleCounts<'r>,
}

impl<'r> CrossCheck<'r> {
    /// Within one term, a leader only appends, so it still has what it has sent.
    fn reply_arrives(&mut self, rpc: &RecordedRpc<'r>) {
        let request = rpc.request;
        let sender = self.servers.get(&rpc.from);
        let Some(sender) = sender.filter(|fields| fields.term == Some(request.term)) else {
            return;
        };

        let terms = sender.terms.as_deref().unwrap_or_default();
        match &request.body {
            LineContent::Vote(Some((_, last))) if terms.last() < Some(&request.term) => {
                self.candidates_logs.push((sender.shape, *last));
            }
            LineContent::Append {
                previous,
                entries,
                commit,
            } => {
                self.leaders.add(sender.role);
                if let Some((sent, own)) = commit.zip(sender.commit) {
                    self.commit.add(sent <= own);
                }

                let last_term = entries.last_term().unwrap_or(previous.1);
                for NumberingTallies {
                    numbering,
                    requests,
                    ..
                } in &mut self.numberings
                {
                    let last = numbering.index(previous.0) + entries.len() as u64;
                    let (base, skipped) = numbering.start(sender.shape);
                    let place = last
                        .checked_sub(base + 1)
                        .map(|offset| offset as usize + skipped);
                    let agrees = place.is_none_or(|place| terms.get(place) == Some(&last_term));
                    if last_term > Term(0) && numbering.is_index(previous.0) {
                        let is_compact = sender.shape.snapshot != numbering.empty.snapshot;
                        requests[usize::from(is_compact)].add(agrees);
                    }
                }
            }
            _ => {}
        }
    }

    fn take(&mut self, server: NodeId, event: &'r ServerEvent<'r>, rpcs: &Rpcs<'r>) {
        let fields = self.servers.entry(server).or_default();
        match event {
            ServerEvent::Start(_) => *fields = Fields::default(),
            ServerEvent::State(update) => self.take_state(server, update),
            ServerEvent::Call(_, request) if fields.term == Some(request.term) => {
                match request.body {
                    LineContent::Append { .. } | LineContent::Heartbeat => {
                        self.leaders.add(fields.role)
                    }
                    LineContent::Vote(_) => self.candidates.add(fields.role),
                    _ => {}
                }
            }
            ServerEvent::Report(_, true) => self.reported_leaders.add(fields.role),
            ServerEvent::Submit(index, ..) => {
                self.reported_leaders.add(fields.role);
                for NumberingTallies {
                    numbering,
                    commands,
                    ..
                } in &mut self.numberings
                {
                    let is_compact = fields.shape.snapshot != numbering.empty.snapshot;
                    commands[usize::from(is_compact)]
                        .add(numbering.last(fields.shape) as i64 == *index);
                }
            }
            ServerEvent::Reply { id, .. } if let Some(rpc) = rpcs.get(id) => {
                self.reply_arrives(rpc)
            }
            _ => {}
        }
    }

    fn take_state(&mut self, server: NodeId, update: &'r Update<'r>) {
        let fields = self.servers.entry(server).or_default();
        let had_state = fields.term.is_some();
        let had_entries = fields.shape.length > 0;
        let old_length = fields.shape.length;
        let is_shorter = update.log_end.is_some_and(|end| Some(end) < fields.log_end);
        fields.update(update);
        self.has_dead_entries |= is_shorter && fields.shape.length >= old_length;

        let is_reliable = if update.is_unlocked {
            self.has_failed
        } else {
            update.goroutine.is_some()
        };
        if had_state && update.log.is_some() {
            self.locked_changes.add(is_reliable);
        }
        if had_state && update.vote.is_some() {
            self.locked_votes.add(is_reliable);
        }

        let has_committed = fields.commit.map_or(had_entries, |commit| commit > 0);
        self.has_emptied_log |= has_committed && fields.terms == Some(Vec::new());
        // Without an index in its entries, a trimmed log says as little as an empty one.
        self.has_emptied_log |= fields.shape.length < old_length
            && fields.shape.last_index == 0
            && update
                .place
                .is_some_and(|place| place.to_code().function == "Snapshot");

        let term = fields.term.unwrap_or_default();
        self.terms_seen.insert((server, term));
        self.votes_seen
            .extend(fields.vote.map(|vote| (server, term, vote)));
        if had_state && update.term.is_some() && fields.vote == Some(server.index() as i64) {
            self.candidates.add(fields.role);
        }

        if update.matched.is_some() {
            let numbering = self.numberings[0].numbering;
            let most =
                fields.shape.length + fields.shape.snapshot.max(fields.shape.last_index).max(0);
            let limit = most - numbering.shift - numbering.empty.length;
            self.matched
                .add(fields.matched.iter().all(|&index| index <= limit));
        }
    }

    /// Compares the terms and votes of answered requests with the recorded fields. Returns the tally of the terms,
    /// and two of the votes: those of candidates for themselves, and the granted ones.
    fn tally_terms_and_votes(&self, rpcs: &Rpcs<'_>) -> (Tally, [Tally; 2]) {
        let mut terms = Tally::default();
        let mut votes = [Tally::default(); 2];

        // A server may call itself, to learn whether it is connected.
        for rpc in rpcs
            .values()
            .filter(|rpc| rpc.returns.is_some() && rpc.from != rpc.request.to)
        {
            let request = rpc.request;
            if matches!(
                request.body,
                LineContent::Vote(_) | LineContent::Append { .. } | LineContent::Heartbeat
            ) {
                terms.add(self.terms_seen.contains(&(rpc.from, request.term)));
            }
            if matches!(request.body, LineContent::Vote(_)) && rpc.agrees() == Some(true) {
                for (voter, votes) in [rpc.from, request.to].into_iter().zip(&mut votes) {
                    let vote = (voter, request.term, rpc.from.index() as i64);
                    votes.add(self.votes_seen.contains(&vote));
                }
            }
        }
        (terms, votes)
    }

    /// The role in which servers send a leader's requests. If none does, the role in which they claim to lead.
    fn leader_role(&self, first_role: Option<&str>, rpcs: &Rpcs<'_>) -> Option<&'r str> {
        if rpcs.values().all(|rpc| rpc.request.body.is_vote()) {
            let candidate = self.candidates.usual([None; 2]);
            return self.reported_leaders.usual([first_role, candidate]);
        }
        self.leaders.usual([None; 2])
    }

    /// An offset that is too large goes unnoticed among entries of one term, so the smallest wins.
    fn best_numbering(&self) -> (Numbering, bool) {
        let rank = |tallies: &&NumberingTallies| {
            let numbering = tallies.numbering;
            let [early, late] = tallies.requests;
            let usual = SliceLayout::Offset(numbering.shift + 1 - numbering.empty.length);
            let is_guess =
                late.all == 0 && ![usual, SliceLayout::Indexed].contains(&numbering.layout);
            (
                !tallies.holds(),
                early.against + late.against,
                !tallies.commands[1].holds(10),
                is_guess,
            )
        };
        let best = self.numberings.iter().min_by_key(rank);
        let best = best.unwrap_or(&self.numberings[0]);
        (best.numbering, best.holds())
    }
}

fn server_events<'r>(
    lines: &'r [RecordingLine<'r>],
) -> impl Iterator<Item = (NodeId, &'r ServerEvent<'r>)> {
    lines.iter().filter_map(|line| match &line.event {
        Event::Server(server, event) => Some((*server, event)),
        _ => None,
    })
}

pub(super) fn read<'r>(
    lines: &'r [RecordingLine<'r>],
    rpcs: &Rpcs<'r>,
    has_failed: bool,
) -> FieldMeanings<'r> {
    let first = earliest_state(lines);
    let mut initial = Fields::default();
    let is_indexed =
        first.is_some_and(|update| initial.update(update) && update.last_index.is_some());
    let shift = i64::from(initial.shape.length == 0 && counts_from_zero(rpcs));

    let layouts = is_indexed.then_some(SliceLayout::Indexed).into_iter();
    let layouts = layouts.chain((0..=2).map(SliceLayout::Offset));
    let empty = initial.shape;
    let numberings = layouts.map(|layout| NumberingTallies {
        numbering: Numbering {
            shift,
            empty,
            layout,
        },
        requests: Default::default(),
        commands: Default::default(),
    });
    let mut check = CrossCheck {
        numberings: numberings.collect(),
        has_failed,
        ..CrossCheck::default()
    };
    for (server, event) in server_events(lines) {
        check.take(server, event, rpcs);
    }

    let (terms, votes) = check.tally_terms_and_votes(rpcs);
    let (numbering, has_log) = check.best_numbering();
    let mut last_indices = Tally::default();
    for (shape, sent) in &check.candidates_logs {
        last_indices.add(numbering.last(*shape) == numbering.index(*sent));
    }

    // Nothing is committed before the first `AppendEntries`. A program that says so counts in another way.
    let leader_commit =
        first_leader_commit(lines).is_none_or(|commit| numbering.index(commit) == 0);

    let mut refuted = Vec::from_iter((!leader_commit).then_some("leaderCommit"));
    let mut judge = |meaning, exists: bool, holds: bool| {
        if exists && !holds {
            refuted.push(meaning);
        }
        exists && holds
    };
    let term = judge("term", initial.term.is_some(), terms.holds(4));

    // A field that has one kind of vote is the right field, and the lack of the other kind is a bug.
    let has_votes = votes.iter().any(|tally| tally.holds(4));
    let mut unlocked = Vec::new();
    let mut is_locked = |meaning, changes: Tally| {
        let holds = changes.holds(4);
        if !holds {
            unlocked.push(meaning);
        }
        holds
    };
    let vote = judge(
        "vote",
        term && initial.vote.is_some() && is_locked("vote", check.locked_votes),
        has_votes,
    );

    let stale = log_ends::stale_field(server_events(lines), rpcs, numbering);
    let lacks_snapshot_index = (check.has_emptied_log || stale == Some("snapshotIndex"))
        && first.is_some_and(|update| update.snapshot.is_none());
    if let Some(meaning) = stale {
        judge(meaning, !lacks_snapshot_index, false);
    }
    let log = judge(
        "log",
        term && initial.terms.is_some()
            && !lacks_snapshot_index
            && stale.is_none()
            && is_locked("log", check.locked_changes),
        has_log && empty.length <= 1 && !check.has_dead_entries,
    );

    let commit = judge(
        "commit",
        log && initial.commit.is_some(),
        leader_commit && check.commit.holds(10),
    );

    let leader = check.leader_role(initial.role, rpcs);
    let has_role = judge(
        "role",
        term && initial.role.is_some(),
        leader != initial.role,
    );
    let (leader, candidate) = if has_role {
        (leader, check.candidates.usual([leader, initial.role]))
    } else {
        (None, None)
    };

    let candidacies = rpcs
        .values()
        .filter(|rpc| candidate.is_none() && matches!(rpc.request.body, LineContent::Vote(_)))
        .map(|rpc| (rpc.from, rpc.request.term));

    let trust = Trust {
        grants: are_grants_clear(rpcs),
        successes: are_successes_clear(rpcs),
        term,
        vote,
        log,
        commit,
        leader_commit,
        matched: log && check.matched.holds(10),
        last_index: log && last_indices.holds(10),
    };
    FieldMeanings {
        numbering,
        trust,
        refuted,
        unlocked,
        lacks_snapshot_index,
        has_placeholder_of_term_zero: first
            .and_then(|update| update.log.as_ref())
            .is_some_and(|(_, terms)| terms.values().eq([0])),
        leader,
        candidate,
        candidacies: candidacies.collect(),
        persists: persists(lines),
    }
}

/// The `leaderCommit` of the first `AppendEntries` that has one.
fn first_leader_commit<'r>(lines: &'r [RecordingLine<'r>]) -> Option<i64> {
    server_events(lines).find_map(|(_, event)| match event {
        ServerEvent::Call(_, request) if let LineContent::Append { commit, .. } = request.body => {
            commit
        }
        _ => None,
    })
}

/// The state of a new server. Some servers may start an election before their first state is read.
fn earliest_state<'r>(lines: &'r [RecordingLine<'r>]) -> Option<&'r Update<'r>> {
    let mut seen = HashSet::new();
    let firsts = server_events(lines).filter_map(|(server, event)| match event {
        ServerEvent::State(update) if seen.insert(server) => Some(&**update),
        _ => None,
    });
    firsts.min_by_key(|update| update.term)
}

/// A program may write -1 for an empty log and still count from 1, so the requests with entries decide.
fn counts_from_zero(rpcs: &Rpcs<'_>) -> bool {
    let mut bodies = rpcs.values().map(|rpc| &rpc.request.body);
    let sends_entries = bodies
        .clone()
        .any(|body| matches!(body, LineContent::Append { entries, .. } if entries.len() > 0));

    bodies.any(|body| match body {
        LineContent::Append {
            previous: (-1, _),
            entries,
            ..
        } => !sends_entries || entries.len() > 0,
        LineContent::Vote(Some((_, -1))) => !sends_entries,
        _ => false,
    })
}

fn are_grants_clear(rpcs: &Rpcs<'_>) -> bool {
    let has_votes = rpcs
        .values()
        .any(|rpc| matches!(rpc.request.body, LineContent::Vote(_)));
    rpcs.values().all(|rpc| match rpc.request.body {
        LineContent::Vote(_) => rpc.reply.is_none() || rpc.agrees().is_some(),
        // If no known request asks for votes, this one may.
        LineContent::Other => has_votes,
        LineContent::Append { .. }
        | LineContent::Heartbeat
        | LineContent::PreVote(_)
        | LineContent::Snapshot(..) => true,
    })
}

fn are_successes_clear(rpcs: &Rpcs<'_>) -> bool {
    rpcs.values().all(|rpc| match rpc.request.body {
        LineContent::Append { .. } => rpc.reply.is_none() || rpc.agrees().is_some(),
        LineContent::Heartbeat | LineContent::Other => false,
        LineContent::Vote(_) | LineContent::PreVote(_) | LineContent::Snapshot(..) => true,
    })
}

/// The tester itself may save the state of a server when it shuts that server down.
fn persists<'r>(lines: &'r [RecordingLine<'r>]) -> bool {
    let mut running = HashSet::new();
    server_events(lines).any(|(server, event)| {
        if matches!(event, ServerEvent::Start(_)) {
            running.insert(server);
        } else if matches!(event, ServerEvent::Crash) {
            running.remove(&server);
        }
        matches!(event, ServerEvent::Save(_, place) if !place.is_some_and(CallSite::is_testers))
            && running.contains(&server)
    })
}
