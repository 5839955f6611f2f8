//! The table with the numbers of both runs. They count up to the playhead.

use flotilla_app::what_if::{ChangedRun, ComparedSide, RunComparison, saved_writes};
use flotilla_explain::wording::Rounded;
use flotilla_raft::Time;
use yew::prelude::*;

use super::texts::WhatIfTexts;
use crate::ui::widgets::text::count_text;

pub(super) fn figures(what_if: &RunComparison, changed: &ChangedRun, texts: WhatIfTexts) -> Html {
    let lang = texts.lang();
    let runs = [
        (ComparedSide::Original, &what_if.original),
        (ComparedSide::Changed, &changed.session),
    ];
    let columns = runs.map(|(_, session)| {
        let term = session.view().nodes.iter().map(|node| node.term).max();
        session.timeline(|timeline| {
            let run = timeline.run();
            [
                Time(timeline.time_without_commits().0).rounded_in(lang),
                count_text(saved_writes(run)),
                term.unwrap_or_default().to_string(),
            ]
        })
    });
    let rows = [
        (texts.standstill(), Some(texts.standstill_is())),
        (texts.saved(), None),
        (texts.highest_term(), None),
    ];

    html! {
        <table class="compared-figures">
            <tr>
                <th scope="col">{ texts.figures(&what_if.original.view().now.rounded_in(lang)) }</th>
                for (side, _) in runs { <th scope="col">{ texts.title_of(what_if, side) }</th> }
            </tr>
            for (row, (name, title)) in rows.into_iter().enumerate() {
                <tr>
                    <th scope="row" {title}>{ name }</th>
                    for column in &columns { <td>{ &*column[row] }</td> }
                </tr>
            }
        </table>
    }
}
