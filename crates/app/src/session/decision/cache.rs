//! Keeps the decisions of the last few stretches of a run, because each stretch takes a replay from a checkpoint.

use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

use flotilla_decision::{Decision, Decisions};
use flotilla_explain::Run;
use flotilla_timeline::{BranchId, Timeline};

/// A stretch reaches this many events to either side. Among nine servers, that is five rounds of messages.
const REACH: u64 = 85;
/// One screen needs those of the playhead, the headline, its first server and a selected message.
const STRETCHES_MAX: usize = 4;

/// Changes with every action and *Undo*, after which the same number may stand for another event.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct ScriptKey(BranchId, usize);

impl ScriptKey {
    pub(crate) fn of(timeline: &Timeline) -> Self {
        Self(timeline.branch().id(), timeline.run().script().steps.len())
    }
}

#[derive(Default)]
pub(crate) struct DecisionCache(VecDeque<DecidedStretch>);

struct DecidedStretch {
    first: u64,
    last: u64,
    /// The run where the replay began. A stretch that continues this one needs no checkpoint.
    start: Run,
    decisions: Rc<[Rc<Decision>]>,
}

impl DecisionCache {
    /// The decisions near `event`, but none after the event `last`.
    pub(crate) fn around(
        &mut self,
        timeline: &Timeline,
        event: u64,
        last: u64,
    ) -> Rc<[Rc<Decision>]> {
        let world = timeline.run().world();
        if world.is_trace() || event > world.events() {
            return Rc::default();
        }

        let first = event.saturating_sub(REACH) + 1;
        let last = last.min(event + REACH);
        self.0
            .retain(|known| Arc::ptr_eq(known.start.script(), timeline.run().script()));
        // The playhead's stretch changes with every event, and must not push out that of the headline.
        let is_same = |known: &DecidedStretch| (known.first, known.last) == (first, last);
        if let Some(position) = self.0.iter().position(is_same) {
            self.0.make_contiguous()[..=position].rotate_right(1);
            return self.0[0].decisions.clone();
        }

        let overlapping = self
            .0
            .iter()
            .filter(|known| known.first <= first && (first..=last).contains(&known.last));
        let (mut decisions, start) = match overlapping.max_by_key(|known| (known.last, known.first))
        {
            Some(known) => (
                known.decisions.to_vec(),
                known.start.clone().at_event(known.last),
            ),
            None => (Vec::new(), timeline.run_before(first).at_event(first - 1)),
        };

        decisions.retain(|decision| decision.event >= first);
        decisions.extend(Decisions::after(start.clone(), last, world.now()).map(Rc::new));
        let decisions = Rc::<[_]>::from(decisions);

        self.0.truncate(STRETCHES_MAX - 1);
        self.0.push_front(DecidedStretch {
            first,
            last,
            start,
            decisions: decisions.clone(),
        });
        decisions
    }
}

#[cfg(test)]
mod tests {
    use flotilla_simulator::scenario::Verb;
    use test_support::s;

    use super::*;

    /// Asks for the playhead's event and for an earlier one, as the page does while time moves and while it stands.
    fn assert_like_empty_cache(cache: &mut DecisionCache, timeline: &Timeline) {
        let now = timeline.run().world().events();
        let earlier = now.saturating_sub(20);

        for (event, last) in [(now, now), (earlier, earlier), (earlier, now)] {
            let kept = cache.around(timeline, event, last);
            let fresh = DecisionCache::default().around(timeline, event, last);
            assert!(
                format!("{kept:?}") == format!("{fresh:?}"),
                "at event {now}, the decisions around {event} differ"
            );
        }
    }

    fn step(events: u64, cache: &mut DecisionCache, timeline: &mut Timeline) {
        for _ in 0..events {
            timeline.step(&mut |_| {});
            assert_like_empty_cache(cache, timeline);
        }
    }

    fn go_back(events: u64, cache: &mut DecisionCache, timeline: &mut Timeline) {
        timeline.seek_event(timeline.run().world().events() - events);
        timeline.work(usize::MAX, &mut |_| {});
        assert_like_empty_cache(cache, timeline);
    }

    #[test]
    fn earlier_stretches_change_no_result() {
        let cache = &mut DecisionCache::default();
        let timeline = &mut Timeline::new(Run::live(Default::default(), 1));
        step(2 * REACH, cache, timeline);
        assert!(!cache.around(timeline, REACH, REACH).is_empty());

        for events in [1, 1, 30, REACH] {
            go_back(events, cache, timeline);
        }
        step(30, cache, timeline);

        // An action in the past gives other events the same numbers.
        for action in [Verb::Crash(s(3).into()), Verb::Restart(s(3).into())] {
            go_back(1, cache, timeline);
            timeline.act(action).unwrap();
            assert_like_empty_cache(cache, timeline);
            step(30, cache, timeline);
        }

        let branch = timeline.branch();
        let last_act = branch.last_act().expect("something was done");
        timeline.seek_moment(branch.moment_before(last_act).expect("it has happened"));
        timeline.work(usize::MAX, &mut |_| {});
        step(30, cache, timeline);
    }
}
