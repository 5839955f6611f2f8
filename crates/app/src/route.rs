//! Parses and prints every address of the page. An address is the part of the URL after `#`.

use std::fmt;

use flotilla_course::{LessonSeries, SearchIndex};
use flotilla_exam::{Claim, EntryId, ExerciseId};
use flotilla_raft::{LogIndex, NodeId, Term};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use crate::settings::StartingPoint;
use crate::slide_choice::SlideChoice;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Route {
    Lab,
    /// The lab with the settings of a starting point.
    Start(StartingPoint),
    /// The lab with two timers that end together.
    Race,
    /// The run of the link, or else the lab's, beside the change with this name. Without a name, the user chooses one.
    WhatIf {
        change: String,
        link: Option<String>,
    },
    /// A whole run or lecture. Its content decides the place.
    Link(String),
    /// Raft with the changes that this text names, or with the clause of this name in sight.
    Rules(String, RulesStage),
    /// The end of the run that demonstrates the change with this name.
    Rule(String),
    Contents,
    AllLessons,
    /// The results for these words, or else all questions.
    Search(String),
    Challenges,
    /// Has the id of a set or of a question, or nothing for the next open question.
    BeTheServer(String),
    Recap(LessonSeries),
    Card(CardRoute),
    /// A question in *Review missed questions*. Those of *Be the server* have `be-the-server` as their lesson.
    Review(CardRoute),
    Exam(ExamRoute),
    Proof(Proven, ExamRoute),
    YourRaft,
    Report,
    ExampleLog,
    Teach,
    Prepare,
    Present,
    /// Has the address of one of the slides, or nothing for the first.
    Slides(SlideChoice, String),
    Handout(SlideChoice),
    SlideChooser(SlideChoice),
    Composer,
    Grading,
    Submission,
}

/// A dialog or a page over a screen. Its name stands before the screen's address, so *Back* only closes it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Layer {
    /// A student's printable report.
    Report,
    Reach,
    Forecast,
}

impl Layer {
    pub(crate) const fn prefix(self) -> &'static str {
        match self {
            Self::Report => "report/",
            Self::Reach => "reach-these-logs/",
            Self::Forecast => "what-happens-next/",
        }
    }

    /// The layer that an address names, and the address of the screen under it.
    pub(crate) fn split(address: &str) -> (Option<Self>, &str) {
        [Self::Report, Self::Reach, Self::Forecast]
            .into_iter()
            .find_map(|layer| Some((Some(layer), address.strip_prefix(layer.prefix())?)))
            .unwrap_or((None, address))
    }
}

