//! The problems and warnings that accompany the grades. Saved files have them in English; the page translates them.

use std::fmt;

use flotilla_raft::Time;
use flotilla_text::i18n::{Lang, list, paragraph, say};
use flotilla_timeline::share::ShareError;

use super::inbox::has_extension;
use super::{GradingLimit, ItemChange, Similarity};

/// An error in a submission, or an oddity that the lecturer should see. A single string is the path of a file.
#[derive(Clone, PartialEq, Debug)]
pub enum Problem {
    NoLink,
    BadLink(ShareError),
    /// The names in two links of one submission.
    TwoStudents(String, String),
    NamesDiffer {
        signed: String,
        listed: String,
    },
    NoLesson,
    /// The id of that lesson.
    OtherLesson(String),
    OtherServers,
    OtherSeed(u64),
    /// The time and the reason.
    StepFailed(Time, String),
    EarlySteps(usize),
    /// The source of the same student's submission further up in the table.
    Repeated(String),
    /// The source of another submission with the same name, if nothing else tells students apart.
    RepeatedName(String),
    Alike {
        other: String,
        /// The number of further students whose work is alike.
        more: usize,
        task: String,
        steps: Similarity,
    },
    Unreadable(String),
    Empty(String),
    NoText(String),
    Workbook(String),
    NotUnpacked(String),
    /// The path, and the limit in bytes.
    TooLarge(String, usize),
    /// The first mistake in the file.
    NoScenario(String),
    /// An English message of another module or of the system.
    Other(String),
    Unsigned,
    /// The student whose name the link has.
    LinkOfOther(String),
    SameLink {
        other: String,
        /// `true` if the link has the name under which this student is listed.
        is_own: bool,
    },
    /// The name in the path of a platform's file.
    NotListed(String),
    /// The name in the path of a platform's file.
    SeveralGroups(String),
    /// Canvas has hidden the student's name and number.
    Anonymous,
    /// The limit.
    TooManyLinks(usize),
    /// The file with which the class exceeds the limit.
    OverLimit(String, GradingLimit),
    /// The id of the task.
    GoalNeedsNothing(String),
    /// The id of the question.
    NoRightAnswer(String),
    /// The id of a card whose reply does not fit the assignment.
    ChangedCard(String),
    /// The id of a card that only the student's copy has.
    UnknownCard(String),
    /// The exercises were made for a name that is not the student's.
    SameExercises {
        first_name: String,
        other: String,
        /// `true` if it is the name of that other student.
        is_theirs: bool,
    },
    /// The exercises were made for this name, which is nobody's in the class.
    OtherExercises(String),
    /// The student had another version of the lecturer's item, or none.
    ChangedItem {
        /// The first card of the assignment is 1.
        number: usize,
        card: String,
        change: ItemChange,
    },
    /// The numbers of the items that somebody had answered in the student's browser before.
    AnsweredBefore(Vec<usize>),
    /// The student handed in the link that they were given.
    AssignmentLink,
    /// The student handed in the address of a card.
    PageAddress,
    /// Moodle's worksheet says that this row's grade cannot be changed.
    GradeLocked,
    /// Moodle's worksheet calls the work a draft.
    NotSubmitted,
    /// `counted` and `other` name downloads, here and below.
    TwoHandIns {
        counted: String,
        other: String,
        is_other_earlier: bool,
        /// `None` if one of the two cannot be graded.
        changed_items: Option<Vec<String>>,
    },
    /// Two hand-ins would get different grades, and either may be the later one.
    RivalHandIns {
        shown: String,
        other: String,
        changed_items: Option<Vec<String>>,
    },
    NewerDownload {
        counted: String,
        other: String,
    },
    MaybeNewerDownload {
        counted: String,
        other: String,
    },
}

impl Problem {
    /// `true` if the work gets no grade, because it may be somebody else's, outdated, or not meant to be handed in.
    pub(super) const fn raises_doubt(&self) -> bool {
        matches!(
            self,
            Self::TwoStudents(..)
                | Self::LinkOfOther(_)
                | Self::SameLink { is_own: false, .. }
                | Self::NotListed(_)
                | Self::SeveralGroups(_)
                | Self::Anonymous
                | Self::NotSubmitted
                | Self::RivalHandIns { .. }
                | Self::SameExercises {
                    is_theirs: true,
                    ..
                }
        )
    }

    pub fn say(&self, lang: Lang) -> String {
        let consequence = self
            .raises_doubt()
            .then(|| say!(lang, "So this work gets no grade."));
        paragraph([self.fact(lang)].into_iter().chain(consequence), lang)
    }

