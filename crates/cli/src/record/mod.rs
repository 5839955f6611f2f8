//! `flotilla record`: runs a student's tests under the recorder, and reports the rules that their Raft breaks.

mod diagnostic;
mod program;
pub(crate) mod report;

use std::ffi::OsString;
use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::Ordering;
use std::time::{Duration, SystemTime};

pub use diagnostic::message;
use flotilla_simulator::scenario::BareRun;
use flotilla_trace::{self as trace, CheckedRun, MAX_TRACE_BYTES, Split};

use super::files;
use super::terminal::{INTERRUPTED, OK, UNREADABLE, print_to_stderr, stopped_by_hand, unreadable};

const NEXT_STEPS: &str =
    "Drop it on Flotilla's page to watch it. Delete it before you hand in the lab.";

#[derive(clap::Args)]
pub struct RecordArguments {
    /// Writes the recording to this file.
    #[arg(long, value_name = "FILE", default_value = "raft-recording.txt")]
    out: PathBuf,
    /// Says which of your fields has a meaning, such as `term=myTerm`. `--verbose` lists the fields that Flotilla read.
    #[arg(long, value_name = "MEANING=NAME")]
    field: Vec<String>,
    /// Also lists the fields that Flotilla read, and shows every finding in full.
    #[arg(long)]
    verbose: bool,
    /// Prints the recorder as one Go file, and runs nothing.
    #[arg(long, conflicts_with = "command")]
    print_recorder: bool,
    /// The command that runs your tests, such as `go test -run 3C` or `make raft1`.
    #[arg(trailing_var_arg = true, required_unless_present = "print_recorder")]
    command: Vec<OsString>,
}

/// Returns the exit status of the tests.
///
/// # Errors
/// If Go cannot build the recorder, or the output cannot be written.
pub fn record(arguments: &RecordArguments) -> io::Result<u8> {
    if arguments.print_recorder {
        io::stdout().write_all(recorder_program().as_bytes())?;
        return Ok(OK);
    }

    if files::is_standard(&arguments.out) {
        return unreadable([
            "the tests need the standard output; write the name of a file after --out",
        ]);
    }

    // The recorder ends the tests, and the report follows.
    let stopped = stopped_by_hand()?;
    let folder = tempfile::tempdir()?;
    let mut recorder = Command::new(build(folder.path())?);
    recorder.arg("-quiet").arg("-out").arg(&arguments.out);
    for field in &arguments.field {
        recorder.args(["-field", field]);
    }
    let before = modified(&arguments.out);
    let stop = folder.path().join("stop");
    recorder.arg("-stop").arg(&stop);
    let mut recorder = recorder.arg("--").args(&arguments.command).spawn()?;

    let status = loop {
        if let Some(status) = recorder.try_wait()? {
            break status;
        }
        // Ctrl+C reaches the recorder, too, but SIGTERM does not.
        if stopped.load(Ordering::Relaxed) {
            fs::write(&stop, "")?;
        }
        std::thread::sleep(Duration::from_millis(50));
    };
    let status = status
        .code()
        .map_or(INTERRUPTED, |code| u8::try_from(code).unwrap_or(u8::MAX));

    // The recorder has said why it wrote nothing.
    if modified(&arguments.out) == before {
        return Ok(status);
    }

    let name = files::name(&arguments.out);
    let file = files::text(&arguments.out, MAX_TRACE_BYTES).and_then(|text| {
        let file = trace::read(&[&text], Split::AtTests);
        file.map_err(|errors| format!("{name}:{}", errors[0].1))
    });
    match file {
        Ok(file) => {
            let mut runs = Vec::new();
            for trace in file.runs {
                let mut run = BareRun::of_trace(&trace);
                run.run_to_end();
                runs.push(CheckedRun::new(trace, &run));
            }

            writeln!(io::stdout(), "\nThe recording is in {name}.\n{NEXT_STEPS}")?;
            report::print(&arguments.out, &runs, &file.remarks, arguments.verbose)?;
            Ok(status)
        }
        Err(error) => {
            print_to_stderr(error);
            Ok(if status == OK { UNREADABLE } else { status })
        }
    }
}

fn modified(path: &Path) -> Option<SystemTime> {
    path.metadata().and_then(|file| file.modified()).ok()
}

/// `go run` would not pass on the exit status.
fn build(folder: &Path) -> io::Result<PathBuf> {
    fs::write(folder.join("record.go"), recorder_program())?;
    let program = folder
        .join("record")
        .with_extension(std::env::consts::EXE_EXTENSION);
    let mut go = Command::new("go");
    // Debug information slows the linker.
    go.args(["build", "-ldflags=-s -w", "-o"]);
    go.arg(&program).arg("record.go");
    let built = go.current_dir(folder).env_remove("GOFLAGS").output();
    let needs = "the recorder needs Go 1.16 or later";
    let built =
        built.map_err(|error| io::Error::other(format!("cannot run `go`: {error}; {needs}")))?;
    if built.status.success() {
        return Ok(program);
    }
    let complaint = String::from_utf8_lossy(&built.stderr);
    Err(io::Error::other(format!(
        "{needs}, and `go build` says: {}",
        complaint.trim()
    )))
}

fn recorder_program() -> String {
    macro_rules! include_sources {
        ($($name:literal),+) => {
            [$(include_str!(concat!("../../../../extras/recorder/", $name, ".go"))),+]
        };
    }
    program::join(program::sources!(include_sources))
}
