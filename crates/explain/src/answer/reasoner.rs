//! Collects the reasons and the causes of one answer.

use flotilla_raft::{NodeId, NodeSet, Rule, Time};
use flotilla_simulator::check::Property;
use flotilla_simulator::clause::Clause;
use flotilla_simulator::sim::{Happening, Server, World};

use super::{Cause, Reasoning};
use crate::facts::FailedTerms;
use crate::narration::Narration;
use crate::observed::{
    Backlog, Career, FaultHistory, FaultKind, FaultPeriod, Initiator, Leadership, ObservedRun,
    Occasion, Period,
};
use crate::wording::{
    CauseNote, ClientDeed, InWords, LinkDirection, Principle, Reason, RuleTitles,
};

/// A chain shows every action, fault and setting. What the servers made of them fills the list up to this length.
const CAUSES_SHOWN: usize = 6;

pub(super) struct Reasoner<'a> {
    pub run: ObservedRun<'a>,
    pub world: &'a World,
    pub leadership: &'a Leadership,
    pub faults: &'a FaultHistory,
    pub failed_terms: FailedTerms,
    pub narration: &'a Narration,
    /// `true` if an earlier event brings its own causes.
    follows_chain: bool,
    found: Reasoning,
    contacts: Vec<Contact>,
    /// `true` once a reason says what a changed rule has let happen.
    knows_effect_of_rule: bool,
}

/// Two servers that had to run and to reach each other by some time, or the event would not have happened.
#[derive(Clone, Copy)]
struct Contact {
    one: NodeId,
    other: NodeId,
    at: Time,
}

impl<'a> Reasoner<'a> {
    pub(crate) fn new(run: ObservedRun<'a>, narration: &'a Narration) -> Self {
        Self {
            run,
            world: run.world,
            leadership: &run.chronicle.leadership,
            faults: &run.chronicle.faults,
            failed_terms: narration.failed_terms(),
            narration,
            follows_chain: false,
            found: Reasoning::default(),
            contacts: Vec::new(),
            knows_effect_of_rule: false,
        }
    }

