//! Puts explanations of log entries in words.

use flotilla_raft::{LogIndex, NodeId, Term};
use flotilla_text::i18n::{Lang, catalogue, paragraph};

use super::{Rounded, Say, names, quorum, replaced, share, those};
use crate::explain::observed::{Commit, Removal, RemovedBy};
use crate::explain::state::{EntryStatus, EntryWhy, MissingCopies, Uncommitted};

catalogue! {
    EntryTexts {
        retry(first: LogIndex): "This entry is a retry of entry {first}. The request takes effect only once (§8).";
        empty_log: "There is no such entry. The log is empty (§5.3).";
        absent(last: LogIndex): "There is no such entry. The log ends with entry {last} (§5.3).";
        in_snapshot(index: LogIndex):
            "This entry was committed, applied and then discarded. A snapshot covers the log up to entry {index} (§7).";

        committed(index: LogIndex): "This entry is committed: this server's commitIndex is {index} (§5.3).";
        not_applied: "This server has not applied it yet.";
        known_to(server: NodeId): "This entry is committed, and {server} knows that.";
        /// It does not know that the entry is committed.
        follower_unaware: "This server does not know yet, and will find out when it hears from a leader (§5.3).";
        /// It does not know that the entry is committed.
        unaware: "This server does not know (§5.3).";
        /// It does not know that the entry is committed.
        down_unaware: "This server is down, so it has no commitIndex (Figure 2, volatile state).";
        /// It does not know that the entry is committed.
        outdated_unaware(term: Term):
            "This server does not know yet. It was elected in term {term}, and has not heard that this term is over (§5.1).";
        /// It does not know that the entry is committed.
        leader_unaware_until(index: LogIndex, term: Term):
            "This server is the leader, but does not know yet. It will find out when it commits entry {index}, which is from term {term}, its current term (§5.4.2).";
        /// It does not know that the entry is committed.
        leader_unaware(term: Term):
            "This server is the leader, but does not know yet. It will find out when it commits an entry from term {term}, its current term (§5.4.2).";
        committed_unknown(term: Term): "This entry from term {term} is committed.";
        nobody_knows:
            "No server that is up knows this. The servers will find out only when a leader commits an entry from its own term (§5.4.2).";
        unknown_to_all: "No server that is up knows this (§5.4.2).";
        uncounted:
            "This entry is committed: a majority stored it, or a later entry, during that entry's own term. No server knows this yet (§5.4.2).";
        uncounted_by_changed_rules:
            "This entry is committed: as many servers as the changed rules require stored it, or a later entry, during that entry's own term. No server knows this yet (§5.4.2).";
        /// "That" is that the entry is committed.
        leader_finds_out: "Only a leader can find that out.";
        /// `stored` is a count such as "2 of 5 servers".
        too_few_known(leader: NodeId, stored: &str, needed: &str):
            "The leader, {leader}, knows that the entry is stored on {stored}, but needs {needed} to advance its commitIndex (§5.3).";
        counts_own_term(leader: NodeId, term: Term):
            "The leader, {leader}, counts replicas only for entries from term {term}, its current term (§5.4.2).";
        declared: "A server has declared this entry committed.";
        lacks_majority:
            "But the run shows too few servers that stored it, or a later entry, during that entry's own term (§5.4.2).";
        committed_by(leader: NodeId, term: Term, time: &str):
            "{leader}, the leader of term {term}, advanced its commitIndex over the entry at {time} (§5.4.2).";
        committed_on(leader: NodeId, term: Term, time: &str, servers: &str, count: usize, index: LogIndex):
            "{leader}, the leader of term {term}, advanced its commitIndex over the entry at {time}, when {servers} had stored the log up to entry {index} (§5.4.2)."
            | "{leader}, the leader of term {term}, advanced its commitIndex over the entry at {time}, when {servers} had stored the log up to entry {index} (§5.4.2)." for count;

        superseded(term: Term, other_term: Term):
            "This entry will never be committed. It is from term {term}, and an entry from term {other_term} is already committed at the same index.";
        rivalled(term: Term, other_term: Term):
            "This entry is from term {term}, but an entry from term {other_term} was declared committed at the same index (§5.3).";
        replaced_by_snapshot(server: NodeId):
            "{server} has the committed entry in a snapshot. When that snapshot reaches this server, it will replace this log (§7).";
        will_be_overwritten(server: NodeId):
            "{server} knows of that commit. This entry will be overwritten when a leader sends the committed one (§5.3).";

        uncommitted: "This entry is uncommitted.";
        needs_leader: "Only a leader can commit it.";
        /// "It" is the entry.
        conflicts(term: Term, leader: NodeId, leader_term: Term, other_term: Term):
            "It is from term {term}, but {leader}, the leader of term {leader_term}, has an entry from term {other_term} at this index. If {leader} remains leader and reaches this server, its entry will overwrite this one (§5.3).";
        /// "It" is the entry.
        not_on_leader(term: Term, leader: NodeId, leader_term: Term):
            "It is from term {term}, and {leader}, the leader of term {leader_term}, does not have it (§5.3).";
        /// `stored` is a count such as "2 of 5 servers".
        too_few(leader: NodeId, stored: &str, needed: &str):
            "The leader, {leader}, knows that the entry is stored on {stored}, but needs {needed} to commit it (§5.3).";
        /// "It" is the entry, and `stored` is a count such as "3 of 5 servers".
        earlier_term(term: Term, stored: &str, leader: NodeId, leader_term: Term):
            "It is from term {term} and is stored on {stored}. {leader}, the leader of term {leader_term}, does not commit an entry from an earlier term by counting replicas (§5.4.2).";
        /// `stored` is a count such as "2 of 5 servers".
        with_own_entry(leader: NodeId, index: LogIndex, stored: &str):
            "{leader} can commit this entry indirectly, by committing its own entry {index}, which it knows to be stored on {stored}.";
        /// `stored` is a count such as "3 of 5 servers".
        stopped(leader: NodeId, stored: &str, index: LogIndex, term: Term):
            "The leader, {leader}, knows that the entry is stored on {stored}. But {leader} stops at entry {index}, which is from the earlier term {term}, and checks no later entry (§5.4.2).";
        /// `stored` is a count such as "3 of 5 servers".
        at_next_reply(leader: NodeId, stored: &str):
            "The leader, {leader}, knows that the entry is stored on a majority ({stored}), and will commit it when the next reply arrives (§5.3).";
        /// `stored` is a count such as "2 of 5 servers".
        counted(leader: NodeId, stored: &str): "{leader} knows that the entry is stored on {stored} (§5.3).";
        /// "It" is the entry.
        unseen(term: Term, leader: NodeId):
            "It is from term {term}, and the trace does not show how many replicas {leader} has counted (§5.3).";

        own_disk_hangs: "The leader's own disk hangs, but heartbeats need no disk.";
        check_quorum_passes: "CheckQuorum does not notice the fault.";
        own_disk_busy: "The leader is still writing to its own disk.";
        unsent: "The leader sends an entry only after it has written the entry to its own disk.";
        down(servers: &str, count: usize): "{servers} is down." | "{servers} are down." for count;
        paused(servers: &str, count: usize): "{servers} is paused." | "{servers} are paused." for count;
        cut(servers: &str): "The leader cannot get replies from {servers}.";
        hung(servers: &str, count: usize): "The disk of {servers} hangs." | "The disks of {servers} hang." for count;
        under_way(servers: &str, count: usize):
            "The leader is still waiting for an acknowledgement from {servers}."
            | "The leader is still waiting for acknowledgements from {servers}." for count;

        deleted_by_conflict(time: &str, leader: NodeId, term: Term):
            "The entry that used to be at this index was deleted at {time}, because it conflicted with an entry from {leader}, the leader of term {term} (§5.3).";
        deleted_by_snapshot(time: &str):
            "The entry that used to be at this index was deleted at {time}, when a snapshot replaced the log (§7).";
        deleted_without_rule(time: &str):
            "The entry that used to be at this index was deleted at {time}, although no rule of the paper calls for that.";
        deleted_by_leader(time: &str):
            "The entry that used to be at this index was deleted at {time}. Its server was the leader, and a leader must never delete entries from its log (§5.3).";
        lost_in_crash(time: &str):
            "The entry that used to be at this index was lost at {time}, when its server crashed before the entry reached the disk.";
        unreported: "The server had not yet acknowledged the entry (Figure 2, persistent state).";
        perhaps_reported: "The server may already have acknowledged the entry (Figure 2, persistent state).";
    }
}

