//! Questions that people ask about Raft, each with a short answer.

use flotilla_raft::RuleChange;
use flotilla_simulator::scenario::lesson::Phrase;
use toml::de::DeValue;

use super::guide::{entries, phrase, string};
use super::{CardMoment, FigureMoment};

const CONTEXT: &str = "answers";

#[derive(Debug)]
pub struct AnswerTopic {
    pub id: String,
    pub title: Phrase,
    pub answers: Vec<ShortAnswer>,
}

#[derive(Clone, Debug)]
pub struct ShortAnswer {
    pub id: String,
    pub question: Phrase,
    pub text: Phrase,
    /// Works through one case, with the servers and values of the figure if there is one.
    pub example: Option<Phrase>,
    pub figure: Option<FigureMoment>,
    /// Other wordings of the question. Only the search reads them.
    pub(crate) wordings: Phrase,
    /// Sections of the extended paper, such as `§5.2, §8`.
    pub paper: Option<String>,
    pub dissertation: Option<String>,
    pub run: Option<AnswerRun>,
    pub change: Option<RuleChange>,
}

/// The card whose run shows an answer, and the moment of its picture.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AnswerRun {
    pub lesson: String,
    pub card: String,
    pub moment: CardMoment,
}

impl AnswerTopic {
    /// Reads `course/answers.toml`.
    ///
    /// # Errors
    /// The topic that is faulty.
    pub fn parse_all(text: &str) -> Result<Vec<Self>, String> {
        entries(text, "topic", |table| {
            let answers = table.get("answer")?.get_ref().as_array()?.iter();
            let answers = answers.map(|answer| ShortAnswer::read(answer.get_ref()));
            Some(Self {
                id: string(table, "id")?.to_owned(),
                title: phrase(table, "title", CONTEXT)?,
                answers: answers.collect::<Option<_>>()?,
            })
        })
    }
}

impl ShortAnswer {
    fn read(table: &DeValue<'_>) -> Option<Self> {
        let mut answer = Self {
            id: string(table, "id")?.to_owned(),
            question: phrase(table, "ask", CONTEXT)?,
            text: phrase(table, "text", CONTEXT)?,
            example: phrase(table, "example", CONTEXT),
            figure: None,
            wordings: phrase(table, "words", CONTEXT)?,
            paper: string(table, "paper").map(str::to_owned),
            dissertation: string(table, "dissertation").map(str::to_owned),
            run: None,
            change: None,
        };
        if let Some(address) = string(table, "card") {
            let (lesson, card) = address.split_once('/')?;
            answer.run = Some(AnswerRun {
                lesson: lesson.to_owned(),
                card: card.to_owned(),
                moment: CardMoment::read(table)?,
            });
        }
        if let Some(id) = string(table, "figure") {
            answer.figure = Some(FigureMoment::find(id)?);
        }
        if let Some(name) = string(table, "rule") {
            answer.change = Some(RuleChange::every().find(|change| change.name() == name)?);
        }
        Some(answer)
    }
}
