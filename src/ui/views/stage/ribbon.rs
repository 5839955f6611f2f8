//! Draws the run as a ribbon: a lane for each server in the colour of its term, solid while it leads,
//! and empty while it is down. The names of episodes stand below the lanes.

use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::Label;
use flotilla_raft::{NodeId, Term, Time};
use flotilla_simulator::scenario::lesson::{PicturePart, PictureParts};
use flotilla_simulator::sim::kv::Operation;
use flotilla_text::i18n::{Lang, say};
use flotilla_timeline::{Branch, LaneChange, LaneState, MarkKind, Timeline};

use super::texts::SceneTexts;
use crate::ui::widgets::pen::{Font, Pen};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::theme::ON_TERM;

/// The width of the column of the servers' names; the style sheet has the same.
pub(super) const NAMES: f64 = 26.0;
/// The height of the row of episodes.
pub(super) const EPISODES: f64 = 15.0;
/// A lane needs this height for its name. If the lanes lack it, one lane shows all leaders.
const NAME_HEIGHT: f64 = 10.0;
/// The letters of a name that fit in its column.
const NAME_LETTERS: usize = 3;
/// A narrower band has no room for a digit.
const TERM_WIDTH_MIN: f64 = 12.0;
/// A lower ribbon leaves out the episodes.
const LOW: f64 = 60.0;
/// A narrower ribbon has no names, and one lane for all leaders. The style sheet has the same width.
const NARROW: f64 = 160.0;

/// Shortens the names of servers. Names that begin alike, such as `node-a` and `node-b`, keep their ends.
pub(crate) fn lane_names(names: Vec<String>, letters: usize) -> Vec<String> {
    let initial = |name: &String| name.chars().next();
    let begin_alike = names
        .windows(2)
        .any(|pair| initial(&pair[0]) == initial(&pair[1]));

    let shortened = |name: String| {
        let all = name.chars();
        let count = name.chars().count();
        if count <= letters {
            name
        } else if begin_alike {
            "…".chars().chain(all.skip(count + 1 - letters)).collect()
        } else {
            all.take(letters - 1).chain(['…']).collect()
        }
    };
    names.into_iter().map(shortened).collect()
}

pub(crate) struct RibbonPicture {
    pub size: (f64, f64),
    /// The time at the right edge.
    pub axis: Time,
    pub lang: Lang,
    pub names: ServerNames,
    /// The parts that a card has not introduced yet.
    pub hidden: PictureParts,
}

impl RibbonPicture {
    pub(crate) fn draw(&self, pen: &Pen, timeline: &Timeline) {
        let branch = timeline.branch();
        let has_episodes = self.size.1 >= LOW;
        let bottom = self.size.1 - if has_episodes { EPISODES } else { 0.0 };

        let count = branch.nodes().len() as f64;
        if self.size.0 < NARROW || bottom < NAME_HEIGHT * count {
            self.leaders(pen, branch, bottom);
        } else {
            self.lanes(pen, timeline, bottom);
        }
        self.violations(pen, branch, bottom);
        if branch.parent().is_some() {
            pen.block(
                Point::new(self.x(branch.begin().at), 0.0),
                (1.0, bottom),
                &pen.theme.accent,
            );
        }
        if has_episodes {
            self.episodes(pen, branch, bottom);
        }
    }

    /// Leaves out a name that would touch the one before it.
    fn episodes(&self, pen: &Pen, branch: &Branch, bottom: f64) {
        let font = Font::Plain(12.0);
        let mut free = 0.0;
        for episode in branch.episodes() {
            let x = self.x(episode.at);
            if x < free {
                continue;
            }

            let write = episode
                .step
                .and_then(|step| written(branch, step))
                .map(|write| Label::of_operation(write).text());
            let name = write.as_deref().unwrap_or(episode.topic.get(self.lang));
            let width = pen.measure(name, font);
            let left = x.min(self.size.0 - width);
            if left >= free {
                pen.block(Point::new(x, bottom), (1.0, 3.0), &pen.theme.muted);
                pen.write(
                    name,
                    Point::new(left + width / 2.0, bottom + 8.5),
                    font,
                    &pen.theme.muted,
                );
                free = left + width + 8.0;
            }
        }
    }

    /// Returns a whole pixel, so that the cost follows the width and not the length of the run.
    fn x(&self, at: Time) -> f64 {
        let left = if self.size.0 < NARROW { 0.0 } else { NAMES };
        left + (at.0 as f64 / self.axis.0 as f64 * (self.size.0 - left)).floor()
    }

