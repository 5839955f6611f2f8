//! A card: its words above the cluster, and its answers or buttons below.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::command::Command;
use super::goal;
use super::homework::{self, HandIn};
use super::navigation::Destination;
use super::reading::{Choice, Onward, Phase, Reading};
use super::shelf;
use super::texts::LessonTexts;
use crate::raft::Span;
use crate::scenario::lesson::{Answer, May, Phrase, Task};
use crate::ui::views::cluster::menu_text::item;
use crate::ui::widgets::hooks::focus;
use crate::ui::widgets::text::{Decimal, Lang, use_lang};

/// The ids of the card's words and of the button that leads on.
const WORDS: &str = "card-words";
const ONWARD: &str = "card-onward";

#[derive(Properties, PartialEq)]
pub(super) struct CardProps {
    pub(super) reading: Reading,
    pub(super) onward: Onward,
    /// The run's own headline.
    pub(super) headline: Html,
    /// The timers of a first visit run, and the question has yet to appear.
    pub(super) is_welcome: bool,
    /// The time for which the task's goal has held, and the time that it must hold.
    pub(super) so_far: Option<(Span, Span)>,
    /// For each part of the goal, `true` if it holds.
    pub(super) parts: Vec<bool>,
    pub(super) destination: Destination,
    /// The run has erased a committed entry, and its headline says so.
    pub(super) has_lost: bool,
    pub(super) handed: Option<HandIn>,
    pub(super) on_command: Callback<Command>,
}

impl CardProps {
    /// The reader has seen the answer, or done the task.
    fn is_over(&self) -> bool {
        self.onward == Onward::Next
    }

    fn is_asking(&self) -> bool {
        self.onward == Onward::Show && matches!(self.reading.card().task, Task::Predict { .. })
    }

    fn button(&self, name: &str, class: &'static str, command: Command) -> Html {
        html! { <button type="button" {class} onclick={self.on_command.reform(move |_| command.clone())}>{ name }</button> }
    }
}

#[component]
pub(super) fn CardView(props: &CardProps) -> Html {
    let lang = use_lang();
    let reading = &props.reading;
    let (lesson, card) = (reading.lesson(), reading.card());
    let is_task = matches!(card.task, Task::Do { .. });
    let is_answered = reading.answered().is_some();
    use_effect_with(
        (lesson.id.clone(), reading.place, is_answered),
        |&(.., is_answered)| {
            focus(&[if is_answered { ONWARD } else { WORDS }]);
        },
    );
    let on_command = props.on_command.clone();
    let is_done = is_task && props.is_over() && reading.phase == Phase::Untouched;
    use_effect_with(is_done, move |is_done| {
        if *is_done {
            on_command.emit(Command::TaskDone);
        }
    });
    let words = match &card.task {
        _ if props.is_welcome => html! { <h2>{ LessonTexts::new(lang).welcome() }</h2> },
        Task::Look(_) => {
            html! { <>{ props.headline.clone() }<p>{ reading.say(&card.text, lang) }</p></> }
        }
        Task::Predict { ask, .. } if props.is_asking() => question(props, ask, lang),
        Task::Predict { .. } => explanation(props, lang),
        Task::Do { ask, hints, .. } => task(props, ask, hints, lang),
    };
    let class = classes!(
        "card",
        props.is_asking().then_some("asks"),
        props.is_welcome.then_some("welcome")
    );
    html! {
        <article {class} aria-label={lesson.title.get(lang).to_owned()}>
            <div class="words">
                <div id={WORDS} class={classes!((!props.is_asking()).then_some("told"))} tabindex="-1" aria-live="polite">
                    { words }
                </div>
                { room(reading, lang) }
            </div>
            <div class="turn">
                { answers(props, lang) }
                { buttons(props, lang) }
            </div>
        </article>
    }
}

/// Unseen copies of the card's longest texts. They give the words one height, so that the cluster stands still.
fn room(reading: &Reading, lang: Lang) -> Html {
    let (card, texts) = (reading.card(), LessonTexts::new(lang));
    let says = |phrase: &Phrase| reading.say(phrase, lang);
    let longest = |text: fn(&Answer) -> &Phrase| {
        let all = reading.answers().iter().map(|answer| says(text(answer)));
        all.max_by_key(String::len).unwrap_or_default()
    };
    let copy = |head: String, body: String| {
        html! { <div class="room" aria-hidden="true"><b data-text={head}></b><p data-text={body}></p></div> }
    };
    let Task::Predict { ask, .. } = &card.task else {
        return Html::default();
    };
    let verdict = format!(
        "{} {}",
        texts.wrong(),
        texts.answer(&longest(|answer| &answer.text))
    );
    html! {
        <>
            { copy(says(ask), format!("{} {}", says(&card.text), texts.press_server())) }
            { copy(verdict, format!("{} {}", longest(|answer| &answer.why), says(&card.why))) }
        </>
    }
}

