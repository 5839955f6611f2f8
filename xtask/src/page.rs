//! Runs Cargo for the browser.
//!
//! Cargo shares nothing between two profiles. So the lints and the tests of the page use the profile of the
//! site, and Yew, web-sys and all macros are compiled only once.

use std::process::Command;
use std::{env, fs};

use anyhow::Result;

use crate::cores::Cores;
use crate::process::{command, crate_folders, root, run, write_if_changed};
use crate::tools::{self, WASM};

const SETTINGS_FILE: &str = "target/page-checks.toml";

/// For our own crates. The tests in the browser are short, so optimising would cost far more than it saves.
const CHECKED: &str = "{ opt-level = 0, debug-assertions = true, overflow-checks = true, incremental = true, strip = false }";

/// A variant of Cargo's profile `page`.
#[derive(Clone, Copy)]
pub enum PageProfile {
    Published,
    /// Without link-time optimisation, a rebuild takes half as long. The program is too large to publish.
    Quick,
}

impl PageProfile {
    /// trunk passes variables on to its Cargo, which it would not do with `--config`.
    fn apply(self, command: &mut Command) {
        for name in ["RUSTFLAGS", "CARGO_ENCODED_RUSTFLAGS"] {
            if env::var_os(name).is_some() {
                println!("ignoring {name}, which would replace the flags of .cargo/config.toml");
                command.env_remove(name);
            }
        }

        if let Self::Quick = self {
            command.env("CARGO_PROFILE_PAGE_LTO", "off");
            command.env("CARGO_PROFILE_PAGE_CODEGEN_UNITS", "16");
        }
    }
}

/// Builds the site in `dist`.
pub fn build(profile: PageProfile, cores: Cores) -> Result<()> {
    tools::for_the_page()?;
    // trunk would do this too. But its hooks come first, and they wait for any native build to end.
    run(cargo("build", profile, cores).arg("--bin=flotilla"))?;

    let mut trunk = command("trunk");
    profile.apply(&mut trunk);
    run(trunk.args(["build", "--release"]))?;

    // trunk leaves its lock behind, which is no part of the site. A later version may not.
    let _ = fs::remove_file(root().join("dist/.trunk-lock"));
    Ok(())
}

/// Prepares a command that lints or tests the page.
pub fn cargo_for_checks(subcommand: &str, profile: PageProfile, cores: Cores) -> Result<Command> {
    let mut settings = format!("[profile.page.package]\nyew = {CHECKED}\nflotilla = {CHECKED}\n");
    for folder in crate_folders()? {
        let name = folder.file_name().unwrap_or_default().display().to_string();
        if !name.starts_with("test-") {
            settings += &format!("flotilla-{name} = {CHECKED}\n");
        }
    }
    write_if_changed(SETTINGS_FILE, &settings)?;

    let mut cargo = cargo(subcommand, profile, cores);
    cargo.args(["--config", SETTINGS_FILE]);
    Ok(cargo)
}

/// With the package and the profile that index.html gives to trunk.
fn cargo(subcommand: &str, profile: PageProfile, cores: Cores) -> Command {
    let mut cargo = cores.cargo();
    profile.apply(&mut cargo);
    cargo.args([subcommand, "--target", WASM, "--profile=page"]);
    cargo.arg("--package=flotilla");
    cargo
}
