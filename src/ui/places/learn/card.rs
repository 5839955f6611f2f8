//! The rows of a caption, a question and a task.

use flotilla_app::learn::{CardMsg, Choice, LearnMsg, LessonState, NextAction};
use flotilla_course::{Departure, condition_text, fact_text, feedback};
use flotilla_explain::narration::Sentence;
use flotilla_explain::{Explained, Run};
use flotilla_simulator::scenario::lesson::{AllowedVerbs, Answer, Phrase, Task};
use flotilla_text::i18n::{between_sentences, list, paragraph};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::argument::step_rows;
use super::chips::with_chips;
use super::layout::CardRows;
use super::texts::LessonTexts;
use super::{bar, homework, press};
use crate::ui::views::cluster::menu_text::item;
use crate::ui::widgets::button::{button, button_with};
use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::is_touch_screen;
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::turn_bar::TurnTexts;
use crate::ui::workbench::{Workbench, headline, why};

/// The id of the card's words.
pub(crate) const WORDS: &str = "card-words";

pub(super) fn rows(bench: &Workbench, reading: &LessonState) -> CardRows {
    let onward = bench.app.state().learn().onward(reading);
    let why = why::button_of_latest(bench);
    let headline = headline::line(bench);

    bench.session.timeline(|timeline| {
        if let Some(step) = reading.card().task.step() {
            return step_rows(&bench.app, reading, step, timeline.run(), onward);
        }

        let view = CardView {
            bench,
            reading,
            run: timeline.run(),
            onward,
            texts: LessonTexts::new(bench.lang),
        };
        view.rows(headline, why)
    })
}

/// Stands in the place of a card while its lesson loads, and until the student has said who they are.
pub(super) fn stand_in(bench: &Workbench) -> CardRows {
    let state = bench.app.state();
    let learn = state.learn();
    let texts = LessonTexts::new(bench.lang);
    let Some(pending) = &learn.pending else {
        return homework::student_question(&bench.app, learn, texts);
    };

    let task = match &pending.failure {
        Some(why) => {
            let retry = super::lesson_list::retry_button(&bench.app, texts);
            html! { <p role="alert"><strong>{ texts.failed() }</strong>{ " " }{ why }{ " " }{ retry }</p> }
        }
        None => html! { <p role="status">{ texts.loading() }</p> },
    };
    CardRows {
        task,
        ..CardRows::default()
    }
}

/// Chooses the answer that shows this number, if a question is open.
pub(crate) fn press_answer(number: usize) {
    let selector = format!(".asks .answers li:nth-child({number}) button");
    if let Some(button) = dom::document().and_then(|page| page.query_selector(&selector).ok()?) {
        button.unchecked_into::<HtmlElement>().click();
    }
}

struct CardView<'a> {
    bench: &'a Workbench,
    reading: &'a LessonState,
    /// The run at the shown moment.
    run: &'a Run,
    onward: NextAction,
    texts: LessonTexts,
}