/// How much of the answer an address gives away.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RulesStage {
    Question,
    Verdict,
    Run,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CardRoute {
    pub lesson: String,
    /// Empty for the first card that the reader has not seen.
    pub card: String,
    /// The lesson came from a file or a link, so only this browser has it.
    pub is_custom: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ExamRoute {
    /// Without a text, the last question stays.
    Question(Option<String>),
    /// Without an id, the practice goes on.
    Exercise(Option<ExerciseId>),
    /// The sheet to print that begins with this exercise.
    Sheet(ExerciseId),
    Damaged,
}

/// The answer that a proof shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Proven {
    Claim(Claim),
    /// The follower's reply to the request of an exercise.
    Reply,
    Repair(RepairChoice),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RepairChoice {
    pub leader: NodeId,
    pub follower: NodeId,
    pub has_shortcut: bool,
}

const FIXED: [(Route, &str); 18] = [
    (Route::Lab, ""),
    (Route::Lab, "lab"),
    (Route::Start(StartingPoint::Three), "lab/three"),
    (Route::Start(StartingPoint::FigureTwo), "lab/figure-2"),
    (Route::Start(StartingPoint::Regions), "lab/regions"),
    (Route::Race, "lab/race"),
    (Route::Contents, "learn"),
    (Route::AllLessons, "lessons"),
    (Route::Challenges, "challenges"),
    (Route::YourRaft, "your-raft"),
    (Route::Report, "your-raft/report"),
    (Route::ExampleLog, "example-log"),
    (Route::Teach, "teach"),
    (Route::Prepare, "teach/prepare"),
    (Route::Present, "teach/present"),
    (Route::Composer, "teach/homework"),
    (Route::Grading, "teach/grade"),
    (Route::Submission, "teach/submission"),
];

impl Route {
    /// Any unknown address counts as a link. Opening it says what is wrong.
    pub fn parse(address: &str) -> Self {
        let (_, address) = Layer::split(address);
        let address = without_punctuation(address);

        if let Some((route, _)) = FIXED.into_iter().find(|(_, fixed)| *fixed == address) {
            return route;
        }
        if let Some(exam) = ExamRoute::parse(address) {
            return Self::Exam(exam);
        }
        if let Some(recap) = Self::parse_recap(address) {
            return recap;
        }

        match address.split_once('/') {
            None if address == "be-the-server" => Self::BeTheServer(String::new()),
            Some(("be-the-server", name)) => Self::BeTheServer(name.to_owned()),
            None if address == "what-if" => Self::WhatIf {
                change: String::new(),
                link: None,
            },
            Some(("what-if", rest)) => {
                let mut parts = rest.splitn(2, '/').map(str::to_owned);
                Self::WhatIf {
                    change: parts.next().unwrap_or_default(),
                    link: parts.next(),
                }
            }

            None if address == "rules" => Self::Rules(String::new(), RulesStage::Question),
            Some(("rules", rest)) => Self::parse_rules(rest),
            Some(("rule", name)) => Self::Rule(name.to_owned()),

            None if address == "search" => Self::Search(String::new()),
            Some(("search", words)) => {
                let words = decode(words).unwrap_or_else(|| words.replace('+', " "));
                // The field has one line.
                Self::Search(SearchIndex::shortened(&words).replace('\n', "/"))
            }

            Some(("lesson", key)) => Self::Card(CardRoute::parse(key)),
            Some(("my-lesson", key)) => Self::Card(CardRoute {
                is_custom: true,
                ..CardRoute::parse(key)
            }),
            Some(("review", key)) => Self::Review(CardRoute::parse(key)),
            Some(("teach", rest)) => {
                Self::parse_slides(rest).unwrap_or_else(|| Self::Link(address.to_owned()))
            }
            Some(("proof", rest)) => {
                Self::parse_proof(rest).unwrap_or(Self::Exam(ExamRoute::Damaged))
            }
            _ => Self::Link(address.to_owned()),
        }
    }

    fn parse_recap(address: &str) -> Option<Self> {
        LessonSeries::all()
            .map(Self::Recap)
            .find(|recap| recap.to_string() == address)
    }

    fn parse_slides(text: &str) -> Option<Self> {
        let (name, slide) = text.split_once('/').unwrap_or((text, ""));
        let choice = SlideChoice::parse(name)?;
        Some(match slide {
            "handout" => Self::Handout(choice),
            "choose" => Self::SlideChooser(choice),
            _ => Self::Slides(choice, slide.to_owned()),
        })
    }

    fn parse_rules(text: &str) -> Self {
        let (names, stage) = match text.split_once('/') {
            Some((names, "verdict")) => (names, RulesStage::Verdict),
            Some((names, "run")) => (names, RulesStage::Run),
            _ => (text, RulesStage::Question),
        };
        // Some programs escape the plus signs of a link.
        Self::Rules(names.replace("%2B", "+"), stage)
    }

    fn parse_proof(text: &str) -> Option<Self> {
        let (proven, exam) = text.split_once('/')?;
        Some(Self::Proof(Proven::parse(proven)?, ExamRoute::parse(exam)?))
    }
}

impl fmt::Display for Route {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Start(StartingPoint::Defaults) => Self::Lab.fmt(f),
            Self::Link(link) => f.write_str(link),
            Self::WhatIf { change, link } => match link {
                Some(link) => write!(f, "what-if/{change}/{link}"),
                None if change.is_empty() => f.write_str("what-if"),
                None => write!(f, "what-if/{change}"),
            },

            Self::Rules(names, _) if names.is_empty() => f.write_str("rules"),
            Self::Rules(names, RulesStage::Question) => write!(f, "rules/{names}"),
            Self::Rules(names, RulesStage::Verdict) => write!(f, "rules/{names}/verdict"),
            Self::Rules(names, RulesStage::Run) => write!(f, "rules/{names}/run"),
            Self::Rule(name) => write!(f, "rule/{name}"),

            Self::Search(words) if words.is_empty() => f.write_str("search"),
            Self::Search(words) => write!(f, "search/{}", encode(words)),
            Self::Recap(series) => match series {
                LessonSeries::Path => f.write_str("lesson/recap"),
                LessonSeries::Topic(index) => write!(f, "lesson/recap/{}", index + 1),
                LessonSeries::Section(section) => write!(f, "lesson/recap/{}", section.anchor),
                LessonSeries::Remaining => f.write_str("lesson/recap/putting-it-together"),
            },
            Self::Card(card) if card.is_custom => write!(f, "my-lesson/{}", card.path()),
            Self::Card(card) => write!(f, "lesson/{}", card.path()),
            Self::Review(card) => write!(f, "review/{}", card.path()),

            Self::Exam(exam) => exam.fmt(f),
            Self::Proof(proven, exam) => write!(f, "proof/{proven}/{exam}"),
            Self::BeTheServer(name) if name.is_empty() => f.write_str("be-the-server"),
            Self::BeTheServer(name) => write!(f, "be-the-server/{name}"),
            Self::Slides(choice, slide) if slide.is_empty() => write!(f, "teach/{choice}"),
            Self::Slides(choice, slide) => write!(f, "teach/{choice}/{slide}"),
            Self::Handout(choice) => write!(f, "teach/{choice}/handout"),
            Self::SlideChooser(choice) => write!(f, "teach/{choice}/choose"),
            fixed => {
                let row = FIXED.into_iter().find(|(route, _)| route == fixed);
                f.write_str(row.expect("every other route is in the table").1)
            }
        }
    }
}

impl CardRoute {
    pub fn of_course(lesson: &str, card: &str) -> Self {
        Self {
            lesson: lesson.to_owned(),
            card: card.to_owned(),
            is_custom: false,
        }
    }

