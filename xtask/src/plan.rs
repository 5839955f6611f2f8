//! Decides which checks of `cargo xtask test` are wanted and can run on this machine, and names the others.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::Result;

use crate::packages::{self, System};
use crate::page::PageProfile;
use crate::programs::Program::{self, *};
use crate::programs::{self, Installed};
use crate::stages::Stage;

/// How much `cargo xtask test` checks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    /// Fewer seeds, the walks of `EVERYDAY_WALKS`, and only checks that need no more than Node.js and Chromium.
    Everyday,
    All,
}

impl Scope {
    pub const fn page_profile(self) -> PageProfile {
        match self {
            Self::Everyday => PageProfile::Quick,
            Self::All => PageProfile::Published,
        }
    }

    fn includes(self, check: &Check) -> bool {
        let is_common = |program| matches!(program, Node | Chromium);
        self == Self::All || check.needs.iter().copied().all(is_common)
    }
}

/// Files in `tests/e2e` with the main tasks of each place. `colours` needs no browser.
const EVERYDAY_WALKS: &[&str] = &[
    "places/exam",
    "places/learn/tour",
    "places/rules",
    "places/teach/lecture",
    "places/your-raft",
    "windows/colours",
    "workbench/actions",
    "workbench/why",
];

/// A part of a stage that needs more than Rust's tools.
pub struct Check {
    stage: Stage,
    name: &'static str,
    needs: &'static [Program],
    /// The filter that selects its tests in `cargo test`.
    native_tests: Option<&'static str>,
}

impl Check {
    const fn new(stage: Stage, name: &'static str, needs: &'static [Program]) -> Self {
        Self {
            stage,
            name,
            needs,
            native_tests: None,
        }
    }

    const fn native(name: &'static str, needs: &'static [Program], filter: &'static str) -> Self {
        Self {
            native_tests: Some(filter),
            ..Self::new(Stage::Native, name, needs)
        }
    }
}

pub const GO_LINTS: Check = Check::new(Stage::Lint, "go vet and gofmt", &[Go]);
pub const ESLINT: Check = Check::new(Stage::Lint, "ESLint", &[Node]);
const IN_WASM: Check = Check::new(Stage::Wasm, "all tests", &[Chromium, ChromeDriver]);
const COLOURS: Check = Check::new(Stage::E2e, "the colours of terms", &[Node]);
const IN_CHROMIUM: Check = Check::new(Stage::E2e, "the tasks in Chromium", &[Node, Chromium]);
const IN_FIREFOX: Check = Check::new(Stage::E2e, "the tasks in Firefox", &[Node, Firefox]);
const IN_WEBKIT: Check = Check::new(Stage::E2e, "the tasks in WebKit", &[Node, WebKit]);

const CHECKS: &[Check] = &[
    GO_LINTS,
    ESLINT,
    Check::native("the recorder", &[Go], "recorder::"),
    Check::native("the logger in Go", &[Go], "logging_functions::go_"),
    Check::native(
        "the logger in Python",
        &[Python],
        "logging_functions::python",
    ),
    Check::native("the logger in Java", &[Java], "logging_functions::java"),
    Check::native("line endings in a clone", &[Git], "line_endings::"),
    Check::native("the download of tools", &[Curl], "published::tests::"),
    IN_WASM,
    COLOURS,
    IN_CHROMIUM,
    IN_FIREFOX,
    IN_WEBKIT,
    Check::new(
        Stage::E2e,
        "pictures in librsvg",
        &[Node, Chromium, Librsvg],
    ),
    Check::new(Stage::E2e, "the site's ZIP file", &[Node, Chromium, Python]),
];

pub struct Plan {
    pub stages: Vec<Stage>,
    pub scope: Scope,
    installed: Installed,
    system: System,
    is_root: bool,
}

