//! Everything that a reader can ask of the lessons.

use super::progress::Progress;
use super::reading::{Choice, Onward};
use super::solved::Student;
use crate::scenario::lesson::Part;

#[derive(Clone, PartialEq)]
pub(super) enum Command {
    /// Opens a lesson of the course by its id: at the card with this id, or else at the first card not yet seen.
    Open(String, Option<String>),
    /// Opens a lesson by its id. *Next lesson* then follows this part of the course.
    Follow(Part, &'static str),
    /// Shows the recap of this part, or hides it.
    Recap(Option<Part>),
    /// Opens the card with this index. A task starts again.
    Go(usize),
    /// The main button of the card.
    On(Onward),
    Answer(Choice),
    /// Plays the run of the card again.
    Again,
    WhatIf,
    Hint,
    /// The run has reached the goal of the task.
    TaskDone,
    /// Copies the link to hand in under this name.
    HandIn(String),
    /// This student goes on with their homework. `None`: somebody else starts empty.
    Identify(Option<Student>),
    /// `true` continues the run of the card in the lab; `false` returns to the card.
    Lab(bool),
    /// Leaves the lesson for the lab with a fresh cluster.
    Play,
    /// Shows or hides the list of lessons.
    Contents(bool),
    /// Goes through the missed questions that are due.
    Repeat,
    /// Merges progress from a file.
    AddProgress(Progress),
    ForgetProgress,
}
