//! A figure: a scenario with captions, and perhaps a switch for one rule. `docs/chapter.md` describes its file.

use std::sync::Arc;

use flotilla_raft::{NodeId, Time};

use super::format::outcome_known_at;
use super::lesson::{Card, Lesson, PicturePart, PictureParts, Placeholders, RuleSwitch};
use super::{
    BareRun, Expectation, Failure, Observer, RunState, Runner, Scenario, Verb, all_hold, expect,
};

/// The page plays a figure from its start for each caption, while the reader waits.
pub(super) const MILLIS_MAX: u64 = 60_000;

/// The runs of a figure. The program has those of the chapters, without their captions.
#[derive(Debug)]
pub struct FigureRuns {
    pub(super) with_rule: Scenario,
    pub(super) without_rule: Option<Scenario>,
    /// The side of the still and of the addresses.
    pub first_side: RuleSwitch,
    /// Each name that `#figure/NAME` opens, with its time.
    pub addresses: Vec<(String, Time)>,
    pub look: FigureLook,
}

#[derive(Debug)]
pub struct FigureScript {
    pub runs: FigureRuns,
    /// Its cards are the captions, and its title labels the switch.
    pub lesson: Arc<Lesson>,
    /// The caption of the first side whose moment the still shows.
    pub still: usize,
    pub question: Option<FigureQuestion>,
    /// Without one, the harm is the claim of the last caption without the rule.
    pub(super) harm: Option<Expectation>,
}

/// The decision at which the two sides part. The reader makes it, and so throws the switch.
#[derive(Clone, Debug)]
pub struct FigureQuestion {
    pub line: u32,
    pub server: NodeId,
    pub at: Time,
    pub kind: DecisionKind,
    /// The anchor of the section that explains the rule.
    pub section: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DecisionKind {
    Vote,
    Accept,
    Delete,
    Commit,
}

impl DecisionKind {
    pub(super) const ALL: [Self; 4] = [Self::Vote, Self::Accept, Self::Delete, Self::Commit];

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Vote => "vote",
            Self::Accept => "accept",
            Self::Delete => "delete",
            Self::Commit => "commit",
        }
    }
}

/// The things that the pictures of a figure leave out or add.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct FigureLook {
    pub hidden: PictureParts,
    /// `true` until the chapter has explained commits.
    pub hides_commits: bool,
    /// The index of the entry that the paragraph is about.
    pub subject: Option<u64>,
    /// Each log ends with its server's term, also while the server is down.
    pub has_row_terms: bool,
    /// The values of the leader stand below the logs.
    pub has_values: bool,
    /// A server names its vote also after the election.
    pub has_votes: bool,
    /// A sentence above the logs says whether an entry is committed, where the rows would mislead.
    pub has_commit_line: bool,
    /// The history marks an instant at which each operation can have taken effect.
    pub has_instants: bool,
    /// Each write has its client and its serial number below its column.
    pub has_serials: bool,
    pub chart: Option<FigureChart>,
    /// The start and the end of the chart's time axis.
    pub window: [Time; 2],
}

/// A picture that shares the place of the logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FigureChart {
    /// The clients' operations in time, above the logs.
    History,
    /// The operations, the leases and the promises in time.
    Leases,
    /// The servers' terms in time, and the time without commits.
    Terms,
    /// The copies in each group of voters, below the logs.
    Voters,
}

impl FigureChart {
    pub(super) const ALL: [Self; 4] = [Self::History, Self::Leases, Self::Terms, Self::Voters];

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::History => "history",
            Self::Leases => "leases",
            Self::Terms => "terms",
            Self::Voters => "voters",
        }
    }
}

impl FigureLook {
    pub fn has_logs(&self) -> bool {
        !self.hidden.has(PicturePart::Trays)
    }
}

impl FigureRuns {
    /// The first side, and the other one if the figure has a switch.
    pub const fn sides(&self) -> &'static [RuleSwitch] {
        match (&self.without_rule, self.first_side) {
            (None, _) => &[RuleSwitch::With],
            (Some(_), RuleSwitch::With) => &[RuleSwitch::With, RuleSwitch::Without],
            (Some(_), RuleSwitch::Without) => &[RuleSwitch::Without, RuleSwitch::With],
        }
    }

    pub const fn scenario(&self, side: RuleSwitch) -> &Scenario {
        match (side, &self.without_rule) {
            (RuleSwitch::Without, Some(without_rule)) => without_rule,
            _ => &self.with_rule,
        }
    }

    /// One side's run at `moment`. Its script has the steps up to `last_step`, and no end.
    pub fn run_at<O: Observer>(
        &self,
        side: RuleSwitch,
        moment: Time,
        last_step: Time,
    ) -> Runner<O> {
        let mut scenario = self.scenario(side).clone();
        scenario.steps.retain(|step| step.at <= last_step);
        scenario.until = Time(u64::MAX);

        let seed = scenario.seed;
        let mut run = Runner::new(Arc::new(scenario), seed);
        run.run_to(moment);
        run
    }
}

