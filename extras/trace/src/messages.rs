//! Matches each received message with a sent one that has the same content.

use std::collections::{HashMap, VecDeque};

use flotilla_raft::{AppendResult, LogIndex, NodeId, Span, Term, Time};
use flotilla_simulator::sim::{MessageSummary, ObservedMessage};

use super::entries::{Delivery, NodeLog};
use super::event::{MessageType, PrintedMessage};
use super::{FileError, MAX_NUMBER, MAX_TRACE_ENTRIES, SourceLine, error};

/// The latency to assume if no message of the trace arrives.
const DEFAULT_LATENCY: Span = Span::from_millis(1);

#[derive(Debug)]
struct SentMessage {
    at: Time,
    arrives: Option<Time>,
    message: ObservedMessage,
}

/// The sent messages with the same content.
#[derive(Default, Debug)]
struct EqualMessages {
    /// Positions of the messages in flight. They arrive in the order of sending.
    open: VecDeque<usize>,
    /// After one arrival, an unmatched arrival counts as a duplicate.
    has_arrived: bool,
}

#[derive(Default, Debug)]
pub(super) struct MessageMatcher {
    sent: Vec<SentMessage>,
    known: HashMap<PrintedMessage, EqualMessages>,
    /// Number of entries in all sent and received messages.
    pub(super) carried: u64,
    /// The number for the next message that arrives without a sending. These numbers count down.
    stray: u64,
    /// `true` if every received message was sent before.
    pub(super) causal: bool,
}

#[derive(Clone, Copy)]
pub(super) struct SendingHost<'t> {
    pub(super) term: Term,
    pub(super) entries: &'t NodeLog,
}

impl MessageMatcher {
    pub(super) fn new() -> Self {
        Self {
            stray: MAX_NUMBER,
            causal: true,
            ..Self::default()
        }
    }

    pub(super) fn send(
        &mut self,
        (line, at): (SourceLine, Time),
        seen: &PrintedMessage,
        ends: (NodeId, NodeId),
        sender: SendingHost<'_>,
    ) -> Result<ObservedMessage, FileError> {
        let place = self.sent.len();
        let message = self.observe(line, seen, ends, place as u64 + 1, sender)?;
        self.sent.push(SentMessage {
            at,
            arrives: None,
            message: message.clone(),
        });
        let same = self.known.entry(seen.clone()).or_default();
        same.open.push_back(place);
        Ok(message)
    }

    /// An unmatched message gets the entries that its sender has now.
    pub(super) fn receive(
        &mut self,
        (line, at): (SourceLine, Time),
        seen: &PrintedMessage,
        ends: (NodeId, NodeId),
        sender: SendingHost<'_>,
    ) -> Result<ObservedMessage, FileError> {
        let identical = self.known.get_mut(seen);
        let was_doubled = identical.as_ref().is_some_and(|same| same.has_arrived);
        if let Some(same) = identical
            && let Some(place) = same.open.pop_front()
        {
            same.has_arrived = true;
            let sent = &mut self.sent[place];
            sent.arrives = Some(at);
            let message = sent.message.clone();
            self.carry(line, message.terms.len())?;
            return Ok(message);
        }
        self.causal &= was_doubled;
        let number = self.stray;
        self.stray -= 1;
        self.observe(line, seen, ends, number, sender)
    }

    /// The entries that a received message delivers, if any.
    pub(super) fn brings(
        &mut self,
        line: SourceLine,
        seen: &PrintedMessage,
        message: &ObservedMessage,
        of_sender: &NodeLog,
        position: usize,
    ) -> Result<Option<Delivery>, FileError> {
        let (previous, terms) = match seen.kind {
            MessageType::App => {
                let before = (seen.log_term > 0).then_some(Term(seen.log_term));
                ((seen.index, before), message.terms.as_slice())
            }
            MessageType::Snap => {
                let last = of_sender.terms().len().min(seen.entries as usize);
                ((0, None), &of_sender.terms()[..last])
            }
            _ => return Ok(None),
        };
        self.carry(line, terms.len())?;
        let delivery = Delivery::new(seen.from, previous, terms.to_vec(), position);
        Ok(Some(delivery))
    }

