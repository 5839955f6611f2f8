//! A card: what it tells and asks, and the buttons at its foot.

use yew::prelude::*;

use super::command::Command;
use super::goal;
use super::homework::{self, HandIn};
use super::reading::{Choice, Onward, Phase, Reading};
use super::shelf;
use super::sight::{begin, show};
use super::texts::LessonTexts;
use crate::raft::Span;
use crate::scenario::lesson::{May, Phrase, Task};
use crate::ui::views::cluster::menu_text::item;
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::text::{Lang, use_lang};

/// Properties of [`CardView`].
#[derive(Properties, PartialEq)]
pub(super) struct CardProps {
    /// The card.
    pub(super) reading: Reading,
    /// What leads on from it.
    pub(super) onward: Onward,
    /// For how long the goal of the task has been true, of how long it has to be.
    pub(super) so_far: Option<(Span, Span)>,
    /// Which parts of the goal are true.
    pub(super) parts: Vec<bool>,
    /// Whether the next card is the next question that returns.
    pub(super) repeats: bool,
    /// What came of handing the homework in.
    pub(super) handed: Option<HandIn>,
    /// What the reader does.
    pub(super) on_command: Callback<Command>,
}

impl CardProps {
    /// Whether the reader has seen the answer, or done the task.
    fn is_over(&self) -> bool {
        self.onward == Onward::Next
    }

    /// Whether the reader has been told what is right: also while the run of a *What if* plays.
    fn is_told(&self) -> bool {
        self.is_over() || matches!(self.reading.phase, Phase::WhatIf { .. })
    }
}

/// The card.
#[component]
pub(super) fn CardView(props: &CardProps) -> Html {
    let lang = use_lang();
    let texts = LessonTexts::new(lang);
    let reading = &props.reading;
    let (lesson, card) = (reading.lesson(), reading.card());
    let says = |phrase: &Phrase| reading.say(phrase, lang);
    let (head, told) = (use_node_ref(), use_node_ref());
    // A new card is read from its beginning.
    use_effect_with((lesson.id.clone(), reading.place), {
        let head = head.clone();
        move |_| begin(&head)
    });
    // On a narrow screen, the logs or the explanation may be out of sight.
    let is_task = matches!(card.task, Task::Do { .. });
    let is_open = matches!(props.onward, Onward::Show | Onward::Leave);
    let has_news = !is_open && (is_task || reading.phase != Phase::Untouched);
    use_effect_with(has_news.then_some(props.onward), {
        let told = told.clone();
        move |onward| {
            if let Some(onward) = *onward {
                show(&told, onward, is_task);
            }
        }
    });
    let on_done = props.on_command.clone();
    let is_done = is_task && props.is_over() && reading.phase == Phase::Untouched;
    use_effect_with(is_done, move |is_done| {
        if *is_done {
            on_done.emit(Command::TaskDone);
        }
    });
    let in_chapter = shelf::place(&lesson.id, reading.place).filter(|_| !reading.is_custom);
    let (place, count) = in_chapter.unwrap_or((reading.place + 1, lesson.cards.len()));
    let place = texts.place(place, count);
    let state = match (&card.task, props.onward) {
        (Task::Predict { .. }, Onward::Show) => Some("asks"),
        (_, Onward::Next) => Some("tells"),
        _ => None,
    };
    html! {
        <article class={classes!("card", state, is_task.then_some("does"))} aria-labelledby="card-title">
            <header>
                <h2 id="card-title" ref={head} tabindex="-1">{ lesson.title.get(lang) }</h2>
                <span class="card-place">{ place }</span>
            </header>
            if !card.text.is_empty() {
                <p>{ says(&card.text) }</p>
            }
            { match &card.task {
                Task::Look(_) => Html::default(),
                Task::Predict { ask, .. } => question(props, &says(ask), &told, lang),
                Task::Do { ask, hints, .. } => task(props, &says(ask), hints, &told, lang),
            } }
            { foot(props, lang) }
        </article>
    }
}

