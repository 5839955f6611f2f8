//! The state behind the run's menu and its notes.
//!
//! Each item of the menu is a method of [`Work`]. `links`, `editing` and `opening` hold the
//! methods for links, the editor and opened files.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Interval;
use yew::prelude::*;

use super::camera::Wish;
use super::editing::{EditorDraft, kept_draft};
use super::export::{Export, ExportRef};
use super::lectures::needs_lecture;
use super::memory::{Memory, use_memory};
use super::menu::RunMenuProps;
use super::name;
use super::note::Note;
use super::own::Own;
use crate::export;
use crate::raft::NodeId;
use crate::timeline::share::Lecture;
use crate::ui::session::Session;
use crate::ui::session::act::{Act, use_act};
use crate::ui::widgets::download;
use crate::ui::widgets::hooks::{RUN, focus, focus_from, is_attended};

/// The selector of the notes.
const NOTES: &str = ".run-notes";
/// A passing note disappears after this time, or a multiple of it while the user is at the note.
const PASSING_MILLIS: u32 = 8_000;

#[derive(Clone)]
pub(super) struct Work {
    pub(super) session: Session,
    pub(super) selected: Option<NodeId>,
    pub(super) on_select: Callback<Option<NodeId>>,
    pub(super) on_act: Callback<Act>,
    /// Opens the tab *Presentation*.
    pub(super) on_prepare: Callback<()>,
    pub(super) note: UseStateHandle<Option<Note>>,
    /// Removes the note after a while.
    pub(super) passing: Rc<RefCell<Option<Interval>>>,
    pub(super) export: UseStateHandle<Option<ExportRef>>,
    pub(super) picturing: UseStateHandle<bool>,
    /// *Repeat with 200 seeds* is open.
    pub(super) repeating: UseStateHandle<bool>,
    /// The last settings for pictures.
    pub(super) wish: UseStateHandle<Wish>,
    pub(super) editing: UseStateHandle<bool>,
    /// The editor's text. It outlives the editor.
    pub(super) draft: UseStateHandle<Option<EditorDraft>>,
    /// The texts of the last two files. Two suffice, because the user can go back by one run.
    pub(super) own: Rc<RefCell<Vec<Own>>>,
    pub(super) memory: Memory,
    /// Counts the checks of logs. A check ends when the number changes.
    pub(super) checks: Rc<RefCell<u32>>,
}

#[hook]
pub(super) fn use_work(props: &RunMenuProps) -> Work {
    let note = use_state_eq(|| None);
    let passing = use_mut_ref(|| None);
    let on_forgotten = {
        let (note, passing) = (note.setter(), passing.clone());
        Callback::from(move |()| {
            passing.replace(None);
            note.set(Some(Note::Forgotten));
        })
    };
    use_effect_with(note.is_some(), {
        let passing = passing.clone();
        move |is_shown| {
            if !is_shown {
                passing.replace(None);
            }
        }
    });
    use_effect_with(props.playing, {
        let note: UseStateHandle<Option<Note>> = note.clone();
        move |playing| {
            // Once the run plays, the note that it was restored is obsolete.
            if *playing && matches!(*note, Some(Note::Restored | Note::Shared(..))) {
                note.set(None);
            }
        }
    });
    Work {
        session: props.session.clone(),
        selected: props.selected,
        on_select: props.on_select.clone(),
        on_act: use_act(),
        on_prepare: props.on_prepare.clone(),
        note,
        passing,
        export: use_state_eq(|| None),
        picturing: use_state_eq(|| false),
        repeating: use_state_eq(|| false),
        wish: use_state_eq(Wish::default),
        editing: use_state_eq(|| false),
        draft: use_state_eq(kept_draft),
        own: use_mut_ref(Vec::new),
        checks: use_mut_ref(|| 0),
        memory: use_memory(&props.session, props.selected, &props.config, on_forgotten),
    }
}

impl Work {
    pub(super) fn say(&self, note: Note) {
        let passing = note.is_passing().then(|| {
            let state = self.note.setter();
            Interval::new(PASSING_MILLIS, move || {
                if !is_attended(NOTES) {
                    state.set(None);
                }
            })
        });
        self.passing.replace(passing);
        self.note.set(Some(note));
    }

    /// Closes the editor, which would hide the note, and shows the note.
    pub(super) fn complain(&self, note: Note) {
        self.editing.set(false);
        self.say(note);
    }

    pub(super) fn close_note(&self) -> Callback<()> {
        let work = self.clone();
        Callback::from(move |()| {
            focus_from(NOTES, &[RUN]);
            work.stop_checking();
            work.note.set(None);
        })
    }

    /// Starts a new run with this run's settings and seed.
    pub(super) fn on_new_run(&self) -> Callback<()> {
        let work = self.clone();
        Callback::from(move |()| {
            let run = work.session.run();
            focus_from(NOTES, &[RUN]);
            work.note.set(None);
            work.on_act.emit(Act::NewRun {
                config: Box::new((*run.config).clone()),
                seed: run.seed,
            });
        })
    }

    /// Goes back to the previous run.
    pub(super) fn last_run(&self) {
        self.note.set(None);
        self.on_act.emit(Act::LastRun);
    }

    /// Drops the note and the draft of the previous run, unless the user typed the draft.
    pub(super) fn forget(&self) {
        self.note.set(None);
        self.forget_draft();
    }

    pub(super) fn save(&self) {
        if needs_lecture(&self.session) {
            return Self::save_lecture(&match self.session.place_in_lecture() {
                Some(_) => self.session.lecture(),
                None => Lecture {
                    title: String::new(),
                    runs: vec![self.session.shared(None)],
                },
            });
        }
        let name = name::of(&self.session.script(), "toml");
        download::text(&name, &self.text());
    }

    pub(super) fn export(&self, format: export::Format) {
        let export = Export::new(&self.session, format);
        self.export.set(Some(ExportRef::new(export)));
    }

    /// Pauses first, so that the picture shows the moment of the request.
    pub(super) fn take_pictures(&self) {
        if self.session.run().playing {
            self.on_act.emit(Act::Halt);
        }
        self.picturing.set(true);
    }

    /// Closes the dialog for pictures, and reports a picture that could not be drawn.
    pub(super) fn close_pictures(&self) -> Callback<bool> {
        let work = self.clone();
        Callback::from(move |is_drawn: bool| {
            work.picturing.set(false);
            focus(&[RUN]);
            if !is_drawn {
                work.say(Note::NoPicture);
            }
        })
    }

    pub(super) fn on_export_end(&self) -> Callback<()> {
        let export = self.export.setter();
        Callback::from(move |()| {
            focus_from(NOTES, &[RUN]);
            export.set(None);
        })
    }
}
