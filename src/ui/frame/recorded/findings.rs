//! The findings of a run in words: the list under the headline, and the headline at the event of a finding.

use yew::prelude::*;

use super::VerdictView;
use crate::ui::frame::lessons::to_lesson;
use crate::ui::session::act::Act;
use crate::ui::session::recorded::{Finding, FindingKind, RecordedRun};
use crate::ui::widgets::button::button;

/// Commands stand between backticks.
struct FindingWords {
    label: &'static str,
    /// One sentence, for the headline.
    fact: String,
    /// The lost writes, or the advice.
    more: Option<String>,
}

impl VerdictView {
    fn words(&self, finding: &Finding) -> FindingWords {
        let (texts, lang) = (self.texts, self.lang);
        let with_advice = |label, said: String| {
            let (fact, advice) = said.split_once(". ").unzip();
            FindingWords {
                label,
                fact: fact.unwrap_or(&said).to_owned(),
                more: advice.map(str::to_owned),
            }
        };
        match &finding.kind {
            FindingKind::Violation(breach) => FindingWords {
                label: breach.violation.property.title(lang),
                fact: breach.violation.detail.say(lang),
                more: breach.say_writes(lang),
            },
            FindingKind::Cause(clue) if clue.text.is_mistake() => {
                with_advice(texts.cause(), clue.text.say(lang))
            }
            FindingKind::Cause(clue) => with_advice(texts.earlier(), clue.text.say(lang)),
            FindingKind::Warning(clue) => with_advice(texts.warning(), clue.text.say(lang)),
        }
    }

    /// The finding at the event that is shown, if it has one.
    pub(in crate::ui::frame) fn headline(&self) -> Option<Html> {
        let finding = self.run.finding_at(self.event)?;
        let fact = self.words(finding).fact;
        let is_bad = matches!(finding.kind, FindingKind::Violation(_));
        Some(html! {
            <p class={classes!("narration", "finding", is_bad.then_some("bad"))} role="status"
                style={format!("--letters: {}", self.renamed(&fact).chars().count())}>
                { self.full_sentence(&fact) }
            </p>
        })
    }

    /// All findings, and the question about servers that start anew.
    pub(in crate::ui::frame) fn findings(&self) -> Html {
        let (log, texts) = (&self.run.log, self.texts);
        let findings = self.run.checked().findings.iter().enumerate();
        // The question concerns the run that ends there as well as the one that begins.
        let mut neighbours = log.runs.iter().skip(self.run.place).take(2);
        let anew = neighbours.find(|run| run.trace.starts_anew());
        html! {
            <div class="warnings findings">
                { for findings.map(|(place, finding)| self.finding(place, finding)) }
                if let Some(run) = anew {
                    <p>
                        <span class="line">{ self.line(run.trace.first_line()) }</span>
                        <span>{ texts.question() }{ " " }{ button("link", texts.same_cluster(), log.on_same_cluster.reform(|_| ())) }</span>
                    </p>
                }
            </div>
        }
    }

    /// The row leaves out the sentence that the headline has.
    fn finding(&self, place: usize, finding: &Finding) -> Html {
        let FindingWords { label, fact, more } = self.words(finding);
        let is_shown = self.is_shown(finding);
        let fact = (!is_shown || more.is_none()).then_some(fact);
        let said = fact.iter().chain(&more);
        let lesson = match &finding.kind {
            FindingKind::Violation(breach) => {
                Some(to_lesson(breach.violation.property.name(), self.lang))
            }
            _ => None,
        };
        html! {
            <p>
                { self.jump(place) }
                <span>
                    if lesson.is_some() { <strong>{ label }{ ": " }</strong> } else { <b>{ label }{ ": " }</b> }
                    { for said.map(|text| html! { <>{ self.full_sentence(text) }{ " " }</> }) }
                    { lesson }
                </span>
            </p>
        }
    }

    fn is_shown(&self, finding: &Finding) -> bool {
        let shown = self.run.finding_at(self.event);
        shown.is_some_and(|shown| std::ptr::eq(shown, finding))
    }

    /// A button with the line of a finding, which it shows.
    pub(super) fn jump(&self, chosen: usize) -> Html {
        let finding = &self.run.checked().findings[chosen];
        let run = RecordedRun {
            chosen,
            ..self.run.clone()
        };
        let onclick = self.on_act.reform(move |_| Act::OpenTrace(run.clone()));
        html! {
            <button type="button" class="line" title={self.texts.go_to()}
                aria-current={self.is_shown(finding).then_some("step")} {onclick}>{ self.line(finding.line) }</button>
        }
    }
}
