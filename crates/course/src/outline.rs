//! Picks from the Markdown of a chapter what a class sees: its texts, questions, diagrams and figures, each under its heading.

use flotilla_chapter::{Block, Chapter};
use flotilla_simulator::scenario::lesson::Phrase;

#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct OutlineItem {
    pub heading: Phrase,
    pub content: OutlineContent,
}

#[derive(Clone, Debug)]
#[doc(hidden)]
pub enum OutlineContent {
    /// The bold words of a line stand between `**`.
    Text {
        id: String,
        title: Phrase,
        lines: Vec<Phrase>,
    },
    Diagram {
        id: String,
        alternative: Phrase,
        caption: Phrase,
    },
    /// Has its id. A question of *Be the server* is a figure too.
    Figure(String),
}

impl OutlineItem {
    /// # Errors
    /// If the text is no chapter. Its `name` is the context of its translations.
    pub fn all_in(name: &str, markdown: &str) -> Result<Vec<Self>, String> {
        let chapter = Chapter::parse(name, markdown)?;
        let phrase = |english| Phrase::english(english, name);
        let mut heading = phrase(chapter.title);

        let mut items = Vec::new();
        for block in &chapter.blocks {
            let content = match block {
                Block::Heading { text, .. } => {
                    heading = phrase(text);
                    continue;
                }
                Block::Slide(slide) => OutlineContent::Text {
                    id: slide.id.to_owned(),
                    title: phrase(slide.title),
                    lines: slide.lines.iter().copied().map(phrase).collect(),
                },
                Block::Ask(id) if let Some(asked) = chapter.question(id) => {
                    let slide = |id, lines| OutlineContent::Text {
                        id,
                        title: phrase(asked.question),
                        lines,
                    };
                    items.push(Self {
                        heading: heading.clone(),
                        content: slide(format!("question/{id}"), Vec::new()),
                    });
                    slide(format!("answer/{id}"), vec![phrase(asked.answer)])
                }
                Block::Ask(id) => OutlineContent::Figure((*id).to_owned()),
                Block::Figure(figure) => match figure.caption {
                    Some(caption) => OutlineContent::Diagram {
                        id: figure.id.to_owned(),
                        alternative: phrase(figure.pictures[0].0),
                        caption: phrase(caption),
                    },
                    None => OutlineContent::Figure(figure.id.to_owned()),
                },
                Block::Paragraph(_)
                | Block::List { .. }
                | Block::Table(_)
                | Block::Rule(_)
                | Block::Practice(_)
                | Block::Question(_)
                | Block::Onward(..) => continue,
            };
            items.push(Self {
                heading: heading.clone(),
                content,
            });
        }
        Ok(items)
    }
}
