//! Decides which event the page tells, and for how long. The mark in the logs and the resting message follow the headline.
//!
//! # From an event to a sentence
//!
//! 1. After each event, the run's [`Narration`] finds what there is to tell. Each sentence is a typed value, which gets its
//!    words only when it is shown. The most important one becomes the headline, and the story collects them.
//! 2. While the run is paused, the headline depends on the moment alone: see [`of_moment`]. While it moves, the
//!    [`ShownHeadline`] remembers it.
//! 3. At the automatic speed, a [`look_ahead`] finds the next event to tell, and time does not reach that event before the
//!    headline has been read. If the event is a [`turning_point`], time then stands for a while.
//! 4. Once the free lab is [`at_rest`], the headline says what came of the user's actions, and keeps that in a pause. A
//!    [`follow_up`] beside it suggests the next experiment.
//! 5. The user presses *Why?*, and the module [`why`](super::why) takes over.

mod at_rest;
mod catching_up;
mod far_server;
pub(crate) mod follow_up;
mod look_ahead;
mod of_moment;
mod on_screen;
pub(crate) mod opening;
mod reading_pace;
mod remedy;
mod rewording;
mod turning_point;

use flotilla_explain::Explained;
use flotilla_explain::narration::Narration;
use flotilla_timeline::Moment;
use on_screen::ShownHeadline;
use rewording::up_to_date;
use turning_point::PastWaits;

use crate::session::decision::Deciding;
use crate::session::decision::cache::ScriptKey;
use crate::session::playback::Playback;

/// The way in which the user is at the button *Why?*.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ButtonAttention {
    Pointer,
    Focus,
}

/// The facts about the headline on the screen that are cheap enough for every frame.
#[derive(Clone, Copy)]
pub(crate) struct HeadlineStatus {
    /// The event of the headline while the run moves.
    pub(crate) event: u64,
    /// The whole length of the wait in wall seconds, while time stands at a turning point.
    pub(crate) wait: Option<f64>,
    /// `None` unless time waits for the reader. Then a mark lasts by the wall clock.
    pub(crate) is_mark_due: Option<bool>,
    /// `false` if the headline certainly tells no win.
    pub(crate) may_tell_win: bool,
    /// `true` while the free lab plays a cluster that can decide nothing until somebody acts on it.
    pub(crate) is_hopeless: bool,
}

#[derive(Default)]
pub(crate) struct Teller {
    on_screen: Option<ShownHeadline>,
    waits: PastWaits,
    /// It stays while the user is at its button, so that a press asks about the sentence that they have read.
    held: Option<Narration>,
    attention: Vec<ButtonAttention>,
}

impl Teller {
    pub(crate) fn headline(&self, playback: &Playback, deciding: &mut Deciding) -> Narration {
        let run = playback.run();
        let remembered = self.remembered_headline(playback, deciding).cloned();
        let shown = remembered.unwrap_or_else(|| of_moment::of_moment(playback, deciding));
        let mut shown = up_to_date(shown, run, playback.player.is_moving());

        // These describe the present, and not the headline's event.
        shown.story = run.narration().story.clone();
        shown.needs_timeout = run.narration().needs_timeout;
        shown
    }

    pub(crate) fn status(&self, playback: &Playback, deciding: &Deciding) -> HeadlineStatus {
        let present = playback.run().narration();
        let on_screen = self.shown_headline(playback, deciding);
        let remembered = self.remembered_headline(playback, deciding);

        HeadlineStatus {
            event: on_screen.map_or(present.event, |shown| shown.headline.event),
            wait: on_screen
                .filter(|shown| shown.is_waiting())
                .map(|shown| shown.wait),
            is_mark_due: on_screen
                .filter(|shown| shown.look_ahead.is_some())
                .map(ShownHeadline::is_news),
            may_tell_win: remembered.unwrap_or(present).sentence.is_win(),
            is_hopeless: on_screen.is_some_and(|shown| shown.rest.is_hopeless()),
        }
    }

    /// `None` if the headline depends on the moment alone.
    fn remembered_headline(&self, playback: &Playback, deciding: &Deciding) -> Option<&Narration> {
        let held = self.held.as_ref().filter(|_| playback.player.is_moving());
        held.or_else(|| Some(&self.shown_headline(playback, deciding)?.headline))
    }

    fn shown_headline(&self, playback: &Playback, deciding: &Deciding) -> Option<&ShownHeadline> {
        let on_screen = self.on_screen.as_ref()?;
        let outlasts_pause =
            || on_screen.is_resting && deciding.pinned_decision(playback).is_none();
        let is_shown = playback.player.is_moving() || outlasts_pause();
        (is_shown && on_screen.position == position(playback)).then_some(on_screen)
    }

    pub(crate) fn hold(&mut self, attention: ButtonAttention, shown: &Narration) {
        if !self.attention.contains(&attention) {
            self.attention.push(attention);
        }
        self.held.get_or_insert_with(|| shown.clone());
    }

    pub(crate) fn let_go(&mut self, attention: ButtonAttention) {
        self.attention.retain(|&other| other != attention);
        if self.attention.is_empty() {
            self.held = None;
        }
    }

    /// The user acts or moves in time, and must see the effect.
    pub(crate) fn release(&mut self) {
        self.held = None;
    }

    /// Call this when a paused run begins to move.
    pub(crate) fn start_again(&mut self) {
        self.on_screen.take_if(|on_screen| !on_screen.is_resting);
    }
}

fn position(playback: &Playback) -> (ScriptKey, Moment) {
    let timeline = playback.timeline();
    (ScriptKey::of(timeline), timeline.moment())
}
