//! Completes the site that trunk has built. It packs the program, and adds the translations, a version, the data of the service
//! worker that stores the site for offline use, an npm package that serves it, and the manual.

#[path = "../../crates/cli/src/record/program.rs"]
mod recorder;

use std::collections::BTreeMap;
use std::fs::File;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::{Read, Write};
use std::path::{Path, PathBuf};
use std::{env, fs};

use anyhow::{Context, Result};
use base64::prelude::{BASE64_STANDARD, Engine};
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use sha2::{Digest, Sha256};

use crate::manual::SiteAddress;
use crate::process::root;
use crate::{manual, translations};

/// The address of the service worker. Installed workers look for updates there, so it cannot change.
const SERVICE_WORKER: &str = "worker.js";

/// Ends each script and style sheet, so that the service worker notices an upload that broke off. It is a name in the code,
/// because some hosts strip comments.
const END_MARK: &str = "flotilla_end_of_file";

/// Follows [`END_MARK`]. Workers that are installed already look for this comment.
const END_COMMENT: &str = "/*! end of file */";

/// Takes the place of `.wasm`. It is not `.gz`, which some hosts refuse.
const PACKED_ENDING: &str = ".gzip.wasm";

const TITLE: &str = "Flotilla — a Raft laboratory";
const DESCRIPTION: &str = "A real Raft cluster, simulated in your browser: crash servers, cut the network, write keys, and see every message, every log entry and the reason for each.";

/// Finishes the site that trunk has just built.
pub fn finish() -> Result<()> {
    let site = env::var_os("TRUNK_STAGING_DIR").context("only trunk runs this, after a build")?;
    let site = PathBuf::from(site);
    remove_hidden_files(&site)?;
    let index = site.join("index.html");
    let page = translations::add_to_site(&site, &fs::read_to_string(&index)?)?;
    // `trunk serve` reloads the page by an inline script.
    let is_trunk_serve = page.contains(".well-known/trunk");
    let program_bytes = fs::metadata(site.join(program_name(&site)?))?.len();
    let page = if is_trunk_serve {
        page
    } else {
        pack_program(&site, &page)?
    };
    let page = with_program_size(&page, program_bytes);
    let address = SiteAddress::from_environment()?;
    let tags = address.tags("index.html", TITLE, DESCRIPTION);
    let page = page.replacen("</title>", &format!("</title>{tags}"), 1);

    manual::write_plain_pages(&site, &address, &program_for_chapter(&page)?)?;
    fs::write(site.join("record.go"), recorder_program()?)?;
    if is_trunk_serve {
        let page = page.replace("http-equiv=\"Content-Security-Policy\"", "name=\"policy\"");
        fs::write(index, page)?;
        manual::stamp_plain_pages(&site, "", program_bytes)?;
        return manual::write(&site, &address);
    }
    add_end_marks(&site)?;
    fs::copy(
        root().join("src/js/service-worker.js"),
        site.join(SERVICE_WORKER),
    )?;
    let mut files = Vec::new();
    list(&site, "", &mut files)?;
    files.sort();
    let version = version(&site, &files)?;
    let page = page.replacen("<html ", &format!("<html data-version=\"{version}\" "), 1);
    fs::write(index, &page)?;
    manual::stamp_plain_pages(&site, &version, program_bytes)?;
    fill_worker(&site, &version, &page, &files)?;
    make_package(&site)?;
    crate::notices::write(&site, crate::tools::WASM)?;
    // IIS does not serve this file, so the service worker must not ask for it.
    fs::write(site.join("web.config"), include_str!("web.config"))?;
    // Without this file, GitHub Pages runs Jekyll, which turns the chapters' Markdown into HTML.
    fs::write(site.join(".nojekyll"), "")?;
    // The manual comes last, so that the service worker does not store it.
    manual::write_with_download(&site, &address)
}

