//! Paints each server's terms as bands, and its roles as lines on them.

use super::DiagramPainter;
use crate::raft::{NodeId, Term};
use crate::timeline::{LaneChange, LaneState};
use crate::ui::views::spacetime::lanes::Lane;
use crate::ui::widgets::theme::ON_TERM;

/// The greatest height of a term's band.
const BAND: f64 = 20.0;

/// The least gap between two term numbers on a lane.
const NUMBERS_APART: f64 = 8.0;

/// Places the term numbers of one lane from left to right.
#[derive(Clone, Copy, Default)]
struct TermNumbers {
    /// The last term placed.
    term: Option<Term>,
    /// The first x that the next number may use.
    free: f64,
}

impl TermNumbers {
    /// Returns the x for the number of a term that spans `from` to `to`, or `None` if the number is
    /// already placed or does not fit.
    fn place(&mut self, term: Term, (from, to): (f64, f64), begins: bool) -> Option<f64> {
        if self.term == Some(term) {
            return None;
        }
        let at = from + if begins { 9.0 } else { 0.0 };
        // Move the number behind the previous one, if the term lasts that long.
        let x = if from >= self.free {
            at
        } else {
            at.max(self.free)
        };
        let end = x + chip_width(term);
        if from < self.free && end > to {
            return None;
        }
        (self.term, self.free) = (Some(term), end + NUMBERS_APART);
        Some(x)
    }
}

/// Returns the width of a term's number with its box.
fn chip_width(term: Term) -> f64 {
    let digits = term.0.checked_ilog10().unwrap_or(0) + 1;
    8.5 + 7.2 * f64::from(digits)
}

