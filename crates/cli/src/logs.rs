//! `flotilla logs`: answers the questions of an exam about a few logs.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use flotilla_exam::proof::{self, Repair};
use flotilla_exam::{Answers, Claim, EntryId, Fate, Logs, Possibility};
use flotilla_raft::{NodeId, Term};
use flotilla_simulator::scenario::{self, MAX_FILE_BYTES};
use flotilla_text::i18n::Lang;
use flotilla_typed_logs::{Reading, ReadingError, TypedLogs, say_possibility};
use itertools::join;
use serde_json::{Value, json};

use super::files;
use super::terminal::{OK, print_to_stderr, unreadable};

const LANG: Lang = Lang::English;

#[derive(clap::Args)]
pub struct LogsArguments {
    /// The log of each server, written as the terms of its entries, such as "1 2 4" "1 2" "". You can also paste all
    /// logs from an exam as one argument, name a file that has them, or give `-` to read them from the
    /// standard input.
    #[arg(required = true)]
    logs: Vec<String>,
    /// Marks a server as down. It counts for the size of the cluster, but neither votes nor wins now.
    #[arg(long, value_name = "SERVER")]
    down: Vec<String>,
    /// Lists each AppendEntries with which this leader repairs the log of this follower.
    #[arg(long, num_args = 2, value_names = ["LEADER", "FOLLOWER"], action = clap::ArgAction::Set)]
    repair: Vec<String>,
    /// Lets the repair skip whole terms (§5.3), instead of going back one entry at a time.
    #[arg(long, requires = "repair")]
    shortcut: bool,
    /// Prints one JSON object.
    #[arg(long)]
    json: bool,
    /// Writes scenario files that demonstrate the answers into this folder.
    #[arg(long, value_name = "FOLDER")]
    write: Option<PathBuf>,
}

/// A mistyped name with an ending counts, too, so that the error says that the file is missing.
fn names_file(argument: &str) -> bool {
    let path = Path::new(argument);
    let ending = path.extension().and_then(|ending| ending.to_str());
    let has_ending = matches!(ending, Some("txt" | "md" | "csv" | "log" | "tex"));
    // "1 2" and "1/1" are logs, whichever files there are.
    let is_name = argument.contains(char::is_alphabetic) && path.exists();
    files::is_standard(path) || is_name || (has_ending && !argument.contains(' '))
}

fn read(arguments: &[String]) -> Result<Reading, String> {
    let text = match arguments {
        [only] if names_file(only) => files::text(Path::new(only), MAX_FILE_BYTES)?,
        [only] if only.trim().is_empty() => "empty".to_owned(),
        all => all.join(" / "),
    };
    Reading::of(&text).map_err(|error| complaint(&error, text.trim().contains('\n')))
}

/// Finds a server by its name in the question, or else by its id.
fn server(logs: &Logs, name: &str) -> Result<NodeId, String> {
    let ids = logs.order().iter().copied();
    let named = ids
        .clone()
        .find(|&id| logs.name(id).trim_matches(['(', ')']) == name.trim_matches(['(', ')']));
    named
        .or_else(|| ids.clone().find(|id| id.to_string() == name))
        .ok_or_else(|| {
            let names = join(ids.map(|id| logs.name(id)), ", ");
            format!("flotilla: there is no server {name:?}; choose one of {names}")
        })
}

/// Reads the logs, applies `--down`, and does the repair if there is one.
fn question(arguments: &LogsArguments) -> Result<(Reading, Option<Repair>), String> {
    let mut reading = read(&arguments.logs)?;
    let mut down = reading.logs.down();
    for name in &arguments.down {
        down.insert(server(&reading.logs, name)?);
    }
    reading.logs = TypedLogs(reading.logs.0.with_down(down));
    let [leader, follower] = &arguments.repair[..] else {
        return Ok((reading, None));
    };
    let logs = &reading.logs;
    let repair = Repair::of(
        logs,
        server(logs, leader)?,
        server(logs, follower)?,
        arguments.shortcut,
        LANG,
    );
    let repair = repair.map_err(|why| format!("flotilla: {}", logs.with_names(&why)))?;
    Ok((reading, Some(repair)))
}