/// trunk copies whole folders, with what editors and file managers have left there. Many hosts refuse such files.
fn remove_hidden_files(directory: &Path) -> Result<()> {
    for entry in fs::read_dir(directory)? {
        let entry = entry?;
        match (entry.file_type()?.is_dir(), is_hidden(&entry)) {
            (true, true) => fs::remove_dir_all(entry.path())?,
            (true, false) => remove_hidden_files(&entry.path())?,
            (false, true) => fs::remove_file(entry.path())?,
            (false, false) => {}
        }
    }
    Ok(())
}

pub fn is_hidden(entry: &fs::DirEntry) -> bool {
    let name = entry.file_name().display().to_string();
    name.starts_with('.')
        || name.ends_with('~')
        || ["Thumbs.db", "desktop.ini"].contains(&name.as_str())
}

fn add_end_marks(site: &Path) -> Result<()> {
    let mut files = Vec::new();
    list(site, "", &mut files)?;

    for file in files {
        let mark = match file.rsplit('.').next() {
            Some("js") => format!("self.{END_MARK} = true;"),
            Some("css") => format!("#{END_MARK} {{ display: none; }}"),
            _ => continue,
        };
        let text = fs::read_to_string(site.join(&file))?;
        fs::write(site.join(file), format!("{text}\n{mark}\n{END_COMMENT}\n"))?;
    }
    Ok(())
}

/// Reads the sources now. If they were compiled in, an edit would rebuild this program while it serves the page, which
/// Windows does not allow.
fn recorder_program() -> Result<String> {
    macro_rules! read {
        ($($name:literal),+) => {
            [$(fs::read_to_string(root().join(concat!("extras/recorder/", $name, ".go")))?.as_str()),+]
        };
    }
    Ok(recorder::join(recorder::sources!(read)))
}

fn program_name(site: &Path) -> Result<String> {
    let mut files = Vec::new();
    list(site, "", &mut files)?;
    let program = files.into_iter().find(|file| file.ends_with(".wasm"));
    program.context("the site has no program")
}

/// Replaces the program by a gzipped copy, because many hosts do not compress WebAssembly. Returns `page` with the new name.
fn pack_program(site: &Path, page: &str) -> Result<String> {
    let plain = program_name(site)?;
    let packed = plain.replace(".wasm", PACKED_ENDING);

    let mut gzip = GzEncoder::new(File::create(site.join(&packed))?, Compression::best());
    gzip.write_all(&fs::read(site.join(&plain))?)?;
    gzip.finish()?;
    fs::remove_file(site.join(&plain))?;

    Ok(page.replace(&plain, &packed))
}

/// Tells the progress bar how many bytes the unpacked program has. No header says that.
pub fn with_program_size(page: &str, bytes: u64) -> String {
    page.replacen("<progress ", &format!("<progress max=\"{bytes}\" "), 1)
}

/// The elements with which `page` loads the program, as the chapter needs them: two folders deeper, and without
/// holding up its text.
fn program_for_chapter(page: &str) -> Result<String> {
    let element = |mark: &str, end: &str| {
        let at = page.find(mark)?;
        let rest = &page[page[..at].rfind('<')?..];
        let element = &rest[..rest.find(end)? + end.len()];
        Some(element.replace("=\"./", "=\"../../"))
    };
    let element =
        |mark, end| element(mark, end).with_context(|| format!("index.html lacks {mark}"));

    Ok(format!(
        "<template id=\"program\">{}{}</template>{}{}",
        element("rel=\"modulepreload\"", ">")?,
        element("as=\"fetch\"", ">")?,
        element("id=\"translations\"", "</script>")?,
        element("src=\"./start-", "</script>")?.replace(" blocking=\"render\"", ""),
    ))
}

/// Appends the URL of every file below `directory`, whose own URL is `base`.
pub fn list(directory: &Path, base: &str, files: &mut Vec<String>) -> Result<()> {
    for entry in fs::read_dir(directory)? {
        let entry = entry?;
        let address = format!("{base}{}", entry.file_name().display());
        if entry.file_type()?.is_dir() {
            list(&entry.path(), &format!("{address}/"), files)?;
        } else {
            files.push(address);
        }
    }
    Ok(())
}

