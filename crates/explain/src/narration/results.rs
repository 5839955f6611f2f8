//! Chooses the writes whose fates a resting headline tells, and words these fates.

use std::fmt::Display;

use flotilla_raft::{NodeId, Span, Term};
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::{OperationRecord, RegionName, Server, World};
use flotilla_text::i18n::{Lang, Placeholder, catalogue, list_with_and, paragraph, say};

use super::requests::{NAMED_MAX, count_of_writes};
use super::{ActionPast, WhyQuestion};
use crate::facts::{
    FateChange, WriteFate, WriteTime, has_fates, is_recognised_retry, overtaking_write,
};
use crate::observed::ObservedRun;
use crate::wording::{EntryFate, InWords, TheClient, WriteName, quoted};

catalogue! {
    enum FateLine {
        Survived(write: String): "{write} has survived.";
        NoneLost: "No saved write was lost.";
        /// `writes` is a list such as "x=1 and x=2", or a count such as "5 writes", here and below.
        Saved(writes: String, count: usize): "{writes} is saved." | "{writes} are saved." for count;
        Committed(writes: String, client: TheClient, count: usize):
            "{writes} is committed, but {client} does not know." | "{writes} are committed, but {client} does not know." for count;
        Stuck(writes: String, count: usize): "{writes} is stuck at the old leader." | "{writes} are stuck at the old leader." for count;
        Gone(writes: String, count: usize): "{writes} is gone: it was never committed." | "{writes} are gone: they were never committed." for count;
        Uncommitted(writes: String, count: usize): "{writes} is not committed yet." | "{writes} are not committed yet." for count;
        Untaken(writes: String): "No leader has accepted {writes}.";

        /// `time` is a duration, here and below.
        SavedIn(write: WriteName, time: InWords<Span>): "{write} was saved in {time}.";
        SavedFarIn(write: WriteName, time: InWords<Span>, region: RegionName): "{write} was saved in {time}, by a leader in {region}.";
        Completed(server: NodeId, region: RegionName, time: InWords<Span>): "{server} in {region} completed the majority after {time}.";

        /// `write` and `later` are keys with their values, such as "x=1".
        SavedLate(write: WriteName, later: WriteName): "{write} is saved, after {later}.";
        TookEffectLate(write: WriteName, later: WriteName): "{write} took effect after {later}.";
        IsNow(key: String, value: String): "So {key} is now {value}.";
        IsNowEmpty(key: String): "So {key} now has no value.";
        Recognised(write: WriteName): "The retry of {write} changed nothing.";
        IsStill(key: String, value: String): "{key} is still {value}.";
        IsStillEmpty(key: String): "{key} still has no value.";
    }
}

/// More fates would make the headline too long.
const FATES_MAX: usize = 2;

/// Writes that have come to the same fate together.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WriteResult {
    pub fate: WriteFate,
    /// In the order of their presses, and never empty.
    pub writes: Vec<NamedWrite>,
    /// Only saved writes have one.
    pub retry: Option<RetryEffect>,
    /// Only a single saved write has one, and only in a cluster with regions.
    pub time: Option<WriteTime>,
}

/// What a further attempt at a write has done to its key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RetryEffect {
    pub request: u64,
    /// The later write after which it took effect. `None` if a server has recognised the retry.
    pub after: Option<WriteName>,
    pub key: String,
    /// The present value in the leader's store.
    pub value: Option<String>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NamedWrite {
    pub request: u64,
    pub name: WriteName,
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

type Change<'a> = (&'a OperationRecord, FateChange);

impl WriteResult {
    /// The fates that have changed since the last action. Stuck writes stay in sight beside them.
    pub(super) fn news(leader: &Server, past: ActionPast<'_>, run: ObservedRun<'_>) -> Vec<Self> {
        let mut news = changes(run);
        news.retain(|(write, change)| past.before.is_new_fate(write.number, change));
        if news.is_empty() {
            return Vec::new();
        }
        if news.iter().all(has(WriteFate::Stuck)) {
            return Self::while_stuck(leader, past, run);
        }

        // That earlier writes have survived is the least of all news.
        if !news.iter().all(has(WriteFate::Survived)) {
            news.retain(|(_, change)| change.fate != WriteFate::Survived);
        }
        Self::beside_stuck_writes(news, leader, past, run)
    }

    /// The writes on both sides of a partition. Empty unless one is stuck.
    pub(super) fn while_stuck(
        leader: &Server,
        past: ActionPast<'_>,
        run: ObservedRun<'_>,
    ) -> Vec<Self> {
        let mut others = changes(run);
        if !others.iter().any(has(WriteFate::Stuck)) {
            return Vec::new();
        }

        // A write that got its fate before the partition belongs to neither side.
        let is_cut = run.world.sides().len() > 1;
        others.retain(|(_, change)| is_cut && Some(change.at) > past.last_cut);
        Self::beside_stuck_writes(others, leader, past, run)
    }

