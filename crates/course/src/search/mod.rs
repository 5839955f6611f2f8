//! One search over the answers, the sections of the chapters, the lessons, the worksheets, the changes to the rules and the glossary.

mod keywords;
mod ranking;
mod spelling;
mod tokens;
mod wordings;

use std::sync::Arc;

use flotilla_raft::RuleChange;
use flotilla_rules::definition;
use flotilla_simulator::scenario::lesson::{Lesson, Task};
use flotilla_text::i18n::{Lang, Text, is_wide, text};
use itertools::Itertools;
pub use keywords::{Keywords, Query};
use ranking::Ranking;
use spelling::Spelling;
use tokens::{Tokenizer, parts_between};
use wordings::Wordings;

use crate::answers::{AnswerTopic, ShortAnswer};
use crate::draft::ReadyWorksheet;
use crate::glossary;
use crate::sections::{CHAPTERS, ChapterSection, CourseChapter};

/// A result needs this share of the best score.
const SCORE_SHARE_MIN: f64 = 0.3;

/// A wording that equals the query adds this share of the best score.
const WORDING_WEIGHT: f64 = 1.0;

const EXAM_WORDS: Text = text!(
    /// Nobody sees these words. A search for one of them finds the exam questions.
    "exam questions exercises practice practise quiz test training problems type logs who can win safe entries"
);

const WORKSHEET_WORDS: Text = text!(
    /// Nobody sees these words. A search for one of them finds the worksheets.
    "worksheet homework assignment experiments exercises practice practise"
);

const COMPARING_WORDS: Text = text!(
    /// Nobody sees these words. A search that has only them between terms of the glossary, as in "What is the difference
    /// between term and index?", gets the definition of each term.
    "and or vs versus difference differences between differ differs different compare compared comparison same"
);

#[derive(Clone, Debug)]
pub enum SearchHit {
    Answer(Arc<ShortAnswer>),
    Section(&'static CourseChapter, &'static ChapterSection),
    Lesson(Arc<Lesson>),
    Change(RuleChange),
    /// The name of a term of the glossary, and its meaning.
    Term(Text, Text),
    /// A term that the query names and nothing else, as in "What is a leader?", or that it compares with another term.
    /// These results come first.
    Definition(Text, Text),
    /// The place *Exam questions*.
    Exam,
    Worksheet(ReadyWorksheet),
}

/// Searches in one language. English words count in every language, because lectures use them.
pub struct SearchIndex {
    pub lang: Lang,
    keywords: Keywords,
    tokenizer: Tokenizer,
    spelling: Spelling,
    /// In the order of the ranking's documents.
    hits: Vec<SearchHit>,
    ranking: Ranking,
    wordings: Wordings,
}

impl SearchIndex {
    pub const QUERY_CHARS_MAX: usize = 500;

    pub fn is_too_long(query: &str) -> bool {
        query.chars().nth(Self::QUERY_CHARS_MAX).is_some()
    }

    /// Drops all that is beyond the limit, but one character, so that a query that was too long still is.
    pub fn shortened(query: &str) -> String {
        query.chars().take(Self::QUERY_CHARS_MAX + 1).collect()
    }

    pub fn new(
        topics: &[AnswerTopic],
        lessons: impl Iterator<Item = Arc<Lesson>>,
        keywords: &Keywords,
        lang: Lang,
    ) -> Self {
        let answers = topics.iter().flat_map(|topic| topic.answers.clone());
        let mut hits = Vec::from_iter(answers.map(Arc::new).map(SearchHit::Answer));
        for chapter in CHAPTERS {
            let sections = chapter.sections.iter();
            hits.extend(sections.map(|section| SearchHit::Section(chapter, section)));
        }
        hits.extend(lessons.map(SearchHit::Lesson));
        hits.extend(RuleChange::every().map(SearchHit::Change));
        hits.extend(
            glossary::TERMS
                .iter()
                .map(|&(_, name, meaning)| SearchHit::Term(name, meaning)),
        );
        hits.push(SearchHit::Exam);
        hits.extend(ReadyWorksheet::ALL.map(SearchHit::Worksheet));

        let tokenizer = Tokenizer::new(keywords, lang);
        let documents = Vec::from_iter(hits.iter().map(|hit| {
            let [title, mut wordings, text] = hit.fields(topics, keywords, lang);
            if lang != Lang::English {
                let [english_title, english_wordings, _] =
                    hit.fields(topics, keywords, Lang::English);
                wordings.extend(english_title);
                wordings.extend(english_wordings);
            }
            [title, wordings, text].map(|texts| tokenizer.tokens(&texts.join(" ")))
        }));

        // Only the words of questions and synonyms are targets. With all words, "bread" would become "break".
        let answers = topics.iter().flat_map(|topic| &topic.answers);
        let questions = answers.flat_map(|answer| [&answer.question, &answer.wordings]);
        let questions = questions.flat_map(|phrase| [phrase.get(lang), phrase.get(Lang::English)]);
        let targets = questions.chain(keywords.synonyms(lang).map(|(theirs, _)| theirs));

        Self {
            lang,
            spelling: Spelling::new(targets.flat_map(|text| tokenizer.words(text))),
            wordings: Wordings::new(&hits, &tokenizer, lang),
            keywords: keywords.clone(),
            tokenizer,
            hits,
            ranking: Ranking::new(&documents),
        }
    }

