//! Compares an item with the copy that a student had. Each link holds that copy, so this also works for the links of
//! older pages. A student can forge their copy: it gives warnings, and never a grade.

use flotilla_course::reply;
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::lesson::{AllowedVerbs, Answer, Card, Phrase, Task};
use flotilla_simulator::scenario::{Expectation, Fact, Scenario, Verb};
use flotilla_text::i18n::{Lang, say};
use flotilla_timeline::share::SharedRun;

use super::person::shortened;

/// The gravest difference between the lecturer's item and the student's.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ItemChange {
    /// The student's homework has no such item, or it did not count there.
    Added,
    /// The goal or the allowed actions.
    Goal,
    /// The conditions under which the answers are right.
    Key,
    /// The settings, the steps before the item, or the moment at which it opens.
    Run,
    /// The first text that only the student's copy has.
    Texts(String),
    /// The student answered, and then opened a corrected homework.
    AfterAnswer,
}

impl ItemChange {
    /// `None` if the student had the same item, apart from its points and its help.
    pub(super) fn of(card: &Card, assignment: &Scenario, work: &SharedRun) -> Option<Self> {
        let handed_in = &work.branches[0];
        let lesson = handed_in.lesson.as_ref()?;
        let mut copies = lesson.cards.iter().filter(|copy| copy.is_handed_in());
        let Some(copy) = copies.find(|copy| copy.id == card.id) else {
            return Some(Self::Added);
        };

        if let Some(change) = other_task(&card.task, &copy.task) {
            return Some(change);
        }
        let other_goals = card.other_goals.iter().map(meaning);
        if !other_goals.eq(copy.other_goals.iter().map(meaning)) {
            return Some(Self::Goal);
        }

        let assigned_run = card.scenario.as_deref().unwrap_or(assignment);
        let students_run = copy.scenario.as_deref().unwrap_or(handed_in);
        // A card gets another `at` when it gets its own scenario.
        let is_moved = card.scenario.is_some() == copy.scenario.is_some() && card.at != copy.at;
        // Work without replies may lack the author's steps, or mix them with the student's.
        let has_other_steps =
            !work.replies.is_empty() && script(assigned_run) != script(students_run);
        if !card.task.is_exercise()
            && (is_moved || has_other_steps || assigned_run.config != students_run.config)
        {
            return Some(Self::Run);
        }

        if let Some(text) = other_text(card, copy) {
            return Some(Self::Texts(shortened(text.get(Lang::English))));
        }

        let has_outdated_answer = matches!(card.task, Task::Predict { .. })
            && work
                .replies
                .iter()
                .any(|(id, given)| *id == card.id && reply::is_outdated(lesson, copy, given));
        has_outdated_answer.then_some(Self::AfterAnswer)
    }

    /// `item` names the item by its number and its id.
    pub(super) fn say(&self, item: &str, lang: Lang) -> String {
        match self {
            Self::Added => say!(lang, "The student's copy lacks item {item}.", item),
            Self::Goal => say!(
                lang,
                "Item {item} had another goal or allowed other actions in the student's copy.",
                item
            ),
            Self::Key => say!(
                lang,
                "Item {item} had another answer key in the student's copy.",
                item
            ),
            Self::Run => say!(
                lang,
                "Item {item} began with another run in the student's copy.",
                item
            ),
            Self::Texts(text) => say!(
                lang,
                "Item {item} had another text in the student's copy: “{text}”",
                item,
                text
            ),
            Self::AfterAnswer => say!(
                lang,
                "Item {item} was changed after the student had answered it.",
                item
            ),
        }
    }
}

/// The text to quote, if the student's copy has one that the card lacks.
fn other_text<'a>(card: &Card, copy: &'a Card) -> Option<&'a Phrase> {
    let assigned = card.texts();
    let copied = copy.texts();
    let text = copied.iter().find(|text| !assigned.contains(text))?;

    // Nothing can be quoted of an introduction that was added.
    Some(if text.is_empty() { copied[0] } else { text })
}

fn other_task(assigned: &Task, copy: &Task) -> Option<ItemChange> {
    match (assigned, copy) {
        (Task::Do { goal, .. }, Task::Do { goal: theirs, .. }) => {
            let is_same = meaning(goal) == meaning(theirs)
                && are_same(&assigned.allowed_verbs(), &copy.allowed_verbs());
            (!is_same).then_some(ItemChange::Goal)
        }
        (
            Task::Predict { answers, first, .. },
            Task::Predict {
                answers: theirs,
                first: their_first,
                ..
            },
        ) => (first != their_first || !have_same_key(answers, theirs)).then_some(ItemChange::Key),
        (
            Task::Exercise { kind, level },
            Task::Exercise {
                kind: their_kind,
                level: their_level,
            },
        ) if kind == their_kind && level == their_level => None,
        (Task::Experiment { .. }, Task::Experiment { .. }) => None,
        (
            Task::Do { .. }
            | Task::Predict { .. }
            | Task::Exercise { .. }
            | Task::Look(_)
            | Task::Step(_)
            | Task::Puzzle(_)
            | Task::Experiment { .. },
            _,
        ) => Some(ItemChange::Added),
    }
}

/// The order of the verbs does not matter.
fn are_same(one: &AllowedVerbs, other: &AllowedVerbs) -> bool {
    match (one, other) {
        (AllowedVerbs::Only(one), AllowedVerbs::Only(other))
        | (AllowedVerbs::Not(one), AllowedVerbs::Not(other)) => {
            one.len() == other.len() && one.iter().all(|verb| other.contains(verb))
        }
        (AllowedVerbs::Only(_) | AllowedVerbs::Not(_), _) => false,
    }
}

/// The answers may be in another order, and a reworded one keeps its condition.
fn have_same_key(answers: &[Answer], copies: &[Answer]) -> bool {
    if answers.len() != copies.len() {
        return false;
    }

    copies.iter().enumerate().all(|(index, copy)| {
        let same_text = answers.iter().find(|answer| answer.text == copy.text);
        let answer = same_text.unwrap_or(&answers[index]);
        answer.holds.as_ref().map(meaning) == copy.holds.as_ref().map(meaning)
    })
}

/// A condition without the lines of its file.
fn meaning(condition: &Expectation) -> (Vec<Fact>, Option<Span>, Option<Span>) {
    (condition.parts(), condition.within, condition.lasts)
}

/// The author's steps that act on the cluster.
fn script(run: &Scenario) -> Vec<(Time, Verb)> {
    let run = run.for_cards();
    let steps = run.steps.iter();
    let steps = steps.filter(|step| !step.is_by_user() && !matches!(step.verb, Verb::Expect(_)));
    steps.map(|step| (step.at, step.verb.clone())).collect()
}
