//! The groups of the inspector: fields as a list or a table, the copies of an entry, and the last event's changes.

use flotilla_explain::wording::Rounded;
use flotilla_raft::NodeId;
use flotilla_timeline::inspect::{
    Field, FieldChange, FieldGroup, FieldValue, GroupName, Milestones,
};
use yew::prelude::*;

use super::value::ValueRenderer;
use crate::ui::texts::field_terms::{of_group, term_of};

/// The fields of a copy, in the order of the columns.
const MILESTONES: [&str; 4] = ["stored", "durable", "committed", "applied"];

impl ValueRenderer {
    /// `milestones` has the times of an entry's copies, as far as they are known.
    pub(super) fn group(&self, group: &FieldGroup, milestones: Option<&Milestones>) -> Html {
        let texts = self.texts();
        let name = group.name;

        let mut rows = Vec::new();
        let mut tables = Vec::new();
        for field in &group.fields {
            match &field.value {
                FieldValue::Table(servers) if name == GroupName::Copies => {
                    tables.push(self.copies(servers, milestones));
                }
                _ if name == GroupName::Copies => {}
                FieldValue::Table(servers) => {
                    tables.extend(self.fields_by_server(field.name, servers));
                }
                FieldValue::Fields(inner) => {
                    rows.extend(inner.iter().map(|child| self.field(Some(field), child)));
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
        let name = match (parent, field.name) {
            (Some(parent), name) => format!("{}.{name}", parent.name),
            (None, "askedDirectly") => self.texts().sent_to().to_owned(),
            (None, name) => name.to_owned(),
        };
        let value = self.value(&field.value);
        html! { <div class="row"><dt data-term={term_of(field.name)}>{ name }</dt><dd>{ value }</dd></div> }
    }

    fn fields_by_server(
        &self,
        name: &'static str,
        servers: &[(NodeId, Vec<Field>)],
    ) -> Option<Html> {
        let (_, first_row) = servers.first()?;
        let columns = first_row.iter().map(|field| (field.name, field.name));
        let rows = servers.iter().map(|(node, fields)| {
            let cells = fields.iter().map(|field| self.value(&field.value));
            (self.node(*node), cells.collect())
        });
        Some(table(name, "", columns.collect(), rows.collect()))
    }

    /// Says when each server stored the entry, wrote it to disk, learned of its commit and applied it.
    fn copies(&self, servers: &[(NodeId, Vec<Field>)], milestones: Option<&Milestones>) -> Html {
        let texts = self.texts();
        let rows = servers.iter().map(|(node, fields)| {
            (
                self.node(*node),
                self.milestone_cells(*node, fields, milestones),
            )
        });
        let titles = [
            texts.stored(),
            texts.durable(),
            texts.learned(),
            texts.applied(),
        ];
        let columns = titles.into_iter().zip(MILESTONES).collect();

        html! {
            <>
                if let Some(milestones) = milestones {
                    if let Some((node, stop)) = milestones.proposed { <p>{ texts.proposed_by(&self.names.of(node), &stop.at.rounded_in(texts.lang())) }</p> }
                    if let Some((node, stop)) = milestones.committed { <p>{ texts.committed_by(&self.names.of(node), &stop.at.rounded_in(texts.lang())) }</p> }
                    if !milestones.there { <p class="sub">{ texts.looking() }</p> }
                }
                <div class="milestones">{ table(texts.heading(GroupName::Copies), "", columns, rows.collect()) }</div>
            </>
        }
    }

    /// A cell for each of the [`MILESTONES`] of one server's copy.
    fn milestone_cells(
        &self,
        node: NodeId,
        fields: &[Field],
        milestones: Option<&Milestones>,
    ) -> Vec<Html> {
        let texts = self.texts();
        let times =
            milestones.and_then(|milestones| milestones.nodes.iter().find(|(id, _)| *id == node));

        let mut cells = Vec::new();
        for (index, milestone) in MILESTONES.into_iter().enumerate() {
            if let Some(FieldValue::Flag(true)) = value_of(fields, milestone) {
                cells.push(match times.and_then(|(_, times)| times[index]) {
                    Some(time) => time.at.rounded_in(texts.lang()).into(),
                    None => texts.yes().into(),
                });
            } else {
                let text = match value_of(fields, "otherTerm") {
                    Some(FieldValue::Term(term)) if index == 0 => texts.other_term(*term),
                    _ => texts.no().to_owned(),
                };
                cells.push(html! { <span class="nothing">{ text }</span> });
            }
        }
        cells
    }

    fn change_row(&self, change: &FieldChange) -> (Html, Vec<Html>) {
        let path = self.names.in_sentence(&change.path, self.lang);
        let before = change.before.as_ref().unwrap_or(&FieldValue::None);
        let after = change.after.as_ref().unwrap_or(&FieldValue::None);
        (path.into(), vec![self.value(before), self.value(after)])
    }

    pub(super) fn changes(&self, all: &[FieldChange]) -> Html {
        let texts = self.texts();
        let title = texts.changed();
        let rows = all.iter().map(|change| self.change_row(change));
        let columns = vec![(texts.before(), ""), (texts.after(), "")];
        html! {
            <section class="group differences">
                <h4>{ title }</h4>
                if all.is_empty() {
                    <p class="sub">{ texts.nothing_changed() }</p>
                } else {
                    { table(title, texts.field(), columns, rows.collect()) }
                }
            </section>
        }
    }
}

fn value_of<'a>(fields: &'a [Field], name: &str) -> Option<&'a FieldValue> {
    let field = fields.iter().find(|field| field.name == name)?;
    Some(&field.value)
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
