//! Puts the rules of the core in words. The event log, the view of Figure 2 and the explanations use them.

use flotilla_raft::{ChangeRefusal, CountedIn, MembershipChange, NoLease, NodeId, NodeSet, Rule};
use flotilla_simulator::check::Count;
use flotilla_text::i18n::{Lang, list, list_with_and, say};

use super::{Addressee, Reason, Rounded, Say, Source};

/// Calls the server "The server". `Happening::Rule` names it.
impl Say for Rule {
    fn say(&self, lang: Lang) -> String {
        say_rule(None, self, lang)
    }
}

/// Says what a server does by a rule, in one or two sentences.
pub(crate) fn say_rule(node: Option<NodeId>, rule: &Rule, lang: Lang) -> String {
    let server = Addressee(node);
    match *rule {
        Rule::HigherTerm { from, new, .. } => say!(
            lang,
            "{server} learns from {from} that term {new} has begun, and moves to that term (§5.1).",
            server,
            from,
            new
        ),
        Rule::StartElection { term } => say!(
            lang,
            "{server} becomes a candidate in term {term} and votes for itself (§5.2).",
            server,
            term
        ),
        Rule::StartPreVote { campaign_term } => say!(
            lang,
            "{server} asks who would vote for it in term {campaign_term} (dissertation §9.6).",
            server,
            campaign_term
        ),
        Rule::GrantPreVote { to, campaign_term } => say!(
            lang,
            "{server} would vote for {to} in term {campaign_term} (dissertation §9.6).",
            server,
            to,
            campaign_term
        ),
        Rule::RefusePreVote { to, why } => {
            Reason::say_all(&Reason::refusal(node, to, true, why), lang)
        }
        Rule::CountPreVote {
            from, votes, of, ..
        }
        | Rule::CountVote {
            from, votes, of, ..
        } if of.0 != of.0.by_majority() => say!(
            lang,
            "{server} counts the vote of {from}. That makes {count}. The quorum is {needs}.",
            server,
            from,
            count = so_far(votes, of, lang),
            needs = majority(of, lang)
        ),
        // A server outside its own configuration cannot vote for itself.
        Rule::CountPreVote {
            from, votes, of, ..
        }
        | Rule::CountVote {
            from, votes, of, ..
        } if !of.0.is_voter(from) => say!(
            lang,
            "{server} does not count a vote, because {from} is not a voter in this configuration: {members}. The count stays at {count}. A majority is {needs} (§6).",
            server,
            from,
            members = of.0.say(lang),
            count = so_far(votes, of, lang),
            needs = majority(of, lang)
        ),
        Rule::CountPreVote {
            from, votes, of, ..
        } if Some(from) == node => say!(
            lang,
            "{server} would vote for itself. That makes {count}. A majority is {needs} (dissertation §9.6).",
            server,
            count = so_far(votes, of, lang),
            needs = majority(of, lang)
        ),
        Rule::CountPreVote {
            from, votes, of, ..
        } => say!(
            lang,
            "{server} learns that {from} would vote for it. That makes {count}. A majority is {needs} (dissertation §9.6).",
            server,
            from,
            count = so_far(votes, of, lang),
            needs = majority(of, lang)
        ),
        Rule::GrantVote { to, term } => say!(
            lang,
            "{server} votes for {to} in term {term} (§5.2, §5.4.1).",
            server,
            to,
            term
        ),
        Rule::RefuseVote { to, why } => {
            Reason::say_all(&Reason::refusal(node, to, false, why), lang)
        }
        Rule::CountVote {
            from, votes, of, ..
        } if Some(from) == node => say!(
            lang,
            "{server} counts its own vote. That makes {count}. A majority is {needs} (§5.2).",
            server,
            count = so_far(votes, of, lang),
            needs = majority(of, lang)
        ),
        Rule::CountVote {
            from, votes, of, ..
        } => say!(
            lang,
            "{server} counts the vote of {from}. That makes {count}. A majority is {needs} (§5.2).",
            server,
            from,
            count = so_far(votes, of, lang),
            needs = majority(of, lang)
        ),
        Rule::VoteDenied { from } => say!(
            lang,
            "{server} does not get the vote of {from} (§5.2).",
            server,
            from
        ),
        Rule::BecomeLeader { term } => say!(
            lang,
            "{server} becomes leader of term {term} (§5.2).",
            server,
            term
        ),
        Rule::YieldToLeader { leader } => say!(
            lang,
            "{server} becomes a follower again, because {leader} is the leader (§5.2).",
            server,
            leader
        ),
        Rule::StepDown { led } => say!(
            lang,
            "{server} steps down as the leader of term {led} (§5.1, §6, dissertation §6.2).",
            server,
            led
        ),
        Rule::QuorumLost { heard, of, .. } => say!(
            lang,
            "{server} has not heard from a majority recently. It has heard from {count}, and needs {needs} (dissertation §6.2).",
            server,
            count = Count::new(heard, of.0).say(lang),
            needs = majority(of, lang)
        ),
        Rule::ReadConfirmed { index } => say!(
            lang,
            "{server} has confirmed its leadership with a majority. It may serve the read once it has applied entry {index} (dissertation §6.4).",
            server,
            index
        ),
        Rule::ReadWaitsForOwnTerm { term } => say!(
            lang,
            "{server} delays a read until it has committed an entry from term {term} (dissertation §6.4).",
            server,
            term
        ),
        Rule::ForwardRead { to } => say!(
            lang,
            "{server} asks {to} which entries must be applied before it serves a read (dissertation §6.4).",
            server,
            to
        ),
        Rule::NotLeader {
            leader: Some(leader),
        } => say!(
            lang,
            "{server} is not the leader, so it rejects a request and redirects it to {leader} (§8).",
            server,
            leader
        ),
        Rule::NotLeader { leader: None } => say!(
            lang,
            "{server} rejects a request, because it is not the leader and knows of none (§8).",
            server
        ),
        Rule::StartTransfer { to } => say!(
            lang,
            "{server} starts to transfer leadership to {to}, and accepts no commands meanwhile (dissertation §3.10).",
            server,
            to
        ),
        Rule::SendTimeoutNow { to } => say!(
            lang,
            "{server} sees that {to} has the whole log, and tells it to start an election at once (dissertation §3.10).",
            server,
            to
        ),
        Rule::TakeOver { from } => say!(
            lang,
            "{server} starts an election at once, because {from} told it to (dissertation §3.10).",
            server,
            from
        ),
        Rule::AbortTransfer { to } => say!(
            lang,
            "{server} remains leader, because {to} has not taken over within an election timeout (dissertation §3.10).",
            server,
            to
        ),
        Rule::TransferUnderWay { to } => say!(
            lang,
            "{server} rejects a command, because it is transferring leadership to {to} (dissertation §3.10).",
            server,
            to
        ),
        Rule::LeaseRead { index, left } => say!(
            lang,
            "{server} has a lease for another {left}. It may serve the read once it has applied entry {index} (dissertation §6.4.1).",
            server,
            left = left.rounded_in(lang),
            index
        ),
        Rule::LeaseMissing {
            why: NoLease::NotYet,
        } => say!(
            lang,
            "{server} has no lease in this term yet, so it asks a majority before it serves a read (dissertation §6.4.1).",
            server
        ),
        Rule::LeaseMissing {
            why: NoLease::Expired { ago },
        } => say!(
            lang,
            "{server} has no lease, because the last one expired {ago} ago. So it asks a majority before it serves a read (dissertation §6.4.1).",
            server,
            ago = ago.rounded_in(lang)
        ),
        Rule::LeaseMissing {
            why: NoLease::GivenAway,
        } => say!(
            lang,
            "{server} has told another server to take over, so it asks a majority before it serves a read (dissertation §6.4.1).",
            server
        ),
        Rule::UseConfiguration {
            index,
            configuration,
        } => say!(
            lang,
            "{server} now uses the configuration in entry {index} (§6): {members}.",
            server,
            index,
            members = configuration.say(lang)
        ),
        Rule::RevertConfiguration { configuration } => say!(
            lang,
            "{server} loses a configuration entry and returns to the previous configuration (§6): {members}.",
            server,
            members = configuration.say(lang)
        ),
        Rule::ChangeWaitsForOwnTerm { term } => say!(
            lang,
            "{server} delays membership changes until it has committed an entry from term {term} ({source}).",
            server,
            term,
            source = Source::Correction("§4.1").say(lang)
        ),
        Rule::ChangeWaitsForCommit { index } => say!(
            lang,
            "{server} delays membership changes until it has committed the configuration in entry {index} (dissertation §4.1).",
            server,
            index
        ),
        Rule::ChangeWaitsForTransfer { to } => say!(
            lang,
            "{server} delays membership changes while it transfers leadership to {to} (dissertation §3.10).",
            server,
            to
        ),
        Rule::ChangeWaitsForOthers { changes } => {
            say!(lang, "{server} queues a membership change behind one other change (dissertation §4.1)."
 | "{server} queues a membership change behind {count} other changes (dissertation §4.1)." for count, server, count = changes)
        }
        Rule::RefuseChange {
            change,
            why: ChangeRefusal::NothingToChange,
        } => say!(
            lang,
            "{server} rejects the change “{change}”, because it would have no effect (§6).",
            server,
            change = change.say(lang)
        ),
        Rule::RefuseChange {
            change,
            why: ChangeRefusal::NoVoterLeft,
        } => say!(
            lang,
            "{server} rejects the change “{change}”, because no voter would be left (§6).",
            server,
            change = change.say(lang)
        ),
        Rule::DropChange { change } => say!(
            lang,
            "{server} is no longer the leader, so it drops the change “{change}” (§6).",
            server,
            change = change.say(lang)
        ),
        Rule::AbortChange { change, learners } => say!(
            lang,
            "{server} abandons the change “{change}”, because {learners} did not catch up and another change is waiting (dissertation §4.2.1).",
            server,
            change = change.say(lang),
            learners = list_with_and(learners.iter(), lang)
        ),
        Rule::CatchUp { learners, target } => say!(
            lang,
            "{server} waits for {learners} to catch up to entry {target} (dissertation §4.2.1).",
            server,
            learners = list_with_and(learners.iter(), lang),
            target
        ),
        Rule::CaughtUp { learners, index } => say!(
            lang,
            "{server} has confirmations from {learners} up to entry {index}, which is enough for a vote (dissertation §4.2.1).",
            server,
            learners = list_with_and(learners.iter(), lang),
            index
        ),
        Rule::LeaderRemoved { index } => say!(
            lang,
            "{server} steps down, because the configuration in entry {index} is committed and gives it no vote (§6).",
            server,
            index
        ),
        Rule::RefuseStaleTerm { from, term } => say!(
            lang,
            "{server} does not accept {from} as the leader of term {term} (§5.1).",
            server,
            from,
            term
        ),
        Rule::LogMismatch {
            from,
            prev_log_index: index,
            prev_log_term: term,
            found: Some(found),
        } => say!(
            lang,
            "{server} rejects the AppendEntries from {from}: its own entry {index} is from term {found}, but prevLogTerm is {term} (§5.3).",
            server,
            from,
            index,
            found,
            term
        ),
        Rule::LogMismatch {
            from,
            prev_log_index: index,
            ..
        } => say!(
            lang,
            "{server} rejects the AppendEntries from {from}: its own log has no entry at prevLogIndex {index} (§5.3).",
            server,
            from,
            index
        ),
        Rule::TruncateConflict { first, last } if first == last => say!(
            lang,
            "{server} overwrites entry {first}, because it conflicts with the leader's log (§5.3).",
            server,
            first
        ),
        Rule::TruncateConflict { first, last } => say!(
            lang,
            "{server} overwrites entries {first} to {last}, because of a conflict with the leader's log (§5.3).",
            server,
            first,
            last
        ),
        Rule::AppendEntries { first, last } if first == last => {
            say!(lang, "{server} stores entry {first} (§5.3).", server, first)
        }
        Rule::AppendEntries { first, last } => say!(
            lang,
            "{server} stores entries {first} to {last} (§5.3).",
            server,
            first,
            last
        ),
        Rule::LeaderAppend { index } => say!(
            lang,
            "{server} appends entry {index} to its log (§5.3).",
            server,
            index
        ),
        Rule::MatchAdvanced { of, match_index } => say!(
            lang,
            "{server} learns that {of} stores everything up to entry {match_index} (§5.3).",
            server,
            of,
            match_index
        ),
        Rule::FollowerLostEntries { of, match_index } => say!(
            lang,
            "{server} learns that {of} no longer has entry {match_index}, which it had acknowledged. The matchIndex for {of} goes back to 0 (§5.3).",
            server,
            of,
            match_index
        ),
        Rule::BackUp { of, next_index } => say!(
            lang,
            "{server} lowers its nextIndex for {of} to {next_index}. A rejection says where the logs differ, so a leader may go back several entries at once (the shortcut of §5.3).",
            server,
            of,
            next_index
        ),
        Rule::LeaderCommit { new, .. } => say!(
            lang,
            "{server} counts the replicas, and advances its commitIndex to {new} (§5.3).",
            server,
            new
        ),
        Rule::FollowerCommit { old, new } if old.next() == new => say!(
            lang,
            "{server} learns that the leader has committed entry {new} (§5.3).",
            server,
            new
        ),
        Rule::FollowerCommit { old, new } => say!(
            lang,
            "{server} learns that the leader has committed entries {first} to {new} (§5.3).",
            server,
            first = old.next(),
            new
        ),
        Rule::CommitOnlyOwnTerm {
            index,
            entry_term,
            current_term,
        } => say!(
            lang,
            "{server} does not commit entry {index}, although a majority stores it: the entry is from term {entry_term}, not from the current term {current_term} (§5.4.2).",
            server,
            index,
            entry_term,
            current_term
        ),
        Rule::TakeSnapshot { index } => say!(
            lang,
            "{server} takes a snapshot of its state up to entry {index} (§7).",
            server,
            index
        ),
        Rule::CompactLog { through } => say!(
            lang,
            "{server} discards its log up to entry {through}, which its snapshot covers (§7).",
            server,
            through
        ),
        Rule::SendSnapshot { to, last_index } => say!(
            lang,
            "{server} has discarded entries that {to} needs, so it sends its snapshot up to entry {last_index} (§7).",
            server,
            to,
            last_index
        ),
        Rule::StoreChunk {
            last_index,
            bytes,
            done: true,
            ..
        } => say!(
            lang,
            "{server} has received all {bytes} bytes of the snapshot up to entry {last_index} (§7).",
            server,
            bytes,
            last_index
        ),
        Rule::StoreChunk {
            last_index, bytes, ..
        } => say!(
            lang,
            "{server} has received {bytes} bytes of the snapshot up to entry {last_index} (§7).",
            server,
            bytes,
            last_index
        ),
        Rule::InstallSnapshot { last_index, .. } => say!(
            lang,
            "{server} replaces its log with the snapshot up to entry {last_index} (§7).",
            server,
            last_index
        ),
        Rule::KeepLog { last_index } => say!(
            lang,
            "{server} keeps its log after entry {last_index}, where the snapshot ends (§7).",
            server,
            last_index
        ),
        Rule::IgnoreOldSnapshot {
            last_index,
            commit_index,
            ..
        } => say!(
            lang,
            "{server} ignores the snapshot up to entry {last_index}, because its commitIndex is already {commit_index} (§7).",
            server,
            last_index,
            commit_index
        ),
    }
}

/// The votes that a candidate has: `2`; joint: `2 of S1–S3 and 1 of S3–S5`.
fn so_far(votes: NodeSet, of: CountedIn, lang: Lang) -> String {
    let votes = Count::new(votes, of.0);
    if of.0.is_joint() {
        votes.say(lang)
    } else {
        votes.nodes().len().to_string()
    }
}

fn majority(of: CountedIn, lang: Lang) -> String {
    Count::new(NodeSet::EMPTY, of.0).needs().say(lang)
}

/// A label, which sentences put in quotation marks.
impl Say for MembershipChange {
    fn say(&self, lang: Lang) -> String {
        match self {
            Self::AddVoter(id) => say!(lang, "add {id}", id),
            Self::AddLearner(id) => say!(lang, "add {id} as a learner", id),
            Self::Remove(id) => say!(lang, "remove {id}", id),
            Self::Members(voters) => say!(
                lang,
                "change the voters to {voters}",
                voters = list(voters.iter(), lang)
            ),
        }
    }
}
