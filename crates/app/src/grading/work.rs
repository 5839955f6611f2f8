//! Reads and grades what was handed in. The work is a job, so the page shows its progress and can stop it.

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;
use std::sync::Arc;

use flotilla_course::draft::{FrozenWorksheet, HomeworkDraft, MatchingHomework, ReadyWorksheet};
use flotilla_grading::{
    ClassAnswers, GradedSubmission, Inbox, MAX_BYTES, Problem, Roll, Submission, check_assignment,
};
use flotilla_simulator::scenario::lesson::Lesson;

use super::{Assignment, HomeworkTask};
use crate::host::{PageHost, UserFile};
use crate::job::Job;

/// The shares of the progress bar that end with reading and with grading. Comparing takes the rest.
const READ: f64 = 0.05;
const GRADED: f64 = 0.9;

/// The files of one drop or paste.
pub struct DroppedFiles {
    files: Vec<UserFile>,
    inbox: OnceCell<Inbox>,
}

impl DroppedFiles {
    pub(super) const fn new(files: Vec<UserFile>) -> Self {
        Self {
            files,
            inbox: OnceCell::new(),
        }
    }

    /// The names of the files and folders that the lecturer chose.
    pub fn names(&self) -> Vec<&str> {
        let mut names: Vec<_> = self
            .files
            .iter()
            .filter_map(|file| file.path.split('/').next())
            .collect();
        names.dedup();
        names
    }
}

pub struct Grades {
    pub assignment: Rc<Assignment>,
    pub inbox: Inbox,
    /// The positions of the lists that no later download replaces.
    pub current_lists: Vec<usize>,
    pub rows: Vec<GradedSubmission>,
    /// One for each experiment.
    pub answers: Vec<ClassAnswers>,
    /// The mistake in the assignment, or the limit that the files exceed. Then there are no rows.
    pub refusal: Option<Problem>,
}

impl Grades {
    /// The experiments in which the row has another student's long answer.
    pub fn suspicious_answers(&self, row: usize) -> impl Iterator<Item = &HomeworkTask> {
        let items = self.assignment.experiments.iter().zip(&self.answers);
        items.filter_map(move |(item, answers)| {
            answers.suspicious_rows.contains(&row).then_some(item)
        })
    }

    pub fn has_problem(&self, row: usize) -> bool {
        self.rows[row].problems().next().is_some() || self.suspicious_answers(row).next().is_some()
    }
}

pub struct ClassOutcome {
    /// `None` without an assignment.
    pub(super) grades: Option<Grades>,
    /// An error if an earlier worksheet could not be fetched. Without it, the best match may be another one.
    pub(super) matching: Result<Vec<MatchingHomework>, String>,
}

pub(super) struct ClassJob {
    pub(super) host: Rc<dyn PageHost>,
    pub(super) job: Rc<Job>,
    pub(super) assignment: Option<Rc<Assignment>>,
    /// The homework that the lecturer has put together in this browser.
    pub(super) drafts: Vec<HomeworkDraft>,
    pub(super) inputs: Vec<Rc<DroppedFiles>>,
    /// Results that outlast a stopped job, so that the next one need not compute them again.
    pub(super) finished: Rc<RefCell<Vec<GradedSubmission>>>,
}

impl ClassJob {
    pub(super) async fn run(self) -> ClassOutcome {
        let mut grades = None;
        let unassigned = if let Some(assignment) = &self.assignment {
            let rows = grades.insert(self.grades(assignment).await).rows.iter();
            let others = rows.filter(|row| {
                row.problems()
                    .any(|problem| matches!(problem, Problem::OtherLesson(_)))
            });
            others.map(|row| row.submission.clone()).collect()
        } else {
            self.read_inputs().await.submissions()
        };

        let matching = self.find_homework(&unassigned).await;
        self.job.finish(ClassOutcome { grades, matching }).await
    }

