//! Puts the outcomes of two runs into sentences.

use flotilla_app::session::view::Label;
use flotilla_app::what_if::{
    ComparedSide, Contrast, Gravity, RequestFate, RunChange, RunComparison, RunFact,
    ScriptedRequest, UncheckedTiming, WeighedOutcomes,
};
use flotilla_explain::wording::Rounded;
use flotilla_raft::{Span, Term, Time};
use flotilla_simulator::sim::kv::Operation;
use flotilla_text::i18n::{Lang, between_sentences, catalogue, list_with_and, paragraph};
use yew::prelude::*;

use super::texts::WhatIfTexts;
use crate::ui::widgets::popover::Dropdown;
use crate::ui::widgets::text::cut;

/// A longer key or value is cut.
const LETTERS_MAX: usize = 16;

catalogue! {
    pub(super) OutcomeTexts {
        /// Begins a sentence, as {run}. So do the next five texts.
        in_your_run: "In your run";
        in_original: "In the original run";
        in_both: "In both runs";
        /// Follows a rule, such as "A leader sends heartbeats."
        without_that: "Without that";
        with_change: "With the change" as "begins a sentence";
        in_branch: "In the other branch";
        same(time: &str): "Up to {time}, clients get the same results in both runs.";
        about_same(time: &str): "Up to {time}, clients get about the same results in both runs.";
        up_to(time: &str): "The runs are compared at {time}.";
        all(count: usize): "All differences ({count})";
        about: "About this comparison";

        by_chance: "This depends on timing.";
        same_by_chance: "With other timing, the results can differ.";
        unchecked: "Timing was not checked.";
        /// {shifts} is a list, such as "30 ms and 70 ms".
        checked(shifts: &str): "To check the timing, both runs were repeated with all actions {shifts} later.";
        no_actions: "Timing was not checked, because there are no actions to move.";
        no_shift_fits: "Timing was not checked: if the actions come a little later, one of them fails or meets a server in another role.";
        long_run: "Timing was not checked, because the runs are long.";

        /// Is the {request} of the sentences below. A write is named as "x=1".
        read(key: &str, time: &str): "the read of {key} at {time}";
        /// {run} is "In your run" or "With the change", here and below.
        saved(run: &str, request: &str): "{run}, {request} is saved.";
        lost(run: &str, request: &str): "{run}, {request} is saved and then lost.";
        unconfirmed(run: &str, request: &str): "{run}, {request} takes effect, but its client does not learn the outcome.";
        stuck_write(run: &str, request: &str): "{run}, {request} stays stuck.";
        overwritten(run: &str, request: &str): "{run}, {request} is overwritten, and its client does not learn the outcome.";
        deleted(run: &str, request: &str): "{run}, the leader loses {request}, and its client does not learn the outcome.";
        unanswered(run: &str, request: &str): "{run}, {request} gets no result.";
        refused(run: &str, request: &str): "{run}, a server refuses {request}.";
        not_sent(run: &str, request: &str): "{run}, no client sends {request}.";
        impossible(run: &str, request: &str): "{run}, the client cannot send {request}.";
        found(run: &str, request: &str, value: &str): "{run}, {request} finds the value {value}.";
        found_nothing(run: &str, request: &str): "{run}, {request} finds no value.";
        stale(run: &str, request: &str, value: &str): "{run}, {request} returns the stale value {value}.";
        stale_nothing(run: &str, request: &str): "{run}, {request} is stale: it finds no value.";

        violates(run: &str, property: &str): "{run}, {property} is violated.";
        does_not_violate(run: &str, property: &str): "{run}, {property} is not violated.";
        fails_check(run: &str, check: &str): "{run}, the check “{check}” fails.";
        passes_check(run: &str, check: &str): "{run}, the check “{check}” does not fail.";
        linearizable(run: &str): "{run}, the replies are linearizable.";
        not_linearizable(run: &str): "{run}, the replies are not linearizable.";
        fails_later(run: &str, time: &str): "{run}, Liveness is violated in a trial that goes on after {time}.";
        no_later_failure(run: &str): "{run}, no violation of Liveness is found.";

        still_stuck(run: &str, time: &str): "{run}, the cluster is still stuck, and has been for {time}.";
        commits_again(run: &str, time: &str): "{run}, the cluster works again after {time}.";
        commits_after_several(run: &str, time: &str): "{run}, the cluster works again, after being stuck for {time} in all.";
        never_stuck(run: &str): "{run}, the cluster can commit all the time.";
        stood_still(run: &str, time: &str): "{run}, the cluster is stuck for {time}.";
        served(run: &str, count: u64): "{run}, {count} request of the load succeeds." | "{run}, {count} requests of the load succeed." for count;
        no_new_leader(run: &str): "{run}, no new leader is elected.";
        new_leaders(run: &str, count: u64): "{run}, {count} new leader is elected." | "{run}, {count} new leaders are elected." for count;
        highest_term(run: &str, term: Term): "{run}, the highest term is {term}.";
    }
}

