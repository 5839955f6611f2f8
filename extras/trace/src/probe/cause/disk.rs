//! Follows a field through a restart: the server changes it, persists it, and loads it again.

use flotilla_raft::NodeId;

use super::super::line::{CallSite, Saved, ServerEvent, Update};
use super::super::state::Fields;
use super::super::statements::{BlamedStatement, CodeStep, updates};
use super::{FailedRun, approach};
use crate::goroutines::is_panic;
use crate::{BrokenRule, Evidence, FailureSign, SourceLine};

/// The two sides of a server's restart.
struct Restart<'i, 'r> {
    crashed: SourceLine,
    /// The last save before the crash.
    save: Option<(SourceLine, Saved)>,
    /// The killed server runs on, and the tester may copy its disk after any of these.
    late_saves: Vec<Saved>,
    first_state: (SourceLine, &'i Update<'r>),
}

/// The last restart of a server before this line.
fn restart_before<'i, 'r>(
    run: FailedRun<'i, 'r>,
    id: NodeId,
    end: SourceLine,
) -> Option<Restart<'i, 'r>> {
    let mut events = run.events_of(id, end);
    let (started, _) = events.find(|(_, event)| matches!(event, ServerEvent::Start(_)))?;
    let first_state = updates(run.lines, id, end)
        .take_while(|(line, _)| *line > started)
        .last()?;
    let life = events
        .clone()
        .take_while(|(_, event)| !matches!(event, ServerEvent::Start(_)));
    let crashes = life.filter(|(_, event)| matches!(event, ServerEvent::Crash));
    let crashed = crashes.last().map_or(started, |(line, _)| line);
    let mut saves = events.filter_map(|(line, event)| match event {
        ServerEvent::Save(saved, place) if !place.is_some_and(CallSite::is_testers) => {
            Some((line, *saved))
        }
        _ => None,
    });
    let late = saves.clone().take_while(|(line, _)| *line > crashed);
    Some(Restart {
        crashed,
        late_saves: late.map(|(_, saved)| saved).collect(),
        save: saves.find(|(line, _)| *line < crashed),
        first_state,
    })
}

/// The server has restarted with another term or log than it had at its last save.
pub(super) fn misloaded(run: FailedRun<'_, '_>, id: NodeId, end: SourceLine) -> Option<Evidence> {
    let restart = restart_before(run, id, end)?;
    let fields = [CodeStep::TERM, CodeStep::SNAPSHOT, CodeStep::LOG];
    let last = fields
        .into_iter()
        .find_map(|field| misloaded_field(run, id, &restart, field));
    // A leader mends a term or a log, but a wrong index of the snapshot outlasts further restarts.
    let restarts = std::iter::successors(Some(restart), |later| {
        restart_before(run, id, later.save?.0)
    });
    last.or_else(|| {
        restarts
            .skip(1)
            .find_map(|earlier| misloaded_field(run, id, &earlier, CodeStep::SNAPSHOT))
    })
}

fn misloaded_field(
    run: FailedRun<'_, '_>,
    id: NodeId,
    restart: &Restart<'_, '_>,
    field: CodeStep,
) -> Option<Evidence> {
    let (line, state) = restart.first_state;
    let length = state.log.as_ref().map(|(_, terms)| terms.len() as i64);
    let values = |saved: &Saved| match field {
        CodeStep::TERM => (saved.term.0 as i64, state.term),
        CodeStep::VOTE => (saved.vote, state.vote),
        CodeStep::SNAPSHOT => (saved.shape.snapshot, state.snapshot),
        _ => (saved.shape.length, length),
    };
    let (saved, loaded) = values(&restart.save?.1);
    let loaded = loaded?;

    // A server may start an election before its first state is read.
    let campaigns = field == CodeStep::TERM && loaded == saved + 1;
    let is_late = restart
        .late_saves
        .iter()
        .any(|late| values(late).0 == loaded);
    if loaded == saved || campaigns || is_late || !run.cluster.reading.trust.term {
        return None;
    }

    // An older snapshot with a longer log is as good, and entries with indices may need no index of the snapshot.
    let mut fields = Fields::default();
    fields.update(state);
    let numbering = run.cluster.reading.numbering;
    let is_same_log = numbering.last(fields.shape) == numbering.last(restart.save?.1.shape);
    let has_panicked = run.output.iter().any(|(_, line)| is_panic(line));
    if [CodeStep::SNAPSHOT, CodeStep::LOG].contains(&field) && is_same_log && !has_panicked {
        return None;
    }

    let name = if field == CodeStep::LOG {
        "len(log)"
    } else {
        field.name
    };
    let sign = run.sign(FailureSign::Misloaded(id, name, saved, loaded), id);
    let statement = BlamedStatement::of_update(id, field, state);
    let evidence = Evidence {
        statement,
        ..run.at_line(sign, line)
    };
    Some(approach::with_loading(run, id, evidence))
}

/// The server has lost entries in a restart, in a run that persists nothing.
pub(super) fn unpersisted(run: FailedRun<'_, '_>, id: NodeId) -> Option<Evidence> {
    if run.cluster.reading.persists {
        return None;
    }

    let loss = run.breaks.iter().find(
        |broken| matches!(broken.rule, BrokenRule::ForgotEntries(server, ..) if server == id),
    )?;
    Some(run.at_line(
        run.sign(FailureSign::NeverPersists(id), id),
        loss.evidence.line,
    ))
}

/// Says why a field has not survived the restart before this line.
pub(super) fn loss(
    run: FailedRun<'_, '_>,
    id: NodeId,
    field: CodeStep,
    end: SourceLine,
) -> Option<Evidence> {
    let restart = restart_before(run, id, end)?;
    if !run.cluster.reading.persists {
        return Some(run.at_line(run.sign(FailureSign::NeverPersists(id), id), end));
    }
    misloaded(run, id, end)
        .or_else(|| misloaded_field(run, id, &restart, field))
        .or_else(|| {
            // A save shows all that its server has, so the last change came after it.
            let mut changes = updates(run.lines, id, restart.crashed);
            let (line, update) = changes.find(|(_, update)| update.changes(field))?;
            let sign = run.sign(FailureSign::NotPersisted(id, field.name), id);
            let sign = run.at_line(sign, line);
            Some(match update.assignment(field) {
                None => sign.at(update.place),
                statement => sign.at_statement(statement),
            })
        })
}
