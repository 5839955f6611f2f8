//! Decides whether an entry of a running cluster can still be lost.
//!
//! The model of [`flotilla_logs`] answers this from the logs alone. It holds only while the members stay the same, all
//! writes are on disk, and no earlier term is still at work. At other moments only committed entries count as safe.

use flotilla_logs::{Claim, EntryId, Fate, Logs, fates, history_for};
use flotilla_raft::{LogIndex, NodeId, NodeSet, Role, Term};
use flotilla_simulator::sim::{Flight, MessageHead, MessageSummary, Server, World};
use flotilla_text::i18n::catalogue;

use super::Lapse;
use crate::facts::marks::committed_term;
use crate::observed::Witness;
use crate::wording::ServerGroup;

catalogue! {
    /// The future of an entry. It is the first line of the entry's explanation.
    pub enum Outlook {
        Committed: "This entry is safe: a committed entry is never lost (§5.4).";
        Safe: "This entry is safe: every server that can still win an election has it (§5.4.1).";
        /// `voters` are the other servers that would vote for the winner, and `count` is their number.
        Uncertain(winner: NodeId, voters: ServerGroup, count: usize):
            "This entry may still be lost: {winner} lacks it, and its log would let it win with the vote of {voters} (§5.4.1)."
            | "This entry may still be lost: {winner} lacks it, and its log would let it win with the votes of {voters} (§5.4.1)." for count;
        UncertainLater(winner: NodeId):
            "This entry may still be lost: {winner} lacks it and can win an election after another leader has made some followers delete entries (§5.4.1).";
        Doomed: "This entry can never be committed: no server that can still win an election has it (§5.4.1).";
        EarlierTermAtWork:
            "The logs do not show yet whether this entry can be lost. A leader or candidate of an earlier term can still change them, or entries from such a term are still in flight.";
        Unwritten: "The logs do not show yet whether this entry can be lost, because a write is not on disk yet.";
        OtherMembers: "The logs do not show whether this entry can be lost, because the configuration has changed.";
    }
}

impl Outlook {
    pub(super) const fn is_promise(&self) -> bool {
        matches!(self, Self::Committed | Self::Safe | Self::Doomed)
    }

    /// Returns `None` if the logs do not tell.
    pub const fn fate(&self) -> Option<Fate> {
        match self {
            Self::Committed | Self::Safe => Some(Fate::Safe),
            Self::Uncertain(..) | Self::UncertainLater(_) => Some(Fate::Uncertain),
            Self::Doomed => Some(Fate::Doomed),
            Self::EarlierTermAtWork | Self::Unwritten | Self::OtherMembers => None,
        }
    }
}

/// The outlook of the entry at `index` in the log of `node`, in a run that has violated no property.
///
/// Returns `None` without such an entry, and after a [`Lapse`], when even a committed entry may be lost.
pub(super) fn outlook(
    world: &World,
    witness: &Witness,
    node: NodeId,
    index: LogIndex,
) -> Option<Outlook> {
    if Lapse::of(world, witness).is_some() || index == LogIndex::ZERO {
        return None;
    }

    let committed = last_committed(witness)?;
    let server = world.server(node)?;
    let term = server.log().term_at(index);
    if index <= committed.index && index <= server.log().base().0 {
        return Some(Outlook::Committed);
    }
    let entry = EntryId { index, term: term? };
    let is_committed = committed_term(world, witness, index) == Some(entry.term);
    if is_committed && index <= committed.index {
        return Some(Outlook::Committed);
    }

    // Every later leader has the committed entries.
    if !server.log().covers(committed.index, committed.term) {
        return Some(Outlook::Doomed);
    }

    // A starting state may call an entry committed that can be lost, so the model has the last word.
    match broken_assumption(world, committed.index) {
        None => by_model(world, committed, entry),
        Some(_) if is_committed || witness.is_committed(index, entry.term) => {
            Some(Outlook::Committed)
        }
        // An earlier term may spoil a promise. But it may also do nothing more, so a way to lose the entry stays open.
        Some(Outlook::EarlierTermAtWork) => by_model(world, committed, entry)
            .filter(|outlook| !outlook.is_promise())
            .or(Some(Outlook::EarlierTermAtWork)),
        unknown => unknown,
    }
}

/// The last entry that a leader has committed in this run; index and term are 0 before the first commit.
fn last_committed(witness: &Witness) -> Option<EntryId> {
    let (index, term) = match witness.last_committed() {
        Some(index) => (index, witness.committed_term(index)?),
        None => (LogIndex::ZERO, Term::ZERO),
    };
    Some(EntryId { index, term })
}

/// A higher rank means a more up-to-date log (§5.4.1).
fn rank(server: &Server) -> (Term, LogIndex) {
    (server.log().last_term(), server.log().last_index())
}

fn current_term(server: &Server) -> Term {
    server.hard_state().current_term
}

/// The servers whose logs let them vote for the candidate, itself included.
fn voters<'w>(world: &'w World, candidate: &Server) -> impl Iterator<Item = &'w Server> + use<'w> {
    let candidate_rank = rank(candidate);
    world
        .servers()
        .iter()
        .filter(move |voter| rank(voter) <= candidate_rank)
}

fn is_majority(world: &World, servers: impl Iterator) -> bool {
    2 * servers.count() > world.servers().len()
}

