//! Puts explanations of clients' operations in words.

use flotilla_raft::{LogIndex, NoLease, NodeId, Refusal, RequestWait, Term};
use flotilla_text::i18n::{Lang, catalogue, paragraph};

use super::{Rounded, Say, names, replaced, those};
use crate::explain::observed::{Removal, RemovedBy};
use crate::explain::state::{NotTaken, OperationState, OperationWhy, TrueOutcome, UnknownReason};
use crate::sim::{DeclineReason, DeclinedHint, LegEnd, OperationFailure};

catalogue! {
    OperationTexts {
        done(count: u32):
            "The operation completed in one attempt (§8)." | "The operation completed in {count} attempts (§8)." for count;
        replied_after(server: NodeId, duration: &str): "The client got the reply from {server} after {duration}.";
        replied(server: NodeId): "The client got the reply from {server}.";
        took(duration: &str): "The client got the reply after {duration}.";
        stale: "This is a stale read: it misses a write that was saved before the read began.";
        other_value: "The operation failed, because the key did not have the expected value (§8).";
        no_key: "The operation failed, because the key did not exist (§8).";
        not_leader(server: NodeId): "The operation failed, because it was sent to {server}, which is not the leader (§8).";
        read_refused(server: NodeId): "{server} refused the read, because it could not make sure that its state was current (§8).";
        handed_over(server: NodeId, successor: NodeId):
            "The operation failed, because it was sent to {server}, which was transferring leadership to {successor} (dissertation §3.10).";

        queued: "The operation has not been sent yet, because its client is still waiting for the reply to an earlier one (dissertation §6.3).";
        request_to_proxy(time: &str): "The request is on its way from the client to the proxy, and will arrive at {time} (§8).";
        request_from_client(server: NodeId, time: &str):
            "The request is on its way from the client to {server}, and will arrive at {time} (§8).";
        request_from_proxy(server: NodeId, time: &str):
            "The request is on its way from the proxy to {server}, and will arrive at {time} (§8).";
        reply_to_proxy(server: NodeId, time: &str):
            "The reply is on its way from {server} to the proxy, and will arrive at {time} (§8).";
        reply_to_client(server: NodeId, time: &str):
            "The reply is on its way from {server} to the client, and will arrive at {time} (§8).";
        reply_from_proxy(time: &str): "The reply is on its way from the proxy to the client, and will arrive at {time} (§8).";
        at_paused(server: NodeId): "The operation is waiting at {server}, which is paused (§8).";
        at_server(server: NodeId): "The operation is waiting at {server}.";
        at_entry(server: NodeId, index: LogIndex): "The operation is waiting at {server} for entry {index}.";
        waits: "The operation is waiting.";
        /// "It" is the operation.
        sent_to_down(server: NodeId): "It was sent to {server}, which is down (§8).";
        was_down(server: NodeId): "{server} was down when the request arrived (§8).";
        /// "It" is the operation.
        forgotten(server: NodeId): "It was sent to {server}, but is no longer pending there (§8).";
        connection_refused(server: NodeId): "{server} was down and refused the connection (§8).";
        connection_reset(server: NodeId): "{server} crashed before it replied (§8).";
        redirects(server: NodeId, leader: NodeId): "{server} is not the leader, and redirects the request to {leader} (§8).";
        knows_no_leader(server: NodeId): "{server} is not the leader, and knows of no leader (§8).";
        transfers(server: NodeId, successor: NodeId):
            "{server} is transferring leadership to {successor}, and accepts no operations meanwhile (§8).";
        abandons(server: NodeId): "{server} accepted the request while it was the leader, but has abandoned it (§8).";
        /// "It" is the operation.
        none_could_serve: "None of the servers tried so far could serve it (§8).";
        last_named(server: NodeId, leader: NodeId): "The last rejection came from {server}, which named {leader} as the leader.";
        last_knew_none(server: NodeId): "The last rejection came from {server}, which knew of no leader.";
        last_transferred(server: NodeId, successor: NodeId):
            "The last rejection came from {server}, which was transferring leadership to {successor}.";
        last_abandoned(server: NodeId):
            "The last rejection came from {server}, which had accepted the request as the leader and then abandoned it.";
        named_no_voter(server: NodeId, leader: NodeId):
            "{server} named {leader} as the leader, but the proxy tries only voters, and {leader} is not one.";
        named_silent(server: NodeId, leader: NodeId):
            "{server} named {leader} as the leader, but {leader} has not replied lately, so the proxy avoids it for a while.";
        named_tried(server: NodeId, leader: NodeId):
            "{server} named {leader} as the leader, but the proxy has just tried {leader} without success.";
        disconnected(servers: &str, count: usize):
            "{servers} is down and refuses the connection." | "{servers} are down and refuse the connection." for count;
        tries_next(server: NodeId, time: &str): "The proxy will try {server} next, at {time}.";
        retries(time: &str): "The proxy will retry at {time}.";
        /// The sender is the client or the proxy.
        waits_until(time: &str): "The sender will wait for a reply until {time}.";
        finds_out(time: &str): "The proxy will receive the connection error at {time}.";

        must_commit(index: LogIndex): "Entry {index} must be committed and applied first (§5.3).";
        own_term(term: Term):
            "The leader has not yet committed an entry from term {term}, its current term. Until it has, it cannot tell which entries are committed (dissertation §6.4).";
        confirms: "Before it serves a read, the leader must confirm its leadership with a majority (dissertation §6.4).";
        /// They have confirmed the leader's leadership.
        confirmed_by(servers: &str, count: usize):
            "So far, only {servers} has confirmed it." | "So far, only {servers} have confirmed it." for count;
        /// None has confirmed the leader's leadership.
        confirmed_by_none: "So far, no voter has confirmed it.";
        next_round: "A round of confirmation is under way, but this read has to wait for the next one.";
        read_index(index: LogIndex): "The leader must also have applied entry {index}.";
        never_serves(server: NodeId, term: Term):
            "Too few voters remain in its term. {server} will never serve the read as the leader of term {term} (dissertation §6.4).";
        no_lease_yet: "The leader has no lease yet.";
        lease_expired(duration: &str): "The leader's lease expired {duration} ago.";
        lease_given_up: "The leader has given up its lease.";
        asked_leader(leader: NodeId):
            "This server has asked the leader, {leader}, how far it must apply the log before it serves the read (dissertation §6.4).";
        cannot_ask:
            "This server must ask a leader how far to apply the log before it serves the read, but it knows of no leader (dissertation §6.4).";
        must_apply(index: LogIndex, applied: LogIndex):
            "This server must apply the log up to entry {index} before it serves the read, and its lastApplied is only {applied} (dissertation §6.4).";

        unknown: "The client does not know the outcome of this operation.";
        all_timed_out(count: u32): "The only attempt timed out." | "Each of the {count} attempts timed out." for count;
        some_timed_out(timeouts: u32, count: u32):
            "Of {count} attempt, {timeouts} timed out." | "Of {count} attempts, {timeouts} timed out." for count;
        was_down_for_it(server: NodeId): "The operation failed, because it was sent to {server}, which was down.";
        waits_for_leader: "The request waits until a leader can accept it. Waiting requests then go there in their order (§8).";
        abandoned(server: NodeId):
            "{server} crashed or stepped down before it replied, so the client cannot know whether the write takes effect. A retry has the same session and number, so the write takes effect at most once (§8).";
        deposed(server: NodeId): "{server} accepted the request as the leader, but stepped down before it could reply.";
        withdrawn(server: NodeId, time: &str, index: LogIndex):
            "{server} accepted the request as the leader and appended entry {index}. At {time} it deleted that entry from its own log, which a leader must never do (§5.3).";
        session_expired(server: NodeId): "{server} no longer knows the client's session.";
        gave_up(refusals: u32, count: u32):
            "The proxy gave up after {refusals} of {count} attempt had been rejected (§8)."
            | "The proxy gave up after {refusals} of {count} attempts had been rejected (§8)." for count;
        had_no_own_entry(server: NodeId, term: Term):
            "{server} could not serve the read, because it had not committed an entry from term {term}, in which it was the leader (dissertation §6.4).";
        was_unconfirmed(server: NodeId):
            "{server} could not serve the read, because no majority had confirmed its leadership (dissertation §6.4).";
        /// "It" is the leader.
        had_no_lease: "It had no lease yet.";
        /// "Its" is the leader's.
        lease_had_expired(duration: &str): "Its lease had expired {duration} earlier.";
        /// "It" is the leader.
        had_given_up_lease: "It had given up its lease.";
        was_untold(server: NodeId):
            "{server} could not serve the read, because no leader had told it how far to apply the log (dissertation §6.4).";
        had_not_applied(server: NodeId, index: LogIndex):
            "{server} could not serve the read, because it had not applied the log up to entry {index} (dissertation §6.4).";
        harmless: "A read changes nothing, so the client can safely retry (§8).";
        may_take_effect: "The operation may have taken effect, or may still take effect (§8).";
        may_be_committed: "The operation's entry may or may not be committed (§8).";
        earlier_attempt: "An earlier attempt may have taken effect (dissertation §6.3).";
        took_effect(index: LogIndex, term: Term):
            "In fact, the operation took effect as entry {index} from term {term}, which is committed (§5.3).";
        overwritten(index: LogIndex, server: NodeId, time: &str, leader: NodeId, term: Term):
            "In fact, the operation did not take effect. It was entry {index} on {server}, and {leader}, the leader of term {term}, overwrote that entry at {time} (§5.3).";
        superseded_by(index: LogIndex, server: NodeId, time: &str, leader: NodeId, term: Term):
            "In fact, the operation will never take effect. It was entry {index} on {server}, and {leader}, the leader of term {term}, committed a different entry at that index at {time} (§5.3).";
        superseded(index: LogIndex, server: NodeId):
            "In fact, the operation will never take effect. It was entry {index} on {server}, and a different entry was committed at that index (§5.3).";
        never_accepted: "In fact, the operation did not take effect, because no leader accepted it (§8).";
    }
}

