//! The clock of one server, which may run faster or slower than true time.
//!
//! A clock never stops and never goes back: neither while its server is paused or down, nor when
//! its rate changes. It calculates with integers only.

use std::fmt;

use flotilla_raft::{Span, Time};
use flotilla_text::i18n::Fractional;

/// Parts per microsecond: a clock with the rate `r` advances by `r` parts in a microsecond of true
/// time.
const PARTS: u32 = 1_000_000;

/// The rate of a clock, in millionths of true time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ClockRate(u32);

impl ClockRate {
    pub const TRUE: Self = Self(PARTS);
    pub const HALF: Self = Self(PARTS / 2);
    pub const DOUBLE: Self = Self(PARTS * 2);
    /// The slowest permitted rate.
    pub(crate) const SLOWEST: Self = Self(PARTS / 100);
    /// The fastest permitted rate.
    pub(crate) const FASTEST: Self = Self(PARTS * 100);

    /// Rounds to a millionth. Returns `None` for a rate outside 0.01 to 100.
    pub fn new(rate: f64) -> Option<Self> {
        (Self::SLOWEST.as_f64()..=Self::FASTEST.as_f64())
            .contains(&rate)
            .then(|| Self((rate * f64::from(PARTS)).round() as u32))
    }

    /// Returns the rate for display; 1 is true time.
    pub fn as_f64(self) -> f64 {
        f64::from(self.0) / f64::from(PARTS)
    }

    /// Returns the true time in which such a clock advances by `span`.
    pub fn true_span(self, span: Span) -> Span {
        if self == Self::TRUE {
            return span;
        }
        let parts = u128::from(span.0) * u128::from(PARTS);
        Span(whole(parts.div_ceil(u128::from(self.0))))
    }
}

impl Default for ClockRate {
    fn default() -> Self {
        Self::TRUE
    }
}

impl Fractional for ClockRate {}

impl fmt::Display for ClockRate {
    /// Writes the rate as in scenario files: `1.2`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.as_f64().fmt(f)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) struct ServerClock {
    rate: ClockRate,
    /// The true time of the last change of the rate.
    since: Time,
    /// The clock's reading at that time.
    showed: Time,
    /// The fraction of a microsecond that belongs to `showed`; less than [`PARTS`].
    parts: u32,
}

impl ServerClock {
    /// Returns a clock that shows 0 at the start of the run.
    pub(super) fn new(rate: ClockRate) -> Self {
        Self {
            rate,
            ..Self::default()
        }
    }

    pub(super) const fn rate(&self) -> ClockRate {
        self.rate
    }

    /// Returns the clock's reading at the true time `now`.
    pub(super) fn shows(&self, now: Time) -> Time {
        let elapsed = now.since(self.since);
        if self.rate == ClockRate::TRUE {
            return self.showed + elapsed;
        }
        self.showed + Span(whole(self.parts_after(elapsed) / u128::from(PARTS)))
    }

    /// Returns the first true time from `now` on at which the clock shows `reading` or more.
    pub(super) fn true_time(&self, reading: Time, now: Time) -> Time {
        let ahead = reading.since(self.showed);
        // Nearly all clocks have this rate, and 128-bit division is slow in browsers.
        if self.rate == ClockRate::TRUE {
            return (self.since + ahead).max(now);
        }
        let ahead = u128::from(ahead.0) * u128::from(PARTS);
        let left = ahead.saturating_sub(u128::from(self.parts));
        let elapsed = whole(left.div_ceil(u128::from(self.rate.0)));
        (self.since + Span(elapsed)).max(now)
    }

    pub(super) fn set_rate(&mut self, rate: ClockRate, now: Time) {
        let parts = self.parts_after(now.since(self.since)) % u128::from(PARTS);
        *self = Self {
            rate,
            since: now,
            showed: self.shows(now),
            parts: parts as u32,
        };
    }

    fn parts_after(&self, elapsed: Span) -> u128 {
        u128::from(elapsed.0) * u128::from(self.rate.0) + u128::from(self.parts)
    }
}

/// Limits a time that exceeds the range to the end of time.
fn whole(micros: u128) -> u64 {
    u64::try_from(micros).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn rate(rate: f64) -> ClockRate {
        ClockRate::new(rate).expect("it is from 0.01 to 100")
    }

    #[test]
    fn limits_clock_rate() {
        for (number, shown) in [(0.01, "0.01"), (1.0, "1"), (1.2, "1.2"), (100.0, "100")] {
            assert_eq!(rate(number).to_string(), shown);
        }
        for wrong in [0.0, -1.0, 0.0099, 100.1, f64::NAN, f64::INFINITY] {
            assert_eq!(ClockRate::new(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn rate_change_keeps_clock_continuous() {
        let mut clock = ServerClock::new(ClockRate::TRUE);
        assert_eq!(clock.shows(Time(1_000)), Time(1_000));
        clock.set_rate(rate(1.5), Time(1_000));
        assert_eq!(clock.shows(Time(1_003)), Time(1_004));
        clock.set_rate(rate(0.5), Time(1_003));
        // The half microsecond from before the change still counts.
        assert_eq!(clock.shows(Time(1_004)), Time(1_005));
        assert_eq!(rate(0.5).true_span(Span(3)), Span(6));
    }

    proptest! {
        #[test]
        fn clock_reaches_reading_at_its_true_time(
            rates in prop::collection::vec((1_u32..=10_000, 0_u64..2_000_000), 1..5),
            ahead in 0_u64..5_000_000,
        ) {
            let mut clock = ServerClock::default();
            let mut now = Time::ZERO;
            for (hundredths, later) in rates {
                clock.set_rate(rate(f64::from(hundredths) / 100.0), now);
                let before = clock.shows(now);
                now = now + Span(later);
                prop_assert!(clock.shows(now) >= before);
            }
            let reading = clock.shows(now) + Span(ahead);
            let at = clock.true_time(reading, now);
            prop_assert!(clock.shows(at) >= reading);
            prop_assert!(at == now || clock.shows(Time(at.0 - 1)) < reading);
        }
    }
}
