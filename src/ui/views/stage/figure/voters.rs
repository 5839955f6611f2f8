//! Draws each leader's groups of voters with their copies, as the lab does below the logs of a joint change.

use flotilla_app::members::VoterGroup;
use flotilla_text::i18n::{Lang, catalogue};

use crate::ui::views::logs::texts::LogsTexts;
use crate::ui::views::stage::texts::SceneTexts;
use crate::ui::views::stage::{Brush, Sizes};
use crate::ui::widgets::pen::{Anchor, Font, Pen};
use crate::ui::widgets::point::Point;

const ROW: f64 = 20.0;
/// A heading, and the three groups of two leaders.
pub(super) const HEIGHT: f64 = 3.9 * ROW;
/// Each server has its own column, so the overlap of two groups shows.
const COLUMN: f64 = 23.0;
const FIRST_COLUMN: f64 = 126.0;
const TEXT: f64 = 12.0;

catalogue! {
    VoterTexts {
        heading: "Voters that store the leader's last entry";
        /// Beside the old voters, at the end of a joint change. Keep it short.
        retired: "no longer needed";
    }
}

pub(super) fn draw(pen: &Pen, groups: &[VoterGroup], corner: Point, lang: Lang) {
    let voters = groups.iter().flat_map(|group| group.voters.iter());
    let Some(last) = voters.max() else {
        return;
    };
    let counts = FIRST_COLUMN + COLUMN * (last.index() as f64 + 0.8);

    let mut start = corner.moved(4.0, 0.4 * ROW);
    pen.write_at(
        Anchor::Start,
        VoterTexts::new(lang).heading(),
        start,
        Font::Plain(TEXT),
        &pen.theme.muted,
    );
    for group in groups {
        start.y += ROW;
        let opacity = if group.needed.is_some() { 1.0 } else { 0.4 };
        pen.faint(opacity, &|| members(pen, group, start, lang));
        count(pen, group, start.moved(counts, 0.0), lang);
    }
}

fn members(pen: &Pen, group: &VoterGroup, start: Point, lang: Lang) {
    let theme = pen.theme;
    let brush = Brush {
        pen,
        sizes: Sizes::with_text(1.0),
    };
    let texts = SceneTexts::new(lang);
    let age = if group.is_old {
        texts.old_group()
    } else {
        texts.new_group()
    };
    brush.star(start.moved(6.0, 0.0), 0.55, false);
    pen.write_at(
        Anchor::Start,
        &format!("{}: {age}", group.leader),
        start.moved(16.0, 0.0),
        Font::Bold(TEXT),
        &theme.ink,
    );

    for voter in group.voters.iter() {
        let middle = start.moved(FIRST_COLUMN + COLUMN * voter.index() as f64, 0.0);
        let plate = pen.rounded(middle, (COLUMN - 3.0, ROW - 3.0), 4.0);
        let ink = if group.stored.contains(voter) {
            plate.fill(&theme.ink);
            &theme.paper
        } else {
            plate.dashed(&theme.muted, 1.0, [2.0, 3.0]);
            &theme.ink
        };
        pen.write(&voter.to_string(), middle, Font::Plain(TEXT), ink);
    }
}

fn count(pen: &Pen, group: &VoterGroup, start: Point, lang: Lang) {
    let theme = pen.theme;
    let remark =
        |words: &str, at| pen.write_at(Anchor::Start, words, at, Font::Plain(TEXT), &theme.muted);
    let Some(needed) = group.needed else {
        return remark(VoterTexts::new(lang).retired(), start);
    };

    let texts = LogsTexts::new(lang);
    let copies = texts.copies(group.stored.len(), group.voters.len());
    let ink = if group.stored.len() >= needed {
        &theme.good
    } else {
        &theme.bad
    };
    pen.write_at(Anchor::Start, &copies, start, Font::Bold(TEXT), ink);
    remark(
        &texts.needs(needed),
        start.moved(pen.measure(&copies, Font::Bold(TEXT)) + 8.0, 0.0),
    );
}
