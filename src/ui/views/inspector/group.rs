//! Renders a group of fields under its heading, as a list or as a table with a row for each server.

use yew::prelude::*;

use super::terms::{of_group, term_of};
use super::value::ValueRenderer;
use crate::inspect::{Field, Group, Name, Value};
use crate::ui::session::selection::Selection;

pub(crate) fn group(group: &Group, renderer: &ValueRenderer) -> Html {
    let texts = renderer.texts();
    html! {
        <section key={group.name.key()} class="group">
            <h4>
                <span data-term={of_group(group.name)}>{ texts.heading(group.name) }</span>
                if is_of_figure_2(group.name) {
                    <span class="sub">{ " " }{ texts.figure() }</span>
                }
            </h4>
            { fields(&group.fields, renderer) }
        </section>
    }
}

const fn is_of_figure_2(name: Name) -> bool {
    matches!(name, Name::Persistent | Name::Volatile | Name::Leader)
}

fn fields(all: &[Field], renderer: &ValueRenderer) -> Html {
    let mut rows = Vec::new();
    let mut tables = Vec::new();
    for field in all {
        match &field.value {
            Value::Table(of_nodes) => tables.push(table(field.name, of_nodes, renderer)),
            Value::Fields(inner) => rows.extend(inner.iter().map(|of| {
                let name = format!("{}.{}", field.name, of.name);
                row(name, &of.value, renderer)
            })),
            value => rows.push(row(field.name.to_owned(), value, renderer)),
        }
    }
    html! {
        <>
            { for tables }
            <dl class="fields">{ for rows }</dl>
        </>
    }
}

fn row(name: String, value: &Value, renderer: &ValueRenderer) -> Html {
    // The last part of a nested field's name selects the term.
    let term = name.rsplit('.').next().and_then(term_of);
    html! { <div><dt data-term={term}>{ name }</dt><dd>{ renderer.value(value) }</dd></div> }
}

fn table(
    name: &'static str,
    of_nodes: &[(crate::raft::NodeId, Vec<Field>)],
    renderer: &ValueRenderer,
) -> Html {
    let Some((_, first)) = of_nodes.first() else {
        return Html::default();
    };
    html! {
        <div class="wide" tabindex="0" role="group" aria-label={name}>
            <table class="of-nodes" aria-label={name}>
                <thead>
                    <tr>
                        <td></td>
                        { for first.iter().map(|field| html! { <th scope="col" data-term={term_of(field.name)}>{ field.name }</th> }) }
                    </tr>
                </thead>
                <tbody>
                    { for of_nodes.iter().map(|(node, fields)| html! {
                        <tr>
                            <th scope="row">
                                { renderer.select(Selection::Node(*node), node.to_string(), None) }
                            </th>
                            { for fields.iter().map(|field| html! { <td>{ renderer.value(&field.value) }</td> }) }
                        </tr>
                    }) }
                </tbody>
            </table>
        </div>
    }
}
