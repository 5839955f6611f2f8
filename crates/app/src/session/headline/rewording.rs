//! Gives the narrator's headline other words: those of a lab at rest, or those that still hold after its event.

use std::sync::Arc;

use flotilla_explain::answer::WhyQuestion;
use flotilla_explain::narration::{
    ActionResult, BrokenAssumption, Narration, RestingHeadline, Sentence,
};
use flotilla_explain::wording::{Damage, Line};
use flotilla_explain::{Explained, Run};
use flotilla_raft::{NodeId, NodeSet, Span, Time};
use flotilla_simulator::check::Detail;
use flotilla_simulator::sim::{Server, World};
use flotilla_text::i18n::{Translated, catalogue};

catalogue! {
    enum TimerNews {
        Left(server: NodeId, left: Span): "The timer of {server} was set by hand, and has {left} left.";
        Runs(server: NodeId): "The timer of {server} was set by hand.";
        Reset(server: NodeId): "The timer of {server} was set by hand, but has been reset since.";
    }
}

/// The question about an election loop is answered at its beginning, and only while the story has that.
pub(crate) fn of_rest(rest: RestingHeadline, run: &Run) -> Narration {
    let world = run.world();
    let question = rest.question(world);
    let occasion = match rest.repeated() {
        Some(told) => (told.event, told.at),
        None => (world.events(), world.last_event()),
    };

    let mut headline = with_sentence(run.narration().clone(), Sentence::Rest(rest));
    headline.question = question;
    (headline.event, headline.at) = occasion;

    if headline.question == Some(WhyQuestion::ElectionLoop) {
        let mut rows = run.narration().story.rows().rev();
        match rows.find(|row| row.question == headline.question) {
            Some(row) => (headline.event, headline.at) = (row.event, row.at),
            None => headline.question = None,
        }
    }
    headline
}

/// Two kinds of headline describe a state that changes without further news: a timer, and a commit that the disks lack.
///
/// A resting headline stays for many events. A pause gives its question the present date, because each new date costs a replay.
pub(crate) fn up_to_date(headline: Narration, run: &Run, is_moving: bool) -> Narration {
    let world = run.world();
    match *headline.sentence {
        Sentence::Rest(ref rest) if rest.is_violation() => {
            of_rest(with_present_disks(rest.clone(), world), run)
        }
        Sentence::Rest(ref rest) if !is_moving => of_rest(rest.clone(), run),
        Sentence::Line(Line::TimeoutChosen(id, _, left))
            if is_moving || headline.at < world.now() =>
        {
            let timer = world.server(id).and_then(Server::election_timer);
            // The sentence has rounded its time.
            let is_same = |fires: Time| fires.0.abs_diff((headline.at + left).0) <= 500;
            let news = match timer.filter(|timer| is_same(timer.fires)) {
                Some(_) if is_moving => TimerNews::Runs(id),
                Some(timer) => {
                    let left = timer.fires.since(world.now()).as_micros();
                    TimerNews::Left(id, Span::from_millis((left + 500) / 1_000))
                }
                None => TimerNews::Reset(id),
            };
            reworded(headline, Translated::new(move |lang| news.say(lang)))
        }
        Sentence::Violation(..) if let Some(sentence) = stored_late(&headline.sentence, world) => {
            with_sentence(headline, sentence)
        }
        _ => headline,
    }
}

fn with_present_disks(mut rest: RestingHeadline, world: &World) -> RestingHeadline {
    if let Some(ActionResult::Violated { told, .. }) = &mut rest.result
        && let Some(sentence) = stored_late(&told.sentence, world)
    {
        told.sentence = Arc::new(sentence);
    }
    rest
}

/// `None` unless an entry was declared committed too early, and a majority has it by now.
fn stored_late(sentence: &Sentence, world: &World) -> Option<Sentence> {
    let Sentence::Violation(broken, Damage::Found(detail)) = sentence else {
        return None;
    };
    let (Detail::NobodyKeeps(index, term) | Detail::TooFewKeep(index, term, ..)) = *detail.0 else {
        return None;
    };
    let is_wiped = |broken: &BrokenAssumption| matches!(broken, BrokenAssumption::WipedDisk(_));

    let keepers = world
        .servers()
        .iter()
        .filter(|server| server.keeps(index, term));
    let keepers = NodeSet::from_iter(keepers.map(Server::id));
    let is_stored = world.configuration().by_majority().is_quorum(keepers);
    (is_stored && !broken.iter().any(is_wiped))
        .then(|| Sentence::Violation(broken.clone(), Damage::StoredLate(index, term)))
}

pub(crate) fn reworded(narration: Narration, words: Translated) -> Narration {
    with_sentence(narration, Line::Event(words).into())
}

pub(super) fn with_sentence(mut narration: Narration, sentence: Sentence) -> Narration {
    narration.sentence = Arc::new(sentence);
    narration.addition = None;
    narration
}
