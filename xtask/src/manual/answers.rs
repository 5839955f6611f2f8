//! Makes plain pages of `course/answers.toml`: an index, and one page for each topic.

use anyhow::{Context, Result, bail};
use flotilla_chapter::{Chapter, FigureBlock};
use toml::de::{DeTable, DeValue};

use super::chapter;
use super::edition::{
    DISSERTATION, EXAMPLE, Edition, PAPER, PlainPage, QUESTIONS, TO_CHANGE, TO_CHAPTER, TO_LESSON,
};
use super::figure::FigureHtml;
use super::markdown::escaped;

pub const SOURCE: &str = "course/answers.toml";
/// A topic's description lists its first questions.
const DESCRIBED_QUESTIONS: usize = 3;

pub fn pages(source: &str, chapters: &[Chapter], edition: &Edition) -> Result<Vec<PlainPage>> {
    let file = DeValue::Table(DeTable::parse(source)?.into_inner());
    let mut index = empty_page("index", edition.translated(None, QUESTIONS));
    let mut pages = Vec::new();
    for topic in tables(&file, "topic")? {
        let name = required(topic, "id")?;
        let mut page = empty_page(name, text(topic, "title", edition)?);
        let mut questions = Vec::new();

        index.html += &format!("<h2>{}</h2>\n<ul>\n", escaped(&page.title));
        for answer in tables(topic, "answer")? {
            let id = required(answer, "id")?;
            let question = text(answer, "ask", edition)?;
            questions.push(question);
            let question = escaped(question);
            let body = body(answer, chapters, edition)?;
            index.html += &format!("<li><a href=\"{name}.html#{id}\">{question}</a></li>\n");
            page.html += &format!("<section><h2 id=\"{id}\">{question}</h2>\n{body}</section>\n");
        }
        index.html += "</ul>\n";

        questions.truncate(DESCRIBED_QUESTIONS);
        page.description = format!("{} · {}", index.title, questions.join(" "));
        pages.push(page);
    }

    index.description = Vec::from_iter(pages.iter().map(|page| page.title.as_str())).join(" · ");
    pages.insert(0, index);
    Ok(pages)
}

fn empty_page(name: &str, title: &str) -> PlainPage {
    PlainPage {
        name: name.to_owned(),
        class: "answers",
        title: title.to_owned(),
        description: String::new(),
        sections: Vec::new(),
        scripts: None,
        html: format!("<h1>{}</h1>\n", escaped(title)),
    }
}

fn body(answer: &DeValue<'_>, chapters: &[Chapter], edition: &Edition) -> Result<String> {
    let mut html = format!("<p>{}</p>\n", escaped(text(answer, "text", edition)?));
    if answer.get("example").is_some() {
        let example = escaped(text(answer, "example", edition)?);
        html += &format!(
            "<p><strong>{}</strong> {example}</p>\n",
            edition.label(EXAMPLE)
        );
    }

    let mut notes = Vec::new();
    for (key, label) in [("paper", PAPER), ("dissertation", DISSERTATION)] {
        if let Some(sections) = string(answer, key) {
            let source = edition.label(label).replace("{sections}", sections);
            notes.push(format!("<span>{source}</span>"));
        }
    }
    if let Some(id) = string(answer, "figure") {
        let (chapter, figure) = find_figure(id, chapters)?;
        let title = escaped(chapter::title(chapter, edition));
        html += &FigureHtml(figure).as_still(id, edition)?;
        notes.push(format!(
            "<a href=\"{}.html#figure-{id}\">{}</a>",
            chapter.name,
            edition.label(TO_CHAPTER).replace("{title}", &title)
        ));
    }
    if let Some(card) = string(answer, "card") {
        notes.push(edition.link_to_app(&format!("lesson/{card}"), TO_LESSON));
    }
    if let Some(change) = string(answer, "rule") {
        notes.push(edition.link_to_app(&format!("rules/{change}/verdict"), TO_CHANGE));
    }
    Ok(format!(
        "{html}<p class=\"sources\">{}</p>",
        notes.join(" ")
    ))
}

fn find_figure<'a>(
    id: &str,
    chapters: &'a [Chapter<'a>],
) -> Result<(&'a Chapter<'a>, &'a FigureBlock<'a>)> {
    for chapter in chapters {
        for figure in chapter.figures() {
            if FigureHtml(figure).has_address(id)? {
                return Ok((chapter, figure));
            }
        }
    }
    bail!("{SOURCE}: no chapter has the figure `{id}`")
}

fn text<'a>(table: &'a DeValue<'_>, key: &str, edition: &'a Edition) -> Result<&'a str> {
    Ok(edition.translated(Some("answers"), required(table, key)?))
}

fn tables<'a>(parent: &'a DeValue<'a>, key: &str) -> Result<Vec<&'a DeValue<'a>>> {
    let array = parent.get(key).and_then(|value| value.get_ref().as_array());
    let array = array.with_context(|| format!("course/answers.toml lacks a table `{key}`"))?;
    Ok(array.iter().map(|table| table.get_ref()).collect())
}

fn string<'a>(table: &'a DeValue<'_>, key: &str) -> Option<&'a str> {
    table.get(key)?.get_ref().as_str()
}

fn required<'a>(table: &'a DeValue<'_>, key: &str) -> Result<&'a str> {
    string(table, key).with_context(|| format!("a table in course/answers.toml lacks `{key}`"))
}
