//! Decides whether a log without the result of a test ends in a stall of the whole cluster.
//!
//! Such a log may be cut off at any line. So the log itself must show the wait, by its times or by repeated elections.

use std::collections::BTreeSet;

use flotilla_raft::{LogIndex, NodeSet, Span, Time};

use super::progress::{NodeProgress, TracePosition};
use super::texts::StallText::*;
use super::{MANY_ELECTIONS, QUIET, Stall, StallFinder, UsualCauses};

/// A test of elections changes the leader a few times on purpose, and has nothing to commit.
const MANY_IDLE_LEADERS: usize = 2 * MANY_ELECTIONS;

impl StallFinder<'_> {
    pub(super) fn standstill(&self) -> Option<Stall> {
        let stall = match self.progress.leader.map(|id| &self.progress.nodes[&id]) {
            Some(leader) => self
                .waiting_entry(leader)
                .or_else(|| self.silent_leader(leader)),
            None => self.lasting_lack_of_leader(),
        };
        let mut stall = stall.or_else(|| self.fleeting_leaders())?;

        if !self.has_all_servers() {
            stall.texts.push(OnlyLinesOf(self.trace.printing));
        } else if let Some(silent) = self.silent_majority(stall.event) {
            stall
                .texts
                .splice(..0, [MajoritySilent(silent), RightToWait]);
        }
        Some(stall)
    }

    /// The log of a single server may not mention the others.
    fn has_all_servers(&self) -> bool {
        let printing = self.trace.printing.len();
        printing > 1 && printing == self.progress.nodes.len()
    }

    /// The servers without a line in the second half of a stall, if the others are no majority.
    fn silent_majority(&self, first_event: u64) -> Option<NodeSet> {
        let nodes = || self.progress.nodes.values();
        let middle = first_event.midpoint(self.last_activity().event);
        let active: NodeSet = nodes()
            .filter(|node| node.last_active.event > middle)
            .map(|node| node.id)
            .collect();
        let has_majority = nodes().any(|node| node.state.configuration.is_quorum(active));
        (!has_majority).then(|| self.trace.printing.difference(active))
    }

    /// A cluster that is shut down waits for nothing after this.
    fn last_activity(&self) -> TracePosition {
        let nodes = self.progress.nodes.values();
        nodes.map(|node| node.last_active).max().unwrap_or_default()
    }

    /// The number of elections or PreVote rounds that have followed each other.
    fn rounds_since(&self, since: TracePosition) -> usize {
        let mut terms = BTreeSet::new();
        let mut most_in_one_term = 0;
        for node in self.progress.nodes.values() {
            for rounds in node
                .campaigns_since(since)
                .chunk_by(|one, next| one.1 == next.1)
            {
                terms.insert(rounds[0].1);
                most_in_one_term = most_in_one_term.max(rounds.len());
            }
        }
        terms.len().max(most_in_one_term)
    }

    fn lasting_lack_of_leader(&self) -> Option<Stall> {
        let progress = &self.progress;
        // A commit proves a leader, even if no line shows it.
        let since = progress.leader_changed.max(progress.last_commit());
        let last_role = self.trace.last_printed.role?;
        let until = self.last_activity().at;

        let nodes = progress.nodes.values();
        let first_campaign = nodes
            .filter_map(|node| node.campaigns_since(since).first())
            .min();
        let is_long = match first_campaign {
            Some((start, _)) => {
                // A candidate stays one until a line says otherwise.
                self.rounds_since(since) >= MANY_ELECTIONS || until.since(start.at) > QUIET
            }
            None => {
                let start = since.max(progress.last_restart);
                until.min(last_role).since(start.at) > QUIET && !self.may_hide_leader()
            }
        };

        // A server that has stopped campaigning may follow a leader whose lines are in another file.
        let newest = self.printing().map(NodeProgress::term).max();
        let campaigns = self
            .printing()
            .any(|node| node.is_campaigning() && Some(node.term()) == newest);
        (is_long && (campaigns || self.has_all_servers())).then(|| self.no_leader(since))
    }

    /// `true` if the servers commit entries or enter a term, and no leader or candidate of the log accounts for it.
    fn may_hide_leader(&self) -> bool {
        let progress = &self.progress;
        let starts = self.trace.recording.start.iter();
        let known = starts
            .map(|(_, state)| state.hard_state.current_term)
            .fold(progress.led, Ord::max);
        let newest = progress.elections.last_key_value();
        progress.last_commit() > progress.leader_changed
            || newest.is_some_and(|(&term, election)| term > known && election.starts.is_empty())
    }

    /// Only a minority still prints, and campaigns in vain. The log cannot tell whether the others are idle or dead.
    fn silent_leader(&self, leader: &NodeProgress<'_>) -> Option<Stall> {
        let loyal = self
            .printing()
            .filter(|node| node.may_follow(leader, self.end));
        let since = loyal.map(|node| node.last_active).max()?;
        if self.rounds_since(since) < MANY_ELECTIONS || self.end.since(since.at) <= QUIET {
            return None;
        }

        let line = self.trace.line_of(leader.last_active.event).line;
        let say = |_, _| vec![LeaderSilent(leader.id, line)];
        let mut stall = self.stall(UsualCauses::LeaderUnheard, (since, Time::ZERO), None, &say);
        let candidates = self.printing().filter(|node| node.is_campaigning());
        stall.servers = candidates.map(NodeProgress::standing).collect();
        Some(stall)
    }

    /// An entry of the leader's own term stays uncommitted. For earlier ones, it is right to wait (§5.4.2).
    fn waiting_entry(&self, leader: &NodeProgress<'_>) -> Option<Stall> {
        let progress = &self.progress;
        let position = (progress.commits.len()..leader.log.len())
            .find(|&position| leader.log[position].0 == leader.term())?;
        let index = LogIndex(position as u64 + 1);
        let since = leader.log[position].1.max(progress.last_commit());

        // Only a server that stores the entry could print its commit.
        let holders = self
            .printing()
            .filter(|node| node.may_follow(leader, self.end) && node.shared_with(leader) >= index);
        let holders = Vec::from_iter(holders);
        let last_line = holders.iter().map(|node| node.last_active.at).max()?;
        if last_line
            .min(self.trace.last_printed.commit?)
            .since(since.at)
            <= QUIET
        {
            return None;
        }

        let is_stored = self.is_quorum(holders.iter().map(|node| node.id).collect());
        if is_stored && let Some(stall) = self.uncommitted(leader) {
            // A majority that has only just got the entry is moving again.
            return (stall.wait > QUIET).then_some(stall);
        }

        let causes = if is_stored {
            UsualCauses::CopiesUncounted
        } else {
            UsualCauses::EntriesUnsent
        };
        let say = |wait: Option<Span>, line| {
            vec![
                wait.map_or(NoCommitAtEnd, NoCommit),
                Began(line),
                LeaderHas(leader.id, self.own(leader.last())),
            ]
        };
        let stuck = Some((leader.id, leader.id, Some(index)));
        Some(self.stall(causes, (since, Time::ZERO), stuck, &say))
    }

    /// One leader follows another to the end of the log, and none gets anything done.
    fn fleeting_leaders(&self) -> Option<Stall> {
        let progress = &self.progress;
        let waiting = self
            .printing()
            .filter_map(|node| node.log.get(progress.commits.len()));
        let waits_since = waiting.map(|&(_, stored)| stored).min();
        let after = |since: TracePosition| {
            let since = since.max(progress.last_commit());
            &progress.victories[progress
                .victories
                .partition_point(|victory| *victory < since)..]
        };

        let (victories, headline) = if let Some(stored) = waits_since
            && self.trace.last_printed.commit >= progress.victories.last().map(|last| last.at)
            && after(stored).len() >= MANY_ELECTIONS
        {
            (after(stored), NoCommitAtEnd)
        } else {
            let mut streaks =
                after(progress.last_restart).chunk_by(|one, next| next.at.since(one.at) <= QUIET);
            let last = streaks
                .next_back()
                .filter(|streak| streak.len() >= MANY_IDLE_LEADERS)?;
            (last, LeadersChange)
        };
        if self.end.since(victories.last()?.at) > QUIET {
            return None;
        }

        let say = |_, line| vec![headline.clone(), Began(line), Elected(victories.len())];
        Some(self.stall(
            UsualCauses::LeadersDeposed,
            (victories[0], Time::ZERO),
            None,
            &say,
        ))
    }
}
