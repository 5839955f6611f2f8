//! Checks the Markdown documentation: every scenario in it parses and meets its expectations,
//! every link has a target, and every table is whole.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use flotilla_course as course;
use flotilla_explain::Run;
use flotilla_simulator::scenario::{LectureScript, is_lecture, parse};

/// The path and text of each document.
fn documents() -> Vec<(PathBuf, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let files = |directory: PathBuf| {
        let entries = fs::read_dir(directory).expect("there are documents");
        entries.map(|entry| entry.expect("it can be read").path())
    };
    files(root.to_owned())
        .chain(files(root.join("docs")))
        .filter(|path| path.extension().is_some_and(|extension| extension == "md"))
        .map(|path| {
            let text = fs::read_to_string(&path).expect("it is text");
            (path, text)
        })
        .collect()
}

fn toml_blocks(document: &str) -> impl Iterator<Item = &str> {
    let after_marks = document.split("```toml\n").skip(1);
    after_marks.filter_map(|rest| rest.split("```").next())
}

#[test]
fn documented_scenarios_hold() {
    let documents = documents();
    let scenarios = documents
        .iter()
        .flat_map(|(path, document)| toml_blocks(document).map(move |text| (path.display(), text)));
    let mut count = 0;
    for (name, text) in scenarios {
        if is_lecture(text) {
            LectureScript::parse(text).unwrap_or_else(|errors| panic!("{name}: {errors:?}"));
            continue;
        }
        let scenario = parse(text).unwrap_or_else(|errors| panic!("{name}: {errors:?}"));
        if let Some(lesson) = &scenario.lesson {
            assert_eq!(course::check(&scenario, lesson.seeds.clone()), [], "{name}");
        }
        let seed = scenario.seed;
        let mut run = Run::new(Arc::new(scenario), seed);
        run.run_to_end();
        assert!(run.is_ok(), "{name}: {:?}", run.failures());
        count += 1;
    }
    assert!(count > 0, "the documentation shows no scenario");
}

/// The link anchor of each heading.
fn anchors(document: &str) -> Vec<String> {
    let headings = document.lines().filter(|line| line.starts_with('#'));
    let anchor = |heading: &str| {
        let words = heading.trim_start_matches('#').trim().to_lowercase();
        let kept = words
            .chars()
            .filter(|c| c.is_alphanumeric() || " -".contains(*c));
        kept.map(|c| if c == ' ' { '-' } else { c }).collect()
    };
    headings.map(anchor).collect()
}

#[test]
fn document_links_resolve() {
    for (path, document) in documents() {
        let links = document.split("](").skip(1);
        let links = links.filter_map(|rest| rest.split(')').next());
        for link in links.filter(|link| !link.contains("://")) {
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = match file {
                "" => path.clone(),
                file => path.parent().expect("it is in a folder").join(file),
            };
            assert!(target.exists(), "{}: {link}", path.display());
            if !anchor.is_empty() {
                let text = fs::read_to_string(&target).expect("it is text");
                let is_there = anchors(&text).iter().any(|other| other == anchor);
                assert!(is_there, "{}: {link}", path.display());
            }
        }
    }
}

/// The numbers of the lines, from 1, whose table has another number of cells in its heading.
fn uneven_rows(document: &str) -> Vec<usize> {
    let mut uneven = Vec::new();
    let mut is_code = false;
    let mut heading_bars = None;

    for (number, line) in (1..).zip(document.lines().map(str::trim)) {
        if line.starts_with("```") {
            is_code = !is_code;
        }

        // Only an empty line ends a table, so the rest of a wrapped row is a row, too.
        if is_code || line.is_empty() {
            heading_bars = None;
            continue;
        }

        // A bar divides cells even between backticks, unless it is escaped.
        let bars = line.replace(r"\|", "").matches('|').count();
        match heading_bars {
            None if line.starts_with('|') => heading_bars = Some(bars),
            Some(expected) if bars != expected => uneven.push(number),
            None | Some(_) => {}
        }
    }
    uneven
}

#[test]
fn table_rows_have_as_many_cells_as_their_heading() {
    let mut uneven = Vec::new();
    for (path, document) in documents() {
        for line in uneven_rows(&document) {
            uneven.push(format!("{}:{line}", path.display()));
        }
    }
    assert!(
        uneven.is_empty(),
        "keep each row on one line, and escape each bar inside a cell: {uneven:#?}"
    );
}

#[test]
fn wrapped_row_and_bare_bar_are_uneven() {
    let table = "| a | b |\n| --- | --- |\n";
    assert_eq!(uneven_rows(&format!("{table}| one | two\nmore |")), [3, 4]);
    assert_eq!(uneven_rows(&format!("{table}| `x | y` | z |")), [3]);
    assert_eq!(uneven_rows(&format!("{table}| `x \\| y` | z |")), [0; 0]);
    assert_eq!(uneven_rows(&format!("```\n{table}| x |\n```")), [0; 0]);
}
