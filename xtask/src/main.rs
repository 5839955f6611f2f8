//! The developer commands of `cargo xtask`: serve, build and package the page, and run all checks.
//!
//! All tests of this package are modules. For a test in `tests/`, Cargo would build this program again while it runs the
//! tests, and Windows does not let it replace a running program.

mod cores;
#[cfg(test)]
mod layers;
#[cfg(test)]
mod line_endings;
mod manual;
mod notices;
mod packages;
mod page;
mod plan;
mod process;
mod programs;
mod published;
mod site;
mod stages;
mod styles;
mod tools;
mod translations;
#[cfg(test)]
mod workflows;

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context, Result, ensure};
use clap::{Parser, Subcommand};
use cores::Cores;
use page::PageProfile;
use plan::Scope;
use process::{command, output, run};
use programs::Program;
use stages::Stage;

#[derive(Parser)]
#[command(bin_name = "cargo xtask", about = "Flotilla's own commands")]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Serve the page on http://127.0.0.1:8080 and rebuild it when a source file changes.
    ///
    /// This installs the tools it needs.
    Serve {
        /// Passed on to `trunk serve`, for example `-- --port 9000`.
        #[arg(last = true)]
        trunk: Vec<String>,
    },
    /// Build the page for a static host, in dist/.
    Build,
    /// Build the page, and pack it into one archive that any web server or `npx` serves.
    Package,
    /// Write the licence notices of the crates in this system's command line into a folder.
    Notices { folder: PathBuf },
    /// Update the files in locales/ from the code and the course, and report what is missing or out of date.
    Translations,
    /// Update the translations, the pins and the stills after an edit of a chapter or a figure. This needs Chromium.
    Course,
    /// Prepare a build of the page; trunk itself runs this.
    #[command(hide = true)]
    Prepare,
    /// Finish what trunk has built; trunk itself runs this.
    #[command(hide = true)]
    Finish,
    /// Run the checks of every day, stage by stage, up to the first that fails.
    ///
    /// This installs the tools it can, and lists the checks that lack a program. If the variable CI is set, a missing
    /// program is an error. CHROMIUM and FIREFOX choose the browsers.
    Test {
        /// Run every check, with all seeds and in all browsers.
        #[arg(long)]
        all: bool,
        /// Run only this stage; may be given several times.
        #[arg(long, value_name = "STAGE", value_enum)]
        only: Vec<Stage>,
        /// Start with this stage.
        #[arg(long, value_name = "STAGE", value_enum, conflicts_with = "only")]
        from: Option<Stage>,
    },
}

fn main() -> ExitCode {
    let outcome = match Cli::parse().command {
        Command::Serve { trunk } => serve(&trunk),
        Command::Build => page::build(PageProfile::Published, Cores::All),
        Command::Package => package(),
        Command::Notices { folder } => write_notices(&folder),
        Command::Translations => translations::update(),
        Command::Course => update_course(),
        Command::Prepare => prepare(),
        Command::Finish => site::finish(),
        Command::Test { all, only, from } => test(all, &only, from),
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("\nerror: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn test(all: bool, only: &[Stage], from: Option<Stage>) -> Result<()> {
    ensure!(
        all || !only.contains(&Stage::Wasm),
        "the stage wasm runs only with `--all`; add that option"
    );
    let scope = if all { Scope::All } else { Scope::Everyday };
    stages::run_all(Stage::select(only, from), scope)
}

fn prepare() -> Result<()> {
    // With plain `trunk build`, nothing else has done this. trunk starts Cargo only after this hook.
    tools::remap_paths()?;
    translations::list_languages()?;
    styles::write_for_the_page()
}

fn update_course() -> Result<()> {
    translations::update()?;
    let tests = [
        "test",
        "--workspace",
        "--test",
        "course",
        "--",
        "chapter::",
        "pins::",
        "sections::",
    ];
    run(command("cargo").args(tests).env("ADD_PINS", "1"))?;

    page::build(PageProfile::Published, Cores::All)?;
    tools::npm_packages()?;

    // The test of the stills prefers the headless shell, which measures a text a little wider.
    let installed = programs::find_all(&[Program::HeadlessShell, Program::Chromium])?;
    let browser = installed
        .get(&Program::HeadlessShell)
        .or(installed.get(&Program::Chromium))
        .context("install Chromium, or name it in the variable CHROMIUM")?;
    run(command("node")
        .arg("tests/e2e/tools/figures.mjs")
        .env("CHROMIUM", browser))
}

fn serve(trunk_arguments: &[String]) -> Result<()> {
    tools::for_the_page()?;
    println!("Building the page. The first build takes a few minutes, later ones seconds.");
    run(command("trunk").arg("serve").args(trunk_arguments))
}

fn write_notices(folder: &Path) -> Result<()> {
    let host = output(command("rustc").args(["--print", "host-tuple"]));
    notices::write(folder, &host.context("cannot run rustc")?)
}

/// The built site is an npm package.
fn package() -> Result<()> {
    page::build(PageProfile::Published, Cores::All)?;
    run(command("npm").args(["pack", "./dist"]))
}