impl Say for OperationWhy {
    fn say(&self, lang: Lang) -> String {
        let texts = OperationTexts::new(lang);
        let mut sentences = self.situation(texts);
        if self.stale {
            sentences.push(texts.stale().to_owned());
        }
        if let Some((leader, successor)) = self.transfer {
            sentences.push(texts.transfers(leader, successor));
        }
        sentences.extend(self.next_step(texts));
        paragraph(sentences, lang)
    }
}

impl OperationWhy {
    /// The sentences that tell how the operation ended, or where it waits and why.
    fn situation(&self, texts: OperationTexts) -> Vec<String> {
        let lang = texts.lang();
        let waits = |reason| vec![texts.waits().to_owned(), reason];
        match self.state {
            OperationState::Done { by, after, tries } => {
                let reply = match (by, after) {
                    (Some(by), Some(after)) => texts.replied_after(by, &after.rounded()),
                    (Some(by), None) => texts.replied(by),
                    (None, Some(after)) => texts.took(&after.rounded()),
                    (None, None) => String::new(),
                };
                vec![texts.done(tries), reply]
            }
            OperationState::NotDone(ref failure) => vec![match *failure {
                OperationFailure::Mismatch(Some(_)) => texts.other_value().to_owned(),
                OperationFailure::Mismatch(None) => texts.no_key().to_owned(),
                OperationFailure::NotLeader(node) if self.reads => texts.read_refused(node),
                OperationFailure::NotLeader(node) => texts.not_leader(node),
                OperationFailure::Down(node) => texts.was_down_for_it(node),
            }],
            OperationState::WaitsForLeader => vec![texts.waits_for_leader().to_owned()],
            OperationState::Abandoned(node) => vec![texts.abandoned(node)],
            OperationState::HandedOver { node, to } => vec![texts.handed_over(node, to)],
            OperationState::Unknown(unknown) => {
                let outcome = match self.settled {
                    Some(settled) => settled.say(lang),
                    None if self.reads => texts.harmless().to_owned(),
                    None => unknown.possible_outcome(texts).to_owned(),
                };
                vec![unknown.say(lang), outcome]
            }
            OperationState::Queued { .. } => vec![texts.queued().to_owned()],
            OperationState::OnItsWay {
                from, to, arrives, ..
            } => vec![on_its_way(from, to, &arrives.rounded(), texts)],
            OperationState::AtPausedNode(node) => vec![texts.at_paused(node)],
            OperationState::AtNode {
                node,
                wait,
                ref entry,
                ..
            } => match entry {
                Some(entry) => vec![texts.at_entry(node, entry.index), entry.say(lang)],
                None => vec![texts.at_server(node), wait.say(lang)],
            },
            OperationState::AtReplacedLeader {
                node,
                term,
                by,
                is_hopeless,
            } => {
                let mut sentences = vec![
                    texts.at_server(node),
                    texts.confirms().to_owned(),
                    replaced(node, by, lang),
                ];
                if is_hopeless {
                    sentences.push(texts.never_serves(node, term));
                }
                sentences
            }
            OperationState::NotTaken { node, why, .. } => waits(match why {
                NotTaken::Down => texts.sent_to_down(node),
                NotTaken::WasDown => texts.was_down(node),
                NotTaken::Forgotten => texts.forgotten(node),
            }),
            OperationState::NoLeaderKnown {
                refused,
                declined,
                disconnected,
                ..
            } => {
                let mut sentences = waits(texts.none_could_serve().to_owned());
                match declined {
                    Some(declined) => sentences.push(declined.say(lang)),
                    None => sentences.extend(refused.map(|refused| last_refusal(refused, texts))),
                }
                sentences.push(those(disconnected, lang, |servers, count| {
                    texts.disconnected(servers, count)
                }));
                sentences
            }
            OperationState::Disconnected { node, refused, .. } => waits(if refused {
                texts.connection_refused(node)
            } else {
                texts.connection_reset(node)
            }),
            OperationState::Refused { node, refusal, .. } => waits(match refusal {
                Refusal::NotLeader {
                    leader: Some(leader),
                } => texts.redirects(node, leader),
                Refusal::NotLeader { leader: None } => texts.knows_no_leader(node),
                Refusal::HandsOver { to } => texts.transfers(node, to),
                Refusal::Deposed => texts.abandons(node),
            }),
        }
    }

