//! *What happens next?*: the questions that can be asked about a moment of a run. The run decides their answers.

use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_locales::key;
use flotilla_raft::Span;
use flotilla_simulator::scenario::{RawTable, RawValue, Scenario};
use flotilla_simulator::sim::Server;
use flotilla_text::i18n::{Lang, paragraph, say};
use flotilla_timeline::share::{ShareError, SharedRun, encode};
use itertools::join;

use super::item::card_at;
use super::{DraftItem, HomeworkDraft, ItemField};

/// The time that a question is about, in seconds.
const SECONDS: u32 = 2;
/// An action is so recent until the next heartbeats have arrived.
const RECENT: Span = Span::from_millis(100);
/// Keeps the list short.
const MAX_ENTRIES: usize = 3;

#[derive(Clone, PartialEq, Debug)]
pub struct Forecast {
    pub ask: String,
    pub item: DraftItem,
}

/// A question, and the tables of its answers. The answer that comes true first is right.
type AskWithAnswers = (String, Vec<RawValue>);

impl Forecast {
    /// Empty if no server is running.
    pub fn all(run: &Run, lang: Lang) -> Vec<Self> {
        // A card opens after all events of its instant, and without the later steps.
        let mut script = Scenario::clone(run.script());
        script.steps.truncate(run.steps_taken());
        let mut run = run.clone();
        run.follow(Arc::new(script));
        run.run_to(run.world().now());

        let servers = run.world().servers();
        let running = Vec::from_iter(servers.iter().filter(|server| server.is_running()));
        let leaders = running.iter().filter(|server| server.is_leader());
        let mut questions = Vec::from_iter(next_leader(&running, lang));
        questions.extend(leaders.map(|leader| stays_leader(leader, lang)));
        let owners = with_unshared_entry(servers, &running)
            .into_iter()
            .take(MAX_ENTRIES);
        questions.extend(owners.map(|owner| fate_of_entry(owner, &running, lang)));

        let mut card = card_at(&run, "what-happens-next");
        card.set("points", RawValue::Bare("1".into()));
        card.set("first", RawValue::Bare("true".into()));
        card.set("text", RawValue::Text(premises(&run, lang)));

        let mut forecasts = Vec::new();
        for (ask, answers) in questions {
            card.set("ask", RawValue::Text(ask.clone()));
            card.set("answer", RawValue::Array(answers));
            let item = DraftItem::of_table(&card);
            forecasts.push(Self { ask, item });
        }
        forecasts
    }

    /// The fragment of a link to this question alone. It has no points, so it is no homework.
    pub fn link(&self, lang: Lang) -> Result<String, ShareError> {
        let lesson = HomeworkDraft {
            id: format!("question-{}", key(self.item.text())),
            title: say!(lang, "What happens next?"),
            items: vec![Arc::new(self.item.with_field(ItemField::Points, "", lang))],
        };
        let scenario = lesson.read(lang).map_err(|mistakes| {
            ShareError::NotAScenario(mistakes.into_iter().map(|mistake| mistake.error).collect())
        })?;
        encode(&SharedRun::of(scenario))
    }
}

fn premises(run: &Run, lang: Lang) -> String {
    let world = run.world();
    let mut sentences = Vec::new();
    // The picture may not show yet what the action has changed.
    let last = run
        .script()
        .steps
        .iter()
        .rfind(|step| step.verb.is_action());
    if let Some(step) = last.filter(|step| world.now().since(step.at) < RECENT) {
        let action = step.verb.text(lang);
        sentences.push(say!(
            lang,
            "The last action has just happened: {action}.",
            action
        ));
    }

    sentences.push(say!(
        lang,
        "The run goes on for {seconds} s, and nobody intervenes.",
        seconds = SECONDS
    ));
    if world.has_manual_timeouts() {
        sentences.push(say!(lang, "The election timers are switched off."));
    }
    if world.in_chaos() {
        sentences.push(say!(lang, "Random faults are on."));
    }
    if world.intermittent_link().is_some() {
        sentences.push(say!(lang, "A link is intermittent."));
    }
    paragraph(sentences, lang)
}

/// `keys` are the answer's other keys, as TOML.
fn answer(text: String, keys: &str) -> RawValue {
    let mut table = RawTable::parse(keys).unwrap_or_default();
    table.set("text", RawValue::Text(text));
    RawValue::Table(table)
}

fn comes_true(fact: &str) -> String {
    format!("holds = {{ {fact}, within = '{SECONDS}s' }}")
}

fn stays_true(fact: &str) -> String {
    format!("holds = {{ {fact}, for = '{SECONDS}s' }}")
}

fn next_leader(running: &[&Server], lang: Lang) -> Option<AskWithAnswers> {
    let others = running.iter().filter(|server| !server.is_leader());
    let mut answers = Vec::from_iter(others.map(|server| {
        let id = server.id();
        let holds = comes_true(&format!("roles.{id} = 'leader'"));
        answer(id.to_string(), &format!("node = '{id}'\n{holds}"))
    }));
    if answers.is_empty() {
        return None;
    }
    answers.push(answer(say!(lang, "None of them."), ""));
    Some((
        say!(lang, "Which follower or candidate becomes a leader next?"),
        answers,
    ))
}

fn stays_leader(leader: &Server, lang: Lang) -> AskWithAnswers {
    let server = leader.id();
    let holds = stays_true(&format!("roles.{server} = 'leader'"));
    let answers = vec![
        answer(say!(lang, "Yes, it keeps that role."), &holds),
        answer(say!(lang, "No, it loses that role."), ""),
    ];
    (
        say!(lang, "Does {server} remain a leader?", server),
        answers,
    )
}

/// One server for each last entry that a running server lacks.
fn with_unshared_entry<'a>(servers: &'a [Server], running: &[&Server]) -> Vec<&'a Server> {
    let last = |server: &Server| (server.log().last_index(), server.log().last_term());
    let mut owners: Vec<&Server> = Vec::new();
    for server in servers.iter().filter(|server| !server.log().is_empty()) {
        let (index, term) = last(server);
        let is_shared = running.iter().all(|other| other.log().covers(index, term));
        if !is_shared && owners.iter().all(|owner| last(owner) != (index, term)) {
            owners.push(server);
        }
    }
    owners
}

fn fate_of_entry(owner: &Server, running: &[&Server], lang: Lang) -> AskWithAnswers {
    let server = owner.id();
    let index = owner.log().last_index().0;
    let term = owner.log().last_term().0;
    let stores = |server: &Server| format!("entry.{}.{index} = {term}", server.id());
    let all_store = join(running.iter().map(|server| stores(server)), ", ");

    let answers = vec![
        answer(
            say!(lang, "It reaches all running servers."),
            &comes_true(&all_store),
        ),
        answer(
            say!(lang, "It stays, but does not reach all running servers."),
            &stays_true(&stores(owner)),
        ),
        answer(
            say!(lang, "It disappears from the log of {server}.", server),
            "",
        ),
    ];
    let ask = say!(
        lang,
        "What happens to entry {index} of {server}?",
        index,
        server
    );
    (ask, answers)
}
