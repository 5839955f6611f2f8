//! The proxy between clients and nodes: it decides which node to ask for an operation.
//!
//! The world reports what happens to an operation: its arrival, a refusal, a timeout, the end of a
//! pause. Each report returns a [`ProxyDecision`], which the world carries out. Writes go to the leader;
//! reads go there too, or to a follower chosen by key.

use std::collections::BTreeMap;

use flotilla_raft::{Configuration, Node, NodeId, NodeSet, Refusal, Span, Time};

use super::config::{ProxyConfig, ReadFrom};
use super::digest::Digest;
use super::forwarding::Forwarding;
use super::lab_clients::ClientFinding;
use super::legs::OperationAnswer;
use crate::sim::kv::{Operation, SharedCommand};

/// After one timeout, the proxy asks that node last for this many timeout periods.
const SUSPICION_TIMEOUTS: u64 = 4;
const PAUSES_PER_TIMEOUT: u64 = 10;

/// An operation that the proxy has accepted and not yet answered.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct OpenOperation {
    /// `false` for a read that any follower may serve.
    needs_leader: bool,
    /// Selects the follower that serves reads of this key.
    key_hash: u64,
    /// Number of the latest attempt, from 1. Every pause takes a number, too.
    attempt: u32,
    last_asked: Option<NodeId>,
    awaits_answer: bool,
    /// The outcome of the last attempt that has ended.
    setback: Option<ClientFinding>,
    /// The answer times out, or the pause ends.
    next_try_at: Time,
    /// Nodes asked since the last pause.
    tried: NodeSet,
    /// Leaders asked since the last pause because another node named them.
    followed_hints: NodeSet,
    timeouts: u32,
    /// An attempt without an answer may have been executed, or may still be.
    may_be_done: bool,
    /// From then on, the operation fails instead of pausing or opening a new session.
    gives_up_at: Time,
}

/// The state of the search for a server that takes an open operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SearchAttempts {
    /// The server of the present attempt. `None` in a pause.
    pub present: Option<NodeId>,
    /// The outcome of the last attempt that has ended.
    pub setback: Option<ClientFinding>,
}

/// A node named a leader that the proxy did not ask.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DeclinedHint {
    /// Number of the operation.
    pub operation: u64,
    /// The node that named the leader.
    pub by: NodeId,
    /// The leader that the node named.
    pub leader: NodeId,
    /// The reason for not asking it.
    pub why: DeclineReason,
}

/// The reason why the proxy did not ask a leader that a node named.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DeclineReason {
    /// The named leader has no vote, and the proxy knows only voters.
    NoVoter,
    /// The named leader did not answer a recent request.
    Silent,
    /// The proxy has already asked the named leader since its last pause.
    Asked,
}

/// The proxy's next step for an operation. The `u32` is the number of the attempt.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ProxyDecision {
    Ask(NodeId, u32),
    /// Pause, because a refusal had no usable hint or no node is left to try. Call
    /// [`Proxy::ask_next`] at this time.
    Wait(Time, u32),
    /// Tell the client that the outcome is unknown.
    GiveUp,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Proxy {
    pub(super) config: ProxyConfig,
    /// The node that the proxy believes to lead.
    leader: Option<NodeId>,
    forwarding: Forwarding,
    /// Nodes that did not answer, each with the end of the suspicion.
    suspected: BTreeMap<NodeId, Time>,
    /// By operation number.
    operations: BTreeMap<u64, OpenOperation>,
    last_declined: Option<DeclinedHint>,
}

impl Proxy {
    pub(super) fn new(config: ProxyConfig) -> Self {
        Self {
            config,
            leader: None,
            forwarding: Forwarding::default(),
            suspected: BTreeMap::new(),
            operations: BTreeMap::new(),
            last_declined: None,
        }
    }

    pub(super) const fn presume(&mut self, leader: Option<NodeId>) {
        self.leader = leader;
    }

    pub(super) const fn presumed_leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// `None` unless the proxy has the operation.
    pub(super) fn attempts(&self, number: u64) -> Option<SearchAttempts> {
        let operation = self.operations.get(&number)?;
        Some(SearchAttempts {
            present: operation.last_asked.filter(|_| operation.awaits_answer),
            setback: operation.setback,
        })
    }

