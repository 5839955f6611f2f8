//! Checks every kind of sentence, reason and cause against the world. An exhaustive `match` gives each kind its claims,
//! so a new kind does not compile without them. A kind that no run produces fails, too.

mod added_lines;
mod answers;
mod claims;
mod headlines;
mod history;
mod runs;
mod story;

pub use answers::QUESTIONS;
use flotilla_raft::Term;
use flotilla_simulator::explain::answer::{Reasoning, WhyQuestion};
use flotilla_simulator::explain::narration::{DeedReporter, Narration, Sentence};
use flotilla_simulator::explain::state::Subject;
use flotilla_simulator::scenario::Run;
use history::{History, Truth};
use story::StoryReader;

use super::Verdicts;

/// Defines a function that judges a value of an enum, and the list of that enum's variants.
macro_rules! claims_of {
    ($enum:ident, $kinds:ident, fn $judge:ident($at:ident) { $($($kind:ident $(($($field:pat),+))?)|+ => $is_true:expr,)+ }) => {
        pub const $kinds: &[&str] = &[$($(concat!(stringify!($enum), "::", stringify!($kind))),+),+];

        pub fn $judge(value: &$enum, $at: &Truth<'_>) -> (&'static str, bool) {
            let kind = match value {
                $($($enum::$kind { .. } => concat!(stringify!($enum), "::", stringify!($kind)),)+)+
            };
            let is_true = match value.clone() {
                $($($enum::$kind $(($($field),+))?)|+ => $is_true,)+
            };
            (kind, is_true)
        }
    };
}
use claims_of;

/// The released enum keeps these. `AddedLine::Votes` also names the term, and a request's write ends only with a reply.
const RETIRED: [&str; 2] = ["Line::GrantVotes", "Line::GetsNoReply"];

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

    let kinds = [
        headlines::LINES,
        headlines::DAMAGES,
        headlines::ASSUMPTIONS,
        added_lines::ADDED_LINES,
        story::CLAIMS,
        answers::QUESTIONS,
        answers::REASONS,
        answers::CAUSES,
    ];
    for kind in kinds.concat() {
        if !RETIRED.contains(&kind) && !verdicts.checked.contains_key(kind) {
            verdicts
                .false_ones
                .insert(kind.to_owned(), format!("no run says {kind}"));
        }
    }
    verdicts.assert_true(&[]);
}

/// Reads all that the page can show of one run.
struct Reader<'v> {
    history: History,
    reporter: DeedReporter,
    story: StoryReader,
    verdicts: &'v mut Verdicts,
}

impl<'v> Reader<'v> {
    fn new(run: &Run, verdicts: &'v mut Verdicts) -> Self {
        let mut reader = Self {
            history: History::new(run.world()),
            reporter: DeedReporter::default(),
            story: StoryReader::default(),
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
                judge_answer(&question, &truth, self.verdicts);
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

        if world.events().is_multiple_of(50) {
            let servers = world.servers().iter();
            let entries = servers.clone().map(|server| Subject::Entry {
                node: server.id(),
                index: server.log().last_index(),
            });
            let clicked = servers
                .map(|server| Subject::Node(server.id()))
                .chain(entries)
                .chain(world.requests().map(Subject::Operation));
            for reasoning in clicked.filter_map(|subject| run.reasoning(subject)) {
                judge_reasoning(&reasoning, &truth, self.verdicts);
            }
        }
    }
}

fn judge_sentence(sentence: &Sentence, truth: &Truth<'_>, verdicts: &mut Verdicts) {
    let mut add = |(kind, false_claim): claims::Finding| {
        let said = false_claim.map(|claim| format!("{sentence}\n    This claim is false: {claim}"));
        let verdict = Some((kind, said.is_none()));
        verdicts.add(truth.run, &said.unwrap_or_default(), verdict);
    };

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

fn judge_answer(question: &WhyQuestion, truth: &Truth<'_>, verdicts: &mut Verdicts) {
    let run = truth.run;
    let reasoning = run.answer(question.clone());
    let said = format!("{question} {reasoning:?}");

    verdicts.add(run, &said, Some(answers::question(question, truth)));
    verdicts.add(
        run,
        &said,
        Some((
            "a question gets a reason, or an admission",
            !reasoning.reasons.is_empty() || reasoning.is_incomplete,
        )),
    );
    judge_reasoning(&reasoning, truth, verdicts);
}

fn judge_reasoning(reasoning: &Reasoning, truth: &Truth<'_>, verdicts: &mut Verdicts) {
    for reason in &reasoning.reasons {
        verdicts.add(
            truth.run,
            &reason.to_string(),
            Some(answers::reason(reason, truth)),
        );
    }
    for cause in &reasoning.causes {
        verdicts.add(
            truth.run,
            &format!("{cause:?}"),
            Some(answers::cause(cause, truth)),
        );
    }
}
