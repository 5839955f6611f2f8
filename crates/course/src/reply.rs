//! A student's replies to questions and exercises, as the browser stores them and as a link hands them in.

use flotilla_exam::{EntryId, ExerciseId, Kind, Marks};
use flotilla_locales::key;
use flotilla_raft::{LogIndex, NodeId, Term};
use flotilla_simulator::scenario::lesson::{Answer, Card, Lesson, Task};
use flotilla_simulator::scenario::{RawTable, RawValue};
use flotilla_text::i18n::Lang;
use itertools::join;

use super::students_copy::HELP;

/// Stands in a link where a card's id would. Its reply has the ids of the cards that somebody had answered in the same
/// browser before the student did.
pub const ANSWERED_BEFORE: &str = "*answered-before";

/// A reply to a question or an exercise, read without its card. Only a student's first one counts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FirstAnswer {
    /// `None` for a question.
    pub exercise: Option<ExerciseId>,
    /// The version of the question. Stored replies may lack it.
    version: Option<u32>,
    /// The marks of the exercise, or the position and the hash of the chosen answer.
    numbers: Vec<u64>,
}

impl FirstAnswer {
    /// `None` for the notes on an experiment.
    pub fn of_reply(reply: &str) -> Option<Self> {
        let mut words = reply.split(' ').peekable();
        let exercise = words.peek()?.parse().ok();
        if exercise.is_some() {
            let marks = words.skip(1).map(|word| word.parse().ok());
            return Some(Self {
                exercise,
                version: None,
                numbers: marks.collect::<Option<_>>()?,
            });
        }

        let place = words.next()?.parse().ok()?;
        let hash = words.next()?.parse().ok()?;
        Some(Self {
            exercise,
            version: words.next().and_then(|version| version.parse().ok()),
            numbers: vec![place, hash],
        })
    }

    /// `true` if two replies to a card are for the same exercise, or for the same version of its question.
    pub fn has_same_subject(&self, other: &Self) -> bool {
        let versions = self.version.zip(other.version);
        self.exercise == other.exercise && versions.is_none_or(|(one, other)| one == other)
    }

    pub fn agrees_with(&self, other: &Self) -> bool {
        self.numbers == other.numbers
    }
}

/// The position of the answer, and a hash of its text.
pub fn of_choice(answers: &[Answer], place: usize) -> String {
    format!("{place} {}", text_hash(&answers[place]))
}

/// Like [`of_choice`], followed by the version of the question and its number of answers. The first answer counts, even
/// if the student opens a corrected homework later.
pub fn of_answer(lesson: &Lesson, card: &Card, place: usize) -> Option<String> {
    let Task::Predict { answers, .. } = &card.task else {
        return None;
    };
    let version = version(lesson, card)?;
    let choice = of_choice(answers, place);
    Some(format!("{choice} {version} {}", answers.len()))
}

/// `true` if the reply says that it was given to another version of the question.
pub fn is_outdated(lesson: &Lesson, card: &Card, reply: &str) -> bool {
    let given = reply.split(' ').nth(2);
    given.is_some_and(|given| given.parse().ok() != version(lesson, card))
}

/// A hash of the card as students get it, without its points and its reason.
fn version(lesson: &Lesson, card: &Card) -> Option<u32> {
    let mut file = RawTable::parse(&lesson.text)?;
    let id = RawValue::Text(card.id.clone());
    let mut tables = file.cards().into_iter();
    let table = tables.find(|table| table.get("id") == Some(&id))?;
    table.remove(&HELP);
    table.remove(&["points", "reason"]);
    for answer in table.tables("answer") {
        answer.remove(&HELP);
    }
    Some(key(&table.write("")))
}

/// The position of the chosen answer. Its text finds it if the lecturer has moved it, and its position if they have
/// corrected it. `None` if its text is gone, and the question has fewer answers than it had.
pub fn choice(answers: &[Answer], reply: &str) -> Option<usize> {
    let mut words = reply.split(' ');
    let place: usize = words.next()?.parse().ok()?;
    let hash = words.next()?;
    // Stored replies may lack the number.
    let count: Option<usize> = words.nth(1).and_then(|count| count.parse().ok());

    let has_text = |answer: &Answer| hash.parse() == Ok(text_hash(answer));
    if answers.get(place).is_some_and(has_text) {
        return Some(place);
    }
    let moved = answers.iter().position(has_text);
    let may_be_reworded = place < answers.len() && count.is_none_or(|count| count <= answers.len());
    moved.or(may_be_reworded.then_some(place))
}

/// Like [`choice`], if the student had the answers `seen`. `None` if the lecturer has removed the chosen one, and its
/// position now belongs to an answer that the student passed over.
pub fn choice_among_seen(answers: &[Answer], seen: &[Answer], reply: &str) -> Option<usize> {
    let place = choice(answers, reply)?;
    let is_same = |answer: &Answer| text_hash(answer) == text_hash(&answers[place]);
    let was_chosen = choice(seen, reply).is_some_and(|chosen| is_same(&seen[chosen]));
    (was_chosen || !seen.iter().any(is_same)).then_some(place)
}

fn text_hash(answer: &Answer) -> u32 {
    key(answer.text.get(Lang::English))
}

/// The exercise that a card sets the student who first gave this name. `None` for other cards.
pub fn exercise(lesson: &str, card: &Card, first_name: &str) -> Option<ExerciseId> {
    let Task::Exercise { kind, level } = card.task else {
        return None;
    };
    let seed = exercise_seed(lesson, &card.id, first_name);
    Some(ExerciseId { kind, level, seed })
}

pub fn exercise_seed(lesson: &str, card: &str, first_name: &str) -> u32 {
    key(&format!("{lesson}/{card} {}", first_name.to_lowercase()))
}

/// The id of the exercise, and the marks as numbers.
pub fn of_marks(exercise: ExerciseId, marks: &Marks) -> String {
    let numbers: Vec<u64> = match marks {
        Marks::Servers(servers) => servers.iter().map(|id| id.number().into()).collect(),
        Marks::Entries(entries) => entries
            .iter()
            .flat_map(|entry| [entry.index.0, entry.term.0])
            .collect(),
        &Marks::Possible(yes) => vec![yes.into()],
        Marks::Reply { success, log } => {
            let terms = log.iter().map(|term| term.0);
            [u64::from(*success)].into_iter().chain(terms).collect()
        }
    };
    format!("{exercise} {}", join(numbers, " "))
        .trim_end()
        .to_owned()
}

/// `None` if the reply belongs to another exercise.
pub fn marks(exercise: ExerciseId, reply: &str) -> Option<Marks> {
    let mut words = reply.split(' ');
    if words.next()?.parse() != Ok(exercise) {
        return None;
    }

    let numbers: Vec<u64> = words.map(|word| word.parse().ok()).collect::<Option<_>>()?;
    Some(match exercise.kind {
        Kind::Electable => {
            let servers = numbers
                .iter()
                .map(|&number| NodeId::new(number.try_into().ok()?));
            Marks::Servers(servers.collect::<Option<_>>()?)
        }
        Kind::Safe => {
            let (pairs, _) = numbers.as_chunks();
            let entries = pairs.iter().map(|&[index, term]| EntryId {
                index: LogIndex(index),
                term: Term(term),
            });
            Marks::Entries(entries.collect())
        }
        Kind::Possible => Marks::Possible(*numbers.first()? == 1),
        Kind::AppendEntries => Marks::Reply {
            success: *numbers.first()? == 1,
            log: numbers[1..].iter().copied().map(Term).collect(),
        },
    })
}
