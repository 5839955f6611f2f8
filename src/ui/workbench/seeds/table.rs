//! The results of *200 seeds*: what went wrong, and a row for each quantity.

use flotilla_explain::wording::Rounded;
use flotilla_raft::{Span, Time};
use flotilla_search::experiment::{Distribution, Experiment, Quantity, Unit};
use flotilla_simulator::scenario::{LIVE_TITLE, Scenario};
use flotilla_text::i18n::{list, with_decimal_sign};
use yew::prelude::*;

use super::texts::SeedsTexts;
use crate::ui::widgets::button::button;
use crate::ui::widgets::text::{Decimal, at_least};

/// The columns p50, p90 and p99, in thousandths.
const QUANTILES: [u64; 3] = [500, 900, 990];
const MAXIMUM: u64 = 1_000;

struct QuantityRow<'a> {
    name: &'a str,
    unit: Unit,
    values: &'a Distribution,
}

pub(super) fn table(
    scenario: &Scenario,
    experiment: &Experiment,
    on_seed: &Callback<u64>,
    texts: SeedsTexts,
) -> Html {
    let lang = texts.lang();
    let mut rows = rows(scenario, experiment, texts);
    let zeros = rows.extract_if(.., |row| row.values.is_always_zero());
    let zeros = Vec::from_iter(zeros.map(|row| row.name));
    let until = scenario.until.since(Time::ZERO).rounded_in(lang);

    html! {
        <>
            for (text, seed) in warnings(experiment, texts) {
                <p>
                    <span class="warning">{ text }</span>
                    if let Some(seed) = seed { { " " }{ button("quiet", &texts.watch(seed), on_seed.reform(move |_| seed)) } }
                </p>
            }
            <table>
                <caption>{ if scenario.title == LIVE_TITLE { texts.of_your_run(&until) } else { texts.caption(&scenario.title, &until) } }</caption>
                <tr><td />{ for ["p50", "p90", "p99", texts.maximum()].map(|name| html! { <th>{ name }</th> }) }<td /></tr>
                { for rows.iter().map(|quantity| row(quantity, on_seed, texts)) }
            </table>
            if !zeros.is_empty() { <p class="sub">{ texts.zeros(&list(zeros, lang)) }</p> }
            for row in rows {
                if let Some(count @ 1..) = row.values.unfinished_runs() { <p class="sub">{ texts.unfinished(row.name, count) }</p> }
            }
        </>
    }
}

fn rows<'a>(
    scenario: &'a Scenario,
    experiment: &'a Experiment,
    texts: SeedsTexts,
) -> Vec<QuantityRow<'a>> {
    // In the order of `Experiment::measured`.
    let quantities = Quantity::ALL.map(|quantity| (quantity.get(texts.lang()), quantity.unit()));
    let stretches = scenario.measures.iter();
    let stretches = stretches.map(|measure| (&*measure.name, Unit::Time));
    let names = quantities.into_iter().chain(stretches);
    let rows = names.zip(&experiment.measured);
    let mut rows =
        Vec::from_iter(rows.map(|((name, unit), values)| QuantityRow { name, unit, values }));

    // A load that skips operations keeps the waits short, so that row stands under theirs.
    rows[Quantity::ClientWaits as usize + 1..=Quantity::Skipped as usize].rotate_right(1);
    rows
}

/// The sentences above the table, each with the first seed that shows it, if that is known.
fn warnings(experiment: &Experiment, texts: SeedsTexts) -> Vec<(String, Option<u64>)> {
    let clients = experiment.clients.unwrap_or_default();
    let all = [
        (
            experiment.failed,
            texts.failed_runs(experiment.failed),
            experiment.first_failed,
        ),
        (
            clients.not_linearizable,
            texts.not_linearizable(clients.not_linearizable),
            clients.first_not_linearizable,
        ),
        (clients.undecided, texts.undecided(clients.undecided), None),
        (
            clients.failed_operations,
            texts.failed_operations(clients.failed_operations, clients.operations),
            None,
        ),
        (
            experiment.left_out,
            texts.left_out(experiment.left_out),
            experiment.first_left_out,
        ),
    ];
    let occurring = all.into_iter().filter(|&(count, ..)| count > 0);
    occurring.map(|(_, text, seed)| (text, seed)).collect()
}

fn row(
    &QuantityRow { name, unit, values }: &QuantityRow,
    on_seed: &Callback<u64>,
    texts: SeedsTexts,
) -> Html {
    let text = |value, thousandths| {
        let value = with_decimal_sign(value_text(value, unit), texts.lang());
        at_least(value, values.is_lower_bound(thousandths))
    };
    let quantiles = QUANTILES.map(|thousandths| match values.quantile(thousandths) {
        Some(value) => text(value, thousandths),
        None => "–".to_owned(),
    });
    let most = values.largest();

    html! {
        <tr>
            <th scope="row">{ name }</th>
            { for quantiles.map(|quantile| html! { <td>{ quantile }</td> }) }
            <td class="maximum">
                if let Some((value, seed)) = most {
                    <button type="button" class="quiet" title={texts.watch(seed)}
                        onclick={on_seed.reform(move |_: MouseEvent| seed)}>{ text(value, MAXIMUM) }</button>
                } else {
                    { "–" }
                }
            </td>
            <td>{ plot(values, most.map_or(0, |(value, _)| value)) }</td>
        </tr>
    }
}

fn value_text(value: u64, unit: Unit) -> String {
    match unit {
        Unit::Time => Span(value).to_string(),
        Unit::Count => value.to_string(),
        Unit::Share => Decimal(value as f64 / 100.0).to_string(),
    }
}

/// Plots the cumulative distribution.
fn plot(values: &Distribution, most: u64) -> Html {
    if most == 0 {
        return Html::default();
    }

    // Saved pictures read this form of path data.
    let mut points = "M".to_owned();
    for (value, share, _) in values.curve() {
        let x = Decimal(value as f64 / most as f64);
        let y = Decimal(1.0 - share);
        points += &format!("{x},{y} ");
    }
    html! { <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true"><path d={points} /></svg> }
}
