//! Reads all that the session shows at one event, and hands each sentence to its claims.

use flotilla_app::session::Session;
use flotilla_explain::Explained;
use flotilla_explain::answer::{Reasoning, WhyQuestion};
use flotilla_explain::facts::WriteFate;
use flotilla_explain::narration::{
    ActionResult, DeedReporter, Narration, RestingHeadline, Sentence, Situation, WriteResult,
};
use flotilla_explain::state::Subject;
use flotilla_explain::wording::{ElectionLoopCause, Line, Reason};
use flotilla_raft::Term;
use flotilla_text::i18n::Lang;

use super::claims::Verdicts;
use super::click::{self, Referents};
use super::history::{History, Truth};
use super::promises::{self, Promises};
use super::story::StoryReader;
use super::visit::run_of;
use super::{
    causes, election_loop, fates, lines, marks, questions, reasons, results, senders, situations,
    violations,
};

pub struct PageReader<'v> {
    history: History,
    reporter: DeedReporter,
    story: StoryReader,
    promises: Promises,
    verdicts: &'v mut Verdicts,
}

impl<'v> PageReader<'v> {
    pub fn new(session: &Session, verdicts: &'v mut Verdicts) -> Self {
        let mut reader = Self {
            history: History::new(run_of(session).world()),
            reporter: DeedReporter::default(),
            story: StoryReader::default(),
            promises: Promises::default(),
            verdicts,
        };
        reader.check(session);
        reader
    }

    pub fn check(&mut self, session: &Session) {
        let run = &run_of(session);
        let world = run.world();
        let mut truth = self.history.observe(run);

        // A challenge goes step by step at every event, and the lab only at a stop of *Step*.
        let mut headlines = vec![session.view().narration, run.narration().step_by_step()];
        headlines.dedup();
        headlines.retain(|headline| headline.sentence.rest().is_none());
        for headline in &headlines {
            judge_headline(headline, session, &mut truth, self.verdicts);
            if headline.event == world.events() {
                self.promises.collect_headline(&headline.sentence, &truth);
            }
        }
        if !world.is_trace() {
            self.story.check(&session.story(), &truth, self.verdicts);
            for sentence in self.reporter.report(world) {
                judge_sentence(&sentence, &truth, self.verdicts);
            }
        }

        let subjects = click::subjects(world);
        if subjects.contains(&Subject::Leader) && truth.has_guarantees() {
            marks::check(run, &truth, self.verdicts);
            if let Some(situation) = Situation::of_world(world) {
                let finding = situations::situation(&situation, &truth);
                self.verdicts.add(run, finding, || situation.to_string());
                promises::demand_check(finding.0, &situation.to_string(), run, self.verdicts);
                judge_rest(&run.resting_headline(situation), &truth, self.verdicts);
            }
        }
        for subject in subjects {
            truth.referents = Referents::of(subject);
            let answer = session.answer_click(subject);
            judge_reasoning(&answer, &mut truth, self.verdicts);

            let said = answer.say(Lang::English);
            let has_disproof = answer
                .reasons
                .iter()
                .any(|reason| matches!(reason, Reason::Disproved(_)));
            if let Subject::Operation(number) = subject
                && !has_disproof
            {
                senders::check(&said, number, &truth, self.verdicts);
            }

            let claim = "no microseconds, and no number of an operation";
            self.verdicts
                .demand(run, claim, !has_idle_number(&said), || said.clone());
            self.promises.collect(&answer, &truth);
        }
        self.promises.check(run, self.verdicts);
    }
}

pub fn judge_sentence(sentence: &Sentence, truth: &Truth<'_>, verdicts: &mut Verdicts) {
    if let Some(request) = sentence.request() {
        senders::check(&sentence.to_string(), request, truth, verdicts);
    }
    let mut add = |finding| verdicts.add(truth.run, finding, || sentence.to_string());

    if let Sentence::Line(Line::Unsettled(cause)) = sentence {
        add(election_loop::cause(&cause.0, truth));
        if let ElectionLoopCause::Conditions(conditions) = &cause.0 {
            for condition in &conditions.0 {
                add(election_loop::condition(condition, truth));
            }
        }
    }

    if let Sentence::Violation(broken, _) | Sentence::Erasure(broken, _) = sentence {
        for assumption in broken {
            add(violations::assumption(assumption, truth));
        }
    }

    let finding = match sentence {
        Sentence::Line(line) | Sentence::Erasure(_, line) => lines::line(line, truth),
        Sentence::Rest(rest) => situations::situation(&rest.situation, truth),
        Sentence::Violation(broken, damage) => {
            let (kind, false_claim) = violations::damage(damage, truth);
            let lacks_assumption = broken.is_empty().then_some("an assumption is broken");
            (kind, false_claim.or(lacks_assumption))
        }
    };
    add(finding);
    promises::demand_check(finding.0, &sentence.to_string(), truth.run, verdicts);
}

