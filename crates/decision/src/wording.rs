//! The words of a decision. The paper's names for variables and fields are the same in every language.

use std::cmp::Ordering;
use std::fmt::Display;

use flotilla_explain::wording::{Needed, Say, ServerGroup};
use flotilla_raft::{AppendResult, Body, LogIndex, NodeId, NodeSet, Term, VoteRefusal};
use flotilla_simulator::check::Count;
use flotilla_text::i18n::{Lang, Translated, say, text};

use crate::changes::VariableChange;
use crate::check::{Office, Operands, Ruling};
use crate::decision::Decision;
use crate::deed::Deed;
use crate::transition::{DecisionInput, Outgoing};

impl Decision {
    /// Names the input, and gives nothing of the outcome away.
    pub fn title(&self, lang: Lang) -> String {
        let server = self.server;
        match &self.input {
            DecisionInput::Message(_, message) => say!(
                lang,
                /// `kind` is a name from the paper, such as "RequestVote".
                "{server} gets {kind} from {sender}",
                server,
                kind = message.kind(),
                sender = message.from
            ),
            DecisionInput::ElectionTimeout => {
                say!(lang, "The election timer of {server} runs out", server)
            }
            DecisionInput::HeartbeatTimeout => {
                say!(lang, "The next heartbeat of {server} is due", server)
            }
            DecisionInput::Disk => say!(lang, "The disk of {server} finishes a write", server),
            DecisionInput::Request(operation) => {
                say!(
                    lang,
                    "{server} gets “{what}” from a client",
                    server,
                    what = operation.text(lang)
                )
            }
            DecisionInput::Order => say!(lang, "{server} gets a request from the operator", server),
        }
    }

    /// The sentence of the main deed. It is the headline of a decision that the narrator passes over.
    pub fn summary(&self) -> Translated {
        let decision = self.clone();
        Translated::new(move |lang| match Deed::main(&decision.deeds) {
            Some(deed) => deed.say(lang),
            None => say!(
                lang,
                /// Makes a sentence of "S2 gets AppendEntries from S1".
                "{title}.",
                title = decision.title(lang)
            ),
        })
    }

    /// One line for each message, with all servers that get the same one.
    pub fn say_sends(&self, lang: Lang) -> Vec<String> {
        let mut groups: Vec<(NodeSet, &Outgoing)> = Vec::new();
        for sent in &self.sends {
            match groups
                .iter_mut()
                .find(|(_, other)| other.message.body == sent.message.body)
            {
                Some((receivers, _)) => receivers.extend([sent.message.to]),
                None => groups.push((sent.message.to.into(), sent)),
            }
        }

        let lines = groups.into_iter().map(|(receivers, sent)| {
            say!(
                lang,
                /// "RequestVoteReply to S1: term 3, voteGranted true"
                "{kind} to {receivers}: {fields}",
                kind = sent.message.kind(),
                receivers = ServerGroup(receivers),
                fields = main_fields(sent)
            )
        });
        let to_client = self
            .replies_to_client
            .then(|| say!(lang, "a reply to the client"));
        lines.chain(to_client).collect()
    }
}

fn main_fields(sent: &Outgoing) -> String {
    let term = sent.message.term;
    match &sent.message.body {
        Body::RequestVoteReply { granted } | Body::PreVoteReply { granted, .. } => {
            format!("term {term}, voteGranted {granted}")
        }
        Body::RequestVote {
            last_log_index,
            last_log_term,
            ..
        } => format!("term {term}, lastLogIndex {last_log_index}, lastLogTerm {last_log_term}"),
        Body::AppendEntriesReply { result, .. } => {
            let success = matches!(result, AppendResult::Matched { .. });
            format!("term {term}, success {success}")
        }
        Body::AppendEntries {
            prev_log_index: previous,
            entries,
            ..
        } => match entries.len() as u64 {
            0 => format!("prevLogIndex {previous}"),
            count => format!(
                "prevLogIndex {previous}, {}",
                slice(previous.next(), LogIndex(previous.0 + count))
            ),
        },
        _ => format!("term {term}"),
    }
}

