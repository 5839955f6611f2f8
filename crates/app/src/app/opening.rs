//! Opens links, files and the editor's text, each in the place that it belongs to.

use std::rc::Rc;

use flotilla_course::FigureMoment;
use flotilla_simulator::scenario::{Error, Scenario};
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_timeline::share::{LECTURE, Lecture, ShareError, SharedRun, decode};

use super::{App, Msg};
use crate::details::{DetailsState, EDITOR, PRESENTATION};
use crate::editor::EditorMsg;
use crate::effect::{FocusTarget, PageEffect, SiteFile};
use crate::file_name;
use crate::files::{self, Content, RunFile};
use crate::grading::{GradingMsg, LooseFile};
use crate::host::UserFile;
use crate::learn::LearnMsg;
use crate::memory::screen_for;
use crate::note::{Arrival, Note};
use crate::screen::{Place, Screen};
use crate::session::act::{Act, LectureAct};
use crate::slides::SlideShow;
use crate::talk::EarlierTalk;

impl App {
    /// A link that cannot be opened leaves the screen as it is.
    pub(super) fn open_link(&mut self, link: &str) {
        // Saves the latest changes of the run that is about to be replaced.
        self.remember();

        let opened = if let Some((moment, own_run)) = FigureMoment::at_address(link) {
            match own_run {
                Some(own_run) => decode(own_run).map(|run| self.open_figure(moment.figure, run)),
                None => Ok(self.open_moment(moment)),
            }
        } else if link.starts_with(LECTURE) {
            Lecture::decode(link).map(|(lecture, shown)| self.open_lecture(lecture, shown))
        } else {
            decode(link).map(|shared| self.open_shared(link, shared))
        };

        match opened {
            Ok(Ok(())) => {
                let screen = self.screen();
                if let Some(run) = self.linked_run_mut() {
                    run.set_link(screen, link);
                }
            }
            Ok(Err(_)) => self.cx.note = Some(Note::BadLink(ShareError::Damaged)),
            Err(why) => self.cx.note = Some(Note::BadLink(why)),
        }
    }

    fn open_shared(&mut self, link: &str, mut shared: SharedRun) -> Result<(), Obstacle> {
        self.cx.note = None;
        let screen = screen_for(&shared);
        let run = match screen {
            Screen::Submission => {
                let assignment = self.grading.assignment.clone();
                let work =
                    self.grading
                        .watched
                        .open_link(link, shared, assignment, &mut self.cx)?;
                self.start_work(work, |verdict| {
                    Msg::Grading(GradingMsg::GradedLink(Box::new(verdict)))
                });
                return Ok(());
            }
            Screen::Card => {
                self.open_lesson(shared, false);
                return Ok(());
            }
            Screen::Lab => {
                shared.presentation = None;
                &mut self.lab
            }
            _ => {
                self.talk.presented_from = Screen::Prepare;
                &mut self.talk.run
            }
        };

        run.session.act(Act::OpenLink(Rc::new(shared)))?;
        run.set_arrival(Some(Arrival::Shared));
        self.cx.show(screen);
        self.cx.note = None;
        Ok(())
    }

    /// Shows the run that a page without places remembered. It is in its place already, unless it is a lesson.
    pub(super) fn open_older_run(&mut self, run: SharedRun, is_guest: bool) {
        match screen_for(&run) {
            Screen::Card => self.open_lesson(run, true),
            Screen::Lab if !is_guest && self.lab.session.has_homework() => {
                self.open_lesson(run, true)
            }
            screen @ (Screen::Prepare | Screen::Present) => self.show_talk(screen),
            _ => {}
        }
    }

    /// With `resumes`, the lesson opens at its last open card.
    pub(super) fn open_lesson(&mut self, run: SharedRun, resumes: bool) {
        self.learn.await_run(run, resumes, &mut self.cx);
        self.learn.open_pending(&self.cx);
    }

    fn open_lecture(&mut self, lecture: Lecture, shown: usize) -> Result<(), Obstacle> {
        self.talk.shelve_lecture_for(&lecture, &mut self.cx);
        self.talk
            .run
            .session
            .act(Act::Lecture(LectureAct::Open(Rc::new(lecture), shown)))?;
        self.talk.opened_lecture(&self.cx.storage);
        self.talk.run.set_arrival(Some(Arrival::Paused));
        self.talk.presented_from = Screen::Prepare;
        self.cx.show(self.talk.screen());
        self.cx.note = None;
        Ok(())
    }

    pub(super) fn open_earlier_talk(&mut self, talk: EarlierTalk) {
        self.remember();
        let opened = match talk {
            EarlierTalk::Lecture(lecture, _) => {
                let opened = self.open_lecture(lecture, 0);
                self.talk.own_lecture();
                opened
            }
            EarlierTalk::Run(run, _) => {
                let session = &self.talk.run.session;
                let opened = session.act(Act::OpenLink(Rc::new(run)));
                opened.map(|()| session.mark_restored(false))
            }
        };

        self.failure = opened.err();
        self.talk.memory.touch();
        self.talk.details = DetailsState::at(PRESENTATION);
        self.show_talk(Screen::Prepare);
    }

