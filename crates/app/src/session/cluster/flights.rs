//! Makes the [`FlightView`]s of the page from the messages and operations of the world.

use flotilla_decision::{Decision, DecisionInput};
use flotilla_raft::{AppendResult, Body, Message, Node, Refusal, Term, Time};
use flotilla_simulator::sim::kv::{Response, SharedCommand};
use flotilla_simulator::sim::{
    self, Happening, LegEnd, LegLoad, LossCause, OperationAnswer, Server, World,
};

use crate::session::counters;
use crate::session::logs::rows::chip;
use crate::session::view::{ClientReply, FlightContent, FlightView, Label, LostFlight};

/// Legs are numbered apart from messages. Their flights begin here, so that no two flights have the same id.
const FIRST_LEG: u64 = 1 << 63;

pub(crate) fn all(world: &World) -> Vec<FlightView> {
    let messages = world.flights().map(|flight| of_message(flight, world));
    let legs = world
        .legs()
        .filter_map(|leg| of_leg(leg, will_be_dropped(leg, world), world));
    messages.chain(legs).collect()
}

/// Returns `true` if a server leads, no client waits, and only routine messages travel.
pub(crate) fn are_routine(world: &World) -> bool {
    let is_busy = world.is_hectic() || world.expects_reply();
    let mut flights = world.flights().map(|flight| of_message(flight, world));
    !is_busy
        && (world.leader().is_some() || world.has_manual_timeouts())
        && flights.all(|flight| flight.is_routine)
}

/// Returns the messages that were lost in the last event.
pub(crate) fn lost(world: &World) -> impl Iterator<Item = LostFlight> {
    let messages = world.lost().iter().map(|lost| LostFlight {
        flight: FlightView {
            is_unsent: is_lost_in_crash(lost, world),
            ..of_message(lost, world)
        },
        at: world.last_event(),
    });
    let legs = world.lost_legs().filter_map(|(leg, cause)| {
        Some(LostFlight {
            flight: of_leg(leg, cause == LossCause::Dropped, world)?,
            at: world.last_event(),
        })
    });
    messages.chain(legs)
}

fn is_lost_in_crash(flight: &sim::Flight, world: &World) -> bool {
    flight.sent() == world.last_event()
        && world.happenings().iter().any(|happening| matches!(happening, Happening::Lost(head, LossCause::Unsent) if head.id == flight.id()))
}

fn of_message(flight: &sim::Flight, world: &World) -> FlightView {
    let message = flight.message();
    let view = at_instant(flight.id(), message, flight.sent(), world);
    let is_routine = match view.content {
        FlightContent::Heartbeat { .. } | FlightContent::Appended { is_news: false, .. } => true,
        FlightContent::Entries { .. } | FlightContent::Snapshot { .. } => {
            world.server(message.to).is_none_or(|to| !to.is_up())
        }
        _ => false,
    };

    FlightView {
        is_routine,
        is_held: flight.is_held(),
        arrives: flight.arrives(),
        ..view
    }
}

/// The message on which a server has just decided.
pub(crate) fn arrived(decision: &Decision, world: &World) -> Option<FlightView> {
    let DecisionInput::Message(id, message) = &decision.input else {
        return None;
    };
    let mut view = at_instant(*id, message, decision.at, world);
    if let FlightContent::Appended { is_news, .. } = &mut view.content {
        // The leader has counted it by now.
        *is_news = true;
    }
    Some(view)
}

/// A message that leaves and arrives at the same time.
fn at_instant(id: u64, message: &Message<SharedCommand>, at: Time, world: &World) -> FlightView {
    FlightView {
        id,
        from: LegEnd::Node(message.from),
        to: LegEnd::Node(message.to),
        kind: Some(message.kind()),
        term: message.term,
        content: content(message, world),
        is_routine: false,
        is_held: false,
        is_unsent: false,
        resting_place: None,
        sent: at,
        arrives: at,
    }
}

fn content(message: &Message<SharedCommand>, world: &World) -> FlightContent {
    match message.body {
        Body::RequestVote { .. } => FlightContent::RequestVote { pre: false },
        Body::PreVote { .. } => FlightContent::RequestVote { pre: true },
        Body::RequestVoteReply { granted } => FlightContent::Vote {
            pre: false,
            granted,
        },
        Body::PreVoteReply { granted, .. } => FlightContent::Vote { pre: true, granted },
        Body::AppendEntries {
            ref entries,
            prev_log_index,
            prev_log_term,
            leader_commit,
            ..
        } if entries.is_empty() => {
            let learns = |follower: &Server| {
                follower.is_up()
                    && follower.hard_state().current_term <= message.term
                    && follower.log().covers(prev_log_index, prev_log_term)
                    && follower.commit_index() < leader_commit.min(prev_log_index)
            };
            let commits = world.server(message.to).is_some_and(learns);
            FlightContent::Heartbeat { commits }
        }
        Body::AppendEntries {
            ref entries,
            prev_log_index,
            leader_commit,
            ..
        } => {
            // The picture shows the last three entries.
            let first = entries.len().saturating_sub(3);
            let chips = std::array::from_fn(|offset| {
                let index = prev_log_index.0 + (first + offset) as u64 + 1;
                let entry = entries.get(first + offset)?;
                let sender = world.server(message.from)?;
                Some(chip(index, entry, index <= leader_commit.0, sender, world))
            });
            let count = entries.len();
            FlightContent::Entries { chips, count }
        }
        Body::AppendEntriesReply { result, round } => {
            let is_news =
                tells_leader_news(message, result, world) || counts_for_read(message, round, world);
            FlightContent::Appended { result, is_news }
        }
        Body::ReadIndex { .. } => FlightContent::ReadIndex { reply: false },
        Body::ReadIndexReply { .. } => FlightContent::ReadIndex { reply: true },
        Body::TimeoutNow => FlightContent::TimeoutNow,
        Body::InstallSnapshot { ref chunk, .. } => FlightContent::Snapshot {
            last_index: chunk.last_index,
        },
        Body::InstallSnapshotReply { result, .. } => FlightContent::SnapshotReply(result),
    }
}