impl CardView<'_> {
    /// The reader has seen the answer, or done the task.
    fn is_over(&self) -> bool {
        self.onward == NextAction::Next
    }

    /// The reader works on the task.
    fn is_trying(&self) -> bool {
        self.reading.run.goal.is_some() && self.reading.until.is_none() && !self.is_over()
    }

    fn is_phone(&self) -> bool {
        self.bench.arrangement.window.is_phone
    }

    fn is_asking(&self) -> bool {
        self.reading.choice.is_none() && !self.reading.answers().is_empty()
    }

    fn say(&self, phrase: &Phrase) -> String {
        self.reading.say(phrase, self.texts.lang())
    }

    fn draw(&self, phrase: &Phrase) -> Html {
        with_chips(&self.say(phrase), self.run.world())
    }

    fn press(&self, msg: impl Fn() -> CardMsg + 'static) -> Callback<MouseEvent> {
        press(&self.bench.app, move || LearnMsg::Card(msg()))
    }

    fn choose(&self, choice: Choice) -> Callback<MouseEvent> {
        self.press(move || CardMsg::Answer(choice))
    }

    fn rows(&self, headline: Html, why: Html) -> CardRows {
        let reading = self.reading;
        let class = classes!(
            self.is_asking().then_some("asks"),
            (!reading.answers().is_empty()).then_some("is-question"),
            reading.run.goal.is_some().then_some("is-task"),
            reading.is_in_story().then_some("story")
        );
        let hints = self.hints().iter().chain(self.feedback());

        CardRows {
            class,
            task: self.task(),
            progress: self.progress(),
            why,
            told: self.told(headline),
            advice: hints.map(|phrase| self.say(phrase)).collect(),
            answers: self.answers(),
            buttons: self.buttons(),
        }
    }

    /// The question, the task or the caption, and all that the reader must know for it.
    fn task(&self) -> Html {
        let card = self.reading.card();
        let lang = self.texts.lang();
        let (heading, has_text) = match &card.task {
            Task::Predict { ask, .. } | Task::Do { ask, .. } => {
                (html! { <h2 class="ask">{ self.draw(ask) }</h2> }, true)
            }
            Task::Look(_) if card.is_caption => {
                (html! { <h2>{ self.draw(&card.text) }</h2> }, false)
            }
            Task::Look(_)
            | Task::Exercise { .. }
            | Task::Step(_)
            | Task::Puzzle(_)
            | Task::Experiment { .. } => (Html::default(), true),
        };

        let departures = Departure::all_in(&self.reading.dealt);
        let departures = paragraph(departures.iter().map(|departure| departure.get(lang)), lang);
        let sentences = [
            (has_text && !card.text.is_empty()).then(|| self.draw(&card.text)),
            (!departures.is_empty())
                .then(|| html! { <span class="departures">{ departures }</span> }),
        ];

        html! {
            <>
                { heading }
                { self.sentences(sentences.into_iter().flatten().collect()) }
                if let Some(restriction) = self.verb_restriction() { <p class="restriction">{ restriction }</p> }
            </>
        }
    }

    /// A paragraph, unless there are no sentences.
    fn sentences(&self, sentences: Vec<Html>) -> Html {
        let gap = Html::from(between_sentences(self.texts.lang()));
        html! { if !sentences.is_empty() { <p>for sentence in sentences { { sentence }{ gap.clone() } }</p> } }
    }

    fn told(&self, headline: Html) -> Html {
        let card = self.reading.card();
        match &card.task {
            Task::Predict { .. } if self.is_asking() => html! {
                <>
                    if let Some(prompt) = self.press_server() { <p class="prompt">{ prompt }</p> }
                    { homework::worth(self.reading, self.texts) }
                </>
            },
            Task::Predict { .. } => self.explanation(headline),
            Task::Do { .. } => self.outcome(headline),
            Task::Look(_) if card.is_caption => {
                html! { if self.has_left_caption() { { headline } } }
            }
            Task::Look(_)
            | Task::Exercise { .. }
            | Task::Step(_)
            | Task::Puzzle(_)
            | Task::Experiment { .. } => html! {
                <>{ headline }if self.is_over() && !card.why.is_empty() { <p>{ self.draw(&card.why) }</p> }</>
            },
        }
    }

    fn has_left_caption(&self) -> bool {
        self.bench.app.state().learn().has_left_caption()
    }

    /// `None` unless a server is an answer.
    fn press_server(&self) -> Option<&'static str> {
        let answers = self.reading.answers();
        let prompt = if is_touch_screen() {
            self.texts.tap_server()
        } else {
            self.texts.press_server()
        };
        let has_server = answers.iter().any(|answer| answer.node.is_some());
        has_server.then_some(prompt)
    }

    /// Renders a button for each answer in words. For an answer that only names a server, the reader presses that server. A
    /// phone has a button for it too, because its ring may be behind a tab.
    fn answers(&self) -> Html {
        let answers = self.reading.answers();
        let mut order = self.reading.order();
        order.retain(|&place| self.is_phone() || !self.only_names_server(&answers[place]));
        if !self.is_asking() || order.is_empty() {
            return Html::default();
        }

        let are_servers = answers.iter().all(|answer| self.only_names_server(answer));
        let items = (1_usize..).zip(order).map(|(number, place)| {
            let choose = self.choose(Choice::Answer(place));
            let text = html! { <><kbd aria-hidden="true">{ number }</kbd><span>{ self.draw(&answers[place].text) }</span></> };
            html! { <li>{ button_with("", text, choose) }</li> }
        });
        html! { <ul class={classes!("answers", are_servers.then_some("are-servers"))}>{ for items }</ul> }
    }

    fn only_names_server(&self, answer: &Answer) -> bool {
        answer
            .node
            .is_some_and(|node| node.to_string() == self.say(&answer.text))
    }

    /// The words after the answer: the run's headline while it plays, then the verdict and its reason.
    fn explanation(&self, headline: Html) -> Html {
        let reading = self.reading;
        let card = reading.card();
        let texts = self.texts;

        if reading.is_what_if
            && let Some(what_if) = &card.what_if
        {
            let text = self.draw(&what_if.text);
            let why = self.draw(&what_if.why);
            return match *self.run.narration().sentence {
                _ if !self.is_over() => html! { <>{ headline }<p>{ text }</p></> },
                Sentence::Erasure(..) => {
                    html! { <>{ headline }<p>{ why }</p></> }
                }
                _ => html! { <><h3>{ text }</h3><p>{ why }</p></> },
            };
        }

        let chosen = reading.chosen().map(|index| &reading.answers()[index]);
        let right = reading.right.map(|index| &reading.answers()[index]);
        let yours = chosen.map(|chosen| html! { <span class="sub">{ texts.yours() }{ " " }{ self.draw(&chosen.text) }</span> });
        if !self.is_over() {
            let sentences = [texts.watch().into()].into_iter().chain(yours);
            return html! { <>{ headline }{ self.sentences(sentences.collect()) }</> };
        }

        let reasons = chosen.or(right).map(|answer| &answer.why).into_iter();
        let reasons = reasons
            .chain([&card.reason, &card.why])
            .filter(|phrase| !phrase.is_empty())
            .map(|phrase| self.draw(phrase));
        let wrong_choice = yours.filter(|_| !reading.is_right());

        html! {
            <>
                <h3>
                    if reading.is_right() {
                        <span class="good">{ texts.right() }</span>
                    } else {
                        if chosen.is_some() { <span class="warning">{ texts.wrong() }</span>{ " " } }
                        { for right.map(|_| texts.answer()) }
                    }
                    if let Some(right) = right { { " " }<span class="right">{ self.draw(&right.text) }</span> }
                </h3>
                { self.sentences(reasons.chain(wrong_choice).collect()) }
            </>
        }
    }

    /// What has come of a task so far.
    fn outcome(&self, headline: Html) -> Html {
        let reading = self.reading;
        let texts = self.texts;
        if self.bench.arrangement.cut.is_some() {
            return headline;
        }

        if self.is_trying() {
            let hints = self.hints().iter();
            let hints = hints.map(|hint| html! { <em>{ self.draw(hint) }</em> });
            let feedback = self
                .feedback()
                .map(|text| html! { <b class="feedback">{ self.say(text) }</b> });
            let restart = (!reading.is_in_story()).then(|| bar::restart_link(self.bench));
            let sentences = hints
                .chain(feedback)
                .chain(self.earlier_solution())
                .chain(restart);
            return self.sentences(sentences.collect());
        }

        let verdict = match reading.until {
            Some(_) => html! { <strong>{ texts.solution() }</strong> },
            None => html! { <strong class="good">{ texts.solved_task() }</strong> },
        };
        let why = self.is_over().then(|| self.draw(&reading.card().why));
        self.sentences([verdict].into_iter().chain(why).collect())
    }

    /// Says that the task stays solved while the student tries something else.
    fn earlier_solution(&self) -> Option<Html> {
        let state = self.bench.app.state();
        state.learn().homework.has_solution.then(|| {
            let show = self.press(|| CardMsg::ReturnToSolution);
            html! { <>{ self.texts.solution_counts() }{ " " }{ button("link", self.texts.show_solution(), show) }</> }
        })
    }

    /// The hints that the reader has asked for, while they work on the task.
    fn hints(&self) -> &[Phrase] {
        if self.is_trying() {
            self.reading.given_hints()
        } else {
            &[]
        }
    }

    /// The reply to an unfinished attempt at the task.
    fn feedback(&self) -> Option<&Phrase> {
        feedback(self.run, self.reading.card()).filter(|_| self.is_trying())
    }

    /// The parts of a task's goal, and its points.
    fn progress(&self) -> Html {
        let reading = self.reading;
        let texts = self.texts;
        let lang = texts.lang();
        let (Some(goal), None) = (&reading.run.goal, reading.until) else {
            return Html::default();
        };

        let mut lines = Vec::new();
        let parts = goal.parts();
        let has_checklist = parts.len() > 1 && !self.is_over() && !reading.is_in_story();
        if has_checklist {
            for (part, holds) in parts.iter().zip(self.run.goal_parts()) {
                let fact = fact_text(part, &reading.dealt.clients, lang);
                lines.push(self.goal_line(holds, fact));
            }
        } else if reading.card().is_graded() {
            // The lecturer may have worded the task in any way, so homework always names what is graded.
            let goal = texts.goal(&condition_text(goal, &reading.dealt.clients, lang));
            lines.push(self.goal_line(self.is_over(), goal));
        }

        if !self.is_over()
            && let Some((held, whole)) = self.run.goal_so_far()
        {
            // Rounds microseconds down to tenths of a second.
            let seconds = Decimal((held.0 / 100_000) as f64 / 10.0);
            // The counter changes too often to be read aloud.
            lines.push(html! { <li aria-live="off">{ texts.so_far(seconds, whole) }</li> });
        }

        html! {
            <div class="card-progress">
                <ul class="conditions" aria-live="polite">{ for lines }</ul>
                { homework::worth(reading, texts) }
            </div>
        }
    }

    /// Only a screen reader says whether it is met in words.
    fn goal_line(&self, is_met: bool, text: String) -> Html {
        let texts = self.texts;
        let status = if is_met { texts.met() } else { texts.unmet() };
        html! { <li class={classes!(is_met.then_some("met"))}><span class="visually-hidden">{ status }{ " " }</span>{ text }</li> }
    }

    /// Names the forbidden verbs, or the only allowed ones. `None` if the card is no task, or allows all.
    fn verb_restriction(&self) -> Option<String> {
        if self.reading.run.goal.is_none() || self.reading.is_in_story() {
            return None;
        }

        let lang = self.texts.lang();
        let names = |verbs: &[&'static str]| list(verbs.iter().map(|verb| item(verb, lang)), lang);
        match &self.reading.run.may {
            AllowedVerbs::Not(verbs) if verbs.is_empty() => None,
            AllowedVerbs::Not(verbs) => Some(self.texts.without(&names(verbs))),
            AllowedVerbs::Only(verbs) => Some(self.texts.only(&names(verbs))),
        }
    }

    fn buttons(&self) -> Html {
        let reading = self.reading;
        let card = reading.card();
        let texts = self.texts;
        if card.is_caption {
            return self.caption_button();
        }

        let is_task = reading.run.goal.is_some();
        let has_hint = matches!(&card.task, Task::Do { hints, .. } if reading.hints < hints.len());
        let offers_restart = is_task && !reading.is_in_story();
        let has_watched = self.is_over() && reading.until.is_some();
        let offers_what_if = has_watched && !is_task && !reading.is_what_if;
        // A phone has room for three buttons.
        let offers_slower = has_watched && !(self.is_phone() && offers_restart);

        Html::from_iter([
            html! { if self.is_asking() { { button("quiet", texts.not_sure(), self.choose(Choice::NotSure)) } } },
            self.button_if(has_watched, texts.again(), || CardMsg::PlayAgain),
            self.button_if(offers_slower, texts.slower(), || CardMsg::PlaySlower),
            match &card.what_if {
                Some(what_if) if offers_what_if => self.what_if_button(&what_if.text),
                _ => Html::default(),
            },
            self.button_if(has_hint && self.is_trying(), texts.hint(), || CardMsg::Hint),
            html! { if offers_restart { { bar::restart_button(self.bench, !self.is_trying()) } } },
        ])
    }

    fn caption_button(&self) -> Html {
        let place = self.reading.place;
        if self.has_left_caption() {
            let name = TurnTexts::new(self.texts.lang()).back_to_caption();
            return button(
                "",
                name,
                press(&self.bench.app, move || LearnMsg::GoTo(place)),
            );
        }
        let plays = self.reading.until.is_some();
        self.button_if(plays, self.texts.again(), || CardMsg::PlayAgain)
    }

    fn button_if(&self, is_shown: bool, name: &str, msg: fn() -> CardMsg) -> Html {
        html! { if is_shown { { button("quiet", name, self.press(msg)) } } }
    }

    fn what_if_button(&self, question: &Phrase) -> Html {
        let name = if self.bench.arrangement.window.is_narrow {
            self.texts.what_if().to_owned()
        } else {
            self.say(question)
        };
        button("what-if", &name, self.press(|| CardMsg::WhatIf))
    }
}
