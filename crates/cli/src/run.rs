//! `flotilla run`: runs scenario files, and tells whether their expectations hold.

use std::io::{self, BufWriter, Write};
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use flotilla_course as course;
use flotilla_decision::check_figure;
use flotilla_exam::StartFlaw;
use flotilla_explain::export::{Exporter, Format};
use flotilla_explain::wording::on_one_line;
use flotilla_explain::{Explained, Run};
use flotilla_search::experiment::ClientFailures;
use flotilla_simulator::check::{Linearizability, NotLinearizable};
use flotilla_simulator::scenario::lesson::Lesson;
use flotilla_simulator::scenario::{
    self, BareRun, Failure, FailureReport, FigureScript, MAX_FILE_BYTES, Report, RunState, Scenario,
};
use flotilla_text::i18n::{Lang, list_with_and};
use flotilla_trace::{MAX_TRACE_BYTES, MAX_TRACE_LINES, Recorder};
use indicatif::ProgressBar;
use rayon::prelude::*;
use serde_json::json;

use super::event_files::{self, Record, RecordFormat};
use super::terminal::{
    FAILED, OK, STOPPED, is_unread, print_to_stderr, progress, stop_status, stopped_by_hand,
    unreadable,
};
use super::values::{seed, seeds};
use super::xml::{self, TestCase};
use super::{files, story, why};

/// Number of runs that are done side by side before their results are printed.
const AT_A_TIME: u64 = 256;

#[derive(clap::Args)]
pub struct RunArguments {
    /// The scenario, lesson, figure or lecture files to run.
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// Uses this seed instead of the seed in the file.
    #[arg(long, value_parser = seed, conflicts_with = "seeds")]
    seed: Option<u64>,
    /// Runs each file once for each seed from A to B, such as `1..50`.
    #[arg(long, value_parser = seeds, value_name = "A..B")]
    seeds: Option<RangeInclusive<u64>>,
    /// Prints only the runs that fail, and counts failed operations and histories that are not linearizable.
    #[arg(long)]
    quiet: bool,
    /// Stops at the first run that fails.
    #[arg(long)]
    fail_fast: bool,
    /// Writes a JUnit report to this file, for continuous integration.
    #[arg(long, value_name = "OUT")]
    junit: Option<PathBuf>,
    /// Prints one JSON object for each run.
    #[arg(long)]
    json: bool,
    /// Tells how a violation came about, and explains what is unfinished at the end of each run.
    ///
    /// It says why there is no leader, why an entry is uncommitted, why a membership change or an operation is still
    /// waiting, and why an outcome is unknown. It ends with the last headline that has a reason, and its causes.
    /// For a lesson, it prints the right answer to each question. Answers can depend on the seed, so it uses the first
    /// seed that it checks.
    #[arg(long, conflicts_with = "json")]
    why: bool,
    /// Tells each run: its steps and its headlines, in order.
    ///
    /// This is the text that "Copy as text" gives in the page.
    #[arg(long, conflicts_with = "json")]
    story: bool,
    /// Writes the events to this file as text, one on each line.
    ///
    /// If there are several runs, each begins with a line that gives its title and seed.
    #[arg(long, value_name = "OUT")]
    log: Option<PathBuf>,
    /// Writes the events to this file as JSON lines.
    ///
    /// If there are several runs, each begins with an object that gives its title and seed.
    #[arg(long, value_name = "OUT")]
    events: Option<PathBuf>,
    /// Writes the events to this file with vector clocks, for ShiViz.
    #[arg(long, value_name = "OUT")]
    shiviz: Option<PathBuf>,
    /// Writes metrics over time to this file as CSV.
    ///
    /// The columns cover messages, committed entries, operations, terms, leaders, log lengths and latencies. There is a
    /// row for every 20 ms in which something changed. If there are several runs, each begins with a line that gives
    /// its title and seed.
    #[arg(long, value_name = "OUT")]
    metrics: Option<PathBuf>,
    /// Writes the servers' states and messages to this file, for `flotilla trace`. Needs a single run.
    #[arg(long, value_name = "OUT")]
    trace: Option<PathBuf>,
}

