//! The texts of *Grade homework*, and of the note about one submission.

use flotilla_grading::Points;
use flotilla_text::i18n::catalogue;

catalogue! {
    pub(crate) GradingTexts {

        title: "Grade homework";
        assignment(title: &str, count: usize):
            "Assignment: {title}, with one task." | "Assignment: {title}, with {count} tasks." for count;
        /// A button after the name of the assignment.
        change: "Use another";
        needs_assignment: "The page uses your own copy of the assignment for grading, so that no student can change its goals.";
        no_assignment(file: &str):
            "{file} is not an assignment. Open the file in the lab to see its errors. An assignment must contain a lesson card that has points, or a goal but no solution.";
        drop_assignment: "First, drop your assignment here";
        drop_work: "Drop the students' submissions here";
        kinds_of_work:
            "A list of links (CSV), the submissions downloaded from Canvas or Moodle (ZIP or folder), Moodle's grading worksheet, Canvas's gradebook, or scenario files.";
        private: "Nothing leaves this browser. The submissions and grades are discarded when you reload the page or close the tab.";
        choose_files: "Choose files…";
        choose_folder: "Choose a folder…";
        /// The placeholder of a text field.
        paste_links: "Or paste links here";
        /// The placeholder of a text field.
        paste_assignment: "Or paste its link here";
        no_link: "This text has no link to a run.";
        files(count: usize): "One file" | "{count} files" for count;
        remove(name: &str): "Remove {name}";
        /// Stands above a progress bar.
        grading: "Grading the submissions";
        stopped: "Grading was stopped before the table was complete.";
        go_on: "Continue grading";
        complete(count: usize, all: usize): "Submissions that met all tasks: {count} of {all}.";
        click_a_row: "Click or tap a row to replay that student's run.";
        only_problems(count: usize): "Only rows with problems ({count})";
        remarks(count: usize): "One remark on the files" | "{count} remarks on the files" for count;
        /// The name of the table.
        grades: "Grades";
        student: "Student";
        points: "Points" as "grading";
        problems: "Problems and warnings";
        give_points: "Assign points";
        no_grade: "No grade";
        item_points(number: usize): "Points for item {number}";
        item(number: usize): "Item {number}";
        total(points: Points): "Total: {points}";
        total_with_written(total: Points, written: Points): "Total: {total}, of which {written} for written answers";
        scale(total: Points, maximum: Points): "Scale {total} points to the list's maximum of {maximum}";
        no_number: "The points of a task or of a written answer are no number. Type one, such as 2.5.";
        canvas_column: "Column in Canvas";
        /// The first option of a menu of columns.
        no_column: "Not chosen";
        lacks_points(number: usize): "Item {number} has no points. Type a number, or 0.";
        replace_grade: "Replace the old grade";
        replace_grades(count: usize): "Replace all old grades ({count})";
        give_feedback: "Tell each student their results in Moodle's feedback";
        save_table: "Save the table";
        save_list: "Save the completed list";
        save_named_list(file: &str): "Save {file} with the results";
        verdict(student: &str, met: usize, count: usize):
            "{student} met {met} of {count} task." | "{student} met {met} of {count} tasks." for count;
        not_graded(student: &str): "The homework of {student} could not be graded.";
        /// `task` is the sentence that sets the task.
        watch(task: &str): "Replay this task: {task}";
        by_own: "Graded against the assignment that you opened.";
        by_link:
            "Graded against the assignment inside this link, which a student could change. To use your own copy of the assignment, paste the link into Teach → Grade homework.";
        back: "Back to the grades";
        back_to_answers: "Back to the answers";
        previous_student: "Previous student";
        next_student: "Next student";
        read_answers: "Read the written answers";
        answers: "Written answers";
        answered(count: usize, all: usize): "Answered: {count} of {all}.";
        repeated(count: usize): "One answer repeats the model." | "{count} answers repeat the model." for count;
        repeats_model: "Repeats the model answer";
        /// Stands after the number of an item in the table of grades.
        share_right(percent: usize, count: usize, all: usize): "{percent}% right ({count} of {all})";
        mean_mark(mean: Points, value: Points): "mean {mean} of {value}";
        mark_of(points: Points, value: Points): "{points} of {value}" as "points";
        not_marked: "Not marked";
        unmarked_students(count: usize):
            "One student gets no grade until you mark their answers" | "{count} students get no grade until you mark their answers" for count;
        marks_need_points: "Your marks do not count yet, because the tasks have no points. Tick “Assign points”.";
        /// The label of a field for a number.
        value: "Points for a full answer";
        value_hint: "To mark the answers, type what a full answer is worth.";
        marking_keys: "Enter: next answer without a mark. Tab: comment. ↑ ↓: any answer.";
        left_to_mark(count: usize): "One answer is left to mark." | "{count} answers are left to mark." for count;
        all_marked: "All answers are marked.";
        points_for(students: &str): "Points for {students}";
        comment_for(students: &str): "Comment for {students}";
        comment: "Comment" as "grading";
        /// The placeholder of a field that stands for several students. Keep it short.
        mixed: "mixed" as "marks";
        out_of_range(value: Points): "Type a number from 0 to {value}.";
        equal_answers(count: usize): "One student" | "{count} students with the same answer" for count;
        mark_separately: "Mark separately";
        suspicious: "Equal, and too long to be equal by chance";
        moments_of(student: &str): "Moments of {student}";
        marks_are_kept: "This browser keeps your marks, points and choices, without names or answers.";
        safari_deletes: "Safari can delete them after seven days without a visit. Save the marks to keep a copy.";
        marks_are_not_kept: "This browser cannot keep your marks, points and choices. Save the marks before you reload or leave.";
        mark_file(file: &str): "{file} is a file of marks. It counts only if you open it.";
        open_mark_file: "Open these marks";
        changed_choices: "It also set points, the scale or a choice for your list.";
        /// `points` is a list of numbers.
        preset_points(points: &str): "Your assignment says {points}.";
        same_answer(number: usize): "Another student has the same answer to item {number}, and it is too long to be equal by chance.";
        save_marks: "Save the marks";
        open_marks: "Open marks…";
        delete_marks: "Delete the marks";
        opened_marks(count: usize): "The file has one mark." | "The file has {count} marks." for count;
        replaced_marks(count: usize):
            "It replaced one different mark or value." | "It replaced {count} different marks or values." for count;
        deleted_marks: "The earlier marks, points and choices for this homework are deleted.";
        made_equal: "You have replaced the different marks or comments of students with the same answer.";
        replaced_by_other_tab(count: usize):
            "Another tab has replaced one mark or value that this tab could not store."
            | "Another tab has replaced {count} marks or values that this tab could not store." for count;
        no_markbook: "This file has no marks, or it is damaged. Choose a file from “Save the marks”.";
        other_homework(id: &str): "These marks belong to another homework, “{id}”. Grade that homework to open them.";
        match_own(count: usize, title: &str):
            "One submission fits your homework “{title}”." | "{count} submissions fit your homework “{title}”." for count;
        match_worksheet(count: usize, title: &str):
            "One submission fits the original worksheet “{title}”." | "{count} submissions fit the original worksheet “{title}”." for count;
        match_earlier(count: usize, title: &str):
            "One submission fits an earlier edition of the worksheet “{title}”." | "{count} submissions fit an earlier edition of the worksheet “{title}”." for count;
        whose_file(file: &str): "{file} differs from your assignment. Is it your new version, or a student's work?";
        as_assignment: "Use it as the assignment";
        as_submission: "Grade it as a submission";
        leave_out: "Leave it out";
        /// A button after a sentence that names a homework.
        use_matching: "Grade with it";
    }
}