impl OutcomeTexts {
    pub(super) fn fact(self, run: &str, fact: &RunFact) -> String {
        let lang = self.lang();
        match *fact {
            RunFact::Request(ref request, ref fate) => self.fate(run, &self.request(request), fate),
            RunFact::Violates(property) if property.is_in_figure_3() => {
                self.violates(run, property.title(lang))
            }
            RunFact::Violates(property) => self.fails_check(run, property.title(lang)),
            RunFact::DoesNotViolate(property) if property.is_in_figure_3() => {
                self.does_not_violate(run, property.title(lang))
            }
            RunFact::DoesNotViolate(property) => self.passes_check(run, property.title(lang)),
            RunFact::Linearizable(true) => self.linearizable(run),
            RunFact::Linearizable(false) => self.not_linearizable(run),
            RunFact::Liveness(Some(at)) => self.fails_later(run, &at.rounded_in(lang)),
            RunFact::Liveness(None) => self.no_later_failure(run),

            RunFact::StillStuck(length) => self.still_stuck(run, &seconds(length, lang)),
            RunFact::CanCommit(standstills) => match standstills.count {
                0 => self.never_stuck(run),
                1 => self.commits_again(run, &seconds(standstills.total, lang)),
                _ => self.commits_after_several(run, &seconds(standstills.total, lang)),
            },
            RunFact::StoodStill(Span::ZERO) => self.never_stuck(run),
            RunFact::StoodStill(total) => self.stood_still(run, &seconds(total, lang)),

            RunFact::ServedLoad(count) => self.served(run, count),
            RunFact::NewLeaders(0) => self.no_new_leader(run),
            RunFact::NewLeaders(count) => self.new_leaders(run, count),
            RunFact::HighestTerm(term) => self.highest_term(run, term),
        }
    }

    fn request(self, request: &ScriptedRequest) -> String {
        let time = request.at.rounded_in(self.lang());
        match &request.operation {
            Operation::Get { key } => self.read(&cut(key, LETTERS_MAX), &time),
            write @ Operation::Put { .. } => Label::of_operation(write).text(),
            other @ (Operation::Delete { .. } | Operation::Cas { .. }) => {
                let action = other.text(self.lang());
                WhatIfTexts::new(self.lang()).action(&cut(&action, 3 * LETTERS_MAX), &time)
            }
        }
    }

    fn fate(self, run: &str, request: &str, fate: &RequestFate) -> String {
        match fate {
            RequestFate::Saved => self.saved(run, request),
            RequestFate::Found(Some(value)) => self.found(run, request, &cut(value, LETTERS_MAX)),
            RequestFate::Found(None) => self.found_nothing(run, request),
            RequestFate::NotSent => self.not_sent(run, request),
            RequestFate::Unconfirmed => self.unconfirmed(run, request),
            RequestFate::Stuck => self.stuck_write(run, request),
            RequestFate::Overwritten => self.overwritten(run, request),
            RequestFate::Deleted => self.deleted(run, request),
            RequestFate::Unanswered => self.unanswered(run, request),
            RequestFate::Refused => self.refused(run, request),
            RequestFate::Impossible => self.impossible(run, request),
            RequestFate::Stale(Some(value)) => self.stale(run, request, &cut(value, LETTERS_MAX)),
            RequestFate::Stale(None) => self.stale_nothing(run, request),
            RequestFate::Lost => self.lost(run, request),
        }
    }
}

/// As the table of figures shows it.
fn seconds(span: Span, lang: Lang) -> String {
    Time(span.0).rounded_in(lang)
}

pub(super) struct OutcomeWords<'a> {
    outcomes: &'a WeighedOutcomes,
    /// The words with which a sentence about each run begins.
    original: &'static str,
    changed: &'static str,
    texts: OutcomeTexts,
}

impl<'a> OutcomeWords<'a> {
    pub(super) fn new(
        what_if: &RunComparison,
        change: RunChange,
        outcomes: &'a WeighedOutcomes,
        lang: Lang,
    ) -> Self {
        let texts = OutcomeTexts::new(lang);
        let changed = if matches!(change, RunChange::Branch(_)) {
            texts.in_branch()
        } else {
            texts.with_change()
        };
        let original = if what_if.is_shared() {
            texts.in_original()
        } else {
            texts.in_your_run()
        };
        Self {
            outcomes,
            original,
            changed,
            texts,
        }
    }

