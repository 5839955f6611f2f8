//! Paints the signs of important events: on a server's lane, or above the lanes if they concern no
//! single server.

use crate::raft::NodeId;
use crate::timeline::spacetime::{Sign, SpaceTime};
use crate::timeline::{Kind, LaneChange, LaneState, Mark};

use super::DiagramPainter;
use crate::ui::views::spacetime::lanes::Lane;
use crate::ui::views::spacetime::look::SignStyle;

/// The least distance between the timeline's marks on a lane, in pixels.
const APART: f64 = 4.0;
/// The least distance between signs on a lane, in pixels.
const SIGNS_APART: f64 = 7.0;

impl DiagramPainter<'_> {
    /// Of overlapping signs, paints only the most important.
    pub(crate) fn signs(&self, stretch: &SpaceTime) {
        let window = self.lanes.window;
        let points = stretch.points();
        let first = points.partition_point(|point| (point.at.0 as f64) < window.from);
        let mut waiting: Vec<Option<(Sign, f64)>> = vec![None; self.lanes.all.len()];
        let points = points[first..].iter();
        for point in points.take_while(|point| point.at.0 as f64 <= window.until()) {
            let lane = Lane::of(point.host);
            let row = self.lanes.all.iter().position(|&other| other == lane);
            let (Some(row), true) = (row, point.sign > Sign::Plain) else {
                continue;
            };
            let x = self.lanes.x(point.at.0 as f64);
            match waiting[row] {
                Some((sign, at)) if x - at < SIGNS_APART => {
                    if point.sign > sign {
                        waiting[row] = Some((point.sign, x));
                    }
                }
                before => {
                    self.waited(before, lane);
                    waiting[row] = Some((point.sign, x));
                }
            }
        }
        for (&lane, sign) in self.lanes.all.iter().zip(waiting) {
            self.waited(sign, lane);
        }
    }

    fn waited(&self, sign: Option<(Sign, f64)>, lane: Lane) {
        if let Some(((sign, x), y)) = sign.zip(self.lanes.y(lane)) {
            self.sign(sign, x, y);
        }
    }

    fn sign(&self, sign: Sign, x: f64, y: f64) {
        let Some(look) = SignStyle::of(sign) else {
            return;
        };
        let (ctx, theme) = (self.ctx, self.theme);
        self.stroke(&theme.ink, look.thick);
        ctx.set_fill_style_str(match look.is_hollow {
            true => &theme.paper,
            false => &theme.ink,
        });
        ctx.begin_path();
        look.path(ctx, (x, y));
        ctx.fill();
        if look.has_outline() {
            ctx.stroke();
        }
    }

    /// Paints the timeline's marks, when the window holds too many events for `signs`.
    pub(crate) fn marks(&self) {
        let mut last: [f64; NodeId::MAX as usize] = [f64::MIN; _];
        for mark in self.marks_in_view() {
            if !matches!(mark.kind, Kind::Leader | Kind::Node | Kind::StepDown) {
                continue;
            }
            let x = self.lanes.x(mark.at.0 as f64);
            for node in mark.nodes.iter() {
                let before = &mut last[node.index()];
                if x - *before >= APART
                    && let Some(y) = self.lanes.y(Lane::Node(node))
                {
                    *before = x;
                    let sign = match mark.kind {
                        Kind::Leader => Sign::Leader,
                        Kind::StepDown => Sign::StepDown,
                        _ => self.done_to(node, mark.tick),
                    };
                    self.sign(sign, x, y);
                }
            }
        }
    }

    /// Derives the sign of a fault from the lane's state before and after it.
    fn done_to(&self, node: NodeId, tick: u64) -> Sign {
        let changes = self.branch.lanes();
        let known = changes.partition_point(|change| change.tick <= tick);
        let mut of_node = (changes[..known].iter().rev()).filter(|change| change.node == node);
        let is_down = |change: &LaneChange| change.state == LaneState::Down;
        match (of_node.next(), of_node.next()) {
            (Some(now), _) if now.tick < tick => Sign::Changed,
            (Some(now), _) if is_down(now) => Sign::Crash,
            (_, before) if before.is_none_or(is_down) => Sign::Restart,
            _ => Sign::Changed,
        }
    }

    fn marks_in_view(&self) -> impl Iterator<Item = &Mark> {
        let (marks, window) = (self.branch.marks(), self.lanes.window);
        let first = marks.partition_point(|mark| (mark.at.0 as f64) < window.from);
        let marks = marks[first..].iter();
        marks.take_while(move |mark| mark.at.0 as f64 <= window.until())
    }

    /// Paints acts, changes of the network and violations above the lanes.
    pub(crate) fn above(&self) {
        let mut last = f64::MIN;
        let y = self.lanes.axis() - 3.0;
        for mark in self.marks_in_view() {
            let x = self.lanes.x(mark.at.0 as f64);
            let colour = match mark.kind {
                Kind::Act => &self.theme.accent,
                Kind::Network => &self.theme.ink,
                Kind::Violation => &self.theme.bad,
                _ => continue,
            };
            if x - last < APART && mark.kind != Kind::Violation {
                continue;
            }
            last = x;
            self.ctx.set_fill_style_str(colour);
            self.ctx.begin_path();
            SignStyle::ABOVE.path(self.ctx, (x, y));
            self.ctx.fill();
            if mark.kind != Kind::Act {
                self.ctx.fill_rect(x - 0.5, y, 1.0, self.bottom() - y);
            }
        }
    }
}
