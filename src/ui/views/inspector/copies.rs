//! The table of an entry's copies: when each server stored it, wrote it to disk, learned of its
//! commit and applied it.

use yew::prelude::*;

use super::terms::term_of;
use super::value::ValueRenderer;
use crate::catalogue::fill;
use crate::inspect::{Field, Group, GroupName, Milestones, Stop, Value};
use crate::raft::NodeId;
use crate::ui::session::selection::Selection;

/// The names of a copy's fields, in the order of the columns.
const STAGES: [&str; 4] = ["stored", "durable", "committed", "applied"];

/// Shows times as far as `way` is known, and otherwise yes or no.
pub(crate) fn copies(group: &Group, way: Option<&Milestones>, renderer: &ValueRenderer) -> Html {
    let texts = renderer.texts();
    let rows = group.fields.iter().find_map(|field| match &field.value {
        Value::Table(rows) => Some(rows),
        _ => None,
    });
    let titles = [
        texts.stored(),
        texts.durable(),
        texts.learned(),
        texts.applied(),
    ];
    let told = |what: Option<(NodeId, Stop)>, text: &str| {
        what.map(|(node, stop)| html! { <p>{ fill(text, &[&node, &stop.at]) }</p> })
    };
    html! {
        <section class="group">
            <h4>{ texts.heading(GroupName::Copies) }</h4>
            if let Some(way) = way {
                { for told(way.proposed, texts.proposed_by()) }
                { for told(way.committed, texts.committed_by()) }
                if !way.there {
                    <p class="sub">{ texts.looking() }</p>
                }
            }
            <div class="wide" tabindex="0" role="group" aria-label={texts.heading(GroupName::Copies)}>
                <table class="of-nodes" aria-label={texts.heading(GroupName::Copies)}>
                    <thead>
                        <tr>
                            <td></td>
                            { for titles.into_iter().zip(STAGES).map(|(title, stage)| html! {
                                <th scope="col" data-term={term_of(stage)}>{ title }</th>
                            }) }
                        </tr>
                    </thead>
                    <tbody>
                        { for rows.into_iter().flatten().map(|(node, fields)| row(*node, fields, way, renderer)) }
                    </tbody>
                </table>
            </div>
        </section>
    }
}

fn row(node: NodeId, fields: &[Field], way: Option<&Milestones>, renderer: &ValueRenderer) -> Html {
    let texts = renderer.texts();
    let value = |name: &str| {
        let field = fields.iter().find(|field| field.name == name);
        field.map_or(&Value::None, |field| &field.value)
    };
    let stops = way.and_then(|way| way.nodes.iter().find(|(id, _)| *id == node));
    let other = match value("otherTerm") {
        Value::Term(term) => Some(fill(texts.other_term(), &[term])),
        _ => None,
    };
    let cell = |(place, stage): (usize, &str)| {
        let is_so = *value(stage) == Value::Flag(true);
        let since = stops.and_then(|(_, stops)| stops[place]);
        let said = match (is_so, since, &other) {
            (true, Some(stop), _) => stop.at.to_string(),
            (true, None, _) => texts.yes().to_owned(),
            (false, _, Some(other)) if place == 0 => other.clone(),
            (false, ..) => texts.no().to_owned(),
        };
        html! { <td class={classes!((!is_so).then_some("nothing"))}>{ said }</td> }
    };
    html! {
        <tr>
            <th scope="row">{ renderer.select(Selection::Node(node), node.to_string(), None) }</th>
            { for STAGES.into_iter().enumerate().map(cell) }
        </tr>
    }
}
