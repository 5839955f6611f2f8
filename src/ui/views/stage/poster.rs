//! The stage for a saved picture or a printout: with the logs beside it, the sentence above it and the ribbon below
//! it, so that it explains itself.

use flotilla_app::session::Session;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::{
    Chip, Label, Scene, SentenceEntry, SentencePiece, View, sentence_pieces,
};
use flotilla_explain::wording::EntryFate;
use flotilla_raft::Term;
use flotilla_text::i18n::{Lang, line_pieces};

use super::frame::draw_at_rest;
use super::layout::Layout;
use super::marks::Brush;
use super::player::PlayerInputs;
use super::rafts::Rafts;
use super::ribbon::RibbonPicture;
use super::river::Mouth;
use super::sizes::Sizes;
use super::still::draw_with_logs;
use super::{commit_note, decision};
use crate::ui::widgets::pen::{Anchor, Font, Pen};
use crate::ui::widgets::point::Point;

/// The ring and the logs have the same size in every window.
const SIZE: (f64, f64) = (1200.0, 420.0);
const RING: (f64, f64) = (520.0, SIZE.1);
const RIBBON_HEIGHT: f64 = 46.0;
const CHIP_LETTERS: usize = 8;
const GAP: f64 = 12.0;
const BELIEF_SIZE: f64 = 22.0;

/// The stage's corner is the origin, so the sentence has negative coordinates.
pub(super) fn draw(pen: &Pen, setting: &PlayerInputs) {
    let session = &setting.session;
    let lang = setting.lang;
    if let Some(scene) = session.known_scene()
        && let Some(belief) = session.known_headline(lang)
    {
        return belief_and_ring(pen, &belief, &scene, lang);
    }

    let mut scene = session.scene_with_decision();
    scene.lost.clear();
    scene.is_untouched = false;
    scene.spotlight = Default::default();

    let (width, height) = SIZE;
    let view = session.view();
    sentence(pen, &view, &session.names(), width, lang);
    // A card or a figure may sketch, simplify or hide the entries of its run.
    if scene.last_index == 0 || scene.is_figure || session.is_card() {
        draw_with_logs(pen, &scene, SIZE, lang);
    } else {
        ring_and_whole_logs(pen, session, &mut scene, lang);
    }

    let axis = session.time().axis();
    pen.transformed(Point::new(0.0, height + GAP), 0.0, &|| {
        let ribbon = RibbonPicture {
            size: (width, RIBBON_HEIGHT),
            overhang: 0.0,
            axis,
            now: view.now,
            named_writes: view.named_writes(),
            lang,
            names: session.names(),
            hidden: session.hidden(),
        };
        session.timeline(|timeline| ribbon.draw(pen, timeline));

        let x = (width - 2.0) * scene.now / axis.0 as f64;
        ribbon.playhead(pen, x + 1.0);
    });
}

/// The logs and the ribbon would tell what the server cannot know. Its table of logs is a picture of its own.
fn belief_and_ring(pen: &Pen, belief: &str, scene: &Scene, lang: Lang) {
    let start = Point::new(0.0, -BELIEF_SIZE / 2.0 - GAP);
    let font = Font::Bold(BELIEF_SIZE);
    pen.write_at(Anchor::Start, belief, start, font, &pen.theme.ink);

    ring(pen, scene, &[], lang);
}

fn ring(pen: &Pen, scene: &Scene, rivers: &[Mouth], lang: Lang) {
    let layout = Layout::of(scene, RING.into(), &scene.groups, rivers);
    pen.transformed(Point::default(), 0.0, &|| {
        pen.clip_to(RING);
        pen.magnify(layout.scale);
        draw_at_rest(pen, scene, &layout, lang);
    });
}

fn ring_and_whole_logs(pen: &Pen, session: &Session, scene: &mut Scene, lang: Lang) {
    let foot = scene.decision.as_ref().map_or(0.0, |_| decision::FOOT);
    let note = session.view().commit_note;
    let head = note.as_ref().map_or(0.0, |_| commit_note::HEAD);
    let size = (SIZE.0 - RING.0, SIZE.1 - head - foot);
    let rafts = Rafts::of_run(session, scene, size).lowered(head);
    let scene = rafts.scene;

    ring(pen, scene, &rafts.rivers, lang);
    pen.transformed(Point::new(RING.0, 0.0), 0.0, &|| {
        if let Some(note) = &note {
            let words = session.names().in_sentence(&note.say(lang), lang);
            commit_note::draw(pen, note, &words, &rafts);
        }
        rafts.draw(pen);
        decision::draw(pen, scene, &rafts, lang);
    });
}

/// `None` for a command that is too long for a chip, and stays text.
fn sentence_chip(entry: SentenceEntry) -> Option<Chip> {
    (entry.command.chars().count() <= CHIP_LETTERS).then(|| Chip {
        term: if entry.fate == EntryFate::Requested {
            Term::ZERO
        } else {
            entry.term
        },
        label: Label::new(&[entry.command]),
        is_committed: entry.fate == EntryFate::Committed,
        differs: entry.fate == EntryFate::Removed,
        hides_term: true,
        ..Chip::default()
    })
}

/// A part of a line.
enum SentenceRun {
    /// A run of words is one text, so that programs with other fonts space it well.
    Words(String),
    Chip(Chip),
}

/// The pieces between which a line may break.
fn unbroken_runs(piece: SentencePiece) -> Vec<SentenceRun> {
    let words = |text: &str| {
        let pieces = line_pieces(text);
        pieces
            .map(|word| SentenceRun::Words(word.to_owned()))
            .collect()
    };
    match piece {
        SentencePiece::Words(text) => words(&text),
        SentencePiece::Entry(entry) => match sentence_chip(entry) {
            Some(chip) => vec![SentenceRun::Chip(chip)],
            None => words(entry.command),
        },
    }
}

/// Breaks the sentence into lines that end above the origin.
fn sentence(pen: &Pen, view: &View, names: &ServerNames, width: f64, lang: Lang) {
    let size = (width / 42.0).clamp(16.0, 26.0);
    let font = Font::Bold(size);
    let text = names.in_sentence(&view.narration.sentence.say(lang), lang);
    let pieces = sentence_pieces(&text, &view.narration, &view.logs, lang);
    let chip_sizes = |chip: &Chip| Sizes::with_text(1.4).around(chip.letters());

    let mut runs: Vec<(Point, SentenceRun)> = Vec::new();
    let mut at = Point::default();
    for next in pieces.into_iter().flat_map(unbroken_runs) {
        let advance = match &next {
            SentenceRun::Words(word) => pen.measure(word, font),
            SentenceRun::Chip(chip) => chip_sizes(chip).chip.0,
        };
        if at.x > 0.0 && at.x + advance > width {
            at = Point::new(0.0, at.y + 1.35 * size);
        }
        match (runs.last_mut(), next) {
            (Some((start, SentenceRun::Words(run))), SentenceRun::Words(word))
                if start.y == at.y =>
            {
                run.push_str(&word)
            }
            (_, next) => runs.push((at, next)),
        }
        at.x += advance;
    }

    for (start, run) in runs {
        let start = start.moved(0.0, -at.y - size / 2.0 - GAP);
        match run {
            SentenceRun::Words(run) => {
                pen.write_at(Anchor::Start, &run, start, font, &pen.theme.ink)
            }
            SentenceRun::Chip(chip) => {
                let sizes = chip_sizes(&chip);
                Brush { pen, sizes }.chip(start.moved(sizes.chip.0 / 2.0, 0.0), &chip);
            }
        }
    }
}
