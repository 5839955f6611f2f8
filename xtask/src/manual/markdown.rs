//! Turns one Markdown document into HTML whose links work in the site.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Result;
use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd, html};

#[derive(Default)]
pub struct Article {
    /// Relative to `manual/`, like all addresses here.
    pub address: String,
    pub title: String,
    /// The text of the first paragraph.
    pub description: String,
    /// The anchor and the text of each heading of the second level.
    pub sections: Vec<(String, String)>,
    /// The file and the address of each picture.
    pub pictures: Vec<(PathBuf, String)>,
    pub html: String,
}

impl Article {
    /// `documents` are the canonical paths of all documents that become pages.
    pub fn read(document: &Path, documents: &[PathBuf]) -> Result<Self> {
        let text = fs::read_to_string(document)?;
        let mut events: Vec<_> = Parser::new_ext(&text, Options::ENABLE_TABLES).collect();
        let mut article = Self {
            address: address(document),
            description: first_paragraph(&events),
            ..Self::default()
        };

        article.name_headings(&mut events);
        article.move_pictures(&mut events, document);
        redirect_links(&mut events, document, documents);

        let mut body = String::new();
        html::push_html(&mut body, events.into_iter());
        // Wide tables and code scroll by themselves, also by keyboard.
        article.html = body
            .replace("<table>", "<div class=\"table\" tabindex=\"0\"><table>")
            .replace("</table>", "</table></div>")
            .replace("<pre>", "<pre tabindex=\"0\">");
        Ok(article)
    }

    fn name_headings(&mut self, events: &mut [Event]) {
        let mut anchors = Vec::new();
        for place in 0..events.len() {
            let (before, after) = events.split_at_mut(place + 1);
            let Event::Start(Tag::Heading { level, id, .. }) = &mut before[place] else {
                continue;
            };
            let heading = plain_text(after);
            let anchor = anchor(&heading, &anchors);
            *id = Some(anchor.clone().into());
            match level {
                HeadingLevel::H1 => self.title = heading,
                HeadingLevel::H2 => self.sections.push((anchor.clone(), heading)),
                _ => {}
            }
            anchors.push(anchor);
        }
    }

    fn move_pictures(&mut self, events: &mut [Event], document: &Path) {
        for event in events {
            if let Event::Start(Tag::Image { dest_url, .. }) = event {
                let file = document.with_file_name(&**dest_url);
                let name = file.file_name().unwrap_or_default();
                let address = format!("pictures/{}", name.display());
                *dest_url = address.clone().into();
                self.pictures.push((file, address));
            }
        }
    }
}

fn address(document: &Path) -> String {
    let name = document.file_stem().unwrap_or_default();
    format!("{}.html", name.display()).to_lowercase()
}

fn first_paragraph(events: &[Event]) -> String {
    let start = events
        .iter()
        .position(|event| *event == Event::Start(Tag::Paragraph));
    plain_text(&events[start.unwrap_or_default()..])
}

/// The text up to the next end of a heading or a paragraph.
fn plain_text(events: &[Event]) -> String {
    let mut plain = String::new();
    for event in events {
        match event {
            Event::Text(text) | Event::Code(text) => plain += text,
            Event::SoftBreak => plain.push(' '),
            Event::End(TagEnd::Heading(_) | TagEnd::Paragraph) => break,
            _ => {}
        }
    }
    plain
}

/// The anchor that GitHub gives the heading, so that a link works in both places.
pub fn anchor(heading: &str, taken: &[String]) -> String {
    let plain = flotilla_chapter::anchor(heading);

    let mut anchor = plain.clone();
    let mut number = 0;
    while taken.contains(&anchor) {
        number += 1;
        anchor = format!("{plain}-{number}");
    }
    anchor
}

/// The site has no source code, so a link to a source file becomes plain text.
fn redirect_links(events: &mut Vec<Event>, document: &Path, documents: &[PathBuf]) {
    let mut is_kept = true;
    events.retain_mut(|event| match event {
        Event::Start(Tag::Link { dest_url, .. }) => {
            let target = target(dest_url, document, documents);
            is_kept = target.is_some();
            *dest_url = target.unwrap_or_default().into();
            is_kept
        }
        Event::End(TagEnd::Link) => is_kept,
        _ => true,
    });
}

fn target(link: &str, document: &Path, documents: &[PathBuf]) -> Option<String> {
    if link.starts_with('#') || link.contains("://") {
        return Some(link.to_owned());
    }
    let (file, anchor) = link.split_at(link.find('#').unwrap_or(link.len()));
    let file = document.with_file_name(file).canonicalize().ok()?;
    documents.contains(&file).then(|| address(&file) + anchor)
}

/// The address in the site for a link from one chapter to another, such as `name.md#anchor`.
pub fn chapter_address(link: &str) -> Option<String> {
    let (name, anchor) = link.split_once(".md")?;
    (!name.contains('/')).then(|| format!("{name}.html{anchor}"))
}

/// Converts one line of a chapter. HTML in it stays text.
pub fn inline_html(line: &str) -> String {
    let events = Parser::new(line).filter_map(|event| match event {
        Event::Start(Tag::Paragraph) | Event::End(TagEnd::Paragraph) => None,
        Event::Html(text) | Event::InlineHtml(text) => Some(Event::Text(text)),
        Event::Start(mut tag) => {
            if let Tag::Link { dest_url, .. } = &mut tag
                && let Some(address) = chapter_address(dest_url)
            {
                *dest_url = address.into();
            }
            Some(Event::Start(tag))
        }
        event => Some(event),
    });
    let mut out = String::new();
    html::push_html(&mut out, events);
    out
}

/// Escapes the text of an HTML element or attribute.
pub fn escaped(text: &str) -> String {
    html_escape::encode_double_quoted_attribute(text).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn anchors_match_github() {
        let heading = "What `append_once` does, and why?";
        assert_eq!(anchor(heading, &[]), "what-append_once-does-and-why");
        assert_eq!(anchor("Go", &["go".into(), "go-1".into()]), "go-2");
    }
}
