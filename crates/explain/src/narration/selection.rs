//! Proposes the main sentence of an event: its most important one that is no repetition.

use flotilla_raft::{LogIndex, NodeId, NodeSet, Rule, Span, Term, Time};
use flotilla_simulator::sim::{Happening, LegEnd, World};

use super::repetitions::{AlreadyShown, changes_connectivity};
use super::{Sentence, entries, happenings, members, requests, servers};
use crate::facts::{hears_majority_within, holds_back, is_deaf};
use crate::observed::{ObservedRun, Witness};
use crate::wording::{EntryFate, Line};

/// A sentence about a standstill waits until no other has come for this long, so that it interrupts no election.
const QUIET: Span = Span::from_millis(40);

#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct HeadlineSelector {
    shown: AlreadyShown,
    /// The servers that lacked a committed entry when they came back, and have not caught up.
    behind: NodeSet,
    /// The leader after the last event: a server that has crashed no longer knows that it led.
    leader: Option<NodeId>,
    /// The last index that was committed in fact after the last event.
    committed: LogIndex,
    /// The entries up to this index were committed in fact before any entry of the term of the last committed one.
    committed_earlier: LogIndex,
    /// The story last told that this entry is on a majority, but not committed: the leader's term, and the entry's index.
    told_in_vain: (Term, LogIndex),
    /// From this time on, it is news if no server knows of that commit.
    unnoticed_from: Option<Time>,
    /// The story has told that no server knew of the commit of this index.
    told_unnoticed: LogIndex,
    /// A headline has told the commit of the entries up to this index.
    told_commit: LogIndex,
}

impl HeadlineSelector {
    /// Returns the sentence with the term of the entry that it names. `last` is the current headline, which began at `since`.
    pub(super) fn select(
        &mut self,
        run: ObservedRun<'_>,
        last: &Sentence,
        since: Time,
    ) -> Option<(Sentence, Term)> {
        let world = run.world;
        if let Some((index, term)) = run.witness.last_committed_entry()
            && index > self.committed
        {
            if !run.witness.is_committed(self.committed, term) {
                self.committed_earlier = self.committed;
            }
            self.committed = index;
            self.unnoticed_from = Some(world.now() + patience(run));
        }

        let may_have_news = !world
            .happenings()
            .iter()
            .all(|happening| self.is_routine(happening, world))
            || world.requests().next().is_some()
            || self.unnoticed_from.is_some_and(|from| from <= world.now());
        if !may_have_news && !world.is_trace() {
            return None;
        }

        if world.happenings().iter().any(changes_connectivity) {
            self.shown = AlreadyShown::default();
        }
        let selected = self.most_important(run, last, since + QUIET <= world.now());
        self.leader = world.leader();

        let entry = selected.as_ref().and_then(|(sentence, _)| sentence.entry());
        if matches!(entry, Some((_, EntryFate::Committed))) {
            self.told_commit = run.witness.last_committed().unwrap_or_default();
        }
        selected
    }

    /// Tells a commit as soon as a fault keeps it from its leader. The story cannot wait for a quiet moment, as the
    /// headline does, because later events would come before it.
    pub(super) fn hidden_commit(&mut self, run: ObservedRun<'_>) -> Option<(Line, Term)> {
        self.unnoticed_from?;
        if run.world.under_load() || self.told_unnoticed == self.committed {
            return None;
        }

        let (index, term) = run.witness.last_committed_entry()?;
        if run.witness.last_committed() >= Some(index)
            || hears_majority_within(term, patience(run), run.world)
        {
            return None;
        }

        self.told_unnoticed = index;
        entries::unnoticed_commit(run.world, run.witness)
    }

    /// `true` for the end of a request that only repeats the headline about its commit, its refusal or its wait.
    pub(super) fn repeats_headline(
        &self,
        sentence: &Sentence,
        headline: &Sentence,
        run: ObservedRun<'_>,
    ) -> bool {
        match *sentence {
            Sentence::Line(Line::Saved(.., request)) => {
                let mut entries = run.witness.entries_of(request).flatten();
                entries
                    .next()
                    .is_some_and(|entry| entry.index <= self.told_commit)
            }
            // The headline is about the next change, which begins at once.
            Sentence::Line(Line::ChangeCommitted(..)) => {
                run.world.happenings().iter().any(|happening| {
                    matches!(happening, Happening::Rule(_, Rule::UseConfiguration { .. }))
                })
            }
            Sentence::Line(
                Line::Abandoned(..) | Line::RepliesWithoutResult(..) | Line::Fails(..),
            ) => true,
            // The headline must not go on announcing a read that has ended.
            Sentence::Line(Line::EndsWithoutReply(..)) => !matches!(
                headline,
                Sentence::Line(Line::StartsRead(..) | Line::RequestsRead(_))
            ),
            _ => false,
        }
    }

    pub(super) const fn note_removed_write(&mut self) {
        self.shown.removed_write = true;
    }

