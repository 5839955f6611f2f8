//! The servers and the entry that the stage and the table of logs mark as the place of a violation.

use flotilla_explain::Explained;
use flotilla_raft::{NodeSet, Span};
use flotilla_simulator::check::{Detail, Suspects, Violation};
use flotilla_simulator::sim::Server;

use crate::session::act::CardRun;
use crate::session::playback::Playback;

/// The marks stay for this long, and after that until the next headline.
const MARK_SPAN: Span = Span::from_millis(500);

/// The violation that the badge names: the first one of a property of Figure 3, or else the first one.
pub fn told_violation(violations: &[Violation]) -> Option<&Violation> {
    let mut all = violations.iter();
    let harm = all.find(|violation| violation.property.is_in_figure_3());
    harm.or(violations.first())
}

pub(crate) fn suspects(playback: &Playback) -> Suspects {
    let run = playback.run();
    if let Some(recorded) = &playback.origin.recorded {
        let finding = recorded.finding_at(run.world().events());
        return finding.map_or_else(Suspects::default, |finding| finding.suspects);
    }
    let first = told_violation(run.monitor().violations());
    let is_told = playback.card().is_none_or(CardRun::tells_violations);
    let Some(first) = first.filter(|first| is_told && run.narration().at <= first.at + MARK_SPAN)
    else {
        return Suspects::default();
    };

    // A server that has never had the entry is not to blame for a wipe.
    let mut suspects = first.detail.suspects();
    let wiped = run
        .world()
        .servers()
        .iter()
        .filter(|server| server.was_wiped());
    let wiped = NodeSet::from_iter(wiped.map(Server::id)).intersection(suspects.servers);
    if matches!(
        first.detail,
        Detail::TooFewKeep(..) | Detail::QuorumWithout(..)
    ) && !wiped.is_empty()
    {
        suspects.servers = wiped;
    }
    suspects
}
