//! Random numbers in separate streams. A stream depends only on the run's seed and its own name:
//! dropping one message leaves the delays of the others unchanged.

use flotilla_raft::Span;
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;

use super::config::{Probability, SpanRange};
use super::digest::Digest;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stream(Pcg32);

impl Stream {
    pub fn new(seed: u64, name: &str, number: u64) -> Self {
        let mut digest = Digest::default();
        digest.add(seed);
        for byte in name.bytes() {
            digest.add(u64::from(byte));
        }
        digest.add(number);
        Self(Pcg32::seed_from_u64(digest.value()))
    }

    /// Draws from a range with both ends included.
    pub(crate) fn span(&mut self, range: SpanRange) -> Span {
        let low = range.low().as_micros();
        let high = range.high().as_micros();
        if low == high {
            Span(low)
        } else {
            Span(self.0.random_range(low..=high))
        }
    }

    /// Draws `true` with this probability. Probability 0 leaves the stream unchanged.
    pub(crate) fn happens(&mut self, probability: Probability) -> bool {
        probability != Probability::NEVER
            && self.0.random_range(0..Probability::ONE) < probability.numerator()
    }

    /// Uses the Fisher–Yates method, so every order is equally likely.
    pub fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            items.swap(last, self.below(last as u64 + 1) as usize);
        }
    }

    /// Draws a number less than `bound`.
    ///
    /// # Panics
    /// If `bound` is 0.
    pub fn below(&mut self, bound: u64) -> u64 {
        self.0.random_range(0..bound)
    }
}
