//! Says why election follows election.

use flotilla_raft::Span;

use super::reasoner::Reasoner;
use super::{Description, blame, elections};
use crate::explain::facts::{BlamedFaults, MessageRoute, best_team, running_servers};
use crate::explain::observed::FaultKind;
use crate::explain::state::{ElectionTimes, details_of};
use crate::explain::wording::{CauseNote, ElectionLoopCause, Principle, Reason};

pub(super) fn explain(why: &mut Reasoner<'_>) -> Option<Principle> {
    let world = why.world;
    let election_loop = why.narration.election_loop()?;
    let period = why.since(why.narration.election_loop_since());
    let (server, team) = best_team(running_servers(world), world)?;
    let poll = MessageRoute::poll(server.id(), team.nodes(), period);
    let ElectionTimes {
        write,
        latency,
        timeout,
    } = ElectionTimes::of(world);

    let details = details_of(election_loop, why.run);
    why.say_each(Description::of(&details[..], None));
    Some(match *election_loop {
        ElectionLoopCause::HearsNobody(deposer) | ElectionLoopCause::Deposer(deposer) => {
            let others = team.of().electorate().difference(deposer.into());
            let candidate = world.server(deposer)?;
            if !blame::name(why, MessageRoute::poll(deposer, others, period)) {
                why.only_faults(|why| elections::election(why, deposer));
            }
            if !candidate.raft().pre_vote {
                why.setting(CauseNote::PreVoteOff);
            }
            Principle::HIGHER_TERM
        }
        ElectionLoopCause::Losses => {
            BlamedFaults::on(why.run, poll)
                .only(|fault| matches!(fault.kind, FaultKind::LossyLink(..)))
                .name(why);
            why.say(Reason::LossesSpoilElections);
            Principle::FAULTS
        }
        ElectionLoopCause::FarApart(..) | ElectionLoopCause::LateVotes => {
            if details.is_empty() && write.high() > Span::ZERO {
                why.say(Reason::ElectionTakesWrites(write, latency, timeout));
            } else if details.is_empty() {
                why.say(Reason::ElectionTakesMessages(latency, timeout));
            }
            why.silently(|why| blame::name(why, poll));
            Principle::TIMING
        }
        ElectionLoopCause::RareHeartbeats => Principle::TIMING,
        ElectionLoopCause::AlikeTimeouts => {
            why.say(Reason::TimeoutsAlike(timeout, world.network().latency));
            Principle::RANDOM_TIMEOUTS
        }
    })
}
