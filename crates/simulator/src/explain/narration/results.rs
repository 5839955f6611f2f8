//! Chooses the writes whose fates a resting headline tells, and words these fates.

use std::fmt::Display;

use flotilla_raft::{NodeId, Term, Time};
use flotilla_text::i18n::{Lang, Placeholder, catalogue, list_with_and, say};

use super::requests::NAMED_MAX;
use super::short_form;
use crate::explain::facts::{FateChange, WriteFate, has_fates};
use crate::explain::observed::Observers;
use crate::explain::wording::{EntryFate, TheClient};
use crate::sim::{OperationRecord, World};

catalogue! {
    enum FateLine {
        Survived(writes: String, count: usize): "{writes} has survived." | "{writes} have survived." for count;
        Saved(writes: String, count: usize): "{writes} is saved." | "{writes} are saved." for count;
        Committed(writes: String, client: TheClient, count: usize):
            "{writes} is committed, but {client} does not know." | "{writes} are committed, but {client} does not know." for count;
        Stuck(writes: String, count: usize): "{writes} is stuck at the old leader." | "{writes} are stuck at the old leader." for count;
        Gone(writes: String, count: usize): "{writes} is gone: it was never committed." | "{writes} are gone: they were never committed." for count;
        Uncommitted(writes: String, count: usize): "{writes} is not committed yet." | "{writes} are not committed yet." for count;
        Untaken(writes: String, count: usize): "{writes} has reached no leader." | "{writes} have reached no leader." for count;
    }
}

/// A network with more sides would make the headline too long.
const SIDES_MAX: usize = 2;

/// Writes that have come to the same fate together.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WriteResult {
    pub fate: WriteFate,
    /// In the order of their presses, and never empty.
    pub writes: Vec<NamedWrite>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NamedWrite {
    pub request: u64,
    /// A key and its value, such as `x=1`.
    pub name: String,
    pub client: TheClient,
    /// The term of its entry, or 0 without one.
    pub term: Term,
}

/// The question why a write has its fate.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FateQuestion {
    pub fate: WriteFate,
    pub write: NamedWrite,
}

/// The times of the user's actions so far.
pub(crate) struct ActionTimes {
    pub all: Vec<Time>,
    pub last_cut: Option<Time>,
}

type Change<'a> = (&'a OperationRecord, FateChange);

impl WriteResult {
    /// The latest result on each side of the network. A write that is not saved comes first.
    pub(super) fn latest(actions: &ActionTimes, run: Observers<'_>) -> Vec<Self> {
        let world = run.world;
        if !has_fates(run) {
            return Vec::new();
        }

        let records = world
            .requests()
            .filter_map(|number| world.operation(number));
        let mut changes =
            Vec::from_iter(records.filter_map(|write| Some((write, FateChange::of(write, run)?))));
        changes.sort_by_key(|(write, change)| (change.at, write.number));

        // A write that was settled before a partition belongs to neither side.
        let sides = world.sides();
        if sides.len() > 1 {
            changes.retain(|(_, change)| {
                !change.fate.is_settled() || Some(change.at) > actions.last_cut
            });
        }
        let side_of = |write: &OperationRecord| {
            let place = place_of(write.number, world).or(world.leader())?;
            sides.iter().position(|side| side.contains(place))
        };

        let mut results = Vec::new();
        while let Some(&latest) = changes.last()
            && results.len() < SIDES_MAX
        {
            let side = changes.extract_if(.., |(write, _)| side_of(write) == side_of(latest.0));
            results.push(Self::shared_with(latest, side.collect(), actions, world));
        }
        results.sort_by_key(|result| result.fate.is_saved());
        results
    }

