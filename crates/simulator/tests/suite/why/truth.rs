//! Checks every kind of sentence, reason and cause against the world, for headlines and for clicks alike. An exhaustive
//! `match` gives each kind its claims, so a new kind does not compile without them. A kind that no run produces fails, too.
//! The claims share no code with `explain`. A forecast is compared with a copy of the run that goes on, and a "never"
//! with the rest of the run.
//!
//! `TRUTH_SEEDS=2000 cargo test --workspace --test simulator why::truth` checks more runs.

mod added_lines;
mod causes;
mod claims;
mod click;
mod future;
mod headlines;
mod history;
mod marks;
mod oracle;
mod promises;
mod questions;
mod reading;
mod reasons;
mod runs;
mod story;

use claims::Verdicts;
use click::Referents;
use flotilla_raft::Term;
use flotilla_simulator::explain::answer::{Reasoning, WhyQuestion};
use flotilla_simulator::explain::narration::{DeedReporter, Narration, Sentence};
use flotilla_simulator::explain::state::Subject;
use flotilla_simulator::scenario::Run;
use flotilla_text::i18n::Lang;
use history::{History, Truth};
use promises::Promises;
pub use questions::QUESTIONS;
use story::StoryReader;

/// The released enum keeps these. `AddedLine` words votes and refusals, and a request's write ends only with a reply.
const RETIRED: [&str; 3] = ["Line::GrantVotes", "Line::RefuseVotes", "Line::GetsNoReply"];

/// None of these runs leads to such a state. The claims apply as soon as one does.
const UNSEEN: &[&str] = &[
    "Reason::ArrivalUnseen",
    "Reason::AtNextReply",
    "Reason::CannotAsk",
    "Reason::ClosestWithoutVote",
    "Reason::CopiesUnseen",
    "Reason::HadNoLease",
    "Reason::HadNotApplied",
    "Reason::LeaseGivenUp",
    "Reason::MustApply",
    "Reason::MustCommit",
    "Reason::NoLeaseYet",
    "Reason::NobodyMay",
    "Reason::NotApplied",
    "Reason::OperationSuperseded",
    "Reason::ProxyRetries",
    "Reason::Replied",
    "Reason::Took",
];

#[test]
fn every_kind_of_sentence_occurs_and_is_true() {
    let mut verdicts = Verdicts::default();
    for run in runs::prepared() {
        let mut reader = Reader::new(&run, &mut verdicts);
        runs::play(run, &mut |run| reader.check(run));
    }

    let seeds =
        std::env::var("TRUTH_SEEDS").map_or(runs::SEEDS, |seeds| seeds.parse().expect("a number"));
    for seed in 0..seeds {
        let run = runs::lab(seed);
        let mut reader = Reader::new(&run, &mut verdicts);
        runs::act_randomly(run, &mut |run| reader.check(run));
    }

    for seed in 0..seeds / 12 {
        let run = runs::lab_with_logs(seed);
        let mut reader = Reader::new(&run, &mut verdicts);
        runs::act_randomly(run, &mut |run| reader.check(run));
    }

    let kinds = [
        headlines::LINES,
        headlines::DAMAGES,
        headlines::ASSUMPTIONS,
        added_lines::ADDED_LINES,
        story::CLAIMS,
        marks::CLAIMS,
        promises::CLAIMS,
        QUESTIONS,
        reasons::REASONS,
        reasons::OUTLOOKS,
        causes::CAUSES,
    ];
    let mut kinds = kinds.concat();
    kinds.retain(|kind| !RETIRED.contains(kind) && !UNSEEN.contains(kind));
    verdicts.assert_true(&kinds);
}

/// Reads all that the page can show of one run.
struct Reader<'v> {
    history: History,
    reporter: DeedReporter,
    story: StoryReader,
    promises: Promises,
    verdicts: &'v mut Verdicts,
}

impl<'v> Reader<'v> {
    fn new(run: &Run, verdicts: &'v mut Verdicts) -> Self {
        let mut reader = Self {
            history: History::new(run.world()),
            reporter: DeedReporter::default(),
            story: StoryReader::default(),
            promises: Promises::default(),
            verdicts,
        };
        reader.check(run);
        reader
    }

