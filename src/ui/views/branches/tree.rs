//! Arranges the branches as a tree.

use crate::raft::Time;
use crate::timeline::BranchId;
use crate::ui::session::view::BranchView;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct TreeRow {
    /// An index into the given branches.
    pub(crate) branch: usize,
    /// Rows between the branch and its parent; 0 for the first branch.
    pub(crate) below: usize,
}

/// Lists each branch under its parent, later ones first, so that no connecting lines cross.
pub(crate) fn rows(branches: &[BranchView]) -> Vec<TreeRow> {
    let mut rows = Vec::with_capacity(branches.len());
    add(branches, None, 0, &mut rows);
    rows
}

fn add(branches: &[BranchView], parent: Option<BranchId>, at: usize, rows: &mut Vec<TreeRow>) {
    let children = (0..branches.len()).filter(|&place| branches[place].parent == parent);
    let mut children: Vec<usize> = children.collect();
    children.reverse();
    crate::sorted::sort_by_key(&mut children, |&place| u64::MAX - branches[place].begin.0);
    for branch in children {
        let row = rows.len();
        let below = parent.map_or(0, |_| row - at);
        rows.push(TreeRow { branch, below });
        add(branches, Some(branches[branch].id), row, rows);
    }
}

/// Returns the position of `at` on an axis up to `end`.
pub(crate) fn percent(at: Time, end: Time) -> f64 {
    at.0 as f64 * 100.0 / end.0.max(1) as f64
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    fn branch(id: u32, parent: Option<u32>, begin: u64) -> BranchView {
        BranchView {
            id: BranchId(id),
            parent: parent.map(BranchId),
            begin: Time(begin),
            end: Time(100),
            name: None,
            shown: false,
        }
    }

    #[test]
    fn a_branch_that_parts_later_stands_nearer_to_the_one_it_parts_from() {
        let branches = [
            branch(0, None, 0),
            branch(1, Some(0), 10),
            branch(2, Some(0), 50),
            branch(3, Some(2), 60),
        ];
        let rows: Vec<_> = rows(&branches)
            .iter()
            .map(|row| (row.branch, row.below))
            .collect();
        assert_eq!(rows, [(0, 0), (2, 1), (3, 1), (1, 3)]);
    }

    #[test]
    fn an_axis_without_length_is_none_to_divide_by() {
        assert_eq!(percent(Time(0), Time(0)), 0.0);
        assert_eq!(percent(Time(50), Time(200)), 25.0);
    }
}