    /// The best result comes first. Empty if nothing fits, or if the query is too long.
    pub fn find(&self, query: &str) -> Vec<SearchHit> {
        if Self::is_too_long(query) {
            return Vec::new();
        }
        let typed = self.tokens_of_query(query);
        let reworded = self.in_our_words(&typed);
        let readings = [typed, reworded];
        let subjects = readings.clone().map(without_raft);
        if !self.is_on_topic(&subjects[1]) {
            return Vec::new();
        }

        let scores = self.ranking.scores(&subjects);
        let best = scores.iter().copied().fold(0.0, f64::max);
        let likenesses = self.wordings.likenesses(&readings);
        let defined = self.defined_terms(query);
        let mut ranked = Vec::new();
        for (index, (score, likeness)) in scores.into_iter().zip(likenesses).enumerate() {
            if score > SCORE_SHARE_MIN * best && !defined.contains(&index) {
                ranked.push((score / best + WORDING_WEIGHT * likeness, index));
            }
        }
        ranked.sort_by(|(one, _), (other, _)| other.total_cmp(one));

        let definitions = defined.iter().filter_map(|&index| {
            let (name, meaning) = self.hits[index].term()?;
            Some(SearchHit::Definition(name, meaning))
        });
        let others = ranked
            .into_iter()
            .map(|(_, index)| self.hits[index].clone());
        definitions.chain(others).collect()
    }

    /// The indices in `hits` of the term that the query names, or of those that it compares. Empty if it says anything else.
    fn defined_terms(&self, query: &str) -> Vec<usize> {
        if let Some(term) = self.named_term(query) {
            return vec![term];
        }

        let comparing = [self.lang, Lang::English].map(|lang| COMPARING_WORDS.get(lang));
        let mut parts = parts_between(query, &comparing.join(" "));
        parts.retain(|part| self.tokenizer.words(part).iter().any(|word| word != "raft"));

        let terms = parts.iter().map(|part| self.named_term(part));
        match terms.collect::<Option<Vec<_>>>() {
            Some(terms) if terms.len() > 1 => terms.into_iter().unique().collect(),
            Some(_) | None => Vec::new(),
        }
    }

    /// The index in `hits` of the term whose name is all that these words say.
    fn named_term(&self, words: &str) -> Option<usize> {
        let typed = self.tokens_of_query(words);
        let reworded = self.in_our_words(&typed);
        let subjects = [typed, reworded].map(without_raft);

        let mut terms = self.hits.iter().map(SearchHit::term);
        terms.position(|term| {
            term.is_some_and(|(name, _)| subjects.iter().any(|subject| self.is_name(subject, name)))
        })
    }

    /// `true` if a third of the words occur nowhere, so that any result fits only the others. Unknown pairs of Chinese
    /// letters are too common to count.
    pub fn fits_poorly(&self, query: &str) -> bool {
        let tokens = without_raft(self.in_our_words(&self.tokens_of_query(query)));
        let unknown = tokens
            .iter()
            .filter(|token| !self.ranking.knows(token) && !token.starts_with(is_wide));
        3 * unknown.count() >= tokens.len().max(1)
    }

    /// `true` if the tokens are just this name. `commitIndex` may also be typed as "commitindex" or "commit index".
    fn is_name(&self, tokens: &[String], name: Text) -> bool {
        !tokens.is_empty()
            && [self.lang, Lang::English].into_iter().any(|lang| {
                let with_parts = self.tokenizer.tokens(name.get(lang));
                let whole = self.tokenizer.tokens(&name.get(lang).to_lowercase());
                tokens == with_parts
                    || tokens == whole
                    || with_parts.strip_prefix(&whole[..]) == Some(tokens)
            })
    }

    /// Completes the last word, which the reader may still be typing, and corrects the unknown ones.
    fn tokens_of_query(&self, query: &str) -> Vec<String> {
        let mut words = self.tokenizer.words(query);
        let unfinished = words
            .last()
            .filter(|word| query.ends_with(char::is_alphabetic) && !self.spelling.knows(word));
        let completed =
            unfinished.and_then(|word| self.ranking.complete(&self.tokenizer.stem(word)));
        if completed.is_some() {
            words.pop();
        }
        let corrected = words.iter().map(|word| self.corrected_token(word));
        corrected.chain(completed).collect()
    }