impl Operands {
    /// A question if the check can stop the server, and otherwise an order.
    pub fn title(self, lang: Lang) -> &'static str {
        let text = match self {
            Self::HigherTerm { .. } => text!("Adopt a higher term, which clears the vote"),
            Self::TermIsCurrent { .. } => text!("Is the message's term current?"),
            Self::HasOffice {
                needed: Office::Leader,
                ..
            } => text!("Is this server the leader?"),
            Self::HasOffice { .. } => text!("Is this server still asking for votes?"),
            Self::Yield { .. } => text!("Follow the leader of this term"),
            Self::PreviousEntry { .. } => text!("Does the previous entry match?"),
            Self::Conflict(_) => text!("Overwrite conflicting entries"),
            Self::NewEntries(_) => text!("Append the new entries"),
            Self::FollowCommit { .. } => text!("Raise commitIndex"),
            Self::TermIsNew { .. } => text!("Would the election have a new term?"),
            Self::NoLiveLeader(_) => text!("Is this server without a leader?"),
            Self::VoteIsFree { .. } => text!("Is the vote free for this candidate?"),
            Self::UpToDate { .. } => text!("Is the candidate's log at least as up to date?"),
            Self::Campaign { .. } => text!("Start an election"),
            Self::Granted(_) => text!("Is the vote granted?"),
            Self::Votes(_) => text!("Has a majority voted for it?"),
            Self::PreVotes(_) => text!("Would a majority vote for it?"),
            Self::NewLeader { .. } => text!("Set nextIndex and matchIndex"),
            Self::LeaderAppend { .. } => text!("Append the command"),
            Self::Accepted { .. } => text!("Accepted: raise matchIndex"),
            Self::Rejected { .. } => text!("Rejected: lower nextIndex, and try again"),
            Self::Copies { .. } => text!("Is the entry known to be on a majority?"),
            Self::OwnTerm { .. } => text!("Is the entry from the current term?"),
            Self::SnapshotIsNew { .. } => text!("Does the snapshot cover anything new?"),
            Self::SnapshotIsComplete(_) => text!("Is the snapshot complete?"),
            Self::SnapshotEntry { .. } => {
                text!("Discard a log that lacks the snapshot's last entry")
            }
        };
        text.get(lang)
    }

    /// The compared values.
    pub fn say(self, lang: Lang) -> String {
        match self {
            Self::HigherTerm { term, current } | Self::TermIsCurrent { term, current } => {
                named(("term", term), ("currentTerm", current))
            }
            Self::HasOffice { own, .. } => own.get(lang).to_owned(),
            Self::Yield { term, .. } => format!("currentTerm {term}"),

            Self::PreviousEntry {
                index: LogIndex::ZERO,
                ..
            } => say!(lang, "prevLogIndex 0 matches every log"),
            Self::PreviousEntry { index, base, .. } if index < base => {
                say!(lang, "entry {index} is in the snapshot", index)
            }
            Self::PreviousEntry {
                index, term, found, ..
            } => entry(index, found, ("prevLogTerm", term), lang),
            Self::Conflict(None) | Self::NewEntries(None) => say!(lang, "none" as "entries"),
            Self::Conflict(Some((index, own, new))) => {
                say!(
                    lang,
                    "entry {index} has term {own}, the new one term {new}",
                    index,
                    own,
                    new
                )
            }
            Self::NewEntries(Some((first, last))) => slice(first, last),
            Self::FollowCommit {
                leader_commit,
                commit,
                last_new,
            } if leader_commit > commit => {
                say!(
                    lang,
                    "min(leaderCommit {leader_commit}, last new entry {last_new})",
                    leader_commit,
                    last_new
                )
            }
            Self::FollowCommit {
                leader_commit,
                commit,
                ..
            } => named(("leaderCommit", leader_commit), ("commitIndex", commit)),

            Self::TermIsNew { term, current } => {
                named(("campaignTerm", term), ("currentTerm", current))
            }
            Self::NoLiveLeader(None) => say!(lang, "it knows of no active leader"),
            Self::NoLiveLeader(Some(VoteRefusal::LiveLeader { leader })) => {
                say!(lang, "it takes {leader} for the active leader", leader)
            }
            Self::NoLiveLeader(Some(_)) => say!(lang, "a leader may still hold a lease"),
            Self::VoteIsFree { vote, .. } => format!("votedFor {}", say_vote(vote)),
            Self::UpToDate {
                candidate: (term, _),
                own: (own, _),
            } if term != own => {
                say!(
                    lang,
                    "own last term {own} {sign} lastLogTerm {term}",
                    own,
                    sign = sign(&own, &term),
                    term
                )
            }
            Self::UpToDate {
                candidate: (term, index),
                own: (_, own),
            } => say!(
                lang,
                "both end in term {term}; own last index {own} {sign} lastLogIndex {index}",
                term,
                own,
                sign = sign(&own, &index),
                index
            ),

            Self::Campaign { current, server } => {
                format!("currentTerm {current} + 1, votedFor {server}")
            }
            Self::Granted(granted) => format!("voteGranted {granted}"),
            Self::Votes(count) | Self::PreVotes(count) => say_count(count, lang),
            Self::NewLeader { last } => say!(
                lang,
                "nextIndex is the last index {last} + 1, matchIndex 0",
                last
            ),

            Self::LeaderAppend { last, term } => format!("log[{}].term = {term}", last.next()),
            Self::Accepted {
                follower,
                index,
                known,
            } => {
                say!(
                    lang,
                    "{follower} confirms index {index}; matchIndex was {known}",
                    follower,
                    index,
                    known
                )
            }
            Self::Rejected {
                follower, previous, ..
            } => say!(
                lang,
                "{follower} has rejected prevLogIndex {previous}",
                follower,
                previous
            ),
            Self::Copies { index, count } => format!("log[{index}]: {}", say_count(count, lang)),
            Self::OwnTerm {
                index,
                term,
                current,
            } => entry(index, Some(term), ("currentTerm", current), lang),

            Self::SnapshotIsNew { last, commit } => {
                named(("lastIncludedIndex", last), ("commitIndex", commit))
            }
            Self::SnapshotIsComplete(true) => say!(lang, "all chunks have arrived"),
            Self::SnapshotIsComplete(false) => say!(lang, "chunks are missing"),
            Self::SnapshotEntry { index, term, found } => {
                entry(index, found, ("lastIncludedTerm", term), lang)
            }
        }
    }
}