    /// Of two leaders at the same time, the lane shows that of the higher term.
    fn leaders(&self, pen: &Pen, branch: &Branch, bottom: f64) {
        const HEIGHT: f64 = 20.0;
        let mut leaders = Vec::new();
        for_each_stretch(branch, |lane, until| {
            if lane.state == LaneState::Leads && self.x(lane.at) < self.x(until) {
                leaders.push((lane, until));
            }
        });
        leaders.sort_by_key(|(lane, _)| lane.term);

        let top = (bottom - HEIGHT) / 2.0;
        let left = self.x(Time::ZERO);
        pen.block(
            Point::new(left, top),
            (self.size.0 - left, HEIGHT),
            &pen.theme.hairline,
        );
        for (position, &(lane, until)) in leaders.iter().enumerate() {
            let from = self.x(lane.at);
            let size = (self.x(until) - from, HEIGHT);
            pen.block(Point::new(from, top), size, pen.theme.term(lane.term));

            let covered = leaders.get(position + 1).map_or(until, |(next, _)| next.at);
            let name = self.names.of(lane.node);
            let leads = say!(self.lang, "{name} leads", name);
            let texts = [
                format!("{leads} · {}", self.term(lane)),
                leads,
                self.names.of(lane.node),
            ];
            self.write_on_band(pen, lane, until.min(covered), bottom / 2.0, &texts);
        }
    }

    fn lanes(&self, pen: &Pen, timeline: &Timeline, bottom: f64) {
        let branch = timeline.branch();
        let theme = pen.theme;
        let count = branch.nodes().len().max(1);
        let pitch = (bottom / count as f64).min(16.0);
        let height = pitch.floor() - 1.0;
        let nodes = Vec::from_iter(branch.nodes().iter());
        let top = |node: NodeId| {
            bottom - (count - nodes.partition_point(|&other| other < node)) as f64 * pitch
        };

        let name = |node| self.names.of(node);
        let names = lane_names(branch.nodes().iter().map(name).collect(), NAME_LETTERS);
        for (node, name) in branch.nodes().iter().zip(names) {
            let y = (top(node) + height / 2.0).min(self.size.1 - 4.0);
            let at = Point::new(NAMES / 2.0 - 2.0, y);
            pen.write(&name, at, Font::Plain(12.0), &theme.muted);
        }

        let stretch = |lane: &LaneChange, until: Time| {
            let from = self.x(lane.at);
            let to = self.x(until);
            let colour = match lane.state {
                _ if from >= to => return,
                LaneState::Down => return,
                LaneState::Paused => &theme.hairline,
                _ if lane.term == Term::ZERO => &theme.hairline,
                LaneState::Follows | LaneState::Campaigns => theme.tint(lane.term),
                LaneState::Leads => theme.term(lane.term),
            };
            let corner = Point::new(from, top(lane.node).round());
            pen.block(corner, (to - from, height), colour);
        };

        for_each_stretch(branch, stretch);
        for_each_stretch(branch, |lane, until| {
            if lane.state == LaneState::Leads {
                let texts = [self.term(lane), lane.term.to_string()];
                self.write_on_band(pen, lane, until, top(lane.node) + height / 2.0, &texts);
            }
        });

        pen.block(
            Point::new(NAMES, bottom),
            (self.size.0 - NAMES, 1.0),
            &theme.hairline,
        );
    }

    fn term(&self, lane: &LaneChange) -> String {
        SceneTexts::new(self.lang).term(lane.term)
    }

    /// Writes the first text that fits on a leader's band, so that terms do not differ only by colour.
    fn write_on_band(&self, pen: &Pen, lane: &LaneChange, until: Time, y: f64, texts: &[String]) {
        let from = self.x(lane.at);
        let room = self.x(until) - from;
        let is_hidden = self.hidden.has(PicturePart::Terms);
        if is_hidden || room < TERM_WIDTH_MIN {
            return;
        }

        let font = Font::Bold(12.0);
        for text in texts {
            let width = pen.measure(text, font) + 6.0;
            if width <= room {
                let middle = Point::new(from + width / 2.0, y.min(self.size.1 - 6.0));
                pen.rounded(middle, (width, 12.0), 3.0)
                    .fill(pen.theme.term(lane.term));
                pen.write(text, middle, font, ON_TERM);
                return;
            }
        }
    }

    fn violations(&self, pen: &Pen, branch: &Branch, bottom: f64) {
        let marks = branch.marks().iter();
        let violations = marks.filter(|mark| mark.kind == MarkKind::Violation);
        let mut places = Vec::from_iter(violations.map(|mark| self.x(mark.at)));
        places.dedup();
        for x in places {
            pen.block(Point::new(x - 1.0, 0.0), (2.0, bottom), &pen.theme.bad);
        }
    }
}

/// Calls `draw` with each state of each lane, and the time at which that state ends.
fn for_each_stretch<'a>(branch: &'a Branch, mut draw: impl FnMut(&'a LaneChange, Time)) {
    let mut lanes = [None; NodeId::MAX as usize];
    for change in branch.lanes() {
        if let Some(lane) = lanes[change.node.index()].replace(change) {
            draw(lane, change.at);
        }
    }
    for lane in lanes.into_iter().flatten() {
        draw(lane, branch.end().at);
    }
}

/// The operation of a step of the branch's script.
fn written(branch: &Branch, step: usize) -> Option<&Operation> {
    branch.script().steps.get(step)?.verb.operation()
}