    pub(super) const fn last_declined(&self) -> Option<DeclinedHint> {
        self.last_declined
    }

    /// The voters, and a leader without an entry of its own term. If that leader has no vote, only
    /// a write lets it commit its removal and step down (§5.4.2). With `follow_hints`, a hint
    /// leads there anyway.
    pub(super) fn known_nodes(
        &self,
        configuration: Configuration,
        leader: Option<&Node<SharedCommand>>,
    ) -> NodeSet {
        let mut nodes = configuration.electorate();
        if let Some(leader) = leader
            && leader.lacks_own_entry()
            && !self.config.follow_hints
        {
            nodes.insert(leader.id());
        }
        nodes
    }

    /// Returns the operations that wait for an answer of `node`, each with its attempt.
    pub(super) fn waiting_for(&self, node: NodeId) -> Vec<(u64, u32)> {
        self.operations
            .iter()
            .filter(|(_, operation)| operation.awaits_answer && operation.last_asked == Some(node))
            .map(|(&number, operation)| (number, operation.attempt))
            .collect()
    }

    /// Takes a client's operation. A read for followers makes the actual `leader` the presumed one,
    /// and asks it last. Later writes use that knowledge too.
    pub(super) fn accept(
        &mut self,
        number: u64,
        operation: &Operation,
        voters: NodeSet,
        leader: Option<NodeId>,
        now: Time,
    ) -> ProxyDecision {
        let needs_leader = !operation.is_read() || self.config.reads == ReadFrom::Leader;
        if !needs_leader {
            self.leader = leader.or(self.leader);
        } else if operation.is_read()
            && let Some(presumed) = self.leader
            && let Some(hint) = self
                .forwarding
                .take_hint(presumed, self.config.timeout, now)
        {
            self.leader = Some(hint);
        }

        let mut key_hash = Digest::default();
        for byte in operation.key().bytes() {
            key_hash.add(u64::from(byte));
        }

        let operation = OpenOperation {
            needs_leader,
            key_hash: key_hash.value(),
            attempt: 0,
            last_asked: None,
            awaits_answer: false,
            setback: None,
            next_try_at: now,
            tried: NodeSet::EMPTY,
            followed_hints: NodeSet::EMPTY,
            timeouts: 0,
            may_be_done: false,
            gives_up_at: now + self.config.timeout * (u64::from(self.config.retries) + 1),
        };
        self.operations.insert(number, operation);
        self.ask_next(number, voters, now)
    }

    /// `true` if `attempt` is the latest attempt of an open operation.
    pub(super) fn is_current(&self, number: u64, attempt: u32) -> bool {
        let operation = self.operations.get(&number);
        operation.is_some_and(|operation| operation.attempt == attempt)
    }

    /// The current attempt of the operation got no answer in time.
    pub(super) fn timed_out(&mut self, number: u64, voters: NodeSet, now: Time) -> ProxyDecision {
        let operation = self.operation(number);
        operation.timeouts += 1;
        operation.may_be_done = true;
        operation.setback = operation.last_asked.map(ClientFinding::Silent);
        let operation = *operation;
        if let Some(node) = operation.last_asked {
            self.suspect(node, now + self.config.timeout * SUSPICION_TIMEOUTS);
        }
        if operation.timeouts > self.config.retries {
            ProxyDecision::GiveUp
        } else {
            self.ask_next(number, voters, now)
        }
    }

    /// The current attempt got `answer` from `by`. Returns `None` if that is no refusal.
    pub(super) fn refused(
        &mut self,
        number: u64,
        by: NodeId,
        answer: &OperationAnswer,
        voters: NodeSet,
        now: Time,
    ) -> Option<ProxyDecision> {
        self.operation(number).setback = ClientFinding::of_refusal(by, answer);
        Some(match answer {
            OperationAnswer::Refused(refusal) => {
                self.cannot_serve(number, by, *refusal, voters, now)
            }
            OperationAnswer::SessionExpired(_) => self.session_expired(number, by, now),
            OperationAnswer::ConnectionRefused => self.pass_over(number, by, voters, now),
            OperationAnswer::ConnectionReset => {
                self.operation(number).may_be_done = true;
                self.pass_over(number, by, voters, now)
            }
            OperationAnswer::Response(_) | OperationAnswer::Unknown => return None,
        })
    }