/// `false` if the reply confirms only entries that its receiver has already counted.
fn tells_leader_news(
    message: &Message<SharedCommand>,
    result: AppendResult,
    world: &World,
) -> bool {
    let AppendResult::Matched { match_index } = result else {
        return true;
    };
    let Some(leader) = world.server(message.to) else {
        return true;
    };

    match leader.node().and_then(|node| node.progress(message.from)) {
        Some(progress) => match_index > progress.match_index(),
        None => match_index > leader.log().last_index(),
    }
}

/// `true` if a read waits for this reply to its round of heartbeats.
fn counts_for_read(reply: &Message<SharedCommand>, round: u64, world: &World) -> bool {
    let Some(leader) = world.server(reply.to).filter(|_| !world.under_load()) else {
        return false;
    };
    counters::of_read(leader, world).is_some_and(|counter| {
        let is_of_round = |node: &Node<SharedCommand>| node.waiting().round == round;
        leader.node().is_some_and(is_of_round) && !counter.quorums.counted.contains(reply.from)
    })
}

/// `true` for the first result on its way to a client that loses its next one.
fn will_be_dropped(leg: &sim::Leg, world: &World) -> bool {
    let place = |leg: &sim::Leg| Some(world.trail(leg.operation)?.beside);
    if !place(leg).is_some_and(|beside| world.loses_next_reply(beside)) {
        return false;
    }

    let results = world.legs().filter(|other| {
        other.has_result()
            && place(other) == place(leg)
            && world.request_state(other.operation).is_some()
    });
    results.min_by_key(|result| result.arrives) == Some(leg)
}

fn client_reply(leg: &sim::Leg, world: &World) -> Option<ClientReply> {
    world.trail(leg.operation)?;
    let (LegEnd::Node(by), LegLoad::Answer { answer, .. }) = (leg.from, &leg.load) else {
        return None;
    };

    Some(match *answer {
        OperationAnswer::Response(Response::Done) if leg.is_repeated => ClientReply::AlreadySaved,
        OperationAnswer::Response(Response::Done) => ClientReply::Saved,
        OperationAnswer::Response(Response::Value(Some(ref value))) if !value.is_empty() => {
            let key = world.operation(leg.operation)?.operation.key();
            ClientReply::Value(Label::new(&[key, "=", value]))
        }
        OperationAnswer::Response(Response::Value(_)) => ClientReply::NoValue,
        OperationAnswer::Response(Response::Mismatch(_)) => ClientReply::Mismatch,
        OperationAnswer::Refused(Refusal::NotLeader { leader }) => {
            leader.map_or(ClientReply::NoHint, ClientReply::Hint)
        }
        OperationAnswer::Refused(Refusal::HandsOver { to }) => ClientReply::Hint(to),
        OperationAnswer::Refused(Refusal::Deposed) => ClientReply::SteppedDown(by),
        OperationAnswer::ConnectionRefused | OperationAnswer::ConnectionReset => ClientReply::Down,
        OperationAnswer::SessionExpired(_) => ClientReply::SessionExpired,
        OperationAnswer::Unknown => return None,
    })
}

/// The run drops a reply when it would arrive. The picture lets it come only half way.
fn of_leg(leg: &sim::Leg, is_dropped: bool, world: &World) -> Option<FlightView> {
    let record = world.operation(leg.operation)?;
    let answer = match &leg.load {
        LegLoad::Request => None,
        LegLoad::Answer { answer, .. } => Some(matches!(answer, OperationAnswer::Response(_))),
    };
    Some(FlightView {
        id: FIRST_LEG + leg.id,
        from: leg.from,
        to: leg.to,
        kind: None,
        term: Term::ZERO,
        content: FlightContent::Operation {
            number: record.number,
            label: Label::of_operation(&record.operation),
            answer,
            reply: client_reply(leg, world),
        },
        is_routine: false,
        is_held: false,
        is_unsent: false,
        resting_place: None,
        sent: leg.sent,
        arrives: if is_dropped {
            leg.arrives + leg.arrives.since(leg.sent)
        } else {
            leg.arrives
        },
    })
}
