//! Downloads the programs that the makers of trunk and wasm-bindgen publish. Compiling them takes minutes.
//!
//! Windows 10, macOS and most Linux systems come with `curl` and `tar`, which do the work.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::path::{Path, PathBuf};
use std::{env, fs};

use anyhow::{Context, Result, ensure};
use sha2::{Digest, Sha256};

use crate::process::{command, output};

/// A download ends if it cannot connect, or gets nothing, for this many seconds.
const PATIENCE: &str = "5";

pub struct PublishedArchive {
    url: String,
    /// Appended to `url`, this gives the file with the SHA-256 sum.
    sum_suffix: &'static str,
    /// The folder of the programs inside the archive.
    folder: String,
    programs: &'static [&'static str],
}

impl PublishedArchive {
    /// `None` on a system for which there is none.
    pub fn trunk(host: &str, version: &str) -> Option<Self> {
        let system = system()?;
        let format = if cfg!(windows) { "zip" } else { "tar.gz" };
        Some(Self {
            url: format!(
                "{host}/trunk-rs/trunk/releases/download/v{version}/trunk-{system}.{format}"
            ),
            sum_suffix: ".sha256",
            folder: String::new(),
            programs: &["trunk"],
        })
    }

    /// `None` on a system for which there is none.
    pub fn wasm_bindgen(host: &str, version: &str) -> Option<Self> {
        let name = format!("wasm-bindgen-{version}-{}", system()?);
        Some(Self {
            url: format!(
                "{host}/wasm-bindgen/wasm-bindgen/releases/download/{version}/{name}.tar.gz"
            ),
            sum_suffix: ".sha256sum",
            folder: name,
            programs: &["wasm-bindgen", "wasm-bindgen-test-runner"],
        })
    }

    /// Puts the programs into `root/bin`. After an error, that folder is as it was.
    pub fn install(&self, root: &Path) -> Result<()> {
        let bin = root.join("bin");
        fs::create_dir_all(&bin)?;

        // Beside `bin`, because a file cannot be renamed to another disk.
        let scratch = tempfile::tempdir_in(root)?;
        let sum_url = format!("{}{}", self.url, self.sum_suffix);
        let published = download(&sum_url, &scratch.path().join("sum"))?;
        let archive = download(&self.url, &scratch.path().join("archive"))?;
        let sum = hex::encode(Sha256::digest(archive));
        ensure!(
            published.starts_with(sum.as_bytes()),
            "{} does not have its published SHA-256 sum",
            self.url
        );

        let mut tar = command(tar());
        output(tar.args(["-xf", "archive"]).current_dir(&scratch))
            .context("tar cannot unpack the archive")?;

        // Try all programs before the first one replaces an installed one.
        let unpacked = scratch.path().join(&self.folder);
        let files = Vec::from_iter(self.programs.iter().map(|name| [name, EXE_SUFFIX].concat()));
        for file in &files {
            output(command(unpacked.join(file)).arg("--version"))
                .with_context(|| format!("the published {file} does not start here"))?;
        }

        for file in &files {
            fs::rename(unpacked.join(file), bin.join(file))?;
        }
        Ok(())
    }
}

/// GitHub, or the mirror of its releases that `FLOTILLA_TOOLS_HOST` names.
pub fn host() -> String {
    env::var("FLOTILLA_TOOLS_HOST").unwrap_or_else(|_| "https://github.com".to_owned())
}

/// The programs for musl need no libraries, so they start on every Linux.
fn system() -> Option<String> {
    let rest = match (OS, ARCH) {
        ("linux", "x86_64" | "aarch64") => "unknown-linux-musl",
        ("macos", "x86_64" | "aarch64") => "apple-darwin",
        ("windows", "x86_64" | "aarch64") => "pc-windows-msvc",
        _ => return None,
    };
    Some(format!("{ARCH}-{rest}"))
}

/// Windows' own `tar` unpacks ZIP files. In Git Bash, the first one on PATH is GNU's, which does not.
fn tar() -> PathBuf {
    match env::var_os("SystemRoot") {
        Some(windows) if cfg!(windows) => Path::new(&windows).join(r"System32\tar.exe"),
        _ => "tar".into(),
    }
}

fn download(url: &str, file: &Path) -> Result<Vec<u8>> {
    let curl = command("curl")
        .args(["--fail", "--location", "--silent", "--show-error"])
        .args(["--connect-timeout", PATIENCE, "--speed-time", PATIENCE])
        .arg("--output")
        .arg(file)
        .arg(url)
        .output()
        .context("cannot run curl")?;
    let complaint = String::from_utf8_lossy(&curl.stderr);
    ensure!(curl.status.success(), "{url}: {}", complaint.trim());
    Ok(fs::read(file)?)
}

#[cfg(all(test, unix))]
mod tests;