    /// The next step of the client or the proxy, if it is known.
    fn next_step(&self, texts: OperationTexts) -> Option<String> {
        if let Some((node, at)) = self.next {
            return Some(texts.tries_next(node, &at.rounded()));
        }
        match self.state {
            OperationState::AtNode { again, .. } => Some(texts.retries(&again?.rounded())),
            OperationState::NotTaken { until, .. } => Some(texts.waits_until(&until?.rounded())),
            OperationState::Disconnected { arrives, .. } => {
                Some(texts.finds_out(&arrives.rounded()))
            }
            _ => None,
        }
    }
}

/// A request travels towards a server, and a reply away from it.
fn on_its_way(from: LegEnd, to: LegEnd, time: &str, texts: OperationTexts) -> String {
    match (from, to) {
        (LegEnd::Proxy, LegEnd::Node(node)) => texts.request_from_proxy(node, time),
        (_, LegEnd::Node(node)) => texts.request_from_client(node, time),
        (LegEnd::Node(node), LegEnd::Proxy) => texts.reply_to_proxy(node, time),
        (LegEnd::Node(node), LegEnd::Client) => texts.reply_to_client(node, time),
        (_, LegEnd::Proxy) => texts.request_to_proxy(time),
        (_, LegEnd::Client) => texts.reply_from_proxy(time),
    }
}

