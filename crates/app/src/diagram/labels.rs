//! Says in a word or two what a server or a client did in an event.

use flotilla_decision::{Deed, DeedVerb};
use flotilla_explain::Run;
use flotilla_explain::facts::MissingResult;
use flotilla_raft::{NodeId, Rule};
use flotilla_simulator::sim::{ClientEvent, ClientFinding, Happening, Host, OperationStep, World};
use flotilla_text::i18n::{Lang, catalogue, labelled, list};

use super::history::{OutcomeTexts, command_with_result};
use super::lettering::{Emphasis, Lettering, shortened};
use super::rounds::{RoundFolder, was_unreachable};

catalogue! {
    /// Labels on the lane of a client, which is their subject. Keep them short.
    ClientLaneTexts {
        /// A server has refused a request, and has named the leader.
        hint(leader: NodeId): "hint: try {leader}";
        useless_hint(leader: NodeId): "ignores the hint to {leader}";
        no_hint: "gets no hint";
        down(server: NodeId): "{server} is down";
        unreachable(server: NodeId): "cannot reach {server}";
        crashed: "connection breaks";
        stepped_down(server: NodeId): "{server} has stepped down";
        silent(server: NodeId): "{server} is silent";
        keeps_trying: "keeps trying";
        already_saved: "already saved";
    }
}

/// The second verb of each pair goes without saying beside the first.
const IMPLIED: [(DeedVerb, DeedVerb); 9] = [
    (DeedVerb::Wins, DeedVerb::Appends),
    (DeedVerb::Applies, DeedVerb::Learns),
    (DeedVerb::Commits, DeedVerb::Applies),
    (DeedVerb::Stores, DeedVerb::Applies),
    (DeedVerb::Stores, DeedVerb::Learns),
    (DeedVerb::Stores, DeedVerb::Follows),
    (DeedVerb::Overwrites, DeedVerb::Stores),
    (DeedVerb::InstallsSnapshot, DeedVerb::Learns),
    (DeedVerb::UsesLease, DeedVerb::ConfirmsRead),
];

pub(super) fn of_server(deeds: &[Deed], world: &World, lang: Lang) -> Option<Lettering> {
    let all = Vec::from_iter(deeds.iter().filter_map(|deed| deed.verb));
    let mut verbs = Vec::new();
    for &verb in &all {
        let is_implied = IMPLIED
            .iter()
            .any(|(main, implied)| *implied == verb && all.contains(main));
        if !is_implied && !verbs.contains(&verb) {
            verbs.push(verb);
        }
    }

    if verbs.len() > 1 {
        verbs.retain(|&verb| verb != DeedVerb::AdoptsTerm);
    }

    let emphasis = verbs.iter().copied().map(emphasis).max()?;
    let words = verbs.iter().map(|&verb| match verb {
        DeedVerb::Commits if let Some(range) = committed_range(world) => {
            format!("{} {range}", verb.get(lang))
        }
        _ => verb.get(lang).to_owned(),
    });
    Some(Lettering::new(list(words, lang), emphasis))
}

/// `2–3` if one commit covers several entries, because the last broadcast may name only one. A recording may count otherwise.
fn committed_range(world: &World) -> Option<String> {
    world
        .happenings()
        .iter()
        .find_map(|happening| match *happening {
            Happening::Rule(_, Rule::LeaderCommit { old, new })
                if old.next() < new && !world.is_trace() =>
            {
                Some(format!("{}–{new}", old.next()))
            }
            _ => None,
        })
}

const fn emphasis(verb: DeedVerb) -> Emphasis {
    match verb {
        DeedVerb::Wins | DeedVerb::Commits => Emphasis::Decisive,
        DeedVerb::Crashes
        | DeedVerb::Overwrites
        | DeedVerb::Deletes
        | DeedVerb::LosesDisk
        | DeedVerb::ForgetsVote
        | DeedVerb::LowersCommit => Emphasis::Harm,
        _ => Emphasis::Plain,
    }
}

/// One label stands for all rounds of a search that bring nothing new.
pub(super) fn of_client(
    host: Host,
    run: &Run,
    rounds: &mut RoundFolder,
    lang: Lang,
) -> Option<Lettering> {
    let world = run.world();
    let texts = ClientLaneTexts::new(lang);
    let happenings = world.happenings().iter();
    let mut own = happenings.filter(|happening| Host::of(happening, world) == Some(host));
    let step = own.find_map(|happening| of_step(happening, run, lang));

    let emphasis = step.as_ref().map_or(Emphasis::Plain, |step| step.emphasis);
    let mut parts = Vec::from_iter(step.map(|step| step.text));
    let mut repeats = false;
    for event in world.client_events() {
        match *event {
            ClientEvent::Finds {
                finding,
                is_new: true,
                ..
            } => parts.extend(of_finding(finding, texts)),
            ClientEvent::ConnectsInVain { request, server }
                if !was_unreachable(request, server, world) =>
            {
                parts.push(texts.unreachable(server))
            }
            ClientEvent::Finds { .. } | ClientEvent::ConnectsInVain { .. } => repeats = true,
            ClientEvent::Lost(..) => {}
        }
    }

    if parts.is_empty() {
        return (repeats && rounds.announced.insert(host))
            .then(|| Lettering::plain(texts.keeps_trying()));
    }
    rounds.announced.remove(&host);
    Some(Lettering::new(list(parts, lang), emphasis))
}

fn of_finding(finding: ClientFinding, texts: ClientLaneTexts) -> Option<String> {
    Some(match finding {
        ClientFinding::Hint { leader, .. } => texts.hint(leader),
        ClientFinding::UselessHint { leader, .. } => texts.useless_hint(leader),
        ClientFinding::NoHint(_) => texts.no_hint().to_owned(),
        ClientFinding::Down(server) => texts.down(server),
        ClientFinding::Crashed(_) => texts.crashed().to_owned(),
        ClientFinding::SteppedDown(server) => texts.stepped_down(server),
        ClientFinding::Silent(server) => texts.silent(server),
        // The result and the failed connection have their own labels.
        ClientFinding::Served(_) | ClientFinding::Unreachable(_) => return None,
    })
}

fn of_step(happening: &Happening, run: &Run, lang: Lang) -> Option<Lettering> {
    let Happening::Operation { number, step } = *happening else {
        return None;
    };
    let texts = OutcomeTexts::new(lang);
    let record = run.world().operation(number)?;
    let command = shortened(&command_with_result(record, lang));
    let with = |outcome| labelled(&command, outcome, lang);

    Some(match step {
        OperationStep::Asked(_) | OperationStep::Retried => Lettering::plain(command),
        OperationStep::Ok if run.monitor().stale_reads().contains(&number) => {
            Lettering::new(with(texts.stale()), Emphasis::Harm)
        }
        OperationStep::Ok
            if run
                .world()
                .trail(number)
                .is_some_and(|trail| trail.was_already_saved) =>
        {
            Lettering::new(
                format!("✓ {}", with(ClientLaneTexts::new(lang).already_saved())),
                Emphasis::Success,
            )
        }
        OperationStep::Ok => Lettering::new(format!("✓ {command}"), Emphasis::Success),
        OperationStep::Failed => Lettering::plain(with(texts.failed())),
        OperationStep::Unknown => Lettering::plain(with(texts.unknown())),
        OperationStep::Refused(..)
            if MissingResult::of(record, run.world())
                == Some(MissingResult::ReplyWithoutResult) =>
        {
            Lettering::plain(with(texts.cannot_confirm()))
        }
        _ => return None,
    })
}
