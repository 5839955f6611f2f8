//! The findings and the outcome of one run, in the order in which the program and the page show them.

use flotilla_simulator::check::{Property, Suspects};
use flotilla_simulator::scenario::RunState;
use flotilla_text::i18n::Lang;

use super::probe::{Evidence, EvidenceTexts, FailureSign, RecordedFact};
use super::{
    Clue, LocatedViolation, LostLines, PaperRule, PossibleViolation, SourceLine, Stall,
    TestFailure, Trace, Verdict,
};

pub enum FindingKind {
    Violation(Box<LocatedViolation>),
    Possible(Box<PossibleViolation>),
    Cause(Clue),
    Failure(TestFailure),
    Stall(Stall),
    Warning(Clue),
    Lost(LostLines),
    /// A broken rule in a recording, or a sign of why a test fails.
    Evidence(Box<Evidence>),
}

/// A part of a verdict, with the place at which it shows.
pub struct Finding {
    pub kind: FindingKind,
    pub event: u64,
    pub line: SourceLine,
    pub suspects: Suspects,
}

/// More on a finding: the two entries that differ, its RPC, or its usual causes.
#[derive(PartialEq, Eq)]
pub struct Supplement {
    /// The kind in the report of `flotilla trace`.
    pub label: &'static str,
    pub line: Option<SourceLine>,
    pub text: String,
}

impl Finding {
    fn new(kind: FindingKind, trace: &Trace) -> Self {
        let end = trace.lines.len() as u64;
        let (event, line, suspects) = match &kind {
            FindingKind::Violation(located) => {
                (located.violation.event, located.line, located.suspects)
            }
            FindingKind::Possible(possible) => (
                possible.located.violation.event,
                possible.located.line,
                possible.located.suspects,
            ),
            FindingKind::Cause(clue) | FindingKind::Warning(clue) => {
                (clue.event, clue.line, clue.suspects)
            }
            FindingKind::Evidence(evidence) => {
                (evidence.event.min(end), evidence.line, evidence.suspects)
            }
            FindingKind::Failure(failure) => (end, failure.line, Suspects::default()),
            // A stall is plain to see only when the others have moved on.
            FindingKind::Stall(stall) => (end, stall.line, stall.suspects),
            FindingKind::Lost(lost) => {
                let is_before =
                    |line: &SourceLine| line.file == lost.line.file && *line <= lost.line;
                let event = trace
                    .lines
                    .iter()
                    .rposition(is_before)
                    .map_or(0, |at| at + 1);
                (event as u64, lost.line, Suspects::default())
            }
        };

        Self {
            kind,
            event,
            line,
            suspects,
        }
    }

