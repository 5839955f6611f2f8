//! The headline of a moment.
//!
//! Between two events, the headline is the narrator's last sentence. Right after an event, the headline also tells the deeds
//! that the narrator passes over. A stop of *Step* sums up its hop, and a move to a single event tells that event. A lab at
//! rest gets its resting headline once the last sentence is old.

use std::rc::Rc;

use flotilla_decision::{Decision, Deed, DeedVerb, HopVerdicts, told_by};
use flotilla_explain::Explained;
use flotilla_explain::narration::{Narration, Situation};
use flotilla_explain::wording::{Line, event_lines};
use flotilla_raft::MessageKind;
use flotilla_text::i18n::{Translated, paragraph};

use super::at_rest::{SOON, may_be_told};
use super::catching_up::StepBack;
use super::far_server::DistanceNews;
use super::rewording::{of_rest, reworded, with_sentence};
use super::turning_point::told_in;
use crate::session::controls::StopSource;
use crate::session::decision::Deciding;
use crate::session::playback::Playback;
use crate::session::playback::player::PlayState;

pub(super) fn of_moment(playback: &Playback, deciding: &mut Deciding) -> Narration {
    let headline = of_last_events(playback, deciding);
    if is_old(&headline, playback, deciding)
        && let Some(situation) = Situation::of(playback.run().world(), playback.run().narration())
        && let rest = playback.run().resting_headline(situation)
        && may_be_told(&rest, playback.run())
    {
        return of_rest(rest, playback.run());
    }

    let headline = if is_of_earlier_stop(&headline, playback, deciding) {
        of_last_event(headline, playback, deciding)
    } else {
        headline
    };

    match DistanceNews::of(&headline, playback.run()) {
        Some(news) => reworded(headline, Translated::new(move |lang| news.say(lang))),
        None if playback.has_lab_clients() => headline.with_clients(playback.run().world()),
        None => headline,
    }
}

/// `true` if only heartbeats have come since the headline's hop. Between two events, the free lab also lets a moment pass.
fn is_old(headline: &Narration, playback: &Playback, deciding: &Deciding) -> bool {
    let run = playback.run();
    let world = run.world();
    let is_long_ago = headline.at + SOON <= world.now();
    let may_rest = if playback.timeline().is_resting() {
        playback.tells_results() && is_long_ago
    } else {
        let is_calm_lab = playback.is_unguided() && !world.is_hectic();
        (is_calm_lab || playback.tells_results()) && headline.at < world.now()
    };

    // A sentence about a standstill comes with a heartbeat, and so ends no hop.
    let is_past_its_hop =
        headline.event <= run.hops().began() || is_long_ago && run.hops().is_between_hops(world);

    may_rest
        && is_past_its_hop
        && (run.monitor().is_safe() || playback.tells_results())
        && !deciding.shows_single_event(playback)
        && deciding.clicked(playback).is_none()
        && deciding.pinned_decision(playback).is_none()
}

/// `true` if the run stands at the end of a hop about which neither the narrator nor a server has anything to say.
fn is_of_earlier_stop(headline: &Narration, playback: &Playback, deciding: &Deciding) -> bool {
    let hops = playback.run().hops();
    tells_hops(playback)
        && !playback.player.is_moving()
        && hops.has_ended(playback.run().world())
        && headline.event <= hops.began()
        && playback.run().monitor().is_safe()
        && deciding.pinned_decision(playback).is_none()
}

fn of_last_events(playback: &Playback, deciding: &mut Deciding) -> Narration {
    if let Some(pinned) = deciding.pinned_decision(playback) {
        return of_pinned(&pinned, playback, deciding);
    }
    if !tells_deeds(playback) {
        return playback.run().narration().clone();
    }

    let headline = playback.run().narration().step_by_step();
    if !tells_hops(playback) {
        return headline;
    }

    let recent = deciding.decisions_around(playback.run().world().events(), playback);
    let is_single = deciding.shows_single_event(playback);
    let is_at_stop = !is_single && playback.run().hops().has_ended(playback.run().world());
    let headline = match untold_decision(&headline, &recent, is_at_stop, playback) {
        Some(decision) => retold(headline, decision, decision.summary()),
        None => headline,
    };

    if is_single {
        of_last_event(headline, playback, deciding)
    } else if is_at_stop && playback.player.state() != PlayState::Playing {
        summed_up(&headline, &recent, playback).unwrap_or(headline)
    } else {
        headline
    }
}

/// Replaces a headline about an earlier event by the last event's row in the story, its decision, or its line in the
/// event log.
fn of_last_event(headline: Narration, playback: &Playback, deciding: &mut Deciding) -> Narration {
    let world = playback.run().world();
    if headline.event == world.events() {
        return headline;
    }

    let mut rows = playback.run().narration().story.rows().rev();
    let row = rows.next().filter(|row| row.event == world.events());
    let decision = deciding.decision_at(world.events(), playback);
    let (sentence, question) = if let Some(row) = row
        && let Some(sentence) = row.sentence()
        // The story does not keep the term that would colour an entry.
        && sentence.entry().is_none()
    {
        (sentence.clone(), row.question.clone())
    } else if let Some(decision) = decision.filter(|decision| !decision.deeds.is_empty()) {
        (
            Line::Event(decision.summary()).into(),
            decision.why_question(),
        )
    } else if let Some(line) = event_lines(world).min_by_key(|line| line.routine) {
        let words = Translated::new(move |lang| line.text(lang));
        (Line::Event(words).into(), None)
    } else {
        return headline;
    };

    let mut headline = with_sentence(headline, sentence);
    headline.question = question;
    headline.event = world.events();
    headline.at = world.now();
    headline
}

