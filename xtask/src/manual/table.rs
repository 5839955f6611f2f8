//! A table of a chapter as HTML.

use flotilla_chapter::TableBlock;

use super::edition::Edition;
use super::markdown::inline_html;

/// A phone shows the cells of a row below each other, so each cell repeats the name of its column.
pub fn html(table: &TableBlock<'_>, chapter: &str, edition: &Edition) -> String {
    let text = |english: &str| inline_html(edition.translated(Some(chapter), english));

    let mut html = "<table><thead><tr>".to_owned();
    for column in &table.columns {
        let tag = if column.is_empty() { "td" } else { "th" };
        html += &format!("<{tag}>{}</{tag}>", text(column));
    }
    html += "</tr></thead>\n<tbody>\n";

    for row in &table.rows {
        html += &format!("<tr><th scope=\"row\">{}</th>", text(row[0]));
        for (column, cell) in table.columns.iter().zip(row).skip(1) {
            html += &format!(
                "<td><span class=\"column-name\">{}</span><span>{}</span></td>",
                text(column),
                text(cell)
            );
        }
        html += "</tr>\n";
    }
    html + "</tbody></table>\n"
}