    /// Predicts which node the proxy asks next and when, if `refusal` (node, answer, time) is the
    /// next thing that it hears of the operation, or if it hears nothing. `None` if the proxy then
    /// gives up, or is done.
    pub(super) fn predict_next(
        &self,
        number: u64,
        refusal: Option<(NodeId, &OperationAnswer, Time)>,
        voters: NodeSet,
    ) -> Option<(NodeId, Time)> {
        // A copy of the proxy, with only this operation, makes the decisions.
        let operation = *self.operations.get(&number)?;
        let mut copy = Self {
            suspected: self.suspected.clone(),
            operations: BTreeMap::new(),
            ..*self
        };
        copy.operations.insert(number, operation);

        let mut at = operation.next_try_at;
        let mut decision = match refusal {
            Some((by, answer, arrives)) => {
                at = arrives;
                copy.refused(number, by, answer, voters, at)?
            }
            None if operation.awaits_answer => copy.timed_out(number, voters, at),
            None => copy.ask_next(number, voters, at),
        };
        if let ProxyDecision::Wait(until, _) = decision {
            at = until;
            decision = copy.ask_next(number, voters, at);
        }

        match decision {
            ProxyDecision::Ask(node, _) => Some((node, at)),
            ProxyDecision::Wait(..) | ProxyDecision::GiveUp => None,
        }
    }

    /// Follows the node's hint to a leader, or else asks another node or pauses.
    fn cannot_serve(
        &mut self,
        number: u64,
        by: NodeId,
        refusal: Refusal,
        voters: NodeSet,
        now: Time,
    ) -> ProxyDecision {
        self.suspected.remove(&by);
        self.leader.take_if(|leader| *leader == by);
        self.operation(number).may_be_done |= refusal == Refusal::Deposed;

        if let Refusal::NotLeader {
            leader: Some(leader),
        } = refusal
            && leader != by
        {
            let Some(why) = self.decline_reason(number, leader, voters, now) else {
                self.leader = Some(leader);
                self.operation(number).followed_hints.insert(leader);
                return self.ask(number, leader, now);
            };
            self.last_declined = Some(DeclinedHint {
                operation: number,
                by,
                leader,
                why,
            });
        }

        let operation = self.operation(number);
        if operation.needs_leader || voters.difference(operation.tried).is_empty() {
            self.pause(number, now)
        } else {
            self.ask_next(number, voters, now)
        }
    }

    /// Returns `None` if the proxy asks the named leader. Nodes that name each other always end in
    /// a pause.
    fn decline_reason(
        &mut self,
        number: u64,
        leader: NodeId,
        voters: NodeSet,
        now: Time,
    ) -> Option<DeclineReason> {
        let operation = *self.operation(number);
        // Both settings follow hints. This one also trusts a hint to a non-voter or a suspect.
        if self.config.follow_hints {
            let is_asked = operation.followed_hints.contains(leader);
            return is_asked.then_some(DeclineReason::Asked);
        }
        if !voters.contains(leader) {
            return Some(DeclineReason::NoVoter);
        }
        if self.is_suspected(leader, now) {
            return Some(DeclineReason::Silent);
        }
        let is_asked = operation.tried.contains(leader);
        is_asked.then_some(DeclineReason::Asked)
    }

    /// Suspects that `by` is down. Asks a node that has not been tried and may be up, or else pauses.
    fn pass_over(&mut self, number: u64, by: NodeId, voters: NodeSet, now: Time) -> ProxyDecision {
        // Shorter than after a timeout, because a crashed process may soon restart.
        self.suspect(by, now + self.config.timeout);
        let mut untried = voters.difference(self.operation(number).tried).iter();
        if untried.any(|node| !self.is_suspected(node, now)) {
            self.ask_next(number, voters, now)
        } else {
            self.pause(number, now)
        }
    }

