//! Grades homework with the same code as `flotilla grade`. Nothing is sent anywhere, and only the lecturer's assignment,
//! marks and choices are stored.

mod assignment;
mod handed_in;
mod loose_file;
mod marking;
mod scheme;
mod submission;
mod work;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

pub use assignment::{Assignment, HomeworkTask, ItemPosition};
use flotilla_course::draft::MatchingHomework;
use flotilla_grading::{GradedSubmission, ListChoices, Points, fragments, scaled_points};
use flotilla_simulator::scenario::{self, MAX_FILE_BYTES, Scenario, Step};
use flotilla_timeline::share;
pub use loose_file::{FileRole, LooseFile};
pub use marking::{MarkField, Marking, MarkingMsg, MarkingNote};
pub use scheme::PointScheme;
pub use submission::{HomeworkVerdict, WatchedWork};
use work::ClassJob;
pub use work::{ClassOutcome, DroppedFiles, Grades};

use crate::context::Context;
use crate::drafts::all_drafts;
use crate::files;
use crate::host::{LocalFuture, UserFile};
use crate::job::JobKind;
use crate::note::Note;
use crate::screen::Screen;
use crate::storage::{Storage, Stored};

pub enum GradingMsg {
    AddFiles(Vec<UserFile>),
    /// The only scenario file among the added ones has been read. `None` if it has errors.
    ReadScenario {
        files: Vec<UserFile>,
        place: usize,
        scenario: Option<Box<Scenario>>,
    },
    /// Gives the undecided file at this position its role, or leaves it out.
    Decide(usize, Option<FileRole>),
    Paste(String),
    RemoveInput(usize),
    RemoveAssignment,
    /// Continues a stopped job.
    Continue,
    Graded(Box<ClassOutcome>),
    /// Grades by the matching homework at this position.
    UseMatching(usize),
    /// Shows all answers to the experiment at this position, or else the table.
    ReadQuestion(Option<usize>),
    Mark(MarkingMsg),
    /// Shows the same item of the next student, or of the previous one.
    WatchNeighbour {
        back: bool,
    },
    GradedLink(Box<HomeworkVerdict>),
    ShowOnlyProblems(bool),
    /// Saves the table, or the list at this position. `site` is the page's URL, for the links in the file.
    Save {
        list: Option<usize>,
        site: String,
    },
    WatchRow(usize, Option<usize>),
    WatchTask(usize),
    /// Shows the watched student's notes on an experiment, at one of their moments.
    ReadNotes {
        experiment: usize,
        moment: usize,
    },
    DismissVerdict,
}

pub struct Grading {
    /// The lecturer's own assignment.
    pub assignment: Option<Rc<Assignment>>,
    /// The name of a file that was given as the assignment, but is none.
    pub no_assignment: Option<String>,
    /// These count for nothing until the lecturer says what they are.
    pub undecided: Vec<LooseFile>,
    /// One for each drop or paste.
    pub inputs: Vec<Rc<DroppedFiles>>,
    /// The number of pasted texts so far, which names the next one.
    pasted: usize,
    finished: Rc<RefCell<Vec<GradedSubmission>>>,
    /// `None` until all inputs are graded.
    pub grades: Option<Rc<Grades>>,
    /// The homework of the submissions that do not belong to the assignment.
    pub matching: Vec<MatchingHomework>,
    /// The position of the experiment whose answers stand in the table's place.
    pub question: Option<usize>,
    pub marking: Marking,
    /// The marks of the other homework of this visit, by its `id`. The browser may have refused them.
    other_markings: BTreeMap<String, Marking>,
    pub shows_only_problems: bool,
    pub watched: WatchedWork,
}

/// Work that ends in a message.
type Work = Option<LocalFuture<GradingMsg>>;

