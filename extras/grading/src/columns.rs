//! Finds the titles of a list and the meaning of its columns. It knows usual titles in English, Spanish, Portuguese,
//! German and French. In other languages it goes by the content of the rows that have links.

use super::links::{has_work, without_links};
use super::list::ListRow;
use super::person::words;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Column {
    /// The whole name or a part of it.
    Name,
    /// A student number or a login.
    Number,
    Email,
    Link,
    Other,
}

/// Usual titles as [`words`] spells them, without spaces.
const TITLES: [(Column, &str); 5] = [
    (
        Column::Name,
        "name names fullname firstname lastname givenname familyname surname student studentname yourname \
         alumna alumno apellido apellidos estudiante nombre nombrecompleto nombreyapellidos apellidosynombre \
         aluna aluno estudante nome nomecompleto sobrenome \
         vorname nachname familienname vollstandigername vorundnachname studentin studierende studierender \
         nom prenom nomcomplet nomdefamille nometprenom nomprenom etudiant etudiante eleve",
    ),
    (
        Column::Number,
        "id idnumber studentid studentnumber sisuserid username login \
         dni nia matricula numerodeid numerodematricula numerodeidentificacao numerodealuno \
         matrikelnummer matrikelnr matrnr idnummer benutzername anmeldename \
         matricule numeroetudiant numerodetudiant numerodidentification identifiant",
    ),
    (
        Column::Email,
        "email emailaddress mail correo correoelectronico direcciondecorreo direcciondecorreoelectronico \
         enderecodeemail emailadresse courriel adressedecourriel adresseemail adressemail",
    ),
    (
        Column::Link,
        "answer link links linkurl onlinetext response solution submission url \
         enlace enlaces entrega respuesta solucion tarea resposta solucao tarefa \
         abgabe antwort losung texteingabeonline lien liens reponse rendu devoir texteenligne",
    ),
    (
        Column::Other,
        "status estado statut starttime time timestamp fecha horadeinicio marcatemporal carimbodedatahora \
         startzeit zeitstempel horodateur heurededebut",
    ),
];

/// The number of rows above the first student, and the meaning of each column. The cells must have no accents.
pub(super) fn find(rows: &[ListRow]) -> (usize, Vec<Column>) {
    let handed_in: Vec<_> = rows.iter().filter(|row| row.has_link()).collect();
    let links = handed_in
        .first()
        .and_then(|row| row.cells.iter().position(|cell| has_work(cell)));
    let width = rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
    let contents: Vec<_> = (0..width).map(|place| content(&handed_in, place)).collect();

    let above = &rows[..rows.iter().take_while(|row| !row.has_link()).count()];
    let titles = known_titles(above, links).or_else(|| foreign_titles(above, links?, &contents));
    let by_title: Vec<_> = (0..width)
        .map(|index| title(rows[titles?].cells.get(index)?))
        .collect();
    let has_names = by_title.contains(&Some(Column::Name));
    let is_understood = by_title
        .iter()
        .flatten()
        .any(|column| !matches!(column, Column::Link | Column::Email));

    let mut columns = Vec::new();
    for (index, content) in contents.into_iter().enumerate() {
        columns.push(match (by_title[index], content) {
            (Some(column), _) => column,
            // Beside known titles, text is a name only under a title such as "Name of the student".
            (None, Some(Column::Name))
                if has_names || is_understood && !mentions_name(rows, titles, index) =>
            {
                Column::Other
            }
            (None, content) => content.unwrap_or(Column::Other),
        });
    }
    (titles.map_or(0, |titles| titles + 1), columns)
}

fn title(cell: &str) -> Option<Column> {
    let cell = words(cell).concat();
    TITLES
        .iter()
        .find(|(_, titles)| titles.split(' ').any(|title| title == cell))
        .map(|&(column, _)| column)
}

