//! Gives each operation of *Clients* a row, so that those which explain the verdict stay in sight.

use std::ops::Range;

use flotilla_explain::Run;
use flotilla_explain::facts::MissingResult;
use flotilla_simulator::sim::kv::ClientId;
use flotilla_simulator::sim::{OperationRecord, World};

use super::axis::AxisKey;
use super::order::HistoryEvidence;

/// A small window has room for so many rows, so these keep the order of their clients.
const ROWS_IN_SIGHT: usize = 3;

/// An earlier variant has the first choice of a row.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum RowClaim {
    Framed,
    /// The verdict names this write, or numbers this operation.
    Cited,
    Answered,
    Waiting,
    Abandoned,
}

impl RowClaim {
    fn of(record: &OperationRecord, evidence: &HistoryEvidence, run: &Run) -> Self {
        match MissingResult::of(record, run.world()) {
            _ if evidence.blames(record.number) => Self::Framed,
            _ if evidence.cites(record.number) => Self::Cited,
            None => Self::Answered,
            Some(missing) if missing.is_awaited() => Self::Waiting,
            Some(_) => Self::Abandoned,
        }
    }
}

pub(super) struct BarRow {
    /// Requests without `beside` share rows that have no client.
    pub client: Option<ClientId>,
    /// Indices of the records.
    pub bars: Vec<usize>,
    claim: RowClaim,
}

/// `extents` has the part of the axis that each record takes.
pub(super) fn bar_rows(
    records: &[&OperationRecord],
    extents: &[Range<AxisKey>],
    evidence: &HistoryEvidence,
    run: &Run,
) -> Vec<BarRow> {
    let claims = records
        .iter()
        .map(|record| RowClaim::of(record, evidence, run));
    let mut claims = Vec::from_iter(claims.zip(0_usize..));
    claims.sort();

    let mut rows: Vec<BarRow> = Vec::new();
    for (claim, bar) in claims {
        let client = named_sender(records[bar], run.world());
        let is_apart = |&other: &usize| {
            extents[other].end < extents[bar].start || extents[bar].end < extents[other].start
        };
        match rows
            .iter_mut()
            .find(|row| row.client == client && row.bars.iter().rev().all(is_apart))
        {
            Some(row) => row.bars.push(bar),
            None => rows.push(BarRow {
                client,
                bars: vec![bar],
                claim,
            }),
        }
    }

    rows.sort_by_key(|row| row.client);
    if rows.len() > ROWS_IN_SIGHT {
        rows.sort_by_key(|row| row.claim);
    }
    rows
}

/// In true time, each client that has asked for something has one row.
pub fn client_rows(evidence: &HistoryEvidence, world: &World) -> Vec<ClientId> {
    let clients = (0..).map_while(|id| Some((ClientId(id), world.client(ClientId(id))?)));
    let mut rows = Vec::from_iter(
        clients
            .filter(|(_, client)| client.has_asked())
            .map(|(id, _)| id),
    );

    if rows.len() > ROWS_IN_SIGHT {
        let framed = evidence.framed().into_iter();
        let framed =
            Vec::from_iter(framed.filter_map(|number| Some(world.operation(number)?.client)));
        rows.sort_by_key(|client| !framed.contains(client));
    }
    rows
}

fn named_sender(record: &OperationRecord, world: &World) -> Option<ClientId> {
    world.sender(record.number)?.name()?;
    world.sender_of(record.number)
}