/// A file is read once, and then shared.
impl PartialEq for FigureScript {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.lesson, &other.lesson)
    }
}

impl FigureScript {
    pub const LATEST: Time = Time(MILLIS_MAX * 1_000);

    pub fn id(&self) -> &str {
        self.lesson.id.trim_start_matches("figure-")
    }

    /// Never empty. Each caption waits at its [`Card::at`], and claims its [`Card::when`].
    pub fn captions(&self, side: RuleSwitch) -> Vec<&Card> {
        let cards = self.lesson.cards.iter();
        cards
            .filter(|card| card.in_figure.side.is_none_or(|own| own == side))
            .collect()
    }

    /// The servers for `{leader}` and `{follower}` in a caption. Only a caption with such a word costs a run.
    pub fn names_in(&self, caption: &Card, side: RuleSwitch) -> Placeholders {
        let nobody = Placeholders::default();
        if caption.text.unnamed(&nobody).is_none() {
            return nobody;
        }
        Placeholders::of(self.runs.run_at::<()>(side, caption.at, caption.at).world())
    }

    /// Runs each side. Every claim and every `expect` must hold, and only the side without the rule may show the harm.
    pub fn check(&self) -> Vec<Failure> {
        let mut all = Vec::new();
        for &side in self.runs.sides() {
            for mut failure in self.check_side(side) {
                if self.runs.without_rule.is_some() {
                    failure.message = format!("{} the rule: {}", side.name(), failure.message);
                }
                all.push(failure);
            }
        }
        all
    }

    fn check_side(&self, side: RuleSwitch) -> Vec<Failure> {
        let captions = self.captions(side);
        let last = captions[captions.len() - 1];
        let mut run: BareRun = self.runs.run_at(side, Time::ZERO, last.at);
        let mut failures = Vec::new();
        for caption in captions {
            run.run_to(caption.at);
            failures.extend(
                caption
                    .when
                    .iter()
                    .flat_map(|claim| false_facts(claim, &run)),
            );
            if let Some(word) = caption.text.unnamed(&Placeholders::of(run.world())) {
                failures.push(Failure {
                    line: caption.line,
                    at: caption.at,
                    message: format!("the caption uses `{word}`, but no server has that role then"),
                });
            }
        }
        failures.extend(self.failed_steps(side, &run));

        let monitor = run.monitor();
        let at_end = |message: &str| Failure {
            line: last.line,
            at: last.at,
            message: message.to_owned(),
        };
        match side {
            RuleSwitch::Without => {
                failures.extend(self.harm.iter().flat_map(|harm| false_facts(harm, &run)))
            }
            RuleSwitch::With
                if !monitor.is_safe() || monitor.linearizability().verdict() == Some(false) =>
            {
                failures.push(at_end(
                    "safety is violated; move the changed rule to `figure.without`",
                ));
            }
            RuleSwitch::With
                if self
                    .harm()
                    .is_some_and(|harm| all_hold(&harm.items, run.world(), monitor)) =>
            {
                failures.push(at_end(
                    "the harm happens too; let `figure.harm` say what only the missing rule causes",
                ));
            }
            RuleSwitch::With => {}
        }
        failures
    }

    /// `shown` has run to the last caption. An `expect` that ends later needs a longer run.
    fn failed_steps(&self, side: RuleSwitch, shown: &RunState) -> Vec<Failure> {
        let mut scenario = self.runs.scenario(side).clone();
        let expectations = scenario
            .steps
            .iter()
            .filter(|step| matches!(step.verb, Verb::Expect(_)));
        let last = expectations
            .map(|step| (outcome_known_at(step), step.line))
            .max();
        let Some((end, line)) = last.filter(|&(end, _)| end >= shown.world().now()) else {
            return shown.failures().to_vec();
        };
        if end > Self::LATEST {
            let message =
                format!("a figure lasts at most {MILLIS_MAX} ms; let this `expect` end earlier");
            return vec![Failure {
                line,
                at: end,
                message,
            }];
        }

        scenario.steps.retain(|step| step.at <= end);
        scenario.until = end;
        let seed = scenario.seed;
        let mut run = BareRun::new(Arc::new(scenario), seed);
        run.run_to_end();
        run.failures().to_vec()
    }

    pub(super) fn harm(&self) -> Option<&Expectation> {
        self.runs.without_rule.as_ref()?;
        self.harm
            .as_ref()
            .or(self.captions(RuleSwitch::Without).last()?.when.as_ref())
    }
}

fn false_facts(claim: &Expectation, run: &RunState) -> Vec<Failure> {
    let failures = claim.items.iter().filter_map(|item| {
        let message = expect::check(&item.fact, run.world(), run.monitor()).err()?;
        Some(Failure {
            line: item.line,
            at: run.world().now(),
            message,
        })
    });
    failures.collect()
}