impl Grading {
    pub(crate) fn restore(cx: &Context) -> Self {
        let text = cx.storage.recall(Stored::Assignment);
        let scenario = text.and_then(|text| scenario::parse(&text).ok());
        Self {
            assignment: scenario.as_ref().and_then(Assignment::of),
            no_assignment: None,
            undecided: Vec::new(),
            inputs: Vec::new(),
            pasted: 0,
            finished: Rc::default(),
            grades: None,
            matching: Vec::new(),
            question: None,
            marking: Marking::default(),
            other_markings: BTreeMap::new(),
            shows_only_problems: false,
            watched: WatchedWork::new(cx.host.clock()),
        }
    }

    /// The points that go into the table and the lists. `None` while a field has no number.
    pub fn scheme(&self) -> Option<PointScheme> {
        let mut scheme = self.unscaled_scheme()?;
        if let Some(total) = self.scaled_total()
            && let Some(values) = scaled_points(&scheme.values(), total)
        {
            scheme.scale_to(values);
        }
        Some(scheme)
    }

    /// The maxima of the lists to complete.
    pub fn maxima(&self) -> Vec<Points> {
        let Some(grades) = &self.grades else {
            return Vec::new();
        };
        let maximum = |&list: &usize| grades.inbox.lists[list].maximum(self.choices(list));
        grades.current_lists.iter().filter_map(maximum).collect()
    }

    /// The total to which the points are scaled. It follows a list whose maximum has changed, and stays without a list.
    pub fn scaled_total(&self) -> Option<Points> {
        let chosen = self.marking.book.choices.scale()?;
        let maxima = self.maxima();
        match maxima.first() {
            Some(&first) if !maxima.contains(&chosen) => Some(first),
            _ => Some(chosen),
        }
    }

    /// The typed points for each task, if the lecturer gives points.
    pub fn typed_points(&self) -> Option<Vec<String>> {
        let lesson = &self.grades.as_ref()?.assignment.lesson;
        self.marking.book.choices.typed_points(lesson)
    }

    /// Like [`Self::scheme`], as the lecturer typed it.
    pub fn unscaled_scheme(&self) -> Option<PointScheme> {
        let typed = self.typed_points().into_iter().flatten();
        let tasks = typed
            .map(|text| Points::of_typed(&text))
            .collect::<Option<_>>()?;

        let mut marked = Vec::new();
        if !self.lacks_task_points() {
            for answers in self.grades.iter().flat_map(|grades| &grades.answers) {
                self.marking.book.value(&answers.card)?;
                marked.extend(answers.marked(&self.marking.book));
            }
        }
        Some(PointScheme {
            tasks,
            marked,
            replaced_grades: self.marking.book.choices.replaced_grades(),
        })
    }

    /// `true` if the homework has tasks without points. The marks alone would be a false total, so they do not count.
    pub fn lacks_task_points(&self) -> bool {
        let assignment = self.assignment.as_ref();
        self.typed_points().is_none() && assignment.is_some_and(|of| !of.tasks.is_empty())
    }

    /// The sum of the values that the lecturer has given to experiments.
    pub fn value_of_experiments(&self) -> Points {
        let items = self.assignment.iter().flat_map(|of| &of.experiments);
        items
            .filter_map(|item| self.marking.book.value(&item.id))
            .sum()
    }

    /// The path and the text of each dropped file of marks that the lecturer has not opened.
    pub fn unopened_mark_files(&self) -> impl Iterator<Item = &(String, String)> {
        let files = self
            .grades
            .iter()
            .flat_map(|grades| &grades.inbox.mark_files);
        files.filter(|(_, text)| !self.marking.opened_files.contains(text))
    }

    pub fn choices(&self, list: usize) -> ListChoices {
        let list = self
            .grades
            .as_ref()
            .and_then(|grades| grades.inbox.lists.get(list));
        list.map(|list| self.marking.book.choices.of_list(list))
            .unwrap_or_default()
    }

    /// Shows the row that the lecturer watched last, or asks for the files again.
    pub(crate) fn show_submission(&self, cx: &mut Context) {
        if self.watched.verdict.is_some() {
            return cx.show(Screen::Submission);
        }
        cx.show(Screen::Grading);
        if self.inputs.is_empty() {
            cx.note = Some(Note::AsksForSubmissions);
        }
    }

