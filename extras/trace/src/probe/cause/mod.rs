//! Works back from the tester's complaint to the steps that explain it.
//!
//! `order` has the checks for each complaint. The other modules have one subject each, and only read the [`FailedRun`].
//! `origin` goes on from a cause to its own cause, `approach` to its statement, and `waits` to what holds a server up.
//! `absence` checks each missing step against the rest of the recording. No finding blames a server for being down or cut off.

mod absence;
mod agreement;
mod approach;
mod complaint;
mod delivery;
mod disk;
mod election;
mod limits;
mod order;
mod origin;
mod panic;
mod phases;
mod safety;
mod slow_reply;
mod snapshot_data;
mod terms;
mod transfer;
mod waits;

pub(super) use complaint::Complaint;
use flotilla_raft::{NodeId, NodeSet, Span, Time};
use itertools::join;
pub(super) use phases::{cause_of_phase, longest_phase};

use super::cluster::Cluster;
use super::cross_check::RecordedRpc;
use super::evidence::{Evidence, RecordedFact};
use super::history::{AcceptedCommand, Handled, ServerHistories, ServiceMessage};
use super::line::{Event, LineContent, RecordingLine, ServerEvent, Update};
use super::rules::Break;
use super::statements::updates;
use super::texts::{BrokenRule, FailureSign};
use crate::SourceLine;

/// A shorter wait is normal work.
const PATIENCE: Span = Span::from_millis(1_000);
/// A server needs less time than this to send its requests, or to handle a reply.
const REACTION: Span = Span::from_millis(50);
/// Testers wait about this long for an agreement.
const LAST_WAIT: Span = Span::from_millis(10_000);

/// A run at the moment at which its test failed.
#[derive(Clone, Copy)]
pub(super) struct FailedRun<'i, 'r> {
    pub(super) complaint: Complaint<'i>,
    pub(super) cluster: &'i Cluster<'r>,
    pub(super) history: &'i ServerHistories<'r>,
    /// The earliest comes first.
    pub(super) breaks: &'i [Break],
    /// Go's report of a panic.
    pub(super) output: &'i [(SourceLine, &'r str)],
    /// The line of each event in the picture.
    pub(super) event_lines: &'i [SourceLine],
    /// The lines of an earlier phase, or else `whole`.
    pub(super) lines: &'i [RecordingLine<'r>],
    /// All lines of the run, also those after the failure.
    pub(super) whole: &'i [RecordingLine<'r>],
}

/// An RPC with its number.
type Numbered<'r> = (i64, &'r RecordedRpc<'r>);

impl<'i, 'r> FailedRun<'i, 'r> {
    /// Puts what explains the failure, and then the end of the run, before the other `evidence`. Returns the number of
    /// these findings. `is_cut` is `true` if the recording stops before the failure. `earlier` explains an earlier phase
    /// of the tester's wait.
    pub(super) fn put_cause_first(
        self,
        is_cut: bool,
        earlier: Vec<Evidence>,
        evidence: &mut Vec<Evidence>,
    ) -> usize {
        let mut first = if is_cut {
            Vec::new()
        } else {
            self.causes(earlier)
        };

        // Go's own reports fail a test, too.
        let reports = evidence.extract_if(.., |other| !other.fact.is_rule());
        let has_panic = first.iter().any(|cause| cause.fact.is_fatal());
        let reports =
            Vec::from_iter(reports.filter(|report| !(has_panic && report.fact.is_fatal())));
        first.extend(reports);

        evidence.extend(self.unrefuted(waits::lock_at_timeout(self)));
        evidence.retain(|other| !first.iter().any(|cause| cause.fact.is_like(&other.fact)));

        if first.is_empty() {
            first.push(self.remark(FailureSign::NoCause));
            evidence.splice(
                ..0,
                self.running()
                    .find_map(|id| origin::damage(self, id, self.cluster.line)),
            );
        }
        if !is_cut {
            first.extend(self.ending());
        }

        let count = first.len();
        evidence.splice(..0, first);
        count
    }

    fn causes(self, earlier: Vec<Evidence>) -> Vec<Evidence> {
        let mut last = origin::with_origins(self, order::explain(self));
        last.retain(|cause| !earlier.iter().any(|other| other.fact.is_like(&cause.fact)));

        let mut causes = Vec::new();
        for cause in earlier {
            // The trail shows the end of the run. What a server has never reached, it has not reached earlier either.
            let placed = approach::with_approach(self, cause.clone());
            causes.push(if placed.stops_short() { placed } else { cause });
        }
        for cause in last {
            causes.push(approach::with_approach(self, cause));
        }

        let mut causes = self.unrefuted(waits::with_holdup(self, causes));
        let is_explained = causes.first().is_some_and(|cause| !cause.fact.is_symptom());
        if let Some(field) = self.unexported(is_explained) {
            causes.insert(0, field);
        }
        causes
    }

    fn unrefuted(self, findings: impl IntoIterator<Item = Evidence>) -> Vec<Evidence> {
        let findings = findings.into_iter();
        findings
            .filter_map(|finding| absence::checked(self, finding))
            .collect()
    }

