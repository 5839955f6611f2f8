//! The one rule for a request that is still open at rest: if the last action has sent it, the headline says that it waits, and why.

use flotilla_raft::{NodeId, Term};
use flotilla_simulator::sim::OperationRecord;
use flotilla_text::i18n::{Lang, catalogue};

use super::results::{names_or_count, within_limit};
use super::{NamedWrite, Situation, WhyQuestion};
use crate::facts::{
    BeforeAction, EntryStanding, FateChange, Holdup, MissingResult, WriteFate, has_fates,
};
use crate::observed::ObservedRun;
use crate::wording::{EntryFate, TheClient, WriteName};

catalogue! {
    /// A headline for a cluster at rest. Keep it short.
    enum WaitLine {
        /// The next sentence gives the reason.
        Read: "The read waits.";
        ReadAwaitsMajority(leader: NodeId): "The read waits: no majority confirms {leader} as leader.";
        ReadAwaitsOwnEntry(leader: NodeId): "The read waits: {leader} must first commit an entry of its own term.";
        /// `client` is "client A" or "the client", here and below.
        ReadAwaitsLeader(client: TheClient): "The read waits: {client} reaches no leader.";

        /// `writes` is a list such as "x=1 and x=2", or a count such as "5 writes", here and below. The next sentence gives the reason.
        Writes(writes: String, count: usize): "{writes} waits." | "{writes} wait." for count;
        WritesAwaitMajority(writes: String, leader: NodeId, count: usize):
            "{writes} waits: too few servers reply to {leader}." | "{writes} wait: too few servers reply to {leader}." for count;
        WritesAwaitOwnEntry(writes: String, leader: NodeId, count: usize):
            "{writes} waits: {leader} must first commit an entry of its own term." | "{writes} wait: {leader} must first commit an entry of its own term." for count;
        WritesAwaitServer(writes: String, server: NodeId, count: usize):
            "{writes} waits: {server} is paused." | "{writes} wait: {server} is paused." for count;
        WritesAwaitLeader(writes: String, client: TheClient, count: usize):
            "{writes} waits: {client} reaches no leader." | "{writes} wait: {client} reaches no leader." for count;

        /// `write` is a key and its value, such as "x=1", here and below. The next sentence gives the reason.
        Retry(write: WriteName): "The retry of {write} waits.";
        RetryAwaitsMajority(write: WriteName, leader: NodeId): "The retry of {write} waits: too few servers reply to {leader}.";
        RetryAwaitsOwnEntry(write: WriteName, leader: NodeId): "The retry of {write} waits: {leader} must first commit an entry of its own term.";
        RetryAwaitsServer(write: WriteName, server: NodeId): "The retry of {write} waits: {server} is paused.";
        RetryAwaitsLeader(write: WriteName, client: TheClient): "The retry of {write} waits: {client} reaches no leader.";
    }
}

/// A request of the last action that gets no further until somebody acts on the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WaitingRequest {
    pub request: u64,
    pub client: TheClient,
    pub kind: WaitingKind,
    /// `None` if the reason is that the cluster cannot commit, which its situation explains.
    pub holdup: Option<Holdup>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WaitingKind {
    Read,
    /// The write comes last, after the earlier ones that wait for the same reason.
    Writes(Vec<NamedWrite>),
    Retry {
        write: NamedWrite,
        /// `true` if an earlier attempt is committed.
        is_committed: bool,
    },
}

impl WaitingRequest {
    pub(super) fn of(
        situation: &Situation,
        before: &BeforeAction,
        run: ObservedRun<'_>,
    ) -> Option<Self> {
        let world = run.world;
        let open = || {
            let numbers = world.open_requests();
            numbers.filter_map(|number| world.operation(number))
        };
        let is_sent_last = |record: &&OperationRecord| before.has_sent(record.number, run);

        let mut newest_first = open().rev().filter(is_sent_last);
        let mut waiting = newest_first.find_map(|record| Self::of_one(record, situation, run))?;

        if matches!(waiting.kind, WaitingKind::Writes(_)) {
            let all = open().filter_map(|record| Self::of_one(record, situation, run));
            let alike = all.filter(|other| waiting.takes_along(other));
            let writes = alike.flat_map(|other| other.writes().to_vec());
            waiting.kind = WaitingKind::Writes(writes.collect());
        }
        Some(waiting)
    }

    fn of_one(
        record: &OperationRecord,
        situation: &Situation,
        run: ObservedRun<'_>,
    ) -> Option<Self> {
        let request = record.number;
        if MissingResult::of(record, run.world)? != MissingResult::Awaited {
            return None;
        }

        let is_read = record.operation.is_read();
        let holdup = Holdup::of(request, run.world);
        let holdup = match situation {
            Situation::Unsettled(_) => None,
            // A read needs no commit: it waits for a majority to confirm its leader. Under other quorums, that would be false.
            _ if situation.is_hopeless() => {
                let has_own_reason =
                    is_read && run.world.config().raft.policy.commits_by_majority();
                holdup.filter(|holdup| has_own_reason && matches!(holdup, Holdup::LacksMajority(_)))
            }
            _ => Some(holdup?),
        };

        let kind = if is_read {
            WaitingKind::Read
        } else {
            WaitingKind::of_write(record, situation, run)?
        };
        Some(Self {
            request,
            client: TheClient::of(request, run.world),
            kind,
            holdup,
        })
    }

