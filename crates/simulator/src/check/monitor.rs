//! Passes the events of a run to the checks and collects the violations.

use flotilla_raft::{LogIndex, NodeId, NodeSet, Rule};
use rpds::RedBlackTreeSetSync;

use super::certificate::CertificateCheck;
use super::committed::CommittedEntries;
use super::detail::Detail;
use super::effects::{AppliedEntry, ExactlyOnceCheck};
use super::exemption::LivenessExemption;
use super::history::LogHistory;
use super::indices::IndexCheck;
use super::linearizability::{ClientHistory, Linearizability};
use super::liveness;
use super::logs::LogCheck;
use super::property::{Findings, Property, Violation};
use super::snapshots::SnapshotCheck;
use super::terms::TermCheck;
use crate::sim::{Coverage, Happening, Observation, Observed, Server, World};

/// When one event applies many entries that were committed before, the checks look at this many of them, the last ones.
const RECHECKED: u64 = 1 << 8;

/// Checks one run. A clone is cheap.
#[derive(Clone, Debug)]
pub struct Monitor {
    terms: TermCheck,
    history: LogHistory,
    logs: LogCheck,
    certificates: CertificateCheck,
    indices: IndexCheck,
    effects: ExactlyOnceCheck,
    snapshots: SnapshotCheck,
    client_history: ClientHistory,
    /// `None` under Raft's rules, where the commit indices are enough for every verdict.
    committed: Option<CommittedEntries>,
    violations: Vec<Violation>,
    /// The first leader that lacked a declared entry, if an undeclared one had violated Leader Completeness before.
    lost_declared: Option<Violation>,
    uncertain: Option<Violation>,
    disputed: Vec<Violation>,
    /// The kinds of data that a trace of a real cluster recorded; `None` for a simulated run.
    coverage: Option<Coverage>,
    /// The reason why liveness was not judged at the end of the run.
    liveness_exemption: Option<LivenessExemption>,
    has_ended: bool,
}

impl Monitor {
    /// `world` is at the start of its run.
    pub(crate) fn new(world: &World) -> Self {
        let mut findings = Findings::new(world);
        let has_changed_rules = !world.config().raft.policy.is_correct();
        let mut monitor = Self {
            terms: TermCheck::new(world, &mut findings),
            history: LogHistory::default(),
            logs: LogCheck::new(world),
            certificates: CertificateCheck::new(world),
            indices: IndexCheck::new(world, &mut findings),
            effects: ExactlyOnceCheck::new(world.servers().len()),
            snapshots: SnapshotCheck::new(),
            client_history: ClientHistory::new(world),
            committed: has_changed_rules.then(|| CommittedEntries::at_start(world)),
            violations: Vec::new(),
            lost_declared: None,
            uncertain: None,
            disputed: Vec::new(),
            coverage: world.coverage(),
            liveness_exemption: None,
            has_ended: false,
        };
        monitor
            .logs
            .start(world, &mut monitor.history, &mut findings);
        monitor.take(world, findings);
        monitor
    }

    /// Checks the world's last event. Returns `true` if it violates another property.
    pub fn observe(&mut self, world: &World) -> bool {
        let mut findings = Findings::new(world);

        // Later happenings of the event may depend on the entries that it stored.
        for happening in world.happenings() {
            self.look_at_write(world, happening, &mut findings);
        }

        let mut touched = NodeSet::EMPTY;
        let settled = self.settled_index(world).unwrap_or_default();
        for happening in world.happenings() {
            if matches!(*happening, Happening::Applied { index, .. } if index < settled) {
                continue;
            }
            self.look(world, happening, settled, &mut findings);
            self.client_history.look(world, happening);
            if let Some(node) = touches(happening) {
                touched.insert(node);
            }
        }

        // A recorded index can fall without any happening.
        if self.coverage.is_some()
            && let Some(Observation {
                what: Observed::Node { node, .. },
                ..
            }) = world.observation()
        {
            touched.insert(*node);
        }
        for node in touched.iter() {
            self.indices.look(world, node, &mut findings);
        }

        // The world shows the state after the event, so this must come after `IndexCheck::joined`.
        for happening in world.happenings() {
            if let Happening::Delivered(head) = happening {
                self.indices.delivered(world, head, &mut findings);
            }
        }

        self.take(world, findings)
    }

    /// Checks that a leader whom the last event has elected has the last committed entry. [`Self::observe`] knows only
    /// the entries that a server has declared committed.
    pub(crate) fn observe_committed(&mut self, world: &World) {
        let Some(committed) = &mut self.committed else {
            return;
        };
        for happening in world.happenings() {
            committed.look(world, happening);
        }
        let Some((index, term)) = committed.last() else {
            return;
        };

        let mut findings = Findings::new(world);
        for happening in world.happenings() {
            if let Happening::Rule(node, Rule::BecomeLeader { term: leader_term }) = *happening
                && leader_term > term
                && let Some(leader) = world.server(node)
                && !leader.log().covers(index, term)
            {
                let detail = Detail::LeaderLacksUndeclared(node, leader_term, index, term);
                findings.add(Property::LeaderCompleteness, detail);
            }
        }
        self.take(world, findings);
    }

