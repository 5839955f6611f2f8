//! *Copy as text*: the whole story of the shown run, up to the playhead.

use std::rc::Rc;

use flotilla_explain::{Explained, Run};
use flotilla_simulator::scenario::Advance;
use flotilla_text::i18n::Lang;
use flotilla_timeline::Moment;

use super::{App, Msg};
use crate::effect::PageEffect;
use crate::file_name;
use crate::job::{Job, JobKind, SLICE};
use crate::note::Note;

pub enum StoryMsg {
    /// Switches the list between the story and every event.
    ShowEveryEvent(bool),
    Copy,
    /// The replay has found this text.
    Replayed(String),
    /// The result of [`PageEffect::CopyStory`].
    Copied {
        text: String,
        is_on_clipboard: bool,
    },
}

impl App {
    pub(super) fn on_story(&mut self, msg: StoryMsg) {
        match msg {
            StoryMsg::ShowEveryEvent(is_on) => {
                self.change_details(|details| details.shows_every_event = is_on)
            }
            StoryMsg::Copy => self.copy_story(),
            StoryMsg::Replayed(text) => {
                self.cx.jobs.end(JobKind::Story);
                self.cx.effects.push(PageEffect::CopyStory(text));
            }
            StoryMsg::Copied {
                is_on_clipboard: true,
                ..
            } => self.cx.note = Some(Note::StoryCopied),
            // A browser may allow the clipboard only right after a press.
            StoryMsg::Copied { text, .. } => {
                let name = file_name::of(&self.session().script(), "txt");
                self.cx.download(name.clone(), text);
                self.cx.note = Some(Note::StorySaved(name));
            }
        }
    }

    fn copy_story(&mut self) {
        let lang = self.cx.lang;
        let session = self.session().clone();
        let names = session.names();

        if !session.story().is_shortened() {
            let text = session.timeline(|timeline| timeline.run().story_text(lang));
            let text = names.in_sentence(&text, lang);
            return self.cx.effects.push(PageEffect::CopyStory(text));
        }

        let (run, until) = session.replay();
        let job = self.cx.start_job(JobKind::Story, String::new());
        self.work.push(Box::pin(async move {
            let text = replay(job, run, until, lang).await;
            Msg::Story(StoryMsg::Replayed(names.in_sentence(&text, lang)))
        }));
    }
}

async fn replay(job: Rc<Job>, mut run: Run, until: Moment, lang: Lang) -> String {
    run.keep_whole_story();
    while run.ticks() < until.tick && run.advance(until.at) != Advance::Idle {
        if run.ticks().is_multiple_of(SLICE) {
            job.pause(run.ticks() as f64 / until.tick as f64).await;
        }
    }

    run.rest_until(until.at);
    job.finish(run.story_text(lang)).await
}