    fn fact(&self, lang: Lang) -> String {
        match self {
            Self::NoLink => say!(lang, "The submission contains no link."),
            Self::BadLink(why) => say!(lang, "The link cannot be opened: {why}.", why),
            Self::TwoStudents(one, other) => {
                say!(
                    lang,
                    "The submission contains links from two students: {one} and {other}.",
                    one,
                    other
                )
            }
            Self::NamesDiffer { signed, listed } => say!(
                lang,
                "The name in the link is {signed}, but the name in the list is {listed}.",
                signed,
                listed
            ),
            Self::NoLesson => say!(lang, "This run was made outside the assignment."),
            Self::OtherLesson(id) => say!(lang, "This run belongs to another lesson: `{id}`.", id),
            Self::OtherServers => say!(
                lang,
                "The servers in this run differ from those in the assignment."
            ),
            Self::OtherSeed(seed) => say!(
                lang,
                "This run uses seed {seed}, which the assignment does not allow.",
                seed
            ),
            Self::StepFailed(time, why) => say!(
                lang,
                /// `why` is a whole sentence.
                "At {time}: {why}",
                time,
                why
            ),
            &Self::EarlySteps(count) => say!(
                lang,
                "One step does not count, because it was taken before the task began."
                    | "{count} steps do not count, because they were taken before the task began." for count,
                count
            ),
            Self::Repeated(source) => say!(
                lang,
                "This student has another submission: {source}.",
                source
            ),
            Self::RepeatedName(source) => say!(
                lang,
                "Another submission has the same name: {source}. It may be from another student.",
                source
            ),
            Self::Alike {
                other,
                more,
                task,
                steps,
            } => {
                let warning = match *more {
                    0 => say!(
                        lang,
                        "Possible copying: in task {task}, the steps match those of {other}.",
                        task,
                        other
                    ),
                    more => say!(
                        lang,
                        "Possible copying: in task {task}, the steps match those of {other} and one other student."
                            | "Possible copying: in task {task}, the steps match those of {other} and {more} other students." for more,
                        task,
                        other,
                        more
                    ),
                };
                paragraph([warning, steps.say(lang)], lang)
            }
            Self::Unreadable(file) => say!(lang, "{file} cannot be read.", file),
            Self::Empty(file) => say!(lang, "{file} is empty.", file),
            Self::NoText(file) if has_extension(file, &["pdf"]) => say!(
                lang,
                "{file} is a PDF, which cannot be graded. Ask the student for the link from “Hand in…”.",
                file
            ),
            Self::NoText(file) => {
                say!(
                    lang,
                    "{file} is not a text file. Open it yourself and look for a link.",
                    file
                )
            }
            Self::Workbook(file) => say!(lang, "{file} is a spreadsheet. Save it as CSV.", file),
            Self::NotUnpacked(file) => say!(
                lang,
                "{file} cannot be unpacked. Download it again, or unpack it yourself.",
                file
            ),
            Self::TooLarge(file, most) => say!(
                lang,
                "{file} is larger than the limit of {size} MiB.",
                file,
                size = most >> 20
            ),
            Self::NoScenario(why) => say!(lang, "The file is not a valid scenario ({why}).", why),
            Self::Other(message) => message.clone(),
            Self::Unsigned => say!(lang, "The link has no name, so anybody may have made it."),
            Self::LinkOfOther(other) => say!(
                lang,
                "The link has the name of another student: {other}.",
                other
            ),
            Self::SameLink { other, .. } => say!(
                lang,
                "Another submission has the same link: {other}.",
                other
            ),
            Self::NotListed(name) => say!(
                lang,
                "No student in the list has both the name “{name}” and the number of this file. It may be the name of a group.",
                name
            ),
            Self::SeveralGroups(name) => {
                say!(lang, "Several groups have a name like “{name}”.", name)
            }
            Self::Anonymous => say!(
                lang,
                "Canvas marks this assignment anonymously, and its gradebook does not say whose file this is."
            ),
            &Self::TooManyLinks(most) => say!(
                lang,
                "The submission has more than {most} links and scenario files.",
                most
            ),
            Self::OverLimit(file, limit) => {
                let refusal = say!(lang, "{file} exceeds a limit, so nothing is graded.", file);
                paragraph([refusal, limit.say(lang)], lang)
            }
            Self::GoalNeedsNothing(task) => say!(
                lang,
                "The goal of task `{task}` is reached even if a student does nothing. Change the goal, and grade again.",
                task
            ),
            Self::NoRightAnswer(card) => say!(
                lang,
                "Question `{card}` does not have exactly one right answer. Change its answers, and grade again.",
                card
            ),
            Self::ChangedCard(card) => say!(
                lang,
                "The student answered another version of `{card}`. Grade with the assignment that they got.",
                card
            ),
            Self::UnknownCard(card) => say!(
                lang,
                "The work on `{card}` does not count, because the assignment does not grade such an item.",
                card
            ),
            Self::SameExercises {
                first_name, other, ..
            } => say!(
                lang,
                "The exercises were made for the name “{first_name}”, so they are the same as those of {other}.",
                first_name,
                other
            ),
            Self::OtherExercises(first_name) => say!(
                lang,
                "The exercises were made for another name: “{first_name}”.",
                first_name
            ),
            Self::ChangedItem {
                number,
                card,
                change,
            } => {
                let consequence = if *change == ItemChange::Added {
                    say!(lang, "If it is worth points, you must decide the grade.")
                } else {
                    say!(lang, "Your version decides the result.")
                };
                let change = change.say(&format!("{number} (`{card}`)"), lang);
                paragraph([change, consequence], lang)
            }
            Self::AnsweredBefore(items) => say!(
                lang,
                "The student started again, or shares a browser. It had already shown the answers to these items: {items}.",
                items = list(items, lang)
            ),
            Self::AssignmentLink => say!(
                lang,
                "This is the link of the assignment itself, and holds no work. The student must press “Hand in…”, and send the link from there."
            ),
            Self::PageAddress => say!(
                lang,
                "This is the address from the browser's address bar, and holds no work. The student must press “Hand in…”, and send the link from there."
            ),
            Self::GradeLocked => say!(
                lang,
                "Moodle will ignore an uploaded grade, because this student's grade cannot be changed. Unlock it in Moodle's gradebook, or remove its override."
            ),
            Self::NotSubmitted => say!(
                lang,
                "In Moodle, this work is a draft that the student has not submitted."
            ),
            Self::NewerDownload { counted, other } => say!(
                lang,
                "The hand-in in {counted} counts, but {other} is newer. Check whether the student has changed their work.",
                counted,
                other
            ),
            Self::MaybeNewerDownload { counted, other } => say!(
                lang,
                "The hand-in in {counted} counts, but {other} shows an upload that may be newer. Check that you have the student's latest work.",
                counted,
                other
            ),
            Self::TwoHandIns {
                counted,
                other,
                is_other_earlier,
                changed_items,
            } => {
                let choice = if *is_other_earlier {
                    say!(
                        lang,
                        "The hand-in in {counted} replaces an earlier one in {other}.",
                        counted,
                        other
                    )
                } else {
                    say!(
                        lang,
                        "There are two hand-ins, and the files do not tell which is later. The one in {counted} counts, and not the one in {other}.",
                        counted,
                        other
                    )
                };
                with_changes(choice, changed_items.as_deref(), lang)
            }
            Self::RivalHandIns {
                shown,
                other,
                changed_items,
            } => {
                let doubt = say!(
                    lang,
                    "There are two hand-ins, and the files do not tell which is later. Leave out the older download: {shown} or {other}.",
                    shown,
                    other
                );
                with_changes(doubt, changed_items.as_deref(), lang)
            }
        }
    }
}

