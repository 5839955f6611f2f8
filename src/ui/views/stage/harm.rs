//! Draws the harm of a missing rule: the terms, the entries, the stores, or what the clients saw.

use flotilla_app::chapter::{ClientWait, FigureHarm, RivalEntries, ServerStore, TermLeaders};
use flotilla_app::diagram::history::{OutcomeTexts, command_with_result};
use flotilla_explain::wording::Rounded;
use flotilla_raft::{LogIndex, NodeId};
use flotilla_simulator::sim::OperationRecord;
use flotilla_text::i18n::{Lang, catalogue};
use yew::prelude::*;

use super::texts::SceneTexts;
use crate::ui::widgets::theme::term_style;

catalogue! {
    FigureHarmTexts {
        terms: "The leader of each term";
        no_leader: "no leader";
        clients: "What the clients saw";
        is_gone: "the saved write is gone";
        misses: "misses the saved write";
        rivals(index: u64): "Two entries count as committed at index {index}";
        waits(time: &str): "still waits after {time}";
        stores: "The values in the stores";
        stores_later(time: &str): "The stores, {time} after the last saved write";
        store_of(server: NodeId): "Store of {server}";
        applied(index: LogIndex): "applied up to {index}";
        applied_nothing: "nothing applied";
    }
}

pub(crate) fn harm_picture(harm: &FigureHarm, lang: Lang) -> Html {
    let texts = FigureHarmTexts::new(lang);
    let parts = match harm {
        FigureHarm::TwoLeaders(terms) => term_boxes(terms, texts),
        FigureHarm::LostWrite(lost) => {
            write_and_read(&lost.write, lost.read.as_ref(), texts.is_gone(), texts)
        }
        FigureHarm::MissedWrite(pair) => {
            write_and_read(&pair[0], Some(&pair[1]), texts.misses(), texts)
        }
        FigureHarm::RivalEntries(rivals) => entry_boxes(rivals, texts),
        FigureHarm::DifferentStores(stores) => store_boxes(texts.stores(), stores, texts),
        FigureHarm::Stall(terms, waits) => html! {
            <>
                if !terms.is_empty() { { term_boxes(terms, texts) } }
                if !waits.is_empty() { { waiting_bars(waits, texts) } }
            </>
        },
        FigureHarm::LaggingStores(stores, time) => {
            store_boxes(&texts.stores_later(&time.rounded_in(lang)), stores, texts)
        }
    };
    html! { <div class="harm-picture">{ parts }</div> }
}

fn part(class: &'static str, title: &str, boxes: Html) -> Html {
    html! { <div><p class="harm-title">{ title }</p><ol {class}>{ boxes }</ol></div> }
}

fn term_boxes(terms: &[TermLeaders], texts: FigureHarmTexts) -> Html {
    let boxes = terms.iter().map(|&(term, leaders)| {
        let class = match leaders.len() {
            0 => "is-missing",
            1 => "",
            _ => "is-harmed",
        };
        html! {
            <li {class} style={term_style(term)}>
                <b>{ SceneTexts::new(texts.lang()).term(term) }</b>
                if leaders.is_empty() {
                    <span class="bad">{ texts.no_leader() }</span>
                } else {
                    <p>for leader in leaders.iter() { <b class="harm-leader">{ leader.to_string() }</b> }</p>
                }
            </li>
        }
    });
    part("harm-terms", texts.terms(), boxes.collect())
}

fn entry_boxes(rivals: &RivalEntries, texts: FigureHarmTexts) -> Html {
    let boxes = [rivals.first, rivals.second].map(|(server, entry)| {
        html! {
            <li class="is-harmed">
                <p><b>{ server.to_string() }</b><code>{ entry.label.text() }</code></p>
                <span>{ SceneTexts::new(texts.lang()).term(entry.term) }</span>
            </li>
        }
    });
    part(
        "harm-entries",
        &texts.rivals(rivals.first.1.index),
        Html::from_iter(boxes),
    )
}

fn write_and_read(
    write: &OperationRecord,
    read: Option<&OperationRecord>,
    verdict: &str,
    texts: FigureHarmTexts,
) -> Html {
    let lang = texts.lang();
    let saved = write
        .answered_by
        .map(|server| OutcomeTexts::new(lang).saved_by(server));
    let boxes = html! {
        <>
            <li><code>{ command_with_result(write, lang) }</code><span class="good">{ saved }</span></li>
            <li class="is-harmed">
                if let Some(read) = read { <code>{ command_with_result(read, lang) }</code> }
                <span class="bad">{ verdict }</span>
            </li>
        </>
    };
    part("harm-replies", texts.clients(), boxes)
}

/// All bars end at the present, so a later request has a shorter one.
fn waiting_bars(waits: &[ClientWait], texts: FigureHarmTexts) -> Html {
    let longest = waits.iter().map(|(_, time)| time.0).fold(1, u64::max);
    let bars = waits.iter().map(|(operation, time)| {
        html! {
            <li class="is-missing" style={format!("min-width: {}%", 100 * time.0 / longest)}>
                <code>{ operation.text(texts.lang()) }</code>
                <span class="bad">{ texts.waits(&time.rounded_in(texts.lang())) }</span>
            </li>
        }
    });
    part("harm-waits", texts.clients(), bars.collect())
}

fn store_boxes(title: &str, stores: &[ServerStore], texts: FigureHarmTexts) -> Html {
    let boxes = stores.iter().map(|store| {
        html! {
            <li class={classes!(store.differs.then_some("is-harmed"))}>
                <b>{ texts.store_of(store.server) }</b>
                <p>for (key, value) in &store.values { <code>{ format!("{key}: {}", value.as_deref().unwrap_or("–")) }</code> }</p>
                <span>if store.applied == LogIndex::ZERO { { texts.applied_nothing() } } else { { texts.applied(store.applied) } }</span>
            </li>
        }
    });
    part("harm-stores", title, boxes.collect())
}