    /// Groups the writes of the last action, then all stuck writes, and then the `others` by their latest fates.
    fn beside_stuck_writes<'a>(
        mut others: Vec<Change<'a>>,
        leader: &Server,
        past: ActionPast<'_>,
        run: ObservedRun<'a>,
    ) -> Vec<Self> {
        others.retain(|(_, change)| change.fate != WriteFate::Stuck);
        others.extend(changes(run).into_iter().filter(has(WriteFate::Stuck)));
        others.sort_by_key(|(write, _)| past.before.has_sent(write.number, run));

        let mut results = Vec::new();
        while let Some(&(latest, FateChange { fate, .. })) = others.last()
            && results.len() < FATES_MAX
        {
            // Only the sentence about a committed write names its client.
            let client_of = |write: &OperationRecord| {
                (fate == WriteFate::Committed).then(|| TheClient::of(write.number, run.world))
            };
            let alike = others.extract_if(.., |(write, change)| {
                change.fate == fate && client_of(write) == client_of(latest)
            });
            results.push(Self::of(fate, alike.collect(), leader, run));
        }
        results.sort_by_key(|result| result.fate.is_saved());
        // Two fates leave no room for the time.
        if let [_, second] = &mut results[..] {
            second.time = None;
        }
        results
    }

    fn of(
        fate: WriteFate,
        mut alike: Vec<Change<'_>>,
        leader: &Server,
        run: ObservedRun<'_>,
    ) -> Self {
        alike.sort_by_key(|(write, _)| write.number);
        let retry = match alike[..] {
            [(write, _)] if fate == WriteFate::Saved => RetryEffect::of(write, leader, run),
            // Of several writes, only one that has replaced a later value is worth more words.
            _ if fate == WriteFate::Saved => {
                let newest_first = alike.iter().rev();
                let mut effects =
                    newest_first.filter_map(|(write, _)| RetryEffect::of(write, leader, run));
                effects.find(|effect| effect.after.is_some())
            }
            _ => None,
        };

        let time = match alike[..] {
            [(write, _)] if fate == WriteFate::Saved => WriteTime::of(write, run),
            _ => None,
        };

        let writes = alike.iter();
        let writes = writes.map(|(write, change)| NamedWrite::of(write, change, run.world));
        Self {
            fate,
            writes: writes.collect(),
            retry,
            time,
        }
    }

    /// The writes whose names the sentence has. Empty if it only sums them up.
    pub(crate) fn named(&self) -> &[NamedWrite] {
        // Of several writes that have survived, a later one may have replaced the value of another.
        if self.fate == WriteFate::Survived && self.writes.len() > 1 {
            return &[];
        }
        within_limit(&self.writes)
    }

    pub(crate) const fn entry_fate(&self) -> EntryFate {
        match self.fate {
            WriteFate::Survived | WriteFate::Saved | WriteFate::Committed => EntryFate::Committed,
            WriteFate::Stuck | WriteFate::Uncommitted => EntryFate::Stored,
            WriteFate::Gone => EntryFate::Removed,
            WriteFate::Untaken => EntryFate::Requested,
        }
    }

    fn retried(&self) -> Option<&NamedWrite> {
        let request = self.retry.as_ref()?.request;
        self.writes.iter().find(|write| write.request == request)
    }

    pub(super) fn question(&self) -> Option<WhyQuestion> {
        let write = self.retried().or(self.writes.last())?.clone();
        Some(match self.retry.as_ref().map(|retry| retry.after.clone()) {
            Some(Some(later)) => WhyQuestion::LateWrite(write.name, later, write.request),
            Some(None) => WhyQuestion::NeedlessRetry(write.name, write.request),
            None => WhyQuestion::Fate(FateQuestion {
                fate: self.fate,
                write,
            }),
        })
    }

    pub fn say(&self, lang: Lang) -> String {
        let count = self.writes.len();
        let client = self.writes.first().map(|write| write.client);
        let client = client.unwrap_or_default();
        let writes = names_or_count(&self.writes, lang);

        let retried = self.retry.as_ref().zip(self.retried());
        let effect = retried.map(|(retry, write)| retry.say(write.name.clone(), count == 1, lang));
        if count == 1
            && let Some(effect) = effect
        {
            return effect;
        }

        if let Some((time, write)) = self.time.zip(self.writes.first()) {
            return say_time(write.name.clone(), time, lang);
        }

        let line = match self.fate {
            WriteFate::Survived if count > 1 => FateLine::NoneLost,
            WriteFate::Survived => FateLine::Survived(writes),
            WriteFate::Saved => FateLine::Saved(writes, count),
            WriteFate::Committed => FateLine::Committed(writes, client, count),
            WriteFate::Stuck => FateLine::Stuck(writes, count),
            WriteFate::Gone => FateLine::Gone(writes, count),
            WriteFate::Uncommitted => FateLine::Uncommitted(writes, count),
            WriteFate::Untaken => FateLine::Untaken(writes),
        };
        paragraph([line.say(lang)].into_iter().chain(effect), lang)
    }
}

