//! Works back from the tester's complaint to the steps that explain it.
//!
//! If something never happened, `agreement`, `election` and `terms` follow its way, and name the first step that is
//! missing. `approach` finds the statement at which the server stops, and `waits` what holds it up. If something wrong
//! happened, `safety` finds the broken rules that led to it. `delivery` looks at `applyCh`, `disk` at a restart, `panic` at
//! the server that panicked, and `limits` at the tester's counts. `origin` then goes on from the cause to its own cause.
//! No finding blames a server for being down or cut off.

mod agreement;
mod approach;
mod complaint;
mod delivery;
mod disk;
mod election;
mod limits;
mod origin;
mod panic;
mod phases;
mod safety;
mod snapshot_data;
mod terms;
mod transfer;
mod waits;

use complaint::Complaint;
use flotilla_raft::{NodeId, NodeSet, Span, Time};
use flotilla_text::util::joined::joined;

use super::cluster::Cluster;
use super::evidence::{Evidence, RecordedFact};
use super::history::{Handled, ServerHistories};
use super::line::{Event, LineContent, RecordingLine, ServerEvent};
use super::rules::Break;
use super::texts::{BrokenRule, FailureSign};
use super::witness::RecordedRpc;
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
    pub(super) cluster: &'i Cluster<'r>,
    pub(super) history: &'i ServerHistories<'r>,
    /// The earliest comes first.
    pub(super) breaks: &'i [Break],
    /// Go's report of a panic.
    pub(super) output: &'i [(SourceLine, &'r str)],
    /// The line of each event in the picture.
    pub(super) event_lines: &'i [SourceLine],
    /// All lines of the run, also those after the failure.
    pub(super) lines: &'i [RecordingLine<'r>],
}

/// An RPC with its number.
type Numbered<'r> = (i64, &'r RecordedRpc<'r>);

impl<'i, 'r> FailedRun<'i, 'r> {
    /// Puts what explains the failure, and then the end of the run, before the other `evidence`. Returns the number of
    /// these findings. `is_cut` is `true` if the recording stops before the failure. `earlier` explains an earlier phase
    /// of the tester's wait.
    pub(super) fn put_cause_first(
        self,
        complaint: &str,
        is_cut: bool,
        earlier: Vec<Evidence>,
        evidence: &mut Vec<Evidence>,
    ) -> usize {
        let mut first = if is_cut {
            Vec::new()
        } else {
            let mut causes = self.with_origins(self.explain(complaint));
            causes.retain(|cause| !earlier.iter().any(|other| other.fact.is_like(&cause.fact)));
            // The trail shows the end of the run. What a server has never reached, it has not reached earlier either.
            let earlier = earlier.into_iter().map(|cause| {
                Some(self.with_approach(cause.clone()))
                    .filter(Evidence::stops_short)
                    .unwrap_or(cause)
            });
            let causes = earlier.chain(causes.into_iter().map(|cause| self.with_approach(cause)));
            let causes = self.with_holdup(causes.collect());
            let is_explained = causes.first().is_some_and(|cause| !cause.fact.is_symptom());
            self.unexported(is_explained)
                .into_iter()
                .chain(causes)
                .collect()
        };
        // Go's own reports fail a test, too.
        let reports = evidence.extract_if(.., |other| !other.fact.is_rule());
        let has_panic = first.iter().any(|cause| cause.fact.is_fatal());
        let reports =
            Vec::from_iter(reports.filter(|report| !(has_panic && report.fact.is_fatal())));
        first.extend(reports);
        evidence.retain(|other| !first.iter().any(|cause| cause.fact.is_like(&other.fact)));
        if first.is_empty() {
            first.push(self.remark(FailureSign::NoCause));
            evidence.splice(
                ..0,
                self.running()
                    .find_map(|id| self.damage(id, self.cluster.line)),
            );
        }
        if !is_cut {
            first.extend(self.ending());
        }
        let count = first.len();
        evidence.splice(..0, first);
        count
    }