    /// One sentence for each run, or that clients see no difference. A note on timing may follow.
    pub(super) fn verdict(&self) -> Html {
        let heading = match self.outcomes.heading() {
            Some(contrast) => self.contrast(contrast),
            None => self.no_difference(),
        };
        let class = self.outcomes.heading().map(|_| "of-both-runs");
        html! { <><strong {class}>{ heading }</strong>{ self.note(self.doubt()) }</> }
    }

    /// The sentence of the verdict that is about this run. `None` if clients see no difference.
    pub(super) fn result(&self, side: ComparedSide) -> Option<Html> {
        Some(self.sentence(self.outcomes.heading()?, side))
    }

    fn no_difference(&self) -> Html {
        let shown = &self.outcomes.shown;
        let same = if shown.is_exact {
            self.texts.same(&shown.at.rounded_in(self.texts.lang()))
        } else {
            self.texts
                .about_same(&shown.at.rounded_in(self.texts.lang()))
        };

        // The run's own verdict shows a violation of liveness, so the heading must not pass over it.
        let later = shown
            .contrasts
            .iter()
            .find(|contrast| contrast.gravity == Gravity::Liveness);
        let trouble = match later {
            Some(
                contrast @ Contrast {
                    worse: Some(side), ..
                },
            ) => self.sentence(contrast, *side),
            _ => self.common(),
        };
        html! { <>{ same }{ self.space() }{ trouble }</> }
    }

    fn doubt(&self) -> Option<&'static str> {
        let heading = self.outcomes.heading();
        if heading.is_some_and(|contrast| contrast.gravity.is_about_safety()) {
            None
        } else if self.outcomes.shifts().is_err() {
            Some(self.texts.unchecked())
        } else if !self.outcomes.heading_depends_on_timing() {
            None
        } else if heading.is_some() {
            Some(self.texts.by_chance())
        } else {
            Some(self.texts.same_by_chance())
        }
    }

    /// A button that unfolds all differences, the figures, and the limits of the comparison.
    pub(super) fn details(&self, first_difference: Html, figures: Html) -> Html {
        let shown = &self.outcomes.shown;
        let name = match shown.contrasts.len() {
            0 => self.texts.about().to_owned(),
            count => self.texts.all(count),
        };

        let all = html! {
            <ul class="all-contrasts" tabindex="0">
                for contrast in &shown.contrasts { { self.item(contrast) } }
                if shown.common.is_some() { <li>{ self.common() }</li> }
                <li>{ first_difference }</li>
                <li>{ figures }</li>
                <li class="sub">{ self.limits() }</li>
            </ul>
        };
        html! { <Dropdown id="contrasts" class="link" panel={Callback::from(move |()| all.clone())}>{ name }</Dropdown> }
    }

    fn item(&self, contrast: &Contrast) -> Html {
        let doubt = self
            .outcomes
            .depends_on_timing(contrast)
            .then(|| self.texts.by_chance());
        html! { <li>{ self.contrast(contrast) }{ self.note(doubt) }</li> }
    }

    fn limits(&self) -> String {
        let lang = self.texts.lang();
        let end = self.texts.up_to(&self.outcomes.shown.at.rounded_in(lang));
        let timing = match self.outcomes.shifts() {
            Ok(shifts) => &self.texts.checked(&list_with_and(shifts, lang)),
            Err(UncheckedTiming::NoActions) => self.texts.no_actions(),
            Err(UncheckedTiming::NoShiftFits) => self.texts.no_shift_fits(),
            Err(UncheckedTiming::LongRun) => self.texts.long_run(),
        };
        paragraph([&end, timing, WhatIfTexts::new(lang).one_seed()], lang)
    }

    fn contrast(&self, contrast: &Contrast) -> Html {
        html! {
            <>{ self.sentence(contrast, ComparedSide::Changed) }{ self.space() }{ self.sentence(contrast, ComparedSide::Original) }</>
        }
    }

    fn sentence(&self, contrast: &Contrast, side: ComparedSide) -> Html {
        let words = match side {
            ComparedSide::Original => self.texts.fact(self.original, &contrast.original),
            ComparedSide::Changed => self.texts.fact(self.changed, &contrast.changed),
        };
        let is_harmed = self.outcomes.harmed(contrast) == Some(side);
        html! { <span class={classes!("run-fact", is_harmed.then_some("bad"))}>{ words }</span> }
    }

    fn note(&self, words: Option<&str>) -> Html {
        html! { if let Some(words) = words { { self.space() }<em class="run-fact">{ words }</em> } }
    }

    fn common(&self) -> Html {
        let fact = self.outcomes.shown.common.as_ref();
        let words = fact.map(|fact| self.texts.fact(self.texts.in_both(), fact));
        words.unwrap_or_default().into()
    }

    fn space(&self) -> String {
        between_sentences(self.texts.lang())
    }
}
