//! Joins the files in `styles`, so that a visitor waits for one style sheet.
//!
//! trunk's minifier would shorten the colours, which the canvas reads as six digits. The crate `minifier` breaks a sum
//! inside `max()`.
//!
//! Take care with `:has()`. Chromium treats all rules of the form `A:has(…) B` as one: a change within any `A` restyles
//! every element there that looks like some `B`. So let no such rule end in `*`, and let `body` or `#app` with `:has()`
//! only set a variable. Otherwise each new entry restyles the page.

use std::fs;

use anyhow::{Context, Result};

use crate::process::{root, write_if_changed};

/// In the order of the cascade: a later file overrides an earlier one.
const OF_THE_PAGE: &[&str] = &[
    "fonts.css",
    "tokens.css",
    "page.css",
    "parts.css",
    "scene.css",
    "panels.css",
    "tables.css",
    "timers.css",
    "views.css",
    "metrics.css",
    "menus.css",
    "layout.css",
    "clients.css",
    "places.css",
    "details.css",
    "settings.css",
    "why.css",
    "decision.css",
    "story.css",
    "files.css",
    "recorded.css",
    "pictures.css",
    "help.css",
    "lessons.css",
    "course.css",
    "be-the-server.css",
    "harm.css",
    "challenge.css",
    "proof.css",
    "exam.css",
    "twins.css",
    "rules.css",
    "presentation.css",
    "handout.css",
    "slide-chooser.css",
    "grading.css",
    "homework.css",
    "worksheets.css",
    "phone.css",
];

/// Writes the style sheet that `index.html` names.
pub fn write_for_the_page() -> Result<()> {
    write_if_changed("target/flotilla.css", &bundle(OF_THE_PAGE)?)
}

/// The named files as one, without comments, line breaks and indentation.
pub fn bundle(names: &[&str]) -> Result<String> {
    let mut rules = String::new();
    for name in names {
        let source = fs::read_to_string(root().join("styles").join(name))
            .with_context(|| format!("cannot read styles/{name}"))?;
        for part in source.split("*/") {
            rules += part.split_once("/*").map_or(part, |(code, _comment)| code);
        }
    }
    Ok(Vec::from_iter(rules.split_ascii_whitespace()).join(" "))
}