fn mentions_name(rows: &[ListRow], titles: Option<usize>, place: usize) -> bool {
    let Some(cell) = titles.and_then(|titles| rows[titles].cells.get(place)) else {
        return false;
    };
    words(cell)
        .iter()
        .any(|word| title(word) == Some(Column::Name))
}

fn filled(row: &ListRow) -> usize {
    let cells = row.cells.iter();
    cells.filter(|cell| !cell.trim().is_empty()).count()
}

/// The row with the most usual titles. A row that may be a student's is no title: a lecturer sees a row too many in the
/// grades, but not a missing one. So a single title counts only below headings of one cell.
fn known_titles(above: &[ListRow], links: Option<usize>) -> Option<usize> {
    let upwards = above.iter().enumerate().rev();
    let (index, row) = upwards.max_by_key(|(_, row)| count_titles(row, links))?;

    let count = count_titles(row, links);
    let is_first = above[..index].iter().all(|row| filled(row) == 1);
    (count > 1 || count == 1 && is_first).then_some(index)
}

/// A title such as "Answer" counts only above the links, if there are any.
fn count_titles(row: &ListRow, links: Option<usize>) -> usize {
    row.cells
        .iter()
        .enumerate()
        .filter(|&(index, cell)| match title(cell) {
            Some(Column::Link) => links.is_none_or(|links| links == index),
            column => column.is_some(),
        })
        .count()
}

/// The first row with text above the links, if it does not look like a student's excuse: it has words where students have
/// numbers or addresses, or a word like "link" above the links, or single words only.
fn foreign_titles(above: &[ListRow], links: usize, contents: &[Option<Column>]) -> Option<usize> {
    let index = above.iter().position(|row| {
        let is_wide = filled(row) > 1 || contents.len() == 1;
        is_wide && !words_in(row, links).is_empty()
    })?;
    let row = &above[index];

    let mut has_words_above_data = false;
    for (cell, &content) in row.cells.iter().zip(contents) {
        if matches!(
            content,
            Some(Column::Number | Column::Email | Column::Other)
        ) {
            let cell_kind = kind(cell);
            // The same kind of data as in the rows below: this is a student.
            if cell_kind == content {
                return None;
            }
            has_words_above_data |= cell_kind == Some(Column::Name);
        }
    }

    let above_links = words_in(row, links);
    let names_links = above_links.len() <= 2
        && above_links
            .iter()
            .any(|word| word.starts_with("link") || word == "url");
    let is_terse = row
        .cells
        .iter()
        .all(|cell| cell.split_whitespace().count() == 1);
    (has_words_above_data || names_links || is_terse).then_some(index)
}

fn words_in(row: &ListRow, column: usize) -> Vec<String> {
    words(row.cells.get(column).map_or("", String::as_str))
}

/// The kind of more than half of the cells in a column. Numbers and addresses identify students only if most differ.
fn content(rows: &[&ListRow], place: usize) -> Option<Column> {
    let mut cells: Vec<_> = rows.iter().filter_map(|row| row.cells.get(place)).collect();
    let kinds: Vec<_> = cells.iter().map(|cell| kind(cell)).collect();
    let usual = [Column::Name, Column::Number, Column::Email, Column::Other]
        .into_iter()
        .find(|&column| {
            let count = kinds.iter().filter(|kind| **kind == Some(column)).count();
            2 * count > rows.len()
        })?;

    cells.sort();
    cells.dedup();
    let most_differ = 2 * cells.len() > kinds.len();
    Some(if most_differ { usual } else { Column::Other })
}

/// The meaning that a cell suggests; `None` if it has only links or nothing.
fn kind(cell: &str) -> Option<Column> {
    let cell = without_links(cell);
    let digits = cell.chars().filter(char::is_ascii_digit).count();
    Some(match digits {
        _ if cell.is_empty() => return None,
        _ if cell.contains('@') && !cell.contains(' ') => Column::Email,
        0 => Column::Name,
        5.. if cell.chars().all(|c| c.is_ascii_alphanumeric()) => Column::Number,
        _ => Column::Other,
    })
}
