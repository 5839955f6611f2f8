//! The servers and the entry that the stage and the table of logs mark as the place of a violation.

use flotilla_raft::Span;
use flotilla_simulator::check::{Suspects, Violation};

use crate::session::act::CardRun;
use crate::session::live::open_run::OpenRun;

/// The marks stay for this long, and after that until the next headline.
const MARK_SPAN: Span = Span::from_millis(500);

/// The violation that the badge names: the first one of a property of Figure 3, or else the first one.
pub fn told_violation(violations: &[Violation]) -> Option<&Violation> {
    let mut all = violations.iter();
    let harm = all.find(|violation| violation.property.is_in_figure_3());
    harm.or(violations.first())
}

pub(crate) fn suspects(open: &OpenRun) -> Suspects {
    let run = open.run();
    if let Some(recorded) = &open.origin.recorded {
        let finding = recorded.finding_at(run.world().events());
        return finding.map_or_else(Suspects::default, |finding| finding.suspects);
    }
    let first = told_violation(run.monitor().violations());
    let is_told = open.card().is_none_or(CardRun::tells_violations);
    first
        .filter(|first| is_told && run.narration().at <= first.at + MARK_SPAN)
        .map_or_else(Suspects::default, |first| first.detail.suspects())
}
