//! Puts the outcomes of two runs into sentences.

use flotilla_app::session::view::Label;
use flotilla_app::what_if::{
    ComparedOutcomes, ComparedSide, Contrast, RequestFate, RunChange, RunComparison, RunFact,
    ScriptedRequest,
};
use flotilla_raft::{Span, Term, Time};
use flotilla_simulator::explain::why::Rounded;
use flotilla_simulator::sim::kv::Operation;
use flotilla_text::i18n::{Lang, between_sentences, catalogue};
use yew::prelude::*;

use super::texts::WhatIfTexts;
use crate::ui::widgets::popover::Dropdown;
use crate::ui::widgets::text::cut;
use crate::ui::workbench::is_guarantee;

/// A longer key or value is cut.
const LETTERS_MAX: usize = 16;

catalogue! {
    pub(super) OutcomeTexts {
        /// Begins a sentence, as {run}. So do the next five texts.
        in_your_run: "In your run";
        in_original: "In the original run";
        in_both: "In both runs";
        with_this_change: "With this change";
        with_rule(title: &str): "With the change “{title}”";
        in_branch(name: &str): "In the branch “{name}”";
        same: "Clients get the same results in both runs.";
        about_same: "Clients get about the same results in both runs.";
        up_to(time: &str): "Results up to {time}.";
        all(count: usize): "All differences ({count})";

        /// Is the {request} of the sentences below. A write is named as "x=1".
        read(key: &str, time: &str): "the read of {key} at {time}";
        /// {run} is "In your run" or the name of a change, such as "With PreVote", here and below.
        saved(run: &str, request: &str): "{run}, {request} is saved.";
        lost(run: &str, request: &str): "{run}, {request} is lost.";
        unconfirmed(run: &str, request: &str): "{run}, {request} takes effect, but its client gets no reply.";
        stuck_write(run: &str, request: &str): "{run}, {request} stays stuck: no server applies it.";
        unanswered(run: &str, request: &str): "{run}, {request} gets no reply.";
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

        still_stuck(run: &str, time: &str): "{run}, the cluster is still stuck, and has been for {time}.";
        commits_again(run: &str, time: &str): "{run}, the cluster can commit again after {time}.";
        commits_after_several(run: &str, time: &str): "{run}, the cluster can commit again, after being stuck for {time} in all.";
        never_stuck(run: &str): "{run}, the cluster can commit all the time.";
        stood_still(run: &str, time: &str): "{run}, the cluster cannot commit for {time}.";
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
            RunFact::Violates(property) if is_guarantee(property) => {
                self.violates(run, property.title(lang))
            }
            RunFact::Violates(property) => self.fails_check(run, property.title(lang)),
            RunFact::DoesNotViolate(property) if is_guarantee(property) => {
                self.does_not_violate(run, property.title(lang))
            }
            RunFact::DoesNotViolate(property) => self.passes_check(run, property.title(lang)),
            RunFact::Linearizable(true) => self.linearizable(run),
            RunFact::Linearizable(false) => self.not_linearizable(run),

            RunFact::StillStuck(length) => self.still_stuck(run, &seconds(length)),
            RunFact::CanCommit(standstills) => match standstills.count {
                0 => self.never_stuck(run),
                1 => self.commits_again(run, &seconds(standstills.total)),
                _ => self.commits_after_several(run, &seconds(standstills.total)),
            },
            RunFact::StoodStill(Span::ZERO) => self.never_stuck(run),
            RunFact::StoodStill(total) => self.stood_still(run, &seconds(total)),

            RunFact::ServedLoad(count) => self.served(run, count),
            RunFact::NewLeaders(0) => self.no_new_leader(run),
            RunFact::NewLeaders(count) => self.new_leaders(run, count),
            RunFact::HighestTerm(term) => self.highest_term(run, term),
        }
    }

    fn request(self, request: &ScriptedRequest) -> String {
        let time = request.at.rounded();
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
            RequestFate::Unanswered => self.unanswered(run, request),
            RequestFate::Refused => self.refused(run, request),
            RequestFate::Impossible => self.impossible(run, request),
            RequestFate::Stale(Some(value)) => self.stale(run, request, &cut(value, LETTERS_MAX)),
            RequestFate::Stale(None) => self.stale_nothing(run, request),
            RequestFate::Lost => self.lost(run, request),
        }
    }
}