fn with_changes(sentence: String, items: Option<&[String]>, lang: Lang) -> String {
    let changes = items.map(|items| say_changes(items, lang));
    paragraph([sentence].into_iter().chain(changes), lang)
}

fn say_changes(items: &[String], lang: Lang) -> String {
    match items.len() {
        0 => say!(lang, "No result and no written answer has changed."),
        count => say!(
            lang,
            "The answer to item {items} has changed." | "The answers to {count} items have changed: {items}." for count,
            count,
            items = list(items, lang)
        ),
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.say(Lang::default()))
    }
}

/// Says how a file was read. A `source` is a path and a line.
#[derive(Clone, PartialEq, Debug)]
pub enum FileRemark {
    Title {
        source: String,
        listed: String,
    },
    /// The path of a list, a folder or an archive.
    NoStudent(String),
    Unread(Problem),
    /// The path of a list that is not Unicode, and the name of its likeliest encoding.
    GuessedEncoding(String, &'static str),
    /// A row below the students, such as "Total".
    Summary {
        source: String,
        listed: String,
    },
}

impl FileRemark {
    pub fn say(&self, lang: Lang) -> String {
        match self {
            Self::Title { source, listed } => {
                say!(
                    lang,
                    "{source}: Flotilla treated “{listed}” as a heading, not as a student.",
                    source,
                    listed
                )
            }
            Self::Summary { source, listed } => say!(
                lang,
                "{source}: Flotilla treated “{listed}” as a summary, not as a student.",
                source,
                listed
            ),
            Self::NoStudent(file) => say!(lang, "{file} contains no submissions.", file),
            Self::Unread(problem) => problem.say(lang),
            Self::GuessedEncoding(file, encoding) => say!(
                lang,
                /// `encoding` is a name such as "windows-1252" or "GBK".
                "{file} is not UTF-8, so Flotilla has read it as {encoding}. If a name looks wrong, save the list as CSV UTF-8.",
                file,
                encoding
            ),
        }
    }
}
