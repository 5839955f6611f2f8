//! Draws what a candidate or a leader counts: a place for each server that it needs, and the count in words. Both are lines
//! of its label. A label without room for them leaves only the numbers, in a badge.

use flotilla_app::session::view::{Counted, Counter, Label, RoleView, SceneServer};
use flotilla_raft::{NodeId, Term};
use flotilla_simulator::sim::LegEnd;
use flotilla_text::i18n::width_in_letters;

use super::frame::Frame;
use super::layout::Area;
use super::marks::Brush;
use super::motion::{Mover, ease};
use super::sizes::{LETTER_WIDTH, Sizes};
use super::texts::SceneTexts;
use crate::ui::widgets::pen::Font;
use crate::ui::widgets::point::Point;

/// The width and the height of a place, and the gap after it, at text size 1.
const PLACE: (f64, f64) = (1.85, 1.3);
const PLACE_GAP: f64 = 0.2;
/// A place has room for a name of so many letters. A longer name becomes a tick.
const NAME_LETTERS_MAX: usize = 2;

/// The width of a row with so many places.
pub(super) fn places_width(needed: usize, sizes: Sizes) -> f64 {
    ((PLACE.0 + PLACE_GAP) * needed as f64 - PLACE_GAP) * sizes.text
}

/// "2 of 5", or one such line for each majority of a joint configuration.
fn shares(counter: Counter, texts: SceneTexts) -> Vec<String> {
    let shares = counter.quorums.shares();
    let shares = shares.map(|(counted, voters)| texts.share(counted, voters));
    if !counter.quorums.is_joint() {
        return shares.collect();
    }
    let named = shares.zip([Label::OLD, Label::NEW]);
    named
        .map(|(share, group)| format!("{group} {share}"))
        .collect()
}

