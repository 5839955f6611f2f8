//! The table of totals up to the playhead, which the user can copy.

use flotilla_app::session::view::MetricsView;
use flotilla_simulator::metrics::{Total, Traffic};
use flotilla_text::i18n::with_decimal_sign;
use yew::prelude::*;

use super::seconds;
use super::texts::MetricsTexts;
use crate::ui::texts::field_terms::term_of;
use crate::ui::widgets::clipboard::copy;
use crate::ui::widgets::text::{at_least, count_text};

/// `copied` has the outcome of the last press on the button.
pub(crate) fn totals(
    view: &MetricsView,
    copied: &UseStateHandle<Option<bool>>,
    texts: MetricsTexts,
) -> Html {
    let onclick = {
        let copied = copied.setter();
        let csv = view.csv.clone();
        move |_: MouseEvent| {
            let copied = copied.clone();
            copy(&csv, move |done| copied.set(Some(done)));
        }
    };
    let status = match **copied {
        None => "",
        Some(true) => texts.copied(),
        Some(false) => texts.not_copied(),
    };

    let title = texts.totals(&seconds(view.now, texts.lang()));
    let total_rows = Total::ALL
        .into_iter()
        .zip(&view.totals)
        .map(|(total, count)| row(texts.total(total), &[count_text(*count)]));

    let without_commits = with_decimal_sign(view.stood_still, texts.lang());
    let is_ongoing = view.standstills.ongoing.is_some() && view.now == view.end;
    let without_commits = at_least(without_commits, is_ongoing);

    html! {
        <section class="metrics-totals" aria-label={title.clone()}>
            <header class="row">
                <h3>{ title }</h3>
                <span role="status" class="sub">{ status }</span>
                <button type="button" class="quiet" {onclick}>{ texts.copy() }</button>
            </header>
            <table>
                <tbody>
                    { for total_rows }
                    { row(texts.without(), &[without_commits]) }
                </tbody>
            </table>
            <table>
                <thead>
                    <tr>
                        <th scope="col">{ texts.of_kind() }</th>
                        { for [texts.sent(), texts.delivered(), texts.gone()].map(column) }
                    </tr>
                </thead>
                <tbody>
                    { traffic_row(texts.all(), &view.all) }
                    { for view.traffic.iter().map(|(kind, traffic)| traffic_row(kind.name(), traffic)) }
                </tbody>
            </table>
        </section>
    }
}

fn column(name: &'static str) -> Html {
    html! { <th scope="col" class="number">{ name }</th> }
}

fn row(name: &'static str, values: &[String]) -> Html {
    html! {
        <tr>
            <th scope="row"><span data-term={term_of(name)}>{ name }</span></th>
            for value in values { <td class="number">{ value }</td> }
        </tr>
    }
}

fn traffic_row(name: &'static str, traffic: &Traffic) -> Html {
    row(
        name,
        &[traffic.sent, traffic.delivered, traffic.lost].map(count_text),
    )
}
