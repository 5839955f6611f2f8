//! The stages of `cargo xtask test`. Each can also run alone.

use std::env::consts::EXE_SUFFIX;
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use anyhow::{Context, Result, ensure};
use clap::ValueEnum;
use serde_json::json;
use tempfile::TempDir;

use crate::cores::Cores;
use crate::plan::{ESLINT, GO_LINTS, Plan, Scope};
use crate::process::{command, e2e, output, root, run, target_dir};
use crate::programs::{self, Program};
use crate::{page, site, tools};

/// With this variable, the native tests use all their seeds, and a test that lacks a language fails.
const ALL_TESTS: &str = "FLOTILLA_ALL_TESTS";

/// In running order: the quickest to fail comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, ValueEnum)]
pub enum Stage {
    /// The formatting is rustfmt's.
    Format,
    /// Clippy, ESLint and rustdoc have no complaints.
    Lint,
    /// The tests of the core, the simulator and the command line.
    Native,
    /// The unit tests of the page and the test of determinism, in Chromium. Only with `--all`.
    Wasm,
    /// The site is built. With `--all`, it is the one to publish.
    Build,
    /// The built site, used as a person uses it, in Chromium. With `--all`, also in Firefox and WebKit.
    E2e,
}

impl Stage {
    /// The stages that `--only` and `--from` select; all without either.
    pub fn select(only: &[Self], from: Option<Self>) -> Vec<Self> {
        Self::value_variants()
            .iter()
            .copied()
            .filter(|stage| only.is_empty() || only.contains(stage))
            .filter(|stage| from.is_none_or(|from| *stage >= from))
            .collect()
    }

    pub fn name(self) -> String {
        let value = self.to_possible_value().expect("no stage is hidden");
        value.get_name().to_owned()
    }

    fn install_tools(self, plan: &Plan) -> Result<()> {
        match self {
            Self::Format => tools::component("fmt", "rustfmt"),
            Self::Lint => {
                if plan.can_run(&ESLINT) {
                    tools::npm_packages()?;
                }
                tools::component("clippy", "clippy")?;
                tools::wasm_target()
            }
            Self::Native => Ok(()),
            Self::Wasm => {
                tools::wasm_target()?;
                tools::wasm_bindgen()
            }
            Self::Build => tools::for_the_page(),
            Self::E2e => tools::npm_packages(),
        }
    }
}