    pub const fn committed(&self) -> Option<&CommittedEntries> {
        self.committed.as_ref()
    }

    /// Judges liveness at the end of a run, in a clone of the world. Returns `true` if it is violated.
    pub fn end(&mut self, world: &World) -> bool {
        if self.coverage.is_some() {
            return false;
        }
        let mut findings = Findings::new(world);
        let mut violated = self.violations.iter().map(|violation| violation.property);
        let is_safe = violated.all(|property| property == Property::Liveness);
        let verdict = liveness::judge(world, is_safe);
        if let Ok(Some(wrong)) = &verdict {
            findings.add(Property::Liveness, wrong.clone());
        }
        self.liveness_exemption = verdict.err();
        self.has_ended = true;
        self.take(world, findings)
    }

    /// The first violation of each property, in order of time.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Like [`Self::violations`], but Leader Completeness counts only for an entry that a server has declared committed.
    /// The loss of another entry breaks no promise to a client.
    pub fn declared_violations(&self) -> impl Iterator<Item = &Violation> {
        let declared = self
            .violations
            .iter()
            .filter(|violation| !violation.is_undeclared());
        declared.chain(&self.lost_declared)
    }

    /// The first violation in a recorded state that the log cannot vouch for. Later ones do not count either.
    pub const fn uncertain_violation(&self) -> Option<&Violation> {
        self.uncertain.as_ref()
    }

    /// The first violation of each property that depends on how a log is read. They do not count.
    pub fn disputed_violations(&self) -> &[Violation] {
        &self.disputed
    }

    /// The properties that were not judged because a trace lacks the data, or, for liveness, because Raft promises
    /// nothing for the cluster.
    pub fn not_judged(&self) -> impl Iterator<Item = Property> {
        Property::ALL
            .into_iter()
            .filter(|&property| !self.is_judged(property))
    }

    /// `true` if the property with this name has a verdict by now. Liveness gets one only at the end of a run.
    pub(crate) fn has_judged(&self, name: &str) -> bool {
        let is_due = self.has_ended || name != Property::Liveness.name();
        is_due && self.not_judged().all(|property| property.name() != name)
    }

    fn is_judged(&self, property: Property) -> bool {
        match self.coverage {
            Some(coverage) => {
                property.is_covered(coverage)
                    || self
                        .violations
                        .iter()
                        .any(|violation| violation.property == property)
            }
            None => property != Property::Liveness || self.liveness_exemption.is_none(),
        }
    }

    /// The reason why liveness was not judged at the end of the run.
    pub const fn liveness_exemption(&self) -> Option<&LivenessExemption> {
        self.liveness_exemption.as_ref()
    }

    /// Linearizability is no safety property: with `reads = "local"`, the user asks for stale answers.
    pub const fn linearizability(&self) -> &Linearizability {
        self.client_history.linearizability()
    }

    /// The numbers of the operations that read a value which had been overwritten before the client asked.
    pub const fn stale_reads(&self) -> &RedBlackTreeSetSync<u64> {
        self.client_history.stale_reads()
    }

    pub const fn is_safe(&self) -> bool {
        self.violations.is_empty()
    }

    /// The index below which the entries that the last event commits and applies need no second check. A restarted
    /// server passes its whole log again. By Log Matching, a log with this committed entry has all those before it.
    fn settled_index(&self, world: &World) -> Option<LogIndex> {
        let happenings = world.happenings();
        if happenings.len() as u64 <= RECHECKED {
            return None;
        }
        let is_correct_raft =
            self.is_safe() && self.coverage.is_none() && world.config().raft.policy.is_correct();
        if !is_correct_raft {
            return None;
        }

        let (node, last) = happenings
            .iter()
            .rev()
            .find_map(|happening| match *happening {
                Happening::Applied { node, index, .. } => Some((node, index)),
                _ => None,
            })?;

        let last = last.min(self.history.last_committed());
        let index = LogIndex(last.0.checked_sub(RECHECKED)?);
        let term = world.server(node)?.log().term_at(index)?;
        (term == self.history.committed_at(index)?.term).then_some(index)
    }

