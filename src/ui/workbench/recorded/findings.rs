//! The findings of a run in words: the headline at the event of a finding, and the full report.

use flotilla_app::route::Route;
use flotilla_app::session::act::Act;
use flotilla_app::session::recorded::{RecordedRun, question_about};
use flotilla_explain::wording::Rounded;
use flotilla_raft::Time;
use flotilla_text::i18n::{labelled, paragraph, width_in_letters};
use flotilla_trace::{FailureSign, Finding, FindingKind, RecordedFact};
use yew::prelude::*;

use super::{VerdictView, code_in_backticks};
use crate::ui::widgets::button::{button, link};
use crate::ui::widgets::lesson_link::to_lesson;

/// The expressions are the student's, so a name such as `S1` in them is no server.
fn values_line(sentence: &str) -> Html {
    html! { <span class="operands">{ code_in_backticks(sentence) }</span> }
}

impl VerdictView {
    pub(super) fn label(&self, finding: &Finding) -> String {
        let texts = self.texts;
        let label = match &finding.kind {
            FindingKind::Violation(breach) => {
                return texts.violated(breach.violation.property.title(self.lang));
            }
            FindingKind::Possible(possible) => {
                return texts.may_be_violated(possible.located.violation.property.title(self.lang));
            }
            FindingKind::Cause(clue) if clue.text.is_mistake() => texts.cause(),
            FindingKind::Cause(_) => texts.earlier(),
            FindingKind::Warning(_) => texts.warning(),
            FindingKind::Failure(_) => texts.tester(),
            FindingKind::Stall(stall) if stall.is_stall() => texts.stall(),
            FindingKind::Stall(_) => texts.at_the_end(),
            FindingKind::Evidence(evidence)
                if evidence.fact == RecordedFact::Sign(FailureSign::NoCause) =>
            {
                texts.note()
            }
            FindingKind::Evidence(evidence) if evidence.fact.is_rule() => texts.broken_rule(),
            FindingKind::Evidence(evidence) if evidence.fact.is_ending() => texts.at_the_end(),
            FindingKind::Evidence(_) => texts.sign(),
            FindingKind::Lost(_) => texts.note(),
        };
        label.to_owned()
    }

    /// The first sentence is the headline. Commands stand between backticks.
    pub(super) fn sentences(&self, finding: &Finding) -> Vec<String> {
        let trace = self.run.trace();
        let mut sentences = finding.sentences(trace, self.lang);
        match &finding.kind {
            FindingKind::Failure(failure) => {
                let quote = format!("`{}`", failure.text.replace('`', "'"));
                return vec![self.texts.has_failed().to_owned(), quote];
            }
            // The picture may not show a possible violation, so its headline claims nothing.
            FindingKind::Possible(_) => {
                sentences.insert(0, self.texts.uncertain_headline().to_owned())
            }
            _ => {}
        }

        // Several findings often have the same supplement.
        if self.is_shown(finding)
            && let Some(more) = finding.supplement(trace, self.lang)
        {
            sentences.push(match finding.kind {
                FindingKind::Stall(_) => self.texts.suspects(&more.text),
                _ => more.text,
            });
        }
        sentences
    }

    /// The finding at the event that is shown, if it has one.
    pub(crate) fn headline(&self) -> Option<Html> {
        let finding = self.run.finding_at(self.event)?;
        let fact = match &finding.kind {
            FindingKind::Evidence(evidence) => evidence.say_fact(self.lang),
            _ => self.sentences(finding).swap_remove(0),
        };
        let is_bad = match &finding.kind {
            FindingKind::Evidence(evidence) => !evidence.fact.is_ending(),
            kind => matches!(kind, FindingKind::Violation(_) | FindingKind::Failure(_)),
        };

        Some(html! {
            <p class={classes!("narration", "finding", is_bad.then_some("bad"))} role="status"
                style={format!("--letters: {}", width_in_letters(&self.renamed(&fact)))}>
                { self.with_code(&fact) }
            </p>
        })
    }

    /// Every finding with all that is known about it.
    pub(crate) fn report(&self) -> Html {
        let findings = self.run.checked().findings.iter().enumerate();
        let apart = self.run.checked().apart(self.lang);
        html! {
            <div class="full-report findings stack" tabindex="0">
                for (place, finding) in findings {
                    if let Some((_, heading)) = apart.filter(|(first, _)| *first == place) { <h3>{ heading }</h3> }
                    { self.finding(place, finding) }
                }
                { self.whole_run() }
            </div>
        }
    }

    pub(super) fn whole_run(&self) -> Html {
        let summary = self.renamed(&self.run.trace().say_summary(self.lang));
        html! { <p><b>{ labelled(self.texts.whole_run(), "", self.lang) }</b>{ summary }</p> }
    }

    fn finding(&self, place: usize, finding: &Finding) -> Html {
        // The label of these kinds says what their first sentence does.
        let is_labelled = matches!(
            finding.kind,
            FindingKind::Failure(_) | FindingKind::Possible(_)
        );
        let sentences = &self.sentences(finding)[usize::from(is_labelled)..];
        html! {
            <div>
                <p>{ self.jump(place) }{ " " }<b>{ self.label(finding) }</b></p>
                <p>
                    { self.with_code(&paragraph(sentences, self.lang)) }{ " " }
                    { self.onward(finding) }
                    { for finding.values(self.lang).iter().map(|sentence| values_line(sentence)) }
                </p>
            </div>
        }
    }

    /// Leads to the lesson on a violation, to the start of a stall, or to the question about a broken rule.
    pub(super) fn onward(&self, finding: &Finding) -> Option<Html> {
        Some(match &finding.kind {
            FindingKind::Violation(breach) => {
                to_lesson(breach.violation.property.name(), self.lang)
            }
            FindingKind::Stall(stall) if stall.event < finding.event => {
                let event = stall.event;
                let seek = self.on_act.reform(move |_| Act::SeekEvent(event));
                button("link", self.texts.go_to_start(), seek)
            }
            _ => {
                let question = Route::BeTheServer(question_about(finding)?.to_owned());
                link("to-lesson", self.texts.practise(), &question)
            }
        })
    }

    pub(super) fn is_shown(&self, finding: &Finding) -> bool {
        let shown = self.run.finding_at(self.event);
        shown.is_some_and(|shown| std::ptr::eq(shown, finding))
    }

    /// A button that shows a finding. It has the line of a log, and the time in a recording, whose findings name lines of code.
    pub(crate) fn jump(&self, chosen: usize) -> Html {
        let finding = &self.run.checked().findings[chosen];
        let run = RecordedRun {
            chosen,
            ..self.run.clone()
        };
        let trace = self.run.trace();
        let label = if self.is_recording() {
            let mut earlier = trace.recording().events.iter().take(finding.event as usize);
            let at = earlier.next_back().map_or(Time::ZERO, |event| event.at);
            at.rounded_in(self.lang)
        } else {
            self.line(finding.shown_line(trace))
        };
        let onclick = self.on_act.reform(move |_| Act::OpenTrace(run.clone()));
        html! {
            <button type="button" class="link line" title={self.texts.go_to()}
                aria-current={self.is_shown(finding).then_some("step")} {onclick}>{ label }</button>
        }
    }
}
