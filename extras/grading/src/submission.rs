//! The work of one student, before and after grading.

use std::sync::Arc;

use flotilla_course::LabNotes;
use flotilla_course::reply::ANSWERED_BEFORE;
use flotilla_simulator::scenario::lesson::{Lesson, Task};
use flotilla_simulator::scenario::{self, Scenario, Step};
use flotilla_timeline::Moment;
use flotilla_timeline::share::{self, ShareError, SharedRun};

use super::downloads::{self, Download, OtherDownloads};
use super::grade::grade_with_pauses;
use super::limits::MAX_WORKS;
use super::notice::{changed_items, deserve_same_grade};
use super::person::{is_name, shortened};
use super::platform::Account;
use super::{Graded, ItemChange, Person, Points, Problem};

#[derive(Clone, PartialEq, Default)]
pub struct Submission {
    /// The file, and the line in a list.
    pub source: String,
    /// The rest of its line in the list: a name, but also a time or a comment.
    pub listed: String,
    pub person: Person,
    /// The student's name if no link has one.
    pub(super) unsigned: String,
    /// `true` if only the name of the file can stand for the student.
    pub(super) is_named_by_file: bool,
    /// The position of its list in the inbox, and its position among the rows.
    pub(super) row: Option<(usize, usize)>,
    /// The rows of the same account in earlier downloads of a platform's list.
    pub(super) earlier_rows: Vec<(usize, usize)>,
    pub(super) download: Download,
    pub(super) other_downloads: OtherDownloads,
    /// `true` if the name comes from the line above the link. It counts only if the link has that name, too.
    pub(super) is_name_guessed: bool,
    pub(super) account: Option<Account>,
    /// The group that hands in together, or nothing.
    pub(super) group: String,
    /// The fragments of its links, and the files that stand in for links.
    pub(super) links: Vec<Arc<str>>,
    /// The texts of its scenario files.
    pub(super) scenarios: Vec<Arc<str>>,
    /// `true` if it has the address of a card, which is no link to a run.
    pub(super) has_page_address: bool,
    /// `true` if Moodle's worksheet says that the grade cannot be changed.
    pub(super) is_locked: bool,
    /// `true` if Moodle's worksheet says that the student has not submitted the work.
    pub(super) is_draft: bool,
    /// The reasons why files could not be read, or belong to nobody.
    pub(super) problems: Vec<Problem>,
}

impl Submission {
    /// The student's copy of the homework. It may be forged, so nobody is graded by it.
    pub fn lesson_copy(&self) -> Option<Arc<Lesson>> {
        let mut links = self.links.iter().take(MAX_WORKS);
        links.find_map(|link| decode_work(link).ok()?.branches[0].lesson.clone())
    }

    pub(super) const fn has_work(&self) -> bool {
        !self.links.is_empty() || !self.scenarios.is_empty()
    }

    /// Adds more work of the same hand-in, until it is clear that there is too much.
    pub(super) fn merge(&mut self, other: &Self) {
        fn extend<T: Clone + PartialEq>(all: &mut Vec<T>, more: &[T]) {
            for item in more {
                if all.len() <= MAX_WORKS && !all.contains(item) {
                    all.push(item.clone());
                }
            }
        }
        extend(&mut self.links, &other.links);
        extend(&mut self.scenarios, &other.scenarios);
        extend(&mut self.problems, &other.problems);
        self.has_page_address |= other.has_page_address;
    }
}

