//! Each address of the chapters must be pinned, so that a later edit cannot break it unnoticed.
//!
//! `cargo xtask course` sets `ADD_PINS`, which appends the missing lines. It never changes a line.

use std::fs;

use flotilla_chapter::{Block, Chapter, SlideBlock};
use flotilla_course::{CHAPTERS, FIGURES, Figure, FigureMoment};
use flotilla_raft::{LogIndex, Role};
use flotilla_simulator::sim::Server;

use crate::chapter::{course_file, file_of};

/// A line's first word is its address. Returns the text of the file.
fn assert_pinned(file: &str, lines: &[String]) -> String {
    let path = format!("{}/../../tests/{file}", env!("CARGO_MANIFEST_DIR"));
    let mut pins = fs::read_to_string(&path).expect(file);
    for line in lines {
        if pins
            .lines()
            .all(|pin| pin.split(' ').next() != line.split(' ').next())
        {
            assert!(
                std::env::var_os("ADD_PINS").is_some(),
                "{file} lacks “{line}”; run `cargo xtask course`"
            );
            pins += &format!("{line}\n");
            fs::write(&path, &pins).expect(file);
        }
    }
    pins
}

#[test]
fn each_anchor_and_each_slide_is_pinned() {
    let mut anchors = Vec::new();
    let mut slides = Vec::new();
    for name in CHAPTERS.iter().map(|chapter| chapter.name) {
        let text = course_file(&format!("{name}.md"));
        for block in Chapter::parse(name, &text).expect(name).blocks {
            let (own_anchors, own_slides) = addresses_of(block);
            anchors.extend(
                own_anchors
                    .iter()
                    .map(|anchor| format!("{name}.html#{anchor}")),
            );
            slides.extend(own_slides.iter().map(|slide| format!("{name}/{slide}")));
        }
    }

    assert_pinned("data/published-chapters.txt", &anchors);
    assert_pinned("stored/slides.txt", &slides);
}

/// Its anchors, and its slides with what they show.
fn addresses_of(block: Block<'_>) -> (Vec<String>, Vec<String>) {
    match block {
        Block::Heading { id, .. } => (vec![id], Vec::new()),
        Block::Slide(SlideBlock {
            id, title: text, ..
        }) => {
            let longest = text
                .split(|letter: char| !letter.is_alphabetic())
                .filter(|word| !word.starts_with("with"))
                .max_by_key(|word| word.len());
            (
                Vec::new(),
                vec![format!("{id} {}", longest.unwrap_or_default())],
            )
        }
        Block::Figure(block) if block.is_diagram() => (
            vec![format!("figure-{}", block.id)],
            vec![format!("{} diagram", block.id)],
        ),
        Block::Figure(block) => {
            let figure = Figure::find(block.id).expect(block.id);
            let file = file_of(figure);
            let slides = file.lesson.cards.iter().map(|caption| {
                let side = caption.in_figure.side.unwrap_or(file.runs.first_side);
                format!("{}/{} {}", figure.id, caption.id, side.name())
            });
            (
                figure
                    .names
                    .iter()
                    .map(|name| format!("figure-{name}"))
                    .collect(),
                slides.collect(),
            )
        }
        _ => Default::default(),
    }
}

#[test]
fn each_address_keeps_its_roles_terms_and_logs() {
    let names = FIGURES.iter().flat_map(|figure| figure.names);
    let states = Vec::from_iter(names.map(|name| {
        let (run, _) = FigureMoment::find(name)
            .and_then(FigureMoment::open)
            .expect(name);
        let servers = Vec::from_iter(run.world().servers().iter().map(state_of));
        format!("{name} {}", servers.join("; "))
    }));

    let pins = assert_pinned("stored/figures.txt", &states);

    for pin in pins.lines().filter(|line| !line.starts_with('#')) {
        assert!(
            states.iter().any(|state| state == pin),
            "this has changed: {pin}"
        );
    }
}

fn state_of(server: &Server) -> String {
    let role = match server.node().map(|node| node.role()) {
        None => "down",
        Some(Role::Follower) => "follower",
        Some(Role::PreCandidate { .. }) => "pre-candidate",
        Some(Role::Candidate { .. }) => "candidate",
        Some(Role::Leader(_)) => "leader",
    };
    let log = server.log();
    let terms = (1..=log.last_index().0).filter_map(|index| Some(log.get(LogIndex(index))?.term.0));
    format!(
        "{role} {} {:?}",
        server.hard_state().current_term,
        Vec::from_iter(terms)
    )
}
