//! Compresses the text of a link by context mixing (Mahoney, "Adaptive weighing of context models for lossless data
//! compression", 2005): several models predict the next bit, their predictions are mixed into one probability, and an
//! arithmetic coder writes the bit. Unpacking makes the same predictions from the text that it already has. Both sides
//! first learn a primer with the usual words of a link.
//!
//! The result is a third smaller than that of deflate. Every change of a prediction or of the primer needs a new version
//! of links.

use std::sync::LazyLock;

/// A sample of everything that a link can contain.
const PRIMER: &[u8] = include_bytes!("primer.txt");

/// Number of models that predict from the bits that followed the same context before.
const CONTEXTS: usize = 6;
/// Number of last bytes in each context. The last context is the line so far, with all digits alike.
const ORDERS: [usize; CONTEXTS - 1] = [0, 1, 2, 4, 6];
/// One more model predicts that the text repeats an earlier passage.
const MODELS: usize = CONTEXTS + 1;
/// Number of last bytes that find the earlier passage.
const MATCH_MIN: usize = 5;
/// Longer matches count as this long.
const MATCH_MAX: usize = 31;
/// Binary logarithm of the number of counters per context, and of the number of remembered passages.
const TABLE_BITS: u32 = 17;
/// The mixer has weights for three kinds of last byte times three classes of match length.
const WEIGHT_SETS: usize = 9;
/// A weight of 1.
const ONE: i32 = 1 << 16;
/// Log-odds are natural logarithms in 256ths, from `-LOG_ODDS_MAX` to `LOG_ODDS_MAX`.
const LOG_ODDS_MAX: i32 = 2_047;

/// The logistic function from -8 to 8 in steps of a half, times 65536.
const LOGISTIC: [i32; 33] = [
    22, 36, 60, 98, 162, 267, 439, 721, 1179, 1919, 3108, 4971, 7812, 11955, 17625, 24743, 32768,
    40793, 47911, 53581, 57724, 60565, 62428, 63617, 64357, 64815, 65097, 65269, 65374, 65438,
    65476, 65500, 65514,
];

/// The probability times 65536, always between 0 and 65536.
fn probability(log_odds: i32) -> i32 {
    let shifted = log_odds.clamp(-LOG_ODDS_MAX, LOG_ODDS_MAX) + 2_048;
    // Interpolate between two values of the table, whose log-odds are 128 apart.
    let index = (shifted >> 7) as usize;
    let part = shifted & 127;
    (LOGISTIC[index] * (128 - part) + LOGISTIC[index + 1] * part) >> 7
}

/// The inverse of [`probability`]: the log-odds of each probability times 4096.
fn log_odds_table() -> Vec<i16> {
    let mut log_odds = Vec::with_capacity(4_096);
    for value in -LOG_ODDS_MAX..=LOG_ODDS_MAX {
        log_odds.resize((probability(value) >> 4) as usize + 1, value as i16);
    }
    log_odds.resize(4_096, LOG_ODDS_MAX as i16);
    log_odds
}

/// The probability of a one after some context. The upper 22 bits are the probability, the lower 10 the number of
/// bits that it was learned from.
#[derive(Clone, Copy)]
struct Counter(u32);

impl Counter {
    const EVEN: Self = Self(1 << 31);
    const COUNT_BITS: u32 = 10;
    /// A limit lets the counter adapt when the text changes.
    const COUNT_MAX: u32 = 60;

    /// The probability times 4096.
    const fn twelve_bits(self) -> usize {
        (self.0 >> 20) as usize
    }

    const fn learn(&mut self, bit: u32) {
        let old = (self.0 >> Self::COUNT_BITS) as i32;
        let count = self.0 & ((1 << Self::COUNT_BITS) - 1);
        let error = if bit == 1 { (1 << 22) - 1 - old } else { -old };
        let probability = (old + error * 4 / (4 * count as i32 + 5)) as u32;
        let count = if count < Self::COUNT_MAX {
            count + 1
        } else {
            count
        };
        self.0 = probability << Self::COUNT_BITS | count;
    }
}

/// Continues the hash `start` with more bytes.
fn hash(bytes: &[u8], start: u32) -> u32 {
    bytes.iter().fold(start, |hash, &byte| {
        (hash ^ u32::from(byte))
            .wrapping_mul(0x0100_0193)
            .rotate_left(5)
    })
}

const fn table_index(hash: u32) -> usize {
    (hash.wrapping_mul(0x85EB_CA6B) >> (32 - TABLE_BITS)) as usize
}