    /// `name` is `None` for a text from the editor or a script.
    fn offer_for_grading(&mut self, name: Option<&str>, text: &str, scenario: &Scenario) {
        let name = name.map_or_else(|| file_name::of(scenario, "toml"), str::to_owned);
        let loose = LooseFile {
            file: UserFile::of_bytes(name, text.into()),
            scenario: scenario.clone(),
        };
        let work = self.grading.offer_file(loose, &mut self.cx);
        self.start_work(work, Msg::Grading);
    }

    pub(super) fn read_files(&mut self, files: Vec<UserFile>) {
        let has_folder = files.iter().any(|file| file.path.contains('/'));
        if self.screen() == Screen::Grading || has_folder {
            self.on_grading(GradingMsg::AddFiles(files));
        } else if !files.is_empty() {
            let has_assignment = self.grading.assignment.is_some();
            let asks_for_log = self.screen().place() == Place::YourRaft;
            let work = Box::pin(files::read(files, has_assignment, asks_for_log));
            self.start_work(Some(work), Msg::Read);
        }
    }

    pub(super) fn open_content(&mut self, content: Content) {
        match content {
            Content::HandedIn(files) => self.on_grading(GradingMsg::AddFiles(files)),
            Content::Progress(text) => {
                self.learn.show_contents(&mut self.cx);
                self.handle(Msg::Learn(LearnMsg::ImportProgress(Some(text))));
            }
            Content::Problem(note) => self.cx.note = Some(note),
            Content::Log { files, chosen } => {
                let work = self.your_raft.check(files, chosen, &mut self.cx);
                self.start_work(Some(work), Msg::CheckedLog);
            }
            Content::Text {
                text,
                file: Ok(RunFile::Scenario(scenario)),
                ..
            } if self.screen() == Screen::Composer => {
                self.composer.open(&scenario, &text, &mut self.cx);
                self.cx.note = None;
            }
            Content::Text {
                name,
                text,
                file: Ok(file),
                chosen,
            } => {
                let note = opening_note(name.clone(), &file, chosen);
                if matches!(file, RunFile::Lecture(_)) {
                    self.talk.details = DetailsState::at(PRESENTATION);
                }
                self.open_file(Some(&name), text, file);
                self.learn.open_pending(&self.cx);
                self.cx.note = note.map(|note| note.among(chosen));
            }
            Content::Text {
                text,
                file: Err(errors),
                chosen,
                ..
            } => self.show_file_errors(&text, errors, chosen),
        }
    }

    /// Shows the errors of a file in the editor if possible, and otherwise in a note.
    fn show_file_errors(&mut self, text: &str, errors: Vec<Error>, chosen: Option<usize>) {
        // The editor could not say that other files were skipped, and it must not hide a typed draft.
        let fits_editor = chosen.is_none() && self.editor.typed().is_none();
        if fits_editor && self.offer().tools.has_own_run() {
            self.editor.offer(self.session().run_id(), text, errors);
            self.cx.note = None;
            return self.open_editor();
        }

        if fits_editor {
            self.editor
                .offer(self.lab.session.run_id(), text, errors.clone());
        }
        self.cx.note = Some(Note::Errors(errors).among(chosen));
    }

    /// Runs the file from its start, and keeps its text. A lesson is only awaited.
    fn open_file(&mut self, name: Option<&str>, text: String, file: RunFile) {
        self.remember();
        if let RunFile::Scenario(scenario) = &file {
            self.offer_for_grading(name, &text, scenario);
        }
        self.sources.keep(text, &file);
        self.cx.note = None;
        match file {
            RunFile::Scenario(scenario) if scenario.lesson.is_some() => {
                self.learn.await_run(
                    SharedRun::of(Rc::unwrap_or_clone(scenario)),
                    false,
                    &mut self.cx,
                );
            }
            RunFile::Scenario(scenario) => {
                // A lecturer opens one run after another to add them to a lecture.
                if !self.offer().tools.has_own_run() {
                    self.cx.show(Screen::Lab);
                }
                self.act(Act::Open(scenario));
            }
            RunFile::Figure(figure) => {
                self.cx.show(Screen::Slides);
                self.slides = Some(SlideShow::of_figure(figure, &self.cx));
            }
            RunFile::Lecture(lecture) => self.failure = self.open_lecture(lecture, 0).err(),
        }
    }