    fn observe(
        &mut self,
        line: SourceLine,
        seen: &PrintedMessage,
        (from, to): (NodeId, NodeId),
        number: u64,
        sender: SendingHost<'_>,
    ) -> Result<ObservedMessage, FileError> {
        let terms = carried(seen, sender.entries);
        self.carry(line, terms.len())?;
        // Pre-vote messages carry a future term.
        let term = match seen.kind {
            MessageType::PreVote | MessageType::PreVoteResp => sender.term,
            _ => Term(seen.term),
        };
        Ok(ObservedMessage {
            number,
            from,
            to,
            term,
            says: summarize(seen, terms.len() as u64),
            terms,
            arrives: Time::ZERO,
            lost: false,
        })
    }

    fn carry(&mut self, line: SourceLine, more: usize) -> Result<(), FileError> {
        self.carried += more as u64;
        if self.carried > 4 * MAX_TRACE_ENTRIES {
            let most = MAX_TRACE_ENTRIES;
            let message =
                format!("the messages carry more than about {most} entries; check a shorter run");
            return Err(error(line, message));
        }
        Ok(())
    }

    pub(super) fn has_arrived(&self, number: u64) -> bool {
        let place = usize::try_from(number - 1).ok();
        let sent = place.and_then(|place| self.sent.get(place));
        sent.is_some_and(|sent| sent.arrives.is_some())
    }

    /// `true` if no line sends or receives a message.
    pub(super) const fn is_empty(&self) -> bool {
        self.sent.is_empty() && self.stray == MAX_NUMBER
    }

    /// For each sent message, the time of arrival or loss, and `true` if it is lost.
    pub(super) fn arrivals(&self) -> Vec<(Time, bool)> {
        let latency = self.median_latency();
        self.sent
            .iter()
            .map(|sent| match sent.arrives {
                Some(arrives) => (arrives, false),
                None => (sent.at + latency, true),
            })
            .collect()
    }

    fn median_latency(&self) -> Span {
        let mut latencies: Vec<Span> = self
            .sent
            .iter()
            .filter_map(|sent| Some(sent.arrives?.since(sent.at)))
            .collect();
        latencies.sort();
        let median = latencies.get(latencies.len() / 2);
        median.map_or(DEFAULT_LATENCY, |&latency| latency.max(Span(1)))
    }
}

/// The terms of a message's entries: as the line gives them, or from the sender's log.
fn carried(message: &PrintedMessage, entries: &NodeLog) -> Vec<Term> {
    match message.kind {
        MessageType::App => match &message.terms {
            Some(terms) => terms.iter().copied().map(Term).collect(),
            None => {
                let from = entries.terms().len().min(message.index as usize);
                let logged = &entries.terms()[from..];
                let count = logged.len().min(message.entries as usize);
                logged[..count].to_vec()
            }
        },
        MessageType::Snap => {
            if let Some(&term) = message.terms.as_ref().and_then(|terms| terms.first()) {
                vec![Term(term)]
            } else if message.log_term > 0 && message.index == message.entries {
                vec![Term(message.log_term)]
            } else {
                Vec::from_iter(entries.at(message.entries))
            }
        }
        _ => Vec::new(),
    }
}

fn summarize(message: &PrintedMessage, entries: u64) -> MessageSummary {
    let index = LogIndex(message.index);
    let log_term = Term(message.log_term);
    let granted = !message.reject;
    let campaign_term = Term(message.term);
    let last = (log_term, index);

    match message.kind {
        MessageType::Vote => MessageSummary::RequestVote { last },
        MessageType::VoteResp => MessageSummary::RequestVoteReply { granted },
        MessageType::PreVote => MessageSummary::PreVote {
            campaign_term,
            last,
        },
        MessageType::PreVoteResp => MessageSummary::PreVoteReply {
            campaign_term,
            granted,
        },
        MessageType::App | MessageType::Heartbeat => MessageSummary::AppendEntries {
            previous: (index, log_term),
            entries,
            commit: LogIndex(message.commit),
        },
        MessageType::AppResp if message.reject => {
            MessageSummary::AppendEntriesReply(AppendResult::Conflict {
                prev_log_index: index,
                conflict_term: (message.log_term > 0).then_some(log_term),
                conflict_index: LogIndex(message.reject_hint),
            })
        }
        MessageType::AppResp | MessageType::HeartbeatResp => {
            MessageSummary::AppendEntriesReply(AppendResult::Matched { match_index: index })
        }
        MessageType::Snap => MessageSummary::InstallSnapshot {
            last_index: LogIndex(message.entries),
            offset: 0,
            bytes: 0,
            done: true,
        },
        MessageType::TimeoutNow => MessageSummary::TimeoutNow,
        MessageType::ReadIndex => MessageSummary::ReadIndex,
        MessageType::ReadIndexResp => MessageSummary::ReadIndexReply(granted.then_some(index)),
    }
}
