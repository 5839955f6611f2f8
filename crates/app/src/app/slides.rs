//! Opens the slides of a chapter, and copies a figure from them into the user's lecture.

use std::rc::Rc;

use flotilla_course::CHAPTERS;

use super::App;
use crate::details::{DetailsState, PRESENTATION};
use crate::effect::SiteFile;
use crate::note::Note;
use crate::route::Route;
use crate::screen::Screen;
use crate::session::act::{Act, LectureAct};
use crate::slides::{SlideChoice, SlideShow};

impl App {
    /// `None` unless the slides are shown, printed or chosen.
    pub const fn slides(&self) -> Option<&SlideShow> {
        self.slides.as_ref()
    }

    pub(super) fn change_slides(&mut self, change: impl FnOnce(&mut SlideShow)) {
        if let Some(show) = &mut self.slides {
            change(show);
            self.failure = None;
        }
    }

    /// The address that `route` gives the chosen slides.
    pub(super) fn route_of_choice(&self, route: fn(SlideChoice) -> Route) -> Route {
        let choice = self.slides().and_then(|show| show.choice.clone());
        choice.map_or(Route::Teach, route)
    }

    /// Only the address keeps a lecturer's own choice, so Escape must not drop it.
    pub(super) fn screen_before_slides(&self) -> Screen {
        match self.slides().and_then(|show| show.choice.as_ref()) {
            Some(SlideChoice::Ticked(_)) => Screen::SlideChooser,
            Some(SlideChoice::Chapter(_) | SlideChoice::Hour) | None => Screen::Teach,
        }
    }

    pub(super) fn open_slides(&mut self, screen: Screen, choice: SlideChoice, slide: String) {
        let chapters = match choice {
            SlideChoice::Chapter(name) if screen != Screen::SlideChooser => vec![name],
            _ => CHAPTERS.iter().map(|chapter| chapter.name).collect(),
        };

        self.cx.show(screen);
        self.slides.take_if(|show| show.chapters != chapters);
        self.slides
            .get_or_insert_with(|| SlideShow::fetch(chapters, &mut self.cx))
            .open(choice, slide, &mut self.cx);
    }

    pub(super) fn receive_for_slides(&mut self, file: SiteFile, text: Result<String, String>) {
        if let Some(show) = &mut self.slides
            && show.awaits(file)
            && let Err(why) = text.and_then(|text| show.receive(file, &text, &mut self.cx))
        {
            self.cx.show(Screen::Teach);
            self.cx.note = Some(Note::Unfetched(why));
        }
    }

    pub(super) fn copy_figure_to_lecture(&mut self) {
        let Some(run) = self.slides().and_then(|show| show.shown_side(self.cx.lang)) else {
            return;
        };

        self.remember();
        self.talk.details = DetailsState::at(PRESENTATION);
        self.cx.show(Screen::Prepare);
        self.act(Act::OpenLink(Rc::new(run)));
        self.act(Act::Lecture(LectureAct::Add));
    }
}
