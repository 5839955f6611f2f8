//! A table in a chapter. The first cell of each row is its header.

pub struct TableBlock<'a> {
    pub columns: Vec<&'a str>,
    pub rows: Vec<Vec<&'a str>>,
}

impl<'a> TableBlock<'a> {
    /// `None` unless a line of dashes follows the head, and each row has a cell for each column.
    pub(crate) fn parse(lines: &[&'a str]) -> Option<Self> {
        let [head, dashes, rows @ ..] = lines else {
            return None;
        };
        let columns = cells(head)?;
        let rows: Vec<_> = rows.iter().copied().map(cells).collect::<Option<_>>()?;

        let has_dashes = dashes.chars().all(|sign| "|- ".contains(sign));
        let is_complete = rows.iter().all(|row| row.len() == columns.len());
        (has_dashes && is_complete).then_some(Self { columns, rows })
    }

    pub(crate) fn texts(&self) -> impl Iterator<Item = &'a str> {
        let cells = self.columns.iter().chain(self.rows.iter().flatten());
        cells.copied().filter(|cell| !cell.is_empty())
    }
}

fn cells(line: &str) -> Option<Vec<&str>> {
    let inside = line.strip_prefix('|')?.strip_suffix('|')?;
    Some(inside.split('|').map(str::trim).collect())
}