impl Frame<'_> {
    /// The lines under the places. They say what is counted if so many letters have room.
    pub fn count_lines(&self, counter: Counter, role: RoleView, letters: usize) -> Vec<String> {
        let texts = SceneTexts::new(self.lang);
        let shares = shares(counter, texts);
        let [share] = &shares[..] else {
            return shares;
        };

        let named = match counter.of {
            Counted::Votes if matches!(role, RoleView::PreCandidate { .. }) => {
                texts.pre_votes_are(share)
            }
            Counted::Votes => texts.votes_are(share),
            Counted::Copies(_) => texts.copies_are(share),
            Counted::Replies => texts.replies_are(share),
        };
        if width_in_letters(&named) <= letters {
            vec![named]
        } else {
            shares
        }
    }

    /// The room of the counter at this position.
    pub fn counter_area(&self, position: usize) -> Option<Area> {
        let counter = self.scene.servers[position].counter?;
        if self.layout.sizes.has_labels
            && let Some(area) = self.label(position).counter_area()
        {
            return Some(area);
        }

        let (area, _) = self.counter_badge(position, counter)?;
        Some(area)
    }

    pub fn counter_areas(&self) -> Vec<Area> {
        let positions = 0..self.scene.servers.len();
        positions
            .filter_map(|position| self.counter_area(position))
            .collect()
    }

    pub fn draw_counter_badge(&self, brush: Brush, position: usize) {
        if let Some(counter) = self.scene.servers[position].counter
            && let Some(((middle, _), words)) = self.counter_badge(position, counter)
        {
            brush.badge(middle, &words, &brush.pen.theme.ink);
        }
    }

    /// The room and the words of the badge that stands for a counter without room in a label. `None` if it would cover a
    /// server or a client. The table still has a leader's count.
    fn counter_badge(&self, position: usize, counter: Counter) -> Option<(Area, String)> {
        let layout = self.layout;
        let text = layout.sizes.text;
        let words = shares(counter, SceneTexts::new(self.lang)).join(" · ");
        let width = (LETTER_WIDTH * width_in_letters(&words) as f64 + 1.2) * text;
        let size = (width, 1.6 * text);

        let seat = layout.seats[position];
        let radius = layout.sizes.radius(self.size_at(position));
        let aside = radius + width / 2.0 + 2.0;
        // A label takes the outer side of its disc, or the room below it.
        let below = (!layout.sizes.has_labels).then(|| seat.moved(0.0, radius + 0.9 * text));
        let inner = seat.moved(-layout.side(seat) * aside, 0.0);
        let central = seat.along(seat.direction(layout.centre), aside, 0.0);

        let is_free = |&middle: &Point| {
            let mut stands = layout.stands.iter();
            layout.contains((middle, size))
                && self.is_off_discs(middle, size, 0.0)
                && stands.all(|stand| stand.overlap(middle, size) == 0.0)
        };
        let middle = below.into_iter().chain([inner, central]).find(is_free)?;
        (!self.is_tiny()).then_some(((middle, size), words))
    }

    /// Draws the places from `left` to the right. The server's own comes first.
    pub fn draw_places(&self, brush: Brush, server: &SceneServer, counter: Counter, left: Point) {
        let Brush { pen, sizes } = brush;
        let own = server.node.id;
        let term = server.node.term;
        let needed = counter.quorums.needed;
        let step = (PLACE.0 + PLACE_GAP) * sizes.text;
        let middle =
            |place: usize| left.moved(PLACE.0 * sizes.text / 2.0 + step * place as f64, 0.0);

        if counter.is_complete {
            let width = places_width(needed, sizes);
            let size = (width + 0.4 * sizes.text, (PLACE.1 + 0.3) * sizes.text);
            pen.rounded(left.moved(width / 2.0, 0.0), size, size.1 / 2.0)
                .fill(brush.colour(term));
        }
        for place in 0..needed {
            brush.empty_place(middle(place));
        }

        let mut counted = Vec::from_iter(counter.quorums.counted.iter());
        counted.sort_by_key(|&id| id != own);
        for (place, id) in counted.into_iter().take(needed).enumerate() {
            let at = self.on_way_to_place(own, id, middle(place));
            let name = self.scene.server(id).map_or("", |other| &other.name);
            let is_promise = matches!(server.node.role, RoleView::PreCandidate { .. });
            brush.taken_place(at, name, term, is_promise);
        }
    }

    /// A reply that has just arrived drops from the end of its way into its place.
    fn on_way_to_place(&self, counting: NodeId, sender: NodeId, place: Point) -> Point {
        let Some((_, progress)) = self.motions.get(Mover::Counted(counting, sender)) else {
            return place;
        };
        let way = self.way(LegEnd::Node(sender), LegEnd::Node(counting));
        way.at(1.0).towards(place, ease(progress))
    }
}

impl Brush<'_> {
    pub fn empty_place(&self, at: Point) {
        let theme = self.pen.theme;
        let size = (PLACE.0 * self.sizes.text, PLACE.1 * self.sizes.text);
        self.pen
            .rounded(at, size, size.1 / 2.0)
            .fill(&theme.panel)
            .dashed(&theme.muted, 1.25, [2.0, 3.0]);
    }

    /// The promise of a vote is hollow, because it binds nobody.
    pub fn taken_place(&self, at: Point, name: &str, term: Term, is_promise: bool) {
        let Self { pen, sizes } = self;
        let deep = pen.theme.deep(term);
        let (fill, ink) = if is_promise {
            (&*pen.theme.panel, deep)
        } else {
            (deep, &*pen.theme.panel)
        };

        let size = (PLACE.0 * sizes.text, PLACE.1 * sizes.text);
        pen.rounded(at, size, size.1 / 2.0)
            .fill(fill)
            .stroke(ink, 1.0);
        if (1..=NAME_LETTERS_MAX).contains(&width_in_letters(name)) {
            pen.write(name, at, Font::Bold(sizes.text), ink);
        } else {
            self.tick(at, 0.7 * sizes.text, ink);
        }
    }
}