fn question(props: &CardProps, ask: &Phrase, lang: Lang) -> Html {
    let reading = &props.reading;
    html! {
        <>
            <h2 class="ask">{ reading.say(ask, lang) }</h2>
            <p>
                { reading.say(&reading.card().text, lang) }{ " " }
                if reading.answers().iter().any(|answer| answer.node.is_some()) {
                    <strong>{ LessonTexts::new(lang).press_server() }</strong>
                }
            </p>
        </>
    }
}

/// The answers in words. A server on the stage is the answer that has only its name. After the answer they keep
/// their room, unseen.
fn answers(props: &CardProps, lang: Lang) -> Html {
    let reading = &props.reading;
    let answers = reading.order().filter_map(|place| {
        let answer = &reading.answers()[place];
        let text = reading.say(&answer.text, lang);
        let is_server = answer.node.is_some_and(|node| node.to_string() == text);
        (!is_server).then_some((place, text))
    });
    let button = |(shown, (place, text)): (usize, (usize, String))| {
        let onclick = props
            .on_command
            .reform(move |_| Command::Answer(Choice::Answer(place)));
        html! { <li><button type="button" {onclick}><kbd aria-hidden="true">{ shown + 1 }</kbd>{ text }</button></li> }
    };
    html! { <ul class="answers">{ for answers.enumerate().map(button) }</ul> }
}

/// Chooses the answer that shows this number, if a question is open.
pub(crate) fn press_answer(number: usize) {
    let document = web_sys::window().and_then(|window| window.document());
    let selector = format!(".asks .answers li:nth-child({number}) button");
    if let Some(button) = document.and_then(|document| document.query_selector(&selector).ok()?) {
        button.unchecked_into::<HtmlElement>().click();
    }
}

/// The words after the answer: the run's headline while it plays, then the verdict and its reason.
fn explanation(props: &CardProps, lang: Lang) -> Html {
    let (texts, reading) = (LessonTexts::new(lang), &props.reading);
    let (card, answers) = (reading.card(), reading.answers());
    let says = |phrase: &Phrase| reading.say(phrase, lang);
    if let (Some(what_if), Phase::WhatIf { .. }) = (&card.what_if, &reading.phase) {
        return match props.is_over() {
            true if props.has_lost => {
                html! { <>{ props.headline.clone() }<p>{ says(&what_if.why) }</p></> }
            }
            true => html! { <><h2>{ says(&what_if.text) }</h2><p>{ says(&what_if.why) }</p></> },
            false => html! { <>{ props.headline.clone() }<p>{ says(&what_if.text) }</p></> },
        };
    }
    let Some((choice, settled)) = reading.answered() else {
        return Html::default();
    };
    let chosen = choice.answer().map(|place| &answers[place]);
    if !props.is_over() {
        let yours = chosen.map(|chosen| texts.yours(&says(&chosen.text)));
        return html! { <>{ props.headline.clone() }<p>{ texts.watch() }{ " " }{ for yours }</p></> };
    }
    let right = settled.right().map(|place| &answers[place]);
    let (verdict, lead_in) = match chosen {
        Some(_) if choice.answer() == settled.right() => {
            (html! { <span class="good">{ texts.right() }</span> }, None)
        }
        Some(_) => (texts.wrong().into(), Some(texts.answer(""))),
        None => (Html::default(), Some(texts.answer(""))),
    };
    html! {
        <>
            <h2>
                { verdict }{ " " }
                if let Some(right) = right { { for lead_in }<span class="right">{ says(&right.text) }</span> }
            </h2>
            <p>{ for chosen.or(right).map(|answer| says(&answer.why)) }{ " " }{ says(&card.why) }</p>
        </>
    }
}

fn task(props: &CardProps, ask: &Phrase, hints: &[Phrase], lang: Lang) -> Html {
    let (texts, reading) = (LessonTexts::new(lang), &props.reading);
    let says = |phrase: &Phrase| reading.say(phrase, lang);
    let is_shown = reading.phase != Phase::Untouched;
    html! {
        <>
            <h2 class="ask">{ says(ask) }</h2>
            <p>
                if is_shown {
                    { texts.solution() }
                } else if props.is_over() {
                    <strong class="good">{ texts.done() }</strong>
                } else {
                    { says(&reading.card().text) }
                    { for hints.iter().take(reading.hints).map(|hint| html! { <>{ " " }<em>{ says(hint) }</em></> }) }
                }
                if props.is_over() { { " " }{ says(&reading.card().why) } }
            </p>
            if !is_shown { { conditions(props, lang) } }
        </>
    }
}