    pub(crate) fn career(&self, server: NodeId) -> Option<&'a Career> {
        self.leadership.career(server)
    }

    pub(crate) fn backlog(&self, server: NodeId) -> Backlog {
        self.run.chronicle.backlogs.of(server)
    }

    pub(crate) const fn now(&self) -> Period {
        Period::instant(self.world.now())
    }

    pub(crate) fn since(&self, start: Time) -> Period {
        Period::new(start, self.world.now())
    }

    /// Leaves out a reason that adds nothing.
    pub(crate) fn say(&mut self, reason: Reason) {
        let mut said = self.found.reasons.iter();
        if said.all(|known| !implies(known, &reason)) {
            self.found.reasons.push(reason);
        }
    }

    pub(crate) const fn has_reasons(&self) -> bool {
        !self.found.reasons.is_empty()
    }

    pub(crate) fn has_said(&self, is_such: impl Fn(&Reason) -> bool) -> bool {
        self.found.reasons.iter().any(is_such)
    }

    pub(crate) fn say_each(&mut self, reasons: impl IntoIterator<Item = Reason>) {
        for reason in reasons {
            self.say(reason);
        }
    }

    /// Gives a reason that follows from these clauses and from Log Matching, unless a changed rule may have broken them.
    pub(crate) fn say_by_rules(&mut self, reason: Reason, clauses: &[Clause]) {
        let mut changes = self.run.witness.wrong_rules().changes();
        let mut violations = self.run.monitor.violations().iter();
        let is_doubtful = changes.any(|change| clauses.contains(&Clause::of(change)))
            || clauses.contains(&Clause::ReadConfirm)
                && self.world.config().raft.policy.has_quorums()
            || violations.any(|violation| violation.property == Property::LogMatching);

        if is_doubtful && self.blame_changed_rules() {
            self.say(Reason::RulesChanged);
        } else {
            self.say(reason);
        }
    }

    /// Says what a changed rule has let happen. Returns `false` if no rule can have acted.
    pub(crate) fn say_of_changed_rule(&mut self, reason: Reason) -> bool {
        let has_acted = self.blame_changed_rules();
        if has_acted {
            self.say(reason);
            self.knows_effect_of_rule = true;
        }
        has_acted
    }

    /// Gives the event log's sentence as the reason.
    pub(crate) fn quote(&mut self, server: NodeId, rule: Rule) {
        self.say(Reason::Logged(InWords(Happening::Rule(server, rule))));
    }

    /// A violation and the lack of a leader are the ends of chains, and no single step explains them.
    pub(crate) const fn follow_chain(&mut self) {
        self.follows_chain = true;
    }

    /// Adds an earlier event as one row. The causes that `trace` finds belong to that row's own question, so they are
    /// kept only in a chain, or if there is no such question.
    pub(crate) fn earlier<T>(
        &mut self,
        occasion: Occasion,
        note: CauseNote,
        trace: impl FnOnce(&mut Self) -> T,
    ) -> T {
        self.moment(occasion, note);
        let has_question =
            occasion.initiator == Initiator::Servers && occasion.event < self.world.events();
        if self.follows_chain || !has_question {
            return self.silently(trace);
        }

        let found = self.found.clone();
        let contacts = self.contacts.len();
        let result = trace(self);
        self.found = found;
        self.contacts.truncate(contacts);
        result
    }

    /// Keeps only the causes of something that the answer says in other words.
    pub(crate) fn silently<T>(&mut self, follow: impl FnOnce(&mut Self) -> T) -> T {
        let said = self.found.reasons.len();
        let result = follow(self);
        self.found.reasons.truncate(said);
        result
    }

    /// Keeps only the words for something that completes the picture, but has not led to the event.
    pub(crate) fn without_causes<T>(&mut self, follow: impl FnOnce(&mut Self) -> T) -> T {
        let causes = self.found.causes.clone();
        let result = follow(self);
        self.found.causes = causes;
        result
    }

    /// Keeps the causes, and those reasons that name a fault.
    pub(crate) fn only_faults<T>(&mut self, follow: impl FnOnce(&mut Self) -> T) -> T {
        let said = self.found.reasons.len();
        let result = follow(self);
        let new = self.found.reasons.split_off(said);
        self.found
            .reasons
            .extend(new.into_iter().filter(Reason::is_fault));
        result
    }

    pub(crate) fn moment(&mut self, occasion: Occasion, note: CauseNote) {
        // An event does not lead to itself.
        if occasion.event < self.world.events() || occasion.initiator != Initiator::Servers {
            self.add(Cause::new(Some(occasion), note));
        }
    }

    pub(crate) fn setting(&mut self, note: CauseNote) {
        self.add(Cause::new(None, note));
    }

    fn add(&mut self, new: Cause) {
        let mut causes = self.found.causes.iter_mut();
        let known = causes.find(|known| known.is_same_as(&new));
        match known {
            Some(known) => known.servers = known.servers.union(new.servers),
            None => self.found.causes.push(new),
        }
    }

    pub(crate) fn rest_on(&mut self, fault: &FaultPeriod) {
        self.moment(fault.began, fault.note.clone());
    }

    pub(crate) fn rests_on(&self, fault: &FaultPeriod) -> bool {
        let mut occasions = self.found.causes.iter().filter_map(|cause| cause.occasion);
        occasions.any(|occasion| occasion.action() == fault.began.action())
    }

    /// Rests on the last period of a kind of fault that had begun by then, and returns its beginning.
    pub(crate) fn rest_on_last(&mut self, kind: FaultKind, at: Time) -> Option<Time> {
        let fault = self.faults.last(kind, at)?;
        self.rest_on(fault);
        Some(fault.began.at)
    }

    pub(crate) fn rest_on_crash(&mut self, server: NodeId, crash: Occasion) {
        let mut faults = self.faults.of(FaultKind::Down(server));
        match faults.find(|fault| fault.began == crash) {
            Some(fault) => self.rest_on(fault),
            None => self.moment(crash, CauseNote::Crashed(server)),
        }
    }

    pub(crate) fn rest_on_request(&mut self, operation: u64) {
        if let Some(occasion) = self.run.chronicle.request(operation) {
            self.moment(occasion, CauseNote::Request(operation));
        }
    }

    /// The event needed `server` to run, and to reach each of the `others`. If a cause stood in that way, the action
    /// that ended it is a cause, too.
    pub(crate) fn relies_on(&mut self, server: NodeId, others: impl Into<NodeSet>, at: Time) {
        let contacts = others.into().iter().map(|other| Contact {
            one: server,
            other,
            at,
        });
        self.contacts.extend(contacts);
    }

    /// Names the changed rules that have had an occasion to act. Returns `false` if there are none.
    pub(crate) fn blame_changed_rules(&mut self) -> bool {
        let policy = self.world.config().raft.policy;
        let suspects = self
            .run
            .witness
            .wrong_rules()
            .with_quorums(policy.vote_quorum(), policy.commit_quorum());
        if !suspects.is_correct() {
            self.setting(CauseNote::ChangedRules(RuleTitles(suspects)));
        }
        !suspects.is_correct()
    }

    /// The search for a cause has found nothing. A changed rule may complete an answer, but it is none by itself.
    pub(crate) fn give_up(&mut self) {
        if !self.blame_changed_rules() || self.found.reasons.is_empty() {
            self.admit_gap();
        }
    }

    pub(crate) const fn admit_gap(&mut self) {
        self.found.is_incomplete = true;
    }

    /// Without a principle, the answer has stopped at something that the run no longer shows.
    pub(crate) fn finish(mut self, principle: Option<Principle>) -> Reasoning {
        for ending in self.endings() {
            self.add(ending);
        }
        self.complete_causes();
        if self.knows_effect_of_rule {
            self.found
                .reasons
                .retain(|reason| *reason != Reason::RulesChanged);
        }

        // A reason also gives way to the next one. Further back, it belongs to the sentence before it.
        let reasons = &mut self.found.reasons;
        reasons.reverse();
        reasons.dedup_by(|reason, next| implies(next, reason));
        reasons.reverse();

        let causes = &mut self.found.causes;
        if self.follows_chain {
            let roots = causes.iter().filter(|cause| cause.is_root()).count();
            causes.sort_by_key(|cause| !cause.is_root());
            causes.truncate(CAUSES_SHOWN.max(roots));
        }
        causes.sort_by_key(|cause| cause.occasion.map(|occasion| occasion.event));

        Reasoning {
            is_incomplete: self.found.is_incomplete || principle.is_none(),
            principle,
            ..self.found
        }
    }

    /// Adds the action that began a cause's random faults, its client, and the other servers that "crash all" struck.
    fn complete_causes(&mut self) {
        for place in 0..self.found.causes.len() {
            let Some(occasion) = self.found.causes[place].occasion else {
                continue;
            };
            if occasion.initiator == Initiator::RandomFault {
                self.rest_on_last(FaultKind::RandomFaults, occasion.at);
            }

            let cause = &mut self.found.causes[place];
            cause.deed = match cause.note {
                CauseNote::Request(number) => ClientDeed::of_request(number, self.world),
                CauseNote::Retry(number) => ClientDeed::of_retry(number, self.world),
                CauseNote::LosesReply(client) => Some(ClientDeed::LosesReply(client)),
                _ => None,
            };
            for server in self.world.servers().iter().map(Server::id) {
                let stops = [FaultKind::Down(server), FaultKind::Paused(server)];
                let faults = stops.into_iter().flat_map(|stop| self.faults.of(stop));
                let mut changes = faults
                    .flat_map(|fault| [Some(fault.began), fault.ended])
                    .flatten();
                if changes.any(|change| change.action() == occasion.action()) {
                    cause.servers.insert(server);
                }
            }
        }
    }

    /// The ends of the blamed faults that would have prevented a contact.
    fn endings(&self) -> Vec<Cause> {
        let occasions = self.found.causes.iter().filter_map(|cause| cause.occasion);
        let blamed = Vec::from_iter(occasions.map(Occasion::action));

        let mut endings = Vec::new();
        for contact in &self.contacts {
            for (barrier, note) in contact.barriers() {
                for fault in self.faults.of(barrier) {
                    if let Some(ended) = fault.ended
                        && ended.at <= contact.at
                        && blamed.contains(&fault.began.action())
                        && !self.is_replaced(fault, ended)
                    {
                        endings.push(Cause::new(Some(ended), note.clone()));
                    }
                }
            }
        }
        endings
    }

    /// `None` for a fault that lasts, that took no time, or that another one has replaced.
    pub(crate) fn end_of(&self, fault: &FaultPeriod) -> Option<Time> {
        let ended = fault.ended?;
        (ended != fault.began && !self.is_replaced(fault, ended)).then_some(ended.at)
    }

    /// A crash ends a pause, and a partition ends the one before. Neither need open the way.
    fn is_replaced(&self, fault: &FaultPeriod, ended: Occasion) -> bool {
        let successors = match fault.kind {
            FaultKind::Paused(server) => vec![FaultKind::Down(server)],
            FaultKind::Cut(from, to, _) => FaultKind::cuts(from, to).to_vec(),
            same => vec![same],
        };
        let mut faults = successors.into_iter().flat_map(|next| self.faults.of(next));
        faults.any(|next| {
            next.began.event <= ended.event && next.ended.is_none_or(|end| end.event > ended.event)
        })
    }
}