    fn corrected_token(&self, word: &str) -> String {
        let token = self.tokenizer.stem(word);
        if self.ranking.knows(&token) {
            return token;
        }
        let corrected = self.spelling.correct(word);
        corrected.map_or(token, |word| self.tokenizer.stem(word))
    }

    /// "Add a node" becomes "add a server".
    fn in_our_words(&self, mut tokens: &[String]) -> Vec<String> {
        let synonyms = self.keywords.synonyms(self.lang);
        let mut synonyms =
            Vec::from_iter(synonyms.map(|(theirs, ours)| (self.tokenizer.tokens(theirs), ours)));
        synonyms.retain(|(theirs, _)| !theirs.is_empty());

        let mut reworded = Vec::new();
        while let Some((first, rest)) = tokens.split_first() {
            let fitting = synonyms
                .iter()
                .filter(|(theirs, _)| tokens.starts_with(theirs));
            if let Some((theirs, ours)) = fitting.max_by_key(|(theirs, _)| theirs.len()) {
                reworded.extend(self.tokenizer.tokens(ours));
                tokens = &tokens[theirs.len()..];
            } else {
                reworded.push(first.clone());
                tokens = rest;
            }
        }
        reworded
    }

    /// `true` if the index knows at least half of the words. An unknown pair of Chinese letters counts half, because it often
    /// only joins two words.
    fn is_on_topic(&self, tokens: &[String]) -> bool {
        let mut evidence = 0.0;
        for token in tokens {
            if self.ranking.knows(token) {
                evidence += 1.0;
            } else if token.starts_with(is_wide) {
                evidence -= 0.5;
            } else {
                evidence -= 1.0;
            }
        }
        evidence >= 0.0
    }
}

impl SearchHit {
    pub fn answer(&self) -> Option<&ShortAnswer> {
        match self {
            Self::Answer(answer) => Some(answer),
            Self::Section(..)
            | Self::Lesson(_)
            | Self::Change(_)
            | Self::Term(..)
            | Self::Definition(..)
            | Self::Exam
            | Self::Worksheet(_) => None,
        }
    }

    /// The name and the meaning of a term of the glossary.
    const fn term(&self) -> Option<(Text, Text)> {
        if let Self::Term(name, meaning) = *self {
            Some((name, meaning))
        } else {
            None
        }
    }

    /// The title, other wordings for it, and the text.
    fn fields<'a>(
        &'a self,
        topics: &'a [AnswerTopic],
        keywords: &'a Keywords,
        lang: Lang,
    ) -> [Vec<&'a str>; 3] {
        match self {
            Self::Answer(answer) => {
                let sources = [&answer.paper, &answer.dissertation].into_iter().flatten();
                let text = sources.map(String::as_str).chain([answer.text.get(lang)]);
                [
                    vec![answer.question.get(lang)],
                    vec![answer.wordings.get(lang)],
                    text.collect(),
                ]
            }
            Self::Section(_, section) => [
                vec![section.heading.get(lang)],
                vec![section.keywords.get(lang)],
                Vec::new(),
            ],
            Self::Lesson(lesson) => {
                let mut wordings = vec![keywords.of_lesson(&lesson.id, lang)];
                for answer in topics.iter().flat_map(|topic| &topic.answers) {
                    if let Some(run) = &answer.run
                        && run.lesson == lesson.id
                    {
                        wordings.extend([answer.question.get(lang), answer.wordings.get(lang)]);
                    }
                }
                [
                    vec![lesson.title.get(lang)],
                    wordings,
                    texts_of_cards(lesson, lang),
                ]
            }
            Self::Change(change) => {
                let defined = definition(*change);
                let text = vec![
                    change.name(),
                    defined.wording.get(lang),
                    defined.reason.get(lang),
                ];
                [vec![defined.title.get(lang)], Vec::new(), text]
            }
            Self::Term(name, meaning) | Self::Definition(name, meaning) => {
                [vec![name.get(lang)], Vec::new(), vec![meaning.get(lang)]]
            }
            Self::Exam => [Vec::new(), Vec::new(), vec![EXAM_WORDS.get(lang)]],
            Self::Worksheet(worksheet) => [
                Vec::new(),
                Vec::new(),
                vec![worksheet.title.get(lang), WORKSHEET_WORDS.get(lang)],
            ],
        }
    }
}

/// Many people add "Raft" to each search. It then tells no result from another.
fn without_raft(mut tokens: Vec<String>) -> Vec<String> {
    if tokens.iter().any(|token| token != "raft") {
        tokens.retain(|token| token != "raft");
    }
    tokens
}

fn texts_of_cards(lesson: &Lesson, lang: Lang) -> Vec<&str> {
    let mut texts = vec![lesson.chapter.get(lang)];
    for card in &lesson.cards {
        texts.extend([card.text.get(lang), card.why.get(lang)]);
        if let Task::Predict { ask, .. } | Task::Do { ask, .. } = &card.task {
            texts.push(ask.get(lang));
        }
    }
    texts
}
