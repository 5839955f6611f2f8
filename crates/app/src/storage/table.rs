//! Everything that the browser stores. [`Storage`](super::Storage) takes no other key.

use crate::host::StorageArea;

/// Decides what *Export progress*, *Import progress* and *Delete progress* do with a value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Owner {
    /// A setting, or the page's own bookkeeping.
    Page,
    /// Something that anybody makes in the lab, or types.
    User,
    Lecturer,
    /// Only these values travel in a progress file, so only they merge. Of all others, the last write holds.
    Student(Merge),
}

/// The way in which an imported value joins the browser's.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Merge {
    /// The newer value holds.
    Whole,
    /// A line for each card. The newer line holds, the fewer actions, and the further bookmark.
    Cards,
    /// A level for each kind of exercise. The newer value holds where both have practised.
    Levels,
    /// A line for each card and student. The newer line holds, but the earlier answer to a question or an exercise.
    Work,
}

/// The way in which a value that the browser has refused meets one that another tab has stored since.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Sharing {
    /// The other tab's value holds, because it is the later one.
    Whole,
    /// The lines of both tabs hold.
    Lines(Merge),
    /// The texts of both tabs hold.
    Shelf,
    /// The code that writes the value first shelves, adopts or merges the other tab's. So only that code may try again.
    Guarded,
}

