//! Copies links, and saves and exports the shown run.

use std::rc::Rc;

use flotilla_explain::export::Format;
use flotilla_timeline::share::{Lecture, ShareError, SharedRun, encode};

use super::{App, Msg};
use crate::composer::HomeworkUse;
use crate::details::EDITOR;
use crate::editor::Draft;
use crate::effect::{EventsFormat, FocusTarget, LinkPurpose, PageEffect};
use crate::file_name;
use crate::files::RunFile;
use crate::job::JobKind;
use crate::learn::library::link_to_lesson;
use crate::learn::{HandIn, LearnMsg};
use crate::memory::{is_prepared, screen_for};
use crate::note::Note;
use crate::route::Route;
use crate::screen::{LectureExport, Screen};

impl App {
    pub(super) fn copy_link(&mut self) {
        let session = self.session().clone();
        let link = match (self.screen(), &self.learn.reading) {
            // The assignment alone: the student's work has its own link.
            (Screen::Card, Some(reading)) if reading.is_custom => link_to_lesson(&reading.written),
            _ if self.linked_run().is_some() => {
                return match session.place_in_lecture() {
                    Some(place) => self.copy(self.talk.link_to_lecture(place, None), false),
                    None => self.copy_run(),
                };
            }
            (Screen::WhatIf, _) => self.link_to_what_if(),
            (Screen::SlideChooser, _) => {
                let start = self.route_of_choice(|choice| Route::Slides(choice, String::new()));
                Ok(start.to_string())
            }
            _ => Ok(self.route().to_string()),
        };
        self.copy(link, false);
    }

    fn copy_run(&mut self) {
        let session = self.session().clone();
        if let Some(lesson) = self.sources.original_lesson(&session) {
            return self.copy(link_to_lesson(&lesson), false);
        }
        let mut shared = session.shared();
        // The link shows this moment, and not the first card of the lesson that the run came from.
        if screen_for(&shared) == Screen::Card {
            shared.branches[0].lesson = None;
        }
        let link = encode(&shared);
        let screen = self.screen();
        // The address shows the link if the link leads to this screen.
        if screen_for(&shared) == screen
            && let (Ok(link), Some(run)) = (&link, self.linked_run_mut())
        {
            run.set_link(screen, link);
            self.lab_memory.touch();
        }
        self.copy(link, session.has_homework());
    }

    pub(super) fn copy(&mut self, link: Result<String, ShareError>, has_homework: bool) {
        match link {
            Ok(address) => self.cx.effects.push(PageEffect::CopyLink {
                address,
                purpose: LinkPurpose::Share { has_homework },
            }),
            Err(why) => self.cx.note = Some(Note::NoLink(why)),
        }
    }

    pub(super) fn copied(&mut self, link: String, purpose: LinkPurpose, is_on_clipboard: bool) {
        match purpose {
            LinkPurpose::Share { has_homework } => {
                self.cx.note = Some(Note::Copied {
                    link,
                    has_homework,
                    is_on_clipboard,
                })
            }
            LinkPurpose::Assign => {
                self.cx.note = Some(Note::Assigned {
                    link,
                    is_on_clipboard,
                })
            }
            LinkPurpose::HandIn => {
                self.learn.homework.hand_in = Some(if is_on_clipboard {
                    HandIn::Copied
                } else {
                    HandIn::CopyYourself(link)
                });
            }
        }
        if !is_on_clipboard {
            self.cx
                .effects
                .push(PageEffect::Focus(FocusTarget::LinkField));
        }
    }

    /// `true` if the shown run is saved as a lecture of one run, because a scenario would lose its presentation.
    pub fn saves_presentation(&self) -> bool {
        self.open_draft().is_none() && is_prepared(&self.session().shared())
    }

    /// The text in the open editor, unless it is the run's own.
    fn open_draft(&self) -> Option<Rc<Draft>> {
        let session = self.session();
        let tab = self.details().shown_tab(session.selected());
        if !self.offer().tools.has_own_run() || tab != Some(EDITOR) {
            return None;
        }
        self.editor.shown(session.run_id())
    }