impl RunArguments {
    /// The files to write, with their options and formats.
    fn outputs(&self) -> Vec<(&'static str, &PathBuf, RecordFormat)> {
        let export = |format| RecordFormat::Export(Box::new(Exporter::new(format)));
        let trace = RecordFormat::Trace(Recorder::default());
        [
            ("--log", &self.log, RecordFormat::Words),
            ("--events", &self.events, export(Format::JsonLines)),
            ("--shiviz", &self.shiviz, export(Format::ShiViz)),
            ("--trace", &self.trace, trace),
            ("--metrics", &self.metrics, RecordFormat::Metrics(None)),
        ]
        .into_iter()
        .filter_map(|(option, path, style)| Some((option, path.as_ref()?, style)))
        .collect()
    }

    /// Those files and the JUnit report, with their options.
    fn written_files(&self) -> impl Iterator<Item = (&'static str, &PathBuf)> {
        let outputs = self.outputs().into_iter();
        let outputs = outputs.map(|(option, path, _)| (option, path));
        outputs.chain(self.junit.iter().map(|path| ("--junit", path)))
    }

    /// The seeds to run a scenario with.
    fn seeds(&self, scenario: &Scenario) -> RangeInclusive<u64> {
        let seed = self.seed.unwrap_or(scenario.seed);
        self.seeds.clone().unwrap_or(seed..=seed)
    }

    /// The seeds to check a lesson with.
    fn lesson_seeds(&self, scenario: &Scenario, lesson: &Lesson) -> RangeInclusive<u64> {
        match (&self.seeds, self.seed) {
            (Some(seeds), _) => seeds.clone(),
            (None, Some(seed)) => seed..=seed,
            (None, None) => course::seeds_to_check(scenario, lesson),
        }
    }

    /// Shows how far the runs of these scenarios are, and the checks of their lessons, if nothing else does.
    fn progress<'a>(&self, scenarios: impl Iterator<Item = &'a Scenario>) -> ProgressBar {
        if !self.quiet {
            return ProgressBar::hidden();
        }
        let count = |seeds: RangeInclusive<u64>| (seeds.end() - seeds.start()).saturating_add(1);
        let runs = scenarios.map(|scenario| {
            let lesson = scenario.lesson.as_ref();
            let checks = lesson.map_or(0, |lesson| count(self.lesson_seeds(scenario, lesson)));
            count(self.seeds(scenario)).saturating_add(checks)
        });
        progress(runs.fold(0, u64::saturating_add), "runs")
    }

    fn has_several_runs(&self, scenarios: usize) -> bool {
        let has_several_seeds = self
            .seeds
            .as_ref()
            .is_some_and(|seeds| seeds.start() < seeds.end());
        self.files.len().max(scenarios) > 1 || has_several_seeds
    }
}

enum Runnable {
    Scenario(Arc<Scenario>),
    Figure(Box<FigureScript>),
}

fn runnables_in(text: &str) -> Result<Vec<Runnable>, Vec<scenario::Error>> {
    if scenario::is_figure(text) {
        return Ok(vec![Runnable::Figure(Box::new(FigureScript::parse(text)?))]);
    }
    Ok(scenarios_in(text)?
        .into_iter()
        .map(|scenario| Runnable::Scenario(Arc::new(scenario)))
        .collect())
}

/// The scenario in a file, or every branch of every run of a lecture.
fn scenarios_in(text: &str) -> Result<Vec<Scenario>, Vec<scenario::Error>> {
    if !scenario::is_lecture(text) {
        return Ok(vec![scenario::parse(text)?]);
    }
    let runs = scenario::LectureScript::parse(text)?.runs.into_iter();
    let mut scenarios = Vec::new();
    for (place, mut branch) in runs.flat_map(|run| run.branches.into_iter().enumerate()) {
        if place > 0 {
            branch.title = format!("{}, branch {place}", branch.title);
        }
        scenarios.push(branch);
    }
    Ok(scenarios)
}

