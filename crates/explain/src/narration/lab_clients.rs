//! The sentences about the lab's clients. A search gets one where it begins, and one where a hint ends it.

use flotilla_raft::Refusal;
use flotilla_simulator::sim::{
    ClientFinding, EventId, Happening, OperationRecord, OperationStep, World,
};

use super::happenings::{of_operation, operation_text};
use super::{Sentence, requests, short_form};
use crate::observed::{ClientNews, client_news};
use crate::wording::{Line, timeout_chosen};

/// The sentences about the steps and the news of the clients in the last event.
pub(super) fn of_event(world: &World) -> Vec<Sentence> {
    let of_steps = world
        .happenings()
        .iter()
        .filter_map(|happening| match *happening {
            Happening::WillLoseReply(beside) => {
                Some(Line::WillLoseReply(world.letter_beside(beside)))
            }
            Happening::TimeoutChosen(server, lasts) => timeout_chosen(server, lasts, world),
            _ => None,
        });
    let lines = client_news(world).filter_map(|(request, news)| of_news(request, news, world));
    of_steps.chain(lines).map(Sentence::Line).collect()
}

fn of_news(request: u64, news: ClientNews, world: &World) -> Option<Line> {
    let client = world.lab_client_of(request)?.letter;
    let record = world.operation(request)?;
    let finding = match news {
        ClientNews::Finding(finding) => finding,
        ClientNews::InVain => return Some(Line::SearchesInVain(client, request)),
        ClientNews::LostResult => {
            return Some(Line::ResultLost(client, operation_text(record), request));
        }
        ClientNews::LostMessage(server) => {
            return Some(Line::CutLoses(client, server, request));
        }
    };

    Some(match finding {
        ClientFinding::Down(server) => Line::FindsDown(client, server, request),
        ClientFinding::Unreachable(server) => Line::CannotConnect(client, server, request),
        ClientFinding::Silent(server) => Line::LeavesSilent(client, server, request),
        ClientFinding::Hint { by, leader } => Line::GetsHint(client, by, leader, request),
        ClientFinding::NoHint(server) => Line::GetsNoHint(client, server, request),
        ClientFinding::UselessHint { by, leader } => {
            Line::GetsUselessHint(client, by, leader, request)
        }
        ClientFinding::Crashed(server) | ClientFinding::SteppedDown(server) => {
            return requests::abandoned(record, server, world);
        }
        ClientFinding::Served(_) => return None,
    })
}

/// The sentence for a step of such a client's request. The single attempts get none.
pub(super) fn of_step(
    record: &OperationRecord,
    step: OperationStep,
    world: &World,
) -> Option<Sentence> {
    let number = record.number;
    let trail = world.trail(number)?;
    let client = world.letter_beside(trail.beside);
    let write = short_form(&record.operation);
    let is_press = world.cause() == EventId::default();

    Some(match step {
        OperationStep::Asked(_) => match record.asked_of {
            Some(server) if world.server(server)?.is_paused() => {
                Line::WaitsAtPaused(operation_text(record), server).into()
            }
            _ => of_operation(record, step, world)?.into(),
        },
        OperationStep::Refused(server, Refusal::HandsOver { to }) => {
            Line::HandsOver(server, operation_text(record), to).into()
        }
        OperationStep::Retried if is_press => Line::ClientRetries(client, write, number).into(),
        OperationStep::SessionExpired(_) if record.ended.is_some() => {
            Line::SessionExpired(write).into()
        }
        _ => return None,
    })
}
