//! Reads a chapter: Markdown in which each line is one text to translate. `docs/chapter.md` describes it.
//!
//! The result has three users. `xtask` makes the chapter's HTML page, the build script of `flotilla-course` lists its
//! sections for *Learn* and the search, and the web page makes slides.

mod figure;
mod quiz;
mod slide;
mod table;

pub use figure::{FigureBlock, TRY_IT};
pub use quiz::{
    QUESTION, QuizBlock, QuizChoice, QuizLog, RIGHT_VERDICT, TERM_AT_INDEX, WRONG_VERDICT,
};
pub use slide::{FigurePart, PictureLine, SlideBlock};
pub use table::TableBlock;

/// Begins a paragraph that the page sets off.
const RULE: &str = "**The rule:**";

/// Begins a paragraph that the page leaves out.
const ONLY_IN_FILE: &str = "**In this file,**";

/// The address of the slide that ends a lecture.
pub const SUMMARY: &str = "summary";

pub struct Chapter<'a> {
    /// The name of its page, and the context of its texts in the translations.
    pub name: &'a str,
    pub title: &'a str,
    pub about: Annotations<'a>,
    pub introduction: &'a str,
    pub blocks: Vec<Block<'a>>,
}

pub enum Block<'a> {
    Heading {
        text: &'a str,
        /// The same in every language.
        id: String,
        about: Annotations<'a>,
    },
    Rule(&'a str),
    /// Only the lecture shows it.
    Slide(SlideBlock<'a>),
    /// Here the lecture asks the question with this id: one of this chapter, or of *Be the server*.
    Ask(&'a str),
    Paragraph(&'a str),
    List {
        tag: &'static str,
        items: Vec<&'a str>,
    },
    Table(TableBlock<'a>),
    Figure(FigureBlock<'a>),
    /// Links to exercises, each with its title.
    Practice(Vec<(&'a str, LinkTarget<'a>)>),
    Question(QuestionBlock<'a>),
    /// The lecture shows it only where [`Self::Ask`] names it.
    Quiz(QuizBlock<'a>),
    /// The words of a button that leads on from the chapter, and its target.
    Onward(&'a str, LinkTarget<'a>),
}

pub struct QuestionBlock<'a> {
    pub id: Option<&'a str>,
    pub question: &'a str,
    pub answer: &'a str,
}

pub enum LinkTarget<'a> {
    Lesson(&'a str),
    BeTheServer(&'a str),
    /// A scenario of `examples` that the page opens as `lab/NAME`.
    Lab(&'a str),
    /// The name of its file.
    Chapter(&'a str),
}

/// The hidden `key: value` lines under a title, a heading or a rule. Each is an HTML comment.
#[derive(Default)]
pub struct Annotations<'a>(Vec<(&'a str, &'a str)>);

impl<'a> Annotations<'a> {
    fn parse(lines: &[&'a str], keys: &[&str]) -> Option<Self> {
        let pairs = lines.iter().map(|line| {
            let pair = line
                .strip_prefix("<!-- ")?
                .strip_suffix(" -->")?
                .split_once(": ")?;
            keys.contains(&pair.0).then_some(pair)
        });
        pairs.collect::<Option<_>>().map(Self)
    }

    pub fn get(&self, wanted: &str) -> Option<&'a str> {
        self.0
            .iter()
            .find(|(key, _)| *key == wanted)
            .map(|&(_, value)| value)
    }
}

/// A heading that *Learn* and the search list.
pub struct ListedSection<'a> {
    pub anchor: &'a str,
    pub heading: &'a str,
    pub keywords: &'a str,
    pub lessons: Vec<&'a str>,
}

impl<'a> Chapter<'a> {
    /// # Errors
    /// Quotes the first block that is not understood.
    pub fn parse(name: &'a str, source: &'a str) -> Result<Self, String> {
        let lines = Vec::from_iter(source.lines().map(str::trim_end));
        let mut blocks = lines
            .split(|line| line.is_empty())
            .filter(|block| !block.is_empty() && !block[0].starts_with(ONLY_IN_FILE));
        let (Some([title, about @ ..]), Some([introduction])) = (blocks.next(), blocks.next())
        else {
            return Err("a chapter must begin with its title and a paragraph".to_owned());
        };

        let wrong = |line: &str| format!("write “{line}” as docs/chapter.md describes");
        Ok(Self {
            name,
            title: title.strip_prefix("# ").ok_or_else(|| wrong(title))?,
            // Released chapters have `lecture-minutes`, which nothing reads.
            about: Annotations::parse(about, &["summary", "minutes", "lecture-minutes", "cover"])
                .ok_or_else(|| wrong(title))?,
            introduction,
            blocks: blocks
                .map(|lines| Block::parse(name, lines).ok_or_else(|| wrong(lines[0])))
                .collect::<Result<_, _>>()?,
        })
    }

    /// A heading without keywords is left out.
    pub fn sections(&self) -> impl Iterator<Item = ListedSection<'_>> {
        self.blocks.iter().filter_map(|block| {
            let Block::Heading { text, id, about } = block else {
                return None;
            };
            Some(ListedSection {
                anchor: id,
                heading: text,
                keywords: about.get("keywords")?,
                lessons: about
                    .get("lessons")
                    .into_iter()
                    .flat_map(|ids| ids.split(", "))
                    .collect(),
            })
        })
    }

    /// The texts that the program has, so that it can list the chapter without its file.
    pub fn listed_texts(&self) -> Vec<&str> {
        let sections = self
            .sections()
            .flat_map(|section| [section.heading, section.keywords]);
        [self.title]
            .into_iter()
            .chain(self.about.get("summary"))
            .chain(sections)
            .chain(
                self.listed_quizzes()
                    .into_iter()
                    .map(|(_, heading)| heading),
            )
            .collect()
    }

    /// The texts to translate.
    pub fn texts(&self) -> Vec<&'a str> {
        let mut texts = vec![self.title, self.introduction];
        for block in &self.blocks {
            match block {
                Block::Heading { text, .. } | Block::Rule(text) | Block::Paragraph(text) => {
                    texts.push(text)
                }
                Block::List { items, .. } => texts.extend(items),
                Block::Table(table) => texts.extend(table.texts()),
                Block::Figure(figure) => texts.extend(figure.texts()),
                Block::Question(block) => texts.extend([block.question, block.answer]),
                Block::Quiz(quiz) => texts.extend(quiz.texts()),
                Block::Slide(slide) => texts.extend(slide.texts()),
                Block::Onward(words, _) => texts.push(words),
                Block::Practice(_) | Block::Ask(_) => {}
            }
        }
        texts
    }

    /// The texts that the slides and the handout show, besides the captions in the files of its figures.
    pub fn texts_of_slides(&self) -> Vec<&'a str> {
        let mut texts = vec![self.title];
        texts.extend(self.exact_rules());
        for block in &self.blocks {
            match block {
                Block::Heading { text, .. } => texts.push(text),
                Block::Slide(slide) => texts.extend(slide.texts()),
                Block::Question(block) if block.id.is_some() => {
                    texts.extend([block.question, block.answer])
                }
                Block::Ask(id) if let Some(quiz) = self.quiz(id) => texts.extend(quiz.texts()),
                Block::Figure(figure) if figure.is_diagram() => texts.extend(figure.texts()),
                _ => {}
            }
        }
        texts
    }

    /// The list directly before the summary. The handout prints it, because the slides shorten each rule.
    pub fn exact_rules(&self) -> &[&'a str] {
        let list = self.blocks.windows(2).find_map(|pair| match pair {
            [Block::List { items, .. }, Block::Slide(slide)] if slide.id == SUMMARY => {
                Some(items.as_slice())
            }
            _ => None,
        });
        list.unwrap_or_default()
    }

    pub fn question(&self, id: &str) -> Option<&QuestionBlock<'a>> {
        self.blocks.iter().find_map(|block| match block {
            Block::Question(question) if question.id == Some(id) => Some(question),
            _ => None,
        })
    }

    pub fn quiz(&self, id: &str) -> Option<&QuizBlock<'a>> {
        self.quizzes().find(|quiz| quiz.id == Some(id))
    }

    /// The id of each checked question that has one, and the heading of its section.
    pub fn listed_quizzes(&self) -> Vec<(&'a str, &'a str)> {
        let mut heading = self.title;
        let mut listed = Vec::new();
        for block in &self.blocks {
            match block {
                Block::Heading { text, .. } => heading = text,
                Block::Quiz(quiz) => listed.extend(quiz.id.map(|id| (id, heading))),
                _ => {}
            }
        }
        listed
    }

    pub fn quizzes(&self) -> impl Iterator<Item = &QuizBlock<'a>> {
        self.blocks.iter().filter_map(|block| match block {
            Block::Quiz(quiz) => Some(quiz),
            _ => None,
        })
    }

    pub fn figures(&self) -> impl Iterator<Item = &FigureBlock<'a>> {
        self.blocks.iter().filter_map(|block| match block {
            Block::Figure(figure) => Some(figure),
            _ => None,
        })
    }
}

impl<'a> Block<'a> {
    fn parse(chapter: &'a str, lines: &[&'a str]) -> Option<Self> {
        let (marker, rest) = lines[0].split_once(' ').unwrap_or_default();
        match (marker, lines) {
            (">", _) => FigureBlock::parse(chapter, lines).map(Self::Figure),
            ("|", _) => TableBlock::parse(lines).map(Self::Table),
            ("-" | "1.", _) => Some(Self::List {
                tag: if marker == "-" { "ul" } else { "ol" },
                items: lines
                    .iter()
                    .copied()
                    .map(list_item)
                    .collect::<Option<_>>()?,
            }),
            ("**Practise:**", [_]) => Some(Self::Practice(
                rest.split(" · ").map(course_link).collect::<Option<_>>()?,
            )),
            ("**Question:**", [_, lines @ ..]) => QuizBlock::parse(rest, lines).map(Self::Quiz),
            ("**Next:**", [_]) => {
                course_link(rest).map(|(words, target)| Self::Onward(words, target))
            }
            ("<!--", [_]) => Annotations::parse(lines, &["ask"])?
                .get("ask")
                .map(Self::Ask),
            ("<!--", [_, title, lines @ .., "-->"]) => {
                SlideBlock::parse(rest.strip_prefix("slide: ")?, title, lines).map(Self::Slide)
            }
            (_, [line, about @ ..]) if line.starts_with("<details>") => {
                let (question, answer) = folded_parts(line)?;
                let id = Annotations::parse(about, &["id"])?.get("id");
                Some(Self::Question(QuestionBlock {
                    id,
                    question,
                    answer,
                }))
            }
            ("##", [_, about @ ..]) => Self::heading(rest, about),
            (_, [text]) if text.starts_with(RULE) => Some(Self::Rule(text)),
            (_, [text]) if !text.starts_with('#') && !text.starts_with("<!--") => {
                Some(Self::Paragraph(text))
            }
            _ => None,
        }
    }

    /// A heading that ends in `{#id}` has that anchor, whatever its words are.
    fn heading(line: &'a str, about: &[&'a str]) -> Option<Self> {
        let (text, name) = match line.split_once(" {#") {
            Some((text, rest)) => (text, rest.strip_suffix('}')?),
            None => (line, line),
        };
        Some(Self::Heading {
            text,
            id: anchor(name),
            about: Annotations::parse(about, &["keywords", "lessons"])?,
        })
    }
}

