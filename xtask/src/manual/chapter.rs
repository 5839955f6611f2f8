//! Makes the page of a chapter in each language.

use std::fs;

use anyhow::{Context, Error, Result};
use flotilla_chapter::{Block, Chapter, LinkTarget, QuestionBlock};

use super::edition::{Edition, PlainPage, TO_LESSON};
use super::figure::{self, FigureHtml};
use super::markdown::{chapter_address, escaped, inline_html};
use super::{quiz, table};
use crate::process::root;

/// The context, in the translations, of the labels that the figures of all chapters share.
pub const LABEL_CONTEXT: &str = "figure";

/// Each Markdown file in `course` is a chapter.
pub struct ChapterFile {
    name: String,
    text: String,
}

impl ChapterFile {
    /// In the order of their names.
    pub fn all() -> Result<Vec<Self>> {
        let mut files = Vec::new();
        for entry in fs::read_dir(root().join("course"))? {
            let entry = entry?;
            if let Some(name) = entry.file_name().to_string_lossy().strip_suffix(".md")
                && !crate::site::is_hidden(&entry)
            {
                files.push(Self {
                    name: name.to_owned(),
                    text: fs::read_to_string(entry.path())?,
                });
            }
        }
        files.sort_by(|one, other| one.name.cmp(&other.name));
        Ok(files)
    }

    /// The same in the project and in the site, where the slides read the file.
    pub fn path(&self) -> String {
        format!("course/{}.md", self.name)
    }

    pub fn parse(&self) -> Result<Chapter<'_>> {
        Chapter::parse(&self.name, &self.text)
            .map_err(Error::msg)
            .with_context(|| self.path())
    }
}

pub(super) fn title<'e>(chapter: &Chapter<'e>, edition: &'e Edition) -> &'e str {
    edition.translated(Some(chapter.name), chapter.title)
}

/// `program` is the HTML that loads the program of `index.html`.
pub(super) fn page(chapter: &Chapter<'_>, edition: &Edition, program: &str) -> Result<PlainPage> {
    let translated = |english| edition.translated(Some(chapter.name), english).to_owned();
    let mut sections = Vec::new();
    let mut html = element("h1", chapter.title, chapter.name, edition);
    html += &element("p", chapter.introduction, chapter.name, edition);
    for block in &chapter.blocks {
        html += &block_html(block, chapter.name, edition)?;
        if let Block::Heading { text, id, .. } = block {
            sections.push((id.clone(), translated(*text)));
        }
    }

    Ok(PlainPage {
        name: chapter.name.to_owned(),
        class: "chapter",
        title: translated(chapter.title),
        description: translated(chapter.introduction),
        sections,
        html: html + figure::DOWNLOAD,
        scripts: Some(figure::script_tags() + program),
    })
}

fn block_html(block: &Block<'_>, chapter: &str, edition: &Edition) -> Result<String> {
    let element = |tag: &str, english: &str| element(tag, english, chapter, edition);
    let plain = |english: &str| escaped(edition.translated(Some(chapter), english));
    Ok(match block {
        Block::Heading { text, id, about } => {
            // *Learn* does not list a section without keywords, so `bookmark.js` takes it for the end.
            let class = match about.get("keywords") {
                Some(_) => "",
                None => " class=\"closing\"",
            };
            format!("<h2 id=\"{id}\"{class}>{}</h2>\n", plain(text))
        }
        Block::Slide(_) | Block::Ask(_) => String::new(),
        Block::Rule(text) => {
            format!("<div class=\"rule\">{}</div>\n", element("p", text))
        }
        Block::Paragraph(text) => element("p", text),
        Block::List { tag, items } => {
            let items = String::from_iter(items.iter().map(|item| element("li", item)));
            format!("<{tag}>\n{items}</{tag}>\n")
        }
        Block::Table(table) => table::html(table, chapter, edition),
        Block::Figure(figure) => FigureHtml(figure).in_chapter(edition)?,
        Block::Practice(links) => practice_links(links, edition)?,
        Block::Question(QuestionBlock {
            question, answer, ..
        }) => format!(
            "<details>{}{}</details>\n",
            element("summary", question),
            element("p", answer)
        ),
        Block::Quiz(quiz) => quiz::html(quiz, chapter, edition),
        Block::Onward(words, target) => {
            let address = address_of(target, edition)?;
            format!(
                "<p class=\"onward\"><a href=\"{address}\">{}</a></p>\n",
                plain(words)
            )
        }
    })
}

fn address_of(target: &LinkTarget<'_>, edition: &Edition) -> Result<String> {
    Ok(match target {
        LinkTarget::Lesson(id) => edition.address_in_app(&format!("lesson/{id}")),
        LinkTarget::BeTheServer(id) => edition.address_in_app(&format!("be-the-server/{id}")),
        LinkTarget::Lab(name) => edition.address_in_app(&format!("lab/{name}")),
        LinkTarget::Chapter(file) => {
            chapter_address(file).with_context(|| format!("{file} is no chapter"))?
        }
    })
}

/// They open a new tab, because a lesson does not lead back to the chapter.
fn practice_links(links: &[(&str, LinkTarget<'_>)], edition: &Edition) -> Result<String> {
    let mut html = format!(
        "<p class=\"sources practise\"><span>{}</span>",
        edition.label(TO_LESSON)
    );
    for (title, target) in links {
        // A lesson's own file provides the translations of its title.
        let context = match target {
            LinkTarget::Lesson(id) => Some(*id),
            LinkTarget::BeTheServer(_) | LinkTarget::Lab(_) | LinkTarget::Chapter(_) => None,
        };
        html += &format!(
            "<a href=\"{}\" target=\"_blank\">{}</a>",
            address_of(target, edition)?,
            escaped(edition.translated(context, title))
        );
    }
    Ok(html + "</p>\n")
}

pub(super) fn element(tag: &str, english: &str, chapter: &str, edition: &Edition) -> String {
    format!(
        "<{tag}>{}</{tag}>\n",
        inline_html(edition.translated(Some(chapter), english))
    )
}