/// Predicts the next bit of a text, and learns from the bit that follows.
#[derive(Clone)]
struct Model {
    /// The primer and the text so far.
    text: Vec<u8>,
    /// The known bits of the next byte, behind a leading one.
    bits: u32,
    /// Hash of the line so far, with all digits alike.
    line: u32,
    /// Hashes of the contexts.
    contexts: [u32; CONTEXTS],
    counters: Vec<Counter>,
    /// For each hash of [`MATCH_MIN`] bytes, the end of the last passage with this hash.
    passages: Vec<u32>,
    /// The byte in `text` that followed the earlier passage.
    match_next: usize,
    /// Length of the passage that the text repeats, or 0.
    match_length: usize,
    match_counters: [Counter; 2 * (MATCH_MAX + 1)],
    weights: [i32; WEIGHT_SETS * MODELS],
    /// The log-odds of each probability times 4096.
    log_odds: Vec<i16>,
    /// Index of the counter that each model used for its prediction.
    used: [usize; MODELS],
    /// The log-odds that each model predicts.
    predictions: [i32; MODELS],
    /// Start of the chosen weights.
    weight_set: usize,
    /// The mixed probability of a one, times 65536.
    mixed: i32,
}

/// Learning the primer takes longer than packing a usual link, and a class hands in hundreds of links. It keeps 3.5 MiB.
static PRIMED: LazyLock<Model> = LazyLock::new(Model::primed);

impl Model {
    fn primed() -> Self {
        let mut model = Self {
            text: Vec::new(),
            bits: 1,
            line: 0,
            contexts: [0; CONTEXTS],
            counters: vec![Counter::EVEN; CONTEXTS << TABLE_BITS],
            passages: vec![0; 1 << TABLE_BITS],
            match_next: 0,
            match_length: 0,
            match_counters: [Counter::EVEN; 2 * (MATCH_MAX + 1)],
            weights: [ONE * 3 / 10; WEIGHT_SETS * MODELS],
            log_odds: log_odds_table(),
            used: [0; MODELS],
            predictions: [0; MODELS],
            weight_set: 0,
            mixed: 0,
        };

        // A checkout with CRLF must read the same links as any other.
        let primer = PRIMER.iter().copied().filter(|&byte| byte != b'\r');
        for bit in primer.flat_map(bits) {
            model.predict();
            model.learn(bit);
        }
        model
    }

    /// The probability that the next bit is a one, times 65536.
    fn predict(&mut self) -> u32 {
        for (number, context) in self.contexts.into_iter().enumerate() {
            let index = table_index(context ^ self.bits.wrapping_mul(0x9E37_79B1));
            self.used[number] = number << TABLE_BITS | index;
            let probability = self.counters[self.used[number]].twelve_bits();
            self.predictions[number] = i32::from(self.log_odds[probability]);
        }
        (self.used[CONTEXTS], self.predictions[CONTEXTS]) = self.predict_match();
        let length =
            usize::from(self.match_length > 0) + usize::from(self.match_length >= MATCH_MAX);
        let last = match self.text.last() {
            Some(b'0'..=b'9') => 0,
            Some(b'a'..=b'z' | b'A'..=b'Z' | b'_' | b'-') => 1,
            _ => 2,
        };
        self.weight_set = (last * 3 + length) * MODELS;
        let weights = &self.weights[self.weight_set..][..MODELS];
        let pairs = weights.iter().zip(self.predictions);
        let sum: i64 = pairs
            .map(|(&weight, prediction)| i64::from(weight) * i64::from(prediction))
            .sum();
        let most = i64::from(LOG_ODDS_MAX);
        self.mixed = probability((sum >> 16).clamp(-most, most) as i32);
        self.mixed as u32
    }

    /// The counter and the log-odds of the model that expects a repetition.
    fn predict_match(&mut self) -> (usize, i32) {
        if self.match_length > 0 {
            let expected = 0x100 | u32::from(self.text[self.match_next]);
            let missing_bits = self.bits.leading_zeros() - 23;
            if expected >> missing_bits == self.bits {
                let bit = expected >> (missing_bits - 1) & 1;
                let counter = self.match_length.min(MATCH_MAX) * 2 + bit as usize;
                let probability = self.match_counters[counter].twelve_bits();
                return (counter, i32::from(self.log_odds[probability]));
            }
            self.match_length = 0;
        }
        (0, 0)
    }

