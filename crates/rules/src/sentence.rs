//! Joins the lines in which several servers do the same thing at the same time.

use flotilla_explain::narration::Sentence;
use flotilla_raft::Time;
use flotilla_text::i18n::Lang;

/// One line of a story, or several that differ only in their server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StorySentence {
    pub at: Time,
    pub text: String,
    pub is_marked: bool,
}

/// A joined sentence stands in the place of its last line. A marked line joins only marked ones.
pub fn sentences<'a>(
    lines: impl IntoIterator<Item = &'a (Time, Sentence)>,
    is_marked: impl Fn(&Sentence) -> bool,
    lang: Lang,
) -> Vec<StorySentence> {
    let mut told: Vec<(Time, bool, Sentence)> = Vec::new();
    for (at, line) in lines {
        let is_marked = is_marked(line);
        let mut sentence = line.clone();

        for place in (0..told.len()).rev() {
            let (other_at, is_other_marked, other) = &told[place];
            if other_at != at {
                break;
            }
            if *is_other_marked == is_marked
                && let Some(joined) = other.joined_with(line)
            {
                sentence = joined;
                told.remove(place);
                break;
            }
        }
        told.push((*at, is_marked, sentence));
    }

    told.into_iter()
        .map(|(at, is_marked, sentence)| StorySentence {
            at,
            text: sentence.say(lang),
            is_marked,
        })
        .collect()
}
