//! The sentences about the lab's clients. A search gets one where it begins, and one where a hint ends it.
//! The search of the proxy also gets one for each new setback.

use flotilla_raft::{NodeId, Refusal, Time};
use flotilla_simulator::sim::{
    ClientFinding, EventId, Happening, OperationRecord, OperationStep, Server, World,
};

use super::happenings::{of_operation, operation_text};
use super::{Sentence, requests, short_form};
use crate::observed::{ClientNews, client_news};
use crate::wording::{Capital, Line, Searcher, timeout_chosen};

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
    let searcher = Searcher::of(request, world)?;
    let record = world.operation(request)?;
    let finding = match news {
        ClientNews::Finding(finding) => finding,
        ClientNews::InVain => return Some(Line::SearchesInVain(Capital(searcher), request)),
        ClientNews::LostResult => {
            return Some(Line::ResultLost(
                searcher.client,
                operation_text(record),
                request,
            ));
        }
        ClientNews::LostMessage(server) => {
            return Some(Line::CutLoses(searcher, server, request));
        }
    };

    let next = world
        .attempts(request)
        .and_then(|attempts| attempts.present);
    let next_of_proxy = next.filter(|_| searcher.is_proxy);
    Some(match finding {
        ClientFinding::Down(server) if let Some(next) = next_of_proxy => {
            Line::ProxyFindsDown(server, next, request)
        }
        ClientFinding::Unreachable(server) if let Some(next) = next_of_proxy => {
            Line::ProxyCannotConnect(server, next, request)
        }
        ClientFinding::Down(server) => Line::FindsDown(Capital(searcher), server, request),
        ClientFinding::Unreachable(server) => {
            Line::CannotConnect(Capital(searcher), server, request)
        }
        ClientFinding::Silent(server) => Line::LeavesSilent(Capital(searcher), server, request),
        ClientFinding::Hint { by, leader } => Line::GetsHint(searcher, by, leader, request),
        ClientFinding::NoHint(server) => Line::GetsNoHint(searcher, server, request),
        ClientFinding::UselessHint { by, leader } => {
            Line::GetsUselessHint(searcher, by, leader, request)
        }
        ClientFinding::Crashed(server) | ClientFinding::SteppedDown(server) => {
            return requests::abandoned(record, server, world);
        }
        ClientFinding::Served(_) => return None,
    })
}

/// The sentence for a step of such a client's request. Most attempts get none.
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
        OperationStep::Tried { node, .. } if ends_pause_of_proxy(number, node, world) => {
            Line::ProxyTriesAgain(node, number).into()
        }
        OperationStep::Retried if is_press => Line::ClientRetries(client, write, number).into(),
        OperationStep::SessionExpired(_) if record.ended.is_some() => {
            Line::SessionExpired(write).into()
        }
        _ => return None,
    })
}

/// `true` if the proxy's first attempt after a pause goes to a leader.
fn ends_pause_of_proxy(request: u64, server: NodeId, world: &World) -> bool {
    let setback = world
        .attempts(request)
        .and_then(|attempts| attempts.setback);
    let has_paused = matches!(
        setback,
        Some(ClientFinding::NoHint(_) | ClientFinding::UselessHint { .. })
    );
    has_paused
        && world
            .trail(request)
            .is_some_and(|trail| world.has_proxy(trail.beside) && !trail.is_retried)
        && world.server(server).is_some_and(Server::is_leader)
}

/// The server that the proxy tries first for the newest request, if that was made `at` this time.
pub(super) fn first_attempt(at: Time, world: &World) -> Option<Line> {
    let request = world.open_requests().max()?;
    let attempts = world.attempts(request)?;
    let is_first = world.operation(request)?.asked == at && attempts.setback.is_none();
    (is_first && Searcher::of(request, world)?.is_proxy)
        .then_some(Line::ProxyTries(attempts.present?, request))
}
