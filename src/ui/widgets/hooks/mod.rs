//! Hooks and helpers for the browser: events of the document, focus, frames, media queries,
//! and scrolling.

mod context;
mod event;
mod focus;
mod frames;
pub(crate) mod media;
mod scroll;
mod size;
mod startup;

mod subscribers;

pub(crate) use context::{
    DeckShare, TwinRun, use_act, use_deck_share, use_is_twin, use_server_names,
};
pub(crate) use event::use_document_event;
pub(crate) use flotilla_app::session::FrameRequest;
pub(crate) use focus::{
    ANSWER, CLUSTER, EDITOR_TEXT, EXERCISE_RESULT, RULE_VERDICT, RUN, draft_item, focus,
    focus_first_new, focus_from, focus_in_place, focus_new, is_attended, use_kept_focus,
    why_button_id,
};
pub(crate) use frames::{CLOCK, use_frames, use_frames_while, wake};
pub(crate) use media::{is_touch_screen, media_query, use_media};
pub(crate) use scroll::{Scroll, length, use_scroll};
pub(crate) use size::use_size;
pub(crate) use startup::{Loaded, first_painted, use_loaded};
pub(crate) use subscribers::{Subscribers, use_subscription};