fn judge_rest(rest: &RestingHeadline, truth: &Truth<'_>, verdicts: &mut Verdicts) {
    let run = truth.run;
    let said = || rest.say(Lang::English);
    verdicts.add(run, situations::situation(&rest.situation, truth), said);

    if let Some(fault) = &rest.second_fault {
        verdicts.add(run, situations::situation(fault, truth), said);
    }

    match &rest.result {
        // Its sentence and its answer were judged at their own event.
        Some(
            ActionResult::Wrong { .. }
            | ActionResult::Violated { .. }
            | ActionResult::LostChange(_),
        ) => return,
        Some(ActionResult::Waiting(waiting)) => {
            let all_wait = results::all_wait(waiting, truth);
            verdicts.demand(run, results::WAITS, all_wait, said);
            senders::check(
                &waiting.say(Lang::English),
                waiting.request,
                truth,
                verdicts,
            );
        }
        Some(ActionResult::Writes(writes)) => judge_writes(writes, truth, verdicts),
        Some(ActionResult::Read(read)) => {
            verdicts.add(run, results::read_result(read, truth), said);
            senders::check(&read.to_string(), read.request(), truth, verdicts);
        }
        Some(ActionResult::Servers(servers)) => {
            verdicts.add(run, results::server_result(servers, truth), said);
        }
        None => {}
    }

    if let Some(question) = rest.question(truth.world) {
        let answer = run.answer(question.clone());
        judge_answer(&question, &answer, &mut truth.clone(), verdicts);
    }
}

fn judge_writes(writes: &[WriteResult], truth: &Truth<'_>, verdicts: &mut Verdicts) {
    let run = truth.run;
    let is_stuck = writes.iter().any(|result| result.fate == WriteFate::Stuck);

    for result in writes {
        let said = || result.say(Lang::English);
        for write in &result.writes {
            verdicts.add(run, fates::fate(result.fate, write, truth), said);
        }

        let is_news = is_stuck || results::is_news(result, truth);
        verdicts.demand(run, results::IS_NEWS, is_news, said);
        if let Some(retry) = &result.retry {
            let has_effect = results::has_effect(retry, truth);
            verdicts.demand(run, results::TELLS_RETRY, has_effect, said);
        }
    }
}

fn judge_headline(
    headline: &Narration,
    session: &Session,
    truth: &mut Truth<'_>,
    verdicts: &mut Verdicts,
) {
    if headline.event == truth.world.events() {
        truth.colour = headline.term;
        judge_sentence(&headline.sentence, truth, verdicts);
        if let Some(operation) = headline.question.as_ref().and_then(senders::operation_of) {
            senders::check(&headline.sentence.to_string(), operation, truth, verdicts);
        }
        if let Some((asked, reasoning)) = session.answer(headline) {
            judge_answer(&asked.question, &reasoning, truth, verdicts);
        }
    }

    truth.colour = Term::ZERO;
    if let Some(addition) = &headline.addition {
        judge_sentence(addition, truth, verdicts);
    }
}

pub fn judge_answer(
    question: &WhyQuestion,
    reasoning: &Reasoning,
    truth: &mut Truth<'_>,
    verdicts: &mut Verdicts,
) {
    let run = truth.run;
    let said = || format!("{question} {reasoning:?}");

    verdicts.add(run, questions::question(question, truth), said);
    if let WhyQuestion::Fate(asked) = question
        && asked.fate == WriteFate::Saved
        && let Some(rule) = reasoning.principle
    {
        let is_right = fates::cites_right_rule(truth, asked.write.request, rule);
        verdicts.demand(run, "the rule fits the term of the entry", is_right, said);
    }
    if let Some(operation) = senders::operation_of(question) {
        truth.referents = Referents::of(Subject::Operation(operation));
        let words = format!("{question} {}", reasoning.say(Lang::English));
        senders::check(&words, operation, truth, verdicts);
    }
    let is_answered = !reasoning.reasons.is_empty()
        || reasoning.is_incomplete
        || matches!(question, WhyQuestion::Retry(_) | WhyQuestion::Restart(_))
            && reasoning.written_answer().is_some();
    verdicts.demand(
        run,
        "a question gets a reason, or an admission",
        is_answered,
        said,
    );
    judge_reasoning(reasoning, truth, verdicts);
}

fn judge_reasoning(reasoning: &Reasoning, truth: &mut Truth<'_>, verdicts: &mut Verdicts) {
    let run = truth.run;
    let said = || reasoning.say(Lang::English);
    truth.referents.explains_duration = false;
    for reason in &reasoning.reasons {
        truth.referents.read(reason);
        let finding = reasons::reason(reason, truth);
        verdicts.add(run, finding, said);
        promises::demand_check(finding.0, &reason.to_string(), run, verdicts);

        let may_be_said = !reasons::rests_on_guarantees(reason) || truth.has_rafts_rules();
        verdicts.demand(run, "a forecast rests on Raft's rules", may_be_said, said);
    }
    if let Some(outlook) = &reasoning.outlook {
        let finding = reasons::outlook(outlook, truth);
        verdicts.add(run, finding, || outlook.to_string());
        promises::demand_check(finding.0, &outlook.to_string(), run, verdicts);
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
