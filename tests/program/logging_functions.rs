//! Runs the functions of `docs/own-raft.md` in the stand-ins of this folder, and checks their logs.
//!
//! A missing language fails its test if `CI` or `FLOTILLA_ALL_TESTS` is set. Otherwise the test says that it is skipped.

use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use flotilla_explain::Run;
use flotilla_raft::{LogIndex, Term};
use flotilla_trace::{self as trace, Split, Trace, Verdict};

const MANUAL: &str = include_str!("../../docs/own-raft.md");
/// A pipe may tear a longer write.
const PIPE_BYTES: usize = 4096;

fn function(language: &str) -> &'static str {
    let (_, rest) = MANUAL
        .split_once(&format!("```{language}\n"))
        .expect("the manual has it");
    rest.split("```").next().expect("it ends")
}

pub fn is_installed(program: &str, version_argument: &str) -> bool {
    let output = Command::new(program).arg(version_argument).output();
    if output.is_ok_and(|output| output.status.success()) {
        return true;
    }
    let is_needed = ["CI", "FLOTILLA_ALL_TESTS"].map(env::var_os) != [None, None];
    assert!(!is_needed, "install `{program}`: this test needs it");
    // The test harness hides the text of `eprintln!` in a test that passes.
    writeln!(io::stderr(), "SKIPPED a test: `{program}` is not installed").expect("it is open");
    false
}

/// A folder with stand-ins that have the manual's function in place of their `TRACE` comment.
struct Project(PathBuf);

impl Project {
    fn new(name: &str, language: &str, files: &[&str]) -> Self {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        fs::create_dir_all(&folder).expect("the folder is writable");
        for file in files {
            let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/own_raft");
            let source = fs::read_to_string(path.join(file)).expect("the stand-in exists");
            let source = source.replace("// TRACE", function(language));
            let source = source.replace("# TRACE", function(language));
            fs::write(folder.join(file), source).expect("the folder is writable");
        }
        Self(folder)
    }

    /// The compiler refuses what Go 1.15 did not have.
    fn of_go(name: &str, files: &[&str]) -> Self {
        let project = Self::new(name, "go", files);
        fs::write(project.0.join("go.mod"), "module raft\n\ngo 1.15\n").expect("it is writable");
        project
    }

    /// Returns the output of the command.
    fn run(&self, program: &str, arguments: &str) -> String {
        let output = Command::new(program)
            .args(arguments.split(' '))
            .current_dir(&self.0)
            .output()
            .expect("it starts");
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "{errors}");
        String::from_utf8(output.stdout).expect("it is JSON")
    }
}

fn read(log: &str) -> Trace {
    assert!(log.lines().all(|line| line.len() < PIPE_BYTES));
    let mut file = trace::read(&[log], Split::AtTests).expect("it is a trace");
    assert_eq!(file.runs.len(), 1);
    file.runs.remove(0)
}

fn assert_lost_write(log: &str) {
    let trace = read(log);
    let mut run = Run::of_trace(&trace);
    run.run_to_end();
    let verdict = Verdict::of(&trace, &run);
    let [breach] = &verdict.breaches[..] else {
        panic!("{:?}", verdict.breaches);
    };
    assert_eq!(breach.violation.property.name(), "leader-completeness");
    assert_eq!(breach.line.line, 11);
    assert_eq!(breach.writes[0].replace('\'', "\""), "x=\"3\"");
    assert_eq!(verdict.cause.map(|cause| cause.line.line), Some(10));
    let first = &run.world().servers()[0];
    let term = |index| first.log().get(LogIndex(index)).map(|entry| entry.term);
    assert_eq!(
        [1, 500, 501, 502].map(term),
        [Some(Term(1)), Some(Term(1)), Some(Term(2)), None]
    );
}

#[test]
fn go_logger_works_with_killed_method() {
    if is_installed("go", "version") {
        let project = Project::of_go("go-with-killed", &["raft.go", "killed.go"]);
        assert_lost_write(&project.run("go", "run . lose"));
    }
}

#[test]
fn go_logger_works_in_separate_processes() {
    if is_installed("go", "version") {
        let project = Project::of_go("go-without-killed", &["raft.go"]);
        assert_lost_write(&project.run("go", "run . lose"));
        // Only Linux keeps a write of 4,096 bytes to a pipe in one piece.
        if !cfg!(target_os = "linux") {
            return;
        }
        let log = project.run("go", "run . processes");
        let is_whole = |line: &&str| serde_json::from_str::<serde_json::Value>(line).is_ok();
        assert_eq!(log.lines().filter(is_whole).count(), 300);
    }
}

#[test]
fn python() {
    if is_installed("python3", "--version") {
        let project = Project::new("python", "python", &["raft.py"]);
        assert_lost_write(&project.run("python3", "raft.py"));
    }
}

#[test]
fn java_8() {
    if is_installed("javac", "--version") {
        let project = Project::new("java", "java", &["Raft.java"]);
        project.run("javac", "-J-XX:TieredStopAtLevel=1 --release 8 Raft.java");
        assert_lost_write(&project.run("java", "-cp . Raft"));
    }
}

/// The tests of the reader run the example.
#[test]
fn example_contains_rust_logger() {
    let lines = function("rust").lines();
    let indented: String = lines.map(|line| format!("    {line}\n")).collect();
    assert!(include_str!("../../examples/own_raft/src/server.rs").contains(&indented));
}
