//! Judges a set of rules: from the catalogue if it has the answer, and else by replays and a search.

use std::ops::ControlFlow;

use flotilla_raft::{Policy, RuleChange, Span, Time};
use flotilla_search::hunt::{FoundViolation, replay_to_harm};
use flotilla_simulator::check::{Guarantee, Property};
use flotilla_simulator::scenario::{BareRun, Scenario, StartFlaw, Verb, parse};
use flotilla_text::i18n::{Lang, Translated, paragraph, say};

use crate::catalogue::{ShownVerdict, definition, run_with_removal};
use crate::demonstration::Demonstration;
use crate::premise::VoidPremise;
use crate::quorums::QuorumSizes;
use crate::resize::resized;
use crate::rule_set::RuleSet;
use crate::story::sequel;

/// The usual length of a search. It takes a few seconds.
pub const SEARCH_RUNS: u64 = 2_000;

/// One change can hide the harm of another in a small cluster, so stored runs are also tried with this many servers.
const LARGER_CLUSTER: usize = 5;

const LIVENESS: Guarantee = Guarantee::Property(Property::Liveness);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RuleVerdict {
    /// A run violates this property of Figure 3, or linearizability.
    Unsafe(Guarantee),
    /// A connected majority makes no progress, or a follower never catches up. After a search, this does not claim
    /// that the rules are safe.
    Stuck,
    /// At worst slower. Only an argument gives this verdict, never a search.
    Harmless,
    NothingFound,
}

impl RuleVerdict {
    /// The verdict on one change.
    pub const fn of(change: RuleChange) -> Self {
        match definition(change).verdict {
            ShownVerdict::Unsafe(guarantee, _) => Self::Unsafe(guarantee),
            ShownVerdict::Stuck(_) => Self::Stuck,
            ShownVerdict::Harmless => Self::Harmless,
        }
    }

    /// The name in the output of the program.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Unsafe(_) => "unsafe",
            Self::Stuck => "stuck",
            Self::Harmless => "harmless",
            Self::NothingFound => "nothing-found",
        }
    }

    pub const fn violated(self) -> Option<Guarantee> {
        match self {
            Self::Unsafe(guarantee) => Some(guarantee),
            Self::Stuck => Some(LIVENESS),
            Self::Harmless | Self::NothingFound => None,
        }
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct Judgement {
    pub verdict: RuleVerdict,
    pub reason: Translated,
    /// The number of random runs that were tried; `None` if the verdict needed no search.
    pub searched: Option<u64>,
    /// The run of an unsafe or stuck verdict. Its scenario expects its violations, so `flotilla run` passes it.
    pub demonstration: Option<Demonstration>,
}

/// The progress of a judgement.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum JudgingProgress {
    /// The runs of the catalogue are played with these rules.
    Replaying,
    Searching {
        tried: u64,
    },
    /// A run was found, and has this many steps so far.
    Shrinking {
        steps: usize,
    },
}

impl JudgingProgress {
    /// From 0 to 1, for a search of so many runs.
    pub fn done(self, runs: u64) -> f64 {
        match self {
            Self::Replaying => 0.0,
            Self::Searching { tried } => tried as f64 / runs as f64,
            Self::Shrinking { .. } => 1.0,
        }
    }
}

impl Judgement {
    fn new(
        verdict: RuleVerdict,
        reason: impl Fn(Lang) -> String + Send + Sync + 'static,
        find: Option<FoundViolation>,
    ) -> Self {
        Self {
            verdict,
            reason: Translated::new(reason),
            searched: None,
            demonstration: find.map(|find| Demonstration::of_scenario(find.expecting())),
        }
    }

    /// `false` if a search has found no harm, so that the rules may be safe or unsafe.
    pub const fn is_certain(&self) -> bool {
        self.searched.is_none() || matches!(self.verdict, RuleVerdict::Unsafe(_))
    }

    /// The verdict as a sentence.
    pub fn headline(&self, lang: Lang) -> String {
        match self.verdict {
            RuleVerdict::Unsafe(Guarantee::Property(property)) => {
                say!(
                    lang,
                    "Unsafe: {property} can be violated.",
                    property = property.title(lang)
                )
            }
            RuleVerdict::Unsafe(Guarantee::Linearizability) => {
                say!(lang, "Unsafe: a client can get a wrong result.")
            }
            RuleVerdict::Stuck if self.searched.is_some() => say!(lang, "Can get stuck."),
            RuleVerdict::Stuck => say!(lang, "Safe, but can get stuck."),
            RuleVerdict::Harmless => say!(lang, "Harmless."),
            RuleVerdict::NothingFound => say!(lang, "Nothing found."),
        }
    }
}