impl Say for EntryWhy {
    fn say(&self, lang: Lang) -> String {
        let mut sentences = vec![self.state.say(lang)];
        sentences.extend(
            self.retry_of
                .map(|first| EntryTexts::new(lang).retry(first)),
        );
        sentences.extend(self.removed.map(|removal| removal.say(lang)));
        paragraph(sentences, lang)
    }
}

impl Say for EntryStatus {
    fn say(&self, lang: Lang) -> String {
        let texts = EntryTexts::new(lang);
        match *self {
            Self::Absent {
                last: LogIndex::ZERO,
            } => texts.empty_log().to_owned(),
            Self::Absent { last } => texts.absent(last),
            Self::InSnapshot { snapshot } => texts.in_snapshot(snapshot),
            Self::Committed {
                commit_index,
                first,
                applied,
                ..
            } => {
                let pending = if applied { "" } else { texts.not_applied() };
                paragraph(
                    [
                        &texts.committed(commit_index),
                        pending,
                        &say_commit(first, lang),
                    ],
                    lang,
                )
            }
            Self::CommittedElsewhere {
                by, commit_index, ..
            } => {
                let unaware = match commit_index {
                    Some(_) => texts.follower_unaware(),
                    None => texts.down_unaware(),
                };
                paragraph([&texts.known_to(by), unaware], lang)
            }
            Self::LeaderUnaware {
                by,
                current_term,
                own,
                is_outdated,
                ..
            } => {
                let unaware = match own {
                    _ if is_outdated => texts.outdated_unaware(current_term),
                    Some(own) => texts.leader_unaware_until(own, current_term),
                    None => texts.leader_unaware(current_term),
                };
                paragraph([texts.known_to(by), unaware], lang)
            }
            Self::CommittedUnknown { term, first } => {
                let committed = texts.committed_unknown(term);
                paragraph(
                    [&committed, &say_commit(first, lang), texts.nobody_knows()],
                    lang,
                )
            }
            Self::CommittedUncounted {
                term,
                ref what,
                by_majority,
            } => {
                let fact = if by_majority {
                    texts.uncounted()
                } else {
                    texts.uncounted_by_changed_rules()
                };
                paragraph([fact, &what.why_unknown(term, texts)], lang)
            }
            Self::Declared {
                first,
                lacks_majority,
                ..
            } => {
                let doubt = if lacks_majority {
                    texts.lacks_majority()
                } else {
                    ""
                };
                paragraph([texts.declared(), &say_commit(first, lang), doubt], lang)
            }
            Self::Superseded {
                term,
                committed,
                by,
                is_dropped,
            } => {
                let then = match by {
                    None => texts.nobody_knows().to_owned(),
                    Some(by) if is_dropped => texts.replaced_by_snapshot(by),
                    Some(by) => texts.will_be_overwritten(by),
                };
                paragraph([texts.superseded(term, committed), then], lang)
            }
            Self::Waits { term, ref what } => {
                paragraph([texts.uncommitted(), &what.reasons(term, texts)], lang)
            }
            Self::Unguaranteed {
                ref facts,
                ref lapse,
            } => paragraph([facts.without_forecast(texts), lapse.say(lang)], lang),
        }
    }
}

