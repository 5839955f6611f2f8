//! `flotilla grade`: reads the files, and has the lab grade them on all cores.

use std::io::{self, IsTerminal, Write};
use std::path::{Path, PathBuf};

use flotilla_grading::{
    FileRemark, GradeExport, Gradebook, GradedSubmission, Inbox, List, ListChoices, MAX_BYTES,
    Points, Problem, ReplacedGrades, Roll, Submission, check_assignment, doubt_about_dates,
    has_link, has_page_address, is_clutter, printable,
};
use flotilla_simulator::scenario::{self, MAX_FILE_BYTES, Scenario};
use flotilla_text::i18n::Lang;
use flotilla_text::util::at_once::at_once;
use indicatif::ParallelProgressIterator;
use rayon::prelude::*;

use super::files;
use super::terminal::{FAILED, OK, UNREADABLE, print_to_stderr, progress, unreadable};

#[derive(clap::Args)]
pub struct GradeArguments {
    /// The assignment: a scenario file with a lesson that has homework.
    task: PathBuf,
    /// The students' work. Each argument is a link to a run, a list of such links (one line for each student), a
    /// scenario file, or a ZIP file or folder downloaded from Canvas or Moodle.
    #[arg(required = true, value_name = "SUBMISSION")]
    submissions: Vec<String>,
    /// The address of your Flotilla page. The links in the table then open each student's run there.
    #[arg(
        long,
        value_name = "URL",
        default_value = "",
        hide_default_value = true
    )]
    site: String,
    /// Prints one JSON object for each submission instead of CSV.
    #[arg(long)]
    json: bool,
    /// Also writes a copy of the list of links to this file, with the results in new columns.
    #[arg(long, value_name = "OUT")]
    list: Option<PathBuf>,
    /// The points for each task, such as `2,3.5`. A single number applies to every task. The default is the `points` in the
    /// assignment, if all its graded cards have them. With --list, each student's
    /// total goes into the Grade column of Moodle's worksheet, or into the chosen column of Canvas's gradebook.
    #[arg(long, value_parser = points, value_delimiter = ',')]
    points: Vec<Points>,
    /// The column of Canvas's gradebook that gets the points: the name or the number of the assignment in Canvas.
    #[arg(long, value_name = "ASSIGNMENT", requires = "list")]
    column: Option<String>,
    /// Scales the points, so that they add up to the maximum in Moodle's worksheet or in the chosen column of Canvas.
    #[arg(long, requires = "list")]
    scale: bool,
    /// Tells each student their results, in the feedback column of Moodle's worksheet.
    #[arg(long, requires = "list")]
    feedback: bool,
    /// Replaces the grades in the list that differ from the new ones. Otherwise they stay, and the exit status is 1.
    #[arg(long, requires = "list")]
    replace: bool,
    /// The column separator: `comma`, `semicolon` or `tab`. By default, the table uses the same separator as the first
    /// list of links, or a comma if there is no list.
    #[arg(long, value_parser = separator, conflicts_with = "json")]
    separator: Option<u8>,
}

fn separator(text: &str) -> Result<u8, &'static str> {
    match text {
        "," | "comma" => Ok(b','),
        ";" | "semicolon" => Ok(b';'),
        "\t" | "\\t" | "tab" => Ok(b'\t'),
        _ => Err("write `comma`, `semicolon` or `tab`"),
    }
}

fn points(text: &str) -> Result<Points, &'static str> {
    Points::parse(text).ok_or("write a number from 0 to 1000000, such as `2.5`")
}

/// Grades the submissions and returns the exit status.
///
/// # Errors
/// When something cannot be written.
pub fn grade_all(arguments: &GradeArguments) -> io::Result<u8> {
    let (assignment, mut points) = match assignment(arguments) {
        Ok(assignment) => assignment,
        Err(errors) => return unreadable(errors),
    };
    let inbox = inbox(&arguments.submissions);
    if inbox.refusal().is_some() {
        // The remarks have said why.
        return Ok(UNREADABLE);
    }

    let submissions = inbox.submissions();
    let lists = inbox.current_lists(&submissions);
    let mut choices = ListChoices::default();
    if let Some(path) = &arguments.list {
        choices = match list_choices(arguments, &inbox, &lists, &mut points) {
            Ok(choices) => choices,
            Err(why) => return unreadable([printable(&why)]),
        };
        files::must_be_writable(path)?;
    }

    let rows = grade(&assignment, submissions);
    if let Some(doubt) = doubt_about_dates(&rows, Lang::default()) {
        print_to_stderr(format_args!("Warning: {}", printable(&doubt)));
    }

    let replaced_grades = if arguments.replace {
        ReplacedGrades::All
    } else {
        ReplacedGrades::default()
    };
    let table = GradeExport {
        assignment: &assignment,
        inbox: &inbox,
        rows: &rows,
        points: &points,
        site: &arguments.site,
        marked: &[],
        replaced_grades: &replaced_grades,
    };
    let separator = arguments.separator.unwrap_or(inbox.separator());

    let mut keeps_grade = false;
    if let Some(path) = &arguments.list {
        let position = lists[0];
        keeps_grade = describe_list(&table, position, choices);

        let mut list = table.completed_list(position, choices, separator);
        if files::is_standard(path) && io::stdout().is_terminal() {
            list = printable(&list);
        }
        files::create(path)?.write_all(list.as_bytes())?;
    }

    if !arguments.list.as_deref().is_some_and(files::is_standard) {
        let text = if arguments.json {
            table.json()
        } else {
            table.csv(separator)
        };
        io::stdout().write_all(text.as_bytes())?;
    }

    let all_graded = (0..rows.len()).all(|row| table.gives_grade(row));
    Ok(if all_graded && !keeps_grade {
        OK
    } else {
        FAILED
    })
}