    pub(super) fn save(&mut self) {
        if self.hides_lesson_text() {
            return;
        }

        let session = self.session().clone();
        if let Some(draft) = self.open_draft() {
            self.save_draft(&draft.text);
        } else if session.place_in_lecture().is_some() {
            self.save_lecture(&session.lecture());
        } else if self.saves_presentation() {
            let runs = vec![SharedRun {
                selected: None,
                ..session.shared()
            }];
            self.save_lecture(&Lecture {
                title: String::new(),
                runs,
            });
        } else {
            self.save_scenario();
        }
    }

    /// Saves the text as it is, even with errors.
    fn save_draft(&mut self, text: &str) {
        let name = match RunFile::parse(text) {
            Ok(RunFile::Scenario(scenario)) => file_name::of(&scenario, "toml"),
            Ok(RunFile::Lecture(lecture)) => file_name::of_lecture(&lecture),
            Ok(RunFile::Figure(_)) | Err(_) => file_name::of_title(""),
        };
        self.cx.download(name, text);
    }

    fn save_scenario(&mut self) {
        let session = self.session();
        // Homework is saved without the attempt.
        let (script, text) = match (self.screen(), &self.learn.reading) {
            (Screen::Card, Some(card)) if !session.has_acted() || card.lesson.has_homework() => (
                (*card.written).clone(),
                self.sources.of_script(&card.written),
            ),
            _ => (session.script(), self.sources.to_save(session.script())),
        };

        let name = file_name::of(&script, "toml");
        self.cx.download(name, text);
    }

    pub(super) fn use_homework(&mut self, purpose: HomeworkUse) {
        let Some((scenario, address)) = self.composer.finish(&mut self.cx) else {
            return;
        };
        let work = self.grading.offer_assignment(&scenario, &mut self.cx);
        self.start_work(work, Msg::Grading);

        match purpose {
            HomeworkUse::Try => {
                self.remember();
                self.open_lesson(SharedRun::of(scenario), false);
                // Each try begins as a new student.
                self.handle(Msg::Learn(LearnMsg::Identify(None)));
                if let Some(place) = self.composer.edited {
                    self.handle(Msg::Learn(LearnMsg::GoTo(place)));
                }
            }
            HomeworkUse::CopyLink => self.cx.effects.push(PageEffect::CopyLink {
                address,
                purpose: LinkPurpose::Assign,
            }),
            HomeworkUse::Save => {
                let name = file_name::of_title(&scenario.title);
                self.cx.download(name, self.composer.draft.write());
            }
            HomeworkUse::Grade => {
                let work = self.grading.start(&scenario, &mut self.cx);
                self.start_work(work, Msg::Grading);
            }
        }
    }

    fn save_lecture(&mut self, lecture: &Lecture) {
        let name = file_name::of_lecture(lecture);
        self.cx.download(name, self.sources.of_lecture(lecture));
    }

    pub(super) fn hand_out_lecture(&mut self, export: LectureExport) {
        self.cx.sheet = None;
        match export {
            LectureExport::File => self.save_lecture(&self.talk.run.session.lecture()),
            LectureExport::Link => self.copy(self.talk.link_to_lecture(0, Some(0)), false),
        }
    }

    /// Exports the shown branch up to the playhead.
    pub(super) fn export(&mut self, format: EventsFormat) {
        let (run, until) = self.session().replay();
        let ending = match format {
            EventsFormat::Text(_) => "txt",
            EventsFormat::ForPrograms(Format::JsonLines) => "jsonl",
            EventsFormat::ForPrograms(Format::ShiViz) => "shiviz.log",
        };
        let name = file_name::of(run.scenario(), ending);
        let job = self.cx.start_job(JobKind::Export, name);
        self.cx.effects.push(PageEffect::Export {
            job,
            run: Box::new(run),
            until,
            format,
        });
    }
}
