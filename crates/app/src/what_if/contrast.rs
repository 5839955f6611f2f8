//! Says how two runs came out: first what their clients got, and then their leaders and terms.

use std::cmp::Ordering;
use std::mem::discriminant;

use flotilla_raft::{Span, Term, Time};
use flotilla_simulator::check::Property;
use flotilla_simulator::metrics::Standstills;

use super::ComparedSide;
use super::difference::LASTING;
use super::outcome::{RequestFate, RunOutcome, ScriptedRequest, Setback};

/// Luck alone changes the number of a load's replies by less than one in so many.
const LOAD_LUCK: u64 = 20;

/// One thing that is true of a run at the end of the comparison.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RunFact {
    Request(ScriptedRequest, RequestFate),
    Violates(Property),
    DoesNotViolate(Property),
    Linearizable(bool),
    /// The end of the scenario, if a copy of the run that goes on from there violates liveness.
    Liveness(Option<Time>),
    /// A standstill is under way, and has lasted so long.
    StillStuck(Span),
    /// The cluster can commit, after these standstills.
    CanCommit(Standstills),
    /// The total time of the standstills.
    StoodStill(Span),
    ServedLoad(u64),
    NewLeaders(u64),
    HighestTerm(Term),
}

/// The subject of a contrast, from the gravest to the slightest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Gravity {
    WrongReply,
    /// Of a property of the paper's Figure 3, of linearizability, or of a write's taking effect once.
    Violation,
    StuckCluster,
    Request,
    /// Of one of the simulator's own checks. A request tells the same harm more plainly.
    FailedCheck,
    Standstill,
    Load,
    /// Only one of the runs has the request.
    OtherActions,
    /// Clients would see this only later.
    Liveness,
    /// Clients do not see this.
    Leadership,
}

impl Gravity {
    pub const fn is_about_safety(self) -> bool {
        matches!(self, Self::WrongReply | Self::Violation | Self::FailedCheck)
    }
}

/// One respect in which the two runs differ.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Contrast {
    pub gravity: Gravity,
    pub original: RunFact,
    pub changed: RunFact,
    /// `None` if neither is worse for clients.
    pub worse: Option<ComparedSide>,
}

impl Contrast {
    /// `harm` compares the harm in the original with that in the changed run.
    fn new(gravity: Gravity, [original, changed]: [RunFact; 2], harm: Ordering) -> Self {
        let worse = match harm {
            Ordering::Greater => Some(ComparedSide::Original),
            Ordering::Less => Some(ComparedSide::Changed),
            Ordering::Equal => None,
        };
        Self {
            gravity,
            original,
            changed,
            worse,
        }
    }

    /// `true` if the change brings a new violation, leaves the cluster stuck, or lets a request fare worse.
    pub(super) fn breaks_run(&self) -> bool {
        self.worse == Some(ComparedSide::Changed)
            && !matches!(self.gravity, Gravity::Standstill | Gravity::Load)
    }

    /// `true` if a write is saved and then lost only in the changed run.
    pub const fn loses_saved_write(&self) -> bool {
        matches!(self.changed, RunFact::Request(_, RequestFate::Lost))
    }

    /// `false` if it sums up the whole run, and so has no moment of its own.
    pub(super) const fn tells_event(&self) -> bool {
        self.gravity.is_about_safety() || matches!(self.original, RunFact::Request(..))
    }

    /// The gravest contrast has the least rank. A lost write comes before a stale read.
    pub(super) const fn rank(&self) -> (Gravity, bool, bool) {
        (
            self.gravity,
            self.worse.is_none(),
            !self.loses_saved_write(),
        )
    }

    /// `true` if `later`, whose actions come after a `shift`, has the same subject and points the same way.
    pub(super) fn recurs_as(&self, later: &Self, shift: Span) -> bool {
        use RunFact::{CanCommit, Request, StillStuck, StoodStill};
        let has_same_subject = match (&self.original, &later.original) {
            (Request(own, _), Request(other, _)) => {
                own.operation == other.operation && own.at + shift == other.at
            }
            (
                StillStuck(_) | CanCommit(_) | StoodStill(_),
                StillStuck(_) | CanCommit(_) | StoodStill(_),
            ) => true,
            (own, other) => discriminant(own) == discriminant(other),
        };
        has_same_subject && self.worse == later.worse && self.adds_unrest() == later.adds_unrest()
    }

