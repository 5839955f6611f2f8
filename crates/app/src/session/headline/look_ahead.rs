//! Plays a copy of the run a little ahead of the playhead, to find the next event that gets the headline.

use flotilla_decision::{Decision, TurningPoint};
use flotilla_explain::answer::WhyQuestion;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::Advance;
use flotilla_timeline::Moment;

use super::catching_up::{CatchUp, CatchUpStage};
use super::turning_point::PastWaits;
use crate::session::playback::player::FrameLimit;

/// The copy's lead. No frame at the automatic speed plays more.
const LEAD: Span = Span::from_millis(35);
/// Limits the work of one frame where events are dense.
const TICKS_MAX: usize = 200;

pub(crate) struct LookAhead {
    scout: Run,
    /// The playhead may go up to this time without missing anything.
    clear_until: Time,
    /// The copy stays here until the playhead arrives.
    news: Option<ComingNews>,
    catch_up: Option<CatchUp>,
}

pub(crate) struct ComingNews {
    moment: Moment,
    /// Present if time is to stand there.
    pub(crate) turning_point: Option<TurningPoint>,
    pub(crate) catch_up: Option<CatchUpStage>,
}

impl LookAhead {
    pub(crate) fn new(run: &Run) -> Self {
        Self {
            scout: run.clone(),
            clear_until: run.world().now(),
            news: None,
            catch_up: None,
        }
    }

    /// `from` is the time of the playhead in µs.
    pub(crate) fn advance(&mut self, from: f64, waits: &PastWaits) {
        let until = Time(from as u64) + LEAD;
        for _ in 0..TICKS_MAX {
            if self.news.is_some() {
                return;
            }

            let earlier = self.scout.world().clone();
            match self.scout.advance(until) {
                Advance::Event => {
                    let decision = Decision::of(&earlier, &self.scout);
                    self.news = self.last_news(decision.as_ref(), waits);
                    self.clear_until = self.scout.world().now();
                }
                Advance::Script => {}
                Advance::Idle => {
                    self.clear_until = until;
                    return;
                }
            }
        }
    }

    /// The limit for a frame of `wall` seconds. Time slows evenly, so that the news comes after `unread` more seconds.
    pub(crate) fn limit(&self, from: f64, wall: f64, unread: f64) -> FrameLimit {
        let next = self.clear_until.0 as f64;
        match &self.news {
            None => FrameLimit::Time(next.max(from)),
            Some(news) if unread <= 0.0 => FrameLimit::Event(news.moment),
            Some(_) if next <= from => FrameLimit::Stay,
            Some(_) => {
                let even = from + (next - from) * wall / (wall + unread);
                FrameLimit::Time(even.min(next.next_down()))
            }
        }
    }

    pub(crate) fn take_news_at(&mut self, playhead: Moment) -> Option<ComingNews> {
        self.news.take_if(|news| news.moment.tick <= playhead.tick)
    }

    /// `None` unless the copy's last event gets the headline.
    fn last_news(&mut self, decision: Option<&Decision>, waits: &PastWaits) -> Option<ComingNews> {
        let run = &self.scout;
        let narration = run.narration();
        let has_sentence = narration.event == run.world().events();
        let is_violation = has_sentence && narration.sentence.is_violation();

        let kinds = || {
            let kinds = decision.into_iter().flat_map(Decision::turning_points);
            kinds.filter(|&kind| waits.allows(kind, run) && !run.world().is_hectic())
        };
        let turning_point = kinds()
            .chain(is_violation.then_some(TurningPoint::Violation))
            .max();

        if kinds().any(|kind| kind == TurningPoint::Mismatch) {
            self.catch_up = decision.map(|decision| CatchUp::new(decision.server));
        }
        let followed = self.catch_up.as_mut().zip(decision);
        let catch_up =
            followed.and_then(|(catch_up, decision)| catch_up.follow(decision, run.world()));

        let is_told =
            turning_point.is_some() || catch_up.is_some() || has_sentence && !is_outdated_soon(run);
        is_told.then(|| ComingNews {
            moment: Moment::of(run),
            turning_point,
            catch_up,
        })
    }
}

/// `true` if another sentence comes in the same instant, or one of the same kind with the same wave of messages. So followers
/// that do the same share one headline. An append is not outdated by its instant: a resumed leader may overwrite that entry next.
fn is_outdated_soon(run: &Run) -> bool {
    let told = run.narration();
    let until = told.at + run.world().network().latency.high();
    let is_append = matches!(told.question, Some(WhyQuestion::Append(_)));

    let mut scout = run.clone();
    for _ in 0..TICKS_MAX {
        if scout.advance(until) == Advance::Idle {
            break;
        }
        let next = scout.narration();
        if next.event > told.event {
            return next.at == told.at && !is_append
                || next.sentence.is_like(&told.sentence)
                || next
                    .sentence
                    .servers()
                    .zip(told.sentence.servers())
                    .is_some_and(|(more, fewer)| {
                        more != fewer && fewer.difference(more).is_empty()
                    });
        }
    }
    false
}