    async fn grades(&self, assignment: &Rc<Assignment>) -> Grades {
        let pause = async || self.job.pause(0.0).await;
        let mistake = check_assignment(&assignment.scenario, &pause).await.err();
        let inbox = match mistake {
            None => self.read_inputs().await,
            Some(_) => Inbox::default(),
        };
        let rows = self.grade(assignment, &inbox).await;

        let mut answers = Vec::new();
        for (experiment, item) in assignment.experiments.iter().enumerate() {
            let homework = &assignment.lesson.id;
            answers.push(ClassAnswers::new(homework, &item.id, experiment, &rows));
            self.job.pause(1.0).await;
        }

        Grades {
            assignment: assignment.clone(),
            current_lists: inbox.current_lists(rows.iter().map(|row| &row.submission)),
            rows,
            answers,
            refusal: mistake.or_else(|| inbox.refusal().cloned()),
            inbox,
        }
    }

    async fn find_homework(
        &self,
        submissions: &[Submission],
    ) -> Result<Vec<MatchingHomework>, String> {
        let mut copies = Vec::new();
        for submission in submissions {
            // A class has few different copies, so equal ones share their memory.
            if let Some(copy) = submission.lesson_copy() {
                let equal_copy = copies.iter().find(|earlier| **earlier == copy).cloned();
                copies.push(equal_copy.unwrap_or(copy));
            }
            self.job.pause(1.0).await;
        }

        // A worksheet may have been handed out in another language than the page shows.
        let is_worksheet = |copy: &Arc<Lesson>| ReadyWorksheet::with_id(&copy.id).is_some();
        if copies.iter().any(is_worksheet) {
            self.host.load_all_translations().await;
        }

        let mut frozen = Vec::new();
        for worksheet in FrozenWorksheet::all() {
            if copies.iter().any(|copy| copy.id == worksheet.id) {
                frozen.push((worksheet, self.host.frozen_worksheet(worksheet).await?));
            }
        }
        Ok(MatchingHomework::all(&copies, &self.drafts, &frozen))
    }

    async fn read_inputs(&self) -> Inbox {
        let mut all = Inbox::default();
        for input in &self.inputs {
            let inbox = match input.inbox.get() {
                Some(inbox) => inbox,
                None => {
                    let inbox = self.read(&input.files).await;
                    input.inbox.get_or_init(|| inbox)
                }
            };
            all.append(inbox.clone());
        }
        all
    }

    async fn read(&self, files: &[UserFile]) -> Inbox {
        let mut inbox = Inbox::default();
        for (place, file) in files.iter().enumerate() {
            if inbox.refusal().is_some() {
                break;
            }
            let done = READ * place as f64 / files.len() as f64;
            let pause = async || self.job.pause(done).await;
            match (file.read)(MAX_BYTES + 1).await {
                Some(bytes) => inbox.add_file(&file.path, &bytes, &pause).await,
                None => inbox.add_unread(&file.path, Problem::Unreadable(file.path.clone())),
            }
            pause().await;
        }
        inbox
    }

    async fn grade(&self, assignment: &Assignment, inbox: &Inbox) -> Vec<GradedSubmission> {
        let submissions = inbox.submissions();
        let count = submissions.len();

        self.finished
            .borrow_mut()
            .resize_with(count, Default::default);
        for (place, submission) in submissions.into_iter().enumerate() {
            if self.finished.borrow()[place].submission != submission {
                let share = place as f64 / count as f64;
                let pause = async || self.job.pause(READ + (GRADED - READ) * share).await;
                let row = GradedSubmission::of(&assignment.scenario, submission, &pause).await;
                self.finished.borrow_mut()[place] = row;
            }
        }

        let mut rows = self.finished.borrow().clone();
        self.mark_repetitions(&mut rows).await;
        rows
    }

    async fn mark_repetitions(&self, rows: &mut [GradedSubmission]) {
        let roll = Roll::new(rows);
        let mut repetitions = Vec::new();
        for place in 0..rows.len() {
            repetitions.push(roll.repetitions(place));
            let share = place as f64 / rows.len() as f64;
            self.job.pause(GRADED + (1.0 - GRADED) * share).await;
        }

        for (row, repetitions) in rows.iter_mut().zip(repetitions) {
            row.repetitions = repetitions;
        }
    }
}