impl Ruling {
    pub fn say(self, lang: Lang) -> String {
        match self {
            Self::GoOn => say!(
                lang,
                /// A server passes a check.
                "go on"
            ),
            Self::Stop => say!(
                lang,
                /// A check fails, and the server skips the others.
                "stop here"
            ),
            Self::NotReached | Self::Nothing => say!(lang, "change nothing"),
            Self::Become(office, term, vote) => format!(
                "{}, currentTerm {term}, votedFor {}",
                office.get(lang),
                say_vote(vote)
            ),
            Self::DeleteFrom(index) => {
                say!(lang, "delete the entries from index {index} on", index)
            }
            Self::DiscardLog => say!(lang, "discard the log"),
            Self::Append(first, last) => {
                say!(lang, "append {entries}", entries = slice(first, last))
            }
            Self::CommitIndex(index) => format!("commitIndex {index}"),
            Self::NextIndex(index) => format!("nextIndex {index}"),
            Self::MatchIndex(index) => format!("matchIndex {index}"),
            Self::StartIndices(next, matched) => format!("nextIndex {next}, matchIndex {matched}"),
        }
    }
}

impl VariableChange {
    pub fn say(self, lang: Lang) -> String {
        let of_followers = |name, followers, old: Option<LogIndex>, new| match old {
            Some(old) => format!("{name}[{}] {old} → {new}", ServerGroup(followers)),
            None => format!("{name}[{}] = {new}", ServerGroup(followers)),
        };
        match self {
            Self::Office(old, new) => format!("{} → {}", old.get(lang), new.get(lang)),
            Self::CurrentTerm(old, new) => format!("currentTerm {old} → {new}"),
            Self::VotedFor(old, new) => format!("votedFor {} → {}", say_vote(old), say_vote(new)),
            Self::Deleted(first, last) => say!(
                lang,
                /// `entries` is "log[2–3]".
                "deletes {entries}",
                entries = slice(first, last)
            ),
            Self::Appended(first, last) => {
                say!(lang, "appends {entries}", entries = slice(first, last))
            }
            Self::Compacted(last) => say!(lang, "snapshot up to {last}", last),
            Self::CommitIndex(old, new) => format!("commitIndex {old} → {new}"),
            Self::LastApplied(old, new) => format!("lastApplied {old} → {new}"),
            Self::NextIndex(followers, old, new) => of_followers("nextIndex", followers, old, new),
            Self::MatchIndex(followers, old, new) => {
                of_followers("matchIndex", followers, old, new)
            }
        }
    }
}

fn sign<T: Ord>(left: &T, right: &T) -> char {
    match left.cmp(right) {
        Ordering::Less => '<',
        Ordering::Equal => '=',
        Ordering::Greater => '>',
    }
}

/// `1 < 2`
pub(crate) fn compared<T: Ord + Display>(left: T, right: T) -> String {
    format!("{left} {} {right}", sign(&left, &right))
}

/// `term 1 < currentTerm 2`
fn named<T: Ord + Display>((left_name, left): (&str, T), (right_name, right): (&str, T)) -> String {
    format!(
        "{left_name} {left} {} {right_name} {right}",
        sign(&left, &right)
    )
}

/// `log[3].term 1 ≠ prevLogTerm 2`
fn entry(index: LogIndex, found: Option<Term>, (name, term): (&str, Term), lang: Lang) -> String {
    let Some(own) = found else {
        return say!(lang, "the log has no entry {index}", index);
    };
    let sign = if own == term { '=' } else { '≠' };
    format!("log[{index}].term {own} {sign} {name} {term}")
}

fn slice(first: LogIndex, last: LogIndex) -> String {
    if first == last {
        format!("log[{first}]")
    } else {
        format!("log[{first}–{last}]")
    }
}

/// Figure 2 writes "null" for no vote.
fn say_vote(vote: Option<NodeId>) -> String {
    vote.map_or_else(|| "null".to_owned(), |server| server.to_string())
}

/// The check is Raft's. Under a changed rule, the server may need another number.
fn say_count(count: Count, lang: Lang) -> String {
    let mut share = count.say(lang);
    if !count.nodes().is_empty() {
        share += &format!(" ({})", ServerGroup(count.nodes()));
    }
    say!(
        lang,
        /// "2 of 5 (S1, S2); a majority is 3"
        "{share}; a majority is {needed}",
        share,
        needed = Needed(count)
    )
}