#[derive(Clone, Default)]
pub struct GradedSubmission {
    pub submission: Submission,
    /// The name from the link, else from the list, else from the file's name. A platform knows who handed in, so its
    /// name replaces one that contradicts it.
    pub student: String,
    /// The name from the link, or nothing.
    pub(super) signed: String,
    /// `true` if the list has a name, and the link has one that agrees with it.
    pub(super) is_signed_as_listed: bool,
    /// The names for which the answered exercises were made. Each link has one.
    pub(super) first_names: Vec<String>,
    /// The replies to questions and exercises, for the link to this work.
    replies: Vec<(String, String)>,
    /// The ids of the cards, in the order of the student's copy.
    seen_cards: Vec<String>,
    /// The fragments of the links that have a name.
    pub(super) signed_links: Vec<Arc<str>>,
    /// One result for each graded card, or none if the submission could not be graded.
    pub graded: Vec<Graded>,
    /// The work on each experiment, or none if the submission could not be graded.
    pub notes: Vec<LabNotes>,
    /// The assignment, if it has only experiments. Then no graded run carries it into a link.
    ungraded: Option<Scenario>,
    /// The problems of this submission alone.
    own_problems: Vec<Problem>,
    /// The problems that the other submissions reveal; see [`Roll`](super::Roll).
    pub repetitions: Vec<Problem>,
    /// The fragment of the link to [`Self::shown_run`].
    pub(super) fragment: Option<String>,
}

impl GradedSubmission {
    /// Opens and grades a submission. It awaits `pause` every few milliseconds.
    pub async fn of(assignment: &Scenario, submission: Submission, pause: &impl AsyncFn()) -> Self {
        let OtherDownloads {
            counted,
            hand_ins,
            newer,
            maybe_newer,
            missing_date: _,
        } = submission.other_downloads.clone();
        let mut row = Self::of_hand_in(assignment, submission, pause).await;
        row.fragment = row.shown_run(None).and_then(|run| share::encode(&run).ok());

        for hand_in in hand_ins {
            let other = Self::of_hand_in(assignment, hand_in.work, pause).await;
            let lesson = assignment.lesson.as_ref();
            let changed_items = lesson.and_then(|lesson| changed_items(lesson, &row, &other));
            let name = downloads::name(&other.submission);

            if hand_in.is_earlier || deserve_same_grade(&row, &other) {
                row.note(Problem::TwoHandIns {
                    counted: counted.clone(),
                    other: name,
                    is_other_earlier: hand_in.is_earlier,
                    changed_items,
                });
            } else {
                row.note(Problem::RivalHandIns {
                    shown: counted.clone(),
                    other: name,
                    changed_items,
                });
            }
        }
        if let Some(other) = newer {
            row.note(Problem::NewerDownload { counted, other });
        } else if let Some(other) = maybe_newer {
            row.note(Problem::MaybeNewerDownload { counted, other });
        }
        row
    }

    async fn of_hand_in(
        assignment: &Scenario,
        submission: Submission,
        pause: &impl AsyncFn(),
    ) -> Self {
        let mut row = Self {
            own_problems: submission.problems.clone(),
            submission,
            ..Self::default()
        };
        let mut works = row.open(assignment, pause).await;
        row.name_student();

        match grade_with_pauses(assignment, &works, pause).await {
            Ok(_) if works.is_empty() => {}
            Ok(graded) => {
                let experiments = assignment
                    .lesson
                    .iter()
                    .flat_map(|lesson| lesson.experiments());
                row.notes = vec![LabNotes::default(); experiments.count()];
                row.ungraded = graded.is_empty().then(|| assignment.clone());
                row.graded = graded;
            }
            Err(problem) => row.own_problems.push(problem),
        }

        row.note_steps();
        if let Some(lesson) = &assignment.lesson
            && row.has_results()
        {
            works.retain(|work| is_of(work, lesson));
            row.note_changes(assignment, lesson, &works);
            for work in works {
                row.note_replies(lesson, work);
            }
            if row.submission.is_draft {
                row.note(Problem::NotSubmitted);
            }
            if row.submission.is_locked {
                row.note(Problem::GradeLocked);
            }
        }
        row
    }

    /// The row of a student whose work is not graded, because the assignment has a mistake.
    pub fn refused(student: String, mistake: Problem) -> Self {
        Self {
            student,
            own_problems: vec![mistake],
            ..Self::default()
        }
    }

