//! A text of a lesson in the languages that its author wrote, with names of nodes filled in.

use std::sync::{Arc, OnceLock};

use flotilla_locales::{AFTER_CONTEXT, Mentions, key};
use flotilla_raft::NodeId;
use flotilla_text::i18n::{Lang, Section};

use crate::scenario::resolve;
use crate::scenario::script::NodeSelector;
use crate::sim::World;

/// A text for each language; all are `None` if the author wrote nothing.
#[derive(Clone, Default, Debug)]
pub struct Phrase(
    pub [Option<Arc<str>>; Lang::ALL.len()],
    Option<Arc<CourseText>>,
);

impl PartialEq for Phrase {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0
    }
}

impl Eq for Phrase {}

/// An English text as the translations of the course know it.
#[derive(Debug)]
struct CourseText {
    key: u32,
    servers: Mentions,
    /// The translations that were asked for, with this text's names of servers.
    translations: [OnceLock<String>; Lang::ALL.len()],
}

impl CourseText {
    fn new(english: &str, context: &str) -> Self {
        let source = format!("{context}{AFTER_CONTEXT}{english}");
        let servers = Mentions::of(&source);
        Self {
            key: key(&servers.normalize(&source)),
            servers,
            translations: Lang::ALL.map(|_| OnceLock::new()),
        }
    }

    fn get(&self, lang: Lang) -> Option<&str> {
        let translation = lang.translation(Section::Course, self.key)?;
        Some(self.translations[lang as usize].get_or_init(|| self.servers.restore(translation)))
    }
}

impl Phrase {
    pub(crate) fn plain(text: &str) -> Self {
        Self(Lang::ALL.map(|_| Some(text.into())), None)
    }

    /// The translations of the course apply only to the same English in the same `context`, such as `lesson/card`.
    pub(crate) fn new(texts: [Option<Arc<str>>; Lang::ALL.len()], context: &str) -> Self {
        let english = texts[Lang::English as usize].as_ref();
        let in_course = english.map(|english| Arc::new(CourseText::new(english, context)));
        Self(texts, in_course)
    }

    pub fn english(text: &str, context: &str) -> Self {
        let texts = Lang::ALL.map(|lang| (lang == Lang::English).then(|| text.into()));
        Self::new(texts, context)
    }

    /// The author's text in this language, or else the course's translation, or else the author's first text.
    pub fn get(&self, lang: Lang) -> &str {
        let own = self.0[lang as usize].as_deref();
        own.or_else(|| self.1.as_ref()?.get(lang))
            .or_else(|| self.0.iter().find_map(Option::as_deref))
            .unwrap_or_default()
    }

    /// The text, with `{leader}` and `{follower}` replaced by names.
    pub fn say(&self, lang: Lang, names: &Placeholders) -> String {
        let text = self.get(lang).to_owned();
        Placeholders::WORDS
            .iter()
            .zip(names.0)
            .fold(text, |text, (word, node)| {
                let name = node.map_or_else(|| "–".to_owned(), |id| id.to_string());
                text.replace(word, &name)
            })
    }

    /// A placeholder in the text for which there is no node.
    pub fn unnamed(&self, names: &Placeholders) -> Option<&'static str> {
        for (word, node) in Placeholders::WORDS.into_iter().zip(names.0) {
            if node.is_none() && self.0.iter().flatten().any(|text| text.contains(word)) {
                return Some(word);
            }
        }
        None
    }

    /// `true` if the author wrote nothing.
    pub fn is_empty(&self) -> bool {
        self.0.iter().all(Option::is_none)
    }
}

/// The nodes that stand for `{leader}` and `{follower}`: those that a step would mean when the card opens.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Placeholders([Option<NodeId>; 2]);

impl Placeholders {
    /// The placeholders in a text.
    pub(crate) const WORDS: [&'static str; 2] = ["{leader}", "{follower}"];

    pub fn of(world: &World) -> Self {
        let selectors = [NodeSelector::Leader, NodeSelector::Follower];
        Self(selectors.map(|selector| resolve::one(selector, world).ok()))
    }
}