    fn check(&mut self, run: &Run) {
        let world = run.world();
        let mut truth = self.history.observe(run);

        // A headline of this event is also what a stop of *Step* shows.
        let Narration {
            sentence,
            addition,
            question,
            event,
            term,
            ..
        } = run.narration().step_by_step();
        if event == world.events() {
            truth.colour = term;
            judge_sentence(&sentence, &truth, self.verdicts);
            if let Some(question) = question {
                judge_answer(&question, &mut truth, self.verdicts);
            }
        }

        truth.colour = Term::ZERO;
        if let Some(addition) = addition {
            judge_sentence(&addition, &truth, self.verdicts);
        }
        if world.coverage().is_none() {
            self.story.check(&truth, self.verdicts);
            for sentence in self.reporter.report(world) {
                judge_sentence(&sentence, &truth, self.verdicts);
            }
        }

        let subjects = click::subjects(world);
        if subjects.contains(&Subject::Leader) && truth.has_guarantees() {
            marks::check(run, &truth, self.verdicts);
        }
        for subject in subjects {
            truth.referents = Referents::of(subject);
            let answer = run.answer(subject);
            judge_reasoning(&answer, &mut truth, self.verdicts);

            let said = answer.say(Lang::English);
            let claim = "no microseconds, and no number of an operation";
            self.verdicts
                .demand(run, claim, !has_idle_number(&said), || said.clone());
            self.promises.collect(&answer, &truth);
        }
        self.promises.check(run, self.verdicts);
    }
}

fn judge_sentence(sentence: &Sentence, truth: &Truth<'_>, verdicts: &mut Verdicts) {
    let mut add = |finding| verdicts.add(truth.run, finding, || sentence.to_string());

    if let Sentence::Violation(broken, _) | Sentence::Erasure(broken, _) = sentence {
        for assumption in broken {
            add(headlines::assumption(assumption, truth));
        }
    }

    add(match sentence {
        Sentence::Line(line) | Sentence::Erasure(_, line) => headlines::line(line, truth),
        Sentence::Added(line) => added_lines::added_line(line, truth),
        Sentence::Violation(broken, damage) => {
            let (kind, false_claim) = headlines::damage(damage, truth);
            let lacks_assumption = broken.is_empty().then_some("an assumption is broken");
            (kind, false_claim.or(lacks_assumption))
        }
    });
}

fn judge_answer(question: &WhyQuestion, truth: &mut Truth<'_>, verdicts: &mut Verdicts) {
    let run = truth.run;
    let reasoning = run.answer(question.clone());
    let said = || format!("{question} {reasoning:?}");

    verdicts.add(run, questions::question(question, truth), said);
    let is_answered = !reasoning.reasons.is_empty() || reasoning.is_incomplete;
    verdicts.demand(
        run,
        "a question gets a reason, or an admission",
        is_answered,
        said,
    );
    judge_reasoning(&reasoning, truth, verdicts);
}

fn judge_reasoning(reasoning: &Reasoning, truth: &mut Truth<'_>, verdicts: &mut Verdicts) {
    let run = truth.run;
    let said = || reasoning.say(Lang::English);
    for reason in &reasoning.reasons {
        truth.referents.read(reason);
        verdicts.add(run, reasons::reason(reason, truth), said);

        let may_be_said = !reasons::rests_on_guarantees(reason) || truth.has_rafts_rules();
        verdicts.demand(run, "a forecast rests on Raft's rules", may_be_said, said);
    }
    if let Some(outlook) = &reasoning.outlook {
        verdicts.add(run, reasons::outlook(outlook, truth), || {
            outlook.to_string()
        });
    }
    for cause in &reasoning.causes {
        verdicts.add(run, causes::cause(cause, truth), || format!("{cause:?}"));
    }
}

/// `true` if the text has a number that tells a reader nothing.
fn has_idle_number(said: &str) -> bool {
    let mut after_points = said.split('.').skip(1);
    let mut after_operations = said.split("operation ").skip(1);
    said.contains("µs")
        || after_points.any(|rest| rest.chars().take_while(char::is_ascii_digit).count() > 3)
        || after_operations.any(|rest| rest.starts_with(char::is_numeric))
}
