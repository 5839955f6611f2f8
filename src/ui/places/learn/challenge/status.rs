//! The result of a challenge: what has happened, and then a hint, a dead end, or what the solution shows.

use flotilla_app::learn::LessonState;
use flotilla_app::session::act::Act;
use flotilla_course::challenge::{DeadEnd, action_count};
use flotilla_course::feedback;
use flotilla_explain::Run;
use flotilla_rules::definition;
use flotilla_text::i18n::{Lang, paragraph};
use yew::prelude::*;

use super::texts::ChallengeTexts;
use crate::ui::places::learn::bar;
use crate::ui::places::learn::texts::LessonTexts;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::{CLUSTER, focus};
use crate::ui::workbench::{Workbench, headline};

/// `false` while the run stands at its start, because the headline has no news then.
pub(super) fn has_begun(bench: &Workbench, reading: &LessonState) -> bool {
    bench.session.moment() != reading.run.at || bench.arrangement.cut.is_some()
}

pub(super) fn told(bench: &Workbench, reading: &LessonState, run: &Run) -> Html {
    let lang = bench.lang;
    let texts = ChallengeTexts::new(lang);
    let is_reached = run.reached_goal().is_some();
    let is_solved = is_reached && reading.until.is_none();

    html! {
        <>
            if is_solved { <h3 class="good">{ success(reading, run, texts) }</h3> }
            if has_begun(bench, reading) { { headline::line(bench) } }
            if let Some(prevention) = &reading.prevention {
                if run.world().now() < prevention.at {
                    <p>{ texts.same_actions() }</p>
                } else {
                    <p><strong class="good">{ prevention.demonstration.contrast(lang) }</strong></p>
                }
            } else if is_solved {
                <p>{ moral(reading, lang) }</p>
            } else if is_reached {
                <p>
                    <strong>{ LessonTexts::new(lang).solution() }</strong>{ " " }{ moral(reading, lang) }{ " " }
                    { button("link", texts.your_turn(), bar::start_again(&bench.app)) }
                </p>
            } else if bench.arrangement.cut.is_none() {
                { way_on(bench, run) }
                <p class="advice">{ advice(reading, run, lang) }</p>
            }
        </>
    }
}

/// The way out of a dead end, or else what *Step* will do.
fn way_on(bench: &Workbench, run: &Run) -> Html {
    let texts = ChallengeTexts::new(bench.lang);
    let go_back = bench.on_act.reform(|_| {
        focus(&[CLUSTER]);
        Act::LeaveDeadEnd
    });
    html! {
        if let Some(dead_end) = DeadEnd::find(run) {
            <p class="dead-end">{ dead_end.say(bench.lang) }{ " " }{ button("link", texts.go_back(), go_back) }{ bar::restart_link(bench) }</p>
        } else {
            <p class="sub">{ for next_step(run, texts) }{ bar::restart_link(bench) }</p>
        }
    }
}

fn success(reading: &LessonState, run: &Run, texts: ChallengeTexts) -> String {
    if reading
        .fewest
        .is_some_and(|fewest| action_count(run) <= fewest)
    {
        format!("★ {}", texts.solved_in_fewest())
    } else {
        format!("✓ {}", LessonTexts::new(texts.lang()).solved_task())
    }
}

/// The card's explanation, or else the reason why its changed rule is unsafe.
fn moral(reading: &LessonState, lang: Lang) -> String {
    let why = &reading.card().why;
    match Vec::from_iter(reading.dealt.config.raft.policy.changes())[..] {
        [change] if why.is_empty() && reading.breaks_rule() => {
            definition(change).reason.get(lang).to_owned()
        }
        _ => reading.say(why, lang),
    }
}

/// The hints that the reader has asked for, and the card's reply to the attempt. Empty unless the reader works on the challenge.
pub(super) fn advice(reading: &LessonState, run: &Run, lang: Lang) -> String {
    if reading.until.is_some() || run.reached_goal().is_some() {
        return String::new();
    }
    let hints = reading.given_hints().iter();
    let phrases = hints.chain(feedback(run, reading.card()));
    paragraph(phrases.map(|phrase| reading.say(phrase, lang)), lang)
}

/// Says what *Step* will do.
fn next_step(run: &Run, texts: ChallengeTexts) -> Option<String> {
    let world = run.world();
    match run.script().steps.get(run.steps_taken()) {
        Some(step) if step.at == world.now() => {
            Some(texts.step_acts(&step.verb.text(texts.lang())))
        }
        _ if world.flights().any(|flight| !flight.is_held()) => {
            Some(texts.step_delivers().to_owned())
        }
        Some(step) if step.is_by_user() => Some(texts.step_shows().to_owned()),
        _ if world.leader().is_some() && world.legs().next().is_none() => {
            Some(texts.step_waits().to_owned())
        }
        _ => None,
    }
}
