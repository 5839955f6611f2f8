//! Reads a number as people type it, or refuses it. No character is dropped, and nothing is guessed.
//!
//! The decimal sign is a point or a comma in every language. A unit may follow, if it measures the same as the field's.

use crate::i18n::{Lang, catalogue, decimal_sign, with_decimal_sign};

/// Above this, an `f64` no longer has every whole number.
const EXACT_MAX: f64 = (1_u64 << 53) as f64;
const DECIMAL_SIGNS: [char; 2] = ['.', ','];
/// These may stand between groups of three digits.
const GROUP_SIGNS: [char; 5] = ['.', ',', ' ', '\'', '_'];

/// The units of time in the singular, and their microseconds.
const TIMES: [(&str, f64); 4] = [
    ("us µs μs 微秒", 1.0),
    (
        "ms msec mseg milli millisecond milisegundo milissegundo 毫秒",
        1e3,
    ),
    ("s sec second seg segundo 秒 秒钟", 1e6),
    ("min minute minuto 分钟", 6e7),
];

catalogue! {
    NumberTexts {
        number(least: f64, most: &str): "Enter a number from {least} to {most}.";
        whole(least: u64, most: u64): "Enter a whole number from {least} to {most}.";
        /// `typed` is a number such as "1,500".
        ambiguous(typed: &str, large: u64, small: f64): "“{typed}” can mean {large} or {small}. Enter one of these.";
    }
}

/// The unit of a field.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NumberUnit {
    Plain,
    Millis,
    Seconds,
    Percent,
}

impl NumberUnit {
    pub const fn sign(self) -> &'static str {
        match self {
            Self::Plain => "",
            Self::Millis => "ms",
            Self::Seconds => "s",
            Self::Percent => "%",
        }
    }

    /// Converts from the unit `typed`. `None` if that measures something else.
    fn convert(self, number: f64, typed: &str) -> Option<f64> {
        if typed.is_empty() || typed == self.sign() {
            return Some(number);
        }
        Some(number * micros_of(typed)? / micros_of(self.sign())?)
    }
}

fn micros_of(unit: &str) -> Option<f64> {
    let singular = unit.strip_suffix('s');
    let is_meant = |name: &str| name == unit || Some(name) == singular && !name.ends_with('s');
    let mut times = TIMES.into_iter();
    let (_, micros) = times.find(|(names, _)| names.split(' ').any(is_meant))?;
    Some(micros)
}

/// The least and the greatest number that a field takes, and their unit.
pub type NumberLimits = (f64, f64, NumberUnit);

/// Returns the number in the unit of the field, or the message for the user.
pub fn read_number(
    text: &str,
    (least, most, unit): NumberLimits,
    lang: Lang,
) -> Result<f64, String> {
    let texts = NumberTexts::new(lang);
    let text = plain_characters(text);
    let (digits, typed_unit) = split_unit(&text);
    // In a field that ends at 3, `1,125` has only one meaning.
    if let Some(large) = as_thousands(digits, lang)
        && unit
            .convert(large.into(), typed_unit)
            .is_some_and(|large| large <= most)
    {
        return Err(say_ambiguous(digits, large, texts));
    }

    let number = without_groups(digits).and_then(|digits| digits.parse().ok());
    number
        .and_then(|number| unit.convert(number, typed_unit))
        .filter(|number| (least..=most).contains(number))
        .ok_or_else(|| {
            let most = with_decimal_sign(format_args!("{most} {}", unit.sign()), lang);
            texts.number(least, most.trim_end())
        })
}

/// Like [`read_number`], for a whole number without a unit. It keeps all digits of a seed.
pub fn read_whole(text: &str, (least, most): (u64, u64), lang: Lang) -> Result<u64, String> {
    let texts = NumberTexts::new(lang);
    let text = plain_characters(text);
    if let Some(large) = as_thousands(&text, lang) {
        return Err(say_ambiguous(&text, large, texts));
    }

    without_groups(&text)
        .and_then(|digits| whole(&digits))
        .filter(|number| (least..=most).contains(number))
        .ok_or_else(|| texts.whole(least, most))
}