/// A part of a stage, with its name in the summary.
type Job = (Stage, &'static str, fn(&Plan, Cores) -> Result<()>);

/// One Cargo often leaves a core idle. The two lists of a round compile into different folders of `target`, so they can run side by side.
struct Round {
    native: &'static [Job],
    page: &'static [Job],
}

const ROUNDS: &[Round] = &[
    Round {
        native: &[(Stage::Format, "format", |_, _| format())],
        page: &[],
    },
    Round {
        native: &[(Stage::Lint, "lint, native", lint)],
        page: &[(Stage::Lint, "lint, page", lint_page)],
    },
    // The many test programs keep all cores busy while they compile.
    Round {
        native: &[(Stage::Native, "compile tests", |_, cores| {
            compile_native(cores)
        })],
        page: &[],
    },
    Round {
        native: &[(Stage::Native, "native", |plan, cores| {
            run(&mut native_tests(plan, cores))
        })],
        page: &[
            (Stage::Wasm, "wasm", wasm),
            (Stage::Build, "build", |plan, cores| {
                page::build(plan.scope.page_profile(), cores)
            }),
            (Stage::E2e, "e2e", |plan, _| in_browsers(plan)),
        ],
    },
];

/// Provides the tools of all stages, runs the stages until one fails, and prints a summary.
pub fn run_all(stages: Vec<Stage>, scope: Scope) -> Result<()> {
    let start = Instant::now();

    println!("=== tools ===");
    let plan = Plan::prepare(stages, scope)?;
    if let Some(omissions) = plan.omissions() {
        println!("{omissions}");
        ensure!(
            env::var_os("CI").is_none(),
            "CI is set, so no check may be left out"
        );
    }
    for &stage in &plan.stages {
        if plan.runs(stage) {
            stage.install_tools(&plan)?;
        }
    }

    let mut summary = summary_line("tools", start.elapsed());
    let has_failed = AtomicBool::new(false);
    for round in ROUNDS {
        summary += &run_round(round, &plan, &has_failed);
    }
    summary += &summary_line("in all", start.elapsed());

    print!("\n=== summary ===\n{summary}");
    if let Some(omissions) = plan.omissions() {
        println!("\n{omissions}");
    }
    ensure!(!has_failed.into_inner(), "a stage failed: see the summary");
    println!("\n{}", plan.verdict());
    Ok(())
}

/// Returns the lines for the summary.
fn run_round(round: &Round, plan: &Plan, has_failed: &AtomicBool) -> String {
    let has_work = |jobs: &[Job]| jobs.iter().any(|&(stage, ..)| plan.runs(stage));
    let cores = if has_work(round.native) && has_work(round.page) {
        Cores::Half
    } else {
        Cores::All
    };

    thread::scope(|scope| {
        let page = scope.spawn(|| run_jobs(round.page, plan, cores, has_failed));
        let native = run_jobs(round.native, plan, cores, has_failed);
        native + &page.join().expect("a job does not panic")
    })
}

/// Starts no further job once one has failed, also in another list. Returns the lines for the summary.
fn run_jobs(jobs: &[Job], plan: &Plan, cores: Cores, has_failed: &AtomicBool) -> String {
    let mut summary = String::new();
    for &(stage, name, job) in jobs {
        if !plan.stages.contains(&stage) || has_failed.load(Ordering::Relaxed) {
            continue;
        }
        if !plan.runs(stage) {
            summary += &format!("{name:<13} left out\n");
            continue;
        }

        println!("\n=== {name} ===");
        let start = Instant::now();
        summary += &match job(plan, cores) {
            Ok(()) => summary_line(name, start.elapsed()),
            Err(error) => {
                has_failed.store(true, Ordering::Relaxed);
                eprintln!("\nerror: stage {} failed: {error:#}", stage.name());
                eprintln!("A stage that has begun runs to its end; Ctrl+C stops it.");
                format!("{name:<13} {error:#}\n")
            }
        };
    }
    summary
}

fn summary_line(name: &str, time: Duration) -> String {
    format!("{name:<13}{:>7.1} s\n", time.as_secs_f64())
}

fn format() -> Result<()> {
    run(command("cargo").args(["fmt", "--all", "--check"]))
}

fn lint(plan: &Plan, cores: Cores) -> Result<()> {
    clippy(
        cores
            .cargo()
            .args(["clippy", "--workspace", "--all-targets"]),
    )?;
    rustdoc(
        cores
            .cargo()
            .args(["doc", "--workspace", "--exclude=flotilla"]),
    )?;
    if plan.can_run(&GO_LINTS) {
        lint_go()?;
    }
    if plan.can_run(&ESLINT) {
        lint_javascript()?;
    }
    Ok(())
}

/// Only the browser target includes the page.
fn lint_page(plan: &Plan, cores: Cores) -> Result<()> {
    let cargo = |subcommand| page::cargo_for_checks(subcommand, plan.scope.page_profile(), cores);
    clippy(cargo("clippy")?.args(["--lib", "--bins", "--tests"]))?;
    rustdoc(cargo("doc")?.args(["--lib", "--document-private-items"]))
}

fn clippy(cargo: &mut Command) -> Result<()> {
    run(cargo.arg("--").args(lint_level()?))
}

fn rustdoc(cargo: &mut Command) -> Result<()> {
    run(cargo
        .arg("--no-deps")
        .env("RUSTDOCFLAGS", lint_level()?.join(" ")))
}

fn lint_go() -> Result<()> {
    run(command("go")
        .args(["vet", "./..."])
        .current_dir(root().join("extras/recorder")))?;

    let unformatted = output(command("gofmt").args(["-l", "extras/recorder"]));
    ensure!(
        unformatted.as_deref() == Some(""),
        "run `gofmt -w extras/recorder`"
    );
    Ok(())
}

fn lint_javascript() -> Result<()> {
    run(command("eslint").args([
        "--config",
        "tests/e2e/eslint.config.js",
        "tests/e2e",
        "src/js",
        "xtask/src/serve.js",
    ]))
}

/// The flags for Clippy and rustdoc. Each release of Rust adds lints, so only the project's own
/// version of Rust may fail the stage.
fn lint_level() -> Result<[&'static str; 2]> {
    const RUST: &str = env!("CARGO_PKG_RUST_VERSION");
    let rustc = tools::installed_version("rustc").context("cannot run `rustc --version`")?;
    if tools::is_patch_of(&rustc, RUST) {
        return Ok(["--deny", "warnings"]);
    }
    println!("Lints only warn with Rust {rustc}. They are errors with Rust {RUST}, which CI uses.");
    Ok(["--cap-lints", "warn"])
}

fn compile_native(cores: Cores) -> Result<()> {
    run(cores.cargo().args(["test", "--workspace", "--no-run"]))
}

fn native_tests(plan: &Plan, cores: Cores) -> Command {
    let mut cargo = cores.cargo();
    cargo.args(["test", "--workspace", "--", "--include-ignored"]);
    for filter in plan.skipped_native_tests() {
        cargo.args(["--skip", filter]);
    }

    match plan.scope {
        Scope::Everyday => cargo.env_remove(ALL_TESTS),
        Scope::All => cargo.env(ALL_TESTS, "1"),
    };
    cargo
}

fn wasm(plan: &Plan, cores: Cores) -> Result<()> {
    // The driver finds its own browser, unless the user has chosen one.
    let capabilities = match Program::Chromium.chosen()? {
        Some(browser) => json!({ "goog:chromeOptions": { "binary": browser.to_string_lossy() } }),
        None => json!({}),
    };
    let folder = TempDir::new()?;
    let capabilities_file = folder.path().join("webdriver.json");
    fs::write(&capabilities_file, capabilities.to_string())?;

    run(
        page::cargo_for_checks("test", plan.scope.page_profile(), cores)?
            .args(["--bin=flotilla", "--", "--include-ignored"])
            .env("CHROMEDRIVER", plan.path(Program::ChromeDriver))
            .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", &capabilities_file)
            // In seconds, for all tests together. The default of 20 is short for a busy machine.
            .env("WASM_BINDGEN_TEST_TIMEOUT", "1200"),
    )
}

/// The tests compare the page with the `flotilla` program, which `cargo test` has built.
fn in_browsers(plan: &Plan) -> Result<()> {
    // With a test among the targets, the dependencies have the features of the stage `native`, so nothing is built again.
    run(command("cargo").args(["build", "--workspace", "--bin=flotilla", "--test=program"]))?;
    let program = target_dir().join(format!("debug/flotilla{EXE_SUFFIX}"));

    let chromium = if plan.has(Program::HeadlessShell) {
        Program::HeadlessShell
    } else {
        Program::Chromium
    };
    let mut npm = command("npm");
    npm.args(["test", "--"])
        .args(e2e_files(plan)?)
        .current_dir(e2e())
        .env("CHROMIUM", plan.path(chromium))
        .env("FIREFOX", plan.path(Program::Firefox))
        .env("WEBKIT_DRIVER", plan.path(Program::WebKit))
        .env("RSVG_CONVERT", plan.path(Program::Librsvg))
        .env("PYTHON", plan.path(Program::Python))
        .env("FLOTILLA", program);

    // A snap cannot see profiles and downloads in /tmp, or in a hidden folder.
    if programs::has_browser_as_snap()
        && let Some(home) = env::home_dir()
    {
        let folder = TempDir::with_prefix_in("flotilla-", home)?;
        return run(npm.env("TMPDIR", folder.path()));
    }
    run(&mut npm)
}

fn e2e_files(plan: &Plan) -> Result<Vec<String>> {
    let mut files = Vec::new();
    site::list(&e2e(), "", &mut files)?;
    files.retain(|file| !file.starts_with("node_modules/") && plan.runs_e2e_file(file));
    files.sort();
    Ok(files)
}

#[cfg(test)]
mod tests {
    use std::ffi::OsStr;

    use super::*;

    fn switch_of(scope: Scope) -> Option<String> {
        let cargo = native_tests(&Plan::without(&[], &[], scope), Cores::All);
        let (_, value) = cargo.get_envs().find(|&(name, _)| name == ALL_TESTS)?;
        value.and_then(OsStr::to_str).map(str::to_owned)
    }

    #[test]
    fn only_all_switches_on_all_seeds() {
        assert_eq!(switch_of(Scope::All).as_deref(), Some("1"));
        assert_eq!(switch_of(Scope::Everyday), None);

        let reader = include_str!("../../crates/test-seeds/src/lib.rs");
        assert!(reader.contains(&format!("var_os(\"{ALL_TESTS}\")")));
    }

    #[test]
    fn only_all_has_the_published_profile() -> Result<()> {
        let changes_profile = |scope: Scope| -> Result<bool> {
            let cargo = page::cargo_for_checks("clippy", scope.page_profile(), Cores::All)?;
            Ok(cargo
                .get_envs()
                .any(|(name, _)| name == "CARGO_PROFILE_PAGE_LTO"))
        };

        assert!(changes_profile(Scope::Everyday)?);
        assert!(!changes_profile(Scope::All)?);
        Ok(())
    }

    #[test]
    fn all_skips_no_native_test() {
        let cargo = native_tests(&Plan::without(&[], &[], Scope::All), Cores::All);

        assert!(
            cargo
                .get_args()
                .eq(["test", "--workspace", "--", "--include-ignored"])
        );
    }

    #[test]
    fn all_runs_every_file_of_walks() -> Result<()> {
        let files = e2e_files(&Plan::without(&[], &[], Scope::All))?;

        let mut all = Vec::new();
        site::list(&e2e(), "", &mut all)?;
        all.retain(|file| !file.starts_with("node_modules/"));
        assert!(all.iter().any(|file| file == "places/learn/tour.test.mjs"));
        for file in all {
            assert_eq!(files.contains(&file), file.ends_with(".test.mjs"), "{file}");
        }
        Ok(())
    }

    /// An empty list of files would run all of them.
    #[test]
    fn every_day_has_a_file_even_without_chromium() -> Result<()> {
        let plan = Plan::without(&[Program::Chromium], &[], Scope::Everyday);

        assert_eq!(e2e_files(&plan)?, ["windows/colours.test.mjs"]);
        Ok(())
    }
}
