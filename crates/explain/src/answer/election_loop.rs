//! Says why election follows election.

use flotilla_raft::{NodeId, Span};
use flotilla_simulator::check::Count;

use super::description::{fast_clock_reasons, unrest_reasons};
use super::reasoner::Reasoner;
use super::{blame, elections};
use crate::facts::{BlamedFaults, MessageRoute, best_team, running_servers};
use crate::observed::FaultKind;
use crate::state::{ElectionTimes, Unrest, details_of, fast_clocks};
use crate::wording::{CauseNote, ElectionLoopCause, LoopCondition, Principle, Reason};

pub(super) fn explain(why: &mut Reasoner<'_>) -> Option<Principle> {
    let period = why.since(why.narration.election_loop_since());
    let (server, team) = best_team(running_servers(why.world), why.world)?;

    match *why.narration.election_loop()? {
        ElectionLoopCause::HearsNobody(id) | ElectionLoopCause::Deposer(id) => {
            let others = team.of().electorate().difference(id.into());
            deposer(why, id, MessageRoute::poll(id, others, period))
        }
        ElectionLoopCause::Starved(server, candidate) => {
            why.say_of_changed_rule(Reason::RefusalResetsTimer(server, candidate));
            Some(Principle::TIMEOUT)
        }
        ElectionLoopCause::Conditions(ref conditions) => {
            let poll = MessageRoute::poll(server.id(), team.nodes(), period);
            let principles = conditions
                .0
                .iter()
                .map(|one| condition(why, one, poll, team));
            Vec::from_iter(principles).first().copied()
        }
    }
}

fn deposer(why: &mut Reasoner<'_>, id: NodeId, poll: MessageRoute) -> Option<Principle> {
    let has_pre_vote = why.world.server(id)?.raft().pre_vote;
    let deposes = why.run.witness.deposals().map(|deposals| Unrest::Deposes {
        server: id,
        leaders: deposals.leaders,
        since: deposals.since,
        has_pre_vote,
    });
    why.say_each(deposes.iter().flat_map(unrest_reasons));

    if !blame::name(why, poll) {
        why.only_faults(|why| elections::election(why, id));
    }
    if !has_pre_vote {
        why.setting(CauseNote::PreVoteOff);
    }
    Some(Principle::HIGHER_TERM)
}

fn condition(
    why: &mut Reasoner<'_>,
    condition: &LoopCondition,
    poll: MessageRoute,
    team: Count,
) -> Principle {
    let world = why.world;
    let ElectionTimes {
        write,
        latency,
        timeout,
    } = ElectionTimes::of(world);
    let details = details_of(condition, world);
    why.say_each(details.iter().flat_map(unrest_reasons));

    let is_loss = |kind| matches!(kind, FaultKind::LossyLink(..));
    match condition {
        LoopCondition::FastClocks => {
            why.say_each(fast_clock_reasons(world));
            for id in fast_clocks(world).iter() {
                why.rest_on_last(FaultKind::WrongClock(id), world.now());
            }
            Principle::TIMING
        }
        LoopCondition::Losses => {
            BlamedFaults::on(why.run, poll)
                .only(|fault| is_loss(fault.kind))
                .name(why);
            why.say(Reason::LossesSpoilElections);
            Principle::FAULTS
        }
        LoopCondition::FarApart(..) | LoopCondition::LateVotes => {
            if details.is_empty() && write.high() > Span::ZERO {
                why.say(Reason::ElectionTakesWrites(write, latency, timeout));
            } else if details.is_empty() {
                why.say(Reason::ElectionTakesMessages(latency, timeout));
            }
            let timeout = timeout.high();
            let voters = team.of().electorate();
            let election = MessageRoute::election(poll.sender, voters, poll.period, timeout);
            let delays = BlamedFaults::on(why.run, election)
                .only(|fault| !is_loss(fault.kind))
                .deciding(team, why.run)
                .only(|fault| {
                    matches!(fault.kind, FaultKind::SlowLink(..) | FaultKind::SlowDisk(_))
                });
            why.silently(|why| delays.name(why));
            Principle::TIMING
        }
        LoopCondition::RareHeartbeats => Principle::TIMING,
        LoopCondition::AlikeTimeouts => {
            why.say(Reason::TimeoutsAlike(timeout, world.slowest_latency()));
            Principle::RANDOM_TIMEOUTS
        }
    }
}