    /// Returns the content of the links and files, and takes the name from the links.
    async fn open(&mut self, assignment: &Scenario, pause: &impl AsyncFn()) -> Vec<SharedRun> {
        let links = self.submission.links.clone();
        let scenarios = self.submission.scenarios.clone();
        let mut runs = Vec::new();
        if links.len() + scenarios.len() > MAX_WORKS {
            self.own_problems.push(Problem::TooManyLinks(MAX_WORKS));
            return runs;
        }

        let mut has_unsigned_work = false;
        let mut has_assignment = false;
        for link in links {
            match decode_work(&link) {
                Ok(shared) if is_assignment(&shared, assignment) => has_assignment = true,
                Ok(shared) => {
                    let mut steps = shared.branches.iter().flat_map(|run| &run.steps);
                    if shared.student.is_some() {
                        self.signed_links.push(link);
                    }
                    match shared.student.as_deref().filter(|name| is_name(name)) {
                        Some(name) => self.sign(shortened(name)),
                        None => has_unsigned_work |= steps.any(Step::is_by_user),
                    }
                    runs.push(shared);
                }
                Err(why) => self.own_problems.push(Problem::BadLink(why)),
            }
            pause().await;
        }
        if has_unsigned_work || !runs.is_empty() && self.signed.is_empty() {
            self.own_problems.push(Problem::Unsigned);
        }

        for text in &scenarios {
            runs.extend(self.open_scenario(text).map(SharedRun::of));
        }

        if runs.is_empty() && self.own_problems.is_empty() {
            self.own_problems.push(if has_assignment {
                Problem::AssignmentLink
            } else if self.submission.has_page_address {
                Problem::PageAddress
            } else {
                Problem::NoLink
            });
        }
        runs
    }

    fn sign(&mut self, name: String) {
        let earlier = Person {
            name: std::mem::replace(&mut self.signed, name.clone()),
            ..Person::default()
        };
        if self.submission.group.is_empty() && !earlier.may_sign_as(&name) {
            self.own_problems
                .push(Problem::TwoStudents(earlier.name, name));
        }
    }

    /// Compares the name in the link with the listed one.
    fn name_student(&mut self) {
        let submission = &mut self.submission;
        let is_signed = !self.signed.is_empty();
        let differs = is_signed && !submission.person.may_sign_as(&self.signed);
        self.is_signed_as_listed =
            is_signed && !differs && submission.person.can_compare(&self.signed);
        // One member signs for a group.
        if differs && submission.group.is_empty() {
            self.own_problems.push(Problem::NamesDiffer {
                signed: self.signed.clone(),
                listed: submission.person.name.clone(),
            });
        }
        if submission.is_name_guessed && !self.is_signed_as_listed {
            submission.person.name.clear();
        }
        self.student = if !is_signed {
            submission.unsigned.clone()
        } else if differs && submission.account.is_some() {
            submission.person.name.clone()
        } else {
            self.signed.clone()
        };
    }

    fn open_scenario(&mut self, text: &str) -> Option<Scenario> {
        let why = match scenario::parse(text) {
            Ok(run) => return Some(run),
            Err(errors) => errors.first().map(ToString::to_string),
        };
        let problem = Problem::NoScenario(why.unwrap_or_default());
        self.own_problems.push(problem);
        None
    }

    /// Notes the steps that were impossible or too early.
    fn note_steps(&mut self) {
        let failed = self.graded.iter().filter_map(|task| task.failed.clone());
        // A step that cannot be done fails in the run of each task.
        for problem in failed.map(|(at, why)| Problem::StepFailed(at, why)) {
            if !self.own_problems.contains(&problem) {
                self.own_problems.push(problem);
            }
        }
        if let Some(early @ 1..) = self.graded.iter().map(|task| task.early).max() {
            self.own_problems.push(Problem::EarlySteps(early));
        }
    }