    /// `true` if its sentence is also true of the other request, and that is no later one.
    fn takes_along(&self, other: &Self) -> bool {
        let names_client = self.holdup == Some(Holdup::NoLeader);
        other.request <= self.request
            && other.holdup == self.holdup
            && (other.client == self.client || !names_client)
    }

    /// Empty for a read.
    pub fn writes(&self) -> &[NamedWrite] {
        match &self.kind {
            WaitingKind::Read => &[],
            WaitingKind::Writes(writes) => writes,
            WaitingKind::Retry { write, .. } => std::slice::from_ref(write),
        }
    }

    /// The writes whose names the sentence has, each with the state of its entry.
    pub(super) fn named(&self) -> impl Iterator<Item = (&NamedWrite, EntryFate)> {
        let is_committed =
            matches!(self.kind, WaitingKind::Retry { is_committed, .. } if is_committed);
        within_limit(self.writes()).iter().map(move |write| {
            if is_committed {
                (write, EntryFate::Committed)
            } else if write.term == Term::ZERO {
                (write, EntryFate::Requested)
            } else {
                (write, EntryFate::Stored)
            }
        })
    }

    /// `None` if the question about the situation serves.
    pub(super) fn question(&self) -> Option<WhyQuestion> {
        let holdup = self.holdup?;
        Some(match self.writes().last() {
            Some(write) => WhyQuestion::WaitingWrite(write.name.clone(), self.request, holdup),
            None => WhyQuestion::WaitingRead(self.request, holdup),
        })
    }

    pub fn say(&self, lang: Lang) -> String {
        let line = match &self.kind {
            WaitingKind::Read => self.line_of_read(),
            WaitingKind::Writes(writes) => {
                self.line_of_writes(names_or_count(writes, lang), writes.len())
            }
            WaitingKind::Retry { write, .. } => self.line_of_retry(write.name.clone()),
        };
        line.say(lang)
    }

    const fn line_of_read(&self) -> WaitLine {
        match self.holdup {
            // A read leaves a paused server by itself.
            None | Some(Holdup::Paused(_)) => WaitLine::Read,
            Some(Holdup::LacksMajority(leader)) => WaitLine::ReadAwaitsMajority(leader),
            Some(Holdup::LacksOwnEntry(leader)) => WaitLine::ReadAwaitsOwnEntry(leader),
            Some(Holdup::NoLeader) => WaitLine::ReadAwaitsLeader(self.client),
        }
    }

    const fn line_of_writes(&self, writes: String, count: usize) -> WaitLine {
        match self.holdup {
            None => WaitLine::Writes(writes, count),
            Some(Holdup::LacksMajority(id)) => WaitLine::WritesAwaitMajority(writes, id, count),
            Some(Holdup::LacksOwnEntry(id)) => WaitLine::WritesAwaitOwnEntry(writes, id, count),
            Some(Holdup::Paused(id)) => WaitLine::WritesAwaitServer(writes, id, count),
            Some(Holdup::NoLeader) => WaitLine::WritesAwaitLeader(writes, self.client, count),
        }
    }

    const fn line_of_retry(&self, write: WriteName) -> WaitLine {
        match self.holdup {
            None => WaitLine::Retry(write),
            Some(Holdup::LacksMajority(leader)) => WaitLine::RetryAwaitsMajority(write, leader),
            Some(Holdup::LacksOwnEntry(leader)) => WaitLine::RetryAwaitsOwnEntry(write, leader),
            Some(Holdup::Paused(server)) => WaitLine::RetryAwaitsServer(write, server),
            Some(Holdup::NoLeader) => WaitLine::RetryAwaitsLeader(write, self.client),
        }
    }
}

impl WaitingKind {
    /// `None` for a write whose fate has a sentence of its own. A retry waits even if an earlier attempt is committed.
    fn of_write(
        write: &OperationRecord,
        situation: &Situation,
        run: ObservedRun<'_>,
    ) -> Option<Self> {
        let is_retry = run.chronicle.last_retry(write.number).is_some();
        let term = match EntryStanding::of(write.number, run.witness) {
            EntryStanding::Committed(_) if !is_retry => return None,
            EntryStanding::Committed(entry) | EntryStanding::Open(entry) => entry.term,
            EntryStanding::NotAppended
            | EntryStanding::Forgotten
            | EntryStanding::Deleted(..)
            | EntryStanding::Superseded(_) => Term::ZERO,
        };

        let change = has_fates(run).then(|| FateChange::of(write, run)).flatten();
        let fate = change.map(|change| change.fate);
        if fate == Some(WriteFate::Gone)
            || fate == Some(WriteFate::Stuck) && !situation.is_hopeless()
        {
            return None;
        }

        let named = NamedWrite::in_term(write, term, run.world);
        Some(if is_retry {
            Self::Retry {
                write: named,
                is_committed: fate == Some(WriteFate::Committed),
            }
        } else {
            Self::Writes(vec![named])
        })
    }
}
