//! The built-in course, and the code that plays a [`Lesson`](flotilla_simulator::scenario::lesson::Lesson).
//!
//! A lesson is a series of cards in a scenario file. For each answer to a question, the author writes a condition. The
//! simulator then finds out which condition comes true, so no file has an answer key.
//!
//! | task | where |
//! | --- | --- |
//! | run to the opening of a card, and find its right answer | [`open`], [`settle`] |
//! | find an author's mistakes, with every seed that a student can get | [`check`](check()) |
//! | list, summarise and search the built-in lessons | [`COURSE`], [`Recaps`], [`SearchIndex`] |
//! | play the figures of the chapters | [`FIGURES`] |
//! | pause a hand-played puzzle at each message, and tell when its goal is out of reach | [`challenge`] |
//! | play a run that tries to refute a step of the safety proof; judge a reader's counterexample | [`play_attack`], [`RivalLog`], [`TwoGroups`] |
//! | put homework together, and remove the solutions from the students' copy | [`draft`], [`students_copy`](students_copy()) |
//!
//! The folder `frozen` keeps earlier editions of the worksheets, because lecturers still grade work on them.
//!
//! This crate does not grade, draw a card, or know what a browser stores.

mod answers;
mod attack;
pub mod challenge;
mod check;
mod condition;
mod departure;
pub mod draft;
mod figures;
pub mod glossary;
mod guide;
mod lab_notes;
mod order;
mod outline;
mod play;
mod puzzle;
mod question_sets;
mod recap;
pub mod reply;
mod search;
mod sections;
mod series;
mod shuffle;
mod students_copy;

pub use answers::{AnswerRun, AnswerTopic, ShortAnswer};
pub use attack::{AttackOutcome, PlayedAttack, ProofPremise, attack_wording, play_attack};
pub use check::{check, right_answers, seeds_to_check};
pub use condition::{condition_text, fact_text};
pub use departure::Departure;
pub use figures::{FIGURES, Figure, FigureMoment};
pub use lab_notes::{KeptMoment, LabNotes};
pub use order::{
    ADDED_CARDS, CHALLENGES, CHOSEN_LESSONS, COURSE, CourseLesson, PATH, RULE_CHALLENGES, TOUR,
    all_lessons, lesson_about, replacement,
};
pub use outline::{
    FigurePart, Illustration, OutlineChoice, OutlineContent, OutlineItem, OutlineQuiz,
};
pub use play::{
    OpenCard, PATIENCE, SettledQuestion, achieved, feedback, open, play_what_if, reached, refused,
    settle, solve,
};
pub use puzzle::{RivalLog, TwoGroups};
pub use question_sets::{QUESTION_SETS, QuestionSet, ServerQuestion};
pub use recap::{CardMoment, RecapPoint, Recaps};
pub use search::{Keywords, Query, SearchHit, SearchIndex};
pub use sections::{CHAPTERS, ChapterQuestion, ChapterSection, CourseChapter};
pub use series::LessonSeries;
pub use shuffle::reseed;
pub use students_copy::students_copy;