    pub(crate) fn update(&mut self, msg: GradingMsg, cx: &mut Context) -> Work {
        match msg {
            GradingMsg::AddFiles(files) => return self.add_files(files, cx),
            GradingMsg::ReadScenario {
                mut files,
                place,
                scenario,
            } => {
                let file = files.remove(place);
                if let Some(work) = self.sort_out(file, scenario.map(|scenario| *scenario), cx) {
                    files.insert(place, work);
                }
                return self.add_input(files, cx);
            }
            GradingMsg::Decide(place, role) if place < self.undecided.len() => {
                let LooseFile { file, scenario } = self.undecided.remove(place);
                return match role? {
                    FileRole::Assignment => self.start(&scenario, cx),
                    FileRole::Submission => self.add_input(vec![file], cx),
                };
            }
            GradingMsg::Paste(text) => return self.paste(text, cx),
            GradingMsg::RemoveInput(place) if place < self.inputs.len() => {
                self.inputs.remove(place);
                return self.grade(cx);
            }
            GradingMsg::Decide(..) | GradingMsg::RemoveInput(_) => {}
            GradingMsg::RemoveAssignment => {
                self.no_assignment = None;
                self.set_assignment(None, cx);
                return self.grade(cx);
            }

            GradingMsg::Continue => return self.grade(cx),
            GradingMsg::Graded(outcome) => {
                cx.jobs.end(JobKind::GradeClass);
                self.grades = outcome.grades.map(Rc::new);
                cx.note.take_if(|note| matches!(note, Note::Unfetched(_)));
                self.matching = outcome.matching.unwrap_or_else(|why| {
                    cx.note = Some(Note::Unfetched(why));
                    Vec::new()
                });
                if let Some(grades) = self.grades.clone() {
                    self.turn_to_marks_of(&grades.assignment.lesson.id);
                    self.marking.update(MarkingMsg::Refresh, &grades, cx);
                }
            }
            GradingMsg::UseMatching(position) => {
                let scenario = self.matching.get(position)?.scenario.clone();
                return self.start(&scenario, cx);
            }

            GradingMsg::ReadQuestion(question) => {
                let count = self.grades.as_ref()?.assignment.experiments.len();
                self.question = question.filter(|&position| position < count);
            }
            GradingMsg::Mark(msg) => self.marking.update(msg, self.grades.as_ref()?, cx),
            GradingMsg::WatchNeighbour { back } => self.watch_row(
                self.neighbour(back)?,
                self.watched.task,
                self.watched.experiment,
                cx,
            ),
            GradingMsg::GradedLink(verdict) => {
                cx.jobs.end(JobKind::GradeLink);
                self.watched.verdict = Some(verdict.into());
                self.watched.read_notes(0, 0);
            }

            GradingMsg::ShowOnlyProblems(only) => self.shows_only_problems = only,
            GradingMsg::Save { list, site } => self.save(list, &site, cx),

            GradingMsg::WatchRow(row, task) => self.watch_row(row, task, 0, cx),
            GradingMsg::ReadNotes { experiment, moment } => {
                self.watched.read_notes(experiment, moment)
            }
            GradingMsg::WatchTask(task) => {
                self.watched
                    .watch(self.watched.verdict.clone()?, Some(task), cx)
            }
            GradingMsg::DismissVerdict => {
                self.watched
                    .verdict
                    .take_if(|verdict| verdict.row.is_none());
            }
        }
        None
    }

    pub(crate) fn retry(&mut self, storage: &Storage) {
        self.marking.retry(storage);
        for marking in self.other_markings.values_mut() {
            marking.retry(storage);
        }
    }

    fn turn_to_marks_of(&mut self, homework: &str) {
        let left = std::mem::take(&mut self.marking);
        self.other_markings.insert(left.book.homework.clone(), left);
        self.marking = self
            .other_markings
            .remove(homework)
            .unwrap_or_else(|| Marking::new(homework));
    }

