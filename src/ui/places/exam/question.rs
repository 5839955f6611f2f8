//! The typed logs: their field, the examples, and the error or question about a text that cannot be read.

use flotilla_app::exam::{AnsweredLogs, ExamMsg, Question, is_blank};
use flotilla_app::session::view::shortened;
use flotilla_exam::examples;
use flotilla_typed_logs::{LogsProblem, OfferedReading, ReadingError};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::ExamView;
use super::board::Board;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::focus;
use crate::ui::widgets::menu::Item;
use crate::ui::widgets::popover::{Dropdown, menu_panel};

/// The ids of the text field, and of the words under it.
const FIELD: &str = "exam-logs";
const PROBLEM: &str = "exam-problem";
/// The menu of examples quotes so many letters of typed logs.
const QUOTED_MAX: usize = 30;

impl ExamView<'_> {
    /// Returns the field, the board and the answers.
    pub(super) fn question(&self, question: &Question) -> [Html; 3] {
        let answered = question.answered();
        let board = self.question_board(question, answered.as_deref());
        let answers = html! {
            <>
                { self.premise(question) }
                if let Some(answered) = &answered { { self.answers(answered, question.premise.as_ref()) } }
            </>
        };
        [self.field(question), board, answers]
    }

    /// The live region always exists, so that screen readers announce a new warning.
    fn premise(&self, question: &Question) -> Html {
        html! {
            <div class="exam-premise" role="status" aria-label={self.texts.warning()} tabindex={question.premise.is_some().then_some("0")}>
                if let Some(premise) = &question.premise {
                    <span class="warning" aria-hidden="true">{ "⚠ " }</span>{ premise.say(self.texts.lang()) }
                }
            </div>
        }
    }

    /// The last logs that could be read. They have marks and buttons only while the typed text has answers.
    fn question_board(&self, question: &Question, answered: Option<&AnsweredLogs>) -> Html {
        let Some(last) = &question.last else {
            return html! { <p class="exam-table empty">{ self.texts.no_logs() }</p> };
        };

        let candidate = self.exam.candidate;
        let is_current = answered.is_some();
        let entries = if let Some(answered) = answered
            && let Some(group) = self.chosen_group(answered)
        {
            answered.entries_of(&group)
        } else {
            Vec::new()
        };

        let board = Board {
            shows_winners: is_current,
            shows_fates: is_current,
            candidate,
            servers: candidate.into_iter().collect(),
            entries: &entries,
            on_server: is_current.then(|| self.on(ExamMsg::ChooseServer)),
            on_entry: is_current.then(|| self.on(ExamMsg::ChooseEntry)),
            on_correct: is_current.then(|| self.on(ExamMsg::Correct)),
            is_phone: self.is_phone,
            ..Board::new(last, self.texts)
        };
        board.draw()
    }

    fn field(&self, question: &Question) -> Html {
        let texts = self.texts;
        let oninput = self.on(|event: InputEvent| {
            let field: HtmlTextAreaElement = event.target_unchecked_into();
            ExamMsg::Ask(field.value())
        });

        let problem = question.unreadable.as_ref().filter(|why| !is_blank(why));
        let choices = problem
            .iter()
            .flat_map(|why| why.offers(texts.lang()))
            .enumerate()
            .map(|(index, choice)| self.choice(index, choice));
        let undo = question
            .uncorrected
            .clone()
            .map(|text| button("link", texts.undo(), self.replace_text(ExamMsg::Ask, text)));
        let back = self.app.state().logs_to_return_to().map(|text| {
            button(
                "link",
                texts.back_to_your_logs(),
                self.replace_text(ExamMsg::Open, text),
            )
        });

        // The table then shows the logs to confirm, and must not fade.
        let is_invalid =
            problem.is_some_and(|why| !matches!(*why.problem, LogsProblem::Ignored(_)));
        let rows = question.text.split('\n').count().clamp(5, 9);
        html! {
            <>
                <div class="exam-label row apart">
                    <label for={FIELD}>{ texts.field() }{ " " }<small>{ texts.field_hint() }</small></label>
                    <Dropdown id="exam-examples" class="quiet" panel={self.examples()}>
                        { texts.examples() }<span aria-hidden="true">{ "▾" }</span>
                    </Dropdown>
                </div>
                <textarea id={FIELD} class="mono" rows={rows.to_string()} value={question.text.clone()} {oninput}
                    placeholder="S1: 1 1 2\nS2: 1 1\nS3: 1 3" wrap="off" spellcheck="false" autocapitalize="off"
                    aria-invalid={is_invalid.to_string()} aria-describedby={PROBLEM} />
                <p id={PROBLEM} class="exam-problem" role="status">{ for problem.map(|why| self.problem_text(why)) }</p>
                <div class="buttons">{ for choices }{ for undo.or(back) }</div>
                <div class="exam-reading" role="status" aria-label={texts.reading()} tabindex={(!question.notes.is_empty()).then_some("0")}>
                    for note in &question.notes { <p>{ note.say(texts.lang()) }</p> }
                </div>
                if question.unreadable.as_ref().is_some_and(is_blank) { <p class="exam-aside">{ texts.formats() }</p> }
            </>
        }
    }

    fn choice(&self, index: usize, choice: OfferedReading<'_>) -> Html {
        let onclick = self.replace_text(ExamMsg::Correct, choice.text.to_owned());
        let Some(drops) = choice.drops else {
            return button("", &choice.label, onclick);
        };

        let id = format!("exam-drops-{index}");
        html! {
            <p class="exam-offer">
                <button type="button" aria-describedby={id.clone()} {onclick}>{ choice.label }</button>{ " " }
                <span {id} class="warning">{ drops }</span>
            </p>
        }
    }

    fn problem_text(&self, why: &ReadingError) -> String {
        let problem = why.say(self.texts.lang());
        match why.line {
            Some(line) => self.texts.in_line(line, &problem),
            None => problem,
        }
    }

    fn replace_text(&self, msg: fn(String) -> ExamMsg, text: String) -> Callback<MouseEvent> {
        self.on(move |_| {
            // The pressed button disappears.
            focus(&[FIELD]);
            msg(text.clone())
        })
    }

    fn examples(&self) -> Callback<(), Html> {
        let open = self.on(ExamMsg::Open);
        let texts = self.texts;
        let typed = self.app.state().typed_logs();
        menu_panel(texts.examples(), move || {
            let own = typed.iter().map(|text| {
                let line = Vec::from_iter(text.split_whitespace()).join(" ");
                (texts.your_logs(&shortened(&line, QUOTED_MAX)), text.clone())
            });
            let examples = examples(texts.lang()).into_iter();
            examples
                .map(|(name, text)| (name.to_owned(), text.to_owned()))
                .chain(own)
                .map(|(name, text)| Item::new(name, open.reform(move |()| text.clone())))
                .collect()
        })
    }
}