    /// The cause comes first, and then what followed from it. Empty if nothing is linked to the complaint.
    fn explain(self, complaint: &str) -> Vec<Evidence> {
        let stuck_or =
            |walk: &dyn Fn() -> Vec<Evidence>| self.stuck().map_or_else(walk, |stuck| vec![stuck]);
        match Complaint::read(complaint, self.cluster.servers.len()) {
            Complaint::NoLeader | Complaint::TermsDiffer | Complaint::ExtraLeader(_)
                if let Some(report) = self.false_report() =>
            {
                vec![report]
            }
            Complaint::Unknown => stuck_or(&|| self.earlier_divergence()),
            Complaint::Panic => self.panic(),
            // The test itself is over. Any other call may only be waiting for a step that is missing.
            Complaint::NoAgreement(None)
                if let Some(waiting) = self.waiting_tester()
                    && matches!(&waiting.fact, RecordedFact::Sign(FailureSign::TesterWaits(_, function)) if function == "Kill") =>
            {
                stuck_or(&|| vec![waiting.clone()])
            }
            Complaint::NoAgreement(command) => {
                let steps =
                    stuck_or(&|| self.agreement(command.map(|command| self.recorded(command))));
                let steps = or_else(steps, || self.earlier_divergence());
                let steps = or_else(steps, || self.rival_leaders());
                or_else(steps, || {
                    Vec::from_iter(self.waiting_tester().filter(|_| command.is_none()))
                })
            }
            Complaint::NoLeader => {
                stuck_or(&|| Vec::from_iter(self.unreported_leader().or_else(|| self.election())))
            }
            Complaint::TermsDiffer => {
                let steps = stuck_or(&|| Vec::from_iter(self.different_terms()));
                or_else(steps, || self.rival_leaders())
            }
            Complaint::ExtraLeader(term) => {
                let leaders = || {
                    self.running()
                        .filter(|id| self.cluster.server(*id).state.leads())
                };
                let stale = leaders().find_map(|id| self.stale_term(id, REACTION));
                let mut causes = self.extra_leader(term);
                // A leader that keeps its role sends in a term that it has not won. It cannot explain a wrong election.
                let is_consequence = |cause: &Evidence| {
                    matches!(
                        cause.fact,
                        RecordedFact::Rule(BrokenRule::SentAsOtherLeader(..))
                    )
                };
                let place = causes
                    .iter()
                    .position(is_consequence)
                    .unwrap_or(causes.len());
                causes.splice(place..place, self.kept_role());
                causes.extend(stale.or_else(|| self.wrong_term()));
                let is_unfounded = leaders().count() <= usize::from(term.is_some());
                or_else(causes, || {
                    let silent = leaders().find_map(|id| self.silent_leader(id));
                    Vec::from_iter(
                        self.stuck()
                            .or(silent)
                            .or_else(|| self.misreported().filter(|_| is_unfounded)),
                    )
                })
            }
            Complaint::LostEntries => Vec::from_iter(
                self.recent_break(|rule| matches!(rule, BrokenRule::ForgotEntries(..))),
            ),
            Complaint::Diverged(index, servers) => self.divergence(index, servers),
            Complaint::CommitWithoutMajority => self.early_commit(),
            Complaint::OutOfOrder(id, expected) => self.disorder(id, expected),
            Complaint::BadSnapshot => self.bad_snapshot(),
            Complaint::WrongIndex(got, expected) => Vec::from_iter(self.wrong_index(got, expected)),
            Complaint::TooManyBytes => Vec::from_iter(self.resent_entries()),
            Complaint::TooManyRpcs => Vec::from_iter(self.busiest_sender()),
            Complaint::LogTooLarge => Vec::from_iter(self.longest_log()),
        }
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
        signs.extend((!away.is_empty()).then(|| FailureSign::Away(joined(away, ", "))));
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

    /// The requests whose handlers still run at the end, the latest first.
    fn being_handled(self, id: NodeId) -> impl Iterator<Item = Numbered<'r>> {
        self.received_by(id)
            .filter(move |(number, _)| self.cluster.handlers.contains_key(number))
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
        Evidence {
            suspects: Default::default(),
            ..self.sign(sign, NodeId::from_index(0))
        }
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

fn or_else(causes: Vec<Evidence>, others: impl FnOnce() -> Vec<Evidence>) -> Vec<Evidence> {
    if causes.is_empty() { others() } else { causes }
}

/// A wait for a sentence: in whole milliseconds, and from a second on in tenths of a second.
const fn rounded(wait: Span) -> Span {
    let unit = if wait.0 < PATIENCE.0 { 1_000 } else { 100_000 };
    Span(wait.0 / unit * unit)
}
