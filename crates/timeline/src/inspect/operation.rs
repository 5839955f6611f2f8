//! The fields of a client's operation: the request, its outcome, and the log entry.

use flotilla_explain::observed::Witness;
use flotilla_explain::state::{Explanation, OperationState, Subject, why};
use flotilla_raft::{LogIndex, Payload, Refusal, RequestWait};
use flotilla_simulator::sim::kv::Response;
use flotilla_simulator::sim::{OperationFailure, OperationRecord, Outcome, World};

use super::value::{Field, FieldGroup, FieldValue, GroupName};

pub(super) fn groups(world: &World, witness: &Witness, number: u64) -> Option<Vec<FieldGroup>> {
    let record = world.operation(number)?;
    let request = vec![
        Field::new("number", record.number),
        Field::new("client", world.sender(number)?.name()),
        Field::new("clientId", record.client.0),
        Field::new("sequence", record.sequence),
        Field::new("operation", record.operation.to_string()),
        Field::new("askedDirectly", record.direct),
        Field::new("asked", record.asked),
        Field::new("sent", record.began),
        Field::new("ended", record.ended),
    ];
    Some(vec![
        GroupName::Operation.with(request),
        GroupName::Outcome.with(outcome(world, witness, record)),
    ])
}

fn outcome(world: &World, witness: &Witness, record: &OperationRecord) -> Vec<Field> {
    let (word, found) = match &record.outcome {
        Outcome::Pending => ("pending", None),
        Outcome::Ok(Response::Value(value)) => ("ok", Some(value.clone())),
        Outcome::Ok(_) => ("ok", None),
        Outcome::Failed(OperationFailure::Mismatch(found)) => ("mismatch", Some(found.clone())),
        Outcome::Failed(OperationFailure::NotLeader(_)) => ("not leader", None),
        Outcome::Failed(OperationFailure::Down(_)) => ("down", None),
        Outcome::Unknown => ("unknown", None),
    };
    let found = found.map(|value| match value {
        Some(value) => FieldValue::Text(value.to_string()),
        None => "absent".into(),
    });

    let past = witness.operation_history(record.number);
    let refused = past.refused.map(|(_, refusal)| match refusal {
        Refusal::NotLeader { .. } => "not leader",
        Refusal::HandsOver { .. } => "hands over",
        Refusal::Deposed => "deposed",
    });

    vec![
        Field::new("outcome", word),
        Field::new("found", found),
        Field::new("latency", record.waited()),
        Field::new("askedOf", record.asked_of),
        Field::new("answeredBy", record.answered_by),
        Field::new("tries", record.tries),
        Field::new("lastTry", past.tried),
        Field::new("timeouts", past.timeouts),
        Field::new("refusals", past.refusals),
        Field::new("lastRefusedBy", past.refused.map(|(node, _)| node)),
        Field::new("lastRefusal", refused),
        Field::new("sessionExpiredAt", past.session_expired),
        Field::new("entry", entry(world, witness, record)),
    ]
}

/// Largest number of entries in the search for an operation. Nobody watches a run long enough to write more.
const SEARCHED_MAX: u64 = 20_000;

/// The entry of the operation, as [`FieldValue::Entry`].
fn entry(world: &World, witness: &Witness, record: &OperationRecord) -> FieldValue {
    let answer = why(world, witness, Subject::Operation(record.number)).map(|why| why.answer);
    match answer {
        Some(Explanation::Operation(of)) => match of.state {
            OperationState::AtNode {
                node,
                wait: RequestWait::Commit { index },
                ..
            } => FieldValue::Entry(node, index),
            _ => written(world, record).unwrap_or(FieldValue::None),
        },
        _ => FieldValue::None,
    }
}

/// Searches the log of the node that answered, or else the longest log.
fn written(world: &World, record: &OperationRecord) -> Option<FieldValue> {
    let answered = record.answered_by.and_then(|node| world.server(node));
    let server = answered.or_else(|| {
        let servers = world.servers().iter();
        servers.max_by_key(|server| server.log().last_index())
    })?;

    let session = Some((record.client, record.sequence));
    let last = server.log().last_index().0;
    let first = last.saturating_sub(SEARCHED_MAX);
    (first..=last).rev().map(LogIndex).find_map(|index| {
        let entry = server.log().get(index)?;
        let Payload::Command(command) = &entry.payload else {
            return None;
        };
        (command.session == session).then_some(FieldValue::Entry(server.id(), index))
    })
}
