//! Lessons in the page. A lesson is a row of cards above the cluster; a card asks the reader to predict something, sets
//! a task, or shows a moment. Buttons send a `Command`, the `Controller` carries it out on the session, and the
//! components draw the resulting `Reading`.
//!
//! | module | job |
//! | --- | --- |
//! | `hook` | connects the lessons to the page |
//! | `command`, `controller` | the reader's commands, and their effect on the open card |
//! | `opening` | opens a lesson of the course, a file or a link |
//! | `navigation` | moves between cards, lessons and the lab |
//! | `address` | keeps the address bar and the shown card in step |
//! | `reading` | the open card and the reader's answer |
//! | `progress` | the cards that the reader knows, and the questions to repeat |
//! | `homework`, `solved` | the link to hand in, and each student's solved tasks |
//! | `shelf` | fetches the lessons of the course |
//! | `card`, `contents`, `goal` | draw a card, the list of lessons, and a goal in words |
//! | `path`, `search`, `recap` | draw *Exam on Monday*, the results of a search, and a recap |
//! | `link` | links from the lab to a lesson |

mod address;
mod card;
mod command;
mod contents;
mod controller;
mod goal;
mod homework;
mod hook;
mod link;
mod navigation;
mod opening;
mod path;
mod progress;
mod reading;
mod recap;
mod search;
mod shelf;
mod solved;
mod texts;

pub(crate) use card::press_answer;
pub(crate) use hook::{Lessons, use_lessons};
pub(crate) use link::{lesson_sign, to_lesson};
