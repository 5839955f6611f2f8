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
    "base/controls.css",
    "base/parts.css",
    "workbench/stage/overlay.css",
    "workbench/headline/chips.css",
    "shell/legend.css",
    "workbench/playback/ribbon.css",
    "workbench/stage/message-buttons.css",
    "base/panel.css",
    "workbench/clients/operations.css",
    "workbench/events.css",
    "base/tabs.css",
    "workbench/playback/branches.css",
    "workbench/logs/table.css",
    "workbench/logs/beside.css",
    "workbench/logs/rows.css",
    "workbench/logs/entry.css",
    "workbench/logs/repair.css",
    "workbench/logs/verdict.css",
    "workbench/logs/knowledge.css",
    "workbench/logs/all-stores.css",
    "workbench/timers.css",
    "workbench/network.css",
    "workbench/figure2.css",
    "workbench/diagram/chart.css",
    "workbench/inspector.css",
    "workbench/diagram/client-history.css",
    "workbench/metrics.css",
    "base/menus.css",
    "base/frame.css",
    "shell/header.css",
    "workbench/headline/line.css",
    "workbench/marks.css",
    "workbench/deck.css",
    "workbench/clients/requests.css",
    "workbench/actions/row.css",
    "workbench/playback/bar.css",
    "windows/large-tight-low.css",
    "windows/upright.css",
    "windows/phone.css",
    "workbench/clients/cards.css",
    "places/first-screens.css",
    "workbench/details/side-panel.css",
    "workbench/why/selection.css",
    "workbench/details/tabs.css",
    "workbench/actions/members.css",
    "workbench/safety.css",
    "workbench/settings.css",
    "workbench/why/answer.css",
    "workbench/decision.css",
    "workbench/story.css",
    "workbench/editor-seeds-exports.css",
    "workbench/recorded.css",
    "workbench/pictures.css",
    "shell/help.css",
    "places/learn/lessons.css",
    "places/learn/card.css",
    "places/learn/course.css",
    "places/learn/be-the-server.css",
    "workbench/stage/harm.css",
    "places/learn/challenge.css",
    "places/learn/argument.css",
    "places/exam.css",
    "workbench/twins.css",
    "places/rules.css",
    "places/teach/presentation.css",
    "places/teach/handout.css",
    "places/teach/quiz.css",
    "places/teach/slide-chooser.css",
    "places/teach/grading.css",
    "places/teach/homework.css",
    "places/learn/worksheets.css",
    "windows/phone-lab.css",
    "windows/low-lab.css",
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
