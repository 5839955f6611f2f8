//! The clients' operations: the fields that ask for one, a chip for each of the user's requests, and the list of all.

mod client_card;
mod client_lines;
pub(crate) mod client_texts;
pub(crate) mod form;
pub(crate) mod list;
mod requests;
pub(crate) mod texts;

pub(crate) use client_card::ClientCard;
pub(crate) use client_lines::ClientLines;
pub(crate) use list::OperationList;
pub(crate) use requests::{Requests, requests_text};