    /// The row after the watched one, or before it, among the listed rows that have work to watch.
    pub fn neighbour(&self, back: bool) -> Option<usize> {
        let watched = self.watched.verdict.as_ref()?.row?;
        let grades = self.grades.as_ref()?;
        let rows = &grades.rows;
        let lists_all = !self.shows_only_problems || self.question.is_some();
        let mut listed = (0..rows.len())
            .filter(|&row| rows[row].has_results() && (lists_all || grades.has_problem(row)));
        if back {
            listed.rfind(|&row| row < watched)
        } else {
            listed.find(|&row| row > watched)
        }
    }

    /// Shows a student's work on the task, or else on the experiment.
    fn watch_row(&mut self, row: usize, task: Option<usize>, experiment: usize, cx: &mut Context) {
        let Some(grades) = &self.grades else { return };
        let Some(work) = grades.rows.get(row) else {
            return;
        };
        let verdict = HomeworkVerdict {
            work: work.clone(),
            assignment: grades.assignment.clone(),
            is_by_own: true,
            row: Some(row),
        };

        self.watched.watch(Rc::new(verdict), task, cx);
        if task.is_none() {
            self.watched.read_notes(experiment, 0);
        }
    }

    /// Takes the lecturer's own homework for the assignment. A class that is being graded keeps its assignment.
    pub(crate) fn offer_assignment(&mut self, scenario: &Scenario, cx: &mut Context) -> Work {
        let is_in_use = self.assignment.is_some() && !self.inputs.is_empty();
        if !is_in_use && self.take_assignment(scenario, cx) {
            self.grade(cx)
        } else {
            None
        }
    }

    /// Like [`Self::offer_assignment`], for a file that was opened on another screen. With the assignment's `id`, it may
    /// be a student's.
    pub(crate) fn offer_file(&mut self, loose: LooseFile, cx: &mut Context) -> Work {
        let id = loose.scenario.lesson.as_ref().map(|lesson| &lesson.id);
        let Some(assignment) = self
            .assignment
            .as_ref()
            .filter(|own| Some(&own.lesson.id) == id)
        else {
            return self.offer_assignment(&loose.scenario, cx);
        };

        if FileRole::of(&loose.scenario, &assignment.scenario).is_none() {
            self.ask_about(loose);
        }
        None
    }

    /// Takes the file for the assignment, or asks about it. Returns it if it is a submission.
    fn sort_out(
        &mut self,
        file: UserFile,
        scenario: Option<Scenario>,
        cx: &Context,
    ) -> Option<UserFile> {
        let Some(assignment) = &self.assignment else {
            let is_taken = scenario.is_some_and(|scenario| self.take_assignment(&scenario, cx));
            self.no_assignment = (!is_taken).then_some(file.path);
            return None;
        };
        // Its row names the mistake.
        let Some(scenario) = scenario else {
            return Some(file);
        };

        match FileRole::of(&scenario, &assignment.scenario) {
            Some(FileRole::Submission) => return Some(file),
            Some(FileRole::Assignment) => {}
            None => self.ask_about(LooseFile { file, scenario }),
        }
        None
    }

    fn ask_about(&mut self, loose: LooseFile) {
        self.undecided
            .retain(|other| other.file.path != loose.file.path || other.scenario != loose.scenario);
        self.undecided.push(loose);
    }

    /// Shows the grading of this homework.
    pub(crate) fn start(&mut self, scenario: &Scenario, cx: &mut Context) -> Work {
        cx.show(Screen::Grading);
        self.no_assignment = None;
        self.take_assignment(scenario, cx);
        self.grade(cx)
    }

    fn take_assignment(&mut self, scenario: &Scenario, cx: &Context) -> bool {
        if scenario.steps.iter().any(Step::is_by_user) {
            return false;
        }
        let Some(assignment) = Assignment::of(scenario) else {
            return false;
        };
        self.set_assignment(Some(assignment), cx);
        true
    }

