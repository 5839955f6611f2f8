//! A condition that must come true by a deadline, and then stay true for some time.

use flotilla_raft::{Span, Time};

use crate::scenario::script::Expectation;

#[derive(Clone, Copy, Debug)]
pub struct TimedCondition {
    /// The latest time at which it must come true.
    deadline: Time,
    /// The time for which it must stay true.
    lasts: Span,
    /// The time since which it is true.
    since: Option<Time>,
}

/// `true` if the condition held, and the time when that was certain.
pub type ConditionOutcome = (bool, Time);

impl TimedCondition {
    /// The condition of an expectation that counts from `now`.
    pub fn of(expectation: &Expectation, now: Time) -> Self {
        Self {
            deadline: now + expectation.within.unwrap_or_default(),
            lasts: expectation.lasts.unwrap_or_default(),
            since: None,
        }
    }

    pub(crate) const fn is_true(&self) -> bool {
        self.since.is_some()
    }

    /// The time for which it has been true, and the time for which it must be; `None` if one moment is enough.
    pub(crate) fn so_far(&self, now: Time) -> Option<(Span, Span)> {
        let held = self.since.map_or(Span::ZERO, |since| now.since(since));
        (self.lasts > Span::ZERO).then_some((held.min(self.lasts), self.lasts))
    }

    /// The outcome that is certain when time reaches `now`, before any event of that time.
    pub fn pass(&self, now: Time) -> Option<ConditionOutcome> {
        match self.since {
            Some(since) => Some((true, since + self.lasts)).filter(|&(_, at)| at < now),
            None => Some((false, self.deadline)).filter(|&(_, at)| at < now),
        }
    }

    /// Takes in the state of the world after an event at `now`. Returns the outcome if it is certain.
    pub fn see(&mut self, is_true: bool, now: Time) -> Option<ConditionOutcome> {
        if is_true {
            let since = *self.since.get_or_insert(now);
            return (self.lasts == Span::ZERO).then_some((true, since));
        }
        let has_fallen = self.since.take().is_some();
        (has_fallen && now > self.deadline).then_some((false, now))
    }
}