    /// Adds a problem once.
    fn note(&mut self, problem: Problem) {
        if !self.own_problems.contains(&problem) {
            self.own_problems.push(problem);
        }
    }

    /// Notes the items that were different in the student's copies.
    fn note_changes(&mut self, assignment: &Scenario, lesson: &Lesson, works: &[SharedRun]) {
        if let Some(copy) = works
            .last()
            .and_then(|work| work.branches[0].lesson.as_ref())
        {
            self.seen_cards = copy.cards.iter().map(|card| card.id.clone()).collect();
        }

        let cards = (1..).zip(&lesson.cards);
        for (number, card) in cards.filter(|(_, card)| card.is_handed_in()) {
            let mut changes = Vec::from_iter(
                works
                    .iter()
                    .map(|work| ItemChange::of(card, assignment, work)),
            );
            // A student can hand in a link from before the item was added, and a later one.
            if changes
                .iter()
                .any(|change| *change != Some(ItemChange::Added))
            {
                changes.retain(|change| *change != Some(ItemChange::Added));
            }

            for change in changes.into_iter().flatten() {
                self.note(Problem::ChangedItem {
                    number,
                    card: card.id.clone(),
                    change,
                });
            }
        }
    }

    /// `true` if none of the student's copies has the item with this `id`.
    pub(super) fn never_saw(&self, id: &str) -> bool {
        self.own_problems.iter().any(|problem| {
            matches!(problem, Problem::ChangedItem { card, change: ItemChange::Added, .. } if card == id)
        })
    }

    /// Keeps the replies that were graded, and notes those for which the assignment has no card.
    fn note_replies(&mut self, lesson: &Lesson, work: SharedRun) {
        for (id, reply) in work.replies {
            if reply.is_empty() {
                continue;
            }

            if id == ANSWERED_BEFORE {
                let cards = (1..).zip(&lesson.cards);
                let cards = cards.filter(|(_, card)| reply.split(' ').any(|id| id == card.id));
                let numbers = Vec::from_iter(cards.map(|(number, _)| number));
                if !numbers.is_empty() {
                    self.note(Problem::AnsweredBefore(numbers));
                }
                self.replies.push((id, reply));
                continue;
            }

            if let Some(place) = lesson.experiments().position(|card| card.id == id) {
                match LabNotes::of_reply(&reply) {
                    Some(notes) => self.notes[place] = notes,
                    None => self.note(Problem::ChangedCard(id.clone())),
                }
                self.replies.push((id, reply));
                continue;
            }

            let Some(card) = lesson.graded_cards().find(|card| card.id == id) else {
                // A link can name any number of cards.
                if self.own_problems.len() < MAX_WORKS {
                    self.note(Problem::UnknownCard(shortened(&id)));
                }
                continue;
            };
            if card.task.is_exercise()
                && let Some(name) = &work.first_name
                && !self.first_names.contains(name)
            {
                self.first_names.push(name.clone());
            }
            if !matches!(card.task, Task::Do { .. }) {
                self.replies.push((id, reply));
            }
        }
    }

    /// The student as the lecturer looks them up in a platform's list, which may have namesakes.
    pub(super) fn listed_student(&self) -> String {
        let name = match self.submission.person.name.as_str() {
            "" => self.student.as_str(),
            listed => listed,
        };
        match &self.submission.account {
            Some(Account { number, .. }) if !number.is_empty() => format!("{name} (ID {number})"),
            Some(_) | None => name.to_owned(),
        }
    }

    /// The number of a card in the student's copy, or else in the assignment.
    pub(super) fn number_as_seen(&self, id: &str, assignment: &Scenario) -> usize {
        let mut cards = assignment.lesson.iter().flat_map(|lesson| &lesson.cards);
        let seen = self.seen_cards.iter().position(|seen| seen == id);
        let place = seen.or_else(|| cards.position(|card| card.id == id));
        place.unwrap_or_default() + 1
    }

