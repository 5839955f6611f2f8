//! An exercise: its task, the student's marks, and their check.

use flotilla_app::exam::{Attempt, ExamMsg, ExerciseStage, MissingAnswer};
use flotilla_app::route::{ExamRoute, Proven, Route};
use flotilla_app::screen::Screen;
use flotilla_exam::{Kind, LEVELS, Marks, Mistake};
use flotilla_raft::NodeId;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::board::Board;
use super::{ExamView, TITLE};
use crate::ui::widgets::button::{button, link};
use crate::ui::widgets::choice::choice;
use crate::ui::widgets::hooks::{EXERCISE_RESULT, focus};

impl ExamView<'_> {
    /// Returns the task, the board, and the form with its result.
    pub(super) fn exercise(&self, attempt: &Attempt) -> [Html; 3] {
        let texts = self.texts;
        let exercise = &attempt.exercise;
        let task = html! {
            <>
                <p class="exam-aside">{ texts.level(exercise.id.level, LEVELS) }</p>
                <p class="exam-task">{ exercise.task(texts.lang()) }</p>
                <p class="exam-aside">{ texts.boxes() }</p>
            </>
        };
        [
            task,
            self.exercise_board(attempt),
            self.answer_form(attempt),
        ]
    }

    /// The logs, in which the student marks servers or entries. After the check, they show the mistakes.
    fn exercise_board(&self, attempt: &Attempt) -> Html {
        let texts = self.texts;
        let exercise = &attempt.exercise;
        let kind = exercise.id.kind;
        let is_checked = attempt.progress == ExerciseStage::Checked;

        let mut mistakes = Vec::new();
        if is_checked && let Ok(marks) = attempt.marks() {
            for mistake in exercise.check(&marks, texts.lang()) {
                mistakes.push(mistake.subject);
            }
        }

        let marks_servers = kind == Kind::Electable && !is_checked;
        let marks_entries = kind == Kind::Safe && !is_checked;
        let board = Board {
            mistakes: &mistakes,
            shows_winners: is_checked && kind == Kind::Electable,
            request: exercise.request.as_ref(),
            servers: match &exercise.request {
                Some(request) => request.follower.into(),
                None => attempt.servers,
            },
            entries: &attempt.entries,
            on_server: marks_servers.then(|| self.on(ExamMsg::MarkServer)),
            on_entry: marks_entries.then(|| self.on(ExamMsg::MarkEntry)),
            ..Board::new(&attempt.answered, texts)
        };
        board.draw()
    }

    fn answer_form(&self, attempt: &Attempt) -> Html {
        let texts = self.texts;
        let is_checked = attempt.progress == ExerciseStage::Checked;
        let onsubmit = self.on(|event: SubmitEvent| {
            event.prevent_default();
            ExamMsg::Check
        });
        let problem = match attempt.marks() {
            Err(_) if attempt.progress != ExerciseStage::Incomplete => String::new(),
            Err(MissingAnswer::NoChoice) => texts.choose_first().to_owned(),
            Err(MissingAnswer::Log(problem)) => problem.say(texts.lang()),
            Ok(_) => String::new(),
        };

        html! {
            <>
                <form class="stack" key={attempt.exercise.id.to_string()} {onsubmit}>
                    <fieldset class="stack" disabled={is_checked}>{ self.controls(attempt) }</fieldset>
                    <p class="exam-problem" role="status">{ problem }</p>
                    if !is_checked {
                        <div class="buttons">
                            if self.is_homework() {
                                <button type="submit" class="primary">{ texts.submit() }</button>
                            } else {
                                <button type="submit" class="primary">{ texts.check() }</button>
                                { button("quiet", texts.another(), self.to_next()) }
                            }
                        </div>
                    }
                </form>
                <div key="result">
                    if is_checked && let Ok(marks) = attempt.marks() { { self.result(attempt, &marks) } }
                </div>
                if !self.is_homework() { { self.exercise_choices(attempt) } }
            </>
        }
    }

    /// The kind and the level of the next exercises, and the switch to the sheet.
    pub(super) fn exercise_choices(&self, attempt: &Attempt) -> Html {
        let texts = self.texts;

        // In both lists, option 0 means "any".
        let kinds = [texts.any_kind()]
            .into_iter()
            .chain(Kind::ALL.map(|kind| kind.title(texts.lang())));
        let kind = self.exam.kind.map_or(0, |kind| kind as usize + 1);
        let on_kind = self.on(|place: usize| {
            ExamMsg::ChooseKind(place.checked_sub(1).map(|index| Kind::ALL[index]))
        });

        let levels = [texts.any_level().to_owned()]
            .into_iter()
            .chain((1..=LEVELS).map(|level| texts.level(level, LEVELS)));
        let level = self.exam.level.map_or(0, usize::from);
        let on_level =
            self.on(|place: usize| ExamMsg::ChooseLevel((place > 0).then_some(place as u8)));

        let other = if attempt.sheet.is_empty() {
            texts.sheet()
        } else {
            texts.one_exercise()
        };
        html! {
            <div class="buttons exam-choices">
                { choice(Some(texts.kind_of_exercise()), kinds.map(str::to_owned).collect(), kind, on_kind) }
                { choice(Some(texts.level_of_exercise()), levels.collect(), level, on_level) }
                { button("quiet", other, self.on(|_| ExamMsg::ToggleSheet)) }
            </div>
        }
    }

    /// Homework has its own way to the next exercise, and no proofs.
    fn is_homework(&self) -> bool {
        self.screen == Screen::Card
    }

    fn to_next(&self) -> Callback<MouseEvent> {
        self.on(|_| {
            focus(&[TITLE]);
            ExamMsg::NextExercise
        })
    }

    fn controls(&self, attempt: &Attempt) -> Html {
        let texts = self.texts;
        match attempt.exercise.id.kind {
            Kind::Electable => {
                let servers = attempt.exercise.logs.servers().iter();
                let servers = servers.map(|id| self.server_checkbox(attempt, id));
                html! { <><legend>{ texts.who_wins() }</legend><div class="exam-options row-wraps">{ for servers }</div></> }
            }
            Kind::Safe => html! {
                <>
                    <legend>{ texts.mark_entries() }</legend>
                    <p class="exam-marked" role="status">{ texts.marked(attempt.entries.len()) }</p>
                </>
            },
            Kind::Possible => self.yes_or_no(attempt, texts.your_answer(), texts.yes(), texts.no()),
            Kind::AppendEntries => {
                let oninput = self.on(|event: InputEvent| {
                    ExamMsg::TypeLog(event.target_unchecked_into::<HtmlInputElement>().value())
                });
                html! {
                    <>
                        { self.yes_or_no(attempt, texts.reply(), "success = true", "success = false") }
                        <label class="exam-log stack">
                            { texts.log_afterwards() }
                            <input class="mono" value={attempt.log.clone()} {oninput} autocomplete="off" spellcheck="false" />
                        </label>
                    </>
                }
            }
        }
    }

    fn server_checkbox(&self, attempt: &Attempt, id: NodeId) -> Html {
        let is_marked = attempt.servers.contains(id);
        let onchange = self.on(move |_| ExamMsg::MarkServer(id));
        option("checkbox", &id.to_string(), is_marked, onchange)
    }

    fn yes_or_no(&self, attempt: &Attempt, legend: &'static str, yes: &str, no: &str) -> Html {
        let options = [(true, yes), (false, no)].map(|(value, name)| {
            let onchange = self.on(move |_| ExamMsg::Say(value));
            option("radio", name, attempt.says_yes == Some(value), onchange)
        });
        html! { <><legend>{ legend }</legend><div class="exam-options row-wraps">{ for options }</div></> }
    }

    fn result(&self, attempt: &Attempt, marks: &Marks) -> Html {
        let texts = self.texts;
        let exercise = &attempt.exercise;
        let mistakes = exercise.check(marks, texts.lang());
        let (class, verdict) = match mistakes.len() {
            0 => ("good", texts.right().to_owned()),
            count => ("bad", texts.mistakes(count)),
        };

        let delivery = exercise
            .request
            .is_some()
            .then(|| self.proof_button(texts.show_request(), Proven::Reply));
        let question = Route::Exam(ExamRoute::Question(Some(flotilla_typed_logs::write(
            &exercise.logs,
        ))));

        html! {
            <section class="exam-result stack" id={EXERCISE_RESULT} tabindex="-1" aria-label={texts.result()}>
                <p class="exam-verdict"><span {class}>{ verdict }</span></p>
                <ul>{ for mistakes.iter().map(|mistake| self.mistake_item(mistake)) }</ul>
                if !self.is_homework() {
                    if mistakes.is_empty() && exercise.id.kind == Kind::Possible { { self.possibility(&attempt.answered, None) } }
                    { for delivery }
                    <div class="buttons">
                        { button("primary", texts.next(), self.to_next()) }
                        { link("button quiet", texts.all_answers(), &question) }
                    </div>
                }
            </section>
        }
    }

    fn mistake_item(&self, mistake: &Mistake) -> Html {
        html! {
            <li>
                { &mistake.reason }{ " " }
                if !self.is_homework() { { for mistake.claim.map(|claim| self.show_me(self.texts.show_me(), claim)) } }
            </li>
        }
    }
}

fn option(kind: &'static str, name: &str, checked: bool, onchange: Callback<Event>) -> Html {
    html! { <label class="row subcard"><input type={kind} name="answer" {checked} {onchange} />{ name }</label> }
}