/// A question is followed by the argument for each reading.
fn complaint(error: &ReadingError, has_lines: bool) -> String {
    let place = match error.line {
        Some(line) if has_lines => format!("line {line}: "),
        _ => String::new(),
    };
    let mut text = format!("flotilla: {place}{}", error.say(LANG));
    for choice in error.offers(LANG) {
        let logs = join(choice.text.lines().filter(|line| !line.is_empty()), " / ");
        text += &format!("\n  {}: \"{logs}\"", choice.label);
        if let Some(drops) = choice.drops {
            text += &format!("\n    {drops}");
        }
    }
    text
}

fn as_json(reading: &Reading, answers: &Answers, repair: Option<&Repair>) -> Value {
    let Reading {
        logs,
        notes,
        premise,
        ..
    } = reading;
    let servers = logs.order().iter().map(|&id| {
        let last = logs.given(id).last();
        json!({
            "id": id,
            "name": logs.name(id),
            "down": logs.down().contains(id),
            "log": (!logs.partial().contains(id)).then(|| logs.given(id)),
            "last": last.map(|term| json!({"index": logs.log(id).len(), "term": term})),
        })
    });
    let entries = answers.entries.iter().map(|verdict| {
        json!({
            "index": verdict.entry.index,
            "term": verdict.entry.term,
            "fate": verdict.fate.name(),
            "reason": verdict.say(LANG),
        })
    });

    let mut json = json!({
        "servers": Vec::from_iter(servers),
        "first_index": logs.first_index(),
        "notes": Vec::from_iter(notes.iter().map(|note| note.say(LANG))),
        "warning": premise.as_ref().map(|premise| premise.say(LANG)),
        "possible": answers.possibility.verdict(),
        "reason": say_possibility(&answers.possibility, premise.as_ref(), LANG),
        "electable": answers.electable(),
        "entries": Vec::from_iter(entries),
    });

    if let Some(repair) = repair {
        let steps = repair.steps.iter().map(|step| {
            json!({
                "prev_log_index": step.prev_log_index,
                "prev_log_term": step.typed_prev_log_term(logs),
                "entries": step.entries,
                "success": step.success,
                "next_index": step.next_index,
                "log": shown(logs, &step.log),
            })
        });
        json["repair"] = steps.collect();
    }
    json
}

/// A log without the beginning that the question leaves out.
fn shown<'a>(logs: &Logs, log: &'a [Term]) -> &'a [Term] {
    log.get(logs.first_index().previous().0 as usize..)
        .unwrap_or_default()
}

/// The logs as they were read, and what became of the rest of the text.
fn reading_as_text(reading: &Reading) -> String {
    let logs = &reading.logs;
    let notes = reading.other_notes().map(|note| note.say(LANG));
    let notes = join(notes.chain(logs.say_ids(LANG)), "\n");

    let mut text = format!("{logs}\n\n{notes}").trim_end().to_owned();
    if let Some(premise) = &reading.premise {
        text += &format!("\n\nWarning: {}", premise.say(LANG));
    }
    text
}

fn repair_as_text(logs: &Logs, repair: &Repair) -> String {
    let heading = [
        "prevLogIndex",
        "prevLogTerm",
        "entries",
        "reply",
        "nextIndex",
        "the follower's log",
    ];
    let mut rows = vec![heading.map(str::to_owned)];
    rows.extend(repair.steps.iter().map(|step| {
        [
            step.prev_log_index.to_string(),
            step.typed_prev_log_term(logs)
                .map_or("?".to_owned(), |term| term.to_string()),
            format!("[{}]", join(&step.entries, " ")),
            step.success.to_string(),
            step.next_index.to_string(),
            format!("[{}]", join(shown(logs, &step.log), " ")),
        ]
    }));

    let width = |column: usize| rows.iter().map(|row| row[column].len()).fold(0, usize::max);
    let lines = rows.iter().map(|row| {
        let cells = row
            .iter()
            .enumerate()
            .map(|(column, cell)| format!("  {cell:0$}", width(column)));
        join(cells, "").trim_end().to_owned()
    });
    format!("{}\n{}", repair.summary, join(lines, "\n"))
}