    fn look(
        &mut self,
        world: &World,
        happening: &Happening,
        settled: LogIndex,
        findings: &mut Findings,
    ) {
        match *happening {
            Happening::Rule(node, Rule::BecomeLeader { term }) => {
                self.terms.leads(node, term, findings);
                self.certificates.elected(world, node, term, findings);
                self.logs
                    .elected(world, node, term, &self.history, findings);
            }
            // A leader that adopts a higher term without stepping down leads in that term, too.
            Happening::Rule(node, Rule::HigherTerm { new, .. })
                if self.coverage.is_none() && world.server(node).is_some_and(Server::is_leader) =>
            {
                self.terms.leads(node, new, findings);
            }

            Happening::Rule(
                node,
                Rule::LeaderCommit { old, new } | Rule::FollowerCommit { old, new },
            ) => {
                let old = old.max(settled);
                self.logs
                    .committed(world, node, old, new, &mut self.history, findings);
            }

            Happening::Rule(
                node,
                Rule::UseConfiguration {
                    index,
                    configuration,
                },
            ) => {
                let now = (index, configuration);
                let before = self
                    .logs
                    .reconfigured(world, node, now, &self.history, findings);
                let joined = configuration.members().difference(before.members());
                self.indices.joined(node, joined);
            }
            Happening::Rule(node, Rule::RevertConfiguration { configuration }) => {
                self.logs.reverted(node, configuration);
            }

            Happening::Rule(
                node,
                Rule::InstallSnapshot {
                    last_index,
                    last_term,
                    removed,
                },
            ) => {
                let last = (last_index, last_term);
                self.history
                    .applied(node, last_index, last_term, None, findings);
                self.logs
                    .installed(world, node, last, removed, &mut self.history, findings);
            }
            Happening::WroteSnapshot { node, snapshot } => {
                self.snapshots.seen(node, snapshot, findings);
            }
            Happening::Restored { node, snapshot } => {
                self.snapshots.seen(node, snapshot, findings);
                self.logs.restored(node, snapshot.index);
                self.effects.restored(node, snapshot.index);
            }

            Happening::Durable {
                node,
                hard_state: Some(hard_state),
                ..
            } => {
                self.terms.durable(node, hard_state, findings);
                self.certificates.durable(node, hard_state);
            }

            Happening::Applied {
                node,
                index,
                term,
                duplicate,
            } => {
                let log = world.server(node).map(Server::log);
                let shown = log.and_then(|log| log.get(index));
                let shown = shown.filter(|entry| entry.term == term);
                self.history.applied(node, index, term, shown, findings);

                let applied = AppliedEntry {
                    node,
                    index,
                    term,
                    duplicate,
                };
                let entry = shown.or_else(|| self.history.entry(index, term));
                self.effects.applied(applied, entry, findings);
            }
            Happening::Sent(ref head) => self.terms.told(head, findings),

            Happening::Crashed(node) => {
                self.terms.crashed(world, node, findings);
                self.logs.crashed(world, node, &self.history, findings);
                self.certificates.crashed(world, node);
                self.indices.crashed(node);
                self.effects.crashed(node);
            }
            Happening::Wiped(node) => {
                self.terms.wiped(node);
                self.logs.wiped(world, &self.history, findings);
            }
            Happening::Restarted(node) => {
                self.terms.restarted(world, node, findings);
                self.logs.restarted(world, node);
            }
            _ => {}
        }
    }

    fn look_at_write(&mut self, world: &World, happening: &Happening, findings: &mut Findings) {
        if let Happening::Wrote {
            node,
            hard_state,
            log,
            ..
        } = *happening
        {
            if let Some(hard_state) = hard_state {
                self.terms.wrote(node, hard_state, findings);
            }
            if let Some((first, last, removed)) = log {
                let range = (first, last);
                self.logs
                    .wrote(world, node, range, removed, &mut self.history, findings);
            }
        }
    }

    /// Keeps only the first violation of each property, because a violated property tends to stay so. Returns `true`
    /// for a new one.
    fn take(&mut self, world: &World, findings: Findings) -> bool {
        let before = self.violations.len();
        for violation in findings.into_violations() {
            let certain = world.observation().map(|observation| observation.certain);
            let is_seen = certain
                .or(self.coverage)
                .is_none_or(|coverage| violation.property.is_covered(coverage));
            if matches!(violation.detail, Detail::LeaderLacksCommitted(..))
                && self.violations.iter().any(Violation::is_undeclared)
            {
                self.lost_declared.get_or_insert(violation);
                continue;
            }
            let mut known = self.violations.iter().chain(&self.disputed);
            if !is_seen || known.any(|known| known.property == violation.property) {
                continue;
            }
            if self.uncertain.is_some() || !world.is_vouched() {
                self.uncertain.get_or_insert(violation);
            } else if world.is_disputed(violation.property.name()) {
                self.disputed.push(violation);
            } else {
                self.violations.push(violation);
            }
        }
        self.violations.len() > before
    }
}

/// The node whose indices may have changed.
const fn touches(happening: &Happening) -> Option<NodeId> {
    match happening {
        Happening::Sent(head) => Some(head.from),
        Happening::Delivered(head) => Some(head.to),
        Happening::ElectionTimeout(node)
        | Happening::HeartbeatTimeout(node)
        | Happening::Rule(node, _)
        | Happening::Wrote { node, .. }
        | Happening::Durable { node, .. }
        | Happening::Applied { node, .. }
        | Happening::Restarted(node)
        | Happening::WroteSnapshot { node, .. }
        | Happening::Restored { node, .. } => Some(*node),
        _ => None,
    }
}
