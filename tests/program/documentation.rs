//! Checks the Markdown documentation: every scenario in it parses and meets its expectations, and
//! every link has a target.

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