fn say_time(write: WriteName, time: WriteTime, lang: Lang) -> String {
    let saved = match time.far_leader {
        Some(region) => FateLine::SavedFarIn(write, InWords(time.saved), region),
        None => FateLine::SavedIn(write, InWords(time.saved)),
    };
    let (server, region) = time.decider;
    let completed = FateLine::Completed(server, region, InWords(time.committed));
    paragraph([saved.say(lang), completed.say(lang)], lang)
}

/// Empty if they are too many to name.
pub(super) const fn within_limit(writes: &[NamedWrite]) -> &[NamedWrite] {
    if writes.len() <= NAMED_MAX {
        writes
    } else {
        &[]
    }
}

/// `x=1 and x=2`, or `9 writes`
pub(super) fn names_or_count(writes: &[NamedWrite], lang: Lang) -> String {
    match within_limit(writes) {
        [] => count_of_writes(writes.len(), lang),
        named => list_with_and(named.iter().map(|write| write.name.say(lang)), lang),
    }
}

/// The fates of the user's writes, the latest change last.
fn changes(run: ObservedRun<'_>) -> Vec<Change<'_>> {
    if !has_fates(run) {
        return Vec::new();
    }

    let mut changes = Vec::from_iter(FateChange::of_all(run));
    changes.sort_by_key(|(write, change)| (change.at, write.number));
    changes
}

fn has(fate: WriteFate) -> impl Fn(&Change<'_>) -> bool {
    move |(_, change)| change.fate == fate
}

impl RetryEffect {
    /// `None` for a saved write that took effect in the usual way.
    fn of(write: &OperationRecord, leader: &Server, run: ObservedRun<'_>) -> Option<Self> {
        let key = write.operation.key();
        let present = leader.store().get(key);
        let written = match &write.operation {
            Operation::Put { value, .. } | Operation::Cas { value, .. } => Some(value),
            Operation::Delete { .. } | Operation::Get { .. } => None,
        };

        let after = if is_recognised_retry(write, run) {
            None
        } else {
            let later = overtaking_write(write, run).filter(|_| present == written)?;
            Some(WriteName::of(&later.operation))
        };

        Some(Self {
            request: write.number,
            after,
            key: quoted(key),
            value: present.map(|value| quoted(value)),
        })
    }

    /// Unless the write `is_alone`, an earlier sentence has said that it is saved.
    fn say(&self, write: WriteName, is_alone: bool, lang: Lang) -> String {
        let Self {
            after, key, value, ..
        } = self.clone();
        let of_key = match (&after, value) {
            (Some(_), Some(value)) => FateLine::IsNow(key, value),
            (Some(_), None) => FateLine::IsNowEmpty(key),
            (None, Some(value)) => FateLine::IsStill(key, value),
            (None, None) => FateLine::IsStillEmpty(key),
        };
        let of_write = match after {
            Some(later) if is_alone => FateLine::SavedLate(write, later),
            Some(later) => FateLine::TookEffectLate(write, later),
            None => FateLine::Recognised(write),
        };
        paragraph([of_write.say(lang), of_key.say(lang)], lang)
    }
}

impl NamedWrite {
    /// In the order of their presses.
    pub(crate) fn with_fates(run: ObservedRun<'_>) -> Vec<(WriteFate, Self)> {
        let mut changes = changes(run);
        changes.sort_by_key(|(write, _)| write.number);

        let named =
            |(write, change): &Change<'_>| (change.fate, Self::of(write, change, run.world));
        changes.iter().map(named).collect()
    }

    pub(super) fn of(write: &OperationRecord, change: &FateChange, world: &World) -> Self {
        let term = change.entry.map_or(Term::ZERO, |entry| entry.term);
        Self::in_term(write, term, world)
    }

    pub(super) fn in_term(write: &OperationRecord, term: Term, world: &World) -> Self {
        Self {
            request: write.number,
            name: WriteName::of(&write.operation),
            client: TheClient::of(write.number, world),
            term,
        }
    }
}

impl Placeholder for FateQuestion {
    fn in_lang(&self, lang: Lang) -> impl Display {
        let write = self.write.name.say(lang);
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
            WriteFate::Untaken => say!(lang, "Why has no leader accepted {write}?", write),
        }
    }
}

/// The server at or beside which a request began. `None` for a client that reaches every server.
pub fn place_of(request: u64, world: &World) -> Option<NodeId> {
    let beside = world.sender(request)?.place();
    beside.or(world.named_server_of(request))
}