/// The anchor that GitHub gives to a heading.
pub fn anchor(heading: &str) -> String {
    let mut plain = heading.to_lowercase().replace(' ', "-");
    plain.retain(|letter| letter.is_alphanumeric() || "-_".contains(letter));
    plain
}

fn list_item(line: &str) -> Option<&str> {
    let after_number = line.trim_start_matches(|letter: char| letter.is_ascii_digit());
    line.strip_prefix("- ").or(after_number.strip_prefix(". "))
}

/// The summary of a `details` element, and the words that it unfolds.
fn folded_parts(line: &str) -> Option<(&str, &str)> {
    let inside = line.strip_prefix("<details><summary>")?;
    inside.strip_suffix("</details>")?.split_once("</summary>")
}

/// The words and the target of a link in Markdown.
fn link_parts(link: &str) -> Option<(&str, &str)> {
    link.strip_prefix('[')?.strip_suffix(')')?.split_once("](")
}

fn course_link(link: &str) -> Option<(&str, LinkTarget<'_>)> {
    let (words, file) = link_parts(link)?;
    let target = match file
        .strip_suffix(".toml")
        .and_then(|path| path.rsplit_once('/'))
    {
        Some(("../examples/scenarios", name)) => LinkTarget::Lab(name),
        Some(("lessons", id)) => LinkTarget::Lesson(id),
        Some(("figures", id)) => LinkTarget::BeTheServer(id),
        Some(_) => return None,
        None => LinkTarget::Chapter(file),
    };
    Some((words, target))
}
