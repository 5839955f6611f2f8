//! Says why election follows election.

use flotilla_raft::Span;

use super::reasoner::Reasoner;
use super::{Description, elections, hindrances};
use crate::explain::facts::{Hindrances, Passage, best_team, running_servers};
use crate::explain::observed::Circumstance;
use crate::explain::state::{ElectionTimes, details_of};
use crate::explain::wording::{CauseNote, Principle, Reason, Turmoil};

pub(super) fn explain(why: &mut Reasoner<'_>) -> Option<Principle> {
    let world = why.world;
    let turmoil = why.narration.turmoil()?;
    let period = why.since(why.narration.turmoil_since());
    let (server, team) = best_team(running_servers(world), world)?;
    let poll = Passage::poll(server.id(), team.nodes(), period);
    let ElectionTimes {
        write,
        latency,
        timeout,
    } = ElectionTimes::of(world);

    let details = details_of(turmoil, why.run);
    why.say_each(Description::of(&details[..], None));
    Some(match *turmoil {
        Turmoil::HearsNobody(deposer) | Turmoil::Deposer(deposer) => {
            let others = team.of().electorate().difference(deposer.into());
            let candidate = world.server(deposer)?;
            if !hindrances::name(why, Passage::poll(deposer, others, period)) {
                why.only_faults(|why| elections::election(why, deposer));
            }
            if !candidate.raft().pre_vote {
                why.setting(CauseNote::PreVoteOff);
            }
            Principle::HIGHER_TERM
        }
        Turmoil::Losses => {
            Hindrances::on(why.run, poll)
                .only(|spell| matches!(spell.circumstance, Circumstance::LossyLink(..)))
                .name(why);
            why.say(Reason::LossesSpoilElections);
            Principle::FAULTS
        }
        Turmoil::FarApart(..) | Turmoil::LateVotes => {
            if details.is_empty() && write.high() > Span::ZERO {
                why.say(Reason::ElectionTakesWrites(write, latency, timeout));
            } else if details.is_empty() {
                why.say(Reason::ElectionTakesMessages(latency, timeout));
            }
            why.silently(|why| hindrances::name(why, poll));
            Principle::TIMING
        }
        Turmoil::RareHeartbeats => Principle::TIMING,
        Turmoil::AlikeTimeouts => {
            why.say(Reason::TimeoutsAlike(timeout, world.network().latency));
            Principle::RANDOM_TIMEOUTS
        }
    })
}