    /// `true` for a happening that changes no leader, and has a sentence only for a request. Most events have only these,
    /// so skipping them makes a run cheaper.
    fn is_routine(&self, happening: &Happening, world: &World) -> bool {
        match *happening {
            Happening::Rule(node, Rule::AppendEntries { .. }) => !self.behind.contains(node),
            Happening::Rule(_, Rule::LeaderAppend { .. } | Rule::FollowerCommit { .. })
            | Happening::Operation { .. } => world.under_load(),
            _ => is_never_told(happening),
        }
    }

    fn most_important(
        &mut self,
        run: ObservedRun<'_>,
        last: &Sentence,
        is_quiet: bool,
    ) -> Option<(Sentence, Term)> {
        let world = run.world;
        let caught_up = self.catches_up(world, run.witness);

        // A leader's heartbeat is the occasion to say what does not happen.
        let urgent = match world.happenings().first() {
            Some(&Happening::HeartbeatTimeout(leader)) if is_quiet => {
                self.of_standstill(leader, run)
            }
            // The sentence about a request would say that its entry is overwritten.
            _ if world.has_only_deleted() => None,
            _ => self.of_requests(world, run.witness),
        };
        if let Some(sentence) = urgent.and_then(|sentence| self.shown.filter(sentence, world)) {
            return Some((sentence, Term::ZERO));
        }

        for happening in world.happenings().iter().rev() {
            if let Some((sentence, term)) = self.of_happening(happening, run, last)
                && let Some(sentence) = self.shown.filter(sentence, world)
            {
                return Some((sentence, term));
            }
        }

        if self
            .unnoticed_from
            .take_if(|from| *from <= world.now())
            .is_some()
            && let Some((line, term)) = entries::unnoticed_commit(world, run.witness)
        {
            return Some((line.into(), term));
        }

        // After a violation, the logs no longer agree on what is committed.
        let caught_up = caught_up
            .filter(|line| run.monitor.is_safe() || matches!(line, Line::GetsSnapshot(..)));
        if let Some(sentence) = caught_up.and_then(|line| self.shown.filter(line.into(), world)) {
            return Some((as_refill(sentence, run), Term::ZERO));
        }

        // A snapshot often follows a commit in the same event, and the commit matters more.
        world
            .happenings()
            .iter()
            .find_map(|happening| match *happening {
                Happening::Rule(node, Rule::CompactLog { .. }) if !world.under_load() => {
                    Some((Line::Snapshot(node).into(), Term::ZERO))
                }
                _ => None,
            })
    }

    fn of_standstill(&self, id: NodeId, run: ObservedRun<'_>) -> Option<Sentence> {
        let world = run.world;
        let leader = world.server(id)?;
        if world.open_requests().next().is_some()
            && !self.shown.stuck.contains(id)
            && let Some(sentence) =
                requests::stuck_at(leader, world).or_else(|| requests::late_at(leader, run))
        {
            return Some(sentence);
        }

        if self.shown.stranded.contains(id) {
            None
        } else if is_deaf(leader, world) {
            Some(Line::Deaf(id).into())
        } else {
            members::stuck_at(leader, run).map(Sentence::Line)
        }
    }

    fn of_requests(&mut self, world: &World, witness: &Witness) -> Option<Sentence> {
        world.requests().next()?;
        if let Some(LegEnd::Node(asked)) = world.ended_legs().first().map(|leg| leg.to)
            && !world.under_load()
        {
            self.shown.stuck.remove(asked);
        }
        requests::of_event(world, witness)
    }

    fn of_happening(
        &mut self,
        happening: &Happening,
        run: ObservedRun<'_>,
        last: &Sentence,
    ) -> Option<(Sentence, Term)> {
        let ObservedRun { world, witness, .. } = run;

        let sentence = match *happening {
            _ if is_never_told(happening) => return None,
            Happening::Crashed(node) => self.of_crash(node, world),
            Happening::Rule(node, ref rule) if world.is_trace() => {
                match happenings::of_recorded(node, rule, world) {
                    Some(line) => line.into(),
                    None => servers::of_rule(node, rule, world, witness)?,
                }
            }
            Happening::Rule(node, Rule::FollowerCommit { old, new }) if !is_taught(run) => {
                return entries::learned(world.server(node)?, old, new, last, run);
            }
            Happening::Rule(
                node,
                Rule::CommitOnlyOwnTerm {
                    index,
                    current_term,
                    ..
                },
            ) if !is_taught(run) => {
                if self.told_in_vain >= (current_term, index) {
                    return None;
                }
                let (line, term) = entries::on_majority_in_vain(world.server(node)?, index, run)?;
                self.told_in_vain = (current_term, index);
                return Some((line.into(), term));
            }
            _ if let Some((line, term)) = entries::of_entry(happening, run) => {
                let sentence = match line {
                    Line::Removed(..)
                        if let Some(spare) = entries::removed_spare(happening, run) =>
                    {
                        spare.into()
                    }
                    // An entry is committed only once.
                    Line::CommittedWith(entry, leader, own)
                        if entries::index_of_commit(happening, run)? <= self.committed_earlier =>
                    {
                        Line::LearnsCommit(entry, leader, own).into()
                    }
                    // A follower's copies would hide the line that has told the loss.
                    Line::Overwrites(..) if self.shown.removed_write => return None,
                    Line::Committed(entry, _, 1) | Line::CommittedWithEarlier(entry, _, 1) => {
                        Line::CommitsAlone(entry).into()
                    }
                    Line::Appends(id, write)
                        if world.server(id).is_some_and(|leader| {
                            holds_back(leader, leader.log().last_index(), world)
                        }) =>
                    {
                        Line::HoldsBack(id, write).into()
                    }
                    Line::Appends(id, write) if has_appended_retry(id, world) => {
                        Line::AppendsRetry(id, write).into()
                    }
                    line => line.into(),
                };
                return Some((sentence, term));
            }
            Happening::Rule(node, ref rule) => servers::of_rule(node, rule, world, witness)?,
            _ => happenings::of_happening(happening, world)?,
        };
        Some((sentence, Term::ZERO))
    }