/// An empty text if the commit is not remembered.
fn say_commit(commit: Option<Commit>, lang: Lang) -> String {
    commit.map(|commit| commit.say(lang)).unwrap_or_default()
}

impl EntryStatus {
    fn without_forecast(&self, texts: EntryTexts) -> String {
        let lang = texts.lang();
        let uncommitted = |reason: String| paragraph([texts.uncommitted(), &reason], lang);
        match *self {
            Self::CommittedElsewhere { by, .. } | Self::LeaderUnaware { by, .. } => {
                paragraph([&texts.known_to(by), texts.unaware()], lang)
            }
            Self::CommittedUnknown { term, first } => {
                let commit = say_commit(first, lang);
                paragraph(
                    [
                        &texts.committed_unknown(term),
                        &commit,
                        texts.unknown_to_all(),
                    ],
                    lang,
                )
            }
            Self::Superseded {
                term, committed, ..
            } => texts.rivalled(term, committed),
            Self::Waits {
                term,
                what:
                    Uncommitted::NotOnLeader {
                        leader,
                        leader_term,
                        ..
                    },
            } => uncommitted(texts.not_on_leader(term, leader, leader_term)),
            Self::Waits {
                what: Uncommitted::AtNextAnswer { leader, on },
                ..
            } => uncommitted(texts.counted(leader, &share(on, lang))),
            Self::Absent { .. }
            | Self::InSnapshot { .. }
            | Self::Committed { .. }
            | Self::CommittedUncounted { .. }
            | Self::Declared { .. }
            | Self::Waits { .. }
            | Self::Unguaranteed { .. } => self.say(lang),
        }
    }
}

impl Uncommitted {
    /// The reasons for which no leader knows that an entry of that term is committed. They make no forecast.
    fn why_unknown(&self, term: Term, texts: EntryTexts) -> String {
        let lang = texts.lang();
        match *self {
            Self::NoLeader(ref why) => paragraph([texts.leader_finds_out(), &why.say(lang)], lang),
            Self::NotOnLeader {
                leader,
                leader_term,
                ..
            } => texts.not_on_leader(term, leader, leader_term),
            Self::TooFew {
                leader,
                on,
                missing,
            } => {
                let too_few = texts.too_few_known(leader, &share(on, lang), &quorum(on, lang));
                paragraph([too_few, missing.say(lang)], lang)
            }
            Self::OlderTerm {
                leader,
                current_term,
                missing,
                ..
            } => {
                let missing = missing.map(|missing| missing.say(lang)).unwrap_or_default();
                paragraph([texts.counts_own_term(leader, current_term), missing], lang)
            }
            Self::AtNextAnswer { leader, on } => texts.counted(leader, &share(on, lang)),
            Self::Stopped { .. } | Self::Replaced { .. } | Self::Unseen { .. } => {
                self.reasons(term, texts)
            }
        }
    }

