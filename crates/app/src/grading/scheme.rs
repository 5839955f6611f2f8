//! The points for each item of the homework, and the marks that count.

use flotilla_grading::{GradeExport, MarkedExperiment, Points, ReplacedGrades};

use super::Grades;

/// Empty if the lecturer gives no points.
#[derive(Clone, PartialEq, Default)]
pub struct PointScheme {
    pub(super) tasks: Vec<Points>,
    /// The experiments that have a value.
    pub marked: Vec<MarkedExperiment>,
    pub(super) replaced_grades: ReplacedGrades,
}

impl PointScheme {
    /// The values of the tasks, and then those of the experiments.
    pub fn values(&self) -> Vec<Points> {
        let experiments = self.marked.iter().map(|item| item.value);
        self.tasks.iter().copied().chain(experiments).collect()
    }

    /// `values` are in the order of [`Self::values`].
    pub(super) fn scale_to(&mut self, mut values: Vec<Points>) {
        let of_experiments = values.split_off(self.tasks.len());
        self.tasks = values;
        for (item, value) in self.marked.iter_mut().zip(of_experiments) {
            item.scale_to(value);
        }
    }

    pub fn export<'a>(&'a self, grades: &'a Grades, site: &'a str) -> GradeExport<'a> {
        GradeExport {
            assignment: &grades.assignment.scenario,
            inbox: &grades.inbox,
            rows: &grades.rows,
            points: &self.tasks,
            site,
            marked: &self.marked,
            replaced_grades: &self.replaced_grades,
        }
    }
}
