//! The one thing in which the second run of *What if…* differs.

use flotilla_explain::answer::Cause;
use flotilla_explain::wording::CauseNote;
use flotilla_raft::{Policy, RuleChange, Span};
use flotilla_rules::{Clause, ClauseGroup};
use flotilla_simulator::scenario::settings::{Setting, of_table};
use flotilla_simulator::scenario::{MAX_DURATION, Scenario, Step, Verb};
use flotilla_simulator::sim::{Config, ReadMode, SpanRange};
use flotilla_timeline::share::SharedRun;

use crate::in_effect::unusual_settings;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RunChange {
    PreVote(bool),
    CheckQuorum(bool),
    NoOps(bool),
    Reads(ReadMode),
    ElectionTimeout(SpanRange),
    /// Any other setting gets the value of a fresh lab.
    Usual {
        table: &'static str,
        key: &'static str,
    },
    Rule(RuleChange),
    RaftsRules,
    /// Leaves out the step at this position of the script.
    Without(usize),
    /// Takes the branch at this position instead.
    Branch(usize),
}

impl RunChange {
    /// Gives a setting the value of a fresh lab.
    pub(crate) fn to_usual(setting: &Setting) -> Self {
        let usual = Config::fresh().raft;
        match setting.key {
            "pre_vote" => Self::PreVote(usual.pre_vote),
            "check_quorum" => Self::CheckQuorum(usual.check_quorum),
            "no_op" => Self::NoOps(usual.no_op),
            "reads" => Self::Reads(usual.reads),
            "election_timeout" => Self::ElectionTimeout(usual.election_timeout),
            key => Self::Usual {
                table: setting.table,
                key,
            },
        }
    }

    /// The change that takes a cause away. `None` for what the servers did, and for a server's own setting.
    pub fn without(cause: &Cause, config: &Config) -> Option<Self> {
        if let Some(step) = cause.step() {
            return Some(Self::Without(step));
        }

        let change = match cause.note {
            CauseNote::ChangedRules(_) => return Some(Self::RaftsRules),
            CauseNote::PreVoteOn => Self::PreVote(false),
            CauseNote::PreVoteOff => Self::PreVote(true),
            CauseNote::CheckQuorumOn => Self::CheckQuorum(false),
            CauseNote::CheckQuorumOff => Self::CheckQuorum(true),
            CauseNote::LocalReads | CauseNote::Leases => Self::Reads(ReadMode::ReadIndex),
            CauseNote::NoNoOp => Self::NoOps(true),
            CauseNote::ShortTimeouts | CauseNote::FixedTimeouts => {
                Self::ElectionTimeout(Config::fresh().raft.election_timeout)
            }
            _ => return None,
        };
        Self::of_settings(config)
            .contains(&change)
            .then_some(change)
    }

    /// Every change that the run can have.
    pub(super) fn all(run: &SharedRun) -> Vec<Self> {
        let script = &run.branches[run.shown];
        let mut all = Self::of_settings(&script.config);

        let steps = 0..script.steps.len();
        all.extend(
            steps
                .filter(|&step| script.steps[step].verb.is_action())
                .map(Self::Without),
        );
        all.extend(
            (0..run.branches.len())
                .filter(|&branch| branch != run.shown)
                .map(Self::Branch),
        );

        let policy = script.config.raft.policy;
        if !policy.is_correct() {
            all.push(Self::RaftsRules);
        }
        for rule in RuleChange::every() {
            // Quorums of a set size need fixed members.
            let is_barred =
                policy.has_quorums() && Clause::of(rule).group() == ClauseGroup::Membership;
            if !is_barred && !policy.contains(rule) {
                all.push(Self::Rule(rule));
            }
        }
        all
    }

