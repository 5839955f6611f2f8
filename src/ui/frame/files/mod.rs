//! Links, files, the editor, exports, and the run that the page remembers between visits.

mod camera;
mod checking;
mod drop;
mod editing;
mod editor;
mod export;
mod handed_in;
mod lectures;
mod links;
mod memory;
mod menu;
mod name;
mod note;
mod opening;
mod own;
mod pictures;
mod printing;
mod repeat;
mod rule;
pub(crate) mod texts;
mod work;

pub(crate) use links::{
    EXAMPLE_LOG, LESSON, RULE, address, fragment, is_return, show as show_in_address,
};
pub(crate) use memory::{is_told_of_a_run, note_panic, remember_speed};
pub(crate) use menu::{RunMenu, choose_files};
pub(crate) use note::LinkField;
pub(crate) use own::is_same;