    /// `window.flotilla.load` neither starts nor stops time, and its script sees a lesson's scenario from its start.
    pub(super) fn load(&mut self, text: String, file: RunFile) {
        let was_playing = self.session().is_playing();
        let scenario = match &file {
            RunFile::Scenario(scenario) => Some(scenario.clone()),
            RunFile::Figure(_) | RunFile::Lecture(_) => None,
        };
        let errors = match &file {
            RunFile::Figure(_) => file.lesson_errors(),
            RunFile::Scenario(_) | RunFile::Lecture(_) => Vec::new(),
        };
        self.open_file(None, text, file);
        if !errors.is_empty() {
            self.cx.note = Some(Note::WrongLesson(errors));
        }

        // The script decides when time runs.
        self.dismiss_arrival();
        let Some(scenario) = scenario else { return };
        if self.screen() == Screen::Card {
            // Opening a scenario cannot fail.
            let _ = self.learn.session.act(Act::Open(scenario));
            self.work
                .push(Box::pin(async { Msg::Learn(LearnMsg::OpenLoaded) }));
        }
        if self.session().is_playing() != was_playing {
            self.act(if was_playing { Act::Play } else { Act::Halt });
        }
    }

    pub(super) fn check_files(&mut self) {
        self.learn.check_files(&mut self.cx);
        self.composer
            .open_awaited(&self.learn.library, &mut self.cx);
    }

    pub(super) fn receive(&mut self, file: SiteFile, text: Result<String, String>) {
        match file {
            SiteFile::Lesson(_) | SiteFile::Answers | SiteFile::Keywords | SiteFile::Recaps => {
                self.learn.receive(file, text, &mut self.cx);
                self.composer
                    .open_awaited(&self.learn.library, &mut self.cx);
            }
            SiteFile::Figure(id) => {
                self.receive_question(id, text.clone());
                self.receive_for_slides(file, text);
            }
            SiteFile::Chapter(_) => self.receive_for_slides(file, text),
            SiteFile::ExampleLog => {
                let work = self.your_raft.check_example(text, &mut self.cx);
                self.start_work(work, Msg::CheckedLog);
            }
        }
    }

    /// A lesson's text opens in the lab's editor. The lab's run stays.
    pub(super) fn edit(&mut self) {
        if self.hides_lesson_text() {
            return;
        }
        if self.offer().tools.has_own_run() {
            return self.open_editor();
        }
        let text = match (self.screen(), &self.learn.reading, self.learn.course_text()) {
            (Screen::Card, _, Some(text)) => text.to_owned(),
            (Screen::Card, Some(reading), None) => self.sources.of_script(&reading.written),
            _ => self.run_text(),
        };
        self.cx.show(Screen::Lab);
        self.editor
            .offer(self.lab.session.run_id(), &text, Vec::new());
        self.open_editor();
    }

    fn open_editor(&mut self) {
        self.change_details(|details| *details = DetailsState::at(EDITOR));
        self.cx.effects.push(PageEffect::Focus(FocusTarget::Editor));
    }

    pub(super) fn on_editor(&mut self, msg: EditorMsg) {
        let run = self.session().run_id();
        match msg {
            EditorMsg::Type(text) => self.editor.type_text(run, text, &mut self.cx),
            EditorMsg::Restore(text) => self.editor.restore(run, text),
            EditorMsg::Discard => self.editor.discard(run),
            EditorMsg::Run(text) => {
                let checked = RunFile::parse(&text).and_then(|file| match file.lesson_errors() {
                    errors if errors.is_empty() => Ok(file),
                    errors => Err(errors),
                });
                match checked {
                    Ok(file) => self.run_typed(text, file),
                    Err(errors) => {
                        let line = errors.first().map_or(1, |error| error.line);
                        self.editor.refuse(run, &text, errors);
                        self.cx
                            .effects
                            .push(PageEffect::Focus(FocusTarget::EditorLine(line)));
                    }
                }
            }
        }
    }

    /// The draft ends if its run replaces the one beside the editor. If it opens in another place, the author can
    /// come back to it.
    fn run_typed(&mut self, text: String, file: RunFile) {
        let session = self.session().clone();
        let run = session.run_id();
        let is_lecture = matches!(file, RunFile::Lecture(_));
        if let RunFile::Lecture(lecture) = &file {
            self.talk.is_editing = session.place_in_lecture().is_some()
                && session.lecture_view().title == lecture.title;
        }
        self.open_file(None, text, file);
        self.learn.open_pending(&self.cx);
        if is_lecture {
            self.talk.own_lecture();
        }
        if session.run_id() != run {
            self.editor.close(run);
        }
    }
}

/// The most important thing to say about an opened file. `chosen` is the number of files, if not all were read.
fn opening_note(file_name: String, file: &RunFile, chosen: Option<usize>) -> Option<Note> {
    let errors = file.lesson_errors();
    if !errors.is_empty() {
        return Some(Note::WrongLesson(errors));
    }

    match file {
        // The note would cover the lesson's card.
        RunFile::Scenario(scenario) if scenario.lesson.is_some() && chosen.is_none() => None,
        RunFile::Scenario(scenario) => Some(Note::Opened(scenario.title.clone())),
        RunFile::Figure(_) => Some(Note::Opened(file_name)),
        RunFile::Lecture(lecture) if lecture.title.is_empty() => Some(Note::Opened(file_name)),
        RunFile::Lecture(lecture) => Some(Note::Opened(lecture.title.clone())),
    }
}