/// Reads all files before anything runs, and checks the other arguments.
fn read(arguments: &RunArguments) -> Result<Vec<(String, Runnable)>, Vec<String>> {
    let (read, mut errors) = files::read(&arguments.files, MAX_FILE_BYTES, runnables_in);
    let mut scenarios = Vec::new();
    let varies_run = arguments.seed.is_some()
        || arguments.seeds.is_some()
        || arguments.why
        || !arguments.outputs().is_empty();
    for (file, all) in read {
        if varies_run && matches!(all[..], [Runnable::Figure(_)]) {
            errors.push(format!("{file}: a figure is only checked, and with its own seed; leave out --why and the options for seeds and for files of events"));
        }
        scenarios.extend(all.into_iter().map(|one| (file.clone(), one)));
    }
    if arguments.trace.is_some() && arguments.has_several_runs(scenarios.len()) {
        errors.push(
            "--trace records only one run; give one scenario file and at most one seed".into(),
        );
    }
    errors.extend(files::must_be_free(arguments.written_files(), &arguments.files).err());
    if errors.is_empty() {
        Ok(scenarios)
    } else {
        Err(errors)
    }
}

/// A hint if the run ends before its load or its random faults do.
pub fn cut_short(run: &RunState) -> Option<String> {
    let verbs = run
        .cut_short()
        .map(|(verb, _)| format!("`{}`", verb.name()));
    let verbs = list_with_and(verbs, Lang::English);
    let end = run.scenario().until;
    (!verbs.is_empty()).then(|| {
        format!("the run ends at {end}, which cuts {verbs} short (increase the scenario's `until`)")
    })
}

/// A line for each kind of failure that the clients had. `with` names the settings of the runs, or is empty.
pub fn client_failure_lines(clients: ClientFailures, with: &str) -> Vec<String> {
    let ClientFailures {
        histories,
        not_linearizable,
        first_not_linearizable,
        undecided,
        operations,
        failed_operations,
    } = clients;

    let mut lines = Vec::new();
    if let Some(seed) = first_not_linearizable {
        lines.push(format!(
            "histories that are not linearizable{with}: {not_linearizable} of {histories} (first: seed {seed})"
        ));
    }
    if undecided > 0 {
        lines.push(format!(
            "histories with too many concurrent operations to judge{with}: {undecided} of {histories}"
        ));
    }
    if failed_operations > 0 {
        lines.push(format!(
            "operations that failed{with}: {failed_operations} of {operations}"
        ));
    }
    lines
}

/// The result of a run, or of checking a lesson.
struct RunReport {
    /// `seed 7`, or `lesson ID`.
    name: String,
    is_ok: bool,
    /// A line for each failed expectation and each violation.
    wrong: String,
    /// The lines to print, in the form that was asked for.
    text: String,
    clients: ClientFailures,
}

impl RunReport {
    fn of(run: &RunState, path: &str, asked: &RunArguments) -> Self {
        let file = &on_one_line(&path);
        let title = on_one_line(&run.scenario().title);
        let seed = run.world().seed();
        let is_ok = run.is_ok();

        let mut wrong = failure_lines(file, run.failures());
        if run.has_impossible_step() && run.world().lab_clients().next().is_some() {
            wrong += &format!("{file}: {CORRECTED_CLIENTS}\n");
        }
        for violation in run.unexpected_violations() {
            let property = violation.property;
            let at = violation.at;
            let detail = &violation.detail;
            wrong += &format!("{file}: at {at}: {property} is violated: {detail}\n");
        }
        if run.unexpected_violations().next().is_some()
            && let Some(flaw) = StartFlaw::as_cause(&run.scenario().config)
        {
            wrong += &format!("{file}: {}\n", flaw.say_cause(Lang::English));
        }

        let text = if asked.json {
            Report::of(run, Some(path.into())).to_json() + "\n"
        } else {
            format!(
                "{wrong}{title}: {} (seed {seed}{})\n",
                verdict(is_ok),
                caveats(run)
            )
        };

        Self {
            name: format!("seed {seed}"),
            is_ok,
            wrong,
            text,
            clients: ClientFailures::of(run),
        }
    }

