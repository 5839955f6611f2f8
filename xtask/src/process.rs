//! Runs other programs from the project's directory. They get no standard input, so none can wait
//! for an answer.

use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

use anyhow::{Context, Result, bail};

/// The project's directory.
pub fn root() -> PathBuf {
    let xtask = Path::new(env!("CARGO_MANIFEST_DIR"));
    xtask
        .parent()
        .expect("xtask is a directory of the project")
        .to_owned()
}

pub fn target_dir() -> PathBuf {
    root().join(env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()))
}

/// The folder of each package in `crates` and `extras`.
pub fn crate_folders() -> Result<Vec<PathBuf>> {
    let mut folders = Vec::new();
    for parent in ["crates", "extras"] {
        for entry in fs::read_dir(root().join(parent))? {
            folders.push(entry?.path());
        }
    }
    folders.retain(|folder| folder.join("Cargo.toml").is_file());
    folders.sort();
    Ok(folders)
}

/// Holds the pinned tools if the user has other versions installed.
pub fn own_tools() -> PathBuf {
    target_dir().join("tools")
}

/// The directory of the end-to-end tests.
pub fn e2e() -> PathBuf {
    root().join("tests/e2e")
}

/// Writes a file of the project. A file that has this content keeps its date, by which Cargo decides what to rebuild.
pub fn write_if_changed(file: impl AsRef<Path>, content: &str) -> Result<()> {
    let path = root().join(file);
    if fs::read_to_string(&path).is_ok_and(|old| old == content) {
        return Ok(());
    }
    fs::create_dir_all(path.with_file_name(""))?;
    fs::write(&path, content).with_context(|| format!("cannot write {}", path.display()))
}

/// Prepares `program` to run in the project's directory.
pub fn command(program: impl AsRef<OsStr>) -> Command {
    let program = program.as_ref();
    let found = program.to_str().and_then(find);
    let mut command = Command::new(found.as_deref().map_or(program, Path::as_os_str));
    command
        .current_dir(root())
        .env("PATH", search_path())
        // The published trunk would ask the registry for a newer version.
        .env("TRUNK_SKIP_VERSION_CHECK", "true")
        .stdin(Stdio::null());
    // trunk takes `true` or `false` here and refuses the usual `1`.
    if env::var_os("NO_COLOR").is_some() {
        command.env("NO_COLOR", "true");
    }
    command
}

/// The path of `program`, if it is installed.
pub fn find(program: &str) -> Option<PathBuf> {
    // On Windows, npm and its packages install batch files. The file without a suffix beside each
    // is a shell script, which Windows cannot run.
    let suffixes: &[&str] = if cfg!(windows) {
        &[".exe", ".cmd"]
    } else {
        &[""]
    };

    for directory in env::split_paths(&search_path()) {
        for suffix in suffixes {
            let path = directory.join(format!("{program}{suffix}"));
            if path.is_file() {
                return Some(path);
            }
        }
    }
    None
}

/// Prints the command and runs it. Fails if it does.
pub fn run(command: &mut Command) -> Result<()> {
    let shown = show(command);
    println!("$ {shown}");
    let status = command
        .status()
        .with_context(|| format!("cannot run `{shown}`"))?;
    if !status.success() {
        bail!("`{shown}` failed ({status})");
    }
    Ok(())
}

/// The standard output of the command; `None` if it cannot start or fails.
pub fn output(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then(|| text.trim().to_owned())
}

pub fn cargo_home() -> Option<PathBuf> {
    env::var_os("CARGO_HOME")
        .map(PathBuf::from)
        .or_else(|| Some(env::home_dir()?.join(".cargo")))
}

/// The project's own tools, then the user's PATH, then cargo's programs. A shell that was opened
/// before rustup was installed lacks the latter.
fn search_path() -> OsString {
    let user = env::var_os("PATH").unwrap_or_default();
    let mut directories = vec![own_tools().join("bin")];
    directories.extend(env::split_paths(&user));
    directories.extend(cargo_home().map(|home| home.join("bin")));
    directories.push(e2e().join("node_modules/.bin"));
    env::join_paths(directories).unwrap_or(user)
}

fn show(command: &Command) -> String {
    let program = Path::new(command.get_program());
    let name = program.file_stem().unwrap_or(command.get_program());
    std::iter::once(name)
        .chain(command.get_args())
        .map(OsStr::to_string_lossy)
        .collect::<Vec<_>>()
        .join(" ")
}