    fn set_assignment(&mut self, assignment: Option<Rc<Assignment>>, cx: &Context) {
        // A reload must not bring the earlier assignment back, even if the storage refuses the new one.
        cx.storage.forget(Stored::Assignment);
        if let Some(assignment) = &assignment {
            cx.storage
                .remember(Stored::Assignment, &scenario::write(&assignment.scenario));
        }

        self.assignment = assignment;
        self.finished = Rc::default();
    }

    /// The only scenario file among `files` is read first, because it may be the assignment.
    fn add_files(&mut self, files: Vec<UserFile>, cx: &mut Context) -> Work {
        cx.show(Screen::Grading);
        cx.note = None;

        let mut scenarios = Vec::new();
        for (place, file) in files.iter().enumerate() {
            if file.path.ends_with(".toml") && !file.path.contains('/') {
                scenarios.push(place);
            }
        }
        let [place] = scenarios[..] else {
            return self.add_input(files, cx);
        };

        Some(Box::pin(async move {
            let text = files::text(&files[place], MAX_FILE_BYTES + 1).await;
            let scenario = text
                .and_then(|text| scenario::parse(&text).ok())
                .map(Box::new);
            GradingMsg::ReadScenario {
                files,
                place,
                scenario,
            }
        }))
    }

    /// A link without a name becomes the assignment, if there is none yet.
    fn paste(&mut self, text: String, cx: &mut Context) -> Work {
        if self.assignment.is_none()
            && unsigned_run(&text).is_some_and(|run| self.take_assignment(&run, cx))
        {
            return self.grade(cx);
        }
        self.pasted += 1;
        let file = UserFile::of_bytes(format!("pasted-{}", self.pasted), text.into());
        self.add_input(vec![file], cx)
    }

    fn add_input(&mut self, files: Vec<UserFile>, cx: &mut Context) -> Work {
        if !files.is_empty() {
            self.inputs.push(Rc::new(DroppedFiles::new(files)));
        }
        self.grade(cx)
    }

    /// Replaces the table by one of the present inputs.
    fn grade(&mut self, cx: &mut Context) -> Work {
        cx.jobs.end(JobKind::GradeClass);
        self.grades = None;
        self.matching.clear();
        self.question = None;
        self.watched
            .verdict
            .take_if(|verdict| verdict.row.is_some());
        if self.inputs.is_empty() {
            self.finished = Rc::default();
            return None;
        }
        let class = ClassJob {
            assignment: self.assignment.clone(),
            drafts: all_drafts(&cx.storage),
            host: cx.host.clone(),
            job: cx.start_job(JobKind::GradeClass, String::new()),
            inputs: self.inputs.clone(),
            finished: self.finished.clone(),
        };
        Some(Box::pin(async {
            GradingMsg::Graded(Box::new(class.run().await))
        }))
    }

    fn save(&self, list: Option<usize>, site: &str, cx: &mut Context) {
        let Some(grades) = &self.grades else { return };
        let Some(scheme) = self.scheme() else { return };
        let table = scheme.export(grades, site);
        let separator = grades.inbox.separator();
        match list {
            None => cx.download(
                format!("{}-grades.csv", grades.assignment.lesson.id),
                table.csv(separator),
            ),
            Some(position) => {
                let path = &grades.inbox.lists[position].path;
                let file = path.rsplit('/').next().unwrap_or(path);
                let (stem, extension) = file.rsplit_once('.').unwrap_or((file, "csv"));
                cx.download(
                    format!("{stem}-graded.{extension}"),
                    table.completed_list(position, self.choices(position), separator),
                );
            }
        }
    }
}

/// The run in a text that has one link, unless a student signed it.
fn unsigned_run(text: &str) -> Option<Scenario> {
    let [link] = fragments(text).collect::<Vec<_>>()[..] else {
        return None;
    };
    let shared = share::decode(link)
        .ok()
        .filter(|shared| shared.student.is_none())?;
    shared.branches.into_iter().next()
}