    /// Runs the scenario to its end. Explanations take a third of the time, so only a run that prints them has them.
    fn of_seed(
        scenario: &Arc<Scenario>,
        seed: u64,
        path: &str,
        asked: &RunArguments,
        records: &mut [Record],
    ) -> io::Result<Self> {
        if !asked.story && !asked.why {
            let run = event_files::to_end(BareRun::new(scenario.clone(), seed), records)?;
            return Ok(Self::of(&run, path, asked));
        }

        let mut run = Run::new(scenario.clone(), seed);
        if asked.story {
            run.keep_whole_story();
        }
        let run = &event_files::to_end(run, records)?;

        let mut report = Self::of(run, path, asked);
        if asked.story {
            report.text += &run.story_text(Lang::English);
        }
        if asked.why {
            report.text += &story::violation(run);
            report.text += &why::open_matters(run);
            report.text += &why::last_headline(run);
        }
        Ok(report)
    }

    fn of_figure(figure: &FigureScript, file: &str, arguments: &RunArguments) -> Self {
        let failures = check_figure(figure);
        let is_ok = failures.is_empty();
        let captions = figure.lesson.cards.len();
        let name = format!("figure {}", figure.id());
        let wrong = failure_lines(file, &failures);

        let mut text = if arguments.json {
            let failures = Vec::from_iter(failures.iter().map(FailureReport::from));
            let told = json!({ "file": file, "figure": figure.id(), "ok": is_ok, "captions": captions, "failures": failures });
            format!("{told}\n")
        } else {
            format!("{wrong}{name}: {} ({captions} captions)\n", verdict(is_ok))
        };
        for &side in figure.runs.sides() {
            if arguments.story
                && let Some(last) = figure.captions(side).last()
            {
                let run = figure.runs.run_at(side, last.at, last.at);
                text += &format!(
                    "{} the rule:\n{}",
                    side.name(),
                    run.story_text(Lang::English)
                );
            }
        }
        Self {
            name,
            is_ok,
            wrong,
            text,
            clients: ClientFailures::default(),
        }
    }

    fn of_lesson(
        lesson: &Lesson,
        seeds: &RangeInclusive<u64>,
        failures: &[Failure],
        file: &str,
        json: bool,
    ) -> Self {
        let is_ok = failures.is_empty();
        let cards = lesson.cards.len();
        let first = seeds.start();
        let last = seeds.end();
        let name = format!("lesson {}", lesson.id);
        let wrong = failure_lines(file, failures);

        let told = json!({
            "file": file,
            "lesson": lesson.id,
            "ok": is_ok,
            "cards": cards,
            "seeds": [first, last],
            "failures": Vec::from_iter(failures.iter().map(FailureReport::from)),
        });
        let verdict = verdict(is_ok);
        let text = if json {
            format!("{told}\n")
        } else {
            format!("{wrong}{name}: {verdict} ({cards} cards, seeds {first} to {last})\n")
        };

        Self {
            name,
            is_ok,
            wrong,
            text,
            clients: ClientFailures::default(),
        }
    }
}

const fn verdict(is_ok: bool) -> &'static str {
    if is_ok { "ok" } else { "failed" }
}

const CORRECTED_CLIENTS: &str = "Earlier versions of Flotilla ran a client beside a server differently. If one of them saved this file, see “Old files” in the manual's changelog.";

fn failure_lines(file: &str, failures: &[Failure]) -> String {
    let mut text = String::new();
    for Failure { line, at, message } in failures {
        text += &on_one_line(&format_args!("{file}:{line}: at {at}: {message}"));
        text.push('\n');
    }
    text
}

/// The limits of a run's verdict, each after a semicolon.
fn caveats(run: &RunState) -> String {
    let mut text = cut_short(run).map_or_else(String::new, |why| format!("; {why}"));
    if StartFlaw::of(&run.scenario().config).is_some() {
        text += "; the starting state cannot occur in Raft";
    }
    if let Some(why) = run.monitor().liveness_exemption() {
        text += &format!("; liveness not judged: {why}");
    }
    match run.monitor().linearizability() {
        Linearizability::Holds => {}
        Linearizability::Broken(NotLinearizable { key, at, .. }) => {
            let key = key.escape_debug();
            text += &format!(
                "; the history is not linearizable: no order of the operations on key `{key}` explains the reply at {at}"
            );
        }
        Linearizability::Undecided { key, at } => {
            let key = key.escape_debug();
            text += &format!(
                "; linearizability not judged: from {at} on, too many operations on key `{key}` were concurrent"
            );
        }
    }
    text
}

