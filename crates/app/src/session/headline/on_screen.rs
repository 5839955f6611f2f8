//! Remembers the headline that is on the screen during one stretch of movement, and how long it has been there.

use std::sync::Arc;

use flotilla_explain::narration::Narration;
use flotilla_explain::{Explained, Run};
use flotilla_text::i18n::Lang;
use flotilla_timeline::Moment;

use super::at_rest::{RestWatch, may_be_told};
use super::look_ahead::LookAhead;
use super::request_beats::RequestBeat;
use super::rewording::of_rest;
use crate::session::counters::ToldCounter;
use crate::session::decision::cache::ScriptKey;

/// The wall time for reading a headline: a glance at the picture, and the time for each word.
const GLANCE_SECONDS: f64 = 0.5;
const WORD_SECONDS: f64 = 0.125;
const READING_SECONDS_MIN: f64 = 1.5;
/// A win is short to read, but the picture has its votes and the new leader's first heartbeats.
const WIN_SECONDS: f64 = 2.4;
const READING_SECONDS_MAX: f64 = 3.5;
/// The further wall time for finding a turning point in the picture.
const LOOKING_SECONDS: f64 = 1.0;
const STANDING_SECONDS_MIN: f64 = 3.0;
const STANDING_SECONDS_MAX: f64 = 3.8;
/// A screen reader speaks about 180 words a minute.
const SPOKEN_WORD_SECONDS: f64 = 0.33;
/// After this wall time without news, a headline loses its mark, and gives way to the situation.
const NEWS_SECONDS: f64 = 4.5;

/// The reason why time stands.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Standing {
    /// The headline tells this very moment: a turning point or a commit.
    AtEvent,
    /// A request that takes no time in the run travels to its server.
    ForRequest,
    /// The same for a reply.
    ForReply,
}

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
    /// Present if time stands until the headline has been read.
    pub(crate) standing: Option<Standing>,
    /// Present if the headline is not the narrator's.
    beat: Option<RequestBeat>,
    /// Counts the sentences of beats, which share the event of the narrator's last one.
    pub(crate) beats: u64,
    /// The count that the headline speaks of.
    pub(crate) counter: ToldCounter,
    /// The last headline that a screen reader was given, and the wall seconds that it still needs to speak it.
    pub(crate) announced: (Narration, f64),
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
        Self {
            position,
            told: headline.event,
            age: 0.0,
            quiet: 0.0,
            reading: reading_seconds(&headline),
            standing: None,
            beat: None,
            beats: 0,
            counter: None,
            announced: (headline.clone(), speaking_seconds(&headline)),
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
        self.announced.1 -= wall;
    }

    pub(crate) fn is_waiting(&self) -> bool {
        self.standing.is_some() && self.unread() > 0.0
    }

    /// The whole length of the wait in wall seconds, while time stands at the headline's event.
    pub(crate) fn wait(&self) -> Option<f64> {
        let stands = self.standing == Some(Standing::AtEvent) && self.is_waiting();
        stands.then_some(self.reading)
    }

    /// The part of its way that a request or a reply has covered, while time stands for it.
    pub(crate) fn travelled(&self) -> Option<f64> {
        let travels = matches!(
            self.standing,
            Some(Standing::ForRequest | Standing::ForReply)
        );
        travels.then(|| (self.age / self.reading).min(1.0))
    }

    /// Time stands until the headline has been read, and the reader has also found the turning point in the picture.
    pub(crate) fn stand_at_turning_point(&mut self) {
        self.reading =
            (self.reading + LOOKING_SECONDS).clamp(STANDING_SECONDS_MIN, STANDING_SECONDS_MAX);
        self.standing = Some(Standing::AtEvent);
    }

    /// Shows the words of a beat in the place of the narrator's last sentence.
    pub(super) fn tell_beat(&mut self, beat: RequestBeat, run: &Run) {
        let counter = beat.count.counter(run.world());
        self.show(beat.headline(run.narration().clone(), counter));
        self.quiet = 0.0;
        self.counter = counter;
        self.beat = Some(beat);
        self.beats += 1;
    }

    pub(crate) const fn tells_beat(&self) -> bool {
        self.beat.is_some()
    }

    /// Keeps the count in the headline equal to the counter.
    pub(crate) fn follow_count(&mut self, run: &Run) {
        if let Some(beat) = &self.beat
            && let counter = beat.count.counter(run.world())
            && counter != self.counter
        {
            self.counter = counter;
            self.beats += 1;
            self.headline = beat.headline(self.headline.clone(), counter);
        }
    }

    /// Speech is slower than reading. So a screen reader gets the present headline whenever it has finished the last one.
    pub(crate) fn announce(&mut self) {
        let (spoken, seconds_left) = &self.announced;
        if *seconds_left <= 0.0 && !Arc::ptr_eq(&spoken.sentence, &self.headline.sentence) {
            self.announced = (self.headline.clone(), speaking_seconds(&self.headline));
        }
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

    pub(crate) fn show(&mut self, headline: Narration) {
        self.reading = reading_seconds(&headline);
        self.headline = headline;
        self.age = 0.0;
        self.standing = None;
        self.beat = None;
        self.counter = None;
        self.rejection = None;
        self.is_resting = false;
    }
}

fn reading_seconds(headline: &Narration) -> f64 {
    let least = if headline.sentence.is_win() {
        WIN_SECONDS
    } else {
        READING_SECONDS_MIN
    };
    (GLANCE_SECONDS + WORD_SECONDS * word_count(headline)).clamp(least, READING_SECONDS_MAX)
}

fn speaking_seconds(headline: &Narration) -> f64 {
    SPOKEN_WORD_SECONDS * word_count(headline)
}

/// The English words count, so a run has the same pace in every language.
fn word_count(headline: &Narration) -> f64 {
    headline.say(Lang::English).split_whitespace().count() as f64
}
