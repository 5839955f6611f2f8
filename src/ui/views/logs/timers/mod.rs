//! The tab *Timers*: the time that each election timer has left, as a bar, and the forecast of their race.

mod bar;
mod field;
mod handle;
mod strip;
mod texts;

use bar::TimerBar;
use flotilla_app::race::{RaceLine, RaceResult};
use flotilla_app::session::act::Act;
use flotilla_app::session::view::{
    BesideNeeds, GUTTER, RunningTimer, TimerRow, TimerState, TimersView,
};
use flotilla_app::session::{Session, TimerAct};
use flotilla_raft::{NodeId, Span};
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::scenario::settings::SettingsSubject;
use flotilla_text::i18n::{Lang, between_sentences, width_in_letters};
use texts::TimersTexts;
use yew::prelude::*;

use super::beside::{BesideCells, BesideColumn, BesideLine, BesideTab};
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::{CLUSTER, focus_in_place};
use crate::ui::widgets::settings_link::SettingsLink;

/// The width of the column of votes, the margins of a track together, and a letter of a heading, in pixels.
const VOTES: f64 = 84.0;
const MARGINS: f64 = 20.0;
const LETTER: f64 = 6.0;
/// The number of a bar needs this width beside the bar's end.
const NUMBER: f64 = 80.0;

/// Turns the time that is left into places along a track.
#[derive(Clone, Copy, PartialEq)]
struct TrackScale {
    longest: Span,
    /// In pixels at scale 1.
    width: f64,
    /// `true` if the column of the votes is empty, so that a number may reach into it.
    is_end_free: bool,
}

impl TrackScale {
    /// From 0 to 1.
    fn share(self, left: Span) -> f64 {
        (left.0 as f64 / self.longest.0.max(1) as f64).min(1.0)
    }

    /// The width that a bar leaves after its end.
    fn room_after(self, left: Span) -> f64 {
        (1.0 - self.share(left)) * self.width
    }

    fn has_room_for_number(self, left: Span) -> bool {
        self.is_end_free || self.room_after(left) >= NUMBER
    }

    /// A share below 0 counts as 0.
    fn time_at(self, share: f64) -> Span {
        Span((share * self.longest.0 as f64) as u64)
    }
}

fn millis(span: Span) -> u64 {
    (span.0 + 500) / 1_000
}

fn time_text(span: Span) -> String {
    format!("{} ms", millis(span))
}

fn handle_id(id: NodeId) -> String {
    format!("timer-{id}")
}

fn field_id(id: NodeId) -> String {
    format!("timeout-{id}")
}

#[derive(Clone, PartialEq)]
pub(crate) struct TimersContent {
    pub view: TimersView,
    pub session: Session,
    pub on_act: Callback<Act>,
    /// `true` if the screen has the panel *Settings*.
    pub has_settings: bool,
}

impl TimersContent {
    pub(super) fn column(&self, lang: Lang) -> BesideColumn {
        let timers = self.clone();
        let texts = TimersTexts::new(lang);
        BesideColumn {
            groups: Vec::new(),
            needs: BesideNeeds {
                tab: BesideTab::Timers.id(),
                least: 250.0,
                whole: 340.0,
                wished: 340.0,
                most: 500.0,
                leaves: GUTTER,
            },
            line: Some(self.line(texts)),
            cells: Box::new(move |width, _| timers.cells(width, texts)),
        }
    }

    fn cells(&self, width: f64, texts: TimersTexts) -> BesideCells {
        let view = &self.view;
        let has_votes = view
            .rows
            .iter()
            .any(|row| self.vote(row.id, texts).is_some());
        let scale = TrackScale {
            longest: view.longest_bar,
            width: width - VOTES - MARGINS,
            is_end_free: !has_votes && view.grip.is_none(),
        };

        // With PreVote, a timeout need not start an election.
        let fits = LETTER * width_in_letters(texts.heading()) as f64 <= scale.width;
        let heading = if fits && !view.has_pre_vote {
            texts.heading()
        } else {
            texts.short_heading()
        };
        let heading = html! { <span class="timer-heading">{ heading }</span> };

        let rows = view.rows.iter().map(|row| {
            html! {
                <>
                    <td class="timer-cell">{ self.track(row, scale, texts) }</td>
                    <td class="timer-vote">{ self.vote(row.id, texts) }</td>
                </>
            }
        });
        BesideCells {
            headings: vec![(heading, width - VOTES), (self.votes_heading(texts), VOTES)],
            rows: rows.collect(),
            arrows: Vec::new(),
        }
    }

    fn track(&self, row: &TimerRow, scale: TrackScale, texts: TimersTexts) -> Html {
        let id = row.id;
        let remark = |words: &str| html! { <span>{ words }</span> };
        let words = match row.state {
            TimerState::Runs(timer) => return self.bar(row, timer, scale, texts),
            TimerState::ByHand if self.session.allows(&Verb::Timeout(id.into())) => {
                let on_press = self
                    .on_act
                    .reform(move |_| Act::Do(Verb::Timeout(id.into())));
                button("timer-button", texts.time_out(), on_press)
            }
            TimerState::ByHand => remark(texts.by_hand()),
            TimerState::Leads => remark(texts.leads()),
            TimerState::Down => remark(texts.down()),
            TimerState::Paused => remark(texts.paused()),
            TimerState::NoVoter => remark(texts.no_voter()),
        };
        html! { <div class="timer-track"><span class="timer-words is-idle">{ words }</span></div> }
    }