    /// Corrects the weights and counters that made the last prediction.
    fn learn(&mut self, bit: u32) {
        let error = (((bit as i32) << 16) - self.mixed) >> 2;
        let weights = &mut self.weights[self.weight_set..][..MODELS];
        for (weight, prediction) in weights.iter_mut().zip(self.predictions) {
            *weight = weight.saturating_add((prediction * error + (1 << 13)) >> 14);
        }
        for &index in &self.used[..CONTEXTS] {
            self.counters[index].learn(bit);
        }
        self.match_counters[self.used[CONTEXTS]].learn(bit);
        self.bits = self.bits << 1 | bit;
        if self.bits > 0xFF {
            self.push(self.bits as u8);
            self.bits = 1;
        }
    }

    /// Adds a whole byte to the text, and updates the contexts.
    fn push(&mut self, byte: u8) {
        self.text.push(byte);
        let end = self.text.len();
        for (number, order) in ORDERS.into_iter().enumerate() {
            let last = &self.text[end.saturating_sub(order)..];
            self.contexts[number] = hash(last, order as u32);
        }
        self.line = match byte {
            b'\n' => 0,
            b'0'..=b'9' => hash(b"0", self.line),
            _ => hash(&[byte], self.line),
        };
        self.contexts[ORDERS.len()] = self.line;
        if self.match_length > 0 {
            self.match_next += 1;
            self.match_length += 1;
        }
        let passage = table_index(hash(&self.text[end.saturating_sub(MATCH_MIN)..], 0));
        if self.match_length == 0 {
            self.match_next = self.passages[passage] as usize;
            let earlier = self.text[..self.match_next].iter().rev();
            let last = self.text.iter().rev().take(MATCH_MAX);
            self.match_length = earlier.zip(last).take_while(|(a, b)| a == b).count();
        }
        self.passages[passage] = end as u32;
    }
}

/// The bits of a byte, the highest first.
fn bits(byte: u8) -> impl Iterator<Item = u32> {
    (0..8).rev().map(move |place| u32::from(byte >> place) & 1)
}

/// The state of the arithmetic coder: the next 32 bits of the code lie between `low` and `high`, inclusive.
struct Range {
    low: u32,
    high: u32,
}

impl Range {
    const ALL: Self = Self {
        low: 0,
        high: u32::MAX,
    };

    /// The highest code that means a one.
    fn last_one(&self, probability: u32) -> u32 {
        let width = u64::from(self.high - self.low);
        self.low + ((width * u64::from(probability)) >> 16) as u32
    }

    const fn take(&mut self, bit: u32, last_one: u32) {
        if bit == 1 {
            self.high = last_one;
        } else {
            self.low = last_one + 1;
        }
    }

    /// Removes and returns the first byte of the code as soon as it is certain.
    fn settled(&mut self) -> Option<u8> {
        if self.low >> 24 != self.high >> 24 {
            return None;
        }

        let first = (self.high >> 24) as u8;
        self.low <<= 8;
        self.high = self.high << 8 | 0xFF;
        Some(first)
    }
}

pub(super) fn pack(text: &[u8]) -> Vec<u8> {
    let mut model = PRIMED.clone();
    let mut range = Range::ALL;
    let mut packed = Vec::new();
    for bit in text.iter().copied().flat_map(bits) {
        let last_one = range.last_one(model.predict());
        range.take(bit, last_one);
        model.learn(bit);
        packed.extend(std::iter::from_fn(|| range.settled()));
    }

    // Unpacking reads zeros after the end, and this byte with zeros lies between `low` and `high`.
    packed.push((range.high >> 24) as u8);
    packed
}

/// Reverses [`pack`] for a text of `length` bytes. Any other input gives meaningless bytes, never an error.
pub(super) fn unpack(packed: &[u8], length: usize) -> Vec<u8> {
    let mut model = PRIMED.clone();
    let mut range = Range::ALL;

    // The code is a window of four packed bytes.
    let mut packed = packed.iter().copied().chain(std::iter::repeat(0));
    let mut shift_in_byte = |code: u32| code << 8 | packed.next().map_or(0, u32::from);
    let mut code = (0..4).fold(0, |code, _| shift_in_byte(code));

    let begin = model.text.len();
    while model.text.len() < begin + length {
        let last_one = range.last_one(model.predict());
        let bit = u32::from(code <= last_one);
        range.take(bit, last_one);
        model.learn(bit);
        while range.settled().is_some() {
            code = shift_in_byte(code);
        }
    }
    model.text.split_off(begin)
}
