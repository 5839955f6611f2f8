//! The clients' operations: the fields that ask for one, a line for each client, and the list of all.

mod clients;
pub(crate) mod form;
pub(crate) mod list;
pub(crate) mod texts;

pub(crate) use clients::clients;
pub(crate) use list::OperationList;