    fn bar(
        &self,
        row: &TimerRow,
        timer: RunningTimer,
        scale: TrackScale,
        texts: TimersTexts,
    ) -> Html {
        let view = &self.view;
        let id = row.id;
        let grip = view.grip.as_ref().filter(|grip| grip.node == id);
        let strip = grip.and_then(|grip| {
            let left = timer.end(grip.draft).since(view.now);
            strip::strip(grip, left, timer.lengths, scale, texts)
        });
        let request = view.shown_result().and_then(|all| all.first_request(id));
        html! {
            <TimerBar {id} term={row.term} {timer} {scale} now={view.now} is_moving={view.is_moving}
                racing={view.is_racing.then(|| self.session.clone())} can_grab={view.can_grab}
                awaits_draw={view.fallen_sender.is_some()} grip={grip.map(|grip| grip.draft)} {request}>{ strip }</TimerBar>
        }
    }

    fn has_cast_votes(&self) -> bool {
        let mut votes = self
            .view
            .shown_result()
            .into_iter()
            .flat_map(|result| &result.votes);
        votes.any(|vote| vote.is_cast(self.view.now))
    }

    fn votes_heading(&self, texts: TimersTexts) -> Html {
        let words = match self.view.shown_result().and_then(|result| result.term) {
            None => return html! { <span class="visually-hidden">{ texts.votes() }</span> },
            Some(term) if self.has_cast_votes() => texts.votes_in(term),
            Some(term) => texts.would_vote_in(term),
        };
        html! { <span class="would-vote">{ words }</span> }
    }

    /// Once a vote is cast, each cell says whether its own is.
    fn vote(&self, voter: NodeId, texts: TimersTexts) -> Option<Html> {
        let vote = self.view.shown_result()?.vote_of(voter)?;
        let candidate = if vote.candidate == voter {
            texts.itself().to_owned()
        } else {
            vote.candidate.to_string()
        };
        Some(if vote.is_cast(self.view.now) {
            html! { <span class="is-cast"><small>{ texts.voted() }{ " " }</small>{ candidate }</span> }
        } else {
            html! { <span>if self.has_cast_votes() { <small>{ texts.would_vote() }{ " " }</small> }{ candidate }</span> }
        })
    }

    /// The forecast, or the reason why there is none yet, or else an invitation to drag.
    fn line(&self, texts: TimersTexts) -> BesideLine {
        let view = &self.view;
        let words = if let Some(result) = view.shown_result() {
            self.forecast(result, texts)
        } else if let Some(leader) = view.fallen_sender
            && view.can_grab
            && !view.is_moving
        {
            self.last_messages(leader, texts)
        } else {
            self.invitation(texts)
        };
        BesideLine {
            words,
            is_urgent: view.grip.is_some(),
        }
    }

    /// A button of the line disappears when it is pressed, so the cluster gets the focus.
    fn on_press(&self, act: TimerAct) -> Callback<MouseEvent> {
        self.on_act.reform(move |_| {
            focus_in_place(&[CLUSTER]);
            Act::Timer(act)
        })
    }

    fn invitation(&self, texts: TimersTexts) -> Html {
        let view = &self.view;
        let can_drag = view.can_grab && view.has_bars();
        // A run that plays on under a working leader has no race to guess.
        let awaits_guess = can_drag && view.awaits_guess && (view.is_racing || !view.is_moving);
        html! {
            <p class={classes!("race-line", "is-hint", awaits_guess.then_some("awaits-guess"))}>
                if awaits_guess { { button("link show-forecast", texts.show_forecast(), self.on_press(TimerAct::ShowForecast)) } }
                <span>if awaits_guess { { texts.or_drag() } } else if can_drag { { texts.hint() } }</span>
                { self.settings(texts) }
            </p>
        }
    }

    fn forecast(&self, result: &RaceResult, texts: TimersTexts) -> Html {
        let lang = texts.lang();
        let grip = self.view.grip.as_ref();
        let conclusion = grip.and_then(|grip| grip.conclusion.as_ref());
        let (verdict, reason) = match &self.view.after_crash {
            Some(crash) => (&crash.verdict, crash.reason.as_ref()),
            None => (&result.verdict, conclusion.or(result.reason.as_ref())),
        };
        let invites = grip.is_none() && result.reason == Some(RaceLine::IsFirst);
        html! {
            <p class="race-line">
                <span role="status">
                    <b>{ verdict.say(lang) }</b>
                    if let Some(reason) = reason { { between_sentences(lang) }{ reason.say(lang) } }
                    if invites { { between_sentences(lang) }{ texts.drag_to_change() } }
                </span>
                { self.settings(texts) }
            </p>
        }
    }

    fn last_messages(&self, leader: NodeId, texts: TimersTexts) -> Html {
        html! {
            <p class="race-line">
                <span role="status">
                    <b>{ texts.last_messages(leader) }</b>
                    <span class="is-extra">{ between_sentences(texts.lang()) }{ texts.will_reset() }</span>
                </span>
                { button("primary", texts.let_arrive(), self.on_press(TimerAct::LetArrive)) }
            </p>
        }
    }

    fn settings(&self, texts: TimersTexts) -> Html {
        html! {
            if self.has_settings && self.view.grip.is_none() {
                <SettingsLink subject={SettingsSubject::Elections} label={texts.timeouts(self.view.timeouts)} />
            }
        }
    }
}
