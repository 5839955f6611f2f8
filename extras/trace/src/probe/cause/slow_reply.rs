//! Finds the slow reply for which a silent leader waits. A correct leader has slow calls, too, so the recording must
//! also show that this one waits for them.

use std::collections::HashMap;

use flotilla_raft::{NodeId, Span, Time};

use super::super::line::{Event, ServerEvent, WaitReason};
use super::{FailedRun, Numbered, REACTION, waits};
use crate::{Evidence, FailureSign, RecordedFact};

/// One silence during a slow call may be chance.
const REPEATED: usize = 3;

/// The calls of a leader that has sent nothing for a while.
struct SilentSender<'i, 'r> {
    run: FailedRun<'i, 'r>,
    leader: NodeId,
    /// The requests to the neglected followers, the latest first.
    requests: Vec<Numbered<'r>>,
    /// For each answered call: the time of its reply, and the goroutine that has waited for it.
    replies: HashMap<i64, (Time, i64)>,
    /// Half of the silence.
    slow: Span,
}

pub(super) fn awaited(run: FailedRun<'_, '_>, stall: &Evidence) -> Option<Evidence> {
    use FailureSign::{LeaderPaused, NothingSent, SilentLeader};
    let (leader, follower, silence) = match stall.fact {
        RecordedFact::Sign(LeaderPaused(id, follower, wait) | NothingSent(id, follower, wait)) => {
            (id, Some(follower), wait)
        }
        RecordedFact::Sign(SilentLeader(id, wait)) => (id, None, wait),
        _ => return None,
    };
    let start = match run.rpc_of(stall) {
        Some((_, last)) => last.sent,
        None => Time(run.time_of(stall.line).0.saturating_sub(silence.0)),
    };

    let calls = run
        .sent_by(leader)
        .filter(|(_, rpc)| rpc.request.body.is_of_leader());
    let requests = calls
        .clone()
        .filter(|(_, rpc)| follower.is_none_or(|id| id == rpc.request.to));
    let sender = SilentSender {
        run,
        leader,
        requests: requests.collect(),
        replies: replies(run),
        slow: Span(silence.0 / 2),
    };

    let recent = calls.take_while(|(_, rpc)| rpc.sent + REACTION >= start);
    let mut slow =
        recent.filter(|&call| call.1.sent <= start + sender.slow && sender.is_slow(call));
    let for_group = waits::wait_of(run, leader, stall, WaitReason::Group);
    let (number, rpc) = slow.find(|&call| {
        let is_in_group = for_group.is_some() && call.1.returns.is_none();
        is_in_group || sender.blocks_loop(call) || sender.always_waits_for(call.1.request.to)
    })?;
    let sign = FailureSign::WaitsForReply(leader, rpc.request.to);
    Some(run.of_sender(sign, number).waiting(for_group))
}

fn replies(run: FailedRun<'_, '_>) -> HashMap<i64, (Time, i64)> {
    let replies = run.whole.iter().filter_map(|line| match line.event {
        Event::Server(_, ServerEvent::Reply { id, goroutine }) => {
            Some((id, (line.time, goroutine)))
        }
        _ => None,
    });
    replies.collect()
}

impl SilentSender<'_, '_> {
    /// A request that never arrives has no reply to wait for.
    fn is_slow(&self, (number, rpc): Numbered<'_>) -> bool {
        match self.replies.get(&number) {
            Some(&(returns, _)) => returns >= rpc.sent + self.slow,
            None => {
                rpc.arrives.is_some()
                    && self.run.cluster.reach(self.leader).contains(rpc.request.to)
            }
        }
    }

    /// `true` if the goroutine that waits in this call also makes the calls to the neglected followers.
    fn blocks_loop(&self, (number, rpc): Numbered<'_>) -> bool {
        let is_loop = |goroutine| {
            let others = self.requests.iter().filter(|(other, _)| *other != number);
            let mut replies = others.filter_map(|(other, _)| self.replies.get(other));
            replies.any(|&(_, caller)| caller == goroutine)
        };
        if let Some(&(_, goroutine)) = self.replies.get(&number) {
            return is_loop(goroutine);
        }

        let mut sent = self.run.sent_by(self.leader);
        let last = sent.find(|(_, other)| other.request.to == rpc.request.to);
        last.is_some_and(|(last, _)| last == number)
            && waits::waits(self.run, self.leader).any(|(goroutine, wait, _)| {
                WaitReason::read(wait.1) == WaitReason::Reply && is_loop(goroutine)
            })
    }

    /// `true` if the leader goes on soon after each slow reply of this server, and never before it.
    fn always_waits_for(&self, callee: NodeId) -> bool {
        let mut count = 0;
        for (_, rpc) in self.run.sent_by(self.leader) {
            let is_to_callee = rpc.request.to == callee && rpc.request.body.is_of_leader();
            let Some(returns) = rpc
                .returns
                .filter(|&at| is_to_callee && at >= rpc.sent + self.slow)
            else {
                continue;
            };

            let later = self
                .requests
                .partition_point(|(_, other)| other.sent > rpc.sent + REACTION);
            if let Some((_, next)) = self.requests[..later].last()
                && next.request.term == rpc.request.term
            {
                if next.sent < returns || next.sent > returns + self.slow {
                    return false;
                }
                count += 1;
            }
        }
        count >= REPEATED
    }
}
