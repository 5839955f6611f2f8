//! Draws the run as a ribbon: a lane for each server in the colour of its term, solid while it leads,
//! and empty while it is down. Marks stand above the lanes, and the names of episodes below them.

use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::Label;
use flotilla_raft::{NodeId, Term, Time};
use flotilla_simulator::scenario::lesson::{PicturePart, PictureParts};
use flotilla_simulator::sim::kv::Operation;
use flotilla_text::i18n::Lang;
use flotilla_timeline::{Branch, LaneChange, LaneState, MarkKind, Timeline};

use super::texts::SceneTexts;
use crate::ui::widgets::pen::{Font, Pen};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::theme::ON_TERM;

/// The width of the column of the servers' names; the style sheet has the same.
pub(super) const NAMES: f64 = 26.0;
/// The height of the row of episodes.
pub(super) const EPISODES: f64 = 15.0;
/// The height of the row of marks, and the least distance between two marks.
const MARKS: f64 = 7.0;
/// The least distance between two names of servers above each other.
const NAME_HEIGHT: f64 = 11.0;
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

        if self.size.0 < NARROW {
            self.leaders(pen, branch, bottom);
        } else {
            self.lanes(pen, timeline, bottom);
        }
        self.marks(pen, branch, bottom);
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
        pen.block(
            Point::new(0.0, top),
            (self.size.0, HEIGHT),
            &pen.theme.hairline,
        );
        for (position, &(lane, until)) in leaders.iter().enumerate() {
            let from = self.x(lane.at);
            let size = (self.x(until) - from, HEIGHT);
            pen.block(Point::new(from, top), size, pen.theme.term(lane.term));

            let covered = leaders.get(position + 1).map_or(until, |(next, _)| next.at);
            self.term_of_leader(pen, lane, until.min(covered), bottom / 2.0);
        }
    }

    fn lanes(&self, pen: &Pen, timeline: &Timeline, bottom: f64) {
        let branch = timeline.branch();
        let theme = pen.theme;
        let count = branch.nodes().len().max(1);
        let pitch = ((bottom - MARKS) / count as f64).min(16.0);
        let height = if pitch >= 5.0 {
            pitch.floor() - 1.0
        } else {
            pitch
        };
        let nodes = Vec::from_iter(branch.nodes().iter());
        let top = |node: NodeId| {
            bottom - (count - nodes.partition_point(|&other| other < node)) as f64 * pitch
        };

        // Low lanes share a name.
        let step = (NAME_HEIGHT / pitch).ceil().max(1.0) as usize;
        let name = |node| self.names.of(node);
        let names = lane_names(branch.nodes().iter().map(name).collect(), NAME_LETTERS);
        for (node, name) in branch.nodes().iter().zip(names).step_by(step) {
            let y = (top(node) + height / 2.0).min(self.size.1 - 4.0);
            let at = Point::new(NAMES / 2.0 - 2.0, y);
            pen.write(&name, at, Font::Plain(12.0), &theme.muted);
        }

        let stretch = |lane: &LaneChange, until: Time| {
            let from = self.x(lane.at);
            let to = self.x(until);
            let y = top(lane.node);
            let (colour, part) = match lane.state {
                _ if from >= to => return,
                LaneState::Down => return,
                LaneState::Paused => (&*theme.muted, 0.25),
                _ if lane.term == Term::ZERO => (&*theme.hairline, 1.0),
                LaneState::Follows => (theme.tint(lane.term), 1.0),
                LaneState::Campaigns => (theme.term(lane.term), 0.4),
                LaneState::Leads => (theme.term(lane.term), 1.0),
            };
            let y = if pitch >= 5.0 { y.round() } else { y };
            pen.block(
                Point::new(from, y + height * (1.0 - part) / 2.0),
                (to - from, height * part),
                colour,
            );
        };

        for_each_stretch(branch, stretch);
        for_each_stretch(branch, |lane, until| {
            self.term_of_leader(pen, lane, until, top(lane.node) + height / 2.0);
        });

        pen.block(
            Point::new(NAMES, bottom),
            (self.size.0 - NAMES, 1.0),
            &theme.hairline,
        );
    }

    /// Writes the term on a leader's band, if that has room, so that terms do not differ only by colour.
    fn term_of_leader(&self, pen: &Pen, lane: &LaneChange, until: Time, y: f64) {
        let from = self.x(lane.at);
        let room = self.x(until) - from;
        let is_hidden = self.hidden.has(PicturePart::Terms);
        if is_hidden || lane.state != LaneState::Leads || room < TERM_WIDTH_MIN {
            return;
        }

        let font = Font::Bold(12.0);
        let texts = SceneTexts::new(self.lang);
        for text in [texts.term(lane.term), lane.term.to_string()] {
            let width = pen.measure(&text, font) + 6.0;
            if width <= room {
                let middle = Point::new(from + width / 2.0, y.min(self.size.1 - 6.0));
                pen.rounded(middle, (width, 12.0), 3.0)
                    .fill(pen.theme.term(lane.term));
                pen.write(&text, middle, font, ON_TERM);
                return;
            }
        }
    }

    /// The lanes show elections by themselves. A wedge marks what happens to the cluster from outside.
    fn marks(&self, pen: &Pen, branch: &Branch, bottom: f64) {
        for x in self.wedge_places(branch, &[MarkKind::Node, MarkKind::Network]) {
            self.wedge(pen, x, &pen.theme.muted);
        }
        for x in self.wedge_places(branch, &[MarkKind::Act]) {
            self.wedge(pen, x, &pen.theme.accent);
        }
        for x in self.wedge_places(branch, &[MarkKind::Violation]) {
            self.wedge(pen, x, &pen.theme.bad);
            pen.block(Point::new(x - 1.0, 0.0), (2.0, bottom), &pen.theme.bad);
        }
    }

    /// Leaves out a mark that would touch the one before it.
    fn wedge_places(&self, branch: &Branch, kinds: &[MarkKind]) -> Vec<f64> {
        let mut places = Vec::new();
        let mut free = 0.0;
        for mark in branch
            .marks()
            .iter()
            .filter(|mark| kinds.contains(&mark.kind))
        {
            let x = self.x(mark.at);
            if x >= free {
                places.push(x);
                free = x + MARKS;
            }
        }
        places
    }

    fn wedge(&self, pen: &Pen, x: f64, colour: &str) {
        let at = Point::new(x.min(self.size.0 - 4.0), 0.0);
        pen.shape(at, 1.0, [(-3.5, 0.5), (3.5, 0.5), (0.0, 6.5)])
            .close()
            .fill(colour);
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
