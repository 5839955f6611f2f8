//! Plays each frame at a pace at which its headline can be read.

use flotilla_decision::TurningPoint;
use flotilla_explain::Explained;
use flotilla_timeline::share::AUTOMATIC;

use super::at_rest::RestWatch;
use super::catching_up::{CatchUpStage, REJECTION_SECONDS, STEP_BACK_SECONDS};
use super::look_ahead::{ComingNews, LookAhead};
use super::of_moment::{of_moment, of_step_back};
use super::on_screen::ShownHeadline;
use super::{Teller, position};
use crate::session::controls::StopSource;
use crate::session::decision::Deciding;
use crate::session::playback::player::{FrameLimit, PlayState};
use crate::session::playback::{Playback, race_pace};

/// The choice between the pace and the headlines, if events come faster than anybody can read.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Rhythm {
    TimeWaits,
    /// Under a load or random faults, most sentences only enter the story.
    HeadlineWaits,
    /// The user, a lesson or a comparison sets the pace.
    Given,
}

impl Rhythm {
    fn of(playback: &Playback, has_twin: bool) -> Self {
        let player = &playback.player;
        let is_automatic = player.state() == PlayState::Playing
            && player.pace.speed() == AUTOMATIC
            && player.cue().is_none();

        if !is_automatic || !playback.is_free() || has_twin {
            Self::Given
        } else if playback.run().world().is_hectic() {
            Self::HeadlineWaits
        } else {
            Self::TimeWaits
        }
    }
}

impl Teller {
    /// Lets `wall` seconds pass. In a comparison, the run goes no further than the time of its `twin`, in µs.
    pub(crate) fn play_frame(
        &mut self,
        wall: f64,
        twin: Option<f64>,
        playback: &mut Playback,
        deciding: &mut Deciding,
    ) {
        let rhythm = Rhythm::of(playback, twin.is_some());
        let is_step = playback.player.is_stepping();
        let mut on_screen = self.take_shown_headline(playback, deciding);
        on_screen.pass(wall);

        if rhythm == Rhythm::Given {
            on_screen.wait = 0.0;
        }
        if !on_screen.is_waiting() {
            match rhythm {
                Rhythm::TimeWaits => self.play_readably(&mut on_screen, wall, playback, deciding),
                _ => self.play_on(&mut on_screen, wall, twin, rhythm, playback),
            }
        }

        // A step keeps a resting headline until it has news.
        if is_step {
            on_screen.rest = RestWatch::default();
            on_screen.is_resting = false;
        } else {
            if twin.is_none() && playback.tells_results() {
                on_screen.rest.observe(playback.run());
            } else {
                on_screen.rest = RestWatch::default();
            }
            on_screen.follow_situation(playback.run());
        }

        on_screen.position = position(playback);
        self.on_screen = Some(on_screen);
    }

    /// The present one, or a new one that begins with the headline of this moment.
    fn take_shown_headline(
        &mut self,
        playback: &Playback,
        deciding: &mut Deciding,
    ) -> ShownHeadline {
        let position = position(playback);
        let present = self
            .on_screen
            .take_if(|on_screen| on_screen.position == position);
        present.unwrap_or_else(|| {
            self.waits.rewind(playback.playhead.run());
            ShownHeadline::new(position, of_moment(playback, deciding))
        })
    }

    /// Time stands for nothing, except for the first violation in a hectic run.
    fn play_on(
        &mut self,
        on_screen: &mut ShownHeadline,
        wall: f64,
        twin: Option<f64>,
        rhythm: Rhythm,
        playback: &mut Playback,
    ) {
        on_screen.look_ahead = None;
        playback.move_on(wall, FrameLimit::Time(twin.unwrap_or(f64::INFINITY)));

        let run = playback.playhead.run();
        let narration = run.narration();
        if playback.controls.stops == StopSource::Messages {
            on_screen.headline = narration.step_by_step();
            return;
        }
        if narration.event <= on_screen.told {
            return;
        }

        let stands = rhythm == Rhythm::HeadlineWaits
            && narration.sentence.is_violation()
            && !self.waits.has_stood(TurningPoint::Violation, run);
        if stands || rhythm == Rhythm::Given || on_screen.unread() <= 0.0 {
            on_screen.tell(narration.clone());
        }
        if stands {
            self.stand_at(TurningPoint::Violation, on_screen, playback);
        }
    }

    fn play_readably(
        &mut self,
        on_screen: &mut ShownHeadline,
        wall: f64,
        playback: &mut Playback,
        deciding: &mut Deciding,
    ) {
        let from = playback.playhead.drawn();
        let unread = on_screen.unread();
        let mut latest = on_screen.rest.limit(playback.run(), from, wall);
        if playback.is_unguided() {
            latest = latest.min(race_pace::limit(playback.run().world(), from, wall));
        }
        let look_ahead = on_screen
            .look_ahead
            .get_or_insert_with(|| LookAhead::new(playback.run()));
        look_ahead.advance(from, &self.waits);
        playback.move_on(wall, look_ahead.limit(from, wall, unread).at_most(latest));

        if let Some(news) = look_ahead.take_news_at(playback.timeline().moment()) {
            self.tell(news, on_screen, playback, deciding);
        }
    }

    fn tell(
        &mut self,
        news: ComingNews,
        on_screen: &mut ShownHeadline,
        playback: &Playback,
        deciding: &mut Deciding,
    ) {
        if let (Some(CatchUpStage::StepBack(step)), None) = (&news.catch_up, news.turning_point) {
            let rejection = on_screen.rejection.take();
            if on_screen.tell(of_step_back(
                rejection.clone(),
                step.clone(),
                playback,
                deciding,
            )) {
                on_screen.rejection = rejection;
                on_screen.reading = STEP_BACK_SECONDS;
            }
            return;
        }

        // The event may have ended an election loop.
        if on_screen.rest.is_unsettled() {
            on_screen.rest.observe(playback.run());
        }

        // A weightier event of the same hop keeps the headline.
        let headline = of_moment(playback, deciding);
        let is_news =
            headline.event == playback.run().world().events() && headline.sentence.rest().is_none();
        if !is_news || !on_screen.tell(headline) {
            return;
        }

        if news.turning_point == Some(TurningPoint::Mismatch) {
            on_screen.rejection = Some(on_screen.headline.clone());
            on_screen.reading = REJECTION_SECONDS;
        }
        if let Some(kind) = news.turning_point {
            self.stand_at(kind, on_screen, playback);
        }
    }

    fn stand_at(&mut self, kind: TurningPoint, on_screen: &mut ShownHeadline, playback: &Playback) {
        on_screen.wait = self.waits.begin(kind, playback.playhead.run());
        self.release();
    }
}
