//! Plays each frame at a pace at which its headline can be read.

use flotilla_decision::TurningPoint;
use flotilla_explain::{Explained, Run};
use flotilla_timeline::share::AUTOMATIC;

use super::at_rest::RestWatch;
use super::beat::BeatKind;
use super::catching_up::{CatchUpStage, STEP_BACK_SECONDS};
use super::look_ahead::LookAhead;
use super::of_moment::{of_moment, of_step_back};
use super::on_screen::{ShownHeadline, Standing};
use super::request_beats::{RequestGoal, departed_result, is_usual_step};
use super::{Teller, position};
use crate::session::controls::StopSource;
use crate::session::counters;
use crate::session::decision::Deciding;
use crate::session::playback::player::{FrameLimit, PlayState};
use crate::session::playback::{Playback, race_pace};

/// After the first write or read, its sentences are known, and get this part of their reading time.
const KNOWN_SHARE: f64 = 0.4;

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
        let sent = self.sent_request.filter(|_| rhythm == Rhythm::TimeWaits);
        // An action shows its effect at once. A playing run takes back that instant, to show the request on its way.
        if let Some(sent) = sent
            && playback.timeline().moment() == sent.arrived
        {
            playback.jump(|timeline| timeline.seek_moment(sent.left));
            if playback.timeline().is_under_way() {
                return;
            }
        }
        self.sent_request = None;

        let mut on_screen = self.take_shown_headline(playback, deciding);
        if sent.is_some_and(|sent| playback.timeline().moment() == sent.left) {
            on_screen.standing = Some(Standing::ForRequest);
        }
        on_screen.pass(wall);

        if rhythm == Rhythm::Given || !on_screen.is_waiting() {
            on_screen.standing = None;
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

        on_screen.follow_count(playback.run());
        on_screen.announce();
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
        let was_paused = std::mem::take(&mut self.was_paused);
        present.unwrap_or_else(|| {
            let run = playback.run();
            self.waits.rewind(run);
            let mut on_screen = ShownHeadline::new(position, of_moment(playback, deciding));
            self.shorten_if_known(&mut on_screen, run);
            // The user has read it during the pause.
            if was_paused && on_screen.headline.event > 0 {
                on_screen.reading = 0.0;
            }
            on_screen
        })
    }

    fn shorten_if_known(&mut self, on_screen: &mut ShownHeadline, run: &Run) {
        if is_usual_step(&on_screen.headline.sentence)
            && let Some(newest) = run.world().operations().last()
        {
            let first = if newest.operation.is_read() {
                &mut self.first_read
            } else {
                &mut self.first_write
            };
            // A request that gets stuck shows no beats of its own, and so teaches nothing.
            if on_screen.tells_beat() {
                first.get_or_insert(newest.number);
            }
            if first.is_some_and(|first| first != newest.number) {
                on_screen.reading *= KNOWN_SHARE;
            }
        }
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
        playback.move_on(wall, FrameLimit::Time(twin.unwrap_or(f64::INFINITY)).into());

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
        look_ahead.advance(playback.run(), from, &self.waits);
        if !look_ahead.has_beat() {
            latest = latest.min(self.heartbeats.limit(playback, from, wall));
        }

        let mut plan = look_ahead.plan(from, wall, unread);
        plan.limit = plan.limit.at_most(latest);
        playback.move_on(wall, plan);

        while on_screen.unread() <= 0.0
            && let Some(look_ahead) = &mut on_screen.look_ahead
            && let Some(beat) = look_ahead.take_beat_at(playback.timeline().moment())
        {
            self.begin(beat, on_screen, playback, deciding);
        }
    }

    fn begin(
        &mut self,
        beat: BeatKind,
        on_screen: &mut ShownHeadline,
        playback: &Playback,
        deciding: &mut Deciding,
    ) {
        let run = playback.run();
        match beat {
            BeatKind::News {
                turning_point,
                catch_up,
            } => self.tell(turning_point, catch_up, on_screen, playback, deciding),
            BeatKind::InstantRequest => {
                if on_screen.tell(of_moment(playback, deciding)) {
                    self.shorten_if_known(on_screen, run);
                    on_screen.standing = Some(Standing::ForRequest);
                }
            }
            BeatKind::OfRequest(beat) => {
                on_screen.tell_beat(beat, run);
                self.shorten_if_known(on_screen, run);
                let reply = departed_result(run.world());
                if reply.is_some_and(|leg| leg.sent == leg.arrives) {
                    on_screen.standing = Some(Standing::ForReply);
                }
                self.release();
            }
            BeatKind::Arrival => {}
        }
    }

    fn tell(
        &mut self,
        turning_point: Option<TurningPoint>,
        catch_up: Option<CatchUpStage>,
        on_screen: &mut ShownHeadline,
        playback: &Playback,
        deciding: &mut Deciding,
    ) {
        if let (Some(CatchUpStage::StepBack(step)), None) = (catch_up, turning_point) {
            let rejection = on_screen.rejection.take();
            if on_screen.tell(of_step_back(rejection.clone(), step, playback, deciding)) {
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

        let run = playback.run();
        self.shorten_if_known(on_screen, run);
        if let Some(RequestGoal::Commit(..)) = RequestGoal::reached(run, None) {
            on_screen.counter = counters::of_commit(run.world());
            on_screen.standing = Some(Standing::AtEvent);
            self.release();
        }
        if turning_point == Some(TurningPoint::Mismatch) {
            on_screen.rejection = Some(on_screen.headline.clone());
        }
        if let Some(kind) = turning_point {
            self.stand_at(kind, on_screen, playback);
        }
    }

    fn stand_at(&mut self, kind: TurningPoint, on_screen: &mut ShownHeadline, playback: &Playback) {
        self.waits.note(kind, playback.run());
        on_screen.stand_at_turning_point();
        self.release();
    }
}