/// The parts of the goal, and the verbs that the task forbids.
fn conditions(props: &CardProps, lang: Lang) -> Html {
    let texts = LessonTexts::new(lang);
    let is_open = !props.is_over();
    let parts = props
        .reading
        .goal()
        .filter(|parts| is_open && parts.len() > 1);
    let parts = parts.unwrap_or_default().into_iter().zip(&props.parts);
    let clients = props.reading.clients();
    let so_far = props.so_far.filter(|_| is_open);
    let so_far = so_far.map(|(held, whole)| texts.so_far(Decimal(held.0 as f64 / 1e6), whole));
    let names = |verbs: Vec<_>| {
        let names: Vec<_> = verbs.into_iter().map(|verb| item(verb, lang)).collect();
        names.join(", ")
    };
    let may = match props.reading.card().task.may() {
        May::Not(verbs) if verbs.is_empty() => None,
        May::Not(verbs) => Some(texts.without(&names(verbs))),
        May::Only(verbs) => Some(texts.only(&names(verbs))),
    };
    html! {
        <ul class="conditions">
            { for parts.map(|(part, &holds)| html! {
                <li class={classes!(holds.then_some("met"))}>
                    <span class="visually-hidden">{ if holds { texts.met() } else { texts.unmet() } }{ " " }</span>
                    { goal::say(&part, clients, lang) }
                </li>
            }) }
            { for so_far.map(|text| html! { <li>{ text }</li> }) }
            { for may.map(|text| html! { <li class="met">{ text }</li> }) }
        </ul>
    }
}

fn buttons(props: &CardProps, lang: Lang) -> Html {
    let (texts, reading) = (LessonTexts::new(lang), &props.reading);
    let card = reading.card();
    let next = match props.destination {
        Destination::DueQuestion | Destination::Card(_) => texts.next(),
        Destination::Lesson(..) => texts.next_lesson(),
        Destination::Recap(_) => texts.recap(),
        Destination::Contents => texts.finish(),
    };
    let (on, class) = match props.onward {
        Onward::Show => (texts.show_me(), "quiet"),
        Onward::Skip if matches!(card.task, Task::Look(_)) => (texts.skip_on(), ""),
        Onward::Skip => (texts.skip(), ""),
        Onward::Next => (next, "primary"),
        Onward::Leave => (next, ""),
    };
    let is_seen = matches!(reading.phase, Phase::WhatIf { .. });
    let what_if = card.what_if.as_ref().filter(|_| !is_seen);
    let more = match &card.task {
        Task::Do { hints, .. } => html! {
            <>
                if !props.is_over() && reading.phase == Phase::Untouched && reading.hints < hints.len() {
                    { props.button(texts.hint(), "quiet", Command::Hint) }
                }
                { props.button(texts.restart(), "quiet", Command::Go(reading.place)) }
            </>
        },
        Task::Predict { .. } | Task::Look(Some(_)) if props.is_over() => html! {
            <>
                { props.button(texts.again(), "", Command::Again) }
                { for what_if.map(|what_if| props.button(&reading.say(&what_if.text, lang), "what-if", Command::WhatIf)) }
            </>
        },
        _ => Html::default(),
    };
    let onward = props.onward;
    html! {
        <div class="buttons">
            if props.is_asking() { { props.button(texts.not_sure(), "quiet", Command::Answer(Choice::NotSure)) } }
            <button type="button" id={ONWARD} {class} onclick={props.on_command.reform(move |_| Command::On(onward))}>{ on }</button>
            { more }
            if reading.place > 0 { { props.button(texts.back(), "quiet", Command::Go(reading.place - 1)) } }
            if card.task.is_homework() { { homework::form(props.handed.as_ref(), &props.on_command, lang) } }
        </div>
    }
}

/// The lesson's title, and a dot for each of its cards.
pub(super) fn position(reading: &Reading, lang: Lang) -> Html {
    let lesson = reading.lesson();
    let dot =
        |place| html! { <i class={classes!((place <= reading.place).then_some("reached"))}></i> };
    html! {
        <p class="lesson-position">
            <strong>{ lesson.title.get(lang) }</strong>
            <span class="dots" aria-hidden="true">{ for (0..lesson.cards.len()).map(dot) }</span>
            <span class="card-place">{ LessonTexts::new(lang).place(reading.place + 1, lesson.cards.len()) }</span>
        </p>
    }
}

/// Before the very first answer it starts a fresh cluster; later the lab continues the card's run.
pub(super) fn lab_button(
    reading: Option<&Reading>,
    on_command: &Callback<Command>,
    lang: Lang,
) -> Html {
    let texts = LessonTexts::new(lang);
    let is_first = |reading: &Reading| {
        reading.place == 0
            && reading.phase == Phase::Untouched
            && shelf::ids().next() == Some(&reading.lesson().id)
    };
    let (name, class, command) = match reading {
        None => (texts.play(), "", Command::Lab(true)),
        Some(reading) if is_first(reading) => (texts.play(), "", Command::Play),
        Some(_) => (texts.lab(), "quiet", Command::Lab(true)),
    };
    html! { <button type="button" {class} onclick={on_command.reform(move |_| command.clone())}>{ name }</button> }
}

pub(super) fn loading(lang: Lang) -> Html {
    notice(html! { <p role="status">{ LessonTexts::new(lang).loading() }</p> })
}

pub(super) fn failed(why: &str, lang: Lang) -> Html {
    notice(
        html! { <p role="alert"><strong>{ LessonTexts::new(lang).failed() }</strong>{ " " }{ why }</p> },
    )
}

fn notice(words: Html) -> Html {
    html! { <article class="card"><div class="words">{ words }</div></article> }
}