/// A question with its answers, and then what came of them.
fn question(props: &CardProps, ask: &str, node: &NodeRef, lang: Lang) -> Html {
    let texts = LessonTexts::new(lang);
    let reading = &props.reading;
    let answers = reading.answers();
    let says = |phrase: &Phrase| reading.say(phrase, lang);
    let is_told = props.is_told();
    let settled = reading
        .answered()
        .map(|(choice, settled)| (choice.answer(), settled.right().filter(|_| is_told)));
    let button = |place: usize, text: String| {
        let is_chosen = settled.is_some_and(|(chosen, _)| chosen == Some(place));
        let is_right = settled.is_some_and(|(_, right)| right == Some(place));
        let choice = match place < answers.len() {
            true => Choice::Answer(place),
            false => Choice::NotSure,
        };
        let onclick = props
            .on_command
            .reform(move |_: MouseEvent| Command::Answer(choice));
        html! {
            <li>
                <button type="button" class={classes!(is_chosen.then_some("chosen"), is_right.then_some("right"))}
                    disabled={settled.is_some()} {onclick}>{ text }</button>
            </li>
        }
    };
    // Afterwards only the right answer and the chosen one matter.
    let is_told_of = |place: &usize| match settled {
        Some((chosen, Some(right))) => [chosen, Some(right)].contains(&Some(*place)),
        _ => true,
    };
    let has_nodes = answers.iter().any(|answer| answer.node.is_some());
    html! {
        <>
            <p class="ask">{ ask }</p>
            if reading.phase == Phase::Untouched || settled.is_some() {
                if has_nodes && settled.is_none() {
                    <p class="card-hint">{ texts.click() }</p>
                }
                <ul class={classes!("answers", has_nodes.then_some("short"))}>
                    { for reading.order().filter(is_told_of).map(|place| button(place, says(&answers[place].text))) }
                    if settled.is_none() {
                        { button(answers.len(), texts.not_sure().to_owned()) }
                    }
                </ul>
            }
            <div ref={node.clone()} role="status" class="told">{ told(props, lang) }</div>
        </>
    }
}

/// What is told after the answer.
fn told(props: &CardProps, lang: Lang) -> Html {
    let texts = LessonTexts::new(lang);
    let reading = &props.reading;
    let card = reading.card();
    let says = |phrase: &Phrase| reading.say(phrase, lang);
    let paragraph = |text: &Phrase| match text.is_empty() {
        true => Html::default(),
        false => html! { <p>{ says(text) }</p> },
    };
    let what_if = (card.what_if.as_ref()).filter(|_| matches!(reading.phase, Phase::WhatIf { .. }));
    let what_if = what_if.map(|what_if| {
        html! {
            <>
                <p><strong>{ says(&what_if.text) }</strong></p>
                if props.is_over() { { paragraph(&what_if.why) } }
            </>
        }
    });
    let Some((choice, settled)) = reading.answered() else {
        return what_if.unwrap_or_default();
    };
    if !props.is_told() {
        return html! { <p>{ texts.watch() }</p> };
    }
    let answers = reading.answers();
    let right = settled.right().map(|right| &answers[right]);
    let chosen = choice.answer();
    let verdict = match chosen {
        Some(_) if chosen == settled.right() => {
            html! { <strong class="good">{ texts.right() }</strong> }
        }
        Some(_) => html! { <strong>{ texts.wrong() }</strong> },
        // It is marked above.
        None => {
            let right = right.map(|right| texts.answer(&says(&right.text)));
            html! { <span class="visually-hidden">{ right }</span> }
        }
    };
    let own = chosen.map(|chosen| &answers[chosen]).or(right);
    let (first, second) = match own.filter(|own| !own.why.is_empty()) {
        Some(own) => (&own.why, &card.why),
        None => (&card.why, &Phrase::default()),
    };
    html! { <><p>{ verdict }{ " " }{ says(first) }</p>{ paragraph(second) }{ for what_if }</> }
}