macro_rules! table {
    ($($(#[$doc:meta])* $row:ident: $name:literal, $area:ident, $owner:expr $(, $sharing:ident)?;)*) => {
        /// A row of the table. If its name ends in `-` or `/`, an id follows.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Stored {
            $($(#[$doc])* $row,)*
        }

        impl Stored {
            const ALL: &[Self] = &[$(Self::$row),*];

            const fn row(self) -> (&'static str, StorageArea, Owner) {
                use Owner::*;
                match self {
                    $(Self::$row => ($name, StorageArea::$area, $owner),)*
                }
            }

            const fn marked_sharing(self) -> Sharing {
                match self {
                    $($(Self::$row => Sharing::$sharing,)?)*
                    _ => Sharing::Whole,
                }
            }
        }
    };
}

table! {
    /// `start.js` reads it.
    Language: "flotilla-language", Browser, Page;
    /// The manual's `theme.js` reads it.
    Theme: "flotilla-theme", Browser, Page;
    Shortcuts: "flotilla-shortcuts", Browser, Page;
    PictureKey: "flotilla-key", Browser, Page;
    Indices: "flotilla-indices", Browser, Page;
    TrueTime: "flotilla-true-time", Browser, Page;
    Speed: "flotilla-speed", Browser, Page;
    DetailsOpen: "flotilla-details", Browser, Page;
    DetailsTab: "flotilla-details-tab", Browser, Page;
    DetailsWidth: "flotilla-details-width", Browser, Page;
    /// Tests whether the browser stores anything.
    Probe: "flotilla-probe", Browser, Page;
    /// The address at which this tab has panicked.
    Panicked: "flotilla-panicked", Tab, Page;
    /// The time at which each part of a student's values last changed.
    Changed: "flotilla-changed", Browser, Page;
    /// The name of the student at the browser.
    LastName: "flotilla-student", Browser, Page;
    /// The id of the student who last worked on a lesson.
    LastStudent: "flotilla-student-", Browser, Page;
    /// Present once the practice of a worksheet has been set apart from its homework.
    PracticeApart: "flotilla-practice-", Browser, Page;
    /// The pass through a set of *Be the server*.
    Round: "flotilla-round", Tab, Page;
    /// Pages without lessons marked a visit with it.
    Visited: "flotilla-tour", Browser, Page;

    LabRun: "flotilla-lab-run", Browser, User, Guarded;
    LabRunOfTab: "flotilla-lab-run", Tab, User;
    PreviousLabRun: "flotilla-lab-run-previous", Tab, User;
    EarlierLabRuns: "flotilla-lab-runs-earlier", Browser, User, Shelf;
    EditorTexts: "flotilla-drafts", Browser, User, Shelf;
    EditorTextOfTab: "flotilla-draft", Tab, User;
    /// The one draft of pages without a shelf of them.
    OlderEditorText: "flotilla-draft", Browser, User;
    /// The text of the file that was opened last.
    FileText: "flotilla-text", Tab, User;
    ShownLogs: "flotilla-question", Tab, User;
    TypedLogs: "flotilla-typed-logs", Browser, User, Shelf;
    /// The one run of pages without places.
    OlderRun: "flotilla-run", Browser, User;
    OlderRunOfTab: "flotilla-run", Tab, User;
    OlderRunAddress: "flotilla-run-address", Tab, User;
    /// Present if that run came from a link, and the user has not acted on it.
    OlderRunIsGuest: "flotilla-run-guest", Tab, User;

    TeachRun: "flotilla-teach-run", Browser, Lecturer, Guarded;
    TeachRunOfTab: "flotilla-teach-run", Tab, Lecturer;
    PreviousTeachRun: "flotilla-teach-run-previous", Tab, Lecturer;
    EarlierTeachRuns: "flotilla-teach-runs-earlier", Browser, Lecturer, Shelf;
    Lecture: "flotilla-lecture", Browser, Lecturer, Guarded;
    LectureOfTab: "flotilla-lecture", Tab, Lecturer;
    EarlierLectures: "flotilla-lectures-earlier", Browser, Lecturer, Shelf;
    /// The number and the address of the slide that was shown last.
    LeftSlide: "flotilla-slide", Browser, Lecturer;
    HomeworkDraft: "flotilla-homework-draft", Browser, Lecturer, Guarded;
    EarlierDrafts: "flotilla-homework-earlier", Browser, Lecturer, Shelf;
    Assignment: "flotilla-assignment", Tab, Lecturer;
    Marks: "flotilla-marks/", Browser, Lecturer, Guarded;

    /// `bookmark.js` adds the lines of the chapters and of their questions.
    Progress: "flotilla-lessons", Browser, Student(Merge::Cards);
    /// The id of a lesson's last open card. For a custom lesson, its text follows on the next line.
    LastCard: "flotilla-card-", Browser, Student(Merge::Whole);
    LastSeed: "flotilla-seed-", Browser, Student(Merge::Whole);
    ChallengeAttempt: "flotilla-attempt/", Tab, Student(Merge::Whole);
    Levels: "flotilla-practice", Browser, Student(Merge::Levels);
    Solutions: "flotilla-homework", Browser, Student(Merge::Work);
    Attempts: "flotilla-homework-attempts", Browser, Student(Merge::Work);
    Replies: "flotilla-homework-replies", Browser, Student(Merge::Work);
    PinnedSteps: "flotilla-homework-steps", Browser, Student(Merge::Work);
    Ticks: "flotilla-homework-ticks", Browser, Student(Merge::Work);
}

impl Stored {
    pub const fn name(self) -> &'static str {
        self.row().0
    }

    pub const fn area(self) -> StorageArea {
        self.row().1
    }

    /// The way in which a student's value merges. `None` for all other values.
    pub(crate) const fn merge(self) -> Option<Merge> {
        match self.row().2 {
            Owner::Student(merge) => Some(merge),
            Owner::Page | Owner::User | Owner::Lecturer => None,
        }
    }

    pub(super) const fn sharing(self) -> Sharing {
        match self.merge() {
            Some(merge @ (Merge::Cards | Merge::Work)) => Sharing::Lines(merge),
            Some(Merge::Whole | Merge::Levels) | None => self.marked_sharing(),
        }
    }

    /// `true` for the values of a student or a lecturer.
    pub(super) const fn is_coursework(self) -> bool {
        match self.row().2 {
            Owner::Student(_) | Owner::Lecturer => true,
            Owner::Page | Owner::User => false,
        }
    }

    pub(crate) fn of(self, id: &str) -> StorageKey {
        StorageKey {
            row: self,
            id: id.to_owned(),
        }
    }

    /// The first row that has a key with this name.
    pub fn named(name: &str) -> Option<Self> {
        Some(StorageKey::named(name).next()?.row)
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct StorageKey {
    pub(crate) row: Stored,
    /// Empty in a row without ids.
    pub(crate) id: String,
}

impl StorageKey {
    /// A tab and the browser can each have a key with this name.
    pub(crate) fn named(name: &str) -> impl Iterator<Item = Self> {
        Stored::ALL.iter().filter_map(move |row| {
            let id = name.strip_prefix(row.name())?;
            let has_ids = row.name().ends_with(['-', '/']);
            (has_ids != id.is_empty()).then(|| row.of(id))
        })
    }

    pub(crate) fn name(&self) -> String {
        format!("{}{}", self.row.name(), self.id)
    }
}

impl From<Stored> for StorageKey {
    fn from(row: Stored) -> Self {
        row.of("")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_two_rows_share_a_key() {
        for &row in Stored::ALL {
            let has_ids = row.name().ends_with(['-', '/']);
            let key = row.of(if has_ids { "id" } else { "" });
            let name = key.name();
            let found = StorageKey::named(&name).filter(|other| other.row.area() == row.area());
            assert_eq!(Vec::from_iter(found), [key]);
        }
    }
}
