//! Draws the logs of a figure of the chapter, in its still and while it plays.

use flotilla_text::i18n::Lang;

use super::FigurePicture;
use crate::ui::views::stage::decision;
use crate::ui::views::stage::rafts::Rafts;
use crate::ui::views::stage::texts::SceneTexts;
use crate::ui::widgets::pen::{Anchor, Font, Pen};
use crate::ui::widgets::point::Point;

/// The width of the column with the servers' terms.
const TERMS: f64 = 70.0;
/// The opacity of the veil over the entries before the subject.
const VEIL: f64 = 0.5;

pub(super) fn draw(pen: &Pen, picture: &FigurePicture, size: (f64, f64), lang: Lang) {
    let FigurePicture { figure, scene, .. } = picture;
    let theme = pen.theme;
    let width = size.0 - if figure.has_row_terms { TERMS } else { 0.0 };
    let rafts = Rafts::new(scene, (width, size.1));
    rafts.draw(pen);

    // A decision has its own outlines.
    if let Some(subject) = figure.subject
        && scene.decision.is_none()
    {
        for (middle, size) in (1..subject).filter_map(|index| rafts.column_of(index)) {
            pen.faint(VEIL, &|| {
                _ = pen.rounded(middle, size, 0.0).fill(&theme.panel)
            });
        }
        if let Some((middle, (width, height))) = rafts.column_of(subject) {
            pen.rounded(middle, (width + 2.0, height), 8.0)
                .stroke(&theme.accent, 1.5);
        }
    }

    decision::draw(pen, scene, &rafts, lang);

    if let Some(values) = &picture.values
        && let Some(&(_, y)) = rafts.rows.last()
    {
        let below_logs = Point::new(width / 2.0, y + 1.11 * rafts.row);
        pen.write(values, below_logs, Font::Bold(15.0), &theme.ink);
    }

    if figure.has_row_terms {
        for &(server, y) in &rafts.rows {
            let term = server.node.term;
            let words = SceneTexts::new(lang).term(term);
            let at = Point::new(width, y);
            pen.write_at(
                Anchor::Start,
                &words,
                at,
                Font::Plain(13.0),
                theme.deep(term),
            );
        }
    }
}
