//! Decides which event the page tells, and for how long. The mark in the logs and the resting message follow the headline.
//!
//! # From an event to a sentence
//!
//! 1. After each event, the run's [`Narration`] finds what there is to tell. Each sentence is a typed value, which gets its
//!    words only when it is shown. The most important one becomes the headline, and the story collects them.
//! 2. While the run is paused, the headline depends on the moment alone: see [`of_moment`]. While it moves, the
//!    [`ShownHeadline`] remembers it.
//! 3. At the automatic speed, a [`look_ahead`] finds the next [`beat`], and time does not reach it before the headline has been
//!    read. At a commit or a [`turning_point`], time stands meanwhile. A write or a read has further [`request_beats`].
//! 4. Once the free lab is [`at_rest`], the headline says what came of the user's actions, and keeps that in a pause. A
//!    [`follow_up`] beside it suggests the next experiment.
//! 5. The user presses *Why?*, and the module [`why`](super::why) takes over.

mod at_rest;
mod beat;
mod catching_up;
mod deciding_flights;
mod far_server;
mod first_heartbeats;
pub(crate) mod follow_up;
mod look_ahead;
mod of_moment;
mod on_screen;
pub(crate) mod opening;
mod reading_pace;
mod remedy;
mod request_beats;
mod rewording;
mod turning_point;

use first_heartbeats::FirstHeartbeats;
use flotilla_explain::Explained;
use flotilla_explain::narration::Narration;
use flotilla_timeline::Moment;
use on_screen::{ShownHeadline, Standing};
use rewording::up_to_date;
use turning_point::PastWaits;

use crate::session::counters::{self, ToldCounter};
use crate::session::decision::Deciding;
use crate::session::decision::cache::ScriptKey;
use crate::session::playback::Playback;
use crate::session::playback::player::PlayState;
use crate::session::playback::playhead::InstantRequest;

/// The way in which the user is at the button *Why?*.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ButtonAttention {
    Pointer,
    Focus,
}

/// The facts about the headline on the screen that are cheap enough for every frame.
#[derive(Clone, Copy)]
pub(crate) struct HeadlineStatus {
    /// Changes with the words of the headline while the run moves.
    pub(crate) edition: u64,
    /// The whole length of the wait in wall seconds, while time stands at a turning point or a commit.
    pub(crate) wait: Option<f64>,
    /// The part of its way that a request or a reply has covered, while time stands for it.
    pub(crate) travelled: Option<f64>,
    /// `None` unless time waits for the reader. Then a mark lasts by the wall clock.
    pub(crate) is_mark_due: Option<bool>,
    /// `true` while the free lab plays a cluster that can decide nothing until somebody acts on it.
    pub(crate) is_hopeless: bool,
}

/// Chooses the headline on the screen, and paces the playback so that it can be read. It may differ from the run's latest sentence.
#[derive(Default)]
pub(crate) struct Teller {
    on_screen: Option<ShownHeadline>,
    waits: PastWaits,
    heartbeats: FirstHeartbeats,
    /// The first write and the first read whose beats the user has seen. Later ones are quicker.
    first_write: Option<u64>,
    first_read: Option<u64>,
    /// The user has sent it since the last frame.
    sent_request: Option<InstantRequest>,
    /// `true` from the end of a pause until the next frame.
    was_paused: bool,
    /// It stays while the user is at its button, so that a press asks about the sentence that they have read.
    held: Option<Narration>,
    attention: Vec<ButtonAttention>,
}

impl Teller {
    /// The sentence above the cluster, for the moment at the playhead.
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
        let moving = on_screen.filter(|_| playback.player.is_moving());

        HeadlineStatus {
            edition: on_screen.map_or(present.event, |shown| shown.headline.event + shown.beats),
            wait: moving.and_then(ShownHeadline::wait),
            travelled: moving.and_then(ShownHeadline::travelled),
            is_mark_due: on_screen
                .filter(|shown| shown.look_ahead.is_some())
                .map(ShownHeadline::is_news),
            is_hopeless: on_screen.is_some_and(|shown| shown.rest.is_hopeless()),
        }
    }

    /// The count that the headline speaks of: the votes of a win, or the copies or replies of a beat or a commit.
    pub(crate) fn counter(&self, playback: &Playback, deciding: &mut Deciding) -> ToldCounter {
        let run = playback.run();
        let is_moving = playback.player.is_moving();
        let on_screen = self.shown_headline(playback, deciding);
        if is_moving && let Some(counter) = on_screen.and_then(|shown| shown.counter) {
            return Some(counter);
        }

        let remembered = self.remembered_headline(playback, deciding);
        let told = remembered.unwrap_or_else(|| run.narration());
        // A lesson's picture stays long after its headline. It has the votes only at the moment of the win.
        let is_recent = playback.is_unguided() || told.at == run.world().now();
        if told.sentence.is_win()
            && is_recent
            && !playback.is_too_fast()
            && let headline = self.headline(playback, deciding)
            && headline.sentence.is_win()
        {
            return counters::of_win(run, headline.at);
        }

        let is_at_event = !is_moving && !playback.timeline().is_resting();
        counters::of_commit(run.world()).filter(|_| is_at_event)
    }

    /// The headline for a screen reader while the run plays. Otherwise, it gets each headline.
    pub(crate) fn announcement(&self, playback: &Playback) -> Option<Narration> {
        let on_screen = self.on_screen.as_ref()?;
        (playback.player.state() == PlayState::Playing).then(|| on_screen.announced.0.clone())
    }

    /// `true` while the stage names the heartbeats, because they are new to the user.
    pub(crate) fn names_heartbeats(&self, playback: &Playback) -> bool {
        let is_paced = |shown: &ShownHeadline| shown.look_ahead.is_some();
        self.on_screen.as_ref().is_some_and(is_paced) && self.heartbeats.are_named(playback)
    }

    /// `true` while time stands between the sending of a request and its arrival in the same instant.
    pub(crate) fn holds_request(&self, playback: &Playback) -> bool {
        self.on_screen.as_ref().is_some_and(|shown| {
            shown.standing == Some(Standing::ForRequest) && shown.position == position(playback)
        })
    }

    /// Notes the user's action. If it has sent a request without latency, the next frame shows that request on its way.
    pub(crate) const fn note_action(&mut self, request: Option<InstantRequest>) {
        self.sent_request = request;
        self.was_paused = false;
    }

    /// `None` if the headline depends on the moment alone.
    fn remembered_headline(&self, playback: &Playback, deciding: &Deciding) -> Option<&Narration> {
        let on_screen = self.shown_headline(playback, deciding);
        // A headline with a count must keep up with the counter.
        let may_hold =
            playback.player.is_moving() && on_screen.is_none_or(|shown| shown.counter.is_none());
        let held = self.held.as_ref().filter(|_| may_hold);
        held.or(on_screen.map(|shown| &shown.headline))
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
        self.sent_request = None;
        self.was_paused = true;
    }
}

fn position(playback: &Playback) -> (ScriptKey, Moment) {
    let timeline = playback.timeline();
    (ScriptKey::of(timeline), timeline.moment())
}
