//! Tells whether somebody else had answered an item in the browser in which a student answered it. The link to hand in
//! says so, because that browser had shown the right answer.
//!
//! The order of the stored replies tells it. A progress file has only one student's replies, and an import puts them
//! last. So where the order is wrong, the list has a note: a line with `yes` or `no`, and the reply that it is about.

use flotilla_course::reply::ANSWERED_BEFORE;

use super::stored_work::{StoredLine, Student};

/// `true` if the student's reply to the card with this key came after another student's.
pub(super) fn holds(key: &str, student: &Student, replies: &[StoredLine]) -> bool {
    let own = |key: &str| {
        let mut lines = replies.iter();
        lines.rfind(|line| line.key == key && line.student.id == student.id)
    };
    let Some(reply) = own(key) else {
        return false;
    };
    let Some(answer) = reply.first_answer() else {
        return false;
    };

    if let Some(stored) = own(&note_key(key))
        && let Some((verdict, work)) = stored.work.split_once('\t')
        && work == reply.work
    {
        return verdict == "yes";
    }

    let of_card = replies.iter().filter(|line| line.key == key);
    let earlier = of_card.take_while(|line| line.student.id != student.id);
    earlier
        .filter_map(StoredLine::first_answer)
        .any(|earlier| earlier.exercise == answer.exercise)
}

/// Makes [`holds`] return `verdict` for one of the replies.
pub(super) fn set(reply: &StoredLine, verdict: bool, replies: &mut Vec<StoredLine>) {
    if holds(&reply.key, &reply.student, replies) == verdict {
        return;
    }

    let word = if verdict { "yes" } else { "no" };
    let note = StoredLine {
        key: note_key(&reply.key),
        work: format!("{word}\t{}", reply.work),
        student: reply.student.clone(),
    };
    replies.retain(|line| line.part() != note.part());
    replies.push(note);
}

pub(super) fn is_note(line: &StoredLine) -> bool {
    line.key.ends_with(ANSWERED_BEFORE)
}

fn note_key(key: &str) -> String {
    format!("{key}/{ANSWERED_BEFORE}")
}
