//! Installs the tools that need no root: Rust's own, trunk, wasm-bindgen and the npm packages.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use crate::process::{
    cargo_home, command, e2e, find, output, own_tools, root, run, target_dir, write_if_changed,
};
use crate::published::{self, PublishedArchive};
use crate::translations::json;

pub const WASM: &str = "wasm32-unknown-unknown";

/// The version to install, and the oldest that works.
const TRUNK: &str = "0.22.1";

/// Installs everything that `trunk serve` and `trunk build` need.
pub fn for_the_page() -> Result<()> {
    wasm_target()?;
    wasm_bindgen()?;
    trunk()
}

/// Installs the standard library for the browser, and completes the compiler's flags for it.
pub fn wasm_target() -> Result<()> {
    remap_paths()?;
    let libraries = output(command("rustc").args(["--print", "target-libdir", "--target", WASM]));
    if libraries.is_some_and(|directory| Path::new(&directory).is_dir()) {
        return Ok(());
    }
    rustup(&["target", "add", WASM])
}

/// Removes the user's home folder from the paths in the page's panic messages. `.cargo/config.toml`
/// includes the file. A variable would not do, because Cargo splits its value at spaces.
pub fn remap_paths() -> Result<()> {
    let Some(home) = cargo_home() else {
        return Ok(());
    };
    let sources = home.join("registry/src");
    let prefix = format!("--remap-path-prefix={}=", sources.display());
    let flags = [json(&prefix), json("--remap-path-scope=object")].join(", ");
    let config = format!("[target.{WASM}]\nrustflags = [{flags}]\n");
    write_if_changed("target/remap-paths.toml", &config)
}

/// Installs the rustup component that provides `cargo_command`.
pub fn component(cargo_command: &str, component: &str) -> Result<()> {
    match output(command("cargo").args([cargo_command, "--version"])) {
        Some(_) => Ok(()),
        None => rustup(&["component", "add", component]),
    }
}

fn rustup(arguments: &[&str]) -> Result<()> {
    run(command("rustup").args(arguments)).with_context(|| {
        let arguments = arguments.join(" ");
        format!("this needs rustup (https://rustup.rs) and its `rustup {arguments}`")
    })
}

/// A program that its makers publish, and that Cargo can also compile.
struct CargoTool<'a> {
    package: &'a str,
    program: &'a str,
    version: &'a str,
    fits: fn(found: &str, wanted: &str) -> bool,
    published: fn(host: &str, version: &str) -> Option<PublishedArchive>,
    /// For `cargo install`.
    options: &'a [&'a str],
    opt_level: &'a str,
}

/// trunk bundles the page. Any later version is fine.
fn trunk() -> Result<()> {
    install(&CargoTool {
        package: "trunk",
        program: "trunk",
        version: TRUNK,
        fits: at_least,
        published: PublishedArchive::trunk,
        // Leaves out only the update check, which asks the registry at every start.
        options: &["--no-default-features", "--features", "rustls"],
        opt_level: "0",
    })
}

/// wasm-bindgen joins wasm and JavaScript. Its version must equal that of the crate in Cargo.lock.
pub fn wasm_bindgen() -> Result<()> {
    let lock = fs::read_to_string(root().join("Cargo.lock")).context("cannot read Cargo.lock")?;
    install(&CargoTool {
        package: "wasm-bindgen-cli",
        program: "wasm-bindgen",
        version: locked(&lock, "wasm-bindgen").context("Cargo.lock has no wasm-bindgen")?,
        fits: |found, wanted| found == wanted,
        published: PublishedArchive::wasm_bindgen,
        options: &[],
        // It rewrites the whole program after each change, so it needs optimisation.
        opt_level: "2",
    })
}