fn answers_as_text(reading: &Reading, answers: &Answers) -> String {
    let logs = &reading.logs;
    let mut lines = vec![logs.say_cluster(LANG)];
    lines.push(format!(
        "\n{}",
        say_possibility(&answers.possibility, reading.premise.as_ref(), LANG)
    ));
    if let Possibility::Possible(history) = &answers.possibility {
        lines.extend(history.iter().map(|term| format!("  {}", term.say(LANG))));
    }

    lines.push(format!("\n{}", answers.say_electable(LANG)));
    lines.push(format!("  {}", logs.say_ranking(LANG)));
    for id in logs.order() {
        let election = &answers.elections[id.index()];
        lines.push(format!("  {}", election.say(LANG)));
        if !election.wins {
            let refusals = election.refusals.iter();
            lines.extend(refusals.map(|refusal| format!("    {}", refusal.say(LANG))));
        }
    }

    if !answers.entries.is_empty() {
        let returns = if logs.down().is_empty() {
            ""
        } else {
            "that every server may return, "
        };
        lines.push(format!("\nAssuming {returns}that no old leader or candidate is still active, and that no message is in flight:"));
        let groups = answers.fate_groups();
        lines.extend(groups.iter().map(|group| format!("  {}", group.say(LANG))));
    }
    join(lines, "\n")
}

/// Each "can" of the answers, with the name of its file.
fn claims(answers: &Answers) -> Vec<(String, Claim)> {
    let mut claims = Vec::new();
    if answers.possibility.verdict() == Some(true) {
        claims.push(("logs-occur".to_owned(), Claim::Occurs));
    }
    for id in answers.electable().iter() {
        claims.push((format!("{id}-wins"), Claim::Wins(id)));
    }
    for verdict in &answers.entries {
        let EntryId { index, term } = verdict.entry;
        let name = |outcome| format!("entry-{index}-term-{term}-{outcome}");
        if verdict.fate != Fate::Safe {
            claims.push((name("lost"), Claim::Lost(verdict.entry)));
        }
        if verdict.fate != Fate::Doomed {
            claims.push((name("committed"), Claim::Committed(verdict.entry)));
        }
    }
    claims
}

/// Writes nothing if that would replace a file with other content.
fn write_runs(
    logs: &Logs,
    answers: &Answers,
    repair: Option<&Repair>,
    folder: &Path,
) -> io::Result<()> {
    if !logs.partial().is_empty() {
        print_to_stderr(
            "no scenario was written, because a scenario needs the whole log of every server",
        );
        return Ok(());
    }
    if !proof::can_run(logs) {
        print_to_stderr("no scenario was written, because no cluster can start with these logs");
        return Ok(());
    }

    let mut runs = Vec::new();
    let proofs = claims(answers)
        .into_iter()
        .map(|(name, claim)| (name, proof::scenario(logs, claim, LANG)));
    let repair = repair.map(|repair| ("repair".to_owned(), Some(repair.scenario.clone())));
    for (name, run) in proofs.chain(repair) {
        let path = folder.join(name).with_extension("toml");
        let Some(run) = run else {
            print_to_stderr(format_args!(
                "{}: not written, because Flotilla found no run that demonstrates this answer",
                path.display()
            ));
            continue;
        };

        let text = scenario::write(&run);
        if fs::read(&path).is_ok_and(|old| old != text.as_bytes()) {
            let message = format!(
                "--write would overwrite {}; choose an empty folder",
                path.display()
            );
            return Err(io::Error::other(message));
        }
        runs.push((path, text));
    }

    // Nothing is written before all files are known to be free.
    fs::create_dir_all(folder).map_err(|error| files::named(folder, &error))?;
    for (path, text) in &runs {
        fs::write(path, text).map_err(|error| files::named(path, &error))?;
    }
    print_to_stderr(format_args!(
        "scenarios written to {}: {}",
        folder.display(),
        runs.len()
    ));
    Ok(())
}

/// Prints the answers, and returns the exit status.
///
/// # Errors
/// When something cannot be written.
pub fn answer(arguments: &LogsArguments) -> io::Result<u8> {
    let (reading, repair) = match question(arguments) {
        Ok(question) => question,
        Err(error) => return unreadable([error]),
    };
    let logs = &reading.logs;
    let answers = Answers::of(logs);
    if let Some(folder) = &arguments.write {
        write_runs(logs, &answers, repair.as_ref(), folder)?;
    }
    let text = if arguments.json {
        as_json(&reading, &answers, repair.as_ref()).to_string()
    } else {
        let mut parts = vec![answers_as_text(&reading, &answers)];
        parts.extend(repair.map(|repair| repair_as_text(logs, &repair)));
        format!(
            "{}\n\n{}",
            reading_as_text(&reading),
            logs.with_names(&join(parts, "\n\n"))
        )
    };
    writeln!(io::stdout(), "{text}")?;
    Ok(OK)
}
