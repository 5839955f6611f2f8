//! A step of an argument: its claim with its premises, and the attacks on it.

use flotilla_app::learn::{CardMsg, LearnMsg, LessonState, NextAction, ShownAttack};
use flotilla_course::{AttackOutcome, ProofPremise, attack_wording};
use flotilla_explain::Run;
use flotilla_rules::{THEOREMS, gist};
use flotilla_simulator::scenario::lesson::{Attack, Phrase, ProofStep};
use flotilla_text::i18n::{between_sentences, paragraph};
use yew::prelude::*;

use super::step_number;
use super::texts::ArgumentTexts;
use crate::ui::browser::AppHandle;
use crate::ui::places::learn::chips::with_chips;
use crate::ui::places::learn::layout::CardRows;
use crate::ui::places::learn::{LessonTexts, press};
use crate::ui::views::proof_map::clause_in_full;
use crate::ui::widgets::button::{button, button_with};

/// `run` stands at the shown moment.
pub(in crate::ui::places::learn) fn step_rows(
    app: &AppHandle,
    reading: &LessonState,
    step: &ProofStep,
    run: &Run,
    onward: NextAction,
) -> CardRows {
    let view = StepView {
        app,
        reading,
        step,
        run,
        onward,
        texts: ArgumentTexts::new(app.state().lang()),
    };
    view.rows()
}

struct StepView<'a> {
    app: &'a AppHandle,
    reading: &'a LessonState,
    step: &'a ProofStep,
    run: &'a Run,
    onward: NextAction,
    texts: ArgumentTexts,
}

impl StepView<'_> {
    fn draw(&self, phrase: &Phrase) -> Html {
        with_chips(
            &self.reading.say(phrase, self.texts.lang()),
            self.run.world(),
        )
    }

    fn press(&self, msg: impl Fn() -> CardMsg + 'static) -> Callback<MouseEvent> {
        press(self.app, move || LearnMsg::Card(msg()))
    }

    fn rows(&self) -> CardRows {
        let reading = self.reading;
        let texts = self.texts;
        let shown = reading.step.shown.as_ref();
        let (number, count) = step_number(reading, reading.place);
        let premises = self
            .step
            .rests_on
            .iter()
            .filter_map(|name| ProofPremise::named(name));
        let is_false = self.has_failed();

        let task = html! {
            <>
                <p class="premises">
                    <b>{ texts.step(number, count) }</b>
                    if !self.step.rests_on.is_empty() { { " " }<span>{ texts.rests_on() }</span> }
                    { for premises.map(|premise| self.premise(premise)) }
                </p>
                <h2 class={classes!(is_false.then_some("is-false"))}>{ self.draw(&self.step.claim) }</h2>
            </>
        };
        CardRows {
            class: classes!("step", shown.is_none().then_some("asks")),
            task,
            told: html! { <><p>{ self.told(shown) }</p>{ for shown.map(|shown| self.change(shown)) }</> },
            answers: html! { if shown.is_none() { { self.attacks() } } },
            buttons: self.buttons(),
            ..CardRows::default()
        }
    }

    fn premise(&self, premise: ProofPremise) -> Html {
        let lang = self.texts.lang();
        let (class, name, title) = match premise {
            ProofPremise::Clause(clause) => (
                None,
                gist(clause).get(lang),
                Some(clause_in_full(clause, lang)),
            ),
            ProofPremise::Property(property) => {
                let theorem = THEOREMS.iter().find(|theorem| theorem.property == property);
                let statement = theorem.map(|theorem| theorem.statement.get(lang).to_owned());
                (Some("is-property"), property.title(lang), statement)
            }
        };
        html! { <>{ " " }<span class={classes!("premise", class)} {title}>{ name }</span></> }
    }

    /// `true` from the moment at which the shown attack has made the claim false.
    fn has_failed(&self) -> bool {
        let outcome = self
            .reading
            .step
            .shown
            .as_ref()
            .map(|shown| &*shown.outcome);
        matches!(outcome, Some(&AttackOutcome::Fails(at, _)) if at <= self.run.world().now())
    }

    /// The sentences about the run at the shown moment.
    fn told(&self, shown: Option<&ShownAttack>) -> Html {
        let texts = self.texts;
        let lang = texts.lang();
        let card = self.reading.card();
        let gap = between_sentences(lang);
        let Some(shown) = shown else {
            return html! { if !card.text.is_empty() { <b>{ texts.with_raft() }</b>{ gap }{ self.draw(&card.text) } } };
        };

        match &*shown.outcome {
            AttackOutcome::Fails(at, harm) if self.has_failed() => {
                let harm = harm
                    .as_ref()
                    .filter(|harm| harm.at <= self.run.world().now());
                let violated = harm.map(|harm| texts.violated(harm.property.title(lang)));
                match harm {
                    Some(harm) if harm.at > *at => {
                        html! { <><b class="bad">{ for violated }</b>{ gap }{ harm.detail.say(lang) }</> }
                    }
                    _ => {
                        html! { <><b class="bad">{ texts.fails() }</b>{ gap.clone() }{ self.draw(&card.why) }{ gap }<b class="bad">{ for violated }</b></> }
                    }
                }
            }
            AttackOutcome::Holds(judgement) if self.onward != NextAction::Skip => {
                let why = &self.step.attacks[shown.place].why;
                if !why.is_empty() {
                    return html! { <><b>{ texts.holds() }</b>{ gap }{ self.draw(why) }</> };
                }
                let verdict = judgement
                    .iter()
                    .flat_map(|judgement| [judgement.headline(lang), judgement.reason.get(lang)]);
                html! { <><b>{ texts.holds() }</b>{ gap }{ paragraph(verdict, lang) }</> }
            }
            AttackOutcome::Fails(..) | AttackOutcome::Holds(_) => texts.watch().into(),
        }
    }

    fn attacks(&self) -> Html {
        let attacks = self.step.attacks.iter().enumerate();
        html! {
            <div class="attacks">
                <p id="step-ask" class="ask">{ self.texts.attack() }</p>
                <ul class="answers" aria-labelledby="step-ask">{ for attacks.map(|(place, attack)| self.attack_item(place, attack)) }</ul>
            </div>
        }
    }

    fn attack_item(&self, place: usize, attack: &Attack) -> Html {
        let choose = self.press(move || CardMsg::Attack(Some(place)));
        let wording = attack_wording(attack, self.texts.lang());
        let text =
            html! { <><kbd aria-hidden="true">{ place + 1 }</kbd><span>{ wording }</span></> };
        html! { <li>{ button_with("", text, choose) }</li> }
    }

    fn change(&self, shown: &ShownAttack) -> Html {
        let texts = self.texts;
        let wording = attack_wording(&self.step.attacks[shown.place], texts.lang());
        html! { <p class="change"><b>{ texts.your_change() }</b>{ " " }{ wording }</p> }
    }

    fn buttons(&self) -> Html {
        let reading = self.reading;
        let is_attacked = reading.step.shown.is_some();
        let class = if reading.step.is_refuted || self.onward == NextAction::Skip {
            ""
        } else {
            "primary"
        };
        let again = LessonTexts::new(self.texts.lang()).again();
        html! {
            <>
                if is_attacked { { button(class, self.texts.try_another(), self.press(|| CardMsg::Attack(None))) } }
                if is_attacked || reading.until.is_some() { { button("quiet", again, self.press(|| CardMsg::PlayAgain)) } }
            </>
        }
    }
}