/// A hash of the names and contents of all files.
fn version(site: &Path, files: &[String]) -> Result<String> {
    let mut hasher = DefaultHasher::new();
    for file in files {
        (file, fs::read(site.join(file))?).hash(&mut hasher);
    }
    Ok(format!("{:016x}", hasher.finish()))
}

/// Prepends the constants that the worker's script needs.
fn fill_worker(site: &Path, version: &str, page: &str, files: &[String]) -> Result<()> {
    let mut hashes = BTreeMap::new();
    for file in files.iter().filter(|file| is_needed_offline(file)) {
        hashes.insert(file, integrity(&site.join(file))?);
    }

    let worker = site.join(SERVICE_WORKER);
    let rest = fs::read_to_string(&worker)?;
    // Rust's `Debug` output of strings and maps is valid JavaScript.
    let constants = format!(
        "const VERSION = {version:?};\nconst PAGE = {page:?};\nconst FILES = {hashes:#?};\nconst END_MARK = {END_MARK:?};\n\n"
    );
    Ok(fs::write(worker, constants + &rest)?)
}

/// The hashes with which `fetch` checks a file; one of them must fit. A page has none, because some hosts add to pages.
fn integrity(file: &Path) -> Result<String> {
    if file
        .extension()
        .is_some_and(|extension| extension == "html")
    {
        return Ok(String::new());
    }

    let bytes = fs::read(file)?;
    if !file.to_string_lossy().ends_with(PACKED_ENDING) {
        return Ok(sha256(&bytes));
    }

    // If the host sends the program with `Content-Encoding`, `fetch` checks the unpacked bytes.
    let mut unpacked = Vec::new();
    GzDecoder::new(&bytes[..]).read_to_end(&mut unpacked)?;
    Ok(format!("{} {}", sha256(&bytes), sha256(&unpacked)))
}

fn sha256(bytes: &[u8]) -> String {
    format!("sha256-{}", BASE64_STANDARD.encode(Sha256::digest(bytes)))
}

/// The worker gets the page as `PAGE`. The recorder (`.go`) is a download. The page never requests the other excluded
/// files.
fn is_needed_offline(file: &str) -> bool {
    if file.starts_with("locales/") {
        return true;
    }
    ![SERVICE_WORKER, "index.html"].contains(&file)
        && ![".txt", ".go"].iter().any(|end| file.ends_with(end))
}

/// The package's program is a web server for the site.
fn make_package(site: &Path) -> Result<()> {
    let version = env!("CARGO_PKG_VERSION");
    let package = format!(
        r#"{{
  "name": "flotilla",
  "version": "{version}",
  "description": "A Raft laboratory in a web page",
  "license": "MIT",
  "private": true,
  "type": "module",
  "bin": "serve.js"
}}
"#
    );
    fs::write(site.join("package.json"), package)?;
    fs::write(site.join("serve.js"), include_str!("serve.js"))?;
    Ok(fs::write(
        site.join("LICENSE"),
        include_str!("../../LICENSE"),
    )?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hidden_files_are_not_published() -> Result<()> {
        let site = tempfile::tempdir()?;
        fs::create_dir_all(site.path().join("lessons/.idea"))?;
        for file in [
            "a.toml",
            ".DS_Store",
            ".a.toml.swp",
            "a.toml~",
            ".idea/b.xml",
        ] {
            fs::write(site.path().join("lessons").join(file), "")?;
        }

        remove_hidden_files(site.path())?;

        let mut files = Vec::new();
        list(site.path(), "", &mut files)?;
        assert_eq!(files, ["lessons/a.toml"]);
        Ok(())
    }

    #[test]
    fn stores_repeat_worker() {
        assert!(is_needed_offline("repeat-worker.js"));
        assert!(!is_needed_offline("worker.js"));
    }
}
