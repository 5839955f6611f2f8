//! The tab *Timers*: each election timer as a bar on one scale of time, and the forecast of their race.

mod bar;
mod now_line;
mod strip;
mod texts;

use std::ops::Range;

use bar::TimerBar;
use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_app::session::view::{BesideNeeds, TimerRow, TimerState, TimersView};
use flotilla_app::settings::SettingsSubject;
use flotilla_raft::{NodeId, Span, Time};
use flotilla_simulator::scenario::Verb;
use flotilla_text::i18n::{Lang, between_sentences};
use now_line::NowLine;
use texts::TimersTexts;
use yew::prelude::*;

use super::beside::{BesideCells, BesideColumn, BesideLine, BesideTab};
use crate::ui::widgets::button::button;
use crate::ui::widgets::settings_link::SettingsLink;
use crate::ui::widgets::text::Decimal;

/// The width of the column of votes, and the margins of a track together, in pixels.
const VOTES: f64 = 72.0;
const MARGINS: f64 = 20.0;
/// A track of this width has room for the words that explain its diamonds.
const KEY_TRACK: f64 = 240.0;

/// Turns true time into places along a track.
#[derive(Clone, PartialEq)]
struct TrackScale {
    axis: Range<Time>,
    /// In pixels at scale 1.
    width: f64,
}

impl TrackScale {
    fn span(&self) -> Span {
        self.axis.end.since(self.axis.start)
    }

    /// From 0 to 1, for a time in µs.
    fn share(&self, at: f64) -> f64 {
        ((at - self.axis.start.0 as f64) / self.span().0.max(1) as f64).clamp(0.0, 1.0)
    }

    fn percent(&self, at: Time) -> String {
        format!("{}%", Decimal(100.0 * self.share(at.0 as f64)))
    }
}

#[derive(Clone, PartialEq)]
pub(crate) struct Timers {
    pub view: TimersView,
    pub session: Session,
    pub on_act: Callback<Act>,
    /// `true` if the screen has the panel *Settings*.
    pub has_settings: bool,
}

impl Timers {
    pub(super) fn column(&self, lang: Lang) -> BesideColumn {
        let timers = self.clone();
        let texts = TimersTexts::new(lang);
        BesideColumn {
            needs: BesideNeeds {
                tab: BesideTab::Timers.id(),
                least: 250.0,
                whole: 340.0,
                most: 500.0,
            },
            line: Some(self.line(texts)),
            cells: Box::new(move |width| timers.cells(width, texts)),
        }
    }

    fn cells(&self, width: f64, texts: TimersTexts) -> BesideCells {
        let view = &self.view;
        let scale = TrackScale {
            axis: view.axis.clone(),
            width: width - VOTES - MARGINS,
        };
        let has_votes = view
            .result
            .as_ref()
            .is_some_and(|result| !result.votes.is_empty());

        let heading = html! {
            <div class="timer-track">
                <span class="visually-hidden">{ texts.heading() }</span>
                if let Some(strip) = strip::strip(view, &scale, texts) {
                    { strip }
                } else if self.has_bars() {
                    <NowLine session={self.session.clone()} scale={scale.clone()} label={texts.now()} />
                    if has_votes && scale.width >= KEY_TRACK { <span class="timer-key"><i class="timer-request" />{ texts.request() }</span> }
                }
            </div>
        };
        let votes = html! {
            <span class={classes!("would-vote", (!has_votes).then_some("visually-hidden"))}>{ texts.would_vote() }</span>
        };

        let rows = view.rows.iter().map(|row| {
            html! {
                <>
                    <td class="timer-cell">{ self.track(row, &scale, texts) }</td>
                    <td class="timer-vote">{ self.vote(row.id, texts) }</td>
                </>
            }
        });
        BesideCells {
            headings: vec![(heading, width - VOTES), (votes, VOTES)],
            rows: rows.collect(),
        }
    }

    fn has_bars(&self) -> bool {
        let mut rows = self.view.rows.iter();
        rows.any(|row| matches!(row.state, TimerState::Runs(_)))
    }

    fn track(&self, row: &TimerRow, scale: &TrackScale, texts: TimersTexts) -> Html {
        let view = &self.view;
        let id = row.id;
        let now = html! { if self.has_bars() { <NowLine session={self.session.clone()} scale={scale.clone()} /> } };

        let remark = |words: &str| html! { <span>{ words }</span> };
        let words = match row.state {
            TimerState::Runs(timer) => {
                let result = view.result.as_ref();
                let vote = result.and_then(|result| {
                    let mut votes = result.votes.iter().copied();
                    votes.find(|vote| vote.voter == id && vote.candidate != id)
                });
                let grip = view.grip.as_ref().filter(|grip| grip.node == id);
                let bands = grip.and_then(|_| strip::bands(view, scale, texts));
                return html! {
                    <TimerBar {id} term={row.term} {timer} scale={scale.clone()} can_grab={view.can_grab} {vote}
                        grip={grip.map(|grip| grip.draft)}
                        is_soon_reset={result.is_some_and(|result| result.soon_reset.contains(id))}>{ now }{ bands }</TimerBar>
                };
            }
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
        html! { <div class="timer-track">{ now }<span class="timer-words is-idle">{ words }</span></div> }
    }

    fn vote(&self, voter: NodeId, texts: TimersTexts) -> Option<String> {
        let votes = &self.view.result.as_ref()?.votes;
        let vote = votes.iter().find(|vote| vote.voter == voter)?;
        Some(if vote.candidate == voter {
            texts.itself().to_owned()
        } else {
            vote.candidate.to_string()
        })
    }

    /// The forecast, or else an invitation to drag.
    fn line(&self, texts: TimersTexts) -> BesideLine {
        let view = &self.view;
        let lang = texts.lang();
        let settings = html! {
            if self.has_settings && view.grip.is_none() {
                <SettingsLink subject={SettingsSubject::Elections} label={texts.timeouts(view.timeouts)} />
            }
        };
        let Some(result) = &view.result else {
            let hint = (view.can_grab && self.has_bars()).then(|| texts.hint());
            return BesideLine {
                words: html! { <p class="race-line is-hint"><span>{ hint }</span>{ settings }</p> },
                is_urgent: false,
            };
        };

        let conclusion = view.grip.as_ref().and_then(|grip| grip.conclusion.as_ref());
        let reason = conclusion.or(result.reason.as_ref());
        let words = html! {
            <p class="race-line">
                <span role="status">
                    <b>{ result.verdict.say(lang) }</b>
                    if let Some(reason) = reason { { between_sentences(lang) }{ reason.say(lang) } }
                </span>
                { settings }
            </p>
        };
        BesideLine {
            words,
            is_urgent: view.grip.is_some(),
        }
    }
}