impl RuleSet {
    /// The [headline](Judgement::headline) of the judgement on these rules, with the condition under which it holds.
    pub fn headline(&self, judgement: &Judgement, lang: Lang) -> String {
        let needs_fixed_members = self
            .policy()
            .changes()
            .any(|change| run_with_removal(change).is_some());
        if judgement.verdict == RuleVerdict::Harmless && needs_fixed_members {
            return say!(lang, "Harmless while the members stay the same.");
        }
        judgement.headline(lang)
    }

    /// The judgement that needs no search: on one change, or on the quorums alone.
    pub fn known(&self) -> Option<Judgement> {
        let changes = Vec::from_iter(self.policy().changes());
        match (&changes[..], self.quorums()) {
            ([], None) => Some(Judgement::new(
                RuleVerdict::Harmless,
                |lang| say!(lang, "These are Raft's own rules."),
                None,
            )),
            ([], Some(sizes)) => {
                self.shown_by(sizes.verdict(), sizes.run(), move |lang| sizes.reason(lang))
            }
            (&[change], None) => {
                let reason = move |lang| definition(change).reason.get(lang).to_owned();
                self.shown_by(RuleVerdict::of(change), run_of(change), reason)
            }
            _ => None,
        }
    }

    /// Returns `None` if the run does not show the verdict in a cluster of the asked size.
    fn shown_by(
        &self,
        verdict: RuleVerdict,
        run: Option<Scenario>,
        reason: impl Fn(Lang) -> String + Send + Sync + 'static,
    ) -> Option<Judgement> {
        let Some(run) = run else {
            return Some(Judgement::new(verdict, reason, None));
        };
        let mut finds = self.fitted(run).filter_map(|run| self.replay(run));
        let find = finds.find(|find| Some(find.falls) == verdict.violated())?;
        Some(Judgement::new(verdict, reason, Some(find)))
    }

    /// Judges any set. Without a [known](Self::known) answer, it replays the runs of the catalogue, the set's own
    /// first, and then tries up to `runs` random ones.
    ///
    /// It awaits `pause` after every run. If that breaks, the judgement tells what was found so far.
    pub async fn judge(
        &self,
        runs: u64,
        mut pause: impl AsyncFnMut(JudgingProgress) -> ControlFlow<()>,
    ) -> Judgement {
        if let Some(judgement) = self.known() {
            return judgement;
        }

        // A stuck run does not end the search, because another run may show that the rules are unsafe.
        let mut stuck = None;
        let mut is_stopped = false;
        for (owner, run) in self.runs_to_replay() {
            match self.replay(run) {
                Some(find) if find.falls == LIVENESS => stuck = stuck.or(Some(find)),
                Some(find) => return self.harmed(owner, find),
                None => {}
            }
            is_stopped = pause(JudgingProgress::Replaying).await.is_break();
            if is_stopped {
                break;
            }
        }

        let hunt = self.hunt();
        let is_stuck_by_replay = stuck.is_some();
        let mut harm = None;
        let mut tried = 0;
        while tried < runs && harm.is_none() && !is_stopped {
            tried += 1;
            match hunt
                .seed(tried)
                .filter(|find| self.may_start(&find.scenario))
            {
                Some(find) if find.falls == LIVENESS => stuck = stuck.or(Some(find)),
                find => harm = find,
            }
            is_stopped = pause(JudgingProgress::Searching { tried }).await.is_break();
        }

        // Only a random run needs shrinking.
        let is_short = harm.is_none() && is_stuck_by_replay;
        let mut find = harm.or(stuck);
        if !is_short
            && !is_stopped
            && let Some(long) = &find
        {
            let shrinking = hunt.shrink(long, async |shrinking| {
                pause(JudgingProgress::Shrinking {
                    steps: shrinking.steps,
                })
                .await
            });
            find = Some(shrinking.await);
        }

        let judgement = match find {
            Some(find) if find.falls != LIVENESS => self.harmed(None, find),
            stuck => self.unharmed(stuck, tried),
        };
        Judgement {
            searched: Some(tried),
            ..judgement
        }
    }

