//! The groups of the inspector: fields as a list or a table, the copies of an entry, and the last event's changes.

use flotilla_raft::NodeId;
use flotilla_simulator::explain::why::Rounded;
use flotilla_timeline::inspect::{
    Field, FieldChange, FieldGroup, FieldValue, GroupName, Milestones,
};
use yew::prelude::*;

use super::value::ValueRenderer;
use crate::ui::texts::field_terms::{of_group, term_of};

/// The fields of a copy, in the order of the columns.
const MILESTONES: [&str; 4] = ["stored", "durable", "committed", "applied"];

impl ValueRenderer {
    /// `way` has the times of an entry's copies, as far as they are known.
    pub(super) fn group(&self, group: &FieldGroup, way: Option<&Milestones>) -> Html {
        let (texts, name) = (self.texts(), group.name);
        let (mut rows, mut tables) = (Vec::new(), Vec::new());
        for field in &group.fields {
            match &field.value {
                FieldValue::Table(servers) if name == GroupName::Copies => {
                    tables.push(self.copies(servers, way));
                }
                _ if name == GroupName::Copies => {}
                FieldValue::Table(servers) => {
                    tables.extend(self.fields_by_server(field.name, servers));
                }
                FieldValue::Fields(inner) => {
                    rows.extend(inner.iter().map(|of| self.field(Some(field), of)));
                }
                _ => rows.push(self.field(None, field)),
            }
        }
        html! {
            <section key={name.key()} class="group">
                <h4><span data-term={of_group(name)}>{ texts.heading(name) }</span></h4>
                { for tables }
                if !rows.is_empty() { <dl class="fields">{ for rows }</dl> }
            </section>
        }
    }

    fn field(&self, parent: Option<&Field>, field: &Field) -> Html {
        let name = parent.map_or(field.name.to_owned(), |parent| {
            format!("{}.{}", parent.name, field.name)
        });
        html! { <div class="row"><dt data-term={term_of(field.name)}>{ name }</dt><dd>{ self.value(&field.value) }</dd></div> }
    }

    fn fields_by_server(
        &self,
        name: &'static str,
        servers: &[(NodeId, Vec<Field>)],
    ) -> Option<Html> {
        let columns = servers
            .first()?
            .1
            .iter()
            .map(|field| (field.name, field.name));
        let rows = servers.iter().map(|(node, fields)| {
            (
                self.node(*node),
                fields
                    .iter()
                    .map(|field| self.value(&field.value))
                    .collect(),
            )
        });
        Some(table(name, "", columns.collect(), rows.collect()))
    }

    /// Says when each server stored the entry, wrote it to disk, learned of its commit and applied it.
    fn copies(&self, servers: &[(NodeId, Vec<Field>)], way: Option<&Milestones>) -> Html {
        let texts = self.texts();
        let row = |(node, fields): &(NodeId, Vec<Field>)| {
            let value = |name| {
                fields
                    .iter()
                    .find(|field| field.name == name)
                    .map(|field| &field.value)
            };
            let stops = way.and_then(|way| way.nodes.iter().find(|(id, _)| id == node));
            let cell = |place: usize| {
                let since = stops.and_then(|(_, stops)| stops[place]);
                let lack = match (value(MILESTONES[place]), value("otherTerm")) {
                    (Some(FieldValue::Flag(true)), _) => {
                        return since.map_or(texts.yes().into(), |stop| stop.at.rounded().into());
                    }
                    (_, Some(FieldValue::Term(term))) if place == 0 => texts.other_term(*term),
                    _ => texts.no().to_owned(),
                };
                html! { <span class="nothing">{ lack }</span> }
            };
            (self.node(*node), (0..MILESTONES.len()).map(cell).collect())
        };
        let titles = [
            texts.stored(),
            texts.durable(),
            texts.learned(),
            texts.applied(),
        ];
        let columns = titles.into_iter().zip(MILESTONES).collect();
        html! {
            <>
                if let Some(way) = way {
                    if let Some((node, stop)) = way.proposed { <p>{ texts.proposed_by(&self.names.of(node), &stop.at.rounded()) }</p> }
                    if let Some((node, stop)) = way.committed { <p>{ texts.committed_by(&self.names.of(node), &stop.at.rounded()) }</p> }
                    if !way.there { <p class="sub">{ texts.looking() }</p> }
                }
                { table(texts.heading(GroupName::Copies), "", columns, servers.iter().map(row).collect()) }
            </>
        }
    }

    pub(super) fn changes(&self, all: &[FieldChange]) -> Html {
        let (texts, title) = (self.texts(), self.texts().changed());
        let side =
            |value: &Option<FieldValue>| self.value(value.as_ref().unwrap_or(&FieldValue::None));
        let row = |it: &FieldChange| {
            (
                self.names.in_sentence(&it.path, self.lang).into(),
                vec![side(&it.before), side(&it.after)],
            )
        };
        let columns = vec![(texts.before(), ""), (texts.after(), "")];
        html! {
            <section class="group differences">
                <h4>{ title }</h4>
                if all.is_empty() {
                    <p class="sub">{ texts.nothing_changed() }</p>
                } else {
                    { table(title, texts.field(), columns, all.iter().map(row).collect()) }
                }
            </section>
        }
    }
}

/// A column has a title, and the name of the field that leads to the glossary. A row has a head and cells.
fn table(
    name: &str,
    corner: &str,
    columns: Vec<(&str, &str)>,
    rows: Vec<(Html, Vec<Html>)>,
) -> Html {
    let name = AttrValue::from(name.to_owned());
    html! {
        <div class="wide" tabindex="0" role="group" aria-label={&name}>
            <table class="of-nodes" aria-label={&name}>
                <thead>
                    <tr>
                        if corner.is_empty() { <td></td> } else { <th scope="col">{ corner }</th> }
                        for (title, field) in columns { <th scope="col" data-term={term_of(field)}>{ title }</th> }
                    </tr>
                </thead>
                <tbody>
                    for (head, cells) in rows { <tr><th scope="row">{ head }</th>for cell in cells { <td>{ cell }</td> }</tr> }
                </tbody>
            </table>
        </div>
    }
}