    /// Repeats the operation in a new session, unless an earlier attempt may be executed: the new
    /// session would not recognise the repetition.
    fn session_expired(&mut self, number: u64, by: NodeId, now: Time) -> ProxyDecision {
        let operation = self.operation(number);
        if operation.may_be_done || now >= operation.gives_up_at {
            ProxyDecision::GiveUp
        } else {
            self.ask(number, by, now)
        }
    }

    /// A node has executed the operation: the proxy forgets it. A follower gives a `hint` to its leader.
    pub(super) fn served(&mut self, number: u64, by: NodeId, hint: Option<NodeId>, now: Time) {
        self.suspected.remove(&by);
        if let Some(operation) = self.operations.remove(&number)
            && operation.needs_leader
        {
            self.leader = Some(by);
            self.forwarding.note(by, hint, now);
        }
    }

    pub(super) fn forget(&mut self, number: u64) {
        self.operations.remove(&number);
    }

    fn pause(&mut self, number: u64, now: Time) -> ProxyDecision {
        let pause = Span((self.config.timeout.as_micros() / PAUSES_PER_TIMEOUT).max(1));
        let operation = self.operation(number);
        if now >= operation.gives_up_at {
            return ProxyDecision::GiveUp;
        }
        operation.tried = NodeSet::EMPTY;
        operation.followed_hints = NodeSet::EMPTY;
        operation.awaits_answer = false;
        operation.attempt += 1;
        operation.next_try_at = now + pause;
        ProxyDecision::Wait(operation.next_try_at, operation.attempt)
    }

    /// Asks the first node in order of preference that has not been tried; suspected nodes come
    /// last.
    pub(super) fn ask_next(&mut self, number: u64, voters: NodeSet, now: Time) -> ProxyDecision {
        if voters.is_empty() {
            return self.pause(number, now);
        }

        let operation = *self.operation(number);
        let order = self.preferred_order(&operation, voters);
        let mut untried = order
            .iter()
            .copied()
            .filter(|&node| !operation.tried.contains(node));
        let trusted = untried.clone().find(|&node| !self.is_suspected(node, now));

        let node = trusted.or_else(|| untried.next()).unwrap_or_else(|| {
            // Every node has been tried, so a new round begins.
            self.operation(number).tried = NodeSet::EMPTY;
            order[0]
        });
        self.ask(number, node, now)
    }

    /// Orders the nodes: for the leader, the presumed one and then the others in turn, from the one
    /// after the last that was asked; for a follower, those from the one that the key selects, and
    /// then the presumed leader.
    fn preferred_order(&self, operation: &OpenOperation, voters: NodeSet) -> Vec<NodeId> {
        let leader = self
            .leader
            .filter(|&leader| self.config.follow_hints || voters.contains(leader));
        let mut others: Vec<NodeId> = voters.iter().filter(|&node| Some(node) != leader).collect();

        if operation.needs_leader {
            let asked = others.partition_point(|&node| Some(node) <= operation.last_asked);
            others.rotate_left(asked);
            return leader.into_iter().chain(others).collect();
        }

        let selected = operation.key_hash.checked_rem(others.len() as u64);
        others.rotate_left(selected.unwrap_or(0) as usize);
        others.extend(leader);
        others
    }

    fn ask(&mut self, number: u64, node: NodeId, now: Time) -> ProxyDecision {
        let times_out_at = now + self.config.timeout;
        let operation = self.operation(number);
        operation.next_try_at = times_out_at;
        operation.attempt += 1;
        operation.last_asked = Some(node);
        operation.awaits_answer = true;
        operation.tried.insert(node);
        ProxyDecision::Ask(node, operation.attempt)
    }

    fn operation(&mut self, number: u64) -> &mut OpenOperation {
        let operation = self.operations.get_mut(&number);
        operation.expect("the world reports only on open operations")
    }

    fn suspect(&mut self, node: NodeId, until: Time) {
        self.suspected.insert(node, until);
        self.leader.take_if(|leader| *leader == node);
    }