/// Downloads the tool if it can, and compiles it otherwise.
fn install(tool: &CargoTool) -> Result<()> {
    let CargoTool {
        program, version, ..
    } = *tool;
    let root = match installed_version(program) {
        Some(found) if (tool.fits)(&found, version) => return Ok(()),
        Some(found) => {
            println!("Your {program} {found} stays as it is.");
            own_tools()
        }
        None => cargo_home().unwrap_or_else(own_tools),
    };

    if let Some(archive) = (tool.published)(&published::host(), version) {
        println!("Downloading {program} {version}.");
        match archive.install(&root) {
            Ok(()) => return Ok(()),
            Err(error) => println!("The download failed: {error:#}"),
        }
    }

    println!("Compiling {program} {version} (about five minutes on two cores).");
    compile(tool, &root)
}

fn compile(tool: &CargoTool, root: &Path) -> Result<()> {
    run(command("cargo")
        .args(["install", "--locked", "--force", tool.package])
        .args(["--version", tool.version])
        .args(tool.options)
        .arg("--root")
        .arg(root)
        // The tools' own release profiles take several times longer to build, and the tools are no
        // quicker to use.
        .env("CARGO_PROFILE_RELEASE_LTO", "off")
        .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16")
        .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", tool.opt_level)
        // The tools share a third of their dependencies.
        .env("CARGO_TARGET_DIR", target_dir().join("install")))
}

/// The version that `program --version` prints, without a build's hash in brackets.
pub fn installed_version(program: &str) -> Option<String> {
    find(program)?;
    let name_and_version = output(command(program).arg("--version"))?;
    Some(name_and_version.split_whitespace().nth(1)?.to_owned())
}

/// The numbers of a version: `[0, 22, 0]` for `0.22.0-beta.1`.
fn numbers(version: &str) -> Vec<u64> {
    let parts = version.split(['.', '-']);
    parts.map_while(|part| part.parse().ok()).collect()
}

pub fn at_least(found: &str, wanted: &str) -> bool {
    numbers(found) >= numbers(wanted)
}

/// `true` if `found` belongs to `release`, as `1.95.1` belongs to `1.95`.
pub fn is_patch_of(found: &str, release: &str) -> bool {
    numbers(found).starts_with(&numbers(release))
}

/// The version of a package in the text of a Cargo.lock.
fn locked<'a>(lock: &'a str, package: &str) -> Option<&'a str> {
    let name = format!("name = \"{package}\"");
    let mut lines = lock.lines().skip_while(|line| *line != name);
    let version = lines.nth(1)?.strip_prefix("version = \"")?;
    version.strip_suffix('"')
}

/// Installs the npm packages of the end-to-end tests if their lock file has changed.
pub fn npm_packages() -> Result<()> {
    let changed = |file: &str| fs::metadata(e2e().join(file)).and_then(|file| file.modified());
    let installed = changed("node_modules/.package-lock.json").ok();
    if installed < changed("package-lock.json").ok() {
        run(command("npm")
            .args(["ci", "--no-audit", "--no-fund", "--no-update-notifier"])
            .current_dir(e2e()))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_locked_version() {
        let lock = "[[package]]\nname = \"wasm-bindgen-macro\"\nversion = \"0.1.0\"\n\n\
                    [[package]]\nname = \"wasm-bindgen\"\nversion = \"0.2.126\"\n";
        assert_eq!(locked(lock, "wasm-bindgen"), Some("0.2.126"));
        assert_eq!(locked(lock, "wasm"), None);
    }

    #[test]
    fn accepts_later_versions() {
        assert!(at_least("0.21.14", "0.21.14"));
        assert!(at_least("0.21.15", "0.21.14"));
        assert!(at_least("0.22.1", "0.21.14"));
        assert!(at_least("0.22.0-beta.1", "0.21.14"));
        assert!(!at_least("0.21.9", "0.21.14"));
        assert!(!at_least("0.20.15", "0.21.14"));
        assert!(!at_least("nonsense", "0.21.14"));
    }

    #[test]
    fn recognises_patches() {
        assert!(is_patch_of("1.95.0", "1.95"));
        assert!(is_patch_of("1.95.1", "1.95"));
        assert!(!is_patch_of("1.97.0-nightly", "1.95"));
        assert!(!is_patch_of("1.95.0", "1.9"));
    }
}