    /// Go's RPCs leave out a field that is not exported, so the receiver never gets what the recording shows. A field
    /// that is not the paper's may be unused, so it counts only where nothing else explains the failure.
    fn unexported(self, is_explained: bool) -> Option<Evidence> {
        self.lines.iter().find_map(|line| {
            let Event::Fields(message, fields) = line.event else {
                return None;
            };
            let pairs = || {
                fields
                    .split(' ')
                    .take(64)
                    .filter_map(|pair| pair.split_once('='))
            };
            let has_meaning = |field| pairs().filter(|pair| pair.1 == field).count() > 1;
            let (_, field) = pairs().find(|&(meaning, field)| {
                meaning == "unexported" && (!is_explained || has_meaning(field))
            })?;
            let sign = FailureSign::Unexported(super::printable(field), super::printable(message));
            Some(Evidence {
                line: line.at,
                ..self.remark(sign)
            })
        })
    }

    /// Describes the end: the leader, and the servers that the tester has taken away.
    fn ending(self) -> Vec<Evidence> {
        let cluster = self.cluster;
        let mut signs = vec![match self.leader() {
            Some(leader) => FailureSign::Leader(leader, cluster.server(leader).state.term),
            None => FailureSign::NoLeader,
        }];
        // An RPC that Flotilla does not understand may be that of a leader.
        if cluster.reading.leader.is_none() && self.has_unknown_rpcs() {
            signs.clear();
        }
        let connected = self.connected();
        let away = Vec::from_iter(cluster.ids().filter(|id| !connected.contains(*id)));
        signs.extend((!away.is_empty()).then(|| FailureSign::Away(join(away, ", "))));
        signs.into_iter().map(|sign| self.remark(sign)).collect()
    }

    fn has_unknown_rpcs(self) -> bool {
        let mut rpcs = self.cluster.rpcs.values();
        rpcs.any(|rpc| matches!(rpc.request.body, LineContent::Other))
    }

    fn running(self) -> impl Iterator<Item = NodeId> {
        self.cluster
            .ids()
            .filter(move |id| self.cluster.server(*id).is_up)
    }

    fn leaders(self) -> impl Iterator<Item = NodeId> {
        self.running()
            .filter(move |id| self.cluster.server(*id).state.leads())
    }

    /// The running servers that can reach a majority.
    fn connected(self) -> NodeSet {
        let cluster = self.cluster;
        self.running()
            .filter(|id| cluster.is_majority(cluster.reach(*id).len()))
            .collect()
    }

    /// The connected leader with the highest term.
    fn leader(self) -> Option<NodeId> {
        let state = |id: &NodeId| &self.cluster.server(*id).state;
        self.connected()
            .iter()
            .filter(|id| state(id).leads())
            .max_by_key(|id| state(id).term)
    }

    /// The time from `at` to the end.
    fn age(self, at: Time) -> Span {
        self.cluster.now.since(at.min(self.cluster.now))
    }

    fn time_of(self, line: SourceLine) -> Time {
        let position = self.whole.partition_point(|other| other.at < line);
        self.whole
            .get(position)
            .map_or(self.cluster.now, |line| line.time)
    }