impl Say for DeclinedHint {
    fn say(&self, lang: Lang) -> String {
        let texts = OperationTexts::new(lang);
        match self.why {
            DeclineReason::NoVoter => texts.named_no_voter(self.by, self.leader),
            DeclineReason::Silent => texts.named_silent(self.by, self.leader),
            DeclineReason::Asked => texts.named_tried(self.by, self.leader),
        }
    }
}

fn last_refusal((node, refusal): (NodeId, Refusal), texts: OperationTexts) -> String {
    match refusal {
        Refusal::NotLeader {
            leader: Some(leader),
        } => texts.last_named(node, leader),
        Refusal::NotLeader { leader: None } => texts.last_knew_none(node),
        Refusal::HandsOver { to } => texts.last_transferred(node, to),
        Refusal::Deposed => texts.last_abandoned(node),
    }
}

/// Follows a sentence that names the server.
impl Say for RequestWait {
    fn say(&self, lang: Lang) -> String {
        let texts = OperationTexts::new(lang);
        match *self {
            Self::Commit { index } => texts.must_commit(index),
            Self::OwnTerm { term } => texts.own_term(term),
            Self::Round {
                index,
                begun,
                answered,
                no_lease,
            } => {
                let lease = no_lease.map(|why| why.say(lang)).unwrap_or_default();
                let round = match answered.len() {
                    _ if !begun => texts.next_round().to_owned(),
                    0 => texts.confirmed_by_none().to_owned(),
                    count => texts.confirmed_by(&names(answered, lang), count),
                };
                paragraph(
                    [&lease, texts.confirms(), &round, &texts.read_index(index)],
                    lang,
                )
            }
            Self::Forwarded { to: Some(leader) } => texts.asked_leader(leader),
            Self::Forwarded { to: None } => texts.cannot_ask().to_owned(),
            Self::Apply { index, applied } => texts.must_apply(index, applied),
        }
    }
}