    fn is_suspected(&self, node: NodeId, now: Time) -> bool {
        self.suspected.get(&node).is_some_and(|&until| until > now)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Time = Time(1);

    fn proxy(config: ProxyConfig, voters: usize) -> (Proxy, NodeSet) {
        (Proxy::new(config), NodeSet::first(voters))
    }

    fn accept(proxy: &mut Proxy, number: u64, voters: NodeSet) -> ProxyDecision {
        let get = Operation::Get { key: "x".into() };
        proxy.accept(number, &get, voters, None, Time(0))
    }

    fn node(number: u8) -> NodeId {
        NodeId::new(number).unwrap()
    }

    fn hint(leader: u8) -> Refusal {
        Refusal::NotLeader {
            leader: Some(node(leader)),
        }
    }

    #[test]
    fn follows_hint_and_remembers_leader() {
        let (mut proxy, voters) = proxy(ProxyConfig::default(), 5);
        assert_eq!(
            accept(&mut proxy, 1, voters),
            ProxyDecision::Ask(node(1), 1)
        );
        let after_hint = proxy.cannot_serve(1, node(1), hint(4), voters, NOW);
        assert_eq!(after_hint, ProxyDecision::Ask(node(4), 2));
        proxy.served(1, node(4), None, NOW);
        assert_eq!(
            accept(&mut proxy, 2, voters),
            ProxyDecision::Ask(node(4), 1)
        );
    }

    #[test]
    fn pauses_when_hints_form_a_cycle() {
        let (mut proxy, voters) = proxy(ProxyConfig::default(), 2);
        accept(&mut proxy, 1, voters);
        let mut refused = |by, named| proxy.cannot_serve(1, node(by), hint(named), voters, NOW);
        assert_eq!(refused(1, 2), ProxyDecision::Ask(node(2), 2));
        assert!(matches!(refused(2, 1), ProxyDecision::Wait(..)));
    }

    #[test]
    fn attentive_proxy_asks_each_named_leader_once() {
        let (mut proxy, voters) = proxy(ProxyConfig::default().attentive(), 2);
        accept(&mut proxy, 1, voters);
        let mut refused = |by, named| proxy.cannot_serve(1, node(by), hint(named), voters, NOW);
        // S3 is no voter, and S1 has refused the operation before.
        assert_eq!(refused(1, 3), ProxyDecision::Ask(node(3), 2));
        assert_eq!(refused(3, 1), ProxyDecision::Ask(node(1), 3));
        assert!(matches!(refused(1, 3), ProxyDecision::Wait(..)));
    }

    #[test]
    fn skips_crashed_servers_and_pauses_without_any() {
        let (mut proxy, voters) = proxy(ProxyConfig::default(), 3);
        accept(&mut proxy, 1, voters);
        let mut pass_over = |by| proxy.pass_over(1, node(by), voters, NOW);
        assert_eq!(pass_over(1), ProxyDecision::Ask(node(2), 2));
        assert_eq!(pass_over(2), ProxyDecision::Ask(node(3), 3));
        assert!(matches!(pass_over(3), ProxyDecision::Wait(..)));
    }

    #[test]
    fn read_tries_followers_then_leader() {
        let (mut proxy, voters) = proxy(ProxyConfig::default(), 3);
        proxy.config.reads = ReadFrom::Followers;
        proxy.leader = Some(node(2));
        let mut asked = Vec::new();
        let mut decision = accept(&mut proxy, 1, voters);
        while let ProxyDecision::Ask(node, 1..=3) = decision {
            asked.push(node);
            decision = proxy.timed_out(1, voters, NOW);
        }
        asked[..2].sort();
        assert_eq!(asked, [node(1), node(3), node(2)]);
    }

    #[test]
    fn gives_up_after_retries() {
        let (mut proxy, voters) = proxy(ProxyConfig::default(), 3);
        proxy.config.retries = 2;
        accept(&mut proxy, 1, voters);
        let mut timed_out = || proxy.timed_out(1, voters, NOW);
        assert!(matches!(timed_out(), ProxyDecision::Ask(..)));
        assert!(matches!(timed_out(), ProxyDecision::Ask(..)));
        assert_eq!(timed_out(), ProxyDecision::GiveUp);
    }
}
