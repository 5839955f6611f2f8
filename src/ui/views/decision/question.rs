//! *Let me decide*: the question with all that the server knows, and the verdict on the answer.

use flotilla_app::route::{Route, RulesStage};
use flotilla_app::session::DecisionAct;
use flotilla_app::session::act::Act;
use flotilla_decision::{Decision, Office, Operands, Quiz, QuizAnswer};
use flotilla_explain::wording::ServerGroup;
use flotilla_raft::{Body, LogIndex, Term};
use yew::prelude::*;

use super::card::DecisionCard;
use super::texts::DecisionTexts;
use crate::ui::widgets::button::{button, link};

/// A log's table shows the last so many stretches of entries with the same term, and any earlier one that matters.
const TERMS_MAX: usize = 5;

pub(super) fn ask(card: &DecisionCard, quiz: &Quiz, on_act: &Callback<Act>) -> Html {
    let texts = card.texts;
    let question = card.with_names(&quiz.question.say(texts.lang()));
    let choice = |answer: &QuizAnswer| {
        let act = Act::Decide(DecisionAct::Answer(answer.clone()));
        button(
            "",
            &answer.say(texts.lang()),
            on_act.reform(move |_| act.clone()),
        )
    };

    html! {
        <section class="decision">
            { card.heading() }
            { card.message() }
            { news(card) }
            <h4>{ texts.state_of(&card.names.of(card.decision.server)) }</h4>
            <div class="rpc decision-values">{ variables(card) }{ own_log(card) }</div>
            <h4>{ question.clone() }</h4>
            <div class="buttons" role="group" aria-label={question}>{ for quiz.choices.iter().map(choice) }</div>
            <p>{ button("link", texts.skip(), on_act.reform(|_| Act::Step)) }</p>
        </section>
    }
}

/// The facts about the input that its fields leave out.
fn news(card: &DecisionCard) -> Html {
    let DecisionCard {
        decision, texts, ..
    } = *card;
    for check in &decision.checks {
        if let Operands::Accepted {
            follower, index, ..
        } = check.operands
        {
            let durable = decision.before.durable_index();
            return html! {
                <>
                    <p>{ texts.confirms(&card.names.of(follower), index.0) }</p>
                    if durable < decision.before.log().last_index() { <p>{ texts.on_disk(durable.0) }</p> }
                </>
            };
        }
    }

    let Some(Body::AppendEntries {
        prev_log_index,
        entries,
        ..
    }) = decision.message().map(|message| &message.body)
    else {
        return Html::default();
    };
    let mut last = *prev_log_index;
    let stretches = entries
        .chunk_by(|one, next| one.term == next.term)
        .map(|alike| {
            let first = last.next();
            last = LogIndex(last.0 + alike.len() as u64);
            (first, last, alike[0].term)
        });
    terms_table("entries[]", &Vec::from_iter(stretches), texts)
}

pub(crate) fn variables(card: &DecisionCard) -> Html {
    let server = &card.decision.before;
    let vote = server.voted_for().map(|vote| card.names.of(vote));
    let mut fields = vec![
        (
            card.names.of(server.id()),
            Office::of(server.role()).get(card.texts.lang()).to_owned(),
        ),
        ("currentTerm".to_owned(), server.current_term().to_string()),
        (
            "votedFor".to_owned(),
            vote.unwrap_or_else(|| "null".to_owned()),
        ),
        ("commitIndex".to_owned(), server.commit_index().to_string()),
    ];

    let members = server.configuration();
    if Office::of(server.role()) == Office::Leader {
        for id in members.electorate().iter() {
            if let Some(progress) = server.progress(id) {
                fields.push((
                    format!("matchIndex[{}]", card.names.of(id)),
                    progress.match_index().to_string(),
                ));
            }
        }

        let groups = if members.is_joint() {
            vec![("C_old", members.outgoing()), ("C_new", members.voters())]
        } else {
            vec![(card.texts.voters(), members.voters())]
        };
        for (name, voters) in groups {
            fields.push((
                name.to_owned(),
                card.with_names(&ServerGroup(voters).to_string()),
            ));
        }
    }
    html! { <dl>for (name, value) in fields { <div><dt>{ name }</dt><dd>{ value }</dd></div> }</dl> }
}

fn own_log(card: &DecisionCard) -> Html {
    let server = &card.decision.before;
    let log = server.log();
    let compared = card
        .decision
        .checks
        .iter()
        .find_map(|check| match check.operands {
            Operands::PreviousEntry { index, .. } | Operands::Copies { index, .. } => Some(index),
            _ => None,
        });

    let mut stretches = Vec::new();
    let mut last = log.last_index();
    while let Some(entry) = log.get(last)
        && (stretches.len() < TERMS_MAX || compared.is_some_and(|index| index <= last))
    {
        let first = log.first_index_of_term_at(last).max(log.first_index());
        stretches.push((first, last, entry.term));
        last = first.previous();
    }
    stretches.reverse();

    let (base, base_term) = log.base();
    html! {
        <>
            if base > LogIndex::ZERO { <p>{ card.texts.snapshot(base.0, base_term.0) }</p> }
            if stretches.is_empty() { <p>{ card.texts.empty_log() }</p> }
            { terms_table("log[]", &stretches, card.texts) }
        </>
    }
}

/// Each stretch has its first index, its last index and its term.
fn terms_table(
    name: &'static str,
    stretches: &[(LogIndex, LogIndex, Term)],
    texts: DecisionTexts,
) -> Html {
    html! {
        if !stretches.is_empty() {
            <table class="decision-terms" aria-label={name}>
                <tr>
                    <th scope="row"><code>{ name }</code>{ " " }{ texts.index() }</th>
                    for (first, last, _) in stretches { <td>{ first.0 }if first != last { { "–" }{ last.0 } }</td> }
                </tr>
                <tr>
                    <th scope="row">{ texts.term() }</th>
                    for (.., term) in stretches { <td><b>{ term.0 }</b></td> }
                </tr>
            </table>
        }
    }
}

pub(super) fn verdict(decision: &Decision, answer: &QuizAnswer, texts: DecisionTexts) -> Html {
    let lang = texts.lang();
    let Some(quiz) = Quiz::of(decision) else {
        return Html::default();
    };
    let Some(missed) = quiz.missed(answer, decision) else {
        return html! { <p class="decision-verdict good"><b>{ texts.right() }</b></p> };
    };

    let rule = missed
        .clause
        .map(|clause| Route::Rules(clause.name().to_owned(), RulesStage::Question));
    html! {
        <p class="decision-verdict">
            <b>{ texts.wrong(&quiz.right.say(lang)) }</b>{ " " }
            if let Some(rule) = rule { { link("", texts.to_rule(), &rule) } }
        </p>
    }
}
