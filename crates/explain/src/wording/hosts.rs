//! Splits an event by host, for space-time diagrams.

use flotilla_simulator::sim::{Happening, Host, OperationStep, World};
use flotilla_text::i18n::Lang;

use super::{event_line, leg_words};

/// The part of an event that affects one host.
pub struct HostEvent<'w> {
    pub host: Host,
    pub happenings: Vec<&'w Happening>,
    /// `true` if an operation or an answer arrives or leaves.
    pub has_leg: bool,
    pub texts: Vec<String>,
}

/// The parts of the world's last event, in the order in which it reaches their hosts.
pub fn by_host(world: &World, lang: Lang) -> Vec<HostEvent<'_>> {
    split(world, lang, true)
}

/// Like [`by_host`], for a diagram whose arrows have their own texts. A host tells what it sends only if it has nothing
/// else to tell.
pub fn briefly_by_host(world: &World, lang: Lang) -> Vec<HostEvent<'_>> {
    split(world, lang, false)
}

fn split(world: &World, lang: Lang, tells_all: bool) -> Vec<HostEvent<'_>> {
    let tells_departure = |parts: &[HostEvent], host| {
        tells_all
            || parts
                .iter()
                .all(|part| Some(part.host) != host || part.texts.is_empty())
    };

    let mut parts = Vec::new();
    for leg in world.ended_legs() {
        let text = leg_words(leg, world, true, lang);
        add(&mut parts, Host::receiving(leg, world), None, text);
    }

    for happening in world.happenings() {
        let host = Host::of(happening, world);
        let text = match happening {
            // In a recording, only the reply shows a refusal.
            Happening::Sent(_) if !world.is_trace() && !tells_departure(&parts, host) => None,
            // The legs have these texts.
            Happening::Operation {
                step: OperationStep::Tried { .. } | OperationStep::Answered(_),
                ..
            } => None,
            _ => event_line(happening, world).map(|line| line.text(lang)),
        };
        add(&mut parts, host, Some(happening), text);
    }

    for leg in world.departed_legs() {
        let host = Host::at(leg.from, leg, world);
        let text = leg_words(leg, world, false, lang).filter(|_| tells_departure(&parts, host));
        add(&mut parts, host, None, text);
    }
    parts
}

/// Adds a happening, or else a leg.
fn add<'w>(
    parts: &mut Vec<HostEvent<'w>>,
    host: Option<Host>,
    happening: Option<&'w Happening>,
    text: Option<String>,
) {
    let Some(host) = host else {
        return;
    };
    let place = parts.iter().position(|part| part.host == host);
    let place = place.unwrap_or_else(|| {
        parts.push(HostEvent {
            host,
            happenings: Vec::new(),
            has_leg: false,
            texts: Vec::new(),
        });
        parts.len() - 1
    });
    parts[place].happenings.extend(happening);
    parts[place].has_leg |= happening.is_none();
    parts[place].texts.extend(text);
}