    /// The kind in the report of `flotilla trace`.
    pub const fn label(&self) -> &'static str {
        match &self.kind {
            FindingKind::Violation(_) => "violation",
            FindingKind::Possible(_) => "possible",
            FindingKind::Cause(clue) => clue.label(),
            FindingKind::Failure(_) => "failure",
            FindingKind::Stall(stall) if stall.is_warning => "warning",
            FindingKind::Stall(stall) if stall.is_stall() => "stall",
            FindingKind::Stall(_) => "end",
            FindingKind::Warning(_) => "warning",
            FindingKind::Lost(_) => "note",
            FindingKind::Evidence(evidence) => match evidence.fact {
                RecordedFact::Rule(_) => "rule",
                RecordedFact::Sign(FailureSign::NoCause) => "sign",
                RecordedFact::Sign(_) if evidence.fact.is_ending() => "end",
                RecordedFact::Sign(_) => "sign",
            },
        }
    }

    /// The rule of the paper that the step breaks.
    pub fn rule(&self) -> Option<PaperRule> {
        match &self.kind {
            FindingKind::Cause(clue) | FindingKind::Warning(clue) => {
                clue.text.rules().first().cloned()
            }
            FindingKind::Evidence(evidence) => match &evidence.fact {
                RecordedFact::Rule(broken) => Some(broken.rule()),
                RecordedFact::Sign(_) => None,
            },
            FindingKind::Violation(_)
            | FindingKind::Possible(_)
            | FindingKind::Failure(_)
            | FindingKind::Stall(_)
            | FindingKind::Lost(_) => None,
        }
    }

    /// The line at the finding's event. The `line` of a stall is the one at which it began.
    pub fn shown_line(&self, trace: &Trace) -> SourceLine {
        match self.kind {
            FindingKind::Stall(_) => trace.line_of(self.event),
            _ => self.line,
        }
    }

    /// The first sentence states the fact. Servers have their ids.
    pub fn sentences(&self, trace: &Trace, lang: Lang) -> Vec<String> {
        match &self.kind {
            FindingKind::Violation(located) => [located.say(trace, lang)]
                .into_iter()
                .chain(located.say_writes(lang))
                .collect(),
            FindingKind::Possible(possible) => vec![
                possible.located.say(trace, lang),
                possible.assumption.say(lang),
            ],
            FindingKind::Cause(clue) | FindingKind::Warning(clue) => clue.sentences(trace, lang),
            FindingKind::Failure(failure) => vec![failure.text.clone()],
            FindingKind::Stall(stall) => stall.sentences(trace, lang),
            FindingKind::Lost(lost) => lost.sentences(lang),
            FindingKind::Evidence(evidence) => evidence.sentences(lang),
        }
    }

    /// One sentence for each statement whose values have led to the finding.
    pub fn values(&self, lang: Lang) -> Vec<String> {
        let FindingKind::Evidence(evidence) = &self.kind else {
            return Vec::new();
        };
        crate::StatementValues::sentences(&evidence.values, lang)
    }

    pub fn supplement(&self, trace: &Trace, lang: Lang) -> Option<Supplement> {
        let (label, line, text) = match &self.kind {
            FindingKind::Violation(located) => (
                "difference",
                Some(located.line),
                located.difference.as_ref()?.say(trace, lang),
            ),
            FindingKind::Evidence(evidence) if let Some(rpc) = &evidence.rpc => {
                ("rpc", Some(rpc.line), rpc.say(lang))
            }
            FindingKind::Stall(stall) => ("suspects", None, stall.causes.get(lang).to_owned()),
            _ => return None,
        };
        Some(Supplement { label, line, text })
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CheckOutcome {
    /// The first property that is violated.
    Violation(Property),
    FailedTest,
    /// A recorded server breaks a rule, although the test passes.
    BrokenRule,
    /// A violation rests on an assumption.
    PossibleViolation,
    /// A test of the log has failed, and the log does not show which one.
    MayHaveFailed,
    Warning,
    Ok,
}

impl CheckOutcome {
    pub const fn is_failure(self) -> bool {
        self.rank() < 3
    }

    /// The worst outcome has the lowest rank.
    const fn rank(self) -> u8 {
        match self {
            Self::Violation(_) => 0,
            Self::FailedTest => 1,
            Self::BrokenRule => 2,
            Self::PossibleViolation => 3,
            Self::MayHaveFailed | Self::Warning => 4,
            Self::Ok => 5,
        }
    }
}

pub struct CheckedRun {
    pub trace: Trace,
    pub verdict: Verdict,
    /// The likeliest cause comes first, and what may follow from it comes later. A recording of a failed test begins
    /// with the tester's complaint, and ends with the findings that stand [`apart`](Self::apart).
    pub findings: Vec<Finding>,
}

impl CheckedRun {
    /// `run` has replayed `trace` to its end.
    pub fn new(trace: Trace, run: &RunState) -> Self {
        let verdict = Verdict::of(&trace, run);
        let kinds = in_order(&trace, &verdict).into_iter();
        Self {
            findings: kinds.map(|kind| Finding::new(kind, &trace)).collect(),
            trace,
            verdict,
        }
    }

    pub fn outcome(&self) -> CheckOutcome {
        if let Some(first) = self.verdict.breaches.first() {
            CheckOutcome::Violation(first.violation.property)
        } else if self.verdict.failure.is_some() {
            CheckOutcome::FailedTest
        } else if self
            .trace
            .evidence()
            .iter()
            .any(|evidence| evidence.fact.is_rule())
        {
            CheckOutcome::BrokenRule
        } else if self.verdict.is_uncertain {
            CheckOutcome::PossibleViolation
        } else if self.trace.may_have_failed() {
            CheckOutcome::MayHaveFailed
        } else if !self.findings.is_empty() {
            CheckOutcome::Warning
        } else {
            CheckOutcome::Ok
        }
    }

    /// The likeliest cause of the failure or the violation, wherever it stands in [`findings`](Self::findings). For a
    /// recorded test that has passed, it is the first broken rule. `None` if Flotilla knows no cause.
    pub fn cause(&self) -> Option<&Finding> {
        let linked = self.apart(Lang::English).map_or(usize::MAX, |(end, _)| end);
        let mut findings = self.findings.iter().take(linked);
        findings.find(|finding| match &finding.kind {
            FindingKind::Cause(clue) => clue.text.is_mistake(),
            FindingKind::Stall(stall) => stall.is_stall() && !stall.is_warning,
            FindingKind::Evidence(found) => {
                found.fact.is_fatal() || !found.fact.is_symptom() && !found.fact.is_ending()
            }
            FindingKind::Violation(_)
            | FindingKind::Possible(_)
            | FindingKind::Failure(_)
            | FindingKind::Warning(_)
            | FindingKind::Lost(_) => false,
        })
    }

    /// For a recording of a failed test: the position of the first finding that has no known part in the failure, and the
    /// heading for the findings from there on.
    pub fn apart(&self, lang: Lang) -> Option<(usize, &'static str)> {
        let explaining = &self.trace.evidence()[..self.trace.origin.explaining?];
        let breaches = self.verdict.breaches.iter();
        let consequences = breaches.filter(|breach| follows_from(explaining, breach));
        let first = 1 + explaining.len() + consequences.count();
        let heading = EvidenceTexts::new(lang).others();
        (first < self.findings.len()).then_some((first, heading))
    }

    /// The positions of the runs.
    pub fn worst_first(runs: &[Self]) -> Vec<usize> {
        let mut places = Vec::from_iter(0..runs.len());
        places.sort_by_key(|&place| (runs[place].outcome().rank(), place));
        places
    }
}

/// A violation belongs to the failure only if it comes after a broken rule that does.
fn follows_from(explaining: &[Evidence], breach: &LocatedViolation) -> bool {
    let mut rules = explaining.iter().filter(|evidence| evidence.fact.is_rule());
    rules.any(|rule| rule.rpc.as_ref().map_or(rule.line, |rpc| rpc.line) <= breach.line)
}

/// The complaint, its cause, what followed, and the end of the run. Then everything else.
fn from_the_failure(
    explaining: &[Evidence],
    others: &[Evidence],
    verdict: &Verdict,
) -> Vec<FindingKind> {
    let kind = |evidence: &Evidence| FindingKind::Evidence(Box::new(evidence.clone()));
    let (causes, ending) =
        explaining.split_at(explaining.partition_point(|evidence| !evidence.fact.is_ending()));
    let violations = |follows: bool| {
        let breaches = verdict.breaches.iter();
        let chosen = breaches.filter(move |breach| follows_from(causes, breach) == follows);
        chosen.map(|breach| FindingKind::Violation(Box::new(breach.clone())))
    };
    let mut kinds = Vec::from_iter(verdict.failure.clone().map(FindingKind::Failure));
    kinds.extend(causes.iter().map(kind));
    kinds.extend(violations(true));
    kinds.extend(ending.iter().chain(others).map(kind));
    kinds.extend(violations(false));
    kinds.extend(
        verdict
            .possible
            .iter()
            .map(|possible| FindingKind::Possible(Box::new(possible.clone()))),
    );
    kinds
}

fn in_order(trace: &Trace, verdict: &Verdict) -> Vec<FindingKind> {
    if let Some(count) = trace.origin.explaining {
        let (explaining, others) = trace.evidence().split_at(count);
        return from_the_failure(explaining, others, verdict);
    }

    let evidence = |is: fn(&RecordedFact) -> bool| {
        let chosen = trace.evidence().iter().filter(move |found| is(&found.fact));
        chosen.map(|found| FindingKind::Evidence(Box::new(found.clone())))
    };
    let warnings = |is_harmless| {
        let all = verdict.warnings.iter().cloned();
        all.filter(move |clue| clue.text.may_be_harmless() == is_harmless)
            .map(FindingKind::Warning)
    };

    // A program that has stopped explains a failed test better than a rule that had no consequence.
    let mut firsts = [RecordedFact::is_fatal, RecordedFact::is_rule];
    if !verdict.breaches.is_empty() {
        firsts.reverse();
    }
    let mut kinds = Vec::from_iter(firsts.into_iter().flat_map(evidence));
    kinds.extend(violations_with_causes(verdict));

    kinds.extend(evidence(|fact| {
        !fact.is_rule() && !fact.is_fatal() && !fact.is_ending()
    }));
    kinds.extend(warnings(false));
    kinds.extend(verdict.failure.clone().map(FindingKind::Failure));
    kinds.extend(evidence(RecordedFact::is_ending));
    kinds.extend(verdict.stalls.iter().cloned().map(FindingKind::Stall));
    kinds.extend(warnings(true));
    kinds.extend(verdict.lost.map(FindingKind::Lost));
    kinds
}

/// The certain violations come first. Each cause appears once.
fn violations_with_causes(verdict: &Verdict) -> Vec<FindingKind> {
    let certain = verdict
        .breaches
        .iter()
        .map(|located| (located, FindingKind::Violation(Box::new(located.clone()))));
    let possible = verdict.possible.iter().map(|possible| {
        (
            &possible.located,
            FindingKind::Possible(Box::new(possible.clone())),
        )
    });

    let mut kinds = Vec::new();
    let mut causes = Vec::new();
    for (located, kind) in certain.chain(possible) {
        kinds.push(kind);
        if let Some(cause) = &located.cause
            && !causes.contains(&cause)
        {
            causes.push(cause);
            // A right step that the violation contradicts is no cause, and comes after it.
            let position = kinds.len() - usize::from(cause.text.is_mistake());
            kinds.insert(position, FindingKind::Cause(cause.clone()));
        }
    }
    kinds
}
