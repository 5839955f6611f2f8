//! Grades homework. The page and `flotilla grade` both use this crate, so they give the same table.
//!
//! [`grade_link`] grades one student's work: it repeats their steps in the lecturer's own cluster, and checks their
//! replies.
//!
//! For a class, call [`check_assignment`] first. An [`Inbox`] finds a [`Submission`] for each student in the files that
//! were handed in. [`GradedSubmission::of`] grades one, [`Roll`] compares it with the others, and [`GradeExport`] writes
//! the results. The caller reads and writes the files.
//!
//! This crate is an extra: the lab and the course do not depend on it. The library `flotilla` has an example that
//! [grades homework](../flotilla/index.html#grade-homework).

mod archive;
mod assignment;
mod canvas;
mod change;
mod choices;
mod columns;
mod completion;
mod dates;
mod downloads;
mod encoding;
mod feedback;
mod grade;
mod inbox;
mod join;
mod limits;
mod links;
mod list;
mod markbook;
mod merge;
mod model_answer;
mod moodle;
mod notice;
mod person;
mod platform;
mod problem;
mod replacement;
mod roll;
mod roster;
mod similarity;
mod submission;
mod table;
mod written;

pub use assignment::check_assignment;
pub use canvas::{Gradebook, GradebookColumn};
pub use change::ItemChange;
pub use choices::GradeChoices;
pub use completion::{ListChoices, scaled_points};
pub use flotilla_simulator::scenario::lesson::Points;
pub use grade::{AnswerTo, Answered, Graded, grade, grade_link};
pub use inbox::{Inbox, MAX_BYTES, is_archive, is_clutter, looks_handed_in};
pub use limits::GradingLimit;
pub use links::{fragments, has_link, has_page_address, has_work};
pub use list::List;
pub use markbook::{AnswerHash, AnswerMark, Markbook};
pub use model_answer::ModelAnswer;
pub use moodle::Worksheet;
pub use notice::doubt_about_dates;
pub use person::{Person, without_accents};
pub use problem::{FileRemark, Problem};
pub use replacement::{GradeReplacement, ReplacedGrades};
pub use roll::Roll;
pub use similarity::{Similarity, similarity};
pub use submission::{GradedSubmission, Submission};
pub use table::{GradeExport, printable};
pub use written::{ClassAnswers, EqualAnswers, MarkedAnswer, MarkedExperiment};