    /// The runs of the set's own changes, premises and quorums, and then the other runs that need no addition to
    /// Figure 2. Each comes with its change, if that belongs to the set.
    fn runs_to_replay(&self) -> impl Iterator<Item = (Option<RuleChange>, Scenario)> {
        let policy = self.policy();
        let of_changes = policy
            .changes()
            .filter_map(|change| Some((Some(change), run_of(change)?)));
        let of_premises = VoidPremise::all(self)
            .into_iter()
            .filter_map(|void| Some((None, stored(void.premise.run?))));
        let with_removal = self.hunt().additions.membership.then(|| {
            policy
                .changes()
                .filter_map(|change| Some((Some(change), stored(run_with_removal(change)?))))
        });
        let of_set = of_changes
            .chain(with_removal.into_iter().flatten())
            .chain(of_premises)
            .flat_map(|(owner, run)| self.fitted(run).map(move |run| (owner, run)));

        let of_quorums = self.quorums().and_then(QuorumSizes::run);
        let without_owner = of_quorums.into_iter().chain(self.runs_of_other_changes());
        of_set.chain(without_owner.map(|run| (None, run)))
    }

    /// The stored runs that need only Figure 2, and belong to none of the set's changes. A shared run comes once.
    fn runs_of_other_changes(&self) -> impl Iterator<Item = Scenario> {
        let of_set = Vec::from_iter(self.policy().changes().filter_map(text_of));
        let mut texts = Vec::new();
        for change in RuleChange::every() {
            if definition(change).clause.is_in_figure_2()
                && let Some(text) = text_of(change)
                && !of_set.contains(&text)
                && !texts.contains(&text)
            {
                texts.push(text);
            }
        }

        texts
            .into_iter()
            .map(stored)
            .filter(|run| !run.config.raft.no_op)
            .filter_map(|run| self.fitted(run).next())
    }

    /// The versions of a run for the asked size, or else for its own size and a larger one.
    fn fitted(&self, run: Scenario) -> impl Iterator<Item = Scenario> + use<> {
        let stored = run.config.nodes.len();
        let sizes = match self.nodes() {
            Some(asked) => vec![asked],
            None if stored < LARGER_CLUSTER => vec![stored, LARGER_CLUSTER],
            None => vec![stored],
        };
        sizes
            .into_iter()
            .flat_map(move |size| resized(run.clone(), size))
    }

    /// Raft made the starting logs of a run. Other quorums might never reach them, and nor do rules that replicate nothing.
    fn may_start(&self, run: &Scenario) -> bool {
        if run.config.start.is_empty() {
            return true;
        }
        // A start leaves out the votes of its terms, which is sound only if every election begins a new term.
        if self
            .policy()
            .changes()
            .any(|change| change == RuleChange::ElectionInSameTerm)
        {
            return false;
        }

        let usual = self.usual_run();
        let mut trial = BareRun::of(usual.clone());
        trial.run_to(Time(usual.until.0 - 1));
        let mut servers = trial.world().servers().iter();
        !self.policy().has_quorums() && servers.all(|server| !server.log().is_empty())
    }

    /// Plays a run with these rules. Returns `None` if its start cannot occur, or if it violates nothing.
    fn replay(&self, mut run: Scenario) -> Option<FoundViolation> {
        if !self.may_start(&run) {
            return None;
        }

        let config = &mut run.config;
        config.raft.fast_backup = false;
        config.raft.policy = self.policy();
        if StartFlaw::of(config).is_some() {
            return None;
        }

        let mut find = replay_to_harm(&run).1?;
        if let Some(longer) = up_to_sequel(&run, find.falls) {
            find.scenario = longer;
        }

        // The changed rules must be to blame.
        run.config.raft.policy = Policy::CORRECT;
        replay_to_harm(&run).1.is_none().then_some(find)
    }

