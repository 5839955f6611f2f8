//! Writes and reads the view in a link: the shown moment, the speed, the selection, and marks that scenario files lack.
//! Each line is a name, ` = `, and a number or a text.

use flotilla_raft::{NodeId, Time};
use flotilla_simulator::scenario::{Scenario, Step};
use itertools::join;

use super::limits::{LATEST, Limit};
use super::{Moment, ShareError, SharedRun, number};

const MAX_STUDENT_CHARS: usize = 100;

/// The line of a step with which the page prepares a live run. No file has it, and it is not the user's.
pub const PREPARED_LINE: u32 = u32::MAX;

pub(super) fn write(shared: &SharedRun) -> String {
    let mut text = format!(
        "shown = {}\ntick = {}\nat = {}\nspeed = {}\n",
        shared.shown,
        shared.tick,
        shared.at.0,
        // The bits keep the exact value.
        shared.speed.to_bits(),
    );
    if let Some(node) = shared.selected {
        text.push_str(&format!("selected = {}\n", node.number()));
    }

    for (key, name) in [("student", &shared.student), ("first", &shared.first_name)] {
        if let Some(name) = name.as_deref().and_then(student_name) {
            text.push_str(&format!("{key} = {name}\n"));
        }
    }
    for (card, reply) in &shared.replies {
        text.push_str(&format!("reply = {card} {reply}\n"));
    }
    if let Some(presentation) = &shared.presentation {
        text.push_str(&presentation.write());
    }

    for end in &shared.ends {
        let at = end.at.min(LATEST);
        text.push_str(&format!("end = {} {}\n", end.tick, at.0));
    }
    for (index, branch) in shared.branches.iter().enumerate() {
        if branch.until == LATEST {
            text.push_str(&format!("day = {index}\n"));
        }
    }

    let steps = shared.branches.iter().flat_map(steps_of);
    for (index, (is_live, step)) in steps.enumerate() {
        // The other steps of a live run are the user's, so they need no mark.
        if step.line == PREPARED_LINE {
            text.push_str(&format!("prepared = {index}\n"));
        } else if step.is_by_user() && !is_live {
            text.push_str(&format!("act = {index}\n"));
        }
    }
    text
}

/// A typed name as a link holds it. `None` if it has no words.
pub fn student_name(typed: &str) -> Option<String> {
    let name = one_line(typed, MAX_STUDENT_CHARS)?;
    Some(name.trim_end().to_owned())
}

/// Joins the words of a text to one line of at most `max_chars` characters, without control characters. `None` if there are no
/// words.
pub(super) fn one_line(text: &str, max_chars: usize) -> Option<String> {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control());
    let line = join(words.filter(|word| !word.is_empty()), " ");
    let line: String = line.chars().take(max_chars).collect();
    (!line.is_empty()).then_some(line)
}

fn steps_of(branch: &Scenario) -> impl Iterator<Item = (bool, &Step)> {
    let is_live = branch.is_live();
    branch.steps.iter().map(move |step| (is_live, step))
}

/// Facts about branches that scenario files cannot express.
#[derive(Default)]
pub(super) struct BranchMarks {
    /// Indices of the steps that the user took. They count through all branches.
    acts: Vec<usize>,
    /// Indices of the steps with [`PREPARED_LINE`], counted in the same way.
    prepared: Vec<usize>,
    /// Indices of the branches that really end at [`LATEST`]. Other branches with this end are
    /// live: they have no end.
    days: Vec<usize>,
}

impl BranchMarks {
    pub(super) fn apply(&self, branches: &mut [Scenario]) {
        let mut lines: Vec<&mut u32> = Vec::new();
        for (place, branch) in branches.iter_mut().enumerate() {
            if branch.until == LATEST && !self.days.contains(&place) {
                branch.until = Time(u64::MAX);
            }
            let is_live = branch.is_live();
            for step in &mut branch.steps {
                if is_live {
                    step.line = Step::NO_LINE;
                }
                lines.push(&mut step.line);
            }
        }
        for (places, mark) in [(&self.acts, Step::NO_LINE), (&self.prepared, PREPARED_LINE)] {
            for &place in places {
                if let Some(line) = lines.get_mut(place) {
                    **line = mark;
                }
            }
        }
    }
}

/// Reads the view, still without its branches, and the marks for these. Missing lines have the values of a new run.
/// Unknown names are ignored, because newer pages may write more.
pub(super) fn read(text: &str) -> Result<(SharedRun, BranchMarks), ShareError> {
    let mut marks = BranchMarks::default();
    let mut shared = SharedRun {
        speed: 1.0,
        ..SharedRun::of_branches(Vec::new())
    };

    for line in text.lines() {
        let (name, value) = line.split_once(" = ").ok_or(ShareError::Damaged)?;
        match name {
            "shown" => shared.shown = read_index(value)?,
            "act" => marks.acts.push(read_index(value)?),
            "prepared" => marks.prepared.push(read_index(value)?),
            "day" => marks.days.push(read_index(value)?),
            "end" => shared.ends.push(moment(value).ok_or(ShareError::Damaged)?),
            "tick" => shared.tick = read_number(value)?,
            "at" => shared.at = Time(read_number(value)?),
            "speed" => shared.speed = f64::from_bits(read_number(value)?),
            "selected" => {
                let node = u8::try_from(read_number(value)?).ok().and_then(NodeId::new);
                shared.selected = Some(node.ok_or(ShareError::Damaged)?);
            }
            "student" => shared.student = student_name(value),
            "first" => shared.first_name = student_name(value),
            "reply" => {
                let (card, reply) = value.split_once(' ').ok_or(ShareError::Damaged)?;
                shared.replies.push((card.to_owned(), reply.to_owned()));
            }
            "presents" | "title" | "panel" | "stop" => {
                let presentation = shared.presentation.get_or_insert_default();
                presentation.read(name, value).ok_or(ShareError::Damaged)?;
            }
            _ => {}
        }
    }

    if shared.ends.iter().any(|end| end.at > LATEST) {
        Err(ShareError::TooMuch(Limit::Time))
    } else {
        Ok((shared, marks))
    }
}

fn read_number(value: &str) -> Result<u64, ShareError> {
    number(value).ok_or(ShareError::Damaged)
}

fn read_index(value: &str) -> Result<usize, ShareError> {
    Ok(usize::try_from(read_number(value)?).unwrap_or(usize::MAX))
}

/// Refuses a speed or a shown moment that no link can express. [`write()`] shortens the ends of branches instead.
pub(super) fn check(shared: &SharedRun) -> Result<(), ShareError> {
    if !shared.speed.is_finite() || shared.speed <= 0.0 {
        return Err(ShareError::Damaged);
    }
    if shared.at > LATEST {
        Err(ShareError::TooMuch(Limit::Time))
    } else {
        Ok(())
    }
}

/// Parses a tick and a time.
fn moment(text: &str) -> Option<Moment> {
    let (tick, at) = text.split_once(' ')?;
    Some(Moment {
        tick: number(tick)?,
        at: Time(number(at)?),
    })
}
