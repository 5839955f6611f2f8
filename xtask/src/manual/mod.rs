//! Writes the Markdown documents into the site, as the pages in `manual/`, and the chapters and the answers as those
//! in `answers/`.

mod answers;
mod captions;
pub mod chapter;
mod discovery;
mod download;
mod edition;
mod figure;
mod markdown;
mod moved;
mod quiz;
mod table;
#[cfg(test)]
mod tests;

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use self::chapter::ChapterFile;
pub use self::discovery::SiteAddress;
use self::edition::Edition;
pub use self::figure::LABELS as FIGURE_LABELS;
use self::markdown::{Article, escaped};
use crate::process::root;
use crate::site::{list, with_program_size};
use crate::translations::locales;

/// The documents outside `docs` that its pages link to.
const OUTSIDE_DOCS: [&str; 4] = [
    "ARCHITECTURE.md",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "PERFORMANCE.md",
];
const START: &str = "docs/index.md";
const STYLES: [&str; 10] = [
    "fonts.css",
    "tokens.css",
    "workbench/stage/overlay.css",
    "workbench/headline/chips.css",
    "shell/legend.css",
    "workbench/playback/ribbon.css",
    "workbench/stage/message-buttons.css",
    "manual/pages.css",
    "workbench/stage/harm.css",
    "manual/chapter.css",
];

/// Writes the chapters and the answers in every language, and the files that they share with the manual. `program` is
/// the HTML with which a chapter loads the program.
pub fn write_plain_pages(site: &Path, address: &SiteAddress, program: &str) -> Result<()> {
    write_shared_assets(site)?;
    let locales = &locales()?;
    let editions = Vec::from_iter(
        locales
            .iter()
            .map(Some)
            .chain([None])
            .map(|locale| Edition {
                locale,
                locales,
                address,
            }),
    );
    figure::write_files(site, &editions)?;

    let files = ChapterFile::all()?;
    let mut chapters = Vec::new();
    fs::create_dir_all(site.join("course"))?;
    for file in &files {
        chapters.push(file.parse()?);
        fs::copy(root().join(file.path()), site.join(file.path()))?;
    }

    let answers = fs::read_to_string(root().join(answers::SOURCE))?;
    for edition in editions {
        let mut pages = Vec::new();
        for chapter in &chapters {
            pages.push(chapter::page(chapter, &edition, program)?);
        }
        pages.extend(answers::pages(&answers, &chapters, &edition)?);
        edition.write(site, &pages)?;
    }
    Ok(())
}

/// Gives the plain pages the site's version, and the size of the program for their progress bar.
pub fn stamp_plain_pages(site: &Path, version: &str, program_bytes: u64) -> Result<()> {
    let mut files = Vec::new();
    list(&site.join("answers"), "answers/", &mut files)?;
    for file in files.iter().filter(|file| file.ends_with(".html")) {
        let page = fs::read_to_string(site.join(file))?.replace(edition::VERSION, version);
        fs::write(site.join(file), with_program_size(&page, program_bytes))?;
    }
    Ok(())
}

/// Writes the manual, the archive of the whole site that it offers, and the sitemap.
pub fn write_with_download(site: &Path, address: &SiteAddress) -> Result<()> {
    // The archive cannot contain itself, so the pages in it do not link to it.
    write(site, address)?;
    let link = download::write(site)?;
    write_pages(site, &articles()?, &link, address)?;
    address.write_sitemap(site)
}

pub fn write(site: &Path, address: &SiteAddress) -> Result<()> {
    let articles = articles()?;
    write_assets(site, &articles)?;
    write_pages(site, &articles, "", address)
}

fn articles() -> Result<Vec<Article>> {
    let documents = documents()?;
    let mut articles = Vec::new();
    for document in &documents {
        let article = Article::read(document, &documents);
        articles.push(article.with_context(|| document.display().to_string())?);
    }
    Ok(articles)
}

/// The start page, then the documents in the order of its links, then any others.
fn documents() -> Result<Vec<PathBuf>> {
    let mut names = Vec::from(OUTSIDE_DOCS.map(String::from));
    for entry in fs::read_dir(root().join("docs"))? {
        let entry = entry?;
        if !crate::site::is_hidden(&entry) {
            names.push(format!("docs/{}", entry.file_name().display()));
        }
    }
    names.retain(|name| name.ends_with(".md"));
    names.sort();

    let start = fs::read_to_string(root().join(START))?;
    names.sort_by_key(|name| {
        let link = format!("../{name}").replace("../docs/", "");
        let position = start.find(&format!("]({link})"));
        (name != START, position.unwrap_or(usize::MAX))
    });

    names
        .iter()
        .map(|name| Ok(root().join(name).canonicalize()?))
        .collect()
}

fn write_assets(site: &Path, articles: &[Article]) -> Result<()> {
    let manual = site.join("manual");
    fs::create_dir_all(manual.join("pictures"))?;
    for (source, address) in articles.iter().flat_map(|article| &article.pictures) {
        fs::copy(source, manual.join(address)).with_context(|| source.display().to_string())?;
    }
    let preview = discovery::PREVIEW;
    fs::copy(root().join("docs").join(preview), manual.join(preview)).context(preview)?;
    Ok(fs::write(
        manual.join("moved.js"),
        include_str!("moved.js"),
    )?)
}

fn write_shared_assets(site: &Path) -> Result<()> {
    let manual = site.join("manual");
    fs::create_dir_all(&manual)?;
    fs::copy(root().join("styles/icon.svg"), manual.join("icon.svg"))?;
    fs::write(manual.join("theme.js"), include_str!("theme.js"))?;
    fs::write(manual.join("tools.js"), include_str!("tools.js"))?;
    let style = crate::styles::bundle(&STYLES)?;
    // The style sheet lies beside `fonts`, as that of the page does.
    Ok(fs::write(site.join("manual.css"), style)?)
}

fn write_pages(
    site: &Path,
    articles: &[Article],
    download: &str,
    address: &SiteAddress,
) -> Result<()> {
    for article in articles {
        let file = site.join("manual").join(&article.address);
        fs::write(file, page(articles, article, download, address))?;
    }
    Ok(())
}

/// `download` is the HTML that ends the navigation.
fn page(articles: &[Article], shown: &Article, download: &str, address: &SiteAddress) -> String {
    format!(
        include_str!("page.html"),
        title = escaped(&shown.title),
        tags = address.tags(
            &format!("manual/{}", shown.address),
            &shown.title,
            &shown.description
        ),
        moved = moved::links(&shown.address),
        article = shown.html,
        navigation = navigation(articles, shown),
        download = download,
    )
}

/// List items for all pages, and for the sections of the shown one.
fn navigation(articles: &[Article], shown: &Article) -> String {
    let items = articles.iter().map(|article| {
        let sections = (article.address == shown.address).then_some(&article.sections[..]);
        navigation_item(&article.address, &article.title, sections)
    });
    items.collect()
}

/// Only the shown page comes with its `sections`.
fn navigation_item(address: &str, title: &str, sections: Option<&[(String, String)]>) -> String {
    let title = escaped(title);
    let Some(sections) = sections else {
        return format!("<li><a href=\"{address}\">{title}</a></li>\n");
    };

    let mut item = format!("<li><a href=\"{address}\" aria-current=\"page\">{title}</a><ul>\n");
    for (anchor, heading) in sections {
        item += &format!("<li><a href=\"#{anchor}\">{}</a></li>\n", escaped(heading));
    }
    item + "</ul></li>\n"
}