    fn of_settings(config: &Config) -> Vec<Self> {
        let raft = config.raft;
        let mut all = vec![
            Self::PreVote(!raft.pre_vote),
            Self::CheckQuorum(!raft.check_quorum),
            Self::NoOps(!raft.no_op),
        ];
        all.extend(
            ReadMode::ALL
                .into_iter()
                .filter(|&mode| mode != raft.reads)
                .map(Self::Reads),
        );

        let low = raft.election_timeout.low();
        let high = raft.election_timeout.high();
        let timeouts = [
            SpanRange::new(Span(low.0 / 3), Span(high.0 / 3)),
            SpanRange::new(low * 2, high * 2),
            SpanRange::new(low, low),
        ];
        for timeout in timeouts.into_iter().flatten() {
            let is_valid = timeout.low() >= Span::from_millis(1) && timeout.high() <= MAX_DURATION;
            if is_valid && timeout != raft.election_timeout {
                all.push(Self::ElectionTimeout(timeout));
            }
        }

        for change in unusual_settings(config).into_iter().map(Self::to_usual) {
            if !all.contains(&change) {
                all.push(change);
            }
        }
        all
    }

    /// The change's name in an address.
    pub(crate) fn name(self) -> String {
        let switch = |name, is_on| format!("{name}-{}", if is_on { "on" } else { "off" });
        match self {
            Self::PreVote(is_on) => switch("pre-vote", is_on),
            Self::CheckQuorum(is_on) => switch("check-quorum", is_on),
            Self::NoOps(is_on) => switch("no-ops", is_on),
            Self::Reads(mode) => format!("reads-{}", mode.name()),
            Self::ElectionTimeout(range) => {
                format!("timeout-{}-{}us", range.low().0, range.high().0)
            }
            Self::Usual { table, key } => format!("usual-{table}.{key}"),
            Self::Rule(rule) => format!("rule-{}", rule.name()),
            Self::RaftsRules => "rafts-rules".to_owned(),
            Self::Without(step) => format!("without-{}", step + 1),
            Self::Branch(branch) => format!("branch-{}", branch + 1),
        }
    }

    /// The script of the second run. The change must be one of [`Self::all`].
    pub(super) fn apply(self, run: &SharedRun) -> Scenario {
        let mut script = run.branches[run.shown].clone();
        let raft = &mut script.config.raft;
        match self {
            Self::Branch(branch) => return run.branches[branch].clone(),
            Self::PreVote(is_on) => raft.pre_vote = is_on,
            Self::CheckQuorum(is_on) => raft.check_quorum = is_on,
            Self::NoOps(is_on) => raft.no_op = is_on,
            Self::Reads(mode) => raft.reads = mode,
            Self::ElectionTimeout(range) => raft.election_timeout = range,
            Self::Rule(rule) => raft.policy = with_rule(raft.policy, rule),
            Self::RaftsRules => raft.policy = Policy::CORRECT,
            Self::Without(step) => remove_step(&mut script.steps, step),
            Self::Usual { table, key } => {
                if let Some(setting) = of_table(table).find(|setting| setting.key == key) {
                    setting.copy(&Config::fresh(), &mut script.config);
                }
            }
        }

        // Expectations and lessons speak of the original.
        script.steps.retain(is_repeated);
        script.card_steps.clear();
        script.lesson = None;
        script
    }
}

/// A repetition keeps the places of the clients, and leaves out only the expectations.
pub(super) const fn is_repeated(step: &Step) -> bool {
    !matches!(step.verb, Verb::Expect(_))
}

/// The rule takes the place of another change to its clause.
fn with_rule(policy: Policy, rule: RuleChange) -> Policy {
    let others = policy
        .changes()
        .filter(|&other| Clause::of(other) != Clause::of(rule));
    Policy::of(others)
        .with(rule)
        .with_quorums(policy.vote_quorum(), policy.commit_quorum())
}

/// A retry names its request by number, so it follows when that request moves up.
fn remove_step(steps: &mut Vec<Step>, position: usize) {
    let is_request = |step: &Step| step.verb.operation().is_some();
    if !is_request(&steps.remove(position)) {
        return;
    }

    let removed = 1 + steps[..position]
        .iter()
        .filter(|step| is_request(step))
        .count() as u64;
    for step in &mut steps[position..] {
        if let Verb::Retry(number) = &mut step.verb
            && *number > removed
        {
            *number -= 1;
        }
    }
}