impl Plan {
    /// Looks for the programs of these stages. For root, it installs the missing ones if it can.
    pub fn prepare(stages: Vec<Stage>, scope: Scope) -> Result<Self> {
        let mut plan = Self {
            stages,
            scope,
            installed: Installed::new(),
            system: System::current(),
            is_root: packages::is_root(),
        };

        let mut wanted = plan.missing();
        if plan.stages.contains(&Stage::E2e) {
            wanted.push(HeadlessShell);
        }
        plan.installed = programs::find_all(&wanted)?;

        if plan.is_root {
            wanted.retain(|program| !plan.installed.contains_key(program));
            plan.system.install(&wanted);
            plan.installed.extend(programs::find_all(&wanted)?);
        }
        Ok(plan)
    }

    pub fn has(&self, program: Program) -> bool {
        self.installed.contains_key(&program)
    }

    /// Empty for a missing program.
    pub fn path(&self, program: Program) -> &Path {
        match self.installed.get(&program) {
            Some(path) => path,
            None => Path::new(""),
        }
    }

    pub fn can_run(&self, check: &Check) -> bool {
        self.scope.includes(check) && self.lacked_by(check).next().is_none()
    }

    /// `true` if the stage is selected, and at least one of its checks can run.
    pub fn runs(&self, stage: Stage) -> bool {
        let can_run = match stage {
            Stage::Format | Stage::Lint | Stage::Native | Stage::Build => true,
            Stage::Wasm => self.can_run(&IN_WASM),
            Stage::E2e => self.can_run(&COLOURS),
        };
        can_run && self.stages.contains(&stage)
    }

    /// Takes the path of a file within `tests/e2e`, with `/` on every system.
    pub fn runs_e2e_file(&self, file: &str) -> bool {
        let Some(name) = file.strip_suffix(".test.mjs") else {
            return false;
        };
        let check = match name {
            "windows/colours" => &COLOURS,
            "browsers/firefox" => &IN_FIREFOX,
            "browsers/webkit" => &IN_WEBKIT,
            _ => &IN_CHROMIUM,
        };
        self.can_run(check) && (self.scope == Scope::All || EVERYDAY_WALKS.contains(&name))
    }

    pub fn skipped_native_tests(&self) -> impl Iterator<Item = &str> {
        let skipped = CHECKS.iter().filter(|check| !self.can_run(check));
        skipped.filter_map(|check| check.native_tests)
    }

    /// The checks that are wanted, but lack a program.
    fn left_out(&self) -> impl Iterator<Item = &Check> {
        CHECKS
            .iter()
            .filter(|check| self.stages.contains(&check.stage) && self.scope.includes(check))
            .filter(|check| !self.can_run(check))
    }

    fn lacked_by(&self, check: &Check) -> impl Iterator<Item = Program> {
        let needs = check.needs.iter().copied();
        needs.filter(|&program| !self.has(program))
    }

    fn missing(&self) -> Vec<Program> {
        let missing = self.left_out().flat_map(|check| self.lacked_by(check));
        Vec::from_iter(BTreeSet::from_iter(missing))
    }

    /// Lists the checks that cannot run, and says how to install their programs. `None` if all can run.
    pub fn omissions(&self) -> Option<String> {
        let missing = self.missing();
        if missing.is_empty() {
            return None;
        }

        let mut text = "These checks are left out:\n".to_owned();
        for check in self.left_out() {
            let stage = check.stage.name();
            let lacking = Vec::from_iter(self.lacked_by(check).map(Program::name)).join(", ");
            text += &format!("  {stage:<7} {:<24} missing: {lacking}\n", check.name);
        }

        match self.system.install_command(&missing, self.is_root) {
            Some(command) => text += &format!("To install what is missing, run:\n  {command}"),
            None => text += "See \"Tools\" in docs/development.md.",
        }
        Some(text)
    }

    /// The last line of a run in which nothing has failed.
    pub fn verdict(&self) -> &'static str {
        if self.left_out().next().is_some() {
            "No check failed, but this run is incomplete."
        } else if self.scope == Scope::Everyday {
            "No check failed. `--all` adds the other seeds and walks, the stage wasm, and the checks that need more than Rust, Node.js and Chromium."
        } else if self.stages == Stage::select(&[], None) {
            "All checks passed."
        } else {
            "The selected stages passed."
        }
    }
}

