//! A server's decision in the table: a frame around each thing that it has compared, and one line under the logs.

use flotilla_app::session::view::TableColumn;
use yew::prelude::*;

use super::content::TableRow;
use super::repair::TableRepair;

pub(crate) struct TableDecision {
    /// The key of a row, and an index in it. `None` stands for the row's name.
    pub spots: Vec<(usize, Option<u64>)>,
    pub words: String,
    /// The entries that others have replaced, struck out.
    pub overwritten: Html,
    pub repair: Option<TableRepair>,
    /// Opens the explanation, where the place offers one.
    pub on_why: Option<Callback<MouseEvent>>,
}

impl TableDecision {
    /// Cells count from the name, which is cell 0. It also stands for an index that has no cell in this row.
    pub(super) fn framed_cell(&self, row: &TableRow, columns: &[TableColumn]) -> Option<usize> {
        let &(_, index) = self.spots.iter().find(|&&(key, _)| key == row.key)?;
        let index = index.filter(|&index| index > row.terms.snapshot().0.0);
        let column = index.and_then(|index| {
            columns
                .iter()
                .position(|column| column.indices.contains(&index))
        });
        Some(column.map_or(0, |column| column + 1))
    }

    pub(super) fn line(&self) -> Html {
        // A line must not break within the comparison.
        let mut words = self.words.clone();
        for sign in ['<', '=', '≠', '>', '→'] {
            words = words.replace(&format!(" {sign} "), &format!("\u{a0}{sign}\u{a0}"));
        }

        let words = html! { <><span>{ words }</span>{ self.overwritten.clone() }</> };
        html! {
            if let Some(onclick) = &self.on_why {
                <button type="button" class="decision-line" {onclick}>{ words }</button>
            } else {
                <p class="decision-line">{ words }</p>
            }
        }
    }
}