/// The results of all runs so far. A lesson counts as a run.
struct Summary<'a> {
    arguments: &'a RunArguments,
    /// Becomes `true` when somebody presses Ctrl+C.
    stopped: Arc<AtomicBool>,
    out: Box<dyn Write>,
    progress: ProgressBar,
    runs: u64,
    failed: u64,
    /// The first run that failed.
    first: Option<String>,
    /// Covers the runs of the current file.
    clients: ClientFailures,
    /// The test cases of the JUnit report.
    cases: Vec<TestCase>,
}

impl Summary<'_> {
    /// Prints and counts a run. Returns `true` if no other run is to be printed.
    fn take(&mut self, file: &str, told: &RunReport) -> io::Result<bool> {
        self.runs += 1;
        self.clients = self.clients.joined(told.clients);
        let RunReport { name, is_ok, .. } = told;
        if !is_ok {
            self.failed += 1;
            self.first
                .get_or_insert_with(|| format!("{}, {name}", on_one_line(&file)));
        }

        if self.arguments.junit.is_some() {
            self.cases.push(TestCase {
                file: file.to_owned(),
                name: name.clone(),
                failure: (!is_ok).then(|| told.wrong.clone()),
            });
        }

        if !self.arguments.quiet || !is_ok {
            let written = self
                .progress
                .suspend(|| self.out.write_all(told.text.as_bytes()));
            if self.failed > 0 && is_unread(&written) {
                return Ok(true);
            }
            written?;
        }
        Ok(self.arguments.fail_fast && !is_ok)
    }

    /// Says what went wrong for the clients of a file, if a reader could otherwise miss it.
    fn end_file(&mut self, file: &str) {
        let clients = std::mem::take(&mut self.clients);
        if !self.arguments.quiet && (self.arguments.json || clients.histories == 1) {
            return;
        }
        for line in client_failure_lines(clients, "") {
            self.progress
                .suspend(|| print_to_stderr(format_args!("{file}: {line}")));
        }
    }

    /// Writes the JUnit report, if it is asked for.
    fn report(&self) -> io::Result<()> {
        let Some(path) = &self.arguments.junit else {
            return Ok(());
        };
        xml::write_junit(BufWriter::new(files::create(path)?), &self.cases)
    }

    /// Prints a summary if there were several runs and a person reads it. Returns the exit status.
    fn end(&self) -> u8 {
        let Self { runs, failed, .. } = *self;
        let is_stopped = self.stopped.load(Ordering::SeqCst);
        if is_stopped {
            print_to_stderr(STOPPED);
        }

        match &self.first {
            _ if runs == 1 || self.arguments.json => {}
            Some(first) => print_to_stderr(format_args!(
                "{failed} of {runs} runs failed; first failure: {first}"
            )),
            None => print_to_stderr(format_args!("{runs} runs: ok")),
        }

        match failed {
            0 if is_stopped => stop_status(),
            0 => OK,
            _ => FAILED,
        }
    }
}

/// Runs the files, and returns the exit status.
///
/// # Errors
/// When something cannot be written.
pub fn run_all(arguments: &RunArguments) -> io::Result<u8> {
    let scenarios = match read(arguments) {
        Ok(scenarios) => scenarios,
        Err(errors) => return unreadable(errors),
    };
    // Creating a record empties its file, so no later one may fail.
    for (_, path) in arguments.written_files() {
        files::must_be_writable(path)?;
    }

    let of_several = arguments.has_several_runs(scenarios.len());
    let mut records = Vec::new();
    for (_, path, format) in arguments.outputs() {
        records.push(Record::create(path, format, of_several)?);
    }
    let mut summary = Summary {
        arguments,
        stopped: stopped_by_hand()?,
        out: files::beside(arguments.written_files().map(|(_, path)| path)),
        progress: arguments.progress(scenarios.iter().filter_map(|(_, runnable)| match runnable {
            Runnable::Scenario(scenario) => Some(&**scenario),
            Runnable::Figure(_) => None,
        })),
        runs: 0,
        failed: 0,
        first: None,
        clients: ClientFailures::default(),
        cases: Vec::new(),
    };

    let last = scenarios
        .iter()
        .map(|(file, runnable)| match runnable {
            Runnable::Scenario(scenario) => {
                let is_last = take_all(file, scenario, &mut records, &mut summary);
                summary.end_file(file);
                is_last
            }
            Runnable::Figure(figure) => {
                summary.take(file, &RunReport::of_figure(figure, file, arguments))
            }
        })
        .find(|taken| !matches!(taken, Ok(false)));
    summary.progress.finish_and_clear();

    // A closed pipe, as of `| head`, makes the next lines fail: the report is written before them.
    summary.report()?;
    for record in &mut records {
        record.finish()?;
        if record.is_too_long() {
            let most = MAX_TRACE_BYTES >> 20;
            print_to_stderr(format_args!(
                "the trace is too long for `flotilla trace`, which reads at most {most} MiB and {MAX_TRACE_LINES} \
                 lines; reduce `until` to shorten the run"
            ));
        }
    }
    last.transpose()?;
    Ok(summary.end())
}