/// Says on the standard error what changes in the list. Returns `true` if it keeps a grade that differs from the new one.
fn describe_list(table: &GradeExport<'_>, position: usize, choices: ListChoices) -> bool {
    let lang = Lang::default();
    let list = &table.inbox.lists[position];
    print_to_stderr(printable(&table.describe_list(position, choices, lang)));

    let replacements = table.replacements(position, choices);
    for replacement in &replacements {
        print_to_stderr(printable(&replacement.say(lang)));
    }
    let keeps_grade = replacements.iter().any(|change| !change.is_allowed);
    if keeps_grade {
        print_to_stderr("Add --replace to replace the earlier grades.");
    }

    let mut warnings = list.warnings(choices, table.points, lang);
    warnings.extend(table.skipped_zeros(position, choices, lang));
    for warning in warnings {
        print_to_stderr(format_args!("Warning: {}", printable(&warning)));
    }
    if let Some(advice) = scaling_advice(list, choices, table.points) {
        print_to_stderr(advice);
    }
    keeps_grade
}

/// Checks that the only list can be completed as the arguments say, and scales the points if they say so.
fn list_choices(
    arguments: &GradeArguments,
    inbox: &Inbox,
    lists: &[usize],
    points: &mut Vec<Points>,
) -> Result<ListChoices, String> {
    let &[position] = lists else {
        let count = lists.len();
        return Err(format!(
            "--list needs exactly one list of links among the submissions, but there are {count}"
        ));
    };
    let list = &inbox.lists[position];
    let path = &list.path;
    if arguments.feedback && !list.worksheet.is_some_and(|sheet| sheet.has_feedback()) {
        return Err(format!(
            "--feedback needs Moodle's grading worksheet with the column Feedback comments, but {path} is none"
        ));
    }

    let assignment = match (&list.gradebook, arguments.column.as_deref()) {
        (Some(gradebook), wanted) => Some(column(path, gradebook, wanted)?),
        (None, Some(_)) => {
            return Err(format!(
                "--column needs Canvas's gradebook, but {path} is none"
            ));
        }
        (None, None) => None,
    };
    let choices = ListChoices {
        assignment,
        gives_feedback: arguments.feedback,
    };

    if arguments.scale {
        if list.maximum(choices).is_none() {
            return Err(format!(
                "--scale needs Moodle's grading worksheet or Canvas's gradebook, but {path} is neither"
            ));
        }
        if points.iter().all(|points| points.0 == 0) {
            return Err("--scale needs points; give them with --points".to_owned());
        }
        if let Some(scaled) = list.scaled(choices, points) {
            *points = scaled;
        }
    }

    let Some(why) = list.objection(choices, points, Lang::default()) else {
        return Ok(choices);
    };
    match scaling_advice(list, choices, points) {
        Some(advice) => Err(format!("{why}\n{advice}")),
        None => Err(why),
    }
}

fn scaling_advice(list: &List, choices: ListChoices, points: &[Points]) -> Option<String> {
    list.scaled(choices, points)?;
    let maximum = list.maximum(choices)?;
    Some(format!(
        "Add --scale to make the points add up to {maximum}."
    ))
}

/// The position of the only assignment with this name or number.
fn column(path: &str, gradebook: &Gradebook, wanted: Option<&str>) -> Result<usize, String> {
    let all = &gradebook.assignments;
    let is_wanted = |&place: &usize| wanted.is_some_and(|wanted| all[place].is_called(wanted));
    if let [place] = (0..all.len()).filter(is_wanted).collect::<Vec<_>>()[..] {
        return Ok(place);
    }
    if all.is_empty() {
        return Err(format!(
            "{path} is Canvas's gradebook, but has no assignment with points; publish the assignment, and export the gradebook again"
        ));
    }
    let options = all
        .iter()
        .map(|column| format!("\n  --column \"{}\"", column.title));
    let options: String = options.collect();
    Err(format!(
        "{path} is Canvas's gradebook; choose the column that gets the points:{options}"
    ))
}