    /// Names the writes with the same fate. Settled ones share a change only if no action has come between them.
    fn shared_with(
        (last_write, last): Change<'_>,
        mut changes: Vec<Change<'_>>,
        actions: &ActionTimes,
        world: &World,
    ) -> Self {
        let actions_until = |at| actions.all.partition_point(|&action| action <= at);
        let client = TheClient::of(last_write.number, world);

        changes.retain(|(write, change)| {
            let fits_words =
                last.fate != WriteFate::Committed || TheClient::of(write.number, world) == client;
            let is_together =
                !last.fate.is_settled() || actions_until(change.at) == actions_until(last.at);
            change.fate == last.fate && is_together && fits_words
        });
        changes.sort_by_key(|(write, _)| write.number);

        let writes = changes.iter();
        Self {
            fate: last.fate,
            writes: Vec::from_iter(
                writes.map(|(write, change)| NamedWrite::of(write, change, world)),
            ),
        }
    }

    /// The writes whose names the sentence has.
    pub fn named(&self) -> Vec<&NamedWrite> {
        match &self.writes[..] {
            [first, .., last] if self.writes.len() > NAMED_MAX => vec![first, last],
            all => Vec::from_iter(all),
        }
    }

    pub const fn entry_fate(&self) -> EntryFate {
        match self.fate {
            WriteFate::Survived | WriteFate::Saved | WriteFate::Committed => EntryFate::Committed,
            WriteFate::Stuck | WriteFate::Uncommitted => EntryFate::Stored,
            WriteFate::Gone => EntryFate::Removed,
            WriteFate::Untaken => EntryFate::Requested,
        }
    }

    pub fn question(&self) -> Option<FateQuestion> {
        Some(FateQuestion {
            fate: self.fate,
            write: self.writes.last()?.clone(),
        })
    }

    pub fn say(&self, lang: Lang) -> String {
        let count = self.writes.len();
        let client = self.writes.first().map(|write| write.client);
        let client = client.unwrap_or_default();
        let writes = match &self.named()[..] {
            [first, last] if count > NAMED_MAX => format!("{} … {}", first.name, last.name),
            all => list_with_and(all.iter().map(|write| &write.name), lang),
        };

        let line = match self.fate {
            WriteFate::Survived => FateLine::Survived(writes, count),
            WriteFate::Saved => FateLine::Saved(writes, count),
            WriteFate::Committed => FateLine::Committed(writes, client, count),
            WriteFate::Stuck => FateLine::Stuck(writes, count),
            WriteFate::Gone => FateLine::Gone(writes, count),
            WriteFate::Uncommitted => FateLine::Uncommitted(writes, count),
            WriteFate::Untaken => FateLine::Untaken(writes, count),
        };
        line.say(lang)
    }
}

impl NamedWrite {
    pub(super) fn of(write: &OperationRecord, change: &FateChange, world: &World) -> Self {
        Self {
            request: write.number,
            name: short_form(&write.operation),
            client: TheClient::of(write.number, world),
            term: change.entry.map_or(Term::ZERO, |entry| entry.term),
        }
    }
}

impl Placeholder for FateQuestion {
    fn in_lang(&self, lang: Lang) -> impl Display {
        let write = &self.write.name;
        let client = self.write.client;
        match self.fate {
            WriteFate::Survived => say!(lang, "Why has {write} survived?", write),
            WriteFate::Saved => say!(lang, "Why is {write} saved?", write),
            WriteFate::Committed => say!(
                lang,
                "Why does {client} not know that {write} is committed?",
                client,
                write
            ),
            WriteFate::Stuck => say!(lang, "Why is {write} stuck?", write),
            WriteFate::Gone => say!(lang, "Why is {write} gone?", write),
            WriteFate::Uncommitted => say!(lang, "Why is {write} not committed yet?", write),
            WriteFate::Untaken => say!(lang, "Why has {write} reached no leader?", write),
        }
    }
}

/// The server at or beside which a request began. `None` for a client that reaches every server.
pub fn place_of(request: u64, world: &World) -> Option<NodeId> {
    let beside = world.sender(request)?.place();
    beside.or(world.named_server_of(request))
}