/// The sentence for all logs that a hop repairs. `None` if the headline leaves no follower out, or has weightier news.
fn summed_up(
    headline: &Narration,
    recent: &[Rc<Decision>],
    playback: &Playback,
) -> Option<Narration> {
    let run = playback.run();
    let at = |event| recent.iter().find(|decision| decision.event == event);
    let is_of_hop = |decision: &Decision| decision.hop == run.hops().began();
    let verdicts = HopVerdicts::of(recent, is_of_hop, run.world());
    let (words, event) = verdicts.summary()?;

    let told = at(headline.event)?;
    let named = headline.sentence.servers().unwrap_or_default();
    let leaves_out = !verdicts.summed_up().difference(named).is_empty();
    (leaves_out && only_replicates(told) && run.monitor().is_safe()).then_some(retold(
        headline.clone(),
        at(event)?,
        words,
    ))
}

/// `true` for a decision on an AppendEntries or its reply, unless a leader commits or steps down in it.
fn only_replicates(decision: &Decision) -> bool {
    let kind = decision.message().map(|message| message.kind());
    let is_weightier =
        |deed: &Deed| matches!(deed.verb, Some(DeedVerb::Commits | DeedVerb::StepsDown));
    matches!(
        kind,
        Some(MessageKind::AppendEntries | MessageKind::AppendEntriesReply)
    ) && !decision.deeds.iter().any(is_weightier)
}

/// `true` if the headline tells each hop and each single event.
fn tells_hops(playback: &Playback) -> bool {
    tells_deeds(playback)
        && playback.controls.stops == StopSource::Hops
        && playback.card().is_none()
        && !playback.run().world().under_load()
}

fn tells_deeds(playback: &Playback) -> bool {
    let timeline = playback.timeline();
    match playback.controls.stops {
        StopSource::Messages => true,
        StopSource::Captions(_) => false,
        StopSource::Hops => {
            !timeline.is_resting()
                && !playback.is_too_fast()
                && timeline.moment() > playback.controls.opens
                && playback.origin.recorded.is_none()
        }
    }
}

/// A turning point that the headline would hide, or else the last decision of a hop about which it says nothing.
fn untold_decision<'a>(
    headline: &Narration,
    recent: &'a [Rc<Decision>],
    is_at_stop: bool,
    playback: &Playback,
) -> Option<&'a Rc<Decision>> {
    let world = playback.run().world();
    let hop = playback.run().hops().began();
    let is_last = |decision: &Decision| decision.event == world.events();
    let mut of_hop = recent.iter().filter(|decision| decision.hop == hop);

    if headline.event <= hop {
        return of_hop
            .rfind(|decision| !decision.deeds.is_empty() && (is_at_stop || is_last(decision)));
    }

    let told = told_in(headline);
    of_hop.rfind(|decision| match decision.turning_points().max() {
        None => false,
        Some(_) if decision.event == headline.event => told.is_none(),
        // A stop sums up its hop.
        kind => is_last(decision) && (!is_at_stop || kind > told),
    })
}

fn of_pinned(decision: &Decision, playback: &Playback, deciding: &mut Deciding) -> Narration {
    let usual = playback.run().narration().step_by_step();
    if let Some((_, quiz)) = deciding.open_question(playback) {
        let words = Translated::new(move |lang| quiz.question.say(lang));
        let mut asked = retold(usual, decision, words);
        // A press on the headline must not lead to the answer.
        asked.event -= 1;
        asked.question = None;
        return asked;
    }

    let recent = deciding.decisions_around(decision.event, playback);
    let is_told = told_by(usual.event, usual.question.as_ref(), &recent)
        .is_some_and(|told| told.event == decision.event);
    let hides_turning_point =
        decision.turning_points().next().is_some() && told_in(&usual).is_none();
    let hides_click = deciding.clicked(playback).is_some()
        && (usual.event != decision.event || usual.question != decision.why_question());
    if is_told && !hides_turning_point && !hides_click {
        return usual;
    }
    retold(usual, decision, decision.summary())
}

/// Adds the leader's step back, which is the last event, to the sentence about the `rejection`.
pub(super) fn of_step_back(
    rejection: Option<Narration>,
    step: StepBack,
    playback: &Playback,
    deciding: &mut Deciding,
) -> Narration {
    let rejection = rejection.map(|rejection| rejection.sentence);
    let words = Translated::new(move |lang| {
        let rejection = rejection.iter().map(|sentence| sentence.say(lang));
        paragraph(rejection.chain([step.say(lang)]), lang)
    });

    let usual = playback.run().narration().clone();
    match deciding.decision_at(playback.run().world().events(), playback) {
        Some(decision) => retold(usual, &decision, words),
        None => usual,
    }
}

fn retold(narration: Narration, decision: &Decision, words: Translated) -> Narration {
    let mut narration = reworded(narration, words);
    narration.question = decision.why_question();
    narration.event = decision.event;
    narration.at = decision.at;
    narration
}