/// The assignment, and the points for each of its tasks if the lecturer gives points.
fn assignment(arguments: &GradeArguments) -> Result<(Scenario, Vec<Points>), Vec<String>> {
    let task = std::slice::from_ref(&arguments.task);
    let (mut read, mut errors) = files::read(task, MAX_FILE_BYTES, scenario::parse);

    let inputs = arguments.submissions.iter().map(PathBuf::from);
    let inputs: Vec<_> = inputs.chain([arguments.task.clone()]).collect();
    let outputs = arguments.list.iter().map(|path| ("--list", path));
    errors.extend(files::must_be_free(outputs, &inputs).err());
    for argument in &arguments.submissions {
        let path = Path::new(argument);
        let is_missing = !files::is_standard(path) && matches!(path.try_exists(), Ok(false));
        if is_missing && !is_link(argument) {
            errors.push(format!(
                "{}: there is no such file or folder, and this is no link to a run",
                printable(argument)
            ));
        }
    }

    let Some((name, assignment)) = read.pop() else {
        return Err(errors);
    };

    let lesson = assignment.lesson.as_ref();
    let tasks = lesson.map_or(0, |lesson| lesson.graded_cards().count());
    let points = match arguments.points[..] {
        [] => lesson
            .and_then(|lesson| lesson.points())
            .unwrap_or_default(),
        [each] => vec![each; tasks],
        _ => arguments.points.clone(),
    };

    if let Some(lesson) = lesson
        && points.is_empty()
    {
        for card in lesson
            .lacking_points()
            .into_iter()
            .map(|place| &lesson.cards[place])
        {
            print_to_stderr(format_args!(
                "{name}:{}:1: nobody gets points, because this card counts and has none; give it `points`, or give all with --points",
                card.line
            ));
        }
    }
    if !assignment.has_homework() {
        errors.push(format!(
            "{name}:1:1: this file has no homework task; give a task or a question `points`, or add a `[[lesson.card]]` that has a `goal` but no `solution`"
        ));
    } else if ![0, tasks].contains(&points.len()) {
        let count = points.len();
        errors.push(format!(
            "--points has {count} values, but the number of tasks is {tasks}; give one value for each task, or a single value for all"
        ));
    } else if let Err(problem) = at_once(check_assignment(&assignment, &async || ())) {
        errors.push(format!("{name}: {problem}"));
    }

    if errors.is_empty() {
        Ok((assignment, points))
    } else {
        Err(errors)
    }
}

fn is_link(argument: &str) -> bool {
    has_link(argument) || has_page_address(argument)
}

/// Reads what the arguments name, and says on the standard error how it was read.
fn inbox(arguments: &[String]) -> Inbox {
    let mut inbox = Inbox::default();
    for argument in arguments {
        let path = Path::new(argument);
        if is_link(argument) && !path.exists() {
            inbox.add_links("link", argument);
        } else if path.is_dir() {
            add_folder(&mut inbox, path);
        } else {
            add_file(&mut inbox, path);
        }
    }
    for remark in &inbox.remarks {
        print_to_stderr(printable(&remark.say(Lang::default())));
    }
    for (path, _) in &inbox.mark_files {
        print_to_stderr(format_args!(
            "{} is a file of marks. Only the page reads it, so its marks and points do not count here.",
            printable(path)
        ));
    }
    inbox
}

fn add_file(inbox: &mut Inbox, path: &Path) {
    if inbox.refusal().is_some() {
        return;
    }
    let name = path.to_string_lossy();
    match files::bytes(path, MAX_BYTES) {
        Ok(bytes) => at_once(inbox.add_file(&name, &bytes, &async || ())),
        Err(why) => inbox.add_unread(&name, Problem::Other(why)),
    }
}

/// Adds the files in the order of their paths, as an archive has them.
fn add_folder(inbox: &mut Inbox, folder: &Path) {
    let mut folders = vec![folder.to_owned()];
    let mut paths = Vec::new();
    while let Some(folder) = folders.pop() {
        let Ok(entries) = folder.read_dir() else {
            // Reading it as a file reports the error.
            paths.push(folder);
            continue;
        };
        for entry in entries.flatten() {
            // A symbolic link is no folder here, so the walk ends.
            if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                folders.push(entry.path());
            } else if !is_clutter(&entry.file_name().to_string_lossy()) {
                paths.push(entry.path());
            }
        }
    }
    if paths.is_empty() {
        let name = folder.display().to_string();
        inbox.remarks.push(FileRemark::NoStudent(name));
    }
    paths.sort_by(|one, other| one.as_os_str().cmp(other.as_os_str()));
    for path in paths {
        add_file(inbox, &path);
    }
}

fn grade(assignment: &Scenario, submissions: Vec<Submission>) -> Vec<GradedSubmission> {
    let bar = progress(submissions.len() as u64, "submissions");
    let mut rows: Vec<_> = submissions
        .into_par_iter()
        .progress_with(bar)
        .map(|submission| at_once(GradedSubmission::of(assignment, submission, &async || ())))
        .collect();

    let roll = Roll::new(&rows);
    let places = (0..rows.len()).into_par_iter();
    let repetitions: Vec<_> = places.map(|place| roll.repetitions(place)).collect();
    for (row, repetitions) in rows.iter_mut().zip(repetitions) {
        row.repetitions = repetitions;
    }
    rows
}