    fn of_crash(&self, node: NodeId, world: &World) -> Sentence {
        if let Some(news) =
            entries::unwritten(node, world).or_else(|| servers::unsent_messages(node, world))
        {
            return news.into();
        }
        servers::crashed(node, self.leader == Some(node), world)
    }

    /// Notes the servers that come back without a committed entry, and returns a line when one gets what it lacks.
    fn catches_up(&mut self, world: &World, witness: &Witness) -> Option<Line> {
        let last = witness.last_committed()?;

        let mut line = None;
        for happening in world.happenings() {
            match *happening {
                Happening::Restarted(node)
                | Happening::Resumed(node)
                | Happening::Added(node)
                | Happening::LinkHealed(_, node)
                    if lacks_committed(node, last, world, witness) =>
                {
                    self.behind.insert(node);
                }
                Happening::Rule(node, Rule::InstallSnapshot { last_index, .. })
                    if self.behind.contains(node) || !world.under_load() =>
                {
                    line = Some(Line::GetsSnapshot(node, last_index));
                    if !lacks_committed(node, last, world, witness) {
                        self.behind.remove(node);
                    }
                }
                Happening::Rule(node, Rule::AppendEntries { .. })
                    if self.behind.contains(node)
                        && !lacks_committed(node, last, world, witness) =>
                {
                    self.behind.remove(node);
                    line = Some(Line::CaughtUp(node, last));
                }
                _ => {}
            }
        }
        line
    }
}

/// A server whose disk was wiped has not missed its entries, but lost them.
fn as_refill(sentence: Sentence, run: ObservedRun<'_>) -> Sentence {
    if let Sentence::Line(Line::CaughtUp(server, index)) = sentence
        && let Some(wipe) = run.chronicle.backlogs.of(server).wipe()
        && wipe.has_taken_commits()
        && wipe
            .made_up
            .is_none_or(|at| run.world.now() <= at + run.world.config().raft.heartbeat)
    {
        return Line::Refilled(server, index).into();
    }
    sentence
}

const fn is_never_told(happening: &Happening) -> bool {
    matches!(
        happening,
        Happening::Sent(_)
            | Happening::Delivered(_)
            | Happening::Wrote { .. }
            | Happening::Durable { .. }
            | Happening::Applied { .. }
            | Happening::Rule(_, Rule::MatchAdvanced { .. })
            // `lab_clients` tells these.
            | Happening::Client(_)
            | Happening::WillLoseReply(_)
            | Happening::TimeoutChosen(..)
    )
}

/// Under a changed rule, a retry may take effect again.
fn has_appended_retry(leader: NodeId, world: &World) -> bool {
    world.config().raft.policy.is_correct()
        && world
            .server(leader)
            .is_some_and(|leader| leader.retry_of(leader.log().last_index()).is_some())
}

/// `true` if the server does not have the entry that was committed at `index`.
fn lacks_committed(node: NodeId, index: LogIndex, world: &World, witness: &Witness) -> bool {
    let Some(server) = world.server(node) else {
        return false;
    };
    witness
        .committed_term(index)
        .is_some_and(|term| !server.log().covers(index, term))
}

/// `true` if a lesson's script makes all writes. The lesson's cards speak of each stage of a commit.
pub(super) fn is_taught(run: ObservedRun<'_>) -> bool {
    run.is_lesson && run.world.requests().next().is_none()
}

/// A commit is unknown to its leader for one trip of a reply. Only a longer time is worth a sentence.
fn patience(run: ObservedRun<'_>) -> Span {
    if is_taught(run) {
        Span(0)
    } else {
        run.world.slowest_latency().high() + QUIET
    }
}