    pub fn problems(&self) -> impl Iterator<Item = &Problem> {
        self.own_problems.iter().chain(&self.repetitions)
    }

    /// `true` if it is not certain that the student has handed this work in. One of the problems says why.
    pub fn is_in_doubt(&self) -> bool {
        self.problems().any(Problem::raises_doubt)
    }

    /// `true` if the work has results or notes, even if it is in doubt.
    pub fn has_results(&self) -> bool {
        !self.graded.is_empty() || !self.notes.is_empty()
    }

    /// `true` if the work could be graded, and is not in doubt.
    pub fn has_grade(&self) -> bool {
        self.has_results() && !self.is_in_doubt()
    }

    /// The number of tasks that the student met.
    pub fn met(&self) -> usize {
        self.graded.iter().filter(|task| task.is_met()).count()
    }

    /// The sum of the points of the tasks that were met. The lecturer decides about a damaged link, about work in doubt,
    /// and about a task that the student never saw. So these give `None`, and not 0.
    pub(super) fn earned(&self, points: &[Points]) -> Option<Points> {
        if !self.has_grade() {
            return None;
        }

        let mut sum = Points(0);
        for (task, worth) in self.graded.iter().zip(points) {
            if worth.0 > 0 && self.never_saw(&task.card) {
                return None;
            }
            if task.is_met() {
                sum.0 += worth.0;
            }
        }
        Some(sum)
    }

    /// The graded work, with a branch for each task, at the opening of the card at this position. The default is the
    /// first task that was not met, or else the first one. Without tasks, the only branch is the first card's scenario.
    pub fn shown_run(&self, card: Option<usize>) -> Option<SharedRun> {
        let mut tasks = Vec::from_iter(
            self.graded
                .iter()
                .filter(|graded| graded.answered.is_none()),
        );
        let branches = tasks.iter().enumerate();
        let branches = branches.map(|(branch, task)| (task.card.clone(), branch.to_string()));
        let replies = branches.chain(self.replies.iter().cloned()).collect();
        let student = Some(self.student.clone()).filter(|student| !student.is_empty());

        if let Some(assignment) = &self.ungraded {
            return Some(SharedRun {
                student,
                replies,
                ..SharedRun::of(assignment.clone())
            });
        }

        if tasks.is_empty() {
            tasks.push(self.graded.first()?);
        }
        let shown = match card.and_then(|index| self.graded.get(index)) {
            Some(wanted) => tasks.iter().position(|task| task.card == wanted.card),
            None => tasks.iter().position(|task| !task.is_met()),
        };
        let shown = shown.unwrap_or(0);

        let openings = tasks.iter().map(|task| {
            let (at, tick) = task.opened;
            Moment { at, tick }
        });
        let (at, tick) = tasks[shown].opened;
        Some(SharedRun {
            branches: tasks.iter().map(|task| task.run.clone()).collect(),
            ends: openings.collect(),
            shown,
            tick,
            at,
            student,
            first_name: self.first_names.first().cloned(),
            replies,
            ..SharedRun::of(tasks[shown].run.clone())
        })
    }
}

fn decode_work(work: &str) -> Result<SharedRun, ShareError> {
    if share::is_work_file(work) {
        share::decode_file(work)
    } else {
        share::decode(work)
    }
}

fn is_of(work: &SharedRun, lesson: &Lesson) -> bool {
    let copy = work.branches[0].lesson.as_ref();
    copy.is_some_and(|copy| copy.id == lesson.id)
}

/// `true` for the link that students get: it has no name, no reply and no step of theirs.
fn is_assignment(link: &SharedRun, assignment: &Scenario) -> bool {
    let mut steps = link.branches.iter().flat_map(|run| &run.steps);
    let is_blank =
        link.student.is_none() && link.replies.is_empty() && !steps.any(Step::is_by_user);
    is_blank && assignment.lesson.iter().any(|lesson| is_of(link, lesson))
}