#[cfg(test)]
impl Plan {
    /// The plan for a machine that has all programs but the `missing` ones.
    pub fn without(missing: &[Program], only: &[Stage], scope: Scope) -> Self {
        let needed = CHECKS.iter().flat_map(|check| check.needs);
        let installed = needed.filter(|program| !missing.contains(program));
        Self {
            stages: Stage::select(only, None),
            scope,
            installed: installed.map(|&program| (program, "a".into())).collect(),
            system: System::MacOs,
            is_root: false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_day_needs_only_node_and_chromium() {
        let others = [
            Git,
            Curl,
            Go,
            Python,
            Java,
            ChromeDriver,
            Firefox,
            WebKit,
            Librsvg,
        ];
        for missing in [&others[..], &[]] {
            let plan = Plan::without(missing, &[], Scope::Everyday);

            assert_eq!(plan.omissions(), None);
            assert!(plan.verdict().contains("`--all` adds"));
            for &stage in &plan.stages {
                assert_eq!(plan.runs(stage), stage != Stage::Wasm, "{stage:?}");
            }
            assert!(plan.can_run(&ESLINT) && !plan.can_run(&GO_LINTS));
            assert!(
                plan.skipped_native_tests()
                    .any(|filter| filter == "recorder::")
            );
            assert!(!plan.runs_e2e_file("browsers/firefox.test.mjs"));
            assert!(!plan.runs_e2e_file("site/published.test.mjs"));
        }
    }

    #[test]
    fn every_day_is_incomplete_without_chromium() {
        let plan = Plan::without(&[Chromium], &[], Scope::Everyday);

        assert_eq!(plan.missing(), [Chromium]);
        assert!(plan.verdict().contains("incomplete"));
    }

    #[test]
    fn walks_of_every_day_exist_and_run() {
        let plan = Plan::without(&[], &[], Scope::Everyday);
        for name in EVERYDAY_WALKS {
            let file = format!("{name}.test.mjs");

            assert!(crate::process::e2e().join(&file).is_file(), "{file}");
            assert!(plan.runs_e2e_file(&file), "{file}");
        }
    }

    #[test]
    fn nothing_is_left_out_with_all_programs() {
        let plan = Plan::without(&[], &[], Scope::All);

        assert!(plan.stages.iter().all(|&stage| plan.runs(stage)));
        assert_eq!(plan.skipped_native_tests().count(), 0);
        assert_eq!(plan.omissions(), None);
        assert_eq!(plan.verdict(), "All checks passed.");
    }

    #[test]
    fn any_missing_program_makes_the_run_incomplete() {
        for &program in CHECKS.iter().flat_map(|check| check.needs) {
            let plan = Plan::without(&[program], &[], Scope::All);

            assert!(
                plan.omissions()
                    .is_some_and(|text| text.contains(&program.name()))
            );
            assert!(plan.verdict().contains("incomplete"), "{program:?}");
        }
    }

    #[test]
    fn other_checks_run_without_chromium_and_java() {
        let plan = Plan::without(&[Chromium, Java], &[], Scope::All);

        assert!(!plan.runs(Stage::Wasm));
        assert!(plan.runs(Stage::E2e));
        assert!(plan.runs_e2e_file("browsers/firefox.test.mjs"));
        assert!(!plan.runs_e2e_file("workbench/actions.test.mjs"));
        assert!(plan.skipped_native_tests().eq(["logging_functions::java"]));
    }

    #[test]
    fn stage_does_not_miss_the_programs_of_another() {
        let plan = Plan::without(&[Firefox], &[Stage::Native], Scope::All);

        assert_eq!(plan.omissions(), None);
        assert_eq!(plan.verdict(), "The selected stages passed.");
    }
}