impl Say for NoLease {
    fn say(&self, lang: Lang) -> String {
        let texts = OperationTexts::new(lang);
        match self {
            Self::NotYet => texts.no_lease_yet().to_owned(),
            Self::Expired { ago } => texts.lease_expired(&ago.rounded()),
            Self::GivenAway => texts.lease_given_up().to_owned(),
        }
    }
}

impl Say for UnknownReason {
    fn say(&self, lang: Lang) -> String {
        let texts = OperationTexts::new(lang);
        let mut sentences = vec![texts.unknown().to_owned()];
        match *self {
            Self::TimedOut {
                timeouts,
                tries,
                waited,
            } => {
                sentences.push(if timeouts == tries && tries > 0 {
                    texts.all_timed_out(tries)
                } else {
                    texts.some_timed_out(timeouts, tries)
                });
                sentences.extend(waited.map(|(node, wait)| waited_in_vain(node, wait, texts)));
            }
            Self::Deposed { node } => sentences.push(texts.deposed(node)),
            Self::Withdrawn { entry, at } => {
                sentences.push(texts.withdrawn(entry.node, &at.rounded(), entry.index))
            }
            Self::SessionExpired { node } => sentences.push(texts.session_expired(node)),
            Self::Refused {
                refusals,
                tries,
                declined,
            } => {
                sentences.push(texts.gave_up(refusals, tries));
                sentences.extend(declined.map(|declined| declined.say(lang)));
            }
        }
        paragraph(sentences, lang)
    }
}

/// The reason for which a read got no reply from the server at which it waited.
fn waited_in_vain(node: NodeId, wait: RequestWait, texts: OperationTexts) -> String {
    match wait {
        // For a read through the log, the sentence about its entry gives the reason.
        RequestWait::Commit { .. } => String::new(),
        RequestWait::OwnTerm { term } => texts.had_no_own_entry(node, term),
        RequestWait::Round { no_lease, .. } => {
            let lease = match no_lease {
                None => String::new(),
                Some(NoLease::NotYet) => texts.had_no_lease().to_owned(),
                Some(NoLease::Expired { ago }) => texts.lease_had_expired(&ago.rounded()),
                Some(NoLease::GivenAway) => texts.had_given_up_lease().to_owned(),
            };
            paragraph([texts.was_unconfirmed(node), lease], texts.lang())
        }
        RequestWait::Forwarded { .. } => texts.was_untold(node),
        RequestWait::Apply { index, .. } => texts.had_not_applied(node, index),
    }
}

impl UnknownReason {
    /// The possible outcomes of the operation, where none is certain.
    fn possible_outcome(self, texts: OperationTexts) -> &'static str {
        match self {
            Self::TimedOut { .. } => texts.may_take_effect(),
            Self::Deposed { .. } | Self::Withdrawn { .. } => texts.may_be_committed(),
            Self::SessionExpired { .. } => texts.earlier_attempt(),
            Self::Refused { .. } => "",
        }
    }
}

impl Say for TrueOutcome {
    fn say(&self, lang: Lang) -> String {
        let texts = OperationTexts::new(lang);
        match *self {
            Self::Done { entry, commit } => {
                let commit = commit.map(|commit| commit.say(lang)).unwrap_or_default();
                paragraph([texts.took_effect(entry.index, entry.term), commit], lang)
            }
            Self::Overwritten {
                entry,
                removal:
                    Some(Removal {
                        at,
                        by: RemovedBy::Conflict(leader, term),
                        ..
                    }),
                ..
            } => texts.overwritten(entry.index, entry.node, &at.rounded(), leader, term),
            Self::Overwritten {
                entry,
                removal,
                commit,
            } => {
                let superseded = match commit {
                    Some(by) => texts.superseded_by(
                        entry.index,
                        entry.node,
                        &by.at.rounded(),
                        by.leader,
                        by.term,
                    ),
                    None => texts.superseded(entry.index, entry.node),
                };
                let removal = removal.map(|removal| removal.say(lang));
                paragraph([superseded, removal.unwrap_or_default()], lang)
            }
            Self::NeverTaken => texts.never_accepted().to_owned(),
        }
    }
}
