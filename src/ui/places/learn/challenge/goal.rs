//! The goal of a challenge, with a mark on each part that is already true. Its logs never fold.

use flotilla_app::learn::LessonState;
use flotilla_course::challenge::{GoalLogs, checklist, goal_logs, log_terms, nearest_goal};
use flotilla_course::fact_text;
use flotilla_explain::Run;
use flotilla_raft::Term;
use flotilla_simulator::scenario::Fact;
use flotilla_simulator::sim::World;
use flotilla_text::i18n::Lang;
use yew::prelude::*;

use super::texts::ChallengeTexts;
use crate::ui::places::learn::texts::LessonTexts;
use crate::ui::views::logs::AddedColumn;
use crate::ui::views::logs::entry::term_mark;
use crate::ui::workbench::Workbench;

/// The least width of an entry of the goal, as in the style sheet.
const ENTRY_WIDTH: f64 = 23.0;
/// Short logs get the room of so many entries, so that they stand near the real ones.
const ENTRIES_MIN: usize = 8;
/// A goal with longer logs has no room in the rows of the real ones.
const BESIDE_MAX: usize = 12;
const BESIDE_MAX_ON_PHONE: usize = 4;

/// The parts of the nearest goal. One of them stands for all its logs.
pub(super) fn checklist_line(reading: &LessonState, run: &Run, lang: Lang) -> Html {
    let texts = ChallengeTexts::new(lang);
    let Some(goal) = nearest_goal(run) else {
        return Html::default();
    };

    let world = run.world();
    let logs = goal_logs(goal, world);
    let matching = logs
        .iter()
        .filter(|(id, log)| {
            world
                .server(*id)
                .is_some_and(|server| log_terms(server) == *log)
        })
        .count();
    let mut facts = checklist(run, goal);
    facts
        .retain(|(fact, _)| !matches!(fact, Fact::Log(logs) if logs[0].0.named().next().is_some()));

    html! {
        <section class="goal" aria-label={texts.goal()}>
            <h3>{ texts.goal() }</h3>
            <ul>
                if !logs.is_empty() { <li>{ mark(matching == logs.len(), lang) }{ " " }{ texts.matching(matching, logs.len()) }</li> }
                for (fact, holds) in facts { <li>{ mark(holds, lang) }{ " " }{ fact_text(&fact, &reading.dealt.clients, lang) }</li> }
                if run.goals().len() > 1 && run.reached_goal().is_none() { <li class="hint">{ texts.one_of(run.goals().len()) }</li> }
            </ul>
        </section>
    }
}

/// The real logs, with those of the goal at the ends of their rows if they fit there.
pub(in crate::ui::places::learn) fn logs_with_goal(bench: &Workbench) -> Html {
    let room = room_beside(bench);
    let column = bench.session.timeline(|timeline| {
        let world = timeline.run().world();
        let logs = goal_logs(nearest_goal(timeline.run())?, world);
        let fits = !logs.is_empty() && longest(&logs) <= room;
        fits.then(|| column(&logs, room, world, bench.lang))
    });

    match column {
        Some(context) => {
            html! { <ContextProvider<AddedColumn> {context}>{ bench.logs.table() }</ContextProvider<AddedColumn>> }
        }
        None => bench.logs.table(),
    }
}

/// The table of a goal whose logs do not fit beside the real ones.
pub(in crate::ui::places::learn) fn long_goal(bench: &Workbench) -> Option<Html> {
    bench.session.timeline(|timeline| {
        let world = timeline.run().world();
        let logs = goal_logs(nearest_goal(timeline.run())?, world);
        (longest(&logs) > room_beside(bench)).then(|| table(&logs, Some(world), bench.lang))
    })
}

fn room_beside(bench: &Workbench) -> usize {
    if bench.arrangement.window.is_phone {
        BESIDE_MAX_ON_PHONE
    } else {
        BESIDE_MAX
    }
}

fn longest(logs: &GoalLogs) -> usize {
    logs.iter()
        .map(|(_, log)| log.len())
        .max()
        .unwrap_or_default()
}

fn column(logs: &GoalLogs, room: usize, world: &World, lang: Lang) -> AddedColumn {
    let places = longest(logs).max(ENTRIES_MIN.min(room));
    let size = (places >= ENTRIES_MIN && 2 * longest(logs) <= places).then_some("is-roomy");
    let cells = world.servers().iter().map(|server| {
        let wanted = logs.iter().find(|(id, _)| *id == server.id());
        html! { <td class={classes!("goal-cell", size)}>if let Some((_, log)) = wanted { { entries(log, Some(&log_terms(server)), lang) } }</td> }
    });
    AddedColumn {
        heading: html! { <span class={classes!("goal-heading", size)}><b>{ ChallengeTexts::new(lang).goal() }</b>{ indices(longest(logs)) }</span> },
        // The mark and the margins take the room of two entries.
        width: ENTRY_WIDTH * (places + 2) as f64,
        cells: cells.collect(),
    }
}

/// With a `world`, each server's real log stands below that of the goal.
pub(super) fn table(logs: &GoalLogs, world: Option<&World>, lang: Lang) -> Html {
    let texts = ChallengeTexts::new(lang);
    let rows = logs.iter().map(|(id, log)| {
        let present = world.and_then(|world| world.server(*id)).map(log_terms);
        html! {
            <tbody>
                <tr><th scope="row">{ id.to_string() }</th><td>{ entries(log, present.as_deref(), lang) }</td></tr>
                if let Some(present) = present { <tr><th scope="row" class="sub">{ texts.now() }</th><td>{ entries(&present, None, lang) }</td></tr> }
            </tbody>
        }
    });
    html! {
        <div class="goal-table" tabindex="0" role="group" aria-label={texts.goal()}>
            <table><thead><tr><td /><td>{ indices(longest(logs)) }</td></tr></thead>{ for rows }</table>
        </div>
    }
}

fn indices(count: usize) -> Html {
    html! { <span class="goal-log sub" aria-hidden="true"><span />for index in 1..=count { <span>{ index }</span> }</span> }
}

/// With the `present` log, it marks a match and the missing entries.
fn entries(log: &[Term], present: Option<&[Term]>, lang: Lang) -> Html {
    let entries = log.iter().enumerate().map(|(position, term)| {
        let is_missing = present.is_some_and(|present| present.get(position) != Some(term));
        html! { <span class={classes!(is_missing.then_some("is-missing"))}>{ term_mark(*term) }<span class="visually-hidden">{ term.0 }{ " " }</span></span> }
    });
    html! {
        <span class="goal-log">
            <span>{ for present.map(|present| mark(present == log, lang)) }</span>
            { for entries }
            if log.is_empty() { <small>{ ChallengeTexts::new(lang).empty_log() }</small> }
        </span>
    }
}

fn mark(holds: bool, lang: Lang) -> Html {
    let texts = LessonTexts::new(lang);
    let (class, sign, name) = if holds {
        ("good", "✓", texts.met())
    } else {
        ("sub", "○", texts.unmet())
    };
    html! { <b {class} role="img" aria-label={name}>{ sign }</b> }
}
