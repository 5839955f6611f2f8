//! Tells a step that changes many links of one server or region. Each link is an event, so the narrator would name only the last.

use flotilla_explain::Run;
use flotilla_explain::narration::Narration;
use flotilla_explain::wording::Several;
use flotilla_raft::{NodeId, NodeSet, Span};
use flotilla_simulator::scenario::{Links, NodeWord, Selector, Verb};
use flotilla_simulator::sim::{RegionName, Server, SpanRange};
use flotilla_text::i18n::catalogue;

use crate::in_effect::{FAR, InEffect, move_far_away};

catalogue! {
    pub(crate) enum DistanceNews {
        Far(server: NodeId, latency: Span): "{server} is far away: each new message between it and another server takes {latency}.";
        Back(server: NodeId, others: Several): "The links between {server} and {others} use the usual settings.";
        Between(one: RegionName, other: RegionName, latency: SpanRange): "Each new message between {one} and {other} takes {latency}.";
        InsideRegions(latency: SpanRange): "Inside a region, each new message takes {latency}.";
        OtherConditions(one: RegionName, other: RegionName): "The links between {one} and {other} have new conditions.";
    }
}

impl DistanceNews {
    /// `None` unless the headline only repeats the last step.
    pub(crate) fn of(headline: &Narration, run: &Run) -> Option<Self> {
        let step = run.script().steps.get(run.steps_taken().checked_sub(1)?)?;
        if !step.is_by_user() || headline.at != step.at || headline.question.is_some() {
            return None;
        }

        let world = run.world();
        let (subject, others, change) = match &step.verb {
            Verb::Link {
                links: Links::Between(subject, others),
                change,
            } => (subject, others, change),
            Verb::Network(change) if !world.config().regions.is_empty() => {
                return change.latency.map(Self::InsideRegions);
            }
            _ => return None,
        };
        if let ([NodeWord::Region(one)], [NodeWord::Region(other)]) =
            (&subject.0[..], &others.0[..])
        {
            let latency = match change {
                Some(change) => change.latency,
                None => world.config().regions.latency(*one, *other),
            };
            return Some(match latency {
                Some(latency) => Self::Between(*one, *other, latency),
                None => Self::OtherConditions(*one, *other),
            });
        }

        let all = world.servers().iter().map(Server::id);
        let server = all.clone().find(|&id| *subject == Selector::from(id))?;
        if step.verb == move_far_away(server) {
            return InEffect::far(server, world).map(|_| Self::Far(server, FAR));
        }

        let is_usual = |from, to| from != to && world.own_conditions(from, to).is_none();
        let others =
            NodeSet::from_iter(all.filter(|&id| is_usual(server, id) && is_usual(id, server)));
        (change.is_none() && !others.is_empty()).then_some(Self::Back(server, Several(others)))
    }
}