/// A task with the hints given so far.
fn task(props: &CardProps, ask: &str, hints: &[Phrase], node: &NodeRef, lang: Lang) -> Html {
    let texts = LessonTexts::new(lang);
    let reading = &props.reading;
    let is_shown = reading.phase != Phase::Untouched;
    let given = hints.iter().take(reading.hints);
    html! {
        <>
            <p class="ask">{ ask }</p>
            <div ref={node.clone()} role="status" class="told">
                if props.is_over() || is_shown {
                    <p>
                        if is_shown {
                            { texts.solution() }
                        } else {
                            <strong class="good">{ texts.done() }</strong>
                        }
                        { " " }
                        if props.is_over() { { reading.say(&reading.card().why, lang) } }
                    </p>
                } else {
                    { for given.map(|hint| html! { <p>{ reading.say(hint, lang) }</p> }) }
                }
            </div>
            if !is_shown { { conditions(props, lang) } }
            if reading.card().task.is_homework() {
                { homework::form(props.handed.as_ref(), &props.on_command, lang) }
            }
        </>
    }
}

/// How far the reader has come, and what the task forbids.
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

/// What can be done with the card, and below it the ways out of it, which are always in the same place.
fn foot(props: &CardProps, lang: Lang) -> Html {
    let texts = LessonTexts::new(lang);
    let reading = &props.reading;
    let (lesson, card) = (reading.lesson(), reading.card());
    let button = |name: &str, class: &'static str, command: Command| {
        let onclick = props
            .on_command
            .reform(move |_: MouseEvent| command.clone());
        html! { <button type="button" {class} {onclick}>{ name }</button> }
    };
    let is_last = reading.place + 1 == lesson.cards.len() && !props.repeats;
    let next = match (is_last, shelf::after(&lesson.id)) {
        (false, _) => texts.next(),
        (true, Some(_)) => texts.next_lesson(),
        (true, None) => texts.finish(),
    };
    let (on, class) = match props.onward {
        Onward::Show => (texts.show_me(), ""),
        Onward::Skip if matches!(card.task, Task::Look(_)) => (texts.skip_on(), ""),
        Onward::Skip => (texts.skip(), ""),
        Onward::Next => (next, "primary"),
        Onward::Leave => (next, ""),
    };
    let is_untouched = reading.phase == Phase::Untouched;
    let is_welcome = reading.place == 0 && is_untouched && shelf::ids().next() == Some(&lesson.id);
    let lab = match is_welcome {
        true => button(texts.play(), "quiet", Command::Play),
        false => button(texts.lab(), "quiet", Command::Lab(true)),
    };
    let is_seen = matches!(reading.phase, Phase::WhatIf { .. });
    let what_if = card.what_if.as_ref().filter(|_| !is_seen);
    let more = match &card.task {
        Task::Do { hints, .. } => html! {
            <>
                if !props.is_over() && reading.phase == Phase::Untouched && reading.hints < hints.len() {
                    { button(texts.hint(), "", Command::Hint) }
                }
                { button(texts.restart(), "", Command::Go(reading.place)) }
            </>
        },
        Task::Predict { .. } if props.is_over() => html! {
            <>
                { for what_if.map(|what_if| {
                    button(&reading.say(&what_if.text, lang), "what-if", Command::WhatIf)
                }) }
                { button(texts.again(), "", Command::Again) }
            </>
        },
        Task::Look(Some(_)) => button(texts.again(), "", Command::Again),
        _ => Html::default(),
    };
    html! {
        <>
            <div class="buttons">{ more }</div>
            <footer>
                { lab }
                <div class="buttons ways">
                    if reading.place > 0 { { button(texts.back(), "", Command::Go(reading.place - 1)) } }
                    { button(on, class, Command::On(props.onward)) }
                </div>
            </footer>
        </>
    }
}

/// While the lesson is on its way.
pub(super) fn loading(on_command: &Callback<Command>, lang: Lang) -> Html {
    let texts = LessonTexts::new(lang);
    notice(
        html! { <p role="status">{ texts.loading() }</p> },
        on_command,
        texts,
    )
}

/// When it did not come.
pub(super) fn failed(why: &str, on_command: &Callback<Command>, lang: Lang) -> Html {
    let texts = LessonTexts::new(lang);
    let told = html! { <p role="alert"><strong>{ texts.failed() }</strong>{ " " }{ why }</p> };
    notice(told, on_command, texts)
}

fn notice(told: Html, on_command: &Callback<Command>, texts: LessonTexts) -> Html {
    let onclick = on_command.reform(|_: MouseEvent| Command::Lab(true));
    html! {
        <article class="card">
            { told }
            <footer><button type="button" {onclick}>{ texts.play() }</button></footer>
        </article>
    }
}
