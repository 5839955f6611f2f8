//! Turns the lines that send or receive a message into events, and finds the lost messages.

use flotilla_raft::{NodeId, Time};
use flotilla_simulator::sim::{NodeEvent, Observation, Observed};

use super::Resolver;
use crate::event::{EventName, MessageType, PrintedMessage, TraceEvent};
use crate::gaps::MissingData;
use crate::{FileError, SourceLine};

impl Resolver {
    pub(super) fn seen(
        &mut self,
        at: Time,
        id: NodeId,
        event: &TraceEvent,
        begins_again: bool,
    ) -> Result<NodeEvent, FileError> {
        match event.name {
            EventName::Crash => return Ok(NodeEvent::Crashed),
            EventName::Restart => return Ok(NodeEvent::Restarted),
            EventName::Wipe => return Ok(NodeEvent::Wiped),
            _ if begins_again => return Ok(NodeEvent::Restarted),
            _ => {}
        }

        let Some(message) = &event.message else {
            return Ok(NodeEvent::State);
        };
        let (Some(from), Some(to)) = (self.nodes.id(message.from), self.nodes.id(message.to))
        else {
            return Ok(NodeEvent::State);
        };

        // A message to the sender itself does not cross the network.
        match event.name {
            _ if from == to => Ok(NodeEvent::State),
            EventName::Send if from == id => self.send(at, event.line, (from, to), message),
            EventName::Receive if to == id => self.receive(at, event.line, (from, to), message),
            _ => Ok(NodeEvent::State),
        }
    }

    fn send(
        &mut self,
        at: Time,
        line: SourceLine,
        ends: (NodeId, NodeId),
        message: &PrintedMessage,
    ) -> Result<NodeEvent, FileError> {
        let track = &mut self.tracks[ends.0.index()];
        let grants = message.kind == MessageType::VoteResp && !message.reject;
        self.grants |= grants;
        // etcd sends the grant before it notes its vote.
        let hard_state = &mut track.hard_state;
        if grants && hard_state.current_term.0 == message.term {
            hard_state.voted_for = hard_state.voted_for.or(Some(ends.1));
        }
        let sender = track.sender();
        let sent = self.messages.send((line, at), message, ends, sender)?;
        self.answers |= message.kind == MessageType::AppResp;
        if message.kind == MessageType::AppResp && !message.reject {
            track.entries.answer(message.to, message.index, sent.number);
        }
        Ok(NodeEvent::Sent(sent))
    }

    fn receive(
        &mut self,
        at: Time,
        line: SourceLine,
        ends: (NodeId, NodeId),
        message: &PrintedMessage,
    ) -> Result<NodeEvent, FileError> {
        let track = &self.tracks[ends.0.index()];
        let sender = track.sender();
        let received = self.messages.receive((line, at), message, ends, sender)?;
        if !self.messages.causal {
            self.logs.gaps.add(MissingData::Sending);
        }
        let position = self.events.len();
        let delivery =
            (self.messages).brings(line, message, &received, sender.entries, position)?;
        if let Some(delivery) = delivery {
            let receiver = &mut self.tracks[ends.1.index()];
            // The receiver refuses entries from the leader of an earlier term.
            let is_old = (1..receiver.hard_state.current_term.0).contains(&message.term);
            receiver.entries.bring(delivery, is_old);
        }
        Ok(NodeEvent::Received(received))
    }

    /// Sets the arrival of each sent message, and returns an event for each lost one.
    pub(super) fn losses(&mut self) -> Vec<(Observation, usize)> {
        let arrivals = self.messages.arrivals();
        let end = self.events.last().map_or(Time::ZERO, |last| last.at);
        let mut losses = Vec::new();
        for (position, event) in self.events.iter_mut().enumerate() {
            if let Observed::Node {
                seen: NodeEvent::Sent(message),
                ..
            } = &mut event.what
            {
                (message.arrives, message.lost) = arrivals[message.number as usize - 1];
                // A message in flight at the end of the trace is not lost.
                message.lost &= message.arrives <= end;
                if message.lost {
                    let loss = Observation {
                        at: message.arrives,
                        what: Observed::Lost(message.number),
                        certain: event.certain,
                    };
                    losses.push((loss, position));
                }
            }
        }
        losses
    }
}
