//! Carries out the acts of *Why?*: a question, and the visits to its causes.

use flotilla_explain::Explained;
use flotilla_explain::narration::Narration;
use flotilla_explain::observed::Occasion;

use super::{Asking, VisitStart};
use crate::session::act::{AskedQuestion, WhyAct};
use crate::session::playback::Playback;

impl Asking {
    /// Like [`Self::act`], but pauses at the moment that the answer explains.
    pub(crate) fn act_and_pause(
        &mut self,
        why: WhyAct,
        playback: &mut Playback,
        mut headline: impl FnMut(&Playback) -> Narration,
    ) {
        let event = match &why {
            WhyAct::Ask(asked) => asked.event,
            WhyAct::Open => headline(playback).event,
            WhyAct::Visit(occasion, _) => occasion.event,
            WhyAct::Close => {
                self.come_back(playback);
                return self.act(why, playback);
            }
            WhyAct::Return | WhyAct::Select(_) => return self.act(why, playback),
        };
        let from = playback.timeline().moment();

        playback.player.halt();
        let paused = headline(playback);
        let is_about_rest = asks_about_rest(&why, &paused);
        // The button had the question with the date at which its headline first appeared.
        let why = match (why, AskedQuestion::of(&paused)) {
            (WhyAct::Ask(_), Some(present)) if is_about_rest => WhyAct::Ask(present),
            (why, _) => why,
        };
        self.act(why, playback);
        self.excursion.get_or_insert(from);
        if is_about_rest {
            return;
        }

        // A stop of *Step* shows its own decisions.
        let is_shown = event == playback.run().world().events()
            || event > playback.run().hops().began() && event == headline(playback).event;
        if !playback.timeline().is_under_way() && (playback.timeline().is_resting() || !is_shown) {
            playback.jump(|timeline| timeline.seek_event(event));
        }
    }

    /// Ends an excursion within this call.
    pub(crate) fn come_back(&mut self, playback: &mut Playback) {
        self.follow(&playback.playhead.timeline);
        let Some(from) = self.excursion.take() else {
            return;
        };
        self.home = None;

        if playback.timeline().moment() != from || playback.timeline().is_under_way() {
            playback
                .playhead
                .start_jump(|timeline| timeline.seek_moment(from));
            playback.travel(f64::INFINITY);
        }
    }

    pub(crate) fn act(&mut self, act: WhyAct, playback: &mut Playback) {
        let timeline = &playback.playhead.timeline;

        self.follow(timeline);

        match act {
            WhyAct::Ask(asked) => {
                self.asked = Some(asked);
                self.home.take_if(|home| home.moment <= timeline.moment());
                playback.select(None);
            }
            WhyAct::Open => {
                self.is_open = true;
                self.asked = None;
                playback.select(None);
            }
            WhyAct::Visit(Occasion { event, at, .. }, question) => {
                if self.asked.is_none() && playback.selected().is_none() {
                    self.asked = self.answered.as_ref().map(|(shown, _)| shown.clone());
                }
                self.home.get_or_insert_with(|| VisitStart {
                    moment: timeline.moment(),
                    asked: self.asked.clone(),
                    selected: playback.selected(),
                });

                if let Some(question) = question {
                    self.asked = Some(AskedQuestion {
                        question,
                        event,
                        at,
                    });
                    playback.select(None);
                }
                playback.pause_and_jump(|timeline| timeline.seek_event(event));
            }
            WhyAct::Select(selection) => {
                self.asked = None;
                playback.select(Some(selection));
            }
            WhyAct::Close => {
                *self = Self::default();
                playback.select(None);
            }
            WhyAct::Return => {
                if let Some(home) = self.home.take() {
                    self.asked = home.asked;
                    playback.select(home.selected);
                    playback.pause_and_jump(|timeline| timeline.seek_moment(home.moment));
                }
            }
        }
    }
}

/// A resting headline describes the present, so its answer leaves the playhead where it is.
fn asks_about_rest(why: &WhyAct, headline: &Narration) -> bool {
    headline.sentence.rest().is_some()
        && match why {
            WhyAct::Ask(asked) => Some(&asked.question) == headline.question.as_ref(),
            WhyAct::Open => true,
            WhyAct::Visit(..) | WhyAct::Return | WhyAct::Select(_) | WhyAct::Close => false,
        }
}