impl DiagramPainter<'_> {
    pub(crate) fn hairline(&self, lane: Lane) {
        let Some(y) = self.lanes.y(lane) else {
            return;
        };
        self.ctx.set_global_alpha(0.6);
        self.ctx.set_fill_style_str(&self.theme.muted);
        let end = self.lanes.x(self.end()).min(self.lanes.size.0);
        let left = self.lanes.x(0.0).max(self.lanes.left());
        self.ctx
            .fill_rect(left, y - 0.5, (end - left).max(0.0), 1.0);
        self.ctx.set_global_alpha(1.0);
    }

    pub(crate) fn nodes(&self) {
        let changes = self.branch.lanes();
        let window = self.lanes.window;
        let first = changes.partition_point(|change| change.at.0 as f64 <= window.from);
        let mut last: [Option<LaneChange>; NodeId::MAX as usize] = [None; _];
        let mut missing = self.branch.nodes().len();
        for change in changes[..first].iter().rev() {
            if missing == 0 {
                break;
            }
            let known = &mut last[change.node.index()];
            if known.is_none() {
                *known = Some(*change);
                missing -= 1;
            }
        }
        let later = changes[first..].iter();
        let later = later.take_while(|change| change.at.0 as f64 <= window.until());
        let mut numbers: [TermNumbers; NodeId::MAX as usize] = [TermNumbers::default(); _];
        let mut chips = Vec::new();
        let mut lane = |was: &LaneChange, until: f64| {
            let from = self.lanes.x(was.at.0 as f64).max(self.lanes.left());
            let to = self.lanes.x(until).min(self.lanes.size.0);
            let Some(y) = self.lanes.y(Lane::Node(was.node)) else {
                return;
            };
            self.lane(was, from, to, y);
            // A state that began left of the window needs no gap for a sign.
            let begins = was.at.0 as f64 >= window.from;
            let numbers = &mut numbers[was.node.index()];
            if let Some(x) = numbers.place(was.term, (from, to), begins) {
                chips.push((x, y, was.term));
            }
        };
        for change in later {
            if let Some(was) = last[change.node.index()].replace(*change) {
                lane(&was, change.at.0 as f64);
            }
        }
        for was in last.iter().flatten() {
            lane(was, self.end());
        }
        for (x, y, term) in chips {
            self.chip(x, y, term);
        }
    }

    /// Paints one state of a server between `from` and `to`.
    fn lane(&self, was: &LaneChange, from: f64, to: f64, y: f64) {
        if to - from < 0.25 {
            return;
        }
        let (ctx, theme) = (self.ctx, self.theme);
        let is_known = was.term != Term::ZERO;
        let is_up = !matches!(was.state, LaneState::Down);
        let band = BAND.min(self.lanes.pitch - 6.0);
        if is_known && is_up {
            ctx.set_global_alpha(0.26);
            ctx.set_fill_style_str(theme.term(was.term));
            ctx.fill_rect(from, y - band / 2.0, to - from, band);
            ctx.set_global_alpha(1.0);
        }
        let colour = match is_known && is_up {
            true => theme.term(was.term),
            false => &theme.muted,
        };
        let bar = |colour: &str, thick: f64| {
            ctx.set_fill_style_str(colour);
            ctx.fill_rect(from, y - thick / 2.0, to - from, thick);
        };
        match was.state {
            LaneState::Leads => {
                bar(&theme.ink, 7.0);
                bar(colour, 5.0);
            }
            LaneState::Follows => bar(colour, 2.0),
            LaneState::Campaigns => self.dashes(colour, (from, to), y, 2.0, (5.0, 9.0)),
            LaneState::Paused => self.dashes(colour, (from, to), y, 4.0, (1.5, 5.0)),
            LaneState::Down => self.dashes(colour, (from, to), y, 1.0, (3.0, 10.0)),
        }
    }

    /// Anchors the dashes in time, so that they move with the lane.
    fn dashes(
        &self,
        colour: &str,
        (from, to): (f64, f64),
        y: f64,
        thick: f64,
        (dash, each): (f64, f64),
    ) {
        self.ctx.set_fill_style_str(colour);
        let begin = self.lanes.x(0.0).rem_euclid(each);
        let mut x = ((from - begin) / each).floor() * each + begin;
        while x < to {
            let (one, other) = (x.max(from), (x + dash).min(to));
            if other > one {
                self.ctx.fill_rect(one, y - thick / 2.0, other - one, thick);
            }
            x += each;
        }
    }

    /// Paints a term's number in its box.
    fn chip(&self, x: f64, y: f64, term: Term) {
        let ctx = self.ctx;
        let text = term.to_string();
        ctx.set_font(&format!("12px {}", self.theme.mono));
        let width = chip_width(term);
        let is_known = term != Term::ZERO;
        ctx.set_fill_style_str(self.theme.term(term));
        ctx.fill_rect(x + 0.5, y - 8.0, width, 16.0);
        self.stroke(&self.theme.ink, 1.0);
        ctx.stroke_rect(x + 0.5, y - 8.0, width, 16.0);
        ctx.set_fill_style_str(if is_known { ON_TERM } else { &self.theme.ink });
        self.text(&text, x + 4.75, y + 4.0);
    }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    /// Places the numbers of consecutive terms, each given with its width.
    fn places(lasted: &[(u64, f64)]) -> Vec<Option<f64>> {
        let mut numbers = TermNumbers::default();
        let mut from = 0.0;
        let places = lasted.iter().map(|&(term, long)| {
            let to = from + long;
            let place = numbers.place(Term(term), (from, to), true);
            from = to;
            place
        });
        places.collect()
    }

    #[test]
    fn the_number_of_a_term_that_lasts_is_written_beside_that_of_a_short_one() {
        let [three, four] = places(&[(3, 2.0), (4, 500.0)])[..] else {
            panic!("a place for each");
        };
        let (three, four) = (three.expect("it is written"), four.expect("it is written"));
        assert!(four >= three + chip_width(Term(3)), "{three} and {four}");
        assert!(four < 60.0, "far from where it begins: {four}");
    }

    #[test]
    fn a_number_is_written_once_and_never_over_another() {
        let written = places(&[
            (1, 100.0),
            (1, 100.0),
            (2, 5.0),
            (3, 5.0),
            (4, 5.0),
            (4, 100.0),
        ]);
        assert_eq!(
            written.iter().map(Option::is_some).collect::<Vec<_>>(),
            [true, false, true, false, false, true]
        );
        let places: Vec<f64> = written.into_iter().flatten().collect();
        assert!(
            places.windows(2).all(|two| two[1] - two[0] >= 15.0),
            "{places:?}"
        );
    }
}
