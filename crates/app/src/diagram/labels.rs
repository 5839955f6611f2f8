//! Says in a word or two what a server or a client did in an event.

use flotilla_decision::{Deed, DeedVerb};
use flotilla_raft::Rule;
use flotilla_simulator::scenario::Run;
use flotilla_simulator::sim::{Happening, Host, OperationStep, World};
use flotilla_text::i18n::{Lang, labelled, list};

use super::history::{OutcomeTexts, command_with_result, is_unknown};
use super::lettering::{Emphasis, Lettering, shortened};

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
                if old.next() < new && world.coverage().is_none() =>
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

pub(super) fn of_client(host: Host, run: &Run, lang: Lang) -> Option<Lettering> {
    let world = run.world();
    let happenings = world.happenings().iter();
    let mut own = happenings.filter(|happening| Host::of(happening, world) == Some(host));
    own.find_map(|happening| of_step(happening, run, lang))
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
        OperationStep::Ok => Lettering::new(format!("✓ {command}"), Emphasis::Success),
        OperationStep::Failed => Lettering::plain(with(texts.failed())),
        OperationStep::Unknown => Lettering::plain(with(texts.unknown())),
        OperationStep::Refused(..) if is_unknown(record, run) => {
            Lettering::plain(with(texts.unknown()))
        }
        _ => return None,
    })
}