    fn rpc_of(self, evidence: &Evidence) -> Option<Numbered<'r>> {
        let line = evidence.rpc.as_ref()?.line;
        let (number, rpc) = self.cluster.rpcs.iter().find(|(_, rpc)| rpc.line == line)?;
        Some((*number, rpc))
    }

    fn own(self, index: u64) -> i64 {
        self.cluster.reading.numbering.own(index)
    }

    fn index(self, own: i64) -> u64 {
        self.cluster.reading.numbering.index(own)
    }

    /// What a server has sent since its last start, the latest first.
    fn sent_by(self, id: NodeId) -> impl Iterator<Item = Numbered<'r>> + Clone {
        let sent = self.history.life(id).sent.iter().rev();
        sent.map(move |number| (*number, &self.cluster.rpcs[number]))
    }

    /// What a server has begun to handle since its last start, the latest first.
    fn received_by(self, id: NodeId) -> impl Iterator<Item = Numbered<'r>> + Clone {
        let received = self.history.life(id).received.iter().rev();
        received.map(move |number| (*number, &self.cluster.rpcs[number]))
    }

    /// The events of a server up to this line, in all its lives, the latest first.
    fn events_of(
        self,
        id: NodeId,
        end: SourceLine,
    ) -> impl Iterator<Item = (SourceLine, &'i ServerEvent<'r>)> + Clone {
        let count = self.lines.partition_point(|line| line.at <= end);
        self.lines[..count]
            .iter()
            .rev()
            .filter_map(move |line| match &line.event {
                Event::Server(server, event) if *server == id => Some((line.at, event)),
                _ => None,
            })
    }

    /// A field of a server's state at this line. `cluster` has the state at the end, which may differ.
    fn field_at<T>(
        self,
        id: NodeId,
        line: SourceLine,
        field: impl Fn(&Update<'r>) -> Option<T>,
    ) -> Option<T> {
        updates(self.lines, id, line).find_map(|(_, update)| field(update))
    }

    /// The last step up to this line in which the server has lowered its term.
    fn lowering(self, id: NodeId, end: SourceLine) -> Option<&'i Break> {
        self.breaks.iter().rfind(|broken| {
            matches!(broken.rule, BrokenRule::LoweredTerm(server, ..) if server == id)
                && broken.evidence.line <= end
        })
    }

    /// The requests whose handlers still run at the end, the latest first.
    fn being_handled(self, id: NodeId) -> impl Iterator<Item = Numbered<'r>> {
        self.received_by(id)
            .filter(move |(number, _)| self.cluster.handlers.contains_key(number))
    }

    /// The last index that the service of a server has, counted from 1. After a restart, the tester loads the snapshot itself.
    fn delivered(self, id: NodeId) -> i64 {
        let life = self.history.life(id);
        life.deliveries
            .last()
            .map_or(life.first_base as i64, |delivery| delivery.index)
    }

    /// The last command that a server has applied at the tester's index.
    fn delivery(self, id: NodeId, index: i64) -> Option<&'i ServiceMessage<'r>> {
        let mut deliveries = self.history.life(id).deliveries.iter();
        deliveries.rfind(|delivery| delivery.index == index && delivery.command.is_some())
    }

    fn applied_at(self, id: NodeId, command: &str) -> Option<i64> {
        let mut deliveries = self.history.life(id).deliveries.iter().rev();
        deliveries
            .find(|delivery| delivery.command == Some(command))
            .map(|delivery| delivery.index)
    }

    /// The last `InstallSnapshot` that has reached a server, with its index.
    fn last_snapshot(self, id: NodeId) -> Option<(i64, i64)> {
        self.received_by(id)
            .find_map(|(number, rpc)| match rpc.request.body {
                LineContent::Snapshot(index, _) => Some((number, index)),
                _ => None,
            })
    }

    /// The times that `Start` has accepted a command.
    fn submissions(
        self,
        command: &str,
    ) -> impl DoubleEndedIterator<Item = &'i AcceptedCommand<'r>> + Clone {
        self.history
            .submitted
            .iter()
            .filter(move |submission| submission.command == command)
    }

    /// The last index that a leader's request covers.
    fn last_sent(self, (number, rpc): Numbered<'_>) -> Option<u64> {
        if let LineContent::Snapshot(last, _) = rpc.request.body {
            return Some(self.index(last));
        }
        self.cluster.append_end(number).map(|(last, _)| last)
    }

    /// The time at which the tester last changed the links of a connected server.
    fn settled(self) -> Time {
        let changes = self
            .connected()
            .iter()
            .map(|id| self.history.life(id).reach_since);
        changes.max().unwrap_or(self.cluster.now)
    }

    fn handled(self, number: i64) -> Option<&'i Handled<'r>> {
        self.history.handled.get(&number)
    }

    /// The latest break of a fitting rule, if it falls into the tester's last wait.
    fn recent_break(self, fits: impl Fn(&BrokenRule) -> bool) -> Option<Evidence> {
        let recent = self
            .breaks
            .iter()
            .rev()
            .filter(|broken| self.age(broken.time) <= LAST_WAIT);
        let mut fitting = recent.filter(|broken| fits(&broken.rule));
        fitting.next().map(|broken| broken.evidence.clone())
    }

    fn sign(self, sign: FailureSign, server: NodeId) -> Evidence {
        self.cluster.sign(sign, server, None)
    }

    fn at_line(self, evidence: Evidence, line: SourceLine) -> Evidence {
        let event = self.event_lines.partition_point(|other| *other <= line) as u64;
        Evidence {
            event,
            line,
            ..evidence
        }
    }

    /// A sign that suspects no server.
    fn remark(self, sign: FailureSign) -> Evidence {
        let cluster = self.cluster;
        Evidence::new(RecordedFact::Sign(sign), cluster.event, cluster.line)
    }

    /// A sign that an RPC shows, in the function that sent it.
    fn of_sender(self, sign: FailureSign, number: i64) -> Evidence {
        let rpc = &self.cluster.rpcs[&number];
        self.of_handler(sign, number).at(rpc.request.place)
    }

    /// A sign that an RPC shows, in the function that handled it.
    fn of_handler(self, sign: FailureSign, number: i64) -> Evidence {
        let evidence = self
            .cluster
            .sign(sign, self.cluster.rpcs[&number].request.to, Some(number));
        match self.handled(number) {
            Some(handled) => evidence.when(handled.at).at(handled.place),
            None => evidence,
        }
    }
}

/// A wait for a sentence: in whole milliseconds, and from a second on in tenths of a second.
const fn rounded(wait: Span) -> Span {
    let unit = if wait.0 < PATIENCE.0 { 1_000 } else { 100_000 };
    Span(wait.0 / unit * unit)
}
