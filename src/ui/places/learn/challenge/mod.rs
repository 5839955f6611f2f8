//! The rows of a challenge, and the map of all challenges.

mod goal;
mod map;
mod reach;
mod status;
mod texts;

use flotilla_app::Msg;
use flotilla_app::learn::{CardMsg, LearnMsg, LessonState};
use flotilla_app::route::{Route, RulesStage};
use flotilla_app::session::act::Act;
use flotilla_course::challenge::action_count;
use flotilla_course::{CHALLENGES, Departure, RULE_CHALLENGES};
use flotilla_explain::Run;
use flotilla_rules::ChangedRule;
use flotilla_simulator::scenario::lesson::Task;
use flotilla_text::i18n::{Lang, labelled, paragraph};
pub(super) use goal::{logs_with_goal, long_goal};
pub(crate) use map::challenge_map;
pub(crate) use reach::reach_dialog;
pub(crate) use texts::ChallengeTexts;
use yew::prelude::*;

use super::layout::CardRows;
use super::texts::LessonTexts;
use super::{bar, homework, press};
use crate::ui::widgets::button::{button, link};
use crate::ui::workbench::playback::texts::TransportTexts;
use crate::ui::workbench::{Workbench, playback, why};

pub(super) fn rows(bench: &Workbench, reading: &LessonState) -> CardRows {
    let texts = ChallengeTexts::new(bench.lang);
    let run = bench.session.timeline(|timeline| timeline.run().clone());
    let is_solved = run.reached_goal().is_some() && reading.until.is_none();
    let is_narrow = bench.arrangement.window.is_narrow;

    let progress = html! {
        <div class="card-progress">
            { goal::checklist_line(reading, &run, bench.lang) }
            <p class="action-count">
                <b>{ texts.actions(action_count(&run)) }</b>{ " " }
                <small>{ for comparison(reading, &run, is_narrow, texts) }</small>
            </p>
        </div>
    };

    CardRows {
        class: classes!("challenge", is_solved.then_some("is-solved")),
        task: task(bench, reading),
        progress,
        why: html! { if status::has_begun(bench, reading) { { why::button_of_headline(bench) } } },
        told: status::told(bench, reading, &run),
        advice: status::advice(reading, &run, bench.lang),
        answers: Html::default(),
        buttons: buttons(bench, reading, &run),
    }
}

fn task(bench: &Workbench, reading: &LessonState) -> Html {
    let Task::Do { ask, .. } = &reading.card().task else {
        return Html::default();
    };

    let lang = bench.lang;
    let texts = ChallengeTexts::new(lang);
    let rules = Route::Rules(reading.card().id.clone(), RulesStage::Verdict);
    let config = &reading.dealt.config;

    html! {
        <>
            <h2 class="ask">{ reading.say(ask, lang) }</h2>
            for rule in ChangedRule::all(config.raft.policy, config.nodes.len(), lang) {
                if reading.prevention.is_some() {
                    <p><b>{ labelled(texts.rafts_rule(), "", lang) }</b>{ rule.old }</p>
                } else {
                    <p><b>{ labelled(texts.changed_rule(), "", lang) }</b>{ rule.new }</p>
                }
            }
            <p>
                { context(reading, lang) }{ " " }
                if reading.lesson.id == RULE_CHALLENGES.id { { link("", texts.to_rules(), &rules) } }
            </p>
            if reading.earlier_attempt.is_some() {
                <p>
                    { texts.new_start() }{ " " }
                    { button("link", texts.open_earlier(), bench.app.on(|_| Msg::OpenEarlierAttempt)) }
                </p>
            }
            { homework::worth(reading, LessonTexts::new(lang)) }
        </>
    }
}

/// The words after the number of actions.
fn comparison(
    reading: &LessonState,
    run: &Run,
    is_narrow: bool,
    texts: ChallengeTexts,
) -> Option<String> {
    if reading.card().is_graded() {
        return Some(texts.is_free().to_owned());
    }
    let fewest = reading.fewest?;
    let is_record = run.reached_goal().is_some() && action_count(run) < fewest;
    Some(if is_record {
        texts.record(fewest)
    } else if is_narrow {
        texts.fewest_in_brief(fewest)
    } else {
        texts.fewest(fewest)
    })
}

/// The card's text, and the ways in which its servers differ from Figure 2. A changed rule has a line of its own.
fn context(reading: &LessonState, lang: Lang) -> String {
    let texts = ChallengeTexts::new(lang);
    let card_text = reading.say(&reading.card().text, lang);
    let mut sentences = Vec::new();

    // The course's challenges introduce the controls one by one. Any other may be the reader's first.
    if reading.lesson.id != CHALLENGES.id || card_text.is_empty() {
        sentences.push(texts.how());
    }
    if !card_text.is_empty() {
        sentences.push(&card_text);
    } else if reading.run.may.allows("unplug") {
        sentences.push(texts.crash_loses());
    } else if reading.run.may.allows("crash") {
        sentences.push(texts.crash_spares());
    }

    if reading.dealt.config.raft.no_op {
        sentences.push(texts.no_op());
    } else if reading.is_custom {
        sentences.push(texts.no_no_op());
    }

    let mut departures = Departure::all_in(&reading.dealt);
    departures.retain(|departure| !matches!(departure, Departure::WrongRule));
    sentences.extend(departures.iter().map(|departure| departure.get(lang)));
    paragraph(sentences, lang)
}

/// A phone has *Undo* in the header, and only the ways on when the challenge is over.
fn buttons(bench: &Workbench, reading: &LessonState, run: &Run) -> Html {
    let texts = LessonTexts::new(bench.lang);
    let transport = TransportTexts::new(bench.lang);
    let is_phone = bench.arrangement.window.is_phone;
    let is_solving = bench.session.is_solving();
    let is_solved = run.reached_goal().is_some() && reading.until.is_none();
    let hints = match &reading.card().task {
        Task::Do { hints, .. } => hints.len(),
        _ => 0,
    };
    let hint = (reading.hints < hints).then(|| press(&bench.app, || LearnMsg::Card(CardMsg::Hint)));

    html! {
        <>
            if !(is_phone && is_solved) { { playback::step_buttons(bench, is_solving) } }
            if !is_phone { { playback::undo_buttons(bench) } }
            { bar::restart_button(bench, is_solved) }
            if is_solving {
                { bench.actions.row() }
                if hints > 0 {
                    <button type="button" class="quiet" aria-disabled={hint.is_none().then_some("true")} onclick={hint}>{ texts.hint() }</button>
                }
            } else if let Some(until) = reading.until && bench.view.now < until {
                { button("quiet", transport.play(), bench.on_act.reform(move |_| Act::PlayUntil(until))) }
            }
        </>
    }
}
