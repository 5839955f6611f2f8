//! Picks from the Markdown of a chapter what a class sees: its rules, diagrams and figures, each under its heading.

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
    /// Its bold words stand between `**`.
    Rule { id: String, text: Phrase },
    Diagram {
        id: String,
        alternative: Phrase,
        caption: Phrase,
    },
    /// Has its id.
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
                Block::Rule { text, id } => OutlineContent::Rule {
                    id: (*id).to_owned(),
                    text: phrase(text),
                },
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
                | Block::Lessons(_)
                | Block::Question(..)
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
