//! Finds the causal past and future of a point or line in a space-time diagram: everything that
//! could have influenced it, and everything that it could influence.

use super::{LineEnd, SpaceTime};

/// A point or line together with its causal past and future, within the stretch.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Cone {
    /// One flag for each of [`SpaceTime::points`]: `true` if it is in the cone.
    pub points: Vec<bool>,
    /// One flag for each of [`SpaceTime::lines`].
    pub lines: Vec<bool>,
}

impl SpaceTime {
    /// The cone of the point with this index. It is empty if there is no such point.
    pub fn cone(&self, point: usize) -> Cone {
        let mut cone = self.empty_cone();
        if point < cone.points.len() {
            self.add_past(point, &mut cone);
            self.add_future(point, &mut cone);
        }
        cone
    }

    fn empty_cone(&self) -> Cone {
        Cone {
            points: vec![false; self.points().len()],
            lines: vec![false; self.lines().len()],
        }
    }

    /// Pairs of a receiving point and its line, up to `point` and in order.
    fn received_until(&self, point: usize) -> Vec<(usize, usize)> {
        let mut received: Vec<(usize, usize)> = Vec::new();
        for (index, line) in self.lines().iter().enumerate() {
            if let LineEnd::Received(at) = line.end
                && at <= point
            {
                received.push((at, index));
            }
        }
        received.sort();
        received
    }

    /// Every edge leads from an earlier point to a later one, so one backward pass is enough.
    fn add_past(&self, point: usize, cone: &mut Cone) {
        let points = self.points();
        let mut received = self.received_until(point);
        let mut is_past = vec![false; point + 1];
        is_past[point] = true;

        for at in (0..=point).rev() {
            let mut incoming = Vec::new();
            while let Some((_, line)) = received.pop_if(|&mut (of, _)| of == at) {
                incoming.push(line);
            }
            if !is_past[at] {
                continue;
            }

            cone.points[at] = true;
            if let Some(before) = points[at].before() {
                is_past[before] = true;
            }
            for line in incoming {
                cone.lines[line] = true;
                if let Some(departure) = self.lines()[line].departure {
                    is_past[departure] = true;
                }
            }
        }
    }

    /// One forward pass, like the backward pass of [`Self::add_past`].
    fn add_future(&self, point: usize, cone: &mut Cone) {
        let points = self.points();
        let mut is_future = vec![false; points.len()];
        is_future[point] = true;
        let lines = self.lines().iter().enumerate();
        let mut lines = lines
            .filter(|(_, line)| line.departure >= Some(point))
            .peekable();

        for at in point..points.len() {
            let before = points[at].before();
            is_future[at] |= before.is_some_and(|before| before >= point && is_future[before]);
            cone.points[at] |= is_future[at];

            while let Some((index, line)) = lines.next_if(|(_, line)| line.departure <= Some(at)) {
                if !line.departure.is_some_and(|departure| is_future[departure]) {
                    continue;
                }
                cone.lines[index] = true;
                if let LineEnd::Received(there) = line.end {
                    is_future[there] = true;
                }
            }
        }
    }
}