/// As the figures under the runs show it.
fn seconds(span: Span) -> String {
    Time(span.0).rounded()
}

pub(super) struct OutcomeWords<'a> {
    outcomes: &'a ComparedOutcomes,
    /// The words with which a sentence about each run begins.
    original: &'static str,
    changed: String,
    texts: OutcomeTexts,
}

impl<'a> OutcomeWords<'a> {
    pub(super) fn new(
        what_if: &RunComparison,
        change: RunChange,
        outcomes: &'a ComparedOutcomes,
        lang: Lang,
    ) -> Self {
        let texts = OutcomeTexts::new(lang);
        let names = WhatIfTexts::new(lang);
        let name = names.change(change, &what_if.original);
        let changed = match change {
            RunChange::Rule(_) => texts.with_rule(&name),
            RunChange::Branch(position) => {
                texts.in_branch(&names.branch_name(position, &what_if.original))
            }
            RunChange::PreVote(_)
            | RunChange::CheckQuorum(_)
            | RunChange::NoOps(_)
            | RunChange::Reads(_)
            | RunChange::ElectionTimeout(_)
            | RunChange::Usual { .. }
            | RunChange::RaftsRules
            | RunChange::Without(_) => name,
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

    /// The gravest difference for clients, or that there is none.
    pub(super) fn verdict(&self) -> Html {
        if self.outcomes.differ_for_clients() {
            return self.contrast(&self.outcomes.contrasts[0]);
        }

        let same = if self.outcomes.is_exact {
            self.texts.same()
        } else {
            self.texts.about_same()
        };
        html! { <>{ same }{ self.space() }{ self.common() }</> }
    }

    /// The next difference, a button for all of them, and the limits of the comparison.
    pub(super) fn details(&self, first_difference: Html) -> Html {
        let contrasts = &self.outcomes.contrasts;
        let told = usize::from(self.outcomes.differ_for_clients());
        let next = match contrasts.get(told) {
            Some(contrast) => self.contrast(contrast),
            None if told > 0 => self.common(),
            None => Html::default(),
        };

        let all = html! {
            <ul class="all-contrasts" tabindex="0">
                for contrast in contrasts { <li>{ self.contrast(contrast) }</li> }
                if self.outcomes.common.is_some() { <li>{ self.common() }</li> }
            </ul>
        };
        let one_seed = WhatIfTexts::new(self.texts.lang()).one_seed();
        html! {
            <>
                <div class="next-contrast">
                    <span>{ next }</span>{ " " }
                    if contrasts.len() > told {
                        <Dropdown id="contrasts" class="link" panel={Callback::from(move |()| all.clone())}>
                            { self.texts.all(contrasts.len()) }
                        </Dropdown>
                    }
                </div>
                <p class="comparison-limits">
                    <span>{ first_difference }</span>{ " " }
                    <span class="sub">{ self.texts.up_to(&self.outcomes.at.rounded()) }{ self.space() }{ one_seed }</span>
                </p>
            </>
        }
    }

    fn contrast(&self, contrast: &Contrast) -> Html {
        let sentence = |side, run, fact| {
            let class = classes!("run-fact", (contrast.worse == Some(side)).then_some("bad"));
            html! { <span {class}>{ self.texts.fact(run, fact) }</span> }
        };
        html! {
            <>
                { sentence(ComparedSide::Changed, &self.changed, &contrast.changed) }{ self.space() }
                { sentence(ComparedSide::Original, self.original, &contrast.original) }
            </>
        }
    }

    fn common(&self) -> Html {
        let fact = self.outcomes.common.as_ref();
        let words = fact.map(|fact| self.texts.fact(self.texts.in_both(), fact));
        words.unwrap_or_default().into()
    }

    fn space(&self) -> String {
        between_sentences(self.texts.lang())
    }
}