    /// The sentences after "This entry is uncommitted.", for an entry of that term.
    fn reasons(&self, term: Term, texts: EntryTexts) -> String {
        let lang = texts.lang();
        match *self {
            Self::NoLeader(ref why) => paragraph([texts.needs_leader(), &why.say(lang)], lang),
            Self::NotOnLeader {
                leader,
                leader_term,
                found,
            } => match found {
                Some(found) => texts.conflicts(term, leader, leader_term, found),
                None => texts.not_on_leader(term, leader, leader_term),
            },
            Self::TooFew {
                leader,
                on,
                missing,
            } => {
                let too_few = texts.too_few(leader, &share(on, lang), &quorum(on, lang));
                paragraph([too_few, missing.say(lang)], lang)
            }
            Self::OlderTerm {
                leader,
                current_term,
                own,
                missing,
                stored,
                ..
            } => {
                let stored = share(stored, lang);
                let mut sentences = vec![texts.earlier_term(term, &stored, leader, current_term)];
                sentences.extend(
                    own.map(|(index, on)| texts.with_own_entry(leader, index, &share(on, lang))),
                );
                sentences.extend(missing.map(|missing| missing.say(lang)));
                paragraph(sentences, lang)
            }
            Self::Stopped {
                leader,
                on,
                at,
                entry_term,
            } => texts.stopped(leader, &share(on, lang), at, entry_term),
            Self::AtNextAnswer { leader, on } => texts.at_next_reply(leader, &share(on, lang)),
            Self::Replaced { leader, on, by } => paragraph(
                [
                    texts.counted(leader, &share(on, lang)),
                    replaced(leader, by, lang),
                ],
                lang,
            ),
            Self::Unseen { leader } => texts.unseen(term, leader),
        }
    }
}

impl Say for MissingCopies {
    fn say(&self, lang: Lang) -> String {
        let texts = EntryTexts::new(lang);
        let of_leader = [
            (self.own_hangs, texts.own_disk_hangs()),
            (
                self.own_hangs && self.check_quorum,
                texts.check_quorum_passes(),
            ),
            (self.own_disk && !self.own_hangs, texts.own_disk_busy()),
            (self.unsent, texts.unsent()),
        ];
        let of_leader = of_leader
            .into_iter()
            .filter_map(|(holds, sentence)| holds.then_some(sentence));

        let of_others = [
            those(self.down, lang, |servers, count| texts.down(servers, count)),
            those(self.paused, lang, |servers, count| {
                texts.paused(servers, count)
            }),
            those(self.cut, lang, |servers, _| texts.cut(servers)),
            those(self.hung, lang, |servers, count| texts.hung(servers, count)),
            those(self.under_way, lang, |servers, count| {
                texts.under_way(servers, count)
            }),
        ];
        paragraph(of_leader.map(str::to_owned).chain(of_others), lang)
    }
}

impl Say for Commit {
    fn say(&self, lang: Lang) -> String {
        let texts = EntryTexts::new(lang);
        let time = self.at.rounded();
        match self.on {
            Some(on) if !on.is_empty() => {
                let servers = names(on, lang);
                texts.committed_on(
                    self.leader,
                    self.term,
                    &time,
                    &servers,
                    on.len(),
                    self.index,
                )
            }
            _ => texts.committed_by(self.leader, self.term, &time),
        }
    }
}

impl Say for Removal {
    fn say(&self, lang: Lang) -> String {
        let texts = EntryTexts::new(lang);
        let time = &self.at.rounded();
        let lost = |reported: &str| paragraph([&texts.lost_in_crash(time), reported], lang);
        match self.by {
            RemovedBy::Conflict(leader, term) => texts.deleted_by_conflict(time, leader, term),
            RemovedBy::Snapshot => texts.deleted_by_snapshot(time),
            RemovedBy::NoRule => texts.deleted_without_rule(time),
            RemovedBy::ItsLeader => texts.deleted_by_leader(time),
            RemovedBy::Crash => lost(texts.unreported()),
            RemovedBy::CrashAfterAnswer => lost(texts.perhaps_reported()),
        }
    }
}