    /// `true` if it says that the changed run has more leaders or terms.
    fn adds_unrest(&self) -> bool {
        match (&self.original, &self.changed) {
            (RunFact::NewLeaders(original), RunFact::NewLeaders(changed)) => changed > original,
            (RunFact::HighestTerm(original), RunFact::HighestTerm(changed)) => changed > original,
            _ => false,
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ComparedOutcomes {
    /// The time at which the outcomes were taken.
    pub at: Time,
    /// The gravest comes first.
    pub contrasts: Vec<Contrast>,
    /// The gravest trouble that both runs have.
    pub common: Option<RunFact>,
    /// `false` if a load or a standstill may differ by too little for a contrast.
    pub is_exact: bool,
}

impl ComparedOutcomes {
    pub(super) fn new(original: &RunOutcome, changed: &RunOutcome, at: Time) -> Self {
        let both = [original, changed];
        let requests = paired_requests(both);

        let mut contrasts = Vec::from_iter(requests.iter().filter_map(of_request));
        contrasts.extend(of_violations(both));
        contrasts.extend(of_linearizability(both));
        contrasts.extend(of_standstills(both.map(|outcome| outcome.standstills)));
        contrasts.extend(of_load(both.map(|outcome| outcome.served_load)));
        contrasts.extend(of_liveness(both));
        contrasts.extend(of_leadership(both));
        contrasts.sort_by_key(Contrast::rank);

        Self {
            at,
            contrasts,
            common: common_trouble(both, &requests),
            is_exact: original.standstills == changed.standstills
                && both.iter().all(|outcome| outcome.served_load == 0),
        }
    }

    /// The contrasts in what clients have got by the end.
    pub(super) fn for_clients(&self) -> impl Iterator<Item = &Contrast> {
        self.contrasts
            .iter()
            .filter(|contrast| contrast.gravity < Gravity::Liveness)
    }
}

type PairedRequest = (ScriptedRequest, [RequestFate; 2]);

/// The requests of both runs by their time, each with its two fates.
fn paired_requests([original, changed]: [&RunOutcome; 2]) -> Vec<PairedRequest> {
    let mut unpaired = changed.requests.clone();
    let mut pairs = Vec::new();
    for (request, fate) in &original.requests {
        let other = match unpaired.iter().position(|(other, _)| other == request) {
            Some(position) => unpaired.remove(position).1,
            None => Some(RequestFate::NotSent),
        };
        if let (Some(fate), Some(other)) = (fate.clone(), other) {
            pairs.push((request.clone(), [fate, other]));
        }
    }

    for (request, fate) in unpaired {
        pairs.extend(fate.map(|fate| (request, [RequestFate::NotSent, fate])));
    }
    pairs.sort_by_key(|(request, _)| request.at);
    pairs
}

fn of_request((request, fates): &PairedRequest) -> Option<Contrast> {
    if fates[0] == fates[1] {
        return None;
    }

    let [original, changed] = fates.each_ref().map(RequestFate::setback);
    let (gravity, harm) = if original != changed && original.max(changed) == Setback::WrongReply {
        (Gravity::WrongReply, original.cmp(&changed))
    } else if fates.contains(&RequestFate::NotSent) {
        (Gravity::OtherActions, Ordering::Equal)
    } else {
        (Gravity::Request, original.cmp(&changed))
    };
    let facts = fates
        .clone()
        .map(|fate| RunFact::Request(request.clone(), fate));
    Some(Contrast::new(gravity, facts, harm))
}

fn of_violations(both: [&RunOutcome; 2]) -> Vec<Contrast> {
    let properties = [&both[1].violated[..], &both[0].violated[..]].concat();
    let mut contrasts = Vec::new();
    for property in properties {
        let is_violated = both.map(|outcome| outcome.violated.contains(&property));
        let facts = is_violated.map(|is_violated| {
            if is_violated {
                RunFact::Violates(property)
            } else {
                RunFact::DoesNotViolate(property)
            }
        });

        let gravity = if property.is_in_figure_3() || property == Property::ExactlyOnce {
            Gravity::Violation
        } else {
            Gravity::FailedCheck
        };
        let harm = is_violated[0].cmp(&is_violated[1]);
        if harm.is_ne() {
            contrasts.push(Contrast::new(gravity, facts, harm));
        }
    }
    contrasts
}

fn of_linearizability([original, changed]: [&RunOutcome; 2]) -> Option<Contrast> {
    let holds = [original.is_linearizable?, changed.is_linearizable?];
    let harm = holds[1].cmp(&holds[0]);
    harm.is_ne()
        .then(|| Contrast::new(Gravity::Violation, holds.map(RunFact::Linearizable), harm))
}

fn of_liveness(both: [&RunOutcome; 2]) -> Option<Contrast> {
    let [original, changed] = both.map(|outcome| outcome.fails_after.is_some());
    let facts = both.map(|outcome| RunFact::Liveness(outcome.fails_after));
    let harm = original.cmp(&changed);
    harm.is_ne()
        .then(|| Contrast::new(Gravity::Liveness, facts, harm))
}

fn of_standstills(both: [Standstills; 2]) -> Option<Contrast> {
    let [original, changed] = both;
    let ongoing = original.ongoing.xor(changed.ongoing);
    if ongoing.is_some_and(|length| length >= LASTING) {
        let facts = both.map(|standstills| match standstills.ongoing {
            Some(length) => RunFact::StillStuck(length),
            None => RunFact::CanCommit(standstills),
        });
        let harm = original.ongoing.cmp(&changed.ongoing);
        return Some(Contrast::new(Gravity::StuckCluster, facts, harm));
    }

    let is_only_in_one = original.count.min(changed.count) == 0 && original != changed;
    let differs = original.total.0.abs_diff(changed.total.0) >= LASTING.0 || is_only_in_one;
    let facts = both.map(|standstills| RunFact::StoodStill(standstills.total));
    let harm = original.total.cmp(&changed.total);
    differs.then(|| Contrast::new(Gravity::Standstill, facts, harm))
}

fn of_load([original, changed]: [u64; 2]) -> Option<Contrast> {
    let differs = original.abs_diff(changed) * LOAD_LUCK > original.max(changed);
    let facts = [original, changed].map(RunFact::ServedLoad);
    differs.then(|| Contrast::new(Gravity::Load, facts, changed.cmp(&original)))
}

fn of_leadership(both: [&RunOutcome; 2]) -> impl Iterator<Item = Contrast> {
    let leaders = both.map(|outcome| RunFact::NewLeaders(outcome.new_leaders));
    let terms = both.map(|outcome| RunFact::HighestTerm(outcome.highest_term));
    [leaders, terms]
        .into_iter()
        .filter(|[original, changed]| original != changed)
        .map(|facts| Contrast::new(Gravity::Leadership, facts, Ordering::Equal))
}

fn common_trouble(both: [&RunOutcome; 2], requests: &[PairedRequest]) -> Option<RunFact> {
    let [original, changed] = both;
    let request_with = |least: Setback| {
        let (request, [fate, _]) = requests
            .iter()
            .find(|(_, [one, other])| one == other && one.setback() >= least)?;
        Some(RunFact::Request(request.clone(), fate.clone()))
    };

    let mut violated = original.violated.iter().copied();
    let violation = violated.find(|property| changed.violated.contains(property));
    let stuck = original
        .standstills
        .ongoing
        .min(changed.standstills.ongoing);
    let both_fail_later = both.iter().all(|outcome| outcome.fails_after.is_some());

    request_with(Setback::WrongReply)
        .or(violation.map(RunFact::Violates))
        .or(stuck.map(RunFact::StillStuck))
        .or_else(|| request_with(Setback::NoReply))
        .or(both_fail_later.then_some(RunFact::Liveness(original.fails_after)))
}