/// `true` if a reader of `known` learns nothing from `other`. Two reasons that differ only in their periods read the same.
fn implies(known: &Reason, other: &Reason) -> bool {
    match (known, other) {
        (&Reason::LeaderCrashed(leader), Reason::Down(servers, _)) => servers.0 == leader.into(),
        (Reason::SinceStepDown(server, _), Reason::SteppedDown(leader)) => server == leader,
        (Reason::TooFew(server, team, _), Reason::HeardTooFew(leader, heard)) => {
            (server, team) == (leader, heard)
        }
        (Reason::TooLate(_, wait, _), Reason::TooLate(_, other_wait, _)) => wait == other_wait,
        (Reason::SlowLinks(all, latency, _), Reason::SlowLinks(some, other_latency, _))
            if all.direction == LinkDirection::Both && latency == other_latency =>
        {
            let is_named = |one, other| one == all.server && all.others.0.contains(other);
            some.others
                .0
                .iter()
                .all(|id| is_named(some.server, id) || is_named(id, some.server))
        }
        _ => known.to_string() == other.to_string(),
    }
}

impl Contact {
    /// The kinds of fault that would have prevented it, each with the note for its end.
    fn barriers(self) -> Vec<(FaultKind, CauseNote)> {
        let mut barriers = Vec::new();
        for (from, to) in [(self.one, self.other), (self.other, self.one)] {
            barriers.extend([
                (FaultKind::Down(from), CauseNote::Restarted(from)),
                (FaultKind::Paused(from), CauseNote::Resumed(from)),
                (FaultKind::DiskHangs(from), CauseNote::DiskWorks(from)),
            ]);
            barriers
                .extend(FaultKind::cuts(from, to).map(|cut| (cut, CauseNote::Healed(from, to))));
        }
        barriers
    }
}