/// Also reads `5.0` and `1e3`.
fn whole(digits: &str) -> Option<u64> {
    if let Ok(number) = digits.parse() {
        return Some(number);
    }
    let number: f64 = digits.parse().ok()?;
    (number.fract() == 0.0 && (0.0..EXACT_MAX).contains(&number)).then_some(number as u64)
}

/// Replaces the wide characters of an input method, and the spaces and apostrophes of pasted text.
fn plain_characters(text: &str) -> String {
    const WIDE_OFFSET: u32 = '！' as u32 - '!' as u32;

    let plain = text.chars().map(|character| match character {
        '！'..='～' => char::from((character as u32 - WIDE_OFFSET) as u8),
        '。' => '.',
        '’' => '\'',
        // Text from another program can bring these invisible marks along.
        '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{feff}' => ' ',
        _ if character.is_whitespace() => ' ',
        _ => character,
    });
    String::from_iter(plain).trim().to_ascii_lowercase()
}

/// A unit may end in the point of an abbreviation.
fn split_unit(text: &str) -> (&str, &str) {
    let abbreviated = text
        .strip_suffix('.')
        .filter(|rest| rest.ends_with(char::is_alphabetic));
    let text = abbreviated.unwrap_or(text);

    let digits = text.trim_end_matches(|last: char| last.is_alphabetic() || last == '%');
    (digits.trim_end(), &text[digits.len()..])
}

/// In `1,500`, the sign may stand before the decimals or after the thousands. The page itself writes numbers such as
/// `166.667`, but never ends them in 0. So a point, or the language's own sign, leaves a doubt only before such an end.
/// Returns the larger reading.
fn as_thousands(digits: &str, lang: Lang) -> Option<u32> {
    let digits = digits.strip_prefix('+').unwrap_or(digits);
    let groups = Vec::from_iter(digits.split(DECIMAL_SIGNS));
    let has_our_sign = digits.contains('.') || digits.contains(&decimal_sign(lang));
    let is_like_the_page = has_our_sign && !digits.ends_with('0');
    if groups.len() != 2 || !are_thousands(&groups) || is_like_the_page {
        return None;
    }
    groups.concat().parse().ok()
}

fn say_ambiguous(digits: &str, large: u32, texts: NumberTexts) -> String {
    let digits = digits.trim_start_matches('+');
    texts.ambiguous(digits, large.into(), f64::from(large) / 1e3)
}

/// `true` for the parts of a number such as `12 345 678`.
fn are_thousands(groups: &[&str]) -> bool {
    let [first, others @ ..] = groups else {
        return false;
    };
    (1..=3).contains(&first.len())
        && !first.starts_with('0')
        && others.iter().all(|group| group.len() == 3)
        && groups.concat().bytes().all(|byte| byte.is_ascii_digit())
}

/// Writes the number as Rust parses it. `None` if a sign stands where it groups no thousands.
fn without_groups(digits: &str) -> Option<String> {
    let digits = digits.strip_prefix('+').unwrap_or(digits);
    // A decimal sign is the last sign, and the only one of its kind.
    let decimal_sign = digits
        .rmatch_indices(DECIMAL_SIGNS)
        .next()
        .filter(|&(_, sign)| digits.matches(sign).count() == 1);
    let (before, decimals) = match decimal_sign {
        Some((index, _)) => (&digits[..index], format!(".{}", &digits[index + 1..])),
        None => (digits, String::new()),
    };

    let groups = match before.matches(GROUP_SIGNS).next() {
        Some(sign) => Vec::from_iter(before.split(sign)),
        None => vec![before],
    };
    (groups.len() == 1 || are_thousands(&groups)).then(|| groups.concat() + &decimals)
}
