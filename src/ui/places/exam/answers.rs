//! Draws the three answers, each with its reasons and its runs.

use flotilla_app::exam::{AnsweredLogs, ExamMsg};
use flotilla_app::{Msg, ReachMsg};
use flotilla_exam::{Claim, Election, Fate, FateGroup, Possibility};
use flotilla_typed_logs::{ReadingPremise, say_possibility};
use yew::prelude::*;

use super::ExamView;
use super::board::{FATES, fate_sign};
use crate::ui::places::learn::ChallengeTexts;
use crate::ui::widgets::arrows::move_focus;
use crate::ui::widgets::button::button;

impl ExamView<'_> {
    pub(super) fn answers(
        &self,
        answered: &AnsweredLogs,
        premise: Option<&ReadingPremise>,
    ) -> Html {
        let texts = self.texts;
        let answers = &answered.answers;
        let is_impossible = answers.possibility.verdict() == Some(false);
        html! {
            <>
                <section class={classes!("stack", is_impossible.then_some("is-impossible"))} aria-label={texts.can_occur()}>
                    <p class="exam-aside">{ self.named(&answered.logs.say_cluster(texts.lang())) }</p>
                    { self.possibility(answered, premise) }
                    if let Possibility::Possible(history) = &answers.possibility && !history.is_empty() {
                        <details>
                            <summary>{ texts.history() }</summary>
                            <ol>for term in history { <li>{ self.named(&term.say(texts.lang())) }</li> }</ol>
                        </details>
                        <p>{ button("link", ChallengeTexts::new(texts.lang()).make(), self.app.on(|_| Msg::Reach(ReachMsg::Make))) }</p>
                    }
                    if is_impossible { <p class="exam-aside">{ texts.nevertheless() }</p> }
                </section>
                <section class="stack" aria-label={texts.who_wins()}>{ self.elections(answered) }</section>
                if answered.logs.partial().is_empty() {
                    <section class="stack" aria-label={texts.what_is_safe()}>{ self.fates(answered) }</section>
                }
                if answered.can_run && answered.logs.all().len() > 1 {
                    <section class="stack" aria-label={texts.repair()}>{ self.repair(answered) }</section>
                }
                <p class="exam-aside">{ texts.assumptions() }</p>
            </>
        }
    }

    pub(super) fn possibility(
        &self,
        answered: &AnsweredLogs,
        premise: Option<&ReadingPremise>,
    ) -> Html {
        html! {
            <p>
                <span class="exam-verdict" role="status">{ self.named(&say_possibility(&answered.answers.possibility, premise, self.texts.lang())) }</span>{ " " }
                if answered.answers.possibility.verdict() == Some(true) { { self.show_me(self.texts.show_how(), Claim::Occurs) } }
            </p>
        }
    }

    fn elections(&self, answered: &AnsweredLogs) -> Html {
        let texts = self.texts;
        let order = answered.logs.order();
        let elections = order.iter().filter_map(|&id| answered.election(id));
        let servers = elections.map(|election| self.candidate_button(answered, election));
        let onkeydown = |event| _ = move_focus(&event, ".exam-servers", "button");

        let details = match self.exam.candidate.and_then(|id| answered.election(id)) {
            Some(election) => self.election(election),
            None => html! { <p class="exam-aside">{ texts.point_at_server() }</p> },
        };

        html! {
            <>
                <p class="exam-verdict" role="status">{ self.named(&answered.answers.say_electable(texts.lang())) }</p>
                <p class="exam-aside">{ self.named(&answered.logs.say_ranking(texts.lang())) }</p>
                <div class="exam-servers row-dense" {onkeydown}>{ for servers }</div>
                <div aria-live="polite">{ details }</div>
            </>
        }
    }

    fn candidate_button(&self, answered: &AnsweredLogs, election: &Election) -> Html {
        let id = election.candidate;
        let chosen = self.exam.candidate;
        let choose = self.on(move |()| ExamMsg::ChooseServer(id));
        let is_tab_stop = id == chosen.unwrap_or(answered.logs.order()[0]);
        let votes = match election.voters.len() {
            0 => self.texts.down().to_owned(),
            count => self.texts.votes(count),
        };

        html! {
            <button type="button" class={classes!((!election.wins).then_some("loses"))}
                aria-pressed={(chosen == Some(id)).to_string()} tabindex={if is_tab_stop { "0" } else { "-1" }}
                onclick={choose.reform(|_| ())} onfocus={choose.reform(|_| ())} onmouseenter={choose.reform(|_| ())}>
                <b>{ answered.logs.name(id) }</b>{ " " }<small>{ votes }</small>
            </button>
        }
    }

    fn election(&self, election: &Election) -> Html {
        let claim = if election.wins {
            Claim::Wins(election.candidate)
        } else {
            Claim::Loses(election.candidate)
        };
        html! {
            <>
                <p>
                    { self.named(&election.say(self.texts.lang())) }{ " " }
                    if !election.voters.is_empty() { { self.show_me(self.texts.show_me(), claim) } }
                </p>
                <ul>for refusal in &election.refusals { <li>{ self.named(&refusal.say(self.texts.lang())) }</li> }</ul>
            </>
        }
    }

    /// The group of the reader's entry, or else the first group that is not safe, or else the safe one.
    pub(super) fn chosen_group(&self, answered: &AnsweredLogs) -> Option<FateGroup> {
        let groups = answered.answers.fate_groups();
        let wanted = groups.iter().find(|group| match self.exam.entry {
            Some(entry) => answered.entries_of(group).contains(&entry),
            None => group.fate != Fate::Safe,
        });
        wanted.or(groups.first()).copied()
    }

    fn fates(&self, answered: &AnsweredLogs) -> Html {
        let texts = self.texts;
        let groups = answered.answers.fate_groups();
        let Some(chosen) = self.chosen_group(answered) else {
            let is_empty = answered.logs.all().iter().all(Vec::is_empty);
            return html! { <p>{ if is_empty { texts.no_entries() } else { texts.no_fates() } }</p> };
        };

        let count = answered.entries_of(&chosen).len();
        let lost = self.show_me(&texts.show_lost(count), Claim::Lost(chosen.first));
        let committed = Claim::Committed(chosen.last);
        let committed = self.show_me(&texts.show_committed(count), committed);

        html! {
            <>
                <dl class="exam-fates">{ for FATES.map(|fate| self.fate_line(fate, &groups, chosen)) }</dl>
                <div>
                    <p aria-live="polite">{ self.named(&chosen.say(texts.lang())) }</p>
                    if chosen.fate != Fate::Safe { { lost }{ " " } }
                    if chosen.fate != Fate::Doomed { { committed } }
                </div>
                <p class="exam-aside">{ texts.safe_is_not_committed() }</p>
            </>
        }
    }

    /// The name of a fate, and a button for each group that has it.
    fn fate_line(&self, fate: Fate, groups: &[FateGroup], chosen: FateGroup) -> Html {
        let texts = self.texts;
        let of_fate = groups.iter().filter(|group| group.fate == fate);
        let buttons = Vec::from_iter(of_fate.map(|group| self.group(group, *group == chosen)));
        html! {
            <>
                <dt class="row-dense">{ fate_sign(fate) }{ texts.fate(fate) }</dt>
                <dd class="row-dense">if buttons.is_empty() { <small>{ texts.no_entry() }</small> } else { { for buttons } }</dd>
            </>
        }
    }

    fn group(&self, group: &FateGroup, is_chosen: bool) -> Html {
        let texts = self.texts;
        let first = group.first;
        let last = group.last;
        let name = match group.holders.iter().next() {
            Some(server) if first != last => {
                self.named(&texts.entries(first.index, last.index, server))
            }
            _ => texts.entry(first.index, first.term),
        };
        let onclick = self.on(move |_| ExamMsg::ChooseEntry(first));
        html! { <button type="button" aria-pressed={is_chosen.to_string()} {onclick}>{ name }</button> }
    }
}
