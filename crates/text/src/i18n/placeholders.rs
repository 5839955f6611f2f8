//! Checks the placeholders of a text, and fills them in.

use std::fmt::{Display, Write};
use std::ops::Deref;

use super::{Fractional, Lang, Text, Translated, with_decimal_sign};

/// The value of a placeholder.
pub trait Placeholder {
    fn in_lang(&self, lang: Lang) -> impl Display;
}

impl<T: Display> Placeholder for T {
    fn in_lang(&self, _: Lang) -> impl Display {
        self
    }
}

impl Placeholder for Text {
    fn in_lang(&self, lang: Lang) -> impl Display {
        self.get(lang)
    }
}

impl Placeholder for Translated {
    fn in_lang(&self, lang: Lang) -> impl Display {
        self.get(lang)
    }
}

/// An argument of [`say!`](crate::say). A [`Fractional`] value has an `in_lang` here, because a [`Placeholder`] of its
/// own would overlap with the one for `Display`. For any other value, the call goes on through `Deref`.
#[doc(hidden)]
pub struct Argument<'a, T>(pub &'a T);

impl<T: Fractional> Argument<'_, T> {
    pub fn in_lang(&self, lang: Lang) -> String {
        with_decimal_sign(self.0, lang)
    }
}

impl<T> Deref for Argument<'_, T> {
    type Target = T;

    fn deref(&self) -> &T {
        self.0
    }
}

/// A number that chooses a plural form.
pub trait PluralCount {
    fn plural_count(&self) -> u64;
}

macro_rules! plural_counts {
    ($($integer:ty),+) => {
        $(impl PluralCount for $integer {
            fn plural_count(&self) -> u64 {
                *self as u64
            }
        })+
    };
}

plural_counts!(u8, u16, u32, u64, usize);

/// A placeholder without a value stays as it is.
pub(super) fn fill_named(template: &str, values: &[(&str, &dyn Display)]) -> String {
    let mut filled = String::with_capacity(template.len() + 8 * values.len());
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{')
        && let Some((name, after)) = after.split_once('}')
    {
        let start = filled.len() + before.len();
        // Writing to a string cannot fail.
        let _ = match values.iter().find(|(other, _)| *other == name) {
            Some((_, value)) => write!(filled, "{before}{value}"),
            None => write!(filled, "{before}{{{name}}}"),
        };
        if filled[start..].contains(sets_direction) {
            let value = filled.split_off(start);
            push_with_escaped_directions(&mut filled, &value);
        }
        rest = after;
    }
    filled + rest
}

/// `true` for the invisible signs that can reverse all text after them, such as the right-to-left override.
pub const fn sets_direction(sign: char) -> bool {
    matches!(sign, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// A value may be a user's text, which must not turn the sentence around it.
fn push_with_escaped_directions(sentence: &mut String, value: &str) {
    for sign in value.chars() {
        if sets_direction(sign) {
            sentence.extend(sign.escape_unicode());
        } else {
            sentence.push(sign);
        }
    }
}

/// `true` if the text uses each of the names as a placeholder, and has no other placeholder. A name that begins
/// with `_` may stay unused.
#[doc(hidden)]
pub const fn has_placeholders(text: &str, names: &[&str]) -> bool {
    let mut rest = text.as_bytes();
    let mut used = 0_u32;
    while let [first, after @ ..] = rest {
        rest = after;
        if *first != b'{' {
            continue;
        }
        let mut index = 0;
        while index < names.len() && !begins_with_name(rest, names[index].as_bytes()) {
            index += 1;
        }
        if index == names.len() {
            return false;
        }
        used |= 1 << index;
    }
    let mut index = 0;
    while index < names.len() && (used & (1 << index) != 0 || names[index].as_bytes()[0] == b'_') {
        index += 1;
    }
    index == names.len()
}

const fn begins_with_name(text: &[u8], name: &[u8]) -> bool {
    match (text, name) {
        ([b'}', ..], []) => true,
        ([one, text @ ..], [other, name @ ..]) => *one == *other && begins_with_name(text, name),
        _ => false,
    }
}