    /// The judgement after a run has done harm. `owner` is the set's change to which the run belongs.
    fn harmed(&self, owner: Option<RuleChange>, find: FoundViolation) -> Judgement {
        let verdict = RuleVerdict::Unsafe(find.falls);
        let culprit = owner.filter(|&change| {
            RuleVerdict::of(change) == verdict || run_with_removal(change).is_some()
        });

        let mut alone = self
            .policy()
            .changes()
            .map(RuleVerdict::of)
            .chain(self.quorums().map(QuorumSizes::verdict));
        let is_each_safe = !alone.any(|verdict| matches!(verdict, RuleVerdict::Unsafe(_)));

        // Two arguments often rest on each other, and one of them tells enough.
        let void = VoidPremise::all(self)
            .into_iter()
            .min_by_key(|void| void.premise.run.is_none());

        let reason = move |lang| {
            if let Some(change) = culprit {
                let alone = say!(
                    lang,
                    "“{title}” is unsafe alone, and the other changes do not prevent its harm.",
                    title = definition(change).title.get(lang)
                );
                return paragraph([&alone, definition(change).reason.get(lang)], lang);
            }

            let mut sentences = vec![if is_each_safe {
                say!(
                    lang,
                    "Each change is safe alone, but together they do harm."
                )
            } else {
                say!(
                    lang,
                    "This run does harm with these rules. With Raft's rules, the same steps do none."
                )
            }];
            sentences.extend(void.map(|void| void.say(lang)));
            paragraph(sentences, lang)
        };
        Judgement::new(verdict, reason, Some(find))
    }

    /// The judgement after `count` random runs without harm. It adds what the catalogue knows.
    fn unharmed(&self, stuck: Option<FoundViolation>, count: u64) -> Judgement {
        let verdict = if stuck.is_some() {
            RuleVerdict::Stuck
        } else {
            RuleVerdict::NothingFound
        };
        let rules = *self;
        let reason = move |lang| rules.unharmed_reason(verdict, count, lang);
        Judgement::new(verdict, reason, stuck)
    }

    fn unharmed_reason(&self, verdict: RuleVerdict, count: u64, lang: Lang) -> String {
        let mut sentences = vec![no_proof(count, lang)];
        for change in self.policy().changes() {
            sentences.extend(known_alone(change, verdict, lang));
        }
        if let Some(sizes) = self.quorums()
            && matches!(sizes.verdict(), RuleVerdict::Unsafe(_))
        {
            sentences.push(say!(lang, "These quorums are unsafe alone."));
        }
        for void in VoidPremise::all(self) {
            sentences.push(void.say(lang));
        }
        paragraph(sentences, lang)
    }
}

const fn text_of(change: RuleChange) -> Option<&'static str> {
    match definition(change).verdict {
        ShownVerdict::Unsafe(_, text) | ShownVerdict::Stuck(text) => Some(text),
        ShownVerdict::Harmless => None,
    }
}

fn run_of(change: RuleChange) -> Option<Scenario> {
    text_of(change).map(stored)
}

/// A stored run, without its expectations.
fn stored(text: &str) -> Scenario {
    let mut run = parse(text).expect("a test reads every run");
    run.steps
        .retain(|step| !matches!(step.verb, Verb::Expect(_)));
    run
}

/// The scenario up to the [`sequel`] of its first violation, if it has one.
fn up_to_sequel(scenario: &Scenario, first: Guarantee) -> Option<Scenario> {
    let Guarantee::Property(first) = first else {
        return None;
    };
    let mut run = BareRun::of(scenario.clone());
    run.run_to(Time(scenario.until.0 - 1));
    let at = sequel(first, &run)?.at;
    let mut longer = scenario.clone();
    longer.steps.retain(|step| step.at <= at);
    longer.until = at + Span(1);
    run.failures().is_empty().then_some(longer)
}

fn no_proof(count: u64, lang: Lang) -> String {
    say!(lang, "The search tried one random run, and found no harm. That is no proof that these rules are safe." | "The search tried {count} random runs, and found no harm. That is no proof that these rules are safe." for count, count)
}

/// Tells the verdict on the change alone, if that is worse than what was `found`.
fn known_alone(change: RuleChange, found: RuleVerdict, lang: Lang) -> Option<String> {
    let size = run_of(change)?.config.nodes.len();
    let title = definition(change).title.get(lang);
    match RuleVerdict::of(change) {
        RuleVerdict::Unsafe(_) => Some(say!(
            lang,
            "“{title}” is unsafe alone, in a cluster of size {size}.",
            title,
            size
        )),
        RuleVerdict::Stuck if found != RuleVerdict::Stuck => Some(say!(
            lang,
            "“{title}” is safe alone, but can get stuck in a cluster of size {size}.",
            title,
            size
        )),
        RuleVerdict::Stuck | RuleVerdict::Harmless | RuleVerdict::NothingFound => None,
    }
}