fn broken_assumption(world: &World, committed: LogIndex) -> Option<Outlook> {
    let servers = world.servers();
    let all: NodeSet = servers.iter().map(Server::id).collect();
    let all_are_settled_voters = servers.iter().all(|server| {
        let log = server.log();
        let configuration = world.configuration_of(server);
        let change = log.configuration_at(log.last_index());
        configuration.voters() == all
            && !configuration.is_joint()
            && change.is_none_or(|(index, _)| index <= committed)
    });

    if !all_are_settled_voters {
        Some(Outlook::OtherMembers)
    } else if servers.iter().any(|server| server.writes_under_way() > 0) {
        Some(Outlook::Unwritten)
    } else {
        is_earlier_term_at_work(world).then_some(Outlook::EarlierTermAtWork)
    }
}

/// `true` if somebody can still do what no leader of a new term could do.
///
/// A leader with the latest entries that could win again is no such case, and neither is a candidate of the latest term.
fn is_earlier_term_at_work(world: &World) -> bool {
    let servers = world.servers();
    let leader = world.leader().and_then(|id| world.server(id));
    let last_written = servers.iter().map(|server| server.log().last_term()).max();
    let last_led = last_written
        .max(leader.map(current_term))
        .unwrap_or_default();
    let latest = servers.iter().map(current_term).max().unwrap_or_default();

    let some_server_is_at_work = servers.iter().any(|server| {
        let term = current_term(server);
        match server.node().map(|node| node.role()) {
            Some(Role::Leader(_)) => term < last_led || !is_majority(world, voters(world, server)),
            Some(Role::Candidate { .. }) if term < latest || term <= last_led => {
                may_win(world, server, term) || may_win(world, server, last_led)
            }
            _ => term < last_led && may_win(world, server, last_led),
        }
    });

    some_server_is_at_work
        || world
            .messages()
            .any(|flight| has_stray_entries(world, flight.head(), leader))
}

/// `true` if the message carries entries, is not from the term of `leader`, and may still be accepted.
fn has_stray_entries(world: &World, message: MessageHead, leader: Option<&Server>) -> bool {
    let has_entries = matches!(
        message.says,
        MessageSummary::AppendEntries { entries: 1.., .. } | MessageSummary::InstallSnapshot { .. }
    );
    has_entries
        && leader.is_none_or(|leader| current_term(leader) != message.term)
        && world
            .server(message.to)
            .is_none_or(|to| current_term(to) <= message.term)
}

/// `true` if a majority has given the candidate its vote of this term, or is still free to do so.
fn may_win(world: &World, candidate: &Server, term: Term) -> bool {
    let id = candidate.id();
    let counted = candidate.node().filter(|node| node.current_term() == term);
    let mut votes = counted.and_then(|node| node.votes()).unwrap_or_default();
    let granted = MessageSummary::RequestVoteReply { granted: true };
    let messages = world.messages().map(Flight::head);
    let replies =
        messages.filter(|head| head.to == id && head.term == term && head.says == granted);
    votes.extend(replies.map(|reply| reply.from));

    let possible_voters = world.servers().iter().filter(|voter| {
        let is_free = voter.hard_state().voted_for.is_none_or(|other| other == id);
        votes.contains(voter.id())
            || current_term(voter) < term
            || current_term(voter) == term && is_free
    });
    current_term(candidate) <= term && is_majority(world, possible_voters)
}

/// Asks the model about an entry after the last committed one.
fn by_model(world: &World, committed: EntryId, entry: EntryId) -> Option<Outlook> {
    let (logs, entry) = outlines(world, committed, entry)?;
    let fate = fates(&logs)
        .into_iter()
        .find(|verdict| verdict.entry == entry)?
        .fate;
    Some(match fate {
        Fate::Safe => Outlook::Safe,
        Fate::Doomed => Outlook::Doomed,
        Fate::Uncertain => {
            let history = history_for(&logs, Claim::Lost(entry))?;
            let winner = &world.servers()[history.last()?.leader.index()];
            let voters: NodeSet = voters(world, winner).map(Server::id).collect();
            let others = voters.difference(winner.id().into());
            if history.len() == 1 {
                Outlook::Uncertain(winner.id(), ServerGroup(others), others.len())
            } else {
                Outlook::UncertainLater(winner.id())
            }
        }
    })
}

/// Short logs with the same fates as the servers' logs, and the place of `entry` in them.
///
/// They keep only the indices at which some term begins or ends after the committed entry. A log without that entry
/// counts as empty: it never wins, and votes for every server that can.
fn outlines(world: &World, committed: EntryId, entry: EntryId) -> Option<(Logs, EntryId)> {
    let logs = world.servers().iter().map(Server::log);
    let logs = logs.map(|log| log.covers(committed.index, committed.term).then_some(log));
    let mut indices = vec![committed.index, entry.index];
    for log in logs.clone().flatten() {
        if log.base().0 > committed.index {
            return None;
        }
        let mut last = log.last_index();
        while last > committed.index {
            let first = log.first_index_of_term_at(last).max(committed.index.next());
            indices.extend([first, last]);
            last = first.previous();
        }
    }
    indices.retain(|&index| index > LogIndex::ZERO);
    indices.sort();
    indices.dedup();
    let outlines = logs.map(|log| {
        indices
            .iter()
            .map_while(|&index| log?.term_at(index))
            .collect()
    });
    let place = indices.iter().position(|&index| index == entry.index)?;
    let index = LogIndex(place as u64 + 1);
    Some((Logs::new(outlines.collect()), EntryId { index, ..entry }))
}
