//! Follows a term along its way. Each request and each reply carries the sender's term, the receiver adopts a higher one,
//! and it steps down (§5.1).

use flotilla_raft::{NodeId, ObservedRole, Span};

use super::super::evidence::Evidence;
use super::super::texts::{BrokenRule, FailureSign};
use super::agreement::UNDER_WAY;
use super::{FailedRun, REACTION};

impl FailedRun<'_, '_> {
    /// A connected server has not learned of a higher term for a while, or has lowered its own.
    pub(super) fn wrong_term(self) -> Option<Evidence> {
        let connected = self.connected();
        self.recent_break(
            |rule| matches!(*rule, BrokenRule::IgnoredTerm(id, ..) | BrokenRule::LoweredTerm(id, ..) if connected.contains(id)),
        )
        .or_else(|| connected.iter().find_map(|id| self.stale_term(id, UNDER_WAY)))
    }

    pub(super) fn different_terms(self) -> Option<Evidence> {
        self.wrong_term()
            .or_else(|| self.running().find_map(|id| self.stale_term(id, REACTION)))
            .or_else(|| self.deposition())
            .or_else(|| {
                let way = self.way()?;
                let mut followers = self
                    .cluster
                    .reach(way.leader)
                    .iter()
                    .filter(|id| *id != way.leader);
                followers.find_map(|id| way.silence(id))
            })
            .or_else(|| {
                let term = |id| self.cluster.server(id).state.term;
                let highest = self.running().map(term).max()?;
                self.misreported()
                    .filter(|_| self.running().all(|id| term(id) == highest))
            })
    }

    /// `GetState` or `Start` has told the tester another term or role than the server has had since before that call.
    pub(super) fn false_report(self) -> Option<Evidence> {
        let reading = self.cluster.reading;
        self.running()
            .filter(|_| reading.trust.term)
            .find_map(|id| {
                let server = self.cluster.server(id);
                let life = self.history.life(id);
                let term = server.state.term;
                let mut reports = ["GetState", "Start"].into_iter().zip(life.reports);
                reports.find_map(|(function, report)| {
                    let report =
                        report.filter(|report| report.at.time > life.took_role + REACTION)?;
                    let sign = if report.term != term.0 as i64 {
                        FailureSign::ReportedOtherTerm(id, function, report.term, term)
                    } else if function == "Start"
                        || report.leads == (server.fields.role == Some(reading.leader?))
                    {
                        return None;
                    } else if report.leads {
                        FailureSign::ReportedAsLeader(id)
                    } else {
                        // A leader that is cut off may give up before it changes its role.
                        self.connected()
                            .contains(id)
                            .then_some(FailureSign::ReportedAsFollower(id, term))?
                    };
                    Some(self.sign(sign, id).when(report.at))
                })
            })
    }

    /// `false` for an older recording, in which Flotilla can only suspect `GetState` and `Start`.
    pub(super) fn has_reports(self) -> bool {
        self.running()
            .any(|id| self.history.life(id).reports[0].is_some())
    }

    /// Call this if the states contradict the tester. It has read them a moment ago, so they must have been steady.
    pub(super) fn misreported(self) -> Option<Evidence> {
        let is_steady = self
            .running()
            .all(|id| self.age(self.history.life(id).took_role) > UNDER_WAY);
        (is_steady && !self.has_reports() && self.cluster.reading.leader.is_some())
            .then(|| self.remark(FailureSign::MisreportedState))
    }

    /// A message that should have raised the server's term, at least `patience` before the end.
    pub(super) fn stale_term(self, id: NodeId, patience: Span) -> Option<Evidence> {
        let own = self.cluster.server(id).state.term;
        let ignored = |term, number| {
            self.cluster
                .broken(BrokenRule::IgnoredTerm(id, term, own), Some(number))
        };
        let mut rpcs = self
            .received_by(id)
            .chain(self.sent_by(id))
            .filter(|_| self.cluster.reading.trust.term);
        rpcs.find_map(|(number, rpc)| {
            let request = rpc.request;
            let handled = self.handled(number)?;
            let reply = rpc
                .reply
                .filter(|_| request.body.spreads_term() && self.age(handled.at.time) >= patience)?;
            if rpc.from != id {
                return (request.term > own).then(|| {
                    ignored(request.term, number)
                        .when(handled.at)
                        .at(handled.place)
                });
            }
            rpc.returns
                .filter(|returns| self.age(*returns) >= patience)?;
            if reply.term > own {
                return Some(
                    ignored(reply.term, number)
                        .when(handled.at)
                        .at(request.place),
                );
            }
            let sign = FailureSign::HidTerm(request.to, handled.term, id, reply.term);
            (reply.has_term && handled.term > own).then(|| self.of_handler(sign, number))
        })
    }

    /// A server has agreed to a rival of its current term, and is still a candidate or a leader.
    pub(super) fn kept_role(self) -> Option<Evidence> {
        self.running().find_map(|id| {
            let server = self.cluster.server(id);
            if self.cluster.reading.role(server.fields.role) == ObservedRole::Follower {
                return None;
            }
            let (number, rpc) = self.received_by(id).find(|(_, rpc)| {
                let is_real = rpc.request.body.spreads_term();
                let is_rival = rpc.from != id && rpc.request.term == server.state.term;
                is_real && is_rival && rpc.agrees() == Some(true) && self.age(rpc.sent) > REACTION
            })?;
            Some(self.of_handler(
                FailureSign::KeptRole(id, rpc.from, rpc.request.term),
                number,
            ))
        })
    }
}
