//! Parts that several views use: menus, dialogs, fields, hooks, the time axis, text.

pub(crate) mod arrows;
pub(crate) mod axis;
pub(crate) mod button;
pub(crate) mod checkbox;

pub(crate) mod choice;
pub(crate) mod clipboard;
pub(crate) mod dialog;
pub(crate) mod dom;
pub(crate) mod download;
pub(crate) mod fetch;
pub(crate) mod form;
pub(crate) mod glossed;
pub(crate) mod hooks;
pub(crate) mod icon;
pub(crate) mod lesson_link;
pub(crate) mod link_field;
pub(crate) mod manual;
pub(crate) mod menu;
pub(crate) mod number;
pub(crate) mod panel;
pub(crate) mod pen;
pub(crate) mod picture;
pub(crate) mod point;
pub(crate) mod popover;
pub(crate) mod recording;
pub(crate) mod settings_link;
pub(crate) mod tabs;
pub(crate) mod text;
pub(crate) mod theme;
pub(crate) mod turn_bar;