/// Runs a file with all its seeds, and checks its lesson. Returns `true` if no other file is to be run.
fn take_all(
    file: &str,
    scenario: &Arc<Scenario>,
    records: &mut [Record],
    summary: &mut Summary<'_>,
) -> io::Result<bool> {
    let arguments = summary.arguments;
    if !arguments.quiet {
        print_notes(file, scenario);
    }

    let seeds = arguments.seeds(scenario);
    let bar = summary.progress.clone();
    let run = |seed, records: &mut [Record]| {
        let report = RunReport::of_seed(scenario, seed, file, arguments, records);
        bar.inc(1);
        report
    };
    let stopped = summary.stopped.clone();
    let goes_on = || !stopped.load(Ordering::Relaxed);

    // Records need the events in order, so with them one run is done at a time.
    let at_a_time = if records.is_empty() { AT_A_TIME } else { 1 };
    let mut first = Some(*seeds.start());
    while let Some(begin) = first
        && goes_on()
    {
        let last = begin.saturating_add(at_a_time - 1).min(*seeds.end());
        first = last.checked_add(1).filter(|next| next <= seeds.end());
        let reports: Vec<io::Result<RunReport>> = if records.is_empty() {
            (begin..=last)
                .into_par_iter()
                .take_any_while(|_| goes_on())
                .map(|seed| run(seed, &mut []))
                .collect()
        } else {
            vec![run(begin, records)]
        };

        for report in reports {
            if summary.take(file, &report?)? {
                return Ok(true);
            }
        }
    }
    if !goes_on() {
        return Ok(true);
    }

    match &scenario.lesson {
        Some(lesson) => take_lesson(file, scenario, lesson, summary),
        None => Ok(false),
    }
}

fn print_notes(file: &str, scenario: &Scenario) {
    let flaw = StartFlaw::of(&scenario.config).map(|flaw| flaw.say(Lang::English));
    let raised = scenario.config.raised_terms.say(Lang::English);
    for note in [raised, flaw].into_iter().flatten() {
        print_to_stderr(format_args!("{file}: {note}"));
    }
}

/// Returns `true` if no further file is to be run.
fn take_lesson(
    file: &str,
    scenario: &Arc<Scenario>,
    lesson: &Lesson,
    summary: &mut Summary<'_>,
) -> io::Result<bool> {
    let arguments = summary.arguments;
    let bar = &summary.progress;
    let stopped = &summary.stopped;
    let seeds = arguments.lesson_seeds(scenario, lesson);

    // Most lessons are right. All cores find that out.
    let wrong = seeds
        .clone()
        .into_par_iter()
        .take_any_while(|_| !stopped.load(Ordering::Relaxed))
        .find_first(|&seed| {
            bar.inc(1);
            !course::check(scenario, seed..=seed).is_empty()
        });
    if stopped.load(Ordering::Relaxed) {
        return Ok(true);
    }

    let failures = wrong.map(|first| course::check(scenario, first..=*seeds.end()));
    let failures = failures.unwrap_or_default();
    let mut told = RunReport::of_lesson(lesson, &seeds, &failures, file, arguments.json);
    if arguments.why {
        for (card, answer) in course::right_answers(scenario, *seeds.start()) {
            told.text += &format!("  {card}: {answer}\n");
        }
    }
    summary.take(file, &told)
}