    /// Reads `LESSON` or `LESSON/CARD` as a card of the course.
    pub(crate) fn parse(path: &str) -> Self {
        let (lesson, card) = path.split_once('/').unwrap_or((path, ""));
        let [lesson, card] = [lesson, card].map(|id| decode(id).unwrap_or_else(|| id.to_owned()));
        Self::of_course(&lesson, &card)
    }

    fn path(&self) -> String {
        if self.card.is_empty() {
            encode(&self.lesson)
        } else {
            format!("{}/{}", encode(&self.lesson), encode(&self.card))
        }
    }
}

impl ExamRoute {
    fn parse(address: &str) -> Option<Self> {
        let route = match address.split_once('/') {
            None if address == "logs" => Some(Self::Question(None)),
            None if address == "practice" => Some(Self::Exercise(None)),
            Some(("logs", text)) => decode(text).map(|text| Self::Question(Some(text))),
            Some(("practice", id)) if let Some(id) = id.strip_suffix("/sheet") => {
                id.parse().ok().map(Self::Sheet)
            }
            Some(("practice", id)) => id.parse().ok().map(|id| Self::Exercise(Some(id))),
            _ => return None,
        };
        Some(route.unwrap_or(Self::Damaged))
    }
}

impl fmt::Display for ExamRoute {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Question(None) | Self::Damaged => f.write_str("logs"),
            Self::Question(Some(text)) => write!(f, "logs/{}", encode(text)),
            Self::Exercise(None) => f.write_str("practice"),
            Self::Exercise(Some(id)) => write!(f, "practice/{id}"),
            Self::Sheet(id) => write!(f, "practice/{id}/sheet"),
        }
    }
}

impl Proven {
    fn parse(text: &str) -> Option<Self> {
        let words = Vec::from_iter(text.split('-'));
        let proven = match words[..] {
            ["reply"] => Self::Reply,
            [kind @ ("repair" | "shortcut"), leader, follower] => Self::Repair(RepairChoice {
                leader: parse_server(leader)?,
                follower: parse_server(follower)?,
                has_shortcut: kind == "shortcut",
            }),
            ["occurs"] => Self::Claim(Claim::Occurs),
            ["wins", number] => Self::Claim(Claim::Wins(parse_server(number)?)),
            ["loses", number] => Self::Claim(Claim::Loses(parse_server(number)?)),
            ["lost", index, term] => Self::Claim(Claim::Lost(parse_entry(index, term)?)),
            ["committed", index, term] => Self::Claim(Claim::Committed(parse_entry(index, term)?)),
            _ => return None,
        };
        Some(proven)
    }
}

/// A link in a mail often takes the end of its sentence along. Only typed text can end in these signs by itself.
fn without_punctuation(address: &str) -> &str {
    let has_typed_text = matches!(
        address.split_once('/'),
        Some(("logs" | "proof" | "search", _))
    );
    if has_typed_text {
        address
    } else {
        address.trim_end_matches(['.', ',', ';', ':', '!', '?', ')', ']', '\''])
    }
}

fn parse_server(number: &str) -> Option<NodeId> {
    NodeId::new(number.parse().ok()?)
}

fn parse_entry(index: &str, term: &str) -> Option<EntryId> {
    Some(EntryId {
        index: LogIndex(index.parse().ok()?),
        term: Term(term.parse().ok()?),
    })
}

impl fmt::Display for Proven {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Reply => f.write_str("reply"),
            Self::Repair(choice) => {
                let kind = if choice.has_shortcut {
                    "shortcut"
                } else {
                    "repair"
                };
                write!(
                    f,
                    "{kind}-{}-{}",
                    choice.leader.number(),
                    choice.follower.number()
                )
            }
            Self::Claim(Claim::Occurs) => f.write_str("occurs"),
            Self::Claim(Claim::Wins(id)) => write!(f, "wins-{}", id.number()),
            Self::Claim(Claim::Loses(id)) => write!(f, "loses-{}", id.number()),
            Self::Claim(Claim::Lost(entry)) => write!(f, "lost-{}-{}", entry.index.0, entry.term.0),
            Self::Claim(Claim::Committed(entry)) => {
                write!(f, "committed-{}-{}", entry.index.0, entry.term.0)
            }
        }
    }
}

/// Keeps typed logs readable: a space becomes `+`, and a line break `/`.
fn encode(text: &str) -> String {
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
        .remove(b'-')
        .remove(b'_')
        .remove(b'.')
        .remove(b':')
        .remove(b'(')
        .remove(b')');
    let escaped = utf8_percent_encode(text, ESCAPED).to_string();
    escaped.replace("%20", "+").replace("%0A", "/")
}

/// `None` if the text ends within an escape, or is not UTF-8.
fn decode(text: &str) -> Option<String> {
    for after_percent in text.split('%').skip(1) {
        let hex_digits = after_percent.bytes().take(2).filter(u8::is_ascii_hexdigit);
        if hex_digits.count() != 2 {
            return None;
        }
    }

    let text = text.replace('+', " ").replace('/', "\n");
    Some(percent_decode_str(&text).decode_utf8().ok()?.into_owned())
}
