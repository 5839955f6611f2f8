//! Remembers the headline that is on the screen during one stretch of movement, and how long it has been there.

use flotilla_explain::narration::{Narration, Sentence};
use flotilla_explain::wording::Line;
use flotilla_explain::{Explained, Run};
use flotilla_text::i18n::Lang;
use flotilla_timeline::Moment;

use super::at_rest::{RestWatch, may_be_told};
use super::look_ahead::LookAhead;
use super::rewording::of_rest;
use crate::session::decision::cache::ScriptKey;

/// The wall time for reading a headline: a glance at the picture, and the time for each word.
const GLANCE_SECONDS: f64 = 0.5;
const WORD_SECONDS: f64 = 0.125;
const READING_SECONDS_MIN: f64 = 1.5;
/// A win is short to read, but the picture has its votes and the new leader's first heartbeats.
const WIN_SECONDS: f64 = 2.4;
/// The user knows what they have just written, and waits for the leader.
const OWN_WRITE_SECONDS: f64 = 0.7;
const READING_SECONDS_MAX: f64 = 3.5;
/// After this wall time without news, a headline loses its mark, and gives way to the situation.
const NEWS_SECONDS: f64 = 4.5;

/// A pause, a jump or an action ends it.
pub(crate) struct ShownHeadline {
    /// The position after the last frame. At any other position, this is over.
    pub(crate) position: (ScriptKey, Moment),
    pub(crate) headline: Narration,
    /// The event of the last news, whether it was shown or was a repetition.
    pub(crate) told: u64,
    /// The wall seconds for which the headline has been shown.
    age: f64,
    /// The wall seconds since the last headline that was no repetition.
    quiet: f64,
    /// The headline stays until it has this age.
    pub(crate) reading: f64,
    /// Time stands until the headline has this age.
    pub(crate) wait: f64,
    /// Present while time waits for the reader.
    pub(crate) look_ahead: Option<LookAhead>,
    /// The rejection with which the headline begins, while a follower catches up.
    pub(crate) rejection: Option<Narration>,
    pub(crate) rest: RestWatch,
    /// `true` once the lab has come to rest during this stretch. The headline then outlasts a pause.
    pub(crate) is_resting: bool,
}

impl ShownHeadline {
    pub(crate) fn new(position: (ScriptKey, Moment), headline: Narration) -> Self {
        let reading = match *headline.sentence {
            Sentence::Line(Line::Writes(..)) => OWN_WRITE_SECONDS,
            _ => reading_seconds(&headline),
        };
        Self {
            position,
            told: headline.event,
            age: 0.0,
            quiet: 0.0,
            reading,
            wait: 0.0,
            headline,
            look_ahead: None,
            rejection: None,
            rest: RestWatch::default(),
            is_resting: false,
        }
    }

    pub(crate) fn pass(&mut self, wall: f64) {
        self.age += wall;
        self.quiet += wall;
    }

    pub(crate) fn is_waiting(&self) -> bool {
        self.age < self.wait
    }

    /// The wall seconds that the headline still needs.
    pub(crate) fn unread(&self) -> f64 {
        self.reading - self.age
    }

    pub(crate) fn is_news(&self) -> bool {
        self.age < NEWS_SECONDS
    }

    /// Returns `false` for a repetition that only enters the story.
    pub(crate) fn tell(&mut self, news: Narration) -> bool {
        self.told = news.event;
        if !self.rest.is_repetition(&news) {
            self.quiet = 0.0;
        } else if self.quiet >= NEWS_SECONDS || self.rest.is_unsettled() {
            return false;
        }
        self.show(news);
        true
    }

    /// States the situation once no news has come for a while, and withdraws it as soon as it is over.
    pub(crate) fn follow_situation(&mut self, run: &Run) {
        let rest = self.rest.headline().filter(|rest| may_be_told(rest, run));
        let shown = self.headline.sentence.rest();
        let is_due = self.quiet >= NEWS_SECONDS && self.unread() <= 0.0 && !self.is_waiting();

        match (rest, shown) {
            (None, None) => {}
            (None, Some(_)) => self.show(run.narration().clone()),
            (Some(rest), Some(shown)) if rest == shown => self.is_resting = true,
            (Some(_), None) if !is_due => {}
            (Some(_), None) if !self.rest.lasts(run) => self.quiet = 0.0,
            (Some(rest), _) => {
                self.show(of_rest(rest.clone(), run));
                self.is_resting = true;
            }
        }
    }

    fn show(&mut self, headline: Narration) {
        self.reading = reading_seconds(&headline);
        self.headline = headline;
        self.age = 0.0;
        self.wait = 0.0;
        self.rejection = None;
        self.is_resting = false;
    }
}

/// The English words count, so a run has the same pace in every language.
fn reading_seconds(headline: &Narration) -> f64 {
    let words = headline.say(Lang::English).split_whitespace().count();
    let least = if headline.sentence.is_win() {
        WIN_SECONDS
    } else {
        READING_SECONDS_MIN
    };
    (GLANCE_SECONDS + WORD_SECONDS * words as f64).clamp(least, READING_SECONDS_MAX)
}
